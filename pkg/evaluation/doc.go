// Package evaluation measures how good a model is: the likelihood of data that it was not trained on, how similar its samples are to the
// data, and whether these metrics are reliable. It also builds the model from an experiment, since training, sampling and evaluation must
// use the same model.
//
//	parts, err := evaluation.Build(cfg, nil, nil)          // data, model, reference and ladder of an experiment
//	b, learner, err := parts.Open(ctx, backend.Options{})  // on a device, before the first step
//	// … steps of learner, or a checkpoint to which it is restored …
//	found, err := parts.Evaluate(ctx, b, learner)          // an Evaluation: the metrics of the report
//	for _, line := range found.Sentences() { … }           // the same in words
//
// The name of a file begins with its job:
//
//	build   [Parts] from an experiment: constants, weights, overrides, estimates of time and memory
//	draw    samples of a trained model: by its ladder, along noise levels or past models, or by short runs
//	judge   NLL, log Z, distances to the data, and the doubts about them; [Parts.Evaluate] is in judge_evaluate.go
//	report  figures, tables and report.html
//
// rows.go, transform.go and mixture.go prepare the data and the base of the model, for all four.
//
// The NLL is E(x) + log Z, with log Z by quadrature in one and two dimensions, else by bridge sampling along the ladder. If log Z is
// unreliable, [Evaluation.NLLDoubt] says why.
package evaluation
