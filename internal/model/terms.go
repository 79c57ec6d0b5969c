package model

import (
	"errors"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/energy/terms"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// addTerms adds loss.terms to the loss of the training, and provides the labels if that loss asks for them. A model without rows is not
// trained, and needs neither.
func (m *Model) addTerms() error {
	if m.Data.N() == 0 {
		return nil
	}
	loss := &m.data.Loss
	if m.Config.Loss.Chains() {
		loss = &m.chains.Spec.Objective
	}
	if len(m.Config.Loss.Terms) > 0 {
		sum, err := m.sumOfTerms(*loss)
		if err != nil {
			return err
		}
		*loss = sum
		if err := m.addSource(sum); err != nil {
			return err
		}
	}
	if *loss == nil || !(*loss).Needs(m.Config.Train.Batch, m.Data.Dim).Labels {
		return nil
	}
	if m.chains.PositiveLabels == nil {
		m.chains.PositiveLabels = m.labelsOfBatch
	}
	return m.checkLabelsForLoss()
}

// sumOfTerms reads the terms, and adds them to a loss; nil is that of the section.
func (m *Model) sumOfTerms(loss losses.Loss) (sum *terms.Sum, err error) {
	cfg := m.Config
	if loss == nil {
		if loss, err = experiment.LossOfNetwork(cfg).Build(); err != nil {
			return nil, err
		}
	}
	rows, err := m.rowsOfShard()
	if err != nil {
		return nil, err
	}
	sum = &terms.Sum{Loss: loss, Conditional: m.Classes > 0}
	for i, c := range cfg.Loss.Terms {
		weighted := terms.Weighted{Name: c.Name}
		if weighted.Term, err = m.readTerm(c.Path, rows); err != nil {
			return nil, advice.Keyf(fmt.Sprintf("loss.terms[%d].path", i), "the term %s: %w", c.Name, err)
		}
		if c.Weight.Kind == "" {
			c.Weight = schedules.Constant(1)
		}
		if weighted.Weight, err = c.Weight.Build(); err != nil {
			return nil, advice.Keyf(fmt.Sprintf("loss.terms[%d].weight", i), "%w", err)
		}
		sum.Terms = append(sum.Terms, weighted)
	}
	return sum, nil
}

// rowsOfShard returns the number of rows on which a term is evaluated at once.
func (m *Model) rowsOfShard() (int, error) {
	cfg, shards := m.Config, m.Layout().PerGroup()
	switch {
	case cfg.Loss.Chains() && cfg.Tempering.GradientOn != "all":
		return cfg.Train.Batch, nil
	case cfg.Loss.Chains() && cfg.Train.Batch%shards != 0:
		return 0, advice.Keyf("tempering.gradient_on", "all divides train.batch: %d among %d shards, and loss.terms need equal parts: use cold, or a multiple of %d", cfg.Train.Batch, shards, shards)
	}
	return max(1, cfg.Train.Batch/shards), nil
}

// readTerm reads the file of a term, and checks that the training has its inputs.
func (m *Model) readTerm(path string, rows int) (*terms.Term, error) {
	cfg := m.Config
	content, err := cfg.ReadFile(path)
	if err != nil {
		return nil, err
	}
	classes := max(m.Classes, m.Data.Classes())
	if m.Classes > 0 && cfg.Loss.LabelDropout > 0 {
		classes++ // the null label
	}
	t, err := terms.Read(content, m.Network, m.fixed, classes, m.Contexts().Dim(), rows)
	switch {
	case err != nil:
		return nil, err
	case !t.ReadsNegatives():
		return t, nil
	case !cfg.Loss.Chains():
		return nil, fmt.Errorf("it takes negatives, and loss.kind: %s keeps no chains: use a kind that does, such as parallel_tempering_cd, or custom with chains: true", cfg.Loss.Kind)
	case m.chains.Spec.Weighted:
		return nil, errors.New("it takes negatives, and cannot weight them: use neither tempering.virtual_swaps nor buffer.reinit with a ladder")
	case cfg.Tempering.Chains != cfg.Train.Batch:
		return nil, fmt.Errorf("it takes as many negatives as rows, and tempering.chains is %d: want train.batch, %d", cfg.Tempering.Chains, cfg.Train.Batch)
	}
	return t, nil
}

// checkLabelsForLoss returns an error unless every training row has a class.
func (m *Model) checkLabelsForLoss() error {
	if len(m.Data.Labels) == 0 {
		return advice.Keyf("loss", "it takes the labels of the rows, and %s has none: give data.labels, or labels= in Python", m.Data.Name)
	}
	if err := m.Data.CheckLabels(); err != nil {
		return advice.Keyf("loss", "it takes the labels of the rows: %w", err)
	}
	return nil
}

// labelsOfBatch returns the labels of batch number n, [batch].
func (m *Model) labelsOfBatch(n int) []int32 {
	rows := m.batches.Indices(n)
	labels := make([]int32, len(rows))
	for i, row := range rows {
		labels[i] = int32(m.Data.Labels[row])
	}
	return labels
}
