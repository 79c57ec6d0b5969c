package engine

import (
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// A step of SGD at the rate 1 is the mean gradient, so the parameters show what the groups have exchanged.
func TestRoundedAndDelayedMeansAreThoseOfFloat32(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		train := func(steps int, a averaging.Config) []float64 {
			thetas, _ := trainSync(t, b, steps, func(c *TrainerConfig) {
				c.Spec.Optimizer = learn.OptimizerConfig{Kind: "sgd", LR: schedules.Constant(1)}
				c.Averaging = a
			})
			if !slices.Equal(thetas[0], thetas[1]) {
				t.Errorf("%+v: the groups' parameters differ", a)
			}
			return backend.To64(thetas[0])
		}
		first, exact := train(0, averaging.Config{}), train(1, averaging.Config{})
		for format, precision := range map[string]float64{"bf16": 1.0 / 256, "int8": 1.0 / 127} {
			const roundings = 3 // of two gradients and of their mean
			a := averaging.Config{Format: format, RoundGradients: true}
			rounded := train(1, a)
			if share := floats.Distance(rounded, exact, 2) / floats.Distance(exact, first, 2); share == 0 || share > roundings*precision {
				t.Errorf("%s changes the step by a share of %.2g, want up to %.2g", format, share, roundings*precision)
			}
			a.Delay = true
			if !slices.Equal(train(2, a), rounded) {
				t.Errorf("%s: two delayed steps differ from one step", format)
			}
		}
	})
}
