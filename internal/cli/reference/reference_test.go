package reference_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kelvin-ebm/kelvin/internal/cli/reference"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
)

func pages(t *testing.T) []reference.Page {
	t.Helper()
	out, err := reference.Pages()
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestPagesAreUpToDate(t *testing.T) {
	folder := filepath.Join(testutil.Root(), "docs", "reference")
	known := map[string]bool{}
	for _, page := range pages(t) {
		known[page.File] = true
		got, err := os.ReadFile(filepath.Join(folder, page.File))
		if err != nil || string(got) != page.Text {
			t.Errorf("docs/reference/%s does not say what the code says: `go run ./cmd/coordinator config reference` writes it again\n%s",
				page.File, cmp.Diff(strings.Split(string(got), "\n"), strings.Split(page.Text, "\n")))
		}
	}
	files, err := os.ReadDir(folder)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		if !known[f.Name()] {
			t.Errorf("docs/reference/%s is no page of the reference: remove it", f.Name())
		}
	}
}

func TestEveryEntryHasAnExampleThatLoads(t *testing.T) {
	for _, page := range pages(t) {
		if page.File == "metrics.md" { // it describes numbers, not components
			continue
		}
		for _, text := range strings.Split(page.Text, "\n## ")[1:] {
			name, _, _ := strings.Cut(text, "\n")
			t.Run(page.File+"/"+name, func(t *testing.T) {
				files, lines := testutil.Blocks(text, "yaml"), testutil.Blocks(text, "sh")
				if len(files)+len(lines) == 0 {
					t.Fatalf("no example: give %s one in internal/cli/reference/examples.go", name)
				}
				for _, file := range files {
					if !strings.Contains(file, name) && page.File != "training.md" && name != "constant" && !strings.HasSuffix(name, "leapfrog") {
						t.Errorf("the example of %s does not name it:\n%s", name, file)
					}
					if !regexp.MustCompile(`(?m)^data:`).MatchString(file) { // as the index says
						file += "data: {dataset: two_moons}\n"
					}
					if _, err := recipes.Parse("example.yaml", []byte(file), nil); err != nil {
						t.Errorf("%v\n%s", err, file)
					}
				}
			})
		}
	}
}

// Every variable KELVIN_… that the programs or the Python package name is in the reference.
func TestEveryVariableIsListed(t *testing.T) {
	all := pages(t)
	page, variable := all[len(all)-1].Text, regexp.MustCompile(`"(KELVIN_[A-Z_]+)`)
	for _, top := range []string{"cmd", "internal", "pkg", "python/kelvin"} {
		err := filepath.WalkDir(filepath.Join(testutil.Root(), top), func(path string, d fs.DirEntry, err error) error {
			if err == nil && d.Name() == "testutil" {
				return fs.SkipDir
			}
			if ext := filepath.Ext(path); err != nil || ext != ".go" && ext != ".py" || strings.HasSuffix(path, "_test.go") {
				return err
			}
			text, err := os.ReadFile(path)
			for _, m := range variable.FindAllSubmatch(text, -1) {
				if !strings.Contains(page, "`"+string(m[1])+"`") {
					t.Errorf("%s names %s: add it to internal/cli/reference/environment.go", path, m[1])
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}
