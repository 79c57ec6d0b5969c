package evaluation

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// space is what depends on the kind of states.
type space interface {
	// distributions sets the base and the reference of the chains. given has the constants of a model whose weights are used; nil for none.
	distributions(spec *engine.Spec, given *Constants) error
	// exact computes the likelihood of the test rows with an exact log Z, if there are at most so many discrete states, or dimensions to integrate.
	exact(b *backend.Backend, w trainedState, ev *Evaluation, l engine.Learner, states float64) error
	// distances compares the samples with the rows.
	distances(ev *Evaluation) error
	// picture draws samples that are not images next to held-out rows, if there are any.
	picture(rows, samples []float64, o plots.SamplesOptions) (*plots.Figure, error)
}

type (
	realSpace struct{ *Parts } // real numbers
	siteSpace struct{ *Parts } // sites with bits or categories
)

func (p *Parts) space() space {
	if p.Data.Space.Discrete() {
		return siteSpace{p}
	}
	return realSpace{p}
}

func (p realSpace) distributions(spec *engine.Spec, given *Constants) error {
	cfg := p.Config
	q, err := p.gaussian(cfg.Tempering.ReferenceScale)
	if err != nil {
		return fmt.Errorf("tempering.reference_scale: %w", err)
	}
	for i, sd := range q.Std { // the model is trained on rows with noise
		q.Std[i] = math.Hypot(sd, cfg.Tempering.ReferenceScale*cfg.Loss.DataNoise)
	}
	if n := p.noisy(); n != nil {
		if q, err = p.repairedGaussian(); err != nil {
			return fmt.Errorf("data: %w", err)
		}
		for i, sd := range q.Std {
			q.Std[i] = math.Hypot(sd, n.SigmaMax)
		}
	}
	based := cfg.Model.Base == "gaussian" || cfg.Model.Base == "mixture"
	switch {
	case given != nil:
		if based = given.Base != nil; based {
			q = *given.Base
		}
	case p.Mixture != nil:
		q = p.Mixture.Moments()
	}
	p.Gaussian = q
	if based {
		p.Base = &q
	}
	if cfg.Tempering.Fresh() {
		p.Reference = &q
	}
	p.data.Base = p.Base
	spec.Base, spec.Reference, spec.Mixture = p.Base, p.Reference, p.Mixture
	return nil
}

func (p realSpace) exact(_ *backend.Backend, _ trainedState, ev *Evaluation, l engine.Learner, _ float64) error {
	if !p.integrable() {
		return nil
	}
	return p.quadrature(ev, l)
}

// integrable reports whether log Z can be computed on a grid: in one or two dimensions, unless the density has peaks that are much narrower
// than the data.
func (p *Parts) integrable() bool {
	if p.Data.Space.Discrete() || p.Data.Dim > 2 || p.Mixture != nil && p.Mixture.Discrete != nil {
		return false
	}
	if p.Mixture == nil {
		return true
	}
	const finest = 0.02 // in standard deviations of a column
	whole, narrowest := p.Mixture.Moments().Std, math.Inf(1)
	for _, factor := range p.Mixture.Factors {
		for j, s := range whole {
			at := j
			if len(factor) > len(whole) {
				at = j*len(whole) + j
			}
			narrowest = min(narrowest, factor[at]/s)
		}
	}
	return narrowest > finest
}

// quadrature integrates the density in one or two dimensions.
func (p *Parts) quadrature(ev *Evaluation, l engine.Learner) error {
	dim := p.Data.Dim
	integrate := diagnostics.NLL2D
	if dim == 1 {
		integrate = diagnostics.NLL1D
	}
	const batch = 4096 // learners accept any number of points, so small batches avoid padding
	within := func(lo, hi float64) (diagnostics.NLL, error) {
		ev.NLLBox = &[2]float64{lo, hi}
		return integrate(energies(l), all(p.Test), diagnostics.Quadrature{Batch: batch, Fixed: true, Lo: slices.Repeat([]float64{lo}, dim), Hi: slices.Repeat([]float64{hi}, dim)})
	}
	var nll diagnostics.NLL
	var err error
	if walls, walled := p.Config.Sampler.Bounds(); walled {
		nll, err = within(walls.Lo, walls.Hi)
	} else {
		nll, err = integrate(energies(l), all(p.Test), diagnostics.Quadrature{Batch: batch})
	}
	if errors.Is(err, diagnostics.ErrNotIntegrable) {
		// A network without a base may be unbounded below. Then restrict the distribution to a large square, with a note.
		ev.NLLNote = err.Error()
		lo, hi := bounds(all(p.Data))
		mid, half := (lo+hi)/2, 5*(hi-lo)/2
		nll, err = within(mid-half, mid+half)
	}
	if err != nil {
		return err
	}
	if p.transform != nil {
		if nll.NLL, nll.StdErr, err = p.nllWith(nll.LogZ, l); err != nil {
			return err
		}
	}
	p.likely(ev, "quadrature", nll.NLL, nll.LogZ, nll.StdErr)
	return nil
}

func (p realSpace) distances(ev *Evaluation) error {
	samples := backend.To64(ev.samples.X)
	w, err := diagnostics.SlicedWassersteinFrom(samples, rowsOf(p.Test, p.Config.Seed), diagnostics.SlicedOptions{Seed: p.Config.Seed, Projections: p.Config.Evaluate.Projections})
	if err != nil {
		return err
	}
	ev.SlicedW1, ev.SlicedW2 = &w.W1, &w.W2
	ev.Outside = new(outside(samples, p.Data, p.learntNoise()))
	distribution := p.Test.Law
	if distribution == nil || len(distribution.Modes) == 0 {
		return nil
	}
	c, err := diagnostics.Coverage(samples, distribution.Modes, distribution.ModeWeights, distribution.ModeRadius)
	if err != nil {
		return err
	}
	ev.Modes, ev.ModesHit, ev.ModeTV, ev.InsideAny = &c.Modes, &c.Hit, &c.TV, &c.Inside
	return nil
}

func (p realSpace) picture(rows, samples []float64, o plots.SamplesOptions) (*plots.Figure, error) {
	if p.Data.Dim == 2 {
		o.Subtitle += whereRows(rows, ", held-out data on the left")
		o.XLabel, o.YLabel = p.axes()
		return plots.SamplesAgainstData(rows, samples, o)
	}
	return p.pairsOfColumns(rows, samples, o.Title, o.Subtitle+whereRows(rows, ", with held-out data, which are in front above the diagonal"))
}

// whereRows returns the part of a subtitle that says where the rows are.
func whereRows(rows []float64, where string) string {
	if len(rows) == 0 {
		return ", without the data, which are not here"
	}
	return where
}
