package learn

import (
	"context"
	"fmt"
	"slices"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Energies evaluates E/temperature at points x [n·dim], with the averaged parameters if the optimizer keeps them.
func (d *Descent) Energies(x []float32, temperature float64) ([]float64, error) {
	return d.energies(d.averaged(), x, temperature)
}

// LossUnder returns the program for the loss of a batch, [1], under parameters that need not be the descent's own.
func (d *Descent) LossUnder(theta **tensors.Tensor, batch []programs.Input) programs.Program {
	in := slices.Concat(programs.Theta(d.Network, programs.Kept("theta", theta)), d.base.Inputs(), batch)
	return programs.New("loss", d.of, in, func(n programs.Nodes) []*Node {
		n = atRows(n)
		return []*Node{programs.Vector(d.Loss.Build(d.model(n.Weights(d.Network), n), d.batch(n)).Loss)}
	})
}

// EnergiesUnder evaluates E at points x [n·dim] with other parameters.
func (d *Descent) EnergiesUnder(theta, x []float32) ([]float64, error) {
	t := d.vector(d.Begin(theta).Theta)
	defer backend.Release(t)
	return d.energies(t, x, 1)
}

func (d *Descent) energies(theta *tensors.Tensor, x []float32, temperature float64) (energies []float64, err error) {
	if temperature == 1 {
		if energies, err := d.lookedUp(theta, x); energies != nil || err != nil {
			return energies, err
		}
	}
	device, base := d.evaluating(), d.base
	if device.Backend != d.Device.Backend { // a tensor belongs to one backend
		if theta, err = theta.LocalClone(); err != nil {
			return nil, fmt.Errorf("learn: copy the parameters: %w", err)
		}
		defer backend.Release(theta)
		if base, err = d.base.Clone(); err != nil {
			return nil, fmt.Errorf("learn: copy the base: %w", err)
		}
		defer base.Close()
	}
	dim := d.Network.Dim()
	size := programs.PointsAtOnce(d.Network, len(x)/dim)
	if e, isEnergy := d.Network.(models.Energy); d.MaxPoints > 0 && isEnergy && !models.IsCoupled(e) {
		size = min(size, d.MaxPoints)
	}
	energies, _, err = programs.AtPoints[float32](context.Background(), device, device.Of(d.Network, base.Kind(), temperature),
		append(base.Inputs(), programs.Theta(d.Network, programs.Kept("theta", &theta))...), x, size, dim,
		func(n programs.Nodes, x *Node) []*Node {
			e := d.model(n.Weights(d.Network), n).Energy(x)
			if temperature != 1 {
				e = DivScalar(e, temperature)
			}
			return []*Node{e}
		})
	return energies, err
}

// forEnergies returns the device that computes energies: the one for chains, see [programs.Device.ForChains]. It has more threads than that of a
// small loss, and compiles nothing. On a GPU it computes in float32, since the energies become likelihoods.
func (d *Descent) forEnergies() programs.Device {
	in := append(d.base.Inputs(), programs.Theta(d.Network, programs.Shaped("theta", dtypes.Float32, d.Size))...)
	in = append(in, programs.Shaped("x", dtypes.Float32, 64, d.Network.Dim()))
	return d.Device.Training(false).ForChains(programs.New("energies", "", in, func(n programs.Nodes) []*Node {
		return []*Node{d.model(n.Weights(d.Network), n).Energy(n["x"])}
	}))
}
