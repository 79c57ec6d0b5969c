package tape

import (
	"math"
	"slices"

	"golang.org/x/sys/cpu"
)

//go:noescape
func runAVX2(code *instruction, n int, r *register, table *[4]float64) int

//go:noescape
func panelAVX2(r *register, inputs *int32, n int, weights *float64, addends, outputs *int32)

var hasVectors = cpu.X86.HasAVX2 && cpu.X86.HasFMA

// runTile computes a tile, with AVX2 if the processor has it.
func runTile(t *tile, r []register) {
	if !hasVectors {
		t.run(r)
		return
	}
	for i := 0; i < len(t.outputs); i += panelOutputs {
		panelAVX2(&r[0], &t.inputs[0], len(t.inputs), &t.weights[i*len(t.inputs)], &t.addends[i], &t.outputs[i])
	}
}

// runVectors runs the first instructions with AVX2, up to one that it lacks, and returns their number.
func runVectors(code []instruction, r []register) int {
	if !hasVectors {
		return 0
	}
	return runAVX2(&code[0], len(code), &r[0], &table[0])
}

// constants are those of vectors_amd64.s, which names their places.
var constants = [...]float64{
	1, math.Inf(1), math.Inf(-1), math.Float64frombits(1<<63 - 1),
	-746, 710, math.Log2E, 0x1.62e42fee00000p-1, 0x1.a39ef35793c76p-33, // the range of exp, and ln 2 in two parts
	0x1.8p52 + 1023, 0.5, // a whole number that is added to the first lands in the last bits, with the bias of an exponent
	0x1p-1022, 0x1p54, 54, math.Sqrt2 / 2, 0x1p52, 0x1p52 + 1023,
	1.0 / 6227020800, 1.0 / 479001600, 1.0 / 39916800, 1.0 / 3628800, 1.0 / 362880, 1.0 / 40320, 1.0 / 5040, 1.0 / 720, 1.0 / 120, 1.0 / 24, 1.0 / 6,
	2.0 / 19, 2.0 / 17, 2.0 / 15, 2.0 / 13, 2.0 / 11, 2.0 / 9, 2.0 / 7, 2.0 / 5, 2.0 / 3, 2,
	maxAngle, 2 / math.Pi, halfPiHigh, halfPiMiddle, halfPiLow,
	0x1.8p52, 0x1.8p52 + 1, // bring the quadrant of a sine and of a cosine into the last bits
}

// table has each constant in all lanes of a vector.
var table = func() (t [][4]float64) {
	for _, v := range slices.Concat(constants[:], sineSeries[:], cosineSeries[:]) {
		t = append(t, [4]float64{v, v, v, v})
	}
	return t
}()
