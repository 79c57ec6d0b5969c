#include "textflag.h"

// PLACE points AX to the current half of the register whose index is at an address.
#define PLACE(index) MOVL index, AX; SHLQ $8, AX; ADDQ R10, AX
#define LOAD(index, a, b, c, d) PLACE(index); VMOVUPD (AX), a; VMOVUPD 32(AX), b; VMOVUPD 64(AX), c; VMOVUPD 96(AX), d
#define STORE(index, a, b, c, d) PLACE(index); VMOVUPD a, (AX); VMOVUPD b, 32(AX); VMOVUPD c, 64(AX); VMOVUPD d, 96(AX)
#define STEP(o, a, b, c) VMOVUPD o(AX), Y15; VFMADD231PD Y15, Y12, a; VFMADD231PD Y15, Y13, b; VFMADD231PD Y15, Y14, c

// func panelAVX2(r *register, inputs *int32, n int, weights *float64, addends, outputs *int32)
//
// The sums of three outputs for half of the lanes take twelve of the processor's sixteen registers.
TEXT ·panelAVX2(SB), NOSPLIT, $0-48
	MOVQ r+0(FP), R10
	MOVQ addends+32(FP), BX
	MOVQ outputs+40(FP), DI
	MOVQ $2, R8

half:
	MOVQ inputs+8(FP), SI
	MOVQ n+16(FP), CX
	MOVQ weights+24(FP), DX
	LOAD(0(BX), Y0, Y1, Y2, Y3)
	LOAD(4(BX), Y4, Y5, Y6, Y7)
	LOAD(8(BX), Y8, Y9, Y10, Y11)

input:
	PLACE(0(SI))
	VBROADCASTSD (DX), Y12
	VBROADCASTSD 8(DX), Y13
	VBROADCASTSD 16(DX), Y14
	STEP(0, Y0, Y4, Y8)
	STEP(32, Y1, Y5, Y9)
	STEP(64, Y2, Y6, Y10)
	STEP(96, Y3, Y7, Y11)
	ADDQ $4, SI
	ADDQ $24, DX
	DECQ CX
	JNZ  input

	STORE(0(DI), Y0, Y1, Y2, Y3)
	STORE(4(DI), Y4, Y5, Y6, Y7)
	STORE(8(DI), Y8, Y9, Y10, Y11)
	ADDQ $128, R10
	DECQ R8
	JNZ  half
	VZEROUPPER
	RET
