package programs

import (
	. "github.com/gomlx/gomlx/pkg/core/graph"

	"github.com/gomlx/gomlx/pkg/core/dtypes"
	"github.com/gomlx/gomlx/pkg/core/shapes"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// mostSmall is the length up to which arrays from the host are sent together: up to there, a copy takes less time than sending another array.
const mostSmall = 4096

// sendsTogether reports whether programs of a backend get their small arrays from the host as one. XLA takes several microseconds for each
// array, kind go almost nothing.
func sendsTogether(b *backend.Backend) bool { return b.Kind() != backend.Go }

// packInputs replaces the small inputs by one array after the others, with their numbers one after another.
func packInputs(all []Input) ([]Input, error) {
	out, numbers := make([]Input, 0, len(all)+1), make([]float32, 0, 512)
	for _, in := range all {
		if !in.small {
			out = append(out, in)
			continue
		}
		if err := in.fits(len(in.flat)); err != nil {
			return nil, err
		}
		numbers = append(numbers, in.flat...)
	}
	if len(numbers) == 0 {
		return out, nil
	}
	return append(out, Brought("parcel", numbers, len(numbers))), nil
}

// unpacking returns the inputs and the graph of the program for inputs from [packInputs].
func (p Program) unpacking() ([]backend.Input, func([]*Node) []*Node) {
	var whole []Input
	size := 0
	for _, in := range p.In {
		if in.small {
			size += in.shape.Size()
		} else {
			whole = append(whole, in)
		}
	}
	inputs := declared(whole)
	if size > 0 {
		inputs = append(inputs, backend.Input{Name: "parcel", Shape: shapes.Make(dtypes.Float32, size)})
	}
	return inputs, func(nodes []*Node) []*Node {
		all, at := make([]*Node, len(p.In)), 0
		for i, in := range p.In {
			if !in.small {
				all[i], nodes = nodes[0], nodes[1:]
				continue
			}
			to := at + in.shape.Size()
			all[i] = Reshape(Slice(nodes[len(nodes)-1], AxisRange(at, to)), in.shape.Dimensions...)
			at = to
		}
		return p.build(all)
	}
}
