package engine

// reseed sets another seed for the next start. The seed is an input of the programs.
func (s *Sampler) reseed(seed uint64) {
	s.t.cfg.Spec.Seed = seed
	for _, shard := range s.t.group.heldShards() {
		shard.Seed = seed
	}
}

// delegateShards hands the scans of the shards to do, or with nil takes them back. do is called for all shards at once, and must return what
// [Sampler.ScanShard] does: of this sampler, or of a started one with the same configuration and weights.
func (s *Sampler) delegateShards(do func(shard int, task []byte) (answer []byte, err error)) {
	if s.borrow = nil; do == nil {
		return
	}
	s.borrow = func(shard int, work func(func([]byte) ([]byte, error), bool) error) error {
		return work(func(task []byte) ([]byte, error) { return do(shard, task) }, false)
	}
}
