package fixed

import (
	"slices"
	"strconv"
	"strings"
	"sync"
	"unsafe"

	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/graph"
)

// Encoder is the part of a conditional network that depends only on a context and on fixed arrays. Its results, the features, are computed
// once for each context and kept on the host, and programs get them as an input. It is safe for concurrent use.
type Encoder struct {
	// Width is the number of features of a context.
	Width int
	// Build builds the features [n, Width] of contexts [n, numbers], in float32.
	Build func(contexts *graph.Node) *graph.Node

	mu    sync.Mutex
	known map[encoded][]float32
	bytes int // of known
}

// encoded identifies features by the kind of device that has computed them, which decides their last bits, and by the bytes of the context.
type encoded struct{ device, context string }

const (
	// RowsAtOnce is the number of contexts of every call of an encoder, so that the bits of features do not depend on which are missing.
	RowsAtOnce = 32
	// maxKnownBytes limits the contexts and features that are kept. With more rows, each is still encoded only once in a training step.
	maxKnownBytes = 512 << 20
)

// Encoding is a parameter of a graph that has the features of another input.
type Encoding struct {
	Encoder *Encoder
	Source  string // the name of [Offer]

	node *graph.Node
}

// Offer says that a node [n, numbers] is an input whose values are known on the host, under a name. Whoever runs the graph must then pass the
// features of [ListEncodings] after the other inputs.
func Offer(input *graph.Node, name string) {
	if in := findInputs(input.Graph()); in != nil {
		in.offered[input] = name
	}
}

// IsOffered reports whether contexts [n, …] are an input of [Offer] in another shape.
func IsOffered(contexts *graph.Node) bool { return findSource(contexts) != "" }

func findSource(contexts *graph.Node) string {
	in := findInputs(contexts.Graph())
	for n := contexts; in != nil; n = n.Inputs()[0] {
		if name := in.offered[n]; name != "" && n.Shape().Dim(0) == contexts.Shape().Dim(0) {
			return name
		}
		if n.Type() != graph.NodeTypeReshape {
			break
		}
	}
	return ""
}

// In returns the parameter [n, Width] with the features of contexts [n, …], for which [IsOffered] must hold.
func (e *Encoder) In(contexts *graph.Node) *graph.Node {
	in, source := findInputs(contexts.Graph()), findSource(contexts)
	if i := slices.IndexFunc(in.encodings, func(c Encoding) bool { return c.Encoder == e && c.Source == source }); i >= 0 {
		return in.encodings[i].node
	}
	shape := shapes.Make(contexts.DType(), contexts.Shape().Dim(0), e.Width)
	node := graph.Parameter(in.graph, "features_"+strconv.Itoa(len(in.encodings)), shape)
	in.encodings = append(in.encodings, Encoding{e, source, node})
	return node
}

// ListEncodings returns those of a graph that is being collected, in the order of their parameters.
func ListEncodings(g *graph.Graph) []Encoding { return findInputs(g).encodings }

// HasFeatures reports whether a parameter is that of an [Encoding].
func (in *Inputs) HasFeatures(parameter *graph.Node) bool {
	return slices.ContainsFunc(in.encodings, func(c Encoding) bool { return c.node == parameter })
}

// Encode returns the features [n·Width] of contexts [n·numbers]. For those that it does not know yet, it calls run, which computes Build for
// [RowsAtOnce] contexts on a kind of device.
func (e *Encoder) Encode(contexts []float32, numbers int, device string, run func(contexts []float32) ([]float32, error)) ([]float32, error) {
	found, missing := e.recall(contexts, numbers, device)
	for some := range slices.Chunk(missing, RowsAtOnce) {
		padding := slices.Repeat(some[0], RowsAtOnce-len(some))
		features, err := run(append(slices.Concat(some...), padding...))
		if err != nil {
			return nil, err
		}
		for i, context := range some {
			found[viewBytes(context)] = features[i*e.Width:][:e.Width]
		}
	}
	if missing != nil {
		e.remember(found, device)
	}
	out := make([]float32, 0, len(contexts)/numbers*e.Width)
	for context := range slices.Chunk(contexts, numbers) {
		out = append(out, found[viewBytes(context)]...)
	}
	return out, nil
}

// recall returns the features of the distinct contexts by their bytes, and the contexts for which these are nil.
func (e *Encoder) recall(contexts []float32, numbers int, device string) (found map[string][]float32, missing [][]float32) {
	e.mu.Lock()
	defer e.mu.Unlock()
	found = map[string][]float32{}
	for context := range slices.Chunk(contexts, numbers) {
		key := viewBytes(context)
		if _, seen := found[key]; seen {
			continue
		}
		if found[key] = e.known[encoded{device, key}]; found[key] == nil {
			missing = append(missing, context)
		}
	}
	return found, missing
}

// remember keeps the features of a call, and first forgets all others if they take too much memory.
func (e *Encoder) remember(found map[string][]float32, device string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.known == nil || e.bytes > maxKnownBytes {
		e.known, e.bytes = map[encoded][]float32{}, 0
	}
	for context, features := range found {
		if e.known[encoded{device, context}] == nil {
			e.known[encoded{device, strings.Clone(context)}] = slices.Clone(features)
			e.bytes += len(context) + 4*len(features)
		}
	}
}

// viewBytes returns the memory of numbers, without a copy.
func viewBytes(numbers []float32) string {
	return unsafe.String((*byte)(unsafe.Pointer(unsafe.SliceData(numbers))), 4*len(numbers))
}
