package molecule

import (
	"slices"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Reference is the distribution of centred frames whose orientation is uniform, and whose coordinates follow a mixture within their bounds.
// It is normalised by the volume of their subspace.
type Reference struct {
	molecule *Molecule
	mixture  *domain.Mixture
}

// NewReference returns the reference for a mixture of the coordinates.
func (m *Molecule) NewReference(q *models.NormalMixture) *Reference {
	fallback := q.Moments()
	fallback.Mean, fallback.Std = backend.Single(fallback.Mean), backend.Single(fallback.Std)
	return &Reference{m, m.Bounds().RestrictMixture(q, domain.Coordinates{}, fallback)}
}

// Draw returns a frame [dim] at which a chain can begin.
func (r *Reference) Draw(stream *rng.Stream) []float64 {
	u := backend.To32(r.mixture.Draw(stream))
	r.molecule.Bounds().Fold(u)
	frame := r.molecule.Embed(backend.To64(u))
	r.molecule.Turn(frame)
	return frame
}

// LogDensities returns log q at frames [n·dim], [n].
func (r *Reference) LogDensities(frames []float32) []float64 {
	coordinates := r.molecule.Measure(backend.To64(frames))
	logs := r.mixture.LogDensities(backend.To32(coordinates))
	for i, u := range slices.Collect(slices.Chunk(coordinates, r.molecule.CountCoordinates())) {
		logs[i] -= r.molecule.LogVolume(u)
	}
	return logs
}

// LogDensity builds log q(x): x [batch, dim] → [batch].
func (r *Reference) LogDensity(x *Node) *Node {
	return r.Unpacked(ConstAs(x, r.Packed())).LogDensity(x)
}

// Packed implements [models.Packed].
func (r *Reference) Packed() []float32 { return r.mixture.Packed() }

// Kind implements [models.Packed].
func (r *Reference) Kind() models.Density {
	return &Reference{r.molecule, r.mixture.Kind().(*domain.Mixture)}
}

// Unpacked returns a [ReferenceNodes].
func (r *Reference) Unpacked(packed *Node) models.Density {
	return ReferenceNodes{r.molecule, r.mixture.Unpacked(packed).(domain.MixtureNodes), r.mixture.Q.Uniforms()}
}

// CountDrawUniforms returns how many numbers [ReferenceNodes.Draw] takes from its source.
func (r *Reference) CountDrawUniforms(rows int) int {
	return 2*samplers.NormalCount(rows, r.molecule.CountCoordinates()) + r.mixture.Q.Uniforms()*rows + CountTurnUniforms(rows)
}

// CountTurnUniforms returns how many numbers [ReferenceNodes.Turn] takes from its source.
func CountTurnUniforms(rows int) int { return samplers.NormalCount(rows, quaternionDim) }

// ReferenceNodes is a [Reference] in a graph. Frames are [batch, dim].
type ReferenceNodes struct {
	molecule *Molecule
	mixture  domain.MixtureNodes
	uniforms int // of a draw of the mixture
}

// LogDensity builds log q(x), [batch].
func (r ReferenceNodes) LogDensity(x *Node) *Node {
	u := r.molecule.buildMeasure(x)
	return Sub(r.mixture.LogDensity(u), r.molecule.buildLogVolume(u))
}

// Draw builds so many frames.
func (r ReferenceNodes) Draw(source *samplers.Source, rows int) *Node {
	rank := r.molecule.CountCoordinates()
	u := r.mixture.FromNormal(source.Normal(rows, rank), source.Normal(rows, rank), source.Uniform(rows, r.uniforms))
	return r.Turn(r.molecule.buildEmbed(u), source)
}

// Turn gives frames uniformly random orientations. For an energy that ignores rotations, that is a Gibbs step.
func (r ReferenceNodes) Turn(x *Node, source *samplers.Source) *Node {
	return r.molecule.buildTurn(x, source.Normal(x.Shape().Dim(0), quaternionDim))
}

// Round converts frames to points z in which the components are about round. These have the shape of the frames, and end with six numbers
// that mean nothing.
func (r ReferenceNodes) Round(x *Node) *Node {
	z := r.mixture.Round(r.molecule.buildMeasure(x))
	return Concatenate([]*Node{z, ZerosLike(columns(x, 0, axes+Rotations))}, 1)
}

// Unround is the inverse of Round, up to the orientation.
func (r ReferenceNodes) Unround(z *Node) *Node {
	return r.molecule.buildEmbed(r.mixture.Settle(r.toCoordinates(z)))
}

func (r ReferenceNodes) toCoordinates(z *Node) *Node {
	return r.mixture.Unround(columns(z, 0, r.molecule.CountCoordinates()))
}

// Path returns the linear path to an energy of frames, for the points of Round. Its V is that of their frames, and steps across a bound are
// rejected.
func (r ReferenceNodes) Path(energy models.Fn) samplers.Path {
	path := samplers.Linear(func(u *Node) *Node {
		return Sub(energy(r.molecule.buildEmbed(u)), r.molecule.buildLogVolume(u))
	}, r.mixture.LogDensity)
	return samplers.Path{
		LogRef: func(z *Node) *Node { return path.LogRef(r.toCoordinates(z)) },
		V: func(z *Node) *Node {
			u := r.toCoordinates(z)
			return r.mixture.Bar(u, path.V(u))
		},
	}
}
