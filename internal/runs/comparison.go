package runs

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
)

// Comparison groups runs that differ only in their seeds into settings, and ranks these.
type Comparison struct {
	summary.Ranking
	Runs        []*Outcome              // in their given order, with names that all differ
	Differences []experiment.Difference // keys with different values, for each of the runs
	Keys        []string                // those of them by which the settings are named
	Figures     []summary.Figure        // that at least one run has, beginning with the one that ranks

	outcomes map[*summary.Run]*Outcome
}

// IsSeed reports whether the values of a key are repetitions of a setting.
func IsSeed(key string) bool { return key == "seed" || key == "data.seed" }

// Compare compares runs by their experiments. by is the key of a figure, or "" for the usual one; see [CompareBy].
func Compare(runs []*Outcome, by string) (*Comparison, error) {
	configs, names := make([]*experiment.Config, len(runs)), map[string]bool{}
	for i, r := range runs {
		configs[i], names[r.Name] = r.Config, true
	}
	for _, r := range runs {
		if len(names) < len(runs) && r.Dir != "" {
			r.Name = filepath.Clean(r.Dir)
		}
	}
	differences, err := experiment.Differences(configs)
	if err != nil {
		return nil, err
	}
	differences = mergeCopies(runs, dropNetworkFiles(runs, differences))
	return CompareBy(runs, differences, chooseNamingKeys(runs, differences), by), nil
}

// CompareBy compares runs with known differences, and names their settings by some of these keys. A figure of the test rows as by stands
// for the same figure of the validation rows, if the runs have such rows.
func CompareBy(runs []*Outcome, differences []experiment.Difference, keys []string, by string) *Comparison {
	c := &Comparison{Runs: runs, Differences: differences, Keys: keys, outcomes: map[*summary.Run]*Outcome{}}
	for _, r := range runs {
		c.outcomes[r.Run] = r
	}
	var settings []*summary.Setting
	for _, group := range c.groupSeeds() {
		settings = append(settings, c.newSetting(group))
	}
	c.Ranking = summary.Rank(settings, c.chooseFigure(by))
	for _, f := range evaluate.KeyFigures() {
		isMeaningless := f.Key == summary.LossKey && f.Key != c.By.Key && c.hasUnlikeLosses()
		if !isMeaningless && c.hasAny(func(r *Outcome) bool { return r.Has(f.Key) }) {
			c.Figures = append(c.Figures, f)
		}
	}
	place := func(f summary.Figure) int {
		return slices.Index([]bool{f.Key == c.By.Key, summary.Validation+f.Key == c.By.Key, true}, true)
	}
	slices.SortStableFunc(c.Figures, func(a, b summary.Figure) int { return cmp.Compare(place(a), place(b)) })
	return c
}

// groupSeeds returns the indices of the runs of each setting. Two runs with the same seeds are no repetitions, and stay apart.
func (c *Comparison) groupSeeds() (groups [][]int) {
	differences := slices.DeleteFunc(slices.Clone(c.Differences), func(d experiment.Difference) bool {
		return !canChangeAny(d.Key, c.Runs) && !slices.Contains(c.Keys, d.Key)
	})
	differ := func(i, j int, inSeeds bool) bool {
		return slices.ContainsFunc(differences, func(d experiment.Difference) bool { return IsSeed(d.Key) == inSeeds && d.Values[i] != d.Values[j] })
	}
	for i := range c.Runs {
		at := slices.IndexFunc(groups, func(group []int) bool {
			return !differ(i, group[0], false) && !slices.ContainsFunc(group, func(j int) bool { return !differ(i, j, true) })
		})
		if at < 0 {
			at, groups = len(groups), append(groups, nil)
		}
		groups[at] = append(groups[at], i)
	}
	return groups
}

// newSetting returns the setting of the runs with some indices. If no key that can change the model differs, it has the name of the first.
func (c *Comparison) newSetting(group []int) *summary.Setting {
	var runs []*summary.Run
	for _, i := range group {
		runs = append(runs, c.Runs[i].Run)
	}
	s := summary.NewSetting("", runs...)
	for _, d := range c.Differences {
		if value := d.Values[group[0]]; value != "" && !IsSeed(d.Key) {
			s.Values[d.Key] = value
		}
	}
	var words []string
	for _, key := range c.Keys {
		if canChangeAny(key, c.Runs) && s.Values[key] != "" {
			words = append(words, key+"="+s.Values[key])
		}
	}
	if len(words) == 0 && len(c.Keys) > 0 && canChangeAny(c.Keys[0], c.Runs) { // as in an ablation
		words = []string{"without " + c.Keys[0]}
	}
	s.Name = cmp.Or(strings.Join(words, " "), runs[0].Name)
	return s
}

func (c *Comparison) hasAny(is func(*Outcome) bool) bool { return slices.ContainsFunc(c.Runs, is) }

func (c *Comparison) hasUnlikeLosses() bool {
	return c.hasAny(func(r *Outcome) bool { return r.Loss != c.Runs[0].Loss })
}

// chooseFigure returns the figure that ranks. The usual one is the first of NLL, MMD² and loss that all evaluated models can have. One whose
// likelihood or samples are unreliable could have had them, and so does not change the choice.
func (c *Comparison) chooseFigure(key string) summary.Figure {
	switch {
	case key != "":
	case !c.hasAny(func(r *Outcome) bool { return r.Evaluated && !r.HasDensity }):
		key = summary.NLLKey
	case !c.hasAny(func(r *Outcome) bool { return r.Evaluated && !r.Has(summary.MMDKey) && r.Missing[summary.MMDKey] == "" }):
		key = summary.MMDKey
	default:
		key = summary.LossKey
	}
	f, exists := evaluate.KeyFigureNamed(summary.Validation + key)
	if !exists || c.hasAny(func(r *Outcome) bool { return r.Has(key) && r.ValidationRows == 0 }) {
		f, _ = evaluate.KeyFigureNamed(key)
	}
	return f
}

// OutcomesOf returns the runs of a setting.
func (c *Comparison) OutcomesOf(s *summary.Setting) (runs []*Outcome) {
	for _, r := range s.Runs {
		runs = append(runs, c.outcomes[r])
	}
	return runs
}

// SettingOf returns the setting of one of the runs.
func (c *Comparison) SettingOf(r *Outcome) *summary.Setting {
	return c.Settings[slices.IndexFunc(c.Settings, func(s *summary.Setting) bool { return slices.Contains(s.Runs, r.Run) })]
}

// HasSeeds reports whether some setting has several runs.
func (c *Comparison) HasSeeds() bool { return len(c.Settings) < len(c.Runs) }

// SharesFirstWeights reports whether the seeds of some setting all read their first weights from one file.
func (c *Comparison) SharesFirstWeights() bool {
	return slices.ContainsFunc(c.Settings, func(s *summary.Setting) bool {
		if len(s.Runs) < 2 {
			return false
		}
		a, b := c.outcomes[s.Runs[0]].Config, c.outcomes[s.Runs[1]].Config
		return a.Model.FromFile() && (a.Network == "" || maps.Equal(a.ModelFiles(), b.ModelFiles())) || a.Train.Params != ""
	})
}
