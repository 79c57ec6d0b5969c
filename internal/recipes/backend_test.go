package recipes

import (
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

func TestOnlyImagesGetTF32(t *testing.T) {
	const digits = "data: {dataset: npz, path: ../../examples/data/digits.npz, array: images, divide: 16}\n"
	for text, want := range map[string]string{
		"data: {dataset: two_moons}\n":                              backend.Float32,
		"data: {dataset: two_moons}\nloss: {kind: flow_matching}\n": backend.Float32,
		"data: {dataset: two_moons}\ntempering: {path: noise}\n":    backend.Float32,
		digits: backend.TF32,
		digits + "model: {kind: mlp}\nloss: {kind: persistent_cd}\n": backend.TF32,
	} {
		c, err := ParseLocal("e.yaml", []byte(text+"train: {steps: 10}\n"), nil)
		if err != nil {
			t.Fatal(err)
		}
		if c.Backend.Precision != want {
			t.Errorf("%s: precision %q, want %s", text, c.Backend.Precision, want)
		}
	}
}

// Earlier versions gave tf32 to every run, and still earlier ones wrote no precision, which meant float32.
func TestARunKeepsItsPrecision(t *testing.T) {
	const given = "data: {dataset: two_moons}\ntrain: {steps: 10}\n"
	text, err := experiment.Marshal(parse(t, given))
	if err != nil {
		t.Fatal(err)
	}
	for line, want := range map[string]string{"": "", "  precision: tf32\n": backend.TF32} {
		earlier := parse(t, strings.Replace(string(text), "  precision: float32\n", line, 1))
		resumed := parse(t, given)
		if KeepDefaults(resumed, earlier); earlier.Backend.Precision != want || resumed.Backend.Precision != want {
			t.Errorf("an earlier run has the precision %q, and resumes with %q, want %q", earlier.Backend.Precision, resumed.Backend.Precision, want)
		}
	}
}
