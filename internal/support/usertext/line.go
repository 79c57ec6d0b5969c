package usertext

import (
	"strings"
	"unicode"
)

// OneLine replaces line ends and other control characters by spaces, for a text that may come from anyone.
func OneLine(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, text)
}
