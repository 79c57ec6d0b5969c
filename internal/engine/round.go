package engine

import (
	"cmp"
	"fmt"
	"math"
	"runtime"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Limits of what a round records.
const (
	maxRecordedScans  = 1 << 14 // scans whose V is kept
	maxRecordedValues = 1 << 23 // values of V of all chains
	maxComparedScans  = 1 << 12 // scans whose target chains enter R̂ and the ESS
	maxIndexScans     = 2000    // scans for which the rungs of some walkers are kept
)

// openRound is a round of a [Sampler] that has not ended yet.
type openRound struct {
	*ladder.Recorder
	// adapts is RoundOptions.Adapt.
	adapts bool
	// began is when the round would have begun if it had never been interrupted.
	began time.Time
	// accept has the mean acceptance rate of the explorer on each rung, [K].
	accept []float64
	// nonFinite counts the proposals whose energy was not finite.
	nonFinite int
	// sweeps has the time of each swap sweep, in milliseconds.
	sweeps []float64
}

// statisticsStride returns the first distance between the scans whose states are copied to the host. It is larger than 1 for large states.
func (s Spec) statisticsStride() int { return 1 + s.rows()*s.dim()>>18 }

// newRound returns a round without scans.
func (s *Sampler) newRound(adapts bool) *openRound {
	sp := s.t.cfg.Spec
	o := ladder.Options{Rungs: sp.Rungs, Ladders: sp.Chains, Dim: sp.comparedDim(), Seed: sp.Seed, Energy: true,
		V:          mixing.Thinning{Limit: min(maxRecordedScans, max(2, maxRecordedValues/sp.rows()))},
		Statistics: mixing.Thinning{Limit: maxComparedScans, Stride: sp.statisticsStride()},
		Walkers:    mixing.Thinning{Limit: maxIndexScans}}
	if sp.noisy() != nil {
		o.Work.Limit, o.Alternating = max(2, maxRecordedValues/4/sp.rows())&^1, true
	}
	return &openRound{Recorder: ladder.NewRecorder(o), adapts: adapts, began: runclock.Now(), accept: make([]float64, sp.Rungs)}
}

// recordScan makes a scan, and adds it to the open round, which has at most last scans.
func (s *Sampler) recordScan(last int) (err error) {
	t, open := s.t, s.open
	scan := ladder.Scan{Walkers: ladder.Positions(t.ensemble, open.Ladders())}
	var r Result
	if s.spans != nil {
		r, scan.Statistics, err = s.replayScan(last)
	} else {
		r, err = t.Explore()
	}
	if err != nil {
		return err
	}
	scan.V, scan.Restarted = r.V, t.swept.restarted
	if t.cfg.Spec.noisy() != nil {
		scan.Work = triedWork(t.scan-1, r, open.Ladders())
	}
	if open.Statistics.Due(open.Scans) && scan.Statistics == nil {
		if scan.States, err = s.TargetChains(); err != nil {
			return err
		}
		if open.adapts && t.cfg.Spec.Variational {
			s.fitted.add(scan.States, t.Dim())
		}
		scan.Energy = t.targetEnergies(scan.States, r.V)
		scan.States = domain.Compared(t.cfg.Spec.Domain, scan.States)
	}
	open.Add(scan)
	for k, a := range r.Accept {
		open.accept[k] += (a - open.accept[k]) / float64(open.Scans)
	}
	open.nonFinite += r.NonFinite
	open.sweeps = append(open.sweeps, t.swept.time.Seconds()*1000)
	s.ageWalkers()
	return nil
}

// ageWalkers counts the last scan for the walkers that it has not moved, and for the ladders without a restart.
func (s *Sampler) ageWalkers() {
	for row, from := range s.t.swept.perm {
		s.still[row]++
		if int(from) != row {
			s.still[row] = 0
		}
	}
	for b, restarted := range s.t.swept.restarted {
		s.age[b]++
		if restarted {
			s.age[b] = 0
		}
	}
}

// minComparedElsewhere is the number of draws of a statistic from which sending them takes far less time than their R̂.
const minComparedElsewhere = 1 << 14

// summarise returns the results of a round so far. outlook may be nil.
func (s *Sampler) summarise(open *openRound, outlook *ladder.Outlook) (r *tempering.Round, err error) {
	t, took := s.t, runclock.Since(open.began)
	sp, cfg, stats := t.cfg.Spec, t.cfg.Tempering, t.Stats()
	summary := ladder.Summary{Adapts: open.adapts, Path: cfg.Path, Schedule: cfg.Schedule, Explorer: sp.Sampler.Kind, ChainSteps: sp.Sampler.Steps,
		Betas: t.adapting.ladder.Betas(), StepSizes: t.StepSizes(), Accept: open.accept, Rejections: stats.Rejections(), Attempts: stats.Attempts(),
		SkipLogZ: sp.Reference == nil || !sp.Sampler.Adjusted(), LogMass: sp.logMass(t.reference())}
	if cfg.Path != "power" {
		summary.Reference = cfg.Reference
	}
	var grid []float64
	if summary.Attempts > 0 { // One scan tries only half of the pairs.
		if summary.Curve, err = tempering.NewCurve(summary.Betas, summary.Rejections, float64(summary.Attempts)); err != nil {
			return nil, fmt.Errorf("engine: round %d: %w", s.number, err)
		}
		grid = betaGrid(summary.Betas)
	}
	if outlook != nil && outlook.Compare != nil && open.Statistics.Scans()*open.Ladders() >= minComparedElsewhere {
		summary.SkipRHat = true
		var rhat, ess map[string]float64
		var failure error
		var comparing sync.WaitGroup
		comparing.Go(func() { rhat, ess, failure = outlook.Compare(open.Names, open.Statistics.Values) })
		runtime.Gosched() // so that they are sent first
		defer func() {
			comparing.Wait()
			r.RHat, r.ESS, err = rhat, ess, cmp.Or(err, failure)
		}()
	}
	r = open.Round(summary)
	r.Number, r.Seconds = s.number, took.Seconds()
	r.Gradients = uint64(r.Scans) * uint64(sp.explored().Gradients())
	r.NonFinite = uint64(open.nonFinite) + stats.NonFinite
	s.describeExplorer(r)
	s.describeWalkers(r)
	slices.Sort(open.sweeps)
	r.SwapP50, r.SwapP99 = open.sweeps[len(open.sweeps)/2], open.sweeps[len(open.sweeps)*99/100]
	if sp.noisy() != nil {
		r.Sigmas, r.Halves = sp.sigmas(r.Betas), open.compareHalves()
	}
	return r, open.Illustrate(r, summary.Curve, grid)
}

// describeExplorer adds to a round what its verdict must know about the kernel.
func (s *Sampler) describeExplorer(r *tempering.Round) {
	sp := s.t.cfg.Spec
	r.Unadjusted, r.Settles, r.Discrete = !sp.Sampler.Adjusted(), sp.Sampler.Settles(), sp.Sampler.Discrete()
	r.Slices, r.SingleMatrices, r.RhoV = sp.Sampler.Slices, models.SingleMatrices(sp.Network), s.t.Exploration()
	if slices.Max(r.StepSizes) < sp.maxStepSize() { // Step sizes at the maximum may accept more.
		r.TargetAccept = sp.Sampler.TargetAccept()
	}
}

// describeWalkers adds to a round how its walkers have travelled.
func (s *Sampler) describeWalkers(r *tempering.Round) {
	e := s.t.ensemble
	r.Trips, r.TripRate, r.Up = e.Stats().Trips, e.TripRate(), e.UpFraction()
	if e.TripScans() == 0 { // The round is too short for a round trip.
		r.TripRate = math.NaN()
	}
	if r.Attempts > 0 {
		r.PredictedTripRate = s.t.predictedTripRate(r.Rejections)
	}
	for _, scans := range s.still {
		if scans > 10*len(r.Betas) {
			r.Stuck++
		}
	}
	ages := slices.Sorted(slices.Values(s.age))
	r.MedianAge, r.P95Age = ages[len(ages)/2], ages[len(ages)*95/100]
}

// betaGrid returns the β of a ladder with equally spaced points between each two.
func betaGrid(betas []float64) (grid []float64) {
	const pointsPerPair = 16
	for k, next := range betas[1:] {
		for j := range pointsPerPair {
			grid = append(grid, betas[k]+float64((next-betas[k])*float64(j)/pointsPerPair))
		}
	}
	return append(grid, betas[len(betas)-1])
}

// predictedTripRate returns the rate of round trips that the rejection rates allow with this schedule.
func (t *TemperedChains) predictedTripRate(rejections []float64) float64 {
	switch t.cfg.Tempering.Schedule {
	case "seo":
		return tempering.PredictedTripRateSEO(rejections)
	case "windowed":
		return tempering.PredictedTripRateWindowed(rejections, t.ensemble.Window())
	}
	return tempering.PredictedTripRate(rejections)
}
