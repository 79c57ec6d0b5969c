package farmass

import (
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
)

// Whiten returns the energy of z for x = mean + Lz, which has the same integral. factor is a lower triangular L [dim·dim], or its diagonal [dim].
func Whiten(energy Energy, mean, factor []float64) Energy {
	dim := len(mean)
	// band returns the part of row i of L that may differ from 0, and its first column.
	band := func(i int) ([]float64, int) {
		if len(factor) == dim {
			return factor[i : i+1], i
		}
		return factor[i*dim:][:i+1], 0
	}
	logDet := 0.0
	for i := range dim {
		row, _ := band(i)
		logDet += math.Log(row[len(row)-1])
	}
	return func(ctx context.Context, z []float64) ([]float64, []float64, error) {
		x := make([]float64, 0, len(z))
		for point := range slices.Chunk(z, dim) {
			for i := range dim {
				row, first := band(i)
				x = append(x, mean[i]+floats.Dot(row, point[first:i+1]))
			}
		}
		energies, inX, err := energy(ctx, x)
		inZ := make([]float64, len(inX))
		for at, slope := range inX {
			row, _ := band(at % dim)
			floats.AddScaled(inZ[at+1-len(row):at+1], slope, row)
		}
		floats.AddConst(-logDet, energies)
		return energies, inZ, err
	}
}
