# Eight narrow Gaussians on a circle: modes with nothing between them. A single chain stays in the mode where it began;
# tempered chains travel over the hot rungs, and every mode gets its eighth.
#
#   coordinator train examples/eight-gaussians.yaml
#   coordinator evaluate --run runs/eight-gaussians -o json      # modes: all eight, with their weights
#
# For the contrast:
#
#   coordinator train examples/eight-gaussians.yaml --set name=eight-untempered --set loss.kind=persistent_cd --set tempering.rungs=1 --set model.base=none
name: eight-gaussians
seed: 7

data:
  dataset: eight_gaussians
  samples: 4000
  scale: 2                   # distance of the centres from the origin
  std: 0.2                   # width of each; neighbours are 1.5 apart

model:
  kind: mlp
  hidden: [64, 64]
  activation: silu

loss:
  kind: parallel_tempering_cd

sampler:
  kind: mala
  steps: 5
  step_size: 0.01            # a quarter of the variance of a mode, 0.04

tempering:
  rungs: 6
  chains: 128

optimizer:
  kind: adam
  beta1: 0.5
  lr: {kind: hold_cosine, start: 1.5e-2, end: 5.0e-5, hold: 0.5}
  clip_norm: 1

train:
  steps: 3000
  batch: 128
