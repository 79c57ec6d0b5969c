package engine

import "fmt"

// StartFrom is [TemperedChains.StartAt] with given first states, [chains·dim], for ladders of one rung and no larger replay buffer.
func (t *TemperedChains) StartFrom(theta, states []float32) error {
	sp := t.cfg.Spec
	if sp.Rungs != 1 || sp.pooled() {
		return fmt.Errorf("engine: start from given states: %d rungs and a buffer of %d, want one rung and a buffer of the %d chains", sp.Rungs, sp.Pool, sp.Chains)
	}
	if len(states) != sp.Chains*sp.dim() {
		return fmt.Errorf("engine: start from given states: %d numbers, want %d for each of %d chains", len(states), sp.dim(), sp.Chains)
	}
	t.given = true
	_, err := t.startWith(theta, states)
	return err
}
