package server

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func (c *call) listCuts() (any, error) {
	e, err := c.experimentOfPath()
	if err != nil {
		return nil, err
	}
	out := listKept(&e) // first, since clients take the end of the list for the last cut
	for _, cut := range e.Cuts {
		out = append(out, cutOf(cut))
	}
	if e.Refused != nil {
		refused := cutOf(*e.Refused)
		refused.Refused = true
		out = append(out, refused)
	}
	return list(c, "Cut", out), nil
}

func (c *call) getCut() (any, error) {
	e, err := c.experimentOfPath()
	if err != nil {
		return nil, err
	}
	then, isResult, err := c.rollBackToPath(e)
	if err != nil {
		return nil, err
	}
	cut := then.Cuts[len(then.Cuts)-1]
	manifest, err := c.node.Blob(c.r.Context(), cut.Manifest)
	if err != nil {
		return nil, fmt.Errorf("manifest of the cut of step %d: %w", cut.Step, err)
	}
	out := cutOf(cut)
	if json.Valid(manifest) {
		out.Contents = manifest
	}
	out.Result = isResult
	out.Kept = slices.ContainsFunc(listKept(&e), func(k api.Cut) bool { return k.Index == cut.Index })
	out.Experiment = new(c.experiment(then))
	out.Experiment.YAML = string(then.Spec)
	if then.Phase == ledger.Completed { // A driver may be at work on the present one.
		facts := factsOf(then)
		out.Experiment.Step = cut.Step
		out.Experiment.StepsRedone = facts.Redone
		out.Experiment.Evaluation = facts.Evaluation
		out.Experiment.Summary = summarise(*out.Experiment, then.Spec, facts)
	}
	out.Changes, err = listChanges(&then)
	return result(out, err)
}

// rollBackToPath returns an experiment as it was when the cut that the path names was its last one, and whether that is an earlier result.
func (c *call) rollBackToPath(e ledger.Experiment) (then ledger.Experiment, isResult bool, err error) {
	for _, i := range findResults(&e) {
		if c.r.PathValue("step") == fmt.Sprint(e.Revisions[i].Result.Step) {
			return rollBack(e, i), true, nil
		}
	}
	cut, err := c.cut(e)
	if err != nil || len(e.Cuts) > 0 && cut.Step == e.Cuts[len(e.Cuts)-1].Step {
		return e, false, err
	}
	return rollBackTo(e, cut), false, nil
}

// cut returns the cut that the path names.
func (c *call) cut(e ledger.Experiment) (ledger.Cut, error) {
	step, err := c.step(e)
	if err != nil {
		return ledger.Cut{}, err
	}
	steps := listSteps(listKept(&e))
	for _, cut := range e.Cuts {
		if cut.Step == step {
			return cut, nil
		}
		steps = append(steps, cut.Step)
	}
	if cut := findUnfinished(&e); cut != nil && cut.Step == step {
		return *cut, nil
	}
	if steps == nil {
		return ledger.Cut{}, errNoCut(e)
	}
	return ledger.Cut{}, api.Errorf(api.NotFound, "experiment %q has no checkpoint of step %d, it keeps those of %s", e.Name, step, joinSteps(steps))
}

func listSteps(cuts []api.Cut) (steps []uint64) {
	for _, cut := range cuts {
		steps = append(steps, cut.Step)
	}
	return steps
}

// joinSteps returns steps in order, each once, with commas between them.
func joinSteps(steps []uint64) string {
	var texts []string
	for _, step := range slices.Compact(slices.Sorted(slices.Values(steps))) {
		texts = append(texts, fmt.Sprint(step))
	}
	return strings.Join(texts, ", ")
}

// deleteCut deletes what changes have kept of a step. The last cuts, from which the experiment continues, stay.
func (c *call) deleteCut() (any, error) {
	version, err := c.ifMatch()
	if err != nil {
		return nil, err
	}
	e, err := c.experimentOfPath()
	if err != nil {
		return nil, err
	}
	step, err := c.step(e)
	if err != nil {
		return nil, err
	}
	cmd := ledger.CutDelete{Version: version, Step: step}
	if err := c.checkLevel(fmt.Sprintf("checkpoint of step %d", step), cmd); err != nil {
		return nil, err
	}
	if steps := listSteps(listKept(&e)); !slices.Contains(steps, step) {
		return nil, api.Errorf(api.NotFound, "experiment %q keeps no checkpoint of step %d from before a change; only those can be deleted, and it has %s",
			e.Name, step, cmp.Or(joinSteps(steps), "none"))
	}
	c.deed.Details = map[string]any{"step": step}
	if _, err = c.apply(e.ID, cmd); err == nil {
		c.freeRoom()
	}
	return nil, c.outdated(err, e.ID, version)
}

func errNoCut(e ledger.Experiment) error {
	return api.Errorf(api.NotFound, "experiment %q has no checkpoint yet", e.Name)
}

// step returns the step of the cut that the path names.
func (c *call) step(e ledger.Experiment) (uint64, error) {
	text := c.r.PathValue("step")
	if text == "last" {
		if len(e.Cuts) == 0 {
			return 0, errNoCut(e)
		}
		return e.Cuts[len(e.Cuts)-1].Step, nil
	}
	step, err := strconv.ParseUint(text, 10, 63)
	if err != nil {
		return 0, api.Errorf(api.Invalid, "checkpoint %q, want a step or last", text)
	}
	return step, nil
}

// toChange reads a request into in, and returns the experiment that it changes, with the version that the client has seen.
func (c *call) toChange(in any) (e ledger.Experiment, version uint64, err error) {
	if err = decode(c.w, c.r, in); err != nil {
		return e, 0, err
	}
	if version, err = c.ifMatch(); err != nil {
		return e, 0, err
	}
	e, err = c.experimentOfPath()
	return e, version, err
}

// replaceCut makes an earlier cut the last one, or replaces the last one by an uploaded cut. A refused request changes nothing.
func (c *call) replaceCut() (any, error) {
	var in api.ReplaceCut
	e, version, err := c.toChange(&in)
	if err != nil {
		return nil, err
	}
	defer c.node.Blobs().Hold()()
	cmd, err := c.replacement(e, in)
	if err != nil {
		return nil, err
	}
	cmd.Version = version
	if _, err := c.apply(e.ID, cmd); err != nil {
		err = c.outdated(err, e.ID, version)
		switch conflict := errors.Is(err, ledger.ErrConflict); {
		case conflict && (e.Phase == ledger.Completed || e.Phase == ledger.Cancelled || e.Phase == ledger.Failed):
			err = &api.Error{Code: api.Conflict, Message: fmt.Sprintf("experiment %q is %s, and cannot continue from a checkpoint", e.Name, e.Phase), Next: "`coordinator export " + e.Name + "` has its last one"}
		case conflict:
			err = &api.Error{Code: api.Conflict, Message: err.Error(), Next: "coordinator pause " + e.Name}
		}
		return nil, err
	}
	if e, err = c.experimentOfPath(); err != nil {
		return nil, err
	}
	cut, err := c.cut(e)
	return result(cutOf(cut), err)
}

// replacement returns the ledger command for a request.
func (c *call) replacement(e ledger.Experiment, in api.ReplaceCut) (cmd ledger.CutReplace, err error) {
	if cmd.Step, err = c.step(e); err != nil {
		return cmd, err
	}
	cmd.Conservation = ledger.Conservation(in.Conservation)
	if in.Manifest != "" {
		cmd.Manifest, cmd.Parts, err = c.uploaded(in.Manifest, in.Parts, cmd.Step)
	} else if len(in.Parts) > 0 {
		err = api.Errorf(api.Invalid, "%d parts without a manifest", len(in.Parts))
	}
	return cmd, err
}

// uploaded checks that the blobs of an uploaded cut are stored here, and returns them. The caller must protect them from garbage collection
// until a ledger entry names them.
func (c *call) uploaded(manifestDigest string, in []api.Part, step uint64) (manifest ledger.Digest, parts []ledger.Part, err error) {
	if manifest, err = blobs.ParseDigest(manifestDigest); err != nil {
		return manifest, nil, api.Errorf(api.Invalid, "manifest: %v", err)
	}
	if parts, err = partsOf(in); err != nil {
		return manifest, nil, err
	}
	slices.SortFunc(parts, func(a, b ledger.Part) int { return cmp.Compare(a.Name, b.Name) })
	for _, digest := range append([]ledger.Digest{manifest}, digestsOf(parts)...) {
		if err := c.mustHave(digest); err != nil {
			return manifest, nil, err
		}
	}
	data, err := c.node.Blob(c.r.Context(), manifest)
	if err != nil {
		return manifest, nil, err
	}
	var says struct{ Step *uint64 }
	if err := json.Unmarshal(data, &says); err != nil || says.Step == nil || *says.Step != step {
		return manifest, nil, api.Errorf(api.Invalid, "manifest %.12s is not of a cut of step %d", manifestDigest, step)
	}
	return manifest, parts, nil
}

func digestsOf(parts []ledger.Part) []ledger.Digest {
	out := make([]ledger.Digest, len(parts))
	for i, p := range parts {
		out[i] = p.Digest
	}
	return out
}

func (c *call) getLadder() (any, error) {
	e, err := c.experimentOfPath()
	if err != nil {
		return nil, err
	}
	ladder, err := c.work.Ladder(c.r.Context(), e)
	ladder.Meta = api.Kind("Ladder")
	for i := range ladder.Rungs {
		ladder.Rungs[i].Meta = api.Kind("Rung")
	}
	return result(ladder, err)
}

// putLadder replaces an experiment by one that differs only in its ladder, and its last cut by the same on the new ladder.
func (c *call) putLadder() (any, error) {
	var in api.PutLadder
	e, version, err := c.toChange(&in)
	if err != nil {
		return nil, err
	}
	defer c.node.Blobs().Hold()()
	respec, err := c.respec(e, in)
	if err != nil {
		return nil, err
	}
	respec.Version = version
	if _, err := c.apply(e.ID, respec); err != nil {
		return nil, c.outdated(err, e.ID, version)
	}
	if e, err = c.experimentOfPath(); err != nil {
		return nil, err
	}
	return c.whole(e), nil
}

// respec returns the ledger command for a new ladder. The ledger checks that the experiment is paused.
func (c *call) respec(e ledger.Experiment, in api.PutLadder) (cmd ledger.ExpRespec, err error) {
	if len(e.Cuts) == 0 {
		return cmd, &api.Error{Code: api.Conflict, Message: fmt.Sprintf("experiment %q has no checkpoint yet", e.Name), Next: "submit it with the other ladder"}
	}
	is, err := c.check([]byte(in.YAML), e.Dir)
	if err != nil {
		return cmd, api.Errorf(api.Invalid, "%v", err)
	}
	was, err := c.check(e.Spec, e.Dir)
	if err != nil {
		return cmd, fmt.Errorf("experiment %q as it is: %w", e.Name, err)
	}
	if !bytes.Equal(was.Rest, is.Rest) {
		return cmd, api.Errorf(api.Invalid, "yaml: more than the ladder of experiment %q differs: change only tempering.rungs, betas and ladder", e.Name)
	}
	step := e.Cuts[len(e.Cuts)-1].Step
	manifest, parts, err := c.uploaded(in.Manifest, in.Parts, step)
	if err != nil {
		return cmd, err
	}
	return ledger.ExpRespec{Spec: is.YAML, Shards: is.Shards, Step: step, Manifest: manifest, Parts: parts, Conservation: ledger.Conservation(in.Conservation)}, nil
}
