package modeltest

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file has small tables, and experiments on them.

// fileRun is a short training on rows of a file, in DATA.
const fileRun = `
name: rows
seed: 3
data: DATA
MORE
train: {steps: 4, batch: 8, frames: 0, cut_every: 0}
evaluate: {samples: 12, scans: 2, measure: 2, projections: 4, figures: false}
backend: go
`

// ParseOnFiles returns a short training whose data section names files in dir. more has further sections.
func ParseOnFiles(t *testing.T, dir, data, more string, sets ...string) *experiment.Config {
	t.Helper()
	c, err := recipes.Parse(filepath.Join(dir, "test.yaml"), []byte(strings.NewReplacer("DATA", data, "MORE", more).Replace(fileRun)), sets)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// NormalLines returns the lines of a table with n rows of independent numbers.
func NormalLines(seed uint64, n, dim int) (lines []string) {
	r := rand.New(rand.NewPCG(seed, 0))
	for range n {
		cells := make([]string, dim)
		for j := range cells {
			cells[j] = fmt.Sprintf("%.6f", r.NormFloat64())
		}
		lines = append(lines, strings.Join(cells, ",")+"\n")
	}
	return lines
}

// Customers returns a table with some of the columns age, income, plan and kind, in the given order. A column may be followed by = and
// the name that it gets.
func Customers(plans string, columns ...string) string {
	var lines []string
	for i := -1; i < 60; i++ {
		x, words := float64(i), strings.Fields(plans)
		cells := map[string]string{"age": fmt.Sprintf("%.5f", 40+5*math.Sin(x)), "income": fmt.Sprintf("%.5f", 70+9*math.Sin(x*x)),
			"plan": words[(i+1)%len(words)], "kind": []string{"cat", "dog"}[(i+1)/7%2]}
		var line []string
		for _, column := range columns {
			column, name, renamed := strings.Cut(column, "=")
			if !renamed {
				name = column
			}
			if i >= 0 {
				name = cells[column]
			}
			line = append(line, name)
		}
		lines = append(lines, strings.Join(line, ","))
	}
	return strings.Join(lines, "\n") + "\n"
}

// The slope and the noise of [PointsOfLine].
const LineSlope, LineNoise = 1.5, 0.5

// PointsOfLine draws pairs with y = LineSlope·x + LineNoise·z.
func PointsOfLine(n int) (y, x []float64) {
	z := rng.New(1, rng.Dataset, 0, 0)
	x, y = z.Normals(n), z.Normals(n)
	for i := range y {
		y[i] = LineSlope*x[i] + LineNoise*y[i]
	}
	return y, x
}

// LineExperiment writes such pairs as a table, and returns the text of an experiment on it.
func LineExperiment(t *testing.T, n int) string {
	t.Helper()
	y, x := PointsOfLine(n)
	text, path := "x,y\n", filepath.Join(t.TempDir(), "line.csv")
	for i := range y {
		text += fmt.Sprintf("%.5f,%.5f\n", x[i], y[i])
	}
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("data: {dataset: csv, path: %q, context: x, standardise: false}\nbackend: {kind: KIND}\n", path)
}

// WriteTwoModes writes 200 rows of three numbers into a new folder, and returns a reader of a plain energy's experiment on them.
func WriteTwoModes(t *testing.T) (file string, load func(sets ...string) *experiment.Config) {
	const text = `
data: {path: rows.csv}
model: {hidden: [8], base: flat}
optimizer: {lr: 0.01}
train: {steps: 6, batch: 12, frames: 0}
evaluate: {samples: 12, scans: 1, measure: 0, projections: 2, figures: false}
backend: {kind: go}
`
	var rows strings.Builder
	stream := rng.New(1, rng.Sample, 0, 0)
	for range 200 {
		fmt.Fprintf(&rows, "%f,%f,%f\n", stream.Normal()+float64(10*stream.IntN(2)), stream.Normal(), stream.Normal())
	}
	file = filepath.Join(t.TempDir(), "rows.csv")
	if err := os.WriteFile(file, []byte(rows.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	return file, func(sets ...string) *experiment.Config {
		t.Helper()
		cfg, err := recipes.ParseLocal(filepath.Join(filepath.Dir(file), "modes.yaml"), []byte(text), sets)
		if err != nil {
			t.Fatal(err)
		}
		return cfg
	}
}
