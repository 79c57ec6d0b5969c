package sampling

import (
	"bytes"
	"cmp"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

const ladderMagic = "kelvin ladder checkpoint 1\n"

// ladderState is what a [Checkpoint] has of a call of [Temper], after ladderMagic and in the format of package gob.
type ladderState struct {
	Identity  string
	Measuring bool // else it is between two rounds that adapt
	Rounds    []*tempering.Round
	Scans     int // that are measured
	Ended     string
	X         []float32
	Sampler   []byte

	// The following are zero in checkpoints of earlier versions.
	Shards, Rungs int
	Start         engine.Adapted       // of the configuration, which changes with the rungs
	Elsewhere     *tempering.Elsewhere // what the comparison has found after so many Scans; nil before its end
	Continued     bool                 // see [Continued]
	OwnSteps      bool                 // its step sizes follow today's rules, see earlier.go
	Pilot         int                  // the [posterior.PilotVersion] with which it began
	Carried       int                  // measured scans of other ladders, whose draws begin X; see [Checkpoint.carrySamples]
}

// readLadderState decodes a state; ok is false if data are none.
func readLadderState(data []byte) (state ladderState, ok bool) {
	data, ok = bytes.CutPrefix(data, []byte(ladderMagic))
	return state, ok && gob.NewDecoder(bytes.NewReader(data)).Decode(&state) == nil
}

// encode is the inverse of readLadderState.
func (s ladderState) encode() ([]byte, error) {
	data := bytes.NewBufferString(ladderMagic)
	err := gob.NewEncoder(data).Encode(s)
	return data.Bytes(), err
}

// scans returns the number of scans that have led to the state, apart from those that only let the chains settle.
func (s ladderState) scans() int {
	n := s.Scans + s.Carried
	for _, r := range s.Rounds {
		n += r.Scans
	}
	if s.Elsewhere != nil {
		n += s.Elsewhere.Scans
	}
	return n
}

// ladderSaver saves and resumes a call of Temper. The zero value does neither.
type ladderSaver struct {
	checkpoint *Checkpoint
	write      func(state []byte, scans int) error
	identity   string
	// fixed says that adapting changes no more of the sampler's configuration than its rungs. Otherwise a resumed call adapts again, to the
	// same result.
	fixed     bool
	continued bool
	stored    ladderState
	unsaved   *ladderState
	last      *ladderState // that was written
	saved     time.Time
}

// newLadderSaver reads the state that the job has for the sampler, which must just have started.
func (t *temperer) newLadderSaver(ctx context.Context) (*ladderSaver, error) {
	c, s, cfg, o := jobOf(ctx).Checkpoint, t.sampler, t.cfg, t.TemperOptions
	data, write := c.nextCounted()
	if write == nil {
		return &ladderSaver{}, nil
	}
	digest, err := s.Digest() // of weights, seed, and the first states and energies
	if err != nil {
		return &ladderSaver{}, unlessDiverged(err)
	}
	l := &ladderSaver{checkpoint: c, write: write, saved: time.Now(), identity: o.identify(digest), continued: o.continued != nil}
	l.fixed = !o.slices && !LearnsScales(cfg.Spec.Sampler) && newSiteRefit(cfg) == nil
	if data == nil {
		return l, nil
	}
	stored, ok := readLadderState(data)
	if ok {
		if err := t.convertIdentity(ctx, &stored, l.identity); err != nil {
			return nil, err
		}
	}
	switch {
	case ok && (stored.Identity == l.identity || stored.Identity == carriedIdentity):
		l.stored = stored
	case c.Optional == nil:
		return nil, fmt.Errorf("%w: the checkpoint is of another model, seed, kernel, ladder, burn-in or backend, or only one of the runs has replicas", posterior.ErrCheckpoint)
	}
	return l, nil
}

// identify returns the identity of the states of a sampler that had a digest after its start.
func (o TemperOptions) identify(digest string) string {
	return fmt.Sprint(digest, o.AdaptScans, o.Settle, o.Tune)
}

// unlessDiverged drops the error that chains are not finite. They cannot be saved, and the verdict reports them.
func unlessDiverged(err error) error {
	if _, diverged := errors.AsType[*engine.NonFiniteError](err); diverged {
		return nil
	}
	return err
}

// resume opens the job's checkpoint, and loads what adapting has reached. If that has changed the rungs, it replaces the sampler.
func (t *temperer) resume(ctx context.Context) error {
	saver, err := t.newLadderSaver(ctx)
	if err != nil {
		return err
	}
	t.saver = saver
	from, cfg := saver.stored, &t.cfg
	if !saver.fixed || from.Sampler == nil || t.Tune && from.Rungs == 0 {
		return nil
	}
	t.restored = from.Rounds
	if from.Rungs != 0 && !slices.Equal(from.Start.Betas, cfg.Start.Betas) {
		cfg.Spec.Rungs, cfg.Tempering.Rungs, cfg.Tempering.Betas = from.Rungs, from.Rungs, nil
		cfg.Start, cfg.Shards = from.Start, from.Shards
		err = t.replaceSampler(ctx, cfg.Start, nil)
	}
	if err != nil || from.Measuring {
		return err
	}
	return t.sampler.Load(from.Sampler)
}

// adapted notes the state before a round that adapts, or after the last one.
func (l *ladderSaver) adapted(s *engine.Sampler, cfg engine.SamplerConfig, out *Tempering) error {
	if !l.fixed || len(out.Rounds) <= len(l.stored.Rounds) {
		return nil
	}
	if err := l.snapshot(s, cfg, ladderState{Rounds: out.Rounds}); err != nil || !l.due() {
		return err
	}
	return l.flush()
}

// measuring returns each with checkpoints. They have out as it was before the call, which a resumed round repeats.
func (l *ladderSaver) measuring(ctx context.Context, s *engine.Sampler, cfg engine.SamplerConfig, out *Tempering, last int, each func(engine.Standing) error) func(engine.Standing) error {
	if l.write == nil {
		return each
	}
	return func(at engine.Standing) error {
		state := ladderState{Measuring: true, Scans: at.Scans, Rounds: out.Rounds, Ended: out.Ended, X: out.X}
		result := each(at)
		ends := errors.Is(result, engine.ErrEnough) || at.Scans >= last
		wanted := l.checkpoint.Optional == nil || l.checkpoint.written || ctx.Err() != nil
		if at.Scans == l.stored.Scans {
			state.Elsewhere = l.stored.Elsewhere
		}
		if l.due() || ends && wanted {
			if err := errors.Join(l.snapshot(s, cfg, state), l.flush()); err != nil {
				return err
			}
		}
		return result
	}
}

func (l *ladderSaver) due() bool { return time.Since(l.saved) > l.checkpoint.interval() }

func (l *ladderSaver) snapshot(s *engine.Sampler, cfg engine.SamplerConfig, state ladderState) (err error) {
	state.Identity, state.Shards, state.Rungs, state.Start = l.identity, max(1, cfg.Shards), cfg.Spec.Rungs, cfg.Start
	state.OwnSteps, state.Continued = true, l.continued
	state.Pilot, state.Carried = cmp.Or(l.stored.Pilot, posterior.PilotVersion), l.stored.Carried
	if !state.Measuring {
		state.X = l.stored.X
	}
	if state.Sampler, err = s.Save(); err != nil { // the identity has the digest of the parameters
		return unlessDiverged(err)
	}
	l.unsaved = &state
	return nil
}

// flush writes the last snapshot, if there is a new one.
func (l *ladderSaver) flush() error {
	state := l.unsaved
	l.unsaved = nil
	defer func() { l.saved = time.Now() }() // after the write, which may take longer than the interval
	if state == nil {
		return nil
	}
	data, err := state.encode()
	if err != nil {
		return err
	}
	l.last = state
	return l.write(data, state.scans())
}

// scansAfter returns Scans for a round that resumes at a scan with so many samples. The stored round may have gone beyond its samples, and more
// of them then need later scans.
func (o TemperOptions) scansAfter(scan, samples, ladders int) int {
	gap := max(1, o.Gap)
	if o.thinned || samples >= o.Samples || o.Scans/gap*ladders < o.Samples { // the latter is a limit of the user's
		return o.Scans
	}
	draws := (o.Samples - samples + ladders - 1) / ladders
	return max(o.Scans, ((scan-1)/gap+draws)*gap)
}

// compare returns the result of the comparison after a measured round. It is stored, so that a job that resumes in a later ladder need not
// repeat it.
func (l *ladderSaver) compare(r *tempering.Round, compare func() (*tempering.Elsewhere, error)) (found *tempering.Elsewhere, err error) {
	if found = l.stored.Elsewhere; found == nil || l.stored.Scans != r.Scans {
		found, err = compare()
	}
	if err != nil || found == nil || l.last == nil || !l.last.Measuring || l.last.Scans != r.Scans {
		return found, err
	}
	l.unsaved = l.last
	l.unsaved.Elsewhere = found
	return found, l.flush()
}
