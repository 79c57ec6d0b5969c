# A Potts model of an RNA family (the ydaO-yuaA riboswitch, Rfam RF00379): which columns of the alignment touch each other, and
# new sequences like those of the family.
#
#   coordinator train examples/rna/potts.yaml
name: rna-potts
seed: 7

data:
  dataset: fasta
  path: RF00379.fasta.gz     # similar rows have lower weights; the test set consists of whole clusters of similar rows

model:
  kind: pairwise             # fields and couplings of 136 columns with 5 values each

loss:
  kind: persistent_cd
  l2: 0                      # no penalty and no centring, like adabmDCA, with which the benchmarks compare this example

sampler:
  steps: 10                  # sweeps per step: chains must keep up with a model that learns fast

tempering:
  chains: 1000

buffer:
  reinit: 0

optimizer:
  kind: sgd
  centre: false
  lr: {kind: linear, start: 0.05, end: 0.005}
  ema: 0.98                  # the mean of the last weights, since a single step has the noise of 1,000 chains

train:
  steps: 800
  batch: all

evaluate:
  samples: 2000
  scans: 100
  measure: 200
