package report

import (
	"math"
	"slices"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

const (
	shownStates  = 64  // lines of sites
	maxLiveSites = 512 // largest number of sites whose pairs are shown during the training
)

func (r discreteRecipe) liveRows() int { return shownStates }

// liveSample converts rows [n, dim] of discrete states to lines of sites; nil if a row is not a valid state.
func (r discreteRecipe) liveSample(rows []float64) *dashboard.Sample {
	d := r.model.Data
	values, err := d.Space.Compact(backend.To32(rows[:min(len(rows), shownStates*d.Dim)]))
	if err != nil {
		return nil
	}
	s := &dashboard.Sites{Sites: d.Space.Sites, States: values}
	for v := range d.Space.Values {
		name := strconv.Itoa(v)
		if v < len(d.Letters) {
			name = d.Letters[v : v+1]
		}
		s.Values = append(s.Values, name)
	}
	return &dashboard.Sample{Dim: d.Dim, Sites: s}
}

// liveCharts shows the parameters of a model of discrete states: the strength of the coupling between each pair of sites, or the weights of
// each hidden unit.
func (r discreteRecipe) liveCharts(l engine.Learner) []dashboard.Chart {
	switch {
	case r.model.Config.Model.Kind == "pairwise" && r.model.Data.Space.Sites <= maxLiveSites:
		values, name, err := r.reporter.strengths(l)
		if err != nil {
			return nil // if the parameters are not available, there are no charts
		}
		flat := slices.Concat(values...)
		site, _ := r.reporter.siteName()
		n := len(values)
		return []dashboard.Chart{{Title: name + " between each pair of " + site + "s; white is the strongest", Image: greys(flat, 1, n, n, 0, slices.Max(flat))}}
	case r.reporter.hiddenUnits() > 0 && r.model.Data.Space.Width() == 1:
		as, image := imagesOf(r.model.Data)
		if !image {
			return nil
		}
		weights, largest, err := r.reporter.hiddenWeights(l)
		if err != nil {
			return nil
		}
		weights = weights[:min(len(weights), shownImages*r.model.Data.Dim)]
		return []dashboard.Chart{{Title: "weights of the hidden units: grey is 0", Image: as.shades(weights, -largest, largest)}}
	}
	return nil
}

// spaceOf infers the space of discrete states from a row on a device, for experiments whose data are not available.
func spaceOf(kind string, row []float32) states.Space {
	switch kind {
	case "binary":
		return states.Space{Sites: len(row), Values: 2}
	case "categorical":
		sites := 0
		for _, v := range row { // one number of each site is 1
			sites += int(math.Round(float64(v)))
		}
		if sites > 0 && len(row)%sites == 0 && len(row)/sites > 2 {
			return states.Space{Sites: sites, Values: len(row) / sites}
		}
	}
	return states.Space{}
}
