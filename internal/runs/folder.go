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

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Names of the files in a run's folder. Other packages have the names of the files that they write.
const (
	paramsFile     = ParamsFile
	modelFile      = runlog.ModelFile
	samplesFile    = "samples.npz"
	evaluationFile = EvaluationFile
	cutsFolder     = model.CutsFolder
)

// ErrRunExists is returned if a new run would use the folder of an existing one, ErrNoRun if a folder has no run.
var (
	ErrRunExists = errors.New("holds a run already")
	ErrNoRun     = errors.New("no " + model.ExperimentFile + " in it")
)

// KeptCuts is the number of cuts that are kept: the last, and earlier ones in case it is damaged.
const KeptCuts = 3

// folder is the folder of one run.
type folder struct {
	dir string
}

func (f folder) path(name ...string) string {
	return filepath.Join(append([]string{f.dir}, name...)...)
}

func (f folder) cuts() checkpoint.Store {
	return checkpoint.Store{Dir: f.path(cutsFolder), Keep: KeptCuts}
}

// openFolder returns the folder of an existing run.
func openFolder(dir string) (folder, error) {
	f := folder{dir: dir}
	if !f.has(model.ExperimentFile) {
		return f, fmt.Errorf("run %s: %w, give the folder of a run (`coordinator train --out DIR`)", dir, ErrNoRun)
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
		if err := files.WriteAtomic(f.path(name), content, 0o666); err != nil {
			return err
		}
	}
	return files.WriteAtomic(f.path(model.ExperimentFile), text, 0o666)
}

// LoadExperiment reads the resolved experiment of a run.
func LoadExperiment(dir string) (*experiment.Config, error) {
	f, err := openFolder(dir)
	if err != nil {
		return nil, err
	}
	return recipes.Load(f.path(model.ExperimentFile), nil)
}

// writeModel writes both files of a run's model, and the record of its rows.
func (f folder) writeModel(m *model.ModelFile) error {
	if err := model.WriteSeenRows(m, f.dir); err != nil {
		return err
	}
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
