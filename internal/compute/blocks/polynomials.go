package blocks

import (
	"maps"
	"math"
	"slices"
)

// symbol is a variable of a [polynomial]: the argument x of an activation, or a function of it.
type symbol int

const (
	symX          symbol = iota
	symFactor            // an operand that is no known function of x, such as the cotangent in a gradient
	symTanh              // tanh x
	symHalfTanh          // tanh(x/2)
	symGeluTanh          // tanh of [geluArgument]
	symLogistic          // 1/(1 + exp(−x))
	symDecay             // exp(−|x|)
	symLogDecay          // log(1 + exp(−|x|))
	symReciprocal        // 1/(1 + exp(−|x|))
	numSymbols
)

// monomial has the exponent of each symbol.
type monomial [numSymbols]uint8

// polynomial maps monomials to their coefficients, none of which is 0. Its arithmetic is exact, so that equal polynomials are the same
// function of real numbers. nil is the result that has no such form: a coefficient would be rounded, or a limit is exceeded.
type polynomial map[monomial]float64

// Limits of a polynomial, well above what an activation's derivative needs. A product of two coefficients cannot underflow.
const (
	maxTerms       = 32
	maxExponent    = 16
	minCoefficient = 1e-100
)

func constantPolynomial(c float64) polynomial { return polynomial{}.addTerm(monomial{}, c) }

func (s symbol) polynomial() polynomial {
	var m monomial
	m[s] = 1
	return polynomial{m: 1}
}

// addTerm adds c·m to p in place, and returns p or nil.
func (p polynomial) addTerm(m monomial, c float64) polynomial {
	old := p[m]
	sum := old + c
	exact := sum-old == c && sum-c == old // also false for NaN and Inf
	if p == nil || !exact || len(p) > maxTerms || c != 0 && math.Abs(c) < minCoefficient {
		return nil
	}
	if sum == 0 {
		delete(p, m)
	} else {
		p[m] = sum
	}
	return p
}

func (p polynomial) plus(q polynomial) polynomial {
	if q == nil {
		return nil
	}
	sum := maps.Clone(p)
	for _, m := range q.monomials() {
		sum = sum.addTerm(m, q[m])
	}
	return sum
}

func (p polynomial) times(q polynomial) polynomial {
	if p == nil || q == nil {
		return nil
	}
	product := polynomial{}
	right := q.monomials()
	for _, m := range p.monomials() {
		for _, n := range right {
			var both monomial
			for s := range both {
				both[s] = m[s] + n[s]
			}
			c := float64(p[m] * q[n])
			if math.FMA(p[m], q[n], -c) != 0 || slices.Max(both[:]) > maxExponent {
				return nil
			}
			product = product.addTerm(both, c)
		}
	}
	return product
}

// monomials returns those of p in a fixed order, since it depends on the order of a sum whether it is exact.
func (p polynomial) monomials() []monomial {
	return slices.SortedFunc(maps.Keys(p), func(m, n monomial) int { return slices.Compare(m[:], n[:]) })
}

func (p polynomial) scaled(c float64) polynomial { return p.times(constantPolynomial(c)) }

func (p polynomial) shifted(c float64) polynomial { return p.plus(constantPolynomial(c)) }

// complement returns 1 − p.
func (p polynomial) complement() polynomial { return p.scaled(-1).shifted(1) }

// equals is false if one of the two is nil.
func (p polynomial) equals(q polynomial) bool { return p != nil && q != nil && maps.Equal(p, q) }

// linearIn reports whether every term has a symbol exactly once.
func (p polynomial) linearIn(s symbol) bool {
	for m := range p {
		if m[s] != 1 {
			return false
		}
	}
	return true
}
