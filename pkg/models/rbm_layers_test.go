package models_test

import (
	"math"
	"testing"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// The sum over the hidden bits of the joint distribution is the distribution of the machine. States adds the most likely hidden bits, and the
// reference has the activations of the hidden bits at the mean of its visible sites.
func TestLayersOfARestrictedBoltzmannMachine(t *testing.T) {
	const hidden = 3
	for _, space := range []states.Space{{Sites: 4, Values: 2}, {Sites: 3, Values: 3, Of: []int{3, 2, 3}}} {
		rows := make([]uint8, space.Sites)
		rows[0] = 1
		q, err := models.FitSites(space, rows, nil)
		if err != nil {
			t.Fatal(err)
		}
		rbm, err := models.NewRBM(q, hidden, true)
		if err != nil {
			t.Fatal(err)
		}
		e := models.NewLayers(rbm, 0)
		theta := make([]float32, models.NumParams(e))
		for i := range theta {
			theta[i] = float32(1.5 * math.Sin(1+float64(3*i)))
		}
		visible := testutil.AllStates(t, space)
		n, dim, width := visible.Shape[0], space.Dim(), space.Width()
		var joint []float64 // every visible state with every hidden one
		for i := range n {
			for bits := range 1 << hidden {
				joint = append(joint, visible.Data[i*dim:(i+1)*dim]...)
				for j := range hidden {
					value := make([]float64, width)
					if on := bits >> j & 1; width > 1 {
						value[on] = 1
					} else {
						value[0] = float64(on)
					}
					joint = append(joint, value...)
				}
			}
		}
		likely := e.States(backend.To32(visible.Data), theta)
		in := []testutil.Tensor{visible, testutil.Array(joint, n<<hidden, e.Dim()), testutil.Array(backend.To64(likely), n, e.Dim()),
			testutil.Array(backend.To64(theta[:dim*hidden]), dim, hidden), testutil.Array(backend.To64(theta[dim*hidden:dim*hidden+dim]), dim), testutil.Array(backend.To64(theta[dim*hidden+dim:]), hidden)}
		testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
			out := testutil.Eval(t, b, dtypes.Float32, in, func(in []*Node) []*Node {
				return []*Node{rbm.Energy(in[0], in[3:]), e.Energy(in[1], in[3:]), e.Energy(in[2], in[3:])}
			})
			for i, want := range out[0] {
				all := out[1][i<<hidden : (i+1)<<hidden]
				if got := -logSum(all); math.Abs(got-want) > 1e-4 {
					t.Errorf("%v: state %d has energy %.5f over the hidden bits, want %.5f", space, i, got, want)
				}
				least := math.Inf(1)
				for _, v := range all {
					least = min(least, v)
				}
				if math.Abs(out[2][i]-least) > 1e-4 {
					t.Errorf("%v: state %d has energy %.5f with the likely hidden bits, the least is %.5f", space, i, out[2][i], least)
				}
			}
		})
		wide, err := e.Reference(q, theta)
		if err != nil {
			t.Fatal(err)
		}
		if sum, mean := 0.0, wide.Mean(); width > 1 {
			for _, p := range mean {
				sum += p
			}
			if math.Abs(sum-float64(e.Space().Sites)) > 1e-6 {
				t.Errorf("%v: probabilities of the reference sum to %g over %d sites", space, sum, e.Space().Sites)
			}
		}
		// At the mean of q a centred machine has its hidden biases as inputs.
		for j := range hidden {
			odds := wide.Logs[dim+j*width]
			if width > 1 {
				odds = wide.Logs[dim+j*width+1] - odds
			}
			if want := float64(theta[dim*hidden+dim+j]); math.Abs(odds-want) > 1e-6 {
				t.Errorf("%v: log odds %.6f of hidden bit %d, want %.6f", space, odds, j, want)
			}
		}
		if _, err := e.Reference(q, theta[1:]); err == nil {
			t.Error("a parameter is missing: no error")
		}
	}
}
