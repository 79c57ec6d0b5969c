package imported

import (
	"maps"
	"slices"
)

// lax.scan writes the result of each round into a row of an array. Building the whole array in every round would take time quadratic in
// the length of the loop, so the rows are noted, and joined once when something reads the array.

// rowUpdate is an array with one row replaced.
type rowUpdate struct {
	of     value // may have noted rows too
	dims   []int
	at     int
	row    value  // [1, …]
	joined *value // nil until the array is read
}

// updateRow notes a dynamic_update_slice in a loop that replaces one row, at a known place, by computed numbers. It returns nil for any other.
func (s *hloScope) updateRow(in []value) []value {
	if s.loops == 0 || len(in) < 3 || in[1].node == nil || !foldable(in[2:]...) {
		return nil
	}
	u := &rowUpdate{of: in[0], row: in[1]}
	if u.of.rows != nil {
		u.dims = u.of.rows.dims
	} else {
		u.dims = u.of.dims()
	}
	if len(u.dims) == 0 || len(in[2].known.data) != 1 || !slices.Equal(u.row.dims(), append([]int{1}, u.dims[1:]...)) {
		return nil
	}
	u.at = min(max(in[2].known.ints()[0], 0), u.dims[0]-1)
	return []value{{kind: u.row.kind, rows: u}}
}

// wholes returns a copy of values in which noted rows are joined.
func (b *builder) wholes(values []value) []value {
	out := slices.Clone(values)
	for i, v := range out {
		if v.rows != nil {
			out[i] = b.joined(v.rows)
		}
	}
	return out
}

func (b *builder) joined(last *rowUpdate) value {
	rows, base := map[int]value{}, value{rows: last}
	for u := last; u != nil; u = base.rows {
		if u.joined != nil {
			base = *u.joined
			break
		}
		if _, later := rows[u.at]; !later {
			rows[u.at] = u.row
		}
		base = u.of
	}
	var parts []value
	next := 0
	for _, at := range append(slices.Sorted(maps.Keys(rows)), last.dims[0]) {
		if at > next {
			parts = append(parts, b.cut(base, 0, next, at-next, 1))
		}
		if row, noted := rows[at]; noted {
			parts = append(parts, row)
		}
		next = at + 1
	}
	last.joined = new(b.join(0, parts...))
	return *last.joined
}
