package datasets

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"math"
	"runtime"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/internal/rowsum"
)

// mostSampled is how many numbers of a set the first checksum reads. In a larger set it reads evenly spaced rows, and a second checksum
// reads all. The first is part of the digest of every checkpoint, so it must not change. Tests lower the limit.
var mostSampled = 1 << 26

// Checksum identifies sets of rows by a short text with the beginning of their SHA-256. The hash covers every number as the file has it,
// before scaling, the labels, the weights, and the words for the values. It does not depend on the type in which the file stores numbers.
//
// If a set has more than 2²⁶ numbers, the text has two checksums. Earlier versions wrote only the first, which skips rows.
func Checksum(sets ...*Dataset) string {
	sampled, full, rows, large := sha256.New(), sha256.New(), 0, false
	for _, d := range sets {
		if d == nil {
			continue
		}
		rows += d.N()
		sums := d.hashes()
		sampled.Write(sums.sampled)
		full.Write(slices.Concat(sums.sampled, sums.full))
		large = large || sums.full != nil
	}
	if !large {
		return rowsum.Text(rows, sampled.Sum(nil), nil)
	}
	return rowsum.Text(rows, sampled.Sum(nil), full.Sum(nil))
}

// rowHashes are the SHA-256 hashes of a set of rows. full is nil if sampled covers every row.
type rowHashes struct{ sampled, full []byte }

func (d *Dataset) hashes() rowHashes {
	if d.sums.sampled != nil {
		return d.sums
	}
	h := sha256.New()
	n := d.N()
	width, read := d.unscaled()
	fmt.Fprintf(h, "%d rows of %d, %q\n", n, width, d.ValueNames)
	row, text := make([]float64, width), make([]byte, 0, 8*width+16)
	looked := min(n, max(1, mostSampled/max(1, width)))
	for i := range looked {
		at := i * n / looked
		read(row, at)
		text = d.appendLabel(appendFloat64s(text[:0], row), at)
		h.Write(text)
	}
	out := rowHashes{sampled: h.Sum(nil)}
	if looked == n {
		return out
	}
	h.Reset()
	if s := d.source; s != nil { // its numbers never change, and a training asks several times
		s.hashOnce.Do(func() { s.hash = d.hashNumbers() })
		h.Write(s.hash)
	} else {
		h.Write(d.hashNumbers())
	}
	for i := range n {
		h.Write(d.appendLabel(text[:0], i))
	}
	out.full = h.Sum(nil)
	return out
}

// unscaled returns how to read rows for a hash: as the file has them, since a later version may compute the scaling differently.
func (d *Dataset) unscaled() (width int, read func(out []float64, i int)) {
	s := d.source
	if s == nil {
		return d.Dim, d.ReadRow
	}
	width = s.numbers.row()
	return width, func(out []float64, i int) { s.numbers.read(out, s.rows[i]*width) }
}

// hashNumbers returns the SHA-256 of the numbers of all rows. Each row is hashed in the narrowest type that holds it exactly, after the size
// of that type: images take an eighth of the time of float64, and equal numbers have one hash in any type of file.
func (d *Dataset) hashNumbers() []byte {
	h := sha256.New()
	if s := d.source; s != nil && s.numbers.stored != nil && s.numbers.dtype == "|u1" { // the same hash without a conversion
		width, size := s.numbers.row(), []byte{1}
		for _, i := range s.rows {
			h.Write(size)
			h.Write(s.numbers.stored.Bytes[i*width : (i+1)*width])
		}
		runtime.KeepAlive(s.numbers.stored)
		return h.Sum(nil)
	}
	width, read := d.unscaled()
	row, text := make([]float64, width), make([]byte, 0, 8*width+1)
	for i := range d.N() {
		read(row, i)
		text = appendNarrow(text[:0], row)
		h.Write(text)
	}
	return h.Sum(nil)
}

func appendNarrow(text []byte, row []float64) []byte {
	switch {
	case !slices.ContainsFunc(row, func(v float64) bool { return math.Signbit(v) || v > 255 || v != math.Trunc(v) }):
		text = append(text, 1)
		for _, v := range row {
			text = append(text, byte(v))
		}
	case !slices.ContainsFunc(row, func(v float64) bool { return float64(float32(v)) != v }):
		text = append(text, 4)
		for _, v := range row {
			text = binary.LittleEndian.AppendUint32(text, math.Float32bits(float32(v)))
		}
	default:
		text = appendFloat64s(append(text, 8), row)
	}
	return text
}

func appendFloat64s(text []byte, row []float64) []byte {
	for _, v := range row {
		text = binary.LittleEndian.AppendUint64(text, math.Float64bits(v))
	}
	return text
}

// appendLabel appends the label of row i, the weight that the file gives it, and the places of its gaps, if it has them.
func (d *Dataset) appendLabel(text []byte, i int) []byte {
	if len(d.Labels) == d.N() {
		text = binary.LittleEndian.AppendUint64(text, uint64(d.Labels[i]))
	}
	if len(d.Weights) == d.N() && !d.counts {
		text = binary.LittleEndian.AppendUint64(text, math.Float64bits(d.Weights[i]))
	}
	for j, gap := range d.gapsOf(i) {
		if gap {
			text = binary.LittleEndian.AppendUint64(text, uint64(j))
		}
	}
	return text
}
