package replica

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// member is the trainer of a group, with its part of the averaging.
type member struct {
	Member
	group  int
	mesh   *groupMesh
	side   *averaging.Group // nil if groups are not averaged
	params int              // number of the parameters that side averages
	round  roundMemory
}

// start starts a group with the given weights, or with those of the experiment.
func (w *worker) start(m *member, a *GroupAnswer, theta []float32) (err error) {
	switch {
	case theta != nil:
		err = m.StartAt(theta)
	case w.exp.Begin != nil:
		err = w.exp.Begin(m.Member)
	default:
		err = m.Start()
	}
	if err != nil {
		return err
	}
	a.Facts = m.facts()
	if w.inJob || !Rounds(w.exp.Averaging) {
		return nil
	}
	if theta, err = m.Weights(); err != nil {
		return err
	}
	m.params = len(theta)
	m.side, err = averaging.NewGroup(w.exp.Averaging, theta)
	return err
}

func (w *worker) restore(m *member, a *GroupAnswer, cut *checkpoint.Cut) error {
	if err := m.Restore(cut); err != nil {
		return err
	}
	w.step.Store(uint64(cut.Step))
	a.Facts = m.facts()
	if w.inJob || !Rounds(w.exp.Averaging) {
		return nil
	}
	theta, err := checkpoint.Values[float32](cut.Files[AveragingFile], "theta", -1)
	if err != nil {
		return fmt.Errorf("restore: %w", err)
	}
	var residual []float32
	for _, t := range cut.Files[AveragingFile] {
		if t.Name == "residual" {
			residual, _ = t.Data.([]float32)
		}
	}
	m.params = len(theta)
	if m.side, err = averaging.NewGroup(w.exp.Averaging, theta); err != nil {
		return err
	}
	return m.side.Restore(theta, residual)
}

// run makes the steps of a command. It returns the parameters of [Command.Thetas], also with an error.
func (w *worker) run(m *member, a *GroupAnswer, cmd Command) (thetas []byte, _ error) {
	began := runclock.Now()
	m.mesh.lastStep = cmd.To
	for m.Step() < cmd.To {
		start := runclock.Now()
		report, err := m.TrainStep()
		if w.timeline != nil {
			w.timeline.Add(m.group, spanCommand, "step", runclock.SystemTime(start), map[string]any{"step": m.Step()})
		}
		if errors.As(err, new(*engine.NonFiniteError)) { // the rows of a truncated file are NaN
			err = cmp.Or(w.verify(), err)
		}
		if err != nil {
			return thetas, err
		}
		if m.Lead() {
			a.Reports = append(a.Reports, report)
		}
		w.step.Store(uint64(m.Step()))
		took := runclock.Since(start)
		w.pace.Store(int64(took))
		w.status.made(m.Step(), took)
		if m.Step() < cmd.To && slices.Contains(cmd.Records, m.Step()) {
			m.record(a, runclock.Since(began))
		}
		if slices.Contains(cmd.Thetas, m.Step()) {
			theta, err := m.look(Theta, nil)
			if err != nil {
				return thetas, err
			}
			thetas = append(thetas, theta...)
		}
	}
	a.Facts = m.facts()
	if slices.Contains(cmd.Records, cmd.To) {
		m.resetPairs()
	}
	return thetas, nil
}

// record adds the facts of the current step to an answer, and starts the statistics of the next record.
func (m *member) record(a *GroupAnswer, after time.Duration) {
	if m.Lead() {
		facts := m.facts()
		if facts != nil {
			facts.Adapted.Reference, facts.Adapted.Scales = nil, nil
		}
		a.Recorded = append(a.Recorded, Recorded{m.Step(), facts, after})
	}
	m.resetPairs()
}

// resetPairs clears the statistics of the pairs, if there are chains.
func (m *member) resetPairs() {
	if c, ok := m.Member.(chained); ok {
		c.ResetPairs()
	}
}

// judge evaluates the model on the held-out rows, in the lead of group 0.
func (w *worker) judge(ctx context.Context, m *member) ([]byte, error) {
	if !m.Lead() || m.group != 0 {
		return nil, nil
	}
	var out Judgement
	if w.exp.Judge != nil {
		var err error
		out, err = w.exp.Judge(ctx, w.backend, m.Member)
		// If the generation has ended meanwhile, the leader must ask again, and not go on without the check.
		if err = cmp.Or(context.Cause(ctx), err); err != nil {
			return nil, err
		}
	}
	return Encode(out), nil
}

// surface returns the energies for a picture of the training, from the lead of group 0.
func (w *worker) surface(m *member) ([]byte, error) {
	if !m.Lead() || m.group != 0 {
		return nil, nil
	}
	if w.inJob {
		return w.exp.Job.Progress(m.Member)
	}
	if w.exp.Surface == nil {
		return []byte{}, nil
	}
	return w.exp.Surface(m.Member)
}

// look answers questions to group 0. Parameters and energies come from its lead. Chains are collected from all members, and for this every
// group must make the same calls.
func (m *member) look(op Op, brought []byte) ([]byte, error) {
	if op == Chains {
		c, ok := m.Member.(chained)
		if !ok {
			return nil, errors.New("chains: the loss keeps none")
		}
		x, err := c.TargetChains()
		if err != nil || !m.Lead() || m.group != 0 {
			return nil, err
		}
		return engine.Bytes(x), nil
	}
	if !m.Lead() || m.group != 0 {
		return nil, nil
	}
	switch op {
	case Theta:
		theta, err := m.Theta()
		return engine.Bytes(theta), err
	case Params:
		tensors, err := m.Params()
		if err != nil {
			return nil, err
		}
		return EncodeTensors(tensors)
	}
	x, err := Numbers[float32](brought)
	if err != nil {
		return nil, err
	}
	e, err := m.Energies(x)
	return engine.Bytes(e), err
}

// facts returns the state of the chains; nil without chains.
func (m *member) facts() *Facts {
	c, ok := m.Member.(chained)
	if !ok || !m.Lead() {
		return nil
	}
	out := &Facts{Stats: c.Stats(), TripRate: c.TripRate(), Exploration: c.Exploration(), Adapted: c.Adapted(), StepSizes: c.StepSizes()}
	if e, ok := c.(interface{ Explored() cuts.Explored }); ok {
		out.Explored = e.Explored()
	}
	return out
}
