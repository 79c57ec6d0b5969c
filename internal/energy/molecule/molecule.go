// Package molecule has the internal coordinates of atoms that steady bonds hold together: the bonds, angles and torsions of a tree that follows
// from their frames. No mixture fits frames that rotate, but one fits these coordinates. So an energy that ignores rotations gets the
// reference, the chain steps, the prior and the search of a dense network in them.
//
//	m, err := molecule.Find(frames, dim, ofPotential)
//	m = m.CutTorsions(frames)
//	coordinates := m.Measure(frames)
//	reference := m.NewReference(mixture) // of the coordinates; its draws and its density are those of frames
//
// States stay centred Cartesian frames [3·atoms], so losses, questions and exported files need not know the coordinates. The model only gets
// a [Wall] on the distances along the tree, without which most of its mass could be in broken molecules that no chain visits.
package molecule

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
)

const (
	axes = 3
	// Rotations is the number of dimensions that centred frames have more than their internal coordinates.
	Rotations = 3
	// The atoms at these places of a tree are the first ones with a bond, with an angle and with a torsion.
	firstBond, firstAngle, firstTorsion = 1, 2, 3
)

// Molecule is a tree of n atoms. Its 3n − 6 coordinates are the bonds, then the angles, then the torsions, each in the order of the tree. A
// bond leads from an atom's parent to it, an angle includes the parent's parent, and a dihedral the parent of that. It is immutable.
type Molecule struct {
	// Each of these is [n], by the places in the tree. Parents precede their children, and the first three atoms are a chain.
	atoms   []int // the indices in a frame
	parents []int // places; 0 for the root
	// partners are places, or 0 for none. A torsion is the dihedral less that of a sibling, with which it turns. Behind a straight angle it
	// is the dihedral plus that of the parent, since neither means anything alone.
	partners []int

	cuts   []float64 // [n − 3], the lower end of each torsion's period
	centre []float64 // [3], of every frame
	wall   flat.Base // of the distances of [Molecule.listPairs]
}

// CountCoordinates returns 3n − 6.
func (m *Molecule) CountCoordinates() int { return axes*len(m.atoms) - axes - Rotations }

// split returns the bonds, angles and torsions among some coordinates.
func (m *Molecule) split(u []float64) (bonds, angles, torsions []float64) {
	n := len(m.atoms)
	return u[:n-firstBond], u[n-firstBond:][:n-firstAngle], u[len(u)-(n-firstTorsion):]
}

// FirstTorsion returns the index of the first torsion among the coordinates.
func (m *Molecule) FirstTorsion() int { return m.CountCoordinates() - len(m.cuts) }

// partnerSign returns the factor on the partner's dihedral in the torsion at a place.
func (m *Molecule) partnerSign(place int) float64 {
	if m.partners[place] == m.parents[place] {
		return 1
	}
	return -1
}

// Bounds returns those within which coordinates and shapes correspond one to one.
func (m *Molecule) Bounds() *domain.Domain {
	n := len(m.atoms)
	intervals := slices.Concat(slices.Repeat([]interval.Interval{{Hi: math.Inf(1)}}, n-firstBond), slices.Repeat([]interval.Interval{{Hi: math.Pi}}, n-firstAngle))
	for _, cut := range m.cuts {
		intervals = append(intervals, interval.Interval{Lo: cut, Hi: cut + 2*math.Pi})
	}
	return domain.New(intervals)
}

// Numbers returns the atoms, the parents, the partners, the cuts, the centre and the wall; nil for nil. Stored runs and
// python/kelvin/_exporter depend on them.
func (m *Molecule) Numbers() (numbers []float64) {
	if m == nil {
		return nil
	}
	for _, index := range slices.Concat(m.atoms, m.parents, m.partners) {
		numbers = append(numbers, float64(index))
	}
	return slices.Concat(numbers, m.cuts, m.centre, m.wall)
}

// Parse is the inverse of [Molecule.Numbers] for frames of dim numbers.
func Parse(numbers []float64, dim int) (*Molecule, error) {
	if numbers == nil {
		return nil, nil
	}
	n := dim / axes
	pairs := 2*n - firstBond - firstAngle
	if want := 3*n + n - firstTorsion + axes + 2*pairs + 1; dim%axes != 0 || n < firstTorsion || len(numbers) != want || slices.ContainsFunc(numbers, stats.IsNotFinite) {
		return nil, fmt.Errorf("%d numbers, want %d finite ones for %d atoms", len(numbers), want, n)
	}
	take := func(count int) (part []float64) {
		part, numbers = slices.Clone(numbers[:count]), numbers[count:]
		return part
	}
	takeIndices := func() (indices []int) {
		for _, v := range take(n) {
			indices = append(indices, int(v))
		}
		return indices
	}
	m := &Molecule{atoms: takeIndices(), parents: takeIndices(), partners: takeIndices(), cuts: take(n - firstTorsion), centre: take(axes), wall: take(2*pairs + 1)}
	for place, atom := range slices.Sorted(slices.Values(m.atoms)) {
		parent, partner := m.parents[place], m.partners[place]
		isChild := place < firstTorsion && parent == max(0, place-1) || parent >= firstBond && parent < place
		if atom != place || !isChild || partner != 0 && (partner < firstTorsion || partner >= place) {
			return nil, errors.New("want a tree that has each atom once, with parents and partners before their atoms")
		}
	}
	return m, m.wall.Validate(pairs)
}
