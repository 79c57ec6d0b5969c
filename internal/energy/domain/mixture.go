package domain

import (
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has what becomes of a mixture as the reference on a domain without periods.
//
// A draw beyond a bound is replaced by one of the restricted Gaussian. Every draw is thus exact, and takes the same work. Within loose bounds
// the reference is the mixture, and where most of that lies outside, it is mostly the Gaussian.

// Mixture is normalised within its domain, by the volume of the subspace.
type Mixture struct {
	Q           *models.NormalMixture // of the Coordinates
	Coordinates Coordinates
	fallback    Gaussian
	logFallback float64 // of the factor on its density
	logsOfQ     normals.LogDensities
}

// CountedDraws measure the share of a mixture that lies within bounds, to 0.002 or better.
const CountedDraws = 1 << 16

// RestrictMixture returns a mixture of some coordinates on the domain, whose draws beyond a bound are replaced by those of a Gaussian.
func (d *Domain) RestrictMixture(q *models.NormalMixture, in Coordinates, fallback models.Gaussian) *Mixture {
	m := &Mixture{Q: q, Coordinates: in, fallback: Gaussian{fallback, d}, logsOfQ: normals.Prepare(q)}
	if !d.HasBounds() {
		return m
	}
	stream, outside := rng.New(0, rng.InitChains, 0, 1), 1.0 // The logarithm must be finite.
	for range CountedDraws {
		if d.Outside(m.Draw(stream)) >= 0 {
			outside++
		}
	}
	m.logFallback = float64(float32(math.Log(outside/CountedDraws) - m.fallback.LogMass()))
	return m
}

// Draw returns a state [dim] of the mixture, which may lie beyond a bound.
func (m *Mixture) Draw(stream *rng.Stream) []float64 {
	u := make([]float64, m.Q.Dim())
	m.Q.Draw(stream.Float64, stream.Normal, u)
	return m.Coordinates.Embed(u)
}

// LogDensities returns log q at states [n·dim] of the domain, [n].
func (m *Mixture) LogDensities(states []float32) (out []float64) {
	out = m.logsOfQ(m.Coordinates.Select(backend.To64(states)))
	floats.AddConst(-m.Coordinates.logVolume, out)
	if m.fallback.On.HasBounds() {
		for i, ofFallback := range m.fallback.LogDensities(states) {
			out[i] = floats.LogSumExp([]float64{out[i], ofFallback + m.logFallback})
		}
	}
	return out
}

// LogDensity builds log q(x): x [batch, dim] → [batch].
func (m *Mixture) LogDensity(x *Node) *Node { return m.Unpacked(ConstAs(x, m.Packed())).LogDensity(x) }

// Packed implements [models.Packed].
func (m *Mixture) Packed() []float32 {
	return slices.Concat([]float32{float32(m.logFallback)}, m.fallback.Packed(), m.Q.Packed())
}

// Kind implements [models.Packed].
func (m *Mixture) Kind() models.Density {
	return &Mixture{Q: m.Q.Kind().(*models.NormalMixture), Coordinates: m.Coordinates, fallback: Gaussian{On: m.fallback.On}}
}

// Unpacked returns a [MixtureNodes].
func (m *Mixture) Unpacked(packed *Node) models.Density {
	d := m.fallback.On
	end := 1 + (gainRow+d.Constraints())*len(d.intervals) + 1
	return MixtureNodes{
		q:           m.Q.Unpacked(Slice(packed, AxisRange(end))).(*models.NormalMixtureNodes),
		coordinates: m.Coordinates,
		fallback:    GaussianNodes{Slice(packed, AxisRange(1, end)), d},
		logFallback: Reshape(Slice(packed, AxisElem(0))),
	}
}

// MixtureNodes is a [Mixture] in a graph. States are [batch, dim].
type MixtureNodes struct {
	q           *models.NormalMixtureNodes
	coordinates Coordinates
	fallback    GaussianNodes
	logFallback *Node
}

// LogDensity builds log q(x), [batch].
func (m MixtureNodes) LogDensity(x *Node) *Node {
	own := AddScalar(m.q.LogDensity(m.coordinates.buildSelect(x)), -m.coordinates.logVolume)
	if !m.fallback.on.HasBounds() {
		return own
	}
	other := Add(m.fallback.LogDensity(x), m.logFallback)
	top := StopGradient(Max(own, other))
	return Add(top, Log(Add(Exp(Sub(own, top)), Exp(Sub(other, top)))))
}

// FromNormal turns two sets of standard normals, each [batch, dim], and the uniform numbers of [models.NormalMixtureNodes.FromNormal] into
// draws within the domain.
func (m MixtureNodes) FromNormal(z, ofFallback, uniform *Node) *Node {
	x := m.coordinates.BuildEmbed(m.q.FromNormal(m.coordinates.buildSelect(z), uniform))
	if !m.fallback.on.HasBounds() {
		return x
	}
	farthest := BroadcastToShape(ReduceAndKeep(m.fallback.on.BuildExcess(x), ReduceMax, 1), x.Shape())
	return Where(GreaterThan(farthest, ZerosLike(x)), m.fallback.FromNormal(ofFallback), x)
}

// Round converts states to coordinates in which the components are about round. Those of derived columns are 0.
func (m MixtureNodes) Round(x *Node) *Node {
	z := m.q.Round(m.coordinates.buildSelect(x))
	if m.coordinates.derived == nil {
		return z
	}
	return DotProduct(z, m.coordinates.buildSelection(z))
}

// Unround is the inverse of Round. It ignores the coordinates of derived columns, so its states lie in the subspace.
func (m MixtureNodes) Unround(z *Node) *Node {
	return m.coordinates.BuildEmbed(m.q.Unround(m.coordinates.buildSelect(z)))
}

// Bar lowers V [batch] at states beyond a bound, so that a Metropolis test rejects them. Steps in the coordinates of Round cannot be
// reflected. The barrier is steep but continuous, since rounding on the way to these coordinates may move a state across a bound.
func (m MixtureNodes) Bar(x, v *Node) *Node {
	const width, height = 1e-4, 1e9 // in standard deviations at one nat, and in nats
	if !m.fallback.on.HasBounds() {
		return v
	}
	excess := Div(m.fallback.on.BuildExcess(x), MulScalar(m.fallback.rows(stdRow, 1), width))
	return Sub(v, StopGradient(MinScalar(ReduceSum(Square(excess), 1), height)))
}

// Settle returns states without what the barrier lets pass, see [Domain.Settle].
func (m MixtureNodes) Settle(x *Node) *Node {
	x, _ = m.fallback.on.Settle(x, nil)
	return x
}
