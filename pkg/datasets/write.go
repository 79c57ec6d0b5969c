package datasets

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"math"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Array is a named array of an npz file: Name, Shape, and row-major Data as []float32, []float64, []int32, []int64, []uint8 or []string.
type Array = states.Array

// WriteNPZ writes arrays as a NumPy .npz file (numpy.load reads it). The same arrays give the same bytes.
func WriteNPZ(w io.Writer, arrays []Array) error { return WriteNotedNPZ(w, arrays, "") }

// WriteNotedNPZ is [WriteNPZ] with a note, which becomes the comment of the zip archive. `unzip -z` shows it, as does
// zipfile.ZipFile(path).comment in Python.
func WriteNotedNPZ(w io.Writer, arrays []Array, note string) error {
	z := zip.NewWriter(w)
	if err := z.SetComment(note); err != nil {
		return fmt.Errorf("datasets: write npz: note: %w", err)
	}
	for _, a := range arrays {
		// The time is fixed so that equal runs write equal files.
		f, err := z.CreateHeader(&zip.FileHeader{Name: a.Name + ".npy", Method: methodFor(a), Modified: time.Unix(315532800, 0).UTC()})
		if err != nil {
			return fmt.Errorf("datasets: write npz: array %q: %w", a.Name, err)
		}
		if err := writeNPY(f, a); err != nil {
			return fmt.Errorf("datasets: write npz: array %q: %w", a.Name, err)
		}
	}
	if err := z.Close(); err != nil {
		return fmt.Errorf("datasets: write npz: %w", err)
	}
	return nil
}

// methodFor stores a large array of float64 as it is if its numbers use all their digits, as samples do: deflating them saves 4 %, at 20 MB/s.
func methodFor(a Array) uint16 {
	const large, probes = 1 << 16, 1024
	values, _ := a.Data.([]float64)
	if len(values) < large {
		return zip.Deflate
	}
	lastDigits := map[uint16]bool{}
	for i := range probes {
		lastDigits[uint16(math.Float64bits(values[i*(len(values)/probes)]))] = true
	}
	if len(lastDigits) < probes*9/10 {
		return zip.Deflate
	}
	return zip.Store
}

// writeNPY writes format 1.0 of NumPy's NEP 1: magic, header padded to 64 bytes, data in C order.
func writeNPY(w io.Writer, a Array) error {
	var descr string
	length := 0
	switch v := a.Data.(type) {
	case []float32:
		descr, length = "<f4", len(v)
	case []float64:
		descr, length = "<f8", len(v)
	case []int32:
		descr, length = "<i4", len(v)
	case []int64:
		descr, length = "<i8", len(v)
	case []uint8:
		descr, length = "|u1", len(v)
	case []string:
		descr, length = fmt.Sprintf("<U%d", longest(v)), len(v)
	default:
		return fmt.Errorf("data of type %T, want a slice of float32, float64, int32, int64, uint8 or string", a.Data)
	}
	n, shape := 1, make([]string, len(a.Shape))
	for i, d := range a.Shape {
		n *= d
		shape[i] = fmt.Sprint(d)
	}
	if n != length {
		return fmt.Errorf("%d elements for shape %v, want %d", length, a.Shape, n)
	}
	dims := strings.Join(shape, ", ")
	if len(shape) == 1 {
		dims += ","
	}
	header := fmt.Sprintf("{'descr': '%s', 'fortran_order': False, 'shape': (%s), }", descr, dims)
	const prefix = 10 // magic, version and the header's length
	pad := 64 - (prefix+len(header)+1)%64
	header += strings.Repeat(" ", pad%64) + "\n"
	var b bytes.Buffer
	b.WriteString("\x93NUMPY\x01\x00")
	if err := binary.Write(&b, binary.LittleEndian, uint16(len(header))); err != nil {
		return err
	}
	b.WriteString(header)
	if _, err := w.Write(b.Bytes()); err != nil {
		return err
	}
	if texts, ok := a.Data.([]string); ok {
		return writeTexts(w, texts, longest(texts))
	}
	return binary.Write(w, binary.LittleEndian, a.Data)
}

// longest returns the length of the longest text in characters, at least 1 because NumPy needs that.
func longest(texts []string) int {
	maxLength := 1
	for _, text := range texts {
		maxLength = max(maxLength, utf8.RuneCountInString(text))
	}
	return maxLength
}

// writeTexts writes texts in NumPy's form: four bytes for each character, padded with zeros to width.
func writeTexts(w io.Writer, texts []string, width int) error {
	cell := make([]byte, 4*width)
	for _, text := range texts {
		clear(cell)
		at := 0
		for _, c := range text {
			binary.LittleEndian.PutUint32(cell[at:], uint32(c))
			at += 4
		}
		if _, err := w.Write(cell); err != nil {
			return err
		}
	}
	return nil
}
