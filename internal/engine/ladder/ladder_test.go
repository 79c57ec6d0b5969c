package ladder

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

func TestRoundsDoubleAndAddUp(t *testing.T) {
	for total, want := range map[int][]int{0: nil, 1: {1}, 3: {3}, 4: {2, 2}, 14: {2, 4, 8}, 21: {2, 4, 15}, 22: {2, 4, 8, 8}, 100: {2, 4, 8, 16, 32, 38}} {
		var got []int
		for scans, last := range Rounds(FirstRound, total) {
			got = append(got, scans)
			if last != (len(got) == len(want)) {
				t.Errorf("%d scans: round %d is the last: %t", total, len(got), last)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%d scans: rounds of %v, want %v", total, got, want)
		}
	}
}

// randomScan returns scan number n of all ladders. The walkers are one for each ladder.
func randomScan(z *rand.Rand, o Options, n int, invalid float64) (s Scan) {
	for chain := range o.Rungs * o.Ladders {
		s.V = append(s.V, z.NormFloat64()+float64(chain/o.Ladders))
		if z.Float64() < invalid {
			s.V[chain] = math.NaN()
		}
	}
	s.Work = make([][]float64, 2*(o.Rungs-1))
	for range o.Ladders {
		for i := range s.Work {
			if !o.Alternating || i/2%2 == n%2 {
				s.Work[i] = append(s.Work[i], z.NormFloat64())
			}
		}
		for range o.Dim {
			s.States = append(s.States, float32(z.NormFloat64()))
		}
		s.Energy = append(s.Energy, z.NormFloat64())
		s.Walkers = append(s.Walkers, z.Int32N(int32(o.Rungs)))
		s.Restarted = append(s.Restarted, z.IntN(4) == 0)
	}
	return s
}

// part returns what a process with the ladders from, …, to−1 sees of a scan.
func (s Scan) part(o Options, from, to int) Scan {
	out := Scan{States: s.States[from*o.Dim : to*o.Dim], Energy: s.Energy[from:to], Walkers: s.Walkers[from:to], Restarted: s.Restarted[from:to]}
	for rung := range slices.Chunk(s.V, o.Ladders) {
		out.V = append(out.V, rung[from:to]...)
	}
	for _, work := range s.Work {
		if work != nil {
			work = work[from:to]
		}
		out.Work = append(out.Work, work)
	}
	return out
}

// results returns everything that can be read off a recorder, with every bit of the numbers.
func results(t *testing.T, r *Recorder, rungs int) string {
	s := Summary{Rejections: slices.Repeat([]float64{0.3}, rungs-1), Attempts: 100}
	for k := range rungs {
		s.Betas = append(s.Betas, float64(k)/float64(rungs-1))
	}
	round := r.Round(s)
	if err := r.Illustrate(round, nil, nil); err != nil {
		t.Fatal(err)
	}
	z := round.LogZ
	round.LogZ = nil // Its address would be printed.
	return fmt.Sprintf("%+v\n%+v\n%v %v %v", *round, z, r.V, r.Work, r.Statistics)
}

// However the ladders are divided among recorders, and whatever is thinned, their merger is the recorder of all, also after package gob
// has carried the parts. The same holds for a selection and the recorder of its ladders.
func TestRecordersMergeWithoutChangingABit(t *testing.T) {
	withLogZ, withFault := 0, 0
	for seed := range uint64(60) {
		z := rand.New(rand.NewPCG(seed, 0))
		thinning := func() mixing.Thinning {
			return mixing.Thinning{Limit: 2 + z.IntN(40), Stride: z.IntN(3), Eager: z.IntN(2) == 0}
		}
		o := Options{Rungs: 2 + z.IntN(4), Ladders: 2 + z.IntN(7), Dim: 1 + z.IntN(4), Seed: seed, Energy: z.IntN(2) == 0,
			V: thinning(), Statistics: thinning(), Walkers: thinning()}
		if z.IntN(2) == 0 {
			o.Work, o.Alternating = mixing.Thinning{Limit: 2 + 2*z.IntN(20)}, z.IntN(2) == 0
		}
		edges := append(z.Perm(o.Ladders)[:1+z.IntN(o.Ladders)], 0, o.Ladders)
		edges = slices.Compact(slices.Sorted(slices.Values(edges)))
		whole, parts := NewRecorder(o), []*Recorder{}
		for i, to := range edges[1:] {
			own := o
			own.Ladders = to - edges[i]
			parts = append(parts, NewRecorder(own))
		}
		invalid := 0.01 * float64(z.IntN(2))
		for n := range 2 + z.IntN(150) {
			s := randomScan(z, o, n, invalid)
			whole.Add(s)
			for i, part := range parts {
				part.Add(s.part(o, edges[i], edges[i+1]))
			}
		}
		for i, part := range parts {
			var wire bytes.Buffer
			parts[i] = &Recorder{}
			if err := gob.NewEncoder(&wire).Encode(part); err != nil {
				t.Fatal(err)
			}
			if err := gob.NewDecoder(&wire).Decode(parts[i]); err != nil {
				t.Fatal(err)
			}
		}
		merged, err := Merge(parts...)
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		want := results(t, whole, o.Rungs)
		if got := results(t, merged, o.Rungs); got != want {
			t.Fatalf("seed %d, parts at %v: merged\n%s\nwant\n%s", seed, edges, got, want)
		}
		last := parts[len(parts)-1]
		last.Walkers.Kept = nil
		if results(t, whole.Select(rng.Indices(o.Ladders)[edges[len(edges)-2]:]), o.Rungs) != results(t, last, o.Rungs) {
			t.Fatalf("seed %d: the selection of the last ladders differs from their own recorder", seed)
		}
		if strings.Contains(want, "V is NaN") {
			withFault++
		} else if strings.Contains(want, "Bridge:") {
			withLogZ++
		}
	}
	if withLogZ == 0 || withFault == 0 {
		t.Errorf("%d cases had a log Z and %d an invalid V, want some of each", withLogZ, withFault)
	}
}

func TestMergeRefusesOtherRounds(t *testing.T) {
	o := Options{Rungs: 2, Ladders: 1, V: mixing.Thinning{Limit: 4}}
	longer := NewRecorder(o)
	longer.Add(Scan{V: []float64{0, 0}})
	for name, other := range map[string]*Recorder{
		"scans": longer,
		"rungs": NewRecorder(Options{Rungs: 3, Ladders: 1, V: o.V}),
		"limit": NewRecorder(Options{Rungs: 2, Ladders: 1, V: mixing.Thinning{Limit: 8}}),
	} {
		if _, err := Merge(NewRecorder(o), other); err == nil {
			t.Errorf("other %s: no error", name)
		}
	}
}

// With a standard normal reference and V = x, rung β is N(β, 1), and log Z is ½.
func TestRoundHasTheKnownLogZ(t *testing.T) {
	const ladders, scans = 8, 1000
	betas, z := []float64{0, 0.5, 1}, rand.New(rand.NewPCG(1, 2))
	r := NewRecorder(Options{Rungs: len(betas), Ladders: ladders, V: mixing.Thinning{Limit: 300}})
	for range scans {
		s := Scan{Restarted: make([]bool, ladders)}
		s.Restarted[2] = true
		for chain := range len(betas) * ladders {
			s.V = append(s.V, betas[chain/ladders]+z.NormFloat64())
		}
		r.Add(s)
	}
	round := r.Round(Summary{Betas: betas, Rejections: []float64{0.28, 0.28}, Attempts: scans, LogMass: -2})
	if got := round.LogZ; math.Abs(got.Bridge+1.5) > 4*got.BridgeErr || got.BridgeErr > 0.03 {
		t.Errorf("log Z %.3f ± %.3f, want 0.5 − 2", got.Bridge, got.BridgeErr)
	}
	if round.Scans != scans || r.V.Scans() != scans/4 || round.Restarts != scans || r.Select([]int{0, 1}).TotalRestarts() != 0 {
		t.Errorf("%d scans, %d kept, restarts %v; want every fourth kept, and all restarts in ladder 2", round.Scans, r.V.Scans(), r.Restarts)
	}
}
