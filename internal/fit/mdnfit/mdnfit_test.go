package mdnfit_test

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/fit/mdnfit"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Points on a ring around the context are tiled; those in seven separate clusters on it are not, and their density is found.
func TestMixtureNetworksTellSheetsFromClusters(t *testing.T) {
	const rows, clusters, radius, noise = 4000, 7, 2.0, 0.06
	for _, ring := range []bool{true, false} {
		z := rng.New(1, rng.Dataset, 0, 0)
		data := &datasets.Dataset{Dim: 2, Context: &datasets.Dataset{Dim: 1}}
		for range 2 * rows {
			x, angle := z.Normal(), 2*math.Pi*float64(z.IntN(clusters))/clusters
			if ring {
				angle = 2 * math.Pi * z.Float64()
			}
			data.Context.Rows = append(data.Context.Rows, 100+10*x)
			data.Rows = append(data.Rows, x/2+radius*math.Cos(angle)+noise*z.Normal(), radius*math.Sin(angle)+noise*z.Normal())
		}
		y, x := data.Rows[2*rows:], data.Context.Rows[rows:]
		data.Rows, data.Context.Rows = data.Rows[:2*rows], data.Context.Rows[:rows]
		found, err := mdnfit.Search(data, mdnfit.Options{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		if found.Tiled != ring {
			t.Errorf("ring %t: tiled %t", ring, found.Tiled)
		}
		kl := -math.Log(clusters * 2 * math.Pi * math.E * noise * noise) // minus the entropy
		for i := range rows {
			kl -= found.Network.At(x[i:]).LogDensity(y[2*i:][:2]) / rows
		}
		if !ring && math.Abs(kl) > 0.15 {
			t.Errorf("clusters: KL %.3f, want below 0.15", kl)
		}
	}
}
