// Package sampling draws from a fixed energy by parallel tempering, measures log Z, and says whether the result can be trusted. Every front
// end fills a [Request], whose plan has the options for an energy of which nothing is known, such as a posterior.
//
//	o, err := sampling.Defaults(energy, 4000, nil, nil)
//	samples, err := sampling.SampleEnergy(ctx, backend, energy, o)
//
// [SampleEnergy] hands an energy of real numbers to package posterior if the user has left the kernel and the ladder open. Otherwise the
// chains are those of an [engine.Sampler] on the device; temper.go adapts and measures their ladders. A sampling can be saved and resumed,
// and can lend its work to replicas.
//
// The other packages of this floor:
//
//	posterior    searches for modes, fits a reference and runs ladders from it, on the host in float64
//	curved       references for curved posteriors
//	ask          fills gaps, samples given some cells or a label, and multiplies models
//	contexts     p(y | x) for many contexts x at once
//	flowdensity  the density of a flow, by its divergence
//	subfamily    Potts models whose chains do not pass between the subfamilies of an alignment
//
// The floor may import internal/recipes, for the defaults of its sections, and everything below it. It knows energies, and neither models nor runs.
// This package draws no plot and prints nothing: progress and findings go to the caller.
package sampling
