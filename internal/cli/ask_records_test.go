package cli

import (
	"os"
	"path/filepath"
	"testing"
)

// The tables of mutants, contacts, fill and sample --given are all written in this way.
func TestRecordsHaveNoFormulas(t *testing.T) {
	path := filepath.Join(t.TempDir(), "out.csv")
	must(t, writeRecords(path, []string{"@name", "score"}, [][]string{{"=1+1", "-1.5e-07"}}, ','))
	got, err := os.ReadFile(path)
	must(t, err)
	if want := "'@name,score\n'=1+1,-1.5e-07\n"; string(got) != want {
		t.Errorf("%q, want %q", got, want)
	}
}
