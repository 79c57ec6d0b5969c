package runs

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs/gonetwork"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file decides who may write a run's folder. A process changes no file there unless it holds the lock.

// lockFile is in cutsFolder. It stays when its holder ends, and so also marks the folder as that of a run.
const lockFile = "lock"

// lock keeps other trainings and coordinators from using the run's folder.
func (f folder) lock(ctx context.Context) (*files.Claim, error) {
	held, err := files.TryClaim(ctx, f.path(cutsFolder, lockFile))
	if errors.Is(err, files.ErrHeld) {
		err = advice.Fail(fmt.Errorf("run %s: %w", f.dir, err), ": wait for its end, or use ", otherFolder)
	}
	return held, err
}

// newFolder is the locked folder of a run without a checkpoint. The caller must unlock or discard it.
type newFolder struct {
	folder
	held    *files.Claim
	made    string   // the outermost folder that had to be made; "" if dir existed
	earlier []string // entries that were there before: of a killed attempt, or the user's
}

// createFolder makes and locks the folder of a new run, and checks that it is writable. It refuses a folder with a run or with other files,
// so that nothing is overwritten. After an error, new folders are removed again.
func createFolder(ctx context.Context, dir string) (_ *newFolder, err error) {
	f := &newFolder{folder: folder{dir: dir}, made: firstMissing(dir)}
	if err := f.checkUnused(); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(f.path(cutsFolder), 0o777); err != nil {
		f.removeEmpty()
		return nil, fmt.Errorf("output folder: %w", err)
	}
	if f.held, err = f.lock(ctx); err != nil {
		f.removeEmpty()
		return nil, err
	}
	if err := f.checkUnused(); err != nil { // another process may have had the lock meanwhile
		return nil, errors.Join(err, f.held.Unlock())
	}
	if err := f.clear(); err != nil {
		return nil, errors.Join(advice.Fail(fmt.Errorf("output folder %s: %w", dir, err), ", use ", otherFolder), f.held.Unlock())
	}
	if err := f.cuts().Prepare(); err != nil {
		return nil, errors.Join(fmt.Errorf("output folder %s: %w", dir, err), f.discard())
	}
	return f, nil
}

// checkUnused returns an error unless a new run may begin in the folder.
func (f folder) checkUnused() error {
	entries, err := f.entries()
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return fmt.Errorf("output folder: %w", err)
	case len(entries) == 0 || f.unstarted():
		return nil
	case f.has(model.ExperimentFile):
		return advice.Fail(fmt.Errorf("output folder %s: %w", f.dir, ErrRunExists), ", use ", resuming.Say("{} to continue it"), otherFolder)
	}
	return advice.Fail(fmt.Errorf("output folder %s: not empty, it has %s", f.dir, entries[0].Name()), ": use ", otherFolder.Say("an empty or a new folder as {}"))
}

// unstarted reports whether the folder is that of a run before its first checkpoint: there is nothing to continue from.
func (f folder) unstarted() bool {
	steps, err := f.cuts().Steps()
	if err != nil || len(steps) > 0 || !f.has(cutsFolder) || f.has(runlog.RunInfoFile) {
		return false
	}
	entries, err := f.entries()
	others := slices.ContainsFunc(entries, func(e os.DirEntry) bool { return e.Name() != cutsFolder && e.Name() != coordinatorFolder })
	return err == nil && (!others || f.has(model.ExperimentFile) || f.has(filepath.Join(cutsFolder, lockFile)))
}

// clear removes those files of a killed attempt that the new one would not replace, and notes what remains.
func (f *newFolder) clear() error {
	if err := errors.Join(f.removeLedger(), gonetwork.RemoveFingerprint(f.dir)); err != nil {
		return err
	}
	if err := os.Remove(f.path(runlog.MetricsFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	f.removeTemporary()
	entries, err := f.entries()
	for _, e := range entries {
		if e.Name() != cutsFolder {
			f.earlier = append(f.earlier, e.Name())
		}
	}
	return err
}

// removeTemporary removes what killed processes have half written. It ignores errors, since such files only waste space.
func (f folder) removeTemporary() {
	for _, in := range []string{".", cutsFolder, pastModels, bestFolder, dataFolder, report.FramesFolder} {
		entries, _ := os.ReadDir(f.path(in))
		for _, e := range entries {
			if strings.HasPrefix(e.Name(), files.TempPrefix) {
				_ = os.RemoveAll(f.path(in, e.Name()))
			}
		}
	}
}

// discard removes what this attempt has added to the folder, and unlocks it.
func (f *newFolder) discard() error {
	if errors.Is(f.held.Check(), files.ErrHeld) { // the files are those of another process now
		return f.held.Unlock()
	}
	entries, err := f.entries()
	for _, e := range entries {
		if e.Name() != cutsFolder && !slices.Contains(f.earlier, e.Name()) {
			err = errors.Join(err, os.RemoveAll(f.path(e.Name())))
		}
	}
	cuts, unread := os.ReadDir(f.path(cutsFolder))
	for _, e := range cuts {
		if !strings.HasPrefix(e.Name(), lockFile) {
			err = errors.Join(err, os.RemoveAll(f.path(cutsFolder, e.Name())))
		}
	}
	if len(f.earlier) == 0 {
		_ = os.Remove(f.path(cutsFolder, lockFile)) // if it stays, the folder counts as unstarted
	}
	err = errors.Join(err, unread, f.held.Unlock())
	f.removeEmpty()
	return err
}

// removeEmpty removes the folders that createFolder has made, unless another process has put something there.
func (f *newFolder) removeEmpty() {
	_ = os.Remove(f.path(cutsFolder))
	if f.made == "" {
		return
	}
	for dir := filepath.Clean(f.dir); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		_ = os.Remove(dir)
		if dir == f.made {
			return
		}
	}
}

// firstMissing returns the outermost folder in the path dir that does not exist; "" if dir exists.
func firstMissing(dir string) (missing string) {
	dir = filepath.Clean(dir)
	for {
		if _, err := os.Lstat(dir); err == nil || missing == dir {
			return missing
		}
		missing, dir = dir, filepath.Dir(dir)
	}
}

// Remedies that several errors share.
var (
	otherFolder = advice.Set("out", nil).Say("another {}")
	resuming    = advice.Set("resume", true)
)
