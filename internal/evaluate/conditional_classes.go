package evaluate

import (
	"cmp"
	"context"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file evaluates a conditional model whose contexts are classes. The ladders of a class run once, and answer all its rows.

// temperClasses samples every class, and gives the solver the results.
func (e conditionalRecipe) temperClasses(ctx context.Context, b *backend.Backend, w model.Snapshot, solver *contexts.Solver, o model.DrawOptions) ([]*model.Samples, error) {
	const seedStream = 63
	o.Seed = rng.Uint64(e.model.Config.Seed, rng.Evaluate, seedStream, 0, 0)
	classes := make([]*model.Samples, e.model.Classes)
	for label := range classes {
		s, err := e.model.Contexts().SampleClass(ctx, b, w, label, e.model.Contexts().LaddersOfClass(), o)
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return nil, fmt.Errorf("label %d: %w", label, err)
		}
		r := contexts.Result{LogZ: math.NaN(), LogZError: math.NaN(), Method: contexts.ByLadders, Doubt: s.Round.LogZDoubt(), Samples: backend.To64(s.X)}
		if z := s.Round.LogZ; z != nil {
			r.LogZ, r.LogZError = z.Bridge-s.Tempering.LogZOffset, z.BridgeErr
		}
		solver.Know(e.model.Contexts().OneHot(label), r)
		classes[label] = s
	}
	return classes, nil
}

// measureClasses runs the ladders of an evaluation, and sets the verdict of the class that mixes worst.
func (e conditionalRecipe) measureClasses(ctx context.Context, b *backend.Backend, w model.Snapshot, solver *contexts.Solver, ev *Evaluation) error {
	const minSamples = 256 // of a class, for the coverage of its intervals
	settings, ladders := e.model.Config.Evaluate, e.model.Contexts().LaddersOfClass()
	o := e.model.Sampler().DefaultDraw(max(minSamples, settings.Samples/e.model.Classes))
	draws := (o.Samples + ladders - 1) / ladders
	o.Gap = max(1, min(o.Gap, settings.Measure/draws))
	scans := max(settings.Measure, draws*o.Gap)
	o.Scans, o.Stop = untilReliable(scans, e.model.Lengths().Longest()*scans, ladders)
	classes, err := e.temperClasses(ctx, b, w, solver, o)
	if err != nil {
		return err
	}
	worst := model.LeastMixed(classes)
	ev.setVerdict(worst.Round)
	ev.Verdict += fmt.Sprintf(" (label %d, the worst of %d)", worst.Labels[0], e.model.Classes)
	ev.Explorer, ev.ExplorerAccept, ev.SwapAccept = "for each class by itself", worst.Accept, worst.Round.SwapAccept()
	return nil
}

// monitorClasses returns the conditional likelihood of held-out rows during the training.
func (e conditionalRecipe) monitorClasses(ctx context.Context, m *Monitor, b *backend.Backend, w model.Snapshot) ([]runlog.Value, error) {
	o := model.DrawOptions{Samples: e.model.Contexts().LaddersOfClass(), Gap: 1}
	o.Burn, o.Scans, o.Stop = e.evaluator.checkLengths(e.model.Contexts().LaddersOfClass())
	if _, err := e.temperClasses(ctx, b, w, m.solver, o); err != nil {
		return nil, err
	}
	return e.monitorRows(ctx, m)
}
