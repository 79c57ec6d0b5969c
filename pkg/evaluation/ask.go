package evaluation

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Ask returns the learner's model for filling gaps, conditioning and products; name is what messages call it. The error says why it has
// no density. It serves the root package and the commands, which are the way to ask.
func (p *Parts) Ask(name string, l engine.Learner) (*ask.Model, error) {
	w, err := trainedStateOf(l)
	if err != nil {
		return nil, err
	}
	ladder, err := p.tempered(w, 0, true)
	if err == nil && p.shortRun() {
		err = errors.New("it is a short-run model, whose exp(-E) is not the density of its samples: want one that was trained with a ladder")
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	scaling := p.Constants().Data
	if scaling.Identity() {
		scaling = datasets.Affine{}
	}
	m := &ask.Model{Name: name, Data: datasets.AboutOf(p.Data, nil).Empty(scaling), Energy: p.chains.Spec.Energy(), Weights: w.theta,
		Transform: p.transform, Whole: p.noisyColumns(), Sites: p.sites, Pairwise: ask.IsPairwise(p.Network),
		Labelled: func() (*ask.Labelled, error) { return p.labelled(name) }}
	if p.sites == nil {
		m.Spread = &p.Gaussian
	}
	if p.Mixture != nil {
		m.Mixture, m.Network, m.MixtureRows = p.Mixture, p.Network.(models.Energy), min(p.TrainingRows(), mostFittedRows)
	}
	if box, walled := p.Config.Sampler.Bounds(); walled {
		m.Box = &box
	}
	if p.noisy() != nil {
		m.Ladder = &ladder
	}
	return m, nil
}

// labelled returns the training rows with their classes, and reads them if the model was built without.
func (p *Parts) labelled(name string) (_ *ask.Labelled, err error) {
	if p.Data.N() == 0 && p.Missing == nil && p.facts != nil {
		own := Own{}
		if p.Own {
			own.Network = p.Network
		}
		if p, err = BuildFrom(p.Config, own, p.facts, true); err != nil {
			return nil, err
		}
	}
	d := p.Data
	switch {
	case p.Missing != nil || p.Changed != "":
		return nil, fmt.Errorf("%s: its classes are learnt from its training rows, and it is %s", name, cmp.Or(p.RowsNote(), "without them"))
	case d.Classes() < 2 || d.CheckLabels() != nil:
		return nil, fmt.Errorf("%s: its training rows have no labels of two or more classes: train with data.labels, or give a column of data.categories", name)
	}
	out := &ask.Labelled{Labels: d.Labels, Names: d.ClassNames, State: func(out []float64, i int, stream *rng.Stream) {
		if p.transform != nil {
			p.state(out, d, i, stream)
		} else {
			d.ReadRow(out, i)
		}
	}}
	for class := len(out.Names); class < d.Classes(); class++ {
		out.Names = append(out.Names, strconv.Itoa(class))
	}
	return out, nil
}
