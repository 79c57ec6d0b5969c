package runs

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// postponedFile, in a run's folder, has the record of a step whose check of the held-out rows was interrupted. A check may take longer than
// a batch system waits after its signal, so the resumed run repeats it.
const postponedFile = "postponed.json"

// postpone saves the run with such a record, and returns the error of an interrupted run.
func (r *run) postpone(rec runlog.Record) error {
	// The record comes first, so that no crash leaves the checkpoint without it.
	if err := files.WriteAtomic(r.folder.path(postponedFile), rec.Line(), 0o666); err != nil {
		return err
	}
	if err := r.cut(); err != nil {
		return err
	}
	return r.saved()
}

// readPostponed returns the postponed record of a step; nil if there is none, or if the metrics have the complete one.
func (f folder) readPostponed(step int, metrics []runlog.Record) (*runlog.Record, error) {
	path := f.path(postponedFile)
	line, err := files.ReadText(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	rec, err := runlog.ParseRecord(line)
	if err != nil {
		return nil, fmt.Errorf("%s: %w; delete it to continue without the interrupted check of held-out rows", path, err)
	}
	if rec.Step != step || slices.ContainsFunc(metrics, func(m runlog.Record) bool { return m.Step == step }) {
		return nil, nil
	}
	return &rec, nil
}

// forgetPostponed removes that record after the last step.
func (r *run) forgetPostponed() error {
	if !r.folder.has(postponedFile) {
		return nil
	}
	if err := r.metrics.Sync(); err != nil {
		return err
	}
	return os.Remove(r.folder.path(postponedFile))
}
