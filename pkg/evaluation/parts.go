// Package evaluation builds the model of an experiment for a training loop of your own, and measures how good it is.
//
//	parts, err := evaluation.Build(cfg, nil, nil)              // data, model, reference and ladder
//	device, learner, err := parts.Open(ctx, backend.Options{}) // on a device, before the first step
//	err = learner.Start()
//	for learner.Step() < parts.Steps {
//		report, err := learner.TrainStep()
//	}
//	found, err := parts.Evaluate(ctx, device, learner)         // the metrics of a report
//
// It writes no files. Package runs trains in a folder, with checkpoints and a report.
package evaluation

import (
	"context"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	resolved "github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Parts has the components of an experiment, before any device is opened. [Build] makes them. They are for one goroutine at a time.
type Parts struct {
	Config     *experiment.Config // with all defaults
	Data, Test *datasets.Dataset  // the training and the test rows, scaled as the experiment says
	Steps      int                // of the whole training

	Network models.Network // a models.Energy, f of E = f − log Base, or a models.Field
	Own     bool           // Network comes from the caller, not from the model section
	Classes int            // labels that a field is trained with; 0 for none
	NoLaw   bool           // exp(−E) of the trained energy is not a density of the data

	Base      *models.Gaussian // nil for E = f
	Reference *models.Gaussian // of the linear path; nil without one
	Gaussian  models.Gaussian  // for an energy: fitted to the data, with the width of the reference
	// Mixture replaces Base and Reference with model.base: mixture; these then have its moments. Nil with other bases.
	Mixture *models.NormalMixture

	Missing error  // why the training rows could not be read; nil if they were
	Changed string // the checksum of Data and Test if the model was trained on other rows; else ""

	built *model.Model
}

// Build loads the data and makes the model, the reference and the ladder. network and loss replace those of the sections; nil uses the
// sections. Unlike runs.Train, it takes a network unchecked.
func Build(cfg *experiment.Config, network models.Network, loss losses.Loss) (*Parts, error) {
	m, err := model.Build((*resolved.Config)(cfg), network, loss)
	if err != nil {
		return nil, err
	}
	return &Parts{
		Config: (*experiment.Config)(m.Config), Data: m.Data, Test: m.Test, Steps: m.Steps,
		Network: m.Network, Own: m.Own, Classes: m.Classes, NoLaw: m.NoLaw,
		Base: m.Base, Reference: m.Reference, Gaussian: m.Gaussian, Mixture: m.Mixture,
		Missing: m.Missing, Changed: m.Changed, built: m,
	}, nil
}

// updateModel returns the model with what the caller has assigned to the fields, such as other test rows.
func (p *Parts) updateModel() *model.Model {
	m := p.built
	m.Config, m.Data, m.Test, m.Steps = (*resolved.Config)(p.Config), p.Data, p.Test, p.Steps
	m.Network, m.Own, m.Classes, m.NoLaw = p.Network, p.Own, p.Classes, p.NoLaw
	m.Base, m.Reference, m.Gaussian, m.Mixture = p.Base, p.Reference, p.Gaussian, p.Mixture
	m.Missing, m.Changed = p.Missing, p.Changed
	return m
}

// Open opens the experiment's backend, and makes a learner on it. Call its Start, StartAt or Restore before the first step. The caller
// closes the learner, and then the backend.
func (p *Parts) Open(ctx context.Context, opts backend.Options) (*backend.Backend, Learner, error) {
	b, l, err := p.updateModel().Open(ctx, opts)
	if err != nil {
		return nil, nil, err
	}
	return b, learner{l}, nil
}

// Evaluate samples the model with the weights of l, and compares it with the test rows. b and l are results of [Parts.Open]. If ctx ends
// after something was measured, it returns the error together with the metrics so far.
func (p *Parts) Evaluate(ctx context.Context, b *backend.Backend, l Learner) (*Evaluation, error) {
	opened, ok := l.(learner)
	if !ok {
		return nil, fmt.Errorf("evaluation: a learner of type %T, want the one that Parts.Open returns", l)
	}
	ev, err := evaluate.New(p.updateModel()).Evaluate(ctx, b, opened.Learner)
	return (*Evaluation)(ev), err
}
