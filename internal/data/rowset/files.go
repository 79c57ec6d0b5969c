package rowset

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// This file finds the files of a data set that is stored in several. Such a path is a folder, a pattern, or a list:
//
//	rowset.FindFiles("parts", skip)                 // every file in it
//	rowset.FindFiles("parts/train-*.npy", skip)     // those that match
//	rowset.FindFiles(`["b.npy", "more/"]`, skip)    // in this order; see List
//
// The files of a folder or a pattern are in the order of their names, in which numbers count by their value: part-9 comes before part-10.
// The order depends neither on the locale nor on the file system.

// maxFiles is the largest number of files. Each may be mapped, and Linux allows a process 65,530 mappings (vm.max_map_count).
const maxFiles = 50_000

// List returns the path that stands for several paths: their list in JSON.
func List(paths []string) string {
	quoted := make([]string, len(paths))
	for i, path := range paths {
		text, _ := json.Marshal(path) // cannot fail for a string
		quoted[i] = string(text)
	}
	return "[" + strings.Join(quoted, ", ") + "]"
}

// Listed is the inverse of [List]. It returns nil for any other path.
func Listed(path string) (paths []string) {
	if !strings.HasPrefix(path, `["`) || json.Unmarshal([]byte(path), &paths) != nil {
		return nil
	}
	return paths
}

// Each applies a function to a path, or to each path of a list.
func Each(path string, change func(path string) string) string {
	paths := Listed(path)
	if paths == nil {
		return change(path)
	}
	for i := range paths {
		paths[i] = change(paths[i])
	}
	return List(paths)
}

// Scattered reports whether a path is a list or a pattern. A name that exists is no pattern, whatever its characters.
func Scattered(path string) bool { return Listed(path) != nil || isPattern(path) }

func isPattern(path string) bool {
	for ; missing(path) && path != filepath.Dir(path); path = filepath.Dir(path) {
		if strings.ContainsAny(filepath.Base(path), "*?[") {
			return true
		}
	}
	return false
}

func missing(path string) bool {
	_, err := os.Lstat(path)
	return err != nil && !errors.Is(err, fs.ErrPermission) // Windows has another error for names with wildcards
}

// Folder returns the folder at which paths start that are relative to this one: the folder that it is in. For a list it is that of the
// first path, and for a pattern the one above its wildcards.
func Folder(path string) string {
	if paths := Listed(path); paths != nil {
		path = paths[0]
	}
	for path = filepath.Dir(path); isPattern(path); {
		path = filepath.Dir(path)
	}
	return path
}

// Name returns the name of the data set, which a folder with copies of its files can have too. It looks only at the text.
func Name(path string) string {
	if name := filepath.Base(path); Listed(path) == nil && !strings.ContainsAny(name, "*?") {
		return name
	}
	return "shards"
}

// Numbered returns the name for a copy of file number i, so that a folder of such copies has the same order.
func Numbered(i int, file string) string { return fmt.Sprintf("%05d-%s", i, filepath.Base(file)) }

// FindFiles returns the files of a folder, a pattern or a list in their order, and nil for any other path. skip reports which names folders and
// patterns leave out; so are marks such as _SUCCESS, which begin with _ and have no ending. It is an error if there are no files, if one
// occurs twice, or if a folder has folders. Errors begin with a path.
func FindFiles(path string, skip func(name string) bool) ([]string, error) {
	paths := Listed(path)
	if paths == nil {
		if info, err := os.Stat(path); !isPattern(path) && (err != nil || !info.IsDir()) {
			return nil, nil
		}
		paths = []string{path}
	}
	ignored := func(name string) bool { return skip != nil && skip(name) || name[0] == '_' && filepath.Ext(name) == "" }
	var files []string
	for _, path := range paths {
		more, err := filesOf(path, ignored)
		if err != nil {
			return nil, err
		}
		files = append(files, more...)
	}
	if len(files) > maxFiles {
		return nil, fmt.Errorf("%s: %d files, want at most %d: join them into larger ones", paths[0], len(files), maxFiles)
	}
	seen := map[string]bool{}
	for _, file := range files {
		if seen[file] {
			return nil, fmt.Errorf("%s: twice in the list, want each file once", file)
		}
		seen[file] = true
	}
	return files, nil
}

// ErrNoFiles says that a folder has no files.
var ErrNoFiles = errors.New("a folder without files")

// filesOf returns the files of a path that is no list.
func filesOf(path string, ignored func(string) bool) (files []string, err error) {
	if isPattern(path) {
		if files, err = matches(path, ignored); err == nil && files == nil {
			err = fmt.Errorf("%s: no file matches", path)
		}
	} else if info, failed := os.Stat(path); failed == nil && info.IsDir() {
		if files, err = entries(path, "*", ignored); err == nil && files == nil {
			err = fmt.Errorf("%s: %w", path, ErrNoFiles)
		}
	} else {
		files = []string{path}
	}
	if err != nil {
		return nil, err
	}
	for _, file := range files {
		switch info, err := os.Stat(file); {
		case err != nil:
			return nil, fmt.Errorf("%s: %w", file, errors.Unwrap(err))
		case info.IsDir():
			return nil, fmt.Errorf("%s: a folder among the shards, want files: a pattern such as %s takes those in folders", file, filepath.Join(filepath.Dir(file), "*", "*"))
		}
	}
	return files, nil
}

// matches is [filepath.Glob] in the order of shards, except that the part of the pattern that exists is taken literally: the folder of an
// experiment may have brackets in its name.
func matches(pattern string, ignored func(string) bool) (out []string, err error) {
	if !isPattern(pattern) {
		return []string{pattern}, nil
	}
	folders, err := matches(filepath.Dir(pattern), ignored)
	if err != nil {
		return nil, err
	}
	for _, folder := range folders {
		if info, err := os.Stat(folder); err != nil || !info.IsDir() {
			continue
		}
		found, err := entries(folder, filepath.Base(pattern), ignored)
		if err != nil {
			return nil, err
		}
		out = append(out, found...)
	}
	return out, nil
}

// entries returns the paths in a folder whose names match a pattern, in order.
func entries(folder, pattern string, ignored func(string) bool) (out []string, err error) {
	all, err := os.ReadDir(folder)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", folder, errors.Unwrap(err))
	}
	slices.SortFunc(all, func(a, b fs.DirEntry) int { return compare(a.Name(), b.Name()) })
	for _, e := range all {
		matched, err := filepath.Match(pattern, e.Name())
		if err != nil {
			return nil, fmt.Errorf("%s: %w, want *, ? and ranges such as [0-4]", filepath.Join(folder, pattern), err)
		}
		if matched && !ignored(e.Name()) {
			out = append(out, filepath.Join(folder, e.Name()))
		}
	}
	return out, nil
}

// compare orders names by their bytes, but runs of digits by their value. Names that differ only in leading zeros are ordered by bytes.
func compare(a, b string) int {
	digits := func(s string) (value, rest string) {
		rest = strings.TrimLeft(s, "0123456789")
		return strings.TrimLeft(s[:len(s)-len(rest)], "0"), rest
	}
	x, y := a, b
	for x != "" && y != "" {
		m, afterX := digits(x)
		n, afterY := digits(y)
		order := cmp.Or(cmp.Compare(len(m), len(n)), cmp.Compare(m, n))
		if afterX == x || afterY == y { // not two numbers
			order, afterX, afterY = cmp.Compare(x[0], y[0]), x[1:], y[1:]
		}
		if order != 0 {
			return order
		}
		x, y = afterX, afterY
	}
	return cmp.Or(cmp.Compare(len(x), len(y)), cmp.Compare(a, b))
}
