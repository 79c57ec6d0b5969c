package summary

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distuv"
)

// Setting has the runs of one experiment with different seeds.
type Setting struct {
	Name   string            `json:"name"`   // what distinguishes it from the others, such as "optimizer.lr=0.01"
	Values map[string]string `json:"values"` // of the keys that differ between the settings, as YAML
	Runs   []*Run            `json:"-"`

	Rank int `json:"rank,omitempty"` // from 1; 0 if it is not ranked
	// Figures has the means over the runs that have a figure, and Counts their numbers. Runs with an evaluation count, or without any all.
	Figures map[string]float64 `json:"figures"`
	Counts  map[string]int     `json:"counts"`
	// Errors has the standard errors of these means over the seeds, for two runs or more. RowErrors has the mean of [Result.Errors], which
	// more seeds on the same rows do not lower.
	Errors    map[string]float64 `json:"errors"`
	RowErrors map[string]float64 `json:"row_errors"`
}

// NewSetting averages the figures of runs.
func NewSetting(name string, runs ...*Run) *Setting {
	s := &Setting{Name: name, Runs: runs, Values: map[string]string{}, Figures: map[string]float64{}, Counts: map[string]int{},
		Errors: map[string]float64{}, RowErrors: map[string]float64{}}
	values, rowErrors := map[string][]float64{}, map[string][]float64{}
	for _, r := range s.listCounted() {
		for key, v := range r.Figures {
			values[key] = append(values[key], v)
			if stdErr, has := r.Errors[key]; has {
				rowErrors[key] = append(rowErrors[key], stdErr)
			}
		}
	}
	for key, of := range values {
		s.Figures[key], s.Counts[key] = average(of), len(of)
		if len(of) > 1 {
			s.Errors[key] = standardError(of)
		}
	}
	for key, of := range rowErrors {
		s.RowErrors[key] = average(of)
	}
	return s
}

// listCounted returns the runs whose figures are averaged: the loss and the time of one that has not ended would distort the others'.
func (s *Setting) listCounted() []*Run {
	if ended := slices.DeleteFunc(slices.Clone(s.Runs), func(r *Run) bool { return !r.Evaluated }); len(ended) > 0 {
		return ended
	}
	return s.Runs
}

func standardError(values []float64) float64 {
	return stat.StdErr(stat.StdDev(values, nil), float64(len(values)))
}

// Format returns the mean of a figure for people: with its error over the seeds, or for a single run with that over the rows.
func (s *Setting) Format(f Figure) string {
	n := s.Counts[f.Key]
	switch {
	case n == 0:
		return "–"
	case len(s.Runs) == 1:
		return f.format(s.Figures[f.Key], s.RowErrors[f.Key])
	case n < len(s.Runs):
		return fmt.Sprintf("%s (%d of %d)", f.format(s.Figures[f.Key], s.Errors[f.Key]), n, len(s.Runs))
	}
	return f.format(s.Figures[f.Key], s.Errors[f.Key])
}

// listBases returns [Run.Basis] for the mean of a figure, sorted; nil if it cannot be ranked. Seeds may have different splits, if all
// settings have the same ones.
func (s *Setting) listBases(f Figure) (all []string) {
	for _, r := range s.listCounted() {
		if r.Has(f.Key) {
			all = append(all, r.Basis(f))
		}
	}
	if slices.Contains(all, "") {
		return nil
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// MissingShare returns the share of the runs that lack a figure, since they have failed, were stopped, or could not measure it reliably. The
// mean of the others is then too good.
func (s *Setting) MissingShare(f Figure) float64 {
	return float64(len(s.Runs)-s.Counts[f.Key]) / float64(len(s.Runs))
}

// Ranking orders settings by the mean of a figure.
type Ranking struct {
	By       Figure
	Settings []*Setting // the best first; those that are not ranked follow in their given order
	Lead     *Lead      // nil unless two settings are ranked, each with several seeds that all have the figure
	// Mixture has the likelihoods of the best mixture that was fitted to the rows of the ranked settings, and no runs; nil if there is none.
	Mixture *Setting
}

// Lead is the advantage of the best setting over the second.
type Lead struct {
	Difference float64 `json:"difference"` // at least 0
	// StdErr is its standard error over the seeds and, for the validation NLL, over the validation rows.
	StdErr float64 `json:"std_err"`
	// WithinError is set unless Welch's t-test finds a difference, at a two-sided level of 5 %.
	WithinError bool `json:"within_error"`
}

// Rank sets the ranks of the largest group of settings whose values of a figure are comparable. If several settings have the figure and no
// two of them agree in their basis, none is ranked. Settings with the figure for all seeds come first, then the others by their
// [Setting.MissingShare].
func Rank(settings []*Setting, by Figure) Ranking {
	isComparable := findComparable(settings, by)
	var ranked, others []*Setting
	for _, s := range settings {
		if s.Rank = 0; isComparable[s] {
			ranked = append(ranked, s)
		} else {
			others = append(others, s)
		}
	}
	slices.SortStableFunc(ranked, func(a, b *Setting) int {
		if order := cmp.Compare(a.MissingShare(by), b.MissingShare(by)); order != 0 {
			return order
		}
		if by.Higher {
			a, b = b, a
		}
		return cmp.Compare(a.Figures[by.Key], b.Figures[by.Key])
	})
	for i, s := range ranked {
		s.Rank = i + 1
	}
	r := Ranking{By: by, Settings: append(ranked, others...)}
	r.setMixture()
	if len(ranked) > 1 && ranked[1].MissingShare(by) == 0 {
		r.Lead = measureLead(ranked[0], ranked[1], by)
	}
	return r
}

// findComparable returns the settings that [Rank] ranks. One that lacks seeds may also lack their splits.
func findComparable(settings []*Setting, by Figure) map[*Setting]bool {
	bases, groups := map[*Setting][]string{}, map[string][]*Setting{}
	var firsts, incomplete, largest []*Setting
	for _, s := range settings {
		if bases[s] = s.listBases(by); bases[s] == nil {
			continue
		}
		name := strings.Join(bases[s], ",")
		if groups[name] = append(groups[name], s); len(groups[name]) == 1 {
			firsts = append(firsts, s)
		}
		if s.MissingShare(by) > 0 {
			incomplete = append(incomplete, s)
		}
	}
	for _, first := range firsts {
		all := bases[first]
		group := groups[strings.Join(all, ",")]
		for _, s := range incomplete {
			if len(bases[s]) < len(all) && !slices.ContainsFunc(bases[s], func(basis string) bool { return !slices.Contains(all, basis) }) {
				group = append(group, s)
			}
		}
		if len(group) > len(largest) && (len(group) > 1 || len(firsts) == 1) {
			largest = group
		}
	}
	found := map[*Setting]bool{}
	for _, s := range largest {
		found[s] = true
	}
	return found
}

// Best returns the first setting; false if none is ranked.
func (r Ranking) Best() (*Setting, bool) {
	if len(r.Settings) == 0 || r.Settings[0].Rank == 0 {
		return nil, false
	}
	return r.Settings[0], true
}

// WhyUnranked returns why a setting has no rank, as a clause; "" if it has one.
func (r Ranking) WhyUnranked(s *Setting) string {
	runs := s.listCounted()
	switch {
	case s.Rank > 0:
		return ""
	case !runs[0].Evaluated:
		return "no run has ended with an evaluation"
	case s.Counts[r.By.Key] == 0:
		if why := runs[0].Missing[strings.TrimPrefix(r.By.Key, Validation)]; why != "" {
			return fmt.Sprintf("no %s (%s)", r.By.Title, why)
		}
		return "no " + r.By.Title
	case r.By.OfSamples && slices.ContainsFunc(runs, func(run *Run) bool { return run.Unmixed }):
		return "the chains of its samples do not mix"
	case s.listBases(r.By) == nil:
		return "its rows have no checksum"
	case r.By.Key == LossKey:
		return "it has another loss, other rows or another split"
	case r.By.OfDensity && slices.ContainsFunc(r.Settings, func(o *Setting) bool { return o.listCounted()[0].Density != runs[0].Density }):
		return "its likelihood is of " + cmp.Or(runs[0].Density, "the rows as they are") + ", unlike that of others"
	}
	return "it has other rows, or another split"
}

// measureLead compares two settings; nil unless both have several seeds.
func measureLead(first, second *Setting, by Figure) *Lead {
	var variance, shares float64 // the sums of the Welch–Satterthwaite equation
	add := func(stdErr float64, n int) {
		variance += stdErr * stdErr
		shares += math.Pow(stdErr, 4) / float64(n-1)
	}
	for _, s := range []*Setting{first, second} {
		if s.Counts[by.Key] < 2 {
			return nil
		}
		add(s.Errors[by.Key], s.Counts[by.Key])
	}
	if a, b := first.averageBatches(), second.averageBatches(); by.Key == Validation+NLLKey && len(a) > 1 && len(a) == len(b) {
		for i := range a {
			a[i] -= b[i]
		}
		add(standardError(a), len(a))
	}
	lead := &Lead{Difference: math.Abs(first.Figures[by.Key] - second.Figures[by.Key]), StdErr: math.Sqrt(variance)}
	if lead.WithinError = lead.Difference == 0; shares > 0 {
		const upperQuantile = 0.975
		lead.WithinError = lead.Difference <= lead.StdErr*distuv.StudentsT{Sigma: 1, Nu: variance * variance / shares}.Quantile(upperQuantile)
	}
	return lead
}

// averageBatches returns the means of [Result.Batches] over the runs; nil if these differ in their rows.
func (s *Setting) averageBatches() []float64 {
	runs := slices.DeleteFunc(slices.Clone(s.Runs), func(r *Run) bool { return r.Batches == nil })
	if len(runs) == 0 {
		return nil
	}
	means := make([]float64, len(runs[0].Batches))
	for _, r := range runs {
		if r.Data != runs[0].Data || len(r.Batches) != len(means) {
			return nil
		}
		for i, v := range r.Batches {
			means[i] += v / float64(len(runs))
		}
	}
	return means
}
