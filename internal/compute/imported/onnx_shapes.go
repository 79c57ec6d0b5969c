package imported

import (
	"errors"
	"fmt"
	"slices"
)

// onnxShapes are the operations that rearrange numbers.
var onnxShapes = map[string]onnxOp{
	"Shape": func(c *onnxCall) value {
		d := c.arg(0).dims()
		from, to := wrap(c.int("start", 0), len(d)), wrap(c.int("end", len(d)), len(d))
		return constant(integers(d[from:max(from, to)]...))
	},
	"Size":    func(c *onnxCall) value { return constant(scalar(integer, float64(size(c.arg(0).dims())))) },
	"Reshape": (*onnxCall).reshape,
	"Flatten": func(c *onnxCall) value {
		d := c.arg(0).dims()
		axis := wrap(c.int("axis", 1), len(d))
		return c.b.reshape(c.arg(0), size(d[:axis]), size(d[axis:]))
	},
	"Squeeze":   (*onnxCall).squeeze,
	"Unsqueeze": (*onnxCall).unsqueeze,
	"Transpose": func(c *onnxCall) value {
		order := c.list("perm")
		if order == nil {
			order = span(0, c.arg(0).rank())
			slices.Reverse(order)
		}
		return c.b.transpose(c.arg(0), order...)
	},
	"Expand": func(c *onnxCall) value {
		return c.b.expand(c.arg(0), broadcast(c.arg(0).dims(), c.ints(1, "sizes"))...)
	},
	"Tile": func(c *onnxCall) value {
		x := c.arg(0)
		for axis, n := range c.ints(1, "repeats") {
			if n < 1 || n > maxNodes {
				panic(fmt.Errorf("%d repeats", n))
			}
			x = c.b.repeat(x, axis, n)
		}
		return x
	},
	"Concat": func(c *onnxCall) value {
		return c.b.join(axisOf(c.int("axis", 0), c.arg(0).rank()), c.every()...)
	},
	"Slice":             (*onnxCall).slice,
	"SequenceConstruct": func(c *onnxCall) value { return value{list: c.every()} },
	"SplitToSequence":   (*onnxCall).splitToSequence,
	"SequenceLength":    func(c *onnxCall) value { return constant(scalar(integer, float64(len(c.arg(0).list)))) },
	"SequenceAt": func(c *onnxCall) value {
		list := c.arg(0).list
		return list[axisOf(int(c.number(1, "place")), len(list))]
	},
	"ConcatFromSequence": func(c *onnxCall) value {
		list := slices.Clone(c.arg(0).list)
		if len(list) == 0 {
			panic(errors.New("an empty sequence"))
		}
		if c.int("new_axis", 0) == 0 {
			return c.b.join(axisOf(c.int("axis", 0), list[0].rank()), list...)
		}
		axis := axisOf(c.int("axis", 0), list[0].rank()+1)
		for i, v := range list {
			list[i] = c.b.reshape(v, slices.Insert(slices.Clone(v.dims()), axis, 1)...)
		}
		return c.b.join(axis, list...)
	},
	"Gather": func(c *onnxCall) value {
		return c.b.take(c.arg(0), c.arg(1), axisOf(c.int("axis", 0), c.arg(0).rank()))
	},
	"GatherElements": func(c *onnxCall) value {
		return c.gather(c.b.onLines(c.arg(1), c.arg(0).dims(), axisOf(c.int("axis", 0), c.arg(0).rank())))
	},
	"GatherND": func(c *onnxCall) value {
		return c.gather(c.b.onFirst(c.arg(1), c.arg(0).dims(), c.int("batch_dims", 0)))
	},
	"ScatterElements": func(c *onnxCall) value {
		return c.scatter(c.b.onLines(c.arg(1), c.arg(0).dims(), axisOf(c.int("axis", 0), c.arg(0).rank())))
	},
	"ScatterND": func(c *onnxCall) value { return c.scatter(c.b.onFirst(c.arg(1), c.arg(0).dims(), 0)) },
	"Pad":       (*onnxCall).pad,
	"Range": func(c *onnxCall) value {
		from, to, step := c.number(0, "start"), c.number(1, "limit"), c.number(2, "step")
		n := 0.0
		if step != 0 {
			n = (to - from) / step
		}
		if !(n < maxHost) {
			panic(fmt.Errorf("from %v to %v in steps of %v", from, to, step))
		}
		out := &array{kind: c.arg(0).kind}
		for i := 0; float64(i) < n; i++ {
			out.data = append(out.data, from+float64(i)*step)
		}
		out.dims = []int{len(out.data)}
		return constant(out)
	},
	"ConstantOfShape": func(c *onnxCall) value {
		fill := scalar(float, 0)
		if a := c.attr("value"); a != nil && a.t != nil && len(a.t.raw) == a.t.elem.width {
			fill = scalar(a.t.elem.kind, a.t.values()[0])
		}
		return c.b.expand(constant(fill), c.ints(0, "sizes")...)
	},
	"EyeLike": func(c *onnxCall) value {
		d := c.arg(0).dims()
		k := float
		if a := c.attr("dtype"); a != nil {
			k = onnxTypes[a.i].kind
		}
		return c.b.convert(c.b.diagonal(d, func(row, column int) bool { return column == row+c.int("k", 0) }), k)
	},
	"Trilu": func(c *onnxCall) value {
		x, shift, upper := c.arg(0), 0, c.int("upper", 1) == 1
		if c.has(1) {
			shift = int(c.number(1, "diagonal"))
		}
		kept := c.b.diagonal(x.dims()[max(0, x.rank()-2):], func(row, column int) bool { return upper && column >= row+shift || !upper && column <= row+shift })
		return c.b.where(kept, x, constant(scalar(x.kind, 0)))
	},
	"OneHot": func(c *onnxCall) value {
		x, n := c.arg(0), int(c.number(1, "depth"))
		axis := axisOf(c.int("axis", -1), x.rank()+1)
		wide := c.b.reshape(x, slices.Insert(slices.Clone(x.dims()), axis, 1)...)
		row := slices.Repeat([]int{1}, x.rank()+1)
		row[axis] = n
		places := c.b.iota(integer, axis, row...)
		if x.hot == nil || axis != x.rank() { // categories are never negative
			wide = c.b.where(c.b.compare("lt", wide, num(0)), c.b.add(wide, constant(scalar(integer, float64(n)))), wide)
		}
		return c.b.where(c.b.compare("eq", wide, places), c.b.take(c.arg(2), constant(scalar(integer, 1)), 0), c.b.take(c.arg(2), constant(scalar(integer, 0)), 0))
	},
	"DepthToSpace": func(c *onnxCall) value {
		x, k := c.arg(0), c.int("blocksize", 1)
		d := x.dims()
		if k < 1 || len(d) != 4 || d[1]%(k*k) != 0 {
			panic(fmt.Errorf("blocks of %d by %d from %v", k, k, d))
		}
		if c.text("mode", "DCR") == "CRD" {
			x = c.b.transpose(c.b.reshape(x, d[0], d[1]/k/k, k, k, d[2], d[3]), 0, 1, 4, 2, 5, 3)
		} else {
			x = c.b.transpose(c.b.reshape(x, d[0], k, k, d[1]/k/k, d[2], d[3]), 0, 3, 4, 1, 5, 2)
		}
		return c.b.reshape(x, d[0], d[1]/k/k, d[2]*k, d[3]*k)
	},
	"SpaceToDepth": func(c *onnxCall) value {
		x, k := c.arg(0), c.int("blocksize", 1)
		d := x.dims()
		if k < 1 || len(d) != 4 || d[2]%k != 0 || d[3]%k != 0 {
			panic(fmt.Errorf("blocks of %d by %d from %v", k, k, d))
		}
		order := []int{0, 3, 5, 1, 2, 4}
		switch mode := c.text("mode", "DCR"); mode {
		case "DCR":
		case "CRD": // the channels of the image come first
			order = []int{0, 1, 3, 5, 2, 4}
		default:
			panic(fmt.Errorf("mode %s", mode))
		}
		x = c.b.transpose(c.b.reshape(x, d[0], d[1], d[2]/k, k, d[3]/k, k), order...)
		return c.b.reshape(x, d[0], d[1]*k*k, d[2]/k, d[3]/k)
	},
	"NonZero": func(c *onnxCall) value {
		x := c.arg(0)
		if x.known == nil {
			panic(errors.New(statesDecide))
		}
		at, out := strides(x.dims()), &array{kind: integer, dims: []int{x.rank(), 0}}
		for axis, step := range at {
			for i, v := range x.known.data {
				if v != 0 {
					out.data = append(out.data, float64(i/step%x.dims()[axis]))
				}
			}
		}
		if x.rank() > 0 {
			out.dims[1] = len(out.data) / x.rank()
		}
		return constant(out)
	},
}

// cropped returns only the negative entries of pads; others become 0.
func cropped(pads []int) []int {
	out := make([]int, len(pads))
	for i, n := range pads {
		out[i] = min(0, n)
	}
	return out
}

// wrap converts an index on an axis of size n: negative ones count from the end, and the result is clamped to the axis.
func wrap(i, n int) int {
	if i < 0 {
		i += n
	}
	return min(max(i, 0), n)
}

// diagonal returns a matrix of truth values, which inside decides.
func (b *builder) diagonal(dims []int, inside func(row, column int) bool) value {
	if len(dims) != 2 {
		panic(fmt.Errorf("an array of %v, want a matrix", dims))
	}
	return constant(scalar(boolean, 0).pick(dims, 1, func(index []int) int {
		if inside(index[0], index[1]) {
			return -1
		}
		return 0
	}))
}

// repeat concatenates n copies of x along an axis.
func (b *builder) repeat(x value, axis, n int) value {
	if n == 1 {
		return x
	}
	d := x.dims()
	wide := slices.Insert(slices.Clone(d), axis, 1)
	wide = slices.Clone(wide)
	x = b.reshape(x, wide...)
	wide[axis] = n
	x = b.expand(x, wide...)
	joined := slices.Clone(d)
	joined[axis] *= n
	return b.reshape(x, joined...)
}

func (c *onnxCall) reshape() value {
	d, to, zeros := c.arg(0).dims(), c.ints(1, "shape"), c.int("allowzero", 0) == 1
	for i, n := range to {
		if n == 0 && !zeros {
			if i >= len(d) {
				panic(fmt.Errorf("%v as %v", d, to))
			}
			to[i] = d[i]
		}
	}
	return c.b.reshape(c.arg(0), to...)
}

func (c *onnxCall) squeeze() value {
	d := c.arg(0).dims()
	axes := axesOf(c.ints(1, "axes"), len(d))
	to := []int{}
	for i, n := range d {
		if !slices.Contains(axes, i) && (len(axes) > 0 || n != 1) {
			to = append(to, n)
		}
	}
	return c.b.reshape(c.arg(0), to...)
}

func (c *onnxCall) unsqueeze() value {
	to, axes := slices.Clone(c.arg(0).dims()), c.ints(1, "axes")
	axes = axesOf(axes, len(to)+len(axes))
	slices.Sort(axes)
	for _, a := range axes {
		to = slices.Insert(to, min(a, len(to)), 1)
	}
	return c.b.reshape(c.arg(0), to...)
}

func (c *onnxCall) slice() value {
	x := c.arg(0)
	from, to, axes, steps := c.ints(1, "starts"), c.ints(2, "ends"), c.ints(3, "axes"), c.ints(4, "steps")
	if len(from) != len(to) || axes != nil && len(axes) != len(from) || steps != nil && len(steps) != len(from) {
		panic(fmt.Errorf("%d starts and %d ends", len(from), len(to)))
	}
	for i := range from {
		axis, step := i, 1
		if axes != nil {
			axis = axes[i]
		}
		axis = axisOf(axis, x.rank())
		if steps != nil {
			step = steps[i]
		}
		d := x.dims()[axis]
		var first, n int
		switch {
		case step > 0:
			first = wrap(from[i], d)
			n = (wrap(to[i], d) - first + step - 1) / step
		case step < 0:
			end := to[i] // −1 after counting from the end is before the first
			if end < 0 {
				end = max(end+d, -1)
			}
			if first = from[i]; first < 0 {
				first += d
			}
			first = min(first, d-1)
			n = (first - min(end, d-1) - step - 1) / -step
		default:
			panic(errors.New("a step of 0"))
		}
		x = c.b.cut(x, axis, first, max(0, n), step)
	}
	return x
}

func (c *onnxCall) split() []value {
	x := c.arg(0)
	axis := axisOf(c.int("axis", 0), x.rank())
	d, sizes := x.dims()[axis], c.ints(1, "split")
	n := c.int("num_outputs", len(c.out))
	if n != len(c.out) {
		panic(fmt.Errorf("%d parts for %d results", n, len(c.out)))
	}
	if sizes == nil {
		each := (d + n - 1) / n
		for at := 0; at < d; at += each {
			sizes = append(sizes, min(each, d-at))
		}
	}
	var out []value
	at := 0
	for _, n := range sizes {
		out = append(out, c.b.cut(x, axis, at, n, 1))
		at += n
	}
	if at != d {
		panic(fmt.Errorf("parts of %v from %d", sizes, d))
	}
	return out
}

// splitToSequence splits an axis into parts of the given sizes, or of one size except for the last part; by default into single entries.
func (c *onnxCall) splitToSequence() value {
	x := c.arg(0)
	axis := axisOf(c.int("axis", 0), x.rank())
	d, sizes := x.dims()[axis], c.ints(1, "parts")
	if len(sizes) == 0 || c.has(1) && c.in[1].rank() == 0 {
		each := 1
		if len(sizes) == 1 {
			each = max(1, sizes[0])
		}
		sizes = nil
		for at := 0; at < d; at += each {
			sizes = append(sizes, min(each, d-at))
		}
	}
	var list []value
	at := 0
	for _, n := range sizes {
		part := c.b.cut(x, axis, at, n, 1)
		if !c.has(1) && c.int("keepdims", 1) == 0 {
			part = c.b.reshape(part, slices.Delete(slices.Clone(x.dims()), axis, axis+1)...)
		}
		list = append(list, part)
		at += n
	}
	return value{list: list}
}

func (c *onnxCall) pad() value {
	x, pads := c.arg(0), c.ints(1, "pads")
	axes := span(0, x.rank())
	if c.has(3) {
		axes = axesOf(c.ints(3, "axes"), x.rank())
	}
	if len(pads) != 2*len(axes) {
		panic(fmt.Errorf("%d pads for %d axes", len(pads), len(axes)))
	}
	low, high := make([]int, x.rank()), make([]int, x.rank())
	for i, axis := range axes {
		low[axis], high[axis] = pads[i], pads[i+len(axes)]
	}
	mode := c.text("mode", "constant")
	if mode == "constant" {
		fill := constant(scalar(x.kind, c.float("value", 0)))
		if c.has(2) {
			fill = c.b.reshape(c.in[2])
		}
		return c.b.pad(x, fill, low, high, nil)
	}
	x = c.b.pad(x, num(0), cropped(low), cropped(high), nil)
	low, high = atLeast0(low), atLeast0(high)
	for axis, d := range x.dims() {
		if low[axis] == 0 && high[axis] == 0 {
			continue
		}
		var at []int
		for i := -low[axis]; i < d+high[axis]; i++ {
			k := i
			switch mode {
			case "edge":
				k = min(max(i, 0), d-1)
			case "wrap":
				k = ((i % d) + d) % d
			case "reflect":
				if d > 1 {
					k = ((i % (2*d - 2)) + 2*d - 2) % (2*d - 2)
					k = min(k, 2*d-2-k)
				} else {
					k = 0
				}
			default:
				panic(fmt.Errorf("mode %s", mode))
			}
			if at = append(at, k); len(at) > maxHost {
				panic(fmt.Errorf("pads %v", pads))
			}
		}
		x = c.b.take(x, constant(integers(at...)), axis)
	}
	return x
}
