package runs

import (
	"math"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Each case has a normal distribution on a domain, whose energy rises by 2 from one point to the other. Ignoring the walls gives −0.7
// in place of that, and ignoring the plane 3.
func TestScoreMatchingRespectsTheDomain(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	const n, rise, tolerance = 3000, 2, 0.4 // The rows leave an error of about 0.1.
	normals := rng.New(1, rng.Sample, 0, 0).Normals(2 * n)
	var above, below, plane []float64
	for i := range n {
		a, b := normals[2*i], normals[2*i+1]
		above, below = append(above, 1+math.Abs(a), 1+math.Abs(b)), append(below, -1-math.Abs(a), -1-math.Abs(b))
		along, across := math.Sqrt2*a, math.Sqrt(2.0/3)*b // a width of 2 in every direction of the plane
		plane = append(plane, across+along, across-along, -2*across)
	}
	for _, tc := range []struct {
		domain       string
		rows, points []float64
	}{
		{`model.bounds=["1.."]`, above, []float64{1.01, 1.01, 3, 1.01}},
		{`model.bounds=["-9..-1"]`, below, []float64{-1.01, -1.01, -3, -1.01}},
		{"sampler={kind: mala, box: [1, 9]}", above, []float64{1.01, 1.01, 3, 1.01}},
		{"model.subspace=true", plane, []float64{0, 0, 0, 2 * math.Sqrt2, -2 * math.Sqrt2, 0}},
	} {
		for _, loss := range []string{"score_matching", "denoising_score_matching, sigma: 0.05"} {
			dim := len(tc.points) / 2
			cfg := loadOnRows(t, tc.rows, dim, tc.domain, "loss={kind: "+loss+"}", "train.patience=0", "optimizer.lr=0.1", "train.steps=120", "train.batch=256")
			run := trainAndOpen(t, cfg, spring(dim), nil)
			e, err := run.Parts.EnergiesInUnits(run.Trainer, tc.points)
			if err != nil || math.Abs(e[1]-e[0]-rise) > tolerance {
				t.Errorf("%s with %s: energies %v (%v), want them %d apart", loss, tc.domain, e, err, rise)
			}
		}
	}
}

func TestALossRefusesADomainThatItCannotRespect(t *testing.T) {
	const bounds, periodic = `model.bounds=["-3.1415927..3.1415927"]`, `model.periodic=["*"]`
	for _, tc := range []struct {
		network models.Energy
		sets    []string
		key     string // of the refusal
	}{
		{pendulums{2}, []string{"loss.kind=score_matching", bounds, periodic}, ""},
		{pendulums{2}, []string{"loss.kind=score_matching", `model.bounds=["-3.14..3.14"]`, periodic}, ""},
		{spring(2), []string{"loss.kind=score_matching", bounds, periodic}, "model.periodic"},
		{mustMakeMLP(t, 2), []string{"loss.kind=denoising_score_matching", bounds, periodic}, "model.periodic"},
		{mustMakeMLP(t, 2), []string{"loss.kind=contrastive_divergence", bounds, periodic}, ""},
		{spring(2), []string{"loss.kind=energy_matching", bounds}, "model.bounds"},
	} {
		_, err := model.Build(loadOnRows(t, drawAngles(200), 2, tc.sets...), tc.network, nil)
		if (err == nil) != (tc.key == "") || err != nil && !strings.Contains(err.Error(), tc.key+": loss.kind") {
			t.Errorf("%T with %v: %v, want a refusal of %q", tc.network, tc.sets, err, tc.key)
		}
	}
}

func TestChainsOnADomainBeginAgainAtTheRows(t *testing.T) {
	m, err := model.Build(loadOnRows(t, drawAngles(200), 2, "loss.kind=persistent_cd", `model.bounds=["-4.."]`), spring(2), nil)
	if err != nil {
		t.Fatal(err)
	}
	if b := m.Config.Buffer; b.Reinit > 0 && b.Init != "data" {
		t.Errorf("%+v, want no fresh starts, or those at the rows", b)
	}
}
