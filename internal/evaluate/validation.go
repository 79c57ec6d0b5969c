package evaluate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file measures a trained model on the rows by which models are chosen, so that the test rows choose nothing.

// Validation has metrics of the validation rows, in the units of the data. Each is nil unless the same metric of the test rows is reliable.
type Validation struct {
	Rows       int       `json:"rows"`
	NLL        *float64  `json:"nll,omitempty"`
	MixtureNLL *float64  `json:"mixture_nll,omitempty"` // see [Evaluation.MixtureNLL]; also if the model's is not reliable
	Batches    []float64 `json:"batches,omitempty"`     // the NLL of equal parts of the rows, in their order; nil unless all were measured so
	MMD2       *float64  `json:"mmd2,omitempty"`
	SlicedW2   *float64  `json:"sliced_w2,omitempty"`
}

// addValidation sets the checksum of the rows and the metrics of the validation rows. A failure leaves a note.
func (e Evaluator) addValidation(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, l engine.Learner) {
	if ev.Checksum = new(e.RowsSeen()); e.Test.N() == 0 || ev.Withheld != "" {
		return
	}
	rows, err := e.findValidationRows()
	if err == nil && rows != nil && rows.N() > 1 {
		m := *e.Model
		m.Test, ev.Validation = rows, &Validation{Rows: rows.N()}
		encoded := New(m.Encoded())
		ev.Validation.MixtureNLL, err = encoded.measureMixture(ev)
		err = errors.Join(err, encoded.validateLikelihood(ctx, b, w, ev, l), New(&m).validateSamples(ev))
	}
	if err != nil && ctx.Err() == nil {
		ev.Notes = append(ev.Notes, fmt.Sprintf("on the validation rows: %v", err))
	}
}

// findValidationRows returns the validation rows, or for a toy distribution a fresh draw; nil if there are none.
func (e Evaluator) findValidationRows() (*datasets.Dataset, error) {
	const maxDrawn = 5000
	if e.RowsSeen() != "" {
		return e.Data.Validation, nil
	}
	toy := e.Config.Data.WithDefaults()
	toy.Seed = new(rng.Uint64(*cmp.Or(toy.Seed, &e.Config.Seed), rng.Dataset, 0, 0, 1))
	toy.TestSamples = new(min(e.Test.N(), maxDrawn))
	_, rows, err := datasets.Open(toy, 0, "", datasets.View{})
	if err != nil {
		return nil, err
	}
	rows.Rows, rows.Affine = rows.Affine.Raw(rows.Rows), e.Data.Affine // The draw has scaled itself by its own moments.
	for i := 0; rows.Affine.Scale != nil && i < len(rows.Rows); i++ {
		rows.Rows[i] = (rows.Rows[i] - rows.Affine.Shift[i%rows.Dim]) * rows.Affine.Scale[i%rows.Dim]
	}
	return rows, nil
}

// validateLikelihood sets the validation NLL from the test rows of an encoded model.
func (e Evaluator) validateLikelihood(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, l engine.Learner) error {
	const numBatches = 16
	if ev.Quoted() == nil {
		return nil
	}
	isFlow := ev.NLLKind == byDivergence || ev.NLLKind == byProbes
	if ev.LogZ == nil && !isFlow { // Each row has a constant of its own.
		m := &Monitor{}
		defer m.Close()
		values, err := e.recipe().monitor(ctx, m, b, w, l)
		if nll, has := (runlog.Record{Values: values}).Number(NLLKey); has {
			ev.Validation.NLL = &nll
		}
		return err
	}
	var energy weighted
	err, offset := e.checkBox(), ev.LogZOffset
	if isFlow {
		energy, err = e.measureFlow(ctx, b, w)
	} else if offset += *StateLogZ(ev); err == nil {
		energy, err = e.rowEnergies(l, e.Test, e.Test.N())
	}
	if err != nil {
		return err
	}
	mean, _ := energy.mean()
	if !stats.IsFinite(mean) {
		return fmt.Errorf("their mean energy is %v: no likelihood", mean)
	}
	ev.Validation.NLL = new(mean + offset)
	n := len(energy.values)
	if n < e.Test.N() || e.Kind() == model.Conditional { // Other runs measure other rows, or in another order.
		return nil
	}
	batches := make([]float64, min(numBatches, n))
	for k := range batches {
		from, to := k*n/len(batches), (k+1)*n/len(batches)
		part := weighted{values: energy.values[from:to]}
		if energy.weights != nil {
			part.weights = energy.weights[from:to]
		}
		batches[k], _ = part.meanOverRows()
		batches[k] += offset
	}
	if !slices.ContainsFunc(batches, stats.IsNotFinite) {
		ev.Validation.Batches = batches
	}
	return nil
}

// validateSamples sets the distances of the samples from the evaluator's test rows.
func (e Evaluator) validateSamples(ev *Evaluation) error {
	if ev.MMD2 == nil || ev.samples == nil {
		return nil
	}
	samples := ev.comparedSamples()
	mmd, err := e.mmd(samples.X, samples.Chains)
	if err != nil {
		return err
	}
	ev.Validation.MMD2 = &mmd.Squared
	if ev.SlicedW2 == nil {
		return nil
	}
	w, err := e.sliceWasserstein(backend.To64(samples.X))
	if err == nil {
		ev.Validation.SlicedW2 = &w.W2
	}
	return err
}
