package experiment

import (
	"math"
	"strconv"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file has the defaults of the path noise with tempering.covariance. internal/experiment/DESIGN.md gives the reasons for the numbers.

const (
	// plainGround is the share of equal pixels from which images are objects on a plain ground, whose pixels are better axes than their covariance has.
	plainGround = 0.25
	// minCorrelation of neighbouring pixels tells photographs from noise, along whose covariance there is nothing to gain.
	minCorrelation = 0.25
	// profiledNumbers is the size of the sample from which the defaults are computed, unless it has fewer than minProfiled images.
	profiledNumbers, minProfiled = 1 << 20, 16
	// A full covariance is the default up to maxFullDim numbers, with rowsPerAxis rows for each.
	maxFullDim, rowsPerAxis = 256, 50
	// smallestStage is the side from which a U-Net does not halve its images.
	smallestStage = 4
	// lostVariance is the share of the variance that the default sigma_min hides from a linear denoiser.
	lostVariance = 0.04
	// barrierPerSensitivity was measured on CIFAR-10, see [spectral.Covariance.Sensitivity].
	barrierPerSensitivity = 0.7
	// The loss on the work trades likelihood and sample quality for a barrier that falls about like the fourth root of its weight. That
	// weight is noiselessWorkWeight times the cube of the share of the axes above sigma_min, within these limits; larger images have at least 1.
	noiselessWorkWeight, minWorkWeight, maxWorkWeight = 6, 0.35, 3.5
	// usualWorkJitter is the default of loss.work_jitter.
	usualWorkJitter = 0.05
	// The default of loss.contrast_weight is that of the work divided by workPerContrast, and at least minContrastWeight. With more, the network
	// lowers the energy of rare images until chains get stuck in them. Under Adam, the head of model.correction learns as fast with any weight.
	workPerContrast, minContrastWeight = 14, 0.1
	// maxCorrectedShare is the share of the axes above sigma_min up to which model.correction is the default. With less noise, its head gives
	// too much mass to images with sharp local contrast.
	maxCorrectedShare = 0.55
	// minCorrectedAxes is their number from which it is. Its penalty cuts off the most extreme 3 % of the images, which along a single axis,
	// such as the level of a smooth field, have a fifth of the variance.
	minCorrectedAxes = 2
)

// photographs is a sample of photographs or fields, in units of their range.
type photographs struct {
	spectrum  *spectral.Covariance // a rough one
	rows      []float64            // [n·dim]
	blocks    *dependence.Blocks
	preferred map[float64]bool // the answers of preferScales so far
}

// preferScales reports whether held-out images with some noise prefer a scale mixture, see [imagefit.PrefersScales].
func (p *photographs) preferScales(noise float64) bool {
	if _, known := p.preferred[noise]; !known {
		p.preferred[noise] = imagefit.PrefersScales(p.rows, imagefit.ScaleOptions{Shape: p.spectrum.Shape, Noise: noise, Blocks: p.blocks})
	}
	return p.preferred[noise]
}

// photographsOf returns a sample of photographs. It is nil for other images, and for those that have no covariance. maps, which may be nil,
// convert the rows first.
func photographsOf(d *datasets.Dataset, image []int, maps *imagefit.ChannelMaps) *photographs {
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
	return &photographs{spectrum, rows, d.Blocks.Evenly(n), map[float64]bool{}}
}

// alongCovariance reports whether the path noise uses the covariance of the data.
func (c *Config) alongCovariance() bool {
	return c.Tempering.Covariance != "" && c.Tempering.Covariance != "none"
}

// fillPhotographs sets the defaults for images with a spectrum, before the other ones of the path noise.
func (c *Config) fillPhotographs(s dataSize) {
	t, m := &c.Tempering, &c.Model
	fill(c, "tempering.covariance", &t.Covariance, pick(s.dim <= maxFullDim && s.rows >= rowsPerAxis*s.dim, "full", "separable"))
	if !c.alongCovariance() {
		return
	}
	scale := pick(s.dim > maxFullDim, 2, 1) // of the MLP and the number of steps
	fill(c, "model.kind", &m.Kind, "unet")
	if m.Kind == "unet" {
		fill(c, "model.hidden", &m.Hidden, []int{128 * scale, 128 * scale})
		c.fillUNet(s.image, smallestStage, 32, 32, 64)
	}
	c.fillBatch(64)
	fill(c, "tempering.sigma_min", &t.SigmaMin, twoDigits(s.photographs.spectrum.NoiseLosing(lostVariance)))
	fill(c, "tempering.sigma_max", &t.SigmaMax, usualSigmaMax(s.dim))
	barrier := barrierPerSensitivity * s.photographs.spectrum.Sensitivity(t.SigmaMin, t.SigmaMax)
	if !(barrier > 0 && barrier < 1e6) { // the levels are wrong, which Validate reports
		return
	}
	if c.Loss.Kind == denoisingCD && m.TakesNoise() {
		c.fillPhotographLoss(s)
		if chosen := value(c.Loss.WorkWeight); chosen > 1 {
			barrier /= math.Pow(min(chosen, maxWorkWeight), 0.25)
		}
	}
	if len(t.Betas) == 0 {
		fill(c, "tempering.rungs", &t.Rungs, 2*int(math.Round(barrier))+3)
	}
	fill(c, "optimizer.kind", &c.Optimizer.Kind, "adamw")
	if c.Optimizer.Kind == "adamw" { // without decay, the noise of the gradients lets the weights grow until the training diverges
		fill(c, "optimizer.weight_decay", &c.Optimizer.WeightDecay, 0.05)
	}
	c.fillChains(c.growCount(8))
	c.fillBudget(1) // the training runs few chains, so a share of its work would not suffice for a verdict
	c.fillSteps(min(9000*scale, max(2700, s.rows/4500*900*scale)))
}

// fillPhotographLoss sets the weights of the loss of a built-in network, and its correction.
func (c *Config) fillPhotographLoss(s dataSize) {
	l := &c.Loss
	axes := s.photographs.spectrum.AxesAbove(c.Tempering.SigmaMin)
	share := axes / float64(s.dim)
	minWeight := pick(s.dim > maxFullDim, 1, minWorkWeight) // with less, CIFAR-10 at 16×16 does not mix
	weight := min(max(minWeight, noiselessWorkWeight*math.Pow(share, 3)), maxWorkWeight)
	fill(c, "loss.work_weight", &l.WorkWeight, new(twoDigits(weight)))
	if work := value(l.WorkWeight); work > 0 { // without the work, contrastive divergence alone weights the modes
		fill(c, "loss.work_jitter", &l.WorkJitter, new(usualWorkJitter))
		fill(c, "loss.contrast_weight", &l.ContrastWeight, new(twoDigits(max(minContrastWeight, work/workPerContrast))))
	}
	fill(c, "model.correction", &c.Model.Correction, new(share <= maxCorrectedShare && axes >= minCorrectedAxes))
}

// twoDigits rounds a default, so that it is easy to read and the same on all machines.
func twoDigits(v float64) float64 {
	rounded, _ := strconv.ParseFloat(strconv.FormatFloat(v, 'g', 2, 64), 64) // it parses what it has formatted
	return rounded
}
