package pixels

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"
)

// Contrast returns the RMS contrast of images [n·channels·area], in their units: the root of the mean variance of the pixels within one
// channel of one image. Differences in brightness and colour between images do not count.
func Contrast(images []float64, area int) float64 {
	var variances []float64
	for channel := range slices.Chunk(images, area) {
		variances = append(variances, stat.PopVariance(channel, nil))
	}
	return math.Sqrt(max(0, stat.Mean(variances, nil)))
}
