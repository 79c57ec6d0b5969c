package rowset

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestFilesAndTheirOrder(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range strings.Fields("a/p-10 a/p-9 a/p-09 a/P-11 a/p-9b a/_SUCCESS a/.hidden a/_0.npy y/2/x y/10/x y/10/z one[1] empty/.hidden") {
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for path, want := range map[string]string{
		"a":                              "a/P-11 a/_0.npy a/p-09 a/p-9 a/p-9b a/p-10",
		"a/p-?":                          "a/p-9",
		"y/*/x":                          "y/2/x y/10/x",
		List([]string{"y/10", "a/*-1*"}): "y/10/x y/10/z a/P-11 a/p-10",
		"one[1]":                         "",
		"absent":                         "",
		"a/q*":                           "a/q*: no file matches",
		"a/[":                            "a/[: syntax error in pattern, want *, ? and ranges such as [0-4]",
		"empty":                          "empty: a folder without files",
		"y":                              "y/2: a folder among the shards, want files: a pattern such as y/*/* takes those in folders",
		List([]string{"a/p-9", "a"}):     "a/p-9: twice in the list, want each file once",
		List([]string{"a", "absent"}):    "absent: no such file or directory",
	} {
		files, err := FindFiles(path, func(name string) bool { return name[0] == '.' })
		got := strings.Join(files, " ")
		if err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", path, got, want)
		}
		var copies []string
		for i, file := range files {
			copies = append(copies, Numbered(i, file))
		}
		if !slices.IsSortedFunc(copies, compare) {
			t.Errorf("%s: the copies %v have another order", path, copies)
		}
	}
	for path, want := range map[string]string{"a": ".", "a/p-*": "a", "y/*/x": "y", List([]string{"y/2/x", "a"}): "y/2"} {
		if got := Folder(path); got != want {
			t.Errorf("other files of %s start at %s, want %s", path, got, want)
		}
	}
}
