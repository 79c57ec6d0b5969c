package model

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// mappedChannels is the encoding of tempering.transform: auto, which maps each channel of an image by a monotone function. Noise levels,
// the covariance and the reference are those of the states.
type mappedChannels struct {
	scalingOnly
	channels *imagefit.ChannelMaps
}

func (m noiseRecipe) encoding() encoding {
	if m.noise.Channels == nil {
		return m.plainRecipe.encoding()
	}
	return mappedChannels{scalingOnly{m.model}, m.noise.Channels}
}

// toStates converts rows [n·dim] of a model on the path noise to states in place: without hot pixels, and with the maps of the channels.
func toStates[T float32 | float64](n NoisePath, rows []T) {
	imagefit.RepairPixels(n.PixelRange, rows)
	imagefit.MapChannels(n.Channels, rows)
}

// stateReader returns a reader of the rows of d as the network sees them.
func (n NoisePath) stateReader(d *datasets.Dataset) func(out []float64, i int) {
	read := subset.Augmented(d)
	return func(out []float64, i int) {
		read(out, i)
		toStates(n, out)
	}
}

func (m mappedChannels) encodeRow(state []float64, d *datasets.Dataset, i int, _ *rng.Stream) float64 {
	d.ReadRow(state, i)
	return imagefit.MapChannels(m.channels, state)
}

func (m mappedChannels) decodeRows(states []float32) []float64 {
	rows := backend.To64(states)
	imagefit.UnmapChannels(m.channels, rows)
	return rows
}

func (m mappedChannels) decodeSamples(s *Samples) {
	for _, states := range []*[]float32{&s.X, &s.Trajectory, &s.noisy} {
		*states = slices.Clone(*states) // the ladder keeps its own
		imagefit.UnmapChannels(m.channels, *states)
	}
}

func (m mappedChannels) encodePoints(x []float64) (states, logDets []float64) {
	states = slices.Clone(m.model.Constants().Data.Scaled(x))
	for row := range slices.Chunk(states, m.model.Data.Dim) {
		logDets = append(logDets, imagefit.MapChannels(m.channels, row))
	}
	return states, logDets
}

func (m mappedChannels) pullBack(scores, x []float64) {
	rows := m.model.Constants().Data.Scaled(x)
	for j := range scores {
		_, slope, bend := m.channels.Of(j).At(rows[j])
		scores[j] = scores[j]*slope + bend
	}
	m.scalingOnly.pullBack(scores, x)
}

func (m mappedChannels) sampleEnergies(l engine.Learner, x []float32, _ []float64) ([]float64, error) {
	return m.model.EnergiesInUnits(l, m.model.inUnits(x, nil))
}

func (mappedChannels) scalingNote() string {
	return "; the network sees the maps of its channels of (x - data_shift) * data_scale"
}

// logDetsAt returns log |det ∂z/∂x| at the rows whose states d has.
func (m noiseRecipe) logDetsAt(d *datasets.Dataset) (logDets []float64) {
	for i := 0; d != nil && i < d.N(); i++ {
		row := slices.Clone(d.Row(i))
		imagefit.UnmapChannels(m.noise.Channels, row)
		logDets = append(logDets, imagefit.MapChannels(m.noise.Channels, row))
	}
	return logDets
}
