package model

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has the mixture of a blend, and the fixed draws of it that choose β and the factors. Stored runs depend on their bits.

// blendStream is the index of the random streams.
const blendStream = 56

// BlendMixture is the density q of a blend, normalised within the model's domain.
type BlendMixture interface {
	models.Density
	// LogDensities returns log q at states [n·dim], [n].
	LogDensities(states []float64) []float64
	// Draw returns the coordinates of n draws, which may lie beyond a bound, and their components, [n].
	Draw(stream *rng.Stream, n int) (draws []float64, components []int)
	// LogMass returns the logarithm of the integral over all values of the coordinates.
	LogMass() float64
}

// MixtureOfBlend returns q of a model to which [WhyNoBlend] has no objection.
func MixtureOfBlend(m *Model) BlendMixture {
	if large := m.studentMixtures().largeMixture(); large != nil {
		return large
	}
	return newSmallMixture(SmallBaseline(m))
}

// ReweighMixture returns [MixtureOfBlend] with the factors of a blending, which [CheckBlending] accepts. It is then no longer normalised.
func ReweighMixture(m *Model, blending flat.Blending) BlendMixture {
	if blending.LogFactors == nil {
		return MixtureOfBlend(m)
	}
	return m.studentMixtures().largeMixture().Reweigh(blending.LogFactors)
}

// CheckBlending returns an error if a stored blending is not one of the model's mixture.
func CheckBlending(m *Model, blending flat.Blending) error {
	if blending.LogFactors == nil {
		return nil
	}
	if got, want := len(blending.LogFactors), CountBlendComponents(m); got != want || got == 0 {
		return fmt.Errorf("blend.log_factors: %d numbers, want %d, one for each component of the mixture: delete the run's evaluation.json, and evaluate again", got, want)
	}
	return nil
}

// CountBlendComponents returns the number of those that factors can reweigh; 0 for a blend of an earlier version.
func CountBlendComponents(m *Model) int {
	if large := m.studentMixtures().largeMixture(); large != nil {
		return large.Components()
	}
	return 0
}

// smallMixture is q of a blend of an earlier version, which had no large mixture.
type smallMixture struct {
	models.Density
	q    *models.NormalMixture
	logs normals.LogDensities
}

func newSmallMixture(q *models.NormalMixture) smallMixture {
	return smallMixture{q, q, normals.Prepare(q)}
}

func (s smallMixture) LogMass() float64 { return 0 }

func (s smallMixture) LogDensities(states []float64) []float64 { return s.logs(states) }

// Draw takes the mixture for one component.
func (s smallMixture) Draw(stream *rng.Stream, n int) (draws []float64, components []int) {
	draws = make([]float64, n*s.q.Dim())
	for draw := range slices.Chunk(draws, s.q.Dim()) {
		s.q.Draw(stream.Float64, stream.Normal, draw)
	}
	return draws, make([]int, n)
}

// drawInside returns those of n draws of a mixture that lie within the model's bounds, as states that float32 holds exactly, and their
// components.
func (m *Model) drawInside(q BlendMixture, stream *rng.Stream, n int) (states []float64, components []int) {
	draws, ofAll := q.Draw(stream, n)
	draws = backend.Single(m.coordinates.Embed(draws))
	bounds := m.bounds()
	if !bounds.HasBounds() {
		return draws, ofAll
	}
	for i, k := range ofAll {
		if state := draws[i*m.Data.Dim:][:m.Data.Dim]; bounds.Outside(state) < 0 {
			states, components = append(states, state...), append(components, k)
		}
	}
	return states, components
}

// blendMemos have what the checks of a training, the choice of β and the evaluation would each compute again.
type blendMemos struct {
	logDensities fitonce.Memo[[]float64]
	farMass      fitonce.Memo[float64]
	baseline     fitonce.Memo[*students.Mixture] // see [FitBaseline]
}

// EvaluateMixtureOfBlend returns log q at states [n·dim], [n]. It remembers the last results.
func EvaluateMixtureOfBlend(m *Model, states []float64) []float64 {
	logs, _ := m.students.known.logDensities.Of(states, "", func() ([]float64, error) { return MixtureOfBlend(m).LogDensities(states), nil })
	return slices.Clone(logs)
}

// RememberFarMass returns the result of a search of some weights for mass far from the rows. It calls search unless one with the same
// settings has been made.
func RememberFarMass(m *Model, theta []float32, settings string, search func() (float64, error)) (float64, error) {
	return m.students.known.farMass.Of(backend.To64(theta), settings, search)
}

// BlendDraws has those of some draws of a blend's mixture that lie within the model's bounds.
type BlendDraws struct {
	X          []float32 // [n·dim]
	LogQ       []float64 // [n]
	Components []int     // [n]
	// LogFactor is log q less the normalised log density of these draws: 0 but for the error of q's normalisation.
	LogFactor float64
}

// DrawMixtureOfBlend makes n draws, which are the same in every call for a round, from 0.
func DrawMixtureOfBlend(m *Model, n, round int) *BlendDraws {
	q := MixtureOfBlend(m)
	states, components := m.drawInside(q, rng.New(m.Config.Seed, rng.Evaluate, blendStream, uint32(1+round)), n)
	d := &BlendDraws{X: backend.To32(states), LogQ: EvaluateMixtureOfBlend(m, states), Components: components}
	d.LogFactor = math.Log(float64(len(d.LogQ))/float64(n)) + m.measureLogMass(q)
	return d
}

// measureLogMass returns the logarithm of the integral of a mixture over the subspace, without any bounds.
func (m *Model) measureLogMass(q BlendMixture) float64 {
	return q.LogMass() + m.coordinates.LogVolume()
}
