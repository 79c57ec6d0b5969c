package backend_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// product is a DotGeneral with one summed axis.
type product struct {
	x, y              []int // dimensions
	contractX, batchX int   // batchX and batchY are an axis, or −1
	contractY, batchY int
}

// Products of every form come to the sums that define them, on both sides of the sizes at which a backend writes them differently.
func TestProductsOfAllSizes(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	var cases []product
	for _, n := range []int{1, 4, 5, 32, 33} {
		cases = append(cases,
			product{x: []int{17, n}, contractX: 1, batchX: -1, y: []int{n, 18}, contractY: 0, batchY: -1},
			product{x: []int{n, 17}, contractX: 0, batchX: -1, y: []int{18, n}, contractY: 1, batchY: -1},
			product{x: []int{3, 5, n}, contractX: 2, batchX: 0, y: []int{3, n, 9}, contractY: 1, batchY: 0},
			product{x: []int{n, 5, 3}, contractX: 0, batchX: 2, y: []int{n, 3, 9}, contractY: 0, batchY: 1}, // as in attention
			product{x: []int{3, 5, n}, contractX: 2, batchX: 0, y: []int{3, 9, n}, contractY: 2, batchY: 0})
	}
	for _, columns := range []int{1, 2, 4, 5} { // as in the gradient of a first layer
		for _, n := range []int{31, 32, 500} {
			cases = append(cases, product{x: []int{n, 17}, contractX: 0, batchX: -1, y: []int{n, columns}, contractY: 0, batchY: -1})
		}
	}
	cases = append(cases, // so many rows that pure Go takes narrow products in groups of them, 1021 being prime
		product{x: []int{1020, 2}, contractX: 1, batchX: -1, y: []int{2, 40}, contractY: 0, batchY: -1},
		product{x: []int{1020, 40}, contractX: 1, batchX: -1, y: []int{16, 40}, contractY: 1, batchY: -1},
		product{x: []int{1021, 16}, contractX: 1, batchX: -1, y: []int{16, 40}, contractY: 0, batchY: -1})
	var in []testutil.Tensor
	for _, c := range cases {
		for _, dims := range [][]int{c.x, c.y} {
			a := testutil.Filled(0, dims...)
			for i := range a.Data {
				a.Data[i] = r.NormFloat64()
			}
			in = append(in, a)
		}
	}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		out := testutil.Eval(t, b, dtypes.Float64, in, func(in []*Node) (out []*Node) {
			for i, c := range cases {
				out = append(out, DotGeneral(in[2*i], []int{c.contractX}, axis(c.batchX), in[2*i+1], []int{c.contractY}, axis(c.batchY)))
			}
			return out
		})
		for i, c := range cases {
			want := c.sums(in[2*i], in[2*i+1])
			if len(out[i]) != len(want) {
				t.Fatalf("%s: %d numbers, want %d", c, len(out[i]), len(want))
			}
			for j, v := range want {
				if math.Abs(out[i][j]-v) > 1e-12 {
					t.Errorf("%s: element %d: %g, want %g", c, j, out[i][j], v)
					break
				}
			}
		}
	})
}

// Sums over each set of axes, on both sides of the sizes at which a backend writes them differently.
func TestSumsOverAxes(t *testing.T) {
	var in []testutil.Tensor
	for _, dims := range [][]int{{16, 16, 16}, {16, 17, 4, 4}, {17, 19, 16}, {4, 64, 15}, {5, 3}, {8, 4, 256}, {32, 132}, {5003}, {70_000}} {
		in = append(in, unlike(dims...))
	}
	var sets [][]int // of axes, for each input
	for _, a := range in {
		for bits := 1; bits < 1<<len(a.Shape); bits++ {
			sets = append(sets, slices.DeleteFunc([]int{0, 1, 2, 3}, func(a int) bool { return bits&(1<<a) == 0 }))
		}
	}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		out := testutil.Eval(t, b, dtypes.Float64, in, func(in []*Node) (out []*Node) {
			for _, x := range in {
				for bits := 1; bits < 1<<x.Rank(); bits++ {
					out = append(out, ReduceSum(x, sets[len(out)]...))
				}
			}
			return out
		})
		i := 0
		for _, a := range in {
			for bits := 1; bits < 1<<len(a.Shape); bits++ {
				testutil.Compare(t, fmt.Sprintf("%v over %v", a.Shape, sets[i]), out[i], summed(a, sets[i]), testutil.Tolerance{ATol: 1e-11})
				i++
			}
		}
	})
}

// A sum over rows that are sums themselves, which goes another way on XLA.
func TestSumsOfSums(t *testing.T) {
	a := unlike(40, 3, 17)
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		out := testutil.Eval(t, b, dtypes.Float64, []testutil.Tensor{a}, func(in []*Node) []*Node {
			tokens := ReduceSum(in[0], 1)
			return []*Node{tokens, ReduceSum(tokens, 0), ReduceSum(Reshape(tokens, 40, 17), 0)}
		})
		all := summed(a, []int{0, 1})
		for i, want := range []testutil.Tensor{summed(a, []int{1}), all, all} {
			testutil.Compare(t, fmt.Sprintf("result %d", i), out[i], want, testutil.Tolerance{ATol: 1e-11})
		}
	})
}

// unlike is an array of numbers that have no pattern.
func unlike(dims ...int) testutil.Tensor {
	a := testutil.Filled(0, dims...)
	for i := range a.Data {
		a.Data[i] = math.Sin(float64(i * i))
	}
	return a
}

// summed is a summed over axes, by the definition.
func summed(a testutil.Tensor, axes []int) testutil.Tensor {
	size, kept := 1, []int(nil)
	stride := make([]int, len(a.Shape)) // in the result, 0 for an axis that is summed over
	for axis := len(a.Shape) - 1; axis >= 0; axis-- {
		if !slices.Contains(axes, axis) {
			stride[axis], size = size, size*a.Shape[axis]
			kept = append([]int{a.Shape[axis]}, kept...)
		}
	}
	out := testutil.Filled(0, kept...)
	for i, v := range a.Data {
		at := 0
		for axis := len(a.Shape) - 1; axis >= 0; axis-- {
			at += i % a.Shape[axis] * stride[axis]
			i /= a.Shape[axis]
		}
		out.Data[at] += v
	}
	return out
}

func axis(a int) []int {
	if a < 0 {
		return nil
	}
	return []int{a}
}

func (c product) String() string {
	return fmt.Sprintf("%v summed over %d, batch %d, by %v over %d, batch %d", c.x, c.contractX, c.batchX, c.y, c.contractY, c.batchY)
}

// sums is the product by its definition, [batch, x, y].
func (c product) sums(x, y testutil.Tensor) (out []float64) {
	free := func(dims []int, contract, batch int) int {
		return slices.IndexFunc([]int{0, 1, 2}, func(a int) bool { return a < len(dims) && a != contract && a != batch })
	}
	at := func(a testutil.Tensor, index map[int]int) float64 {
		i := 0
		for axis, n := range a.Shape {
			i = i*n + index[axis]
		}
		return a.Data[i]
	}
	freeX, freeY := free(c.x, c.contractX, c.batchX), free(c.y, c.contractY, c.batchY)
	batches := 1
	if c.batchX >= 0 {
		batches = c.x[c.batchX]
	}
	for b := range batches {
		for i := range c.x[freeX] {
			for j := range c.y[freeY] {
				sum := 0.0
				for k := range c.x[c.contractX] {
					sum += at(x, map[int]int{c.batchX: b, freeX: i, c.contractX: k}) * at(y, map[int]int{c.batchY: b, freeY: j, c.contractY: k})
				}
				out = append(out, sum)
			}
		}
	}
	return out
}
