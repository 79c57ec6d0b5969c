package coordinator

import (
	"cmp"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// cadence decides when a cut is due, and when the training must wait for it. Cuts begin early enough to be acknowledged before the end of the
// interval, so that a loss costs at most the work of one interval. Cuts that are always slow lengthen the interval instead. cadence has no
// clock: the caller passes the time of each event.
type cadence struct {
	every time.Duration    // 0: no cut is ever due
	since time.Time        // when the last acknowledged cut was taken
	begun time.Time        // when the newest cut was taken, acknowledged or not
	last  time.Duration    // how long it took until the last cut was acknowledged
	usual time.Duration    // the shorter time of the last two, so that one delayed cut does not count; 0 before the first
	stops runclock.Spacing // how long the replicas stood still while recent cuts were taken
}

// restart records that all replicas are at the last acknowledged cut.
func (c *cadence) restart(now time.Time) { c.since, c.begun = now, now }

// begin records that a cut is being taken.
func (c *cadence) begin(now time.Time) { c.begun = now }

// acknowledge records that the newest cut is durable.
func (c *cadence) acknowledge(now time.Time) {
	took := now.Sub(c.begun)
	c.since, c.last, c.usual = c.begun, took, min(took, cmp.Or(c.last, took))
}

// expect records that the next cuts are larger than the last by a factor.
func (c *cadence) expect(factor int) {
	c.last *= time.Duration(factor)
	c.usual = c.last
}

// due reports whether the next cut should begin, if the one before it has been acknowledged.
func (c *cadence) due(now time.Time) bool {
	reserve := min(max(c.last, 2*c.usual)+2*stretch, c.every/2)
	return c.every > 0 && now.Sub(c.begun) >= max(c.every-reserve, c.stops.Least())
}

// late reports whether the training must wait for the newest cut before it works for some more time: a loss would then cost more than an
// interval, and the cut takes more than twice as long as usual, as when a disk hangs or the majority is out of reach.
func (c *cadence) late(now time.Time, work time.Duration) bool {
	return now.Sub(c.since)+work > c.every && now.Sub(c.begun) > 2*c.usual
}
