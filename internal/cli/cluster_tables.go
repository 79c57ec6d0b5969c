package cli

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/module"
	"golang.org/x/mod/semver"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// The tables for objects of the coordinators. They are for reading, not for programs, and may change.

func experimentSheet(list []api.Experiment) func() *sheet {
	return func() *sheet {
		s := &sheet{header: []string{"name", "phase", "step", "replicas", "last checkpoint", "age", "wanted", "priority", "owner", "generation", "redone", "blobs", "labels", "message"}, wide: 8}
		for _, e := range list {
			cut := "–"
			if e.LastCut != nil {
				cut = fmt.Sprintf("%d, %s", e.LastCut.Step, since(e.LastCut.At))
			}
			s.row(e.Name, e.ShownPhase(), stepOf(e), fmt.Sprintf("%d of %d", e.LiveReplicas, replicaLimit(e)), cut, ago(e.Created),
				e.Desired, e.Priority, dash(e.Owner), e.Generation, e.StepsRedone, size(float64(e.Bytes)), dash(string(e.Labels)), short(e.Message, 60))
		}
		return s
	}
}

// replicaLimit returns how many replicas an experiment may have.
func replicaLimit(e api.Experiment) uint32 {
	if e.Replicas == 0 {
		return e.Shards
	}
	return e.Replicas
}

func replicaSheet(list []api.Replica) func() *sheet {
	return func() *sheet {
		s := &sheet{header: []string{"replica", "state", "shards", "device", "age", "busy", "lease", "incarnation", "platform"}, wide: 3}
		for _, r := range list {
			var shards []string
			for _, n := range r.Shards {
				shards = append(shards, fmt.Sprint(n))
			}
			busy := ""
			if r.Busy != nil {
				busy = fmt.Sprintf("%.0f %%", 100**r.Busy)
			}
			s.row(r.Name, stateOf(r), dash(short(strings.Join(shards, " "), 40)), r.Device, ago(r.Since), dash(busy), r.Lease, r.Incarnation, r.Platform)
		}
		return s
	}
}

func shardSheet(list []api.Shard) func() *sheet {
	return func() *sheet {
		s := &sheet{header: []string{"shard", "group", "rung", "rows", "replica"}}
		for _, p := range list {
			rung := "all"
			if p.Rung != nil {
				rung = fmt.Sprint(*p.Rung)
			}
			s.row(p.Shard, p.Group, rung, p.Rows, dash(p.Replica))
		}
		return s
	}
}

func ladderSheet(l api.Ladder) func() *sheet {
	return func() *sheet {
		s := &sheet{header: []string{"rung", "β", "step size", "accept", "swaps", "tried", "accepted"}, wide: 2}
		s.title = fmt.Sprintf("step %d", l.Step)
		s.notes = []string{fmt.Sprintf("barrier %.3g, %d restarts, %d round trips, %.3g per scan", l.Barrier, l.Restarts, l.RoundTrips, l.RoundTripRate)}
		for _, r := range l.Rungs {
			place := fmt.Sprintf("%.4g", r.Beta)
			if r.ModelStep != nil { // the rungs are earlier models
				if s.header[1], place = "model of step", fmt.Sprint(*r.ModelStep); *r.ModelStep < 0 {
					place = "reference"
				}
			}
			s.row(r.Rung, place, fmt.Sprintf("%.3g", r.StepSize), shareOrDash(r.ExplorerAccept), shareOrDash(r.SwapAccept), r.SwapAttempts, r.SwapAccepted)
		}
		return s
	}
}

// shareOrDash formats a share; an unknown one is a dash.
func shareOrDash(v *float64) string {
	if v == nil {
		return "–"
	}
	return fmt.Sprintf("%.3f", *v)
}

func heldSheet(b api.Buffer) func() *sheet {
	return func() *sheet {
		s := &sheet{header: []string{"step", "groups", "columns", "live", "rungs", "dim", "fill", "ages", "mean age", "size"}}
		s.row(b.Step, b.Groups, b.Columns, b.Live, b.Rungs, b.Dim, fmt.Sprintf("%.0f %%", 100*b.Fill), fmt.Sprintf("%d to %d", b.AgeMin, b.AgeMax), fmt.Sprintf("%.1f", b.AgeMean), size(float64(b.Bytes)))
		return s
	}
}

func eventSheet(list []api.Event) func() *sheet {
	return func() *sheet {
		s := &sheet{header: []string{"age", "event", "what", "index"}, wide: 1}
		for _, e := range list {
			s.row(ago(e.At), e.Title(), e.Text, e.Index)
		}
		return s
	}
}

// shortVersion shortens a version for a table: without a tag, only the commit is left, as in 0123456789ab+dirty.
func shortVersion(version string) string {
	if commit, err := module.PseudoVersionRev(version); err == nil {
		return commit + semver.Build(version)
	}
	return version
}

func memberSheet(list []api.Member) func() *sheet {
	return func() *sheet {
		s := &sheet{header: []string{"member", "role", "leader", "healthy", "behind", "version", "API", "peer", "NATS", "feature"}, wide: 3}
		for _, m := range list {
			healthy := yesNo(m.Healthy)
			if m.Message != "" {
				healthy += ": " + short(m.Message, 50)
			}
			leader := ""
			if m.Leader {
				leader = "*"
			}
			s.row(m.Name, m.Role, leader, healthy, m.Behind, dash(shortVersion(m.Version)), dash(m.API), dash(m.Peer), dash(m.NATS), m.Feature)
		}
		return s
	}
}

func tokenSheet(list []api.Token) func() *sheet {
	return func() *sheet {
		s := &sheet{header: []string{"token", "scope", "owner", "experiments", "expires", "uses left"}}
		for _, t := range list {
			expires, uses, which := "never", "–", t.Experiments
			if t.Expires != nil {
				expires = t.Expires.Local().Format(time.DateTime)
			}
			if t.Spent {
				uses = "none left"
			} else if t.Uses > 0 {
				uses = fmt.Sprint(t.Uses)
			}
			if which == "" {
				which = "all"
			}
			s.row(t.Name, t.Scope, dash(t.Owner), which, expires, uses)
		}
		return s
	}
}

func quotaSheet(list []api.Quota) func() *sheet {
	return func() *sheet {
		s := &sheet{header: []string{"owner", "experiments", "replicas", "blobs"}}
		of := func(used, limit uint64, text func(uint64) string) string {
			if limit == 0 {
				return text(used)
			}
			return text(used) + " of " + text(limit)
		}
		number := func(n uint64) string { return fmt.Sprint(n) }
		shared := slices.ContainsFunc(list, func(q api.Quota) bool { return q.Share > 0 })
		if shared {
			s.header = append(s.header, "share")
		}
		capped := slices.ContainsFunc(list, func(q api.Quota) bool { return q.Priority != nil })
		if capped {
			s.header = append(s.header, "priority")
		}
		for _, q := range list {
			row := []any{q.Owner, of(uint64(q.Used.Experiments), uint64(q.Experiments), number), of(uint64(q.Used.Replicas), uint64(q.Replicas), number),
				of(q.Used.Bytes, q.Bytes, func(n uint64) string { return size(float64(n)) })}
			if shared {
				row = append(row, fmt.Sprint(max(1, q.Share)))
			}
			if capped && q.Priority != nil {
				row = append(row, fmt.Sprintf("up to %d", *q.Priority))
			} else if capped {
				row = append(row, "any")
			}
			s.row(row...)
		}
		return s
	}
}

func dataSheet(list []api.DataFile) func() *sheet {
	return func() *sheet {
		s := &sheet{header: []string{"sha256", "size", "stored", "needed by", "changed"}}
		for _, f := range list {
			s.row(f.Hash[:12], size(float64(f.Bytes)), fmt.Sprintf("%d %%", 100*f.Stored/max(1, f.Bytes)), dash(short(strings.Join(f.NeededBy, ", "), 60)), since(f.Changed))
		}
		return s
	}
}

func poolSheet(list []api.PoolReplica) func() *sheet {
	return func() *sheet {
		s := &sheet{header: []string{"replica", "works for", "only for", "device", "version", "age", "platform"}, wide: 1}
		for _, r := range list {
			s.row(r.ID, dash(strings.TrimSuffix(r.Experiment+": "+r.Preparing, ": ")), dash(r.Bound), r.Device, dash(shortVersion(r.Version)), ago(r.Since), r.Platform)
			s.notes = append(s.notes, faultNotes(r)...)
		}
		return s
	}
}

// stepOf says how far an experiment is. A sampling has no last step.
func stepOf(e api.Experiment) string {
	return progress.FormatSteps(int(e.Step), int(e.Steps))
}
