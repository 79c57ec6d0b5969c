package backend

// ComputesByRows reports whether this is the Go backend.
func (b *Backend) ComputesByRows() bool { return b.Kind() == Go }
