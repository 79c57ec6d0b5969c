package onnxwriter

import (
	"errors"
	"math"
	"slices"
)

// This file writes gathers and scatters, whose arguments are those of XLA.

// indexVectors returns the indices of a gather or a scatter as [positions..., indexed axes], and the sizes of the positions.
func (w *writer) indexVectors(p pair, indices string) (vectors string, positions []size) {
	dims := p.input(1).dims()
	vectorAxis := p.int("indexVectorAxis")
	indices = w.cast(indices, "Int64")
	if vectorAxis == len(dims) {
		return w.op("Unsqueeze", indices, w.list(vectorAxis)), dims
	}
	others := axesExcept(len(dims), vectorAxis)
	return w.transpose(indices, append(others, vectorAxis)), pick(dims, others)
}

// gather merges the indexed axes into the rows of a table, and looks up every row of every slice.
func (w *writer) gather(p pair, x, indices string) string {
	dims := p.input(0).dims()
	lengths := p.sizes("sliceSizes")
	indexed := p.ints("startIndexMap")
	others := axesExcept(len(dims), indexed...)
	vectors, positions := w.indexVectors(p, indices)

	rows := "" // [positions..., lengths of the indexed axes...]
	for i, axis := range indexed {
		start := w.sliceAxis(vectors, len(positions), fixed(i), fixed(i+1), 1)
		start = w.op("Clip", start, w.scalar("Int64", 0), w.op("Squeeze", w.sizes(dims[axis].minus(lengths[axis]))))
		index := w.op("Add", w.reshape(start, slices.Concat(positions, ones(len(indexed)))), w.arange(lengths[axis], i, len(indexed)))
		if i > 0 {
			index = w.op("Add", w.op("Mul", rows, w.sizes(dims[axis])), index)
		}
		rows = index
	}
	for _, axis := range others {
		x = w.sliceAxis(x, axis, fixed(0), lengths[axis], 1)
	}
	tableOrder := slices.Concat(indexed, others)
	table := w.reshape(w.transpose(x, tableOrder), append([]size{fixed(-1)}, pick(lengths, others)...))
	gathered := w.op("Gather", table, rows) // [positions..., lengths in tableOrder...]

	order := axesExcept(len(positions))
	collapsed := p.ints("collapsedSliceAxes")
	offsetAxes := p.ints("offsetOutputAxes")
	for i, axis := range axesExcept(len(dims), collapsed...) {
		order = slices.Insert(order, offsetAxes[i], len(positions)+slices.Index(tableOrder, axis))
	}
	order = append(order, axesExcept(len(positions)+len(dims), order...)...)
	return w.reshape(w.transpose(gathered, order), p.dims())
}

var scatterReductions = map[string]string{"ScatterSum": "add", "ScatterMax": "max", "ScatterMin": "min"}

// scatter writes the form of GoMLX's graph functions, in which the indices select along the leading axes.
func (w *writer) scatter(p pair, x, indices, updates string) string {
	indexed := p.ints("scatterAxesToOperandAxes")
	if !slices.Equal(indexed, axesExcept(len(indexed))) || !slices.Equal(indexed, p.ints("insertedWindowAxes")) {
		panic(errors.New("it has a scatter along other than the leading axes"))
	}
	w.require(opsetOfScatterSum)
	if p[0].Op != "ScatterSum" {
		w.require(opsetOfAxes)
	}
	vectors, _ := w.indexVectors(p, indices)
	// XLA ignores a negative index like one that is too large, while ONNX would count it from the end.
	vectors = w.op("Where", w.op("Less", vectors, w.list(0)), w.list(math.MaxInt32), vectors)
	windowAxes := p.ints("updateWindowAxes")
	updates = w.transpose(updates, append(axesExcept(p.input(2).rank(), windowAxes...), windowAxes...))
	return w.op("ScatterND", x, vectors, updates, textAttribute("reduction", scatterReductions[p[0].Op]))
}
