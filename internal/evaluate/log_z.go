package evaluate

import (
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// bridgeLikelihood measures log Z on a ladder, and computes the likelihood from it if there is none by quadrature.
func (e Evaluator) bridgeLikelihood(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, l engine.Learner) error {
	if ev.isDirect() && ev.NLL != nil {
		return nil
	}
	if err := e.recipe().temperParts(ctx, w, ev); err != nil {
		return err
	}
	if known := ev.tempering != nil && ev.tempering.Final().LogZ != nil; e.needsOwnLadder(ev, known) {
		t, err := e.measureLogZ(ctx, b, w)
		switch {
		case err != nil && !(known && ctx.Err() != nil):
			return fmt.Errorf("log Z: %w", err)
		case err == nil && (!known || t.Final().LogZDoubt() == ""):
			ev.tempering = t
			if known || ev.Verdict == "" {
				ev.setVerdict(t.Final())
			}
		}
	}
	if ev.tempering == nil || ev.tempering.Final().LogZ == nil {
		if ev.NLL == nil && ev.NLLNote == "" {
			ev.NLLNote = fmt.Sprintf("no quadrature in %d dimensions, and no log Z was measured", e.Data.Dim)
			if why := e.WhyNoDensity(); why != "" {
				ev.NLLNote = why
			}
			if ev.tempering != nil && ev.tempering.Final().LogZFault != "" {
				ev.NLLNote = "no log Z: " + ev.tempering.Final().LogZFault
			}
		}
		return nil
	}
	last := ev.tempering.Final()
	ev.Evidence = last.LogZ
	if ev.NLL != nil {
		return nil
	}
	logZ := last.LogZ.Bridge - ev.tempering.LogZOffset
	nll, stdErr, err := e.nllWith(logZ, l)
	if err != nil {
		return err
	}
	if z := last.LogZ.BridgeErr; !math.IsNaN(z) {
		stdErr = math.Hypot(stdErr, z)
	}
	e.setNLL(ev, "bridge", nll, logZ, stdErr)
	ev.NLLDoubt = last.LogZDoubt()
	for _, a := range last.Judge().Findings {
		if a.Level == "bad" || a.Level == "warn" && slices.Contains([]string{"log_z", "known_values"}, a.Code) {
			ev.addNote(a.Prefix("log Z: "))
		}
	}
	return nil
}

// untilReliable returns rules that allow more scans than the given ones if log Z needs them and they will probably help.
func (e Evaluator) untilReliable(scans int) (maxScans int, stop sampling.Until) {
	return untilReliable(scans, e.Lengths().Longest()*scans, e.Config.MeasuringChains())
}

func untilReliable(scans, maxScans, ladders int) (int, sampling.Until) {
	return maxScans, sampling.Until{LogZ: &sampling.ForLogZ{After: scans, Within: maxScans, Restarts: tempering.RestartsForLogZ(ladders)}}
}

// needsOwnLadder reports whether log Z needs a ladder of its own: if it is not known from that of the samples, or not reliable and the recipe has
// a better one.
func (e Evaluator) needsOwnLadder(ev *Evaluation, known bool) bool {
	if ev.NLL != nil || e.Config.Evaluate.Measure == 0 || e.WhyNoDensity() != "" && !e.Lengths().ForceLogZ {
		return false
	}
	return !known || e.PastModels() == nil && e.recipe().hasBetterLadder() && ev.tempering.Final().LogZDoubt() != ""
}

// measureLogZ tempers the model with an exact kernel, only for log Z.
func (e Evaluator) measureLogZ(ctx context.Context, b *backend.Backend, w model.Snapshot) (*sampling.Tempering, error) {
	cfg, err := e.Sampler().LogZConfig(w, rng.Uint64(e.Config.Seed, rng.Evaluate, 0, 2, 0))
	if err != nil {
		return nil, err
	}
	o := sampling.CheckedFrom(sampling.TemperOptions{AdaptScans: e.Config.Evaluate.Scans}, e.Sampler().StartingRows)
	o.Scans, o.Stop = e.untilReliable(e.Config.Evaluate.Measure)
	if err := e.recipe().adaptLogZLadder(&cfg, &o, w.Theta); err != nil {
		return nil, err
	}
	o.Stop = e.untilPrecise(o.Stop, 0, 0)
	o.Scan = reportScans(ctx, "log Z")
	t, err := sampling.Temper(ctx, b, cfg, w.Theta, model.InDataUnits(e.Model, e.Sampler().Sharded(o)))
	if err != nil {
		return nil, err
	}
	t.Name = e.Config.Name
	return t, nil
}
