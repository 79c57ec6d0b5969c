package datasets

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// alphabets are the letters of aligned sequences, the gap first, the smaller sets before the larger.
var alphabets = []struct{ name, letters string }{{"rna", "-ACGU"}, {"dna", "-ACGT"}, {"protein", "-ACDEFGHIKLMNPQRSTVWY"}}

// alignment is a family of aligned sequences.
type alignment struct {
	letters string   // the values of a site, in order
	sites   int      // columns
	names   []string // names of the sequences
	rows    []uint8  // [n·sites]
	read    int      // number of sequences in the file
	from    []int    // index of each row's sequence in the file, [n]
	notes   []string // what was left out or replaced while reading

	layout residues.Layout
	unfit  map[int]string // with fastaOptions.every: why a sequence cannot be scored, by its number from 0
}

// space is the set of states.
func (a *alignment) space() states.Space { return states.Space{Sites: a.sites, Values: len(a.letters)} }

// fastaOptions say how an alignment is read. With the zero value, the alphabet is detected, unknown letters become gaps, rows may have any
// share of gaps, and duplicates are left out.
type fastaOptions struct {
	alphabet   string   // "", auto: the smallest that fits; a name of alphabets; or the letters themselves, the gap first
	unknown    string   // what a letter outside of the alphabet does: gap or "" makes it a gap, drop leaves out the sequence, error refuses the file
	maxGaps    *float64 // rows with a larger share of gaps are left out; nil: no limit
	duplicates bool     // keep sequences that are in the file already
	every      bool     // keep all sequences, whatever the options above say; a sequence with a letter that these would drop or refuse is unfit
	reference  string   // the name of the sequence that numbers the columns; "" for the default
	like       *About   // the training rows, whose columns the sequences must have; nil if the file decides
	earlier    bool     // ignore what annotations say, see [View.Untyped]
}

// readAligned encodes a family of aligned sequences. It writes gaps as - and leaves out insertions between the columns.
func readAligned(names, sequences []string, o fastaOptions) (*alignment, error) {
	out := &alignment{}
	names, sequences, mask := out.takeAnnotations(names, sequences, o)
	if len(names) == 0 {
		return nil, errOnlyAnnotations
	}
	letters := ownLetters(o.alphabet)
	if !strings.Contains(letters, "*") {
		endStars(sequences)
	}
	if !hasLower(letters) {
		if !allOfLength(sequences, len(mask)) {
			mask = ""
		}
		if err := out.keepColumns(names, sequences, mask, o); err != nil {
			return nil, err
		}
	} else if o.reference != "" {
		return nil, fmt.Errorf("reference: %q needs an alphabet in upper case, leave it out", o.reference)
	}
	for i, s := range sequences {
		sequences[i] = strings.Map(func(c rune) rune {
			if c == '.' || c == '~' {
				return '-'
			}
			return c
		}, s)
		if len(sequences[i]) != len(sequences[0]) {
			return nil, fmt.Errorf("sequence %d (%.40s) has %d columns, the first has %d: want aligned sequences", i+1, names[i], len(sequences[i]), len(sequences[0]))
		}
	}
	if out.sites = len(sequences[0]); out.sites == 0 {
		return nil, fmt.Errorf("sequence 1 (%.40s) has no column", names[0])
	}
	var err error
	if out.letters, err = pickAlphabet(o.alphabet, sequences); err != nil {
		return nil, err
	}
	return out, out.add(names, sequences, o)
}

func hasLower(s string) bool {
	return strings.ContainsFunc(s, func(c rune) bool { return 'a' <= c && c <= 'z' })
}

func hasUpper(s string) bool {
	return strings.ContainsFunc(s, func(c rune) bool { return 'A' <= c && c <= 'Z' })
}

// endStars removes the star that some formats write after every sequence. If all sequences have one length and only some end with a star,
// it is a letter of the last column and stays.
func endStars(sequences []string) {
	starred := func(s string) bool { return strings.HasSuffix(s, "*") }
	some, all, aligned := false, true, true
	for _, s := range sequences {
		some, all, aligned = some || starred(s), all && starred(s), aligned && len(s) == len(sequences[0])
	}
	if !some || aligned && !all {
		return
	}
	for i, s := range sequences {
		sequences[i] = strings.TrimSuffix(s, "*")
	}
}

// maxSequence limits the length of a sequence, far above the number of columns in any alignment.
const maxSequence = 1 << 20

// fastaRecords reads the names and the sequences without white space. A record without a name line is refused.
func fastaRecords(r io.Reader, comments *int) (names, sequences []string, err error) {
	lines := newLines(r)
	lines.Buffer(nil, 1<<24)
	var current strings.Builder
	end := func() {
		if len(names) > 0 {
			sequences = append(sequences, current.String())
		}
		current.Reset()
	}
	for number := 1; lines.Scan(); number++ {
		line := strings.Trim(lines.Text(), " \t\v\f\x00") // files of ColabFold end with zeros
		switch {
		case line == "":
		case line[0] == ';', len(names) == 0 && isRemark(line): // the original format has semicolons
			*comments++
		case line[0] == '>':
			end()
			names = append(names, strings.TrimSpace(line[1:]))
		case len(names) == 0:
			return nil, nil, fmt.Errorf("line %d: %.40q before the first name, a FASTA file begins with the line >name", number, line)
		case current.Len()+len(line) > maxSequence:
			return nil, nil, fmt.Errorf("line %d: sequence %d (%.40s) is longer than %d letters", number, len(names), names[len(names)-1], maxSequence)
		default:
			for _, field := range strings.Fields(line) {
				current.WriteString(field)
			}
		}
	}
	if err := lines.Err(); errors.Is(err, bufio.ErrTooLong) {
		return nil, nil, fmt.Errorf("a line after sequence %d is longer than %d letters: want aligned sequences", len(names), maxSequence)
	} else if err != nil {
		return nil, nil, err
	}
	if end(); len(names) == 0 {
		return nil, nil, errors.New("no sequences: a FASTA file begins with the line >name")
	}
	return names, sequences, nil
}

// ownLetters returns the letters if the option lists them itself, and "" if it names an alphabet.
func ownLetters(option string) string {
	for _, a := range alphabets {
		if option == a.name || option == "auto" {
			return ""
		}
	}
	return option
}

// pickAlphabet returns the letters of the alphabet. With auto, it is the smallest one that contains three quarters of the letters in the
// data; N counts as an unreadable letter if the others are nucleotides.
func pickAlphabet(option string, sequences []string) (string, error) {
	if option != "" && option != "auto" {
		for _, a := range alphabets {
			if a.name == option {
				return a.letters, nil
			}
		}
		letters := []byte(option)
		slices.Sort(letters)
		if len(letters) < 2 || len(slices.Compact(letters)) != len(option) || len(option) > states.MaxValues {
			return "", fmt.Errorf("alphabet: %.40q, want auto, rna, dna, protein, or letters, each once", option)
		}
		return option, nil
	}
	var counts [256]int
	total := 0
	for _, s := range sequences {
		for _, c := range []byte(s) {
			if c != '-' {
				counts[c]++
				total++
			}
		}
	}
	for _, a := range alphabets {
		known, total := 0, total
		for _, c := range []byte(a.letters) {
			known += counts[c]
		}
		if a.name != "protein" {
			total -= counts['N']
		}
		// Sequences with more T than U are DNA, not RNA.
		if known*4 >= total*3 && known > 0 && !(a.name == "rna" && counts['T'] > counts['U']) {
			return a.letters, nil
		}
	}
	return "", errors.New("alphabet: neither nucleotides nor amino acids, want alphabet: with the letters of the file")
}

// add encodes the sequences, and leaves out those that the options exclude.
func (a *alignment) add(names, sequences []string, o fastaOptions) error {
	var values [256]int
	for i := range values {
		values[i] = residues.Value(a.letters, byte(i))
	}
	a.read = len(names)
	seen := map[string]bool{}
	unknown, dropped, gapped, twice := 0, 0, 0, 0
	row := make([]uint8, a.sites)
sequences:
	for i, s := range sequences {
		gaps := 0
		for j, c := range []byte(s) {
			v := values[c]
			if v < 0 {
				switch {
				case o.every && (o.unknown == "error" || o.unknown == "drop" || a.unfit[i] != ""):
					a.spoil(i, fmt.Errorf("column %d is %q, want one of %s", j+1, c, a.letters))
					row[j] = 0
					continue
				case o.unknown == "error":
					return fmt.Errorf("sequence %d (%.40s), column %d is %q, want one of %s", i+1, names[i], j+1, c, a.letters)
				case o.unknown == "drop":
					dropped++
					continue sequences
				}
				v, unknown = 0, unknown+1
			}
			if row[j] = uint8(v); v == 0 {
				gaps++
			}
		}
		if !o.every && o.maxGaps != nil && float64(gaps) > *o.maxGaps*float64(a.sites) {
			gapped++
			continue
		}
		if !o.duplicates && !o.every {
			if seen[string(row)] {
				twice++
				continue
			}
			seen[string(row)] = true
		}
		a.names, a.from = append(a.names, names[i]), append(a.from, i)
		a.rows = append(a.rows, row...)
	}
	for _, n := range []struct {
		count int
		text  string
	}{
		{unknown, "letters outside of the alphabet " + a.letters + " count as gaps"},
		{dropped, "sequences with letters outside of the alphabet were left out"},
		{gapped, "sequences with too many gaps were left out"},
		{twice, "sequences that are in the file already were left out"},
	} {
		if n.count > 0 {
			a.notes = append(a.notes, fmt.Sprintf("%s: %d", n.text, n.count))
		}
	}
	if len(a.names) == 0 {
		return errors.New("no sequence is left: see unknown and max_gaps")
	}
	return nil
}

// letterCases is a set: which cases the letters of a column have.
type letterCases uint8

const (
	upperCase letterCases = 1 << iota
	lowerCase
	dash // a gap in a column; some programs write gaps in insertions as dots
)

// leaveOutInsertions removes insertions, which single sequences have between the columns of an alignment, and returns their mask and notes.
// Insertions are in lower case, but so are repeats that programs masked. The columns show the difference: where one sequence has a masked
// letter, others have upper case.
//
//   - If the sequences have one length, every column is there. Columns with only lower-case letters and gaps are insertions (Pfam, a2m).
//   - If the lengths differ, the other sequences have no gaps where one has an insertion (a3m).
func leaveOutInsertions(sequences []string) (mask string, notes []string) {
	if !slices.ContainsFunc(sequences, hasLower) {
		return "", nil
	}
	toUpper := func() {
		for i, s := range sequences {
			sequences[i] = strings.ToUpper(s)
		}
	}
	if !slices.ContainsFunc(sequences, hasUpper) {
		toUpper()
		return "", []string{"all letters are lower case and were read as upper case"}
	}
	width := len(sequences[0])
	if slices.ContainsFunc(sequences, func(s string) bool { return len(s) != width }) {
		for i, s := range sequences {
			sequences[i] = strings.Map(func(c rune) rune {
				if c == '.' || 'a' <= c && c <= 'z' {
					return -1
				}
				return c
			}, s)
		}
		return "", []string{"lower-case letters and dots are insertions and were left out"}
	}
	columns := make([]letterCases, width)
	for _, s := range sequences {
		for j, c := range []byte(s) {
			switch {
			case 'a' <= c && c <= 'z':
				columns[j] |= lowerCase
			case c == '-':
				columns[j] |= dash
			case c != '.' && c != '~':
				columns[j] |= upperCase
			}
		}
	}
	if slices.ContainsFunc(columns, func(c letterCases) bool { return c&upperCase != 0 && c&lowerCase != 0 }) {
		toUpper()
		return "", []string{"lower-case letters are in the same column as upper-case ones, as masked ones do, and were read as upper case"}
	}
	inserted, marks := 0, bytes.Repeat([]byte("x"), width)
	for j, c := range columns {
		if c&upperCase == 0 && c != dash {
			inserted++
			marks[j] = '.'
		}
	}
	kept := make([]byte, 0, width)
	for i, s := range sequences {
		kept = kept[:0]
		for j, c := range marks {
			if c == 'x' {
				kept = append(kept, s[j])
			}
		}
		sequences[i] = string(kept)
	}
	return string(marks), []string{fmt.Sprintf("insertions were left out: %d of %d columns, which have lower-case letters alone", inserted, width)}
}
