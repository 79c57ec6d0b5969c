package main

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
)

// This file has what energies takes from conditional distributions: rows with gaps, products, odd cells and classes.

// score returns the energies of the points, and what else the request wants to know about each.
func (r *energiesRequest) score(cmd call, s *source, points *datasets.Dataset) (*evaluation.Scores, error) {
	whole := *points
	whole.Unfit = map[int]string{}
	maps.Copy(whole.Unfit, points.Unfit)
	var later []int // the rows whose energy needs the product
	for i := range points.N() {
		if points.Unfit[i] == "" && (r.product.asked() || points.Gaps != nil && points.Gaps[i] != nil) {
			later, whole.Unfit[i] = append(later, i), firstGap(points, i)
		}
	}
	got := &evaluation.Scores{Names: points.Names, Unfit: whole.Unfit}
	got.Dim, got.Energy = points.Dim, slices.Repeat([]float64{math.NaN()}, points.N())
	if r.scores {
		got.Score = slices.Repeat([]float64{math.NaN()}, points.N()*points.Dim)
	}
	if r.outliers {
		got.Outlier = slices.Clone(got.Energy)
	}
	if len(whole.Unfit) < points.N() || later == nil {
		var err error
		if got, err = r.ofWholeRows(cmd, s, &whole); err != nil {
			return nil, err
		}
	}
	if later == nil && !r.oddCells && !r.classes {
		return got, r.addOutlierScores(cmd, s, points, nil, got)
	}
	m, err := s.model()
	if err != nil && (r.oddCells || r.classes || r.product.asked() || len(whole.Unfit) == points.N()) {
		return nil, usageError{err}
	} else if err != nil { // without a density, rows with gaps have no energy
		return got, r.addOutlierScores(cmd, s, points, nil, got)
	}
	product, err := r.product.product(cmd, s.device, m)
	if err != nil {
		return nil, err
	}
	defer product.Close()
	rows, err := rowsOf(m, r.points, points)
	if err != nil {
		return nil, err
	}
	if err := addEnergies(cmd, product, rows, later, got); err != nil {
		return nil, err
	}
	complete := func(some []int) ([]float64, error) {
		asked := make([][]float64, len(some))
		for k, i := range some {
			asked[k] = rows[i]
		}
		filled, err := product.Fill(cmd.Context(), asked, ask.FillOptions{Draws: outlierDraws})
		if err != nil {
			return nil, err
		}
		return m.Numbers(slices.Concat(filled.Draws...)), nil
	}
	if err := r.addOutlierScores(cmd, s, points, complete, got); err != nil {
		return nil, err
	}
	if r.oddCells {
		if err := addOddCells(cmd, product, rows, got); err != nil {
			return nil, fmt.Errorf("--odd-cells: %w", err)
		}
	}
	if r.classes {
		if err := addClasses(cmd, s, m, rows, got); err != nil {
			return nil, fmt.Errorf("--classes: %w", err)
		}
	}
	return got, nil
}

// firstGap names the first gap of row i.
func firstGap(points *datasets.Dataset, i int) string {
	if points.Gaps == nil || points.Gaps[i] == nil {
		return "not evaluated"
	}
	j := slices.Index(points.Gaps[i], true)
	if len(points.Columns) == points.Dim {
		return "no value in column " + points.Columns[j]
	}
	return fmt.Sprintf("number %d is NaN", j+1)
}

// outlierDraws is the number of completions of a row with gaps.
const outlierDraws = 8

// addOutlierScores adds the outlier scores if the request needs them. A row with gaps gets the mean over its completions, so that only the
// known cells can make it odd. complete returns those of some rows, [n·outlierDraws·dim]; it may be nil if no such row has an energy.
func (r *energiesRequest) addOutlierScores(cmd call, s *source, points *datasets.Dataset, complete func(some []int) ([]float64, error), got *evaluation.Scores) error {
	ctx, run, n := cmd.Context(), s.run, points.N()
	ranked := r.judge.top > 0 || r.judge.labels != ""
	if run == nil || r.product.asked() || !r.outliers && !(ranked && run.Parts.Config.Model.Transform == "auto") {
		return nil
	}
	var gapped []int
	for i, energy := range got.Energy {
		if hasGaps(got, i) && !math.IsNaN(energy) {
			gapped = append(gapped, i)
		}
	}
	x, energy := points.Block(0, n), got.Energy
	if gapped != nil {
		drawn, err := complete(gapped)
		if err != nil {
			return fmt.Errorf("--outliers: %w", err)
		}
		at, err := run.Parts.EnergiesAt(ctx, run.Backend, run.Trainer, drawn, false)
		if err != nil {
			return fmt.Errorf("--outliers: %w", err)
		}
		x, energy = slices.Concat(x, drawn), slices.Concat(energy, at.Energy)
	}
	scores, err := run.Parts.OutlierScores(ctx, run.Backend, run.Trainer, x, energy)
	if err != nil {
		return fmt.Errorf("--outliers: %w", err)
	}
	got.Outlier = scores[:n]
	for k, i := range gapped {
		got.Outlier[i], _ = sampling.MeanAndError(scores[n+k*outlierDraws:][:outlierDraws])
	}
	return nil
}

// addEnergies sets the energies of some rows to those of the product, integrated over their gaps.
func addEnergies(cmd call, product *ask.Product, rows [][]float64, some []int, got *evaluation.Scores) error {
	asked := make([][]float64, len(some))
	for k, i := range some {
		asked[k] = rows[i]
	}
	energies, doubts, err := product.Energies(cmd.Context(), asked, sampling.Seed)
	if err != nil {
		return err
	}
	gaps := make([]int32, len(rows))
	for k, i := range some {
		if got.Energy[i] = energies[k]; doubts[k] == "" {
			delete(got.Unfit, i)
		} else {
			got.Unfit[i] += ": " + doubts[k]
		}
		for _, v := range rows[i] {
			if math.IsNaN(v) {
				gaps[i]++
			}
		}
	}
	if slices.ContainsFunc(gaps, func(n int32) bool { return n > 0 }) {
		got.More = append(got.More, datasets.Array{Name: gapsArray, Shape: []int{len(rows)}, Data: gaps})
	}
	return nil
}

// gapsArray counts the gaps of each row.
const gapsArray = "gaps"

// hasGaps reports whether the energy of row i is that of fewer cells than a row has.
func hasGaps(s *evaluation.Scores, i int) bool {
	return slices.ContainsFunc(s.More, func(a datasets.Array) bool { return a.Name == gapsArray && a.Data.([]int32)[i] > 0 })
}

// The arrays of --odd-cells.
const oddColumn, oddValue, oddExpected, oddScore = "odd_column", "odd_value", "odd_expected", "odd_score"

func addOddCells(cmd call, product *ask.Product, rows [][]float64, got *evaluation.Scores) error {
	odd, err := product.OddCells(cmd.Context(), rows, sampling.Seed)
	if err != nil {
		return err
	}
	n := len(rows)
	columns, values, expected, scores := make([]string, n), make([]string, n), make([]string, n), make([]float64, n)
	for i, o := range odd {
		if scores[i] = o.Score; o.Cell >= 0 {
			c := product.Cells()[o.Cell]
			columns[i], values[i], expected[i] = c.Name, c.Text(rows[i][o.Cell]), c.Text(o.Expected)
		}
	}
	got.More = append(got.More, datasets.Array{Name: oddColumn, Shape: []int{n}, Data: columns}, datasets.Array{Name: oddValue, Shape: []int{n}, Data: values},
		datasets.Array{Name: oddExpected, Shape: []int{n}, Data: expected}, datasets.Array{Name: oddScore, Shape: []int{n}, Data: scores})
	return nil
}

// addClasses adds the likeliest class of each row, and p(class | x) of every class, under the first model alone.
func addClasses(cmd call, s *source, m *ask.Model, rows [][]float64, got *evaluation.Scores) error {
	c, err := s.classifier(cmd, m)
	if err != nil {
		return err
	}
	defer c.Close()
	probabilities, err := c.Probabilities(cmd.Context(), s.device, m, rows, sampling.Seed)
	if err != nil {
		return err
	}
	n := len(rows)
	likeliest := make([]string, n)
	got.More = append(got.More, datasets.Array{Name: "class", Shape: []int{n}, Data: likeliest})
	for class, name := range c.Names {
		column := slices.Repeat([]float64{math.NaN()}, n)
		for i, of := range probabilities {
			if of != nil {
				column[i], likeliest[i] = of[class], c.Names[slices.Index(of, slices.Max(of))]
			}
		}
		got.More = append(got.More, datasets.Array{Name: "p_" + name, Shape: []int{n}, Data: column})
	}
	return nil
}

// oddCellOf describes the odd cell of row i; "" if none was asked for.
func oddCellOf(s *evaluation.Scores, i int) string {
	text := map[string]string{}
	for _, a := range s.More {
		if words, is := a.Data.([]string); is {
			text[a.Name] = words[i]
		}
	}
	if text[oddColumn] == "" {
		return ""
	}
	return fmt.Sprintf("%s is %s, expected %s", text[oddColumn], text[oddValue], text[oddExpected])
}
