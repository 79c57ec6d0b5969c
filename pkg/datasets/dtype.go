package datasets

import (
	"encoding/binary"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
)

// dtype is a type of numbers as NumPy writes it, such as <f4 or |u1.
type dtype string

// float64s converts numbers of one type to float64 until out is full. 64-bit whole numbers beyond 2^53 are rounded.
type float64s func(out []float64, raw []byte)

// each makes a float64s from a function that decodes a single number.
func each(size int, decode func(b []byte) float64) (int, float64s) {
	return size, func(out []float64, raw []byte) {
		for i := range out {
			out[i] = decode(raw[i*size : (i+1)*size])
		}
	}
}

// numbers returns the size of a number of the type in bytes, and how to read it. The error for other types names the type.
func (d dtype) numbers() (size int, read float64s, err error) {
	var order binary.ByteOrder = binary.LittleEndian
	if strings.HasPrefix(string(d), ">") {
		order = binary.BigEndian
	}
	ok := len(d) == 3 && strings.ContainsRune("<>|=", rune(d[0]))
	if ok {
		switch d[1:] {
		case "b1", "u1":
			return 1, func(out []float64, raw []byte) { // the type of most images
				raw = raw[:len(out)]
				for i, b := range raw {
					out[i] = float64(b)
				}
			}, nil
		case "i1":
			size, read = each(1, func(b []byte) float64 { return float64(int8(b[0])) })
		case "u2":
			size, read = each(2, func(b []byte) float64 { return float64(order.Uint16(b)) })
		case "i2":
			size, read = each(2, func(b []byte) float64 { return float64(int16(order.Uint16(b))) })
		case "u4":
			size, read = each(4, func(b []byte) float64 { return float64(order.Uint32(b)) })
		case "i4":
			size, read = each(4, func(b []byte) float64 { return float64(int32(order.Uint32(b))) })
		case "u8":
			size, read = each(8, func(b []byte) float64 { return float64(order.Uint64(b)) })
		case "i8":
			size, read = each(8, func(b []byte) float64 { return float64(int64(order.Uint64(b))) })
		case "f2":
			size, read = each(2, func(b []byte) float64 { return half(order.Uint16(b)) })
		case "V2": // what NumPy writes for bfloat16, the upper half of a float32
			size, read = each(2, func(b []byte) float64 { return float64(math.Float32frombits(uint32(order.Uint16(b)) << 16)) })
		case "f4":
			if d[0] != '>' { // the type of most other large arrays
				return 4, func(out []float64, raw []byte) {
					for i := range out {
						out[i] = float64(math.Float32frombits(binary.LittleEndian.Uint32(raw[4*i : 4*i+4])))
					}
				}, nil
			}
			size, read = each(4, func(b []byte) float64 { return float64(math.Float32frombits(order.Uint32(b))) })
		case "f8":
			size, read = each(8, func(b []byte) float64 { return math.Float64frombits(order.Uint64(b)) })
		}
	}
	if read == nil {
		return 0, nil, fmt.Errorf("dtype %q, %s", string(d), d.foreign())
	}
	return size, read, nil
}

// whole reports whether the type has only whole numbers, which are finite too.
func (d dtype) whole() bool { return len(d) == 3 && strings.ContainsRune("bui", rune(d[1])) }

// foreign names a type that cannot be read, and what to save instead.
func (d dtype) foreign() string {
	switch kind := strings.TrimLeft(string(d), "<>|="); {
	case strings.HasPrefix(kind, "c"):
		return "complex numbers: use np.stack([a.real, a.imag], -1)"
	case strings.HasPrefix(kind, "O"):
		return "Python objects, which are pickled and not read: want an array of one type, as by np.stack, astype(np.float32), or astype(str) of words"
	case strings.HasPrefix(kind, "U"), strings.HasPrefix(kind, "S"), strings.HasPrefix(kind, "a"):
		return "text: want numbers, or the array as data.labels"
	case strings.HasPrefix(kind, "M"), strings.HasPrefix(kind, "m"):
		return "dates or times: use a.astype(np.int64)"
	case kind == "f16", kind == "f12":
		return "long doubles, which differ between machines: use a.astype(np.float64)"
	case strings.HasPrefix(kind, "V"):
		return "bytes without a type: use a.astype(np.float32)"
	}
	return "want bool, a whole number of 8 to 64 bits, or a float of 16, 32 or 64"
}

// half converts an IEEE 754 number of 16 bits.
func half(bits uint16) float64 {
	sign, exponent, fraction := float64(1-2*int(bits>>15)), int(bits>>10&31), float64(bits&1023)
	switch exponent {
	case 0:
		return sign * math.Ldexp(fraction, -24)
	case 31:
		if fraction != 0 {
			return math.NaN()
		}
		return math.Inf(int(sign))
	}
	return sign * math.Ldexp(1024+fraction, exponent-25)
}

// text returns the size of a word of the type in bytes, and how to read it; ok is false if the type is not text.
func (d dtype) text() (size int, read func(raw []byte) string, ok bool) {
	kind := strings.TrimLeft(string(d), "<>|=")
	if len(kind) < 2 || kind[0] != 'U' && kind[0] != 'S' {
		return 0, nil, false
	}
	n, err := strconv.Atoi(kind[1:])
	if err != nil || n < 1 || n > 1<<20 {
		return 0, nil, false
	}
	if kind[0] == 'S' {
		return n, func(raw []byte) string { return strings.ToValidUTF8(strings.TrimRight(string(raw), "\x00"), "\uFFFD") }, true
	}
	var order binary.ByteOrder = binary.LittleEndian
	if d[0] == '>' {
		order = binary.BigEndian
	}
	return 4 * n, func(raw []byte) string {
		var b strings.Builder
		for i := 0; i < len(raw); i += 4 {
			b.WriteRune(rune(order.Uint32(raw[i:])))
		}
		return strings.TrimRight(b.String(), "\x00")
	}, true
}

// Identity reports whether the scaling changes nothing.
func (a Affine) Identity() bool {
	return !slices.ContainsFunc(a.Scale, func(v float64) bool { return v != 1 }) && !slices.ContainsFunc(a.Shift, func(v float64) bool { return v != 0 })
}

// Scaled converts raw rows [n, Dim], as Raw returns them, to the numbers that a model gets.
func (a Affine) Scaled(raw []float64) []float64 {
	out := slices.Clone(raw)
	a.apply(out)
	return out
}

// Rescale replaces the scaling of the rows.
func (d *Dataset) Rescale(to Affine) {
	if d.source == nil { // rows of a source are scaled when they are read
		d.Rows = to.Scaled(d.Raw(d.Rows))
	}
	d.Affine = to
}
