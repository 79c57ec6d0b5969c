package imported

import (
	"errors"
	"fmt"
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"
)

// This file divides a conditional model into a frozen encoder and a head. A trace lists the steps of a build, which are its operations and
// the reads of its fixed arrays, with the earlier steps that each needs. Later builds then leave out the steps that their part does not need.

// tracedStep is an operation with all operations inside of it, or the read of an array.
type tracedStep struct {
	id           any
	needs        []int // numbers of steps, counted from 1
	results      int
	isLargeArray bool
	// row is the shape of a row of its only result, if that depends on the context and on fixed arrays alone, and has a row for each context.
	row []int
}

// trace records the steps of a build. A nil one records nothing.
type trace struct {
	steps  []tracedStep
	output int // the number of the step that makes the model's result
	rows   int // of the batch
	of     dependence
}

func (t *trace) noteLargeArray() {
	if t != nil {
		t.steps[len(t.steps)-1].isLargeArray = true
	}
}

// noteUses says that the current step reads values.
func (b *builder) noteUses(values []value) {
	if b.trace == nil || !b.isInStep {
		return
	}
	current := &b.trace.steps[len(b.trace.steps)-1]
	for _, v := range values {
		if v.from > 0 {
			current.needs = append(current.needs, v.from)
		}
	}
}

// A part is the encoder or the head in one build.
type part struct {
	steps  []tracedStep
	needed []bool        // for each step
	given  map[int]*Node // the results of steps that are not built, by their index
	made   map[int]*Node // gets those of the steps that have a row, if it is not nil
}

var errOtherSteps = errors.New("the model has other operations for this size of the batch")

// step returns the results of build, unless the part that is being built has them or does not need them. id must be comparable.
func (b *builder) step(id any, in []value, build func() []value) []value {
	if b.isInStep || b.trace == nil && b.part == nil {
		b.noteUses(in)
		return build()
	}
	at := b.steps
	b.steps++
	b.isInStep = true
	defer func() { b.isInStep = false }()
	if b.part != nil {
		return b.part.replay(at, id, build)
	}
	t := b.trace
	t.steps = append(t.steps, tracedStep{id: id})
	b.noteUses(in)
	out := slices.Clone(build())
	for i := range out {
		out[i].from = at + 1
	}
	t.steps[at].results = len(out)
	if len(out) == 1 && t.of.contextAlone(out[0]) && out[0].rank() > 0 && out[0].dims()[0] == t.rows {
		t.steps[at].row = append([]int{}, out[0].dims()[1:]...)
	}
	return out
}

func (p *part) replay(at int, id any, build func() []value) []value {
	switch {
	case at >= len(p.steps) || p.steps[at].id != id:
		panic(errOtherSteps)
	case p.given[at] != nil:
		return []value{{kind: float, node: p.given[at]}}
	case !p.needed[at]:
		return slices.Repeat([]value{{isLeftOut: true}}, p.steps[at].results)
	}
	out := build()
	if p.made != nil && p.steps[at].row != nil {
		p.made[at] = out[0].node
	}
	return out
}

// division says which steps the encoder and the head need.
type division struct {
	steps             []tracedStep
	features          []int // the indices of the encoder's steps that the head reads
	inEncoder, inHead []bool
	encoder           *fixed.Encoder
}

// findDivision returns the division of a conditional model with arguments like in; nil unless it encodes its context with large fixed arrays.
func (m *Model) findDivision(in []Argument) *division {
	m.dividing.Do(func() {
		for range m.large.Range { // The first build, which checks the file, has found them.
			m.division = m.divide(in)
			break
		}
	})
	return m.division
}

func (m *Model) divide(in []Argument) *division {
	arguments := make([]shapes.Shape, len(in))
	for i, a := range in {
		arguments[i] = a.Node.Shape()
	}
	// Two sizes of the batch tell its axis from others.
	first, second := m.record(in[0].Node.Graph(), arguments, 2), m.record(in[0].Node.Graph(), arguments, 3)
	if !slices.EqualFunc(first.steps, second.steps, func(a, b tracedStep) bool { return a.id == b.id }) {
		return nil
	}
	d := &division{steps: first.steps}
	for i, s := range second.steps {
		d.steps[i].needs = append(d.steps[i].needs, s.needs...)
		if s.row == nil || !slices.Equal(s.row, d.steps[i].row) {
			d.steps[i].row = nil
		}
	}
	// The head computes the results that need no large array itself, such as a mask of the context.
	isCostly := make([]bool, len(d.steps))
	for i, s := range d.steps {
		isCostly[i] = s.isLargeArray || slices.ContainsFunc(s.needs, func(from int) bool { return isCostly[from-1] })
	}
	isFeature := func(at int) bool { return d.steps[at].row != nil && isCostly[at] }
	if first.output == 0 {
		return nil
	}
	d.inHead = d.listNeeded([]int{first.output - 1}, isFeature)
	width := 0
	for at, needed := range d.inHead {
		if needed && isFeature(at) {
			d.features, width = append(d.features, at), width+size(d.steps[at].row)
		}
	}
	if width == 0 {
		return nil
	}
	d.inEncoder = d.listNeeded(d.features, func(int) bool { return false })
	d.encoder = &fixed.Encoder{Width: width, Build: func(contexts *Node) *Node { return m.buildEncoder(d, arguments, contexts) }}
	return d
}

// listNeeded marks some steps and all that they need, but not what those need that are given.
func (d *division) listNeeded(wanted []int, isGiven func(at int) bool) []bool {
	needed := make([]bool, len(d.steps))
	for _, at := range wanted {
		needed[at] = true
	}
	for at, s := range slices.Backward(d.steps) {
		if needed[at] && !isGiven(at) {
			for _, from := range s.needs {
				needed[from-1] = true
			}
		}
	}
	return needed
}

// record traces the model for a batch of rows, in a graph on the backend of another one that is never run.
func (m *Model) record(like *Graph, arguments []shapes.Shape, rows int) *trace {
	g := NewGraph(like.Backend(), "trace")
	defer g.Finalize()
	defer fixed.Collect(g).Close()
	in, weights := m.makeArguments(arguments, rows, func(shape shapes.Shape) *Node { return Parameter(g, "", shape) })
	t := &trace{rows: rows, of: newDependence(in, nil)}
	for _, w := range weights {
		t.of[w] = onOthers
	}
	t.output = m.run(in, weights, func(b *builder) { b.trace = t }).from
	return t
}

// makeArguments returns arguments of these shapes for a batch of rows, and weights.
func (m *Model) makeArguments(arguments []shapes.Shape, rows int, node func(shapes.Shape) *Node) (in []Argument, weights []*Node) {
	for _, shape := range arguments {
		in = append(in, Argument{Node: node(shapes.Make(shape.DType, append([]int{rows}, shape.Dimensions[1:]...)...))})
	}
	for _, t := range m.params {
		weights = append(weights, node(shapes.Make(dtypes.Float32, t.dims...)))
	}
	return in, weights
}

// buildEncoder builds the features [n, width] of contexts [n, numbers]. The encoder reads only the shapes of other arguments and of weights.
func (m *Model) buildEncoder(d *division, arguments []shapes.Shape, contexts *Node) *Node {
	rows := contexts.Shape().Dim(0)
	in, weights := m.makeArguments(arguments, rows, func(shape shapes.Shape) *Node { return Zeros(contexts.Graph(), shape) })
	last := &in[len(in)-1]
	last.Node = ReshapeWithShape(contexts, last.Node.Shape())
	p := &part{steps: d.steps, needed: d.inEncoder, made: map[int]*Node{}}
	m.run(in, weights, func(b *builder) { b.part = p })
	var columns []*Node
	for _, at := range d.features {
		n := p.made[at]
		if n == nil || !slices.Equal(n.Shape().Dimensions, append([]int{rows}, d.steps[at].row...)) {
			panic(fmt.Errorf("the encoder of the context: %w: %d", errOtherSteps, rows))
		}
		columns = append(columns, Reshape(n, rows, -1))
	}
	return Concatenate(columns, 1)
}

// makeHead returns the head for features [n, width].
func (d *division) makeHead(features *Node) *part {
	p, column := &part{steps: d.steps, needed: d.inHead, given: map[int]*Node{}}, 0
	for _, at := range d.features {
		row := d.steps[at].row
		columns := Slice(features, AxisRange(), AxisRange(column, column+size(row)))
		p.given[at] = Reshape(columns, append([]int{features.Shape().Dim(0)}, row...)...)
		column += size(row)
	}
	return p
}
