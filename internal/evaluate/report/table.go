package report

import (
	"cmp"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// tableRecipe draws a network that corrects a Gaussian mixture. Without a transform of the columns, it draws what plainRecipe does.
type tableRecipe struct{ plainRecipe }

func (r tableRecipe) sections(s *model.Samples) (out []plots.Section) {
	if r.model.Table().Transform() != nil && len(s.X) > 0 {
		out = append(out, r.reporter.realismSection(s))
	}
	return append(out, r.plainRecipe.sections(s)...)
}

func (r tableRecipe) hasPointMasses() bool {
	t := r.model.Table().Transform()
	return t != nil && slices.ContainsFunc(t.Numbers, func(n columns.Number) bool { return len(n.Masses) > 0 })
}

func (r tableRecipe) rowEnergies(l engine.Learner) diagnostics.Energies {
	if r.model.Table().Transform() == nil {
		return r.plainRecipe.rowEnergies(l)
	}
	return func(rows []float64) ([]float64, error) {
		return r.model.EnergiesInUnits(l, r.model.Constants().Data.Raw(rows))
	}
}

// slice goes through transformed rows: a plane through the rows themselves would mostly miss their steps and point masses. Between discrete
// values there is nothing to see, so these are held fixed if two columns of numbers remain.
func (r tableRecipe) slice() sliceStates {
	if r.model.Table().Transform() == nil {
		return r.plainRecipe.slice()
	}
	states, _ := r.model.Table().StatesOf(r.model.Data, principalRows)
	out := r.sliceThrough(states, "transformed ")
	if discrete := r.model.Mixture.Discrete; discrete != nil && len(discrete.Real()) >= 2 {
		holdDiscrete(states.Rows, r.model.Mixture)
		out.through = "the numbers, for typical categories"
	}
	return out
}

// holdDiscrete gives all states [n·dim] the discrete values of the likeliest one.
func holdDiscrete(states []float64, q *models.NormalMixture) {
	rows := slices.Collect(slices.Chunk(states, q.Dim()))
	if len(rows) == 0 {
		return
	}
	for _, row := range rows {
		for _, c := range q.Discrete.Columns {
			for j := c.At; j < c.At+c.Width(); j++ {
				row[j] = math.Round(row[j])
			}
		}
	}
	likeliest := slices.MaxFunc(rows, func(a, b []float64) int { return cmp.Compare(q.LogProb(a), q.LogProb(b)) })
	for _, row := range rows {
		for _, c := range q.Discrete.Columns {
			copy(row[c.At:][:c.Width()], likeliest[c.At:])
		}
	}
}

func (r tableRecipe) frameAxes() *frameAxes {
	if r.model.Table().Transform() == nil {
		return nil
	}
	return &frameAxes{r.model.Table().Transform(), r.model.Constants().Data}
}
