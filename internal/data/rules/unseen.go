package rules

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distuv"
)

// This file gives the target of a lookup a density in the rows whose key the training has not seen.

// Unseen is that density: Student's t with four degrees of freedom, over the intervals of the target.
type Unseen struct {
	Centre float64 `json:"centre"`
	Scale  float64 `json:"scale"`
	// IsPooled says that the last value of the source stands for its rare and unseen ones.
	IsPooled bool `json:"pooled,omitempty"`
}

// LogMass returns the logarithm of the probability of an interval around v.
func (u *Unseen) LogMass(v, interval float64) float64 {
	const narrow = 0.01 // Within such an interval the density is nearly constant, and a difference would lose its digits.
	law := distuv.StudentsT{Sigma: 1, Nu: 4}
	t, width := math.Abs(v-u.Centre)/u.Scale, interval/u.Scale
	if width < narrow*(1+t) {
		return law.LogProb(t) + math.Log(width)
	}
	return math.Log(law.CDF(width/2-t) - law.CDF(-width/2-t))
}

// FitUnseen sets [Rule.Unseen] in the lookups that derive their target, from the values of their keys. isPooled answers
// [Unseen.IsPooled] for a column.
func (s *Set) FitUnseen(isPooled func(Column) bool) {
	for i := range s.Rules {
		if r := &s.Rules[i]; r.Kind == Lookup && r.Derives {
			mean, std := stat.PopMeanStdDev(r.Values, nil)
			scale := max(std, s.Columns[r.Target].Interval())
			r.Unseen = &Unseen{Centre: float64(float32(mean)), Scale: float64(float32(scale)), IsPooled: isPooled(s.Columns[r.Sources[0]])}
		}
	}
}

// unseenShare returns the probability with which the target of a row follows [Rule.Unseen] in place of the table. It is 1 for an unseen
// category. A number has a nearest key and the pool of rare values has an entry, which samples take, and which keep half.
func (s *Set) unseenShare(r *Rule, row []float64) float64 {
	if r.Unseen == nil || math.IsNaN(row[r.Sources[0]]) {
		return 0
	}
	source, key := s.Columns[r.Sources[0]], s.cell(row, r.Sources[0])
	_, seen := slices.BinarySearch(r.Keys, key)
	switch {
	case !source.isNumber() && !seen:
		return 1
	case !seen, r.Unseen.IsPooled && int(key) == len(source.Values)-1:
		return 0.5
	}
	return 0
}

// logUnseen returns the logarithm of the probability of a row's target if its key is unseen, and else 0.
func (s *Set) logUnseen(r *Rule, row []float64) float64 {
	share := s.unseenShare(r, row)
	if share == 0 || !r.checks(row) {
		return 0
	}
	target, interval := row[r.Target], s.Columns[r.Target].Interval()
	logMass := math.Log(share) + r.Unseen.LogMass(target, interval)
	if guess, _ := s.formula(r, row); share < 1 && math.Abs(target-guess) < interval/2 {
		return math.Log(1 - share + math.Exp(logMass))
	}
	return logMass
}

// UnseenOf returns the density of column j in a row whose key for it is unseen; nil in other rows.
func (s *Set) UnseenOf(row []float64, j int) *Unseen {
	for i := range s.All() {
		if r := &s.Rules[i]; r.Target == j && s.unseenShare(r, row) > 0 {
			return r.Unseen
		}
	}
	return nil
}

// DrawUnseen gives the targets that given lacks, and whose key is an unseen category, the values of the key that a number in [0, 1)
// chooses, in place.
func (s *Set) DrawUnseen(row, given []float64, uniform float64) {
	for i := range s.All() {
		if r := &s.Rules[i]; math.IsNaN(given[r.Target]) && s.unseenShare(r, given) == 1 {
			row[r.Target] = r.Values[int(uniform*float64(len(r.Values)))]
		}
	}
}

// RemoveLookupsOfSubjects removes the lookups whose keys are private to a subject in many rows, as a patient's number or exact weight are.
// New subjects would not have them. subjects has a number for each row.
func (s *Set) RemoveLookupsOfSubjects(rows [][]float64, subjects []int) {
	const maxPrivateShare = 0.1
	s.Rules = slices.DeleteFunc(s.Rules, func(r Rule) bool {
		if r.Kind != Lookup {
			return false
		}
		owner, privateRows := map[float64]int{}, map[float64]int{}
		for i, row := range rows {
			if !r.checks(row) {
				continue
			}
			key := s.cell(row, r.Sources[0])
			if first, seen := owner[key]; seen && first != subjects[i] {
				owner[key], privateRows[key] = -1, 0
			} else {
				owner[key] = subjects[i]
				privateRows[key]++
			}
		}
		private := 0
		for _, count := range privateRows {
			private += count
		}
		return float64(private) > maxPrivateShare*float64(len(rows))
	})
}
