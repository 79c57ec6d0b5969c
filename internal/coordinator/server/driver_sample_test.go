package server

import (
	"context"
	"crypto/sha256"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// A sampling outlives its lead replica, its leader and a pause, and ends with the samples of one process.
func TestASamplingSurvivesFaults(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	energy, err := sampling.AnalyticEnergy("harmonic", 4, nil)
	check(err)
	options, err := sampling.Request{Length: sampling.Length{Samples: 200, Scans: 1500}}.Plan(energy)
	check(err)
	plan, err := sampling.EncodeOptions(options)
	check(err)
	const planName = samplejob.BlobPrefix + "plan" // no digest, so that the coordinator does not look for it
	spec := samplejob.Spec{Name: "driven", Sample: &samplejob.Sampling{Energy: "harmonic", Dim: 4, Plan: planName, Shards: 4, CutEvery: 0.3}}
	text, err := spec.Text()
	check(err)
	s := newDriven(t, string(text))

	// Until the faults are over the driver never hears of the end, however fast the sampler is.
	var calm atomic.Bool
	build := func([]byte, string) (replica.Experiment, error) {
		exp, err := spec.Replicated(samplejob.Files{planName: plan})
		progress := exp.Surface
		exp.Surface = func(l engine.Learner) ([]byte, error) {
			if calm.Load() {
				return progress(l)
			}
			return []byte(`{"unsaved": true}`), nil
		}
		return exp, err
	}
	cutOn := func(first, last string) {
		t.Helper()
		before := s.exp().Version
		s.until(t, "a cut on "+first+" to "+last, func(e ledger.Experiment) bool {
			if len(e.Cuts) == 0 || len(e.Holders) == 0 {
				return false
			}
			cut := e.Cuts[len(e.Cuts)-1]
			return cut.Index > before && cut.Step > 0 && cut.Generation == e.Generation && e.Holders[0] == first && e.Holders[3] == last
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
	cutOn("0", "2")
	kill()
	cutOn("1", "2")
	depose()
	<-one.Done()
	one = s.start(s.lead, s.exp())
	cutOn("1", "2")
	s.apply(t, ledger.ExpSet{Desired: ledger.Pause})
	<-one.Done()
	calm.Store(true)
	s.apply(t, ledger.ExpSet{Desired: ledger.Run})
	one = s.start(s.lead, s.exp())
	s.work(t.Context(), "3", build)
	<-one.Done()

	exp := s.exp()
	want, err := sampling.SampleEnergy(t.Context(), s.b, energy, options)
	check(err)
	if exp.Phase != ledger.Completed || exp.Message != want.Verdict() {
		t.Fatalf("%v (%s), want it completed with the verdict %q", exp.Phase, exp.Message, want.Verdict())
	}
	manifest, err := s.node.Blob(s.lead, exp.Cuts[len(exp.Cuts)-1].Manifest)
	check(err)
	cut, err := checkpoint.FromBlobs(manifest, func(_ string, sum [sha256.Size]byte) ([]byte, error) { return s.node.Blob(s.lead, sum) })
	check(err)
	_, result, err := samplejob.Contents(cut)
	check(err)
	got, err := sampling.DecodeSamples(result)
	check(err)
	if !slices.Equal(sampling.Values(got), sampling.Values(want)) || got.Verdict() != want.Verdict() {
		t.Errorf("other samples than in one process: %q, want %q", got.Verdict(), want.Verdict())
	}
}
