package model

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/energy/terms"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// addSource gives the training the rows of loss.source, if and only if a term takes them.
func (m *Model) addSource(sum *terms.Sum) (err error) {
	at := slices.IndexFunc(sum.Terms, func(t terms.Weighted) bool { return t.ReadsSource() })
	switch isGiven := m.Config.Loss.Source != ""; {
	case at >= 0 && !isGiven:
		return advice.Keyf("loss.source", "missing, and the term %s takes it: want a second set of rows, under loss.kind: custom", sum.Terms[at].Name)
	case at < 0 && isGiven:
		return advice.Keyf("loss.source", "no term takes it: give a term an argument named source, or leave the key out")
	case isGiven:
		m.data.SourceRows, err = m.readSource()
	}
	return err
}

// readSource returns the rows of loss.source in the scaling of the data, [n·dim].
func (m *Model) readSource() ([]float32, error) {
	const key = "loss.source"
	content, err := m.Config.ReadFile(m.Config.Loss.Source)
	if err != nil {
		return nil, advice.Keyf(key, "%w", err)
	}
	arrays, err := imported.ReadWeights(content)
	if err != nil {
		return nil, advice.Keyf(key, "%w", err)
	}
	if len(arrays) != 1 {
		return nil, advice.Keyf(key, "%d arrays, want one with the rows", len(arrays))
	}
	a, dim := arrays[0], m.Data.Dim
	if len(a.Data) == 0 || len(a.Shape) == 0 || len(a.Data) != a.Shape[0]*dim {
		return nil, advice.Keyf(key, "an array of %v, want rows of %d numbers, like those of the data", a.Shape, dim)
	}
	rows := backend.To32(m.Constants().Data.Scaled(a.Data))
	if i := slices.IndexFunc(rows, stats.IsNotFinite); i >= 0 {
		return nil, advice.Keyf(key, "row %d has %g, want finite numbers", i/dim+1, rows[i])
	}
	return rows, nil
}
