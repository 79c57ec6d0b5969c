package dependence

import (
	"hash/fnv"
	"math"
)

// This file has the hashes that identify rows. Files of weights have parts of them, so they must not change.

// Key is the hash of some values in their order. Its zero is that of none.
type Key uint64

// With returns the key with one more value. It uses the output function of SplitMix64.
func (k Key) With(value uint64) Key {
	z := uint64(k) + value + 0x9E3779B97F4A7C15
	z = (z ^ z>>30) * 0xBF58476D1CE4E5B9
	z = (z ^ z>>27) * 0x94D049BB133111EB
	return Key(z ^ z>>31)
}

// Number returns the value of a number for [Key.With]. It is the same in float32 and float64, for 0 and −0, and for every NaN.
func Number(v float64) uint64 {
	if math.IsNaN(v) {
		return math.MaxUint32
	}
	return uint64(math.Float32bits(float32(v) + 0))
}

// Word returns the value of a text for [Key.With].
func Word(text string) uint64 {
	h := fnv.New64a()
	h.Write([]byte(text))
	return h.Sum64()
}

// Numbered returns the keys with the number of their occurrence mixed into all but the first of each, so that they tell equal rows apart.
func Numbered(keys []uint64) []uint64 {
	out, repeated, seen := make([]uint64, len(keys)), CountRepeated(keys), map[uint64]uint64{}
	for i, key := range keys {
		if out[i] = key; repeated[key] == 0 {
			continue
		}
		if n := seen[key]; n > 0 {
			out[i] = uint64(Key(key).With(n))
		}
		seen[key]++
	}
	return out
}
