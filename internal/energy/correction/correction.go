// Package correction makes the negatives of a network f that corrects a Student mixture q to p ∝ q·exp(−f): draws of q, and the ends of
// chains of p that start at rows. Neither keeps a state from step to step, so they are the same on any replicas.
//
//	c := &correction.Model{Network: f, Mixture: q, Coordinates: in}
//	inputs := c.Prepare(stream, rows, draws) // on the host, for each shard and step
//	ofMixture, ends, accepted := c.BuildNegatives(nodes, models.At(f, weights))
//
// A row gets a component and a spread by their chances given the row. With these held, q is a normal distribution, so a chain needs one of
// its matrices and not all.
package correction

import (
	"math"
	"slices"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

const (
	leapfrogs = 4
	// A step is stepFactor·rank^(−1/4) over the root of the mean curvature.
	stepFactor = 0.8
)

// Model is a correction within some bounds and a subspace. It is safe for concurrent use.
type Model struct {
	Network     models.Energy // f, with its wall
	Mixture     *students.Mixture
	Coordinates domain.Coordinates
	Bounds      *domain.Domain // may be nil
}

// Prepare returns the inputs of [Model.BuildNegatives] for a chain from each of some rows [n·dim], and for so many draws.
func (m *Model) Prepare(stream *rng.Stream, rows []float32, draws int) []programs.Input {
	components, spreads, z := m.Mixture.Standardise(stream, backend.To64(rows))
	n := len(components)
	return []programs.Input{programs.Brought("base_draws", m.draw(stream, draws), draws, m.Mixture.Dim),
		programs.Brought("components", components, n, 1), programs.Brought("spreads", spreads, n, 1), programs.Brought("z", z, n, len(z)/n),
		programs.Key("chain_key", stream.Uint64(), rng.BaseDraws, 0, 0, 0)}
}

// draw returns n draws of the mixture within the bounds, [n·dim].
func (m *Model) draw(stream *rng.Stream, n int) []float32 {
	dim := m.Mixture.Dim
	states := make([]float32, 0, n*dim)
	for len(states) < n*dim {
		coordinates, _ := m.Mixture.Draw(stream, n-len(states)/dim)
		for state := range slices.Chunk(backend.Single(m.Coordinates.Embed(coordinates)), dim) {
			if m.Bounds.Outside(state) < 0 {
				states = append(states, backend.To32(state)...)
			}
		}
	}
	return states
}

// BuildNegatives builds the draws [draws, dim], the ends of the chains [n, dim] under f, and their mean chance of acceptance.
func (m *Model) BuildNegatives(in programs.Nodes, f models.Fn) (draws, ends, accepted *Node) {
	z, drawer := in["z"], m.Mixture.Drawer()
	chains, rank := z.Shape().Dim(0), z.Shape().Dim(1)
	locate := func(z *Node) *Node {
		return m.Coordinates.BuildEmbed(drawer.Colour(Mul(z, in["spreads"]), in["components"]))
	}
	target := samplers.Target{Beta: Ones(z.Graph(), Reshape(in["spreads"], chains).Shape()), Path: samplers.Path{
		LogRef: func(z *Node) *Node { return MulScalar(ReduceSum(Square(z), 1), -0.5) },
		V: func(z *Node) *Node {
			x := locate(z)
			return m.Bounds.Bar(x, Neg(f(x)))
		},
	}}
	kernel, start := samplers.HMC{Leapfrogs: leapfrogs}, target.At(z)
	random := samplers.NewSource(in["chain_key"], dtypes.Float32, samplers.StepCount(kernel, chains, rank)+chains)
	noise := random.Step(kernel, chains, rank)

	// Under p, the mean square of the gradient is the mean curvature. A geometric mean over the chains does not follow outliers.
	logCurvature := ReduceAllMean(Log(MaxScalar(ReduceMean(Square(start.Grad), 1), 1e-6)))
	stepSize := MulScalar(Exp(MulScalar(logCurvature, -0.5)), stepFactor*math.Pow(float64(rank), -0.25))
	end, info := kernel.Step(target, start, Mul(stepSize, AddScalar(random.Uniform(chains), 0.5)), noise)
	chance := Where(IsFinite(info.AcceptProb), info.AcceptProb, ZerosLike(info.AcceptProb))
	return in["base_draws"], StopGradient(locate(end.X)), StopGradient(ReduceAllMean(chance))
}
