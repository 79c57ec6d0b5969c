// Package examples makes the experiments of this folder part of the program, for users without the source.
//
//	for _, name := range examples.Names() {
//		fmt.Println(name, examples.About(name))
//	}
//	files, err := examples.Write("digits", ".", false) // digits.yaml, data/digits.npz and data/README.md
package examples

import (
	"bytes"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
)

// content has every experiment in this folder with the files that it reads, and the attributions of the data.
//
//go:embed *.yaml */*.yaml data rna/README.md rna/*.gz python/*.onnx
var content embed.FS

// Names returns the names of the examples, which are their paths without the ending: two-moons, digits/conv.
func Names() (names []string) {
	for _, pattern := range []string{"*.yaml", "*/*.yaml"} {
		files, err := fs.Glob(content, pattern)
		if err != nil {
			panic(err) // the pattern is valid
		}
		for _, file := range files {
			names = append(names, strings.TrimSuffix(file, ".yaml"))
		}
	}
	return names
}

// Text returns the file of an example. If there is no such example, the error wraps fs.ErrNotExist and suggests a similar name.
func Text(name string) ([]byte, error) {
	name = strings.TrimPrefix(strings.TrimSuffix(filepath.ToSlash(name), ".yaml"), "examples/")
	if !slices.Contains(Names(), name) {
		text := "see `coordinator init`"
		if near, ok := experiment.Nearest(name, Names()); ok {
			text = "did you mean " + near + "?"
		}
		return nil, refusal{fmt.Sprintf("example %q: there is no such example, %s", name, text), fs.ErrNotExist}
	}
	text, err := content.ReadFile(name + ".yaml")
	return bytes.ReplaceAll(text, []byte(" examples/"), []byte(" ")), err // the path that it has after Write
}

// refusal is an error with its own text that wraps an error of package fs.
type refusal struct {
	text string
	is   error
}

func (r refusal) Error() string { return r.text }
func (r refusal) Unwrap() error { return r.is }

// About returns the first sentence of an example's file.
func About(name string) string {
	text, err := Text(name)
	if err != nil {
		return ""
	}
	var about []string
	for line := range strings.Lines(string(text)) {
		line, comment := strings.CutPrefix(strings.TrimSpace(line), "#")
		if line = strings.TrimSpace(line); !comment || line == "" {
			break
		}
		about = append(about, line)
	}
	sentence, _, _ := strings.Cut(strings.Join(about, " ")+" ", ". ")
	return strings.TrimSuffix(strings.TrimSpace(sentence), ".")
}

// Files returns an example's file and the files that it reads, with the attributions of the data, by their paths relative to the same folder.
func Files(name string) (map[string][]byte, error) {
	text, err := Text(name)
	if err != nil {
		return nil, err
	}
	file := strings.TrimPrefix(strings.TrimSuffix(filepath.ToSlash(name), ".yaml"), "examples/") + ".yaml"
	cfg, err := recipes.Parse(file, text, nil)
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{file: text}
	reads := []string{cfg.Data.Path}
	for _, model := range cfg.Model.Files() {
		reads = append(reads, *model)
	}
	for _, read := range reads {
		if read == "" {
			continue
		}
		read = path.Join(path.Dir(file), read)
		if (cfg.Data.Dataset == "idx" || cfg.Data.Dataset == "cifar10") && read == path.Join(path.Dir(file), cfg.Data.Path) { // MNIST and CIFAR-10 are the user's to download
			continue
		}
		if files[read], err = content.ReadFile(read); err != nil {
			return nil, err
		}
		about := path.Join(path.Dir(read), "README.md")
		if text, err := content.ReadFile(about); err == nil {
			files[about] = text
		}
	}
	return files, nil
}

// Write writes an example with the files that it reads into a folder, and returns their paths, the experiment's first. If a file exists
// with other content and overwrite is false, it writes nothing, and the error wraps fs.ErrExist.
func Write(name, dir string, overwrite bool) (written []string, err error) {
	files, err := Files(name)
	if err != nil {
		return nil, err
	}
	for file, text := range files {
		to := filepath.Join(dir, filepath.FromSlash(file))
		written = append(written, to)
		switch old, err := os.ReadFile(to); {
		case errors.Is(err, fs.ErrNotExist), err == nil && (overwrite || bytes.Equal(old, text)):
		case err != nil:
			return nil, err
		default:
			return nil, refusal{fmt.Sprintf("%s: exists with other content, use --force to overwrite it, or --dir for another folder", to), fs.ErrExist}
		}
	}
	slices.SortFunc(written, func(a, b string) int {
		if x, y := strings.HasSuffix(a, ".yaml"), strings.HasSuffix(b, ".yaml"); x != y {
			if x {
				return -1
			}
			return 1
		}
		return strings.Compare(a, b)
	})
	for file, text := range files {
		to := filepath.Join(dir, filepath.FromSlash(file))
		if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
			return nil, err
		}
		if err := os.WriteFile(to, text, 0o644); err != nil {
			return nil, err
		}
	}
	return written, nil
}
