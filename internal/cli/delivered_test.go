package cli

import (
	"encoding/csv"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// recordsOf returns the rows of a CSV file as maps from the names of its columns.
func recordsOf(t *testing.T, path string) (rows []map[string]string) {
	t.Helper()
	text, err := os.ReadFile(path)
	must(t, err)
	records, err := csv.NewReader(strings.NewReader(string(text))).ReadAll()
	must(t, err)
	for _, record := range records[1:] {
		row := map[string]string{}
		for j, name := range records[0] {
			row[name] = record[j]
		}
		rows = append(rows, row)
	}
	return rows
}

func TestATableKeepsItsRules(t *testing.T) {
	testlength.Heavy(t)
	t.Chdir(t.TempDir())
	write := func(name, text string) string {
		must(t, os.WriteFile(name, []byte(text), 0o600))
		return name
	}
	const header = "start,end,net,fee,total,size,dose,lost,cause\n"
	table, z, sizes := header, rng.New(1, rng.Dataset, 0, 0), []float64{80, 120, 340, 528, 1000}
	for range 600 {
		start, net, fee, lost := z.IntN(300), 100_000+z.IntN(9000), 50_000+z.IntN(4000), z.IntN(2)
		table += fmt.Sprintf("%d,%d,%.2f,%.2f,%.2f,%g,%.3g,%d,%s\n", start, start+z.IntN(2)*z.IntN(5), float64(net)/100, float64(fee)/100, float64(net+fee)/100,
			sizes[z.IntN(len(sizes))]+2000, 1+18*z.Float64(), lost, []string{"", "fire", "theft"}[lost*(1+z.IntN(2))])
	}
	write("t.csv", table)
	write("e.yaml", "data: {path: t.csv, categories: [cause]}\nbackend: go\nmodel: {hidden: [8], components: 4}\ntrain: {steps: 2, patience: 0}\ntempering: {chains: 32}\n"+
		"evaluate: {samples: 256, scans: 2, measure: 4, figures: false}\n")
	succeeds(t, "train", "e.yaml", "--out", "run")
	number := func(row map[string]string, name string) float64 {
		v, err := strconv.ParseFloat(row[name], 64)
		must(t, err)
		return v
	}
	keeps := func(path string) []map[string]string {
		t.Helper()
		rows := recordsOf(t, path)
		for _, row := range rows {
			if number(row, "start") > number(row, "end") || math.Abs(number(row, "net")+number(row, "fee")-number(row, "total")) > 0.0051 ||
				(number(row, "lost") == 0) != (row["cause"] == "") {
				t.Fatalf("%s has %v", path, row)
			}
		}
		return rows
	}
	for _, row := range keeps("run/samples.csv") {
		if dose := number(row, "dose"); !slices.Contains(sizes, number(row, "size")-2000) || strconv.FormatFloat(dose, 'g', 3, 64) != row["dose"] {
			t.Fatalf("a sample has the size %s and the dose %s", row["size"], row["dose"])
		}
	}

	// The likelihood of a range that has all rows is 1, so the restricted density is normalised.
	m, err := kelvin.Open(t.Context(), "run", kelvin.Options{})
	must(t, err)
	defer m.Close()
	all, err := m.Sample(t.Context(), 50, kelvin.WithRange(0, -1e6, 1e6))
	must(t, err)
	if want := []string{"total = net + fee", "start <= end", "if lost = 0 then cause is empty"}; !slices.Equal(m.Evaluation().Rules, want) || !(math.Abs(all.LogZ) < 0.04) {
		t.Errorf("the rules %q, want %q; log Z %g, want 0", m.Evaluation().Rules, want, all.LogZ)
	}
	row := all.Rows[slices.IndexFunc(all.Empty, func(empty []bool) bool { return !slices.Contains(empty, true) })]
	wrong := slices.Clone(row)
	wrong[4] += 0.01
	broken, err := m.BrokenRules([][]float64{row, wrong})
	must(t, err)
	logP, err := m.LogProb(t.Context(), [][]float64{row, wrong})
	must(t, err)
	if broken[0] != nil || !slices.Equal(broken[1], []string{"total = net + fee"}) || math.Abs(logP[0]-logP[1]-math.Log(1e6)) > 1e-3 {
		t.Errorf("a wrong total breaks %q, with log p %v", broken, logP)
	}

	succeeds(t, "sample", "--run", "run", "--given", "total=1570", "--given", "end=100", "--samples", "20", "--out", "given.csv")
	keeps("given.csv")
	succeeds(t, "sample", "--run", "run", "--missing=false", "--samples", "20", "--burn", "2", "--min-scans", "1", "--out", "complete.csv")
	if slices.ContainsFunc(recordsOf(t, "complete.csv"), func(row map[string]string) bool { return row["cause"] == "" }) {
		t.Error("--missing=false left a cell empty")
	}
	succeeds(t, "fill", write("gaps.csv", header+"100,,,510.5,1560.25,2080,9.1,0,\n,7,1010,520,,2120,8.9,,fire\n"), "--run", "run", "--out", "filled.csv")
	if rows := keeps("filled.csv"); number(rows[0], "net") != 1049.75 || number(rows[1], "lost") != 1 {
		t.Errorf("filled %v", rows)
	}
	succeeds(t, "energies", write("odd.csv", header+"9,8,1010,520,1530,2120,8.9,0,fire\n8,9,1010,520,1530,2120,8.9,0,\n"), "--run", "run", "--out", "scores.csv")
	if rows := recordsOf(t, "scores.csv"); rows[0]["broken_rules"] != "start <= end; if lost = 0 then cause is empty" || rows[1]["broken_rules"] != "" {
		t.Errorf("scores %v", rows)
	}

	succeeds(t, "train", "e.yaml", "--out", "edited", "--set", `model.rules=["not total = net + fee", "if lost = 1 then cause = fire"]`)
	edited := recordsOf(t, "edited/samples.csv")
	if slices.ContainsFunc(edited, func(row map[string]string) bool { return row["cause"] == "theft" }) {
		t.Error("a sample breaks the added rule")
	}
}

// One channel is a log-normal field, and the other a smooth field in other units, on a level that differs between images. Both are Gaussian
// under their maps, so the model is right from its first step on.
func TestFieldsKeepTheirDetail(t *testing.T) {
	testlength.Heavy(t)
	t.Chdir(t.TempDir())
	const n, side = 3000, 8
	z := rng.New(1, rng.Dataset, 0, 0)
	var x []float64
	for image := range 2 * n {
		white, level := z.Normals(side*side), 8*z.Normal()
		for at := range white {
			v := (white[at] + white[(at+1)%len(white)] + white[(at+side)%len(white)]) / math.Sqrt(3)
			x = append(x, []float64{math.Exp(v), (level + v) / 100}[image%2])
		}
	}
	must(t, runs.WriteArrays("f.npz", []datasets.Array{{Name: "x", Shape: []int{n, 2, side, side}, Data: x}}))
	must(t, os.WriteFile("e.yaml", []byte("data: {path: f.npz}\nbackend: go\nmodel: {kind: noise_mlp, hidden: [8]}\ntrain: {steps: 1}\noptimizer: {lr: 1e-9}\n"+
		"tempering: {covariance: full, rungs: 3, sigma_min: 0.05}\nevaluate: {samples: 400, scans: 10, measure: 400, figures: false}\n"), 0o600))
	for _, lastStep := range []string{"draw", "mean"} {
		succeeds(t, "train", "e.yaml", "--out", lastStep, "--set", "tempering.last_step="+lastStep)
		m, err := kelvin.Open(t.Context(), lastStep, kelvin.Options{})
		must(t, err)
		defer m.Close()
		ev := m.Evaluation()
		if ev.SpectrumRatio == nil || !slices.Equal(ev.Transforms, []string{"log", "linear"}) {
			t.Fatalf("%s: the maps %v; %s", lastStep, ev.Transforms, ev.Verdict)
		}
		if right := math.Abs(math.Log(*ev.SpectrumRatio)) < 0.4 && *ev.HistogramDistance < 0.2; right != (lastStep == "draw") || !right && !strings.Contains(ev.Fit, "times the power") {
			t.Errorf("%s: the spectrum %v and the histogram %g; %s", lastStep, ev.Spectrum, *ev.HistogramDistance, ev.Fit)
		}
		// A sample that is opened again is in the units of the file.
		if s, err := m.Sample(t.Context(), 4, kelvin.WithQuick()); err != nil || slices.Min(s.Rows[0][:side*side]) <= 0 || math.Abs(s.Rows[0][side*side]) > 0.5 {
			t.Errorf("%v: the sample %v", err, s)
		}
		if lastStep == "draw" {
			row := slices.Clone(x[:2*side*side])
			row[9] = math.NaN()
			if filled, err := m.Density().Fill(t.Context(), [][]float64{row}, kelvin.FillOptions{Scans: 20}); err != nil || !(filled.Rows[0][9] > 0) {
				t.Errorf("%v: filled %v", err, filled)
			}
		}
	}
}
