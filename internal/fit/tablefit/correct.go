package tablefit

import (
	"math"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/fit/detection"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/fit/mixturefit"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file corrects a base by boosted trees, which learn to tell the rows from its draws: p(z) = q(z)·exp(g(recorded row)), normalised.

// autoTrees as [Options.Trees] allows usualTrees, or none for up to three columns, whose edges a network with waves learns better.
const autoTrees, usualTrees, minTreeColumns = -1, 200, 4

const (
	minCorrectedRows = 250 // with fewer, the held-out ones cannot show a gain
	drawsPerRow      = 8   // in the fit of the trees; at least a quarter of its rows are data
	// Limits of that fit: its rows and draws, and their cells.
	maxBoostedRows, maxBoostedCells = 80_000, 1_500_000
	maxValidationRows               = 4000
	// Draws that measure a normaliser: to about 0.01 nats for a validation, and better for the final trees.
	validationDraws, normalisingDraws = 10_000, 20_000
	maxRejectionDraws                 = 200_000 // for one set of draws that keep the rules
	// The trees must gain so many standard errors, and so many nats.
	minTreeErrors, minTreeGain = 2, 0.01
	// treeStream is the stream of rng.Split for the draws and the trees, below keptStream.
	treeStream = keptStream - 1
)

// Draw writes a draw of the mixture that keeps the rules, [Dim]. Its weight under the base is exp([columns.Transform.LogCorrection]).
func (b *Base) Draw(stream *rng.Stream, z []float64) {
	for {
		b.Mixture.Draw(stream.Float64, stream.Normal, z)
		if b.Transform == nil || !b.Transform.Rules.Restricts() {
			return
		}
		for j, v := range z { // samples are float32, and their rounding must not break a rule
			z[j] = float64(float32(v))
		}
		if b.Transform.Keeps(z) {
			return
		}
	}
}

// DrawCorrected writes a draw of the base with its trees, [Dim], by rejection. Their factor is bounded, so the draw is exact.
func (b *Base) DrawCorrected(stream *rng.Stream, z []float64) {
	for t := b.Transform; ; {
		if b.Draw(stream, z); !t.Corrected() || math.Log(stream.Float64()) < t.LogCorrection(z)-t.Correction.Bound() {
			return
		}
	}
}

// drawnFeatures returns the features of n draws, [n·features], or of fewer if the rules reject most.
func (b *Base) drawnFeatures(n int, stream *rng.Stream) (features []float64) {
	if set := b.Transform.Rules; set != nil {
		n = min(n, int(maxRejectionDraws*math.Exp(set.LogKept)))
	}
	z := make([]float64, b.Mixture.Dim())
	for range n {
		b.Draw(stream, z)
		features = append(features, b.Transform.Features(z)...)
	}
	return features
}

// features returns those of up to n of some rows, [n·features], without the rows whose imputed or recorded cells break a rule. kept has
// the others.
func (t *table) features(by *columns.Transform, rows []int, n int) (features []float64, kept []int) {
	z := make([]float64, t.Dim)
	for _, i := range rows[:min(n, len(rows))] {
		if by.Forward(z, t.Values[i*t.Dim:], nil); by.Keeps(z) {
			features = append(features, by.Features(z)...)
			kept = append(kept, i)
		}
	}
	return features, kept
}

// maxTrees returns the largest number of boosted trees for so many columns.
func (t *table) maxTrees(width int) int {
	switch {
	case len(t.Order) < minCorrectedRows:
		return 0
	case t.Trees == autoTrees && width >= minTreeColumns:
		return usualTrees
	}
	return max(0, t.Trees)
}

// correct gives a base the trees that held-out rows confirm, and returns their gain there and on the rows of the fit, in nats.
//
// The base has seen all rows, and on these, trees would gain by overfitting further. So their number is chosen with the mixture of a fold,
// which has not seen the held-out rows, and then as many are fitted to all rows.
func (t *table) correct(base *Base, fold mixturefit.Parts, ofFold *Base) (heldGain, fittedGain float64) {
	by := base.Transform
	width := by.NumFeatures()
	maxTrees := t.maxTrees(width)
	if maxTrees == 0 {
		return 0, 0
	}
	limit, stream := min(maxBoostedRows, maxBoostedCells/width), rng.New(t.Seed, rng.Split, treeStream, 0)
	numValues := make([]int, len(by.Numbers), width)
	for _, c := range by.Categories {
		numValues = append(numValues, len(c.Order))
	}
	contrast := func(rows []int, against *Base) detection.Contrast {
		n := min(len(rows), limit/4)
		data, _ := t.features(by, rows, n)
		return detection.Contrast{Data: data, Samples: against.drawnFeatures(min(drawsPerRow*n, limit-n), stream), NumValues: numValues}
	}
	if ofFold.Transform.Rules = by.Rules; by.Rules.Restricts() {
		if share, _ := ofFold.keptShare(t.Seed); share < minKeptGiven { // its draws might never end
			return 0, 0
		}
	}
	train := contrast(fold.Rest, ofFold)
	data, kept := t.features(by, fold.Held, maxValidationRows)
	held := detection.Contrast{Data: data, Blocks: t.Blocks.Part(kept), Samples: ofFold.drawnFeatures(validationDraws, stream), NumValues: numValues}
	if min(len(train.Data), 4*len(held.Data)) < minCorrectedRows/2*width { // most rows break a given rule
		return 0, 0
	}
	found := detection.ValidateRatio(train, held, maxTrees, stream)
	if !(found.Gain > max(minTreeGain, minTreeErrors*found.StdErr)) {
		return 0, 0
	}
	all := contrast(t.Order, base)
	ensemble := detection.FitRatio(all, found.Trees, stream)
	if ensemble == nil {
		return 0, 0
	}
	ensemble.LogMean = float64(float32(importance.LogMean(ensemble.AtEach(base.drawnFeatures(normalisingDraws, stream), width))))
	by.Correction = ensemble
	return found.Gain, stat.Mean(ensemble.AtEach(all.Data, width), nil)
}

// lastFold returns the last fold of a trial, with its base. That has not seen the fold's held-out rows.
func (t *table) lastFold(folds []mixturefit.Parts, kinds []columns.Kind, best mixturefit.Trial) (mixturefit.Parts, *Base) {
	last := len(folds) - 1 // whose mixture the maps of columns.Quantiles follow
	fit := *best.Fits[last]
	fit.Tails = best.Tails
	return folds[last], &Base{Transform: t.transform(folds[last].Rest, kinds), Mixture: mixturefit.NormalMixture(&fit)}
}

// optimism returns how much likelier the held-out rows of the last fold are under the mixture of a base, which has seen them, than in a trial.
func (t *table) optimism(base *Base, held []int, best mixturefit.Trial) float64 {
	const maxRows = 2000
	unseen, z, sum := best.Each[len(best.Each)-len(held):], make([]float64, t.Dim), 0.0
	held = held[:min(len(held), maxRows)]
	for k, i := range held {
		sum += base.Transform.Forward(z, t.Values[i*t.Dim:], t.Uniforms[i*t.Dim:])
		sum += base.Mixture.LogProb(z) - unseen[k]
	}
	return sum / float64(len(held))
}
