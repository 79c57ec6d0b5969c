// Package mdn has the mixture density network q(y | x) (Bishop 1994) that is the reference, and may be the base, of a conditional energy: in
// graphs, and in float64 on the host. Package mdnfit fits it.
//
// For y of D numbers, x of C numbers, K components and hidden layers of H units, with u = (x − xShift)·xScale and v = (y − yShift)·yScale:
//
//	h       = silu(W₂ silu(W₁u + b₁) + b₂)
//	w       = softmax(A h + a)                 [K]
//	m       = M h + c, plus S u for every k    [K, D]
//	s       = 7 tanh((P h + p)/7)              [K, D]
//	N       = Q h + r, below the diagonal      [K, D, D]; for shared covariances r alone, [D, D], for every k; 0 for diagonal ones
//	z_k     = exp(s_k) ⊙ (I + N_k)(v − m_k)
//	q(v|x)  = (1 − ε) Σ_k w_k exp(Σ s_k) φ(z_k) + ε φ(v/2)/2^D,  ε = 0.001, φ the standard normal density in D dimensions
//	q(y|x)  = q(v|x) Π yScale
//
// The last, wide component keeps the density of outliers and the weights of importance sampling bounded.
//
// [Network.Numbers] stores it as one vector: D, C, K, H, [Covariance], xShift [C], xScale [C], yShift [D], yScale [D], W₁ [H, C], b₁ [H],
// W₂ [H, H], b₂ [H], A [K, H], a [K], M [K·D, H], c [K·D], S [D, C], P [K·D, H], p [K·D], and last for full covariances Q [K·D·D, H] and
// r [K·D·D], for shared ones r [D, D]. Matrices are stored row by row. The members of an average, see [Average], follow each other.
package mdn

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
)

const (
	maxLogPrecision = 7     // bounds s, so that no component collapses onto repeated values
	usualWideShare  = 0.001 // ε
	wideStd         = 2     // of the wide component, in the units of v
)

// Shape has the sizes of a network.
type Shape struct {
	Dim, Context       int // D and C
	Components, Hidden int // K and H
	Covariance         Covariance

	wide    float64 // ε, if it is not the usual one; see [Network.Widened]
	further int     // members of an average after the first
}

// Members returns the number of networks of this shape that are averaged, see [Average].
func (s Shape) Members() int { return 1 + s.further }

// wideShare returns ε.
func (s Shape) wideShare() float64 { return cmp.Or(s.wide, usualWideShare) }

// Covariance says how the coordinates of a component depend on each other.
type Covariance int

// The kinds of covariances, with their stored numbers.
const (
	Uncorrelated Covariance = iota
	Full                    // each component has its own dependence, which changes with the context
	Shared                  // one dependence serves all components and contexts
)

// Part is an array of a network.
type Part int

// The arrays, in their stored order; the package comment has their symbols.
const (
	XShift Part = iota
	XScale
	YShift
	YScale
	FirstWeight
	FirstBias
	SecondWeight
	SecondBias
	LogitWeight
	LogitBias
	MeanWeight
	MeanBias
	Slope
	PrecisionWeight
	PrecisionBias
	LowerWeight
	LowerBias

	SharedLower = LowerWeight // in its place
)

// Dims returns the shape of every [Part] that the network has.
func (s Shape) Dims() [][]int {
	d, c, k, h := s.Dim, s.Context, s.Components, s.Hidden
	dims := [][]int{{c}, {c}, {d}, {d}, {h, c}, {h}, {h, h}, {h}, {k, h}, {k}, {k * d, h}, {k * d}, {d, c}, {k * d, h}, {k * d}}
	switch s.Covariance {
	case Full:
		dims = append(dims, []int{k * d * d, h}, []int{k * d * d})
	case Shared:
		dims = append(dims, []int{d, d})
	}
	return dims
}

func size(dims []int) int {
	n := 1
	for _, d := range dims {
		n *= d
	}
	return n
}

// Network is a fitted mixture density network. It must not be changed.
type Network struct {
	Shape
	parts [][]float64 // by Part, of one member after another; nil in the result of Kind
}

// Average returns the mean of the densities of single networks, which must have the same shape and the same scaling of y. Several cannot have
// shared covariances.
func Average(members ...*Network) (*Network, error) {
	out := *members[0]
	for _, m := range members[1:] {
		if m.Shape != out.Shape || m.Covariance == Shared || !slices.Equal(m.parts[YShift], out.parts[YShift]) || !slices.Equal(m.parts[YScale], out.parts[YScale]) {
			return nil, errors.New("the members differ in their sizes or their scaling, or have shared covariances")
		}
		out.parts = slices.Concat(out.parts, m.parts)
	}
	out.further = len(members) - 1
	return &out, nil
}

// members returns the arrays of each member.
func (n *Network) members() [][][]float64 {
	return slices.Collect(slices.Chunk(n.parts, max(1, len(n.parts)/n.Members())))
}

// New returns the network with the given arrays, one after another.
func New(s Shape, values []float64) (*Network, error) {
	n := &Network{Shape: s}
	for _, dims := range s.Dims() {
		if size(dims) > len(values) {
			return nil, fmt.Errorf("too few numbers for %+v", s)
		}
		n.parts, values = append(n.parts, values[:size(dims)]), values[size(dims):]
	}
	switch {
	case len(values) > 0:
		return nil, fmt.Errorf("%d numbers too many for %+v", len(values), s)
	case slices.ContainsFunc(slices.Concat(n.parts...), func(v float64) bool { return v-v != 0 }):
		return nil, errors.New("a number is not finite")
	case slices.Min(n.parts[YScale]) <= 0:
		return nil, errors.New("a scale of y is not positive")
	}
	return n, nil
}

// Widened returns the network with another share ε of its wide component, in (0, 1). [Network.Numbers] does not store it.
func (n *Network) Widened(share float64) *Network {
	out := *n
	out.wide = share
	return &out
}

// header is the number of sizes before the arrays.
const header = 5

// Numbers returns the stored form of the network; nil for a nil network.
func (n *Network) Numbers() []float64 {
	if n == nil {
		return nil
	}
	sizes := []float64{float64(n.Dim), float64(n.Context), float64(n.Components), float64(n.Hidden), float64(n.Covariance)}
	var numbers []float64
	for _, parts := range n.members() {
		numbers = append(append(numbers, sizes...), slices.Concat(parts...)...)
	}
	return numbers
}

// Parse is the inverse of [Network.Numbers].
func Parse(numbers []float64) (*Network, error) {
	var members []*Network
	for len(numbers) > 0 || members == nil {
		member, rest, err := parseMember(numbers)
		if err != nil {
			return nil, err
		}
		members, numbers = append(members, member), rest
	}
	return Average(members...)
}

// parseMember reads the first network of the numbers.
func parseMember(numbers []float64) (_ *Network, rest []float64, err error) {
	const maxSize = 1 << 15 // of D, K and H, so that no product overflows
	if len(numbers) < header {
		return nil, nil, fmt.Errorf("%d numbers, want at least %d", len(numbers), header)
	}
	for i, v := range numbers[:header-1] {
		if v != math.Trunc(v) || v < 1 || v > float64(len(numbers)) || i != 1 && v > maxSize {
			return nil, nil, fmt.Errorf("sizes %v, want whole numbers from 1 to %d", numbers[:header-1], maxSize)
		}
	}
	covariance := Covariance(numbers[header-1])
	if float64(covariance) != numbers[header-1] || covariance < Uncorrelated || covariance > Shared {
		return nil, nil, fmt.Errorf("covariance %g, want 0, 1 or 2", numbers[header-1])
	}
	shape := Shape{Dim: int(numbers[0]), Context: int(numbers[1]), Components: int(numbers[2]), Hidden: int(numbers[3]), Covariance: covariance}
	end := header
	for _, dims := range shape.Dims() {
		end = min(len(numbers), end+size(dims))
	}
	n, err := New(shape, numbers[header:end])
	return n, numbers[end:], err
}
