package rules

import (
	"math"
	"slices"
)

// This file applies the rules to rows whose cells were drawn, in all or in part.

// Derive computes the derived cells of a complete row, in place.
func (s *Set) Derive(row []float64) {
	for i := range s.All() {
		if r := &s.Rules[i]; r.Derives {
			s.derive(r, row)
		}
	}
}

func (s *Set) derive(r *Rule, row []float64) {
	if row[r.Target], _ = s.formula(r, row); r.Kind == Linear || r.Kind == Product {
		row[r.Target] = s.Columns[r.Target].rounded(row[r.Target])
	}
}

// Keeps reports whether a sample keeps all rules once its derived cells are computed and its empty ones are emptied.
func (s *Set) Keeps(row []float64) bool { return s.Rejecting(row) == nil }

// Rejecting returns the indices of the rules by which a sample is rejected.
func (s *Set) Rejecting(row []float64) []int {
	broken := slices.DeleteFunc(s.Broken(row), func(i int) bool { return !s.Rules[i].restricts() })
	if len(broken) == 0 {
		return nil
	}
	return broken
}

// Emptied returns the columns that are empty by a rule in a row.
func (s *Set) Emptied(row []float64) (columns []int) {
	for _, r := range s.All() {
		if v := s.cell(row, r.Sources[0]); r.Kind == Empty && !math.IsNaN(v) && r.If.holds(v) {
			columns = append(columns, r.Target)
		}
	}
	return columns
}

// Concerns reports whether a draw of the cells that a row lacks can break a rule.
func (s *Set) Concerns(row []float64) bool {
	return slices.ContainsFunc(s.All(), func(r Rule) bool {
		return !r.checks(row) && (r.restricts() || !math.IsNaN(row[r.Target]))
	})
}

// slope returns the derivative of a linear rule or a product by its source k; 0 for other kinds.
func (r *Rule) slope(row []float64, k int) float64 {
	switch r.Kind {
	case Linear:
		return r.Factors[k]
	case Product:
		return row[r.Sources[1-k]]
	}
	return 0
}

// Solved returns a copy of a row in which each term of a formula is known that the target and the other terms determine. The likelihood
// of the row is that of the copy times exp(logScale).
func (s *Set) Solved(row []float64) (solved []float64, logScale float64) {
	solved = slices.Clone(row)
	for i := len(s.All()) - 1; i >= 0; i-- {
		r := &s.Rules[i]
		missing, k := r.missingSources(solved)
		if !r.Derives || missing != 1 || math.IsNaN(solved[r.Target]) || r.slope(solved, k) == 0 {
			continue
		}
		j, slope := r.Sources[k], r.slope(solved, k)
		solved[j] = 0
		if s.moveOnto(r, solved, j, slope); s.breaks(r, solved) { // no multiple of its step fits
			solved[j] = math.NaN()
			continue
		}
		logScale += math.Log(max(s.Columns[r.Target].Interval()/math.Abs(slope), s.Columns[j].Step))
	}
	return solved, logScale
}

// moveOnto changes source j so that a formula holds, as nearly as the step of j allows.
func (s *Set) moveOnto(r *Rule, row []float64, j int, slope float64) {
	v, _ := s.formula(r, row)
	row[j] = s.Columns[j].rounded(row[j] + (row[r.Target]-v)/slope)
}

// nearby is the distance, in standard deviations, from which a drawn term is moved onto a formula whose target is given. Hardly any draw
// would meet a sum of cents by itself, so this is approximate Bayesian computation with a narrow uniform kernel.
const nearby = 0.02

// Complete makes the cells that were drawn for the missing ones of given keep the rules, in place, and returns the logarithm of the draw's
// weight. That is −Inf if it is rejected, and rejectedBy then has the rule. Rules whose cells are all given do not count here.
func (s *Set) Complete(row, given []float64) (logWeight float64, rejectedBy *Rule) {
	for i := range s.All() {
		r := &s.Rules[i]
		missing, k := r.missingSources(given)
		switch {
		case !r.Derives:
		case math.IsNaN(given[r.Target]) && s.unseenShare(r, given) == 1: // see DrawUnseen
		case math.IsNaN(given[r.Target]):
			s.derive(r, row)
		case missing > 0 && r.Kind == Lookup:
			logWeight += s.logUnseen(r, row)
		case missing > 0 && r.slope(row, k) != 0:
			j, slope := r.Sources[k], r.slope(row, k)
			radius, needed := nearby*s.Columns[j].Std, max(s.Columns[r.Target].Interval()/math.Abs(slope), s.Columns[j].Step)
			if v, _ := s.formula(r, row); 2*radius > needed && math.Abs(row[r.Target]-v) <= radius*math.Abs(slope) {
				s.moveOnto(r, row, j, slope)
				logWeight += math.Log(needed / (2 * radius))
			}
		}
	}
	for i := range s.All() {
		r := &s.Rules[i]
		if emptied := r.Kind == Empty && math.IsNaN(given[r.Target]); !emptied && !r.checks(given) && s.breaks(r, row) {
			return math.Inf(-1), r
		}
	}
	return logWeight, nil
}
