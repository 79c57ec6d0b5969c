package query

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// maxDrawnNumbers limits the samples of all contexts together, which take eight bytes each, and several times that on their way to a file.
const maxDrawnNumbers = 1 << 28

// Effort has the settings of all questions that integrate over y for each context.
type Effort struct {
	Seed *uint64 // nil for [sampling.Seed]
	// Scans asks for ladders with so many measured scans. With 0, quadrature or importance sampling are used where they suffice.
	Scans    int
	Progress func(done, total int) // called with the number of finished contexts; may be nil
}

// PredictRequest says what [Model.Predict] computes besides log Z(x).
type PredictRequest struct {
	Effort
	Samples int       // draws for each context
	Summary bool      // the most likely y, the mean and the standard deviation
	Levels  []float64 // probabilities of quantiles
}

// Integrals has what is known about the integral over y for each context, [n] each.
type Integrals struct {
	// LogZ is log ∫ exp(−E(y | x)) dy in the units of the data, in nats, and LogZError its error. Both are NaN for a flow.
	LogZ, LogZError []float64
	ESS             []float64      // effective sample size; +Inf for a quadrature
	Methods         map[string]int // how many contexts each method has answered
	// Unreliable says why the answers for some contexts must not be used, by their index: they are unlike all training rows, or their
	// integral is in doubt. Those without any estimate have NaN.
	Unreliable map[int]string

	extrapolated map[int]bool // those of them that are unlike all training rows
}

// Prediction describes p(y | x) for n contexts, in the units of the data. Results that were not requested are nil.
type Prediction struct {
	Integrals
	Dim       int
	Samples   []float64 // [n·Samples·Dim]
	Mode      []float64 // [n·Dim]; nil for a flow, which has no density
	Mean, Std []float64 // [n·Dim]
	Quantiles []float64 // [n·len(Levels)·Dim], of each coordinate by itself
}

// Predict answers questions about the distribution of y in each context.
func (m *Model) Predict(ctx context.Context, x *datasets.Dataset, r PredictRequest) (*Prediction, error) {
	if err := m.CheckContexts(x != nil); err != nil {
		return nil, err
	}
	n, dim := x.N(), m.Dim()
	if i := slices.IndexFunc(r.Levels, func(level float64) bool { return !(level > 0 && level < 1) }); i >= 0 {
		return nil, invalid(InvalidOption, "quantiles", "%g, want probabilities between 0 and 1, such as 0.05", r.Levels[i])
	}
	if !r.Summary && r.Levels == nil && r.Samples < 1 {
		return nil, invalid(InvalidOption, "samples", "%d, want at least 1", r.Samples)
	}
	if limit := maxDrawnNumbers / max(1, n*dim); r.Samples > limit {
		return nil, invalid(InvalidOption, "samples", "%d for each of %d contexts, want at most %d, or fewer contexts at once", r.Samples, n, limit)
	}
	hasMode := r.Summary && m.checkEnergy() == nil
	results, integrals, err := m.solve(ctx, x, r.Effort, contexts.Options{Samples: r.Samples, Moments: r.Summary, Mode: hasMode, Levels: r.Levels})
	if err != nil {
		return nil, err
	}
	parts := m.run.Parts
	gather := func(wanted bool, rows int, of func(*contexts.Result) []float64) (all []float64) {
		for i := 0; wanted && i < n; i++ {
			if results[i] == nil {
				all = append(all, nans(rows*dim)...)
			} else {
				all = append(all, of(results[i])...)
			}
		}
		return all
	}
	inUnits := parts.Contexts().PointsOfStates
	p := &Prediction{Integrals: integrals, Dim: dim}
	p.Samples = inUnits(gather(r.Samples > 0, r.Samples, func(of *contexts.Result) []float64 { return of.Samples }))
	p.Mode = inUnits(gather(hasMode, 1, func(of *contexts.Result) []float64 { return of.Mode }))
	p.Mean = gather(r.Summary, 1, func(of *contexts.Result) []float64 { return of.Mean })
	p.Quantiles = inUnits(gather(r.Levels != nil, len(r.Levels), func(of *contexts.Result) []float64 { return of.Quantiles }))
	p.Std = gather(r.Summary, 1, func(of *contexts.Result) []float64 { return of.Std })
	if parts.Table().Transform() == nil { // else the moments are those of the columns already
		p.Mean = inUnits(p.Mean)
		for i, scale := 0, parts.Constants().Data.Scale; i < len(p.Std); i++ {
			p.Std[i] /= scale[i%dim]
		}
	}
	return p, nil
}

// solve returns the result of each context for the states of the network; nil for one that cannot be used.
func (m *Model) solve(ctx context.Context, x *datasets.Dataset, effort Effort, o contexts.Options) ([]*contexts.Result, Integrals, error) {
	var none Integrals
	if effort.Scans != 0 && m.checkEnergy() != nil {
		return nil, none, invalid(InvalidOption, "", "%s is sampled by a flow, without chains: leave out %s", m.name, Option("scans"))
	}
	if effort.Scans != 0 && effort.Scans < contexts.MinScans {
		return nil, none, invalid(InvalidOption, "scans", "%d, want at least %d", effort.Scans, contexts.MinScans)
	}
	if limit, _ := experiment.FindLimit("scans"); effort.Scans > limit {
		return nil, none, invalid(InvalidOption, "scans", "%d, want at most %d", effort.Scans, limit)
	}
	usable, err := m.scaleContexts(x)
	if err != nil {
		return nil, none, err
	}
	solver, err := m.contextSolver()
	if err != nil {
		return nil, none, err
	}
	o.Seed, o.Scans, o.Ladders, o.Progress = valueOr(effort.Seed, sampling.Seed), effort.Scans, effort.Scans != 0 || solver.NeedsLadders, effort.Progress
	solved, err := solver.Solve(ctx, usable.scaled, o)
	if err != nil {
		return nil, none, err
	}
	fitted, err := m.fittedLogZs(usable.scaled)
	if err != nil {
		return nil, none, err
	}
	n, logDet := x.N(), model.ScalingLogDet(m.run.Parts.Constants())
	results := make([]*contexts.Result, n)
	in := Integrals{LogZ: nans(n), LogZError: nans(n), ESS: nans(n), Methods: map[string]int{}, Unreliable: usable.unfit, extrapolated: map[int]bool{}}
	for k, i := range usable.rows {
		r := &solved[k]
		results[i], in.LogZ[i], in.LogZError[i], in.ESS[i] = r, r.LogZ-logDet-fitted[k], r.LogZError, r.ESS
		in.Methods[r.Method]++
		if why := cmp.Or(usable.remote[i], r.Doubt); why != "" {
			in.Unreliable[i], in.extrapolated[i] = why, usable.remote[i] != ""
		}
	}
	return results, in, nil
}

// Verdict says in one line how the contexts were answered, or which of them are not reliable. first is the number of the first row.
func (in Integrals) Verdict(first int) (tempering.Status, Message) {
	rows := slices.Sorted(maps.Keys(in.Unreliable))
	if len(rows) == 0 {
		return tempering.StatusMixes, messagef("reliable: %s", contexts.DescribeMethods(in.Methods))
	}
	text := fmt.Sprintf("not reliable for %d of %d contexts, %s; row %d: %s", len(rows), len(in.LogZ), contexts.ListRows(rows, first), rows[0]+first, in.Unreliable[rows[0]])
	if math.IsNaN(in.LogZ[rows[0]]) || in.extrapolated[rows[0]] { // more scans would not help
		return tempering.StatusDoesNotMix, messagef("%s", text)
	}
	return tempering.StatusDoesNotMix, messagef("%s; do: ask for these rows with more %s, such as %d", text, Option("scans"), contexts.LongScans)
}

// scoreGiven is [Model.Score] for a conditional model. There is a context for each point, or one for all.
func (m *Model) scoreGiven(ctx context.Context, points *datasets.Dataset, r ScoreRequest) (*Scores, error) {
	x, n := r.Contexts, points.N()
	if x.N() != n && x.N() != 1 {
		return nil, invalid(WrongContext, "", "contexts: %d of them for %d rows, want one for each row, or one for all", x.N(), n)
	}
	usable, err := m.scaleContexts(x)
	if err != nil {
		return nil, err
	}
	solver, err := m.contextSolver()
	if err != nil {
		return nil, err
	}
	if normalise := m.run.Parts.Config.Model.Normalise; normalise != nil && *normalise && m.FittedLogZ() == nil && !r.LogProb {
		fmt.Fprintf(m.Notes, "the energies lack log Z(x), since no evaluation of these weights has fitted it: compare contexts by their log-probabilities, or use %s\n", SaveEvaluation.Flag())
	}
	complete := *points
	complete.Unfit = map[int]string{}
	var own []float64 // the contexts of the points that have an energy
	for i := range n {
		why := cmp.Or(points.Unfit[i], usable.unfit[i])
		if why == "" && missingIn(points, i) != nil {
			why = firstMissing(points, i)
		}
		if why != "" {
			complete.Unfit[i] = why
		} else if k, found := slices.BinarySearch(usable.rows, i); found && x.N() > 1 {
			own = append(own, usable.scaled[k*x.Dim:(k+1)*x.Dim]...)
		}
	}
	if x.N() == 1 {
		own = usable.scaled
	}
	scores, err := m.energiesGiven(ctx, solver, &complete, own, r.Gradients)
	if err != nil || !r.LogProb {
		return scores, err
	}
	distinct, of := distinctRows(x)
	found, err := m.integrateContexts(ctx, distinct, r.Effort)
	if err != nil {
		return nil, err
	}
	scores.LogProb = m.logProbs(points, scores.Energy, 0)
	scores.Integrals = &Integrals{Methods: found.Methods, Unreliable: map[int]string{}, extrapolated: map[int]bool{}}
	for i, in := 0, scores.Integrals; i < n; i++ {
		k := of[i%len(of)]
		in.LogZ, in.LogZError, in.ESS = append(in.LogZ, found.LogZ[k]), append(in.LogZError, found.LogZError[k]), append(in.ESS, found.ESS[k])
		scores.LogProb[i] -= found.LogZ[k]
		if why := cmp.Or(scores.Unfit[i], usable.remote[i%x.N()], found.Unreliable[k]); why != "" {
			in.Unreliable[i], in.extrapolated[i] = why, usable.remote[i%x.N()] != ""
		}
	}
	return scores, nil
}
