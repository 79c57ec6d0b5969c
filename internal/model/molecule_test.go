package model_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/integrate/quad"
	"gonum.org/v1/gonum/spatial/r3"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The wells of a chain of four beads: those of its bonds, of the cosines between two bonds, and of the cosine of its torsion.
const (
	beadsDim                = 12
	bondMean, bondStd       = 1.5, 0.15
	bendMean, bendStd       = 0.4, 0.1
	twistMean, twistStd     = 0.5, 0.08
	beadFeatures, beadUnits = 6, 64
)

// beads is the sum of these harmonic wells, plus an MLP of the same six numbers. It cannot tell mirror images apart.
type beads struct{ mlp *models.MLP }

func (beads) Dim() int                 { return beadsDim }
func (b beads) Params() []models.Param { return b.mlp.Params() }

func (b beads) Energy(x *Node, w []*Node) *Node {
	dot := func(u, v *Node) *Node { return ReduceAndKeep(Mul(u, v), ReduceSum, 1) }
	standardise := func(v *Node, mean, std float64) *Node { return DivScalar(SubScalar(v, mean), std) }
	var features, units []*Node
	for i := range 3 {
		bond := Sub(Slice(x, AxisRange(), AxisRange(3*i+3, 3*i+6)), Slice(x, AxisRange(), AxisRange(3*i, 3*i+3)))
		length := Sqrt(dot(bond, bond))
		features, units = append(features, standardise(length, bondMean, bondStd)), append(units, Div(bond, length))
	}
	first, second := dot(units[0], units[1]), dot(units[1], units[2])
	twist := Div(Sub(Mul(first, second), dot(units[0], units[2])), Sqrt(Mul(OneMinus(Square(first)), OneMinus(Square(second)))))
	z := Concatenate(append(features, standardise(first, bendMean, bendStd), standardise(second, bendMean, bendStd), standardise(twist, twistMean, twistStd)), 1)
	return Add(b.mlp.Energy(z, w), DivScalar(ReduceSum(Square(z), 1), 2))
}

// drawBeads returns frames near these wells. All are aligned and have a positive torsion. The middle bond has so many times the usual spread.
func drawBeads(index uint64, spread float64) *datasets.Dataset {
	const n = 1500
	z, d := rng.New(1, rng.Dataset, index, 0), &datasets.Dataset{Name: "frames", Dim: beadsDim, Shape: []int{4, 3}}
	for range n {
		length := func(factor float64) float64 { return bondMean + factor*bondStd*z.Normal() }
		first, second, twist := bendMean+bendStd*z.Normal(), bendMean+bendStd*z.Normal(), twistMean+twistStd*z.Normal()
		across, middle := math.Sqrt(1-second*second), r3.Vec{X: length(spread)}
		for _, at := range []r3.Vec{r3.Scale(length(1), r3.Vec{X: -first, Y: math.Sqrt(1 - first*first)}), {}, middle,
			r3.Add(middle, r3.Scale(length(1), r3.Vec{X: second, Y: across * twist, Z: across * math.Sqrt(1-twist*twist)}))} {
			d.Rows = append(d.Rows, at.X, at.Y, at.Z)
		}
	}
	return d
}

func buildBeads(t *testing.T, spread float64, options ...string) (*model.Model, error) {
	t.Helper()
	mlp, err := models.NewMLP(beadFeatures, models.MLPConfig{Hidden: []int{beadUnits}, Activation: "silu", Init: models.Config{Kind: "mlp"}.WithDefaults().Init})
	if err != nil {
		t.Fatal(err)
	}
	train := drawBeads(0, spread)
	train.Validation = drawBeads(1, spread)
	cfg := modeltest.Parse(t, backend.Go, "data: {dataset: two_moons}\ntrain: {steps: 5}\nbackend: {kind: KIND}", options...)
	return model.BuildWith(cfg, model.Own{Network: beads{mlp}, Data: train, Test: drawBeads(2, spread)}, nil)
}

// Without its MLP, the density of the beads is a product in spherical coordinates. It has every orientation, and both mirror images.
func TestTheLadderOfAMoleculeFindsItsKnownDensity(t *testing.T) {
	t.Parallel()
	m, err := buildBeads(t, 1)
	if err != nil {
		t.Fatal(err)
	}
	ofBond, ofBend := math.Sqrt(2*math.Pi)*bondStd*(bondMean*bondMean+bondStd*bondStd), math.Sqrt(2*math.Pi)*bendStd
	ofTwist := quad.Fixed(func(a float64) float64 { return math.Exp(-math.Pow((math.Cos(a)-twistMean)/twistStd, 2) / 2) }, -math.Pi, math.Pi, 400, nil, 0)
	wantLogZ := math.Log(8*math.Pi*math.Pi*math.Pow(ofBond, 3)*ofBend*ofBend*ofTwist) - 1.5*math.Log(4) // The last part is for the centring.
	wantBond := bondMean + 2*bondMean*bondStd*bondStd/(bondMean*bondMean+bondStd*bondStd)
	testutil.Chains(t, func(t *testing.T, b *backend.Backend) {
		const n = 4096
		s, err := m.Sampler().Sample(t.Context(), b, model.Snapshot{Theta: make([]float32, models.NumParams(m.Network))}, model.DrawOptions{Samples: n, Burn: 30, Gap: 2})
		if err != nil {
			t.Fatal(err)
		}
		var bonds, signs, alongX []float64
		for x := range slices.Chunk(backend.To64(s.X), beadsDim) {
			bond := func(i int) r3.Vec {
				return r3.Vec{X: x[3*i+3] - x[3*i], Y: x[3*i+4] - x[3*i+1], Z: x[3*i+5] - x[3*i+2]}
			}
			bonds, alongX = append(bonds, r3.Norm(bond(1))), append(alongX, math.Pow(r3.Unit(bond(0)).X, 2))
			signs = append(signs, math.Copysign(1, r3.Dot(bond(0), r3.Cross(bond(1), bond(2)))))
		}
		if got := s.Round.LogZ.Bridge; math.Abs(got-wantLogZ) > 0.03 {
			t.Errorf("log Z %g, want %g", got, wantLogZ)
		}
		for name, tc := range map[string]struct {
			values []float64
			want   float64
		}{"bond": {bonds, wantBond}, "handedness": {signs, 0}, "squared direction": {alongX, 1.0 / 3}} {
			if mean, std := stat.MeanStdDev(tc.values, nil); math.Abs(mean-tc.want) > 5*std/math.Sqrt(n) {
				t.Errorf("the mean %s is %g, want %g", name, mean, tc.want)
			}
		}
	})
}

func TestWhichFramesAndOptionsGetInternalCoordinates(t *testing.T) {
	t.Parallel()
	for option, want := range map[string]bool{
		"seed=1": true, "tempering.rungs=1": true, "sampler.kind=hmc": true, "loss.kind=persistent_cd": true, "loss.kind=score_matching": true,
		"tempering.reference=gaussian": false, "model.base=gaussian": false, "model.subspace=false": false, "loss.data_noise=0.01": false,
	} {
		m, err := buildBeads(t, 1, option)
		if err != nil {
			t.Fatalf("%s: %v", option, err)
		}
		if model.IsMolecule(m) != want || want && (m.Config.Recipe().Level != experiment.WholeRecipe || m.Config.Model.Blend) {
			t.Errorf("%s: a molecule: %t, with %+v", option, model.IsMolecule(m), m.Config.Recipe())
		}
	}
	if m, err := buildBeads(t, 5); err != nil || model.IsMolecule(m) || m.Config.Tempering.Rungs <= 3 {
		t.Errorf("frames with a loose bond do not get the ladder of other systems, or %v", err)
	}
	if _, err := buildBeads(t, 1, "loss.kind=energy_matching"); err == nil || !strings.Contains(err.Error(), "model.subspace: loss.kind") {
		t.Errorf("energy matching in the subspace of aligned frames gives %v", err)
	}
	if m, err := buildBeads(t, 1, "loss.kind=energy_matching", "model.subspace=false"); err != nil || model.IsMolecule(m) {
		t.Errorf("energy matching without the subspace gets internal coordinates, or %v", err)
	}
	if _, err := buildBeads(t, 0); err == nil || !strings.Contains(err.Error(), "have the same distance in all frames") {
		t.Errorf("a rigid bond gives %v", err)
	}
	if _, err := buildBeads(t, 1, "model.blend=true"); err == nil || !strings.Contains(err.Error(), "molecule") {
		t.Errorf("a blend gives %v", err)
	}
}
