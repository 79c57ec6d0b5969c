package domain

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file finds the coordinates along which an energy is periodic.

const (
	probedRows       = 4
	maxProbedNumbers = 1 << 16 // probed coordinates times all coordinates
	newtonIterations = 6
	// A period lies between these multiples of the rows' range. Barriers can leave much of it empty.
	minPeriod, maxPeriod = 0.999, 2.0
	// Two shifts, as multiples of that range, show how much the energy varies, and whether it grows.
	nearShift, farShift = 0.37, 1000.37
	// These limit the change after a period, and after the far shift, as multiples of that after the near one.
	maxResidual, maxGrowth = 0.01, 10
)

// firstPeriods start the searches, as multiples of the rows' range.
func firstPeriods() []float64 { return []float64{1, 1.15, 1.35, 1.6} }

// Periods returns for each coordinate of rows [n·dim] the shortest period of an energy that is at least their range; 0 if it has none.
// Beyond 256 coordinates it has only the first ones, since the work is quadratic.
// at returns the energies [n] and the gradients [n·dim] of points [n·dim]. It gets 8 points for each coordinate, and about 110 more if the
// energy does not grow along it.
func Periods(rows []float64, dim int, at func(points []float64) (energies, gradients []float64, err error)) ([]float64, error) {
	probes := rng.Evenly(rows, dim, probedRows)
	n := len(probes) / dim
	unmoved, _, err := at(probes)
	if err != nil {
		return nil, err
	}
	measure := func(shifts []shift) error {
		var points []float64
		for _, s := range shifts {
			for row := range slices.Chunk(probes, dim) {
				points = append(points, row...)
				points[len(points)-dim+s.coordinate] += s.by
			}
		}
		energies, gradients, err := at(points)
		for i := 0; err == nil && i < len(shifts); i++ {
			shifts[i].changes = floats.SubTo(make([]float64, n), energies[i*n:][:n], unmoved)
			shifts[i].slopes = rng.Column(gradients[i*n*dim:][:n*dim], dim, shifts[i].coordinate)
		}
		return err
	}
	probed := min(dim, max(1, maxProbedNumbers/dim))
	ranges, first := make([]float64, probed), make([]shift, 2*probed)
	near, far := first[:probed], first[probed:]
	for j := range ranges {
		column := rng.Column(rows, dim, j)
		ranges[j] = slices.Max(column) - slices.Min(column)
		near[j], far[j] = shift{coordinate: j, by: nearShift * ranges[j]}, shift{coordinate: j, by: farShift * ranges[j]}
	}
	if err := measure(first); err != nil {
		return nil, err
	}
	var searches []shift
	for j := range probed {
		if far[j].sizes()[0] < maxGrowth*near[j].sizes()[n-1] {
			for _, factor := range firstPeriods() {
				searches = append(searches, shift{coordinate: j, by: factor * ranges[j]})
			}
		}
	}
	for iteration := 0; searches != nil && iteration <= newtonIterations; iteration++ {
		for i, s := range searches { // Gauss–Newton; before the first measurement its step is NaN.
			if step := floats.Dot(s.changes, s.slopes) / floats.Dot(s.slopes, s.slopes); math.Abs(step) < ranges[s.coordinate] {
				searches[i].by -= step
			}
		}
		if err := measure(searches); err != nil {
			return nil, err
		}
	}
	periods := make([]float64, probed)
	for _, s := range searches {
		j := s.coordinate
		repeats := floats.Norm(s.changes, 2) < maxResidual*near[j].sizes()[(n-1)/2] // A hard core in one probe does not change a median.
		if repeats && s.by >= minPeriod*ranges[j] && s.by <= maxPeriod*ranges[j] && (periods[j] == 0 || s.by < periods[j]) {
			periods[j] = s.by
		}
	}
	return periods, nil
}

// A shift moves one coordinate of some probes.
type shift struct {
	coordinate      int
	by              float64
	changes, slopes []float64 // of the energy of each probe; nil until they are measured
}

// sizes returns the absolute changes, ascending.
func (s shift) sizes() []float64 {
	sizes := make([]float64, len(s.changes))
	for i, v := range s.changes {
		sizes[i] = math.Abs(v)
	}
	slices.Sort(sizes)
	return sizes
}
