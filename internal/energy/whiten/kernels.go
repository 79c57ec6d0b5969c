package whiten

import (
	"math"
	"slices"

	"github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file finds the first convolution of a network of images, or its embedding of patches. All pixels share such a kernel, so it gets one
// mean and one scale for all. On an image of one shade it is a dense layer, except at the taps that reach into the padding.

// Pixels has the mean and the standard deviation of all numbers of some images.
type Pixels struct{ Mean, Std float64 }

// PoolPixels returns those of images whose pixels have the moments q, rounded to float32.
func PoolPixels(q models.Gaussian) Pixels {
	mean, between := stat.PopMeanStdDev(q.Mean, nil)
	rounded := backend.Single([]float64{mean, math.Hypot(between, measureRMS(q.Std))})
	return Pixels{rounded[0], rounded[1]}
}

// FindKernel returns the kernel that reads images with such pixels, as one layer; nil if the network has none, or if it is frozen,
// normalised or without a bias. An error says that Go cannot evaluate the network.
func FindKernel(network models.Energy, pixels Pixels) (Layers, error) {
	shades := &flat.Spread{Centre: []float64{pixels.Mean}, Width: []float64{pixels.Std}}
	found, err := probeTwice(shaded{network}, shades, findKernelAt)
	if err != nil || found == nil {
		return nil, err
	}
	l := &found[0]
	l.pixels = &pixels
	l.outputs, err = l.findOutputs(network)
	return found, err
}

// shaded is a network as a function of one number, the shade of all pixels.
type shaded struct{ network models.Energy }

func (shaded) Dim() int                 { return 1 }
func (s shaded) Params() []models.Param { return s.network.Params() }

func (s shaded) Energy(shade *graph.Node, weights []*graph.Node) *graph.Node {
	return s.network.Energy(graph.BroadcastToDims(shade, shade.Shape().Dim(0), s.network.Dim()), weights)
}

// findKernelAt returns the first parameter of a [shaded] network that is a kernel, with its units along the first or the last axis.
func findKernelAt(network models.Energy, shades *flat.Spread) (Layers, error) {
	at, err := probeNetwork(network, shades)
	if err != nil {
		return nil, err
	}
	for weight, p := range network.Params() {
		if len(p.Shape) < 2 || p.Size() == 0 {
			continue
		}
		for side, units := range []int{p.Shape[0], p.Shape[len(p.Shape)-1]} {
			for bias, gradient := range at[0].gradients {
				l := Layer{weight: weight, bias: bias, units: units, inputs: p.Size() / units, transposed: side == 1}
				if bias != weight && len(gradient) == units && l.fitTaps(at) {
					l.stopped = l.findIdleUnits(at)
					return Layers{l}, nil
				}
			}
		}
	}
	return nil, nil
}

// fitTaps sets scale and shift, and reports whether some taps read the shade by an affine map, and none by another one.
func (l *Layer) fitTaps(at []probe) bool {
	for tap := range l.inputs {
		shades, inputs := l.recoverTap(tap, at)
		if inputs == nil || floats.Max(inputs)-floats.Min(inputs) <= tolerance*math.Abs(inputs[0]) { // Padding, or a constant channel.
			continue
		}
		shift, scale := stat.LinearRegression(shades, inputs, nil, false)
		if !(1-stat.RSquared(shades, inputs, nil, shift, scale) < tolerance*tolerance) {
			return false
		}
		if floats.EqualApprox(shades, inputs, tolerance) {
			shift, scale = 0, 1
		}
		if l.scale == nil {
			l.scale, l.shift = slices.Repeat([]float64{scale}, l.inputs), slices.Repeat([]float64{shift}, l.inputs)
		}
	}
	return l.scale != nil
}

// recoverTap returns the shade of each probe and the input u of a tap, if the gradient for its weights is always u times that for the
// bias; else nil.
func (l Layer) recoverTap(tap int, at []probe) (shades, inputs []float64) {
	column := make([]float64, l.units)
	for _, p := range at {
		for unit := range column {
			column[unit] = p.gradients[l.weight][l.index(unit, tap)]
		}
		delta, size := p.gradients[l.bias], floats.Norm(column, 2)
		u := floats.Dot(column, delta) / floats.Dot(delta, delta)
		if floats.AddScaled(column, -u, delta); !(floats.Norm(column, 2) <= tolerance*size) {
			return nil, nil
		}
		shades, inputs = append(shades, p.state[0]), append(inputs, u)
	}
	return shades, inputs
}

// findOutputs returns the last matrix and bias of an energy x·f(x), which has the units of x once more; nil for another energy. They make
// up for larger pixels together with the kernel.
func (l Layer) findOutputs(network models.Energy) ([]int, error) {
	const states, weightNoise, factor = 4, 0.05, 2
	n := len(network.Params())
	outputs := []int{n - 2, n - 1}
	if slices.Contains(outputs, l.weight) || slices.Contains(outputs, l.bias) {
		return nil, nil
	}
	random := rng.New(0, rng.InitParams, 0, 3)
	theta, x := models.InitParams(network, 0), random.Normals(states*network.Dim())
	floats.AddScaled(theta, weightNoise, random.Normals(len(theta)))
	before, err := flat.Evaluate(network, theta, x)
	if err != nil {
		return nil, err
	}
	floats.Scale(factor, x)
	for _, i := range []int{l.weight, n - 2, n - 1} {
		floats.Scale(1.0/factor, splitParams(network, theta)[i])
	}
	after, err := flat.Evaluate(network, theta, x)
	if err != nil || !(floats.Distance(before, after, 2) < tolerance*floats.Norm(before, 2)) {
		return nil, err
	}
	return outputs, nil
}

// measureKernelMismatch is [Layers.MeasureMismatch] of a kernel, for independent pixels. Most patches of an image may be blank. The
// result is weighted, since a kernel already learns worse at twice its size.
func (l Layer) measureKernelMismatch(params [][]float64) float64 {
	const weight = MaxMismatch / 2.0
	mean, std := l.scale[0]*l.pixels.Mean+l.shift[0], math.Abs(l.scale[0])*l.pixels.Std
	means := slices.Clone(params[l.bias])
	for unit := range means {
		means[unit] += mean * floats.Sum(l.readRow(params, unit))
	}
	size := math.Hypot(measureRMS(means), std*floats.Norm(l.measureColumns(params), 2))
	return weight * max(l.compareWithDesign(params, size), math.Sqrt(l.measureInsensitivity(params, slices.Repeat([]float64{l.pixels.Std}, l.inputs))))
}

// HasKernel reports whether one of the layers is from [FindKernel].
func (ls Layers) HasKernel() bool {
	return slices.ContainsFunc(ls, func(l Layer) bool { return l.pixels != nil })
}

// PrefersImages reports whether a network with the weights theta gives some images [n·dim] clearly lower energies than normal draws with their
// mean and covariance. Only a trained one does: random kernels respond to the contrast, which is the same in both. An error says that Go
// cannot evaluate the network.
func PrefersImages(network models.Energy, theta, images []float64) (bool, error) {
	const maxImages, minAUROC = 32, 0.85
	dim, random := network.Dim(), rng.New(0, rng.InitParams, 0, 4)
	n := len(images) / dim
	compared := min(n, maxImages)
	states := slices.Clone(rng.Evenly(images, dim, compared))
	for range compared {
		shares, draw := random.Normals(n), make([]float64, dim)
		floats.Scale(1/math.Sqrt(float64(n)), shares)
		floats.AddConst((1-floats.Sum(shares))/float64(n), shares)
		for i, share := range shares {
			floats.AddScaled(draw, share, images[i*dim:][:dim])
		}
		states = append(states, draw...)
	}
	energies, err := flat.Evaluate(network, theta, states)
	if err != nil {
		return false, err
	}
	lower := 0
	for _, ofImage := range energies[:compared] {
		for _, ofDraw := range energies[compared:] {
			if ofImage < ofDraw {
				lower++
			}
		}
	}
	return float64(lower) > minAUROC*float64(compared*compared), nil
}
