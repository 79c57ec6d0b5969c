# Chains and a reference in internal coordinates. molecule.py writes the network, and compile/main.py the frames.
name: molecule
data: {dataset: npy, path: frames.npy}
model: {kind: onnx, path: molecule.onnx, frozen: []}
train: {frames: 0, patience: 0}
