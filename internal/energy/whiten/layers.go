package whiten

import (
	"slices"

	"github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file finds dense layers by their gradients, whichever library has written them. At a single state, the gradient for the matrix of a
// dense layer is δuᵀ, where u is its input and δ the gradient for its bias.

const (
	noParam = -1
	// probes is the number of states. Two determine the affine map of an input, and the others confirm it.
	probes = 8
	// tolerance is the relative error that rounding in float32 may explain.
	tolerance = 1e-3
)

// Layers are the dense layers or kernels that read the state.
type Layers []Layer

// Layer is a dense layer whose inputs include u = scale·x + shift, for the state x.
type Layer struct {
	weight, bias  int // indices of parameters; bias may be noParam
	units, inputs int
	transposed    bool      // the matrix is [inputs, units]
	offset        int       // of u among the inputs
	scale, shift  []float64 // [dim]
	stopped       []int     // the units whose weights get no gradient

	// For a kernel, whose scale and shift are [inputs]: its images, and the parameters that scale the energy, see [Layer.findOutputs].
	pixels  *Pixels
	outputs []int
}

// probe has the gradient of the energy for each parameter at a state.
type probe struct {
	state     []float64
	gradients [][]float64
}

// FindLayers probes a network for rows with a spread, which may be nil. Frozen and normalised matrices are not found. An error says that Go
// cannot evaluate the network.
func FindLayers(network models.Energy, rows *flat.Spread) (Layers, error) {
	return probeTwice(network, rows, findLayersAt)
}

// probeTwice returns the layers that find sees at standard normal states, or else at the rows.
func probeTwice(network models.Energy, rows *flat.Spread, find func(models.Energy, *flat.Spread) (Layers, error)) (Layers, error) {
	found, err := find(network, nil)
	if err != nil || rows == nil || found != nil && !slices.ContainsFunc(found, Layer.scalesState) {
		return found, err
	}
	// Far from the rows, rounding blurs or hides a network's own scaling.
	if atRows, err := find(network, rows); atRows != nil || err != nil {
		return atRows, err
	}
	return found, nil
}

// findLayersAt probes at the states of [flat.ProbeWeights].
func findLayersAt(network models.Energy, rows *flat.Spread) (found Layers, _ error) {
	at, err := probeNetwork(network, rows)
	if err != nil {
		return nil, err
	}
	for i, p := range network.Params() {
		layer, ok := findLayer(i, p.Shape, at)
		if !ok {
			continue
		}
		if layer.findIdleUnits(at) != nil { // A ReLU that is idle at all states is active with the opposite weights.
			opposite, err := probeNetwork(negated{network, layer}, rows)
			if err != nil {
				return nil, err
			}
			layer.stopped = layer.findIdleUnits(slices.Concat(at, opposite))
		}
		found = append(found, layer)
	}
	return found, nil
}

func probeNetwork(network models.Energy, rows *flat.Spread) (at []probe, _ error) {
	results, err := flat.ProbeWeights(network, rows, probes)
	for _, r := range results {
		at = append(at, probe{r.State, splitParams(network, r.Gradient)})
	}
	return at, err
}

// findIdleUnits returns the units whose weights for the state have no gradient in any probe.
func (l Layer) findIdleUnits(at []probe) (idle []int) {
	for unit := range l.units {
		if !slices.ContainsFunc(at, func(p probe) bool { return floats.Norm(l.readRow(p.gradients, unit), 1) != 0 }) {
			idle = append(idle, unit)
		}
	}
	return idle
}

// negated is a network in which the weights and the bias of a layer have the opposite signs.
type negated struct {
	network models.Energy
	layer   Layer
}

func (n negated) Dim() int               { return n.network.Dim() }
func (n negated) Params() []models.Param { return n.network.Params() }

func (n negated) Energy(x *graph.Node, weights []*graph.Node) *graph.Node {
	weights = slices.Clone(weights)
	for _, i := range []int{n.layer.weight, n.layer.bias} {
		if i != noParam {
			weights[i] = graph.Neg(weights[i])
		}
	}
	return n.network.Energy(x, weights)
}

// scalesState reports whether u differs from the state.
func (l Layer) scalesState() bool {
	return floats.Min(l.scale) != 1 || floats.Max(l.scale) != 1 || floats.Norm(l.shift, 1) != 0
}

// findLayer tries a parameter as the matrix of a layer, in both orientations, with each possible bias and then without one.
func findLayer(weight int, shape []int, at []probe) (Layer, bool) {
	if len(shape) != 2 {
		return Layer{}, false
	}
	for axis, units := range shape {
		l := Layer{weight: weight, units: units, inputs: shape[1-axis], transposed: axis == 1}
		if l.inputs < len(at[0].state) {
			continue
		}
		for bias, gradient := range at[0].gradients {
			l.bias = bias
			if bias != weight && len(gradient) == units && l.fitInputs(at) {
				return l, true
			}
		}
		l.bias = noParam
		if l.fitInputs(at) {
			return l, true
		}
	}
	return Layer{}, false
}

// fitInputs sets offset, scale and shift, and reports whether the layer explains the gradients with them.
func (l *Layer) fitInputs(at []probe) bool {
	var inputs [][]float64
	for _, p := range at {
		u := l.recoverInputs(p)
		if u == nil {
			return false
		}
		inputs = append(inputs, u)
	}
	dim := len(at[0].state)
	x := make([]float64, len(at))
	u := make([]float64, len(at))
	for offset := 0; offset+dim <= l.inputs; offset++ {
		var scales, shifts []float64
		for j := range dim {
			for k, p := range at {
				x[k] = p.state[j]
				u[k] = inputs[k][offset+j]
			}
			shift, scale := stat.LinearRegression(x, u, nil, false)
			if !(1-stat.RSquared(x, u, nil, shift, scale) < tolerance*tolerance) {
				break
			}
			if floats.EqualApprox(x, u, tolerance) { // The mean of the rows would multiply any rounding error.
				shift = 0
				scale = 1
			}
			scales = append(scales, scale)
			shifts = append(shifts, shift)
		}
		if len(scales) == dim {
			l.offset = offset
			l.scale = scales
			l.shift = shifts
			return true
		}
	}
	return false
}

// recoverInputs returns u [inputs] if the gradient for the matrix is δuᵀ; else nil. Without a bias, the first input must be that of the state.
func (l Layer) recoverInputs(p probe) []float64 {
	gradient := p.gradients[l.weight]
	column := make([]float64, l.units)
	readColumn := func(j int) []float64 {
		for i := range column {
			column[i] = gradient[l.index(i, j)]
		}
		return column
	}
	delta := floats.ScaleTo(make([]float64, l.units), 1/p.state[0], readColumn(0))
	if l.bias != noParam {
		delta = p.gradients[l.bias]
	} else if len(p.state) == 1 && l.inputs > 1 { // With one coordinate, every hidden layer would pass.
		return nil
	}
	square := floats.Dot(delta, delta)
	u := make([]float64, l.inputs)
	for j := range u {
		u[j] = floats.Dot(readColumn(j), delta) / square
		size := floats.Norm(column, 2)
		floats.AddScaled(column, -u[j], delta)
		if !(floats.Norm(column, 2) <= tolerance*size) {
			return nil
		}
	}
	return u
}

// index returns the position of a weight in the layer's matrix.
func (l Layer) index(unit, input int) int {
	if l.transposed {
		return input*l.units + unit
	}
	return unit*l.inputs + input
}

// readRow returns the weights [dim] with which a unit reads u.
func (l Layer) readRow(params [][]float64, unit int) []float64 {
	row := make([]float64, len(l.scale))
	for j := range row {
		row[j] = params[l.weight][l.index(unit, l.offset+j)]
	}
	return row
}

// mapState returns u for a state [dim].
func (l Layer) mapState(x []float64) []float64 {
	u := floats.MulTo(make([]float64, len(x)), x, l.scale)
	floats.Add(u, l.shift)
	return u
}

// splitParams divides a vector [P] into the parameters of a network, which share its memory.
func splitParams(network models.Network, vector []float64) (params [][]float64) {
	for _, p := range network.Params() {
		params = append(params, vector[:p.Size()])
		vector = vector[p.Size():]
	}
	return params
}
