package runs

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// SweepFile is in the folder of a sweep, next to the folders of its runs.
const SweepFile = "sweep.json"

// place is the folder of a run.
type place struct {
	dir, sweep string
	at         time.Time // time of the folder: when a file was last added, replaced or removed
}

// seenFolder is what was found in a folder at the last look.
type seenFolder struct {
	at         time.Time
	run, sweep bool
}

// folderFinder finds the folders of runs. It caches the results, since most folders have not changed since the last look half a second ago.
type folderFinder map[string]seenFolder

func (f folderFinder) look(dir string, at time.Time) seenFolder {
	if seen := f[dir]; !at.IsZero() && seen.at.Equal(at) {
		return seen
	}
	has := func(file string) bool {
		_, err := os.Stat(filepath.Join(dir, file))
		return err == nil
	}
	seen := seenFolder{at: at, run: has(model.ExperimentFile)}
	seen.sweep = !seen.run && has(SweepFile)
	f[dir] = seen
	return seen
}

// places returns the folder itself if it is a run's, else the runs in it, including those of sweeps.
func (f folderFinder) places(dir string) (out []place) {
	top := f.look(dir, time.Time{})
	if top.run {
		return []place{{dir: dir, at: written(dir)}}
	}
	var within func(dir, sweep string)
	within = func(dir, sweep string) {
		entries, _ := os.ReadDir(dir) // a missing folder may appear later
		for _, e := range entries {
			info, err := e.Info()
			if err != nil || !e.IsDir() || sweep != "" && e.Name()[0] == '.' { // That has the inputs of the sweep.
				continue
			}
			inner := filepath.Join(dir, e.Name())
			if seen := f.look(inner, info.ModTime()); seen.run {
				out = append(out, place{inner, sweep, info.ModTime()})
			} else if seen.sweep && sweep == "" {
				within(inner, e.Name())
			}
		}
	}
	if top.sweep {
		within(dir, filepath.Base(PageID(dir)))
	} else {
		within(dir, "")
	}
	return out
}

// rowFiles are the files from which the row of a run is read. It is read again when one of them changes.
var rowFiles = [...]string{runlog.RunInfoFile, evaluationFile, model.ExperimentFile, runlog.MetricsFile, notesFile}

type stamps [len(rowFiles)]struct {
	at   time.Time
	size int64
}

// keptRow is the cached row of a run.
type keptRow struct {
	files    stamps
	at       time.Time // time of the folder
	until    time.Time // when to check its files again even if the folder has not changed
	row      dashboard.Run
	details  dashboard.Details
	settings map[string]string // all of them
	sent     *dashboard.Details
}

// rowKeeper caches rows, since nearly all of a thousand runs are the same as half a second ago.
type rowKeeper struct {
	mu     sync.Mutex
	rows   map[string]*keptRow
	varied []string // settings with different values in the runs
}

// firstRows limits the time for reading new rows in one call, so that a folder with thousands of runs appears step by step.
const firstRows = 300 * time.Millisecond

// list returns the rows of runs.
func (k *rowKeeper) list(places []place) (out []dashboard.Run) {
	k.mu.Lock()
	defer k.mu.Unlock()
	began, changed := time.Now(), false
	rows := make(map[string]*keptRow, len(places))
	for _, p := range places {
		id := PageID(p.dir)
		if rows[id] != nil {
			continue
		}
		row := k.rows[id]
		if row == nil && time.Since(began) > firstRows {
			continue // next time
		}
		if row != nil && row.at.Equal(p.at) && began.Before(row.until) {
			rows[id] = row
			continue
		}
		files := stampsOf(p.dir)
		if row == nil || row.files != files || row.going() {
			row, changed = readRow(id, p, files, row), true
		}
		row.at, row.until = p.at, began.Add(lookLater)
		if row.going() {
			row.until = began
		}
		rows[id] = row
	}
	if changed || len(rows) != len(k.rows) {
		k.rows = rows
		all := make([]map[string]string, 0, len(rows))
		for _, row := range rows {
			all = append(all, row.settings)
		}
		k.varied = report.DifferingSettings(all)
	}
	for _, id := range slices.Sorted(maps.Keys(rows)) {
		out = append(out, rows[id].told(k.varied))
	}
	slices.SortStableFunc(out, func(a, b dashboard.Run) int { return b.Started.Compare(a.Started) })
	return out
}

// lookLater is the time between checks of the files of an ended run. Programs replace files, which changes the time of the folder, but an
// editor may write in place.
const lookLater = 10 * time.Second

// going reports whether the row can change without any file changing: a run without signs of life counts as interrupted after a while.
func (k *keptRow) going() bool { return k.row.Phase == running || k.row.Phase == evaluating }

func stampsOf(dir string) (out stamps) {
	for i, name := range rowFiles {
		if info, err := os.Stat(filepath.Join(dir, name)); err == nil {
			out[i].at, out[i].size = info.ModTime(), info.Size()
		}
	}
	return out
}

// readRow reads the row of a run. It takes what has not changed from before.
func readRow(id string, p place, seen stamps, before *keptRow) *keptRow {
	info, _ := runlog.ReadRunInfo(p.dir) // a new run has no run.json yet
	row := &keptRow{files: seen, row: rowOf(id, p.dir, info)}
	d := &row.details
	d.Sweep = p.sweep
	if run, _ := ReadSummary(p.dir); run != nil { // A damaged evaluation leaves the other columns.
		figure := func(key string) *float64 {
			if !run.Has(key) {
				return nil
			}
			return new(run.Figures[key])
		}
		d.Why, d.Seconds, d.Chains = run.Why, run.Figures[summary.SecondsKey], run.Verdict
		d.Loss, d.NLL, d.MMD2 = figure(summary.LossKey), figure(summary.NLLKey), figure(summary.MMDKey)
		row.row.Step = run.Steps
	}
	if before != nil && before.files[2] == seen[2] {
		row.settings = before.settings
	} else if text, err := files.ReadText(filepath.Join(p.dir, model.ExperimentFile)); err == nil {
		row.settings = report.SettingsMap(text)
	}
	d.Note, _ = ReadNote(p.dir)
	return row
}

// told returns the row with the settings in varied.
func (k *keptRow) told(varied []string) dashboard.Run {
	d := k.details
	d.Settings = report.PickSettings(k.settings, varied)
	if k.sent == nil || !maps.Equal(k.sent.Settings, d.Settings) {
		k.sent = &d
	}
	row := k.row
	row.Details = k.sent
	return row
}

// File implements [dashboard.Library].
func (g *Gallery) File(_ context.Context, id, name string) (*os.File, error) {
	p, err := g.find(id)
	if err != nil {
		return nil, err
	}
	root, err := os.OpenRoot(p.dir) // prevents access outside of the folder
	if err != nil {
		return nil, err
	}
	defer root.Close()
	if !slices.ContainsFunc(filesOf(p.dir), func(f dashboard.File) bool { return f.Name == name }) {
		return nil, &os.PathError{Op: "open", Path: name, Err: os.ErrNotExist}
	}
	return root.Open(name)
}

// filesOf returns the files of a run's folder that users may want to open, without cuts and frames.
func filesOf(dir string) (out []dashboard.File) {
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		if info, err := e.Info(); err == nil && info.Mode().IsRegular() && e.Name()[0] != '.' {
			out = append(out, dashboard.File{Name: e.Name(), Bytes: info.Size()})
		}
	}
	return out
}
