package model

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
)

// pngWriter returns a function that writes states [n·dim] of a model on the path noise to a folder, as 000000.png, 000001.png and so on from
// the index first. For "" it writes nothing. It fails unless the rows are images with 1 or 3 channels.
func (m noiseRecipe) pngWriter(folder string) (func(first int, rows []float32) error, error) {
	if folder == "" {
		return func(int, []float32) error { return nil }, nil
	}
	channels, height, width, ok := m.model.Data.Picture()
	if !ok || channels != 1 && channels != 3 {
		return nil, fmt.Errorf("png: rows of shape %v, want images with 1 or 3 channels; write others as npz", m.model.Data.Shape)
	}
	if err := os.MkdirAll(folder, 0o777); err != nil {
		return nil, fmt.Errorf("png: %w", err)
	}
	levels := m.pngRange()
	return func(first int, states []float32) error {
		for state := range slices.Chunk(states, m.model.Data.Dim) {
			file, err := levels.PNG(m.model.Data.Pictures(m.model.RowsOfStates(state)), height, width)
			if err == nil {
				err = os.WriteFile(filepath.Join(folder, fmt.Sprintf("%06d.png", first)), file, 0o666)
			}
			if err != nil {
				return fmt.Errorf("png: %w", err)
			}
			first++
		}
		return nil
	}, nil
}

// pngRange returns the numbers of the data's file that become 0 and 255. Bytes keep their values, and other data are stretched.
func (m noiseRecipe) pngRange() imagefit.PixelRange {
	r := imagefit.PixelRange{Low: slices.Max(m.inFile(m.noise.PixelRange.Low)), High: slices.Min(m.inFile(m.noise.PixelRange.High))}
	const darkestBytes = 64 // data whose highest number is below it have fewer bits, or are shares of 1
	switch {
	case math.Round(r.Low) < 0 || r.High < darkestBytes || math.Round(r.High) > math.MaxUint8+1:
		return r
	case m.model.Config.Data.Dequantise == "uniform": // byte k covers k to k + 1
		return imagefit.PixelRange{Low: 0.5, High: math.MaxUint8 + 0.5}
	}
	return imagefit.PixelRange{High: math.MaxUint8}
}
