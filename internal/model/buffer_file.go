package model

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file writes and reads the npz file of a replay buffer, whose states are in the coordinates of a model.

// rungArray matches the name of the states of a rung, and gives the numbers of its group, which may be missing, and of the rung.
var rungArray = lazyregexp.New(`^(?:group(\d{1,9})_)?rung(\d{1,9})$`)

// bufferCode is the code of the notes about such a file.
const bufferCode = "buffer"

// BufferArrays returns [cuts.Buffer.Arrays] with the units of the states. If these are more than a scaling, each group also gets x
// [columns, dim], its target rung in the units of the data. facts are those of the buffer's checkpoint; with nil, the units are not known.
func BufferArrays(buffer *cuts.Buffer, facts *Facts) []datasets.Array {
	arrays := buffer.Arrays()
	if facts == nil {
		return arrays
	}
	u := facts.Constants.units()
	var points []datasets.Array
	for i := 0; i < len(arrays) && !u.affine(); i++ {
		if a := arrays[i]; isTargetRung(arrays, a.Name) {
			group, _, _ := strings.Cut(a.Name, "rung")
			points = append(points, datasets.Array{Name: group + "x", Shape: a.Shape, Data: u.toPoints(backend.To64(a.Data.([]float32)))})
		}
	}
	return slices.Concat(arrays, u.arrays(), points)
}

// isTargetRung reports whether a name is that of the last rung of its group.
func isTargetRung(arrays []datasets.Array, name string) bool {
	group, rung, ok := parseRungName(name)
	return ok && !slices.ContainsFunc(arrays, func(other datasets.Array) bool {
		g, k, ok := parseRungName(other.Name)
		return ok && g == group && k > rung
	})
}

// parseRungName returns the numbers in the name of a rung's array; ok is false for other arrays.
func parseRungName(name string) (group, rung int, ok bool) {
	m := rungArray.FindStringSubmatch(name)
	if m == nil {
		return 0, 0, false
	}
	_, _ = fmt.Sscanf("0"+m[1]+" "+m[2], "%d %d", &group, &rung) // The pattern only matches digits.
	return group, rung, true
}

// ConvertBuffer returns the arrays of a buffer's file, as [datasets.ReadNPZ] gives them, with the states in the coordinates of the model
// that has the given facts; nil stands for a checkpoint that has none. The states of a file without units do not change. The notes say what
// was converted, and warn of states that may be in other units. It is an error if the units or the states are malformed.
func ConvertBuffer(arrays []datasets.Array, facts *Facts) (converted []datasets.Array, notes []runlog.Note, err error) {
	note := func(warning bool, format string, args ...any) {
		notes = append(notes, runlog.Note{Code: bufferCode, Text: fmt.Sprintf(format, args...), Warning: warning})
	}
	if facts == nil {
		note(true, "the checkpoint is of an earlier version, and does not say the units of its model: the states are taken as they are")
		return arrays, notes, nil
	}
	to := facts.Constants.units()
	if err := checkRungs(arrays, to.dim); err != nil {
		return nil, nil, err
	}
	from, found, err := readUnits(arrays, to.dim)
	if err != nil {
		return nil, nil, err
	}
	converted = slices.Clone(arrays)
	switch {
	case !found && !to.equal(units{}):
		note(true, "the file does not say its units, so its states are taken as the model's coordinates, which are not the units of the data: "+
			"for rows in those units, add the arrays %s = 0 and %s = 1", shiftArray, scaleArray)
	case found && !to.equal(from):
		for i, a := range arrays {
			if _, _, ok := parseRungName(a.Name); ok {
				converted[i].Data = facts.Constants.fold(to.toStates(from.toPoints(a.Data.([]float64))))
			}
		}
		if err := checkRungs(converted, to.dim); err != nil {
			return nil, nil, fmt.Errorf("in the model's coordinates: %w", err)
		}
		note(false, "the states were converted from the units of the file to the model's coordinates")
	}
	// A model that spreads its mass so widely has failed, so other units are the likely cause.
	const farDeviations = 10
	if distance := facts.distanceOfTargets(converted); distance > farDeviations {
		note(true, "the states of the target rung are %.0f standard deviations from the training rows: check that the arrays %s and %s give their units", distance, shiftArray, scaleArray)
	}
	return converted, notes, nil
}

// checkRungs returns an error unless every rung has rows of dim numbers that are finite in float32.
func checkRungs(arrays []datasets.Array, dim int) error {
	for _, a := range arrays {
		if _, _, ok := parseRungName(a.Name); !ok {
			continue
		}
		if len(a.Shape) != 2 || a.Shape[0] == 0 || a.Shape[1] != dim {
			return fmt.Errorf("array %q: shape %v, want [columns %d]", a.Name, a.Shape, dim)
		}
		values := a.Data.([]float64)
		if i := slices.IndexFunc(values, func(v float64) bool { return !(math.Abs(v) <= math.MaxFloat32) }); i >= 0 {
			return fmt.Errorf("array %q: number %d is %g, want finite ones of float32", a.Name, i, values[i])
		}
	}
	return nil
}

// fold returns states [n·dim] within the domain of the model.
func (c Constants) fold(states []float64) []float64 {
	folded := backend.To32(states)
	c.domain.Fold(folded)
	return backend.To64(folded)
}

// distanceOfTargets returns the root mean square distance of the states on the target rungs from the mean of the training rows, divided by
// that of these rows; 0 for discrete states.
func (f *Facts) distanceOfTargets(arrays []datasets.Array) float64 {
	q := f.Gaussian
	if f.Constants.transform != nil { // The Gaussian is that of the rows, and the base that of their states.
		q = f.Constants.Base
	}
	if q == nil {
		return 0
	}
	var squares, variances float64
	for _, a := range arrays {
		if !isTargetRung(arrays, a.Name) {
			continue
		}
		for i, v := range a.Data.([]float64) {
			j := i % len(q.Mean)
			squares += (v - q.Mean[j]) * (v - q.Mean[j])
			variances += q.Std[j] * q.Std[j]
		}
	}
	if variances == 0 {
		return 0
	}
	return math.Sqrt(squares / variances)
}
