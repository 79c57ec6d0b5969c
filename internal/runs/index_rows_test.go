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
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// manyRuns creates a folder with n finished runs, without training them.
func manyRuns(t testing.TB, n int) string {
	t.Helper()
	dir := t.TempDir()
	metrics := []byte{}
	for step := 10; step <= 1000; step += 10 {
		metrics = fmt.Appendf(metrics, `{"step":%d,"seconds":%d,"loss":0.5,"swap_accept":[0.5,0.6,0.7],"test_nll":1.5}`+"\n", step, step/10)
	}
	for i := range n {
		text, err := experiment.Marshal(parse(t, backend.Go, small, fmt.Sprintf("seed=%d", i+1), fmt.Sprintf("tempering.rungs=%d", 3+i%4)))
		if err != nil {
			t.Fatal(err)
		}
		run := filepath.Join(dir, fmt.Sprintf("run-%04d", i))
		if err := os.Mkdir(run, 0o755); err != nil {
			t.Fatal(err)
		}
		at := time.Date(2026, 1, 1, 0, i, 0, 0, time.UTC)
		for name, text := range map[string][]byte{model.ExperimentFile: text, runlog.MetricsFile: metrics, evaluationFile: fmt.Appendf(nil, `{"nll":%g}`, 1+1/float64(i+1))} {
			if err := os.WriteFile(filepath.Join(run, name), text, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if err := runlog.WriteRunInfo(run, runlog.RunInfo{Name: "small", Steps: 1000, StepsWanted: 1000, Seconds: 100, Started: at, Finished: at.Add(time.Minute), Ended: runlog.Finished}); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// Reads the rows of a thousand runs for the first time, and checks them again, as the page does twice a second.
func BenchmarkRowsOfAThousandRuns(b *testing.B) {
	dir := manyRuns(b, 1000)
	all := func(g *Gallery) (rows []dashboard.Run) {
		for len(rows) < 1000 {
			rows, _ = g.Runs(b.Context())
		}
		return rows
	}
	b.Run("first", func(b *testing.B) {
		for b.Loop() {
			all(NewGallery(dir))
		}
	})
	b.Run("again", func(b *testing.B) {
		g := NewGallery(dir)
		all(g)
		for b.Loop() {
			all(g)
		}
	})
}

// The list says how runs ended and why, folds sweeps, and has their settings.
func TestTheListOfRuns(t *testing.T) {
	dir := manyRuns(t, 3)
	sweep := filepath.Join(dir, "rates")
	if err := os.Rename(manyRuns(t, 2), sweep); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(sweep, SweepFile), []byte("{}"), 0o644); err != nil {
		t.Fatal(err)
	}
	failed := filepath.Join(dir, "run-0001")
	info, err := runlog.ReadRunInfo(failed)
	if err != nil {
		t.Fatal(err)
	}
	info.Finished, info.Ended, info.Why = time.Time{}, runlog.Failed, "step 7: loss is NaN"
	if err := runlog.WriteRunInfo(failed, info); err != nil {
		t.Fatal(err)
	}
	g := NewGallery(dir)
	rows := func() map[string]dashboard.Run {
		out := map[string]dashboard.Run{}
		all, err := g.Runs(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range all {
			out[r.Details.Sweep+"/"+r.Name] = r
		}
		return out
	}
	all := rows()
	if len(all) != 5 || all["rates/run-0001"].Details == nil {
		t.Fatalf("%v, want 3 runs and 2 of the sweep", all)
	}
	if r := all["/run-0001"]; r.Phase != runlog.Failed || r.Details.Why != info.Why {
		t.Errorf("phase %s, why %q, want failed with its reason", r.Phase, r.Details.Why)
	}
	first := all["/run-0000"].Details
	if figures := first.Summary.Figures; figures["nll"] != 2 || figures["loss"] != 0.5 {
		t.Errorf("%v, want the NLL of the evaluation and the last loss", figures)
	}
	if first.Settings["seed"] != "1" || first.Settings["tempering.chains"] != "16" {
		t.Errorf("settings %v, want those that differ, and those that all runs share", first.Settings)
	}

	// A note is visible at once, and is stored.
	id := PageID(filepath.Join(dir, "run-0002"))
	if err := g.SetNote(t.Context(), id, dashboard.Note{Text: " the one for the paper\n", Tags: []string{"paper", "baseline", "paper"}}); err != nil {
		t.Fatal(err)
	}
	if d := rows()["/run-0002"].Details; d.Text != "the one for the paper" || len(d.Tags) != 2 || d.Tags[0] != "baseline" {
		t.Errorf("note %+v", d.Note)
	}
	for _, tag := range []string{"", "a,b", "a\nb", strings.Repeat("a", 41)} {
		if err := g.SetNote(t.Context(), id, dashboard.Note{Tags: []string{tag}}); err == nil {
			t.Errorf("tag %q was taken", tag)
		}
	}

	// A damaged file is reported, and stays as it is.
	notes := filepath.Join(dir, "run-0002", notesFile)
	for _, damaged := range []string{`{"note": "a week of work",}`, `{"notes": "a week of work"}`} {
		write(t, notes, damaged)
		for _, n := range []dashboard.Note{{Text: "new"}, {}} {
			err := g.SetNote(t.Context(), id, n)
			if kept, _ := os.ReadFile(notes); err == nil || !strings.Contains(err.Error(), notesFile) || string(kept) != damaged {
				t.Errorf("%v, and the file has %q, want an error and %q", err, kept, damaged)
			}
		}
	}

	// Only files of the run can be opened.
	for name, want := range map[string]bool{runlog.RunInfoFile: true, "../run-0000/run.json": false, "none": false, "": false} {
		f, err := g.File(t.Context(), id, name)
		if (err == nil) != want {
			t.Errorf("file %q: %v", name, err)
		}
		if err == nil {
			f.Close()
		}
	}
}

// The page of another process shows a running training like that of the training itself: with the walkers on the ladder and with pictures
// between the frames.
func TestARunningTrainingSharesItsPage(t *testing.T) {
	defer func(before time.Duration) { shareEvery = before }(shareEvery)
	shareEvery = time.Millisecond
	out := filepath.Join(t.TempDir(), "run")
	opts := options(out)
	done, stop := context.WithCancel(t.Context())
	defer stop()
	trained := make(chan error, 1)
	go func() {
		_, err := Train(done, parse(t, backend.Go, small, "train.steps=1000000", "train.frames=0"), opts)
		trained <- err
	}()
	var look dashboard.Watch
	var steps []int
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(5 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("pictures of the steps %v after a minute, want two with the walkers", steps)
		}
		if look == nil {
			look, _ = NewGallery(out).Watch(t.Context(), PageID(out)) // until there is a folder
			continue
		}
		u, err := look.Next(t.Context())
		if err != nil {
			continue // it is still being created
		}
		for _, p := range u.Pictures {
			steps = append(steps, p.Step)
		}
		if len(steps) >= 2 && u.State.Ladder != nil && len(u.State.Ladder.Walkers) > 0 {
			break
		}
	}
	stop()
	if err := <-trained; !errors.Is(err, ErrInterrupted) {
		t.Fatal(err)
	}
	for _, name := range []string{sharedFile, lookedAtFile} {
		if _, err := os.Stat(filepath.Join(out, name)); err == nil {
			t.Errorf("%s is left in the folder", name)
		}
	}
}

func TestNestedAndLinkedRunsAreListedOnce(t *testing.T) {
	dir := manyRuns(t, 1)
	err := errors.Join(os.Mkdir(filepath.Join(dir, "paper"), 0o755), os.Rename(manyRuns(t, 1), filepath.Join(dir, "paper", "table")))
	for link, target := range map[string]string{"latest": "run-0000", "loop": ".", "lost": "none", "scratch": manyRuns(t, 1), "theirs": filepath.Join(manyRuns(t, 1), "run-0000")} {
		err = errors.Join(err, os.Symlink(target, filepath.Join(dir, link)))
	}
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, p := range NewGallery(dir).places() {
		got = append(got, p.sweep+" "+filepath.Base(p.dir))
	}
	slices.Sort(got)
	if want := []string{" run-0000", " theirs", "paper/table run-0000", "scratch run-0000"}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}
