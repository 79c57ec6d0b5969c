package posterior

import (
	"maps"
	"math"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/support/subsample"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

const (
	recordedV     = 1 << 21 // values of V that a round keeps for log Z
	minKept       = 1024    // scans whose states a round keeps before it thins them
	maxCompared   = 8       // coordinates that get an R̂ and an ESS: the worst by a cheap test
	indexScans    = 1000    // for which the rungs of one ladder's walkers are kept
	histogramBins = 48
)

// draw is a state of a target chain, after a move.
type draw struct {
	y      []float64
	energy float64
	v      float64
	move   Move
}

// watch collects the scans of the fitted leg while its reference and its ladder stay.
type watch struct {
	*run
	adapts        bool
	began         time.Time
	first, before uint64 // the gradients, and the restarts of the wide leg, at the beginning
	scans         int
	vs            [][]float64 // V, [kept scan][rungs·ladders]
	vStride       int         // between the scans of vs
	divergences   uint64      // of the target rung
	accept        []float64   // sums, by rung
	outside       int         // draws of the reference
	draws         [][]draw    // [kept scan][ladder]
	stride        int         // between kept scans
	index         [][]int32
}

func (r *run) newWatch(adapts bool) (*watch, error) {
	if err := r.awaitWide(); err != nil {
		return nil, err
	}
	l := r.fitted
	l.ensemble.Reset()
	w := &watch{run: r, adapts: adapts, began: time.Now(), first: r.allGradients(), accept: make([]float64, len(l.kernels)), stride: 1, vStride: 1}
	if r.wide != nil {
		w.before = r.wide.restarts
	}
	for _, k := range l.kernels {
		k.learns = adapts
	}
	return w, nil
}

// record returns the kept values of V.
func (w *watch) record() (*tempering.Record, error) {
	record, err := tempering.NewRecord(len(w.fitted.kernels), w.fitted.ladders(), max(2, len(w.vs)))
	if err != nil {
		return nil, err
	}
	for _, v := range w.vs {
		record.Add(v)
	}
	return record, nil
}

// keepThinned appends a row to those of every stride-th scan. Beyond a limit it drops every second one, and doubles the stride.
func keepThinned[T any](rows *[]T, stride *int, row T, limit int) {
	*rows = append(*rows, row)
	if len(*rows) <= limit {
		return
	}
	half := (len(*rows) + 1) / 2
	for i := range half {
		(*rows)[i] = (*rows)[2*i]
	}
	*rows = (*rows)[:half]
	*stride *= 2
}

// scan makes a scan of the fitted leg, and as much of the wide one as is due.
func (w *watch) scan() error {
	l := w.fitted
	before := w.gradients
	v := l.explore(w.target)
	if w.err != nil {
		return w.err
	}
	if w.scans%w.vStride == 0 {
		keepThinned(&w.vs, &w.vStride, slices.Clone(v), max(2, recordedV/len(v)))
	}
	for i, c := range l.chains {
		w.accept[i/l.ladders()] += c.last.Accept
		if !c.inside() {
			w.outside++
		}
	}
	for _, c := range l.targets() {
		w.arrivals.add(c.point, c.logQ, w.logZ)
		if c.last.Diverged {
			w.divergences++
		}
	}
	if w.scans%w.stride == 0 {
		w.keepDraws(l.targets())
	}
	if !w.adapts && w.scans < indexScans {
		at := make([]int32, len(l.kernels))
		l.ensemble.Positions(0, at)
		w.index = append(w.index, at[:min(len(at), 16)])
	}
	for _, k := range l.kernels[1:] {
		if w.adapts {
			k.tune(2 / math.Sqrt(float64(4+w.scans)))
		}
	}
	if err := l.swap(v); err != nil {
		return err
	}
	w.scans++
	w.progress()
	if w.wide != nil {
		w.wide.due += w.wideWork(w.gradients - before)
	}
	if w.scans%wideBatch == 0 {
		w.advanceWide()
	}
	return nil
}

func (w *watch) keepDraws(targets []*chain) {
	row := make([]draw, len(targets))
	for i, c := range targets {
		row[i] = draw{c.y, c.energy, c.v(), c.last}
	}
	keepThinned(&w.draws, &w.stride, row, 2*max(minKept, 2*max(w.Samples, int(w.ESS))/len(row)))
}

// states returns the kept states from a share of the round on, ladder by ladder. They have no gradients.
func (w *watch) states(from float64) (out []point) {
	for i := range w.draws[0] {
		for _, row := range w.draws[int(from*float64(len(w.draws))):] {
			out = append(out, point{y: row[i].y, energy: row[i].energy})
		}
	}
	return out
}

// series returns a statistic of the kept states, [ladder][scan]. Its tails are compressed, so that it has a variance.
func (w *watch) series(of func(draw) float64) [][]float64 {
	out := make([][]float64, len(w.draws[0]))
	var some []float64
	for _, row := range subsample.Evenly(w.draws, 1, 16) {
		for _, d := range row {
			some = append(some, of(d))
		}
	}
	slices.Sort(some)
	middle, width := some[len(some)/2], max(some[len(some)*19/20]-some[len(some)/20], 1e-300)
	for i := range out {
		out[i] = make([]float64, len(w.draws))
		for k, row := range w.draws {
			v := of(row[i]) - middle
			out[i][k] = v / (width + math.Abs(v))
		}
	}
	return out
}

// disagreement is the variance of the means of the halves of chains over that of their draws, or the same for the distances from the middle.
func disagreement(chains [][]float64) (worst float64) {
	for _, f := range []func(float64) float64{func(v float64) float64 { return v }, math.Abs} {
		var means []float64
		square := 0.0
		for _, chain := range chains {
			for _, half := range [][]float64{chain[:len(chain)/2], chain[len(chain)/2:]} {
				sum := 0.0
				for _, v := range half {
					sum, square = sum+f(v), square+v*v/float64(2*len(chains)*len(half))
				}
				means = append(means, sum/float64(len(half)))
			}
		}
		mean, variance := stat.PopMeanVariance(means, nil)
		if ratio := variance / (square - mean*mean); ratio > worst {
			worst = ratio
		}
	}
	return worst
}

// compare returns R̂ and the ESS of the energy, of V, and of the coordinates on which the ladders agree least.
func (w *watch) compare() (rhat, ess map[string]float64) {
	coordinate := func(j int) func(draw) float64 { return func(d draw) float64 { return d.y[j] } }
	names := []string{"energy", "V"}
	statistics := []func(draw) float64{func(d draw) float64 { return d.energy }, func(d draw) float64 { return d.v }}
	disagreements := make([]float64, w.dim())
	threads := min(runtime.GOMAXPROCS(0), w.dim())
	concurrently(threads, func(thread int) {
		for j := thread * w.dim() / threads; j < (thread+1)*w.dim()/threads; j++ {
			disagreements[j] = disagreement(w.series(coordinate(j)))
		}
	})
	for _, j := range highest(indices(w.dim()), maxCompared, func(j int) float64 { return disagreements[j] }) {
		name := w.Names[j]
		if slices.Contains(names, name) {
			name = "parameter " + name
		}
		names, statistics = append(names, name), append(statistics, coordinate(j))
	}
	rhat, ess = map[string]float64{}, map[string]float64{}
	var merging sync.Mutex
	concurrently(threads, func(thread int) {
		from, to := thread*len(names)/threads, (thread+1)*len(names)/threads
		var series [][][]float64
		for _, statistic := range statistics[from:to] {
			series = append(series, w.series(statistic))
		}
		ownRHat, ownESS := diagnostics.Compared(names[from:to], series)
		merging.Lock()
		defer merging.Unlock()
		maps.Copy(rhat, ownRHat)
		maps.Copy(ess, ownESS)
	})
	return rhat, ess
}

// curve returns the barrier along the ladder. Draws of the reference that are outside of the support do not count, since no rung helps them.
func (w *watch) curve() (*tempering.Curve, error) {
	stats := w.fitted.ensemble.Stats()
	rejections := stats.Rejections()
	if inside := 1 - float64(w.outside)/float64(w.scans*w.fitted.ladders()); inside > 0 {
		rejections[0] = max(0, 1-(1-rejections[0])/inside)
	}
	return tempering.NewCurve(w.fitted.betas(), rejections, float64(stats.Attempts()))
}

// round summarises the scans so far, of which there must be at least two.
func (w *watch) round() (*tempering.Round, error) {
	w.advanceWide()
	l, nan := w.fitted, math.NaN()
	stats, rungs := l.ensemble.Stats(), len(l.kernels)
	curve, err := w.curve()
	if err != nil {
		return nil, err
	}
	r := &tempering.Round{Number: len(w.rounds) + 1, Kind: "adapt", Scans: w.scans, Ladders: l.ladders(), ChainSteps: 1, Path: "linear", Schedule: "deo",
		Explorer: "hmc", Reference: tempering.MixtureReference, Flags: true, Betas: l.betas(), Rejections: stats.Rejections(), Attempts: stats.Attempts(),
		Accept: floats.ScaleTo(make([]float64, rungs), 1/float64(w.scans*l.ladders()), w.accept), RhoV: slices.Repeat([]float64{nan}, rungs),
		Restarts: stats.Restarts, Trips: stats.Trips, TripRate: l.ensemble.TripRate(), Up: l.ensemble.UpFraction(), Index: w.index, IndexStride: 1,
		Barrier: curve.Total(), BarrierLowerBound: curve.LowerBound(), SuggestedRungs: tempering.SuggestRungs(curve.Total()),
		TripRateBound: tempering.TripRateBound(curve.Total()), Seconds: time.Since(w.began).Seconds(), SwapP50: nan, SwapP99: nan, Gradients: w.allGradients() - w.first,
		Divergences: w.divergences}
	if w.blackBox {
		r.Explorer, r.ChainSteps = "pcn", l.localMoves
	}
	r.Accept[0], r.PredictedTripRate, r.RejectionSum = 1, tempering.PredictedTripRate(r.Rejections), tempering.RejectionSum(r.Rejections)
	for _, k := range l.kernels {
		r.StepSizes = append(r.StepSizes, k.step)
	}
	r.RHat, r.ESS = w.compare()
	record, err := w.record()
	if err != nil {
		return nil, err
	}
	if z, err := record.LogZ(r.Betas); err == nil {
		r.LogZ = &z
	} else {
		r.LogZFault = strings.TrimPrefix(err.Error(), "tempering: log Z: ")
	}
	modes, _ := w.modes()
	least := w.logMass() + math.Log(10*noMass)
	r.Search = &tempering.Search{Region: w.region(), Modes: modes, CutShort: w.cutShort,
		Ridges: slices.ContainsFunc(w.places, func(p *place) bool { return !p.isolated && p.logMass > least })}
	if err := w.awaitWide(); err != nil {
		return nil, err
	}
	if w.wide != nil {
		r.Search.Arrivals = w.wide.restarts - w.before
	}
	if !w.adapts {
		r.Kind = "measure"
	}
	return r, nil
}

// illustrate adds what only the figures of a round need.
func (w *watch) illustrate(r *tempering.Round) error {
	curve, err := w.curve()
	if err != nil {
		return err
	}
	record, err := w.record()
	if err != nil {
		return err
	}
	r.Overlap, r.Histograms = record.Overlap(64), record.Histograms(histogramBins)
	for k, beta := range r.Betas[1:] {
		r.LambdaAt = append(r.LambdaAt, floats.Span(make([]float64, 17), r.Betas[k], beta)[min(k, 1):]...)
	}
	for _, beta := range r.LambdaAt {
		r.LambdaDensity, r.LambdaBarrier = append(r.LambdaDensity, curve.Density(beta)), append(r.LambdaBarrier, curve.At(beta))
	}
	return nil
}
