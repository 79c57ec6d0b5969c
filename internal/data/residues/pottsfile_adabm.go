package residues

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// WriteADABM writes lines "J i j A B value" for i < j, and then "h i A value", with sites from 0.
func (m *Potts) WriteADABM(w io.Writer) error {
	out, q := bufio.NewWriter(w), len(m.Letters)
	for i := range m.Sites {
		for j := i + 1; j < m.Sites; j++ {
			for a := range q {
				for b, v := range m.row(i, a, j) {
					fmt.Fprintf(out, "J %d %d %c %c %g\n", i, j, m.Letters[a], m.Letters[b], v)
				}
			}
		}
	}
	for k, v := range m.Fields {
		fmt.Fprintf(out, "h %d %c %g\n", k/q, m.Letters[k%q], v)
	}
	return out.Flush()
}

// readADABM reads what WriteADABM writes, or the same with the numbers of the letters, as the version in C++ has it. As in adabmDCA, missing
// couplings are 0, and those with i > j are added to those with i < j. Every field must be there: they come last, and show that the file is whole.
func (m *Potts) readADABM(r io.Reader) error {
	lines, seen := bufio.NewScanner(r), make([]bool, len(m.Fields))
	for number := 1; lines.Scan(); number++ {
		words := strings.Fields(lines.Text())
		if len(words) == 0 || words[0][0] == '#' {
			continue
		}
		if err := m.readLine(words, seen); err != nil {
			return fmt.Errorf("line %d: %.60q: %w", number, lines.Text(), err)
		}
	}
	if err := lines.Err(); err != nil {
		return err
	}
	if k, q := slices.Index(seen, false), len(m.Letters); k >= 0 {
		return fmt.Errorf("no line h %d %c, want the fields of %d columns with the letters %s", k/q, m.Letters[k%q], m.Sites, m.Letters)
	}
	return nil
}

func (m *Potts) readLine(words []string, seen []bool) error {
	if !(words[0] == "J" && len(words) == 6 || words[0] == "h" && len(words) == 4) {
		return errors.New("want J i j A B value, or h i A value")
	}
	v, err := strconv.ParseFloat(words[len(words)-1], 32)
	if err != nil || !stats.IsFinite(float32(v)) {
		return errors.New("want a finite number at the end")
	}
	n, q := len(words)/2-1, len(m.Letters)
	var at [2]int
	for k := range n {
		site, err := strconv.Atoi(words[1+k])
		if err != nil || site < 0 || site >= m.Sites {
			return fmt.Errorf("want sites from 0 to %d, as the model has", m.Sites-1)
		}
		letter := words[1+n+k]
		value := m.value(letter[0])
		if len(letter) > 1 || value < 0 {
			if value, err = strconv.Atoi(letter); err != nil || value < 0 || value >= q {
				return fmt.Errorf("want letters of %s", m.Letters)
			}
		}
		at[k] = site*q + value
	}
	switch {
	case n == 1:
		m.Fields[at[0]], seen[at[0]] = float32(v), true
	case at[0]/q == at[1]/q && v != 0:
		return errors.New("want two different sites")
	default:
		m.Couplings[min(at[0], at[1])*len(m.Fields)+max(at[0], at[1])] += float32(v)
	}
	return nil
}
