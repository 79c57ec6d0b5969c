package model

import (
	"math"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// imagesExperiment returns an experiment for 400 images of 8 × 8 numbers from 0 to 200.
func imagesExperiment(t *testing.T, sets ...string) *experiment.Config {
	t.Helper()
	const n, side = 400, 8
	dir, stream, x := t.TempDir(), rng.New(1, rng.Sample, 0, 0), make([]float64, n*side*side)
	for i := range x {
		x[i] = float64(100 * stream.IntN(3))
	}
	file, err := os.Create(filepath.Join(dir, "x.npz"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if err := datasets.WriteNPZ(file, []datasets.Array{{Name: "x", Shape: []int{n, side, side}, Data: x}}); err != nil {
		t.Fatal(err)
	}
	cfg, err := recipes.ParseLocal(filepath.Join(dir, "e.yaml"), []byte("data: {path: x.npz, test_fraction: 0}\nbackend: {kind: go}"), sets)
	if err != nil {
		t.Fatal(err)
	}
	return cfg
}

// aroundZero returns the model of those images with a program's energy of x alone, which starts at 0.
func aroundZero(t *testing.T) *Model {
	t.Helper()
	network, err := models.NewMLP(64, models.MLPConfig{Hidden: []int{4}, Activation: "silu", Init: "torch", ZeroLast: true})
	if err != nil {
		t.Fatal(err)
	}
	m, err := BuildWith(imagesExperiment(t), Own{Network: network}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestAnEnergyOfStatesStartsAsTheGaussianOfTheImages(t *testing.T) {
	t.Parallel()
	m := aroundZero(t)
	b, err := backend.Open(t.Context(), m.Config.Backend, backend.Options{NoInstall: true})
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	row, axes := m.Data.Row(0), m.Noise.Covariance()
	got, _, err := engine.AtPoints(t.Context(), b, m.Noise.Network, backend.To32(models.InitParams(m.Network, 0)), row, false)
	if err != nil {
		t.Fatal(err)
	}
	want := 0.0
	for k, c := range axes.Project(row) {
		variance := axes.Variances[k] + m.Noise.Levels.SigmaMin*m.Noise.Levels.SigmaMin
		want += (c*c/variance + math.Log(2*math.Pi*variance)) / 2
	}
	if math.Abs(got[0]-want) > 1e-3 || m.Base != nil || m.Noise.DescribeAround() == "" {
		t.Errorf("energy %g with the base %v and the note %q, want %g without a base", got[0], m.Base, m.Noise.DescribeAround(), want)
	}
}

func TestAddedWeightsAreInTheMetadataOfAStateDict(t *testing.T) {
	t.Parallel()
	m, path := aroundZero(t), filepath.Join(t.TempDir(), "params.safetensors")
	theta := make([]float32, models.NumParams(m.Network))
	for i := range theta {
		theta[i] = float32(i) / 7
	}
	params, err := checkpoint.ParamTensors(m.Network, theta)
	if err != nil {
		t.Fatal(err)
	}
	file, err := m.ModelFile(params)
	if err != nil {
		t.Fatal(err)
	}
	for _, write := range []func(string) error{file.WriteWhole, file.WriteParams} {
		if err := write(path); err != nil {
			t.Fatal(err)
		}
		if got, _, err := FirstWeights(m, path); err != nil || !slices.Equal(got, theta) {
			t.Errorf("other weights were read than written: %v", err)
		}
	}
	own, _, err := checkpoint.ReadWeights(path)
	if err != nil || len(own) != len(innerOf(m.Network).Params()) {
		t.Fatalf("%d tensors, want those of the network alone: %v", len(own), err)
	}
	if err := checkpoint.WriteSafetensors(path, own, nil); err != nil {
		t.Fatal(err)
	}
	clear(theta[models.NumParams(innerOf(m.Network)):])
	if got, _, err := FirstWeights(m, path); err != nil || !slices.Equal(got, theta) {
		t.Errorf("a plain state dict does not leave the added weights at 0: %v", err)
	}
}

func TestTheShortRunRecipeFollowsTheRangeOfTheData(t *testing.T) {
	t.Parallel()
	c := imagesExperiment(t, "loss.kind=short_run")
	s := c.Sampler
	if !s.StepSize.IsConstant(10*100*100) || *s.ClipValue != 0.0003 || *s.NoiseStd != 0.5 || !slices.Equal(c.Buffer.Range, []float64{0, 200}) || c.Model.Base != "none" {
		t.Errorf("step %v, clip %g, noise %g, starts in %v and base %s", s.StepSize, *s.ClipValue, *s.NoiseStd, c.Buffer.Range, c.Model.Base)
	}
}
