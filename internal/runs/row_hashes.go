package runs

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// RemoveRowHashes takes the hashes of single rows out of a copy of a run, in place. A warm start has those of its earlier model in its
// checkpoints and its first weights, and earlier versions wrote their own into all files of weights. The model stays the same.
func RemoveRowHashes(dir string) error {
	cfg, err := LoadExperiment(dir)
	if err != nil {
		return err
	}
	f, first := folder{dir: dir}, []string{cfg.Train.Params, cfg.Loss.Coupling.Teacher}
	if err := experiment.RemoveSeenRows(cfg); err != nil {
		return err
	}
	for _, name := range append(first, experiment.SeenRowsFile) {
		if name != "" && name == path.Base(name) {
			if err := os.RemoveAll(f.path(name)); err != nil {
				return err
			}
		}
	}
	if err := errors.Join(f.writeExperiment(cfg), f.removeHashesOfWeights(), f.removeHashesOfCuts()); err != nil {
		return fmt.Errorf("run %s: %w", dir, err)
	}
	return nil
}

func (f folder) removeHashesOfWeights() error {
	best, err := fs.Glob(os.DirFS(f.dir), bestFolder+"/*.safetensors")
	if err != nil {
		return err
	}
	for _, name := range append(best, paramsFile, modelFile) {
		if !f.has(name) {
			continue
		}
		content, err := os.ReadFile(f.path(name))
		if err == nil {
			content, err = experiment.WithoutSeenRows(content)
		}
		if err == nil {
			err = files.WriteAtomic(f.path(name), content, 0o666)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return nil
}

// removeHashesOfCuts drops a damaged cut, which nothing could use.
func (f folder) removeHashesOfCuts() error {
	steps, err := f.cuts().Steps()
	if err != nil {
		return err
	}
	for _, step := range steps {
		cut, damaged := f.cuts().Load(step)
		if damaged == nil && !model.ForgetEarlierRows(cut) {
			continue
		}
		if err := os.RemoveAll(f.cutPath(step)); err != nil {
			return err
		}
		if damaged == nil {
			if _, err := f.cuts().Save(*cut); err != nil {
				return err
			}
		}
	}
	return nil
}
