package sampling

import (
	"context"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/subsample"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/mixtures"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Settings for references that cover several places: how often a ladder is repeated with one at most, and the chains, the steps and the
// distance of the kept states with which a place is explored.
const (
	coveringRounds = 3
	placeChains    = 32
	placeSteps     = 600
	placeThin      = 10
)

// untilCovered tempers the energy with a Gaussian reference. Four findings show that chains do not come from one place to another easily: the
// ladders disagree or need slice steps, chains that begin at other minima stay apart, or the ladder has far fewer states at a minimum than the
// curvature of the energy promises. It then fits a mixture of normal distributions to the states of all places, and tempers again with this as the reference,
// from which chains come to every place directly. If a search finds modes that the Gaussian does not cover, the reference is a mixture of
// these from the start. A reference that the user has set stays.
func (o SampleOptions) untilCovered(ctx context.Context, b *backend.Backend, e models.Energy, temper func(cfg engine.SamplerConfig, other *besides, refit bool) (*Tempering, error)) error {
	cfg := o.ladder(e)
	dim := e.Dim()
	_, walled := o.Sampler.Bounds()
	refit := o.FindReference && !walled && cfg.Spec.Reference != nil
	var modes *survey
	surveyed := false // whether the reference is the mixture of these modes
	coverModes := func() {
		if q, err := modes.mixture(o.Reference); err == nil { // otherwise the verdict says what is missing
			moments := q.Moments()
			cfg.Tempering.Reference, surveyed = "gaussian", true
			cfg.Spec.Mixture, cfg.Spec.Reference, cfg.Spec.Start = q, &moments, &moments
			if s := &cfg.Spec.Sampler; s.Kind == "mala" || s.Kind == "hmc" { // one step size does not suit modes of different widths
				s.Independent = max(1, s.Independent)
			}
		}
	}
	if refit && dim <= surveyDim && !models.FactorsMatrices(e) {
		var err error
		if modes, err = surveyModes(ctx, b, e, o.Weights, o.ReferenceStd, o.Seed); err != nil {
			return err
		}
		if modes.beyond(o.Reference) {
			coverModes()
		}
	}
	var states []float64
	narrow := false // whether scales differ from place to place
	for i := range coveringRounds {
		refit = refit && i < coveringRounds-1
		other := o.besides(e)
		t, err := temper(cfg, other, refit)
		if err != nil {
			return err
		}
		last := t.Final()
		if cfg.Spec.Mixture != nil {
			last.Reference = tempering.MixtureReference
		}
		if last.Elsewhere != nil && !last.Elsewhere.Apart && last.Elsewhere.Places == tempering.FromSearch && t.Ended != "interrupted" {
			missed, err := o.weigh(ctx, b, e, other.found, t)
			if err != nil {
				return err
			}
			other.found = append(other.found, missed...)
		}
		checkRounding(last, backend.To64(t.X), t.Energy, dim, o.names)
		missed := last.Elsewhere != nil && last.Elsewhere.Missed()
		if t.Ended != "interrupted" && modes.check(last, t.X) && refit && !surveyed && !missed {
			if coverModes(); surveyed {
				continue
			}
		}
		if !refit || t.Ended == "interrupted" || !missed && !t.unfinished && !last.Disagree() {
			return nil
		}
		if missed {
			for place := range slices.Chunk(other.found, dim) {
				x, err := o.near(ctx, b, e, place)
				if err != nil {
					return err
				}
				states = append(states, x...)
			}
			if i == 0 { // as many states of the ladder as of a place
				states = append(states, subsample.Evenly(backend.To64(t.passed), dim, placeChains*placeSteps/placeThin)...)
			}
		} else {
			states = backend.To64(t.passed)
		}
		if narrow = narrow || last.Slices > 0; narrow {
			x, err := o.narrowPlaces(ctx, b, e, states)
			if err != nil {
				return err
			}
			states = append(states, x...)
		}
		q, _, err := mixtures.Fit(states, dim, mixtures.Options{Seed: o.Seed})
		if err != nil { // then the verdict says what is missing
			if !t.unfinished {
				return nil
			}
			refit = false
			continue
		}
		moments := q.Moments()
		cfg.Tempering.Reference = "gaussian" // it does not move
		cfg.Spec.Mixture, cfg.Spec.Reference, cfg.Spec.Start = q, &moments, &moments
	}
	return nil
}

// near returns states [n·dim] of chains that begin at a place, and have step sizes that suit it.
func (o SampleOptions) near(ctx context.Context, b *backend.Backend, e models.Energy, place []float32) ([]float64, error) {
	sampler := samplers.Config{Kind: "mala", Steps: placeSteps, AcceptTarget: new(0.57)}.WithDefaults()
	t, err := samplers.Run(ctx, b, samplers.RunOptions{Sampler: sampler, Network: e, Params: o.Weights, Chains: placeChains, Start: slices.Repeat(place, placeChains),
		Burn: placeSteps, Thin: placeThin, Trajectory: true, Seed: o.Seed})
	if err != nil {
		return nil, err
	}
	return t.Trajectory, nil
}
