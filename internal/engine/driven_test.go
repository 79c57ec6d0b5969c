package engine

import (
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func newDriven(t *testing.T, b *backend.Backend, cfg TrainerConfig) *driven {
	t.Helper()
	d := must[*driven](t)(NewDriven(b, cfg.ChainsConfig))
	t.Cleanup(d.t.Close)
	return d
}

// Driven chains keep their replay buffer on the host, and a trainer keeps it on the device.
func TestDrivenChainsMakeTheScansOfATrainer(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	for name, cfg := range map[string]TrainerConfig{
		"persistent":  toy(tempering.Config{AdaptEvery: 100}),
		"with buffer": mixed(toy(tempering.Config{AdaptEvery: 100})),
	} {
		t.Run(name, func(t *testing.T) {
			trainer, d := startTrainer(t, b, cfg), newDriven(t, b, cfg)
			if err := d.Start(must[[]float32](t)(trainer.Weights()), nil); err != nil {
				t.Fatal(err)
			}
			for step := range 8 {
				must[Result](t)(trainer.Explore())
				must[Report](t)(d.Step(nil, nil))
				if !slices.Equal(must[[]float32](t)(d.t.TargetChains()), must[[]float32](t)(trainer.TargetChains())) {
					t.Fatalf("step %d: the negatives differ", step+1)
				}
			}
		})
	}
}

func TestStartsDisturbChainsUntilNewWalkersArrive(t *testing.T) {
	cfg := toy(tempering.Config{})
	d := newDriven(t, testutil.Backend(t, backend.Go), cfg)
	if err := d.Start(firstTheta(cfg.Spec.Network, 0), nil); err != nil {
		t.Fatal(err)
	}
	if err := d.SetStates(must[[]float32](t)(d.States())); err != nil || d.Disturbed(0) != 0 {
		t.Errorf("error %v and %d disturbed chains, want none for states that are unchanged", err, d.Disturbed(0))
	}
	const ladders = 7
	must[Report](t)(d.Step(make([]float32, cfg.Spec.Rungs*ladders*cfg.Spec.dim()), nil))
	if n := d.Disturbed(0); n != ladders {
		t.Errorf("%d disturbed chains, want the %d that got starts", n, ladders)
	}
	for range 300 {
		must[Report](t)(d.Step(nil, nil))
	}
	if n := d.Disturbed(0); n != 0 {
		t.Errorf("%d disturbed chains after 300 scans, want none", n)
	}
}
