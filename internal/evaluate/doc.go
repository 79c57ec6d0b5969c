// Package evaluate measures how good a model is: the likelihood of held-out rows, how similar its samples are to the data, and whether these
// metrics are reliable.
//
//	ev, err := evaluate.New(m).Evaluate(ctx, b, learner)  // the metrics of the report
//	for _, line := range ev.Sentences() { … }             // the same in words
//
// evaluate.go has the order of the work: samples, the likelihood with its log Z, baselines, distances, the detection test and the advice.
// [Monitor] measures the likelihood during a training. recipe.go has what differs between the recipes of package model, and the files of a
// recipe begin with its name.
//
// The NLL is E(x) + log Z. log Z comes from quadrature in one and two dimensions, from enumeration of few discrete states, from importance
// sampling of a table's mixture, or else from bridge sampling along a ladder. If it is unreliable, [Evaluation.NLLDoubt] says why.
//
// # Baselines
//
// A model with a log Z is compared with those of these that apply. They get its transformed columns and the noise of its target rung, and,
// except for the large mixture, 1 % of the training's work or a few seconds.
//
//   - A Gaussian, with a full covariance up to about 1,500 dimensions, and beyond that with principal axes.
//   - The large Student mixture, for plain energies.
//   - A Gaussian mixture: the ladder's reference or the table's base; without these, the fit of tables up to 16 dimensions, and up to 16
//     components from there to about 300. With tempering.covariance, a diagonal one along the same axes.
//   - A scale mixture, for images of up to 256 numbers with noise.
//   - A kernel density estimate on 2,000 rows, up to 64 dimensions.
//   - Independent sites, for discrete states.
//
// # Detection
//
// Boosted trees tell samples from test rows in three folds. They need 30 test rows, use at most 2,000 rows and 1,024 columns, and ignore
// what a good density would show too. A number counts as the nearest value in the training rows, except under the default model of tables
// in columns of up to 64 values. Pixels have 8 shades, unless their channels have their own maps. Test rows get the labels of the samples,
// and the states of a chain stay in one fold. If the training rows can be told from the test rows too, their AUROC a replaces 0.5, the
// threshold of a poor fit is a + 0.4(1 − a), and MMD² does not count.
//
// # The floor
//
// The floor's main type is [Evaluator], and its result an [Evaluation]. Package report draws it, dashboard is the live page, and progress
// warns during a training. The floor may import internal/model and all below it; only report and dashboard draw.
package evaluate
