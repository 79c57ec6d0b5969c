package backend

import (
	"fmt"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/blocks"
)

// openChains opens the backend for the chains of cfg, if it is a different one from b. With "chains: auto" the chains stay on b if the
// experiment names a backend, and on GPUs, which can run all chains at the same time.
func (o *opener) openChains(b *Backend, cfg Config) error {
	b.sweeps = cfg.Chains == Auto || cfg.Chains == Go
	auto := cfg.Chains == Auto && cfg.Kind == Auto && o.auto == "" && b.kind == CPU && b.Devices() == nil
	if b.kind == Go || !auto && cfg.Chains != Go {
		return nil
	}
	chains, err := o.openGo(cfg, "for chains")
	if err != nil {
		return fmt.Errorf("%w; backend.chains: same needs none", err)
	}
	chains.sweeps = true
	chains.compiling = b.compiling
	b.chains, b.judged = chains, auto
	b.fingerprint.Chains = chains.fingerprint.String()
	if auto && b.threads > 1 {
		b.fingerprint.Small = 1
	}
	return nil
}

// ForChains returns the backend for Markov chains, descents and flows: b itself, or one of kind go if the configuration asks for it. build
// builds the graph of a step from inputs of these shapes. The job takes so many steps, and its programs contain so many copies of one.
//
// With auto, kind go is used unless XLA saves more time than it needs to compile, as in a long job with operations that have no kernel in
// Go. The choice is estimated from the graph and not measured, so a repeated job gets the same bits.
func (b *Backend) ForChains(steps, copies int, inputs []Input, build func(in []*graph.Node) []*graph.Node) *Backend {
	if b.chains == nil {
		return b
	}
	if !b.judged {
		return b.chains
	}
	if judge := b.judge(inputs, build); judge == nil || judge.Slow(steps, copies) { // compiling a graph that cannot be built on b returns the error
		return b
	}
	return b.chains
}

// Chains returns the backend for Markov chains if the configuration provides one besides b; otherwise b.
func (b *Backend) Chains() *Backend {
	if b.chains == nil {
		return b
	}
	return b.chains
}

// judge compiles a graph for kind go, to see how it would run there; nil if it cannot be built.
func (b *Backend) judge(inputs []Input, build func(in []*graph.Node) []*graph.Node) *blocks.Backend {
	judge := b.chains.Backend.(*blocks.Backend).Apart()
	p, err := Compile(&Backend{Backend: judge, kind: Go, threads: 1, compiling: b.compiling}, "judged", inputs, build)
	if err != nil {
		return nil
	}
	p.Close()
	return judge
}

// maxWorkOnOneThread is the largest number of multiplications of a training step that one thread computes faster: below it, XLA's threads take
// longer to wake each other than they save.
const maxWorkOnOneThread = 16e6

// ForLoss returns the backend for a loss and its optimizer if the chains run on another backend: b itself, or for small losses an XLA
// client with one thread. build computes the energies of all rows of a training step; their gradients take twice as many multiplications
// again. As with [Backend.ForChains] the choice only depends on the experiment, since the number of threads changes bits. If the
// experiment names a backend, it is always b.
//
// While the client with one thread exists, GOMAXPROCS may be one higher; the environment variable of that name prevents this.
func (b *Backend) ForLoss(inputs []Input, build func(in []*graph.Node) []*graph.Node) (*Backend, error) {
	if !b.judged || b.threads == 1 {
		return b, nil
	}
	if judge := b.judge(inputs, build); judge == nil || 3*judge.Multiplications() > maxWorkOnOneThread {
		return b, nil
	}
	b.loading.Lock()
	defer b.loading.Unlock()
	if b.single == nil {
		inner, err := b.load(1)
		if err != nil {
			return nil, fmt.Errorf("backend: %s with one thread, for the loss: %w; backend.chains: same needs none", b.kind, firstLine(err))
		}
		b.single = &Backend{Backend: inner, kind: b.kind, why: b.why, threads: 1, fingerprint: b.fingerprint, interrupts: newInterrupts(b.interrupts.signal),
			chains: b.chains, judged: b.judged, sweeps: b.sweeps, part: true, convolves: b.convolves, compiling: b.compiling}
		b.unspare = spareProcessor(b.threads)
	}
	return b.single, nil
}

// VectorSweeps reports whether sweeps over discrete sites may use vectors, for 16 chains at a time. They may not if [Config.Chains] is
// "same": runs of earlier versions, which had no such sweeps, continue with that value.
func (b *Backend) VectorSweeps() bool { return b.sweeps }
