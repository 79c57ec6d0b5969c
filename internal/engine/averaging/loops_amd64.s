#include "textflag.h"

// All of this is SSE2, which every amd64 processor has. n is a positive multiple of 8, and no operand need be aligned.

DATA ones<>+0(SB)/8, $0x0000000100000001
DATA ones<>+8(SB)/8, $0x0000000100000001
GLOBL ones<>(SB), RODATA|NOPTR, $16

DATA half<>+0(SB)/8, $0x00007fff00007fff
DATA half<>+8(SB)/8, $0x00007fff00007fff
GLOBL half<>(SB), RODATA|NOPTR, $16

DATA size<>+0(SB)/8, $0x7fffffff7fffffff
DATA size<>+8(SB)/8, $0x7fffffff7fffffff
GLOBL size<>(SB), RODATA|NOPTR, $16

// func weighFours(dst *float64, x *[4]*float32, w *[4]float64, n int)
TEXT ·weighFours(SB), NOSPLIT, $0-32
	MOVQ     dst+0(FP), DI
	MOVQ     x+8(FP), SI
	MOVQ     w+16(FP), DX
	MOVQ     n+24(FP), CX
	MOVQ     0(SI), R8
	MOVQ     8(SI), R9
	MOVQ     16(SI), R10
	MOVQ     24(SI), R11
	MOVSD    0(DX), X12
	UNPCKLPD X12, X12
	MOVSD    8(DX), X13
	UNPCKLPD X13, X13
	MOVSD    16(DX), X14
	UNPCKLPD X14, X14
	MOVSD    24(DX), X15
	UNPCKLPD X15, X15
	XORQ     AX, AX

fours:
	CVTPS2PD 0(R8)(AX*4), X0
	CVTPS2PD 0(R9)(AX*4), X1
	CVTPS2PD 0(R10)(AX*4), X2
	CVTPS2PD 0(R11)(AX*4), X3
	CVTPS2PD 8(R8)(AX*4), X4
	CVTPS2PD 8(R9)(AX*4), X5
	CVTPS2PD 8(R10)(AX*4), X6
	CVTPS2PD 8(R11)(AX*4), X7
	MULPD    X12, X0
	MULPD    X13, X1
	MULPD    X14, X2
	MULPD    X15, X3
	MULPD    X12, X4
	MULPD    X13, X5
	MULPD    X14, X6
	MULPD    X15, X7
	ADDPD    X1, X0
	ADDPD    X3, X2
	ADDPD    X5, X4
	ADDPD    X7, X6
	ADDPD    X2, X0
	ADDPD    X6, X4
	MOVUPD   X0, 0(DI)(AX*8)
	MOVUPD   X4, 16(DI)(AX*8)
	ADDQ     $4, AX
	CMPQ     AX, CX
	JLT      fours
	RET

// func distances(sums *[4]float64, x, y *float32, n int)
TEXT ·distances(SB), NOSPLIT, $0-32
	MOVQ   sums+0(FP), DI
	MOVQ   x+8(FP), SI
	MOVQ   y+16(FP), DX
	MOVQ   n+24(FP), CX
	MOVUPD 0(DI), X8
	MOVUPD 16(DI), X9
	XORQ   AX, AX

distance:
	CVTPS2PD 0(SI)(AX*4), X0
	CVTPS2PD 8(SI)(AX*4), X1
	CVTPS2PD 0(DX)(AX*4), X2
	CVTPS2PD 8(DX)(AX*4), X3
	SUBPD    X2, X0
	SUBPD    X3, X1
	MULPD    X0, X0
	MULPD    X1, X1
	ADDPD    X0, X8
	ADDPD    X1, X9
	ADDQ     $4, AX
	CMPQ     AX, CX
	JLT      distance
	MOVUPD   X8, 0(DI)
	MOVUPD   X9, 16(DI)
	RET

// func decode16s(dst *float32, data *byte, n int)
TEXT ·decode16s(SB), NOSPLIT, $0-24
	MOVQ dst+0(FP), DI
	MOVQ data+8(FP), SI
	MOVQ n+16(FP), CX

halves:
	MOVOU     0(SI), X0
	PXOR      X1, X1
	PXOR      X2, X2
	PUNPCKLWL X0, X1
	PUNPCKHWL X0, X2
	MOVOU     X1, 0(DI)
	MOVOU     X2, 16(DI)
	ADDQ      $16, SI
	ADDQ      $32, DI
	SUBQ      $8, CX
	JNE       halves
	RET

// func encode16s(data *byte, x *float32, n int) (done int)
TEXT ·encode16s(SB), NOSPLIT, $0-32
	MOVQ  data+0(FP), DI
	MOVQ  x+8(FP), SI
	MOVQ  n+16(FP), CX
	MOVOU ones<>(SB), X14
	MOVOU half<>(SB), X15
	XORQ  AX, AX

rounded:
	MOVOU    0(SI)(AX*4), X0
	MOVOU    16(SI)(AX*4), X1
	MOVO     X0, X2
	MOVO     X1, X3
	CMPPS    X2, X2, $3
	CMPPS    X3, X3, $3
	ORPS     X3, X2
	MOVMSKPS X2, DX
	TESTL    DX, DX
	JNE      nan
	MOVO     X0, X2
	MOVO     X1, X3
	PSRLL    $16, X2
	PSRLL    $16, X3
	PAND     X14, X2
	PAND     X14, X3
	PADDL    X15, X0
	PADDL    X15, X1
	PADDL    X2, X0
	PADDL    X3, X1
	PSRAL    $16, X0
	PSRAL    $16, X1
	PACKSSLW X1, X0
	MOVOU    X0, 0(DI)(AX*2)
	ADDQ     $8, AX
	CMPQ     AX, CX
	JLT      rounded

nan:
	MOVQ AX, done+24(FP)
	RET

// func scales(dst *float32, q *byte, s float32, n int)
TEXT ·scales(SB), NOSPLIT, $0-32
	MOVQ   dst+0(FP), DI
	MOVQ   q+8(FP), SI
	MOVSS  s+16(FP), X15
	SHUFPS $0, X15, X15
	MOVQ   n+24(FP), CX

bytes:
	MOVQ      0(SI), X0
	PUNPCKLBW X0, X0
	MOVO      X0, X1
	PUNPCKLWL X0, X0
	PUNPCKHWL X1, X1
	PSRAL     $24, X0
	PSRAL     $24, X1
	CVTPL2PS  X0, X0
	CVTPL2PS  X1, X1
	MULPS     X15, X0
	MULPS     X15, X1
	MOVUPS    X0, 0(DI)
	MOVUPS    X1, 16(DI)
	ADDQ      $8, SI
	ADDQ      $32, DI
	SUBQ      $8, CX
	JNE       bytes
	RET

// func largests(y, x, residual *float32, n int, top *[4]float32) (nan bool)
TEXT ·largests(SB), NOSPLIT, $0-41
	MOVQ  y+0(FP), DI
	MOVQ  x+8(FP), SI
	MOVQ  residual+16(FP), DX
	MOVQ  n+24(FP), CX
	MOVQ  top+32(FP), BX
	MOVOU size<>(SB), X15
	PXOR  X14, X14
	PXOR  X13, X13
	XORQ  AX, AX

largest:
	MOVUPS 0(SI)(AX*4), X0
	MOVUPS 16(SI)(AX*4), X1
	MOVUPS 0(DX)(AX*4), X2
	MOVUPS 16(DX)(AX*4), X3
	ADDPS  X2, X0
	ADDPS  X3, X1
	MOVUPS X0, 0(DI)(AX*4)
	MOVUPS X1, 16(DI)(AX*4)
	MOVO   X0, X2
	CMPPS  X1, X2, $3
	ORPS   X2, X13
	ANDPS  X15, X0
	ANDPS  X15, X1
	MAXPS  X0, X14
	MAXPS  X1, X14
	ADDQ   $8, AX
	CMPQ   AX, CX
	JLT    largest
	MOVUPS X14, 0(BX)
	MOVMSKPS X13, AX
	TESTL  AX, AX
	SETNE  nan+40(FP)
	RET

// func quantises(q *byte, residual, y *float32, n int, inverse, s float32)
TEXT ·quantises(SB), NOSPLIT, $0-40
	MOVQ   q+0(FP), DI
	MOVQ   residual+8(FP), DX
	MOVQ   y+16(FP), SI
	MOVQ   n+24(FP), CX
	MOVSS  inverse+32(FP), X14
	SHUFPS $0, X14, X14
	MOVSS  s+36(FP), X15
	SHUFPS $0, X15, X15
	XORQ   AX, AX

steps:
	MOVUPS   0(SI)(AX*4), X0
	MOVUPS   16(SI)(AX*4), X1
	MOVO     X0, X2
	MOVO     X1, X3
	MULPS    X14, X2
	MULPS    X14, X3
	CVTPS2PL X2, X2
	CVTPS2PL X3, X3
	CVTPL2PS X2, X4
	CVTPL2PS X3, X5
	PACKSSLW X3, X2
	PACKSSWB X2, X2
	MOVQ     X2, 0(DI)(AX*1)
	MULPS    X15, X4
	MULPS    X15, X5
	SUBPS    X4, X0
	SUBPS    X5, X1
	MOVUPS   X0, 0(DX)(AX*4)
	MOVUPS   X1, 16(DX)(AX*4)
	ADDQ     $8, AX
	CMPQ     AX, CX
	JLT      steps
	RET

// func quotients(dst *float32, s *float64, total float64, n int)
TEXT ·quotients(SB), NOSPLIT, $0-32
	MOVQ     dst+0(FP), DI
	MOVQ     s+8(FP), SI
	MOVSD    total+16(FP), X15
	UNPCKLPD X15, X15
	MOVQ     n+24(FP), CX
	XORQ     AX, AX

quotient:
	MOVUPD   0(SI)(AX*8), X0
	MOVUPD   16(SI)(AX*8), X1
	DIVPD    X15, X0
	DIVPD    X15, X1
	CVTPD2PS X0, X0
	CVTPD2PS X1, X1
	UNPCKLPD X1, X0
	MOVUPS   X0, 0(DI)(AX*4)
	ADDQ     $4, AX
	CMPQ     AX, CX
	JLT      quotient
	RET

// func differences(dst, x, y *float32, n int)
TEXT ·differences(SB), NOSPLIT, $0-32
	MOVQ dst+0(FP), DI
	MOVQ x+8(FP), SI
	MOVQ y+16(FP), DX
	MOVQ n+24(FP), CX
	XORQ AX, AX

difference:
	MOVUPS 0(SI)(AX*4), X0
	MOVUPS 16(SI)(AX*4), X1
	MOVUPS 0(DX)(AX*4), X2
	MOVUPS 16(DX)(AX*4), X3
	SUBPS  X2, X0
	SUBPS  X3, X1
	MOVUPS X0, 0(DI)(AX*4)
	MOVUPS X1, 16(DI)(AX*4)
	ADDQ   $8, AX
	CMPQ   AX, CX
	JLT    difference
	RET
