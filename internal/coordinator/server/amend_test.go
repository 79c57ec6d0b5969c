package server

import (
	"bytes"
	"context"
	"errors"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/offers"
	"github.com/kelvin-ebm/kelvin/internal/runs"
)

const timedJob = `
name: driven
data: {dataset: two_moons, samples: 200, test_samples: 0}
model: {kind: mlp, hidden: [4]}
sampler: {steps: 1}
tempering: {rungs: 2, chains: 8, split: 2}
averaging: {groups: 2, every: 5}
train: {max_time: 40, batch: 8, log_every: 1, frames: 0}
evaluate: {samples: 16, scans: 2, measure: 0, projections: 2, figures: false}
backend: {kind: go, threads: 1}
`

// A replica is killed before the cooldown, and the leader changes during it.
func TestATimedJobSurvivesFaults(t *testing.T) {
	t.Parallel()
	s := newDriven(t, timedJob)
	s.awaitAmendLevel(t)
	lead, depose := context.WithCancel(s.lead)
	defer depose()
	mortal, kill := context.WithCancel(t.Context())
	defer kill()
	var steps int64
	s.workClock = func() time.Time {
		switch steps++; steps {
		case 15:
			kill()
			s.replica(t.Context(), "1")
		case 35:
			depose()
		}
		return time.Unix(steps, 0)
	}
	first := s.start(lead, s.exp())
	s.replica(mortal, "0")
	<-first.Done()
	<-s.start(s.lead, s.exp()).Done()

	exp := s.exp()
	if exp.Phase != ledger.Completed || exp.Steps != 41 {
		t.Fatalf("%v (%s) with %d steps, want it completed with 40 after the first", exp.Phase, exp.Message, exp.Steps)
	}
	s.checkDigest(t)
	if change := findLastChange(&exp); change != 0 {
		t.Errorf("the cooldown counts as a user's change, at index %d", change)
	}
	longer, err := amendmentOf(exp, []string{"train.max_time=1m"})
	if err != nil || longer.Steps <= exp.Steps || bytes.Contains(longer.Spec, []byte("cooldown")) {
		t.Errorf("with more time: %s and %v, want an experiment without the cooldown", longer.Spec, err)
	}
}

// A replica that is still building the experiment when a user changes it builds it again.
func TestAReplicaWithEarlierSettingsBuildsAgain(t *testing.T) {
	t.Parallel()
	s := newDriven(t, strings.Replace(driven, "steps: 4000", "steps: 6", 1))
	s.awaitAmendLevel(t)
	first := s.start(s.lead, s.exp())
	building, changed := make(chan struct{}), make(chan struct{})
	waitForChange := sync.OnceFunc(func() {
		close(building)
		<-changed
	})
	s.work(t.Context(), "0", func(text []byte, dir string) (replica.Experiment, error) {
		waitForChange()
		return offers.Replicated(text, dir)
	})
	<-building
	s.apply(t, ledger.ExpSet{Desired: ledger.Pause})
	<-first.Done()
	cmd, err := amendmentOf(s.exp(), []string{"optimizer.lr=0.0001"})
	if err != nil {
		t.Fatal(err)
	}
	s.apply(t, cmd)
	second := s.start(s.lead, s.exp())
	close(changed)
	<-second.Done()
	s.checkDigest(t)
}

// awaitAmendLevel waits until the settings of the experiment can change.
func (s *drivenSite) awaitAmendLevel(t *testing.T) {
	t.Helper()
	s.until(t, "the feature level", func(ledger.Experiment) bool {
		out, err := s.node.Apply(s.lead, s.id, ledger.ExpAmend{})
		return err == nil && errors.Is(out.Err, ledger.ErrConflict)
	})
}

// checkDigest fails unless the last cut is that of the stored experiment in a folder.
func (s *drivenSite) checkDigest(t *testing.T) {
	t.Helper()
	exp := s.exp()
	cfg, err := recipes.Parse("driven.yaml", exp.Spec, nil)
	if err != nil {
		t.Fatal(err)
	}
	want, err := runs.Train(t.Context(), cfg, runs.Options{Out: filepath.Join(t.TempDir(), "run")})
	if err != nil {
		t.Fatal(err)
	}
	manifest, err := s.node.Blob(s.lead, exp.Cuts[len(exp.Cuts)-1].Manifest)
	if err != nil || !bytes.Contains(manifest, []byte(want.Digest)) {
		t.Errorf("manifest %s and error %v, want the digest %s of the stored experiment", manifest, err, want.Digest)
	}
}
