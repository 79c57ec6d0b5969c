# Pairs of particles, message passing and reflected padding. indexing.py writes the network, and compile/main.py the data.
name: indexing
data: {dataset: npy, path: particles.npy}
model: {kind: onnx, path: indexing.onnx, frozen: []}
loss: {kind: persistent_cd}
sampler: {kind: langevin, steps: 1, step_size: 0.001}
tempering: {chains: 8}
train: {steps: 3, batch: 8, log_every: 1, frames: 0, patience: 0}
evaluate: {samples: 16, scans: 1, measure: 0, projections: 2, figures: false}
