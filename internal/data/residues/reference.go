// Package residues relates the columns of an alignment to the numbered residues of a reference sequence, and reads the tables that use
// these numbers: mutants with their measured effects, and distances in a structure.
//
//	ref := residues.FromRow("WT/101-106", "mkTAYI")
//	row, err := ref.Mutate("A104G", "-ACDEFGHIKLMNPQRSTVWY") // TGYI
//	ref.Labels()                                             // T103, A104, Y105, I106
package residues

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

const (
	gap     = '-'
	unknown = 'X' // a residue whose letter is not known
	none    = -1  // the column of a residue that has none
)

// Reference is a sequence whose residues number the columns of a model.
type Reference struct {
	Name     string `json:"name"`
	Sequence string `json:"sequence"` // all residues, in upper case
	First    int    `json:"first"`    // the number of the first one
	Columns  []int  `json:"columns"`  // of each residue, from 0; −1 for an insertion
	Sites    int    `json:"sites"`    // the number of columns
	// Doubt says why residues cannot be numbered by counting; "" if they can.
	Doubt string `json:"doubt,omitempty"`
}

var numbered = lazyregexp.New(`^\S*/(\d{1,9})-(\d{1,9})(\s|$)`)

// FromRow makes the reference of a row in the notation of A3M: lower-case letters and dots are insertions. A name such as WT/101-120
// gives the numbers; without a range, or with a falling one as on the reverse strand, they begin at 1.
func FromRow(name, row string) *Reference {
	r := &Reference{Name: firstWord(name), First: 1}
	var letters []byte
	for _, c := range []byte(row) {
		switch {
		case c == '.':
		case c == gap:
			r.Sites++
		case isLower(c):
			letters, r.Columns = append(letters, c-'a'+'A'), append(r.Columns, none)
		default:
			letters, r.Columns = append(letters, c), append(r.Columns, r.Sites)
			r.Sites++
		}
	}
	r.Sequence = string(letters)
	if m := numbered.FindStringSubmatch(name); m != nil {
		from, _ := strconv.Atoi(m[1]) // the pattern admits only small numbers
		to, _ := strconv.Atoi(m[2])
		if from <= to {
			r.First = from
		}
		if n := max(to-from, from-to) + 1; n != len(letters) {
			r.Doubt = fmt.Sprintf("%s has %d letters for %d residues, so counting them would give wrong numbers", r.Name, len(letters), n)
		}
	}
	return r
}

func isLower(c byte) bool { return 'a' <= c && c <= 'z' }

func firstWord(name string) string {
	if at := strings.IndexAny(name, " \t"); at >= 0 {
		return name[:at]
	}
	return name
}

// Find returns the index of the sequence with a name, whose description and range may be left out if only one sequence fits.
func Find(names []string, name string) (int, error) {
	if at := slices.IndexFunc(names, func(n string) bool { return n == name || firstWord(n) == name }); at >= 0 {
		return at, nil
	}
	at, found := 0, []string{}
	for i, n := range names {
		if strings.HasPrefix(n, name+"/") {
			at, found = i, append(found, firstWord(n))
		}
	}
	switch len(found) {
	case 0:
		return 0, fmt.Errorf("no sequence is named %.60q, want a name such as %.60q", name, firstWord(names[0]))
	case 1:
		return at, nil
	}
	return 0, fmt.Errorf("%d sequences are named %.60q, want one with its range, such as %s", len(found), name, strings.Join(found[:min(len(found), 5)], ", "))
}

// Row returns the letter of each column.
func (r *Reference) Row() string { return r.place(r.Sequence) }

// place returns the columns of a sequence that has the reference's length.
func (r *Reference) place(sequence string) string {
	row := bytes.Repeat([]byte{gap}, r.Sites)
	for i, column := range r.Columns {
		if column != none {
			row[column] = sequence[i]
		}
	}
	return string(row)
}

// Label names residue i, counted from 0, as R110.
func (r *Reference) Label(i int) string { return r.Sequence[i:i+1] + strconv.Itoa(r.First+i) }

// Labels names the residue of each column; "" where the reference has a gap.
func (r *Reference) Labels() []string {
	out := make([]string, r.Sites)
	for i, column := range r.Columns {
		if column != none {
			out[column] = r.Label(i)
		}
	}
	return out
}

// Covered is the number of columns with a known residue.
func (r *Reference) Covered() int {
	row := r.Row()
	return len(row) - strings.Count(row, string(gap)) - strings.Count(row, string(unknown))
}

// Renumbers reports whether some residue has a known number that is not that of its column. r may be nil.
func (r *Reference) Renumbers() bool {
	if r == nil || r.Doubt != "" {
		return false
	}
	for i, column := range r.Columns {
		if column != none && column+1 != r.First+i {
			return true
		}
	}
	return false
}

// Value returns the index of a letter in an alphabet, or −1. Among nucleotides, T and U stand for each other.
func Value(alphabet string, letter byte) int {
	at := strings.IndexByte(alphabet, letter)
	if at < 0 && len(alphabet) == len("-ACGU") && (letter == 'T' || letter == 'U') {
		return strings.IndexAny(alphabet, "TU")
	}
	return at
}
