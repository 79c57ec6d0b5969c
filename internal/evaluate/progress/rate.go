package progress

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// RateFactorKey is the metric with the factor by which the learning rate is below its schedule. Records lack it while the factor is 1.
const RateFactorKey = "learning_rate_factor"

const (
	lowRate       = 0.5 // factor below which a lower rate is announced
	lowerAgain    = 0.1 // it is announced again after falling by this factor
	recoveryAfter = 100 // steps at the full rate after which its recovery is announced
)

// Rate follows the learning rate through the records of a training. The zero value is ready for the first record.
type Rate struct {
	step      int     // of the last record
	lost      float64 // Σ (1 − factor) over the steps so far
	announced float64 // factor of the last note about a lower rate; 0 if there was none, or the rate has recovered since
	lastLow   int     // step of the last record below the schedule
}

// RateOf returns the state after the given records.
func RateOf(records []runlog.Record) *Rate {
	r := &Rate{}
	for _, rec := range records {
		r.See(rec)
	}
	return r
}

// See processes the next record. It returns a note, rate_lowered or rate_recovered, if the rate has changed much since the last one.
func (r *Rate) See(rec runlog.Record) (note runlog.Note, ok bool) {
	factor, lowered := rec.Number(RateFactorKey)
	if lowered {
		r.lost += (1 - factor) * float64(rec.Step-r.step)
		r.lastLow = rec.Step
	}
	r.step = rec.Step
	switch {
	case lowered && factor < lowRate && (r.announced == 0 || factor < lowerAgain*r.announced):
		r.announced = factor
		return runlog.Note{Code: "rate_lowered", Step: rec.Step, Text: fmt.Sprintf(
			"the learning rate is lowered to %.2g times optimizer.lr, since the chains lag behind the model; it rises again when they follow", factor)}, true
	case r.announced > 0 && rec.Step-r.lastLow >= recoveryAfter:
		r.announced = 0
		return runlog.Note{Code: "rate_recovered", Step: rec.Step, Text: fmt.Sprintf("the learning rate has been back at optimizer.lr since step %d", r.lastLow)}, true
	}
	return runlog.Note{}, false
}

// MeanFactor returns the mean factor of the learning rate over the steps so far, in (0, 1]. A record stands for the steps since the last.
func (r *Rate) MeanFactor() float64 { return 1 - r.lost/float64(max(1, r.step)) }
