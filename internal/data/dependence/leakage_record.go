package dependence

import (
	"encoding/binary"
	"math/bits"
	"slices"
)

// This file remembers which rows a model has learnt from, for the split of a warm start.

// Use is what has been done with a row. A larger one allows less afterwards.
type Use int

// The uses of a row.
const (
	Unseen Use = iota
	Tested
	Validated
	Trained
)

// MaxRecordedRows limits a [Record], which then has about 2 MB.
const MaxRecordedRows = 1 << 20

// Record has the uses of the rows in a training, and in those that it began at. Its zero is that of a model which has seen no file.
//
// It travels with the weights, so it keeps only a few bits of each row's key, which one in 256 to 512 other rows has too. Such a row is
// trained on when it could have been held out.
type Record struct {
	Unknown bool   `json:"unknown,omitempty"` // the model may have been trained on any row
	Layout  uint64 `json:"layout,omitempty"`  // the hash of the columns that the keys cover
	Rows    int    `json:"rows,omitempty"`    // of the last training, in all parts
	// Test and Validation are the sums of the keys of these parts of the last training. The same rows can serve again, whatever Sets says.
	Test       uint64 `json:"test,omitempty"`
	Validation uint64 `json:"validation,omitempty"`
	Sets       []set  `json:"sets,omitempty"`
}

// set has the first Bits of the keys of some rows, ascending, as the varints of their differences.
type set struct {
	Use  Use    `json:"use"`
	Bits uint8  `json:"bits"`
	Keys []byte `json:"keys"`
}

func newSet(use Use, keys []uint64) set {
	const spareBits = 8
	s := set{Use: use, Bits: uint8(bits.Len(uint(len(keys))) + spareBits)}
	last := uint64(0)
	for _, key := range slices.Sorted(slices.Values(keys)) {
		key >>= 64 - s.Bits
		s.Keys, last = binary.AppendUvarint(s.Keys, key-last), key
	}
	return s
}

// decode returns the shortened keys, as far as they can be read.
func (s set) decode() (keys []uint64) {
	last := uint64(0)
	for rest := s.Keys; ; {
		step, size := binary.Uvarint(rest)
		if size <= 0 {
			return keys
		}
		last += step
		keys, rest = append(keys, last), rest[size:]
	}
}

// Covers reports whether the record knows the uses of rows with a layout.
func (r *Record) Covers(layout uint64) bool {
	return !r.Unknown && (r.Sets == nil || r.Layout == layout)
}

// Uses returns the largest use of each row with the keys of [Numbered].
func (r *Record) Uses(keys []uint64) []Use {
	uses := make([]Use, len(keys))
	for _, s := range r.Sets {
		known := s.decode()
		for i, key := range keys {
			if _, has := slices.BinarySearch(known, key>>(64-s.Bits)); has {
				uses[i] = max(uses[i], s.Use)
			}
		}
	}
	return uses
}

// IsChance reports whether chance explains that the record knows some of n rows, of which others are equal to one another by chance too.
func (r *Record) IsChance(known, equal, n int) bool {
	const margin, nearlyAll = 4, 0.95
	return float64(known) < nearlyAll*float64(r.Rows) && float64(known) <= margin*float64(equal)*max(1, float64(r.Rows)/float64(n))
}

// sum returns the sum of the keys of a part, for [Record.Test] and [Record.Validation].
func sum(keys []uint64) (sum uint64) {
	for _, key := range keys {
		sum += key
	}
	return sum
}

// After returns the record after a training on rows with a layout, and with these keys of [Numbered]. r is nil for a cold start.
func (r *Record) After(layout uint64, train, validation, test []uint64) *Record {
	if r == nil {
		r = &Record{}
	}
	if !r.Covers(layout) {
		return &Record{Unknown: true}
	}
	out := &Record{Layout: layout, Rows: len(train) + len(validation) + len(test), Sets: slices.Clip(r.Sets)}
	for k, keys := range [][]uint64{test, validation, train} {
		use := Tested + Use(k)
		var added []uint64
		for i, was := range r.Uses(keys) {
			if was < use {
				added = append(added, keys[i])
			}
		}
		if added != nil {
			out.Sets = append(out.Sets, newSet(use, added))
		}
	}
	if r.Allows(Tested, test) {
		out.Test = sum(test)
	}
	if r.Allows(Validated, validation) {
		out.Validation = sum(validation)
	}
	return out
}

// Allows reports whether all rows with some keys can have the use Tested or Validated again.
func (r *Record) Allows(use Use, keys []uint64) bool {
	if sum := sum(keys); sum == r.Test || use == Validated && sum == r.Validation {
		return true
	}
	return !slices.ContainsFunc(r.Uses(keys), func(was Use) bool { return was > use })
}

// Split says how the rows of a file were split.
type Split struct {
	HasCopies bool   // equal rows were taken for copies
	Subject   string // the column that names the subjects of the rows; "" for none
	Withheld  string // why the model may have been trained on the test rows, with the way out; "" if it is not
	// Record returns the record of a training on these rows. Its first call may read them.
	Record func() *Record
	// IsLearntBy reports whether the model of a record is known to have learnt from the test rows.
	IsLearntBy func(*Record) bool
}

// HasLearnt reports whether more rows with some keys were trained or validated on than the shortened keys explain.
func (r *Record) HasLearnt(keys []uint64) bool {
	const maxShare, spare = 50, 2
	learnt := len(slices.DeleteFunc(r.Uses(keys), func(use Use) bool { return use <= Tested }))
	return sum(keys) != r.Test && learnt > len(keys)/maxShare+min(spare, len(keys)/2)
}
