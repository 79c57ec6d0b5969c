package runs

import (
	"maps"
	"reflect"
	"runtime"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// trainPast trains the small experiment, and returns the files of trajectory/ by step, and their total size.
func trainPast(t *testing.T, opts Options, sets ...string) (files map[int]string, size int) {
	t.Helper()
	if _, err := Train(t.Context(), parse(t, "go", small, append(sets, "train.frames=0", "evaluate.figures=false")...), opts); err != nil {
		t.Fatal(err)
	}
	f, files := folder{dir: opts.Out}, map[int]string{}
	steps, err := f.stepsIn(pastModels)
	if err != nil {
		t.Fatal(err)
	}
	for _, step := range steps {
		files[step] = string(read(t, "", f.stepFile(pastModels, step)))
		size += len(files[step])
	}
	return files, size
}

func TestPastModelsDependOnlyOnTheExperiment(t *testing.T) {
	want, _ := trainPast(t, Options{Out: t.TempDir()}, "train.steps=20")
	if len(want) != 20 {
		t.Fatalf("%d models, want one for each of 20 steps", len(want))
	}
	dir := t.TempDir()
	if got, _ := trainPast(t, Options{Out: dir, Replicas: 2}, "train.steps=20", "tempering.split=1"); !maps.Equal(got, want) {
		t.Errorf("two replicas keep %d models, which are not those of one process", len(got))
	}
	if got, _ := trainPast(t, Options{Out: dir, Resume: true, FromCut: new(0)}, "train.steps=5", "optimizer.lr=0.123"); len(got) != 5 || got[4] == want[4] {
		t.Errorf("%d models after a return to step 0, want the 5 of the new steps", len(got))
	}

	var files mappedModels
	defer runtime.KeepAlive(&files)
	loaded, err := (&Run{Dir: dir}).Past()
	if err != nil {
		t.Fatal(err)
	}
	got, err := (&Run{Dir: dir}).readPast(files.read)
	if err != nil || !reflect.DeepEqual(got, loaded) || runtime.GOOS == "linux" && len(files) != len(loaded) {
		t.Errorf("%d mapped files, %v, want the %d models that Past loads", len(files), err, len(loaded))
	}
}

func TestPastModelsStayWithinTheirLimit(t *testing.T) {
	opts := Options{Out: t.TempDir()}
	_, limit := trainPast(t, opts, "train.steps=6")
	beganWith := func(limit int) {
		info, err := runlog.ReadRunInfo(opts.Out)
		if err != nil || info.DefaultTrajectoryBytes == 0 {
			t.Fatalf("%+v, %v, want a run with a limit", info, err)
		}
		info.DefaultTrajectoryBytes = limit
		if err := runlog.WriteRunInfo(opts.Out, info); err != nil {
			t.Fatal(err)
		}
	}
	opts.Resume = true
	beganWith(limit)
	limited, size := trainPast(t, opts, "train.steps=20")
	if steps := slices.Sorted(maps.Keys(limited)); size > limit || steps[0] != 0 || slices.Max(steps) < 10 {
		t.Errorf("steps %v take %d bytes, want early and late ones in %d", steps, size, limit)
	}
	beganWith(0) // as in earlier versions
	if all, _ := trainPast(t, opts, "train.steps=30"); len(all) != len(limited)+10 {
		t.Errorf("%d models without a limit, want 10 more than %d", len(all), len(limited))
	}
	if none, _ := trainPast(t, opts, "train.steps=31", "train.trajectory_bytes=0"); len(none) > 0 {
		t.Errorf("%d models, want none", len(none))
	}
}

// A training along earlier models has the same weights if it is continued from a cut, and its samples and log Z come from its own rungs.
func TestTrainingAlongPastModels(t *testing.T) {
	testlength.Heavy(t)
	sets := []string{"tempering={path: trajectory, rungs: 4, chains: 16, freeze_at: 0.1}", "optimizer.lr=0.05", "train.steps=40"}
	whole, halved := t.TempDir()+"/run", t.TempDir()+"/run"
	want, err := Train(t.Context(), parse(t, "go", small, sets...), Options{Out: whole})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Train(t.Context(), parse(t, "go", small, append(slices.Clone(sets), "train.steps=23")...), Options{Out: halved}); err != nil {
		t.Fatal(err)
	}
	got, err := Train(t.Context(), parse(t, "go", small, sets...), Options{Out: halved, Resume: true})
	if err != nil {
		t.Fatal(err)
	}
	if got.Digest != want.Digest {
		t.Errorf("digest %.12s after a pause, want %.12s", got.Digest, want.Digest)
	}
	if r := want.Evaluation.Drawn().Final(); r.Path != tempering.PathTrajectory || len(r.RungSteps) < 3 || r.RungSteps[len(r.RungSteps)-1] != 40 {
		t.Errorf("evaluated on the %s path with models of steps %v, want the rungs of the training", r.Path, r.RungSteps)
	}
	records, err := runlog.ReadMetrics(whole)
	if err != nil {
		t.Fatal(err)
	}
	steps, ok := records[len(records)-1].List("rung_steps")
	if !ok || len(steps) != 4 || steps[0] != -1 || steps[1] < 1 || !slices.IsSorted(steps) {
		t.Errorf("rung_steps %v, want the reference, two earlier models and the last", steps)
	}
	run, err := OpenRun(t.Context(), whole, OpenOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer run.Close()
	s, err := run.Samples(t.Context(), model.DrawOptions{Samples: 32, Burn: 10, Gap: 1, Scans: 10})
	if err != nil || len(s.X) != 64 || s.Round.Path != tempering.PathTrajectory {
		t.Errorf("samples: %d numbers, %v, want 64 along earlier models", len(s.X), err)
	}
}
