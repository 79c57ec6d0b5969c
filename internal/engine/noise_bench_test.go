package engine

import (
	"context"
	"fmt"
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// BenchmarkNoise times steps of both phases at the default sizes for MNIST, on one thread.
func BenchmarkNoise(b *testing.B) {
	for _, kind := range []string{backend.Go, backend.CPU} {
		for _, size := range []struct {
			model              string
			dim, rungs, chains int
		}{{"noise_mlp", 14 * 14, 13, 16}, {"unet", 28 * 28, 19, 16}} {
			for phase, from := range []int{math.MaxInt, 0} {
				b.Run(fmt.Sprintf("%s/%s/phase%d", kind, size.model, phase+1), func(b *testing.B) {
					on, err := backend.Open(context.Background(), backend.Config{Kind: kind, Threads: 1, Chains: backend.Go}, backend.Options{NoInstall: true})
					if err != nil {
						b.Skip(err)
					}
					defer on.Close()
					tr, err := NewTrainer(on, noiseTraining(b, models.Config{Kind: size.model}, size.dim, 128, from, Layout{Placement: "ladder", Split: 1, Rungs: size.rungs, Chains: size.chains, Groups: 1}))
					if err != nil {
						b.Fatal(err)
					}
					defer tr.Close()
					if err := tr.Start(); err != nil {
						b.Fatal(err)
					}
					step := func() {
						if _, err := tr.TrainStep(); err != nil {
							b.Fatal(err)
						}
					}
					step() // compiles
					for b.Loop() {
						step()
					}
				})
			}
		}
	}
}
