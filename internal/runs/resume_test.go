package runs

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// A run continues with other settings if possible, and says so. Otherwise this is refused, and the run does not change.
func TestRunsGoOnDifferently(t *testing.T) {
	dir := t.TempDir() + "/run"
	train := func(o Options, sets ...string) error {
		o.Out = dir
		sets = append(sets, "optimizer.lr={kind: cosine, start: 0.01, end: 0.001}")
		_, err := Train(t.Context(), parse(t, "go", small, sets...), o)
		return err
	}
	if err := train(Options{}, "train.steps=4"); err != nil {
		t.Fatal(err)
	}
	experiment, err := os.ReadFile(dir + "/experiment.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		set, want string
	}{
		{"seed=5", `has "seed: 3", this one "seed: 5"; seed cannot change: every draw so far depends on it`},
		{"model.hidden=[3]", `this one "  hidden: [3]"; model.hidden cannot change: the weights are those of this model`},
		{"optimizer.kind=sgd", `has "  kind: adam", this one "  kind: sgd"; optimizer.kind cannot change`},
		{"tempering.rungs=5", "coordinator ladder set"},
		{"train.steps=3", "train.steps: 3, and the run is at step 4"},
	} {
		sets := []string{"train.steps=4", tc.set}
		if err := train(Options{Resume: true}, sets...); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v, want %q", tc.set, err, tc.want)
		}
	}
	if after, err := os.ReadFile(dir + "/experiment.yaml"); err != nil || string(after) != string(experiment) {
		t.Errorf("a refused change has changed the experiment: %v", err)
	}
	if err := train(Options{Resume: true}, "train.steps=8", "sampler.step_size=0.02"); err != nil {
		t.Fatal(err)
	}
	info, err := runlog.ReadRunInfo(dir)
	if err != nil || info.Steps != 8 || info.StepsWanted != 8 {
		t.Fatalf("step %d of %d: %v, want 8 of 8", info.Steps, info.StepsWanted, err)
	}
	kept, err := OpenRun(t.Context(), dir+"/results/4", OpenOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer kept.Close()
	if _, err := ReadStoredEvaluation(kept.Dir, StoredWeights{Step: 4}); err != nil || kept.Trainer.Step() != 4 || kept.Parts.Steps != 4 {
		t.Errorf("the earlier result is at step %d of %d: %v, want it evaluated at 4 of 4", kept.Trainer.Step(), kept.Parts.Steps, err)
	}
	var keys []string
	for _, c := range info.Changes {
		if c.Step != 4 {
			t.Errorf("%s at step %d, want 4", c, c.Step)
		}
		keys = append(keys, c.Key)
	}
	// The schedule of the learning rate covers the whole run, which is now longer.
	if got := strings.Join(keys, " "); got != "sampler.step_size optimizer.lr train.steps" {
		t.Errorf("changed: %s", got)
	}
	want := info.Digest
	// From an earlier cut, the same steps give the same result.
	if err := train(Options{Resume: true, FromCut: new(4)}, "train.steps=8", "sampler.step_size=0.02"); err != nil {
		t.Fatal(err)
	}
	if info, err = runlog.ReadRunInfo(dir); err != nil || info.Digest != want || len(info.Changes) != 3 {
		t.Errorf("digest %s with %d changes: %v, want %s and 3", info.Digest, len(info.Changes), err, want)
	}
	if err := train(Options{Resume: true, FromCut: new(5)}, "train.steps=8", "sampler.step_size=0.02"); err == nil || !strings.Contains(err.Error(), "no checkpoint of step 5, there are those of steps [0 4 8]") {
		t.Errorf("%v, want the steps of the cuts that there are", err)
	}
}

// A record covers all steps since the previous record, even if the training was interrupted in between.
func TestRecordAfterAnInterruption(t *testing.T) {
	t.Parallel()
	explored := func(opts Options, at int) (out []string) {
		opts.Out = t.TempDir() + "/run"
		cfg := parse(t, "go", small, "sampler.step_size=0.5", "train.steps=15", "train.frames=0", "evaluate.measure=0", "tempering.split=1")
		if at > 0 {
			ctx, cancel := context.WithCancel(t.Context())
			opts.afterStep = interruptAt(at, cancel)
			if _, err := Train(ctx, cfg, opts); !errors.Is(err, ErrInterrupted) {
				t.Fatalf("%v, want ErrInterrupted", err)
			}
			opts.Resume, opts.afterStep = true, nil
		}
		if _, err := Train(t.Context(), cfg, opts); err != nil {
			t.Fatal(err)
		}
		records, err := runlog.ReadMetrics(opts.Out)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range records {
			for _, v := range r.Values {
				if !slices.ContainsFunc(runlog.Columns(), func(c runlog.Column) bool { return c.Key == v.Key }) {
					t.Errorf("%s has no row in runlog.Columns", v.Key)
				}
			}
			accept, _ := r.List("explorer_accept")
			refused, _ := r.Number("non_finite_proposals")
			out = append(out, fmt.Sprint(r.Step, accept, refused))
		}
		return out
	}
	want := explored(Options{}, 0)
	if len(want) != 3 || !strings.Contains(want[2], "0.") {
		t.Fatalf("%q, want records of three steps in which some proposals were refused", want)
	}
	for replicas := range 2 {
		if got := explored(Options{Replicas: replicas + 1}, 13); !slices.Equal(got, want) {
			t.Errorf("%d replicas: %q, want %q as without an interruption", replicas+1, got, want)
		}
	}
}

func TestAnUnfinishedRunKeepsTheCheckpointOfItsLatestChange(t *testing.T) {
	dir := t.TempDir() + "/run"
	for i, want := range [][]string{nil, {"2"}, {"4"}} {
		ctx, interrupt := context.WithCancel(t.Context())
		o := Options{Out: dir, Resume: i > 0, afterStep: func(step int) {
			if step == 2*(i+1) {
				interrupt()
			}
		}}
		_, err := Train(ctx, parse(t, "go", small, "train.steps=8", fmt.Sprintf("sampler.step_size=0.0%d", i+1)), o)
		interrupt()
		if !errors.Is(err, ErrInterrupted) {
			t.Fatalf("%v, want it interrupted", err)
		}
		entries, _ := os.ReadDir(dir + "/results")
		if !slices.EqualFunc(entries, want, func(e os.DirEntry, name string) bool { return e.Name() == name }) {
			t.Fatalf("after %d changes results/ has %v, want %v", i, entries, want)
		}
	}
	kept, err := OpenRun(t.Context(), dir+"/results/4", OpenOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer kept.Close()
	if size := kept.Parts.Config.Sampler.StepSize.Start; kept.Trainer.Step() != 4 || size != 0.02 {
		t.Errorf("the copy is at step %d with a step size of %g, want 4 and 0.02", kept.Trainer.Step(), size)
	}
}
