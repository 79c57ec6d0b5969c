package sampling

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// TemperingFile has the last tempering of a run's distribution.
const TemperingFile = "tempering.json"

// Write saves the tempering in a folder, for `coordinator plot`.
func (t *Tempering) Write(dir string) error {
	text, err := json.MarshalIndent(t, "", " ")
	if err != nil {
		return fmt.Errorf("tempering: %w", err)
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return fmt.Errorf("tempering: %w", err)
	}
	return files.WriteAtomic(filepath.Join(dir, TemperingFile), append(text, '\n'), 0o666)
}

// ErrNotDiagnosed is returned for a folder without a tempering.
var ErrNotDiagnosed = errors.New("no " + TemperingFile + " in it, want one that `coordinator tempering diagnose` wrote")

// ReadTempering reads what Write wrote.
func ReadTempering(dir string) (*Tempering, error) {
	path := filepath.Join(dir, TemperingFile)
	text, err := files.ReadText(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("%s: %w", dir, ErrNotDiagnosed)
	case err != nil:
		return nil, fmt.Errorf("tempering: %w", err)
	}
	t := &Tempering{}
	if err := json.Unmarshal(text, t); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	if len(t.Rounds) == 0 || slices.Contains(t.Rounds, nil) {
		return nil, fmt.Errorf("%s: no rounds, want at least one", path)
	}
	return t, nil
}
