package experiment

import (
	"os"
	"path/filepath"
	"testing"
)

// edges returns an experiment on grey images of 16×16 pixels from 0 to 200. Each has its own brightness, and an edge between two halves that
// lie contrast above and below it.
func edges(t *testing.T, contrast int) string {
	t.Helper()
	const n, side, white = 101, 16, 200
	idx := []byte{0, 0, 8, 3, 0, 0, 0, n, 0, 0, 0, side, 0, 0, 0, side}
	for i := range n {
		const levels = 11
		brightness := contrast + i%levels*(white-2*contrast)/(levels-1)
		for j := range side * side {
			bright := (j/side+i)%side < side/2
			idx = append(idx, byte(brightness+pick(bright, contrast, -contrast)))
		}
	}
	path := filepath.Join(t.TempDir(), "edges.idx")
	if err := os.WriteFile(path, idx, 0o600); err != nil {
		t.Fatal(err)
	}
	return "data: {dataset: idx, path: " + path + "}"
}

func TestDefaultNoiseIsAtMostTheContrast(t *testing.T) {
	for contrast, want := range map[int]float64{0: minDefaultNoise, 10: 10.0 / 200} {
		c, err := withImages(t, 8, edges(t, contrast))
		if err != nil {
			t.Fatal(err)
		}
		if noise, weight := c.Tempering.SigmaMin, value(c.Loss.WorkWeight); noise != want || weight != lowContrastWorkWeight {
			t.Errorf("contrast %d: sigma_min %g and work_weight %g, want %g and %d", contrast, noise, weight, want, lowContrastWorkWeight)
		}
	}
	c, err := withImages(t, 8, edges(t, 90), "data.resize=[8,8]")
	if err != nil {
		t.Fatal(err)
	}
	if noise, weight := c.Tempering.SigmaMin, value(c.Loss.WorkWeight); noise >= 90.0/200 || weight != minWorkWeight {
		t.Errorf("high contrast: sigma_min %g and work_weight %g, want less than the contrast and %g", noise, weight, minWorkWeight)
	}
}
