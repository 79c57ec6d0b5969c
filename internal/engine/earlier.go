package engine

import (
	"bytes"
	"context"
	"slices"

	"gonum.org/v1/gonum/floats"
)

// This file has what only the cuts of earlier versions need. These gave hot rungs at least the step size of the target, whatever the reference
// and the mass, and adapted their factors to that.

// findEarlierRatios returns the step sizes of those versions divided by today's, [K]; nil if they are equal.
func (t *TemperedChains) findEarlierRatios() []float64 {
	eps := t.epsAt(t.step, 0)
	earlier := t.cfg.Spec.Sampler.RungStepSizes(eps, t.betas(), t.referenceStd())
	for k, size := range earlier {
		earlier[k] = max(size, eps)
	}
	now := t.rungStepSizes(eps)
	if slices.Equal(t.adaptSizes(earlier, eps), now) {
		return nil
	}
	return floats.DivTo(earlier, earlier, now)
}

// convertEarlierSizes changes the factors of a restored cut, so that its adapted step sizes stay. Fixed ones follow today's rule.
func (t *TemperedChains) convertEarlierSizes() {
	if ratios := t.findEarlierRatios(); ratios != nil && t.adapting.sizes != nil {
		t.adapting.sizes.Scale(ratios)
	}
}

// EarlierDigest returns the [Sampler.Digest] that those versions had after the start, by which their checkpoints name their sampling. The
// sampler must just have started with theta, and is started again.
func (s *Sampler) EarlierDigest(ctx context.Context, theta []float32) (string, error) {
	ratios, from := s.t.findEarlierRatios(), s.start
	if ratios == nil {
		return s.Digest()
	}
	from.Factors = floats.MulTo(ratios, ratios, s.t.factors())
	if err := s.StartFrom(theta, from); err != nil {
		return "", err
	}
	cut, err := s.t.Cut()
	if err != nil {
		return "", err
	}
	cut.Meta = bytes.Replace(cut.Meta, []byte(`,"bounded_steps":true`), nil, 1)
	digest, err := cut.Sum()
	if err != nil {
		return "", err
	}
	return digest, s.StartContext(ctx, theta)
}
