package datasets

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// writeFolder writes files into a new folder, which it returns.
func writeFolder(t *testing.T, texts map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range texts {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestEveryFormatOfTextNeedsItsEncodingNamed(t *testing.T) {
	const city, other = "\xa3\xf3d\x9f", "Radom" // Łódź in Windows-1250
	csv := func(k string) string { return "k,x\n" + k + ",1.5\n" + k + ",2.5\n" }
	jsonl := func(k string) string { return `{"k":"` + k + `","x":1.5}` + "\n" + `{"k":"` + k + `","x":2.5}` + "\n" }
	dir := writeFolder(t, map[string]string{"1.csv": csv(other), "2.csv": csv(city), "1.jsonl": jsonl(other), "2.jsonl": jsonl(city), "a.fasta": ">" + city + "\nACGU\n>b\nACGG\n"})
	for _, tc := range []struct {
		cfg     Config
		earlier string // the name in a run that an earlier version has stored
	}{
		{Config{Dataset: "csv", Path: "2.csv", Labels: "k"}, "£ódŸ"},
		{Config{Dataset: "csv", Path: "*.csv", Labels: "k"}, "£ódŸ"},
		{Config{Dataset: "jsonl", Path: "2.jsonl", Labels: "k"}, "\ufffd\ufffdd\ufffd"},
		{Config{Dataset: "jsonl", Path: "*.jsonl", Labels: "k"}, "\ufffd\ufffdd\ufffd"},
		{Config{Dataset: "fasta", Path: "a.fasta"}, city},
	} {
		if _, err := Whole(tc.cfg, 1, dir); err == nil || !strings.Contains(err.Error(), "data.encoding") || !strings.Contains(err.Error(), `windows-1250 reads "Łódź"`) {
			t.Errorf("%s: %v, want a refusal with the key and its value", tc.cfg.Path, err)
		}
		named, stored := tc.cfg, tc.cfg
		named.Encoding, stored.EarlierText = "windows-1250", true
		for want, cfg := range map[string]Config{"Łódź": named, tc.earlier: stored} {
			if d, err := Whole(cfg, 1, dir); err != nil || !slices.Contains(append(d.ClassNames, d.Names...), want) {
				t.Errorf("%s: %+v, %v, want the name %q", cfg.Path, d, err, want)
			}
		}
	}
}

func TestCommentsOfEveryFormatAreCounted(t *testing.T) {
	dir := writeFolder(t, map[string]string{
		"1.csv": "k,x\n#a,1.5\n#a,2.5\n", "2.csv": "k,x\n#b,3.5\n# end\n",
		"1.jsonl": "# top\n[1.5]\n//[2.5]\n[3.5]\n", "2.jsonl": "[4.5]\n# end",
		"a.fasta": "# top\n>a\nACGU\n;ACGG\n>b\nACGG\n",
		"a.sto":   "# STOCKHOLM 1.0\n#=GF ID a\na ACGU\n#b ACGG\n//\n",
		"a.aln":   "CLUSTAL W\n\na ACGU\n b ACGG\n  ***\n",
		"a.phy":   "# top\n1 4\na ACGU\n",
		"a.txt":   "ACGUACGUAC\n!CGUACGUAC\nACGUACGUAG\n",
	})
	for _, tc := range []struct {
		dataset, path string
		rows          int
		comments      string
	}{
		{"csv", "*.csv", 3, "line 3 of 2.csv"}, {"jsonl", "1.jsonl", 2, "2"}, {"jsonl", "*.jsonl", 3, "3"},
		{"fasta", "a.fasta", 2, "2"}, {"fasta", "a.sto", 1, "1"}, {"fasta", "a.aln", 1, "1"}, {"fasta", "a.phy", 1, "1"}, {"fasta", "a.txt", 2, "1"},
	} {
		d, err := Whole(Config{Dataset: tc.dataset, Path: tc.path}, 1, dir)
		if err != nil {
			t.Errorf("%s: %v", tc.path, err)
		} else if d.N() != tc.rows || !slices.Contains(d.Notes, "comments are left out: "+tc.comments) {
			t.Errorf("%s: %d rows and the notes %q, want %d and the comments %s", tc.path, d.N(), d.Notes, tc.rows, tc.comments)
		}
	}
}

func TestLostLinesOfTestFilesAndWeightsAreCounted(t *testing.T) {
	dir := writeFolder(t, map[string]string{"train.csv": "x,w\n1.5,1\n2.5,0\n3.5,2\n", "test.csv": "x,w\n# by hand\n1.5,1\nNA,1\n2.5,1\n"})
	train, _, err := Load(Config{Dataset: "csv", Path: "train.csv", TestPath: "test.csv", RowWeights: "w", NormaliseWeights: new(true)}, 1, dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"1 row of 3 left out because the weight is 0", "test.csv: comments are left out: line 2", "test.csv: 1 row of 3 left out because a value is missing"} {
		if !strings.Contains(strings.Join(train.Notes, "\n"), want) {
			t.Errorf("notes %q, want %q", train.Notes, want)
		}
	}
}
