package sampling

import (
	"context"
	"math"

	"gonum.org/v1/gonum/mathext"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Settings for slice steps that a ladder mixes in by itself.
const (
	minScansForSlices = 64   // scans of a round after which the scales are compared: before that, the chains are far from the distribution
	minComparedStates = 16   // states for this
	addedSlices       = 4    // sweeps per scan, each of which moves up to eight coordinates
	differentScales   = 2    // spread of the logarithm of the slopes, in units of that of a Gaussian, above which the scales differ
	muchDifferent     = 0.75 // and the smallest spread that matters, so that small differences in many dimensions do not
)

// addSlices continues with slice steps among the others if the scales of the distribution differ from place to place.
// A step size that suits a wide place is then rejected in a narrow one, so that chains hardly enter and leave it.
func (t *temperer) addSlices(ctx context.Context) error {
	s, cfg := t.sampler, &t.cfg
	rows, err := s.Chains()
	if err != nil {
		return err
	}
	from, dim := s.Adapted(), s.Dim()
	target := rows[len(rows)-cfg.Spec.Chains*dim:]
	scales := from.Scales[len(from.Scales)-1].Factor
	if len(scales) != dim*dim || cfg.Spec.Chains < minComparedStates { // a diagonal says too little about correlated coordinates
		return nil
	}
	at, err := engine.NewEvaluator(t.backend, cfg.Spec.Energy(), t.theta, cfg.Spec.Chains)
	if err != nil {
		return err
	}
	defer at.Close()
	_, slopes, err := at.At(ctx, backend.To64(target))
	if err != nil || !scalesDiffer(slopes, scales, dim) {
		return err
	}
	cfg.Spec.Sampler.Slices = addedSlices
	return t.replaceSampler(ctx, from, rows)
}

// scalesDiffer reports whether the scale of a distribution depends on the place, from the gradients g [n·dim] of its energy at n of its
// states. factor is L [dim·dim], with LLᵀ the inverse of their second moment. For a Gaussian, |Lᵀg|² has the χ² distribution, whose
// logarithm has the variance ψ′(dim/2). In a funnel it has one that is many times as large.
func scalesDiffer(slopes, factor []float64, dim int) bool {
	var logs []float64
	for at := 0; at < len(slopes); at += dim {
		square := 0.0
		for i := range dim {
			pull := 0.0
			for j := range dim {
				pull += factor[j*dim+i] * slopes[at+j]
			}
			square += pull * pull
		}
		if v := math.Log(square); !math.IsNaN(v) && !math.IsInf(v, 0) {
			logs = append(logs, v)
		}
	}
	if len(logs) < minComparedStates {
		return false
	}
	usual := mathext.Zeta(2, float64(dim)/2)
	found := stat.Variance(logs, nil)
	return found > differentScales*differentScales*usual && found-usual > muchDifferent*muchDifferent
}
