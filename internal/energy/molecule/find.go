package molecule

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/spatial/r3"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file finds the tree in frames. It compares only ratios of lengths, so their unit does not matter.

const (
	// UsualFrames are enough for [Find].
	UsualFrames = 2000
	// A bond is steady if its standard deviation is at most maxBondSpread of its length. That of a bead-spring polymer is a tenth or less, and
	// that of two free particles in a bowl 0.42.
	maxBondSpread = 0.2
	// A coordinate is fixed if it varies by less than minSpread of the bond, or of a radian. Chains in float32 could not resolve it.
	minSpread = 1e-4
	// An angle is straight if its mean sine is below straightSine.
	straightSine = 0.35
	// Torsions are cut at one of cutCandidates evenly spaced angles, by the frames within about cutReach radians of each.
	cutCandidates, cutReach = 72, 0.5
)

// A FixedDistanceError says that two atoms, by their indices in a frame, always have the same distance.
type FixedDistanceError struct{ First, Second int }

func (e FixedDistanceError) Error() string {
	return fmt.Sprintf("atoms %d and %d have the same distance in all frames, as under a constraint, so the frames have no density", e.First, e.Second)
}

// Find returns the molecule of centred frames [n·dim], without cuts and a wall. ofPotential is the subspace across the translations that their energy
// ignores, or nil. The result is nil unless that energy also ignores the rotations of three or more atoms in space, and if an angle or a
// torsion never changes, as in a plane. The only error is a [FixedDistanceError].
func Find(frames []float64, dim int, ofPotential *domain.Domain) (*Molecule, error) {
	if !isInSpace(dim, ofPotential) || len(frames) < 2*dim {
		return nil, nil
	}
	centre := make([]float64, dim)
	ofPotential.Wrap(centre)
	m := newTree(connectAtoms(frames, dim, func(lengths []float64) float64 { return stat.StdDev(lengths, nil) }))
	m.centre = centre[:axes]
	var coordinates []float64
	for frame := range slices.Chunk(frames, dim) {
		coordinates = append(coordinates, m.measureDihedrals(frame)...)
	}
	rank := m.CountCoordinates()
	for place := firstBond; place < len(m.atoms); place++ {
		if !(measureSpread(rng.Column(coordinates, rank, place-firstBond)) > minSpread) {
			return nil, FixedDistanceError{m.atoms[m.parents[place]], m.atoms[place]}
		}
	}
	m.choosePartners(coordinates)
	coordinates = m.Measure(frames)
	for j := len(m.atoms) - firstBond; j < rank; j++ {
		column := rng.Column(coordinates, rank, j)
		if !(measureCircularVariance(floats.ScaleTo(make([]float64, len(column)), 2, column)) > 2*minSpread*minSpread) { // In a plane, a torsion is 0 or π.
			return nil, nil
		}
	}
	return m, nil
}

// isInSpace reports whether a potential ignores the rotations of three or more atoms in space.
func isInSpace(dim int, ofPotential *domain.Domain) bool {
	symmetries := ofPotential.Symmetries()
	return symmetries != nil && symmetries[1] == axes && dim >= axes*firstTorsion && dim <= domain.MaxSubspaceDim
}

// CutTorsions returns the molecule whose torsions have their periods begin where those of frames [n·dim] are rarest.
func (m *Molecule) CutTorsions(frames []float64) *Molecule {
	coordinates, out := m.Measure(frames), *m
	out.cuts = make([]float64, len(m.cuts))
	for k := range out.cuts {
		out.cuts[k] = chooseCut(rng.Column(coordinates, m.CountCoordinates(), m.FirstTorsion()+k))
	}
	return &out
}

// HasSteadyBonds reports whether no bond varies much in frames [n·dim]. One between two molecules does. It is false for nil.
func (m *Molecule) HasSteadyBonds(frames []float64) bool {
	if m == nil {
		return false
	}
	for place := firstBond; place < len(m.atoms); place++ {
		if measureSpread(measureDistances(frames, axes*len(m.atoms), m.atoms[place], m.atoms[m.parents[place]])) > maxBondSpread {
			return false
		}
	}
	return true
}

// measureSpread returns the standard deviation of lengths, as a share of their mean.
func measureSpread(lengths []float64) float64 {
	mean, std := stat.MeanStdDev(lengths, nil)
	return std / mean
}

// measureDistances returns those of two atoms in frames [n·dim], [n].
func measureDistances(frames []float64, dim, first, second int) (distances []float64) {
	for frame := range slices.Chunk(frames, dim) {
		distances = append(distances, r3.Norm(r3.Sub(position(frame, first), position(frame, second))))
	}
	return distances
}

// connectAtoms returns the neighbours of each atom in the spanning tree of the distances that vary least (Prim 1957). That opens a ring at
// its softest bond.
func connectAtoms(frames []float64, dim int, measureDeviation func(lengths []float64) float64) (neighbours [][]int) {
	n := dim / axes
	neighbours = make([][]int, n)
	nearest, spreads := make([]int, n), slices.Repeat([]float64{math.Inf(1)}, n) // of each atom outside of the tree, to one inside
	for outside, last := rng.Indices(n)[1:], 0; len(outside) > 0; {
		best := 0
		for k, atom := range outside {
			// Machines differ in the last bits, which must not decide.
			if std := float64(float32(measureDeviation(measureDistances(frames, dim, last, atom)))); std < spreads[atom] {
				nearest[atom], spreads[atom] = last, std
			}
			if spreads[atom] < spreads[outside[best]] {
				best = k
			}
		}
		last = outside[best]
		neighbours[last], neighbours[nearest[last]] = append(neighbours[last], nearest[last]), append(neighbours[nearest[last]], last)
		outside = slices.Delete(outside, best, best+1)
	}
	return neighbours
}

// newTree orders the atoms by their distance from the first leaf. It chooses no partners and no cuts.
func newTree(neighbours [][]int) *Molecule {
	n := len(neighbours)
	root := slices.IndexFunc(neighbours, func(others []int) bool { return len(others) == 1 })
	m := &Molecule{atoms: []int{root}, parents: []int{0}, partners: make([]int, n), cuts: make([]float64, n-firstTorsion)}
	for place := range n {
		for _, atom := range neighbours[m.atoms[place]] {
			if !slices.Contains(m.atoms, atom) {
				m.atoms, m.parents = append(m.atoms, atom), append(m.parents, place)
			}
		}
	}
	return m
}

// choosePartners gives a dihedral the partner with which it varies least, if that at least halves its variance. coordinates are those of
// [Molecule.measureDihedrals] for many frames.
func (m *Molecule) choosePartners(coordinates []float64) {
	column := func(j int) []float64 { return rng.Column(coordinates, m.CountCoordinates(), j) }
	dihedrals := func(place int) []float64 { return column(m.FirstTorsion() + place - firstTorsion) }
	for place := firstTorsion; place < len(m.atoms); place++ {
		parent, chosen := m.parents[place], 0
		least := measureCircularVariance(dihedrals(place)) / 2
		for other := firstTorsion; other < place; other++ {
			isBehindStraight := other == parent && math.Sin(stat.Mean(column(len(m.atoms)-firstBond+parent-firstAngle), nil)) < straightSine
			if m.parents[other] != parent && !isBehindStraight {
				continue
			}
			m.partners[place] = other
			torsions := dihedrals(place)
			floats.AddScaled(torsions, m.partnerSign(place), dihedrals(other))
			if variance := measureCircularVariance(torsions); variance < least {
				chosen, least = other, variance
			}
		}
		m.partners[place] = chosen
	}
}

// measureCircularVariance is 0 for equal angles, about half of their variance for similar ones, and 1 for uniform ones.
func measureCircularVariance(angles []float64) float64 {
	var sines, cosines float64
	for _, angle := range angles {
		sin, cos := math.Sincos(angle)
		sines, cosines = sines+sin, cosines+cos
	}
	return 1 - math.Hypot(sines, cosines)/float64(len(angles))
}

// chooseCut returns the angle from −2π to 0 at which torsions are rarest.
func chooseCut(torsions []float64) float64 {
	cuts, densities := make([]float64, cutCandidates), make([]float64, cutCandidates)
	for k := range cuts {
		cuts[k] = float64(float32(-2 * math.Pi * float64(k) / cutCandidates))
		for _, torsion := range torsions {
			densities[k] += math.Exp(math.Cos(torsion-cuts[k]) / (cutReach * cutReach))
		}
	}
	return cuts[floats.MinIdx(densities)]
}
