package molecule

import (
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
)

// This file builds the maps of coordinates.go, for frames [batch, 3·atoms] and coordinates [batch, 3·atoms − 6]. It has neither matrix products,
// which tensor cores would round, nor gathers, whose gradients are scatters.

const (
	// tiny keeps the gradients of lengths finite at 0. Its square does not underflow in float32.
	tiny          = 1e-12
	quaternionDim = 4
)

// columns returns v[..., from:to].
func columns(v *Node, from, to int) *Node { return SliceAxis(v, v.Rank()-1, AxisRange(from, to)) }

// buildDifferences returns the vectors from the second atoms of some pairs to the first, [batch, pairs, 3].
func buildDifferences(x *Node, first, second []int) *Node {
	n := x.Shape().Dim(1) / axes
	signs := make([]float64, len(first)*n)
	for k := range first {
		signs[k*n+first[k]], signs[k*n+second[k]] = 1, -1
	}
	return ReduceSum(Mul(Reshape(x, x.Shape().Dim(0), 1, n, axes), Reshape(ConstAs(x, signs), 1, len(first), n, 1)), 2)
}

// buildDot and buildNorm remove the last axis of vectors [..., 3], and buildCross keeps it.
func buildDot(a, b *Node) *Node { return ReduceSum(Mul(a, b), -1) }
func buildNorm(v *Node) *Node   { return Sqrt(AddScalar(buildDot(v, v), tiny*tiny)) }

func buildCross(a, b *Node) *Node {
	roll := func(v *Node, by int) *Node {
		return Concatenate([]*Node{columns(v, by, axes), columns(v, 0, by)}, v.Rank()-1)
	}
	return Sub(Mul(roll(a, 1), roll(b, 2)), Mul(roll(a, 2), roll(b, 1)))
}

// buildAtan2 is exact to the rounding of float32. GoMLX's has no gradient, and the chains on the CPU would compute it number by number. A
// first guess is within 0.072 radians, and two terms of the series of the arc tangent give the rest.
func buildAtan2(y, x *Node) *Node {
	guess := MulScalar(OneMinus(Div(x, AddScalar(Add(Abs(x), Abs(y)), tiny))), math.Pi/2)
	guess = StopGradient(Where(LessThan(y, ZerosLike(y)), Neg(guess), guess))
	sin, cos := Sin(guess), Cos(guess)
	rest := Div(Sub(Mul(y, cos), Mul(x, sin)), AddScalar(Add(Mul(x, cos), Mul(y, sin)), tiny))
	return Add(guess, Mul(rest, OneMinus(DivScalar(Square(rest), 3))))
}

// buildMeasure is [Molecule.Measure].
func (m *Molecule) buildMeasure(x *Node) *Node {
	n := len(m.atoms)
	first, second := m.listPairs()
	between := buildDifferences(x, first[:n-firstBond], second[:n-firstBond])
	bonds := buildNorm(between)
	along := Div(between, ExpandAxes(bonds, -1))
	// ofParents selects from vectors that begin at one place those of the parents of all later places.
	ofParents := func(v *Node, begin int) *Node {
		var parts []*Node
		for _, parent := range m.parents[begin+1:] {
			parts = append(parts, SliceAxis(v, 1, AxisElem(max(parent, begin)-begin)))
		}
		return Concatenate(parts, 1)
	}
	from := func(v *Node, index int) *Node { return SliceAxis(v, 1, AxisRange(index)) }
	before := ofParents(along, firstBond)
	normals := buildCross(before, from(along, 1))
	parts := []*Node{bonds, buildAtan2(buildNorm(normals), Neg(buildDot(before, from(along, 1))))}
	if n > firstTorsion {
		before = ofParents(normals, firstAngle)
		parts = append(parts, m.buildTorsions(buildAtan2(buildDot(before, from(along, 2)), buildDot(before, from(normals, 1)))))
	}
	return Concatenate(parts, 1)
}

// buildTorsions returns the torsions of dihedrals, both [batch, atoms − 3].
func (m *Molecule) buildTorsions(dihedrals *Node) *Node {
	at := func(place int) *Node { return columns(dihedrals, place-firstTorsion, place-firstTorsion+1) }
	var parts []*Node
	for place := firstTorsion; place < len(m.atoms); place++ {
		torsion := at(place)
		if partner := m.partners[place]; partner != 0 {
			torsion = Add(torsion, MulScalar(at(partner), m.partnerSign(place)))
		}
		parts = append(parts, torsion)
	}
	torsions := Concatenate(parts, 1)
	turns := Floor(DivScalar(Sub(torsions, ConstAs(torsions, [][]float64{m.cuts})), 2*math.Pi))
	return Sub(torsions, MulScalar(StopGradient(turns), 2*math.Pi))
}

// buildEmbed is [Molecule.Embed].
func (m *Molecule) buildEmbed(u *Node) *Node {
	n, batch := len(m.atoms), u.Shape().Dim(0)
	at := func(v *Node, j int) *Node { return columns(v, j, j+1) }
	dihedrals := slices.Repeat([]*Node{ZerosLike(at(u, 0))}, n)
	for place := firstTorsion; place < n; place++ {
		dihedrals[place] = at(u, m.FirstTorsion()+place-firstTorsion)
		if partner := m.partners[place]; partner != 0 {
			dihedrals[place] = Sub(dihedrals[place], MulScalar(dihedrals[partner], m.partnerSign(place)))
		}
	}
	angles := Concatenate(append([]*Node{columns(u, n-firstBond, m.FirstTorsion())}, dihedrals[firstAngle:]...), 1) // and then the dihedrals
	sines, cosines := Sin(angles), Cos(angles)

	type pose struct{ at, along, across, normal *Node } // each [batch, 3]
	constant := func(v ...float64) *Node { return BroadcastToDims(ConstAs(u, [][]float64{v}), batch, axes) }
	// turn rotates two orthogonal directions by one of the angles.
	turn := func(a, b *Node, j int) (*Node, *Node) {
		sin, cos := at(sines, j), at(cosines, j)
		return Add(Mul(cos, a), Mul(sin, b)), Sub(Mul(cos, b), Mul(sin, a))
	}
	poses, positions := make([]pose, n), make([]*Node, n)
	poses[0].at = constant(0, 0, 0)
	poses[firstBond] = pose{Mul(at(u, 0), constant(1, 0, 0)), constant(1, 0, 0), constant(0, 1, 0), constant(0, 0, 1)}
	for place := firstAngle; place < n; place++ {
		parent := poses[m.parents[place]]
		outward, normal := turn(parent.across, parent.normal, n-firstAngle+place-firstAngle)
		along, back := turn(Neg(parent.along), outward, place-firstAngle)
		poses[place] = pose{Add(parent.at, Mul(at(u, place-firstBond), along)), along, Neg(back), normal}
	}
	for place, p := range poses {
		positions[m.atoms[place]] = p.at
	}
	x := Reshape(Concatenate(positions, 1), batch, n, axes)
	return Reshape(Add(Sub(x, ReduceAndKeep(x, ReduceMean, 1)), m.buildCentre(x)), batch, axes*n)
}

// buildCentre returns [1, 1, 3].
func (m *Molecule) buildCentre(like *Node) *Node { return Reshape(ConstAs(like, m.centre), 1, 1, axes) }

// buildLogVolume is [Molecule.LogVolume], [batch]. It is finite beyond the bounds too.
func (m *Molecule) buildLogVolume(u *Node) *Node {
	logSquares := func(v *Node) *Node { return ReduceSum(Log(AddScalar(Square(v), tiny*tiny)), 1) }
	bonds := len(m.atoms) - firstBond
	sum := Add(logSquares(columns(u, 0, bonds)), DivScalar(logSquares(Sin(columns(u, bonds, m.FirstTorsion()))), 2))
	return AddScalar(sum, m.logVolumeOfRotations())
}

// buildTurn rotates frames about the centre by quaternions of any length, [batch, 4]. Standard normal ones give uniform rotations.
func (m *Molecule) buildTurn(x, quaternions *Node) *Node {
	batch, n := x.Shape().Dim(0), len(m.atoms)
	unit := ExpandAxes(Div(quaternions, ExpandAxes(buildNorm(quaternions), -1)), 1)
	v := Sub(Reshape(x, batch, n, axes), m.buildCentre(x))
	axis := columns(unit, 1, quaternionDim)
	twice := MulScalar(buildCross(axis, v), 2)
	return Add(x, Reshape(Add(Mul(columns(unit, 0, 1), twice), buildCross(axis, twice)), batch, axes*n))
}
