package domain

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
)

// A Chart maps a domain one to one onto all of space, so that a model of all of space can serve as its baseline. A closed interval is mapped
// by the probit function, under which a standard normal distribution is uniform. A single bound is ignored.
type Chart struct {
	domain *Domain
	cuts   []float64 // [dim], where each periodic interval is opened
}

// ChartFor returns a chart that opens every angle where the fewest of some states [n·dim] are.
func (d *Domain) ChartFor(states []float64) Chart {
	const bins = 24
	c := Chart{domain: d}
	if d == nil {
		return c
	}
	c.cuts = make([]float64, len(d.intervals))
	for j, in := range d.intervals {
		if !in.Periodic {
			continue
		}
		counts := make([]float64, bins)
		for _, v := range rng.Column(states, len(c.cuts), j) {
			counts[min(bins-1, int(bins*interval.Modulo(v-in.Lo, in.Width())/in.Width()))]++
		}
		c.cuts[j] = in.Lo + in.Width()*(float64(floats.MinIdx(counts))+0.5)/bins
	}
	return c
}

// Map returns the coordinates of states [n·dim], [n·(dim − constraints)], and log |det| of the map at each. For all of space it returns
// states itself, and nil.
func (c Chart) Map(states []float64) (coordinates, logDets []float64) {
	const minShare = 1e-7 // A state on a bound has no probit.
	d := c.domain
	if d == nil {
		return states, nil
	}
	dim := len(d.intervals)
	coordinates, logDets = slices.Clone(states), make([]float64, len(states)/dim)
	for i, v := range states {
		in := d.intervals[i%dim]
		if !in.Closed() {
			continue
		}
		way := v - in.Lo
		if in.Periodic {
			way = interval.Modulo(v-c.cuts[i%dim], in.Width())
		}
		coordinates[i] = distuv.UnitNormal.Quantile(min(max(way/in.Width(), minShare), 1-minShare))
		logDets[i/dim] -= distuv.UnitNormal.LogProb(coordinates[i]) + math.Log(in.Width())
	}
	if d.normals == nil || len(states) == 0 {
		return coordinates, logDets
	}
	var inside mat.Dense
	inside.Mul(mat.NewDense(len(logDets), dim, coordinates), d.basis())
	return inside.RawMatrix().Data, logDets
}
