package runs

import (
	"bytes"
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

// ReadNote reads the user's notes about the run in a folder; they are empty if there are none. A file with other keys is damaged.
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
	if len(bytes.TrimSpace(text)) == 0 {
		return n, nil
	}
	if err := json.Unmarshal(text, &n); err != nil {
		return dashboard.Note{}, fmt.Errorf("%s: %w: correct the file, or remove it", path, err)
	}
	strict := json.NewDecoder(bytes.NewReader(text)) // Unlike Unmarshal, it ignores what follows the object.
	strict.DisallowUnknownFields()
	if err := strict.Decode(&n); err != nil {
		return dashboard.Note{}, fmt.Errorf("%s: %w, want note and tags: correct the file, or remove it", path, err)
	}
	return n, nil
}

// WriteNote replaces the note and the tags of the run in a folder. Tags are sorted and duplicates removed. It leaves a file
// that cannot be read as it is, and returns that error.
func WriteNote(dir string, n dashboard.Note) error {
	if _, err := openFolder(dir); err != nil {
		return err
	}
	if _, err := ReadNote(dir); err != nil {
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
