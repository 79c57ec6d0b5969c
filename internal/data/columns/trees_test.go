package columns

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
)

// The first tree asks whether column 0 is category 0 or 2, and the second whether the difference of columns 1 and 2 is at most 1.
const stored = `{"pairs": [[1, 2]], "min": -2, "max": 3, "log_mean": 0.5, "trees": [
	[{"categories": [0, 2], "right": 2}, {"value": 1}, {"value": -1}],
	[{"column": 4, "threshold": 1, "right": 2}, {"value": -4}, {"value": 1.5}]]}`

func parsed(t *testing.T, text string) *Ensemble {
	t.Helper()
	var e Ensemble
	if err := json.Unmarshal([]byte(text), &e); err != nil {
		t.Fatal(err)
	}
	return &e
}

func TestAnEnsembleIsTheClippedSumOfItsTrees(t *testing.T) {
	rows := []float64{2, 5, 3, 1, 5, 3, 0, 4, 3}
	before := slices.Clone(rows)
	e := parsed(t, stored)
	if err := e.Prepare(3); err != nil {
		t.Fatal(err)
	}
	for row := range slices.Chunk(rows, 3) {
		row = AppendPairs(slices.Clone(row), row, e.Pairs)
		if got, want := e.layout.sum(row), e.Trees[0].At(row)+e.Trees[1].At(row); got != want {
			t.Errorf("%v: the layout gives %g, and the trees %g", row, got, want)
		}
	}
	if got, want := e.AtEach(rows, 3), []float64{2, 0, -2.5}; !slices.Equal(got, want) || !slices.Equal(rows, before) {
		t.Errorf("%v, want %v, and the rows unchanged", got, want)
	}
}

func TestDamagedEnsemblesAreRefused(t *testing.T) {
	for _, change := range [][2]string{
		{`[[1, 2]]`, `[[1, 3]]`},
		{`"column": 4`, `"column": 5`},
		{`"right": 2`, `"right": 3`},
		{`"right": 2`, `"right": -1`},
		{`[0, 2]`, `[0, 256]`},
		{`"max": 3`, `"max": -3`},
		{`"log_mean": 0.5`, `"log_mean": 1e9`},
		{`"trees": [`, `"trees": [[],`},
	} {
		if parsed(t, strings.Replace(stored, change[0], change[1], 1)).Prepare(3) == nil {
			t.Errorf("%s is accepted", change[1])
		}
	}
}
