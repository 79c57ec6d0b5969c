package exporter

import (
	"context"
	"fmt"
	"math"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/autodiff"
	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/onnxwriter"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Density is a trained model of rows in the units of the data. Its states are (row − Shift)·Scale.
type Density struct {
	OfStates     models.Energy // with its base
	Weights      []float32
	Shape        []int          // of a row
	Shift, Scale []float64      // [dim], or nil without a scaling
	Domain       *domain.Domain // of the states; may be nil
	Box          *domain.Domain // beyond which only the density is 0, while the energy goes on; may be nil
	LogZ         *float64       // over rows, in nats; nil if it is not reliable

	WithGradient bool              // the file has the gradient of the energy as a further output
	Metadata     map[string]string // of the file
}

// InputType returns that of the file's rows: float32, unless that would round a scaled column by more than 6e-5.
func (d Density) InputType() dtypes.DType {
	const maxOffset = 1000
	for j, shift := range d.Shift {
		if math.Abs(shift*d.Scale[j]) > maxOffset {
			return dtypes.Float64
		}
	}
	return dtypes.Float32
}

// build returns the energies [batch] of rows [batch, ...], and which of them have no density; nil if all have one. Like Kelvin's own
// answers, it scales the rows and checks their domain in float64.
func (d Density) build(rows *graph.Node) (energy, outside *graph.Node) {
	x := graph.Reshape(rows, rows.Shape().Dimensions[0], d.OfStates.Dim())
	if d.Scale != nil || d.Domain != nil || d.Box != nil {
		x = graph.ConvertDType(x, dtypes.Float64)
	}
	if d.Scale != nil {
		x = scaleRows(x, d.Shift, d.Scale)
	}
	var penalty *graph.Node
	if d.Box != nil {
		_, _, outside = d.Box.BuildPenalty(x)
	}
	if d.Domain != nil {
		x, penalty, outside = d.Domain.BuildPenalty(x) // An experiment has no box then.
	}
	weights := buildWeights(x.Graph(), d.OfStates, d.Weights)
	energy = graph.ConvertDType(models.At(d.OfStates, weights)(graph.ConvertDType(x, dtypes.Float32)), dtypes.Float32)
	if penalty != nil {
		energy = graph.Add(energy, graph.ConvertDType(penalty, dtypes.Float32))
	}
	return energy, outside
}

// scaleRows returns the states of rows [batch, dim].
func scaleRows(x *graph.Node, shift, scale []float64) *graph.Node {
	return graph.Mul(graph.Sub(x, graph.ConstAs(x, [][]float64{shift})), graph.ConstAs(x, [][]float64{scale}))
}

// buildWeights returns the parameters of a network as constants, from their flat vector.
func buildWeights(g *graph.Graph, network models.Network, flat []float32) (weights []*graph.Node) {
	for _, p := range network.Params() {
		weights = append(weights, graph.Reshape(graph.Const(g, flat[:p.Size()]), p.Shape...))
		flat = flat[p.Size():]
	}
	return weights
}

// buildOutputs returns those of [Density.ListOutputs].
func (d Density) buildOutputs(rows *graph.Node) []*graph.Node {
	energy, outside := d.build(rows)
	outputs := []*graph.Node{energy}
	if d.WithGradient {
		outputs = append(outputs, buildGradient(energy, rows))
	}
	if d.LogZ == nil {
		return outputs
	}
	logProb := graph.Sub(graph.Scalar(energy.Graph(), dtypes.Float32, -*d.LogZ), energy)
	if outside != nil {
		logProb = graph.Where(outside, graph.Infinity(logProb.Graph(), dtypes.Float32, -1), logProb)
	}
	return append([]*graph.Node{logProb}, outputs...)
}

// buildGradient returns the gradient of each energy [batch] for its row [batch, ...], in float32.
func buildGradient(energy, rows *graph.Node) *graph.Node {
	return graph.ConvertDType(autodiff.Gradient(graph.ReduceAllSum(energy), rows)[0], dtypes.Float32)
}

// ListOutputs returns the names of the file's results.
func (d Density) ListOutputs() []string {
	names := []string{"energy"}
	if d.LogZ != nil {
		names = []string{"log_prob", "energy"}
	}
	if d.WithGradient {
		names = append(names, "gradient")
	}
	return names
}

// Export returns an ONNX file for other runtimes, with the input x [batch, shape...] and the outputs of [Density.ListOutputs]: [batch], or
// for the gradient like x. Two traces show how the graph follows the size of the batch. Unless a third size confirms that, the file loops
// over its rows, which is slower. The error is a clause that says why there is no file.
func (d Density) Export(ctx context.Context) (content []byte, loops bool, err error) {
	err = onBackend(ctx, goBackend, func(b *backend.Backend) (err error) {
		content, err = d.write(b, d.ListOutputs(), d.buildOutputs, onnxwriter.BatchSizes[:]...)
		if err != nil || d.checkBatches(b, content) != nil {
			loops = true
			content, err = d.write(b, d.ListOutputs(), d.buildOutputs, 1)
		}
		return err
	})
	return content, loops, err
}

// write returns a file with the named results of build, from its traces for two sizes of the batch, or for a single row.
func (d Density) write(b *backend.Backend, names []string, build func(rows *graph.Node) []*graph.Node, batches ...int) ([]byte, error) {
	rows := func(batch int) []backend.Input {
		return []backend.Input{{Name: "x", Shape: shapes.Make(d.InputType(), append([]int{batch}, d.Shape...)...)}}
	}
	return writeServed(b, rows, names, d.Metadata, batches, func(in []*graph.Node) []*graph.Node { return build(in[0]) })
}

// writeServed is [Density.write] for any inputs, which are listed for a size of the batch.
func writeServed(b *backend.Backend, inputs func(batch int) []backend.Input, names []string, metadata map[string]string, batches []int, build func([]*graph.Node) []*graph.Node) ([]byte, error) {
	g := onnxwriter.Graph{RowByRow: len(batches) == 1, Metadata: metadata}
	results := make([][]*onnxwriter.Node, len(batches))
	for i, batch := range batches {
		g.Inputs, results[i] = converter{valuesOnly: true}.trace(b, inputs(batch), build)
	}
	for k, name := range names {
		g.Outputs = append(g.Outputs, onnxwriter.Output{Name: name, Nodes: [2]*onnxwriter.Node{results[0][k], results[len(batches)-1][k]}})
	}
	return onnxwriter.Write(g)
}

// ofRows is a density as an energy without parameters.
type ofRows struct{ density Density }

func (e ofRows) Dim() int               { return e.density.OfStates.Dim() }
func (e ofRows) Params() []models.Param { return nil }

func (e ofRows) Energy(x *graph.Node, _ []*graph.Node) *graph.Node {
	energy, _ := e.density.build(x)
	return energy
}

// slopeOfRows is the derivative of that energy along a fixed direction. It has the operations of the gradient, and one number for each row,
// as package imported needs to read a file.
type slopeOfRows struct{ ofRows }

func (e slopeOfRows) Energy(x *graph.Node, _ []*graph.Node) *graph.Node {
	gradient := graph.Reshape(buildGradient(e.ofRows.Energy(x, nil), x), x.Shape().Dimensions[0], e.Dim())
	direction := graph.Cos(graph.Iota(x.Graph(), shapes.Make(dtypes.Float32, 1, e.Dim()), 1))
	return graph.ReduceSum(graph.Mul(gradient, direction), 1)
}

// checkBatches returns an error unless a file for whole batches has the right results at a size that was not traced.
func (d Density) checkBatches(b *backend.Backend, content []byte) error {
	if err := d.compareWithFile(b, ofRows{d}, content); err != nil || !d.WithGradient {
		return err
	}
	slope := slopeOfRows{ofRows{d}}
	build := func(rows *graph.Node) []*graph.Node { return []*graph.Node{slope.Energy(rows, nil)} }
	content, err := d.write(b, []string{"slope"}, build, onnxwriter.BatchSizes[:]...)
	if err != nil {
		return err
	}
	return d.compareWithFile(b, slope, content)
}

func (d Density) compareWithFile(b *backend.Backend, e models.Energy, content []byte) error {
	own, err := NewCallable(e, false)
	if err != nil {
		return err
	}
	return own.compareWithServed(b, content, d.Shift, d.Scale)
}

// compareWithServed returns an error unless a file has the results of a function without weights, at rows near the data of a scaling.
func (f *Callable) compareWithServed(b *backend.Backend, content []byte, shift, scale []float64) error {
	read, err := f.Import(content, nil)
	if err != nil {
		return err
	}
	rows := f.drawArguments(probes[0])
	for i := 0; len(scale) > 0 && i < len(rows[0]); i++ {
		rows[0][i] = rows[0][i]/scale[i%len(scale)] + shift[i%len(shift)]
	}
	want, err := f.evaluate(b, false, rows)
	if err != nil {
		return err
	}
	read = read.InFloat64() // Package imported has one precision, and a part of the file may need this one.
	got, err := read.evaluate(b, false, rows)
	if err != nil {
		return err
	}
	if distance, differ := compareNumbers(want[0].results, got[0].results, exportTolerance); differ {
		return fmt.Errorf("the results of its file differ by %.3g", distance)
	}
	return nil
}
