package tables

import "slices"

// This file has what only [Options.EarlierGuesses] needs.

// earlierCommentedNames reads the names from the last comment, or from the one above it.
func (t *reader) earlierCommentedNames(remarks []record, width int) (record, bool) {
	for _, r := range slices.Backward(remarks[max(0, len(remarks)-2):]) {
		if names, _, ok := t.namesInComment(r, width); ok {
			names.line = remarks[len(remarks)-1].line
			return names, true
		}
	}
	return record{}, false
}
