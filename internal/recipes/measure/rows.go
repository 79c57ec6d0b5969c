package measure

import (
	"cmp"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/energy/molecule"
	"github.com/kelvin-ebm/kelvin/internal/energy/whiten"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Rows describes the training rows. It is zero if they could not be read.
type Rows struct {
	N, Dim      int
	Effective   int     // the ESS of weighted or copied rows of real numbers; else N
	ContextAxes int     // of a context; 0 for none
	Low, High   float64 // of the numbers; only with [Options.NeedsRange]

	Spread           *flat.Spread // nil for rows that no network is probed at
	HasExactSubspace bool         // they leave a subspace only by their rounding

	IsPotential      bool // they were centred for a network that ignores translations
	HasSteadyBonds   bool // they are the frames of a molecule, whose rotations the network ignores
	CentredBlockRows int  // the data.block_rows of a potential's centred frames, if the file's own would be held out in blocks; else 0

	Image             []int        // channels, height, width; nil if the rows are not images
	Pixels            Scaling      // see [measurePixels]
	Photographs       *Photographs // nil for other images
	NeedsMaps         bool         // see [imagefit.FitChannels]
	MappedPhotographs *Photographs // replaces Photographs under these maps

	probed     []float64      // a few rows [n·dim]
	offset     whiten.Offset  // of these
	radius     float64        // of their flat base
	heavyTails bool           // see [flat.Base.HasHeavyTails]
	subspace   *domain.Domain // nil if they have full rank
}

// AreFew reports whether a dense network would overfit the rows before it has learnt their spread.
func (r Rows) AreFew() bool {
	const fewRows, rowsPerDim = 500, 100
	return r.Effective <= max(fewRows, rowsPerDim*r.Dim)
}

// HaveFarRows reports whether some lie over twice as far from the centre as most, as gross outliers do.
func (r Rows) HaveFarRows() bool {
	const farFactor = 2.2
	return r.radius > farFactor*math.Sqrt(float64(r.Dim))
}

// measureRows measures the rows of the data section, without the keys that follow from it, or those of a program. It centres them if it gets
// the subspace of a potential.
func (m measurer) measureRows(ofPotential *domain.Domain) Rows {
	data, cache := m.config.Data, m.Cache
	data.ValidationFraction = nil
	question := data
	question.BlockRows, question.Copies, question.Subject = nil, "", "" // A run replaces auto by its result.
	if m.Own.Rows != nil {
		cache = m.Own.Cache
	}
	hasOwnNetwork := m.config.Model.FromFile() || m.Own.Energy != nil
	read := func(probesImages bool) Rows {
		return cached(cache, func() Rows { return m.readRows(data, hasOwnNetwork, probesImages, ofPotential) },
			question, m.config.Seed, m.config.Model.Image, m.NeedsRange, hasOwnNetwork, probesImages, ofPotential.Numbers())
	}
	rows := read(hasOwnNetwork)
	if rows.Image != nil && rows.Dim <= MaxMixturePixels && m.ProbesSmallImages {
		return read(true)
	}
	return rows
}

func (m measurer) readRows(data datasets.Config, hasOwnNetwork, probesImages bool, ofPotential *domain.Domain) (r Rows) {
	d, c := m.Own.Rows, m.config
	if d == nil {
		var err error
		if d, _, err = datasets.Open(data, c.Seed, c.Dir, datasets.View{Image: c.Model.Image, FitNone: !m.NeedsRange}); err != nil {
			return r
		}
	}
	r = Rows{N: d.N(), Dim: d.Dim, Effective: d.N(), IsPotential: ofPotential != nil}
	if r.IsPotential {
		if d.Blocks.IsSeries() && m.Own.Rows == nil {
			r.CentredBlockRows = measureCentredBlocks(c, data, d.Affine, ofPotential)
		}
		d = d.Transformed(ofPotential.Wrap)
		r.HasSteadyBonds = hasSteadyBonds(d, ofPotential)
	}
	if d.Context != nil {
		r.ContextAxes = len(d.Context.Shape)
	}
	if depth, height, width, isImage := d.Picture(); isImage && min(height, width) >= SmallestSide {
		r.Image = []int{depth, height, width}
	}
	if d.N() > 0 && !d.Space.Discrete() {
		r.Effective = cmp.Or(int(math.Round(rowset.ESS(d.Weights))), d.N())
		if d.Blocks.HasCopies() {
			r.Effective = min(r.Effective, d.Blocks.CountDistinct())
		}
		if m.NeedsRange {
			r.Low, r.High = rangeOf(d)
		}
		if hasOwnNetwork || (r.Image == nil || probesImages) && d.Gaps == nil && d.Context == nil {
			r.measureShape(d)
		}
		if r.Image != nil {
			r.measureImages(d, data.Dequantise == "uniform")
		}
	}
	r.subspace, r.HasExactSubspace = ofPotential.AddConstraints(r.subspace), r.HasExactSubspace || r.IsPotential
	if d.Rows == nil { // large data must not be in memory twice
		hostmem.Release()
	}
	return r
}

// measureShape measures the spread, the tails and the subspace of rows of real numbers, as far as their width allows.
func (r *Rows) measureShape(d *datasets.Dataset) {
	if r.Image == nil || d.Dim <= maxTailsDim {
		r.probed = readEvenly(d, min(d.N(), probedRows))
		rows := readEvenly(d, flat.CountProbedRows(d.N(), d.Dim))
		r.Spread, r.offset = flat.MeasureSpread(rows, d.Dim), whiten.FindOffset(rows, d.Dim)
	}
	if d.Dim <= maxTailsDim {
		r.radius, r.heavyTails = radiusOf(d)
		found := FindSubspace(d)
		r.subspace, r.HasExactSubspace = found.Subspace(), found.Exact != nil
	}
}

// measureCentredBlocks returns the length of blocks for the centred frames of a file, 1 if they are independent, and 0 if it cannot be read.
// The subspace is that of the rows under a scaling.
func measureCentredBlocks(c *experiment.Config, data datasets.Config, scaling datasets.Affine, ofPotential *domain.Domain) int {
	all, err := datasets.Whole(data, c.Seed, c.Dir)
	if err != nil {
		return 0
	}
	found := dependence.Measure(dependence.Rows{N: all.N(), Dim: all.Dim, Read: func(out []float64, i int) {
		copy(out, scaling.Scaled(all.Row(i)))
		ofPotential.Wrap(out)
	}})
	return max(1, found.Choose(dependence.Auto))
}

// readEvenly returns n evenly spaced rows, by their weights, [n·dim].
func readEvenly(d *datasets.Dataset, n int) (rows []float64) {
	for _, i := range rowset.ChooseEvenly(d.N(), n, d.Weights) {
		rows = append(rows, d.Row(i)...)
	}
	return rows
}

// maxTailsDim is the largest dimension in which the tails of the rows are measured.
const maxTailsDim = 512

// probedRows is the number of rows at which the energies of a user's network are compared with those of other points.
const probedRows = 32

// SmallestSide tells images from other arrays with several axes, such as a few channels of a time series.
const SmallestSide = 8

// rangeOf returns the lowest and the highest number of a sample of the rows; low is above high if there are none.
func rangeOf(d *datasets.Dataset) (low, high float64) {
	low, high = math.Inf(1), math.Inf(-1)
	n := min(d.N(), max(minProfiled, profiledNumbers/d.Dim))
	for i := range n {
		for _, v := range d.Row(i * d.N() / n) {
			if !math.IsNaN(v) {
				low, high = min(low, v), max(high, v)
			}
		}
	}
	return low, high
}

// radiusOf returns the radius of the rows' flat base, 0 if they have none, and whether their tails are heavy.
func radiusOf(d *datasets.Dataset) (radius float64, heavyTails bool) {
	rows := rowset.ChooseByWeight(d.N(), d.Dim, false, d.Weights)
	read := func(out []float64, k int) { d.ReadRow(out, rows[k]) }
	q, err := models.FitGaussianTo(len(rows), d.Dim, read, 1)
	if err != nil {
		return 0, false
	}
	base := flat.Fit(q, 0, len(rows), read)
	return base.Radius(), base.HasHeavyTails(len(rows), read)
}

// FindSubspace is [domain.FindSubspace] for a dataset, of which it reads at most four million numbers. The indicators of a category always add up
// to 1, so data with categories have none.
func FindSubspace(d *datasets.Dataset) domain.Found {
	const maxNumbers = 4 << 20
	if d.Dim < 1 || d.Dim > domain.MaxSubspaceDim || len(d.Categories) > 0 {
		return domain.Found{}
	}
	chosen := d.Blocks.Spread(d.N(), maxNumbers/d.Dim)
	rows := make([]float64, 0, len(chosen)*d.Dim)
	for k, i := range chosen {
		isCopy := k > 0 && d.Blocks.Original(i) == d.Blocks.Original(chosen[k-1]) // Few rows span a subspace, however often they occur.
		if !isCopy && (d.Weights == nil || d.Weights[i] > 0) {
			rows = append(rows, d.Row(i)...)
		}
	}
	return domain.FindSubspace(rows, d.Dim, d.Affine)
}

// hasSteadyBonds reports whether the centred rows of a potential are frames of one molecule.
func hasSteadyBonds(d *datasets.Dataset, ofPotential *domain.Domain) bool {
	if d.Dim > domain.MaxSubspaceDim {
		return false
	}
	frames := readEvenly(d, min(d.N(), molecule.UsualFrames))
	found, _ := molecule.Find(frames, d.Dim, ofPotential) // The model reports a fixed distance.
	return found.HasSteadyBonds(frames)
}
