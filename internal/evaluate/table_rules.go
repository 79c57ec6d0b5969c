package evaluate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/rules"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/model"
)

// describeRules lists the rules, and notes those that test rows break.
func (e tableRecipe) describeRules(ev *Evaluation) {
	ev.Rules = e.model.Table().Rules().Texts()
	var broken []string
	for i, count := range e.model.Table().Breaches(e.model.Test) {
		if count > 0 {
			broken = append(broken, ev.Rules[i])
			ev.Notes = append(ev.Notes, fmt.Sprintf("%d of %d test rows break the rule %s, each at a cost of %.1f nats; model.rules removes a rule",
				count, e.model.Test.N(), ev.Rules[i], rules.BreachCost))
		}
	}
	if broken != nil {
		text := "test rows break rules that all samples keep: " + strings.Join(broken, "; ") + "; if these rows are right, remove the rules by model.rules"
		ev.DataFindings = append(ev.DataFindings, progress.Trouble{Key: "broken_rules", Text: text})
	}
}

// asDelivered lets the classifier see the cells that files of the samples leave empty, and the differences of ordered columns, which trees
// cannot form by themselves.
func (e tableRecipe) asDelivered(in *detectionInput, s *model.Samples) {
	t := e.model.Table().Transform()
	in.emptyCells, in.emptyAs = e.model.SampleWriter().EmptyCells(s), map[int]float64{}
	for _, at := range t.ShownGaps {
		in.emptyAs[at] = -1 // no value of a category
	}
	for _, n := range t.Numbers {
		if !slices.Contains(t.ShownGaps, n.At) {
			continue
		}
		if in.emptyAs[n.At] = n.X[0] - n.Std; n.Derived { // whose knots say nothing about its values
			in.emptyAs[n.At] = -maxDeviations * n.Std
		}
	}
	for _, r := range t.Rules.All() {
		if low, high := t.Rules.Columns[r.Sources[0]], t.Rules.Columns[r.Target]; r.Kind == rules.Order {
			in.differences = append(in.differences, [2]int{high.At, low.At})
			in.names = append(in.names, high.Name+" − "+low.Name)
		}
	}
}

// maxDeviations is a number of standard deviations below 0 that a derived column is not expected to reach.
const maxDeviations = 100
