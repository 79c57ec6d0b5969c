package regularise

import (
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// This file has the prior. At an anchor whose component has the covariance LLᵀ, d = ‖Lᵀ(∇E + ∇log q)‖² is the squared difference of the two
// scores, which has no unit. With D the mean of d over the rows, the loss gets
//
//	Prior · (log D + mean over the draws of log(D + d))
//
// where D is a constant in the second part. The logarithms make the pull strong where the mixture is nearly right, and weak where it is wrong.

// weakFactor is that of the first part from [Config.WeakFrom] on. The second part stays, since it keeps minima from forming where no row is.
const weakFactor = 0.05

// minGap is added to D, so that the pull stays finite where the network equals the mixture.
const minGap = 0.01

// differenceStep is the half-width of the central differences, in standard deviations of the component.
const differenceStep = 0.05

// pullScores returns two terms for each anchor, whose gradient is that of the prior: the derivative of d for the parameters is that of the
// energy's slope along the difference of the scores. Without a prior it returns each anchor once, without weight. probes begin with those of
// the anchors.
func (t *Terms) pullScores(step int, chosen []anchor, probes []probe) (terms []term) {
	if t.Prior == 0 {
		for _, a := range chosen {
			terms = append(terms, term{x: a.x})
		}
		return terms
	}
	gaps, directions := t.measureGaps(chosen, probes)
	meanSquare := minGap
	for _, gap := range gaps[:rowsPerStep] {
		meanSquare += floats.Dot(gap, gap) / rowsPerStep
	}
	for i, a := range chosen {
		length := floats.Norm(gaps[i], 2)
		if length == 0 {
			terms = append(terms, term{x: a.x}, term{x: a.x})
			continue
		}
		perSquare := t.Prior / rowsPerStep / meanSquare // the derivative of the loss for this anchor's d
		if i >= rowsPerStep {
			perSquare = t.Prior / drawsPerStep / (meanSquare + float64(length*length))
		} else if t.WeakFrom > 0 && step >= t.WeakFrom {
			perSquare *= weakFactor
		}
		var pair [2]term
		for k, sign := range []float64{1, -1} {
			x := floats.AddScaledTo(make([]float64, t.dim), a.x, sign*differenceStep*a.width/length, directions[i])
			pair[k] = term{x, sign * perSquare * length / differenceStep}
		}
		if t.Bounds.Outside(pair[0].x) >= 0 || t.Bounds.Outside(pair[1].x) >= 0 {
			pair = [2]term{{x: a.x}, {x: a.x}}
		}
		terms = append(terms, pair[:]...)
	}
	return terms
}

// measureGaps returns g = Lᵀ(∇E + ∇log q) at each anchor, and the factor of its component times g, both [n][dim]. They are 0 where the
// network is not finite.
func (t *Terms) measureGaps(chosen []anchor, probes []probe) (gaps, directions [][]float64) {
	gapsOf, directionsOf := make([][][]float64, len(t.roots)), make([][][]float64, len(t.roots)) // by component
	for i, a := range chosen {
		gap, direction := make([]float64, t.dim), make([]float64, t.dim)
		if probes[i].isFinite() {
			floats.Scale(a.width, floats.SubTo(gap, probes[i].gradient, a.slope))
		}
		gaps, directions = append(gaps, gap), append(directions, direction)
		gapsOf[a.component], directionsOf[a.component] = append(gapsOf[a.component], gap), append(directionsOf[a.component], direction)
	}
	for k, r := range t.roots {
		r.multiplyTransposed(gapsOf[k])
		for i, gap := range gapsOf[k] {
			copy(directionsOf[k][i], gap)
		}
		r.multiply(directionsOf[k])
	}
	for i, direction := range directions {
		if !stats.AllFinite(direction) { // A huge gradient overflows in the products.
			clear(gaps[i])
		}
	}
	return gaps, directions
}
