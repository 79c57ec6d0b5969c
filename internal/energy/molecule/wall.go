package molecule

import (
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/spatial/r3"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Wall is the flat base of a molecule's bonds, and of the distances across its angles: 0 at all training frames, and a parabola beyond them.
// Unlike a wall in the coordinates, it has no cut and no singular angle, so its forces are continuous. python/kelvin/_exporter has the same
// formula.
type Wall struct{ molecule *Molecule }

// Wall returns that of a molecule from [Molecule.Enclose] or [Parse].
func (m *Molecule) Wall() Wall { return Wall{m} }

// listPairs returns the atoms at the two ends of each bond, and then of each angle.
func (m *Molecule) listPairs() (first, second []int) {
	for place := firstBond; place < len(m.atoms); place++ {
		first, second = append(first, m.atoms[place]), append(second, m.atoms[m.parents[place]])
	}
	for place := firstAngle; place < len(m.atoms); place++ {
		first, second = append(first, m.atoms[place]), append(second, m.atoms[m.parents[m.parents[place]]])
	}
	return first, second
}

// Enclose returns the molecule with the wall around n frames. read writes frame i, [dim].
func (m *Molecule) Enclose(n int, read func(out []float64, i int)) (*Molecule, error) {
	first, second := m.listPairs()
	frame := make([]float64, axes*len(m.atoms))
	readDistances := func(out []float64, i int) {
		read(frame, i)
		for k := range out {
			out[k] = r3.Norm(r3.Sub(position(frame, first[k]), position(frame, second[k])))
		}
	}
	q, err := models.FitGaussianTo(n, len(first), readDistances, 1)
	if err != nil {
		return nil, err
	}
	out := *m
	out.wall = backend.Single(flat.Fit(q, 0, n, readDistances))
	return &out, nil
}

// Sphere returns a flat base of frames that holds the molecule in any shape and orientation, so that only the wall confines it.
func (w Wall) Sphere() flat.Base {
	m, n := w.molecule, len(w.molecule.atoms)
	length := floats.Sum(m.wall[:n-firstBond])
	return backend.Single(slices.Concat(slices.Repeat(m.centre, n), slices.Repeat([]float64{length}, axes*n), []float64{math.Sqrt(float64(n))}))
}

// LogDensity builds minus the energy of the wall: frames [batch, dim] → [batch].
func (w Wall) LogDensity(x *Node) *Node {
	first, second := w.molecule.listPairs()
	between := buildDifferences(x, first, second)
	return w.molecule.wall.LogDensity(buildNorm(between))
}
