package evaluate

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

const (
	temperedContexts = 64
	// toleratedShare is the share of the contexts that may be unreliable while the model still counts as mixing, with a warning.
	toleratedShare = 0.05
)

// checkMethods sets the verdict on the methods that have answered the test rows. If ladders find mass that these have missed, it measures
// the rows again with ladders alone, and returns them.
func (e conditionalRecipe) checkMethods(ctx context.Context, solver *contexts.Solver, ev *Evaluation, test measuredRows) (measuredRows, error) {
	if solver.IsMixture {
		ev.setDirect(model.DirectVerdict)
		return test, nil
	}
	if err := e.checkMixing(ctx, solver, ev, test); err != nil || !solver.NeedsLadders {
		return test, err
	}
	again, err := e.measureRows(ctx, solver, e.model.Test, e.model.Config.Evaluate.Samples, e.allowedEvaluations(ev.Step), true)
	if err != nil {
		return test, err
	}
	e.describeTest(ev, again)
	ev.Contexts.NeedsLadders = true
	ev.Notes = append(ev.Notes, "ladders have found mass that quadrature or importance sampling miss, so every context of this model is answered by ladders")
	return again, e.checkMixing(ctx, solver, ev, again)
}

// checkMixing gives the first test contexts ladders, also where a cheaper method has answered them, and sets the verdict over all contexts.
// The training has relied on such ladders, and they may find mass that importance sampling has missed.
func (e conditionalRecipe) checkMixing(ctx context.Context, solver *contexts.Solver, ev *Evaluation, test measuredRows) error {
	const seedStream = 62
	problems, tempered := make([]string, len(test.rows)), 0
	var again []int
	for i, r := range test.results {
		problems[i] = r.Doubt
		if r.Method == contexts.ByLadders || r.Doubt != "" {
			tempered++
		} else if i < temperedContexts && e.model.Config.Evaluate.Measure > 0 {
			again = append(again, i)
		}
	}
	var x []float64
	for _, i := range again {
		x = append(x, test.x[i*e.model.Contexts().Dim():(i+1)*e.model.Contexts().Dim()]...)
	}
	o := contexts.Options{Ladders: true, Scans: e.scans(), Seed: rng.Uint64(e.model.Config.Seed, rng.Evaluate, seedStream, 0, 0)}
	solved, err := solver.SolveAll(ctx, []contexts.Task{{Contexts: x, Options: o}}) // which the checkpoint keeps
	if err != nil {
		return err
	}
	results, missed := solved[0], 0
	for k, i := range again {
		differs := disagreement(results[k], test.results[i])
		if differs != "" && results[k].LogZ > test.results[i].LogZ { // the method that misses mass has the lower log Z
			missed++
		}
		problems[i] = cmp.Or(results[k].Doubt, differs)
	}
	solver.NeedsLadders = solver.NeedsLadders || float64(missed) > toleratedShare*float64(len(again))
	c := ev.Contexts
	c.Tempered = tempered + len(again)
	for i, problem := range problems {
		if problem != "" {
			c.Unreliable = append(c.Unreliable, UnreliableContext{test.rows[i] + 1, problem})
		}
	}
	slices.SortFunc(c.Unreliable, func(a, b UnreliableContext) int { return a.Row - b.Row })
	if c.Tempered > 0 {
		ev.Status, ev.Diagnosis.Verdict = c.verdict()
		ev.Verdict = ev.Diagnosis.Verdict.String()
	}
	return nil
}

// disagreement describes a certain and large difference between log Z of ladders and of another method; "" if there is none.
func disagreement(ladders, other contexts.Result) string {
	const errors, minDifference = 5, 0.1 // the errors are estimated from few ladders, and many contexts are compared
	if math.Abs(ladders.LogZ-other.LogZ) <= max(minDifference, errors*math.Hypot(ladders.LogZError, other.LogZError)) {
		return ""
	}
	if ladders.LogZ > other.LogZ {
		return fmt.Sprintf("the log Z %s misses %.2f nats that its ladders find", contexts.DescribeMethods(map[string]int{other.Method: 1}), ladders.LogZ-other.LogZ)
	}
	return fmt.Sprintf("its ladders miss the log Z %s by %.2f nats", contexts.DescribeMethods(map[string]int{other.Method: 1}), math.Abs(ladders.LogZ-other.LogZ))
}

// verdict judges the ladders of all contexts together, and names those that do not mix.
func (c *ContextMetrics) verdict() (tempering.Status, advice.Finding) {
	failed := len(c.Unreliable)
	if failed == 0 {
		return tempering.StatusMixes, advice.Finding{Problem: fmt.Sprintf("mixes in all %d contexts that were given ladders", c.Tempered)}
	}
	rows := make([]int, failed)
	for i, u := range c.Unreliable {
		rows[i] = u.Row
	}
	first := c.Unreliable[0]
	details := fmt.Sprintf("%d of %d contexts, test %s; row %d: %s", failed, c.Tempered, contexts.ListRows(rows, 0), first.Row, first.Problem)
	longer := advice.Larger("evaluate.measure", contexts.LongScans).Say("raise {} to %d", contexts.LongScans).Explain("and ask such contexts with as many scans")
	if float64(failed) <= toleratedShare*float64(c.Tempered) {
		return tempering.StatusMixes, advice.Warnf("contexts", "mixes, with the exception of %s", details).With("", longer)
	}
	moreRungs := advice.Larger("tempering.rungs", 0).Say("if that does not help, train with more {}").After("; ").OnlyIn(advice.Train)
	return tempering.StatusDoesNotMix, advice.Finding{Code: "contexts", Level: advice.Bad, Problem: "does not mix in " + details}.With("", longer, moreRungs)
}
