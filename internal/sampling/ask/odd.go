package ask

import (
	"context"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// OddCell is the cell of a row that fits the others least.
type OddCell struct {
	Cell     int     // its index; −1 if the row has no known cell, or its missing values need a ladder
	Expected float64 // its conditional mean given the others, or its likeliest value
	// Score is log p(value) − log p(value | the others), in nats: how much less likely the rest of the row makes the value. In the first
	// term a twentieth of the probability is spread widely, so that a value that is odd on its own scores high too.
	Score float64
}

// OddCells returns the odd cell of each row: the one that is most probably wrong if one is. A nil row is skipped.
func (p *Product) OddCells(ctx context.Context, rows [][]float64, seed uint64) ([]OddCell, error) {
	if lead := p.lead(); lead.Ladder != nil {
		return nil, fmt.Errorf("%s has noise levels, and so no likelihood of single clean values: want a model of tables", lead.Name)
	}
	if err := p.findSpread(ctx, seed); err != nil {
		return nil, err
	}
	out := slices.Repeat([]OddCell{{-1, math.NaN(), math.NaN()}}, len(rows))
	for from, step := 0, max(1, numbersAtOnce/(len(p.first.cells)*len(p.first.cells))); from < len(rows); from += step {
		to := min(from+step, len(rows))
		if err := p.scoreCells(ctx, rows[from:to], out[from:to], seed); err != nil {
			return nil, err
		}
	}
	without := make([][]float64, len(rows))
	for i, odd := range out {
		if odd.Cell >= 0 {
			without[i] = slices.Clone(rows[i])
			without[i][odd.Cell] = math.NaN()
		}
	}
	filled, err := p.Fill(ctx, without, FillOptions{Seed: seed})
	if err != nil {
		return nil, err
	}
	for i, odd := range out {
		if odd.Cell >= 0 {
			out[i].Expected = filled.Rows[i][odd.Cell]
		}
	}
	return out, nil
}

// scoreCells finds the cell with the highest score in each row, from the likelihood of the row with and without each cell.
func (p *Product) scoreCells(ctx context.Context, rows [][]float64, out []OddCell, seed uint64) error {
	type place struct{ row, cell int } // cell −1 is the whole row
	var places []place
	var questions [][]float64
	var asked []int
	for i, row := range rows {
		for j := -1; j < len(row) && row != nil; j++ {
			without := slices.Clone(row)
			if j >= 0 {
				without[j] = math.NaN()
			}
			if (j < 0 || !math.IsNaN(row[j])) && p.proposes(without) {
				asked, places, questions = append(asked, len(places)), append(places, place{i, j}), append(questions, without)
			}
		}
	}
	e := effort{first: 32, maxDraws: 512, ess: 12, seed: seed}
	if p.lead().Mixture == nil {
		e = effort{first: 256, maxDraws: 4096, ess: 12, seed: seed}
	}
	likelihoods, whole := make([]float64, len(places)), make([]float64, len(rows))
	if err := p.weigh(ctx, questions, asked, e, func(k int, w *weighted) { likelihoods[k] = w.logMass }); err != nil {
		return err
	}
	for k, at := range places {
		if at.cell < 0 {
			whole[at.row] = likelihoods[k]
			continue
		}
		score := likelihoods[k] + p.logAlone(rows[at.row], at.cell)
		if odd := &out[at.row]; odd.Cell < 0 || score > odd.Score {
			odd.Cell, odd.Score = at.cell, score
		}
	}
	for i := range out {
		out[i].Score -= whole[i]
	}
	return nil
}

// logAlone returns the log density of cell j of a row without the others, as [OddCell.Score] describes it.
func (p *Product) logAlone(row []float64, j int) float64 {
	const wide = 0.05
	lead := p.lead()
	c := lead.cells[slices.Index(lead.cellOf, j)]
	switch {
	case lead.discrete():
		return math.Log(lead.siteShares(c)[int(row[j])])
	case c.Values != nil && (lead.Transform == nil || row[j] < 0):
		return -math.Log(float64(len(c.Values)))
	}
	at := slices.Index(lead.cellOf, j)
	if unseen := lead.rules().UnseenOf(p.inLead(row), at); unseen != nil {
		interval := lead.rules().Columns[at].Interval()
		usual := unseen.LogMass(row[j], interval) - math.Log(interval)
		return floats.LogSumExp([]float64{math.Log(1-wide) + usual, math.Log(wide) + logWide(row[j]-unseen.Centre, unseen.Scale, 1)})
	}
	alone := slices.Repeat([]float64{math.NaN()}, len(row))
	alone[j] = row[j]
	box, logScale, _ := lead.box(lead.expand(p.inLead(alone)))
	logScale -= lead.rules().LogFactor(p.inLead(alone)) // the cell is taken from the mixture without rules
	q := lead.Mixture
	if q == nil {
		q = p.gaussian()
	}
	usual, other := 0.0, -math.Log(float64(len(c.Values)))
	if c.Values != nil {
		_, usual = p.mixture.Given(box).Resampled(rng.New(0, rng.Sample, 0, proposalStream), 32, 1)
	} else {
		usual = normals.LogMarginal(q, c.At, box.Lo[c.At], box.Hi[c.At])
		z, slope := lead.coordinate(c.At, row[j])
		other = logWide(z-p.spread.Mean[c.At], p.spread.Std[c.At], slope)
	}
	return floats.LogSumExp([]float64{math.Log(1-wide) + usual + logScale, math.Log(wide) + other})
}

// logWide returns the log density of a value under Cauchy's distribution, three standard deviations wide, in a coordinate with a slope.
func logWide(offset, std, slope float64) float64 {
	width := 3 * std
	t := offset / width
	return math.Log(math.Abs(slope) / (math.Pi * width * (1 + t*t)))
}
