package sampling

import (
	"bytes"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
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
}

// ladderSaver saves and resumes a call of Temper. The zero value does neither.
type ladderSaver struct {
	checkpoint *Checkpoint
	write      func([]byte) error
	identity   string
	// fixed says that adapting leaves the configuration of the sampler as it is. Otherwise a resumed call adapts again, to the same result.
	fixed   bool
	stored  ladderState
	unsaved *ladderState
	saved   time.Time
}

// newLadderSaver reads the state that the job has for a sampler, which must just have started.
func newLadderSaver(ctx context.Context, s *engine.Sampler, cfg engine.SamplerConfig, o TemperOptions) (*ladderSaver, error) {
	c := jobOf(ctx).Checkpoint
	data, write := c.next()
	if write == nil {
		return &ladderSaver{}, nil
	}
	digest, err := s.Digest() // of weights, seed, and the first states and energies
	if err != nil {
		return &ladderSaver{}, unlessDiverged(err)
	}
	l := &ladderSaver{checkpoint: c, write: write, saved: time.Now(), identity: fmt.Sprint(digest, o.AdaptScans, o.Settle, o.Tune)}
	l.fixed = !o.Tune && !learnsScales(cfg.Spec.Sampler) && newSiteRefit(cfg) == nil
	if data == nil {
		return l, nil
	}
	data, ok := bytes.CutPrefix(data, []byte(ladderMagic))
	if !ok || gob.NewDecoder(bytes.NewReader(data)).Decode(&l.stored) != nil || l.stored.Identity != l.identity {
		return nil, fmt.Errorf("%w: the checkpoint is of another model, seed, kernel, ladder, burn-in or backend, or only one of the runs has replicas", posterior.ErrCheckpoint)
	}
	return l, nil
}

// unlessDiverged drops the error that chains are not finite. They cannot be saved, and the verdict reports them.
func unlessDiverged(err error) error {
	if _, diverged := errors.AsType[*engine.NonFiniteError](err); diverged {
		return nil
	}
	return err
}

// resumeAdapting loads what adapting has reached, and returns the rounds that need not be made again.
func (l *ladderSaver) resumeAdapting(s *engine.Sampler) ([]*tempering.Round, error) {
	switch {
	case !l.fixed || l.stored.Sampler == nil:
		return nil, nil
	case l.stored.Measuring:
		return l.stored.Rounds, nil
	}
	return l.stored.Rounds, s.Load(l.stored.Sampler)
}

// adapted notes the end of a round that adapts.
func (l *ladderSaver) adapted(s *engine.Sampler, out *Tempering) error {
	if !l.fixed {
		return nil
	}
	if err := l.snapshot(s, ladderState{Rounds: out.Rounds}); err != nil || !l.due() {
		return err
	}
	return l.flush()
}

// measuring returns each with checkpoints. They have out as it was before the call, which a resumed round repeats.
func (l *ladderSaver) measuring(ctx context.Context, s *engine.Sampler, out *Tempering, last int, each func(engine.Standing) error) func(engine.Standing) error {
	if l.write == nil {
		return each
	}
	return func(at engine.Standing) error {
		state := ladderState{Measuring: true, Scans: at.Scans, Rounds: out.Rounds, Ended: out.Ended, X: out.X}
		result := each(at)
		ends := errors.Is(result, engine.ErrEnough) || at.Scans >= last
		wanted := l.checkpoint.Optional == nil || l.checkpoint.written || ctx.Err() != nil
		if l.due() || ends && wanted {
			if err := errors.Join(l.snapshot(s, state), l.flush()); err != nil {
				return err
			}
		}
		return result
	}
}

func (l *ladderSaver) due() bool { return time.Since(l.saved) > l.checkpoint.interval() }

func (l *ladderSaver) snapshot(s *engine.Sampler, state ladderState) (err error) {
	state.Identity = l.identity
	if state.Sampler, err = s.Save(); err != nil {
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
	data := bytes.NewBufferString(ladderMagic)
	if err := gob.NewEncoder(data).Encode(state); err != nil {
		return err
	}
	return l.write(data.Bytes())
}

// scansAfter returns Scans for a round that resumes at a scan with so many samples. The stored round may have gone beyond its samples, and more
// of them then need later scans.
func (o TemperOptions) scansAfter(scan, samples, ladders int) int {
	gap := max(1, o.Gap)
	if samples >= o.Samples || o.Scans/gap*ladders < o.Samples { // the latter is a limit of the user's
		return o.Scans
	}
	draws := (o.Samples - samples + ladders - 1) / ladders
	return max(o.Scans, ((scan-1)/gap+draws)*gap)
}
