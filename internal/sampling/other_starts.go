package sampling

import (
	"context"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Settings for comparing ladders from other starting points with those of a round.
const (
	minComparedLadders = 4  // smallest number of ladders, since half of them are moved
	firstComparedRound = 32 // scans before the first comparison; each further one takes twice as many
	numMinima          = 4  // number of lowest minima used as starting points
	searchPaths        = 16 // descents from each kind of start
	searchRadius       = 20 // range of the search, in standard deviations of the reference, since some energies decrease forever
)

// dispersedStarts provides other starting points for chains than those that a ladder finds (Gelman and Rubin 1992).
type dispersedStarts struct {
	// rows returns training rows, see [CheckedFrom]. It is nil for an energy.
	rows func() []float32
	// modes has those that a search has found, [n·dim]. It is nil for a trained model.
	modes []float32
	// first says that the comparison comes before the measured round, see [CheckedFromAlignment].
	first bool
}

// CheckedFrom returns options that also check whether chains from other starting points agree with the ladder. rows returns states [n·dim]
// of the training data, or nil if they are not available.
func CheckedFrom(o TemperOptions, rows func() []float32) TemperOptions {
	o.starts = &dispersedStarts{rows: rows}
	return o
}

// CheckedFromAlignment is [CheckedFrom] with the comparison before the measured round. It can then be short, since the R̂ of that round is one
// of overdispersed starts (Gelman and Rubin 1992) and shows what the comparison has missed.
func CheckedFromAlignment(o TemperOptions, rows func() []float32) TemperOptions {
	o.starts = &dispersedStarts{rows: rows, first: true}
	return o
}

// disperse sets the target chains of half of the ladders to other starting points; nil if there are none. z may be nil.
func (t *temperer) disperse(ctx context.Context, z *tempering.LogZ) (*tempering.Elsewhere, error) {
	s, ladders, dim := t.sampler, t.cfg.Spec.Chains, t.sampler.Dim()
	if ladders < minComparedLadders {
		return nil, nil
	}
	states, err := s.Chains()
	if err != nil {
		return nil, err
	}
	target := states[len(states)-ladders*dim:]
	places, name, err := t.startingPoints(ctx, target, z)
	if err != nil || len(places) == 0 {
		return nil, err
	}
	out := &tempering.Elsewhere{Places: name, Ladders: ladders / 2, Apart: true}
	for j := range out.Ladders {
		at := j % (len(places) / dim) * dim
		copy(target[(2*j+1)*dim:(2*j+2)*dim], places[at:at+dim])
	}
	return out, s.StartAt(t.theta, s.Adapted(), states)
}

// compareBefore is compare for [CheckedFromAlignment], within about half as many scans as will be measured. It returns nil for other options,
// and if these scans are too few.
func (t *temperer) compareBefore(ctx context.Context) (*tempering.Elsewhere, error) {
	const scans = 64
	if t.starts == nil || !t.starts.first || t.Scans < 4*scans {
		return nil, nil
	}
	out, err := t.disperse(ctx, nil)
	if err != nil || out == nil {
		return nil, err
	}
	out.Places = tempering.FromAlignment
	for out.Apart && out.Scans+scans <= t.Scans/2 {
		t.comparingScans += scans
		r, err := t.round(ctx, t.comparing(), engine.RoundOptions{Scans: scans})
		if err != nil {
			return nil, err
		}
		extendComparison(out, r)
	}
	return out, nil
}

// extendComparison adds a further round to the result of compareBefore, unless its chains have met already.
func extendComparison(e *tempering.Elsewhere, r *tempering.Round) {
	const apart = 1.15 // one of eight chains that stays apart gives a rank-normalised R̂ of about 1.2
	if !e.Apart {
		return
	}
	e.Scans += r.Scans
	e.Statistic, e.RHat, _ = r.Forgets(r)
	e.Apart = e.RHat > apart
}

// compareAfter completes the measured round by the comparison with other starting points. before is the result of compareBefore.
func (t *temperer) compareAfter(ctx context.Context, r *tempering.Round, before *tempering.Elsewhere) (err error) {
	if before != nil {
		extendComparison(before, r)
		r.Elsewhere = before
	} else if t.out.Ended != "interrupted" {
		r.Elsewhere, err = t.saver.compare(r, func() (*tempering.Elsewhere, error) { return t.compare(ctx, r) })
		if ctx.Err() != nil { // Everything else is complete.
			t.out.Ended, err = "interrupted", nil
		}
	}
	return err
}

// compare moves the target chains of half of the ladders to other starting points, and reports whether they still agree with the round. A
// ladder of temperatures can miss a narrow mode with most of the mass while all its figures look good, or while some ladders found the mode
// by chance and kept it. The comparison ends as soon as the ladders agree. Afterwards the sampler has different states.
func (t *temperer) compare(ctx context.Context, r *tempering.Round) (*tempering.Elsewhere, error) {
	if t.starts == nil || !r.Comparable() {
		return nil, nil
	}
	out, err := t.disperse(ctx, r.LogZ)
	if err != nil || out == nil {
		return nil, err
	}
	for scans := range ladder.Rounds(firstComparedRound, r.Scans) {
		next, err := t.sampler.Round(ladder.WithOutlook(ctx, t.comparing()), engine.RoundOptions{Scans: scans})
		if err != nil {
			return nil, err
		}
		statistic, rhat, forgets := r.Forgets(next)
		out.Scans, out.Statistic, out.RHat, out.Apart = out.Scans+scans, statistic, rhat, !forgets
		if forgets {
			break
		}
	}
	return out, nil
}

// startingPoints returns starting points [n·dim] for half of the ladders. Training rows cover the modes of a trained distribution. Without rows, or
// if they are outside of the distribution, it searches for minima of the energy.
func (t *temperer) startingPoints(ctx context.Context, target []float32, z *tempering.LogZ) ([]float32, string, error) {
	o, s, cfg := t.starts, t.sampler, t.cfg
	if o.modes != nil {
		return o.modes, tempering.FromSearch, nil
	}
	reached, err := s.Energies(target)
	if err != nil {
		return nil, "", err
	}
	var rows []float32
	if o.rows != nil {
		rows = o.rows()
	}
	if len(rows) > 0 {
		energy, err := s.Energies(rows)
		if err != nil {
			return nil, "", err
		}
		if stats.Median(energy) <= slices.Max(reached) {
			return farAndNear(rows, target, s.Dim(), cfg.Spec.Chains/2, cfg.Spec.Seed), tempering.FromData, nil
		}
	}
	mixture, _ := cfg.Spec.Initial().(*models.NormalMixture)
	if cfg.Spec.Space.Discrete() || mixture != nil && mixture.Defensive == 0 || cfg.Tempering.Path == tempering.PathNoise {
		return nil, "", nil
	}
	minima, err := searchMinima(ctx, t.backend, cfg.Spec, t.theta, target, z)
	return minima, tempering.FromSearch, err
}

// farAndNear selects n rows, alternating between a row far from all states, which may belong to a missed mode, and a random one.
func farAndNear(rows, states []float32, dim, n int, seed uint64) []float32 {
	distance := make([]float64, len(rows)/dim)
	for i := range distance {
		distance[i] = math.Inf(1)
		for at := 0; at < len(states); at += dim {
			distance[i] = min(distance[i], SquaredDistance(rows[i*dim:(i+1)*dim], states[at:at+dim]))
		}
	}
	order := rng.Descending(distance)
	z := rng.New(seed, rng.InitChains, 1<<34, 0)
	out := make([]float32, 0, n*dim)
	for j := range n {
		i := order[j/2%len(order)]
		if j%2 == 1 {
			i = z.IntN(len(order))
		}
		out = append(out, rows[i*dim:(i+1)*dim]...)
	}
	return out
}

func SquaredDistance[T float32 | float64](a, b []T) (sum float64) {
	for i, v := range a {
		sum += float64(v-b[i]) * float64(v-b[i])
	}
	return sum
}

// searchMinima searches for the lowest minima of the energy. Descents start from the reference, and from the states of the chains mirrored
// at the mean of the reference: with two modes, the mean is between them. Places without mass do not count: chains would stay there, and the
// ladder would rightly miss them. z may be nil.
func searchMinima(ctx context.Context, b *backend.Backend, sp engine.Spec, theta, states []float32, z *tempering.LogZ) ([]float32, error) {
	e, dim := sp.Energy(), sp.Network.Dim()
	q := sp.Gaussian()
	if q == nil {
		q = &models.Gaussian{Mean: make([]float64, dim), Std: slices.Repeat([]float64{1}, dim)}
	}
	found, mean := backend.To64(states), make([]float64, dim)
	n := len(found) / dim
	for i, v := range found {
		mean[i%dim] += v / float64(n)
	}
	at, err := engine.NewEvaluator(b, e, theta, 2*searchPaths)
	if err != nil {
		return nil, err
	}
	defer at.Close()
	var starts []float64
	normal := rng.New(sp.Seed, rng.InitChains, 1<<35, 0)
	for i := range searchPaths {
		from, far := found[i*n/searchPaths*dim:], 1.0
		if i < 4 { // at half, equal, double and fourfold distance on the other side
			from, far = mean, math.Exp2(float64(i-1))
		}
		for j := range dim {
			starts = append(starts, q.Mean[j]-far*(from[j]-q.Mean[j]))
		}
		for j := range dim {
			starts = append(starts, q.Mean[j]+q.Std[j]*normal.Normal())
		}
	}
	within := func(ctx context.Context, x []float64) (energy, gradient []float64, err error) {
		energy, gradient, err = at.At(ctx, x)
		for i, v := range x {
			if err == nil && math.Abs(v-q.Mean[i%dim]) > searchRadius*q.Std[i%dim] {
				energy[i/dim] = math.Inf(1)
			}
		}
		return energy, gradient, err
	}
	logZ := math.Inf(-1)
	if z != nil && !math.IsNaN(z.Bridge) {
		logZ = z.Bridge
	}
	modes, err := posterior.ModesFrom(ctx, within, dim, starts, logZ, numMinima, sp.Seed)
	minima := backend.To32(modes)
	sp.Domain.Fold(minima)
	return minima, err
}
