package runs

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

const pairsData = "{dataset: csv, path: t.csv, standardise: true}"

func writeLines(t *testing.T, dir string, lines ...[]string) {
	t.Helper()
	write(t, filepath.Join(dir, "t.csv"), strings.Join(slices.Concat(lines...), ""))
}

// isWithheld reports whether an evaluation has a warning in place of its test figures, and still a log Z.
func isWithheld(ev *evaluate.Evaluation) bool {
	return ev.Withheld != "" && ev.NLL == nil && ev.Gap == nil && ev.MMD2 == nil && evaluate.HasLogZ(ev) && slices.Contains(ev.AdviceCodes, model.CodeLeakage)
}

func TestAWarmStartIsNotTestedOnEarlierTrainingRows(t *testing.T) {
	t.Parallel()
	dir, lines := t.TempDir(), modeltest.NormalLines(1, 100, 2)
	writeLines(t, dir, lines)
	first := trainedOn(t, dir, pairsData, gaussianRun, Options{KeepData: true})
	earlier, params := opened(t, first, OpenOptions{}).Parts.Data, filepath.Join(first, modelFile)
	writeLines(t, dir, modeltest.NormalLines(2, 10, 2), lines)
	train := func(name string, o Options, sets ...string) *Summary {
		o.Out = filepath.Join(dir, name)
		summary, err := Train(t.Context(), modeltest.ParseOnFiles(t, dir, pairsData, gaussianRun, sets...), o)
		if err != nil {
			t.Fatal(err)
		}
		return summary
	}
	warm := train("warm", Options{Params: params})
	if two := train("two", Options{Params: params, Replicas: 2, Spawn: SpawnGoroutine}); two.Evaluation.TestRows != warm.Evaluation.TestRows {
		t.Errorf("%d test rows on replicas, want %d", two.Evaluation.TestRows, warm.Evaluation.TestRows)
	}
	if resumed := train("warm", Options{Resume: true}, "train.steps=6"); resumed.Evaluation.NLL == nil {
		t.Errorf("no test NLL: %s", resumed.Evaluation.Withheld)
	}
	test := opened(t, warm.Dir, OpenOptions{}).Parts.Test
	for i := range test.N() {
		for k := range earlier.N() {
			if slices.Equal(test.Row(i), earlier.Row(k)) { // The warm start keeps the scaling.
				t.Errorf("test row %d is the earlier training row %d", i, k)
			}
		}
	}
	if test.N() < 20 || !slices.Equal(test.Scale, earlier.Scale) {
		t.Errorf("%d test rows with the scales %v, want about 22 with %v", test.N(), test.Scale, earlier.Scale)
	}

	tensors, _, err := checkpoint.ReadWeights(params)
	unknown := filepath.Join(dir, "unknown.safetensors")
	if err != nil || checkpoint.WriteSafetensors(unknown, tensors, nil) != nil {
		t.Fatal(err)
	}
	blind := train("blind", Options{Params: unknown})
	next := train("next", Options{Params: filepath.Join(blind.Dir, modelFile)})
	if !isWithheld(blind.Evaluation) || !isWithheld(next.Evaluation) {
		t.Errorf("after unknown rows: %+v, and then %+v, want no test figures", blind.Evaluation, next.Evaluation)
	}
	if ev, err := opened(t, blind.Dir, OpenOptions{Params: params}).Evaluate(t.Context()); err != nil || !strings.Contains(ev.Withheld, "were trained on test rows") {
		t.Errorf("with the weights of another run: %v, %+v, want no test figures", err, ev)
	}
}

func TestAChangedFileGivesNoTestFiguresAndErasesNone(t *testing.T) {
	t.Parallel()
	dir, lines := t.TempDir(), modeltest.NormalLines(1, 100, 2)
	writeLines(t, dir, lines)
	run := trainedOn(t, dir, pairsData, gaussianRun, Options{})
	path := filepath.Join(run, "evaluation.json")
	was, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	writeLines(t, dir, lines[50:], lines[:50])
	r := opened(t, run, OpenOptions{})
	if ev, err := r.Evaluate(t.Context()); err != nil || !isWithheld(ev) {
		t.Errorf("%v, %+v, want no test figures", err, ev)
	}
	_, err = r.Finish(t.Context())
	if now, _ := os.ReadFile(path); err == nil || !strings.Contains(err.Error(), "keeps its evaluation") || !slices.Equal(now, was) {
		t.Errorf("%v, want a refusal that keeps the evaluation", err)
	}
}
