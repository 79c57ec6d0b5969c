package terms

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// A Generator is the user's function from noise to rows. Its file is that of a term whose input x gets the noise, and whose result is like x.
type Generator struct {
	*Term
	network models.Network
	batch   int
}

// ReadGenerator is [Read] for a generator, which is always evaluated on batches of the given size.
func ReadGenerator(content []byte, network models.Network, fixed Fixed, classes, batch int) (*Generator, error) {
	t, err := bound(content, network, fixed, classes, 0)
	if err != nil {
		return nil, err
	}
	if t.ReadsNegatives() || t.ReadsSource() {
		return nil, errors.New("it takes negatives or a source after its first input, want only labels and random numbers")
	}
	if t.readsLabels() && classes == 0 {
		return nil, errors.New("it takes labels, and the model has no classes: set model.num_classes")
	}
	t.givesRows = true
	return &Generator{t, network, batch}, t.probe(network, 0, batch)
}

// Generate returns the rows [n·dim] for the starts [n·dim] and their labels, which may be nil, under the weights theta. stream has the
// generator's own random numbers.
func (g *Generator) Generate(ctx context.Context, b *backend.Backend, theta, starts []float32, labels []int32, stream *rng.Stream) ([]float32, error) {
	cache := &programs.Cache{}
	defer cache.Close()
	device, dim, draws := programs.On(b, cache), g.network.Dim(), g.Draws(g.batch)
	build := func(n programs.Nodes) []*graph.Node {
		in := losses.Batch{X: n[inputRows], Labels: n[inputLabels]}
		for _, d := range draws {
			in.Draws = append(in.Draws, n[d.Name])
		}
		return []*graph.Node{graph.Reshape(g.Build(in, models.Unpack(g.network, n["theta"])), -1)}
	}
	var rows []float32
	for first, n := 0, len(starts)/dim; first < n; first += g.batch {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		inputs := []programs.Input{programs.Brought("theta", theta, len(theta)), programs.Brought(inputRows, cycle(starts, first*dim, g.batch*dim), g.batch, dim)}
		if g.readsLabels() {
			inputs = append(inputs, programs.Brought(inputLabels, cycle(labels, first, g.batch), g.batch))
		}
		for _, d := range draws {
			inputs = append(inputs, programs.Brought(d.Name, DrawOnHost(d, stream), d.Dims...))
		}
		part, err := device.Read(programs.New("generate", device.Of(), inputs, build))
		if err != nil {
			return nil, fmt.Errorf("model.generator: %w", err)
		}
		rows = append(rows, part...)
	}
	return slices.Clip(rows[:len(starts)]), nil
}

// cycle returns n values from a position on. After the last one it begins again, which fills the last batch.
func cycle[T any](values []T, from, n int) []T {
	out := make([]T, n)
	for i := range out {
		out[i] = values[(from+i)%len(values)]
	}
	return out
}

// DrawOnHost returns the numbers of a random array [rows, columns].
func DrawOnHost(d losses.Draw, stream *rng.Stream) []float32 {
	const belowOne = 1 - 1.0/(1<<24) // float32 would round the largest uniform numbers to 1
	values := make([]float32, d.Dims[0]*d.Dims[1])
	for i := range values {
		if d.Uniform {
			values[i] = min(float32(stream.Float64()), belowOne)
		} else {
			values[i] = float32(stream.Normal())
		}
	}
	return values
}
