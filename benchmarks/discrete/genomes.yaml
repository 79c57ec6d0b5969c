# An RBM of haplotypes, as an array [haplotypes, SNPs] of 0 and 1. With 16 hidden units the likelihood is exact.
#
#   coordinator train benchmarks/discrete/genomes.yaml --set data.path=$PWD/haplotypes.npz
name: genomes
seed: 1
data:
  dataset: npz
  path: haplotypes.npz
  states: binary
  seed: 1
  block_rows: 1              # rows that are sorted by population look like a series, whose blocks would hold out whole populations
model:
  kind: rbm
  hidden_units: 16
  init_std: 0.1              # from smaller weights, all units may learn the same difference between populations
tempering: {path: trajectory, rungs: 16, chains: 32}
sampler: {steps: 1}
optimizer: {lr: {kind: cosine, start: 0.01, end: 0.00001}, ema: 0.99}
train: {steps: 3000, batch: 100}
backend: go
