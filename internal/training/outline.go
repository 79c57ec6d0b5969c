package training

import (
	"bytes"
	"fmt"
	"path/filepath"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
)

// Outline has what a coordinator must know about an experiment to lead its replicas. It needs no device.
type Outline struct {
	Config    *experiment.Config
	YAML      []byte // resolved
	Rest      []byte // the same without its ladder: everything that [Reladder] does not change
	Layout    engine.Layout
	Averaging averaging.Config
	Steps     int           // in all
	Chains    bool          // the loss uses chains
	Looks     []int         // the leader stops at every multiple of these steps, for a record or a picture
	CutEvery  time.Duration // between cuts; 0: only at the end
}

// maxToyRows is the largest number of toy rows that replicas are asked to draw.
const maxToyRows = 10_000_000

func many(n *int) bool { return n != nil && *n > maxToyRows }

// ReadOutline reads an experiment, whose relative paths start at dir on the replicas, and checks it. It builds no model, so only
// the replicas find faults that need one. Nor does it read their files: an experiment with data in files must set the number of steps.
func ReadOutline(yaml []byte, dir string) (*Outline, error) {
	cfg, err := recipes.Parse(filepath.Join(dir, model.ExperimentFile), yaml, nil)
	if err != nil {
		return nil, err
	}
	if err := cfg.CheckChosen(); err != nil {
		return nil, err
	}
	steps := cfg.TotalSteps(0)
	switch {
	case cfg.Data.Path != "" && cfg.Train.Epochs > 0:
		return nil, fmt.Errorf("train.epochs: %d of data in a file, which coordinators do not read, use train.steps", cfg.Train.Epochs)
	case cfg.Data.Path != "":
		if cfg.Tempering.Chains == experiment.AllRows {
			return nil, fmt.Errorf("train.batch: all under loss.kind: %s, whose chains are as many as the rows of data that coordinators do not read, give a number", cfg.Loss.Kind)
		}
		cfg = cfg.Clone()
		recipes.CompleteLength(cfg, 0)
	case many(cfg.Data.Samples) || many(cfg.Data.TestSamples):
		return nil, fmt.Errorf("data.samples, data.test_samples: want at most %d on a cluster", maxToyRows)
	case cfg.ModelElsewhere():
		cfg = cfg.Clone()
		recipes.CompleteLength(cfg, model.ToyRows(cfg))
		steps = cfg.TotalSteps(model.ToyRows(cfg))
	default:
		cfg = model.CompleteToy(cfg)
		steps = cfg.TotalSteps(model.ToyRows(cfg))
	}
	l := &Outline{Config: cfg, Layout: model.LayoutOf(cfg), Averaging: cfg.Averaging, Steps: steps, Chains: cfg.Loss.Chains(),
		Looks: progress.Looks(cfg, steps), CutEvery: cfg.Train.CutInterval()}
	if l.YAML, err = experiment.MarshalStored(cfg); err != nil {
		return nil, fmt.Errorf("experiment: %w", err)
	}
	if l.Rest, err = withoutLadder(cfg); err != nil {
		return nil, fmt.Errorf("experiment: %w", err)
	}
	return l, nil
}

// Records reports whether there is a record for the step.
func (l *Outline) Records(step int) bool { return progress.Recorded(l.Config, step, l.Steps) }

// Camera returns the camera that takes the pictures for the leader of the training.
func (l *Outline) Camera() *report.Camera { return report.CameraOf(l.Config) }

// withoutLadder returns an experiment without the keys that Reladder changes.
func withoutLadder(cfg *experiment.Config) ([]byte, error) {
	rest := cfg.Clone()
	rest.Tempering.Rungs, rest.Tempering.Betas, rest.Tempering.Ladder = 0, nil, ""
	text, err := experiment.Marshal(rest)
	if bytes.HasPrefix(text, []byte("#")) { // Clients of earlier versions drop the comment with the version.
		_, text, _ = bytes.Cut(text, []byte("\n"))
	}
	return text, err
}
