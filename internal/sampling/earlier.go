package sampling

import (
	"bytes"
	"context"
	"encoding/gob"
	"encoding/json"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has what only the checkpoints of earlier versions need.
//
// Most of it resumes a ladder on the device whose reference came from the pilot of another version. A checkpoint does not have that reference,
// so its hot rungs and its statistics for log Z cannot continue. Its samples do not depend on the reference: they stay, and new ladders with
// the same settings draw the rest.

const (
	// carriedIdentity stands for the identity of a state that has only samples, and suits any reference.
	carriedIdentity = "carried samples"
	// minScansAfterCarrying are measured for the verdict, however few samples are left to draw.
	minScansAfterCarrying = 2500
)

// carrySamples reduces the next state to its samples, if it is that of a ladder with a pilot that this version lacks. The identity of such a
// state covers draws of the lost reference, so only its seed, its chains and its dimension are compared.
func (c *Checkpoint) carrySamples(o SampleOptions, dim int) (err error) {
	stored, ok := readLadderState(c.peek())
	if !ok || stored.Pilot >= posterior.FirstPilotVersion && stored.Pilot <= posterior.PilotVersion {
		return nil
	}
	meta, rows, err := chainsOf(stored.Sampler)
	if err != nil || meta.Seed != o.Seed || meta.Chains != o.Tempering.Chains || meta.Dim != dim {
		return nil // newLadderSaver reports that it belongs to another sampling
	}
	if stored.Measuring && stored.Scans%o.Gap == 0 { // a state lacks the draw of its own scan
		stored.X = append(stored.X, rows[len(rows)-meta.Chains*dim:]...)
	}
	carried := ladderState{Identity: carriedIdentity, X: stored.X, Carried: stored.Carried + stored.Scans, Shards: max(1, stored.Shards), OwnSteps: true}
	c.states[c.used], err = carried.encode()
	return err
}

// chainsOf returns the description of the cut in a state of [engine.Sampler.Save], and its chains [rungs·chains·dim].
func chainsOf(state []byte) (meta cuts.Meta, rows []float32, err error) {
	var cut struct {
		Files map[string][]byte
		Meta  []byte
	}
	if err := gob.NewDecoder(bytes.NewReader(state)).Decode(&cut); err != nil {
		return meta, nil, err
	}
	if err := json.Unmarshal(cut.Meta, &meta); err != nil {
		return meta, nil, err
	}
	tensors, _, err := checkpoint.DecodeSafetensors(bytes.NewReader(cut.Files["chains"]), int64(len(cut.Files["chains"])))
	if err == nil {
		rows, err = cuts.ReadStates(tensors, "live", meta.Space, meta.Rungs*meta.Chains, meta.Dim)
	}
	return meta, rows, err
}

// takeCarried begins the samples with those that a checkpoint has carried, and shortens the measured round by their scans.
func (t *temperer) takeCarried() {
	from := t.saver.stored
	if from.Carried == 0 {
		return
	}
	t.out.X = from.X[:min(len(from.X), t.Samples*t.sampler.Dim())]
	t.Scans = max(t.Scans-from.Carried, min(t.Scans, minScansAfterCarrying))
	t.Scans = max(t.Scans, t.scansAfter(1, len(t.out.X)/t.sampler.Dim(), t.cfg.Spec.Chains))
}

// noteCarried says in the measured round that it does not cover all samples.
func (t *temperer) noteCarried(r *tempering.Round) {
	if scans := t.saver.stored.Carried; scans > 0 {
		r.AddCheck(tempering.Advice{Code: "earlier_version", Level: "note",
			Problem: fmt.Sprintf("the first samples are from %d scans of an earlier version with another reference, and the verdict and log Z from the later scans", scans),
			Remedy:  "nothing, if the model is still the same; otherwise sample again without resuming"})
	}
}

// useEarlierSteps replaces the sampler if the job's checkpoint is of a version with other step sizes for a narrow reference, since the
// identity of a state covers the first scan.
func (t *temperer) useEarlierSteps(ctx context.Context) error {
	if stored, ok := readLadderState(jobOf(ctx).Checkpoint.peek()); !ok || stored.OwnSteps || t.continued != nil {
		return nil
	}
	t.cfg.UnboundedSteps = true
	return t.replaceSampler(ctx, t.cfg.Start, nil)
}

// pooledSteps reports whether the stored state is one of a version that adapted the step sizes of all shards together.
func (l *ladderSaver) pooledSteps() bool { return l.stored.Sampler != nil && !l.stored.OwnSteps }

// asStored returns the options with which the next sampling of a job continues. Up to commit 296dadf4 an energy in float32 of more than 256
// coordinates was sampled on the device by default, and its checkpoint continues there.
func (o SampleOptions) asStored(ctx context.Context, e models.Energy) SampleOptions {
	const formerLimit = 256
	c, p := jobOf(ctx).Checkpoint, o.automatic
	if c == nil || p == nil || e.Dim() <= formerLimit || !models.WrittenInFloat32(e) || p.Lower != nil || p.Upper != nil {
		return o
	}
	if c.used < len(c.states) && bytes.HasPrefix(c.states[c.used], []byte(ladderMagic)) {
		o.automatic = nil
	}
	return o
}
