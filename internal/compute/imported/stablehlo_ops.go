package imported

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

var (
	hloApplied = map[string]string{"abs": "abs", "negate": "neg", "exponential": "exp", "exponential_minus_one": "expm1", "log": "log", "log_plus_one": "log1p", "sine": "sin",
		"cosine": "cos", "tan": "tan", "tanh": "tanh", "logistic": "sigmoid", "sqrt": "sqrt", "rsqrt": "rsqrt", "cbrt": "cbrt", "sign": "sign", "floor": "floor", "ceil": "ceil",
		"round_nearest_even": "round", "chlo.erf": "erf", "chlo.erfc": "erfc", "chlo.lgamma": "lgamma", "chlo.digamma": "digamma", "chlo.tan": "tan", "chlo.sinh": "sinh", "chlo.cosh": "cosh", "chlo.asin": "asin", "chlo.acos": "acos", "chlo.atan": "atan",
		"chlo.asinh": "asinh", "chlo.acosh": "acosh", "chlo.atanh": "atanh"}
	hloCombined = map[string]string{"add": "add", "subtract": "sub", "multiply": "mul", "divide": "div", "maximum": "max", "minimum": "min", "power": "pow", "remainder": "rem", "atan2": "atan2"}
	hloReduced  = map[string]string{"add": "sum", "maximum": "max", "minimum": "min", "multiply": "prod", "and": "min", "or": "max"}
	hloApplies  = lazyregexp.New(`applies stablehlo\.(\w+)`)
)

// hlo builds an operation with one result.
func (b *builder) hlo(o hloOp, in []value) value {
	if o.op == "abs" && len(in) == 1 && in[0].kind == float && in[0].node != nil {
		return b.apply("abs_of_jax", in[0])
	}
	if f := hloApplied[o.op]; f != "" && len(in) == 1 {
		return b.apply(f, in[0])
	}
	if f := hloCombined[o.op]; f != "" && len(in) == 2 {
		if in[0].kind == boolean && (f == "add" || f == "max") {
			return b.logic("or", in[0], in[1])
		}
		if f == "max" && in[1].kind == float && (in[1].known != nil || in[0].known != nil) && !foldable(in...) {
			x, edge := in[0], in[1]
			if x.known != nil {
				x, edge = edge, x
			}
			return b.where(b.compare("le", x, edge), edge, x) // gives relu the slope 0 at 0, and keeps NaN
		}
		return b.fit(b.combine(f, in[0], in[1]), o.typ.elem)
	}
	known := func(i int) []int {
		if i >= len(in) || in[i].known == nil {
			panic(errors.New("its sizes or places depend on the states, use ones that are the same for all"))
		}
		return in[i].known.ints()
	}
	one := func(key string) int {
		if v := o.list(key); len(v) == 1 {
			return v[0]
		}
		panic(fmt.Errorf("no %s", key))
	}
	switch o.op {
	case "constant":
		if len(o.text) >= fixed.MinSize && size(o.typ.dims) >= fixed.MinSize { // A short text repeats one number.
			return b.readLarge(unsafe.StringData(o.text), func() *tensor { return &tensor{dims: o.typ.dims, elem: o.typ.elem, given: o.dense().data} })
		}
		return constant(o.dense())
	case "and", "or", "xor":
		if in[0].kind == integer {
			return b.bits(o.op, in[0], in[1])
		}
		return b.logic(o.op, in[0], in[1])
	case "not":
		if in[0].kind == integer {
			return b.fit(b.bits("not", in[0], value{}), o.typ.elem)
		}
		return b.logic("not", in[0], value{})
	case "get_dimension_size":
		return constant(scalar(integer, float64(in[0].dims()[one("dim")])))
	case "compare":
		x, y := in[0], in[1]
		if strings.Contains(o.text, "TOTALORDER") {
			x, y = b.inOrder(x), b.inOrder(y)
		}
		return b.compare(strings.ToLower(strings.TrimSpace(o.text)[:2]), x, y)
	case "select":
		return b.where(in[0], in[1], in[2])
	case "clamp":
		return b.clamp(in[1], in[0], in[2])
	case "convert":
		return b.cast(in[0], o.typ.elem)
	case "is_finite":
		return b.compare("lt", b.apply("abs", in[0]), constant(o.infinity()))
	case "reshape":
		return b.reshape(in[0], o.typ.dims...)
	case "dynamic_reshape":
		return b.reshape(in[0], known(1)...)
	case "broadcast_in_dim":
		return b.spread(in[0], o.typ.dims, o.list("dims"))
	case "dynamic_broadcast_in_dim":
		return b.spread(in[0], known(1), o.list("dims"))
	case "transpose":
		return b.transpose(in[0], o.list("dims")...)
	case "concatenate":
		return b.join(one("dim"), in...)
	case "reverse":
		x := in[0]
		for _, axis := range o.list("dims") {
			x = b.cut(x, axis, x.dims()[axis]-1, x.dims()[axis], -1)
		}
		return x
	case "iota":
		return b.iota(o.typ.elem.kind, one("dim"), o.typ.dims...)
	case "dynamic_iota":
		return b.iota(o.typ.elem.kind, one("dim"), known(0)...)
	case "slice":
		_, spec, _ := strings.Cut(o.text, "[")
		spec, _, _ = strings.Cut(spec, "]")
		var from, to, steps []int
		for part := range strings.SplitSeq(spec, ",") {
			n := hloOp{text: "k = [" + strings.ReplaceAll(part, ":", ",") + "]"}.list("k")
			if len(n) == 2 {
				n = append(n, 1)
			}
			if len(n) != 3 {
				panic(fmt.Errorf("the range %q", part))
			}
			from, to, steps = append(from, n[0]), append(to, n[1]), append(steps, n[2])
		}
		return b.ranges(in[0], from, to, steps)
	case "real_dynamic_slice":
		return b.ranges(in[0], known(1), known(2), known(3))
	case "dynamic_slice":
		from, sizes := []int{}, o.list("sizes")
		if !foldable(in[1:]...) {
			every := span(0, in[0].rank())
			return b.gather(in[0], b.places(in[1:]), sizes, gathering{axes: every, offset: every})
		}
		to := slices.Clone(sizes)
		for axis, n := range sizes {
			at := min(max(known(axis + 1)[0], 0), in[0].dims()[axis]-n)
			from, to[axis] = append(from, at), at+n
		}
		return b.ranges(in[0], from, to, slices.Repeat([]int{1}, len(from)))
	case "dynamic_update_slice":
		x, part := in[0], in[1]
		if !foldable(in[2:]...) {
			return b.updated(x, part, b.places(in[2:]))
		}
		low, high := make([]int, x.rank()), make([]int, x.rank())
		for axis, n := range part.dims() {
			low[axis] = min(max(known(axis + 2)[0], 0), x.dims()[axis]-n)
			high[axis] = x.dims()[axis] - n - low[axis]
		}
		inside := b.pad(b.expand(constant(scalar(boolean, 1)), part.dims()...), constant(scalar(boolean, 0)), low, high, nil)
		return b.where(inside, b.pad(part, constant(scalar(part.kind, 0)), low, high, nil), x)
	case "pad":
		return b.pad(in[0], in[1], o.list("low"), o.list("high"), o.list("interior"))
	case "dynamic_pad":
		return b.pad(in[0], in[1], known(2), known(3), known(4))
	case "dot_general":
		batchX, batchY := o.pair("batching_dims")
		x, y := o.pair("contracting_dims")
		return b.dot(in[0], in[1], x, batchX, y, batchY)
	case "reduce":
		if f := hloApplies.FindStringSubmatch(o.text); f != nil && hloReduced[f[1]] != "" {
			if in[0].kind == integer && (f[1] == "and" || f[1] == "or") {
				panic(errors.New("of the bits of whole numbers, want one of truth values"))
			}
			return b.reduce(hloReduced[f[1]], in[0], o.list("dimensions"), false)
		}
	case "gather", "dynamic_gather":
		sizes := o.list("slice_sizes")
		if sizes == nil {
			sizes = known(2)
		}
		return b.gather(in[0], in[1], sizes, o.gathering("start_index_map", "collapsed_slice_dims", "offset_dims", "operand_batching_dims", "start_indices_batching_dims"))
	case "scatter":
		reduction, ok := map[string]string{"": "none", "add": "add", "multiply": "mul", "maximum": "max", "minimum": "min"}[o.body()]
		if len(in) == 3 && ok {
			return b.scatter(in[0], in[1], in[2], o.gathering("scatter_dims_to_operand_dims", "inserted_window_dims", "update_window_dims", "input_batching_dims", "scatter_indices_batching_dims"), reduction)
		}
	case "convolution":
		return b.hloConvolution(o, in)
	case "cholesky":
		return b.cholesky(in[0], !strings.Contains(o.text, "lower = false"))
	case "triangular_solve":
		return b.solveTriangular(in[0], in[1], triangle{upper: strings.Contains(o.text, "lower = false"), unit: strings.Contains(o.text, "unit_diagonal = true"),
			turned: strings.Contains(o.text, "<TRANSPOSE>") || strings.Contains(o.text, "transpose TRANSPOSE") || strings.Contains(o.text, "ADJOINT"), right: strings.Contains(o.text, "left_side = false")})
	}
	if o.op == "bitcast_convert" {
		panic(errors.New("the bits of a number have no derivative: export with export_jax of the latest kelvin_model.py, which replaces " +
			"special functions that use them, or use other operations"))
	}
	if slices.Contains([]string{"shift_left", "shift_right_logical", "shift_right_arithmetic", "rng_bit_generator", "rng"}, o.op) {
		panic(errors.New("random numbers of JAX, or bits: want a function of the state alone, and what was drawn once among its parameters"))
	}
	panic(errors.New("not known here, want the same by other operations"))
}

func (o hloOp) infinity() *array { return scalar(float, elem{float, 4, 'f'}.number("0x7F800000")) }

// ranges slices every axis.
func (b *builder) ranges(x value, from, to, steps []int) value {
	for axis := range from {
		if steps[axis] < 1 {
			panic(fmt.Errorf("a step of %d", steps[axis]))
		}
		x = b.cut(x, axis, from[axis], (to[axis]-from[axis]+steps[axis]-1)/steps[axis], steps[axis])
	}
	return x
}

// pool builds pooling. The window has the size 1 on axes that are not spatial.
func (s *hloScope) pool(o hloOp, in []value, values map[string]value) value {
	b := s.b
	f := map[string]string{"add": "add", "maximum": "max", "minimum": "min", "multiply": "mul"}[o.body()]
	window, strides, pads := o.list("window_dimensions"), o.list("window_strides"), o.list("padding")
	x := in[0]
	if len(in) != 2 || f == "" && o.body() != "several operations" || o.list("base_dilations") != nil {
		panic(fmt.Errorf("with %s", o.body()))
	}
	if strides == nil {
		strides = slices.Repeat([]int{1}, len(window))
	}
	if pads == nil || len(pads) == 1 {
		pads = make([]int, 2*len(window))
	}
	dilations := o.list("window_dilations")
	if dilations == nil {
		dilations = slices.Repeat([]int{1}, len(window))
	}
	low, high := make([]int, len(window)), make([]int, len(window))
	for i := range window {
		low[i], high[i] = pads[2*i], pads[2*i+1]
	}
	combine := b.pooling(f)
	if f == "" { // it combines numbers by a function of its own, as cumlogsumexp does
		combine = func(sum, part value) value {
			return s.run(o.op, o.regions[0], []value{sum, part}, maps.Clone(values))[0]
		}
	}
	x = b.pad(x, in[1], low, high, nil)
	for axis := len(window) - 1; axis >= 0; axis-- {
		n := (x.dims()[axis]-dilations[axis]*(window[axis]-1)-1)/strides[axis] + 1
		x = b.slide(combine, x, axis, window[axis], n, strides[axis], dilations[axis])
	}
	return x
}

var hloOrder = lazyregexp.New(`dim_numbers = \[(.*?)\]x\[(.*?)\]->\[(.*?)\]`)

// hloConvolution converts the axes to PyTorch's order and back.
func (b *builder) hloConvolution(o hloOp, in []value) value {
	spec := hloOrder.FindStringSubmatch(o.text)
	if spec == nil || o.list("batch_group_count") != nil && o.list("batch_group_count")[0] != 1 {
		panic(errors.New("no order of axes"))
	}
	order := func(names, first string) []int {
		have := strings.Split(strings.ReplaceAll(names, " ", ""), ",")
		perm := []int{slices.Index(have, first[:1]), slices.Index(have, first[1:])}
		for i := range len(have) - 2 {
			perm = append(perm, slices.Index(have, fmt.Sprint(i)))
		}
		if slices.Contains(perm, -1) {
			panic(fmt.Errorf("the order %s of axes", names))
		}
		return perm
	}
	x, w := b.transpose(in[0], order(spec[1], "bf")...), b.transpose(in[1], order(spec[2], "oi")...)
	n := x.rank() - 2
	or := func(key string, otherwise int, length int) []int {
		if v := o.list(key); len(v) == length {
			return v
		}
		return slices.Repeat([]int{otherwise}, length)
	}
	spread := or("lhs_dilate", 1, n)
	if slices.Max(spread) > 1 { // a transposed convolution: gaps between the pixels
		gaps := make([]int, n+2)
		for i, s := range spread {
			gaps[i+2] = s - 1
		}
		x = b.pad(x, num(0), make([]int, n+2), make([]int, n+2), gaps)
	}
	c := derivatives.Convolution{Strides: or("stride", 1, n), Dilations: or("rhs_dilate", 1, n), Groups: or("feature_group_count", 1, 1)[0]}
	for i, pads := 0, or("pad", 0, 2*n); i < n; i++ {
		c.Pads = append(c.Pads, [2]int{pads[2*i], pads[2*i+1]})
	}
	if strings.Contains(o.text, "reverse = [") && strings.Contains(o.text, "true") {
		for axis := 2; axis < n+2; axis++ {
			w = b.cut(w, axis, w.dims()[axis]-1, w.dims()[axis], -1)
		}
	}
	y := b.made(derivatives.Correlate(b.on(x), b.on(w), c))
	back := make([]int, n+2)
	for i, a := range order(spec[3], "bf") {
		back[a] = i
	}
	return b.transpose(y, back...)
}

// Operations that contain functions, see [hloOp]. These functions take single numbers in StableHLO; here they get whole arrays.

// choose builds the branch with the index at if that is a constant. If it depends on the weights or the states, it builds all branches and
// selects one.
func (s *hloScope) choose(o hloOp, at value, values map[string]value) []value {
	branch := func(i int) []value { return s.b.wholes(s.run(o.op, o.regions[i], nil, maps.Clone(values))) }
	n := len(o.regions)
	if at.rank() > 0 || n == 0 {
		panic(fmt.Errorf("%d branches by an array of %v", n, at.dims()))
	}
	at = s.b.convert(at, integer)
	if o.op == "if" { // the first branch is for true
		at = s.b.sub(constant(scalar(integer, 1)), at)
	}
	if at.known != nil {
		i := int(at.known.data[0])
		if i < 0 || i >= n { // StableHLO uses the last branch
			i = n - 1
		}
		return branch(i)
	}
	out := branch(n - 1)
	for i := range n - 1 {
		here := s.b.compare("eq", at, constant(scalar(integer, float64(i))))
		for k, v := range branch(i) {
			out[k] = s.b.where(here, v, out[k])
		}
	}
	return out
}

func (s *hloScope) sort(o hloOp, in []value, values map[string]value) []value {
	axes := o.list("dimension")
	if len(axes) != 1 || len(o.regions) != 1 || len(o.regions[0].args) != 2*len(in) {
		panic(errors.New("without an axis, or what comes first"))
	}
	return s.b.sorted(in, axes[0], func(left, right []value) value {
		both := make([]value, 0, 2*len(in))
		for i := range in {
			both = append(both, left[i], right[i])
		}
		return s.run("sort", o.regions[0], both, maps.Clone(values))[0]
	})
}

// fold reduces some axes with a function, for example to the maximum and its index. It combines one half of the numbers with the other
// until one is left. in has each array followed by its initial value.
func (s *hloScope) fold(o hloOp, in []value, values map[string]value) []value {
	b, n, axes := s.b, len(in)/2, o.list("dimensions")
	if len(o.regions[0].args) != 2*n || n == 0 {
		panic(fmt.Errorf("a function of %d numbers for %d arrays", len(o.regions[0].args), n))
	}
	combine := func(x, y []value) []value {
		return s.run("reduce", o.regions[0], slices.Concat(x, y), maps.Clone(values))
	}
	rows, first, left := make([]value, n), make([]value, n), []int{}
	for axis, d := range in[0].dims() {
		if !slices.Contains(axes, axis) {
			left = append(left, d)
		}
	}
	for i := range n {
		rows[i], first[i] = b.lines(in[2*i], axes), in[2*i+1]
	}
	part := func(from, n int) []value {
		out := make([]value, len(rows))
		for i, x := range rows {
			out[i] = b.cut(x, 1, from, n, 1)
		}
		return out
	}
	for count := rows[0].dims()[1]; count > 1; count = rows[0].dims()[1] {
		half := count / 2
		next := combine(part(0, half), part(half, half))
		if count%2 == 1 {
			for i, x := range part(count-1, 1) {
				next[i] = b.join(1, next[i], x)
			}
		}
		rows = next
	}
	out := combine(first, rows)
	for i, x := range out {
		out[i] = b.reshape(x, left...)
	}
	return out
}

// hloNamed matches the functions that are known by their names: what JAX 0.12 writes for its operations lgamma and digamma, a function or a
// library call, and what export_jax of kelvin_model.py writes for these, erfc and stop_gradient.
var hloNamed = lazyregexp.New(`^(?:(lgamma|digamma|erfc|stop_gradient)_impl(?:_\d+)?|(?:cpu|cu|hip)_(lgamma|digamma)_ffi)$`)

// hloByName builds a call of one of [hloNamed], and returns nil for any other. JAX's own code for gamma functions is not meant to be
// differentiated: it reads bits, and its derivative is NaN at 1, 2 and 3. Operands that are whole numbers are sizes.
func (b *builder) hloByName(callee string, in []value) []value {
	m := hloNamed.FindStringSubmatch(callee)
	if m == nil {
		return nil
	}
	if in = slices.DeleteFunc(b.wholes(in), func(v value) bool { return v.kind != float }); len(in) != 1 {
		return nil
	}
	if m[1] == "stop_gradient" {
		return []value{b.withoutGradient(in[0])}
	}
	return []value{b.apply(m[1]+m[2], in[0])}
}

var hloFactor = lazyregexp.New(`_[sd]?(potrf|trsm)(_ffi)?$`)

// hloCustom builds the library calls that JAX writes for matrices, which depend on the machine that exports.
func (b *builder) hloCustom(o hloOp, in []value) []value {
	name := hloCallee.FindStringSubmatch(o.text)
	if name == nil {
		panic(errors.New("no function"))
	}
	if out := b.hloByName(name[1], in); out != nil {
		return out
	}
	letter := func(key string, l rune) bool { v := o.list(key); return len(v) == 1 && v[0] == int(l) }
	if f := hloFactor.FindStringSubmatch(name[1]); f != nil && f[1] == "potrf" {
		d := in[0].dims()
		fine := b.expand(constant(scalar(integer, 0)), d[:max(0, len(d)-2)]...)
		return []value{b.cholesky(in[0], !letter("uplo", 'U')), fine}
	} else if f != nil && len(in) > 1 {
		return []value{b.solveTriangular(in[0], in[1], triangle{upper: letter("uplo", 'U'), unit: letter("diag", 'U'), turned: !letter("trans_x", 'N'), right: letter("side", 'R')})}
	}
	if strings.Contains(name[1], "getrf") {
		packed, pivots := b.factors(in[0])
		counted := b.add(pivots, constant(scalar(integer, 1))) // LAPACK counts rows from 1
		counted.from1 = &pivots
		return []value{packed, counted, b.expand(constant(scalar(integer, 0)), pivots.dims()[:pivots.rank()-1]...)}
	}
	for library, what := range map[string]string{"syevd": "eigh", "heevd": "eigh", "geev": "eig", "gesdd": "svd", "gesvd": "svd", "geqrf": "qr", "geqp3": "qr", "gees": "schur", "sytrd": "tridiagonal"} {
		if strings.Contains(name[1], library) {
			panic(fmt.Errorf("%s of a matrix, want a triangular factor: cholesky, or a parameter that is one", what))
		}
	}
	panic(fmt.Errorf("of %s, want the same by other operations", name[1]))
}
