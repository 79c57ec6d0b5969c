package evaluate

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file compares the shares and quantiles of each column in the samples of a table with those of its training rows. A classifier hardly
// notices a share of 27 % in place of 22 %, but it is the first thing that people compute.

// A difference counts if it is certain, also as the largest of some hundred, and large enough to matter.
const minMarginalErrors, minMarginalDifference = 4, 0.01

// MarginalDifference is the most certain difference between the samples and the training rows in a column.
type MarginalDifference struct {
	Column  string  `json:"column"`
	Event   string  `json:"event"`   // such as "= US" or "≤ 15"
	Samples float64 `json:"samples"` // the share of the event among their known cells
	Data    float64 `json:"data"`
	Errors  float64 `json:"errors"` // the size of the difference in standard errors
}

// knownCells has the cells of a column that are not empty.
type knownCells struct {
	values []float64
	blocks *dependence.Blocks
}

// compareMarginals sets Marginals for the default model of tables.
func (e Evaluator) compareMarginals(ev *Evaluation) {
	if e.Kind() != model.Table || e.Table().Transform() == nil || e.Data.N() == 0 || ev.samples.Labels != nil {
		return
	}
	s, dim := ev.samples, e.Data.Dim
	in := detectionInput{columns: (&ask.Model{Data: e.Data}).Cells()}
	features, n := e.detectionFeatures(in), len(s.X)/dim
	rows := subset.Random(e.Data.N(), e.Data.Weights, min(model.MaxEncodedRows, subset.MaxBlock/dim), e.Config.Seed)
	var data, samples [][]float64
	var gaps [][]bool
	for _, i := range rows {
		data, gaps = append(data, features(e.Data.Row(i), nil)), append(gaps, gapsOf(e.Data.Gaps, i))
	}
	chains := &dependence.Blocks{ESS: float64(n)}
	for i := range n {
		samples = append(samples, features(backend.To64(s.X[i*dim:][:dim]), nil))
		chains.Of = append(chains.Of, sampleGroup(i, n, s.Chains))
	}
	empty := e.SampleWriter().EmptyCells(s)
	for k, c := range in.columns {
		known := func(of [][]float64, gaps [][]bool, blocks *dependence.Blocks) knownCells {
			kept := slices.DeleteFunc(rng.Indices(len(of)), func(i int) bool { return gapsOf(gaps, i) != nil && gaps[i][c.At] })
			cells := knownCells{blocks: blocks.Thinned(kept)}
			for _, i := range kept {
				cells.values = append(cells.values, of[i][k])
			}
			return cells
		}
		if d := e.largestDifference(c, known(data, gaps, subset.BlocksOf(e.Data, rows)), known(samples, empty, chains)); d.Errors > minMarginalErrors {
			ev.Marginals = append(ev.Marginals, d)
		}
	}
	slices.SortStableFunc(ev.Marginals, func(a, b MarginalDifference) int { return cmp.Compare(b.Errors, a.Errors) })
}

// largestDifference returns the most certain of the differences that matter; it has no errors if there is none.
func (e Evaluator) largestDifference(c ask.Cell, data, samples knownCells) (largest MarginalDifference) {
	if len(data.values) == 0 || len(samples.values) == 0 {
		return largest
	}
	column := columns.MeasureMarginal(data.values, c.Values != nil)
	for _, event := range column.Events {
		hits := make([]float64, len(samples.values))
		for i, v := range samples.values {
			if bin := column.Bin(v); bin >= event.First && bin <= event.Last {
				hits[i] = 1
			}
		}
		share := stat.Mean(hits, nil)
		// The larger of the two variances keeps a few samples of a rare event from counting as certain.
		variance := max(event.Share*(1-event.Share), share*(1-share))
		inverseRows := 1/data.blocks.Effective(len(data.values)) + math.Pow(samples.blocks.Inflation(hits, nil), 2)/float64(len(hits))
		difference := math.Abs(share - event.Share)
		errors := difference / math.Sqrt(variance*inverseRows)
		if difference < minMarginalDifference || errors <= largest.Errors {
			continue
		}
		largest = MarginalDifference{Column: c.Name, Samples: share, Data: event.Share, Errors: errors}
		if column.IsCategory {
			largest.Event = "= " + c.Values[event.First]
		} else {
			largest.Event = "≤ " + e.highestCell(c.Name, data.values, column.Thresholds[event.Last])
		}
	}
	return largest
}

// highestCell returns the highest of a column's values up to a threshold, as text.
func (e Evaluator) highestCell(column string, values []float64, threshold float64) string {
	highest := slices.Max(slices.DeleteFunc(slices.Clone(values), func(v float64) bool { return v > threshold }))
	if format, isTime := e.Data.Times[column]; isTime {
		return format.Text(highest)
	}
	return fmt.Sprintf("%.6g", highest)
}

// wrongMarginals returns a sentence that names the columns of Marginals; the zero value if there are none.
func (e Evaluator) wrongMarginals(ev *Evaluation) (none advice.Finding) {
	const maxNamed = 4
	var parts []string
	for _, d := range ev.Marginals[:min(maxNamed, len(ev.Marginals))] {
		parts = append(parts, fmt.Sprintf("%s %s in %.1f %% instead of %.1f %%", d.Column, d.Event, 100*d.Samples, 100*d.Data))
	}
	if parts == nil {
		return none
	}
	if others := len(ev.Marginals) - maxNamed; others > 0 {
		parts = append(parts, fmt.Sprintf("%d more in evaluation.json", others))
	}
	f := advice.Warnf("marginals", "columns of the samples differ from the training rows: %s", strings.Join(parts, ", "))
	if rake := e.Config.Model.Rake; rake == nil || !*rake || !e.Table().Transform().Corrected() {
		return f.With("; train a new run with ", advice.Set("model.trees", 200), advice.Set("model.rake", true).After(" and "))
	}
	return f.With("; ", advice.Say("take such shares from the data"))
}
