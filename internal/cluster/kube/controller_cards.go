package kube

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strconv"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// This file gets a Job past a bad card of which Kubernetes does not know. Every replacement of the pod could get the same card. So the pod
// stays and occupies it, and the Job gets another index.

// addedAnnotation has the number of indexes that the controller has added to a Job. They stay, since the last indexes are those that work.
const addedAnnotation = "kelvin-ebm.github.io/added-indexes"

// replaceBadCards adds indexes to the Jobs that have more pods without a usable card than they have got indexes for.
func (c *Client) replaceBadCards(ctx context.Context, coordinators *api.Client, jobs []suspendable, exps []api.Experiment, log *slog.Logger) error {
	pool, err := coordinators.Pool(ctx)
	if err != nil {
		return err
	}
	var errs []error
	for _, job := range jobs {
		i := slices.IndexFunc(exps, func(e api.Experiment) bool { return e.Name == job.Labels[instanceLabel] })
		if i < 0 || !mayGrow(job, exps[i]) {
			continue
		}
		blocked := countBlockedPods(pool.Items, exps[i].Name)
		added, _ := strconv.Atoi(job.Annotations[addedAnnotation]) // It is 0 without the annotation.
		if blocked <= added {
			continue
		}
		pods := job.Spec.Completions + blocked - added
		metadata := map[string]any{"resourceVersion": job.ResourceVersion, "annotations": map[string]any{addedAnnotation: strconv.Itoa(blocked)}}
		if err := c.resizeJob(ctx, job.path, job.Labels, pods, metadata); err == nil {
			log.Info("added indexes for pods with bad cards", "job", job.Name, "pods", pods, "bad", blocked)
		} else if !hasCode(err, api.Conflict) {
			errs = append(errs, fmt.Errorf("job %s: %w", job.Name, err))
		}
	}
	return errors.Join(errs...)
}

// mayGrow reports whether another index would help an experiment. A JobSet has no completions that could change. Kueue queues a Job again
// whose size changes, which must not stop a running training.
func mayGrow(job suspendable, e api.Experiment) bool {
	interrupts := job.Labels[queueLabel] != "" && e.Phase == api.Running
	return job.Spec.Completions > 0 && !job.Spec.Suspend && !interrupts && e.Desired == api.Run && !api.Final(e.Phase)
}

// countBlockedPods returns the number of an experiment's processes whose cards are all in quarantine. One that has ended is bound to no
// experiment and does not count: its card is free, and a new index could get it.
func countBlockedPods(pool []api.PoolReplica, experiment string) (blocked int) {
	usable := map[string]bool{} // by process
	for _, r := range pool {
		if r.Bound == experiment {
			usable[cmp.Or(r.Process, r.ID)] = false
		}
	}
	for _, r := range pool { // A new leader does not know to what the working replicas are bound.
		if r.Fault != api.CardBroken && r.Fault != api.CardHung {
			usable[cmp.Or(r.Process, r.ID)] = true
		}
	}
	for _, ok := range usable {
		if !ok {
			blocked++
		}
	}
	return blocked
}
