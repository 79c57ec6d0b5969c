package datasets

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// selectRows returns an array of the rows with some ascending indices. Those of mapped files stay there.
func (a *array) selectRows(rows []int) array {
	width := a.row()
	out := a.newLike(len(rows))
	switch {
	case !a.typed():
		out.data = rng.Rows(a.data, width, rows)
	case a.files() == nil:
		bytes := width * a.size
		out.stored = hostmem.New(len(rows) * bytes)
		for k, row := range rows {
			a.copyBytes(out.stored.Bytes[k*bytes:][:bytes], row*width)
		}
	default:
		for first, end := 0, 0; first < len(rows); first = end {
			for end < len(rows) && rows[end]-rows[first] == end-first {
				end++
			}
			a.eachShard(rows[first]*width, (end-first)*width, func(shard *array, from, begin, end int) {
				out.shards = append(out.shards, shard.sliceRows(from/width, (end-begin)/width))
				out.starts = append(out.starts, first*width+begin)
			})
		}
	}
	return out
}

// sliceRows returns n consecutive rows of a typed array without shards.
func (a *array) sliceRows(first, n int) *array {
	out := a.newLike(n)
	if a.inPlace == nil {
		out.stored = hostmem.New(out.len() * a.size)
		a.copyBytes(out.stored.Bytes, first*a.row())
		return &out
	}
	out.inPlace = new(*a.inPlace)
	out.inPlace.at += first * a.row() * a.size
	return &out
}

// newLike returns an array of n rows with the type and the shape of these, still without numbers.
func (a *array) newLike(n int) array {
	return array{dtype: a.dtype, shape: slices.Concat([]int{n}, a.shape[1:]), inFile: a.inFile, size: a.size, decode: a.decode}
}
