package datasets_test

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// The description of a distribution, made without drawing from it, matches its rows.
func TestGeneratedIsWhatIsDrawn(t *testing.T) {
	for _, k := range datasets.Kinds() {
		c := datasets.Config{Dataset: k.Name}
		if k.Name == "mixture" {
			c.Means = [][]float64{{1, 2, 3}, {4, 5, 6}}
		}
		dim, labelled, ok := c.Generated()
		if !ok { // a file
			continue
		}
		d, _, err := datasets.Load(c, 1, "")
		if err != nil {
			t.Fatal(err)
		}
		if dim != d.Dim || labelled != (d.Labels != nil) {
			t.Errorf("%s: %d numbers, labels %t; its rows have %d, and %d labels", k.Name, dim, labelled, d.Dim, len(d.Labels))
		}
	}
}
