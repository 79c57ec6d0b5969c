package weighing

import (
	"context"
	"math"
	"slices"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// This file has annealed importance sampling (Neal 2001). Draws of the small mixture g pass through the densities
//
//	g·exp(tV),  V = −β(E + log g),  t from 0 to 1
//
// with one Hamiltonian move at each t. The last is the blend with g in the place of q, so q is evaluated once for each draw, in the factor
// (q/g)^(1−β). A draw m + s·Lz keeps its component and its spread, and moves z, in which every component is round.
//
// For a correction, g is q and V = −βE, so no mixture is evaluated at all. Its draws get a new spread before each move, which stays
// at the same state: those that keep an unlucky one would have the heaviest weights.

const (
	// A draw makes from minMoves to maxMoves.
	minMoves, maxMoves = 32, 256
	// A trajectory of the longest steps is a third of a period of a normal distribution.
	leapfrogs, maxStepSize = 4, 0.5
	targetAccept           = 0.65
	// The ridges of a correction are steeper. Its moves are half as long, and keep most of their momentum (Horowitz 1991), which a rejection reverses.
	leapfrogsOfCorrection, acceptOfCorrection, keptMomentum = 2, 0.85, 0.8
)

// An annealer makes annealed draws. The items of their [weighted] are z, the component and the spread, [rank + 2].
type annealer struct {
	*weigher
	start     *programs.Distribution // without a density for a correction
	ofStart   *students.Drawer
	startMass float64 // the logarithm of the integral of g over the coordinates
	kernel    samplers.HMC
	accept    float64 // the target of its step sizes
	lastT     float32 // 1, unless the draws end before the blend
	together  int     // draws
}

// prepareAnnealer gives the weigher an annealer that makes about so many draws at a time.
func (w *weigher) prepareAnnealer(ctx context.Context, draws int) {
	a := &annealer{weigher: w, kernel: samplers.HMC{Leapfrogs: leapfrogs}, accept: targetAccept, lastT: 1, together: limitRows(ctx, draws)}
	if w.annealer = a; w.IsCorrection {
		a.start, a.ofStart, a.startMass = programs.NewDistribution("start", nil), w.drawer(), w.logMass
		a.kernel.Leapfrogs, a.accept = leapfrogsOfCorrection, acceptOfCorrection
		return
	}
	a.start, a.ofStart = programs.NewDistribution("start", w.Start), students.NewNormalDrawer(w.Start)
}

// spaceMove returns the share of the way at which a move of so many is made. V varies most at the start, where the draws lie far from the
// ridges of the network.
func spaceMove(move, moves int) float64 {
	done := min(1, float64(move+1)/float64(moves))
	return done * math.Sqrt(done)
}

// adaptStep returns the step size after a move with a mean chance of acceptance; for a step size of 0, the first one.
func (a *annealer) adaptStep(stepSize, accepted float64) float64 {
	if stepSize == 0 {
		return min(maxStepSize, math.Pow(float64(a.ofStart.Rank()), -0.25))
	}
	return min(maxStepSize, stepSize*math.Exp(accepted-a.accept))
}

// measureAnnealed measures Z by annealed draws, and returns their pool for n samples; nil if they cannot be trusted.
func (w *weigher) measureAnnealed(ctx context.Context, n int) (*pool, error) {
	// A share of goodShare of the draws should be effective. Beyond manyMoves, more draws gain as much as more moves.
	const goodShare, poorShare, manyMoves = 0.35, 0.15, 128
	w.prepareAnnealer(ctx, minRows)
	if w.IsCorrection {
		return w.measureCorrection(ctx, n)
	}
	for moves := minMoves; moves <= maxMoves; moves *= 2 {
		stepSizes := make([]float32, moves)
		pilot, err := w.annealer.draw(ctx, stepSizes, true)
		if err != nil {
			return nil, err
		}
		share := importance.Normalise(pilot.logWeights).ESS / float64(pilot.draws)
		if share < poorShare && moves == minMoves {
			moves *= 2 // Twice as many would not do either.
			continue
		}
		if share < poorShare || share < goodShare && moves < manyMoves {
			continue
		}
		p := w.newPool(Findings{Method: Method{StepSizes: stepSizes}}, n)
		hasHeavyTail, err := w.measureInStages(ctx, p, int(MinESS/share))
		if err != nil || effort.Trusts(p.sample.ESS(), hasHeavyTail) {
			p.LogZError = math.Hypot(p.LogZError, hiddenDrift) // Moves that mix slowly leave rare weights that so few draws do not show.
			return p, err
		}
	}
	return nil, nil
}

// measureInStages measures Z by annealed draws, of which a pilot expects so many to reach MinESS. Cheap draws get a margin at once, since a
// pilot overrates its ESS. Costly ones get it only if they need it.
func (w *weigher) measureInStages(ctx context.Context, p *pool, expected int) (hasHeavyTail bool, err error) {
	const maxCheapWork = 96 * 128 // moves times coordinates
	if len(p.StepSizes)*w.Start.Dim() > maxCheapWork {
		if hasHeavyTail, err = w.measureStage(ctx, p, expected); err != nil || effort.Trusts(p.sample.ESS(), hasHeavyTail) {
			return hasHeavyTail, err
		}
	}
	if hasHeavyTail, err = w.measureStage(ctx, p, expected*3/2); err != nil || hasHeavyTail || p.sample.ESS() >= MinESS {
		return hasHeavyTail, err
	}
	return w.measureStage(ctx, p, 2*p.draws)
}

// draw anneals some draws, with a move for each step size. A pilot adapts and writes these instead, so its weights are not exact.
func (a *annealer) draw(ctx context.Context, stepSizes []float32, isPilot bool) (*weighted, error) {
	return a.drawFrom(ctx, a.chooseComponents(a.ofStart, a.together), stepSizes, isPilot)
}

// drawFrom is [annealer.draw] for groups with these components.
func (a *annealer) drawFrom(ctx context.Context, components []int32, stepSizes []float32, isPilot bool) (*weighted, error) {
	at := func(move int) float32 { return a.lastT * float32(spaceMove(move, len(stepSizes))) }
	spreads := a.ofStart.DrawSpreads(a.stream, components)
	b, err := a.beginBatch(components, spreads, nil, at(0))
	if err != nil {
		return nil, err
	}
	defer b.close()
	rank := a.ofStart.Rank()
	adapted := a.adaptStep(0, 0)
	for move := range stepSizes {
		if isPilot {
			stepSizes[move] = float32(adapted)
		}
		accepted, err := b.move(ctx, at(move), at(move+1), stepSizes[move])
		if err != nil {
			return nil, err
		}
		adapted = a.adaptStep(adapted, accepted)
	}
	out, err := b.weigh()
	if err != nil {
		return nil, err
	}
	a.addOwnFactors(out, components)
	out.coordinates = slices.Concat(out.items...)
	z, err := backend.Read[float32](b.z)
	if err != nil {
		return nil, err
	}
	if spreads, err = backend.Read[float32](b.spreads); err != nil {
		return nil, err
	}
	for i := range out.items {
		out.items[i] = slices.Concat(z[i*rank:][:rank], []float32{float32(components[i/students.GroupSize]), spreads[i]})
	}
	return out, nil
}

// separate returns the coordinates [n][rank] of resampled items after some further moves, so that the copies of a heavy draw part. These
// moves keep the last density of the annealing. One more Metropolis test of their end, by the factor (q/g)^(1−β), makes them keep the blend.
func (a *annealer) separate(ctx context.Context, items [][]float32, stepSizes []float32) (coordinates [][]float32, err error) {
	rank := a.ofStart.Rank()
	members := make([][]int, a.ofStart.Components())
	for i, item := range items {
		members[int(item[rank])] = append(members[int(item[rank])], i)
	}
	var order []int // of the items in groups of one component. A gap repeats the item before it.
	for _, some := range members {
		order = fillUp(append(order, some...), students.GroupSize)
	}
	coordinates = make([][]float32, len(items))
	for rows := range slices.Chunk(fillUp(order, a.together), a.together) {
		var components []int32
		var z, spreads []float32
		for at, i := range rows {
			if z, spreads = append(z, items[i][:rank]...), append(spreads, items[i][rank+1]); at%students.GroupSize == 0 {
				components = append(components, int32(items[i][rank]))
			}
		}
		before, after, err := a.moveOn(ctx, components, spreads, z, stepSizes)
		if err != nil {
			return nil, err
		}
		for at, i := range rows {
			if coordinates[i] = before.items[at]; math.Log(a.stream.Float64()) < after.logWeights[at]-before.logWeights[at] {
				coordinates[i] = after.items[at]
			}
		}
	}
	return coordinates, nil
}

// fillUp repeats the last of some indices until their number is a multiple of a size.
func fillUp(indices []int, size int) []int {
	for len(indices)%size != 0 {
		indices = append(indices, indices[len(indices)-1])
	}
	return indices
}

// moveOn weighs a batch at t = 1 before and after an eighth of the moves of an annealing with some step sizes.
func (a *annealer) moveOn(ctx context.Context, components []int32, spreads, z, stepSizes []float32) (before, after *weighted, err error) {
	b, err := a.beginBatch(components, spreads, z, 0)
	if err != nil {
		return nil, nil, err
	}
	defer b.close()
	if before, err = b.weigh(); err != nil {
		return nil, nil, err
	}
	for range len(stepSizes) / 8 {
		if _, err := b.move(ctx, 1, 1, stepSizes[len(stepSizes)-1]); err != nil {
			return nil, nil, err
		}
	}
	after, err = b.weigh()
	return before, after, err
}

// A batch is some draws on the device. Its owner closes it.
type batch struct {
	*annealer
	on         programs.Device
	shared     []programs.Input // of all its programs
	components []int32          // of its groups
	// z, the gradient of V and the momentum are [n, rank], the spreads [n, 1], V and the log weights [n].
	z, v, slope, momentum, spreads, logWeights *tensors.Tensor
}

// beginBatch returns draws at z [n·rank], or new ones for nil, with their weights at a t.
func (a *annealer) beginBatch(components []int32, spreads, z []float32, t float32) (*batch, error) {
	b := &batch{annealer: a, components: components, shared: append(a.bringGroups(components), a.start.Inputs()...)}
	from := a.drawKey()
	if z != nil {
		from = programs.Brought("z", z, a.together, a.ofStart.Rank())
	}
	begin := b.newProgram("begin annealing", a.buildStart, from, bringSpreads(spreads), programs.Brought("t", []float32{t}, 1))
	b.on = a.device.ForChains(begin)
	out, err := b.on.Run(begin)
	if err != nil {
		return nil, err
	}
	b.z, b.v, b.slope, b.spreads, b.logWeights = out[0], out[1], out[2], out[3], out[4]
	if rank := a.ofStart.Rank(); a.IsCorrection {
		b.momentum = tensors.FromFlatDataAndDimensions(backend.To32(a.stream.Normals(a.together*rank)), a.together, rank)
	}
	return b, nil
}

func (b *batch) close() { backend.Release(b.z, b.v, b.slope, b.momentum, b.spreads, b.logWeights) }

func (b *batch) newProgram(name string, build func(programs.Nodes) []*Node, in ...programs.Input) programs.Program {
	return programs.New(name, b.source, slices.Concat(b.shared, in), build)
}

// move makes one move at t, takes the weights on to the next t, and returns the mean chance of acceptance.
func (b *batch) move(ctx context.Context, t, next, stepSize float32) (accepted float64, err error) {
	own := []programs.Input{programs.Kept("spreads", &b.spreads)}
	if b.IsCorrection {
		own = []programs.Input{programs.State("spreads", &b.spreads), programs.State("momentum", &b.momentum),
			programs.Brought("spread_noise", b.large.DrawSpreadNoise(b.stream, b.components), b.together, 2)}
	}
	out, err := b.on.Read(b.newProgram("anneal", b.buildMove, append(own, programs.State("z", &b.z), programs.State("v", &b.v), programs.State("slope", &b.slope),
		programs.State("weights", &b.logWeights), b.drawKey(), programs.Brought("settings", []float32{t, next - t, stepSize}, 3))...))
	if err != nil {
		return 0, err
	}
	return float64(out[0]), ctx.Err()
}

// weigh returns the coordinates of the draws, and their weights with the factor that leads from t = 1 to the blend.
func (b *batch) weigh() (*weighted, error) {
	table, err := b.on.Read(b.newProgram("weigh annealed draws", b.buildEnd, programs.Kept("z", &b.z), programs.Kept("spreads", &b.spreads), programs.Kept("weights", &b.logWeights)))
	if err != nil {
		return nil, err
	}
	return b.readTable(table, b.together, b.startMass)
}

// buildCoordinates builds those of draws [n, rank] from their z.
func (a *annealer) buildCoordinates(n programs.Nodes, z *Node) *Node {
	return a.ofStart.Colour(Mul(z, n["spreads"]), n["components"])
}

// buildTarget builds the density of z at a t, [1]. Its gradient takes the draw's own component for g, which spares most of the products. The
// Metropolis test has the true value, so the moves stay exact.
func (a *annealer) buildTarget(n programs.Nodes, t *Node) samplers.Target {
	network := models.At(a.Network, n.Weights(a.Network))
	logNormal := func(z *Node) *Node { return MulScalar(ReduceSum(Square(z), 1), -0.5) }
	v := func(z *Node) *Node {
		u, own := a.buildCoordinates(n, z), logNormal(z)
		x := a.Coordinates.BuildEmbed(u)
		if a.IsCorrection {
			return a.Bounds.Bar(x, MulScalar(network(x), -a.Beta))
		}
		logStart := Add(own, StopGradient(Sub(a.start.In(n).LogDensity(u), own)))
		return a.Bounds.Bar(x, MulScalar(Add(network(x), logStart), -a.Beta))
	}
	return samplers.Target{Path: samplers.Path{LogRef: logNormal, V: v}, Beta: BroadcastToDims(t, a.together)}
}

// buildStart builds z, V with its gradient, the spreads and the log weights at the first t.
func (a *annealer) buildStart(n programs.Nodes) []*Node {
	z, rank := n["z"], a.ofStart.Rank()
	if z == nil {
		z = samplers.NewSource(n["key"], dtypes.Float32, samplers.NormalCount(a.together, rank)).Normal(a.together, rank)
	}
	p := a.buildTarget(n, OnesLike(n["t"])).At(z)
	return []*Node{z, p.V, Add(p.Grad, z), Identity(n["spreads"]), Mul(p.V, n["t"])}
}

// buildMove builds one move, and the weights at the next t. Its result is the mean chance of acceptance.
func (a *annealer) buildMove(n programs.Nodes) []*Node {
	setting := func(i int) *Node { return Slice(n["settings"], AxisElem(i)) }
	t, toNext, stepSize := setting(0), setting(1), setting(2)
	kernel, target, rank := a.kernel, a.buildTarget(n, t), a.ofStart.Rank()
	random := samplers.NewSource(n["key"], dtypes.Float32, samplers.StepCount(kernel, a.together, rank)+a.together)
	noise := random.Step(kernel, a.together, rank)
	if a.IsCorrection {
		growth := students.BuildSpreadGrowth(n["z"], n["spreads"], n["spread_noise"])
		n["spreads"], n["z"], n["slope"] = Mul(n["spreads"], growth), Div(n["z"], growth), Mul(n["slope"], growth)
		noise.Z = Add(MulScalar(n["momentum"], keptMomentum), MulScalar(noise.Z, math.Sqrt(1-keptMomentum*keptMomentum)))
	}
	z, wideT := n["z"], Reshape(t, 1, 1)
	p := samplers.Point{X: z, V: n["v"], LogP: Add(target.LogRef(z), Mul(t, n["v"])), Grad: Sub(Mul(wideT, n["slope"]), z)}
	p, info := kernel.Step(target, p, Mul(stepSize, AddScalar(random.Uniform(a.together), 0.5)), noise) // Components want different steps.
	n["z"], n["v"], n["slope"] = p.X, p.V, Div(Add(p.Grad, p.X), wideT)
	if a.IsCorrection {
		isAccepted := GreaterThan(BroadcastToShape(ExpandAxes(info.Accept, -1), z.Shape()), ZerosLike(z))
		n["momentum"] = Where(isAccepted, info.ProposalP, Neg(noise.Z))
	}
	n["weights"] = Add(n["weights"], Mul(toNext, p.V))
	chance := Where(IsFinite(info.AcceptProb), info.AcceptProb, ZerosLike(info.AcceptProb))
	return []*Node{programs.Vector(ReduceAllMean(chance))}
}

// buildEnd builds the table of [weigher.readTable].
func (a *annealer) buildEnd(n programs.Nodes) []*Node {
	u := a.buildCoordinates(n, n["z"])
	if a.IsCorrection {
		return []*Node{buildTable(u, n["weights"], n["weights"])}
	}
	logRatio := Sub(a.inBlend.LogDensity(a.Coordinates.BuildEmbed(u)), a.start.In(n).LogDensity(u))
	logWeights := Add(n["weights"], MulScalar(logRatio, 1-a.Beta))
	return []*Node{buildTable(u, logWeights, logWeights)}
}
