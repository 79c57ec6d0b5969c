package diagnostics

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// SiteRows are rows of discrete states whose correlations are counted when they are needed, one site at a time. [Pairs] holds them
// all instead, which takes hundreds of megabytes for a protein.
type SiteRows struct {
	space   states.Space
	rows    []uint8
	weights []float64
	total   float64
	one     []float64
	sets    [][]uint64 // see rowSets; nil if going through the rows is faster
}

// NewSiteRows has the arguments of [CountPairs], which must not change afterwards.
func NewSiteRows(space states.Space, rows []uint8, weights []float64) (*SiteRows, error) {
	total, err := weigh(space, rows, weights)
	if err != nil {
		return nil, fmt.Errorf("diagnostics: pairs of sites: %w", err)
	}
	if n := space.Sites * space.Values; n > maxPairedValues && space.Sites > maxPairedSites {
		return nil, tooManyPairs(space)
	}
	s := &SiteRows{space: space, rows: rows, weights: weights, total: total}
	if weights == nil && space.Values <= fewValues {
		s.sets = rowSets(space, rows)
	}
	s.one, err = CountSites(space, rows, weights)
	return s, err
}

// maxPairedSites limits the time of counting where maxPairedValues would only limit the memory.
const maxPairedSites = 2000

// Frequencies returns those of each value at each site, [sites·values].
func (s *SiteRows) Frequencies() []float64 { return s.one }

// count writes the frequencies of the pairs of site i with later sites into two, [values][sites·values].
func (s *SiteRows) count(i int, two [][]float64) {
	sites, values := s.space.Sites, s.space.Values
	for a, row := range two {
		clear(row)
		for l := (i + 1) * values; l < len(s.sets); l++ {
			row[l] = float64(common(s.sets[i*values+a], s.sets[l])) / s.total
		}
	}
	if s.sets != nil {
		return
	}
	for r := range len(s.rows) / sites {
		state, w := s.rows[r*sites:(r+1)*sites], weightOf(s.weights, r)/s.total
		row := two[state[i]]
		for j := i + 1; j < sites; j++ {
			row[j*values+int(state[j])] += w
		}
	}
}

// Agree is [Pairs.Agree]. It also returns at most n evenly spaced correlations of both sets, for a plot.
func (s *SiteRows) Agree(model *SiteRows, n int) (a Agreement, own, others []float64, err error) {
	if !s.space.Equal(model.space) {
		return a, nil, nil, fmt.Errorf("diagnostics: pairs of %v and of %v, want the same states", s.space, model.space)
	}
	values, dim := s.space.Values, len(s.one)
	two := slices.Collect(slices.Chunk(make([]float64, 2*values*dim), dim))
	all, seen := dim*(dim-values)/2, 0
	var sums pearson
	for i := range s.space.Sites {
		s.count(i, two[:values])
		model.count(i, two[values:])
		for v := range values {
			k := i*values + v
			for l := (i + 1) * values; l < dim; l++ {
				x, y := two[v][l]-s.one[k]*s.one[l], two[values+v][l]-model.one[k]*model.one[l]
				sums.add(x, y)
				if seen++; len(own)*all < seen*n {
					own, others = append(own, x), append(others, y)
				}
			}
		}
	}
	return newAgreement(s.one, model.one, sums), own, others, nil
}
