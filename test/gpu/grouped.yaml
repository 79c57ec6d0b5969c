# Grouped convolutions, with their second derivatives for the gradient penalty. grouped.py writes the network.
name: grouped
data: {dataset: npz, path: ../../examples/data/digits.npz, array: images, divide: 16}
model: {kind: onnx, path: grouped.onnx, frozen: []}
loss: {kind: persistent_cd, gradient_penalty: 0.1}
sampler: {kind: langevin, steps: 1, step_size: 0.001}
tempering: {chains: 8}
train: {steps: 3, batch: 8, log_every: 1, frames: 0}
evaluate: {samples: 16, scans: 1, measure: 0, projections: 2, figures: false}
