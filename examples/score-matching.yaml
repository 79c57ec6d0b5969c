# Two moons by denoising score matching, an energy without chains: the rows of a step are cut into four shards.
#
#   coordinator train examples/score-matching.yaml --replicas 2
#   coordinator train examples/score-matching.yaml --replicas 4 --spawn process
#
# Each shard computes the gradient of 64 rows. The mean of the four is the gradient of all 256, and any number of replicas gives the
# same numbers.
name: score-matching
seed: 7

data:
  dataset: two_moons
  samples: 3000
  noise: 0.05

model:
  kind: mlp                  # E(x): 2 → 64 → 64 → 1
  hidden: [64, 64]
  activation: silu
  base: none                 # the bare method, without the prior, the mixture and the validation

loss:
  kind: denoising_score_matching
  sigma: 0.05                # the model learns the distribution of the rows with this noise added
  weighting: sigma2

optimizer:
  kind: adam
  lr: {kind: cosine, start: 5.0e-3, end: 1.0e-5}
  clip_norm: 1

train:
  steps: 8000
  batch: 256
  split: 4                   # a divisor of batch; four replicas have work, a fifth is a standby
