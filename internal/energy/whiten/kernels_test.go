package whiten

import (
	"math"
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

const side = 4

func buildImageEnergy(t *testing.T, section models.Config) models.Energy {
	t.Helper()
	energy, err := section.Build(side * side)
	if err != nil {
		t.Fatal(err)
	}
	return energy
}

// ofBytes is a network that divides its pixels by 100 itself.
type ofBytes struct {
	models.Network
	inner models.Energy
}

func (n ofBytes) Energy(x *Node, w []*Node) *Node { return n.inner.Energy(DivScalar(x, 100), w) }

func TestAKernelMakesUpForTheUnitsOfThePixels(t *testing.T) {
	const unit = 100
	conv := buildImageEnergy(t, models.Config{Kind: "conv", Channels: []int{3}})
	transformer := buildImageEnergy(t, models.Config{Kind: "transformer", EmbedDim: new(8), Depth: new(1), NumHeads: new(2), TimeFrequencies: new(4), Energy: "dot"})
	for name, tc := range map[string]struct {
		network, standard models.Energy
		isMismatched      bool
	}{
		"a padded convolution": {conv, conv, true},
		"x·f(x) of patches":    {transformer, transformer, true},
		"its own scaling":      {ofBytes{conv, conv}, conv, false},
	} {
		found, err := FindKernel(tc.network, Pixels{0, unit})
		if err != nil || !found.HasKernel() {
			t.Fatalf("%s: found %+v, %v", name, found, err)
		}
		random := rng.New(1, rng.Sample, 0, 0)
		theta, x := models.InitParams(tc.network, 1), random.Normals(3*side*side)
		floats.AddScaled(theta, 0.1, random.Normals(len(theta)))
		want, _ := flat.Evaluate(tc.standard, theta, x)
		floats.Scale(unit, x)
		before := found.MeasureMismatch(tc.network, theta, x)
		New(tc.network, found, nil, nil).MapWeights(theta)
		got, err := flat.Evaluate(tc.network, theta, x)
		if err != nil || !floats.EqualApprox(got, want, 1e-3) {
			t.Errorf("%s: energies %v (%v), want those of standardised pixels, %v", name, got, err, want)
		}
		if after := found.MeasureMismatch(tc.network, theta, x); before > MaxMismatch != tc.isMismatched || after > MaxMismatch {
			t.Errorf("%s: a mismatch of %.2g, and then of %.2g", name, before, after)
		}
	}
}

// wells has its minima where all pixels are −1 or 1.
type wells struct{ models.Network }

func (wells) Energy(x *Node, _ []*Node) *Node { return ReduceSum(Square(OneMinus(Square(x))), 1) }

func TestOnlyATrainedNetworkPrefersItsImages(t *testing.T) {
	images := rng.New(1, rng.Sample, 0, 0).Normals(64 * side * side)
	for i, v := range images {
		images[i] = math.Copysign(1, v)
	}
	conv := buildImageEnergy(t, models.Config{Kind: "conv", Channels: []int{3}})
	if prefers, err := PrefersImages(wells{conv}, models.InitParams(conv, 0), images); !prefers || err != nil {
		t.Errorf("wells at the images: %t, %v", prefers, err)
	}
	bytes := floats.ScaleTo(slices.Clone(images), 255, images)
	for seed := range uint64(4) {
		if prefers, err := PrefersImages(conv, models.InitParams(conv, seed), bytes); prefers || err != nil {
			t.Errorf("first weights of seed %d: %t, %v", seed, prefers, err)
		}
	}
}
