package evaluation

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/data/fitrows"
	"github.com/kelvin-ebm/kelvin/internal/data/pixels"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file fits what a model on the path noise takes from its data: their range, their covariance and their labels.

// fitNoise returns the levels in the units of the rows, and the covariance; nothing unless the rungs are noise levels. given has those of a
// trained model; nil takes them from the rows.
func (p *Parts) fitNoise(given *Constants) (fit models.Fit, err error) {
	t := p.Config.Tempering
	if t.Path != tempering.PathNoise {
		return fit, nil
	}
	var l models.NoiseLevels
	if given != nil && len(given.Fitted) == 2 {
		l.Low, l.High = given.Fitted[0], given.Fitted[1]
	} else {
		l.Low, l.High = p.fitRange()
	}
	if !(l.High > l.Low) {
		return fit, fmt.Errorf("data: every number of %s is %g, want data with a range for tempering.path: noise", p.Data.Name, l.Low)
	}
	l.SigmaMin, l.SigmaMax = t.SigmaMin*(l.High-l.Low), t.SigmaMax*(l.High-l.Low)
	fit.Noise = &l
	if _, image := imagesOf(p.Data); image {
		p.pixelRange = &pixels.Range{Low: l.Low, High: l.High}
	}
	switch {
	case t.Covariance == "" || t.Covariance == "none":
	case given != nil && given.covariance != nil:
		fit.Covariance = given.covariance
	default:
		if fit.Covariance, err = p.fitCovariance(); err != nil {
			return fit, fmt.Errorf("tempering.covariance: %s for %s: %w; or use none", t.Covariance, p.Data.Name, err)
		}
	}
	return fit, nil
}

// covariance returns that of the network; nil without tempering.covariance.
func (p *Parts) covariance() *spectral.Covariance {
	if p.noisy() == nil {
		return nil
	}
	return spectral.Of(p.noisy().NoiseConditional).Covariance()
}

// fitRange returns the lowest and the highest number of the training rows. For images it leaves out hot pixels, with a note.
func (p *Parts) fitRange() (low, high float64) {
	of := impression(p.Data)
	if fitrows.Sampled(len(of), p.Data.Dim) { // few rows, but long ones
		of = fitrows.Of(p.Data.N(), p.Data.Dim, p.fitAll)
	}
	d := p.Data
	if _, image := imagesOf(d); !image || len(of) == 0 {
		return boundsAmong(d, of, func(rows []float64) []float64 { return rows })
	}
	r, worst := pixels.FindRange(len(of), d.Dim, func(out []float64, i int) { d.ReadRow(out, of[i]) })
	if worst != nil {
		row := d.Row(of[worst.Row])
		at := slices.Index(row, worst.Value)
		d.Notes = append(slices.Clip(d.Notes), fmt.Sprintf("hot pixels: a training image has %.6g, far from the other numbers, %.6g to %.6g; the model takes such values as the nearer of these ends",
			p.inFile(worst.Value)[at], p.inFile(r.Low)[at], p.inFile(r.High)[at]))
	}
	return r.Low, r.High
}

// inFile returns the numbers of the data's file, [dim], for a row that is v everywhere.
func (p *Parts) inFile(v float64) []float64 {
	return p.Data.Raw(slices.Repeat([]float64{v}, p.Data.Dim))
}

// repairedGaussian returns the Gaussian of the training rows, without the means and deviations that only hot pixels can cause.
func (p *Parts) repairedGaussian() (models.Gaussian, error) {
	q, err := p.gaussian(1)
	r := p.pixelRange
	if err != nil || r == nil {
		return q, err
	}
	pixels.Repair(r, q.Mean)
	for i, std := range q.Std {
		if std > r.High-r.Low {
			q.Mean[i], q.Std[i] = min(max(q.Mean[i], r.Low), r.High), (r.High-r.Low)/2
		}
	}
	return q, nil
}

// batchLabels returns the labels of batch number n. A share loss.label_dropout of them is Classes, which means none.
func (p *Parts) batchLabels(n int) (labels []int32) {
	stream := rng.New(p.Config.Seed, rng.LabelDrop, uint64(n), 0)
	for _, row := range p.batches.Indices(n) {
		label := p.Data.Labels[row]
		if stream.Float64() < p.Config.Loss.LabelDropout {
			label = p.Classes
		}
		labels = append(labels, int32(label))
	}
	return labels
}

// fitCovariance fits the covariance of the rows as the training sees them.
func (p *Parts) fitCovariance() (*spectral.Covariance, error) {
	shape := spectral.Full(p.Data.Dim)
	if p.Config.Tempering.Covariance == "separable" {
		channels, height, width, ok := p.Data.Picture()
		if !ok {
			return nil, fmt.Errorf("rows of %d numbers, want images, or full", p.Data.Dim)
		}
		shape = spectral.Separable(channels, height, width)
		if slices.Equal(p.Data.Shape, []int{height, width, channels}) { // an MLP reads the rows as the file has them
			shape = spectral.Shape{Rows: height, Columns: width * channels}
		}
	}
	read := augmented(p.Data)
	return spectral.Fit(p.Data.N(), shape, func(out []float64, i int) {
		read(out, i)
		pixels.Repair(p.pixelRange, out)
	})
}
