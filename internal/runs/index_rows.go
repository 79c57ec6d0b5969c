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
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// rowFiles are the files from which the row of a run is read. It is read again when one of them changes.
var rowFiles = [...]string{runlog.RunInfoFile, evaluationFile, model.ExperimentFile, runlog.MetricsFile, notesFile, OutdatedFile}

type stamps [len(rowFiles)]struct {
	at   time.Time
	size int64
}

// keptRow is the cached row of a run.
type keptRow struct {
	files stamps
	at    time.Time // time of the folder
	until time.Time // when to check its files again even if the folder has not changed
	row   dashboard.Run
}

// rowKeeper caches rows, since nearly all of a thousand runs are the same as half a second ago.
type rowKeeper struct {
	mu   sync.Mutex
	rows map[string]*keptRow
}

// firstRows limits the time for reading new rows in one call, so that a folder with thousands of runs appears step by step.
const firstRows = 300 * time.Millisecond

// list returns the rows of runs.
func (k *rowKeeper) list(places []place) (out []dashboard.Run) {
	k.mu.Lock()
	defer k.mu.Unlock()
	began := time.Now()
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
			row = readRow(id, p, files, row)
		}
		row.at, row.until = p.at, began.Add(lookLater)
		if row.going() {
			row.until = began
		}
		rows[id] = row
	}
	k.rows = rows
	for _, id := range slices.Sorted(maps.Keys(rows)) {
		out = append(out, rows[id].row)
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
	d := &dashboard.Details{Sweep: p.sweep, Stated: listStated(info)}
	if d.Summary, _ = ReadSummary(p.dir); d.Summary != nil { // A damaged evaluation leaves the other columns.
		d.Why, row.row.Step = d.Summary.Why, d.Summary.Steps
	}
	if before != nil && before.files[2] == seen[2] {
		d.Settings, d.Experiment = before.row.Details.Settings, before.row.Details.Experiment
	} else if text, err := files.ReadText(filepath.Join(p.dir, model.ExperimentFile)); err == nil {
		d.Settings = report.SettingsMap(text)
		d.Experiment = &dashboard.Experiment{Dir: p.dir, Config: sync.OnceValues(func() (*experiment.Config, error) { return LoadExperiment(p.dir) })}
	}
	if note, err := ReadNote(p.dir); err != nil {
		d.Note.Text = err.Error()
	} else {
		d.Note = note
	}
	row.row.Details = d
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
