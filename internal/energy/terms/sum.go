package terms

import (
	"slices"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// partPrefix is what the names of terms begin with in the metrics, so that none replaces another column.
const partPrefix = "term_"

// Weighted is a term of a [Sum].
type Weighted struct {
	*Term
	Name   string
	Weight schedules.Schedule
}

// Sum is a loss plus weighted terms. Each term is also a part of the result, without its weight.
//
// A term cannot weight its rows. If shards share the gradient of a step, each evaluates it on its own rows, and the step has the mean. So
// these parts must be equally large, and the rows must have equal weights.
type Sum struct {
	Loss  losses.Loss
	Terms []Weighted
	// Conditional is set if the network takes labels. Otherwise Loss does not get those that are there for a term.
	Conditional bool
}

// Needs implements [losses.Loss]. The weights and the random arrays of the terms follow those of Loss.
func (s *Sum) Needs(batch, dim int) losses.Needs {
	needs := s.Loss.Needs(batch, dim)
	needs.Scalars, needs.Draws = slices.Clone(needs.Scalars), slices.Clone(needs.Draws)
	for _, t := range s.Terms {
		needs.Scalars = append(needs.Scalars, losses.Setting{Name: partPrefix + t.Name, At: t.Weight})
		needs.Labels = needs.Labels || t.readsLabels()
		needs.Source = needs.Source || t.ReadsSource()
		needs.Draws = append(needs.Draws, t.Draws(batch)...)
	}
	return needs
}

// Coupled implements [losses.Coupled].
func (s *Sum) Coupled() string {
	if c, ok := s.Loss.(losses.Coupled); ok {
		return c.Coupled()
	}
	return ""
}

// Build implements [losses.Loss].
func (s *Sum) Build(m losses.Model, in losses.Batch) losses.Result {
	first := len(in.Scalars) - len(s.Terms)
	dims := in.X.Shape().Dimensions
	needs := s.Loss.Needs(dims[0], dims[1])
	inner := in
	inner.Scalars = in.Scalars[:first]
	inner.Draws, in.Draws = in.Draws[:len(needs.Draws)], in.Draws[len(needs.Draws):]
	if !s.Conditional && !needs.Labels {
		inner.Labels = nil
	}
	result := s.Loss.Build(m, inner)
	for i, t := range s.Terms {
		value := t.Build(in, m.Weights)
		in.Draws = in.Draws[len(t.Draws(dims[0])):]
		if in.DataWeights != nil { // the results of the shards are added up, and this is the share of one
			value = graph.Mul(value, graph.ReduceAllSum(in.DataWeights))
		}
		result.Loss = graph.Add(result.Loss, graph.Mul(in.Scalars[first+i], value))
		result.Parts = append(result.Parts, losses.Part{Name: partPrefix + t.Name, Value: value})
	}
	return result
}
