package farmass

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Lengths of steps, as shares of a coordinate on the sphere where a descent begins. The shortest one lets a descent follow an energy that
// changes.
const firstStep, shortestStep, longestStep = 0.03, 1e-4, 0.1

// Descent is a point that descends an energy by Rprop (Riedmiller and Braun 1993), which needs no scale of the energy. The evaluation and
// the training both search with it.
type Descent struct {
	Z     []float64 // whitened, [dim]
	Moves []float64 // the last change of each coordinate, [dim]; zeros begin with the first length
}

// ChooseStart returns the direction [dim] in which a descent begins. Half of the time that is random. Otherwise it is that of one of the
// outliers, [n][dim], more often of the first ones: the valley that leads to an outlier is too narrow to be found from elsewhere.
func ChooseStart(outliers [][]float64, dim int, stream *rng.Stream) []float64 {
	if len(outliers) == 0 || stream.IntN(2) == 0 {
		return stream.Normals(dim)
	}
	u := stream.Float64()
	return slices.Clone(outliers[int(u*u*float64(len(outliers)))])
}

// Project moves the point to the sphere of a radius.
func (d Descent) Project(radius float64) { floats.Scale(radius/floats.Norm(d.Z, 2), d.Z) }

// Step moves the point against the gradient at it, [dim], by lengths that suit the radius at which it began. With onSphere it ignores the
// part of the gradient that leaves its sphere, and removes that from gradient; the point must then be projected again.
func (d Descent) Step(gradient []float64, radius float64, onSphere bool) {
	const longer, shorter = 1.2, 0.5
	if onSphere {
		floats.AddScaled(gradient, -floats.Dot(gradient, d.Z)/floats.Dot(d.Z, d.Z), d.Z)
	}
	unit := radius / math.Sqrt(float64(len(d.Z)))
	for j, slope := range gradient {
		length := math.Abs(d.Moves[j])
		switch {
		case length == 0:
			length = firstStep * unit
		case slope*d.Moves[j] < 0:
			length = min(longer*length, longestStep*unit)
		default:
			length = max(shorter*length, shortestStep*unit)
		}
		d.Moves[j] = -math.Copysign(length, slope)
		d.Z[j] += d.Moves[j]
	}
}
