package model

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/energy/tails"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Ask returns the learner's model for imputation, conditioning and products; name is what messages call it. The error says why it has
// no density.
func (m *Model) Ask(name string, l engine.Learner) (*ask.Model, error) {
	if m.Kind() == Conditional {
		return nil, fmt.Errorf("%s: %w", name, errNeedsContexts)
	}
	if err := m.checkBeta(); err != nil {
		return nil, err
	}
	w, err := SnapshotOf(l)
	if err != nil {
		return nil, err
	}
	ladder, err := m.Sampler().ladderConfig(w, 0, true)
	if err == nil && m.IsShortRun() {
		err = errors.New("it is a short-run model, whose exp(-E) is not the density of its samples: want one that was trained with a ladder")
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	scaling := m.Constants().Data
	if scaling.Identity() {
		scaling = datasets.Affine{}
	}
	out := &ask.Model{
		Name: name, Data: datasets.AboutOf(m.Data, nil).Empty(scaling), Energy: m.chains.Spec.Energy(), Weights: w.Theta,
		Whole: m.dequantisedColumns(), Pairwise: ask.IsPairwise(m.Network), LacksBase: m.Config.Model.Base == "none",
		Labelled: func() (*ask.Labelled, error) { return m.labelled(name) },
	}
	if out.Tails, err = m.tails().fit(w.Theta, BlendingOf(m)); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if out.Tails != nil && out.Tails.Shape == tails.Own { // Its conditionals need no wall.
		out.Energy = out.Tails.Energy()
	}
	if box, walled := m.Config.Sampler.Bounds(); walled {
		out.Box = &box
	}
	m.recipe().describe(out, ladder)
	describeLarge(m, out)
	return out, nil
}

// describeLarge gives a plain energy its large mixture, unless that describes only the coordinates of a subspace.
func describeLarge(m *Model, to *ask.Model) {
	if m.Mixture != nil || m.domain.Constraints() > 0 {
		return
	}
	to.Large = m.studentMixtures().largeMixture()
	if blending := BlendingOf(m); to.Large != nil && blending != nil && MixturePowerOf(m, *blending) > 0 {
		to.Blend = &ask.Blend{Network: m.blendedEnergy(), Blending: *blending, Power: MixturePowerOf(m, *blending)}
	}
}

// labelled returns the training rows with their classes, and reads them if the model was built without.
func (m *Model) labelled(name string) (_ *ask.Labelled, err error) {
	if m.Data.N() == 0 && m.Missing == nil && m.facts != nil {
		own := Own{}
		if m.Own {
			own.Network = m.Network
		}
		if m, err = BuildFrom(m.Config, own, m.facts, true); err != nil {
			return nil, err
		}
	}
	d := m.Data
	switch {
	case m.Missing != nil || m.Changed != "":
		return nil, fmt.Errorf("%s: its classes are learnt from its training rows, and it is %s", name, cmp.Or(m.RowsNote(), "without them"))
	case d.Classes() < 2 || d.CheckLabels() != nil:
		return nil, fmt.Errorf("%s: its training rows have no labels of two or more classes: train with data.labels, or give a column of data.categories", name)
	}
	encoding := m.recipe().encoding()
	out := &ask.Labelled{Labels: d.Labels, Names: d.ClassNames, Blocks: d.Blocks, State: func(state []float64, i int, noise *rng.Stream) {
		encoding.encodeRow(state, d, i, noise)
	}}
	for class := len(out.Names); class < d.Classes(); class++ {
		out.Names = append(out.Names, strconv.Itoa(class))
	}
	return out, nil
}
