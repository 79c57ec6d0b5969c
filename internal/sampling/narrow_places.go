package sampling

import (
	"context"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Settings for the chains that explore the narrow places of a distribution: their number, how often they start again from the lowest states
// found, the sweeps of slice steps in up to ten dimensions, the factor by which more dimensions can increase them, and the states kept of a
// chain each time.
const (
	narrowChains = 64
	narrowStarts = 2
	narrowSweeps = 60
	narrowLonger = 10
	narrowKept   = 10
)

// narrowPlaces returns states [n·dim] from the narrow places of a distribution whose scales differ from place to place, given states [n·dim]
// of a ladder. In the neck of a funnel, which narrows without end, the ladder's steps become too large at some point, and its chains never go
// further. The rest can have several times the error of log Z, and no comparison of ladders shows it, since all of them end there. Slice steps
// adapt to the place, so that chains continue from the lowest states. Only states as low as these are returned.
func (o SampleOptions) narrowPlaces(ctx context.Context, b *backend.Backend, e models.Energy, states []float64) ([]float64, error) {
	dim := e.Dim()
	at, err := engine.NewEvaluator(b, e, o.Weights, narrowChains)
	if err != nil {
		return nil, err
	}
	defer at.Close()
	// A sweep moves up to eight coordinates, and the scale changes by about 1/√dim when its coordinate moves.
	sweeps := narrowSweeps * min(max(dim*dim/100, 1), narrowLonger)
	var found []float64
	for i, from := 0, states; i < narrowStarts; i++ {
		lowest, err := lowestFirst(ctx, at, from, dim)
		if err != nil {
			return nil, err
		}
		start := make([]float32, 0, narrowChains*dim)
		for j := range narrowChains {
			start = append(start, backend.To32(lowest[j%len(lowest)])...)
		}
		t, err := samplers.Run(ctx, b, samplers.RunOptions{Sampler: samplers.Config{Kind: "slice", Steps: sweeps}.WithDefaults(), Network: e, Params: o.Weights,
			Chains: narrowChains, Start: start, Thin: sweeps / narrowKept, Trajectory: true, Seed: o.Seed + uint64(i)})
		if err != nil {
			return nil, err
		}
		highest, _, err := at.At(ctx, lowest[min(narrowChains, len(lowest))-1])
		if err != nil {
			return nil, err
		}
		for j, energy := range t.TrajectoryEnergy { // chains return to places that the ladder has, and more states from there would distort the fit
			if energy <= highest[0] {
				found = append(found, t.Trajectory[j*dim:(j+1)*dim]...)
			}
		}
		from = t.Trajectory
	}
	return found, nil
}
