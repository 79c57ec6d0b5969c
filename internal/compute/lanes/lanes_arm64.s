#include "funcdata.h"
#include "go_asm.h"
#include "textflag.h"

// func call(ops *Op, n, block int)
//
// C keeps R19 to R27. Its stack begins at a multiple of 64.
TEXT ·call(SB), 0, $4096-24
	NO_LOCAL_POINTERS
	MOVD ops+0(FP), R19
	MOVD n+8(FP), R20
	MOVD block+16(FP), R21
	MOVD RSP, R22
	ADD  $4032, R22, R9
	AND  $~63, R9
	MOVD R9, RSP

next:
	MOVD R19, R0
	MOVD R21, R1
	MOVD (R19), R9
	CALL (R9)
	ADD  $Op__size, R19
	SUBS $1, R20
	BNE  next
	MOVD R22, RSP
	RET

// func neonBase() uintptr
TEXT ·neonBase(SB), NOSPLIT, $0-8
	MOVD $·neon(SB), R0
	MOVD R0, ret+0(FP)
	RET

// func Pause()
TEXT ·Pause(SB), NOSPLIT, $0-0
	YIELD
	RET
