package dependence

import (
	"cmp"
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

func measured(rows [][]float64) Result {
	return Measure(Rows{N: len(rows), Dim: len(rows[0]), Read: func(out []float64, i int) { copy(out, rows[i]) }})
}

func made(n int, row func(i int) []float64) (rows [][]float64) {
	for i := range n {
		rows = append(rows, row(i))
	}
	return rows
}

// autoregressive returns a standard normal AR(1) process with an integrated autocorrelation time.
func autoregressive(z *rng.Stream, time float64) func() float64 {
	a, x := (time-1)/(time+1), z.Normal()
	return func() float64 {
		x = a*x + math.Sqrt(1-a*a)*z.Normal()
		return x
	}
}

func TestSortedRowsAreIndependent(t *testing.T) {
	for seed, n := range []int{60, 150, 400, 1000, 3000, 6000} {
		z := rng.New(uint64(seed), rng.Dataset, 0, 0)
		means := z.Normals(100)
		table := made(n, func(int) []float64 {
			few, many, x := z.IntN(5), z.IntN(100), z.Normal()
			return []float64{float64(few), float64(many), x, 8*means[few] + z.Normal(), 8*means[many] + z.Normal(), math.Sin(3*x) + z.Normal()/5, math.Exp(x), math.Round(10 * x)}
		})
		for _, keys := range [][]int{nil, {0}, {1}, {2}, {3}, {4}, {5}, {7}, {0, 2}, {0, 1, 2}} {
			rows := slices.SortedStableFunc(slices.Values(table), func(a, b []float64) (order int) {
				for _, j := range keys {
					order = cmp.Or(order, cmp.Compare(a[j], b[j]))
				}
				return order
			})
			if got := measured(rows); got != (Result{}) {
				t.Errorf("%d rows sorted by the columns %v: %+v", n, keys, got)
			}
		}
		clusters := min(10, n/40) // Smaller ones cannot be told from repeated measurements.
		for name, row := range map[string]func(i int) []float64{
			"clusters without their labels": func(i int) []float64 {
				return []float64{8*means[clusters*i/n] + z.Normal(), 8*means[10+clusters*i/n] + z.Normal()}
			},
			"classes in turn": func(i int) []float64 { return []float64{8*means[i%10] + z.Normal()} },
			"a curve on a grid": func(i int) []float64 {
				return []float64{float64(i), math.Sin(10*float64(i)/float64(n)) + z.Normal()/10}
			},
			"constants and gaps": func(int) []float64 { return []float64{1, math.NaN()} },
		} {
			if got := measured(made(n, row)); got != (Result{}) {
				t.Errorf("%d rows of %s: %+v", n, name, got)
			}
		}
	}
}

func TestManySortedClassesGetNoBlocks(t *testing.T) {
	const n = 2400
	z := rng.New(0, rng.Dataset, 0, 0)
	for _, classes := range []int{40, 100} {
		means := z.Normals(2 * classes)
		around := func(noise func() float64) Result {
			return measured(made(n, func(i int) []float64 {
				mean := means[2*(i*classes/n):]
				return []float64{10*mean[0] + noise(), 10*mean[1] + z.Normal()}
			}))
		}
		if got := around(z.Normal); got.Choose(Auto) != 0 || got.Choose(EarlierAuto) < 2 || got.Choose(7) != 7 {
			t.Errorf("%d classes: %+v, want blocks only as in earlier versions or by request", classes, got)
		}
		if got := around(autoregressive(z, 10)); got.Choose(Auto) < 2 {
			t.Errorf("%d trajectories: %+v, want blocks", classes, got)
		}
	}
}

func TestDependenceIsFound(t *testing.T) {
	const n = 4000
	for seed := range uint64(3) {
		z := rng.New(seed, rng.Dataset, 0, 0)
		fast, slow, walk, held := autoregressive(z, 4), autoregressive(z, 40), 0.0, 0.0
		var walkers []func() float64
		for range 300 {
			walkers = append(walkers, autoregressive(z, 10))
		}
		for _, tc := range []struct {
			name string
			n    int
			time float64 // 0 if it is not known
			row  func(i int) []float64
		}{
			{"a short dependence", n, 4, func(int) []float64 { return []float64{fast()} }},
			{"the same in a long file", 400_000, 4, func(int) []float64 { return []float64{fast()} }},
			{"a long one in a long file", 100_000, 40, func(int) []float64 { return []float64{slow()} }},
			{"one slow column", n, 40, func(int) []float64 { return append(z.Normals(5), slow()) }},
			{"beside a counter", n, 4, func(i int) []float64 { return []float64{float64(i), fast()} }},
			{"beside the day", n, 40, func(i int) []float64 { return []float64{float64(i / 24), slow()} }},
			{"within sorted classes", n, 4, func(i int) []float64 { return []float64{float64(i / 500), float64(i/500*20) + fast()} }},
			{"with noise", n, 20, func(int) []float64 { return []float64{slow() + z.Normal()} }},
			{"volatility", n, 0, func(int) []float64 { return []float64{math.Exp(slow()) * z.Normal()} }},
			{"bits", n, 0, func(int) []float64 { return []float64{math.Copysign(1, slow())} }},
			{"walkers in turn", n, 10, func(i int) []float64 { return []float64{walkers[i%8]()} }},
			{"300 walkers in turn", 3 * n, 0, func(i int) []float64 { return []float64{walkers[i%300]()} }},
			{"states that return", n, 0, func(i int) []float64 {
				if i%60 == 0 {
					held = float64(z.IntN(3))
				}
				return []float64{held + z.Normal()/10}
			}},
			{"a random walk", 400, 0, func(int) []float64 {
				walk += z.Normal()
				return []float64{walk}
			}},
			{"repeated measurements", n, 5, func(i int) []float64 {
				if i%5 == 0 {
					held = z.Normal()
				}
				return []float64{held + z.Normal()/10}
			}},
		} {
			// An estimate of the time from a hundred effective rows has an error of about a third.
			got := measured(made(tc.n, tc.row))
			if got.Choose(Auto) < 2 || got.BlockRows > tc.n/minBlocks || tc.time > 0 && (got.Time < tc.time/2.5 || got.Time > 2.5*tc.time) {
				t.Errorf("seed %d, %s: %+v, want blocks, and a time of about %g", seed, tc.name, got, tc.time)
			}
		}
	}
}

func TestASplitHoldsOutBlocksAllOverTheFile(t *testing.T) {
	const n, length, held = 1000, 20, 200
	b := Divide(n, length, 2)
	for seed := range uint64(10) {
		order := b.Split(rng.New(seed, rng.Split, 0, 0).Perm(n), held)
		if len(slices.Compact(slices.Sorted(slices.Values(order)))) != n {
			t.Fatalf("seed %d: rows are lost", seed)
		}
		blocks := slices.Compact(slices.Sorted(slices.Values(b.Part(order[:held]).Of)))
		if len(blocks) != held/length {
			t.Errorf("seed %d: rows of the blocks %v, want %d whole ones", seed, blocks, held/length)
		}
		for k := 1; k < len(blocks); k++ {
			if gap := blocks[k] - blocks[k-1]; gap < 2 || gap > 2*n/held {
				t.Errorf("seed %d: the blocks %v, want about every fifth", seed, blocks)
			}
		}
	}
}

// The means of many series, in units of their stated errors, must have about the variance 1. Over rows it would be the time.
func TestErrorsOverBlocksAreCalibrated(t *testing.T) {
	const n, time, trials = 1000, 10, 400
	z, squares := rng.New(1, rng.Dataset, 0, 0), 0.0
	for range trials {
		next, values := autoregressive(z, time), make([]float64, n)
		for i := range values {
			values[i] = next()
		}
		mean, std := stat.MeanStdDev(values, nil)
		squares += math.Pow(mean/(std/math.Sqrt(n)*Divide(n, timesInBlock*time, time).Inflation(values, nil)), 2) / trials
	}
	if math.Abs(squares-1) > 0.3 {
		t.Errorf("the variance is %.2f, want 1 ± 0.1", squares)
	}
}

func TestBlocksAreMeasuredAgainWithoutADrift(t *testing.T) {
	const n, length, timeOfDrift = 30_000, 50, 3000
	z := rng.New(1, rng.Dataset, 0, 0)
	for time, want := range map[float64]float64{5: n / 5, 100: n / timeOfDrift} {
		next := autoregressive(z, time)
		rows := made(n, func(int) []float64 { return []float64{z.Normal(), next()} })
		got := Divide(n, length, timeOfDrift).Remeasured(Rows{N: n, Dim: 2, Read: func(out []float64, i int) { copy(out, rows[i]) }})
		if math.Abs(got.ESS/want-1) > 0.25 { // three standard errors of 300 blocks
			t.Errorf("time %g: ESS %.0f, want %.0f", time, got.ESS, want)
		}
	}
}
