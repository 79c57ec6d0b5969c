package report

import (
	"fmt"
	"math"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func (r discreteRecipe) ownFigures(ev *evaluate.Evaluation) []ownFigure {
	if ev.Subfamilies == nil {
		return nil
	}
	caption := "The share of each subfamily in the training rows and in the model at equilibrium."
	return []ownFigure{{"subfamilies.png", caption, func() (*plots.Figure, error) { return r.subfamiliesFigure(ev) }}}
}

// subfamiliesFigure plots the shares of the model against those of the data, also as logarithms, which show the small subfamilies.
func (r discreteRecipe) subfamiliesFigure(ev *evaluate.Evaluation) (*plots.Figure, error) {
	shares := plots.Compared{Name: "shares", Note: fmt.Sprintf("total variation %.3f", *ev.SubfamiliesTV)}
	logs := plots.Compared{Name: "log10 of the shares"}
	for _, p := range ev.Subfamilies {
		shares.Data, shares.Model = append(shares.Data, p.Data), append(shares.Model, p.Model)
		if p.Data > 0 && p.Model > 0 {
			logs.Data, logs.Model = append(logs.Data, math.Log10(p.Data)), append(logs.Model, math.Log10(p.Model))
		}
	}
	title, subtitle := r.reporter.title(fmt.Sprintf("%d subfamilies", len(ev.Subfamilies)), ev.Step)
	if ev.Status != tempering.StatusMixes {
		subtitle += ", not reliable"
	}
	return plots.Agreement(title, subtitle, shares, logs)
}

// subfamiliesSections returns the table of the subfamilies, with the unreliable ones marked; none if the model has no subfamilies.
func subfamiliesSections(ev *evaluate.Evaluation) []plots.Section {
	if ev.Subfamilies == nil {
		return nil
	}
	table := plots.DataTable{Columns: []string{"subfamily", "training rows", "share of the data", "share of the model", "log Z", "rungs", "scans", "restarts", "R̂"}}
	for k, p := range ev.Subfamilies {
		table.Rows = append(table.Rows, []string{strconv.Itoa(k + 1), strconv.Itoa(p.Rows), fmt.Sprintf("%.3g", p.Data), fmt.Sprintf("%.3g", p.Model),
			sampling.Uncertain(p.LogZ, p.Err), strconv.Itoa(p.Rungs), strconv.Itoa(p.Scans), strconv.FormatUint(p.Restarts, 10), fmt.Sprintf("%.3f", p.RHat)})
		marked := make([]bool, len(table.Columns))
		marked[0] = !p.Reliable()
		table.Marked = append(table.Marked, marked)
	}
	notes := []string{"Chains do not pass between these parts of the family, so each has ladders of its own. Those of a marked one are not reliable. " +
		"The section on tempering shows the ladders of the part with most of the model's mass."}
	return []plots.Section{{Title: "Subfamilies", Notes: notes, Tables: []plots.DataTable{table}}}
}
