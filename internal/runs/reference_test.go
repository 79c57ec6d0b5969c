package runs

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// writeTwoModes writes 200 rows of three numbers into a new folder, and returns a reader of a plain energy's experiment on them.
func writeTwoModes(t *testing.T) (file string, load func(sets ...string) *experiment.Config) {
	const text = `
data: {path: rows.csv}
model: {hidden: [8], base: flat}
optimizer: {lr: 0.01}
train: {steps: 6, batch: 12, frames: 0}
evaluate: {samples: 12, scans: 1, measure: 0, projections: 2, figures: false}
backend: {kind: go}
`
	var rows strings.Builder
	stream := rng.New(1, rng.Sample, 0, 0)
	for range 200 {
		fmt.Fprintf(&rows, "%f,%f,%f\n", stream.Normal()+float64(10*stream.IntN(2)), stream.Normal(), stream.Normal())
	}
	file = filepath.Join(t.TempDir(), "rows.csv")
	if err := os.WriteFile(file, []byte(rows.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	return file, func(sets ...string) *experiment.Config {
		t.Helper()
		cfg, err := experiment.ParseLocal(filepath.Join(filepath.Dir(file), "modes.yaml"), []byte(text), sets)
		if err != nil {
			t.Fatal(err)
		}
		return cfg
	}
}

func TestTheMixtureReferenceGivesTheSameBitsOnReplicasAndAfterAResume(t *testing.T) {
	_, load := writeTwoModes(t)
	if c := load(); c.Optimizer.Kind != "soap" || c.Train.ScorePrior == 0 || c.Train.SearchPoints == 0 {
		t.Fatalf("optimizer %s, train %+v: want SOAP, the prior and the search, whose states must be resumed too", c.Optimizer.Kind, c.Train)
	}
	for i, kind := range append(kinds(), "go") {
		sets := []string{"tempering.split=3", "tempering.reference=mixture", "sampler.steps=1", "backend.kind=" + kind}
		if i == len(kinds()) {
			sets = append(sets, "model.base=student", "model.hidden=[24]", `model.bounds=["-4.."]`)
		}
		train := func(dir string, replicas, steps int) string {
			o := options(dir)
			o.Replicas = replicas
			o.StartOrResume = true
			s, err := Train(t.Context(), load(append(sets, fmt.Sprint("train.steps=", steps))...), o)
			if err != nil {
				t.Fatal(err)
			}
			return s.Digest
		}
		want := train(t.TempDir(), 0, 6)
		dir := t.TempDir()
		train(dir, 3, 3)
		if got := train(dir, 0, 6); got != want {
			t.Errorf("%s: digest %.12s after three replicas and a resume, want %.12s", sets, got, want)
		}
	}
}

func TestARunKeepsItsMixtureReferenceWithoutItsRows(t *testing.T) {
	file, load := writeTwoModes(t)
	fitted, err := model.Build(load(), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	tensors, err := fitted.FactsFile()
	if err != nil {
		t.Fatal(err)
	}
	facts, err := model.DecodeFacts(tensors)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(file); err != nil {
		t.Fatal(err)
	}
	stored, err := model.BuildFrom(fitted.Config, model.Own{}, facts, false)
	if err != nil {
		t.Fatal(err)
	}
	if want := fitted.Spec().Mixture; want == nil || !reflect.DeepEqual(stored.Spec().Mixture, want) {
		t.Errorf("reference %+v, want the fitted mixture %+v", stored.Spec().Mixture, want)
	}
	clamped, err := stored.With([]string{"sampler={kind: langevin, clamp: [-20, 20]}"})
	if err != nil {
		t.Fatal(err)
	}
	if spec := clamped.Spec(); spec.Mixture != nil || spec.Rungs != 6 {
		t.Errorf("%d rungs from %+v with a clamp, want 6 from the Gaussian", spec.Rungs, spec.Mixture)
	}
}

func TestWhichLaddersStartFromAMixture(t *testing.T) {
	_, load := writeTwoModes(t)
	changed := load()
	changed.Model.Bounds, changed.Model.Periodic = []string{"-20..20"}, []string{"*"}
	for _, tc := range []struct {
		name string
		cfg  *experiment.Config
		want string
	}{
		{"the default", load(), "mixture 3"},
		{"given rungs", load("tempering.rungs=8"), "mixture 8"},
		{"a rung on each replica", load("tempering.placement=rung"), "mixture 6"},
		{"the user's loop", load().ForOwnLoop(true), "mixture 6"},
		{"a loop with an earlier state", load().ForOwnLoop(true).ForOwnLoop(false), "gaussian 6"},
		{"a given Gaussian", load("tempering.reference=gaussian"), "gaussian 6"},
		{"a box", load("sampler.box=[-20, 20]"), "mixture 3"},
		{"periods that a program sets later", changed, "gaussian 6"},
	} {
		if err := tc.cfg.Validate(); err != nil {
			t.Errorf("%s: %v", tc.name, err)
		}
		tc.cfg.Complete(160)
		if got := fmt.Sprint(tc.cfg.Tempering.Reference, " ", tc.cfg.Tempering.Rungs); got != tc.want {
			t.Errorf("%s: reference and rungs %s, want %s", tc.name, got, tc.want)
		}
	}
}
