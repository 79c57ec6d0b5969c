package rowset

import "github.com/kelvin-ebm/kelvin/internal/support/rng"

// This file chooses the rows to which scalings, bases and ranges are fitted, so that the time before the first step does not grow
// with the data:
//
//	for _, i := range rowset.ChooseForFit(data.N(), data.Dim, false) {
//		data.ReadRow(row, i)
//	}
//
// The choice is part of the digest of a training, so it must not change.

const (
	// whole is the most numbers of data that are fitted whole. MNIST has 47 million.
	whole = 1 << 26
	// A sample has about this many numbers, and at least minRows rows. The standard error of a mean is then at most 3 % of its column's
	// standard deviation.
	sampled, minRows = 1 << 24, 1000
)

// Sampled reports whether n rows of dim numbers are fitted by a sample.
func Sampled(n, dim int) bool { return n > minRows && n > whole/max(1, dim) }

// ChooseForFit returns the indices of the rows to fit, ascending: all if the data are small or all is set, else one from each of equal stretches of
// the rows. It is a random one, since an even step could always hit the same class.
func ChooseForFit(n, dim int, all bool) []int {
	count := n
	if !all && Sampled(n, dim) {
		count = max(minRows, sampled/dim)
	}
	out, random := make([]int, count), rng.New(0, rng.Split, 0, 1)
	for i := range out {
		if out[i] = i; count < n {
			from, to := i*n/count, (i+1)*n/count
			out[i] = from + random.IntN(to-from)
		}
	}
	return out
}
