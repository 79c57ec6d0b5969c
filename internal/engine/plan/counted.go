package plan

// countedMemory is the [Memory] of a replica whose steps count pairs, see [Experiment.Table]. States take a byte for each site, and there
// are no activations: the workspace has a table for each shard and half a matrix for the data's frequencies.
func (e Experiment) countedMemory(r Replica) Memory {
	m := Memory{Parameters: r.Memory.Parameters, Optimizer: r.Memory.Optimizer, Average: r.Memory.Average, Inputs: e.Batch * e.Sites}
	perGroup := e.Layout.PerGroup()
	for _, id := range r.Shards {
		i := int(id) % perGroup
		p := e.Layout.Shards(int(id) / perGroup)[i]
		m.Chains += p.Rows() * e.Sites
		m.Pool += e.slots(p) * e.Sites
		m.Workspace += e.Table
		if e.OnAll || i == e.Layout.Lead() {
			m.Workspace += 4 * e.Params / 2
		}
	}
	return m
}

// countedProcess estimates the peak memory of a process that has the only shard, including the evaluation: its samplers take the place of
// the workspace with two copies of the parameters and a table, and it holds some thousand one-hot rows.
func (e Experiment) countedProcess(r Replica) int {
	const baseOnGo, baseOnXLA, rows = 150 * megabyte, 210 * megabyte, 4000
	bytes := r.Memory.Total + e.Data + 4*e.Params*3/2 + 4*rows*e.Dim
	if e.OnGo {
		return baseOnGo + bytes
	}
	if e.OnGPU {
		bytes += gpuAllowance
	}
	return baseOnXLA + bytes
}
