package programs

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"
)

// mayBeEncoded reports whether an input can be the contexts of a [fixed.Encoder]: rows from the host, or their shape for an analysis.
func (in Input) mayBeEncoded() bool {
	return in.shape.DType == dtypes.Float32 && in.shape.Rank() == 2 && (in.host || in.bring == nil && in.at == nil)
}

// encode returns the features of one of the inputs on the device. The encoder runs in float32, and only for contexts that are new to it.
func (d Device) encode(e fixed.Encoding, inputs []Input) (*tensors.Tensor, error) {
	contexts := inputs[slices.IndexFunc(inputs, func(in Input) bool { return in.name == e.Source })]
	rows, numbers := contexts.shape.Dim(0), contexts.shape.Dim(1)
	on := On(cmp.Or(d.encodesOn, d.Backend), d.cache)
	kind := fmt.Sprint(on.Backend.Kind(), on.Backend.Threads())
	features, err := e.Encoder.Encode(contexts.words, numbers, kind, func(some []float32) ([]float32, error) {
		defer d.Backend.Compilations().Begin()() // New contexts may take far longer than a watchdog expects of a step.
		in := []Input{Brought(Context, some, fixed.RowsAtOnce, numbers)}
		return on.Read(New("encoder", on.Of(e.Encoder), in, func(n Nodes) []*Node { return []*Node{e.Encoder.Build(n[Context])} }))
	})
	if err != nil {
		return nil, err
	}
	return d.Backend.Upload(features, shapes.Make(dtypes.Float32, rows, e.Encoder.Width))
}
