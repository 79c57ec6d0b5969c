# Flow matching on two moons: a field that carries noise to data, learnt without chains and without a normaliser.
#
#   coordinator train examples/flow-matching.yaml
#   coordinator sample --run runs/flow-matching --samples 5000 --out moons.npz
name: flow-matching
seed: 7

data:
  dataset: two_moons
  samples: 3000
  noise: 0.05

model:
  kind: field_mlp            # f(x, t): 3 → 128 → 128 → 128 → 2
  hidden: [128, 128, 128]
  activation: silu

loss:
  kind: flow_matching
  coupling: {kind: exact_ot} # pairs noise and data of a batch with the shortest distances: paths are nearly straight and seldom cross

sampler:
  kind: flow                 # dx = f(x, t) dt from t = 0 to 1
  integrator: dopri5         # the steps are as long as the tolerances allow

optimizer:
  kind: adam
  lr: {kind: cosine, start: 2.0e-3, end: 1.0e-5}
  ema: 0.999                 # samples come from the average of the weights

train:
  steps: 4000
  patience: 0                # no validation
  batch: 256                 # a larger batch has shorter paths, but pairing it takes longer
