package lanes

import "unsafe"

// Strip is the number of vectors for which a [Formula] makes all its steps before it goes on.
const Strip = 4

// Operand is an array of a [Step]. The vectors of a strip lie 0, Second, Third and Second+Third bytes after its beginning.
type Operand struct {
	At            unsafe.Pointer
	Strip         int64 // bytes from strip to strip
	Second, Third int32
}

// Step is an operation of a [Formula] on x: that is A, or the result of the step before if A has no address. The result is stored if Out has an
// address, with the vectors of a strip next to each other. Machine code reads the fields too: see Step in source/kernels.c.
type Step struct {
	Does         Arithmetic
	Out, A, B, C Operand
}

// Arithmetic is what a [Step] computes. Each rounds once, as the kernel for the same operation does.
type Arithmetic int64

// The operations of a step.
const (
	Times        Arithmetic = iota // x·B
	Plus                           // x + B
	TimesPlus                      // x·B + C
	PlusProduct                    // x + B·C
	Negated                        // −x
	Doubled                        // x + x
	Squared                        // x·x
	Minus                          // x − B
	TakenFrom                      // B − x
	Over                           // x/B
	Under                          // B/x
	TimesFrom                      // C − x·B
	MinusProduct                   // x − B·C
	Root                           // √x
)

var arithmetic = [...]func(x, b, c float32) float32{
	Times: several[Mul], Plus: several[Add], TimesPlus: fma, Minus: several[Sub], Over: several[Div], TimesFrom: several[MulSub],
	PlusProduct:  func(x, b, c float32) float32 { return fma(b, c, x) },
	Negated:      func(x, _, _ float32) float32 { return -x },
	Doubled:      func(x, _, _ float32) float32 { return x + x },
	Squared:      func(x, _, _ float32) float32 { return x * x },
	TakenFrom:    func(x, b, _ float32) float32 { return b - x },
	Under:        func(x, b, _ float32) float32 { return b / x },
	MinusProduct: func(x, b, c float32) float32 { return fma(-b, c, x) },
	Root:         func(x, _, _ float32) float32 { return root(x) },
}

// read returns the numbers of a strip; zeros if the operand has no address.
func (o Operand) read(strip int64) (all [Strip * Lanes]float32) {
	if o.At == nil {
		return all
	}
	for u := range int64(Strip) {
		copy(all[u*Lanes:], numbers(unsafe.Add(o.At, strip*o.Strip+u%2*int64(o.Second)+u/2*int64(o.Third)), Lanes))
	}
	return all
}

func (o *Op) formula(block int64) {
	var last [Strip * Lanes]float32
	for i := range o.N {
		strip := block*o.Y + i
		for _, s := range unsafe.Slice((*Step)(o.C), o.X) {
			if s.A.At != nil {
				last = s.A.read(strip)
			}
			b, c := s.B.read(strip), s.C.read(strip)
			for l, x := range last {
				last[l] = arithmetic[s.Does](x, b[l], c[l])
			}
			if s.Out.At != nil {
				copy(numbers(unsafe.Add(s.Out.At, strip*s.Out.Strip), Strip*Lanes), last[:])
			}
		}
	}
}
