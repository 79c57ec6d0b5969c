package sampling

import (
	"errors"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// The checkpoint is that of commit fe0f7b98 for the same options with 100 samples. Its pilot has found another reference than today's.
func TestALadderOfAnEarlierPilotKeepsItsSamples(t *testing.T) {
	testlength.Slow(t)
	file, err := ReadEnergy("testdata/quartic.mlir", EnergyFileOptions{})
	if err != nil {
		t.Fatal(err)
	}
	b, energy := testBackend(t, backend.Go), file.Energy
	o := SampleOptions{Samples: 200, Burn: 30, Gap: 5, Seed: 1, ReferenceStd: 1, FindReference: true,
		Tempering: tempering.Config{Rungs: 3, Chains: 4}, Sampler: samplers.Config{Kind: "mala", Steps: 10}}
	var written []byte
	open := func() *Checkpoint {
		c := &Checkpoint{Path: "testdata/quartic-fe0f7b98.checkpoint", Store: func(content []byte) { written = content }}
		if err := c.Read(); err != nil {
			t.Fatal(err)
		}
		return c
	}
	stored, ok := readLadderState(open().peek())
	if !ok || len(stored.X) == 0 {
		t.Fatal("the checkpoint has no samples")
	}
	got, err := SampleEnergy(WithJob(t.Context(), Job{Checkpoint: open()}), b, energy, o)
	if err != nil {
		t.Fatal(err)
	}
	const last = -1.089829 // of the samples that its program wrote; a checkpoint has that only as a chain
	if len(got.X) != 400 || !slices.Equal(got.X[:len(stored.X)], stored.X) || got.X[199] != last || !slices.Contains(got.Round.CheckCodes, "earlier_version") {
		t.Errorf("%d numbers with %v, want 400 that begin with the 200 stored ones, and a note", len(got.X), got.Round.CheckCodes)
	}
	c := &Checkpoint{Store: func([]byte) {}}
	if err := c.Load(written); err != nil {
		t.Fatal(err)
	}
	if again, err := SampleEnergy(WithJob(t.Context(), Job{Checkpoint: c}), b, energy, o); err != nil || !slices.Equal(again.X, got.X) || again.Verdict() != got.Verdict() {
		t.Errorf("the checkpoint that it has written resumes to another result: %v", err)
	}
	o.Seed++
	if _, err := SampleEnergy(WithJob(t.Context(), Job{Checkpoint: open()}), b, energy, o); !errors.Is(err, posterior.ErrCheckpoint) {
		t.Errorf("another seed: %v", err)
	}
}
