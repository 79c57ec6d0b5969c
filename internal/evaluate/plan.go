package evaluate

import (
	"cmp"
	"context"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// PlanTraining estimates the resources for the training and its evaluation on a number of replicas, see [model.Model.Plan].
func (e Evaluator) PlanTraining(ctx context.Context, replicas int, measured *tempering.Round) (*plan.Plan, error) {
	job, err := e.PlannedJob(ctx)
	if err != nil {
		return nil, err
	}
	return e.Plan(ctx, replicas, measured, job)
}

// PlannedJob returns the work of the whole training, and of the evaluation that follows it within evaluate.budget.
func (e Evaluator) PlannedJob(ctx context.Context) (*plan.Job, error) {
	e, _, err := e.withinBudget(ctx, e.Steps)
	if err != nil {
		return nil, err
	}
	c, t := e.Config, e.Config.Tempering
	matching, _ := c.SlowerFrom()
	job := &plan.Job{
		Steps: e.Steps, MatchingSteps: min(matching, e.Steps), TrainingGradients: e.trainingGradients(e.Steps), TimedGradients: e.trainingGradients(1),
		Points: min(programs.PointsAtOnce(e.Network, e.Test.N()), max(e.Test.N(), c.Evaluate.Samples)),
	}
	job.LearningGradients = job.TrainingGradients - e.trainingGradients(e.Steps-1)
	if c.Loss.Chains() {
		job.TimedGradients = float64(t.Scans*t.Rungs*t.Chains) * e.stepGradients()
		job.LearningGradients = max(job.LearningGradients-job.TimedGradients, float64(c.Train.Batch))
		// The total must include that lower limit, since a plan takes the rest of it for the steps of score matching.
		later := float64(job.Steps-job.MatchingSteps) * (job.TimedGradients + job.LearningGradients)
		job.TrainingGradients = e.trainingGradients(job.MatchingSteps) + later
	}
	switch rows := e.validationRows().N(); {
	case c.Evaluate.Every == 0 || rows == 0:
	case model.IsValidatedByLoss(e.Model):
		job.CheckGradients = float64(e.Steps/c.Evaluate.Every) * energyGradients * float64(model.CountHeldOutBatches(e.Model)*c.Train.Batch)
	case e.recipe().whyNoLikelihood() == "":
		job.CheckGradients = float64(e.Steps/c.Evaluate.Every) * (energyGradients*float64(rows) + e.recipe().checkGradients(rows))
	}
	job.Stages = e.recipe().plannedStages(ctx)
	return job, nil
}

// energyGradients is the work of an energy without its gradient, in gradients.
const energyGradients = 0.5

// checkGradients assumes that a grid has as many points as the largest enumeration.
func (e plainRecipe) checkGradients(int) float64 {
	c := e.model.Config
	if e.evaluator.recipe().cost().quadrature {
		return energyGradients * maxMonitoredStates
	}
	rungs := model.MeasuredRungs(e.model)
	scans, ofScan := c.Evaluate.Scans+c.Evaluate.Measure, e.evaluator.stepGradients()
	if c.Evaluate.CheckScans > 0 {
		scans = 2 * c.Evaluate.CheckScans
		ofScan = cmp.Or(float64(c.Train.ChainSteps), ofScan)
	}
	return float64(scans*rungs*c.MeasuringChains()) * ofScan
}

func (e tableRecipe) checkGradients(int) float64 { return energyGradients * drawsInTraining }

func (e scalesRecipe) checkGradients(int) float64 { return energyGradients * imagesInTraining }

// checkGradients assumes the default, in which each row is ranked among draws of the mixture for its context.
func (e conditionalRecipe) checkGradients(rows int) float64 {
	const maxRows, statesOfRow = 2000, 64
	return energyGradients * float64(min(rows, maxRows)*statesOfRow)
}

func (e plainRecipe) plannedStages(ctx context.Context) []plan.Stage {
	c := e.model.Config
	var samples, logZ, maxSamples, maxLogZ int
	if !e.evaluator.recipe().cost().fixed {
		once := e.model.Lengths()
		once.Patience = 1
		samples, logZ = New(e.model.WithLengths(c.Evaluate, once)).chainScans(e.model.Steps)
		maxSamples, maxLogZ = e.evaluator.chainScans(e.model.Steps)
	}
	each := e.evaluator.stepGradients()
	drawing := model.SampleStage(ctx, e.model, c.Evaluate.Samples)
	drawing.Gradients, drawing.MaxGradients = float64(samples)*each, float64(maxSamples)*each
	if samples == 0 { // a flow or a descent for each sample
		drawing.Gradients = float64(c.Evaluate.Samples * c.Sampler.Steps)
		drawing.MaxGradients = drawing.Gradients
	}
	stages := []plan.Stage{drawing}
	if logZ > 0 {
		rungs := model.MeasuredRungs(e.model)
		ladder := model.LadderStage(e.model, "log Z", rungs, e.evaluator.recipe().cost().logZLadders)
		ladder.Gradients, ladder.MaxGradients = float64(logZ)*each, float64(maxLogZ)*each
		stages = append(stages, ladder)
	}
	return stages
}

// plannedStages assumes that every test row gets ladders, as far as the budget allows. Quadrature and importance sampling are usually cheaper.
func (e conditionalRecipe) plannedStages(ctx context.Context) []plan.Stage {
	if e.model.Field() != nil {
		return e.plainRecipe.plannedStages(ctx)
	}
	rows := min(e.model.Test.N(), e.model.Config.Evaluate.Samples)
	parts := max(1, (rows+rowsAtOnce-1)/rowsAtOnce)
	chains, gradients := contexts.LadderWork(rows, e.model.Data.Dim, e.model.Config.Tempering.Rungs, e.evaluator.stepGradients(), e.allowedEvaluations(e.model.Steps))
	return []plan.Stage{{Name: "contexts", Shards: parts, Rows: chains, InTurn: true, Gradients: gradients, MaxGradients: gradients}}
}
