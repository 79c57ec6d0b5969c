package cli

import (
	"encoding/json"
	"fmt"
	"image/png"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// cifarTraining returns the arguments that train an example of CIFAR-10 at a small size, without a folder.
func cifarTraining(t *testing.T, example string, sets ...string) []string {
	args := []string{"train", filepath.Join(testutil.Root(), "examples", "cifar10", example+".yaml"), "-q", "--backend", "go"}
	small := []string{"data.path=" + testutil.CIFAR(t, 40), "tempering.rungs=4", "evaluate={samples: 8, scans: 2, measure: 2, figures: false}"}
	for _, set := range append(small, sets...) {
		args = append(args, "--set", set)
	}
	return slices.Clip(args)
}

// Labels, dropout, attention and padding have the same bits on replicas, and after a checkpoint.
func TestPhotographsOnReplicas(t *testing.T) {
	testlength.Heavy(t)
	train := cifarTraining(t, "gpus", "data.resize=[9,10]", "model.channels=[4,4]", "model.blocks=1", "model.hidden=[4]", "tempering.chains=2", "tempering.split=2",
		"train.batch=7", "loss.contrast_from=2", "optimizer={lr: 0.01, ema: 0.5}")
	one, two := filepath.Join(t.TempDir(), "one"), filepath.Join(t.TempDir(), "two")
	succeeds(t, append(train, "--out", one, "--set", "train.steps=5")...)
	succeeds(t, append(train, "--out", two, "--set", "train.steps=3")...)
	succeeds(t, append(train, "--out", two, "--set", "train.steps=5", "--resume", "--replicas", "2")...)
	if got, want := lastDigest(t, two), lastDigest(t, one); got != want {
		t.Errorf("digest %s, want %s", got, want)
	}
}

// With auto on a CPU, photographs train on the faster backend, and so have its bits.
func TestPhotographsTrainOnGoByDefault(t *testing.T) {
	testlength.Heavy(t)
	if backend.HasGPU() {
		t.Skip("auto would choose the GPU")
	}
	testutil.Backend(t, backend.CPU)
	t.Setenv(backend.EnvAuto, "")
	train := cifarTraining(t, "laptop", "data.resize=[8,8]", "model={kind: noise_mlp, hidden: [4]}", "train.steps=3", "loss.contrast_from=2")
	digest := func(kind string) string {
		dir := filepath.Join(t.TempDir(), "run")
		succeeds(t, append(train, "--out", dir, "--backend", kind)...)
		return lastDigest(t, dir)
	}
	if got, want := digest(backend.Auto), digest(backend.Go); got != want {
		t.Errorf("digest %s, want %s", got, want)
	}
}

func lastDigest(t *testing.T, dir string) string {
	return succeeds(t, "cut", "verify", "--run", dir, "--cut", "last", "-o", "jsonpath={.items[0].digest}")
}

func TestPhotographsByLabelAsPNG(t *testing.T) {
	testlength.Heavy(t)
	dir := filepath.Join(t.TempDir(), "run")
	succeeds(t, append(cifarTraining(t, "laptop", "data.resize=[8,8]", "model={kind: noise_mlp, hidden: [16], num_classes: 10}",
		"train.steps=900", "loss.contrast_from=900", "optimizer.lr=0.01"), "--out", dir)...)
	const samples = 260 // more than are written at once
	for label, want := range map[string]float64{"bird": 78, "7": 178} {
		folder := filepath.Join(t.TempDir(), "images")
		sample := []string{"sample", "--run", dir, "--label", label, "--quick", "--samples", fmt.Sprint(samples), "--png", folder}
		succeeds(t, sample...)
		mean := 0.0
		for i := range samples {
			file, err := os.Open(filepath.Join(folder, fmt.Sprintf("%06d.png", i)))
			must(t, err)
			picture, err := png.Decode(file)
			must(t, err)
			must(t, file.Close())
			red, _, _, _ := picture.At(7, 7).RGBA()
			mean += float64(red>>8) / samples
		}
		if math.Abs(mean-want) > 20 { // the distance between two classes; all images have the mean 128
			t.Errorf("--label %s: mean pixel %.0f, want %g", label, mean, want)
		}
		refuses(t, "has 260 files", sample...)
	}
	folder := filepath.Join(t.TempDir(), "ladder")
	succeeds(t, "sample", "--run", dir, "--samples", "261", "--png", folder)
	if files, err := os.ReadDir(folder); len(files) != 261 {
		t.Errorf("%d files of a ladder (%v), want 261", len(files), err)
	}
	refuses(t, "name of a class", "sample", "--run", dir, "--label", "unicorn")
}

// Independent pixels of N(2000, 100²) have log₂(100·√(2πe)) bits, and the untrained model is their Gaussian. One hot pixel changes nothing.
func TestBitsOfGaussianImagesWithAHotPixel(t *testing.T) {
	testlength.Heavy(t)
	const n, dim, sd = 4000, 64, 100.0
	x := rng.New(1, rng.Dataset, 0, 0).Normals(n * dim)
	for i, z := range x {
		x[i] = math.Round(2000 + sd*z)
	}
	x[17*dim] = 65535
	dir := t.TempDir()
	must(t, runs.WriteArrays(filepath.Join(dir, "x.npz"), []datasets.Array{{Name: "x", Shape: []int{n, 8, 8}, Data: x}}))
	must(t, os.WriteFile(filepath.Join(dir, "e.yaml"), []byte(`data: {path: x.npz, divide: 4096}
model: {kind: unet, channels: [2], hidden: [2]}
tempering: {sigma_min: 0.1, covariance: full}
optimizer: {lr: 1.0e-9}
train: {steps: 2}
evaluate: {samples: 8, scans: 10, measure: 100, figures: false}`), 0o600))
	stdout, stderr, code := execute(t.Context(), "train", filepath.Join(dir, "e.yaml"), "--out", filepath.Join(dir, "run"), "--backend", "go")
	if code != 0 || !strings.Contains(stdout+stderr, "has 65535") {
		t.Fatalf("exit code %d, want a note with the hot pixel\n%s%s", code, stdout, stderr)
	}
	text, err := os.ReadFile(filepath.Join(dir, "run", "evaluation.json"))
	must(t, err)
	var ev evaluate.Evaluation
	must(t, json.Unmarshal(text, &ev))
	bitsUnder := func(variance float64) float64 { return (math.Log(2*math.Pi*variance) + sd*sd/variance) / 2 / math.Ln2 }
	noise := 4096 * ev.NLLNoise
	const tolerance = 0.03 // four standard errors of 400 test images
	if noise > sd || math.Abs(*ev.DequantisedBits-bitsUnder(sd*sd+noise*noise)) > tolerance || math.Abs(*ev.DequantisedBitsBound-bitsUnder(sd*sd)) > tolerance {
		t.Errorf("noise %g: %g bits and the bound %g, want %g and %g", noise, *ev.DequantisedBits, *ev.DequantisedBitsBound, bitsUnder(sd*sd+noise*noise), bitsUnder(sd*sd))
	}
}
