package evaluate

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Paths shrink onto clusters, whose width they have at a known time. They are not finite at the end.
func TestTheChosenDurationGivesThinDataTheirWidth(t *testing.T) {
	const n, dim, clusters, times, interval = 200, 16, 4, 96, 1.0 / 32
	widthAt := func(time float64) float64 { return math.Exp(-4 * time) }
	for _, want := range []float64{0.75, 1, 1.75} {
		stream := rng.New(1, rng.Sample, 0, 0)
		rows, noise, path := stream.Normals(n*dim), stream.Normals(n*dim), make([]float32, n*times*dim)
		for i := range rows {
			centre := float64(3 * (i / dim % clusters))
			rows[i] = centre + widthAt(want)*rows[i]
			for k := range times {
				at := (i/dim*times+k)*dim + i%dim
				if path[at] = float32(centre + widthAt(float64(k+1)*interval)*noise[i]); k > 80 {
					path[at] = float32(math.NaN())
				}
			}
		}
		if got := findClosestTime(path, n, dim, interval, rows); math.Abs(got-want) > 2*interval { // Candidates are up to that far apart.
			t.Errorf("a time of %g, want %g", got, want)
		}
	}
}
