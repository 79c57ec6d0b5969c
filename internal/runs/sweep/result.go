package sweep

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/runs"
)

// Result is the result of a sweep.
type Result struct {
	By       runs.KeyFigure // figure that decides
	Ranked   []Ranked       // the best first; trials without the figure last
	BestFile string         // file with the experiment of the best trial; "" if none has the figure
}

// Ranked is a trial with its outcome.
type Ranked struct {
	*Trial
	Outcome *runs.Outcome // nil if there is none
}

// Best returns the best trial; false if none has the figure.
func (r *Result) Best() (Ranked, bool) {
	if r.BestFile == "" {
		return Ranked{}, false
	}
	return r.Ranked[0], true
}

// figure returns the deciding figure of a finished trial.
func (r Ranked) figure(f runs.KeyFigure) (float64, bool) {
	if r.State != Finished {
		return 0, false
	}
	return f.Of(r.Outcome)
}

// result ranks the outcomes, and writes the best experiment.
func (p *Plan) result(by string) (*Result, error) {
	r, found, err := p.rank(by)
	if err != nil || !found {
		return r, err
	}
	best := r.Ranked[0]
	r.BestFile, err = p.writeBest(best.Trial, fmt.Sprintf("the best of %d, %s %s", len(r.Ranked), r.By.Title, r.By.Text(best.Outcome)))
	return r, err
}

// rank reads the outcomes and ranks them by a figure, "" for the usual one; found reports whether any training has it.
func (p *Plan) rank(by string) (_ *Result, found bool, err error) {
	r := &Result{}
	for _, t := range p.Trials {
		outcome, err := runs.ReadOutcome(p.Folder(t))
		if err != nil && t.State == Finished {
			return nil, false, err
		}
		r.Ranked = append(r.Ranked, Ranked{t, outcome})
	}
	r.By = usual(r.Ranked)
	if by != "" {
		r.By, _ = runs.KeyFigureNamed(by)
	}
	slices.SortStableFunc(r.Ranked, func(a, b Ranked) int {
		x, hasX := a.figure(r.By)
		y, hasY := b.figure(r.By)
		switch {
		case hasX != hasY && hasX:
			return -1
		case hasX != hasY:
			return 1
		case r.By.Higher:
			return cmp.Compare(y, x)
		}
		return cmp.Compare(x, y)
	})
	_, found = r.Ranked[0].figure(r.By)
	return r, found, nil
}

// usual returns the first of test NLL, MMD² and loss that all finished models can have; for example, a field has no likelihood. A model
// whose likelihood or samples are unreliable still counts as having them, and is ranked last.
func usual(all []Ranked) runs.KeyFigure {
	var f runs.KeyFigure
	for _, key := range []string{"nll", "mmd2", lossKey} {
		f, _ = runs.KeyFigureNamed(key)
		if !slices.ContainsFunc(all, func(r Ranked) bool {
			if r.State != Finished {
				return false
			}
			switch ev := r.Outcome.Evaluation; {
			case ev == nil: // its weights were replaced after the sweep
			case key == "nll":
				return ev.NLL == nil
			case key == "mmd2" && ev.SamplesDoubt != "":
				return false
			}
			_, has := f.Of(r.Outcome)
			return !has
		}) {
			break
		}
	}
	return f
}
