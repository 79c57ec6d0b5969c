package runs

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// explain extends an error about numbers that are not finite by a possible reason in the data, and by where the last good state is saved.
func (r *run) explain(err error) error {
	var bad *engine.NonFiniteError
	if !errors.As(err, &bad) {
		return err
	}
	if changed := r.parts.Data.Verify(nil); changed != nil { // the rows of a truncated file are NaN
		return changed
	}
	if note := r.parts.Data.ScaleNote(); note != "" {
		err = fmt.Errorf("%w; but first check the data: %s", err, note)
	}
	if r.lastCut >= 0 {
		err = fmt.Errorf("%w; the last good checkpoint is %s", err, r.folder.path(cutsFolder, fmt.Sprintf("%08d", r.lastCut)))
	}
	return err
}

// cut saves the state of the run, unless that step is saved already.
func (r *run) cut() error {
	if r.lastCut == r.trainer.Step() {
		return nil
	}
	digest, err := r.save()
	if err != nil {
		return err
	}
	if err := r.metrics.Sync(); err != nil {
		return err
	}
	r.lastCut = r.trainer.Step()
	if f, ok := r.trainer.(*fleet); ok {
		r.info.Generations, r.info.StepsRedone = f.Generations(), r.redone+f.Redone()
	}
	if err := r.folder.forgetBest(); err != nil {
		return err
	}
	r.info.Digest, r.info.Steps, r.info.Seconds = digest, r.lastCut, r.loop.Seconds()
	r.showCut(r.lastCut)
	return runlog.WriteRunInfo(r.folder.dir, r.info)
}

// save writes the cut of the current step and returns its digest. That of replicas is never in this process's memory.
func (r *run) save() (digest string, err error) {
	check := func(cut *checkpoint.Cut) error {
		if _, err := CheckCut(cut); err != nil {
			return err
		}
		if err := r.held.Check(); err != nil {
			return fmt.Errorf("run %s: %w", r.folder.dir, err)
		}
		return nil
	}
	if f, ok := r.trainer.(*fleet); ok {
		return f.SaveIn(r.folder.cuts(), check)
	}
	err = r.borrow(func() error {
		cut, err := r.trainer.Cut()
		if err != nil {
			return err
		}
		if err := check(&cut); err != nil {
			return err
		}
		digest, err = r.folder.cuts().Save(cut)
		return err
	})
	return digest, err
}

// borrow calls a function that writes the learner's state to files, and lets it do so without copies if the state is in this process.
func (r *run) borrow(write func() error) error {
	if l, ok := r.trainer.(interface{ Borrow(func() error) error }); ok {
		return l.Borrow(write)
	}
	return write()
}

// writeModel writes the files with the learner's parameters.
func (r *run) writeModel() error {
	params, err := r.trainer.Params()
	if err != nil {
		return err
	}
	file, err := r.parts.ModelFile(params)
	if err != nil {
		return err
	}
	return r.folder.writeModel(file)
}

// finish evaluates the trained model and writes the results into the run's folder.
func (r *run) finish(ctx context.Context) (*Summary, error) {
	if err := r.leaveBadCard(ctx); err != nil {
		return nil, err
	}
	ctx, end := r.beginEvaluation(ctx)
	defer end()
	ctx, endProgress := evaluate.ShowProgress(ctx, r.opts.Events, func(line string) { r.sayInEvaluation(line, false) })
	defer endProgress()
	if err := r.loadFinalWeights(); err != nil {
		return nil, err
	}
	if err := r.borrow(r.writeModel); err != nil {
		return nil, err
	}
	blend, learner, _, err := evaluate.UseBlend(ctx, r.backend, r.parts, r.trainer, nil)
	if err != nil {
		return nil, err
	}
	trained := blend
	parts := trained
	if past := ownRungs(r.trainer); past != nil {
		parts = parts.WithPastModels(past)
	}
	ev, err := evaluate.New(parts).Evaluate(ctx, r.backend, learner)
	if err != nil {
		return nil, err
	}
	if records, err := runlog.ReadMetrics(r.folder.dir); err == nil { // a run ends well even if its metrics could not be written
		evaluate.AddRate(ev, records)
	}
	r.addMismatches(ev)
	ev.Kept = keptStep(r.loop)
	r.folder.addLateGain(ctx, trained, r.backend, learner, ev)
	evaluate.New(r.parts).AddTroubles(ev, r.loop.Lasting())
	ev.Notes = append(ev.Notes, r.warnings...)
	r.info.Finished, r.info.Ended, r.info.Why = time.Now().UTC(), runlog.Finished, ""
	if why := r.loop.Stopped(); why != "" {
		r.info.Ended, r.info.Why = runlog.Stopped, why
	}
	endProgress()
	r.showFinalPicture(trained, learner, ev)
	r.opts.Events.Phase(runlog.PhaseFigures, 0, 0)
	if err := r.folder.conclude(ctx, trained, r.info, learner, ev, StoredWeights{Step: r.trainer.Step()}); err != nil {
		return nil, err
	}
	// run.json comes last, so that the run only counts as finished when everything else is there.
	if err := runlog.WriteRunInfo(r.folder.dir, r.info); err != nil {
		return nil, err
	}
	if err := r.folder.forgetEvaluation(); err != nil {
		return nil, err
	}
	return &Summary{Dir: r.folder.dir, Steps: r.trainer.Step(), Seconds: r.info.Seconds, Digest: r.info.Digest, Evaluation: ev}, nil
}

// Finish evaluates the run's model and writes the results of a finished training into its folder: evaluation, samples, figures and
// report.html. If a figure cannot be drawn, the evaluation gets a note. Without the rows of the training it refuses to replace an evaluation
// that had them.
func (r *Run) Finish(ctx context.Context) (*evaluate.Evaluation, error) {
	info, err := runlog.ReadRunInfo(r.Dir)
	if err != nil {
		return nil, err
	}
	if p := r.Parts; p.Changed != "" || p.Missing != nil {
		if was, err := ReadStoredEvaluation(r.Dir, r.weights()); err == nil && was.TestRows > 0 && was.Withheld == "" {
			return nil, fmt.Errorf("run %s keeps its evaluation, since a new one would have no test figures: %s; restore the data, or evaluate without saving", r.Dir, p.RowsNote())
		}
	}
	ev, err := r.Evaluate(ctx)
	if err != nil {
		return nil, err
	}
	return ev, folder{dir: r.Dir}.conclude(ctx, r.Parts, info, r.Trainer, ev, r.weights())
}

// conclude writes the files of an evaluation into the folder of a run.
func (f folder) conclude(ctx context.Context, p *model.Model, info runlog.RunInfo, l engine.Learner, ev *evaluate.Evaluation, w StoredWeights) error {
	if evaluate.IsOfBlend(ev) && w.File == "" && !info.Finished.IsZero() {
		if err := f.writeBlend(p, l); err != nil {
			return err
		}
	}
	if t := ev.Drawn(); t != nil {
		if err := t.Write(f.dir); err != nil {
			return err
		}
	}
	drawn := ev.Drawn()
	if w.File != "" { // the constants of their model may be others
		drawn = nil
	}
	if err := sampling.WriteLadders(f.dir, drawn); err != nil {
		return err
	}
	if ev.States() != nil {
		if err := p.SampleWriter().Write(f.path(samplesFile), ev.States(), l); err != nil {
			return err
		}
		if p.Data.Letters != "" {
			if err := p.SampleWriter().WriteSequences(f.path(model.SequencesFile), ev.States()); err != nil {
				return err
			}
		}
		if p.Data.ValueNames != nil || p.Data.Categories != nil || p.Data.Times != nil || ev.Transforms != nil && p.Mixture != nil {
			if err := p.SampleWriter().WriteTable(f.path(model.TableFile), ev.States()); err != nil {
				return err
			}
		}
	}
	ev.Method = evaluate.DescribeMethod(p, ev)
	// If a figure cannot be drawn, the evaluation gets a note.
	if err := report.Write(ctx, f.dir, info, p, l, ev); err != nil {
		return err
	}
	return StoreEvaluation(f.dir, ev, w)
}

// writeBlend writes the whole model again once it is a blend, whose β no checkpoint has.
func (f folder) writeBlend(p *model.Model, l engine.Learner) error {
	params, err := l.Params()
	if err != nil {
		return err
	}
	file, err := p.ModelFile(params)
	if err != nil {
		return err
	}
	if !f.has(experiment.SeenRowsFile) { // Earlier versions had it in the file that is replaced.
		if err := model.WriteSeenRows(file, f.dir); err != nil {
			return err
		}
	}
	return file.WriteWhole(f.path(modelFile))
}

// keepFrame saves a picture of the landscape for the GIF, if there will be one.
func (r *run) keepFrame() error {
	l, err := report.New(r.parts).Frame(r.trainer)
	if l == nil || err != nil {
		return err
	}
	return l.Save(r.folder.dir)
}
