package posterior

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// finalRound samples an energy, and returns its measured round too.
func finalRound(t *testing.T, energy Energy, dim int, o Options) (*Result, *tempering.Round) {
	t.Helper()
	got, err := Sample(t.Context(), energy, dim, o)
	if err != nil {
		t.Fatal(err)
	}
	return got, final(got)
}

// wantLogZ fails unless a round mixes without a warning, and has a log Z.
func wantLogZ(t *testing.T, r *tempering.Round, want float64) {
	t.Helper()
	if !strings.HasPrefix(r.Verdict(), "mixes: ") || math.Abs(r.LogZ.Bridge-want) > 4*r.LogZ.BridgeErr {
		t.Errorf("%s; want that it mixes, with log Z %.3f", r.Verdict(), want)
	}
}

func TestModesThatNoLineReaches(t *testing.T) {
	testlength.Heavy(t)
	for name, p := range map[string]photons{"a pulse": pulsar(1000), "a point source": pointSource()} {
		t.Run(name, func(t *testing.T) {
			_, r := finalRound(t, rowwise(3, p.at), 3, p.options())
			wantLogZ(t, r, p.logZ())
		})
	}
}

// firstScan returns a run after the first pass of its search.
func firstScan(t *testing.T, energy Energy, dim int, o Options) *run {
	t.Helper()
	r := newRun(t.Context(), energy, dim, o)
	for r.passes == 0 {
		if err := r.step(t.Context()); err != nil || r.err != nil {
			t.Fatal(err, r.err)
		}
		r.steps++
	}
	return r
}

func TestAnUnfinishedSearchDoesNotMix(t *testing.T) {
	testlength.Slow(t)
	// Waves in random directions have minima everywhere, and each coordinate moves those of the others.
	waves := func(dim int, frequency float64) Energy {
		z := rng.New(3, rng.Dataset, 0, 0)
		vectors := slices.Collect(slices.Chunk(z.Normals(16*dim), dim))
		return rowwise(dim, func(x, gradient []float64) (energy float64) {
			for i, k := range vectors {
				sin, cos := math.Sincos(frequency*dot(k, x) + float64(i))
				energy += 20 * cos
				addScaled(gradient, -20*frequency*sin, k)
			}
			return energy
		})
	}
	const dim = 4
	o := Options{Samples: 100, Seed: 1, Lower: make([]float64, dim), Upper: slices.Repeat([]float64{1}, dim)}
	r := firstScan(t, waves(dim, 1000), dim, o)
	_, round := finalRound(t, bent, 2, Options{Samples: 100})
	for _, a := range r.searchAdvice() {
		ladder.AddCheck(round, a)
	}
	if v := round.Verdict(); round.Status() != tempering.StatusUnknown || round.LogZDoubt() == "" || !strings.Contains(v, "together than a scan resolves") {
		t.Errorf("%s; want that the search is unfinished", v)
	}
}

func TestOnlyDeepSingletonsLeaveTheSearchUnfinished(t *testing.T) {
	for spacing, want := range map[float64]bool{0.1: true, 10: false} {
		r := newRun(t.Context(), bent, 2, Options{})
		r.places = []*place{{isolated: true, shape: newComponent([]float64{0, 0}, diagonalOf([]float64{1, 1}), 8)}}
		for i := range 40 {
			r.minima = append(r.minima, 0, spacing*float64(i))
		}
		if got := r.searchAdvice(); (len(got) == 1 && got[0].Code == "unfinished_search") != want {
			t.Errorf("minima %g nats apart: %v", spacing, got)
		}
	}
}

func TestIndependentCoordinatesFormNoGroup(t *testing.T) {
	const dim = 3
	rastrigin := rowwise(dim, func(x, gradient []float64) (energy float64) {
		for j, v := range x {
			sin, cos := math.Sincos(2 * math.Pi * v)
			energy, gradient[j] = energy+5*v*v-30*cos, 10*v+60*math.Pi*sin
		}
		return energy
	})
	r := firstScan(t, rastrigin, dim, Options{Seed: 1, Lower: slices.Repeat([]float64{-8}, dim), Upper: slices.Repeat([]float64{8}, dim)})
	if len(r.rugged) != dim || r.Groups != nil {
		t.Errorf("rugged coordinates %v and groups %v, want all and none", r.rugged, r.Groups)
	}
}

// Each box of a grid with 2ᵃ·3ᵇ cells gets one point of as many, up to the shift.
func TestHaltonFillsBoxesOfAnyProportions(t *testing.T) {
	for _, grid := range [][2]int{{64, 3}, {2, 81}} {
		sequence, seen := newHalton(2, func() float64 { return 1e-9 }), map[[2]int]bool{}
		for range grid[0] * grid[1] {
			p := sequence.next()
			seen[[2]int{int(p[0] * float64(grid[0])), int(p[1] * float64(grid[1]))}] = true
		}
		if len(seen) != grid[0]*grid[1] {
			t.Errorf("%d cells of %v have a point", len(seen), grid)
		}
	}
}

// Poisson counts with a non-centred effect each. Its exponentials overflow along every coordinate.
func TestTheSearchIsShortIfDescentsAgree(t *testing.T) {
	testlength.Slow(t)
	const dim = 300
	counts := rowwise(dim, func(x, gradient []float64) float64 {
		tau := math.Exp(x[0])
		energy := tau*tau/2 - x[0]
		gradient[0] = tau*tau - 1
		for j := 1; j < dim; j++ {
			count, rate := float64(j*j%7), math.Exp(1+tau*x[j])
			energy += x[j]*x[j]/2 + rate - count*math.Log(rate)
			gradient[0] += (rate - count) * tau * x[j]
			gradient[j] = x[j] + (rate-count)*tau
		}
		return energy
	})
	r := newRun(t.Context(), counts, dim, Options{Seed: 1})
	if err := r.advance(t.Context(), annealing); err != nil {
		t.Fatal(err)
	}
	// Two passes must agree, after one in which the variational fit finds the mass that lies far from this mode.
	if r.gradients > 60_000 || r.passes > 3 || len(r.places) != 1 || r.searchAdvice() != nil {
		t.Errorf("%d evaluations in %d passes, %d places, %v; want fewer than the ladders take", r.gradients, r.passes, len(r.places), r.searchAdvice())
	}
}

func TestAShortSearchFindsAFarMode(t *testing.T) {
	testlength.Slow(t)
	const dim, apart = 300, 30
	two := rowwise(dim, func(x, gradient []float64) (energy float64) {
		centre := 0.0
		if x[0]+x[1]+x[2] > 3*apart/2 {
			centre = apart
		}
		for j, v := range x {
			if gradient[j] = v; j < 3 {
				gradient[j] -= centre
			}
		}
		return dot(gradient, gradient) / 2
	})
	if modes, _ := firstScan(t, two, dim, Options{Seed: 1}).modes(); modes != 2 {
		t.Errorf("%d modes, want 2", modes)
	}
}
