package runs

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// complete returns the summary of a run that has nothing left to do, since it has finished at this cut and no setting changes; else nil.
// It is always nil without Options.StartOrResume.
func (r *run) complete(cut *checkpoint.Cut) *Summary {
	if !r.opts.StartOrResume || r.info.Finished.IsZero() || len(r.changed) > 0 || r.opts.FromCut != nil || cut.Step != r.info.Steps {
		return nil
	}
	ev, err := ReadStoredEvaluation(r.folder.dir, StoredWeights{Step: cut.Step})
	if err != nil { // resuming makes it again
		return nil
	}
	r.addMismatches(ev)
	for _, n := range r.mismatches {
		progress.TellNote(r.opts.Events, r.caller, n)
	}
	if r.opts.Progress != nil {
		for _, n := range r.mismatches {
			fmt.Fprintln(r.opts.Progress, n.Text)
		}
		fmt.Fprintf(r.opts.Progress, "the run in %s is complete already\n", r.folder.dir)
	}
	return &Summary{Dir: r.folder.dir, Steps: r.info.Steps, Seconds: r.info.Seconds, Digest: r.info.Digest, Evaluation: ev}
}
