package evaluate

import (
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Keys of the differences of mean energies by which train.keep_latest judges a likelihood, in nats. They need no log Z.
const (
	// ValidationGapKey is that of the validation rows less that of the training rows.
	ValidationGapKey = "validation_gap"
	// SampleGapKey is that of the check's chains less that of the training rows. A record only has it if it is significantly above 0.
	SampleGapKey = "sample_gap"
	// ValidationBatchesKey is a list with that of each batch of the validation rows less that of all. Two such lists give the sampling error
	// of a difference of likelihoods, by batch means.
	ValidationBatchesKey = "validation_batches"
)

// validationBatches is the largest number of those batches.
const validationBatches = 16

// batchDeviations divides the values into at most n batches of neighbours, and returns by how much the mean of each exceeds that of all,
// times the batch's weight over the mean weight of a batch.
func (w weighted) batchDeviations(n int) []float64 {
	n = min(n, len(w.values))
	mean, _ := w.meanOverRows()
	deviations := make([]float64, n)
	total := 0.0
	for i, v := range w.values {
		weight := 1.0
		if w.weights != nil {
			weight = w.weights[i]
		}
		deviations[i*n/len(w.values)] += float64(weight * (v - mean))
		total += weight
	}
	for k := range deviations {
		deviations[k] *= float64(n) / total
	}
	return deviations
}

// gaps measures these after a likelihood of the evaluator's test rows.
func (m *Monitor) gaps(e Evaluator, l engine.Learner) ([]runlog.Value, error) {
	heldOut, err := e.rowEnergies(l, e.Test, e.Test.N())
	if err != nil {
		return nil, err
	}
	g, train, err := e.generalise(l, heldOut)
	if err != nil {
		return nil, err
	}
	if e.Kind() == model.Plain && e.Mixture != nil { // The gap of the mixture itself never changes, and hides no wells.
		g.gap = g.network
	}
	out := []runlog.Value{{Key: ValidationGapKey, Number: g.gap}, {Key: ValidationBatchesKey, List: heldOut.batchDeviations(validationBatches)}}
	if m.sampler == nil || e.Kind() != model.Plain && e.Kind() != model.Discrete {
		return out, nil
	}
	states, err := m.sampler.TargetChains()
	if err != nil {
		return nil, err
	}
	energies, err := l.Energies(states)
	if err != nil {
		return nil, err
	}
	if mean, stdErr := (weighted{values: energies}).meanOverRows(); mean-train > significantErrors*stdErr {
		out = append(out, runlog.Value{Key: SampleGapKey, Number: mean - train})
	}
	return out, nil
}
