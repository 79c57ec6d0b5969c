package flat

import (
	"context"
	"math"
	"slices"

	"github.com/gomlx/gomlx/pkg/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/internal/compute/domain"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/programs"
)

const (
	pointsPerDim = 8
	// weightNoise keeps a weight that starts at 0 from hiding the layers before it.
	weightNoise = 0.05
	// minShare of a gradient's norm is some times the rounding error of float32.
	minShare = 2e-6
	// At far times the usual points, all units of a tanh layer are saturated.
	far = 1e6
)

// Confines reports whether a network can hold its chains by itself on a base with a radius, which is 0 if rows fill the base. Linear, translation-invariant and tanh networks
// cannot, and their samples would fill the base. An error says that Go cannot evaluate the network.
func Confines(network models.Energy, radius float64) (bool, error) {
	dim, random := network.Dim(), rng.New(0, rng.InitParams, 0, 1)
	theta, n := noisyWeights(network, random), pointsPerDim*dim
	points := make([]float64, 2*n*dim)
	for i := range n * dim {
		points[i] = random.Normal()
		points[n*dim+i] = far * points[i]
	}
	all, err := gradientsAt(network, theta, points)
	if err != nil {
		return false, err
	}
	gradients := slices.Collect(slices.Chunk(all, dim))
	return varyInEveryDirection(gradients[:n]) && growsEnough(medianRatio(gradients[n:], gradients[:n]), dim, radius), nil
}

// varyInEveryDirection reports whether the differences of pairs of gradients have full rank.
func varyInEveryDirection(gradients [][]float64) bool {
	pairs, dim := len(gradients)/2, len(gradients[0])
	changes := mat.NewDense(pairs, dim, nil)
	for i := range pairs {
		a, b := gradients[2*i], gradients[2*i+1]
		if size := floats.Norm(a, 2) + floats.Norm(b, 2); size > 0 && !math.IsInf(size, 1) {
			floats.Scale(1/size, floats.SubTo(changes.RawRowView(i), a, b))
		}
	}
	var svd mat.SVD
	return svd.Factorize(changes, mat.SVDNone) && svd.Values(nil)[dim-1] > minShare*math.Sqrt(float64(pairs))
}

// medianRatio returns that of the norms of pairs of gradients.
func medianRatio(distant, near [][]float64) float64 {
	ratios := make([]float64, len(near))
	for i := range near {
		ratios[i] = floats.Norm(distant[i], 2) / floats.Norm(near[i], 2)
	}
	return median(ratios)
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
		if b.radiusOf(row) > normalRadius(dim) {
			distant++
		}
	}
	return float64(distant) > minShare*float64(n)
}

// gradientsAt returns ∇f [n·dim] at points [n·dim].
func gradientsAt(network models.Energy, theta, points []float64) (gradients []float64, err error) {
	err = onGo(network, theta, func(at evaluator, _ *backend.Backend) error {
		_, gradients, err = at(points)
		return err
	})
	return gradients, err
}

// evaluator returns the energies [n] and the gradients [n·dim] at points [n·dim].
type evaluator = func(points []float64) (energies, gradients []float64, err error)

// onGo calls use with a network on the Go backend, which needs no plugin, and gives the same answer on every machine.
func onGo(network models.Energy, theta []float64, use func(evaluator, *backend.Backend) error) error {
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

// noisyWeights returns the first weights of a network, moved at random.
func noisyWeights(network models.Energy, random *rng.Stream) []float64 {
	theta := models.InitParams(network, 0)
	for i := range theta {
		theta[i] += weightNoise * random.Normal()
	}
	return theta
}

// Periods returns [domain.Periods] of a network at rows [n·dim]. An error says that Go cannot evaluate the network.
func Periods(network models.Energy, rows []float64) (periods []float64, err error) {
	err = onGo(network, noisyWeights(network, rng.New(0, rng.InitParams, 0, 1)), func(at evaluator, _ *backend.Backend) error {
		periods, err = domain.Periods(rows, network.Dim(), at)
		return err
	})
	return periods, err
}

// IsStructured reports whether a network is a formula, or applies its layers to many parts of a state, such as pairs of particles. A formula
// has few coefficients, or is at most quadratic in these or in the state. An MLP is neither. An error says that Go cannot evaluate the network.
func IsStructured(network models.Energy) (is bool, err error) {
	const narrowestLayer, minUses = 8, 4
	weights := models.NumParams(network)
	if weights < narrowestLayer*network.Dim() {
		return true, nil
	}
	err = onGo(network, make([]float64, weights), func(_ evaluator, b *backend.Backend) error {
		work, err := models.MultiplyAdds(b, network)
		is = work >= minUses*weights
		return err
	})
	if is || err != nil {
		return is, err
	}
	return isQuadratic(network)
}

// isQuadratic reports whether an energy is a polynomial of at most the second degree in its states, as that of a Gaussian is, or in its weights,
// as that of an exponential family is. It takes third differences along random lines.
func isQuadratic(network models.Energy) (bool, error) {
	const (
		lines     = 8
		tolerance = 1e-4 // of the first differences
	)
	random := rng.New(0, rng.InitParams, 0, 1)
	var points []float64
	starts := random.Normals(lines * network.Dim())
	direction := random.Normals(len(starts))
	factors := []float64{1, -3, 3, -1}
	for range factors {
		points = append(points, starts...)
		floats.Add(starts, direction)
	}
	theta := noisyWeights(network, random)
	change := random.Normals(len(theta))
	var alongStates, alongWeights []float64
	for range factors {
		energies, err := Evaluate(network, theta, points)
		if err != nil {
			return false, err
		}
		alongStates = energies
		alongWeights = append(alongWeights, energies[:lines]...)
		floats.AddScaled(theta, 2*weightNoise, change)
	}
	return slices.ContainsFunc([][]float64{alongStates, alongWeights}, func(energies []float64) bool {
		third := make([]float64, lines)
		for k, factor := range factors {
			floats.AddScaled(third, factor, energies[k*lines:][:lines])
		}
		return floats.Norm(third, 2) < tolerance*floats.Distance(energies[:lines], energies[len(energies)-lines:], 2)
	}), nil
}

// Steepness returns by how many nats the median energy of points [n·dim] lies above that of rows [m·dim], under the first weights of a network.
// It is huge if the energy has hard cores, in which the points lie. An error says that Go cannot evaluate the network.
func Steepness(network models.Energy, rows, points []float64) (nats float64, err error) {
	energies, err := Evaluate(network, models.InitParams(network, 0), slices.Concat(rows, points))
	if err != nil {
		return 0, err
	}
	n := len(rows) / network.Dim()
	return median(energies[n:]) - median(energies[:n]), nil
}

// Evaluate returns the energies [n] of points [n·dim] under the weights theta. An error says that Go cannot evaluate the network.
func Evaluate(network models.Energy, theta, points []float64) (energies []float64, err error) {
	err = onGo(network, theta, func(at evaluator, _ *backend.Backend) error {
		energies, _, err = at(points)
		return err
	})
	return energies, err
}

// WeightProbe has the energy of a state [dim], and its gradient for the weights, [P].
type WeightProbe struct {
	State, Gradient []float64
	Energy          float64
}

// ProbeWeights evaluates a network at n standard normal states, under weights theta [P] near its first ones. An error says that Go cannot
// evaluate the network.
func ProbeWeights(network models.Energy, n int) (theta []float64, probes []WeightProbe, err error) {
	random := rng.New(0, rng.InitParams, 0, 1)
	theta = noisyWeights(network, random)
	differentiate := func(in programs.Nodes) []*graph.Node {
		weights := models.Unpack(network, in["theta"])
		energy := graph.ReduceAllSum(network.Energy(in["x"], weights))
		parts := []*graph.Node{programs.Vector(energy)}
		for _, gradient := range graph.Gradient(energy, weights...) {
			parts = append(parts, graph.Reshape(gradient, gradient.Shape().Size()))
		}
		return []*graph.Node{graph.Concatenate(parts, 0)}
	}
	err = onGo(network, theta, func(_ evaluator, b *backend.Backend) error {
		cache := &programs.Cache{}
		defer cache.Close()
		device := programs.On(b, cache)
		for range n {
			state := backend.Single(random.Normals(network.Dim()))
			in := []programs.Input{programs.Brought("theta", backend.To32(theta), len(theta)), programs.Brought("x", backend.To32(state), 1, len(state))}
			out, err := device.Read(programs.New("probe", device.Of(), in, differentiate))
			if err != nil {
				return err
			}
			probes = append(probes, WeightProbe{State: state, Energy: float64(out[0]), Gradient: backend.To64(out[1:])})
		}
		return nil
	})
	return theta, probes, err
}

func median(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }
