package model

import (
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// A Division says how a new run uses its replicas.
type Division struct {
	Replicas int // for [recipes.ChooseShards]
	Rungs    int // see [MeasureRungs]; 0 for the default
	Growth   experiment.Growth
	Groups   int  // that average their gradients, see [recipes.ChooseGroups]; 0 for none
	Delay    bool // their averaging.delay
}

// apply divides an experiment. It returns the note about the shards, and why there are no groups although d has some.
func (d Division) apply(cfg *experiment.Config, rows int, coupled string) (note, whyNoGroups string) {
	recipes.ChooseRungs(cfg, d.Rungs)
	if d.Growth != (experiment.Growth{}) {
		recipes.Grow(cfg, d.Growth)
	}
	note = recipes.ChooseShards(cfg, d.Replicas, rows, coupled)
	if d.Groups > 1 {
		whyNoGroups = recipes.ChooseGroups(cfg, d.Groups, 1)
		cfg.Averaging.Delay = cfg.Averaging.Delay || d.Delay && whyNoGroups == ""
	}
	return note, whyNoGroups
}

// sharding is what a model keeps of its division.
type sharding struct {
	undivided  *experiment.Config
	coupled    string // see [recipes.ChooseShards]
	note       string
	layoutNote runlog.Note
}

// Divided returns components with which a new model gets a division. That has to wait for the build: the number of rows, and a program's
// own network or rows, change what can be divided.
func Divided(o Own, d Division) Own {
	o.division = d
	return o
}

// OnReplicas is [Divided] into the shards for a number of replicas.
func OnReplicas(o Own, replicas int) Own { return Divided(o, Division{Replicas: replicas}) }

// ShardsNote says which shards were chosen for the model; "" if none were.
func ShardsNote(m *Model) string { return m.sharding.note }

// LayoutNote tells the user which layout was chosen for the model; it has no text if none was.
func LayoutNote(m *Model) runlog.Note { return m.sharding.layoutNote }

// SetLayoutNote sets the result of [LayoutNote].
func SetLayoutNote(m *Model, note runlog.Note) { m.sharding.layoutNote = note }

// Undivided returns the experiment of a model before its division. The caller must not change it.
func Undivided(m *Model) *experiment.Config { return m.sharding.undivided }

// chooseShards divides the experiment of a model whose rows have been read.
func (m *Model) chooseShards(cfg *experiment.Config, o Own) {
	recipes.ChooseRungs(cfg, o.division.Rungs) // All divisions have these.
	s := sharding{undivided: cfg.Clone()}
	if l, ok := o.Loss.(losses.Coupled); ok && l.Coupled() != "" {
		s.coupled = "loss." + l.Coupled()
	} else if o.Loss != nil && cfg.Loss.Chains() && !o.Loss.Needs(cfg.Train.Batch, m.Data.Dim).Weighted {
		s.coupled = "the loss takes no weights for a part of the batch"
	}
	s.note, _ = o.division.apply(cfg, m.TrainingRows(), s.coupled)
	m.sharding = s
}

// Redivide returns a copy of a model with another division, which can only be planned; nil if it cannot have the groups of d.
func Redivide(m *Model, d Division) *Model {
	out, rows := *m, m.TrainingRows()
	out.Config = m.sharding.undivided.Clone()
	if _, why := d.apply(out.Config, rows, m.sharding.coupled); why != "" {
		return nil
	}
	recipes.CompleteLength(out.Config, rows)
	out.Steps = out.Config.TotalSteps(rows)
	out.chains.Spec.Chains = out.Config.Tempering.Chains
	out.chains.Spec.Pool = max(out.Config.Tempering.Chains, out.Config.Buffer.Size)
	return &out
}

// WithShards returns a copy of an experiment with the shards that [OnReplicas] gives it, and the note about them, for commands that build
// no model. It reads the data only if the shards must divide the number of their rows.
func WithShards(cfg *experiment.Config, replicas int) (_ *experiment.Config, note string) {
	return WithDivision(cfg, Division{Replicas: replicas})
}

// WithDivision is [WithShards] for any division.
func WithDivision(cfg *experiment.Config, d Division) (_ *experiment.Config, note string) {
	rows := 0
	if d.Replicas > 1 && (cfg.Tempering.Chains == experiment.AllRows || cfg.Train.Batch == experiment.AllRows && !cfg.Loss.Chains()) {
		if data, _, err := datasets.Open(cfg.Data, cfg.Seed, cfg.Dir, datasets.View{Flat: true, FitNone: true}); err == nil { // perhaps only the replicas have them
			rows = data.N()
		}
	}
	cfg = cfg.Clone()
	note, _ = d.apply(cfg, rows, "")
	return cfg, note
}
