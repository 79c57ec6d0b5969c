package model_test

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// A linear network on a Gaussian base is a Gaussian with the base's precision 1/v. Repulsion among n chains lowers that to 1/v − 2sn/σ².
// The model's own samples, which evaluations use, keep the variance v.
func TestRepulsionWidensAGaussianByTheKnownAmount(t *testing.T) {
	const n, strength, width = 4000, 0.25, 100.0
	m, err := buildWithTerms(t, "model.base=gaussian", "tempering.reference_scale=2", "sampler={kind: langevin, steps: 10, step_size: 0.02, repulsion: 0.25, sigma_w: 100}")
	if err != nil {
		t.Fatal(err)
	}
	b, l := modeltest.Start(t, m)
	samples, err := m.Sampler().SampleRepulsive(t.Context(), b, l, model.DrawOptions{Samples: n, Burn: 200})
	if err != nil {
		t.Fatal(err)
	}
	for j, std := range m.Base.Std {
		var column []float64
		for x := range slices.Chunk(backend.To64(samples.X), 2) {
			column = append(column, x[j])
		}
		// Four standard errors of a variance, and 1 % for the bias of the steps.
		want, tolerance := 1/(1/(std*std)-2*strength*n/(width*width)), 4*math.Sqrt(2.0/n)+0.01
		if got := stat.Variance(column, nil); !(math.Abs(got/want-1) < tolerance) || want < (1+2*tolerance)*std*std {
			t.Errorf("coordinate %d: variance %g, want %g, and clearly more than %g without repulsion", j, got, want, std*std)
		}
	}
	if m.Spec().Sampler.Repels() {
		t.Error("the chains of the training and of the evaluation repel each other")
	}
}
