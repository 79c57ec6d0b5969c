# A network with two times, whose loss has a forward derivative. mean_flow.py writes the files.
name: mean-flow
data: {dataset: two_moons}
model: {kind: onnx, path: mean-flow-model.onnx, opaque: true, generator: mean-flow-generator.onnx, frozen: []}
loss: {kind: custom, terms: [{name: mean_flow, path: mean-flow-term.onnx}]}
