package model

import (
	"context"
	"fmt"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Moved describes the runs of [StartingAt] and [SearchesModes].
type Moved struct {
	Remarks []string         // clauses for the verdict
	Advice  []advice.Finding // about runs that have failed
}

// MovedOf returns that description of samples.
func MovedOf(s *Samples) Moved { return s.moved }

func (v *Moved) warn(code string, remedy advice.Remedy, format string, args ...any) {
	v.Advice = append(v.Advice, advice.Warnf(code, format, args...).With(": ", remedy))
}

// judgeRuns compares the ends of runs [n·dim] with their starts, to which it resets those that break a rule of a table. frozen is the number
// of chains that have accepted no proposal.
func (sm Sampler) judgeRuns(ctx context.Context, b *backend.Backend, run samplers.RunOptions, ends []float32, frozen int) (v Moved, err error) {
	m := sm.model
	smallerSteps := advice.Smaller("sampler.step_size", run.Sampler.StepSize.Start/3).Say("use a smaller {}")
	if frozen > 0 {
		v.warn("unmoved", smallerSteps.Explain("or more steps"), "%d of %d chains have not left their starts", frozen, run.Chains)
	}
	if m.Kind() == Table && m.table.transform != nil {
		v.Remarks = append(v.Remarks, "they follow the energy of the transformed columns, without the boosted trees")
		if n := m.Table().resetRuleBreakers(ends, run.Start); n > 0 {
			v.warn("unmoved", advice.Say("use fewer steps"), "%d of %d runs ended at rows that break a rule, and give their starts instead", n, run.Chains)
		}
	}
	if !isDescent(run.Sampler) || run.Sampler.Repels() {
		return v, nil
	}
	energies, gradients, err := engine.AtPointsAgain(ctx, b, nil, run.Network.(models.Energy), run.Params, backend.To64(slices.Concat(run.Start, ends)), true)
	if err != nil {
		return v, err
	}
	before, after := energies[:run.Chains], energies[run.Chains:]
	v.Remarks = append(v.Remarks, fmt.Sprintf("the mean energy changed by %.3g nats, and the median norm of its gradient from %.2g to %.2g",
		stat.Mean(after, nil)-stat.Mean(before, nil), medianNorm(gradients[:len(ends)], m.Data.Dim), medianNorm(gradients[len(ends):], m.Data.Dim)))
	const negligibleRise = 0.01 // nats
	risen := 0
	for i := range after {
		if after[i] > before[i]+negligibleRise {
			risen++
		}
	}
	if risen > 0 {
		v.warn("energy_rose", smallerSteps, "%d of %d descents ended at a higher energy than they began", risen, run.Chains)
	}
	return v, nil
}

// resetRuleBreakers replaces the states [n·dim] that break a rule of a table by their starts, and returns their number.
func (tb Tabular) resetRuleBreakers(states, starts []float32) (n int) {
	dim := tb.model.Data.Dim
	for at := 0; at < len(states); at += dim {
		if state := states[at : at+dim]; !tb.transform.Keeps(backend.To64(state)) {
			copy(state, starts[at:])
			n++
		}
	}
	return n
}

// medianNorm returns the median length of vectors [n·dim].
func medianNorm(vectors []float64, dim int) float64 {
	var norms []float64
	for v := range slices.Chunk(vectors, dim) {
		norms = append(norms, floats.Norm(v, 2))
	}
	return stats.Median(norms)
}
