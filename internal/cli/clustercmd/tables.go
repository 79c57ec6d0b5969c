package clustercmd

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/module"
	"golang.org/x/mod/semver"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// The tables for objects of the coordinators. They are for reading, not for programs, and may change.

func experimentSheet(list []api.Experiment) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{Header: []string{"name", "phase", "step", "replicas", "last checkpoint", "age", "test NLL", "MMD²", "verdict", "wanted", "priority", "owner", "generation", "redone", "blobs", "labels", "message"}, Wide: 10}
		nll, _ := evaluate.KeyFigureNamed(summary.NLLKey)
		mmd, _ := evaluate.KeyFigureNamed(summary.MMDKey)
		for _, e := range list {
			cut := "–"
			if e.LastCut != nil {
				cut = fmt.Sprintf("%d, %s", e.LastCut.Step, console.FormatSince(e.LastCut.At))
			}
			run := cmp.Or(e.Summary, &summary.Run{})
			s.Row(e.Name, e.ShownPhase(), stepOf(e), fmt.Sprintf("%d of %d", e.LiveReplicas, replicaLimit(e)), cut, console.FormatAge(e.Created),
				run.FormatFigure(nll), run.FormatFigure(mmd), console.OrDash(run.Verdict), e.Desired, e.Priority, console.OrDash(e.Owner), e.Generation, e.StepsRedone, console.FormatSize(float64(e.Bytes)), console.OrDash(string(e.Labels)), console.Shorten(e.Message, 60))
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

func replicaSheet(list []api.Replica) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{Header: []string{"replica", "state", "shards", "device", "age", "busy", "lease", "incarnation", "platform"}, Wide: 3}
		for _, r := range list {
			var shards []string
			for _, n := range r.Shards {
				shards = append(shards, fmt.Sprint(n))
			}
			busy := ""
			if r.Busy != nil {
				busy = fmt.Sprintf("%.0f %%", 100**r.Busy)
			}
			s.Row(r.Name, stateOf(r), console.OrDash(console.Shorten(strings.Join(shards, " "), 40)), r.Device, console.FormatAge(r.Since), console.OrDash(busy), r.Lease, r.Incarnation, r.Platform)
		}
		return s
	}
}

func shardSheet(list []api.Shard) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{Header: []string{"shard", "group", "rung", "rows", "replica"}}
		for _, p := range list {
			rung := "all"
			if p.Rung != nil {
				rung = fmt.Sprint(*p.Rung)
			}
			s.Row(p.Shard, p.Group, rung, p.Rows, console.OrDash(p.Replica))
		}
		return s
	}
}

func ladderSheet(l api.Ladder) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{Header: []string{"rung", "β", "step size", "accept", "swaps", "tried", "accepted"}, Wide: 2}
		s.Title = fmt.Sprintf("step %d", l.Step)
		s.Notes = []string{fmt.Sprintf("barrier %.3g, %d restarts, %d round trips, %.3g per scan", l.Barrier, l.Restarts, l.RoundTrips, l.RoundTripRate)}
		for _, r := range l.Rungs {
			place := fmt.Sprintf("%.4g", r.Beta)
			if r.ModelStep != nil { // the rungs are earlier models
				if s.Header[1], place = "model of step", fmt.Sprint(*r.ModelStep); *r.ModelStep < 0 {
					place = "reference"
				}
			}
			s.Row(r.Rung, place, fmt.Sprintf("%.3g", r.StepSize), shareOrDash(r.ExplorerAccept), shareOrDash(r.SwapAccept), r.SwapAttempts, r.SwapAccepted)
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

func heldSheet(b api.Buffer) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{Header: []string{"step", "groups", "columns", "live", "rungs", "dim", "fill", "ages", "mean age", "size"}}
		s.Row(b.Step, b.Groups, b.Columns, b.Live, b.Rungs, b.Dim, fmt.Sprintf("%.0f %%", 100*b.Fill), fmt.Sprintf("%d to %d", b.AgeMin, b.AgeMax), fmt.Sprintf("%.1f", b.AgeMean), console.FormatSize(float64(b.Bytes)))
		return s
	}
}

func eventSheet(list []api.Event) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{Header: []string{"age", "event", "what", "index"}, Wide: 1}
		for _, e := range list {
			s.Row(console.FormatAge(e.At), e.Title(), e.Text, e.Index)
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

func memberSheet(list []api.Member) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{Header: []string{"member", "role", "leader", "healthy", "behind", "version", "API", "peer", "NATS", "feature"}, Wide: 3}
		for _, m := range list {
			healthy := console.YesNo(m.Healthy)
			if m.Message != "" {
				healthy += ": " + console.Shorten(m.Message, 50)
			}
			leader := ""
			if m.Leader {
				leader = "*"
			}
			s.Row(m.Name, m.Role, leader, healthy, m.Behind, console.OrDash(shortVersion(m.Version)), console.OrDash(m.API), console.OrDash(m.Peer), console.OrDash(m.NATS), m.Feature)
		}
		return s
	}
}

func tokenSheet(list []api.Token) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{Header: []string{"token", "scope", "owner", "experiments", "expires", "uses left"}}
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
			s.Row(t.Name, t.Scope, console.OrDash(t.Owner), which, expires, uses)
		}
		return s
	}
}

func quotaSheet(list []api.Quota) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{Header: []string{"owner", "experiments", "replicas", "blobs"}}
		of := func(used, limit uint64, text func(uint64) string) string {
			if limit == 0 {
				return text(used)
			}
			return text(used) + " of " + text(limit)
		}
		number := func(n uint64) string { return fmt.Sprint(n) }
		shared := slices.ContainsFunc(list, func(q api.Quota) bool { return q.Share > 0 })
		if shared {
			s.Header = append(s.Header, "share")
		}
		capped := slices.ContainsFunc(list, func(q api.Quota) bool { return q.Priority != nil })
		if capped {
			s.Header = append(s.Header, "priority")
		}
		for _, q := range list {
			row := []any{q.Owner, of(uint64(q.Used.Experiments), uint64(q.Experiments), number), of(uint64(q.Used.Replicas), uint64(q.Replicas), number),
				of(q.Used.Bytes, q.Bytes, func(n uint64) string { return console.FormatSize(float64(n)) })}
			if shared {
				row = append(row, fmt.Sprint(max(1, q.Share)))
			}
			if capped && q.Priority != nil {
				row = append(row, fmt.Sprintf("up to %d", *q.Priority))
			} else if capped {
				row = append(row, "any")
			}
			s.Row(row...)
		}
		return s
	}
}

func dataSheet(list []api.DataFile) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{Header: []string{"sha256", "size", "stored", "needed by", "changed"}}
		for _, f := range list {
			s.Row(f.Hash[:12], console.FormatSize(float64(f.Bytes)), fmt.Sprintf("%d %%", 100*f.Stored/max(1, f.Bytes)), console.OrDash(console.Shorten(strings.Join(f.NeededBy, ", "), 60)), console.FormatSince(f.Changed))
		}
		return s
	}
}

func poolSheet(list []api.PoolReplica) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{Header: []string{"replica", "works for", "only for", "device", "version", "age", "platform"}, Wide: 1}
		for _, r := range list {
			s.Row(r.ID, console.OrDash(strings.TrimSuffix(r.Experiment+": "+r.Preparing, ": ")), console.OrDash(r.Bound), r.Device, console.OrDash(shortVersion(r.Version)), console.FormatAge(r.Since), r.Platform)
			s.Notes = append(s.Notes, faultNotes(r)...)
		}
		return s
	}
}

// stepOf says how far an experiment is. A sampling has no last step.
func stepOf(e api.Experiment) string {
	return progress.FormatSteps(int(e.Step), int(e.Steps))
}

// MergeKept lists a checkpoint once if it is among the last ones and also kept from before a change.
func MergeKept(cuts []api.Cut) []api.Cut {
	cuts = slices.Clone(cuts)
	merged := cuts[:0]
	for i, c := range cuts {
		same := slices.IndexFunc(cuts[i+1:], func(later api.Cut) bool { return later.Index == c.Index && !later.Refused })
		if c.Kept && same >= 0 {
			cuts[i+1+same] = c
		} else {
			merged = append(merged, c)
		}
	}
	return merged
}

// CutSheet returns the table of checkpoints.
func CutSheet(cuts []api.Cut) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{Header: []string{"step", "generation", "size", "parts", "age", "manifest", "note"}, Wide: 1}
		for _, c := range MergeKept(cuts) {
			note, generation := "", "–"
			if c.Refused {
				note = "refused: broke the conservation laws"
			}
			if c.Result {
				note = "result from before a change"
			} else if c.Kept {
				note = "from before the latest change"
			}
			if note != "" {
				s.Wide = 0
			}
			if c.Generation > 0 {
				generation = fmt.Sprint(c.Generation)
			}
			s.Row(c.Step, generation, console.FormatSize(float64(c.Bytes)), len(c.Parts), console.FormatAge(c.At), console.OrDash(fmt.Sprintf("%.12s", c.Manifest)), note)
		}
		return s
	}
}
