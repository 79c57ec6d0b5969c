package residues

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

const stop = '*'

// mutation replaces one residue.
type mutation struct {
	from, to byte
	number   int
}

var mutationForm = lazyregexp.New(`^([A-Z])(-?\d{1,9})([A-Z*=_-])$`)

// parse reads mutations such as A42G, separated by commas, colons, semicolons, slashes, plus signs or spaces. WT has none.
func parse(mutant string) ([]mutation, error) {
	text := strings.ToUpper(strings.TrimSpace(mutant))
	if slices.Contains([]string{"WT", "WILD", "WILDTYPE", "WILD-TYPE", "WILD TYPE"}, text) {
		return nil, nil
	}
	var out []mutation
	for _, word := range strings.FieldsFunc(text, func(c rune) bool { return strings.ContainsRune(",:;/+ ", c) }) {
		m := mutationForm.FindStringSubmatch(word)
		if m == nil {
			return nil, fmt.Errorf("%.40q is no substitution, want one such as A42G", word)
		}
		number, _ := strconv.Atoi(m[2]) // the pattern admits only small numbers
		to := m[3][0]
		if to == '=' {
			to = m[1][0]
		}
		out = append(out, mutation{m[1][0], to, number})
	}
	if out == nil {
		return nil, errors.New("no mutation, want one such as A42G, or WT")
	}
	return out, nil
}

func isMutant(text string) bool {
	found, _ := parse(text)
	return found != nil
}

// Mutate returns the letter of each column for a mutant such as A42G or A42G,K50R. The error says why it cannot be scored.
func (r *Reference) Mutate(mutant, alphabet string) (string, error) {
	all, err := parse(mutant)
	if err != nil {
		return "", err
	}
	row, seen := []byte(r.Row()), map[int]bool{}
	for _, m := range all {
		switch i, err := r.index(m.from, m.number); {
		case err != nil:
			return "", err
		case seen[i]:
			return "", fmt.Errorf("%s is changed twice", r.Label(i))
		case m.to == stop:
			return "", fmt.Errorf("%s becomes a stop codon, which the model cannot score", r.Label(i))
		case m.to == gap:
			return "", fmt.Errorf("%s is deleted, and gaps of an alignment do not tell the effect of that", r.Label(i))
		case Value(alphabet, m.to) < 0 || Value(alphabet, m.from) < 0:
			return "", fmt.Errorf("%s%c has a letter that is not one of %s", r.Label(i), m.to, strings.TrimPrefix(alphabet, "-"))
		case r.Columns[i] == none:
			return "", r.noColumn(i)
		default:
			row[r.Columns[i]], seen[i] = m.to, true
		}
	}
	return string(row), nil
}

// index returns the position in Sequence of the residue with a wild-type letter and a number.
func (r *Reference) index(letter byte, number int) (int, error) {
	i := number - r.First
	if i < 0 || i >= len(r.Sequence) {
		return 0, fmt.Errorf("residue %d is outside of the reference, which has %d to %d", number, r.First, r.First+len(r.Sequence)-1)
	}
	if !same(letter, r.Sequence[i]) {
		return 0, fmt.Errorf("wrong wild-type letter: the reference has %s, not %c%d", r.Label(i), letter, number)
	}
	return i, nil
}

// Column returns the column, from 0, of the residue with a wild-type letter and a number.
func (r *Reference) Column(letter byte, number int) (int, error) {
	i, err := r.index(letter, number)
	if err != nil {
		return 0, err
	}
	if r.Columns[i] == none {
		return 0, r.noColumn(i)
	}
	return r.Columns[i], nil
}

func same(a, b byte) bool { return a == b || min(a, b) == 'T' && max(a, b) == 'U' }

// Singles lists all substitutions of the residues that have a column.
func (r *Reference) Singles(alphabet string) (mutants []string) {
	for i, column := range r.Columns {
		for _, to := range []byte(alphabet) {
			if column != none && to != gap && !same(to, r.Sequence[i]) && Value(alphabet, r.Sequence[i]) >= 0 {
				mutants = append(mutants, r.Label(i)+string(to))
			}
		}
	}
	return mutants
}

// longest is the length of the longest sequence that is aligned, above that of any protein.
const longest = 50_000

// WildType returns the sequence that the first letters of mutants spell, by majority, with X for residues that none changes. It has no
// columns yet. The result is nil if there are no mutations, or if their numbers are too far apart for one molecule.
func WildType(mutants []string) *Reference {
	votes := map[int]*[26]int{}
	for _, mutant := range mutants {
		all, _ := parse(mutant) // Mutate reports it
		for _, m := range all {
			if votes[m.number] == nil {
				votes[m.number] = new([26]int)
			}
			votes[m.number][m.from-'A']++
		}
	}
	numbers := slices.Sorted(maps.Keys(votes))
	if len(numbers) == 0 || numbers[len(numbers)-1]-numbers[0] >= longest {
		return nil
	}
	letters := bytes.Repeat([]byte{unknown}, numbers[len(numbers)-1]-numbers[0]+1)
	for number, of := range votes {
		letters[number-numbers[0]] = 'A' + byte(slices.Index(of[:], slices.Max(of[:])))
	}
	return &Reference{Name: "the wild type of the table", Sequence: string(letters), First: numbers[0]}
}

// Agrees reports whether at least nine in ten of the known residues that two sequences both number are the same, and there are some.
func (r *Reference) Agrees(other *Reference) bool {
	shared, equal := 0, 0
	for k, c := range []byte(other.Sequence) {
		if i := other.First + k - r.First; c != unknown && i >= 0 && i < len(r.Sequence) {
			shared++
			if same(c, r.Sequence[i]) {
				equal++
			}
		}
	}
	return shared > 0 && 10*equal >= 9*shared
}
