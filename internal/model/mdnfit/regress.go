package mdnfit

import (
	"errors"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Regression is a function of a context: a constant, plus the mean of a network with one component if that helps.
type Regression struct {
	Constant float64
	Network  *mdn.Network // nil for none
	// Error is the root mean square error on held-out rows.
	Error float64
}

// At returns the function at a context.
func (r Regression) At(x []float64) float64 {
	if r.Network == nil {
		return r.Constant
	}
	_, mean, _, _ := r.Network.At(x).Component(0)
	return r.Constant + mean[0]
}

// errorOn returns the root mean square error on some rows.
func (r Regression) errorOn(rows pairs) float64 {
	squares := 0.0
	for i, v := range rows.y {
		squares += math.Pow(v-r.At(rows.x[i*rows.width:][:rows.width]), 2)
	}
	return math.Sqrt(squares / float64(rows.n()))
}

// Regress fits values [n], at least one, as a function of contexts x [n·width]. A constant with an error below enough gets no network. The
// numbers of the network are those of float32.
func Regress(values, x []float64, enough float64, seed uint64) (_ Regression, err error) {
	const minRows, decay = 64, 1e-3
	constant := Regression{Constant: stat.Mean(values, nil)}
	all := pairs{dim: 1, width: len(x) / len(values), y: values, x: x}
	if constant.Error = constant.errorOn(all); constant.Error < enough || len(values) < minRows {
		return constant, nil
	}
	fitted, held := all.split(seed)
	t := trainer{fitted: fitted, held: held, seed: seed}
	t.fitted.y, t.held.y = slices.Clone(fitted.y), slices.Clone(held.y)
	floats.AddConst(-constant.Constant, t.fitted.y)
	floats.AddConst(-constant.Constant, t.held.y)
	scalings, err := standardised(&t.fitted, &t.held)
	if err != nil {
		return constant, err
	}
	closeDevice, err := t.open()
	if err != nil {
		return constant, err
	}
	defer func() { err = errors.Join(err, closeDevice()) }()
	shape := mdn.Shape{Dim: 1, Context: all.width, Components: 1, Hidden: hidden}
	c, err := t.train(shape, setting{variant: usualVariant, decay: decay, steps: longSteps(len(values))}, func() bool { return false })
	if err != nil || c.Theta == nil {
		return constant, err
	}
	numbers := slices.Concat(scalings, backend.To64(c.Theta))
	best := constant
	best.Error = constant.errorOn(held)
	try := func(numbers []float64) (r Regression) {
		r.Constant = constant.Constant
		if network, err := mdn.New(shape, numbers); err == nil { // its numbers may not be finite
			r.Network = network
			if r.Error = r.errorOn(held); r.Error < best.Error {
				best = r
			}
		}
		return r
	}
	if trained := try(numbers); trained.Network != nil && all.width <= maxPolishedWidth {
		try(polished(trained, numbers, fitted))
	}
	return best, nil
}

// maxPolishedWidth limits the contexts for [polished], whose work grows with the square of their length.
const maxPolishedWidth = 256

// polished returns the arrays of a regression's network with the last layer of least squares, which stochastic gradients only get near.
func polished(r Regression, numbers []float64, rows pairs) []float64 {
	const ridge = 1e-7 // for each row; the hidden units nearly repeat each other
	at := map[mdn.Part]int{}
	for part, dims := range r.Network.Dims() {
		at[mdn.Part(part+1)] = at[mdn.Part(part)] + dims[0]*append(dims, 1)[1]
	}
	size := rows.width + hidden + 1
	gram, target := mat.NewSymDense(size, nil), mat.NewVecDense(size, nil)
	for i, v := range rows.y {
		x := rows.x[i*rows.width:][:rows.width]
		features := mat.NewVecDense(size, append(r.Network.Features(x), 1))
		gram.SymRankOne(gram, 1, features)
		target.AddScaledVec(target, (v-r.At(x))*numbers[at[mdn.YScale]], features)
	}
	for j := range size {
		gram.SetSym(j, j, gram.At(j, j)+ridge*float64(rows.n()))
	}
	var factors mat.Cholesky
	var change mat.VecDense
	out := slices.Clone(numbers)
	if !factors.Factorize(gram) || factors.SolveVecTo(&change, target) != nil {
		return out
	}
	by := change.RawVector().Data
	floats.Add(out[at[mdn.Slope]:][:rows.width], by[:rows.width])
	floats.Add(out[at[mdn.MeanWeight]:][:hidden], by[rows.width:][:hidden])
	out[at[mdn.MeanBias]] += by[size-1]
	return backend.Single(out)
}
