package runs

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/training"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Export has everything that a coordinator stores about an experiment. Write makes a run's folder from it.
type Export struct {
	Experiment []byte         // resolved, YAML
	Dir        string         // folder where relative paths start; "" is the working directory
	Info       runlog.RunInfo // Write fills in Steps, Digest and Seed
	// Cut puts one cut into the store.
	Cut func(checkpoint.Store) error
	// Blob reads a file that the experiment names by its SHA-256, in hex; nil if it names none.
	Blob func(digest string) ([]byte, error)
	// Best has the weights with the best likelihood of held-out rows so far, as safetensors; nil for none. They are the final weights if
	// train.patience ended the training.
	Best []byte
	// Frames has the pictures of the training, see [report.FrameStore]; nil for none.
	Frames [][]byte
	// Trajectory has the digest, for Blob, of each file of trajectory/ by its name; nil for none.
	Trajectory map[string]string
	// Cached is a folder whose files may be deleted later. Data that the experiment reads from there are copied to the run; "" for none.
	Cached string
	// Metrics writes the lines of metrics.jsonl; nil for none.
	Metrics func(io.Writer) error
}

// Write makes a run's folder as a training would leave it, so that all commands can read it and training can continue from its cut. dir
// must be new or empty. If Write fails, it removes everything again.
func (e Export) Write(dir string) (err error) {
	cfg, err := recipes.Parse(filepath.Join(e.Dir, model.ExperimentFile), e.Experiment, nil)
	if err != nil {
		return err
	}
	if err := errors.Join(cfg.FetchModel(e.Blob), cfg.KeepModel()); err != nil {
		return err
	}
	f, err := createFolder(context.Background(), dir)
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, f.discard())
		} else {
			err = f.held.Unlock()
		}
	}()
	if e.Cached != "" {
		if err := f.keepData(cfg, func(path string) bool { return within(e.Cached, path) }, nil); err != nil {
			return err
		}
	}
	if err := e.Cut(f.cuts()); err != nil {
		return err
	}
	cut, err := f.cuts().Latest()
	if err != nil {
		return fmt.Errorf("export: %w", err)
	}
	if err := files.StreamAtomic(f.path(runlog.MetricsFile), 0o666, func(w io.Writer) error {
		if e.Metrics == nil {
			return nil
		}
		return e.Metrics(w)
	}); err != nil {
		return err
	}
	if err := runlog.WriteEvents(f.dir); err != nil {
		return err
	}
	for _, page := range e.Frames {
		frames, err := report.UnpackFrames(page)
		if err != nil {
			return fmt.Errorf("export: %w", err)
		}
		for _, frame := range frames {
			if err := frame.Save(f.dir); err != nil {
				return err
			}
		}
	}
	for name, digest := range e.Trajectory {
		content, err := e.Blob(digest)
		if err == nil {
			err = f.writePast(name, content)
		}
		if err != nil {
			return fmt.Errorf("export: %s/%s: %w", pastModels, name, err)
		}
	}
	e.Info.Name, e.Info.Seed = cfg.Name, cfg.Seed
	e.Info.DefaultTrajectoryBytes = training.DefaultTrajectoryBytes
	var params []checkpoint.Tensor
	if e.Best != nil {
		if params, _, err = checkpoint.DecodeSafetensors(bytes.NewReader(e.Best), int64(len(e.Best))); err != nil {
			return fmt.Errorf("export: the best weights: %w", err)
		}
		if e.Info.Finished.IsZero() { // the training may continue in this folder
			if err := f.writeBest(cfg, params); err != nil {
				return err
			}
			params = nil
		}
	}
	if err := f.writeCutFiles(cfg, cut, params, e.Info); err != nil {
		return err
	}
	return f.writeExperiment(cfg) // last: a folder with an experiment counts as a run
}

// writePast writes the file of a past model.
func (f folder) writePast(name string, content []byte) error {
	if err := os.MkdirAll(f.path(pastModels), 0o777); err != nil {
		return err
	}
	return files.WriteAtomic(f.path(pastModels, filepath.Base(name)), content, 0o666)
}

// writeCutFiles writes the files that depend on a run's last cut: run.json and the model. The model gets the given parameters; if they are
// nil, those of the cut.
func (f folder) writeCutFiles(cfg *experiment.Config, cut *checkpoint.Cut, params []checkpoint.Tensor, info runlog.RunInfo) error {
	m, err := model.NewModelFile(cfg, cut)
	if err != nil {
		return err
	}
	if params != nil {
		m.Params = params
	}
	if info.Finished.IsZero() {
		model.MarkCheckpoint(m, cut.Digest)
	}
	if err := f.writeModel(m); err != nil {
		return err
	}
	info.Steps, info.Digest = cut.Step, cut.Digest
	return runlog.WriteRunInfo(f.dir, info)
}

// writeParams writes the parameters of a model as safetensors, with the names of the model section. A [ModelFile] also has everything else
// that the energy depends on.
func writeParams(path string, params []checkpoint.Tensor, model string) error {
	return checkpoint.WriteSafetensors(path, params, map[string]string{"format": "kelvin", "model": model})
}

// RunCuts is the store of a run's cuts. The error is [ErrNoRun] for a folder without a run.
func RunCuts(dir string) (checkpoint.Store, error) {
	f, err := openFolder(dir)
	return f.cuts(), err
}

// WriteSecret writes a file that only its owner can read. fill writes the content. After an error there is no file.
func WriteSecret(path string, fill func(io.Writer) error) error {
	return files.StreamAtomic(path, 0o600, fill)
}

// Ladder describes the new ladder for a training: a number of rungs, or Betas with the hottest rung first.
type Ladder struct {
	Rungs int // 0: as many as Betas
	Betas []float64
}

// Reladder moves an experiment and its cut to another ladder, see [cuts.OnLadder], and returns new ones. In the experiment, only
// tempering.rungs and tempering.betas change, and tempering.ladder if Betas do not have the spacing that it names. With only Rungs, the β
// come from tempering.ladder if that is a formula, else from the ladder of the cut, see [cuts.Respaced].
func Reladder(cfg *experiment.Config, cut *checkpoint.Cut, to Ladder) (*experiment.Config, *checkpoint.Cut, error) {
	if (to.Rungs == 0) == (len(to.Betas) == 0) {
		return nil, nil, fmt.Errorf("ladder: %d rungs and %d β, want one of the two", to.Rungs, len(to.Betas))
	}
	next := cfg.Clone()
	t := &next.Tempering
	formula := t.Ladder != "adaptive" && t.Ladder != "fixed"
	given := slices.Clone(to.Betas)
	switch {
	case len(given) > 0:
		t.Rungs, t.Betas = len(given), given
		if formula {
			t.Ladder = "fixed"
		}
	case formula:
		t.Rungs = to.Rungs
		ladder, err := tempering.NewLadder(*t)
		if err != nil {
			return nil, nil, err
		}
		given = ladder.Betas()
	default:
		t.Rungs = to.Rungs
	}
	var groups []*checkpoint.Cut
	for g := range cuts.NumGroups(cut) {
		group, err := cuts.GroupCut(cut, g)
		if err != nil {
			return nil, nil, err
		}
		betas := given
		if betas == nil { // with several groups, each has adapted its own ladder
			if betas, err = cuts.Respaced(group, to.Rungs); err != nil {
				return nil, nil, err
			}
		}
		if g == 0 && len(t.Betas) > 0 {
			t.Betas = betas
		}
		if group, err = cuts.OnLadder(group, betas); err != nil {
			return nil, nil, err
		}
		groups = append(groups, group)
	}
	text, err := experiment.Marshal(next)
	if err != nil {
		return nil, nil, err
	}
	if next, err = recipes.Parse(folder{dir: cfg.Dir}.path(model.ExperimentFile), text, nil); err != nil { // also checks it
		return nil, nil, err
	}
	changed, err := cuts.WithChains(cut, groups)
	return next, changed, err
}

// SetLadder moves the run in a folder to another ladder: its experiment and its last cut. Earlier cuts are removed. The run must not be
// training. It returns the new experiment and cut. After an error, the run is unchanged. After a crash, it may have the new experiment with
// the old cut; then call SetLadder again.
func SetLadder(dir string, to Ladder) (*experiment.Config, *checkpoint.Cut, error) {
	cfg, err := LoadExperiment(dir)
	if err != nil {
		return nil, nil, err
	}
	f := folder{dir: dir}
	cut, err := f.cuts().Latest()
	if err != nil {
		return nil, nil, err
	}
	next, changed, err := Reladder(cfg, cut, to)
	if err != nil {
		return nil, nil, err
	}
	if err := f.writeExperiment(next); err != nil {
		return nil, nil, err
	}
	if err := ReplaceCut(dir, changed); err != nil {
		return nil, nil, errors.Join(err, f.writeExperiment(cfg))
	}
	last := f.cuts()
	last.Keep = 1
	if _, err := last.Save(*changed); err != nil { // the new cut is written; earlier ones have the old ladder
		return nil, nil, err
	}
	return next, changed, nil
}
