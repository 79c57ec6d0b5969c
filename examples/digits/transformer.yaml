# Handwritten digits by label: a transformer of 8×8 images learns the field of equilibrium matching, and guided samples
# descend it. Classes are recognised by a classifier that was trained on the real digits.
#   coordinator train examples/digits/transformer.yaml
name: digits-transformer
seed: 7
data: {dataset: npz, path: ../data/digits.npz, array: images, labels: labels, divide: 8, test_fraction: 0.2}
model: {kind: transformer, patch_size: 2, embed_dim: 64, depth: 3, num_heads: 4, num_classes: 10}
loss: {kind: equilibrium_matching, label_dropout: 0.1}
sampler: {kind: flow, duration: 0.3, guidance_scale: 1.5}
optimizer: {kind: adam, lr: {kind: hold_cosine, start: 1e-3, end: 1e-5, hold: 0.5}, ema: 0.999}
train: {steps: 3000, batch: 64, patience: 0}  # without validation, so that all of the few images are learnt
