package evaluate

import (
	"context"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/mdnfit"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file fits log Z(x) of a conditional energy (model.normalise). The contrastive loss leaves any function of x in the energy free, and a
// likelihood without it gives a wrong posterior. Like the log Z of other models, the fit belongs to the evaluation of the weights.

// FittedLogZ is a function of the context that is added to the energy, so that this is about −log p(y | x) in the units of the data.
type FittedLogZ struct {
	Rows int `json:"rows"` // training contexts whose log Z was measured
	// Error is the root mean square difference from the measured log Z of contexts that the fit has not seen, in nats. It includes the error
	// of that measurement.
	Error    float64 `json:"error"`
	Constant float64 `json:"constant"`
	// Network is added to Constant: the mean of a mixture density network of the scaled context, with one component. It has the numbers of
	// [mdn.Network.Numbers] as little-endian float32, and is nil if a constant does as well.
	Network []byte `json:"network,omitempty"`
}

// Function returns the fit for scaled contexts of a width. The error is that of a damaged file.
func (f *FittedLogZ) Function(width int) (r mdnfit.Regression, err error) {
	if r.Constant = f.Constant; f.Network == nil {
		return r, nil
	}
	numbers, err := engine.Numbers[float32](f.Network)
	if err == nil {
		r.Network, err = mdn.Parse(backend.To64(numbers))
	}
	if err == nil && (r.Network.Context != width || r.Network.Dim != 1) {
		err = fmt.Errorf("for contexts of %d numbers, want %d", r.Network.Context, width)
	}
	return r, err
}

// isNormalised reports whether the evaluation is to fit log Z(x).
func (e conditionalRecipe) isNormalised(ev *Evaluation) bool {
	normalise := e.model.Config.Model.Normalise
	return normalise != nil && *normalise && ev.NLLNote == "" && e.model.Data.N() > 0
}

// measureTrainingRows measures the likelihood of some training rows, and fits their log Z(x) if the model is normalised.
func (e conditionalRecipe) measureTrainingRows(ctx context.Context, solver *contexts.Solver, ev *Evaluation) (train measuredRows, err error) {
	const (
		rowsForNLL, rowsForFit = 1000, 4096
		enough, poor           = 0.002, 0.1 // errors of the fit, in nats
	)
	allowed := e.allowedEvaluations(ev.Step)
	if !e.isNormalised(ev) {
		if ev.NLL == nil {
			return train, nil
		}
		return e.measureRows(ctx, solver, e.model.Data, rowsForNLL, allowed/2, false)
	}
	if train, err = e.measureRows(ctx, solver, e.model.Data, rowsForFit, allowed, false); err != nil {
		return measuredRows{}, err
	}
	var logZ, x []float64
	width, logDet := e.model.Contexts().Dim(), model.ScalingLogDet(e.model.Constants())
	for i, r := range train.results {
		if !math.IsNaN(r.LogZ) && !math.IsInf(r.LogZ, 0) {
			logZ, x = append(logZ, r.LogZ-logDet), append(x, train.x[i*width:][:width]...)
		}
	}
	if logZ == nil {
		ev.Notes = append(ev.Notes, "the energy is not normalised, since no training context has a log Z(x)")
		return train, nil
	}
	fit, err := mdnfit.Regress(logZ, x, enough, e.model.Config.Seed)
	if err != nil {
		return train, fmt.Errorf("the energy is not normalised, since the fit of log Z(x) failed: %w", err)
	}
	ev.FittedLogZ = &FittedLogZ{Rows: len(logZ), Error: fit.Error, Constant: fit.Constant}
	if fit.Network != nil {
		ev.FittedLogZ.Network = engine.Bytes(backend.To32(fit.Network.Numbers()))
	}
	if fit.Error > poor {
		ev.Notes = append(ev.Notes, fmt.Sprintf("the energy is normalised only to ± %.2g nats: compare contexts by log_prob, or fit log Z(x) to more than %d of them with evaluate.budget: 0", fit.Error, len(logZ)))
	}
	return train, nil
}

// fittedLogZNumber is the metric of that fit.
func (ev *Evaluation) fittedLogZNumber() Number {
	n := Number{Title: "error of the fitted log Z(x)", Unit: "nats", Format: "%.2g"}
	if f := ev.FittedLogZ; f != nil {
		n.Value, n.Remark = &f.Error, fmt.Sprintf("by which the energy differs from −log p; fitted to %d contexts", f.Rows)
	}
	return n
}
