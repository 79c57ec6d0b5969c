package model

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/energy/tails"
	"github.com/kelvin-ebm/kelvin/internal/engine"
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

// hasTails reports whether the model is a density with a wall or a mixture as its base.
func (m *Model) hasTails() bool {
	return m.Kind() == Plain && (withoutBlend(m.chains.Spec).Flat != nil || m.Mixture != nil && m.ellipsoid != nil) && !m.NoLaw && m.WhyNoDensity() == ""
}

// describeForTails returns a model that has tails as package tails needs it: the network alone, or with a β its blend.
func (m *Model) describeForTails(beta *float64) tails.Model {
	spec := withoutBlend(m.chains.Spec)
	enclose := func(network models.Energy) models.Energy {
		whole := spec
		if whole.Network = network; beta != nil {
			whole = BlendSpec(m, whole, *beta)
		}
		return whole.Energy()
	}
	isStructured := func() (bool, error) {
		if beta != nil || m.students.base != nil {
			return false, nil
		}
		return flat.IsStructured(m.Network.(models.Energy), m.measureSpread())
	}
	return tails.Model{Network: spec.Network, Enclose: enclose, Wall: spec.Flat, Ellipsoid: EllipsoidOf(m), IsStructured: isStructured,
		Domain: m.domain, Coordinates: m.coordinates, Mixture: m.fittedMixture(), Spread: m.Gaussian, Rows: m.TrainingRows()}
}

// fitTails returns the tails for some weights of the network alone, or with a β for their blend; nil if the model has none.
func (m *Model) fitTails(theta []float32, beta *float64) *tails.Tails {
	if !m.hasTails() {
		return nil
	}
	weights, setting := backend.To64(theta), ""
	if beta != nil {
		setting = fmt.Sprint(*beta)
	}
	// A network that only XLA can evaluate keeps the energy of its chains.
	found, _ := m.knownTails.Of(weights, setting, func() (*tails.Tails, error) { return tails.Fit(m.describeForTails(beta), weights) })
	return found
}

// deliverEnergy returns the energy of states that the model has with some weights.
func (m *Model) deliverEnergy(theta []float32) models.Energy {
	if t := m.fitTails(theta, BetaOf(m)); t != nil {
		return t.Energy()
	}
	return m.chains.Spec.Energy()
}

// BlendLearner returns a learner with the weights of l whose energies are those of their blend for a β.
func BlendLearner(m *Model, l engine.Learner, beta float64) engine.Learner {
	return blendLearner{Learner: NetworkLearner(l), mixture: MixtureOfBlend(m), beta: beta}
}

// tailsLearner is a learner whose energies have their tails.
type tailsLearner struct {
	engine.Learner
	model *Model
}

// WithTails returns a learner with the weights of l whose energies are the delivered ones: of a blend if those of l are.
func WithTails(m *Model, l engine.Learner) engine.Learner {
	if !m.hasTails() {
		return l
	}
	return tailsLearner{l, m}
}

// Energies evaluates the few states beyond the rows again, on the host.
func (l tailsLearner) Energies(x []float32) ([]float64, error) {
	var beta *float64
	if blend, ok := l.Learner.(blendLearner); ok {
		beta = &blend.beta
	}
	energies, err := l.Learner.Energies(x)
	states, dim := backend.To64(x), l.model.Data.Dim
	beyond := l.model.describeForTails(beta).FindBeyond(states)
	if err != nil || beyond == nil {
		return energies, err
	}
	theta, err := l.Theta()
	if err != nil {
		return nil, err
	}
	t := l.model.fitTails(theta, beta)
	if t == nil {
		return energies, nil
	}
	delivered, err := flat.Evaluate(t.Energy(), backend.To64(theta), rng.Rows(states, dim, beyond))
	for k, energy := range delivered {
		energies[beyond[k]] = energy
	}
	return energies, err
}

// listTailsTensors returns what a file needs to give the model with some parameters its tails; nil if it has none.
func (m *Model) listTailsTensors(params []checkpoint.Tensor) []checkpoint.Tensor {
	if !m.hasTails() {
		return nil
	}
	theta, _, err := checkpoint.FitParams(m.Network, params)
	if err != nil { // The file of a program's own loop has no weights, and those of a training that has diverged are not finite.
		return nil
	}
	t := m.fitTails(theta, BetaOf(m))
	if t == nil {
		return nil
	}
	out := vector(tailsKey, t.Numbers())
	if numbers := t.Floor.Numbers(); numbers != nil {
		out = append(out, checkpoint.Tensor{Name: floorKey, Shape: []int{len(numbers)}, Data: numbers})
	}
	return out
}
