// Package mdnfit fits the mixture density network of package mdn to rows with contexts, by maximum likelihood.
//
// Short trainings with AdamW choose the weight decay and a few other settings by the likelihood of held-out rows. Several networks are then
// trained for longer and averaged, since each ends in another local optimum.
// The fit runs on the backend in Go, whose results depend neither on the processor nor on the number of threads.
package mdnfit

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"runtime"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/internal/support/notice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Options configure a fit.
type Options struct {
	Seed       uint64
	Components int // of a single network; 0 chooses by the number of rows and their dimension, and averages several
	// Single fits one network without averaging, and Quick also takes the first short training instead of a search.
	Single, Quick bool

	// The result depends on neither of these. Threads bounds the candidates that this process trains at once; 0 is the number of cores.
	// Parts shares them with replicas that make the same fit, and may be nil.
	Threads int
	Parts   fitonce.Parts
}

const (
	maxRows    = 100_000
	maxNumbers = 1 << 24 // in the rows and their contexts
	maxHeldOut = 2048
	heldOutOf  = 8 // one row in so many is held out, if the data have no validation rows
	hidden     = 64
	maxThreads = 4 // more candidates are never wanted at once

	maxFullDim, maxSharedDim = 8, 128 // coordinates for each kind of covariance
)

var recent fitonce.Memo[*mdn.Network]

// Fit fits the rows of data given data.Context, in their scaling. data.Validation chooses among the candidates if it has
// rows; otherwise some of the rows do. Of large data it reads an evenly spaced sample.
func Fit(data *datasets.Dataset, o Options) (*mdn.Network, error) {
	if data.Context == nil || data.Context.N() != data.N() || data.N() < 2 {
		return nil, fmt.Errorf("%s: %d rows, want at least 2, each with a context", data.Name, data.N())
	}
	fitted := read(data, MaxRows(data))
	var held pairs
	if v := data.Validation; v != nil && v.N() > 0 && v.Context != nil {
		held = read(v, maxHeldOut)
	} else {
		fitted, held = fitted.split(o.Seed)
	}
	shape := mdn.Shape{Dim: data.Dim, Context: data.Context.Dim, Hidden: hidden, Covariance: usualCovariance(data.Dim)}
	shape.Components = cmp.Or(o.Components, usualComponents(fitted.n(), data.Dim))
	rows, settings := slices.Concat(fitted.y, fitted.x, held.y, held.x), fmt.Sprint(shape, o.Seed, o.Components, fitted.n())
	return recent.Of(rows, fmt.Sprint(settings, o.Single, o.Quick), func() (*mdn.Network, error) {
		h := sha256.New()
		_ = binary.Write(h, binary.LittleEndian, rows) // a hash has no errors
		if !o.Quick {
			notice.Say(fmt.Sprintf("fitting a mixture density network to %d rows", fitted.n()))
		}
		return fit(shape, fitted, held, o, fmt.Sprintf("%x %s", h.Sum(nil), settings))
	})
}

// MaxRows returns the largest number of the rows of data that a fit reads.
func MaxRows(data *datasets.Dataset) int {
	return min(maxRows, max(2, maxNumbers/(data.Dim+data.Context.Dim)))
}

// usualMembers returns the number of networks that are averaged. Their components cost time in every chain step, most of all for wide rows.
func usualMembers(shape mdn.Shape, o Options) int {
	const many, few, fewComponents = 6, 4, 8
	switch {
	case o.Single || o.Quick || o.Components > 0 || shape.Dim > maxFullDim:
		return 1
	case shape.Components <= fewComponents:
		return many
	}
	return few
}

// longSteps returns the steps of the networks that are kept: about a hundred epochs, in multiples of those of a candidate.
func longSteps(rows int) int {
	const epochs, maxFactor = 100, 4
	return shortSteps * min(maxFactor, max(1, epochs*rows/batch/shortSteps))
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

// usualComponents gives every component over a hundred rows. Wide rows get fewer, since each costs time in every chain step.
func usualComponents(rows, dim int) int {
	const minComponents, rowsOfEach = 4, 125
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
	blocks     *dependence.Blocks
}

func (p pairs) n() int { return len(p.y) / p.dim }

// read returns at most limit evenly spaced rows.
func read(d *datasets.Dataset, limit int) pairs {
	rows := d.Blocks.Spread(d.N(), limit)
	n := len(rows)
	p := pairs{d.Dim, d.Context.Dim, make([]float64, n*d.Dim), make([]float64, n*d.Context.Dim), d.Blocks.Thinned(rows)}
	for k, i := range rows {
		d.ReadRow(p.y[k*p.dim:][:p.dim], i)
		d.Context.ReadRow(p.x[k*p.width:][:p.width], i)
	}
	return p
}

// distinct returns the rows y without their copies.
func (p pairs) distinct() []float64 {
	if !p.blocks.HasCopies() {
		return p.y
	}
	return p.take(p.blocks.Distinct()).y
}

// split holds some of the rows out.
func (p pairs) split(seed uint64) (fitted, held pairs) {
	order := rng.New(seed, rng.Split, 1, 0).Perm(p.n())
	n := min(max(1, len(order)/heldOutOf), maxHeldOut)
	order = p.blocks.Split(order, n)
	return p.take(order[n:]), p.take(order[:n])
}

func (p pairs) take(rows []int) pairs {
	out := pairs{p.dim, p.width, make([]float64, 0, len(rows)*p.dim), make([]float64, 0, len(rows)*p.width), p.blocks.Part(rows)}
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

// standardised scales the rows in place by the moments of the fitted ones, and returns the arrays of a network from XShift to YScale.
func standardised(fitted, held *pairs) ([]float64, error) {
	x, errX := scaling(fitted.x, fitted.width)
	y, errY := scaling(fitted.y, fitted.dim)
	if err := cmp.Or(errX, errY); err != nil {
		return nil, err
	}
	for _, p := range []*pairs{fitted, held} {
		p.x, p.y = x.Scaled(p.x), y.Scaled(p.y)
	}
	return slices.Concat(x.Shift, x.Scale, y.Shift, y.Scale), nil
}

func fit(shape mdn.Shape, fitted, held pairs, o Options, name string) (*mdn.Network, error) {
	scalings, err := standardised(&fitted, &held)
	if err != nil {
		return nil, err
	}
	s := search{trainer: trainer{fitted: fitted, held: held, seed: o.Seed}, shape: shape, members: usualMembers(shape, o), quick: o.Quick, parts: o.Parts, name: name}
	if s.parts == nil {
		s.parts = fitonce.LocalParts()
	}
	var others errgroup.Group
	for i := 1; i < min(cmp.Or(o.Threads, maxThreads), maxThreads, runtime.GOMAXPROCS(0)) && !o.Quick; i++ {
		other := s
		others.Go(func() error {
			_, err := other.run()
			return err
		})
	}
	chosen, err := s.run()
	if err = cmp.Or(err, others.Wait()); err != nil {
		return nil, err
	}
	var members []*mdn.Network
	for _, c := range chosen {
		if c.Theta == nil {
			continue
		}
		member, err := mdn.New(shape, slices.Concat(scalings, backend.To64(c.Theta)))
		if err != nil {
			return nil, err
		}
		members = append(members, member)
	}
	if members == nil {
		return nil, errors.New("the likelihood of the held-out rows is not finite: look for extreme values in the data")
	}
	return mdn.Average(members...)
}
