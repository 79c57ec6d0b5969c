package measure

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

const (
	// MaxMixturePixels is the most numbers of an image to which a mixture with full covariances is fitted.
	MaxMixturePixels = 256
	// plainGround is the share of equal pixels from which images are objects on a plain ground, whose pixels are better axes than their covariance has.
	plainGround = 0.25
	// minCorrelation of neighbouring pixels tells photographs from noise, along whose covariance there is nothing to gain.
	minCorrelation = 0.25
	// profiledNumbers is the size of the sample from which the defaults are computed, unless it has fewer than minProfiled images.
	profiledNumbers, minProfiled = 1 << 20, 16
)

// Photographs is a sample of photographs or fields, in units of their range.
type Photographs struct {
	Spectrum  *spectral.Covariance // a rough one
	rows      []float64            // [n·dim]
	blocks    *dependence.Blocks
	preferred map[float64]bool // the answers of [Rows.PrefersScales] so far
}

// PrefersScales reports whether the rows are small photographs or fields whose held-out ones, with some noise, prefer a scale mixture, see
// [imagefit.PrefersScales]. mapsChannels allows the maps of [Rows.NeedsMaps].
func (r Rows) PrefersScales(noise float64, mapsChannels bool) bool {
	p := r.Photographs
	if r.NeedsMaps && mapsChannels {
		p = r.MappedPhotographs
	}
	if p == nil || r.Dim > imagefit.UsualDim || math.IsInf(noise, 0) {
		return false
	}
	if _, known := p.preferred[noise]; !known {
		p.preferred[noise] = imagefit.PrefersScales(p.rows, imagefit.ScaleOptions{Shape: p.Spectrum.Shape, Noise: noise, Blocks: p.blocks})
	}
	return p.preferred[noise]
}

func (r *Rows) measureImages(d *datasets.Dataset, isDequantised bool) {
	r.Photographs, r.Pixels = photographsOf(d, r.Image, nil), measurePixels(d)
	if maps := imagefit.FitChannels(d, isDequantised); maps != nil {
		r.NeedsMaps, r.MappedPhotographs = true, photographsOf(d, r.Image, maps)
	}
}

// photographsOf returns a sample of photographs. It is nil for other images, and for those that have no covariance. maps, which may be nil,
// convert the rows first.
func photographsOf(d *datasets.Dataset, image []int, maps *imagefit.ChannelMaps) *Photographs {
	n := min(d.N(), max(minProfiled, profiledNumbers/d.Dim))
	var rows []float64
	for i := range n {
		rows = append(rows, d.Row(i*d.N()/n)...)
	}
	imagefit.MapChannels(maps, rows)
	read := func(out []float64, i int) { copy(out, rows[i*d.Dim:]) }
	r, _ := imagefit.FindPixelRange(n, d.Dim, read)
	imagefit.RepairPixels(&r, rows)
	if r.BackgroundShare(rows) >= plainGround || stat.Correlation(rows[:len(rows)-1], rows[1:], nil) < minCorrelation {
		return nil
	}
	for i := range rows {
		rows[i] /= r.High - r.Low
	}
	spectrum, err := spectral.Fit(n, spectral.Separable(image[0], image[1], image[2]), read)
	if err != nil { // such images train along their pixels
		return nil
	}
	return &Photographs{spectrum, rows, d.Blocks.Evenly(n), map[float64]bool{}}
}

// Scaling has the values of data.divide and data.subtract; zero for none.
type Scaling struct{ Divide, Subtract float64 }

// measurePixels returns the scaling that gives the numbers of some images a mean of about 0 and a standard deviation of about 1. It is zero for
// small images whose pixels can each have their own: none varies so little that its rare values would be huge.
func measurePixels(d *datasets.Dataset) Scaling {
	const images, hundredths, maxWidthRatio = 256, 100, 50
	numbers := readEvenly(d, min(d.N(), images))
	mean, squares := 0.0, 0.0
	for i, v := range numbers {
		off := v - mean
		mean += off / float64(i+1)
		squares += float64(off * (v - mean))
	}
	if !(squares > 0) {
		return Scaling{}
	}
	divide := RoundToTwoDigits(math.Sqrt(squares / float64(len(numbers))))
	each, err := models.FitGaussian(numbers, d.Dim, 1) // It gives a constant pixel a hundredth of the largest width.
	if err == nil && d.Dim <= MaxMixturePixels && maxWidthRatio*slices.Min(each.Std) > slices.Max(each.Std) {
		return Scaling{}
	}
	return Scaling{divide, math.Round(hundredths*mean/divide) / hundredths}
}
