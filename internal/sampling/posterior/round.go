package posterior

import (
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute"
	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

const (
	maxRecordedV  = 1 << 21 // values of V that a round keeps for log Z
	minKept       = 1024    // scans whose states a round keeps before it thins them
	maxCompared   = 8       // coordinates that get an R̂ and an ESS: the worst by a cheap test
	maxIndexScans = 1000    // for which the rungs of one ladder's walkers are kept
)

// draw is a state of a target chain, after a move.
type draw struct {
	point // without its gradient
	v     float64
	move  Move
}

// openRound collects the scans of the fitted leg while its reference and its ladder stay.
type openRound struct {
	*run
	// recorder has V, the restarts, and the walkers of the first ladder.
	recorder *ladder.Recorder
	// draws has the target chains of the kept scans, [ladder] each.
	draws mixing.Series[[]draw]
	// adapts says that the steps of the kernels are tuned.
	adapts bool
	// began is when the round would have begun if it had never been interrupted.
	began time.Time
	// gradientsBefore and arrivalsBefore are the gradients of the run and the restarts of the wide leg at that time.
	gradientsBefore, arrivalsBefore uint64
	// divergences counts the divergent trajectories of the target rung.
	divergences uint64
	// accept has the sum of the acceptance probabilities of all moves on each rung.
	accept []float64
	// outside counts the draws of the reference that were outside of the support.
	outside int
}

// newRound returns a round of the fitted leg without scans.
func (r *run) newRound(adapts bool) *openRound {
	l := r.fitted
	w := &openRound{run: r, adapts: adapts, began: runclock.Now(), accept: make([]float64, len(l.kernels))}
	w.recorder = ladder.NewRecorder(ladder.Options{Rungs: len(l.kernels), Ladders: l.ladders(),
		V: mixing.Thinning{Limit: max(2, maxRecordedV/len(l.chains)), Stride: 1}, Walkers: mixing.Thinning{Limit: maxIndexScans, Stride: 1}})
	w.draws.Thinning = mixing.Thinning{Limit: 2 * max(minKept, 2*max(r.Samples, int(r.ESS))/l.ladders()), Stride: 1}
	return w
}

// beginRound resets the statistics of the fitted leg, and returns its next round.
func (r *run) beginRound(adapts bool) (*openRound, error) {
	if err := r.awaitWide(); err != nil {
		return nil, err
	}
	r.fitted.ensemble.Reset()
	w := r.newRound(adapts)
	w.gradientsBefore = r.allGradients()
	if r.wide != nil {
		w.arrivalsBefore = r.wide.restarts
	}
	for _, k := range r.fitted.kernels {
		k.learns = adapts
	}
	return w, nil
}

// scans returns the number of scans so far.
func (w *openRound) scans() int { return w.recorder.Scans }

// scan makes a scan of the fitted leg, and as much of the wide one as is due.
func (w *openRound) scan() (err error) {
	l := w.fitted
	before := w.gradients
	scan := ladder.Scan{V: l.explore(w.target)}
	if w.err != nil {
		return w.err
	}
	for i, c := range l.chains {
		w.accept[i/l.ladders()] += c.last.Accept
		if !c.inside() {
			w.outside++
		}
	}
	if !w.movesByValues() {
		w.keepDraws()
	}
	if w.adapts {
		for _, k := range l.kernels[1:] {
			k.tune(2 / math.Sqrt(float64(4+w.scans())))
		}
	} else if w.scans() < maxIndexScans {
		scan.Walkers = ladder.Positions(l.ensemble, 1)
	}
	if scan.Restarted, err = l.swap(scan.V); err != nil {
		return err
	}
	if w.movesByValues() { // the swap is the move of an even scan, so before it most states would be those of the last scan
		w.keepDraws()
	}
	w.recorder.Add(scan)
	if w.made++; w.Scan != nil {
		w.Scan(w.made, max(w.made, w.expectedScans))
	}
	if w.wide != nil {
		w.wide.due += w.wideWork(w.gradients - before)
	}
	if w.scans()%wideBatch == 0 {
		w.advanceWide()
	}
	return nil
}

// keepDraws records the states of the target chains in the current scan.
func (w *openRound) keepDraws() {
	l := w.fitted
	draws := make([]draw, l.ladders())
	for i, c := range l.targets() {
		draws[i] = draw{point{y: c.y, energy: c.energy}, c.v(), c.last}
		w.arrivals.add(c.point, c.logQ, w.logZ)
		if c.last.Diverged {
			w.divergences++
		}
	}
	w.draws.Add(w.scans(), draws)
}

// states returns the kept states from a share of the round on, ladder by ladder. They have no gradients.
func (w *openRound) states(from float64) (out []point) {
	for i := range w.draws.Kept[0] {
		for _, row := range w.draws.Kept[int(from*float64(len(w.draws.Kept))):] {
			out = append(out, row[i].point)
		}
	}
	return out
}

// series returns a statistic of the kept states, [ladder][scan]. Its tails are compressed, so that it has a variance.
func (w *openRound) series(of func(draw) float64) [][]float64 {
	out := make([][]float64, len(w.draws.Kept[0]))
	var some []float64
	for _, row := range rng.Evenly(w.draws.Kept, 1, 16) {
		for _, d := range row {
			some = append(some, of(d))
		}
	}
	slices.Sort(some)
	middle, width := some[len(some)/2], max(some[len(some)*19/20]-some[len(some)/20], 1e-300)
	for i := range out {
		out[i] = make([]float64, len(w.draws.Kept))
		for k, row := range w.draws.Kept {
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
func (w *openRound) compare() (rhat, ess map[string]float64) {
	coordinate := func(j int) func(draw) float64 { return func(d draw) float64 { return d.y[j] } }
	names := []string{"energy", "V"}
	statistics := []func(draw) float64{func(d draw) float64 { return d.energy }, func(d draw) float64 { return d.v }}
	disagreements := make([]float64, w.dim())
	compute.Parallel(w.dim(), func(j int) { disagreements[j] = disagreement(w.series(coordinate(j))) })
	for _, j := range highest(rng.Indices(w.dim()), maxCompared, func(j int) float64 { return disagreements[j] }) {
		name := w.Names[j]
		if slices.Contains(names, name) {
			name = "parameter " + name
		}
		names, statistics = append(names, name), append(statistics, coordinate(j))
	}
	rhat, ess = map[string]float64{}, map[string]float64{}
	var merging sync.Mutex
	compute.Parallel(len(names), func(i int) {
		ownRHat, ownESS := diagnostics.Compared(names[i:i+1], [][][]float64{w.series(statistics[i])})
		merging.Lock()
		defer merging.Unlock()
		maps.Copy(rhat, ownRHat)
		maps.Copy(ess, ownESS)
	})
	return rhat, ess
}

// curve returns the barrier along the ladder. Draws of the reference that are outside of the support do not count, since no rung helps them.
func (w *openRound) curve() (*tempering.Curve, error) {
	stats := w.fitted.ensemble.Stats()
	rejections := stats.Rejections()
	if inside := 1 - float64(w.outside)/float64(w.scans()*w.fitted.ladders()); inside > 0 {
		rejections[0] = max(0, 1-(1-rejections[0])/inside)
	}
	return tempering.NewCurve(w.fitted.betas(), rejections, float64(stats.Attempts()))
}

// round summarises the scans so far, of which there must be at least two.
func (w *openRound) round() (*tempering.Round, error) {
	w.advanceWide()
	l, nan := w.fitted, math.NaN()
	stats, rungs := l.ensemble.Stats(), len(l.kernels)
	curve, err := w.curve()
	if err != nil {
		return nil, err
	}
	summary := ladder.Summary{Adapts: w.adapts, Path: "linear", Schedule: "deo", Reference: tempering.MixtureReference, Explorer: "hmc", ChainSteps: 1,
		Betas: l.betas(), Accept: floats.ScaleTo(make([]float64, rungs), 1/float64(w.scans()*l.ladders()), w.accept),
		Rejections: stats.Rejections(), Attempts: stats.Attempts(), Curve: curve}
	summary.Accept[0] = 1
	if w.movesByValues() {
		summary.Explorer, summary.ChainSteps = "pcn", l.localMoves
	}
	for _, k := range l.kernels {
		summary.StepSizes = append(summary.StepSizes, k.step)
	}
	r := w.recorder.Round(summary)
	r.Number, r.Flags, r.Divergences = len(w.rounds)+1, true, w.divergences
	r.Trips, r.TripRate, r.Up = stats.Trips, l.ensemble.TripRate(), l.ensemble.UpFraction()
	r.Seconds, r.Gradients = runclock.Since(w.began).Seconds(), w.allGradients()-w.gradientsBefore
	r.RhoV, r.SwapP50, r.SwapP99 = slices.Repeat([]float64{nan}, rungs), nan, nan
	r.RHat, r.ESS = w.compare()
	modes, _ := w.modes()
	minLogMass := w.logMass() + math.Log(10*noMass)
	r.Search = &tempering.Search{Region: w.region(), Modes: modes, Basin: w.smallestBasin(), CutShort: w.cutShort,
		Ridges: slices.ContainsFunc(w.places, func(p *place) bool { return !p.isolated && p.logMass > minLogMass })}
	if err := w.awaitWide(); err != nil {
		return nil, err
	}
	if w.wide != nil {
		r.Search.Arrivals = w.wide.restarts - w.arrivalsBefore
	}
	return r, nil
}

// illustrate adds what only the figures of a round need.
func (w *openRound) illustrate(r *tempering.Round) error {
	curve, err := w.curve()
	if err != nil {
		return err
	}
	var grid []float64
	for k, beta := range r.Betas[1:] {
		grid = append(grid, floats.Span(make([]float64, 17), r.Betas[k], beta)[min(k, 1):]...)
	}
	return w.recorder.Illustrate(r, curve, grid)
}
