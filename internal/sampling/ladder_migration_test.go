package sampling

import (
	"errors"
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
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

// The checkpoint is that of commit 49120396 for the same options with 40 samples. Its hot rungs had far longer steps than the narrow reference
// allows today.
func TestALadderWithEarlierStepSizesResumes(t *testing.T) {
	const lastOf40, lastOf80 = -0.9833806, -0.672687 // of the samples that its program wrote
	b, energy := testBackend(t, backend.Go), analytic(t, "harmonic", 2, nil)
	o := SampleOptions{Samples: 80, Burn: 20, Gap: 5, Seed: 1, ReferenceStd: 0.05, Tempering: tempering.Config{Rungs: 3, Chains: 4},
		Sampler: samplers.Config{Kind: "mala", Steps: 10, StepSize: schedules.Constant(0.05)}}
	var written []byte
	open := func() *Checkpoint {
		c := &Checkpoint{Path: "testdata/narrow-49120396.checkpoint", Store: func(content []byte) { written = content }}
		if err := c.Read(); err != nil {
			t.Fatal(err)
		}
		return c
	}
	resume := func(t *testing.T, c *Checkpoint) *EnergySamples {
		t.Helper()
		got, err := SampleEnergy(WithJob(t.Context(), Job{Checkpoint: c}), b, energy, o)
		if err != nil {
			t.Fatal(err)
		}
		if len(got.X) != 160 || got.X[79] != lastOf40 {
			t.Fatalf("%v, want 160 numbers that begin with the stored ones", got.X)
		}
		c = &Checkpoint{Store: func([]byte) {}}
		if err := c.Load(written); err != nil {
			t.Fatal(err)
		}
		if again, err := SampleEnergy(WithJob(t.Context(), Job{Checkpoint: c}), b, energy, o); err != nil || !slices.Equal(again.X, got.X) {
			t.Errorf("the checkpoint that it has written resumes to another result: %v", err)
		}
		return got
	}
	t.Run("with its step sizes", func(t *testing.T) {
		if got := resume(t, open()); math.Abs(float64(got.X[159])-lastOf80) > 1e-4 {
			t.Errorf("the last number is %g, want %g", got.X[159], lastOf80)
		}
	})
	t.Run("with its samples alone if it must adapt again", func(t *testing.T) {
		c := open()
		state, _ := readLadderState(c.peek())
		state.Rounds = state.Rounds[:0] // nothing to restore
		var err error
		if c.states[0], err = state.encode(); err != nil {
			t.Fatal(err)
		}
		if got := resume(t, c); !slices.Contains(got.Round.CheckCodes, "earlier_version") {
			t.Errorf("findings %v, want a note", got.Round.CheckCodes)
		}
	})
	t.Run("not with another reference", func(t *testing.T) {
		other := o
		other.ReferenceStd = 0.06
		if _, err := SampleEnergy(WithJob(t.Context(), Job{Checkpoint: open()}), b, energy, other); !errors.Is(err, posterior.ErrCheckpoint) {
			t.Errorf("%v, want a refusal", err)
		}
	})
}
