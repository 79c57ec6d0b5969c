package explore

import (
	"fmt"
	"slices"

	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// isStale reports whether the values that the chains keep are those of other weights or other noise levels.
func (c *NoiseChains) isStale() bool {
	return c.weightsOf != c.version() || !slices.Equal(c.sigmasOf, c.betas)
}

// Arrays copies to the host what the chains keep besides their states: E [rows], ∇E and κ [rows·dim] and, with candidates, the states that
// Settle may take with the same three. It returns nil for nil chains, and if the next scan will compute the values again.
func (c *NoiseChains) Arrays(candidates bool) (arrays [][]float32, err error) {
	if c == nil || c.isStale() {
		return nil, nil
	}
	kept := c.current[1:]
	if candidates {
		kept = slices.Concat(kept, c.candidate[:])
	}
	for _, t := range kept {
		values, err := read(t)
		if err != nil {
			return nil, err
		}
		arrays = append(arrays, values)
	}
	return arrays, nil
}

// SetArrays is the inverse of Arrays. Call it after [Chains.Load] and [Chains.SetRows]; the chains then continue with the same bits.
func (c *NoiseChains) SetArrays(arrays [][]float32) error {
	if c == nil || len(arrays) == 0 {
		return nil
	}
	places := []**tensors.Tensor{&c.current[1], &c.current[2], &c.current[3], &c.candidate[0], &c.candidate[1], &c.candidate[2], &c.candidate[3]}
	for i, values := range arrays {
		if i >= len(places) || len(values) != (*places[i]).Size() {
			return fmt.Errorf("engine: array %d of the noise chains has %d numbers, which does not fit them", i, len(values))
		}
		next := tensors.FromFlatDataAndDimensions(values, (*places[i]).Shape().Dimensions...)
		backend.Release(*places[i])
		*places[i] = next
	}
	c.weightsOf, c.sigmasOf = c.version(), c.betas
	return nil
}
