# Equilibrium matching on two moons: a field without time that points from noise to data and vanishes there.
#
#   coordinator train examples/equilibrium-matching.yaml
#   coordinator sample --run runs/equilibrium-matching --samples 5000 --out moons.npz
#
# In the plane a state does not show how far it is between noise and data, so the field is a mean over all times. Two settings prevent the
# samples from collapsing: optimal pairs, and a length c(t) that brings noise to the data in about one unit of time.
name: equilibrium-matching
seed: 7

data:
  dataset: two_moons
  samples: 3000
  noise: 0.05

model:
  kind: field_mlp            # f(x): its time input is always 0
  hidden: [128, 128, 128]
  activation: silu

loss:
  kind: equilibrium_matching
  coupling: {kind: exact_ot}
  ct: truncated              # c falls to 0 over the last fifth of the path: the field is 0 at the data
  ct_multiplier: 1.15        # the speed along a path

sampler:
  kind: flow                 # dx = −f(x, 0) dt
  duration: 1                # without this key, the validation rows choose it
  integrator: dopri5

optimizer:
  kind: adam
  lr: {kind: cosine, start: 2.0e-3, end: 1.0e-5}
  ema: 0.999

train:
  steps: 4000
  patience: 0                # no validation
  batch: 256
