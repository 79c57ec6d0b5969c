package experiment

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// Limits of an experiment's file, far above any real one: the YAML parser's time grows with the square of the number of lines and
// of the nesting.
const (
	maxBytes   = 1 << 18
	maxLines   = 10_000
	maxNesting = 100
)

// source is the text of an experiment, corrected for the YAML parser. Its lines correspond to those of the file.
type source struct {
	text  string
	lines []string // as errors show them: the lines of the file before any correction
}

// readSource reads the bytes of a file or of a request.
func readSource(raw []byte, from Origin) (s source, fault *Fault) {
	if len(raw) > maxBytes {
		return s, &Fault{At: from, Text: fmt.Sprintf("larger than %d KiB, want an experiment: a few lines of YAML", maxBytes>>10)}
	}
	text, err := usertext.Decode(raw)
	if err != nil {
		shown := strings.TrimPrefix(lineEnds.Replace(string(raw)), "\ufeff")
		s.lines = strings.Split(shown, "\n")
		if !strings.HasPrefix(shown, "\xff\xfe") && !strings.HasPrefix(shown, "\xfe\xff") { // the marks of UTF-16
			if fault := unreadable(shown, from); fault != nil {
				return s, fault // with the place within the line
			}
		}
		if at, ok := errors.AsType[*usertext.Error](err); ok {
			from.Line, from.Col, err = at.Line, 1, errors.New(at.Problem)
		}
		return s, &Fault{At: from, Text: err.Error() + ", want a text file saved as UTF-8"}
	}
	s.text = string(text)
	s.lines = strings.Split(s.text, "\n")
	if fault := unreadable(s.text, from); fault != nil {
		return s, fault
	}
	s.text = unfenced(plainBlanks(s.text))
	return s, nil
}

// lineEnds replaces the line ends of Windows and of old Macs.
var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

func notUTF8(b byte) string {
	return fmt.Sprintf("the byte 0x%02x is not UTF-8, want a text file saved as UTF-8", b)
}

// unreadable finds faults of a text that must be reported before it is parsed, such as its limits.
func unreadable(text string, from Origin) *Fault {
	line, col, open, dashes := 1, 1, 0, 0
	for i := 0; i < len(text); {
		r, size := utf8.DecodeRuneInString(text[i:])
		bad := ""
		switch {
		case r == utf8.RuneError && size == 1:
			bad = notUTF8(text[i])
		case r < ' ' && r != '\n' && r != '\t' || r == 0x7f:
			bad = fmt.Sprintf("the control character 0x%02x, want a text file", r)
		case line > maxLines:
			bad = fmt.Sprintf("more than %d lines, want an experiment: a few lines of YAML", maxLines)
		case open > maxNesting || dashes > maxNesting:
			bad = fmt.Sprintf("more than %d levels, want an experiment: sections with keys", maxNesting)
		}
		if bad != "" {
			from.Line, from.Col = line, col
			return &Fault{At: from, Text: bad}
		}
		switch r {
		case '[', '{':
			open++
		case ']', '}':
			open--
		case '-', '?':
		case ' ':
			if i > 0 && (text[i-1] == '-' || text[i-1] == '?') {
				dashes++ // "- - - x": lists within lists, on one line
			}
		default:
			dashes = 0
		}
		if i += size; r == '\n' {
			line, col = line+1, 1
		} else {
			col++
		}
	}
	return nil
}

// unfenced empties the two lines with which Markdown fences code, in case they were copied too.
func unfenced(text string) string {
	if !strings.HasPrefix(strings.TrimSpace(text), "```") {
		return text
	}
	lines := strings.Split(text, "\n")
	written := func(line string) bool { return strings.TrimSpace(line) != "" }
	first := slices.IndexFunc(lines, written)
	last := len(lines) - 1
	for !written(lines[last]) {
		last--
	}
	if last > first && strings.TrimSpace(lines[last]) == "```" {
		lines[first], lines[last] = "", ""
	}
	return strings.Join(lines, "\n")
}

// plainBlanks replaces special blanks from web pages and word processors by spaces, since YAML takes them for letters. It does so before
// and after keys and values, but not within quotes or words, where they may belong to the name of a file.
func plainBlanks(text string) string {
	odd := func(r rune) bool { return r > ' ' && unicode.IsSpace(r) || r == '\u200b' || r == '\ufeff' }
	if !strings.ContainsFunc(text, odd) {
		return text
	}
	var out strings.Builder
	runes := []rune(text)
	quote, before := rune(0), '\n' // before is the last character that is not a blank
	for i := 0; i < len(runes); i++ {
		r := runes[i]
		edge := strings.ContainsRune("\n:,[{-?", before)
		switch {
		case quote != 0:
			if r == '\\' && quote == '"' && i+1 < len(runes) {
				out.WriteRune(r)
				i++
				r = runes[i]
			} else if r == quote {
				quote = 0 // two single quotes in a row, which stand for one, close and reopen the text
			}
		case r == '#' && (i == 0 || unicode.IsSpace(runes[i-1])):
			for ; i < len(runes) && runes[i] != '\n'; i++ {
				out.WriteRune(runes[i])
			}
			if i == len(runes) {
				return out.String()
			}
			r = '\n'
		case r == '\'' || r == '"':
			if edge || before == r && i > 0 && runes[i-1] == r {
				quote = r
			}
		case r == '\u200b' || r == '\ufeff': // blanks without width
			continue
		case odd(r):
			next := i
			for next < len(runes) && runes[next] != '\n' && (runes[next] == ' ' || odd(runes[next])) {
				next++
			}
			if edge || next == len(runes) || strings.ContainsRune("\n,]}#", runes[next]) {
				r = ' '
			}
		}
		out.WriteRune(r)
		if r == '\n' || !unicode.IsSpace(r) {
			before = r
		}
	}
	return out.String()
}

// unquoted removes the curly quotes of a word processor around a value, since YAML takes them for letters.
func unquoted(text string) (inner string, was bool) {
	for _, pair := range []string{"“”", "„“", "„”", "””", "«»", "»«", "‘’", "‚‘", "’’"} {
		quotes := []rune(pair)
		if rest, ok := strings.CutPrefix(text, string(quotes[0])); ok {
			if inner, ok = strings.CutSuffix(rest, string(quotes[1])); ok && !strings.ContainsAny(inner, pair) {
				return inner, true
			}
		}
	}
	return text, false
}
