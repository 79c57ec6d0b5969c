package onnxwriter

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

// elementwise and reductions have the operations that are one operator of ONNX.
var (
	elementwise = map[string]string{
		"Add": "Add", "Sub": "Sub", "Mul": "Mul", "Div": "Div", "Pow": "Pow", "Neg": "Neg", "Sign": "Sign", "Sqrt": "Sqrt",
		"Exp": "Exp", "Log": "Log", "Logistic": "Sigmoid", "Tanh": "Tanh", "Erf": "Erf",
		"Sin": "Sin", "Cos": "Cos", "Ceil": "Ceil", "Floor": "Floor", "Round": "Round", "IsNaN": "IsNaN", "Where": "Where",
		"Equal": "Equal", "GreaterThan": "Greater", "GreaterOrEqual": "GreaterOrEqual", "LessThan": "Less", "LessOrEqual": "LessOrEqual",
		"LogicalAnd": "And", "LogicalOr": "Or", "LogicalXor": "Xor", "LogicalNot": "Not",
	}
	reductions = map[string]string{
		"ReduceSum": "ReduceSum", "ReduceProduct": "ReduceProd", "ReduceMax": "ReduceMax", "ReduceMin": "ReduceMin",
		"ReduceLogicalOr": "ReduceMax", "ReduceLogicalAnd": "ReduceMin",
	}
)

// translate adds the operators of one node.
func (w *writer) translate(p pair) string {
	var in []string
	for i := range p[0].Inputs {
		in = append(in, w.writeNode(p.input(i)))
	}
	return w.apply(p, in)
}

// apply is translate for operands that are written.
func (w *writer) apply(p pair, in []string) string {
	n := p[0]
	var operands []any
	for _, name := range in {
		operands = append(operands, name)
	}
	if w.isServed {
		if name := w.translateServed(p, in); name != "" {
			return name
		}
	}
	if operator, found := elementwise[n.Op]; found {
		return w.op(operator, operands...)
	}
	if operator, found := reductions[n.Op]; found {
		return w.reduce(p, operator, in[0])
	}
	switch n.Op {
	case "Constant":
		name := w.constant(n.Dims, n.Values)
		if name != w.constant(p[1].Dims, p[1].Values) {
			panic(errBatchSize)
		}
		return name
	case "Identity":
		return in[0]
	case "ConvertDType":
		return w.cast(in[0], n.DType)
	case "Abs": // GoMLX's Softplus relies on the slope 1 at 0.
		return w.op("Where", w.op("Less", in[0], w.scalar(n.DType, 0)), w.op("Neg", in[0]), in[0])
	case "Max", "Min":
		return w.combine(n.Op, in[0], in[1])
	case "Clamp":
		return w.combine("Min", w.combine("Max", in[1], in[0]), in[2])
	case "Log1p": // ONNX lacks these two. Package imported recognises the formulas, and computes them without cancellation.
		return w.op("Log", w.op("Add", in[0], w.scalar(n.DType, 1)))
	case "Expm1":
		return w.op("Sub", w.op("Exp", in[0]), w.scalar(n.DType, 1))
	case "Rsqrt":
		return w.op("Reciprocal", w.op("Sqrt", in[0]))
	case "Rem":
		return w.op("Mod", in[0], in[1], intAttribute("fmod", 1))
	case "NotEqual":
		return w.op("Not", w.op("Equal", operands...))
	case "IsFinite":
		return w.op("Less", w.op("Abs", in[0]), w.scalar(n.Inputs[0].DType, math.Inf(1)))
	case "ArgMinMax":
		operator := "ArgMax"
		if n.attribute("isMin").Bool() {
			operator = "ArgMin"
		}
		return w.cast(w.op(operator, in[0], intAttribute("axis", p.int("axis")), intAttribute("keepdims", 0)), n.DType)
	case "CumSum":
		arguments := []any{in[0], w.constant(nil, p.ints("axis"))}
		for _, option := range []string{"exclusive", "reverse"} {
			if n.attribute("options." + option).Bool() {
				arguments = append(arguments, intAttribute(option, 1))
			}
		}
		return w.op("CumSum", arguments...)
	case "Dot":
		return w.op("MatMul", operands...)
	case "DotGeneral":
		return w.op("Einsum", in[0], in[1], textAttribute("equation", einsumEquation(p)))
	case "Reshape":
		return w.reshape(in[0], p.dims())
	case "Transpose":
		return w.transpose(in[0], p.ints("permutation"))
	case "BroadcastInDim":
		dims := ones(p.rank())
		for i, axis := range p.ints("broadcastAxes") {
			dims[axis] = p.input(0).dims()[i]
		}
		return w.op("Expand", w.reshape(in[0], dims), w.sizes(p.dims()...))
	case "Iota":
		axis := p.int("iotaAxis")
		return w.op("Expand", w.cast(w.arange(p.dims()[axis], axis, p.rank()), n.DType), w.sizes(p.dims()...))
	case "Concatenate":
		return w.op("Concat", append(operands, intAttribute("axis", p.int("axis")))...)
	case "Slice":
		return w.op("Slice", in[0], w.sizes(p.sizes("starts")...), w.sizes(p.sizes("limits")...), "", w.list(p.intsOr("strides", p.rank(), 1)...))
	case "Reverse":
		x := in[0]
		for _, axis := range p.ints("axes") {
			x = w.sliceAxis(x, axis, fixed(-1), fixed(math.MinInt32), -1)
		}
		return x
	case "Pad":
		return w.pad(in[0], in[1], p.input(0).dims(), paddingsOfPad(p))
	case "ConvGeneral":
		return w.convolve(p, in[0], in[1])
	case "ReduceWindow":
		return w.reduceWindow(p, in[0])
	case "Gather":
		return w.gather(p, in[0], in[1])
	case "ScatterSum", "ScatterMax", "ScatterMin":
		return w.scatter(p, in[0], in[1], in[2])
	}
	panic(fmt.Errorf("it has the operation %s", n.Op))
}

// combine applies Add, Mul, Max or Min. At a tie the gradient goes where GoMLX sends it: to x for Max, and to y for Min.
func (w *writer) combine(operation, x, y string) string {
	switch operation {
	case "Max":
		return w.op("Where", w.op("Less", x, y), y, x)
	case "Min":
		return w.op("Where", w.op("GreaterOrEqual", x, y), y, x)
	}
	return w.op(operation, x, y)
}

func (w *writer) reduce(p pair, operator, x string) string {
	var axes any = intsAttribute("axes", p.ints("axes"))
	if operator == "ReduceSum" || w.opset >= opsetOfAxes {
		axes = w.list(p.ints("axes")...)
	}
	if p[0].DType == "Bool" {
		return w.cast(w.op(operator, w.cast(x, "Int32"), axes, intAttribute("keepdims", 0)), "Bool")
	}
	return w.op(operator, x, axes, intAttribute("keepdims", 0))
}

// einsumEquation describes a DotGeneral, whose result has the batch axes and then the free axes of each side.
func einsumEquation(p pair) string {
	const letters = "abcdefghijklmnopqrstuvwxyz"
	result := []byte(letters[:len(p.ints("lhsBatchAxes"))])
	next := len(result) + len(p.ints("lhsContractingAxes"))
	var terms []string
	for i, side := range []string{"lhs", "rhs"} {
		shared := slices.Concat(p.ints(side+"BatchAxes"), p.ints(side+"ContractingAxes"))
		term := make([]byte, p.input(i).rank())
		for k, axis := range shared {
			term[(axis+len(term))%len(term)] = letters[k]
		}
		for axis := range term {
			if term[axis] == 0 {
				term[axis] = letters[next]
				result = append(result, letters[next])
				next++
			}
		}
		terms = append(terms, string(term))
	}
	return strings.Join(terms, ",") + "->" + string(result)
}
