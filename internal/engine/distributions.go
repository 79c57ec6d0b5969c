package engine

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has what the host needs of the base and the reference of a [Spec]. Package explore evaluates and draws them in programs.

// restrictedMixture is a mixture of some coordinates as a normalised distribution of bounded states: a *domain.Mixture or a
// *molecule.Reference.
type restrictedMixture interface {
	Draw(stream *rng.Stream) []float64       // a state [dim], which may lie beyond a bound
	LogDensities(states []float32) []float64 // [n·dim] → [n]
}

// Initial returns the distribution of the first states under buffer.init: reference; nil is the standard normal one, or
// uniform sites.
func (s Spec) Initial() models.Density { return cmp.Or(s.Reference, s.Start, s.Base) }

// Gaussian returns the mean and the widths of [Spec.Initial]; nil if it has none, like a wall and discrete states.
func (s Spec) Gaussian() *models.Gaussian {
	switch q := s.Initial().(type) {
	case *models.Gaussian:
		return q
	case *models.NormalMixture:
		if s.Spread == nil {
			return new(q.Moments())
		}
	}
	return s.Spread
}

// Wall returns the base if it is a wall; else nil.
func (s Spec) Wall() flat.Base {
	wall, _ := s.Base.(flat.Base)
	return wall
}

// SetMixture makes a mixture the distribution of the first states, and the reference if the path has one. The Gaussian that it replaces
// becomes the Spread.
func (s *Spec) SetMixture(q models.Density) {
	s.Spread, s.Start = s.Gaussian(), q
	if s.Reference != nil {
		s.Reference = q
	}
}

// SetLinearPath gives chains of real states a reference: the mixture from which they start, with the Spread q, or else q itself.
func (s *Spec) SetLinearPath(q *models.Gaussian) {
	if s.startsFromMixture() {
		s.Reference, s.Spread = s.Initial(), q
	} else {
		s.Reference = q
	}
}

func (s Spec) startsFromMixture() bool {
	switch s.Initial().(type) {
	case *models.NormalMixture, restrictedMixture, *mdn.Network:
		return true
	}
	return false
}

// movesInMixtureUnits reports whether chains move in coordinates in which the components of their mixture are nearly spherical.
func (s Spec) movesInMixtureUnits() bool {
	switch q := s.Initial().(type) {
	case *models.NormalMixture:
		return q.Defensive == 0 || s.Sampler.Mass.FollowsData()
	case restrictedMixture:
		return s.Sampler.Mass.FollowsData()
	}
	return s.contextMixture() != nil
}

// validateDistributions checks that the base and the reference suit the states and the path.
func (s Spec) validateDistributions() error {
	_, walled := s.Sampler.Bounds()
	switch q := s.Initial().(type) {
	case nil, *models.Sites, *models.Gaussian, restrictedMixture, *mdn.Network:
	case *models.NormalMixture:
		if s.Variational || walled || s.Domain != nil || q.Dim() != s.dim() {
			return errors.New("a mixture as base and reference: want states of its dimension, all of space, and a fixed reference")
		}
	default:
		if s.Reference != nil {
			return fmt.Errorf("a reference of type %T, want one that can be drawn from", q)
		}
	}
	isReal := func(q models.Density) bool { return q != nil && !is[*models.Sites](q) }
	if s.Space.Discrete() && (s.Space.Dim() != s.dim() || isReal(s.Base) || isReal(s.Reference)) {
		return fmt.Errorf("states of %v, network of dimension %d: want one dimension, and sites as base and reference", s.Space, s.dim())
	}
	if s.Variational && (!is[*models.Gaussian](s.Reference) || s.Rungs < 2) {
		return fmt.Errorf("variational reference: rungs %d, want at least 2 rungs and a Gaussian reference", s.Rungs)
	}
	return nil
}

// is reports whether a distribution has the type T.
func is[T any](q models.Density) bool {
	_, ok := q.(T)
	return ok
}

// onDomain returns a distribution as programs evaluate it: a Gaussian is constant along the closed intervals of the Domain.
func (s Spec) onDomain(q models.Density) models.Density {
	if gaussian, ok := q.(*models.Gaussian); ok {
		return s.Domain.Restrict(gaussian)
	}
	return q
}

// logMass returns the logarithm of the mass of a reference inside the sampler's box or the domain: log Z at β = 0. Only a Gaussian is not
// normalised there.
func (s Spec) logMass(reference models.Density) float64 {
	q, ok := reference.(*models.Gaussian)
	if box, walled := s.Sampler.Bounds(); ok && walled {
		return box.LogMass(*q)
	}
	if ok && s.Domain != nil {
		return domain.Gaussian{Q: *q, On: s.Domain}.LogMass()
	}
	return 0
}

// logDensities returns log q of a reference without a context at states [n·dim], [n]. It is 0 on the power path and for noise levels, where
// V is −E.
func (s Spec) logDensities(reference models.Density, states []float32) (out []float64) {
	of := func([]float32) float64 { return 0 }
	switch q := s.onDomain(reference).(type) {
	case interface{ LogDensities([]float32) []float64 }:
		return q.LogDensities(states)
	case *models.NormalMixture:
		if q.Scales != nil { // row by row, this would take longer than the scan
			return q.Scales.LogDensities(states)
		}
		of = func(x []float32) float64 { return q.LogProb(backend.To64(x)) }
	case *models.Sites:
		of = q.LogProb
	case *models.Gaussian:
		if logNormaliser := q.LogNormaliser(); s.noisy() == nil { // it takes longer than the rest
			of = func(x []float32) float64 { return unnormalised(*q, x, -logNormaliser) }
		}
	}
	for x := range slices.Chunk(states, s.dim()) {
		out = append(out, of(x))
	}
	return out
}

// unnormalised returns sum plus the exponent of q at a state x [dim].
func unnormalised(q models.Gaussian, x []float32, sum float64) float64 {
	for i, v := range x {
		z := (float64(v) - q.Mean[i]) / q.Std[i]
		sum -= float64(z*z) / 2
	}
	return sum
}

// reference returns the reference that is in use, which differs from that of the Spec if it is variational.
func (t *TemperedChains) reference() models.Density {
	if t.cfg.Spec.Variational {
		return &t.adapting.reference
	}
	return t.cfg.Spec.Reference
}

// logReferences returns log q at a state of each ladder, [chains].
func (t *TemperedChains) logReferences(rows []float32) (out []float64) {
	switch q := t.reference().(type) {
	case *mdn.Network:
		for y := range slices.Chunk(rows, t.Dim()) {
			out = append(out, t.mixtureAt(len(out)).LogDensity(backend.To64(y)))
		}
		return out
	case *models.NormalMixture:
		if q.Defensive > 0 {
			if t.mixtureLogs == nil {
				t.mixtureLogs = normals.Prepare(q)
			}
			return t.mixtureLogs(backend.To64(rows))
		}
	}
	return t.cfg.Spec.logDensities(t.reference(), rows)
}
