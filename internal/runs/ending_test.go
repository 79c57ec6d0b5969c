package runs

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// diverging has settings with which the second step gives numbers that are not finite.
var diverging = []string{"optimizer.lr=1e30", "optimizer.clip_norm=0", "train.log_every=1"}

// The folder and the page say why a training ended, with the same text as the terminal; when the training continues, this is removed.
func TestTheEndOfARunIsKept(t *testing.T) {
	for _, tc := range []struct {
		name  string
		sets  []string
		cause error // that ends the context at step 7; nil: none
		ended string
		why   string // "": the error's text
		steps int
	}{
		{"diverged", diverging, nil, runlog.Failed, "", 2},
		{"interrupted", nil, context.Canceled, runlog.Interrupted, "", 7},
		{"stopped by a sweep", nil, Stop{"step 7: worse than half of the others"}, runlog.Stopped, "step 7: worse than half of the others", 7},
	} {
		t.Run(tc.name, func(t *testing.T) {
			out := filepath.Join(t.TempDir(), "run")
			opts := options(out)
			opts.Page = dashboard.NewLive()
			ctx, cancel := context.WithCancelCause(t.Context())
			defer cancel(nil)
			opts.afterStep = func(step int) {
				if tc.cause != nil && step == 7 {
					cancel(tc.cause)
				}
			}
			_, err := Train(ctx, parse(t, backend.Go, small, tc.sets...), opts)
			if err == nil || errors.Is(err, ErrInterrupted) != (tc.cause != nil) {
				t.Fatal(err)
			}
			why := tc.why
			if why == "" {
				why = err.Error()
			}
			info, err := runlog.ReadRunInfo(out)
			if err != nil || info.Ended != tc.ended || info.Why != why || info.Reached != tc.steps || !info.Finished.IsZero() {
				t.Errorf("run.json has %+v, %v; want it %s at step %d: %s", info, err, tc.ended, tc.steps, why)
			}
			for name, source := range map[string]dashboard.Source{"as it runs": opts.Page, "from the disk": NewGallery(out)} {
				look, err := source.Watch(t.Context(), PageID(out))
				if err != nil {
					t.Fatal(err)
				}
				u, err := look.Next(t.Context())
				look.Close()
				if err != nil || u.State.Phase != tc.ended || u.State.Message != why {
					t.Errorf("the page %s has %+v, %v; want it %s: %s", name, u.State, err, tc.ended, why)
				}
			}
			if tc.cause == nil {
				return
			}
			again := options(out)
			again.Resume = true
			if _, err := Train(t.Context(), parse(t, backend.Go, small), again); err != nil {
				t.Fatal(err)
			}
			if info, err := runlog.ReadRunInfo(out); err != nil || info.Ended != runlog.Finished || info.Why != "" || info.Reached != 0 {
				t.Errorf("after it went on, run.json has %+v, %v", info, err)
			}
		})
	}
}

// A comparison can contain a run that diverged, whose curves may be missing.
func TestCompareWithARunThatFailed(t *testing.T) {
	dir := t.TempDir()
	var runs []*Outcome
	for name, sets := range map[string][]string{"good": {"name=good"}, "bad": append([]string{"name=bad"}, append(diverging, "train.log_every=5")...)} {
		out := filepath.Join(dir, name)
		if _, err := Train(t.Context(), parse(t, backend.Go, small, sets...), options(out)); (err != nil) != (name == "bad") {
			t.Fatal(err)
		}
		run, err := ReadOutcome(out)
		if err != nil {
			t.Fatal(err)
		}
		if state, why := run.State, run.Why; name == "bad" && (state != runlog.Failed || !strings.Contains(why, "step 2: mean energy of the data is ")) {
			t.Errorf("it is %s: %s", state, why)
		}
		runs = append(runs, run)
	}
	c, err := Compare(runs, "")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.Curves(); err != nil {
		t.Error(err)
	}
	if c, err = Compare([]*Outcome{{Run: runs[0].Run, Config: runs[0].Config}, {Run: runs[1].Run, Config: runs[1].Config}}, ""); err != nil {
		t.Fatal(err)
	}
	if _, err := c.Curves(); !errors.Is(err, ErrNoRecords) {
		t.Errorf("curves of nothing: %v", err)
	}
}

// Data that take long to read do not delay an interrupt.
func TestApart(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	reading := make(chan struct{})
	defer close(reading)
	if n, err := apart(ctx, func() (int, error) { return 3, nil }); n != 3 || err != nil {
		t.Errorf("%d, %v", n, err)
	}
	cancel()
	if _, err := apart(ctx, func() (int, error) { <-reading; return 3, nil }); !errors.Is(err, context.Canceled) {
		t.Errorf("%v, want the end of the context", err)
	}
}
