package evaluate

import (
	"context"
	"errors"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
)

// generalisation is the difference between the mean energies of held-out and training rows. It equals the difference of the log-likelihoods
// and does not need log Z.
type generalisation struct {
	gap, stdErr float64
	// network is the network's part of the difference, and networkErr its error. It is all of it, unless a mixture as the base was already
	// selected with held-out rows.
	network, networkErr float64
}

// significantErrors is the number of standard errors at which a difference counts as certain.
const significantErrors = summary.SignificantErrors

// overfitted reports whether the difference is certainly larger than in a normal fit, for which a tenth of a nat times the root of the
// dimension is allowed.
func (g generalisation) overfitted(dim int) bool {
	return g.network-significantErrors*g.networkErr > 0.1*math.Sqrt(float64(dim))
}

// generalise compares the energies of training and test rows. It uses at most as many training rows as test rows, or 1000.
func (e Evaluator) generalise(l engine.Learner, testEnergy weighted) (g generalisation, train float64, err error) {
	if len(testEnergy.values) < 2 {
		return g, 0, errors.New("generalisation gap: 1 test row, want at least 2")
	}
	energy, err := e.rowEnergies(l, e.Data, max(len(testEnergy.values), 1000))
	if err != nil {
		return g, 0, err
	}
	train, trainErr := energy.mean()
	test, testErr := testEnergy.mean()
	g.gap, g.stdErr = test-train, math.Hypot(testErr, trainErr)
	networkTrain, trainErr := e.recipe().networkEnergies(e.Data, energy).mean()
	networkTest, testErr := e.recipe().networkEnergies(e.Test, testEnergy).mean()
	g.network, g.networkErr = networkTest-networkTrain, math.Hypot(testErr, trainErr)
	if math.IsNaN(g.gap+g.stdErr) || math.IsInf(g.gap+g.stdErr, 0) {
		return g, train, fmt.Errorf("energies of the rows have the mean %v, those of test rows %v: no comparison of the two", train, test)
	}
	return g, train, nil
}

// evaluateFit measures overfitting, and compares the model with baselines.
func (e Evaluator) evaluateFit(ctx context.Context, ev *Evaluation, l engine.Learner, baselines *baselineFit) error {
	if e.recipe().whyNoLikelihood() != "" {
		return nil
	}
	energy, err := e.rowEnergies(l, e.Test, e.Test.N())
	if err != nil {
		return err
	}
	g, train, err := e.generalise(l, energy)
	if err != nil {
		return err
	}
	ev.Gap, ev.GapError, ev.Overfitted = &g.gap, &g.stdErr, g.overfitted(e.Data.Dim) && !e.recipe().expectsGap()
	if ev.LogZ == nil {
		return nil
	}
	ev.TrainNLL = e.inDataUnits(train + *StateLogZ(ev))
	if ev.subspace != nil { // a baseline reaches any likelihood there, by being thin enough
		return nil
	}
	err = e.compare(ctx, ev, energy, baselines)
	if ev.betterBaseline() != nil {
		ev.Overfitted = g.overfitted(e.Data.Dim)
	}
	return err
}
