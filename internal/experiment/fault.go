package experiment

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// Origin is where a key was set.
type Origin struct {
	File      string
	Line, Col int    // from 1, in characters; 0 if the fault is about the whole file
	Flag      string // the flag's text instead of a place in the file: --set a.b=c
	reason    string // see [Config.Attribute]
	width     int    // length of the key in characters
}

// String is file:line:col, or the flag.
func (o Origin) String() string {
	switch {
	case o.Flag != "":
		return o.Flag
	case o.Line == 0:
		return o.File
	}
	return fmt.Sprintf("%s:%d:%d", o.File, o.Line, o.Col)
}

// Fault is one thing that is wrong with an experiment.
type Fault struct {
	At   Origin
	Path string // the key, such as sampler.step_size; empty if the fault is not about a key
	Text string // what is wrong and what would be right
	// Meant is the key that was probably meant, by its name if it is in the same section, else with its section. Empty if none is similar.
	Meant string

	unread bool // nothing reads the key in this experiment, whatever its value
}

// Error is everything that is wrong with an experiment. It shows each fault with its line of the file and an arrow under
// the key.
type Error struct {
	File   string
	Faults []Fault
	lines  []string
}

// maxShown limits the number of faults that Error shows, since people only read the first ones.
const maxShown = 40

func (e *Error) Error() string {
	var b strings.Builder
	if n := len(e.Faults); n > 1 {
		fmt.Fprintf(&b, "%s: %d faults\n", e.File, n)
	}
	for i, f := range e.Faults {
		if i == maxShown {
			fmt.Fprintf(&b, "… and %d more\n", len(e.Faults)-maxShown)
			break
		}
		fmt.Fprintf(&b, "%s: %s\n", printable(f.At.String()), printable(f.Text))
		if f.At.Flag == "" && f.At.Line >= 1 && f.At.Line <= len(e.lines) {
			excerpt(&b, f.At, e.lines[f.At.Line-1])
		}
	}
	return strings.TrimSuffix(b.String(), "\n")
}

// box replaces each character that a terminal could take for a command by a box.
func box(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return '\uFFFD'
	}, text)
}

// printable shortens a text for an error and makes it safe to print.
func printable(text string) string {
	const maxLength = 800
	if runes := []rune(box(text)); len(runes) > maxLength {
		return string(runes[:maxLength]) + "…"
	}
	return box(text)
}

// excerpt writes the line with an arrow under the key. Long lines are shortened around the key.
func excerpt(b *strings.Builder, at Origin, line string) {
	const maxLength, before = 110, 40
	runes := []rune(box(strings.ReplaceAll(line, "\t", " ")))
	col := min(at.Col-1, len(runes))
	width := max(1, min(at.width, len(runes)-col))
	head, tail := "", ""
	if len(runes) > maxLength {
		if col > before {
			runes, col, head = runes[col-before:], before, "…"
		}
		if len(runes) > maxLength {
			runes, tail = runes[:maxLength], "…"
		}
		width = max(1, min(width, len(runes)-col))
	}
	fmt.Fprintf(b, "%5d | %s%s%s\n", at.Line, head, strings.TrimRight(string(runes), " "), tail)
	fmt.Fprintf(b, "      | %s%s\n", strings.Repeat(" ", col+len([]rune(head))), strings.Repeat("^", width))
}

// sortFaults sorts the faults in the order of the file. Faults in flags come last.
func sortFaults(faults []Fault) {
	slices.SortStableFunc(faults, func(a, b Fault) int {
		if (a.At.Flag != "") != (b.At.Flag != "") {
			if a.At.Flag != "" {
				return 1
			}
			return -1
		}
		if a.At.Line != b.At.Line {
			return a.At.Line - b.At.Line
		}
		return a.At.Col - b.At.Col
	})
}

// Nearest returns the name that was probably meant by written, if any is similar enough.
func Nearest(written string, names []string) (string, bool) {
	folded := make([]string, len(names))
	for i, name := range names {
		folded[i] = strings.ToLower(strings.ReplaceAll(name, "-", "_"))
	}
	near, ok := nearest(written, folded)
	if !ok {
		return "", false
	}
	return names[slices.Index(folded, near)], true
}

// nearest returns the candidate with the smallest edit distance from written, if any is similar enough.
func nearest(written string, candidates []string) (string, bool) {
	folded := strings.ToLower(strings.ReplaceAll(written, "-", "_"))
	best, bestDistance := "", 1+max(1, min(3, len(folded)/3))
	for _, c := range candidates {
		if d := distance(folded, c); d < bestDistance {
			best, bestDistance = c, d
		}
	}
	return best, best != ""
}

// distance counts the insertions, deletions, substitutions and swaps of neighbours that turn a into b (the restricted
// Damerau–Levenshtein distance).
func distance(a, b string) int {
	x, y := []rune(a), []rune(b)
	if len(x) > 64 || len(y) > 64 {
		return max(len(x), len(y))
	}
	d := make([][]int, len(x)+1)
	for i := range d {
		d[i] = make([]int, len(y)+1)
		d[i][0] = i
	}
	for j := range d[0] {
		d[0][j] = j
	}
	for i := 1; i <= len(x); i++ {
		for j := 1; j <= len(y); j++ {
			substitution := 1
			if x[i-1] == y[j-1] {
				substitution = 0
			}
			d[i][j] = min(d[i-1][j]+1, d[i][j-1]+1, d[i-1][j-1]+substitution)
			if i > 1 && j > 1 && x[i-1] == y[j-2] && x[i-2] == y[j-1] {
				d[i][j] = min(d[i][j], d[i-2][j-2]+1)
			}
		}
	}
	return d[len(x)][len(y)]
}

// Misfit is a fault that only shows when the experiment meets its data, the file of its model or the machine. Its text is that of Err.
type Misfit struct {
	Fault
	Err error
}

func (m *Misfit) Error() string { return m.Err.Error() }
func (m *Misfit) Unwrap() error { return m.Err }

// Misfit adds a place to an error about a key: where that key or its section was set. Kelvin's own errors carry their key. The text of
// another program's error must begin with it, as in "model.num_classes: 3, want …". An error that already has a place is not changed.
func (c *Config) Misfit(err error) error {
	if err == nil {
		return nil
	}
	_, placed := errors.AsType[*Misfit](err)
	_, faults := errors.AsType[*Error](err)
	if placed || faults {
		return err
	}
	key := KeyOf(err)
	m := &Misfit{Fault: Fault{Path: key, Text: err.Error()}, Err: err}
	m.At = (&decoder{origins: c.origins}).origin(key, Origin{})
	return m
}

// KeyOf returns the key that an error is about, to show it to the user; "" if there is none.
func KeyOf(err error) string {
	inText, _, _ := cutKey(err.Error())
	return cmp.Or(advice.KeyOf(err), inText)
}
