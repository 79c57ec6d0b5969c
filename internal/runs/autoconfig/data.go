package autoconfig

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file has the experiments for which the user gives only a path.

// section matches the start of a section of an experiment, in YAML or JSON.
var section = lazyregexp.New(`(?m)(^|^\s*\{.*)[ \t]*["']?\b(data|model|loss|sampler|tempering|optimizer|train)["']?[ \t]*:[ \t\r]*(\{|#|$)`)

// tableEndings are those of text files that are data, whatever their first lines look like.
var tableEndings = []string{".csv", ".tsv", ".jsonl", ".ndjson"}

// IsData reports whether a path that could not be read as an experiment was meant as data: a pattern, a folder that is not that of a
// run, or a file that has neither the ending nor a section of an experiment.
func IsData(path string) bool {
	ending := strings.ToLower(filepath.Ext(path))
	if ending == ".yaml" || ending == ".yml" {
		return false
	}
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return rowset.Scattered(path)
	case info.IsDir():
		_, err := os.Stat(filepath.Join(path, "experiment.yaml"))
		return errors.Is(err, fs.ErrNotExist)
	case !info.Mode().IsRegular(): // a pipe cannot be read again
		return false
	case slices.Contains(tableEndings, ending):
		return true
	}
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	const headBytes = 4096
	head, err := io.ReadAll(usertext.Unchecked(io.LimitReader(f, headBytes)))
	return err == nil && !section.MatchString(strings.ReplaceAll(string(head), "\r", "\n"))
}

// Name returns the name of the experiment for data: that of the file without its endings, or of the folder.
func Name(path string) string {
	if rowset.Scattered(path) {
		path = rowset.Folder(path)
	}
	if whole, err := filepath.Abs(path); err == nil { // "." has a name too
		path = whole
	}
	name := filepath.Base(path)
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		name = strings.TrimSuffix(name, ".gz")
		name = strings.TrimSuffix(name, filepath.Ext(name))
	}
	const maxLength = 100 // of the name of an experiment
	return usertext.Name(name, maxLength)
}

// ForData returns the experiment for a file, a folder or a pattern, with overrides such as "train.steps=100". Its relative paths start at
// the working directory. Errors are an [*experiment.Error], or those of reading the data.
func ForData(path string, sets []string) (*Choice, error) {
	s, err := sourceOf(path, sets)
	if err != nil {
		return nil, err
	}
	unchosen, assumed, err := s.parseUnchosen()
	if err != nil {
		return nil, err
	}
	c, err := s.choose(unchosen, assumed)
	if err != nil {
		return nil, err
	}
	c.Summary = c.summary()
	for _, note := range c.rows.Notes {
		c.Notes = append(c.Notes, printable(note))
	}
	c.releaseRows()
	return c, nil
}

// ForResuming is [ForData] without a choice, for a run that exists and keeps its own keys. The rows need not be readable without these.
func ForResuming(path string, sets []string) (*experiment.Config, error) {
	s, err := sourceOf(path, sets)
	if err != nil {
		return nil, err
	}
	cfg, _, err := s.parseUnchosen()
	return cfg, err
}

// sourceOf returns an experiment without a text, so that no error points to a line that the user has not written.
func sourceOf(path string, sets []string) (source, error) {
	path = rowset.Each(path, filepath.Clean)
	own := []setting{
		{"name", strconv.Quote(Name(path)), "the data have this name"},
		{"data.path", strconv.Quote(rowset.Each(path, filepath.ToSlash)), "it is the command's argument"},
	}
	if !slices.ContainsFunc(sets, func(set string) bool { return strings.HasPrefix(set, "data.dataset=") }) {
		kind, err := datasets.KindOf(path)
		if err != nil {
			return source{}, err
		}
		own = append(own, setting{"data.dataset", kind, "the content has this format"})
	}
	return source{name: rowset.Name(path), sets: sets, own: own, frontEnd: commandLine}, nil
}
