package lanes

import (
	"math"
	"time"
	"unsafe"
)

// Peak measures how many multiplications with additions a thread does in a second at most: those of a [Product] whose operands stay in the
// first-level cache. It takes about 20 milliseconds.
func (s *Set) Peak() float64 { return s.rate(20 * time.Millisecond) }

// fastest returns the one of several sets that multiplies fastest, after half a millisecond for each. All give the same bits. Wider vectors are
// not always faster: some processors have fewer units for them, or run slower.
func fastest(sets []*Set) *Set {
	best, maxRate := sets[0], 0.
	if len(sets) > 1 {
		for _, s := range sets {
			if rate := s.rate(time.Millisecond / 2); rate > maxRate {
				best, maxRate = s, rate
			}
		}
	}
	return best
}

// rate is that of [Set.Peak], measured for some time.
func (s *Set) rate(atLeast time.Duration) float64 {
	const inputs, panels, vectors, ops = 128, 4, 4, 3
	numbers := make([]float32, Lanes+inputs*(vectors*Lanes+panels*Panel)+panels*Panel*(vectors*Lanes+1)+Lanes)
	at := unsafe.Pointer(unsafe.SliceData(numbers))
	at = unsafe.Add(at, -uintptr(at)%(4*Lanes))
	take := func(n int) (p unsafe.Pointer) {
		p, at = at, unsafe.Add(at, 4*n)
		return p
	}
	o := s.Op(Product, Op{A: take(inputs * vectors * Lanes), Out: take(panels * Panel * vectors * Lanes), B: take(inputs * panels * Panel), C: take(panels * Panel), N: panels, M: vectors, X: inputs, Y: 1, Z: panels * Panel})
	all := make([]Op, ops)
	for i := range all {
		all[i] = o
	}
	minTime := math.Inf(1)
	for began, round := time.Now(), 0; round < 3 || time.Since(began) < atLeast; round++ {
		start := time.Now()
		s.Run(all, 0)
		minTime = min(minTime, time.Since(start).Seconds())
	}
	return ops * inputs * vectors * Lanes * panels * Panel / minTime
}
