package evaluate

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// Coverage says how often held-out values lie in the central interval of a probability, over all coordinates of y.
type Coverage struct {
	Level   float64 `json:"level"`
	Covered float64 `json:"covered"` // equals Level for a calibrated model
	StdErr  float64 `json:"std_err"` // over the rows
}

// coverageLevels are the intervals of an evaluation, and headlineLevel is the one that its summary names.
var coverageLevels = []float64{0.5, 0.8, headlineLevel, 0.95}

const headlineLevel = 0.9

// coverageOf returns the coverages of rows at whose coordinates the distribution functions have these values, [n·dim]; nil for fewer than two.
func coverageOf(levels []float64, dim int, blocks *dependence.Blocks) (out []Coverage) {
	if len(levels) < 2*dim {
		return nil
	}
	for _, level := range coverageLevels {
		out = append(out, coverageAt(levels, dim, level, blocks))
	}
	return out
}

func coverageAt(levels []float64, dim int, level float64, blocks *dependence.Blocks) Coverage {
	var shares []float64
	for row := range slices.Chunk(levels, dim) {
		inside := 0
		for _, u := range row {
			if math.Abs(u-0.5) <= level/2 {
				inside++
			}
		}
		shares = append(shares, float64(inside)/float64(dim))
	}
	c := Coverage{Level: level}
	c.Covered, c.StdErr = weighted{values: shares, blocks: blocks}.mean()
	return c
}

// CoverageCurve returns the coverages at evenly spaced levels from 0 to 1; nil unless the evaluation has just measured a conditional model.
func CoverageCurve(ev *Evaluation, dim int) (levels, covered []float64) {
	const steps = 50
	for k := 0; ev.Contexts != nil && len(ev.Contexts.levels) >= 2*dim && k <= steps; k++ {
		c := coverageAt(ev.Contexts.levels, dim, float64(k)/steps, ev.Contexts.blocks)
		levels, covered = append(levels, c.Level), append(covered, c.Covered)
	}
	return levels, covered
}

// coverage returns the coverage at a level; nil if it was not measured.
func (ev *Evaluation) coverage(level float64) *Coverage {
	if ev.Contexts == nil {
		return nil
	}
	if i := slices.IndexFunc(ev.Contexts.Coverage, func(c Coverage) bool { return c.Level == level }); i >= 0 {
		return &ev.Contexts.Coverage[i]
	}
	return nil
}

// coverageNumber is the metric of the intervals of a probability.
func (ev *Evaluation) coverageNumber(level float64) Number {
	percent := math.Round(100 * level)
	n := Number{Key: fmt.Sprint("coverage_", percent), Title: fmt.Sprintf("coverage of %g %% intervals", percent), Format: "%.3f", Head: level == headlineLevel}
	if c := ev.coverage(level); c != nil {
		n.Value, n.Remark = &c.Covered, fmt.Sprintf("± %.2g; %g is ideal", c.StdErr, level)
	}
	return n
}

// aboutCoverage states the coverage of the headline's intervals; "" if it was not measured.
func (ev *Evaluation) aboutCoverage() string {
	c := ev.coverage(headlineLevel)
	if c == nil {
		return ""
	}
	return fmt.Sprintf("The central %.0f %% intervals contain %.1f ± %.1f %% of the held-out values.", 100*c.Level, 100*c.Covered, 100*c.StdErr)
}

// miscalibration returns advice if the headline's intervals are certainly and clearly too narrow or too wide; else the zero value.
func (e Evaluator) miscalibration(ev *Evaluation) (none advice.Finding) {
	const tolerated = 0.04
	c := ev.coverage(headlineLevel)
	if c == nil {
		return none
	}
	// The rows' own spread is 0 if all are covered, so the error is at least that of independent values under a calibrated model.
	stdErr := max(c.StdErr, math.Sqrt(c.Level*(1-c.Level)/float64(ev.Contexts.Rows*e.Data.Dim)))
	switch margin := max(tolerated, significantErrors*stdErr); {
	case c.Covered < c.Level-margin:
		return advice.Warnf("miscalibrated", "the intervals are too narrow: those of %.0f %% contain %.0f %% of the held-out values",
			100*c.Level, 100*c.Covered).With("; use more rows, fewer steps, or ", e.recipe().againstOverfitting(ev))
	case c.Covered > c.Level+margin:
		return advice.Warnf("miscalibrated", "the intervals are too wide: those of %.0f %% contain %.0f %% of the held-out values", 100*c.Level, 100*c.Covered).With("; use ", e.moreLearning(ev)...)
	}
	return none
}
