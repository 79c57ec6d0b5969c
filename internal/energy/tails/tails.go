// Package tails makes the energy that a run delivers from the one that its chains sample. The wall of that one confines the chains, and
// would make a row far beyond the training rows absurdly unlikely. Where the rows are, the two energies are the same.
//
//	t, err := tails.Fit(model, theta)
//	energy := t.Energy()
//
// The delivered density has at most a few times the mass of one training row more, so it keeps the log Z and the samples of the chains.
// python/kelvin/_exporter has the same formulas, and files depend on [Tails.Numbers].
package tails

import (
	"math"
	"slices"
	"sync"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Shape says how a density falls beyond the rows. Files store these numbers.
type Shape int

const (
	// Floored is the density of the chains, but beyond the inner ellipsoid not less than that of a Student mixture with the weight of one
	// training row.
	Floored Shape = iota + 1
	// Own is the network without a wall.
	Own
	// Softened is the network with a wall that rises only logarithmically beyond the outer ellipsoid, where it has outerNats.
	Softened
	// Projected has that wall too, and shows the network no state beyond the outer ellipsoid.
	Projected
)

// Model is a plain energy as its chains see it. All numbers are in the units of the states.
type Model struct {
	Network models.Energy
	// Enclose returns the energy of the chains with another network: it adds the base, and makes the blend.
	Enclose func(network models.Energy) models.Energy
	Wall    flat.Base // nil on a mixture as the base
	// Ellipsoid holds the rows. It is the Wall if there is one.
	Ellipsoid flat.Base
	// IsStructured reports whether the network is a formula or a potential, see [flat.IsStructured].
	IsStructured func() (bool, error)

	Domain      *domain.Domain        // may be nil
	Coordinates domain.Coordinates    // of its subspace
	Mixture     *models.NormalMixture // fitted to the coordinates of the rows; may be nil
	Spread      models.Gaussian       // of the rows
	Rows        int                   // the number of training rows
}

// Tails are those of a model with certain weights.
type Tails struct {
	Shape Shape
	// Under Floored, no state x beyond the inner ellipsoid has a higher energy than Level − log Floor(x), in nats. Otherwise Floor is nil.
	Floor *students.Mixture
	Level float64

	model     Model
	ellipsoid func() *students.Mixture
}

// Fit returns the tails of a model with the weights theta. They depend on nothing else, and are the same on every backend. An error says
// that Go cannot evaluate the network.
func Fit(m Model, theta []float64) (t *Tails, err error) {
	t = &Tails{Shape: Floored, model: m, ellipsoid: sync.OnceValue(m.newEllipsoid)}
	if m.Wall != nil {
		switch isStructured, err := m.IsStructured(); {
		case err != nil:
			return nil, err
		case isStructured:
			t.Shape, err = m.chooseShape(theta)
			return t, err
		case m.Domain.Ignored() > 0: // No mixture has the symmetries of a molecule.
			t.Shape = Projected
			return t, nil
		}
	}
	t.Floor = m.newStudents()
	states := m.drawStates(t.Floor, levelDraws)
	energies, err := flat.Evaluate(m.Enclose(m.Network), theta, states)
	if err != nil {
		return nil, err
	}
	t.Level = math.Log(float64(m.Rows)) - estimateLogZ(energies, t.Floor.LogDensities(states))
	return t, nil
}

// Numbers returns the shape, the level and the radius of the inner ellipsoid, as files have them.
func (t *Tails) Numbers() []float64 {
	return []float64{float64(t.Shape), t.Level, t.model.inner().Radius()}
}

// inner is the ellipsoid within which tails change no energy. One outlier among the rows can put the wall much further out.
func (m Model) inner() flat.Base { return m.Ellipsoid.Narrow(m.Network.Dim()) }

// FindBeyond returns the indices of the states [n·dim] whose energies the tails may change.
func (m Model) FindBeyond(states []float64) (indices []int) {
	dim, inner := m.Network.Dim(), m.inner()
	for i := range len(states) / dim {
		if inner.RadiusOf(states[i*dim:][:dim]) > inner.Radius() {
			indices = append(indices, i)
		}
	}
	return indices
}

// outerNats is the height of the wall at the outer ellipsoid, which no chain reaches. It grows with the dimension, as the volume there does.
func outerNats(dim int) float64 { return 8 + float64(dim)/2 }

// Energy returns the delivered energy. It has the parameters of the network.
func (t *Tails) Energy() models.Energy {
	m := t.model
	network := m.Network
	if m.Wall != nil && (t.Shape == Floored || t.Shape == Projected) { // It may fall faster than the wall rises.
		network = flat.Projected{Network: network, Onto: m.Wall.Widen(outerNats(network.Dim())), Domain: m.Domain}
	}
	switch t.Shape {
	case Floored:
		return floored{m.Enclose(network), t}
	case Own:
		return network
	}
	return models.WithDensity(network, softWall{m.Wall})
}

// floored is the energy under [Floored].
type floored struct {
	ofChains models.Energy
	tails    *Tails
}

func (e floored) Dim() int               { return e.ofChains.Dim() }
func (e floored) Params() []models.Param { return e.ofChains.Params() }
func (e floored) Coupled() bool          { return models.IsCoupled(e.ofChains) }

func (e floored) Energy(x *Node, weights []*Node) *Node { return e.Prepare(weights)(x) }

func (e floored) Prepare(weights []*Node) models.Fn {
	ofChains := models.At(e.ofChains, weights)
	return func(x *Node) *Node {
		own, highest := ofChains(x), AddScalar(Neg(e.tails.Floor.LogDensity(x)), e.tails.Level)
		share := MinScalar(Neg(e.tails.model.inner().LogDensity(x)), 1) // It rises from 0 to 1 within a standard deviation.
		return Where(GreaterThan(own, highest), Add(Mul(share, highest), Mul(OneMinus(share), own)), own)
	}
}

// softWall is a wall up to the outer ellipsoid. Beyond it, it falls like a Student density with two degrees of freedom.
type softWall struct{ wall flat.Base }

func (q softWall) LogDensity(x *Node) *Node {
	dim := x.Shape().Dim(1)
	power := (float64(dim) + degrees) / 2
	wall := Neg(q.wall.LogDensity(x))
	inner := MinScalar(wall, outerNats(dim))
	return Neg(Add(inner, MulScalar(Log(AddScalar(DivScalar(Sub(wall, inner), power), 1)), power)))
}

// estimateLogZ returns log ∫ exp(−E) from the energies [n] at draws of q and from log q [n]. The largest weights are truncated, since too
// low a result only lowers the floor, and too high a one would add mass.
func estimateLogZ(energies, logQ []float64) float64 {
	const truncated = 3
	logs := computeLogWeights(energies, logQ)
	slices.Sort(logs)
	for i := len(logs) - truncated; i < len(logs); i++ {
		logs[i] = logs[i-1]
	}
	return max(-math.MaxFloat32/2, floats.LogSumExp(logs)-math.Log(float64(len(logs))))
}

// computeLogWeights returns −E − log q, [n]. A draw whose energy is NaN has no weight.
func computeLogWeights(energies, logQ []float64) []float64 {
	logs := make([]float64, len(energies))
	for i, energy := range energies {
		if logs[i] = -energy - logQ[i]; math.IsNaN(logs[i]) {
			logs[i] = math.Inf(-1)
		}
	}
	return logs
}
