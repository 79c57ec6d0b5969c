package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// shellWords splits a line as a shell does, up to the end of its first command. A pattern of files becomes two.
func shellWords(line string) (out []string) {
	var word strings.Builder
	quote, begun, pattern, depth := rune(0), false, false, 0
	end := func() {
		if begun {
			out = append(out, word.String())
		}
		if pattern {
			out = append(out, word.String())
		}
		word.Reset()
		begun, pattern = false, false
	}
	for _, r := range line {
		switch {
		case quote != 0 && r == quote:
			quote = 0
		case quote != 0:
			word.WriteRune(r)
		case r == '\'' || r == '"':
			quote, begun = r, true
		case depth == 0 && (r == ' ' || r == '\t'):
			end()
		case depth == 0 && (strings.ContainsRune("&;|<>", r) || r == '#' && !begun):
			end()
			return out
		default:
			begun = true
			pattern = pattern || r == '*'
			depth += strings.Count("(", string(r)) - strings.Count(")", string(r))
			word.WriteRune(r)
		}
	}
	end()
	return out
}

// typed matches commands in code blocks of a page, and in the comments at the beginning of an example.
var typed = regexp.MustCompile(`(?m)^(?:\$ |#   )?(?:bin/)?coordinator (.*)$`)

// TestCommandsOfTheDocsAreThere parses each line of the documentation and of the examples that begins with `coordinator`: its command,
// flags and number of arguments.
func TestCommandsOfTheDocsAreThere(t *testing.T) {
	testlength.Slow(t)
	root := filepath.Join("..", "..")
	found := 0
	for _, top := range []string{"README.md", "docs", "examples"} {
		err := filepath.WalkDir(filepath.Join(root, top), func(path string, d fs.DirEntry, err error) error {
			if ext := filepath.Ext(path); err != nil || d.IsDir() || ext != ".md" && ext != ".yaml" {
				return err
			}
			text, err := os.ReadFile(path)
			if err != nil {
				return err
			}
			for _, m := range typed.FindAllStringSubmatch(strings.ReplaceAll(string(text), "\\\n", " "), -1) {
				m[1] = strings.ReplaceAll(m[1], " …", "") // flags that are left out
				args := shellWords(m[1])
				if strings.HasSuffix(m[1], ":") || len(args) == 0 || strings.ContainsAny(m[1], "…[]") && !strings.Contains(m[1], "=[") { // a sentence, or a sketch
					continue
				}
				found++
				cmd, rest, err := newRootCommand().Find(args)
				if err == nil {
					err = cmd.ParseFlags(rest)
				}
				if err == nil {
					err = cmd.ValidateArgs(cmd.Flags().Args())
				}
				if err != nil {
					t.Errorf("%s: coordinator %s: %v", strings.TrimPrefix(path, root+string(filepath.Separator)), m[1], err)
				}
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if found < 150 {
		t.Errorf("%d commands, want those of all pages", found)
	}
}
