package evaluate

import (
	"context"
	"errors"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// maxSharesTV is the total variation between the shares of subfamilies in data and model above which the evaluation warns.
const maxSharesTV = 0.15

// temperParts measures log Z with ladders for each subfamily, if the model has several. A single ladder would miss some of them, and
// might not show it.
func (e discreteRecipe) temperParts(ctx context.Context, w model.Snapshot, ev *Evaluation) error {
	const subfamilyStream = 3 // under rng.Evaluate; the training has divided the family in another way
	if ev.NLL != nil || !e.model.Discrete().MayHaveSubfamilies() || e.model.Config.Evaluate.Measure == 0 || e.model.WhyNoDensity() != "" {
		return nil
	}
	s, err := e.model.Discrete().FindSubfamilies(ctx, w.Theta, rng.Uint64(e.model.Config.Seed, rng.Evaluate, 0, subfamilyStream, 0))
	if errors.Is(err, model.ErrNoTrainingRows) {
		return nil
	}
	if s == nil {
		return err
	}
	if ev.subfamilies, err = e.model.Discrete().MeasureSubfamilies(ctx, s, w, 0); err != nil {
		return fmt.Errorf("log Z: %w", err)
	}
	ev.tempering = ev.subfamilies.Tempering
	last := ev.tempering.Final()
	ev.setVerdict(last)
	ev.Subfamilies, ev.SubfamiliesTV = last.Subfamilies, new(0.0)
	for _, p := range ev.Subfamilies {
		*ev.SubfamiliesTV += math.Abs(p.Model-p.Data) / 2
	}
	return nil
}

// compareEquilibrium compares samples with the model's own shares of the subfamilies with the training rows.
func (e discreteRecipe) compareEquilibrium(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation) error {
	s, err := e.model.Discrete().SampleSubfamilies(ctx, b, w, ev.subfamilies, e.drawOptions(e.model.Sampler().DefaultDraw(ev.Samples)))
	if err != nil {
		return err
	}
	train, sampled, err := e.evaluator.PairStatistics(s)
	if err != nil {
		return err
	}
	ev.PairsEquilibrium, err = agreement(train, sampled)
	return err
}

// HasUnmixedSubfamilies reports whether the evaluation has shown that chains from independent sites do not find the model's shares.
func HasUnmixedSubfamilies(ev *Evaluation) bool {
	return ev.Subfamilies != nil || ev.Status == tempering.StatusDoesNotMix
}

// wrongShares returns the advice for a model whose subfamilies have other shares than the data's; the zero value if they are close.
func (e Evaluator) wrongShares(ev *Evaluation) (none advice.Finding) {
	if ev.SubfamiliesTV == nil || *ev.SubfamiliesTV <= maxSharesTV {
		return none
	}
	worst := 0
	for k, p := range ev.Subfamilies {
		if w := ev.Subfamilies[worst]; p.Model-p.Data > w.Model-w.Data {
			worst = k
		}
	}
	p := ev.Subfamilies[worst]
	remedy := advice.Larger("loss.l2", 2*e.Config.Loss.L2)
	if !e.Config.Train.CorrectShares {
		remedy = advice.Set("train.correct_shares", true).Say("{} and the default buffer")
	}
	return advice.Warnf("subfamily_shares", "Subfamily %d has %.3g %% of the model's mass and %.3g %% of the data, and the total variation of all %d is %.2f; no chain of a training passes between them",
		worst+1, 100*p.Model, 100*p.Data, len(ev.Subfamilies), *ev.SubfamiliesTV).With(": sample from training rows, or train with ", remedy)
}

// subfamilyRows returns names, values and remarks about the model at equilibrium; none without subfamilies.
func (ev *Evaluation) subfamilyRows() (rows [][3]string) {
	doubt := ""
	if ev.Status != tempering.StatusMixes {
		doubt = "; not reliable"
	}
	if ev.SubfamiliesTV != nil {
		rows = append(rows, [3]string{"shares of subfamilies", fmt.Sprintf("%.3f", *ev.SubfamiliesTV),
			fmt.Sprintf("total variation between model and data, over %d%s", len(ev.Subfamilies), doubt)})
	}
	if a := ev.PairsEquilibrium; a != nil && !math.IsNaN(a.Pearson) {
		rows = append(rows, [3]string{"pairs at equilibrium", fmt.Sprintf("%.3f", a.Pearson), "Pearson's coefficient with the model's own shares" + doubt})
	}
	return rows
}
