package sampling

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"

	"github.com/fxamacker/cbor/v2"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file lets a sampling continue the ladders of an earlier one, which have adapted, have reached their distribution, and have a verdict.

// LaddersFile, in the folder of a run, has the [Ladders] of its evaluation.
const LaddersFile = "ladders.cbor"

// maxKeptNumbers bounds the states of ladders that are kept.
const maxKeptNumbers = 1 << 24

// Ladders are those of a call of [Temper] at the end of its measured round. Files have them in CBOR, so a field must keep its name.
type Ladders struct {
	Identity [sha256.Size]byte // see ladderIdentity
	Adapted  engine.Adapted
	States   []byte           // of all rungs, [K·B·dim] in float32, or one byte for each site
	Round    *tempering.Round // the measured one, without its times
}

// ladderIdentity is the hash of the weights, the kernel and the kind of ladder, before any adaptation. It covers Go's names of the
// fields of samplers.Config, so these stay, and a new one needs `json:",omitzero"`.
func ladderIdentity(cfg engine.SamplerConfig, theta []float32) (sum [sha256.Size]byte, err error) {
	sp, t := cfg.Spec, cfg.Tempering
	settings, err := json.Marshal([]any{networkName(sp.Network), sp.Sampler, sp.Rungs, sp.Chains, t.Path, t.Reference, cfg.StepsBefore})
	return sha256.Sum256(append(settings, engine.Bytes(theta)...)), err
}

// KeepingLadders returns options with which the result of [Temper] has its [Ladders], unless they are very large or cannot be continued.
func KeepingLadders(o TemperOptions) TemperOptions {
	o.keepsLadders = true
	return o
}

// keepLadders takes the ladders after the measured round. first is the configuration with which the call began.
func (t *temperer) keepLadders(first engine.SamplerConfig) (err error) {
	sp := t.cfg.Spec
	if !t.keepsLadders || t.refit != nil || t.slices || t.out.Ended == "interrupted" || sp.Rungs*sp.Chains*t.sampler.Dim() > maxKeptNumbers {
		return nil
	}
	states, err := t.sampler.Chains()
	if err != nil || FirstNonFinite(states, t.sampler.Dim()) != nil {
		return err
	}
	l := &Ladders{Adapted: t.sampler.Adapted(), States: engine.Bytes(states)}
	if sp.Space.Discrete() {
		if l.States, err = sp.Space.Compact(states); err != nil {
			return err
		}
	}
	l.Identity, err = ladderIdentity(first, t.theta)
	t.out.ladders = l
	return err
}

// WriteLadders stores the ladders of a tempering in a folder. If it is nil or has none, earlier ones are removed.
func WriteLadders(dir string, t *Tempering) error {
	path := filepath.Join(dir, LaddersFile)
	if t == nil || t.ladders == nil {
		if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}
	l, round := *t.ladders, *ShiftLogZ(t.Final(), -t.LogZOffset)
	round.Seconds, round.SwapP50, round.SwapP99 = 0, 0, 0 // equal runs get equal files
	l.Round = &round
	mode, err := cbor.EncOptions{Sort: cbor.SortCanonical}.EncMode()
	if err != nil {
		return err
	}
	content, err := mode.Marshal(l)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return files.WriteAtomic(path, content, 0o666)
}

// ReadLadders returns the ladders in a folder; nil if it has none.
func ReadLadders(dir string) (*Ladders, error) {
	path := filepath.Join(dir, LaddersFile)
	content, err := files.ReadWhole(path, files.AnySize)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	l := &Ladders{}
	if err := Decode(content, l); err != nil || l.Round == nil || len(l.Adapted.Betas) < 2 {
		return nil, fmt.Errorf("%s: it is damaged: delete it, and samplings begin with new ladders", path)
	}
	return l, nil
}

// Continue reports whether a call of [Temper] can continue the ladders: they must be those of its distribution, and the checkpoint of its
// job must not have a sampling that began with new ones. l may be nil.
func (l *Ladders) Continue(ctx context.Context, cfg engine.SamplerConfig, theta []float32) bool {
	if l == nil {
		return false
	}
	if stored, resumes := readLadderState(jobOf(ctx).Checkpoint.peek()); resumes && !stored.Continued {
		return false
	}
	identity, err := ladderIdentity(cfg, theta)
	return err == nil && identity == l.Identity
}

// Continued returns options that continue ladders instead of adapting new ones. With inherits, their round stays the final one of the
// result unless the new one is as long: it is of the same chains, and a few more scans say little about whether these mix.
func Continued(o TemperOptions, l *Ladders, inherits bool) TemperOptions {
	o.AdaptScans, o.Tune, o.Settle = 0, false, l.settling()
	o.continued, o.inherits = l, inherits
	if inherits && l.Round.Scans > o.Scans && (l.Round.Mixes() || l.Round.Scans >= o.Beyond) {
		o.Beyond = 0
	}
	return o
}

// settling returns the scans after which the chains have forgotten the stored states, from which every seed begins: two autocorrelation
// times of their slowest statistic, within limits.
func (l *Ladders) settling() int {
	const times, maxScans = 2, 40
	ess := math.Inf(1)
	for _, v := range l.Round.ESS {
		ess = min(ess, v)
	}
	return int(max(Gap, min(maxScans, math.Ceil(times*float64(l.Round.Scans*l.Round.Ladders)/ess))))
}

// start returns the states of the ladders, [K·B·dim], and gives a configuration their rungs.
func (l *Ladders) start(cfg *engine.SamplerConfig, o TemperOptions) (states []float32, err error) {
	rungs, space := len(l.Adapted.Betas), cfg.Spec.Space
	o.keepRows(cfg, rungs)
	cfg.Spec.Rungs, cfg.Tempering.Rungs, cfg.Tempering.Betas, cfg.Start = rungs, rungs, nil, l.Adapted
	if !space.Discrete() {
		states, err = engine.Numbers[float32](l.States)
	} else if err = space.Check(l.States); err == nil {
		states = make([]float32, len(l.States)/space.Sites*space.Dim())
		space.Expand(l.States, states)
	}
	if want := rungs * cfg.Spec.Chains * cfg.Spec.Network.Dim(); err != nil || len(states) != want {
		return nil, fmt.Errorf("%s: %d bytes of states, want %d numbers: delete it, and samplings begin with new ladders", LaddersFile, len(l.States), want)
	}
	return states, nil
}

// concludeContinued adds the measured round of continued ladders to the results, and their earlier one if that says more.
func (t *temperer) concludeContinued(r *tempering.Round) {
	earlier := *t.continued.Round
	if !t.inherits || r.Scans >= earlier.Scans || t.out.Ended == "interrupted" {
		r.Elsewhere = earlier.Elsewhere
		t.addRound(r)
		return
	}
	r.Number, r.Index, r.Histograms = 1, nil, nil // its own verdict would only be that it is too short
	t.out.Rounds = append(t.out.Rounds, r)
	// A short evaluation may end before its step sizes have reached their target. That costs the samples nothing if its chains have mixed.
	lenient := earlier
	lenient.TargetAccept = 0
	if earlier.Mixes() && len(lenient.Advice()) < len(earlier.Advice()) {
		earlier = lenient
	}
	t.addRound(&earlier)
}
