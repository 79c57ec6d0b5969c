package model

import (
	"math"
	"slices"
	"sync"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/energy/whiten"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has train.whiten for the weights of a plain energy; internal/energy/DESIGN.md has the reasons.

// A whitener finds the dense layers of a network that read the rows, and makes up for the units and correlations of these.
type whitener struct{ model *Model }

func (m *Model) whitener() whitener { return whitener{m} }

// isAsked reports whether train.whiten is on.
func (wh whitener) isAsked() bool {
	asked := wh.model.Config.Train.Whiten
	return asked != nil && *asked && wh.model.Kind() == Plain
}

// readProbedRows returns the training rows [n·dim] that say where a network is probed; nil if they are missing.
func (m *Model) readProbedRows() []float64 {
	if m.Data.N() == 0 {
		return nil
	}
	return subset.Representative(m.Data, flat.CountProbedRows(m.Data.N(), m.Data.Dim), m.Config.Seed)
}

// measureSpread returns that of the training rows, or without them that of their stored Gaussian; nil without either.
func (m *Model) measureSpread() *flat.Spread {
	if m.Data.N() == 0 && m.fittedMixture() != nil && m.fitted != nil {
		return &flat.Spread{Centre: m.fitted.Mean, Width: m.fitted.Std}
	}
	return flat.MeasureSpread(m.readProbedRows(), m.Data.Dim)
}

// probeLayersLater lets [whitener.denseLayers] probe a network once. One that Go cannot evaluate has no known layers.
func (wh whitener) probeLayersLater(network models.Energy) {
	wh.model.findLayers = sync.OnceValue(func() whiten.Layers {
		var layers whiten.Layers
		if !wh.hasImageKind() {
			layers, _ = whiten.FindLayers(network, wh.model.measureSpread())
		}
		if columns, err := wh.model.gaussian(1); layers == nil && err == nil && wh.readsImages() {
			layers, _ = whiten.FindKernel(network, whiten.PoolPixels(columns))
		}
		return layers
	})
}

// hasImageKind reports whether the network is a built-in one of images.
func (wh whitener) hasImageKind() bool { return !wh.model.Own && wh.model.Config.Model.TakesImages() }

// readsImages reports whether the defaults take the rows for images.
func (wh whitener) readsImages() bool {
	_, height, width, isImage := wh.model.Data.Picture()
	return wh.hasImageKind() || isImage && min(height, width) >= measure.SmallestSide
}

// denseLayers returns the layers that a training whitens.
func (wh whitener) denseLayers() whiten.Layers {
	if !wh.isAsked() || wh.model.findLayers == nil || wh.model.Data.N() == 0 {
		return nil
	}
	return wh.model.findLayers()
}

// isWhitened reports whether a training makes up for the units and the correlations of the rows.
func (wh whitener) isWhitened() bool {
	return wh.model.fittedMixture() != nil && wh.denseLayers() != nil
}

// preconditioner returns that of the dense layers; nil unless train.whiten is on. Without a mixture, it only standardises the columns.
func (wh whitener) preconditioner() *whiten.Preconditioner {
	if !wh.isAsked() || wh.model.Data.N() == 0 {
		return nil
	}
	q, in := wh.describeRows()
	mean, matrix := q.Whitening()
	mean, matrix = backend.Single(in.Embed(mean)), in.Expand(matrix, 1/flat.IgnoredWidth)
	return whiten.New(wh.model.Network, wh.denseLayers(), mean, matrix)
}

// describeRows returns the fitted mixture with its coordinates, or else the diagonal Gaussian of all columns.
func (wh whitener) describeRows() (*models.NormalMixture, domain.Coordinates) {
	if q := wh.model.fittedMixture(); q != nil {
		return q, wh.model.coordinates
	}
	return toMixture(wh.model.fitted), domain.Coordinates{}
}

// toMixture returns a Gaussian as a mixture of one component.
func toMixture(q *models.Gaussian) *models.NormalMixture {
	one := []float64{1}
	return &models.NormalMixture{Weights: one, Means: [][]float64{q.Mean}, Factors: [][]float64{q.Std}, Shares: one, Widths: one}
}

const (
	// negligibleNats is a change of the mean log-likelihood that does not matter.
	negligibleNats = 0.05
	// The number of draws that judge first weights, and the index of their random stream.
	judgedStates = 2048
	judgedStream = 51
)

// repairNote is the note of [whitener.repairFirstWeights].
const repairNote = "the network is untrained and not made for the units of these rows, so its first layer is scaled to them; " +
	"train.whiten: false keeps the first weights"

// CodeOfFirstWeights returns the code of a note of [Model.Begin]. Front ends show those about changed weights more prominently.
func CodeOfFirstWeights(note string) string {
	if note == repairNote || note == refitNote {
		return "first_weights"
	}
	return "params"
}

// repairFirstWeights returns other first weights [P], with a note, for a dense network whose first layers do not suit the units of the
// rows. It returns nil for all others, and for one that has learnt to live with that: it explains the rows, or it has loss terms, by whose
// measure it may be trained. A built-in network of images always gets them, without a note.
func (wh whitener) repairFirstWeights() (repaired []float32, notes []string) {
	m := wh.model
	if len(m.Config.Loss.Terms) > 0 || wh.denseLayers() == nil {
		return nil, nil
	}
	theta := models.InitParams(m.Network, m.Config.Seed)
	if !wh.hasImageKind() {
		rows := m.readProbedRows()
		if wh.denseLayers().MeasureMismatch(m.Network, theta, rows) <= whiten.MaxMismatch || wh.explainsRows(theta, rows) {
			return nil, nil
		}
		notes = []string{repairNote}
	}
	wh.preconditioner().MapWeights(theta)
	return backend.To32(theta), notes
}

// explainsRows reports whether the network with the weights theta is known to have learnt something about rows [n·dim].
func (wh whitener) explainsRows(theta, rows []float64) bool {
	if wh.denseLayers().HasKernel() { // Wider draws would differ in their contrast, which random kernels measure too.
		prefers, _ := whiten.PrefersImages(wh.model.Network.(models.Energy), theta, rows)
		return prefers
	}
	q, in := wh.describeRows()
	wide := *q
	wide.Widths = floats.ScaleTo(slices.Clone(wide.Widths), 2, wide.Widths)
	return wh.model.measureGain(theta, rows, &wide, in) > negligibleNats
}

// measureGain returns by how many nats the network with the weights theta raises the mean log-likelihood of rows [n·dim] under a mixture
// of some coordinates, by importance sampling; NaN if Go cannot evaluate it.
func (m *Model) measureGain(theta, rows []float64, q *models.NormalMixture, in domain.Coordinates) float64 {
	stream := rng.New(m.Config.Seed, rng.Evaluate, judgedStream, 0)
	draws, _ := newSmallMixture(q).Draw(stream, judgedStates)
	draws = in.Embed(draws)
	logs, err := flat.Evaluate(m.Network.(models.Energy), theta, slices.Concat(draws, rows))
	if err != nil {
		return math.NaN()
	}
	floats.Scale(-1, logs)
	return stat.Mean(logs[judgedStates:], nil) - floats.LogSumExp(logs[:judgedStates]) + math.Log(judgedStates)
}
