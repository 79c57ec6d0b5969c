package autoconfig

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/png"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

const rows = 40

func write(t *testing.T, path string, content []byte) {
	t.Helper()
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, content, 0o600)); err != nil {
		t.Fatal(err)
	}
}

// writeLines writes a header and a line for each row.
func writeLines(t *testing.T, path, header string, line func(i int) string) {
	t.Helper()
	for i := range rows {
		header += line(i) + "\n"
	}
	write(t, path, []byte(header))
}

func writeArray(t *testing.T, path string, shape []int, number func(i int) float64) {
	t.Helper()
	size := rows
	for _, n := range shape {
		size *= n
	}
	data := make([]float64, size)
	for i := range data {
		data[i] = number(i)
	}
	var file bytes.Buffer
	if err := datasets.WriteNPZ(&file, []datasets.Array{{Name: "x", Shape: append([]int{rows}, shape...), Data: data}}); err != nil {
		t.Fatal(err)
	}
	write(t, path, file.Bytes())
}

func writeImages(t *testing.T, folder string, side func(i int) int) {
	t.Helper()
	for i := range rows {
		picture := image.NewGray(image.Rect(0, 0, side(i), side(i)))
		picture.Pix[i] = 255
		var file bytes.Buffer
		if err := png.Encode(&file, picture); err != nil {
			t.Fatal(err)
		}
		write(t, fmt.Sprintf("%s/%d.png", folder, i), file.Bytes())
	}
}

// writeData writes the files of the tests into a new working directory.
func writeData(t *testing.T) {
	t.Chdir(t.TempDir())
	colour := func(i int) string { return []string{"red", "green", "blue"}[i%3] }
	number := func(i int) float64 { return math.Sin(float64(i * i)) }
	writeLines(t, "numbers.csv", "a,b\n", func(i int) string { return fmt.Sprintf("%.3f,%.3f", number(i), number(i+1)) })
	writeLines(t, "orders.tsv", "day\tcolour\tprice\n", func(i int) string { return fmt.Sprintf("2024-03-%02d\t%s\t%.2f", 1+i%28, colour(i), number(i)) })
	writeLines(t, "one word.csv", "colour,sold,price\n", func(i int) string { return fmt.Sprintf("%s,%t,%.2f", colour(i), i%2 == 0, number(i)) })
	writeLines(t, "two words.csv", "hat,coat,price\n", func(i int) string { return fmt.Sprintf("%s,%s,%.2f", colour(i), colour(i/3), number(i)) })
	writeLines(t, "words.csv", "hat,coat\n", func(i int) string { return colour(i) + "," + colour(i/3) })
	writeLines(t, "odd.csv", "\"a: #\",'b',c\x1b\n", func(i int) string { return fmt.Sprintf("%s,%s,%.2f", colour(i), colour(i/3), number(i)) })
	writeLines(t, "bits.csv", "a,b\n", func(i int) string { return fmt.Sprintf("%d,%d", i%2, i/2%2) })
	writeLines(t, "family.fasta", "", func(i int) string {
		return fmt.Sprintf(">s%d\n%c%c%c", i, "ACDEFGH"[i%7], "KLMNPQ"[i%6], "RSTVWY"[i/7])
	})
	writeLines(t, "alike.fasta", "", func(i int) string {
		return fmt.Sprintf(">s%d\nACDEFGHIKLMNPQRST%c%c", i, "ACDEFGH"[i%7], "KLMNPQ"[i%6])
	})
	writeArray(t, "flat.npz", []int{3}, number)
	writeArray(t, "gaps.npz", []int{3}, func(i int) float64 { return math.Sqrt(number(i) + 0.9) })
	writeArray(t, "bits.npz", []int{3}, func(i int) float64 { return float64(i / 5 % 2) })
	writeArray(t, "spins.npz", []int{8, 8}, func(i int) float64 { return math.Copysign(1, number(i)) })
	writeArray(t, "signs.npz", []int{3}, func(i int) float64 { return float64(i/5%3 - 1) })
	writeArray(t, "series.npz", []int{2, 5}, func(i int) float64 { return 100 * number(i) })
	writeArray(t, "pixels.npz", []int{8, 8}, number)
	writeImages(t, "photos", func(int) int { return 8 })
	writeImages(t, "sizes", func(i int) int { return 8 + i })
}

func TestDataChooseTheirRecipe(t *testing.T) {
	writeData(t)
	for _, tc := range []struct {
		path, sets string
		recipe     recipe
		chosen     string
		categories []string
	}{
		{path: "numbers.csv", recipe: table},
		{path: "orders.tsv", recipe: table, categories: []string{"colour"}},
		{path: "one word.csv", recipe: table, chosen: "data.categories", categories: []string{"colour", "sold"}},
		{path: "two words.csv", recipe: table, chosen: "data.categories", categories: []string{"hat", "coat"}},
		{path: "words.csv", recipe: table, categories: []string{"hat", "coat"}},
		{path: "odd.csv", recipe: table, chosen: "data.categories", categories: []string{"a: #", "'b'"}},
		{path: "bits.csv", recipe: table},
		{path: "family.fasta", recipe: potts},
		{path: "alike.fasta", recipe: potts, chosen: "data.split"},
		{path: "flat.npz", recipe: table, chosen: "data.table"},
		{path: "gaps.npz", recipe: table, chosen: "data.table"},
		{path: "signs.npz", recipe: table, chosen: "data.table"},
		{path: "bits.npz", recipe: discrete, chosen: "data.states"},
		{path: "spins.npz", recipe: discrete, chosen: "data.states"},
		{path: "series.npz", recipe: plain, chosen: "data.standardise"},
		{path: "pixels.npz", recipe: noise},
		{path: "photos/", recipe: noise},
		{path: "sizes", recipe: noise, chosen: "data.resize"},

		// The user's keys win, also those that are zero.
		{path: "one word.csv", sets: "data.labels=colour", recipe: table},
		{path: "orders.tsv", sets: "data.categories=[] train.patience=0", recipe: table},
		{path: "numbers.csv", sets: "loss.kind=flow_matching", recipe: flow},
		{path: "bits.csv", sets: "model.kind=pairwise", recipe: discrete, chosen: "data.states"},
		{path: "bits.npz", sets: "model.kind=pairwise", recipe: discrete, chosen: "data.states"},
		{path: "bits.npz", sets: "data.states=real", recipe: table, chosen: "data.table"},
		{path: "bits.npz", sets: "sampler.kind=hmc", recipe: table, chosen: "data.table"},
		{path: "gaps.npz", sets: "data.missing=keep", recipe: table, chosen: "data.table"},
		{path: "flat.npz", sets: "data.table=false", recipe: plain},
		{path: "family.fasta", sets: "loss.l2=0 optimizer.centre=false train.epochs=3", recipe: potts},
		{path: "photos", sets: "model.kind=conv", recipe: plain},
		{path: "sizes", sets: "data.resize=8,8", recipe: noise},
	} {
		t.Run(tc.path+" "+tc.sets, func(t *testing.T) {
			if !IsData(tc.path) {
				t.Error("it is not taken for data")
			}
			c, err := ForData(tc.path, strings.Fields(tc.sets))
			if err != nil {
				t.Fatal(err)
			}
			var chosen []string
			for _, s := range c.settings {
				chosen = append(chosen, s.key)
			}
			if got := recipeOf(c.Config); got != tc.recipe || strings.Join(chosen, " ") != tc.chosen || !slices.Equal(c.Config.Data.Categories, tc.categories) {
				t.Errorf("%s by %q with the categories %q, want %s by %q with %q", got.name, chosen, c.Config.Data.Categories, tc.recipe.name, tc.chosen, tc.categories)
			}

			// The file is the same experiment, from any folder.
			text, err := c.File("elsewhere")
			if err != nil {
				t.Fatal(err)
			}
			write(t, "elsewhere/e.yaml", text)
			loaded, err := recipes.Load("elsewhere/e.yaml", nil)
			if err != nil {
				t.Fatalf("%v\n%s", err, text)
			}
			if differences, err := experiment.Differences([]*experiment.Config{c.Config, loaded}); err != nil || differences != nil || loaded.Name != c.Config.Name {
				t.Errorf("the file differs: %v, %v\n%s", differences, err, text)
			}

			// A resumed run chooses nothing, and gets it all back.
			resumed, err := ForResuming(tc.path, strings.Fields(tc.sets))
			if err != nil {
				t.Fatal(err)
			}
			if recipes.KeepDefaults(resumed, c.Config); !resumed.Equal(c.Config) {
				differences, _ := experiment.Differences([]*experiment.Config{c.Config, resumed})
				t.Errorf("a resumed run differs: %v", differences)
			}
		})
	}
}

// Go and Python get the same choice, but never lose a key of their own to it.
func TestCompleteKeepsTheKeysOfTheText(t *testing.T) {
	writeData(t)
	for text, want := range map[string]recipe{
		"data: {path: bits.npz}":                               table,
		"data: {path: bits.npz}\nmodel: {kind: pairwise}":      discrete,
		"data: {path: bits.npz}\nsampler: {box: [0, 1]}":       plain,
		"data: {path: bits.npz}\nsampler: {independent: 3}":    table,
		"data: {path: bits.npz, dataset: npz, table: true}":    table,
		"data: {path: flat.npz}\nmodel: {kind: mlp}":           table,
		"data: {path: family.fasta}\ntrain: {steps: 5}":        potts,
		"data: {path: photos}\noptimizer: {weight_decay: 0.1}": noise,
	} {
		cfg, err := Complete("e.yaml", []byte(text), nil, false)
		if err != nil {
			t.Errorf("%s: %v", text, err)
		} else if got := recipeOf(cfg); got != want || cfg.Notes() != nil {
			t.Errorf("%s: %s with the notes %q, want %s", text, got.name, cfg.Notes(), want.name)
		}
	}
}

func TestAModelForOtherDataIsRefused(t *testing.T) {
	writeData(t)
	for _, path := range []string{"flat.npz", "numbers.csv"} {
		_, err := ForData(path, []string{"model.kind=pairwise"})
		if _, ok := errors.AsType[*experiment.Error](err); !ok || !strings.Contains(err.Error(), "model.kind: pairwise has bits and categories") {
			t.Errorf("%s: %v, want a fault of model.kind", path, err)
		}
	}
}

func TestFaultyExperimentsAreNotData(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, tc := range map[string]struct {
		text string
		data bool
	}{
		"e.yaml":              {"a,b\n1,2\n", false},
		"e.txt":               {"name: x\r\ndata:\r\n  datset: two_moons\r\n", false},
		"e":                   {"train: {steps: x}", false},
		"e.json":              {`{"name": "x", "data": {"dataset": "none"}}`, false},
		"indented.json":       {"{\n \"data\": {\n", false},
		"run/experiment.yaml": {"", false},
		"rows.json":           {`[{"name": "x", "model": "T"}]`, true},
		"rows.jsonl":          {`{"data": {"x": 1}}`, true},
		"rows.txt":            {"data model\n1 2\n", true},
	} {
		write(t, name, []byte(tc.text))
		if path, _, _ := strings.Cut(name, "/"); IsData(path) != tc.data {
			t.Errorf("%s: data: %t, want %t", name, !tc.data, tc.data)
		}
	}
	if IsData("missing.csv") || !IsData("rows.*") {
		t.Error("want a pattern to be data, and a missing file not")
	}
}

func TestNames(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "cats.v2/a.npy", nil)
	for path, want := range map[string]string{"in/family.fasta.gz": "family", "my table.csv": "my-table", "cats.v2/": "cats.v2", "cats.v2/*.npy": "cats.v2"} {
		if got := Name(path); got != want {
			t.Errorf("%s: %s, want %s", path, got, want)
		}
	}
}
