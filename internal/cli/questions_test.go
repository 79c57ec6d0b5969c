package cli

import (
	"bytes"
	"cmp"
	"context"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// recipe is a column of TestEveryQuestion.
type recipe struct {
	runKind
	// refuses has the reason for each question that the finished run refuses.
	refuses map[string]query.Code
}

func (r recipe) noiseLevels() bool { return strings.Contains(r.experiment, "path: noise") }

func (r recipe) denoises() bool { return r.noiseLevels() || r.experiment == smallScales }

func (r recipe) conditional() bool { return strings.Contains(r.data, "context:") }

var plainKind = runKind{name: "plain energy", format: "csv", cells: 2, noise: 0.15, data: ", standardise: true", steps: 20,
	experiment: "model: {hidden: [8], base: gaussian}\ntempering: {rungs: 3, chains: 16}\nsampler: {steps: 2}"}

var recipeCases = []recipe{
	{plainKind, map[string]query.Code{"range": query.NoRanges, "outliers": query.NoOutlierScores, "mutants": query.NoSequences, "contacts": query.NoSequences}},
	{runKind{name: "table", format: "csv", cells: 2, noise: 0.15, experiment: smallTable, steps: 10},
		map[string]query.Code{"mutants": query.NoSequences, "contacts": query.NoSequences}},
	{runKind{name: "noise levels", format: "csv", cells: 2, noise: 0.15, steps: 20, experiment: "model: {hidden: [8]}\ntempering: {path: noise, rungs: 4, chains: 16}"},
		map[string]query.Code{"range": query.NoRanges, "odd cells": query.NoOddCells, "outliers": query.NoOutlierScores, "mutants": query.NoSequences, "contacts": query.NoSequences}},
	{runKind{name: "scale mixture", format: "npz", cells: 16, noise: 0.15, steps: 10, experiment: smallScales},
		map[string]query.Code{"range": query.NoRanges, "outliers": query.NoOutlierScores, "mutants": query.NoSequences, "contacts": query.NoSequences}},
	{runKind{name: "discrete states", format: "fasta", cells: 4, data: ", alphabet: rna, duplicates: keep, reweight: 0, split: random", experiment: smallPairwise, steps: 20},
		map[string]query.Code{"range": query.NoRanges, "outliers": query.NoOutlierScores}},
	{runKind{name: "flow", withoutChains: true, format: "csv", cells: 2, noise: 0.15, steps: 20,
		experiment: "model: {kind: field_mlp, hidden: [8]}\nloss: {kind: flow_matching}\nsampler: {kind: flow}"},
		map[string]query.Code{"given": query.NoDensity, "range": query.NoDensity, "outliers": query.NoOutlierScores,
			"odd cells": query.NoEnergy, "fill": query.NoDensity, "mutants": query.NoSequences, "contacts": query.NoSequences}},
	{runKind{name: "equilibrium matching", withoutChains: true, format: "csv", cells: 2, noise: 0.15, steps: 20,
		experiment: "model: {kind: field_mlp, hidden: [8]}\nloss: {kind: equilibrium_matching}\nsampler: {kind: flow}"},
		map[string]query.Code{"given": query.NoDensity, "range": query.NoDensity, "energy": query.NoEnergy, "log_prob": query.NoLogZ, "outliers": query.NoOutlierScores,
			"odd cells": query.NoEnergy, "fill": query.NoDensity, "mutants": query.NoSequences, "contacts": query.NoSequences}},
	{runKind{name: "conditional", format: "csv", cells: 3, noise: 0.15, data: ", context: [c2]", steps: 10, experiment: "model: {hidden: [8]}"},
		conditionalRefusals(nil)},
	{runKind{name: "conditional flow", withoutChains: true, format: "csv", cells: 3, noise: 0.15, data: ", context: [c2]", steps: 20,
		experiment: "model: {kind: field_mlp, hidden: [8]}\nloss: {kind: flow_matching}\nsampler: {kind: flow, steps: 4}"},
		conditionalRefusals(map[string]query.Code{"ladders of contexts": query.InvalidOption})},
}

// conditionalRefusals returns what every conditional model refuses, and some more.
func conditionalRefusals(more map[string]query.Code) map[string]query.Code {
	refuses := map[string]query.Code{"sample": query.NeedsContext, "noise": query.NeedsContext, "quick": query.NeedsContext, "energy": query.NeedsContext, "log_prob": query.NeedsContext,
		"given": query.IsConditional, "range": query.IsConditional, "outliers": query.IsConditional, "odd cells": query.IsConditional, "fill": query.IsConditional,
		"mutants": query.NoSequences, "contacts": query.NoSequences}
	maps.Copy(refuses, more)
	return refuses
}

// questioned is a run with the rows that it is asked about, of which the last lacks its second cell.
type questioned struct {
	dir, rowsFile, contextsFile string
	startsFile                  string      // with the complete rows
	contexts                    [][]float64 // one for each row
	rows                        [][]float64
	first                       string // the first cell of the last row, as text
	unscored                    int    // 1 if the last row may have no energy, since its missing value needs a ladder
}

func newQuestioned(t *testing.T, r *featureRun) *questioned {
	q := &questioned{dir: r.dir, rowsFile: filepath.Join(t.TempDir(), "x.npz"), rows: [][]float64{{0, 0.1}, {1, 0}, {1, math.NaN()}}, first: "1"}
	if r.format == "fasta" {
		a, c, missing := []float64{0, 1, 0, 0, 0}, []float64{0, 0, 1, 0, 0}, slices.Repeat([]float64{math.NaN()}, 5) // of the letters -ACGU
		q.rows, q.first = [][]float64{slices.Concat(a, a, a, a), slices.Concat(c, a, c, c), slices.Concat(c, missing, c, c)}, "C"
	}
	for i, row := range q.rows {
		if r.format == "npz" { // the other pixels are like the first
			q.rows[i] = append(row, slices.Repeat(row[:1], r.cells-len(row))...)
		}
	}
	must(t, runs.WriteArrays(q.rowsFile, []datasets.Array{{Name: "x", Shape: []int{len(q.rows), len(q.rows[0])}, Data: slices.Concat(q.rows...)}}))
	q.startsFile = filepath.Join(t.TempDir(), "starts.npz")
	must(t, runs.WriteArrays(q.startsFile, []datasets.Array{{Name: "x", Shape: []int{2, len(q.rows[0])}, Data: slices.Concat(q.rows[:2]...)}}))
	q.contexts, q.contextsFile = [][]float64{{0}, {1}, {0.5}}, filepath.Join(t.TempDir(), "contexts.npz")
	must(t, runs.WriteArrays(q.contextsFile, []datasets.Array{{Name: "x", Shape: []int{len(q.contexts), 1}, Data: slices.Concat(q.contexts...)}}))
	return q
}

// inContexts returns the model's distributions for the contexts.
func (q *questioned) inContexts(m *kelvin.Model, scans int) *kelvin.Conditional {
	return m.Given(q.contexts, kelvin.ConditionalOptions{Seed: 7, Scans: scans})
}

// given returns a row in which only the first cell is known.
func (q *questioned) given() []float64 {
	last := q.rows[len(q.rows)-1]
	row := slices.Repeat([]float64{math.NaN()}, len(last))
	copy(row, last[:slices.IndexFunc(last, math.IsNaN)])
	return row
}

// question is a row of TestEveryQuestion.
type question struct {
	name string
	// command has ROWS, STARTS and CONTEXTS for their files and FIRST for the given value. result names an array or a column of its file, or a key
	// of its JSON.
	command, result string
	library         func(context.Context, *kelvin.Model, *questioned) ([]float64, error)
	python          string  // an expression in run, x and contexts
	tolerance       float64 // relative, for numbers that the command rounds
}

func sampled(s *kelvin.Samples, err error) ([]float64, error) {
	if err != nil {
		return nil, err
	}
	return slices.Concat(s.Rows...), nil
}

func numbersOf[T any](items []T, number func(T) float64) (numbers []float64) {
	for _, item := range items {
		numbers = append(numbers, number(item))
	}
	return numbers
}

// resultOf returns some numbers of an answer, unless there is an error.
func resultOf[T any](numbers func(T) []float64) func(T, error) ([]float64, error) {
	return func(answer T, err error) ([]float64, error) {
		if err != nil {
			return nil, err
		}
		return numbers(answer), nil
	}
}

// contextQuestions are refused by all models that are not conditional.
var contextQuestions = []question{
	{name: "sample in contexts", command: "sample --contexts CONTEXTS --samples 4 --seed 7", result: "x", python: "run.sample(4, context=contexts, seed=7)",
		library: func(ctx context.Context, m *kelvin.Model, q *questioned) ([]float64, error) {
			return resultOf(func(s *kelvin.ConditionalSamples) []float64 { return slices.Concat(slices.Concat(s.Rows...)...) })(q.inContexts(m, 0).Sample(ctx, 4))
		}},
	{name: "energy in contexts", command: "energies ROWS --contexts CONTEXTS", result: "energy", python: "run.energy(x, context=contexts)",
		library: func(ctx context.Context, m *kelvin.Model, q *questioned) ([]float64, error) {
			return q.inContexts(m, 0).Energy(ctx, q.rows)
		}},
	{name: "log_prob in contexts", command: "energies ROWS --contexts CONTEXTS --log-prob --seed 7", result: "log_prob", python: "run.log_prob(x, context=contexts, seed=7)",
		library: func(ctx context.Context, m *kelvin.Model, q *questioned) ([]float64, error) {
			return resultOf(func(p *kelvin.ConditionalLogProb) []float64 { return p.LogProb })(q.inContexts(m, 0).LogProb(ctx, q.rows))
		}},
	{name: "log Z of contexts", command: "energies ROWS --contexts CONTEXTS --log-prob --seed 7", result: "log_z", python: "run.log_prob(x, context=contexts, seed=7).log_z",
		library: func(ctx context.Context, m *kelvin.Model, q *questioned) ([]float64, error) {
			return resultOf(func(p *kelvin.ConditionalLogProb) []float64 { return p.LogZ })(q.inContexts(m, 0).LogProb(ctx, q.rows))
		}},
	{name: "quantiles of contexts", command: "predict CONTEXTS --quantiles 0.1,0.9 --seed 7", result: "quantiles", python: "run.predict(contexts, [0.1, 0.9], seed=7).quantiles",
		library: func(ctx context.Context, m *kelvin.Model, q *questioned) ([]float64, error) {
			return resultOf(func(p *kelvin.Prediction) []float64 { return slices.Concat(slices.Concat(p.Quantiles...)...) })(q.inContexts(m, 0).Predict(ctx, 0.1, 0.9))
		}},
	{name: "ladders of contexts", command: "predict CONTEXTS --scans 12 --seed 7", result: "mode", python: "run.predict(contexts, scans=12, seed=7).mode",
		library: func(ctx context.Context, m *kelvin.Model, q *questioned) ([]float64, error) {
			return resultOf(func(p *kelvin.Prediction) []float64 { return slices.Concat(p.Mode...) })(q.inContexts(m, 12).Predict(ctx))
		}},
}

var questions = []question{
	{name: "sample", command: "sample --samples 16 --seed 7", result: "x", python: "run.sample(16, seed=7)",
		library: func(ctx context.Context, m *kelvin.Model, _ *questioned) ([]float64, error) {
			return sampled(m.Sample(ctx, 16, kelvin.WithSeed(7)))
		}},
	{name: "quick", command: "sample --samples 16 --seed 7 --quick", result: "x", python: "run.sample(16, seed=7, quick=True)",
		library: func(ctx context.Context, m *kelvin.Model, _ *questioned) ([]float64, error) {
			return sampled(m.Sample(ctx, 16, kelvin.WithSeed(7), kelvin.WithQuick()))
		}},
	{name: "noise", command: "sample --samples 2 --seed 7 --starts STARTS --set sampler.reverse=true", result: "x",
		python: "run.sample(2, seed=7, starts=x[:2], sampler={'reverse': True})",
		library: func(ctx context.Context, m *kelvin.Model, q *questioned) ([]float64, error) {
			return sampled(m.Sample(ctx, 2, kelvin.WithSeed(7), kelvin.WithStarts(q.rows[:2]), kelvin.WithSet("sampler.reverse=true")))
		}},
	{name: "given", command: "sample --samples 16 --seed 7 --given 1=FIRST", result: "x", python: "run.sample(16, seed=7, given={0: 'FIRST'})",
		library: func(ctx context.Context, m *kelvin.Model, q *questioned) ([]float64, error) {
			return sampled(m.Density().Sample(ctx, q.given(), 16, kelvin.WithSeed(7)))
		}},
	{name: "range", command: "sample --samples 16 --seed 7 --given 1=0.5..", result: "x", python: "run.sample(16, seed=7, given={0: (0.5, None)})",
		library: func(ctx context.Context, m *kelvin.Model, _ *questioned) ([]float64, error) {
			return sampled(m.Sample(ctx, 16, kelvin.WithSeed(7), kelvin.WithRange(0, 0.5, math.Inf(1))))
		}},
	{name: "energy", command: "energies ROWS", result: "energy", python: "run.energy(x)",
		library: func(ctx context.Context, m *kelvin.Model, q *questioned) ([]float64, error) {
			return m.Energy(ctx, q.rows)
		}},
	{name: "log_prob", command: "energies ROWS --log-prob", result: "log_prob", python: "run.log_prob(x)",
		library: func(ctx context.Context, m *kelvin.Model, q *questioned) ([]float64, error) {
			return m.LogProb(ctx, q.rows)
		}},
	{name: "outliers", command: "energies ROWS --outliers", result: "outlier_score", python: "run.outlier_score(x)",
		library: func(ctx context.Context, m *kelvin.Model, q *questioned) ([]float64, error) {
			return m.OutlierScores(ctx, q.rows)
		}},
	{name: "odd cells", command: "energies ROWS --odd-cells", result: "odd_score", python: "run.odd_cells(x)['score']",
		library: func(ctx context.Context, m *kelvin.Model, q *questioned) ([]float64, error) {
			cells, err := m.Density().OddCells(ctx, q.rows)
			return numbersOf(cells, func(c kelvin.OddCell) float64 { return c.Score }), err
		}},
	{name: "fill", command: "fill ROWS --seed 7 --scans 20", result: "x", python: "run.fill(x, seed=7, scans=20).x",
		library: func(ctx context.Context, m *kelvin.Model, q *questioned) ([]float64, error) {
			filled, err := m.Density().Fill(ctx, q.rows, kelvin.FillOptions{Seed: 7, Scans: 20})
			if err != nil {
				return nil, err
			}
			return slices.Concat(filled.Rows...), nil
		}},
	{name: "mutants", command: "mutants", result: "score", python: "run.mutants().score", tolerance: 1e-6,
		library: func(ctx context.Context, m *kelvin.Model, _ *questioned) ([]float64, error) {
			scores, err := m.Mutants(ctx, nil, kelvin.MutantOptions{})
			if err != nil {
				return nil, err
			}
			return numbersOf(scores.Mutants, func(m kelvin.Mutant) float64 { return m.Score }), nil
		}},
	{name: "contacts", command: "contacts --separation 1", result: "score", python: "run.contacts(separation=1).score", tolerance: 1e-5,
		library: func(ctx context.Context, m *kelvin.Model, _ *questioned) ([]float64, error) {
			scores, err := m.Contacts(ctx, kelvin.ContactOptions{Separation: 1})
			if err != nil {
				return nil, err
			}
			return numbersOf(scores.Pairs, func(c kelvin.Contact) float64 { return c.Score }), nil
		}},
	{name: "evaluate", command: "evaluate --set evaluate.samples=64", result: "mmd2", python: "run.evaluate(samples=64)['mmd2'] or np.nan",
		library: func(ctx context.Context, m *kelvin.Model, _ *questioned) ([]float64, error) {
			ev, err := m.Evaluate(ctx, kelvin.EvaluateOptions{Set: []string{"evaluate.samples=64"}})
			if err != nil {
				return nil, err
			}
			return []float64{*cmp.Or(ev.MMD2, new(math.NaN()))}, nil
		}},
}

// reply is a cell of the table: numbers, or a refusal.
type reply struct {
	numbers      []float64
	reason, text string
}

// byCommand asks the command line. The text of a refusal is its template.
func (q *questioned) byCommand(t *testing.T, asked question) reply {
	args := append(strings.Fields(asked.command), "--run", q.dir, "--errors", "json")
	for i := range args {
		args[i] = strings.NewReplacer("ROWS", q.rowsFile, "STARTS", q.startsFile, "CONTEXTS", q.contextsFile, "FIRST", q.first).Replace(args[i])
	}
	out := filepath.Join(t.TempDir(), "out.npz")
	switch args[0] {
	case "evaluate":
		args = append(args, "-o", "json")
	case "mutants", "contacts":
		out = filepath.Join(t.TempDir(), "out.csv")
		fallthrough
	default:
		args = append(args, "--out", out)
	}
	stdout, stderr, code := execute(t.Context(), args...)
	if code != 0 {
		var refused failure
		lines := strings.Split(strings.TrimSpace(stderr), "\n")
		must(t, json.Unmarshal([]byte(lines[len(lines)-1]), &refused))
		return reply{reason: string(refused.Reason), text: cmp.Or(refused.Template, refused.Text)}
	}
	if args[0] == "evaluate" {
		var ev evaluate.Evaluation
		must(t, json.Unmarshal([]byte(stdout), &ev))
		return reply{numbers: []float64{*cmp.Or(ev.Number(asked.result).Value, new(math.NaN()))}}
	}
	return reply{numbers: resultIn(t, out, asked.result)}
}

// resultIn returns an array of an npz file, or a column of a CSV file.
func resultIn(t *testing.T, path, name string) []float64 {
	if console.FormatOf(path) == "csv" {
		text, err := os.ReadFile(path)
		must(t, err)
		records, err := csv.NewReader(bytes.NewReader(text)).ReadAll()
		must(t, err)
		return numbersOf(records[1:], func(record []string) float64 { return parsed(t, record[slices.Index(records[0], name)]) })
	}
	arrays, err := datasets.ReadNPZ(path)
	must(t, err)
	data := arrays[slices.IndexFunc(arrays, func(a datasets.Array) bool { return a.Name == name })].Data
	if single, is := data.([]float32); is {
		return backend.To64(single)
	}
	return data.([]float64)
}

func parsed(t *testing.T, text string) float64 {
	v, err := strconv.ParseFloat(text, 64)
	must(t, err)
	return v
}

func (q *questioned) byLibrary(t *testing.T, m *kelvin.Model, asked question) reply {
	numbers, err := asked.library(t.Context(), m, q)
	if refusal, is := errors.AsType[*kelvin.RefusalError](err); is {
		if errors.Is(err, kelvin.ErrNoLogZ) != (refusal.Reason == string(query.NoLogZ)) {
			t.Errorf("%s: ErrNoLogZ does not follow the reason %s", asked.name, refusal.Reason)
		}
		return reply{reason: refusal.Reason, text: strings.TrimPrefix(err.Error(), "kelvin: ")}
	} else if err != nil {
		return reply{text: err.Error()}
	}
	return reply{numbers: numbers}
}

// byPython asks all questions in one process of the interpreter in KELVIN_TEST_PYTHON; nil if that is not set.
func (q *questioned) byPython(t *testing.T, asked []question) (replies []reply) {
	python := os.Getenv("KELVIN_TEST_PYTHON")
	if python == "" {
		return nil
	}
	testinputs.Files(t, "python/kelvin", "examples/python", "internal/cli/testdata/questions.py")
	program, err := exec.LookPath("coordinator") // this test's own binary, see TestMain
	must(t, err)
	cmd := exec.CommandContext(t.Context(), python, "-B", "testdata/questions.py", q.dir, q.rowsFile, q.contextsFile)
	for _, one := range asked {
		cmd.Args = append(cmd.Args, strings.ReplaceAll(one.python, "FIRST", q.first))
	}
	cmd.Env, cmd.Stderr = append(os.Environ(), "PYTHONPATH=../../python", "KELVIN_PROGRAM="+program), t.Output()
	out, err := cmd.Output()
	must(t, err)
	for line := range bytes.Lines(out) {
		var said struct {
			Numbers      []string
			Reason, Text string
		}
		must(t, json.Unmarshal(line, &said))
		replies = append(replies, reply{numbersOf(said.Numbers, func(text string) float64 { return parsed(t, text) }), said.Reason, said.Text})
	}
	return replies
}

var templateOption = regexp.MustCompile(`\\\{[a-z-]+\\\}`)

// agrees reports whether a reply is that of the command line: equal numbers, or the same line apart from the spelling of options.
func (r reply) agrees(command reply, tolerance float64) bool {
	if command.text != "" {
		line := regexp.MustCompile("^" + templateOption.ReplaceAllString(regexp.QuoteMeta(command.text), ".+") + "$")
		return r.reason == command.reason && line.MatchString(r.text)
	}
	return r.text == "" && slices.EqualFunc(r.numbers, command.numbers, func(a, b float64) bool {
		return a == b || math.IsNaN(a) && math.IsNaN(b) || math.Abs(a-b) <= tolerance*math.Abs(b)
	})
}

// askAll compares the front ends. refuses has the reason of each question that must be refused.
func (q *questioned) askAll(t *testing.T, asked []question, refuses func(name string) query.Code) {
	m, err := kelvin.Open(t.Context(), q.dir, kelvin.Options{})
	must(t, err)
	defer m.Close()
	python := q.byPython(t, asked)
	for i, one := range asked {
		command := q.byCommand(t, one)
		switch want := refuses(one.name); {
		case command.reason != string(want) || strings.Contains(command.text, "\n") || (want == "") != (command.text == ""):
			t.Errorf("%s: the command has the reason %q, want %q in one line: %s", one.name, command.reason, want, command.text)
		case want == "" && one.name != "evaluate" && (len(command.numbers) < 2 || slices.ContainsFunc(command.numbers[:len(command.numbers)-q.unscored], math.IsNaN)):
			t.Errorf("%s: the command gives %v, want numbers", one.name, command.numbers)
		}
		if got := q.byLibrary(t, m, one); !got.agrees(command, one.tolerance) {
			t.Errorf("%s: Go gives\n%+v\nand the command\n%+v", one.name, got, command)
		}
		if python != nil && !python[i].agrees(command, 0) {
			t.Errorf("%s: Python gives\n%+v\nand the command\n%+v", one.name, python[i], command)
		}
	}
}

// interruptAfter resumes a finished run with some settings, and interrupts it at its first record after a step.
func (r *featureRun) interruptAfter(t *testing.T, step int, fromCut *int, sets ...string) {
	cfg, err := recipes.Load(filepath.Join(r.dir, model.ExperimentFile), sets)
	must(t, err)
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	_, err = runs.Train(ctx, cfg, runs.Options{Out: r.dir, Resume: true, FromCut: fromCut, Each: func(rec runlog.Record) {
		if rec.Step > step {
			interrupt()
		}
	}})
	if !errors.Is(err, runs.ErrInterrupted) {
		t.Fatalf("%v, want an interrupt", err)
	}
}

// TestEveryQuestion asks each question of each recipe through the command line, Go and, with KELVIN_TEST_PYTHON, Python: after a training,
// and after it was continued and interrupted. `make python-program` and .ci/run set that variable.
func TestEveryQuestion(t *testing.T) {
	testlength.Heavy(t)
	logProb := slices.DeleteFunc(slices.Clone(questions), func(q question) bool { return q.name != "log_prob" })
	for _, kind := range recipeCases {
		t.Run(kind.name, func(t *testing.T) {
			r := &featureRun{runKind: kind.runKind, inputs: t.TempDir(), dir: filepath.Join(t.TempDir(), "run")}
			r.train(t)
			q := newQuestioned(t, r)
			if kind.noiseLevels() || kind.conditional() || kind.withoutChains {
				q.unscored = 1
			}
			finished := func(name string) query.Code {
				if strings.HasSuffix(name, " contexts") && !kind.conditional() {
					return query.NoContext
				}
				if name == "quick" && !kind.denoises() && !kind.conditional() {
					return query.InvalidOption
				}
				if name == "noise" && !kind.withoutChains && !kind.conditional() {
					return query.InvalidOption
				}
				return kind.refuses[name]
			}
			t.Run("finished", func(t *testing.T) { q.askAll(t, slices.Concat(questions, contextQuestions), finished) })

			r.interruptAfter(t, r.steps, nil, fmt.Sprintf("train.steps=%d", 100*r.steps))
			t.Run("interrupted", func(t *testing.T) {
				if kind.conditional() { // log Z(x) is measured when it is needed
					q.askAll(t, contextQuestions, finished)
					return
				}
				q.askAll(t, questions, func(name string) query.Code {
					if name == "log_prob" && !kind.withoutChains { // A flow needs no log Z.
						return query.NoLogZ
					}
					return finished(name)
				})
			})

			succeeds(t, "evaluate", "--run", r.dir, "--save")
			t.Run("evaluated again", func(t *testing.T) { q.askAll(t, logProb, finished) })
		})
	}
}
