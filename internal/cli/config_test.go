package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// TestCommandsOfTheDocsRun runs every `coordinator sample --energy` of the reference and of the guide, with few samples and
// in pure Go.
func TestCommandsOfTheDocsRun(t *testing.T) {
	testlength.Slow(t)
	docs := filepath.Join("..", "..", "docs")
	files, err := filepath.Glob(filepath.Join(docs, "reference", "*.md"))
	if err != nil {
		t.Fatal(err)
	}
	files = append(files, filepath.Join(docs, "coming-from-torchebm.md"))
	word := regexp.MustCompile(`'[^']*'|\S+`)
	ran := 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(text)) {
			rest, ok := strings.CutPrefix(strings.TrimSpace(line), "coordinator ")
			if !ok || !strings.Contains(rest, "--energy") {
				continue
			}
			var args []string
			for _, w := range word.FindAllString(rest, -1) {
				args = append(args, strings.Trim(w, "'"))
			}
			small := []string{"--samples", "32", "--burn", "2", "--chains", "16", "--backend", "go", "--out", filepath.Join(t.TempDir(), "x.npz")}
			for flag := range slices.Chunk(small, 2) { // instead of the page's own values
				if at := slices.Index(args, flag[0]); at >= 0 {
					args = slices.Delete(args, at, at+2)
				}
			}
			ran++
			t.Run(rest, func(t *testing.T) {
				var output bytes.Buffer
				root := newRootCommand()
				root.SetOut(&output)
				root.SetErr(&output)
				root.SetArgs(append(args, small...))
				if err := root.ExecuteContext(t.Context()); err != nil {
					t.Errorf("%s: %v\n%s", filepath.Base(file), err, output.String())
				}
			})
		}
	}
	if ran < 15 {
		t.Errorf("%d commands, want those of the pages", ran)
	}
}
