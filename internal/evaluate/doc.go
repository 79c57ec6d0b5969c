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
// The floor's main type is [Evaluator], and its result an [Evaluation]. Package report draws it, dashboard is the live page, and progress
// warns during a training. The floor may import internal/model and all below it; only report and dashboard draw.
package evaluate
