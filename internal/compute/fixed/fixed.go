// Package fixed passes the large arrays of a network that are not trained to programs as inputs. As constants they would be converted for
// every graph, printed as text for XLA, and kept once in every program.
//
//	inputs := fixed.Collect(g) // whoever compiles a graph
//	defer inputs.Close()
//	w := array.In(g)           // the network
//	buffers, err := store.Acquire(device, program, arrays) // whoever runs it
//
// What a network computes from these arrays and its contexts alone becomes an input too, see [Encoder].
package fixed

import (
	"crypto/sha256"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"unsafe"

	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/graph"
)

// MinSize is the number of elements from which an array is large. Compilers simplify smaller constants, and need little time for them.
const MinSize = 1 << 15

// Array is a large array that never changes. Arrays with the same shape and numbers are one input, and have one copy on a device.
type Array struct {
	shape  shapes.Shape
	read   func() any
	digest digest
}

type digest [sha256.Size]byte

// New returns the array whose numbers read returns, row by row, as a slice of the shape's type. read is called now and for each device, so
// the numbers need not be kept in that form.
func New(shape shapes.Shape, read func() any) *Array {
	flat := reflect.ValueOf(read())
	hash := sha256.New()
	hash.Write([]byte(shape.String()))
	hash.Write(unsafe.Slice((*byte)(flat.UnsafePointer()), shape.ByteSize()))
	return &Array{shape, read, digest(hash.Sum(nil))}
}

// Inputs has the parameters that this package has added to a graph. One goroutine builds that graph.
type Inputs struct {
	graph     *graph.Graph
	nodes     map[digest]*graph.Node
	arrays    map[*graph.Node]*Array
	offered   map[*graph.Node]string // see [Offer]
	encodings []Encoding
}

// collecting has the [Inputs] of the graphs that are being built. A graph has no room for them, and the code between a compiler and a
// network, which may be a user's, passes on only nodes.
var collecting sync.Map

// Collect lets a graph take fixed arrays as parameters, until the result is closed. Other graphs, such as those that are exported or that a
// user's own code runs, need constants.
func Collect(g *graph.Graph) *Inputs {
	in := &Inputs{graph: g, nodes: map[digest]*graph.Node{}, arrays: map[*graph.Node]*Array{}, offered: map[*graph.Node]string{}}
	collecting.Store(g, in)
	return in
}

// Close ends [Collect].
func (in *Inputs) Close() { collecting.Delete(in.graph) }

func findInputs(g *graph.Graph) *Inputs {
	found, _ := collecting.Load(g)
	in, _ := found.(*Inputs)
	return in
}

// IsCollected reports whether a graph takes fixed arrays as parameters.
func IsCollected(g *graph.Graph) bool { return findInputs(g) != nil }

// arrayPrefix begins the names of the parameters for arrays. They are counted within a graph, so that its text does not depend on others.
const arrayPrefix = "fixed_array_"

// IsArrayName reports whether a parameter of a graph or of a program's text, without the %, is an [Array].
func IsArrayName(name string) bool { return strings.HasPrefix(name, arrayPrefix) }

// In returns the parameter for the array in a graph, for which [IsCollected] must hold.
func (a *Array) In(g *graph.Graph) *graph.Node {
	in := findInputs(g)
	n := in.nodes[a.digest]
	if n == nil {
		n = graph.Parameter(g, arrayPrefix+strconv.Itoa(len(in.nodes)), a.shape)
		in.nodes[a.digest], in.arrays[n] = n, a
	}
	return n
}

// FindArray returns the array of a parameter; nil for any other node.
func (in *Inputs) FindArray(parameter *graph.Node) *Array { return in.arrays[parameter] }
