package onnxwriter

import (
	"errors"
	"slices"
)

// This file spares a file for other runtimes the operators that only move numbers. For one row each takes as long as a small layer.

// unexpanded is a value that ONNX broadcasts to the shape of its node. Its dims have the rank of the node, or are nil for a scalar.
type unexpanded struct {
	name string
	dims []size
}

// writeUnexpanded adds a node without the broadcasts that can be left to the operator that reads it.
func (w *writer) writeUnexpanded(p pair) unexpanded {
	v, written := w.unexpanded[p]
	if written {
		return v
	}
	switch {
	case !defersBroadcast(p[0].Op):
		return unexpanded{w.writeNode(p), p.dims()}
	case p[0].Op == "BroadcastInDim":
		w.check(p)
		if v = w.writeUnexpanded(p.input(0)); len(v.dims) > 0 {
			dims := ones(p.rank())
			for i, axis := range p.ints("broadcastAxes") {
				dims[axis] = v.dims[i]
			}
			if !slices.Equal(dims, v.dims) {
				v = unexpanded{w.reshape(v.name, dims), dims}
			}
		}
	default:
		w.check(p)
		v = w.applyElementwise(p)
	}
	w.unexpanded[p] = v
	return v
}

// applyElementwise adds an operation on single numbers. Its operands are scalars, or have its rank.
func (w *writer) applyElementwise(p pair) unexpanded {
	if name := w.fuseServed(p); name != "" {
		return unexpanded{name, p.dims()}
	}
	var in []string
	var dims []size
	for i := range p[0].Inputs {
		operand := w.writeUnexpanded(p.input(i))
		if len(operand.dims) != 0 && len(operand.dims) != p.rank() {
			panic(errors.New("it broadcasts an operand of another rank"))
		}
		in = append(in, operand.name)
		if len(dims) == 0 {
			dims = slices.Clone(operand.dims)
		}
		for axis, n := range operand.dims {
			if dims[axis] == fixed(1) {
				dims[axis] = n
			}
		}
	}
	return unexpanded{w.apply(p, in), dims}
}

// writeServed adds a node of a file for other runtimes, if it is one whose operator may be spared; else it returns "".
func (w *writer) writeServed(p pair) string {
	switch p[0].Op {
	case "ReduceSum":
		return w.sumSquares(p)
	case "Slice":
		return w.sliceConstant(p)
	case "Reshape":
		from := p.input(0)
		for from[0].Op == "Reshape" && from[1].Op == "Reshape" {
			from = from.input(0)
		}
		if slices.Equal(from.dims(), p.dims()) {
			return w.writeNode(from)
		}
		return w.reshape(w.writeNode(from), p.dims())
	}
	if !defersBroadcast(p[0].Op) {
		return ""
	}
	v := w.writeUnexpanded(p)
	if slices.Equal(v.dims, p.dims()) {
		return v.name
	}
	return w.op("Expand", v.name, w.sizes(p.dims()...))
}

// defersBroadcast reports whether an operation gives the same result before and after a broadcast of its operands.
func defersBroadcast(op string) bool {
	_, isElementwise := elementwise[op]
	return isElementwise || slices.Contains([]string{"BroadcastInDim", "Max", "Min", "Abs", "ConvertDType"}, op)
}
