package model_test

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/compute/blocks"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Every kind of every section, selected with a flag, can train an energy and a field after adding the keys that its errors suggest, or the
// error says what would be right. Package experiment tests all kinds with all examples.
func TestEveryKindTrains(t *testing.T) {
	testlength.Slow(t)
	requireOwnKernels(t)
	kinds := map[string][]string{"loss.kind": losses.KindNames(), "sampler.kind": samplers.KindNames(), "optimizer.kind": learn.OptimizerKinds}
	for _, k := range models.Kinds() {
		kinds["model.kind"] = append(kinds["model.kind"], k.Name)
	}
	for _, k := range datasets.Kinds() {
		kinds["data.dataset"] = append(kinds["data.dataset"], k.Name)
	}
	b := testutil.Backend(t, backend.Go)
	for name, text := range map[string]string{"energy": modeltest.Small, "field": modeltest.SmallField} {
		trained := 0
		for path, names := range kinds {
			for _, kind := range names {
				sets, err := settle(text, path+"="+kind)
				if slices.ContainsFunc(sets, func(s string) bool { return strings.Contains(s, ".path=") }) {
					continue // it reads a file
				}
				if err == nil {
					err = steps(t, b, text, sets)
				}
				switch {
				case err == nil:
					trained++
				case !strings.Contains(err.Error(), "want ") && !strings.Contains(err.Error(), "use "):
					t.Errorf("%s with --set %s: %v", name, strings.Join(sets, " --set "), err)
				}
			}
		}
		if trained < 30 {
			t.Errorf("%s: %d kinds trained, want most of them", name, trained)
		}
	}
}

// settle adds the overrides that the errors of an experiment suggest. It returns the last error if none helps.
func settle(text, set string) ([]string, error) {
	sets := []string{set}
	for {
		_, err := recipes.Parse("test.yaml", []byte(strings.ReplaceAll(text, "KIND", backend.Go)), sets)
		faults, wrong := errors.AsType[*experiment.Error](err)
		if !wrong {
			return sets, err
		}
		answer := testutil.Answer(faults.Faults[0].Text)
		if answer == "" || len(sets) > 3 {
			return sets, err
		}
		sets = append(sets, answer)
	}
}

// steps makes two steps of a training.
func steps(t *testing.T, b *backend.Backend, text string, sets []string) error {
	parts, err := model.Build(modeltest.Parse(t, backend.Go, text, sets...), nil, nil)
	if err != nil {
		return err
	}
	l, err := parts.Learner(b)
	if err != nil {
		return err
	}
	defer l.Close()
	if _, err := parts.Begin(l, ""); err != nil {
		return err
	}
	for range 2 {
		if _, err := l.TrainStep(); err != nil {
			return err
		}
	}
	return nil
}

func TestAnEnergyWithoutParametersIsNotTrained(t *testing.T) {
	path, err := filepath.Abs("../sampling/testdata/quartic.onnx")
	if err != nil {
		t.Fatal(err)
	}
	want := "model.path: " + path + " has no parameters to train; `coordinator sample --model " + path + "` draws from it as it is"
	if _, err := model.Build(modeltest.Parse(t, backend.Go, modeltest.Small, "model={kind: onnx, path: "+path+"}"), nil, nil); err == nil || err.Error() != want {
		t.Errorf("a training of it: %v, want %s", err, want)
	}
}

// requireOwnKernels makes an operation that would run on GoMLX's Go backend an error, during a test that does not run in parallel with others.
func requireOwnKernels(t *testing.T) {
	blocks.Strict.Store(true)
	t.Cleanup(func() { blocks.Strict.Store(false) })
}
