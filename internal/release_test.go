package internal_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The linker ignores -X for a variable that does not exist, and a release would then lose its version without an error.
func TestReleasesSetAVariableThatExists(t *testing.T) {
	read := func(path string) string {
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return string(content)
	}
	for _, script := range []string{"../scripts/release.sh", "../scripts/wheels.py"} {
		if !strings.Contains(read(script), "scripts/version-symbol.txt") {
			t.Errorf("%s does not read scripts/version-symbol.txt", script)
		}
	}
	symbol := strings.TrimSpace(read("../scripts/version-symbol.txt"))
	inModule, isOwn := strings.CutPrefix(symbol, module)
	folder, name, _ := strings.Cut(inModule, ".")
	declaration := regexp.MustCompile(`(?m)^var ` + regexp.QuoteMeta(name) + ` string\s*$`)
	sources, _ := filepath.Glob(filepath.Join("..", folder, "*.go"))
	for _, source := range sources {
		if isOwn && !strings.HasSuffix(source, "_test.go") && declaration.MatchString(read(source)) {
			return
		}
	}
	t.Errorf("scripts/version-symbol.txt: %s is no variable of type string in this module", symbol)
}
