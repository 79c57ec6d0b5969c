package recipes

import (
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// smoothImages writes n images of 8×8 bytes, each a level with some noise, and returns an experiment that names only them.
func smoothImages(t *testing.T, n int) string {
	idx, z := []byte{0, 0, 8, 3}, rng.New(1, rng.Dataset, 0, 0)
	for _, size := range []int{n, 8, 8} {
		idx = binary.BigEndian.AppendUint32(idx, uint32(size))
	}
	for range n {
		level, contrast := z.IntN(200), 2+z.IntN(30)
		for range 64 {
			idx = append(idx, byte(level+z.IntN(contrast)))
		}
	}
	dir := t.TempDir()
	for name, content := range map[string][]byte{"images.idx": idx, "e.yaml": []byte("data: {dataset: idx, path: images.idx}")} {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return filepath.Join(dir, "e.yaml")
}

func loaded(t *testing.T, file string, sets ...string) *experiment.Config {
	t.Helper()
	c, err := Load(file, sets)
	if err != nil {
		t.Fatalf("%v: %v", sets, err)
	}
	return c
}

func TestWhichImagesGetAScaleMixture(t *testing.T) {
	testlength.Heavy(t)
	file := smoothImages(t, 400)
	for set, want := range map[string]string{
		"seed=1": "experts", "tempering.sigma_min=0.05": "experts", "tempering.last_step=mean": "experts", "train.epochs=2": "experts", "model.components=2": "experts",
		"tempering.path=noise": "unet", "model.hidden=[8]": "unet", "loss.work_weight=2": "unet", "tempering.covariance=full": "unet", "model.kind=unet": "unet",
		"data.resize=[17,17]": "unet", "data.test_fraction=0.8": "unet", "tempering.path=linear": "mlp", "data.standardise=true": "mlp",
	} {
		c := loaded(t, file, set)
		noted := slices.ContainsFunc(c.Notes(), func(note string) bool { return strings.Contains(note, "scale mixture") })
		if c.Model.Kind != want || noted != (set == "tempering.path=noise") {
			t.Errorf("%s: model.kind %s with the notes %q, want %s", set, c.Model.Kind, c.Notes(), want)
		}
	}
	for _, set := range []string{"model.base=none", "model.components=0", "tempering.sigma_min=-1", "tempering.last_step=x", "loss.data_noise=0.1", "tempering.sigma_max=3"} {
		key, _, _ := strings.Cut(set, "=")
		if _, err := Load(file, []string{"model.kind=experts", set}); err == nil || !strings.Contains(err.Error(), key+": ") {
			t.Errorf("%s: error %v", set, err)
		}
	}
}

func TestScaleMixturesLeaveEarlierExperimentsAlone(t *testing.T) {
	file := smoothImages(t, 400)
	text := func(c *experiment.Config) string {
		out, err := experiment.Marshal(c)
		if err != nil {
			t.Fatal(err)
		}
		return string(out)
	}
	now, ladder := loaded(t, file), text(loaded(t, file, "tempering.path=noise"))
	if again := text(parse(t, text(now))); again != text(now) {
		t.Errorf("written and read without the data:\n%s\nwant\n%s", again, text(now))
	}
	if got := text(withOwnNetwork(t, now)); got != ladder {
		t.Errorf("for a network of the caller's:\n%s\nwant\n%s", got, ladder)
	}
	if KeepDefaults(now, parse(t, ladder)); text(now) != ladder {
		t.Errorf("resumed:\n%s\nwant\n%s", text(now), ladder)
	}
}

// The penalty of model.correction would cut off the tails of the level.
func TestOneAxisAboveTheNoiseGetsNoCorrection(t *testing.T) {
	if c := loaded(t, smoothImages(t, 400), "tempering.path=noise"); value(c.Model.Correction) {
		t.Errorf("a correction with the noise %g", c.Tempering.SigmaMin)
	}
}

func TestImagesAreValidatedInAnyContrastivePhase(t *testing.T) {
	file := smoothImages(t, 400)
	onNoise := []string{"tempering.path=noise", "tempering.covariance=none"}
	steps := loaded(t, file, onNoise...).Train.Steps
	for contrast, every := range map[int]int{1000: 200, 100: 20, 3: 1, 0: 0} {
		c := loaded(t, file, append(onNoise, fmt.Sprint("loss.contrast_from=", steps-contrast))...)
		if c.Evaluate.Every != every || c.Train.Patience > 0 != (every > 0) {
			t.Errorf("%d contrastive steps: evaluate.every %d and train.patience %d, want a check every %d steps", contrast, c.Evaluate.Every, c.Train.Patience, every)
		}
	}
}

func TestAGivenLengthKeepsTheValidationOfImages(t *testing.T) {
	file := smoothImages(t, 400)
	onNoise := []string{"tempering.path=noise", "tempering.covariance=none"}
	usual := loaded(t, file, onNoise...)
	if usual.Train.AllSteps {
		t.Error("the default length makes all steps")
	}
	for _, length := range []string{fmt.Sprint("train.steps=", usual.Train.Steps), "train.steps=1234", "train.epochs=300"} {
		c := loaded(t, file, append(onNoise, length)...)
		every := c.Evaluate.Every
		CompleteLength(c, 280)
		if c.Train.Patience == 0 || !c.Train.KeepLatest || !c.Train.AllSteps || value(c.Data.ValidationFraction) != *usual.Data.ValidationFraction {
			t.Errorf("%s: %+v with a share of %g for validation, want it to choose the weights of all steps", length, c.Train, value(c.Data.ValidationFraction))
		}
		if every == 0 || c.Evaluate.Every != every {
			t.Errorf("%s: evaluate.every is %d, and %d once the rows are counted", length, every, c.Evaluate.Every)
		}
	}
	if c := loaded(t, file, append(onNoise, "train.steps=1234", "train.patience=0")...); value(c.Data.ValidationFraction) != 0 {
		t.Errorf("train.patience: 0 holds out %g", *c.Data.ValidationFraction)
	}
}
