package molecule

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/spatial/r3"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
)

// This file finds frames in which a periodic box has put a part of the molecule on its other side.

// A split bond is more than minSplitLength times as long as usual. One that is ever between maxWholeLength and that may be breaking instead.
const maxWholeLength, minSplitLength = 2, 3

// A SplitBond is a bond that is torn in some frames, and has its usual length in all others.
type SplitBond struct {
	First, Second int     // the atoms, by their indices in a frame
	Usual, Torn   float64 // its median length, and that in the first of Frames
	Frames        []int   // ascending
}

// FindSplits returns the split bonds in n centred frames, each of which read returns, [dim]. It is nil unless ofPotential is as [Find] needs
// it. Bonds are found by medians, so each may be split in nearly half of the frames.
func FindSplits(n, dim int, read func(i int) []float64, ofPotential *domain.Domain) (splits []SplitBond) {
	const minFrames, framesOfTree = 20, 200
	if !isInSpace(dim, ofPotential) || n < minFrames {
		return nil
	}
	var frames []float64
	for k := range min(n, framesOfTree) {
		frames = append(frames, read(k*n/min(n, framesOfTree))...)
	}
	tree := newTree(connectAtoms(frames, dim, measureMedianDeviation))
	for place := firstBond; place < len(tree.atoms); place++ {
		a, b := tree.atoms[place], tree.atoms[tree.parents[place]]
		if lengths := measureDistances(frames, dim, a, b); measureMedianDeviation(lengths) <= maxBondSpread*stats.Median(lengths) {
			splits = append(splits, SplitBond{First: min(a, b), Second: max(a, b), Usual: stats.Median(lengths)})
		}
	}
	for i := range n {
		frame := read(i)
		for k := range splits {
			s := &splits[k]
			length := r3.Norm(r3.Sub(position(frame, s.First), position(frame, s.Second)))
			if length > minSplitLength*s.Usual {
				if s.Frames = append(s.Frames, i); len(s.Frames) == 1 {
					s.Torn = length
				}
			} else if length > maxWholeLength*s.Usual {
				s.Usual = math.NaN() // No length compares with it from now on.
			}
		}
	}
	return slices.DeleteFunc(splits, func(s SplitBond) bool { return s.Frames == nil || math.IsNaN(s.Usual) })
}

// measureMedianDeviation is the standard deviation of normal values, and ignores outliers.
func measureMedianDeviation(values []float64) float64 {
	const ofNormal = 0.6745
	median, deviations := stats.Median(values), make([]float64, len(values))
	for i, v := range values {
		deviations[i] = math.Abs(v - median)
	}
	return stats.Median(deviations) / ofNormal
}
