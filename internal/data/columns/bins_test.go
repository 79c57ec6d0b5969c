package columns

import (
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

func TestBinsAreInvertibleAndNormalised(t *testing.T) {
	stream := rng.New(1, rng.Dataset, 0, 0)
	values := append(make([]float64, 900), 77, 77, 77, 77, 77)
	for range 200 {
		values = append(values, math.Round(100*math.Exp(stream.Normal()/2)))
	}
	n := Number{Form: Detect(values), Std: Std(values)}
	if !n.Bin(values) || !slices.Contains(n.Levels, 77) {
		t.Fatalf("levels %v, want one at 77", n.Levels)
	}
	transform := Transform{Numbers: []Number{n}}
	if err := transform.validate(); err != nil {
		t.Fatal(err)
	}
	byBox, byForward := make([]float64, len(n.Levels)), make([]float64, len(n.Levels))
	for x := 0.0; x < n.Edges[len(n.Levels)]; x++ {
		_, _, logScale := transform.Box([]float64{x}, nil)
		byBox[n.Level(x)] += math.Exp(logScale)
		const places = 1000
		for k := range places {
			z, slope := n.Forward(x, []float64{(float64(k) + 0.5) / places})
			byForward[n.Level(x)] += slope * math.Exp(categorical.LogNoise(z-math.Round(z))) / places
			if from, to := n.Covering(x, x); n.Recorded(n.Inverse(z)) != x || z < from || z > to {
				t.Fatalf("%g has the coordinate %g, which gives %g; covered by %g to %g", x, z, n.Inverse(z), from, to)
			}
		}
	}
	for bin := range n.Levels {
		if math.Abs(byBox[bin]-1) > 1e-9 || math.Abs(byForward[bin]-1) > 0.01 { // the latter by quadrature
			t.Errorf("bin %d has the masses %g and %g, want 1", bin, byBox[bin], byForward[bin])
		}
	}
}

func TestHoursStayWithinADay(t *testing.T) {
	values := []float64{6, 9, 10, 11, 12, 13, 14, 15, 17, 21}
	for name, bounded := range map[string]bool{"pickup_hour": true, "HourOfDay": true, "hours": false, "km_per_hour": false, "month": false} {
		f := Detect(values)
		if ends, ok := CalendarRanges([]string{name}, nil)[0]; ok {
			f.Limit(ends, values)
		}
		if got := f.Recorded(27); (got <= 23) != bounded {
			t.Errorf("%s: 27 is recorded as %g", name, got)
		}
	}
}
