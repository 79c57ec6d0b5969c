package remote

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// This file reads and replaces checkpoints through one interface, whether they are in the folder of a run or in a cluster.

// LastCut stands for the step of the newest cut.
const LastCut = -1

// CutSource gives access to cuts.
type CutSource interface {
	Name() string
	Config(ctx context.Context) (*experiment.Config, error)
	// List returns what is known without reading the cuts, oldest first.
	List(ctx context.Context) ([]api.Cut, error)
	// Load reads a cut and verifies the hash of every part.
	Load(ctx context.Context, step int) (*checkpoint.Cut, error)
	// Kept returns the weights that early stopping has kept at the end of the training; nil if the model is that of the last cut.
	Kept(ctx context.Context) ([]checkpoint.Tensor, error)
	// Version returns a version for Replace, which fails if something has changed since.
	Version(ctx context.Context) (uint64, error)
	// Replace stores a cut, and removes the cuts of its step and later ones.
	Replace(ctx context.Context, cut *checkpoint.Cut, version uint64) error
	// HowToContinue explains how the training continues from a replaced cut.
	HowToContinue() string
}
