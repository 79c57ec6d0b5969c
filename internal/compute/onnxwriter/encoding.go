package onnxwriter

import (
	"encoding/binary"
	"fmt"
	"maps"
	"reflect"
	"slices"
)

// This file encodes the messages of onnx.proto.

const (
	producer     = "kelvin-go"
	irVersion    = 10
	opsetVersion = 20
	// lowestOpset is that of a file for other runtimes, unless an operator needs a later one. It made the axes of Squeeze an operand.
	lowestOpset = 13
	// The opsets since which ScatterND can add, and since which it can take extremes. The latter also has the bitwise operators, and made
	// the axes of Pad and of all reductions an operand.
	opsetOfScatterSum, opsetOfAxes = 16, 18
	// roleKey is the key by which PyTorch's exporter tells parameters from buffers.
	roleKey = "pkg.torch.export.graph_signature.InputSpec.kind"
)

// The numbers of fields, named after their message.
const (
	modelIRVersion = 1
	modelProducer  = 2
	modelGraph     = 7
	modelOpset     = 8
	modelMetadata  = 14
	opsetNumber    = 2

	graphNode        = 1
	graphName        = 2
	graphInitializer = 5
	graphInput       = 11
	graphOutput      = 12
	graphValueInfo   = 13

	nodeInput     = 1
	nodeOutput    = 2
	nodeOp        = 4
	nodeAttribute = 5

	attributeName   = 1
	attributeInt    = 3
	attributeString = 4
	attributeTensor = 5
	attributeGraph  = 6
	attributeInts   = 8
	attributeType   = 20

	tensorDims = 1
	tensorType = 2
	tensorName = 8
	tensorData = 9

	valueName     = 1
	valueType     = 2
	valueMetadata = 4
	entryKey      = 1
	entryValue    = 2
	typeTensor    = 1
	typeElement   = 1
	typeShape     = 2
	shapeDim      = 1
	dimValue      = 1
	dimName       = 2
)

// attributeTypes has the AttributeType of each field with a value.
var attributeTypes = map[int]int{attributeInt: 2, attributeString: 3, attributeTensor: 4, attributeGraph: 5, attributeInts: 7}

// elementTypes has ONNX's DataType by the name in GoMLX.
var elementTypes = map[string]int{"Float32": 1, "Uint8": 2, "Int8": 3, "Uint16": 4, "Int16": 5, "Int32": 6, "Int64": 7, "Bool": 9, "Float64": 11, "Uint32": 12}

// dtypeNames has GoMLX's names of Go's types.
var dtypeNames = map[reflect.Kind]string{reflect.Float32: "Float32", reflect.Float64: "Float64", reflect.Bool: "Bool", reflect.Int8: "Int8",
	reflect.Int16: "Int16", reflect.Int32: "Int32", reflect.Int64: "Int64", reflect.Int: "Int64", reflect.Uint8: "Uint8", reflect.Uint16: "Uint16",
	reflect.Uint32: "Uint32"}

// message is an encoded protobuf message. Its methods append a field.
type message []byte

const (
	wireTypeBits        = 3
	wireLengthDelimited = 2
)

func (m message) ints(field int, values ...int) message {
	for _, v := range values {
		m = binary.AppendUvarint(m, uint64(field<<wireTypeBits))
		m = binary.AppendUvarint(m, uint64(v))
	}
	return m
}

func (m message) bytes(field int, content []byte) message {
	m = binary.AppendUvarint(m, uint64(field<<wireTypeBits|wireLengthDelimited))
	m = binary.AppendUvarint(m, uint64(len(content)))
	return append(m, content...)
}

func (m message) text(field int, s string) message { return m.bytes(field, []byte(s)) }

func beginAttribute(name string, field int) message {
	return message{}.text(attributeName, name).ints(attributeType, attributeTypes[field])
}

func intAttribute(name string, v int) message {
	return beginAttribute(name, attributeInt).ints(attributeInt, v)
}

func intsAttribute(name string, v []int) message {
	return beginAttribute(name, attributeInts).ints(attributeInts, v...)
}

func textAttribute(name, v string) message {
	return beginAttribute(name, attributeString).text(attributeString, v)
}

func isFloat(dtype string) bool { return dtype == "Float32" || dtype == "Float64" }

// elementType returns the type in the file. In one that is trained, all floating-point numbers have one precision.
func (w *writer) elementType(dtype string) int {
	switch {
	case isFloat(dtype) && w.float64:
		dtype = "Float64"
	case isFloat(dtype) && !w.isServed:
		dtype = "Float32"
	case elementTypes[dtype] == 0:
		panic(fmt.Errorf("it has numbers of the type %s", dtype))
	}
	return elementTypes[dtype]
}

func convertSlice[To, From int | int64 | float32 | float64](from []From) []To {
	to := make([]To, len(from))
	for i, v := range from {
		to[i] = To(v)
	}
	return to
}

// encodeTensor encodes a flat slice.
func (w *writer) encodeTensor(dims []int, flat any) message {
	element := w.elementType(dtypeNames[reflect.TypeOf(flat).Elem().Kind()])
	switch values := flat.(type) {
	case []int:
		flat = convertSlice[int64](values)
	case []float32:
		if w.float64 {
			flat = convertSlice[float64](values)
		}
	case []float64:
		if !w.float64 && !w.isServed {
			flat = convertSlice[float32](values)
		}
	}
	data, err := binary.Append(nil, binary.LittleEndian, flat)
	if err != nil {
		panic(err)
	}
	return message{}.ints(tensorDims, dims...).ints(tensorType, element).bytes(tensorData, data)
}

// encodeValueInfo describes an input or the result, whose first axis is the batch.
func (w *writer) encodeValueInfo(name string, n *Node) message {
	shape := message{}.bytes(shapeDim, message{}.text(dimName, "batch"))
	for _, d := range n.Dims[1:] {
		shape = shape.bytes(shapeDim, message{}.ints(dimValue, d))
	}
	tensor := message{}.ints(typeElement, w.elementType(n.DType)).bytes(typeShape, shape)
	return message{}.text(valueName, name).bytes(valueType, message{}.bytes(typeTensor, tensor))
}

// encodeHeader has the lowest IR version that goes with the opset, by the table of ONNX's releases. A trained file needs irVersion for the
// metadata of its weights.
func encodeHeader(opset int) message {
	version := irVersion
	switch {
	case opset == lowestOpset:
		version = 7
	case opset <= opsetOfAxes:
		version = 8
	}
	return message{}.ints(modelIRVersion, version).text(modelProducer, producer)
}

func (w *writer) encodeModel(g Graph, outputs ...Output) message {
	graph := w.graph.text(graphName, "network")
	for _, weight := range g.Weights {
		role := "PARAMETER"
		if weight.Frozen {
			role = "BUFFER"
		}
		entry := message{}.text(entryKey, roleKey).text(entryValue, role)
		graph = graph.bytes(graphInitializer, w.encodeTensor(weight.Dims, weight.Values).text(tensorName, weight.Name))
		graph = graph.bytes(graphValueInfo, message{}.text(valueName, weight.Name).bytes(valueMetadata, entry))
	}
	for _, input := range g.Inputs {
		graph = graph.bytes(graphInput, w.encodeValueInfo(input.Name, input))
	}
	for _, out := range outputs {
		graph = graph.bytes(graphOutput, w.encodeValueInfo(out.Name, out.Nodes[0]))
	}
	model := encodeHeader(w.opset).bytes(modelGraph, graph).bytes(modelOpset, message{}.ints(opsetNumber, w.opset))
	for _, key := range slices.Sorted(maps.Keys(g.Metadata)) {
		model = model.bytes(modelMetadata, message{}.text(entryKey, key).text(entryValue, g.Metadata[key]))
	}
	return model
}
