package sweep

import (
	"cmp"
	"fmt"
	"math"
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

// fewestToCompare is the smallest number of trainings for which the influence of settings can be estimated.
const fewestToCompare = 8

// Matters returns the settings of a sweep with their influence on the result, the strongest first. It returns nil if too few trainings have
// the figure, and unless the values are [Result.Independent]: a search narrows all keys at once, so that idle ones would look important.
//
// The share is ω² (Hays 1963) of the trainings' ranks, grouped by the value of the setting: the variance that the groups explain, minus
// what they would explain by chance. It measures each setting alone, not interactions. Numbers with many values are grouped with their
// neighbours. Trainings without a rank share the last place, since leaving them out would make the keys of the rest depend on each other.
func (r *Result) Matters() (out []Matter) {
	if !r.Independent || !r.CanDraw() {
		return nil
	}
	for _, key := range r.Keys {
		out = append(out, Matter{key, omegaSquared(groupsOf(r.Settings, len(r.compared()), key))})
	}
	slices.SortStableFunc(out, func(a, b Matter) int { return cmp.Compare(b.Share, a.Share) })
	return out
}

// CanDraw reports whether enough settings are ranked for [Result.Figure].
func (r *Result) CanDraw() bool { return len(r.compared()) >= fewestToCompare }

// compared returns the ranked settings, the best first.
func (r *Result) compared() []*summary.Setting {
	return slices.DeleteFunc(slices.Clone(r.Settings), func(s *summary.Setting) bool { return s.Rank == 0 })
}

// groupsOf returns the ranks of trainings, of which so many are ranked, grouped by equal or neighbouring values of a key. It leaves out those
// that do not read the key: they differ by their kind.
func groupsOf(of []*summary.Setting, ranked int, key string) (groups [][]float64) {
	type one struct {
		text  string
		value float64
		rank  float64
	}
	numbers, different := true, map[string]bool{}
	var all []one
	for _, t := range of {
		text, reads := t.Values[key]
		if !reads {
			continue
		}
		v, err := strconv.ParseFloat(text, 64)
		numbers, different[text] = numbers && err == nil, true
		all = append(all, one{text, v, cmp.Or(float64(t.Rank), float64(ranked+1+len(of))/2)})
	}
	const maxGroups = 4
	if numbers && len(different) > maxGroups {
		slices.SortStableFunc(all, func(a, b one) int { return cmp.Compare(a.value, b.value) })
		for i := range all {
			if all[i].text = strconv.Itoa(i * maxGroups / len(all)); i > 0 && all[i].value == all[i-1].value { // Equal values are sorted by their ranks.
				all[i].text = all[i-1].text
			}
		}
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
	if len(groups) < 2 || free < 1 || between+within == 0 {
		return 0
	}
	error := within / free
	return max(0, (between-float64(len(groups)-1)*error)/(between+within+error))
}

// Figure plots the deciding figure against every setting that varied, with the shares of [Result.Matters] if there are any.
func (r *Result) Figure(name string) (*plots.Figure, error) {
	of := r.compared()
	if !r.CanDraw() {
		return nil, fmt.Errorf("which setting matters: %d settings have a %s, want at least %d", len(of), r.By.Title, fewestToCompare)
	}
	matters := r.Matters()
	if matters == nil {
		for _, key := range r.Keys {
			matters = append(matters, Matter{key, math.NaN()})
		}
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
