package residues

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
)

const protein = "-ACDEFGHIKLMNPQRSTVWY"

func TestMutants(t *testing.T) {
	ref := FromRow("WT/101-107 a protein", "mkTA-Y.sIA")
	if got := fmt.Sprint(ref.Labels()); ref.Doubt == "" || got != "[T103 A104  Y105 I107 A108]" {
		t.Errorf("labels %s with the doubt %q, for eight letters in a range of seven", got, ref.Doubt)
	}
	for mutant, want := range map[string]string{
		"wt": "TA-YIA", "A104=": "TA-YIA", "a104g": "TG-YIA", "A104G:I107W": "TG-YWA", "T103C, A108D": "CA-YID",
		"K102P": "K102 has no column", "A104G,S106T": "S106 has no column", "G104A": "has A104, not G104", "A104*": "stop codon", "A104-": "deleted",
		"A100G": "outside of the reference, which has 101 to 108", "A104G/A104C": "twice", "A104B": "not one of", "A104del": "no substitution", "": "no mutation",
	} {
		if row, err := ref.Mutate(mutant, protein); row != want && (err == nil || !strings.Contains(err.Error(), want)) {
			t.Errorf("%q: %q, %v, want %q", mutant, row, err, want)
		}
	}
	if n := len(ref.Singles(protein)); n != 5*19 {
		t.Errorf("%d single mutants, want 19 for each of 5 columns", n)
	}
}

// The row has lost the insertion GG and two residues at its beginning, so that counting from 11 would misnumber every residue.
func TestAWholeSequenceGetsTheColumnsOfItsRow(t *testing.T) {
	const row, want = "KTAYI-WHQRCDF", "[K13 T14 A15 Y16 I17  W18 H19 Q22 R23 C24 D25 F26]"
	whole := FromRow("P/11-27", "MSKTAYIWHGGQRCDFE")
	p := Profile{Alphabet: protein, Logs: slices.Repeat([]float64{math.Log(0.01)}, len(row)*len(protein))}
	for i := range len(row) {
		p.Logs[i*len(protein)+Value(protein, row[i])] = math.Log(0.8)
	}
	for name, place := range map[string]func(*Reference) (*Reference, error){"row": FromRow("P/11-27", row).Renumber, "profile": p.Align} {
		got, err := place(WildType(whole.Singles(protein)))
		if err != nil || fmt.Sprint(got.Labels()) != want {
			t.Errorf("by the %s: %+v, %v, want %s", name, got, err, want)
		}
		if got, err := place(FromRow("other", "FDCRQHWIYATKLLVV")); err == nil {
			t.Errorf("by the %s: an unrelated sequence gets the row %s", name, got.Row())
		}
	}
}

var tables = map[string]string{
	"# a comment\nmutant;linear\r\nA1G,C2D;0,5\r\n": `["mutant" "linear"] [["A1G,C2D" "0,5"]]`,
	"mutant,T2F\n\"A1G,C2D\",1\nA1C":                `["mutant" "T2F"] [["A1G,C2D" "1"] ["A1C" ""]]`,
	"A1G\nA1G,C2D\n":                                `["1"] [["A1G"] ["A1G,C2D"]]`,
	"A1G,C2D\nWT\n":                                 `["1"] [["A1G,C2D"] ["WT"]]`,
	"WT\t1\nA1G\t2":                                 `["1" "2"] [["WT" "1"] ["A1G" "2"]]`,
	"A1G,1\nWT,2":                                   `["1" "2"] [["A1G" "1"] ["WT" "2"]]`,
	"  1.1e+01   2.0e+00 7\n":                       `["1" "2" "3"] [["1.1e+01" "2.0e+00" "7"]]`,
}

func TestTables(t *testing.T) {
	for text, want := range tables {
		if got, err := parseTable(text); err != nil || fmt.Sprintf("%q %q", got.Head, got.Rows) != want {
			t.Errorf("%q: %q, %v, want %s", text, got, err, want)
		}
	}
}

func TestNoLineOfATableIsDroppedInSilence(t *testing.T) {
	got, err := parseTable("# by hand\nid,mutant\n#1,A1G\n# the other, later\n#2,A1C\n")
	if err != nil || fmt.Sprint(got.Rows, got.Notes) != "[[#1 A1G] [#2 A1C]] [comments are left out: 2]" {
		t.Errorf("%q, %v", got, err)
	}
	if got, err = parseTable("mutant,remark\nA1G,\"good\nA1C,bad\n"); err == nil {
		t.Errorf("an open quote: %q", got)
	}
}

func FuzzTable(f *testing.F) {
	for text := range tables {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		table, err := parseTable(text)
		if err != nil {
			return
		}
		ref := FromRow("x", "ACd-E")
		_, _ = table.Distances(ref, ref.Sites)
		cells := table.Column(max(0, table.Mutants()))
		if whole := WildType(cells); whole != nil {
			_, _ = ref.Renumber(whole)
		}
		for _, cell := range cells {
			if row, err := ref.Mutate(cell, protein); err == nil && len(row) != ref.Sites {
				t.Errorf("the mutant %q gives %q", cell, row)
			}
			if row, err := (Layout{"xx.xx", ref}).Read(cell, ref.Sites); err == nil && len(row) != ref.Sites {
				t.Errorf("the sequence %q gives %q", cell, row)
			}
		}
	})
}
