package imported

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
)

// combination is a function of two numbers.
type combination struct {
	now  func(v, w float64) float64
	node func(x, y *Node) *Node
}

var binaries = map[string]combination{
	"add": {func(v, w float64) float64 { return v + w }, Add},
	"sub": {func(v, w float64) float64 { return v - w }, Sub},
	"mul": {func(v, w float64) float64 { return v * w }, Mul},
	"div": {func(v, w float64) float64 { return v / w }, Div},
	"max": {math.Max, maximum},
	"min": {math.Min, func(x, y *Node) *Node { return Neg(maximum(Neg(x), Neg(y))) }},
	"pow": {math.Pow, Pow},
	// rem has the sign of the first number, mod that of the second.
	"rem": {math.Mod, func(x, y *Node) *Node {
		if !x.DType().IsFloat() {
			return Rem(x, y)
		}
		return Sub(x, Mul(y, functions["trunc"].node(Div(x, y))))
	}},
	"mod": {func(v, w float64) float64 {
		if v = math.Mod(v, w); v*w < 0 {
			v += w
		}
		return v
	}, func(x, y *Node) *Node {
		if !x.DType().IsFloat() {
			return Rem(Add(Rem(x, y), y), y)
		}
		times := functions["trunc"].node(Div(x, y))
		rest := Where(Equal(times, ZerosLike(times)), x, Sub(x, Mul(y, times))) // also of infinite y
		return Where(LessThan(Mul(rest, y), ZerosLike(rest)), Add(rest, y), rest)
	}},
	"atan2": {math.Atan2, nil},
}

// maximum gives each of two equal numbers half of the slope, as PyTorch and JAX do.
func maximum(x, y *Node) *Node {
	flat := ZerosLike(Add(x, y))
	x, y = Add(x, flat), Add(y, flat)
	if !x.DType().IsFloat() {
		return Where(GreaterThan(x, y), x, y)
	}
	// If one is NaN, so is the result.
	return Where(Equal(x, y), MulScalar(Add(x, y), 0.5), Where(Or(GreaterThan(x, y), NotEqual(x, x)), x, y))
}

// combine applies a function of [binaries] to arrays, with broadcasting as in NumPy.
func (b *builder) combine(name string, x, y value) value {
	f, ok := binaries[name]
	if !ok {
		panic(fmt.Errorf("function %s", name))
	}
	k := min(x.kind, y.kind)
	if k == boolean {
		k = integer
	}
	if foldable(x, y) {
		now := f.now
		if name == "div" && k == integer {
			now = func(v, w float64) float64 {
				if w == 0 {
					panic(fmt.Errorf("%v divided by 0", v))
				}
				return math.Trunc(v / w)
			}
		}
		return constant(x.known.with(y.known, k, now))
	}
	x, y = b.convert(x, k), b.convert(y, k)
	switch name {
	case "sub":
		if one := y.same(); x.from1 != nil && one != nil && one.data[0] == 1 {
			return *x.from1
		}
	case "mul":
		// erfinv has where(|x| = 1, x·∞, …): the branch that is not taken must not make the slope NaN.
		if x.allInfinite() {
			y = b.withoutGradient(y)
		} else if y.allInfinite() {
			x = b.withoutGradient(x)
		}
	case "max", "min":
		if x.unsigned() || y.unsigned() {
			return b.where(b.compare(map[string]string{"max": "gt", "min": "lt"}[name], x, y), x, y)
		}
	case "div", "rem", "mod":
		if x.unsigned() || y.unsigned() {
			times, rest := b.shares(x, y)
			if name == "div" {
				return times
			}
			return rest
		}
	case "pow":
		return b.power(x, y)
	case "atan2":
		return b.angle(x, y)
	}
	if stable := b.stableCombination(name, x, y); stable.ok() {
		return stable
	}
	if name == "div" && k == float && y.known == nil && y.fill == nil {
		return b.made(quotient(b.pair(x, y)))
	}
	a, isAffine := b.asAffine(name, x, y)
	if !isAffine {
		return b.made(f.node(b.pair(x, y)))
	}
	if stable := b.withoutCancellation(a); stable.ok() {
		return stable
	}
	out := b.made(f.node(b.pair(x, y)))
	b.affines[out.node] = a
	return out
}

func (b *builder) add(x, y value) value { return b.combine("add", x, y) }

func (b *builder) sub(x, y value) value { return b.combine("sub", x, y) }

func (b *builder) mul(x, y value) value { return b.combine("mul", x, y) }

func (b *builder) div(x, y value) value { return b.combine("div", x, y) }

func num(v float64) value { return constant(scalar(float, v)) }

// power has derivatives for negative numbers too, if the exponent is a known whole number.
func (b *builder) power(x, y value) value {
	if y.known != nil && len(y.known.data) == 1 {
		p := y.known.data[0]
		x = b.expand(x, broadcast(x.dims(), y.dims())...)
		n := b.on(x)
		switch {
		case p == 0.5:
			return b.made(sqrt(n))
		case p == math.Trunc(p) && math.Abs(p) <= 64:
			out := OnesLike(n)
			if p < 0 && x.kind == float { // the slope of 1/xⁿ would pass through x⁻²ⁿ
				n, p = quotient(out, n), -p
			}
			for bit, square := int(math.Abs(p)), n; bit > 0; bit, square = bit/2, Square(square) {
				if bit%2 == 1 {
					out = Mul(out, square)
				}
			}
			if p < 0 {
				out = Div(OnesLike(out), out)
			}
			return b.made(out)
		}
	}
	if x.known != nil && len(x.known.data) == 1 && x.known.data[0] > 0 {
		return b.apply("exp", b.mul(y, num(math.Log(x.known.data[0]))))
	}
	return b.made(Pow(b.pair(x, y)))
}

// angle returns atan2(y, x).
func (b *builder) angle(y, x value) value {
	p, q := b.pair(y, x)
	flat := ZerosLike(Add(p, q))
	p, q = Add(p, flat), Add(q, flat)
	square := Add(Square(p), Square(q))
	angle := Where(Equal(p, flat), flat, atan(Div(p, Abs(q))))
	halfTurn := Where(below(p, 0), filled(p, -math.Pi), filled(p, math.Pi))
	return b.made(derivatives.SetElementwise(Where(below(q, 0), Sub(halfTurn, angle), angle),
		derivatives.By{X: p, Back: func(v *Node) *Node { return Mul(v, quotient(q, square)) }},
		derivatives.By{X: q, Back: func(v *Node) *Node { return Neg(Mul(v, quotient(p, square))) }}))
}

// compare is lt, le, gt, ge, eq or ne.
func (b *builder) compare(name string, x, y value) value {
	tests := map[string]struct {
		now  func(v, w float64) bool
		node func(x, y *Node) *Node
	}{
		"lt": {func(v, w float64) bool { return v < w }, LessThan}, "le": {func(v, w float64) bool { return v <= w }, LessOrEqual},
		"gt": {func(v, w float64) bool { return v > w }, GreaterThan}, "ge": {func(v, w float64) bool { return v >= w }, GreaterOrEqual},
		"eq": {func(v, w float64) bool { return v == w }, Equal}, "ne": {func(v, w float64) bool { return v != w }, NotEqual},
	}
	if name == "eq" && x.hot != nil {
		return b.equals(x, y)
	} else if name == "eq" && y.hot != nil {
		return b.equals(y, x)
	}
	test := tests[name]
	if foldable(x, y) {
		return constant(x.known.with(y.known, boolean, func(v, w float64) float64 { return truth(test.now(v, w)) }))
	}
	if x.kind == boolean && y.kind == boolean {
		x, y = b.convert(x, integer), b.convert(y, integer)
	}
	if x.kind == integer && y.kind == integer && (x.unsigned() || y.unsigned()) { // shifts unsigned numbers so that 0 becomes the smallest signed one
		least := constant(scalar(integer, math.MinInt32))
		x, y = b.add(x, least), b.add(y, least)
	}
	return b.made(test.node(b.pair(x, y)))
}

// logic is and, or, xor or not (of x alone).
func (b *builder) logic(name string, x, y value) value {
	x = b.convert(x, boolean)
	if name == "not" {
		if foldable(x) {
			return constant(x.known.each(boolean, func(v float64) float64 { return 1 - v }))
		}
		return b.made(Not(b.on(x)))
	}
	y = b.convert(y, boolean)
	if foldable(x, y) {
		return constant(x.known.with(y.known, boolean, func(v, w float64) float64 {
			return truth(name == "and" && v*w > 0 || name == "or" && v+w > 0 || name == "xor" && v != w)
		}))
	}
	f := map[string]func(x, y *Node) *Node{"and": And, "or": Or, "xor": NotEqual}[name]
	dims := broadcast(x.dims(), y.dims())
	return b.made(f(b.on(b.expand(x, dims...)), b.on(b.expand(y, dims...))))
}

// A model may take categories as whole numbers. Samplers of discrete states need the slope of the energy with respect to one-hot numbers,
// which whole numbers do not have. So embeddings and comparisons with constants, as in one_hot, use the one-hot numbers instead. Any other
// use is refused.

var errCategories = errors.New("it computes with the whole numbers of the state, want an embedding or one_hot of them, or a state of one-hot numbers, [batch, sites, values]")

// categories makes a value of whole numbers from their one-hot form hot [..., values].
func categories(hot *Node) value { return value{kind: integer, hot: hot} }

// embed returns for each category its row of a table [values, ...].
func (b *builder) embed(table, x value, axis int) value {
	values := x.hot.Shape().Dimensions[x.rank()]
	switch {
	case axis != 0:
		panic(errCategories)
	case table.dims()[0] < values:
		panic(fmt.Errorf("a table of %d rows for %d values of a site: want an embedding of %d", table.dims()[0], values, values))
	}
	return b.dot(b.made(x.hot), b.cut(table, 0, 0, values, 1), []int{x.rank()}, nil, []int{0}, nil)
}

// equals compares categories [..., 1] with a known row of numbers, or [...] with one number. The result has slopes if it is turned into
// numbers, or selects between some.
func (b *builder) equals(x, y value) value {
	if y.known == nil || y.rank() > 0 && len(y.known.data) != y.dims()[y.rank()-1] || y.rank() > x.rank() || len(y.known.data) > 1 && x.dims()[x.rank()-1] != 1 {
		panic(errCategories)
	}
	dims, values, wanted := x.dims(), x.hot.Shape().Dimensions[x.rank()], y.known.ints()
	if len(wanted) > 1 {
		dims = dims[:len(dims)-1]
	}
	low, high := make([]int, len(dims)+1), make([]int, len(dims)+1)
	high[len(dims)] = 1 // a value that no site can have compares as different
	hot := b.pad(b.reshape(b.made(x.hot), append(slices.Clone(dims), values)...), num(0), low, high, nil)
	for i, w := range wanted {
		if w < 0 || w >= values {
			wanted[i] = values
		}
	}
	out := b.take(hot, constant(integers(wanted...)), len(dims))
	if len(wanted) == 1 {
		out = b.reshape(out, x.dims()...)
	}
	return value{kind: boolean, soft: b.on(out)}
}

// einsum sums products over the letters that the result does not have, as NumPy does: operands are combined one after another,
// and a letter is summed as soon as it is no longer needed.
func (b *builder) einsum(equation string, in []value) value {
	equation = strings.ReplaceAll(equation, " ", "")
	left, result, arrow := strings.Cut(equation, "->")
	terms := strings.Split(left, ",")
	if len(terms) != len(in) || len(in) == 0 {
		panic(fmt.Errorf("equation %q for %d arrays", equation, len(in)))
	}
	// "..." stands for all remaining axes, which get signs that are not letters.
	more := 0
	for i, t := range terms {
		if strings.Contains(t, "...") {
			more = max(more, in[i].rank()-len(t)+3)
		}
	}
	rest := func(n int) (s string) {
		for i := more - n; i < more; i++ {
			s += string(rune('0' + i))
		}
		return s
	}
	if more > 10 {
		panic(fmt.Errorf("equation %q", equation))
	}
	for i, t := range terms {
		if strings.Contains(t, "...") {
			terms[i] = strings.Replace(t, "...", rest(in[i].rank()-len(t)+3), 1)
		}
		if len(terms[i]) != in[i].rank() {
			panic(fmt.Errorf("equation %q for an array of %v", equation, in[i].dims()))
		}
	}
	if arrow {
		result = strings.Replace(result, "...", rest(more), 1)
	} else { // the result has the letters that occur once, in alphabetical order
		letters := strings.Split(strings.Join(terms, ""), "")
		slices.Sort(letters)
		result = rest(more)
		for _, l := range letters {
			if strings.Count(strings.Join(terms, ""), l) == 1 && l > "9" {
				result += l
			}
		}
	}
	x, names := b.single(in[0], terms[0], strings.Join(terms[1:], "")+result)
	for i := 1; i < len(in); i++ {
		later := strings.Join(terms[i+1:], "") + result
		y, other := b.single(in[i], terms[i], names+later)
		x, names = b.multiply(x, names, y, other, later)
	}
	order := make([]int, len(result))
	for i, l := range strings.Split(result, "") {
		if result == "" {
			break
		}
		if order[i] = strings.Index(names, l); order[i] < 0 || strings.Count(result, l) > 1 {
			panic(fmt.Errorf("equation %q", equation))
		}
	}
	return b.transpose(x, order...)
}

// single takes the diagonal for repeated letters, and sums over letters that are not needed later.
func (b *builder) single(x value, names, needed string) (value, string) {
	for i := 0; i < len(names); i++ {
		j := strings.IndexByte(names[i+1:], names[i])
		if j < 0 {
			continue
		}
		j += i + 1
		if x.dims()[i] != x.dims()[j] {
			panic(errors.New("a diagonal of axes that differ"))
		}
		same := slices.Repeat([]int{1}, len(names))
		same[i], same[j] = x.dims()[i], x.dims()[j]
		eye := b.diagonal([]int{same[i], same[j]}, func(row, column int) bool { return row == column })
		x = b.reduce("sum", b.where(b.reshape(eye, same...), x, constant(scalar(x.kind, 0))), []int{j}, false)
		names = names[:j] + names[j+1:]
		i--
	}
	var gone []int
	kept := ""
	for i := range len(names) {
		if strings.IndexByte(needed, names[i]) < 0 {
			gone = append(gone, i)
		} else {
			kept += names[i : i+1]
		}
	}
	return b.reduce("sum", x, gone, false), kept
}

// multiply multiplies two arrays and sums over the letters that both have and that are not needed later.
func (b *builder) multiply(x value, left string, y value, right, later string) (value, string) {
	var contractX, contractY, batchX, batchY []int
	batch := ""
	for i := range len(left) {
		j := strings.IndexByte(right, left[i])
		if j < 0 {
			continue
		}
		if n, m := x.dims()[i], y.dims()[j]; n != m { // of size 1: broadcast
			d := slices.Clone(x.dims())
			e := slices.Clone(y.dims())
			if n != 1 && m != 1 {
				panic(fmt.Errorf("axes of %d and %d under one letter", n, m))
			}
			d[i], e[j] = max(n, m), max(n, m)
			x, y = b.expand(x, d...), b.expand(y, e...)
		}
		if strings.IndexByte(later, left[i]) < 0 {
			contractX, contractY = append(contractX, i), append(contractY, j)
		} else {
			batchX, batchY = append(batchX, i), append(batchY, j)
			batch += left[i : i+1]
		}
	}
	free := func(names string, used ...[]int) (out string) {
		for i := range len(names) {
			if !slices.Contains(slices.Concat(used...), i) {
				out += names[i : i+1]
			}
		}
		return out
	}
	return b.dot(x, y, contractX, batchX, contractY, batchY), batch + free(left, contractX, batchX) + free(right, contractY, batchY)
}
