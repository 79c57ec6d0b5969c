package experiment

import (
	"strings"
	"testing"
)

// loss.data_noise takes the word auto, which is written as such and refused where nothing can choose.
func TestAutoNoise(t *testing.T) {
	const text = "data: {dataset: two_moons}\ntrain: {steps: 10}\n"
	c, err := Parse("f.yaml", []byte(text), []string{"loss.data_noise=auto"})
	if err != nil {
		t.Fatal(err)
	}
	written, err := Marshal(c)
	if err != nil || !strings.Contains(string(written), "\n  data_noise: auto\n") {
		t.Fatalf("written as\n%s(%v)", written, err)
	}
	if c, err = Parse("f.yaml", written, nil); err != nil {
		t.Fatal(err)
	}
	if err := c.CheckChosen(); err == nil || !strings.HasPrefix(err.Error(), "loss.data_noise: auto") {
		t.Errorf("CheckChosen: %v", err)
	}
	for set, want := range map[string]string{
		"loss.data_noise=-1":     "loss.data_noise: -1, want 0 or more, or auto",
		"loss.data_noise=little": "want a number",
	} {
		if _, err := Parse("f.yaml", []byte(text), []string{set}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", set, err, want)
		}
	}
}
