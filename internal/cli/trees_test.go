package cli

import (
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// trainedWithTrees trains a single component on a table in a new working directory, so that all else is left to the trees, and opens the run.
func trainedWithTrees(t *testing.T, table, categories string) *kelvin.Model {
	t.Helper()
	t.Chdir(t.TempDir())
	must(t, os.WriteFile("t.csv", []byte(table), 0o600))
	must(t, os.WriteFile("e.yaml", []byte("data: {path: t.csv, categories: "+categories+"}\nbackend: go\nmodel: {hidden: [8], components: 1}\n"+
		"train: {steps: 10, patience: 0}\ntempering: {chains: 64}\nevaluate: {samples: 256, scans: 10, measure: 10, figures: false}\n"), 0o600))
	succeeds(t, "train", "e.yaml", "--out", "run")
	m, err := kelvin.Open(t.Context(), "run", kelvin.Options{})
	must(t, err)
	t.Cleanup(func() { must(t, m.Close()) })
	if base := m.Evaluation().Base; !strings.Contains(base, "boosted trees") {
		t.Fatalf("the base is %s, want trees", base)
	}
	return m
}

// shareOf returns the share of the rows that have a property.
func shareOf[Row any](rows []Row, has func(Row) bool) (share float64) {
	for _, row := range rows {
		if has(row) {
			share += 1 / float64(len(rows))
		}
	}
	return share
}

// Four flags whose first three mostly have an even sum. Any two are independent, so the mixture misses that. With 16 possible rows, all
// answers can be compared with sums of the model's likelihoods.
func TestEveryQuestionKnowsTheTrees(t *testing.T) {
	testlength.Heavy(t)
	const evenShare = 0.9
	table, z, words := "a,b,c,d\n", rng.New(1, rng.Dataset, 0, 0), []string{"u", "v"}
	for range 2500 {
		a, b, odd := z.IntN(2), z.IntN(2), 0
		if z.Float64() > evenShare {
			odd = 1
		}
		table += strings.Join([]string{words[a], words[b], words[a^b^odd], words[z.IntN(2)]}, ",") + "\n"
	}
	m := trainedWithTrees(t, table, "[a, b, c, d]")
	ev, divergence := m.Evaluation(), math.Ln2+evenShare*math.Log(evenShare)+(1-evenShare)*math.Log(1-evenShare)
	if gain := *ev.BaseNLL - *ev.NLL; math.Abs(gain-divergence) > 0.15 { // 500 test rows have a standard error of 0.03
		t.Errorf("the model gains %.3f nats on its mixture, want %.3f", gain, divergence)
	}

	var rows [][]float64 // row i has the bits of i, as indicators
	for i := range 16 {
		var row []float64
		for bit := range 4 {
			row = append(row, float64(1-i>>bit&1), float64(i>>bit&1))
		}
		rows = append(rows, row)
	}
	logP, err := m.LogProb(t.Context(), rows)
	must(t, err)
	mass := func(has func(row []float64) bool) (sum float64) {
		for i, row := range rows {
			if has(row) {
				sum += math.Exp(logP[i])
			}
		}
		return sum
	}
	isEven := func(row []float64) bool { return int(math.Round(row[1])+math.Round(row[3])+math.Round(row[5]))%2 == 0 }
	near := func(what string, got, want, tolerance float64) {
		t.Helper()
		if !(math.Abs(got-want) < tolerance) {
			t.Errorf("%s: %.3f, want %.3f", what, got, want)
		}
	}
	near("the sum of all probabilities", mass(func([]float64) bool { return true }), 1, 0.02)
	even := mass(isEven)
	near("the probability of an even row", even, evenShare, 0.1)

	samples, err := m.Sample(t.Context(), 4000)
	must(t, err)
	near("even samples", shareOf(samples.Rows, isEven), even, 0.035) // the standard error is 0.006

	firstTwo := func(row []float64) bool { return row[0] == 1 && row[2] == 1 }
	evenGiven := mass(func(row []float64) bool { return firstTwo(row) && isEven(row) }) / mass(firstTwo)
	succeeds(t, "sample", "--run", "run", "--given", "a=u", "--given", "b=u", "--samples", "3000", "--out", "given.csv")
	near("even samples, given two cells", shareOf(recordsOf(t, "given.csv"), func(row map[string]string) bool { return row["c"] == "u" }), evenGiven, 0.04)

	gap := slices.Clone(rows[0])
	gap[4], gap[5] = math.NaN(), math.NaN()
	filled, err := m.Density().Fill(t.Context(), [][]float64{gap}, kelvin.FillOptions{Interval: 0.9, Draws: 1000})
	must(t, err)
	near("the probability of a filled cell", filled.Rows[0][4]*filled.Lower[0][4], math.Exp(logP[0])/(math.Exp(logP[0])+math.Exp(logP[4])), 0.04)

	must(t, os.WriteFile("rows.csv", []byte("a,b,c,d\nu,u,u,u\nu,u,,u\n"), 0o600))
	succeeds(t, "energies", "rows.csv", "--run", "run", "--out", "scores.csv")
	for i, want := range []float64{logP[0], math.Log(math.Exp(logP[0]) + math.Exp(logP[4]))} {
		energy, err := strconv.ParseFloat(recordsOf(t, "scores.csv")[i]["energy"], 64)
		must(t, err)
		near(fmt.Sprint("the likelihood of a row with ", i, " gaps"), -energy-*ev.LogZ, want, 0.25*float64(i)+0.001) // from 256 draws
	}

	squares := 0.0
	for i, row := range rows {
		logP[i] *= 2
		if !isEven(row) {
			squares += math.Exp(logP[i])
		}
	}
	squared, err := m.Density().Pow(2).Sample(t.Context(), nil, 3000)
	must(t, err)
	near("even samples of the square", shareOf(squared.Rows, isEven), mass(isEven)/(mass(isEven)+squares), 0.025)

	succeeds(t, "train", "e.yaml", "--out", "plain", "--set", "model.trees=0")
	near("even samples without trees", shareOf(recordsOf(t, "plain/samples.csv"), func(row map[string]string) bool { return (row["a"] == row["b"]) == (row["c"] == "u") }), 0.5, 0.2)
}

// The first two numbers have the same sign. A ladder samples the mixture and the network, and its draws are weighed by the trees.
func TestLaddersOfProductsKnowTheTrees(t *testing.T) {
	testlength.Heavy(t)
	table, z := "a,b,c,d\n", rng.New(1, rng.Dataset, 0, 0)
	for range 1500 {
		x := z.Normals(4)
		table += fmt.Sprintf("%v,%v,%v,%v\n", x[0], math.Copysign(x[1], x[0]), x[2], x[3])
	}
	m := trainedWithTrees(t, table, "[]")
	d, sameSign := m.Density().Pow(0.5).Times(m.Density().Pow(0.5)), func(row []float64) bool { return row[0]*row[1] > 0 }
	given := []float64{0.3, math.NaN(), 0, 0}
	weighted, err := d.Sample(t.Context(), given, 1000)
	must(t, err)
	tempered, err := d.Sample(t.Context(), given, 500, kelvin.WithSet("tempering.rungs=4"))
	must(t, err)
	// The mixture alone has the same sign in 60 % of these rows.
	want, got := shareOf(weighted.Rows, sameSign), shareOf(tempered.Rows, sameSign)
	if want < 0.8 || math.Abs(got-want) > 0.08 || len(tempered.Rows) != 500 || math.Abs(tempered.LogZ-weighted.LogZ) > 0.15 {
		t.Errorf("%d rows of a ladder have the same sign in %.3f and log Z %.3f; by importance sampling %.3f and %.3f", len(tempered.Rows), got, tempered.LogZ, want, weighted.LogZ)
	}
}
