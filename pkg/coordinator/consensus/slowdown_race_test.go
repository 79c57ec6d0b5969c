//go:build race

package consensus

// slowdown stretches the timeouts of the tests. With the race detector on a busy machine, heartbeats alone would use up the processor.
const slowdown = 4
