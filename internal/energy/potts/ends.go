package potts

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

const (
	gap      = 0 // the value of a gap in the alphabets of alignments
	endShare = 4 // an end is one in so many sites

	endStreams = 1 << 31 // added to the number of a row, for random numbers that no sweep uses
)

// RedrawEnds draws new lengths for the runs of gaps at both ends of the rows, in place, each at its β. Fragments in an alignment make a long
// run a mode of its own, which sweeps enter and leave only once in hundreds. The distribution of any model stays invariant. Rows and random
// numbers are as for [Sweeps.Run], but rounding may differ between processors. It takes half of the look-ups of a sweep.
func (s *Sweeps) RedrawEnds(rows []uint8, beta []float32, seed, scan uint64, first uint32) {
	sites := s.space.Sites
	uniform := make([]func() float64, len(beta))
	for r := range uniform {
		uniform[r] = rng.New(seed, rng.Sweep, scan, endStreams+first+uint32(r)).Float64
	}
	left, right := make([]int, sites/endShare), make([]int, sites/endShare)
	for k := range left {
		left[k], right[k] = k, sites-1-k
	}
	for _, end := range [][]int{left, right} {
		before := slices.Clone(rows)
		s.redrawEnd(rows, beta, end, uniform)
		for at := 0; at < len(rows); at += sites { // the step at one end is reversible, so it can be rejected
			if row := rows[at:][:sites]; !s.sameCell(before[at:][:sites], row) {
				copy(row, before[at:])
			}
		}
	}
}

// gapRun is the choice among the lengths of one row's run of gaps.
type gapRun struct {
	was     int     // the length before the move
	longest int     // that leaves a letter before the next gap, and within the end; −1 if the run fills the end, and stays
	chosen  int     // among the lengths so far
	share   float64 // of the last length in the weights so far
}

// redrawEnd is a Gibbs step on the length of the run, for the sites of an end from the outside inwards. Its auxiliary variables are letters
// under the gaps, each drawn given the letters further in and gaps further out. Given these, the weights of the lengths k and k+1 are as the
// odds of any letter against a gap at the k-th site.
func (s *Sweeps) redrawEnd(rows []uint8, beta []float32, end []int, uniform []func() float64) {
	sites := s.space.Sites
	runs, offsets := make([]gapRun, len(beta)), s.offsets(rows)
	for r := range runs {
		runs[r] = newGapRun(rows[r*sites:][:sites], end)
		for _, i := range end {
			offsets[r/lanes.Lanes*sites+i][r%lanes.Lanes] = s.offset(gap)
		}
	}
	fields := aligned[float32](len(offsets) / sites * lanes.Lanes * s.width)
	room := make([]float64, s.space.Values)
	var call caller
	for k, i := range slices.Backward(end) {
		s.lookUp(&call, fields, offsets, len(beta), i)
		for r := range runs {
			if run := &runs[r]; k < run.longest {
				sums := s.letterOdds(room, fields[r*s.width:], i, beta[r])
				odds := sums[len(sums)-1]
				if k < run.was {
					letter, _ := slices.BinarySearch(sums, (1-uniform[r]())*odds)
					rows[r*sites+i] = uint8(letter)
				}
				run.share = 1 / (1 + 1/(run.share*odds))
				if uniform[r]() < run.share {
					run.chosen = k
				}
			}
			offsets[r/lanes.Lanes*sites+i][r%lanes.Lanes] = s.offset(rows[r*sites+i])
		}
	}
	for r, run := range runs {
		for _, i := range end[:run.chosen] {
			rows[r*sites+i] = gap
		}
	}
}

func newGapRun(row []uint8, end []int) gapRun {
	was := slices.IndexFunc(end, func(i int) bool { return row[i] != gap })
	if was < 0 {
		return gapRun{longest: -1}
	}
	longest := was
	for longest+1 < len(end) && row[end[longest+1]] != gap {
		longest++
	}
	return gapRun{was: was, longest: longest, chosen: longest, share: 1}
}

// letterOdds returns, in room, the cumulative odds of the values of a site against a gap, which itself counts 0.
func (s *Sweeps) letterOdds(room []float64, fields []float32, site int, beta float32) []float64 {
	logs, sums := s.logs[site*s.space.Values:], room[:s.space.ValuesOf(site)]
	sums[gap] = 0
	for v := gap + 1; v < len(sums); v++ {
		sums[v] = sums[v-1] + math.Exp(float64(beta*(fields[v]-fields[gap])+(1-beta)*(logs[v]-logs[gap])))
	}
	return sums
}
