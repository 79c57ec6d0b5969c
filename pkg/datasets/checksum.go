package datasets

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"hash"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
)

// maxSampledNumbers is how many numbers of a set the first checksum reads. In a larger set it reads evenly spaced rows, and a second checksum
// reads all. The first is part of the digest of every checkpoint, so it must not change. Tests lower the limit.
var maxSampledNumbers = 1 << 26

// Checksum identifies sets of rows by a short text with the beginning of their SHA-256. The hash covers every number as the file has it,
// before scaling, the labels, the weights, the contexts, and the words for the values. It does not depend on the type in which the file stores numbers.
//
// If a set has more than 2²⁶ numbers, the text has two checksums. Earlier versions wrote only the first, which skips rows.
func Checksum(sets ...*Dataset) string {
	sampled, full, rows, large := sha256.New(), sha256.New(), 0, false
	for _, d := range sets {
		if d != nil {
			rows += d.N()
		}
	}
	sets = withContexts(sets)
	hashNumbers(slices.DeleteFunc(slices.Clone(sets), func(d *Dataset) bool { return d == nil || d.source == nil || !d.large() })...) // their sources keep the results
	for _, d := range sets {
		if d == nil {
			continue
		}
		sums := d.hashes()
		sampled.Write(sums.sampled)
		full.Write(slices.Concat(sums.sampled, sums.full))
		large = large || sums.full != nil
	}
	if !large {
		return rowset.FormatChecksum(rows, sampled.Sum(nil), nil)
	}
	return rowset.FormatChecksum(rows, sampled.Sum(nil), full.Sum(nil))
}

// rowHashes are the SHA-256 hashes of a set of rows. full is nil if sampled covers every row.
type rowHashes struct{ sampled, full []byte }

func (d *Dataset) hashes() rowHashes {
	if d.sums.sampled != nil {
		return d.sums
	}
	out := rowHashes{sampled: d.hashSampled()}
	if !d.large() {
		return out
	}
	h := sha256.New()
	h.Write(hashNumbers(d)[0])
	var text []byte
	for i := range d.N() {
		text = d.appendLabel(text[:0], i)
		h.Write(text)
	}
	out.full = h.Sum(nil)
	return out
}

// sampledRows is the number of rows that the first checksum reads.
func (d *Dataset) sampledRows() int {
	width, _ := d.unscaled()
	return min(d.N(), max(1, maxSampledNumbers/max(1, width)))
}

// large reports whether the rows have a second checksum.
func (d *Dataset) large() bool { return d.sampledRows() < d.N() }

// hashSampled returns the SHA-256 of the rows that the first checksum reads, with their labels.
func (d *Dataset) hashSampled() []byte {
	if d.source != nil && d.source.sampled.Load() != nil {
		return *d.source.sampled.Load()
	}
	h := sha256.New()
	n, looked := d.N(), d.sampledRows()
	width, read := d.unscaled()
	fmt.Fprintf(h, "%d rows of %d, %q\n", n, width, d.ValueNames)
	row, text := make([]float64, width), make([]byte, 0, 8*width+16)
	for i := range looked {
		at := i * n / looked
		read(row, at)
		text = d.appendLabel(appendFloat64s(text[:0], row), at)
		h.Write(text)
	}
	sum := h.Sum(nil)
	if d.source != nil {
		d.source.sampled.Store(&sum)
	}
	return sum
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

// hashNumbers returns for each set the SHA-256 of the numbers of all rows. Each row is hashed in the narrowest type that holds it exactly,
// after the size of that type: images take an eighth of the time of float64, and equal numbers have one hash in any type of file.
//
// The sets advance together, so that a file whose rows they share comes from the disk once, even if it is larger than the memory.
func hashNumbers(sets ...*Dataset) [][]byte {
	out, hashes, rows, maxRows := make([][]byte, len(sets)), make([]hash.Hash, len(sets)), make([]func(int) []byte, len(sets)), 0
	for k, d := range sets {
		if d.source != nil && d.source.hash.Load() != nil {
			out[k] = *d.source.hash.Load()
		} else {
			hashes[k], rows[k], maxRows = sha256.New(), d.narrowRows(), max(maxRows, d.N())
		}
	}
	done := make([]int, len(sets))
	for step := range maxRows {
		for k, d := range sets {
			for to := int(float64(step+1) / float64(maxRows) * float64(d.N())); out[k] == nil && done[k] < to; done[k]++ {
				hashes[k].Write(rows[k](done[k]))
			}
		}
	}
	for k, d := range sets {
		if out[k] == nil {
			out[k] = hashes[k].Sum(nil)
		}
		if d.source != nil {
			d.source.hash.Store(&out[k])
		}
	}
	return out
}

// narrowRows returns a function that gives the bytes of row i for hashNumbers. They are valid until its next call.
func (d *Dataset) narrowRows() func(i int) []byte {
	width, read := d.unscaled()
	row, text := make([]float64, width), make([]byte, 0, 8*width+1)
	converted := func(i int) []byte {
		read(row, i)
		return appendNarrow(text[:0], row)
	}
	s := d.source
	if s == nil || !s.numbers.typed() || s.numbers.dtype != "|u1" && s.numbers.dtype != "<f4" {
		return converted
	}
	a := s.numbers
	return func(i int) []byte { // the same bytes without a conversion; training rows have no NaN
		raw := text[:1+width*a.size]
		raw[0] = byte(a.size)
		a.copyBytes(raw[1:], s.rows[i]*width)
		if a.size == 1 {
			return raw
		}
		for b := range slices.Chunk(raw[1:], 4) {
			if !isByte(float64(math.Float32frombits(binary.LittleEndian.Uint32(b)))) {
				return raw
			}
		}
		return converted(i)
	}
}

func isByte(v float64) bool { return !math.Signbit(v) && v <= 255 && v == math.Trunc(v) }

func appendNarrow(text []byte, row []float64) []byte {
	switch {
	case !slices.ContainsFunc(row, func(v float64) bool { return !isByte(v) }):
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
	at := len(text)
	text = slices.Grow(text, 8*len(row))[:at+8*len(row)]
	for i, v := range row {
		binary.LittleEndian.PutUint64(text[at+8*i:], math.Float64bits(v))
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
