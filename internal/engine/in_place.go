package engine

import (
	"fmt"

	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// XLA's arrays on the CPU are in the host's memory. Gradients are added there, and parameters are sent from there and received there: the
// step of a wide network waits for every copy of them. Only the slices for other processes are copied, by the mesh.

// inPlace reports whether the host reads and writes the gradients and the parameters in the arrays of the device.
func (l *learning) inPlace() bool { return l.theta.Device.Backend.Kind() == backend.CPU }

// view returns the numbers of an array, which are valid until it is freed or donated. For a result of XLA on the CPU they are its own
// memory (lockedConstFlatData in GoMLX's package tensors), and for that of a GPU a copy.
func view(array *tensors.Tensor) (numbers []float32, err error) {
	if err := tensors.ConstFlatData(array, func(flat []float32) { numbers = flat }); err != nil {
		return nil, fmt.Errorf("engine: read results: %w", err)
	}
	return numbers, nil
}

// descendInPlace makes an optimizer step with a gradient [P], and returns its norm. own is the lead's result of [learn.Descent.Gradient],
// in which the gradient has usually been summed.
func (l *learning) descendInPlace(rate float64, step int, own *tensors.Tensor, gradient []float32) (norm float32, err error) {
	sum, err := view(own)
	if err != nil {
		return 0, err
	}
	if &sum[0] != &gradient[0] {
		copy(sum, gradient)
	}
	scores, err := l.theta.Device.Read(l.theta.DescendBy(rate, step, &own, 0))
	if err != nil {
		return 0, err
	}
	return scores[1], nil
}

// sendTheta gives the lead's parameters and the scores of their step to the other processes, and returns a [view] of the parameters.
func (l *learning) sendTheta(plan *collective.Step, scores []float32) ([]float32, error) {
	theta, err := view(l.theta.Theta)
	if err != nil {
		return nil, err
	}
	return theta, wrapped("parameters", l.broadcast(plan, theta, scores))
}

// receiveTheta replaces the parameters by those of [learning.sendTheta]. It returns them, valid until the next step, and the scores.
func (l *learning) receiveTheta(plan *collective.Step) (theta, scores []float32, err error) {
	if l.inPlace() {
		if failure := tensors.MutableFlatData(l.theta.Theta, func(flat []float32) { theta = flat }); failure != nil {
			return nil, nil, wrapped("parameters", failure)
		}
	} else {
		theta = make([]float32, l.theta.Size)
	}
	if scores, err = l.receiveBroadcast(plan, theta); err != nil {
		return nil, nil, wrapped("parameters", err)
	}
	if !l.inPlace() {
		l.theta.SetTheta(theta)
	}
	return theta, scores, nil
}
