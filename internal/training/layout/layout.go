// Package layout chooses the rungs, the GPUs, the batch, the shards and the groups of a new training, for all commands. It compares the estimated times
// to the same fit: the step of package plan, times the steps that the batch needs. internal/training/DESIGN.md has the reasons.
//
//	choice, err := layout.choose(ctx, m, layout.Machines{Replicas: 64, Cards: 8})
//	m, err = model.BuildWith(cfg, model.Divided(own, choice.Division), nil)
package layout

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

const (
	// RungsCode is that of a note which only says how many rungs were chosen.
	RungsCode = "rungs"
	// UsualCards and UsualSpeed describe a machine of which nothing is known: its GPUs, and its link in bits a second.
	UsualCards = 8
	UsualSpeed = 25e9
	// minDoublingGain is the speed-up for which twice as many GPUs are worth taking.
	minDoublingGain = 1.2
	// safeMemory is the bytes that fit on a card of 16 GB. Larger needs must not rise above those of the usual batch on all cards.
	safeMemory = 12e9
)

// Machines describes where a job will train.
type Machines struct {
	Replicas    int     // that it may take; 0 is one for each shard
	MinReplicas int     // that it must take, if it can be divided so far
	Cards       int     // the GPUs that one process drives; 0 for CPUs
	Cores       int     // that all shards share, if they are on the CPU of this machine; 0 leaves backend.threads as it is
	Speed       float64 // of a machine's link in bits a second; 0 if it is not known
	// Allocated says that no other job could use the GPUs. The job then takes at least one machine, or all processes of one GPU each.
	Allocated bool
}

// Choice is the layout of a job, with the note that tells the user about it. That has no text if there was nothing to choose.
type Choice struct {
	Division model.Division
	Note     runlog.Note
}

// LimitReplicas lowers the replicas that a submission asks for to those that it takes, but not below those that it waits for.
func (c Choice) LimitReplicas(asked, least uint32) uint32 {
	return min(asked, max(least, uint32(c.Division.Replicas)))
}

func newNote(text string) runlog.Note { return runlog.Note{Code: "shards", Text: text} }

// IsOpen reports whether the layout of an experiment on some replicas depends on whether they have GPUs.
func IsOpen(cfg *experiment.Config, replicas int) bool {
	mayUseGPUs := cfg.Backend.Kind == backend.Auto || cfg.Backend.Kind == backend.CUDA
	_, factor := recipes.FindGrowth(cfg)
	return mayUseGPUs && (factor > 1 || recipes.ChooseShards(cfg.Clone(), replicas, 0, "") != "")
}

// choose returns the layout of a model that was built by [model.OnReplicas] for all replicas. On CPUs, and with given shards, it is that one.
func choose(ctx context.Context, m *model.Model, on Machines) (Choice, error) {
	asked := model.Division{Replicas: on.Replicas}
	if on.Cards == 0 || !IsOpen(model.Undivided(m), on.Replicas) {
		return Choice{asked, newNote(model.ShardsNote(m))}, nil
	}
	on.Speed = cmp.Or(on.Speed, UsualSpeed)
	all, err := listCandidates(ctx, m, on)
	if err != nil {
		return Choice{}, fmt.Errorf("choose the layout: %w", err)
	}
	mostCards := slices.MaxFunc(all, func(a, b candidate) int { return a.cards - b.cards }).cards
	leastCards := on.MinReplicas
	if on.Allocated && on.Cards == 1 {
		leastCards = mostCards
	} else if on.Allocated {
		leastCards = on.Cards
	}
	c := comparison{
		on: on, chosen: pickBest(all, min(leastCards, mostCards), mostCards), best: pickBest(all, 1, mostCards),
		smallest: pickBest(all, 1, all[0].cards), largest: pickBest(all, mostCards, mostCards),
	}
	note := c.describe()
	if mostCards < on.Replicas {
		note.Text += "; at most, " + model.ShardsNote(m)
	}
	return Choice{c.chosen.division, note}, nil
}

// pickBest returns the fastest candidate in a range of cards, where further cards must earn minDoublingGain.
func pickBest(all []candidate, leastCards, mostCards int) candidate {
	within := slices.DeleteFunc(slices.Clone(all), func(c candidate) bool { return c.cards < leastCards || c.cards > mostCards })
	cost := func(c candidate) float64 { return c.timeToFit * math.Pow(minDoublingGain, math.Log2(float64(c.cards))) }
	return slices.MinFunc(within, func(a, b candidate) int { return cmp.Compare(cost(a), cost(b)) })
}

// Build returns a new model with its layout. build makes it with a division, and is called again if the choice is not the first one.
// A model that is certain to be wrong is an error, see [model.RefuseWrongResult].
func Build(ctx context.Context, on Machines, build func(model.Division) (*model.Model, error)) (*model.Model, Choice, error) {
	asked := model.Division{Replicas: on.Replicas}
	m, err := build(asked)
	if err == nil {
		err = model.RefuseWrongResult(m)
	}
	if err != nil {
		return nil, Choice{}, err
	}
	var ofRungs string
	if asked.Rungs, ofRungs, err = model.MeasureRungs(ctx, m); err == nil && asked.Rungs > 0 {
		m, err = build(asked)
	}
	if err != nil {
		return nil, Choice{}, err
	}
	choice, err := choose(ctx, m, on)
	if choice = choice.withRungs(asked.Rungs, ofRungs); err == nil && choice.Division != asked {
		m, err = build(choice.Division)
	}
	if err == nil {
		model.SetLayoutNote(m, choice.Note)
	}
	if err == nil && on.Cards == 0 {
		err = ChooseThreads(ctx, m, on.Cores)
	}
	return m, choice, err
}

// Apply returns a copy of an experiment with its layout, for commands that give it to others. It builds the model only to measure its
// rungs, and for a choice among GPUs. If that fails, as when only the replicas have the data, the job gets a shard for each replica, and a warning.
func Apply(ctx context.Context, cfg *experiment.Config, on Machines) (*experiment.Config, Choice) {
	rungs, ofRungs := 0, ""
	if recipes.LeavesRungsOpen(cfg) {
		m, err := model.BuildWarm(cfg, model.OnReplicas(model.Own{}, on.Replicas), "")
		if err == nil {
			rungs, ofRungs, err = model.MeasureRungs(ctx, m)
		}
		if err != nil {
			ofRungs = fmt.Sprintf("the ladder keeps %d rungs, since the job cannot be tried here: %v", cfg.Tempering.Rungs, err)
		}
		cfg = cfg.Clone()
		recipes.ChooseRungs(cfg, rungs)
	}
	cfg, choice := divide(ctx, cfg, on)
	return cfg, choice.withRungs(rungs, ofRungs)
}

// withRungs returns the choice with the results of [model.MeasureRungs].
func (c Choice) withRungs(rungs int, note string) Choice {
	switch c.Division.Rungs = rungs; {
	case note == "":
	case c.Note.Text == "":
		c.Note = runlog.Note{Code: RungsCode, Text: note}
	default:
		c.Note.Text = note + "; " + c.Note.Text
	}
	return c
}

// divide is [Apply] for an experiment that has its rungs.
func divide(ctx context.Context, cfg *experiment.Config, on Machines) (*experiment.Config, Choice) {
	sharded, note := model.WithShards(cfg, on.Replicas)
	usual := Choice{model.Division{Replicas: on.Replicas}, newNote(note)}
	if on.Cards == 0 || !IsOpen(cfg, on.Replicas) {
		return sharded, usual
	}
	var choice Choice
	m, err := model.BuildWarm(cfg, model.OnReplicas(model.Own{}, on.Replicas), "")
	if err == nil {
		choice, err = choose(ctx, m, on)
	}
	if err != nil {
		usual.Note.Text = fmt.Sprintf("%s; this may be slow, since the job cannot be planned here: %v", cmp.Or(note, "the run keeps its batch"), err)
		usual.Note.Warning = true
		return sharded, usual
	}
	divided, _ := model.WithDivision(cfg, choice.Division)
	return divided, choice
}
