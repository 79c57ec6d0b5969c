// Package runs trains an experiment in a folder.
package runs

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
)

type (
	Options = runs.Options
	Summary = runs.Summary
)

// Train trains, evaluates and writes a run.
func Train(ctx context.Context, cfg *experiment.Config, o Options) (*Summary, error) {
	return runs.Train(ctx, cfg, o)
}
