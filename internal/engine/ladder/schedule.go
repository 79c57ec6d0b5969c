package ladder

import "iter"

// FirstRound is the number of scans in the first round that adapts a ladder: the fewest in which every pair of rungs tries a swap.
const FirstRound = 2

// Rounds yields the scans of rounds that double in length from first on, and whether a round is the last (Syed, Bouchard-Côté,
// Deligiannidis and Doucet 2022). They add up to total. A remainder that is shorter than the round before it joins that round, since
// adapting to a short round would be adapting to noise.
func Rounds(first, total int) iter.Seq2[int, bool] {
	return func(yield func(scans int, last bool) bool) {
		for scans, left := first, total; left > 0; scans *= 2 {
			if left < 2*scans {
				scans = left
			}
			left -= scans
			if !yield(scans, left == 0) {
				return
			}
		}
	}
}
