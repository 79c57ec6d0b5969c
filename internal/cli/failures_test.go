package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The field flag of --errors json comes from the error's value, so an error whose text begins with a flag must carry it.
func TestErrorsAboutFlagsCarryThem(t *testing.T) {
	files, err := filepath.Glob("*.go")
	must(t, err)
	below, err := filepath.Glob("*/*.go")
	must(t, err)
	files = append(files, below...)
	textOnly := regexp.MustCompile(`UsageErrorf\("-`)
	for _, file := range slices.DeleteFunc(files, func(file string) bool { return strings.HasSuffix(file, "_test.go") }) {
		source, err := os.ReadFile(file)
		must(t, err)
		for line := range strings.Lines(string(source)) {
			if textOnly.MatchString(line) && !strings.Contains(line, "advice.WithFlag(") {
				t.Errorf("%s: want FlagErrorf in %s", file, strings.TrimSpace(line))
			}
		}
	}
	for command, flag := range map[string]string{
		"sample --samples 0 --energy booth": "--samples",
		"sample --samples many":             "--samples",
		"sample --smaples 1":                "--smaples",
		"fill x --energy booth --draws -1":  "--draws",
		"fill x --energy booth --out x.png": "--out",
	} {
		args := strings.Fields(command)
		_, stderr, _ := execute(t.Context(), append([]string{args[0], "--errors", "json"}, args[1:]...)...)
		if !strings.Contains(stderr, `"flag":"`+flag+`"`) {
			t.Errorf("%s: %s, want the flag %s", command, stderr, flag)
		}
	}
}
