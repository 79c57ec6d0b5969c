# Handwritten digits: real data from a NumPy file, 1,797 images of 8 × 8 pixels.
#
#   coordinator train examples/digits.yaml
#   coordinator evaluate --run runs/digits -o json      # MMD and sliced Wasserstein to the held-out digits
#
# Numerical integration is impossible in 64 dimensions: judge the model by its samples (samples.png) and their distance to held-out data.
name: digits
seed: 7

data:
  dataset: npz
  path: data/digits.npz      # from the folder of this file; its attribution is in data/README.md
  array: images              # uint8 [1797, 8, 8], values 0..16
  dequantise: uniform        # add U(0, 1) to each pixel: whole numbers have no density
  divide: 17                 # then 0..17 becomes [0, 1)
  standardise: true          # each pixel to mean 0 and deviation 1, so that one step size suits all pixels
  test_fraction: 0.2         # rows held out, chosen by the seed

model:
  kind: mlp                  # 64 → 128 → 128 → 1
  hidden: [128, 128]
  activation: silu

loss:
  kind: parallel_tempering_cd
  energy_penalty: 1.0e-3

sampler:
  kind: mala
  steps: 10
  step_size: {kind: cosine, start: 0.2, end: 0.05}   # the distribution becomes sharper during training

tempering:
  rungs: 10                  # 64 dimensions need more rungs than 2
  chains: 64
  reference: gaussian        # by default, small images get a mixture, and its blend with the network
  reference_scale: 1         # as wide as the data: in 64 dimensions a wider one is far from everything

optimizer:
  kind: adam
  beta1: 0.5
  lr: {kind: cosine, start: 5.0e-4, end: 1.0e-5}
  clip_norm: 1
  ema: 0.999                 # evaluate the running mean of the parameters

train:
  steps: 2500
  batch: 128
  whiten: false              # the rate above is for the first layer as it is

evaluate:
  samples: 1000
  scans: 500
