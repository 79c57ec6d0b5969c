package mixturefit

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/notice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

func TestOnlyLargeFitsShowTheirProgress(t *testing.T) {
	var lines []string
	notice.Listen(func(line string) { lines = append(lines, line) })
	defer notice.Listen(nil)
	for _, shape := range [][2]int{{20, 2}, {10, 300}} {
		if _, _, err := searchEarlier(rng.New(1, rng.Dataset, 0, 0).Normals(shape[0]*shape[1]), shape[1], EarlierOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	if len(lines) != 3 || lines[0] != "fitting a mixture: 10 rows of 300 numbers, components: at most 1" {
		t.Errorf("%q, want the start, one trial and the final fit of the second", lines)
	}
}
