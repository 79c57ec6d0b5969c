package models

import (
	"errors"
	"math"
	"slices"
	"sync"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// experts is the network that corrects a scale mixture of small images: a field of experts (Roth and Black 2005) on all patches of 3×3 pixels,
// and a product of experts on the whole image. An expert is log(1 + u²) of a linear response u, so it compares contrasts over many orders
// of magnitude. One hidden layer joins the experts of the image, and another one those of each patch with it. f starts at 0.
type experts struct {
	image  [3]int
	bound  float64
	params []Param
	fixed  func() whitening
}

// whitening has the mean image, [dim], and symmetric Wiener filters that whiten what an image and a patch have above their noise.
type whitening struct{ mean, whole, patch []float64 }

// maxExperts is far above the number that improves a model.
const maxExperts = 1 << 12

func (c Config) makeExperts(in Input) (Network, error) {
	var f faults
	image, err := imageOf(c.Image, in.Dim)
	if err == nil && (image[0] < 1 || min(image[1], image[2]) < kernelSize) {
		f.add("image", "%v, want at least one channel of %[2]d × %[2]d pixels", image, kernelSize)
	}
	local, global := *c.HiddenUnits, *c.HiddenDim
	if local < 1 || local > maxExperts {
		f.add("hidden_units", "%d, want 1 to %d", local, maxExperts)
	}
	if global < 1 || global > maxExperts {
		f.add("hidden_dim", "%d, want 1 to %d", global, maxExperts)
	}
	if !(*c.Bound >= 0) || math.IsInf(*c.Bound, 0) {
		f.add("bound", "%g, want a positive number of nats, or 0 for no bound", *c.Bound)
	}
	if err := errors.Join(err, f.err()); err != nil {
		return nil, err
	}
	e := &experts{image: image, bound: *c.Bound, fixed: sync.OnceValue(func() whitening { return whiteningOf(in.Mixture, image) })}
	layer := func(in, out int) linear { return linear{in, out, normalInit(1 / math.Sqrt(float64(in))), zeroInit} }
	filters := layer(taps*image[0], local)
	filters.bias = normalInit(0.3) // so that they tell a pattern from its negative
	e.params = slices.Concat(under("patch_experts", filters), under("image_experts", layer(in.Dim, global)),
		under("image_hidden", layer(global+local, global)), under("context", layer(global, local)), under("patch_hidden", layer(local, local)),
		[]Param{{"place", []int{(image[1] - 2) * (image[2] - 2), local}, zeroInit}}, under("head", zeroLinear(2*local+global, 1)))
	return e, nil
}

// whiteningOf returns the whitening for a scale mixture. Any other one, and nil, leave images as they are.
func whiteningOf(q *NormalMixture, image [3]int) whitening {
	channels, height, width := image[0], image[1], image[2]
	dim, size := channels*height*width, taps*channels
	if q == nil || q.Scales == nil {
		identity := func(n int) []float64 { return mat.DenseCopyOf(mat.NewDiagDense(n, repeat(1, n))).RawMatrix().Data }
		return whitening{make([]float64, dim), identity(dim), identity(size)}
	}
	var whole mat.SymDense
	whole.SymOuterK(1, mat.NewDense(dim, dim, q.Factors[0]))
	patch, at := mat.NewSymDense(size, nil), make([]int, size)
	places := (height - 2) * (width - 2)
	for place := range places {
		for i := range at { // in the order of a kernel: tap by tap, the channel fastest
			tap := i / channels
			at[i] = (i%channels*height+place/(width-2)+tap/kernelSize)*width + place%(width-2) + tap%kernelSize
		}
		var own mat.SymDense
		own.SubsetSym(&whole, at)
		patch.AddSym(patch, &own)
	}
	patch.ScaleSym(1/float64(places), patch)
	return whitening{backend.Single(q.Means[0]), wienerFilter(&whole, q.Scales.Noise), wienerFilter(patch, q.Scales.Noise)}
}

// wienerFilter returns V·diag(√(λ − σ²)/λ)·Vᵀ of a covariance V·diag(λ)·Vᵀ that includes noise σ. Unlike V, it is unique, so weights mean the
// same on every machine.
func wienerFilter(covariance *mat.SymDense, noise float64) []float64 {
	var eigen mat.EigenSym
	var vectors, scaled, filter mat.Dense
	eigen.Factorize(covariance, true) // it converges for finite numbers
	eigen.VectorsTo(&vectors)
	gains := eigen.Values(nil)
	for i, variance := range gains {
		variance = max(variance, noise*noise)
		gains[i] = math.Sqrt(variance-noise*noise) / variance
	}
	scaled.Mul(&vectors, mat.NewDiagDense(len(gains), gains))
	filter.Mul(&scaled, vectors.T())
	return backend.Single(filter.RawMatrix().Data)
}

func (e *experts) Dim() int { return e.image[0] * e.image[1] * e.image[2] }

func (e *experts) Params() []Param { return slices.Clone(e.params) }

func (e *experts) Energy(x *Node, weights []*Node) *Node { return e.Prepare(weights)(x) }

// Prepare multiplies the weights of the experts by the Wiener filters.
func (e *experts) Prepare(weights []*Node) Fn {
	checkWeights("experts", e.params, weights)
	filtered := func(w *Node, filter []float64) *Node {
		n := w.Shape().Dimensions[1]
		return times(w, Reshape(ConstAs(w, filter), n, n))
	}
	fixed := e.fixed()
	kernel, ofImage := Transpose(filtered(weights[0], fixed.patch), 0, 1), []*Node{filtered(weights[2], fixed.whole), weights[3]}
	imageHidden, context, patchHidden, place, head := weights[4:6], weights[6:8], weights[8:10], weights[10], weights[11:]
	channels, height, width := e.image[0], e.image[1], e.image[2]
	places, silu := (height-2)*(width-2), activations["silu"]
	expert := func(u *Node) *Node { return Log1p(Square(u)) }
	return func(x *Node) *Node {
		analytic{"experts", e.Dim()}.check(x)
		batch := x.Shape().Dimensions[0]
		x = Sub(x, constRow(x, fixed.mean))
		responses := convolve(TransposeAllAxes(Reshape(x, batch, channels, height, width), 0, 2, 3, 1), kernel)
		responses = Slice(responses, AxisRange(), AxisRange(1, height-1), AxisRange(1, width-1)) // the padding would look like an edge
		local := expert(addBias(Reshape(responses, batch, places, -1), weights[1]))
		pooled := ReduceMean(local, 1)
		global := silu(apply(Concatenate([]*Node{expert(apply(x, ofImage)), pooled}, -1), imageHidden))
		hidden := silu(Add(Add(apply(local, patchHidden), ExpandAxes(apply(global, context), 1)), ExpandAxes(place, 0)))
		root := math.Sqrt(float64(places)) // as for sums of independent terms
		out := apply(Concatenate([]*Node{MulScalar(ReduceMean(hidden, 1), root), MulScalar(pooled, root), MulScalar(global, 1/root)}, -1), head)
		if e.bound > 0 {
			out = MulScalar(Tanh(MulScalar(out, 1/e.bound)), e.bound)
		}
		return Reshape(out, batch)
	}
}
