package runs

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// notesFile, in a run's folder, has the user's notes about the run. Trainings neither read nor change it.
const notesFile = "notes.json"

// ReadNote reads the user's notes about the run in a folder; they are empty if there are none.
func ReadNote(dir string) (n dashboard.Note, err error) {
	path := filepath.Join(dir, notesFile)
	text, err := files.ReadText(path)
	if errors.Is(err, fs.ErrNotExist) {
		_, err = openFolder(dir)
		return n, err
	}
	if err != nil {
		return n, err
	}
	if err := json.Unmarshal(text, &n); err != nil {
		return n, fmt.Errorf("%s: %w", path, err)
	}
	return n, nil
}

// WriteNote replaces the note and the tags of the run in a folder. Tags are sorted and duplicates removed.
func WriteNote(dir string, n dashboard.Note) error {
	if _, err := openFolder(dir); err != nil {
		return err
	}
	n, err := n.Tidy()
	if err != nil {
		return err
	}
	path := filepath.Join(dir, notesFile)
	if n.Text == "" && len(n.Tags) == 0 {
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}
	text, err := json.MarshalIndent(n, "", "  ")
	if err != nil {
		return err
	}
	return files.WriteAtomic(path, append(text, '\n'), 0o666)
}

// SetNote implements [dashboard.Notebook].
func (g *Gallery) SetNote(_ context.Context, id string, n dashboard.Note) error {
	p, err := g.find(id)
	if err != nil {
		return err
	}
	return WriteNote(p.dir, n)
}
