package usertext

import (
	"fmt"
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

// Abridge joins the first few of some texts, and says how many others there are: "a, b and 3 more".
func Abridge(texts []string, separator string, shown int) string {
	if len(texts) <= shown {
		return strings.Join(texts, separator)
	}
	return fmt.Sprintf("%s and %d more", strings.Join(texts[:shown], separator), len(texts)-shown)
}
