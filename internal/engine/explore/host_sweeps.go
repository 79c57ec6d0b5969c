package explore

import (
	"fmt"
	"slices"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// onHost reports whether the host makes the sweeps, between two calls that draw from the reference and compute the energies. It does if
// every site is coupled with every other, see [samplers.PairwiseSweeps]. On a GPU the sweeps are programs instead, see
// Chains.sweepOnDevice.
func (s Spec) onHost() bool {
	_, pairwise := s.Network.(*models.Pairwise)
	return pairwise && s.Sampler.Conditional() || s.bonds != nil
}

// withBonds lets sweeps over an energy with few pairs run on the host, by vectors, where the device has such sweeps.
func (s Spec) withBonds(b *backend.Backend) Spec {
	if bonded, ok := s.Network.(models.Bonded); ok && s.Base == nil && s.Kernel == nil && s.Sampler.Conditional() && b.VectorSweeps() && b.Kind() != backend.CUDA {
		s.bonds = bonded
	}
	return s
}

// sweepOnHost makes the sweeps of a scan whose starting states are on the device.
func (c *Chains) sweepOnHost(scan uint64, d Draw) (f Found, err error) {
	if f.V0, err = c.startValues(d); err != nil {
		return Found{}, err
	}
	if c.spec.Cell != nil {
		f.Accept = slices.Repeat([]float64{1}, c.spec.Rungs)
		f.V, err = c.sweepInCell(scan, f.V0)
		return f, err
	}
	sweep := c.sweep
	if c.device.Backend.Kind() == backend.CUDA {
		sweep = c.sweepOnDevice
	}
	if err := sweep(scan); err != nil {
		return Found{}, fmt.Errorf("engine: sweeps: %w", err)
	}
	if f.V, err = c.values(); err != nil {
		return Found{}, err
	}
	f.Accept = c.allAccepted()
	return f, nil
}

// allAccepted returns Found.Accept of Gibbs sweeps.
func (c *Chains) allAccepted() []float64 {
	if c.spec.AnyRung {
		return slices.Repeat([]float64{1}, c.spec.rows())
	}
	return slices.Repeat([]float64{1}, c.spec.Rungs)
}

// values returns V of every row, [rows]; it is empty for a single rung, which has no swaps.
func (c *Chains) values() ([]float64, error) {
	if c.spec.Alone {
		return nil, nil
	}
	if c.indexed != nil {
		return c.valuesOf(c.indexed.live)
	}
	packed, err := c.device.Read(c.energiesOfRows())
	return backend.To64(packed), err
}

func (c *Chains) energiesOfRows() programs.Program {
	in := append(append(c.weights(), programs.Kept("live", &c.live)), c.ends()...)
	return programs.New("energies of rows", c.of, in, func(n programs.Nodes) []*Node {
		return []*Node{c.path(n, n.Weights(c.spec.Network)).V(n["live"])}
	})
}

// sweep makes the sweeps of all rows except for those drawn from the reference.
func (c *Chains) sweep(scan uint64) error {
	dim, drawn := c.spec.dim(), c.spec.drawnRows()
	if drawn == c.spec.rows() {
		return nil
	}
	sweeps, err := c.sweeper(c.spec.rows() - drawn)
	if err != nil {
		return err
	}
	if c.spec.Aligned && c.indexed != nil && sweeps == sweeper(&c.indexed.sweeps) {
		return c.sweepAligned(scan)
	}
	run := func(rows []uint8) error {
		return sweeps.Run(rows, c.betas[drawn:], c.spec.Sampler.Steps, c.Seed, scan, c.firstRow()+uint32(drawn))
	}
	if c.indexed != nil {
		return run(c.indexed.live[drawn*c.spec.Space.Sites:])
	}
	live, err := c.Live()
	if err != nil {
		return err
	}
	rows, err := c.spec.Space.Compact(live[drawn*dim:])
	if err != nil {
		return err
	}
	if err := run(rows); err != nil {
		return err
	}
	c.spec.Space.Expand(rows, live[drawn*dim:])
	backend.Release(c.live)
	c.live = tensors.FromFlatDataAndDimensions(live, c.spec.rows(), dim)
	return nil
}

// firstRow is the number by which the shard's first row gets the random numbers of its sweeps.
func (c *Chains) firstRow() uint32 { return c.shard * uint32(c.spec.rows()) }

// A sweeper makes sweeps on the host: [samplers.PairwiseSweeps], [samplers.VectorSweeps] or [potts.Sweeps].
type sweeper interface {
	Run(rows []uint8, beta []float32, n int, seed, scan uint64, first uint32) error
}

// hasSweeps reports whether there is a sweeper for the current parameters.
func (c *Chains) hasSweeps() bool { return c.sweeps != nil && c.sweepsOf == c.version() }

// sweeper returns the sweeper for this number of chains and the current parameters. A new one is made only after the parameters have changed.
func (c *Chains) sweeper(chains int) (sweeper, error) {
	if !c.hasSweeps() {
		sweeps, err := c.newSweeper(chains)
		if err != nil {
			return nil, err
		}
		c.sweeps, c.sweepsOf = sweeps, c.version()
	}
	return c.sweeps, nil
}

func (c *Chains) newSweeper(chains int) (sweeper, error) {
	logs := logsOf(c.spec.Reference)
	if c.spec.bonds != nil {
		return samplers.NewBondSweeps(c.spec.bonds, logs)
	}
	m, err := c.model()
	if err != nil {
		return nil, err
	}
	given := len(c.spec.Network.Params()) > 2 // see [models.NewHamiltonian]; trained couplings are dense
	if c.indexed != nil && !(given && sparse(m.Couplings)) {
		c.indexed.sweeps.Set(m, logs)
		return &c.indexed.sweeps, nil
	}
	if c.device.Backend.VectorSweeps() {
		sweeps, err := samplers.NewVectorSweeps(m.Space, m.Fields, m.Couplings, logs)
		if err != nil || sweeps.Faster(chains) {
			return sweeps, err
		}
	}
	return samplers.NewPairwiseSweeps(m.Space, m.Fields, m.Couplings, logs)
}

// withBase adds a base of independent sites to the field of the network, since a site given the others depends on both.
func (c *Chains) withBase(n programs.Nodes, weights []*Node) []*Node {
	network, fielded := c.spec.Network.(models.Fielded)
	if _, ok := c.spec.Base.(*models.Sites); !ok || !fielded || weights == nil {
		return weights
	}
	base := c.base
	if c.spec.same { // programs then have the reference alone
		base = c.reference
	}
	weights, at := slices.Clone(weights), network.Field()
	weights[at] = Add(weights[at], Reshape(base.In(n).(*models.Sites).Row(weights[at]), c.spec.dim()))
	return weights
}

// maxSitesPerProgram is the largest number of sites that one program draws one after another: XLA takes too long to compile longer programs.
const maxSitesPerProgram = 70

// sweepOnDevice makes the sweeps on a GPU, where many chains take little longer than one. Each program draws at most maxSitesPerProgram
// sites. The key and the number of the call stay on the device, so that the host sends nothing between two calls.
func (c *Chains) sweepOnDevice(scan uint64) error {
	if c.spec.drawnRows() == c.spec.rows() { // The shard has only the rung of the reference.
		return nil
	}
	sites := c.spec.Space.Sites
	parts := (sites + maxSitesPerProgram - 1) / maxSitesPerProgram
	size := (sites + parts - 1) / parts
	key := tensors.FromFlatDataAndDimensions([]uint64{rng.Uint64(c.Seed, rng.Explore, scan, c.shard, 1), 0, 0}, samplers.KeyShape.Dimensions...)
	defer func() { backend.Release(key) }()
	for range c.spec.Sampler.Steps {
		for first := 0; first < sites; first += size {
			if _, err := c.device.Run(c.sweepOf(&key, size, min(size, sites-first))); err != nil {
				return err
			}
		}
	}
	return nil
}

// sweepOf returns the program that draws the next sites of every row, except for rows drawn from the reference. The last number of the key,
// the upper half of the generator's counter, counts the calls; so it also says where in a sweep a call begins, which is a multiple of size.
func (c *Chains) sweepOf(key **tensors.Tensor, size, sites int) programs.Program {
	in := []programs.Input{programs.Kept("theta", c.theta), programs.State("live", &c.live), programs.Kept("beta", &c.beta), programs.State("key", key)}
	in = append(in, c.ends()...)
	still, rows, width := c.spec.drawnRows(), c.spec.rows(), c.spec.Space.Width()
	return programs.New(fmt.Sprintf("sweep of %d sites", sites), c.of, in, func(n programs.Nodes) []*Node {
		call := ConvertDType(Reshape(Slice(n["key"], AxisElem(2))), dtypes.Int32)
		first := MulScalar(ModScalar(call, float64((c.spec.Space.Sites+size-1)/size)), float64(size))
		live, beta := n["live"], Slice(n["beta"], AxisRange(still))
		var logs *Node
		if q, ok := c.reference.In(n).(*models.Sites); ok {
			logs = q.Row(live)
		}
		u := samplers.NewSource(n["key"], f32, (rows-still)*sites*width).Uniform(rows-still, sites, width)
		n["key"] = Add(n["key"], Const(live.Graph(), []uint64{0, 0, 1}))
		weights := c.withBase(n, models.Unpack(c.spec.Network, n["theta"]))
		drawn := c.spec.Network.(*models.Pairwise).SweepSites(Slice(live, AxisRange(still)), first, beta, logs, u, weights)
		if still > 0 {
			drawn = Concatenate([]*Node{Slice(live, AxisRange(0, still)), drawn}, 0)
		}
		n["live"] = drawn
		return nil
	})
}
