# Four particles with an unknown pair potential, learnt from snapshots. They form two kinds of cluster, and a chain at the temperature of
# the data almost never passes from one to the other. Tempered chains do, so the model gets the share of each right.
#
#   coordinator train examples/particles.yaml
name: particles
seed: 1

data:
  dataset: npy
  path: data/particles.npy   # 10,000 snapshots, each with x and y of the four particles

model:
  kind: onnx
  path: python/particles.onnx   # an untrained network from PyTorch: an MLP of each distance, and a harmonic trap

tempering:
  rungs: 8                   # rung 0 is drawn from a Gaussian in every scan, rung 7 is the model
  chains: 64                 # ladders in parallel
  reference: gaussian        # no small mixture describes clusters that can turn
  reference_scale: 1.2       # the width of that Gaussian, in standard deviations of the data

sampler:
  kind: mala
  steps: 5                   # chain steps between two swap sweeps

optimizer:
  lr: {kind: cosine, start: 1.0e-2, end: 1.0e-4}
  ema: 0.9995                # the shares swing from step to step, so the weights are averaged over thousands of restarts

train:
  steps: 8000
  chain_steps: 2             # in place of sampler.steps while it trains

evaluate:
  measure: 3000              # scans for log Z; the clusters turn slowly, so R̂ needs more than the default

backend: go                  # so small a network needs no XLA, and the result is the same on every machine
