package evaluate

import (
	"fmt"
	"math"
	"math/bits"
	"slices"

	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file compares the power spectrum and the histogram of each channel of the samples, as they are delivered, with those of the test images.

const (
	minImageSide                = 8
	minImages, maxImageNumbers  = 16, 1 << 20 // of each side of the comparison
	maxPowerRatio, maxHistogram = 2, 0.25     // beyond these a certain difference is a poor fit
	// minBandShare of a channel's power without that of its mean must be in a band, in samples or data, for the band to count.
	minBandShare = 0.002
)

// imageSet has images [n][channels·height·width].
type imageSet struct {
	images        [][]float64
	height, width int
}

func (s imageSet) channel(image []float64, c int) []float64 {
	return image[c*s.height*s.width:][:s.height*s.width]
}

// compareImages sets the metrics of spectrum and histogram if the rows are images of real numbers.
func (e Evaluator) compareImages(ev *Evaluation) {
	channels, height, width, ok := e.Data.Picture()
	if !ok || min(height, width) < minImageSide || e.Data.Space.Discrete() || e.Table().Transform() != nil {
		return
	}
	dim, limit := e.Data.Dim, max(minImages, maxImageNumbers/e.Data.Dim)
	samples, data := imageSet{height: height, width: width}, imageSet{height: height, width: width}
	for _, i := range subset.Random(len(ev.samples.X)/dim, nil, limit, e.Config.Seed) {
		samples.images = append(samples.images, e.Data.Pictures(backend.To64(ev.samples.X[i*dim:][:dim])))
	}
	rows := detectionRows(e.Test, ev.samples.Labels, e.Config.Seed)
	for _, k := range subset.Random(len(rows), nil, limit, e.Config.Seed) {
		row := slices.Clone(e.Test.Row(rows[k]))
		e.Data.Augment(row, -1, rows[k]) // the model has learnt flips and shifts
		e.Noise.RepairRow(row)
		data.images = append(data.images, e.Data.Pictures(row))
	}
	if min(len(samples.images), len(data.images)) < minImages {
		return
	}
	for c := range channels {
		name := ""
		if channels > 1 {
			name = fmt.Sprintf(" in channel %d", c+1)
		}
		ev.compareSpectra(bandPowers(samples, c), bandPowers(data, c), name)
		ev.compareHistograms(samples, data, c, name)
	}
}

// compareSpectra adds the ratios of a channel's band powers, [bands][images].
func (ev *Evaluation) compareSpectra(samples, data [][]float64, channel string) {
	var means, errs [2][]float64
	var detail [2]float64
	for side, powers := range [][][]float64{samples, data} {
		for band, each := range powers {
			mean, std := stat.MeanStdDev(each, nil)
			means[side], errs[side] = append(means[side], mean), append(errs[side], std/mean/math.Sqrt(float64(len(each))))
			if band > 0 {
				detail[side] += mean
			}
		}
	}
	ratios := make(Shares, len(data))
	for band := range ratios {
		ratio := means[0][band] / means[1][band]
		if max(means[0][band]/detail[0], means[1][band]/detail[1]) < minBandShare || !(ratio > 0) || math.IsInf(ratio, 0) {
			ratios[band] = math.NaN()
			continue
		}
		ratios[band] = ratio
		off := math.Abs(math.Log(ratio))
		if ev.SpectrumRatio != nil && off <= math.Abs(math.Log(*ev.SpectrumRatio)) {
			continue
		}
		ev.SpectrumRatio = &ratio
		if off > math.Log(maxPowerRatio)+significantErrors*math.Hypot(errs[0][band], errs[1][band]) {
			ev.spectrumFault = fmt.Sprintf("the samples have %.2g times the power of held-out images %s%s", ratio, bandName(band), channel)
		}
	}
	ev.Spectrum = append(ev.Spectrum, ratios)
}

func bandName(band int) string {
	if band == 0 {
		return "in their mean level"
	}
	return fmt.Sprintf("at %g to %g waves per side", math.Ldexp(1, band-2), math.Ldexp(1, band-1))
}

// bandPowers returns the power of each image's channel about the mean image, [bands][images]. Band 0 is the mean level, and band b the
// octave of the wave numbers from 2^(b−1) half waves on. The transform is the DCT, which needs no periodic boundary.
func bandPowers(s imageSet, c int) (powers [][]float64) {
	area := s.height * s.width
	bands, mean := make([]int, area), make([]float64, area)
	for at := range bands {
		bands[at] = bits.Len(uint(math.Hypot(float64(at/s.width), float64(at%s.width))))
	}
	last := bits.Len(uint(max(s.height, s.width) - 1)) // the corners join the finest full octave
	for range last + 1 {
		powers = append(powers, make([]float64, len(s.images)))
	}
	for _, image := range s.images {
		for at, v := range s.channel(image, c) {
			mean[at] += v / float64(len(s.images))
		}
	}
	left, right := cosines(s.height), cosines(s.width).T()
	centred := mat.NewDense(s.height, s.width, nil)
	var half, coefficients mat.Dense
	for i, image := range s.images {
		centred.Sub(mat.NewDense(s.height, s.width, s.channel(image, c)), mat.NewDense(s.height, s.width, mean))
		half.Mul(left, centred)
		coefficients.Mul(&half, right)
		for at, v := range coefficients.RawMatrix().Data {
			powers[min(bands[at], last)][i] += v * v
		}
	}
	return powers
}

// cosines returns the orthonormal matrix of the DCT-II, with a wave in each row.
func cosines(n int) *mat.Dense {
	m := mat.NewDense(n, n, nil)
	m.Apply(func(k, i int, _ float64) float64 {
		return math.Sqrt(float64(min(k+1, 2))/float64(n)) * math.Cos(math.Pi*float64(k)*(float64(i)+0.5)/float64(n))
	}, m)
	return m
}

// compareHistograms adds the Wasserstein distance between the pixels of a channel, in standard deviations of the data.
func (ev *Evaluation) compareHistograms(samples, data imageSet, c int, channel string) {
	const quantiles = 1000
	var sorted [2][]float64
	variance := 0.0 // of the difference between the means; the pixels of an image are not independent
	for side, s := range []imageSet{samples, data} {
		var levels []float64
		for _, image := range s.images {
			sorted[side], levels = append(sorted[side], s.channel(image, c)...), append(levels, stat.Mean(s.channel(image, c), nil))
		}
		slices.Sort(sorted[side])
		variance += stat.Variance(levels, nil) / float64(len(levels))
	}
	if sorted[1][0] == sorted[1][len(sorted[1])-1] {
		return
	}
	distance, std := 0.0, stat.StdDev(sorted[1], nil)
	for k := range quantiles {
		at := func(v []float64) float64 { return v[(2*k+1)*len(v)/(2*quantiles)] }
		distance += math.Abs(at(sorted[0])-at(sorted[1])) / quantiles / std
	}
	if distance <= valueOrZero(ev.HistogramDistance) && ev.HistogramDistance != nil {
		return
	}
	if ev.HistogramDistance = &distance; distance > maxHistogram+significantErrors*math.Sqrt(variance)/std {
		ev.histogramFault = fmt.Sprintf("the histogram of the samples is %.2g standard deviations from that of held-out images%s", distance, channel)
	}
}
