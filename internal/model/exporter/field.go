package exporter

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/onnxwriter"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Field is a trained vector field, for rows in the units of the data.
type Field struct {
	OfStates models.Field
	Weights  []float32
	Shape    []int // of a row
	Labels   int   // that it was trained with; 0 for none
	Scaling  datasets.Affine
	// Flow gives the velocity from what the network predicts. It is nil if that is the gradient of an energy.
	Flow *samplers.Flow

	Metadata map[string]string // of the file
}

// InputType returns that of the file's rows, see [Density.InputType].
func (f Field) InputType() dtypes.DType {
	return Density{Shift: f.Scaling.Shift, Scale: f.Scaling.Scale}.InputType()
}

// NameOutput returns the name of the file's result.
func (f Field) NameOutput() string {
	if f.Flow == nil {
		return "gradient"
	}
	return "velocity"
}

// build returns the result in the shape of the rows x, in float32. t and y may be nil.
func (f Field) build(x, t, y *graph.Node) *graph.Node {
	states := graph.Reshape(x, x.Shape().Dimensions[0], f.OfStates.Dim())
	factors := slices.Repeat([]float64{1}, f.OfStates.Dim())
	if !f.Scaling.Identity() {
		states = scaleRows(graph.ConvertDType(states, dtypes.Float64), f.Scaling.Shift, f.Scaling.Scale)
		copy(factors, f.Scaling.Scale)
	}
	states = graph.ConvertDType(states, dtypes.Float32)
	weights := buildWeights(x.Graph(), f.OfStates, f.Weights)
	predict := func(z, t *graph.Node) *graph.Node { return f.OfStates.Field(z, t, y, weights) }
	scale := graph.ConstAs(states, [][]float64{factors})
	if f.Flow == nil {
		return graph.Reshape(graph.Mul(predict(states, nil), scale), x.Shape().Dimensions...)
	}
	return graph.Reshape(graph.Div(f.Flow.Velocity(predict, states, t), scale), x.Shape().Dimensions...)
}

// Export returns an ONNX file for other runtimes, with the inputs x [batch, shape...], t [batch] and, with labels, y [batch]. Its output has
// the shape of x. loops and the error are those of [Density.Export].
func (f Field) Export(ctx context.Context) (content []byte, loops bool, err error) {
	err = onBackend(ctx, goBackend, func(b *backend.Backend) (err error) {
		if f.Metadata, err = f.describeFlow(); err != nil {
			return err
		}
		content, err = f.write(b, onnxwriter.BatchSizes[:]...)
		if err != nil || f.compareWithFile(b, content) != nil {
			loops = true
			content, err = f.write(b, 1)
		}
		return err
	})
	return content, loops, err
}

// describeFlow returns the metadata with what a runtime needs to sample: the times, and the normal distribution at the first of them.
func (f Field) describeFlow() (map[string]string, error) {
	metadata := map[string]string{}
	maps.Copy(metadata, f.Metadata)
	if f.Flow == nil {
		return metadata, nil
	}
	mean, std := make([]float64, f.OfStates.Dim()), slices.Repeat([]float64{1}, f.OfStates.Dim())
	for j, scale := range f.Scaling.Scale {
		mean[j], std[j] = f.Scaling.Shift[j], 1/scale
	}
	start, end := f.Flow.Interval()
	for key, numbers := range map[string][]float64{"times": {start, end}, "noise_mean": mean, "noise_std": std} {
		text, err := json.Marshal(numbers)
		if err != nil {
			return nil, err
		}
		metadata[key] = string(text)
	}
	return metadata, nil
}

// write returns a file from the traces for two sizes of the batch, or for a single row.
func (f Field) write(b *backend.Backend, batches ...int) ([]byte, error) {
	inputs := func(batch int) []backend.Input {
		in := []backend.Input{{Name: "x", Shape: shapes.Make(f.InputType(), append([]int{batch}, f.Shape...)...)}, {Name: "t", Shape: shapes.Make(dtypes.Float32, batch)}}
		if f.Labels > 0 {
			in = append(in, backend.Input{Name: "y", Shape: shapes.Make(dtypes.Int64, batch)})
		}
		return in
	}
	return writeServed(b, inputs, []string{f.NameOutput()}, f.Metadata, batches, func(in []*graph.Node) []*graph.Node {
		var labels *graph.Node
		if f.Labels > 0 {
			labels = graph.ConvertDType(in[2], dtypes.Int32)
		}
		return []*graph.Node{f.build(in[0], in[1], labels)}
	})
}

// fieldOfRows is an exported field as a network without parameters.
type fieldOfRows struct{ field Field }

func (f fieldOfRows) Dim() int               { return f.field.OfStates.Dim() }
func (f fieldOfRows) Params() []models.Param { return nil }
func (f fieldOfRows) Classes() int           { return f.field.Labels }

func (f fieldOfRows) Field(x, t, y *graph.Node, _ []*graph.Node) *graph.Node {
	return f.field.build(x, t, y)
}

// compareWithFile returns an error unless a file for whole batches has the right results at a size that was not traced.
func (f Field) compareWithFile(b *backend.Backend, content []byte) error {
	own, err := NewCallable(fieldOfRows{f}, true)
	if err != nil {
		return err
	}
	return own.compareWithServed(b, content, f.Scaling.Shift, f.Scaling.Scale)
}
