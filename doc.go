// Package kelvin trains energy-based models with parallel tempering, and samples energies that are known.
//
// To learn the density of a table, pass its rows. The zero options work, and no folder is needed:
//
//	model, err := kelvin.Train(ctx, rows, kelvin.Options{})
//	if err != nil {
//		return err
//	}
//	defer model.Close()
//	samples, err := model.Sample(ctx, 1000)
//	logP, err := model.LogProb(ctx, samples.Rows)
//
// Rows are [][]float64, always in the units of the data. [Options.Set] reaches every key of an experiment, and with [Options.Dir] the
// result is a run that the command line and Python can open, as [Open] opens theirs.
//
// [Options.Energy] takes your own network, which [models.FromGoMLX] makes of the layers of GoMLX. It is exported into its run, so the
// run opens without its code. Package [github.com/kelvin-ebm/kelvin/pkg/cluster] trains it on several processes or on a cluster.
//
// [Model.Density] fills gaps, samples given some columns or a class, and multiplies models. [Model.Mutants] and [Model.Contacts] are for
// protein families.
//
// To sample a posterior or another density exp(−E), write E with GoMLX's graph functions, or read it from a file:
//
//	energy := kelvin.EnergyFunc(2, func(x *graph.Node) *graph.Node {
//		return graph.MulScalar(graph.ReduceSum(graph.Square(x), -1), 0.5)
//	})
//	posterior, err := kelvin.Sample(ctx, energy, 4000)
//
// Markov chains can fail, so every result says whether to trust it: check [Samples.Mixes], and expect [ErrNoLogZ] from [Model.LogProb].
//
// Computing uses XLA, which is downloaded at the first use on Linux, and otherwise pure Go; the environment variable KELVIN_BACKEND=go
// chooses the latter. The packages below pkg have the parts, for programs that need their own loop: see pkg/README.md.
package kelvin
