package query

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// residueCondition matches a residue of the reference and the letter that it gets: E105W, or E105=W.
var residueCondition = lazyregexp.New(`^([A-Z])(-?\d{1,9})=?([A-Z-])$`)

// byColumns returns conditions on aligned sequences with those on residues, such as E105W or E105=W,K110=R, as column=letter. Plain numbers
// stay columns; a note names their residues if these have other numbers.
func (m *Model) byColumns(texts []string, cells []ask.Cell) (out []string, err error) {
	if m.run == nil || m.run.Parts.Data.Letters == "" {
		return texts, nil
	}
	ref := m.run.Parts.Data.Layout.Reference
	for _, text := range texts {
		name, _, _ := strings.Cut(text, "=")
		words := strings.Split(strings.ToUpper(strings.ReplaceAll(text, " ", "")), ",")
		isCell := slices.ContainsFunc(cells, func(c ask.Cell) bool { return c.Name == name })
		if isCell || residueCondition.FindStringSubmatch(words[0]) == nil {
			if err := m.explainColumn(ref, name); err != nil {
				return nil, invalid(InvalidOption, "given", "%q: %v", text, err)
			}
			out = append(out, text)
			continue
		}
		if ref == nil || ref.Doubt != "" {
			return nil, failed(NoReference, "given", "%q: the run has no reference with certain numbers: give column=letter, or train with data.reference", text)
		}
		for _, word := range words {
			parts := residueCondition.FindStringSubmatch(word)
			if parts == nil {
				return nil, invalid(InvalidOption, "given", "%q: %q is no residue with a letter, want one such as A42G", text, word)
			}
			number, _ := strconv.Atoi(parts[2]) // the pattern admits only small numbers
			column, err := ref.Column(parts[1][0], number)
			if err != nil {
				return nil, invalid(InvalidOption, "given", "%q: %v", text, err)
			}
			out = append(out, cells[column].Name+"="+parts[3])
		}
	}
	return out, nil
}

// explainColumn prevents a column from being taken for the number of a residue: it notes which residue a column is, and returns an error for
// a number that only a residue has.
func (m *Model) explainColumn(ref *residues.Reference, name string) error {
	number, err := strconv.Atoi(name)
	if err != nil || !ref.Renumbers() {
		return nil
	}
	if number >= 1 && number <= ref.Sites {
		if label := ref.Labels()[number-1]; label != "" && label[1:] != name {
			fmt.Fprintf(m.Notes, "note: %d is the number of a column, which is residue %s; residues are given with their letter, such as %s\n", number, label, label)
		}
	} else if i := number - ref.First; i >= 0 && i < len(ref.Sequence) {
		return fmt.Errorf("numbers are columns, from 1 to %d; for residue %d write %s", ref.Sites, number, ref.Label(i))
	}
	return nil
}
