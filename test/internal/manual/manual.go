// Package manual reads the snippets of the README and the guides, and divides their commands among the tests:
//
//   - .ci/run runs those for which [InCI] is true;
//   - test/install runs the others for which [Installs] is true, on whatever page they are;
//   - the test that opens a page, in test/guides, test/kube or test/slurm, runs all the rest, and fails if one is left over.
package manual

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// root is the root of the repository, from the folder of a package in test/.
const root = "../.."

// Readme is the name of the README among the guides.
const Readme = "../README.md"

// GoGuide is the name of the guide that has a whole program in Go.
const GoGuide = "howto/go.md"

// GoProgram returns that program.
func GoProgram(t *testing.T) string {
	t.Helper()
	for _, b := range Block.FindAllStringSubmatch(Read(t, filepath.Join(root, "docs", GoGuide)), -1) {
		if b[1] == "go" && strings.HasPrefix(b[2], "package main") {
			return b[2]
		}
	}
	t.Fatal(GoGuide + " has no whole program")
	return ""
}

// Guides returns the texts of the README and the guides, by their paths from docs/. The decisions, the generated reference and
// the benchmarks are no guides: the last are a record of measurements, which take hours and need data from elsewhere.
// TestCommandsOfTheDocsAreThere in internal/cli parses the commands of those pages too.
func Guides(t *testing.T) map[string]string {
	t.Helper()
	docs := filepath.Join(root, "docs")
	guides := map[string]string{Readme: Read(t, filepath.Join(docs, Readme))}
	err := fs.WalkDir(os.DirFS(docs), ".", func(name string, _ fs.DirEntry, err error) error {
		if name == "decisions" || name == "reference" || name == "benchmarks" {
			return fs.SkipDir
		}
		if strings.HasSuffix(name, ".md") {
			guides[name] = Read(t, filepath.Join(docs, name))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return guides
}

// Read returns the text of a file.
func Read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// Block matches a block of a page; its groups are the language and the text.
var Block = regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)^```$")

// Command is a line of a page that a reader would type, with the output that the page shows.
type Command struct {
	Line int // of the page, from 1 on
	Text string
	Want []string
}

// Typed matches the beginning of commands. In a block without $, TestEverySnippetHasATest allows no other lines.
var Typed = regexp.MustCompile(`^([A-Z_]+=\S+ )*((bin/)?coordinator|replica|scripts/\S+|make|export|echo|head|install -m|go|pip|python3|kind|kubectl|sbatch|mpirun|torchrun) `)

// IsShell reports whether blocks in a language have commands.
func IsShell(language string) bool {
	return language == "" || language == "sh" || language == "console"
}

// Commands finds the commands in the shell blocks of a Markdown page. If a block has lines that begin with $, its other lines
// are output.
func Commands(page string) (found []Command) {
	inside, prompt := false, false
	lines := strings.Split(page, "\n")
	for i := 0; i < len(lines); i++ {
		line := lines[i]
		if strings.HasPrefix(line, "```") {
			inside = !inside && IsShell(line[3:])
			prompt = inside && i+1 < len(lines) && strings.HasPrefix(lines[i+1], "$ ")
			if !inside && line != "```" { // a block in some language
				for i++; i < len(lines) && lines[i] != "```"; i++ {
				}
			}
			continue
		}
		if !inside || strings.TrimSpace(line) == "" || !prompt && !Typed.MatchString(line) {
			continue
		}
		typed, isCommand := strings.CutPrefix(line, "$ ")
		if prompt && !isCommand {
			last := &found[len(found)-1]
			last.Want = append(last.Want, line)
			continue
		}
		at := i + 1
		for strings.HasSuffix(typed, "\\") && i+1 < len(lines) {
			i++
			typed = strings.TrimSuffix(typed, "\\") + strings.TrimSpace(lines[i])
		}
		found = append(found, Command{Line: at, Text: typed})
	}
	return found
}

// Bare returns a command without its comment.
func Bare(command string) string {
	command, _, _ = strings.Cut(command, " # ")
	return strings.TrimSpace(command)
}

var installing = regexp.MustCompile(`^(go install|go get|go mod edit|pip install|make|python3 scripts/wheels\.py) `)

// Installs reports whether a command builds or installs something, which may take minutes and a network.
func Installs(command string) bool { return installing.MatchString(command) }

// InCI reports whether a command is a stage of .ci/run.
func InCI(t *testing.T, command string) bool {
	t.Helper()
	return slices.Contains(strings.Split(Read(t, filepath.Join(root, ".ci", "run")), "\n"), "stage "+Bare(command))
}
