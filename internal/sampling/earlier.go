package sampling

import (
	"bytes"
	"context"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"slices"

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
	c.states[c.used], err = stored.keepSamples(meta, rows, o.Gap).encode()
	return err
}

// keepSamples returns a state that has only the samples, which are gap scans apart. meta and rows are the results of [chainsOf].
func (s ladderState) keepSamples(meta cuts.Meta, rows []float32, gap int) ladderState {
	if s.Measuring && s.Scans%gap == 0 { // a state lacks the draw of its own scan
		s.X = append(s.X, rows[len(rows)-meta.Chains*meta.Dim:]...)
	}
	return ladderState{Identity: carriedIdentity, X: s.X, Carried: s.Carried + s.Scans, Shards: max(1, s.Shards), OwnSteps: true}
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
			Problem: fmt.Sprintf("the first samples are from %d scans of an earlier version with other ladders, and the verdict and log Z from the later scans", scans),
			Remedy:  "nothing, if the model is still the same; otherwise sample again without resuming"})
	}
}

// convertIdentity gives a state today's identity if it is of the same sampling under the earlier rules for step sizes. These show in the
// identity, since that covers the first scan.
func (t *temperer) convertIdentity(ctx context.Context, stored *ladderState, identity string) error {
	if stored.OwnSteps || stored.Identity == identity || t.continued != nil {
		return nil
	}
	digest, err := t.sampler.EarlierDigest(ctx, t.theta)
	if err == nil && stored.Identity == t.identify(digest) {
		stored.Identity = identity
	}
	return err
}

// carryIfAdaptedOtherwise reduces a state with the earlier rules for step sizes to its samples, if its rounds had to be repeated and today's
// rules have led to other ladders.
func (t *temperer) carryIfAdaptedOtherwise() error {
	stored := &t.saver.stored
	isSame := func(a, b *tempering.Round) bool {
		return slices.Equal(a.Betas, b.Betas) && slices.Equal(a.StepSizes, b.StepSizes)
	}
	if stored.OwnSteps || !stored.Measuring || slices.EqualFunc(stored.Rounds, t.out.Rounds, isSame) {
		return nil
	}
	meta, rows, err := chainsOf(stored.Sampler)
	if err == nil {
		*stored = stored.keepSamples(meta, rows, t.gapAt(stored.Scans, meta.Chains))
	}
	return err
}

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
