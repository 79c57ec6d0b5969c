package coordinator

import (
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/internal/duration"
)

// cadence decides when a cut is due. Cuts begin early enough to be acknowledged before the end of the interval, so that a loss costs at most
// the work of one interval. Slow cuts lengthen the interval: the training does not wait for them. cadence has no clock: the caller passes
// the time of each event.
type cadence struct {
	every time.Duration    // 0: no cut is ever due
	begun time.Time        // when the newest cut was taken, acknowledged or not
	took  time.Duration    // how long it took until recent cuts were acknowledged
	stops duration.Spacing // how long the replicas stood still while recent cuts were taken
}

// restart records that all replicas are at the last acknowledged cut, or that a cut is being taken.
func (c *cadence) restart(now time.Time) { c.begun = now }

// acknowledge records that the newest cut is durable.
func (c *cadence) acknowledge(now time.Time) {
	c.took = max(now.Sub(c.begun), c.took*7/8) // a slow cut has an effect for some time
}

// due reports whether the next cut should begin, if the one before it has been acknowledged.
func (c *cadence) due(now time.Time) bool {
	reserve := min(c.took+2*stretch, c.every/2)
	return c.every > 0 && now.Sub(c.begun) >= max(c.every-reserve, c.stops.Least())
}

// stuck reports whether the newest cut has not been acknowledged for so long that a disk seems to hang: ten intervals, and four times as
// long as recent cuts took. Further steps might all be lost.
func (c *cadence) stuck(now time.Time) bool { return now.Sub(c.begun) > max(10*c.every, 4*c.took) }
