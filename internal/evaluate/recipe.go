package evaluate

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
	"github.com/kelvin-ebm/kelvin/internal/fit/baseline"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Evaluator measures one model.
type Evaluator struct{ *model.Model }

// New returns the evaluator of a model.
func New(m *model.Model) Evaluator { return Evaluator{m} }

// recipe returns how the model's kind is evaluated.
func (e Evaluator) recipe() recipe {
	plain := plainRecipe{e.Model, e}
	switch e.Kind() {
	case model.Table:
		return tableRecipe{plain}
	case model.Noise:
		return noiseRecipe{plain}
	case model.Scales:
		return scalesRecipe{noiseRecipe{plain}}
	case model.Discrete:
		return discreteRecipe{plain}
	case model.Conditional:
		return conditionalRecipe{plain}
	case model.Flow:
		return flowRecipe{plain}
	case model.Opaque:
		return opaqueRecipe{flowRecipe{plain}}
	}
	if e.Mixture != nil {
		return mixtureRecipe{plain}
	}
	return plain
}

// A recipe is what differs between families of models in an evaluation. Each embeds plainRecipe, and overrides what it does differently.
type recipe interface {
	likelihoodRecipe
	samplesRecipe
	adviceRecipe
	// describe adds what the recipe has chosen to a new evaluation.
	describe(ev *Evaluation)
	// measure fills a new evaluation with the metrics of the weights w. Its results are those of [Evaluator.Evaluate].
	measure(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, l engine.Learner) (*Evaluation, error)
	// borrowing calls evaluate, and may let it use the learner's memory meanwhile.
	borrowing(l engine.Learner, evaluate func() error) error
	// cost returns what the budget of an evaluation needs to know.
	cost() chainCost
	// plannedStages returns the parts of an evaluation that replicas share, with their work.
	plannedStages(ctx context.Context) []plan.Stage
	// checkGradients estimates the work for log Z in a check on a number of held-out rows during the training, in gradients.
	checkGradients(rows int) float64
}

// A likelihoodRecipe measures the density of a model. Unless a method says otherwise, the model must come from [model.Model.Encoded].
type likelihoodRecipe interface {
	// whyNoLikelihood returns why the model has no density; "" if it has one. It takes any model.
	whyNoLikelihood() string
	// directLikelihood sets the NLL if log Z needs no ladder: by quadrature, by enumeration of at most maxStates, or by importance sampling.
	directLikelihood(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, l engine.Learner, maxStates float64) error
	// temperParts measures log Z part by part, if one ladder cannot reach all parts of the model.
	temperParts(ctx context.Context, w model.Snapshot, ev *Evaluation) error
	// adaptLogZLadder changes the ladder that measures log Z.
	adaptLogZLadder(cfg *engine.SamplerConfig, o *sampling.TemperOptions, theta []float32) error
	// hasBetterLadder reports whether that ladder may give a reliable log Z where the one of the samples did not.
	hasBetterLadder() bool
	// monitor returns the likelihood of held-out rows during the training, as values of a record.
	monitor(ctx context.Context, m *Monitor, b *backend.Backend, w model.Snapshot, l engine.Learner) ([]runlog.Value, error)
	// networkEnergies returns the network's part of the energies of d's rows, without a base that was selected with held-out rows.
	networkEnergies(d *datasets.Dataset, energy weighted) weighted
	// fitBaselines fits the baselines that are affordable after so many training steps, and evaluates them at test [m·dim]. clean has the
	// training rows before they were encoded.
	fitBaselines(ctx context.Context, clean *datasets.Dataset, test []float64, steps int) ([]baseline.Estimate, error)
	// builtInBaseline returns the baseline that the training has fitted already, and its log density; nil if there is none.
	builtInBaseline() (estimate baseline.Estimate, logProb func(row []float64) float64)
	// annotateLikelihood adds the recipe's remarks and further likelihoods. It takes the model with its original rows.
	annotateLikelihood(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation) error
	// cells returns the number of sites or cells of the file in a row. It takes any model.
	cells() int
}

// A samplesRecipe draws the samples of an evaluation, and compares them with the rows.
type samplesRecipe interface {
	// drawOptions adapts the options of the samples.
	drawOptions(o model.DrawOptions) model.DrawOptions
	// reviseSamples may replace the samples once the likelihood has shown whether the chains mix.
	reviseSamples(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation) error
	// distances sets the distances between the samples and the rows.
	distances(ev *Evaluation) error
	// detectionInput returns what a classifier gets to tell samples from data.
	detectionInput(s *model.Samples) detectionInput
}

// An adviceRecipe says what to change.
type adviceRecipe interface {
	// expectsGap reports whether a large generalisation gap is normal. The model then only counts as overfitted if its baseline is better.
	expectsGap() bool
	// againstOverfitting returns the remedy for overfitting, apart from more rows, fewer steps and smaller layers.
	againstOverfitting(ev *Evaluation) advice.Remedy
	// betterSamples returns the remedy for samples that are unlike the data.
	betterSamples(ev *Evaluation) (lead string, _ remedies)
}
