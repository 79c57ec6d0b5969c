package diagnostics

import (
	"fmt"
	"math"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Plane is the plane of the first two principal axes of rows.
type Plane struct {
	Mean []float64    // [dim]
	Axes [2][]float64 // [dim] each, of length 1, at right angles
}

// PrincipalPlane finds the plane of rows x [n·dim] by orthogonal iteration, which takes time n·dim a round and needs no covariance matrix.
func PrincipalPlane(x []float64, dim int) (Plane, error) {
	if dim < 2 || len(x) < 3*dim || len(x)%dim != 0 {
		return Plane{}, fmt.Errorf("diagnostics: principal axes of %d numbers in rows of %d: want at least 3 rows of at least 2", len(x), dim)
	}
	n := len(x) / dim
	p := Plane{Mean: make([]float64, dim)}
	for i := range n {
		floats.AddScaled(p.Mean, 1/float64(n), x[i*dim:(i+1)*dim])
	}
	z := rng.New(1, rng.Evaluate, 0, 0)
	for k := range p.Axes {
		p.Axes[k] = make([]float64, dim)
		for j := range p.Axes[k] {
			p.Axes[k][j] = z.Normal()
		}
	}
	p.orthogonal()
	centred := make([]float64, dim)
	for range 100 {
		var next [2][]float64
		for k := range next {
			next[k] = make([]float64, dim)
		}
		for i := range n {
			floats.SubTo(centred, x[i*dim:(i+1)*dim], p.Mean)
			for k, axis := range p.Axes {
				floats.AddScaled(next[k], floats.Dot(centred, axis), centred)
			}
		}
		before := p.Axes
		p.Axes = next
		if !p.orthogonal() {
			return Plane{}, fmt.Errorf("diagnostics: principal axes: the rows differ in fewer than two directions")
		}
		if math.Abs(floats.Dot(before[0], p.Axes[0])) > 1-1e-6 && math.Abs(floats.Dot(before[1], p.Axes[1])) > 1-1e-6 {
			break
		}
	}
	for _, axis := range p.Axes { // choose the sign, so that equal data give equal pictures
		if i := floats.MaxIdx(axis); axis[i] < -floats.Min(axis) {
			floats.Scale(-1, axis)
		}
	}
	return p, nil
}

// orthogonal makes the axes orthonormal. It returns false if one of them becomes zero.
func (p *Plane) orthogonal() bool {
	size := floats.Norm(p.Axes[1], 2)
	for k, axis := range p.Axes {
		if k == 1 {
			floats.AddScaled(axis, -floats.Dot(axis, p.Axes[0]), p.Axes[0])
		}
		length := floats.Norm(axis, 2)
		if !(length > 1e-9*size) {
			return false
		}
		floats.Scale(1/length, axis)
	}
	return true
}

// Of returns the coordinates of rows [n·dim] in the plane, [n·2].
func (p Plane) Of(x []float64) []float64 {
	dim := len(p.Mean)
	out := make([]float64, 0, len(x)/dim*2)
	centred := make([]float64, dim)
	for i := 0; i < len(x); i += dim {
		floats.SubTo(centred, x[i:i+dim], p.Mean)
		out = append(out, floats.Dot(centred, p.Axes[0]), floats.Dot(centred, p.Axes[1]))
	}
	return out
}
