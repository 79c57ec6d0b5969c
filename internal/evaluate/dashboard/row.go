package dashboard

import (
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// row is a run as the page gets it.
type row struct {
	Run
	Cells map[string]string `json:"cells,omitempty"` // the figures that the run has, by their keys, as `coordinator compare` prints them
	Doubt string            `json:"doubt,omitempty"` // the verdict on the chains of its evaluation, unless that is good
}

// formatRow adds the texts of a run's results.
func formatRow(r Run, figures []summary.Figure) row {
	out := row{Run: r, Cells: map[string]string{}}
	if r.Details == nil || r.Details.Summary == nil {
		return out
	}
	run := r.Details.Summary
	for _, f := range figures {
		if run.Has(f.Key) {
			out.Cells[f.Key] = run.FormatFigure(f)
		}
	}
	switch {
	case run.Verdict != tempering.StatusMixes.Phrase() && run.Verdict != summary.Exact:
		out.Doubt = run.Verdict
	case run.Unmixed:
		out.Doubt = tempering.StatusDoesNotMix.Phrase()
	}
	return out
}
