package imported

import (
	"errors"
	"fmt"
	"math"
	"slices"
)

// onnxLayers are the operations of networks: products, convolutions, norms, pooling, attention.
var onnxLayers = map[string]onnxOp{
	"MatMul": func(c *onnxCall) value { return c.b.matMul(c.arg(0), c.arg(1)) },
	"Gemm":   (*onnxCall).gemm,
	"Einsum": func(c *onnxCall) value { return c.b.einsum(c.text("equation", ""), c.every()) },
	"Conv":   (*onnxCall).conv, "ConvTranspose": (*onnxCall).convTranspose, "Col2Im": (*onnxCall).col2Im,
	"InstanceNormalization": func(c *onnxCall) value {
		x := c.arg(0)
		return c.affine(c.b.normal(x, span(2, x.rank()), c.float("epsilon", 1e-5)))
	},
	"GroupNormalization": (*onnxCall).groupNorm,
	"RMSNormalization": func(c *onnxCall) value {
		x, b := c.arg(0), c.b
		axes := span(axisOf(c.int("axis", -1), x.rank()), x.rank())
		mean := b.reduce("mean", b.mul(x, x), axes, true)
		return b.mul(b.mul(x, b.apply("rsqrt", b.add(mean, num(c.float("epsilon", 1e-5))))), c.arg(1))
	},
	"MeanVarianceNormalization": func(c *onnxCall) value {
		axes := c.list("axes")
		if axes == nil {
			axes = []int{0, 2, 3}
		}
		b, x := c.b, c.arg(0)
		axes = axesOf(axes, x.rank())
		x = b.sub(x, b.reduce("mean", x, axes, true))
		width := b.apply("sqrt", b.reduce("mean", b.mul(x, x), axes, true))
		return b.div(x, b.add(width, num(c.float("epsilon", 1e-9))))
	},
	"LRN":               (*onnxCall).lrn,
	"GlobalAveragePool": func(c *onnxCall) value { return c.b.reduce("mean", c.arg(0), span(2, c.arg(0).rank()), true) },
	"GlobalMaxPool":     func(c *onnxCall) value { return c.b.reduce("max", c.arg(0), span(2, c.arg(0).rank()), true) },
	"AveragePool":       (*onnxCall).averagePool,
	"MaxPool":           (*onnxCall).maxPool,
	"LpPool": func(c *onnxCall) value {
		if p := c.int("p", 2); p != 2 {
			panic(fmt.Errorf("p = %d, want 2", p))
		}
		x := c.arg(0)
		w := c.window(x.dims()[2:])
		return c.b.apply("sqrt", c.b.pool("add", c.b.mul(x, x), w, num(0)))
	},
	"Resize": (*onnxCall).resize, "Upsample": (*onnxCall).resize,
	"Attention":  (*onnxCall).attention,
	"DFT":        (*onnxCall).fourier,
	"Det":        func(c *onnxCall) value { return c.b.determinant(c.arg(0)) },
	"GridSample": (*onnxCall).gridSample, "AffineGrid": (*onnxCall).affineGrid,
}

// kelvinOps are operations that ONNX does not have, most of them for square matrices [..., n, n]. The function export in
// examples/python/kelvin_model.py writes them. ONNX Runtime only has the first.
var kelvinOps = map[string]onnxOp{
	"Inverse":  func(c *onnxCall) value { return c.b.inverse(c.arg(0)) },
	"Cholesky": func(c *onnxCall) value { return c.b.cholesky(c.arg(0), true) },
	"InverseTriangular": func(c *onnxCall) value {
		return c.b.inverseTriangular(c.arg(0), triangle{upper: c.int("upper", 0) == 1, unit: c.int("unit", 0) == 1})
	},
	"LogGamma": func(c *onnxCall) value { return c.b.apply("lgamma", c.arg(0)) },
	"Digamma":  func(c *onnxCall) value { return c.b.apply("digamma", c.arg(0)) },
	"Erfcx":    func(c *onnxCall) value { return c.b.apply("erfcx", c.arg(0)) },
	"SignDet":  func(c *onnxCall) value { sign, _ := c.b.logDeterminant(c.arg(0)); return sign },
	"LogDet":   func(c *onnxCall) value { _, log := c.b.logDeterminant(c.arg(0)); return log },
}

// matMul is the matrix product with NumPy's rules.
func (b *builder) matMul(x, y value) value {
	row, column := x.rank() == 1, y.rank() == 1
	if row {
		x = b.reshape(x, 1, x.dims()[0])
	}
	if column {
		y = b.reshape(y, y.dims()[0], 1)
	}
	if x.rank() < 2 || y.rank() < 2 {
		panic(fmt.Errorf("a product of %v and %v", x.dims(), y.dims()))
	}
	p, q := x.dims(), y.dims()
	if p[len(p)-1] != q[len(q)-2] {
		panic(fmt.Errorf("a product of %v and %v", p, q))
	}
	out, solved := b.solvedProduct(x, y)
	switch {
	case solved:
	case len(q) == 2: // the same matrix for all: use one large product
		flat := b.dot(b.reshape(x, -1, p[len(p)-1]), y, []int{1}, nil, []int{0}, nil)
		out = b.reshape(flat, append(slices.Clone(p[:len(p)-1]), q[1])...)
	default:
		batch := broadcast(p[:len(p)-2], q[:len(q)-2])
		x = b.expand(x, append(slices.Clone(batch), p[len(p)-2:]...)...)
		y = b.expand(y, append(slices.Clone(batch), q[len(q)-2:]...)...)
		n := len(batch)
		out = b.dot(x, y, []int{n + 1}, span(0, n), []int{n}, span(0, n))
	}
	d := slices.Clone(out.dims())
	if column {
		d = d[:len(d)-1]
	}
	if row {
		d = slices.Delete(d, len(out.dims())-2, len(out.dims())-1)
	}
	return b.reshape(out, d...)
}

func (c *onnxCall) gemm() value {
	x, w, turnX, turnW := c.arg(0), c.arg(1), c.int("transA", 0), c.int("transB", 0)
	if x.rank() != 2 || w.rank() != 2 {
		panic(fmt.Errorf("%v times %v, want two matrices: MatMul takes others", x.dims(), w.dims()))
	}
	y := c.b.dot(x, w, []int{1 - turnX}, nil, []int{turnW}, nil)
	if alpha := c.float("alpha", 1); alpha != 1 {
		y = c.b.mul(y, num(alpha))
	}
	if c.has(2) {
		bias := c.in[2]
		if beta := c.float("beta", 1); beta != 1 {
			bias = c.b.mul(bias, num(beta))
		}
		y = c.b.add(y, bias)
	}
	return y
}

// affine multiplies the channels of x by operand 1 and adds operand 2.
func (c *onnxCall) affine(x value) value {
	return c.b.add(c.b.mul(x, c.b.channels(c.arg(1), x.rank())), c.b.channels(c.arg(2), x.rank()))
}

func (c *onnxCall) groupNorm() value {
	x, groups, b := c.arg(0), c.int("num_groups", 1), c.b
	d := x.dims()
	if groups < 1 || len(d) < 2 || d[1]%groups != 0 {
		panic(fmt.Errorf("%v in %d groups", d, groups))
	}
	y := b.normal(b.reshape(x, d[0], groups, -1), []int{2}, c.float("epsilon", 1e-5))
	if size(c.arg(1).dims()) == groups && groups != d[1] { // one number per group, as up to version 18
		return b.reshape(c.affine(y), d...)
	}
	return c.affine(b.reshape(y, d...))
}

func (c *onnxCall) layerNorm() []value {
	x, b := c.arg(0), c.b
	axes := span(axisOf(c.int("axis", -1), x.rank()), x.rank())
	mean := b.reduce("mean", x, axes, true)
	x = b.sub(x, mean)
	scale := b.apply("rsqrt", b.add(b.reduce("mean", b.mul(x, x), axes, true), num(c.float("epsilon", 1e-5))))
	y := b.mul(x, scale)
	if c.has(1) {
		y = b.mul(y, c.in[1])
	}
	if c.has(2) {
		y = b.add(y, c.in[2])
	}
	return []value{y, mean, scale}
}

// batchNorm normalises with the statistics of the file, as a trained network does.
func (c *onnxCall) batchNorm() []value {
	outputs := len(slices.DeleteFunc(slices.Clone(c.out), func(name string) bool { return name == "" }))
	if c.int("training_mode", 0) == 1 || c.scope.opset < 14 && outputs > 1 {
		panic(errors.New("statistics over a batch, want an energy of each state alone: export after model.eval()"))
	}
	x, b := c.arg(0), c.b
	scale := b.mul(c.arg(1), b.apply("rsqrt", b.add(c.arg(4), num(c.float("epsilon", 1e-5)))))
	x = b.sub(x, b.channels(c.arg(3), x.rank()))
	return []value{b.add(b.mul(x, b.channels(scale, x.rank())), b.channels(c.arg(2), x.rank()))}
}

// lrn is local response normalisation, by the squares of neighbouring channels.
func (c *onnxCall) lrn() value {
	x, b, n := c.arg(0), c.b, c.int("size", 1)
	near := &array{float, []int{x.dims()[1], x.dims()[1]}, nil}
	for i := range x.dims()[1] {
		for j := range x.dims()[1] {
			near.data = append(near.data, truth(i-j <= (n-1)/2 && j-i <= n/2))
		}
	}
	// near is [from, to]: a channel j sums those from j−⌊(n−1)/2⌋ to j+⌈(n−1)/2⌉.
	sum := b.along(b.mul(x, x), b.transpose(constant(near), 1, 0), 1)
	scale := b.add(num(c.float("bias", 1)), b.mul(num(c.float("alpha", 1e-4)/float64(n)), sum))
	return b.mul(x, b.apply("exp", b.mul(num(-c.float("beta", 0.75)), b.apply("log", scale))))
}

// attention is Attention of versions 23 to 25 without a cache. Queries, keys and values are [batch, heads, length, width] or [batch,
// length, heads·width].
func (c *onnxCall) attention() value {
	b := c.b
	q, k, v := c.arg(0), c.arg(1), c.arg(2)
	joined := q.rank() == 3
	heads := func(x value, n int) value {
		if !joined {
			return x
		}
		d := x.dims()
		return b.transpose(b.reshape(x, d[0], d[1], n, -1), 0, 2, 1, 3)
	}
	n := c.int("q_num_heads", 1)
	kv := c.int("kv_num_heads", n)
	q, k, v = heads(q, n), heads(k, kv), heads(v, kv)
	if q.rank() != 4 || q.dims()[1]%k.dims()[1] != 0 || c.has(4) || c.has(5) {
		panic(fmt.Errorf("queries of %v and keys of %v, want [batch, heads, length, width] and nothing kept from before", q.dims(), k.dims()))
	}
	if times := q.dims()[1] / k.dims()[1]; times > 1 { // several heads share keys
		share := func(x value) value {
			d := x.dims()
			x = b.expand(b.reshape(x, d[0], d[1], 1, d[2], d[3]), d[0], d[1], times, d[2], d[3])
			return b.reshape(x, d[0], d[1]*times, d[2], d[3])
		}
		k, v = share(k), share(v)
	}
	scores := b.matMul(q, b.transpose(k, 0, 1, 3, 2))
	scores = b.mul(scores, num(c.float("scale", 1/math.Sqrt(float64(q.dims()[3])))))
	if cap := c.float("softcap", 0); cap > 0 {
		scores = b.mul(num(cap), b.apply("tanh", b.div(scores, num(cap))))
	}
	mask := func(seen value) { scores = b.where(seen, scores, num(math.Inf(-1))) }
	whole := func(n int) value { return constant(scalar(integer, float64(n))) }
	d := scores.dims()
	place, column := b.iota(integer, 2, 1, 1, d[2], 1), b.iota(integer, 3, 1, 1, 1, d[3])
	if c.has(6) { // lengths of keys and values; the queries are at their end
		n := b.reshape(c.in[6], d[0], 1, 1, 1)
		mask(b.compare("lt", column, n))
		place = b.add(place, b.sub(n, whole(d[2])))
	}
	if c.int("is_causal", 0) == 1 {
		mask(b.compare("le", column, place))
	}
	if left := c.int("left_window_size", -1); left >= 0 {
		mask(b.compare("ge", column, b.sub(place, whole(left))))
	}
	if right := c.int("right_window_size", -1); right >= 0 {
		mask(b.compare("le", column, b.add(place, whole(right))))
	}
	if c.has(3) {
		if c.in[3].kind == boolean {
			mask(c.in[3])
		} else {
			scores = b.add(scores, c.in[3])
		}
	}
	e := b.exponents(scores, []int{3})
	sum := b.reduce("sum", e, []int{3}, true)
	y := b.matMul(b.div(e, b.where(b.compare("eq", sum, num(0)), num(1), sum)), v) // 0 if everything is masked
	if joined {
		d = y.dims()
		y = b.reshape(b.transpose(y, 0, 2, 1, 3), d[0], d[2], d[1]*d[3])
	}
	return y
}

// fourier is the discrete Fourier transform along an axis, computed as a product with cosines and sines. The last axis of argument and
// result has the real part and, if its size is 2, the imaginary part. For real signals, one half of the spectrum is enough, since the other
// mirrors it.
func (c *onnxCall) fourier() value {
	x, b := c.arg(0), c.b
	last := x.rank() - 1
	axis := c.int("axis", 1)
	if c.has(2) {
		axis = int(c.number(2, "axis"))
	} else if c.scope.opset >= 20 {
		axis = -2
	}
	axis = axisOf(axis, x.rank())
	inverse, oneSided := c.int("inverse", 0) == 1, c.int("onesided", 0) == 1
	n := x.dims()[axis]
	if inverse && oneSided {
		n = 2 * (n - 1)
	}
	if c.has(1) {
		n = int(c.number(1, "length"))
	}
	if n < 1 || n > maxHost {
		panic(fmt.Errorf("length %d", n))
	}
	from, to := n, n
	if oneSided && inverse {
		from = n/2 + 1
	} else if oneSided {
		to = n/2 + 1
	}
	if more := from - x.dims()[axis]; more != 0 {
		high := make([]int, x.rank())
		high[axis] = more
		x = b.pad(x, num(0), make([]int, x.rank()), high, nil)
	}
	cosines, sines := &array{float, []int{from, to}, make([]float64, size([]int{from, to}))}, &array{float, []int{from, to}, make([]float64, from*to)}
	for i := range cosines.data {
		k, scale, sign := i/to, 1.0, -1.0
		if inverse {
			scale, sign = 1/float64(n), 1
			if oneSided && k > 0 && 2*k != n { // count the mirrored half too
				scale *= 2
			}
		}
		angle := 2 * math.Pi * float64(k*(i%to)%n) / float64(n)
		cosines.data[i], sines.data[i] = scale*math.Cos(angle), sign*scale*math.Sin(angle)
	}
	re := b.cut(x, last, 0, 1, 1)
	outRe, outIm := b.along(re, constant(cosines), axis), b.along(re, constant(sines), axis)
	if x.dims()[last] == 2 {
		im := b.cut(x, last, 1, 1, 1)
		outRe, outIm = b.sub(outRe, b.along(im, constant(sines), axis)), b.add(outIm, b.along(im, constant(cosines), axis))
	}
	if inverse && oneSided {
		return outRe
	}
	return b.join(last, outRe, outIm)
}

// recurrent builds LSTM, GRU and RNN step by step: gates is the number of blocks in their weights.
//
// x is [steps, batch, in]. W [directions, gates·hidden, in], R [directions, gates·hidden, hidden] and B [directions, 2·gates·hidden]
// contain the gates one after another. It returns all states [steps, directions, batch, hidden], the last ones [directions, batch, hidden]
// and, for an LSTM, the last cells.
func recurrent(gates int) func(c *onnxCall) []value {
	return func(c *onnxCall) []value {
		x, b := c.arg(0), c.b
		steps, hidden := x.dims()[0], c.arg(2).dims()[2]
		switch {
		case c.int("layout", 0) != 0:
			panic(errors.New("the batch on the first axis, want the steps there"))
		case c.has(7) || c.attr("clip") != nil || c.int("input_forget", 0) != 0:
			panic(errors.New("with peepholes, clipping or coupled gates"))
		case c.has(4) && (c.in[4].known == nil || slices.ContainsFunc(c.in[4].known.ints(), func(n int) bool { return n != steps })):
			panic(errors.New("sequences of several lengths, want one"))
		}
		activation, usual := "tanh", []string{"Tanh", "Sigmoid"}
		if a := c.attr("activations"); a != nil {
			if gates == 1 && slices.Contains(a.texts, "Relu") {
				activation, usual = "relu", []string{"Relu"}
			}
			if i := slices.IndexFunc(a.texts, func(f string) bool { return !slices.Contains(usual, f) }); i >= 0 {
				panic(fmt.Errorf("with %s, want the usual functions", a.texts[i]))
			}
		}
		if steps > maxRounds {
			panic(fmt.Errorf("%d steps, want at most %d", steps, maxRounds))
		}
		var all, lasts, cells []value
		directions := c.arg(1).dims()[0]
		for d := range directions {
			of := func(i int) value { // returns the part of operand i for this direction
				v := c.arg(i)
				return b.reshape(b.cut(v, 0, d, 1, 1), v.dims()[1:]...)
			}
			zero := b.expand(num(0), x.dims()[1], hidden)
			h, cell := zero, zero
			if c.has(5) {
				h = of(5)
			}
			if c.has(6) {
				cell = of(6)
			}
			w, r, biasW, biasR := of(1), of(2), num(0), num(0)
			if c.has(3) {
				biasW, biasR = b.cut(of(3), 0, 0, gates*hidden, 1), b.cut(of(3), 0, gates*hidden, gates*hidden, 1)
			}
			backwards := c.text("direction", "forward") == "reverse" || d == 1
			states := make([]value, steps)
			for i := range steps {
				t := i
				if backwards {
					t = steps - 1 - i
				}
				now := b.reshape(b.cut(x, 0, t, 1, 1), x.dims()[1:]...)
				fromX := b.add(b.dot(now, w, []int{1}, nil, []int{1}, nil), biasW) // [batch, gates·hidden]
				fromH := b.add(b.dot(h, r, []int{1}, nil, []int{1}, nil), biasR)
				part := func(v value, gate int) value { return b.cut(v, 1, gate*hidden, hidden, 1) }
				gate := func(i int) value { return b.apply("sigmoid", b.add(part(fromX, i), part(fromH, i))) }
				switch gates {
				case 1:
					h = b.apply(activation, b.add(fromX, fromH))
				case 3: // update z, reset r, new n
					past := part(fromH, 2)
					if c.int("linear_before_reset", 0) == 0 {
						own := b.cut(r, 0, 2*hidden, hidden, 1)
						past = b.dot(b.mul(gate(1), h), own, []int{1}, nil, []int{1}, nil)
						if c.has(3) {
							past = b.add(past, b.cut(biasR, 0, 2*hidden, hidden, 1))
						}
					} else {
						past = b.mul(gate(1), past)
					}
					z := gate(0)
					h = b.add(b.mul(b.sub(num(1), z), b.apply("tanh", b.add(part(fromX, 2), past))), b.mul(z, h))
				case 4: // input i, output o, forget f, cell c
					cell = b.add(b.mul(gate(2), cell), b.mul(gate(0), b.apply("tanh", b.add(part(fromX, 3), part(fromH, 3)))))
					h = b.mul(gate(1), b.apply("tanh", cell))
				default:
					panic(fmt.Errorf("%d gates", gates))
				}
				states[t] = b.reshape(h, 1, 1, x.dims()[1], hidden)
			}
			all = append(all, b.join(0, states...))
			lasts, cells = append(lasts, b.reshape(h, 1, x.dims()[1], hidden)), append(cells, b.reshape(cell, 1, x.dims()[1], hidden))
		}
		return []value{b.join(1, all...), b.join(0, lasts...), b.join(0, cells...)}
	}
}

// gridSample interpolates images [batch, channels, …] at the positions of a grid [batch, …, axes]. Positions go from −1 to 1 across the
// image, with the last axis first. The weight of a pixel is 1 minus its distance along each axis, so that images and positions have
// derivatives.
func (c *onnxCall) gridSample() value {
	x, grid, b := c.arg(0), c.arg(1), c.b
	n := x.rank() - 2
	if n < 1 || grid.rank() != n+2 || grid.dims()[n+1] != n {
		panic(fmt.Errorf("images of %v at places of %v", x.dims(), grid.dims()))
	}
	mode, around := c.text("mode", "linear"), c.text("padding_mode", "zeros")
	if mode == "cubic" || mode == "bicubic" || around == "reflection" {
		panic(fmt.Errorf("mode %s, padding_mode %s, want linear or nearest, and zeros or border", mode, around))
	}
	batch, to := x.dims()[0], grid.dims()[1:n+1]
	places := size(to)
	out := x
	for axis := n - 1; axis >= 0; axis-- { // the remaining axes of the images come before the positions: [batch, channels, …, positions]
		d := x.dims()[axis+2]
		at := b.add(b.reshape(b.cut(grid, n+1, n-1-axis, 1, 1), batch, places, 1), num(1))
		if c.int("align_corners", 0) == 1 {
			at = b.mul(at, num(float64(d-1)/2))
		} else {
			at = b.sub(b.mul(at, num(float64(d)/2)), num(0.5))
		}
		if around == "border" {
			at = b.clamp(at, num(0), num(float64(d-1)))
		}
		pixels := b.iota(float, 2, 1, 1, d)
		var counts value // [batch, places, d]
		if mode == "nearest" {
			counts = b.convert(b.compare("eq", b.apply("round", at), pixels), float)
		} else {
			counts = b.apply("relu", b.sub(num(1), b.apply("abs", b.sub(at, pixels))))
		}
		if axis == n-1 {
			out = b.dot(out, counts, []int{n + 1}, []int{0}, []int{2}, []int{0})
			continue
		}
		wide := slices.Repeat([]int{1}, out.rank())
		wide[0], wide[axis+2], wide[out.rank()-1] = batch, d, places
		out = b.reduce("sum", b.mul(out, b.reshape(b.transpose(counts, 0, 2, 1), wide...)), []int{axis + 2}, false)
	}
	return b.reshape(out, slices.Concat(x.dims()[:2], to)...)
}

// affineGrid returns the grid of an affine map [batch, axes, axes+1] for images of a given size.
func (c *onnxCall) affineGrid() value {
	theta, to, b := c.arg(0), c.ints(1, "size"), c.b
	n := len(to) - 2
	if n < 1 || theta.rank() != 3 || theta.dims()[1] != n || theta.dims()[2] != n+1 {
		panic(fmt.Errorf("maps of %v for images of %v", theta.dims(), to))
	}
	to = to[2:]
	parts := make([]value, 0, n+1)
	for axis := n - 1; axis >= 0; axis-- {
		d, dims := to[axis], append(slices.Clone(to), 1)
		at := b.iota(float, axis, dims...)
		switch {
		case c.int("align_corners", 0) == 0:
			at = b.sub(b.mul(b.add(at, num(0.5)), num(2/float64(d))), num(1))
		case d > 1:
			at = b.sub(b.mul(at, num(2/float64(d-1))), num(1))
		}
		parts = append(parts, at)
	}
	parts = append(parts, b.expand(num(1), append(slices.Clone(to), 1)...))
	places := b.join(n, parts...)
	grid := b.dot(theta, b.reshape(places, size(to), n+1), []int{2}, nil, []int{1}, nil) // [batch, axes, places]
	return b.reshape(b.transpose(grid, 0, 2, 1), slices.Concat(theta.dims()[:1], to, []int{n})...)
}
