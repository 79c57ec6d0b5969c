package model_test

import (
	"bytes"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// The rows of these tests are normal, in two dimensions.
const rowsMean, rowsStd = 1000, 50

// onRowsFarFromZero returns an experiment with a replay buffer of 64 columns on two rungs, of which a scan moves 4.
func onRowsFarFromZero(t *testing.T, data, section string) string {
	text, stream := "a,b\n", rng.New(1, rng.Dataset, 0, 0)
	for range 200 {
		text += fmt.Sprintf("%.4f,%.4f\n", rowsMean+rowsStd*stream.Normal(), rowsMean+rowsStd*stream.Normal())
	}
	path := filepath.Join(t.TempDir(), "rows.csv")
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("data: {dataset: csv, path: %q, %s}\nmodel: {kind: mlp, hidden: [4], %s}\nsampler: {kind: mala, steps: 1}\n"+
		"tempering: {rungs: 2, chains: 4}\nbuffer: {size: 64}\ntrain: {steps: 2, batch: 4}\nbackend: go", path, data, section)
}

// exportFirstBuffer returns the file of a model's buffer before the first step, its arrays as an import reads them, and the model's facts.
func exportFirstBuffer(t *testing.T, m *model.Model) (path string, arrays []datasets.Array, facts *model.Facts) {
	t.Helper()
	_, learner := modeltest.Start(t, m)
	cut, err := learner.Cut()
	if err != nil {
		t.Fatal(err)
	}
	buffer, err := cuts.ReadBuffer(&cut)
	if err != nil {
		t.Fatal(err)
	}
	if facts, err = model.ReadFacts(&cut); err != nil {
		t.Fatal(err)
	}
	path = writeArrays(t, model.BufferArrays(buffer, facts))
	if arrays, err = datasets.ReadNPZ(path); err != nil {
		t.Fatal(err)
	}
	if err := buffer.SetArrays(&cut, arrays); err != nil {
		t.Fatal(err)
	}
	return path, arrays, facts
}

func writeArrays(t *testing.T, arrays []datasets.Array) string {
	t.Helper()
	var file bytes.Buffer
	path := filepath.Join(t.TempDir(), "buffer.npz")
	if err := datasets.WriteNPZ(&file, arrays); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, file.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}

func valuesOf(arrays []datasets.Array, name string) []float64 {
	if i := slices.IndexFunc(arrays, func(a datasets.Array) bool { return a.Name == name }); i >= 0 {
		return arrays[i].Data.([]float64)
	}
	return nil
}

// targetPoints reads the target rung in the units of the data, as the help of `buffer export` says.
func targetPoints(arrays []datasets.Array) []float64 {
	if x := valuesOf(arrays, "x"); x != nil {
		return x
	}
	return datasets.Affine{Shift: valuesOf(arrays, "data_shift"), Scale: valuesOf(arrays, "data_scale")}.Raw(valuesOf(arrays, "rung1"))
}

func warningsIn(notes []runlog.Note) (text string) {
	for _, note := range notes {
		if note.Warning {
			text += note.Text + "\n"
		}
	}
	return text
}

func TestABufferKeepsItsPointsInOtherCoordinates(t *testing.T) {
	experiments := []string{
		onRowsFarFromZero(t, "standardise: true", "base: gaussian"),
		onRowsFarFromZero(t, "standardise: false, divide: 100", "base: gaussian"),
		onRowsFarFromZero(t, "standardise: true", "base: mixture, transform: auto"),
	}
	for i, text := range experiments {
		path, arrays, facts := exportFirstBuffer(t, modeltest.Build(t, text))
		points := targetPoints(arrays)
		if mean := floats.Sum(points) / float64(len(points)); !(math.Abs(mean-rowsMean) < rowsStd) {
			t.Errorf("experiment %d: the target rung has the mean %g in the units of the data, want about %d", i, mean, rowsMean)
		}
		if same, notes, err := model.ConvertBuffer(arrays, facts); err != nil || notes != nil || !slices.Equal(valuesOf(same, "rung1"), valuesOf(arrays, "rung1")) {
			t.Errorf("experiment %d: its own buffer is changed, with the notes %v and the error %v", i, notes, err)
		}
		next := modeltest.Build(t, experiments[(i+1)%len(experiments)], "buffer.file="+path)
		_, started, _ := exportFirstBuffer(t, next)
		kept := 0
		for at, v := range targetPoints(started) {
			const rounding = 1e-3 // of float32 at 1,000, and of the file's digits
			if math.Abs(v-points[at]) < rounding {
				kept++
			}
		}
		if moved := 2 * next.Config.Tempering.Chains * next.Config.Tempering.Scans; kept < len(points)-moved || warningsIn(model.NetworkNotes(next)) != "" {
			t.Errorf("experiment %d: the next one starts at %d of its %d numbers, want all but %d; notes %v", i, kept, len(points), moved, model.NetworkNotes(next))
		}
	}
}

func TestOwnRowsAreConvertedOrWarnedOf(t *testing.T) {
	text := onRowsFarFromZero(t, "standardise: true", "base: gaussian")
	_, exported, facts := exportFirstBuffer(t, modeltest.Build(t, text))
	array := func(name string, values ...float64) datasets.Array {
		return datasets.Array{Name: name, Shape: []int{len(values)}, Data: values}
	}
	rows := datasets.Array{Name: "rung0", Shape: []int{1, 2}, Data: []float64{rowsMean, rowsMean}}
	for _, tc := range []struct {
		name   string
		arrays []datasets.Array
		want   string // in a warning or the error
	}{
		{"in the units of the data", []datasets.Array{rows, array("data_shift", 0), array("data_scale", 1)}, ""},
		{"without units", []datasets.Array{rows}, "does not say its units"},
		{"with the units of an export", []datasets.Array{rows, array("data_shift", valuesOf(exported, "data_shift")...), array("data_scale", valuesOf(exported, "data_scale")...)}, "standard deviations from the training rows"},
		{"with half of the units", []datasets.Array{rows, array("data_shift", 0)}, "want both or neither"},
		{"with a scale of 0", []datasets.Array{rows, array("data_shift", 0), array("data_scale", 0)}, `"data_scale": has a 0`},
		{"with a damaged transform", []datasets.Array{rows, array("data_transform", '{')}, `"data_transform"`},
		{"of another dimension", []datasets.Array{{Name: "rung0", Shape: []int{1, 1}, Data: []float64{0}}}, "want [columns 2]"},
	} {
		_, notes, err := model.ConvertBuffer(tc.arrays, facts)
		said := warningsIn(notes)
		if err != nil {
			said = err.Error()
		}
		if (said == "") != (tc.want == "") || !strings.Contains(said, tc.want) {
			t.Errorf("%s: %q, want %q", tc.name, said, tc.want)
		}
	}
	for name, want := range map[string]string{"x": `buffer.file: array "rung0": missing`, "rung1": "buffer.file: rung 0: missing"} {
		rows.Name = name
		cfg := modeltest.Parse(t, backend.Go, text, "buffer.file="+writeArrays(t, []datasets.Array{rows}))
		if _, err := model.Build(cfg, nil, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("a file with %s: error %v, want %q", name, err, want)
		}
	}
}
