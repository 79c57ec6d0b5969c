package server

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/cluster/runjob"
	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

const evaluated = `
name: driven
data: {dataset: two_moons, samples: 200}
model: {kind: mlp, hidden: [4]}
sampler: {steps: 1}
tempering: {rungs: 2, chains: 8, split: 2}
averaging: {groups: 2, every: 5}
train: {steps: 20, batch: 8, cut_every: 0.2}
evaluate: {samples: 16, scans: 30, measure: 4000, budget: 0, projections: 2, figures: false}
backend: {kind: go, threads: 1}
`

// An evaluation outlives its lead replica, its leader and a pause, adds no cut, and ends with the results of one process.
func TestAnEvaluationSurvivesFaults(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	s := newDriven(t, evaluated)
	s.until(t, "the feature level", func(ledger.Experiment) bool {
		out, err := s.node.Apply(s.lead, s.id, ledger.CutAttach{Part: ledger.Part{Name: "job"}})
		return err == nil && errors.Is(out.Err, ledger.ErrConflict)
	})

	// Until the faults are over the driver never hears of the end, however fast the evaluation is.
	var calm atomic.Bool
	build := func(text []byte, dir string) (replica.Experiment, error) {
		exp, err := runjob.Replicated(replica.Offer{Experiment: text, Dir: dir})
		progress := exp.Job.Progress
		exp.Job.Progress = func(l engine.Learner) ([]byte, error) {
			if calm.Load() {
				return progress(l)
			}
			time.Sleep(50 * time.Millisecond) // a finished job would be saved all the time
			return []byte(`{"unsaved": true}`), nil
		}
		return exp, err
	}
	stateIn := func(e ledger.Experiment) (state, result []byte) {
		t.Helper()
		parts := e.Cuts[len(e.Cuts)-1].Parts
		at := slices.IndexFunc(parts, func(p ledger.Part) bool { return p.Name == coordinator.JobPart })
		if at < 0 {
			return nil, nil
		}
		data, err := s.node.Blob(s.lead, parts[at].Digest)
		check(err)
		cut, err := replica.DecodeCut(data)
		check(err)
		state, result, err = samplejob.Contents(cut)
		check(err)
		return state, result
	}
	savedBy := func(lead string) {
		t.Helper()
		before := s.exp().Generation
		s.until(t, "a checkpoint of the evaluation by "+lead, func(e ledger.Experiment) bool {
			if len(e.Cuts) == 0 || e.Generation == before || len(e.Holders) == 0 || e.Holders[0] != lead || e.Events[len(e.Events)-1].Kind != "cut" {
				return false
			}
			state, result := stateIn(e)
			return len(state)+len(result) > 0
		})
	}
	lead, depose := context.WithCancel(s.lead)
	defer depose()
	mortal, kill := context.WithCancel(t.Context())
	defer kill()
	one := s.start(lead, s.exp())
	s.work(mortal, "0", build)
	s.work(t.Context(), "1", build)
	s.work(t.Context(), "2", build)
	savedBy("0")
	trained := s.exp().Cuts
	kill()
	savedBy("1")
	depose()
	<-one.Done()
	one = s.start(s.lead, s.exp())
	savedBy("1")
	s.apply(t, ledger.ExpSet{Desired: ledger.Pause})
	<-one.Done()
	if exp := s.exp(); exp.Phase != ledger.Paused || factsOf(exp).Evaluation.State != api.Running {
		t.Fatalf("%v with the evaluation %+v, want it paused while that is running", exp.Phase, factsOf(exp).Evaluation)
	}
	calm.Store(true)
	s.apply(t, ledger.ExpSet{Desired: ledger.Run})
	one = s.start(s.lead, s.exp())
	s.work(t.Context(), "3", build)
	<-one.Done()

	cfg, err := recipes.Parse("driven.yaml", []byte(evaluated), nil)
	check(err)
	want, err := runs.Train(t.Context(), cfg, runs.Options{Out: filepath.Join(t.TempDir(), "run")})
	check(err)
	exp := s.exp()
	ev := factsOf(exp).Evaluation
	if exp.Phase != ledger.Completed || ev.State != api.Completed || *ev.NLL != *want.Evaluation.Quoted() || ev.Verdict != want.Evaluation.Verdict {
		t.Fatalf("%v (%s) with the evaluation %+v, want the NLL %v", exp.Phase, exp.Message, ev, *want.Evaluation.Quoted())
	}
	if last := len(trained) - 1; len(exp.Cuts) != len(trained) || exp.Cuts[last].Manifest != trained[last].Manifest {
		t.Error("the evaluation has changed the cuts of the training")
	}
	_, result := stateIn(exp)
	results, err := runjob.DecodeResults(result)
	check(err)
	for _, name := range []string{runs.EvaluationFile, runjob.SamplesFile} {
		local, err := os.ReadFile(filepath.Join(want.Dir, name))
		check(err)
		if !bytes.Equal(results.Files[name], local) {
			t.Errorf("%s differs from that of one process", name)
		}
	}
}

// The helpers leave after their last task, and the lead goes on in the same generation.
func TestAnEvaluationReleasesItsHelpers(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	s := newDriven(t, strings.Replace(evaluated, "measure: 4000", "measure: 20", 1))
	s.until(t, "the feature level", func(ledger.Experiment) bool {
		out, err := s.node.Apply(s.lead, s.id, ledger.CutAttach{Part: ledger.Part{Name: "job"}})
		return err == nil && errors.Is(out.Err, ledger.ErrConflict)
	})
	var released atomic.Bool // until then the driver does not hear of the end
	build := func(text []byte, dir string) (replica.Experiment, error) {
		exp, err := runjob.Replicated(replica.Offer{Experiment: text, Dir: dir})
		progress := exp.Job.Progress
		exp.Job.Progress = func(l engine.Learner) ([]byte, error) {
			text, err := progress(l)
			if released.Load() {
				return text, err
			}
			time.Sleep(20 * time.Millisecond) // the steps of a finished job take no time
			return bytes.Replace(text, []byte(`"done":true`), []byte(`"done":false`), 1), err
		}
		return exp, err
	}
	withAll := s.exp()
	withAll.Min = 3 // a replica that came after the last scan would have nothing to leave
	one := s.start(s.lead, withAll)
	for _, id := range []string{"0", "1", "2"} {
		s.work(t.Context(), id, build)
	}
	s.until(t, "the lead alone", func(e ledger.Experiment) bool {
		return factsOf(e).Evaluation != nil && len(e.Replicas) == 1 && len(slices.Compact(slices.Clone(e.Holders))) > 1
	})
	if exp := s.exp(); exp.Phase != ledger.Running || exp.Replicas[0].Name != exp.Holders[0] || exp.Lost > 0 || one.(*driver).maxReplicas() != 1 {
		t.Errorf("%v with the replicas %v, %d lost and %d wanted; want it running with its lead", exp.Phase, exp.Replicas, exp.Lost, one.(*driver).maxReplicas())
	}
	released.Store(true)
	<-one.Done()
	if exp := s.exp(); exp.Phase != ledger.Completed || factsOf(exp).Evaluation.State != api.Completed {
		t.Errorf("%v with the evaluation %+v, want both completed", exp.Phase, factsOf(exp).Evaluation)
	}
}
