# CIFAR-10 with its labels on eight GPUs or more: a U-Net with the widths, attention and dropout of DDPM's (Ho et al. 2020).
#
# This experiment has not been trained. `make gpu-compile` compiles it, and tests train a smaller network of the same layers on CPU replicas.
name: cifar10-gpus
data: {dataset: cifar10, path: cifar-10-batches-bin, dequantise: uniform, divide: 256, random_flip: horizontal}
model: {kind: unet, patch_size: 1, channels: [128, 256, 256, 256], blocks: 8, hidden: [512, 512], layer_norm: true, num_heads: 4, dropout: 0.1, num_classes: 10}
loss: {contrast_from: 196000}
tempering: {path: noise, covariance: separable, sigma_min: 0.01, sigma_max: 16, rungs: 65}
optimizer: {lr: {kind: trapezoid, start: 4.0e-4, warmup_steps: 2000, hold: 0.33}}
train: {steps: 200000}
evaluate: {scans: 2000, measure: 10000}
