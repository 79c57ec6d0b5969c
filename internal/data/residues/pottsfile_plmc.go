package residues

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// plmcHead begins a file of plmc -o, little-endian. Then come the letters; the number of neighbours of each sequence; the letters and the
// residue numbers of the reference; frequencies and fields [sites, letters]; pair frequencies and couplings [pairs i < j, letters, letters].
type plmcHead struct {
	Sites, Letters, Valid, Invalid, Iterations          int32
	Theta, LambdaH, LambdaJ, LambdaGroup, EffectiveRows float32
}

// plmcLambdaH is plmc's default penalty of the fields. EVcouplings' to_independent_model fits its own fields with the file's value: with 0,
// those of residues that a column never has would diverge.
const plmcLambdaH = 0.01

// PLMCTraining has what plmc's format says beside the parameters.
type PLMCTraining struct {
	Rows      []uint8   // [n·Sites]
	Weights   []float64 // [n]; nil if all are 1
	Identity  float64   // from which sequences are neighbours
	L2        float64   // loss.l2
	Steps     int
	Reference *Reference // nil numbers the columns from 1; with one, a column without a residue has the number 0
}

// WritePLMC writes the binary format of plmc, which EVcouplings reads.
func (m *Potts) WritePLMC(w io.Writer, t PLMCTraining) error {
	out, q, n := bufio.NewWriter(w), len(m.Letters), len(t.Rows)/m.Sites
	write := func(parts ...any) {
		for _, part := range parts {
			_ = binary.Write(out, binary.LittleEndian, part) // Flush returns the error
		}
	}
	weights := slices.Repeat([]float64{1}, n)
	copy(weights, t.Weights)
	total := floats.Sum(weights)
	neighbours, singles := make([]float32, n), make([]float32, len(m.Fields))
	for r, weight := range weights {
		if weight > 0 {
			neighbours[r] = float32(1 / weight)
		}
		for i, v := range t.Rows[r*m.Sites:][:m.Sites] {
			singles[i*q+int(v)] += float32(weight / total)
		}
	}
	head := plmcHead{Sites: int32(m.Sites), Letters: int32(q), Valid: int32(n), Iterations: int32(t.Steps), Theta: float32(1 - t.Identity),
		LambdaH: plmcLambdaH, LambdaJ: float32(t.L2 * total / 2), EffectiveRows: float32(total)}
	letters, numbers := m.focus(t.Reference)
	write(head, []byte(m.Letters), neighbours, letters, numbers, singles, m.Fields)
	for i := range m.Sites {
		pairs := make([]float32, (m.Sites-i-1)*q*q)
		for r, weight := range weights {
			row := t.Rows[r*m.Sites:][:m.Sites]
			for j, v := range row[i+1:] {
				pairs[(j*q+int(row[i]))*q+int(v)] += float32(weight / total)
			}
		}
		write(pairs)
	}
	for i := range m.Sites {
		for j := i + 1; j < m.Sites; j++ {
			for a := range q {
				write(m.row(i, a, j))
			}
		}
	}
	return out.Flush()
}

// focus returns the letter and the number of each column.
func (m *Potts) focus(ref *Reference) (letters []byte, numbers []int32) {
	letters, numbers = bytes.Repeat([]byte(m.Letters[:1]), m.Sites), make([]int32, m.Sites)
	if ref == nil || ref.Doubt != "" {
		for i := range numbers {
			numbers[i] = int32(i + 1)
		}
		return letters, numbers
	}
	for i, column := range ref.Columns {
		if column >= 0 {
			letters[column], numbers[column] = m.Letters[max(0, m.value(ref.Sequence[i]))], int32(ref.First+i)
		}
	}
	return letters, numbers
}

func (m *Potts) readPLMC(r *bufio.Reader) (notes []string, err error) {
	// read skips some bytes and fills into; after an error it does nothing.
	read := func(skip int, into any) {
		if err != nil {
			return
		}
		if _, err = r.Discard(skip); err == nil {
			err = binary.Read(r, binary.LittleEndian, into)
		}
		if err != nil {
			err = fmt.Errorf("%w, want a whole file of plmc -o", err)
		} else if numbers, ok := into.([]float32); ok && !stats.AllFinite(numbers) {
			err = errors.New("a parameter is not finite, want a file of plmc -o in single precision")
		}
	}
	var head plmcHead
	if read(0, &head); err != nil {
		return nil, err
	}
	q := int(head.Letters)
	if int(head.Sites) != m.Sites || q < len(m.Letters)-1 || q > len(m.Letters) || head.Valid < 0 || head.Invalid < 0 {
		return nil, fmt.Errorf("%d columns of %d letters, want a file of plmc -o with the model's %d of %d", head.Sites, q, m.Sites, len(m.Letters))
	}
	letters, values := make([]byte, q), []int{}
	read(0, letters)
	for _, letter := range letters {
		v := m.value(letter)
		if v < len(m.Letters)-q || slices.Contains(values, v) {
			return nil, cmp.Or(err, fmt.Errorf("the letters %q, want %s", letters, m.Letters))
		}
		values = append(values, v)
	}
	if q < len(m.Letters) {
		notes = append(notes, "the file has no parameters of gaps, as after plmc -g: they are 0, so that only sequences with the same gaps can be compared")
	}
	fields, block := make([]float32, m.Sites*q), make([]float32, q*q)
	read(4*(int(head.Valid)+int(head.Invalid))+(1+4+4*q)*m.Sites, fields)
	for k, v := range fields {
		m.Fields[k/q*len(m.Letters)+values[k%q]] = v
	}
	skip := 4 * len(block) * m.Sites * (m.Sites - 1) / 2
	for i := range m.Sites {
		for j := i + 1; j < m.Sites; j, skip = j+1, 0 {
			read(skip, block)
			for k, v := range block {
				m.row(i, values[k/q], j)[values[k%q]] = v
			}
		}
	}
	if _, end := r.Peek(1); err == nil && end != io.EOF {
		err = cmp.Or(end, errors.New("more bytes after the couplings, want a file of plmc -o in single precision"))
	}
	return notes, err
}
