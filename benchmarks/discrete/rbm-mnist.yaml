# MNIST as bits, with a restricted Boltzmann machine of 16 hidden units, whose likelihood is exact: docs/benchmarks/discrete.md.
#
#   coordinator train benchmarks/discrete/rbm-mnist.yaml --set data.path=DIR/train-images-idx3-ubyte.gz --set data.test_path=t10k-images-idx3-ubyte.gz
name: rbm-mnist
seed: 7

data:
  dataset: idx
  path: train-images-idx3-ubyte.gz
  test_path: t10k-images-idx3-ubyte.gz   # in the folder of path
  states: binary
  divide: 255
  binarise: threshold

model:
  kind: rbm
  hidden_units: 16

loss:
  kind: persistent_cd

sampler:
  steps: 1

tempering:
  chains: 100

buffer:
  reinit: 0

optimizer:
  kind: sgd
  lr: 0.01

train:
  steps: 30000
  batch: 100

evaluate:
  samples: 64
  scans: 1000
  measure: 0
