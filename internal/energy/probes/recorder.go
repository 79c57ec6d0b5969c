package probes

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Limits of a [Recorder].
const (
	MaxPoints           = 64      // starts, and final states
	maxNonFinite        = 4096    // points without a finite energy, …
	maxNonFiniteNumbers = 1 << 20 // … and their coordinates, as long as MaxPoints fit
)

// Recorder keeps some of the points that a sampler evaluates. The zero value is ready; it is not safe for concurrent use.
type Recorder struct {
	Start     Values // the first points with a finite energy
	NonFinite Values // evenly spaced among all points without one
	Final     Values // set by the sampler

	seen     int // points without a finite energy
	halvings int // NonFinite has one in 2^halvings of them
}

// Add looks at evaluated points, and copies those that it keeps. Of points without gradients it keeps only those without a finite energy.
func (r *Recorder) Add(v Values) {
	for i, energy := range v.Energy {
		if stats.IsFinite(energy) {
			if len(r.Start.Energy) < MaxPoints && v.Gradient != nil {
				r.Start.appendRow(v, i)
			}
			continue
		}
		dim := len(v.X) / len(v.Energy)
		if !stats.AllFinite(v.X[i*dim:][:dim]) {
			continue
		}
		if r.seen%(1<<r.halvings) == 0 {
			r.NonFinite.appendRow(v, i)
		}
		r.seen++
		if len(r.NonFinite.Energy) > min(maxNonFinite, max(MaxPoints, maxNonFiniteNumbers/dim)) {
			r.halve()
		}
	}
}

func (r *Recorder) halve() {
	var half Values
	for i := 0; i < len(r.NonFinite.Energy); i += 2 {
		half.appendRow(r.NonFinite, i)
	}
	r.NonFinite = half
	r.halvings++
}

// Arrays returns the points for an npz file, under the names start, non_finite and final; see [Values.Arrays].
func (r *Recorder) Arrays() []datasets.Array {
	return slices.Concat(r.Start.Arrays("start"), r.NonFinite.Arrays("non_finite"), r.Final.Arrays("final"))
}

func (v *Values) appendRow(from Values, i int) {
	dim := len(from.X) / len(from.Energy)
	v.X = append(v.X, from.X[i*dim:][:dim]...)
	v.Energy = append(v.Energy, from.Energy[i])
	if from.Gradient == nil {
		v.Gradient = append(v.Gradient, slices.Repeat([]float64{math.NaN()}, dim)...)
		return
	}
	v.Gradient = append(v.Gradient, from.Gradient[i*dim:][:dim]...)
}
