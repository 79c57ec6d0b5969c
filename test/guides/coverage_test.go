package guides_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/test/internal/manual"
)

const docs = "../../docs"

// runnable returns the commands that the test of a page must run; package manual says who runs the others.
func runnable(page string) (found []command) {
	for _, c := range manual.Commands(page) {
		if !manual.Installs(c.Text) {
			found = append(found, command{c.Line, c.Text, c.Want})
		}
	}
	return found
}

// followed records which snippets a test has run.
type followed struct {
	t     *testing.T
	pages map[string]string // their texts by name
	done  []command
}

var following sync.Map // of *followed by *testing.T

// followedBy returns the record of a test. When the test passes, it must have run every snippet of the pages that it opened.
func followedBy(t *testing.T) *followed {
	f, known := following.LoadOrStore(t, &followed{t: t, pages: map[string]string{}})
	if !known {
		t.Cleanup(func() {
			if t.Failed() || t.Skipped() {
				return
			}
			for _, gap := range f.(*followed).gaps() {
				t.Errorf("%s: was not run", gap)
			}
		})
	}
	return f.(*followed)
}

// open returns the text of a page, by its path from docs/.
func (f *followed) open(page string) string {
	f.t.Helper()
	f.pages[page] = read(f.t, filepath.Join(docs, page))
	return f.pages[page]
}

func (f *followed) did(c command) { f.done = append(f.done, c) }

// gaps describes the snippets that were not run. A snippet counts if it was run within a longer text, and a command also if it was run
// with its line, possibly adapted.
func (f *followed) gaps() (gaps []string) {
	lines := map[int]int{} // how often each was run: several pages may have a command there
	for _, d := range f.done {
		lines[d.line]++
	}
	within := func(text string) bool {
		return slices.ContainsFunc(f.done, func(d command) bool { return strings.Contains(d.text, text) })
	}
	for name, page := range f.pages {
		for _, b := range block.FindAllStringSubmatch(page, -1) {
			if first, _, _ := strings.Cut(b[2], "\n"); b[1] == "python" && !within(b[2]) {
				gaps = append(gaps, name+": the Python that begins with "+first)
			}
		}
		for _, c := range runnable(page) {
			if lines[c.line]--; lines[c.line] < 0 && !within(c.text) {
				gaps = append(gaps, name+": "+c.text)
			}
		}
	}
	return gaps
}

var read = manual.Read

// files returns the files of the repository with one of the endings, by their paths from this folder.
func files(t *testing.T, endings ...string) (paths []string) {
	t.Helper()
	err := filepath.WalkDir("../..", func(path string, d fs.DirEntry, err error) error {
		path = filepath.ToSlash(path)
		if err == nil && d.IsDir() && path != "../.." && (d.Name()[0] == '.' || slices.Contains([]string{"../../bin", "../../dist", "../../runs"}, path)) {
			return fs.SkipDir
		}
		if err == nil && slices.ContainsFunc(endings, func(e string) bool { return strings.HasSuffix(path, e) }) {
			paths = append(paths, path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return paths
}

// testsByText returns, for each string in the tests that follow pages, the files that have it.
func testsByText(t *testing.T) map[string][]string {
	t.Helper()
	tests := map[string][]string{}
	for _, path := range files(t, "_test.go") {
		name := strings.TrimPrefix(path, "../../")
		if dir := filepath.Base(filepath.Dir(name)); dir != "guides" && dir != "kube" && dir != "slurm" || !strings.HasPrefix(name, "test/") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			if literal, ok := node.(*ast.BasicLit); ok {
				text := strings.Trim(literal.Value, `"`)
				tests[text] = slices.Compact(append(tests[text], name))
			}
		}
	}
	return tests
}

// publicCode returns, without tabs, the tests and examples that reach Kelvin as a user's program does: from outside of the package that
// they test, and through no internal package.
func publicCode(t *testing.T) string {
	t.Helper()
	var code strings.Builder
	for _, path := range files(t, "_test.go", "examples/go-network/main.go") {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ImportsOnly)
		if err != nil {
			t.Fatal(err)
		}
		outside := file.Name.Name == "main" || strings.HasSuffix(file.Name.Name, "_test")
		if outside && !slices.ContainsFunc(file.Imports, func(i *ast.ImportSpec) bool { return strings.Contains(i.Path.Value, "/internal/") }) {
			code.WriteString(strings.ReplaceAll(read(t, path), "\t", ""))
		}
	}
	return code.String()
}

// Every guide with commands or Python is named by a test, which then must run all of them: see followedBy, and page in test/kube. Every
// piece of Go is part of publicCode, or is a whole program, which TestGoGuide runs. With -v it lists who runs each command.
func TestEverySnippetHasATest(t *testing.T) {
	code, tests, guides, snippets := publicCode(t), testsByText(t), manual.Guides(t), 0
	for _, name := range slices.Sorted(maps.Keys(guides)) {
		page := guides[name]
		if (len(runnable(page)) > 0 || strings.Contains(page, "```python\n")) && tests[name] == nil {
			t.Errorf("%s has commands or Python, and no test in test/guides, test/kube or test/slurm names it", name)
		}
		for _, c := range manual.Commands(page) {
			by := strings.Join(tests[name], ", ")
			switch {
			case strings.Contains(manual.Bare(c.Text), "…"):
				t.Errorf("%s:%d: %s: want a whole command, or prose", name, c.Line, c.Text)
			case manual.Installs(c.Text) && manual.InCI(t, c.Text):
				by = ".ci/run"
			case strings.HasPrefix(c.Text, "make test"): // test/install would start itself
				t.Errorf("%s:%d: %s: want it to be a stage of .ci/run", name, c.Line, c.Text)
			case manual.Installs(c.Text):
				by = "test/install"
			}
			t.Logf("%s:%d: %.50s: %s", name, c.Line, manual.Bare(c.Text), by)
		}
		for _, b := range block.FindAllStringSubmatch(page, -1) {
			snippets++
			switch language, text := b[1], b[2]; {
			case language == "go":
				if text != manual.GoProgram(t) && !strings.Contains(code, strings.ReplaceAll(text, "\t", "")) {
					t.Errorf("%s: no test or example that imports only public packages has this Go:\n%s", name, text)
				}
				if strings.Contains(text, "/internal/") {
					t.Errorf("%s: this Go imports an internal package:\n%s", name, text)
				}
			case manual.IsShell(language) && !strings.HasPrefix(text, "$ "):
				for line := range strings.Lines(strings.ReplaceAll(text, "\\\n", "")) {
					if strings.TrimSpace(line) != "" && !manual.Typed.MatchString(line) {
						t.Errorf("%s: %q would not be run: add its program to manual.Typed, or mark output as text", name, line)
					}
				}
			case !manual.IsShell(language) && !slices.Contains([]string{"python", "yaml", "json", "conf", "text", "mermaid"}, language):
				t.Errorf("%s: no test knows blocks of %s", name, language)
			}
		}
	}
	if snippets < 100 {
		t.Errorf("%d snippets, want those of all pages", snippets)
	}
}

func TestSnippetsThatWereNotRunAreFound(t *testing.T) {
	f := followed{pages: map[string]string{"p": "```\necho a\necho b\necho c\nmake test\n```\n```python\npass\n```\n"}}
	f.did(command{line: 2, text: "echo other"})
	f.did(command{text: "cd x && echo c"})
	if got, want := f.gaps(), []string{"p: the Python that begins with pass", "p: echo b"}; !slices.Equal(got, want) {
		t.Errorf("gaps %q, want %q", got, want)
	}
	f = followed{pages: map[string]string{"p": "```\necho a\n```\n", "q": "```\necho b\n```\n"}}
	if f.did(command{line: 2, text: "echo other"}); len(f.gaps()) != 1 {
		t.Errorf("gaps %q, want one of the two commands in line 2", f.gaps())
	}
}

var (
	markdownLink = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	namedPage    = regexp.MustCompile(`\bdocs/[\w/.-]+\.md(#[\w-]+)?`)
	heading      = regexp.MustCompile(`(?m)^#+ (.*)$`)
	punctuation  = regexp.MustCompile(`[^\pL\pN _-]`)
)

// Links between pages lead to files and headings, and so do the names of pages in code, messages and alerts.
func TestLinksLeadSomewhere(t *testing.T) {
	check := func(from, dir, target string) {
		file, anchor, _ := strings.Cut(target, "#")
		to := filepath.Join(dir, file)
		if file == "" {
			to = from
		}
		if _, err := os.Stat(to); err != nil {
			t.Errorf("%s: %s: no such file", from, target)
		} else if anchor != "" && strings.HasSuffix(to, ".md") && !slices.ContainsFunc(heading.FindAllStringSubmatch(read(t, to), -1), func(h []string) bool {
			return strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(h[1]), ""), " ", "-") == anchor
		}) {
			t.Errorf("%s: %s: no such heading", from, target)
		}
	}
	for _, path := range files(t, ".md") {
		for _, m := range markdownLink.FindAllStringSubmatch(block.ReplaceAllString(read(t, path), ""), -1) {
			if !strings.Contains(m[1], "://") {
				check(path, filepath.Dir(path), m[1])
			}
		}
	}
	for _, path := range files(t, ".go", ".py", ".sh", ".yaml", ".js", "Makefile") {
		for _, name := range namedPage.FindAllString(read(t, path), -1) {
			check(path, "../..", name)
		}
	}
}
