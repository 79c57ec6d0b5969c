package programs

import (
	"unsafe"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Arrays from the host are sent together up to these lengths: up to there, a copy takes less time than sending another array.
const (
	maxSmall      = 4096
	maxSmallOnGPU = 1 << 16
)

// sendsTogether reports whether programs of a backend get their small arrays from the host as one. XLA takes several microseconds for each
// array, kind go almost nothing.
func sendsTogether(b *backend.Backend) bool { return b.Kind() != backend.Go }

// small reports whether an input is sent with the others. On the CPU only float32 is, and on a GPU, where every transfer is a wait, any type.
func (in Input) small(b *backend.Backend) bool {
	if b.Kind() == backend.CUDA {
		return in.host && in.shape.Size() <= maxSmallOnGPU
	}
	return in.host && in.shape.Size() <= maxSmall && in.shape.DType == dtypes.Float32
}

// wordsEach is the size of one of the input's numbers in words of 32 bits.
func (in Input) wordsEach() int { return in.shape.DType.Size() / 4 }

// packedType is the type of the words that are sent together. They are integers if they have numbers of any type, since a compiler may change the bits
// of what it takes for a NaN or a denormal.
func packedType(b *backend.Backend) dtypes.DType {
	if b.Kind() == backend.CUDA {
		return dtypes.Int32
	}
	return dtypes.Float32
}

// packInputs replaces the small inputs by one array after the others, with their numbers one after another.
func packInputs(all []Input, b *backend.Backend) ([]Input, error) {
	out, words := make([]Input, 0, len(all)+1), make([]float32, 0, 512)
	for _, in := range all {
		if !in.small(b) {
			out = append(out, in)
			continue
		}
		if err := in.fits(len(in.words) / in.wordsEach()); err != nil {
			return nil, err
		}
		words = append(words, in.words...)
	}
	switch {
	case len(words) == 0:
		return out, nil
	case packedType(b) == dtypes.Int32:
		return append(out, Brought("parcel", unsafe.Slice((*int32)(unsafe.Pointer(&words[0])), len(words)), len(words))), nil
	}
	return append(out, Brought("parcel", words, len(words))), nil
}

// unpacking returns the inputs and the graph of the program for inputs from [parcel].
func (p Program) unpacking(b *backend.Backend) ([]backend.Input, func([]*Node) []*Node) {
	var whole []Input
	size := 0
	for _, in := range p.In {
		if in.small(b) {
			size += in.shape.Size() * in.wordsEach()
		} else {
			whole = append(whole, in)
		}
	}
	inputs := declared(whole)
	aliasLargeStates(inputs, whole)
	if size > 0 {
		inputs = append(inputs, backend.Input{Name: "parcel", Shape: shapes.Make(packedType(b), size)})
	}
	return inputs, func(nodes []*Node) []*Node {
		all, at := make([]*Node, len(p.In)), 0
		for i, in := range p.In {
			if !in.small(b) {
				all[i], nodes = nodes[0], nodes[1:]
				continue
			}
			to := at + in.shape.Size()*in.wordsEach()
			words := Slice(nodes[len(nodes)-1], AxisRange(at, to))
			if in.wordsEach() > 1 {
				words = Reshape(words, -1, in.wordsEach())
			}
			if words.DType() != in.shape.DType {
				words = Bitcast(words, in.shape.DType)
			}
			all[i], at = Reshape(words, in.shape.Dimensions...), to
		}
		return p.build(all)
	}
}
