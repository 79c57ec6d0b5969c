package experiment

// This file lets the machine and the work of a new run choose backend.threads.

const threadsKey = "backend.threads"

// LeavesThreadsOpen reports whether [ChooseThreads] has an effect: the run is new, and its user has not set backend.threads.
func LeavesThreadsOpen(c *Config) bool {
	return c.hasDefault(threadsKey) && c.facts.earlier == nil && !c.facts.text.isStored()
}

// ChooseThreads gives a run that [LeavesThreadsOpen] so many threads.
func ChooseThreads(c *Config, threads int) {
	if f := c.facts; threads != c.Backend.Threads && LeavesThreadsOpen(c) {
		f.threads = threads
		c.update(f)
	}
}

func (c *Config) fillThreads() {
	if c.facts.threads > 0 {
		fill(c, threadsKey, &c.Backend.Threads, c.facts.threads)
	}
}
