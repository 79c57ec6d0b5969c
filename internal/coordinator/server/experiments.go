package server

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func (c *call) listExperiments() (any, error) {
	var all []ledger.Experiment
	if err := c.view(func(st *ledger.State) { all = st.Experiments() }); err != nil {
		return nil, err
	}
	var out []api.Experiment
	for _, e := range all {
		if c.may(e.Name) {
			out = append(out, c.experiment(e))
		}
	}
	return list(c, api.KindExperiment, out), nil
}

func (c *call) getExperiment() (any, error) {
	e, err := c.experimentOfPath()
	if err != nil {
		return nil, err
	}
	if c.r.Header.Get("If-None-Match") == etag(e.Version) {
		c.w.Header().Set("ETag", etag(e.Version))
		c.w.WriteHeader(http.StatusNotModified)
		return handled{}, nil
	}
	return c.whole(e), nil
}

// whole returns an experiment with its YAML, and sets the ETag to its version.
func (c *call) whole(e ledger.Experiment) api.Experiment {
	c.w.Header().Set("ETag", etag(e.Version))
	out := c.experiment(e)
	out.YAML = string(e.Spec)
	return out
}

const maxCutEvery = 24 * time.Hour

// maxTerm is the longest time limit, and the longest time for which an ended experiment can be kept, in years of 365 days.
const maxTerm = 100 * 365 * 24 * time.Hour

func (c *call) submit() (any, error) {
	var in api.Submit
	if err := decode(c.w, c.r, &in); err != nil {
		return nil, err
	}
	c.deed.Object = in.Name
	c.silent = in.DryRun
	id, create, err := c.creation(in)
	if err != nil {
		return nil, err
	}
	c.deed.Object, c.deed.Details = create.Name, map[string]any{"uid": in.UID, "owner": create.Owner, "priority": create.Priority}
	if in.DryRun { // a dry run does not need the data files here
		return c.tryOut(create)
	}
	defer c.node.Blobs().Hold()()
	for _, digest := range ledger.Files(create.Spec) {
		if err := c.mustHave(digest); err != nil {
			return nil, err
		}
	}
	if _, err := c.apply(id, create); err != nil {
		return nil, taken(err, create.Name)
	}
	var e ledger.Experiment
	var found bool
	if err := c.view(func(st *ledger.State) { e, found = st.ByID(id) }); err != nil {
		return nil, err
	}
	if !found {
		return nil, api.Errorf(api.NotFound, "experiment %q: it was deleted in the meantime", create.Name)
	}
	return created{c.whole(e)}, nil
}

// creation returns the ledger command for a submission.
func (c *call) creation(in api.Submit) (id ledger.ID, cmd ledger.ExpCreate, err error) {
	if id, err = parseID(in.UID); err != nil && (in.UID != "" || !in.DryRun) {
		return id, cmd, err
	}
	every, err := seconds("cut_every_seconds", in.CutEverySeconds, maxCutEvery)
	if err != nil {
		return id, cmd, err
	}
	if in.Name != "" { // before anything depends on the name
		if err := named("name", in.Name); err != nil {
			return id, cmd, err
		}
		if err := c.mayTouch(in.Name); err != nil {
			return id, cmd, err
		}
	}
	owner := c.owner()
	if in.Owner != "" && in.Owner != owner {
		if c.token.Scope != ledger.Admin {
			return id, cmd, &api.Error{Code: api.Forbidden, Message: fmt.Sprintf("owner %q: token %s is of %q", in.Owner, c.token.Name, owner)}
		}
		owner = in.Owner
	}
	sub, err := c.check([]byte(in.YAML), in.Dir)
	if err != nil {
		return id, cmd, &api.Error{Code: api.Invalid, Message: err.Error(), Next: "`coordinator config validate FILE` shows the same"}
	}
	if sub.timed {
		if err := c.checkLevel("train.max_time", ledger.ExpAmend{}); err != nil {
			return id, cmd, err
		}
	}
	cmd = ledger.ExpCreate{Name: sub.Name, Owner: owner, Spec: sub.YAML, Dir: in.Dir, Steps: sub.Steps, Shards: sub.Shards, Want: in.Replicas,
		Min: max(in.MinReplicas, 1), Priority: in.Priority, CutEvery: sub.CutEvery}
	if cmd.Labels, err = labelsOf(in.Labels); err != nil {
		return id, cmd, err
	}
	if cmd.Terms.Limit, err = seconds("time_limit_seconds", in.TimeLimitSeconds, maxTerm); err != nil {
		return id, cmd, err
	}
	if cmd.Terms.Keep, err = seconds("keep_seconds", in.KeepSeconds, maxTerm); err != nil {
		return id, cmd, err
	}
	if in.Name != "" && in.Name != sub.Name {
		cmd.Name, cmd.Spec = in.Name, renamed(sub.YAML, in.Name)
	}
	if err := c.mayTouch(cmd.Name); err != nil {
		return id, cmd, err
	}
	if every > 0 {
		cmd.CutEvery = every
	}
	return id, cmd, named("name", cmd.Name)
}

// taken returns the error for a submission. If another experiment has its name, the error says what to do.
func taken(err error, name string) error {
	if !errors.Is(err, ledger.ErrExists) {
		return err
	}
	return &api.Error{Code: api.Conflict, Message: err.Error(), Next: "use another name with --name; `coordinator delete " + name + "` frees this one once that experiment has ended"}
}

// renamed returns a resolved experiment with another name, which then also appears in its figures.
func renamed(yaml []byte, name string) []byte {
	cfg, err := recipes.Parse("experiment.yaml", yaml, []string{fmt.Sprintf("name=%q", name)})
	if err != nil {
		return yaml
	}
	text, err := experiment.Marshal(cfg)
	if err != nil {
		return yaml
	}
	return text
}

// owner returns the owner whose quota counts for submissions with this token.
func (c *call) owner() string {
	if c.token.Owner != "" {
		return c.token.Owner
	}
	return c.token.Name
}

// tryOut returns the result of creating an experiment, computed on a copy of the state.
func (c *call) tryOut(cmd ledger.ExpCreate) (any, error) {
	var snapshot []byte
	if err := c.view(func(st *ledger.State) { snapshot = st.Snapshot() }); err != nil {
		return nil, err
	}
	state, err := ledger.Restore(snapshot)
	if err != nil {
		return nil, err
	}
	id := ledger.ID{1}
	entry, err := ledger.Encode(ledger.Entry{Exp: id, At: c.now(), Command: cmd})
	if err != nil {
		return nil, err
	}
	if out := state.Apply(c.index+1, entry); out.Err != nil {
		return nil, taken(out.Err, cmd.Name)
	}
	e, _ := state.ByID(id)
	out := c.experiment(e)
	out.YAML, out.UID, out.Version = string(e.Spec), "", 0
	return out, nil
}

func (c *call) patchExperiment() (any, error) {
	var in api.Patch
	if err := decode(c.w, c.r, &in); err != nil {
		return nil, err
	}
	version, err := c.ifMatch()
	if err != nil {
		return nil, err
	}
	c.deed.Details = in
	if in.Desired != "" {
		c.deed.Action = "experiment." + in.Desired
	}
	set := ledger.ExpSet{Version: version, Want: in.Replicas, Priority: in.Priority}
	if in.Desired != "" {
		if set.Desired, err = parse("desired", in.Desired, ledger.Run, ledger.Pause, ledger.Cancel); err != nil {
			return nil, err
		}
	}
	for _, term := range []struct {
		what string
		in   *float64
		out  **time.Duration
	}{{"time_limit_seconds", in.TimeLimitSeconds, &set.Limit}, {"keep_seconds", in.KeepSeconds, &set.Keep}} {
		if term.in != nil {
			d, err := seconds(term.what, *term.in, maxTerm)
			if err != nil {
				return nil, err
			}
			*term.out = &d
		}
	}
	e, err := c.experimentOfPath()
	if err != nil {
		return nil, err
	}
	if in.Set != nil {
		changed, err := c.resumeWith(e, in, version)
		if err != nil {
			return nil, err
		}
		if changed {
			return c.getExperiment()
		}
	}
	note, err := noteAsked(in, noteOf(e))
	if err != nil {
		return nil, err
	}
	if set.Desired == ledger.Run && e.Phase != ledger.Completed {
		if err := c.checkResume(e, set); err != nil {
			return nil, err
		}
	}
	if set != (ledger.ExpSet{Version: version}) {
		if _, err := c.apply(e.ID, set); err != nil {
			return nil, c.outdated(err, e.ID, version)
		}
	} else if note == nil {
		return nil, api.Errorf(api.Invalid, "nothing to change, want desired, replicas, priority, time_limit_seconds, keep_seconds, note or tags")
	} else if version != 0 && version != e.Version {
		return nil, c.outdated(fmt.Errorf("%w: experiment %q is at version %d, not %d any more", ledger.ErrConflict, e.Name, e.Version, version), e.ID, version)
	}
	if note != nil {
		if _, err := c.apply(e.ID, *note); err != nil {
			return nil, err
		}
	}
	if e, err = c.experimentOfPath(); err != nil {
		return nil, err
	}
	return c.whole(e), nil
}

// checkResume returns why an experiment that has ended cannot go on with the terms of set; nil if it can, or if it has not ended.
func (c *call) checkResume(e ledger.Experiment, set ledger.ExpSet) error {
	if !e.Phase.Final() {
		return nil
	}
	var retries, revises bool
	if err := c.view(func(st *ledger.State) { retries, revises = st.Retries(), st.Revises() }); err != nil {
		return err
	}
	upgrade := "upgrade all of them, or `coordinator export " + e.Name + "` and resume that folder"
	limit := *cmp.Or(set.Limit, &e.Terms.Limit)
	switch {
	case e.Phase == ledger.Failed && !retries:
		return &api.Error{Code: api.Conflict, Message: fmt.Sprintf("experiment %q has failed, and some coordinators are too old to try it again", e.Name), Next: upgrade}
	case e.Phase == ledger.Cancelled && !revises:
		return &api.Error{Code: api.Conflict, Message: fmt.Sprintf("experiment %q is cancelled, and some coordinators are too old to continue it", e.Name), Next: upgrade}
	case e.Phase == ledger.Completed && !revises:
		return &api.Error{Code: api.Conflict, Message: fmt.Sprintf("experiment %q is completed, and some coordinators are too old to keep its result", e.Name), Next: upgrade}
	case limit > 0 && factsOf(e).Worked >= limit:
		return &api.Error{Code: api.Conflict, Message: fmt.Sprintf("experiment %q has used its time limit of %v", e.Name, limit),
			Next: "raise it first with `coordinator scale " + e.Name + " --time-limit DURATION`"}
	}
	return nil
}

func (c *call) deleteExperiment() (any, error) {
	version, err := c.ifMatch()
	if err != nil {
		return nil, err
	}
	e, err := c.experimentOfPath()
	if err != nil {
		return nil, err
	}
	c.deed.Details = map[string]any{"uid": e.ID.String()}
	if _, err = c.apply(e.ID, ledger.ExpDelete{Version: version}); err == nil {
		c.freeRoom()
	}
	if err = c.outdated(err, e.ID, version); errors.Is(err, ledger.ErrConflict) {
		err = &api.Error{Code: api.Conflict, Message: err.Error(), Next: "coordinator cancel " + e.Name + " --wait"}
	}
	return nil, err
}

func (c *call) listReplicas() (any, error) {
	e, err := c.experimentOfPath()
	if err != nil {
		return nil, err
	}
	facts, _ := c.work.Facts(e.ID) // only the leader has them
	var out []api.Replica
	for _, r := range e.Replicas {
		one := api.Replica{Meta: api.Kind("Replica"), Name: r.Name, State: api.Standby, Shards: []uint32{}, Lease: r.Token, Incarnation: r.Incarnation,
			Device: r.Device, Platform: r.Platform, Since: r.Since, Process: messages.ProcessOf(r.Name, r.Incarnation), Slow: slices.Contains(facts.slow, r.Name)}
		for shard, holder := range e.Holders {
			if holder == r.Name {
				one.Shards = append(one.Shards, uint32(shard))
				one.State = api.Active
			}
		}
		if share, known := facts.busy[r.Name]; known {
			one.Busy = &share
		}
		if c.work.Draining(e.ID, r.Name) {
			one.State = api.Draining
		}
		out = append(out, one)
	}
	return list(c, "Replica", out), nil
}

func (c *call) drain() (any, error) {
	e, r, err := c.replica()
	if err != nil {
		return nil, err
	}
	return nil, c.work.Drain(c.r.Context(), e.ID, r.Name)
}

func (c *call) takeover() (any, error) {
	e, r, err := c.replica()
	if err != nil {
		return nil, err
	}
	if c.work.Evict(c.r.Context(), e.ID, r.Name) == nil {
		return nil, nil
	}
	_, err = c.apply(e.ID, ledger.LeaseEnd{Replica: r.Name, Token: r.Token, Lost: true})
	return nil, err
}

// replica returns the replica that the path names.
func (c *call) replica() (ledger.Experiment, ledger.Replica, error) {
	e, err := c.experimentOfPath()
	if err != nil {
		return e, ledger.Replica{}, err
	}
	name := c.r.PathValue("replica")
	c.deed.Details = map[string]any{"replica": name}
	for _, r := range e.Replicas {
		if r.Name == name {
			return e, r, nil
		}
	}
	return e, ledger.Replica{}, &api.Error{Code: api.NotFound, Message: fmt.Sprintf("experiment %q has no replica %q", e.Name, name),
		Next: "`coordinator get replicas " + e.Name + "` lists them"}
}

func (c *call) listShards() (any, error) {
	e, err := c.experimentOfPath()
	if err != nil {
		return nil, err
	}
	shards, err := c.work.Shards(e)
	if err != nil {
		return nil, err
	}
	for i := range shards {
		shards[i].Meta = api.Kind("Shard")
		if n := int(shards[i].Shard); n < len(e.Holders) {
			shards[i].Replica = e.Holders[n]
		}
	}
	return list(c, "Shard", shards), nil
}

func (c *call) getBuffer() (any, error) {
	e, err := c.experimentOfPath()
	if err != nil {
		return nil, err
	}
	buffer, err := c.work.Buffer(c.r.Context(), e)
	buffer.Meta = api.Kind("Buffer")
	return result(buffer, err)
}

// result returns the value, or only the error if there is one.
func result(v any, err error) (any, error) {
	if err != nil {
		return nil, err
	}
	return v, nil
}

func (c *call) listEvents() (any, error) {
	e, err := c.experimentOfPath()
	if err != nil {
		return nil, err
	}
	var out []api.Event
	for _, event := range e.Events {
		out = append(out, eventOf(e.Name, event))
	}
	return list(c, api.KindEvent, out), nil
}

// final reports whether an experiment has ended for good or was deleted.
func (c *call) final(id ledger.ID) bool {
	var over bool
	_, _, err := c.node.View(c.r.Context(), consensus.Stale, func(st *ledger.State) {
		e, found := st.ByID(id)
		over = !found || e.Phase.Final()
	})
	return err == nil && over
}
