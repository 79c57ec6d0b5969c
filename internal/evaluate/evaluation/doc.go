// Package evaluation builds a model from an experiment, samples it, and measures how good it is: the likelihood of data that it was not
// trained on, how similar its samples are to the data, and whether these metrics are reliable.
//
//	parts, err := evaluation.Build(cfg, nil, nil)          // data, model, reference and ladder of an experiment
//	b, learner, err := parts.Open(ctx, backend.Options{})  // on a device, before the first step
//	// … steps of learner, or a checkpoint to which it is restored …
//	found, err := parts.Evaluate(ctx, b, learner)          // an Evaluation: the metrics of the report
//	for _, line := range found.Sentences() { … }           // the same in words
//
// The package only exports names. Each of its files forwards to the internal package of the same name, where `go doc` shows the fields and
// methods of the types: for example, `go doc github.com/kelvin-ebm/kelvin/internal/evaluate.Evaluation`.
package evaluation
