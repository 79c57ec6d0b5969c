package coordinator

import "time"

// BeginCut leaves a cut on its way, as happens when one is due. That needs an interval: without one the cut is late as soon as it takes
// twice as long as usual, and the training waits for it.
func (f *Fleet) BeginCut() error {
	f.cadence.every = time.Hour
	return f.retryGenerations(f.takeCut)
}

// Hasten stops the Fleet's clock, so that its commands have as many steps as they may, however long these take.
func (f *Fleet) Hasten() {
	now := f.now()
	f.now = func() time.Time { return now }
}
