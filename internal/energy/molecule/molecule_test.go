package molecule

import (
	"errors"
	"math"
	"slices"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/diff/fd"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/spatial/r3"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

const testAtoms, testDim, testRank, testFrames = 7, 21, 15, 400

// newBranched returns atoms in the order 0–3–1, where 3 also holds 5, and 1 holds 6 and 2. Atom 4 is behind the straight angle 3–1–6.
func newBranched() *Molecule {
	return &Molecule{atoms: []int{0, 3, 1, 5, 2, 6, 4}, parents: []int{0, 0, 1, 1, 2, 2, 5}, partners: []int{0, 0, 0, 0, 0, 0, 5},
		cuts: []float64{-1, -2, -3, -4}, centre: []float64{1, -2, 3}}
}

// drawFrames returns frames of that molecule in any orientation and some unit, after change has edited their coordinates.
func drawFrames(unit float64, change func(u []float64)) (frames []float64) {
	m, stream := newBranched(), rng.New(1, rng.Dataset, 0, 0)
	for range testFrames {
		u := []float64{1.5, 1.4, 1.2, 1.3, 1.1, 1.6, 2, 1.9, 1.8, 3, 2, 2, 0, 0, 1}
		for j := range u {
			u[j] += stream.Normal() * []float64{0.01, 0.04}[min(1, j/6)]
		}
		u[12], u[13] = 2*math.Pi*stream.Float64(), 2*math.Pi*stream.Float64()
		if change != nil {
			change(u)
		}
		frame := m.Embed(u)
		m.Turn(frame)
		frames = append(frames, floats.ScaleTo(frame, unit, frame)...)
	}
	return frames
}

// pullApart returns the energy Σ (i + 2j)·‖xᵢ − xⱼ‖ of a frame, and its gradient.
func pullApart(frame []float64) (energy float64, gradient []float64) {
	gradient = make([]float64, len(frame))
	for j := range len(frame) / axes {
		for i := range j {
			between := r3.Sub(position(frame, i), position(frame, j))
			energy += float64(i+2*j) * r3.Norm(between)
			slope := r3.Scale(float64(i+2*j), r3.Unit(between))
			setPosition(gradient, i, r3.Add(position(gradient, i), slope))
			setPosition(gradient, j, r3.Sub(position(gradient, j), slope))
		}
	}
	return energy, gradient
}

func findIn(frames []float64) (*Molecule, error) { return Find(frames, testDim, findIgnoredIn(frames)) }

func findIgnoredIn(frames []float64) *domain.Domain {
	var gradients []float64
	for frame := range slices.Chunk(frames, testDim) {
		_, gradient := pullApart(frame)
		gradients = append(gradients, gradient...)
	}
	return domain.FindIgnored(frames, gradients, testDim)
}

func TestTheCoordinatesOfFourCornersOfACube(t *testing.T) {
	m := &Molecule{atoms: []int{0, 1, 2, 3}, parents: []int{0, 0, 1, 2}, partners: make([]int, 4), cuts: []float64{-math.Pi}}
	frame := []float64{0, 0, 0, 1, 0, 0, 1, 2, 0, 1, 2, 3}
	want := []float64{1, 2, 3, math.Pi / 2, math.Pi / 2, math.Pi / 2} // A right-handed screw has a positive torsion.
	if got := m.Measure(frame); !floats.EqualApprox(got, want, 1e-12) {
		t.Errorf("%v, want %v", got, want)
	}
	if got := m.Measure(Mirror(frame, len(frame), 1)); math.Abs(got[5]+math.Pi/2) > 1e-12 {
		t.Errorf("the mirror image has %v", got)
	}
}

func TestFramesAndCoordinatesCorrespondOnTheHostAndOnDevices(t *testing.T) {
	m, frames := newBranched(), drawFrames(1, nil)[:20*testDim]
	coordinates := m.Measure(frames)
	embedded := m.Embed(coordinates)
	if again := m.Measure(embedded); !floats.EqualApprox(again, coordinates, 1e-9) {
		t.Fatalf("%v become %v", coordinates[:testRank], again[:testRank])
	}
	var logVolumes []float64
	for u := range slices.Chunk(coordinates, testRank) {
		if logVolumes = append(logVolumes, m.LogVolume(u)); m.Bounds().Outside(u) >= 0 {
			t.Fatalf("%v is outside of the bounds", u)
		}
	}
	in := []testutil.Tensor{testutil.Array(frames, 20, testDim), testutil.Array(coordinates, 20, testRank), testutil.Array(rng.New(1, rng.Sample, 0, 0).Normals(80), 20, 4)}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		got := testutil.Eval(t, b, dtypes.Float32, in, func(in []*graph.Node) []*graph.Node {
			return []*graph.Node{m.buildMeasure(in[0]), m.buildEmbed(in[1]), m.buildLogVolume(in[1]), m.buildMeasure(m.buildTurn(in[0], in[2]))}
		})
		for i, want := range [][]float64{coordinates, embedded, logVolumes, coordinates} {
			if distance := floats.Distance(got[i], want, math.Inf(1)); !(distance < 1e-4) { // The straight angle magnifies the rounding.
				t.Errorf("result %d is off by %g", i, distance)
			}
		}
	})
}

// The volume is the root of the Gram determinant of the frame's derivatives, for the coordinates and for three small rotations.
func TestTheVolumeAndThePullBackAreThoseOfFiniteDifferences(t *testing.T) {
	m := newBranched()
	u := m.Measure(drawFrames(1, nil)[:testDim])
	jacobian, central := mat.NewDense(testDim, testRank+Rotations, nil), &fd.JacobianSettings{Formula: fd.Central}
	fd.Jacobian(jacobian, func(frame, v []float64) {
		copy(frame, m.Embed(v[:testRank]))
		for atom := range testAtoms {
			at := r3.Sub(position(frame, atom), position(m.centre, 0))
			setPosition(frame, atom, r3.Add(at, r3.Cross(position(v[testRank:], 0), at)))
		}
	}, append(slices.Clone(u), 0, 0, 0), central)
	var gram mat.Dense
	gram.Mul(jacobian.T(), jacobian)
	if got, want := m.LogVolume(u), math.Log(8*math.Pi*math.Pi*math.Sqrt(mat.Det(&gram))); math.Abs(got-want) > 1e-6 {
		t.Errorf("log volume %g, want %g", got, want)
	}

	m.partners[5] = 4 // a sibling
	ofCoordinates := func(u []float64) float64 {
		energy, _ := pullApart(m.Embed(u))
		return energy - m.LogVolume(u)
	}
	energy, gradient := pullApart(m.Embed(u))
	energies := []float64{energy}
	got, want := m.PullBack(u, energies, gradient), fd.Gradient(nil, ofCoordinates, u, &fd.Settings{Formula: fd.Central})
	if energies[0] != ofCoordinates(u) || !floats.EqualApprox(got, want, 1e-5) {
		t.Errorf("%g with the gradient %v, want %g and %v", energies[0], got, ofCoordinates(u), want)
	}
}

func TestTheTreeFollowsFromTheFramesInAnyUnit(t *testing.T) {
	want := newBranched()
	want.partners = []int{0, 0, 0, 0, 0, 4, 0}
	for _, unit := range []float64{1, 0.1} {
		frames := drawFrames(unit, func(u []float64) {
			u[9] -= 1.1                // The angle is no longer straight,
			u[13] = u[12] + u[6]       // two siblings turn together,
			u[14] = u[14] + u[13] - 10 // and the last atom keeps its dihedral.
		})
		m, err := findIn(frames)
		if m == nil || !slices.Equal(m.atoms, want.atoms) || !slices.Equal(m.parents, want.parents) || !slices.Equal(m.partners, want.partners) || !m.HasSteadyBonds(frames) {
			t.Fatalf("unit %g: %+v, %v", unit, m, err)
		}
		m = m.CutTorsions(frames)
		if away := math.Abs(math.Remainder(m.cuts[0]-2, 2*math.Pi)); away < 3 {
			t.Errorf("unit %g: a torsion near 2 is cut at %g", unit, m.cuts[0])
		}
	}
}

func TestATorsionBehindAStraightAngleTakesItsParentAsPartner(t *testing.T) {
	m, frames := newBranched(), drawFrames(1, nil)
	var coordinates []float64
	for frame := range slices.Chunk(frames, testDim) {
		coordinates = append(coordinates, m.measureDihedrals(frame)...)
	}
	clear(m.partners)
	if m.choosePartners(coordinates); !slices.Equal(m.partners, newBranched().partners) {
		t.Errorf("partners %v", m.partners)
	}
}

func TestFramesThatABoxHasSplitAreFound(t *testing.T) {
	const box = 20
	find := func(frames []float64) []SplitBond {
		return FindSplits(testFrames, testDim, func(i int) []float64 { return frames[i*testDim:][:testDim] }, findIgnoredIn(frames))
	}
	for _, every := range []int{3, 399} {
		frames := drawFrames(1, nil)
		var want []int
		for i := 1; i < testFrames; i += every {
			frames[i*testDim+2*axes] += box // Atom 2 has only the bond to atom 1.
			want = append(want, i)
		}
		if got := find(frames); len(got) != 1 || got[0].First != 1 || got[0].Second != 2 || !slices.Equal(got[0].Frames, want) {
			t.Errorf("%+v, want atoms 1 and 2 in the frames %v", got, want)
		}
	}
	stream := rng.New(2, rng.Dataset, 0, 0)
	breaking := drawFrames(1, func(u []float64) {
		if stream.Float64() < 0.1 {
			u[3] += 6 * stream.Float64()
		}
	})
	if whole, broken := find(drawFrames(1, nil)), find(breaking); len(whole)+len(broken) > 0 {
		t.Errorf("%+v in whole frames and %+v where a bond breaks, want none", whole, broken)
	}
}

func TestFramesWithoutATree(t *testing.T) {
	stream := rng.New(2, rng.Dataset, 0, 0)
	apart := drawFrames(1, func(u []float64) { u[4], u[9] = 2+6*stream.Float64(), 2 })
	if m, err := findIn(apart); err != nil || m.HasSteadyBonds(apart) {
		t.Errorf("two molecules have steady bonds, or %v", err)
	}
	if m, err := findIn(drawFrames(1, func(u []float64) { u[11], u[12], u[13], u[14] = math.Pi, 0, math.Pi, 0 })); m != nil || err != nil {
		t.Errorf("frames in a plane have %+v, %v", m, err)
	}
	var fixed FixedDistanceError
	if _, err := findIn(drawFrames(1, func(u []float64) { u[2] = 1.2 })); !errors.As(err, &fixed) || fixed != (FixedDistanceError{3, 5}) {
		t.Errorf("a rigid bond gives %v", err)
	}
}

func TestTheWallHoldsTheFramesAndIsStored(t *testing.T) {
	frames := drawFrames(1, nil)
	enclosed, err := newBranched().Enclose(testFrames, func(out []float64, i int) { copy(out, frames[i*testDim:]) })
	if err != nil {
		t.Fatal(err)
	}
	m, err := Parse(enclosed.Numbers(), testDim)
	if err != nil || !slices.Equal(m.Numbers(), enclosed.Numbers()) {
		t.Fatal(m, err)
	}
	for at, wrong := range map[int]float64{0: 3, testAtoms + 4: 4, 2*testAtoms + 6: 1, len(m.Numbers()) - 1: 0} {
		numbers := m.Numbers()
		numbers[at] = wrong
		if _, err := Parse(numbers, testDim); err == nil {
			t.Errorf("number %d may be %g", at, wrong)
		}
	}
	broken := drawFrames(1, func(u []float64) { u[5] += 1 })[:testDim] // by 100 standard deviations
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		got := testutil.Eval(t, b, dtypes.Float32, []testutil.Tensor{testutil.Array(slices.Concat(frames, broken), testFrames+1, testDim)}, func(in []*graph.Node) []*graph.Node {
			return []*graph.Node{m.Wall().LogDensity(in[0]), m.Wall().Sphere().LogDensity(in[0])}
		})
		if slices.Min(got[0][:testFrames]) < -1e-6 || got[0][testFrames] > -2*90*90 || slices.Min(got[1]) < 0 {
			t.Errorf("the wall is up to %g at the frames and %g at a broken one, and the sphere %g", -slices.Min(got[0][:testFrames]), -got[0][testFrames], -slices.Min(got[1]))
		}
	})
}
