package models_test

import (
	"math"
	"slices"
	"testing"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// With the same uniform numbers, the graph draws what a plain loop over the sites draws from the definition of the energy.
func TestSweepSitesIsALoopOverSites(t *testing.T) {
	const rows, sites, first, drawn = 8, 36, 3, 31
	categories := states.Space{Sites: sites, Values: 3, Of: slices.Repeat([]int{3, 2, 3}, sites/3)}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		if b.Kind() == backend.Go { // which has no slices at indices that are computed
			return
		}
		for name, c := range map[string]struct {
			space states.Space
			u     []int
		}{"bits": {states.Space{Sites: sites, Values: 2}, []int{rows, drawn, 1}}, "Gumbel noise": {categories, []int{rows, drawn, 3}}, "cumulative": {categories, []int{rows, drawn}}} {
			random, dim, width := rng.New(5, rng.Sample, 0, 0), c.space.Dim(), c.space.Width()
			array := func(draw func() float64, dims ...int) testutil.Tensor {
				out := testutil.Filled(0, dims...)
				for i := range out.Data {
					out.Data[i] = draw()
				}
				return out
			}
			x, beta, logs, u := testutil.Filled(0, rows, dim), array(random.Float64, rows), array(random.Normal, 1, dim), array(random.Float64, c.u...)
			fields, couplings := array(random.Normal, dim), array(random.Normal, dim, dim)
			for at := 0; at < len(x.Data); at += width {
				if v := random.Float64() < 0.5; width > 1 && v {
					x.Data[at+1] = 1
				} else if width > 1 || v {
					x.Data[at] = 1
				}
			}
			e, err := models.NewPairwise(models.UniformSites(c.space))
			if err != nil {
				t.Fatal(err)
			}
			got := testutil.Eval(t, b, dtypes.Float64, []testutil.Tensor{x, beta, logs, u, fields, couplings}, func(in []*Node) []*Node {
				return []*Node{e.SweepSites(in[0], Const(in[0].Graph(), int32(first)), in[1], in[2], in[3], in[4:])}
			})[0]

			want, each := slices.Clone(x.Data), len(u.Data)/(rows*drawn)
			for r := range rows {
				row := want[r*dim:][:dim]
				for i := range drawn {
					site, noise := first+i, u.Data[(r*drawn+i)*each:]
					logits, total := make([]float64, min(width, c.space.ValuesOf(site))), 0.0
					for v := range logits {
						k := site*width + v
						field := fields.Data[k]
						for l, other := range row {
							if l/width != site {
								field += other * couplings.Data[min(k, l)*dim+max(k, l)]
							}
						}
						logits[v] = beta.Data[r]*field + (1-beta.Data[r])*logs.Data[k]
						total += math.Exp(logits[v])
					}
					clear(row[site*width:][:width])
					value := 0
					switch {
					case width == 1 && noise[0] >= total/(1+total):
						continue
					case each > 1:
						for v := range logits {
							logits[v] -= math.Log(-math.Log(noise[v]))
						}
						value = slices.Index(logits, slices.Max(logits))
					case width > 1:
						for left := noise[0] * total; left >= math.Exp(logits[value]); value++ {
							left -= math.Exp(logits[value])
						}
					}
					row[site*width+value] = 1
				}
			}
			if !slices.Equal(got, want) || slices.Equal(want, x.Data) {
				t.Errorf("%s: got\n%v, want\n%v", name, got, want)
			}
		}
	})
}
