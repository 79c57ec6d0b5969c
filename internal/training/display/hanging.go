package display

import (
	"strings"
	"unicode/utf8"
)

// Hanging breaks a text after a prefix into lines of at most width columns, and indents them to the end of the prefix.
func Hanging(prefix, s string, width int) string {
	indent := strings.Repeat(" ", utf8.RuneCountInString(prefix))
	var lines []string
	line := ""
	for _, word := range strings.Fields(s) {
		if line != "" && utf8.RuneCountInString(line+" "+word) > width {
			lines, line = append(lines, line), ""
		}
		if line != "" {
			line += " "
		}
		line += word // a word that is too long is not broken, since it may be a path to copy
	}
	return prefix + strings.Join(append(lines, line), "\n"+indent)
}
