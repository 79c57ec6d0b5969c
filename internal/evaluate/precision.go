package evaluate

import (
	"context"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
)

const (
	// logZPrecision is how many times smaller than the standard error of the test NLL that of log Z must be. It then adds 5 % to it.
	logZPrecision = 3
	// precisionRows is the number of test rows from which that standard error is forecast.
	precisionRows = 2000
	// earliestStop is the share of its scans, as a divisor, after which a ladder that thins its samples has them all.
	earliestStop = 10
)

// withEarlyStop returns the evaluator whose ladders end before evaluate.measure once they know enough. Like the budget, this leaves alone
// lengths that the user has chosen, and evaluations of a few seconds.
func (e Evaluator) withEarlyStop(ctx context.Context, l engine.Learner) Evaluator {
	if e.Config.Evaluate.Budget == 0 || e.recipe().cost().fixed || e.Lengths().MeasureGiven {
		return e
	}
	if each, err := e.multiplications(ctx); err != nil || e.evaluationGradients(l.Step())*each <= freeProducts {
		return e // the whole length is never wrong
	}
	lengths := e.Lengths()
	lengths.LogZError = e.neededLogZError(l)
	return New(e.WithLengths(e.Config.Evaluate, lengths))
}

// neededLogZError returns the standard error of log Z, in nats, that hardly adds to that of the test NLL. It is 0 if the latter is not
// known, as without test rows; the likelihood reports the cause.
func (e Evaluator) neededLogZError(l engine.Learner) float64 {
	if e.Test.N() < 2 {
		return 0
	}
	encoded := New(e.Encoded())
	energy, err := encoded.rowEnergies(l, encoded.Test, precisionRows)
	if err != nil {
		return 0
	}
	_, stdErr := energy.mean()
	if math.IsNaN(stdErr) || math.IsInf(stdErr, 0) {
		return 0
	}
	return stdErr * math.Sqrt(float64(len(energy.values))/float64(encoded.Test.N())) / logZPrecision
}

// untilPrecise adds the early stop, if the evaluation has one, to the rules of untilReliable. The ladder gives so many samples within so
// many scans.
func (e Evaluator) untilPrecise(stop sampling.Until, samples, scans int) sampling.Until {
	p := sampling.Precision{After: scans, LogZError: e.Lengths().LogZError, ESS: float64(samples)}
	if p.LogZError == 0 {
		return stop
	}
	if stop.LogZ.Restarts == 0 { // the likelihood does not come from this ladder
		p.LogZError = math.Inf(1)
	}
	return sampling.UntilPrecise(stop, p)
}
