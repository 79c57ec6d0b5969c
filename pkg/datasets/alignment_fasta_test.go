package datasets

import (
	"io"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const toyAlignment = ">s1\nACGUACGUAC\n>s2\nACGUA\nCGUAG\n>s3\r\nACgguGUACGUUU\r\n>s4\nGG-UAC-UCC\n>s5\nGGAUCC-UCC\n>s6\nACGUACGUAC\n"

// readFASTA reads aligned sequences in FASTA format: a line that begins with > names a sequence, and the lines after it have its letters.
func readFASTA(r io.Reader, o fastaOptions) (*alignment, error) {
	names, sequences, err := fastaRecords(r, new(0))
	if err != nil {
		return nil, err
	}
	return readAligned(names, sequences, o)
}

func TestWeightsOfAlignedSequences(t *testing.T) {
	a, err := readFASTA(strings.NewReader(toyAlignment), fastaOptions{duplicates: true})
	if err != nil {
		t.Fatal(err)
	}
	if a.letters != "-ACGU" || a.sites != 10 || len(a.names) != 6 {
		t.Fatalf("%d sequences of %d sites in %s", len(a.names), a.sites, a.letters)
	}
	third := ""
	for _, v := range a.rows[20:30] {
		third += a.letters[v : v+1]
	}
	if third != "ACGUACGUUU" {
		t.Errorf("without its insertions the third sequence is %s", third)
	}
	k := relate(a.rows, a.sites, 0.8)
	if want := []float64{.25, .25, .25, .5, .5, .25}; !slices.Equal(k.weights(), want) {
		t.Errorf("weights %v, want %v", k.weights(), want)
	}
	if want := []int{0, 0, 0, 3, 3, 0}; !slices.Equal(k.cluster, want) {
		t.Errorf("clusters %v, want %v", k.cluster, want)
	}
	if sets, train := k.splitClusters(1, 3); !slices.Equal(sets[0], []int{3, 4}) || len(train) != 4 {
		t.Errorf("test %v, training %v: want whole clusters, the largest in the training set", sets, train)
	}
}

func TestFASTAAsPeopleHaveIt(t *testing.T) {
	for _, tc := range []struct {
		name, text string
		options    fastaOptions
		want       string // the rows by their letters, or a part of the error
	}{
		{"gaps as dots, no insertions", ">a\nAC.U\n>b\nACGU\n", fastaOptions{}, "AC-U ACGU"},
		{"DNA", ">a\nACGT\n", fastaOptions{}, "ACGT"},
		{"DNA read as RNA", ">a\nACGT\n", fastaOptions{alphabet: "rna"}, "ACGU"},
		{"a few T among U", ">a\nACGUUUUUUUUT\n", fastaOptions{}, "ACGUUUUUUUUU"},
		{"duplicates", ">a\nACGU\n>b\nACGU\n", fastaOptions{}, "ACGU"},
		{"an unknown letter is a gap", ">a\nMKVLX\n", fastaOptions{}, "MKVL-"},
		{"an unknown letter drops the sequence", ">a\nMKVLX\n>b\nMKVLL\n", fastaOptions{unknown: "drop"}, "MKVLL"},
		{"an unknown letter is an error", ">a x\nMKVLX\n", fastaOptions{unknown: "error"}, "sequence 1 (a x), column 5 is 'X'"},
		{"too many gaps", ">a\nAC--\n>b\nACGU\n", fastaOptions{maxGaps: new(0.4)}, "ACGU"},
		{"no gaps at all", ">a\nACG-\n>b\nACGU\n", fastaOptions{maxGaps: new(0.0)}, "ACGU"},
		{"nucleotides of which many could not be read", ">a\nACGTNNNNNN\n", fastaOptions{}, "ACGT------"},
		{"custom letters", ">a\nHPPH\n", fastaOptions{alphabet: "HP"}, "HPPH"},
		{"custom letters in lower case", ">a\nab.b\n", fastaOptions{alphabet: "-ab"}, "ab-b"},
		{"all in lower case", ">a\nac.u\n>b\nacgu\n", fastaOptions{}, "AC-U ACGU"},
		{"a star at the end of each", ">a\nMKV*\n>b\nMKL*\n", fastaOptions{}, "MKV MKL"},
		{"a stop that some have", ">a\nMKV*\n>b\nMKLL\n", fastaOptions{}, "MKV- MKLL"},
		{"a stop where a line ends", ">a\nMK*\nVL\n>b\nMKV\nVL\n", fastaOptions{}, "MK-VL MKVVL"},
		{"a star that is a letter", ">a\nMK*\n>b\nKM*\n", fastaOptions{alphabet: "-KM*"}, "MK* KM*"},
		{"unequal lengths", ">a\nACGU\n>b b\nACG\n", fastaOptions{}, "sequence 2 (b b) has 3 columns, the first has 4"},
		{"a line without an end", ">a\n" + strings.Repeat("A", 1<<24), fastaOptions{}, "a line after sequence 1 is longer than 1048576 letters"},
		{"an empty file", "", fastaOptions{}, "no sequences"},
		{"a name without a sequence", ">a\n", fastaOptions{}, "has no column"},
		{"a table", "a,b\n1,2\n", fastaOptions{}, "before the first name, a FASTA file begins with"},
		{"no alphabet fits", ">a\n12345\n", fastaOptions{}, "alphabet: neither"},
		{"a letter twice", ">a\nAC\n", fastaOptions{alphabet: "-AA"}, "letters, each once"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			a, err := readFASTA(strings.NewReader(tc.text), tc.options)
			if err != nil {
				if !strings.Contains(err.Error(), tc.want) {
					t.Errorf("%v, want %q", err, tc.want)
				}
				return
			}
			var got []string
			for row := range slices.Chunk(a.rows, a.sites) {
				word := ""
				for _, v := range row {
					word += a.letters[v : v+1]
				}
				got = append(got, word)
			}
			if strings.Join(got, " ") != tc.want {
				t.Errorf("%s, want %s", got, tc.want)
			}
		})
	}
}

// Editors and shells on Windows put marks before a text, or write two bytes for each letter; old Macs end lines with CR. Names may be in
// any encoding.
func TestFASTAAsProgramsSaveIt(t *testing.T) {
	const text = ">a\nACGU-\n>b\nACGUU\n"
	wide := []byte{0xff, 0xfe}
	for _, c := range []byte(text) {
		wide = append(wide, c, 0)
	}
	for name, content := range map[string][]byte{
		"plain":               []byte(text),
		"a mark of UTF-8":     []byte("\ufeff" + text),
		"UTF-16":              wide,
		"CR":                  []byte(strings.ReplaceAll(text, "\n", "\r")),
		"CRLF":                []byte(strings.ReplaceAll(text, "\n", "\r\n")),
		"an empty line first": []byte("\n" + text),
		"padded with zeros":   []byte(text + "\x00\x00"),
	} {
		path := filepath.Join(t.TempDir(), "family")
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
		if kind, err := KindOf(path); kind != "fasta" {
			t.Errorf("%s: taken for %s, %v", name, kind, err)
		}
		d, _, err := Load(Config{Dataset: "fasta", Path: path, TestFraction: new(0.0)}, 1, "")
		if err != nil {
			t.Errorf("%s: %v", name, err)
		} else if got := d.States(); !slices.Equal(got, []uint8{1, 2, 3, 4, 0, 1, 2, 3, 4, 4}) {
			t.Errorf("%s: %v", name, got)
		}
	}
	if _, err := readFASTA(strings.NewReader(">a\r\nAC\r\n>b\r\nACGU\r\nxyz\r\nAC "+strings.Repeat("A", maxSequence)), fastaOptions{}); err == nil || !strings.HasPrefix(err.Error(), "line 6:") {
		t.Errorf("%v, want line 6", err)
	}
}

// RF00379 has 3,827 sequences, 3,646 of them different; their weights sum to 1,447, and 760 are in the largest of 1,258 clusters.
// The numbers are those of adabmDCA's own code. The file is from the Rfam database.
func TestWeightsOfAFamily(t *testing.T) {
	f, err := os.Open("../../examples/rna/RF00379.fasta.gz")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	r, err := unpacked(f)
	if err != nil {
		t.Fatal(err)
	}
	a, err := readFASTA(r, fastaOptions{})
	if err != nil {
		t.Fatal(err)
	}
	k := relate(a.rows, a.sites, 0.8)
	sum, sizes := 0.0, map[int]int{}
	for i, w := range k.weights() {
		sum += w
		sizes[k.cluster[i]]++
	}
	largest := 0
	for _, n := range sizes {
		largest = max(largest, n)
	}
	if len(a.names) != 3646 || a.sites != 136 || math.Round(sum) != 1447 || len(sizes) != 1258 || largest != 760 {
		t.Errorf("%d sequences of %d sites, weights %.1f, %d clusters, the largest of %d", len(a.names), a.sites, sum, len(sizes), largest)
	}
}

func FuzzFASTA(f *testing.F) {
	f.Add(toyAlignment, "auto")
	f.Add(">a\nMKV\n;c\n>b\nM-V*\n", "protein")
	f.Fuzz(func(t *testing.T, text, alphabet string) {
		a, err := readFASTA(strings.NewReader(text), fastaOptions{alphabet: alphabet})
		if err != nil {
			return
		}
		if err := a.space().Check(a.rows); err != nil || len(a.rows) != len(a.names)*a.sites {
			t.Errorf("%d values for %d sequences of %d sites: %v", len(a.rows), len(a.names), a.sites, err)
		}
	})
}

// Scoring a file gives one result for each sequence, including repeated sequences, fragments and sequences with unknown letters.
func TestSequencesToScore(t *testing.T) {
	text := ">wild\nILEPSFDDAPVL\n>synonymous\nILEPSFDDAPVL\n>I1G\nGLEPSFDDAPVL\n>fragment\n--------APVL\n>odd\nILEPSFDDAPV1\n"
	path := filepath.Join(t.TempDir(), "mutants.fasta")
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	for unknown, unfit := range map[string]map[int]string{
		"gap": nil, "drop": {4: "column 12 is '1', want one of -ACDEFGHIKLMNPQRSTVWY"}, "error": {4: "column 12 is '1', want one of -ACDEFGHIKLMNPQRSTVWY"},
	} {
		cfg := Config{Dataset: "fasta", Path: path, Unknown: unknown, MaxGaps: new(0.5), RowWeights: "of-the-training-rows.txt"}
		d, err := ToScore(cfg, 1, "", View{})
		if err != nil {
			t.Fatal(err)
		}
		if d.N() != 5 || !slices.Equal(d.Names, []string{"wild", "synonymous", "I1G", "fragment", "odd"}) || d.Weights != nil || !maps.Equal(d.Unfit, unfit) {
			t.Errorf("unknown: %s: %d rows %q, weights %v, unfit %v", unknown, d.N(), d.Names, d.Weights, d.Unfit)
		}
		if !slices.Equal(d.Row(0), d.Row(1)) || slices.Equal(d.Row(0), d.Row(2)) {
			t.Errorf("unknown: %s: rows are not in the order of the file", unknown)
		}
	}
}
