package runs

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// A training that writes no record for a long time is still shown as running.
func TestARunBetweenTwoRecordsIsRunning(t *testing.T) {
	defer func(before time.Duration) { signEvery = before }(signEvery)
	signEvery = time.Millisecond
	out := filepath.Join(t.TempDir(), "run")
	opts := options(out)
	opts.afterStep = func(step int) {
		if step != 2 {
			return
		}
		long := time.Now().Add(-time.Hour)
		if err := os.Chtimes(filepath.Join(out, runlog.MetricsFile), long, long); err != nil {
			t.Error(err)
		}
		for deadline := time.Now().Add(10 * time.Second); ; {
			runs, err := NewGallery(out).Runs(t.Context())
			if err != nil || len(runs) != 1 {
				t.Errorf("runs %+v, %v", runs, err)
				return
			}
			if runs[0].Phase == "running" {
				return
			}
			if time.Now().After(deadline) {
				t.Errorf("phase %s, want running", runs[0].Phase)
				return
			}
		}
	}
	if _, err := Train(t.Context(), parse(t, backend.Go, small, "train.steps=4"), opts); err != nil {
		t.Fatal(err)
	}
}

// If a finished run continues from an earlier cut, its page shows this: step and phase, new frames and records, and changed settings.
func TestAWatchedRunGoesBack(t *testing.T) {
	testlength.Slow(t)
	defer func(before time.Duration) { shareEvery = before }(shareEvery)
	shareEvery = time.Hour // only what is in the folder
	out := filepath.Join(t.TempDir(), "run")
	opts := options(out)
	sets := []string{"train.steps=9", "train.log_every=1", "data.test_samples=50"}
	if _, err := Train(t.Context(), parse(t, backend.Go, small, sets...), opts); err != nil {
		t.Fatal(err)
	}
	look, err := NewGallery(out).Watch(t.Context(), PageID(out))
	if err != nil {
		t.Fatal(err)
	}
	defer look.Close()
	next := func() (u dashboard.Update, frames []int) {
		u, err := look.Next(t.Context())
		if err != nil {
			t.Error(err)
		}
		for _, p := range u.Pictures {
			if !p.Final { // That one comes whenever it is ready.
				frames = append(frames, p.Step)
			}
		}
		return u, frames
	}
	if u, frames := next(); !slices.Equal(frames, []int{0, 3, 6, 9}) || len(u.Records) != 9 || u.State.Phase != "finished" || len(u.State.Verdict) == 0 {
		t.Fatalf("frames %v, %d records, %+v", frames, len(u.Records), u.State)
	}
	if u, frames := next(); len(frames)+len(u.Records) > 0 {
		t.Errorf("frames %v and %d records again", frames, len(u.Records))
	}
	opts.Resume, opts.FromCut = true, new(0)
	opts.afterStep = func(step int) {
		if step != 5 {
			return
		}
		u, frames := next()
		if !slices.Equal(frames, []int{3}) || len(u.Records) != 4 {
			t.Errorf("frames %v and %d records of a run that went back and is behind step 4, want that of step 3, and 4", frames, len(u.Records))
		}
		if s := u.State; s.Phase != "running" || s.Step != 4 || s.Verdict != nil {
			t.Errorf("it is %+v, want it running at step 4, without a verdict", s)
		}
		if !slices.ContainsFunc(u.About.Settings, func(s dashboard.Setting) bool { return s.Key == "sampler.step_size" && s.Value == "0.02" }) || u.About.Data == nil {
			t.Errorf("about %+v, want the new sampler.step_size", u.About)
		}
	}
	if _, err := Train(t.Context(), parse(t, backend.Go, small, append(sets, "sampler.step_size=0.02")...), opts); err != nil {
		t.Fatal(err)
	}
	if u, frames := next(); !slices.Equal(frames, []int{6, 9}) || u.State.Phase != "finished" || len(u.State.Verdict) == 0 {
		t.Errorf("frames %v at the end, %+v", frames, u.State)
	}
}

func TestAResumedRunIsRunningBeforeItsFirstRecord(t *testing.T) {
	f, long := folder{dir: t.TempDir()}, time.Now().Add(-time.Hour)
	write(t, f.path(runlog.MetricsFile), "")
	if err := os.Chtimes(f.path(runlog.MetricsFile), long, long); err != nil {
		t.Fatal(err)
	}
	defer f.live()()
	if state, why := stateOf(f.dir, runlog.RunInfo{}); state != running {
		t.Errorf("%s: %s", state, why)
	}
}
