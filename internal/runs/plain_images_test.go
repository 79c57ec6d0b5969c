package runs

import (
	"bytes"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// These tests extend those of losses_test.go to networks of images.

const (
	smallSide, largeSide = 8, 17
	tinyConv             = "model={kind: conv, channels: [2]}"
	tinyTransformer      = "model={kind: transformer, patch_size: 4, embed_dim: 8, depth: 1, num_heads: 2, time_frequencies: 4, energy: dot}"
)

// drawBars returns 200 noisy square images of a horizontal bar, with pixels of about 0 to 3 units.
func drawBars(side int, unit float64) []float64 {
	random := rng.New(1, rng.Sample, 0, 0)
	pixels := random.Normals(200 * side * side)
	floats.Scale(0.3, pixels)
	for image := range slices.Chunk(pixels, side*side) {
		floats.AddConst(3, image[random.IntN(side)*side:][:side])
	}
	floats.Scale(unit, pixels)
	return pixels
}

// loadOnImages is loadOnRows for square images.
func loadOnImages(t *testing.T, pixels []float64, side int, sets ...string) *experiment.Config {
	t.Helper()
	var file bytes.Buffer
	if err := datasets.WriteNPZ(&file, []datasets.Array{{Name: "x", Shape: []int{len(pixels) / side / side, 1, side, side}, Data: pixels}}); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "images.npz")
	if err := os.WriteFile(path, file.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	return loadOnRows(t, []float64{0}, 1, append([]string{"data.path=" + path}, sets...)...)
}

// Nothing but rounding tells such trainings apart, so the networks give the same energies to the same images, up to a constant.
func TestTheUnitsOfPixelsChangeNoTraining(t *testing.T) {
	testlength.Slow(t)
	own, err := models.Config{Kind: "conv", Channels: []int{2}}.Build(smallSide * smallSide)
	if err != nil {
		t.Fatal(err)
	}
	const denoising, stated = "loss={kind: denoising_score_matching}", "loss={kind: denoising_score_matching, sigma: NOISE}"
	for _, tc := range []struct {
		side        int
		model, loss string
		own         models.Energy
	}{
		{smallSide, tinyConv, "loss={kind: parallel_tempering_cd}", nil},
		{smallSide, tinyTransformer, stated, nil},
		{smallSide, "seed=0", "loss={kind: sliced_score_matching, n_projections: 1}", own},
		{largeSide, tinyConv, denoising, nil},
	} {
		train := func(unit float64) (first, last []float64) {
			pixels := drawBars(tc.side, unit)
			loss := strings.Replace(tc.loss, "NOISE", fmt.Sprintf("%f", unit/4), 1)
			m, err := model.Build(loadOnImages(t, pixels, tc.side, tc.model, loss, "train={steps: 8, batch: 8, patience: 0}", "optimizer={kind: adam, lr: 0.02}"), tc.own, nil)
			if err != nil {
				t.Fatal(err)
			}
			return trainBriefly(t, m, backend.To32(pixels[:16*tc.side*tc.side]))
		}
		first, want := train(1000)
		_, got := train(0.001)
		learnt, differing := stat.StdDev(floats.SubTo(first, first, want), nil), stat.StdDev(floats.SubTo(got, got, want), nil)
		if !(differing < learnt/5) || math.IsInf(learnt, 0) {
			t.Errorf("%s, %s, a side of %d: the units change the energies by %.2g, and the training by %.2g", tc.model, tc.loss, tc.side, differing, learnt)
		}
	}
}

// trainBriefly returns the energies of states [n·dim] before and after all steps of a model.
func trainBriefly(t *testing.T, m *model.Model, states []float32) (first, last []float64) {
	t.Helper()
	b, err := backend.Open(t.Context(), m.Config.Backend, backend.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	l, err := m.Learner(b)
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if _, err := m.Begin(l, ""); err != nil {
		t.Fatal(err)
	}
	first, err = l.Energies(states)
	for err == nil && l.Step() < m.Steps {
		_, err = l.TrainStep()
	}
	if err == nil {
		last, err = l.Energies(states)
	}
	if err != nil {
		t.Fatal(err)
	}
	return first, last
}

func TestImagesHaveTheSameBitsOnReplicasAndAfterAResume(t *testing.T) {
	testlength.Slow(t)
	for _, tc := range []struct {
		side  int
		check string // the key of its validation
		sets  []string
	}{
		{smallSide, evaluate.GainKey, []string{"tempering.split=3", "tempering.chains=6"}},
		{largeSide, evaluate.LossKey, []string{"loss.kind=denoising_score_matching", "train.split=3"}},
	} {
		train := func(dir string, replicas, steps int) string {
			o := options(dir)
			o.Replicas, o.StartOrResume = replicas, true
			sets := append(slices.Clip(tc.sets), tinyConv, "train.batch=6", "evaluate.every=4", "optimizer.lr=0.01", fmt.Sprint("train.steps=", steps))
			s, err := Train(t.Context(), loadOnImages(t, drawBars(tc.side, 100), tc.side, sets...), o)
			if err != nil {
				t.Fatalf("a side of %d: %v", tc.side, err)
			}
			return s.Digest
		}
		want, dir := train(t.TempDir(), 0, 4), t.TempDir()
		train(dir, 3, 2)
		if got := train(dir, 0, 4); got != want {
			t.Errorf("a side of %d: digest %.12s after three replicas and a resume, want %.12s", tc.side, got, want)
		}
		records, err := runlog.ReadMetrics(dir)
		isCheck := func(r runlog.Record) bool {
			_, has := r.Number(tc.check)
			return has
		}
		if err != nil || !slices.ContainsFunc(records, isCheck) {
			t.Errorf("a side of %d: no record has %s (%v)", tc.side, tc.check, err)
		}
	}
}
