package report

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// landscapeGrid is the number of points of the longer side of the landscape figure.
const landscapeGrid = 240

// LandscapeFigure draws the model's density in two dimensions with the training data over it. In more dimensions it draws the energy on a
// slice, with the data projected onto it.
func (r Reporter) LandscapeFigure(t engine.Learner) (*plots.Figure, error) {
	switch {
	case r.Data.Dim == 2:
	case r.recipe().hasLandscape():
		return r.sliceFigure(t)
	default:
		return nil, fmt.Errorf("landscape: the data have %d dimensions (%s), want 2 to %d of real numbers", r.Data.Dim, r.Data.Name, maxPlaneDim)
	}
	grid, err := plots.GridAround(subset.Shown(r.Data, r.Data.N(), r.Config.Seed), 0.25, landscapeGrid)
	if err != nil {
		return nil, err
	}
	if grid.Values, err = r.recipe().rowEnergies(t)(grid.Points()); err != nil {
		return nil, err
	}
	density, err := grid.Density()
	if err != nil {
		return nil, err
	}
	title, subtitle := r.title("model density", t.Step())
	o := plots.LandscapeOptions{Title: title, Subtitle: subtitle + ", with training data", Quantity: plots.Density, Points: subset.Shown(r.Data, ShownPoints, r.Config.Seed)}
	o.XLabel, o.YLabel = r.axes()
	if r.HasSampledRows() {
		o.Subtitle, o.Label = subtitle+", with samples of the model", "samples"
	}
	if r.recipe().hasPointMasses() { // on a linear scale of the density only these would show
		o.Title, _ = r.title("model energy", t.Step())
		o.Quantity, density = plots.Energy, grid
	}
	return plots.Landscape(density, o)
}

// axes returns the names of a table's two columns, with a remark if they are not in the units of the file; "" without names.
func (r Reporter) axes() (x, y string) {
	if len(r.Data.Columns) != 2 {
		return "", ""
	}
	names := slices.Clone(r.Data.Columns)
	scaling := r.Data.Affine
	for i := range names {
		if i < len(scaling.Scale) && (scaling.Scale[i] != 1 || scaling.Shift[i] != 0) {
			names[i] += " (scaled)"
		}
	}
	return names[0], names[1]
}

// sliceFigure draws the energy on the plane through the mean of the data and their first two principal axes.
func (r Reporter) sliceFigure(t engine.Learner) (*plots.Figure, error) {
	states := r.recipe().slice()
	slice, err := principalPlane(states.Dataset)
	if err != nil {
		return nil, fmt.Errorf("landscape: %w", err)
	}
	points := slice.Of(subset.Evenly(states.Dataset, ShownPoints))
	grid, err := slice.slice(t, points, sliceGrid)
	if err != nil {
		return nil, err
	}
	title, subtitle := r.title("energy on a slice", t.Step())
	return plots.Landscape(grid, plots.LandscapeOptions{Title: title, Subtitle: subtitle + ", through the mean of " + states.through, Quantity: plots.Energy,
		Points: points, Label: states.name + ", projected", XLabel: "widest direction of the " + states.name, YLabel: "second widest"})
}

// plane is the plane of the data's first two principal axes, for showing energies of any dimension.
type plane struct{ diagnostics.Plane }

const (
	principalRows = 2000 // largest number of rows used to find it
	maxPlaneDim   = 1024 // beyond this dimension a slice shows little of a state
)

func principalPlane(d *datasets.Dataset) (*plane, error) {
	if d.Dim > maxPlaneDim {
		return nil, fmt.Errorf("no slice through %d dimensions, want %d at most", d.Dim, maxPlaneDim)
	}
	p, err := diagnostics.PrincipalPlane(subset.Evenly(d, principalRows), d.Dim)
	return &plane{p}, err
}

// lift converts points [n, 2] of the plane to rows [n, dim].
func (p *plane) lift(points []float64) []float32 {
	dim := len(p.Mean)
	out := make([]float32, 0, len(points)/2*dim)
	for at := 0; at+1 < len(points); at += 2 {
		for i, o := range p.Mean {
			out = append(out, float32(o+points[at]*p.Axes[0][i]+points[at+1]*p.Axes[1][i]))
		}
	}
	return out
}

// slice evaluates the energy on the plane, around the projected points.
func (p *plane) slice(l engine.Learner, around []float64, resolution int) (plots.Grid, error) {
	grid, err := plots.GridAround(around, 0.25, resolution)
	if err != nil {
		return grid, err
	}
	grid.Values, err = l.Energies(p.lift(grid.Points()))
	return grid, err
}
