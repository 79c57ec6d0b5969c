package runs

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// A run continues with its own copies of the data and of a network from Python. This file compares them with what the caller has given.

// codeColumnOrder is the code of the warning about a resumed run whose columns have moved.
const codeColumnOrder = "column_order"

// replaced has the caller's experiment as it was before the run's own files took the place of its files. A field is nil if none did.
type replaced struct {
	data, exports *experiment.Config
	order         bool // of data.columns or data.context
}

// checkIdentity returns an error if the caller's data or exports are not the run's, and a warning if the columns have another order.
func (r *run) checkIdentity(ctx context.Context) (warnings []runlog.Note, err error) {
	own, newRun := r.parts.Config, otherFolder.Say("another {} for a new run")
	var found model.DataDifference
	if given := r.replaced.data; given != nil && r.opts.Data == nil && !isGone(given) {
		if found, err = model.CompareData(own, given); err != nil {
			found.Text = "the run's own could not be compared with them: " + err.Error()
		}
	}
	if found.Text != "" && !found.OnlyOrder {
		return nil, advice.Fail(fmt.Errorf("resume: the data are not those of the run in %s: %s; give the data that it began with", r.folder.dir, found.Text), ", or use ", newRun)
	}
	if found.OnlyOrder || r.replaced.order || model.IsReordered(r.parts) {
		text := fmt.Sprintf("resume: the columns of the data are in another order than in the run in %s; they are matched by name, and arrays of the model keep the run's order", r.folder.dir)
		warnings = []runlog.Note{{Code: codeColumnOrder, Text: text, Warning: true}}
	}
	if r.replaced.exports == nil {
		return warnings, nil
	}
	differences, err := model.CompareExports(ctx, own, r.replaced.exports, r.parts.Data)
	if errors.Is(err, model.ErrOtherNetwork) {
		return nil, advice.Fail(fmt.Errorf("resume: the experiment is not the run's: model.path has %w; use the network of %s", err, r.folder.path(model.ExperimentFile)), ", or ", newRun)
	}
	if err == nil && len(differences) > 0 {
		d, command := differences[0], runlog.CommandLine("coordinator", "resume", r.folder.dir)
		return nil, advice.Fail(fmt.Errorf("resume: the run in %s began with %s in another form: %s; give the one that it began with, or continue that with `%s`",
			r.folder.dir, d.Part, d.How, command), ", or use ", newRun)
	}
	return warnings, err
}

// isGone reports whether the data of an experiment no longer exist, as after a run has been sent to another machine with its copies.
func isGone(cfg *experiment.Config) bool {
	if rowset.Scattered(cfg.DataPath()) {
		files, err := rowset.FindFiles(cfg.DataPath(), datasets.IsJunk)
		return err != nil || len(files) == 0
	}
	_, err := os.Stat(cfg.DataPath())
	return err != nil
}

// addMismatches adds the warnings about a resumed run to an evaluation's findings, for callers that see no progress.
func (r *run) addMismatches(ev *evaluate.Evaluation) {
	for _, n := range r.mismatches {
		ev.DataFindings = append(ev.DataFindings, progress.Trouble{Key: n.Code, Text: n.Text})
	}
}
