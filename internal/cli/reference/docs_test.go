package reference_test

import (
	"go/format"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/compute/blocks"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
)

// guide reads docs/coming-from-torchebm.md.
func guide(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(testutil.Root(), "docs", "coming-from-torchebm.md"))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// On kind go, all graphs of this package's tests run in package blocks: an operation that would run on GoMLX's Go backend is an error.
func init() { blocks.Strict.Store(true) }

func TestYAMLOfTheGuideSaysWhatTheArticleSays(t *testing.T) {
	want, err := recipes.Load(filepath.Join(testutil.Root(), "examples", "article.yaml"), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range testutil.Blocks(guide(t), "yaml") {
		if !strings.Contains(file, "compat: torchebm") || !strings.Contains(file, "data:") { // Others have only some sections.
			continue
		}
		got, err := recipes.Parse(filepath.Join(testutil.Root(), "examples", "article.yaml"), []byte(file), []string{"name=article", "seed=7"})
		if err != nil {
			t.Fatal(err)
		}
		if !got.Equal(want) {
			t.Errorf("the training of the guide is not examples/article.yaml:\n%s", file)
		}
		return
	}
	t.Error("no block with compat: torchebm")
}

// Every line of Go in the guide is in the examples of this package, which are run as tests.
func TestGoOfTheGuideRuns(t *testing.T) {
	source, err := os.ReadFile("torchebm_test.go")
	if err != nil {
		t.Fatal(err)
	}
	flat := func(text string) string { return regexp.MustCompile(`(?m)^\t+`).ReplaceAllString(text, "") }
	for _, block := range testutil.Blocks(guide(t), "go") {
		if formatted, err := format.Source([]byte(block)); err != nil || string(formatted) != block {
			t.Errorf("gofmt would write this otherwise (%v):\n%s", err, block)
		}
		if !strings.Contains(flat(string(source)), flat(block)) {
			t.Errorf("internal/cli/reference/torchebm_test.go does not have this:\n%s", block)
		}
	}
}
