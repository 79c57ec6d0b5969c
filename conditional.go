package kelvin

import (
	"context"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/runs/autoconfig"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Conditional is p(y | x) of a model that was trained with contexts, for some contexts x. Results are in their order.
type Conditional struct {
	model    *Model
	contexts [][]float64
	options  ConditionalOptions
}

// ConditionalOptions are the settings of [Model.Given].
type ConditionalOptions struct {
	Seed uint64 // of the draws that a context needs; with 0, each call of [Conditional.Sample] gives new ones
	// Scans gives each context ladders with so many measured scans. With 0, quadrature or importance sampling are used where they suffice.
	Scans int
}

// Given returns the model's distributions for contexts [n][width], in the units of the data. A category of a table has an indicator for
// each value, as [Model.ContextColumns] lists them. Errors about the contexts come from the questions.
func (m *Model) Given(contexts [][]float64, o ConditionalOptions) *Conditional {
	return &Conditional{m, contexts, o}
}

// ContextColumns returns the names of the numbers of a context, with column=value for an indicator; nil unless the model was trained with
// columns of a table as its context.
func (m *Model) ContextColumns() []string {
	names, _ := ask(context.Background(), m, func(q *query.Model) ([]string, error) { return q.ContextColumns(), nil })
	return names
}

// Integrals has what is known about the integral over y for each context or row, [n] each.
type Integrals struct {
	// LogZ is log ∫ exp(−E(y | x)) dy in nats, and LogZError its standard error or, for a quadrature, the difference to a coarser grid. Both
	// are NaN for a flow.
	LogZ, LogZError []float64
	ESS             []float64 // effective sample size; +Inf for a quadrature
	// Unreliable says why some answers must not be used, by their index; it is empty if all may. Those without any estimate are NaN.
	Unreliable map[int]string
}

func integralsOf(in query.Integrals) Integrals {
	return Integrals{LogZ: in.LogZ, LogZError: in.LogZError, ESS: in.ESS, Unreliable: in.Unreliable}
}

// ConditionalSamples are draws of y for each context.
type ConditionalSamples struct {
	Rows [][][]float64 // [contexts][n][dim]
	Integrals
}

// Prediction summarises the distribution of y for each context.
type Prediction struct {
	Mode      [][]float64   // [contexts][dim], the most likely y; nil for a flow
	Mean, Std [][]float64   // [contexts][dim]
	Quantiles [][][]float64 // [contexts][levels][dim], of each coordinate by itself
	Integrals
}

// ConditionalLogProb has log p(y | x) of rows.
type ConditionalLogProb struct {
	LogProb []float64 // [rows], in nats and in the units of the data
	Integrals
}

// askGiven calls question with the contexts as the model takes them.
func askGiven[T any](ctx context.Context, c *Conditional, question func(*query.Model, *datasets.Dataset, query.Effort) (T, error)) (T, error) {
	return ask(ctx, c.model, func(q *query.Model) (none T, _ error) {
		flat, err := autoconfig.Flatten(c.contexts, 0)
		if err != nil {
			return none, fmt.Errorf("contexts: %w", err)
		}
		x, err := q.Contexts(flat, len(c.contexts[0]))
		if err != nil {
			return none, err
		}
		return question(q, x, query.Effort{Seed: given(c.options.Seed), Scans: c.options.Scans})
	})
}

// chunks divides a slice into parts of a size; nil stays nil.
func chunks[T any](all []T, size int) [][]T {
	return slices.Collect(slices.Chunk(all, max(1, size)))
}

// Sample draws n values of y for each context.
func (c *Conditional) Sample(ctx context.Context, n int) (*ConditionalSamples, error) {
	return askGiven(ctx, c, func(q *query.Model, x *datasets.Dataset, effort query.Effort) (*ConditionalSamples, error) {
		if effort.Seed == nil {
			effort.Seed = c.model.nextSeed(q)
		}
		got, err := q.Predict(ctx, x, query.PredictRequest{Effort: effort, Samples: n})
		if err != nil {
			return nil, err
		}
		return &ConditionalSamples{chunks(chunks(got.Samples, got.Dim), n), integralsOf(got.Integrals)}, nil
	})
}

// Predict returns the most likely y, its mean and standard deviation, and its quantiles at some probabilities, such as 0.05 and 0.95.
func (c *Conditional) Predict(ctx context.Context, levels ...float64) (*Prediction, error) {
	return askGiven(ctx, c, func(q *query.Model, x *datasets.Dataset, effort query.Effort) (*Prediction, error) {
		got, err := q.Predict(ctx, x, query.PredictRequest{Effort: effort, Summary: true, Levels: levels})
		if err != nil {
			return nil, err
		}
		return &Prediction{Mode: chunks(got.Mode, got.Dim), Mean: chunks(got.Mean, got.Dim), Std: chunks(got.Std, got.Dim),
			Quantiles: chunks(chunks(got.Quantiles, got.Dim), len(levels)), Integrals: integralsOf(got.Integrals)}, nil
	})
}

func (c *Conditional) score(ctx context.Context, rows [][]float64, logProb bool) (*query.Scores, error) {
	return askGiven(ctx, c, func(q *query.Model, x *datasets.Dataset, effort query.Effort) (*query.Scores, error) {
		points, err := pointsOf(q, rows)
		if err != nil {
			return nil, err
		}
		return q.Score(ctx, points, query.ScoreRequest{Contexts: x, Effort: effort, LogProb: logProb})
	})
}

// Energy returns E(y | x) of each row y. There must be a context for each row, or one for all. A row or a context with NaN gets NaN.
func (c *Conditional) Energy(ctx context.Context, rows [][]float64) ([]float64, error) {
	scores, err := c.score(ctx, rows, false)
	if err != nil {
		return nil, err
	}
	return scores.Energy, nil
}

// LogProb returns log p(y | x) = −E(y | x) − log Z(x) of each row y, as [Conditional.Energy] takes them. log Z(x) is measured now, once for
// each different context.
func (c *Conditional) LogProb(ctx context.Context, rows [][]float64) (*ConditionalLogProb, error) {
	scores, err := c.score(ctx, rows, true)
	if err != nil {
		return nil, err
	}
	return &ConditionalLogProb{scores.LogProb, integralsOf(*scores.Integrals)}, nil
}
