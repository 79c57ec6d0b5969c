package explore

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/energy/molecule"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// drawCount is the number of uniform numbers that draw needs for the given number of rows.
func (s Spec) drawCount(rows int) int {
	if s.Space.Discrete() {
		return rows * s.Space.Sites
	}
	switch q := s.Reference.(type) {
	case *models.NormalMixture:
		return samplers.NormalCount(rows, s.dim()) + q.Uniforms()*rows
	case *domain.Mixture:
		return 2*samplers.NormalCount(rows, s.dim()) + q.Q.Uniforms()*rows
	case *molecule.Reference:
		return q.CountDrawUniforms(rows)
	case *mdn.Network:
		return samplers.NormalCount(rows, s.dim()) + rows
	}
	return samplers.NormalCount(rows, s.dim())
}

// draw draws rows from the reference, within the sampler's box.
func (s Spec) draw(source *samplers.Source, rows int, reference models.Density) *Node {
	switch q := reference.(type) {
	case *models.Sites:
		u := source.Uniform(rows, s.Space.Sites)
		return q.Distribution(u, rows).Draw(u)
	case *models.NormalMixtureNodes:
		return q.FromNormal(source.Normal(rows, s.dim()), source.Uniform(rows, s.Reference.(*models.NormalMixture).Uniforms()))
	case domain.MixtureNodes:
		return q.FromNormal(source.Normal(rows, s.dim()), source.Normal(rows, s.dim()), source.Uniform(rows, s.Reference.(*domain.Mixture).Q.Uniforms()))
	case molecule.ReferenceNodes:
		return q.Draw(source, rows)
	case *mdn.Nodes:
		return q.FromNormal(source.Normal(rows, s.dim()), source.Uniform(rows))
	case domain.GaussianNodes:
		return q.FromNormal(source.Normal(rows, s.dim()))
	}
	q, z := reference.(*models.GaussianNodes), source.Normal(rows, s.dim())
	if box, walled := s.Sampler.Bounds(); walled {
		mean, std := q.Moments()
		return box.Normal(z, mean, std)
	}
	return q.FromNormal(z)
}

// round returns the functions to the coordinates in which chains move, and back. With a mixture its components are nearly spherical in
// these coordinates, so that one step length suits all directions. Nil means the coordinates of the states.
func (s Spec) round(base, reference models.Density) (to, from func(x *Node) *Node) {
	if q, ok := s.Reference.(*models.NormalMixture); ok && q.Defensive > 0 && !s.Sampler.Mass.FollowsData() {
		return nil, nil // The user's step sizes and masses are in the units of the states.
	}
	if q, ok := s.roundsOnDomain(reference); ok {
		return q.Round, q.Unround
	}
	for _, q := range []models.Density{reference, base} {
		switch q := q.(type) {
		case *models.NormalMixtureNodes:
			return q.Round, q.Unround
		case *mdn.Nodes:
			return q.Round, q.Unround
		}
	}
	return nil, nil
}

// roundsOnDomain returns the reference if it is a mixture on a domain or in a box, and the chains move in its coordinates.
func (s Spec) roundsOnDomain(reference models.Density) (domain.MixtureNodes, bool) {
	q, ok := reference.(domain.MixtureNodes)
	return q, ok && s.Sampler.Mass.FollowsData()
}

// roundsOnMolecule returns the reference if it is that of a molecule, and the chains move in its internal coordinates.
func (s Spec) roundsOnMolecule(reference models.Density) (molecule.ReferenceNodes, bool) {
	q, ok := reference.(molecule.ReferenceNodes)
	return q, ok && s.Sampler.Mass.FollowsData()
}

// turnCount is the number of uniform numbers with which rows get their orientations after such moves.
func (s Spec) turnCount(rows int) int {
	if _, ok := s.Reference.(*molecule.Reference); ok && s.Sampler.Mass.FollowsData() {
		return molecule.CountTurnUniforms(rows)
	}
	return 0
}

// path builds the annealing path of the network with its weights, within the sampler's box. On a domain it is that of the folded states,
// unless the chains move in the coordinates of a mixture.
func (s Spec) path(network models.Fn, base, reference models.Density) samplers.Path {
	free := s.unconfined(network, base, reference)
	if q, ok := s.roundsOnDomain(reference); ok {
		return samplers.Path{LogRef: free.LogRef, V: func(x *Node) *Node { return q.Bar(x, free.V(x)) }}
	}
	if s.Domain == nil {
		return s.Sampler.Confine(free)
	}
	folded := samplers.Path{V: func(x *Node) *Node { return free.V(s.Domain.Folded(x)) }}
	if free.LogRef != nil {
		folded.LogRef = func(x *Node) *Node { return free.LogRef(s.Domain.Folded(x)) }
	}
	return folded
}

func (s Spec) unconfined(network models.Fn, base, reference models.Density) samplers.Path {
	if reference == nil {
		return samplers.Power(models.Over(network, base))
	}
	q, known := reference.(*models.GaussianNodes)
	q0, based := base.(*models.GaussianNodes)
	switch {
	case s.same:
		// With q = q₀ the base and the reference cancel: V = −f_θ, without the rounding of two large terms.
		return samplers.Path{LogRef: reference.LogDensity, V: func(x *Node) *Node { return Neg(network(x)) }}
	case s.Moves && known && based:
		// V = −f_θ + log q₀ − log q avoids the large terms that both densities contain.
		return samplers.Path{LogRef: q.LogDensity, V: func(x *Node) *Node { return Sub(q.LogRatio(q0, x), network(x)) }}
	}
	return samplers.Linear(models.Over(network, base), reference.LogDensity)
}

// independent makes the independence Metropolis steps of sampler.independent (Tierney 1994), from the states x [rows, dim] with their V.
// The proposals come from the reference q, so that under π ∝ q·exp(βV) only V decides. They jump between all components of a mixture, where
// a local step is as short as the narrowest one.
func (s Spec) independent(path samplers.Path, reference models.Density, beta, x, v *Node, source *samplers.Source) *Node {
	rows := x.Shape().Dimensions[0]
	for range s.Sampler.Independent {
		proposal := s.draw(source, rows, reference)
		there := path.V(proposal)
		accept := LessThan(Log(source.Uniform(rows)), Mul(beta, Sub(there, v))) // false for NaN
		x, v = Where(wide(accept, x), proposal, x), Where(accept, there, v)
	}
	return x
}
