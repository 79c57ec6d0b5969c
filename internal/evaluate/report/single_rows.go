package report

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// This file keeps rows that a reader could recognise out of report.html, which people pass on without the run's folder.

// The figures that may show such rows.
const (
	samplesFile  = "samples.png"
	bufferFile   = "buffer.png"
	contextsFile = "contexts.png"
)

// omitSingleRows returns the figures for the report. It leaves out the values of named test rows, and images of the data, also those that
// a replay buffer may have begun with.
func (r Reporter) omitSingleRows(figures []plots.ReportFigure, ev *evaluate.Evaluation) (_ []plots.ReportFigure, err error) {
	as, areImages := imagesOf(r.Data)
	figures = slices.DeleteFunc(figures, func(f plots.ReportFigure) bool { return f.Title == contextsFile || areImages && f.Title == bufferFile })
	if at := slices.IndexFunc(figures, func(f plots.ReportFigure) bool { return f.Title == samplesFile }); areImages && at >= 0 && r.Test.N() > 0 {
		title, subtitle := New(r.WithKeptStep(ev.Kept)).title("samples", ev.Step)
		figures[at].Caption = "Samples of the model. The file of this name in the run's folder has them beside held-out data."
		figures[at].Figure, err = r.imagesFigure(as, backend.To64(ev.States().X), nil, title, subtitle, false)
	}
	return figures, err
}
