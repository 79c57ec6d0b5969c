package runs

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// quotedWord finds the words that the schema of a key allows.
var quotedWord = regexp.MustCompile(`"([a-z_0-9]+)"[,\s]`)

// listOverrides returns values for every key of the schema outside of the data and the model. Most are invalid in a given experiment.
func listOverrides(t *testing.T) (sets []string) {
	t.Helper()
	text, err := experiment.Schema(recipes.Resolve(&experiment.Config{}))
	if err != nil {
		t.Fatal(err)
	}
	var root struct {
		Properties map[string]struct{ Properties map[string]json.RawMessage }
	}
	if err := json.Unmarshal(text, &root); err != nil {
		t.Fatal(err)
	}
	for _, section := range []string{"loss", "sampler", "tempering", "optimizer", "train", "evaluate"} {
		keys := root.Properties[section].Properties
		for _, key := range slices.Sorted(maps.Keys(keys)) {
			values := []string{"0", "0.5", "3", "true", "false", "auto", "[-9, 9]"}
			for _, word := range quotedWord.FindAllSubmatch(keys[key], -1) {
				if !slices.Contains(values, string(word[1])) {
					values = append(values, string(word[1]))
				}
			}
			for _, value := range values {
				sets = append(sets, fmt.Sprintf("%s.%s=%v", section, key, value))
			}
		}
	}
	return sets
}

// isAllowed reports whether a coordinator would take an override of a stored experiment, and whether it changes anything.
func isAllowed(t *testing.T, dir string, stored *experiment.Config, set string) bool {
	t.Helper()
	cfg, err := recipes.Load(filepath.Join(dir, model.ExperimentFile), []string{set})
	if err != nil || cfg.ModelElsewhere() {
		return false
	}
	text, err := experiment.MarshalStored(cfg)
	if err != nil {
		t.Fatal(err)
	}
	if cfg, err = recipes.Parse(filepath.Join(dir, model.ExperimentFile), text, nil); err != nil {
		return false
	}
	differences, err := experiment.Differences([]*experiment.Config{stored, cfg})
	if err != nil {
		t.Fatal(err)
	}
	isFixed := func(d experiment.Difference) bool { return progress.WhyFixed(d.Key, stored, cfg) != "" }
	return len(differences) > 0 && !slices.ContainsFunc(differences, isFixed)
}

// writeSmallFiles writes points.csv and letters.fasta into a new folder.
func writeSmallFiles(t *testing.T) (dir string) {
	t.Helper()
	dir = t.TempDir()
	draws := rng.New(1, rng.Dataset, 0, 0)
	points := []byte("a,b,c\n")
	var letters []byte
	for row := range 400 {
		points = fmt.Appendf(points, "%.3f,%.3f,%.3f\n", draws.Normal(), draws.Normal(), draws.Normal())
		letters = fmt.Appendf(letters, ">%d\n", row)
		for range 6 {
			letters = append(letters, "ACGT"[int(math.Abs(9*draws.Normal()))%4])
		}
		letters = append(letters, '\n')
	}
	if err := errors.Join(os.WriteFile(dir+"/points.csv", points, 0o644), os.WriteFile(dir+"/letters.fasta", letters, 0o644)); err != nil {
		t.Fatal(err)
	}
	return dir
}

// A coordinator cannot try a change, so the rules alone must refuse every one with which a checkpoint cannot continue.
func TestEveryAllowedChangeResumes(t *testing.T) {
	testlength.Heavy(t)
	data := writeSmallFiles(t)
	const brief = "tempering: {chains: 8}\ntrain: {steps: 8, batch: 16, frames: 0}\nbackend: {kind: go, threads: 1}\n"
	points := "data: {dataset: csv, path: " + data + "/points.csv}\n" + brief
	for i, tc := range []struct {
		name, text string
		sets       []string
	}{
		{"a ladder", small, nil},
		{"all adaptations", small, []string{"tempering.reference=variational", "tempering.virtual_swaps=true", "tempering.schedule=windowed", "sampler.mass=adapt", "optimizer.ema=0.9"}},
		{"labels", small, []string{"tempering.exchange=label", "sampler.target_accept=0", "optimizer={kind: sgd, lr: 1e-3}", "tempering.path=power"}},
		{"one rung", small, []string{"loss.kind=persistent_cd", "sampler={kind: langevin, steps: 1}", "tempering.rungs=1"}},
		{"no chains", small, []string{"loss.kind=denoising_score_matching"}},
		{"a field", smallField, nil},
		{"a table", points, nil},
		{"a plain energy", points, []string{"model={kind: mlp, hidden: [8], base: flat}", "train.patience=0"}},
		{"a context", points, []string{"data.context=[a]", "tempering.chains=16"}},
		{"noise levels", "data: {dataset: two_moons, samples: 300}\nmodel: {kind: noise_mlp, hidden: [8]}\n" + brief, []string{"tempering.path=noise"}},
		{"an alignment", "data: {dataset: fasta, split: random, path: " + data + "/letters.fasta}\n" + brief, nil},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if i > 0 {
				testutil.Long(t, "changes of other kinds of experiments")
			}
			t.Parallel()
			train := func(cfg *experiment.Config, opts Options, until int) error {
				ctx, cancel := context.WithCancel(t.Context())
				defer cancel()
				opts.afterStep = interruptAt(until, cancel)
				if _, err := Train(ctx, cfg, opts); !errors.Is(err, ErrInterrupted) {
					return err
				}
				return nil
			}
			first := filepath.Join(t.TempDir(), "run")
			if err := train(parse(t, "go", tc.text, tc.sets...), options(first), 2); err != nil {
				t.Fatal(err)
			}
			stored, err := LoadExperiment(first)
			if err != nil {
				t.Fatal(err)
			}
			opts := options(filepath.Join(filepath.Dir(first), "copy"))
			opts.Resume = true
			allowed := slices.DeleteFunc(listOverrides(t), func(set string) bool { return !isAllowed(t, first, stored, set) })
			if !slices.Contains(allowed, "optimizer.lr=0.5") {
				t.Errorf("%q may change, want the learning rate among them", allowed)
			}
			for _, set := range allowed {
				if err := errors.Join(os.RemoveAll(opts.Out), os.CopyFS(opts.Out, os.DirFS(first))); err != nil {
					t.Fatal(err)
				}
				cfg, err := recipes.Load(filepath.Join(opts.Out, model.ExperimentFile), []string{set})
				if err == nil {
					err = train(cfg, opts, 3)
				}
				if err != nil {
					t.Errorf("%s: %v", set, err)
				}
			}
		})
	}
}
