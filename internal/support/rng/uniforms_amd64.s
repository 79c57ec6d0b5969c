#include "textflag.h"

// Four draws go through a register, one in each 64 bits, of which VPMULUDQ multiplies the lower 32 and the rest may leave anything in
// the upper ones; two registers go side by side. ROUND takes the counter c0, c1, c2, c3 to c0, t0, c2, t1.
#define ROUND(c0, c1, c2, c3, t0, t1) \
	VPMULUDQ Y13, c2, t0  \
	VPMULUDQ Y12, c0, t1  \
	VPSRLQ   $32, t0, c0  \
	VPSRLQ   $32, t1, c2  \
	VPXOR    c1, c0, c0   \
	VPXOR    c3, c2, c2   \
	VPXOR    Y14, c0, c0  \
	VPXOR    Y15, c2, c2

#define TWICE \
	ROUND(Y0, Y1, Y2, Y3, Y4, Y5)    \
	ROUND(Y6, Y7, Y8, Y9, Y10, Y11)  \
	VPADDD k<>+128(SB), Y14, Y14     \
	VPADDD k<>+160(SB), Y15, Y15     \
	ROUND(Y0, Y4, Y2, Y5, Y1, Y3)    \
	ROUND(Y6, Y10, Y8, Y11, Y7, Y9)  \
	VPADDD k<>+128(SB), Y14, Y14     \
	VPADDD k<>+160(SB), Y15, Y15

// OPEN takes 64 bits, the upper half in c0 and the lower in c1, to a number in (0, 1]: the first 53 as an integer, and one. That is made
// of 2^32 times an integer and of the rest, each exact in the mantissa of a power of two.
#define OPEN(c0, c1) \
	VPSLLQ   $32, c0, c0                \
	VPBLENDD $0xAA, c0, c1, c0          \
	VPSRLQ   $11, c0, c0                \
	VPADDQ   k<>+0(SB), c0, c0          \
	VPSRLQ   $32, c0, c1                \
	VPOR     k<>+32(SB), c1, c1         \
	VSUBPD   k<>+32(SB), c1, c1         \
	VPBLENDD $0xAA, k<>+64(SB), c0, c0  \
	VSUBPD   k<>+64(SB), c0, c0         \
	VADDPD   c0, c1, c0                 \
	VMULPD   k<>+96(SB), c0, c0

// Each constant four times.
#define FOUR(at, x) \
	DATA k<>+at+0(SB)/8, $x   \
	DATA k<>+at+8(SB)/8, $x   \
	DATA k<>+at+16(SB)/8, $x  \
	DATA k<>+at+24(SB)/8, $x

FOUR(0, 1)
FOUR(32, 0x4530000000000000)
FOUR(64, 0x4330000000000000)
FOUR(96, 0x3ca0000000000000)
FOUR(128, 0x9E3779B9)
FOUR(160, 0xBB67AE85)
GLOBL k<>(SB), RODATA|NOPTR, $192

// func eights(dst *float64, b *uint32, n int, block *[5]uint64)
TEXT ·eights(SB), NOSPLIT, $0-32
	MOVQ dst+0(FP), DI
	MOVQ b+8(FP), SI
	MOVQ n+16(FP), CX
	MOVQ block+24(FP), DX
	MOVL $0xD2511F53, AX
	MOVQ AX, X12
	VPBROADCASTQ X12, Y12
	MOVL $0xCD9E8D57, AX
	MOVQ AX, X13
	VPBROADCASTQ X13, Y13

loop:
	VPBROADCASTQ 24(DX), Y14
	VPBROADCASTQ 32(DX), Y15
	VPBROADCASTQ 0(DX), Y0
	VPMOVZXDQ    0(SI), Y1
	VPBROADCASTQ 8(DX), Y2
	VPBROADCASTQ 16(DX), Y3
	VMOVDQA      Y0, Y6
	VPMOVZXDQ    16(SI), Y7
	VMOVDQA      Y2, Y8
	VMOVDQA      Y3, Y9
	TWICE
	TWICE
	TWICE
	TWICE
	TWICE
	OPEN(Y0, Y1)
	OPEN(Y6, Y7)
	VMOVDQU      Y0, 0(DI)
	VMOVDQU      Y6, 32(DI)
	ADDQ         $64, DI
	ADDQ         $32, SI
	SUBQ         $8, CX
	JNE          loop
	VZEROUPPER
	RET
