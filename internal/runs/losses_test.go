package runs

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// These tests extend those of units_test.go to every loss that trains an energy.

// energyLosses returns the sections of these losses, apart from the default.
func energyLosses() []string {
	return []string{
		"loss={kind: contrastive_divergence}",
		"loss={kind: persistent_cd}",
		"loss={kind: score_matching}",
		"loss={kind: sliced_score_matching, n_projections: 2}",
		"loss={kind: denoising_score_matching}",
		"loss={kind: energy_matching, n_langevin_steps: 10, cd_trim_fraction: 0, cd_clamp: -1}",
	}
}

func TestUnitsChangeTheResultOfNoLoss(t *testing.T) {
	testlength.Slow(t)
	const dim = 2
	const klOfGaussian = 0.2 // The bend raises the variance of the second column from 0.64 to 0.96.
	for _, loss := range append(energyLosses(), "loss={kind: parallel_tempering_cd}") {
		train := func(c coordinates) (recipe string, kl float64) {
			rows, _ := c.drawRows(1500, 1)
			run := trainAndOpen(t, loadOnRows(t, rows, dim, loss, "train.batch=64", "train.steps=200"), mustMakeMLP(t, dim), nil)
			return describeRecipe(t, run), c.measureKL(t, run)
		}
		wantRecipe, wantKL := train(newCoordinates(dim, 1, 0))
		recipe, kl := train(coordinates{unit: []float64{1000, 0.001}, origin: []float64{3, -5}})
		if recipe != wantRecipe || !isLevel(kl, wantKL) || max(kl, wantKL) > klOfGaussian {
			t.Errorf("%s: KL %.3f with %swant %.3f with %sand both below that of a Gaussian", loss, kl, recipe, wantKL, wantRecipe)
		}
	}
}

func TestAStatedNoiseIsInTheUnitsOfTheRows(t *testing.T) {
	testlength.Slow(t)
	const dim, unit = 2, 1000.0
	rows, _ := newCoordinates(dim, unit, 0).drawRows(2000, 1)
	sets := []string{"loss={kind: denoising_score_matching, sigma: 2000}", "train={score_prior: 0, patience: 0, search_points: 0, batch: 256, steps: 300}"}
	run := trainAndOpen(t, loadOnRows(t, rows, dim, sets...), mustMakeMLP(t, dim), nil)
	e, err := run.Parts.EnergiesInUnits(run.Trainer, []float64{-2 * unit, 0, 0, 0, 2 * unit, 0})
	if err != nil {
		t.Fatal(err)
	}
	// The first column is normal, and with the noise it has the variance 1 + 2², in units. Without it the rise would be 2 nats.
	if rise, want := (e[0]+e[2])/2-e[1], 4.0/(2*5); rise < want-0.15 || rise > want+0.15 {
		t.Errorf("the energy rises by %.2f nats over two deviations of the rows, want %.2f", rise, want)
	}
}

func TestEveryLossHasTheSameBitsOnReplicasAndAfterAResume(t *testing.T) {
	const dim = 4
	rows, _ := newCoordinates(dim, 100, 2).drawRows(1200, 1)
	for _, loss := range energyLosses() {
		split := "train.split=3"
		if strings.Contains(loss, "divergence") || strings.Contains(loss, "_cd") {
			split = "tempering.split=3"
		}
		sets := []string{loss, split, "model.hidden=[24]", "train.batch=24", "evaluate.every=2", "evaluate.check_scans=2", "optimizer.lr=0.01"}
		cfg := loadOnRows(t, rows, dim, sets...)
		if cfg.Optimizer.Kind != "soap" || cfg.Train.ScorePrior == 0 || cfg.Train.SearchPoints == 0 || cfg.Optimizer.EMA == 0 || cfg.Train.Patience == 0 {
			t.Fatalf("%s: optimizer %+v, train %+v: want the whole recipe", loss, cfg.Optimizer, cfg.Train)
		}
		train := func(dir string, replicas, steps int) string {
			o := options(dir)
			o.Replicas, o.StartOrResume = replicas, true
			s, err := Train(t.Context(), loadOnRows(t, rows, dim, append(sets, fmt.Sprint("train.steps=", steps))...), o)
			if err != nil {
				t.Fatalf("%s: %v", loss, err)
			}
			return s.Digest
		}
		want, dir := train(t.TempDir(), 0, 6), t.TempDir()
		train(dir, 3, 3)
		if got := train(dir, 0, 6); got != want {
			t.Errorf("%s: digest %.12s after three replicas and a resume, want %.12s", loss, got, want)
		}
	}
}

func TestALossThatCannotLearnIsRefused(t *testing.T) {
	const dim = 2
	for _, unit := range []float64{0.001, 1, 1000} {
		rows, _ := newCoordinates(dim, unit, 0).drawRows(800, 1)
		for _, tc := range []struct{ loss, activation, want string }{
			{"kind: score_matching", "relu", "use a smooth activation"},
			{"kind: sliced_score_matching", "relu", "use a smooth activation"},
			{"kind: score_matching", "silu", ""},
			{"kind: score_matching", "tanh", ""},
			{"kind: denoising_score_matching", "relu", ""},
			{fmt.Sprintf("kind: denoising_score_matching, sigma: %f", unit/10), "silu", ""},
			{fmt.Sprintf("kind: denoising_score_matching, sigma: %f", unit/1000), "silu", "loss.sigma: "},
		} {
			_, err := model.Build(loadOnRows(t, rows, dim, "loss={"+tc.loss+"}", "model.hidden=[24, 24]", "model.activation="+tc.activation), nil, nil)
			if (err == nil) != (tc.want == "") || err != nil && !strings.Contains(err.Error(), tc.want) {
				t.Errorf("units of %g, %s with %s: %v, want %q", unit, tc.loss, tc.activation, err, tc.want)
			}
		}
	}
}
