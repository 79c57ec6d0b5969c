package tape

import "math"

// number is the index of the instruction that computes a single number of a row.
type number = int32

const none number = -1

// Limits of a graph: its instructions, and the elements of all arrays that its results need.
const (
	maxInstructions = 1 << 21
	maxElements     = 1 << 27
)

// scalars records operations on single numbers. It computes those of constants, drops those that change nothing, and records equal ones once.
type scalars struct {
	code        []instruction
	tiles       []tile
	known       map[key]number
	zeroAbsorbs bool // see [Record]
}

type key struct {
	op      opcode
	a, b, c number
	k       uint64
}

func (s *scalars) record(op opcode, a, b, c number, k float64) number {
	id := key{op, a, b, c, math.Float64bits(k)}
	n, ok := s.known[id]
	if !ok {
		if n = number(len(s.code)); n == maxInstructions {
			panic("too many operations")
		}
		s.code, s.known[id] = append(s.code, instruction{op: op, a: a, b: b, c: c, k: k}), n
	}
	return n
}

func (s *scalars) constant(k float64) number { return s.record(opConstant, none, none, none, k) }

// value returns the value of a constant; none counts as one.
func (s *scalars) value(n number) (float64, bool) {
	if n == none {
		return 0, true
	}
	return s.code[n].k, s.code[n].op == opConstant
}

// apply records an operation of one operand, with b none, or of two.
func (s *scalars) apply(op opcode, a, b number) number {
	x, fixedA := s.value(a)
	y, fixedB := s.value(b)
	commutes := op == opAdd || op == opMul
	switch {
	case fixedA && fixedB:
		return s.constant(op.of(x, y, 0, 0))
	case commutes && (fixedA || !fixedB && a > b):
		return s.apply(op, b, a)
	case op == opDiv && fixedA && x == 0 && s.zeroAbsorbs:
		return a
	case !fixedB:
	case op == opAdd:
		return s.shift(a, y)
	case op == opSub:
		return s.shift(a, -y)
	case op == opMul:
		return s.scale(a, y)
	case op == opDiv && math.Abs(y) > 1e-300 && math.Abs(y) < 1e300:
		return s.scale(a, 1/y)
	case op == opPow && y == 0.5:
		return s.apply(opSqrt, a, none)
	case op == opPow && y == -0.5: // the derivative of a distance
		return s.power(s.apply(opSqrt, a, none), -1)
	case op == opPow && y == math.Trunc(y) && math.Abs(y) <= 16:
		return s.power(a, int(y))
	}
	return s.record(op, a, b, none, 0)
}

func (s *scalars) shift(a number, k float64) number {
	if v, fixed := s.value(a); fixed {
		return s.constant(v + k)
	}
	if k == 0 {
		return a
	}
	return s.record(opShift, a, none, none, k)
}

func (s *scalars) scale(a number, k float64) number {
	switch v, fixed := s.value(a); {
	case fixed:
		return s.constant(v * k)
	case k == 1:
		return a
	case k == 0 && s.zeroAbsorbs:
		return s.constant(0)
	case s.code[a].op == opScale && (math.Abs(k) == 1 || math.Abs(s.code[a].k) == 1): // exact
		return s.scale(s.code[a].a, k*s.code[a].k)
	}
	return s.record(opScale, a, none, none, k)
}

func (s *scalars) power(a number, n int) number {
	switch {
	case n < 0:
		return s.apply(opDiv, s.constant(1), s.power(a, -n))
	case n == 0:
		return s.constant(1)
	case n%2 == 1:
		return s.apply(opMul, s.power(a, n-1), a)
	}
	half := s.power(a, n/2)
	return s.apply(opMul, half, half)
}

// choose records yes if the condition is not 0, else no.
func (s *scalars) choose(condition, yes, no number) number {
	switch v, fixed := s.value(condition); {
	case yes == no || fixed && v != 0:
		return yes
	case fixed:
		return no
	}
	return s.record(opSelect, condition, yes, no, 0)
}

func (s *scalars) not(a number) number { return s.apply(opEqual, a, s.constant(0)) }

// log1p adds to log(1+a) what the sum has lost.
func (s *scalars) log1p(a number) number {
	sum := s.shift(a, 1)
	lost := s.apply(opDiv, s.apply(opSub, a, s.shift(sum, -1)), sum)
	return s.apply(opAdd, s.apply(opLog, sum, none), s.choose(s.apply(opEqual, lost, lost), lost, s.constant(0))) // NaN at −1 and +Inf
}

// tanh is 1 − 2/(exp 2a + 1), and near 0, where that cancels, a − a³/3.
func (s *scalars) tanh(a number) number {
	far := s.shift(s.apply(opDiv, s.constant(-2), s.shift(s.apply(opExp, s.scale(a, 2), none), 1)), 1)
	square := s.apply(opMul, a, a)
	return s.choose(s.apply(opLess, square, s.constant(1e-6)), s.apply(opMul, a, s.shift(s.scale(square, -1.0/3), 1)), far)
}
