package report

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// title returns the title and the subtitle of a run's figures.
func (r Reporter) title(what string, step int) (title, subtitle string) {
	if r.KeptStep() != nil && *r.KeptStep() != step {
		return r.Config.Name + ": " + what, fmt.Sprintf("step %d, the best of %d", *r.KeptStep(), step)
	}
	return r.Config.Name + ": " + what, fmt.Sprintf("step %d", step)
}

// Write draws everything that exists for a run into its folder, unless the experiment wants no figures, and writes report.html. If a
// figure cannot be drawn, the evaluation gets a note and the others are still drawn. The replicas of the job of ctx share the figures.
func Write(ctx context.Context, dir string, info runlog.RunInfo, m *model.Model, l engine.Learner, ev *evaluate.Evaluation) error {
	r := New(m)
	if r.hasContacts() {
		if table, err := r.contactsTable(l); err == nil {
			if err := files.WriteAtomic(filepath.Join(dir, contactsFile), table, 0o666); err != nil {
				return err
			}
		}
	}
	var figures []plots.ReportFigure
	var sections []plots.Section
	if r.Test.N() > 0 && ev.States() != nil {
		sections = r.recipe().sections(ev.States())
	}
	sections = append(sections, subfamiliesSections(ev)...)
	if r.Config.Evaluate.Figures {
		figures = r.planFigures(dir, l, ev)
		section, undrawn := ladderSection(ev, dir)
		shareFigures(ctx, slices.Concat(figures, section.Figures))
		var err error
		if figures, err = r.saveFigures(dir, figures, ev); err != nil {
			return err
		}
		if figures, err = r.omitSingleRows(figures, ev); err != nil {
			return err
		}
		if undrawn != nil {
			ev.Notes = append(ev.Notes, undrawn.Error())
		} else if section.Title != "" {
			sections = append(sections, section)
		}
	}
	return r.writeReport(dir, figures, sections, info, ev)
}

// maxReportedSliceDim is the largest dimension in which a slice says enough about the energy to be drawn unasked.
const maxReportedSliceDim = 8

// planFigures lays out a run's figures. Its animation has only a title so far.
func (r Reporter) planFigures(dir string, t engine.Learner, ev *evaluate.Evaluation) (figures []plots.ReportFigure) {
	r = New(r.WithKeptStep(ev.Kept))
	add := func(file, caption string, wide bool, draw func() (*plots.Figure, error)) {
		var fig *plots.Figure
		err := recovering(func() (err error) { fig, err = draw(); return err })
		if err != nil {
			ev.Notes = append(ev.Notes, fmt.Sprintf("no %s: %v", file, err))
			return
		}
		figures = append(figures, plots.ReportFigure{Figure: fig, Title: file, Caption: caption, Wide: wide})
	}
	if r.recipe().hasLandscape() && r.Data.Dim <= maxReportedSliceDim {
		caption := "The model's density, with the training data."
		if r.recipe().hasPointMasses() {
			caption = "The model's energy, with the training data."
		}
		if r.Data.Dim > 2 {
			caption = "The model's energy on a slice through the mean of the data, along the two directions in which they spread most, with the data projected onto it. " +
				"Rows far from the slice, such as those of other categories, can appear at a high energy even in a good model."
		}
		shown := r
		if ev.States() != nil {
			shown = New(r.WithSampledRows(ev.States().X))
		}
		if shown.HasSampledRows() {
			caption = "The model's density, or its energy on a slice, with samples of it: the training data are not here."
		}
		add("landscape.png", caption, false, func() (*plots.Figure, error) { return shown.LandscapeFigure(t) })
	}
	kinds := r.FigureKinds()
	if slices.Contains(kinds, "samples") && ev.States() != nil {
		add(samplesFile, "Held-out data and samples of the model.", true, func() (*plots.Figure, error) { return r.SamplesFigure(ev.States(), t.Step()) })
	}
	if slices.Contains(kinds, "samples") && evaluate.BufferStates(ev) != nil {
		add(bufferFile, "Held-out data and states of the replay buffer.", true, func() (*plots.Figure, error) { return r.bufferFigure(evaluate.BufferStates(ev), t.Step()) })
	}
	for _, f := range r.recipe().ownFigures(ev) {
		add(f.file, f.caption, true, f.draw)
	}
	if data, sampled := evaluate.MeasuredPairs(ev); data != nil {
		add("pairs.png", "Frequencies and pair correlations of samples and of the training rows.", true, func() (*plots.Figure, error) {
			return r.pairsFigure(data, sampled, ev.Samples, t.Step())
		})
	}
	if r.hasContacts() {
		add("contacts.png", "How strongly each pair of sites is coupled.", false, func() (*plots.Figure, error) { return r.ContactsFigure(t) })
	}
	if slices.Contains(kinds, "weights") {
		add("weights.png", "The weights of the hidden units.", true, func() (*plots.Figure, error) { return r.WeightsFigure(t) })
	}
	add("curves.png", "Loss, energies and acceptance while training.", true, func() (*plots.Figure, error) { return CurvesFigure(dir, r.Config.Name) })
	const gif = "landscape.gif"
	figures = slices.Insert(figures, min(1, len(figures)), plots.ReportFigure{Title: gif, Caption: "The landscape forming, with the chains of the target rung."})

	// A slice shows little of a model in more dimensions, so its samples come first.
	if i := slices.IndexFunc(figures, func(f plots.ReportFigure) bool { return f.Title == samplesFile }); i > 0 && r.Data.Dim > 2 {
		figures = slices.Concat(figures[i:i+1], figures[:i], figures[i+1:])
	}
	return figures
}

// saveFigures draws figures into a run's folder, all at the same time, and returns those that the report has.
func (r Reporter) saveFigures(dir string, figures []plots.ReportFigure, ev *evaluate.Evaluation) ([]plots.ReportFigure, error) {
	undrawn, unsaved := make([]error, len(figures)), make([]error, len(figures))
	var writing sync.WaitGroup
	for i := range figures {
		f := &figures[i]
		writing.Go(func() {
			undrawn[i] = recovering(func() (err error) {
				path := filepath.Join(dir, f.Title)
				if f.Figure != nil {
					unsaved[i] = f.Figure.Save(path)
				} else if f.File, err = FormingGIF(dir, r.Config.Name); f.File != nil {
					unsaved[i] = files.WriteAtomic(path, f.File, 0o666)
				}
				return err
			})
		})
	}
	writing.Wait()
	out := figures[:0]
	for i, f := range figures {
		if undrawn[i] != nil {
			ev.Notes = append(ev.Notes, fmt.Sprintf("no %s: %v", f.Title, undrawn[i]))
		} else if f.Figure != nil || f.File != nil {
			out = append(out, f)
		}
	}
	return out, errors.Join(unsaved...) // errors of writing concern all figures, not a single one
}

// FigureKinds returns the kinds of figures that are possible for the model, as named by the plot command.
func (r Reporter) FigureKinds() (kinds []string) {
	if r.recipe().hasLandscape() {
		kinds = append(kinds, "landscape")
	}
	return append(kinds, r.recipe().figureKinds()...)
}

// recovering calls a function that draws a figure, and converts panics to errors: the plotting library can panic on some numbers, which must not
// end a run.
func recovering(draw func() error) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("the plot failed: %v", r)
		}
	}()
	return draw()
}
