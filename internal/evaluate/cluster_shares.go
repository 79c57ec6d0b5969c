package evaluate

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file compares the shares of k-means clusters in a blend with those among its training rows, to refine its factors and to
// judge the samples. The likelihood cannot: shares that are off by a total variation of 0.1 cost it only 0.03 nats.

const (
	sharedClusters = 10
	// A total variation counts from maxClusterTV on, and from noiseMargin times that of exact samples.
	maxClusterTV, noiseMargin = 0.06, 1.5
	codeClusterShares         = "cluster_shares"
)

// compareClusters sets [Evaluation.ClusterTV] of a blend that importance sampling has sampled, and changes the verdicts if that is too large.
func (e Evaluator) compareClusters(ev *Evaluation) {
	if model.BlendingOf(e.Model) == nil || ev.Importance == nil {
		return
	}
	ofRows, ofSamples := e.assignClusters(sharedClusters, ev.samples.X)
	tv, noise := compareShares(ofRows, ofSamples, ev.Importance.ESS)
	if ev.ClusterTV = &tv; tv <= max(maxClusterTV, noiseMargin*noise) {
		return
	}
	ev.Status, ev.SamplesStatus = tempering.StatusMissesKnown, tempering.StatusMissesKnown
	ev.Verdict = ev.Status.Phrase() + ": " + e.describeClusterShares(ev).Problem
	ev.SamplesVerdict = ev.Verdict
}

// HasWrongShares reports whether an evaluation has found other shares of clusters among the samples than among the rows.
func HasWrongShares(ev *Evaluation) bool {
	return ev.ClusterTV != nil && ev.Status == tempering.StatusMissesKnown
}

// assignClusters finds at most k clusters of some training rows, and returns that of each of these rows, and of each of some states [n·dim].
func (e Evaluator) assignClusters(k int, states []float32) (ofRows, ofStates []int) {
	const maxRows, clusterStream = 20_000, 58
	dim := e.Data.Dim
	rows := subset.Representative(e.Data, min(maxRows, subset.MaxBlock/dim), e.Config.Seed)
	centred := func(x []float64) []float64 { // The distances are float32.
		x = slices.Clone(x)
		for state := range slices.Chunk(x, dim) {
			floats.Sub(state, e.Gaussian.Mean)
		}
		return x
	}
	rows = centred(rows)
	centres := em.FindCentres(rows, dim, min(k, len(rows)/dim), rng.New(e.Config.Seed, rng.Evaluate, clusterStream, uint32(k)))
	return em.FindNearest(rows, centres, dim), em.FindNearest(centred(backend.To64(states)), centres, dim)
}

// rakeFactors moves the log factors of a blending so that the weighted draws give clusters the shares that they have among the rows. The
// mixture has a power in it. Factors that keep the share of each component leave a third of the error, since a network also moves mass
// within a component.
func (e Evaluator) rakeFactors(s *blendSample, blending flat.Blending, power float64) {
	logFactors := blending.LogFactors
	const clusters, rounds, tiny = 20, 3, 1e-3 // Further rounds would fit the noise of the draws.
	ofRows, ofDraws := e.assignClusters(clusters, s.x)
	wanted := slices.Repeat([]float64{tiny}, clusters)
	for _, j := range ofRows {
		wanted[j] += 1 / float64(len(ofRows))
	}
	for range rounds {
		logWeights := s.logWeights(blending.Beta)
		for i, k := range s.components {
			logWeights[i] += float64(power * float64(logFactors[k]))
		}
		shares, found := importance.Normalise(logWeights).Shares, slices.Repeat([]float64{tiny}, clusters)
		for i, j := range ofDraws {
			found[j] += shares[i]
		}
		masses, changes := make([]float64, len(logFactors)), make([]float64, len(logFactors))
		for i, k := range s.components {
			masses[k] += shares[i]
			changes[k] += float64(shares[i] * math.Log(wanted[ofDraws[i]]/found[ofDraws[i]]))
		}
		for k, mass := range masses {
			if mass > 0 {
				logFactors[k] += float32(changes[k] / mass * min(maxFactorPower, 1/power))
			}
		}
	}
}

// compareShares returns the total variation between the clusters of some rows and of samples, and its mean if both have one distribution. The
// samples were chosen from draws with an ESS.
func compareShares(ofRows, ofSamples []int, ess float64) (tv, noise float64) {
	var rows, samples [sharedClusters]float64
	for _, k := range ofRows {
		rows[k] += 1 / float64(len(ofRows))
	}
	for _, k := range ofSamples {
		samples[k] += 1 / float64(len(ofSamples))
	}
	perDraw := 1/float64(len(ofRows)) + 1/float64(len(ofSamples)) + 1/ess
	for k, share := range rows {
		tv += math.Abs(share-samples[k]) / 2
		noise += math.Sqrt(max(0, share*(1-share)) * perDraw / (2 * math.Pi))
	}
	return tv, noise
}

// describeClusterShares returns the advice for a blend whose clusters have other shares than in the rows; else the zero value.
func (e Evaluator) describeClusterShares(ev *Evaluation) (none advice.Finding) {
	if !HasWrongShares(ev) {
		return none
	}
	f := advice.Warnf(codeClusterShares, "the shares of %d clusters differ between samples and rows by a total variation of %.2f", sharedClusters, *ev.ClusterTV)
	if weight := e.Config.Loss.ContrastWeight; weight != nil {
		return f.With(": train with ", advice.Smaller("loss.contrast_weight", *weight/4).OnlyIn(advice.Train))
	}
	return f.With(": train with ", advice.Say("fewer steps"))
}
