package engine

import (
	"unsafe"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/dtypes/bfloat16"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// averageOnDevice is [learning.averageOnHost] for a sum of gradients and scores on the lead's device, [P + scores], which it frees. The sum
// is first divided by terms, unless that is 0. The card converts bfloat16 itself, so that only half of the bytes pass the host.
func (l *learning) averageOnDevice(plan *collective.Step, sum *tensors.Tensor, terms int) (*tensors.Tensor, error) {
	d, size := l.theta.Device, l.theta.Size
	if l.rounded.format != "bf16" || d.Backend.Kind() == backend.Go || !littleEndian {
		all, err := programs.ReadOnce(sum)
		if err != nil {
			return nil, err
		}
		divide(all, float32(max(1, terms)))
		if err := l.averageOnHost(plan, all[:size]); err != nil {
			return nil, err
		}
		return l.upload(all)
	}
	rounded, scores, err := l.roundOnDevice(sum, terms)
	if err != nil {
		return nil, err
	}
	defer backend.Release(scores)
	data, err := l.exchangeGradient(plan, func(into []byte) error {
		defer backend.Release(rounded)
		buffer, err := rounded.Buffer(d.Backend, 0) // The tensor itself would download into new memory.
		if err != nil {
			return err
		}
		return buffer.ToFlatData(viewBF16(into))
	})
	if err != nil {
		return nil, err
	}
	mean, err := d.Backend.Upload(viewBF16(data), shapes.Make(dtypes.BFloat16, size))
	if err != nil {
		return nil, err
	}
	defer backend.Release(mean)
	in := []programs.Input{programs.Kept("mean", &mean), programs.Kept("scores", &scores)}
	out, err := d.Run(programs.New("widen gradient", d.Of(), in, func(n programs.Nodes) []*graph.Node {
		return []*graph.Node{graph.Concatenate([]*graph.Node{graph.ConvertDType(n["mean"], dtypes.Float32), n["scores"]}, 0)}
	}))
	if err != nil {
		return nil, err
	}
	return out[0], nil
}

// roundOnDevice divides a sum as [learn.Descent.DescendBy] does, and frees it. It returns its gradient in bfloat16, [P], and its scores.
func (l *learning) roundOnDevice(sum *tensors.Tensor, terms int) (gradient, scores *tensors.Tensor, err error) {
	defer backend.Release(sum)
	d, size := l.theta.Device, l.theta.Size
	in := []programs.Input{programs.Kept("sum", &sum)}
	if terms > 1 {
		// The division is a program of its own, since XLA may otherwise round its result only once.
		divided, err := d.Run(programs.New("divide gradient", d.Of(terms), in, func(n programs.Nodes) []*graph.Node {
			return []*graph.Node{graph.ConvertDType(graph.MulScalar(graph.ConvertDType(n["sum"], dtypes.Float64), 1/float64(terms)), dtypes.Float32)}
		}))
		if err != nil {
			return nil, nil, err
		}
		return l.roundOnDevice(divided[0], 0)
	}
	out, err := d.Run(programs.New("round gradient", d.Of(size), in, func(n programs.Nodes) []*graph.Node {
		gradient := graph.Slice(n["sum"], graph.AxisRange(0, size))
		return []*graph.Node{graph.ConvertDType(gradient, dtypes.BFloat16), graph.Slice(n["sum"], graph.AxisRange(size))}
	}))
	if err != nil {
		return nil, nil, err
	}
	return out[0], out[1], nil
}

// viewBF16 returns the numbers of bytes that begin an allocation, in the same memory.
func viewBF16(data []byte) []bfloat16.BFloat16 {
	return unsafe.Slice((*bfloat16.BFloat16)(unsafe.Pointer(unsafe.SliceData(data))), len(data)/2)
}
