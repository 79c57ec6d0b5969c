// Package model builds an energy-based model from an experiment, and samples it. It reads the rows, fits what the network takes from them,
// and keeps both for checkpoints and files. Training, evaluation and questions all use the same [Model].
//
//	m, err := model.Build(cfg, nil, nil)              // data, network, base, reference and ladder
//	b, learner, err := m.Open(ctx, backend.Options{}) // on a device, before the first step
//	// … steps of learner, or a checkpoint to which it is restored …
//	sampler := m.Sampler()
//	samples, err := sampler.SampleLearner(ctx, b, learner, sampler.DefaultDraw(1000))
//	err = m.SampleWriter().Write("samples.csv", samples, learner)
//
// A Model has what all families of models share, and no weights: these are in a learner, or in its [Snapshot]. It is copied to get other
// settings or rows. So a [Sampler], a [SampleWriter] and the types below are asked of the copy at hand, which costs nothing.
//
// What differs between families is a recipe. recipe.go has the interface, and the one function that chooses among them. The files of a
// recipe begin with its name, and what it has fitted or can be asked belongs to a type of its own, not to Model:
//
//	plain         an energy of real numbers; the others begin with its methods
//	table         [Tabular]: the transform of the columns, rules, trees and missing values
//	conditional   [Contexts]: the mixture density network, the support, classes and the solver
//	discrete      [DiscreteStates]: the frequencies of the sites, chains from rows, and subfamilies
//	noise, scales [NoisePath]: the levels, hot pixels and the maps of the channels
//	flow          a vector field
//
// The other files serve all recipes, or the plain one alone:
//
//	build, training, batches           from an experiment to a learner
//	data…, facts, constants            the rows, and what a checkpoint keeps of them
//	conditioning, leakage              notes about the rows
//	warm_start…, weights, model_file   parameters from and to files
//	sample…                            samples by chains, ladders, short runs or past models, and their files
//	energies, ask, export              energies of points, and the model for questions and exports
//	domain, whiten, tails, blend…      what surrounds the network of a plain energy
//	plan…, serial, overrides           estimates of time and memory, the check of determinism, other settings for sampling
//
// The package may import the floors below it: sampling, experiment, engine, energy and fit, the parts in pkg, and data, compute and
// support. It draws no figures, and knows nothing of evaluations, the loop of a training or replicas.
package model
