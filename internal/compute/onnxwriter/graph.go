// Package onnxwriter writes a graph of GoMLX as an ONNX file for any batch size. GoMLX's graphs have fixed shapes, so the caller traces its
// function once for each of [BatchSizes], and the sizes that differ follow the batch.
//
// The files have only standard operators.
package onnxwriter

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// BatchSizes are those of the two traces. They are primes that a layer is unlikely to have as its width, since GoMLX leaves out operations
// that do not change a shape.
var BatchSizes = [2]int{101, 103}

// Node is a node of GoMLX, independent of its release.
type Node struct {
	Op         string // GoMLX's name of the node type
	DType      string // GoMLX's name of the element type
	Dims       []int
	Inputs     []*Node
	Attributes reflect.Value // GoMLX's struct with the arguments of the operation
	Name       string        // of an input or a weight; "" for other nodes
	Values     any           // of a constant, as a flat slice
	Detached   bool          // no gradient passes through it
}

// Weight is a named array of a network.
type Weight struct {
	Name   string
	Dims   []int
	Values any // a flat slice
	Frozen bool
}

// Graph is a traced function.
type Graph struct {
	Inputs  []*Node // of either trace, with the states first; axis 0 of each is the batch
	Weights []Weight
	Results [2]*Node // for each of BatchSizes
	// Outputs replaces Results in a file for other runtimes, which is not trained. Its numbers keep their types.
	Outputs []Output
	// RowByRow says that both traces of Outputs are of one row, and the file loops over its batch.
	RowByRow bool
	// Metadata has texts about the model, by their keys.
	Metadata map[string]string
}

// Output is a named result.
type Output struct {
	Name  string
	Nodes [2]*Node // for each of BatchSizes
}

var errBatchSize = errors.New("its operations or constants change with the size of the batch")

// Write returns the content of the file. If any value that depends on an input or a weight is float64, all floating-point numbers are.
// A file with Outputs has the lowest opset that its operators need. The error names the first operation that cannot be written.
func Write(g Graph) (content []byte, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("%v", r)
		}
	}()
	if g.Outputs == nil {
		w := newWriter(g, opsetVersion)
		w.float64 = computesInFloat64(g.Results[0])
		return w.encodeModel(g, Output{w.writeNode(g.Results), g.Results}), nil
	}
	w := newWriter(g, lowestOpset)
	if w.writeOutputs(g); w.needed > w.opset { // Earlier operators may have another form in that opset.
		w = newWriter(g, w.needed)
		w.writeOutputs(g)
	}
	return w.encodeModel(g, g.Outputs...), nil
}

// IsProducerOf reports whether [Write] made a file for training.
func IsProducerOf(content []byte) bool { return bytes.HasPrefix(content, encodeHeader(opsetVersion)) }

func computesInFloat64(result *Node) bool {
	varies := map[*Node]bool{}
	dependsOnInput(result, varies)
	for n := range varies {
		if varies[n] && n.DType == "Float64" {
			return true
		}
	}
	return false
}

// dependsOnInput reports whether a node is computed from an input or a weight. It notes that in varies, also for all nodes before it.
func dependsOnInput(n *Node, varies map[*Node]bool) bool {
	if _, seen := varies[n]; !seen {
		varies[n] = n.Name != ""
		for _, input := range n.Inputs {
			if dependsOnInput(input, varies) {
				varies[n] = true
			}
		}
	}
	return varies[n]
}

// pair is the same node in both traces.
type pair [2]*Node

// size is a length or an index in both traces.
type size [2]int

func fixed(n int) size { return size{n, n} }

func (s size) plus(t size) size  { return size{s[0] + t[0], s[1] + t[1]} }
func (s size) minus(t size) size { return size{s[0] - t[0], s[1] - t[1]} }
func (s size) times(t size) size { return size{s[0] * t[0], s[1] * t[1]} }

func zipSizes(first, second []int) []size {
	sizes := make([]size, len(first))
	for i := range sizes {
		sizes[i] = size{first[i], second[i]}
	}
	return sizes
}

func ones(n int) []size { return slices.Repeat([]size{fixed(1)}, n) }

func (p pair) input(i int) pair { return pair{p[0].Inputs[i], p[1].Inputs[i]} }
func (p pair) dims() []size     { return zipSizes(p[0].Dims, p[1].Dims) }
func (p pair) rank() int        { return len(p[0].Dims) }

// attribute returns an argument of the operation, such as "axes.InputBatch". Releases of GoMLX differ in the case of the names, and in
// some names, whose alternatives are separated by "|".
func (n *Node) attribute(path string) reflect.Value {
	v := n.Attributes
	for names := range strings.SplitSeq(strings.ToLower(path), ".") {
		v = v.FieldByNameFunc(func(field string) bool { return slices.Contains(strings.Split(names, "|"), strings.ToLower(field)) })
		if !v.IsValid() {
			panic(fmt.Errorf("the operation %s has no argument %s in this release of GoMLX", n.Op, path))
		}
	}
	return v
}

// flattenInts returns all integers in a value, which may be nested in slices, arrays and structs.
func flattenInts(v reflect.Value) (ints []int) {
	switch v.Kind() {
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			ints = append(ints, flattenInts(v.Index(i))...)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			ints = append(ints, flattenInts(v.Field(i))...)
		}
	default:
		ints = []int{int(v.Int())}
	}
	return ints
}

// sizes returns an argument that may follow the batch.
func (p pair) sizes(path string) []size {
	return zipSizes(flattenInts(p[0].attribute(path)), flattenInts(p[1].attribute(path)))
}

// ints returns an argument that must be the same for all batches.
func (p pair) ints(path string) (ints []int) {
	for _, s := range p.sizes(path) {
		if s[0] != s[1] {
			panic(errBatchSize)
		}
		ints = append(ints, s[0])
	}
	return ints
}

func (p pair) int(path string) int { return p.ints(path)[0] }

// intsOr is ints with n copies of a default for an empty argument.
func (p pair) intsOr(path string, n, otherwise int) []int {
	if ints := p.ints(path); len(ints) > 0 {
		return ints
	}
	return slices.Repeat([]int{otherwise}, n)
}

// axesExcept returns the axes below rank that are not listed, in their order.
func axesExcept(rank int, listed ...int) (axes []int) {
	for axis := range rank {
		if !slices.Contains(listed, axis) {
			axes = append(axes, axis)
		}
	}
	return axes
}

// pick returns the sizes of some axes.
func pick(dims []size, axes []int) (picked []size) {
	for _, axis := range axes {
		picked = append(picked, dims[axis])
	}
	return picked
}
