package model

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// The arrays in which the file of a replay buffer says its units.
const (
	shiftArray     = "data_shift"
	scaleArray     = "data_scale"
	channelsArray  = "data_channels"  // JSON, as bytes
	transformArray = "data_transform" // likewise
)

// units maps between points in the units of the data and the states of a model's chains.
type units struct {
	dim       int
	scaling   datasets.Affine       // zero with a transform, which takes the points themselves
	channels  *imagefit.ChannelMaps // follow the scaling; may be nil
	transform *columns.Transform    // may be nil
}

func (c Constants) units() units {
	if c.transform != nil {
		return units{dim: len(c.Data.Scale), transform: c.transform}
	}
	return units{dim: len(c.Data.Scale), scaling: c.Data, channels: c.channels}
}

// affine reports whether the scaling is the whole map.
func (u units) affine() bool { return u.channels == nil && u.transform == nil }

// equal reports whether two maps give the same numbers, bit for bit.
func (u units) equal(other units) bool {
	return sameScaling(u.scaling, other.scaling) && reflect.DeepEqual(u.mapArrays(), other.mapArrays())
}

// toPoints converts states [n·dim]. Under a transform the points are rounded as the rows of the data are.
func (u units) toPoints(states []float64) []float64 {
	points := slices.Clone(states)
	for at := 0; u.transform != nil && at < len(states); at += u.dim {
		u.transform.Record(points[at:at+u.dim], states[at:at+u.dim])
	}
	imagefit.UnmapChannels(u.channels, points)
	return u.scaling.Raw(points)
}

// toStates converts points [n·dim].
func (u units) toStates(points []float64) []float64 {
	states := u.scaling.Scaled(points)
	imagefit.MapChannels(u.channels, states)
	for at := 0; u.transform != nil && at < len(states); at += u.dim {
		u.transform.Forward(states[at:at+u.dim], points[at:at+u.dim], nil)
	}
	return states
}

// arrays returns the map as arrays of an npz file.
func (u units) arrays() []datasets.Array {
	if u.transform != nil {
		return u.mapArrays()
	}
	return append([]datasets.Array{
		{Name: shiftArray, Shape: []int{u.dim}, Data: u.scaling.Shift},
		{Name: scaleArray, Shape: []int{u.dim}, Data: u.scaling.Scale},
	}, u.mapArrays()...)
}

// mapArrays returns the array of the transform or of the channels; nil for neither.
func (u units) mapArrays() []datasets.Array {
	asArray := func(name string, v any) []datasets.Array {
		text, _ := json.Marshal(v) // cannot fail, since all numbers are finite
		return []datasets.Array{{Name: name, Shape: []int{len(text)}, Data: text}}
	}
	switch {
	case u.transform != nil:
		return asArray(transformArray, u.transform)
	case u.channels != nil:
		return asArray(channelsArray, u.channels)
	}
	return nil
}

// readUnits is the inverse of [units.arrays], for arrays of float64 and states of dim numbers. found is false if the arrays have no units.
func readUnits(arrays []datasets.Array, dim int) (u units, found bool, err error) {
	u.dim = dim
	for _, a := range arrays {
		values, _ := a.Data.([]float64)
		switch a.Name {
		case shiftArray:
			u.scaling.Shift, err = forEachCoordinate(values, dim)
		case scaleArray:
			u.scaling.Scale, err = forEachCoordinate(values, dim)
			if slices.Contains(values, 0) {
				err = errors.New("has a 0, want numbers by which states can be divided")
			}
		case channelsArray:
			u.channels, err = imagefit.ParseChannels(toBytes(values), dim)
		case transformArray:
			u.transform, err = columns.Parse(toBytes(values), dim)
		default:
			continue
		}
		if err != nil {
			return u, false, fmt.Errorf("array %q: %w", a.Name, err)
		}
		found = true
	}
	switch {
	case (u.scaling.Shift == nil) != (u.scaling.Scale == nil):
		return u, false, fmt.Errorf("arrays %q and %q: one is missing, want both or neither", shiftArray, scaleArray)
	case u.transform != nil && (u.scaling.Scale != nil || u.channels != nil):
		return u, false, fmt.Errorf("array %q: beside other units, want it alone, or leave it out for rows in the units of the data", transformArray)
	}
	return u, found, nil
}

// forEachCoordinate returns dim finite numbers, given these or one for all.
func forEachCoordinate(values []float64, dim int) ([]float64, error) {
	if i := slices.IndexFunc(values, stats.IsNotFinite); i >= 0 {
		return nil, fmt.Errorf("number %d is %g, want finite ones", i, values[i])
	}
	switch len(values) {
	case dim:
		return values, nil
	case 1:
		return slices.Repeat(values, dim), nil
	}
	return nil, fmt.Errorf("%d numbers, want 1 or %d, the dimension", len(values), dim)
}

func toBytes(values []float64) []byte {
	text := make([]byte, len(values))
	for i, v := range values {
		text[i] = byte(v)
	}
	return text
}
