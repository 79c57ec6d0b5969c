package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Matter is the importance of a setting: how much the result of a sweep depended on it.
type Matter struct {
	Key   string
	Share float64 // share of the variance between runs that the setting explains, from 0 to 1
}

// FewestToCompare is the smallest number of trainings for which the influence of settings can be estimated.
const FewestToCompare = 8

// Matters returns the settings of a sweep with their influence on the result, the strongest first; nil if too few trainings have the figure.
//
// The share is ω² (Hays 1963) of the trainings' ranks, grouped by the value of the setting: the variance that the groups explain, minus
// what they would explain by chance. It measures each setting alone, not interactions. Numbers with many values are grouped with their
// neighbours.
func (r *Result) Matters() (out []Matter) {
	of := r.compared()
	if len(of) < FewestToCompare {
		return nil
	}
	for _, key := range r.Keys {
		out = append(out, Matter{key, omegaSquared(groupsOf(of, key))})
	}
	slices.SortStableFunc(out, func(a, b Matter) int { return cmp.Compare(b.Share, a.Share) })
	return out
}

// compared returns the ranked settings, the best first.
func (r *Result) compared() []*summary.Setting {
	return slices.DeleteFunc(slices.Clone(r.Settings), func(s *summary.Setting) bool { return s.Rank == 0 })
}

// groupsOf returns the ranks of trainings, grouped by equal or neighbouring values of a key.
func groupsOf(of []*summary.Setting, key string) (groups [][]float64) {
	type one struct {
		text  string
		value float64
		rank  float64
	}
	numbers, different := true, map[string]bool{}
	all := make([]one, len(of))
	for i, t := range of {
		v, err := strconv.ParseFloat(t.Values[key], 64)
		numbers = numbers && err == nil
		all[i], different[t.Values[key]] = one{t.Values[key], v, float64(i)}, true
	}
	const maxGroups = 4
	if numbers && len(different) > maxGroups {
		slices.SortStableFunc(all, func(a, b one) int { return cmp.Compare(a.value, b.value) })
		for k := range maxGroups {
			var group []float64
			for _, o := range all[k*len(all)/maxGroups : (k+1)*len(all)/maxGroups] {
				group = append(group, o.rank)
			}
			groups = append(groups, group)
		}
		return groups
	}
	byText := map[string]int{}
	for _, o := range all {
		at, known := byText[o.text]
		if !known {
			at = len(groups)
			byText[o.text], groups = at, append(groups, nil)
		}
		groups[at] = append(groups[at], o.rank)
	}
	return groups
}

func omegaSquared(groups [][]float64) float64 {
	n, sum := 0.0, 0.0
	for _, g := range groups {
		for _, v := range g {
			n, sum = n+1, sum+v
		}
	}
	mean, between, within := sum/n, 0.0, 0.0
	for _, g := range groups {
		own := 0.0
		for _, v := range g {
			own += v / float64(len(g))
		}
		between += float64(len(g)) * (own - mean) * (own - mean)
		for _, v := range g {
			within += (v - own) * (v - own)
		}
	}
	free := n - float64(len(groups))
	if len(groups) < 2 || free < 1 {
		return 0
	}
	error := within / free
	return max(0, (between-float64(len(groups)-1)*error)/(between+within+error))
}

// Figure plots the deciding figure against every setting that varied, the most influential first.
func (r *Result) Figure(name string) (*plots.Figure, error) {
	of := r.compared()
	matters := r.Matters()
	if matters == nil {
		return nil, fmt.Errorf("which setting matters: %d settings have a %s, want at least %d", len(of), r.By.Title, FewestToCompare)
	}
	var panels []plots.Setting
	for _, m := range matters {
		panel := plots.Setting{Name: m.Key, Share: m.Share}
		for _, t := range of {
			panel.Values, panel.Results = append(panel.Values, t.Values[m.Key]), append(panel.Results, t.Figures[r.By.Key])
		}
		panels = append(panels, panel)
	}
	return plots.Settings(name+": which setting matters", fmt.Sprintf("%d settings", len(of)), runlog.Column{Unit: r.By.Unit}.Measure(r.By.Title), panels...)
}
