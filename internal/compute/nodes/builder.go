package nodes

import (
	"fmt"

	"github.com/gomlx/compute"
	"github.com/gomlx/compute/notimplemented"
	"github.com/gomlx/compute/shapes"
)

// This file lets a type that has the operations of one function be the builder of a backend.

// Ops builds a program that has only a main function.
type Ops interface {
	compute.Function
	OpShape(compute.Value) (shapes.Shape, error)
	Compile(outputs []compute.Value, shardings []*compute.ShardingSpec) (compute.Executable, error)
}

// NoOps refuses every operation. GoMLX then composes the fused ones of others.
var NoOps = notimplemented.Function{ErrFn: func(op compute.OpType) error {
	return fmt.Errorf("the operation %s: %w", op, compute.ErrNotImplemented)
}}

// OpsOf returns the main function of b.
func OpsOf(b compute.Builder) Ops { return mainFunction{b.Main(), b} }

type mainFunction struct {
	compute.Function
	builder compute.Builder
}

func (f mainFunction) OpShape(x compute.Value) (shapes.Shape, error) { return f.builder.OpShape(x) }

func (f mainFunction) Compile(outputs []compute.Value, shardings []*compute.ShardingSpec) (compute.Executable, error) {
	if err := f.Return(outputs, shardings); err != nil {
		return nil, err
	}
	return f.builder.Compile()
}

// AsBuilder returns inner with main as its main function. It has no fused operations, since those lack second derivatives.
func AsBuilder(inner compute.Builder, main Ops) compute.Builder {
	return builder{inner, &function{nested: nested{main}, FusedOps: NoOps}}
}

type builder struct {
	compute.Builder
	main *function
}

func (b builder) Main() compute.Function                        { return b.main }
func (b builder) OpShape(x compute.Value) (shapes.Shape, error) { return b.main.OpShape(x) }
func (b builder) Compile() (compute.Executable, error) {
	return b.main.Compile(b.main.outputs, b.main.shardings)
}

// nested puts the methods of Ops deeper than those of FusedOps, which thus win.
type nested struct{ Ops }

type function struct {
	nested
	compute.FusedOps
	outputs   []compute.Value
	shardings []*compute.ShardingSpec
}

func (f *function) Shape(x compute.Value) (shapes.Shape, error) { return f.OpShape(x) }

func (f *function) Return(outputs []compute.Value, shardings []*compute.ShardingSpec) error {
	f.outputs, f.shardings = outputs, shardings
	return nil
}
