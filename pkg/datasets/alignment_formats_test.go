package datasets

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// sequencesOf returns the rows of a dataset as letters.
func sequencesOf(d *Dataset) string {
	var out []string
	for row := range slices.Chunk(d.States(), d.Space.Sites) {
		word := make([]byte, len(row))
		for i, v := range row {
			word[i] = d.Letters[v]
		}
		out = append(out, string(word))
	}
	return strings.Join(out, " ")
}

// Each text is recognised as an alignment, and all formats give the same letters.
func TestAlignmentsOfEveryFormat(t *testing.T) {
	for name, tc := range map[string]struct{ text, want string }{
		"FASTA below a comment":                      {";comment\n>q desc\nACDE\n-F\n>b\nACDEXF\n>c\nACDE.F*\n", "ACDE-F ACDE-F ACDE-F"},
		"FASTA below many":                           {strings.Repeat("; a long comment, as some have it\n", 200) + ">a\nMKV-L\n>b\nMKVAL\n", "MKV-L MKVAL"},
		"a3m of ColabFold":                           {"#5\t1\n>101\nMKVAL\n>x\nMK-AaaL\n\x00", "MKVAL MK-AL"},
		"a3m of HH-suite":                            {"#A3M#\n>a\nMKVAL\n>x\nMKggV-L\n", "MKVAL MKV-L"},
		"insert columns with gaps":                   {">s1/1-9\n--ACDEwFGH\n>s2/4-11\n-kACDE-FGH\n>s3/2-11\nmkACDE-YGH\n>s4/3-11\n-rACKE-FGH\n", "ACDEFGH ACDEFGH ACDEYGH ACKEFGH"},
		"insert columns with dots":                   {">a\nAC..DE-G\n>b\nACk.DEFG\n>c\nACrkD-FG\n", "ACDE-G ACDEFG ACD-FG"},
		"masked repeats":                             {">s1\nacguacgu\n>s2\nACGUACGA\n>s3\nACGuacGU\n", "ACGUACGU ACGUACGA ACGUACGU"},
		"Stockholm":                                  {"# STOCKHOLM 1.0\n#=GF ID  x\n#=GS a/1-4 AC P1\na/1-4    ACgU-\n#=GR a/1-4 SS HHHHH\nb/2-6    AC.GU\n#=GC RF  xx.xx\n//\n", "ACU- ACGU"},
		"Stockholm in blocks":                        {"# STOCKHOLM 1.0\n\na  MKV\nb  M-V\n#=GC SS_cons ...\n\na  LL\nb  LK\n//\n\n", "MKVLL M-VLK"},
		"Clustal in blocks":                          {"CLUSTAL W (1.83) multiple sequence alignment\n\n\na    MKV-L 4\nb    MKVAL 5\n     *** *\n\na    KK 6\nb    -K 6\n      *\n", "MKV-LKK MKVAL-K"},
		"Clustal with no-break spaces":               {"CLUSTAL\u00a0W\u00a0(1.83)\u00a0multiple sequence alignment\n\na\u00a0MKV-L\nb\u00a0MKVAL\n", "MKV-L MKVAL"},
		"Clustal of MUSCLE":                          {"MUSCLE (3.8) multiple sequence alignment\n\n\na    MKV-L\nb    MKVAL\n     ***:*\n", "MKV-L MKVAL"},
		"relaxed PHYLIP":                             {" 3 5\na         MKV-L\nb         MKVAL\nc         MRVAL\n", "MKV-L MKVAL MRVAL"},
		"strict PHYLIP":                              {"2 10\nHomo sapieMKV-LMKVAL\nMus muscul-KVALMKVA-\n", "MKV-LMKVAL -KVALMKVA-"},
		"PHYLIP in blocks":                           {"2 8\na  MKV-\nb  MKVA\n\n   LLKK\n   LLK-\n", "MKV-LLKK MKVALLK-"},
		"PHYLIP in turn":                             {"2 8\na  MKV-\nLLKK\nb  MKVA\nLLK-\n", "MKV-LLKK MKVALLK-"},
		"two numbers and a column":                   {"3 5\n1 2\n", "csv"},
		"a table with a first column without a name": {";x;y\n0;1,5;2\n1;2,5;4\n", "csv"},
	} {
		path := filepath.Join(t.TempDir(), "family")
		if err := os.WriteFile(path, []byte(tc.text), 0o600); err != nil {
			t.Fatal(err)
		}
		kind, err := KindOf(path)
		if err != nil || kind != "fasta" {
			if kind != tc.want {
				t.Errorf("%s: taken for %s, %v", name, kind, err)
			}
			continue
		}
		d, _, err := Load(Config{Dataset: "fasta", Path: path, Duplicates: "keep", TestFraction: new(0.0)}, 1, "")
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if got := sequencesOf(d); got != tc.want {
			t.Errorf("%s: %s, want %s", name, got, tc.want)
		}
	}
}

// Errors in an alignment name its own format.
func TestFaultsOfAlignments(t *testing.T) {
	for text, want := range map[string]string{
		"# STOCKHOLM 1.0\na AC\nb ACG\n//\n":                   "sequence 2 (b) has 3 columns, the first has 2",
		"# STOCKHOLM 1.0\na AC\n//\n# STOCKHOLM 1.0\nb AC\n//": "line 4: another alignment follows the first",
		"# STOCKHOLM 1.0\n//\n":                                "without sequences",
		"# STOCKHOLM 1.0\na A C G\n":                           `line 2: "a A C G", want a name and aligned letters`,
		"CLUSTAL O(1.2.4) multiple sequence alignment\n\n":     "without sequences",
		"3 5\na MKVAL\nb MKVAL\n":                              "the first line says 3 sequences of 5 columns",
		"1000000000 5\na MKVAL\n":                              "the first line says 1000000000 sequences",
	} {
		path := filepath.Join(t.TempDir(), "family")
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, _, err := Load(Config{Dataset: "fasta", Path: path}, 1, ""); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
}

func FuzzAlignments(f *testing.F) {
	f.Add("# STOCKHOLM 1.0\na  MKV\nb  M-V\n\na  LL\nb  LK\n//\n")
	f.Add("CLUSTAL W\n\na    MKV-L 4\nb    MKVAL 5\n     *** *\n")
	f.Add("2 8\na  MKV-\nb  MKVA\n\n   LLKK\n   LLK-\n")
	f.Add(">a\nMk-V\n>b\nMKLV\n")
	f.Add("")
	f.Fuzz(func(t *testing.T, text string) {
		for _, format := range alignedFormats() {
			names, sequences, err := format.read(strings.NewReader(text), new(0))
			if err != nil {
				continue
			}
			if len(names) == 0 || len(names) != len(sequences) {
				t.Fatalf("%s: %d names of %d sequences", format.name, len(names), len(sequences))
			}
			if a, err := readAligned(names, sequences, fastaOptions{}); err == nil && len(a.rows) != len(a.names)*a.sites {
				t.Errorf("%s: %d values for %d sequences of %d sites", format.name, len(a.rows), len(a.names), a.sites)
			}
		}
	})
}
