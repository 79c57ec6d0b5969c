//go:build !amd64

package rng

func manyAt([]float64, []uint32, uint32, uint32, uint32, uint32, uint32) int { return 0 }
