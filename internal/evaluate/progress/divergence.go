package progress

import (
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// A loss diverges if it is divergedGrowth times as large as the loss and the energies of the first record, or is below −divergedLoss, a
// contrastive one below −divergedGap, in divergedRecords records in a row. Beyond divergedLoss the training does not recover: float32 then rounds energies to about 100 nats.
const (
	divergedGrowth  = 1e4
	divergedGap     = 1e6
	divergedLoss    = 1e9
	divergedRecords = 2
	hopelessRecords = 4
)

// DivergedError ends a training whose loss has stayed beyond a billion, or whose last weights have diverged or collapsed.
type DivergedError struct {
	Step int
	Text string // since when, and what to change

	finding error // that Text says
}

// Unwrap returns Text as an error that has its remedies as data; nil for none.
func (e *DivergedError) Unwrap() error { return e.finding }

func (e *DivergedError) Error() string { return fmt.Sprintf("step %d: %s", e.Step, e.Text) }

// divergence follows the size of the loss.
type divergence struct {
	scale    float64 // of the first record, at least 1
	since    int     // step of the first of the latest records that are too large
	records  int     // how many these are
	hopeless int     // how many of the latest are beyond divergedLoss
}

// diverged detects a loss that grows without bound. It is exponential growth, so it is certain after fewer records than other problems.
func (w *Watch) diverged(rec *runlog.Record) (advice.Finding, bool) {
	d := &w.divergence
	loss, _ := rec.Number("loss")
	if d.scale == 0 {
		data, _ := rec.Number("energy_data")
		model, _ := rec.Number("energy_model")
		d.scale = max(1, math.Abs(loss), math.Abs(data), math.Abs(model))
	}
	// Score matching has a negative minimum, which is far below its first values for narrow data.
	_, contrastive := rec.Number("energy_model")
	grown := math.Abs(loss) > divergedGrowth*d.scale && (loss > 0 || contrastive)
	if sunk := loss < -divergedLoss || contrastive && loss < -divergedGap; !grown && !sunk {
		*d = divergence{scale: d.scale}
		return advice.Finding{}, false
	}
	if d.records++; d.records == 1 {
		d.since = rec.Step
	}
	if d.hopeless++; math.Abs(loss) < divergedLoss {
		d.hopeless = 0
	}
	rate, _ := rec.Number("learning_rate")
	return advice.Warnf("diverged", "the training has diverged: its loss has been out of bounds since step %d, and is %.3g",
		d.since, loss).With("; start again with ", w.remedies.Diverged(rate)...), d.records >= divergedRecords
}

// Hopeless returns a [*DivergedError] if the records so far show that the training cannot recover; else nil.
func (w *Watch) Hopeless() error {
	if w.divergence.hopeless < hopelessRecords {
		return nil
	}
	return &DivergedError{w.records[len(w.records)-1].Step, w.lasting[0].Text, advice.Quote(w.lasting[0].Text, FindingOf(w.lasting[0]))}
}

// RefuseLasting returns a [*DivergedError] if a problem of the last record means a wrong result, and its code is not accepted; else nil.
func RefuseLasting(w *Watch, accepted []string) error {
	for _, t := range w.lasting {
		if err := advice.Refuse(accepted, FindingOf(t)); err != nil {
			return &DivergedError{w.records[len(w.records)-1].Step, err.Error(), err}
		}
	}
	return nil
}
