package evaluate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file turns an evaluation into its part of a run's summary.

// KeyFigures returns the figures by which runs are compared, in the order of display: the metrics with a direction, each after its
// counterpart of the validation rows if it has one, then the loss and the time. The list must not be modified.
var KeyFigures = sync.OnceValue(func() (all []summary.Figure) {
	for _, n := range (&Evaluation{}).Numbers() {
		if n.Better == Neither {
			continue
		}
		f := summary.Figure{Key: n.Key, Title: n.Title, Unit: n.Unit, Format: n.Format, Higher: n.Better == Higher}
		f.OfDensity = n.Unit == "nats" || strings.Contains(n.Key, "bits_per_dim")
		f.OfSamples, f.OfTest = !f.OfDensity, !slices.Contains([]string{"modes_hit", "mode_tv", "label_accuracy"}, n.Key)
		if _, has := (&Validation{}).listFigures()[n.Key]; has {
			v := f
			v.Key, v.Title, v.OfTest = summary.Validation+f.Key, "validation "+strings.TrimPrefix(f.Title, "test "), false
			all = append(all, v)
		}
		all = append(all, f)
	}
	return append(all, summary.Figure{Key: summary.LossKey, Title: "loss", Format: "%.4g"}, summary.Figure{Key: summary.SecondsKey, Title: "seconds", Format: "%.0f"})
})

// KeyFigureNamed returns the figure with a key; false if there is none.
func KeyFigureNamed(key string) (summary.Figure, bool) {
	i := slices.IndexFunc(KeyFigures(), func(f summary.Figure) bool { return f.Key == key })
	if i < 0 {
		return summary.Figure{}, false
	}
	return KeyFigures()[i], true
}

// listFigures returns the metrics by the keys of those of the test rows.
func (v *Validation) listFigures() map[string]*float64 {
	return map[string]*float64{summary.NLLKey: v.NLL, summary.MMDKey: v.MMD2, slicedKey: v.SlicedW2}
}

const slicedKey = "sliced_w2"

// ResultOf returns what an evaluation adds to the summary of its run; nil for nil.
func ResultOf(ev *Evaluation) *summary.Result {
	if ev == nil {
		return nil
	}
	r := &summary.Result{Figures: map[string]float64{}, Errors: map[string]float64{}, Missing: map[string]string{},
		HasDensity: ev.NLL != nil || ev.Withheld != "" && ev.LogZ != nil,
		Verdict:    cmp.Or(ev.Status, ev.SamplesStatus).Phrase(), Unmixed: ev.SamplesStatus == tempering.StatusDoesNotMix}
	if strings.HasPrefix(ev.Verdict, summary.Exact) {
		r.Verdict = summary.Exact
	}
	for _, n := range ev.Numbers() {
		switch {
		case n.Better == Neither || hasScaledDistances(ev) && (n.Key == slicedKey || n.Key == summary.MMDKey):
		case n.Value != nil:
			r.Figures[n.Key] = *n.Value
		case n.Missing != "":
			const maxReason = 300 // Clusters keep a summary in their log.
			r.Missing[n.Key] = fmt.Sprintf("%.*s", maxReason, usertext.OneLine(n.Missing))
		}
	}
	for key, stdErr := range map[string]*float64{summary.NLLKey: ev.NLLError, summary.GainKey: ev.GainError, "generalisation_gap": ev.GapError} {
		if _, has := r.Figures[key]; has && stdErr != nil {
			r.Errors[key] = *stdErr
		}
	}
	if ev.MixtureNLL != nil {
		r.Figures[summary.MixtureKey] = *ev.MixtureNLL
	}
	if mixture := ev.findMixture(); mixture != nil && ev.NLLDoubt != "" {
		r.Figures[summary.DoubtfulGainKey] = -*mixture.Better
	}
	if IsOfBlend(ev) {
		r.Figures[summary.BetaKey] = ev.Blend.Beta
	}
	r.PoorFit, r.Kept = ev.PoorFit, ev.Kept
	if v := ev.Validation; v != nil {
		if v.MixtureNLL != nil {
			r.Figures[summary.Validation+summary.MixtureKey] = *v.MixtureNLL
		}
		r.ValidationRows, r.Batches = v.Rows, v.Batches
		for key, value := range v.listFigures() {
			if value != nil {
				r.Figures[summary.Validation+key] = *value
			}
		}
	}
	switch {
	case ev.NLLNoise > 0:
		r.Density = fmt.Sprintf("rows with noise σ = %.3g", ev.NLLNoise)
	case ev.SubspaceDim > 0:
		r.Density = fmt.Sprintf("a subspace of %d dimensions", ev.SubspaceDim)
	}
	return r
}
