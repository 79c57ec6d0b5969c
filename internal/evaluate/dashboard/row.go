package dashboard

import "github.com/kelvin-ebm/kelvin/internal/support/summary"

// row is a run as the page gets it.
type row struct {
	Run
	Cells map[string]cell `json:"cells,omitempty"` // by the keys of the figures that the run has
}

// cell is a figure of a run.
type cell struct {
	Text  string `json:"text"`            // as `coordinator compare` prints it
	Basis string `json:"basis,omitempty"` // see [summary.Run.Basis]
}

// formatRow adds the texts of a run's figures, and what says against which runs they can be ranked.
func formatRow(r Run, figures []summary.Figure) row {
	out := row{Run: r, Cells: map[string]cell{}}
	if r.Details == nil || r.Details.Summary == nil {
		return out
	}
	for _, f := range figures {
		if run := r.Details.Summary; run.Has(f.Key) {
			out.Cells[f.Key] = cell{run.FormatFigure(f), run.Basis(f)}
		}
	}
	return out
}
