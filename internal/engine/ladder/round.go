package ladder

import (
	"cmp"
	"math"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// A Summary has what the driver knows about a round, and its recorder does not.
type Summary struct {
	// Adapts says that the ladder or the step sizes may change, so that the results only show the progress.
	Adapts bool
	// Path, Schedule, Reference, Explorer and ChainSteps describe the algorithm, as in [tempering.Round].
	Path, Schedule, Reference, Explorer string
	ChainSteps                          int
	// Betas, StepSizes and Accept have the β, the step size and the acceptance rate of the explorer on each rung, [K].
	Betas, StepSizes, Accept []float64
	// Rejections has the rejection rate of the swaps of each pair, [K−1], and NaN if it was not tried. Each rate is the mean over at least
	// Attempts swaps of all ladders, which adapt together.
	Rejections []float64
	Attempts   uint64
	// Curve is the barrier along β. If it is nil, the barrier comes from Rejections.
	Curve *tempering.Curve
	// SkipRHat leaves R̂ and the ESS to the driver.
	SkipRHat bool
	// SkipLogZ is set if the scans cannot give log Z, since rung 0 is not normalised or the explorer is biased.
	SkipLogZ bool
	// LogMass is log Z of rung 0, which is below 0 if a box cuts the reference off.
	LogMass float64
}

// Round returns the results of the scans so far. The driver adds what only it measures, such as the time. Chains without swaps are a
// ladder of one rung.
func (r *Recorder) Round(s Summary) *tempering.Round {
	round := &tempering.Round{Number: 1, Kind: "measure", Scans: r.Scans, Ladders: r.Ladders(), Restarts: r.TotalRestarts(),
		Path: s.Path, Schedule: s.Schedule, Reference: s.Reference, Explorer: s.Explorer, ChainSteps: s.ChainSteps,
		Betas: s.Betas, StepSizes: s.StepSizes, Accept: s.Accept, Rejections: s.Rejections, Attempts: s.Attempts,
		RejectionSum: tempering.RejectionSum(s.Rejections), Index: r.Walkers.Kept, IndexStride: r.Walkers.Stride}
	if s.Adapts {
		round.Kind = "adapt"
	}
	if !s.SkipRHat {
		round.RHat, round.ESS = r.RHats(), r.ess()
	}
	switch {
	case len(s.Betas) < 2:
		return round
	case math.IsNaN(round.RejectionSum): // The first scan tries only half of the pairs.
		round.PredictedTripRate, round.TripRateBound, round.Barrier = math.NaN(), math.NaN(), math.NaN()
		return round
	case s.Curve != nil:
		round.Barrier, round.BarrierLowerBound = s.Curve.Total(), s.Curve.LowerBound()
	default:
		round.Barrier, round.BarrierLowerBound = tempering.Barrier(s.Rejections, float64(s.Attempts))
	}
	round.SuggestedRungs = tempering.SuggestRungs(round.Barrier)
	round.TripRateBound = tempering.TripRateBound(round.Barrier)
	round.PredictedTripRate = tempering.PredictedTripRate(s.Rejections)
	if s.SkipLogZ {
		return round
	}
	if z, err := r.LogZ(s.Betas); err == nil {
		round.LogZ = new(z.From(s.LogMass))
	} else { // Everything else is still valid.
		round.LogZFault = strings.TrimPrefix(err.Error(), "tempering: log Z: ")
	}
	return round
}

// Illustrate adds to a round what only its plots and the finer checks of its verdict need: the histograms of V, their overlap, and the
// local barrier at each β of a grid. The grid is empty if there is no curve.
func (r *Recorder) Illustrate(round *tempering.Round, curve *tempering.Curve, grid []float64) error {
	const overlapBins, histogramBins = 64, 48
	record, err := r.record()
	if err != nil {
		return err
	}
	round.Histograms = record.Histograms(histogramBins)
	if r.Work.Limit == 0 { // Otherwise V does not decide the swaps.
		round.Overlap = record.Overlap(overlapBins)
	}
	round.LambdaAt = grid
	for _, beta := range grid {
		round.LambdaDensity = append(round.LambdaDensity, curve.Density(beta))
		round.LambdaBarrier = append(round.LambdaBarrier, curve.At(beta))
	}
	return nil
}

// TotalRestarts returns the number of restarts of all ladders.
func (r *Recorder) TotalRestarts() (sum uint64) {
	for _, restarts := range r.Restarts {
		sum += restarts
	}
	return sum
}

// LogZ estimates log Z of the target relative to rung 0. Only a recorder without Work needs the betas, [K]. If some V was invalid, the
// error names the first place.
func (r *Recorder) LogZ(betas []float64) (tempering.LogZ, error) {
	if r.Work.Limit > 0 {
		return tempering.LogZAlong(r.Pairs())
	}
	record, err := r.record()
	if err = cmp.Or(err, r.Invalid.Err()); err != nil {
		return tempering.LogZ{}, err
	}
	return record.LogZ(betas)
}

// Pairs returns Work by pair of rungs.
func (r *Recorder) Pairs() (pairs []tempering.Pair) {
	for i := 0; i < len(r.Work.Values); i += 2 {
		pairs = append(pairs, tempering.Pair{Up: r.Work.Values[i], Down: r.Work.Values[i+1]})
	}
	return pairs
}

// record returns V in the form that the estimators take.
func (r *Recorder) record() (*tempering.Record, error) {
	record, err := tempering.NewRecord(len(r.V.Values), r.Ladders(), math.MaxInt)
	if err != nil {
		return nil, err
	}
	var v []float64
	for scan := range r.V.Scans() {
		v = r.V.AppendScan(v[:0], scan)
		record.Add(v)
	}
	return record, nil
}
