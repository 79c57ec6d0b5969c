package server

import (
	"cmp"
	"path/filepath"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// This file answers what an experiment was like before users changed it: its results, its texts, and the changes.

// findResults returns the indices of the revisions whose results are offered, sorted by step. Of several results of one step, that is the
// newest with an evaluation, or else the newest.
func findResults(e *ledger.Experiment) (found []int) {
	isEvaluated := func(i int) bool {
		ev := factsOf(rollBack(*e, i)).Evaluation
		return ev != nil && ev.State == api.Completed
	}
	stepOf := func(i int) uint64 { return e.Revisions[i].Result.Step }
	for i, r := range slices.Backward(e.Revisions) {
		if r.Result == nil {
			continue
		}
		at, there := slices.BinarySearchFunc(found, stepOf(i), func(other int, step uint64) int { return cmp.Compare(stepOf(other), step) })
		if !there {
			found = slices.Insert(found, at, i)
		} else if !isEvaluated(found[at]) && isEvaluated(i) {
			found[at] = i
		}
	}
	return found
}

// findUnfinished returns the cut that the latest change has kept of an experiment that was not completed; nil if there is none.
func findUnfinished(e *ledger.Experiment) *ledger.Cut {
	if n := len(e.Revisions); n > 0 && e.Revisions[n-1].Result == nil {
		return e.Revisions[n-1].Kept()
	}
	return nil
}

// listKept returns the cuts that changes have kept, sorted by step. A result hides another cut of its step.
func listKept(e *ledger.Experiment) (kept []api.Cut) {
	for _, i := range findResults(e) {
		result := cutOf(*e.Revisions[i].Result)
		result.Kept = true
		result.Result = true
		kept = append(kept, result)
	}
	if cut := findUnfinished(e); cut != nil {
		at, there := slices.BinarySearchFunc(kept, cut.Step, func(c api.Cut, step uint64) int { return cmp.Compare(c.Step, step) })
		if !there {
			kept = slices.Insert(kept, at, cutOf(*cut))
			kept[at].Kept = true
		}
	}
	return kept
}

// rollBack returns an experiment as it was in its revision i. If that has a result, it is the only cut.
func rollBack(e ledger.Experiment, i int) ledger.Experiment {
	r := e.Revisions[i]
	e.Revisions = e.Revisions[:i]
	e.Spec = r.Spec
	e.Steps = r.Steps
	if r.Result != nil {
		e.Desired = ledger.Run
		e.Phase = ledger.Completed
		e.Message = r.Message
		e.Changed = r.Ended
		e.Totals = r.Totals
		e.Cuts = []ledger.Cut{*r.Result}
	}
	return e
}

// rollBackTo returns an experiment as it was when it made a cut that is not its last one.
func rollBackTo(e ledger.Experiment, cut ledger.Cut) ledger.Experiment {
	if i := slices.IndexFunc(e.Revisions, func(r ledger.Revision) bool { return r.Index > cut.Index }); i >= 0 {
		e = rollBack(e, i)
	}
	e.Phase = ledger.Running
	e.Message = ""
	e.Cuts = []ledger.Cut{cut}
	return e
}

// listChanges returns the settings that differ from each revision of an experiment to the next, oldest first. It leaves out those of
// texts that this version cannot read, which must not keep a checkpoint from being fetched.
func listChanges(e *ledger.Experiment) (changes []api.ChangedSetting, err error) {
	if len(e.Revisions) == 0 {
		return nil, nil
	}
	path := filepath.Join(e.Dir, model.ExperimentFile)
	is, err := recipes.Parse(path, e.Spec, nil)
	if err != nil {
		return nil, nil
	}
	for _, r := range slices.Backward(e.Revisions) {
		was, err := recipes.Parse(path, r.Spec, nil)
		if err != nil {
			break
		}
		if is.Train.MaxTime > 0 && !slices.Equal(is.Optimizer.Cooldown, was.Optimizer.Cooldown) {
			is.Optimizer.Cooldown = nil // The leader has chosen it after the change.
		}
		differences, err := experiment.Differences([]*experiment.Config{was, is})
		if err != nil {
			return nil, err
		}
		for _, d := range slices.Backward(differences) {
			changes = append(changes, api.ChangedSetting{Step: r.Step, Key: d.Key, Was: d.Values[0], Is: d.Values[1]})
		}
		is = was
	}
	slices.Reverse(changes)
	return changes, nil
}
