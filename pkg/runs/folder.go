package runs

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/atomicfile"
	"github.com/kelvin-ebm/kelvin/internal/launch"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/internal/disk"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Names of the files in a run's folder. Other packages have the names of the files that they write.
const (
	paramsFile     = "params.safetensors"
	modelFile      = "model.safetensors"
	samplesFile    = "samples.npz"
	evaluationFile = "evaluation.json"
	cutsFolder     = "cuts"
)

// ErrRunExists is returned if a new run would use the folder of an existing one, ErrNoRun if a folder has no run.
var (
	ErrRunExists = errors.New("holds a run already")
	ErrNoRun     = errors.New("no " + evaluation.ExperimentFile + " in it")
)

// keptCuts is the number of cuts that are kept: the last, and earlier ones in case it is damaged.
const keptCuts = 3

// folder is the folder of one run.
type folder struct {
	dir  string
	made string // the outermost folder that createFolder had to make; "" if dir existed
}

func (f folder) path(name ...string) string {
	return filepath.Join(append([]string{f.dir}, name...)...)
}

func (f folder) cuts() checkpoint.Store {
	return checkpoint.Store{Dir: f.path(cutsFolder), Keep: keptCuts}
}

// createFolder makes the folder of a new run and checks that it is writable. It refuses a folder that is not empty, so that no run is
// overwritten. After an error, new folders are removed again.
func createFolder(dir string) (_ folder, err error) {
	f := folder{dir: dir}
	entries, err := f.entries()
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return f, fmt.Errorf("output folder: %w", err)
	case f.unstarted():
		if err := f.clear(); err != nil {
			return f, fmt.Errorf("output folder %s: %w, use another --out", dir, err)
		}
	case f.has(evaluation.ExperimentFile):
		return f, fmt.Errorf("output folder %s: %w, use --resume to continue it, or another --out", dir, ErrRunExists)
	case len(entries) > 0:
		return f, fmt.Errorf("output folder %s: not empty: use an empty or a new folder as --out", dir)
	}
	f.made = firstMissing(dir)
	defer func() {
		if err != nil {
			err = errors.Join(err, f.removeUnstarted())
		}
	}()
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return f, fmt.Errorf("output folder: %w", err)
	}
	if err := f.cuts().Prepare(); err != nil {
		return f, fmt.Errorf("output folder %s: %w", dir, err)
	}
	return f, nil
}

// openFolder returns the folder of an existing run.
func openFolder(dir string) (folder, error) {
	f := folder{dir: dir}
	if !f.has(evaluation.ExperimentFile) {
		return f, fmt.Errorf("run %s: %w, give the folder of a run (--out of `coordinator train`)", dir, ErrNoRun)
	}
	return f, nil
}

// entries lists the folder, without the files by which the tasks of a launcher find each other.
func (f folder) entries() ([]os.DirEntry, error) {
	entries, err := os.ReadDir(f.dir)
	return slices.DeleteFunc(entries, func(e os.DirEntry) bool { return launch.IsFile(e.Name()) }), err
}

func (f folder) has(name string) bool {
	_, err := os.Stat(f.path(name))
	return err == nil
}

// unstarted reports whether the folder is that of a run that was killed before its first cut: there is nothing to continue from.
func (f folder) unstarted() bool {
	steps, err := f.cuts().Steps()
	if err != nil || len(steps) > 0 || !f.has(cutsFolder) || f.has(runlog.RunInfoFile) {
		return false
	}
	entries, err := f.entries()
	return err == nil && (f.has(evaluation.ExperimentFile) ||
		!slices.ContainsFunc(entries, func(e os.DirEntry) bool { return e.Name() != cutsFolder && e.Name() != coordinatorFolder }))
}

// clear removes a run that was killed before its first cut, so that a new one can use the folder. It returns an error if the old run is
// still active.
func (f folder) clear() error {
	if err := f.discardLedger(); err != nil {
		return err
	}
	if err := os.Remove(f.path(runlog.MetricsFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// removeUnstarted removes the files of a run without a cut, unless another process has started a run there meanwhile.
func (f folder) removeUnstarted() error {
	if errors.Is(f.discardLedger(), disk.ErrHeld) {
		return nil
	}
	if f.made != "" {
		if _, err := os.Lstat(f.dir); err == nil { // on a read-only disk, removing a missing folder is an error too
			if err := os.RemoveAll(f.dir); err != nil {
				return err
			}
		}
		for dir := filepath.Dir(f.dir); len(dir) >= len(f.made); dir = filepath.Dir(dir) {
			if os.Remove(dir) != nil { // not empty: it contains the folder of another run
				break
			}
		}
		return nil
	}
	entries, err := f.entries()
	if err != nil {
		return err
	}
	var errs []error
	for _, e := range entries { // the folder was empty before, so everything belongs to the run
		errs = append(errs, os.RemoveAll(f.path(e.Name())))
	}
	return errors.Join(errs...)
}

// firstMissing returns the outermost folder in the path dir that does not exist; "" if dir exists.
func firstMissing(dir string) (missing string) {
	for {
		if _, err := os.Lstat(dir); err == nil || missing == dir {
			return missing
		}
		missing, dir = dir, filepath.Dir(dir)
	}
}

// stepFile returns the path of a step's file in a sub-folder with one file of tensors per step.
func (f folder) stepFile(in string, step int) string {
	return f.path(in, fmt.Sprintf("%08d.safetensors", step))
}

// removeSteps removes the files of steps for which gone returns true.
func (f folder) removeSteps(in string, gone func(step int) bool) error {
	steps, err := f.stepsIn(in)
	for _, step := range steps {
		if gone(step) {
			err = errors.Join(err, os.Remove(f.stepFile(in, step)))
		}
	}
	return err
}

// stepsIn returns the steps with a file in such a sub-folder, in order.
func (f folder) stepsIn(in string) (steps []int, err error) {
	entries, err := os.ReadDir(f.path(in))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range entries {
		if step, err := strconv.Atoi(strings.TrimSuffix(e.Name(), ".safetensors")); err == nil && f.stepFile(in, step) == f.path(in, e.Name()) {
			steps = append(steps, step)
		}
	}
	slices.Sort(steps)
	return steps, err
}

// writeExperiment writes the resolved experiment and the files of its model. The path of the data is made relative to the run's folder.
func (f folder) writeExperiment(cfg *experiment.Config) error {
	cfg = cfg.Clone()
	if err := cfg.Rebase(f.dir); err != nil {
		return err
	}
	text, err := experiment.Marshal(cfg)
	if err != nil {
		return err
	}
	for name, content := range cfg.Files {
		if err := atomicfile.WriteFile(f.path(name), content, 0o644); err != nil {
			return err
		}
	}
	return atomicfile.WriteFile(f.path(evaluation.ExperimentFile), text, 0o644)
}

// LoadExperiment reads the resolved experiment of a run.
func LoadExperiment(dir string) (*experiment.Config, error) {
	f, err := openFolder(dir)
	if err != nil {
		return nil, err
	}
	return experiment.Load(f.path(evaluation.ExperimentFile), nil)
}

// writeModel writes both files of a run's model.
func (f folder) writeModel(m *evaluation.ModelFile) error {
	if err := m.WriteParams(f.path(paramsFile)); err != nil {
		return err
	}
	if m.Constants == nil {
		if err := os.Remove(f.path(modelFile)); err != nil && !errors.Is(err, fs.ErrNotExist) { // the old file has other parameters
			return err
		}
		return nil
	}
	return m.WriteWhole(f.path(modelFile))
}
