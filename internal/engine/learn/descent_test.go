package learn

import (
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// slope is E(x) = w·x in the plane.
type slope struct{}

func (slope) Dim() int { return 2 }

func (slope) Params() []models.Param {
	return []models.Param{{Name: "w", Shape: []int{2}, Init: func([]int, *models.Stream) []float64 { return []float64{0, 0} }}}
}

func (slope) Energy(x *Node, w []*Node) *Node { return ReduceSum(Mul(x, ExpandAxes(w[0], 0)), -1) }

// squares has the loss ½·mean(w·x)², whose gradient is mean((w·x)·x), with the mean energy as a part.
type squares struct{}

func (squares) Needs(int, int) losses.Needs { return losses.Needs{Energy: true} }

func (squares) Build(m losses.Model, in losses.Batch) losses.Result {
	e := m.Energy(in.X)
	return losses.Result{Loss: MulScalar(ReduceAllMean(Square(e)), 0.5), Parts: []losses.Part{{Name: "energy", Value: ReduceAllMean(e)}}}
}

// At w = (1, 2) the rows (1, 0) and (1, 1) have energies 1 and 3: a loss of 2.5, and the gradient (2, 1.5) of length 2.5. A step down it, at
// once or down a gradient that other code has added up, gives the same parameters.
func TestOneStepDownAKnownGradient(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		for name, c := range map[string]struct {
			change func(*OptimizerConfig)
			want   []float64 // w after the step
		}{
			"sgd":     {func(*OptimizerConfig) {}, []float64{0.8, 1.85}},
			"clipped": {func(o *OptimizerConfig) { o.ClipNorm = 1.25 }, []float64{0.9, 1.925}},
			"decay":   {func(o *OptimizerConfig) { o.WeightDecay = 1 }, []float64{0.7, 1.65}},
		} {
			cache := &programs.Cache{}
			defer cache.Close()
			o := OptimizerConfig{Kind: "sgd", LR: schedules.Constant(0.1), EMA: 0.9}
			c.change(&o)
			for _, apart := range []bool{false, true} {
				d := New(programs.On(b, cache), Config{Network: slope{}, Loss: squares{}, Optimizer: o})
				defer d.Close()
				if err := d.Load(d.Begin([]float32{1, 2}), true); err != nil {
					t.Fatal(err)
				}
				rows := []programs.Input{programs.Brought("rows", []float32{1, 0, 1, 1}, 2, 2)}
				program := d.Learn(0.1, 0, rows)
				if apart {
					program = d.Gradient(rows)
				}
				found, err := d.Device.Read(program)
				if err != nil {
					t.Fatal(err)
				}
				scores := found[len(found)-3:]
				if apart {
					testutil.Compare(t, name+": gradient", []float64{float64(found[0]), float64(found[1])}, testutil.Array([]float64{2, 1.5}, 2), testutil.Tolerance{RTol: 1e-6})
					if _, scores[1], err = d.Descend(0.1, 0, found[:2]); err != nil {
						t.Fatal(err)
					}
				}
				st, err := d.State()
				if err != nil {
					t.Fatal(err)
				}
				got := []float64{float64(scores[0]), float64(scores[1]), float64(scores[2]), float64(st.Theta[0]), float64(st.Theta[1]), float64(st.EMA[0]), float64(st.EMA[1])}
				// The average keeps 1/10 of what it was: (1 + n)/(10 + n) at n = 0.
				want := []float64{2.5, 2.5, 2, c.want[0], c.want[1], 0.1 + 0.9*c.want[0], 0.2 + 0.9*c.want[1]}
				testutil.Compare(t, name, got, testutil.Array(want, len(want)), testutil.Tolerance{RTol: 1e-6})
				if parts := d.Parts(); len(parts) != 1 || parts[0] != "energy" {
					t.Errorf("%s: parts %v, want the energy", name, parts)
				}
			}
			if n := cache.Compiled(); n != 3 {
				t.Errorf("%s: %d programs for two descents of one kind, want 3", name, n)
			}
		}
	})
}

func TestLoadRefusesOtherLengths(t *testing.T) {
	d := New(programs.On(testutil.Backend(t, backend.Go), &programs.Cache{}), Config{Network: slope{}, Loss: squares{}, Optimizer: OptimizerConfig{Kind: "sgd"}})
	err := d.Load(State{Theta: []float32{1}}, true)
	if want := "engine: load state: parameters: length 1, want 2"; err == nil || err.Error() != want {
		t.Errorf("error %v, want %s", err, want)
	}
}
