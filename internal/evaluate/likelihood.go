package evaluate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// likelihood sets the NLL of the test rows, and that of their true distribution if it is known. The model must come from
// [model.Model.Encoded].
func (e Evaluator) likelihood(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, l engine.Learner) error {
	if distribution := e.Test.Law; distribution != nil {
		if h := distribution.Entropy(); !math.IsNaN(h) {
			ev.Entropy = &h
		}
		if known := e.trueNLL(e.Test.N()); len(known) > 0 {
			mean, _ := sampling.MeanAndError(known)
			ev.TrueNLL = &mean
		}
	}
	if ev.NLLNote = e.recipe().whyNoLikelihood(); ev.NLLNote != "" {
		return nil
	}
	if err := e.checkBox(); err != nil {
		return err
	}
	ofDirect := e.recipe().directLikelihood(ctx, b, w, ev, l, engine.MaxEnumerated)
	ofDirect = cmp.Or(e.addBlendLikelihood(ev, l), ofDirect)
	ofLadder := e.bridgeLikelihood(ctx, b, w, ev, l)
	if isGridError(ofDirect) && ev.NLL != nil {
		ev.Notes = append(ev.Notes, "log Z is that of the ladder, since the quadrature has failed: "+ofDirect.Error())
		return ofLadder
	}
	return errors.Join(ofDirect, ofLadder)
}

// checkBox returns an error if test rows are outside of the sampler's box, or of the model's subspace.
func (e Evaluator) checkBox() error {
	box, walled := e.Config.Sampler.Bounds()
	states := model.DomainOf(e.Model)
	if !walled && states.Constraints() == 0 {
		return nil
	}
	row := make([]float64, e.Test.Dim)
	for i := range e.Test.N() {
		e.Test.ReadRow(row, i)
		if j := slices.IndexFunc(row, func(v float64) bool { return walled && !(v >= box.Lo && v <= box.Hi) }); j >= 0 {
			return fmt.Errorf("test row %d has %g, outside sampler.box, where the model has no density: no likelihood", i, row[j])
		}
		if !states.InSubspace(row) {
			return fmt.Errorf("%s: row %d is outside of the subspace of the training rows, so there is no likelihood: remove it, or train with model.subspace: false", e.Test.Name, e.Test.RowNumber(i))
		}
	}
	return nil
}

// trueNLL returns −log p under the data's own distribution for n evenly spaced test rows; nil if it is not known.
func (e Evaluator) trueNLL(n int) []float64 {
	distribution := e.Test.Law
	if distribution == nil || distribution.LogDensity == nil || !e.Test.Affine.Identity() {
		return nil
	}
	rows := subset.Evenly(e.Test, n)
	out := make([]float64, 0, n)
	for at := 0; at < len(rows); at += e.Test.Dim {
		out = append(out, -distribution.LogDensity(rows[at:at+e.Test.Dim]))
	}
	return out
}

// nllWith returns the mean −log p(x) over the test rows for a given log Z, in nats, and its standard error over the rows.
func (e Evaluator) nllWith(logZ float64, l engine.Learner) (nll, stdErr float64, err error) {
	energy, err := e.rowEnergies(l, e.Test, e.Test.N())
	if err != nil {
		return 0, 0, err
	}
	mean, stdErr := energy.mean()
	if nll = mean + logZ; math.IsNaN(nll) || math.IsInf(nll, 0) {
		return 0, 0, fmt.Errorf("log Z is %v, and the mean energy of the test rows %v: no likelihood", logZ, mean)
	}
	return nll, stdErr, nil
}

// setNLL records the likelihood of the test rows with its log Z and standard error, NaN if not known, and the bits per dimension.
// nll and logZ are those of the scaled rows, as the energies give them.
func (e Evaluator) setNLL(ev *Evaluation, kind string, nll, logZ, stdErr float64) {
	ev.LogZOffset = model.LogZOffset(e.Model)
	ev.NLL, ev.LogZ, ev.NLLKind = e.inDataUnits(nll), shifted(&logZ, ev.LogZOffset), kind
	ev.NLLDataUnits, ev.stateNLL = ev.NLL, nll
	if !math.IsNaN(stdErr) {
		ev.NLLError = &stdErr
	}
	ev.BitsPer = new(e.bitsPer(nll))
}

// bitsPer converts the NLL of a scaled row, in nats, to bits for each site or each cell of the file, in its units.
func (e Evaluator) bitsPer(nll float64) float64 {
	return (nll - model.ScalingLogDet(e.Constants())) / float64(e.recipe().cells()-model.DomainOf(e.Model).Constraints()) / math.Ln2
}

// weighted has numbers with weights; nil weights: all equal.
type weighted struct {
	values, weights []float64
	blocks          *dependence.Blocks // nil for independent numbers
}

// with returns other numbers of the same rows.
func (w weighted) with(values []float64) weighted {
	w.values = values
	return w
}

// mean returns the weighted mean with its standard error, NaN for a single number.
func (w weighted) mean() (mean, stdErr float64) {
	w.weights = rowset.RelativeWeights(w.weights)
	mean, stdErr = w.meanOverRows()
	return mean, stdErr * w.blocks.Inflation(w.values, w.weights)
}

func (w weighted) meanOverRows() (mean, stdErr float64) {
	if w.weights == nil {
		return sampling.MeanAndError(w.values)
	}
	sum := 0.0
	for i, weight := range w.weights {
		sum += weight
		mean += weight * w.values[i]
	}
	mean /= sum
	spread := 0.0
	for i, weight := range w.weights {
		spread += weight * weight * (w.values[i] - mean) * (w.values[i] - mean)
	}
	return mean, math.Sqrt(spread) / sum
}

// rowEnergies returns the delivered energies of at most n evenly spaced rows of Data or Test, with the Jacobian of a transform.
func (e Evaluator) rowEnergies(l engine.Learner, d *datasets.Dataset, n int) (weighted, error) {
	return e.readEnergies(model.WithTails(e.Model, l), d, n)
}

// readEnergies is [Evaluator.rowEnergies] with the energies of the learner as they are.
func (e Evaluator) readEnergies(l engine.Learner, d *datasets.Dataset, n int) (out weighted, err error) {
	n = min(n, d.N())
	out.values, out.blocks = make([]float64, 0, n), d.Blocks.Evenly(n)
	row := make([]float64, d.Dim)
	step := max(1, subset.MaxBlock/max(1, d.Dim))
	x := make([]float32, 0, min(step, n)*d.Dim)
	for from := 0; from < n; from += step {
		x = x[:0]
		for i := from; i < min(from+step, n); i++ {
			at := i * d.N() / n
			d.ReadRow(row, at)
			if d.Weights != nil {
				out.weights = append(out.weights, d.Weights[at])
			}
			for _, v := range row {
				x = append(x, float32(v))
			}
		}
		energy, err := l.Energies(x)
		if err != nil {
			return out, err
		}
		out.values = append(out.values, energy...)
	}
	for i := range out.values {
		out.values[i] -= e.LogDet(d, i*d.N()/n)
	}
	return out, nil
}
