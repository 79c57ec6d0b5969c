// Package evaluation builds the parts of an experiment, for a training loop of your own.
package evaluation

import (
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

type (
	Parts      = model.Model
	Evaluation = evaluate.Evaluation
	Learner    = engine.Learner
	Report     = engine.Report
)

// Build loads the data and makes the model; network and loss may be nil.
func Build(cfg *experiment.Config, network models.Network, loss losses.Loss) (*Parts, error) {
	return model.Build(cfg, network, loss)
}
