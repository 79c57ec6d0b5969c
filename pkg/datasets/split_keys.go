package datasets

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file identifies rows by their content.

// content identifies the rows of a file, whatever a training makes of their numbers.
type content struct {
	layout uint64          // the hash of the names of the columns, or else of the shape of a row
	keys   func() []uint64 // returns the hash of each row
}

// identify sets the content of a table as it was read. Named columns count in the order of their names, and words by their text. Of a row
// with more than 1,024 numbers it reads as many, in evenly spaced stretches.
func (t *table) identify(cfg Config) {
	const stretches, stretch = 16, 64
	numbers, gaps, width := t.array, t.gaps, t.row()
	order := rng.Indices(width)
	var layout dependence.Key
	if len(t.columns) == width && slices.ContainsFunc(t.columns, isName) {
		slices.SortStableFunc(order, func(j, k int) int { return cmp.Compare(t.columns[j], t.columns[k]) })
		for _, j := range order {
			layout = layout.With(dependence.Word(t.columns[j]))
		}
	} else {
		for _, size := range t.shape[1:] {
			layout = layout.With(uint64(size))
		}
	}
	spans := [][2]int{{0, width}}
	if t.columns == nil && width > stretches*stretch {
		spans, order = nil, nil
		for k := range stretches {
			from := (2*k+1)*width/(2*stretches) - stretch/2
			spans = append(spans, [2]int{from, from + stretch})
			for j := range stretch {
				order = append(order, from+j)
			}
		}
	}
	words := make([][]uint64, width)
	for j, values := range t.values {
		for _, word := range values {
			words[j] = append(words[j], dependence.Word(word))
		}
	}
	t.content = content{uint64(layout.With(dependence.Word(t.letters))), sync.OnceValue(func() []uint64 {
		keys, row := make([]uint64, numbers.shape[0]), make([]float64, width)
		for i := range keys {
			for _, span := range spans {
				numbers.read(row[span[0]:span[1]], i*width+span[0])
			}
			var key dependence.Key
			for _, j := range order {
				switch {
				case gaps != nil && gaps[i] != nil && gaps[i][j]:
					key = key.With(dependence.Number(math.NaN()))
				case words[j] != nil:
					key = key.With(words[j][int(row[j])])
				default:
					key = key.With(dependence.Number(row[j]))
				}
			}
			keys[i] = uint64(key)
		}
		return keys
	})}
	// Only large arrays stay as they are, and are not read before it is necessary.
	if t.len() <= held || gaps != nil || len(cfg.Resize) > 0 || len(cfg.Categories) > 0 || cfg.StateKind() != "real" {
		t.content.keys()
	}
}

// isName reports whether a column has a name. Those without one are numbered.
func isName(column string) bool {
	_, err := strconv.Atoi(column)
	return err != nil
}

// setContexts makes the rows of another table, which has as many, a part of the content of these.
func (t *table) setContexts(x *table) {
	own, theirs := t.content.keys, x.content.keys
	t.contexts = x
	t.content = content{uint64(dependence.Key(t.content.layout).With(x.content.layout)), sync.OnceValue(func() []uint64 {
		keys := slices.Clone(own())
		for i, key := range theirs() {
			keys[i] = uint64(dependence.Key(keys[i]).With(key))
		}
		return keys
	})}
}

// withoutNoise returns the rows of some tables one after another, each followed by its context. Missing numbers are NaN.
func withoutNoise(files []*table) dependence.KeyedRows {
	first := files[0]
	rows := dependence.KeyedRows{Dim: first.row()}
	if first.contexts != nil {
		rows.Dim += first.contexts.row()
	}
	var readers []func(out []float64, i int)
	for _, t := range files {
		rows.N, readers = rows.N+t.shape[0], append(readers, t.inOrder().Read)
	}
	rows.Read = func(out []float64, i int) {
		k := 0
		for ; i >= files[k].shape[0]; k++ {
			i -= files[k].shape[0]
		}
		readers[k](out[:first.row()], i)
		for _, c := range first.encoded {
			for j := c.At; j < c.At+len(c.Values); j++ {
				out[j] = math.Floor(out[j] + 0.5)
			}
		}
		if x := files[k].contexts; x != nil {
			x.read(out[first.row():], i*x.row())
		}
	}
	return rows
}
