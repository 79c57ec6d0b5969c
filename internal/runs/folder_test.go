package runs

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// If two trainings start in the same folder, the second is refused and does not change the folder.
func TestASecondTrainingLeavesTheFolderToTheFirst(t *testing.T) {
	out := filepath.Join(t.TempDir(), "run")
	cfg := parse(t, backend.Go, small)
	f, err := createFolder(t.Context(), out)
	if err != nil {
		t.Fatal(err)
	}
	defer f.held.Unlock()
	before := leftovers(t, out)
	if _, err := Train(t.Context(), cfg, options(out)); err == nil || !strings.Contains(err.Error(), "in use") {
		t.Errorf("error %v, want one that says that the folder is in use", err)
	}
	if after := leftovers(t, out); !slices.Equal(after, before) {
		t.Errorf("the folder has %v, want %v", after, before)
	}
}

// A run that was killed before its first cut cannot continue: the next run starts from the beginning in its folder, with or without --resume.
func TestARunKilledBeforeItsFirstCutBeginsAnew(t *testing.T) {
	for _, resume := range []bool{false, true} {
		t.Run(fmt.Sprintf("resume %v", resume), func(t *testing.T) {
			out := filepath.Join(t.TempDir(), "run")
			cfg := parse(t, backend.Go, small, "train.steps=2")
			f, err := createFolder(t.Context(), out)
			if err != nil {
				t.Fatal(err)
			}
			if err := f.writeExperiment(cfg); err != nil {
				t.Fatal(err)
			}
			metrics, err := runlog.Create(out)
			if err != nil {
				t.Fatal(err)
			}
			if err := errors.Join(metrics.Close(), f.held.Unlock()); err != nil {
				t.Fatal(err)
			}
			opts := options(out)
			opts.Resume = resume
			if s, err := Train(t.Context(), cfg, opts); err != nil || s.Steps != 2 {
				t.Errorf("%+v, %v, want a run of 2 steps", s, err)
			}
		})
	}
}

// A run that was killed after its first cut, but before run.json was written, can continue.
func TestARunWithoutItsInfoGoesOn(t *testing.T) {
	dir, _ := trained(t)
	want, err := runlog.ReadRunInfo(dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(filepath.Join(dir, runlog.RunInfoFile)); err != nil {
		t.Fatal(err)
	}
	resumed(t, dir, 9)
	info, err := runlog.ReadRunInfo(dir)
	if err != nil || info.Name != want.Name || info.Seed != want.Seed || info.StepsWanted != want.StepsWanted || info.Generations != 1 || info.Started.IsZero() {
		t.Errorf("%+v, %v, want the name, the seed and the steps of %+v", info, err, want)
	}
}

// A run that continues from an earlier cut deletes the pictures of later steps.
func TestARunThatGoesBackForgetsItsFrames(t *testing.T) {
	out := filepath.Join(t.TempDir(), "run")
	opts := options(out)
	if _, err := Train(t.Context(), parse(t, backend.Go, small, "train.steps=9"), opts); err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(folder{dir: out}.stepFile(report.FramesFolder, 0)); err != nil { // as after a kill right after the first cut
		t.Fatal(err)
	}
	opts.Resume, opts.FromCut = true, new(0)
	if _, err := Train(t.Context(), parse(t, backend.Go, small, "train.steps=4"), opts); err != nil {
		t.Fatal(err)
	}
	frames, err := report.Frames(out, 0)
	if err != nil {
		t.Fatal(err)
	}
	var steps []int
	for _, l := range frames {
		steps = append(steps, l.Step)
	}
	if !slices.Equal(steps, []int{0, 2, 4}) {
		t.Errorf("frames of steps %v, want 0, 2 and 4", steps)
	}
}

// The best weights up to every cut are kept, and those after the last one, since a run may continue from any cut.
func TestTheBestWeightsOfEveryCutStay(t *testing.T) {
	f := folder{dir: t.TempDir()}
	for _, cut := range []int{4, 6, 9} {
		if err := os.MkdirAll(f.cutPath(cut), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Mkdir(f.path(bestFolder), 0o700); err != nil {
		t.Fatal(err)
	}
	for _, step := range []int{1, 2, 3, 7, 8, 10, 11} {
		if err := os.WriteFile(f.stepFile(bestFolder, step), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := f.forgetBest(); err != nil {
		t.Fatal(err)
	}
	if steps, err := f.stepsIn(bestFolder); err != nil || !slices.Equal(steps, []int{3, 8, 11}) {
		t.Errorf("weights of steps %v, %v, want 3, 8 and 11", steps, err)
	}
}

// A training does not end if the likelihood of held-out rows is not finite: at a single row the energy may be out of range.
func TestAHeldOutRowFarOutsideEndsNoTraining(t *testing.T) {
	dir, rows := t.TempDir(), "a,b,c\n"
	for i := range 40 {
		rows += fmt.Sprintf("%d,%d,%d\n", i%3, i%5, i%7)
	}
	for name, text := range map[string]string{"train.csv": rows, "test.csv": rows + "1e25,0,0\n"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	cfg := parse(t, backend.Go, small, "data={dataset: csv, path: "+dir+"/train.csv, test_path: "+dir+"/test.csv}", "model.base=gaussian", "train.steps=4", "train.log_every=2", "evaluate.every=2")
	if s, err := Train(t.Context(), cfg, options(filepath.Join(dir, "run"))); err != nil || s.Evaluation.NLL != nil {
		t.Errorf("%+v, %v, want a run without a likelihood", s, err)
	}
}

// After an interrupt during the evaluation, a message says how to continue.
func TestInterruptedBehindTheLastStep(t *testing.T) {
	opts := options(filepath.Join(t.TempDir(), "run"))
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	opts.afterStep = interruptAt(4, cancel)
	cfg := parse(t, backend.Go, small, "train.steps=4")
	if _, err := Train(ctx, cfg, opts); !errors.Is(err, ErrInterrupted) || !strings.Contains(err.Error(), "--resume") {
		t.Errorf("%v, want one that says that it was interrupted, and how it goes on", err)
	}
	opts.Resume, opts.afterStep = true, nil
	if s, err := Train(t.Context(), cfg, opts); err != nil || s.Evaluation.States() == nil {
		t.Errorf("%+v, %v, want an evaluation", s, err)
	}
}
