package datasets

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"reflect"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// This file turns the bytes of data files into text.

var encodingParam = Param{Key: "encoding", Doc: "encoding of a text without a byte order mark; left out, UTF-8", Want: "a name such as utf-8, windows-1252, windows-1251, utf-16le or shift_jis",
	valid: func(v reflect.Value) bool { return usertext.CheckName(v.String()) == nil }}

// openText reads a text in an encoding, decompressed if it is gzipped. See [usertext.NewReader].
func openText(r io.Reader, encoding string) (*usertext.Reader, error) {
	r, err := unpacked(r)
	if err != nil {
		return nil, err
	}
	return usertext.NewReader(r, encoding)
}

// openASCII is openText for readers that only look at ASCII, so that they need no encoding.
func openASCII(r io.Reader) (io.Reader, error) {
	r, err := unpacked(r)
	return usertext.Unchecked(r), err
}

// A textOpener returns the text of a file's bytes.
type textOpener func(io.Reader) (io.Reader, error)

// textOpener returns the one for JSON Lines and alignments, some of which are padded with zeros.
func (c Config) textOpener(path string) textOpener {
	encoding := c.encodingOf(path)
	if encoding == usertext.Western && c.Encoding == "" { // Earlier versions took the bytes of these formats as they are.
		return openASCII
	}
	return func(r io.Reader) (io.Reader, error) {
		text, err := openText(r, encoding)
		if err != nil {
			return nil, err
		}
		text.AllowZeros()
		return text, nil
	}
}

// withRemedy adds the way out to an error about the encoding of a text.
func withRemedy(err error) error {
	if at, ok := errors.AsType[*usertext.Error](err); ok {
		return fmt.Errorf("%w: %s", at, at.Remedy("data.encoding"))
	}
	return err
}

// commentsNote returns the note that counts the comments of a file; nil if it has none.
func commentsNote(lines int) []string {
	if lines == 0 {
		return nil
	}
	return []string{fmt.Sprintf("comments are left out: %d", lines)}
}

// aboutLines matches the notes that name or count lines, rows and sequences which a file has lost.
var aboutLines = lazyregexp.New(`\blines? \d|\brows? of \d+ left out|^comments are left out|^sequences .* left out`)

// aboutLostRows matches the notes on rows that reading has left out.
var aboutLostRows = lazyregexp.New(`\brows? of \d+ left out|sequences .* left out|up other rows: left out`)

// notesOnLines returns such notes of a file of held-out rows, with its name. Those about columns would repeat the training file's.
func (t *table) notesOnLines() (notes []string) {
	for _, note := range t.notes {
		if aboutLines.MatchString(note) {
			notes = append(notes, filepath.Base(t.path)+": "+note)
		}
	}
	return notes
}
