package imagefit

import (
	"math"
	"slices"
)

// This file finds the range of images, and writes them as PNG files.
//
//	r, _ := imagefit.FindPixelRange(n, dim, readRow)
//	imagefit.RepairPixels(&r, row) // replaces hot pixels

// PixelRange is the range of the numbers of images, without hot pixels.
type PixelRange struct{ Low, High float64 }

// rareShare is the largest share of the images, or of the positions, whose extreme values can be outliers.
const rareShare = 0.01

// HotPixel is the number of some images that is farthest from their [PixelRange].
type HotPixel struct {
	Row   int
	Value float64
}

// FindPixelRange returns the range of n images; read writes image i, [dim]. It leaves out values that are farther from all others than these
// are wide, if they occur in at most 1 % of the images, as cosmic rays do, or at 1 % of the positions, as faults of a sensor do. A long tail
// without such a gap stays within the range. worst is nil if nothing was left out.
func FindPixelRange(n, dim int, read func(out []float64, i int)) (r PixelRange, worst *HotPixel) {
	rowLows, rowHighs := make([]float64, n), make([]float64, n)
	lows := slices.Repeat([]float64{math.Inf(1)}, dim)
	highs := slices.Repeat([]float64{math.Inf(-1)}, dim)
	row := make([]float64, dim)
	for i := range n {
		read(row, i)
		rowLows[i], rowHighs[i] = slices.Min(row), slices.Max(row)
		for j, v := range row {
			lows[j], highs[j] = min(lows[j], v), max(highs[j], v)
		}
	}
	r = upToGaps(rowLows, rowHighs)
	byPosition := upToGaps(lows, highs)
	if byPosition.isOutlier(r.Low) {
		r.Low = byPosition.Low
	}
	if byPosition.isOutlier(r.High) {
		r.High = byPosition.High
	}
	lowest, highest := slices.Min(rowLows), slices.Max(rowHighs)
	switch {
	case r.Low-lowest > highest-r.High:
		worst = &HotPixel{slices.Index(rowLows, lowest), lowest}
	case highest > r.High:
		worst = &HotPixel{slices.Index(rowHighs, highest), highest}
	}
	return r, worst
}

// upToGaps starts from the range without the rare extremes, and extends it by each of them that is no outlier.
func upToGaps(lows, highs []float64) PixelRange {
	lows, highs = slices.Sorted(slices.Values(lows)), slices.Sorted(slices.Values(highs))
	slices.Reverse(highs)
	rare := min(len(lows)-1, int(math.Ceil(rareShare*float64(len(lows)))))
	r := PixelRange{lows[rare], highs[rare]}
	if r.High <= r.Low { // the rare values are all that varies
		return PixelRange{lows[0], highs[0]}
	}
	for i := rare - 1; i >= 0; i-- {
		for _, v := range []float64{lows[i], highs[i]} {
			if !r.isOutlier(v) {
				r = PixelRange{min(r.Low, v), max(r.High, v)}
			}
		}
	}
	return r
}

func (r PixelRange) isOutlier(v float64) bool {
	width := r.High - r.Low
	return v < r.Low-width || v > r.High+width
}

// RepairPixels sets the numbers that are farther from the range than it is wide to its nearer end. A nil range changes nothing.
func RepairPixels[T float32 | float64](r *PixelRange, values []T) {
	if r == nil {
		return
	}
	for i, v := range values {
		if r.isOutlier(float64(v)) {
			values[i] = T(min(max(float64(v), r.Low), r.High))
		}
	}
}

// BackgroundShare returns the largest share of the values that lie in one hundredth of the range. It is small for photographs, and about a
// half or more for objects on a plain ground.
func (r PixelRange) BackgroundShare(values []float64) float64 {
	var counts [100]int
	if !(r.High > r.Low) {
		return 1
	}
	for _, v := range values {
		bin := int((v - r.Low) / (r.High - r.Low) * float64(len(counts)))
		counts[min(max(bin, 0), len(counts)-1)]++
	}
	return float64(slices.Max(counts[:])) / float64(len(values))
}
