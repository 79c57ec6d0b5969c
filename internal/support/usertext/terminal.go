package usertext

import (
	"fmt"
	"io"
	"strings"
	"unicode"
	"unicode/utf8"
)

// This file keeps control characters out of what people read. A column, a file or a note may have anyone's text, and a terminal would
// take such characters for commands.
//
//	out := usertext.Guard(os.Stderr)
//	fmt.Fprintln(out, "column", name)
//
// Only code that draws, such as a progress bar, writes to [Unguard] of a stream. It passes its own texts through [Printable].

// Printable spells all control characters but line feeds and tabs as JSON does, such as \u001b. So a text of JSON keeps its meaning.
func Printable(text string) string {
	var done strings.Builder
	for {
		at := strings.IndexFunc(text, func(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\t' })
		if at < 0 {
			return done.String() + text
		}
		r, size := utf8.DecodeRuneInString(text[at:])
		fmt.Fprintf(&done, `%s\u%04x`, text[:at], r)
		text = text[at+size:]
	}
}

// Guard returns a writer that passes [Printable] of each write on to w; nil for nil.
func Guard(w io.Writer) io.Writer {
	if w == nil {
		return nil
	}
	return guarded{Unguard(w)}
}

// Unguard returns the writer that [Guard] has got. Others are returned as they are.
func Unguard(w io.Writer) io.Writer {
	if g, is := w.(guarded); is {
		return g.to
	}
	return w
}

type guarded struct{ to io.Writer }

func (g guarded) Write(p []byte) (int, error) {
	if _, err := io.WriteString(g.to, Printable(string(p))); err != nil {
		return 0, err
	}
	return len(p), nil
}
