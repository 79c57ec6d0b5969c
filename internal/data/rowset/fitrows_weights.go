package rowset

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// ChooseByWeight is [ChooseForFit] for rows with weights [n], which may be nil. A row is repeated or left out according to its weight.
func ChooseByWeight(n, dim int, all bool, weights []float64) []int {
	rows := ChooseForFit(n, dim, all)
	if weights == nil {
		return rows
	}
	return ChooseEvenly(n, len(rows), weights)
}

// ChooseEvenly returns count ascending indices below n. Without weights they are evenly spaced. With weights [n], one is drawn from each of count
// equal parts of their sum (stratified resampling).
func ChooseEvenly(n, count int, weights []float64) []int {
	out := make([]int, count)
	if weights == nil {
		for k := range out {
			out[k] = k * n / count
		}
		return out
	}
	sums := make([]float64, n)
	total := 0.0
	for i, w := range weights {
		total += w
		sums[i] = total
	}
	random := rng.New(0, rng.Split, 0, 1)
	for k := range out {
		out[k], _ = slices.BinarySearch(sums, (float64(k+1)-random.Float64())/float64(count)*total)
	}
	return out
}

// ESS returns the effective number of rows with weights of any size, (Σw)²/Σw²; 0 unless a weight is positive.
func ESS(weights []float64) float64 {
	var sum, squares float64
	for _, w := range RelativeWeights(weights) {
		sum += w
		squares += float64(w * w)
	}
	return sum * sum / max(1, squares)
}

// RelativeWeights returns a copy of weights that is divided by the largest, so that squares neither overflow nor all vanish. nil stays nil.
func RelativeWeights(weights []float64) []float64 {
	largest := 0.0
	for _, w := range weights {
		largest = max(largest, w)
	}
	out := slices.Clone(weights)
	for i := 0; i < len(out) && largest > 0; i++ {
		out[i] /= largest
	}
	return out
}
