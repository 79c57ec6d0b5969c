package recipes

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
)

// withImages loads an experiment next to images.idx, which has 20 images of a side, and table.csv.
func withImages(t *testing.T, side int, yaml string, sets ...string) (*experiment.Config, error) {
	t.Helper()
	idx := []byte{0, 0, 8, 3}
	for _, n := range []int{20, side, side} {
		idx = binary.BigEndian.AppendUint32(idx, uint32(n))
	}
	for i := range 20 * side * side {
		idx = append(idx, byte(i*i))
	}
	dir := t.TempDir()
	for name, content := range map[string][]byte{"images.idx": idx, "table.csv": []byte("a,b\n" + strings.Repeat("1.5,2.5\n0.5,4.5\n", 10)), "e.yaml": []byte(yaml)} {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return Load(filepath.Join(dir, "e.yaml"), sets)
}

func TestWhichExperimentsGetThePathNoise(t *testing.T) {
	const images, steps = "data: {dataset: idx, path: images.idx}\n", "train: {steps: 100}\n"
	for yaml, want := range map[string]string{
		images: "noise",
		images + steps + "optimizer: {lr: 0.001}":              "noise",
		images + "sampler: {kind: hmc, steps: 20}":             "noise",
		images + "model: {kind: noise_mlp}":                    "noise",
		"data: {dataset: two_moons}\ntempering: {path: noise}": "noise",

		images + steps + "model: {kind: conv}":                              "linear",
		images + steps + "loss: {kind: parallel_tempering_cd}":              "linear",
		images + steps + "sampler: {box: [0, 255]}":                         "linear",
		images + steps + "tempering: {path: linear}":                        "linear",
		images + steps + "tempering: {reference_scale: 1}":                  "linear",
		images + steps + "buffer: {size: 1000}":                             "linear",
		steps + "data: {dataset: csv, path: table.csv}":                     "linear",
		steps + "data: {dataset: idx, path: images.idx, standardise: true}": "linear",
	} {
		if c, err := withImages(t, 8, yaml); err != nil {
			t.Errorf("%s: %v", yaml, err)
		} else if c.Tempering.Path != want {
			t.Errorf("%s: path %s, want %s", yaml, c.Tempering.Path, want)
		}
	}
}

func TestNoiseDefaultsFollowTheData(t *testing.T) {
	for side, want := range map[int]struct {
		model string
		rungs int
	}{14: {"noise_mlp", 13}, 28: {"unet", 19}} {
		c, err := withImages(t, side, "data: {path: images.idx}", "train.steps=1200")
		if err != nil {
			t.Fatal(err)
		}
		if c.Model.Kind != want.model || c.Tempering.Rungs != want.rungs || *c.Loss.ContrastFrom != 700 || !reflect.DeepEqual(c.Optimizer.LR.Milestones, []int{700, 850}) {
			t.Errorf("side %d: %s on %d rungs, chains from step %d, rates %+v", side, c.Model.Kind, c.Tempering.Rungs, *c.Loss.ContrastFrom, c.Optimizer.LR)
		}
		// Coordinators and replicas read the text without the data.
		text, err := experiment.Marshal(c)
		if err != nil {
			t.Fatal(err)
		}
		if again, err := experiment.Marshal(parse(t, string(text))); err != nil || string(again) != string(text) {
			t.Errorf("side %d: written and read without the data (%v):\n%s\nwant\n%s", side, err, again, text)
		}
	}
}

func TestLessNoiseGivesTheWorkMoreWeight(t *testing.T) {
	yaml := "data: {path: " + testutil.CIFAR(t, 10) + "}"
	resolved := func(sets ...string) (weight float64, rungs int) {
		c, err := withImages(t, 8, yaml, sets...)
		if err != nil {
			t.Fatal(err)
		}
		return value(c.Loss.WorkWeight), c.Tempering.Rungs
	}
	noisy, _ := resolved("tempering.sigma_min=4")
	sharp, fewer := resolved("tempering.sigma_min=0.001")
	chosen, more := resolved("tempering.sigma_min=0.001", "loss.work_weight=1")
	if small, _ := resolved("tempering.sigma_min=2", "data.resize=[8,8]"); small != 0.35 {
		t.Errorf("weight %g for small images with much noise, want 0.35", small)
	}
	if noisy != 1 || sharp != 3.5 || chosen != 1 || fewer >= more {
		t.Errorf("weight %g with much noise, %g on %d rungs with little, and a chosen %g on %d", noisy, sharp, fewer, chosen, more)
	}
}

func TestJitterNeedsTheWorkAndACovariance(t *testing.T) {
	yaml := "data: {path: " + testutil.CIFAR(t, 10) + "}"
	for _, without := range []string{"loss.work_weight=0", "tempering.covariance=none"} {
		if c, err := withImages(t, 8, yaml, without); err != nil || c.Loss.WorkJitter != nil {
			t.Errorf("%s: error %v, want no jitter by default", without, err)
		}
		if _, err := withImages(t, 8, yaml, without, "loss.work_jitter=0.1"); err == nil || !strings.Contains(err.Error(), "loss.work_jitter: 0.1 needs") {
			t.Errorf("%s with jitter: error %v", without, err)
		}
	}
}

func TestPhotographsGetACorrection(t *testing.T) {
	yaml := "data: {path: " + testutil.CIFAR(t, 10) + "}"
	for _, tc := range []struct {
		set        string
		correction bool
		contrast   float64
	}{
		{"tempering.sigma_min=0.5", true, 0.1},
		{"tempering.sigma_min=0.0001", false, 0.25},
		{"tempering.covariance=none", false, 1},
	} {
		c, err := withImages(t, 8, yaml, tc.set)
		if err != nil {
			t.Fatal(err)
		}
		if correction, contrast := value(c.Model.Correction), value(c.Loss.ContrastWeight); correction != tc.correction || contrast != tc.contrast {
			t.Errorf("%s: correction %t with contrast_weight %g, want %t and %g", tc.set, correction, contrast, tc.correction, tc.contrast)
		}
	}
	if _, err := withImages(t, 8, yaml, "tempering.covariance=none", "model.correction=true"); err == nil || !strings.Contains(err.Error(), "model.correction: true needs") {
		t.Errorf("without a covariance: error %v", err)
	}
}

func TestLargerPhotographsAreMeasuredLonger(t *testing.T) {
	yaml := "data: {path: " + testutil.CIFAR(t, 10) + "}\ntrain: {steps: 18000}"
	for size, want := range map[string]int{"[8,8]": 3000, "[16,16]": 9000} {
		c, err := withImages(t, 8, yaml, "data.resize="+size)
		if err != nil {
			t.Fatal(err)
		}
		if c.Evaluate.Measure != want {
			t.Errorf("%s: evaluate.measure %d, want %d", size, c.Evaluate.Measure, want)
		}
	}
}

// A run that began with a covariance but without a correction has no such key, and must not get one.
func TestStoredRunsGetNoCorrection(t *testing.T) {
	yaml := "data: {path: " + testutil.CIFAR(t, 10) + "}"
	earlier, err := withImages(t, 8, yaml, "model.correction=false")
	if err != nil {
		t.Fatal(err)
	}
	earlier.Model.Correction = nil
	continuesAs(t, yaml, earlier)
}

// continuesAs checks that a run of an experiment, stored as earlier, keeps all its keys: from its own file, and from the experiment's.
func continuesAs(t *testing.T, yaml string, earlier *experiment.Config) {
	t.Helper()
	want, err := experiment.Marshal(earlier)
	if err != nil {
		t.Fatal(err)
	}
	stored, err := withImages(t, 8, string(want))
	if err != nil {
		t.Fatal(err)
	}
	fresh, err := withImages(t, 8, yaml)
	if err != nil {
		t.Fatal(err)
	}
	KeepDefaults(fresh, stored)
	for _, again := range []*experiment.Config{stored, fresh} {
		if got, err := experiment.Marshal(again); err != nil || string(got) != string(want) {
			t.Errorf("the earlier run continues (%v) with\n%s\nwant\n%s", err, got, want)
		}
	}
}

func TestPhotographsGetACovariance(t *testing.T) {
	yaml := "data: {path: " + testutil.CIFAR(t, 10) + ", resize: [27, 31]}"
	c, err := withImages(t, 8, yaml)
	if err != nil {
		t.Fatal(err)
	}
	if c.Tempering.Covariance != "separable" || value(c.Loss.WorkWeight) < 1 || value(c.Loss.WorkJitter) != 0.05 || len(c.Model.Channels) != 3 || c.Tempering.SigmaMin == 0.2 {
		t.Errorf("tempering %+v, loss %+v, channels %v", c.Tempering, c.Loss, c.Model.Channels)
	}
	// A run that began along pixels has no such key, and must not get one.
	earlier, err := withImages(t, 8, yaml, "tempering.covariance=none")
	if err != nil {
		t.Fatal(err)
	}
	if earlier.Tempering.SigmaMin != 0.2 {
		t.Errorf("sigma_min %g along pixels, want 0.2", earlier.Tempering.SigmaMin)
	}
	earlier.Tempering.Covariance = ""
	continuesAs(t, yaml, earlier)
}

func TestNoiseRefusesKeysThatItWouldIgnore(t *testing.T) {
	for _, set := range []string{"loss.kind=score_matching", "model.kind=mlp", "sampler.kind=slice", "buffer.size=1000", "buffer.reinit=0.1", "tempering.exchange=label",
		"tempering.schedule=seo", "tempering.reference=variational", "tempering.reference_scale=3", "tempering.virtual_swaps=true", "tempering.rungs=1", "tempering.sigma_max=0.01"} {
		key, _, _ := strings.Cut(set, "=")
		if _, err := withImages(t, 8, "data: {path: images.idx}\ntempering: {path: noise}", set); err == nil || !strings.Contains(err.Error(), key[strings.Index(key, ".")+1:]) {
			t.Errorf("%s: error %v, want one that names the key", set, err)
		}
	}
	for _, set := range []string{"tempering.sigma_min=0.1", "tempering.no_swaps=true", "tempering.covariance=full", "loss.contrast_from=5"} {
		if _, err := withImages(t, 8, "data: {dataset: two_moons}\ntrain: {steps: 10}", set); err == nil {
			t.Errorf("%s is accepted on the linear path", set)
		}
	}
}
