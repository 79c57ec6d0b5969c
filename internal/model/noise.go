package model

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// noiseRecipe is an energy E(x, σ) whose rungs are noise levels (tempering.path: noise). Its distribution is that of the data with the noise
// of the target rung: likelihoods are of rows with that noise, and samples have it removed.
type noiseRecipe struct {
	plainRecipe
	noise *NoisePath
}

// NoisePath is what a model of rows with noise has fitted: the levels of the noise, and how images become its states. Its zero value
// describes rows without noise, which it leaves as they are.
type NoisePath struct {
	Levels     *models.NoiseLevels   // the range of the states, and the noise that they get
	Network    *models.Noisy         // the model's, if the rungs are its noise levels; nil for a scale mixture
	PixelRange *imagefit.PixelRange  // to which hot pixels are clipped; nil unless the rows are images
	Channels   *imagefit.ChannelMaps // from the rows of Data to the states under tempering.transform; nil if the states are the rows
}

// Covariance returns the covariance along whose axes the noise levels lie; nil without tempering.covariance.
func (n NoisePath) Covariance() *spectral.Covariance {
	if n.Network == nil {
		return nil
	}
	return spectral.Of(n.Network.NoiseConditional).Covariance()
}

// fitLevels sets the levels, the range of the pixels and the maps of the channels.
func (m noiseRecipe) fitLevels(stored *Constants) error {
	t := m.model.Config.Tempering
	var l models.NoiseLevels
	if stored != nil && len(stored.Fitted) == 2 {
		l.Low, l.High = stored.Fitted[0], stored.Fitted[1]
	} else {
		l.Low, l.High = m.fitRange()
	}
	if !(l.High > l.Low) {
		return advice.Keyf("data", "every number of %s is %g, want data with a range for tempering.path: noise", m.model.Data.Name, l.Low)
	}
	if m.model.HasImages() {
		m.noise.PixelRange = &imagefit.PixelRange{Low: l.Low, High: l.High}
	}
	if stored != nil && stored.channels != nil { // its levels have the range of the states
		m.noise.Channels, m.noise.PixelRange = stored.channels, &stored.channels.Range
	} else if stored == nil && t.Transform == "auto" {
		m.fitChannels(&l)
	}
	l.SigmaMin, l.SigmaMax = t.SigmaMin*(l.High-l.Low), t.SigmaMax*(l.High-l.Low)
	m.noise.Levels = &l
	return nil
}

// fit returns the noise levels in the units of the states, and the covariance of the rows if the experiment asks for it.
func (m noiseRecipe) fit(stored *Constants) (fit models.Fit, err error) {
	if err := m.fitLevels(stored); err != nil {
		return fit, err
	}
	t := m.model.Config.Tempering
	fit.Noise = m.noise.Levels
	switch {
	case t.Covariance == "" || t.Covariance == "none":
	case stored != nil && stored.covariance != nil:
		fit.Covariance = stored.covariance
	default:
		if fit.Covariance, err = m.fitCovariance(); err != nil {
			return fit, advice.Keyf("tempering.covariance", "%s for %s: %w; or use none", t.Covariance, m.model.Data.Name, err)
		}
	}
	if !m.model.Own {
		q, err := m.repairedGaussian()
		if err != nil {
			return fit, advice.Keyf("data", "%w", err)
		}
		fit.Gaussian = &q
	}
	return fit, nil
}

// fitChannels fits the maps of the channels if the images need any, and then replaces the range of the rows in l by that of the states.
func (m noiseRecipe) fitChannels(l *models.NoiseLevels) {
	if m.noise.Channels = imagefit.FitChannels(m.model.Data, m.model.Config.Data.Dequantise == "uniform"); m.noise.Channels == nil {
		return
	}
	m.noise.Channels.Range = *m.noise.PixelRange
	l.Low, l.High = subset.RangeAmong(m.model.Data, m.rangeRows(), func(rows []float64) []float64 {
		states := slices.Clone(rows)
		toStates(*m.noise, states)
		return states
	})
	m.model.Data.Notes = append(slices.Clip(m.model.Data.Notes), fmt.Sprintf("each channel gets its own map before noise is added: %s; tempering.transform: none turns that off",
		strings.Join(m.noise.Channels.Kinds(), ", ")))
}

// wrap gives the caller's network its noise levels. One of the model section has them already.
func (m noiseRecipe) wrap(network models.Network, fit models.Fit) (models.Network, error) {
	if !m.model.Own {
		return network, nil
	}
	if models.AsEnergyOfStates(network) != nil {
		around, err := fit.AroundGaussian(network.(models.Energy))
		if err != nil {
			return nil, advice.Keyf("model", "%w", err)
		}
		return around, nil
	}
	conditional, ok := network.(models.NoiseConditional)
	if !ok {
		return nil, advice.Keyf("model", "%T is no energy, want a models.Energy or a models.NoiseConditional under tempering.path: noise", network)
	}
	return fit.Noisy(conditional), nil
}

// conditioning ignores subspaces, since the rows of every rung have noise.
func (m noiseRecipe) conditioning() Conditioning { return m.model.inspect().noteRows(false) }

func (m noiseRecipe) prepareRows() error {
	if m.model.Config.Model.TakesNoise() || innerOf(m.model.Network) != nil {
		m.model.dropScaleNote()
	}
	return m.plainRecipe.prepareRows()
}

// configure makes the reference the Gaussian of the rows with the noise of the hottest rung.
func (m noiseRecipe) configure(chains *engine.TrainerConfig, stored *Constants) error {
	if m.takesLabels() {
		chains.PositiveLabels = m.batchLabels
	}
	if m.noise.Channels != nil {
		chains.Data, chains.ReadData = nil, m.noise.stateReader(m.model.Data)
	}
	q, err := m.repairedGaussian()
	if err != nil {
		return advice.Keyf("data", "%w", err)
	}
	for i, sd := range q.Std {
		q.Std[i] = math.Hypot(sd, m.noise.Network.SigmaMax)
	}
	m.setBase(&chains.Spec, q, stored)
	return nil
}

func (m noiseRecipe) writeBatch(step, from, to int, x []float32, labels []int32) error {
	err := m.plainRecipe.writeBatch(step, from, to, x, labels)
	toStates(*m.noise, x[from*m.model.Data.Dim:to*m.model.Data.Dim])
	return err
}

// encoded adds the noise of the target rung to the rows. Of large data it takes evenly spaced ones.
func (m noiseRecipe) encoded() *Model {
	const minTrainingRows = 2000
	out := *m.model
	out.Data = m.noisyRows(m.model.Data, max(m.model.Test.N(), minTrainingRows), 0)
	out.Test = m.noisyRows(m.model.Test, m.model.Test.N(), 1)
	if m.noise.Channels != nil {
		out.logDets = map[*datasets.Dataset][]float64{out.Data: m.logDetsAt(out.Data), out.Test: m.logDetsAt(out.Test)}
	}
	return &out
}

func (m noiseRecipe) describe(to *ask.Model, ladder engine.SamplerConfig) {
	m.plainRecipe.describe(to, ladder)
	to.Ladder, to.Channels = &ladder, m.noise.Channels
}

// noisyRows returns at most n evenly spaced rows as states with the noise of the target rung; each stream has other noise.
func (m noiseRecipe) noisyRows(d *datasets.Dataset, n int, stream uint32) *datasets.Dataset {
	if d == nil || d.N() == 0 {
		return d
	}
	rows, z := subset.Evenly(d, min(n, max(1, subset.MaxNumbers/d.Dim))), rng.New(m.model.Config.Seed, rng.DataNoise, math.MaxUint32, stream)
	out := &datasets.Dataset{Name: d.Name, Dim: d.Dim, Shape: d.Shape, Affine: d.Affine, Rows: slices.Clone(rows), Blocks: d.Blocks.Evenly(len(rows) / d.Dim)}
	if m.model.logDets[d] == nil { // otherwise they are states already
		toStates(*m.noise, out.Rows)
	}
	for i, v := range out.Rows {
		out.Rows[i] = v + m.noise.Levels.SigmaMin*z.Normal()
	}
	return out
}

// takesLabels reports whether the model is an energy with the label as an input.
func (m noiseRecipe) takesLabels() bool {
	_, labelled := m.noise.Network.NoiseConditional.(spectral.Labelled)
	return labelled && m.model.Classes > 0
}

// batchLabels returns the labels of batch number n. A share loss.label_dropout of them is Classes, which means none.
func (m noiseRecipe) batchLabels(n int) (labels []int32) {
	stream := rng.New(m.model.Config.Seed, rng.LabelDrop, uint64(n), 0)
	for _, row := range m.model.batches.Indices(n) {
		label := m.model.Data.Labels[row]
		if stream.Float64() < m.model.Config.Loss.LabelDropout {
			label = m.model.Classes
		}
		labels = append(labels, int32(label))
	}
	return labels
}

// rangeRows returns the indices of the training rows whose range counts.
func (m noiseRecipe) rangeRows() []int {
	of := subset.Stratified(m.model.Data)
	if rowset.Sampled(len(of), m.model.Data.Dim) { // few rows, but long ones
		return rowset.ChooseForFit(m.model.Data.N(), m.model.Data.Dim, m.model.fitAll)
	}
	return of
}

// RepairRow replaces the hot pixels of a row of Data or Test in place, as the training does.
func (n NoisePath) RepairRow(row []float64) { imagefit.RepairPixels(n.PixelRange, row) }

// fitRange returns the lowest and the highest number of the training rows. For images it leaves out hot pixels, with a note.
func (m noiseRecipe) fitRange() (low, high float64) {
	d, of := m.model.Data, m.rangeRows()
	if !m.model.HasImages() || len(of) == 0 {
		return subset.RangeAmong(d, of, func(rows []float64) []float64 { return rows })
	}
	r, worst := imagefit.FindPixelRange(len(of), d.Dim, func(out []float64, i int) { d.ReadRow(out, of[i]) })
	if worst != nil {
		row := d.Row(of[worst.Row])
		at := slices.Index(row, worst.Value)
		d.Notes = append(slices.Clip(d.Notes), fmt.Sprintf("hot pixels: a training image has %.6g, far from the other numbers, %.6g to %.6g; the model takes such values as the nearer of these ends",
			m.inFile(worst.Value)[at], m.inFile(r.Low)[at], m.inFile(r.High)[at]))
	}
	return r.Low, r.High
}

// inFile returns the numbers of the data's file, [dim], for a row that is v everywhere.
func (m noiseRecipe) inFile(v float64) []float64 {
	return m.model.Data.Raw(slices.Repeat([]float64{v}, m.model.Data.Dim))
}

// repairedGaussian returns the Gaussian of the training rows, without the means and deviations that only hot pixels can cause.
func (m noiseRecipe) repairedGaussian() (models.Gaussian, error) {
	q, err := m.model.gaussian(1)
	r := m.noise.PixelRange
	if err != nil || r == nil || m.noise.Channels != nil { // states have no hot pixels
		return q, err
	}
	imagefit.RepairPixels(r, q.Mean)
	for i, std := range q.Std {
		if std > r.High-r.Low {
			q.Mean[i], q.Std[i] = min(max(q.Mean[i], r.Low), r.High), (r.High-r.Low)/2
		}
	}
	return q, nil
}

// fitCovariance fits the covariance of the rows as the training sees them.
func (m noiseRecipe) fitCovariance() (*spectral.Covariance, error) {
	shape := spectral.Full(m.model.Data.Dim)
	if m.model.Config.Tempering.Covariance == "separable" {
		if _, _, _, ok := m.model.Data.Picture(); !ok {
			return nil, fmt.Errorf("rows of %d numbers, want images, or full", m.model.Data.Dim)
		}
		shape = SeparableShape(m.model.Data)
	}
	return spectral.Fit(m.model.Data.N(), shape, m.noise.stateReader(m.model.Data))
}

// SeparableShape returns the shape of the separable covariance of the rows of d; that of a full one unless they are images.
func SeparableShape(d *datasets.Dataset) spectral.Shape {
	channels, height, width, ok := d.Picture()
	switch {
	case !ok:
		return spectral.Full(d.Dim)
	case slices.Equal(d.Shape, []int{height, width, channels}): // an MLP reads the rows as the file has them
		return spectral.Shape{Rows: height, Columns: width * channels}
	}
	return spectral.Separable(channels, height, width)
}
