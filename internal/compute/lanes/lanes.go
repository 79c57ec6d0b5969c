// Package lanes has loops over arrays of float32 as machine code with vector instructions for AMD64 and ARM64, without cgo, and in plain Go
// for all other processors. Package blocks uses it for graphs.
//
// An array is [features][vectors], where a vector has 16 rows, one in each lane of one or more vector registers. Every lane has the same
// IEEE operations in the same order everywhere, so that results have the same bits on every processor. Memory must be aligned to 64 bytes.
//
//	k := lanes.Best()
//	ops := []lanes.Op{k.Op(lanes.Add, lanes.Op{Out: y, A: a, B: b, N: features, M: vectors, X: 1})}
//	k.Run(ops, 0)
package lanes

import (
	"sync"
	"unsafe"
)

//go:generate go run ./gen

// Lanes is the number of rows in a vector, and Panel the number of outputs that a product computes at once.
const (
	Lanes = 16
	Panel = 6
)

// Gathered is the VA of a [Product] that reads its features by their numbers.
const Gathered = 2

// Op is a kernel with its operands. Each [Kernel] says which fields it reads. Machine code reads them too: see Op in source/kernels.c.
type Op struct {
	code                   uintptr
	Out, A, B, C           unsafe.Pointer
	N, M                   int64 // features, and vectors of each
	FA, VA, FB, VB, FC, VC int32 // of each operand, bytes from feature to feature and from vector to vector; 0 if it is the same for all
	X, Y, Z                int64
	D, E                   unsafe.Pointer
}

// Kernel identifies a loop.
type Kernel int

// Kernels of one operand A [N][M]. True is a lane with all bits set, false one with none.
const (
	Copy Kernel = iota
	Neg
	Abs
	Sqrt
	Rsqrt
	Exp
	Expm1
	Log
	Log1p
	Sin
	Cos
	Tanh
	Erf
	Logistic
	Sign // for 0 and NaN the number itself
	Floor
	Ceil
	Round // to even
	Finite
	Not
	Number // 1 for truth, else 0
	Truth  // of what is not 0

	// Kernels of operands with strides. X = 1 says that A, B and C are whole arrays [N][M], and that their strides need not be read.
	Add
	Sub
	Mul
	Div
	Max // NaN if one operand is
	Min
	Equal
	Unequal
	Greater
	GreaterEqual
	And
	Or
	Xor
	Where  // B where A is true, else C
	MulAdd // A·B + C, rounded once
	MulSub // C − A·B, rounded once

	// Activations of A [N][M], with their derivatives at C.
	Silu     // 0 below −40
	SiluTail // 0 below −80
	TanhSlope
	SinCos
	Softplus
	Gelu

	// Formula runs the X steps at C, a []Step, on each of N strips, from the block's number times Y on. Its arrays need no alignment.
	Formula

	// Product is Out [Y][Z features] = C + W·A for A [Y][X features], with the weights B in N panels. There is room for N·Panel features after each
	// of the Y, and C has as many numbers. If FA is not 0, it is the number of vectors with rows in all blocks; those after them may be left as they are.
	//
	// If VA is 1, B is a matrix [Z][X] as it is, with an even Z. If there is a D, Out is (C + W·A)·D + E, the last two operations rounded once, with the
	// strides FB and VB of D, and FC and VC of E. One feature after the last may be read.
	//
	// If VA is Gathered, D has the number of each of the Y·X features in A, as int32, and nothing follows the product.
	Product
	// Pack makes the panels of N outputs and X inputs of a matrix A with the strides Y from output to output and Z from input to input, in numbers.
	Pack
	// Turn is Out [M·16 rows][Y] of A [N][M]. If Y < N, Out has such an array for every Y features.
	Turn
	// Load takes the rows of a block from A [Y][X rows][N], into [Y·N][M]; places after the last row repeat it. Store does the opposite.
	Load
	Store
	// Spread puts each of N numbers into all lanes of a vector.
	Spread
	// Move gives N features, each that of A whose number C says, or the vector B where it is negative.
	Move
	// Sum, Multiply, Most and Least combine the features of A [N][X][Y] over X, in order.
	Sum
	Multiply
	Most
	Least
	// Total adds to Out [N][16] the rows of a block of A [N][M], out of X rows in all. The sums begin with block Z, where Out is not read; −1 for none.
	// Gather is the sum of each 16.
	Total
	Gather
	// Across adds to Out [N][Y vectors] the products of A [N][M] and B [Y][rows][16], summed over the rows of a block out of X in all. The
	// sums begin with block Z, as Total's. If there is a D, block FA adds them to it instead of writing them to Out. Features are computed six at a time: there is
	// room for those after the last.
	Across
	// Pairs is Out [N][Z] = Σ A·B over X, with the strides FA and VA of A along N and X, and FB and VB of B along Z and X.
	Pairs
	// Convolve and ConvolveAcross are products with 3×3 neighbours in images A [FA rows][VA pixels][channels][M], zero beyond the edges, for the VB
	// rows of pixels from FB on. Convolve is Out [pixels][Z] = C + W·A for X channels, with the weights B of all taps in N panels; there is room for
	// N·Panel features after the last pixel.
	Convolve
	// ConvolveAcross adds to Out [N][Y vectors] the products of N ≤ Panel channels of A, of Z in all, and B [pixels][rows][Y vectors], summed over
	// pixels and over the rows of a block out of X in all. A is moved by tap FC of 0 to 8. From 9 on, FC is a row of three taps, and their results
	// are Z·Y vectors apart.
	ConvolveAcross
	// Uniforms fills N vectors with uniform numbers, kept between the two whose bits are X and Y. Each is 32 bits of [PCG] times 2⁻³², least first,
	// from the state A on. The last state is put at D.
	Uniforms
	// Sweep draws the sites N to M of Out [numbers][16], each given the others, where 1 says that a chain's site has a value. A is []Link and C *Chains. B
	// has []int32: where the numbers of each of X sites begin, and their end, and then where the links of each number begin, and their end. Y counts the
	// draws before, and Z = 1 says that sites are bits, each with one number.
	Sweep

	// Tabulate copies the couplings A [X][N·X] of a site with N others, whose rows are Z numbers apart, into blocks [X][Y]: transposed into Out [N], and
	// as they are into N blocks from D on, M numbers apart. Y is a multiple of Half, here and in the next two kernels.
	Tabulate
	// LookUp is Out [N·8 chains][Y] = C [Y] + a row of each block of A [Z sites][X][Y], in order. B [⌈N/2⌉][Z][16] has uint16: the number of the row times
	// Y/2. M is the number of blocks that fit into the cache, and changes no result.
	LookUp
	// Categorical draws one of X values for N·16 chains, with the logits β·A + (1 − β)·B from A [N·16][Y] and B [X]. Out points to the site in
	// LookUp's B. C is [N]Chains, and D has room for Y vectors. M counts the draws of these Chains, from 0 and without gaps.
	Categorical
	// PairGradient turns the model's frequencies Out [N] into the gradient of the couplings B, with the data's frequencies A and the *PairRow C. If there
	// is a D [N], the gradient is centred, and its product with the row's mean is added to D. It needs no alignment, and neither does Descend.
	PairGradient
	// Descend moves the parameters Out [N] against the gradient A by the *Optimizer C. The average B and the moments D and E may be nil.
	Descend

	kernels
)

// names has the names in source/kernels.c.
var names = [kernels]string{"copy", "neg", "abs", "sqrt", "rsqrt", "exp", "expm1", "log", "log1p", "sin", "cos", "tanh", "erf", "logistic", "sign", "floor", "ceil",
	"round", "finite", "not", "number", "truth", "add", "sub", "mul", "div", "max", "min", "equal", "unequal", "greater", "greater_equal", "and", "or", "xor", "where",
	"muladd", "mulsub", "silu", "silu_tail", "tanh_slope", "sin_cos", "softplus", "gelu", "formula", "product", "pack", "turn", "load", "store", "spread", "move", "sum", "multiply", "most", "least",
	"total", "gather", "across", "pairs", "convolve", "convolve_across", "uniforms", "sweep",
	"tabulate", "look_up", "categorical", "pair_gradient", "descend"}

// String returns the kernel's name.
func (k Kernel) String() string { return names[k] }

// Set has the kernels for one instruction set.
type Set struct {
	Name     string // avx512, avx2, neon or plain
	Vectors  int    // arrays with so many vectors of each feature have the fastest products
	Unpacked bool   // a product is as fast with a matrix as it is, as with panels
	at       [kernels]uintptr
	run      func(ops *Op, n, block int)
}

// Op returns o with the code of a kernel.
func (s *Set) Op(k Kernel, o Op) Op {
	o.code = s.at[k]
	return o
}

// Code returns the machine code of a kernel, a function void(const Op*, int64_t block) of C; nil for [Plain].
func (s *Set) Code(k Kernel) unsafe.Pointer {
	if s.Name == "plain" {
		return nil
	}
	return unsafe.Add(unsafe.Pointer(nil), s.at[k])
}

// Run executes operations one after another for the rows of a block. It cannot be interrupted, so the work should take at most a tenth of a
// millisecond.
func (s *Set) Run(ops []Op, block int) {
	if len(ops) > 0 {
		s.run(&ops[0], len(ops), block)
	}
}

// set makes a set of machine code that begins at base.
func set(name string, vectors int, base uintptr, at map[string]uintptr) *Set {
	s := &Set{Name: name, Vectors: vectors, run: call}
	for k, name := range names {
		place, ok := at[name]
		if !ok {
			panic("lanes: no kernel " + name + ": run go generate")
		}
		s.at[k] = base + place
	}
	return s
}

// Plain returns the set in plain Go, with which tests compare the others.
func Plain() *Set {
	s := &Set{Name: "plain", Vectors: 1, run: runPlain}
	for k := range names {
		s.at[k] = uintptr(k)
	}
	return s
}

// All returns the sets that run on this processor, plain Go last.
func All() []*Set { return append(processor(), Plain()) }

// Best returns the fastest set for this processor.
var Best = sync.OnceValue(func() *Set {
	if sets := processor(); len(sets) > 0 {
		return fastest(sets)
	}
	return Plain()
})
