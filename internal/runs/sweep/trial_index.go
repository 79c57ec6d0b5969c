package sweep

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// Names of the files in a sweep's folder, which also has a run's folder for each training.
const (
	bookFile = runs.SweepFile
	baseFile = "base.yaml" // the experiment without the settings
	bestFile = "best.yaml"
	lockFile = "lock" // locked while a sweep is running
	// inputsFolder has the experiment, the data and the network of a sweep from Python. Its dot keeps it out of the pattern for the runs.
	inputsFolder = ".inputs"
)

// trialIndex records the settings of every training in the folder. A later sweep of the same experiment in the same folder reuses the trainings
// that exist, even if its settings are others.
type trialIndex struct {
	Trials []*Trial `json:"trials"`
	// Split has the settings that give all trials the same rows, see [Plan.chooseSplit]. Sweeps of earlier versions have none, and go on without.
	Split []string `json:"split,omitempty"`
}

// Open sets the folder of the sweep. It numbers the trials, and reads their progress in earlier sweeps there. It refuses other inputs than
// those of the runs there, and writes nothing. Call it once, before Run.
func (p *Plan) Open(ctx context.Context, dir string) error {
	b := &p.index
	p.dir = dir
	path := filepath.Join(dir, bookFile)
	text, err := files.ReadText(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		if entries, err := os.ReadDir(dir); err == nil && slices.ContainsFunc(entries, func(e os.DirEntry) bool { return e.Name() != lockFile && e.Name() != inputsFolder }) {
			return advice.Flagf("--out "+dir, "not empty, and no sweep: use a new folder")
		}
	case err != nil:
		return err
	default:
		chosen := b.Split
		*b = trialIndex{}
		if err := json.Unmarshal(text, b); err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
		if err := p.sameBase(); err != nil {
			return err
		}
		for i := 0; i < len(p.Trials) && !slices.Equal(chosen, b.Split); i++ {
			if err := p.reload(p.Trials[i]); err != nil {
				return fmt.Errorf("the sweep in %s, with its split: %w", dir, err)
			}
		}
	}
	for i := range p.Trials {
		if err := p.adopt(i); err != nil {
			return err
		}
	}
	if p.search != nil {
		if err := p.remember(); err != nil {
			return err
		}
	}
	return p.adoptInputs(ctx)
}

// adopt gives trial i a number, or the number and the progress that it has in the folder.
func (p *Plan) adopt(i int) error {
	b, t := &p.index, p.Trials[i]
	if known := slices.IndexFunc(b.Trials, func(o *Trial) bool { return slices.Equal(o.Set, t.Set) }); known >= 0 {
		old := b.Trials[known]
		old.Config, old.Steps = t.Config, t.Steps
		p.Trials[i], t = old, old
	} else {
		for _, o := range b.Trials {
			t.Number = max(t.Number, o.Number)
		}
		t.Number++
		b.Trials = append(b.Trials, t)
	}
	t.Config.Name = fmt.Sprintf("%s-%02d", t.Config.Name, t.Number)
	return p.updateState(t)
}

// Folder returns the run's folder of a trial, after Open.
func (p *Plan) Folder(t *Trial) string { return filepath.Join(p.dir, fmt.Sprintf("%02d", t.Number)) }

// enter locks the sweep's folder, since two sweeps there would take each other's trainings for failed ones. leave unlocks it and must be called.
func (p *Plan) enter() (leave func() error, err error) {
	if err := os.MkdirAll(p.dir, 0o777); err != nil {
		return nil, err
	}
	lock := filepath.Join(p.dir, lockFile)
	held, err := files.TryLock(lock, false)
	if err != nil {
		return nil, fmt.Errorf("the sweep in %s: %w, want to wait for its end, or another folder as --out", p.dir, err)
	}
	return func() error {
		os.Remove(lock) // ignore errors: some systems cannot delete an open file
		return held.Unlock()
	}, nil
}

// write writes the index, and the first time also the experiment.
func (p *Plan) write() error {
	dir := p.dir
	if path := filepath.Join(dir, baseFile); !exists(path) {
		base := p.base.Clone()
		if err := base.Rebase(dir); err != nil {
			return err
		}
		text, err := experiment.Marshal(base)
		if err != nil {
			return err
		}
		if err := runs.WriteFile(path, text); err != nil {
			return err
		}
	}
	text, err := json.MarshalIndent(p.index, "", "  ")
	if err != nil {
		return err
	}
	return runs.WriteFile(filepath.Join(dir, bookFile), append(text, '\n'))
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
