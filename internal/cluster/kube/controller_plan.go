package kube

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// action is what the controller does with the Job of an experiment.
type action int

const (
	leave   action = iota // the Job stays as it is
	suspend               // its pods end
	resume                // it gets pods again, if the controller has suspended it
	remove                // it is deleted, if the controller has suspended it
)

// decision is an action with the reason that users see.
type decision struct {
	action action
	why    string
}

// decide returns the decisions by the name of the experiment. exps are all experiments, the oldest first, and hasJob names those with a Job
// that has not ended.
//
// The coordinators admit an experiment only when its replicas ask for work, so the pods must come first. If every experiment that fits into
// its owner's quota got pods, all of them would start when one ends, and the fastest would win. Therefore an experiment with a Job counts
// towards the quota as soon as it may have pods, in the order of the coordinators: the highest priority first, then the oldest.
func decide(exps []api.Experiment, quotas []api.Quota, hasJob map[string]bool) map[string]decision {
	decisions := map[string]decision{}
	taken := map[string]uint32{} // replicas by owner
	var queued []api.Experiment
	for _, e := range exps {
		if admitted := !api.Final(e.Phase) && e.Phase != api.Queued && e.Phase != api.Paused; admitted {
			taken[e.Owner] += demand(e).Wanted()
		}
		switch {
		case e.Phase == api.Completed, e.Phase == api.Cancelled:
			decisions[e.Name] = decision{remove, "the experiment is " + e.Phase}
		case e.Phase == api.Paused && e.Desired == api.Pause: // the phase changes only after the checkpoint is durable
			decisions[e.Name] = decision{suspend, whyPaused}
		case api.Final(e.Phase), e.Desired != api.Run: // it may be repaired and continued, or its checkpoint is under way
		case e.Phase == api.Queued, e.Phase == api.Paused:
			queued = append(queued, e)
		default:
			decisions[e.Name] = decision{action: resume}
		}
	}
	limits := map[string]ledger.Quota{}
	for _, q := range quotas {
		limits[q.Owner] = ledger.Quota{Replicas: q.Replicas}
	}
	slices.SortStableFunc(queued, func(a, b api.Experiment) int { return cmp.Compare(b.Priority, a.Priority) })
	full := map[string]bool{} // by owner: an experiment waits, and the later ones wait for it
	for _, e := range queued {
		if full[e.Owner] || limits[e.Owner].Lacks(taken[e.Owner], demand(e)) != "" {
			full[e.Owner] = true
			decisions[e.Name] = decision{suspend, fmt.Sprintf("the experiment waits for room in the quota of owner %q", e.Owner)}
			continue
		}
		decisions[e.Name] = decision{action: resume}
		if hasJob[e.Name] { // one that may never get replicas must not hold up the others
			taken[e.Owner] += demand(e).Wanted()
		}
	}
	return decisions
}

const whyPaused = "the experiment is paused"

// demand returns the part of an experiment by which the ledger counts its replicas.
func demand(e api.Experiment) *ledger.Experiment {
	return &ledger.Experiment{ExpCreate: ledger.ExpCreate{Want: e.Replicas, Shards: e.Shards}}
}
