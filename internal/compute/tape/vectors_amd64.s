#include "go_asm.h"
#include "textflag.h"

// The places in table.
#define ONE 0(R11)
#define INF 32(R11)
#define MINUS_INF 64(R11)
#define NO_SIGN 96(R11)
#define EXP_LEAST 128(R11)
#define EXP_MOST 160(R11)
#define LOG2E 192(R11)
#define LN2_HIGH 224(R11)
#define LN2_LOW 256(R11)
#define TO_EXPONENT 288(R11)
#define HALF 320(R11)
#define LEAST_NORMAL 352(R11)
#define TWO_54 384(R11)
#define N54 416(R11)
#define ROOT_HALF 448(R11)
#define TWO_52 480(R11)
#define FROM_EXPONENT 512(R11)
#define EXP_TERM(i) (544+32*i)(R11)
#define LOG_TERM(i) (896+32*i)(R11)
#define MAX_ANGLE 1216(R11)
#define TWO_OVER_PI 1248(R11)
#define HALF_PI(i) (1280+32*i)(R11)
#define SIN_QUADRANT 1376(R11)
#define COS_QUADRANT 1408(R11)
#define SIN_TERM(i) (1440+32*i)(R11)
#define COS_TERM(i) (1728+32*i)(R11)

// DI is the result; AX, BX and CX are the operands, and Y15 has k. ALL does a step for the eight vectors of a register.
#define ALL(step) step(0); step(32); step(64); step(96); step(128); step(160); step(192); step(224); JMP done

#define MUL(o) VMOVUPD o(AX), Y0; VMULPD o(BX), Y0, Y0; VMOVUPD Y0, o(DI)
#define ADD(o) VMOVUPD o(AX), Y0; VADDPD o(BX), Y0, Y0; VMOVUPD Y0, o(DI)
#define SUB(o) VMOVUPD o(AX), Y0; VSUBPD o(BX), Y0, Y0; VMOVUPD Y0, o(DI)
#define DIV(o) VMOVUPD o(AX), Y0; VDIVPD o(BX), Y0, Y0; VMOVUPD Y0, o(DI)
#define SCALE(o) VMULPD o(AX), Y15, Y0; VMOVUPD Y0, o(DI)
#define SHIFT(o) VADDPD o(AX), Y15, Y0; VMOVUPD Y0, o(DI)
#define SELECT(o) VCMPPD $0, o(AX), Y13, Y1; VMOVUPD o(BX), Y0; VBLENDVPD Y1, o(CX), Y0, Y0; VMOVUPD Y0, o(DI)
#define COMPARE(o, how) VMOVUPD o(AX), Y0; VCMPPD how, o(BX), Y0, Y0; VANDPD Y14, Y0, Y0; VMOVUPD Y0, o(DI)
#define LESS(o) COMPARE(o, $1)
#define LESS_EQUAL(o) COMPARE(o, $2)
#define EQUAL(o) COMPARE(o, $0)
#define MAX(o) VMOVUPD o(AX), Y0; VCMPPD $3, Y0, Y0, Y1; VMAXPD o(BX), Y0, Y0; VORPD Y1, Y0, Y0; VMOVUPD Y0, o(DI)
#define ABS(o) VMOVUPD o(AX), Y0; VANDPD NO_SIGN, Y0, Y0; VMOVUPD Y0, o(DI)
#define SQRT(o) VSQRTPD o(AX), Y0; VMOVUPD Y0, o(DI)
#define CONSTANT(o) VMOVUPD Y15, o(DI)

// exp x = 2ⁿ exp r with |r| ≤ ½ ln 2, by Taylor's series up to r¹³. 2ⁿ is two factors, so that the ends of the range come out right.
#define EXP(o) \
	VMOVUPD EXP_LEAST, Y0; VMAXPD o(AX), Y0, Y0; VMOVUPD EXP_MOST, Y1; VMINPD Y0, Y1, Y0; \
	VMULPD LOG2E, Y0, Y1; VROUNDPD $0, Y1, Y1; \
	VFNMADD231PD LN2_HIGH, Y1, Y0; VFNMADD231PD LN2_LOW, Y1, Y0; \
	VMOVUPD EXP_TERM(0), Y2; VFMADD213PD EXP_TERM(1), Y0, Y2; VFMADD213PD EXP_TERM(2), Y0, Y2; VFMADD213PD EXP_TERM(3), Y0, Y2; \
	VFMADD213PD EXP_TERM(4), Y0, Y2; VFMADD213PD EXP_TERM(5), Y0, Y2; VFMADD213PD EXP_TERM(6), Y0, Y2; VFMADD213PD EXP_TERM(7), Y0, Y2; \
	VFMADD213PD EXP_TERM(8), Y0, Y2; VFMADD213PD EXP_TERM(9), Y0, Y2; VFMADD213PD EXP_TERM(10), Y0, Y2; \
	VFMADD213PD HALF, Y0, Y2; VFMADD213PD Y14, Y0, Y2; VFMADD213PD Y14, Y0, Y2; \
	VMULPD HALF, Y1, Y3; VROUNDPD $0, Y3, Y3; VSUBPD Y3, Y1, Y1; \
	VADDPD TO_EXPONENT, Y3, Y3; VPSLLQ $52, Y3, Y3; VADDPD TO_EXPONENT, Y1, Y1; VPSLLQ $52, Y1, Y1; \
	VMULPD Y3, Y2, Y2; VMULPD Y1, Y2, Y2; VMOVUPD Y2, o(DI)

// log x = n ln 2 + 2 atanh s, where x = 2ⁿm with √½ ≤ m < √2 and s = (m−1)/(m+1), by the series up to s¹⁹. Subnormal numbers are scaled
// first; 0, +Inf, NaN and negative numbers are set last. Y12 has the bits of 1 less those of √½.
#define LOG(o) \
	VMOVUPD o(AX), Y5; VCMPPD $1, LEAST_NORMAL, Y5, Y4; VMULPD TWO_54, Y5, Y0; VBLENDVPD Y4, Y0, Y5, Y0; VANDPD N54, Y4, Y4; \
	VPADDQ Y12, Y0, Y1; VPSRLQ $52, Y1, Y1; VPSLLQ $52, Y1, Y2; VPSUBQ Y2, Y0, Y0; VPADDQ Y14, Y0, Y0; \
	VORPD TWO_52, Y1, Y1; VSUBPD FROM_EXPONENT, Y1, Y1; VSUBPD Y4, Y1, Y1; \
	VSUBPD Y14, Y0, Y2; VADDPD Y14, Y0, Y0; VDIVPD Y0, Y2, Y0; VMULPD Y0, Y0, Y3; \
	VMOVUPD LOG_TERM(0), Y2; VFMADD213PD LOG_TERM(1), Y3, Y2; VFMADD213PD LOG_TERM(2), Y3, Y2; VFMADD213PD LOG_TERM(3), Y3, Y2; \
	VFMADD213PD LOG_TERM(4), Y3, Y2; VFMADD213PD LOG_TERM(5), Y3, Y2; VFMADD213PD LOG_TERM(6), Y3, Y2; VFMADD213PD LOG_TERM(7), Y3, Y2; \
	VFMADD213PD LOG_TERM(8), Y3, Y2; VFMADD213PD LOG_TERM(9), Y3, Y2; VMULPD Y0, Y2, Y2; \
	VFMADD231PD LN2_LOW, Y1, Y2; VFMADD231PD LN2_HIGH, Y1, Y2; \
	VCMPPD $0, INF, Y5, Y4; VBLENDVPD Y4, Y5, Y2, Y2; VCMPPD $0, Y13, Y5, Y4; VBLENDVPD Y4, MINUS_INF, Y2, Y2; \
	VCMPPD $9, Y13, Y5, Y4; VORPD Y4, Y2, Y2; VMOVUPD Y2, o(DI)

// The function sine of sine.go. Y15 has SIN_QUADRANT or COS_QUADRANT. LARGE collects in Y1 whether an angle is beyond its range.
#define LARGE(o) VMOVUPD o(AX), Y0; VANDPD NO_SIGN, Y0, Y0; VCMPPD $14, MAX_ANGLE, Y0, Y0; VORPD Y0, Y1, Y1
#define TERMS(i) VFMADD213PD SIN_TERM(i), Y2, Y3; VFMADD213PD COS_TERM(i), Y2, Y4
#define SINE(o) \
	VMOVUPD o(AX), Y0; VMULPD TWO_OVER_PI, Y0, Y1; VROUNDPD $0, Y1, Y1; \
	VFNMADD231PD HALF_PI(0), Y1, Y0; VFNMADD231PD HALF_PI(1), Y1, Y0; VFNMADD231PD HALF_PI(2), Y1, Y0; \
	VMULPD Y0, Y0, Y2; VMOVUPD SIN_TERM(0), Y3; VMOVUPD COS_TERM(0), Y4; \
	TERMS(1); TERMS(2); TERMS(3); TERMS(4); TERMS(5); TERMS(6); TERMS(7); TERMS(8); VMULPD Y0, Y3, Y3; \
	VADDPD Y15, Y1, Y1; VPSLLQ $63, Y1, Y2; VBLENDVPD Y2, Y4, Y3, Y3; \
	VPSRLQ $1, Y1, Y1; VPSLLQ $63, Y1, Y1; VXORPD Y1, Y3, Y3; VMOVUPD Y3, o(DI)

#define REGISTER(field, into) MOVL field(SI), into; SHLQ $8, into; ADDQ R10, into
#define CASE(code, label) CMPL DX, code; JEQ label

// func runAVX2(code *instruction, n int, r *register, table *[4]float64) int
TEXT ·runAVX2(SB), NOSPLIT, $0-40
	MOVQ code+0(FP), SI
	MOVQ n+8(FP), R9
	MOVQ r+16(FP), R10
	MOVQ table+24(FP), R11
	XORQ R8, R8
	VXORPD Y13, Y13, Y13
	VMOVUPD ONE, Y14
	VPSUBQ ROOT_HALF, Y14, Y12

next:
	MOVL instruction_op(SI), DX
	REGISTER(instruction_to, DI)
	REGISTER(instruction_a, AX)
	REGISTER(instruction_b, BX)
	VBROADCASTSD instruction_k(SI), Y15
	CASE($const_opMul, mul)
	CASE($const_opAdd, add)
	CASE($const_opScale, scale)
	CASE($const_opShift, shift)
	CASE($const_opSub, sub)
	CASE($const_opDiv, div)
	CASE($const_opSelect, select)
	CASE($const_opEqual, equal)
	CASE($const_opLess, less)
	CASE($const_opLessEqual, lessEqual)
	CASE($const_opExp, exp)
	CASE($const_opLog, log)
	CASE($const_opMax, max)
	CASE($const_opAbs, abs)
	CASE($const_opSqrt, sqrt)
	CASE($const_opConstant, constant)
	VMOVUPD SIN_QUADRANT, Y15
	CASE($const_opSin, sine)
	VMOVUPD COS_QUADRANT, Y15
	CASE($const_opCos, sine)
	JMP end

sine:
	VXORPD Y1, Y1, Y1
	LARGE(0); LARGE(32); LARGE(64); LARGE(96); LARGE(128); LARGE(160); LARGE(192); LARGE(224)
	VPTEST Y1, Y1
	JNZ end
	ALL(SINE)

mul:
	ALL(MUL)

add:
	ALL(ADD)

scale:
	ALL(SCALE)

shift:
	ALL(SHIFT)

sub:
	ALL(SUB)

div:
	ALL(DIV)

select:
	REGISTER(instruction_c, CX)
	ALL(SELECT)

less:
	ALL(LESS)

lessEqual:
	ALL(LESS_EQUAL)

equal:
	ALL(EQUAL)

max:
	ALL(MAX)

abs:
	ALL(ABS)

sqrt:
	ALL(SQRT)

constant:
	ALL(CONSTANT)

exp:
	ALL(EXP)

log:
	ALL(LOG)

done:
	ADDQ $instruction__size, SI
	INCQ R8
	CMPQ R8, R9
	JLT  next

end:
	VZEROUPPER
	MOVQ R8, ret+32(FP)
	RET
