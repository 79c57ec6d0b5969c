// Package mdnfit fits the mixture density network of package mdn to rows with contexts, by maximum likelihood.
//
// A few candidates that differ in their weight decay and number of components are trained with AdamW, and the weights with the best likelihood of held-out rows are
// kept. The fit runs on the backend in Go, whose results depend neither on the processor nor on the number of threads.
package mdnfit

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/mdn"
	"github.com/kelvin-ebm/kelvin/internal/support/memo"
	"github.com/kelvin-ebm/kelvin/internal/support/notice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/programs"
)

// Options configure a fit.
type Options struct {
	Seed       uint64
	Components int // 0 chooses by the number of rows and their dimension
}

const (
	maxRows    = 100_000
	maxNumbers = 1 << 24 // in the rows and their contexts
	maxHeldOut = 2048
	heldOutOf  = 8 // one row in so many is held out, if the data have no validation rows
	hidden     = 64

	maxFullDim, maxSharedDim = 8, 128 // coordinates for each kind of covariance
)

var recent memo.Last[Result]

// Fit returns the network of [Search].
func Fit(data *datasets.Dataset, o Options) (*mdn.Network, error) {
	r, err := Search(data, o)
	return r.Network, err
}

// Search fits the rows of data given data.Context, in their scaling. data.Validation chooses among the candidates if it has
// rows; otherwise some of the rows do. Of large data it reads an evenly spaced sample.
func Search(data *datasets.Dataset, o Options) (Result, error) {
	if data.Context == nil || data.Context.N() != data.N() || data.N() < 2 {
		return Result{}, fmt.Errorf("%s: %d rows, want at least 2, each with a context", data.Name, data.N())
	}
	fitted := read(data, min(maxRows, max(2, maxNumbers/(data.Dim+data.Context.Dim))))
	var held pairs
	if v := data.Validation; v != nil && v.N() > 0 && v.Context != nil {
		held = read(v, maxHeldOut)
	} else {
		order := rng.New(o.Seed, rng.Split, 1, 0).Perm(fitted.n())
		n := min(max(1, len(order)/heldOutOf), maxHeldOut)
		fitted, held = fitted.take(order[n:]), fitted.take(order[:n])
	}
	shape := mdn.Shape{Dim: data.Dim, Context: data.Context.Dim, Hidden: hidden, Covariance: usualCovariance(data.Dim)}
	shape.Components = cmp.Or(o.Components, usualComponents(fitted.n(), data.Dim))
	return recent.Of(slices.Concat(fitted.y, fitted.x, held.y, held.x), fmt.Sprint(shape, o, fitted.n()), func() (Result, error) {
		notice.Say(fmt.Sprintf("fitting a mixture density network to %d rows", fitted.n()))
		return fit(shape, fitted, held, o)
	})
}

func usualCovariance(dim int) mdn.Covariance {
	switch {
	case dim == 1 || dim > maxSharedDim:
		return mdn.Uncorrelated
	case dim > maxFullDim:
		return mdn.Shared
	}
	return mdn.Full
}

// usualComponents gives every component some hundreds of rows. Wide rows get fewer, since each costs time in every chain step.
func usualComponents(rows, dim int) int {
	const minComponents, rowsOfEach = 4, 250
	limit := 16
	if dim > maxFullDim {
		limit = 8
	}
	return max(minComponents, min(limit, rows/rowsOfEach))
}

// pairs are rows y [n·dim] with their contexts x [n·width].
type pairs struct {
	dim, width int
	y, x       []float64
}

func (p pairs) n() int { return len(p.y) / p.dim }

// read returns at most limit evenly spaced rows.
func read(d *datasets.Dataset, limit int) pairs {
	n := min(d.N(), limit)
	p := pairs{d.Dim, d.Context.Dim, make([]float64, n*d.Dim), make([]float64, n*d.Context.Dim)}
	for i := range n {
		d.ReadRow(p.y[i*p.dim:][:p.dim], i*d.N()/n)
		d.Context.ReadRow(p.x[i*p.width:][:p.width], i*d.N()/n)
	}
	return p
}

func (p pairs) take(rows []int) pairs {
	out := pairs{p.dim, p.width, make([]float64, 0, len(rows)*p.dim), make([]float64, 0, len(rows)*p.width)}
	for _, i := range rows {
		out.y, out.x = append(out.y, p.y[i*p.dim:][:p.dim]...), append(out.x, p.x[i*p.width:][:p.width]...)
	}
	return out
}

// scaling returns the shift and the scale that standardise rows [n·dim], rounded to float32 as the graphs have them. A constant column keeps
// its units, and so does one of only 0 and 1, whose rare values would otherwise become large.
func scaling(rows []float64, dim int) (datasets.Affine, error) {
	q, err := models.FitGaussian(rows, dim, 1)
	if err != nil {
		return datasets.Affine{}, err
	}
	a := datasets.Affine{Shift: backend.To64(backend.To32(q.Mean)), Scale: make([]float64, dim)}
	for j := range dim {
		squares, indicator := 0.0, true
		for at := j; at < len(rows); at += dim {
			d := rows[at] - q.Mean[j]
			squares += float64(d * d)
			indicator = indicator && (rows[at] == 0 || rows[at] == 1)
		}
		a.Scale[j] = 1
		if std := math.Sqrt(squares / float64(len(rows)/dim)); !indicator && std > 1e-9*math.Abs(q.Mean[j]) {
			a.Scale[j] = float64(float32(1 / std))
		}
	}
	return a, nil
}

// Result is a fitted network with what its fit showed.
type Result struct {
	Network *mdn.Network
	// Tiled says that the likelihood of held-out rows still rises with the number of components, by more than chance, and that most
	// components touch others. The rows then lie along curves or sheets, which the components only cover piece by piece.
	Tiled bool
}

// The weight decay starts at firstDecay, or beyond usualRows rows in inverse proportion to their number. It moves by decayFactor while that
// improves the held-out likelihood: down, or else up.
const (
	firstDecay, usualRows = 0.4, 8000
	decayFactor           = 4
	maxMoves              = 2
)

// [Result.Tiled] needs this gain of twice the components, in nats for each row, and this share of the mass in components that touch.
const tiledGain, tiledShare = 0.03, 0.5

func fit(shape mdn.Shape, fitted, held pairs, o Options) (_ Result, err error) {
	x, errX := scaling(fitted.x, shape.Context)
	y, errY := scaling(fitted.y, shape.Dim)
	if err := cmp.Or(errX, errY); err != nil {
		return Result{}, err
	}
	for _, p := range []*pairs{&fitted, &held} {
		p.x, p.y = x.Scaled(p.x), y.Scaled(p.y)
	}
	b, err := backend.Open(context.Background(), backend.Config{Kind: backend.Go, Threads: 1}, backend.Options{})
	if err != nil {
		return Result{}, err
	}
	compiled := &programs.Cache{}
	defer func() {
		compiled.Close()
		err = errors.Join(err, b.Close())
	}()
	t := trainer{device: programs.On(b, compiled), fitted: fitted, held: held, seed: o.Seed}
	best, err := t.searchDecay(shape)
	if err != nil {
		return Result{}, err
	}
	var out Result
	if half := shape; o.Components == 0 {
		half.Components /= 2
		fewer, err := t.train(half, best.decay)
		if err != nil {
			return Result{}, err
		}
		gain, standardError := best.gainOver(fewer)
		out.Tiled = shape.Dim > 1 && gain > max(tiledGain, 2*standardError)
		if fewer.loss < best.loss {
			best, shape = fewer, half
		}
	}
	out.Network, err = mdn.New(shape, slices.Concat(x.Shift, x.Scale, y.Shift, y.Scale, backend.To64(best.theta)))
	if err != nil {
		return Result{}, err
	}
	out.Tiled = out.Tiled && t.touching(out.Network, x) > tiledShare
	return out, nil
}

// searchDecay returns the best candidate of a shape.
func (t trainer) searchDecay(shape mdn.Shape) (candidate, error) {
	best, err := t.train(shape, firstDecay*min(1, usualRows/float64(t.fitted.n())))
	if err != nil {
		return best, err
	}
	if best.theta == nil {
		return best, errors.New("the likelihood of the held-out rows is not finite: look for extreme values in the data")
	}
	first := best.decay
	for _, factor := range []float64{1.0 / decayFactor, decayFactor} {
		for range maxMoves {
			next, err := t.train(shape, best.decay*factor)
			if err != nil {
				return best, err
			}
			gain := best.loss - next.loss
			if gain > 0 {
				best = next
			}
			if !(gain > minGain) {
				break
			}
		}
		if best.decay != first {
			break
		}
	}
	return best, nil
}

// touching returns the share of the held-out contexts' mass in components that touch another one without repeating it.
func (t trainer) touching(q *mdn.Network, x datasets.Affine) float64 {
	const contexts = 128
	n, sum := min(contexts, t.held.n()), 0.0
	for i := range n {
		sum += q.At(x.Raw(t.held.x[i*q.Context:][:q.Context])).Touching()
	}
	return sum / float64(n)
}

// minGain, in nats for each row, is the gain of a candidate that is worth trying a further one.
const minGain = 0.02
