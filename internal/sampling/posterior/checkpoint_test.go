package posterior

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// bentModes has two bent modes, so that the reference is fitted several times.
func bentModes(x []float64) float64 {
	return -logSum(logNormal(x[0], -4, 1), logNormal(x[0], 5, 0.5)) - logNormal(x[1], math.Sin(2*x[0]), 0.1)
}

// outcome is all of a result that does not depend on the clock.
func outcome(got *Result) string {
	r := got.Rounds[len(got.Rounds)-1]
	return fmt.Sprintf("%.8x, %d rounds, %d gradients, %d arrivals, %v, %s",
		sha256.Sum256(fmt.Append(nil, got.X, got.Moves)), len(got.Rounds), r.Gradients, r.Search.Arrivals, r.LogZ.Bridge, r.Verdict())
}

func TestThreadsAndInterruptsChangeNothing(t *testing.T) {
	testlength.Heavy(t)
	manyModes := func(x []float64) float64 { return floats.Dot(x, x)/50 - 4*math.Cos(6*x[0]) - 4*math.Cos(6*x[1]) } // its chains jump
	for name, f := range map[string]func([]float64) float64{"curved": bentModes, "many modes": manyModes, "a ridge": bananas} {
		t.Run(name, func(t *testing.T) {
			energy, o := differenced(2, f), Options{Samples: 1000, Seed: 3, MaxScans: 200}
			whole, err := Sample(t.Context(), energy, 2, o)
			if err != nil {
				t.Fatal(err)
			}
			o.Save = func(state []byte) error {
				o.Resume = state
				return nil
			}
			var got *Result
			runs := 0
			for stopAt := 0; got == nil || got.Ended == "interrupted"; stopAt += 77 {
				ctx, cancel := context.WithCancel(t.Context())
				o.Searching = func(p Progress) {
					if stopAt == 0 && p.Passes > 0 {
						cancel()
					}
				}
				o.Scan = func(made, _ int) {
					if made > stopAt {
						cancel()
					}
				}
				o.Threads, o.TimeSliced = 4-runs%4, runs%3 == 0
				got, err = Sample(ctx, energy, 2, o)
				cancel()
				if err != nil && !errors.Is(err, context.Canceled) || o.Resume == nil {
					t.Fatalf("run %d: %v, with a checkpoint of %d bytes", runs, err, len(o.Resume))
				}
				runs++
			}
			if outcome(got) != outcome(whole) || runs < 4 {
				t.Errorf("in %d runs: %s\nin one: %s", runs, outcome(got), outcome(whole))
			}
		})
	}
}

func TestResume(t *testing.T) {
	testlength.Slow(t)
	var saved []byte
	first, before := sampled(t, 2, bentModes, Options{Save: func(state []byte) error {
		saved = state
		return nil
	}})
	if again, _ := sampled(t, 2, bentModes, Options{Resume: saved}); outcome(again) != outcome(first) {
		t.Errorf("a finished run: %s, want %s", outcome(again), outcome(first))
	}
	finer := Options{Resume: saved, Samples: 8000, LogZError: before.LogZ.BridgeErr / 2, Searching: func(Progress) { t.Error("it searches again") }}
	if more, r := sampled(t, 2, bentModes, finer); len(more.Energy) != 8000 || r.Scans <= before.Scans || math.Abs(r.LogZ.Bridge-math.Ln2) > 4*finer.LogZError {
		t.Errorf("%d samples in %d scans after %d: %s", len(more.Energy), r.Scans, before.Scans, r.Verdict())
	}
	other := differenced(2, func(x []float64) float64 { return bentModes(x) + 1e-3 })
	for want, o := range map[string]Options{
		"seed: 2, and the checkpoint has 1": {Seed: 2, Resume: saved},
		"bounds: ":                          {Seed: 1, Resume: saved, Lower: []float64{-9, -9}},
		"the energy is":                     {Seed: 1, Resume: saved},
		"damaged":                           {Seed: 1, Resume: saved[:len(saved)/2]},
		"no checkpoint":                     {Seed: 1, Resume: []byte("x")},
	} {
		if _, err := Sample(t.Context(), other, 2, o); !errors.Is(err, ErrCheckpoint) || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}

// A device pays for every call.
func TestOneThreadPassesAllChainsAtOnce(t *testing.T) {
	testlength.Slow(t)
	energy, largest, scanning := differenced(2, bentModes), 0, false
	counted := func(ctx context.Context, x []float64) ([]float64, []float64, error) {
		if scanning {
			largest = max(largest, len(x)/2)
		}
		return energy(ctx, x)
	}
	_, err := Sample(t.Context(), counted, 2, Options{Samples: 100, Rungs: 5, Ladders: 100, MaxScans: 4, Scan: func(made, _ int) { scanning = made == 1 }})
	if err != nil || largest != 5*100 {
		t.Errorf("at most %d points in a call, %v; want the 500 chains of all rungs", largest, err)
	}
}
