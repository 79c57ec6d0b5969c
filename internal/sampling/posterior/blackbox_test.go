package posterior

import (
	"context"
	"errors"
	"math"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func final(got *Result) *tempering.Round { return got.Rounds[len(got.Rounds)-1] }

func TestBlackBoxesHaveTheirKnownAnswers(t *testing.T) {
	testlength.Heavy(t)
	for name, b := range blackBoxes {
		t.Run(name, func(t *testing.T) {
			got, calls, err := b.sample(t.Context(), 1)
			if err != nil {
				t.Fatal(err)
			}
			r := final(got)
			if r.LogZDoubt() != "" || got.Ended != "precision" || calls > b.maxCalls || r.Search.Calls != uint64(calls) {
				t.Fatalf("%s, ended by %s after %d calls; want that it mixes within %d", r.Verdict(), got.Ended, calls, b.maxCalls)
			}
			if z := r.LogZ; math.Abs(z.Bridge-b.logZ) > 3*LogZError {
				t.Errorf("log Z %.4f ± %.4f, want %.4f", z.Bridge, z.BridgeErr, b.logZ)
			}
			if s := share(got.X, b.dim, b.part); math.Abs(s-b.share) > 4*math.Sqrt(b.share*(1-b.share)/500) { // half of the draws are effective
				t.Errorf("the part has %.3f of the samples, want %.3f", s, b.share)
			}
		})
	}
}

// Draws of the reference as proposals, and local moves that only some states get, keep the target.
func TestMovesWithoutGradientsKeepTheirDistribution(t *testing.T) {
	const n = 10_000
	r, states := standardNormal(t, n, Options{NoGradients: true})
	l, err := r.newLeg(unevenMixture(), []kernel{{}, {beta: 1, step: 0.8, logZ: 1}}, n, func(_, i int) point { return states[i] })
	if err != nil {
		t.Fatal(err)
	}
	for range thinEvery + 1 {
		if _, err := l.swap(l.explore(r.target)); err != nil {
			t.Fatal(err)
		}
	}
	if k := l.kernels[1]; k.accepted < n/20 || k.moves > 2*n*0.8 {
		t.Errorf("%g of %g local moves were accepted, want many, and none for a part of the states", k.accepted, k.moves)
	}
	wantStandardNormal(t, l.targets())
}

func TestCallsThatRunOutNeverMix(t *testing.T) {
	testlength.Heavy(t)
	b := blackBoxes["NaN outside of a triangle"]
	b.options.ESS = 1e5
	for limit := uint64(MinCalls); limit < 50_000; limit = limit * 7 / 4 {
		b.options.MaxCalls = limit
		got, calls, err := b.sample(t.Context(), limit)
		if errors.Is(err, ErrNoSupport) && limit < 1000 {
			continue
		} else if err != nil {
			t.Fatal(err)
		}
		if r := final(got); calls > int(limit) || got.Ended != "calls" || len(got.X) == 0 || r.Status() != tempering.StatusTooShort || !strings.Contains(r.Verdict(), "--max-calls") {
			t.Errorf("%d calls of %d, ended by %s with %d numbers: %s", calls, limit, got.Ended, len(got.X), r.Verdict())
		}
	}
	for _, limit := range []uint64{MinCalls, 5000, 400_000} {
		got, r := sampled(t, 2, bentModes, Options{MaxCalls: limit, ESS: 1e6})
		if scan := uint64(2 * Ladders * fittedSteps); r.Search.Calls > limit+scan || got.Ended != "calls" || r.Status() != tempering.StatusTooShort {
			t.Errorf("with gradients, %d calls of %d, ended by %s: %s", r.Search.Calls, limit, got.Ended, r.Verdict())
		}
	}
}

func TestASlowEnergyEndsInTime(t *testing.T) {
	for _, limit := range []time.Duration{time.Second, 6 * time.Second, 20 * time.Second} {
		for _, noGradients := range []bool{true, false} {
			synctest.Test(t, func(t *testing.T) {
				energy := differenced(2, func(x []float64) float64 { return floats.Dot(x, x) })
				slow := func(ctx context.Context, x []float64) ([]float64, []float64, error) {
					time.Sleep(time.Duration(len(x)) * time.Millisecond)
					return energy(ctx, x)
				}
				began := time.Now()
				got, err := Sample(t.Context(), slow, 2, Options{Samples: 1000, ESS: 1e5, Time: limit, NoGradients: noGradients})
				if err != nil {
					t.Fatal(err)
				}
				if took := time.Since(began); took > limit*13/10 || got.Ended != "time" || len(got.X) == 0 || final(got).Mixes() {
					t.Errorf("no gradients %t: %v of %v, ended by %s: %s", noGradients, took, limit, got.Ended, final(got).Verdict())
				}
			})
		}
	}
}

func TestABlackBoxResumesExactly(t *testing.T) {
	testlength.Heavy(t)
	b := blackBox{dim: 2, energy: bentModes}
	whole, _, err := b.sample(t.Context(), 1)
	if err != nil {
		t.Fatal(err)
	}
	var states [][]byte
	b.options.SaveEvery, b.options.Save = time.Nanosecond, func(state []byte) error {
		if len(states) < 24 {
			states = append(states, state)
		}
		return nil
	}
	ctx, cancel := context.WithCancel(t.Context())
	b.options.Scan = func(int, int) {
		if len(states) == 24 {
			cancel()
		}
	}
	if _, _, err := b.sample(ctx, 1); err != nil && !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	cancel()
	for _, i := range []int{1, 7, 23} {
		b.options = Options{Resume: states[i]}
		if got, _, err := b.sample(t.Context(), 1); err != nil || outcome(got) != outcome(whole) {
			t.Fatalf("resumed after step %d (%v), want %s", i, err, outcome(whole))
		}
	}
	if _, err := Sample(t.Context(), differenced(2, bentModes), 2, Options{Samples: 1000, Seed: 1, Resume: states[1]}); !errors.Is(err, ErrCheckpoint) {
		t.Errorf("resumed with gradients: %v", err)
	}
}

// The energy is no periodic function, so that a value beyond the bounds would show.
func TestAPeriodicCoordinateHasOneModeAcrossItsSeam(t *testing.T) {
	testlength.Slow(t)
	o := Options{Lower: []float64{1}, Upper: []float64{11}, Periodic: []int{0}, Starts: []float64{10.9}}
	for _, o.NoGradients = range []bool{false, true} {
		got, r := sampled(t, 1, func(x []float64) float64 { return -logNormal(min(x[0]-1, 11-x[0]), 0, 0.5) }, o)
		s := share(got.X, 1, func(x []float64) bool { return x[0] > 6 })
		if !r.Mixes() || r.Search.Modes != 1 || math.Abs(r.LogZ.Bridge) > LogZError || math.Abs(s-0.5) > 0.06 || floats.Min(got.X) < 1 || floats.Max(got.X) > 11 {
			t.Errorf("%s; %.2f above the middle, from %g to %g", r.Verdict(), s, floats.Min(got.X), floats.Max(got.X))
		}
	}
	if err := (Options{Lower: []float64{0}, Periodic: []int{0}}).Validate(1); err == nil || !strings.Contains(err.Error(), "x_0 lacks a bound") {
		t.Error(err)
	}
}
