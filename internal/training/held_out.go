package training

import (
	"context"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// failedCheckKey marks the record of a validation check whose figures were not finite. Early stopping decides from the records alone.
const failedCheckKey = "failed_check"

// callHeldOut calls the hook HeldOut, and replaces figures that no record can hold by a warning. It drops the finite ones with them: a
// likelihood without its infinite standard error would seem exact. isCheck says that a likelihood is due.
func (l *Loop) callHeldOut(ctx context.Context, isCheck bool) (runlog.Judgement, error) {
	heldOut, err := l.HeldOut(ctx)
	key, number, found := findNonFinite(heldOut.Values)
	if !found {
		return heldOut, err
	}
	failed := runlog.Judgement{Notes: []string{fmt.Sprintf("held-out rows: %s is %g, so the figures of this step are left out; if that goes on, use a smaller optimizer.lr", key, number)}}
	if isCheck {
		failed.Values = []runlog.Value{{Key: failedCheckKey, Number: 1}}
	}
	return failed, err
}

// findNonFinite returns the first number of some values that is infinite or NaN, with its key.
func findNonFinite(values []runlog.Value) (key string, number float64, found bool) {
	for _, v := range values {
		for _, x := range append([]float64{v.Number}, v.List...) {
			if math.IsNaN(x) || math.IsInf(x, 0) {
				return v.Key, x, true
			}
		}
	}
	return "", 0, false
}
