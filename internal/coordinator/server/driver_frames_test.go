package server

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/offers"
	"github.com/kelvin-ebm/kelvin/internal/runs"
)

const withFrames = `
name: driven
seed: 5
data: {dataset: two_moons, samples: 60, noise: 0.1, test_samples: 0}
model: {kind: mlp, hidden: [4]}
loss: {kind: parallel_tempering_cd}
sampler: {kind: mala, steps: 1, step_size: 0.01}
tempering: {rungs: 2, chains: 4, placement: rung}
optimizer: {kind: adam, lr: 0.01}
train: {steps: 120, batch: 8, cut_every: 0, log_every: 50, frames: 20}
evaluate: {samples: 16, scans: 2, measure: 0, projections: 2, figures: false}
backend: {kind: go, threads: 1}
`

// framesOf returns the pictures in the last cut of an experiment.
func (s *drivenSite) framesOf(t *testing.T, exp ledger.Experiment) (frames []*report.Landscape) {
	t.Helper()
	for _, p := range exp.Cuts[len(exp.Cuts)-1].Parts {
		if !strings.HasPrefix(p.Name, coordinator.FramesPart) {
			continue
		}
		page, err := s.node.Blob(t.Context(), p.Digest)
		if err != nil {
			t.Fatal(err)
		}
		some, err := report.UnpackFrames(page)
		if err != nil {
			t.Fatal(err)
		}
		frames = append(frames, some...)
	}
	return frames
}

// shown returns the pictures on the page for an experiment that is not training, and those of the next update.
func (s *drivenSite) shown(t *testing.T) (first, next []dashboard.Picture) {
	t.Helper()
	w := &boardWatch{board: board{Server: &Server{node: s.node}}}
	return w.kept(t.Context(), s.exp()), w.kept(t.Context(), s.exp())
}

// Of a training without frames the page shows the model at its last step.
func TestThePageShowsHowATrainingEnded(t *testing.T) {
	s := newDriven(t, strings.Replace(withFrames, "frames: 20", "frames: 0", 1))
	one := s.start(s.lead, s.exp())
	s.replica(t.Context(), "0")
	<-one.Done()
	shown, _ := s.shown(t)
	if len(shown) != 1 || shown[0].Step != 120 || shown[0].Landscape == nil || shown[0].Samples == nil || len(shown[0].Samples.Rows) != 4*2 {
		t.Errorf("%d pictures %+v, want a landscape of step 120 with four chains", len(shown), shown)
	}
}

// A training in a cluster saves the same pictures as a local one, even if another coordinator continues it.
func TestClusterKeepsFrames(t *testing.T) {
	cfg, err := recipes.Parse("driven.yaml", []byte(withFrames), nil)
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), "run")
	if _, err := runs.Train(t.Context(), cfg, runs.Options{Out: dir}); err != nil {
		t.Fatal(err)
	}
	want, err := report.Frames(dir, 0)
	if err != nil || len(want) != 21 {
		t.Fatalf("%d frames in a folder (%v), want 21", len(want), err)
	}
	s := newDriven(t, withFrames)
	lead, depose := context.WithCancel(s.lead)
	one := s.start(lead, s.exp())
	s.replica(t.Context(), "0")
	s.until(t, "some pictures", func(ledger.Experiment) bool { f, _ := s.Facts(s.id); return f.Step >= 15 })
	s.Settle(t.Context())
	depose()
	<-one.Done()
	<-s.start(s.lead, s.exp()).Done()
	if exp := s.exp(); exp.Phase != ledger.Completed || !reflect.DeepEqual(s.framesOf(t, exp), want) {
		t.Errorf("%v (%s) with %d pictures, want it completed with those of the run in a folder, %d", exp.Phase, exp.Message, len(s.framesOf(t, exp)), len(want))
	}
	shown, again := s.shown(t)
	if len(shown) != len(want) || shown[len(shown)-1].Step != 120 || shown[0].Landscape == nil || len(again) != 0 {
		t.Errorf("the page has %d pictures of what has ended, and then %d, want %d once", len(shown), len(again), len(want))
	}
}

// The training continues without pictures if they fail.
func TestAFailedPictureEndsNoTraining(t *testing.T) {
	s := newDriven(t, withFrames)
	one := s.start(s.lead, s.exp())
	s.work(t.Context(), "0", func(yaml []byte, dir string) (replica.Experiment, error) {
		exp, err := offers.Replicated(yaml, dir)
		exp.Surface = func(engine.Learner) ([]byte, error) {
			return nil, errors.New("out of memory")
		}
		return exp, err
	})
	select {
	case <-one.Done():
	case <-time.After(time.Minute):
		t.Fatal("not at its end after a minute")
	}
	if exp := s.exp(); exp.Phase != ledger.Completed || len(s.framesOf(t, exp)) != 0 {
		t.Errorf("%v (%s) with %d pictures, want it completed without any", exp.Phase, exp.Message, len(s.framesOf(t, exp)))
	}
}

// A file on a shared file system may change while a training is paused. The training only continues with the original rows, and an event
// says why no replica works.
func TestATrainingGoesOnWithItsOwnRowsAlone(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "points.csv")
	write := func(rows int) {
		if err := os.WriteFile(file, []byte("x,y\n"+strings.Repeat("1,2\n3,5\n2,2.5\n", rows/3)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(60)
	s := newDriven(t, strings.NewReplacer("{dataset: two_moons, samples: 60, noise: 0.1, test_samples: 0}", "{dataset: csv, path: "+file+"}", "steps: 120", "steps: 3000000").Replace(withFrames))
	begin := func() (end func()) {
		lead, depose := context.WithCancel(s.lead)
		one := s.start(lead, s.exp())
		working, leave := context.WithCancel(t.Context())
		s.replica(working, "0")
		return func() {
			depose()
			<-one.Done()
			leave()
			s.wait.Wait()
		}
	}
	trains := func(e ledger.Experiment) bool {
		f, _ := s.Facts(s.id)
		return e.Phase == ledger.Running && f.Step > 0
	}
	end := begin()
	s.until(t, "steps", trains)
	s.Settle(t.Context())
	end()

	write(90)
	end = begin()
	s.until(t, "the reason", func(e ledger.Experiment) bool {
		return e.Phase == ledger.Waiting && strings.Contains(e.Message, "replica 0 reads other data than the training: 90 rows") && strings.Contains(e.Message, "want 60 rows")
	})
	end()

	write(60)
	end = begin()
	s.until(t, "steps again", trains)
	end()
}
