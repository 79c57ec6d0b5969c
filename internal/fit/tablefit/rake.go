package tablefit

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file rakes a base: it fits a factor for each bin of each column, so that draws have the shares of the rows (iterative proportional
// fitting). Boosted trees distort these shares, since their sum is clipped where they gain most. A share is only moved to within a tolerance,
// which is maximum likelihood with an L1 penalty: exact shares would fit their noise. The factors are stored as further trees.

const (
	// In standard errors of a share: the tolerance, and the difference from which a base without trees gets factors.
	rakeTolerance, minRakedErrors = 0.5, 3
	convergedErrors               = 1.5 * rakeTolerance
	// Draws are made until their ESS is rakeDrawsPerRow times the rows, within limits.
	rakeDrawsPerRow, maxRakeDraws, maxRakeCells = 3, 800_000, 8_000_000
	maxRakeSweeps                               = 30
	// maxLogFactor limits the factor of one event, and the product of all for a base without trees.
	maxLogFactor = 2
	// rakeHeadroom raises the limit of the trees' sum, in nats. Most rows are at that limit, where a factor could only lower their likelihood.
	rakeHeadroom = 0.25
	rakeStream   = treeStream - 1
)

// raking is a fit in progress.
type raking struct {
	columns   []rakedColumn
	factors   []float64 // of each draw, before they are clipped to [low, high]
	low, high float64
	rows      float64 // the effective number
}

type rakedColumn struct {
	columns.Marginal
	bins []uint8   // of each draw
	logs []float64 // the log factor of each event
}

// rake adds the factors to the trees of a base.
func (t *table) rake(base *Base) error {
	by := base.Transform
	width := by.NumFeatures()
	if !t.Rake || t.maxTrees(width) == 0 {
		return nil
	}
	data, kept := t.features(by, t.Order, len(t.Order))
	if len(kept) < minCorrectedRows {
		return nil
	}
	ensemble := columns.Ensemble{Min: -maxLogFactor, Max: maxLogFactor}
	if by.Corrected() {
		ensemble = *by.Correction
		ensemble.Max += rakeHeadroom
	}
	r := raking{low: math.Exp(ensemble.Min), high: math.Exp(ensemble.Max), rows: t.Blocks.Effective(len(kept))}
	for j := range width {
		c := columns.MeasureMarginal(rng.Column(data, width, j), j >= len(by.Numbers))
		r.columns = append(r.columns, rakedColumn{Marginal: c, logs: make([]float64, len(c.Events))})
	}
	r.draw(base, &ensemble, rng.New(t.Seed, rng.Split, rakeStream, 0))
	if !by.Corrected() && r.largestError() < minRakedErrors {
		return nil
	}
	r.converge()
	ensemble.Trees = append(ensemble.Trees, r.trees()...)
	mean, _ := r.meanAndESS()
	ensemble.LogMean = float64(float32(math.Log(mean)))
	ensemble.Max = min(ensemble.Max, float64(float32(math.Log(max(r.low, slices.Max(r.factors))))))
	by.Correction = &ensemble
	return ensemble.Prepare(width)
}

// converge fits one column after the other, until all shares are near those of the rows.
func (r *raking) converge() {
	for sweep := 0; sweep < maxRakeSweeps && r.largestError() > convergedErrors; sweep++ {
		for _, c := range r.columns {
			r.fit(c)
		}
	}
}

// trees returns a tree for each column that has factors.
func (r *raking) trees() (all []columns.Tree) {
	for j, c := range r.columns {
		if tree := c.Tree(j, backend.Single(c.logFactors())); len(tree) > 1 || tree[0].Value != 0 {
			all = append(all, tree)
		}
	}
	return all
}

// draw makes the draws of the mixture, with their factors under the trees.
func (r *raking) draw(base *Base, ensemble *columns.Ensemble, stream *rng.Stream) {
	for range max(1, min(maxRakeDraws, maxRakeCells/len(r.columns))/normalisingDraws) {
		for row := range slices.Chunk(base.drawnFeatures(normalisingDraws, stream), len(r.columns)) {
			r.factors = append(r.factors, math.Exp(ensemble.Sum(row)))
			for j := range r.columns {
				c := &r.columns[j]
				c.bins = append(c.bins, uint8(c.Bin(row[j])))
			}
		}
		if _, ess := r.meanAndESS(); ess >= rakeDrawsPerRow*r.rows {
			return
		}
	}
	_, ess := r.meanAndESS()
	r.rows = min(r.rows, ess) // The draws resolve no finer difference.
}

func (r *raking) clipped(factor float64) float64 { return min(max(factor, r.low), r.high) }

// meanAndESS returns the mean of the clipped factors, and the ESS of the draws under them.
func (r *raking) meanAndESS() (mean, ess float64) {
	sum, squares := 0.0, 0.0
	for _, factor := range r.factors {
		w := r.clipped(factor)
		sum += w
		squares += float64(w * w)
	}
	return sum / float64(len(r.factors)), sum * sum / squares
}

// masses returns the weight of the draws in each bin of a column.
func (r *raking) masses(c rakedColumn) []float64 {
	masses := make([]float64, len(c.Thresholds)+1)
	for i, bin := range c.bins {
		masses[bin] += r.clipped(r.factors[i])
	}
	return masses
}

func shareOf(e columns.Event, masses []float64) float64 {
	return floats.Sum(masses[e.First:e.Last+1]) / floats.Sum(masses)
}

// largestError returns the largest difference between a share of the draws and that of the rows, in standard errors.
func (r *raking) largestError() (largest float64) {
	for _, c := range r.columns {
		masses := r.masses(c)
		for _, e := range c.Events {
			largest = max(largest, math.Abs(shareOf(e, masses)-e.Share)/e.StdErr(r.rows))
		}
	}
	return largest
}

// fit improves the factors of one column by coordinate descent. It ignores the clipping, which only shortens its step.
func (r *raking) fit(c rakedColumn) {
	const passes = 30
	logit := func(p float64) float64 { return math.Log(max(p, 0) / max(1-p, 0)) }
	masses, before := r.masses(c), c.logFactors()
	for range passes {
		for k, e := range c.Events {
			without, slack := logit(shareOf(e, masses))-c.logs[k], float64(rakeTolerance*e.StdErr(r.rows))
			if math.IsInf(without, 0) { // No factor helps without draws.
				continue
			}
			next := min(max(without, logit(e.Share-slack)), logit(e.Share+slack)) - without
			next = min(max(next, -maxLogFactor), maxLogFactor)
			floats.Scale(math.Exp(next-c.logs[k]), masses[e.First:e.Last+1])
			c.logs[k] = next
		}
	}
	changes := c.logFactors()
	for bin := range changes {
		changes[bin] = math.Exp(changes[bin] - before[bin])
	}
	for i, bin := range c.bins {
		r.factors[i] *= changes[bin]
	}
}

// logFactors returns that of each bin. Their mean over the rows is 0, so that the trees' sum stays in the range to which it is clipped.
func (c rakedColumn) logFactors() []float64 {
	logs := make([]float64, len(c.Thresholds)+1)
	for k, e := range c.Events {
		floats.AddConst(c.logs[k], logs[e.First:e.Last+1])
		floats.AddConst(-c.logs[k]*e.Share, logs)
	}
	return logs
}
