package explore

import (
	"context"
	"fmt"
	"reflect"
	"slices"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Chains are a batch of chains on one device. Parameters and states stay there between calls; a call returns energies and a few numbers.
// They are not safe for concurrent use.
type Chains struct {
	Seed uint64 // for all draws, together with the number of the shard
	// StatesStay says that the host does not read the states after most scans, see [Chains.bringsStates]. Set it before the first one.
	StatesStay bool

	shard  uint32
	spec   Spec
	of     programs.Source
	device programs.Device
	apart  bool // the chains are on another device than the parameters

	theta           **tensors.Tensor  // where the parameters are; they belong to the caller
	live            *tensors.Tensor   // [rows, dim]
	pool            *tensors.Tensor   // [rungs·pool, dim]; nil if every column is live
	hostPool        []float32         // in place of pool, see poolOnHost
	contexts        []float32         // [chains·context], see SetContexts
	memory          []*tensors.Tensor // what the kernel remembers from one block to the next, see remembered
	base, reference *programs.Distribution

	brought brought // what the last scan has copied to the host

	changes uint64 // of the parameters in place, see ThetaChanged

	copied     *tensors.Tensor // the parameters on the device of chains that are apart, see copyTheta
	copiedFrom thetaVersion

	sweeps   sweeper // sweeps on the host, and the parameters they were made for
	sweepsOf thetaVersion
	indexed  *indexed // in place of live and pool; nil unless [Spec.Indexed]

	beta, stepSizes           *tensors.Tensor   // [rows]
	hostSizes                 []float32         // in place of stepSizes on a GPU
	factor, width             *tensors.Tensor   // for the rungs that make chain steps, see SetScales; nil if the steps use none
	stepTable, noiseTable     []*tensors.Tensor // for each block
	stepFactors, noiseFactors []float64         // the numbers in these tables

	noise *NoiseChains // nil unless the rungs are noise levels
	betas []float32    // of SetRows

	blockLen []int // the number of chain steps in each block of a scan
}

// New compiles nothing: each program is compiled once, at its first call. The chains follow the distribution of the parameters at theta,
// which may change between two calls. The parameters are on device d, the chains on the device that d provides for them, see
// [backend.Backend.ForChains].
func New(d programs.Device, s Spec, theta **tensors.Tensor, seed uint64, shard uint32) *Chains {
	s = s.withBonds(d.Backend)
	s.same = s.Reference != nil && !s.Moves && reflect.DeepEqual(s.Base, s.Reference)
	base, reference := programs.NewDistribution("base", s.Base), programs.NewDistribution("reference", s.Reference)
	c := &Chains{Seed: seed, shard: shard, spec: s, theta: theta, base: base, reference: reference}
	noisy, _ := s.Network.(*models.Noisy)
	if noisy != nil {
		c.noise = newNoiseChains(c, noisy)
	}
	c.device = d
	if s.Indexed(d.Backend) {
		c.indexed = &indexed{}
		c.device.Backend = d.Backend.Chains()
	} else if s.drawnRows() < s.rows() || noisy != nil {
		c.device = d.ForChains(c.typical())
	}
	c.apart = c.device != d
	c.of = c.device.Of(s.graph(base.Kind(), reference.Kind()))
	if chosen := !c.apart && d.Backend.Chains() != d.Backend; chosen && len(s.Network.Params()) >= minDeepArrays && !s.onHost() && s.drawnRows() < s.rows() {
		c.cut(1)
	} else {
		c.cut(s.blockSteps())
	}
	return c
}

// Backend returns the backend of the chains.
func (c *Chains) Backend() *backend.Backend { return c.device.Backend }

// Apart reports whether the chains are on another device than the parameters, or on the host.
func (c *Chains) Apart() bool { return c.apart || c.indexed != nil }

// Ahead compiles the programs that the chains need first, in the background.
func (c *Chains) Ahead() { c.device.Ahead(c.first()...) }

// typical returns one chain step as a program that is only analysed, never run; it needs neither parameters nor states.
func (c *Chains) typical() programs.Program {
	rows, dim := c.spec.rows(), c.spec.dim()
	in := append(programs.Theta(c.spec.Network, programs.Shaped("theta", f32, max(1, models.NumParams(c.spec.Network)))), programs.Shaped("live", f32, rows, dim))
	in = append(in, c.ends()...)
	if c.noise != nil {
		return programs.New("evaluate", "", append(in, programs.Shaped("sigma", f32, rows)), func(n programs.Nodes) []*Node {
			return []*Node{c.noise.evaluate(n, n["live"], n["sigma"]).slope}
		})
	}
	if c.spec.onHost() {
		return programs.New("energies", "", in, func(n programs.Nodes) []*Node { return []*Node{c.path(n, n.Weights(c.spec.Network)).V(n["live"])} })
	}
	in = append(in, programs.Shaped("beta", f32, rows), programs.Shaped("key", dtypes.Uint64, samplers.KeyShape.Dimensions...),
		programs.Shaped("step_size", f32, rows), programs.Shaped("step_table", f32, 1), programs.Shaped("noise_table", f32, 1))
	if rungs := c.spec.movingRungs(); c.spec.Factored() && c.spec.Whole() {
		in = append(in, programs.Shaped("factor", f32, rungs, dim, dim))
	} else if c.spec.Factored() {
		in = append(in, programs.Shaped("factor", f32, rungs, dim))
	}
	if c.spec.Widened() {
		in = append(in, programs.Shaped("width", f32, c.spec.movingRungs(), dim))
	}
	return programs.New("chain step", "", in, func(n programs.Nodes) []*Node { return append(c.explored(n, 1), n["live"]) })
}

// weights are the inputs with the parameters.
func (c *Chains) weights() []programs.Input {
	switch {
	case !c.apart:
		return programs.Theta(c.spec.Network, programs.Kept("theta", c.theta))
	case c.copyTheta():
		return programs.Theta(c.spec.Network, programs.Kept("theta", &c.copied))
	}
	return programs.Theta(c.spec.Network, programs.Moved("theta", c.theta))
}

// maxCopied is the number of parameters up to which every shard can afford to keep a copy of them.
const maxCopied = 1 << 19

// thetaVersion says for which parameters something was computed; the zero value is for none.
type thetaVersion struct {
	array   *tensors.Tensor
	changes uint64
}

func (c *Chains) version() thetaVersion { return thetaVersion{*c.theta, c.changes} }

// ThetaChanged tells the chains that the parameters were changed in place. They notice themselves if the array is replaced.
func (c *Chains) ThetaChanged() { c.changes++ }

// copyTheta copies the parameters to the device of the chains if they have changed, and reports whether they are there. If not, every
// call copies them, and reports why it cannot.
func (c *Chains) copyTheta() bool {
	theta := *c.theta
	if theta == nil || theta.Size() > maxCopied {
		return false
	}
	if c.copiedFrom == c.version() {
		return true
	}
	c.dropCopy()
	var uploading error
	reading := theta.ConstFlatData(func(flat any) { c.copied, uploading = c.device.Backend.Upload(flat, theta.Shape()) })
	if reading != nil || uploading != nil {
		return false
	}
	c.copiedFrom = c.version()
	return true
}

func (c *Chains) dropCopy() {
	backend.Release(c.copied)
	c.copied, c.copiedFrom = nil, thetaVersion{}
}

// cut divides a scan into blocks of at most `limit` chain steps, as equal as possible, so that one program runs all blocks except perhaps
// the last.
func (c *Chains) cut(limit int) {
	n := c.spec.Sampler.Steps
	blocks := (n + limit - 1) / limit
	size := (n + blocks - 1) / blocks
	c.blockLen, c.stepFactors, c.noiseFactors = nil, nil, nil
	for left := n; left > 0; left -= size {
		c.blockLen = append(c.blockLen, min(left, size))
	}
	c.newMemory()
}

// Close frees the device memory.
func (c *Chains) Close() {
	c.dropCopy()
	backend.Release(c.live, c.pool, c.beta, c.stepSizes, c.factor, c.width)
	c.noise.close()
	c.indexed, c.sweeps = nil, nil
	c.base.Close()
	c.reference.Close()
	backend.Release(slices.Concat(c.memory, c.stepTable, c.noiseTable)...)
}

// Load copies states to the device: those of the chains, [rows·dim], and those of the replay buffer, [rungs·pool·dim], if there is one.
func (c *Chains) Load(live, pool []float32) {
	if c.indexed != nil {
		c.indexed.live, c.indexed.pool = c.compact(live), c.compact(pool)
		c.indexed.before = nil
		return
	}
	backend.Release(c.live, c.pool)
	c.live, c.pool = c.vectors(live), nil
	c.noise.Forget()
	if c.spec.poolOnHost() {
		c.hostPool = slices.Clone(pool)
	} else if c.spec.Pool > 0 {
		c.pool = c.vectors(pool)
	}
}

func (c *Chains) vectors(x []float32) *tensors.Tensor {
	return tensors.FromFlatDataAndDimensions(x, len(x)/c.spec.dim(), c.spec.dim())
}

// Live copies the states to the host, [rows·dim], as the last scan left them.
func (c *Chains) Live() ([]float32, error) {
	if c.indexed != nil {
		return c.expand(c.indexed.live), nil
	}
	if c.brought.of == c.live && c.live != nil {
		return slices.Clone(c.brought.live), nil
	}
	return read(c.live)
}

// Pool copies the replay buffer to the host, [rungs·pool·dim]; nil if every column is live.
func (c *Chains) Pool() ([]float32, error) {
	if c.indexed != nil {
		return c.expand(c.indexed.pool), nil
	}
	if c.spec.poolOnHost() {
		return slices.Clone(c.hostPool), nil
	}
	return read(c.pool)
}

func read(states *tensors.Tensor) ([]float32, error) {
	if states == nil {
		return nil, nil
	}
	x, err := backend.Read[float32](states)
	if err != nil {
		return nil, fmt.Errorf("engine: read chains: %w", err)
	}
	return x, nil
}

// At is V of the distribution at points x [n·dim] that are no chains of its own, [n], in calls of size points.
func (c *Chains) At(ctx context.Context, x []float32, size int) ([]float64, error) {
	if c.indexed != nil {
		if rows, err := c.spec.Space.Compact(x); err == nil {
			return c.valuesOf(rows)
		}
	}
	v, _, err := programs.AtPoints[float32](ctx, c.device, c.of, append(c.weights(), c.ends()...), x, size, c.spec.dim(), func(n programs.Nodes, x *Node) []*Node {
		return []*Node{c.path(n, n.Weights(c.spec.Network)).V(x)}
	})
	return v, err
}

// Rows is the input of a program that reads the chains on the device, [rows, dim].
func (c *Chains) Rows(name string) programs.Input {
	if c.indexed != nil {
		return programs.Brought(name, c.expand(c.indexed.live), c.spec.rows(), c.spec.dim())
	}
	return programs.Kept(name, &c.live)
}

// SetRows sets β and the step size of every row. They are inputs of the programs, not constants in them.
func (c *Chains) SetRows(betas, stepSizes []float32) {
	if c.beta == nil || !slices.Equal(betas, c.betas) { // a schedule changes only the step sizes, and a GPU waits for every array
		backend.Release(c.beta)
		c.betas, c.beta = slices.Clone(betas), tensors.FromFlatDataAndDimensions(betas, len(betas))
	}
	if c.onGPU() {
		c.hostSizes = slices.Clone(stepSizes)
		return
	}
	backend.Release(c.stepSizes)
	c.stepSizes = tensors.FromFlatDataAndDimensions(stepSizes, len(stepSizes))
}

// sizes is the input with the step sizes, [rows]. They may change in every scan, so a GPU gets them in the transfer of the random key.
func (c *Chains) sizes() programs.Input {
	if c.onGPU() {
		return programs.Brought("step_size", c.hostSizes, c.spec.rows())
	}
	return programs.Kept("step_size", &c.stepSizes)
}

// SetReference moves the reference q of a linear path, without a new program; needs Spec.Moves. The next scan uses it; the values V of the
// last scan belong to the earlier q. q must have the dimension of the states.
func (c *Chains) SetReference(q models.Gaussian) {
	c.reference.Set(c.spec.Domain.Restrict(&q))
}

// SetTables sets, for every chain step of a scan, the factor on the step size and Langevin's noise scale.
func (c *Chains) SetTables(steps, noise []float64) {
	set := func(old *[]*tensors.Tensor, was *[]float64, v []float64) {
		if slices.Equal(*was, v) {
			return
		}
		backend.Release(*old...)
		*old, *was = nil, slices.Clone(v)
		for _, n := range c.blockLen {
			*old = append(*old, tensors.FromFlatDataAndDimensions(backend.To32(v[:n]), n))
			v = v[n:]
		}
	}
	set(&c.stepTable, &c.stepFactors, steps)
	set(&c.noiseTable, &c.noiseFactors, noise)
}
