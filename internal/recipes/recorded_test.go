package recipes_test

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testfiles"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

var (
	update   = flag.Bool("update", false, "rewrite testdata/recorded.txt")
	numCases = flag.Int("cases", 600, "combinations to read; other numbers are only for -full")
	fullFile = flag.String("full", "", "a file for all values of the combinations, to compare two commits")
)

// Each line of the record has a combination, and for each section two bytes of the hash of its values; then those of the notes. A refusal
// has its keys instead. To see what has changed, run the test with -full on both commits, and compare the files.
func TestDefaultsAreAsRecorded(t *testing.T) {
	record, err := filepath.Abs("testdata/recorded.txt")
	if err != nil {
		t.Fatal(err)
	}
	all := writeRowsCases(t)
	var short, full strings.Builder
	for i := range *numCases {
		random := rng.New(177, rng.Sample, uint64(i), 0)
		choose := func(words []string) string { return words[random.IntN(len(words))] }
		rows, program := all[i%len(all)], "-"
		var sets []string
		if i >= len(all) { // The first round has the bare defaults.
			if kind := choose(lossKinds); kind != "-" {
				sets = append(sets, "loss.kind="+kind)
			}
			for range random.IntN(4) {
				sets = append(sets, choose(otherKeys))
			}
			if program = choose(programs); rows.dim == 12 && random.IntN(2) == 0 { // Only these rows have a potential.
				program = strings.TrimPrefix(program+"+potential", "-+")
			}
		}
		name := strings.Join(append([]string{rows.name, program}, sets...), " ")
		text, digest := describeCase(t, rows, program, sets)
		fmt.Fprintf(&short, "%s: %s\n", name, digest)
		fmt.Fprintf(&full, "=== %d %s\n%s\n", i, name, text)
	}
	if *fullFile == "" {
		testfiles.CompareGolden(t, record, []byte(short.String()), *update)
	} else if err := os.WriteFile(*fullFile, []byte(full.String()), 0o600); err != nil {
		t.Fatal(err)
	}
}

// describeCase returns all values and notes of a combination, or its refusal, and the short form of these.
func describeCase(t *testing.T, rows rowsCase, program string, sets []string) (text, digest string) {
	hash := func(s string) string { return fmt.Sprintf("%.2x ", sha256.Sum256([]byte(s))) }
	c, err := readCase(t, rows, program, sets)
	if err != nil {
		digest = "refuses"
		if refusal, ok := err.(*experiment.Error); ok {
			for _, f := range refusal.Faults {
				digest += " " + f.Path
			}
		}
		return err.Error(), digest + " " + strings.TrimSpace(hash(err.Error()))
	}
	for _, name := range strings.Fields("data model loss sampler tempering buffer optimizer averaging train evaluate backend") {
		section, err := experiment.Section(c, name)
		if err != nil {
			t.Fatal(err)
		}
		text, digest = text+name+":\n"+section, digest+hash(section)
	}
	notes := strings.Join(append(c.Notes(), describeRecipe(c)), "\n")
	return text + notes, digest + strings.TrimSpace(hash(notes))
}

func readCase(t *testing.T, rows rowsCase, program string, sets []string) (*experiment.Config, error) {
	c, err := parseCase(rows.yaml, sets, !strings.HasPrefix(program, "parse"))
	if err != nil {
		return nil, err
	}
	var network models.Network
	var own *datasets.Dataset
	var loss losses.Loss
	for word := range strings.SplitSeq(program, "+") {
		switch base, isStart := strings.CutPrefix(word, "start="); {
		case isStart || word == "loop" || word == "replicas" || word == "groups" || word == "rungs":
			c = changeCase(c, word, base)
		case word == "stored" || word == "resumed":
			text, err := experiment.Marshal(c)
			if err != nil {
				t.Fatal(err)
			}
			stored, err := parseCase(string(text), nil, true)
			if err != nil || word == "stored" {
				return stored, err
			}
			c = resumeCase(c, stored)
		case word == "loss":
			loss, err = losses.Config{Kind: "score_matching"}.Build()
		case rows.dim == 0:
		case word == "rows":
			draw := func(n int) *datasets.Dataset {
				return &datasets.Dataset{Name: "own", Dim: rows.dim, Shape: []int{rows.dim}, Rows: rng.New(3, rng.Dataset, uint64(n), 0).Normals(n * rows.dim)}
			}
			own = draw(700)
			own.Validation = draw(90)
		case network == nil:
			network, err = buildNetwork(word, rows.dim)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return completeCase(c, network, loss, own), nil
}
