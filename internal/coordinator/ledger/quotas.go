package ledger

import "fmt"

func (s *State) quotaPut(c QuotaPut) error {
	if c.Quota == (Quota{Owner: c.Quota.Owner}) {
		delete(s.quotas, c.Quota.Owner)
		return nil
	}
	s.quotas[c.Quota.Owner] = c.Quota
	return nil
}

// mayHave checks the priority that a user requests for an experiment.
func (s *State) mayHave(owner string, priority int32) error {
	if q := s.quotas[owner]; q.Capped && priority > q.Top {
		return fmt.Errorf("%w: priority %d for owner %q, want at most %d", ErrQuota, priority, owner, q.Top)
	}
	return nil
}

// Used returns how much the experiments of an owner use together of the resources that [Quota] limits.
func (s *State) Used(owner string) Quota {
	q := Quota{Owner: owner}
	for _, e := range s.experiments {
		if e.Owner == owner {
			u := e.use()
			q.Experiments += uint32(u.experiments)
			if s.feature < dataLevel || e.hasTurn() {
				q.Replicas += uint32(u.replicas)
			}
			q.Bytes += u.bytes
		}
	}
	return q
}

// use is the usage of one experiment that counts for a quota.
type use struct{ experiments, replicas, bytes uint64 }

func (e *experiment) use() use {
	u := use{bytes: e.bytes}
	if !e.Phase.Final() {
		u.experiments, u.replicas = 1, uint64(e.Wanted())
	}
	return u
}

// fits checks the quota of an experiment's owner before the experiment uses more. A command that does not use more is allowed even if the
// quota is already exceeded. From feature level 5 on, an experiment is not refused because of too many replicas: it waits.
func (s *State) fits(e *experiment, before, after use) error {
	q, limited := s.quotas[e.Owner]
	if !limited {
		return nil
	}
	all := after
	for _, other := range s.experiments {
		if other.Owner == e.Owner && other.ID != e.ID {
			u := other.use()
			all.experiments += u.experiments
			if s.feature < dataLevel {
				all.replicas += u.replicas
			}
			all.bytes = min(all.bytes+u.bytes, 1<<62) // so that the next sum cannot overflow
		}
	}
	for _, l := range []struct {
		what                      string
		before, after, all, limit uint64
	}{
		{"experiments", before.experiments, after.experiments, all.experiments, uint64(q.Experiments)},
		{"replicas", before.replicas, after.replicas, all.replicas, uint64(q.Replicas)},
		{"bytes of blobs", before.bytes, after.bytes, all.bytes, q.Bytes},
	} {
		if l.limit > 0 && l.after > l.before && l.all > l.limit {
			return fmt.Errorf("%w: %d %s of owner %q, want at most %d", ErrQuota, l.all, l.what, e.Owner, l.limit)
		}
	}
	return nil
}

// hasTurn reports whether an experiment may have replicas.
func (e *Experiment) hasTurn() bool { return e.Phase == Waiting || e.Phase == Running }

// mayBegin checks the quota before an experiment may run, or before a running one gets the larger number of replicas that next requests.
func (s *State) mayBegin(now, next *experiment) error {
	if s.feature < dataLevel || !next.hasTurn() || now.hasTurn() && next.Wanted() <= now.Wanted() {
		return nil
	}
	taken := uint32(0)
	for _, other := range s.experiments {
		if other.Owner == now.Owner && other.ID != now.ID && other.hasTurn() {
			taken += other.Wanted()
		}
	}
	if why := s.quotas[now.Owner].Lacks(taken, &next.Experiment); why != "" {
		return fmt.Errorf("%w: owner %q: %s", ErrQuota, now.Owner, why)
	}
	return nil
}

// Lacks returns the reason why an experiment has to wait while its owner's other experiments use taken replicas; "" if it does not have to wait.
func (q Quota) Lacks(taken uint32, e *Experiment) string {
	if q.Replicas == 0 || uint64(taken)+uint64(e.Wanted()) <= uint64(q.Replicas) {
		return ""
	}
	return fmt.Sprintf("%d of %d replicas are taken, and it wants %d", taken, q.Replicas, e.Wanted())
}
