package guides_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
)

const docs = "../../docs"

// notRun has the beginnings of commands that no test of a page can run, and says what tests them instead.
var notRun = map[string]string{
	"go install github.com/": "needs the network; TestGoInstall in test/install uses a local proxy",
	"go get github.com/":     "the same",
	"pip install git+":       "needs the network; make python-program tests the package",
	"make wheels":            "builds for minutes; python/tests checks the script",
	"make test":              "runs these tests",
	"make build":             "the tests build the programs once, see build",
	"export PATH=":           "checkout sets it",
	"replica --coordinator http://127.0.0.1:8443,": "shows what scripts/cluster.sh has just started",

	"coordinator serve --name a --data-dir /var/lib/kelvin": "needs three machines; TestClusterGuide has three processes",
	"coordinator members remove c":                          "cmd/coordinator/testdata/script/members.txtar",
	"coordinator serve --name d":                            "the same",
	"coordinator serve --name b --data-dir b --join":        "the same",
	"coordinator serve --name c --data-dir c --join":        "the same",
	"coordinator serve …":                                   "flags to add to the others; pkg/coordinator/server tests sign-in, webhooks and backups",
}

// notFollowed has the pages whose commands no test of this package runs, and the reason. TestCommandsOfTheDocsAreThere parses them.
var notFollowed = map[string]string{
	"benchmarks.md": "measurements, which take hours and need data from elsewhere",
	"kubernetes.md": "needs a control plane: make kube-test",
	"gpu.md":        "needs a GPU: make gpu-check",
}

// runnable returns the commands of a page that are not in notRun.
func runnable(page string) []command {
	return slices.DeleteFunc(commands(page), func(c command) bool {
		for prefix := range notRun {
			if strings.HasPrefix(c.text, prefix) {
				return true
			}
		}
		return false
	})
}

// followed records which snippets a test has run.
type followed struct {
	t      *testing.T
	pages  map[string]string // their texts by name
	python map[string]bool   // pages whose Python the test has fetched
	done   []command
}

var following sync.Map // of *followed by *testing.T

// followedBy returns the record of a test. When the test passes, it must have run every snippet of the pages that it opened.
func followedBy(t *testing.T) *followed {
	f, known := following.LoadOrStore(t, &followed{t: t, pages: map[string]string{}, python: map[string]bool{}})
	if !known {
		t.Cleanup(func() {
			if t.Failed() || t.Skipped() {
				return
			}
			for _, gap := range f.(*followed).gaps() {
				t.Errorf("%s: run it, or say in notRun why that is impossible", gap)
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

// gaps describes the snippets that were not run. A command counts if it was run with its line, possibly adapted, or within a longer text.
func (f *followed) gaps() (gaps []string) {
	for name, page := range f.pages {
		if strings.Contains(page, "```python\n") && !f.python[name] {
			gaps = append(gaps, name+": its Python")
		}
		for _, c := range runnable(page) {
			if !slices.ContainsFunc(f.done, func(d command) bool { return d.line == c.line || strings.Contains(d.text, c.text) }) {
				gaps = append(gaps, name+": "+c.text)
			}
		}
	}
	return gaps
}

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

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

// Every page of the manual with commands or Python is named by a test of this package, which then must run all of them, see followedBy.
// Every piece of Go is part of a test or an example, or is a whole program, which TestReadme runs.
func TestEverySnippetHasATest(t *testing.T) {
	var guides, code strings.Builder
	for _, path := range files(t, "_test.go") {
		text := read(t, path)
		code.WriteString(strings.ReplaceAll(text, "\t", ""))
		if strings.HasPrefix(path, "../../test/guides/") && !strings.HasSuffix(path, "/coverage_test.go") {
			guides.WriteString(text)
		}
	}
	snippets := 0
	for _, path := range files(t, ".md") {
		name, inDocs := strings.CutPrefix(path, docs+"/")
		if path == "../../README.md" {
			name = "../README.md"
		} else if !inDocs || strings.HasPrefix(name, "decisions/") || strings.HasPrefix(name, "reference/") || notFollowed[name] != "" {
			continue
		}
		page := read(t, path)
		if (len(runnable(page)) > 0 || strings.Contains(page, "```python\n")) && !strings.Contains(guides.String(), `"`+name+`"`) {
			t.Errorf("%s has commands or Python, and no test in test/guides names it", name)
		}
		for _, b := range block.FindAllStringSubmatch(page, -1) {
			snippets++
			switch language, text := b[1], b[2]; {
			case language == "go":
				if whole := name == "../README.md" && strings.HasPrefix(text, "package main"); !whole && !strings.Contains(code.String(), strings.ReplaceAll(text, "\t", "")) {
					t.Errorf("%s: no test or example has this Go:\n%s", name, text)
				}
			case isShell(language) && !strings.HasPrefix(text, "$ "):
				for line := range strings.Lines(strings.ReplaceAll(text, "\\\n", "")) {
					if strings.TrimSpace(line) != "" && !typed.MatchString(line) {
						t.Errorf("%s: %q would not be run: add its program to typed, or mark output as text", name, line)
					}
				}
			case !isShell(language) && !slices.Contains([]string{"python", "yaml", "json", "conf", "text"}, language):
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
	f.did(command{line: 2, text: "echo adapted"})
	f.did(command{text: "cd x && echo c"})
	if got, want := f.gaps(), []string{"p: its Python", "p: echo b"}; !slices.Equal(got, want) {
		t.Errorf("gaps %q, want %q", got, want)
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
