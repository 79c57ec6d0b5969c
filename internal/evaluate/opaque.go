package evaluate

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// opaqueRecipe evaluates a network that is neither an energy nor a field, by the samples of its generator.
type opaqueRecipe struct{ flowRecipe }

func (e opaqueRecipe) whyNoLikelihood() string { return "the network is neither an energy nor a field" }

func (e opaqueRecipe) annotateLikelihood(context.Context, *backend.Backend, model.Snapshot, *Evaluation) error {
	return nil
}

func (e opaqueRecipe) describe(ev *Evaluation) {
	if ev.Explorer = "model.generator"; e.model.Config.Model.Generator == "" {
		ev.Explorer, ev.Samples = "none", 0
	}
}
