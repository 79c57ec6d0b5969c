package runs

import (
	"encoding/csv"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// trainedOn trains in dir, which has the data, and returns the run's folder.
func trainedOn(t *testing.T, dir, data, more string, opts Options) string {
	t.Helper()
	opts.Out = filepath.Join(dir, "run")
	if _, err := Train(t.Context(), modeltest.ParseOnFiles(t, dir, data, more), opts); err != nil {
		t.Fatal(err)
	}
	return opts.Out
}

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// points returns rows of three columns, whose evaluation needs no quadrature. The second column has the width scale.
func points(scale float64) string {
	text := "height,weight,age\n"
	for i := range 40 {
		text += fmt.Sprintf("%.4g,%.4g,%d\n", 170+10*math.Sin(float64(i)), 70+scale*math.Cos(3*float64(i)), 20+i*i%31)
	}
	return text
}

const plainRun = "model: {kind: mlp, hidden: [4]}\ntempering: {rungs: 2, chains: 8}"

func opened(t *testing.T, dir string, o OpenOptions) *Run {
	t.Helper()
	r, err := OpenRun(t.Context(), dir, o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = r.Close() })
	return r
}

func energyAt(t *testing.T, r *Run, x ...float64) []float64 {
	t.Helper()
	got, err := r.EnergiesAt(t.Context(), x, false)
	if err != nil {
		t.Fatal(err)
	}
	return got.Energy
}

// The energies of a run are those of the trained model, regardless of what happens to its data.
func TestARunStandsByItself(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	dir := t.TempDir()
	data := filepath.Join(dir, "points.csv")
	write(t, data, points(5))
	run := trainedOn(t, dir, "{dataset: csv, path: points.csv, standardise: true}", plainRun, Options{})
	x := []float64{165, 72, 30, 180, 66, 41}
	first := opened(t, run, OpenOptions{})
	want := energyAt(t, first, x...)
	if len(first.Notes) > 0 || first.Parts.Changed != "" || first.Parts.Missing != nil {
		t.Errorf("nothing has changed, and %q", first.Notes)
	}
	samples := func(r *Run) []float32 {
		s, err := r.Samples(t.Context(), model.DrawOptions{Samples: 8, Burn: 2, Gap: 1})
		if err != nil {
			t.Fatal(err)
		}
		return s.X
	}
	drawn := samples(first)

	write(t, data, points(10)) // a power of two, which standardising would hide
	for _, o := range []OpenOptions{{}, {WithoutRows: true}} {
		r := opened(t, run, o)
		if got := energyAt(t, r, x...); !slices.Equal(got, want) {
			t.Errorf("%+v: energies %v after the file has changed, want %v", o.WithoutRows, got, want)
		}
		if !slices.Equal(samples(r), drawn) {
			t.Errorf("%+v: other samples after the file has changed", o.WithoutRows)
		}
		if said := strings.Join(r.Notes, " "); strings.Contains(said, "points.csv has changed since the training: it has 40 rows") == o.WithoutRows {
			t.Errorf("%+v: said %q", o.WithoutRows, said)
		}
	}
	ev, err := opened(t, run, OpenOptions{}).Evaluate(t.Context())
	if err != nil || !strings.Contains(strings.Join(ev.Notes, " "), "has changed since the training") {
		t.Errorf("%v: notes %q, want that the file has changed", err, ev.Notes)
	}
	resume := func(sets ...string) error {
		_, err := Train(t.Context(), modeltest.ParseOnFiles(t, dir, "{dataset: csv, path: points.csv, standardise: true}", plainRun, append(sets, "train.steps=6")...), Options{Out: run, Resume: true})
		return err
	}
	if err := resume(); err == nil || !strings.Contains(err.Error(), "the data are not those of the run") || !strings.Contains(err.Error(), "another --out") {
		t.Errorf("resume with other data: %v, want a refusal with the way out", err)
	}

	// The folder alone is sent to another person.
	moved := filepath.Join(t.TempDir(), "sent")
	if err := os.Rename(run, moved); err != nil {
		t.Fatal(err)
	}
	r := opened(t, moved, OpenOptions{})
	if got := energyAt(t, r, x...); !slices.Equal(got, want) || !slices.Equal(samples(r), drawn) {
		t.Errorf("energies %v without the data, want %v, and the same samples", got, want)
	}
	if ev, err := r.Evaluate(t.Context()); err != nil || ev.TestRows != 0 || ev.Evidence == nil {
		t.Errorf("%v: %+v, want an evaluation without test rows, and log Z", err, ev)
	}
	for _, figure := range []string{"landscape", "samples"} {
		if _, err := r.Figure(t.Context(), figure); err != nil {
			t.Errorf("%s: %v", figure, err)
		}
	}
	// The same rows may be elsewhere.
	if err := os.Rename(moved, run); err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(data); err != nil {
		t.Fatal(err)
	}
	if err := resume(); err == nil || !strings.Contains(err.Error(), "points.csv: no such file") || !strings.Contains(err.Error(), "--set data.path") {
		t.Errorf("resume without data: %v, want the way out", err)
	}
	write(t, filepath.Join(dir, "kept.csv"), points(5))
	if err := resume("data.path=kept.csv"); err != nil {
		t.Errorf("resume with the same rows in another file: %v", err)
	}
	if notes := opened(t, run, OpenOptions{}).Notes; len(notes) > 0 {
		t.Errorf("%q, want the run to know where its rows are", notes)
	}
}

// A run that keeps its data has everything in its folder, and continues with its own rows.
func TestARunKeepsItsData(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	write(t, filepath.Join(dir, "points.csv"), points(5))
	run := trainedOn(t, dir, "{dataset: csv, path: points.csv, validation_fraction: 0}", plainRun, Options{KeepData: true})
	write(t, filepath.Join(dir, "points.csv"), points(7))
	resume := func() error {
		_, err := Train(t.Context(), modeltest.ParseOnFiles(t, dir, "{dataset: csv, path: points.csv, validation_fraction: 0}", plainRun, "train.steps=6"), Options{Out: run, Resume: true})
		return err
	}
	if err := resume(); err == nil || !strings.Contains(err.Error(), "40 of 40 rows are new") {
		t.Errorf("resume with other rows: %v, want a refusal", err)
	}
	if err := os.Remove(filepath.Join(dir, "points.csv")); err != nil {
		t.Fatal(err)
	}
	if err := resume(); err != nil {
		t.Fatal(err)
	}
	moved := filepath.Join(t.TempDir(), "sent")
	if err := os.Rename(run, moved); err != nil {
		t.Fatal(err)
	}
	r := opened(t, moved, OpenOptions{})
	if r.Parts.Data.N() != 32 || len(r.Notes) > 0 || r.Trainer.Step() != 6 {
		t.Errorf("%d rows at step %d, %q: want 32 of its own at step 6", r.Parts.Data.N(), r.Trainer.Step(), r.Notes)
	}
}

// For any format, every row of a file has one result, in the same order and with the name of the row.
func TestScoresOfEveryRow(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	pairwise := "model: {kind: pairwise}\nloss: {kind: persistent_cd}\ntempering: {chains: 8}"
	family := ""
	for i := range 30 {
		family += fmt.Sprintf(">s%d\n%s\n", i, []string{"ACGC", "ACGA", "CCGA", "AGGC", "CAGT"}[i%5]+[]string{"A", "C", "G"}[i%3])
	}
	colours := "colour,size\n"
	for i := range 30 {
		colours += []string{"red", "green", "blue"}[i%3] + "," + []string{"s", "m", "l", "xl"}[i%4] + "\n"
	}
	nan := math.NaN()
	for _, tc := range []struct {
		name, file, data, kept, more string
		scored, text                 string
		names                        []string
		unfit                        map[int]string // parts of the notes
		equal                        [][2]int       // rows with the same energy
	}{
		{"an alignment with repeated and gappy sequences", "family.fasta", family, "{dataset: fasta, path: family.fasta, max_gaps: 0.3, unknown: drop, test_fraction: 0}", pairwise,
			"mutants.fasta", ">wild\nACGCA\n>synonymous\nACGCA\n>fragment\n---CA\n>odd\nACXCA\n", []string{"wild", "synonymous", "fragment", "odd"}, map[int]string{3: "'X'"}, [][2]int{{0, 1}}},
		{"a table with empty cells and names", "points.csv", points(5), "{dataset: csv, path: points.csv, standardise: true}", plainRun,
			"some.csv", "who,height,weight,age\nann,170,70,30\nbob,,70,31\ncyd,170,70,30\ndee,181,,33\n", []string{"ann", "bob", "cyd", "dee"}, map[int]string{1: "", 3: ""}, [][2]int{{0, 2}}},
		{"columns in another order", "points.csv", points(5), "{dataset: csv, path: points.csv, validation_fraction: 0}", plainRun,
			"turned.csv", "age,weight,height\n30,70,170\n30,71,170\n30,70,170\n", nil, nil, [][2]int{{0, 2}}},
		{"words, of which the file has few", "colours.csv", colours, "{dataset: csv, path: colours.csv, states: categorical, test_fraction: 0}", pairwise,
			"few.csv", "colour,size\nred,m\npink,m\nred,m\nblue,xl\n", nil, map[int]string{1: "pink"}, [][2]int{{0, 2}}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			dir := t.TempDir()
			write(t, filepath.Join(dir, tc.file), tc.data)
			r := opened(t, trainedOn(t, dir, tc.kept, tc.more, Options{}), OpenOptions{WithoutRows: true})
			section := r.Parts.Config.Data
			section.Path = tc.scored
			read := func(text string) *evaluate.Scores {
				write(t, filepath.Join(dir, tc.scored), text)
				d, err := r.ReadRows(section, dir)
				if err != nil {
					t.Fatal(err)
				}
				got, err := r.Score(t.Context(), d, true)
				if err != nil {
					t.Fatal(err)
				}
				return got
			}
			got := read(tc.text)
			if tc.names != nil && !slices.Equal(got.Names, tc.names) {
				t.Errorf("names %q, want %q", got.Names, tc.names)
			}
			for i, e := range got.Energy {
				want, bad := tc.unfit[i]
				if math.IsNaN(e) != bad || bad && (got.Unfit[i] == "" || !strings.Contains(got.Unfit[i], want)) || math.IsNaN(got.Score[i*got.Dim]) != bad {
					t.Errorf("row %d has energy %v and note %q, want a note: %t", i, e, got.Unfit[i], bad)
				}
			}
			for _, pair := range tc.equal {
				if got.Energy[pair[0]] != got.Energy[pair[1]] {
					t.Errorf("rows %v are alike, and have energies %v and %v", pair, got.Energy[pair[0]], got.Energy[pair[1]])
				}
			}
			if last := len(got.Energy) - 1; tc.unfit[last] == "" && !strings.Contains(tc.text, ">") { // the answer does not depend on the others
				lines := strings.SplitAfter(strings.TrimSpace(tc.text), "\n")
				if _, bad := tc.unfit[last]; !bad {
					if alone := read(lines[0] + lines[len(lines)-1] + "\n"); alone.Energy[0] != got.Energy[last] {
						t.Errorf("the last row alone has energy %v, among the others %v", alone.Energy[0], got.Energy[last])
					}
				}
			}
			path := filepath.Join(dir, "scores.csv")
			if err := got.Write(path); err != nil {
				t.Fatal(err)
			}
			f, err := os.Open(path)
			if err != nil {
				t.Fatal(err)
			}
			defer f.Close()
			lines, err := csv.NewReader(f).ReadAll()
			if err != nil || len(lines) != len(got.Energy)+1 || lines[0][0] != "name" || lines[1][0] != got.Name(0) {
				t.Errorf("%v: %q, want a line for each row", err, lines)
			}
		})
	}
	t.Run("arrays", func(t *testing.T) {
		dir := t.TempDir()
		x := make([]float64, 80)
		for i := range x {
			x[i] = math.Sin(float64(i * i))
		}
		save := func(name string, rows ...float64) {
			if err := WriteArrays(filepath.Join(dir, name), []datasets.Array{{Name: "x", Shape: []int{len(rows) / 2, 2}, Data: rows}}); err != nil {
				t.Fatal(err)
			}
		}
		save("x.npz", x...)
		save("y.npz", 0.5, 1, nan, 1, 0.5, 1, 0.5, math.Inf(1))
		r := opened(t, trainedOn(t, dir, "{dataset: npz, path: x.npz, test_fraction: 0}", plainRun, Options{}), OpenOptions{WithoutRows: true})
		section := r.Parts.Config.Data
		section.Path = "y.npz"
		d, err := r.ReadRows(section, dir)
		if err != nil {
			t.Fatal(err)
		}
		got, err := r.Score(t.Context(), d, false)
		if err != nil || len(got.Energy) != 4 || got.Energy[0] != got.Energy[2] || !math.IsNaN(got.Energy[1]) || !math.IsNaN(got.Energy[3]) || got.Unfit[3] == "" {
			t.Errorf("%v: %+v, want two equal energies and two notes", err, got)
		}
	})
	t.Run("images", func(t *testing.T) {
		dir := t.TempDir()
		draw := func(folder, name string, size, shade int) {
			if err := os.MkdirAll(filepath.Join(dir, folder), 0o700); err != nil {
				t.Fatal(err)
			}
			img := image.NewGray(image.Rect(0, 0, size, size))
			for i := range img.Pix {
				img.SetGray(i%size, i/size, color.Gray{uint8(shade + 20*i)})
			}
			f, err := os.Create(filepath.Join(dir, folder, name))
			if err != nil {
				t.Fatal(err)
			}
			defer f.Close()
			if err := png.Encode(f, img); err != nil {
				t.Fatal(err)
			}
		}
		for i := range 20 {
			draw("train", fmt.Sprintf("%02d.png", i), 2, 7*i)
		}
		draw("others", "a.png", 2, 50)
		draw("others", "b.png", 3, 50)
		draw("others", "c.png", 2, 50)
		write(t, filepath.Join(dir, "others", "d.png"), "no image")
		r := opened(t, trainedOn(t, dir, "{dataset: images, path: train, divide: 256, test_fraction: 0}", plainRun, Options{}), OpenOptions{WithoutRows: true})
		section := r.Parts.Config.Data
		section.Path = "others"
		d, err := r.ReadRows(section, dir)
		if err != nil {
			t.Fatal(err)
		}
		got, err := r.Score(t.Context(), d, false)
		if err != nil || !slices.Equal(got.Names, []string{"a.png", "b.png", "c.png", "d.png"}) || got.Energy[0] != got.Energy[2] || !math.IsNaN(got.Energy[1]) || !math.IsNaN(got.Energy[3]) {
			t.Errorf("%v: %+v, want energies of a and c, and notes for b and d", err, got)
		}
	})
}
