package training

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file has what only the records of earlier versions need.

// AdoptStoredBest makes the last of the steps whose weights are stored the best one, if the records prefer a step that is not among them.
// It does so only in a run that began without [evaluate.CheckConvergedKey], since earlier versions then ignored that key in all checks.
func (l *Loop) AdoptStoredBest(stored []int) {
	isJudged := func(rec runlog.Record) bool {
		_, has := rec.Number(evaluate.CheckConvergedKey)
		return has
	}
	checks := slices.DeleteFunc(slices.Clone(l.Before), func(rec runlog.Record) bool { return !evaluate.HasNLL(rec) })
	if slices.Contains(stored, l.early.step) || slices.IndexFunc(checks, isJudged) <= 0 {
		return
	}
	for _, rec := range slices.Backward(checks) {
		if slices.Contains(stored, rec.Step) {
			nll, isQuoted := rec.Number(evaluate.NLLKey)
			if !isQuoted {
				nll, _ = rec.Number(evaluate.NLLInDoubtKey)
			}
			l.early.step, l.early.shown = rec.Step, nll
			return
		}
	}
}
