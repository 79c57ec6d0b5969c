package report

import (
	"errors"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// discreteRecipe draws an energy of bits or categories.
type discreteRecipe struct{ plainRecipe }

func (r discreteRecipe) figureKinds() (kinds []string) {
	if r.model.Data.Dim > 1 { // a single bit has no picture
		kinds = r.plainRecipe.figureKinds()
	}
	if r.model.Data.N() > 0 && r.model.Data.Dim > 1 {
		kinds = append(kinds, "pairs")
	}
	if r.reporter.hasContacts() {
		kinds = append(kinds, "contacts")
	}
	if r.model.HasImages() && r.reporter.hiddenUnits() > 0 && r.model.Data.Space.Binary() {
		kinds = append(kinds, "weights")
	}
	return kinds
}

func (r discreteRecipe) hasLandscape() bool { return false }

// picture draws the plane in which the training rows differ most.
func (r discreteRecipe) picture(rows, samples []float64, o plots.SamplesOptions) (*plots.Figure, error) {
	plane, err := diagnostics.PrincipalPlane(subset.Evenly(r.model.Data, principalRows), r.model.Data.Dim)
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
func (r Reporter) PairsFigure(samples *model.Samples, step int) (*plots.Figure, error) {
	if r.Discrete().Sites() == nil {
		return nil, errors.New("pairs: the data are real numbers, want bits or categories")
	}
	if r.Data.N() == 0 {
		return nil, fmt.Errorf("pairs: want the training rows to hold the samples against: %w", r.Missing)
	}
	data, sampled, err := evaluate.New(r.Model).PairStatistics(samples)
	if err != nil {
		return nil, err
	}
	return r.pairsFigure(data, sampled, len(samples.X)/r.Data.Dim, step)
}

func (r Reporter) pairsFigure(data, sampled *diagnostics.SiteRows, samples, step int) (*plots.Figure, error) {
	agreement, x, y, err := data.Agree(sampled, shownPairs)
	if err != nil {
		return nil, err
	}
	title, subtitle := r.title("samples against the training rows", step)
	return plots.Agreement(title, fmt.Sprintf("%s, %d samples", subtitle, samples),
		plots.Compared{Name: "frequencies", Note: fmt.Sprintf("differ by at most %.2g", agreement.OneMax), Data: data.Frequencies(), Model: sampled.Frequencies()},
		plots.Compared{Name: "pair correlations", Note: fmt.Sprintf("Pearson %.3f", agreement.Pearson), Data: x, Model: y})
}
