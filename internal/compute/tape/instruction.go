package tape

import "math"

// opcode is an operation on numbers. Truth values are 0 and 1, and whole numbers are float64 too. vectors_amd64.s has code for
// those up to opCos.
type opcode int32

const (
	opMul opcode = iota
	opAdd
	opScale // a·k
	opShift // a+k
	opSub
	opDiv
	opSelect // b if a is not 0, else c
	opLess
	opLessEqual
	opEqual
	opMax
	opAbs
	opSqrt
	opConstant // k
	opExp
	opLog
	opSin
	opCos
	opErf
	opExpm1
	opFloor
	opTrunc
	opRound
	opPow
	opRem
	opInput      // coordinate k of the row; never run
	opTile       // tile k
	opTileOutput // output k of the tile a; never run
)

// instruction is to = op(a, b, c, k). While a graph is recorded the operands are numbers, in a program they are registers. Unused
// operands are none in the first case, and 0 in the second.
type instruction struct {
	op          opcode
	to, a, b, c int32
	k           float64
}

func truth(v bool) float64 {
	if v {
		return 1
	}
	return 0
}

// of computes an operation for one row.
func (op opcode) of(a, b, c, k float64) float64 {
	switch op {
	case opMul:
		return a * b
	case opAdd:
		return a + b
	case opScale:
		return a * k
	case opShift:
		return a + k
	case opSub:
		return a - b
	case opDiv:
		return a / b
	case opSelect:
		if a != 0 {
			return b
		}
		return c
	case opLess:
		return truth(a < b)
	case opLessEqual:
		return truth(a <= b)
	case opEqual:
		return truth(a == b)
	case opMax:
		return max(a, b)
	case opAbs:
		return math.Abs(a)
	case opSqrt:
		return math.Sqrt(a)
	case opExp:
		return math.Exp(a)
	case opLog:
		if a > 0 && a < 0x1p-1022 { // math.Log of amd64 takes these for normal numbers
			return math.Log(a*0x1p54) - 54*math.Ln2
		}
		return math.Log(a)
	case opSin:
		if math.Abs(a) <= maxAngle {
			return sine(a, 0)
		}
		return math.Sin(a)
	case opCos:
		if math.Abs(a) <= maxAngle {
			return sine(a, 1)
		}
		return math.Cos(a)
	case opErf:
		return math.Erf(a)
	case opExpm1:
		return math.Expm1(a)
	case opFloor:
		return math.Floor(a)
	case opTrunc:
		return math.Trunc(a)
	case opRound:
		return math.Round(a)
	case opPow:
		return math.Pow(a, b)
	case opRem:
		return remainder(a, b)
	}
	return k
}

// remainder is math.Mod, bit for bit, without its loop over the digits of the quotient. Phases are remainders, and scans take millions.
func remainder(a, b float64) float64 {
	size, divisor := math.Abs(a), math.Abs(b)
	quotient := math.Trunc(size / divisor)
	if !(quotient < 0x1p52) || divisor > math.MaxFloat64 {
		return math.Mod(a, b)
	}
	rest := math.FMA(-quotient, divisor, size) // exact
	if rest < 0 {                              // the quotient was rounded up to a whole number
		rest = math.FMA(1-quotient, divisor, size)
	}
	return math.Copysign(rest, a)
}

// run computes an instruction in plain Go. The frequent ones have loops of their own.
func (in *instruction) run(r []register) {
	to, a, b, c, k := &r[in.to], &r[in.a], &r[in.b], &r[in.c], in.k
	switch in.op {
	case opMul:
		for i := range to {
			to[i] = a[i] * b[i]
		}
	case opAdd:
		for i := range to {
			to[i] = a[i] + b[i]
		}
	case opScale:
		for i := range to {
			to[i] = a[i] * k
		}
	case opShift:
		for i := range to {
			to[i] = a[i] + k
		}
	case opSub:
		for i := range to {
			to[i] = a[i] - b[i]
		}
	case opDiv:
		for i := range to {
			to[i] = a[i] / b[i]
		}
	case opRem:
		for i := range to {
			to[i] = remainder(a[i], b[i])
		}
	default:
		for i := range to {
			to[i] = in.op.of(a[i], b[i], c[i], k)
		}
	}
}

// Logs and Exps replace numbers by their logarithms and exponentials, several times as fast as package math if the processor has vectors.
func Logs(v []float64) { inPlace(opLog, v) }
func Exps(v []float64) { inPlace(opExp, v) }

func inPlace(op opcode, v []float64) {
	const few = 4 // that take less time one by one
	code, r := [1]instruction{{op: op}}, [1]register{}
	for len(v) > few {
		n := copy(r[0][:], v)
		if runVectors(code[:], r[:]) == 0 {
			break
		}
		v = v[copy(v, r[0][:n]):]
	}
	for i, a := range v {
		v[i] = op.of(a, 0, 0, 0)
	}
}
