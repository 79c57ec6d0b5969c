package engine

import "slices"

// This file has what only the cuts of earlier versions need. Their factors are adapted to other rules for step sizes, which a resumed
// run keeps: see [adapting] and [Trainer.stepSizesBy].

// boundMatters reports whether the step sizes of the next scans differ between the present rules and those of earlier versions.
func (t *Trainer) boundMatters() bool {
	eps := t.epsAt(t.step, 0)
	return !slices.Equal(t.stepSizesBy(false, eps), t.stepSizesBy(true, eps))
}
