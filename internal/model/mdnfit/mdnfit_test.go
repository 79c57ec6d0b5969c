package mdnfit_test

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/model/mdnfit"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// The density of seven clusters around the context is found, and the stored numbers keep all members of the average.
func TestAveragedMixtureNetworksFindClusters(t *testing.T) {
	testlength.Heavy(t)
	const rows, clusters, radius, noise = 2000, 7, 2.0, 0.06
	z := rng.New(1, rng.Dataset, 0, 0)
	var y, x []float64
	for range 2 * rows {
		u, angle := z.Normal(), 2*math.Pi*float64(z.IntN(clusters))/clusters
		x, y = append(x, 100+10*u), append(y, u/2+radius*math.Cos(angle)+noise*z.Normal(), radius*math.Sin(angle)+noise*z.Normal())
	}
	fitted, err := mdnfit.Fit(&datasets.Dataset{Dim: 2, Rows: y[:2*rows], Context: &datasets.Dataset{Dim: 1, Rows: x[:rows]}}, mdnfit.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	stored, err := mdn.Parse(fitted.Numbers())
	if err != nil || stored.Members() < 2 || stored.Members() != fitted.Members() {
		t.Fatalf("%d members were fitted, and reading them gives %v", fitted.Members(), err)
	}
	kl := -math.Log(clusters * 2 * math.Pi * math.E * noise * noise) // minus the entropy
	for i := rows; i < 2*rows; i++ {
		kl -= stored.At(x[i:]).LogDensity(y[2*i:][:2]) / rows
	}
	if math.Abs(kl) > 0.15 {
		t.Errorf("KL %.3f, want below 0.15", kl)
	}
}

// On a thin arc, components that lose their rows early would leave too few to follow it. The noise is across the arc.
func TestOneMixtureNetworkFollowsAnArc(t *testing.T) {
	testlength.Heavy(t)
	const rows, noise = 3000, 0.05
	z := rng.New(1, rng.Dataset, 0, 0)
	var y, x []float64
	truth := 0.0
	for i := range 2 * rows {
		u, angle, across, side := 4*z.Normal(), math.Pi*z.Float64(), z.Normal(), float64(2*z.IntN(2)-1)
		radius := 1 + noise*across
		x, y = append(x, u), append(y, u+radius*math.Cos(angle), side*(3+radius*math.Sin(angle)))
		if i >= rows {
			truth -= across*across/2 + math.Log(math.Sqrt(2*math.Pi)*noise*2*math.Pi*radius)
		}
	}
	data := &datasets.Dataset{Dim: 2, Rows: y[:2*rows], Context: &datasets.Dataset{Dim: 1, Rows: x[:rows]}}
	fitted, err := mdnfit.Fit(data, mdnfit.Options{Seed: 1, Single: true})
	if err != nil {
		t.Fatal(err)
	}
	kl := truth / rows
	for i := rows; i < 2*rows; i++ {
		kl -= fitted.At(x[i:]).LogDensity(y[2*i:][:2]) / rows
	}
	if math.Abs(kl) > 0.3 {
		t.Errorf("KL %.3f, want below 0.3", kl)
	}
}

func TestRegressReportsItsErrorOnNewContexts(t *testing.T) {
	z := rng.New(1, rng.Dataset, 0, 0)
	truth := func(x float64) float64 { return 50 + math.Sin(2*x) }
	var values, x []float64
	for i := range 1000 {
		x = append(x, 4*z.Float64()-2)
		values = append(values, truth(x[i]))
	}
	fit, err := mdnfit.Regress(values, x, 0.002, 1)
	if err != nil || fit.Error > 0.01 {
		t.Fatalf("error %g, %v", fit.Error, err)
	}
	for _, at := range []float64{-1.5, 0.3, 1.1} {
		if got := fit.At([]float64{at}); math.Abs(got-truth(at)) > 5*fit.Error {
			t.Errorf("at %g: %g ± %g, want %g", at, got, fit.Error, truth(at))
		}
	}
}
