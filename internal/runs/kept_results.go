package runs

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// resultsFolder, in a run's folder, has a run's folder for each step at which the run had finished before its settings were changed,
// and one for the step of the latest change if it had not.
const resultsFolder = "results"

// keepBeforeChange copies a run whose settings change at a step. The copy of an unfinished run stays until the next change.
func (r *run) keepBeforeChange(step int) error {
	what, kept := "checkpoint", step
	isFinished := !r.info.Finished.IsZero()
	if isFinished {
		what, kept = "result", r.info.Steps
	}
	finished, unfinished := r.folder.listResults()
	dir := r.folder.path(resultsFolder, fmt.Sprint(kept))
	if isFinished || step > 0 && !slices.Contains(finished, dir) {
		if _, err := r.folder.keepResult(kept); err != nil {
			return fmt.Errorf("keep the %s of step %d: %w", what, kept, err)
		}
		r.note(runlog.Note{Code: "changed", Step: step, Text: fmt.Sprintf("the %s of step %d is kept in %s", what, kept, dir)})
	}
	for _, earlier := range unfinished {
		if earlier == dir {
			continue
		}
		if err := os.RemoveAll(earlier); err != nil {
			return err
		}
	}
	return nil
}

// listResults returns the copies in the resultsFolder. One in which a user has trained on, or which cannot be read, counts as finished.
func (f folder) listResults() (finished, unfinished []string) {
	entries, _ := os.ReadDir(f.path(resultsFolder)) // Most runs have none.
	for _, entry := range entries {
		dir := f.path(resultsFolder, entry.Name())
		step, err := strconv.Atoi(entry.Name())
		if err != nil {
			continue
		}
		info, err := runlog.ReadRunInfo(dir)
		steps, _ := checkpoint.Store{Dir: filepath.Join(dir, cutsFolder)}.Steps()
		if err == nil && info.Finished.IsZero() && slices.Equal(steps, []int{step}) {
			unfinished = append(unfinished, dir)
		} else {
			finished = append(finished, dir)
		}
	}
	return finished, unfinished
}

// keepResult copies a run to its resultsFolder, with the checkpoint of a step alone, and returns the new folder. It
// replaces an earlier copy of that step. Kept data are not copied, since the experiment of the copy refers to them.
func (f folder) keepResult(step int) (dir string, err error) {
	cfg, err := LoadExperiment(f.dir)
	if err == nil {
		err = cfg.KeepModel()
	}
	if err != nil {
		return "", err
	}
	dir = f.path(resultsFolder, fmt.Sprint(step))
	aside := folder{dir: f.path(resultsFolder, files.TempPrefix+"result")} // as deep as dir, for the relative paths of the experiment
	if err := os.RemoveAll(aside.dir); err != nil {                        // remains of a crash
		return "", err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(aside.dir)) }()
	if err := f.copyResult(aside, step); err != nil {
		return "", err
	}
	if err := aside.writeExperiment(cfg); err != nil {
		return "", err
	}
	if err := os.RemoveAll(dir); err != nil {
		return "", err
	}
	if err := os.Rename(aside.dir, dir); err != nil {
		return "", err
	}
	return dir, files.SyncDir(f.path(resultsFolder))
}

// copyResult copies the files of a run to a new folder. Of its sub-folders it takes the checkpoint of a step and the files by step. These
// can be large and never change, so they are hard links where the file system has them.
func (f folder) copyResult(to folder, step int) error {
	cut, err := filepath.Rel(f.dir, f.cutPath(step))
	if err != nil {
		return err
	}
	wanted := []string{".", cutsFolder, pastModels, bestFolder, report.FramesFolder}
	return fs.WalkDir(os.DirFS(f.dir), ".", func(name string, entry fs.DirEntry, err error) error {
		name = filepath.FromSlash(name)
		switch in := filepath.Dir(name); {
		case err != nil:
			return err
		case entry.IsDir() && !slices.Contains(wanted, name) && !within(cut, name):
			return fs.SkipDir
		case entry.IsDir():
			return os.MkdirAll(to.path(name), 0o777)
		case !entry.Type().IsRegular(), in == cutsFolder, launch.IsFile(name), strings.HasPrefix(entry.Name(), "."):
			return nil
		case in != "." && os.Link(f.path(name), to.path(name)) == nil:
			return nil
		}
		return files.StreamAtomic(to.path(name), 0o666, func(w io.Writer) error {
			from, err := os.Open(f.path(name))
			if err != nil {
				return err
			}
			_, err = io.Copy(w, from)
			return errors.Join(err, from.Close())
		})
	})
}
