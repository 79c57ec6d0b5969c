package datasets

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// This file has what only the runs that earlier versions have stored need, so that they keep their rows. [View.FitAll],
// [View.Untyped], [Config.EarlierText] and [Config.EarlierGuesses] serve the same end.

// encodingOf returns data.encoding. It migrates a stored run that lacks the key, since an earlier version guessed it for each file: that
// guess is the encoding which a refusal now suggests first.
func (c Config) encodingOf(path string) string {
	if !c.EarlierText || c.Encoding != "" {
		return c.Encoding
	}
	f, err := os.Open(path)
	if err != nil {
		return "" // reading reports it
	}
	defer f.Close()
	text, err := openText(f, "")
	if err == nil {
		text.AllowZeros()
		_, err = io.Copy(io.Discard, text)
	}
	if at, ok := errors.AsType[*usertext.Error](err); ok {
		return at.Likely
	}
	return ""
}

// earlierEncodingNote is for a file whose encoding comes from the migration of [Config.encodingOf].
func earlierEncodingNote(encoding string) string {
	return fmt.Sprintf("text is read as %s, which the earlier version that trained the run assumed; a new run needs data.encoding", encoding)
}

// earlierNote is for a table that was read with [tables.Options.Earlier] because only that gives the wanted columns.
const earlierNote = "the separator and the header are found as earlier versions did, which gives the wanted columns; a new run would get others, see `coordinator data show`"

// sameColumn reports whether a column is one that a run has stored. Earlier versions kept the apostrophe of a value such as '=x.
func sameColumn(name, stored string) bool {
	return name == stored || name == strings.Replace(stored, "='", "=", 1)
}
