package residues

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

const fieldLines = "h 0 - 1\nh 0 A 2\nh 0 B 3\nh 1 0 4\nh 1 1 5\nh 1 2 6\n"

func TestLinesOfAdabmDCA(t *testing.T) {
	m := newModel(2, "-AB")
	if err := m.readADABM(strings.NewReader("J 0 1 A B 0.5\nJ 1 0 - A -2\n" + fieldLines)); err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(m.Fields, m.row(0, 1, 1)); got != "[1 2 3 4 5 6] [-2 0 0.5]" {
		t.Error(got)
	}
	for text, want := range map[string]string{"h 2 A 1": "sites from 0 to 1", "h 0 C 1": "letters", "h 0 A nan": "finite", "J 0 0 A B 1": "different", "h 0 - 1": "no line h 0 A"} {
		if err := m.readADABM(strings.NewReader(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", text, err, want)
		}
	}
}

// withoutGaps is a file of two sites whose letters are in another order, with one valid and one invalid sequence.
func withoutGaps() (file []byte) {
	for _, part := range []any{[]int32{2, 2, 1, 1, 9}, [5]float32{}, []byte("BA"), [2]float32{}, []byte("AB"), []int32{7, 8},
		[4]float32{}, []float32{1, 2, 3, 4}, [4]float32{}, []float32{5, 6, 7, 8}} {
		file, _ = binary.Append(file, binary.LittleEndian, part)
	}
	return file
}

func TestBytesOfPlmc(t *testing.T) {
	m, file := newModel(2, "-AB"), withoutGaps()
	notes, err := m.readPLMC(bufio.NewReader(bytes.NewReader(file)))
	if got := fmt.Sprint(m.Fields, m.row(0, 1, 1), m.row(0, 2, 1), len(notes), err); got != "[0 2 1 0 4 3] [0 8 7] [0 6 5] 1 <nil>" {
		t.Error(got)
	}
	for n := range len(file) + 2 {
		if _, err := m.readPLMC(bufio.NewReader(bytes.NewReader(append(file, 0)[:n]))); err == nil && n != len(file) {
			t.Errorf("%d of %d bytes were read as a model", n, len(file))
		}
	}
}

func TestPlmcHasAPenaltyOfTheFields(t *testing.T) {
	var file bytes.Buffer
	var head plmcHead
	err := errors.Join(newModel(2, "-AB").WritePLMC(&file, PLMCTraining{Rows: []uint8{0, 1}}), binary.Read(&file, binary.LittleEndian, &head))
	if err != nil || head.LambdaH != 0.01 {
		t.Errorf("λh %g (%v), want plmc's 0.01", head.LambdaH, err)
	}
}

// Whatever is read can be written in both formats, and comes back.
func FuzzRoundTrip(f *testing.F) {
	f.Add(withoutGaps())
	f.Add([]byte("J 0 1 A B 0.123456789\n" + fieldLines))
	f.Fuzz(func(t *testing.T, file []byte) {
		m, fromText, fromBytes := newModel(2, "-AB"), newModel(2, "-AB"), newModel(2, "-AB")
		if _, err := m.readPLMC(bufio.NewReader(bytes.NewReader(file))); err != nil && m.readADABM(bytes.NewReader(file)) != nil || slices.ContainsFunc(m.Couplings, stats.IsNotFinite) {
			return
		}
		var text, packed bytes.Buffer
		err := errors.Join(m.WriteADABM(&text), m.WritePLMC(&packed, PLMCTraining{Rows: []uint8{0, 1, 2, 2}}), fromText.readADABM(&text))
		if _, failed := fromBytes.readPLMC(bufio.NewReader(&packed)); err != nil || failed != nil || !reflect.DeepEqual(m, fromText) || !reflect.DeepEqual(m, fromBytes) {
			t.Errorf("%v became %v and %v: %v, %v", m, fromText, fromBytes, err, failed)
		}
	})
}
