package cli

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// writeTwoSubfamilies writes family.fasta. Three quarters of it are nearly all A, and the rest nearly all G. With 30 sites few chains pass between them.
func writeTwoSubfamilies(t *testing.T, sites int) (allA, allG string) {
	allA, allG = strings.Repeat("A", sites), strings.Repeat("G", sites)
	family, z := ">WT/101-130\n"+allA+"\n", rng.New(1, rng.Dataset, 0, 0)
	for i := range 399 {
		row := []byte([]string{allG, allA, allA, allA}[i%4])
		for j := range row {
			if z.Float64() < 0.2 {
				row[j] = "ACGU"[z.IntN(4)]
			}
		}
		family += fmt.Sprintf(">s%d\n%s\n", i, row)
	}
	must(t, os.WriteFile("family.fasta", []byte(family), 0o600))
	return allA, allG
}

func isG(row string) bool { return strings.Count(row, "G") > strings.Count(row, "A") }

// The training, on two replicas, corrects the shares; the evaluation and the ladders of sample find them.
func TestLaddersOfSubfamilies(t *testing.T) {
	testlength.Heavy(t)
	t.Chdir(t.TempDir())
	writeTwoSubfamilies(t, 60)
	const experiment = "data: {path: family.fasta, reweight: 0, split: random}\nbackend: go\ntrain: {steps: 200}\ntempering: {chains: 128, split: 2}\n" +
		"evaluate: {samples: 200, measure: 100, budget: 0, figures: false}\n"
	must(t, os.WriteFile("e.yaml", []byte(experiment), 0o600))
	succeeds(t, "train", "e.yaml", "--out", "run", "--replicas", "2")
	var ev evaluate.Evaluation
	text, err := os.ReadFile("run/evaluation.json")
	must(t, err)
	must(t, json.Unmarshal(text, &ev))
	if len(ev.Subfamilies) < 2 || ev.NLL == nil || ev.NLLDoubt != "" || *ev.SubfamiliesTV > 0.2 || ev.PairsEquilibrium == nil {
		t.Fatalf("want reliable subfamilies with the data's shares: %s", text)
	}
	if !strings.Contains(ev.SamplesStarts, "training rows") {
		t.Errorf("the samples of the evaluation start at: %q", ev.SamplesStarts)
	}
	if page, err := os.ReadFile("run/report.html"); err != nil || !bytes.Contains(page, []byte("share of the model")) {
		t.Errorf("the report has no table of the subfamilies: %v", err)
	}

	sample := func(flags ...string) (out string, rows []string) {
		out = succeeds(t, append([]string{"sample", "--run", "run", "--samples", "200", "--out", "s.fasta"}, flags...)...)
		_, rows, err := datasets.ReadSequences("s.fasta")
		must(t, err)
		return strings.Join(strings.Fields(out), " "), rows
	}
	if out, _ := sample(); !strings.Contains(out, "are the data's") || !strings.Contains(out, "subfamilies gives the model's own") {
		t.Errorf("the default: %s", out)
	}
	if out, _ := sample("--starts", "reference"); !strings.Contains(out, "does not mix") {
		t.Errorf("chains from independent sites: %s", out)
	}
	out, alone := sample("--starts", "subfamilies")
	if _, shared := sample("--starts", "subfamilies", "--replicas", "2"); !slices.Equal(alone, shared) {
		t.Error("replicas give other samples")
	}
	if share := float64(len(slices.DeleteFunc(alone, isG))) / 200; share < 0.5 || share > 0.95 || !strings.Contains(out, "mixes: with ladders for each") {
		t.Errorf("a share of %.2f, want 0.75, and %s", share, out)
	}
	m, err := kelvin.Open(t.Context(), "run", kelvin.Options{})
	must(t, err)
	defer m.Close()
	got, err := m.Sample(t.Context(), 4, kelvin.WithSubfamilyLadders())
	must(t, err)
	if !strings.Contains(got.Verdict, "subfamilies") {
		t.Errorf("verdict in Go: %q", got.Verdict)
	}
}

func TestChainsStartAtRows(t *testing.T) {
	testlength.Heavy(t)
	t.Chdir(t.TempDir())
	write := func(name, text string) string {
		must(t, os.WriteFile(name, []byte(text), 0o600))
		return name
	}
	allA, allG := writeTwoSubfamilies(t, 30)
	write("e.yaml", "data: {path: family.fasta, reweight: 0, split: random}\nbackend: go\ntrain: {steps: 150}\nbuffer: {reinit: 0}\ntempering: {chains: 128}\nevaluate: {samples: 16, scans: 1, measure: 0, figures: false}\n")
	succeeds(t, "train", "e.yaml", "--out", "run")
	sample := func(flags ...string) (out string, rows []string) {
		out = succeeds(t, append([]string{"sample", "--run", "run", "--samples", "200", "--burn", "20", "--out", "s.fasta"}, flags...)...)
		_, rows, err := datasets.ReadSequences("s.fasta")
		must(t, err)
		return strings.Join(strings.Fields(out), " "), rows
	}

	out, fromData := sample("--starts", "data")
	if share := float64(len(slices.DeleteFunc(slices.Clone(fromData), isG))) / 200; share < 0.65 || share > 0.85 || !strings.Contains(out, "are the data's") {
		t.Errorf("from the data: a share of %.2f, want 0.75, and %s", share, out)
	}
	if out, rows := sample(); !slices.Equal(rows, fromData) || !strings.Contains(out, "does not mix") || !strings.Contains(out, "are the data's") {
		t.Errorf("the default is not data: %s", out)
	}
	if out, _ := sample("--starts", "reference"); strings.Contains(out, "are the data's") || !strings.Contains(out, "--rungs 6") {
		t.Errorf("from the reference: %s", out)
	}
	if out, _ := sample("--rungs", "6", "--chains", "4", "--gap", "1", "--min-scans", "1"); !strings.Contains(out, "log Z") {
		t.Errorf("the advised ladder: %s", out)
	}
	_, rows := sample("--burn", "2", "--starts", write("two.fasta", ">a\n"+allA+"\n>g\n"+allG+"\n"))
	crossed := 0
	for i, row := range rows {
		if isG(row) != (i%2 == 1) {
			crossed++
		}
	}
	if crossed > 10 { // half would be, if the starts had no effect
		t.Errorf("%d of 200 samples are not in the subfamily of their start", crossed)
	}
	for _, given := range []string{"A105C,A110U", "a105=c, A110=U"} {
		if _, rows := sample("--given", given, "--samples", "8"); rows[7][4] != 'C' || rows[7][9] != 'U' {
			t.Errorf("given %s: %s", given, rows[7])
		}
	}

	m, err := kelvin.Open(t.Context(), "run", kelvin.Options{})
	must(t, err)
	defer m.Close()
	first, err := m.Sample(t.Context(), 4, kelvin.WithStartsAtData(true))
	must(t, err)
	next, err := m.Sample(t.Context(), 4, kelvin.WithStarts(first.Rows))
	must(t, err)
	if !strings.Contains(first.Verdict, "training rows") || !strings.Contains(next.Verdict, "the given rows") {
		t.Errorf("verdicts in Go: %q and %q", first.Verdict, next.Verdict)
	}
	for residue, want := range map[string]string{"C105G": "wrong wild-type letter", "A131G": "outside of the reference", "105=G": "write A105"} {
		if _, err := m.Sample(t.Context(), 4, kelvin.WithResidues(residue)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("given %s: %v, want %s", residue, err, want)
		}
	}

	succeeds(t, "train", "e.yaml", "--set", "train.steps=5", "--set", "tempering.rungs=3", "--out", "ladder")
	if out, _ := sample("--run", "ladder", "--starts", "data"); !strings.Contains(out, "are the data's") {
		t.Errorf("a run with a ladder: %s", out)
	}
}

// In one process, rungs hand their tables on and the parameters are not sent. With a replica for each rung, neither happens.
func TestPastPottsModelsDoNotDependOnReplicas(t *testing.T) {
	testlength.Heavy(t)
	t.Chdir(t.TempDir())
	writeTwoSubfamilies(t, 30)
	const experiment = "data: {path: family.fasta, reweight: 0, split: random}\nbackend: go\ntrain: {steps: 40}\ntempering: {path: trajectory, rungs: 5, chains: 32}\n" +
		"evaluate: {samples: 32, scans: 1, measure: 0, figures: false}\n"
	must(t, os.WriteFile("e.yaml", []byte(experiment), 0o600))
	var params [2][]byte
	for i, flags := range [][]string{{"--out", "one"}, {"--out", "four", "--replicas", "4"}} {
		succeeds(t, append([]string{"train", "e.yaml"}, flags...)...)
		var err error
		params[i], err = os.ReadFile(flags[1] + "/params.safetensors")
		must(t, err)
	}
	if !bytes.Equal(params[0], params[1]) {
		t.Error("the parameters differ")
	}
}
