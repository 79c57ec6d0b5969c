package datasets

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// labelContext is the one name in data.context that makes the class of a row its context.
const labelContext = "labels"

// HasLabelContext reports whether the context of a row is its class, one-hot: data.context is labels. In a format with columns or arrays
// this needs data.labels, since it would otherwise name one of these.
func (c Config) HasLabelContext() bool {
	if !slices.Equal(c.Context, []string{labelContext}) {
		return false
	}
	named := func(k Kind) bool {
		return k.Name == c.Dataset && slices.ContainsFunc(k.Params, func(p Param) bool { return p.Key == "context" })
	}
	return c.Labels != "" || !slices.ContainsFunc(Kinds(), named)
}

// openLabelled is open for rows whose contexts are their classes.
func openLabelled(cfg Config, seed uint64, baseDir string, view View) (train, test *Dataset, err error) {
	cfg.Context = nil
	if train, test, err = open(cfg, seed, baseDir, view); err != nil {
		return nil, nil, err
	}
	if err := train.CheckLabels(); err != nil {
		return nil, nil, advice.Keyf("data.context", "labels: %w", err)
	}
	classes := train.Classes()
	for _, d := range parts(train, test) {
		if len(d.Labels) != d.N() || d.Classes() > classes || slices.ContainsFunc(d.Labels, func(label int) bool { return label < 0 }) {
			return nil, nil, advice.Keyf("data.context", "labels: %s: want one from 0 to %d for each held-out row, as the training rows have", d.Name, classes-1)
		}
		d.Context = &Dataset{Name: d.Name, Dim: classes, Shape: []int{classes}, Rows: make([]float64, d.N()*classes)}
		for i, label := range d.Labels {
			d.Context.Rows[i*classes+label] = 1
		}
	}
	return train, test, nil
}
