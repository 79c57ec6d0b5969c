package sweep

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs"
)

// This file gives all runs of a sweep the same training, validation and test rows, and repeats each setting with all seeds.

// Keys that decide the split.
const (
	dataSeedKey   = "data.seed"
	validationKey = "data.validation_fraction"
	testKey       = "data.test_fraction"
)

// usualValidation is the share of validation rows if no run would hold any out by itself.
const usualValidation = 0.1

// chooseSplit returns settings that make the splits of some combinations equal: the data's seed, which would follow each run's, and the
// shares of held-out rows, whose defaults depend on the recipe. What the user has set stays.
func (p *Plan) chooseSplit(combinations [][]string) (split []string) {
	split = []string{fmt.Sprintf("%s=%d", dataSeedKey, *cmp.Or(p.base.Data.Seed, &p.base.Seed))}
	var first []string
	var validation, test []float64
	for _, set := range combinations {
		cfg, left, err := p.load(set, map[string]error{})
		if err != nil || cfg.Data.Path == "" { // A fault is reported later, and a toy distribution draws its validation rows.
			continue
		}
		if first == nil {
			first = left
		}
		if !cfg.IsGiven(validationKey) {
			validation = append(validation, *cmp.Or(cfg.Data.ValidationFraction, new(0.0)))
		}
		if !cfg.IsGiven(testKey) && cfg.Data.TestFraction != nil {
			test = append(test, *cfg.Data.TestFraction)
		}
	}
	if len(test) > 0 && slices.Min(test) < slices.Max(test) {
		split = append(split, fmt.Sprintf("%s=%g", testKey, slices.Max(test)))
	}
	if len(validation) == 0 {
		return split
	}
	validated := append(slices.Clip(split), fmt.Sprintf("%s=%g", validationKey, cmp.Or(slices.Max(validation), usualValidation)))
	cfg, err := p.reader.Load(p.File, withSplit(first, validated))
	if err == nil {
		_, err = p.models.steps(cfg)
	}
	if err != nil { // The files bring their own sets, or have too few rows.
		return split
	}
	return validated
}

// withSplit returns the settings of a trial with those of the split that it needs. Without a seed of its own, its data have the file's.
func withSplit(set, split []string) []string {
	has := func(key string) bool { return slices.ContainsFunc(set, func(s string) bool { return keyOf(s) == key }) }
	out := slices.Clone(set)
	for _, s := range split {
		if key := keyOf(s); !has(key) && (key != dataSeedKey || has("seed")) {
			out = append(out, s)
		}
	}
	return out
}

// loadTrial reads the experiment of a trial's settings.
func (p *Plan) loadTrial(set []string) (*experiment.Config, error) {
	return p.reader.Load(p.File, withSplit(set, p.index.Split))
}

// reload reads the experiment of a trial again, with the split of the sweep's folder.
func (p *Plan) reload(t *Trial) (err error) {
	if t.Config, err = p.loadTrial(t.Set); err == nil {
		t.Steps, err = p.models.steps(t.Config)
	}
	return err
}

// repeat returns a combination once for each of the listed seeds, whichever it has drawn.
func repeat(settings []setting, set []string) [][]string {
	sets := [][]string{set}
	for i, s := range settings {
		if !runs.IsSeed(s.Key) || s.Range != nil {
			continue
		}
		var next [][]string
		for _, set := range sets {
			for _, value := range s.Values {
				next = append(next, slices.Concat(set[:i], []string{s.set(value)}, set[i+1:]))
			}
		}
		sets = next
	}
	return sets
}

// LacksValidationRows reports whether the user has left the runs only test rows to be chosen on.
func (p *Plan) LacksValidationRows() bool {
	return slices.ContainsFunc(p.Trials, func(t *Trial) bool {
		d := t.Config.Data
		hasTest := d.TestPath != "" || d.TestFraction != nil && *d.TestFraction > 0
		return p.index.Split != nil && hasTest && t.Config.IsGiven(validationKey) && *cmp.Or(d.ValidationFraction, new(1.0)) == 0
	})
}
