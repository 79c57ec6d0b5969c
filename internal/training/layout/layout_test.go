package layout

import (
	"bytes"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// loadLargeJob returns a function that reads an experiment with 300,000 weights and as many rows.
func loadLargeJob(t *testing.T) func(sets ...string) *experiment.Config {
	return loadJob(t, 300_000, 2)
}

// loadJob is loadLargeJob for n rows of some columns.
func loadJob(t *testing.T, n, columns int) func(sets ...string) *experiment.Config {
	const text = "data: {dataset: npz, path: rows.npz}\nmodel: {kind: mlp, hidden: [550, 550], base: flat}\ntempering: {reference: gaussian}\n"
	random, rows := rand.New(rand.NewPCG(1, 2)), make([]float32, columns*n)
	for i := range rows {
		rows[i] = float32(random.NormFloat64())
	}
	var file bytes.Buffer
	if err := datasets.WriteNPZ(&file, []datasets.Array{{Name: "x", Shape: []int{n, columns}, Data: rows}}); err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "rows.npz"), file.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
	return func(sets ...string) *experiment.Config {
		cfg, err := recipes.ParseLocal(filepath.Join(dir, "large.yaml"), []byte(text), sets)
		if err != nil {
			t.Fatal(err)
		}
		return cfg
	}
}

func TestTheLayoutFollowsTheMachines(t *testing.T) {
	load := loadLargeJob(t)
	pool, allocated := Machines{Replicas: 64, Cards: 8}, Machines{Replicas: 64, Cards: 8, Allocated: true}
	const expensive = "train.batch=65536 sampler.steps=200"
	for _, tc := range []struct {
		name, sets            string
		on                    Machines
		shards, groups, batch int
		warns                 bool
	}{
		{"CPUs only get shards", "", Machines{Replicas: 8}, 8, 1, 128, false},
		{"a pool keeps the cards that would not help", "", pool, 1, 1, 256, false},
		{"allocated cards get a warning", "", allocated, 8, 1, 2048, true},
		{"given shards stay", "tempering.split=16", pool, 16, 1, 128, false},
		{"a given rate keeps the batch", "optimizer.lr=0.001", pool, 1, 1, 128, false},
		{"expensive steps take all cards", expensive, Machines{Replicas: 8, Cards: 8}, 8, 1, 65536, false},
		{"each machine is a group", expensive, Machines{Replicas: 16, Cards: 8}, 16, 2, 32768, false},
	} {
		given := load(strings.Fields(tc.sets)...)
		cfg, choice := Apply(t.Context(), given, tc.on)
		got := model.LayoutOf(cfg)
		if got.NumShards() != tc.shards || got.Groups != tc.groups || cfg.Train.Batch != tc.batch || got.Chains != tc.batch || choice.Note.Warning != tc.warns {
			t.Errorf("%s: %+v with a batch of %d and %+v", tc.name, got, cfg.Train.Batch, choice.Note)
		}
		hasGrown := cfg.Train.Batch > given.Train.Batch
		if (cfg.Train.Steps < given.Train.Steps) != hasGrown || (cfg.Optimizer.LR.Start > given.Optimizer.LR.Start) != hasGrown || cfg.Optimizer.LR.Kind == "cosine" && cfg.Optimizer.LR.Steps != cfg.Train.Steps {
			t.Errorf("%s: %d steps and the rate %+v, want them to follow the batch", tc.name, cfg.Train.Steps, cfg.Optimizer.LR)
		}
		if err := cfg.Validate(); err != nil || cfg.MeasuringChains() != 128 || cfg.Train.MaxScans != given.Train.MaxScans || cfg.Train.Patience == 0 {
			t.Errorf("%s: %+v, %+v and %v, want the scans and the validation of one card", tc.name, cfg.Train, cfg.Evaluate, err)
		}
		recipes.KeepDefaults(given, cfg)
		if differences, err := experiment.Differences([]*experiment.Config{given, cfg}); err != nil || len(differences) > 0 {
			t.Errorf("%s: a resumed run differs in %v, error %v", tc.name, differences, err)
		}
	}
}

func TestEveryLossGrowsOverSeveralMachines(t *testing.T) {
	load := loadLargeJob(t)
	for _, sets := range [][]string{
		{"loss.kind=persistent_cd", "tempering={}", "sampler.steps=100", "buffer.size=10000"},
		{"model={kind: noise_mlp, hidden: [550, 550]}", "tempering={path: noise}"},
		{"loss.kind=denoising_score_matching", "tempering={}"},
	} {
		given := load(sets...)
		cfg, choice := Apply(t.Context(), given, Machines{Replicas: 16, MinReplicas: 16, Cards: 8})
		a := cfg.Averaging
		hasGrown := a.Groups*cfg.Train.Batch > given.Train.Batch && cfg.Train.Steps < given.Train.Steps
		if keepsRate := cfg.Optimizer.LR.Start == given.Optimizer.LR.Start; keepsRate != (cfg.Loss.Kind == "persistent_cd") {
			t.Errorf("%v: the rate is %g, and was %g", sets, cfg.Optimizer.LR.Start, given.Optimizer.LR.Start)
		}
		if err := cfg.Validate(); err != nil || !hasGrown || a.Groups != 2 || a.Outer != "sync" || a.Format != "bf16" || !a.RoundGradients {
			t.Errorf("%v: %+v, %v: %s", sets, a, err, choice.Note.Text)
		}
		recipes.KeepDefaults(given, cfg)
		if differences, err := experiment.Differences([]*experiment.Config{given, cfg}); err != nil || len(differences) > 0 {
			t.Errorf("%v: a resumed run differs in %v, error %v", sets, differences, err)
		}
	}
}

func TestChecksBecomeRarerWithTheGPUs(t *testing.T) {
	load := loadJob(t, 20_000, 4)
	const slowChecks = "evaluate.check_scans=100000"
	on := Machines{Replicas: 8, MinReplicas: 8, Cards: 8}
	for _, tc := range []struct {
		name, sets       string
		on               Machines
		factor, patience int
	}{
		{"all steps are made", slowChecks + " train.steps=10000000", on, 8, 7},
		{"an early stop keeps its patience in steps", slowChecks + " train.max_time=1h", on, 3, 3},
		{"cheap checks", "train.steps=10000000 evaluate.check_scans=4 evaluate.ladders=8", on, 1, 7},
		{"one GPU", slowChecks + " train.steps=10000000", Machines{Replicas: 1, Cards: 8}, 1, 7},
		{"a given interval", slowChecks + " train.steps=10000000 evaluate.every=100000", on, 1, 7},
		{"a given patience", slowChecks + " train.max_time=1h train.patience=6", on, 1, 6},
	} {
		given := load(append(strings.Fields(tc.sets), "train.batch=2048", "tempering.rungs=6")...) // which spares the pilot run
		cfg, choice := Apply(t.Context(), given, tc.on)
		if cfg.Evaluate.Every != tc.factor*given.Evaluate.Every || cfg.Train.Patience != tc.patience || cfg.Train.AllSteps != given.Train.AllSteps {
			t.Errorf("%s: a check every %d steps with a patience of %d, want %d times %d with %d: %s",
				tc.name, cfg.Evaluate.Every, cfg.Train.Patience, tc.factor, given.Evaluate.Every, tc.patience, choice.Note.Text)
		}
		recipes.KeepDefaults(given, cfg)
		if differences, err := experiment.Differences([]*experiment.Config{given, cfg}); err != nil || len(differences) > 0 {
			t.Errorf("%s: a resumed run differs in %v, error %v", tc.name, differences, err)
		}
	}
}
