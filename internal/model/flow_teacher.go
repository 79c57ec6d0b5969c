package model

import (
	"bytes"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/energy/terms"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// addTeacher reads the teacher of the coupling reflow, if the experiment has one. It is the experiment's own network with other weights,
// and is integrated as the sampler section says, in loss.coupling.steps steps.
func (m *Model) addTeacher() error {
	cfg := m.Config
	coupling, sampler := cfg.Loss.Coupling.WithDefaults(), SamplerOf(m)
	if coupling.Teacher == "" || m.Data.N() == 0 {
		return nil
	}
	switch {
	case m.Field() == nil || !sampler.IsFlow() || !sampler.Deterministic() || IsReversed(m):
		return advice.Keyf("loss.coupling", "reflow follows a vector field from noise to data: want such a model, and sampler.kind: flow with mode: ode and without reverse")
	case m.Classes > 0 || m.data.Loss.Needs(cfg.Train.Batch, m.Data.Dim).Labels:
		return advice.Keyf("loss.coupling", "reflow makes new rows, whose labels are unknown: use a model and a loss without labels, or another coupling")
	}
	theta, scaling, err := m.teacherWeights(coupling.Teacher)
	if err != nil {
		return advice.Keyf("loss.coupling.teacher", "%w", err)
	}
	sampler.Steps = *coupling.Steps
	flow, err := sampler.WithDefaults().NewFlow()
	if err != nil {
		return advice.Keyf("loss.coupling", "%w", err)
	}
	m.teacher = &terms.Teacher{Field: followedField(m), Theta: theta, Flow: flow, Batch: cfg.Train.Batch}
	if own := m.Constants().Data; scaling != nil && !sameScaling(*scaling, own) {
		m.teacher.Rescale = func(ends []float64) []float64 { return own.Scaled(scaling.Raw(ends)) }
	}
	return nil
}

// teacherWeights returns the weights in a file, in the flat order of the network's parameters, and the scaling of their rows if
// the file has it.
func (m *Model) teacherWeights(path string) ([]float32, *datasets.Affine, error) {
	content, err := m.Config.ReadFile(path)
	if err != nil {
		return nil, nil, err
	}
	tensors, metadata, err := checkpoint.DecodeSafetensors(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, nil, fmt.Errorf("%w; want the folder of a run, or its params.safetensors", err)
	}
	tensors, constants, err := TakeConstants(tensors, metadata)
	if err != nil {
		return nil, nil, err
	}
	theta, _, err := checkpoint.FitParams(m.Network, tensors)
	if err != nil {
		return nil, nil, fmt.Errorf("want weights of this experiment's model: %w", err)
	}
	if constants == nil {
		return theta, nil, nil
	}
	return theta, &constants.Data, nil
}

// dataConfig returns the configuration of a training without chains on a backend.
func (m *Model) dataConfig(b *backend.Backend) engine.DataConfig {
	cfg := m.data
	if m.Kind() == Plain && m.Config.Recipe().IsPlain { // The loss sees the energy that the ladder measures.
		chains := m.training().Spec
		if tau := cfg.Temperature; tau > 0 && tau != 1 { // The loss divides by it, as the chains have.
			chains.Network = models.AtTemperature(chains.Network, 1/tau)
		}
		cfg = cfg.WithEnergyOf(chains)
	}
	cfg.Correction = m.describeCorrection()
	if m.teacher != nil {
		cfg.Coupling = m.teacher.Coupling(b)
	}
	return cfg
}
