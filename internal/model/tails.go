package model

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/energy/tails"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file gives a plain energy the tails of package tails wherever its values are reported. They follow from the weights and the facts,
// so no checkpoint has them.

// The tensors of the tails in the file of a whole model: [tails.Tails.Numbers], and those of the floor as a Student mixture.
const (
	tailsKey = constantsPrefix + "tails"
	floorKey = tailsKey + ".floor"
)

// tailsFormula follows the energy of the chains in the metadata of such a file.
const tailsFormula = "; tails = [shape, level, inner] changes that energy far from the rows. With w the wall, c = 8 + dim/2 and k = 1 + dim/2, " +
	"shape 2 has no wall, shapes 3 and 4 have c + k log(1 + (w - c)/k) for w > c, shapes 1 and 4 move z towards the mean until w <= c " +
	"before f gets it, and shape 1 loses min(1, 2 max(0, r - inner)^2) of its excess over level - log tails.floor(z), a Student mixture"

// A tailsFitter fits the tails of a model to its weights, and remembers the last ones.
type tailsFitter struct {
	model *Model
	known *fitonce.Memo[*tails.Tails]
}

func (m *Model) tails() tailsFitter { return tailsFitter{m, m.knownTails} }

// apply reports whether the model is a density with a wall or a mixture as its base.
func (tf tailsFitter) apply() bool {
	m := tf.model
	return m.Kind() == Plain && (withoutBlend(m.chains.Spec).Wall() != nil || m.Mixture != nil && m.ellipsoid != nil) && !m.NoLaw && m.WhyNoDensity() == ""
}

// describe returns a model that has tails as package tails needs it: the network alone, or with a blending its blend.
func (tf tailsFitter) describe(blending *flat.Blending) tails.Model {
	m := tf.model
	spec := withoutBlend(m.chains.Spec)
	enclose := func(network models.Energy) models.Energy {
		if blending != nil {
			return m.newBlend(network, spec.Wall(), *blending)
		}
		whole := spec
		whole.Network = network
		return whole.Energy()
	}
	if blending != nil {
		spec.Network = m.blendedNetwork()
	}
	isStructured := func() (bool, error) {
		if blending != nil || m.students.base != nil {
			return false, nil
		}
		return flat.IsStructured(m.Network.(models.Energy), m.measureSpread())
	}
	return tails.Model{Network: spec.Network, Enclose: enclose, Wall: spec.Wall(), Ellipsoid: EllipsoidOf(m), IsStructured: isStructured,
		Domain: m.domain, Coordinates: m.coordinates, Mixture: m.fittedMixture(), Spread: m.Gaussian, Rows: m.TrainingRows()}
}

// fit returns the tails for some weights of the network alone, or with a blending for their blend. They are nil if none apply, and for a
// network that only XLA can evaluate, which keeps the energy of its chains.
func (tf tailsFitter) fit(theta []float32, blending *flat.Blending) (*tails.Tails, error) {
	if !tf.apply() {
		return nil, nil
	}
	weights, setting := backend.To64(theta), ""
	if blending != nil {
		setting = blending.String()
	}
	return tf.known.Of(weights, setting, func() (*tails.Tails, error) {
		found, err := tails.Fit(tf.describe(blending), weights)
		if err == nil {
			return found, nil
		}
		if flat.NeedsXLA(tf.model.Network.(models.Energy)) {
			return nil, nil
		}
		return nil, fmt.Errorf("the tails of the energy: %w", err)
	})
}

// deliverEnergy returns the energy of states that the model has with some weights.
func (tf tailsFitter) deliverEnergy(theta []float32) (models.Energy, error) {
	t, err := tf.fit(theta, BlendingOf(tf.model))
	switch {
	case err != nil:
		return nil, err
	case t == nil:
		return tf.model.chains.Spec.Energy(), nil
	}
	return t.Energy(), nil
}

// tailsLearner is a learner whose energies have their tails.
type tailsLearner struct {
	engine.Learner
	model *Model
}

// WithTails returns a learner with the weights of l whose energies are the delivered ones: of a blend if those of l are.
func WithTails(m *Model, l engine.Learner) engine.Learner {
	if !m.tails().apply() {
		return l
	}
	return tailsLearner{l, m}
}

// Energies evaluates the few states beyond the rows again, on the host.
func (l tailsLearner) Energies(x []float32) ([]float64, error) {
	var blending *flat.Blending
	if blend, ok := l.Learner.(blendLearner); ok {
		blending = &blend.blending
	}
	energies, err := l.Learner.Energies(x)
	states, dim := backend.To64(x), l.model.Data.Dim
	beyond := l.model.tails().describe(blending).FindBeyond(states)
	if err != nil || beyond == nil {
		return energies, err
	}
	theta, err := l.Theta()
	if err != nil {
		return nil, err
	}
	t, err := l.model.tails().fit(theta, blending)
	if err != nil {
		return nil, err
	}
	if t == nil {
		return energies, nil
	}
	delivered, err := flat.Evaluate(t.Energy(), backend.To64(theta), rng.Rows(states, dim, beyond))
	for k, energy := range delivered {
		energies[beyond[k]] = energy
	}
	return energies, err
}

// listTensors returns what a file needs to give the model with some parameters its tails; nil if it has none.
func (tf tailsFitter) listTensors(params []checkpoint.Tensor) ([]checkpoint.Tensor, error) {
	if !tf.apply() {
		return nil, nil
	}
	theta, _, err := checkpoint.FitParams(tf.model.Network, params)
	if err != nil { // The file of a program's own loop has no weights, and those of a training that has diverged are not finite.
		return nil, nil
	}
	t, err := tf.fit(theta, BlendingOf(tf.model))
	if t == nil {
		return nil, err
	}
	out := vector(tailsKey, t.Numbers())
	if numbers := t.Floor.Numbers(); numbers != nil {
		out = append(out, checkpoint.Tensor{Name: floorKey, Shape: []int{len(numbers)}, Data: numbers})
	}
	return out, nil
}
