package students

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file proposes moves for chains of a density near the mixture. Given its component and its scale, a state is normal, and the
// preconditioned Crank–Nicolson step (Cotter, Roberts, Stuart and White 2013) keeps that distribution. So the moves fit components of any
// shape, and need no gradient.

// A Place is a state with its distances from the components.
type Place struct {
	State      []float64 // [Dim]
	LogDensity float64
	squares    []float32 // [K]
}

// Locate returns the places of states [n·Dim], [n]. They share the memory of the states.
func (q *Mixture) Locate(states []float64) []Place {
	places := make([]Place, len(states)/q.Dim)
	q.measure(states, func(i int, logDensity float64, squares []float32) {
		places[i] = Place{states[i*q.Dim:][:q.Dim], logDensity, slices.Clone(squares)}
	})
	return places
}

// LogDensitiesOf returns log q at the places of a mixture that has other weights at most, [n].
func (q *Mixture) LogDensitiesOf(places []Place) []float64 {
	squares := make([]float32, 0, len(places)*q.Components())
	for _, place := range places {
		squares = append(squares, place.squares...)
	}
	return q.LogDensitiesAt(squares)
}

// Propose returns the coordinates of a move from each place, [n·rank]. steps [n] are from 0, which stays, to 1, which forgets all but the
// component and the scale. A chain of the density q·w accepts move i with the chance exp(logRatios[i])·w(there)/w(here).
func (q *Mixture) Propose(stream *rng.Stream, from []Place, steps []float64) (moved, logRatios []float64) {
	rank, terms := len(q.Columns), make([]float64, q.Components())
	members := make([][]int, q.Components())
	for i, place := range from {
		k := q.drawComponent(stream, place, terms)
		members[k] = append(members[k], i)
	}
	moved, logRatios = make([]float64, len(from)*rank), make([]float64, len(from))
	for k, colour := range q.colourers() {
		if members[k] == nil {
			continue
		}
		standard, noise := make([]float32, len(members[k])*rank), make([]float32, len(members[k])*rank)
		for j := range standard {
			standard[j] = float32(stream.Normal())
		}
		colour(noise, standard)
		degrees, mean := q.Degrees[k], q.mean(k)
		for at, i := range members[k] {
			precision := q.drawPrecision(stream, from[i], k)
			logFactor := steps[i] * math.Sqrt(2/degrees) * stream.Normal() // on the precision, which the state alone would change slowly
			logRatios[i] = degrees / 2 * (logFactor - float64(precision*math.Expm1(logFactor)))
			widening := math.Exp(-logFactor / 2)
			kept, added := widening*math.Sqrt(1-float64(steps[i]*steps[i])), widening*steps[i]/math.Sqrt(precision)
			for j, column := range q.Columns {
				moved[i*rank+j] = mean[j] + float64(kept*(from[i].State[column]-mean[j])) + float64(added*float64(noise[at*rank+j]))
			}
		}
	}
	return moved, logRatios
}

// Standardise draws the component [n] and the spread [n] of each of some states [n·Dim] by their chances given that state, and returns its z
// with these, [n·rank]. It is the inverse of [Drawer.Colour].
func (q *Mixture) Standardise(stream *rng.Stream, states []float64) (components []int32, spreads, z []float32) {
	rank := len(q.Columns)
	terms, apart := make([]float64, q.Components()), make([]float32, rank)
	for _, place := range q.Locate(states) {
		k := q.drawComponent(stream, place, terms)
		spread := float32(1 / math.Sqrt(q.drawPrecision(stream, place, k)))
		components, spreads = append(components, int32(k)), append(spreads, spread)
		for j, column := range q.Columns {
			apart[j] = float32(place.State[column] - q.mean(k)[j])
		}
		for i := range rank {
			row := q.row(k, i)
			var sum float32
			for j, v := range apart[i+1-len(row) : i+1] {
				sum += float32(row[j] * v)
			}
			z = append(z, sum/spread)
		}
	}
	return components, spreads, z
}

// drawPrecision draws 1/s² of a place in component k.
func (q *Mixture) drawPrecision(stream *rng.Stream, at Place, k int) float64 {
	return 2 * drawGamma(stream, (q.Degrees[k]+float64(len(q.Columns)))/2) / (q.Degrees[k] + float64(at.squares[k]))
}

// drawComponent draws a component by its share of the density at a place. bounds is memory for K numbers.
func (q *Mixture) drawComponent(stream *rng.Stream, at Place, bounds []float64) int {
	u := stream.Float64()
	for k, square := range at.squares {
		if bounds[k] = q.peaks[k] - q.bounds[k].At(square); bounds[k] < at.LogDensity-negligibleNats {
			continue
		}
		if u -= math.Exp(q.logTerm(k, square) - at.LogDensity); u < 0 {
			return k
		}
	}
	return floats.MaxIdx(bounds) // Only rounding leaves something of u.
}
