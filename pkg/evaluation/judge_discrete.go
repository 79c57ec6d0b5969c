package evaluation

import (
	"errors"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/support/subsample"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

func (p siteSpace) distributions(spec *engine.Spec, given *Constants) error {
	spec.Space = p.Data.Space
	if p.Config.Model.Base == "sites" {
		spec.SiteBase = p.sites
		if given != nil && given.Sites != nil {
			spec.SiteBase = &models.Sites{Space: p.Data.Space, Logs: given.Sites}
		}
	}
	if t := p.Config.Tempering; t.Fresh() {
		spec.SiteReference = p.sites
		if t.Reference == "uniform" {
			q := models.UniformSites(p.Data.Space)
			spec.SiteReference = &q
		}
	}
	return nil
}

func (p siteSpace) exact(b *backend.Backend, w trainedState, ev *Evaluation, l engine.Learner, most float64) error {
	if engine.Enumerable(p.chains.Spec) > most {
		return nil
	}
	logZ, err := engine.LogZByEnumeration(b, p.chains.Spec, w.theta)
	if err != nil {
		return err
	}
	nll, stdErr, err := p.nllWith(logZ, l)
	if err != nil {
		return err
	}
	p.likely(ev, "enumeration", nll, logZ, stdErr)
	return nil
}

func (p siteSpace) distances(ev *Evaluation) error {
	train, model, err := p.counted(ev.samples)
	if err != nil {
		return err
	}
	test, err := diagnostics.CountPairs(p.Data.Space, p.Test.States(), p.Test.Weights)
	if err != nil {
		return err
	}
	ev.pairsOf = [2]*diagnostics.Pairs{train, model}
	if ev.PairsTrain, err = agreement(train, model); err != nil {
		return err
	}
	if ev.PairsTest, err = agreement(test, model); err != nil {
		return err
	}
	return p.beyondPairs(ev, train, model)
}

func agreement(data, model *diagnostics.Pairs) (*diagnostics.Agreement, error) {
	a, err := data.Agree(model)
	if err != nil {
		return nil, err
	}
	return &a, nil
}

// beyondPairs compares the correlations of three sites, the diversity of the samples, and the samples after half of the scans.
func (p siteSpace) beyondPairs(ev *Evaluation, train, model *diagnostics.Pairs) error {
	space, rows := p.Data.Space, p.Data.States()
	samples, err := space.Compact(ev.samples.X)
	if err != nil {
		return err
	}
	if three := train.AgreeOnTriples(model, rows, p.Data.Weights, samples, p.Config.Seed); !math.IsNaN(three) {
		ev.Triples = &three
	}
	diversity, err := diagnostics.Diversify(space, rows, p.Data.Weights, samples)
	if err != nil {
		return err
	}
	ev.Diversity = &diversity
	if len(ev.samples.half) < len(ev.samples.X) { // the samples are of several scans
		return nil
	}
	before, err := space.Compact(ev.samples.half[:len(ev.samples.X)])
	if err != nil {
		return err
	}
	counted, err := diagnostics.CountPairs(space, before, nil)
	if err != nil {
		return err
	}
	ev.PairsHalf, err = agreement(train, counted)
	return err
}

// picture draws the plane in which the training rows differ most.
func (p siteSpace) picture(rows, samples []float64, o plots.SamplesOptions) (*plots.Figure, error) {
	plane, err := diagnostics.PrincipalPlane(spread(p.Data, principalRows), p.Data.Dim)
	if err != nil {
		return nil, err
	}
	o.Subtitle += whereRows(rows, ", held-out data on the left, in the plane in which the training rows differ most")
	o.XLabel, o.YLabel = "first principal axis", "second"
	return plots.SamplesAgainstData(plane.Of(rows), plane.Of(samples), o)
}

// shownPairs limits the number of points in a panel of PairsFigure.
const shownPairs = 20_000

// PairsFigure plots frequencies and pair correlations of samples against those of the training rows.
func (p *Parts) PairsFigure(samples *Samples, step int) (*plots.Figure, error) {
	if p.sites == nil {
		return nil, errors.New("pairs: the data are real numbers, want bits or categories")
	}
	if p.Data.N() == 0 {
		return nil, fmt.Errorf("pairs: want the training rows to hold the samples against: %w", p.Missing)
	}
	data, model, err := p.counted(samples)
	if err != nil {
		return nil, err
	}
	return p.pairsFigure(data, model, len(samples.X)/p.Data.Dim, step)
}

func (p *Parts) pairsFigure(data, model *diagnostics.Pairs, samples, step int) (*plots.Figure, error) {
	agreement, err := data.Agree(model)
	if err != nil {
		return nil, err
	}
	x, y := data.Correlations(model)
	x, y = subsample.Evenly(x, 1, shownPairs), subsample.Evenly(y, 1, shownPairs)
	title, subtitle := p.title("samples against the training rows", step)
	return plots.Agreement(title, fmt.Sprintf("%s, %d samples", subtitle, samples),
		plots.Compared{Name: "frequencies", Note: fmt.Sprintf("differ by at most %.2g", agreement.OneMax), Data: data.One, Model: model.One},
		plots.Compared{Name: "pair correlations", Note: fmt.Sprintf("Pearson %.3f", agreement.Pearson), Data: x, Model: y})
}

// counted returns the pair statistics of the weighted training rows and of samples.
func (p *Parts) counted(samples *Samples) (data, model *diagnostics.Pairs, err error) {
	rows, err := p.Data.Space.Compact(samples.X)
	if err != nil {
		return nil, nil, err
	}
	if model, err = diagnostics.CountPairs(p.Data.Space, rows, nil); err != nil {
		return nil, nil, err
	}
	data, err = diagnostics.CountPairs(p.Data.Space, p.Data.States(), p.Data.Weights)
	return data, model, err
}
