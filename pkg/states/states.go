// Package states describes the states of a model: real numbers, bits, or sites with one of a few values.
//
// On a device, every state is a row of float32. A bit is one number, 0 or 1. A site with q values is q numbers in one-hot form, site after
// site. Files and messages have one byte for each site instead:
//
//	space := states.Space{Sites: 136, Values: 5} // an alignment of RNA
//	row := make([]float32, space.Dim())          // 680 numbers
//	space.Expand(bytes, row)
//	bytes, err = space.Compact(row)
package states

import (
	"errors"
	"fmt"
	"math"
	"slices"
)

// Space is the set of states. The zero value stands for real numbers; all others are discrete.
type Space struct {
	Sites  int `json:"sites"`  // number of sites: pixels, spins, columns of an alignment
	Values int `json:"values"` // values that a site has, numbered from 0; 2 are bits
	// Of holds the number of values of each site if they differ, [Sites], none above Values. Nil: Values everywhere, as for
	// bits.
	Of []int `json:"values_of,omitempty"`
}

// MaxValues is the largest number of values of a site: the range of a byte.
const MaxValues = 256

// Discrete reports whether the states are bits or categories, not real numbers.
func (s Space) Discrete() bool { return s.Sites > 0 }

// Binary reports whether the states are bits.
func (s Space) Binary() bool { return s.Discrete() && s.Values == 2 }

// Width is how many numbers a site has on a device: 1 for a bit, else one for each value.
func (s Space) Width() int {
	if s.Values == 2 {
		return 1
	}
	return s.Values
}

// Dim is how many numbers a state has on a device, Sites·Width; 0 for real numbers, whose dimension a Space does not know.
func (s Space) Dim() int { return s.Sites * s.Width() }

// ValuesOf is the number of values of a site.
func (s Space) ValuesOf(site int) int {
	if s.Of == nil {
		return s.Values
	}
	return s.Of[site]
}

// Equal reports whether two spaces have the same states.
func (s Space) Equal(other Space) bool {
	if s.Sites != other.Sites || s.Values != other.Values {
		return false
	}
	for i := range s.Sites {
		if s.ValuesOf(i) != other.ValuesOf(i) {
			return false
		}
	}
	return true
}

// String describes the space: "64 bits", "136 sites of 5 values", "real numbers".
func (s Space) String() string {
	switch {
	case !s.Discrete():
		return "real numbers"
	case s.Binary():
		return fmt.Sprintf("%d bits", s.Sites)
	case s.Of != nil:
		return fmt.Sprintf("%d sites of up to %d values", s.Sites, s.Values)
	}
	return fmt.Sprintf("%d sites of %d values", s.Sites, s.Values)
}

// Validate returns an error unless the space is that of real numbers or has sites with 2 to MaxValues values.
func (s Space) Validate() error {
	if !s.Discrete() {
		if s.Sites != 0 || s.Values != 0 || s.Of != nil {
			return fmt.Errorf("states: %d sites of %d values, want at least 1 site", s.Sites, s.Values)
		}
		return nil
	}
	if s.Values < 2 || s.Values > MaxValues {
		return fmt.Errorf("states: %d values for each site, want 2 to %d", s.Values, MaxValues)
	}
	if s.Of != nil && s.Values == 2 {
		return errors.New("states: numbers of values for the sites of bits, want none: a bit has 2")
	}
	if s.Of != nil && len(s.Of) != s.Sites {
		return fmt.Errorf("states: numbers of values for %d sites, want %d", len(s.Of), s.Sites)
	}
	for i, n := range s.Of {
		if n < 1 || n > s.Values {
			return fmt.Errorf("states: site %d has %d values, want 1 to %d", i, n, s.Values)
		}
	}
	return nil
}

// Count is the number of states, +Inf if it is too large for float64.
func (s Space) Count() float64 {
	n := 1.0
	for i := range s.Sites {
		n *= float64(s.ValuesOf(i))
	}
	return n
}

// Check returns an error that names the first site of rows [n·Sites] with a value that the site does not have.
func (s Space) Check(rows []uint8) error {
	if s.Sites == 0 || len(rows)%s.Sites != 0 {
		return fmt.Errorf("%d values, want rows of %d sites", len(rows), s.Sites)
	}
	if s.Of == nil && len(rows) > 0 && int(slices.Max(rows)) < s.Values {
		return nil
	}
	for i, v := range rows {
		if n := s.ValuesOf(i % s.Sites); int(v) >= n {
			return fmt.Errorf("row %d, site %d is %d, want 0 to %d", i/s.Sites, i%s.Sites, v, n-1)
		}
	}
	return nil
}

// Expand converts rows of values [n·Sites] to the form for devices, [n·Dim]. The values must be valid, see Check.
func (s Space) Expand(rows []uint8, into []float32) {
	if s.Width() == 1 {
		for i, v := range rows {
			into[i] = float32(v)
		}
		return
	}
	clear(into[:len(rows)*s.Values])
	for i, v := range rows {
		into[i*s.Values+int(v)] = 1
	}
}

// Compact is the inverse of Expand. The error names the first site whose numbers are not a state: other than 0 and 1, or not
// exactly one 1 among those of a category.
func (s Space) Compact(rows []float32) ([]uint8, error) {
	dim, width := s.Dim(), s.Width()
	if dim == 0 || len(rows)%dim != 0 {
		return nil, fmt.Errorf("%d numbers, want rows of %d", len(rows), dim)
	}
	out := make([]uint8, len(rows)/width)
	for i := range out {
		site := rows[i*width : (i+1)*width]
		value, err := siteValue(site)
		if err == nil && value >= s.ValuesOf(i%s.Sites) {
			err = fmt.Errorf("value %d, want 0 to %d", value, s.ValuesOf(i%s.Sites)-1)
		}
		if err != nil {
			return nil, fmt.Errorf("row %d, site %d: %w", i/s.Sites, i%s.Sites, err)
		}
		out[i] = uint8(value)
	}
	return out, nil
}

// siteValue reads the value of a site from its numbers.
func siteValue(site []float32) (int, error) {
	value, ones := 0, 0
	for i, v := range site {
		switch v {
		case 0:
		case 1:
			value, ones = i, ones+1
		default:
			return 0, fmt.Errorf("%g, want 0 or 1", v)
		}
	}
	if len(site) == 1 {
		return ones, nil
	}
	if ones != 1 {
		return 0, fmt.Errorf("%d values at once, want one", ones)
	}
	return value, nil
}

// Enumerate calls each with blocks of all states, at most size rows of values [·Sites] at a time, site 0 changing slowest. The
// rows are valid until each returns; an error ends the enumeration. It refuses more than 2^40 states.
func (s Space) Enumerate(size int, each func(rows []uint8) error) error {
	if !s.Discrete() || size < 1 {
		return errors.New("states: enumerate: no discrete states, or blocks of no row")
	}
	if n := s.Count(); n > 1<<40 {
		return fmt.Errorf("states: enumerate: 2^%.0f states, want at most 2^40", math.Log2(n))
	}
	current := make([]uint8, s.Sites)
	block := make([]uint8, 0, size*s.Sites)
	for more := true; more; {
		block = append(block, current...)
		more = s.next(current)
		if len(block) == cap(block) || !more {
			if err := each(block); err != nil {
				return err
			}
			block = block[:0]
		}
	}
	return nil
}

// next advances to the next state; false after the last.
func (s Space) next(state []uint8) bool {
	for i := range slices.Backward(state) {
		if state[i]++; int(state[i]) < s.ValuesOf(i) {
			return true
		}
		state[i] = 0
	}
	return false
}
