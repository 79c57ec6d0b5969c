package pipe

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"

	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Description is what the line of an answer says of an array. Its numbers follow the line in row-major order, and text is in the line.
type Description struct {
	Name  string   `json:"name"`
	Type  string   `json:"dtype"` // as NumPy spells it: <f4, <f8, <i4, <i8, |u1, or str for text
	Shape []int    `json:"shape"`
	Text  []string `json:"text,omitzero"`
}

// Describe returns the descriptions of arrays. If it has no error, [WriteAnswer] writes exactly the bytes that they announce.
func Describe(arrays []states.Array) ([]Description, error) {
	out := make([]Description, len(arrays))
	for i, a := range arrays {
		d, length := Description{Name: a.Name, Shape: append([]int{}, a.Shape...)}, 0
		switch v := a.Data.(type) {
		case []float32:
			d.Type, length = "<f4", len(v)
		case []float64:
			d.Type, length = "<f8", len(v)
		case []int32:
			d.Type, length = "<i4", len(v)
		case []int64:
			d.Type, length = "<i8", len(v)
		case []uint8:
			d.Type, length = "|u1", len(v)
		case []string:
			d.Type, length, d.Text = "str", len(v), append([]string{}, v...)
		default:
			return nil, fmt.Errorf("array %s: data of type %T, want a slice of float32, float64, int32, int64, uint8 or string", a.Name, a.Data)
		}
		want := 1
		for _, n := range a.Shape {
			want *= n
		}
		if length != want {
			return nil, fmt.Errorf("array %s: %d elements for shape %v, want %d", a.Name, length, a.Shape, want)
		}
		out[i] = d
	}
	return out, nil
}

// WriteAnswer writes a line, which must have no line feed, and the numbers of the arrays that it describes. It flushes w, so that a small
// answer wakes its reader once.
func WriteAnswer(w *bufio.Writer, line string, arrays []states.Array) error {
	_, err := io.WriteString(w, line+"\n")
	for _, a := range arrays {
		if _, isText := a.Data.([]string); !isText && err == nil {
			err = binary.Write(w, binary.LittleEndian, a.Data)
		}
	}
	if err != nil {
		return err
	}
	return w.Flush()
}
