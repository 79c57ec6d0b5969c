package weighing

import (
	"errors"
	"math"
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The mixture has two modes at ±apart in the first coordinate, with equal weights. Its other coordinates are standard normal.
const apart, nearlyNormal, beta = 6, 1e5, 0.5

// narrowed is the energy whose blend with that mixture has a precision in the other coordinates, and three times the mass in the right
// mode. Z of that blend is 2·precision^(−(dim−1)/2).
type narrowed struct {
	dim       int
	precision float64
	q         models.Density
}

func (e narrowed) Dim() int             { return e.dim }
func (narrowed) Params() []models.Param { return []models.Param{{Name: "offset", Shape: []int{1}}} }

func (e narrowed) Energy(x *Node, weights []*Node) *Node {
	first, others := Reshape(Slice(x, AxisRange(), AxisElem(0)), -1), Slice(x, AxisRange(), AxisRange(1))
	isRight := Logistic(MulScalar(first, 4))
	logWeight := Sub(MulScalar(isRight, math.Log(3)), MulScalar(ReduceSum(Square(others), 1), (e.precision-1)/2))
	return Sub(Sub(ReduceAllSum(weights[0]), DivScalar(logWeight, beta)), e.q.LogDensity(x))
}

func (e narrowed) logZ() float64 { return math.Log(2) - float64(e.dim-1)/2*math.Log(e.precision) }

// newBlend returns that blend. The mixture of its annealing is a little wider than q, and has other weights and a correlation.
func newBlend(dim int, precision float64) (Blend, narrowed) {
	p := students.Parameters{Dim: dim, LogWeights: []float64{math.Log(0.5), math.Log(0.5)}, Degrees: []float64{nearlyNormal, nearlyNormal},
		Means: make([]float64, 2*dim), Whitenings: slices.Repeat([]float32{1}, 2*dim), Columns: domain.Coordinates{}.Columns(dim)}
	p.Means[0], p.Means[dim] = -apart, apart
	factor := make([]float64, dim*dim)
	for i := range dim {
		factor[i*dim+i] = 1
	}
	factor[dim] = 0.3
	start := &models.NormalMixture{Weights: []float64{0.4, 0.6}, Means: [][]float64{p.Means[:dim], p.Means[dim:]}, Factors: [][]float64{factor, factor},
		Shares: []float64{0.7, 0.3}, Widths: []float64{1, 1.05}}
	e := narrowed{dim, precision, students.New(p)}
	heldOut := func(n int) []float64 {
		rows := rng.New(2, rng.Dataset, 0, 0).Normals(n * dim)
		for at := range rows {
			if at%dim > 0 {
				rows[at] /= math.Sqrt(precision)
			} else if rows[at] += apart; at/dim%4 == 0 {
				rows[at] -= 2 * apart
			}
		}
		return rows
	}
	return Blend{Network: e, Theta: []float32{0}, Blending: flat.Blending{Beta: beta}, Mixture: e.q, Start: start, HeldOut: heldOut}, e
}

func openBackend(t *testing.T, threads int) *backend.Backend {
	t.Helper()
	b, err := backend.Open(t.Context(), backend.Config{Kind: backend.Go, Threads: threads}, backend.Options{NoInstall: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = b.Close() })
	return b
}

func newStream(index int) *rng.Stream { return rng.New(1, rng.Sample, uint64(index), 0) }

// checkSamples compares states with the blend, within four standard errors of an ESS.
func checkSamples(t *testing.T, e narrowed, states []float32, ess float64) {
	t.Helper()
	var isRight, squares []float64
	for state := range slices.Chunk(backend.To64(states), e.dim) {
		isRight = append(isRight, (1+math.Copysign(1, state[0]))/2)
		squares = append(squares, stat.MomentAbout(2, state[1:], 0, nil)*e.precision)
	}
	if share := stat.Mean(isRight, nil); math.Abs(share-0.75) > 4*math.Sqrt(0.75*0.25/ess) {
		t.Errorf("%g of the samples are in the right mode, want 0.75", share)
	}
	if variance := stat.Mean(squares, nil); math.Abs(variance-1) > 4*math.Sqrt(2/float64(e.dim-1)/ess) {
		t.Errorf("the samples have %g times the variance of the blend", variance)
	}
}

func checkLogZ(t *testing.T, found *Findings, want float64) {
	t.Helper()
	if math.Abs(found.LogZ-want) > 4*found.LogZError || found.LogZError > 0.1 {
		t.Errorf("%s; want log Z %.4f", found.Verdict(), want)
	}
}

// A coordinate of the precision p multiplies the draws for each effective one by p/√(2p − 1).
func TestEachMethodFindsSamplesAndLogZ(t *testing.T) {
	const n = 1000
	for name, tc := range map[string]struct {
		dim                int
		precision          float64
		isThinned, anneals bool
	}{
		"2 draws for an effective one": {dim: 3, precision: 3},
		"50":                           {dim: 8, precision: 5.3, isThinned: true},
		"100,000":                      {dim: 21, precision: 6, anneals: true},
	} {
		t.Run(name, func(t *testing.T) {
			blend, e := newBlend(tc.dim, tc.precision)
			blend.LogZOffset = 7
			states, found, err := Sample(t.Context(), openBackend(t, 1), blend, n, newStream(0), nil)
			if err != nil {
				t.Fatal(err)
			}
			if found.Thinned != tc.isThinned || (found.StepSizes != nil) != tc.anneals || found.Chains > 0 || found.Repeated > n/10 {
				t.Errorf("%+v", found)
			}
			checkLogZ(t, found, e.logZ()+7)
			checkSamples(t, e, states, 1/(1.0/n+1/found.ESS))

			one, kept, err := Sample(t.Context(), openBackend(t, 1), blend, 1, newStream(1), found)
			if err != nil || len(one) != tc.dim || kept.LogZ != found.LogZ || kept.Draws > found.Draws/4 {
				t.Fatalf("one sample: %+v, %v; want the log Z of %d draws, and far fewer of them", kept, err, found.Draws)
			}
			if again, _, err := Sample(t.Context(), openBackend(t, 3), blend, 1, newStream(1), found); !slices.Equal(again, one) {
				t.Errorf("three threads give %v (%v), and one gives %v", again, err, one)
			}
		})
	}
}

func TestSingleSamplesFollowTheBlend(t *testing.T) {
	const calls = 100
	blend, e := newBlend(5, 3)
	b := openBackend(t, 1)
	var states []float32
	for i := range calls {
		one, _, err := Sample(t.Context(), b, blend, 1, newStream(i), &Findings{})
		if err != nil {
			t.Fatal(err)
		}
		states = append(states, one...)
	}
	checkSamples(t, e, states, calls)
}

func TestTheBridgeMeasuresHeavyWeights(t *testing.T) {
	const n = 200
	blend, e := newBlend(11, 6) // 450 draws for an effective one
	w := newWeigher(t.Context(), openBackend(t, 1), blend, newStream(0))
	defer w.close()
	p := blend.newPool(Findings{Method: Method{Thinned: true}}, n)
	if err := w.measureByBridge(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	checkLogZ(t, &p.Findings, e.logZ())

	p.maxDraws = 20 * n // Their ESS is about 10, so the chains must make the samples.
	if err := w.fill(t.Context(), p, nil); err != nil {
		t.Fatal(err)
	}
	states, found, err := w.takeSamples(t.Context(), p, n)
	if err != nil || found.Repeated > 0 {
		t.Fatalf("%+v, %v", found, err)
	}
	var others []float64
	for state := range slices.Chunk(backend.To64(states), e.dim) {
		others = append(others, state[1:]...)
	}
	if variance := stat.Variance(others, nil) * e.precision; math.Abs(variance-1) > 4*math.Sqrt(2/float64(len(others))) {
		t.Errorf("the samples have %g times the variance of the blend", variance)
	}
}

// Factors of 9 and 1/9 swap the masses of the modes, and so leave Z as it is.
func TestEachMethodWeighsByTheFactors(t *testing.T) {
	const n = 300
	blend, e := newBlend(3, 3)
	blend.LogFactors = []float32{float32(math.Log(9)), float32(-math.Log(9))}
	for name, method := range map[string]Method{"plain": {}, "thinned": {Thinned: true}, "annealed": {StepSizes: slices.Repeat([]float32{0.3}, 16)}, "bridged": {}} {
		t.Run(name, func(t *testing.T) {
			w := newWeigher(t.Context(), openBackend(t, 1), blend, newStream(0))
			defer w.close()
			w.prepareAnnealer(t.Context(), minRows)
			p := blend.newPool(Findings{Method: method}, n)
			_, err := w.measureStage(t.Context(), p, 16_000)
			if err == nil && name == "bridged" {
				w.HeldOut = func(n int) []float64 { return mirror(blend.HeldOut(n)) }
				err = w.measureByBridge(t.Context(), p)
			}
			if err != nil {
				t.Fatal(err)
			}
			checkLogZ(t, &p.Findings, e.logZ())
			states, _, err := w.takeSamples(t.Context(), p, n)
			if err != nil {
				t.Fatal(err)
			}
			checkSamples(t, e, mirror(states), 250)
		})
	}
}

// mirror negates states in place, which swaps the modes.
func mirror[T float32 | float64](states []T) []T {
	for i := range states {
		states[i] *= -1
	}
	return states
}

// The box cuts the outer half off each mode, and nothing else.
func TestEachMethodKeepsTheBounds(t *testing.T) {
	blend, e := newBlend(3, 3)
	blend.Bounds = domain.NewBox(-apart, apart, e.dim)
	for name, method := range map[string]Method{"plain": {}, "thinned": {Thinned: true}, "annealed": {StepSizes: slices.Repeat([]float32{0.3}, 16)}} {
		w := newWeigher(t.Context(), openBackend(t, 1), blend, newStream(0))
		defer w.close()
		w.prepareAnnealer(t.Context(), minRows)
		p := blend.newPool(Findings{Method: method}, 300)
		if _, err := w.measureStage(t.Context(), p, 16_000); err != nil {
			t.Fatal(err)
		}
		checkLogZ(t, &p.Findings, e.logZ()-math.Log(2))
		states, _, err := w.takeSamples(t.Context(), p, 300)
		if err != nil || slices.Min(states) < -apart || slices.Max(states) > apart {
			t.Fatalf("%s: %v, or a sample beyond a bound", name, err)
		}
		checkSamples(t, e, states, 250)
	}
}

// With β = 1 and the energy of one component, the mean weight of draws within a square is that component's mass there.
func TestDrawsHaveTheTailsAndTheShapeOfTheirComponents(t *testing.T) {
	const degrees, side = 3, 2
	p := students.Parameters{Dim: 2, Columns: []int{0, 1}, LogWeights: []float64{math.Log(2), math.Log(3)}, Degrees: []float64{degrees, 8},
		Means: []float64{0, 0, 1, -1}, Whitenings: []float32{1, -40, 50, 0.5, 1, 2}}
	first := p
	first.LogWeights, first.Degrees, first.Means, first.Whitenings = []float64{0}, p.Degrees[:1], p.Means[:2], p.Whitenings[:3]
	blend, _ := newBlend(2, 1)
	blend.Beta, blend.Mixture, blend.Network, blend.Bounds = 1, students.New(p), ofDensity{narrowed{dim: 2, q: students.New(first)}}, domain.NewBox(-side, side, 2)
	want := 2*distuv.StudentsT{Sigma: 1, Nu: degrees}.CDF(side) - 1 // The second coordinate is 0.8 times the first, within 0.02.
	for _, isThinned := range []bool{false, true} {
		w := newWeigher(t.Context(), openBackend(t, 1), blend, newStream(0))
		defer w.close()
		pool := Blend{}.newPool(Findings{Method: Method{Thinned: isThinned}}, 1)
		if _, err := w.measureStage(t.Context(), pool, 200_000); err != nil {
			t.Fatal(err)
		}
		if weights := importance.Normalise(pool.logWeights); math.Abs(weights.LogZ-math.Log(want)) > 4*weights.LogZError() {
			t.Errorf("thinned: %t: the mass %g, want %g", isThinned, math.Exp(weights.LogZ), want)
		}
	}
}

// ofDensity is the energy −log q.
type ofDensity struct{ narrowed }

func (e ofDensity) Energy(x *Node, _ []*Node) *Node { return Neg(e.q.LogDensity(x)) }

func TestDrawsReplaceALadderOnlyIfTheyAreQuickAndFindItsMass(t *testing.T) {
	const n, stdErr = 5000, 0.005
	b := openBackend(t, 1)
	blend, e := newBlend(3, 3)
	states, found, err := SampleInsteadOfLadder(t.Context(), b, blend, n, newStream(0), e.logZ(), stdErr)
	if err != nil || found.Repeated > 0 {
		t.Fatalf("%+v, %v", found, err)
	}
	checkSamples(t, e, states, 1/(1.0/n+1/found.ESS))
	if _, _, err := SampleInsteadOfLadder(t.Context(), b, blend, n, newStream(0), e.logZ()+0.1, stdErr); !errors.Is(err, ErrNeedsLadder) {
		t.Errorf("%v, want the ladder that has found a tenth more mass", err)
	}
	blend, e = newBlend(11, 6)
	if _, _, err := SampleInsteadOfLadder(t.Context(), b, blend, n, newStream(0), e.logZ(), stdErr); !errors.Is(err, ErrNeedsLadder) {
		t.Errorf("%v, want the ladder for 450 draws for each effective one", err)
	}
}

// An effective draw takes 10¹³ draws, so the heaviest few have all weight.
func TestAFewHeavyDrawsGiveNoSamples(t *testing.T) {
	blend, _ := newBlend(33, 13)
	if _, found, err := Sample(t.Context(), openBackend(t, 1), blend, 500, newStream(0), &Findings{Method: Method{Thinned: true}}); !errors.Is(err, ErrNeedsLadder) {
		t.Errorf("%+v, %v; want the ladder", found, err)
	}
}

func TestALaterHeavyDrawRevisesLogZ(t *testing.T) {
	p := Blend{}.newPool(Findings{LogZError: 0.03}, 1)
	add := func(logWeights ...float64) {
		p.add(&weighted{draws: len(logWeights), items: make([][]float32, len(logWeights)), logWeights: logWeights}, newStream(0))
		p.reviseLogZ()
	}
	if add(slices.Repeat([]float64{0}, 999)...); p.LogZ != 0 || p.LogZError != 0.03 {
		t.Errorf("equal weights give %s", p.Verdict())
	}
	// Half of the mass is then in one draw, so the ESS is about 4.
	if add(math.Log(1001)); math.Abs(p.LogZ-math.Log(2)) > 1e-9 || math.Abs(p.LogZError-0.5) > 0.01 {
		t.Errorf("%s, want log 2 ± 0.5", p.Verdict())
	}
}

// The draws have the mean weight 2, of which one has half.
func TestABridgeGivesWayOnlyToMoreMass(t *testing.T) {
	for bridged, want := range map[float64]float64{0: math.Log(2), 1: 1} {
		p := Blend{}.newPool(Findings{LogZ: bridged, LogZError: 0.1, Chains: 128}, 1)
		logWeights := append(make([]float64, 999), math.Log(1001))
		p.add(&weighted{draws: len(logWeights), items: make([][]float32, len(logWeights)), logWeights: logWeights}, newStream(0))
		if p.reviseLogZ(); math.Abs(p.LogZ-want) > 1e-9 {
			t.Errorf("a bridge of %g gives %s, want %g", bridged, p.Verdict(), want)
		}
	}
}

func TestAnnealingGoesOnAfterAHeavyDraw(t *testing.T) {
	p := Blend{Start: &models.NormalMixture{Means: [][]float64{make([]float64, 128)}}}.newPool(Findings{Method: Method{StepSizes: make([]float32, 128)}}, 1)
	add := func(logWeights ...float64) {
		p.add(&weighted{draws: len(logWeights), items: make([][]float32, len(logWeights)), logWeights: logWeights}, newStream(0))
	}
	if add(make([]float64, p.maxDraws)...); !p.isFull() {
		t.Errorf("%d equal weights are not enough", p.draws)
	}
	if add(math.Log(50)); p.isFull() {
		t.Errorf("an ESS of %.0f is enough", p.sample.ESS())
	}
	if add(make([]float64, 3*p.maxDraws)...); !p.isFull() {
		t.Errorf("an ESS of %.0f is not enough", p.sample.ESS())
	}
}
