package potts

import (
	"math"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// Contrast is the loss mean E(Data) − mean E(Samples), plus L1·Σ|J| + ½·L2·ΣJ² over the couplings.
type Contrast struct {
	Data, Samples *Counts // the latter without Keep
	L1, L2        float32
	// Means [dim] centre the gradient: it becomes the step of a model whose couplings multiply x − Means, in the parameters of the plain
	// model (Melchior, Fischer and Wiskott 2016). Nil gives the plain gradient.
	Means []float32
}

// Scores describe the parameters before a step.
type Scores struct {
	Data, Samples float64 // mean energies
	Norm          float64 // of the gradient, before clipping
	clipped       float64 // its norm after its elements are clipped
}

// State has the vectors that a step changes, each with the fields and then the couplings. All but Theta may be nil.
type State struct{ Theta, Average, First, Second []float32 }

// Gradient writes the gradient at theta to out, except for the couplings that do not count.
func (c Contrast) Gradient(theta, out []float32) Scores {
	return c.each(theta, 0, func(_ *caller, at int, gradient []float32) { copy(out[at:], gradient) })
}

// Step makes an optimizer step in place. It sets o.Scale so that the gradient's norm is at most clipNorm; 0 is no bound. The gradient is never
// stored, so that a bound takes a second pass.
func (c Contrast) Step(s State, o lanes.Optimizer, clipNorm float64) Scores {
	o.Scale = 1
	if clipNorm > 0 {
		o.Scale = float32(clipNorm / max(clipNorm, c.each(s.Theta, o.Limit, func(*caller, int, []float32) {}).clipped))
	}
	return c.each(s.Theta, o.Limit, func(call *caller, at int, gradient []float32) {
		call.run(lanes.Descend, lanes.Op{Out: address(s.Theta, at), A: address(gradient, 0), B: address(s.Average, at), C: unsafe.Pointer(&o),
			D: address(s.First, at), E: address(s.Second, at), N: int64(len(gradient))})
	})
}

// sums are the part of the results that some sites give.
type sums struct {
	data, samples, squares, clipped float64
	centred                         []float32 // [dim] the gradient of the couplings times the means; nil without means
}

// visitor gets a piece of the gradient with its position in theta, and may change theta there.
type visitor func(call *caller, at int, gradient []float32)

// sitesTogether share their sums. The number is fixed, so that the order of additions does not depend on the threads.
const sitesTogether = 4

// each computes the gradient, row by row of the couplings and at last that of the fields.
func (c Contrast) each(theta []float32, limit float32, visit visitor) Scores {
	space := c.Data.space
	fields := make([]float32, space.Dim())
	for k := range fields {
		fields[k] = c.Samples.singles[k] - c.Data.singles[k]
	}
	parts := make([]sums, (space.Sites-1+sitesTogether-1)/sitesTogether)
	parallel(len(parts), len(theta)/2+c.Data.work()+c.Samples.work(), func(part int) {
		parts[part] = c.ofSites(part*sitesTogether, min(space.Sites-1, (part+1)*sitesTogether), theta, fields, limit, visit)
	})
	var all sums
	for _, part := range parts {
		all.data += part.data
		all.samples += part.samples
		all.squares += part.squares
		all.clipped += part.clipped
		for k, v := range part.centred {
			fields[k] -= v
		}
	}
	for k, g := range fields {
		within := max(-limit, min(g, limit))
		all.data += float64(theta[k] * c.Data.singles[k])
		all.samples += float64(theta[k] * c.Samples.singles[k])
		all.squares += float64(g * g)
		all.clipped += float64(within * within)
	}
	visit(new(caller), 0, fields)
	return Scores{Data: -all.data, Samples: -all.samples, Norm: math.Sqrt(all.squares), clipped: math.Sqrt(all.clipped)}
}

// ofSites computes the gradient of the couplings of a range of sites with later ones. excess is the plain gradient of the fields.
func (c Contrast) ofSites(from, to int, theta, excess []float32, limit float32, visit visitor) (out sums) {
	dim, values := len(excess), c.Data.space.Values
	samples, data := make([]float32, dim), make([]float32, dim)
	if c.Means != nil {
		out.centred = make([]float32, dim)
	}
	var call caller
	row := lanes.PairRow{L1: c.L1, L2: c.L2, Limit: limit}
	for k := from * values; k < to*values; k++ {
		later := (k/values + 1) * values
		at, gradient := dim+k*dim+later, c.Samples.pairs(k, samples[:dim-later])
		if c.Means != nil {
			row.Mean, row.Means = c.Means[k], &c.Means[later]
			row.Excess, row.Excesses = excess[k], &excess[later]
		}
		call.run(lanes.PairGradient, lanes.Op{Out: address(gradient, 0), A: address(c.Data.pairs(k, data[:dim-later]), 0), B: address(theta, at),
			C: unsafe.Pointer(&row), D: address(out.centred, later), N: int64(len(gradient))})
		out.data += total(&row.Data)
		out.samples += total(&row.Model)
		out.squares += total(&row.Squares)
		out.clipped += total(&row.Clipped)
		if c.Means != nil {
			out.centred[k] += float32(total(&row.Centred))
		}
		visit(&call, at, gradient)
	}
	return out
}

func total(v *[lanes.Half]float32) float64 {
	return float64(((v[0] + v[1]) + (v[2] + v[3])) + ((v[4] + v[5]) + (v[6] + v[7])))
}
