package evaluate

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/baseline"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/mdnfit"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// conditionalRecipe evaluates p(y | x) on held-out pairs: each row has its own log Z, its own intervals and its own ladders.
type conditionalRecipe struct{ plainRecipe }

// ContextMetrics are the results of a conditional model that concern its contexts.
type ContextMetrics struct {
	Rows    int            `json:"rows"`    // test rows that were measured
	Methods map[string]int `json:"methods"` // how many of them each method has answered: mixture, quadrature, importance, bridge or flow
	// LogZError is the root mean square of the errors of their log Z(x), in nats; nil for a flow.
	LogZError *float64   `json:"log_z_error"`
	Coverage  []Coverage `json:"coverage"`
	// Tempered is the number of those contexts that were given ladders, also where they needed none.
	Tempered int `json:"tempered"`
	// Unreliable has the contexts whose ladders do not mix, or whose answers are in doubt for another reason.
	Unreliable []UnreliableContext `json:"unreliable"`
	// NeedsLadders says that ladders have found mass that the cheaper methods miss. All contexts then get ladders, also in later questions.
	NeedsLadders bool `json:"needs_ladders,omitempty"`

	levels []float64          // the distribution function at each coordinate of each measured row
	blocks *dependence.Blocks // of these rows
}

// UnreliableContext is a test row whose answers must not be used.
type UnreliableContext struct {
	Row     int    `json:"row"` // among the test rows, from 1 on
	Problem string `json:"problem"`
}

const mixtureNetworkName = "mixture density network"

func (e conditionalRecipe) describe(ev *Evaluation) {
	if e.model.Contexts().CorrectsMixture() {
		ev.Base = "a " + mixtureNetworkName
	}
	if t := e.model.Table().Transform(); t != nil {
		const listed = 8
		var forms []string
		for j, n := range t.Numbers {
			ev.Transforms = append(ev.Transforms, string(n.Kind))
			if text := n.Form.String(); text != "" && len(forms) < listed {
				forms = append(forms, fmt.Sprintf("%s (%s)", model.NamesOr(e.model.Data, "y")[j], text))
			}
		}
		if forms != nil {
			ev.Notes = append(ev.Notes, "answers keep these steps, bounds and point masses: "+strings.Join(forms, ", ")+"; model.bounds gives other bounds")
		}
	}
	if e.model.IsShortRun() {
		ev.Notes = append(ev.Notes, "the training's chains are short-run, and all answers are those of exp(−E): use the default loss and sampler to learn that density")
	}
}

// cost leaves the lengths as they are, since [conditionalRecipe.measureRows] keeps to the budget by the number of rows.
// The ladders of classes are shortened as those of a plain energy are.
func (e conditionalRecipe) cost() chainCost {
	if e.model.Contexts().AreClasses() {
		ladders := e.model.Classes * e.model.Contexts().LaddersOfClass()
		return chainCost{sampleChains: ladders, logZLadders: ladders}
	}
	return chainCost{fixed: true}
}

func (e conditionalRecipe) whyNoLikelihood() string {
	if e.model.Field() != nil {
		return flowRecipe(e).whyNoLikelihood()
	}
	return e.plainRecipe.whyNoLikelihood()
}

func (e conditionalRecipe) againstOverfitting(*Evaluation) advice.Remedy {
	if e.model.Config.Train.Patience == 0 {
		return more("train.patience", 0, usualPatience)
	}
	return moreDecay(e.model.Config)
}

// measure evaluates the model on its test rows. A step that fails leaves a note, and the others continue.
func (e conditionalRecipe) measure(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, _ engine.Learner) (*Evaluation, error) {
	ev.NLLNote, ev.Explorer = e.whyNoLikelihood(), "for each context by itself"
	if e.model.Test.N() == 0 {
		ev.Notes = append(ev.Notes, "no test rows to compare with")
		if !e.isNormalised(ev) {
			return ev, nil
		}
	}
	solver, err := e.model.Contexts().NewSolver(b, w)
	if err != nil {
		ev.Notes = append(ev.Notes, err.Error())
		return ev, nil
	}
	defer solver.Close()
	reportActivity(ctx, "log Z and samples of the contexts")
	if e.model.Test.N() == 0 {
		_, err := e.measureTrainingRows(ctx, solver, ev)
		return ev, err
	}
	if e.model.Contexts().AreClasses() {
		if err := e.measureClasses(ctx, b, w, solver, ev); err != nil {
			return nil, fmt.Errorf("evaluate: %w", err)
		}
	}
	test, err := e.measureRows(ctx, solver, e.model.Test, e.model.Config.Evaluate.Samples, e.allowedEvaluations(w.Step), true)
	if err != nil {
		return nil, fmt.Errorf("evaluate: %w", err)
	}
	e.describeTest(ev, test)
	optional := func(err error) {
		if err != nil && ctx.Err() == nil {
			ev.Notes = append(ev.Notes, err.Error())
		}
	}
	if e.model.Field() != nil {
		optional(e.addFlowLikelihood(ctx, solver, ev, test))
	} else if ev.NLLNote == "" {
		if !e.model.Contexts().AreClasses() {
			test, err = e.checkMethods(ctx, solver, ev, test)
			optional(err)
		}
		train, err := e.measureTrainingRows(ctx, solver, ev)
		optional(err)
		optional(e.measureFit(ev, test, train))
	}
	if e.model.Config.Evaluate.Figures && !e.model.Contexts().AreClasses() {
		optional(e.drawExamples(ctx, solver, ev, test))
	}
	if ctx.Err() != nil {
		ev.Notes = append(ev.Notes, "interrupted: metrics are missing")
		return ev, fmt.Errorf("evaluate: %w", ctx.Err())
	}
	ev.summariseFit()
	e.evaluator.advise(ev)
	return ev, nil
}

// measuredRows are rows of a data set with the answers for their contexts.
type measuredRows struct {
	rows    []int     // in the data set
	y, x    []float64 // [n·dim] and [n·width], as the data set has them
	results []contexts.Result
	nll     []float64 // [n], −log p(y | x) of the scaled rows; nil for a flow
}

// allowedEvaluations returns how often the energy may be evaluated for the test rows, after so many training steps.
func (e conditionalRecipe) allowedEvaluations(steps int) float64 {
	const free = 3e6 // some seconds for the default MLP
	budget := e.model.Config.Evaluate.Budget
	if budget == 0 {
		return math.Inf(1)
	}
	return max(free, budget*e.evaluator.trainingGradients(steps))
}

// rowsAtOnce is the number of test rows in a part of the evaluation, which one replica answers.
const rowsAtOnce = 128

// measureRows answers the contexts of at most limit rows, in a random order, for about so many evaluations of the energy. The first
// rows show how many that are, and replicas may take the others. With shapes, each also gets a sample and the distribution function at its row.
func (e conditionalRecipe) measureRows(ctx context.Context, solver *contexts.Solver, d *datasets.Dataset, limit int, allowed float64, shapes bool) (m measuredRows, err error) {
	const orderStream, seedStream = 60, 61
	order := rng.New(e.model.Config.Seed, rng.Evaluate, orderStream, 0).Perm(d.N())
	task := func(rows []int) contexts.Task {
		y, x := model.RowsWithContexts(d, rows)
		o := contexts.Options{Seed: rng.Uint64(e.model.Config.Seed, rng.Evaluate, seedStream, uint32(len(m.rows)), 0), Scans: e.scans(), Ladders: solver.NeedsLadders}
		if shapes {
			o.Samples = 1
			o.Points, _ = e.model.Contexts().StatesOfRows(y)
		}
		m.rows, m.y, m.x = append(m.rows, rows...), append(m.y, y...), append(m.x, x...)
		return contexts.Task{Contexts: x, Options: o}
	}
	parts := slices.Collect(slices.Chunk(order[:min(limit, len(order))], rowsAtOnce))
	if len(parts) == 0 {
		return m, fmt.Errorf("%d rows to measure, want at least 1", limit)
	}
	first, before := task(parts[0]), solver.Evaluations()
	if m.results, err = solver.Solve(ctx, first.Contexts, first.Options); err != nil {
		return m, err
	}
	var tasks []contexts.Task
	for cost := float64(solver.Evaluations() - before); 1+len(tasks) < len(parts) && cost*float64(1+len(tasks)) < allowed; {
		tasks = append(tasks, task(parts[1+len(tasks)]))
	}
	others, err := solver.SolveAll(ctx, tasks)
	if err != nil {
		return m, err
	}
	m.results = append(m.results, slices.Concat(others...)...)
	if e.model.Field() != nil {
		return m, nil
	}
	if m.nll, _, err = solver.Energies(ctx, e.model.Contexts().NodesOfRows(m.y), m.x, false); err != nil {
		return m, err
	}
	for i, r := range m.results {
		m.nll[i] += r.LogZ
	}
	return m, nil
}

// scans returns the measured scans of a context's ladders: evaluate.measure if the user has set it, else 0 for the default.
func (e conditionalRecipe) scans() int {
	if !e.model.Lengths().MeasureGiven || e.model.Config.Evaluate.Measure == 0 {
		return 0
	}
	return max(contexts.MinScans, e.model.Config.Evaluate.Measure)
}

// weighted returns numbers of the measured rows with the weights of these in d.
func (m measuredRows) weighted(d *datasets.Dataset, values []float64) weighted {
	out := weighted{values: values, blocks: d.Blocks.Thinned(m.rows)}
	for i := 0; d.Weights != nil && i < len(m.rows); i++ {
		out.weights = append(out.weights, d.Weights[m.rows[i]])
	}
	return out
}

// describeTest sets the samples, the coverage and the likelihood of the measured test rows.
func (e conditionalRecipe) describeTest(ev *Evaluation, test measuredRows) {
	n := len(test.rows)
	c := &ContextMetrics{Rows: n, Methods: map[string]int{}, Unreliable: []UnreliableContext{}}
	var samples []float64
	var sampled []int
	var squares float64
	for i, r := range test.results {
		c.Methods[r.Method]++
		squares += r.LogZError * r.LogZError
		if !slices.ContainsFunc(r.Samples, math.IsNaN) {
			samples, sampled, c.levels = append(samples, r.Samples...), append(sampled, test.rows[i]), append(c.levels, r.CDF...)
		}
	}
	c.blocks = e.model.Test.Blocks.Thinned(sampled)
	c.Coverage = coverageOf(c.levels, e.model.Data.Dim, c.blocks)
	ev.Contexts, ev.Samples, ev.TestRows = c, len(sampled), n
	ev.Coverage50, ev.Coverage90 = ev.coverageNumber(0.5).Value, ev.coverageNumber(headlineLevel).Value
	if sampled != nil {
		ev.samples = e.model.Contexts().SamplesOfRows(samples, sampled)
	}
	for i := 0; e.model.Contexts().AreClasses() && i < len(sampled); i++ {
		ev.samples.Labels = append(ev.samples.Labels, int32(e.model.Test.Labels[sampled[i]]))
	}
	if n < min(e.model.Test.N(), e.model.Config.Evaluate.Samples) {
		ev.Notes = append(ev.Notes, fmt.Sprintf("measured on %d of %d test rows; for more, use evaluate.budget: 0", n, e.model.Test.N()))
	}
	if ev.NLLNote != "" {
		return
	}
	nll, stdErr := test.weighted(e.model.Test, test.nll).mean()
	if math.IsNaN(nll) || math.IsInf(nll, 0) {
		ev.NLLNote = "some test rows have no finite energy or no log Z(x)"
		return
	}
	e.evaluator.setNLL(ev, byContext, nll, 0, stdErr)
	ev.LogZ, c.LogZError = nil, new(math.Sqrt(squares/float64(n)))
	ev.NLLDoubt = test.doubt()
}

// doubt returns why the mean likelihood of the rows is not reliable; "" if it is.
func (m measuredRows) doubt() string {
	doubtful := 0
	for _, r := range m.results {
		if r.Doubt != "" {
			doubtful++
		}
	}
	if float64(doubtful) <= toleratedShare*float64(len(m.rows)) {
		return ""
	}
	return fmt.Sprintf("log Z(x) is in doubt for %d of %d contexts", doubtful, len(m.rows))
}

// byContext is the NLLKind of a conditional model; ContextMetrics.Methods has the details.
const byContext = "contexts"

// measureFit compares the likelihood of the test rows with that under a mixture density network, and with that of training rows, if
// there are any.
func (e conditionalRecipe) measureFit(ev *Evaluation, test, train measuredRows) (err error) {
	if ev.NLL == nil || len(test.rows) < 2 {
		return nil
	}
	mixture := e.model.Contexts().Mixture()
	if mixture == nil {
		if mixture, err = mdnfit.Fit(e.model.Contexts().TrainingStates(), mdnfit.Options{Seed: e.model.Config.Seed, Single: true, Threads: e.model.Config.Backend.Threads}); err != nil {
			return fmt.Errorf("baseline: %w", err)
		}
	}
	setting := baseline.Components(mixture.Components) + ", stopped early"
	if n := mixture.Members(); n > 1 {
		setting = fmt.Sprintf("the mean of %d with %s", n, setting)
	}
	if e.model.Contexts().CorrectsMixture() {
		setting = ownBase
	}
	behind, behindErr := test.weighted(e.model.Test, e.lossTo(mixture, test)).mean()
	ev.addEstimate(Estimate{Name: mixtureNetworkName, Setting: setting, NLL: *ev.NLL - behind, Better: &behind, StdErr: &behindErr})
	if train.nll == nil {
		return nil
	}
	nll, stdErr := train.weighted(e.model.Data, train.nll).mean()
	if math.IsNaN(nll+stdErr) || math.IsInf(nll, 0) {
		return nil
	}
	g := generalisation{gap: ev.stateNLL - nll, stdErr: math.Hypot(stdErr, valueOrZero(ev.NLLError))}
	g.network, g.networkErr = g.gap, g.stdErr
	if e.model.Contexts().CorrectsMixture() {
		onTraining, trainingErr := train.weighted(e.model.Data, e.lossTo(mixture, train)).mean()
		g.network, g.networkErr = behind-onTraining, math.Hypot(behindErr, trainingErr)
	}
	ev.TrainNLL, ev.Gap, ev.GapError, ev.Overfitted = e.evaluator.inDataUnits(nll), &g.gap, &g.stdErr, g.overfitted(e.model.Data.Dim) && !e.expectsGap()
	return nil
}

// lossTo returns by how many nats a mixture explains each row better than the model does.
func (e conditionalRecipe) lossTo(mixture *mdn.Network, m measuredRows) []float64 {
	nodes, width := e.model.Contexts().NodesOfRows(m.y), e.model.Contexts().Dim()
	var ofStates []float64
	for i, states := range slices.Collect(slices.Chunk(nodes.States, nodes.PerRow*e.model.Data.Dim)) {
		ofStates = append(ofStates, mixture.At(m.x[i*width:(i+1)*width]).LogDensities(states)...)
	}
	floats.Scale(-1, ofStates)
	nll, _ := nodes.Energies(ofStates, nil)
	return floats.SubTo(nll, m.nll, nll)
}

// Example is a test row with samples for its context, in the units of the data.
type Example struct {
	Row      int       // among the test rows, from 1 on
	Observed []float64 // [dim]
	Samples  []float64 // [n·dim]
}

// drawExamples draws the samples for the figure of some contexts.
func (e conditionalRecipe) drawExamples(ctx context.Context, solver *contexts.Solver, ev *Evaluation, test measuredRows) error {
	const examples, samples = 6, 1000
	n, dim, scaling := min(examples, len(test.rows)), e.model.Data.Dim, e.model.Constants().Data
	results, err := solver.Solve(ctx, test.x[:n*e.model.Contexts().Dim()], contexts.Options{Samples: samples, Seed: e.model.Config.Seed, Ladders: solver.NeedsLadders})
	for i, r := range results {
		if !slices.ContainsFunc(r.Samples, math.IsNaN) {
			row := test.rows[i]
			ev.examples = append(ev.examples, Example{row + 1, scaling.Raw(test.y[i*dim : (i+1)*dim]), e.model.Contexts().PointsOfStates(r.Samples)})
		}
	}
	return err
}

// Examples returns the contexts that an evaluation of a conditional model has sampled for a figure; nil for other evaluations.
func Examples(ev *Evaluation) []Example { return ev.examples }
