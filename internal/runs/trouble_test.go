package runs

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/internal/training/display"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// If the learning rate is so large, and does not follow the chains, that all units of the network saturate, the energy becomes constant. The run reports this at once, and delivers
// no model. If that is accepted, it ends with a report, and repeats it there, in its evaluation and in every later record.
func TestCollapseIsSaid(t *testing.T) {
	testlength.Slow(t)
	dir := filepath.Join(t.TempDir(), "run")
	var said bytes.Buffer
	o := options(dir)
	o.Progress, o.Show = &said, display.ProgressOptions{Quiet: true}
	sets := []string{"model.activation=relu", "optimizer.lr=1000", "optimizer.min_drift_ess=0", "train.steps=250", "train.log_every=10", "train.frames=0", "data.test_samples=200"}
	_, err := Train(t.Context(), parse(t, backend.Go, small, sets...), o)
	if !errors.As(err, new(*progress.DivergedError)) || !strings.Contains(err.Error(), "accept: collapsed") {
		t.Fatalf("%v, want a refusal that names its key", err)
	}
	o.Resume = true
	if _, err = Train(t.Context(), parse(t, backend.Go, small, sets...), o); !errors.As(err, new(*progress.DivergedError)) {
		t.Fatalf("resumed: %v, want the same refusal", err)
	}
	s, err := Train(t.Context(), parse(t, backend.Go, small, append(sets, "accept=collapsed")...), o)
	if err != nil {
		t.Fatal(err)
	}
	ev := s.Evaluation
	if len(ev.Troubles) != 1 || ev.Troubles[0].Key != "collapsed" || len(ev.Advice) == 0 {
		t.Fatalf("troubles %+v, advice %q", ev.Troubles, ev.Advice)
	}
	if got := said.String(); strings.Count(got, "the model has collapsed") != 1 {
		t.Errorf("said:\n%s", got)
	}
	report, err := os.ReadFile(filepath.Join(dir, "report.html"))
	if err != nil || !strings.Contains(string(report), "The model has collapsed") {
		t.Errorf("report of %d bytes, %v", len(report), err)
	}
	records, err := runlog.ReadMetrics(dir)
	if err != nil {
		t.Fatal(err)
	}
	if x, ok := records[len(records)-1].Number("collapsed"); !ok || x != 1 {
		t.Errorf("the last record has collapsed = %g, %t", x, ok)
	}
}

// The first step waits for XLA's compiler, and says so if that takes a while.
func TestCompilingIsSaid(t *testing.T) {
	testutil.Backend(t, backend.CPU)
	said, say := io.Pipe()
	found := make(chan struct{})
	go func() {
		for lines := bufio.NewScanner(said); lines.Scan(); {
			if strings.Contains(lines.Text(), "compiling, only the first time for a model of this shape") {
				close(found)
			}
		}
	}()
	defer say.Close()
	o := options(filepath.Join(t.TempDir(), "run"))
	o.Progress, o.quietly = say, time.Nanosecond
	o.afterStep = func(step int) {
		if step == 1 {
			select {
			case <-found:
			case <-time.After(time.Minute):
				t.Error("not a word of the compiler")
			}
		}
	}
	if _, err := Train(t.Context(), parse(t, backend.CPU, small, "train.steps=1", "train.frames=0", "evaluate.measure=0"), o); err != nil {
		t.Fatal(err)
	}
}

// twoClouds writes a table of two clouds around (−2, 0) and (2, 0), with their labels.
func twoClouds(t *testing.T) string {
	t.Helper()
	var text strings.Builder
	text.WriteString("x,y,label\n")
	s := rng.New(1, rng.Dataset, 0, 0)
	for i := range 1000 {
		fmt.Fprintf(&text, "%.4f,%.4f,%d\n", 2*float64(2*(i%2)-1)+0.3*s.Normal(), 0.3*s.Normal(), i%2)
	}
	path := filepath.Join(t.TempDir(), "clouds.csv")
	if err := os.WriteFile(path, []byte(text.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// Optimal transport between all noise and all rows would give each label only the half of the noise near its cloud, but samples of a label
// start from all noise.
func TestLabelsKeepTheirClouds(t *testing.T) {
	const text = `
data: {dataset: csv, labels: label, path: clouds.csv}
model: {kind: time_mlp, hidden_dim: 32, depth: 2, time_frequencies: 8, num_classes: 2}
loss: {kind: flow_matching, coupling: {kind: exact_ot}}
sampler: {kind: flow, integrator: heun, steps: 10}
optimizer: {lr: {kind: cosine, start: 0.01, end: 0.0001}}
train: {steps: 400, batch: 64, cut_every: 0}
evaluate: {samples: 400, projections: 8, figures: false}
backend: {kind: KIND}
`
	dir := t.TempDir()
	if _, err := Train(t.Context(), parse(t, backend.Go, text, "data.path="+twoClouds(t)), options(dir+"/run")); err != nil {
		t.Fatal(err)
	}
	run, err := OpenRun(t.Context(), dir+"/run", OpenOptions{Backend: backend.Options{NoInstall: true}})
	if err != nil {
		t.Fatal(err)
	}
	defer run.Close()
	samples, err := run.Samples(t.Context(), model.DrawOptions{Samples: 400})
	if err != nil {
		t.Fatal(err)
	}
	var mean, count [2]float64
	points := run.Parts.InUnits(samples)
	for i, label := range samples.Labels {
		count[label]++
		mean[label] += (points[2*i] - mean[label]) / count[label]
	}
	if math.Abs(mean[0]+2) > 0.2 || math.Abs(mean[1]-2) > 0.2 {
		t.Errorf("means %.2f and %.2f, want −2 and 2", mean[0], mean[1])
	}
}

func TestCompareCurves(t *testing.T) {
	dir := t.TempDir()
	var dirs []string
	for _, name := range []string{"a", "b"} {
		run := filepath.Join(dir, name)
		if err := os.Mkdir(run, 0o700); err != nil {
			t.Fatal(err)
		}
		if err := (folder{dir: run}).writeExperiment(parse(t, backend.Go, small, "name="+name)); err != nil {
			t.Fatal(err)
		}
		w, err := runlog.Create(run)
		if err != nil {
			t.Fatal(err)
		}
		for step := 10; step < 200; step += 10 {
			rec := runlog.Record{Step: step}
			rec.Set("loss", 1/float64(step))
			if err := w.Write(rec); err != nil {
				t.Fatal(err)
			}
		}
		if err := w.Close(); err != nil {
			t.Fatal(err)
		}
		dirs = append(dirs, run)
	}
	for _, tc := range []struct {
		dirs []string
		want []string
	}{
		{dirs, []string{">a<", ">b<", "loss"}},
		{[]string{dirs[0], dirs[0]}, []string{filepath.Base(dirs[0])}}, // the same name twice does not help
	} {
		fig, err := CompareCurves(tc.dirs)
		if err != nil {
			t.Fatal(err)
		}
		path := filepath.Join(dir, "compared.svg")
		if err := SaveFigure(fig, path, "svg"); err != nil {
			t.Fatal(err)
		}
		svg, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range tc.want {
			if !strings.Contains(string(svg), want) {
				t.Errorf("the figure lacks %q", want)
			}
		}
	}
}

// The defaults are for data near 1: if larger numbers end a training, the error says what to do.
func TestDataOutOfScaleAreNamedByTheError(t *testing.T) {
	dir := t.TempDir()
	table := strings.Builder{}
	table.WriteString("a,b\n")
	for i := range 100 {
		table.WriteString(strings.Repeat("9", 1+i%13) + "," + strings.Repeat("7", 1+i%12) + "\n")
	}
	if err := os.WriteFile(filepath.Join(dir, "large.csv"), []byte(table.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	_, err := Train(t.Context(), parse(t, backend.Go, small, "data={dataset: csv, path: "+filepath.Join(dir, "large.csv")+"}", "model.base=gaussian"), options(filepath.Join(dir, "run")))
	if err == nil || !strings.Contains(err.Error(), "column a has a standard deviation") || !strings.Contains(err.Error(), "data.standardise: true") {
		t.Errorf("error %v, want one that leads to data.standardise", err)
	}
}
