package contexts

import (
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/sampling/flowdensity"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// usualFlowSteps is the work that is assumed for a sample, at least: an adaptive integrator does not say its steps in advance.
const usualFlowSteps = 50

// transport answers all contexts by independent draws of a flow, which needs no log Z.
func (p *problem) transport(ctx context.Context) error {
	const drawsForCDF, maxDrawsOfRun, maxNumbersOfRun = 128, 1 << 16, 1 << 24
	draws := max(1, p.Samples)
	if p.Points != nil {
		draws = max(draws, drawsForCDF)
	}
	if p.Moments || p.Levels != nil {
		draws = max(draws, drawsForShape)
	}
	total, size := len(p.results)*draws, max(1, min(maxDrawsOfRun, maxNumbersOfRun/(p.Width+p.Dim)))
	var states []float64 // of the context that is next
	for first := 0; first < total; first += size {
		run := *p.Flow
		run.Params, run.Chains, run.Seed = p.Weights, min(size, total-first), rng.Uint64(p.Seed, rng.Sample, uint64(first), flowStream, 0)
		for k := range run.Chains {
			run.Contexts = append(run.Contexts, backend.To32(p.context((first+k)/draws))...)
		}
		trace, err := samplers.Run(ctx, p.backend, run)
		if err != nil {
			return err
		}
		p.evaluations += run.Chains * max(run.Sampler.Steps, usualFlowSteps)
		for states = append(states, trace.X...); len(states) >= draws*p.Dim; states = states[draws*p.Dim:] {
			p.results[p.done] = p.flowResult(p.done, states[:draws*p.Dim])
			p.advance(1)
		}
	}
	return nil
}

func (p *problem) flowResult(i int, states []float64) Result {
	if !stats.AllFinite(states) {
		return p.failed(ByFlow, "its flow has diverged")
	}
	r := Result{LogZ: math.NaN(), LogZError: math.NaN(), Method: ByFlow, ESS: float64(len(states) / p.Dim)}
	p.describeDraws(&r, i, states)
	if p.Samples > 0 {
		r.Samples = slices.Clone(states[:p.Samples*p.Dim])
	}
	return r
}

// FlowEnergies is [Solver.Energies] for a flow: −log p(y | x), with the standard error that an estimated divergence leaves, [rows] each.
func (s *Solver) FlowEnergies(ctx context.Context, nodes columns.Nodes, x []float64) (energy, stdErr []float64, err error) {
	rows := flowdensity.Rows{X: nodes.States}
	for i := range len(nodes.States) / s.Dim {
		rows.Contexts = append(rows.Contexts, x[i/nodes.PerRow*s.Width%len(x):][:s.Width]...)
	}
	logP, ofNodes, err := s.Density.LogProb(ctx, rows)
	if err != nil {
		return nil, nil, err
	}
	for ofRow := range slices.Chunk(ofNodes, nodes.PerRow) {
		stdErr = append(stdErr, slices.Max(ofRow))
	}
	floats.Scale(-1, logP)
	energy, _ = nodes.Energies(logP, nil)
	return energy, stdErr, nil
}
