package ledger

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"math"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// Limits of fields. Larger values are refused before memory is allocated for them.
const (
	MaxText   = 4 << 10 // largest size of a text in bytes, for example of a path, an address or a message; see [Clip]
	maxName   = 128     // bytes of a name
	maxShards = 1 << 14 // of an experiment
	maxBytes  = 1 << 40 // of a blob
)

// Times are in milliseconds since 1970, in the years 1 to 9999, which JSON supports.
const (
	firstMilli = -62135596800000 // the zero time
	lastMilli  = 253402300799999
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// coder encodes or decodes the fields of a value, which are little-endian and without padding. It either appends them to b, or removes them
// from the start of b. Both directions use the same list of fields and the same checks: therefore every value has exactly one encoding, and
// all other bytes are refused. After the first error, which wraps ErrInvalid, nothing more is read.
type coder struct {
	b       []byte
	reading bool
	level   uint32 // feature level of the state that contains the value, if the format depends on it
	// labelled means that the labels of an experiment follow the other fields of its creation.
	labelled bool
	// termed means the same for the fields of feature level 6.
	termed bool
	err    error
}

func (c *coder) fail(format string, args ...any) {
	if c.err == nil {
		c.err = fmt.Errorf("%w: "+format, append([]any{ErrInvalid}, args...)...)
	}
}

// want records an error from the other arguments unless ok is true. Its arguments always use heap memory; therefore checks that run for
// every element of a list call fail instead.
func (c *coder) want(ok bool, format string, args ...any) {
	if !ok {
		c.fail(format, args...)
	}
}

// take returns the next n bytes, or nil if there are fewer.
func (c *coder) take(n int) []byte {
	if c.err == nil && n > len(c.b) {
		c.fail("%d bytes left, want %d", len(c.b), n)
	}
	if c.err != nil {
		return nil
	}
	field := c.b[:n]
	c.b = c.b[n:]
	return field
}

// number encodes or decodes an unsigned integer with size bytes.
func (c *coder) number(v uint64, size int) uint64 {
	if !c.reading {
		var field [8]byte
		binary.LittleEndian.PutUint64(field[:], v)
		c.b = append(c.b, field[:size]...)
		return v
	}
	var field [8]byte
	copy(field[:], c.take(size))
	return binary.LittleEndian.Uint64(field[:])
}

func (c *coder) u32(v *uint32) { *v = uint32(c.number(uint64(*v), 4)) }
func (c *coder) u64(v *uint64) { *v = c.number(*v, 8) }
func (c *coder) i32(v *int32)  { *v = int32(uint32(c.number(uint64(uint32(*v)), 4))) }
func (c *coder) i64(v *int64)  { *v = int64(c.number(uint64(*v), 8)) }

func (c *coder) bool(v *bool) {
	n := uint64(0)
	if *v {
		n = 1
	}
	n = c.number(n, 1)
	c.want(n <= 1, "%d for a truth value, want 0 or 1", n)
	*v = n == 1
}

// choice encodes or decodes a value between minValue and maxValue.
func choice[T ~uint8](c *coder, v *T, minValue, maxValue T) {
	*v = T(c.number(uint64(*v), 1))
	if *v < minValue || *v > maxValue {
		c.fail("%T %d, want %d to %d", *v, uint8(*v), uint8(minValue), uint8(maxValue))
	}
}

func (c *coder) bytes32(v *[32]byte) { c.fixed(v[:]) }

func (c *coder) id(v *ID) { c.fixed(v[:]) }

func (c *coder) digest(v *Digest) { c.fixed(v[:]) }

func (c *coder) fixed(v []byte) {
	if c.reading {
		copy(v, c.take(len(v)))
	} else {
		c.b = append(c.b, v...)
	}
}

func (c *coder) duration(v *time.Duration) {
	*v = time.Duration(c.number(uint64(*v), 8))
	c.want(*v >= 0, "duration of %d ns, want 0 or more", int64(*v))
}

// time encodes or decodes a time, which is truncated to milliseconds and decoded in UTC.
func (c *coder) time(v *time.Time) {
	milli := int64(c.number(uint64(v.UnixMilli()), 8))
	if milli < firstMilli || milli > lastMilli {
		c.fail("time of %d ms, want one of the years 1 to 9999", milli)
	}
	*v = time.UnixMilli(milli).UTC()
}

// blob encodes or decodes a length and this number of bytes; nil if the length is 0.
func (c *coder) blob(v *[]byte, maxCount int) {
	n := c.count(len(*v), maxCount, 1)
	if !c.reading {
		c.b = append(c.b, *v...)
		return
	}
	*v = append([]byte(nil), c.take(n)...)
}

func (c *coder) text(v *string) { c.limited(v, MaxText) }

func (c *coder) limited(v *string, maxCount int) {
	n := c.count(len(*v), maxCount, 1)
	if c.reading {
		*v = string(c.take(n))
	} else {
		c.b = append(c.b, *v...)
	}
	if !utf8.ValidString(*v) {
		c.fail("text %q is not UTF-8", *v)
	}
}

// name encodes or decodes a text that can be used in a path or in a NATS subject.
func (c *coder) name(v *string) {
	c.limited(v, maxName)
	if !IsName(*v) {
		c.fail("name %q, want 1 to %d letters, digits, dots, dashes and underscores", *v, maxName)
	}
}

// IsName reports whether s is a valid name in the ledger: 1 to 128 letters, digits, dots, dashes and underscores.
func IsName(s string) bool {
	return len(s) >= 1 && len(s) <= maxName && strings.IndexFunc(s, func(r rune) bool {
		return !(r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r == '.' || r == '-' || r == '_')
	}) < 0
}

// Clip converts a string to a text that is valid in a command: UTF-8 with at most [MaxText] bytes. It removes the end of a longer text.
func Clip(s string) string {
	s = strings.ToValidUTF8(s, "\uFFFD")
	if len(s) <= MaxText {
		return s
	}
	const more = "…"
	end := MaxText - len(more)
	for !utf8.RuneStart(s[end]) {
		end--
	}
	return s[:end] + more
}

// count encodes or decodes the number of the following elements, which have at least size bytes each. It refuses a number for which the
// rest of the input is too short, so that a reader never allocates more memory than its input justifies.
func (c *coder) count(n, maxCount, size int) int {
	if !c.reading && n > math.MaxUint32 {
		n = math.MaxUint32 // larger than any limit
	}
	v := int(c.number(uint64(n), 4))
	if v > maxCount {
		c.fail("%d bytes or elements, want at most %d", v, maxCount)
	}
	if c.reading && c.err == nil && v > len(c.b)/size {
		c.fail("%d elements in %d bytes, want at least %d bytes each", v, len(c.b), size)
	}
	if c.err != nil {
		return 0
	}
	return v
}

// list encodes or decodes a count, which may be at most maxCount, and the elements, which have at least size bytes each; nil if there are none.
func list[T any](c *coder, v *[]T, maxCount, size int, element func(*T)) {
	n := c.count(len(*v), maxCount, size)
	if c.reading {
		*v = slices.Grow([]T(nil), n)[:n]
	}
	for i := range *v {
		if c.err != nil {
			return
		}
		element(&(*v)[i])
	}
}

// optional encodes or decodes a bool and, if it is true, the value that v points to.
func optional[T any](c *coder, v **T, value func(*T)) {
	there := *v != nil
	c.bool(&there)
	if c.reading && there {
		*v = new(T)
	}
	if there {
		value(*v)
	}
}

// end records an error if there is more input.
func (c *coder) end() error {
	if c.reading {
		c.want(len(c.b) == 0, "%d bytes too many", len(c.b))
	}
	return c.err
}
