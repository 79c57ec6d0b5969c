package engine

import (
	"maps"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func TestChainsMakeTheScansOfATrainerWithoutItsOptimizer(t *testing.T) {
	b, cfg := testutil.Backend(t, backend.Go), mixed(toy(tempering.Config{}))
	cfg.Spec.Optimizer = adam(0.1)
	cfg.Spec.Optimizer.EMA = 0.9
	trainer, chains := startTrainer(t, b, cfg), must[*TemperedChains](t)(NewTemperedChains(b, cfg.ChainsConfig))
	defer chains.Close()
	if err := chains.StartAt(must[[]float32](t)(trainer.Weights())); err != nil {
		t.Fatal(err)
	}
	for range 5 {
		must[Result](t)(trainer.Explore())
		must[Result](t)(chains.Explore())
	}
	if !slices.Equal(must[[]float32](t)(chains.States()), must[[]float32](t)(trainer.States())) {
		t.Error("the states differ")
	}
	files := slices.Sorted(maps.Keys(must[checkpoint.Cut](t)(chains.Cut()).Files))
	if want := []string{"chains", paramsFile}; !slices.Equal(files, want) {
		t.Errorf("a cut with the files %v, want %v", files, want)
	}
}
