package residues

import (
	"fmt"
	"slices"
	"strings"
)

// Layout is what a model remembers about the columns of its alignment, so that other files are read in the same way.
type Layout struct {
	// Mask has an x for each column of the file that the model has, and a dot for each other one; "" if these are all columns, or if the
	// rows of the file differ in length.
	Mask      string     `json:"mask,omitempty"`
	Reference *Reference `json:"reference,omitempty"` // nil if there is none
}

// Masked returns a row of the mask's length in the notation of A2M: insertions in lower case and with dots, columns in upper case and with dashes.
func Masked(row, mask string) string {
	out := []byte(row)
	for j, c := range out {
		switch inserted, empty := mask[j] == '.', c == '.' || c == '~' || c == gap; {
		case empty && inserted:
			out[j] = '.'
		case empty:
			out[j] = gap
		case !inserted && isLower(c):
			out[j] = c - 'a' + 'A'
		case inserted && 'A' <= c && c <= 'Z':
			out[j] = c - 'A' + 'a'
		case inserted && !isLower(c):
			out[j] = 'x'
		}
	}
	return string(out)
}

// Read returns the letters that a sequence has in the model's columns. It may be a row of A2M or A3M, a row of the model's file, or an
// unaligned variant of the reference.
func (l Layout) Read(sequence string, sites int) (string, error) {
	own := FromRow("", sequence)
	switch ref := l.Reference; {
	case own.Sites == sites:
		return own.Row(), nil
	case l.Mask != "" && len(sequence) == len(l.Mask):
		return FromRow("", Masked(sequence, l.Mask)).Row(), nil
	case len(sequence) == sites:
		return Masked(sequence, strings.Repeat("x", sites)), nil
	case ref != nil && len(own.Sequence) == len(ref.Sequence) && 2*len(ref.changes(own.Sequence)) < len(ref.Sequence):
		return ref.place(own.Sequence), nil
	}
	return "", fmt.Errorf("%d columns, want the %d of the model, or a variant of its reference without insertions and deletions: align it to the family", own.Sites, sites)
}

// changes lists the residues in which a sequence of the reference's length differs from it.
func (r *Reference) changes(sequence string) (at []int) {
	for i := range len(sequence) {
		if sequence[i] != r.Sequence[i] {
			at = append(at, i)
		}
	}
	return at
}

// CheckVariant returns an error for a sequence whose energy would mislead: one with a stop codon, or a mutant of the reference with a
// change that the model cannot see. A relative differs in the columns too, and is only taken for a mutant if its name is that of one.
func (l Layout) CheckVariant(name, sequence string) error {
	ref, letters := l.Reference, FromRow("", sequence).Sequence
	if at := strings.IndexByte(letters, stop); at >= 0 {
		return fmt.Errorf("letter %d is a stop codon, which the model cannot score", at+1)
	}
	if ref == nil || len(letters) != len(ref.Sequence) {
		return nil
	}
	changes := ref.changes(letters)
	at := slices.IndexFunc(changes, func(i int) bool { return ref.Columns[i] == none })
	if at >= 0 && (ref.place(letters) == ref.Row() || isMutant(firstWord(name))) {
		return ref.noColumn(changes[at])
	}
	return nil
}

func (r *Reference) noColumn(i int) error {
	return fmt.Errorf("%s has no column in the model", r.Label(i))
}
