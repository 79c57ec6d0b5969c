package imagefit

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file maps each channel of images to states that suit one ladder of noise levels. Channels in different units get a common
// scale, and a skewed one, such as a density, gets a logarithm. The maps are those of the columns of a table.
//
//	maps := imagefit.FitChannels(data, false)       // nil if the images need none
//	logDet := imagefit.MapChannels(maps, rows)  // rows become states, in place
//	channels.Inverse(maps, states)

// ChannelMaps has an increasing map for each channel, from the numbers of a data set's rows to states with a standard deviation of about 1.
type ChannelMaps struct {
	Stride int           `json:"stride"` // number j of a row belongs to channel j / Stride mod len(Maps)
	Maps   []columns.Map `json:"maps"`
	Range  PixelRange    `json:"range"` // of the rows, without hot pixels
}

const (
	fittedNumbers, minFitted = 1 << 18, 16 // the size of the sample, unless it has fewer images than that
	byteValues               = 256

	// A channel is skewed if its 95 % quantile is minAsymmetry times as far from the median as its 5 % quantile, and its 99.9 % quantile
	// minTail times as far as its 95 % quantile. An exponential distribution has 3.6 and 2.7. Bright objects on a dark ground have no tail.
	minAsymmetry, minTail = 2, 2.5
	// Channels have different units if their standard deviations differ by this factor, or their means by so many of the larger one.
	maxUnitRatio = 3
)

// FitChannels returns the maps for the images of a data set; nil if no channel is skewed and all have about the same units, and for images of
// bytes. dequantised says that the rows have uniform noise on whole numbers.
func FitChannels(d *datasets.Dataset, dequantised bool) *ChannelMaps {
	count, height, width, ok := d.Picture()
	if !ok || d.N() == 0 {
		return nil
	}
	n := min(d.N(), max(minFitted, fittedNumbers/d.Dim))
	var rows []float64
	for i := range n {
		rows = append(rows, d.Row(i*d.N()/n)...)
	}
	m := &ChannelMaps{Stride: stride(d, height*width), Maps: make([]columns.Map, count)}
	m.Range, _ = FindPixelRange(n, d.Dim, func(out []float64, i int) { copy(out, rows[i*d.Dim:]) })
	RepairPixels(&m.Range, rows)
	if dequantised && slices.Max(d.Raw(rows)) <= byteValues || hasFewValues(rows) {
		return nil
	}
	values := make([][]float64, count)
	for j, v := range rows {
		values[j/m.Stride%count] = append(values[j/m.Stride%count], v)
	}
	needed := unitsDiffer(values)
	for c, own := range values {
		slices.Sort(own)
		isLog := false
		if isSkewed(own) {
			m.Maps[c], isLog = columns.Fit(columns.Log, columns.Form{}, own)
		}
		if needed = needed || isLog; !isLog {
			m.Maps[c], _ = columns.Fit(columns.Linear, columns.Form{}, own)
		}
	}
	if !needed {
		return nil
	}
	return m
}

// stride returns 1 if the channel is the last axis of a row, and otherwise the number of pixels.
func stride(d *datasets.Dataset, area int) int {
	zero, second := make([]float64, d.Dim), make([]float64, d.Dim)
	second[min(1, d.Dim-1)] = 1
	if d.Dim > area && d.Pictures(second)[area] != d.Pictures(zero)[area] {
		return 1
	}
	return area
}

func hasFewValues(values []float64) bool {
	seen := map[float64]bool{}
	for _, v := range values {
		if seen[v] = true; len(seen) > byteValues {
			return false
		}
	}
	return true
}

// isSkewed reports whether sorted values have a long tail on one side.
func isSkewed(sorted []float64) bool {
	last := len(sorted) - 1
	median := sorted[last/2]
	below, above := median-sorted[last/20], sorted[last-last/20]-median
	return above > minAsymmetry*below && sorted[last-last/1000]-median > minTail*above ||
		below > minAsymmetry*above && median-sorted[last/1000] > minTail*below
}

// unitsDiffer compares the channels that vary.
func unitsDiffer(values [][]float64) bool {
	var means, stds []float64
	for _, own := range values {
		if mean, std := stat.MeanStdDev(own, nil); slices.Min(own) < slices.Max(own) {
			means, stds = append(means, mean), append(stds, std)
		}
	}
	return len(stds) > 1 && (slices.Max(stds) > maxUnitRatio*slices.Min(stds) || slices.Max(means)-slices.Min(means) > maxUnitRatio*slices.Max(stds))
}

// Of returns the map of number j of one or more rows.
func (m *ChannelMaps) Of(j int) *columns.Map { return &m.Maps[j/m.Stride%len(m.Maps)] }

// MapChannels converts rows [n·dim] to states in place, and returns the sum of their log |det ∂z/∂x|. Nil maps change nothing.
func MapChannels[T float32 | float64](m *ChannelMaps, rows []T) (logDet float64) {
	for j := 0; m != nil && j < len(rows); j++ {
		z, slope, _ := m.Of(j).At(float64(rows[j]))
		rows[j], logDet = T(z), logDet+math.Log(slope)
	}
	return logDet
}

// UnmapChannels converts states [n·dim] to rows in place. Nil maps change nothing.
func UnmapChannels[T float32 | float64](m *ChannelMaps, states []T) {
	for j := 0; m != nil && j < len(states); j++ {
		states[j] = T(m.Of(j).Inverse(float64(states[j])))
	}
}

// Kinds names the map of each channel; none for nil maps.
func (m *ChannelMaps) Kinds() (kinds []string) {
	for c := 0; m != nil && c < len(m.Maps); c++ {
		kinds = append(kinds, string(m.Maps[c].Kind))
	}
	return kinds
}

// ParseChannels reads the maps for rows of dim numbers from their JSON. The error names the first fault.
func ParseChannels(text []byte, dim int) (*ChannelMaps, error) {
	m := &ChannelMaps{}
	if err := json.Unmarshal(text, m); err != nil {
		return nil, err
	}
	if len(m.Maps) == 0 || m.Stride != 1 && m.Stride != dim/len(m.Maps) || m.Stride < 1 || dim%len(m.Maps) != 0 || !(m.Range.Low < m.Range.High) {
		return nil, fmt.Errorf("%d maps with the stride %d and the range %v, want channels that divide rows of %d numbers, and a range", len(m.Maps), m.Stride, m.Range, dim)
	}
	increasing := func(v []float64) bool { return slices.IsSorted(v) && len(slices.Compact(slices.Clone(v))) == len(v) }
	for c, own := range m.Maps {
		if len(own.X) < 2 || len(own.X) != len(own.Z) || !increasing(own.X) || !increasing(own.Z) {
			return nil, fmt.Errorf("maps[%d]: %d and %d knots, want as many x as z, at least 2, increasing", c, len(own.X), len(own.Z))
		}
	}
	return m, nil
}
