//go:build cgo && linux

package backend

// #include <stdlib.h>
// #include "pjrt.h"
// #include "convolutions.h"
import "C"

import (
	"regexp"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// XLA's convolutions on the CPU copy the neighbours of all pixels, and take most of the time of a loss on images. So programs call the
// kernels of package lanes instead, through XLA's interface for functions of others, for convolutions in whose arrays 16 images lie side by
// side. Package models builds such convolutions; without this replacement they are the same, but slower.

// registerConvolutions makes the kernels callable by XLA's programs, and reports whether it could.
func registerConvolutions() bool {
	set := lanes.Best()
	at := func(k lanes.Kernel) unsafe.Pointer { return set.Code(k) }
	if at(lanes.Convolve) == nil {
		return false
	}
	C.set_kernels(C.lanes_kernels{pack: at(lanes.Pack), convolve: at(lanes.Convolve), product: at(lanes.Product), turn: at(lanes.Turn), across: at(lanes.ConvolveAcross)})
	for name, f := range map[string]unsafe.Pointer{convolveCall: C.convolve, correlateCall: C.correlate} {
		text := C.CString(name) // XLA copies it
		defer C.free(unsafe.Pointer(text))
		if C.register_function(text, f) != 0 {
			return false
		}
	}
	return true
}

const convolveCall, correlateCall = "kelvin.convolve", "kelvin.correlate"

// convolution matches a convolution of arrays of float32 as go-xla writes it.
var convolution = regexp.MustCompile(`"stablehlo\.convolution"(\(%\w+, %\w+\)) \{
 *batch_group_count = 1 : i64,
 *dimension_numbers = #stablehlo\.conv<\[0, 1, 2, (f, b|b, f)\]x\[0, 1, 2, (i, o|o, i)\]->\[0, 1, 2, (?:f, b|b, f)\]>,
 *feature_group_count = 1 : i64,
 *lhs_dilation = array<i64: 1, 1, 1>,
 *padding = dense<\[\[0, 0\], (?:\[1, 1\], \[1, 1\]|\[0, 0\], \[0, 0\])\]> : tensor<3x2xi64>,
 *precision_config = \[[^\]]*\],
 *rhs_dilation = array<i64: 1, 1, 1>,
 *window_reversal = array<i1: false, false, false>,
 *window_strides = array<i64: 1, 1, 1>
 *\} : (\(tensor<(?:\d+x){4}16xf32>, tensor<(?:\d+x){5}f32>\) -> tensor<(?:\d+x){5}f32>)`)

// withOwnConvolutions returns a program in which convolutions are calls of [registerConvolutions]'s functions.
func withOwnConvolutions(program []byte) []byte {
	return convolution.ReplaceAllFunc(program, func(found []byte) []byte {
		part := convolution.FindSubmatch(found)
		name := convolveCall
		if string(part[2]) == "b, f" {
			name = correlateCall
		}
		return []byte(`"stablehlo.custom_call"` + string(part[1]) + ` {api_version = 4 : i32, call_target_name = "` + name + `"} : ` + string(part[4]))
	})
}
