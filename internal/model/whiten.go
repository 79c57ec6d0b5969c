package model

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/flat"
	"github.com/kelvin-ebm/kelvin/internal/compute/whiten"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has train.whiten for the weights of a plain energy; docs/decisions/051-plain-recipe.md has the reasons.

// asksToWhiten reports whether train.whiten is on.
func (m *Model) asksToWhiten() bool {
	asked := m.Config.Train.Whiten
	return asked != nil && *asked && m.Kind() == Plain
}

// probeLayersLater lets [Model.denseLayers] probe a network once. One that Go cannot evaluate has no known layers.
func (m *Model) probeLayersLater(network models.Energy) {
	m.findLayers = sync.OnceValue(func() whiten.Layers {
		layers, _ := whiten.FindLayers(network)
		return layers
	})
}

// denseLayers returns the layers that a training whitens.
func (m *Model) denseLayers() []whiten.Layer {
	if !m.asksToWhiten() || m.findLayers == nil || m.Data.N() == 0 {
		return nil
	}
	return m.findLayers().First
}

// isWhitened reports whether a training makes up for the units and the correlations of the rows.
func (m *Model) isWhitened() bool { return m.fittedMixture() != nil && m.denseLayers() != nil }

// preconditioner returns that of the dense layers; nil unless train.whiten is on. Without a mixture, it only standardises the columns.
func (m *Model) preconditioner() *whiten.Preconditioner {
	if !m.asksToWhiten() || m.Data.N() == 0 {
		return nil
	}
	mean, matrix := m.describeRows().Whitening()
	return whiten.New(m.Network, m.denseLayers(), mean, matrix)
}

// describeRows returns the fitted mixture, or else the diagonal Gaussian of the rows.
func (m *Model) describeRows() *models.NormalMixture {
	if q := m.fittedMixture(); q != nil {
		return q
	}
	one := []float64{1}
	return &models.NormalMixture{Weights: one, Means: [][]float64{m.fitted.Mean}, Factors: [][]float64{m.fitted.Std}, Shares: one, Widths: one}
}

const (
	// minTravel is the product of rate and steps below which a training can only fine-tune: Adam moves a weight by about the rate in a step.
	minTravel = 1
	// maxInputSize is the root mean square of inputs that the usual initialisers still suit. They are made for 1.
	maxInputSize = 3
	// negligibleNats is a change of the mean log-likelihood that does not matter.
	negligibleNats = 0.05
	// The number of rows and of draws that judge first weights, and the index of their random stream.
	judgedStates = 512
	judgedStream = 51
)

// untrained begins the notes of [Model.repairFirstWeights].
const untrained = "the network is untrained and "

// CodeOfFirstWeights returns the code of a note of [Model.Begin]. Front ends show those about changed weights more prominently.
func CodeOfFirstWeights(note string) string {
	if strings.HasPrefix(note, untrained) {
		return "first_weights"
	}
	return "params"
}

// repairFirstWeights returns other first weights [P], with notes, for an untrained dense network that no training would recover from. Its
// first layers are saturated by the units of the rows, or it spoils the mixture that it is to correct. For all other networks it returns nil.
func (m *Model) repairFirstWeights() (repaired []float32, notes []string) {
	const wayOut = "; train.whiten: false keeps the first weights"
	c := m.Config
	mayBePretrained := len(c.Loss.Terms) > 0 || c.Optimizer.LR.Start*float64(m.Steps) < minTravel
	if mayBePretrained || m.denseLayers() == nil {
		return nil, nil
	}
	rows := subset.Representative(m.Data, judgedStates, c.Seed)
	size := m.findLayers().MeasureInputs(rows)
	if size <= maxInputSize && m.Mixture == nil {
		return nil, nil
	}
	theta := models.InitParams(m.Network, c.Seed)
	wide := *m.describeRows()
	wide.Widths = floats.ScaleTo(slices.Clone(wide.Widths), 2, wide.Widths)
	if m.measureGain(theta, rows, &wide) > negligibleNats { // It knows something about the rows.
		return nil, nil
	}
	if size > maxInputSize {
		m.preconditioner().MapWeights(theta)
		notes = append(notes, fmt.Sprintf(untrained+"its inputs have the size %.3g, so its first layer is scaled to the rows", size)+wayOut)
	}
	if m.Mixture != nil && m.measureGain(theta, rows, m.Mixture) < -negligibleNats && m.findLayers().ZeroLast(m.Network, theta) {
		notes = append(notes, untrained+"it makes its mixture worse, so its last layer starts at 0"+wayOut)
	}
	if notes == nil {
		return nil, nil
	}
	return backend.To32(theta), notes
}

// measureGain returns by how many nats the network with the weights theta raises the mean log-likelihood of rows [n·dim] under a mixture,
// by importance sampling; NaN if Go cannot evaluate it.
func (m *Model) measureGain(theta, rows []float64, q *models.NormalMixture) float64 {
	stream := rng.New(m.Config.Seed, rng.Evaluate, judgedStream, 0)
	draws := make([]float64, judgedStates*m.Data.Dim)
	for draw := range slices.Chunk(draws, m.Data.Dim) {
		q.Draw(stream.Float64, stream.Normal, draw)
	}
	logs, err := flat.Evaluate(m.Network.(models.Energy), theta, slices.Concat(draws, rows))
	if err != nil {
		return math.NaN()
	}
	floats.Scale(-1, logs)
	return stat.Mean(logs[judgedStates:], nil) - floats.LogSumExp(logs[:judgedStates]) + math.Log(judgedStates)
}
