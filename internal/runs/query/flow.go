package query

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/internal/sampling/flowdensity"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file has the questions that a vector field answers in its own way. The energy of a flow is −log p in the units of the data.

func (m *Model) isField() bool { return m.run != nil && m.run.Parts.Field() != nil }

func (m *Model) isOpaque() bool { return m.run != nil && m.run.Parts.Kind() == model.Opaque }

// needsDivergence reports whether only the divergence of a field can answer a request, as opposed to an energy.
func (m *Model) needsDivergence(r ScoreRequest) bool {
	return m.isField() && (r.LogProb || r.Contexts != nil || model.EnergyOfField(m.run.Parts) == nil)
}

// checkFlowScore refuses what the divergence of a field cannot give.
func (m *Model) checkFlowScore(r ScoreRequest) error {
	switch why := model.FieldOf(m.run.Parts).WhyNoDensity(); {
	case r.OddCells || r.Classes:
		return m.checkEnergy()
	case why != "" && r.LogProb:
		return failed(NoLogZ, "", "%s has no log_prob: %s", m.name, why)
	case why != "":
		return failed(NoEnergy, "", "%s has no energy: %s", m.name, why)
	case r.Gradients:
		return failed(NoEnergy, "gradients", "the energy of a flow is an integral along its path, whose gradient is not computed: leave it out")
	case r.Product.multiplies():
		return failed(NoEnergy, "", "%s is a flow, and a product needs an energy: leave out %s and %s", m.name, Option("times"), Option("weight"))
	case r.Effort.Scans != 0:
		return invalid(InvalidOption, "scans", "%s is a flow, which has no ladders: leave it out", m.name)
	}
	return nil
}

// scoreFlow is [Model.Score] for a flow without contexts. Rows with missing values get no result.
func (m *Model) scoreFlow(ctx context.Context, points *datasets.Dataset, r ScoreRequest) (_ *Scores, err error) {
	parts := m.run.Parts
	var label *int
	if r.Product.Label != nil {
		if label, err = m.labelNumber(*r.Product.Label); err != nil {
			return nil, err
		}
		if *label < 0 || *label >= parts.Classes {
			return nil, invalid(InvalidOption, "label", "%d, want 0 to %d", *label, parts.Classes-1)
		}
	}
	solver, err := m.flowSolver()
	if err != nil {
		return nil, err
	}
	complete := *points
	complete.Unfit = map[int]string{}
	for i := range points.N() {
		if why := points.Unfit[i]; why != "" || missingIn(points, i) != nil {
			complete.Unfit[i] = cmp.Or(why, firstMissing(points, i))
		}
	}
	var stdErr []float64
	scores, err := evaluate.ScoreRows(&complete, func(x []float64) (*sampling.PointEnergies, error) {
		var energy []float64
		energy, stdErr, err = solver.LogProb(ctx, flowdensity.Rows{X: parts.Constants().Data.Scaled(x), Label: label})
		for i, logP := range energy {
			energy[i] = model.LogZOffset(parts) - logP
		}
		return &sampling.PointEnergies{Dim: points.Dim, Energy: energy}, err
	})
	if err != nil {
		return nil, err
	}
	s := &Scores{Scores: *scores}
	if r.LogProb {
		s.LogProb = m.logProbs(points, s.Energy, 0)
	}
	s.setProbeErrors(solver, &complete, stdErr)
	return s, nil
}

// flowEnergiesGiven is [Model.energiesGiven] for a flow.
func (m *Model) flowEnergiesGiven(ctx context.Context, solver *contexts.Solver, points *datasets.Dataset, x []float64) (*Scores, error) {
	var stdErr []float64
	scores, err := evaluate.ScoreRows(points, func(y []float64) (_ *sampling.PointEnergies, err error) {
		var energy []float64
		energy, stdErr, err = solver.FlowEnergies(ctx, m.run.Parts.Contexts().NodesOfPoints(y), x)
		floats.AddConst(model.LogZOffset(m.run.Parts), energy)
		return &sampling.PointEnergies{Dim: points.Dim, Energy: energy}, err
	})
	if err != nil {
		return nil, err
	}
	s := &Scores{Scores: *scores}
	s.setProbeErrors(solver.Density, points, stdErr)
	return s, nil
}

// integrateContexts returns log Z of some contexts, which is 0 for a flow.
func (m *Model) integrateContexts(ctx context.Context, x *datasets.Dataset, effort Effort) (Integrals, error) {
	if n := x.N(); m.isField() {
		return Integrals{LogZ: make([]float64, n), LogZError: make([]float64, n), ESS: slices.Repeat([]float64{math.Inf(1)}, n), Methods: map[string]int{contexts.ByFlow: n}}, nil
	}
	_, found, err := m.solve(ctx, x, effort, contexts.Options{})
	return found, err
}

// setProbeErrors sets the errors of an estimated divergence, which are given for the points that are not unfit.
func (s *Scores) setProbeErrors(solver *flowdensity.Solver, points *datasets.Dataset, stdErr []float64) {
	for i := 0; !solver.IsExact() && i < points.N(); i++ {
		if points.Unfit[i] != "" {
			s.StdErr = append(s.StdErr, math.NaN())
		} else {
			s.StdErr, stdErr = append(s.StdErr, stdErr[0]), stdErr[1:]
		}
	}
}

// flowSolver returns the solver for the density of the run's flow, which keeps its programs until [Model.Close].
func (m *Model) flowSolver() (*flowdensity.Solver, error) {
	if m.flow != nil {
		return m.flow, nil
	}
	theta, err := m.run.Trainer.Theta()
	if err != nil {
		return nil, err
	}
	density, err := model.FieldOf(m.run.Parts).DescribeDensity(m.device, theta)
	if err != nil {
		return nil, err
	}
	m.flow = flowdensity.NewSolver(m.device, density)
	return m.flow, nil
}

// checkFlowStarts refuses starts in other units than a flow takes: standard normal noise, or rows of the data if it is reversed.
func (m *Model) checkFlowStarts(starts Starts) error {
	switch isReversed := model.IsReversed(m.run.Parts); {
	case m.isOpaque() && starts.Named == StartsData:
		return invalid(InvalidOption, "starts", "%s, but model.generator takes standard normal noise, or rows like those of loss.source: give these", StartsData)
	case isReversed && starts.Rows == nil:
		return invalid(InvalidOption, "", "sampler.reverse: true maps rows to their noise: give the rows as %s", Option("starts"))
	case m.run.Parts.Config.Sampler.IsFlow() && starts.Named == StartsData:
		return invalid(InvalidOption, "starts", "%s, but a flow starts at standard normal noise: give that, or rows with sampler.reverse: true", StartsData)
	}
	return nil
}

// exportField is [Model.Export] for a vector field. refuse words the reason for which there is no file.
func (m *Model) exportField(ctx context.Context, path string, withGradient bool, refuse func(error) error) (*Exported, error) {
	if withGradient {
		return nil, invalid(InvalidOption, "gradient", "%s is a vector field, whose file has no energy: leave it out", m.name)
	}
	theta, err := m.run.Trainer.Theta()
	if err != nil {
		return nil, err
	}
	field, err := model.FieldOf(m.run.Parts).DescribeExport(theta)
	if err != nil {
		return nil, refuse(err)
	}
	if field.Metadata, err = m.describeExport(nil); err != nil {
		return nil, err
	}
	content, loops, err := field.Export(ctx)
	if err != nil {
		return nil, cmp.Or(ctx.Err(), refuse(err))
	}
	file := &Exported{InputType: strings.ToLower(field.InputType().String()), Shape: field.Shape, Outputs: []string{field.NameOutput()}, Loops: loops}
	return file, files.WriteAtomic(path, content, 0o666)
}

// FlowPath says how the velocity of a flow follows from its network.
type FlowPath struct {
	Prediction  string     `json:"prediction"`
	Interpolant string     `json:"interpolant"`
	Rates       [2]float64 `json:"rates,omitzero"` // sigma_min and sigma_max of the interpolant vp
	Negated     bool       `json:"negated"`        // the network points from data to noise
	Timed       bool       `json:"timed"`          // the network gets the time, and else 0
	Times       [2]float64 `json:"times"`          // of the noise and of the data
}

// DescribeFlow returns the ordinary equation of a vector field that a flow follows; nil for other models.
func (m *Model) DescribeFlow() *FlowPath {
	if !m.isField() || m.isOpaque() {
		return nil
	}
	sampler := model.SamplerOf(m.run.Parts).WithDefaults()
	flow, err := sampler.NewFlow()
	if err != nil { // Its sampler is of another kind.
		return nil
	}
	flow.SDE = false
	path := sampler.Interpolant
	start, end := flow.Interval()
	return &FlowPath{flow.Prediction, path.Kind, [2]float64{valueOr(path.SigmaMin, 0), valueOr(path.SigmaMax, 0)},
		flow.NegateVelocity, flow.Timed || !flow.NegateVelocity, [2]float64{start, end}}
}
