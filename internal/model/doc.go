// Package model builds an energy-based model from an experiment, and samples it. Training, evaluation and questions all use the same [Model].
//
//	m, err := model.Build(cfg, nil, nil)               // data, network, base, reference and ladder
//	b, learner, err := m.Open(ctx, backend.Options{})  // on a device, before the first step
//	// … steps of learner, or a checkpoint to which it is restored …
//	samples, err := m.SampleLearner(ctx, b, learner, m.DefaultDraw(1000))
//
// What differs between families of models is a recipe. recipe.go has the interface and the one function that chooses among plain, table,
// noise, scales, discrete, flow and conditional; the files of a recipe begin with its name. The other files serve all recipes:
//
//	build, training, batches      from an experiment to a learner
//	data, facts, constants        the rows, and what a checkpoint keeps of them
//	weights, model_file           parameters from and to files
//	sample…                       samples by chains, ladders, short runs or past models, and their files
//	energies, ask                 energies of points, and the model for conditional questions
//	plan…, serial, overrides      estimates of time and memory, the check of determinism, other settings for sampling
package model
