package runs

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Outcome is the summary of a run, with what a comparison needs for its settings and its curves.
type Outcome struct {
	*summary.Run
	Dir     string // "" for a job of a cluster
	Config  *experiment.Config
	Records []runlog.Record
	Stated  []string // the keys that the user has set, at the start or on resuming; nil if they are not known

	FilesElsewhere bool // the paths of its data are of other machines, so that a comparison must not open them
}

// ReadOutcome reads what a run has written so far. It may still be training.
func ReadOutcome(dir string) (*Outcome, error) {
	cfg, err := LoadExperiment(dir)
	if err != nil {
		return nil, err
	}
	o := &Outcome{Dir: dir, Config: cfg}
	if o.Records, err = runlog.ReadMetrics(dir); err != nil && !errors.Is(err, fs.ErrNotExist) { // It may have failed before its first step.
		return nil, fmt.Errorf("run %s: %w", dir, err)
	}
	if o.Run, err = ReadSummary(dir); err != nil {
		return nil, err
	}
	info, _ := runlog.ReadRunInfo(dir) // There is none before the first cut, and the summary has reported other errors.
	o.Stated = listStated(info)
	return o, nil
}

// listStated returns [Outcome.Stated].
func listStated(info runlog.RunInfo) []string {
	keys := info.Stated
	for _, change := range info.Changes {
		keys = append(keys, change.Key)
	}
	return keys
}

// ListRuns returns the folders of the runs of a sweep, and any other folder itself.
func ListRuns(dir string) (dirs []string) {
	finder := folderFinder{}
	if !finder.look(dir, time.Time{}).sweep {
		return []string{dir}
	}
	for _, p := range finder.places(dir) {
		dirs = append(dirs, p.dir)
	}
	return dirs
}

// ReadSummary returns the summary of the run in a folder. It reads only small files and the end of the metrics, and does not check the
// experiment, so that a thousand runs are listed quickly. If the evaluation is damaged, it returns the summary without it, and the error.
func ReadSummary(dir string) (*summary.Run, error) {
	text, err := files.ReadText(filepath.Join(dir, model.ExperimentFile))
	if err != nil {
		return nil, fmt.Errorf("run %s: %w", dir, err)
	}
	info, err := runlog.ReadRunInfo(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // There is none before the first cut.
		return nil, fmt.Errorf("run %s: %w", dir, err)
	}
	s := summary.Source{Steps: max(info.Steps, info.Reached), StepsWanted: progress.KnownSteps(info.StepsWanted), Seconds: info.Seconds, Settings: report.SettingsMap(text)}
	s.Name = cmp.Or(info.Name, s.Settings["name"])
	s.State, s.Why = stateOf(dir, info)
	records := readLastRecords(filepath.Join(dir, runlog.MetricsFile), summary.LossRecords)
	_, s.Losses = runlog.Series(records, summary.LossKey)
	if n := len(records); n > 0 && info.Finished.IsZero() { // run.json knows only the last cut
		s.Steps, s.Seconds = max(s.Steps, records[n-1].Step), max(s.Seconds, records[n-1].Seconds)
	}
	ev, err := ReadStoredEvaluation(dir, StoredWeights{Step: s.Steps})
	if _, outdated := errors.AsType[*OutdatedError](err); outdated || errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	if s.Result = evaluate.ResultOf(ev); ev != nil && ev.Checksum != nil {
		s.Checksum = *ev.Checksum
	}
	if s.Checksum == "" && s.Settings["data.path"] != "" {
		s.Checksum = folder{dir: dir}.readChecksum(info.Steps)
	}
	return summary.New(s), err
}

// readChecksum returns that of the rows on which the cut of a step was trained; "" if it cannot be read.
func (f folder) readChecksum(step int) string {
	facts, _ := cuts.LoadFacts(f.cuts(), step)
	text, _ := checkpoint.Values[uint8](facts, cuts.RowsTensor, -1)
	return string(text)
}

// readLastRecords returns at most n records from the end of a metrics file; none if it cannot be read.
func readLastRecords(path string, n int) (records []runlog.Record) {
	f, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer f.Close()
	size, err := f.Seek(0, io.SeekEnd)
	if err != nil {
		return nil
	}
	var tail []byte
	for length := int64(32 << 10); int64(len(tail)) < size && bytes.Count(tail, []byte("\n")) <= n; length *= 4 {
		tail = make([]byte, min(size, length))
		if _, err := f.ReadAt(tail, size-int64(len(tail))); err != nil {
			return nil
		}
	}
	lines := bytes.Split(tail, []byte("\n"))
	lines = lines[:len(lines)-1] // The last is empty, or is being written.
	for _, line := range lines[max(0, len(lines)-n):] {
		if rec, err := runlog.ParseRecord(line); err == nil {
			records = append(records, rec)
		}
	}
	return records
}
