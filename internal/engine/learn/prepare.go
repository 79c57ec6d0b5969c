package learn

import (
	"fmt"

	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has the part of an optimizer step that the host computes.

// The names of further vectors of the optimizer's state, in programs and in cuts.
const (
	factorsName = "soap_factors"
	basesName   = "soap_bases"
	searchName  = "search_points"
)

// Prepare must precede optimizer step number step if the optimizer is SOAP, whose bases it renews when that is due, or if there is a
// Regularisation, whose points it chooses. Otherwise it does nothing.
func (d *Descent) Prepare(step int) (err error) {
	if d.rotations != nil && isRenewalDue(step) {
		if err := d.renewBases(); err != nil {
			return fmt.Errorf("engine: step %d: bases of soap: %w", step+1, err)
		}
	}
	if d.Regularisation != nil {
		d.points, err = d.Regularisation.Step(step, d.search, d.probe)
	}
	return err
}

func (d *Descent) renewBases() (err error) {
	var vectors [4][]float32
	for i, t := range []*tensors.Tensor{d.factors, d.bases, d.moments[0], d.moments[1]} {
		if vectors[i], err = backend.Read[float32](t); err != nil {
			return err
		}
	}
	d.rotations.Renew(vectors[0], vectors[1], vectors[2], vectors[3])
	backend.Release(d.bases, d.moments[0], d.moments[1])
	d.bases = newVector(vectors[1])
	d.moments[0] = newVector(vectors[2])
	d.moments[1] = newVector(vectors[3])
	return nil
}

// probe returns the energy of the network alone [n] and its gradient [n·dim] at points [n·dim], with the parameters of the last step.
func (d *Descent) probe(x []float32) (energy, gradient []float32, err error) {
	n := len(x) / d.Network.Dim()
	device, theta := d.Device, programs.Kept("theta", &d.Theta)
	if ofChains := d.evaluating(); ofChains.Backend != device.Backend { // That one compiles nothing.
		weights, err := d.ReadTheta()
		if err != nil {
			return nil, nil, err
		}
		device, theta = ofChains, programs.Brought("theta", weights, d.Size)
	}
	both, err := device.Read(d.describeProbe(theta, x, n))
	if err != nil {
		return nil, nil, err
	}
	return both[:n], both[n:], nil
}

// describeProbe returns the program of [Descent.probe] for so many points; x may be nil if it is only compiled.
func (d *Descent) describeProbe(theta programs.Input, x []float32, points int) programs.Program {
	in := append(programs.Theta(d.Network, theta), programs.Brought("x", x, points, d.Network.Dim()))
	return programs.New("probe", d.of, in, func(n programs.Nodes) []*Node {
		energy, gradient := models.EnergyAndGrad(models.At(d.chooseRegularised(), n.Weights(d.Network)), n["x"])
		return []*Node{Concatenate([]*Node{energy, Reshape(gradient, gradient.Shape().Size())}, 0)}
	})
}

// chooseRegularised returns the energy that the Regularisation is about.
func (d *Descent) chooseRegularised() models.Energy {
	if f := d.Regularisation.Correction; f != nil {
		return f
	}
	return d.Network.(models.Energy)
}

// PrepareAhead compiles the program of [Descent.Prepare] in the background, if it has one.
func (d *Descent) PrepareAhead() {
	if d.Regularisation != nil && d.evaluating().Backend == d.Device.Backend {
		d.Device.Ahead(d.describeProbe(programs.Kept("theta", &d.Theta), nil, d.Regularisation.NumProbes()))
	}
}

// preparedInputs returns the inputs of an optimizer step that Prepare sets. Before its first call the points only have shapes.
func (d *Descent) preparedInputs() (in []programs.Input) {
	if d.rotations != nil {
		in = append(in, programs.State(factorsName, &d.factors), programs.Kept(basesName, &d.bases))
	}
	if n := d.Regularisation.NumPoints(); n > 0 {
		in = append(in, programs.Brought("extra_points", d.points.X, n, d.Network.Dim()), programs.Brought("extra_weights", d.points.Weights, n))
	}
	return in
}

// addRegularisation adds the gradient of the prepared points to that of a loss [P], once per step, for any number of shards.
func (d *Descent) addRegularisation(n programs.Nodes, gradient *Node) *Node {
	if d.Regularisation == nil {
		return gradient
	}
	pieces := n.Weights(d.Network)
	energies := models.At(d.chooseRegularised(), pieces)(n["extra_points"])
	return Add(gradient, d.differentiate(ReduceAllSum(Mul(energies, n["extra_weights"])), pieces))
}
