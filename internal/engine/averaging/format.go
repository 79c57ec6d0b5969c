package averaging

import (
	"encoding/binary"
	"fmt"
	"math"
	"slices"
	"strings"
)

// scaleBlock is the number of int8 elements that share a scale.
const scaleBlock = 256

const (
	signBit     = 1 << 31
	infinity    = 0xff << 23       // bits of +Inf; a NaN without its sign has larger ones
	nanScale    = infinity | 1<<22 // scale of a block with a number that is not finite
	minNormal   = 0x1p-126         // the smallest normal float32
	roundToUnit = 3 << 22          // near 1.5·2²³ float32 numbers differ by 1, and their last bits are those of a small integer
)

// Vector is a vector of float32 numbers in a wire format:
//
//	fp32  4 bytes an element, little endian
//	bf16  its upper 2 bytes, rounded to nearest even; a number that is too large becomes ±Inf
//	int8  blocks of 256: a scale s (fp32), then one signed byte q an element, −127 to 127; the element is q·s
//
// The int8 scale is absmax/127 of its block, or 0 if that is not a normal number. A block with a number that is not finite
// has the scale NaN, so that the receiver notices. The zero value stands for no vector.
type Vector struct {
	format string
	n      int
	data   []byte
}

// Parse takes data as a vector of n elements. It keeps data.
func Parse(format string, n int, data []byte) (Vector, error) {
	if !slices.Contains(Formats, format) {
		return Vector{}, fmt.Errorf("averaging: vector: format: %q, want one of %s", format, strings.Join(Formats, ", "))
	}
	if n < 0 || n > math.MaxInt/8 {
		return Vector{}, fmt.Errorf("averaging: vector: %d elements, want 0 or more", n)
	}
	if want := Size(format, n); len(data) != want {
		return Vector{}, fmt.Errorf("averaging: vector: %d bytes, want %d for %d elements of %s", len(data), want, n, format)
	}
	if format == int8b256 {
		if err := checkBlocks(data); err != nil {
			return Vector{}, fmt.Errorf("averaging: vector: %w", err)
		}
	}
	return Vector{format, n, data}, nil
}

// Len is the number of elements.
func (v Vector) Len() int { return v.n }

// Format is one of [Formats].
func (v Vector) Format() string { return v.format }

// Bytes returns the vector as it is sent, without format and length. The caller must not change it.
func (v Vector) Bytes() []byte { return v.data }

// Decode writes the elements to dst, [Len].
func (v Vector) Decode(dst []float32) {
	if len(dst) != v.n {
		panic(fmt.Sprintf("averaging: decode %d elements into %d", v.n, len(dst)))
	}
	v.read(dst, 0)
}

// Size is the number of bytes of a [Vector] of n elements in one of [Formats].
func Size(format string, n int) int {
	switch format {
	case bf16:
		return 2 * n
	case int8b256:
		return n + 4*((n+scaleBlock-1)/scaleBlock)
	}
	return 4 * n
}

// checkBlocks refuses int8 blocks that no encoder writes.
func checkBlocks(data []byte) error {
	for block := 0; len(data) > 0; block++ {
		u := binary.LittleEndian.Uint32(data)
		n := min(4+scaleBlock, len(data))
		q := data[4:n]
		data = data[n:]
		s := math.Float32frombits(u)
		switch {
		case u == nanScale || u == 0:
			if i := slices.IndexFunc(q, func(b byte) bool { return b != 0 }); i >= 0 {
				return fmt.Errorf("block %d: element %d is %d under the scale %g, want 0", block, i, int8(q[i]), s)
			}
		case !(s >= minNormal) || u >= infinity:
			return fmt.Errorf("block %d: scale %g, want 0, a positive normal number, or NaN", block, s)
		default:
			if i := slices.Index(q, 0x80); i >= 0 {
				return fmt.Errorf("block %d: element %d is -128, want -127 to 127", block, i)
			}
		}
	}
	return nil
}

// read decodes the elements that start at index from into buf; with int8 from is a multiple of scaleBlock.
func (v Vector) read(buf []float32, from int) []float32 {
	data := v.data[Size(v.format, from):]
	switch v.format {
	case fp32:
		decode32(buf, data)
	case bf16:
		decode16(buf, data)
	case int8b256:
		for out := buf; len(out) > 0; {
			n := min(scaleBlock, len(out))
			scale(out[:n], data[4:4+n], math.Float32frombits(binary.LittleEndian.Uint32(data)))
			out, data = out[n:], data[4+n:]
		}
	}
	return buf
}

// Encoder converts the vectors of one sender to a wire format. With int8 it feeds the error back: the rounding error of a
// vector, the residual, is added to the next one. So over the rounds the decoded vectors add up to the given ones, except
// for the last residual, at most half a step for each element (Seide et al. 2014; Karimireddy et al. 2019). bf16 has no
// residual: its error is at most 2⁻⁹ of each element, so that a small element next to a large one still changes.
type Encoder struct {
	format   string
	n        int
	residual []float32 // [n] under int8, else nil
}

// NewEncoder returns an encoder of vectors of n elements, with a residual of zeros.
func NewEncoder(format string, n int) (*Encoder, error) {
	if !slices.Contains(Formats, format) {
		return nil, fmt.Errorf("averaging: encoder: format: %q, want one of %s", format, strings.Join(Formats, ", "))
	}
	e := &Encoder{format: format, n: n}
	if format == int8b256 {
		e.residual = make([]float32, n)
	}
	return e, nil
}

// Encode returns x, [n], in the wire format. Numbers that are not finite stay so; with int8 all numbers of their block become NaN, and the
// residual of the block does not change.
func (e *Encoder) Encode(x []float32) Vector {
	if len(x) != e.n {
		panic(fmt.Sprintf("averaging: encode %d elements, want %d", len(x), e.n))
	}
	v := e.empty()
	e.write(v, x, 0)
	return v
}

// Encode writes x in one of [Formats] to data, [Size] bytes, and keeps no residual.
func Encode(format string, data []byte, x []float32) {
	if format != int8b256 {
		(&Encoder{format: format}).write(Vector{data: data}, x, 0)
		return
	}
	clear(data)
	e := Encoder{format: format, residual: make([]float32, scaleBlock)}
	for from := 0; from < len(x); from += scaleBlock {
		clear(e.residual)
		e.write(Vector{data: data[Size(format, from):]}, x[from:min(from+scaleBlock, len(x))], 0)
	}
}

// empty returns a vector of zeros, which write fills.
func (e *Encoder) empty() Vector { return Vector{e.format, e.n, make([]byte, Size(e.format, e.n))} }

// write encodes x as the elements of v that start at index from, each only once; with int8 from is a multiple of scaleBlock.
func (e *Encoder) write(v Vector, x []float32, from int) {
	data := v.data[Size(e.format, from):]
	switch e.format {
	case fp32:
		encode32(data, x)
	case bf16:
		encode16(data, x)
	case int8b256:
		for len(x) > 0 {
			n := min(scaleBlock, len(x))
			s := quantise(data[4:4+n], x[:n], e.residual[from:from+n])
			binary.LittleEndian.PutUint32(data, math.Float32bits(s))
			x, data, from = x[n:], data[4+n:], from+n
		}
	}
}

// toBF16 rounds to the nearest bfloat16, and in a tie to the even one. A NaN stays a NaN.
func toBF16(f float32) uint16 {
	u := math.Float32bits(f)
	if u&^signBit > infinity {
		return uint16(u>>16) | 1<<6 // without the lower bits it might no longer be a NaN
	}
	return uint16((u + 0x7fff + u>>16&1) >> 16)
}

// quantise computes y = x + residual, writes round(y/s) to q, which has only zeros before, and y − q·s to residual, and returns the scale s.
func quantise(q []byte, x, residual []float32) float32 {
	var block [scaleBlock]float32
	y := block[:len(x)]
	largest := corrected(y, x, residual)
	if notFinite(largest) {
		return nan32
	}
	s := largest / 127
	if s < minNormal { // a scale below the normal numbers has too few digits; the residual keeps everything
		copy(residual, y)
		return 0
	}
	if 127*s > math.MaxFloat32 { // rounded up, close to the largest number: 127 steps would be infinite
		s = math.Nextafter32(s, 0)
	}
	quantiseBy(q, residual, y, 1/s, s)
	return s
}

// Residual returns a copy of the part that the receivers have not received yet, [n]; nil if the format has no residual. A cut contains it.
func (e *Encoder) Residual() []float32 { return slices.Clone(e.residual) }

// Restore replaces the residual by a copy; nil means zeros.
func (e *Encoder) Restore(residual []float32) error {
	if residual == nil {
		clear(e.residual)
		return nil
	}
	if len(residual) != len(e.residual) {
		return fmt.Errorf("averaging: restore: residual of %d elements, want %d under format: %s", len(residual), len(e.residual), e.format)
	}
	if i := slices.IndexFunc(residual, notFinite); i >= 0 {
		return fmt.Errorf("averaging: restore: residual %d is %g, want a finite number", i, residual[i])
	}
	copy(e.residual, residual)
	return nil
}

var nan32 = math.Float32frombits(nanScale)

func notFinite(f float32) bool { return math.Float32bits(f)&^signBit >= infinity }
