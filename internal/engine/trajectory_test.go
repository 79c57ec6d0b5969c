package engine

import (
	"math"
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// sharpened is 0.8·N(0, w² I₈) + 0.2·N(1.5, I₈), normalised; the width w is its parameter, as a training would sharpen it.
type sharpened struct{}

func (sharpened) Dim() int { return 8 }
func (sharpened) Params() []models.Param {
	return []models.Param{{Name: "width", Shape: []int{1}, Init: func([]int, *models.Stream) []float64 { return []float64{1} }}}
}

func (sharpened) Energy(x *Node, weights []*Node) *Node {
	w := weights[0] // [1]
	normal := 4 * math.Log(2*math.Pi)
	narrow := Sub(Div(MulScalar(ReduceSum(Square(x), -1), -0.5), Square(w)), MulScalar(Log(w), 8))
	wide := MulScalar(ReduceSum(Square(AddScalar(x, -1.5)), -1), -0.5)
	a, b := AddScalar(narrow, math.Log(0.8)-normal), AddScalar(wide, math.Log(0.2)-normal)
	top := Max(a, b)
	return Neg(Add(top, Log(Add(Exp(Sub(a, top)), Exp(Sub(b, top))))))
}

// sharpening are the widths from 1 to 0.15 in some steps.
func sharpening(steps int) (all [][]float32) {
	for i := range steps {
		all = append(all, []float32{float32(math.Pow(0.15, float64(i)/float64(steps-1)))})
	}
	return all
}

func first8(models [][]float32, ladders int) TrajectoryConfig {
	// The moments of the mixture: mean 0.3, variance 0.8·0.15² + 0.2·(1 + 1.5²) − 0.3².
	return TrajectoryConfig{Models: models, Spec: Spec{Network: sharpened{}, Reference: gaussian8(0.3, 2*math.Sqrt(0.8*0.15*0.15+0.2*3.25-0.09)), Chains: ladders,
		Sampler: samplers.Config{Kind: "mala", Steps: 5, StepSize: schedules.Constant(0.05)}}}
}

func gaussian8(mean, std float64) *models.Gaussian {
	return &models.Gaussian{Mean: slices.Repeat([]float64{mean}, 8), Std: slices.Repeat([]float64{std}, 8)}
}

// A narrow mode with most of the mass, which no ladder of temperatures finds, is reached along models in which it grew narrow step by step.
func TestNarrowModeAlongPastModels(t *testing.T) {
	narrowMode(t, testutil.Backend(t, backend.Go), 1, 250, 0.15)
}

func TestNarrowModeAlongPastModelsClosely(t *testing.T) {
	testutil.Long(t, "the weight of a narrow mode to 0.03 on three seeds")
	narrowMode(t, testutil.Backend(t, backend.CPU), 3, 1500, 0.03)
}

func narrowMode(t *testing.T, b *backend.Backend, seeds, scans int, off float64) {
	t.Helper()
	for seed := range seeds {
		cfg := first8(sharpening(9), 64)
		cfg.Spec.Seed = uint64(seed + 1)
		s, err := NewTrajectory(b, cfg)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		if err := s.Adapt(t.Context(), scans/2); err != nil {
			t.Fatal(err)
		}
		var x []float32
		r, err := s.Measure(t.Context(), RoundOptions{Scans: scans, Each: func(Standing) error {
			last, err := s.TargetChains()
			x = append(x, last...)
			return err
		}})
		if err != nil {
			t.Fatal(err)
		}
		inside := 0.0
		for row := range slices.Chunk(x, 8) {
			sum := 0.0
			for _, v := range row {
				sum += float64(v) * float64(v)
			}
			if sum < 1 {
				inside += 8 / float64(len(x))
			}
		}
		if math.Abs(inside-0.8) > off || math.Abs(r.LogZ.Bridge) > 0.03+3*r.LogZ.BridgeErr || scans >= 1500 && !r.Mixes() {
			t.Errorf("seed %d: narrow mode %.3f, log Z %.3f ± %.3f; want 0.8 and 0, and a ladder that mixes: %s", seed, inside, r.LogZ.Bridge, r.LogZ.BridgeErr, r.Verdict())
		}
		t.Logf("seed %d: %.3f, log Z %.4f ± %.4f, old %.3f, rejections %.2f, %s", seed, inside, r.LogZ.Bridge, r.LogZ.BridgeErr, r.Old, r.Rejections, r.Verdict())
	}
}

// Of many models as few are chosen as their swaps need, in their order, the last among them.
func TestRungsOfPastModels(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	all := sharpening(30)
	chosen, _, err := ChooseRungs(t.Context(), b, first8(nil, 32), len(all), func(i int) []float32 { return all[i] }, 12)
	if err != nil {
		t.Fatal(err)
	}
	if n := len(chosen); n < 4 || n > 12 || chosen[n-1] != 29 || !slices.IsSorted(chosen) {
		t.Errorf("rungs %v, want 4 to 12 of 30 models up to the last", chosen)
	}
	t.Log(chosen)
}
