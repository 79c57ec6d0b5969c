package cli

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"image/png"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// runKind is a row of TestFeaturesTogether. All kinds have data with the same structure, so that the right answers are known: the cells of a
// row are all near 0 or all near 1, with equal probability.
type runKind struct {
	name          string
	format        string // csv, npz or fasta
	cells         int
	noise         float64
	words         bool   // the second cell is "no" or "yes"
	gaps          bool   // some training cells are empty
	data          string // further keys of the data section
	experiment    string // further sections
	withoutChains bool   // so that an evaluation has no scans
	steps         int
	rows          int // 0 is 300
	// first and second are the coordinates of a state that are near 1 if these cells are.
	first, second int
	baseline      string
	fillRefusal   string // a part of the error; "" if fill works
}

const (
	smallTable    = "model: {hidden: [8], waves: 0, components: 4}\ntempering: {chains: 32}\noptimizer: {lr: 0.001}"
	smallScales   = "model: {kind: experts, hidden_units: 2, hidden_dim: 4}\ntempering: {chains: 16}\noptimizer: {lr: 0.001}"
	smallPairwise = "model: {kind: pairwise}\nloss: {kind: parallel_tempering_cd}\ntempering: {rungs: 4, chains: 32}\n" +
		"optimizer: {kind: adam, lr: {kind: linear, start: 0.15, end: 0.001, steps: 200}}"
)

var runKinds = []runKind{
	{name: "numeric table", format: "csv", cells: 3, noise: 0.15, experiment: smallTable, steps: 10, second: 1, baseline: "Gaussian mixture"},
	{name: "categories", format: "csv", cells: 3, noise: 0.15, words: true, data: ", categories: [c1]", experiment: smallTable, steps: 10,
		second: 2, baseline: "Gaussian mixture"},
	{name: "missing values", format: "csv", cells: 2, noise: 0.15, gaps: true, experiment: smallTable, steps: 10, second: 1, baseline: "Gaussian mixture"},
	{name: "missing categories", format: "csv", cells: 3, noise: 0.15, words: true, gaps: true, data: ", categories: [c1]", experiment: smallTable,
		steps: 10, second: 2, baseline: "Gaussian mixture"},
	{name: "images", format: "npz", cells: 16, noise: 0.15, steps: 400, second: 1, baseline: "Gaussian",
		experiment: "model: {hidden: [32, 32]}\ntempering: {path: noise, rungs: 8, chains: 32}\nloss: {contrast_from: 390}\noptimizer: {lr: 0.005}"},
	{name: "images with a covariance", format: "npz", cells: 16, noise: 0.15, steps: 600, second: 1, baseline: "Gaussian",
		experiment: "model: {hidden: [32, 32]}\ntempering: {path: noise, covariance: separable, sigma_min: 0.03, rungs: 8, chains: 32}\nloss: {contrast_from: 590}\noptimizer: {lr: 0.005}"},
	{name: "images on a scale mixture", format: "npz", cells: 16, noise: 0.15, steps: 10, second: 1, baseline: "scale mixture", experiment: smallScales},
	{name: "sequences", format: "fasta", cells: 4, data: ", alphabet: rna, duplicates: keep, reweight: 0, split: random", experiment: smallPairwise, steps: 200, first: 2, second: 7,
		baseline: "model of independent sites", fillRefusal: "use `coordinator sample --given`"},
	{name: "bits", format: "csv", cells: 4, data: ", states: binary", experiment: smallPairwise, steps: 200, second: 1, baseline: "model of independent sites"},
	{name: "imported", format: "csv", cells: 2, noise: 0.15, steps: 200, second: 1, baseline: "Gaussian mixture",
		experiment: "model: {kind: onnx, path: energy.onnx}\ntempering: {rungs: 3, chains: 32}\nsampler: {steps: 3}\noptimizer: {lr: {kind: linear, start: 0.01, end: 0.0001, steps: 200}}"},
}

// TestFeaturesTogether tries every operation on every kind of run: reopened, resumed, and moved away from its data. Each gives the known
// answer or a refusal of one line.
func TestFeaturesTogether(t *testing.T) {
	testlength.Heavy(t)
	operations := []struct {
		name  string
		check func(*featureRun, *testing.T)
	}{
		{"sample", (*featureRun).sample},
		{"energies", (*featureRun).energies},
		{"fill", (*featureRun).fill},
		{"mutants and contacts", (*featureRun).family},
		{"evaluate", (*featureRun).evaluate},
		{"plot", (*featureRun).plot},
		{"export", (*featureRun).export},
	}
	stages := []struct {
		name  string
		enter func(*featureRun, *testing.T)
	}{
		{"reopen", (*featureRun).train},
		{"resume", (*featureRun).resume},
		{"move", (*featureRun).move},
	}
	for _, kind := range runKinds {
		t.Run(kind.name, func(t *testing.T) {
			r := &featureRun{runKind: kind, inputs: t.TempDir(), dir: filepath.Join(t.TempDir(), "run")}
			for _, stage := range stages {
				stage.enter(r, t)
				for _, op := range operations {
					t.Run(stage.name+"/"+op.name, func(t *testing.T) { op.check(r, t) })
				}
			}
		})
	}
}

// featureRun is a run of some kind.
type featureRun struct {
	runKind
	inputs string // folder of the experiment and its data
	dir    string
	moved  bool
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// succeeds returns the standard output of a command.
func succeeds(t *testing.T, args ...string) string {
	t.Helper()
	stdout, stderr, code := execute(t.Context(), args...)
	if code != 0 {
		t.Fatalf("%v: exit code %d\n%s", args, code, stderr)
	}
	return stdout
}

// refuses checks that a command ends with an error of one line.
func refuses(t *testing.T, want string, args ...string) {
	t.Helper()
	_, stderr, code := execute(t.Context(), args...)
	_, message, _ := strings.Cut(strings.TrimSpace(stderr), "error: ")
	if code == 0 || !strings.Contains(message, want) || strings.Contains(message, "\n") {
		t.Errorf("%v: exit code %d, want one line with %q\n%s", args, code, want, stderr)
	}
}

// write writes rows of cells into a folder, in the format of the kind. NaN is a gap.
func (k runKind) write(t *testing.T, dir string, rows ...[]float64) string {
	path := filepath.Join(dir, "rows."+k.format)
	if k.format == "npz" {
		must(t, runs.WriteArrays(path, []datasets.Array{{Name: "x", Shape: []int{len(rows), 4, 4}, Data: slices.Concat(rows...)}}))
		return path
	}
	var text bytes.Buffer
	if k.format == "csv" {
		fmt.Fprintln(&text, strings.Join([]string{"c0", "c1", "c2", "c3"}[:k.cells], ","))
	}
	for i, row := range rows {
		cells := make([]string, len(row))
		for j, v := range row {
			cells[j] = k.cell(j, v)
		}
		if k.format == "fasta" {
			fmt.Fprintf(&text, ">s%d\n%s\n", i, strings.Join(cells, ""))
		} else {
			fmt.Fprintln(&text, strings.Join(cells, ","))
		}
	}
	must(t, os.WriteFile(path, text.Bytes(), 0o600))
	return path
}

func (k runKind) cell(column int, v float64) string {
	switch {
	case k.format == "fasta" && math.IsNaN(v):
		return "N"
	case k.format == "fasta":
		return []string{"A", "C"}[int(v)]
	case math.IsNaN(v):
		return ""
	case k.words && column == 1:
		return map[bool]string{false: "no", true: "yes"}[v > 0.5]
	}
	return fmt.Sprintf("%.5g", v)
}

// row returns cells of one value, with another in the second cell.
func (k runKind) row(value, second float64) []float64 {
	row := slices.Repeat([]float64{value}, k.cells)
	row[1] = second
	return row
}

// array runs a command on the run, and returns one array of its output.
func (r *featureRun) array(t *testing.T, name string, args ...string) []float64 {
	t.Helper()
	out := filepath.Join(t.TempDir(), "out.npz")
	succeeds(t, append(args, "--run", r.dir, "--out", out)...)
	arrays, err := datasets.ReadNPZ(out)
	must(t, err)
	i := slices.IndexFunc(arrays, func(a datasets.Array) bool { return a.Name == name })
	if i < 0 {
		t.Fatalf("%v: no array %s", args, name)
	}
	if single, is := arrays[i].Data.([]float32); is {
		return backend.To64(single)
	}
	return arrays[i].Data.([]float64)
}

// probe returns the energies of two typical rows, and of two whose second cell contradicts the others.
func (r *featureRun) probe(t *testing.T, flags ...string) []float64 {
	points := r.write(t, t.TempDir(), r.row(0, 0), r.row(1, 1), r.row(0, 1), r.row(1, 0))
	return r.array(t, "energy", append([]string{"energies", points}, flags...)...)
}

func (r *featureRun) file() string { return filepath.Join(r.inputs, "experiment.yaml") }

func (r *featureRun) train(t *testing.T) {
	r.writeInputs(t)
	succeeds(t, "train", r.file(), "--out", r.dir, "-q")
}

// writeInputs writes the experiment and its data.
func (r *featureRun) writeInputs(t *testing.T) {
	stream := rng.New(1, rng.Dataset, 0, 0)
	rows := make([][]float64, cmp.Or(r.rows, 300))
	for i := range rows {
		for range r.cells {
			rows[i] = append(rows[i], float64(i%2)+r.noise*stream.Normal())
		}
		if r.noise == 0 && i%9 == 0 { // discrete rows need more than two states
			rows[i][r.cells-1] = float64(1 - i%2)
		}
		if r.gaps && i%7 == 0 {
			rows[i][stream.IntN(r.cells)] = math.NaN()
		}
	}
	network, err := os.ReadFile(example("python/energy.onnx"))
	must(t, err)
	must(t, os.WriteFile(filepath.Join(r.inputs, "energy.onnx"), network, 0o600))
	scans := "scans: 40, measure: 100, "
	if r.withoutChains {
		scans = ""
	}
	must(t, os.WriteFile(r.file(), fmt.Appendf(nil, `data: {dataset: %s, path: %s, test_fraction: 0.2%s}
%s
train: {steps: %d, batch: 64, frames: 0}
evaluate: {samples: 128, %sprojections: 4, figures: false}
backend: go
`, r.format, filepath.Base(r.write(t, r.inputs, rows...)), r.data, r.experiment, r.steps, scans), 0o600))
}

// resume continues the training, which must then equal an uninterrupted one.
func (r *featureRun) resume(t *testing.T) {
	r.steps += 5
	longer := fmt.Sprint("train.steps=", r.steps)
	straight := filepath.Join(t.TempDir(), "run")
	succeeds(t, "train", filepath.Join(r.dir, model.ExperimentFile), "--out", straight, "--set", longer, "-q")
	succeeds(t, "train", r.file(), "--out", r.dir, "--set", longer, "-q", "--resume")
	got, err := runlog.ReadRunInfo(r.dir)
	must(t, err)
	want, err := runlog.ReadRunInfo(straight)
	must(t, err)
	if got.Steps != r.steps || got.Digest != want.Digest {
		t.Errorf("resumed to step %d with the digest %s, want %d and %s", got.Steps, got.Digest, r.steps, want.Digest)
	}
}

// move moves the run and deletes its inputs. The model stays the same, and cannot be trained further.
func (r *featureRun) move(t *testing.T) {
	before := r.probe(t)
	to := filepath.Join(t.TempDir(), "moved")
	must(t, os.Rename(r.dir, to))
	must(t, os.RemoveAll(r.inputs))
	r.dir, r.moved = to, true
	if after := r.probe(t); !slices.Equal(after, before) {
		t.Errorf("energies %v after the move, want %v", after, before)
	}
	refuses(t, "rows."+r.format, "train", filepath.Join(to, model.ExperimentFile), "--out", to, "--resume", "--set", "train.steps=1000")
}

func (r *featureRun) sample(t *testing.T) {
	const n = 200
	x := r.array(t, "x", "sample", "--samples", fmt.Sprint(n), "--burn", "40", "--gap", "4")
	var first, second []float64
	for row := range slices.Chunk(x, len(x)/n) {
		first = append(first, row[r.first])
		second = append(second, row[r.second])
	}
	// The data have a correlation above 0.9, and an untrained model has 0 ± 0.07.
	mean, correlation := stat.Mean(first, nil), stat.Correlation(first, second, nil)
	if len(first) != n || !(math.Abs(mean-0.5) < 0.3) || !(correlation > 0.6) {
		t.Errorf("%d samples with mean %.2f and correlation %.2f, want both clusters", len(first), mean, correlation)
	}
}

func (r *featureRun) energies(t *testing.T) {
	if e := r.probe(t); len(e) != 4 || !(e[0]+1 < e[2]) || !(e[1]+1 < e[3]) {
		t.Errorf("energies %v, want the last two at least a nat above the first two", e)
	}
}

func (r *featureRun) fill(t *testing.T) {
	points := r.write(t, t.TempDir(), r.row(0, math.NaN()), r.row(1, math.NaN()))
	if r.fillRefusal != "" {
		refuses(t, r.fillRefusal, "fill", points, "--run", r.dir, "--out", filepath.Join(t.TempDir(), "out.npz"))
		x := r.array(t, "x", "sample", "--given", "1=C", "--samples", "100")
		agree := 0.0
		for row := range slices.Chunk(x, len(x)/100) {
			agree += row[r.first] * row[r.second]
		}
		if agree < 80 {
			t.Errorf("%g of 100 conditional samples follow the given site", agree)
		}
		return
	}
	x := r.array(t, "x", "fill", points)
	for i, row := range slices.Collect(slices.Chunk(x, len(x)/2)) {
		if want := float64(i); row[r.first] != want || !(math.Abs(row[r.second]-want) < 0.3) {
			t.Errorf("row %v, want the known cell unchanged and the gap near %g", row, want)
		}
	}
}

func (r *featureRun) evaluate(t *testing.T) {
	var got, stored evaluate.Evaluation
	must(t, json.Unmarshal([]byte(succeeds(t, "evaluate", "--run", r.dir, "-o", "json")), &got))
	if r.moved {
		if got.NLL != nil || got.Fit != "" || !strings.Contains(strings.Join(got.Notes, " "), "without the rows") {
			t.Errorf("NLL %v, fit %q and notes %q, want only a note about the missing rows", got.NLL, got.Fit, got.Notes)
		}
		return
	}
	text, err := os.ReadFile(filepath.Join(r.dir, "evaluation.json"))
	must(t, err)
	must(t, json.Unmarshal(text, &stored))
	if got.NLL == nil || stored.NLL == nil || got.Detection == nil {
		t.Fatalf("want an NLL and a detection AUROC:\n%s", text)
	}
	if got.Step != r.steps || math.Abs(*got.NLL-*stored.NLL) > 1e-6 || got.Fit != stored.Fit {
		t.Errorf("step %d, NLL %g, %q; the training found %d, %g, %q", got.Step, *got.NLL, got.Fit, r.steps, *stored.NLL, stored.Fit)
	}
	if !slices.ContainsFunc(got.Estimates, func(e evaluate.Estimate) bool { return e.Name == r.baseline }) {
		t.Errorf("baselines %+v, want a %s", got.Estimates, r.baseline)
	}
}

func (r *featureRun) plot(t *testing.T) {
	file := filepath.Join(t.TempDir(), "figure.png")
	drawn, refused := "landscape", "contacts"
	if r.experiment == smallPairwise {
		drawn, refused = refused, drawn
	}
	refuses(t, refused, "plot", refused, "--run", r.dir, "--file", file)
	figures := []string{"samples"}
	if r.moved || os.Getenv("KELVIN_TEST_LONG") != "" { // landscapes are slow, and hardest without data
		figures = append(figures, drawn)
	}
	for _, figure := range figures {
		succeeds(t, "plot", figure, "--run", r.dir, "--file", file)
		data, err := os.ReadFile(file)
		must(t, err)
		img, err := png.Decode(bytes.NewReader(data))
		must(t, err)
		size, inked := img.Bounds().Size(), 0
		for y := size.Y / 4; y < size.Y; y++ { // below the title
			for x := 0; x < size.X; x += 4 {
				if img.At(x, y) != img.At(0, 0) {
					inked++
				}
			}
		}
		if inked < size.Y {
			t.Errorf("%s: nearly blank", figure)
		}
		must(t, os.Remove(file))
	}
}

func (r *featureRun) export(t *testing.T) {
	file := filepath.Join(t.TempDir(), "weights.safetensors")
	_, stderr, code := execute(t.Context(), "params", "export", "--run", r.dir, "--whole", "--out", file)
	if code != 0 {
		t.Fatal(stderr)
	}
	if got, want := r.probe(t, "--params", file), r.probe(t); !slices.Equal(got, want) {
		t.Errorf("energies %v with the exported weights, want %v", got, want)
	}
}
