package blocks

import (
	"slices"

	"github.com/gomlx/compute"
)

func size(dims []int) int {
	n := 1
	for _, d := range dims {
		n *= d
	}
	return n
}

// strides returns the strides of an array in row-major order.
func strides(dims []int) []int {
	out, n := make([]int, len(dims)), 1
	for i := len(dims) - 1; i >= 0; i-- {
		out[i] = n
		n *= dims[i]
	}
	return out
}

// walk returns base + Σ index·stride for every entry of an array, in order.
func walk(dims, strides []int, base int) []int32 {
	out := make([]int32, 0, size(dims))
	if cap(out) == 0 {
		return out
	}
	index := make([]int, len(dims))
	for at := base; ; {
		out = append(out, int32(at))
		i := len(dims) - 1
		for ; i >= 0; i-- {
			index[i]++
			at += strides[i]
			if index[i] < dims[i] {
				break
			}
			at -= index[i] * strides[i]
			index[i] = 0
		}
		if i < 0 {
			return out
		}
	}
}

// spreadPlaces returns for each entry of an array the corresponding entry of an operand. The operand is repeated along its axes with one entry.
func spreadPlaces(to, from []int) []int32 {
	step := make([]int, len(to))
	if len(from) == len(to) {
		for i, s := range strides(from) {
			if from[i] > 1 {
				step[i] = s
			}
		}
	}
	return walk(to, step, 0)
}

// places returns for each entry of an operation's result the entry of its first operand that it copies, −1 for padding. It is nil if the
// operation does more than moving numbers. to and from are the dimensions of the result and of the operand; the whole axis row may be
// shorter there than in the graph (−1: there is no such axis).
func places(n *node, to, from []int, row int) []int32 {
	step, base, in := make([]int, len(to)), 0, strides(from)
	switch n.op {
	case compute.OpTypeReshape:
		return walk(to, strides(to), 0)
	case compute.OpTypeTranspose:
		for i, a := range n.attributes.([]int) {
			step[i] = in[a]
		}
	case compute.OpTypeBroadcastInDim:
		for i, a := range n.attributes.([]int) {
			if from[i] > 1 {
				step[a] = in[i]
			}
		}
	case compute.OpTypeSlice:
		at := n.attributes.(sliceAttributes)
		for i := range to {
			if step[i] = in[i]; i != row {
				step[i], base = in[i]*at.strides[i], base+at.starts[i]*in[i]
			}
		}
	case compute.OpTypeReverse:
		for i := range to {
			if step[i] = in[i]; slices.Contains(n.attributes.([]int), i) {
				step[i], base = -in[i], base+(from[i]-1)*in[i]
			}
		}
	case opNeighbours:
		return neighbourPlaces(to, from)
	case compute.OpTypePad:
		return padPlaces(n.attributes.([]compute.PadAxis), to, from)
	case compute.OpTypeGather:
		return gatherPlaces(n, to, from)
	default:
		return nil
	}
	return walk(to, step, base)
}

func padPlaces(at []compute.PadAxis, to, from []int) []int32 {
	out, in := make([]int32, size(to)), strides(from)
	for i := range out {
		rest, place := i, 0
		for a := len(to) - 1; a >= 0 && place >= 0; a-- {
			j := rest % to[a]
			rest /= to[a]
			if a < len(at) {
				j -= at[a].Start
				if j%(at[a].Interior+1) != 0 {
					place = -1
					break
				}
				j /= at[a].Interior + 1
			}
			if j < 0 || j >= from[a] {
				place = -1
				break
			}
			place += j * in[a]
		}
		out[i] = int32(place)
	}
	return out
}

// constants returns the numbers of an integer constant; nil for any other node.
func constants(n *node) []int {
	switch n.op {
	case compute.OpTypeReshape:
		return constants(n.in[0])
	case compute.OpTypeConstant:
		switch v := n.attributes.(type) {
		case []int32:
			return wide(v)
		case []int64:
			return wide(v)
		}
	}
	return nil
}

func wide[T int32 | int64](v []T) []int {
	out := make([]int, len(v))
	for i, x := range v {
		out[i] = int(x)
	}
	return out
}

// gatherPlaces returns the places for a Gather with constant indices. As on XLA, an index beyond the end selects the last entry.
func gatherPlaces(n *node, to, from []int) []int32 {
	at, indices, shape := n.attributes.(gatherAttributes), constants(n.in[1]), n.in[1].shape.Dimensions
	if indices == nil {
		return nil
	}
	in, index := strides(from), strides(append(slices.Clone(shape), 1)) // the index axis may be missing at the end
	starts := 1
	if at.indexAxis < len(shape) {
		starts = shape[at.indexAxis]
	}
	var kept []int // axes of the operand that belong to the offsets
	for a := range from {
		if !slices.Contains(at.collapsed, a) {
			kept = append(kept, a)
		}
	}
	out := make([]int32, size(to))
	coordinates := make([]int, len(to))
	for i := range out {
		place, which, rest := 0, 0, i
		for a := len(to) - 1; a >= 0; a-- {
			coordinates[a], rest = rest%to[a], rest/to[a]
		}
		batch := 0
		for a, c := range coordinates {
			if k := slices.Index(at.offsets, a); k >= 0 {
				place += c * in[kept[k]]
				continue
			}
			if batch == at.indexAxis {
				batch++
			}
			which += c * index[batch]
			batch++
		}
		for k := range starts {
			step := 1
			if at.indexAxis < len(shape) {
				step = index[at.indexAxis]
			}
			a := at.starts[k]
			place += min(max(indices[which+k*step], 0), from[a]-min(at.sizes[a], from[a])) * in[a]
		}
		out[i] = int32(place)
	}
	return out
}
