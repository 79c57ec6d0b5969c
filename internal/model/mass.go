package model

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// setMass replaces sampler.mass: data in the chains' sampler by numbers. They follow from what every checkpoint has of the data, so that
// training, evaluation and sampling use the same.
func (m *Model) setMass(spec *engine.Spec) (err error) {
	if !spec.Sampler.Mass.FollowsData() {
		return nil
	}
	takesMass := spec.Sampler.TakesProposals()
	if takesMass && spec.Reference != nil && ReferenceMixture(m) != nil && !m.ownKernel {
		return nil // The chains take the covariance of its components.
	}
	spec.Sampler.Mass = nil
	inDataUnits := (m.Kind() == Plain || m.Kind() == Conditional) && m.contexts.mixture == nil
	if inDataUnits && takesMass {
		spec.Sampler.Mass, err = m.dataMass()
	}
	spec.Sampler = spec.Sampler.WithDefaults()
	return err
}

// dataMass returns the mass for the training rows with their noise, see [massFor].
func (m *Model) dataMass() (samplers.Mass, error) {
	q, err := m.gaussian(1)
	if err != nil {
		return nil, advice.Keyf("sampler.mass", "%w", err)
	}
	for j, sd := range q.Std {
		q.Std[j] = math.Hypot(sd, m.Config.Loss.DataNoise)
	}
	return massFor(q.Std), nil
}

// completeMass gives a program's own rows or network the default mass of data in files, if the rows need one.
func (m *Model) completeMass() {
	if m.Kind() != Plain && m.Kind() != Conditional || !m.ownRows && !(m.Own && m.Config.Data.Path != "") || m.facts != nil {
		return
	}
	if mass, err := m.dataMass(); err == nil && mass != nil { // the recipe reports faults of the rows
		*m.Config = *recipes.Revise(m.Config, func(in *experiment.Inputs) { in.Own.NeedsMass = true })
	}
}

const (
	// maxStdInUnits is the largest standard deviation of a coordinate in its own unit.
	maxStdInUnits = 8
	// Step sizes soon adapt to units within a factor of usualUnits of 1, and lose little if these differ by at most similarUnits.
	usualUnits, similarUnits = 4, 3
)

// massFor returns the mass 1/u², [dim], for coordinates with the standard deviations std; nil if they need none.
//
// The unit u of a narrow coordinate is its standard deviation. A wide one may owe its spread to distant modes or outliers, and in units of
// that spread a single mode would be so narrow that it sets the step for all. So it gets the unit of the median coordinate, or 1, the scale
// on which a new network varies, as far as maxStdInUnits allows.
func massFor(std []float64) samplers.Mass {
	typical := max(1, stats.Median(std))
	units := make([]float64, len(std))
	for j, sd := range std {
		units[j] = min(sd, max(typical, sd/maxStdInUnits))
	}
	if lo, hi := slices.Min(units), slices.Max(units); lo*usualUnits >= 1 && hi <= usualUnits && hi <= similarUnits*lo {
		return nil
	}
	mass := make(samplers.Mass, len(std))
	for j, u := range units {
		mass[j] = 1 / (u * u)
	}
	return mass
}
