// Package regularise has two terms that a dense network adds to its negative log-likelihood. A prior pulls its score towards that of the
// mixture that is fitted to the rows, and a search finds spurious minima between the rows and the wall, which are then raised.
// internal/energy/DESIGN.md has the reasons.
//
//	terms := regularise.New(regularise.Config{Mixture: q, Reference: reference, Wall: wall, Rows: rows, Prior: 0.3, SearchPoints: 64})
//	state := make([]float32, terms.StateSize())
//	points, err := terms.Step(step, state, network) // the gradient of the step gets that of Σ points.Weights[i]·f(points.X[i])
//
// Both depend only on the parameters and the step, so the process that makes the optimizer step computes them once, for any shards. They
// need only first derivatives of the network.
package regularise

import (
	"math"
	"slices"
	"sync"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/energy/molecule"
	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Config describes the terms of a network f of real numbers.
type Config struct {
	// Coordinates are those of the other fields, if the states lie in a subspace. The network and the [Points] have whole states.
	Coordinates domain.Coordinates
	// Molecule replaces these by its internal coordinates; nil for other states.
	Molecule *molecule.Molecule
	// Bounds are those of the coordinates; nil for none. The network is neither called nor trained beyond them: it may not be finite there, or
	// may repeat the rows, as a periodic one does.
	Bounds *domain.Domain

	Mixture   *models.NormalMixture // fitted to the rows
	Reference *models.NormalMixture // of the ladder: the mixture with any defensive components
	Wall      flat.Base             // the base of the energy
	// Correction is searched in place of the network, unless it is nil. It is f of a model q·exp(−f) whose negatives are draws of q, so
	// the importance weight of a point is exp(−f), without the Reference. It needs a Prior of 0.
	Correction models.Energy
	// Rows returns at most n training rows of equal weight, [n·dim]. It is called once, at the first step.
	Rows func(n int) []float64
	// Outliers returns the farthest rows in the coordinates of the Wall, see [farmass.ChooseStart]. A search calls it once.
	Outliers func() [][]float64

	Prior        float64 // weight of the prior; 0 for none
	WeakFrom     int     // the step from which the prior hardly pulls at the rows, and the optimizer needs more momentum; 0 for none
	SearchPoints int     // that search for spurious minima; 0 for none. They need a Reference with defensive components
	Seed         uint64
}

// Network returns f [n] and its gradient [n·dim] at points [n·dim].
type Network func(x []float32) (energy, gradient []float32, err error)

// Points has states [n·dim] and the weights of their energies in the loss, [n].
type Points struct{ X, Weights []float32 }

// Terms computes the terms of a Config. It is safe for concurrent use. A nil one has no terms.
type Terms struct {
	Config
	dim     int
	anchors func() anchors
	roots   []root // of the components of the Mixture, for the prior

	// For the search: the root of the wall's covariance, and the density of the reference.
	wallRoot      root
	logReferences normals.LogDensities
}

// New returns the terms; nil if the Config has neither.
func New(c Config) *Terms {
	if c.Prior == 0 && c.SearchPoints == 0 {
		return nil
	}
	t := &Terms{Config: c, dim: c.Mixture.Dim()}
	t.anchors = sync.OnceValue(t.describeAnchors)
	for k := 0; c.Prior != 0 && k < len(c.Mixture.Factors); k++ {
		t.roots = append(t.roots, newRoot(c.Mixture.Factors[k], t.dim))
	}
	if c.SearchPoints > 0 {
		t.wallRoot, t.logReferences = newRoot(c.Wall.Factor(t.dim), t.dim), normals.Prepare(c.Reference)
	}
	if c.Correction != nil {
		t.logReferences = func(x []float64) []float64 { return make([]float64, len(x)/t.dim) }
	}
	return t
}

// numAnchors returns the number of rows and draws at which a step evaluates the network.
func (t *Terms) numAnchors() int {
	if t.Prior == 0 {
		return rowsPerStep
	}
	return rowsPerStep + drawsPerStep
}

// NumProbes is the number of points at which Step calls the network.
func (t *Terms) NumProbes() int {
	if t == nil {
		return 0
	}
	return t.numAnchors() + t.SearchPoints
}

// NumPoints is the number of points that Step returns.
func (t *Terms) NumPoints() int {
	if t == nil {
		return 0
	}
	if t.Prior == 0 {
		return t.NumProbes()
	}
	return t.NumProbes() + t.numAnchors()
}

// StateSize is the length of the state of the search, which begins as zeros.
func (t *Terms) StateSize() int {
	if t == nil {
		return 0
	}
	return t.SearchPoints * sizeOfSearcher(t.dim)
}

// probe is a point [dim] with the network's energy and gradient [dim].
type probe struct {
	x, gradient []float64
	energy      float64
}

func (p probe) isFinite() bool {
	sum := p.energy + floats.Sum(p.gradient)
	return !math.IsNaN(sum) && !math.IsInf(sum, 0)
}

// term is a point [dim] with the weight of its energy.
type term struct {
	x      []float64
	weight float64
}

// Step returns the points of an optimizer step, counted from 0, and advances the state of the search in place. Its errors are those of the
// network.
func (t *Terms) Step(step int, state []float32, network Network) (Points, error) {
	stream := rng.New(t.Seed, rng.Regularise, uint64(step)+1, 0)
	chosen := t.anchors().choose(t.numAnchors(), stream)
	searchers := t.readSearchers(state, stream)
	x := make([]float64, 0, t.NumProbes()*t.dim)
	for _, a := range chosen {
		x = append(x, a.x...)
	}
	for _, point := range t.locate(searchers) {
		x = append(x, point...)
	}
	probes, err := t.evaluate(x, network)
	if err != nil {
		return Points{}, err
	}
	terms := t.pullScores(step, chosen, probes)
	raised := t.raiseMinima(searchers, probes[len(chosen):], findUsualLogWeight(chosen[:rowsPerStep], probes))
	t.writeSearchers(state, searchers)

	// The rows are lowered by as much as the minima are raised, so that a constant of the energy gets no gradient.
	total := 0.0
	for _, r := range raised {
		total += r.weight
	}
	ofRows := terms[:len(terms)/len(chosen)*rowsPerStep]
	for i := range ofRows {
		ofRows[i].weight -= total / float64(len(ofRows))
	}
	return t.packTerms(append(terms, raised...), chosen[0].x), nil
}

// fold wraps or mirrors a point [dim] into the bounds, and reports whether it was outside.
func (t *Terms) fold(x []float64) (wasOutside bool) {
	if t.Bounds.Outside(x) < 0 {
		return false
	}
	for j, v := range x {
		x[j] = t.Bounds.Interval(j).Fold(v)
	}
	return true
}

// embed returns the states of points [n·dim].
func (t *Terms) embed(x []float64) []float64 {
	if t.Molecule != nil {
		return t.Molecule.Embed(x)
	}
	return t.Coordinates.Embed(x)
}

// evaluate calls the network at points [n·dim].
func (t *Terms) evaluate(x []float64, network Network) ([]probe, error) {
	energy, gradient, err := network(backend.To32(t.embed(x)))
	if err != nil {
		return nil, err
	}
	energies, slopes := backend.To64(energy), backend.To64(gradient)
	if t.Molecule != nil {
		slopes = t.Molecule.PullBack(x, energies, slopes)
	} else {
		slopes = t.Coordinates.PullBack(slopes)
	}
	probes := make([]probe, len(energy))
	for i := range probes {
		probes[i] = probe{x: x[i*t.dim:][:t.dim], gradient: slopes[i*t.dim:][:t.dim], energy: energies[i]}
	}
	return probes, nil
}

// packTerms replaces the points without weight by a row, since a gradient that is not finite would survive a factor of 0.
func (t *Terms) packTerms(terms []term, row []float64) Points {
	p := Points{X: slices.Grow([]float32(nil), len(terms)*len(row))}
	for _, one := range terms {
		if one.weight == 0 {
			one.x = row
		}
		for _, v := range t.embed(one.x) {
			p.X = append(p.X, float32(v))
		}
		p.Weights = append(p.Weights, float32(one.weight))
	}
	return p
}
