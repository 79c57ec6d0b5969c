package samplers

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// SourceOf hands out given uniforms.
var SourceOf = sourceOf

// Proposal is the distribution of the next state of a kernel whose test was left out.
func (k discreteMALA) Proposal(p Point, eps *Node) models.SiteDistribution { return k.proposal(p, eps) }

// Changes are the logarithms of the weights of all changes of one site.
func (k gibbsWithGradients) Changes(p Point) *Node { return k.changes(p) }

// Kernels and errors that programs reach only through a Config.
type (
	DMALA        = discreteMALA
	GWG          = gibbsWithGradients
	Gibbs        = gibbsKernel
	Metropolis   = metropolisKernel
	NoStartError = noStartError
)
