package learn

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// maxSteps is the largest number of gradients of the energy that are unrolled into one program, since the compile time grows with them.
const maxSteps = 10

// Negatives runs the chains of a loss over data from their starts [rows·dim], in blocks, and leaves their ends on the device, [rows,
// dim].
func (d *Descent) Negatives(c *losses.Chains, starts []float32, step int, shard uint32) (*tensors.Tensor, error) {
	x := tensors.FromFlatDataAndDimensions(starts, c.Rows, d.Network.Dim())
	if !c.On(step) {
		return x, nil
	}
	stepLimit := maxSteps
	if models.FactorsMatrices(d.Network) {
		stepLimit = 1
	}
	for at, block := 0, uint32(1); at < c.Steps; block++ {
		n := min(c.Steps-at, stepLimit)
		temperatures := make([]float32, 0, n*c.Rows)
		for m := range n {
			for i := range c.Rows {
				temperatures = append(temperatures, float32(c.Temperature(i, at+m)))
			}
		}
		in := []programs.Input{programs.Kept("theta", &d.Theta), programs.State("chains", &x), programs.Brought("temperature", temperatures, n, c.Rows),
			programs.Key("key", d.Seed, rng.LossDraws, uint64(step), shard, block)}
		if _, err := d.Device.Run(programs.New("chains of the loss", d.of, append(in, d.base.Inputs()...), func(nodes programs.Nodes) []*Node {
			nodes["chains"] = d.walked(c, n, nodes)
			return nil
		})); err != nil {
			return x, err
		}
		at += n
	}
	return x, nil
}

// walked returns the chains after n steps.
func (d *Descent) walked(c *losses.Chains, n int, in programs.Nodes) *Node {
	x, dim := in["chains"], d.Network.Dim()
	energy := d.Frame.Show(d.model(models.Unpack(d.Network, in["theta"]), in).Energy)
	source := samplers.NewSource(in["key"], dtypes.Float32, n*samplers.NormalCount(c.Rows, dim))
	for m := range n {
		_, grad := models.EnergyAndGrad(energy, x)
		tau := Reshape(Slice(in["temperature"], AxisElem(m)), c.Rows, 1)
		noise := Mul(Sqrt(MulScalar(tau, 2*c.StepSize)), source.Normal(c.Rows, dim))
		x = StopGradient(Add(Sub(x, MulScalar(grad, c.StepSize)), noise))
	}
	return x
}
