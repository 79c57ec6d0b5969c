package runs

import (
	"context"
	"errors"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

var fieldLosses = []string{"flow_matching", "equilibrium_matching"}

// loadField returns the experiment of a small field on rows, with the defaults of its recipe.
func loadField(t *testing.T, loss string, rows []float64, dim int, sets ...string) *experiment.Config {
	t.Helper()
	own := []string{"loss.kind=" + loss, "model={kind: field_mlp, hidden: [16]}", "evaluate={samples: 400, projections: 2, figures: false}"}
	return loadOnRows(t, rows, dim, append(own, sets...)...)
}

// trainField returns the summary of a training, and its held-out losses.
func trainField(t *testing.T, cfg *experiment.Config, o Options) (s *Summary, checks []float64) {
	t.Helper()
	s, err := Train(t.Context(), cfg, o)
	if err != nil {
		t.Fatal(err)
	}
	records, err := runlog.ReadMetrics(s.Dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, record := range records {
		if loss, ok := record.Number(evaluate.LossKey); ok {
			checks = append(checks, loss)
		}
	}
	return s, checks
}

func TestUnitsAndOriginsChangeNoField(t *testing.T) {
	testlength.Slow(t)
	const dim = 2
	for _, loss := range append([]string{"sliced_score_matching"}, fieldLosses...) {
		train := func(c coordinates) (standard []float64) {
			rows, _ := c.drawRows(400, 1)
			s, _ := trainField(t, loadField(t, loss, rows, dim, "train.steps=150"), options(t.TempDir()))
			run, err := OpenRun(t.Context(), s.Dir, OpenOptions{})
			if err != nil {
				t.Fatal(err)
			}
			defer run.Close()
			standard = run.Parts.InUnits(s.Evaluation.States())
			for row := range slices.Chunk(standard, dim) {
				floats.Div(row, c.unit)
				floats.Sub(row, c.origin)
			}
			return standard
		}
		want := train(newCoordinates(dim, 1, 0))
		if std := stat.StdDev(want, nil); math.Abs(std-1) > 0.2 { // The rows have 0.99.
			t.Errorf("%s: the samples have a standard deviation of %.2f, want that of the rows", loss, std)
		}
		for _, c := range []coordinates{newCoordinates(dim, 1000, 0), {unit: []float64{0.001, 1e6}, origin: []float64{-1e4, 3}}} {
			if got := train(c); !floats.EqualApprox(got, want, 0.01) {
				t.Errorf("%s, %g: samples differ by up to %.2g deviations", loss, c, floats.Distance(got, want, math.Inf(1)))
			}
		}
	}
}

func TestAFieldIsRefusedIfAKeyKeepsItsRowsFarFromTheNoise(t *testing.T) {
	const dim = 2
	for _, tc := range []struct {
		unit      float64
		set       string
		isRefused bool
	}{{1000, "seed=0", true}, {0.001, "seed=0", true}, {1, "seed=0", false}, {1000, "data.standardise=true", false}, {1000, "data.standardise=false", false}} {
		rows, _ := newCoordinates(dim, tc.unit, 0).drawRows(100, 1)
		dir := loadOnRows(t, rows, dim).Dir
		const text = "data: {path: rows.npz}\nmodel: {kind: field_mlp}\nloss: {kind: equilibrium_matching}\nsampler: {kind: langevin, clamp: [-5, 5]}\n"
		_, err := recipes.ParseLocal(filepath.Join(dir, "e.yaml"), []byte(text), []string{tc.set})
		if (err != nil) != tc.isRefused || tc.isRefused && !strings.Contains(err.Error(), "sampler.clamp: needs the rows in their own units") {
			t.Errorf("units of %g with %s: %v, want a refusal: %t", tc.unit, tc.set, err, tc.isRefused)
		}
	}
}

func TestAValidatedFieldHasTheSameBitsOnReplicasAndAfterAResume(t *testing.T) {
	testlength.Slow(t)
	rows, _ := newCoordinates(2, 50, 3).drawRows(100, 1)
	for _, loss := range fieldLosses {
		cfg := loadField(t, loss, rows, 2, "train={steps: 40, batch: 24, split: 3}", "loss.coupling=exact_ot")
		want, wantChecks := trainField(t, cfg, options(t.TempDir()))
		replicated, resumed := options(t.TempDir()), options(t.TempDir())
		replicated.Replicas = 3
		ctx, cancel := context.WithCancel(t.Context())
		resumed.afterStep = interruptAt(27, cancel)
		if _, err := Train(ctx, cfg, resumed); !errors.Is(err, ErrInterrupted) {
			t.Fatal(err)
		}
		resumed.afterStep, resumed.Resume = nil, true
		for name, o := range map[string]Options{"on replicas": replicated, "resumed": resumed} {
			got, checks := trainField(t, cfg, o)
			if got.Digest != want.Digest || len(checks) < 2 || !slices.Equal(checks, wantChecks) || !slices.Equal(got.Evaluation.States().X, want.Evaluation.States().X) {
				t.Errorf("%s, %s: digest %s and checks %v, want %s and %v, and the same samples", loss, name, got.Digest, checks, want.Digest, wantChecks)
			}
		}
	}
}

// linearField is f(x) = a·x, with the energy x·f = a‖x‖².
type linearField struct{ a float64 }

func (linearField) Dim() int     { return 2 }
func (linearField) Classes() int { return 0 }

func (f linearField) Params() []models.Param {
	return []models.Param{{Name: "a", Shape: []int{1}, Init: func([]int, *models.Stream) []float64 { return []float64{f.a} }}}
}

func (linearField) Field(x, _, _ *graph.Node, weights []*graph.Node) *graph.Node {
	return graph.Mul(x, graph.Reshape(weights[0]))
}

// A field of 0 has the loss E(x₁ − x₀)² = 2 on standardised rows, whose 450 held-out ones leave an error of about 0.05.
func TestAFieldThatNoLongerGainsIsStopped(t *testing.T) {
	rows := rng.New(1, rng.Sample, 0, 0).Normals(2 * 4000)
	o := options(t.TempDir())
	o.Network = linearField{}
	s, checks := trainField(t, loadField(t, "flow_matching", rows, 2, "optimizer.lr=1e-30", "evaluate.every=5", "train.patience=2"), o)
	if s.Steps != 10 || len(checks) != 3 || slices.Min(checks) != slices.Max(checks) || math.Abs(checks[0]-2) > 0.2 {
		t.Errorf("%d steps with the checks %v, want 10 with three equal ones of about 2", s.Steps, checks)
	}
}

// Along −∇(a‖x‖²) noise shrinks by exp(−2a) in each unit of time, and along the field itself only by exp(−a).
func TestEquilibriumMatchingHasTheEnergyOfItsType(t *testing.T) {
	rows, _ := newCoordinates(2, 10, 0).drawRows(100, 1)
	o := options(t.TempDir())
	o.Network = linearField{2}
	s, _ := trainField(t, loadField(t, "equilibrium_matching", rows, 2, "loss.energy_type=dot", "data.divide=10", "optimizer.lr=1e-30", "train.steps=1", "sampler.duration=0.25"), o)
	if std, want := stat.StdDev(backend.To64(s.Evaluation.States().X), nil), math.Exp(-2*2*0.25); math.Abs(std/want-1) > 0.1 { // four standard errors
		t.Errorf("samples with a standard deviation of %.3f, want %.3f", std, want)
	}
	run, err := OpenRun(t.Context(), s.Dir, OpenOptions{Network: o.Network})
	if err != nil {
		t.Fatal(err)
	}
	defer run.Close()
	at, err := run.EnergiesAt(t.Context(), []float64{10, 20}, true)
	if err != nil || !floats.EqualApprox(slices.Concat(at.Energy, at.Score), []float64{10, -0.4, -0.8}, 1e-5) {
		t.Errorf("%+v, %v, want the energy 10 and the score (−0.4, −0.8)", at, err)
	}

	trainField(t, loadField(t, "equilibrium_matching", rows, 2, "loss.energy_type=dot", "model.energy=dot", "train.steps=2"), options(t.TempDir()))
}

func TestAFieldOnFewRowsDoesNotCopyThemOrSaysSo(t *testing.T) {
	testlength.Slow(t)
	const dim = 8
	rows := rng.New(1, rng.Sample, 0, 0).Normals(dim * 60)
	sets := []string{"model.hidden=[64, 64]", "train={steps: 1200, batch: 128}", "data.test_fraction=0.5"}
	validated, _ := trainField(t, loadField(t, "flow_matching", rows, dim, sets...), options(t.TempDir()))
	if ev := validated.Evaluation; slices.Contains(ev.AdviceCodes, "copies") || *ev.Kept == ev.Step || strings.Contains(strings.Join(ev.Advice, " "), "train.steps") {
		t.Errorf("with validation: weights of step %d with the advice %q, want earlier ones without copies, and no more steps", *ev.Kept, ev.Advice)
	}
	last, _ := trainField(t, loadField(t, "flow_matching", rows, dim, append(sets, "train.patience=0", "optimizer.lr=0.01")...), options(t.TempDir()))
	if ev := last.Evaluation; !slices.Contains(ev.AdviceCodes, "copies") {
		t.Errorf("without validation: %+v with the advice %q, want a finding about copies", ev.Copies, ev.Advice)
	}
}

// The teacher's field is 0, so that its samples are standard normal in its own units, and have a variance of 4 in those of the student. A
// student's field of 0 then has the loss E(2x₀ − x₀)² = 1.
func TestATeacherMayHaveAnotherScaling(t *testing.T) {
	rows, _ := newCoordinates(2, 10, 0).drawRows(100, 1)
	train := func(sets ...string) (*Summary, []float64) {
		o := options(t.TempDir())
		o.Network = linearField{}
		return trainField(t, loadField(t, "flow_matching", rows, 2, append(sets, "optimizer.lr=1e-30", "train.steps=1")...), o)
	}
	teacher, _ := train("data.divide=10")
	if _, checks := train("data.divide=5", "loss.coupling={kind: reflow, steps: 1, teacher: "+filepath.ToSlash(teacher.Dir)+"}"); len(checks) != 1 || math.Abs(checks[0]-1) > 0.07 {
		t.Errorf("held-out losses %v, want one of 1 within four standard errors", checks)
	}
}
