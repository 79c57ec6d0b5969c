package model

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/internal/support/notice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file chooses the base of a conditional model (model.base: auto) by trials with the default MLP. They run on the backend in Go, so that
// every machine and every replica makes the same choice; internal/model/DESIGN.md has the reasons.

const (
	maxTrialSteps = 1500
	maxTrialDim   = 16 // beyond it a network alone needs far more rows than a mixture
	// A trial is given up after a third of its steps if it is so many nats behind the mixture.
	hopelessLag = 0.5
	// minTrialGain is the lead in nats that the Gaussian base needs, whose log Z(x) is harder to measure.
	minTrialGain = 0.01
)

var recentTrials fitonce.Memo[float64]

// chooseBase replaces model.base: auto by the base on which a network explains the validation rows of states better. A single column keeps
// the mixture, which can take any shape there.
func (m conditionalRecipe) chooseBase(states *datasets.Dataset) error {
	if m.model.Config.Model.Base != experiment.AutoBase || states.Dim == 1 || states.Dim > maxTrialDim || states.Validation == nil {
		m.setAutoBase(true)
		return nil
	}
	onGaussian, err := m.trialGain(states, "gaussian")
	onMixture := 0.0 // early stopping keeps at least the mixture
	if err == nil && onGaussian > minTrialGain {
		onMixture, err = m.trialGain(states, "mixture")
	}
	if err != nil {
		return err
	}
	lead := onGaussian - max(0, onMixture)
	m.setAutoBase(!(lead > minTrialGain))
	return nil
}

// trialGain trains the default MLP on a base, and returns by how many nats it explains the validation rows better than the mixture alone.
func (m conditionalRecipe) trialGain(states *datasets.Dataset, base string) (float64, error) {
	text := fmt.Sprintf("seed: %d\ndata: {dataset: two_moons, context: [%s]}\nmodel: {base: %s, transform: none}\ntrain: {steps: %d}\nbackend: {kind: go, threads: 1}\n",
		m.model.Config.Seed, datasets.OwnContext, base, max(1, min(m.model.Config.PlannedSteps(m.model.TrainingRows()), maxTrialSteps)))
	held := states.Validation
	return recentTrials.Of(slices.Concat(m.contexts.mixture.Numbers(), states.Rows, states.Context.Rows, held.Rows, held.Context.Rows), text, func() (float64, error) {
		notice.Say("trying a network on the base " + base)
		cfg, err := recipes.Parse("trial", []byte(text), nil)
		if err != nil {
			return 0, err
		}
		trial, err := build(cfg, Own{Data: states, mixture: m.contexts.mixture}, nil, nil, true)
		if err != nil {
			return 0, err
		}
		return trial.Contexts().bestGain(context.Background())
	})
}

// bestGain trains a conditional model with a mixture, and returns its best gain over that on the validation rows, in nats.
func (cx Contexts) bestGain(ctx context.Context) (best float64, err error) {
	const looks, maxRows = 3, 2000
	m := cx.model
	b, l, err := m.Open(ctx, backend.Options{})
	if err != nil {
		return 0, err
	}
	defer func() {
		l.Close()
		err = errors.Join(err, b.Close())
	}()
	if err := l.Start(); err != nil {
		return 0, err
	}
	solver, err := cx.NewSolver(b, Snapshot{})
	if err != nil {
		return 0, err
	}
	defer solver.Close()
	held := m.Data.Validation
	n := min(held.N(), maxRows)
	ranking := contexts.NewRanking(solver, held.Block(0, n), held.Context.Block(0, n), m.Config.Seed)
	best = -hopelessLag
	for look := 1; look <= looks && (look == 1 || best > -hopelessLag); look++ {
		for l.Step() < m.Steps*look/looks {
			if _, err := l.TrainStep(); err != nil {
				return best, nil // a training that diverges has lost the trial
			}
		}
		if solver.Weights, err = l.Theta(); err != nil {
			return 0, err
		}
		gains, err := ranking.Gains(ctx)
		if err != nil {
			return 0, err
		}
		if gain := stat.Mean(gains, nil); gain > best {
			best = gain
		}
	}
	return best, nil
}
