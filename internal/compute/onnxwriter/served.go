package onnxwriter

import (
	"math"
	"reflect"
	"slices"
)

// writeOutputs adds the outputs of a file for other runtimes.
func (w *writer) writeOutputs(g Graph) {
	if g.RowByRow {
		w.scanRows(g)
		return
	}
	for _, out := range g.Outputs {
		w.addNode(out.Name, "Identity", w.writeNode(out.Nodes))
	}
}

// fuseServed adds a node together with an operand, where runtimes have one quicker kernel for both; else it returns "".
func (w *writer) fuseServed(p pair) string {
	if p[0].Op != "Add" && p[0].Op != "Sub" && p[0].Op != "Mul" {
		return ""
	}
	for i := range 2 {
		operand, other := p.input(i), p.input(1-i)
		_, written := w.values[operand]
		takesAddend := !written && isMatrixProduct(operand) && slices.Equal(operand.dims(), p.dims())
		switch {
		case p[0].Op == "Add" && takesAddend:
			return w.multiplyMatrices(operand, w.writeUnexpanded(other).name)
		case p[0].Op == "Sub" && takesAddend && i == 0 && !dependsOnInput(other[0], w.varies):
			return w.multiplyMatrices(operand, w.op("Neg", w.writeUnexpanded(other).name))
		case p[0].Op == "Mul" && p[0].DType == "Float32" && operand[0].Op == "Logistic" && operand[1].Op == "Logistic" && operand.input(0) == other:
			x := w.writeNode(other) // SiLU needs only the absolute precision that the Sigmoid of ONNX Runtime has.
			return w.op("Mul", x, w.op("Sigmoid", x))
		}
	}
	return ""
}

// sumSquares adds a sum of squares along the last axis as one operator, which stores no squares; it returns "" for any other sum.
func (w *writer) sumSquares(p pair) string {
	summed, squares := p.input(0), p.input(0)
	if squares[0].Op == "Reshape" && squares[1].Op == "Reshape" {
		squares = squares.input(0)
	}
	isSquare := squares[0].Op == "Mul" && squares[1].Op == "Mul" && squares.input(0) == squares.input(1)
	if !isSquare || p[0].DType != "Float32" || !slices.Equal(p.ints("axes"), []int{summed.rank() - 1}) {
		return ""
	}
	x := w.writeNode(squares.input(0))
	if squares != summed {
		x = w.reshape(x, summed.dims())
	}
	return w.reduce(p, "ReduceSumSquare", x)
}

// sliceConstant adds a part of a constant vector as a constant, so that equal parts of different vectors, and all that follows from them,
// are written once. It returns "" for any other slice.
func (w *writer) sliceConstant(p pair) string {
	from := p.input(0)
	if from[0].Op != "Constant" || from.rank() != 1 || !reflect.DeepEqual(from[0].Values, from[1].Values) {
		return ""
	}
	start, limit := p.sizes("starts")[0], p.sizes("limits")[0]
	if start != fixed(start[0]) || limit != fixed(limit[0]) || p.intsOr("strides", 1, 1)[0] != 1 {
		return ""
	}
	return w.constant(p[0].Dims, reflect.ValueOf(from[0].Values).Slice(start[0], limit[0]).Interface())
}

// isMatrixProduct reports whether a node is a product of two matrices of floating-point numbers, each of which may be transposed.
func isMatrixProduct(p pair) bool {
	n := p[0]
	if n.Op != "Dot" && n.Op != "DotGeneral" || p[1].Op != n.Op || !isFloat(n.DType) || p.rank() != 2 || p.input(0).rank() != 2 || p.input(1).rank() != 2 {
		return false
	}
	return n.Op == "Dot" || len(p.ints("lhsBatchAxes")) == 0 && len(p.ints("lhsContractingAxes")) == 1
}

// multiplyMatrices adds such a product as Gemm, with an addend that it broadcasts unless that is "".
func (w *writer) multiplyMatrices(p pair, addend string) string {
	arguments := []any{w.writeNode(p.input(0)), w.writeNode(p.input(1))}
	if addend != "" {
		arguments = append(arguments, addend)
	}
	if p[0].Op == "DotGeneral" { // An axis may count from the end.
		if p.int("lhsContractingAxes")%2 == 0 {
			arguments = append(arguments, intAttribute("transA", 1))
		}
		if p.int("rhsContractingAxes")%2 != 0 {
			arguments = append(arguments, intAttribute("transB", 1))
		}
	}
	return w.op("Gemm", arguments...)
}

// translateServed adds the operators of a node in a file for other runtimes, where they differ from those that are trained; else it returns
// "". Gradients at ties do not matter there, and no reader repairs a formula that cancels.
func (w *writer) translateServed(p pair, in []string) string {
	n := p[0]
	number := func(v float64) string { return w.scalar(n.DType, v) }
	switch n.Op {
	case "Abs":
		return w.op("Abs", in[0])
	case "Max", "Min":
		return w.op(n.Op, in[0], in[1])
	case "Logistic": // The Sigmoid of ONNX Runtime has no relative precision in its lower tail.
		return w.op("Reciprocal", w.op("Add", w.op("Exp", w.op("Neg", in[0])), number(1)))
	case "Expm1":
		return w.op("Mul", w.op("Tanh", w.op("Mul", in[0], number(0.5))), w.op("Add", w.op("Exp", in[0]), number(1)))
	case "Log1p": // Near 0 it gets back what the sum with 1 has rounded off. A Where would take four times as long as all of this.
		const near = 1.0 / 32
		small := w.op("Min", w.op("Max", in[0], number(-near)), number(near))
		lost := w.op("Sub", small, w.op("Sub", w.op("Add", small, number(1)), number(1)))
		return w.op("Add", w.op("Log", w.op("Add", w.op("Sub", in[0], lost), number(1))), lost) // This sum is exact, also for a reader with log1p.
	case "Where": // ONNX Runtime has none of truth values.
		if n.DType == "Bool" {
			return w.op("Or", w.op("And", in[0], in[1]), w.op("And", w.op("Not", in[0]), in[2]))
		}
	case "Div": // ONNX Runtime fuses 1/x with a following product, and breaks the graph if it also drops a factor of 1 there.
		if isFloat(n.DType) && !dependsOnInput(n.Inputs[0], w.varies) {
			return w.op("Mul", in[0], w.op("Reciprocal", in[1]))
		}
	case "Erf": // ONNX Runtime has none in float64.
		if n.DType == "Float64" {
			return w.cast(w.op("Erf", w.cast(in[0], "Float32")), n.DType)
		}
	case "Dot", "DotGeneral":
		if isMatrixProduct(p) {
			return w.multiplyMatrices(p, "")
		}
	case "Constant":
		if !reflect.DeepEqual(n.Values, p[1].Values) {
			return w.extendConstant(p)
		}
	case "BitwiseAnd", "BitwiseOr", "BitwiseXor":
		w.require(opsetOfAxes)
		return w.op(n.Op, in[0], in[1])
	case "BitwiseNot":
		w.require(opsetOfAxes)
		return w.op(n.Op, in[0])
	}
	return ""
}

// scanRows adds the outputs of a graph as a loop over its rows.
func (w *writer) scanRows(g Graph) {
	describe := func(name string, n *Node) message {
		return message{}.text(valueName, name).bytes(valueType, message{}.bytes(typeTensor, message{}.ints(typeElement, w.elementType(n.DType))))
	}
	body := message{}.text(graphName, "row")
	for _, input := range g.Inputs {
		row := "kelvin.row." + input.Name
		w.values[pair{input, input}] = row
		body = body.bytes(graphInput, describe(row, input))
	}
	scan := message{}.text(nodeOp, "Scan").bytes(nodeAttribute, intAttribute("num_scan_inputs", len(g.Inputs)))
	for _, out := range g.Outputs {
		body = body.bytes(graphOutput, describe(w.reshape(w.writeNode(out.Nodes), pair(out.Nodes).dims()[1:]), out.Nodes[0]))
		scan = scan.text(nodeOutput, out.Name)
	}
	scan = scan.bytes(nodeAttribute, beginAttribute("body", attributeGraph).bytes(attributeGraph, append(body, w.graph...)))
	w.graph = nil // Its nodes are in the body.
	clear(w.constants)
	clear(w.operators)
	for _, input := range g.Inputs {
		scan = scan.text(nodeInput, w.op("Unsqueeze", input.Name, w.list(1)))
	}
	w.graph = w.graph.bytes(graphNode, scan)
}

// extendConstant adds a constant that package imported has computed for the rows of a batch, such as their indices. It returns "" unless its
// numbers are affine functions of the row and of the size of the batch.
func (w *writer) extendConstant(p pair) string {
	values := [2][]float64{listNumbers(p[0].Values), listNumbers(p[1].Values)}
	rows := size(BatchSizes)
	if len(values[0]) == len(values[1]) {
		rows = fixed(1)
	}
	each := len(values[0]) / rows[0]
	if each*rows[0] != len(values[0]) || each*rows[1] != len(values[1]) {
		return ""
	}
	for inner := each; inner > 0; inner-- { // A reshape may have hidden the axis of the batch.
		if each%inner != 0 {
			continue
		}
		if first, perRow, perBatch, fits := fitAffine(values, rows, inner); fits {
			array := func(v []float64) string { return w.constant([]int{each / inner, 1, inner}, v) }
			batch := w.cast(w.sizes(size(BatchSizes).minus(fixed(BatchSizes[0]))), "Float64")
			sum := w.op("Sum", array(first), w.op("Mul", array(perBatch), batch), w.op("Mul", array(perRow), w.cast(w.arange(rows, 1, 3), "Float64")))
			return w.reshape(w.cast(sum, p[0].DType), p.dims())
		}
	}
	return ""
}

// fitAffine returns the first row of an array [outer, rows, inner] in the first trace, and its slopes, [outer·inner] each.
func fitAffine(values [2][]float64, rows size, inner int) (first, perRow, perBatch []float64, fits bool) {
	subtract := func(a, b float64) float64 {
		if math.Float64bits(a) == math.Float64bits(b) { // They may not be finite.
			return 0
		}
		return a - b
	}
	for j := range len(values[0]) / rows[0] {
		at := func(trace, row int) float64 { return values[trace][(j/inner*rows[trace]+row)*inner+j%inner] }
		first = append(first, at(0, 0))
		perRow = append(perRow, subtract(at(0, min(1, rows[0]-1)), at(0, 0)))
		perBatch = append(perBatch, subtract(at(1, 0), at(0, 0))/float64(BatchSizes[1]-BatchSizes[0]))
		if perBatch[j] != math.Round(perBatch[j]) { // Two traces would fit any function of the size.
			return nil, nil, nil, false
		}
		for trace, n := range rows {
			for row := range n {
				if subtract(at(trace, row), at(trace, 0)) != float64(row)*perRow[j] {
					return nil, nil, nil, false
				}
			}
		}
	}
	return first, perRow, perBatch, true
}

// listNumbers converts a flat slice of any element type.
func listNumbers(flat any) []float64 {
	values := reflect.ValueOf(flat)
	numbers := make([]float64, values.Len())
	for i, v := range values.Seq2() {
		if v.Kind() != reflect.Bool {
			numbers[i.Int()] = v.Convert(reflect.TypeFor[float64]()).Float()
		} else if v.Bool() {
			numbers[i.Int()] = 1
		}
	}
	return numbers
}
