package tempering

import (
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Two distributions on four states: the mean acceptance of their swaps is known, and a swap that is decided with all four energies keeps both.
func TestSwapsBetweenModels(t *testing.T) {
	lower, upper := []float64{0, 1, 2, 3}, []float64{2, 0, 1, -1} // energies
	share := func(e []float64) []float64 {
		p, sum := make([]float64, len(e)), 0.0
		for i, v := range e {
			p[i] = math.Exp(-v)
			sum += p[i]
		}
		for i := range p {
			p[i] /= sum
		}
		return p
	}
	p, q := share(lower), share(upper)
	mean := 0.0
	after := make([]float64, len(p)) // distribution of the lower rung after a swap is tried
	for a := range p {
		for b := range q {
			alpha, _ := Acceptances(2, []float64{lower[a] - upper[a]}, []float64{lower[b] - upper[b]})
			weight := p[a] * q[b]
			mean += weight * alpha[0]
			after[b] += weight * alpha[0]
			after[a] += weight * (1 - alpha[0])
		}
	}
	if math.Abs(mean-0.189887) > 1e-6 {
		t.Errorf("mean acceptance %.6f, want 0.189887", mean)
	}
	for i := range p {
		if math.Abs(after[i]-p[i]) > 1e-14 {
			t.Errorf("state %d has probability %g after a swap, want %g", i, after[i], p[i])
		}
	}
}

// The rung that is missed least is dropped, if that gap is smaller than the one below the target.
func TestDroppedRung(t *testing.T) {
	for _, tc := range []struct {
		rejections []float64
		want       int
	}{
		{[]float64{.05, .55, .63, .61, .55, .59, .70}, 1},
		{[]float64{.60, .60, .60, .60, .60, .60, .60}, 0},
		{[]float64{.05, .05, .63, .61, .55, .59, .49}, 0},
	} {
		a, err := NewAdapter(AdapterSettings{Rungs: 8, Ladders: 64, HalfLife: 1, Gain: 1})
		if err != nil {
			t.Fatal(err)
		}
		observed := Swept{}
		for _, r := range tc.rejections {
			observed.Alpha, observed.Tried = append(observed.Alpha, 64*(1-r)), append(observed.Tried, 64)
		}
		a.Observe(observed)
		j := a.Dropped(0.5)
		if j != tc.want {
			t.Errorf("rejections %v: rung %d is dropped, want %d", tc.rejections, j, tc.want)
		}
		if j == 0 {
			continue
		}
		a.Replace(j)
		want := []float64{.5867, .63, .61, .55, .59, .70, 0}
		for i, r := range a.Rejections() {
			if math.Abs(r-want[i]) > 5e-5 {
				t.Errorf("rejections %.4f after rung %d was dropped, want %v", a.Rejections(), j, want)
				break
			}
		}
	}
}

// Whatever is swapped and replaced, every column keeps each of its walkers once, and the counters agree.
func TestReplacedRungsKeepTheWalkers(t *testing.T) {
	const rungs, columns = 6, 9
	ladder, err := LadderOf([]float64{0, .2, .4, .6, .8, 1})
	if err != nil {
		t.Fatal(err)
	}
	for _, schedule := range Schedules {
		e, err := NewEnsemble(Settings{Ladder: ladder, Columns: columns, Seed: 3, Fresh: true, Schedule: schedule, Window: 3})
		if err != nil {
			t.Fatal(err)
		}
		z := rng.New(4, rng.Dataset, 0, 0)
		for scan := range uint64(300) {
			ratios := make([]float64, 2*(rungs-1)*columns)
			for i := range ratios {
				ratios[i] = z.Normal()
			}
			if _, err := e.SweepRatios(scan, nil, ratios[:len(ratios)/2], ratios[len(ratios)/2:]); err != nil {
				t.Fatal(err)
			}
			if z.IntN(3) == 0 {
				j := 1 + z.IntN(rungs-2)
				before := e.Snapshot()
				e.Replace(j)
				after := e.Snapshot()
				if !slices.Equal(before.Labels[(rungs-1)*columns:], after.Labels[(rungs-1)*columns:]) || !slices.Equal(before.Labels[j*columns:(j+1)*columns], after.Labels[(rungs-2)*columns:(rungs-1)*columns]) {
					t.Fatalf("%s: after rung %d was replaced the walkers are %v, before %v", schedule, j, after.Labels, before.Labels)
				}
			}
			if err := e.Check(); err != nil {
				t.Fatalf("%s, scan %d: %v", schedule, scan, err)
			}
		}
	}
}
