package weighing

import (
	"context"
	"math"
	"slices"
	"sync"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// This file has the program that draws from the mixture and weighs the draws.

const (
	// minRows of a program fill the vectors of the backend in Go with groups.
	minRows = 16 * students.GroupSize
	// Only a state beyond a bound has a log weight near belowAll, see [domain.Barred].
	belowAll = -1e12
)

// A weigher makes weighted draws of a blend. Its owner closes it.
type weigher struct {
	Blend
	large   *students.Mixture // the Mixture; nil if that is normal
	inBlend models.Density    // the Mixture with the LogFactors
	logMass float64           // of the Mixture over the coordinates
	drawer  func() *students.Drawer
	rows    int // that the program draws at a time

	compiled programs.Cache
	device   programs.Device
	source   programs.Source
	annealer *annealer // nil until it is needed

	stream    *rng.Stream
	allotment float64 // see chooseComponents
}

func newWeigher(ctx context.Context, b *backend.Backend, blend Blend, stream *rng.Stream) *weigher {
	w := &weigher{Blend: blend, inBlend: blend.Mixture, stream: stream, allotment: stream.Float64()}
	w.rows = limitRows(ctx, max(minRows, programs.PointsAtOnce(blend.Network, minRows)))
	w.device = programs.On(b, &w.compiled)
	w.source = w.device.Of()
	if w.large, _ = blend.Mixture.(*students.Mixture); w.large != nil {
		w.inBlend, w.logMass = w.large.Reweigh(blend.LogFactors), w.large.LogMass()
		w.drawer = sync.OnceValue(w.large.Drawer)
	} else {
		w.drawer = sync.OnceValue(func() *students.Drawer { return students.NewNormalDrawer(blend.Mixture.(*models.NormalMixture)) })
	}
	return w
}

// limitRows returns about so many rows, in whole groups and within the limit of the device.
func limitRows(ctx context.Context, rows int) int {
	return max(1, engine.ApplyRowLimit(ctx, rows)/students.GroupSize) * students.GroupSize
}

func (w *weigher) close() {
	w.compiled.Close()
	if w.annealer != nil {
		w.annealer.start.Close()
	}
}

// weighted has the result of some draws. The mean of the weights estimates Z without bias.
type weighted struct {
	draws       int
	items       [][]float32 // the coordinates, [n][rank], unless an [annealer] has made them
	coordinates []float32   // of annealed draws, [n·rank]
	logWeights  []float64   // [n]; −Inf beyond a bound
	// logOwn has the log weight that each state would have had if it did not stand for its group, [n].
	logOwn []float64
}

// draw makes one call's draws by a method.
func (w *weigher) draw(ctx context.Context, method Method) (*weighted, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if method.StepSizes != nil {
		return w.annealer.draw(ctx, method.StepSizes, false)
	}
	name := "draw and weigh"
	if method.Thinned {
		name = "draw, thin and weigh"
	}
	components := w.chooseComponents(w.drawer(), w.rows)
	spreads := w.drawer().DrawSpreads(w.stream, components)
	in := append(w.bringGroups(components), bringSpreads(spreads), w.drawKey())
	program := programs.New(name, w.source, in, func(n programs.Nodes) []*Node { return []*Node{w.buildDraws(n, method.Thinned)} })
	table, err := w.device.ForChains(program).Read(program)
	if err != nil {
		return nil, err
	}
	out, err := w.readTable(table, w.rows, w.logMass)
	if err == nil {
		w.addOwnFactors(out, components)
	}
	return out, err
}

// addOwnFactors gives the draws of a correction the factors of their groups' components.
func (w *weigher) addOwnFactors(draws *weighted, components []int32) {
	if !w.IsCorrection || w.LogFactors == nil {
		return
	}
	for i := range draws.logWeights {
		draws.logWeights[i] += float64(w.LogFactors[components[i/students.GroupSize]])
	}
}

// chooseComponents is [students.Drawer.Choose] for some rows. From call to call the golden ratio shifts the allotment, so that each
// component soon has its share of all groups.
func (w *weigher) chooseComponents(d *students.Drawer, rows int) []int32 {
	_, w.allotment = math.Modf(w.allotment + math.Phi)
	return d.Choose(rows/students.GroupSize, w.allotment)
}

// bringGroups returns the inputs with these components, and with the weights of the network.
func (w *weigher) bringGroups(components []int32) []programs.Input {
	return []programs.Input{programs.Brought("components", components, len(components), 1), programs.Brought("theta", w.Theta, len(w.Theta))}
}

func bringSpreads(spreads []float32) programs.Input {
	return programs.Brought("spreads", spreads, len(spreads), 1)
}

func (w *weigher) drawKey() programs.Input {
	return programs.Key("key", w.stream.Uint64(), rng.Sample, 0, 0, 0)
}

// buildDraws builds the table of [weigher.readTable].
//
// Most of the time would go into log q of draws without weight. The term of a draw's own component gives an upper bound of its weight, but for
// the factors. So thinning chooses one draw of each group by these bounds, and gives it the group's mean bound times its own weight
// over its own bound.
func (w *weigher) buildDraws(n programs.Nodes, isThinned bool) *Node {
	groups, rank := w.rows/students.GroupSize, w.drawer().Rank()
	random := samplers.NewSource(n["key"], dtypes.Float32, samplers.NormalCount(w.rows, rank)+groups)
	scaled := Mul(random.Normal(w.rows, rank), n["spreads"])
	u := w.drawer().Colour(scaled, n["components"])
	x := w.Coordinates.BuildEmbed(u)
	ofNetwork := w.Bounds.Bar(x, MulScalar(models.At(w.Network, n.Weights(w.Network))(x), -w.Beta))
	if w.IsCorrection {
		return buildTable(u, ofNetwork, ofNetwork)
	}
	if !isThinned {
		logWeights := Sub(ofNetwork, w.buildDivisor(x))
		return buildTable(u, logWeights, logWeights)
	}
	ofNetwork = Reshape(ofNetwork, groups, students.GroupSize)
	ofOwnTerm := MulScalar(w.large.LogOwnTerms(scaled, n["components"]), w.Beta)
	isChosen, logMeanBound := chooseInRows(Sub(ofNetwork, ofOwnTerm), random.Uniform(groups, 1))
	pick := func(values *Node) *Node { return ReduceSum(Mul(isChosen, values), 1) }
	u = ReduceSum(Mul(ExpandAxes(isChosen, -1), Reshape(u, groups, students.GroupSize, rank)), 1)
	ofMixture := w.buildDivisor(w.Coordinates.BuildEmbed(u))
	return buildTable(u, Add(logMeanBound, Sub(pick(ofOwnTerm), ofMixture)), Sub(pick(ofNetwork), ofMixture))
}

// buildDivisor builds the logarithm of what exp(−βE) is divided by in the weights of draws [n, dim], [n]. Without factors that is q^β.
func (w *weigher) buildDivisor(x *Node) *Node {
	if w.LogFactors == nil {
		return MulScalar(w.Mixture.LogDensity(x), w.Beta)
	}
	own, reweighed := w.large.LogDensityAndReweighed(x, w.LogFactors)
	return Sub(own, MulScalar(reweighed, 1-w.Beta))
}

// chooseInRows builds a 1 in each row of log weights [rows, n], with a chance in proportion to the weight and by uniform draws [rows, 1],
// and the logarithm of each row's mean weight, [rows].
func chooseInRows(logWeights, uniform *Node) (isChosen, logMean *Node) {
	g, rows, n := logWeights.Graph(), logWeights.Shape().Dim(0), logWeights.Shape().Dim(1)
	triangle := make([]float32, n*n)
	for at := range triangle {
		if at/n <= at%n {
			triangle[at] = 1
		}
	}
	top := ReduceMax(logWeights, 1)
	sums := DotProduct(derivatives.ExpBelow(logWeights, ExpandAxes(top, -1)), Reshape(Const(g, triangle), n, n))
	total := Slice(sums, AxisRange(), AxisRange(n-1))
	wide := shapes.Make(dtypes.Float32, rows, n)
	isPassed := ConvertDType(LessThan(sums, BroadcastToShape(Mul(uniform, total), wide)), dtypes.Float32)
	wasPassed := Concatenate([]*Node{OnesLike(total), Slice(isPassed, AxisRange(), AxisRange(0, n-1))}, 1)
	return Sub(wasPassed, isPassed), Add(top, Log(DivScalar(Reshape(total, rows), float64(n))))
}

// buildTable builds one array of coordinates [n, rank] and the two log weights of [weighted], each [n].
func buildTable(coordinates, logWeights, logOwn *Node) *Node {
	return Concatenate([]*Node{coordinates, ExpandAxes(logWeights, -1), ExpandAxes(logOwn, -1)}, 1)
}

// readTable returns the result of some draws from [buildTable]. Their density has the integral exp(logMass) over the coordinates.
func (w *weigher) readTable(table []float32, draws int, logMass float64) (*weighted, error) {
	rank := w.Start.Dim()
	n := len(table) / (rank + 2)
	out := &weighted{draws: draws, items: make([][]float32, 0, n), logWeights: make([]float64, 0, n), logOwn: make([]float64, 0, n)}
	for row := range slices.Chunk(table, rank+2) {
		logWeight := w.convertLogWeight(float64(row[rank]), logMass)
		if math.IsNaN(logWeight) || math.IsInf(logWeight, 1) {
			return nil, ErrNeedsLadder // Its chains report such an energy if they meet it.
		}
		if logWeight < belowAll {
			logWeight = math.Inf(-1)
		}
		out.items, out.logWeights = append(out.items, row[:rank]), append(out.logWeights, logWeight)
		out.logOwn = append(out.logOwn, w.convertLogWeight(float64(row[rank+1]), logMass))
	}
	return out, nil
}

// convertLogWeight returns a log weight for Z in the units of the data, from one for a density with the integral exp(logMass) over the
// coordinates.
func (w *weigher) convertLogWeight(logWeight, logMass float64) float64 {
	return logWeight + logMass + w.Coordinates.LogVolume() + w.LogZOffset
}
