package kube

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// suspendedAnnotation marks a Job, a JobSet or a Workload that the controller has stopped, and has the reason. The controller
	// resumes nothing else.
	suspendedAnnotation = "kelvin-ebm.github.io/suspended"

	instanceLabel = "app.kubernetes.io/instance"
	// replicaSelector finds the Jobs and JobSets with [Labels].
	replicaSelector = "app.kubernetes.io/name=kelvin,app.kubernetes.io/component=replica"

	kueueGroup = "/apis/kueue.x-k8s.io"
	// jobUIDLabel has the uid of the Job or JobSet for which Kueue has made a Workload.
	jobUIDLabel = "kueue.x-k8s.io/job-uid"
)

// Reconcile makes the Jobs and JobSets of replicas in the namespace follow their experiments, once. A Job is suspended while its
// experiment is paused or waits for its owner's quota, and resumed afterwards; if the experiment is cancelled or completed meanwhile, the
// Job is deleted, since it would need GPUs only to end. Jobs that others have suspended, and those of unknown experiments, do not change.
//
// Kueue sets spec.suspend of the Jobs in its queues, and would undo a change. For these, the Workload is deactivated instead, which also
// releases its quota in Kueue.
//
// A Job gets another index for each pod whose cards are all in quarantine. A Job that has come into a queue otherwise than by [NewJob],
// as into the default one of its namespace, is made to fail with its first index.
//
// The coordinators' token needs the scope read. All state is in annotations, so calls may stop and begin again at any time. An error of
// one Job does not keep the others from being handled. Changes are logged.
func (c *Client) Reconcile(ctx context.Context, coordinators *api.Client, log *slog.Logger) error {
	// The Jobs are read first and changed only in the version that was read, so that a decision is never older than its Job.
	jobs, err := c.replicaJobs(ctx)
	if err != nil || len(jobs) == 0 {
		return err
	}
	exps, err := coordinators.Experiments(ctx)
	if err != nil {
		return err
	}
	quotas, err := coordinators.Quotas(ctx)
	if err != nil {
		return err
	}
	hasJob := map[string]bool{}
	for _, job := range jobs {
		hasJob[job.Labels[instanceLabel]] = true
	}
	decisions := decide(exps.Items, quotas.Items, hasJob)
	var errs []error
	for _, job := range jobs {
		// After a conflict, the next call sees the new version.
		var err error
		if job.outlivesIndexesInQueue() { // That changes its version, so the decision waits for the next call.
			err = c.forbidFailedIndexes(ctx, job, log)
		} else {
			err = c.carryOut(ctx, job, decisions[job.Labels[instanceLabel]], log)
		}
		if err != nil && !hasCode(err, api.Conflict) {
			errs = append(errs, fmt.Errorf("job %s: %w", job.Name, err))
		}
	}
	errs = append(errs, c.replaceBadCards(ctx, coordinators, jobs, exps.Items, log))
	return errors.Join(errs...)
}

// suspendable is the part of a Job, a JobSet or a Workload that the controller reads.
type suspendable struct {
	meta.ObjectMeta `json:"metadata"`
	Spec            struct {
		Suspend     bool  `json:"suspend"`     // of a Job or a JobSet
		Completions int   `json:"completions"` // of a Job
		Active      *bool `json:"active"`      // of a Workload; nil: true

		MaxFailedIndexes int `json:"maxFailedIndexes"` // of a Job
	} `json:"spec"`
	Status struct {
		Conditions []struct {
			Type   string `json:"type"`
			Status string `json:"status"`
		} `json:"conditions"`
	} `json:"status"`

	path string // in the API
}

// reason returns why the controller has stopped the object; "" if it has not.
func (s *suspendable) reason() string { return s.Annotations[suspendedAnnotation] }

// ended reports whether the object has one of the final conditions of Jobs, JobSets and Workloads, or is being deleted.
func (s *suspendable) ended() bool {
	for _, c := range s.Status.Conditions {
		if c.Status == string(meta.ConditionTrue) && slices.Contains([]string{"Complete", "Completed", "Failed", "Finished"}, c.Type) {
			return true
		}
	}
	return s.DeletionTimestamp != nil
}

// outlivesIndexesInQueue reports whether the object is a Job in a queue that would run on with a failed index, see [maxFailedIndexes].
func (s *suspendable) outlivesIndexesInQueue() bool {
	return s.Labels[queueLabel] != "" && s.Spec.MaxFailedIndexes > 0
}

// forbidFailedIndexes makes a Job fail as soon as it has a failed index.
func (c *Client) forbidFailedIndexes(ctx context.Context, job suspendable, log *slog.Logger) error {
	if err := c.mark(ctx, job, job.reason(), map[string]any{"maxFailedIndexes": 0}); err != nil {
		return err
	}
	log.Info("it is in a queue, and now fails with its first index", "job", job.Name)
	return nil
}

// list returns the objects of a resource that match a label selector and have not ended.
func (c *Client) list(ctx context.Context, path, selector string) ([]suspendable, error) {
	var all []suspendable
	err := c.pages(ctx, path, url.Values{"labelSelector": {selector}}, func() (any, func() string) {
		page := new(struct {
			meta.ListMeta `json:"metadata"`
			Items         []suspendable `json:"items"`
		})
		return page, func() string {
			all = append(all, page.Items...)
			return page.Continue
		}
	})
	for i := range all {
		all[i].path = path + "/" + all[i].Name
	}
	return slices.DeleteFunc(all, func(s suspendable) bool { return s.ended() }), err
}

// replicaJobs returns the JobSets of replicas, and the Jobs that no JobSet or other controller owns.
func (c *Client) replicaJobs(ctx context.Context) ([]suspendable, error) {
	jobs, err := c.list(ctx, c.in("/apis/batch/v1", "jobs"), replicaSelector)
	if err != nil {
		return nil, err
	}
	jobs = slices.DeleteFunc(jobs, func(s suspendable) bool { return meta.GetControllerOf(&s) != nil })
	sets, err := c.list(ctx, c.in("/apis/jobset.x-k8s.io/v1alpha2", "jobsets"), replicaSelector)
	if err != nil && !hasCode(err, api.NotFound) { // most clusters have no JobSets
		return nil, err
	}
	return append(jobs, sets...), nil
}

// carryOut does what was decided for a Job or a JobSet.
func (c *Client) carryOut(ctx context.Context, job suspendable, d decision, log *slog.Logger) error {
	if d.action == leave || d.action != suspend && job.reason() == "" {
		return nil
	}
	log = log.With("job", job.Name)
	if d.action == remove {
		options := meta.DeleteOptions{
			Preconditions:     &meta.Preconditions{UID: &job.UID, ResourceVersion: &job.ResourceVersion},
			PropagationPolicy: new(meta.DeletePropagationBackground), // by default, the failed pods of a Job would stay
		}
		if err := c.call(ctx, http.MethodDelete, job.path, nil, "application/json", options, nil); err != nil {
			return err
		}
		log.Info("deleted", "why", d.why)
		return nil
	}
	workloads, queued, err := c.workloads(ctx, job)
	switch {
	case err != nil:
		return err
	case d.action == resume:
		return c.resume(ctx, job, workloads, queued, log)
	case queued:
		return c.deactivate(ctx, job, workloads, d.why, log)
	case job.Spec.Suspend && (job.reason() == "" || job.reason() == d.why): // somebody else has suspended it, or it is done
		return nil
	}
	if err := c.mark(ctx, job, d.why, map[string]any{"suspend": true}); err != nil {
		return err
	}
	log.Info("suspended", "why", d.why)
	return nil
}

// workloads returns the Workloads of a Job or a JobSet. queued is false if it is in no queue, or if the cluster has no Kueue.
func (c *Client) workloads(ctx context.Context, job suspendable) (workloads []suspendable, queued bool, err error) {
	if job.Labels[queueLabel] == "" {
		return nil, false, nil
	}
	var group meta.APIGroup // all versions have spec.active
	err = c.call(ctx, http.MethodGet, kueueGroup, nil, "", nil, &group)
	if hasCode(err, api.NotFound) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, err
	}
	workloads, err = c.list(ctx, c.in(kueueGroup+"/"+group.PreferredVersion.Version, "workloads"), jobUIDLabel+"="+string(job.UID))
	return workloads, true, err
}

// deactivate has Kueue suspend a Job. The Job is marked first, since resume looks only at the Workloads of marked Jobs. A Workload that
// Kueue makes later, as after a change of the size, is deactivated by a later call.
func (c *Client) deactivate(ctx context.Context, job suspendable, workloads []suspendable, why string, log *slog.Logger) error {
	if job.reason() != why {
		if err := c.mark(ctx, job, why, nil); err != nil {
			return err
		}
	}
	for _, w := range workloads {
		if w.Spec.Active != nil && !*w.Spec.Active {
			continue
		}
		if err := c.mark(ctx, w, why, map[string]any{"active": false}); err != nil {
			return err
		}
		log.Info("deactivated", "workload", w.Name, "why", why)
	}
	if len(workloads) == 0 && !job.Spec.Suspend {
		return fmt.Errorf("it keeps its pods, since Kueue has made no Workload for it: if Kueue does not manage %s, remove the label %s", c.namespace, queueLabel)
	}
	return nil
}

// resume undoes what the controller has done to a Job and its Workloads. The Job loses its mark last, so that a failure is retried.
func (c *Client) resume(ctx context.Context, job suspendable, workloads []suspendable, queued bool, log *slog.Logger) error {
	for _, w := range workloads {
		if w.reason() == "" {
			continue
		}
		if err := c.mark(ctx, w, "", map[string]any{"active": true}); err != nil {
			return err
		}
	}
	var spec map[string]any
	if !queued {
		spec = map[string]any{"suspend": false}
	}
	if err := c.mark(ctx, job, "", spec); err != nil {
		return err
	}
	log.Info("resumed")
	return nil
}

// mark sets the annotation of an object, or removes it if why is "", together with fields of its spec. It is a Conflict if the object has
// changed since it was read.
func (c *Client) mark(ctx context.Context, s suspendable, why string, spec map[string]any) error {
	annotations := map[string]any{suspendedAnnotation: nil}
	if why != "" {
		annotations[suspendedAnnotation] = why
	}
	change := map[string]any{"metadata": map[string]any{"resourceVersion": s.ResourceVersion, "annotations": annotations}}
	if spec != nil {
		change["spec"] = spec
	}
	query := url.Values{"fieldManager": {suspender}, "fieldValidation": {"Strict"}}
	return c.call(ctx, http.MethodPatch, s.path, query, "application/merge-patch+json", change, nil)
}

// hasCode reports whether an error is an [*api.Error] with a code.
func hasCode(err error, code api.Code) bool {
	e, is := errors.AsType[*api.Error](err)
	return is && e.Code == code
}
