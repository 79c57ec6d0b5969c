# Handwritten digits: a residual convolutional energy of 8×8 images, trained by parallel-tempering contrastive divergence
# and sampled along its own ladder.
#
#   coordinator train examples/digits/conv.yaml
#   coordinator evaluate --run runs/digits-conv -o json
name: digits-conv
seed: 7

data:
  dataset: npz
  path: ../data/digits.npz   # from the folder of this file; its attribution is in data/README.md
  array: images              # uint8 [1797, 8, 8], values 0..16
  labels: labels             # only to evaluate the samples: the model does not see them
  divide: 8                  # then 0..16 becomes [0, 2]
  test_fraction: 0.2

model:
  kind: conv
  channels: [16, 32]         # 8×8 with 16 channels, then 4×4 with 32
  blocks: 1

loss:
  kind: parallel_tempering_cd
  energy_penalty: 1.0e-2
  data_noise: 0.2            # smooths the distribution: pixels that are always black have no density

sampler:
  kind: mala
  steps: 5
  step_size: {kind: cosine, start: 0.03, end: 0.015}   # the distribution becomes sharper during training

tempering:
  rungs: 8
  chains: 32
  reference: gaussian        # by default, small images get a mixture, and its blend with the network
  reference_scale: 1         # as wide as the data: in 64 dimensions a wider one is far from everything

optimizer:
  kind: adam
  beta1: 0.5
  lr: {kind: cosine, start: 5.0e-4, end: 1.0e-5}
  clip_norm: 1
  ema: 0.999

train:
  steps: 2500
  batch: 128
  whiten: false              # the rate above is for the first layer as it is

evaluate:
  samples: 512
  scans: 300
