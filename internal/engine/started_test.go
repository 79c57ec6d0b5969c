package engine

import (
	"errors"
	"fmt"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Whatever is asked of a trainer that was neither started nor restored, the answer is one error.
func TestAskedBeforeTheStart(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	chains := newTrainer(t, b, toy(tempering.Config{}))
	data, err := NewDataTrainer(b, DataConfig{Network: bowl{dim: 2, κ: 1}, Loss: losses.ScoreMatching{}, Optimizer: adam(0.1), Batch: 3})
	if err != nil {
		t.Fatal(err)
	}
	defer data.Close()
	sampler, err := NewSampler(b, well(tempering.Config{}))
	if err != nil {
		t.Fatal(err)
	}
	defer sampler.Close()
	x := []float32{0, 0}
	for name, ask := range map[string]func() error{
		"energies of a trainer":      func() error { _, err := chains.Energies(x); return err },
		"chains of a trainer":        func() error { _, err := chains.TargetChains(); return err },
		"scan of a trainer":          func() error { _, err := chains.Explore(); return err },
		"step of a trainer":          func() error { _, err := chains.TrainStep(); return err },
		"cut of a trainer":           func() error { _, err := chains.Cut(); return err },
		"weights of a trainer":       func() error { _, err := chains.Theta(); return err },
		"energies of a data trainer": func() error { _, err := data.Energies(x); return err },
		"step of a data trainer":     func() error { _, err := data.TrainStep(); return err },
		"cut of a data trainer":      func() error { _, err := data.Cut(); return err },
		"energies of a sampler":      func() error { _, err := sampler.Energies(x); return err },
		"chains of a sampler":        func() error { _, err := sampler.Chains(); return err },
		"target chains of a sampler": func() error { _, err := sampler.TargetChains(); return err },
		"round of a sampler":         func() error { _, err := sampler.Round(t.Context(), RoundOptions{Scans: 1}); return err },
	} {
		err := func() (err error) {
			defer func() {
				if r := recover(); r != nil {
					err = fmt.Errorf("panic: %v", r)
				}
			}()
			return ask()
		}()
		if !errors.Is(err, ErrNotStarted) {
			t.Errorf("%s: %v, want %v", name, err, ErrNotStarted)
		}
	}
}
