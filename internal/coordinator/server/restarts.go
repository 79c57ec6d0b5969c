package server

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
)

// This file reads from the events whether an experiment makes progress, so that every coordinator knows, also after a change of the leader.
// Progress is a checkpoint, since a restart loses the steps after the last one.

// manyRestarts is the number of restarts without progress from which an experiment's message shows them, and after which
// another error holds it. One fault can cause two.
const manyRestarts = 3

// findProgress returns the log index of the last checkpoint of the training or the evaluation, except that of step 0; 0 if there is none.
func findProgress(e *ledger.Experiment) (index uint64) {
	if n := len(e.Cuts); n > 0 && e.Cuts[n-1].Step > 0 { // Its event may have been dropped.
		index = e.Cuts[n-1].Index
	}
	for _, event := range slices.Backward(e.Events) {
		if event.Kind == "cut" && event.Text != messages.Checkpoint(0) {
			return max(index, event.Index)
		}
	}
	return index
}

// describeProgress names the last checkpoint, to follow the word "since".
func describeProgress(e *ledger.Experiment) string {
	if n := len(e.Cuts); n > 0 && e.Cuts[n-1].Step > 0 {
		return fmt.Sprintf("step %d", e.Cuts[n-1].Step)
	}
	return "its start"
}

// countRestarts returns the number of generations that have begun and ended since the last progress or change by a user, as far as their
// events are kept. It is 0 unless the experiment is admitted.
func countRestarts(e *ledger.Experiment) uint32 {
	if !admitted(e) {
		return 0
	}
	progress := findProgress(e)
	var begun uint32
	for _, event := range slices.Backward(e.Events) {
		if event.Index <= progress || event.Kind == "set" || isResumeWithChange(event) {
			break
		}
		if event.Kind == "generation" {
			begun++
		}
	}
	return max(begun, 1) - 1
}

// addRestarts returns the message of an experiment with its restarts, if there are many.
func addRestarts(message string, e *ledger.Experiment) string {
	restarts := countRestarts(e)
	if restarts < manyRestarts {
		return message
	}
	if message != "" {
		message += "; "
	}
	return fmt.Sprintf("%sit has restarted %d times without progress since %s: see `coordinator get events %s`", message, restarts, describeProgress(e), e.Name)
}
