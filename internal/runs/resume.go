package runs

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// resume continues from a cut.
func (r *run) resume(cut *checkpoint.Cut, skipped []error) (err error) {
	if err := r.trainer.Restore(cut); err != nil {
		return fmt.Errorf("resume: %w", err)
	}
	r.lastCut = cut.Step
	r.show = r.progress()
	r.announce()
	for _, err := range skipped {
		r.note(runlog.Note{Code: "damaged_cut", Text: fmt.Sprintf("skipped a damaged checkpoint: %v", err), Warning: true})
	}
	for _, note := range r.notes {
		r.show.Log(note)
	}
	for _, n := range r.mismatches {
		r.note(n)
	}
	if text := backend.OtherBits(r.info.Fingerprint, r.backend.Fingerprint().String()); text != "" {
		r.note(runlog.Note{Code: "other_machine", Step: cut.Step, Text: text, Warning: true})
	}
	if err := r.settleChanges(cut.Step); err != nil {
		return fmt.Errorf("resume: %w", err)
	}
	records, err := runlog.ReadMetrics(r.folder.dir)
	if err != nil {
		return fmt.Errorf("resume: %w", err)
	}
	spent := 0.0
	if r.info.Steps == cut.Step {
		spent = r.info.Seconds
	}
	redone := 0
	for _, rec := range records {
		redone = max(redone, rec.Step-cut.Step)
	}
	records = slices.DeleteFunc(records, func(rec runlog.Record) bool { return rec.Step > cut.Step })
	for _, rec := range records {
		r.showRecord(rec)
	}
	if r.metrics, err = runlog.Resume(r.folder.dir, cut.Step); err != nil {
		return fmt.Errorf("resume: %w", err)
	}
	if text := r.metrics.Recovered().String(); text != "" {
		r.show.Log(text)
	}
	r.note(runlog.Note{Code: "resumed", Step: cut.Step, Text: "resumed at step " + progress.FormatSteps(cut.Step, r.parts.Steps)})
	r.info.StepsRedone += redone
	r.redone = r.info.StepsRedone
	r.info.Backend, r.info.ChainsOn, r.info.Fingerprint = r.backend.Kind(), r.parts.ChainsOn(r.backend), r.backend.Fingerprint().String()
	r.info.Finished, r.info.Ended, r.info.Why, r.info.Reached = time.Time{}, "", "", 0
	r.begin(records, spent)
	if r.loop.Postponed, err = r.folder.readPostponed(cut.Step, records); err != nil {
		return fmt.Errorf("resume: %w", err)
	}
	r.noteEarlierStop(cut.Step)
	// Readers of the folder must see that the run is no longer finished, and at which step it continues.
	r.info.Steps, r.info.Seconds, r.info.Digest = cut.Step, r.loop.Seconds(), cut.Digest
	if err := runlog.WriteRunInfo(r.folder.dir, r.info); err != nil || cut.Step > 0 {
		return err
	}
	if _, err := os.Stat(r.folder.stepFile(report.FramesFolder, 0)); err == nil {
		return nil
	}
	return r.keepFrame() // only the first frame is written after its checkpoint, so a kill may have come between them
}

// changes returns the settings that differ between the experiment and the run to resume. It returns an error for settings that cannot
// change, and for those that differ in the file, which may then be the wrong file: only flags and programs may change settings.
func (r *run) changes() ([]runlog.Change, error) {
	began, err := LoadExperiment(r.folder.dir)
	if err != nil {
		return nil, fmt.Errorf("resume: %w, or leave out --resume to start one", err)
	}
	model.CompleteBlocks(began, r.parts.Data) // A cluster may have left them to its replicas.
	cfg := r.parts.Config.Clone()
	if cfg.Data.Dataset == "csv" && cfg.Data.Header == nil {
		cfg.Data.Header = began.Data.Header // earlier versions wrote it even if it was not set
	}
	if _, set := cfg.Line("data.columns"); !set && !cfg.Flagged("data.columns") && began.Data.Columns == nil {
		began.Data.Columns = cfg.Data.Columns // see earlierColumns
	}
	differences, err := experiment.Differences([]*experiment.Config{began, cfg})
	if err != nil {
		return nil, err
	}
	if began.Name != cfg.Name { // Differences ignores the names
		differences = append(differences, experiment.Difference{Key: "name", Values: []string{began.Name, cfg.Name}})
	}
	var out []runlog.Change
	stretched := began.Train.Steps != cfg.Train.Steps || began.Train.Epochs != cfg.Train.Epochs
	rows := r.parts.TrainingRows()
	files := map[string]bool{}
	for _, file := range cfg.DataFiles() {
		files[file.Key] = true
	}
	for _, d := range differences {
		if files[d.Key] && r.parts.TrainedOn() != "" { // their content is compared, not their path
			r.moved = true
			continue
		}
		key, c := d.Key, runlog.Change{Key: d.Key, Was: d.Values[0], Is: d.Values[1]}
		if why := progress.WhyFixed(key, began, cfg); why != "" {
			return nil, advice.Fail(fmt.Errorf("%w; %s cannot change: %s", r.differs(c), key, why), "; use ", otherFolder.Say("another {} for a new run"))
		}
		follows := stretched && follows(c, began.PlannedSteps(rows), cfg.PlannedSteps(rows))
		if line, fromFile := cfg.Line(key); fromFile && !follows {
			return nil, r.refuseChangeInFile(c, line)
		}
		out = append(out, c)
	}
	return out, nil
}

// refuseChangeInFile returns the error for a setting that could change, but has done so in a line of the experiment's file.
func (r *run) refuseChangeInFile(c runlog.Change, line int) error {
	if r.caller.Language == advice.Python { // It writes its keywords into a temporary file, and has no overrides.
		command := fmt.Sprintf("coordinator resume %s --set %s=…", runlog.CommandLine(r.folder.dir), c.Key)
		return advice.Fail(fmt.Errorf("%w; use the run's value, `%s` to change it", r.differs(c), command), ", or ", otherFolder)
	}
	return advice.Fail(fmt.Errorf("%w, in line %d; use the same file, --set %s=… to change it", r.differs(c), line, c.Key), ", or ", otherFolder)
}

// differs returns an error with both values of the setting.
func (r *run) differs(c runlog.Change) error {
	key := c.Key
	if _, inner, ok := strings.Cut(key, "."); ok {
		key = "  " + inner
	}
	return fmt.Errorf("resume: the experiment is not the run's: %s has %q, this one %q", r.folder.path(model.ExperimentFile), key+": "+c.Was, key+": "+c.Is)
}

// follows reports whether a change is a consequence of another number of steps, as for schedules over the whole run.
func follows(c runlog.Change, stepsBefore, steps int) bool {
	whole := func(text string, n int) string {
		return strings.ReplaceAll(text, fmt.Sprintf("steps: %d", n), "steps: all")
	}
	return whole(c.Was, stepsBefore) == whole(c.Is, steps)
}

// startingCut returns the cut from which a run continues: that of Options.FromCut, or the newest complete one.
func (r *run) startingCut() (cut *checkpoint.Cut, skipped []error, err error) {
	store := r.folder.cuts()
	if r.opts.FromCut == nil {
		cut, skipped, err = store.LatestGood()
	} else if cut, err = store.Load(*r.opts.FromCut); errors.Is(err, os.ErrNotExist) {
		steps, _ := store.Steps()
		err = fmt.Errorf("no checkpoint of step %d, there are those of steps %v", *r.opts.FromCut, steps)
	}
	if err == nil && cut.Step > r.parts.Steps {
		err = fmt.Errorf("train.steps: %d, and the run is at step %d: want at least that, or an earlier checkpoint (--from-cut)", r.parts.Steps, cut.Step)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("resume: %w", err)
	}
	return cut, skipped, nil
}

// trainingSections have the keys that leave the density of given weights as it is, apart from optimizer.ema, which decides
// whether the model has the averaged weights.
var trainingSections = []string{"accept", "train", "optimizer", "evaluate", "backend"}

// withdrawEvaluation marks the run's evaluation as outdated if continuing from a step may give its step another model.
func (r *run) withdrawEvaluation(step int) error {
	for _, c := range r.changed {
		if section, _, _ := strings.Cut(c.Key, "."); !slices.Contains(trainingSections, section) || c.Key == "optimizer.ema" {
			return withdrawEvaluation(r.folder.dir, c.Key+" was changed")
		}
	}
	return RewindEvaluation(r.folder.dir, step)
}

// settleChanges removes everything after the cut, and records the settings that change there. The run is copied before they do.
func (r *run) settleChanges(step int) error {
	if len(r.changed) > 0 {
		if err := r.keepBeforeChange(step); err != nil {
			return err
		}
	}
	if err := r.withdrawEvaluation(step); err != nil {
		return err
	}
	// Only an evaluation that was interrupted with these settings continues.
	if !r.info.Finished.IsZero() || len(r.changed) > 0 || step != r.info.Steps {
		if err := r.folder.forgetEvaluation(); err != nil {
			return err
		}
	}
	later := func(s int) bool { return s > step }
	if err := errors.Join(r.folder.removeSteps(report.FramesFolder, later), r.folder.removeSteps(bestFolder, later), r.folder.removeSteps(pastModels, later)); err != nil {
		return err
	}
	if r.opts.FromCut != nil || len(r.changed) > 0 {
		steps, err := r.folder.cuts().Steps()
		if err != nil {
			return err
		}
		for _, s := range slices.Backward(steps) { // so that a crash at any time leaves a shorter run
			if s > step {
				if err := os.RemoveAll(r.folder.cutPath(s)); err != nil {
					return err
				}
			}
		}
		// Earlier changes after this cut no longer apply.
		r.info.Changes = slices.DeleteFunc(r.info.Changes, func(c runlog.Change) bool { return c.Step > step })
	}
	if len(r.changed) == 0 {
		if r.moved || r.opts.KeepData {
			return r.writeExperiment()
		}
		return nil
	}
	for _, c := range r.changed {
		c.Step = step
		r.info.Changes = append(r.info.Changes, c)
		r.note(runlog.Note{Code: "changed", Step: step, Text: fmt.Sprintf("changed at step %d: %s", step, c)})
	}
	r.info.StepsWanted = r.parts.Steps
	if err := r.writeExperiment(); err != nil {
		return err
	}
	return runlog.WriteRunInfo(r.folder.dir, r.info)
}
