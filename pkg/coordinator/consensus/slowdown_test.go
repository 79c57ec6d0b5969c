//go:build !race

package consensus

const slowdown = 1
