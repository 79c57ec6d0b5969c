package model_test

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Each sample has its own chain. A magnet's chains mix while it is hot, and keep their first direction when it is cold.
func TestSamplesOfDiscreteChainsGetAVerdict(t *testing.T) {
	const sites = 10
	p, b, l := modeltest.StartSmall(t, "data={dataset: csv, path: "+modeltest.WriteWords(t, sites, 2)+", states: binary}", "model={kind: pairwise}", "sampler={steps: 1}",
		"loss={kind: persistent_cd}", "tempering={chains: 16}")
	w, err := model.SnapshotOf(l)
	if err != nil {
		t.Fatal(err)
	}
	for coupling, want := range map[float32]tempering.Status{0.1: tempering.StatusMixes, 1.2: tempering.StatusDoesNotMix} {
		for i := range w.Theta {
			w.Theta[i] = coupling
		}
		for i := range sites {
			w.Theta[i] = -coupling * (sites - 1) / 2
		}
		s, err := p.Sampler().Sample(t.Context(), b, w, model.DrawOptions{Samples: 50, Burn: 20, Gap: 1, Beyond: 1})
		if err != nil {
			t.Fatal(err)
		}
		if s.Round.Status() != want {
			t.Errorf("coupling %g: %s, want %s", coupling, s.Round.Verdict(), want)
		}
	}
}

func TestShortRunChainsAreAsOldAsInTheTraining(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		sets         []string
		steps, scans int
		separate     bool
	}{
		{nil, 1_000_000, 20, true}, // one in 20 restarts
		{[]string{"buffer.reinit=1"}, 1000, 1, true},
		{[]string{"buffer.reinit=0"}, 8, 5, true}, // each column was drawn four times
		{[]string{"evaluate.scans=70"}, 8, 70, true},
		{[]string{"sampler={kind: mala}"}, 8, 200, false},
		{[]string{"sampler={kind: langevin}"}, 8, 200, false},
	} {
		if scans, separate := modeltest.Build(t, modeltest.ShortRunIn3D, tc.sets...).Sampler().ChainScans(tc.steps); scans != tc.scans || separate != tc.separate {
			t.Errorf("%+v: %d scans, separate %t", tc, scans, separate)
		}
	}
}
