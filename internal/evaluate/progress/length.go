package progress

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/sections"
)

// openSteps is the recorded length of a training that only its time limits, until it has chosen its last step.
var openSteps = (&experiment.Config{Train: sections.Train{MaxTime: 1}}).PlannedSteps(0)

// KnownSteps returns the recorded length of a run for displays, or 0 while only its time is known.
func KnownSteps(steps int) int {
	if steps == openSteps {
		return 0
	}
	return steps
}

// FormatSteps returns "40 of 100", or the step alone if the run has no last step yet.
func FormatSteps(step, steps int) string {
	if KnownSteps(steps) == 0 {
		return fmt.Sprint(step)
	}
	return fmt.Sprintf("%d of %d", step, steps)
}
