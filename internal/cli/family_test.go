package cli

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// A family whose residues 110 and 118 change together, and whose residues 101 to 103 and 113 have no column.
func TestAProteinFamily(t *testing.T) {
	testlength.Heavy(t)
	t.Chdir(t.TempDir())
	const wild, whole = "gspDLEVNCRTYaMWIKHQF", "GSPDLEVNCRTYAMWIKHQF"
	write := func(name, text string) string {
		must(t, os.WriteFile(name, []byte(text), 0o600))
		return name
	}
	read := func(name string) string {
		text, err := os.ReadFile(name)
		must(t, err)
		return string(text)
	}
	has := func(text string, patterns ...string) {
		t.Helper()
		for _, pattern := range patterns {
			if !regexp.MustCompile("(?m)" + pattern).MatchString(text) {
				t.Errorf("want %s in\n%.2000s", pattern, text)
			}
		}
	}
	family, z := ">ss_pred\nCCCHHHHHHHCCEEEEECCC\n>WT/101-120\n"+wild+"\n", rng.New(1, rng.Dataset, 0, 0)
	for i := range 300 {
		row := []byte(wild)
		for j, c := range row {
			if z.Float64() < 0.4 {
				row[j] = "ACDEFGHIKLMNPQRSTVWY"[z.IntN(20)] | c&('a'-'A')
			}
		}
		row[9], row[17] = "RW"[i%2], "HG"[i%2]
		family += fmt.Sprintf(">s%d\n%s\n", i, row)
	}
	write("family.a2m", family)
	write("e.yaml", "data: {path: family.a2m}\nmodel: {kind: pairwise}\ntempering: {chains: 64, split: 2}\nbackend: go\nevaluate: {samples: 16, scans: 1, measure: 0, figures: false}\n")
	succeeds(t, "train", "e.yaml", "--out", "run", "--set", "train.steps=60")
	succeeds(t, "train", "e.yaml", "--out", "two", "--set", "train.steps=60", "--replicas", "2", "--spawn", "goroutine")
	if read("run/params.safetensors") != read("two/params.safetensors") {
		t.Error("the results of one and two replicas differ")
	}
	succeeds(t, "train", "e.yaml", "--out", "run", "--set", "train.steps=80", "--resume")
	has(read("run/contacts.csv"), `\Ai,j,score,residue_i,residue_j\n7,14,.*,R110,H118$`)

	has(succeeds(t, "data", "show", "family.a2m"), "301 rows", "left out: ss_pred", `D104 .* 0\.00 .* D `)
	has(succeeds(t, "data", "show", write("plain.aln", whole+"\n-"+whole[1:]+"\n")), `2 rows of shape \[20\]`)
	has(succeeds(t, "data", "show", write("m.sto", "# STOCKHOLM 1.0\na MK.T\nb MKWS\n#=GC RF xx.x\n\na E.\nb EF\n#=GC RF x.\n//\n")), `2 rows of shape \[4\]`)

	energies := func(file string, flags ...string) string {
		succeeds(t, append([]string{"energies", file, "--run", "run", "--out", "e.csv"}, flags...)...)
		return read("e.csv")
	}
	all := energies("family.a2m")
	if strings.Contains(all, "NaN") {
		t.Errorf("relatives with other insertions have no energy:\n%s", all)
	}
	for _, file := range []string{"p.dat", "p.params"} {
		succeeds(t, "params", "export", "--run", "run", "--out", file)
		if energies("family.a2m", "--params", file, "--run", "two") != all {
			t.Errorf("%s gives other energies", file)
		}
	}
	must(t, os.Remove("family.a2m")) // the run has all that the rest needs
	energy := "," + strings.Split(strings.Split(all, "\n")[1], ",")[1] + ",$"
	has(energies(write("a.a3m", ">a\nDLEgVNCRTYMWIKHQF\n>b\nDLEVNCRTYMWgIKHQF\n")), "^a"+energy, "^b"+energy)
	has(energies(write("b.fasta", ">a\n"+whole+"\n>b\nA"+whole[1:]+"\n>c\nGSP*"+whole[4:]+"\n>d\nDLE\n")), "^a"+energy, "^b,NaN,G101 has no column", "^c,NaN,.*stop codon", "^d,NaN,.3 columns")
	has(energies(write("c.csv", "id,sequence\na,"+whole+"\n")), "^a"+energy)
	write("scan.csv", "mutant;score\nWT;1\nR110W;0.1\nR110W,H118G;0.9\nS102P;1\nA110W;1\n")
	has(energies("scan.csv"), "^WT"+energy, "^S102P,NaN")

	has(succeeds(t, "mutants", "scan.csv", "--run", "run"), `score .* 2 .* 1\.000 `, "3 of 5 mutants")
	has(read("mutant-scores.csv"), "^mutant,score,kelvin_score,independent,note$", "^WT,1,0,0,$", "^R110W,0.1,-", "^A110W,1,NaN,NaN,.*has R110, not A110")
	has(succeeds(t, "mutants", "--run", "run", "--reference", write("wt.fasta", ">long/1-22\nMM"+whole), "--out", "all.csv", "--figure", "m.svg"), "304 of 304")
	has(read("all.csv"), "^D6A,-", "^R12W,-")
	has(succeeds(t, "mutants", "all.csv", "--run", "run", "--measured", "score"), `score .* 304 .* 1\.000 `, "of the wild type of the table")
	refuses(t, `no column "fitness"`, "mutants", "scan.csv", "--run", "run", "--measured", "fitness")
	refuses(t, "does not fit the family", "mutants", "--run", "run", "--reference", write("other.fasta", ">x\nFQHKIWMYTRCNVELD\n"))

	has(succeeds(t, "contacts", "--run", "run", "--distances", write("d.txt", "110 118 4\n104 110 12\n104 118 9\n101 120 3\n"), "--figure", "c.svg"), `all .* 3 .* 0\.333`)
	has(read("contact-scores.csv"), `distance\n7,14,.*,R110,H118,4$`)
	refuses(t, "say which by --numbering", "contacts", "--run", "run", "--reference", "wt.fasta", "--distances", write("d.txt", "7 14 4\n"))
	refuses(t, "--weight", "sample", "--run", "run", "--beta", "1.5")
}

// family is an operation of TestFeaturesTogether. The cells of a typical row are all equal, so that each of its single mutants is harmful.
func (r *featureRun) family(t *testing.T) {
	out := filepath.Join(t.TempDir(), "out.csv")
	mutants, contacts := []string{"mutants", "--run", r.dir, "--out", out}, []string{"contacts", "--run", r.dir, "--out", out, "--separation", "1"}
	if r.format != "fasta" {
		refuses(t, "want aligned sequences", mutants...)
		refuses(t, "want aligned sequences", contacts...)
		return
	}
	if said := succeeds(t, contacts...); !strings.Contains(said, "6 pairs") {
		t.Errorf("contacts of 4 columns: %s", said)
	}
	reference := r.write(t, t.TempDir(), r.row(0, 0), r.row(1, 1)) + ":s1"
	succeeds(t, append(mutants, "--reference", reference)...)
	table, err := residues.ReadTable(out, "")
	must(t, err)
	if scores := table.Numbers(1); len(scores) != 4*3 || !(slices.Max(scores) < 0) {
		t.Errorf("scores %v, want 12 negative ones", scores)
	}
	root, answers := newRootCommand(), &bytes.Buffer{}
	root.SetArgs([]string{"session", "--run", r.dir})
	root.SetIn(strings.NewReader(fmt.Sprintf(`{"call": "mutants", "table": %q, "reference": %q, "out": %q}`+"\n"+`{"call": "contacts", "separation": 1, "out": %[3]q}`,
		out, reference, filepath.Join(t.TempDir(), "again.csv"))))
	root.SetOut(answers)
	must(t, root.ExecuteContext(t.Context()))
	if said := answers.String(); !strings.Contains(said, `"mutants":12,"scored":12`) || !strings.Contains(said, `"pairs":6`) {
		t.Errorf("a session answers\n%s", said)
	}
}
