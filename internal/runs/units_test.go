package runs

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// These tests extend those of invariance_test.go to the units and the origins of the columns, and to earlier trainings.

// coordinates maps a standard row z to unit·(z + origin).
type coordinates struct{ unit, origin []float64 }

func newCoordinates(dim int, unit, origin float64) coordinates {
	return coordinates{slices.Repeat([]float64{unit}, dim), slices.Repeat([]float64{origin}, dim)}
}

// drawCoordinates returns units between 1/maxUnit and maxUnit, and origins up to maxOrigin on either side, evenly in their logarithms.
func drawCoordinates(dim int, maxUnit, maxOrigin float64, random *rng.Stream) (c coordinates) {
	for range dim {
		c.unit = append(c.unit, math.Pow(maxUnit, 2*random.Float64()-1))
		c.origin = append(c.origin, math.Copysign(math.Pow(maxOrigin, random.Float64())-1, random.Normal()))
	}
	return c
}

// drawRows returns n rows of bent pairs, with their true energies up to a constant.
func (c coordinates) drawRows(n int, seed uint64) (rows, energies []float64) {
	rows = rng.New(seed, rng.Sample, 0, 0).Normals(n * len(c.unit))
	for row := range slices.Chunk(rows, len(c.unit)) {
		energies = append(energies, floats.Dot(row, row)/2)
		for pair := range slices.Chunk(row, 2) {
			pair[1] = 0.8*pair[1] + 0.4*(pair[0]*pair[0]-1)
		}
		floats.Add(row, c.origin)
		floats.Mul(row, c.unit)
	}
	return rows, energies
}

// measureKL returns the KL divergence of a run from such rows, to second order.
func (c coordinates) measureKL(t *testing.T, run *Run) float64 {
	t.Helper()
	return stat.Variance(c.measureErrors(t, run), nil) / 2
}

// reweighKL returns that divergence with log Z by reweighting the rows, which also holds for the wrong tails of a mixture.
func (c coordinates) reweighKL(t *testing.T, run *Run) float64 {
	t.Helper()
	logWeights := c.measureErrors(t, run)
	floats.Scale(-1, logWeights)
	return floats.LogSumExp(logWeights) - math.Log(float64(len(logWeights))) - stat.Mean(logWeights, nil)
}

// measureErrors returns the energies of a run less the true ones at such rows.
func (c coordinates) measureErrors(t *testing.T, run *Run) []float64 {
	t.Helper()
	rows, truth := c.drawRows(2000, 99)
	energies, err := run.Parts.EnergiesInUnits(run.Trainer, rows)
	if err != nil {
		t.Fatal(err)
	}
	return floats.SubTo(energies, energies, truth)
}

// isLevel reports whether a KL divergence exceeds another by at most 0.05 nats, or a fifth.
func isLevel(kl, other float64) bool { return kl <= other+max(0.05, other/5) }

// standardising is a network that undoes the coordinates itself.
type standardising struct {
	network models.Energy
	coordinates
}

func (s standardising) Dim() int               { return s.network.Dim() }
func (s standardising) Params() []models.Param { return s.network.Params() }

func (s standardising) Energy(x *graph.Node, w []*graph.Node) *graph.Node {
	mean := floats.MulTo(make([]float64, s.Dim()), s.unit, s.origin)
	return s.network.Energy(graph.Div(graph.Sub(x, graph.ConstAs(x, [][]float64{mean})), graph.ConstAs(x, [][]float64{s.unit})), w)
}

// loaded is a network whose first weights are theta.
type loaded struct {
	*models.MLP
	theta []float64
}

func (l loaded) Params() []models.Param {
	params := slices.Clone(l.MLP.Params())
	rest := l.theta
	for i, p := range params {
		own := rest[:p.Size()]
		rest = rest[p.Size():]
		params[i].Init = func([]int, *models.Stream) []float64 { return slices.Clone(own) }
	}
	return params
}

func mustMakeMLP(t *testing.T, dim int) *models.MLP {
	t.Helper()
	network, err := newSmallMLP(dim)
	if err != nil {
		t.Fatal(err)
	}
	return network
}

// describeRecipe returns the main defaults of a run, and the number of its checks that had a likelihood.
func describeRecipe(t *testing.T, run *Run) string {
	t.Helper()
	records, err := runlog.ReadMetrics(run.Dir)
	if err != nil {
		t.Fatal(err)
	}
	checks := 0
	for _, record := range records {
		if slices.ContainsFunc(record.Values, func(v runlog.Value) bool { return v.Key == "log_z" }) {
			checks++
		}
	}
	c := run.Parts.Config
	return fmt.Sprintln(c.Model.Base, *c.Train.Whiten, c.Optimizer.Kind, c.Optimizer.LR.Start, c.Tempering.Rungs, c.Train.Patience, "checks:", checks)
}

func TestUnitsAndOriginsChangeNeitherRecipeNorResult(t *testing.T) {
	testlength.Heavy(t)
	const largest = 1e6
	for _, dim := range []int{2, 4} {
		for i, variant := range []string{"defaults", "a low rate", "own scaling"} {
			train := func(c coordinates) (recipe string, kl float64) {
				rows, _ := c.drawRows(1500, 1)
				sets := []string{"tempering.chains=64", "train.batch=128"}
				var network models.Energy = mustMakeMLP(t, dim)
				switch variant {
				case "a low rate":
					sets = append(sets, "optimizer.lr=0.002")
				case "own scaling":
					network = standardising{network, c}
					sets = append(sets, "accept=rounding") // Its states keep the largest origin.
				}
				run := trainAndOpen(t, loadOnRows(t, rows, dim, sets...), network, nil)
				return describeRecipe(t, run), c.measureKL(t, run)
			}
			wantRecipe, wantKL := train(newCoordinates(dim, 1, 0))
			random := rng.New(uint64(dim), rng.Sample, uint64(i), 0)
			for _, c := range []coordinates{
				newCoordinates(dim, 1/largest, 0),
				newCoordinates(dim, largest, largest),
				drawCoordinates(dim, largest, 1000, random),
				drawCoordinates(dim, largest, largest, random),
			} {
				if recipe, kl := train(c); recipe != wantRecipe || !isLevel(kl, wantKL) {
					t.Errorf("%s, %.2g: KL %.3f with %swant %.3f with %s", variant, c, kl, recipe, wantKL, wantRecipe)
				}
			}
		}
	}
}

func TestRoundingIsAvoidedOrNamed(t *testing.T) {
	c := coordinates{unit: []float64{1, 0.01}, origin: []float64{0, 5.9e6}}
	rows, _ := c.drawRows(100, 1)
	for name, tc := range map[string]struct {
		network   models.Energy
		set       string
		isAvoided bool
	}{
		"an untrained network": {mustMakeMLP(t, 2), "seed=0", true},
		"a stated scaling":     {mustMakeMLP(t, 2), "data.standardise=false", false},
		"its own scaling":      {standardising{mustMakeMLP(t, 2), c}, "seed=0", false},
		"a formula":            {spring(2), "seed=0", false},
	} {
		m, err := model.Build(loadOnRows(t, rows, 2, tc.set), tc.network, nil)
		if err != nil {
			t.Fatal(err)
		}
		notes := model.NetworkNotes(m)
		for _, f := range m.Conditioning().Notes {
			notes = append(notes, runlog.Note{Text: f.String(), Warning: f.Level == advice.Warn})
		}
		at := slices.IndexFunc(notes, func(n runlog.Note) bool { return strings.Contains(n.Text, "number 2 of the rows lies around 5") })
		if *m.Config.Data.Standardise != tc.isAvoided || at < 0 || notes[at].Warning == tc.isAvoided {
			t.Errorf("%s: standardised: %t, with the notes %+v", name, *m.Config.Data.Standardise, notes)
		}
	}
}

func TestTrainedWeightsAreNotRepaired(t *testing.T) {
	testlength.Slow(t)
	const dim = 2
	for _, unit := range []float64{0.001, 1, 1000} {
		rows, _ := newCoordinates(dim, unit, 0).drawRows(800, 1)
		theta, err := trainAndOpen(t, loadOnRows(t, rows, dim), mustMakeMLP(t, dim), nil).Trainer.Theta()
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range []coordinates{newCoordinates(dim, unit, 4), newCoordinates(dim, 3*unit, 0), newCoordinates(dim, unit/10, 20)} {
			rows, _ := c.drawRows(100, 2)
			m, err := model.Build(loadOnRows(t, rows, dim), loaded{mustMakeMLP(t, dim), backend.To64(theta)}, nil)
			if err != nil {
				t.Fatal(err)
			}
			if repaired, notes, err := model.FirstWeights(m, ""); repaired != nil || err != nil || !*m.Config.Train.Whiten {
				t.Errorf("trained in units of %g, on %g: %v, %v, want a dense network with its own weights", unit, c, notes, err)
			}
		}
	}
}

func TestAWarmStartKeepsItsBaseOnlyIfThatSuitsTheRows(t *testing.T) {
	testlength.Slow(t)
	const dim = 2
	train := func(c coordinates, n int, earlier *Run, sets ...string) *Run {
		rows, _ := c.drawRows(n, uint64(n))
		return trainAndOpen(t, loadOnRows(t, rows, dim, append(sets, "model.hidden=[24]")...), nil, earlier)
	}
	same := newCoordinates(dim, 1, 0)
	narrow := newCoordinates(dim, 0.2, 3)
	pilot := train(same, 400, nil)
	for _, earlier := range []*Run{pilot, train(same, 400, nil, "model.base=mixture", "train.whiten=true", "train.steps=20")} {
		warm := train(same, 300, earlier, "train.steps=1", "optimizer.lr=1e-9", "model.blend=false")
		if got := warm.Parts.Config; got.Train.WarmBase != "keep" || got.Model.Base != earlier.Parts.Config.Model.Base {
			t.Errorf("on like rows, train.warm_base is %q on the base %s, want the earlier one", got.Train.WarmBase, got.Model.Base)
		}
		row := []float32{0.5, -0.2}
		got, first := warm.Trainer.Energies(row)
		want, second := model.NetworkLearner(earlier.Trainer).Energies(row)
		if first != nil || second != nil || !floats.EqualApprox(got, want, 1e-4) {
			t.Errorf("a warm start begins with the energy %v, want %v (%v, %v)", got, want, first, second)
		}
	}
	for _, n := range []int{300, 1500} {
		cold, warm := train(narrow, n, nil), train(narrow, n, pilot)
		if kl, want := narrow.reweighKL(t, warm), narrow.reweighKL(t, cold); describeRecipe(t, warm) != describeRecipe(t, cold) || !isLevel(kl, want) {
			t.Errorf("%d narrow rows: KL %.3f with %swant %.3f with %s", n, kl, describeRecipe(t, warm), want, describeRecipe(t, cold))
		}
	}

	rows, _ := narrow.drawRows(300, 1)
	cfg := loadOnRows(t, rows, dim, "model.hidden=[24]", "train.steps=1", "model.blend=false", "train.params="+pilot.Dir+"/model.safetensors")
	if got := model.OnBaseOfWarmStart(cfg).Train.WarmBase; got != "refit" {
		t.Errorf("a cluster gets train.warm_base: %q, want refit", got)
	}
	cfg.Train.WarmBase = "keep"
	s, err := Train(t.Context(), cfg, options(t.TempDir()))
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range s.Evaluation.Estimates {
		if e.Name == "Student mixture" && *e.Better > 1 { // Two columns that are five times too wide cost over two nats.
			return
		}
	}
	t.Errorf("baselines %+v, want a mixture of the new rows far ahead", s.Evaluation.Estimates)
}

func TestAModelWithoutAMixtureIsComparedWithTheLargeOne(t *testing.T) {
	testlength.Slow(t)
	const dim = 2
	rows, _ := newCoordinates(dim, 1, 0).drawRows(2000, 1)
	lossOfGaussian := math.Log(0.96/0.64) / 2 // The bend raises the variance of the second column from 0.64 to 0.96.
	for _, sets := range [][]string{{"model.base=none", "loss.kind=persistent_cd"}, {"tempering.reference=gaussian", "sampler.box=[-9,9]"}} {
		s, err := Train(t.Context(), loadOnRows(t, rows, dim, append(sets, "model.hidden=[24]", "train.steps=5")...), options(t.TempDir()))
		if err != nil {
			t.Fatal(err)
		}
		nll := map[string]float64{}
		for _, e := range s.Evaluation.Estimates {
			nll[e.Name] = e.NLL
		}
		if large, has := nll["Student mixture"]; !has || large > nll["Gaussian"]-lossOfGaussian/2 {
			t.Errorf("%v: baselines %v, want a Student mixture that follows the bend", sets, nll)
		}
	}
}
