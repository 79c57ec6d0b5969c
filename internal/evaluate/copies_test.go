package evaluate

import (
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func TestOnlyCopiesCountAsCopies(t *testing.T) {
	const dim, n = 8, 300
	random := rng.New(1, rng.Sample, 0, 0)
	rows := &datasets.Dataset{Dim: dim, Rows: random.Normals(n * dim)}
	heldOut := findNeighbours(random.Normals(100*dim), rows)
	blurred := floats.AddScaledTo(make([]float64, n*dim), rows.Rows, 0.1, random.Normals(n*dim))
	for name, tc := range map[string]struct {
		samples   []float64
		areCopies bool
	}{
		"new rows":               {random.Normals(n * dim), false},
		"rows of half the width": {floats.ScaleTo(make([]float64, n*dim), 0.5, random.Normals(n*dim)), false},
		"blurred copies":         {blurred, true},
		"a third of copies":      {append(random.Normals(2*n/3*dim), blurred[:n/3*dim]...), true},
	} {
		if c := compareNeighbours(findNeighbours(tc.samples, rows), heldOut); c.Share > c.Limit != tc.areCopies {
			t.Errorf("%s: %+v", name, c)
		}
	}
}

func TestTheTrendOfAHeldOutLoss(t *testing.T) {
	for want, curves := range map[lossTrend][][]float64{
		trendUnknown: {nil, {1}},
		trendFalling: {{2, 1.5, 1.4, 1.3}},
		trendLevel:   {{2, 1.5, 1.499, 1.498}, {2, 1.5, 1.6, 1.7}, {2, 1.5, 1.2, 1.4}},
	} {
		for _, curve := range curves {
			for _, key := range []string{LossKey, NLLKey} {
				var records []runlog.Record
				for i, loss := range curve {
					records = append(records, runlog.Record{Step: 100 * (i + 1), Values: []runlog.Value{{Key: key, Number: loss}}})
				}
				if got := findLossTrend(records); got != want {
					t.Errorf("%s %v: trend %d, want %d", key, curve, got, want)
				}
			}
		}
	}
}
