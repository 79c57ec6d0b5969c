package engine

import (
	"errors"
	"math"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
)

// sliced makes only the rows [from, to) of batches with two numbers a row, and counts them. It spoils the other rows.
func sliced(whole func(n int, into []float32), made *atomic.Int64) func(n, from, to int, into []float32) error {
	return func(n, from, to int, into []float32) error {
		all := make([]float32, len(into))
		whole(n, all)
		if from > 0 {
			copy(into, slices.Repeat([]float32{float32(math.NaN())}, len(into)))
		}
		copy(into[2*from:2*to], all[2*from:])
		made.Add(int64(to - from))
		return nil
	}
}

// Processes that make only their rows, ahead of the step, come to the bits of one that makes whole batches.
func TestSlicesOfBatchesChangeNoBit(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	layout := Layout{Placement: "rung", Split: 1, Rungs: 3, Chains: 8, Groups: 1} // 32 rows in three parts, which are padded
	for on, rowsOfAStep := range map[string]int64{"all": 32 + 2, "cold": 32} {
		cfg := groupTraining(t, layout, "state", func(c *TrainerConfig) { c.GradientOn, c.Spec.Loss.DataNoise = on, 0.1 })
		want := trainGroup(t, b, cfg, [][]uint32{{0, 1, 2}}, false)
		var made atomic.Int64
		cfg.SomePositives, cfg.Positives = sliced(cfg.Positives, &made), nil
		for _, cfg.Ahead = range []bool{false, true} {
			if got := trainGroup(t, b, cfg, [][]uint32{{0}, {1}, {2}}, false); got != want {
				t.Errorf("gradient on %s, ahead %t: digest %.12s, want %.12s", on, cfg.Ahead, got, want)
			}
			if !cfg.Ahead && made.Load() != 10*rowsOfAStep { // trainGroup repeats one of its nine steps
				t.Errorf("gradient on %s: %d rows were made in 10 steps, want %d a step", on, made.Load(), rowsOfAStep)
			}
		}
	}
	cfg := dataShards(t, losses.Config{Kind: "flow_matching"}, 4, 1)
	want, rows := trainData(t, b, cfg, [][]uint32{nil}), cfg.Rows
	some := sliced(func(n int, into []float32) { rows(n, into, nil) }, new(atomic.Int64))
	cfg.Rows, cfg.SomeRows = nil, func(n, from, to int, x []float32, _ []int32) error {
		if to-from != 6 {
			return errors.New("rows of other shards")
		}
		return some(n, from, to, x)
	}
	if got := trainData(t, b, cfg, [][]uint32{{0}, {1}, {2}, {3}}); got != want {
		t.Errorf("without chains: digest %.12s, want %.12s", got, want)
	}
}

func TestNoiseOfASliceIsThatOfTheBatch(t *testing.T) {
	stream := func() *rng.Stream { return rng.New(1, rng.DataNoise, 2, 3) }
	whole := make([]float32, 9)
	addNoise(whole, 0, 9, 1, stream())
	for from := range 9 {
		part := make([]float32, 9)
		if addNoise(part, from, 9, 1, stream()); !slices.Equal(part[from:], whole[from:]) {
			t.Errorf("from %d: %v, want the end of %v", from, part, whole)
		}
	}
}

func TestAnErrorOfTheRowsEndsItsOwnStep(t *testing.T) {
	gone := errors.New("gone")
	cfg := groupTraining(t, Layout{Placement: "ladder", Split: 1, Rungs: 3, Chains: 8, Groups: 1}, "state", func(c *TrainerConfig) {
		c.Ahead, c.SomePositives = true, func(n, _, _ int, into []float32) error {
			c.Positives(n, into)
			return map[int]error{2: gone}[n]
		}
	})
	tr, err := NewTrainer(testutil.Backend(t, backend.Go), cfg)
	if err != nil {
		t.Fatal(err)
	}
	defer tr.Close()
	for err = tr.Start(); err == nil && tr.Step() < 5; {
		_, err = tr.TrainStep()
	}
	if !errors.Is(err, gone) || tr.Step() != 2 {
		t.Errorf("%v after %d steps, want the error after 2", err, tr.Step())
	}
}
