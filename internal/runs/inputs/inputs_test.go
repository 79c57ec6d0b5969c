package inputs

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func write(t *testing.T, path, text string) string {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestTheOriginalsOfKeptDataAreNoOutputs(t *testing.T) {
	run, outside := t.TempDir(), t.TempDir()
	write(t, filepath.Join(run, keptData, "rows.csv"), "1,2\n")
	recorded := write(t, filepath.Join(outside, "whole.csv"), "3,4\n")
	if err := RecordOriginals(run, []string{recorded}); err != nil {
		t.Fatal(err)
	}
	for path, isInput := range map[string]bool{
		recorded: true,
		write(t, filepath.Join(outside, "rows.csv"), "1,2\n"):          true,
		write(t, filepath.Join(outside, "other", "rows.csv"), "5,6\n"): false,
	} {
		if err := CheckOutputOfRun(run, path); (err != nil) != isInput {
			t.Errorf("%s: %v, want an error: %t", path, err, isInput)
		}
	}
}

// A folder stands for a file that can be opened and not read.
func TestWhatCannotBeReadIsAnError(t *testing.T) {
	run, outside := t.TempDir(), t.TempDir()
	write(t, filepath.Join(run, keptData, "rows.csv"), "1,2\n")
	if err := RecordOriginals(run, []string{outside}); err == nil {
		t.Error("the hash of no bytes was recorded")
	}
	if _, err := isKeptData(run, "rows.csv", 4, func() (string, error) { return hashFile(outside) }); err == nil {
		t.Error("a file that cannot be read counts as another one")
	}
	if err := os.Mkdir(filepath.Join(run, keptData, originalsFile), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := CheckOutputOfRun(run, write(t, filepath.Join(outside, "out.csv"), "x")); err == nil || !strings.Contains(err.Error(), "may be an input") {
		t.Errorf("with a record that cannot be read: %v", err)
	}
}
