package reference

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/integrators"
)

// exampleOf returns the sections of an experiment with a component. It takes the text from examples, or only names the component.
func exampleOf(family, name string) string {
	text, ok := examples[family+" "+name]
	if !ok {
		switch family {
		case "data":
			text = fmt.Sprintf("data: {dataset: %s}\n", name)
		case "interpolant", "coupling":
			text = fmt.Sprintf("loss:\n  kind: flow_matching\n  %s: %s\n", family, name)
		default:
			text = fmt.Sprintf("%s:\n  kind: %s\n", family, name)
		}
	}
	return text
}

// integratorExample uses a scheme in a suitable sampler: with noise, without noise, or for proposals.
func integratorExample(k integrators.Kind) string {
	switch {
	case k.Name == "leapfrog":
		return exampleOf("sampler", "hmc")
	case k.Hamiltonian:
		return exampleOf("sampler", "rmhmc")
	case k.SDE && slices.Contains([]string{"euler_maruyama", "backward_euler_maruyama"}, k.Name):
		return "sampler:\n  kind: langevin\n  integrator: " + k.Name + "\n"
	}
	return "loss: {kind: flow_matching}\nsampler:\n  kind: flow\n  integrator: " + k.Name + "\n"
}

const mnist = "data:\n  dataset: idx\n  path: train-images-idx3-ubyte.gz\n  labels: train-labels-idx1-ubyte.gz\n  dequantise: uniform\n  divide: 256\n"

// bits is a data section with images as 0 and 1, aligned one with a family of sequences.
const (
	bits    = "data:\n  dataset: idx\n  path: train-images-idx3-ubyte.gz\n  states: binary\n  divide: 255\n  binarise: threshold\n"
	aligned = "data:\n  dataset: fasta\n  path: family.fasta\n"
)

// examples has the experiments for components that need more than their name.
var examples = map[string]string{
	"coupling reflow": `
loss:
  kind: flow_matching
  coupling: {kind: reflow, teacher: runs/first}
`,
	"model mlp": `
model:
  kind: mlp
  hidden: [128, 128]
  spectral_norm: true
`,
	"model experts": "data: {dataset: npy, path: patches.npy, dequantise: uniform, divide: 256}\nmodel:\n  kind: experts\n  components: 8\n",
	"model unet":    "data: {dataset: idx, path: train-images-idx3-ubyte.gz}\nmodel:\n  kind: unet\n  channels: [32, 64]\n",
	"model conv": strings.Replace(mnist, "  labels: train-labels-idx1-ubyte.gz\n", "", 1) + `model:
  kind: conv
`,
	"model onnx": `
model:
  kind: onnx
  path: energy.onnx            # kelvin_model.export(energy, x)
`,
	"model jax": `
model:
  kind: jax
  path: energy.mlir            # kelvin_model.export_jax(energy, params, x) writes both files
  params: first.safetensors    # the leaves of params, under the names of jax.tree_util.keystr
`,
	"model mixture": `
data:
  dataset: mixture
  means: [[-6], [6]]
  weights: [0.3, 0.7]
model:
  kind: mixture
  means: [[-5], [5]]
`,
	"model transformer": mnist + `model:
  kind: transformer
  patch_size: 4
  depth: 4
  num_classes: 10
loss:
  kind: flow_matching
  label_dropout: 0.1
`,
	"model time_mlp": `
model:
  kind: time_mlp
loss: {kind: flow_matching}
`,
	"model field_mlp": `
model:
  kind: field_mlp
  hidden: [128, 128]
  energy: dot
loss: {kind: equilibrium_matching}
`,

	"model pairwise": aligned + `model: {kind: pairwise}
loss: {kind: persistent_cd}
`,
	"model rbm": bits + `model:
  kind: rbm
  hidden_units: 100
`,
	"sampler gibbs": bits + `model: {kind: rbm, hidden_units: 100}
sampler:
  kind: gibbs
`,
	"sampler dmala":      bits + "sampler:\n  kind: dmala\n",
	"sampler gwg":        bits + "sampler:\n  kind: gwg\n",
	"sampler metropolis": bits + "sampler:\n  kind: metropolis\n",
	"data fasta":         aligned + "model: {kind: pairwise}\n",

	"loss parallel_tempering_cd": `
loss: {kind: parallel_tempering_cd}
sampler: {kind: mala, step_size: 0.003}
tempering: {rungs: 6}
`,
	"loss persistent_cd": `
loss:
  kind: persistent_cd
  energy_penalty: 0.001
sampler: {kind: langevin, steps: 10, step_size: 0.01}
`,
	"loss contrastive_divergence": `
loss: {kind: contrastive_divergence}
sampler: {kind: mala, steps: 20, step_size: 0.003}
`,
	"loss custom": `
model: {kind: onnx, path: energy.onnx}
loss:
  kind: custom
  terms: [{name: nce, path: nce.onnx}]   # kelvin.export_term(nce, energy, x, "nce.onnx")
`,
	"loss score_matching": `
loss:
  kind: score_matching
  hessian_method: hutchinson
  n_probes: 2
`,
	"loss sliced_score_matching": `
loss:
  kind: sliced_score_matching
  variance_reduced: true
`,
	"loss denoising_score_matching": `
loss:
  kind: denoising_score_matching
  sigma_min: 0.05
  sigma_max: 2
`,
	"loss equilibrium_matching": `
loss:
  kind: equilibrium_matching
  coupling: exact_ot
model: {kind: field_mlp}
`,
	"loss flow_matching": `
loss:
  kind: flow_matching
  coupling: exact_ot
`,
	"loss energy_matching": `
loss:
  kind: energy_matching
  lambda_cd: {kind: hold_linear, start: 0, end: 2, hold: 0.5}
`,

	"sampler hmc": `
sampler:
  kind: hmc
  step_size: 0.05
  mass: [1, 4]
`,
	"sampler rmhmc": `
sampler:
  kind: rmhmc
  step_size: 0.05
  metric_strength: 0.5
`,
	"sampler langevin": `
sampler:
  kind: langevin
  steps: 10
  step_size: {kind: cosine, start: 0.1, end: 0.01}
loss: {kind: persistent_cd}
`,
	"sampler annealed_langevin": `
loss: {kind: denoising_score_matching}
sampler:
  kind: annealed_langevin
`,
	"sampler gradient_descent": `
loss: {kind: denoising_score_matching}
sampler:
  kind: gradient_descent
  step_size: 0.01
`,
	"sampler nesterov": `
loss: {kind: denoising_score_matching}
sampler:
  kind: nesterov
  step_size: 0.01
`,
	"sampler flow": `
loss: {kind: flow_matching}
sampler:
  kind: flow
  mode: sde
`,

	"coupling unbalanced_sinkhorn": `
loss:
  kind: flow_matching
  coupling: {kind: unbalanced_sinkhorn, reg_marginal: 0.5}
`,

	"schedule constant":          "optimizer:\n  lr: 0.001\n",
	"schedule exponential_decay": "optimizer:\n  lr: {kind: exponential_decay, start: 0.01, decay_rate: 0.999, min_value: 1.0e-4}\n",
	"schedule linear":            "optimizer:\n  lr: {kind: linear, start: 0.01, end: 1.0e-4}\n",
	"schedule cosine":            "sampler:\n  kind: langevin\n  step_size: {kind: cosine, start: 0.1, end: 0.01, steps: 1000}\nloss: {kind: persistent_cd}\n",
	"schedule multistep":         "optimizer:\n  lr: {kind: multistep, start: 0.01, milestones: [2000, 4000]}\n",
	"schedule warmup":            "optimizer:\n  lr:\n    kind: warmup\n    warmup_steps: 500\n    main: {kind: cosine, start: 0.01, end: 1.0e-4}\n",
	"schedule temperature":       "sampler:\n  kind: langevin\n  noise_scale: {kind: temperature, epsilon_max: 0.15, tau_star: 0.2, steps: 5000}\nloss: {kind: persistent_cd}\n",
	"schedule hold_linear":       "optimizer:\n  lr: {kind: hold_linear, start: 0.01, end: 1.0e-4}\n",
	"schedule trapezoid":         "optimizer:\n  lr: {kind: trapezoid, start: 0.003, warmup_steps: 100, milestones: [3000], gamma: 0.2}\n",
	"schedule hold_cosine":       "optimizer:\n  lr: {kind: hold_cosine, start: 0.01, end: 1.0e-4}\n",

	"data mixture": "data:\n  dataset: mixture\n  means: [[-6], [6]]\n  weights: [0.3, 0.7]\n",

	"data npz":         "data:\n  dataset: npz\n  path: data/digits.npz\n  array: images\n  labels: labels\n  dequantise: uniform\n  divide: 17\n  standardise: true\n",
	"data npy":         "data:\n  dataset: npy\n  path: points.npy\n  standardise: true\n",
	"data idx":         mnist,
	"data cifar10":     "data: {dataset: cifar10, path: cifar-10-batches-bin, dequantise: uniform, divide: 256}\n",
	"data images":      "data:\n  dataset: images\n  path: faces\n  dequantise: uniform\n  divide: 256\n",
	"data safetensors": "data:\n  dataset: safetensors\n  path: latents.safetensors\n  array: latents\n  standardise: true\n",
	"data pt":          "data:\n  dataset: pt\n  path: train.pt\n  array: x\n  labels: y\n",
	"data xlsx":        "data:\n  dataset: xlsx\n  path: measurements.xlsx\n  sheet: May\n  columns: [length, width]\n",
	"data parquet":     "data:\n  dataset: parquet\n  path: measurements.parquet\n  labels: species\n  standardise: true\n",
	"data jsonl":       "data:\n  dataset: jsonl\n  path: records.jsonl\n  columns: [position.x, position.y]\n",
	"data csv":         "data:\n  dataset: csv\n  path: measurements.csv.gz\n  columns: [length, width]\n  labels: species\n  standardise: true\n  test_fraction: 0.1\n",
}

// shortRun is a recipe with keys of several sections.
var shortRun = entry{
	name: "short-run",
	doc: "`loss.kind: short_run` sets the keys below, with the step size, the noises, the clipping and the clamp scaled to the range of the data; their values here are for −1 to 1. " +
		"Chains have so little noise that they do not sample exp(−E), so there is no likelihood and no verdict. " +
		"A sample is drawn like a negative of the training, by one scan from a state of the replay buffer; beyond `buffer.size` samples the states serve again, with more scans. " +
		"`sample --starts reference` gives the ends of new chains instead, as these keys do under `persistent_cd`; they are usually far worse. " +
		"For chains that start from noise at every step (Nijkamp et al. 2019), use `persistent_cd` with `reinit: 1` without `size`, and `steps: 100, step_size: 1, noise_std: 0.01` without `clip_value` and `clamp`.",
	formula: "x ← clamp(x − step_size · clip(∇E, ±clip_value) + noise_std · z)",
	source:  "Du and Mordatch 2019",
	example: `data:
  dataset: idx
  path: mnist              # the folder with MNIST's four files
  divide: 127.5
  subtract: 1              # pixels in [-1, 1]
model: {kind: conv}
loss: {kind: short_run, energy_penalty: 0.1, data_noise: 0.005}
sampler: {kind: langevin, steps: 20, step_size: 10, noise_std: 0.005, clip_value: 0.03, clamp: [-1, 1]}
buffer: {size: 2048, reinit: 0.05, init: uniform}
optimizer: {beta1: 0, clip_norm: 0.1}
train: {batch: 32}
`,
}

// sectionExamples has the experiments for sections without components. Each has a section by which testutil.DocumentedExperiments knows it.
var sectionExamples = map[string]string{
	"file":      "name: moons\nseed: 7\ndata: {dataset: two_moons}\n",
	"tempering": "loss: {kind: parallel_tempering_cd}\ntempering:\n  rungs: 6\n  chains: 128\n",
	"buffer":    "loss: {kind: persistent_cd}\nbuffer:\n  size: 10000\n  reinit: 0.05\n  init: data\n",
	"optimizer": "optimizer:\n  kind: adamw\n  lr: {kind: cosine, start: 0.01, end: 1.0e-4}\n  weight_decay: 0.01\n  ema: 0.999\n",
	"averaging": "data: {dataset: two_moons}\naveraging:\n  groups: 4\n  every: 50\n  outer: nesterov\n  format: int8\n",
	"train":     "train:\n  epochs: 100\n  cut_every: 30\n",
	"evaluate":  "data: {dataset: two_moons}\nevaluate:\n  samples: 5000\n  scans: 500\n  measure: 2000\n  every: 1000\n",
	"backend":   "data: {dataset: two_moons}\nbackend:\n  kind: xla:cpu\n",
}
