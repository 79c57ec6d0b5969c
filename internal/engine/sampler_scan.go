package engine

// Scan makes one scan outside of any round, for callers who keep statistics of their own. It returns V of every chain before the swaps,
// [K·B] rung-major, and for each ladder whether a walker from the reference has reached the target, [B]. Both are valid until the next scan.
func (s *Sampler) Scan() (v []float64, restarted []bool, err error) {
	r, err := s.t.Explore()
	return r.V, s.t.swept.restarted, err
}
