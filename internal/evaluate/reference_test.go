package evaluate

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// trainable gives an energy a parameter that it ignores, without which it could not be a model.
type trainable struct{ normals }

func (trainable) Params() []models.Param {
	network, _ := models.NewMLP(1, models.MLPConfig{Hidden: []int{1}, Activation: models.Activations()[0], Init: models.Inits()[0]})
	return network.Params()[:1]
}

// drawRows returns n rows of two normal distributions.
func (e normals) drawRows(n int, seed uint64) *datasets.Dataset {
	stream := rng.New(seed, rng.Sample, 0, 0)
	d := &datasets.Dataset{Name: "rows", Dim: e.dim, Shape: []int{e.dim}}
	for range n {
		k := 0
		if stream.Float64() >= e.weights[0] {
			k = 1
		}
		for range e.dim {
			d.Rows = append(d.Rows, e.means[k]+e.stds[k]*stream.Normal())
		}
	}
	return d
}

// evaluateOnRows evaluates a fixed energy on the flat base of some rows. It was "trained" with a Gaussian reference, and sets may override that.
func evaluateOnRows(t *testing.T, energy normals, train, test *datasets.Dataset, sets ...string) *Evaluation {
	t.Helper()
	cfg := modeltest.Parse(t, backend.Go, modeltest.Small, "model.base=flat", "tempering.reference=gaussian", "tempering.reference_scale=1.1", "tempering.chains=32",
		"evaluate={samples: 1000, scans: 62, measure: 300, projections: 2}")
	m, err := model.BuildWith(cfg, model.Own{Network: trainable{energy}, Data: train, Test: test}, nil)
	if err != nil {
		t.Fatal(err)
	}
	b, l := modeltest.Start(t, m)
	if m, err = m.With(sets); err != nil {
		t.Fatal(err)
	}
	ev, err := New(m).Evaluate(t.Context(), b, l)
	if err != nil {
		t.Fatal(err)
	}
	return ev
}

// No ladder from one Gaussian enters the narrow mode, which has half of the mass.
func TestAMixtureAsReferenceFindsANarrowMode(t *testing.T) {
	truth := normals{dim: 8, weights: []float64{0.5, 0.5}, means: []float64{-1, 1}, stds: []float64{0.05, 0.8}}
	train := truth.drawRows(600, 1)
	test := truth.drawRows(100, 2)
	if ev := evaluateOnRows(t, truth, train, test); ev.Status == tempering.StatusMixes {
		t.Errorf("from a Gaussian: %s, want a ladder that fails", ev.Verdict)
	}
	ev := evaluateOnRows(t, truth, train, test, "tempering.reference=mixture")
	if ev.Status != tempering.StatusMixes || math.Abs(*ev.LogZ) > 0.03 || slices.Contains(ev.AdviceCodes, codeFarMass) {
		t.Errorf("%s, log Z %g, advice %q: want a ladder that mixes, 0, and no mass far from the rows", ev.Verdict, *ev.LogZ, ev.Advice)
	}
	narrow := 0
	for x := range slices.Chunk(ev.samples.X, truth.dim) {
		if slices.Max(x) < -0.5 {
			narrow++
		}
	}
	if narrow < 440 || narrow > 560 { // about four standard errors
		t.Errorf("%d of 1000 samples are in the narrow mode, want half", narrow)
	}
}

// Descents from random points of the wall all end at the rows, and only one that begins at the outlier finds the narrow mode there.
func TestMassAtAnOutlierIsFound(t *testing.T) {
	ofRows := normals{dim: 8, weights: []float64{1}, means: []float64{0}, stds: []float64{1}}
	train := ofRows.drawRows(2000, 1)
	copy(train.Rows[1234*ofRows.dim:], slices.Repeat([]float64{30}, ofRows.dim))
	energy := normals{dim: 8, weights: []float64{0.5, 0.5}, means: []float64{0, 30}, stds: []float64{1, 0.1}}
	if ev := evaluateOnRows(t, energy, train, ofRows.drawRows(100, 2)); !slices.Contains(ev.AdviceCodes, codeFarMass) {
		t.Errorf("%s, advice %q: want mass far from the rows", ev.Verdict, ev.Advice)
	}
}

// An outlier widens the wall, and the energy has 90 % of its mass where no row is.
func TestMassFarFromTheRowsIsFound(t *testing.T) {
	ofRows := normals{dim: 8, weights: []float64{1}, means: []float64{0}, stds: []float64{1}}
	train := ofRows.drawRows(2000, 1)
	train.Rows[0] = 100
	energy := normals{dim: 8, weights: []float64{0.1, 0.9}, means: []float64{0, -8}, stds: []float64{1, 1}}
	ev := evaluateOnRows(t, energy, train, ofRows.drawRows(100, 2))
	found := ev.tempering.Final().Elsewhere
	if found == nil || math.Abs(found.Expected-0.9) > 0.02 {
		t.Fatalf("found %+v, want a share of 0.9", found)
	}
	if ev.Quoted() != nil || !slices.Contains(ev.AdviceCodes, codeFarMass) || !strings.Contains(ev.Verdict, "far from all rows") {
		t.Errorf("%s, advice %q: want both to name that mass, and no likelihood", ev.Verdict, ev.Advice)
	}
}
