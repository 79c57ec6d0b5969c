package runs

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// SweepFile is in the folder of a sweep, next to the folders of its runs.
const SweepFile = "sweep.json"

// place is the folder of a run.
type place struct {
	dir   string
	sweep string    // the sweep that it is in, or the path from the searched folder to the one that it is in
	at    time.Time // time of the folder: when a file was last added, replaced or removed
}

// seenFolder is what was found in a folder at the last look.
type seenFolder struct {
	at         time.Time
	real       string // its path without links
	run, sweep bool
	inner      []fs.DirEntry // folders and links; nil before they are read
}

// folderFinder finds the folders of runs. It caches the results, since most folders have not changed since the last look half a second ago.
type folderFinder map[string]seenFolder

// coarseTime is the precision of the times of some file systems: a younger folder can change and keep its time.
const coarseTime = 2 * time.Second

func (f folderFinder) look(dir string, at time.Time) seenFolder {
	if seen := f[dir]; !at.IsZero() && seen.at.Equal(at) {
		return seen
	}
	has := func(file string) bool {
		_, err := os.Stat(filepath.Join(dir, file))
		return err == nil
	}
	seen := seenFolder{real: PageID(dir), run: has(model.ExperimentFile)}
	if time.Since(at).Abs() > coarseTime {
		seen.at = at
	}
	if real, err := filepath.EvalSymlinks(seen.real); err == nil {
		seen.real = real
	}
	seen.sweep = !seen.run && has(SweepFile)
	f[dir] = seen
	return seen
}

// listInner returns the folders and links in a folder that was just looked at.
func (f folderFinder) listInner(dir string) []fs.DirEntry {
	seen := f[dir]
	if seen.inner == nil {
		seen.inner = []fs.DirEntry{}
		entries, _ := os.ReadDir(dir) // what cannot be read has no runs
		for _, e := range entries {
			if e.IsDir() || e.Type()&fs.ModeSymlink != 0 {
				seen.inner = append(seen.inner, e)
			}
		}
		f[dir] = seen
	}
	return seen.inner
}

// The search has limits, since the folder above a run may be a home directory: only so many inner folders that are neither runs nor sweeps
// are opened, the nearest first, and only so many folders and links in them are looked at.
const (
	maxStrayFolders = 256
	maxStrayEntries = 4096
)

// places returns those of the folders that are a run's, and the runs in the others and further down. A link to a folder that is found
// anyway is left out.
func (f folderFinder) places(dirs ...string) (out []place) {
	type candidate struct {
		dir, sweep string
		name       string // "" for one of dirs
		linked     bool
	}
	var next, links []candidate
	found, strays, entries := map[string]bool{}, 0, 0
	visit := func(c candidate) {
		info, err := os.Stat(c.dir)
		if err != nil || !info.IsDir() { // a missing folder may appear later
			return
		}
		seen := f.look(c.dir, info.ModTime())
		if c.linked && found[seen.real] {
			return
		}
		found[seen.real] = true
		group := path.Join(c.sweep, c.name)
		switch {
		case strings.HasPrefix(c.name, files.TempPrefix):
			return
		case seen.run:
			out = append(out, place{c.dir, c.sweep, info.ModTime()})
			return
		case c.name == "" && seen.sweep:
			group = filepath.Base(PageID(c.dir))
		case c.name != "" && !seen.sweep:
			if strays++; strays > maxStrayFolders || c.name[0] == '.' || entries+len(f.listInner(c.dir)) > maxStrayEntries {
				return
			}
			entries += len(f.listInner(c.dir))
		}
		for _, e := range f.listInner(c.dir) {
			inner := candidate{filepath.Join(c.dir, e.Name()), group, e.Name(), c.linked || !e.IsDir()}
			switch {
			case seen.sweep && e.Name()[0] == '.': // That has the inputs of the sweep.
			case inner.linked:
				links = append(links, inner)
			default:
				next = append(next, inner)
			}
		}
	}
	for _, dir := range dirs {
		next = append(next, candidate{dir: dir})
		for i := 0; i < len(next); i++ {
			visit(next[i])
		}
		next = nil
	}
	for i := 0; i < len(links); i++ {
		visit(links[i])
	}
	return out
}
