package evaluate

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/internal/compute"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file tests whether samples copy training rows. No comparison with held-out rows alone shows that, since copies have their distribution.

const codeCopies = "copies"

// Copies compares how near samples and held-out rows lie to the training rows, by Euclidean distances between scaled rows.
type Copies struct {
	// SampleDistance and HeldOutDistance are the median distances to the nearest training row.
	SampleDistance  float64 `json:"sample_distance"`
	HeldOutDistance float64 `json:"held_out_distance"`
	// Share is that of the samples which are nearer to a training row than nearly all held-out rows are, both in that distance and in its ratio
	// to that of the next row. Samples that are only too narrow have small distances too, but usual ratios.
	Share float64 `json:"share"`
	// Limit is the largest Share that may be chance.
	Limit float64 `json:"limit"`
}

// neighbours has the squared distances of a point to the nearest training row, and to the nearest of those that are farther.
type neighbours struct{ first, second float64 }

func (n neighbours) ratio() float64 { return n.first / n.second }

// see takes a further row. It ends as soon as that is known to be too far.
func (n *neighbours) see(point, row []float64) {
	squares := 0.0
	for j, v := range row {
		off := point[j] - v
		if squares += float64(off * off); squares >= n.second {
			return
		}
	}
	if squares < n.first {
		n.first, n.second = squares, n.first
	} else if squares > n.first { // A repeated row is no other neighbour.
		n.second = squares
	}
}

// findNeighbours returns the neighbours of points [n·dim] among all rows.
func findNeighbours(points []float64, rows *datasets.Dataset) []neighbours {
	const numbersInCache = 1 << 16
	dim := rows.Dim
	found := slices.Repeat([]neighbours{{math.Inf(1), math.Inf(1)}}, len(points)/dim)
	for from, step := 0, max(1, numbersInCache/dim); from < rows.N(); from += step {
		block := rows.Block(from, min(from+step, rows.N()))
		compute.Parallel(len(found), func(i int) {
			near, point := found[i], points[i*dim:(i+1)*dim]
			for row := range slices.Chunk(block, dim) {
				near.see(point, row)
			}
			found[i] = near
		})
	}
	return found
}

// compareNeighbours counts the samples that are nearer to a training row than 95 % of the held-out rows, or than all of a few.
func compareNeighbours(samples, heldOut []neighbours) *Copies {
	const (
		nearShare, confidence = 0.05, 0.999
		minShare              = 0.1 // Twice as many as of new rows.
	)
	sorted := func(of []neighbours, by func(neighbours) float64) (values []float64) {
		for _, n := range of {
			values = append(values, by(n))
		}
		slices.Sort(values)
		return values
	}
	distance := func(n neighbours) float64 { return math.Sqrt(n.first) }
	distances, ratios := sorted(heldOut, distance), sorted(heldOut, neighbours.ratio)
	rank := max(1, int(nearShare*float64(len(heldOut)+1)))
	c := &Copies{SampleDistance: sorted(samples, distance)[len(samples)/2], HeldOutDistance: distances[len(heldOut)/2]}
	for _, n := range samples {
		if distance(n) < distances[rank-1] && n.ratio() < ratios[rank-1] {
			c.Share++
		}
	}
	c.Share /= float64(len(samples))
	// The share of all new rows below an order statistic has a beta distribution, and the samples add a binomial error.
	below := distuv.Beta{Alpha: float64(rank), Beta: float64(len(heldOut) + 1 - rank)}.Quantile(confidence)
	c.Limit = max(minShare, below+significantErrors*math.Sqrt(below*(1-below)/float64(len(samples))))
	return c
}

// measureCopies sets [Evaluation.Copies] for the samples of a field or of equilibrium matching.
func (e Evaluator) measureCopies(ev *Evaluation) error {
	const (
		maxNumbers           = 1 << 28 // of the training rows, which every point is compared with
		minPoints, maxPoints = 64, 1000
		minRows              = 5
	)
	if !model.IsValidatedByLoss(e.Model) || e.Data.N() < minRows || ev.Withheld != "" {
		return nil
	}
	dim, numbers := e.Data.Dim, e.Data.N()*e.Data.Dim
	if numbers > maxNumbers {
		return fmt.Errorf("no test whether samples copy training rows: these have more than %d numbers", maxNumbers)
	}
	n := max(minPoints, min(maxPoints, 2*maxNumbers/numbers))
	heldOut := subset.Evenly(e.Test, n)
	if rows := e.Data.Validation; rows != nil {
		heldOut = rng.Evenly(slices.Concat(heldOut, subset.Evenly(rows, n)), dim, n)
	}
	if len(heldOut) < minRows*dim {
		return nil
	}
	samples := backend.To64(ev.samples.X[:min(len(ev.samples.X), n*dim)])
	found := findNeighbours(slices.Concat(samples, heldOut), e.Data)
	if c := compareNeighbours(found[:len(samples)/dim], found[len(samples)/dim:]); !math.IsInf(c.SampleDistance+c.HeldOutDistance, 0) {
		ev.Copies = c
	}
	return nil
}

// hasCopies reports whether more samples lie next to training rows than chance allows. Test rows of another distribution than these cannot tell.
func (e Evaluator) hasCopies(ev *Evaluation) bool {
	return ev.Copies != nil && ev.Copies.Share > ev.Copies.Limit && (ev.DetectionTrain == nil || e.Data.Validation != nil)
}

// describeCopies returns the finding about copies; the zero value without these.
func (e Evaluator) describeCopies(ev *Evaluation) (none advice.Finding) {
	if !e.hasCopies(ev) {
		return none
	}
	const checks = 20
	c := ev.Copies
	f := advice.Warnf(codeCopies, "the samples copy training rows: %.0f %% of them are nearer to one than nearly all held-out rows are (median distance %.2g, and %.2g for held-out rows)",
		100*c.Share, c.SampleDistance, c.HeldOutDistance)
	var r remedies
	if cfg := e.Config; cfg.Train.Patience == 0 {
		r = remedies{advice.Set("train.patience", usualPatience).Say("to keep weights that do not overfit, set {}")}
		r.when(cfg.Evaluate.Every == 0, advice.Set("evaluate.every", max(1, ev.Step/checks)).After(" and "))
	}
	return f.With("; ", append(r, advice.Say("use more rows than %d, fewer steps than %d, or smaller layers", e.Data.N(), ev.Step).After("; "))...)
}

// copiesNumber returns the share of copies as a metric.
func (ev *Evaluation) copiesNumber() Number {
	n := Number{Title: "samples next to a training row", Format: "%.3f"}
	if c := ev.Copies; c != nil {
		n.Value, n.Remark = &c.Share, fmt.Sprintf("nearer than nearly all held-out rows; up to %.2f may be chance", c.Limit)
	}
	return n
}
