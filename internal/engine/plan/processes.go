package plan

// Coordinator has the estimated peak memory of a coordinator's process in bytes while it trains: of `coordinator serve`, and of `train` beside
// replica processes, which also builds the model. Both stream checkpoints to their disk, and `serve` also the files of networks.
type Coordinator struct {
	Serve int `json:"serve"`
	Train int `json:"train"`
}

// The estimates of processes are fitted to the peak resident memory with MLPs of up to 30 million parameters and small U-Nets on CPUs, see
// "Memory of processes" in docs/benchmarks/cluster.md. Nothing was measured on a GPU. They count in copies of the parameters, including the garbage
// that Go leaves between two collections.
const megabyte = 1_000_000

// fixedCopies is the peak of a process that builds a model, in times the bytes of its frozen arrays: the file, the forms in which it is sent
// and read, and garbage.
const fixedCopies = 8

// footprint is the memory of a replica's process with one backend.
type footprint struct {
	base, learningBase int // bytes of the program and its compiler; more for a replica that computes gradients
	device             int // times the bytes of [Memory]
	// copies of the parameters: for programs, checkpoints and the parameters that arrive; for the program of the gradient; for its reduction
	always, learning, reducing int
	// freed copies that stay with the process if they are smaller than smallestReused; more with the lead, which runs the optimizer
	freed, leadFreed int
	largeReducing    int // in place of reducing, see [Experiment.large]
}

// smallestReused is the size in bytes from which package hugepages reuses freed blocks. Smaller ones stay in the C library's arenas.
const smallestReused = 32 << 20

// gpuAllowance is the host's memory for each GPU. XLA's plugin pins 135 MB of it. The rest is a cautious guess for CUDA's context and the
// kernels of cuBLAS and cuDNN.
const gpuAllowance = 2500 * megabyte

var (
	onGo  = footprint{base: 50 * megabyte, device: 2, always: 12, learning: 14, reducing: 8, largeReducing: 1}
	onXLA = footprint{base: 280 * megabyte, learningBase: 90 * megabyte, device: 1, always: 11, learning: 4, reducing: 6, freed: 16, leadFreed: 24, largeReducing: 6}
)

// large reports whether the smaller estimates for large parameters apply: on a CPU a step then needs no second copy of its state, freed
// blocks are reused, and garbage is collected early. Losses with second derivatives were not measured at that size.
func (e Experiment) large() bool {
	return 4*e.Params >= smallestReused && !e.OnGPU && !e.Twice && !e.Noise && e.Table == 0
}

// footprint returns that of the experiment's backend and size.
func (e Experiment) footprint() footprint {
	f := onXLA
	switch {
	case e.OnGo:
		f = onGo
	case e.OnGPU:
		f.device, f.freed, f.leadFreed = 0, 0, 0
		f.base += gpuAllowance
	}
	if e.large() {
		f.learning, f.reducing = 0, f.largeReducing
	}
	return f
}

// leads returns the number of groups whose lead a replica holds.
func (e Experiment) leads(r Replica) (n int) {
	for _, id := range r.Shards {
		if int(id)%e.Layout.PerGroup() == e.Layout.Lead() {
			n++
		}
	}
	return n
}

// resident returns the bytes that the data and the [Memory] of a replica take in its process.
func (e Experiment) resident(r Replica) int {
	m, times := r.Memory, e.footprint().device
	onHost := e.Data + e.Fixed // The process keeps the file of the model.
	if !e.large() {
		return onHost + times*max(m.Total, r.Evaluation)
	}
	state := m.Parameters + m.Optimizer + m.Average
	newState := e.leads(r)*4*e.Params + m.Optimizer + m.Average
	return onHost + state + times*(max(m.Total, r.Evaluation)-state-newState)
}

// alone estimates [Plan.Alone] from a replica that holds all shards.
func (e Experiment) alone(r Replica) int {
	if !e.large() || len(r.Shards) > 1 {
		return r.Process
	}
	const copies = 5 // of the parameters, in the programs of the gradient and the chains
	f := e.footprint()
	return f.base + f.learningBase + e.resident(r) + copies*4*e.Params
}

// process estimates the peak memory of a replica's process.
func (e Experiment) process(r Replica) int {
	if e.Table > 0 && e.Layout.NumShards() == 1 {
		return e.countedProcess(r)
	}
	f := e.footprint()
	bytes, copies, perGroup := f.base+e.resident(r), f.always, e.Layout.PerGroup()
	bytes += (fixedCopies - 1 - f.device) * e.Fixed // resident has the others
	leads := e.leads(r) > 0
	if e.OnAll || leads {
		bytes, copies = bytes+f.learningBase, copies+f.learning
	}
	if e.OnAll && perGroup > 1 || e.synchronous() {
		copies += f.reducing
	}
	if 4*e.Params < smallestReused {
		copies += f.freed
		if leads {
			copies += f.leadFreed
		}
	}
	return bytes + copies*4*e.Params
}

// coordinator estimates the peak memory of a coordinator.
func (e Experiment) coordinator() Coordinator {
	copies := 3 // of the parameters: the leader fetches them from a replica for the run's trajectory
	if e.rounds() {
		copies = 6
	}
	serve := 125*megabyte + copies*4*e.Params
	return Coordinator{Serve: serve, Train: max(serve, 150*megabyte+3*4*e.Params+fixedCopies*e.Fixed)}
}
