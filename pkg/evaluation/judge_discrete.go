package evaluation

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/notice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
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
	test, err := diagnostics.NewSiteRows(p.Data.Space, p.Test.States(), p.Test.Weights)
	if err != nil {
		return err
	}
	ev.pairsOf = [2]*diagnostics.SiteRows{train, model}
	if ev.PairsTrain, err = agreement(train, model); err != nil {
		return err
	}
	if ev.PairsTest, err = agreement(test, model); err != nil {
		return err
	}
	if ev.PairsIdeal, err = p.idealPairs(train, len(ev.samples.X)/p.Data.Dim); err != nil {
		return err
	}
	return p.beyondPairs(ev, train)
}

// idealPairs compares the training rows with n independent draws from themselves.
func (p siteSpace) idealPairs(train *diagnostics.SiteRows, n int) (*diagnostics.Agreement, error) {
	const idealStream = 46 // under rng.Evaluate
	rows, sites := p.Data.States(), p.Data.Space.Sites
	sums := slices.Repeat([]float64{1}, p.Data.N())
	copy(sums, p.Data.Weights)
	floats.CumSum(sums, sums)
	stream := rng.New(p.Config.Seed, rng.Evaluate, idealStream, 0)
	var drawn []uint8
	for range n {
		i, _ := slices.BinarySearch(sums, stream.Float64()*sums[len(sums)-1])
		drawn = append(drawn, rows[i*sites:][:sites]...)
	}
	counted, err := diagnostics.NewSiteRows(p.Data.Space, drawn, nil)
	if err != nil {
		return nil, err
	}
	return agreement(train, counted)
}

func agreement(data, model *diagnostics.SiteRows) (*diagnostics.Agreement, error) {
	a, _, _, err := data.Agree(model, 0)
	if err != nil {
		return nil, err
	}
	return &a, nil
}

// beyondPairs compares the correlations of three sites, the diversity of the samples, and the samples after half of the scans.
func (p siteSpace) beyondPairs(ev *Evaluation, train *diagnostics.SiteRows) error {
	space, rows := p.Data.Space, p.Data.States()
	samples, err := space.Compact(ev.samples.X)
	if err != nil {
		return err
	}
	three, err := diagnostics.TriplesAgreement(space, rows, p.Data.Weights, samples, p.Config.Seed)
	if err != nil {
		return err
	}
	if !math.IsNaN(three) {
		ev.Triples = &three
	}
	diversity, err := diagnostics.Diversify(space, rows, p.Data.Weights, samples)
	if err != nil {
		return err
	}
	ev.Diversity = &diversity
	if len(ev.samples.half) < len(samples) { // the samples are of several scans
		return nil
	}
	counted, err := diagnostics.NewSiteRows(space, ev.samples.half[:len(samples)], nil)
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

func (p *Parts) pairsFigure(data, model *diagnostics.SiteRows, samples, step int) (*plots.Figure, error) {
	agreement, x, y, err := data.Agree(model, shownPairs)
	if err != nil {
		return nil, err
	}
	title, subtitle := p.title("samples against the training rows", step)
	return plots.Agreement(title, fmt.Sprintf("%s, %d samples", subtitle, samples),
		plots.Compared{Name: "frequencies", Note: fmt.Sprintf("differ by at most %.2g", agreement.OneMax), Data: data.Frequencies(), Model: model.Frequencies()},
		plots.Compared{Name: "pair correlations", Note: fmt.Sprintf("Pearson %.3f", agreement.Pearson), Data: x, Model: y})
}

// counted returns the pair statistics of the weighted training rows and of samples.
func (p *Parts) counted(samples *Samples) (data, model *diagnostics.SiteRows, err error) {
	rows, err := p.Data.Space.Compact(samples.X)
	if err != nil {
		return nil, nil, err
	}
	if model, err = diagnostics.NewSiteRows(p.Data.Space, rows, nil); err != nil {
		return nil, nil, err
	}
	data, err = diagnostics.NewSiteRows(p.Data.Space, p.Data.States(), p.Data.Weights)
	return data, model, err
}

// tellScans returns a function that reports the scans of an evaluation of discrete states, after two seconds and then less and less often.
func (p *Parts) tellScans(of string) func(made, most int) {
	if p.sites == nil {
		return nil
	}
	last, pause := time.Now(), 2*time.Second
	return func(made, most int) {
		if time.Since(last) >= pause {
			notice.Say(fmt.Sprintf("evaluating: %s, scan %d of at most %d", of, made, most))
			last, pause = time.Now(), min(2*pause, time.Minute/2)
		}
	}
}

// sparing runs an evaluation. That of a Potts model gets the memory of the training's tables, and reads the parameters without a copy.
func (p *Parts) sparing(l engine.Learner, evaluate func() error) error {
	t, here := l.(*engine.Trainer)
	if !here || !p.family() {
		return evaluate()
	}
	t.FreeTables()
	return t.Borrow(evaluate)
}
