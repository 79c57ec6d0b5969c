package sweep

import (
	"context"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
)

// Result is the comparison of a sweep's runs.
type Result struct {
	*runs.Comparison
	BestFile string // file with the experiment of the best setting; "" if none is ranked

	// Independent says that the values of each key were chosen without regard to the others and to the results, see [Result.Matters].
	Independent bool

	trials map[*summary.Run]*Trial
}

// TrialOf returns the trial of a run.
func (r *Result) TrialOf(run *summary.Run) *Trial { return r.trials[run] }

// result ranks the settings, and writes the best experiment.
func (p *Plan) result(ctx context.Context, by string) (*Result, error) {
	if p.trained { // A file may have been replaced meanwhile.
		if _, err := p.checkInputs(ctx); err != nil {
			return nil, err
		}
	}
	r, err := p.rank(by)
	if err != nil {
		return nil, err
	}
	best, found := r.Best()
	if !found {
		return r, p.removeBest()
	}
	first := best.Runs[slices.IndexFunc(best.Runs, func(run *summary.Run) bool { return run.Basis(r.By) != "" })]
	r.BestFile, err = p.writeBest(r.TrialOf(first), fmt.Sprintf("the best of %d, %s %s", len(r.Settings), r.By.Title, best.Format(r.By)))
	return r, err
}

// rank reads the outcomes and ranks their settings by a figure, "" for the usual one.
func (p *Plan) rank(by string) (*Result, error) {
	r := &Result{Independent: p.search == nil && !p.holes, trials: map[*summary.Run]*Trial{}}
	var outcomes []*runs.Outcome
	for _, t := range p.Trials {
		outcome, err := runs.ReadOutcome(p.Folder(t))
		if err != nil && t.State == Finished {
			return nil, err
		}
		if err != nil { // It has failed before it wrote anything, or has not begun.
			outcome = &runs.Outcome{Run: summary.New(summary.Source{Name: t.Config.Name}), Dir: p.Folder(t), Config: t.Config}
		}
		if t.State != Finished {
			outcome.State, outcome.Why, outcome.Evaluated = t.State, t.Why, false
		}
		outcomes, r.trials[outcome.Run] = append(outcomes, outcome), t
	}
	var differences []experiment.Difference
	for _, key := range p.Keys {
		d := experiment.Difference{Key: key}
		for _, t := range p.Trials {
			d.Values = append(d.Values, t.Value(key))
		}
		differences = append(differences, d)
	}
	r.Comparison = runs.CompareBy(outcomes, differences, slices.DeleteFunc(slices.Clone(p.Keys), runs.IsSeed), by)
	return r, nil
}
