name: two/moons
data: {dataset: two_moons, nois: 0.05, samples: -3}
smapler:
  kind: mala
  steps: ten
  step_size: -0.1
optimizer:
  lr: {kind: cosine, strt: 5e-3, end: .nan}
  clip_norm: [1]
  epochs: 3
train.batch: 128
train:
  steps: 100
  epochs: 3
  cut_every:
tempering:
  chains: 128
  rungs: 0
  chains: 12
  path: sideways
backend: cuda
evaluate: 17
