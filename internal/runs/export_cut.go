package runs

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// CheckCut verifies the conservation laws for all groups of a cut and returns the conserved numbers; zero for a training without chains.
func CheckCut(cut *checkpoint.Cut) (ledger.Conservation, error) {
	if _, err := cuts.ReadGroups(cut); err != nil && !errors.Is(err, cuts.ErrNoChains) {
		return ledger.Conservation{}, err
	}
	return coordinator.CountWalkers(cut)
}

// ReplaceCut writes a cut into the folder of a run and removes the cuts of this and later steps, so that training continues from it. It
// updates run.json and the parameters; figures and samples change only when the training ends again. After an error the cuts are unchanged.
// After a crash the run has the new cut or older ones.
func ReplaceCut(dir string, cut *checkpoint.Cut) error {
	cfg, err := LoadExperiment(dir)
	if err != nil {
		return err
	}
	info, err := runlog.ReadRunInfo(dir)
	if err != nil {
		return err
	}
	f := folder{dir: dir}
	same := f.hasWeightsOf(cut)
	digest, err := f.replace(cut)
	if err != nil {
		return fmt.Errorf("replace cut: %w", err)
	}
	saved := *cut
	saved.Digest = digest
	if cut.Step < info.StepsWanted {
		info.Finished = time.Time{}
	}
	if !same {
		if err := withdrawEvaluation(dir, fmt.Sprintf("the checkpoint of step %d was replaced", cut.Step)); err != nil {
			return err
		}
	} else if cfg.Train.Patience > 0 && !info.Finished.IsZero() { // the files of the model have the weights that early stopping kept
		info.Digest = digest
		return runlog.WriteRunInfo(dir, info)
	}
	return f.writeCutFiles(cfg, &saved, nil, info)
}

// hasWeightsOf reports whether the folder's last checkpoint has the step and the weights of another.
func (f folder) hasWeightsOf(cut *checkpoint.Cut) bool {
	last, err := f.cuts().Latest()
	if err != nil || last.Step != cut.Step {
		return false
	}
	before, err := model.CutParams(last)
	if err != nil {
		return false
	}
	after, err := model.CutParams(cut)
	return err == nil && reflect.DeepEqual(before, after)
}

// replace writes the whole cut before it removes those that it replaces.
func (f folder) replace(cut *checkpoint.Cut) (digest string, err error) {
	steps, err := f.cuts().Steps()
	if err != nil {
		return "", err
	}
	aside := checkpoint.Store{Dir: f.path(files.TempPrefix + "cut")}
	if err := os.RemoveAll(aside.Dir); err != nil { // remains of a crash
		return "", err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(aside.Dir)) }()
	if digest, err = aside.Save(*cut); err != nil {
		return "", err
	}
	// The ledger has the old cuts. The next training makes a new one from the cuts in the folder.
	if err := f.discardLedger(); err != nil {
		return "", err
	}
	gone := func(step int) string { return filepath.Join(aside.Dir, fmt.Sprintf("old-%08d", step)) }
	var moved []int
	defer func() {
		if err != nil {
			for _, step := range moved {
				err = errors.Join(err, os.Rename(gone(step), f.cutPath(step)))
			}
		}
	}()
	for _, step := range slices.Backward(steps) { // so that a crash at any time leaves a shorter run
		if step < cut.Step {
			break
		}
		if err := os.Rename(f.cutPath(step), gone(step)); err != nil {
			return "", err
		}
		moved = append(moved, step)
	}
	if err := os.Rename(filepath.Join(aside.Dir, filepath.Base(f.cutPath(cut.Step))), f.cutPath(cut.Step)); err != nil {
		return "", err
	}
	moved = nil
	return digest, files.SyncDir(f.path(cutsFolder))
}

func (f folder) cutPath(step int) string { return f.path(cutsFolder, fmt.Sprintf("%08d", step)) }
