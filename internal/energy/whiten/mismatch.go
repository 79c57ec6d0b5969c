package whiten

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file measures whether the first layers suit the units of the rows. Initialisers make a layer for standard normal inputs, and a training
// adapts it to its rows. In both cases its outputs are of about size 1 there.

// MaxMismatch is the result of [Layers.MeasureMismatch] beyond which first weights were made for other units.
const MaxMismatch = 5

// MeasureMismatch returns the factor by which the outputs of a layer are too large at rows [n·dim], under the weights theta [P], or the
// root of the factor by which a column moves them too little: a training mends that more easily. A trained layer has at most about 1, in any
// units. Of several layers it takes the one with the most units, and it returns 0 without layers or rows.
func (ls Layers) MeasureMismatch(network models.Network, theta, rows []float64) float64 {
	if len(ls) == 0 || len(rows) == 0 {
		return 0
	}
	params := splitParams(network, theta)
	l := slices.MaxFunc(ls, func(a, b Layer) int { return a.units - b.units })
	if l.pixels != nil {
		return l.measureKernelMismatch(params)
	}
	widths := flat.MeasureSpread(rows, network.Dim()).Width
	return max(l.measureSaturation(params, rows), math.Sqrt(l.measureInsensitivity(params, widths)))
}

// measureSaturation returns the root mean square of the outputs at a median one of the rows [n·dim], over that for which the layer was made.
func (l Layer) measureSaturation(params [][]float64, rows []float64) float64 {
	biases := l.readBiases(params)
	var weights [][]float64
	for unit := range l.units {
		weights = append(weights, l.readRow(params, unit))
	}
	var sizes []float64
	for x := range slices.Chunk(rows, len(l.scale)) {
		u := l.mapState(x)
		outputs := slices.Clone(biases)
		for unit, row := range weights {
			outputs[unit] += floats.Dot(row, u)
		}
		sizes = append(sizes, measureRMS(outputs))
	}
	return l.compareWithDesign(params, stats.Median(sizes))
}

// readBiases returns those of the units, [units].
func (l Layer) readBiases(params [][]float64) []float64 {
	if l.bias == noParam {
		return make([]float64, l.units)
	}
	return params[l.bias]
}

// compareWithDesign returns a root mean square of the outputs over that for which the layer was made.
func (l Layer) compareWithDesign(params [][]float64, size float64) float64 {
	// Initialisers draw no biases that are larger than the weights. A training on large numbers leaves such a layer.
	const byChance = 2
	columns := l.measureColumns(params)
	bias := measureRMS(l.readBiases(params))
	adaptation := 1.0
	for _, column := range columns {
		if column > 0 {
			adaptation = max(adaptation, bias/column/byChance)
		}
	}
	atStandardInputs := math.Hypot(floats.Norm(columns, 2), bias)
	return size / max(1, atStandardInputs) / adaptation
}

// measureInsensitivity returns the largest factor by which a column moves the outputs less than a standard normal one would, and less than
// its share of outputs of size 1. widths are those of the columns, [dim].
func (l Layer) measureInsensitivity(params [][]float64, widths []float64) (factor float64) {
	share := 1 / math.Sqrt(float64(len(widths)))
	for j, size := range l.measureColumns(params) {
		if moved := size * math.Abs(l.scale[j]) * widths[j]; moved > 0 {
			factor = max(factor, min(size, share)/moved)
		}
	}
	return factor
}

// measureColumns returns the root mean square of the weights of each coordinate of u, [dim].
func (l Layer) measureColumns(params [][]float64) (sizes []float64) {
	column := make([]float64, l.units)
	for j := range l.scale {
		for unit := range column {
			column[unit] = params[l.weight][l.index(unit, l.offset+j)]
		}
		sizes = append(sizes, measureRMS(column))
	}
	return sizes
}

func measureRMS(values []float64) float64 {
	return floats.Norm(values, 2) / math.Sqrt(float64(len(values)))
}
