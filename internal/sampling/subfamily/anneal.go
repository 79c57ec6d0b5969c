package subfamily

import (
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file measures Z of many small cells for the correction, by annealed importance sampling (Neal 2001) from each cell's profile to the
// model, and from its training rows back. All chains sweep together, which takes a tenth of the time of ladders, but gives no verdict.

const (
	annealedChains = 512 // divided by the shares of the data,
	minCellChains  = 12  // but at least so many in each cell
	// Each direction has so many sweeps, divided among the chains within these limits. With many cells, further rounds gain more than
	// longer ones, since most of the error is from modes without a cell of their own.
	annealingSweeps    = 120_000
	minSteps, maxSteps = 100, 200

	stepsPower    = 1.3 // the steps are closer near β = 1, where chains are slow
	relaxingScans = 20  // from training rows, before the way back
	insideDraws   = 200 // of a profile, for its mass in the cell
	// doubtfulRows is the number of effective rows with which a cell is only raised to half of their share, since it was fitted to them.
	doubtfulRows = 10
)

// anneal returns the cells that have rows and a reference, and chains of the model in them. Each cell must have one profile.
func (s *Subfamilies) anneal(ctx context.Context) (cells correctedCells, _ *chains, err error) {
	space, seed := s.family.space(), derive(s.seed, seedCorrection, 0)
	references := make([][]float64, s.partition.Cells())
	forward, c := chains{sites: space.Sites, seed: seed}, &chains{sites: space.Sites, seed: seed + 1}
	var logsOfRows [][]float64
	for k, share := range s.shares {
		references[k] = s.profile(k)
		n := max(minCellChains, int(annealedChains*share))
		draws, inside := s.drawInside(k, references[k], max(insideDraws, 2*n), derive(s.seed, seedPilot, k))
		if share == 0 || len(draws) < n*space.Sites {
			continue
		}
		forward.rows, c.rows = append(forward.rows, draws[:n*space.Sites]...), append(c.rows, s.drawRows(k, n, seed)...)
		logsOfRows = append(logsOfRows, slices.Repeat(references[k:k+1], n)...)
		cells = append(cells, correctedCell{rows: s.members[k], chains: n, share: share, missing: math.Log(share / inside)})
	}
	if len(cells) == 0 {
		return nil, nil, nil
	}
	confined := s.table.Confined(s.partition, nil)
	if _, err := c.run(ctx, confined, relaxingScans); err != nil {
		return nil, nil, err
	}
	steps := min(max(annealingSweeps/len(logsOfRows), minSteps), maxSteps)
	betas, sweeps := make([]float64, steps+1), confined.WithReferences(references)
	for i := range betas {
		betas[i] = 1 - math.Pow(1-float64(i)/float64(steps), stepsPower)
	}
	// work moves chains along the betas, and returns their log weights by cell.
	work := func(c chains) ([][]float64, error) {
		logP, sums := s.family.model().Energies(c.rows), make([]float64, len(logsOfRows))
		floats.Scale(-1, logP)
		for i, beta := range betas[1:] {
			for r, logs := range logsOfRows {
				sums[r] += (beta - betas[i]) * (logP[r] - sumAt(logs, space.Values, c.rows[r*c.sites:][:c.sites]))
			}
			if err := sweeps.RunTracked(c.rows, slices.Repeat([]float32{float32(beta)}, len(sums)), 1, c.seed, uint64(i), 0, logP); err != nil {
				return nil, err
			}
			if err := ctx.Err(); err != nil {
				return nil, err
			}
		}
		return cells.split(sums), nil
	}
	up, err := work(forward)
	if err != nil {
		return nil, nil, err
	}
	slices.Reverse(betas)
	down, err := work(chains{rows: slices.Clone(c.rows), sites: c.sites, seed: seed + 2})
	if err != nil {
		return nil, nil, err
	}
	for k := range cells {
		z, err := tempering.LogZAlong([]tempering.Pair{{Up: up[k : k+1], Down: down[k : k+1]}})
		if err != nil {
			return nil, nil, err
		}
		cells[k].missing -= z.Bridge
	}
	return cells, c, nil
}

// shrink raises small cells less than they lack in comparison with the typical cell. rows is the effective number of all rows.
func (cells correctedCells) shrink(rows float64) {
	typical, total := 0.0, 0.0
	for _, cell := range cells {
		typical, total = typical+cell.share*cell.missing, total+cell.share
	}
	for k := range cells {
		cell := &cells[k]
		if cell.missing -= typical / total; cell.missing > 0 {
			cell.missing = max(0, cell.missing-math.Log1p(doubtfulRows/(cell.share*rows)))
		}
	}
}

// profile returns the log frequencies of profile k, [dim].
func (s *Subfamilies) profile(k int) []float64 {
	p := s.partition
	logs := make([]float64, p.Space.Dim())
	for at := range logs {
		logs[at] = float64(p.Terms[at*len(p.Priors)+k]) / scoreUnit
	}
	for site := range slices.Chunk(logs, p.Space.Values) { // the terms are rounded
		floats.AddConst(-floats.LogSumExp(site), site)
	}
	return logs
}

// drawInside makes n draws of independent sites with these logs, and returns those in cell k, [m·sites], and their share.
func (s *Subfamilies) drawInside(k int, logs []float64, n int, seed uint64) (rows []uint8, inside float64) {
	q, cell, uniform := models.Sites{Space: s.family.space(), Logs: logs}, s.cell(k), stream(seed).Float64
	for range n {
		if row := q.Draw(uniform); cell.Holds(row) {
			rows = append(rows, row...)
		}
	}
	return rows, float64(len(rows)/q.Space.Sites) / float64(n)
}
