package engine

import (
	"runtime"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Scans and training steps leave nothing behind on the heap.
func TestSteadyState(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		tr := startTrainer(t, b, toy(tempering.Config{Reference: "variational", VirtualSwaps: true, Exchange: "label"}))
		heap := func(n int) int64 {
			for range n / 2 {
				if _, err := tr.Explore(); err != nil {
					t.Fatal(err)
				}
				if _, err := tr.TrainStep(); err != nil {
					t.Fatal(err)
				}
			}
			runtime.GC()
			runtime.GC() // what finalizers let go
			var m runtime.MemStats
			runtime.ReadMemStats(&m)
			return int64(m.HeapAlloc)
		}
		before := heap(1000) // the statistics of the ladder's swaps have their final size
		if grown := heap(1000) - before; grown > 64<<10 {
			t.Errorf("the heap grew by %d bytes in 1,000 scans, want at most 64 KiB", grown)
		}
	})
}

// A sampler next to a trainer compiles nothing where both explore alike, and finds what one of its own finds; else it compiles.
func TestSamplerBesideATrainer(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	cfg := toy(tempering.Config{Rungs: 3, Chains: 8})
	trainer := startTrainer(t, b, cfg)
	trainSteps(t, trainer, 2)
	theta, err := trainer.Theta()
	if err != nil {
		t.Fatal(err)
	}
	sampler := func(beside *TemperedChains, change func(*SamplerConfig)) *Sampler {
		c := SamplerConfig{Spec: cfg.Spec, Tempering: cfg.Tempering, Beside: beside}
		change(&c)
		s, err := NewSampler(b, c)
		if err != nil {
			t.Fatal(err)
		}
		if err := s.Start(theta); err != nil {
			t.Fatal(err)
		}
		round(t, s, RoundOptions{Scans: 4}, nil)
		return s
	}
	compiled := trainer.programs.Compiled()
	same := func(*SamplerConfig) {}
	beside, alone := sampler(trainer.TemperedChains, same), sampler(nil, same)
	if n := trainer.programs.Compiled(); n != compiled {
		t.Errorf("%d programs, want the %d of the trainer", n, compiled)
	}
	if digest(t, beside) != digest(t, alone) {
		t.Error("a sampler beside a trainer differs from one alone")
	}
	beside.Close()
	alone.Close()
	for name, change := range map[string]func(*SamplerConfig){
		"steps": func(c *SamplerConfig) { c.Spec.Sampler.Steps++ },
		"reference": func(c *SamplerConfig) {
			c.Spec.Reference = &models.Gaussian{Mean: []float64{0, 1}, Std: []float64{1, 1}}
		},
	} {
		before := trainer.programs.Compiled()
		s, own := sampler(trainer.TemperedChains, change), sampler(nil, change)
		if n := trainer.programs.Compiled() - before; (n == 0) != (name == "reference") { // whose numbers are an input
			t.Errorf("other %s: %d programs compiled", name, n)
		}
		if digest(t, s) != digest(t, own) {
			t.Errorf("other %s: a sampler beside a trainer differs from one alone", name)
		}
		s.Close()
		own.Close()
	}
	trainSteps(t, trainer, 1) // its programs are still there
}
