package model

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/model/exporter"
	"github.com/kelvin-ebm/kelvin/internal/sampling/flowdensity"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// FieldModel is a model whose network is a vector field, with or without contexts.
type FieldModel struct{ model *Model }

// FieldOf returns the view of a model for which [Model.Field] is not nil.
func FieldOf(m *Model) FieldModel { return FieldModel{m} }

// WhyNoDensity returns why the divergence of the field gives no likelihood; "" if it does.
func (f FieldModel) WhyNoDensity() string {
	c := f.model.Config
	switch s := c.Sampler; {
	case c.Model.Opaque:
		return WhyOpaque
	case c.Loss.Teaches() == losses.Descent && cmp.Or(c.Loss.Prediction, "velocity") == "velocity": // With a score or noise it trains a flow.
		return fmt.Sprintf("loss.kind: %s teaches a field that ends in minima, so it has no density: use flow_matching, or loss.energy_type: dot for an energy", c.Loss.Kind)
	case !s.IsFlow() || s.TimeInvariant != nil && *s.TimeInvariant:
		return "the field is followed as a gradient, and not as a flow from noise to data, so it has no density: use loss.kind: flow_matching"
	case s.GuidanceScale != nil && *s.GuidanceScale != 1:
		return fmt.Sprintf("with sampler.guidance_scale: %g the flow has no likelihood of the data: leave it out of the experiment, and set it only for samples", *s.GuidanceScale)
	}
	return ""
}

// DescribeDensity returns the flow with the weights theta on a device, for states. It needs an empty [FieldModel.WhyNoDensity].
func (f FieldModel) DescribeDensity(b *backend.Backend, theta []float32) (flowdensity.Model, error) {
	// A network that is not small gets the rows of a shard of its training, which are known to fit.
	const maxSmallParams, processorBatch, deviceBatch = 1 << 20, 1 << 10, 1 << 14
	m := f.model
	batch := m.Config.Train.Batch / m.Layout().NumShards()
	if isSmall := len(m.Data.Shape) < 2 && !m.HasImages() && models.NumParams(m.Network) <= maxSmallParams; isSmall && b.Kind() == backend.CUDA {
		batch = max(batch, deviceBatch)
	} else if isSmall {
		batch = max(batch, processorBatch)
	}
	flow, err := SamplerOf(m).NewFlow()
	return flowdensity.Model{Field: followedField(m), Weights: theta, Flow: flow, Shares: f.findLabelShares(), Batch: batch}, err
}

// findLabelShares returns the share of each label among the training rows; nil for a field without labels. They are equal for a run of an
// earlier version whose rows are lost.
func (f FieldModel) findLabelShares() []float64 {
	m := f.model
	switch {
	case m.Classes == 0:
		return nil
	case m.facts != nil && len(m.facts.labelShares) == m.Classes && (m.Data.N() == 0 || m.Changed != ""):
		return m.facts.labelShares
	}
	shares := make([]float64, m.Classes)
	d := cmp.Or(m.trainingRows(), &datasets.Dataset{})
	for i, label := range d.Labels {
		if d.Weights != nil {
			shares[label] += d.Weights[i]
		} else {
			shares[label]++
		}
	}
	if floats.Sum(shares) == 0 {
		shares = slices.Repeat([]float64{1}, m.Classes)
	}
	floats.Scale(1/floats.Sum(shares), shares)
	return shares
}

// SpansSubspace reports whether the training rows lie in a subspace, where a thin enough density has any likelihood.
func (f FieldModel) SpansSubspace() bool { return f.model.inspect().noteRows(true).Subspace != nil }

// DescribeExport returns the field with the weights theta for an export. The error is a clause that says why there is none.
func (f FieldModel) DescribeExport(theta []float32) (d exporter.Field, err error) {
	m := f.model
	if m.Kind() == Opaque {
		return d, errors.New(WhyOpaque)
	}
	if m.Kind() != Flow {
		return d, errors.New("it is conditional")
	}
	d = exporter.Field{OfStates: slopeField(m), Weights: theta, Shape: m.Data.Shape, Labels: m.Classes, Scaling: m.Constants().Data}
	if len(d.Shape) == 0 {
		d.Shape = []int{m.Data.Dim}
	}
	if m.Config.Sampler.IsFlow() {
		flow, err := SamplerOf(m).NewFlow()
		if err != nil {
			return d, err
		}
		flow.SDE = false
		d.OfStates, d.Flow = followedField(m), &flow
	}
	return d, nil
}

// IsReversed reports whether the sampler of a model maps rows to noise.
func IsReversed(m *Model) bool { return m.Config.Sampler.Reverse != nil && *m.Config.Sampler.Reverse }
