package engine

import (
	"fmt"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

const (
	recordedScans = 1 << 14 // the largest number of scans whose energies a round stores
	recordedSize  = 1 << 23 // and the largest number of energies
	chainScans    = 1 << 12 // scans for which it stores statistics of the target chains
	indexScans    = 2000    // scans for which it stores the rungs of some walkers
	indexWalkers  = 16
)

// watch collects the results of a round.
type watch struct {
	adapts        bool
	began         time.Time
	scans         int
	rungs, chains int
	record        *tempering.Record
	work          *workRecord // nil unless the rungs are noise levels
	accept        []float64   // [K], mean
	nonFinite     int
	sweeps        []float64 // milliseconds

	stats       []string // names of the statistics of the target chains: energy, then those of a state
	ofState     diagnostics.Statistics
	series      [][][]float64 // [statistic][chain][kept scan]
	every, kept int           // the distance between stored scans, and their number

	index       [][]int32
	indexEvery  int
	indexColumn int // columns whose walkers are followed
}

func (s *Sampler) newWatch(o RoundOptions) (*watch, error) {
	sp := s.t.cfg.Spec
	if o.Scans < 1 {
		return nil, fmt.Errorf("engine: round: %d scans, want at least 1", o.Scans)
	}
	w := &watch{adapts: o.Adapt, began: time.Now(), rungs: sp.Rungs, chains: sp.Chains, accept: make([]float64, sp.Rungs), indexEvery: 1,
		indexColumn: min(sp.Chains, max(1, indexWalkers/sp.Rungs)), every: 1 + sp.rows()*sp.dim()>>18, kept: 1,
		ofState: diagnostics.NewStatistics(sp.Seed, sp.dim())}
	w.stats = append([]string{"energy"}, w.ofState.Names()...)
	var err error
	if w.record, err = tempering.NewRecord(sp.Rungs, sp.Chains, min(recordedScans, max(2, recordedSize/sp.rows()))); err != nil {
		return nil, fmt.Errorf("engine: round: %w", err)
	}
	if sp.noisy() != nil {
		w.work = newWorkRecord(sp.Rungs, sp.Chains)
	}
	w.series = make([][][]float64, len(w.stats))
	for i := range w.series {
		w.series[i] = make([][]float64, sp.Chains)
	}
	return w, nil
}

// places records the rungs of some walkers, before the scan that moves them.
func (w *watch) places(e *tempering.Ensemble) {
	if w.scans%w.indexEvery != 0 {
		return
	}
	if len(w.index) == indexScans {
		w.index, w.indexEvery = everySecond(w.index), 2*w.indexEvery
		if w.scans%w.indexEvery != 0 {
			return
		}
	}
	at := make([]int32, w.rungs*w.indexColumn)
	for c := range w.indexColumn {
		e.Positions(c, at[c*w.rungs:(c+1)*w.rungs])
	}
	w.index = append(w.index, at[:min(len(at), indexWalkers)])
}

func everySecond[T any](v []T) []T {
	out := v[:0]
	for i := 0; i < len(v); i += 2 {
		out = append(out, v[i])
	}
	return slices.Clone(out)
}

// scan records the result of a scan, after its sweep was decided.
func (w *watch) scan(s *Sampler, r Result) error {
	t := s.t
	w.record.Add(r.V)
	if w.work != nil {
		w.work.add(t.scan-1, r)
	}
	for k, a := range r.Accept {
		w.accept[k] += (a - w.accept[k]) / float64(w.scans+1)
	}
	w.nonFinite += r.NonFinite
	w.sweeps = append(w.sweeps, t.swept.time.Seconds()*1000)
	still := make([]int, len(s.still))
	for row, from := range t.swept.perm {
		if int(from) == row {
			still[row] = s.still[row] + 1
		}
	}
	s.still = still
	for j, restarted := range t.swept.restarted {
		s.age[j]++
		if restarted {
			s.age[j] = 0
		}
	}
	w.scans++
	if (w.scans-1)%(w.every*w.kept) != 0 {
		return nil
	}
	return w.states(s, r)
}

// states records statistics of the target chains.
func (w *watch) states(s *Sampler, r Result) error {
	t := s.t
	if len(w.series[0][0]) == chainScans {
		w.kept *= 2
		for _, stat := range w.series {
			for c := range stat {
				stat[c] = everySecond(stat[c])
			}
		}
	}
	rows, err := t.TargetChains()
	if err != nil {
		return err
	}
	dim := t.Dim()
	if w.adapts && t.cfg.Spec.Variational {
		s.fitted.add(rows, dim)
	}
	top := (w.rungs - 1) * w.chains
	logReferences := t.logReferences(rows[:w.chains*dim])
	for c := range w.chains {
		x := rows[c*dim : (c+1)*dim]
		energy := -r.V[t.perm[top+c]] - logReferences[c]
		for i, value := range append([]float64{energy}, w.ofState.Of(x)...) {
			w.series[i][c] = append(w.series[i][c], value)
		}
	}
	return nil
}

// logReferences returns log q at a state of each ladder, [chains].
func (t *Trainer) logReferences(rows []float32) (out []float64) {
	if sp := t.cfg.Spec; sp.Reference != nil && sp.Mixture != nil && sp.Mixture.Scales != nil { // row by row, this would take longer than the scan
		return sp.Mixture.Scales.LogDensities(rows)
	}
	for x := range slices.Chunk(rows, t.Dim()) {
		out = append(out, t.logReference(len(out), x))
	}
	return out
}

// logReference is log q at a state x [dim]; gaussian is q where that is a Gaussian, which may have moved. It is 0 on the power path and
// for noise levels, where V is −E.
func (s Spec) logReference(gaussian models.Gaussian, x []float32) float64 {
	switch {
	case s.noisy() != nil:
	case s.SiteReference != nil:
		return s.SiteReference.LogProb(x)
	case s.Reference != nil && s.Mixture != nil:
		return s.Mixture.LogProb(backend.To64(x))
	case s.Reference != nil:
		return logDensity(gaussian, x)
	}
	return 0
}

func logDensity(q models.Gaussian, x []float32) float64 {
	sum := -q.LogNormaliser()
	for i, v := range x {
		z := (float64(v) - q.Mean[i]) / q.Std[i]
		sum -= float64(z*z) / 2
	}
	return sum
}

// rhat returns split R̂ of every statistic that has one.
func (w *watch) rhat() map[string]float64 { return diagnostics.RHats(w.stats, w.series) }

const overlapBins, histogramBins, curvePoints = 64, 48, 16 // points for each pair of rungs

func (w *watch) round(s *Sampler, took time.Duration) (*tempering.Round, error) {
	t := s.t
	sp, cfg := t.cfg.Spec, t.cfg.Tempering
	stats := t.Stats()
	rhat, ess := diagnostics.Compared(w.stats, w.series)
	r := &tempering.Round{Number: s.number, Kind: "measure", Scans: w.scans, Ladders: w.chains, ChainSteps: sp.Sampler.Steps,
		Path: cfg.Path, Schedule: cfg.Schedule, Explorer: sp.Sampler.Kind, Slices: sp.Sampler.Slices, Reference: cfg.Reference,
		Unadjusted: !sp.Sampler.Adjusted(), Settles: sp.Sampler.Settles(), Discrete: sp.Sampler.Discrete(), SingleMatrices: models.SingleMatrices(sp.Network),
		Betas: t.adapting.ladder.Betas(), StepSizes: t.StepSizes(), Rejections: stats.Rejections(), Accept: w.accept, TargetAccept: sp.Sampler.TargetAccept(),
		RhoV: t.Exploration(), Histograms: w.record.Histograms(histogramBins),
		Restarts: stats.Restarts, Trips: stats.Trips, TripRate: t.ensemble.TripRate(),
		RHat: rhat, ESS: ess, Up: t.ensemble.UpFraction(), Index: w.index, IndexStride: w.indexEvery,
		NonFinite: uint64(w.nonFinite) + stats.NonFinite, Seconds: took.Seconds(),
		Gradients: uint64(w.scans) * uint64(sp.explored().Gradients()),
	}
	if w.adapts {
		r.Kind = "adapt"
	}
	logZ := func() (tempering.LogZ, error) { return w.record.LogZ(r.Betas) }
	if w.work != nil {
		r.Sigmas, logZ = sp.sigmas(r.Betas), func() (tempering.LogZ, error) { return tempering.LogZAlong(w.work.pairs) }
		r.Halves = w.halves()
	} else {
		r.Overlap = w.record.Overlap(overlapBins)
	}
	if cfg.Path == "power" {
		r.Reference = ""
	}
	if slices.Max(r.StepSizes) >= sp.longest() { // step sizes at the maximum may accept more
		r.TargetAccept = 0
	}
	r.Attempts = stats.Pairs[0].Attempts
	for _, p := range stats.Pairs {
		r.Attempts = min(r.Attempts, p.Attempts)
	}
	if t.ensemble.TripScans() == 0 { // too short for a round trip
		r.TripRate = math.NaN()
	}
	for _, scans := range s.still {
		if scans > 10*w.rungs {
			r.Stuck++
		}
	}
	ages := slices.Sorted(slices.Values(s.age))
	r.MedianAge, r.P95Age = ages[len(ages)/2], ages[len(ages)*95/100]
	slices.Sort(w.sweeps)
	r.SwapP50, r.SwapP99 = w.sweeps[len(w.sweeps)/2], w.sweeps[len(w.sweeps)*99/100]
	if r.Attempts == 0 { // a round of one scan
		r.PredictedTripRate, r.TripRateBound, r.Barrier, r.RejectionSum = math.NaN(), math.NaN(), math.NaN(), math.NaN()
		return r, nil
	}
	r.PredictedTripRate = t.predictedTripRate(r.Rejections)
	r.RejectionSum = tempering.RejectionSum(r.Rejections)
	curve, err := tempering.NewCurve(r.Betas, r.Rejections, float64(r.Attempts))
	if err != nil {
		return nil, fmt.Errorf("engine: round %d: %w", r.Number, err)
	}
	r.Barrier, r.BarrierLowerBound = curve.Total(), curve.LowerBound()
	r.SuggestedRungs, r.TripRateBound = tempering.SuggestRungs(r.Barrier), tempering.TripRateBound(r.Barrier)
	for i, beta := range r.Betas {
		points := curvePoints
		if i == len(r.Betas)-1 {
			points = 1
		}
		for j := range points {
			at := beta
			if j > 0 {
				at += float64((r.Betas[i+1] - beta) * float64(j) / curvePoints)
			}
			r.LambdaAt = append(r.LambdaAt, at)
			r.LambdaDensity = append(r.LambdaDensity, curve.Density(at))
			r.LambdaBarrier = append(r.LambdaBarrier, curve.At(at))
		}
	}
	if sp.reference() != nil && sp.Sampler.Adjusted() {
		if z, err := logZ(); err == nil {
			r.LogZ = new(z.From(t.logMass()))
		} else { // only the energies are invalid; everything else is valid
			r.LogZFault = strings.TrimPrefix(err.Error(), "tempering: log Z: ")
		}
	}
	return r, nil
}

// predictedTripRate returns the rate of round trips that the rejection rates allow with this schedule.
func (t *Trainer) predictedTripRate(rejections []float64) float64 {
	switch t.cfg.Tempering.Schedule {
	case "seo":
		return tempering.PredictedTripRateSEO(rejections)
	case "windowed":
		return tempering.PredictedTripRateWindowed(rejections, t.ensemble.Window())
	}
	return tempering.PredictedTripRate(rejections)
}
