package flat

import (
	"context"
	"math"
	"slices"

	"github.com/gomlx/gomlx/core/autodiff"
	"github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

const (
	pointsPerDim = 8
	// The time of a test of all directions grows with the cube of the dimension, so wider states get a few points.
	maxFullRankDim, pointsOfWideStates = 512, 64
	// weightNoise keeps a weight that starts at 0 from hiding the layers before it.
	weightNoise = 0.05
	// minShare of a gradient's norm is some times the rounding error of float32.
	minShare = 2e-6
	// At far times the usual points, all units of a tanh layer are saturated.
	far = 1e6
)

// Confines reports whether a network can hold its chains by itself on a base with a radius, which is 0 if rows fill the base. Linear,
// translation-invariant and tanh networks cannot, and their samples would fill the base. The spread of the rows and their subspace may be nil.
// An error says that Go cannot evaluate the network.
func Confines(network models.Energy, rows *Spread, subspace *domain.Domain, radius float64) (confines bool, _ error) {
	largest := minShare // The view in which the gradients vary most decides.
	for _, v := range listViews(network, rows) {
		within := subspace.Within(v, v.unit)
		dim := within.Dim()
		random := rng.New(0, rng.InitParams, 0, 1)
		theta := v.drawWeights(random)
		n := pointsPerDim * dim
		if dim > maxFullRankDim {
			n = pointsOfWideStates
		}
		points := make([]float64, 2*n*dim)
		for i := range n * dim {
			points[i] = random.Normal()
			points[n*dim+i] = far * points[i]
		}
		all, err := gradientsAt(within, theta, points)
		if err != nil {
			return false, err
		}
		gradients := slices.Collect(slices.Chunk(all, dim))
		if variation := measureLeastVariation(gradients[:n], v.unit[:dim]); variation > largest {
			largest = variation
			confines = growsEnough(medianRatio(gradients[n:], gradients[:n]), dim, radius)
		}
	}
	return confines, nil
}

// measureLeastVariation returns by what share of their norm pairs of gradients differ, in the direction in which they differ least. With
// fewer pairs than coordinates, it tries the directions that they span, and the translation of all coordinates, which have units [dim].
func measureLeastVariation(gradients [][]float64, units []float64) float64 {
	pairs, dim := len(gradients)/2, len(gradients[0])
	changes := mat.NewDense(pairs, dim, nil)
	for i := range pairs {
		a, b := gradients[2*i], gradients[2*i+1]
		if size := floats.Norm(a, 2) + floats.Norm(b, 2); size > 0 && !math.IsInf(size, 1) {
			floats.Scale(1/size, floats.SubTo(changes.RawRowView(i), a, b))
		}
	}
	var svd mat.SVD
	if !svd.Factorize(changes, mat.SVDNone) {
		return 0
	}
	translation := floats.DivTo(make([]float64, dim), slices.Repeat([]float64{1}, dim), units)
	var translated mat.VecDense
	translated.MulVec(changes, mat.NewVecDense(dim, translation))
	return min(floats.Min(svd.Values(nil)), translated.Norm(2)/floats.Norm(translation, 2)) / math.Sqrt(float64(pairs))
}

// medianRatio returns that of the norms of pairs of gradients.
func medianRatio(distant, near [][]float64) float64 {
	ratios := make([]float64, len(near))
	for i := range near {
		ratios[i] = floats.Norm(distant[i], 2) / floats.Norm(near[i], 2)
	}
	return stats.Median(ratios)
}

// growsEnough judges an energy by the factor by which its gradient changes from the usual points to the far ones.
func growsEnough(factor float64, dim int, radius float64) bool {
	switch {
	case factor > 1/math.Sqrt(far): // It grows at least linearly, as an MLP does.
		return true
	case factor > minShare/far: // It is bounded, as under a layer norm, so no outlier may have widened the base.
		return hasLightTails(radius, dim)
	}
	return false // It saturates.
}

// hasLightTails reports whether the radius of a base is at most twice that of many normal rows.
func hasLightTails(radius float64, dim int) bool { return radius <= 2*normalRadius(dim) }

// Narrow returns the ellipsoid for a dimension without the room that outliers and heavy tails have added to it.
func (b Base) Narrow(dim int) Base {
	return append(slices.Clone(b[:len(b)-1]), min(b.Radius(), 2*normalRadius(dim)))
}

func normalRadius(dim int) float64 { return math.Sqrt(float64(dim)) + 3 }

// HasHeavyTails reports whether a base of [Fit] is wide because of many of its n rows, and not of single outliers. read writes row i, [dim].
func (b Base) HasHeavyTails(n int, read func(out []float64, i int)) bool {
	const minShare = 0.002
	dim := len(b) / 2
	if hasLightTails(b.Radius(), dim) {
		return false
	}
	distant, row := 0, make([]float64, dim)
	for i := range n {
		read(row, i)
		if b.RadiusOf(row) > normalRadius(dim) {
			distant++
		}
	}
	return float64(distant) > minShare*float64(n)
}

// gradientsAt returns ∇f [n·dim] at points [n·dim].
func gradientsAt(network models.Energy, theta, points []float64) (gradients []float64, err error) {
	err = Probe(network, theta, func(at Evaluator) error {
		_, gradients, err = at(points)
		return err
	})
	return gradients, err
}

// Evaluator returns the energies [n] and the gradients [n·dim] at points [n·dim].
type Evaluator = func(points []float64) (energies, gradients []float64, err error)

// Probe calls use with a network under the weights theta. An error says that Go cannot evaluate the network, or is that of use.
func Probe(network models.Energy, theta []float64, use func(Evaluator) error) error {
	return onGo(network, theta, func(at Evaluator, _ *backend.Backend) error { return use(at) })
}

// NeedsXLA reports whether the Go backend lacks an operation or a type of a network, so that it cannot evaluate it under any weights. That
// backend has no common error for these, so the network is tried at one point. A backend that does not open says nothing about it.
func NeedsXLA(network models.Energy) bool {
	isOpen := false
	err := Probe(network, make([]float64, models.NumParams(network)), func(at Evaluator) error {
		isOpen = true
		_, _, err := at(make([]float64, network.Dim()))
		return err
	})
	return isOpen && err != nil
}

// onGo calls use with a network on the Go backend, which needs no plugin, and gives the same answer on every machine.
func onGo(network models.Energy, theta []float64, use func(Evaluator, *backend.Backend) error) error {
	const rowsPerCall = 32
	ctx, cfg := context.Background(), backend.DefaultConfig()
	cfg.Kind = backend.Go
	b, err := backend.Open(ctx, cfg, backend.Options{})
	if err != nil {
		return err
	}
	defer b.Close()
	cache := &programs.Cache{}
	defer cache.Close()
	device, inputs := programs.On(b, cache), []programs.Input{programs.Brought("theta", backend.To32(theta), len(theta))}
	return use(func(points []float64) ([]float64, []float64, error) {
		return programs.AtPoints[float32](ctx, device, device.Of(), inputs, points, rowsPerCall, network.Dim(),
			func(n programs.Nodes, rows *graph.Node) []*graph.Node {
				energy, gradient := models.EnergyAndGrad(models.At(network, models.Unpack(network, n["theta"])), rows)
				return []*graph.Node{energy, gradient}
			})
	}, b)
}

// RowsOfIgnored are enough for [FindIgnored].
const RowsOfIgnored = 32

// FindIgnored returns [domain.FindIgnored] of a network at rows [n·dim], under weights near its first ones, since a layer may start at 0. An
// error says that Go cannot evaluate the network.
func FindIgnored(network models.Energy, rows []float64) (*domain.Domain, error) {
	random, moved := rng.New(0, rng.InitParams, 0, 1), slices.Clone(rows)
	for row := range slices.Chunk(moved, network.Dim()) { // At centred rows, a bowl around their centre has no slope across them either.
		floats.AddConst(random.Normal()*(floats.Max(row)-floats.Min(row)), row)
	}
	gradients, err := gradientsAt(network, newView(network, nil).drawWeights(random), moved)
	if err != nil {
		return nil, err
	}
	return domain.FindIgnored(rows, gradients, network.Dim()), nil
}

// Periods returns [domain.Periods] of a network at rows [n·dim]. An error says that Go cannot evaluate the network.
func Periods(network models.Energy, rows []float64) (periods []float64, err error) {
	err = Probe(network, newView(network, nil).drawWeights(rng.New(0, rng.InitParams, 0, 1)), func(at Evaluator) error {
		periods, err = domain.Periods(rows, network.Dim(), at)
		return err
	})
	return periods, err
}

// IsStructured reports whether a network is a formula, or applies its layers to many parts of a state, such as pairs of particles. A formula
// has few coefficients, or is at most quadratic in these or in the state. An MLP is neither. The spread of the rows may be nil. An error
// says that Go cannot evaluate the network.
func IsStructured(network models.Energy, rows *Spread) (is bool, err error) {
	const narrowestLayer, minUses = 8, 4
	weights := models.NumParams(network)
	if weights < narrowestLayer*network.Dim() {
		return true, nil
	}
	err = onGo(network, make([]float64, weights), func(_ Evaluator, b *backend.Backend) error {
		work, err := models.MultiplyAdds(b, network)
		is = work >= minUses*weights
		return err
	})
	if is || err != nil {
		return is, err
	}
	return isQuadratic(listViews(network, rows))
}

// IsFormula reports whether a network has fewer weights than coordinates, or is at most quadratic in these or in the state. Its arguments and
// errors are those of [IsStructured].
func IsFormula(network models.Energy, rows *Spread) (bool, error) {
	if models.NumParams(network) < network.Dim() {
		return true, nil
	}
	return isQuadratic(listViews(network, rows))
}

// isQuadratic reports whether an energy is a polynomial of at most the second degree in its states, as that of a Gaussian is, or in its weights,
// as that of an exponential family is. It takes third differences along random lines. These must vanish in one view, and in all be no larger
// than rounding explains.
func isQuadratic(views []view) (bool, error) {
	var inStates, inWeights thirdDifferences
	for _, v := range views {
		random := rng.New(0, rng.InitParams, 0, 1)
		var points, alongWeights []float64
		starts := random.Normals(lines * v.Dim())
		direction := random.Normals(len(starts))
		for range pointsOfLine {
			points = append(points, starts...)
			floats.Add(starts, direction)
		}
		theta := v.drawWeights(random)
		change := random.Normals(len(theta))
		for range pointsOfLine {
			energies, err := Evaluate(v, theta, points)
			if err != nil {
				return false, err
			}
			inStates.add(energies, v.measureOffset())
			alongWeights = append(alongWeights, energies[:lines]...)
			floats.AddScaled(theta, 2*weightNoise, change)
		}
		inWeights.add(alongWeights, v.measureOffset())
	}
	return inStates.areZero() || inWeights.areZero(), nil
}

const lines, pointsOfLine = 8, 4

// thirdDifferences collects what some lines show.
type thirdDifferences struct{ vanish, exceedRounding bool }

// add takes the energies [pointsOfLine·lines] at evenly spaced points, whose states are offset of their units from 0.
func (t *thirdDifferences) add(energies []float64, offset float64) {
	const (
		tolerance = 1e-4 // of the first differences
		rounding  = 1e-6 // of a third difference, as a share of the size of its terms
	)
	differences := make([]float64, lines)
	for k, factor := range [pointsOfLine]float64{1, -3, 3, -1} {
		floats.AddScaled(differences, factor, energies[k*lines:][:lines])
	}
	third := floats.Norm(differences, 2)
	first := floats.Distance(energies[:lines], energies[len(energies)-lines:], 2)
	t.vanish = t.vanish || third < tolerance*first
	t.exceedRounding = t.exceedRounding || third > tolerance*first+rounding*(floats.Norm(energies, 2)+offset*first)
}

func (t thirdDifferences) areZero() bool { return t.vanish && !t.exceedRounding }

// Steepness returns by how many nats the median energy of points [n·dim] lies above that of rows [m·dim], under the first weights of a network.
// It is huge if the energy has hard cores, in which the points lie. An error says that Go cannot evaluate the network.
func Steepness(network models.Energy, rows, points []float64) (nats float64, err error) {
	energies, err := Evaluate(network, models.InitParams(network, 0), slices.Concat(rows, points))
	if err != nil {
		return 0, err
	}
	n := len(rows) / network.Dim()
	return stats.Median(energies[n:]) - stats.Median(energies[:n]), nil
}

// Evaluate returns the energies [n] of points [n·dim] under the weights theta. An error says that Go cannot evaluate the network.
func Evaluate(network models.Energy, theta, points []float64) (energies []float64, err error) {
	err = Probe(network, theta, func(at Evaluator) error {
		energies, _, err = at(points)
		return err
	})
	return energies, err
}

// WeightProbe has a state [dim], and the gradient of its energy for the weights, [P].
type WeightProbe struct{ State, Gradient []float64 }

// ProbeWeights evaluates a network at n states with the spread of the rows, or for nil at standard normal ones, under weights near its first
// ones. An error says that Go cannot evaluate the network.
func ProbeWeights(network models.Energy, rows *Spread, n int) (probes []WeightProbe, err error) {
	random := rng.New(0, rng.InitParams, 0, 1)
	v := newView(network, rows)
	theta := v.drawWeights(random)
	differentiate := func(in programs.Nodes) []*graph.Node {
		weights := models.Unpack(network, in["theta"])
		energy := graph.ReduceAllSum(network.Energy(in["x"], weights))
		var parts []*graph.Node
		for _, gradient := range autodiff.Gradient(energy, weights...) {
			parts = append(parts, graph.Reshape(gradient, gradient.Shape().Size()))
		}
		return []*graph.Node{graph.Concatenate(parts, 0)}
	}
	err = onGo(network, theta, func(_ Evaluator, b *backend.Backend) error {
		cache := &programs.Cache{}
		defer cache.Close()
		device := programs.On(b, cache)
		for range n {
			state := backend.Single(v.drawState(random))
			in := []programs.Input{programs.Brought("theta", backend.To32(theta), len(theta)), programs.Brought("x", backend.To32(state), 1, len(state))}
			out, err := device.Read(programs.New("probe", device.Of(), in, differentiate))
			if err != nil {
				return err
			}
			probes = append(probes, WeightProbe{State: state, Gradient: backend.To64(out)})
		}
		return nil
	})
	return probes, err
}
