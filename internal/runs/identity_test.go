package runs

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

const (
	usualPlans  = "basic plus pro"
	gaussianRun = "model: {kind: mlp, hidden: [4], base: gaussian}\ntempering: {rungs: 2, chains: 8}"
)

// warningsOf returns the lines of a text that begin with a prefix.
func warningsOf(text, prefix string) string {
	lines := slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return !strings.HasPrefix(line, prefix) })
	return strings.Join(lines, "\n")
}

func TestAResumedRunNamesHowTheDataDiffer(t *testing.T) {
	t.Parallel()
	const data = "{dataset: csv, path: t.csv, categories: [plan], labels: kind, standardise: true}"
	dir, table := t.TempDir(), modeltest.Customers(usualPlans, "age", "income", "plan", "kind")
	write(t, filepath.Join(dir, "t.csv"), table)
	run := trainedOn(t, dir, data, gaussianRun, Options{KeepData: true})
	lines := strings.SplitAfter(table, "\n")
	shuffled := slices.Clone(lines)
	slices.Sort(shuffled[1:])
	for _, tc := range []struct{ name, table, want string }{
		{"the same file", table, ""},
		{"shuffled rows", strings.Join(shuffled, ""), ""},
		{"another number", strings.Replace(table, "40.00000", "41.5", 1), "1 of 60 rows are new, such as row 1; give the data"},
		{"fewer rows", strings.Join(lines[:51], ""), "10 of 60 rows are missing"},
		{"another label", strings.Replace(table, "cat", "dog", 2), "2 of 60 rows have another label"},
		{"a renamed class", strings.ReplaceAll(table, "cat", "cow"), "other classes (new: cow; missing: cat)"},
		{"other categories", modeltest.Customers("basic gold plus", "age", "income", "plan", "kind"), "column plan has other values (new: gold; missing: pro)"},
		{"a removed column", modeltest.Customers(usualPlans, "age", "plan", "kind"), "column income is missing"},
		{"a renamed column", modeltest.Customers(usualPlans, "age=years", "income", "plan", "kind"), "column years is in the place of age"},
		{"exchanged names", modeltest.Customers(usualPlans, "age=income", "income=age", "plan", "kind"), "60 of 60 rows are new"},
		{"reordered columns", modeltest.Customers(usualPlans, "plan", "income", "kind", "age"), "in another order than in the run"},
		{"no labels", modeltest.Customers(usualPlans, "age", "income", "plan"), "cannot be read in the same way"},
	} {
		write(t, filepath.Join(dir, "t.csv"), tc.table)
		var said strings.Builder
		summary, err := Train(t.Context(), modeltest.ParseOnFiles(t, dir, data, gaussianRun), Options{Out: run, StartOrResume: true, Progress: &said})
		got := warningsOf(said.String(), "resume:")
		if err != nil {
			got = err.Error()
		}
		isWarning := tc.name == "reordered columns"
		if !strings.Contains(got, tc.want) || (got == "") != (tc.want == "") || (err == nil) != (tc.want == "" || isWarning) {
			t.Fatalf("%s: %v, and said %q, want %q", tc.name, err, got, tc.want)
		}
		if err == nil && slices.ContainsFunc(summary.Evaluation.DataFindings, func(f progress.Trouble) bool { return f.Key == codeColumnOrder }) != isWarning {
			t.Errorf("%s: findings %v, want the warning among them", tc.name, summary.Evaluation.DataFindings)
		}
	}
}

// A run without a copy of its data continues with a file whose columns were moved, to the bits of an uninterrupted one.
func TestAResumedRunFindsItsColumnsByName(t *testing.T) {
	t.Parallel()
	const data = "{dataset: csv, path: t.csv, categories: [plan], standardise: true}"
	dir := t.TempDir()
	write(t, filepath.Join(dir, "t.csv"), modeltest.Customers(usualPlans, "age", "income", "plan"))
	run := trainedOn(t, dir, data, gaussianRun, Options{})
	longer := modeltest.ParseOnFiles(t, dir, data, gaussianRun, "train.steps=6", "optimizer.lr=0.01")
	copied := filepath.Join(dir, "copy")
	if err := os.CopyFS(copied, os.DirFS(run)); err != nil {
		t.Fatal(err)
	}
	want, err := Train(t.Context(), longer, Options{Out: copied, Resume: true})
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(dir, "t.csv"), modeltest.Customers(usualPlans, "plan", "income", "age"))
	got, err := Train(t.Context(), longer, Options{Out: run, Resume: true})
	if err != nil || got.Digest != want.Digest || !slices.Contains(got.Evaluation.AdviceCodes, codeColumnOrder) {
		t.Errorf("%+v, %v, want the digest %s and a warning", got, err, want.Digest)
	}
}

// unevaluated is fileExperiment without the keys of the evaluation, some of which a field refuses.
func unevaluated(t *testing.T, dir, data, more string) *experiment.Config {
	t.Helper()
	return modeltest.ParseOnFiles(t, dir, data, more, "evaluate={figures: false}")
}

// warmStart builds the model of a table that begins at a run, and returns its first weights by their names, and its warnings.
func warmStart(t *testing.T, params, table, data, more string) (*model.Model, map[string][]float32, string) {
	t.Helper()
	dir := t.TempDir()
	write(t, filepath.Join(dir, "t.csv"), table)
	m, err := model.BuildWarm(unevaluated(t, dir, data, more), model.Own{}, params)
	if err != nil {
		t.Fatal(err)
	}
	theta, _, err := model.FirstWeights(m, params)
	if err != nil {
		t.Fatal(err)
	}
	weights := map[string][]float32{}
	for _, p := range m.Network.Params() {
		if theta != nil {
			weights[p.Name], theta = theta[:p.Size()], theta[p.Size():]
		}
	}
	return m, weights, strings.Join(model.StartsElsewhere(m, params), "\n")
}

func TestAWarmStartMatchesColumnsByName(t *testing.T) {
	t.Parallel()
	const data = "{dataset: csv, path: t.csv, categories: [plan], standardise: true}"
	dir, table := t.TempDir(), modeltest.Customers(usualPlans, "age", "income", "plan")
	write(t, filepath.Join(dir, "t.csv"), table)
	run := trainedOn(t, dir, data, gaussianRun, Options{})
	params := filepath.Join(run, modelFile)
	earlier, weights, said := warmStart(t, params, table, data, gaussianRun)
	if said != "" {
		t.Errorf("the same columns: %q, want no warning", said)
	}
	// An earlier version wrote the same file without the names.
	tensors, _, err := checkpoint.ReadWeights(params)
	if err != nil {
		t.Fatal(err)
	}
	unnamed, alone := filepath.Join(run, "earlier.safetensors"), filepath.Join(dir, "alone.safetensors")
	for _, path := range []string{unnamed, alone} {
		if err := checkpoint.WriteSafetensors(path, tensors, nil); err != nil {
			t.Fatal(err)
		}
	}
	if _, _, said := warmStart(t, alone, table, data, gaussianRun); !strings.Contains(said, "matched by position") {
		t.Errorf("a file without names: %q, want a warning", said)
	}
	for _, tc := range []struct {
		name, table, want string
		from              []int // for each number of a row the earlier one whose weights it has; −1 for new ones
	}{
		{"reordered", modeltest.Customers(usualPlans, "plan", "income", "age"), "have the earlier order: age, income, plan", []int{0, 1, 2, 3, 4}},
		{"other categories", modeltest.Customers("basic gold plus", "age", "income", "plan"), "other values (new: gold; missing: pro)", []int{0, 1, 2, -1, 3}},
		{"removed", modeltest.Customers(usualPlans, "plan", "age"), "column income is missing", []int{2, 3, 4, 0}},
		{"added", modeltest.Customers(usualPlans, "age", "income=rent", "income", "plan"), "column rent is new", []int{0, -1, 1, 2, 3, 4}},
		{"renamed", modeltest.Customers(usualPlans, "age=years", "income", "plan"), "column years is in the place of age", []int{0, 1, 2, 3, 4}},
	} {
		for _, file := range []string{params, unnamed} {
			m, got, said := warmStart(t, file, tc.table, data, gaussianRun)
			if !strings.Contains(said, tc.want) {
				t.Errorf("%s: said %q, want %q", tc.name, said, tc.want)
			}
			const first = "net.0.weight"
			for k, v := range got[first] {
				if from := tc.from[k%len(tc.from)]; from >= 0 && v != weights[first][k/len(tc.from)*earlier.Data.Dim+from] {
					t.Fatalf("%s: first layer %v, want the columns %v of %v", tc.name, got[first], tc.from, weights[first])
				}
			}
			if !slices.Equal(got["net.2.weight"], weights["net.2.weight"]) {
				t.Errorf("%s: the second layer has changed", tc.name)
			}
			if age := slices.IndexFunc(m.Data.Columns, func(name string) bool { return name == "age" || name == "years" }); math.Abs(m.Constants().Data.Shift[age]-40) > 1 {
				t.Errorf("%s: shifts %v of %v, want about 40 for the age", tc.name, m.Constants().Data.Shift, m.Data.Columns)
			}
		}
	}
}

// The letters of an alphabet in another order are the same Potts model.
func TestAWarmStartMatchesLettersByName(t *testing.T) {
	t.Parallel()
	const potts = "model: {kind: pairwise}\nloss: {kind: persistent_cd}\ntempering: {chains: 8}"
	family := ""
	for i := range 30 {
		family += fmt.Sprintf(">s%d\n%s\n", i, []string{"ACG", "ACT", "CCG", "TGG", "CA-"}[i%5]+[]string{"A", "C", "G"}[i%3])
	}
	data := func(letters string) string {
		return "{dataset: fasta, path: t.csv, test_fraction: 0, alphabet: \"" + letters + "\"}"
	}
	dir := t.TempDir()
	write(t, filepath.Join(dir, "t.csv"), family)
	params := filepath.Join(trainedOn(t, dir, data("-ACGT"), potts, Options{}), modelFile)
	energies := func(letters string) (out []float64, said string) {
		m, w, said := warmStart(t, params, family, data(letters), potts)
		for i := range m.Data.N() {
			energy, x := 0.0, m.Data.Row(i)
			for a := range x {
				energy -= x[a] * float64(w["fields"][a])
				for b := a + 1; b < len(x); b++ {
					energy -= x[a] * x[b] * float64(w["couplings"][a*len(x)+b])
				}
			}
			out = append(out, energy)
		}
		return out, said
	}
	want, _ := energies("-ACGT")
	if got, said := energies("-TGCA"); !slices.Equal(got, want) || !strings.Contains(said, "the alphabet is -TGCA instead of -ACGT") {
		t.Errorf("energies %v and %q, want %v and a warning", got, said, want)
	}
}

func TestAWarmStartMatchesClassesByName(t *testing.T) {
	t.Parallel()
	const data, field = "{dataset: csv, path: t.csv, labels: kind, standardise: true}", "model: {kind: time_mlp, num_classes: 2, hidden_dim: 8, depth: 1, cond_dim: 4}\nloss: {kind: flow_matching}"
	dir, table := t.TempDir(), modeltest.Customers(usualPlans, "age", "income", "kind")
	write(t, filepath.Join(dir, "t.csv"), table)
	cold, err := model.Build(unevaluated(t, dir, data, field), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	tensors, err := checkpoint.ParamTensors(cold.Network, backend.To32(models.InitParams(cold.Network, 99)))
	if err != nil {
		t.Fatal(err)
	}
	file, err := cold.ModelFile(tensors)
	params := filepath.Join(dir, modelFile)
	if err := errors.Join(err, file.WriteWhole(params)); err != nil {
		t.Fatal(err)
	}
	_, want, _ := warmStart(t, params, table, data, field)
	_, got, said := warmStart(t, params, strings.ReplaceAll(table, "cat", "eel"), data, field) // dog was the second class, and is the first
	changed := 0
	for name, was := range want {
		if slices.Equal(got[name], was) {
			continue
		}
		changed++
		if width := len(was) / 3; !slices.Equal(got[name][:width], was[width:2*width]) || !slices.Equal(got[name][2*width:], was[2*width:]) {
			t.Errorf("%s: the rows of dog and of no label are not the earlier ones", name)
		}
	}
	if changed != 1 || !strings.Contains(said, "other classes (new: eel; missing: cat)") {
		t.Errorf("%d tensors have changed, and %q; want the embedding, and a warning", changed, said)
	}
}

// data.repeats leaves the split as it is, and repeats only what is trained on.
func TestRowsAreRepeatedAfterTheSplit(t *testing.T) {
	t.Parallel()
	const n = 50
	dir, x, repeats := t.TempDir(), make([]float64, n), make([]float64, n)
	for i := range x {
		x[i], repeats[i] = float64(i), float64(i%4)
	}
	arrays := []datasets.Array{{Name: "x", Shape: []int{n, 1}, Data: x}, {Name: "u", Shape: []int{n, 1}, Data: x}, {Name: "draws", Shape: []int{n}, Data: repeats}}
	if err := WriteArrays(filepath.Join(dir, "x.npz"), arrays); err != nil {
		t.Fatal(err)
	}
	section := datasets.Config{Dataset: "npz", Path: "x.npz", Array: "x", Context: []string{"u"}, ValidationFraction: new(0.1)}
	once, wantTest, err := datasets.Load(section, 1, dir)
	if err != nil {
		t.Fatal(err)
	}
	section.Repeats = "draws"
	train, test, err := datasets.Load(section, 1, dir)
	if err != nil || !slices.Equal(test.Rows, wantTest.Rows) {
		t.Fatalf("%v: test rows %v, want %v", err, test, wantTest.Rows)
	}
	for got, plain := range map[*datasets.Dataset]*datasets.Dataset{train: once, train.Validation: once.Validation} {
		var want []float64
		for _, v := range plain.Rows {
			want = append(want, slices.Repeat([]float64{v}, int(v)%4)...)
		}
		if !slices.Equal(got.Rows, want) || !slices.Equal(got.Context.Rows, want) {
			t.Errorf("rows %v with contexts %v, want %v", got.Rows, got.Context.Rows, want)
		}
	}
}
