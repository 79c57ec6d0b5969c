package datasets

import (
	"encoding/binary"
	"math"
	"strconv"

	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/format"
)

// This file gives the numbers of Parquet the values of their text, without making it. A table thus has the same rows, bit for bit, as its
// copy in CSV, and a float32 of 0.1 stays a multiple of 0.1.

// parquetValue returns for a type of numbers the function that gives what reading [parquetText] would, or NaN if that needs the text.
func parquetValue(t parquet.Type) func(*parquet.Value) float64 {
	var logical format.LogicalTypeValue
	if l := t.LogicalType(); l != nil {
		logical = l.Value
	}
	if decimal, is := logical.(*format.DecimalType); is {
		return func(v *parquet.Value) float64 { return decimalValue(v, int(decimal.Scale)) }
	}
	whole, isWhole := logical.(*format.IntType)
	isUnsigned := isWhole && !whole.IsSigned
	switch kind := t.Kind(); {
	case kind == parquet.Float:
		return func(v *parquet.Value) float64 { return widenShortest(v.Float()) }
	case kind == parquet.Double:
		return func(v *parquet.Value) float64 { return v.Double() }
	case kind == parquet.Int32 && isUnsigned:
		return func(v *parquet.Value) float64 { return float64(v.Uint32()) }
	case kind == parquet.Int32:
		return func(v *parquet.Value) float64 { return float64(v.Int32()) }
	case isUnsigned:
		return func(v *parquet.Value) float64 { return float64(v.Uint64()) }
	}
	return func(v *parquet.Value) float64 { return float64(v.Int64()) }
}

func halfValue(v *parquet.Value) float64 {
	if raw := v.ByteArray(); len(raw) == 2 {
		return half(binary.LittleEndian.Uint16(raw))
	}
	return math.NaN()
}

// maxExactPower is the largest power of ten that a float64 holds exactly. Dividing a whole number up to 2⁵³ by it, or by a smaller one,
// rounds once, as parsing does (Clinger 1990).
const maxExactPower = 22

var exactPowers = [maxExactPower + 1]float64{1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18, 1e19, 1e20, 1e21, 1e22}

// decimalValue returns a whole number with some of its digits after the point, or NaN if it has too many for one division.
func decimalValue(v *parquet.Value, scale int) float64 {
	const largest = 1 << 53
	var n int64
	switch v.Kind() {
	case parquet.Int32:
		n = int64(v.Int32())
	case parquet.Int64:
		n = v.Int64()
	default: // big-endian, in two's complement
		for i, b := range v.ByteArray() {
			if i == 0 {
				n = int64(int8(b))
			} else if n = n<<8 | int64(b); n > largest || n < -largest {
				break
			}
		}
	}
	if n > largest || n < -largest || scale < 0 || scale > maxExactPower {
		return math.NaN()
	}
	return float64(n) / exactPowers[scale]
}

// widenShortest returns the float64 nearest to the shortest decimal that identifies a float32.
//
// Scaled by the power of ten that makes the spacing of float32 at least 1 and less than 10, that decimal is the multiple of 10 within half
// a spacing, if there is one, and otherwise the nearest whole number (Giulietti 2020, Schubfach). Ties, powers of two, whose spacing differs
// on their two sides, and numbers without an exact power of ten are left to strconv, which takes ten times as long.
func widenShortest(single float32) float64 {
	const (
		bias   = 150     // the spacing is 2^(exponent − bias)
		whole  = 3 << 51 // adding it rounds to a whole number
		margin = 1e-6    // far above the rounding error of a scaled number, which is below 2²⁸
	)
	v, bits := float64(single), math.Float32bits(single)
	halvings := bias - int(bits>>23&0xff)
	if halvings >= 0 && float32(int32(single)) == single { // a whole number below 2²⁴, or a zero with its sign
		return v
	}
	if digits := halvings*1233>>12 + 1; halvings > 0 && digits <= maxExactPower && bits<<9 != 0 { // 1233/4096 ≈ log₁₀ 2
		power := exactPowers[digits]
		scaled, reach := v*power, power*math.Float64frombits(uint64(1022-halvings)<<52)
		tens, ones := 10*(scaled*0.1+whole-whole), scaled+whole-whole
		if beyond := math.Abs(tens-scaled) - reach; math.Abs(beyond) > margin && math.Abs(ones-scaled) < 0.5-margin {
			near := math.Float64bits(ones) // Choosing between bits needs no branch, which random numbers would mispredict.
			if short := math.Float64bits(tens); beyond < 0 {
				near = short
			}
			return math.Float64frombits(near) / power
		}
	}
	var text [32]byte
	v, _ = strconv.ParseFloat(string(strconv.AppendFloat(text[:0], v, 'g', -1, 32)), 64) // It reads all that it writes, also NaN.
	return v
}
