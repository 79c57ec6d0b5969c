package query

import (
	"context"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// FillRequest has the settings of [Model.Fill].
type FillRequest struct {
	ask.FillOptions
	Product Product
	// Mask marks further numbers of arrays and images as missing where it is not 0. It has the layout of their file, once or for each
	// row; a mask of pixels serves all channels. It may be nil.
	Mask *datasets.Dataset
}

// Filled has rows of cells whose missing values are filled. Doubts also has the rows that could not be read.
type Filled struct {
	*ask.Filled
	Density *ask.Model // converts cells to the numbers of a row
	Cells   []ask.Cell
	Given   [][]float64 // the rows as they were read; nil for one that could not be

	options ask.FillOptions
	product *ask.Product
}

// WasMissing reports whether cell j of row i was to be filled.
func (f *Filled) WasMissing(i, j int) bool { return f.Given[i] != nil && math.IsNaN(f.Given[i][j]) }

// Figure draws the first rows with their filled parts.
func (f *Filled) Figure(title string) (*plots.Figure, error) {
	return f.product.FilledFigure(title, f.Given, f.Filled, f.options)
}

// Fill fills the missing values of points from their distribution given the rest of each row. A mask adds to points.Gaps.
func (m *Model) Fill(ctx context.Context, points *datasets.Dataset, r FillRequest) (*Filled, error) {
	d, err := m.distribution(ctx, r.Product)
	if err != nil {
		return nil, err
	}
	defer d.Close()
	if points.Letters != "" {
		return nil, invalid(InvalidOption, "", "%s: sequences have no mark for an unknown letter: use `coordinator sample --given`", points.Name)
	}
	if r.Mask != nil {
		if err := applyMask(points, r.Mask); err != nil {
			return nil, err
		}
	}
	f := &Filled{Density: d.first, Cells: d.Cells(), options: r.FillOptions, product: d.Product}
	if f.Given, err = cellsOf(d.first, points); err != nil {
		return nil, err
	}
	if f.Filled, err = d.Fill(ctx, f.Given, r.FillOptions); err != nil {
		return nil, err
	}
	for i, why := range points.Unfit {
		f.Doubts[i] = "not filled: " + why
	}
	return f, nil
}

// applyMask adds the missing values of [FillRequest.Mask] to the points.
func applyMask(points, masks *datasets.Dataset) error {
	if points.Sheet != nil {
		return invalid(InvalidOption, "mask", "is for arrays and images; in the table %s, empty the cells instead", points.Name)
	}
	width := max(1, points.Space.Width())
	n, size, mask := points.N(), points.Dim/width, masks.Block(0, masks.N())
	place := make([]float64, size)
	for j := range place {
		place[j] = float64(j)
	}
	// index has for each number of a row its place in a mask.
	inFile, _ := points.AsInFile(place)
	index, pixels := make([]int, size), size
	for at, j := range inFile {
		index[int(j)] = at
	}
	if channels, _, _, image := points.Picture(); image && channels > 1 && len(mask) != size && len(mask) != n*size {
		pixels = size / channels
		for at, j := range points.Pictures(place) {
			index[int(j)] = at % pixels
		}
	}
	if len(mask) != pixels && len(mask) != n*pixels || len(masks.Unfit) > 0 {
		return invalid(InvalidOption, "mask", "%s has %d numbers, want finite ones in the shape %v of a row, once or for each of the %d rows",
			masks.Name, len(mask), points.Shape, n)
	}
	if points.Gaps == nil {
		points.Gaps = make([][]bool, n)
	}
	for i := range n {
		gaps := make([]bool, points.Dim)
		copy(gaps, points.Gaps[i])
		for j := range gaps {
			gaps[j] = gaps[j] || mask[(i*pixels+index[j/width])%len(mask)] != 0
		}
		points.Gaps[i] = gaps
	}
	return nil
}
