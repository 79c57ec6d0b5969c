package averaging_test

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
)

func TestDeadline(t *testing.T) {
	const s = time.Second
	repeat := func(n int, d time.Duration) []time.Duration {
		v := make([]time.Duration, n)
		for i := range v {
			v[i] = d
		}
		return v
	}
	for _, tc := range []struct {
		name    string
		offsets []time.Duration
		want    time.Duration
	}{
		{"nothing known", nil, 10 * time.Minute},
		{"one", []time.Duration{3 * s}, 3 * s},
		{"median 3, deviations 2 1 0 1 7", []time.Duration{1 * s, 2 * s, 3 * s, 4 * s, 10 * s}, 7 * s},
		{"any order", []time.Duration{10 * s, 3 * s, 1 * s, 4 * s, 2 * s}, 7 * s},
		{"even: median 2.5, deviations 1.5 0.5 0.5 1.5", []time.Duration{1 * s, 2 * s, 3 * s, 4 * s}, 6500 * time.Millisecond},
		{"one straggler changes nothing", append(repeat(9, 2*s), 500*s), 2 * s},
		{"at least half a second", repeat(5, time.Millisecond), 500 * time.Millisecond},
		{"at most ten minutes", []time.Duration{time.Hour, 2 * time.Hour, 3 * time.Hour}, 10 * time.Minute},
		{"a clock that went back, one that leapt", []time.Duration{-s, math.MinInt64, 2 * s, math.MaxInt64, 2 * s}, 10 * s},
		{"the last 32 alone", append(repeat(100, 60*s), repeat(32, 2*s)...), 2 * s},
		{"16 of the last 32: median 4, deviations 2", append(append(repeat(100, 60*s), repeat(16, 2*s)...), repeat(16, 6*s)...), 12 * s},
	} {
		var a averaging.Arrivals
		for _, d := range tc.offsets {
			a.Record(d)
		}
		if got := a.Deadline(); got != tc.want {
			t.Errorf("%s: %v, want %v", tc.name, got, tc.want)
		}
	}
}

// A group that reuses its memory and applies updates in place, slice by slice, has the bits of one that does neither.
func TestRoundsInPlace(t *testing.T) {
	const n, edge = 3000, 1280
	for _, format := range averaging.Formats {
		cfg := averaging.Config{Groups: 1, Outer: "nesterov", Format: format}.WithDefaults()
		f, inPlace := newFleet(t, cfg, normals(n, 0)), newFleet(t, cfg, normals(n, 0))
		g := inPlace.groups[0]
		var first *byte
		for round := range uint64(3) {
			x := normals(n, 1+round)
			if round == 2 { // a block without a change has no scale
				copy(x, g.Theta()[:edge])
			}
			v, r := g.Contribution(x), inPlace.outer.Open(1)
			if err := r.Add(averaging.Contribution{Generation: 1, Round: round, Vector: v}); err != nil {
				t.Fatal(err)
			}
			update, err := inPlace.outer.Step(r)
			if err != nil {
				t.Fatal(err)
			}
			for from, to := range map[int]int{0: edge, edge: n} {
				slice, err := averaging.Parse(format, to-from, update.Bytes()[averaging.Size(format, from):averaging.Size(format, to)])
				if err = errors.Join(err, g.ApplyAt(from, slice)); err != nil {
					t.Fatal(err)
				}
			}
			if want := f.round(t, [][]float32{x})[0]; !slices.Equal(g.Theta(), want) {
				t.Errorf("%s, round %d: other parameters in place", format, round)
			}
			if first = cmp.Or(first, &v.Bytes()[0]); first != &v.Bytes()[0] {
				t.Errorf("%s, round %d: the contribution has new memory", format, round)
			}
			g.Recycle(v)
		}
		if err := g.ApplyAt(1, g.Contribution(normals(n, 0))); err == nil {
			t.Errorf("%s: a slice beyond the end is applied", format)
		}
	}
}
