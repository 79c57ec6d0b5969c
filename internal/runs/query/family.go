package query

import (
	"cmp"
	"fmt"
	"os"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// family is a run on aligned sequences, during one question.
type family struct {
	*runs.Run
	profile residues.Profile
	notes   []Message // on how the reference was found
}

// family returns the run as a family. The error has the code [NoSequences].
func (m *Model) family() (*family, error) {
	if m.run == nil {
		return nil, invalid(NoSequences, "", "%s was not trained on rows, want a run on aligned sequences", m.name)
	}
	data := m.run.Parts.Data
	if data.Letters == "" || data.Space.Binary() {
		return nil, invalid(NoSequences, "run", "%s was trained on %s, want aligned sequences of at least three letters", m.name, data.Name)
	}
	facts, err := m.run.Parts.Facts()
	if err != nil {
		return nil, err
	}
	return &family{Run: m.run, profile: residues.Profile{Alphabet: data.Letters, Logs: facts.Sites}, notes: []Message{}}, nil
}

func (f *family) note(format string, args ...any) {
	f.notes = append(f.notes, messagef(format, args...))
}

// printNotes writes the notes as lines. They are written after an error too, which they may explain.
func (m *Model) printNotes(f *family) {
	for _, note := range f.notes {
		fmt.Fprintf(m.Notes, "note: %s\n", usertext.OneLine(note.String()))
	}
}

// reference returns the sequence that a request names as NAME, FILE or FILE:NAME. For "" it is that of the run, which may be nil.
func (f *family) reference(named string) (*residues.Reference, error) {
	if named == "" {
		return f.Parts.Data.Layout.Reference, nil
	}
	path, name := f.Parts.Config.DataPath(), named
	for at, c := range named + ":" { // both names and paths may have colons
		if c != ':' {
			continue
		}
		if info, err := os.Stat(named[:at]); err == nil && !info.IsDir() {
			path, name = named[:at], strings.TrimPrefix(named[at:], ":")
		}
	}
	ref, err := f.readReference(path, name)
	if err != nil {
		return nil, failed(NoReference, "reference", "%v", err)
	}
	return ref, nil
}

// readReference reads the sequence with a name, or else the first one.
func (f *family) readReference(path, name string) (*residues.Reference, error) {
	names, sequences, err := datasets.ReadSequences(path)
	if err != nil {
		return nil, err
	}
	at := 0
	if name != "" {
		if at, err = residues.Find(names, name); err != nil {
			return nil, fmt.Errorf("%s: %w, or a file", path, err)
		}
	} else if len(names) > 1 {
		f.note("%s has %d sequences, and the first is the reference; FILE:NAME takes another", path, len(names))
	}
	row, sites := strings.TrimSuffix(sequences[at], "*"), f.profile.Sites()
	ref := residues.FromRow(names[at], row)
	// A single sequence without gaps or insertions may have the length of a row by chance.
	if aligned := len(names) > 1 || strings.ContainsAny(row, "-.") || ref.Sites > 0 && ref.Sites < len(row); aligned {
		if mask := cmp.Or(f.Parts.Data.Layout.Mask, strings.Repeat("x", sites)); ref.Sites != sites && len(row) == len(mask) {
			ref = residues.FromRow(names[at], residues.Masked(row, mask))
		}
		if ref.Sites == sites {
			return ref, nil
		}
	}
	return f.align(ref)
}

// align gives columns to a sequence: those of the run's reference if it contains that, or else by the frequencies of the family.
func (f *family) align(whole *residues.Reference) (*residues.Reference, error) {
	if own := f.Parts.Data.Layout.Reference; own != nil && whole.Doubt == "" {
		if ref, err := own.Renumber(whole); err == nil && ref.Sequence == whole.Sequence {
			ref.Name = whole.Name
			return ref, nil
		}
	}
	ref, err := f.profile.Align(whole)
	if err == nil {
		f.note("%s was aligned to the family, and covers %d of %d columns: %s", ref.Name, ref.Covered(), ref.Sites, ref.Row())
	}
	return ref, err
}
