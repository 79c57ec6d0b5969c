package columns

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/rules"
)

// This file joins a [Transform] and its correction by boosted trees.

// Features returns the recorded row of the coordinates z [Dim] as trees take it: the numbers, and then the index of each category's value.
// Cells that a rule empties are 0, since their values mean nothing.
func (t *Transform) Features(z []float64) []float64 {
	row := make([]float64, len(z), len(z)+t.NumFeatures())
	t.Record(row, z)
	if slices.ContainsFunc(t.Rules.All(), func(r rules.Rule) bool { return r.Kind == rules.Empty }) {
		for _, j := range t.Rules.Emptied(t.Rules.Row(row, nil)) {
			c := t.Rules.Columns[j]
			if clear(row[c.At:][:max(1, len(c.Values))]); c.Values != nil {
				row[c.At] = 1
			}
		}
	}
	features := row[len(z):]
	for i := range t.Numbers {
		features = append(features, row[t.Numbers[i].At])
	}
	for i := range t.Categories {
		features = append(features, float64(t.Categories[i].Value(row)))
	}
	return features
}

// NumFeatures is the length of [Transform.Features].
func (t *Transform) NumFeatures() int { return len(t.Numbers) + len(t.Categories) }

// Corrected reports whether the transform, which may be nil, has a correction.
func (t *Transform) Corrected() bool { return t != nil && t.Correction != nil }

// LogCorrection returns what the trees add to the log density at the coordinates z [Dim]; 0 without them. It depends only on the recorded
// row, so that likelihoods and samples agree. [Transform.Forward] leaves it out.
func (t *Transform) LogCorrection(z []float64) float64 {
	if !t.Corrected() {
		return 0
	}
	return t.Correction.At(t.Features(z))
}
