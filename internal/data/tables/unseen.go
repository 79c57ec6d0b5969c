package tables

import (
	"fmt"
	"slices"
	"strings"
)

// unseenWords is the part of [UnseenNote] by which it is known among other notes.
const unseenWords = " has a value that no training row has in "

// UnseenNote is the note for a column of categories in which some rows to be scored have values that the model does not know.
func UnseenNote(column string, values []string, rows, of int) string {
	return fmt.Sprintf("column %s%s%d of %d rows: %s", column, unseenWords, rows, of, listed(values))
}

// UnseenNotes returns the notes of a dataset that [UnseenNote] has written, for programs that show only those; nil if there are none.
func UnseenNotes(notes []string) []string {
	unseen := slices.DeleteFunc(slices.Clone(notes), func(note string) bool { return !strings.Contains(note, unseenWords) })
	if len(unseen) == 0 {
		return nil
	}
	return unseen
}
