package evaluate

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/fit/baseline"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/internal/sampling/flowdensity"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The [Evaluation.NLLKind] of a flow: with its exact divergence, or with a random probe for each row.
const (
	byDivergence = "divergence"
	byProbes     = "divergence_estimate"
)

// annotateLikelihood measures the likelihood by the divergence of the flow, which needs no energy and no log Z.
func (e flowRecipe) annotateLikelihood(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation) error {
	field := model.FieldOf(e.model)
	if ev.NLLNote = field.WhyNoDensity(); ev.NLLNote != "" {
		return nil
	}
	density, err := field.DescribeDensity(b, w.Theta)
	if err != nil {
		return err
	}
	plan := e.evaluator.planDivergence(w.Step, e.model.Test.N())
	plan.adapt(&density)
	solver := flowdensity.NewSolver(b, density)
	defer solver.Close()
	measured := *e.model
	var test weighted
	if measured.Test, test, err = e.measureRows(ctx, solver, e.model.Test, plan.rows, plan.gradients); err != nil {
		return err
	}
	n := measured.Test.N()
	evaluator := New(&measured)
	testNLL, testErr := test.mean()
	evaluator.setFlowNLL(ev, solver.IsExact(), testNLL, testErr, n)
	if known := evaluator.trueNLL(n); known != nil {
		ev.TrueNLL = new(floats.Sum(known) / float64(n))
	}
	if n < 2 || e.model.Data.N() < baseline.MinRows {
		return nil
	}
	const maxTrainingRows = 1000
	_, train, err := e.measureRows(ctx, solver, e.model.Data, min(maxTrainingRows, max(n, baseline.MinRows)), plan.gradients/2)
	if err != nil {
		return err
	}
	trainNLL, trainErr := train.mean()
	g := generalisation{network: testNLL - trainNLL, networkErr: math.Hypot(testErr, trainErr)}
	ev.TrainNLL, ev.Gap, ev.GapError = evaluator.inDataUnits(trainNLL), &g.network, &g.networkErr
	if field.SpansSubspace() {
		ev.Notes = append(ev.Notes, "the rows lie in a subspace, where a thin enough density has any likelihood: it is not compared with baselines")
		return nil
	}
	baselines := evaluator.newBaselineFit(ev.Step)
	baselines.result = func() ([]baseline.Estimate, error) { return baselines.fit(ctx) } // Replicas would fit them for all test rows.
	floats.AddConst(ev.LogZOffset, test.values)                                          // The energy of a flow is −log p in the units of the data.
	err = evaluator.compare(ctx, ev, test, baselines)
	ev.Overfitted = ev.Overfitted || g.overfitted(e.model.Data.Dim) && (e.model.Config.Train.Patience == 0 || ev.betterBaseline() != nil)
	return err
}

// divergencePlan says how the likelihood of a flow keeps to its budget.
type divergencePlan struct {
	probes, rows, labels int
	gradients            int // of the field, after which no further rows are begun
}

// minPaths is the number of integrations that are made whatever they cost.
const minPaths = 64

// planDivergence plans for some test rows after a number of training steps. The divergence is exact if that should be affordable for all of
// them. Otherwise one probe is best, since the mean over the rows averages its errors too.
func (e Evaluator) planDivergence(steps, available int) divergencePlan {
	const trainingShare, freeShare = 0.1, 0.25
	dim, labels := e.Data.Dim, max(1, e.Classes)
	products := float64(models.NumParams(e.Network) + dim)
	if len(e.Data.Shape) > 1 || e.HasImages() { // Weights may be shared by all pixels.
		products *= float64(dim)
	}
	gradients := int(max(trainingShare*e.trainingGradients(steps), freeShare*freeProducts/products))
	affordable := gradients / flowdensity.UsualEvaluations / labels
	if dim <= flowdensity.MaxExactDim && available*dim <= affordable {
		return divergencePlan{dim, available, labels, gradients}
	}
	return divergencePlan{1, min(available, max(affordable, minPaths/labels, 2)), labels, gradients}
}

// adapt sets the probes, a batch that is a small part of the rows, and a tolerance that suffices for a mean.
func (p divergencePlan) adapt(density *flowdensity.Model) {
	const batches, tolerance = 4, 2e-4
	density.Probes, density.Pads, density.Tolerance = p.probes, true, tolerance
	density.Batch = min(density.Batch, p.probes*max(minPaths, (p.rows*p.labels+batches-1)/batches))
}

var errNoFlowDensity = errors.New("no likelihood: the density of the flow is not finite at some rows")

// measureRows returns at most limit random rows of d, in its order, with their −log p as they are scaled. It ends early after so many
// gradients, since a field that is rough in time takes many more steps than others.
func (e flowRecipe) measureRows(ctx context.Context, solver *flowdensity.Solver, d *datasets.Dataset, limit, gradients int) (*datasets.Dataset, weighted, error) {
	const orderStream = 62
	order := rng.New(e.model.Config.Seed, rng.Evaluate, orderStream, 0).Perm(d.N())
	nll, before := map[int]float64{}, solver.Gradients()
	for rows := range slices.Chunk(order[:min(limit, len(order))], max(2, solver.PathsAtOnce()/max(1, e.model.Classes))) {
		if solver.Gradients()-before > gradients {
			break
		}
		logP, _, err := solver.LogProb(ctx, flowdensity.Rows{X: takeRows(d, rows).Rows})
		if err != nil {
			return nil, weighted{}, fmt.Errorf("no likelihood: %w", err)
		}
		if !stats.AllFinite(logP) {
			return nil, weighted{}, errNoFlowDensity
		}
		for i, row := range rows {
			nll[row] = -logP[i]
		}
	}
	rows := slices.Sorted(maps.Keys(nll))
	some := takeRows(d, rows)
	some.Blocks = d.Blocks.Thinned(rows)
	measured := weighted{weights: some.Weights, blocks: some.Blocks}
	for _, row := range rows {
		measured.values = append(measured.values, nll[row])
	}
	return some, measured, nil
}

// takeRows returns some rows of d, without labels and blocks.
func takeRows(d *datasets.Dataset, rows []int) *datasets.Dataset {
	some := &datasets.Dataset{Name: d.Name, Dim: d.Dim, Shape: d.Shape, Law: d.Law, Affine: d.Affine}
	for _, i := range rows {
		if some.Rows = append(some.Rows, d.Row(i)...); d.Weights != nil {
			some.Weights = append(some.Weights, d.Weights[i])
		}
	}
	return some
}

// setFlowNLL records the likelihood of n scaled test rows. log Z is 0 in the units of the data.
func (e Evaluator) setFlowNLL(ev *Evaluation, isExact bool, nll, stdErr float64, n int) {
	kind := byProbes
	if isExact {
		kind = byDivergence
	}
	e.setNLL(ev, kind, nll, -model.LogZOffset(e.Model), stdErr)
	if n < ev.TestRows {
		ev.NLLRows = n
		ev.Notes = append(ev.Notes, fmt.Sprintf("the likelihood is that of %d of %d test rows, for its cost; log-probabilities can be asked for all", n, ev.TestRows))
	}
}

// addFlowLikelihood is [flowRecipe.annotateLikelihood] for the measured rows of a flow with contexts.
func (e conditionalRecipe) addFlowLikelihood(ctx context.Context, solver *contexts.Solver, ev *Evaluation, test measuredRows) error {
	if ev.NLLNote = model.FieldOf(e.model).WhyNoDensity(); ev.NLLNote != "" {
		return nil
	}
	test, err := e.measureFlowRows(ctx, solver, ev.Step, test)
	if err != nil {
		return err
	}
	nll, stdErr := test.weighted(e.model.Test, test.nll).mean()
	if math.IsNaN(nll) || math.IsInf(nll, 0) {
		return errNoFlowDensity
	}
	e.evaluator.setFlowNLL(ev, solver.Density.IsExact(), nll, stdErr, len(test.rows))
	return e.measureFit(ev, test, measuredRows{})
}

// measureFlowRows returns as many of the first rows as the budget after a number of steps allows, with their −log p.
func (e conditionalRecipe) measureFlowRows(ctx context.Context, solver *contexts.Solver, step int, test measuredRows) (measuredRows, error) {
	plan := e.evaluator.planDivergence(step, len(test.rows))
	plan.adapt(&solver.Density.Model)
	n := 0
	for n < plan.rows && solver.Density.Gradients() <= plan.gradients {
		next := min(plan.rows, n+max(2, solver.Density.PathsAtOnce()))
		nodes := e.model.Contexts().NodesOfRows(test.y[n*solver.Dim : next*solver.Dim])
		nll, _, err := solver.FlowEnergies(ctx, nodes, test.x[n*solver.Width:next*solver.Width])
		if err != nil {
			return test, fmt.Errorf("no likelihood: %w", err)
		}
		test.nll, n = append(test.nll, nll...), next
	}
	return measuredRows{rows: test.rows[:n], y: test.y[:n*solver.Dim], x: test.x[:n*solver.Width], nll: test.nll}, nil
}

// measureFlow returns −log p of the scaled test rows of a flow, with or without contexts, as far as the budget reaches.
func (e Evaluator) measureFlow(ctx context.Context, b *backend.Backend, w model.Snapshot) (weighted, error) {
	if recipe, has := e.recipe().(conditionalRecipe); has {
		solver, err := e.Contexts().NewSolver(b, w)
		if err != nil {
			return weighted{}, err
		}
		defer solver.Close()
		const orderStream = 63
		order := rng.New(e.Config.Seed, rng.Evaluate, orderStream, 0).Perm(e.Test.N())
		rows := measuredRows{rows: order[:min(len(order), e.Config.Evaluate.Samples)]}
		rows.y, rows.x = model.RowsWithContexts(e.Test, rows.rows)
		if rows, err = recipe.measureFlowRows(ctx, solver, w.Step, rows); err != nil {
			return weighted{}, err
		}
		return rows.weighted(e.Test, rows.nll), nil
	}
	density, err := model.FieldOf(e.Model).DescribeDensity(b, w.Theta)
	if err != nil {
		return weighted{}, err
	}
	plan := e.planDivergence(w.Step, e.Test.N())
	plan.adapt(&density)
	solver := flowdensity.NewSolver(b, density)
	defer solver.Close()
	_, nll, err := flowRecipe{plainRecipe{e.Model, e}}.measureRows(ctx, solver, e.Test, plan.rows, plan.gradients)
	return nll, err
}
