#include "funcdata.h"
#include "go_asm.h"
#include "textflag.h"

// func call(ops *Op, n, block int)
//
// C keeps BX, BP and R12 to R15. Its stack begins at a multiple of 64.
TEXT ·call(SB), 0, $4096-24
	NO_LOCAL_POINTERS
	MOVQ ops+0(FP), R12
	MOVQ n+8(FP), R13
	MOVQ block+16(FP), R14
	MOVQ SP, BX
	LEAQ 4032(SP), SP
	ANDQ $~63, SP

next:
	MOVQ R12, DI
	MOVQ R14, SI
	MOVQ (R12), AX
	CALL AX
	ADDQ $Op__size, R12
	DECQ R13
	JNZ  next
	MOVQ BX, SP
	RET

// func avx2Base() uintptr
TEXT ·avx2Base(SB), NOSPLIT, $0-8
	MOVQ $·avx2(SB), AX
	MOVQ AX, ret+0(FP)
	RET

// func avx512Base() uintptr
TEXT ·avx512Base(SB), NOSPLIT, $0-8
	MOVQ $·avx512(SB), AX
	MOVQ AX, ret+0(FP)
	RET

// func Pause()
TEXT ·Pause(SB), NOSPLIT, $0-0
	PAUSE
	RET
