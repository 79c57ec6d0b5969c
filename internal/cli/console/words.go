package console

import (
	"fmt"
	"io"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/training/display"
)

// YesNo formats a truth value for people.
func YesNo(v bool) string {
	if v {
		return "yes"
	}
	return "no"
}

// OneOf joins alternatives: "a, b or c".
func OneOf(names []string) string {
	text := ""
	for i, n := range names {
		switch {
		case i == 0:
		case i == len(names)-1:
			text += " or "
		default:
			text += ", "
		}
		text += n
	}
	return text
}

// Printf is [fmt.Fprintf] without the count of bytes.
func Printf(w io.Writer, format string, args ...any) error {
	_, err := fmt.Fprintf(w, format, args...)
	return err
}

// Plural returns the word for n things, which takes an s.
func Plural(n int, word string) string {
	if n == 1 {
		return word
	}
	return word + "s"
}

// Shorten cuts a text to at most n characters, of which the last is then an ellipsis.
func Shorten(text string, n int) string {
	r := []rune(text)
	if len(r) <= n {
		return text
	}
	return string(r[:n-1]) + "…"
}

// FormatSize formats a number of bytes; 0 is a dash.
func FormatSize(bytes float64) string {
	if bytes == 0 {
		return "–"
	}
	return display.FormatBytes(bytes)
}

// ShortenDoubt returns a doubt about a likelihood, without repeating the verdict that is printed below it.
func ShortenDoubt(doubt, verdict string) string {
	if verdict != "" && strings.HasSuffix(doubt, verdict) {
		return "see the verdict"
	}
	return doubt
}
