// Made by gen from source/kernels.c; do not edit.

#include "textflag.h"

// Kernels in machine code, in the calling convention of C.
// func avx512()
TEXT ·avx512(SB), NOSPLIT|NOFRAME, $0-0
	PCALIGN $64

	// copy:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x2a7e // jle .LBB0_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB0_2:
	LONG $0x487cf162; WORD $0x0428; BYTE $0x32 // vmovaps (%rdx,%rsi), %zmm0
	LONG $0x487cf162; WORD $0x0429; BYTE $0x31 // vmovaps %zmm0, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe975 // jne .LBB0_2
	BYTE $0x5d // popq %rbp
	// .LBB0_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00401f0f // nothing, up to a multiple of 16

	// neg:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x3a7e // jle .LBB1_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0xdffa0518487df262; WORD $0x0000 // vbroadcastss .LCPI1_0(%rip), %zmm0
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB1_2:
	LONG $0x487cf162; WORD $0x0c57; BYTE $0x32 // vxorps (%rdx,%rsi), %zmm0, %zmm1
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x31 // vmovaps %zmm1, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe975 // jne .LBB1_2
	BYTE $0x5d // popq %rbp
	// .LBB1_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00401f0f // nothing, up to a multiple of 16

	// abs_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x3a7e // jle .LBB2_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0xe01e0518487df262; WORD $0x0000 // vbroadcastss .LCPI2_0(%rip), %zmm0
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB2_2:
	LONG $0x487cf162; WORD $0x0c54; BYTE $0x32 // vandps (%rdx,%rsi), %zmm0, %zmm1
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x31 // vmovaps %zmm1, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe975 // jne .LBB2_2
	BYTE $0x5d // popq %rbp
	// .LBB2_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00401f0f // nothing, up to a multiple of 16

	// sqrt_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x2a7e // jle .LBB3_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB3_2:
	LONG $0x487cf162; WORD $0x0451; BYTE $0x32 // vsqrtps (%rdx,%rsi), %zmm0
	LONG $0x487cf162; WORD $0x0429; BYTE $0x31 // vmovaps %zmm0, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe975 // jne .LBB3_2
	BYTE $0x5d // popq %rbp
	// .LBB3_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00401f0f // nothing, up to a multiple of 16

	// rsqrt:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x407e // jle .LBB4_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0xde8e0518487df262; WORD $0x0000 // vbroadcastss .LCPI4_0(%rip), %zmm0
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB4_2:
	LONG $0x487cf162; WORD $0x0c51; BYTE $0x32 // vsqrtps (%rdx,%rsi), %zmm1
	LONG $0x487cf162; WORD $0xc95e // vdivps %zmm1, %zmm0, %zmm1
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x31 // vmovaps %zmm1, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe375 // jne .LBB4_2
	BYTE $0x5d // popq %rbp
	// .LBB4_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// exp_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x015d8e0f; WORD $0x0000 // jle .LBB5_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0xdf1e0518487df262; WORD $0x0000 // vbroadcastss .LCPI5_0(%rip), %zmm0
	QUAD $0xded40d18487df262; WORD $0x0000 // vbroadcastss .LCPI5_1(%rip), %zmm1
	QUAD $0xde5a1518487df262; WORD $0x0000 // vbroadcastss .LCPI5_2(%rip), %zmm2
	QUAD $0xdeec1d18487df262; WORD $0x0000 // vbroadcastss .LCPI5_3(%rip), %zmm3
	QUAD $0xdf262518487df262; WORD $0x0000 // vbroadcastss .LCPI5_4(%rip), %zmm4
	QUAD $0xde1c2d18487df262; WORD $0x0000 // vbroadcastss .LCPI5_5(%rip), %zmm5
	QUAD $0xdeda3518487df262; WORD $0x0000 // vbroadcastss .LCPI5_6(%rip), %zmm6
	QUAD $0xde743d18487df262; WORD $0x0000 // vbroadcastss .LCPI5_7(%rip), %zmm7
	QUAD $0xde7e0518487d7262; WORD $0x0000 // vbroadcastss .LCPI5_8(%rip), %zmm8
	QUAD $0xddfc0d18487d7262; WORD $0x0000 // vbroadcastss .LCPI5_9(%rip), %zmm9
	QUAD $0xde661518487d7262; WORD $0x0000 // vbroadcastss .LCPI5_10(%rip), %zmm10
	QUAD $0xde141d18487d7262; WORD $0x0000 // vbroadcastss .LCPI5_11(%rip), %zmm11
	QUAD $0xde162558487d7262; WORD $0x0000 // vpbroadcastd .LCPI5_12(%rip), %zmm12
	QUAD $0xdda82d18487d7262; WORD $0x0000 // vbroadcastss .LCPI5_13(%rip), %zmm13
	QUAD $0xdd9e3558487d7262; WORD $0x0000 // vpbroadcastd .LCPI5_13(%rip), %zmm14
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB5_2:
	LONG $0x487c7162; WORD $0x3c5f; BYTE $0x32 // vmaxps (%rdx,%rsi), %zmm0, %zmm15
	LONG $0x48745162; WORD $0xff5d // vminps %zmm15, %zmm1, %zmm15
	LONG $0x487ce162; WORD $0xc228 // vmovaps %zmm2, %zmm16
	LONG $0x4805e262; WORD $0xc3ba // vfmsub231ps %zmm3, %zmm15, %zmm16
	LONG $0x407ce162; WORD $0xca58 // vaddps %zmm2, %zmm16, %zmm17
	LONG $0x40757262; WORD $0xfcb8 // vfmadd231ps %zmm4, %zmm17, %zmm15
	LONG $0x40757262; WORD $0xfdb8 // vfmadd231ps %zmm5, %zmm17, %zmm15
	LONG $0x487ce162; WORD $0xce28 // vmovaps %zmm6, %zmm17
	LONG $0x4805e262; WORD $0xcfa8 // vfmadd213ps %zmm7, %zmm15, %zmm17
	LONG $0x4805c262; WORD $0xc8a8 // vfmadd213ps %zmm8, %zmm15, %zmm17
	LONG $0x4805c262; WORD $0xc9a8 // vfmadd213ps %zmm9, %zmm15, %zmm17
	LONG $0x4805c262; WORD $0xcaa8 // vfmadd213ps %zmm10, %zmm15, %zmm17
	LONG $0x4805c262; WORD $0xcba8 // vfmadd213ps %zmm11, %zmm15, %zmm17
	LONG $0x407dc162; WORD $0xd4fe // vpaddd %zmm12, %zmm16, %zmm18
	LONG $0x4804c162; WORD $0xdf59 // vmulps %zmm15, %zmm15, %zmm19
	LONG $0x4075c262; WORD $0xdfa8 // vfmadd213ps %zmm15, %zmm17, %zmm19
	LONG $0x4805b162; WORD $0xe272; BYTE $0x01 // vpsrad $1, %zmm18, %zmm15
	LONG $0x4064c162; WORD $0xcd58 // vaddps %zmm13, %zmm19, %zmm17
	LONG $0x406dd162; WORD $0xf772; BYTE $0x17 // vpslld $23, %zmm15, %zmm18
	LONG $0x406dc162; WORD $0xd6fe // vpaddd %zmm14, %zmm18, %zmm18
	LONG $0x4074a162; WORD $0xca59 // vmulps %zmm18, %zmm17, %zmm17
	LONG $0x407d5162; WORD $0xfffa // vpsubd %zmm15, %zmm16, %zmm15
	LONG $0x4805d162; WORD $0xf772; BYTE $0x17 // vpslld $23, %zmm15, %zmm15
	LONG $0x48055162; WORD $0xfefe // vpaddd %zmm14, %zmm15, %zmm15
	LONG $0x40745162; WORD $0xff59 // vmulps %zmm15, %zmm17, %zmm15
	LONG $0x487c7162; WORD $0x3c29; BYTE $0x31 // vmovaps %zmm15, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xff52850f; WORD $0xffff // jne .LBB5_2
	BYTE $0x5d // popq %rbp
	// .LBB5_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16

	// expm1_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x02038e0f; WORD $0x0000 // jle .LBB6_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0xdcda0518487df262; WORD $0x0000 // vbroadcastss .LCPI6_0(%rip), %zmm0
	QUAD $0xdd840d18487df262; WORD $0x0000 // vbroadcastss .LCPI6_1(%rip), %zmm1
	QUAD $0xdd761518487df262; WORD $0x0000 // vbroadcastss .LCPI6_2(%rip), %zmm2
	QUAD $0xdcd01d18487df262; WORD $0x0000 // vbroadcastss .LCPI6_3(%rip), %zmm3
	QUAD $0xdda62518487df262; WORD $0x0000 // vbroadcastss .LCPI6_4(%rip), %zmm4
	QUAD $0xdc9c2d18487df262; WORD $0x0000 // vbroadcastss .LCPI6_5(%rip), %zmm5
	QUAD $0xdcfe3518487df262; WORD $0x0000 // vbroadcastss .LCPI6_6(%rip), %zmm6
	QUAD $0xdd503d18487df262; WORD $0x0000 // vbroadcastss .LCPI6_7(%rip), %zmm7
	QUAD $0xdcfe0518487d7262; WORD $0x0000 // vbroadcastss .LCPI6_8(%rip), %zmm8
	QUAD $0xdc7c0d18487d7262; WORD $0x0000 // vbroadcastss .LCPI6_9(%rip), %zmm9
	QUAD $0xdce61518487d7262; WORD $0x0000 // vbroadcastss .LCPI6_10(%rip), %zmm10
	QUAD $0xdc941d18487d7262; WORD $0x0000 // vbroadcastss .LCPI6_11(%rip), %zmm11
	QUAD $0xdc322558487d7262; WORD $0x0000 // vpbroadcastd .LCPI6_12(%rip), %zmm12
	QUAD $0xdd1c2d18487d7262; WORD $0x0000 // vbroadcastss .LCPI6_13(%rip), %zmm13
	QUAD $0xdcd23518487d7262; WORD $0x0000 // vbroadcastss .LCPI6_14(%rip), %zmm14
	QUAD $0xdc783d58487d7262; WORD $0x0000 // vpbroadcastd .LCPI6_15(%rip), %zmm15
	QUAD $0xdc0a0518487de262; WORD $0x0000 // vbroadcastss .LCPI6_12(%rip), %zmm16
	QUAD $0xdc340d18487de262; WORD $0x0000 // vbroadcastss .LCPI6_16(%rip), %zmm17
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB6_2:
	LONG $0x487ce162; WORD $0x1428; BYTE $0x32 // vmovaps (%rdx,%rsi), %zmm18
	LONG $0x487ca162; WORD $0xda5f // vmaxps %zmm18, %zmm0, %zmm19
	LONG $0x4874a162; WORD $0xdb5d // vminps %zmm19, %zmm1, %zmm19
	LONG $0x487ce162; WORD $0xe228 // vmovaps %zmm2, %zmm20
	LONG $0x4065e262; WORD $0xe3aa // vfmsub213ps %zmm3, %zmm19, %zmm20
	LONG $0x405ce162; WORD $0xeb58 // vaddps %zmm3, %zmm20, %zmm21
	LONG $0x4055e262; WORD $0xdcb8 // vfmadd231ps %zmm4, %zmm21, %zmm19
	LONG $0x4855a262; WORD $0xddb8 // vfmadd231ps %zmm21, %zmm5, %zmm19
	LONG $0x487ce162; WORD $0xef28 // vmovaps %zmm7, %zmm21
	LONG $0x4065e262; WORD $0xeea8 // vfmadd213ps %zmm6, %zmm19, %zmm21
	LONG $0x4065c262; WORD $0xe8a8 // vfmadd213ps %zmm8, %zmm19, %zmm21
	LONG $0x4065c262; WORD $0xe9a8 // vfmadd213ps %zmm9, %zmm19, %zmm21
	LONG $0x4065c262; WORD $0xeaa8 // vfmadd213ps %zmm10, %zmm19, %zmm21
	LONG $0x4065c262; WORD $0xeba8 // vfmadd213ps %zmm11, %zmm19, %zmm21
	LONG $0x4064a162; WORD $0xf359 // vmulps %zmm19, %zmm19, %zmm22
	LONG $0x4055a262; WORD $0xf3a8 // vfmadd213ps %zmm19, %zmm21, %zmm22
	LONG $0x4065b162; WORD $0xf472; BYTE $0x17 // vpslld $23, %zmm20, %zmm19
	LONG $0x4065c162; WORD $0xdcfe // vpaddd %zmm12, %zmm19, %zmm19
	LONG $0x4874b162; WORD $0xcac2; BYTE $0x05 // vcmpnltps %zmm18, %zmm1, %k1
	LONG $0x4814a162; WORD $0xd25f // vmaxps %zmm18, %zmm13, %zmm18
	LONG $0x480ca162; WORD $0xd25d // vminps %zmm18, %zmm14, %zmm18
	LONG $0x487ce162; WORD $0xe228 // vmovaps %zmm2, %zmm20
	LONG $0x406de262; WORD $0xe3aa // vfmsub213ps %zmm3, %zmm18, %zmm20
	LONG $0x405ce162; WORD $0xeb58 // vaddps %zmm3, %zmm20, %zmm21
	LONG $0x4055e262; WORD $0xd4b8 // vfmadd231ps %zmm4, %zmm21, %zmm18
	LONG $0x4855a262; WORD $0xd5b8 // vfmadd231ps %zmm21, %zmm5, %zmm18
	LONG $0x487ce162; WORD $0xef28 // vmovaps %zmm7, %zmm21
	LONG $0x406de262; WORD $0xeea8 // vfmadd213ps %zmm6, %zmm18, %zmm21
	LONG $0x406dc262; WORD $0xe8a8 // vfmadd213ps %zmm8, %zmm18, %zmm21
	LONG $0x406dc262; WORD $0xe9a8 // vfmadd213ps %zmm9, %zmm18, %zmm21
	LONG $0x406dc262; WORD $0xeaa8 // vfmadd213ps %zmm10, %zmm18, %zmm21
	LONG $0x406dc262; WORD $0xeba8 // vfmadd213ps %zmm11, %zmm18, %zmm21
	LONG $0x405dc162; WORD $0xfffe // vpaddd %zmm15, %zmm20, %zmm23
	LONG $0x406c2162; WORD $0xc259 // vmulps %zmm18, %zmm18, %zmm24
	LONG $0x40552262; WORD $0xc2a8 // vfmadd213ps %zmm18, %zmm21, %zmm24
	LONG $0x406db162; WORD $0xe772; BYTE $0x01 // vpsrad $1, %zmm23, %zmm18
	LONG $0x403ca162; WORD $0xe858 // vaddps %zmm16, %zmm24, %zmm21
	LONG $0x4045b162; WORD $0xf272; BYTE $0x17 // vpslld $23, %zmm18, %zmm23
	LONG $0x4045c162; WORD $0xfcfe // vpaddd %zmm12, %zmm23, %zmm23
	LONG $0x4054a162; WORD $0xef59 // vmulps %zmm23, %zmm21, %zmm21
	LONG $0x405da162; WORD $0xd2fa // vpsubd %zmm18, %zmm20, %zmm18
	LONG $0x406db162; WORD $0xf272; BYTE $0x17 // vpslld $23, %zmm18, %zmm18
	LONG $0x406dc162; WORD $0xd4fe // vpaddd %zmm12, %zmm18, %zmm18
	LONG $0x4054a162; WORD $0xd259 // vmulps %zmm18, %zmm21, %zmm18
	LONG $0x4064a162; WORD $0xe158 // vaddps %zmm17, %zmm19, %zmm20
	LONG $0x4065a262; WORD $0xe6b8 // vfmadd231ps %zmm22, %zmm19, %zmm20
	LONG $0x497ca162; WORD $0xd428 // vmovaps %zmm20, %zmm18 {%k1}
	LONG $0x487ce162; WORD $0x1429; BYTE $0x31 // vmovaps %zmm18, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfecc850f; WORD $0xffff // jne .LBB6_2
	BYTE $0x5d // popq %rbp
	// .LBB6_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// log_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x01c98e0f; WORD $0x0000 // jle .LBB7_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	QUAD $0xdb900518487df262; WORD $0x0000 // vbroadcastss .LCPI7_0(%rip), %zmm0
	QUAD $0xdaaa0d18487df262; WORD $0x0000 // vbroadcastss .LCPI7_1(%rip), %zmm1
	QUAD $0xda641558487df262; WORD $0x0000 // vpbroadcastd .LCPI7_2(%rip), %zmm2
	WORD $0xf631 // xorl %esi, %esi
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	QUAD $0xda582518487df262; WORD $0x0000 // vbroadcastss .LCPI7_3(%rip), %zmm4
	QUAD $0xda522d58487df262; WORD $0x0000 // vpbroadcastd .LCPI7_4(%rip), %zmm5
	QUAD $0xda743558487df262; WORD $0x0000 // vpbroadcastd .LCPI7_5(%rip), %zmm6
	QUAD $0xda7e3d18487df262; WORD $0x0000 // vbroadcastss .LCPI7_6(%rip), %zmm7
	QUAD $0xdb380518487d7262; WORD $0x0000 // vbroadcastss .LCPI7_7(%rip), %zmm8
	QUAD $0xda6e0d18487d7262; WORD $0x0000 // vbroadcastss .LCPI7_8(%rip), %zmm9
	QUAD $0xda241518487d7262; WORD $0x0000 // vbroadcastss .LCPI7_9(%rip), %zmm10
	QUAD $0xda6a1d18487d7262; WORD $0x0000 // vbroadcastss .LCPI7_10(%rip), %zmm11
	QUAD $0xda542518487d7262; WORD $0x0000 // vbroadcastss .LCPI7_11(%rip), %zmm12
	QUAD $0xdab62d18487d7262; WORD $0x0000 // vbroadcastss .LCPI7_12(%rip), %zmm13
	QUAD $0xda743518487d7262; WORD $0x0000 // vbroadcastss .LCPI7_13(%rip), %zmm14
	QUAD $0xd9fe3d18487d7262; WORD $0x0000 // vbroadcastss .LCPI7_14(%rip), %zmm15
	QUAD $0xdb180518487de262; WORD $0x0000 // vbroadcastss .LCPI7_15(%rip), %zmm16
	QUAD $0xda420d18487de262; WORD $0x0000 // vbroadcastss .LCPI7_16(%rip), %zmm17
	QUAD $0xda501518487de262; WORD $0x0000 // vbroadcastss .LCPI7_17(%rip), %zmm18
	QUAD $0xdace1d18487de262; WORD $0x0000 // vbroadcastss .LCPI7_18(%rip), %zmm19
	QUAD $0xda602518487de262; WORD $0x0000 // vbroadcastss .LCPI7_19(%rip), %zmm20
	QUAD $0xd9d22d18487de262; WORD $0x0000 // vbroadcastss .LCPI7_20(%rip), %zmm21
	QUAD $0xdae03518487de262; WORD $0x0000 // vbroadcastss .LCPI7_21(%rip), %zmm22
	// .LBB7_2:
	LONG $0x487ce162; WORD $0x3c28; BYTE $0x32 // vmovaps (%rdx,%rsi), %zmm23
	LONG $0x4044f162; WORD $0xc8c2; BYTE $0x01 // vcmpltps %zmm0, %zmm23, %k1
	LONG $0x4044b162; WORD $0xd4c2; BYTE $0x04 // vcmpneqps %zmm20, %zmm23, %k2
	LONG $0x4044f162; WORD $0xdbc2; BYTE $0x04 // vcmpneqps %zmm3, %zmm23, %k3
	LONG $0x4864b162; WORD $0xe7c2; BYTE $0x02 // vcmpleps %zmm23, %zmm3, %k4
	LONG $0x4144e162; WORD $0xf959 // vmulps %zmm1, %zmm23, %zmm23 {%k1}
	LONG $0x4045e162; WORD $0xfafe // vpaddd %zmm2, %zmm23, %zmm23
	LONG $0x403db162; WORD $0xe772; BYTE $0x17 // vpsrad $23, %zmm23, %zmm24
	LONG $0x487c0162; WORD $0xc05b // vcvtdq2ps %zmm24, %zmm24
	LONG $0x413c6162; WORD $0xc458 // vaddps %zmm4, %zmm24, %zmm24 {%k1}
	LONG $0x4045e162; WORD $0xfddb // vpandd %zmm5, %zmm23, %zmm23
	LONG $0x4045e162; WORD $0xfefe // vpaddd %zmm6, %zmm23, %zmm23
	LONG $0x4044e162; WORD $0xff58 // vaddps %zmm7, %zmm23, %zmm23
	LONG $0x487c4162; WORD $0xc828 // vmovaps %zmm8, %zmm25
	LONG $0x40454262; WORD $0xc9a8 // vfmadd213ps %zmm9, %zmm23, %zmm25
	LONG $0x40454262; WORD $0xcaa8 // vfmadd213ps %zmm10, %zmm23, %zmm25
	LONG $0x40454262; WORD $0xcba8 // vfmadd213ps %zmm11, %zmm23, %zmm25
	LONG $0x40454262; WORD $0xcca8 // vfmadd213ps %zmm12, %zmm23, %zmm25
	LONG $0x40454262; WORD $0xcda8 // vfmadd213ps %zmm13, %zmm23, %zmm25
	LONG $0x40454262; WORD $0xcea8 // vfmadd213ps %zmm14, %zmm23, %zmm25
	LONG $0x40454262; WORD $0xcfa8 // vfmadd213ps %zmm15, %zmm23, %zmm25
	LONG $0x40452262; WORD $0xc8a8 // vfmadd213ps %zmm16, %zmm23, %zmm25
	LONG $0x40442162; WORD $0xd759 // vmulps %zmm23, %zmm23, %zmm26
	LONG $0x40440162; WORD $0xda59 // vmulps %zmm26, %zmm23, %zmm27
	LONG $0x403c2162; WORD $0xe159 // vmulps %zmm17, %zmm24, %zmm28
	LONG $0x402d2262; WORD $0xe2b8 // vfmadd231ps %zmm18, %zmm26, %zmm28
	LONG $0x40350262; WORD $0xe3b8 // vfmadd231ps %zmm27, %zmm25, %zmm28
	LONG $0x40448162; WORD $0xfc58 // vaddps %zmm28, %zmm23, %zmm23
	LONG $0x403da262; WORD $0xfbb8 // vfmadd231ps %zmm19, %zmm24, %zmm23
	LONG $0x425da262; WORD $0xff65 // vblendmps %zmm23, %zmm20, %zmm23 {%k2}
	LONG $0x4355a262; WORD $0xff65 // vblendmps %zmm23, %zmm21, %zmm23 {%k3}
	LONG $0x444da262; WORD $0xff65 // vblendmps %zmm23, %zmm22, %zmm23 {%k4}
	LONG $0x487ce162; WORD $0x3c29; BYTE $0x31 // vmovaps %zmm23, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xff26850f; WORD $0xffff // jne .LBB7_2
	BYTE $0x5d // popq %rbp
	// .LBB7_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	BYTE $0x90 // nothing, up to a multiple of 16

	// log1p_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x02048e0f; WORD $0x0000 // jle .LBB8_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	QUAD $0xd8ac0518487df262; WORD $0x0000 // vbroadcastss .LCPI8_0(%rip), %zmm0
	QUAD $0xd9a60d18487df262; WORD $0x0000 // vbroadcastss .LCPI8_1(%rip), %zmm1
	QUAD $0xd8c01518487df262; WORD $0x0000 // vbroadcastss .LCPI8_2(%rip), %zmm2
	QUAD $0xd87a1d58487df262; WORD $0x0000 // vpbroadcastd .LCPI8_3(%rip), %zmm3
	WORD $0xf631 // xorl %esi, %esi
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	QUAD $0xd86e2d18487df262; WORD $0x0000 // vbroadcastss .LCPI8_4(%rip), %zmm5
	QUAD $0xd8683558487df262; WORD $0x0000 // vpbroadcastd .LCPI8_5(%rip), %zmm6
	QUAD $0xd88a3d58487df262; WORD $0x0000 // vpbroadcastd .LCPI8_6(%rip), %zmm7
	QUAD $0xd8940518487d7262; WORD $0x0000 // vbroadcastss .LCPI8_7(%rip), %zmm8
	QUAD $0xd94e0d18487d7262; WORD $0x0000 // vbroadcastss .LCPI8_8(%rip), %zmm9
	QUAD $0xd8841518487d7262; WORD $0x0000 // vbroadcastss .LCPI8_9(%rip), %zmm10
	QUAD $0xd83a1d18487d7262; WORD $0x0000 // vbroadcastss .LCPI8_10(%rip), %zmm11
	QUAD $0xd8802518487d7262; WORD $0x0000 // vbroadcastss .LCPI8_11(%rip), %zmm12
	QUAD $0xd86a2d18487d7262; WORD $0x0000 // vbroadcastss .LCPI8_12(%rip), %zmm13
	QUAD $0xd8cc3518487d7262; WORD $0x0000 // vbroadcastss .LCPI8_13(%rip), %zmm14
	QUAD $0xd88a3d18487d7262; WORD $0x0000 // vbroadcastss .LCPI8_14(%rip), %zmm15
	QUAD $0xd8140518487de262; WORD $0x0000 // vbroadcastss .LCPI8_15(%rip), %zmm16
	QUAD $0xd92e0d18487de262; WORD $0x0000 // vbroadcastss .LCPI8_16(%rip), %zmm17
	QUAD $0xd8581518487de262; WORD $0x0000 // vbroadcastss .LCPI8_17(%rip), %zmm18
	QUAD $0xd8661d18487de262; WORD $0x0000 // vbroadcastss .LCPI8_18(%rip), %zmm19
	QUAD $0xd8e42518487de262; WORD $0x0000 // vbroadcastss .LCPI8_19(%rip), %zmm20
	QUAD $0xd8762d18487de262; WORD $0x0000 // vbroadcastss .LCPI8_20(%rip), %zmm21
	QUAD $0xd7e83518487de262; WORD $0x0000 // vbroadcastss .LCPI8_21(%rip), %zmm22
	QUAD $0xd8f63d18487de262; WORD $0x0000 // vbroadcastss .LCPI8_22(%rip), %zmm23
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB8_2:
	LONG $0x487c6162; WORD $0x0428; BYTE $0x32 // vmovaps (%rdx,%rsi), %zmm24
	LONG $0x403c6162; WORD $0xc858 // vaddps %zmm0, %zmm24, %zmm25
	LONG $0x4034f162; WORD $0xc9c2; BYTE $0x01 // vcmpltps %zmm1, %zmm25, %k1
	LONG $0x4034b162; WORD $0xd5c2; BYTE $0x04 // vcmpneqps %zmm21, %zmm25, %k2
	LONG $0x4034f162; WORD $0xdcc2; BYTE $0x04 // vcmpneqps %zmm4, %zmm25, %k3
	LONG $0x485c9162; WORD $0xe1c2; BYTE $0x02 // vcmpleps %zmm25, %zmm4, %k4
	LONG $0x40344162; WORD $0xd058 // vaddps %zmm8, %zmm25, %zmm26
	LONG $0x403c0162; WORD $0xc25c // vsubps %zmm26, %zmm24, %zmm24
	LONG $0x403c0162; WORD $0xc15e // vdivps %zmm25, %zmm24, %zmm24
	LONG $0x41346162; WORD $0xca59 // vmulps %zmm2, %zmm25, %zmm25 {%k1}
	LONG $0x40356162; WORD $0xcbfe // vpaddd %zmm3, %zmm25, %zmm25
	LONG $0x402d9162; WORD $0xe172; BYTE $0x17 // vpsrad $23, %zmm25, %zmm26
	LONG $0x487c0162; WORD $0xd25b // vcvtdq2ps %zmm26, %zmm26
	LONG $0x412c6162; WORD $0xd558 // vaddps %zmm5, %zmm26, %zmm26 {%k1}
	LONG $0x40356162; WORD $0xcedb // vpandd %zmm6, %zmm25, %zmm25
	LONG $0x40356162; WORD $0xcffe // vpaddd %zmm7, %zmm25, %zmm25
	LONG $0x40344162; WORD $0xc858 // vaddps %zmm8, %zmm25, %zmm25
	LONG $0x487c4162; WORD $0xd928 // vmovaps %zmm9, %zmm27
	LONG $0x40354262; WORD $0xdaa8 // vfmadd213ps %zmm10, %zmm25, %zmm27
	LONG $0x40354262; WORD $0xdba8 // vfmadd213ps %zmm11, %zmm25, %zmm27
	LONG $0x40354262; WORD $0xdca8 // vfmadd213ps %zmm12, %zmm25, %zmm27
	LONG $0x40354262; WORD $0xdda8 // vfmadd213ps %zmm13, %zmm25, %zmm27
	LONG $0x40354262; WORD $0xdea8 // vfmadd213ps %zmm14, %zmm25, %zmm27
	LONG $0x40354262; WORD $0xdfa8 // vfmadd213ps %zmm15, %zmm25, %zmm27
	LONG $0x40352262; WORD $0xd8a8 // vfmadd213ps %zmm16, %zmm25, %zmm27
	LONG $0x40352262; WORD $0xd9a8 // vfmadd213ps %zmm17, %zmm25, %zmm27
	LONG $0x40340162; WORD $0xe159 // vmulps %zmm25, %zmm25, %zmm28
	LONG $0x40340162; WORD $0xec59 // vmulps %zmm28, %zmm25, %zmm29
	LONG $0x402c2162; WORD $0xf259 // vmulps %zmm18, %zmm26, %zmm30
	LONG $0x401d2262; WORD $0xf3b8 // vfmadd231ps %zmm19, %zmm28, %zmm30
	LONG $0x40250262; WORD $0xf5b8 // vfmadd231ps %zmm29, %zmm27, %zmm30
	LONG $0x40340162; WORD $0xce58 // vaddps %zmm30, %zmm25, %zmm25
	LONG $0x402d2262; WORD $0xccb8 // vfmadd231ps %zmm20, %zmm26, %zmm25
	LONG $0x42550262; WORD $0xc965 // vblendmps %zmm25, %zmm21, %zmm25 {%k2}
	LONG $0x434d0262; WORD $0xc965 // vblendmps %zmm25, %zmm22, %zmm25 {%k3}
	LONG $0x44450262; WORD $0xc965 // vblendmps %zmm25, %zmm23, %zmm25 {%k4}
	LONG $0x403cf162; WORD $0xccc2; BYTE $0x03 // vcmpunordps %zmm4, %zmm24, %k1
	LONG $0x403c0162; WORD $0xc158 // vaddps %zmm25, %zmm24, %zmm24
	LONG $0x497c0162; WORD $0xc128 // vmovaps %zmm25, %zmm24 {%k1}
	LONG $0x487c6162; WORD $0x0429; BYTE $0x31 // vmovaps %zmm24, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfefb850f; WORD $0xffff // jne .LBB8_2
	BYTE $0x5d // popq %rbp
	// .LBB8_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16

	// sin_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x02028e0f; WORD $0x0000 // jle .LBB9_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0xd806051948fdf262; WORD $0x0000 // vbroadcastsd .LCPI9_0(%rip), %zmm0
	QUAD $0xd7cc0d1948fdf262; WORD $0x0000 // vbroadcastsd .LCPI9_1(%rip), %zmm1
	QUAD $0xd7b2151948fdf262; WORD $0x0000 // vbroadcastsd .LCPI9_2(%rip), %zmm2
	QUAD $0xd7d01d1948fdf262; WORD $0x0000 // vbroadcastsd .LCPI9_3(%rip), %zmm3
	QUAD $0xd6962518487df262; WORD $0x0000 // vbroadcastss .LCPI9_4(%rip), %zmm4
	QUAD $0xd6582d18487df262; WORD $0x0000 // vbroadcastss .LCPI9_5(%rip), %zmm5
	QUAD $0xd7aa351948fdf262; WORD $0x0000 // vbroadcastsd .LCPI9_6(%rip), %zmm6
	QUAD $0xd7983d1948fdf262; WORD $0x0000 // vbroadcastsd .LCPI9_7(%rip), %zmm7
	QUAD $0xd7420518487d7262; WORD $0x0000 // vbroadcastss .LCPI9_8(%rip), %zmm8
	QUAD $0xd6480d18487d7262; WORD $0x0000 // vbroadcastss .LCPI9_9(%rip), %zmm9
	QUAD $0xd7021518487d7262; WORD $0x0000 // vbroadcastss .LCPI9_10(%rip), %zmm10
	QUAD $0xd66c1d18487d7262; WORD $0x0000 // vbroadcastss .LCPI9_11(%rip), %zmm11
	QUAD $0xd72e2518487d7262; WORD $0x0000 // vbroadcastss .LCPI9_12(%rip), %zmm12
	QUAD $0xd6f82d18487d7262; WORD $0x0000 // vbroadcastss .LCPI9_13(%rip), %zmm13
	QUAD $0xd70a3518487d7262; WORD $0x0000 // vbroadcastss .LCPI9_14(%rip), %zmm14
	QUAD $0xd6683d18487d7262; WORD $0x0000 // vbroadcastss .LCPI9_15(%rip), %zmm15
	QUAD $0xd6960558487de262; WORD $0x0000 // vpbroadcastd .LCPI9_16(%rip), %zmm16
	QUAD $0xd66c0d58487de262; WORD $0x0000 // vpbroadcastd .LCPI9_17(%rip), %zmm17
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB9_2:
	QUAD $0x0132545a487ce162 // vcvtps2pd 32(%rdx,%rsi), %zmm18
	LONG $0x487ce162; WORD $0x1c5a; BYTE $0x32 // vcvtps2pd (%rdx,%rsi), %zmm19
	LONG $0x40e5e162; WORD $0xe059 // vmulpd %zmm0, %zmm19, %zmm20
	LONG $0x40ede162; WORD $0xe859 // vmulpd %zmm0, %zmm18, %zmm21
	LONG $0x48fda362; WORD $0xed09; BYTE $0x08 // vrndscalepd $8, %zmm21, %zmm21
	LONG $0x48fda362; WORD $0xe409; BYTE $0x08 // vrndscalepd $8, %zmm20, %zmm20
	LONG $0x40dde262; WORD $0xd9b8 // vfmadd231pd %zmm1, %zmm20, %zmm19
	LONG $0x40d5e262; WORD $0xd1b8 // vfmadd231pd %zmm1, %zmm21, %zmm18
	LONG $0x40d5e262; WORD $0xd2b8 // vfmadd231pd %zmm2, %zmm21, %zmm18
	LONG $0x40dde262; WORD $0xdab8 // vfmadd231pd %zmm2, %zmm20, %zmm19
	LONG $0x48fda162; WORD $0xf35a // vcvtpd2ps %zmm19, %ymm22
	LONG $0x48fda162; WORD $0xfa5a // vcvtpd2ps %zmm18, %ymm23
	LONG $0x40e5f162; WORD $0xc3c2; BYTE $0x05 // vcmpnltpd %zmm3, %zmm19, %k0
	LONG $0x40edf162; WORD $0xcbc2; BYTE $0x05 // vcmpnltpd %zmm3, %zmm18, %k1
	LONG $0xc84bf5c5 // kunpckbw %k0, %k1, %k1
	LONG $0x487ce162; WORD $0xd428 // vmovaps %zmm4, %zmm18
	LONG $0x414da362; WORD $0xd71a; BYTE $0x01 // vinsertf32x8 $1, %ymm23, %zmm22, %zmm18 {%k1}
	LONG $0x4854a162; WORD $0xd25d // vminps %zmm18, %zmm5, %zmm18
	LONG $0x406ca162; WORD $0xda59 // vmulps %zmm18, %zmm18, %zmm19
	LONG $0x40dde162; WORD $0xf659 // vmulpd %zmm6, %zmm20, %zmm22
	LONG $0x40d5e162; WORD $0xfe59 // vmulpd %zmm6, %zmm21, %zmm23
	LONG $0x48fda362; WORD $0xff09; BYTE $0x09 // vrndscalepd $9, %zmm23, %zmm23
	LONG $0x48fda362; WORD $0xf609; BYTE $0x09 // vrndscalepd $9, %zmm22, %zmm22
	LONG $0x40cde162; WORD $0xf759 // vmulpd %zmm7, %zmm22, %zmm22
	LONG $0x40c5e162; WORD $0xff59 // vmulpd %zmm7, %zmm23, %zmm23
	LONG $0x40d5a162; WORD $0xef58 // vaddpd %zmm23, %zmm21, %zmm21
	LONG $0x40dda162; WORD $0xe658 // vaddpd %zmm22, %zmm20, %zmm20
	LONG $0x48fda162; WORD $0xe45a // vcvtpd2ps %zmm20, %ymm20
	LONG $0x48fda162; WORD $0xed5a // vcvtpd2ps %zmm21, %ymm21
	LONG $0x40dda362; WORD $0xe51a; BYTE $0x01 // vinsertf64x4 $1, %ymm21, %zmm20, %zmm20
	LONG $0x405cc162; WORD $0xe058 // vaddps %zmm8, %zmm20, %zmm20
	LONG $0x487cc162; WORD $0xe928 // vmovaps %zmm9, %zmm21
	LONG $0x4065c262; WORD $0xeaa8 // vfmadd213ps %zmm10, %zmm19, %zmm21
	LONG $0x4065c262; WORD $0xeba8 // vfmadd213ps %zmm11, %zmm19, %zmm21
	LONG $0x4064a162; WORD $0xed59 // vmulps %zmm21, %zmm19, %zmm21
	LONG $0x406da262; WORD $0xeaa8 // vfmadd213ps %zmm18, %zmm18, %zmm21
	LONG $0x487cc162; WORD $0xd428 // vmovaps %zmm12, %zmm18
	LONG $0x4065c262; WORD $0xd5a8 // vfmadd213ps %zmm13, %zmm19, %zmm18
	LONG $0x4065c262; WORD $0xd6a8 // vfmadd213ps %zmm14, %zmm19, %zmm18
	LONG $0x4064a162; WORD $0xf359 // vmulps %zmm19, %zmm19, %zmm22
	LONG $0x4855c262; WORD $0xdf98 // vfmadd132ps %zmm15, %zmm5, %zmm19
	LONG $0x406da262; WORD $0xdeb8 // vfmadd231ps %zmm22, %zmm18, %zmm19
	LONG $0x405eb262; WORD $0xc827 // vptestnmd %zmm16, %zmm20, %k1
	LONG $0x497ca162; WORD $0xdd28 // vmovaps %zmm21, %zmm19 {%k1}
	LONG $0x406db162; WORD $0xf472; BYTE $0x1e // vpslld $30, %zmm20, %zmm18
	LONG $0x4065a362; WORD $0xd125; BYTE $0x6c // vpternlogd $108, %zmm17, %zmm19, %zmm18
	LONG $0x48fde162; WORD $0x147f; BYTE $0x31 // vmovdqa64 %zmm18, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfecd850f; WORD $0xffff // jne .LBB9_2
	BYTE $0x5d // popq %rbp
	// .LBB9_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16

	// cos_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x02088e0f; WORD $0x0000 // jle .LBB10_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0xd5e6051948fdf262; WORD $0x0000 // vbroadcastsd .LCPI10_0(%rip), %zmm0
	QUAD $0xd5ac0d1948fdf262; WORD $0x0000 // vbroadcastsd .LCPI10_1(%rip), %zmm1
	QUAD $0xd592151948fdf262; WORD $0x0000 // vbroadcastsd .LCPI10_2(%rip), %zmm2
	QUAD $0xd5b01d1948fdf262; WORD $0x0000 // vbroadcastsd .LCPI10_3(%rip), %zmm3
	QUAD $0xd4762518487df262; WORD $0x0000 // vbroadcastss .LCPI10_4(%rip), %zmm4
	QUAD $0xd4382d18487df262; WORD $0x0000 // vbroadcastss .LCPI10_5(%rip), %zmm5
	QUAD $0xd58a351948fdf262; WORD $0x0000 // vbroadcastsd .LCPI10_6(%rip), %zmm6
	QUAD $0xd5783d1948fdf262; WORD $0x0000 // vbroadcastsd .LCPI10_7(%rip), %zmm7
	QUAD $0xd5220518487d7262; WORD $0x0000 // vbroadcastss .LCPI10_8(%rip), %zmm8
	QUAD $0xd4280d18487d7262; WORD $0x0000 // vbroadcastss .LCPI10_9(%rip), %zmm9
	QUAD $0xd4e21518487d7262; WORD $0x0000 // vbroadcastss .LCPI10_10(%rip), %zmm10
	QUAD $0xd44c1d18487d7262; WORD $0x0000 // vbroadcastss .LCPI10_11(%rip), %zmm11
	QUAD $0xd50e2518487d7262; WORD $0x0000 // vbroadcastss .LCPI10_12(%rip), %zmm12
	QUAD $0xd4d82d18487d7262; WORD $0x0000 // vbroadcastss .LCPI10_13(%rip), %zmm13
	QUAD $0xd4ea3518487d7262; WORD $0x0000 // vbroadcastss .LCPI10_14(%rip), %zmm14
	QUAD $0xd4483d18487d7262; WORD $0x0000 // vbroadcastss .LCPI10_15(%rip), %zmm15
	QUAD $0xd4760558487de262; WORD $0x0000 // vpbroadcastd .LCPI10_16(%rip), %zmm16
	QUAD $0xd4280d58487de262; WORD $0x0000 // vpbroadcastd .LCPI10_17(%rip), %zmm17
	QUAD $0xd4421558487de262; WORD $0x0000 // vpbroadcastd .LCPI10_18(%rip), %zmm18
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB10_2:
	QUAD $0x01325c5a487ce162 // vcvtps2pd 32(%rdx,%rsi), %zmm19
	LONG $0x487ce162; WORD $0x245a; BYTE $0x32 // vcvtps2pd (%rdx,%rsi), %zmm20
	LONG $0x40dde162; WORD $0xe859 // vmulpd %zmm0, %zmm20, %zmm21
	LONG $0x40e5e162; WORD $0xf059 // vmulpd %zmm0, %zmm19, %zmm22
	LONG $0x48fda362; WORD $0xf609; BYTE $0x08 // vrndscalepd $8, %zmm22, %zmm22
	LONG $0x48fda362; WORD $0xed09; BYTE $0x08 // vrndscalepd $8, %zmm21, %zmm21
	LONG $0x40d5e262; WORD $0xe1b8 // vfmadd231pd %zmm1, %zmm21, %zmm20
	LONG $0x40cde262; WORD $0xd9b8 // vfmadd231pd %zmm1, %zmm22, %zmm19
	LONG $0x40cde262; WORD $0xdab8 // vfmadd231pd %zmm2, %zmm22, %zmm19
	LONG $0x40d5e262; WORD $0xe2b8 // vfmadd231pd %zmm2, %zmm21, %zmm20
	LONG $0x48fda162; WORD $0xfc5a // vcvtpd2ps %zmm20, %ymm23
	LONG $0x48fd2162; WORD $0xc35a // vcvtpd2ps %zmm19, %ymm24
	LONG $0x40ddf162; WORD $0xc3c2; BYTE $0x05 // vcmpnltpd %zmm3, %zmm20, %k0
	LONG $0x40e5f162; WORD $0xcbc2; BYTE $0x05 // vcmpnltpd %zmm3, %zmm19, %k1
	LONG $0xc84bf5c5 // kunpckbw %k0, %k1, %k1
	LONG $0x487ce162; WORD $0xdc28 // vmovaps %zmm4, %zmm19
	LONG $0x41458362; WORD $0xd81a; BYTE $0x01 // vinsertf32x8 $1, %ymm24, %zmm23, %zmm19 {%k1}
	LONG $0x4854a162; WORD $0xdb5d // vminps %zmm19, %zmm5, %zmm19
	LONG $0x4064a162; WORD $0xe359 // vmulps %zmm19, %zmm19, %zmm20
	LONG $0x40d5e162; WORD $0xfe59 // vmulpd %zmm6, %zmm21, %zmm23
	LONG $0x40cd6162; WORD $0xc659 // vmulpd %zmm6, %zmm22, %zmm24
	LONG $0x48fd0362; WORD $0xc009; BYTE $0x09 // vrndscalepd $9, %zmm24, %zmm24
	LONG $0x48fda362; WORD $0xff09; BYTE $0x09 // vrndscalepd $9, %zmm23, %zmm23
	LONG $0x40c5e162; WORD $0xff59 // vmulpd %zmm7, %zmm23, %zmm23
	LONG $0x40bd6162; WORD $0xc759 // vmulpd %zmm7, %zmm24, %zmm24
	LONG $0x40d5a162; WORD $0xef58 // vaddpd %zmm23, %zmm21, %zmm21
	LONG $0x48fda162; WORD $0xed5a // vcvtpd2ps %zmm21, %ymm21
	LONG $0x40cd8162; WORD $0xf058 // vaddpd %zmm24, %zmm22, %zmm22
	LONG $0x48fda162; WORD $0xf65a // vcvtpd2ps %zmm22, %ymm22
	LONG $0x40d5a362; WORD $0xee1a; BYTE $0x01 // vinsertf64x4 $1, %ymm22, %zmm21, %zmm21
	LONG $0x4054c162; WORD $0xe858 // vaddps %zmm8, %zmm21, %zmm21
	LONG $0x487cc162; WORD $0xf128 // vmovaps %zmm9, %zmm22
	LONG $0x405dc262; WORD $0xf2a8 // vfmadd213ps %zmm10, %zmm20, %zmm22
	LONG $0x405dc262; WORD $0xf3a8 // vfmadd213ps %zmm11, %zmm20, %zmm22
	LONG $0x405ca162; WORD $0xf659 // vmulps %zmm22, %zmm20, %zmm22
	LONG $0x4065a262; WORD $0xf3a8 // vfmadd213ps %zmm19, %zmm19, %zmm22
	LONG $0x487cc162; WORD $0xdc28 // vmovaps %zmm12, %zmm19
	LONG $0x405dc262; WORD $0xdda8 // vfmadd213ps %zmm13, %zmm20, %zmm19
	LONG $0x405dc262; WORD $0xdea8 // vfmadd213ps %zmm14, %zmm20, %zmm19
	LONG $0x405ca162; WORD $0xfc59 // vmulps %zmm20, %zmm20, %zmm23
	LONG $0x4855c262; WORD $0xe798 // vfmadd132ps %zmm15, %zmm5, %zmm20
	LONG $0x4065a262; WORD $0xe7b8 // vfmadd231ps %zmm23, %zmm19, %zmm20
	LONG $0x4065b162; WORD $0xf572; BYTE $0x1e // vpslld $30, %zmm21, %zmm19
	LONG $0x4065a162; WORD $0xd9fe // vpaddd %zmm17, %zmm19, %zmm19
	LONG $0x4056b262; WORD $0xc827 // vptestnmd %zmm16, %zmm21, %k1
	LONG $0x497ca162; WORD $0xf428 // vmovaps %zmm20, %zmm22 {%k1}
	LONG $0x4065a362; WORD $0xf225; BYTE $0x78 // vpternlogd $120, %zmm18, %zmm19, %zmm22
	LONG $0x48fde162; WORD $0x347f; BYTE $0x31 // vmovdqa64 %zmm22, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfec7850f; WORD $0xffff // jne .LBB10_2
	BYTE $0x5d // popq %rbp
	// .LBB10_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x9066 // nothing, up to a multiple of 16

	// tanh_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x016c8e0f; WORD $0x0000 // jle .LBB11_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0xd34a0518487df262; WORD $0x0000 // vbroadcastss .LCPI11_0(%rip), %zmm0
	QUAD $0xd2480d18487df262; WORD $0x0000 // vbroadcastss .LCPI11_1(%rip), %zmm1
	QUAD $0xd2661518487df262; WORD $0x0000 // vbroadcastss .LCPI11_2(%rip), %zmm2
	QUAD $0xd2701d18487df262; WORD $0x0000 // vbroadcastss .LCPI11_3(%rip), %zmm3
	QUAD $0xd3022518487df262; WORD $0x0000 // vbroadcastss .LCPI11_4(%rip), %zmm4
	QUAD $0xd33c2d18487df262; WORD $0x0000 // vbroadcastss .LCPI11_5(%rip), %zmm5
	QUAD $0xd2323518487df262; WORD $0x0000 // vbroadcastss .LCPI11_6(%rip), %zmm6
	QUAD $0xd2f03d18487df262; WORD $0x0000 // vbroadcastss .LCPI11_7(%rip), %zmm7
	QUAD $0xd28a0518487d7262; WORD $0x0000 // vbroadcastss .LCPI11_8(%rip), %zmm8
	QUAD $0xd2940d18487d7262; WORD $0x0000 // vbroadcastss .LCPI11_9(%rip), %zmm9
	QUAD $0xd2121518487d7262; WORD $0x0000 // vbroadcastss .LCPI11_10(%rip), %zmm10
	QUAD $0xd27c1d18487d7262; WORD $0x0000 // vbroadcastss .LCPI11_11(%rip), %zmm11
	QUAD $0xd22a2518487d7262; WORD $0x0000 // vbroadcastss .LCPI11_12(%rip), %zmm12
	QUAD $0xd1c82d58487d7262; WORD $0x0000 // vpbroadcastd .LCPI11_13(%rip), %zmm13
	QUAD $0xd1f23518487d7262; WORD $0x0000 // vbroadcastss .LCPI11_14(%rip), %zmm14
	QUAD $0xd21c3d18487d7262; WORD $0x0000 // vbroadcastss .LCPI11_15(%rip), %zmm15
	QUAD $0xd2360558487de262; WORD $0x0000 // vpbroadcastd .LCPI11_16(%rip), %zmm16
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB11_2:
	LONG $0x487ce162; WORD $0x0c28; BYTE $0x32 // vmovaps (%rdx,%rsi), %zmm17
	LONG $0x4074e162; WORD $0xd054 // vandps %zmm0, %zmm17, %zmm18
	LONG $0x406ce162; WORD $0xd159 // vmulps %zmm1, %zmm18, %zmm18
	LONG $0x486ca162; WORD $0xd25f // vmaxps %zmm18, %zmm2, %zmm18
	LONG $0x487ce162; WORD $0xdb28 // vmovaps %zmm3, %zmm19
	LONG $0x406de262; WORD $0xdcba // vfmsub231ps %zmm4, %zmm18, %zmm19
	LONG $0x4064e162; WORD $0xe358 // vaddps %zmm3, %zmm19, %zmm20
	LONG $0x405de262; WORD $0xd5b8 // vfmadd231ps %zmm5, %zmm20, %zmm18
	LONG $0x405de262; WORD $0xd6b8 // vfmadd231ps %zmm6, %zmm20, %zmm18
	LONG $0x487ce162; WORD $0xe728 // vmovaps %zmm7, %zmm20
	LONG $0x406dc262; WORD $0xe0a8 // vfmadd213ps %zmm8, %zmm18, %zmm20
	LONG $0x406dc262; WORD $0xe1a8 // vfmadd213ps %zmm9, %zmm18, %zmm20
	LONG $0x406dc262; WORD $0xe2a8 // vfmadd213ps %zmm10, %zmm18, %zmm20
	LONG $0x406dc262; WORD $0xe3a8 // vfmadd213ps %zmm11, %zmm18, %zmm20
	LONG $0x406dc262; WORD $0xe4a8 // vfmadd213ps %zmm12, %zmm18, %zmm20
	LONG $0x406ca162; WORD $0xea59 // vmulps %zmm18, %zmm18, %zmm21
	LONG $0x405da262; WORD $0xeaa8 // vfmadd213ps %zmm18, %zmm20, %zmm21
	LONG $0x406db162; WORD $0xf372; BYTE $0x17 // vpslld $23, %zmm19, %zmm18
	LONG $0x406dc162; WORD $0xd5fe // vpaddd %zmm13, %zmm18, %zmm18
	LONG $0x406cc162; WORD $0xde58 // vaddps %zmm14, %zmm18, %zmm19
	LONG $0x406da262; WORD $0xddb8 // vfmadd231ps %zmm21, %zmm18, %zmm19
	LONG $0x4064e162; WORD $0xd054 // vandps %zmm0, %zmm19, %zmm18
	LONG $0x4064c162; WORD $0xdf58 // vaddps %zmm15, %zmm19, %zmm19
	LONG $0x406ca162; WORD $0xd35e // vdivps %zmm19, %zmm18, %zmm18
	LONG $0x4075a362; WORD $0xd025; BYTE $0xf8 // vpternlogd $248, %zmm16, %zmm17, %zmm18
	LONG $0x48fde162; WORD $0x147f; BYTE $0x31 // vmovdqa64 %zmm18, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xff53850f; WORD $0xffff // jne .LBB11_2
	BYTE $0x5d // popq %rbp
	// .LBB11_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// erf_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x025c8e0f; WORD $0x0000 // jle .LBB12_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0xd11a3518487df262; WORD $0x0000 // vbroadcastss .LCPI12_6(%rip), %zmm6
	QUAD $0xd0cc3d18487df262; WORD $0x0000 // vbroadcastss .LCPI12_7(%rip), %zmm7
	QUAD $0xd17a0518487d7262; WORD $0x0000 // vbroadcastss .LCPI12_8(%rip), %zmm8
	QUAD $0xd1300d18487d7262; WORD $0x0000 // vbroadcastss .LCPI12_9(%rip), %zmm9
	QUAD $0xd1c21d18487df262; WORD $0x0000 // vbroadcastss .LCPI12_10(%rip), %zmm3
	QUAD $0xd0c81d18487d7262; WORD $0x0000 // vbroadcastss .LCPI12_11(%rip), %zmm11
	QUAD $0xd14a2518487d7262; WORD $0x0000 // vbroadcastss .LCPI12_12(%rip), %zmm12
	QUAD $0xd1942d18487d7262; WORD $0x0000 // vbroadcastss .LCPI12_13(%rip), %zmm13
	QUAD $0xd17a3518487d7262; WORD $0x0000 // vbroadcastss .LCPI12_14(%rip), %zmm14
	QUAD $0xd1483d18487d7262; WORD $0x0000 // vbroadcastss .LCPI12_15(%rip), %zmm15
	QUAD $0xd16a0518487de262; WORD $0x0000 // vbroadcastss .LCPI12_16(%rip), %zmm16
	QUAD $0xd0cc0d18487de262; WORD $0x0000 // vbroadcastss .LCPI12_17(%rip), %zmm17
	QUAD $0xd0421518487de262; WORD $0x0000 // vbroadcastss .LCPI12_18(%rip), %zmm18
	QUAD $0xd0c41d18487de262; WORD $0x0000 // vbroadcastss .LCPI12_19(%rip), %zmm19
	QUAD $0xd0ee2518487de262; WORD $0x0000 // vbroadcastss .LCPI12_20(%rip), %zmm20
	QUAD $0xd0fc2d18487de262; WORD $0x0000 // vbroadcastss .LCPI12_21(%rip), %zmm21
	QUAD $0xd05e3518487de262; WORD $0x0000 // vbroadcastss .LCPI12_22(%rip), %zmm22
	QUAD $0xd0f03d18487de262; WORD $0x0000 // vbroadcastss .LCPI12_23(%rip), %zmm23
	QUAD $0xd12a0518487d6262; WORD $0x0000 // vbroadcastss .LCPI12_24(%rip), %zmm24
	QUAD $0xd0200d18487d6262; WORD $0x0000 // vbroadcastss .LCPI12_25(%rip), %zmm25
	QUAD $0xd0de1518487d6262; WORD $0x0000 // vbroadcastss .LCPI12_26(%rip), %zmm26
	QUAD $0xd0781d18487d6262; WORD $0x0000 // vbroadcastss .LCPI12_27(%rip), %zmm27
	QUAD $0xd0822518487d6262; WORD $0x0000 // vbroadcastss .LCPI12_28(%rip), %zmm28
	QUAD $0xd0002d18487d6262; WORD $0x0000 // vbroadcastss .LCPI12_29(%rip), %zmm29
	QUAD $0xd06a3518487d6262; WORD $0x0000 // vbroadcastss .LCPI12_30(%rip), %zmm30
	QUAD $0xd0183d18487d6262; WORD $0x0000 // vbroadcastss .LCPI12_31(%rip), %zmm31
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB12_2:
	LONG $0x487cf162; WORD $0x0428; BYTE $0x32 // vmovaps (%rdx,%rsi), %zmm0
	QUAD $0xd0a31554587cf162; WORD $0x0000 // vandps .LCPI12_0(%rip){1to16}, %zmm0, %zmm2
	LONG $0x4834f162; WORD $0xca5d // vminps %zmm2, %zmm9, %zmm1
	LONG $0x487c7162; WORD $0xd328 // vmovaps %zmm3, %zmm10
	LONG $0x48755262; WORD $0xd3a8 // vfmadd213ps %zmm11, %zmm1, %zmm10
	LONG $0x48755262; WORD $0xd4a8 // vfmadd213ps %zmm12, %zmm1, %zmm10
	LONG $0x48755262; WORD $0xd5a8 // vfmadd213ps %zmm13, %zmm1, %zmm10
	LONG $0x48755262; WORD $0xd6a8 // vfmadd213ps %zmm14, %zmm1, %zmm10
	LONG $0x48755262; WORD $0xd7a8 // vfmadd213ps %zmm15, %zmm1, %zmm10
	LONG $0x48753262; WORD $0xd0a8 // vfmadd213ps %zmm16, %zmm1, %zmm10
	LONG $0x48753262; WORD $0xd1a8 // vfmadd213ps %zmm17, %zmm1, %zmm10
	LONG $0x4874b162; WORD $0xcb57 // vxorps %zmm19, %zmm1, %zmm1
	LONG $0x482cf162; WORD $0xc959 // vmulps %zmm1, %zmm10, %zmm1
	LONG $0x405cf162; WORD $0xc95f // vmaxps %zmm1, %zmm20, %zmm1
	LONG $0x4054f162; WORD $0xc95d // vminps %zmm1, %zmm21, %zmm1
	LONG $0x487c3162; WORD $0xd628 // vmovaps %zmm22, %zmm10
	LONG $0x48753262; WORD $0xd7ba // vfmsub231ps %zmm23, %zmm1, %zmm10
	LONG $0x482cb162; WORD $0xe658 // vaddps %zmm22, %zmm10, %zmm4
	LONG $0x485d9262; WORD $0xc8b8 // vfmadd231ps %zmm24, %zmm4, %zmm1
	LONG $0x485d9262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm4, %zmm1
	LONG $0x487c9162; WORD $0xe228 // vmovaps %zmm26, %zmm4
	LONG $0x48759262; WORD $0xe3a8 // vfmadd213ps %zmm27, %zmm1, %zmm4
	LONG $0x48759262; WORD $0xe4a8 // vfmadd213ps %zmm28, %zmm1, %zmm4
	LONG $0x48759262; WORD $0xe5a8 // vfmadd213ps %zmm29, %zmm1, %zmm4
	LONG $0x48759262; WORD $0xe6a8 // vfmadd213ps %zmm30, %zmm1, %zmm4
	LONG $0x48759262; WORD $0xe7a8 // vfmadd213ps %zmm31, %zmm1, %zmm4
	LONG $0x4874f162; WORD $0xe959 // vmulps %zmm1, %zmm1, %zmm5
	LONG $0x485df262; WORD $0xe9a8 // vfmadd213ps %zmm1, %zmm4, %zmm5
	LONG $0x487cf162; WORD $0xc859 // vmulps %zmm0, %zmm0, %zmm1
	QUAD $0xcfa72518487df262; WORD $0x0000 // vbroadcastss .LCPI12_1(%rip), %zmm4
	QUAD $0xcee925a85875f262; WORD $0x0000 // vfmadd213ps .LCPI12_2(%rip){1to16}, %zmm1, %zmm4
	QUAD $0xcf5b25a85875f262; WORD $0x0000 // vfmadd213ps .LCPI12_3(%rip){1to16}, %zmm1, %zmm4
	QUAD $0xcee925a85875f262; WORD $0x0000 // vfmadd213ps .LCPI12_4(%rip){1to16}, %zmm1, %zmm4
	QUAD $0xcf4b25a85875f262; WORD $0x0000 // vfmadd213ps .LCPI12_5(%rip){1to16}, %zmm1, %zmm4
	LONG $0x4875f262; WORD $0xe6a8 // vfmadd213ps %zmm6, %zmm1, %zmm4
	LONG $0x4875f262; WORD $0xe7a8 // vfmadd213ps %zmm7, %zmm1, %zmm4
	LONG $0x4875d262; WORD $0xe0a8 // vfmadd213ps %zmm8, %zmm1, %zmm4
	LONG $0x486cb162; WORD $0xcac2; BYTE $0x05 // vcmpnltps %zmm18, %zmm2, %k1
	LONG $0x4854b162; WORD $0xca58 // vaddps %zmm18, %zmm5, %zmm1
	LONG $0x486dd162; WORD $0xf272; BYTE $0x17 // vpslld $23, %zmm10, %zmm2
	LONG $0x486df162; WORD $0xc9fe // vpaddd %zmm1, %zmm2, %zmm1
	LONG $0x487df262; WORD $0xe098 // vfmadd132ps %zmm0, %zmm0, %zmm4
	LONG $0x406cf162; WORD $0xc95c // vsubps %zmm1, %zmm18, %zmm1
	LONG $0x487cb162; WORD $0xc354 // vandps %zmm19, %zmm0, %zmm0
	LONG $0x497cf162; WORD $0xe156 // vorps %zmm1, %zmm0, %zmm4 {%k1}
	LONG $0x487cf162; WORD $0x2429; BYTE $0x31 // vmovaps %zmm4, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfec3850f; WORD $0xffff // jne .LBB12_2
	BYTE $0x5d // popq %rbp
	// .LBB12_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// logistic:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x018c8e0f; WORD $0x0000 // jle .LBB13_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0xcef20518487df262; WORD $0x0000 // vbroadcastss .LCPI13_0(%rip), %zmm0
	QUAD $0xcf240d18487df262; WORD $0x0000 // vbroadcastss .LCPI13_1(%rip), %zmm1
	QUAD $0xceb21518487df262; WORD $0x0000 // vbroadcastss .LCPI13_2(%rip), %zmm2
	QUAD $0xced01d18487df262; WORD $0x0000 // vbroadcastss .LCPI13_3(%rip), %zmm3
	QUAD $0xce562518487df262; WORD $0x0000 // vbroadcastss .LCPI13_4(%rip), %zmm4
	QUAD $0xcee82d18487df262; WORD $0x0000 // vbroadcastss .LCPI13_5(%rip), %zmm5
	QUAD $0xcf223518487df262; WORD $0x0000 // vbroadcastss .LCPI13_6(%rip), %zmm6
	QUAD $0xce183d18487df262; WORD $0x0000 // vbroadcastss .LCPI13_7(%rip), %zmm7
	QUAD $0xced60518487d7262; WORD $0x0000 // vbroadcastss .LCPI13_8(%rip), %zmm8
	QUAD $0xce700d18487d7262; WORD $0x0000 // vbroadcastss .LCPI13_9(%rip), %zmm9
	QUAD $0xce7a1518487d7262; WORD $0x0000 // vbroadcastss .LCPI13_10(%rip), %zmm10
	QUAD $0xcdf81d18487d7262; WORD $0x0000 // vbroadcastss .LCPI13_11(%rip), %zmm11
	QUAD $0xce622518487d7262; WORD $0x0000 // vbroadcastss .LCPI13_12(%rip), %zmm12
	QUAD $0xce102d18487d7262; WORD $0x0000 // vbroadcastss .LCPI13_13(%rip), %zmm13
	QUAD $0xce123558487d7262; WORD $0x0000 // vpbroadcastd .LCPI13_14(%rip), %zmm14
	QUAD $0xcda43d18487d7262; WORD $0x0000 // vbroadcastss .LCPI13_15(%rip), %zmm15
	QUAD $0xcd9a0558487de262; WORD $0x0000 // vpbroadcastd .LCPI13_15(%rip), %zmm16
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB13_2:
	LONG $0x487ce162; WORD $0x0c28; BYTE $0x32 // vmovaps (%rdx,%rsi), %zmm17
	LONG $0x4074f162; WORD $0xc8c2; BYTE $0x0a // vcmpngtps %zmm0, %zmm17, %k1
	LONG $0x487ce162; WORD $0xd128 // vmovaps %zmm1, %zmm18
	LONG $0x4174e162; WORD $0xd257 // vxorps %zmm2, %zmm17, %zmm18 {%k1}
	LONG $0x4864a162; WORD $0xca5d // vminps %zmm18, %zmm3, %zmm17
	LONG $0x487ce162; WORD $0xd428 // vmovaps %zmm4, %zmm18
	LONG $0x4075e262; WORD $0xd5ba // vfmsub231ps %zmm5, %zmm17, %zmm18
	LONG $0x406ce162; WORD $0xdc58 // vaddps %zmm4, %zmm18, %zmm19
	LONG $0x4065e262; WORD $0xceb8 // vfmadd231ps %zmm6, %zmm19, %zmm17
	LONG $0x4065e262; WORD $0xcfb8 // vfmadd231ps %zmm7, %zmm19, %zmm17
	LONG $0x487cc162; WORD $0xd828 // vmovaps %zmm8, %zmm19
	LONG $0x4075c262; WORD $0xd9a8 // vfmadd213ps %zmm9, %zmm17, %zmm19
	LONG $0x4075c262; WORD $0xdaa8 // vfmadd213ps %zmm10, %zmm17, %zmm19
	LONG $0x4075c262; WORD $0xdba8 // vfmadd213ps %zmm11, %zmm17, %zmm19
	LONG $0x4075c262; WORD $0xdca8 // vfmadd213ps %zmm12, %zmm17, %zmm19
	LONG $0x4075c262; WORD $0xdda8 // vfmadd213ps %zmm13, %zmm17, %zmm19
	LONG $0x406dc162; WORD $0xe6fe // vpaddd %zmm14, %zmm18, %zmm20
	LONG $0x4074a162; WORD $0xe959 // vmulps %zmm17, %zmm17, %zmm21
	LONG $0x4065a262; WORD $0xe9a8 // vfmadd213ps %zmm17, %zmm19, %zmm21
	LONG $0x4075b162; WORD $0xe472; BYTE $0x01 // vpsrad $1, %zmm20, %zmm17
	LONG $0x4054c162; WORD $0xdf58 // vaddps %zmm15, %zmm21, %zmm19
	LONG $0x405db162; WORD $0xf172; BYTE $0x17 // vpslld $23, %zmm17, %zmm20
	LONG $0x405da162; WORD $0xe0fe // vpaddd %zmm16, %zmm20, %zmm20
	LONG $0x4064a162; WORD $0xdc59 // vmulps %zmm20, %zmm19, %zmm19
	LONG $0x406da162; WORD $0xc9fa // vpsubd %zmm17, %zmm18, %zmm17
	LONG $0x4075b162; WORD $0xf172; BYTE $0x17 // vpslld $23, %zmm17, %zmm17
	LONG $0x4075a162; WORD $0xc8fe // vpaddd %zmm16, %zmm17, %zmm17
	LONG $0x4064a162; WORD $0xc959 // vmulps %zmm17, %zmm19, %zmm17
	LONG $0x4074c162; WORD $0xcf58 // vaddps %zmm15, %zmm17, %zmm17
	LONG $0x4804a162; WORD $0xc95e // vdivps %zmm17, %zmm15, %zmm17
	LONG $0x487ce162; WORD $0x0c29; BYTE $0x31 // vmovaps %zmm17, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xff33850f; WORD $0xffff // jne .LBB13_2
	BYTE $0x5d // popq %rbp
	// .LBB13_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// sign:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x5d7e // jle .LBB14_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	QUAD $0xcd160d18487df262; WORD $0x0000 // vbroadcastss .LCPI14_0(%rip), %zmm1
	QUAD $0xcc801518487df262; WORD $0x0000 // vbroadcastss .LCPI14_1(%rip), %zmm2
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB14_2:
	LONG $0x487cf162; WORD $0x1c28; BYTE $0x32 // vmovaps (%rdx,%rsi), %zmm3
	LONG $0x4864f162; WORD $0xc8c2; BYTE $0x0c // vcmpneq_oqps %zmm0, %zmm3, %k1
	LONG $0x4864f162; WORD $0xe154 // vandps %zmm1, %zmm3, %zmm4
	LONG $0x495cf162; WORD $0xda56 // vorps %zmm2, %zmm4, %zmm3 {%k1}
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x31 // vmovaps %zmm3, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xd675 // jne .LBB14_2
	BYTE $0x5d // popq %rbp
	// .LBB14_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	BYTE $0x90 // nothing, up to a multiple of 16

	// floor_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x2b7e // jle .LBB15_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB15_2:
	QUAD $0x09320408487df362 // vrndscaleps $9, (%rdx,%rsi), %zmm0
	LONG $0x487cf162; WORD $0x0429; BYTE $0x31 // vmovaps %zmm0, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe875 // jne .LBB15_2
	BYTE $0x5d // popq %rbp
	// .LBB15_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// ceil_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x2b7e // jle .LBB16_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB16_2:
	QUAD $0x0a320408487df362 // vrndscaleps $10, (%rdx,%rsi), %zmm0
	LONG $0x487cf162; WORD $0x0429; BYTE $0x31 // vmovaps %zmm0, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe875 // jne .LBB16_2
	BYTE $0x5d // popq %rbp
	// .LBB16_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// round_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x2b7e // jle .LBB17_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB17_2:
	QUAD $0x08320408487df362 // vrndscaleps $8, (%rdx,%rsi), %zmm0
	LONG $0x487cf162; WORD $0x0429; BYTE $0x31 // vmovaps %zmm0, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe875 // jne .LBB17_2
	BYTE $0x5d // popq %rbp
	// .LBB17_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// finite:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x3d7e // jle .LBB18_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	// .LBB18_2:
	LONG $0x487cf162; WORD $0x0c28; BYTE $0x32 // vmovaps (%rdx,%rsi), %zmm1
	LONG $0x4874f162; WORD $0xc95c // vsubps %zmm1, %zmm1, %zmm1
	LONG $0x4874f162; WORD $0xc0c2; BYTE $0x00 // vcmpeqps %zmm0, %zmm1, %k0
	LONG $0x487ef262; WORD $0xc838 // vpmovm2d %k0, %zmm1
	LONG $0x48fdf162; WORD $0x0c7f; BYTE $0x31 // vmovdqa64 %zmm1, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xd675 // jne .LBB18_2
	BYTE $0x5d // popq %rbp
	// .LBB18_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	BYTE $0x90 // nothing, up to a multiple of 16

	// not_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x3a7e // jle .LBB19_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x487df362; WORD $0xc025; BYTE $0xff // vpternlogd $255, %zmm0, %zmm0, %zmm0
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB19_2:
	LONG $0x487df162; WORD $0x0cef; BYTE $0x32 // vpxord (%rdx,%rsi), %zmm0, %zmm1
	LONG $0x48fdf162; WORD $0x0c7f; BYTE $0x31 // vmovdqa64 %zmm1, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe975 // jne .LBB19_2
	BYTE $0x5d // popq %rbp
	// .LBB19_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00401f0f // nothing, up to a multiple of 16

	// number:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x3a7e // jle .LBB20_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0xcabe0518487df262; WORD $0x0000 // vbroadcastss .LCPI20_0(%rip), %zmm0
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB20_2:
	LONG $0x487cf162; WORD $0x0c54; BYTE $0x32 // vandps (%rdx,%rsi), %zmm0, %zmm1
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x31 // vmovaps %zmm1, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe975 // jne .LBB20_2
	BYTE $0x5d // popq %rbp
	// .LBB20_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00401f0f // nothing, up to a multiple of 16

	// truth:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x317e // jle .LBB21_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	// .LBB21_2:
	QUAD $0x043204c2487cf162 // vcmpneqps (%rdx,%rsi), %zmm0, %k0
	LONG $0x487ef262; WORD $0xc838 // vpmovm2d %k0, %zmm1
	LONG $0x48fdf162; WORD $0x0c7f; BYTE $0x31 // vmovdqa64 %zmm1, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe275 // jne .LBB21_2
	BYTE $0x5d // popq %rbp
	// .LBB21_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16

	// add:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x3c74 // je .LBB22_4
	LONG $0x77af0f48; BYTE $0x30 // imulq 48(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00a28e0f; WORD $0x0000 // jle .LBB22_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB22_3:
	LONG $0x487cf162; WORD $0x0428; BYTE $0x39 // vmovaps (%rcx,%rdi), %zmm0
	LONG $0x487cf162; WORD $0x0458; BYTE $0x3a // vaddps (%rdx,%rdi), %zmm0, %zmm0
	LONG $0x487cf162; WORD $0x0429; BYTE $0x38 // vmovaps %zmm0, (%rax,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xe275 // jne .LBB22_3
	WORD $0x74eb // jmp .LBB22_10
	// .LBB22_4:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0x6f7e // jle .LBB22_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x18eb // jmp .LBB22_6
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB22_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	WORD $0x014c; BYTE $0xd2 // addq %r10, %rdx
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0x4674 // je .LBB22_10
	// .LBB22_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB22_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xcf // movq %rcx, %r15
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB22_8:
	LONG $0x487cd162; WORD $0x0728 // vmovaps (%r15), %zmm0
	LONG $0x487cd162; WORD $0x0458; BYTE $0x24 // vaddps (%r12), %zmm0, %zmm0
	LONG $0x487cf162; WORD $0x0029 // vmovaps %zmm0, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xde75 // jne .LBB22_8
	WORD $0xaceb // jmp .LBB22_9
	// .LBB22_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// sub:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x3c74 // je .LBB23_4
	LONG $0x77af0f48; BYTE $0x30 // imulq 48(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00a28e0f; WORD $0x0000 // jle .LBB23_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB23_3:
	LONG $0x487cf162; WORD $0x0428; BYTE $0x39 // vmovaps (%rcx,%rdi), %zmm0
	LONG $0x487cf162; WORD $0x045c; BYTE $0x3a // vsubps (%rdx,%rdi), %zmm0, %zmm0
	LONG $0x487cf162; WORD $0x0429; BYTE $0x38 // vmovaps %zmm0, (%rax,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xe275 // jne .LBB23_3
	WORD $0x74eb // jmp .LBB23_10
	// .LBB23_4:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0x6f7e // jle .LBB23_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x18eb // jmp .LBB23_6
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB23_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	WORD $0x014c; BYTE $0xd2 // addq %r10, %rdx
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0x4674 // je .LBB23_10
	// .LBB23_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB23_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xcf // movq %rcx, %r15
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB23_8:
	LONG $0x487cd162; WORD $0x0728 // vmovaps (%r15), %zmm0
	LONG $0x487cd162; WORD $0x045c; BYTE $0x24 // vsubps (%r12), %zmm0, %zmm0
	LONG $0x487cf162; WORD $0x0029 // vmovaps %zmm0, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xde75 // jne .LBB23_8
	WORD $0xaceb // jmp .LBB23_9
	// .LBB23_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// mul:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x3c74 // je .LBB24_4
	LONG $0x77af0f48; BYTE $0x30 // imulq 48(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00a28e0f; WORD $0x0000 // jle .LBB24_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB24_3:
	LONG $0x487cf162; WORD $0x0428; BYTE $0x39 // vmovaps (%rcx,%rdi), %zmm0
	LONG $0x487cf162; WORD $0x0459; BYTE $0x3a // vmulps (%rdx,%rdi), %zmm0, %zmm0
	LONG $0x487cf162; WORD $0x0429; BYTE $0x38 // vmovaps %zmm0, (%rax,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xe275 // jne .LBB24_3
	WORD $0x74eb // jmp .LBB24_10
	// .LBB24_4:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0x6f7e // jle .LBB24_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x18eb // jmp .LBB24_6
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB24_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	WORD $0x014c; BYTE $0xd2 // addq %r10, %rdx
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0x4674 // je .LBB24_10
	// .LBB24_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB24_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xcf // movq %rcx, %r15
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB24_8:
	LONG $0x487cd162; WORD $0x0728 // vmovaps (%r15), %zmm0
	LONG $0x487cd162; WORD $0x0459; BYTE $0x24 // vmulps (%r12), %zmm0, %zmm0
	LONG $0x487cf162; WORD $0x0029 // vmovaps %zmm0, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xde75 // jne .LBB24_8
	WORD $0xaceb // jmp .LBB24_9
	// .LBB24_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// div_:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x3c74 // je .LBB25_4
	LONG $0x77af0f48; BYTE $0x30 // imulq 48(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00a28e0f; WORD $0x0000 // jle .LBB25_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB25_3:
	LONG $0x487cf162; WORD $0x0428; BYTE $0x39 // vmovaps (%rcx,%rdi), %zmm0
	LONG $0x487cf162; WORD $0x045e; BYTE $0x3a // vdivps (%rdx,%rdi), %zmm0, %zmm0
	LONG $0x487cf162; WORD $0x0429; BYTE $0x38 // vmovaps %zmm0, (%rax,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xe275 // jne .LBB25_3
	WORD $0x74eb // jmp .LBB25_10
	// .LBB25_4:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0x6f7e // jle .LBB25_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x18eb // jmp .LBB25_6
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB25_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	WORD $0x014c; BYTE $0xd2 // addq %r10, %rdx
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0x4674 // je .LBB25_10
	// .LBB25_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB25_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xcf // movq %rcx, %r15
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB25_8:
	LONG $0x487cd162; WORD $0x0728 // vmovaps (%r15), %zmm0
	LONG $0x487cd162; WORD $0x045e; BYTE $0x24 // vdivps (%r12), %zmm0, %zmm0
	LONG $0x487cf162; WORD $0x0029 // vmovaps %zmm0, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xde75 // jne .LBB25_8
	WORD $0xaceb // jmp .LBB25_9
	// .LBB25_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// max_:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x5374 // je .LBB26_4
	LONG $0x77af0f48; BYTE $0x30 // imulq 48(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00d68e0f; WORD $0x0000 // jle .LBB26_10
	WORD $0xff31 // xorl %edi, %edi
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB26_3:
	LONG $0x487cf162; WORD $0x0c28; BYTE $0x39 // vmovaps (%rcx,%rdi), %zmm1
	LONG $0x487cf162; WORD $0x1428; BYTE $0x3a // vmovaps (%rdx,%rdi), %zmm2
	LONG $0x4874f162; WORD $0xc8c2; BYTE $0x07 // vcmpordps %zmm0, %zmm1, %k1
	LONG $0x496cf162; WORD $0xc9c2; BYTE $0x05 // vcmpnltps %zmm1, %zmm2, %k1 {%k1}
	LONG $0x497cf162; WORD $0xca28 // vmovaps %zmm2, %zmm1 {%k1}
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x38 // vmovaps %zmm1, (%rax,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xce75 // jne .LBB26_3
	LONG $0x000091e9; BYTE $0x00 // jmp .LBB26_10
	// .LBB26_4:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00888e0f; WORD $0x0000 // jle .LBB26_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x19eb // jmp .LBB26_6
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB26_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	WORD $0x014c; BYTE $0xd2 // addq %r10, %rdx
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0x5a74 // je .LBB26_10
	// .LBB26_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB26_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xcf // movq %rcx, %r15
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB26_8:
	LONG $0x487cd162; WORD $0x0f28 // vmovaps (%r15), %zmm1
	LONG $0x487cd162; WORD $0x1428; BYTE $0x24 // vmovaps (%r12), %zmm2
	LONG $0x4874f162; WORD $0xc8c2; BYTE $0x07 // vcmpordps %zmm0, %zmm1, %k1
	LONG $0x496cf162; WORD $0xc9c2; BYTE $0x05 // vcmpnltps %zmm1, %zmm2, %k1 {%k1}
	LONG $0x497cf162; WORD $0xca28 // vmovaps %zmm2, %zmm1 {%k1}
	LONG $0x487cf162; WORD $0x0829 // vmovaps %zmm1, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xca75 // jne .LBB26_8
	WORD $0x98eb // jmp .LBB26_9
	// .LBB26_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16

	// min_:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x5374 // je .LBB27_4
	LONG $0x77af0f48; BYTE $0x30 // imulq 48(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00d68e0f; WORD $0x0000 // jle .LBB27_10
	WORD $0xff31 // xorl %edi, %edi
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB27_3:
	LONG $0x487cf162; WORD $0x0c28; BYTE $0x39 // vmovaps (%rcx,%rdi), %zmm1
	LONG $0x487cf162; WORD $0x1428; BYTE $0x3a // vmovaps (%rdx,%rdi), %zmm2
	LONG $0x4874f162; WORD $0xc8c2; BYTE $0x07 // vcmpordps %zmm0, %zmm1, %k1
	LONG $0x4974f162; WORD $0xcac2; BYTE $0x05 // vcmpnltps %zmm2, %zmm1, %k1 {%k1}
	LONG $0x497cf162; WORD $0xca28 // vmovaps %zmm2, %zmm1 {%k1}
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x38 // vmovaps %zmm1, (%rax,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xce75 // jne .LBB27_3
	LONG $0x000091e9; BYTE $0x00 // jmp .LBB27_10
	// .LBB27_4:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00888e0f; WORD $0x0000 // jle .LBB27_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x19eb // jmp .LBB27_6
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB27_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	WORD $0x014c; BYTE $0xd2 // addq %r10, %rdx
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0x5a74 // je .LBB27_10
	// .LBB27_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB27_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xcf // movq %rcx, %r15
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB27_8:
	LONG $0x487cd162; WORD $0x0f28 // vmovaps (%r15), %zmm1
	LONG $0x487cd162; WORD $0x1428; BYTE $0x24 // vmovaps (%r12), %zmm2
	LONG $0x4874f162; WORD $0xc8c2; BYTE $0x07 // vcmpordps %zmm0, %zmm1, %k1
	LONG $0x4974f162; WORD $0xcac2; BYTE $0x05 // vcmpnltps %zmm2, %zmm1, %k1 {%k1}
	LONG $0x497cf162; WORD $0xca28 // vmovaps %zmm2, %zmm1 {%k1}
	LONG $0x487cf162; WORD $0x0829 // vmovaps %zmm1, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xca75 // jne .LBB27_8
	WORD $0x98eb // jmp .LBB27_9
	// .LBB27_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16

	// equal:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x4374 // je .LBB28_4
	LONG $0x77af0f48; BYTE $0x30 // imulq 48(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00a98e0f; WORD $0x0000 // jle .LBB28_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB28_3:
	LONG $0x487cf162; WORD $0x0428; BYTE $0x39 // vmovaps (%rcx,%rdi), %zmm0
	QUAD $0x003a04c2487cf162 // vcmpeqps (%rdx,%rdi), %zmm0, %k0
	LONG $0x487ef262; WORD $0xc038 // vpmovm2d %k0, %zmm0
	LONG $0x48fdf162; WORD $0x047f; BYTE $0x38 // vmovdqa64 %zmm0, (%rax,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xdb75 // jne .LBB28_3
	WORD $0x74eb // jmp .LBB28_10
	// .LBB28_4:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0x6f7e // jle .LBB28_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x11eb // jmp .LBB28_6
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB28_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	WORD $0x014c; BYTE $0xd2 // addq %r10, %rdx
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0x4d74 // je .LBB28_10
	// .LBB28_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB28_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xcf // movq %rcx, %r15
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB28_8:
	LONG $0x487cd162; WORD $0x0728 // vmovaps (%r15), %zmm0
	QUAD $0x002404c2487cd162 // vcmpeqps (%r12), %zmm0, %k0
	LONG $0x487ef262; WORD $0xc038 // vpmovm2d %k0, %zmm0
	LONG $0x48fdf162; WORD $0x007f // vmovdqa64 %zmm0, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xd775 // jne .LBB28_8
	WORD $0xa5eb // jmp .LBB28_9
	// .LBB28_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// unequal:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x4374 // je .LBB29_4
	LONG $0x77af0f48; BYTE $0x30 // imulq 48(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00a98e0f; WORD $0x0000 // jle .LBB29_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB29_3:
	LONG $0x487cf162; WORD $0x0428; BYTE $0x39 // vmovaps (%rcx,%rdi), %zmm0
	QUAD $0x043a04c2487cf162 // vcmpneqps (%rdx,%rdi), %zmm0, %k0
	LONG $0x487ef262; WORD $0xc038 // vpmovm2d %k0, %zmm0
	LONG $0x48fdf162; WORD $0x047f; BYTE $0x38 // vmovdqa64 %zmm0, (%rax,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xdb75 // jne .LBB29_3
	WORD $0x74eb // jmp .LBB29_10
	// .LBB29_4:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0x6f7e // jle .LBB29_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x11eb // jmp .LBB29_6
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB29_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	WORD $0x014c; BYTE $0xd2 // addq %r10, %rdx
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0x4d74 // je .LBB29_10
	// .LBB29_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB29_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xcf // movq %rcx, %r15
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB29_8:
	LONG $0x487cd162; WORD $0x0728 // vmovaps (%r15), %zmm0
	QUAD $0x042404c2487cd162 // vcmpneqps (%r12), %zmm0, %k0
	LONG $0x487ef262; WORD $0xc038 // vpmovm2d %k0, %zmm0
	LONG $0x48fdf162; WORD $0x007f // vmovdqa64 %zmm0, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xd775 // jne .LBB29_8
	WORD $0xa5eb // jmp .LBB29_9
	// .LBB29_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// greater:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x4374 // je .LBB30_4
	LONG $0x77af0f48; BYTE $0x30 // imulq 48(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00a98e0f; WORD $0x0000 // jle .LBB30_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB30_3:
	LONG $0x487cf162; WORD $0x0428; BYTE $0x3a // vmovaps (%rdx,%rdi), %zmm0
	QUAD $0x013904c2487cf162 // vcmpltps (%rcx,%rdi), %zmm0, %k0
	LONG $0x487ef262; WORD $0xc038 // vpmovm2d %k0, %zmm0
	LONG $0x48fdf162; WORD $0x047f; BYTE $0x38 // vmovdqa64 %zmm0, (%rax,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xdb75 // jne .LBB30_3
	WORD $0x74eb // jmp .LBB30_10
	// .LBB30_4:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0x6f7e // jle .LBB30_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x11eb // jmp .LBB30_6
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB30_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	WORD $0x014c; BYTE $0xd2 // addq %r10, %rdx
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0x4d74 // je .LBB30_10
	// .LBB30_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB30_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xcf // movq %rcx, %r15
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB30_8:
	LONG $0x487cd162; WORD $0x0428; BYTE $0x24 // vmovaps (%r12), %zmm0
	LONG $0x487cd162; WORD $0x07c2; BYTE $0x01 // vcmpltps (%r15), %zmm0, %k0
	LONG $0x487ef262; WORD $0xc038 // vpmovm2d %k0, %zmm0
	LONG $0x48fdf162; WORD $0x007f // vmovdqa64 %zmm0, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xd775 // jne .LBB30_8
	WORD $0xa5eb // jmp .LBB30_9
	// .LBB30_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// greater_equal:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x4374 // je .LBB31_4
	LONG $0x77af0f48; BYTE $0x30 // imulq 48(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00a98e0f; WORD $0x0000 // jle .LBB31_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB31_3:
	LONG $0x487cf162; WORD $0x0428; BYTE $0x3a // vmovaps (%rdx,%rdi), %zmm0
	QUAD $0x023904c2487cf162 // vcmpleps (%rcx,%rdi), %zmm0, %k0
	LONG $0x487ef262; WORD $0xc038 // vpmovm2d %k0, %zmm0
	LONG $0x48fdf162; WORD $0x047f; BYTE $0x38 // vmovdqa64 %zmm0, (%rax,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xdb75 // jne .LBB31_3
	WORD $0x74eb // jmp .LBB31_10
	// .LBB31_4:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0x6f7e // jle .LBB31_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x11eb // jmp .LBB31_6
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB31_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	WORD $0x014c; BYTE $0xd2 // addq %r10, %rdx
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0x4d74 // je .LBB31_10
	// .LBB31_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB31_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xcf // movq %rcx, %r15
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB31_8:
	LONG $0x487cd162; WORD $0x0428; BYTE $0x24 // vmovaps (%r12), %zmm0
	LONG $0x487cd162; WORD $0x07c2; BYTE $0x02 // vcmpleps (%r15), %zmm0, %k0
	LONG $0x487ef262; WORD $0xc038 // vpmovm2d %k0, %zmm0
	LONG $0x48fdf162; WORD $0x007f // vmovdqa64 %zmm0, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xd775 // jne .LBB31_8
	WORD $0xa5eb // jmp .LBB31_9
	// .LBB31_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// and_:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x3c74 // je .LBB32_4
	LONG $0x77af0f48; BYTE $0x30 // imulq 48(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00a28e0f; WORD $0x0000 // jle .LBB32_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB32_3:
	LONG $0x487cf162; WORD $0x0428; BYTE $0x3a // vmovaps (%rdx,%rdi), %zmm0
	LONG $0x487cf162; WORD $0x0454; BYTE $0x39 // vandps (%rcx,%rdi), %zmm0, %zmm0
	LONG $0x487cf162; WORD $0x0429; BYTE $0x38 // vmovaps %zmm0, (%rax,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xe275 // jne .LBB32_3
	WORD $0x74eb // jmp .LBB32_10
	// .LBB32_4:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0x6f7e // jle .LBB32_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x18eb // jmp .LBB32_6
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB32_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	WORD $0x014c; BYTE $0xd2 // addq %r10, %rdx
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0x4674 // je .LBB32_10
	// .LBB32_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB32_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xcf // movq %rcx, %r15
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB32_8:
	LONG $0x487cd162; WORD $0x0428; BYTE $0x24 // vmovaps (%r12), %zmm0
	LONG $0x487cd162; WORD $0x0754 // vandps (%r15), %zmm0, %zmm0
	LONG $0x487cf162; WORD $0x0029 // vmovaps %zmm0, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xde75 // jne .LBB32_8
	WORD $0xaceb // jmp .LBB32_9
	// .LBB32_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// or_:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x3c74 // je .LBB33_4
	LONG $0x77af0f48; BYTE $0x30 // imulq 48(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00a28e0f; WORD $0x0000 // jle .LBB33_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB33_3:
	LONG $0x487cf162; WORD $0x0428; BYTE $0x3a // vmovaps (%rdx,%rdi), %zmm0
	LONG $0x487cf162; WORD $0x0456; BYTE $0x39 // vorps (%rcx,%rdi), %zmm0, %zmm0
	LONG $0x487cf162; WORD $0x0429; BYTE $0x38 // vmovaps %zmm0, (%rax,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xe275 // jne .LBB33_3
	WORD $0x74eb // jmp .LBB33_10
	// .LBB33_4:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0x6f7e // jle .LBB33_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x18eb // jmp .LBB33_6
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB33_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	WORD $0x014c; BYTE $0xd2 // addq %r10, %rdx
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0x4674 // je .LBB33_10
	// .LBB33_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB33_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xcf // movq %rcx, %r15
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB33_8:
	LONG $0x487cd162; WORD $0x0428; BYTE $0x24 // vmovaps (%r12), %zmm0
	LONG $0x487cd162; WORD $0x0756 // vorps (%r15), %zmm0, %zmm0
	LONG $0x487cf162; WORD $0x0029 // vmovaps %zmm0, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xde75 // jne .LBB33_8
	WORD $0xaceb // jmp .LBB33_9
	// .LBB33_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// xor_:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x3c74 // je .LBB34_4
	LONG $0x77af0f48; BYTE $0x30 // imulq 48(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00a28e0f; WORD $0x0000 // jle .LBB34_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB34_3:
	LONG $0x487cf162; WORD $0x0428; BYTE $0x3a // vmovaps (%rdx,%rdi), %zmm0
	LONG $0x487cf162; WORD $0x0457; BYTE $0x39 // vxorps (%rcx,%rdi), %zmm0, %zmm0
	LONG $0x487cf162; WORD $0x0429; BYTE $0x38 // vmovaps %zmm0, (%rax,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xe275 // jne .LBB34_3
	WORD $0x74eb // jmp .LBB34_10
	// .LBB34_4:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0x6f7e // jle .LBB34_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x18eb // jmp .LBB34_6
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB34_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	WORD $0x014c; BYTE $0xd2 // addq %r10, %rdx
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0x4674 // je .LBB34_10
	// .LBB34_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB34_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xcf // movq %rcx, %r15
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB34_8:
	LONG $0x487cd162; WORD $0x0428; BYTE $0x24 // vmovaps (%r12), %zmm0
	LONG $0x487cd162; WORD $0x0757 // vxorps (%r15), %zmm0, %zmm0
	LONG $0x487cf162; WORD $0x0029 // vmovaps %zmm0, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xde75 // jne .LBB34_8
	WORD $0xaceb // jmp .LBB34_9
	// .LBB34_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// where:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x20ec8348 // subq $32, %rsp
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x10578b4c // movq 16(%rdi), %r10
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	LONG $0x205f8b48 // movq 32(%rdi), %rbx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28478b4c // movq 40(%rdi), %r8
	WORD $0x3f74 // je .LBB35_4
	LONG $0x47af0f4c; BYTE $0x30 // imulq 48(%rdi), %r8
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x00d38e0f; WORD $0x0000 // jle .LBB35_10
	WORD $0xc931 // xorl %ecx, %ecx
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB35_3:
	LONG $0x48fdd162; WORD $0x046f; BYTE $0x0a // vmovdqa64 (%r10,%rcx), %zmm0
	LONG $0x48fdd162; WORD $0x0c6f; BYTE $0x0b // vmovdqa64 (%r11,%rcx), %zmm1
	QUAD $0xe20b0c25487df362 // vpternlogd $226, (%rbx,%rcx), %zmm0, %zmm1
	LONG $0x48fdf162; WORD $0x0c7f; BYTE $0x08 // vmovdqa64 %zmm1, (%rax,%rcx)
	LONG $0x40c18348 // addq $64, %rcx
	WORD $0xff49; BYTE $0xc8 // decq %r8
	WORD $0xda75 // jne .LBB35_3
	LONG $0x0000a2e9; BYTE $0x00 // jmp .LBB35_10
	// .LBB35_4:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x00998e0f; WORD $0x0000 // jle .LBB35_10
	LONG $0x304f8b4c // movq 48(%rdi), %r9
	LONG $0x384f6348 // movslq 56(%rdi), %rcx
	LONG $0xc04d8948 // movq %rcx, -64(%rbp)
	LONG $0x404f6348 // movslq 64(%rdi), %rcx
	LONG $0xc84d8948 // movq %rcx, -56(%rbp)
	LONG $0x484f6348 // movslq 72(%rdi), %rcx
	LONG $0xd04d8948 // movq %rcx, -48(%rbp)
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0xb84d894c // movq %r9, -72(%rbp)
	WORD $0x1feb // jmp .LBB35_6
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB35_9:
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0xc055034c // addq -64(%rbp), %r10
	LONG $0xc85d034c // addq -56(%rbp), %r11
	LONG $0xd05d0348 // addq -48(%rbp), %rbx
	WORD $0x394d; BYTE $0xc6 // cmpq %r8, %r14
	LONG $0xb84d8b4c // movq -72(%rbp), %r9
	WORD $0x5574 // je .LBB35_10
	// .LBB35_6:
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0xe37e // jle .LBB35_9
	LONG $0x3c7f634c // movslq 60(%rdi), %r15
	LONG $0x4467634c // movslq 68(%rdi), %r12
	LONG $0x4c6f634c // movslq 76(%rdi), %r13
	WORD $0x894c; BYTE $0xd1 // movq %r10, %rcx
	WORD $0x894c; BYTE $0xda // movq %r11, %rdx
	WORD $0x8948; BYTE $0xde // movq %rbx, %rsi
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB35_8:
	LONG $0x48fdf162; WORD $0x016f // vmovdqa64 (%rcx), %zmm0
	LONG $0x48fdf162; WORD $0x0a6f // vmovdqa64 (%rdx), %zmm1
	LONG $0x487df362; WORD $0x0e25; BYTE $0xe2 // vpternlogd $226, (%rsi), %zmm0, %zmm1
	LONG $0x48fdf162; WORD $0x087f // vmovdqa64 %zmm1, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014c; BYTE $0xee // addq %r13, %rsi
	WORD $0x014c; BYTE $0xe2 // addq %r12, %rdx
	WORD $0x014c; BYTE $0xf9 // addq %r15, %rcx
	WORD $0xff49; BYTE $0xc9 // decq %r9
	WORD $0xd575 // jne .LBB35_8
	WORD $0x93eb // jmp .LBB35_9
	// .LBB35_10:
	LONG $0x20c48348 // addq $32, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	BYTE $0x90 // nothing, up to a multiple of 16

	// muladd:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x20ec8348 // subq $32, %rsp
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x10578b4c // movq 16(%rdi), %r10
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	LONG $0x205f8b48 // movq 32(%rdi), %rbx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28478b4c // movq 40(%rdi), %r8
	WORD $0x3e74 // je .LBB36_4
	LONG $0x47af0f4c; BYTE $0x30 // imulq 48(%rdi), %r8
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x00d28e0f; WORD $0x0000 // jle .LBB36_10
	WORD $0xc931 // xorl %ecx, %ecx
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB36_3:
	LONG $0x487cd162; WORD $0x0428; BYTE $0x0a // vmovaps (%r10,%rcx), %zmm0
	LONG $0x487cd162; WORD $0x0c28; BYTE $0x0b // vmovaps (%r11,%rcx), %zmm1
	LONG $0x487df262; WORD $0x0ca8; BYTE $0x0b // vfmadd213ps (%rbx,%rcx), %zmm0, %zmm1
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x08 // vmovaps %zmm1, (%rax,%rcx)
	LONG $0x40c18348 // addq $64, %rcx
	WORD $0xff49; BYTE $0xc8 // decq %r8
	WORD $0xdb75 // jne .LBB36_3
	LONG $0x0000a2e9; BYTE $0x00 // jmp .LBB36_10
	// .LBB36_4:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x00998e0f; WORD $0x0000 // jle .LBB36_10
	LONG $0x304f8b4c // movq 48(%rdi), %r9
	LONG $0x384f6348 // movslq 56(%rdi), %rcx
	LONG $0xc04d8948 // movq %rcx, -64(%rbp)
	LONG $0x404f6348 // movslq 64(%rdi), %rcx
	LONG $0xc84d8948 // movq %rcx, -56(%rbp)
	LONG $0x484f6348 // movslq 72(%rdi), %rcx
	LONG $0xd04d8948 // movq %rcx, -48(%rbp)
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0xb84d894c // movq %r9, -72(%rbp)
	WORD $0x20eb // jmp .LBB36_6
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB36_9:
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0xc055034c // addq -64(%rbp), %r10
	LONG $0xc85d034c // addq -56(%rbp), %r11
	LONG $0xd05d0348 // addq -48(%rbp), %rbx
	WORD $0x394d; BYTE $0xc6 // cmpq %r8, %r14
	LONG $0xb84d8b4c // movq -72(%rbp), %r9
	WORD $0x5474 // je .LBB36_10
	// .LBB36_6:
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0xe37e // jle .LBB36_9
	LONG $0x3c7f634c // movslq 60(%rdi), %r15
	LONG $0x4467634c // movslq 68(%rdi), %r12
	LONG $0x4c6f634c // movslq 76(%rdi), %r13
	WORD $0x894c; BYTE $0xd1 // movq %r10, %rcx
	WORD $0x894c; BYTE $0xda // movq %r11, %rdx
	WORD $0x8948; BYTE $0xde // movq %rbx, %rsi
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB36_8:
	LONG $0x487cf162; WORD $0x0128 // vmovaps (%rcx), %zmm0
	LONG $0x487cf162; WORD $0x0a28 // vmovaps (%rdx), %zmm1
	LONG $0x487df262; WORD $0x0ea8 // vfmadd213ps (%rsi), %zmm0, %zmm1
	LONG $0x487cf162; WORD $0x0829 // vmovaps %zmm1, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014c; BYTE $0xee // addq %r13, %rsi
	WORD $0x014c; BYTE $0xe2 // addq %r12, %rdx
	WORD $0x014c; BYTE $0xf9 // addq %r15, %rcx
	WORD $0xff49; BYTE $0xc9 // decq %r9
	WORD $0xd675 // jne .LBB36_8
	WORD $0x94eb // jmp .LBB36_9
	// .LBB36_10:
	LONG $0x20c48348 // addq $32, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x9066 // nothing, up to a multiple of 16

	// mulsub:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x20ec8348 // subq $32, %rsp
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x10578b4c // movq 16(%rdi), %r10
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	LONG $0x205f8b48 // movq 32(%rdi), %rbx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28478b4c // movq 40(%rdi), %r8
	WORD $0x3e74 // je .LBB37_4
	LONG $0x47af0f4c; BYTE $0x30 // imulq 48(%rdi), %r8
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x00d28e0f; WORD $0x0000 // jle .LBB37_10
	WORD $0xc931 // xorl %ecx, %ecx
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB37_3:
	LONG $0x487cd162; WORD $0x0428; BYTE $0x0a // vmovaps (%r10,%rcx), %zmm0
	LONG $0x487cd162; WORD $0x0c28; BYTE $0x0b // vmovaps (%r11,%rcx), %zmm1
	LONG $0x487df262; WORD $0x0cac; BYTE $0x0b // vfnmadd213ps (%rbx,%rcx), %zmm0, %zmm1
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x08 // vmovaps %zmm1, (%rax,%rcx)
	LONG $0x40c18348 // addq $64, %rcx
	WORD $0xff49; BYTE $0xc8 // decq %r8
	WORD $0xdb75 // jne .LBB37_3
	LONG $0x0000a2e9; BYTE $0x00 // jmp .LBB37_10
	// .LBB37_4:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x00998e0f; WORD $0x0000 // jle .LBB37_10
	LONG $0x304f8b4c // movq 48(%rdi), %r9
	LONG $0x384f6348 // movslq 56(%rdi), %rcx
	LONG $0xc04d8948 // movq %rcx, -64(%rbp)
	LONG $0x404f6348 // movslq 64(%rdi), %rcx
	LONG $0xc84d8948 // movq %rcx, -56(%rbp)
	LONG $0x484f6348 // movslq 72(%rdi), %rcx
	LONG $0xd04d8948 // movq %rcx, -48(%rbp)
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0xb84d894c // movq %r9, -72(%rbp)
	WORD $0x20eb // jmp .LBB37_6
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB37_9:
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0xc055034c // addq -64(%rbp), %r10
	LONG $0xc85d034c // addq -56(%rbp), %r11
	LONG $0xd05d0348 // addq -48(%rbp), %rbx
	WORD $0x394d; BYTE $0xc6 // cmpq %r8, %r14
	LONG $0xb84d8b4c // movq -72(%rbp), %r9
	WORD $0x5474 // je .LBB37_10
	// .LBB37_6:
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0xe37e // jle .LBB37_9
	LONG $0x3c7f634c // movslq 60(%rdi), %r15
	LONG $0x4467634c // movslq 68(%rdi), %r12
	LONG $0x4c6f634c // movslq 76(%rdi), %r13
	WORD $0x894c; BYTE $0xd1 // movq %r10, %rcx
	WORD $0x894c; BYTE $0xda // movq %r11, %rdx
	WORD $0x8948; BYTE $0xde // movq %rbx, %rsi
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB37_8:
	LONG $0x487cf162; WORD $0x0128 // vmovaps (%rcx), %zmm0
	LONG $0x487cf162; WORD $0x0a28 // vmovaps (%rdx), %zmm1
	LONG $0x487df262; WORD $0x0eac // vfnmadd213ps (%rsi), %zmm0, %zmm1
	LONG $0x487cf162; WORD $0x0829 // vmovaps %zmm1, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x014c; BYTE $0xee // addq %r13, %rsi
	WORD $0x014c; BYTE $0xe2 // addq %r12, %rdx
	WORD $0x014c; BYTE $0xf9 // addq %r15, %rcx
	WORD $0xff49; BYTE $0xc9 // decq %r9
	WORD $0xd675 // jne .LBB37_8
	WORD $0x94eb // jmp .LBB37_9
	// .LBB37_10:
	LONG $0x20c48348 // addq $32, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x9066 // nothing, up to a multiple of 16

	// silu:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x30 // imulq 48(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x02478e0f; WORD $0x0000 // jle .LBB38_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	LONG $0xff788d48 // leaq -1(%rax), %rdi
	QUAD $0xbac00518487df262; WORD $0x0000 // vbroadcastss .LCPI38_0(%rip), %zmm0
	LONG $0x487cf162; WORD $0x225d // vminps (%rdx), %zmm0, %zmm4
	QUAD $0xba680d18487df262; WORD $0x0000 // vbroadcastss .LCPI38_1(%rip), %zmm1
	QUAD $0xbb121518487df262; WORD $0x0000 // vbroadcastss .LCPI38_2(%rip), %zmm2
	QUAD $0xbabc1d18487df262; WORD $0x0000 // vbroadcastss .LCPI38_3(%rip), %zmm3
	LONG $0x4874f162; WORD $0xe45f // vmaxps %zmm4, %zmm1, %zmm4
	LONG $0x487cf162; WORD $0xfb28 // vmovaps %zmm3, %zmm7
	LONG $0x485df262; WORD $0xfaa8 // vfmadd213ps %zmm2, %zmm4, %zmm7
	LONG $0x486c7162; WORD $0xc75c // vsubps %zmm7, %zmm2, %zmm8
	LONG $0x48657262; WORD $0xc4b8 // vfmadd231ps %zmm4, %zmm3, %zmm8
	LONG $0x483c5162; WORD $0xc859 // vmulps %zmm8, %zmm8, %zmm9
	QUAD $0xba1e2518487df262; WORD $0x0000 // vbroadcastss .LCPI38_4(%rip), %zmm4
	QUAD $0xbafc2d18487df262; WORD $0x0000 // vbroadcastss .LCPI38_5(%rip), %zmm5
	QUAD $0xbad63518487df262; WORD $0x0000 // vbroadcastss .LCPI38_6(%rip), %zmm6
	LONG $0x48347162; WORD $0xd458 // vaddps %zmm4, %zmm9, %zmm10
	LONG $0x484d7262; WORD $0xcda8 // vfmadd213ps %zmm5, %zmm6, %zmm9
	LONG $0x487c5162; WORD $0xda28 // vmovaps %zmm10, %zmm11
	LONG $0x483d5262; WORD $0xd9ac // vfnmadd213ps %zmm9, %zmm8, %zmm11
	LONG $0x4845f162; WORD $0xf772; BYTE $0x17 // vpslld $23, %zmm7, %zmm7
	LONG $0x482d5262; WORD $0xc8b8 // vfmadd231ps %zmm8, %zmm10, %zmm9
	LONG $0x4845d162; WORD $0xf9fe // vpaddd %zmm9, %zmm7, %zmm7
	LONG $0x4824f162; WORD $0xff58 // vaddps %zmm7, %zmm11, %zmm7
	LONG $0x48247162; WORD $0xcf5e // vdivps %zmm7, %zmm11, %zmm9
	LONG $0x02ff8348 // cmpq $2, %rdi
	LONG $0x0002b841; WORD $0x0000 // movl $2, %r8d
	LONG $0xc7420f4c // cmovbq %rdi, %r8
	LONG $0x06e0c141 // shll $6, %r8d
	LONG $0x487cb162; WORD $0x3c5d; BYTE $0x02 // vminps (%rdx,%r8), %zmm0, %zmm7
	LONG $0x48747162; WORD $0xd75f // vmaxps %zmm7, %zmm1, %zmm10
	LONG $0x487cf162; WORD $0xfb28 // vmovaps %zmm3, %zmm7
	LONG $0x482df262; WORD $0xfaa8 // vfmadd213ps %zmm2, %zmm10, %zmm7
	LONG $0x486c7162; WORD $0xc75c // vsubps %zmm7, %zmm2, %zmm8
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	LONG $0xc0950f41 // setne %r8b
	LONG $0x06e0c141 // shll $6, %r8d
	LONG $0x487c3162; WORD $0x1c5d; BYTE $0x02 // vminps (%rdx,%r8), %zmm0, %zmm11
	LONG $0x48655262; WORD $0xc2b8 // vfmadd231ps %zmm10, %zmm3, %zmm8
	LONG $0x48745162; WORD $0xd35f // vmaxps %zmm11, %zmm1, %zmm10
	LONG $0x487c7162; WORD $0xe328 // vmovaps %zmm3, %zmm12
	LONG $0x482d7262; WORD $0xe2a8 // vfmadd213ps %zmm2, %zmm10, %zmm12
	LONG $0x486c5162; WORD $0xec5c // vsubps %zmm12, %zmm2, %zmm13
	LONG $0x48655262; WORD $0xeab8 // vfmadd231ps %zmm10, %zmm3, %zmm13
	LONG $0x48145162; WORD $0xd559 // vmulps %zmm13, %zmm13, %zmm10
	LONG $0x482c7162; WORD $0xf458 // vaddps %zmm4, %zmm10, %zmm14
	LONG $0x484d7262; WORD $0xd5a8 // vfmadd213ps %zmm5, %zmm6, %zmm10
	LONG $0x487c5162; WORD $0xde28 // vmovaps %zmm14, %zmm11
	LONG $0x48155262; WORD $0xdaac // vfnmadd213ps %zmm10, %zmm13, %zmm11
	LONG $0x481dd162; WORD $0xf472; BYTE $0x17 // vpslld $23, %zmm12, %zmm12
	LONG $0x480d5262; WORD $0xd5b8 // vfmadd231ps %zmm13, %zmm14, %zmm10
	LONG $0x481d5162; WORD $0xd2fe // vpaddd %zmm10, %zmm12, %zmm10
	LONG $0x48245162; WORD $0xe258 // vaddps %zmm10, %zmm11, %zmm12
	WORD $0xf748; BYTE $0xd8 // negq %rax
	LONG $0x0003b841; WORD $0x0000 // movl $3, %r8d
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	QUAD $0xb8d01518487d7262; WORD $0x0000 // vbroadcastss .LCPI38_7(%rip), %zmm10
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB38_2:
	LONG $0x487c3162; WORD $0x2c28; BYTE $0x0a // vmovaps (%rdx,%r9), %zmm13
	LONG $0x4814f162; WORD $0xc9c2; BYTE $0x05 // vcmpnltps %zmm1, %zmm13, %k1
	LONG $0xc97c5162; WORD $0xc928 // vmovaps %zmm9, %zmm9 {%k1} {z}
	LONG $0x48245162; WORD $0xf45e // vdivps %zmm12, %zmm11, %zmm14
	WORD $0x3949; BYTE $0xf8 // cmpq %rdi, %r8
	WORD $0x8949; BYTE $0xfa // movq %rdi, %r10
	LONG $0xd04c0f4d // cmovlq %r8, %r10
	LONG $0x48145162; WORD $0xe959 // vmulps %zmm9, %zmm13, %zmm13
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x483c5162; WORD $0xd859 // vmulps %zmm8, %zmm8, %zmm11
	LONG $0x487c7162; WORD $0xe628 // vmovaps %zmm6, %zmm12
	LONG $0x48257262; WORD $0xe5a8 // vfmadd213ps %zmm5, %zmm11, %zmm12
	LONG $0x48247162; WORD $0xfc58 // vaddps %zmm4, %zmm11, %zmm15
	LONG $0x487c5162; WORD $0xdf28 // vmovaps %zmm15, %zmm11
	LONG $0x483d5262; WORD $0xdcac // vfnmadd213ps %zmm12, %zmm8, %zmm11
	LONG $0x483d5262; WORD $0xe7b8 // vfmadd231ps %zmm15, %zmm8, %zmm12
	LONG $0x4845f162; WORD $0xf772; BYTE $0x17 // vpslld $23, %zmm7, %zmm7
	LONG $0x4845d162; WORD $0xfcfe // vpaddd %zmm12, %zmm7, %zmm7
	LONG $0x48247162; WORD $0xe758 // vaddps %zmm7, %zmm11, %zmm12
	LONG $0x487cb162; WORD $0x3c5d; BYTE $0x12 // vminps (%rdx,%r10), %zmm0, %zmm7
	LONG $0x48747162; WORD $0xff5f // vmaxps %zmm7, %zmm1, %zmm15
	LONG $0x487cf162; WORD $0xfb28 // vmovaps %zmm3, %zmm7
	LONG $0x4805f262; WORD $0xfaa8 // vfmadd213ps %zmm2, %zmm15, %zmm7
	LONG $0x486c7162; WORD $0xc75c // vsubps %zmm7, %zmm2, %zmm8
	LONG $0x48655262; WORD $0xc7b8 // vfmadd231ps %zmm15, %zmm3, %zmm8
	LONG $0x487c3162; WORD $0x2c29; BYTE $0x09 // vmovaps %zmm13, (%rcx,%r9)
	LONG $0x482c5162; WORD $0xf95c // vsubps %zmm9, %zmm10, %zmm15
	LONG $0x48155262; WORD $0xf9a8 // vfmadd213ps %zmm9, %zmm13, %zmm15
	LONG $0x487c3162; WORD $0x3c29; BYTE $0x0e // vmovaps %zmm15, (%rsi,%r9)
	LONG $0x00148d4e // leaq (%rax,%r8), %r10
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x40c18349 // addq $64, %r9
	LONG $0x487c5162; WORD $0xce28 // vmovaps %zmm14, %zmm9
	LONG $0x03fa8349 // cmpq $3, %r10
	LONG $0xff38850f; WORD $0xffff // jne .LBB38_2
	BYTE $0x5d // popq %rbp
	// .LBB38_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// tanh_slope:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x01798e0f; WORD $0x0000 // jle .LBB39_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0xb8c60518487df262; WORD $0x0000 // vbroadcastss .LCPI39_0(%rip), %zmm0
	QUAD $0xb7c40d18487df262; WORD $0x0000 // vbroadcastss .LCPI39_1(%rip), %zmm1
	QUAD $0xb7e21518487df262; WORD $0x0000 // vbroadcastss .LCPI39_2(%rip), %zmm2
	QUAD $0xb7ec1d18487df262; WORD $0x0000 // vbroadcastss .LCPI39_3(%rip), %zmm3
	QUAD $0xb87e2518487df262; WORD $0x0000 // vbroadcastss .LCPI39_4(%rip), %zmm4
	QUAD $0xb8b82d18487df262; WORD $0x0000 // vbroadcastss .LCPI39_5(%rip), %zmm5
	QUAD $0xb7ae3518487df262; WORD $0x0000 // vbroadcastss .LCPI39_6(%rip), %zmm6
	QUAD $0xb86c3d18487df262; WORD $0x0000 // vbroadcastss .LCPI39_7(%rip), %zmm7
	QUAD $0xb8060518487d7262; WORD $0x0000 // vbroadcastss .LCPI39_8(%rip), %zmm8
	QUAD $0xb8100d18487d7262; WORD $0x0000 // vbroadcastss .LCPI39_9(%rip), %zmm9
	QUAD $0xb78e1518487d7262; WORD $0x0000 // vbroadcastss .LCPI39_10(%rip), %zmm10
	QUAD $0xb7f81d18487d7262; WORD $0x0000 // vbroadcastss .LCPI39_11(%rip), %zmm11
	QUAD $0xb7a62518487d7262; WORD $0x0000 // vbroadcastss .LCPI39_12(%rip), %zmm12
	QUAD $0xb7442d58487d7262; WORD $0x0000 // vpbroadcastd .LCPI39_13(%rip), %zmm13
	QUAD $0xb76e3518487d7262; WORD $0x0000 // vbroadcastss .LCPI39_14(%rip), %zmm14
	QUAD $0xb7983d18487d7262; WORD $0x0000 // vbroadcastss .LCPI39_15(%rip), %zmm15
	QUAD $0xb7b20558487de262; WORD $0x0000 // vpbroadcastd .LCPI39_16(%rip), %zmm16
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB39_2:
	LONG $0x487ce162; WORD $0x0c28; BYTE $0x3a // vmovaps (%rdx,%rdi), %zmm17
	LONG $0x4074e162; WORD $0xd054 // vandps %zmm0, %zmm17, %zmm18
	LONG $0x406ce162; WORD $0xd159 // vmulps %zmm1, %zmm18, %zmm18
	LONG $0x486ca162; WORD $0xd25f // vmaxps %zmm18, %zmm2, %zmm18
	LONG $0x487ce162; WORD $0xdb28 // vmovaps %zmm3, %zmm19
	LONG $0x406de262; WORD $0xdcba // vfmsub231ps %zmm4, %zmm18, %zmm19
	LONG $0x4064e162; WORD $0xe358 // vaddps %zmm3, %zmm19, %zmm20
	LONG $0x405de262; WORD $0xd5b8 // vfmadd231ps %zmm5, %zmm20, %zmm18
	LONG $0x405de262; WORD $0xd6b8 // vfmadd231ps %zmm6, %zmm20, %zmm18
	LONG $0x487ce162; WORD $0xe728 // vmovaps %zmm7, %zmm20
	LONG $0x406dc262; WORD $0xe0a8 // vfmadd213ps %zmm8, %zmm18, %zmm20
	LONG $0x406dc262; WORD $0xe1a8 // vfmadd213ps %zmm9, %zmm18, %zmm20
	LONG $0x406dc262; WORD $0xe2a8 // vfmadd213ps %zmm10, %zmm18, %zmm20
	LONG $0x406dc262; WORD $0xe3a8 // vfmadd213ps %zmm11, %zmm18, %zmm20
	LONG $0x406dc262; WORD $0xe4a8 // vfmadd213ps %zmm12, %zmm18, %zmm20
	LONG $0x406ca162; WORD $0xea59 // vmulps %zmm18, %zmm18, %zmm21
	LONG $0x405da262; WORD $0xeaa8 // vfmadd213ps %zmm18, %zmm20, %zmm21
	LONG $0x406db162; WORD $0xf372; BYTE $0x17 // vpslld $23, %zmm19, %zmm18
	LONG $0x406dc162; WORD $0xd5fe // vpaddd %zmm13, %zmm18, %zmm18
	LONG $0x406cc162; WORD $0xde58 // vaddps %zmm14, %zmm18, %zmm19
	LONG $0x406da262; WORD $0xddb8 // vfmadd231ps %zmm21, %zmm18, %zmm19
	LONG $0x4064e162; WORD $0xd054 // vandps %zmm0, %zmm19, %zmm18
	LONG $0x4064c162; WORD $0xdf58 // vaddps %zmm15, %zmm19, %zmm19
	LONG $0x406ca162; WORD $0xd35e // vdivps %zmm19, %zmm18, %zmm18
	LONG $0x4075a362; WORD $0xd025; BYTE $0xf8 // vpternlogd $248, %zmm16, %zmm17, %zmm18
	LONG $0x48fde162; WORD $0x147f; BYTE $0x39 // vmovdqa64 %zmm18, (%rcx,%rdi)
	LONG $0x406dc262; WORD $0xd6ae // vfnmsub213ps %zmm14, %zmm18, %zmm18
	LONG $0x487ce162; WORD $0x1429; BYTE $0x3e // vmovaps %zmm18, (%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xff46850f; WORD $0xffff // jne .LBB39_2
	BYTE $0x5d // popq %rbp
	// .LBB39_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	BYTE $0x90 // nothing, up to a multiple of 16

	// softplus:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x02fe8e0f; WORD $0x0000 // jle .LBB40_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	QUAD $0xb67c1d18487d7262; WORD $0x0000 // vbroadcastss .LCPI40_5(%rip), %zmm11
	QUAD $0xb7523d18487df262; WORD $0x0000 // vbroadcastss .LCPI40_7(%rip), %zmm7
	QUAD $0xb6800518487d7262; WORD $0x0000 // vbroadcastss .LCPI40_8(%rip), %zmm8
	QUAD $0xb68e3518487d7262; WORD $0x0000 // vbroadcastss .LCPI40_14(%rip), %zmm14
	QUAD $0xb6103d18487d7262; WORD $0x0000 // vbroadcastss .LCPI40_15(%rip), %zmm15
	WORD $0xff31 // xorl %edi, %edi
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	QUAD $0xb6261d18487de262; WORD $0x0000 // vbroadcastss .LCPI40_18(%rip), %zmm19
	QUAD $0xb5e02558487de262; WORD $0x0000 // vpbroadcastd .LCPI40_19(%rip), %zmm20
	QUAD $0xb5da2d18487de262; WORD $0x0000 // vbroadcastss .LCPI40_20(%rip), %zmm21
	QUAD $0xb5d43558487de262; WORD $0x0000 // vpbroadcastd .LCPI40_21(%rip), %zmm22
	QUAD $0xb5f63d58487de262; WORD $0x0000 // vpbroadcastd .LCPI40_22(%rip), %zmm23
	QUAD $0xb6000518487d6262; WORD $0x0000 // vbroadcastss .LCPI40_23(%rip), %zmm24
	QUAD $0xb6ba0d18487d6262; WORD $0x0000 // vbroadcastss .LCPI40_24(%rip), %zmm25
	QUAD $0xb5f01518487d6262; WORD $0x0000 // vbroadcastss .LCPI40_25(%rip), %zmm26
	QUAD $0xb5a61d18487d6262; WORD $0x0000 // vbroadcastss .LCPI40_26(%rip), %zmm27
	QUAD $0xb5ec2518487d6262; WORD $0x0000 // vbroadcastss .LCPI40_27(%rip), %zmm28
	QUAD $0xb5d62d18487d6262; WORD $0x0000 // vbroadcastss .LCPI40_28(%rip), %zmm29
	QUAD $0xb6383518487d6262; WORD $0x0000 // vbroadcastss .LCPI40_29(%rip), %zmm30
	QUAD $0xb5f63d18487d6262; WORD $0x0000 // vbroadcastss .LCPI40_30(%rip), %zmm31
	QUAD $0xb5800518487df262; WORD $0x0000 // vbroadcastss .LCPI40_31(%rip), %zmm0
	QUAD $0xb69a0d18487df262; WORD $0x0000 // vbroadcastss .LCPI40_32(%rip), %zmm1
	QUAD $0xb6001d18487df262; WORD $0x0000 // vbroadcastss .LCPI40_33(%rip), %zmm3
	QUAD $0xb5721518487df262; WORD $0x0000 // vbroadcastss .LCPI40_34(%rip), %zmm2
	QUAD $0xb6802518487df262; WORD $0x0000 // vbroadcastss .LCPI40_35(%rip), %zmm4
	// .LBB40_2:
	LONG $0x487cf162; WORD $0x3428; BYTE $0x3a // vmovaps (%rdx,%rdi), %zmm6
	QUAD $0xb6430d54584c7162; WORD $0x0000 // vandps .LCPI40_0(%rip){1to16}, %zmm6, %zmm9
	QUAD $0xb5fc0dc25834f162; WORD $0x0000; BYTE $0x0a // vcmpngtps .LCPI40_1(%rip){1to16}, %zmm9, %k1
	QUAD $0xb5ee1518487d7262; WORD $0x0000 // vbroadcastss .LCPI40_2(%rip), %zmm10
	QUAD $0xb5b01556594c7162; WORD $0x0000 // vorps .LCPI40_3(%rip){1to16}, %zmm6, %zmm10 {%k1}
	QUAD $0xb5f22d18487df262; WORD $0x0000 // vbroadcastss .LCPI40_4(%rip), %zmm5
	LONG $0x48545162; WORD $0xd25d // vminps %zmm10, %zmm5, %zmm10
	LONG $0x487cd162; WORD $0xeb28 // vmovaps %zmm11, %zmm5
	QUAD $0xb5e42dba582df262; WORD $0x0000 // vfmsub231ps .LCPI40_6(%rip){1to16}, %zmm10, %zmm5
	LONG $0x48545162; WORD $0xe358 // vaddps %zmm11, %zmm5, %zmm12
	LONG $0x481d7262; WORD $0xd7b8 // vfmadd231ps %zmm7, %zmm12, %zmm10
	LONG $0x483d5262; WORD $0xd4bc // vfnmadd231ps %zmm12, %zmm8, %zmm10
	QUAD $0xb5d42518487d7262; WORD $0x0000 // vbroadcastss .LCPI40_9(%rip), %zmm12
	QUAD $0xb56e25a8582d7262; WORD $0x0000 // vfmadd213ps .LCPI40_10(%rip){1to16}, %zmm10, %zmm12
	QUAD $0xb57825a8582d7262; WORD $0x0000 // vfmadd213ps .LCPI40_11(%rip){1to16}, %zmm10, %zmm12
	QUAD $0xb4f625a8582d7262; WORD $0x0000 // vfmadd213ps .LCPI40_12(%rip){1to16}, %zmm10, %zmm12
	QUAD $0xb56025a8582d7262; WORD $0x0000 // vfmadd213ps .LCPI40_13(%rip){1to16}, %zmm10, %zmm12
	LONG $0x482d5262; WORD $0xe6aa // vfmsub213ps %zmm14, %zmm10, %zmm12
	LONG $0x482c5162; WORD $0xea59 // vmulps %zmm10, %zmm10, %zmm13
	LONG $0x481d5262; WORD $0xeaa8 // vfmadd213ps %zmm10, %zmm12, %zmm13
	LONG $0x48145162; WORD $0xd758 // vaddps %zmm15, %zmm13, %zmm10
	LONG $0x4855f162; WORD $0xf572; BYTE $0x17 // vpslld $23, %zmm5, %zmm5
	LONG $0x4855d162; WORD $0xeafe // vpaddd %zmm10, %zmm5, %zmm5
	QUAD $0xb52c0dc25834f162; WORD $0x0000; BYTE $0x0a // vcmpngtps .LCPI40_16(%rip){1to16}, %zmm9, %k1
	LONG $0xc97c7162; WORD $0xd528 // vmovaps %zmm5, %zmm10 {%k1} {z}
	LONG $0x482c5162; WORD $0xcf58 // vaddps %zmm15, %zmm10, %zmm9
	QUAD $0xb57d0dc25834f162; WORD $0x0000; BYTE $0x01 // vcmpltps .LCPI40_17(%rip){1to16}, %zmm9, %k1
	LONG $0x487cd162; WORD $0xe928 // vmovaps %zmm9, %zmm5
	LONG $0x4934b162; WORD $0xeb59 // vmulps %zmm19, %zmm9, %zmm5 {%k1}
	LONG $0x4855b162; WORD $0xecfe // vpaddd %zmm20, %zmm5, %zmm5
	LONG $0x481df162; WORD $0xe572; BYTE $0x17 // vpsrad $23, %zmm5, %zmm12
	LONG $0x487c5162; WORD $0xe45b // vcvtdq2ps %zmm12, %zmm12
	LONG $0x491c3162; WORD $0xe558 // vaddps %zmm21, %zmm12, %zmm12 {%k1}
	LONG $0x4855b162; WORD $0xeedb // vpandd %zmm22, %zmm5, %zmm5
	LONG $0x4855b162; WORD $0xeffe // vpaddd %zmm23, %zmm5, %zmm5
	LONG $0x48549162; WORD $0xe858 // vaddps %zmm24, %zmm5, %zmm5
	LONG $0x487c1162; WORD $0xe928 // vmovaps %zmm25, %zmm13
	LONG $0x48551262; WORD $0xeaa8 // vfmadd213ps %zmm26, %zmm5, %zmm13
	LONG $0x48551262; WORD $0xeba8 // vfmadd213ps %zmm27, %zmm5, %zmm13
	LONG $0x48551262; WORD $0xeca8 // vfmadd213ps %zmm28, %zmm5, %zmm13
	LONG $0x48551262; WORD $0xeda8 // vfmadd213ps %zmm29, %zmm5, %zmm13
	LONG $0x48551262; WORD $0xeea8 // vfmadd213ps %zmm30, %zmm5, %zmm13
	LONG $0x48551262; WORD $0xefa8 // vfmadd213ps %zmm31, %zmm5, %zmm13
	LONG $0x48557262; WORD $0xe8a8 // vfmadd213ps %zmm0, %zmm5, %zmm13
	LONG $0x48557262; WORD $0xe9a8 // vfmadd213ps %zmm1, %zmm5, %zmm13
	LONG $0x4854e162; WORD $0xc559 // vmulps %zmm5, %zmm5, %zmm16
	LONG $0x481cc162; WORD $0xd059 // vmulps %zmm8, %zmm12, %zmm18
	LONG $0x480da262; WORD $0xd0b8 // vfmadd231ps %zmm16, %zmm14, %zmm18
	LONG $0x4854a162; WORD $0xc059 // vmulps %zmm16, %zmm5, %zmm16
	LONG $0x4815a262; WORD $0xd0b8 // vfmadd231ps %zmm16, %zmm13, %zmm18
	LONG $0x4854b162; WORD $0xea58 // vaddps %zmm18, %zmm5, %zmm5
	LONG $0x4834f162; WORD $0xcbc2; BYTE $0x04 // vcmpneqps %zmm3, %zmm9, %k1
	LONG $0x4845d262; WORD $0xecbc // vfnmadd231ps %zmm12, %zmm7, %zmm5
	LONG $0x48341162; WORD $0xe058 // vaddps %zmm24, %zmm9, %zmm12
	LONG $0x482c5162; WORD $0xe45c // vsubps %zmm12, %zmm10, %zmm12
	LONG $0x481c5162; WORD $0xe15e // vdivps %zmm9, %zmm12, %zmm12
	LONG $0x4834b162; WORD $0xd1c2; BYTE $0x04 // vcmpneqps %zmm17, %zmm9, %k2
	LONG $0x4074d162; WORD $0xd9c2; BYTE $0x02 // vcmpleps %zmm9, %zmm17, %k3
	LONG $0x4965f262; WORD $0xed65 // vblendmps %zmm5, %zmm3, %zmm5 {%k1}
	LONG $0x4a6df262; WORD $0xed65 // vblendmps %zmm5, %zmm2, %zmm5 {%k2}
	LONG $0x4b5df262; WORD $0xed65 // vblendmps %zmm5, %zmm4, %zmm5 {%k3}
	LONG $0x481cb162; WORD $0xc9c2; BYTE $0x03 // vcmpunordps %zmm17, %zmm12, %k1
	LONG $0x481c7162; WORD $0xe558 // vaddps %zmm5, %zmm12, %zmm12
	LONG $0x497c7162; WORD $0xe528 // vmovaps %zmm5, %zmm12 {%k1}
	LONG $0x4074f162; WORD $0xcec2; BYTE $0x05 // vcmpnltps %zmm6, %zmm17, %k1
	LONG $0x484cb162; WORD $0xd1c2; BYTE $0x06 // vcmpnleps %zmm17, %zmm6, %k2
	LONG $0xca7cf162; WORD $0xee28 // vmovaps %zmm6, %zmm5 {%k2} {z}
	LONG $0x4854d162; WORD $0xec58 // vaddps %zmm12, %zmm5, %zmm5
	LONG $0x4804d162; WORD $0xf15e // vdivps %zmm9, %zmm15, %zmm6
	LONG $0x492cf162; WORD $0xf659 // vmulps %zmm6, %zmm10, %zmm6 {%k1}
	LONG $0x487cf162; WORD $0x2c29; BYTE $0x39 // vmovaps %zmm5, (%rcx,%rdi)
	LONG $0x487cf162; WORD $0x3429; BYTE $0x3e // vmovaps %zmm6, (%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfe01850f; WORD $0xffff // jne .LBB40_2
	BYTE $0x5d // popq %rbp
	// .LBB40_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16

	// gelu:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x01f78e0f; WORD $0x0000 // jle .LBB41_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0xb3de0518487df262; WORD $0x0000 // vbroadcastss .LCPI41_0(%rip), %zmm0
	QUAD $0xb30c0d18487df262; WORD $0x0000 // vbroadcastss .LCPI41_1(%rip), %zmm1
	QUAD $0xb3861518487df262; WORD $0x0000 // vbroadcastss .LCPI41_2(%rip), %zmm2
	QUAD $0xb3f81d18487df262; WORD $0x0000 // vbroadcastss .LCPI41_3(%rip), %zmm3
	QUAD $0xb2f62518487df262; WORD $0x0000 // vbroadcastss .LCPI41_4(%rip), %zmm4
	QUAD $0xb3142d18487df262; WORD $0x0000 // vbroadcastss .LCPI41_5(%rip), %zmm5
	QUAD $0xb31e3518487df262; WORD $0x0000 // vbroadcastss .LCPI41_6(%rip), %zmm6
	QUAD $0xb3b03d18487df262; WORD $0x0000 // vbroadcastss .LCPI41_7(%rip), %zmm7
	QUAD $0xb3ea0518487d7262; WORD $0x0000 // vbroadcastss .LCPI41_8(%rip), %zmm8
	QUAD $0xb2e00d18487d7262; WORD $0x0000 // vbroadcastss .LCPI41_9(%rip), %zmm9
	QUAD $0xb39e1518487d7262; WORD $0x0000 // vbroadcastss .LCPI41_10(%rip), %zmm10
	QUAD $0xb3381d18487d7262; WORD $0x0000 // vbroadcastss .LCPI41_11(%rip), %zmm11
	QUAD $0xb3422518487d7262; WORD $0x0000 // vbroadcastss .LCPI41_12(%rip), %zmm12
	QUAD $0xb2c02d18487d7262; WORD $0x0000 // vbroadcastss .LCPI41_13(%rip), %zmm13
	QUAD $0xb32a3518487d7262; WORD $0x0000 // vbroadcastss .LCPI41_14(%rip), %zmm14
	QUAD $0xb2d83d18487d7262; WORD $0x0000 // vbroadcastss .LCPI41_15(%rip), %zmm15
	QUAD $0xb2760558487de262; WORD $0x0000 // vpbroadcastd .LCPI41_1(%rip), %zmm16
	QUAD $0xb2a00d18487de262; WORD $0x0000 // vbroadcastss .LCPI41_16(%rip), %zmm17
	QUAD $0xb2ca1518487de262; WORD $0x0000 // vbroadcastss .LCPI41_17(%rip), %zmm18
	QUAD $0xb2e41d58487de262; WORD $0x0000 // vpbroadcastd .LCPI41_18(%rip), %zmm19
	QUAD $0xb2d62518487de262; WORD $0x0000 // vbroadcastss .LCPI41_19(%rip), %zmm20
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB41_2:
	LONG $0x487ce162; WORD $0x2c28; BYTE $0x3a // vmovaps (%rdx,%rdi), %zmm21
	LONG $0x4054a162; WORD $0xf559 // vmulps %zmm21, %zmm21, %zmm22
	LONG $0x4054e162; WORD $0xf859 // vmulps %zmm0, %zmm21, %zmm23
	LONG $0x487c6162; WORD $0xc128 // vmovaps %zmm1, %zmm24
	LONG $0x404d6262; WORD $0xc2b8 // vfmadd231ps %zmm2, %zmm22, %zmm24
	LONG $0x40448162; WORD $0xf859 // vmulps %zmm24, %zmm23, %zmm23
	LONG $0x40446162; WORD $0xc354 // vandps %zmm3, %zmm23, %zmm24
	LONG $0x403c6162; WORD $0xc459 // vmulps %zmm4, %zmm24, %zmm24
	LONG $0x48540162; WORD $0xc05f // vmaxps %zmm24, %zmm5, %zmm24
	LONG $0x487c6162; WORD $0xce28 // vmovaps %zmm6, %zmm25
	LONG $0x403d6262; WORD $0xcfba // vfmsub231ps %zmm7, %zmm24, %zmm25
	LONG $0x40346162; WORD $0xd658 // vaddps %zmm6, %zmm25, %zmm26
	LONG $0x402d4262; WORD $0xc0b8 // vfmadd231ps %zmm8, %zmm26, %zmm24
	LONG $0x402d4262; WORD $0xc1b8 // vfmadd231ps %zmm9, %zmm26, %zmm24
	LONG $0x487c4162; WORD $0xd228 // vmovaps %zmm10, %zmm26
	LONG $0x403d4262; WORD $0xd3a8 // vfmadd213ps %zmm11, %zmm24, %zmm26
	LONG $0x403d4262; WORD $0xd4a8 // vfmadd213ps %zmm12, %zmm24, %zmm26
	LONG $0x403d4262; WORD $0xd5a8 // vfmadd213ps %zmm13, %zmm24, %zmm26
	LONG $0x403d4262; WORD $0xd6a8 // vfmadd213ps %zmm14, %zmm24, %zmm26
	LONG $0x403d4262; WORD $0xd7a8 // vfmadd213ps %zmm15, %zmm24, %zmm26
	LONG $0x403c0162; WORD $0xd859 // vmulps %zmm24, %zmm24, %zmm27
	LONG $0x402d0262; WORD $0xd8a8 // vfmadd213ps %zmm24, %zmm26, %zmm27
	LONG $0x403d9162; WORD $0xf172; BYTE $0x17 // vpslld $23, %zmm25, %zmm24
	LONG $0x403d2162; WORD $0xc0fe // vpaddd %zmm16, %zmm24, %zmm24
	LONG $0x403c2162; WORD $0xc958 // vaddps %zmm17, %zmm24, %zmm25
	LONG $0x403d0262; WORD $0xcbb8 // vfmadd231ps %zmm27, %zmm24, %zmm25
	LONG $0x40346162; WORD $0xc354 // vandps %zmm3, %zmm25, %zmm24
	LONG $0x40342162; WORD $0xca58 // vaddps %zmm18, %zmm25, %zmm25
	LONG $0x403c0162; WORD $0xc15e // vdivps %zmm25, %zmm24, %zmm24
	LONG $0x40452362; WORD $0xc325; BYTE $0xf8 // vpternlogd $248, %zmm19, %zmm23, %zmm24
	LONG $0x4054c162; WORD $0xef59 // vmulps %zmm15, %zmm21, %zmm21
	LONG $0x403ce162; WORD $0xf958 // vaddps %zmm1, %zmm24, %zmm23
	LONG $0x40542162; WORD $0xcf59 // vmulps %zmm23, %zmm21, %zmm25
	LONG $0x4054e162; WORD $0xe859 // vmulps %zmm0, %zmm21, %zmm21
	LONG $0x4875a262; WORD $0xf498 // vfmadd132ps %zmm20, %zmm1, %zmm22
	LONG $0x4054a162; WORD $0xee59 // vmulps %zmm22, %zmm21, %zmm21
	LONG $0x403d6262; WORD $0xc1ac // vfnmadd213ps %zmm1, %zmm24, %zmm24
	LONG $0x4044c162; WORD $0xf759 // vmulps %zmm15, %zmm23, %zmm22
	LONG $0x40558262; WORD $0xf0b8 // vfmadd231ps %zmm24, %zmm21, %zmm22
	LONG $0x487c6162; WORD $0x0c29; BYTE $0x39 // vmovaps %zmm25, (%rcx,%rdi)
	LONG $0x487ce162; WORD $0x3429; BYTE $0x3e // vmovaps %zmm22, (%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfef8850f; WORD $0xffff // jne .LBB41_2
	BYTE $0x5d // popq %rbp
	// .LBB41_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// product:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0xe8ec8148; WORD $0x0000; BYTE $0x00 // subq $232, %rsp
	LONG $0x60578b48 // movq 96(%rdi), %rdx
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0xff408d4c // leaq -1(%rax), %r8
	QUAD $0xfffffffe450c8d48 // leaq -2(,%rax,2), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	WORD $0x8948; BYTE $0xd6 // movq %rdx, %rsi
	WORD $0x2948; BYTE $0xca // subq %rcx, %rdx
	LONG $0x28958948; WORD $0xffff; BYTE $0xff // movq %rdx, -216(%rbp)
	LONG $0x05fa8348 // cmpq $5, %rdx
	LONG $0xc04d0f4c // cmovgeq %rax, %r8
	LONG $0xb045894c // movq %r8, -80(%rbp)
	LONG $0xc07d8948 // movq %rdi, -64(%rbp)
	LONG $0x58478b48 // movq 88(%rdi), %rax
	LONG $0x08858948; WORD $0xffff; BYTE $0xff // movq %rax, -248(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x2ebd8e0f; WORD $0x0000 // jle .LBB42_152
	LONG $0xc04d8b48 // movq -64(%rbp), %rcx
	LONG $0x18418b4c // movq 24(%rcx), %r8
	LONG $0x20498b4c // movq 32(%rcx), %r9
	LONG $0x08518b4c // movq 8(%rcx), %r10
	LONG $0x30518b48 // movq 48(%rcx), %rdx
	LONG $0xb07d8b48 // movq -80(%rbp), %rdi
	QUAD $0x00000000fd048d48 // leaq (,%rdi,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0xa8458948 // movq %rax, -88(%rbp)
	LONG $0x3f048d48 // leaq (%rdi,%rdi), %rax
	LONG $0x403c8d48 // leaq (%rax,%rax,2), %rdi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0xfaaf0f48 // imulq %rdx, %rdi
	LONG $0xa07d8948 // movq %rdi, -96(%rbp)
	LONG $0x403c8d48 // leaq (%rax,%rax,2), %rdi
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	LONG $0xfaaf0f48 // imulq %rdx, %rdi
	LONG $0x401c8d48 // leaq (%rax,%rax,2), %rbx
	LONG $0x02c38348 // addq $2, %rbx
	LONG $0xdaaf0f48 // imulq %rdx, %rbx
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x03c08348 // addq $3, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x80458948 // movq %rax, -128(%rbp)
	LONG $0x50418b48 // movq 80(%rcx), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x18858948; WORD $0xffff; BYTE $0xff // movq %rax, -232(%rbp)
	WORD $0x8949; BYTE $0xd3 // movq %rdx, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x10b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -240(%rbp)
	LONG $0x887d8948 // movq %rdi, -120(%rbp)
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x68bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -152(%rbp)
	LONG $0x489d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -184(%rbp)
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x589d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -168(%rbp)
	LONG $0x10418b48 // movq 16(%rcx), %rax
	LONG $0xc0b08d48; WORD $0x0000; BYTE $0x00 // leaq 192(%rax), %rsi
	LONG $0x9045894c // movq %r8, -112(%rbp)
	LONG $0x14488d49 // leaq 20(%r8), %rcx
	LONG $0x208d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -224(%rbp)
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00000000b845c748 // movq $0, -72(%rbp)
	WORD $0x47eb // jmp .LBB42_2
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB42_151:
	LONG $0x00bd8b48; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %rdi
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	LONG $0x10858b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rax
	WORD $0x0149; BYTE $0xc2 // addq %rax, %r10
	LONG $0xb8450148 // addq %rax, -72(%rbp)
	LONG $0x18858b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rax
	LONG $0x50b58b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rsi
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0x788d8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rcx
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0x08bd3b48; WORD $0xffff; BYTE $0xff // cmpq -248(%rbp), %rdi
	LONG $0x2da7840f; WORD $0x0000 // je .LBB42_152
	// .LBB42_2:
	LONG $0x00bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -256(%rbp)
	LONG $0x78858948; WORD $0xffff; BYTE $0xff // movq %rax, -136(%rbp)
	LONG $0x04fa8348 // cmpq $4, %rdx
	LONG $0x50b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -176(%rbp)
	LONG $0x0fae8d0f; WORD $0x0000 // jge .LBB42_13
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	// .LBB42_5:
	WORD $0x894c; BYTE $0xf8 // movq %r15, %rax
	LONG $0x02c88348 // orq $2, %rax
	WORD $0x3948; BYTE $0xd0 // cmpq %rdx, %rax
	LONG $0x164b8e0f; WORD $0x0000 // jle .LBB42_6
	// .LBB42_27:
	WORD $0x3949; BYTE $0xd7 // cmpq %rdx, %r15
	LONG $0x0dd28d0f; WORD $0x0000 // jge .LBB42_85
	WORD $0x894c; BYTE $0xf8 // movq %r15, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x78850348; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %rax
	LONG $0xd0458948 // movq %rax, -48(%rbp)
	WORD $0x1feb // jmp .LBB42_47
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB42_46:
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0xd0458348; BYTE $0x40 // addq $64, -48(%rbp)
	WORD $0x3949; BYTE $0xd7 // cmpq %rdx, %r15
	LONG $0x0d9f840f; WORD $0x0000 // je .LBB42_85
	// .LBB42_47:
	LONG $0xb07d8348; BYTE $0x04 // cmpq $4, -80(%rbp)
	LONG $0x987d894c // movq %r15, -104(%rbp)
	LONG $0x02508d0f; WORD $0x0000 // jge .LBB42_55
	WORD $0xc031 // xorl %eax, %eax
	// .LBB42_49:
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x02c98348 // orq $2, %rcx
	LONG $0xb04d3b48 // cmpq -80(%rbp), %rcx
	LONG $0x098d8e0f; WORD $0x0000 // jle .LBB42_66
	WORD $0x8948; BYTE $0xc3 // movq %rax, %rbx
	// .LBB42_51:
	LONG $0xb05d3b48 // cmpq -80(%rbp), %rbx
	LONG $0x987d8b4c // movq -104(%rbp), %r15
	WORD $0xc07d // jge .LBB42_46
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x50408b48 // movq 80(%rax), %rax
	QUAD $0x00000000c50c8d48 // leaq (,%rax,8), %rcx
	LONG $0x49348d48 // leaq (%rcx,%rcx,2), %rsi
	WORD $0x894c; BYTE $0xff // movq %r15, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x014c; BYTE $0xd7 // addq %r10, %rdi
	LONG $0x0000c7e9; BYTE $0x00 // jmp .LBB42_53
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_83:
	LONG $0xb8758b4c // movq -72(%rbp), %r14
	LONG $0x48549162; WORD $0x2c59; BYTE $0x06 // vmulps (%r14,%r8), %zmm5, %zmm5
	LONG $0x487c9162; WORD $0x2c29; BYTE $0x02 // vmovaps %zmm5, (%r10,%r8)
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0x01c88349 // orq $1, %r8
	LONG $0xc2af0f4c // imulq %rdx, %r8
	WORD $0x014d; BYTE $0xf8 // addq %r15, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x485c9162; WORD $0x2459; BYTE $0x06 // vmulps (%r14,%r8), %zmm4, %zmm4
	LONG $0x487c9162; WORD $0x2429; BYTE $0x02 // vmovaps %zmm4, (%r10,%r8)
	LONG $0x02418d4c // leaq 2(%rcx), %r8
	LONG $0xc2af0f4c // imulq %rdx, %r8
	WORD $0x014d; BYTE $0xf8 // addq %r15, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48649162; WORD $0x1c59; BYTE $0x06 // vmulps (%r14,%r8), %zmm3, %zmm3
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x02 // vmovaps %zmm3, (%r10,%r8)
	LONG $0x03418d4c // leaq 3(%rcx), %r8
	LONG $0xc2af0f4c // imulq %rdx, %r8
	WORD $0x014d; BYTE $0xf8 // addq %r15, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x486c9162; WORD $0x1459; BYTE $0x06 // vmulps (%r14,%r8), %zmm2, %zmm2
	LONG $0x487c9162; WORD $0x1429; BYTE $0x02 // vmovaps %zmm2, (%r10,%r8)
	LONG $0x04418d4c // leaq 4(%rcx), %r8
	LONG $0xc2af0f4c // imulq %rdx, %r8
	WORD $0x014d; BYTE $0xf8 // addq %r15, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48749162; WORD $0x0c59; BYTE $0x06 // vmulps (%r14,%r8), %zmm1, %zmm1
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm1, (%r10,%r8)
	LONG $0x05c18348 // addq $5, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xf9 // addq %r15, %rcx
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x487c9162; WORD $0x0459; BYTE $0x06 // vmulps (%r14,%r8), %zmm0, %zmm0
	// .LBB42_84:
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x0429; BYTE $0x0a // vmovaps %zmm0, (%r10,%rcx)
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	LONG $0xb05d3b48 // cmpq -80(%rbp), %rbx
	LONG $0xfed6840f; WORD $0xffff // je .LBB42_46
	// .LBB42_53:
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x4174 // je .LBB42_54
	LONG $0x5b0c8d48 // leaq (%rbx,%rbx,2), %rcx
	LONG $0x487dd262; WORD $0x2c18; BYTE $0xc9 // vbroadcastss (%r9,%rcx,8), %zmm5
	QUAD $0x01c96418487dd262 // vbroadcastss 4(%r9,%rcx,8), %zmm4
	QUAD $0x02c95c18487dd262 // vbroadcastss 8(%r9,%rcx,8), %zmm3
	QUAD $0x03c95418487dd262 // vbroadcastss 12(%r9,%rcx,8), %zmm2
	QUAD $0x04c94c18487dd262 // vbroadcastss 16(%r9,%rcx,8), %zmm1
	LONG $0x107ac1c4; WORD $0xc944; BYTE $0x14 // vmovss 20(%r9,%rcx,8), %xmm0
	WORD $0x25eb // jmp .LBB42_78
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_54:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	// .LBB42_78:
	LONG $0x487df262; WORD $0xc018 // vbroadcastss %xmm0, %zmm0
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x587e // jle .LBB42_79
	WORD $0x8948; BYTE $0xd9 // movq %rbx, %rcx
	LONG $0xceaf0f48 // imulq %rsi, %rcx
	LONG $0x904d0348 // addq -112(%rbp), %rcx
	LONG $0xd0458b4c // movq -48(%rbp), %r8
	WORD $0x8949; BYTE $0xc6 // movq %rax, %r14
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_82:
	LONG $0x487cd162; WORD $0x3028 // vmovaps (%r8), %zmm6
	LONG $0x584df262; WORD $0x29b8 // vfmadd231ps (%rcx){1to16}, %zmm6, %zmm5
	LONG $0x584df262; WORD $0x61b8; BYTE $0x01 // vfmadd231ps 4(%rcx){1to16}, %zmm6, %zmm4
	LONG $0x584df262; WORD $0x59b8; BYTE $0x02 // vfmadd231ps 8(%rcx){1to16}, %zmm6, %zmm3
	LONG $0x584df262; WORD $0x51b8; BYTE $0x03 // vfmadd231ps 12(%rcx){1to16}, %zmm6, %zmm2
	LONG $0x584df262; WORD $0x49b8; BYTE $0x04 // vfmadd231ps 16(%rcx){1to16}, %zmm6, %zmm1
	LONG $0x584df262; WORD $0x41b8; BYTE $0x05 // vfmadd231ps 20(%rcx){1to16}, %zmm6, %zmm0
	LONG $0x18c18348 // addq $24, %rcx
	WORD $0x014d; BYTE $0xd8 // addq %r11, %r8
	WORD $0xff49; BYTE $0xce // decq %r14
	WORD $0xc575 // jne .LBB42_82
	// .LBB42_79:
	LONG $0x1b0c8d48 // leaq (%rbx,%rbx), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0xc2af0f4c // imulq %rdx, %r8
	WORD $0x014d; BYTE $0xf8 // addq %r15, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xfe66840f; WORD $0xffff // je .LBB42_83
	LONG $0x487c9162; WORD $0x2c29; BYTE $0x02 // vmovaps %zmm5, (%r10,%r8)
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0x01c88349 // orq $1, %r8
	LONG $0xc2af0f4c // imulq %rdx, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x487cb162; WORD $0x2429; BYTE $0x07 // vmovaps %zmm4, (%rdi,%r8)
	LONG $0x02418d4c // leaq 2(%rcx), %r8
	LONG $0xc2af0f4c // imulq %rdx, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x487cb162; WORD $0x1c29; BYTE $0x07 // vmovaps %zmm3, (%rdi,%r8)
	LONG $0x03418d4c // leaq 3(%rcx), %r8
	LONG $0xc2af0f4c // imulq %rdx, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x487cb162; WORD $0x1429; BYTE $0x07 // vmovaps %zmm2, (%rdi,%r8)
	LONG $0x04418d4c // leaq 4(%rcx), %r8
	LONG $0xc2af0f4c // imulq %rdx, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x487cb162; WORD $0x0c29; BYTE $0x07 // vmovaps %zmm1, (%rdi,%r8)
	LONG $0x05c18348 // addq $5, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xf9 // addq %r15, %rcx
	LONG $0xfffea2e9; BYTE $0xff // jmp .LBB42_84
	// .LBB42_55:
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x50708b4c // movq 80(%rax), %r14
	QUAD $0x00000000f5048d4a // leaq (,%r14,8), %rax
	LONG $0x401c8d48 // leaq (%rax,%rax,2), %rbx
	LONG $0x06e7c149 // shlq $6, %r15
	WORD $0x014d; BYTE $0xd7 // addq %r10, %r15
	LONG $0x000004b9; BYTE $0x00 // movl $4, %ecx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x0002e3e9; BYTE $0x00 // jmp .LBB42_56
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_64:
	LONG $0xb87d8b48 // movq -72(%rbp), %rdi
	LONG $0x4044e162; WORD $0x3c59; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm23, %zmm23
	LONG $0x487cc162; WORD $0x3c29; BYTE $0x0a // vmovaps %zmm23, (%r10,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x01c98348 // orq $1, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x404ce162; WORD $0x3459; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm22, %zmm22
	LONG $0x487cc162; WORD $0x3429; BYTE $0x0a // vmovaps %zmm22, (%r10,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x02c98348 // orq $2, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4054e162; WORD $0x2c59; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm21, %zmm21
	LONG $0x487cc162; WORD $0x2c29; BYTE $0x0a // vmovaps %zmm21, (%r10,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x03c98348 // orq $3, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x405ce162; WORD $0x2459; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm20, %zmm20
	LONG $0x487cc162; WORD $0x2429; BYTE $0x0a // vmovaps %zmm20, (%r10,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x04c98348 // orq $4, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4064e162; WORD $0x1c59; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm19, %zmm19
	LONG $0x487cc162; WORD $0x1c29; BYTE $0x0a // vmovaps %zmm19, (%r10,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x05c98348 // orq $5, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x406ce162; WORD $0x1459; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm18, %zmm18
	LONG $0x487cc162; WORD $0x1429; BYTE $0x0a // vmovaps %zmm18, (%r10,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x06c98348 // orq $6, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4074e162; WORD $0x0c59; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm17, %zmm17
	LONG $0x487cc162; WORD $0x0c29; BYTE $0x0a // vmovaps %zmm17, (%r10,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x07c98348 // orq $7, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x407ce162; WORD $0x0459; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm16, %zmm16
	LONG $0x487cc162; WORD $0x0429; BYTE $0x0a // vmovaps %zmm16, (%r10,%rcx)
	LONG $0x084e8d48 // leaq 8(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x48047162; WORD $0x3c59; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm15, %zmm15
	LONG $0x487c5162; WORD $0x3c29; BYTE $0x0a // vmovaps %zmm15, (%r10,%rcx)
	LONG $0x094e8d48 // leaq 9(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x480c7162; WORD $0x3459; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm14, %zmm14
	LONG $0x487c5162; WORD $0x3429; BYTE $0x0a // vmovaps %zmm14, (%r10,%rcx)
	LONG $0x0a4e8d48 // leaq 10(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x48147162; WORD $0x2c59; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm13, %zmm13
	LONG $0x487c5162; WORD $0x2c29; BYTE $0x0a // vmovaps %zmm13, (%r10,%rcx)
	LONG $0x0b4e8d48 // leaq 11(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x481c7162; WORD $0x2459; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm12, %zmm12
	LONG $0x487c5162; WORD $0x2429; BYTE $0x0a // vmovaps %zmm12, (%r10,%rcx)
	LONG $0x0c4e8d48 // leaq 12(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x48247162; WORD $0x1c59; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm11, %zmm11
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x0a // vmovaps %zmm11, (%r10,%rcx)
	LONG $0x0d4e8d48 // leaq 13(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x482c7162; WORD $0x1459; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm10, %zmm10
	LONG $0x487c5162; WORD $0x1429; BYTE $0x0a // vmovaps %zmm10, (%r10,%rcx)
	LONG $0x0e4e8d48 // leaq 14(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x483c7162; WORD $0x0459; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm8, %zmm8
	LONG $0x487c5162; WORD $0x0429; BYTE $0x0a // vmovaps %zmm8, (%r10,%rcx)
	LONG $0x0f4e8d48 // leaq 15(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x48347162; WORD $0x0459; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm9, %zmm8
	LONG $0x487c5162; WORD $0x0429; BYTE $0x0a // vmovaps %zmm8, (%r10,%rcx)
	LONG $0x104e8d48 // leaq 16(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x484cf162; WORD $0x3459; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm6, %zmm6
	LONG $0x487cd162; WORD $0x3429; BYTE $0x0a // vmovaps %zmm6, (%r10,%rcx)
	LONG $0x114e8d48 // leaq 17(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4844f162; WORD $0x3459; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm7, %zmm6
	LONG $0x487cd162; WORD $0x3429; BYTE $0x0a // vmovaps %zmm6, (%r10,%rcx)
	LONG $0x124e8d48 // leaq 18(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x485cf162; WORD $0x2459; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm4, %zmm4
	LONG $0x487cd162; WORD $0x2429; BYTE $0x0a // vmovaps %zmm4, (%r10,%rcx)
	LONG $0x134e8d48 // leaq 19(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4854f162; WORD $0x2459; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm5, %zmm4
	LONG $0x487cd162; WORD $0x2429; BYTE $0x0a // vmovaps %zmm4, (%r10,%rcx)
	LONG $0x144e8d48 // leaq 20(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4874f162; WORD $0x0c59; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm1, %zmm1
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x0a // vmovaps %zmm1, (%r10,%rcx)
	LONG $0x154e8d48 // leaq 21(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x486cf162; WORD $0x0c59; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm2, %zmm1
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x0a // vmovaps %zmm1, (%r10,%rcx)
	LONG $0x164e8d48 // leaq 22(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x0459; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x0a // vmovaps %zmm0, (%r10,%rcx)
	LONG $0x17c68348 // addq $23, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4864f162; WORD $0x1c59; BYTE $0x0f // vmulps (%rdi,%rcx), %zmm3, %zmm3
	// .LBB42_65:
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x32 // vmovaps %zmm3, (%r10,%rsi)
	LONG $0x04488d48 // leaq 4(%rax), %rcx
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0xb04d3b48 // cmpq -80(%rbp), %rcx
	LONG $0xfaa88f0f; WORD $0xffff // jg .LBB42_49
	// .LBB42_56:
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0x00ca840f; WORD $0x0000 // je .LBB42_57
	LONG $0x760c8d48 // leaq (%rsi,%rsi,2), %rcx
	LONG $0x487dc262; WORD $0x3c18; BYTE $0xc9 // vbroadcastss (%r9,%rcx,8), %zmm23
	QUAD $0x01c97418487dc262 // vbroadcastss 4(%r9,%rcx,8), %zmm22
	QUAD $0x02c96c18487dc262 // vbroadcastss 8(%r9,%rcx,8), %zmm21
	QUAD $0x03c96418487dc262 // vbroadcastss 12(%r9,%rcx,8), %zmm20
	QUAD $0x04c95c18487dc262 // vbroadcastss 16(%r9,%rcx,8), %zmm19
	QUAD $0x05c95418487dc262 // vbroadcastss 20(%r9,%rcx,8), %zmm18
	QUAD $0x06c94c18487dc262 // vbroadcastss 24(%r9,%rcx,8), %zmm17
	QUAD $0x07c94418487dc262 // vbroadcastss 28(%r9,%rcx,8), %zmm16
	QUAD $0x08c97c18487d5262 // vbroadcastss 32(%r9,%rcx,8), %zmm15
	QUAD $0x09c97418487d5262 // vbroadcastss 36(%r9,%rcx,8), %zmm14
	QUAD $0x0ac96c18487d5262 // vbroadcastss 40(%r9,%rcx,8), %zmm13
	QUAD $0x0bc96418487d5262 // vbroadcastss 44(%r9,%rcx,8), %zmm12
	QUAD $0x0cc95c18487d5262 // vbroadcastss 48(%r9,%rcx,8), %zmm11
	QUAD $0x0dc95418487d5262 // vbroadcastss 52(%r9,%rcx,8), %zmm10
	QUAD $0x0ec94418487d5262 // vbroadcastss 56(%r9,%rcx,8), %zmm8
	QUAD $0x0fc94c18487d5262 // vbroadcastss 60(%r9,%rcx,8), %zmm9
	QUAD $0x10c97418487dd262 // vbroadcastss 64(%r9,%rcx,8), %zmm6
	QUAD $0x11c97c18487dd262 // vbroadcastss 68(%r9,%rcx,8), %zmm7
	QUAD $0x12c96418487dd262 // vbroadcastss 72(%r9,%rcx,8), %zmm4
	QUAD $0x13c96c18487dd262 // vbroadcastss 76(%r9,%rcx,8), %zmm5
	QUAD $0x14c94c18487dd262 // vbroadcastss 80(%r9,%rcx,8), %zmm1
	QUAD $0x15c95418487dd262 // vbroadcastss 84(%r9,%rcx,8), %zmm2
	QUAD $0x16c94418487dd262 // vbroadcastss 88(%r9,%rcx,8), %zmm0
	LONG $0x107ac1c4; WORD $0xc95c; BYTE $0x5c // vmovss 92(%r9,%rcx,8), %xmm3
	LONG $0x00007be9; BYTE $0x00 // jmp .LBB42_59
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_57:
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	LONG $0x0064a162; WORD $0xdb57 // vxorps %xmm19, %xmm19, %xmm19
	LONG $0x0054a162; WORD $0xed57 // vxorps %xmm21, %xmm21, %xmm21
	LONG $0x0044a162; WORD $0xff57 // vxorps %xmm23, %xmm23, %xmm23
	LONG $0x004ca162; WORD $0xf657 // vxorps %xmm22, %xmm22, %xmm22
	LONG $0x005ca162; WORD $0xe457 // vxorps %xmm20, %xmm20, %xmm20
	LONG $0x006ca162; WORD $0xd257 // vxorps %xmm18, %xmm18, %xmm18
	LONG $0x007ca162; WORD $0xc057 // vxorps %xmm16, %xmm16, %xmm16
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	// .LBB42_59:
	LONG $0x487df262; WORD $0xdb18 // vbroadcastss %xmm3, %zmm3
	WORD $0x854d; BYTE $0xf6 // testq %r14, %r14
	LONG $0x00ed8e0f; WORD $0x0000 // jle .LBB42_60
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0xcbaf0f48 // imulq %rbx, %rcx
	LONG $0x904d0348 // addq -112(%rbp), %rcx
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	WORD $0x894d; BYTE $0xf0 // movq %r14, %r8
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_63:
	LONG $0x487c6162; WORD $0x0728 // vmovaps (%rdi), %zmm24
	LONG $0x503de262; WORD $0x39b8 // vfmadd231ps (%rcx){1to16}, %zmm24, %zmm23
	LONG $0x503de262; WORD $0x71b8; BYTE $0x01 // vfmadd231ps 4(%rcx){1to16}, %zmm24, %zmm22
	LONG $0x503de262; WORD $0x69b8; BYTE $0x02 // vfmadd231ps 8(%rcx){1to16}, %zmm24, %zmm21
	LONG $0x503de262; WORD $0x61b8; BYTE $0x03 // vfmadd231ps 12(%rcx){1to16}, %zmm24, %zmm20
	LONG $0x503de262; WORD $0x59b8; BYTE $0x04 // vfmadd231ps 16(%rcx){1to16}, %zmm24, %zmm19
	LONG $0x503de262; WORD $0x51b8; BYTE $0x05 // vfmadd231ps 20(%rcx){1to16}, %zmm24, %zmm18
	LONG $0x503de262; WORD $0x0cb8; BYTE $0x19 // vfmadd231ps (%rcx,%rbx){1to16}, %zmm24, %zmm17
	QUAD $0x011944b8503de262 // vfmadd231ps 4(%rcx,%rbx){1to16}, %zmm24, %zmm16
	QUAD $0x02197cb8503d7262 // vfmadd231ps 8(%rcx,%rbx){1to16}, %zmm24, %zmm15
	QUAD $0x031974b8503d7262 // vfmadd231ps 12(%rcx,%rbx){1to16}, %zmm24, %zmm14
	QUAD $0x04196cb8503d7262 // vfmadd231ps 16(%rcx,%rbx){1to16}, %zmm24, %zmm13
	LONG $0x19248d4c // leaq (%rcx,%rbx), %r12
	QUAD $0x051964b8503d7262 // vfmadd231ps 20(%rcx,%rbx){1to16}, %zmm24, %zmm12
	LONG $0x1c2c8d4d // leaq (%r12,%rbx), %r13
	LONG $0x503d3262; WORD $0x1cb8; BYTE $0x23 // vfmadd231ps (%rbx,%r12){1to16}, %zmm24, %zmm11
	QUAD $0x012354b8503d3262 // vfmadd231ps 4(%rbx,%r12){1to16}, %zmm24, %zmm10
	QUAD $0x022344b8503d3262 // vfmadd231ps 8(%rbx,%r12){1to16}, %zmm24, %zmm8
	QUAD $0x03234cb8503d3262 // vfmadd231ps 12(%rbx,%r12){1to16}, %zmm24, %zmm9
	QUAD $0x042374b8503db262 // vfmadd231ps 16(%rbx,%r12){1to16}, %zmm24, %zmm6
	QUAD $0x05237cb8503db262 // vfmadd231ps 20(%rbx,%r12){1to16}, %zmm24, %zmm7
	LONG $0x503db262; WORD $0x24b8; BYTE $0x2b // vfmadd231ps (%rbx,%r13){1to16}, %zmm24, %zmm4
	QUAD $0x012b6cb8503db262 // vfmadd231ps 4(%rbx,%r13){1to16}, %zmm24, %zmm5
	QUAD $0x022b4cb8503db262 // vfmadd231ps 8(%rbx,%r13){1to16}, %zmm24, %zmm1
	QUAD $0x032b54b8503db262 // vfmadd231ps 12(%rbx,%r13){1to16}, %zmm24, %zmm2
	QUAD $0x042b44b8503db262 // vfmadd231ps 16(%rbx,%r13){1to16}, %zmm24, %zmm0
	QUAD $0x052b5cb8503db262 // vfmadd231ps 20(%rbx,%r13){1to16}, %zmm24, %zmm3
	LONG $0x18c18348 // addq $24, %rcx
	WORD $0x014c; BYTE $0xdf // addq %r11, %rdi
	WORD $0xff49; BYTE $0xc8 // decq %r8
	LONG $0xff2c850f; WORD $0xffff // jne .LBB42_63
	// .LBB42_60:
	WORD $0x0148; BYTE $0xf6 // addq %rsi, %rsi
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x98458b4c // movq -104(%rbp), %r8
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xfaba840f; WORD $0xffff // je .LBB42_64
	LONG $0x487cc162; WORD $0x3c29; BYTE $0x0a // vmovaps %zmm23, (%r10,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x01c98348 // orq $1, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cc162; WORD $0x3429; BYTE $0x0f // vmovaps %zmm22, (%r15,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x02c98348 // orq $2, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cc162; WORD $0x2c29; BYTE $0x0f // vmovaps %zmm21, (%r15,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x03c98348 // orq $3, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cc162; WORD $0x2429; BYTE $0x0f // vmovaps %zmm20, (%r15,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x04c98348 // orq $4, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cc162; WORD $0x1c29; BYTE $0x0f // vmovaps %zmm19, (%r15,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x05c98348 // orq $5, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cc162; WORD $0x1429; BYTE $0x0f // vmovaps %zmm18, (%r15,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x06c98348 // orq $6, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cc162; WORD $0x0c29; BYTE $0x0f // vmovaps %zmm17, (%r15,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x07c98348 // orq $7, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cc162; WORD $0x0429; BYTE $0x0f // vmovaps %zmm16, (%r15,%rcx)
	LONG $0x084e8d48 // leaq 8(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c5162; WORD $0x3c29; BYTE $0x0f // vmovaps %zmm15, (%r15,%rcx)
	LONG $0x094e8d48 // leaq 9(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c5162; WORD $0x3429; BYTE $0x0f // vmovaps %zmm14, (%r15,%rcx)
	LONG $0x0a4e8d48 // leaq 10(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c5162; WORD $0x2c29; BYTE $0x0f // vmovaps %zmm13, (%r15,%rcx)
	LONG $0x0b4e8d48 // leaq 11(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c5162; WORD $0x2429; BYTE $0x0f // vmovaps %zmm12, (%r15,%rcx)
	LONG $0x0c4e8d48 // leaq 12(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x0f // vmovaps %zmm11, (%r15,%rcx)
	LONG $0x0d4e8d48 // leaq 13(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c5162; WORD $0x1429; BYTE $0x0f // vmovaps %zmm10, (%r15,%rcx)
	LONG $0x0e4e8d48 // leaq 14(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c5162; WORD $0x0429; BYTE $0x0f // vmovaps %zmm8, (%r15,%rcx)
	LONG $0x0f4e8d48 // leaq 15(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c5162; WORD $0x0c29; BYTE $0x0f // vmovaps %zmm9, (%r15,%rcx)
	LONG $0x104e8d48 // leaq 16(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x3429; BYTE $0x0f // vmovaps %zmm6, (%r15,%rcx)
	LONG $0x114e8d48 // leaq 17(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x3c29; BYTE $0x0f // vmovaps %zmm7, (%r15,%rcx)
	LONG $0x124e8d48 // leaq 18(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x2429; BYTE $0x0f // vmovaps %zmm4, (%r15,%rcx)
	LONG $0x134e8d48 // leaq 19(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x0f // vmovaps %zmm5, (%r15,%rcx)
	LONG $0x144e8d48 // leaq 20(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x0f // vmovaps %zmm1, (%r15,%rcx)
	LONG $0x154e8d48 // leaq 21(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x1429; BYTE $0x0f // vmovaps %zmm2, (%r15,%rcx)
	LONG $0x164e8d48 // leaq 22(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x0429; BYTE $0x0f // vmovaps %zmm0, (%r15,%rcx)
	LONG $0x17c68348 // addq $23, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	LONG $0xfffbaae9; BYTE $0xff // jmp .LBB42_65
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB42_66:
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0x506e8b4c // movq 80(%rsi), %r13
	LONG $0x987d8b48 // movq -104(%rbp), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x014c; BYTE $0xd7 // addq %r10, %rdi
	QUAD $0x00000000c5348d48 // leaq (,%rax,8), %rsi
	LONG $0x76048d4c // leaq (%rsi,%rsi,2), %r8
	LONG $0xc5af0f4d // imulq %r13, %r8
	LONG $0x20a58b4c; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %r12
	WORD $0x014d; BYTE $0xe0 // addq %r12, %r8
	WORD $0x894c; BYTE $0xeb // movq %r13, %rbx
	LONG $0x04e3c148 // shlq $4, %rbx
	LONG $0x5b348d4c // leaq (%rbx,%rbx,2), %r14
	LONG $0x763c8d4c // leaq (%rsi,%rsi,2), %r15
	LONG $0x18c78349 // addq $24, %r15
	LONG $0xfdaf0f4d // imulq %r13, %r15
	WORD $0x014d; BYTE $0xe7 // addq %r12, %r15
	LONG $0x000176e9; BYTE $0x00 // jmp .LBB42_67
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB42_75:
	LONG $0xb8758b48 // movq -72(%rbp), %rsi
	LONG $0x48247162; WORD $0x1c59; BYTE $0x0e // vmulps (%rsi,%rcx), %zmm11, %zmm11
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x0a // vmovaps %zmm11, (%r10,%rcx)
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x01c98348 // orq $1, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x482c7162; WORD $0x1459; BYTE $0x0e // vmulps (%rsi,%rcx), %zmm10, %zmm10
	LONG $0x487c5162; WORD $0x1429; BYTE $0x0a // vmovaps %zmm10, (%r10,%rcx)
	LONG $0x02488d48 // leaq 2(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x48347162; WORD $0x0c59; BYTE $0x0e // vmulps (%rsi,%rcx), %zmm9, %zmm9
	LONG $0x487c5162; WORD $0x0c29; BYTE $0x0a // vmovaps %zmm9, (%r10,%rcx)
	LONG $0x03488d48 // leaq 3(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x483c7162; WORD $0x0459; BYTE $0x0e // vmulps (%rsi,%rcx), %zmm8, %zmm8
	LONG $0x487c5162; WORD $0x0429; BYTE $0x0a // vmovaps %zmm8, (%r10,%rcx)
	LONG $0x04488d48 // leaq 4(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4844f162; WORD $0x3c59; BYTE $0x0e // vmulps (%rsi,%rcx), %zmm7, %zmm7
	LONG $0x487cd162; WORD $0x3c29; BYTE $0x0a // vmovaps %zmm7, (%r10,%rcx)
	LONG $0x05488d48 // leaq 5(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x484cf162; WORD $0x3459; BYTE $0x0e // vmulps (%rsi,%rcx), %zmm6, %zmm6
	LONG $0x487cd162; WORD $0x3429; BYTE $0x0a // vmovaps %zmm6, (%r10,%rcx)
	LONG $0x06488d48 // leaq 6(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4854f162; WORD $0x2c59; BYTE $0x0e // vmulps (%rsi,%rcx), %zmm5, %zmm5
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x0a // vmovaps %zmm5, (%r10,%rcx)
	LONG $0x07488d48 // leaq 7(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x485cf162; WORD $0x2459; BYTE $0x0e // vmulps (%rsi,%rcx), %zmm4, %zmm4
	LONG $0x487cd162; WORD $0x2429; BYTE $0x0a // vmovaps %zmm4, (%r10,%rcx)
	LONG $0x08488d48 // leaq 8(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4864f162; WORD $0x1c59; BYTE $0x0e // vmulps (%rsi,%rcx), %zmm3, %zmm3
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x0a // vmovaps %zmm3, (%r10,%rcx)
	LONG $0x09488d48 // leaq 9(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x486cf162; WORD $0x1459; BYTE $0x0e // vmulps (%rsi,%rcx), %zmm2, %zmm2
	LONG $0x487cd162; WORD $0x1429; BYTE $0x0a // vmovaps %zmm2, (%r10,%rcx)
	LONG $0x0a488d48 // leaq 10(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x0459; BYTE $0x0e // vmulps (%rsi,%rcx), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x0a // vmovaps %zmm0, (%r10,%rcx)
	LONG $0x0bc08348 // addq $11, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4874f162; WORD $0x0c59; BYTE $0x0e // vmulps (%rsi,%rcx), %zmm1, %zmm1
	// .LBB42_76:
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm1, (%r10,%rax)
	LONG $0x024b8d48 // leaq 2(%rbx), %rcx
	WORD $0x014d; BYTE $0xf0 // addq %r14, %r8
	WORD $0x014d; BYTE $0xf7 // addq %r14, %r15
	WORD $0x8948; BYTE $0xd8 // movq %rbx, %rax
	LONG $0xb04d3b48 // cmpq -80(%rbp), %rcx
	LONG $0xf4b48f0f; WORD $0xffff // jg .LBB42_51
	// .LBB42_67:
	WORD $0x8948; BYTE $0xcb // movq %rcx, %rbx
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x6674 // je .LBB42_68
	LONG $0x400c8d48 // leaq (%rax,%rax,2), %rcx
	LONG $0x487d5262; WORD $0x1c18; BYTE $0xc9 // vbroadcastss (%r9,%rcx,8), %zmm11
	QUAD $0x01c95418487d5262 // vbroadcastss 4(%r9,%rcx,8), %zmm10
	QUAD $0x02c94c18487d5262 // vbroadcastss 8(%r9,%rcx,8), %zmm9
	QUAD $0x03c94418487d5262 // vbroadcastss 12(%r9,%rcx,8), %zmm8
	QUAD $0x04c97c18487dd262 // vbroadcastss 16(%r9,%rcx,8), %zmm7
	QUAD $0x05c97418487dd262 // vbroadcastss 20(%r9,%rcx,8), %zmm6
	QUAD $0x06c96c18487dd262 // vbroadcastss 24(%r9,%rcx,8), %zmm5
	QUAD $0x07c96418487dd262 // vbroadcastss 28(%r9,%rcx,8), %zmm4
	QUAD $0x08c95c18487dd262 // vbroadcastss 32(%r9,%rcx,8), %zmm3
	QUAD $0x09c95418487dd262 // vbroadcastss 36(%r9,%rcx,8), %zmm2
	QUAD $0x0ac94418487dd262 // vbroadcastss 40(%r9,%rcx,8), %zmm0
	LONG $0x107ac1c4; WORD $0xc94c; BYTE $0x2c // vmovss 44(%r9,%rcx,8), %xmm1
	WORD $0x36eb // jmp .LBB42_70
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB42_68:
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	// .LBB42_70:
	LONG $0x487df262; WORD $0xc918 // vbroadcastss %xmm1, %zmm1
	WORD $0x854d; BYTE $0xed // testq %r13, %r13
	LONG $0x007e8e0f; WORD $0x0000 // jle .LBB42_71
	WORD $0xc931 // xorl %ecx, %ecx
	LONG $0xd0658b4c // movq -48(%rbp), %r12
	WORD $0x894c; BYTE $0xee // movq %r13, %rsi
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB42_74:
	LONG $0x487c5162; WORD $0x2428; BYTE $0x24 // vmovaps (%r12), %zmm12
	QUAD $0xfb085cb8581d5262 // vfmadd231ps -20(%r8,%rcx){1to16}, %zmm12, %zmm11
	QUAD $0xfc0854b8581d5262 // vfmadd231ps -16(%r8,%rcx){1to16}, %zmm12, %zmm10
	QUAD $0xfd084cb8581d5262 // vfmadd231ps -12(%r8,%rcx){1to16}, %zmm12, %zmm9
	QUAD $0xfe0844b8581d5262 // vfmadd231ps -8(%r8,%rcx){1to16}, %zmm12, %zmm8
	QUAD $0xff087cb8581dd262 // vfmadd231ps -4(%r8,%rcx){1to16}, %zmm12, %zmm7
	LONG $0x581dd262; WORD $0x34b8; BYTE $0x08 // vfmadd231ps (%r8,%rcx){1to16}, %zmm12, %zmm6
	QUAD $0xfb0f6cb8581dd262 // vfmadd231ps -20(%r15,%rcx){1to16}, %zmm12, %zmm5
	QUAD $0xfc0f64b8581dd262 // vfmadd231ps -16(%r15,%rcx){1to16}, %zmm12, %zmm4
	QUAD $0xfd0f5cb8581dd262 // vfmadd231ps -12(%r15,%rcx){1to16}, %zmm12, %zmm3
	QUAD $0xfe0f54b8581dd262 // vfmadd231ps -8(%r15,%rcx){1to16}, %zmm12, %zmm2
	QUAD $0xff0f44b8581dd262 // vfmadd231ps -4(%r15,%rcx){1to16}, %zmm12, %zmm0
	LONG $0x581dd262; WORD $0x0cb8; BYTE $0x0f // vfmadd231ps (%r15,%rcx){1to16}, %zmm12, %zmm1
	WORD $0x014d; BYTE $0xdc // addq %r11, %r12
	LONG $0x18c18348 // addq $24, %rcx
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0x8f75 // jne .LBB42_74
	// .LBB42_71:
	WORD $0x0148; BYTE $0xc0 // addq %rax, %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x98658b4c // movq -104(%rbp), %r12
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xfd3d840f; WORD $0xffff // je .LBB42_75
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x0a // vmovaps %zmm11, (%r10,%rcx)
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x01c98348 // orq $1, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c7162; WORD $0x1429; BYTE $0x0f // vmovaps %zmm10, (%rdi,%rcx)
	LONG $0x02488d48 // leaq 2(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c7162; WORD $0x0c29; BYTE $0x0f // vmovaps %zmm9, (%rdi,%rcx)
	LONG $0x03488d48 // leaq 3(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c7162; WORD $0x0429; BYTE $0x0f // vmovaps %zmm8, (%rdi,%rcx)
	LONG $0x04488d48 // leaq 4(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x3c29; BYTE $0x0f // vmovaps %zmm7, (%rdi,%rcx)
	LONG $0x05488d48 // leaq 5(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x3429; BYTE $0x0f // vmovaps %zmm6, (%rdi,%rcx)
	LONG $0x06488d48 // leaq 6(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x2c29; BYTE $0x0f // vmovaps %zmm5, (%rdi,%rcx)
	LONG $0x07488d48 // leaq 7(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x2429; BYTE $0x0f // vmovaps %zmm4, (%rdi,%rcx)
	LONG $0x08488d48 // leaq 8(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x0f // vmovaps %zmm3, (%rdi,%rcx)
	LONG $0x09488d48 // leaq 9(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x1429; BYTE $0x0f // vmovaps %zmm2, (%rdi,%rcx)
	LONG $0x0a488d48 // leaq 10(%rax), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x0429; BYTE $0x0f // vmovaps %zmm0, (%rdi,%rcx)
	LONG $0x0bc08348 // addq $11, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0xfffdb5e9; BYTE $0xff // jmp .LBB42_76
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_85:
	QUAD $0x04ffffff28bd8348 // cmpq $4, -216(%rbp)
	LONG $0xf1a28f0f; WORD $0xffff // jg .LBB42_151
	QUAD $0x02ffffff28bd8348 // cmpq $2, -216(%rbp)
	LONG $0x13448e0f; WORD $0x0000 // jle .LBB42_87
	LONG $0x04fa8348 // cmpq $4, %rdx
	LONG $0x14508d0f; WORD $0x0000 // jge .LBB42_103
	WORD $0xc031 // xorl %eax, %eax
	// .LBB42_97:
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x02ce8348 // orq $2, %rsi
	WORD $0x3948; BYTE $0xd6 // cmpq %rdx, %rsi
	LONG $0x189e8e0f; WORD $0x0000 // jle .LBB42_112
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	// .LBB42_99:
	WORD $0x3948; BYTE $0xd1 // cmpq %rdx, %rcx
	LONG $0xf16c8d0f; WORD $0xffff // jge .LBB42_151
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x50408b48 // movq 80(%rax), %rax
	LONG $0xa8758b48 // movq -88(%rbp), %rsi
	LONG $0xf0af0f48 // imulq %rax, %rsi
	LONG $0x90750348 // addq -112(%rbp), %rsi
	LONG $0x68bd8b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rdi
	WORD $0x014c; BYTE $0xd7 // addq %r10, %rdi
	LONG $0x58858b4c; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %r8
	WORD $0x014d; BYTE $0xd0 // addq %r10, %r8
	WORD $0x8948; BYTE $0xcb // movq %rcx, %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x789d0348; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %rbx
	WORD $0x7beb // jmp .LBB42_101
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB42_125:
	LONG $0xb8658b4c // movq -72(%rbp), %r12
	LONG $0x48649162; WORD $0x1c59; BYTE $0x34 // vmulps (%r12,%r14), %zmm3, %zmm3
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x32 // vmovaps %zmm3, (%r10,%r14)
	LONG $0x88758b4c // movq -120(%rbp), %r14
	WORD $0x0149; BYTE $0xce // addq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x486c9162; WORD $0x1459; BYTE $0x34 // vmulps (%r12,%r14), %zmm2, %zmm2
	LONG $0x487c9162; WORD $0x1429; BYTE $0x32 // vmovaps %zmm2, (%r10,%r14)
	LONG $0x48b58b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r14
	WORD $0x0149; BYTE $0xce // addq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x48749162; WORD $0x0c59; BYTE $0x34 // vmulps (%r12,%r14), %zmm1, %zmm1
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x32 // vmovaps %zmm1, (%r10,%r14)
	LONG $0x80758b4c // movq -128(%rbp), %r14
	WORD $0x0149; BYTE $0xce // addq %rcx, %r14
	WORD $0x894d; BYTE $0xf7 // movq %r14, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x487c9162; WORD $0x0459; BYTE $0x3c // vmulps (%r12,%r15), %zmm0, %zmm0
	// .LBB42_126:
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487c9162; WORD $0x0429; BYTE $0x32 // vmovaps %zmm0, (%r10,%r14)
	LONG $0x40c38348 // addq $64, %rbx
	WORD $0x3948; BYTE $0xd1 // cmpq %rdx, %rcx
	LONG $0xf0b9840f; WORD $0xffff // je .LBB42_151
	// .LBB42_101:
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x2474 // je .LBB42_102
	LONG $0xa8758b4c // movq -88(%rbp), %r14
	LONG $0x487d9262; WORD $0x1c18; BYTE $0x31 // vbroadcastss (%r9,%r14), %zmm3
	QUAD $0x01315418487d9262 // vbroadcastss 4(%r9,%r14), %zmm2
	QUAD $0x02314c18487d9262 // vbroadcastss 8(%r9,%r14), %zmm1
	LONG $0x107a81c4; WORD $0x3144; BYTE $0x0c // vmovss 12(%r9,%r14), %xmm0
	WORD $0x10eb // jmp .LBB42_122
	// .LBB42_102:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	// .LBB42_122:
	LONG $0x487df262; WORD $0xc018 // vbroadcastss %xmm0, %zmm0
	WORD $0x8949; BYTE $0xde // movq %rbx, %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xf4 // movq %rsi, %r12
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x3d7e // jle .LBB42_123
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB42_156:
	LONG $0x487cd162; WORD $0x2628 // vmovaps (%r14), %zmm4
	LONG $0x585dd262; WORD $0x1cb8; BYTE $0x24 // vfmadd231ps (%r12){1to16}, %zmm4, %zmm3
	QUAD $0x012454b8585dd262 // vfmadd231ps 4(%r12){1to16}, %zmm4, %zmm2
	QUAD $0x02244cb8585dd262 // vfmadd231ps 8(%r12){1to16}, %zmm4, %zmm1
	QUAD $0x032444b8585dd262 // vfmadd231ps 12(%r12){1to16}, %zmm4, %zmm0
	LONG $0x18c48349 // addq $24, %r12
	WORD $0x014d; BYTE $0xde // addq %r11, %r14
	WORD $0xff49; BYTE $0xcf // decq %r15
	WORD $0xcf75 // jne .LBB42_156
	// .LBB42_123:
	LONG $0xa0758b4c // movq -96(%rbp), %r14
	WORD $0x0149; BYTE $0xce // addq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xfeeb840f; WORD $0xffff // je .LBB42_125
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x32 // vmovaps %zmm3, (%r10,%r14)
	WORD $0x8949; BYTE $0xce // movq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487cb162; WORD $0x1429; BYTE $0x37 // vmovaps %zmm2, (%rdi,%r14)
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm1, (%r8,%r14)
	LONG $0x80758b4c // movq -128(%rbp), %r14
	WORD $0x0149; BYTE $0xce // addq %rcx, %r14
	LONG $0xffff1fe9; BYTE $0xff // jmp .LBB42_126
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_13:
	LONG $0x000004b8; BYTE $0x00 // movl $4, %eax
	LONG $0x70b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -144(%rbp)
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x2beb // jmp .LBB42_14
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_4:
	LONG $0x987d8b4c // movq -104(%rbp), %r15
	LONG $0x04478d49 // leaq 4(%r15), %rax
	QUAD $0x00ffffff70858148; WORD $0x0001; BYTE $0x00 // addq $256, -144(%rbp)
	WORD $0x3948; BYTE $0xd0 // cmpq %rdx, %rax
	LONG $0xf0198f0f; WORD $0xffff // jg .LBB42_5
	// .LBB42_14:
	LONG $0x98458948 // movq %rax, -104(%rbp)
	LONG $0xb07d8348; BYTE $0x00 // cmpq $0, -80(%rbp)
	WORD $0xd97e // jle .LBB42_4
	WORD $0x894c; BYTE $0xfb // movq %r15, %rbx
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x50408b48 // movq 80(%rax), %rax
	LONG $0xd0458948 // movq %rax, -48(%rbp)
	QUAD $0x00000000c5048d48 // leaq (,%rax,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x60858948; WORD $0xffff; BYTE $0xff // movq %rax, -160(%rbp)
	WORD $0x894d; BYTE $0xfd // movq %r15, %r13
	LONG $0x01cd8349 // orq $1, %r13
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	LONG $0x02ce8349 // orq $2, %r14
	WORD $0x894c; BYTE $0xf8 // movq %r15, %rax
	LONG $0x03c88348 // orq $3, %rax
	LONG $0xf0ad894c; WORD $0xfffe; BYTE $0xff // movq %r13, -272(%rbp)
	LONG $0x06e5c149 // shlq $6, %r13
	WORD $0x014d; BYTE $0xd5 // addq %r10, %r13
	LONG $0x30ad894c; WORD $0xffff; BYTE $0xff // movq %r13, -208(%rbp)
	LONG $0xf8b5894c; WORD $0xfffe; BYTE $0xff // movq %r14, -264(%rbp)
	LONG $0x06e6c149 // shlq $6, %r14
	WORD $0x014d; BYTE $0xd6 // addq %r10, %r14
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	WORD $0x014c; BYTE $0xd0 // addq %r10, %rax
	LONG $0x38858948; WORD $0xffff; BYTE $0xff // movq %rax, -200(%rbp)
	WORD $0x894c; BYTE $0xf8 // movq %r15, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	WORD $0x014c; BYTE $0xd0 // addq %r10, %rax
	LONG $0x40858948; WORD $0xffff; BYTE $0xff // movq %rax, -192(%rbp)
	LONG $0x000001b9; BYTE $0x00 // movl $1, %ecx
	WORD $0xff31 // xorl %edi, %edi
	LONG $0x000123e9; BYTE $0x00 // jmp .LBB42_16
	// .LBB42_21:
	WORD $0x894c; BYTE $0xe3 // movq %r12, %rbx
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x487cc162; WORD $0x3c29; BYTE $0x3a // vmovaps %zmm23, (%r10,%rdi)
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x30bd8b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rdi
	LONG $0x487ce162; WORD $0x3429; BYTE $0x0f // vmovaps %zmm22, (%rdi,%rcx)
	LONG $0x487cc162; WORD $0x1c29; BYTE $0x0e // vmovaps %zmm19, (%r14,%rcx)
	LONG $0x38858b4c; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %r8
	LONG $0x487cc162; WORD $0x2c29; BYTE $0x08 // vmovaps %zmm21, (%r8,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x01c98348 // orq $1, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x40bd8b4c; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %r15
	LONG $0x487cc162; WORD $0x1429; BYTE $0x0f // vmovaps %zmm18, (%r15,%rcx)
	LONG $0x487ce162; WORD $0x2429; BYTE $0x0f // vmovaps %zmm20, (%rdi,%rcx)
	LONG $0x487c5162; WORD $0x3c29; BYTE $0x0e // vmovaps %zmm15, (%r14,%rcx)
	LONG $0x487cc162; WORD $0x0c29; BYTE $0x08 // vmovaps %zmm17, (%r8,%rcx)
	LONG $0x024e8d48 // leaq 2(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c5162; WORD $0x2c29; BYTE $0x0f // vmovaps %zmm13, (%r15,%rcx)
	LONG $0x487ce162; WORD $0x0429; BYTE $0x0f // vmovaps %zmm16, (%rdi,%rcx)
	LONG $0x487c5162; WORD $0x1429; BYTE $0x0e // vmovaps %zmm10, (%r14,%rcx)
	LONG $0x487c5162; WORD $0x3429; BYTE $0x08 // vmovaps %zmm14, (%r8,%rcx)
	LONG $0x034e8d48 // leaq 3(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c5162; WORD $0x0c29; BYTE $0x0f // vmovaps %zmm9, (%r15,%rcx)
	LONG $0x487c7162; WORD $0x2429; BYTE $0x0f // vmovaps %zmm12, (%rdi,%rcx)
	LONG $0x487cd162; WORD $0x3429; BYTE $0x0e // vmovaps %zmm6, (%r14,%rcx)
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x08 // vmovaps %zmm11, (%r8,%rcx)
	LONG $0x044e8d48 // leaq 4(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x2429; BYTE $0x0f // vmovaps %zmm4, (%r15,%rcx)
	LONG $0x487c7162; WORD $0x0429; BYTE $0x0f // vmovaps %zmm8, (%rdi,%rcx)
	LONG $0x487cd162; WORD $0x1429; BYTE $0x0e // vmovaps %zmm2, (%r14,%rcx)
	LONG $0x487cd162; WORD $0x3c29; BYTE $0x08 // vmovaps %zmm7, (%r8,%rcx)
	LONG $0x05c68348 // addq $5, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0xc84d8b48 // movq -56(%rbp), %rcx
	WORD $0x0148; BYTE $0xf1 // addq %rsi, %rcx
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x37 // vmovaps %zmm1, (%r15,%rsi)
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x37 // vmovaps %zmm3, (%rdi,%rsi)
	LONG $0x487cd162; WORD $0x0429; BYTE $0x36 // vmovaps %zmm0, (%r14,%rsi)
	// .LBB42_25:
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x0a // vmovaps %zmm5, (%r10,%rcx)
	LONG $0x01488d48 // leaq 1(%rax), %rcx
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	LONG $0xb0453b48 // cmpq -80(%rbp), %rax
	LONG $0xfe2d840f; WORD $0xffff // je .LBB42_4
	// .LBB42_16:
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0x00b1840f; WORD $0x0000 // je .LBB42_17
	LONG $0x7f0c8d48 // leaq (%rdi,%rdi,2), %rcx
	LONG $0x487dc262; WORD $0x1c18; BYTE $0xc9 // vbroadcastss (%r9,%rcx,8), %zmm19
	QUAD $0x01c97c18487d5262 // vbroadcastss 4(%r9,%rcx,8), %zmm15
	QUAD $0x02c95418487d5262 // vbroadcastss 8(%r9,%rcx,8), %zmm10
	QUAD $0x03c97418487dd262 // vbroadcastss 12(%r9,%rcx,8), %zmm6
	QUAD $0x04c95418487dd262 // vbroadcastss 16(%r9,%rcx,8), %zmm2
	QUAD $0x05c94418487dd262 // vbroadcastss 20(%r9,%rcx,8), %zmm0
	LONG $0x487cf162; WORD $0xc828 // vmovaps %zmm0, %zmm1
	LONG $0x487cf162; WORD $0xe228 // vmovaps %zmm2, %zmm4
	LONG $0x487c7162; WORD $0xce28 // vmovaps %zmm6, %zmm9
	LONG $0x487c5162; WORD $0xea28 // vmovaps %zmm10, %zmm13
	LONG $0x487cc162; WORD $0xd728 // vmovaps %zmm15, %zmm18
	LONG $0x487ca162; WORD $0xfb28 // vmovaps %zmm19, %zmm23
	LONG $0x487ca162; WORD $0xf328 // vmovaps %zmm19, %zmm22
	LONG $0x487ca162; WORD $0xeb28 // vmovaps %zmm19, %zmm21
	LONG $0x487cc162; WORD $0xe728 // vmovaps %zmm15, %zmm20
	LONG $0x487cc162; WORD $0xcf28 // vmovaps %zmm15, %zmm17
	LONG $0x487cc162; WORD $0xc228 // vmovaps %zmm10, %zmm16
	LONG $0x487c5162; WORD $0xf228 // vmovaps %zmm10, %zmm14
	LONG $0x487c7162; WORD $0xe628 // vmovaps %zmm6, %zmm12
	LONG $0x487c7162; WORD $0xde28 // vmovaps %zmm6, %zmm11
	LONG $0x487c7162; WORD $0xc228 // vmovaps %zmm2, %zmm8
	LONG $0x487cf162; WORD $0xfa28 // vmovaps %zmm2, %zmm7
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0xe828f8c5 // vmovaps %xmm0, %xmm5
	LONG $0x000087e9; BYTE $0x00 // jmp .LBB42_19
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_17:
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x006ca162; WORD $0xd257 // vxorps %xmm18, %xmm18, %xmm18
	LONG $0x0064a162; WORD $0xdb57 // vxorps %xmm19, %xmm19, %xmm19
	LONG $0x0044a162; WORD $0xff57 // vxorps %xmm23, %xmm23, %xmm23
	LONG $0x004ca162; WORD $0xf657 // vxorps %xmm22, %xmm22, %xmm22
	LONG $0x0054a162; WORD $0xed57 // vxorps %xmm21, %xmm21, %xmm21
	LONG $0x005ca162; WORD $0xe457 // vxorps %xmm20, %xmm20, %xmm20
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	LONG $0x007ca162; WORD $0xc057 // vxorps %xmm16, %xmm16, %xmm16
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	// .LBB42_19:
	WORD $0x8949; BYTE $0xdc // movq %rbx, %r12
	LONG $0x487df262; WORD $0xed18 // vbroadcastss %xmm5, %zmm5
	LONG $0xd05d8b48 // movq -48(%rbp), %rbx
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0x01068e0f; WORD $0x0000 // jle .LBB42_20
	WORD $0x8948; BYTE $0xfe // movq %rdi, %rsi
	QUAD $0xffffff60b5af0f48 // imulq -160(%rbp), %rsi
	LONG $0x90750348 // addq -112(%rbp), %rsi
	LONG $0x708d8b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rcx
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB42_23:
	LONG $0x487d6262; WORD $0x0618 // vbroadcastss (%rsi), %zmm24
	LONG $0x487c6162; WORD $0x4928; BYTE $0xfd // vmovaps -192(%rcx), %zmm25
	LONG $0x487c6162; WORD $0x5128; BYTE $0xfe // vmovaps -128(%rcx), %zmm26
	LONG $0x487c6162; WORD $0x5928; BYTE $0xff // vmovaps -64(%rcx), %zmm27
	LONG $0x487c6162; WORD $0x2128 // vmovaps (%rcx), %zmm28
	LONG $0x403d8262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm23
	LONG $0x403d8262; WORD $0xf2b8 // vfmadd231ps %zmm26, %zmm24, %zmm22
	LONG $0x403d8262; WORD $0xdbb8 // vfmadd231ps %zmm27, %zmm24, %zmm19
	LONG $0x487d6262; WORD $0x6e18; BYTE $0x01 // vbroadcastss 4(%rsi), %zmm29
	LONG $0x401d8262; WORD $0xe8b8 // vfmadd231ps %zmm24, %zmm28, %zmm21
	LONG $0x40158262; WORD $0xd1b8 // vfmadd231ps %zmm25, %zmm29, %zmm18
	LONG $0x40158262; WORD $0xe2b8 // vfmadd231ps %zmm26, %zmm29, %zmm20
	LONG $0x40151262; WORD $0xfbb8 // vfmadd231ps %zmm27, %zmm29, %zmm15
	LONG $0x401d8262; WORD $0xcdb8 // vfmadd231ps %zmm29, %zmm28, %zmm17
	LONG $0x487d6262; WORD $0x4618; BYTE $0x02 // vbroadcastss 8(%rsi), %zmm24
	LONG $0x403d1262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm24, %zmm13
	LONG $0x403d8262; WORD $0xc2b8 // vfmadd231ps %zmm26, %zmm24, %zmm16
	LONG $0x403d1262; WORD $0xd3b8 // vfmadd231ps %zmm27, %zmm24, %zmm10
	LONG $0x487d6262; WORD $0x6e18; BYTE $0x03 // vbroadcastss 12(%rsi), %zmm29
	LONG $0x401d1262; WORD $0xf0b8 // vfmadd231ps %zmm24, %zmm28, %zmm14
	LONG $0x40151262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm29, %zmm9
	LONG $0x40151262; WORD $0xe2b8 // vfmadd231ps %zmm26, %zmm29, %zmm12
	LONG $0x40159262; WORD $0xf3b8 // vfmadd231ps %zmm27, %zmm29, %zmm6
	LONG $0x401d1262; WORD $0xddb8 // vfmadd231ps %zmm29, %zmm28, %zmm11
	LONG $0x487d6262; WORD $0x4618; BYTE $0x04 // vbroadcastss 16(%rsi), %zmm24
	LONG $0x403d9262; WORD $0xe1b8 // vfmadd231ps %zmm25, %zmm24, %zmm4
	LONG $0x403d1262; WORD $0xc2b8 // vfmadd231ps %zmm26, %zmm24, %zmm8
	LONG $0x403d9262; WORD $0xd3b8 // vfmadd231ps %zmm27, %zmm24, %zmm2
	LONG $0x487d6262; WORD $0x6e18; BYTE $0x05 // vbroadcastss 20(%rsi), %zmm29
	LONG $0x401d9262; WORD $0xf8b8 // vfmadd231ps %zmm24, %zmm28, %zmm7
	LONG $0x40159262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm29, %zmm1
	LONG $0x40159262; WORD $0xdab8 // vfmadd231ps %zmm26, %zmm29, %zmm3
	LONG $0x40159262; WORD $0xc3b8 // vfmadd231ps %zmm27, %zmm29, %zmm0
	LONG $0x40159262; WORD $0xecb8 // vfmadd231ps %zmm28, %zmm29, %zmm5
	LONG $0x18c68348 // addq $24, %rsi
	WORD $0x014c; BYTE $0xd9 // addq %r11, %rcx
	WORD $0xff48; BYTE $0xcb // decq %rbx
	LONG $0xff1c850f; WORD $0xffff // jne .LBB42_23
	// .LBB42_20:
	WORD $0x0148; BYTE $0xff // addq %rdi, %rdi
	LONG $0x7f348d48 // leaq (%rdi,%rdi,2), %rsi
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0c3c8d49 // leaq (%r12,%rcx), %rdi
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xfc71850f; WORD $0xffff // jne .LBB42_21
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0xb85d8b48 // movq -72(%rbp), %rbx
	LONG $0x4044e162; WORD $0x3c59; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm23, %zmm23
	LONG $0x487cc162; WORD $0x3c29; BYTE $0x3a // vmovaps %zmm23, (%r10,%rdi)
	LONG $0xf0bd8b4c; WORD $0xfffe; BYTE $0xff // movq -272(%rbp), %r15
	LONG $0x0f3c8d49 // leaq (%r15,%rcx), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x404ce162; WORD $0x3459; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm22, %zmm22
	LONG $0x487cc162; WORD $0x3429; BYTE $0x3a // vmovaps %zmm22, (%r10,%rdi)
	LONG $0xf8858b4c; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %r8
	LONG $0x083c8d49 // leaq (%r8,%rcx), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x4064e162; WORD $0x1c59; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm19, %zmm19
	LONG $0x487cc162; WORD $0x1c29; BYTE $0x3a // vmovaps %zmm19, (%r10,%rdi)
	LONG $0xc86d8b4c // movq -56(%rbp), %r13
	WORD $0x014c; BYTE $0xe9 // addq %r13, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4054e162; WORD $0x1c59; BYTE $0x0b // vmulps (%rbx,%rcx), %zmm21, %zmm19
	LONG $0x487cc162; WORD $0x1c29; BYTE $0x0a // vmovaps %zmm19, (%r10,%rcx)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x01c98348 // orq $1, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0c3c8d49 // leaq (%r12,%rcx), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x406ce162; WORD $0x1459; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm18, %zmm18
	LONG $0x487cc162; WORD $0x1429; BYTE $0x3a // vmovaps %zmm18, (%r10,%rdi)
	LONG $0x0f3c8d49 // leaq (%r15,%rcx), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x405ce162; WORD $0x1459; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm20, %zmm18
	LONG $0x487cc162; WORD $0x1429; BYTE $0x3a // vmovaps %zmm18, (%r10,%rdi)
	LONG $0x083c8d49 // leaq (%r8,%rcx), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x48047162; WORD $0x3c59; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm15, %zmm15
	LONG $0x487c5162; WORD $0x3c29; BYTE $0x3a // vmovaps %zmm15, (%r10,%rdi)
	WORD $0x014c; BYTE $0xe9 // addq %r13, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x40747162; WORD $0x3c59; BYTE $0x0b // vmulps (%rbx,%rcx), %zmm17, %zmm15
	LONG $0x487c5162; WORD $0x3c29; BYTE $0x0a // vmovaps %zmm15, (%r10,%rcx)
	LONG $0x024e8d48 // leaq 2(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0c3c8d49 // leaq (%r12,%rcx), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x48147162; WORD $0x2c59; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm13, %zmm13
	LONG $0x487c5162; WORD $0x2c29; BYTE $0x3a // vmovaps %zmm13, (%r10,%rdi)
	LONG $0x0f3c8d49 // leaq (%r15,%rcx), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x407c7162; WORD $0x2c59; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm16, %zmm13
	LONG $0x487c5162; WORD $0x2c29; BYTE $0x3a // vmovaps %zmm13, (%r10,%rdi)
	LONG $0x083c8d49 // leaq (%r8,%rcx), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x482c7162; WORD $0x1459; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm10, %zmm10
	LONG $0x487c5162; WORD $0x1429; BYTE $0x3a // vmovaps %zmm10, (%r10,%rdi)
	WORD $0x014c; BYTE $0xe9 // addq %r13, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x480c7162; WORD $0x1459; BYTE $0x0b // vmulps (%rbx,%rcx), %zmm14, %zmm10
	LONG $0x487c5162; WORD $0x1429; BYTE $0x0a // vmovaps %zmm10, (%r10,%rcx)
	LONG $0x034e8d48 // leaq 3(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0c3c8d49 // leaq (%r12,%rcx), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x48347162; WORD $0x0c59; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm9, %zmm9
	LONG $0x487c5162; WORD $0x0c29; BYTE $0x3a // vmovaps %zmm9, (%r10,%rdi)
	LONG $0x0f3c8d49 // leaq (%r15,%rcx), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x481c7162; WORD $0x0c59; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm12, %zmm9
	LONG $0x487c5162; WORD $0x0c29; BYTE $0x3a // vmovaps %zmm9, (%r10,%rdi)
	LONG $0x083c8d49 // leaq (%r8,%rcx), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x484cf162; WORD $0x3459; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm6, %zmm6
	LONG $0x487cd162; WORD $0x3429; BYTE $0x3a // vmovaps %zmm6, (%r10,%rdi)
	WORD $0x014c; BYTE $0xe9 // addq %r13, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4824f162; WORD $0x3459; BYTE $0x0b // vmulps (%rbx,%rcx), %zmm11, %zmm6
	LONG $0x487cd162; WORD $0x3429; BYTE $0x0a // vmovaps %zmm6, (%r10,%rcx)
	LONG $0x044e8d48 // leaq 4(%rsi), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0c3c8d49 // leaq (%r12,%rcx), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x485cf162; WORD $0x2459; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm4, %zmm4
	LONG $0x487cd162; WORD $0x2429; BYTE $0x3a // vmovaps %zmm4, (%r10,%rdi)
	LONG $0x0f3c8d49 // leaq (%r15,%rcx), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x483cf162; WORD $0x2459; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm8, %zmm4
	LONG $0x487cd162; WORD $0x2429; BYTE $0x3a // vmovaps %zmm4, (%r10,%rdi)
	LONG $0x083c8d49 // leaq (%r8,%rcx), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x486cf162; WORD $0x1459; BYTE $0x3b // vmulps (%rbx,%rdi), %zmm2, %zmm2
	LONG $0x487cd162; WORD $0x1429; BYTE $0x3a // vmovaps %zmm2, (%r10,%rdi)
	WORD $0x014c; BYTE $0xe9 // addq %r13, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4844f162; WORD $0x1459; BYTE $0x0b // vmulps (%rbx,%rcx), %zmm7, %zmm2
	LONG $0x487cd162; WORD $0x1429; BYTE $0x0a // vmovaps %zmm2, (%r10,%rcx)
	LONG $0x05c68348 // addq $5, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x340c8d49 // leaq (%r12,%rsi), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4874f162; WORD $0x0c59; BYTE $0x0b // vmulps (%rbx,%rcx), %zmm1, %zmm1
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x0a // vmovaps %zmm1, (%r10,%rcx)
	LONG $0x370c8d49 // leaq (%r15,%rsi), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4864f162; WORD $0x0c59; BYTE $0x0b // vmulps (%rbx,%rcx), %zmm3, %zmm1
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x0a // vmovaps %zmm1, (%r10,%rcx)
	LONG $0x300c8d49 // leaq (%r8,%rsi), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x0459; BYTE $0x0b // vmulps (%rbx,%rcx), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x0a // vmovaps %zmm0, (%r10,%rcx)
	WORD $0x014c; BYTE $0xee // addq %r13, %rsi
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4854f162; WORD $0x2c59; BYTE $0x0b // vmulps (%rbx,%rcx), %zmm5, %zmm5
	WORD $0x894c; BYTE $0xe3 // movq %r12, %rbx
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0xfffb2ae9; BYTE $0xff // jmp .LBB42_25
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_6:
	WORD $0x894d; BYTE $0xfd // movq %r15, %r13
	LONG $0x06e5c149 // shlq $6, %r13
	LONG $0x78ad034c; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %r13
	LONG $0xd055894c // movq %r10, -48(%rbp)
	WORD $0x21eb // jmp .LBB42_7
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB42_26:
	LONG $0x987d8b4c // movq -104(%rbp), %r15
	LONG $0x02478d49 // leaq 2(%r15), %rax
	LONG $0x80ed8349 // subq $-128, %r13
	WORD $0x3948; BYTE $0xd0 // cmpq %rdx, %rax
	LONG $0xe9808f0f; WORD $0xffff // jg .LBB42_27
	// .LBB42_7:
	LONG $0x98458948 // movq %rax, -104(%rbp)
	LONG $0xb07d8348; BYTE $0x02 // cmpq $2, -80(%rbp)
	LONG $0xc87d894c // movq %r15, -56(%rbp)
	LONG $0x03c88d0f; WORD $0x0000 // jge .LBB42_29
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	// .LBB42_9:
	LONG $0xb0453b4c // cmpq -80(%rbp), %r8
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	WORD $0xcb7d // jge .LBB42_26
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x50408b48 // movq 80(%rax), %rax
	QUAD $0x00000000c50c8d48 // leaq (,%rax,8), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0x708d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -144(%rbp)
	LONG $0x01778d4c // leaq 1(%rdi), %r14
	WORD $0x894c; BYTE $0xf3 // movq %r14, %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	WORD $0x014c; BYTE $0xd3 // addq %r10, %rbx
	WORD $0x8949; BYTE $0xff // movq %rdi, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	WORD $0x014d; BYTE $0xd7 // addq %r10, %r15
	LONG $0x000176e9; BYTE $0x00 // jmp .LBB42_11
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_44:
	LONG $0xb87d8b48 // movq -72(%rbp), %rdi
	LONG $0x482c3162; WORD $0x1459; BYTE $0x27 // vmulps (%rdi,%r12), %zmm10, %zmm10
	LONG $0x487c1162; WORD $0x1429; BYTE $0x22 // vmovaps %zmm10, (%r10,%r12)
	WORD $0x014c; BYTE $0xf6 // addq %r14, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x48247162; WORD $0x1459; BYTE $0x37 // vmulps (%rdi,%rsi), %zmm11, %zmm10
	LONG $0x487c5162; WORD $0x1429; BYTE $0x32 // vmovaps %zmm10, (%r10,%rsi)
	WORD $0x8948; BYTE $0xce // movq %rcx, %rsi
	LONG $0x01ce8348 // orq $1, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0xc8558b4c // movq -56(%rbp), %r10
	LONG $0x32248d4d // leaq (%r10,%rsi), %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x483c3162; WORD $0x0459; BYTE $0x27 // vmulps (%rdi,%r12), %zmm8, %zmm8
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x487c1162; WORD $0x0429; BYTE $0x22 // vmovaps %zmm8, (%r10,%r12)
	WORD $0x014c; BYTE $0xf6 // addq %r14, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x48347162; WORD $0x0459; BYTE $0x37 // vmulps (%rdi,%rsi), %zmm9, %zmm8
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x487c5162; WORD $0x0429; BYTE $0x32 // vmovaps %zmm8, (%r10,%rsi)
	LONG $0x02718d48 // leaq 2(%rcx), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0xc8558b4c // movq -56(%rbp), %r10
	LONG $0x32248d4d // leaq (%r10,%rsi), %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x484cb162; WORD $0x3459; BYTE $0x27 // vmulps (%rdi,%r12), %zmm6, %zmm6
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x487c9162; WORD $0x3429; BYTE $0x22 // vmovaps %zmm6, (%r10,%r12)
	WORD $0x014c; BYTE $0xf6 // addq %r14, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x4844f162; WORD $0x3459; BYTE $0x37 // vmulps (%rdi,%rsi), %zmm7, %zmm6
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x487cd162; WORD $0x3429; BYTE $0x32 // vmovaps %zmm6, (%r10,%rsi)
	LONG $0x03718d48 // leaq 3(%rcx), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0xc8558b4c // movq -56(%rbp), %r10
	LONG $0x32248d4d // leaq (%r10,%rsi), %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x485cb162; WORD $0x2459; BYTE $0x27 // vmulps (%rdi,%r12), %zmm4, %zmm4
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x487c9162; WORD $0x2429; BYTE $0x22 // vmovaps %zmm4, (%r10,%r12)
	WORD $0x014c; BYTE $0xf6 // addq %r14, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x4854f162; WORD $0x2459; BYTE $0x37 // vmulps (%rdi,%rsi), %zmm5, %zmm4
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x487cd162; WORD $0x2429; BYTE $0x32 // vmovaps %zmm4, (%r10,%rsi)
	LONG $0x04718d48 // leaq 4(%rcx), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0xc8558b4c // movq -56(%rbp), %r10
	LONG $0x32248d4d // leaq (%r10,%rsi), %r12
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x486cb162; WORD $0x1459; BYTE $0x27 // vmulps (%rdi,%r12), %zmm2, %zmm2
	LONG $0x487c9162; WORD $0x1429; BYTE $0x22 // vmovaps %zmm2, (%r10,%r12)
	WORD $0x014c; BYTE $0xf6 // addq %r14, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x4864f162; WORD $0x1459; BYTE $0x37 // vmulps (%rdi,%rsi), %zmm3, %zmm2
	LONG $0x487cd162; WORD $0x1429; BYTE $0x32 // vmovaps %zmm2, (%r10,%rsi)
	LONG $0x05c18348 // addq $5, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0xc8758b48 // movq -56(%rbp), %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cf162; WORD $0x0459; BYTE $0x37 // vmulps (%rdi,%rsi), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x32 // vmovaps %zmm0, (%r10,%rsi)
	WORD $0x014c; BYTE $0xf1 // addq %r14, %rcx
	WORD $0x8948; BYTE $0xce // movq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x4874f162; WORD $0x0c59; BYTE $0x37 // vmulps (%rdi,%rsi), %zmm1, %zmm1
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	WORD $0x8948; BYTE $0xce // movq %rcx, %rsi
	// .LBB42_45:
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x32 // vmovaps %zmm1, (%r10,%rsi)
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0xb0453b4c // cmpq -80(%rbp), %r8
	LONG $0xfe1d840f; WORD $0xffff // je .LBB42_26
	// .LBB42_11:
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x5874 // je .LBB42_12
	LONG $0x400c8d4b // leaq (%r8,%r8,2), %rcx
	LONG $0x487d5262; WORD $0x1418; BYTE $0xc9 // vbroadcastss (%r9,%rcx,8), %zmm10
	QUAD $0x01c94418487d5262 // vbroadcastss 4(%r9,%rcx,8), %zmm8
	QUAD $0x02c97418487dd262 // vbroadcastss 8(%r9,%rcx,8), %zmm6
	QUAD $0x03c96418487dd262 // vbroadcastss 12(%r9,%rcx,8), %zmm4
	QUAD $0x04c95418487dd262 // vbroadcastss 16(%r9,%rcx,8), %zmm2
	QUAD $0x05c94418487dd262 // vbroadcastss 20(%r9,%rcx,8), %zmm0
	LONG $0x487c5162; WORD $0xda28 // vmovaps %zmm10, %zmm11
	LONG $0x487c5162; WORD $0xc828 // vmovaps %zmm8, %zmm9
	LONG $0x487cf162; WORD $0xfe28 // vmovaps %zmm6, %zmm7
	LONG $0x487cf162; WORD $0xec28 // vmovaps %zmm4, %zmm5
	LONG $0x487cf162; WORD $0xda28 // vmovaps %zmm2, %zmm3
	LONG $0xc828f8c5 // vmovaps %xmm0, %xmm1
	WORD $0x35eb // jmp .LBB42_39
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB42_12:
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	// .LBB42_39:
	LONG $0x487df262; WORD $0xc918 // vbroadcastss %xmm1, %zmm1
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00ae8e0f; WORD $0x0000 // jle .LBB42_40
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	QUAD $0xffffff708daf0f48 // imulq -144(%rbp), %rcx
	LONG $0x904d0348 // addq -112(%rbp), %rcx
	WORD $0xf631 // xorl %esi, %esi
	WORD $0x8949; BYTE $0xc4 // movq %rax, %r12
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_43:
	LONG $0x487d7262; WORD $0x2118 // vbroadcastss (%rcx), %zmm12
	QUAD $0x00356c28487c5162 // vmovaps (%r13,%rsi), %zmm13
	QUAD $0x01357428487c5162 // vmovaps 64(%r13,%rsi), %zmm14
	LONG $0x481d5262; WORD $0xd5b8 // vfmadd231ps %zmm13, %zmm12, %zmm10
	LONG $0x480d5262; WORD $0xdcb8 // vfmadd231ps %zmm12, %zmm14, %zmm11
	LONG $0x487d7262; WORD $0x6118; BYTE $0x01 // vbroadcastss 4(%rcx), %zmm12
	LONG $0x481d5262; WORD $0xc5b8 // vfmadd231ps %zmm13, %zmm12, %zmm8
	LONG $0x480d5262; WORD $0xccb8 // vfmadd231ps %zmm12, %zmm14, %zmm9
	LONG $0x487d7262; WORD $0x6118; BYTE $0x02 // vbroadcastss 8(%rcx), %zmm12
	LONG $0x481dd262; WORD $0xf5b8 // vfmadd231ps %zmm13, %zmm12, %zmm6
	LONG $0x480dd262; WORD $0xfcb8 // vfmadd231ps %zmm12, %zmm14, %zmm7
	LONG $0x487d7262; WORD $0x6118; BYTE $0x03 // vbroadcastss 12(%rcx), %zmm12
	LONG $0x481dd262; WORD $0xe5b8 // vfmadd231ps %zmm13, %zmm12, %zmm4
	LONG $0x480dd262; WORD $0xecb8 // vfmadd231ps %zmm12, %zmm14, %zmm5
	LONG $0x487d7262; WORD $0x6118; BYTE $0x04 // vbroadcastss 16(%rcx), %zmm12
	LONG $0x481dd262; WORD $0xd5b8 // vfmadd231ps %zmm13, %zmm12, %zmm2
	LONG $0x480dd262; WORD $0xdcb8 // vfmadd231ps %zmm12, %zmm14, %zmm3
	LONG $0x487d7262; WORD $0x6118; BYTE $0x05 // vbroadcastss 20(%rcx), %zmm12
	LONG $0x481dd262; WORD $0xc5b8 // vfmadd231ps %zmm13, %zmm12, %zmm0
	LONG $0x481dd262; WORD $0xceb8 // vfmadd231ps %zmm14, %zmm12, %zmm1
	LONG $0x18c18348 // addq $24, %rcx
	WORD $0x014c; BYTE $0xde // addq %r11, %rsi
	WORD $0xff49; BYTE $0xcc // decq %r12
	LONG $0xff6f850f; WORD $0xffff // jne .LBB42_43
	// .LBB42_40:
	LONG $0x000c8d4b // leaq (%r8,%r8), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	WORD $0x8948; BYTE $0xce // movq %rcx, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x37248d4c // leaq (%rdi,%rsi), %r12
	LONG $0x06e4c149 // shlq $6, %r12
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xfd1f840f; WORD $0xffff // je .LBB42_44
	LONG $0x487c1162; WORD $0x1429; BYTE $0x22 // vmovaps %zmm10, (%r10,%r12)
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487c7162; WORD $0x1c29; BYTE $0x33 // vmovaps %zmm11, (%rbx,%rsi)
	WORD $0x8948; BYTE $0xce // movq %rcx, %rsi
	LONG $0x01ce8348 // orq $1, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487c5162; WORD $0x0429; BYTE $0x37 // vmovaps %zmm8, (%r15,%rsi)
	LONG $0x487c7162; WORD $0x0c29; BYTE $0x33 // vmovaps %zmm9, (%rbx,%rsi)
	LONG $0x02718d48 // leaq 2(%rcx), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cd162; WORD $0x3429; BYTE $0x37 // vmovaps %zmm6, (%r15,%rsi)
	LONG $0x487cf162; WORD $0x3c29; BYTE $0x33 // vmovaps %zmm7, (%rbx,%rsi)
	LONG $0x03718d48 // leaq 3(%rcx), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cd162; WORD $0x2429; BYTE $0x37 // vmovaps %zmm4, (%r15,%rsi)
	LONG $0x487cf162; WORD $0x2c29; BYTE $0x33 // vmovaps %zmm5, (%rbx,%rsi)
	LONG $0x04718d48 // leaq 4(%rcx), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cd162; WORD $0x1429; BYTE $0x37 // vmovaps %zmm2, (%r15,%rsi)
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x33 // vmovaps %zmm3, (%rbx,%rsi)
	LONG $0x05c18348 // addq $5, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0e348d49 // leaq (%r14,%rcx), %rsi
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x0429; BYTE $0x0f // vmovaps %zmm0, (%r15,%rcx)
	LONG $0xfffde1e9; BYTE $0xff // jmp .LBB42_45
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB42_29:
	WORD $0x894c; BYTE $0xf9 // movq %r15, %rcx
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x50708b48 // movq 80(%rax), %rsi
	QUAD $0x00000000f5048d48 // leaq (,%rsi,8), %rax
	LONG $0x403c8d4c // leaq (%rax,%rax,2), %r15
	LONG $0x01798d48 // leaq 1(%rcx), %rdi
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0x60bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -160(%rbp)
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x014c; BYTE $0xd7 // addq %r10, %rdi
	LONG $0x38bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -200(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	WORD $0x014c; BYTE $0xd0 // addq %r10, %rax
	LONG $0x40858948; WORD $0xffff; BYTE $0xff // movq %rax, -192(%rbp)
	LONG $0x70b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -144(%rbp)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x04e1c148 // shlq $4, %rcx
	LONG $0x49048d48 // leaq (%rcx,%rcx,2), %rax
	LONG $0x30858948; WORD $0xffff; BYTE $0xff // movq %rax, -208(%rbp)
	LONG $0x000002b9; BYTE $0x00 // movl $2, %ecx
	LONG $0x20b58b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rsi
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0x000290e9; BYTE $0x00 // jmp .LBB42_30
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB42_36:
	LONG $0xb8658b4c // movq -72(%rbp), %r12
	LONG $0x4054c162; WORD $0x2c59; BYTE $0x1c // vmulps (%r12,%rbx), %zmm21, %zmm21
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x487cc162; WORD $0x2c29; BYTE $0x1a // vmovaps %zmm21, (%r10,%rbx)
	LONG $0x60858b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rax
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4044c162; WORD $0x2c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm23, %zmm21
	LONG $0x487cc162; WORD $0x2c29; BYTE $0x0a // vmovaps %zmm21, (%r10,%rcx)
	WORD $0x894c; BYTE $0xf1 // movq %r14, %rcx
	LONG $0x01c98348 // orq $1, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0f1c8d48 // leaq (%rdi,%rcx), %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x4064c162; WORD $0x1c59; BYTE $0x1c // vmulps (%r12,%rbx), %zmm19, %zmm19
	LONG $0x487cc162; WORD $0x1c29; BYTE $0x1a // vmovaps %zmm19, (%r10,%rbx)
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x404cc162; WORD $0x1c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm22, %zmm19
	LONG $0x487cc162; WORD $0x1c29; BYTE $0x0a // vmovaps %zmm19, (%r10,%rcx)
	WORD $0x894c; BYTE $0xf1 // movq %r14, %rcx
	LONG $0x02c98348 // orq $2, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0f1c8d48 // leaq (%rdi,%rcx), %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x4074c162; WORD $0x0c59; BYTE $0x1c // vmulps (%r12,%rbx), %zmm17, %zmm17
	LONG $0x487cc162; WORD $0x0c29; BYTE $0x1a // vmovaps %zmm17, (%r10,%rbx)
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x405cc162; WORD $0x0c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm20, %zmm17
	LONG $0x487cc162; WORD $0x0c29; BYTE $0x0a // vmovaps %zmm17, (%r10,%rcx)
	WORD $0x894c; BYTE $0xf1 // movq %r14, %rcx
	LONG $0x03c98348 // orq $3, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0f1c8d48 // leaq (%rdi,%rcx), %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x48045162; WORD $0x3c59; BYTE $0x1c // vmulps (%r12,%rbx), %zmm15, %zmm15
	LONG $0x487c5162; WORD $0x3c29; BYTE $0x1a // vmovaps %zmm15, (%r10,%rbx)
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x406c5162; WORD $0x3c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm18, %zmm15
	LONG $0x487c5162; WORD $0x3c29; BYTE $0x0a // vmovaps %zmm15, (%r10,%rcx)
	LONG $0x044e8d49 // leaq 4(%r14), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0f1c8d48 // leaq (%rdi,%rcx), %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x48145162; WORD $0x2c59; BYTE $0x1c // vmulps (%r12,%rbx), %zmm13, %zmm13
	LONG $0x487c5162; WORD $0x2c29; BYTE $0x1a // vmovaps %zmm13, (%r10,%rbx)
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x407c5162; WORD $0x2c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm16, %zmm13
	LONG $0x487c5162; WORD $0x2c29; BYTE $0x0a // vmovaps %zmm13, (%r10,%rcx)
	LONG $0x054e8d49 // leaq 5(%r14), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0f1c8d48 // leaq (%rdi,%rcx), %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x48245162; WORD $0x1c59; BYTE $0x1c // vmulps (%r12,%rbx), %zmm11, %zmm11
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x1a // vmovaps %zmm11, (%r10,%rbx)
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x480c5162; WORD $0x1c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm14, %zmm11
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x0a // vmovaps %zmm11, (%r10,%rcx)
	LONG $0x064e8d49 // leaq 6(%r14), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0f1c8d48 // leaq (%rdi,%rcx), %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x48345162; WORD $0x0c59; BYTE $0x1c // vmulps (%r12,%rbx), %zmm9, %zmm9
	LONG $0x487c5162; WORD $0x0c29; BYTE $0x1a // vmovaps %zmm9, (%r10,%rbx)
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x481c5162; WORD $0x0c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm12, %zmm9
	LONG $0x487c5162; WORD $0x0c29; BYTE $0x0a // vmovaps %zmm9, (%r10,%rcx)
	LONG $0x074e8d49 // leaq 7(%r14), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0f1c8d48 // leaq (%rdi,%rcx), %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x4844d162; WORD $0x3c59; BYTE $0x1c // vmulps (%r12,%rbx), %zmm7, %zmm7
	LONG $0x487cd162; WORD $0x3c29; BYTE $0x1a // vmovaps %zmm7, (%r10,%rbx)
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x482cd162; WORD $0x3c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm10, %zmm7
	LONG $0x487cd162; WORD $0x3c29; BYTE $0x0a // vmovaps %zmm7, (%r10,%rcx)
	LONG $0x084e8d49 // leaq 8(%r14), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0f1c8d48 // leaq (%rdi,%rcx), %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x4854d162; WORD $0x2c59; BYTE $0x1c // vmulps (%r12,%rbx), %zmm5, %zmm5
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x1a // vmovaps %zmm5, (%r10,%rbx)
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x483cd162; WORD $0x2c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm8, %zmm5
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x0a // vmovaps %zmm5, (%r10,%rcx)
	LONG $0x094e8d49 // leaq 9(%r14), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0f1c8d48 // leaq (%rdi,%rcx), %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x486cd162; WORD $0x1459; BYTE $0x1c // vmulps (%r12,%rbx), %zmm2, %zmm2
	LONG $0x487cd162; WORD $0x1429; BYTE $0x1a // vmovaps %zmm2, (%r10,%rbx)
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x484cd162; WORD $0x1459; BYTE $0x0c // vmulps (%r12,%rcx), %zmm6, %zmm2
	LONG $0x487cd162; WORD $0x1429; BYTE $0x0a // vmovaps %zmm2, (%r10,%rcx)
	LONG $0x0a4e8d49 // leaq 10(%r14), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x0f1c8d48 // leaq (%rdi,%rcx), %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x4874d162; WORD $0x0c59; BYTE $0x1c // vmulps (%r12,%rbx), %zmm1, %zmm1
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x1a // vmovaps %zmm1, (%r10,%rbx)
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x485cd162; WORD $0x0c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm4, %zmm1
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x0a // vmovaps %zmm1, (%r10,%rcx)
	LONG $0x0bc68349 // addq $11, %r14
	LONG $0xf2af0f4c // imulq %rdx, %r14
	LONG $0x370c8d4a // leaq (%rdi,%r14), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x0459; BYTE $0x0c // vmulps (%r12,%rcx), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x0a // vmovaps %zmm0, (%r10,%rcx)
	WORD $0x0149; BYTE $0xc6 // addq %rax, %r14
	WORD $0x894c; BYTE $0xf1 // movq %r14, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4864d162; WORD $0x1c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm3, %zmm3
	WORD $0x894c; BYTE $0xf1 // movq %r14, %rcx
	// .LBB42_37:
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x0a // vmovaps %zmm3, (%r10,%rcx)
	LONG $0x02488d49 // leaq 2(%r8), %rcx
	LONG $0x30b50348; WORD $0xffff; BYTE $0xff // addq -208(%rbp), %rsi
	WORD $0x894d; BYTE $0xc6 // movq %r8, %r14
	LONG $0xb04d3b48 // cmpq -80(%rbp), %rcx
	LONG $0xf93d8f0f; WORD $0xffff // jg .LBB42_9
	// .LBB42_30:
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0x00b6840f; WORD $0x0000 // je .LBB42_31
	LONG $0x760c8d4b // leaq (%r14,%r14,2), %rcx
	LONG $0x487dc262; WORD $0x2c18; BYTE $0xc9 // vbroadcastss (%r9,%rcx,8), %zmm21
	QUAD $0x01c95c18487dc262 // vbroadcastss 4(%r9,%rcx,8), %zmm19
	QUAD $0x02c94c18487dc262 // vbroadcastss 8(%r9,%rcx,8), %zmm17
	QUAD $0x03c97c18487d5262 // vbroadcastss 12(%r9,%rcx,8), %zmm15
	QUAD $0x04c96c18487d5262 // vbroadcastss 16(%r9,%rcx,8), %zmm13
	QUAD $0x05c95c18487d5262 // vbroadcastss 20(%r9,%rcx,8), %zmm11
	QUAD $0x06c94c18487d5262 // vbroadcastss 24(%r9,%rcx,8), %zmm9
	QUAD $0x07c97c18487dd262 // vbroadcastss 28(%r9,%rcx,8), %zmm7
	QUAD $0x08c96c18487dd262 // vbroadcastss 32(%r9,%rcx,8), %zmm5
	QUAD $0x09c95418487dd262 // vbroadcastss 36(%r9,%rcx,8), %zmm2
	QUAD $0x0ac94c18487dd262 // vbroadcastss 40(%r9,%rcx,8), %zmm1
	QUAD $0x0bc94418487dd262 // vbroadcastss 44(%r9,%rcx,8), %zmm0
	LONG $0x487ca162; WORD $0xfd28 // vmovaps %zmm21, %zmm23
	LONG $0x487ca162; WORD $0xf328 // vmovaps %zmm19, %zmm22
	LONG $0x487ca162; WORD $0xe128 // vmovaps %zmm17, %zmm20
	LONG $0x487cc162; WORD $0xd728 // vmovaps %zmm15, %zmm18
	LONG $0x487cc162; WORD $0xc528 // vmovaps %zmm13, %zmm16
	LONG $0x487c5162; WORD $0xf328 // vmovaps %zmm11, %zmm14
	LONG $0x487c5162; WORD $0xe128 // vmovaps %zmm9, %zmm12
	LONG $0x487c7162; WORD $0xd728 // vmovaps %zmm7, %zmm10
	LONG $0x487c7162; WORD $0xc528 // vmovaps %zmm5, %zmm8
	LONG $0x487cf162; WORD $0xf228 // vmovaps %zmm2, %zmm6
	LONG $0x487cf162; WORD $0xe128 // vmovaps %zmm1, %zmm4
	LONG $0xd828f8c5 // vmovaps %xmm0, %xmm3
	LONG $0x000080e9; BYTE $0x00 // jmp .LBB42_33
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB42_31:
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	LONG $0x0064a162; WORD $0xdb57 // vxorps %xmm19, %xmm19, %xmm19
	LONG $0x0054a162; WORD $0xed57 // vxorps %xmm21, %xmm21, %xmm21
	LONG $0x0044a162; WORD $0xff57 // vxorps %xmm23, %xmm23, %xmm23
	LONG $0x004ca162; WORD $0xf657 // vxorps %xmm22, %xmm22, %xmm22
	LONG $0x005ca162; WORD $0xe457 // vxorps %xmm20, %xmm20, %xmm20
	LONG $0x006ca162; WORD $0xd257 // vxorps %xmm18, %xmm18, %xmm18
	LONG $0x007ca162; WORD $0xc057 // vxorps %xmm16, %xmm16, %xmm16
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	// .LBB42_33:
	LONG $0x487df262; WORD $0xdb18 // vbroadcastss %xmm3, %zmm3
	WORD $0x894c; BYTE $0xe9 // movq %r13, %rcx
	WORD $0x8948; BYTE $0xf3 // movq %rsi, %rbx
	LONG $0x70bd8b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rdi
	WORD $0x8949; BYTE $0xfc // movq %rdi, %r12
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	LONG $0x010e8e0f; WORD $0x0000 // jle .LBB42_34
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_153:
	LONG $0x487d6262; WORD $0x4318; BYTE $0xfb // vbroadcastss -20(%rbx), %zmm24
	LONG $0x487c6162; WORD $0x0928 // vmovaps (%rcx), %zmm25
	LONG $0x487c6162; WORD $0x5128; BYTE $0x01 // vmovaps 64(%rcx), %zmm26
	LONG $0x403d8262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm24, %zmm21
	LONG $0x402d8262; WORD $0xf8b8 // vfmadd231ps %zmm24, %zmm26, %zmm23
	LONG $0x487d6262; WORD $0x4318; BYTE $0xfc // vbroadcastss -16(%rbx), %zmm24
	LONG $0x403d8262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm19
	LONG $0x402d8262; WORD $0xf0b8 // vfmadd231ps %zmm24, %zmm26, %zmm22
	LONG $0x487d6262; WORD $0x4318; BYTE $0xfd // vbroadcastss -12(%rbx), %zmm24
	LONG $0x403d8262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm24, %zmm17
	LONG $0x402d8262; WORD $0xe0b8 // vfmadd231ps %zmm24, %zmm26, %zmm20
	LONG $0x487d6262; WORD $0x4318; BYTE $0xfe // vbroadcastss -8(%rbx), %zmm24
	LONG $0x403d1262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm15
	LONG $0x402d8262; WORD $0xd0b8 // vfmadd231ps %zmm24, %zmm26, %zmm18
	LONG $0x487d6262; WORD $0x4318; BYTE $0xff // vbroadcastss -4(%rbx), %zmm24
	LONG $0x403d1262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm24, %zmm13
	LONG $0x402d8262; WORD $0xc0b8 // vfmadd231ps %zmm24, %zmm26, %zmm16
	LONG $0x487d6262; WORD $0x0318 // vbroadcastss (%rbx), %zmm24
	LONG $0x403d1262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm11
	LONG $0x402d1262; WORD $0xf0b8 // vfmadd231ps %zmm24, %zmm26, %zmm14
	QUAD $0xfb3b4418487d2262 // vbroadcastss -20(%rbx,%r15), %zmm24
	LONG $0x403d1262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm24, %zmm9
	LONG $0x402d1262; WORD $0xe0b8 // vfmadd231ps %zmm24, %zmm26, %zmm12
	QUAD $0xfc3b4418487d2262 // vbroadcastss -16(%rbx,%r15), %zmm24
	LONG $0x403d9262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm7
	LONG $0x402d1262; WORD $0xd0b8 // vfmadd231ps %zmm24, %zmm26, %zmm10
	QUAD $0xfd3b4418487d2262 // vbroadcastss -12(%rbx,%r15), %zmm24
	LONG $0x403d9262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm24, %zmm5
	LONG $0x402d1262; WORD $0xc0b8 // vfmadd231ps %zmm24, %zmm26, %zmm8
	QUAD $0xfe3b4418487d2262 // vbroadcastss -8(%rbx,%r15), %zmm24
	LONG $0x403d9262; WORD $0xd1b8 // vfmadd231ps %zmm25, %zmm24, %zmm2
	LONG $0x402d9262; WORD $0xf0b8 // vfmadd231ps %zmm24, %zmm26, %zmm6
	QUAD $0xff3b4418487d2262 // vbroadcastss -4(%rbx,%r15), %zmm24
	LONG $0x403d9262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm24, %zmm1
	LONG $0x402d9262; WORD $0xe0b8 // vfmadd231ps %zmm24, %zmm26, %zmm4
	LONG $0x487d2262; WORD $0x0418; BYTE $0x3b // vbroadcastss (%rbx,%r15), %zmm24
	LONG $0x403d9262; WORD $0xc1b8 // vfmadd231ps %zmm25, %zmm24, %zmm0
	LONG $0x403d9262; WORD $0xdab8 // vfmadd231ps %zmm26, %zmm24, %zmm3
	LONG $0x18c38348 // addq $24, %rbx
	WORD $0x014c; BYTE $0xd9 // addq %r11, %rcx
	WORD $0xff49; BYTE $0xcc // decq %r12
	LONG $0xfefb850f; WORD $0xffff // jne .LBB42_153
	// .LBB42_34:
	WORD $0x014d; BYTE $0xf6 // addq %r14, %r14
	LONG $0x76348d4f // leaq (%r14,%r14,2), %r14
	WORD $0x894c; BYTE $0xf1 // movq %r14, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0x0f1c8d48 // leaq (%rdi,%rcx), %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xfae8840f; WORD $0xffff // je .LBB42_36
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x487cc162; WORD $0x2c29; BYTE $0x1a // vmovaps %zmm21, (%r10,%rbx)
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x38858b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rax
	LONG $0x487ce162; WORD $0x3c29; BYTE $0x08 // vmovaps %zmm23, (%rax,%rcx)
	WORD $0x894c; BYTE $0xf1 // movq %r14, %rcx
	LONG $0x01c98348 // orq $1, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x40bd8b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rdi
	LONG $0x487ce162; WORD $0x1c29; BYTE $0x0f // vmovaps %zmm19, (%rdi,%rcx)
	LONG $0x487ce162; WORD $0x3429; BYTE $0x08 // vmovaps %zmm22, (%rax,%rcx)
	WORD $0x894c; BYTE $0xf1 // movq %r14, %rcx
	LONG $0x02c98348 // orq $2, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487ce162; WORD $0x0c29; BYTE $0x0f // vmovaps %zmm17, (%rdi,%rcx)
	LONG $0x487ce162; WORD $0x2429; BYTE $0x08 // vmovaps %zmm20, (%rax,%rcx)
	WORD $0x894c; BYTE $0xf1 // movq %r14, %rcx
	LONG $0x03c98348 // orq $3, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c7162; WORD $0x3c29; BYTE $0x0f // vmovaps %zmm15, (%rdi,%rcx)
	LONG $0x487ce162; WORD $0x1429; BYTE $0x08 // vmovaps %zmm18, (%rax,%rcx)
	LONG $0x044e8d49 // leaq 4(%r14), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c7162; WORD $0x2c29; BYTE $0x0f // vmovaps %zmm13, (%rdi,%rcx)
	LONG $0x487ce162; WORD $0x0429; BYTE $0x08 // vmovaps %zmm16, (%rax,%rcx)
	LONG $0x054e8d49 // leaq 5(%r14), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c7162; WORD $0x1c29; BYTE $0x0f // vmovaps %zmm11, (%rdi,%rcx)
	LONG $0x487c7162; WORD $0x3429; BYTE $0x08 // vmovaps %zmm14, (%rax,%rcx)
	LONG $0x064e8d49 // leaq 6(%r14), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487c7162; WORD $0x0c29; BYTE $0x0f // vmovaps %zmm9, (%rdi,%rcx)
	LONG $0x487c7162; WORD $0x2429; BYTE $0x08 // vmovaps %zmm12, (%rax,%rcx)
	LONG $0x074e8d49 // leaq 7(%r14), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x3c29; BYTE $0x0f // vmovaps %zmm7, (%rdi,%rcx)
	LONG $0x487c7162; WORD $0x1429; BYTE $0x08 // vmovaps %zmm10, (%rax,%rcx)
	LONG $0x084e8d49 // leaq 8(%r14), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x2c29; BYTE $0x0f // vmovaps %zmm5, (%rdi,%rcx)
	LONG $0x487c7162; WORD $0x0429; BYTE $0x08 // vmovaps %zmm8, (%rax,%rcx)
	LONG $0x094e8d49 // leaq 9(%r14), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x1429; BYTE $0x0f // vmovaps %zmm2, (%rdi,%rcx)
	LONG $0x487cf162; WORD $0x3429; BYTE $0x08 // vmovaps %zmm6, (%rax,%rcx)
	LONG $0x0a4e8d49 // leaq 10(%r14), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x0f // vmovaps %zmm1, (%rdi,%rcx)
	LONG $0x487cf162; WORD $0x2429; BYTE $0x08 // vmovaps %zmm4, (%rax,%rcx)
	LONG $0x0bc68349 // addq $11, %r14
	LONG $0xf2af0f4c // imulq %rdx, %r14
	LONG $0x60858b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rax
	LONG $0x300c8d4a // leaq (%rax,%r14), %rcx
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487cb162; WORD $0x0429; BYTE $0x37 // vmovaps %zmm0, (%rdi,%r14)
	LONG $0xfffbffe9; BYTE $0xff // jmp .LBB42_37
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB42_87:
	LONG $0x04fa8348 // cmpq $4, %rdx
	LONG $0x08098d0f; WORD $0x0000 // jge .LBB42_127
	WORD $0xc031 // xorl %eax, %eax
	// .LBB42_89:
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	LONG $0x02cf8349 // orq $2, %r15
	WORD $0x3949; BYTE $0xd7 // cmpq %rdx, %r15
	LONG $0x0a828e0f; WORD $0x0000 // jle .LBB42_136
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	// .LBB42_91:
	WORD $0x3948; BYTE $0xd1 // cmpq %rdx, %rcx
	LONG $0xde288d0f; WORD $0xffff // jge .LBB42_151
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x50408b48 // movq 80(%rax), %rax
	LONG $0xa8758b48 // movq -88(%rbp), %rsi
	LONG $0xf0af0f48 // imulq %rax, %rsi
	LONG $0x90750348 // addq -112(%rbp), %rsi
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x78bd0348; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %rdi
	WORD $0x46eb // jmp .LBB42_93
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB42_149:
	LONG $0xb8758b4c // movq -72(%rbp), %r14
	LONG $0x48749162; WORD $0x0c59; BYTE $0x06 // vmulps (%r14,%r8), %zmm1, %zmm1
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm1, (%r10,%r8)
	LONG $0x88458b4c // movq -120(%rbp), %r8
	WORD $0x0149; BYTE $0xc8 // addq %rcx, %r8
	WORD $0x894c; BYTE $0xc3 // movq %r8, %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x487cd162; WORD $0x0459; BYTE $0x1e // vmulps (%r14,%rbx), %zmm0, %zmm0
	// .LBB42_150:
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x487c9162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm0, (%r10,%r8)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0x3948; BYTE $0xd1 // cmpq %rdx, %rcx
	LONG $0xddbe840f; WORD $0xffff // je .LBB42_151
	// .LBB42_93:
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x1974 // je .LBB42_94
	LONG $0xa8458b4c // movq -88(%rbp), %r8
	LONG $0x487d9262; WORD $0x0c18; BYTE $0x01 // vbroadcastss (%r9,%r8), %zmm1
	LONG $0x107a81c4; WORD $0x0144; BYTE $0x04 // vmovss 4(%r9,%r8), %xmm0
	WORD $0x0deb // jmp .LBB42_146
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_94:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	// .LBB42_146:
	LONG $0x487df262; WORD $0xc018 // vbroadcastss %xmm0, %zmm0
	WORD $0x8949; BYTE $0xf8 // movq %rdi, %r8
	WORD $0x8948; BYTE $0xc3 // movq %rax, %rbx
	WORD $0x8949; BYTE $0xf6 // movq %rsi, %r14
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x237e // jle .LBB42_147
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB42_159:
	LONG $0x487cd162; WORD $0x1028 // vmovaps (%r8), %zmm2
	LONG $0x586dd262; WORD $0x0eb8 // vfmadd231ps (%r14){1to16}, %zmm2, %zmm1
	LONG $0x586dd262; WORD $0x46b8; BYTE $0x01 // vfmadd231ps 4(%r14){1to16}, %zmm2, %zmm0
	LONG $0x18c68349 // addq $24, %r14
	WORD $0x014d; BYTE $0xd8 // addq %r11, %r8
	WORD $0xff48; BYTE $0xcb // decq %rbx
	WORD $0xe175 // jne .LBB42_159
	// .LBB42_147:
	LONG $0xa0458b4c // movq -96(%rbp), %r8
	WORD $0x0149; BYTE $0xc8 // addq %rcx, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xff4d840f; WORD $0xffff // je .LBB42_149
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm1, (%r10,%r8)
	LONG $0x88458b4c // movq -120(%rbp), %r8
	WORD $0x0149; BYTE $0xc8 // addq %rcx, %r8
	LONG $0xffff61e9; BYTE $0xff // jmp .LBB42_150
	// .LBB42_103:
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x50708b48 // movq 80(%rax), %rsi
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0xc6af0f48 // imulq %rsi, %rax
	LONG $0x90450348 // addq -112(%rbp), %rax
	LONG $0xd0458948 // movq %rax, -48(%rbp)
	LONG $0xa07d8b48 // movq -96(%rbp), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x014c; BYTE $0xd7 // addq %r10, %rdi
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	WORD $0x014c; BYTE $0xd0 // addq %r10, %rax
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	LONG $0x58858b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rax
	LONG $0x021c8d49 // leaq (%r10,%rax), %rbx
	LONG $0x80758b4c // movq -128(%rbp), %r14
	LONG $0x06e6c149 // shlq $6, %r14
	WORD $0x014d; BYTE $0xd6 // addq %r10, %r14
	LONG $0x000004b9; BYTE $0x00 // movl $4, %ecx
	LONG $0x50bd8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r15
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	LONG $0x0001c4e9; BYTE $0x00 // jmp .LBB42_104
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_110:
	LONG $0xb8658b4c // movq -72(%rbp), %r12
	LONG $0x48045162; WORD $0x3c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm15, %zmm15
	LONG $0x487c5162; WORD $0x3c29; BYTE $0x0a // vmovaps %zmm15, (%r10,%rcx)
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x480c5162; WORD $0x3459; BYTE $0x0c // vmulps (%r12,%rcx), %zmm14, %zmm14
	LONG $0x487c5162; WORD $0x3429; BYTE $0x0a // vmovaps %zmm14, (%r10,%rcx)
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	LONG $0x02c18348 // addq $2, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x48245162; WORD $0x1c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm11, %zmm11
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x0a // vmovaps %zmm11, (%r10,%rcx)
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	LONG $0x03c18348 // addq $3, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x48145162; WORD $0x1c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm13, %zmm11
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x0a // vmovaps %zmm11, (%r10,%rcx)
	LONG $0x88458b4c // movq -120(%rbp), %r8
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x482c5162; WORD $0x1459; BYTE $0x0c // vmulps (%r12,%rcx), %zmm10, %zmm10
	LONG $0x487c5162; WORD $0x1429; BYTE $0x0a // vmovaps %zmm10, (%r10,%rcx)
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x481c5162; WORD $0x1459; BYTE $0x0c // vmulps (%r12,%rcx), %zmm12, %zmm10
	LONG $0x487c5162; WORD $0x1429; BYTE $0x0a // vmovaps %zmm10, (%r10,%rcx)
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	LONG $0x02c18348 // addq $2, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4844d162; WORD $0x3c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm7, %zmm7
	LONG $0x487cd162; WORD $0x3c29; BYTE $0x0a // vmovaps %zmm7, (%r10,%rcx)
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	LONG $0x03c18348 // addq $3, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4834d162; WORD $0x3c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm9, %zmm7
	LONG $0x487cd162; WORD $0x3c29; BYTE $0x0a // vmovaps %zmm7, (%r10,%rcx)
	LONG $0x48858b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r8
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4854d162; WORD $0x2c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm5, %zmm5
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x0a // vmovaps %zmm5, (%r10,%rcx)
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x483cd162; WORD $0x2c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm8, %zmm5
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x0a // vmovaps %zmm5, (%r10,%rcx)
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	LONG $0x02c18348 // addq $2, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x486cd162; WORD $0x1459; BYTE $0x0c // vmulps (%r12,%rcx), %zmm2, %zmm2
	LONG $0x487cd162; WORD $0x1429; BYTE $0x0a // vmovaps %zmm2, (%r10,%rcx)
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	LONG $0x03c18348 // addq $3, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x484cd162; WORD $0x1459; BYTE $0x0c // vmulps (%r12,%rcx), %zmm6, %zmm2
	LONG $0x487cd162; WORD $0x1429; BYTE $0x0a // vmovaps %zmm2, (%r10,%rcx)
	LONG $0x80458b4c // movq -128(%rbp), %r8
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x4874d162; WORD $0x0c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm1, %zmm1
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x0a // vmovaps %zmm1, (%r10,%rcx)
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x485cd162; WORD $0x0c59; BYTE $0x0c // vmulps (%r12,%rcx), %zmm4, %zmm1
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x0a // vmovaps %zmm1, (%r10,%rcx)
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	LONG $0x02c18348 // addq $2, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x0459; BYTE $0x0c // vmulps (%r12,%rcx), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x0a // vmovaps %zmm0, (%r10,%rcx)
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	LONG $0x03c18348 // addq $3, %rcx
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48649162; WORD $0x1c59; BYTE $0x04 // vmulps (%r12,%r8), %zmm3, %zmm3
	// .LBB42_111:
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x0a // vmovaps %zmm3, (%r10,%rcx)
	LONG $0x04488d48 // leaq 4(%rax), %rcx
	LONG $0x00c78149; WORD $0x0001; BYTE $0x00 // addq $256, %r15
	WORD $0x8949; BYTE $0xc5 // movq %rax, %r13
	WORD $0x3948; BYTE $0xd1 // cmpq %rdx, %rcx
	LONG $0xe9938f0f; WORD $0xffff // jg .LBB42_97
	// .LBB42_104:
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x7374 // je .LBB42_105
	LONG $0xa84d8b48 // movq -88(%rbp), %rcx
	LONG $0x487d5262; WORD $0x1c18; BYTE $0x09 // vbroadcastss (%r9,%rcx), %zmm11
	QUAD $0x01097c18487dd262 // vbroadcastss 4(%r9,%rcx), %zmm7
	QUAD $0x02095418487dd262 // vbroadcastss 8(%r9,%rcx), %zmm2
	QUAD $0x03094418487dd262 // vbroadcastss 12(%r9,%rcx), %zmm0
	LONG $0x487cf162; WORD $0xc828 // vmovaps %zmm0, %zmm1
	LONG $0x487cf162; WORD $0xea28 // vmovaps %zmm2, %zmm5
	LONG $0x487c7162; WORD $0xd728 // vmovaps %zmm7, %zmm10
	LONG $0x487c5162; WORD $0xfb28 // vmovaps %zmm11, %zmm15
	LONG $0x487c5162; WORD $0xf328 // vmovaps %zmm11, %zmm14
	LONG $0x487c5162; WORD $0xeb28 // vmovaps %zmm11, %zmm13
	LONG $0x487c7162; WORD $0xe728 // vmovaps %zmm7, %zmm12
	LONG $0x487c7162; WORD $0xcf28 // vmovaps %zmm7, %zmm9
	LONG $0x487c7162; WORD $0xc228 // vmovaps %zmm2, %zmm8
	LONG $0x487cf162; WORD $0xf228 // vmovaps %zmm2, %zmm6
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0xd828f8c5 // vmovaps %xmm0, %xmm3
	WORD $0x50eb // jmp .LBB42_107
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB42_105:
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	// .LBB42_107:
	LONG $0x487df262; WORD $0xdb18 // vbroadcastss %xmm3, %zmm3
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0xd0458b4c // movq -48(%rbp), %r8
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00b98e0f; WORD $0x0000 // jle .LBB42_108
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_154:
	LONG $0x487dc262; WORD $0x0018 // vbroadcastss (%r8), %zmm16
	QUAD $0xfd244c28487cc162 // vmovaps -192(%r12), %zmm17
	QUAD $0xfe245428487cc162 // vmovaps -128(%r12), %zmm18
	QUAD $0xff245c28487cc162 // vmovaps -64(%r12), %zmm19
	LONG $0x487cc162; WORD $0x2428; BYTE $0x24 // vmovaps (%r12), %zmm20
	LONG $0x407d3262; WORD $0xf9b8 // vfmadd231ps %zmm17, %zmm16, %zmm15
	LONG $0x407d3262; WORD $0xf2b8 // vfmadd231ps %zmm18, %zmm16, %zmm14
	LONG $0x407d3262; WORD $0xdbb8 // vfmadd231ps %zmm19, %zmm16, %zmm11
	LONG $0x487dc262; WORD $0x6818; BYTE $0x01 // vbroadcastss 4(%r8), %zmm21
	LONG $0x405d3262; WORD $0xe8b8 // vfmadd231ps %zmm16, %zmm20, %zmm13
	LONG $0x40553262; WORD $0xd1b8 // vfmadd231ps %zmm17, %zmm21, %zmm10
	LONG $0x40553262; WORD $0xe2b8 // vfmadd231ps %zmm18, %zmm21, %zmm12
	LONG $0x4055b262; WORD $0xfbb8 // vfmadd231ps %zmm19, %zmm21, %zmm7
	LONG $0x405d3262; WORD $0xcdb8 // vfmadd231ps %zmm21, %zmm20, %zmm9
	LONG $0x487dc262; WORD $0x4018; BYTE $0x02 // vbroadcastss 8(%r8), %zmm16
	LONG $0x407db262; WORD $0xe9b8 // vfmadd231ps %zmm17, %zmm16, %zmm5
	LONG $0x407d3262; WORD $0xc2b8 // vfmadd231ps %zmm18, %zmm16, %zmm8
	LONG $0x407db262; WORD $0xd3b8 // vfmadd231ps %zmm19, %zmm16, %zmm2
	LONG $0x487dc262; WORD $0x6818; BYTE $0x03 // vbroadcastss 12(%r8), %zmm21
	LONG $0x405db262; WORD $0xf0b8 // vfmadd231ps %zmm16, %zmm20, %zmm6
	LONG $0x4055b262; WORD $0xc9b8 // vfmadd231ps %zmm17, %zmm21, %zmm1
	LONG $0x4055b262; WORD $0xe2b8 // vfmadd231ps %zmm18, %zmm21, %zmm4
	LONG $0x4055b262; WORD $0xc3b8 // vfmadd231ps %zmm19, %zmm21, %zmm0
	LONG $0x4055b262; WORD $0xdcb8 // vfmadd231ps %zmm20, %zmm21, %zmm3
	LONG $0x18c08349 // addq $24, %r8
	WORD $0x014d; BYTE $0xdc // addq %r11, %r12
	WORD $0xff48; BYTE $0xc9 // decq %rcx
	LONG $0xff56850f; WORD $0xffff // jne .LBB42_154
	// .LBB42_108:
	LONG $0xa0458b4c // movq -96(%rbp), %r8
	LONG $0x280c8d4b // leaq (%r8,%r13), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xfca1840f; WORD $0xffff // je .LBB42_110
	LONG $0x487c5162; WORD $0x3c29; BYTE $0x0a // vmovaps %zmm15, (%r10,%rcx)
	WORD $0x894c; BYTE $0xe9 // movq %r13, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	QUAD $0x010f7429487c7162 // vmovaps %zmm14, 64(%rdi,%rcx)
	QUAD $0x020f5c29487c7162 // vmovaps %zmm11, 128(%rdi,%rcx)
	WORD $0x894d; BYTE $0xe8 // movq %r13, %r8
	LONG $0x03c88349 // orq $3, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x487c3162; WORD $0x2c29; BYTE $0x07 // vmovaps %zmm13, (%rdi,%r8)
	LONG $0xc8658b4c // movq -56(%rbp), %r12
	LONG $0x487c5162; WORD $0x1429; BYTE $0x0c // vmovaps %zmm10, (%r12,%rcx)
	QUAD $0x010c6429487c5162 // vmovaps %zmm12, 64(%r12,%rcx)
	QUAD $0x020c7c29487cd162 // vmovaps %zmm7, 128(%r12,%rcx)
	LONG $0x487c1162; WORD $0x0c29; BYTE $0x04 // vmovaps %zmm9, (%r12,%r8)
	LONG $0x487cf162; WORD $0x2c29; BYTE $0x0b // vmovaps %zmm5, (%rbx,%rcx)
	QUAD $0x010b4429487c7162 // vmovaps %zmm8, 64(%rbx,%rcx)
	QUAD $0x020b5429487cf162 // vmovaps %zmm2, 128(%rbx,%rcx)
	LONG $0x487cb162; WORD $0x3429; BYTE $0x03 // vmovaps %zmm6, (%rbx,%r8)
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x0e // vmovaps %zmm1, (%r14,%rcx)
	QUAD $0x010e6429487cd162 // vmovaps %zmm4, 64(%r14,%rcx)
	QUAD $0x020e4429487cd162 // vmovaps %zmm0, 128(%r14,%rcx)
	LONG $0x804d8b48 // movq -128(%rbp), %rcx
	WORD $0x014c; BYTE $0xe9 // addq %r13, %rcx
	LONG $0x03c18348 // addq $3, %rcx
	LONG $0xfffd9de9; BYTE $0xff // jmp .LBB42_111
	// .LBB42_112:
	LONG $0xc04d8b48 // movq -64(%rbp), %rcx
	LONG $0x50598b48 // movq 80(%rcx), %rbx
	LONG $0xa8758b4c // movq -88(%rbp), %r14
	LONG $0xf3af0f4c // imulq %rbx, %r14
	LONG $0x9075034c // addq -112(%rbp), %r14
	LONG $0xa04d8b48 // movq -96(%rbp), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	LONG $0xd04d8948 // movq %rcx, -48(%rbp)
	LONG $0x688d8b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rcx
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	LONG $0xc84d8948 // movq %rcx, -56(%rbp)
	LONG $0x588d8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rcx
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	LONG $0x984d8948 // movq %rcx, -104(%rbp)
	LONG $0x807d8b4c // movq -128(%rbp), %r15
	LONG $0x06e7c149 // shlq $6, %r15
	WORD $0x014d; BYTE $0xd7 // addq %r10, %r15
	WORD $0x8949; BYTE $0xc5 // movq %rax, %r13
	LONG $0x06e5c149 // shlq $6, %r13
	LONG $0x0000e6e9; BYTE $0x00 // jmp .LBB42_113
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB42_119:
	LONG $0xb8458b4c // movq -72(%rbp), %r8
	LONG $0x484cd162; WORD $0x3459; BYTE $0x30 // vmulps (%r8,%rsi), %zmm6, %zmm6
	LONG $0x487cd162; WORD $0x3429; BYTE $0x32 // vmovaps %zmm6, (%r10,%rsi)
	LONG $0x38348d48 // leaq (%rax,%rdi), %rsi
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x4844d162; WORD $0x3459; BYTE $0x30 // vmulps (%r8,%rsi), %zmm7, %zmm6
	LONG $0x487cd162; WORD $0x3429; BYTE $0x32 // vmovaps %zmm6, (%r10,%rsi)
	LONG $0x887d8b48 // movq -120(%rbp), %rdi
	LONG $0x38348d48 // leaq (%rax,%rdi), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x485cd162; WORD $0x2459; BYTE $0x30 // vmulps (%r8,%rsi), %zmm4, %zmm4
	LONG $0x487cd162; WORD $0x2429; BYTE $0x32 // vmovaps %zmm4, (%r10,%rsi)
	LONG $0x38348d48 // leaq (%rax,%rdi), %rsi
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x4854d162; WORD $0x2459; BYTE $0x30 // vmulps (%r8,%rsi), %zmm5, %zmm4
	LONG $0x487cd162; WORD $0x2429; BYTE $0x32 // vmovaps %zmm4, (%r10,%rsi)
	LONG $0x48bd8b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rdi
	LONG $0x38348d48 // leaq (%rax,%rdi), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x4874d162; WORD $0x0c59; BYTE $0x30 // vmulps (%r8,%rsi), %zmm1, %zmm1
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x32 // vmovaps %zmm1, (%r10,%rsi)
	LONG $0x38348d48 // leaq (%rax,%rdi), %rsi
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x4864d162; WORD $0x0c59; BYTE $0x30 // vmulps (%r8,%rsi), %zmm3, %zmm1
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x32 // vmovaps %zmm1, (%r10,%rsi)
	LONG $0x807d8b48 // movq -128(%rbp), %rdi
	LONG $0x38348d48 // leaq (%rax,%rdi), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cd162; WORD $0x0459; BYTE $0x30 // vmulps (%r8,%rsi), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x32 // vmovaps %zmm0, (%r10,%rsi)
	LONG $0x38348d48 // leaq (%rax,%rdi), %rsi
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	WORD $0x8948; BYTE $0xf0 // movq %rsi, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x486cd162; WORD $0x1459; BYTE $0x00 // vmulps (%r8,%rax), %zmm2, %zmm2
	// .LBB42_120:
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cd162; WORD $0x1429; BYTE $0x32 // vmovaps %zmm2, (%r10,%rsi)
	LONG $0x02718d48 // leaq 2(%rcx), %rsi
	LONG $0x80ed8349 // subq $-128, %r13
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x3948; BYTE $0xd6 // cmpq %rdx, %rsi
	LONG $0xe6298f0f; WORD $0xffff // jg .LBB42_99
	// .LBB42_113:
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x4674 // je .LBB42_114
	LONG $0xa8758b48 // movq -88(%rbp), %rsi
	LONG $0x487dd262; WORD $0x3418; BYTE $0x31 // vbroadcastss (%r9,%rsi), %zmm6
	QUAD $0x01316418487dd262 // vbroadcastss 4(%r9,%rsi), %zmm4
	QUAD $0x02314c18487dd262 // vbroadcastss 8(%r9,%rsi), %zmm1
	QUAD $0x03314418487dd262 // vbroadcastss 12(%r9,%rsi), %zmm0
	LONG $0x487cf162; WORD $0xfe28 // vmovaps %zmm6, %zmm7
	LONG $0x487cf162; WORD $0xec28 // vmovaps %zmm4, %zmm5
	LONG $0x487cf162; WORD $0xd928 // vmovaps %zmm1, %zmm3
	LONG $0xd028f8c5 // vmovaps %xmm0, %xmm2
	WORD $0x2beb // jmp .LBB42_116
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_114:
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	// .LBB42_116:
	LONG $0x487df262; WORD $0xd218 // vbroadcastss %xmm2, %zmm2
	WORD $0x894d; BYTE $0xec // movq %r13, %r12
	WORD $0x8948; BYTE $0xde // movq %rbx, %rsi
	WORD $0x894c; BYTE $0xf7 // movq %r14, %rdi
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0x78858b4c; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %r8
	WORD $0x6b7e // jle .LBB42_117
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_155:
	LONG $0x487d7262; WORD $0x0718 // vbroadcastss (%rdi), %zmm8
	LONG $0x487c1162; WORD $0x0c28; BYTE $0x20 // vmovaps (%r8,%r12), %zmm9
	QUAD $0x01205428487c1162 // vmovaps 64(%r8,%r12), %zmm10
	LONG $0x483dd262; WORD $0xf1b8 // vfmadd231ps %zmm9, %zmm8, %zmm6
	LONG $0x482dd262; WORD $0xf8b8 // vfmadd231ps %zmm8, %zmm10, %zmm7
	LONG $0x487d7262; WORD $0x4718; BYTE $0x01 // vbroadcastss 4(%rdi), %zmm8
	LONG $0x483dd262; WORD $0xe1b8 // vfmadd231ps %zmm9, %zmm8, %zmm4
	LONG $0x482dd262; WORD $0xe8b8 // vfmadd231ps %zmm8, %zmm10, %zmm5
	LONG $0x487d7262; WORD $0x4718; BYTE $0x02 // vbroadcastss 8(%rdi), %zmm8
	LONG $0x483dd262; WORD $0xc9b8 // vfmadd231ps %zmm9, %zmm8, %zmm1
	LONG $0x482dd262; WORD $0xd8b8 // vfmadd231ps %zmm8, %zmm10, %zmm3
	LONG $0x487d7262; WORD $0x4718; BYTE $0x03 // vbroadcastss 12(%rdi), %zmm8
	LONG $0x483dd262; WORD $0xc1b8 // vfmadd231ps %zmm9, %zmm8, %zmm0
	LONG $0x483dd262; WORD $0xd2b8 // vfmadd231ps %zmm10, %zmm8, %zmm2
	LONG $0x18c78348 // addq $24, %rdi
	WORD $0x014d; BYTE $0xdc // addq %r11, %r12
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0x9a75 // jne .LBB42_155
	// .LBB42_117:
	LONG $0xa07d8b48 // movq -96(%rbp), %rdi
	LONG $0x38348d48 // leaq (%rax,%rdi), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xfe15840f; WORD $0xffff // je .LBB42_119
	LONG $0x487cd162; WORD $0x3429; BYTE $0x32 // vmovaps %zmm6, (%r10,%rsi)
	LONG $0x01788d48 // leaq 1(%rax), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x487cf162; WORD $0x3c29; BYTE $0x3e // vmovaps %zmm7, (%rsi,%rdi)
	LONG $0x80758b48 // movq -128(%rbp), %rsi
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xc8458b4c // movq -56(%rbp), %r8
	LONG $0x487cd162; WORD $0x2429; BYTE $0x00 // vmovaps %zmm4, (%r8,%rax)
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x38 // vmovaps %zmm5, (%r8,%rdi)
	LONG $0x98458b4c // movq -104(%rbp), %r8
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x00 // vmovaps %zmm1, (%r8,%rax)
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x38 // vmovaps %zmm3, (%r8,%rdi)
	LONG $0x487cd162; WORD $0x0429; BYTE $0x07 // vmovaps %zmm0, (%r15,%rax)
	LONG $0xfffe80e9; BYTE $0xff // jmp .LBB42_120
	// .LBB42_127:
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x50488b48 // movq 80(%rax), %rcx
	LONG $0xa8758b48 // movq -88(%rbp), %rsi
	LONG $0xf1af0f48 // imulq %rcx, %rsi
	LONG $0x90750348 // addq -112(%rbp), %rsi
	LONG $0xa07d8b48 // movq -96(%rbp), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x014c; BYTE $0xd7 // addq %r10, %rdi
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	LONG $0x02048d4d // leaq (%r10,%rax), %r8
	LONG $0x0004bf41; WORD $0x0000 // movl $4, %r15d
	LONG $0x509d8b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rbx
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0x0000fae9; BYTE $0x00 // jmp .LBB42_128
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB42_134:
	LONG $0xb86d8b4c // movq -72(%rbp), %r13
	QUAD $0x003d7c5948449162 // vmulps (%r13,%r15), %zmm7, %zmm7
	LONG $0x487c9162; WORD $0x3c29; BYTE $0x3a // vmovaps %zmm7, (%r10,%r15)
	LONG $0x263c8d4f // leaq (%r14,%r12), %r15
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x06e7c149 // shlq $6, %r15
	QUAD $0x003d7459484c9162 // vmulps (%r13,%r15), %zmm6, %zmm6
	LONG $0x487c9162; WORD $0x3429; BYTE $0x3a // vmovaps %zmm6, (%r10,%r15)
	LONG $0x263c8d4f // leaq (%r14,%r12), %r15
	LONG $0x02c78349 // addq $2, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	QUAD $0x003d6459485c9162 // vmulps (%r13,%r15), %zmm4, %zmm4
	LONG $0x487c9162; WORD $0x2429; BYTE $0x3a // vmovaps %zmm4, (%r10,%r15)
	LONG $0x263c8d4f // leaq (%r14,%r12), %r15
	LONG $0x03c78349 // addq $3, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	QUAD $0x003d645948549162 // vmulps (%r13,%r15), %zmm5, %zmm4
	LONG $0x487c9162; WORD $0x2429; BYTE $0x3a // vmovaps %zmm4, (%r10,%r15)
	LONG $0x88658b4c // movq -120(%rbp), %r12
	LONG $0x263c8d4f // leaq (%r14,%r12), %r15
	LONG $0x06e7c149 // shlq $6, %r15
	QUAD $0x003d5459486c9162 // vmulps (%r13,%r15), %zmm2, %zmm2
	LONG $0x487c9162; WORD $0x1429; BYTE $0x3a // vmovaps %zmm2, (%r10,%r15)
	LONG $0x263c8d4f // leaq (%r14,%r12), %r15
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x06e7c149 // shlq $6, %r15
	QUAD $0x003d545948649162 // vmulps (%r13,%r15), %zmm3, %zmm2
	LONG $0x487c9162; WORD $0x1429; BYTE $0x3a // vmovaps %zmm2, (%r10,%r15)
	LONG $0x263c8d4f // leaq (%r14,%r12), %r15
	LONG $0x02c78349 // addq $2, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	QUAD $0x003d4459487c9162 // vmulps (%r13,%r15), %zmm0, %zmm0
	LONG $0x487c9162; WORD $0x0429; BYTE $0x3a // vmovaps %zmm0, (%r10,%r15)
	LONG $0x263c8d4f // leaq (%r14,%r12), %r15
	LONG $0x03c78349 // addq $3, %r15
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	QUAD $0x00354c5948749162 // vmulps (%r13,%r14), %zmm1, %zmm1
	// .LBB42_135:
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x3a // vmovaps %zmm1, (%r10,%r15)
	LONG $0x04788d4c // leaq 4(%rax), %r15
	LONG $0x00c38148; WORD $0x0001; BYTE $0x00 // addq $256, %rbx
	WORD $0x8949; BYTE $0xc6 // movq %rax, %r14
	WORD $0x3949; BYTE $0xd7 // cmpq %rdx, %r15
	LONG $0xf6c08f0f; WORD $0xffff // jg .LBB42_89
	// .LBB42_128:
	WORD $0x894c; BYTE $0xf8 // movq %r15, %rax
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x3c74 // je .LBB42_129
	LONG $0xa87d8b4c // movq -88(%rbp), %r15
	LONG $0x487d9262; WORD $0x2418; BYTE $0x39 // vbroadcastss (%r9,%r15), %zmm4
	QUAD $0x01394418487d9262 // vbroadcastss 4(%r9,%r15), %zmm0
	LONG $0x487cf162; WORD $0xd028 // vmovaps %zmm0, %zmm2
	LONG $0x487cf162; WORD $0xfc28 // vmovaps %zmm4, %zmm7
	LONG $0x487cf162; WORD $0xf428 // vmovaps %zmm4, %zmm6
	LONG $0x487cf162; WORD $0xec28 // vmovaps %zmm4, %zmm5
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0xc828f8c5 // vmovaps %xmm0, %xmm1
	WORD $0x25eb // jmp .LBB42_131
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_129:
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	// .LBB42_131:
	LONG $0x487df262; WORD $0xc918 // vbroadcastss %xmm1, %zmm1
	WORD $0x8949; BYTE $0xdf // movq %rbx, %r15
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x8949; BYTE $0xf5 // movq %rsi, %r13
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0x717e // jle .LBB42_132
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB42_157:
	LONG $0x487d5262; WORD $0x4518; BYTE $0x00 // vbroadcastss (%r13), %zmm8
	LONG $0x487c5162; WORD $0x4f28; BYTE $0xfd // vmovaps -192(%r15), %zmm9
	LONG $0x487c5162; WORD $0x5728; BYTE $0xfe // vmovaps -128(%r15), %zmm10
	LONG $0x487c5162; WORD $0x5f28; BYTE $0xff // vmovaps -64(%r15), %zmm11
	LONG $0x487c5162; WORD $0x2728 // vmovaps (%r15), %zmm12
	LONG $0x483dd262; WORD $0xf9b8 // vfmadd231ps %zmm9, %zmm8, %zmm7
	LONG $0x483dd262; WORD $0xf2b8 // vfmadd231ps %zmm10, %zmm8, %zmm6
	LONG $0x483dd262; WORD $0xe3b8 // vfmadd231ps %zmm11, %zmm8, %zmm4
	LONG $0x487d5262; WORD $0x6d18; BYTE $0x01 // vbroadcastss 4(%r13), %zmm13
	LONG $0x481dd262; WORD $0xe8b8 // vfmadd231ps %zmm8, %zmm12, %zmm5
	LONG $0x4815d262; WORD $0xd1b8 // vfmadd231ps %zmm9, %zmm13, %zmm2
	LONG $0x4815d262; WORD $0xdab8 // vfmadd231ps %zmm10, %zmm13, %zmm3
	LONG $0x4815d262; WORD $0xc3b8 // vfmadd231ps %zmm11, %zmm13, %zmm0
	LONG $0x4815d262; WORD $0xccb8 // vfmadd231ps %zmm12, %zmm13, %zmm1
	LONG $0x18c58349 // addq $24, %r13
	WORD $0x014d; BYTE $0xdf // addq %r11, %r15
	WORD $0xff49; BYTE $0xcc // decq %r12
	WORD $0x9b75 // jne .LBB42_157
	// .LBB42_132:
	LONG $0xa0658b4c // movq -96(%rbp), %r12
	LONG $0x263c8d4f // leaq (%r14,%r12), %r15
	LONG $0x06e7c149 // shlq $6, %r15
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xfe16840f; WORD $0xffff // je .LBB42_134
	LONG $0x487c9162; WORD $0x3c29; BYTE $0x3a // vmovaps %zmm7, (%r10,%r15)
	WORD $0x894d; BYTE $0xf4 // movq %r14, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	QUAD $0x01277429487cb162 // vmovaps %zmm6, 64(%rdi,%r12)
	QUAD $0x02276429487cb162 // vmovaps %zmm4, 128(%rdi,%r12)
	LONG $0x887d8b4c // movq -120(%rbp), %r15
	WORD $0x014d; BYTE $0xf7 // addq %r14, %r15
	LONG $0x03c78349 // addq $3, %r15
	LONG $0x03ce8349 // orq $3, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487cb162; WORD $0x2c29; BYTE $0x37 // vmovaps %zmm5, (%rdi,%r14)
	LONG $0x487c9162; WORD $0x1429; BYTE $0x20 // vmovaps %zmm2, (%r8,%r12)
	QUAD $0x01205c29487c9162 // vmovaps %zmm3, 64(%r8,%r12)
	QUAD $0x02204429487c9162 // vmovaps %zmm0, 128(%r8,%r12)
	LONG $0xfffe8ce9; BYTE $0xff // jmp .LBB42_135
	// .LBB42_136:
	LONG $0xc04d8b48 // movq -64(%rbp), %rcx
	LONG $0x50718b48 // movq 80(%rcx), %rsi
	LONG $0xa87d8b48 // movq -88(%rbp), %rdi
	LONG $0xfeaf0f48 // imulq %rsi, %rdi
	LONG $0x907d0348 // addq -112(%rbp), %rdi
	LONG $0xa0458b4c // movq -96(%rbp), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x014d; BYTE $0xd0 // addq %r10, %r8
	LONG $0x688d8b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rcx
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	LONG $0xd04d8948 // movq %rcx, -48(%rbp)
	WORD $0x8949; BYTE $0xc6 // movq %rax, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x000082e9; BYTE $0x00 // jmp .LBB42_137
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_143:
	LONG $0xb85d8b48 // movq -72(%rbp), %rbx
	LONG $0x4864b162; WORD $0x1c59; BYTE $0x3b // vmulps (%rbx,%r15), %zmm3, %zmm3
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x3a // vmovaps %zmm3, (%r10,%r15)
	LONG $0x203c8d4e // leaq (%rax,%r12), %r15
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x486cb162; WORD $0x1459; BYTE $0x3b // vmulps (%rbx,%r15), %zmm2, %zmm2
	LONG $0x487c9162; WORD $0x1429; BYTE $0x3a // vmovaps %zmm2, (%r10,%r15)
	LONG $0x88658b4c // movq -120(%rbp), %r12
	LONG $0x203c8d4e // leaq (%rax,%r12), %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x487cb162; WORD $0x0459; BYTE $0x3b // vmulps (%rbx,%r15), %zmm0, %zmm0
	LONG $0x487c9162; WORD $0x0429; BYTE $0x3a // vmovaps %zmm0, (%r10,%r15)
	LONG $0x203c8d4e // leaq (%rax,%r12), %r15
	WORD $0xff49; BYTE $0xc7 // incq %r15
	WORD $0x894c; BYTE $0xf8 // movq %r15, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x4874f162; WORD $0x0c59; BYTE $0x03 // vmulps (%rbx,%rax), %zmm1, %zmm1
	// .LBB42_144:
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x3a // vmovaps %zmm1, (%r10,%r15)
	LONG $0x02798d4c // leaq 2(%rcx), %r15
	LONG $0x80ee8349 // subq $-128, %r14
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x3949; BYTE $0xd7 // cmpq %rdx, %r15
	LONG $0xf4c68f0f; WORD $0xffff // jg .LBB42_91
	// .LBB42_137:
	WORD $0x894c; BYTE $0xf9 // movq %r15, %rcx
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x1f74 // je .LBB42_138
	LONG $0xa87d8b4c // movq -88(%rbp), %r15
	LONG $0x487d9262; WORD $0x1c18; BYTE $0x39 // vbroadcastss (%r9,%r15), %zmm3
	QUAD $0x01394418487d9262 // vbroadcastss 4(%r9,%r15), %zmm0
	LONG $0x487cf162; WORD $0xd328 // vmovaps %zmm3, %zmm2
	LONG $0xc828f8c5 // vmovaps %xmm0, %xmm1
	WORD $0x10eb // jmp .LBB42_140
	// .LBB42_138:
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	// .LBB42_140:
	LONG $0x487df262; WORD $0xc918 // vbroadcastss %xmm1, %zmm1
	WORD $0x894d; BYTE $0xf7 // movq %r14, %r15
	WORD $0x8949; BYTE $0xf4 // movq %rsi, %r12
	WORD $0x8949; BYTE $0xfd // movq %rdi, %r13
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x789d8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rbx
	WORD $0x467e // jle .LBB42_141
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB42_158:
	LONG $0x487dd262; WORD $0x6518; BYTE $0x00 // vbroadcastss (%r13), %zmm4
	LONG $0x487cb162; WORD $0x2c28; BYTE $0x3b // vmovaps (%rbx,%r15), %zmm5
	QUAD $0x013b7428487cb162 // vmovaps 64(%rbx,%r15), %zmm6
	LONG $0x485df262; WORD $0xddb8 // vfmadd231ps %zmm5, %zmm4, %zmm3
	LONG $0x484df262; WORD $0xd4b8 // vfmadd231ps %zmm4, %zmm6, %zmm2
	LONG $0x487dd262; WORD $0x6518; BYTE $0x01 // vbroadcastss 4(%r13), %zmm4
	LONG $0x485df262; WORD $0xc5b8 // vfmadd231ps %zmm5, %zmm4, %zmm0
	LONG $0x485df262; WORD $0xceb8 // vfmadd231ps %zmm6, %zmm4, %zmm1
	LONG $0x18c58349 // addq $24, %r13
	WORD $0x014d; BYTE $0xdf // addq %r11, %r15
	WORD $0xff49; BYTE $0xcc // decq %r12
	WORD $0xbf75 // jne .LBB42_158
	// .LBB42_141:
	LONG $0xa0658b4c // movq -96(%rbp), %r12
	LONG $0x203c8d4e // leaq (%rax,%r12), %r15
	LONG $0x06e7c149 // shlq $6, %r15
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xfeda840f; WORD $0xffff // je .LBB42_143
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x3a // vmovaps %zmm3, (%r10,%r15)
	LONG $0x01788d4c // leaq 1(%rax), %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x487c9162; WORD $0x1429; BYTE $0x38 // vmovaps %zmm2, (%r8,%r15)
	LONG $0x887d8b4c // movq -120(%rbp), %r15
	WORD $0x0149; BYTE $0xc7 // addq %rax, %r15
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xd05d8b48 // movq -48(%rbp), %rbx
	LONG $0x487cf162; WORD $0x0429; BYTE $0x03 // vmovaps %zmm0, (%rbx,%rax)
	LONG $0xffff00e9; BYTE $0xff // jmp .LBB42_144
	// .LBB42_152:
	LONG $0xe8c48148; WORD $0x0000; BYTE $0x00 // addq $232, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	BYTE $0x90 // nothing, up to a multiple of 16

	// product_times:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x98ec8148; WORD $0x0000; BYTE $0x00 // subq $152, %rsp
	LONG $0x60578b48 // movq 96(%rdi), %rdx
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0xff408d4c // leaq -1(%rax), %r8
	QUAD $0xfffffffe450c8d48 // leaq -2(,%rax,2), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	WORD $0x8948; BYTE $0xd6 // movq %rdx, %rsi
	WORD $0x2948; BYTE $0xca // subq %rcx, %rdx
	LONG $0x70958948; WORD $0xffff; BYTE $0xff // movq %rdx, -144(%rbp)
	LONG $0x05fa8348 // cmpq $5, %rdx
	LONG $0xc04d0f4c // cmovgeq %rax, %r8
	LONG $0xc845894c // movq %r8, -56(%rbp)
	LONG $0xd07d8948 // movq %rdi, -48(%rbp)
	LONG $0x58478b48 // movq 88(%rdi), %rax
	LONG $0x50858948; WORD $0xffff; BYTE $0xff // movq %rax, -176(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x22888e0f; WORD $0x0000 // jle .LBB43_106
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x18418b4c // movq 24(%rcx), %r8
	LONG $0x20498b4c // movq 32(%rcx), %r9
	LONG $0x08518b4c // movq 8(%rcx), %r10
	LONG $0x10618b4c // movq 16(%rcx), %r12
	LONG $0x30518b48 // movq 48(%rcx), %rdx
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	QUAD $0x00000000fd048d48 // leaq (,%rdi,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0xb0458948 // movq %rax, -80(%rbp)
	LONG $0x3f048d48 // leaq (%rdi,%rdi), %rax
	LONG $0x403c8d48 // leaq (%rax,%rax,2), %rdi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0xfaaf0f48 // imulq %rdx, %rdi
	LONG $0xa07d8948 // movq %rdi, -96(%rbp)
	LONG $0x403c8d48 // leaq (%rax,%rax,2), %rdi
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	LONG $0xfaaf0f48 // imulq %rdx, %rdi
	LONG $0xa87d8948 // movq %rdi, -88(%rbp)
	LONG $0x403c8d48 // leaq (%rax,%rax,2), %rdi
	LONG $0x02c78348 // addq $2, %rdi
	LONG $0xfaaf0f48 // imulq %rdx, %rdi
	LONG $0x807d8948 // movq %rdi, -128(%rbp)
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x03c08348 // addq $3, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x88458948 // movq %rax, -120(%rbp)
	QUAD $0x000000c024bc8d49 // leaq 192(%r12), %rdi
	LONG $0x50418b48 // movq 80(%rcx), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x60858948; WORD $0xffff; BYTE $0xff // movq %rax, -160(%rbp)
	WORD $0x8948; BYTE $0xd3 // movq %rdx, %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x58b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -168(%rbp)
	LONG $0xc045894c // movq %r8, -64(%rbp)
	LONG $0x14408d49 // leaq 20(%r8), %rax
	LONG $0x68858948; WORD $0xffff; BYTE $0xff // movq %rax, -152(%rbp)
	WORD $0xc931 // xorl %ecx, %ecx
	WORD $0x39eb // jmp .LBB43_2
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB43_105:
	LONG $0x488d8b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x58858b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rax
	WORD $0x0149; BYTE $0xc2 // addq %rax, %r10
	WORD $0x0149; BYTE $0xc1 // addq %rax, %r9
	LONG $0x907d8b48 // movq -112(%rbp), %rdi
	LONG $0x60858b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rax
	WORD $0x0148; BYTE $0xc7 // addq %rax, %rdi
	WORD $0x0149; BYTE $0xc4 // addq %rax, %r12
	LONG $0x508d3b48; WORD $0xffff; BYTE $0xff // cmpq -176(%rbp), %rcx
	LONG $0x21a0840f; WORD $0x0000 // je .LBB43_106
	// .LBB43_2:
	LONG $0x488d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -184(%rbp)
	LONG $0x78a5894c; WORD $0xffff; BYTE $0xff // movq %r12, -136(%rbp)
	LONG $0x04fa8348 // cmpq $4, %rdx
	LONG $0x907d8948 // movq %rdi, -112(%rbp)
	LONG $0x0bef8d0f; WORD $0x0000 // jge .LBB43_13
	WORD $0xc931 // xorl %ecx, %ecx
	// .LBB43_5:
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0x02c88348 // orq $2, %rax
	WORD $0x3948; BYTE $0xd0 // cmpq %rdx, %rax
	LONG $0x10cd8e0f; WORD $0x0000 // jle .LBB43_6
	// .LBB43_22:
	WORD $0x3948; BYTE $0xd1 // cmpq %rdx, %rcx
	LONG $0x78a58b4c; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %r12
	LONG $0x0a6d8d0f; WORD $0x0000 // jge .LBB43_57
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0xb8458948 // movq %rax, -72(%rbp)
	WORD $0x1eeb // jmp .LBB43_34
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_33:
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0xb8458348; BYTE $0x40 // addq $64, -72(%rbp)
	WORD $0x3948; BYTE $0xd1 // cmpq %rdx, %rcx
	LONG $0x0a3f840f; WORD $0x0000 // je .LBB43_57
	// .LBB43_34:
	LONG $0xc87d8348; BYTE $0x04 // cmpq $4, -56(%rbp)
	LONG $0x01a48d0f; WORD $0x0000 // jge .LBB43_42
	WORD $0xff31 // xorl %edi, %edi
	// .LBB43_36:
	WORD $0x8948; BYTE $0xfe // movq %rdi, %rsi
	LONG $0x02ce8348 // orq $2, %rsi
	LONG $0xc8753b48 // cmpq -56(%rbp), %rsi
	LONG $0x07318e0f; WORD $0x0000 // jle .LBB43_48
	WORD $0x8949; BYTE $0xf8 // movq %rdi, %r8
	// .LBB43_38:
	LONG $0xc8453b4c // cmpq -56(%rbp), %r8
	LONG $0x78a58b4c; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %r12
	WORD $0xc17d // jge .LBB43_33
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x50708b48 // movq 80(%rax), %rsi
	QUAD $0x00000000f5048d48 // leaq (,%rsi,8), %rax
	LONG $0x403c8d48 // leaq (%rax,%rax,2), %rdi
	LONG $0x0000f2e9; BYTE $0x00 // jmp .LBB43_40
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB43_41:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	// .LBB43_56:
	LONG $0x00048d4b // leaq (%r8,%r8), %rax
	LONG $0x401c8d4c // leaq (%rax,%rax,2), %r11
	LONG $0xdaaf0f4c // imulq %rdx, %r11
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48549162; WORD $0x2c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm5, %zmm5
	LONG $0x487c9162; WORD $0x2c29; BYTE $0x1a // vmovaps %zmm5, (%r10,%r11)
	LONG $0x401c8d4c // leaq (%rax,%rax,2), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0xdaaf0f4c // imulq %rdx, %r11
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x485c9162; WORD $0x2459; BYTE $0x19 // vmulps (%r9,%r11), %zmm4, %zmm4
	LONG $0x487c9162; WORD $0x2429; BYTE $0x1a // vmovaps %zmm4, (%r10,%r11)
	LONG $0x401c8d4c // leaq (%rax,%rax,2), %r11
	LONG $0x02c38349 // addq $2, %r11
	LONG $0xdaaf0f4c // imulq %rdx, %r11
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48649162; WORD $0x1c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm3, %zmm3
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x1a // vmovaps %zmm3, (%r10,%r11)
	LONG $0x401c8d4c // leaq (%rax,%rax,2), %r11
	LONG $0x03c38349 // addq $3, %r11
	LONG $0xdaaf0f4c // imulq %rdx, %r11
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x486c9162; WORD $0x1459; BYTE $0x19 // vmulps (%r9,%r11), %zmm2, %zmm2
	LONG $0x487c9162; WORD $0x1429; BYTE $0x1a // vmovaps %zmm2, (%r10,%r11)
	LONG $0x401c8d4c // leaq (%rax,%rax,2), %r11
	LONG $0x04c38349 // addq $4, %r11
	LONG $0xdaaf0f4c // imulq %rdx, %r11
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48749162; WORD $0x0c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm1, %zmm1
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x1a // vmovaps %zmm1, (%r10,%r11)
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x05c08348 // addq $5, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x0459; BYTE $0x01 // vmulps (%r9,%rax), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm0, (%r10,%rax)
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0xc8453b4c // cmpq -56(%rbp), %r8
	LONG $0xfeb6840f; WORD $0xffff // je .LBB43_33
	// .LBB43_40:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0xff0d8e0f; WORD $0xffff // jle .LBB43_41
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0xc7af0f48 // imulq %rdi, %rax
	LONG $0xc0450348 // addq -64(%rbp), %rax
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xb85d8b4c // movq -72(%rbp), %r11
	WORD $0x8949; BYTE $0xf6 // movq %rsi, %r14
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_55:
	LONG $0x487cd162; WORD $0x3328 // vmovaps (%r11), %zmm6
	LONG $0x584df262; WORD $0x28b8 // vfmadd231ps (%rax){1to16}, %zmm6, %zmm5
	LONG $0x584df262; WORD $0x60b8; BYTE $0x01 // vfmadd231ps 4(%rax){1to16}, %zmm6, %zmm4
	LONG $0x584df262; WORD $0x58b8; BYTE $0x02 // vfmadd231ps 8(%rax){1to16}, %zmm6, %zmm3
	LONG $0x584df262; WORD $0x50b8; BYTE $0x03 // vfmadd231ps 12(%rax){1to16}, %zmm6, %zmm2
	LONG $0x584df262; WORD $0x48b8; BYTE $0x04 // vfmadd231ps 16(%rax){1to16}, %zmm6, %zmm1
	LONG $0x584df262; WORD $0x40b8; BYTE $0x05 // vfmadd231ps 20(%rax){1to16}, %zmm6, %zmm0
	LONG $0x18c08348 // addq $24, %rax
	WORD $0x0149; BYTE $0xdb // addq %rbx, %r11
	WORD $0xff49; BYTE $0xce // decq %r14
	WORD $0xc575 // jne .LBB43_55
	LONG $0xfffeb8e9; BYTE $0xff // jmp .LBB43_56
	// .LBB43_42:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x50708b4c // movq 80(%rax), %r14
	QUAD $0x00000000f5048d4a // leaq (,%r14,8), %rax
	LONG $0x403c8d4c // leaq (%rax,%rax,2), %r15
	LONG $0x000004b8; BYTE $0x00 // movl $4, %eax
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	LONG $0x0003fbe9; BYTE $0x00 // jmp .LBB43_43
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_44:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x007ca162; WORD $0xc057 // vxorps %xmm16, %xmm16, %xmm16
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	LONG $0x006ca162; WORD $0xd257 // vxorps %xmm18, %xmm18, %xmm18
	LONG $0x0064a162; WORD $0xdb57 // vxorps %xmm19, %xmm19, %xmm19
	LONG $0x005ca162; WORD $0xe457 // vxorps %xmm20, %xmm20, %xmm20
	LONG $0x0054a162; WORD $0xed57 // vxorps %xmm21, %xmm21, %xmm21
	LONG $0x004ca162; WORD $0xf657 // vxorps %xmm22, %xmm22, %xmm22
	LONG $0x0044a162; WORD $0xff57 // vxorps %xmm23, %xmm23, %xmm23
	// .LBB43_45:
	WORD $0x014d; BYTE $0xed // addq %r13, %r13
	QUAD $0x000000006d048d4a // leaq (,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x4044c162; WORD $0x3c59; BYTE $0x01 // vmulps (%r9,%rax), %zmm23, %zmm23
	LONG $0x487cc162; WORD $0x3c29; BYTE $0x02 // vmovaps %zmm23, (%r10,%rax)
	QUAD $0x000000016d048d4a // leaq 1(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x404cc162; WORD $0x3459; BYTE $0x01 // vmulps (%r9,%rax), %zmm22, %zmm22
	LONG $0x487cc162; WORD $0x3429; BYTE $0x02 // vmovaps %zmm22, (%r10,%rax)
	QUAD $0x000000026d048d4a // leaq 2(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x4054c162; WORD $0x2c59; BYTE $0x01 // vmulps (%r9,%rax), %zmm21, %zmm21
	LONG $0x487cc162; WORD $0x2c29; BYTE $0x02 // vmovaps %zmm21, (%r10,%rax)
	QUAD $0x000000036d048d4a // leaq 3(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x405cc162; WORD $0x2459; BYTE $0x01 // vmulps (%r9,%rax), %zmm20, %zmm20
	LONG $0x487cc162; WORD $0x2429; BYTE $0x02 // vmovaps %zmm20, (%r10,%rax)
	QUAD $0x000000046d048d4a // leaq 4(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x4064c162; WORD $0x1c59; BYTE $0x01 // vmulps (%r9,%rax), %zmm19, %zmm19
	LONG $0x487cc162; WORD $0x1c29; BYTE $0x02 // vmovaps %zmm19, (%r10,%rax)
	QUAD $0x000000056d048d4a // leaq 5(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x406cc162; WORD $0x1459; BYTE $0x01 // vmulps (%r9,%rax), %zmm18, %zmm18
	LONG $0x487cc162; WORD $0x1429; BYTE $0x02 // vmovaps %zmm18, (%r10,%rax)
	QUAD $0x000000066d048d4a // leaq 6(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x4074c162; WORD $0x0c59; BYTE $0x01 // vmulps (%r9,%rax), %zmm17, %zmm17
	LONG $0x487cc162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm17, (%r10,%rax)
	QUAD $0x000000076d048d4a // leaq 7(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x407cc162; WORD $0x0459; BYTE $0x01 // vmulps (%r9,%rax), %zmm16, %zmm16
	LONG $0x487cc162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm16, (%r10,%rax)
	QUAD $0x000000086d048d4a // leaq 8(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x48045162; WORD $0x3c59; BYTE $0x01 // vmulps (%r9,%rax), %zmm15, %zmm15
	LONG $0x487c5162; WORD $0x3c29; BYTE $0x02 // vmovaps %zmm15, (%r10,%rax)
	QUAD $0x000000096d048d4a // leaq 9(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x480c5162; WORD $0x3459; BYTE $0x01 // vmulps (%r9,%rax), %zmm14, %zmm14
	LONG $0x487c5162; WORD $0x3429; BYTE $0x02 // vmovaps %zmm14, (%r10,%rax)
	QUAD $0x0000000a6d048d4a // leaq 10(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x48145162; WORD $0x2c59; BYTE $0x01 // vmulps (%r9,%rax), %zmm13, %zmm13
	LONG $0x487c5162; WORD $0x2c29; BYTE $0x02 // vmovaps %zmm13, (%r10,%rax)
	QUAD $0x0000000b6d048d4a // leaq 11(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x481c5162; WORD $0x2459; BYTE $0x01 // vmulps (%r9,%rax), %zmm12, %zmm12
	LONG $0x487c5162; WORD $0x2429; BYTE $0x02 // vmovaps %zmm12, (%r10,%rax)
	QUAD $0x0000000c6d048d4a // leaq 12(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x48245162; WORD $0x1c59; BYTE $0x01 // vmulps (%r9,%rax), %zmm11, %zmm11
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x02 // vmovaps %zmm11, (%r10,%rax)
	QUAD $0x0000000d6d048d4a // leaq 13(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x482c5162; WORD $0x1459; BYTE $0x01 // vmulps (%r9,%rax), %zmm10, %zmm10
	LONG $0x487c5162; WORD $0x1429; BYTE $0x02 // vmovaps %zmm10, (%r10,%rax)
	QUAD $0x0000000e6d048d4a // leaq 14(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x48345162; WORD $0x0c59; BYTE $0x01 // vmulps (%r9,%rax), %zmm9, %zmm9
	LONG $0x487c5162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm9, (%r10,%rax)
	QUAD $0x0000000f6d048d4a // leaq 15(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x483c5162; WORD $0x0459; BYTE $0x01 // vmulps (%r9,%rax), %zmm8, %zmm8
	LONG $0x487c5162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm8, (%r10,%rax)
	QUAD $0x000000106d048d4a // leaq 16(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x4844d162; WORD $0x3c59; BYTE $0x01 // vmulps (%r9,%rax), %zmm7, %zmm7
	LONG $0x487cd162; WORD $0x3c29; BYTE $0x02 // vmovaps %zmm7, (%r10,%rax)
	QUAD $0x000000116d048d4a // leaq 17(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x484cd162; WORD $0x3459; BYTE $0x01 // vmulps (%r9,%rax), %zmm6, %zmm6
	LONG $0x487cd162; WORD $0x3429; BYTE $0x02 // vmovaps %zmm6, (%r10,%rax)
	QUAD $0x000000126d048d4a // leaq 18(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x4854d162; WORD $0x2c59; BYTE $0x01 // vmulps (%r9,%rax), %zmm5, %zmm5
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x02 // vmovaps %zmm5, (%r10,%rax)
	QUAD $0x000000136d048d4a // leaq 19(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x485cd162; WORD $0x2459; BYTE $0x01 // vmulps (%r9,%rax), %zmm4, %zmm4
	LONG $0x487cd162; WORD $0x2429; BYTE $0x02 // vmovaps %zmm4, (%r10,%rax)
	QUAD $0x000000146d048d4a // leaq 20(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x4864d162; WORD $0x1c59; BYTE $0x01 // vmulps (%r9,%rax), %zmm3, %zmm3
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x02 // vmovaps %zmm3, (%r10,%rax)
	QUAD $0x000000156d048d4a // leaq 21(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x486cd162; WORD $0x1459; BYTE $0x01 // vmulps (%r9,%rax), %zmm2, %zmm2
	LONG $0x487cd162; WORD $0x1429; BYTE $0x02 // vmovaps %zmm2, (%r10,%rax)
	QUAD $0x000000166d048d4a // leaq 22(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x4874d162; WORD $0x0c59; BYTE $0x01 // vmulps (%r9,%rax), %zmm1, %zmm1
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm1, (%r10,%rax)
	QUAD $0x000000176d048d4a // leaq 23(,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x0459; BYTE $0x01 // vmulps (%r9,%rax), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm0, (%r10,%rax)
	LONG $0x04478d48 // leaq 4(%rdi), %rax
	WORD $0x8949; BYTE $0xfd // movq %rdi, %r13
	LONG $0xc8453b48 // cmpq -56(%rbp), %rax
	LONG $0xfa428f0f; WORD $0xffff // jg .LBB43_36
	// .LBB43_43:
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	WORD $0x854d; BYTE $0xf6 // testq %r14, %r14
	LONG $0xfc088e0f; WORD $0xffff // jle .LBB43_44
	WORD $0x894c; BYTE $0xee // movq %r13, %rsi
	LONG $0xf7af0f49 // imulq %r15, %rsi
	LONG $0xc0750348 // addq -64(%rbp), %rsi
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xb8458b4c // movq -72(%rbp), %r8
	WORD $0x894d; BYTE $0xf3 // movq %r14, %r11
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x007ca162; WORD $0xc057 // vxorps %xmm16, %xmm16, %xmm16
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	LONG $0x006ca162; WORD $0xd257 // vxorps %xmm18, %xmm18, %xmm18
	LONG $0x0064a162; WORD $0xdb57 // vxorps %xmm19, %xmm19, %xmm19
	LONG $0x005ca162; WORD $0xe457 // vxorps %xmm20, %xmm20, %xmm20
	LONG $0x0054a162; WORD $0xed57 // vxorps %xmm21, %xmm21, %xmm21
	LONG $0x004ca162; WORD $0xf657 // vxorps %xmm22, %xmm22, %xmm22
	LONG $0x0044a162; WORD $0xff57 // vxorps %xmm23, %xmm23, %xmm23
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB43_47:
	LONG $0x487c4162; WORD $0x0028 // vmovaps (%r8), %zmm24
	LONG $0x503de262; WORD $0x3eb8 // vfmadd231ps (%rsi){1to16}, %zmm24, %zmm23
	LONG $0x503de262; WORD $0x76b8; BYTE $0x01 // vfmadd231ps 4(%rsi){1to16}, %zmm24, %zmm22
	LONG $0x503de262; WORD $0x6eb8; BYTE $0x02 // vfmadd231ps 8(%rsi){1to16}, %zmm24, %zmm21
	LONG $0x503de262; WORD $0x66b8; BYTE $0x03 // vfmadd231ps 12(%rsi){1to16}, %zmm24, %zmm20
	LONG $0x503de262; WORD $0x5eb8; BYTE $0x04 // vfmadd231ps 16(%rsi){1to16}, %zmm24, %zmm19
	LONG $0x503de262; WORD $0x56b8; BYTE $0x05 // vfmadd231ps 20(%rsi){1to16}, %zmm24, %zmm18
	LONG $0x503da262; WORD $0x0cb8; BYTE $0x3e // vfmadd231ps (%rsi,%r15){1to16}, %zmm24, %zmm17
	QUAD $0x013e44b8503da262 // vfmadd231ps 4(%rsi,%r15){1to16}, %zmm24, %zmm16
	QUAD $0x023e7cb8503d3262 // vfmadd231ps 8(%rsi,%r15){1to16}, %zmm24, %zmm15
	QUAD $0x033e74b8503d3262 // vfmadd231ps 12(%rsi,%r15){1to16}, %zmm24, %zmm14
	QUAD $0x043e6cb8503d3262 // vfmadd231ps 16(%rsi,%r15){1to16}, %zmm24, %zmm13
	LONG $0x3e048d4a // leaq (%rsi,%r15), %rax
	QUAD $0x053e64b8503d3262 // vfmadd231ps 20(%rsi,%r15){1to16}, %zmm24, %zmm12
	LONG $0x38248d4e // leaq (%rax,%r15), %r12
	LONG $0x503d5262; WORD $0x1cb8; BYTE $0x07 // vfmadd231ps (%r15,%rax){1to16}, %zmm24, %zmm11
	QUAD $0x010754b8503d5262 // vfmadd231ps 4(%r15,%rax){1to16}, %zmm24, %zmm10
	QUAD $0x02074cb8503d5262 // vfmadd231ps 8(%r15,%rax){1to16}, %zmm24, %zmm9
	QUAD $0x030744b8503d5262 // vfmadd231ps 12(%r15,%rax){1to16}, %zmm24, %zmm8
	QUAD $0x04077cb8503dd262 // vfmadd231ps 16(%r15,%rax){1to16}, %zmm24, %zmm7
	QUAD $0x050774b8503dd262 // vfmadd231ps 20(%r15,%rax){1to16}, %zmm24, %zmm6
	LONG $0x503d9262; WORD $0x2cb8; BYTE $0x27 // vfmadd231ps (%r15,%r12){1to16}, %zmm24, %zmm5
	QUAD $0x012764b8503d9262 // vfmadd231ps 4(%r15,%r12){1to16}, %zmm24, %zmm4
	QUAD $0x02275cb8503d9262 // vfmadd231ps 8(%r15,%r12){1to16}, %zmm24, %zmm3
	QUAD $0x032754b8503d9262 // vfmadd231ps 12(%r15,%r12){1to16}, %zmm24, %zmm2
	QUAD $0x04274cb8503d9262 // vfmadd231ps 16(%r15,%r12){1to16}, %zmm24, %zmm1
	QUAD $0x052744b8503d9262 // vfmadd231ps 20(%r15,%r12){1to16}, %zmm24, %zmm0
	LONG $0x18c68348 // addq $24, %rsi
	WORD $0x0149; BYTE $0xd8 // addq %rbx, %r8
	WORD $0xff49; BYTE $0xcb // decq %r11
	LONG $0xff2c850f; WORD $0xffff // jne .LBB43_47
	LONG $0xfffb0fe9; BYTE $0xff // jmp .LBB43_45
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_48:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x50408b48 // movq 80(%rax), %rax
	QUAD $0x00000000fd048d4c // leaq (,%rdi,8), %r8
	LONG $0x401c8d4f // leaq (%r8,%r8,2), %r11
	LONG $0xd8af0f4c // imulq %rax, %r11
	LONG $0x68a58b4c; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %r12
	WORD $0x014d; BYTE $0xe3 // addq %r12, %r11
	WORD $0x8949; BYTE $0xc6 // movq %rax, %r14
	LONG $0x04e6c149 // shlq $4, %r14
	LONG $0x76348d4f // leaq (%r14,%r14,2), %r14
	LONG $0x403c8d4f // leaq (%r8,%r8,2), %r15
	LONG $0x18c78349 // addq $24, %r15
	LONG $0xf8af0f4c // imulq %rax, %r15
	WORD $0x014d; BYTE $0xe7 // addq %r12, %r15
	LONG $0x0001e0e9; BYTE $0x00 // jmp .LBB43_49
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_50:
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	// .LBB43_51:
	WORD $0x0148; BYTE $0xff // addq %rdi, %rdi
	LONG $0x7f348d48 // leaq (%rdi,%rdi,2), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x48245162; WORD $0x1c59; BYTE $0x31 // vmulps (%r9,%rsi), %zmm11, %zmm11
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x32 // vmovaps %zmm11, (%r10,%rsi)
	LONG $0x7f348d48 // leaq (%rdi,%rdi,2), %rsi
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x482c5162; WORD $0x1459; BYTE $0x31 // vmulps (%r9,%rsi), %zmm10, %zmm10
	LONG $0x487c5162; WORD $0x1429; BYTE $0x32 // vmovaps %zmm10, (%r10,%rsi)
	LONG $0x7f348d48 // leaq (%rdi,%rdi,2), %rsi
	LONG $0x02c68348 // addq $2, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x48345162; WORD $0x0c59; BYTE $0x31 // vmulps (%r9,%rsi), %zmm9, %zmm9
	LONG $0x487c5162; WORD $0x0c29; BYTE $0x32 // vmovaps %zmm9, (%r10,%rsi)
	LONG $0x7f348d48 // leaq (%rdi,%rdi,2), %rsi
	LONG $0x03c68348 // addq $3, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x483c5162; WORD $0x0459; BYTE $0x31 // vmulps (%r9,%rsi), %zmm8, %zmm8
	LONG $0x487c5162; WORD $0x0429; BYTE $0x32 // vmovaps %zmm8, (%r10,%rsi)
	LONG $0x7f348d48 // leaq (%rdi,%rdi,2), %rsi
	LONG $0x04c68348 // addq $4, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x4844d162; WORD $0x3c59; BYTE $0x31 // vmulps (%r9,%rsi), %zmm7, %zmm7
	LONG $0x487cd162; WORD $0x3c29; BYTE $0x32 // vmovaps %zmm7, (%r10,%rsi)
	LONG $0x7f348d48 // leaq (%rdi,%rdi,2), %rsi
	LONG $0x05c68348 // addq $5, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x484cd162; WORD $0x3459; BYTE $0x31 // vmulps (%r9,%rsi), %zmm6, %zmm6
	LONG $0x487cd162; WORD $0x3429; BYTE $0x32 // vmovaps %zmm6, (%r10,%rsi)
	LONG $0x7f348d48 // leaq (%rdi,%rdi,2), %rsi
	LONG $0x06c68348 // addq $6, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x4854d162; WORD $0x2c59; BYTE $0x31 // vmulps (%r9,%rsi), %zmm5, %zmm5
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x32 // vmovaps %zmm5, (%r10,%rsi)
	LONG $0x7f348d48 // leaq (%rdi,%rdi,2), %rsi
	LONG $0x07c68348 // addq $7, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x485cd162; WORD $0x2459; BYTE $0x31 // vmulps (%r9,%rsi), %zmm4, %zmm4
	LONG $0x487cd162; WORD $0x2429; BYTE $0x32 // vmovaps %zmm4, (%r10,%rsi)
	LONG $0x7f348d48 // leaq (%rdi,%rdi,2), %rsi
	LONG $0x08c68348 // addq $8, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x4864d162; WORD $0x1c59; BYTE $0x31 // vmulps (%r9,%rsi), %zmm3, %zmm3
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x32 // vmovaps %zmm3, (%r10,%rsi)
	LONG $0x7f348d48 // leaq (%rdi,%rdi,2), %rsi
	LONG $0x09c68348 // addq $9, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x486cd162; WORD $0x1459; BYTE $0x31 // vmulps (%r9,%rsi), %zmm2, %zmm2
	LONG $0x487cd162; WORD $0x1429; BYTE $0x32 // vmovaps %zmm2, (%r10,%rsi)
	LONG $0x7f348d48 // leaq (%rdi,%rdi,2), %rsi
	LONG $0x0ac68348 // addq $10, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x4874d162; WORD $0x0c59; BYTE $0x31 // vmulps (%r9,%rsi), %zmm1, %zmm1
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x32 // vmovaps %zmm1, (%r10,%rsi)
	LONG $0x7f348d48 // leaq (%rdi,%rdi,2), %rsi
	LONG $0x0bc68348 // addq $11, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cd162; WORD $0x0459; BYTE $0x31 // vmulps (%r9,%rsi), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x32 // vmovaps %zmm0, (%r10,%rsi)
	LONG $0x02708d49 // leaq 2(%r8), %rsi
	WORD $0x014d; BYTE $0xf3 // addq %r14, %r11
	WORD $0x014d; BYTE $0xf7 // addq %r14, %r15
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	LONG $0xc8753b48 // cmpq -56(%rbp), %rsi
	LONG $0xf6b18f0f; WORD $0xffff // jg .LBB43_38
	// .LBB43_49:
	WORD $0x8949; BYTE $0xf0 // movq %rsi, %r8
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0xfe1f8e0f; WORD $0xffff // jle .LBB43_50
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	LONG $0xb86d8b4c // movq -72(%rbp), %r13
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_53:
	LONG $0x487c5162; WORD $0x6528; BYTE $0x00 // vmovaps (%r13), %zmm12
	QUAD $0xfb235cb8581d1262 // vfmadd231ps -20(%r11,%r12){1to16}, %zmm12, %zmm11
	QUAD $0xfc2354b8581d1262 // vfmadd231ps -16(%r11,%r12){1to16}, %zmm12, %zmm10
	QUAD $0xfd234cb8581d1262 // vfmadd231ps -12(%r11,%r12){1to16}, %zmm12, %zmm9
	QUAD $0xfe2344b8581d1262 // vfmadd231ps -8(%r11,%r12){1to16}, %zmm12, %zmm8
	QUAD $0xff237cb8581d9262 // vfmadd231ps -4(%r11,%r12){1to16}, %zmm12, %zmm7
	LONG $0x581d9262; WORD $0x34b8; BYTE $0x23 // vfmadd231ps (%r11,%r12){1to16}, %zmm12, %zmm6
	QUAD $0xfb276cb8581d9262 // vfmadd231ps -20(%r15,%r12){1to16}, %zmm12, %zmm5
	QUAD $0xfc2764b8581d9262 // vfmadd231ps -16(%r15,%r12){1to16}, %zmm12, %zmm4
	QUAD $0xfd275cb8581d9262 // vfmadd231ps -12(%r15,%r12){1to16}, %zmm12, %zmm3
	QUAD $0xfe2754b8581d9262 // vfmadd231ps -8(%r15,%r12){1to16}, %zmm12, %zmm2
	QUAD $0xff274cb8581d9262 // vfmadd231ps -4(%r15,%r12){1to16}, %zmm12, %zmm1
	LONG $0x581d9262; WORD $0x04b8; BYTE $0x27 // vfmadd231ps (%r15,%r12){1to16}, %zmm12, %zmm0
	WORD $0x0149; BYTE $0xdd // addq %rbx, %r13
	LONG $0x18c48349 // addq $24, %r12
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0x8f75 // jne .LBB43_53
	LONG $0xfffd9ae9; BYTE $0xff // jmp .LBB43_51
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB43_57:
	QUAD $0x04ffffff70bd8348 // cmpq $4, -144(%rbp)
	LONG $0xf5128f0f; WORD $0xffff // jg .LBB43_105
	QUAD $0x02ffffff70bd8348 // cmpq $2, -144(%rbp)
	LONG $0x0e148e0f; WORD $0x0000 // jle .LBB43_59
	LONG $0x04fa8348 // cmpq $4, %rdx
	LONG $0x0edb8d0f; WORD $0x0000 // jge .LBB43_75
	WORD $0xc031 // xorl %eax, %eax
	// .LBB43_69:
	WORD $0x8949; BYTE $0xc3 // movq %rax, %r11
	LONG $0x02cb8349 // orq $2, %r11
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	LONG $0x12038e0f; WORD $0x0000 // jle .LBB43_81
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	// .LBB43_71:
	WORD $0x3948; BYTE $0xd1 // cmpq %rdx, %rcx
	LONG $0xf4dc8d0f; WORD $0xffff // jge .LBB43_105
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x50408b48 // movq 80(%rax), %rax
	LONG $0xb0758b48 // movq -80(%rbp), %rsi
	LONG $0xf0af0f48 // imulq %rax, %rsi
	LONG $0xc0750348 // addq -64(%rbp), %rsi
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x014c; BYTE $0xe7 // addq %r12, %rdi
	LONG $0x00008ae9; BYTE $0x00 // jmp .LBB43_73
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_74:
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	// .LBB43_89:
	LONG $0xa0458b4c // movq -96(%rbp), %r8
	WORD $0x0149; BYTE $0xc8 // addq %rcx, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48649162; WORD $0x1c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm3, %zmm3
	LONG $0x01598d4c // leaq 1(%rcx), %r11
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x02 // vmovaps %zmm3, (%r10,%r8)
	LONG $0xa8458b4c // movq -88(%rbp), %r8
	WORD $0x0149; BYTE $0xc8 // addq %rcx, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x486c9162; WORD $0x1459; BYTE $0x01 // vmulps (%r9,%r8), %zmm2, %zmm2
	LONG $0x487c9162; WORD $0x1429; BYTE $0x02 // vmovaps %zmm2, (%r10,%r8)
	LONG $0x80458b4c // movq -128(%rbp), %r8
	WORD $0x0149; BYTE $0xc8 // addq %rcx, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48749162; WORD $0x0c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm1, %zmm1
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm1, (%r10,%r8)
	LONG $0x884d0348 // addq -120(%rbp), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x0459; BYTE $0x09 // vmulps (%r9,%rcx), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x0a // vmovaps %zmm0, (%r10,%rcx)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0x894c; BYTE $0xd9 // movq %r11, %rcx
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	LONG $0xf42f840f; WORD $0xffff // je .LBB43_105
	// .LBB43_73:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0xff728e0f; WORD $0xffff // jle .LBB43_74
	WORD $0x8949; BYTE $0xf8 // movq %rdi, %r8
	WORD $0x8949; BYTE $0xc3 // movq %rax, %r11
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	WORD $0x8949; BYTE $0xf6 // movq %rsi, %r14
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_88:
	LONG $0x487cd162; WORD $0x2028 // vmovaps (%r8), %zmm4
	LONG $0x585dd262; WORD $0x1eb8 // vfmadd231ps (%r14){1to16}, %zmm4, %zmm3
	LONG $0x585dd262; WORD $0x56b8; BYTE $0x01 // vfmadd231ps 4(%r14){1to16}, %zmm4, %zmm2
	LONG $0x585dd262; WORD $0x4eb8; BYTE $0x02 // vfmadd231ps 8(%r14){1to16}, %zmm4, %zmm1
	LONG $0x585dd262; WORD $0x46b8; BYTE $0x03 // vfmadd231ps 12(%r14){1to16}, %zmm4, %zmm0
	LONG $0x18c68349 // addq $24, %r14
	WORD $0x0149; BYTE $0xd8 // addq %rbx, %r8
	WORD $0xff49; BYTE $0xcb // decq %r11
	WORD $0xd375 // jne .LBB43_88
	LONG $0xffff2ae9; BYTE $0xff // jmp .LBB43_89
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB43_13:
	LONG $0x000004b8; BYTE $0x00 // movl $4, %eax
	LONG $0x987d8948 // movq %rdi, -104(%rbp)
	WORD $0xc931 // xorl %ecx, %ecx
	WORD $0x18eb // jmp .LBB43_14
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_4:
	LONG $0x04418d48 // leaq 4(%rcx), %rax
	QUAD $0x0000010098458148 // addq $256, -104(%rbp)
	WORD $0x3948; BYTE $0xd0 // cmpq %rdx, %rax
	LONG $0xf3ee8f0f; WORD $0xffff // jg .LBB43_5
	// .LBB43_14:
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0xc87d8348; BYTE $0x00 // cmpq $0, -56(%rbp)
	WORD $0xde7e // jle .LBB43_4
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x50408b4c // movq 80(%rax), %r8
	QUAD $0x00000000c5048d4a // leaq (,%r8,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x40858948; WORD $0xffff; BYTE $0xff // movq %rax, -192(%rbp)
	WORD $0x8949; BYTE $0xfe // movq %rdi, %r14
	LONG $0x01ce8349 // orq $1, %r14
	WORD $0x8949; BYTE $0xff // movq %rdi, %r15
	LONG $0x02cf8349 // orq $2, %r15
	WORD $0x8948; BYTE $0xfe // movq %rdi, %rsi
	LONG $0x03ce8348 // orq $3, %rsi
	LONG $0x000001b8; BYTE $0x00 // movl $1, %eax
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	LONG $0xb845894c // movq %r8, -72(%rbp)
	LONG $0x0002eae9; BYTE $0x00 // jmp .LBB43_16
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_17:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x007ca162; WORD $0xc057 // vxorps %xmm16, %xmm16, %xmm16
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	LONG $0x006ca162; WORD $0xd257 // vxorps %xmm18, %xmm18, %xmm18
	LONG $0x0064a162; WORD $0xdb57 // vxorps %xmm19, %xmm19, %xmm19
	LONG $0x005ca162; WORD $0xe457 // vxorps %xmm20, %xmm20, %xmm20
	LONG $0x0054a162; WORD $0xed57 // vxorps %xmm21, %xmm21, %xmm21
	LONG $0x004ca162; WORD $0xf657 // vxorps %xmm22, %xmm22, %xmm22
	LONG $0x0044a162; WORD $0xff57 // vxorps %xmm23, %xmm23, %xmm23
	// .LBB43_18:
	WORD $0x014d; BYTE $0xe4 // addq %r12, %r12
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x07048d4c // leaq (%rdi,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x40448162; WORD $0x3c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm23, %zmm23
	LONG $0x487c8162; WORD $0x3c29; BYTE $0x02 // vmovaps %zmm23, (%r10,%r8)
	LONG $0x06048d4d // leaq (%r14,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x404c8162; WORD $0x3459; BYTE $0x01 // vmulps (%r9,%r8), %zmm22, %zmm22
	LONG $0x487c8162; WORD $0x3429; BYTE $0x02 // vmovaps %zmm22, (%r10,%r8)
	LONG $0x07048d4d // leaq (%r15,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x40548162; WORD $0x2c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm21, %zmm21
	LONG $0x487c8162; WORD $0x2c29; BYTE $0x02 // vmovaps %zmm21, (%r10,%r8)
	WORD $0x0148; BYTE $0xf0 // addq %rsi, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x405cc162; WORD $0x2459; BYTE $0x01 // vmulps (%r9,%rax), %zmm20, %zmm20
	LONG $0x487cc162; WORD $0x2429; BYTE $0x02 // vmovaps %zmm20, (%r10,%rax)
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	WORD $0xff48; BYTE $0xc0 // incq %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x07048d4c // leaq (%rdi,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x40648162; WORD $0x1c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm19, %zmm19
	LONG $0x487c8162; WORD $0x1c29; BYTE $0x02 // vmovaps %zmm19, (%r10,%r8)
	LONG $0x06048d4d // leaq (%r14,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x406c8162; WORD $0x1459; BYTE $0x01 // vmulps (%r9,%r8), %zmm18, %zmm18
	LONG $0x487c8162; WORD $0x1429; BYTE $0x02 // vmovaps %zmm18, (%r10,%r8)
	LONG $0x07048d4d // leaq (%r15,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x40748162; WORD $0x0c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm17, %zmm17
	LONG $0x487c8162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm17, (%r10,%r8)
	WORD $0x0148; BYTE $0xf0 // addq %rsi, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x407cc162; WORD $0x0459; BYTE $0x01 // vmulps (%r9,%rax), %zmm16, %zmm16
	LONG $0x487cc162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm16, (%r10,%rax)
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x02c08348 // addq $2, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x07048d4c // leaq (%rdi,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48041162; WORD $0x3c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm15, %zmm15
	LONG $0x487c1162; WORD $0x3c29; BYTE $0x02 // vmovaps %zmm15, (%r10,%r8)
	LONG $0x06048d4d // leaq (%r14,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x480c1162; WORD $0x3459; BYTE $0x01 // vmulps (%r9,%r8), %zmm14, %zmm14
	LONG $0x487c1162; WORD $0x3429; BYTE $0x02 // vmovaps %zmm14, (%r10,%r8)
	LONG $0x07048d4d // leaq (%r15,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48141162; WORD $0x2c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm13, %zmm13
	LONG $0x487c1162; WORD $0x2c29; BYTE $0x02 // vmovaps %zmm13, (%r10,%r8)
	WORD $0x0148; BYTE $0xf0 // addq %rsi, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x481c5162; WORD $0x2459; BYTE $0x01 // vmulps (%r9,%rax), %zmm12, %zmm12
	LONG $0x487c5162; WORD $0x2429; BYTE $0x02 // vmovaps %zmm12, (%r10,%rax)
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x03c08348 // addq $3, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x07048d4c // leaq (%rdi,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48241162; WORD $0x1c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm11, %zmm11
	LONG $0x487c1162; WORD $0x1c29; BYTE $0x02 // vmovaps %zmm11, (%r10,%r8)
	LONG $0x06048d4d // leaq (%r14,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x482c1162; WORD $0x1459; BYTE $0x01 // vmulps (%r9,%r8), %zmm10, %zmm10
	LONG $0x487c1162; WORD $0x1429; BYTE $0x02 // vmovaps %zmm10, (%r10,%r8)
	LONG $0x07048d4d // leaq (%r15,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48341162; WORD $0x0c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm9, %zmm9
	LONG $0x487c1162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm9, (%r10,%r8)
	WORD $0x0148; BYTE $0xf0 // addq %rsi, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x483c5162; WORD $0x0459; BYTE $0x01 // vmulps (%r9,%rax), %zmm8, %zmm8
	LONG $0x487c5162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm8, (%r10,%rax)
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x04c08348 // addq $4, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x07048d4c // leaq (%rdi,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48449162; WORD $0x3c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm7, %zmm7
	LONG $0x487c9162; WORD $0x3c29; BYTE $0x02 // vmovaps %zmm7, (%r10,%r8)
	LONG $0x06048d4d // leaq (%r14,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x484c9162; WORD $0x3459; BYTE $0x01 // vmulps (%r9,%r8), %zmm6, %zmm6
	LONG $0x487c9162; WORD $0x3429; BYTE $0x02 // vmovaps %zmm6, (%r10,%r8)
	LONG $0x07048d4d // leaq (%r15,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48549162; WORD $0x2c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm5, %zmm5
	LONG $0x487c9162; WORD $0x2c29; BYTE $0x02 // vmovaps %zmm5, (%r10,%r8)
	WORD $0x0148; BYTE $0xf0 // addq %rsi, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x485cd162; WORD $0x2459; BYTE $0x01 // vmulps (%r9,%rax), %zmm4, %zmm4
	LONG $0x487cd162; WORD $0x2429; BYTE $0x02 // vmovaps %zmm4, (%r10,%rax)
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x05c08348 // addq $5, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x07048d4c // leaq (%rdi,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48649162; WORD $0x1c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm3, %zmm3
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x02 // vmovaps %zmm3, (%r10,%r8)
	LONG $0x06048d4d // leaq (%r14,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x486c9162; WORD $0x1459; BYTE $0x01 // vmulps (%r9,%r8), %zmm2, %zmm2
	LONG $0x487c9162; WORD $0x1429; BYTE $0x02 // vmovaps %zmm2, (%r10,%r8)
	LONG $0x07048d4d // leaq (%r15,%rax), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48749162; WORD $0x0c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm1, %zmm1
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm1, (%r10,%r8)
	WORD $0x0148; BYTE $0xf0 // addq %rsi, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x0459; BYTE $0x01 // vmulps (%r9,%rax), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm0, (%r10,%rax)
	LONG $0x01438d49 // leaq 1(%r11), %rax
	WORD $0x894d; BYTE $0xdc // movq %r11, %r12
	LONG $0xc85d3b4c // cmpq -56(%rbp), %r11
	LONG $0xb8458b4c // movq -72(%rbp), %r8
	LONG $0xfcb3840f; WORD $0xffff // je .LBB43_4
	// .LBB43_16:
	WORD $0x8949; BYTE $0xc3 // movq %rax, %r11
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0xfd178e0f; WORD $0xffff // jle .LBB43_17
	WORD $0x894d; BYTE $0xe5 // movq %r12, %r13
	QUAD $0xffffff40adaf0f4c // imulq -192(%rbp), %r13
	LONG $0xc06d034c // addq -64(%rbp), %r13
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0x98458b48 // movq -104(%rbp), %rax
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x007ca162; WORD $0xc057 // vxorps %xmm16, %xmm16, %xmm16
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	LONG $0x006ca162; WORD $0xd257 // vxorps %xmm18, %xmm18, %xmm18
	LONG $0x0064a162; WORD $0xdb57 // vxorps %xmm19, %xmm19, %xmm19
	LONG $0x005ca162; WORD $0xe457 // vxorps %xmm20, %xmm20, %xmm20
	LONG $0x0054a162; WORD $0xed57 // vxorps %xmm21, %xmm21, %xmm21
	LONG $0x004ca162; WORD $0xf657 // vxorps %xmm22, %xmm22, %xmm22
	LONG $0x0044a162; WORD $0xff57 // vxorps %xmm23, %xmm23, %xmm23
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB43_20:
	LONG $0x487d4262; WORD $0x4518; BYTE $0x00 // vbroadcastss (%r13), %zmm24
	LONG $0x487c6162; WORD $0x4828; BYTE $0xfd // vmovaps -192(%rax), %zmm25
	LONG $0x487c6162; WORD $0x5028; BYTE $0xfe // vmovaps -128(%rax), %zmm26
	LONG $0x487c6162; WORD $0x5828; BYTE $0xff // vmovaps -64(%rax), %zmm27
	LONG $0x487c6162; WORD $0x2028 // vmovaps (%rax), %zmm28
	LONG $0x403d8262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm23
	LONG $0x403d8262; WORD $0xf2b8 // vfmadd231ps %zmm26, %zmm24, %zmm22
	LONG $0x403d8262; WORD $0xebb8 // vfmadd231ps %zmm27, %zmm24, %zmm21
	LONG $0x487d4262; WORD $0x6d18; BYTE $0x01 // vbroadcastss 4(%r13), %zmm29
	LONG $0x401d8262; WORD $0xe0b8 // vfmadd231ps %zmm24, %zmm28, %zmm20
	LONG $0x40158262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm29, %zmm19
	LONG $0x40158262; WORD $0xd2b8 // vfmadd231ps %zmm26, %zmm29, %zmm18
	LONG $0x40158262; WORD $0xcbb8 // vfmadd231ps %zmm27, %zmm29, %zmm17
	LONG $0x401d8262; WORD $0xc5b8 // vfmadd231ps %zmm29, %zmm28, %zmm16
	LONG $0x487d4262; WORD $0x4518; BYTE $0x02 // vbroadcastss 8(%r13), %zmm24
	LONG $0x403d1262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm15
	LONG $0x403d1262; WORD $0xf2b8 // vfmadd231ps %zmm26, %zmm24, %zmm14
	LONG $0x403d1262; WORD $0xebb8 // vfmadd231ps %zmm27, %zmm24, %zmm13
	LONG $0x487d4262; WORD $0x6d18; BYTE $0x03 // vbroadcastss 12(%r13), %zmm29
	LONG $0x401d1262; WORD $0xe0b8 // vfmadd231ps %zmm24, %zmm28, %zmm12
	LONG $0x40151262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm29, %zmm11
	LONG $0x40151262; WORD $0xd2b8 // vfmadd231ps %zmm26, %zmm29, %zmm10
	LONG $0x40151262; WORD $0xcbb8 // vfmadd231ps %zmm27, %zmm29, %zmm9
	LONG $0x401d1262; WORD $0xc5b8 // vfmadd231ps %zmm29, %zmm28, %zmm8
	LONG $0x487d4262; WORD $0x4518; BYTE $0x04 // vbroadcastss 16(%r13), %zmm24
	LONG $0x403d9262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm7
	LONG $0x403d9262; WORD $0xf2b8 // vfmadd231ps %zmm26, %zmm24, %zmm6
	LONG $0x403d9262; WORD $0xebb8 // vfmadd231ps %zmm27, %zmm24, %zmm5
	LONG $0x487d4262; WORD $0x6d18; BYTE $0x05 // vbroadcastss 20(%r13), %zmm29
	LONG $0x401d9262; WORD $0xe0b8 // vfmadd231ps %zmm24, %zmm28, %zmm4
	LONG $0x40159262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm29, %zmm3
	LONG $0x40159262; WORD $0xd2b8 // vfmadd231ps %zmm26, %zmm29, %zmm2
	LONG $0x40159262; WORD $0xcbb8 // vfmadd231ps %zmm27, %zmm29, %zmm1
	LONG $0x40159262; WORD $0xc4b8 // vfmadd231ps %zmm28, %zmm29, %zmm0
	LONG $0x18c58349 // addq $24, %r13
	WORD $0x0148; BYTE $0xd8 // addq %rbx, %rax
	WORD $0xff49; BYTE $0xc8 // decq %r8
	LONG $0xff1b850f; WORD $0xffff // jne .LBB43_20
	LONG $0xfffc0ee9; BYTE $0xff // jmp .LBB43_18
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB43_6:
	WORD $0x8948; BYTE $0xce // movq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x78b50348; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %rsi
	WORD $0x11eb // jmp .LBB43_7
	// .LBB43_21:
	LONG $0x02418d48 // leaq 2(%rcx), %rax
	LONG $0x80ee8348 // subq $-128, %rsi
	WORD $0x3948; BYTE $0xd0 // cmpq %rdx, %rax
	LONG $0xef128f0f; WORD $0xffff // jg .LBB43_22
	// .LBB43_7:
	WORD $0x8949; BYTE $0xcd // movq %rcx, %r13
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0xc87d8348; BYTE $0x02 // cmpq $2, -56(%rbp)
	LONG $0x02ae8d0f; WORD $0x0000 // jge .LBB43_24
	WORD $0xff31 // xorl %edi, %edi
	// .LBB43_9:
	LONG $0xc87d3b48 // cmpq -56(%rbp), %rdi
	WORD $0xd67d // jge .LBB43_21
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x50408b48 // movq 80(%rax), %rax
	QUAD $0x00000000c5048d4c // leaq (,%rax,8), %r8
	LONG $0x40048d4f // leaq (%r8,%r8,2), %r8
	LONG $0x015d8d4d // leaq 1(%r13), %r11
	LONG $0x000193e9; BYTE $0x00 // jmp .LBB43_11
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_12:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	// .LBB43_32:
	LONG $0x3f348d4c // leaq (%rdi,%rdi), %r14
	LONG $0x763c8d4f // leaq (%r14,%r14,2), %r15
	LONG $0xfaaf0f4c // imulq %rdx, %r15
	LONG $0x2f248d4f // leaq (%r15,%r13), %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x48241162; WORD $0x1c59; BYTE $0x21 // vmulps (%r9,%r12), %zmm11, %zmm11
	LONG $0x487c1162; WORD $0x1c29; BYTE $0x22 // vmovaps %zmm11, (%r10,%r12)
	WORD $0x014d; BYTE $0xdf // addq %r11, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x482c1162; WORD $0x1459; BYTE $0x39 // vmulps (%r9,%r15), %zmm10, %zmm10
	LONG $0x487c1162; WORD $0x1429; BYTE $0x3a // vmovaps %zmm10, (%r10,%r15)
	LONG $0x763c8d4f // leaq (%r14,%r14,2), %r15
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0xfaaf0f4c // imulq %rdx, %r15
	LONG $0x2f248d4f // leaq (%r15,%r13), %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x48341162; WORD $0x0c59; BYTE $0x21 // vmulps (%r9,%r12), %zmm9, %zmm9
	LONG $0x487c1162; WORD $0x0c29; BYTE $0x22 // vmovaps %zmm9, (%r10,%r12)
	WORD $0x014d; BYTE $0xdf // addq %r11, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x483c1162; WORD $0x0459; BYTE $0x39 // vmulps (%r9,%r15), %zmm8, %zmm8
	LONG $0x487c1162; WORD $0x0429; BYTE $0x3a // vmovaps %zmm8, (%r10,%r15)
	LONG $0x763c8d4f // leaq (%r14,%r14,2), %r15
	LONG $0x02c78349 // addq $2, %r15
	LONG $0xfaaf0f4c // imulq %rdx, %r15
	LONG $0x2f248d4f // leaq (%r15,%r13), %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x48449162; WORD $0x3c59; BYTE $0x21 // vmulps (%r9,%r12), %zmm7, %zmm7
	LONG $0x487c9162; WORD $0x3c29; BYTE $0x22 // vmovaps %zmm7, (%r10,%r12)
	WORD $0x014d; BYTE $0xdf // addq %r11, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x484c9162; WORD $0x3459; BYTE $0x39 // vmulps (%r9,%r15), %zmm6, %zmm6
	LONG $0x487c9162; WORD $0x3429; BYTE $0x3a // vmovaps %zmm6, (%r10,%r15)
	LONG $0x763c8d4f // leaq (%r14,%r14,2), %r15
	LONG $0x03c78349 // addq $3, %r15
	LONG $0xfaaf0f4c // imulq %rdx, %r15
	LONG $0x2f248d4f // leaq (%r15,%r13), %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x48549162; WORD $0x2c59; BYTE $0x21 // vmulps (%r9,%r12), %zmm5, %zmm5
	LONG $0x487c9162; WORD $0x2c29; BYTE $0x22 // vmovaps %zmm5, (%r10,%r12)
	WORD $0x014d; BYTE $0xdf // addq %r11, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x485c9162; WORD $0x2459; BYTE $0x39 // vmulps (%r9,%r15), %zmm4, %zmm4
	LONG $0x487c9162; WORD $0x2429; BYTE $0x3a // vmovaps %zmm4, (%r10,%r15)
	LONG $0x763c8d4f // leaq (%r14,%r14,2), %r15
	LONG $0x04c78349 // addq $4, %r15
	LONG $0xfaaf0f4c // imulq %rdx, %r15
	LONG $0x2f248d4f // leaq (%r15,%r13), %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x48649162; WORD $0x1c59; BYTE $0x21 // vmulps (%r9,%r12), %zmm3, %zmm3
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x22 // vmovaps %zmm3, (%r10,%r12)
	WORD $0x014d; BYTE $0xdf // addq %r11, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x486c9162; WORD $0x1459; BYTE $0x39 // vmulps (%r9,%r15), %zmm2, %zmm2
	LONG $0x487c9162; WORD $0x1429; BYTE $0x3a // vmovaps %zmm2, (%r10,%r15)
	LONG $0x76348d4f // leaq (%r14,%r14,2), %r14
	LONG $0x05c68349 // addq $5, %r14
	LONG $0xf2af0f4c // imulq %rdx, %r14
	LONG $0x2e3c8d4f // leaq (%r14,%r13), %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x48749162; WORD $0x0c59; BYTE $0x39 // vmulps (%r9,%r15), %zmm1, %zmm1
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x3a // vmovaps %zmm1, (%r10,%r15)
	WORD $0x014d; BYTE $0xde // addq %r11, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487c9162; WORD $0x0459; BYTE $0x31 // vmulps (%r9,%r14), %zmm0, %zmm0
	LONG $0x487c9162; WORD $0x0429; BYTE $0x32 // vmovaps %zmm0, (%r10,%r14)
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	LONG $0xc87d3b48 // cmpq -56(%rbp), %rdi
	LONG $0xfe26840f; WORD $0xffff // je .LBB43_21
	// .LBB43_11:
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0xfe6d8e0f; WORD $0xffff // jle .LBB43_12
	WORD $0x8949; BYTE $0xfe // movq %rdi, %r14
	LONG $0xf0af0f4d // imulq %r8, %r14
	LONG $0xc075034c // addq -64(%rbp), %r14
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x8949; BYTE $0xc4 // movq %rax, %r12
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB43_31:
	LONG $0x487d5262; WORD $0x2618 // vbroadcastss (%r14), %zmm12
	LONG $0x487c3162; WORD $0x2c28; BYTE $0x3e // vmovaps (%rsi,%r15), %zmm13
	QUAD $0x013e7428487c3162 // vmovaps 64(%rsi,%r15), %zmm14
	LONG $0x481d5262; WORD $0xddb8 // vfmadd231ps %zmm13, %zmm12, %zmm11
	LONG $0x480d5262; WORD $0xd4b8 // vfmadd231ps %zmm12, %zmm14, %zmm10
	LONG $0x487d5262; WORD $0x6618; BYTE $0x01 // vbroadcastss 4(%r14), %zmm12
	LONG $0x481d5262; WORD $0xcdb8 // vfmadd231ps %zmm13, %zmm12, %zmm9
	LONG $0x480d5262; WORD $0xc4b8 // vfmadd231ps %zmm12, %zmm14, %zmm8
	LONG $0x487d5262; WORD $0x6618; BYTE $0x02 // vbroadcastss 8(%r14), %zmm12
	LONG $0x481dd262; WORD $0xfdb8 // vfmadd231ps %zmm13, %zmm12, %zmm7
	LONG $0x480dd262; WORD $0xf4b8 // vfmadd231ps %zmm12, %zmm14, %zmm6
	LONG $0x487d5262; WORD $0x6618; BYTE $0x03 // vbroadcastss 12(%r14), %zmm12
	LONG $0x481dd262; WORD $0xedb8 // vfmadd231ps %zmm13, %zmm12, %zmm5
	LONG $0x480dd262; WORD $0xe4b8 // vfmadd231ps %zmm12, %zmm14, %zmm4
	LONG $0x487d5262; WORD $0x6618; BYTE $0x04 // vbroadcastss 16(%r14), %zmm12
	LONG $0x481dd262; WORD $0xddb8 // vfmadd231ps %zmm13, %zmm12, %zmm3
	LONG $0x480dd262; WORD $0xd4b8 // vfmadd231ps %zmm12, %zmm14, %zmm2
	LONG $0x487d5262; WORD $0x6618; BYTE $0x05 // vbroadcastss 20(%r14), %zmm12
	LONG $0x481dd262; WORD $0xcdb8 // vfmadd231ps %zmm13, %zmm12, %zmm1
	LONG $0x481dd262; WORD $0xc6b8 // vfmadd231ps %zmm14, %zmm12, %zmm0
	LONG $0x18c68349 // addq $24, %r14
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcc // decq %r12
	LONG $0xff70850f; WORD $0xffff // jne .LBB43_31
	LONG $0xfffdbfe9; BYTE $0xff // jmp .LBB43_32
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_24:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x50608b4c // movq 80(%rax), %r12
	QUAD $0x00000000e5048d4a // leaq (,%r12,8), %rax
	LONG $0x403c8d4c // leaq (%rax,%rax,2), %r15
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0x04e0c148 // shlq $4, %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x98458948 // movq %rax, -104(%rbp)
	LONG $0x000002b8; BYTE $0x00 // movl $2, %eax
	LONG $0x689d8b4c; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %r11
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0xb865894c // movq %r12, -72(%rbp)
	LONG $0x000328e9; BYTE $0x00 // jmp .LBB43_25
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_26:
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x007ca162; WORD $0xc057 // vxorps %xmm16, %xmm16, %xmm16
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	LONG $0x006ca162; WORD $0xd257 // vxorps %xmm18, %xmm18, %xmm18
	LONG $0x0064a162; WORD $0xdb57 // vxorps %xmm19, %xmm19, %xmm19
	LONG $0x005ca162; WORD $0xe457 // vxorps %xmm20, %xmm20, %xmm20
	LONG $0x0054a162; WORD $0xed57 // vxorps %xmm21, %xmm21, %xmm21
	LONG $0x004ca162; WORD $0xf657 // vxorps %xmm22, %xmm22, %xmm22
	LONG $0x0044a162; WORD $0xff57 // vxorps %xmm23, %xmm23, %xmm23
	// .LBB43_27:
	WORD $0x014d; BYTE $0xf6 // addq %r14, %r14
	LONG $0x76048d4b // leaq (%r14,%r14,2), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x28048d4e // leaq (%rax,%r13), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x40448162; WORD $0x3c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm23, %zmm23
	LONG $0x487c8162; WORD $0x3c29; BYTE $0x02 // vmovaps %zmm23, (%r10,%r8)
	LONG $0x01658d4d // leaq 1(%r13), %r12
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x404cc162; WORD $0x3459; BYTE $0x01 // vmulps (%r9,%rax), %zmm22, %zmm22
	LONG $0x487cc162; WORD $0x3429; BYTE $0x02 // vmovaps %zmm22, (%r10,%rax)
	LONG $0x76048d4b // leaq (%r14,%r14,2), %rax
	WORD $0xff48; BYTE $0xc0 // incq %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x28048d4e // leaq (%rax,%r13), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x40548162; WORD $0x2c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm21, %zmm21
	LONG $0x487c8162; WORD $0x2c29; BYTE $0x02 // vmovaps %zmm21, (%r10,%r8)
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x405cc162; WORD $0x2459; BYTE $0x01 // vmulps (%r9,%rax), %zmm20, %zmm20
	LONG $0x487cc162; WORD $0x2429; BYTE $0x02 // vmovaps %zmm20, (%r10,%rax)
	LONG $0x76048d4b // leaq (%r14,%r14,2), %rax
	LONG $0x02c08348 // addq $2, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x28048d4e // leaq (%rax,%r13), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x40648162; WORD $0x1c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm19, %zmm19
	LONG $0x487c8162; WORD $0x1c29; BYTE $0x02 // vmovaps %zmm19, (%r10,%r8)
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x406cc162; WORD $0x1459; BYTE $0x01 // vmulps (%r9,%rax), %zmm18, %zmm18
	LONG $0x487cc162; WORD $0x1429; BYTE $0x02 // vmovaps %zmm18, (%r10,%rax)
	LONG $0x76048d4b // leaq (%r14,%r14,2), %rax
	LONG $0x03c08348 // addq $3, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x28048d4e // leaq (%rax,%r13), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x40748162; WORD $0x0c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm17, %zmm17
	LONG $0x487c8162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm17, (%r10,%r8)
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x407cc162; WORD $0x0459; BYTE $0x01 // vmulps (%r9,%rax), %zmm16, %zmm16
	LONG $0x487cc162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm16, (%r10,%rax)
	LONG $0x76048d4b // leaq (%r14,%r14,2), %rax
	LONG $0x04c08348 // addq $4, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x28048d4e // leaq (%rax,%r13), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48041162; WORD $0x3c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm15, %zmm15
	LONG $0x487c1162; WORD $0x3c29; BYTE $0x02 // vmovaps %zmm15, (%r10,%r8)
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x480c5162; WORD $0x3459; BYTE $0x01 // vmulps (%r9,%rax), %zmm14, %zmm14
	LONG $0x487c5162; WORD $0x3429; BYTE $0x02 // vmovaps %zmm14, (%r10,%rax)
	LONG $0x76048d4b // leaq (%r14,%r14,2), %rax
	LONG $0x05c08348 // addq $5, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x28048d4e // leaq (%rax,%r13), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48141162; WORD $0x2c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm13, %zmm13
	LONG $0x487c1162; WORD $0x2c29; BYTE $0x02 // vmovaps %zmm13, (%r10,%r8)
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x481c5162; WORD $0x2459; BYTE $0x01 // vmulps (%r9,%rax), %zmm12, %zmm12
	LONG $0x487c5162; WORD $0x2429; BYTE $0x02 // vmovaps %zmm12, (%r10,%rax)
	LONG $0x76048d4b // leaq (%r14,%r14,2), %rax
	LONG $0x06c08348 // addq $6, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x28048d4e // leaq (%rax,%r13), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48241162; WORD $0x1c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm11, %zmm11
	LONG $0x487c1162; WORD $0x1c29; BYTE $0x02 // vmovaps %zmm11, (%r10,%r8)
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x482c5162; WORD $0x1459; BYTE $0x01 // vmulps (%r9,%rax), %zmm10, %zmm10
	LONG $0x487c5162; WORD $0x1429; BYTE $0x02 // vmovaps %zmm10, (%r10,%rax)
	LONG $0x76048d4b // leaq (%r14,%r14,2), %rax
	LONG $0x07c08348 // addq $7, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x28048d4e // leaq (%rax,%r13), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48341162; WORD $0x0c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm9, %zmm9
	LONG $0x487c1162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm9, (%r10,%r8)
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x483c5162; WORD $0x0459; BYTE $0x01 // vmulps (%r9,%rax), %zmm8, %zmm8
	LONG $0x487c5162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm8, (%r10,%rax)
	LONG $0x76048d4b // leaq (%r14,%r14,2), %rax
	LONG $0x08c08348 // addq $8, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x28048d4e // leaq (%rax,%r13), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48449162; WORD $0x3c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm7, %zmm7
	LONG $0x487c9162; WORD $0x3c29; BYTE $0x02 // vmovaps %zmm7, (%r10,%r8)
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x484cd162; WORD $0x3459; BYTE $0x01 // vmulps (%r9,%rax), %zmm6, %zmm6
	LONG $0x487cd162; WORD $0x3429; BYTE $0x02 // vmovaps %zmm6, (%r10,%rax)
	LONG $0x76048d4b // leaq (%r14,%r14,2), %rax
	LONG $0x09c08348 // addq $9, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x28048d4e // leaq (%rax,%r13), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48549162; WORD $0x2c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm5, %zmm5
	LONG $0x487c9162; WORD $0x2c29; BYTE $0x02 // vmovaps %zmm5, (%r10,%r8)
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x485cd162; WORD $0x2459; BYTE $0x01 // vmulps (%r9,%rax), %zmm4, %zmm4
	LONG $0x487cd162; WORD $0x2429; BYTE $0x02 // vmovaps %zmm4, (%r10,%rax)
	LONG $0x76048d4b // leaq (%r14,%r14,2), %rax
	LONG $0x0ac08348 // addq $10, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x28048d4e // leaq (%rax,%r13), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48649162; WORD $0x1c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm3, %zmm3
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x02 // vmovaps %zmm3, (%r10,%r8)
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x486cd162; WORD $0x1459; BYTE $0x01 // vmulps (%r9,%rax), %zmm2, %zmm2
	LONG $0x487cd162; WORD $0x1429; BYTE $0x02 // vmovaps %zmm2, (%r10,%rax)
	LONG $0x76048d4b // leaq (%r14,%r14,2), %rax
	LONG $0x0bc08348 // addq $11, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x28048d4e // leaq (%rax,%r13), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x48749162; WORD $0x0c59; BYTE $0x01 // vmulps (%r9,%r8), %zmm1, %zmm1
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm1, (%r10,%r8)
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x0459; BYTE $0x01 // vmulps (%r9,%rax), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm0, (%r10,%rax)
	LONG $0x02478d48 // leaq 2(%rdi), %rax
	LONG $0x985d034c // addq -104(%rbp), %r11
	WORD $0x8949; BYTE $0xfe // movq %rdi, %r14
	LONG $0xc8453b48 // cmpq -56(%rbp), %rax
	LONG $0xb8658b4c // movq -72(%rbp), %r12
	LONG $0xf9f18f0f; WORD $0xffff // jg .LBB43_9
	// .LBB43_25:
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x854d; BYTE $0xe4 // testq %r12, %r12
	LONG $0xfccd8e0f; WORD $0xffff // jle .LBB43_26
	WORD $0x8948; BYTE $0xf0 // movq %rsi, %rax
	WORD $0x894d; BYTE $0xd8 // movq %r11, %r8
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x007ca162; WORD $0xc057 // vxorps %xmm16, %xmm16, %xmm16
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	LONG $0x006ca162; WORD $0xd257 // vxorps %xmm18, %xmm18, %xmm18
	LONG $0x0064a162; WORD $0xdb57 // vxorps %xmm19, %xmm19, %xmm19
	LONG $0x005ca162; WORD $0xe457 // vxorps %xmm20, %xmm20, %xmm20
	LONG $0x0054a162; WORD $0xed57 // vxorps %xmm21, %xmm21, %xmm21
	LONG $0x004ca162; WORD $0xf657 // vxorps %xmm22, %xmm22, %xmm22
	LONG $0x0044a162; WORD $0xff57 // vxorps %xmm23, %xmm23, %xmm23
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_29:
	LONG $0x487d4262; WORD $0x4018; BYTE $0xfb // vbroadcastss -20(%r8), %zmm24
	LONG $0x487c6162; WORD $0x0828 // vmovaps (%rax), %zmm25
	LONG $0x487c6162; WORD $0x5028; BYTE $0x01 // vmovaps 64(%rax), %zmm26
	LONG $0x403d8262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm23
	LONG $0x402d8262; WORD $0xf0b8 // vfmadd231ps %zmm24, %zmm26, %zmm22
	LONG $0x487d4262; WORD $0x4018; BYTE $0xfc // vbroadcastss -16(%r8), %zmm24
	LONG $0x403d8262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm24, %zmm21
	LONG $0x402d8262; WORD $0xe0b8 // vfmadd231ps %zmm24, %zmm26, %zmm20
	LONG $0x487d4262; WORD $0x4018; BYTE $0xfd // vbroadcastss -12(%r8), %zmm24
	LONG $0x403d8262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm19
	LONG $0x402d8262; WORD $0xd0b8 // vfmadd231ps %zmm24, %zmm26, %zmm18
	LONG $0x487d4262; WORD $0x4018; BYTE $0xfe // vbroadcastss -8(%r8), %zmm24
	LONG $0x403d8262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm24, %zmm17
	LONG $0x402d8262; WORD $0xc0b8 // vfmadd231ps %zmm24, %zmm26, %zmm16
	LONG $0x487d4262; WORD $0x4018; BYTE $0xff // vbroadcastss -4(%r8), %zmm24
	LONG $0x403d1262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm15
	LONG $0x402d1262; WORD $0xf0b8 // vfmadd231ps %zmm24, %zmm26, %zmm14
	LONG $0x487d4262; WORD $0x0018 // vbroadcastss (%r8), %zmm24
	LONG $0x403d1262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm24, %zmm13
	LONG $0x402d1262; WORD $0xe0b8 // vfmadd231ps %zmm24, %zmm26, %zmm12
	QUAD $0xfb384418487d0262 // vbroadcastss -20(%r8,%r15), %zmm24
	LONG $0x403d1262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm11
	LONG $0x402d1262; WORD $0xd0b8 // vfmadd231ps %zmm24, %zmm26, %zmm10
	QUAD $0xfc384418487d0262 // vbroadcastss -16(%r8,%r15), %zmm24
	LONG $0x403d1262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm24, %zmm9
	LONG $0x402d1262; WORD $0xc0b8 // vfmadd231ps %zmm24, %zmm26, %zmm8
	QUAD $0xfd384418487d0262 // vbroadcastss -12(%r8,%r15), %zmm24
	LONG $0x403d9262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm7
	LONG $0x402d9262; WORD $0xf0b8 // vfmadd231ps %zmm24, %zmm26, %zmm6
	QUAD $0xfe384418487d0262 // vbroadcastss -8(%r8,%r15), %zmm24
	LONG $0x403d9262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm24, %zmm5
	LONG $0x402d9262; WORD $0xe0b8 // vfmadd231ps %zmm24, %zmm26, %zmm4
	QUAD $0xff384418487d0262 // vbroadcastss -4(%r8,%r15), %zmm24
	LONG $0x403d9262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm3
	LONG $0x402d9262; WORD $0xd0b8 // vfmadd231ps %zmm24, %zmm26, %zmm2
	LONG $0x487d0262; WORD $0x0418; BYTE $0x38 // vbroadcastss (%r8,%r15), %zmm24
	LONG $0x403d9262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm24, %zmm1
	LONG $0x403d9262; WORD $0xc2b8 // vfmadd231ps %zmm26, %zmm24, %zmm0
	LONG $0x18c08349 // addq $24, %r8
	WORD $0x0148; BYTE $0xd8 // addq %rbx, %rax
	WORD $0xff49; BYTE $0xcc // decq %r12
	LONG $0xfefb850f; WORD $0xffff // jne .LBB43_29
	LONG $0xfffbbae9; BYTE $0xff // jmp .LBB43_27
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB43_59:
	LONG $0x04fa8348 // cmpq $4, %rdx
	LONG $0x05c18d0f; WORD $0x0000 // jge .LBB43_90
	WORD $0xc031 // xorl %eax, %eax
	// .LBB43_61:
	WORD $0x8949; BYTE $0xc3 // movq %rax, %r11
	LONG $0x02cb8349 // orq $2, %r11
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	LONG $0x078d8e0f; WORD $0x0000 // jle .LBB43_96
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	// .LBB43_63:
	WORD $0x3948; BYTE $0xd1 // cmpq %rdx, %rcx
	LONG $0xe6c88d0f; WORD $0xffff // jge .LBB43_105
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x50408b48 // movq 80(%rax), %rax
	LONG $0xb0758b48 // movq -80(%rbp), %rsi
	LONG $0xf0af0f48 // imulq %rax, %rsi
	LONG $0xc0750348 // addq -64(%rbp), %rsi
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x014c; BYTE $0xe7 // addq %r12, %rdi
	WORD $0x4feb // jmp .LBB43_65
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB43_66:
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	// .LBB43_104:
	LONG $0x01418d4c // leaq 1(%rcx), %r8
	LONG $0xa05d8b4c // movq -96(%rbp), %r11
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48749162; WORD $0x0c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm1, %zmm1
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x1a // vmovaps %zmm1, (%r10,%r11)
	LONG $0xa84d0348 // addq -88(%rbp), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cd162; WORD $0x0459; BYTE $0x09 // vmulps (%r9,%rcx), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x0a // vmovaps %zmm0, (%r10,%rcx)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	WORD $0x3949; BYTE $0xd0 // cmpq %rdx, %r8
	LONG $0xe659840f; WORD $0xffff // je .LBB43_105
	// .LBB43_65:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0xb07e // jle .LBB43_66
	WORD $0x8949; BYTE $0xf8 // movq %rdi, %r8
	WORD $0x8949; BYTE $0xc3 // movq %rax, %r11
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	WORD $0x8949; BYTE $0xf6 // movq %rsi, %r14
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_103:
	LONG $0x487cd162; WORD $0x1028 // vmovaps (%r8), %zmm2
	LONG $0x586dd262; WORD $0x0eb8 // vfmadd231ps (%r14){1to16}, %zmm2, %zmm1
	LONG $0x586dd262; WORD $0x46b8; BYTE $0x01 // vfmadd231ps 4(%r14){1to16}, %zmm2, %zmm0
	LONG $0x18c68349 // addq $24, %r14
	WORD $0x0149; BYTE $0xd8 // addq %rbx, %r8
	WORD $0xff49; BYTE $0xcb // decq %r11
	WORD $0xe175 // jne .LBB43_103
	WORD $0x83eb // jmp .LBB43_104
	// .LBB43_75:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x50488b48 // movq 80(%rax), %rcx
	LONG $0xb0758b48 // movq -80(%rbp), %rsi
	LONG $0xf1af0f48 // imulq %rcx, %rsi
	LONG $0xc0750348 // addq -64(%rbp), %rsi
	LONG $0x0004bb41; WORD $0x0000 // movl $4, %r11d
	LONG $0x907d8b48 // movq -112(%rbp), %rdi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0x0001ffe9; BYTE $0x00 // jmp .LBB43_76
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_77:
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	// .LBB43_78:
	LONG $0xa0758b4c // movq -96(%rbp), %r14
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48041162; WORD $0x3c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm15, %zmm15
	LONG $0x487c1162; WORD $0x3c29; BYTE $0x1a // vmovaps %zmm15, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x480c1162; WORD $0x3459; BYTE $0x19 // vmulps (%r9,%r11), %zmm14, %zmm14
	LONG $0x487c1162; WORD $0x3429; BYTE $0x1a // vmovaps %zmm14, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x02c38349 // addq $2, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48141162; WORD $0x2c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm13, %zmm13
	LONG $0x487c1162; WORD $0x2c29; BYTE $0x1a // vmovaps %zmm13, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x03c38349 // addq $3, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x481c1162; WORD $0x2459; BYTE $0x19 // vmulps (%r9,%r11), %zmm12, %zmm12
	LONG $0x487c1162; WORD $0x2429; BYTE $0x1a // vmovaps %zmm12, (%r10,%r11)
	LONG $0xa8758b4c // movq -88(%rbp), %r14
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48241162; WORD $0x1c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm11, %zmm11
	LONG $0x487c1162; WORD $0x1c29; BYTE $0x1a // vmovaps %zmm11, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x482c1162; WORD $0x1459; BYTE $0x19 // vmulps (%r9,%r11), %zmm10, %zmm10
	LONG $0x487c1162; WORD $0x1429; BYTE $0x1a // vmovaps %zmm10, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x02c38349 // addq $2, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48341162; WORD $0x0c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm9, %zmm9
	LONG $0x487c1162; WORD $0x0c29; BYTE $0x1a // vmovaps %zmm9, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x03c38349 // addq $3, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x483c1162; WORD $0x0459; BYTE $0x19 // vmulps (%r9,%r11), %zmm8, %zmm8
	LONG $0x487c1162; WORD $0x0429; BYTE $0x1a // vmovaps %zmm8, (%r10,%r11)
	LONG $0x80758b4c // movq -128(%rbp), %r14
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48449162; WORD $0x3c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm7, %zmm7
	LONG $0x487c9162; WORD $0x3c29; BYTE $0x1a // vmovaps %zmm7, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x484c9162; WORD $0x3459; BYTE $0x19 // vmulps (%r9,%r11), %zmm6, %zmm6
	LONG $0x487c9162; WORD $0x3429; BYTE $0x1a // vmovaps %zmm6, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x02c38349 // addq $2, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48549162; WORD $0x2c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm5, %zmm5
	LONG $0x487c9162; WORD $0x2c29; BYTE $0x1a // vmovaps %zmm5, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x03c38349 // addq $3, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x485c9162; WORD $0x2459; BYTE $0x19 // vmulps (%r9,%r11), %zmm4, %zmm4
	LONG $0x487c9162; WORD $0x2429; BYTE $0x1a // vmovaps %zmm4, (%r10,%r11)
	LONG $0x88758b4c // movq -120(%rbp), %r14
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48649162; WORD $0x1c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm3, %zmm3
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x1a // vmovaps %zmm3, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x486c9162; WORD $0x1459; BYTE $0x19 // vmulps (%r9,%r11), %zmm2, %zmm2
	LONG $0x487c9162; WORD $0x1429; BYTE $0x1a // vmovaps %zmm2, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x02c38349 // addq $2, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48749162; WORD $0x0c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm1, %zmm1
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x1a // vmovaps %zmm1, (%r10,%r11)
	WORD $0x014d; BYTE $0xf0 // addq %r14, %r8
	LONG $0x03c08349 // addq $3, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x487c9162; WORD $0x0459; BYTE $0x01 // vmulps (%r9,%r8), %zmm0, %zmm0
	LONG $0x487c9162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm0, (%r10,%r8)
	LONG $0x04588d4c // leaq 4(%rax), %r11
	LONG $0x00c78148; WORD $0x0001; BYTE $0x00 // addq $256, %rdi
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	LONG $0xef028f0f; WORD $0xffff // jg .LBB43_69
	// .LBB43_76:
	WORD $0x894c; BYTE $0xd8 // movq %r11, %rax
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xfdfa8e0f; WORD $0xffff // jle .LBB43_77
	WORD $0x8949; BYTE $0xfb // movq %rdi, %r11
	WORD $0x8949; BYTE $0xce // movq %rcx, %r14
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_80:
	LONG $0x487dc262; WORD $0x0718 // vbroadcastss (%r15), %zmm16
	LONG $0x487cc162; WORD $0x4b28; BYTE $0xfd // vmovaps -192(%r11), %zmm17
	LONG $0x487cc162; WORD $0x5328; BYTE $0xfe // vmovaps -128(%r11), %zmm18
	LONG $0x487cc162; WORD $0x5b28; BYTE $0xff // vmovaps -64(%r11), %zmm19
	LONG $0x487cc162; WORD $0x2328 // vmovaps (%r11), %zmm20
	LONG $0x407d3262; WORD $0xf9b8 // vfmadd231ps %zmm17, %zmm16, %zmm15
	LONG $0x407d3262; WORD $0xf2b8 // vfmadd231ps %zmm18, %zmm16, %zmm14
	LONG $0x407d3262; WORD $0xebb8 // vfmadd231ps %zmm19, %zmm16, %zmm13
	LONG $0x487dc262; WORD $0x6f18; BYTE $0x01 // vbroadcastss 4(%r15), %zmm21
	LONG $0x405d3262; WORD $0xe0b8 // vfmadd231ps %zmm16, %zmm20, %zmm12
	LONG $0x40553262; WORD $0xd9b8 // vfmadd231ps %zmm17, %zmm21, %zmm11
	LONG $0x40553262; WORD $0xd2b8 // vfmadd231ps %zmm18, %zmm21, %zmm10
	LONG $0x40553262; WORD $0xcbb8 // vfmadd231ps %zmm19, %zmm21, %zmm9
	LONG $0x405d3262; WORD $0xc5b8 // vfmadd231ps %zmm21, %zmm20, %zmm8
	LONG $0x487dc262; WORD $0x4718; BYTE $0x02 // vbroadcastss 8(%r15), %zmm16
	LONG $0x407db262; WORD $0xf9b8 // vfmadd231ps %zmm17, %zmm16, %zmm7
	LONG $0x407db262; WORD $0xf2b8 // vfmadd231ps %zmm18, %zmm16, %zmm6
	LONG $0x407db262; WORD $0xebb8 // vfmadd231ps %zmm19, %zmm16, %zmm5
	LONG $0x487dc262; WORD $0x6f18; BYTE $0x03 // vbroadcastss 12(%r15), %zmm21
	LONG $0x405db262; WORD $0xe0b8 // vfmadd231ps %zmm16, %zmm20, %zmm4
	LONG $0x4055b262; WORD $0xd9b8 // vfmadd231ps %zmm17, %zmm21, %zmm3
	LONG $0x4055b262; WORD $0xd2b8 // vfmadd231ps %zmm18, %zmm21, %zmm2
	LONG $0x4055b262; WORD $0xcbb8 // vfmadd231ps %zmm19, %zmm21, %zmm1
	LONG $0x4055b262; WORD $0xc4b8 // vfmadd231ps %zmm20, %zmm21, %zmm0
	LONG $0x18c78349 // addq $24, %r15
	WORD $0x0149; BYTE $0xdb // addq %rbx, %r11
	WORD $0xff49; BYTE $0xce // decq %r14
	LONG $0xff5a850f; WORD $0xffff // jne .LBB43_80
	LONG $0xfffd39e9; BYTE $0xff // jmp .LBB43_78
	// .LBB43_81:
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x50718b48 // movq 80(%rcx), %rsi
	LONG $0xb07d8b48 // movq -80(%rbp), %rdi
	LONG $0xfeaf0f48 // imulq %rsi, %rdi
	LONG $0xc07d0348 // addq -64(%rbp), %rdi
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x000100e9; BYTE $0x00 // jmp .LBB43_82
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_83:
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	// .LBB43_84:
	LONG $0xa0758b4c // movq -96(%rbp), %r14
	LONG $0x301c8d4e // leaq (%rax,%r14), %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48449162; WORD $0x3c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm7, %zmm7
	LONG $0x487c9162; WORD $0x3c29; BYTE $0x1a // vmovaps %zmm7, (%r10,%r11)
	LONG $0x301c8d4e // leaq (%rax,%r14), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x484c9162; WORD $0x3459; BYTE $0x19 // vmulps (%r9,%r11), %zmm6, %zmm6
	LONG $0x487c9162; WORD $0x3429; BYTE $0x1a // vmovaps %zmm6, (%r10,%r11)
	LONG $0xa8758b4c // movq -88(%rbp), %r14
	LONG $0x301c8d4e // leaq (%rax,%r14), %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48549162; WORD $0x2c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm5, %zmm5
	LONG $0x487c9162; WORD $0x2c29; BYTE $0x1a // vmovaps %zmm5, (%r10,%r11)
	LONG $0x301c8d4e // leaq (%rax,%r14), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x485c9162; WORD $0x2459; BYTE $0x19 // vmulps (%r9,%r11), %zmm4, %zmm4
	LONG $0x487c9162; WORD $0x2429; BYTE $0x1a // vmovaps %zmm4, (%r10,%r11)
	LONG $0x80758b4c // movq -128(%rbp), %r14
	LONG $0x301c8d4e // leaq (%rax,%r14), %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48649162; WORD $0x1c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm3, %zmm3
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x1a // vmovaps %zmm3, (%r10,%r11)
	LONG $0x301c8d4e // leaq (%rax,%r14), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x486c9162; WORD $0x1459; BYTE $0x19 // vmulps (%r9,%r11), %zmm2, %zmm2
	LONG $0x487c9162; WORD $0x1429; BYTE $0x1a // vmovaps %zmm2, (%r10,%r11)
	LONG $0x88758b4c // movq -120(%rbp), %r14
	LONG $0x301c8d4e // leaq (%rax,%r14), %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48749162; WORD $0x0c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm1, %zmm1
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x1a // vmovaps %zmm1, (%r10,%r11)
	WORD $0x014c; BYTE $0xf0 // addq %r14, %rax
	WORD $0xff48; BYTE $0xc0 // incq %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x0459; BYTE $0x01 // vmulps (%r9,%rax), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm0, (%r10,%rax)
	LONG $0x02598d4c // leaq 2(%rcx), %r11
	LONG $0x80e88349 // subq $-128, %r8
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	LONG $0xece08f0f; WORD $0xffff // jg .LBB43_71
	// .LBB43_82:
	WORD $0x894c; BYTE $0xd9 // movq %r11, %rcx
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0xfef58e0f; WORD $0xffff // jle .LBB43_83
	WORD $0x894d; BYTE $0xc3 // movq %r8, %r11
	WORD $0x8949; BYTE $0xf6 // movq %rsi, %r14
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	WORD $0x8949; BYTE $0xff // movq %rdi, %r15
	// .LBB43_86:
	LONG $0x487d5262; WORD $0x0718 // vbroadcastss (%r15), %zmm8
	LONG $0x487c1162; WORD $0x0c28; BYTE $0x1c // vmovaps (%r12,%r11), %zmm9
	QUAD $0x011c5428487c1162 // vmovaps 64(%r12,%r11), %zmm10
	LONG $0x483dd262; WORD $0xf9b8 // vfmadd231ps %zmm9, %zmm8, %zmm7
	LONG $0x482dd262; WORD $0xf0b8 // vfmadd231ps %zmm8, %zmm10, %zmm6
	LONG $0x487d5262; WORD $0x4718; BYTE $0x01 // vbroadcastss 4(%r15), %zmm8
	LONG $0x483dd262; WORD $0xe9b8 // vfmadd231ps %zmm9, %zmm8, %zmm5
	LONG $0x482dd262; WORD $0xe0b8 // vfmadd231ps %zmm8, %zmm10, %zmm4
	LONG $0x487d5262; WORD $0x4718; BYTE $0x02 // vbroadcastss 8(%r15), %zmm8
	LONG $0x483dd262; WORD $0xd9b8 // vfmadd231ps %zmm9, %zmm8, %zmm3
	LONG $0x482dd262; WORD $0xd0b8 // vfmadd231ps %zmm8, %zmm10, %zmm2
	LONG $0x487d5262; WORD $0x4718; BYTE $0x03 // vbroadcastss 12(%r15), %zmm8
	LONG $0x483dd262; WORD $0xc9b8 // vfmadd231ps %zmm9, %zmm8, %zmm1
	LONG $0x483dd262; WORD $0xc2b8 // vfmadd231ps %zmm10, %zmm8, %zmm0
	LONG $0x18c78349 // addq $24, %r15
	WORD $0x0149; BYTE $0xdb // addq %rbx, %r11
	WORD $0xff49; BYTE $0xce // decq %r14
	WORD $0x9a75 // jne .LBB43_86
	LONG $0xfffe81e9; BYTE $0xff // jmp .LBB43_84
	// .LBB43_90:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x50488b48 // movq 80(%rax), %rcx
	LONG $0xb0758b48 // movq -80(%rbp), %rsi
	LONG $0xf1af0f48 // imulq %rcx, %rsi
	LONG $0xc0750348 // addq -64(%rbp), %rsi
	LONG $0x0004bb41; WORD $0x0000 // movl $4, %r11d
	LONG $0x907d8b48 // movq -112(%rbp), %rdi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0x00010fe9; BYTE $0x00 // jmp .LBB43_91
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_92:
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	// .LBB43_93:
	LONG $0xa0758b4c // movq -96(%rbp), %r14
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48449162; WORD $0x3c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm7, %zmm7
	LONG $0x487c9162; WORD $0x3c29; BYTE $0x1a // vmovaps %zmm7, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x484c9162; WORD $0x3459; BYTE $0x19 // vmulps (%r9,%r11), %zmm6, %zmm6
	LONG $0x487c9162; WORD $0x3429; BYTE $0x1a // vmovaps %zmm6, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x02c38349 // addq $2, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48549162; WORD $0x2c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm5, %zmm5
	LONG $0x487c9162; WORD $0x2c29; BYTE $0x1a // vmovaps %zmm5, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x03c38349 // addq $3, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x485c9162; WORD $0x2459; BYTE $0x19 // vmulps (%r9,%r11), %zmm4, %zmm4
	LONG $0x487c9162; WORD $0x2429; BYTE $0x1a // vmovaps %zmm4, (%r10,%r11)
	LONG $0xa8758b4c // movq -88(%rbp), %r14
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48649162; WORD $0x1c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm3, %zmm3
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x1a // vmovaps %zmm3, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x486c9162; WORD $0x1459; BYTE $0x19 // vmulps (%r9,%r11), %zmm2, %zmm2
	LONG $0x487c9162; WORD $0x1429; BYTE $0x1a // vmovaps %zmm2, (%r10,%r11)
	LONG $0x301c8d4f // leaq (%r8,%r14), %r11
	LONG $0x02c38349 // addq $2, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48749162; WORD $0x0c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm1, %zmm1
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x1a // vmovaps %zmm1, (%r10,%r11)
	WORD $0x014d; BYTE $0xf0 // addq %r14, %r8
	LONG $0x03c08349 // addq $3, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x487c9162; WORD $0x0459; BYTE $0x01 // vmulps (%r9,%r8), %zmm0, %zmm0
	LONG $0x487c9162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm0, (%r10,%r8)
	LONG $0x04588d4c // leaq 4(%rax), %r11
	LONG $0x00c78148; WORD $0x0001; BYTE $0x00 // addq $256, %rdi
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	LONG $0xf90c8f0f; WORD $0xffff // jg .LBB43_61
	// .LBB43_91:
	WORD $0x894c; BYTE $0xd8 // movq %r11, %rax
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xfef08e0f; WORD $0xffff // jle .LBB43_92
	WORD $0x8949; BYTE $0xfb // movq %rdi, %r11
	WORD $0x8949; BYTE $0xce // movq %rcx, %r14
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_95:
	LONG $0x487d5262; WORD $0x0718 // vbroadcastss (%r15), %zmm8
	LONG $0x487c5162; WORD $0x4b28; BYTE $0xfd // vmovaps -192(%r11), %zmm9
	LONG $0x487c5162; WORD $0x5328; BYTE $0xfe // vmovaps -128(%r11), %zmm10
	LONG $0x487c5162; WORD $0x5b28; BYTE $0xff // vmovaps -64(%r11), %zmm11
	LONG $0x487c5162; WORD $0x2328 // vmovaps (%r11), %zmm12
	LONG $0x483dd262; WORD $0xf9b8 // vfmadd231ps %zmm9, %zmm8, %zmm7
	LONG $0x483dd262; WORD $0xf2b8 // vfmadd231ps %zmm10, %zmm8, %zmm6
	LONG $0x483dd262; WORD $0xebb8 // vfmadd231ps %zmm11, %zmm8, %zmm5
	LONG $0x487d5262; WORD $0x6f18; BYTE $0x01 // vbroadcastss 4(%r15), %zmm13
	LONG $0x481dd262; WORD $0xe0b8 // vfmadd231ps %zmm8, %zmm12, %zmm4
	LONG $0x4815d262; WORD $0xd9b8 // vfmadd231ps %zmm9, %zmm13, %zmm3
	LONG $0x4815d262; WORD $0xd2b8 // vfmadd231ps %zmm10, %zmm13, %zmm2
	LONG $0x4815d262; WORD $0xcbb8 // vfmadd231ps %zmm11, %zmm13, %zmm1
	LONG $0x4815d262; WORD $0xc4b8 // vfmadd231ps %zmm12, %zmm13, %zmm0
	LONG $0x18c78349 // addq $24, %r15
	WORD $0x0149; BYTE $0xdb // addq %rbx, %r11
	WORD $0xff49; BYTE $0xce // decq %r14
	WORD $0x9c75 // jne .LBB43_95
	LONG $0xfffe73e9; BYTE $0xff // jmp .LBB43_93
	// .LBB43_96:
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x50718b48 // movq 80(%rcx), %rsi
	LONG $0xb07d8b48 // movq -80(%rbp), %rdi
	LONG $0xfeaf0f48 // imulq %rsi, %rdi
	LONG $0xc07d0348 // addq -64(%rbp), %rdi
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x00008ce9; BYTE $0x00 // jmp .LBB43_97
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB43_98:
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	// .LBB43_99:
	LONG $0xa0758b4c // movq -96(%rbp), %r14
	LONG $0x301c8d4e // leaq (%rax,%r14), %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48649162; WORD $0x1c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm3, %zmm3
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x1a // vmovaps %zmm3, (%r10,%r11)
	LONG $0x301c8d4e // leaq (%rax,%r14), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x486c9162; WORD $0x1459; BYTE $0x19 // vmulps (%r9,%r11), %zmm2, %zmm2
	LONG $0x487c9162; WORD $0x1429; BYTE $0x1a // vmovaps %zmm2, (%r10,%r11)
	LONG $0xa8758b4c // movq -88(%rbp), %r14
	LONG $0x301c8d4e // leaq (%rax,%r14), %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x48749162; WORD $0x0c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm1, %zmm1
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x1a // vmovaps %zmm1, (%r10,%r11)
	WORD $0x014c; BYTE $0xf0 // addq %r14, %rax
	WORD $0xff48; BYTE $0xc0 // incq %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x0459; BYTE $0x01 // vmulps (%r9,%rax), %zmm0, %zmm0
	LONG $0x487cd162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm0, (%r10,%rax)
	LONG $0x02598d4c // leaq 2(%rcx), %r11
	LONG $0x80e88349 // subq $-128, %r8
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	LONG $0xf7ca8f0f; WORD $0xffff // jg .LBB43_63
	// .LBB43_97:
	WORD $0x894c; BYTE $0xd9 // movq %r11, %rcx
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0xff6b8e0f; WORD $0xffff // jle .LBB43_98
	WORD $0x894d; BYTE $0xc3 // movq %r8, %r11
	WORD $0x8949; BYTE $0xf6 // movq %rsi, %r14
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	WORD $0x8949; BYTE $0xff // movq %rdi, %r15
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB43_101:
	LONG $0x487dd262; WORD $0x2718 // vbroadcastss (%r15), %zmm4
	LONG $0x487c9162; WORD $0x2c28; BYTE $0x1c // vmovaps (%r12,%r11), %zmm5
	QUAD $0x011c7428487c9162 // vmovaps 64(%r12,%r11), %zmm6
	LONG $0x485df262; WORD $0xddb8 // vfmadd231ps %zmm5, %zmm4, %zmm3
	LONG $0x484df262; WORD $0xd4b8 // vfmadd231ps %zmm4, %zmm6, %zmm2
	LONG $0x487dd262; WORD $0x6718; BYTE $0x01 // vbroadcastss 4(%r15), %zmm4
	LONG $0x485df262; WORD $0xcdb8 // vfmadd231ps %zmm5, %zmm4, %zmm1
	LONG $0x485df262; WORD $0xc6b8 // vfmadd231ps %zmm6, %zmm4, %zmm0
	LONG $0x18c78349 // addq $24, %r15
	WORD $0x0149; BYTE $0xdb // addq %rbx, %r11
	WORD $0xff49; BYTE $0xce // decq %r14
	WORD $0xc075 // jne .LBB43_101
	LONG $0xffff17e9; BYTE $0xff // jmp .LBB43_99
	// .LBB43_106:
	LONG $0x98c48148; WORD $0x0000; BYTE $0x00 // addq $152, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16

	// pack:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x48ec8348 // subq $72, %rsp
	LONG $0x08578b48 // movq 8(%rdi), %rdx
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0xb8458948 // movq %rax, -72(%rbp)
	LONG $0x60478b48 // movq 96(%rdi), %rax
	LONG $0x01f88348 // cmpq $1, %rax
	LONG $0xa07d8948 // movq %rdi, -96(%rbp)
	LONG $0xc0458948 // movq %rax, -64(%rbp)
	LONG $0xa8558948 // movq %rdx, -88(%rbp)
	WORD $0x1c75 // jne .LBB44_4
	LONG $0x504f8b48 // movq 80(%rdi), %rcx
	LONG $0x08f98348 // cmpq $8, %rcx
	WORD $0x127c // jl .LBB44_4
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0xd0458948 // movq %rax, -48(%rbp)
	LONG $0x08f88348 // cmpq $8, %rax
	LONG $0x01f88d0f; WORD $0x0000 // jge .LBB44_6
	// .LBB44_4:
	WORD $0xc031 // xorl %eax, %eax
	// .LBB44_10:
	LONG $0xa07d8b48 // movq -96(%rbp), %rdi
	LONG $0x284f8b48 // movq 40(%rdi), %rcx
	LONG $0x58578b4c // movq 88(%rdi), %r10
	LONG $0x01fa8349 // cmpq $1, %r10
	LONG $0xc05d8b4c // movq -64(%rbp), %r11
	LONG $0x0123850f; WORD $0x0000 // jne .LBB44_20
	QUAD $0xaaaaaaaaaaabba48; WORD $0x2aaa // movabsq $3074457345618258603, %rdx
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0xf748; BYTE $0xea // imulq %rdx
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0x3fe8c148 // shrq $63, %rax
	WORD $0x0148; BYTE $0xd0 // addq %rdx, %rax
	WORD $0x0148; BYTE $0xc0 // addq %rax, %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x50778b48 // movq 80(%rdi), %rsi
	LONG $0xc8758948 // movq %rsi, -56(%rbp)
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00d98e0f; WORD $0x0000 // jle .LBB44_19
	LONG $0xc0558b48 // movq -64(%rbp), %rdx
	WORD $0x8948; BYTE $0xd6 // movq %rdx, %rsi
	LONG $0x05e6c148 // shlq $5, %rsi
	LONG $0x90758948 // movq %rsi, -112(%rbp)
	QUAD $0x00000000953c8d48 // leaq (,%rdx,4), %rdi
	LONG $0xc8558b48 // movq -56(%rbp), %rdx
	QUAD $0x00000000d5148d48 // leaq (,%rdx,8), %rdx
	LONG $0x520c8d4c // leaq (%rdx,%rdx,2), %r9
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	LONG $0xa8558b48 // movq -88(%rbp), %rdx
	LONG $0x98558948 // movq %rdx, -104(%rbp)
	LONG $0xb8558b48 // movq -72(%rbp), %rdx
	LONG $0xd0558948 // movq %rdx, -48(%rbp)
	WORD $0x28eb // jmp .LBB44_14
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB44_13:
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x90550348 // addq -112(%rbp), %rdx
	LONG $0xd0558948 // movq %rdx, -48(%rbp)
	QUAD $0x000000c098458148 // addq $192, -104(%rbp)
	LONG $0xb0558b48 // movq -80(%rbp), %rdx
	WORD $0x8949; BYTE $0xd7 // movq %rdx, %r15
	LONG $0xc8553b48 // cmpq -56(%rbp), %rdx
	WORD $0x757d // jge .LBB44_19
	// .LBB44_14:
	LONG $0x08578d49 // leaq 8(%r15), %rdx
	LONG $0xb0558948 // movq %rdx, -80(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0xd27e // jle .LBB44_13
	LONG $0xc8658b4c // movq -56(%rbp), %r12
	LONG $0x08578d49 // leaq 8(%r15), %rdx
	WORD $0x394c; BYTE $0xe2 // cmpq %r12, %rdx
	LONG $0xe24c0f4c // cmovlq %rdx, %r12
	LONG $0x985d8b4c // movq -104(%rbp), %r11
	LONG $0xd0458b4c // movq -48(%rbp), %r8
	WORD $0xd231 // xorl %edx, %edx
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB44_16:
	WORD $0x894d; BYTE $0xdd // movq %r11, %r13
	WORD $0x894c; BYTE $0xc3 // movq %r8, %rbx
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB44_17:
	LONG $0x10738b48 // movq 16(%rbx), %rsi
	LONG $0x10758949 // movq %rsi, 16(%r13)
	LONG $0x0310f9c5 // vmovupd (%rbx), %xmm0
	LONG $0x1179c1c4; WORD $0x0045 // vmovupd %xmm0, (%r13)
	WORD $0xff49; BYTE $0xc6 // incq %r14
	WORD $0x0148; BYTE $0xfb // addq %rdi, %rbx
	LONG $0x18c58349 // addq $24, %r13
	WORD $0x394d; BYTE $0xe6 // cmpq %r12, %r14
	WORD $0xdf7c // jl .LBB44_17
	LONG $0x06c28348 // addq $6, %rdx
	LONG $0x18c08349 // addq $24, %r8
	WORD $0x014d; BYTE $0xcb // addq %r9, %r11
	WORD $0x3948; BYTE $0xc2 // cmpq %rax, %rdx
	WORD $0xbf7c // jl .LBB44_16
	LONG $0xffff6ae9; BYTE $0xff // jmp .LBB44_13
	// .LBB44_19:
	LONG $0xc8758b48 // movq -56(%rbp), %rsi
	LONG $0xf0af0f48 // imulq %rax, %rsi
	LONG $0xa8558b48 // movq -88(%rbp), %rdx
	LONG $0xb2148d48 // leaq (%rdx,%rsi,4), %rdx
	LONG $0xc05d8b4c // movq -64(%rbp), %r11
	LONG $0xa07d8b48 // movq -96(%rbp), %rdi
	// .LBB44_20:
	WORD $0x3948; BYTE $0xc8 // cmpq %rcx, %rax
	LONG $0x009e8d0f; WORD $0x0000 // jge .LBB44_30
	LONG $0x507f8b48 // movq 80(%rdi), %rdi
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0xf2af0f49 // imulq %r10, %rsi
	LONG $0xb8458b4c // movq -72(%rbp), %r8
	LONG $0xb0048d4d // leaq (%r8,%rsi,4), %r8
	QUAD $0x00000000d5348d4a // leaq (,%r10,8), %rsi
	LONG $0x760c8d4c // leaq (%rsi,%rsi,2), %r9
	WORD $0x894c; BYTE $0xde // movq %r11, %rsi
	LONG $0x02e6c148 // shlq $2, %rsi
	LONG $0x02e2c149 // shlq $2, %r10
	WORD $0x19eb // jmp .LBB44_23
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB44_22:
	LONG $0x06c08348 // addq $6, %rax
	WORD $0x014d; BYTE $0xc8 // addq %r9, %r8
	WORD $0x3948; BYTE $0xc8 // cmpq %rcx, %rax
	WORD $0x597d // jge .LBB44_30
	// .LBB44_23:
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	WORD $0xef7e // jle .LBB44_22
	LONG $0x05588d4c // leaq 5(%rax), %r11
	WORD $0x894c; BYTE $0xc3 // movq %r8, %rbx
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x0eeb // jmp .LBB44_26
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB44_25:
	WORD $0xff49; BYTE $0xc6 // incq %r14
	WORD $0x0148; BYTE $0xf3 // addq %rsi, %rbx
	WORD $0x3949; BYTE $0xfe // cmpq %rdi, %r14
	WORD $0xd574 // je .LBB44_22
	// .LBB44_26:
	WORD $0x8949; BYTE $0xdf // movq %rbx, %r15
	WORD $0x8949; BYTE $0xc4 // movq %rax, %r12
	WORD $0x22eb // jmp .LBB44_28
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB44_27:
	LONG $0x0211fac5 // vmovss %xmm0, (%rdx)
	LONG $0x04c28348 // addq $4, %rdx
	WORD $0x014d; BYTE $0xd7 // addq %r10, %r15
	WORD $0x394d; BYTE $0xdc // cmpq %r11, %r12
	LONG $0x24648d4d; BYTE $0x01 // leaq 1(%r12), %r12
	WORD $0xcb7d // jge .LBB44_25
	// .LBB44_28:
	LONG $0xc057f9c5 // vxorpd %xmm0, %xmm0, %xmm0
	WORD $0x3949; BYTE $0xcc // cmpq %rcx, %r12
	WORD $0xe27d // jge .LBB44_27
	LONG $0x107ac1c4; BYTE $0x07 // vmovss (%r15), %xmm0
	WORD $0xdbeb // jmp .LBB44_27
	// .LBB44_30:
	LONG $0x48c48348 // addq $72, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	// .LBB44_6:
	LONG $0xf8598d4c // leaq -8(%rcx), %r11
	QUAD $0x00000000cd048d48 // leaq (,%rcx,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0xb0458948 // movq %rax, -80(%rbp)
	LONG $0x58778b4c // movq 88(%rdi), %r14
	QUAD $0x00000000b5048d4a // leaq (,%r14,4), %rax
	LONG $0x403c8d4c // leaq (%rax,%rax,2), %r15
	WORD $0x894d; BYTE $0xf4 // movq %r14, %r12
	LONG $0x04e4c149 // shlq $4, %r12
	LONG $0x802c8d4c // leaq (%rax,%rax,4), %r13
	QUAD $0x00000000f5048d4a // leaq (,%r14,8), %rax
	LONG $0x400c8d4c // leaq (%rax,%rax,2), %r9
	LONG $0xf6048d4b // leaq (%r14,%r14,8), %rax
	LONG $0x40048d4c // leaq (%rax,%rax,2), %r8
	WORD $0x014d; BYTE $0xf0 // addq %r14, %r8
	WORD $0xff31 // xorl %edi, %edi
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB44_7:
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	WORD $0x8948; BYTE $0xfe // movq %rdi, %rsi
	LONG $0xc7af0f48 // imulq %rdi, %rax
	LONG $0xb87d8b48 // movq -72(%rbp), %rdi
	LONG $0x87048d48 // leaq (%rdi,%rax,4), %rax
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB44_8:
	LONG $0x08578d4c // leaq 8(%rdi), %r10
	WORD $0x3949; BYTE $0xca // cmpq %rcx, %r10
	LONG $0xfb4f0f49 // cmovgq %r11, %rdi
	LONG $0xb81c8d48 // leaq (%rax,%rdi,4), %rbx
	LONG $0x0410fdc5; BYTE $0xb8 // vmovupd (%rax,%rdi,4), %ymm0
	LONG $0x107da1c4; WORD $0xb30c // vmovupd (%rbx,%r14,4), %ymm1
	LONG $0x107da1c4; WORD $0xf314 // vmovupd (%rbx,%r14,8), %ymm2
	LONG $0x107dc1c4; WORD $0x1f1c // vmovupd (%r15,%rbx), %ymm3
	LONG $0x107dc1c4; WORD $0x1c24 // vmovupd (%r12,%rbx), %ymm4
	LONG $0x107dc1c4; WORD $0x1d6c; BYTE $0x00 // vmovupd (%r13,%rbx), %ymm5
	LONG $0x107dc1c4; WORD $0x1934 // vmovupd (%r9,%rbx), %ymm6
	LONG $0x107dc1c4; WORD $0x183c // vmovupd (%r8,%rbx), %ymm7
	LONG $0xc1147cc5 // vunpcklps %ymm1, %ymm0, %ymm8
	LONG $0xc115fcc5 // vunpckhps %ymm1, %ymm0, %ymm0
	LONG $0xcb14ecc5 // vunpcklps %ymm3, %ymm2, %ymm1
	LONG $0xd315ecc5 // vunpckhps %ymm3, %ymm2, %ymm2
	LONG $0xdd14dcc5 // vunpcklps %ymm5, %ymm4, %ymm3
	LONG $0xe515dcc5 // vunpckhps %ymm5, %ymm4, %ymm4
	LONG $0xef14ccc5 // vunpcklps %ymm7, %ymm6, %ymm5
	LONG $0xf715ccc5 // vunpckhps %ymm7, %ymm6, %ymm6
	LONG $0xf914bdc5 // vunpcklpd %ymm1, %ymm8, %ymm7
	LONG $0xc915bdc5 // vunpckhpd %ymm1, %ymm8, %ymm1
	LONG $0xc2147dc5 // vunpcklpd %ymm2, %ymm0, %ymm8
	LONG $0xc215fdc5 // vunpckhpd %ymm2, %ymm0, %ymm0
	LONG $0xd514e5c5 // vunpcklpd %ymm5, %ymm3, %ymm2
	LONG $0xdd15e5c5 // vunpckhpd %ymm5, %ymm3, %ymm3
	LONG $0xee14ddc5 // vunpcklpd %ymm6, %ymm4, %ymm5
	LONG $0xe615ddc5 // vunpckhpd %ymm6, %ymm4, %ymm4
	LONG $0x1845e3c4; WORD $0x01f2 // vinsertf128 $1, %xmm2, %ymm7, %ymm6
	LONG $0x0645e3c4; WORD $0x31d2 // vperm2f128 $49, %ymm2, %ymm7, %ymm2
	LONG $0x1875e3c4; WORD $0x01fb // vinsertf128 $1, %xmm3, %ymm1, %ymm7
	LONG $0x0675e3c4; WORD $0x31cb // vperm2f128 $49, %ymm3, %ymm1, %ymm1
	LONG $0x183de3c4; WORD $0x01dd // vinsertf128 $1, %xmm5, %ymm8, %ymm3
	LONG $0x063de3c4; WORD $0x31ed // vperm2f128 $49, %ymm5, %ymm8, %ymm5
	LONG $0x187d63c4; WORD $0x01c4 // vinsertf128 $1, %xmm4, %ymm0, %ymm8
	LONG $0x067de3c4; WORD $0x31c4 // vperm2f128 $49, %ymm4, %ymm0, %ymm0
	LONG $0x7f3c8d48 // leaq (%rdi,%rdi,2), %rdi
	LONG $0x3411fdc5; BYTE $0xfa // vmovupd %ymm6, (%rdx,%rdi,8)
	LONG $0x7c11fdc5; WORD $0x18fa // vmovupd %ymm7, 24(%rdx,%rdi,8)
	LONG $0x5c11fdc5; WORD $0x30fa // vmovupd %ymm3, 48(%rdx,%rdi,8)
	LONG $0x44117dc5; WORD $0x48fa // vmovupd %ymm8, 72(%rdx,%rdi,8)
	LONG $0x5411fdc5; WORD $0x60fa // vmovupd %ymm2, 96(%rdx,%rdi,8)
	LONG $0x4c11fdc5; WORD $0x78fa // vmovupd %ymm1, 120(%rdx,%rdi,8)
	QUAD $0x000090faac11fdc5; BYTE $0x00 // vmovupd %ymm5, 144(%rdx,%rdi,8)
	QUAD $0x0000a8fa8411fdc5; BYTE $0x00 // vmovupd %ymm0, 168(%rdx,%rdi,8)
	WORD $0x894c; BYTE $0xd7 // movq %r10, %rdi
	LONG $0xff0f8c0f; WORD $0xffff // jl .LBB44_8
	LONG $0x06468d48 // leaq 6(%rsi), %rax
	LONG $0xb0550348 // addq -80(%rbp), %rdx
	LONG $0x0ec68348 // addq $14, %rsi
	LONG $0xd0753b48 // cmpq -48(%rbp), %rsi
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	LONG $0xfed68e0f; WORD $0xffff // jle .LBB44_7
	LONG $0xfffc92e9; BYTE $0xff // jmp .LBB44_10
	BYTE $0x90 // nothing, up to a multiple of 16

	// turn:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x40ec8348 // subq $64, %rsp
	LONG $0x08478b4c // movq 8(%rdi), %r8
	LONG $0x104f8b4c // movq 16(%rdi), %r9
	LONG $0x58478b48 // movq 88(%rdi), %rax
	LONG $0x30778b48 // movq 48(%rdi), %rsi
	WORD $0x8948; BYTE $0xf2 // movq %rsi, %rdx
	LONG $0x04e2c148 // shlq $4, %rdx
	LONG $0x284f8b48 // movq 40(%rdi), %rcx
	LONG $0xd04d8948 // movq %rcx, -48(%rbp)
	LONG $0x08f98348 // cmpq $8, %rcx
	LONG $0xc8758948 // movq %rsi, -56(%rbp)
	LONG $0xb04d894c // movq %r9, -80(%rbp)
	LONG $0xb845894c // movq %r8, -72(%rbp)
	LONG $0x01668d0f; WORD $0x0000 // jge .LBB45_8
	WORD $0xff31 // xorl %edi, %edi
	// .LBB45_2:
	LONG $0xd07d8b4c // movq -48(%rbp), %r15
	WORD $0x394c; BYTE $0xff // cmpq %r15, %rdi
	LONG $0xc8758b4c // movq -56(%rbp), %r14
	LONG $0x01418d0f; WORD $0x0000 // jge .LBB45_24
	WORD $0x8949; BYTE $0xfc // movq %rdi, %r12
	LONG $0x02fa8348 // cmpq $2, %rdx
	LONG $0x000001b9; BYTE $0x00 // movl $1, %ecx
	LONG $0xca4d0f48 // cmovgeq %rdx, %rcx
	LONG $0xb8458b4c // movq -72(%rbp), %r8
	LONG $0xb8348d49 // leaq (%r8,%rdi,4), %rsi
	LONG $0x0f3c8d49 // leaq (%r15,%rcx), %rdi
	LONG $0xb83c8d49 // leaq (%r8,%rdi,4), %rdi
	LONG $0xfcc78348 // addq $-4, %rdi
	WORD $0x894d; BYTE $0xe1 // movq %r12, %r9
	LONG $0xceaf0f4d // imulq %r14, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0xb0558b4c // movq -80(%rbp), %r10
	WORD $0x014d; BYTE $0xd1 // addq %r10, %r9
	WORD $0x894d; BYTE $0xf8 // movq %r15, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0xc0c08349 // addq $-64, %r8
	LONG $0xc6af0f4d // imulq %r14, %r8
	WORD $0x014d; BYTE $0xd0 // addq %r10, %r8
	LONG $0x88048d4d // leaq (%r8,%rcx,4), %r8
	LONG $0x04fa8348 // cmpq $4, %rdx
	LONG $0xc39d0f41 // setge %r11b
	LONG $0x01f88348 // cmpq $1, %rax
	LONG $0xc2940f41 // sete %r10b
	WORD $0x2045; BYTE $0xda // andb %r11b, %r10b
	WORD $0x394c; BYTE $0xc6 // cmpq %r8, %rsi
	LONG $0xc0920f41 // setb %r8b
	WORD $0x3949; BYTE $0xf9 // cmpq %rdi, %r9
	LONG $0xc7920f40 // setb %dil
	WORD $0x2044; BYTE $0xc7 // andb %r8b, %dil
	WORD $0x894c; BYTE $0xf3 // movq %r14, %rbx
	LONG $0x39ebc148 // shrq $57, %rbx
	WORD $0xe383; BYTE $0x01 // andl $1, %ebx
	WORD $0x0840; BYTE $0xfb // orb %dil, %bl
	QUAD $0xfffffffffff0b849; WORD $0x5fff // movabsq $6917529027641081840, %r8
	WORD $0x2149; BYTE $0xc8 // andq %rcx, %r8
	WORD $0x894d; BYTE $0xf3 // movq %r14, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x02e0c148 // shlq $2, %rax
	WORD $0xf641; BYTE $0xd2 // notb %r10b
	WORD $0x0841; BYTE $0xda // orb %bl, %r10b
	WORD $0x1deb // jmp .LBB45_4
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_23:
	WORD $0xff49; BYTE $0xc4 // incq %r12
	LONG $0x04c68348 // addq $4, %rsi
	WORD $0x014d; BYTE $0xd9 // addq %r11, %r9
	WORD $0x394d; BYTE $0xfc // cmpq %r15, %r12
	LONG $0x0087840f; WORD $0x0000 // je .LBB45_24
	// .LBB45_4:
	WORD $0x854d; BYTE $0xf6 // testq %r14, %r14
	WORD $0xe87e // jle .LBB45_23
	WORD $0xff31 // xorl %edi, %edi
	LONG $0x01c2f641 // testb $1, %r10b
	WORD $0x4f75 // jne .LBB45_21
	LONG $0x10fa8348 // cmpq $16, %rdx
	WORD $0x2a7d // jge .LBB45_7
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_19:
	LONG $0x1079c1c4; WORD $0xb904 // vmovupd (%r9,%rdi,4), %xmm0
	LONG $0x0411f9c5; BYTE $0xbe // vmovupd %xmm0, (%rsi,%rdi,4)
	LONG $0x04c78348 // addq $4, %rdi
	WORD $0x3949; BYTE $0xf8 // cmpq %rdi, %r8
	WORD $0xec75 // jne .LBB45_19
	WORD $0x21eb // jmp .LBB45_20
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_7:
	LONG $0x48fdd162; WORD $0x0410; BYTE $0xb9 // vmovupd (%r9,%rdi,4), %zmm0
	LONG $0x48fdf162; WORD $0x0411; BYTE $0xbe // vmovupd %zmm0, (%rsi,%rdi,4)
	LONG $0x10c78348 // addq $16, %rdi
	WORD $0x3949; BYTE $0xf8 // cmpq %rdi, %r8
	WORD $0xe975 // jne .LBB45_7
	// .LBB45_20:
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	WORD $0x9174 // je .LBB45_23
	// .LBB45_21:
	WORD $0x8948; BYTE $0xc3 // movq %rax, %rbx
	LONG $0xdfaf0f48 // imulq %rdi, %rbx
	WORD $0x0148; BYTE $0xf3 // addq %rsi, %rbx
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_22:
	LONG $0x107ac1c4; WORD $0xb904 // vmovss (%r9,%rdi,4), %xmm0
	LONG $0x0311fac5 // vmovss %xmm0, (%rbx)
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	WORD $0x0148; BYTE $0xc3 // addq %rax, %rbx
	WORD $0x3948; BYTE $0xf9 // cmpq %rdi, %rcx
	WORD $0xeb75 // jne .LBB45_22
	LONG $0xffff66e9; BYTE $0xff // jmp .LBB45_23
	// .LBB45_24:
	LONG $0x40c48348 // addq $64, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	// .LBB45_8:
	WORD $0x8949; BYTE $0xc2 // movq %rax, %r10
	LONG $0x04e2c149 // shlq $4, %r10
	QUAD $0x00000000853c8d48 // leaq (,%rax,4), %rdi
	LONG $0xbf1c8d4c // leaq (%rdi,%rdi,4), %r11
	QUAD $0x00000000c50c8d48 // leaq (,%rax,8), %rcx
	LONG $0x49348d4c // leaq (%rcx,%rcx,2), %r14
	LONG $0x7f3c8d4c // leaq (%rdi,%rdi,2), %r15
	LONG $0xc00c8d48 // leaq (%rax,%rax,8), %rcx
	LONG $0x49248d4c // leaq (%rcx,%rcx,2), %r12
	WORD $0x0149; BYTE $0xc4 // addq %rax, %r12
	WORD $0x8949; BYTE $0xc5 // movq %rax, %r13
	LONG $0x05e5c149 // shlq $5, %r13
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x09e1c148 // shlq $9, %rcx
	LONG $0xa84d8948 // movq %rcx, -88(%rbp)
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x000008be; BYTE $0x00 // movl $8, %esi
	LONG $0xa05d894c // movq %r11, -96(%rbp)
	WORD $0x24eb // jmp .LBB45_10
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB45_9:
	LONG $0x987d8b48 // movq -104(%rbp), %rdi
	LONG $0x08778d48 // leaq 8(%rdi), %rsi
	LONG $0xc0458b4c // movq -64(%rbp), %r8
	LONG $0x20c08349 // addq $32, %r8
	LONG $0xa84d034c // addq -88(%rbp), %r9
	LONG $0xd0753b48 // cmpq -48(%rbp), %rsi
	LONG $0xa05d8b4c // movq -96(%rbp), %r11
	LONG $0xfe268f0f; WORD $0xffff // jg .LBB45_2
	// .LBB45_10:
	LONG $0x98758948 // movq %rsi, -104(%rbp)
	LONG $0xc87d8348; BYTE $0x00 // cmpq $0, -56(%rbp)
	LONG $0xc045894c // movq %r8, -64(%rbp)
	LONG $0x010b8e0f; WORD $0x0000 // jle .LBB45_11
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_18:
	LONG $0x813c8d4b // leaq (%r9,%r8,4), %rdi
	LONG $0x107d81c4; WORD $0x8104 // vmovupd (%r9,%r8,4), %ymm0
	LONG $0x0c10fdc5; BYTE $0x39 // vmovupd (%rcx,%rdi), %ymm1
	WORD $0x0148; BYTE $0xcf // addq %rcx, %rdi
	LONG $0x1410fdc5; BYTE $0x39 // vmovupd (%rcx,%rdi), %ymm2
	WORD $0x0148; BYTE $0xcf // addq %rcx, %rdi
	LONG $0x1c10fdc5; BYTE $0x39 // vmovupd (%rcx,%rdi), %ymm3
	WORD $0x0148; BYTE $0xcf // addq %rcx, %rdi
	LONG $0x2410fdc5; BYTE $0x39 // vmovupd (%rcx,%rdi), %ymm4
	WORD $0x0148; BYTE $0xcf // addq %rcx, %rdi
	LONG $0x2c10fdc5; BYTE $0x39 // vmovupd (%rcx,%rdi), %ymm5
	WORD $0x0148; BYTE $0xcf // addq %rcx, %rdi
	LONG $0x3410fdc5; BYTE $0x39 // vmovupd (%rcx,%rdi), %ymm6
	WORD $0x0148; BYTE $0xcf // addq %rcx, %rdi
	LONG $0x3c10fdc5; BYTE $0x39 // vmovupd (%rcx,%rdi), %ymm7
	LONG $0xc1147cc5 // vunpcklps %ymm1, %ymm0, %ymm8
	LONG $0xc115fcc5 // vunpckhps %ymm1, %ymm0, %ymm0
	LONG $0xcb14ecc5 // vunpcklps %ymm3, %ymm2, %ymm1
	LONG $0xd315ecc5 // vunpckhps %ymm3, %ymm2, %ymm2
	LONG $0xdd14dcc5 // vunpcklps %ymm5, %ymm4, %ymm3
	LONG $0xe515dcc5 // vunpckhps %ymm5, %ymm4, %ymm4
	LONG $0xef14ccc5 // vunpcklps %ymm7, %ymm6, %ymm5
	LONG $0xf715ccc5 // vunpckhps %ymm7, %ymm6, %ymm6
	LONG $0xf914bdc5 // vunpcklpd %ymm1, %ymm8, %ymm7
	LONG $0xc915bdc5 // vunpckhpd %ymm1, %ymm8, %ymm1
	LONG $0xc2147dc5 // vunpcklpd %ymm2, %ymm0, %ymm8
	LONG $0xc215fdc5 // vunpckhpd %ymm2, %ymm0, %ymm0
	LONG $0xd514e5c5 // vunpcklpd %ymm5, %ymm3, %ymm2
	LONG $0xdd15e5c5 // vunpckhpd %ymm5, %ymm3, %ymm3
	LONG $0xee14ddc5 // vunpcklpd %ymm6, %ymm4, %ymm5
	LONG $0xe615ddc5 // vunpckhpd %ymm6, %ymm4, %ymm4
	LONG $0x1845e3c4; WORD $0x01f2 // vinsertf128 $1, %xmm2, %ymm7, %ymm6
	LONG $0x3611fdc5 // vmovupd %ymm6, (%rsi)
	LONG $0x0645e3c4; WORD $0x31d2 // vperm2f128 $49, %ymm2, %ymm7, %ymm2
	LONG $0x117da1c4; WORD $0x1614 // vmovupd %ymm2, (%rsi,%r10)
	LONG $0x1875e3c4; WORD $0x01d3 // vinsertf128 $1, %xmm3, %ymm1, %ymm2
	LONG $0x1411fdc5; BYTE $0x86 // vmovupd %ymm2, (%rsi,%rax,4)
	LONG $0x0675e3c4; WORD $0x31cb // vperm2f128 $49, %ymm3, %ymm1, %ymm1
	LONG $0x117da1c4; WORD $0x1e0c // vmovupd %ymm1, (%rsi,%r11)
	LONG $0x183de3c4; WORD $0x01cd // vinsertf128 $1, %xmm5, %ymm8, %ymm1
	LONG $0x0c11fdc5; BYTE $0xc6 // vmovupd %ymm1, (%rsi,%rax,8)
	LONG $0x063de3c4; WORD $0x31cd // vperm2f128 $49, %ymm5, %ymm8, %ymm1
	LONG $0x117da1c4; WORD $0x360c // vmovupd %ymm1, (%rsi,%r14)
	LONG $0x187de3c4; WORD $0x01cc // vinsertf128 $1, %xmm4, %ymm0, %ymm1
	LONG $0x117da1c4; WORD $0x3e0c // vmovupd %ymm1, (%rsi,%r15)
	LONG $0x067de3c4; WORD $0x31c4 // vperm2f128 $49, %ymm4, %ymm0, %ymm0
	LONG $0x117da1c4; WORD $0x2604 // vmovupd %ymm0, (%rsi,%r12)
	LONG $0x08c08349 // addq $8, %r8
	WORD $0x014c; BYTE $0xee // addq %r13, %rsi
	WORD $0x3949; BYTE $0xd0 // cmpq %rdx, %r8
	LONG $0xff158c0f; WORD $0xffff // jl .LBB45_18
	WORD $0x3949; BYTE $0xd0 // cmpq %rdx, %r8
	LONG $0xfecc8d0f; WORD $0xffff // jge .LBB45_9
	WORD $0x16eb // jmp .LBB45_13
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_11:
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x3949; BYTE $0xd0 // cmpq %rdx, %r8
	LONG $0xfeb48d0f; WORD $0xffff // jge .LBB45_9
	// .LBB45_13:
	LONG $0x811c8d4b // leaq (%r9,%r8,4), %rbx
	QUAD $0x00000000851c8d4c // leaq (,%rax,4), %r11
	LONG $0xd8af0f4d // imulq %r8, %r11
	LONG $0xc05d034c // addq -64(%rbp), %r11
	// .LBB45_14:
	WORD $0xff31 // xorl %edi, %edi
	WORD $0x8948; BYTE $0xde // movq %rbx, %rsi
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_15:
	LONG $0x0610fac5 // vmovss (%rsi), %xmm0
	LONG $0x117ac1c4; WORD $0xbb04 // vmovss %xmm0, (%r11,%rdi,4)
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	LONG $0x08ff8348 // cmpq $8, %rdi
	WORD $0xea75 // jne .LBB45_15
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x04c38348 // addq $4, %rbx
	QUAD $0x0000000085348d48 // leaq (,%rax,4), %rsi
	WORD $0x0149; BYTE $0xf3 // addq %rsi, %r11
	WORD $0x3949; BYTE $0xd0 // cmpq %rdx, %r8
	WORD $0xc375 // jne .LBB45_14
	LONG $0xfffe5ee9; BYTE $0xff // jmp .LBB45_9
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// load:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x60ec8148; WORD $0x0001; BYTE $0x00 // subq $352, %rsp
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x50478b48 // movq 80(%rdi), %rax
	WORD $0x894d; BYTE $0xc1 // movq %r8, %r9
	LONG $0x04e0c149 // shlq $4, %r8
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	WORD $0x8948; BYTE $0xf2 // movq %rsi, %rdx
	LONG $0xceaf0f48 // imulq %rsi, %rcx
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	WORD $0x2948; BYTE $0xc8 // subq %rcx, %rax
	WORD $0x394c; BYTE $0xc0 // cmpq %r8, %rax
	WORD $0x894d; BYTE $0xc7 // movq %r8, %r15
	LONG $0xf84c0f4c // cmovlq %rax, %r15
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0xd08d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -304(%rbp)
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x097c8e0f; WORD $0x0000 // jle .LBB46_72
	WORD $0x394c; BYTE $0xc0 // cmpq %r8, %rax
	WORD $0x9d0f; BYTE $0xc0 // setge %al
	LONG $0x085f8b48 // movq 8(%rdi), %rbx
	LONG $0x309d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -208(%rbp)
	LONG $0x10678b4c // movq 16(%rdi), %r12
	LONG $0xa865894c // movq %r12, -88(%rbp)
	LONG $0x287f8b48 // movq 40(%rdi), %rdi
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	WORD $0x9e0f; BYTE $0xc1 // setle %cl
	WORD $0x894d; BYTE $0xca // movq %r9, %r10
	LONG $0x08e2c149 // shlq $8, %r10
	LONG $0x3895894c; WORD $0xffff; BYTE $0xff // movq %r10, -200(%rbp)
	LONG $0x89148d4f // leaq (%r9,%r9,4), %r10
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x5095894c; WORD $0xffff; BYTE $0xff // movq %r10, -176(%rbp)
	WORD $0x894d; BYTE $0xca // movq %r9, %r10
	LONG $0x07e2c149 // shlq $7, %r10
	LONG $0x5895894c; WORD $0xffff; BYTE $0xff // movq %r10, -168(%rbp)
	LONG $0x49348d4f // leaq (%r9,%r9,2), %r14
	LONG $0xb045894c // movq %r8, -80(%rbp)
	WORD $0x894d; BYTE $0xf5 // movq %r14, %r13
	LONG $0x07e5c149 // shlq $7, %r13
	LONG $0x06e6c149 // shlq $6, %r14
	WORD $0xc108 // orb %al, %cl
	WORD $0x4d88; BYTE $0xd7 // movb %cl, -41(%rbp)
	LONG $0xb0558b4c // movq -80(%rbp), %r10
	WORD $0x294d; BYTE $0xfa // subq %r15, %r10
	LONG $0xd895894c; WORD $0xfffe; BYTE $0xff // movq %r10, -296(%rbp)
	WORD $0x894c; BYTE $0xc9 // movq %r9, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	QUAD $0x00000000b5048d48 // leaq (,%rsi,4), %rax
	WORD $0x8949; BYTE $0xcb // movq %rcx, %r11
	WORD $0x2949; BYTE $0xc3 // subq %rax, %r11
	WORD $0x894c; BYTE $0xc8 // movq %r9, %rax
	LONG $0xc7af0f48 // imulq %rdi, %rax
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	LONG $0xc2af0f4c // imulq %rdx, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x014d; BYTE $0xe0 // addq %r12, %r8
	WORD $0x8949; BYTE $0xdc // movq %rbx, %r12
	WORD $0x294d; BYTE $0xc4 // subq %r8, %r12
	LONG $0x20a5894c; WORD $0xffff; BYTE $0xff // movq %r12, -224(%rbp)
	LONG $0xdfaf0f4c // imulq %rdi, %r11
	LONG $0x189d894c; WORD $0xffff; BYTE $0xff // movq %r11, -232(%rbp)
	WORD $0x8949; BYTE $0xcb // movq %rcx, %r11
	WORD $0xf749; BYTE $0xdb // negq %r11
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	LONG $0xf7af0f48 // imulq %rdi, %rsi
	LONG $0x02e6c148 // shlq $2, %rsi
	LONG $0x68b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -152(%rbp)
	LONG $0xd1af0f49 // imulq %r9, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0xf8958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -264(%rbp)
	LONG $0xba048d4a // leaq (%rdx,%r15,4), %rax
	LONG $0xc7af0f48 // imulq %rdi, %rax
	LONG $0xff578d48 // leaq -1(%rdi), %rdx
	WORD $0x894c; BYTE $0xce // movq %r9, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0xa8450348 // addq -88(%rbp), %rax
	LONG $0x08858948; WORD $0xffff; BYTE $0xff // movq %rax, -248(%rbp)
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0x10b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -240(%rbp)
	LONG $0xc0f16949; WORD $0x0001; BYTE $0x00 // imulq $448, %r9, %rsi
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xd9490f4c // cmovnsq %rcx, %r11
	WORD $0x894c; BYTE $0xd8 // movq %r11, %rax
	WORD $0xf748; BYTE $0xe2 // mulq %rdx
	LONG $0xd645900f // seto -42(%rbp)
	LONG $0xb0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -336(%rbp)
	WORD $0xf748; BYTE $0xd8 // negq %rax
	LONG $0xb8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -328(%rbp)
	QUAD $0xfffffffffff0ba48; WORD $0x7fff // movabsq $9223372036854775792, %rdx
	WORD $0x8948; BYTE $0xf8 // movq %rdi, %rax
	WORD $0x2148; BYTE $0xd0 // andq %rdx, %rax
	LONG $0x80458948 // movq %rax, -128(%rbp)
	LONG $0xb0458b48 // movq -80(%rbp), %rax
	LONG $0x48fdf262; WORD $0xc07c // vpbroadcastq %rax, %zmm0
	LONG $0x0cca8348 // orq $12, %rdx
	WORD $0x2148; BYTE $0xfa // andq %rdi, %rdx
	LONG $0xf0958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -272(%rbp)
	WORD $0x8944; BYTE $0xf8 // movl %r15d, %eax
	WORD $0xe083; BYTE $0x03 // andl $3, %eax
	LONG $0x88458948 // movq %rax, -120(%rbp)
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	LONG $0xf0e08348 // andq $-16, %rax
	WORD $0x8949; BYTE $0xcb // movq %rcx, %r11
	LONG $0xfce28349 // andq $-4, %r10
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0xa0b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -352(%rbp)
	LONG $0x09e1c149 // shlq $9, %r9
	WORD $0x0149; BYTE $0xde // addq %rbx, %r14
	LONG $0x90b5894c; WORD $0xfffe; BYTE $0xff // movq %r14, -368(%rbp)
	WORD $0x0149; BYTE $0xdd // addq %rbx, %r13
	LONG $0x98ad894c; WORD $0xfffe; BYTE $0xff // movq %r13, -360(%rbp)
	WORD $0x894c; BYTE $0xd1 // movq %r10, %rcx
	LONG $0xe895894c; WORD $0xfffe; BYTE $0xff // movq %r10, -280(%rbp)
	LONG $0xe0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -288(%rbp)
	LONG $0x589d0148; WORD $0xffff; BYTE $0xff // addq %rbx, -168(%rbp)
	LONG $0x509d0148; WORD $0xffff; BYTE $0xff // addq %rbx, -176(%rbp)
	LONG $0x389d0148; WORD $0xffff; BYTE $0xff // addq %rbx, -200(%rbp)
	WORD $0x8948; BYTE $0xfa // movq %rdi, %rdx
	LONG $0x05e2c148 // shlq $5, %rdx
	LONG $0x80958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -384(%rbp)
	WORD $0x894c; BYTE $0xfa // movq %r15, %rdx
	LONG $0xfce28348 // andq $-4, %rdx
	LONG $0x28958948; WORD $0xffff; BYTE $0xff // movq %rdx, -216(%rbp)
	QUAD $0x000058250d6ffdc5 // vmovdqa .LCPI46_3(%rip), %ymm1
	QUAD $0x0056c415597de2c4; BYTE $0x00 // vpbroadcastq .LCPI46_4(%rip), %ymm2
	QUAD $0x56f21d6f48fdf162; WORD $0x0000 // vmovdqa64 .LCPI46_0(%rip), %zmm3
	QUAD $0x5728256f48fdf162; WORD $0x0000 // vmovdqa64 .LCPI46_1(%rip), %zmm4
	QUAD $0x56b62d5948fdf262; WORD $0x0000 // vpbroadcastq .LCPI46_2(%rip), %zmm5
	QUAD $0x00000000bd148d4c // leaq (,%rdi,4), %r10
	WORD $0x014c; BYTE $0xf8 // addq %r15, %rax
	LONG $0xc0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -320(%rbp)
	LONG $0x0f048d49 // leaq (%r15,%rcx), %rax
	LONG $0x88858948; WORD $0xfffe; BYTE $0xff // movq %rax, -376(%rbp)
	LONG $0x1b048d4a // leaq (%rbx,%r11), %rax
	LONG $0xa8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -344(%rbp)
	LONG $0xbb048d4a // leaq (%rbx,%r15,4), %rax
	LONG $0x60858948; WORD $0xffff; BYTE $0xff // movq %rax, -160(%rbp)
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	LONG $0x0085894c; WORD $0xffff; BYTE $0xff // movq %r8, -256(%rbp)
	WORD $0x894d; BYTE $0xc4 // movq %r8, %r12
	WORD $0x8949; BYTE $0xd8 // movq %rbx, %r8
	QUAD $0x00000000b845c748 // movq $0, -72(%rbp)
	LONG $0x488d894c; WORD $0xffff; BYTE $0xff // movq %r9, -184(%rbp)
	LONG $0x40bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -192(%rbp)
	LONG $0x789d894c; WORD $0xfffe; BYTE $0xff // movq %r11, -392(%rbp)
	WORD $0x55eb // jmp .LBB46_3
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB46_2:
	LONG $0xb8758b48 // movq -72(%rbp), %rsi
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x708d8b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rcx
	LONG $0xc8458b4c // movq -56(%rbp), %r8
	WORD $0x0149; BYTE $0xc8 // addq %rcx, %r8
	LONG $0xc8ad8b4c; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %r13
	WORD $0x0149; BYTE $0xcd // addq %rcx, %r13
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	LONG $0xc0658b4c // movq -64(%rbp), %r12
	WORD $0x0149; BYTE $0xc4 // addq %rax, %r12
	LONG $0xa8450148 // addq %rax, -88(%rbp)
	LONG $0x608d0148; WORD $0xffff; BYTE $0xff // addq %rcx, -160(%rbp)
	LONG $0xb8758948 // movq %rsi, -72(%rbp)
	LONG $0xd0b53b48; WORD $0xfffe; BYTE $0xff // cmpq -304(%rbp), %rsi
	LONG $0x06b4840f; WORD $0x0000 // je .LBB46_72
	// .LBB46_3:
	LONG $0x01ff8348 // cmpq $1, %rdi
	LONG $0xc845894c // movq %r8, -56(%rbp)
	LONG $0xc8ad894c; WORD $0xfffe; BYTE $0xff // movq %r13, -312(%rbp)
	LONG $0xc065894c // movq %r12, -64(%rbp)
	WORD $0x1275 // jne .LBB46_6
	LONG $0x08ff8349 // cmpq $8, %r15
	LONG $0x02588d0f; WORD $0x0000 // jge .LBB46_29
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0x00027ce9; BYTE $0x00 // jmp .LBB46_31
	// .LBB46_6:
	LONG $0x08ff8349 // cmpq $8, %r15
	LONG $0x02c68d0f; WORD $0x0000 // jge .LBB46_36
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	// .LBB46_8:
	WORD $0x394d; BYTE $0xf9 // cmpq %r15, %r9
	LONG $0xc8758b48 // movq -56(%rbp), %rsi
	LONG $0x05768d0f; WORD $0x0000 // jge .LBB46_57
	LONG $0x689d8b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rbx
	LONG $0xb8458b4c // movq -72(%rbp), %r8
	LONG $0xd8af0f49 // imulq %r8, %rbx
	LONG $0x00858b48; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %rax
	WORD $0x0148; BYTE $0xd8 // addq %rbx, %rax
	LONG $0x089d0348; WORD $0xffff; BYTE $0xff // addq -248(%rbp), %rbx
	LONG $0xa05d8948 // movq %rbx, -96(%rbp)
	LONG $0x708d8b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rcx
	LONG $0xc8af0f49 // imulq %r8, %rcx
	WORD $0x894d; BYTE $0xd0 // movq %r10, %r8
	LONG $0xc1af0f4d // imulq %r9, %r8
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0x9845894c // movq %r8, -104(%rbp)
	LONG $0x30858b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x88148d4a // leaq (%rax,%r9,4), %rdx
	LONG $0x108d0348; WORD $0xffff; BYTE $0xff // addq -240(%rbp), %rcx
	LONG $0x89348d4e // leaq (%rcx,%r9,4), %r14
	LONG $0xf8858b48; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %rax
	LONG $0x882c8d4e // leaq (%rax,%r9,4), %r13
	LONG $0xefaf0f4c // imulq %rdi, %r13
	LONG $0xa86d034c // addq -88(%rbp), %r13
	LONG $0x8e1c8d4a // leaq (%rsi,%r9,4), %rbx
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	LONG $0x78958948; WORD $0xffff; BYTE $0xff // movq %rdx, -136(%rbp)
	WORD $0x2aeb // jmp .LBB46_11
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_10:
	WORD $0xff49; BYTE $0xc1 // incq %r9
	WORD $0xff49; BYTE $0xc4 // incq %r12
	WORD $0x014d; BYTE $0xd5 // addq %r10, %r13
	LONG $0x04c38348 // addq $4, %rbx
	LONG $0x40bd8b4c; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %r15
	WORD $0x394d; BYTE $0xf9 // cmpq %r15, %r9
	LONG $0x04d3840f; WORD $0x0000 // je .LBB46_57
	// .LBB46_11:
	LONG $0xa23c8d4e // leaq (%rdx,%r12,4), %r15
	LONG $0xa6348d4b // leaq (%r14,%r12,4), %rsi
	WORD $0x3949; BYTE $0xf7 // cmpq %rsi, %r15
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0xcf420f49 // cmovbq %r15, %rcx
	LONG $0xf7470f49 // cmovaq %r15, %rsi
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	WORD $0xc87e // jle .LBB46_10
	LONG $0x04ff8348 // cmpq $4, %rdi
	WORD $0x6272 // jb .LBB46_13
	LONG $0xb0858b48; WORD $0xfffe; BYTE $0xff // movq -336(%rbp), %rax
	LONG $0x07048d4d // leaq (%r15,%rax), %r8
	LONG $0xb8858b48; WORD $0xfffe; BYTE $0xff // movq -328(%rbp), %rax
	WORD $0x014c; BYTE $0xf8 // addq %r15, %rax
	LONG $0x90458948 // movq %rax, -112(%rbp)
	WORD $0xc031 // xorl %eax, %eax
	WORD $0x394d; BYTE $0xf8 // cmpq %r15, %r8
	WORD $0x920f; BYTE $0xc0 // setb %al
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0x907d394c // cmpq %r15, -112(%rbp)
	LONG $0xc0970f41 // seta %r8b
	WORD $0x854d; BYTE $0xdb // testq %r11, %r11
	LONG $0xc0480f41 // cmovsl %r8d, %eax
	WORD $0x450a; BYTE $0xd6 // orb -42(%rbp), %al
	WORD $0x2a75 // jne .LBB46_13
	LONG $0x04c68348 // addq $4, %rsi
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	WORD $0x980f; BYTE $0xc0 // sets %al
	LONG $0x98753948 // cmpq %rsi, -104(%rbp)
	LONG $0xc6920f40 // setb %sil
	LONG $0xa04d3b48 // cmpq -96(%rbp), %rcx
	WORD $0x920f; BYTE $0xc1 // setb %cl
	WORD $0x2040; BYTE $0xf1 // andb %sil, %cl
	WORD $0xc108 // orb %al, %cl
	LONG $0xc84d8b48 // movq -56(%rbp), %rcx
	WORD $0x3174 // je .LBB46_18
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB46_13:
	WORD $0xf631 // xorl %esi, %esi
	// .LBB46_27:
	WORD $0x894c; BYTE $0xd9 // movq %r11, %rcx
	LONG $0xceaf0f48 // imulq %rsi, %rcx
	WORD $0x0148; BYTE $0xd9 // addq %rbx, %rcx
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB46_28:
	LONG $0x107ac1c4; WORD $0xb574; BYTE $0x00 // vmovss (%r13,%rsi,4), %xmm6
	LONG $0x3111fac5 // vmovss %xmm6, (%rcx)
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	WORD $0x014c; BYTE $0xd9 // addq %r11, %rcx
	WORD $0x3948; BYTE $0xf7 // cmpq %rsi, %rdi
	WORD $0xea75 // jne .LBB46_28
	LONG $0xffff35e9; BYTE $0xff // jmp .LBB46_10
	// .LBB46_18:
	LONG $0x890c8d4a // leaq (%rcx,%r9,4), %rcx
	LONG $0x10ff8348 // cmpq $16, %rdi
	WORD $0x0573 // jae .LBB46_20
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x7ceb // jmp .LBB46_24
	// .LBB46_20:
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x48fdf162; WORD $0xf46f // vmovdqa64 %zmm4, %zmm6
	LONG $0x48fdf162; WORD $0xfb6f // vmovdqa64 %zmm3, %zmm7
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB46_21:
	LONG $0x48c57262; WORD $0xc040 // vpmullq %zmm0, %zmm7, %zmm8
	LONG $0x48cd7262; WORD $0xc840 // vpmullq %zmm0, %zmm6, %zmm9
	LONG $0x107c41c4; WORD $0xb554; BYTE $0x00 // vmovups (%r13,%rsi,4), %ymm10
	LONG $0x107c41c4; WORD $0xb55c; BYTE $0x20 // vmovups 32(%r13,%rsi,4), %ymm11
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0x497d3262; WORD $0x14a3; BYTE $0x89 // vscatterqps %ymm10, (%rcx,%zmm9,4) {%k1}
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0x497d3262; WORD $0x1ca3; BYTE $0x81 // vscatterqps %ymm11, (%rcx,%zmm8,4) {%k1}
	LONG $0x10c68348 // addq $16, %rsi
	LONG $0x48cdf162; WORD $0xf5d4 // vpaddq %zmm5, %zmm6, %zmm6
	LONG $0x48c5f162; WORD $0xfdd4 // vpaddq %zmm5, %zmm7, %zmm7
	WORD $0x3948; BYTE $0xf0 // cmpq %rsi, %rax
	WORD $0xbb75 // jne .LBB46_21
	WORD $0x3948; BYTE $0xc7 // cmpq %rax, %rdi
	LONG $0x78958b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdx
	LONG $0xfebb840f; WORD $0xffff // je .LBB46_10
	LONG $0x80758b48 // movq -128(%rbp), %rsi
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	LONG $0x0cc7f640 // testb $12, %dil
	LONG $0xff4c840f; WORD $0xffff // je .LBB46_27
	// .LBB46_24:
	LONG $0x28fdd262; WORD $0xf77c // vpbroadcastq %r15, %ymm6
	LONG $0xf1ebcdc5 // vpor %ymm1, %ymm6, %ymm6
	LONG $0xf0858b48; WORD $0xfffe; BYTE $0xff // movq -272(%rbp), %rax
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_25:
	LONG $0x107881c4; WORD $0xbd7c; BYTE $0x00 // vmovups (%r13,%r15,4), %xmm7
	LONG $0x28cd7262; WORD $0xc040 // vpmullq %ymm0, %ymm6, %ymm8
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0x297db262; WORD $0x3ca3; BYTE $0x81 // vscatterqps %xmm7, (%rcx,%ymm8,4) {%k1}
	LONG $0x04c78349 // addq $4, %r15
	LONG $0xf2d4cdc5 // vpaddq %ymm2, %ymm6, %ymm6
	WORD $0x394c; BYTE $0xf8 // cmpq %r15, %rax
	WORD $0xdb75 // jne .LBB46_25
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	WORD $0x3948; BYTE $0xc7 // cmpq %rax, %rdi
	LONG $0x78958b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdx
	LONG $0xfe58840f; WORD $0xffff // je .LBB46_10
	LONG $0xfffef5e9; BYTE $0xff // jmp .LBB46_27
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_29:
	WORD $0xc031 // xorl %eax, %eax
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB46_30:
	LONG $0x107dc1c4; WORD $0x8434 // vmovupd (%r12,%rax,4), %ymm6
	LONG $0x117dc1c4; WORD $0x8034 // vmovupd %ymm6, (%r8,%rax,4)
	LONG $0x08708d4c // leaq 8(%rax), %r14
	LONG $0x10c08348 // addq $16, %rax
	WORD $0x394c; BYTE $0xf8 // cmpq %r15, %rax
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	WORD $0xe47e // jle .LBB46_30
	// .LBB46_31:
	WORD $0x894c; BYTE $0xfb // movq %r15, %rbx
	WORD $0x294c; BYTE $0xf3 // subq %r14, %rbx
	LONG $0x03088e0f; WORD $0x0000 // jle .LBB46_57
	LONG $0x04fb8348 // cmpq $4, %rbx
	LONG $0x0262820f; WORD $0x0000 // jb .LBB46_48
	LONG $0x18858b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rax
	LONG $0x45af0f48; BYTE $0xb8 // imulq -72(%rbp), %rax
	LONG $0x20850348; WORD $0xffff; BYTE $0xff // addq -224(%rbp), %rax
	LONG $0x01003d48; WORD $0x0000 // cmpq $256, %rax
	LONG $0x023b820f; WORD $0x0000 // jb .LBB46_47
	LONG $0x10fb8348 // cmpq $16, %rbx
	LONG $0x023e830f; WORD $0x0000 // jae .LBB46_49
	WORD $0xc931 // xorl %ecx, %ecx
	LONG $0x000277e9; BYTE $0x00 // jmp .LBB46_53
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB46_36:
	LONG $0x000008be; BYTE $0x00 // movl $8, %esi
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	LONG $0x48858b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rax
	WORD $0x3deb // jmp .LBB46_38
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_37:
	LONG $0x08718d49 // leaq 8(%r9), %rsi
	LONG $0xa06d8b4c // movq -96(%rbp), %r13
	LONG $0x20c58349 // addq $32, %r13
	LONG $0x80a5034c; WORD $0xfffe; BYTE $0xff // addq -384(%rbp), %r12
	LONG $0x20c18348 // addq $32, %rcx
	LONG $0x40bd8b4c; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %r15
	WORD $0x394c; BYTE $0xfe // cmpq %r15, %rsi
	LONG $0x48858b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rax
	LONG $0xfcef8f0f; WORD $0xffff // jg .LBB46_8
	// .LBB46_38:
	LONG $0x984d8948 // movq %rcx, -104(%rbp)
	LONG $0x90758948 // movq %rsi, -112(%rbp)
	LONG $0x08ff8348 // cmpq $8, %rdi
	LONG $0xa06d894c // movq %r13, -96(%rbp)
	WORD $0x107d // jge .LBB46_40
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x000150e9; BYTE $0x00 // jmp .LBB46_42
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_40:
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	LONG $0x50958b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rdx
	LONG $0x589d8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rbx
	LONG $0x908d8b48; WORD $0xfffe; BYTE $0xff // movq -368(%rbp), %rcx
	LONG $0x989d8b4c; WORD $0xfffe; BYTE $0xff // movq -360(%rbp), %r11
	LONG $0xa08d8b4c; WORD $0xfffe; BYTE $0xff // movq -352(%rbp), %r9
	LONG $0xa8858b4c; WORD $0xfffe; BYTE $0xff // movq -344(%rbp), %r8
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_41:
	WORD $0x8949; BYTE $0xc6 // movq %rax, %r14
	LONG $0xbc048d4b // leaq (%r12,%r15,4), %rax
	LONG $0x3410fdc5; BYTE $0xb8 // vmovupd (%rax,%rdi,4), %ymm6
	LONG $0x12348d4b // leaq (%r10,%r10), %rsi
	LONG $0x3c10fdc5; BYTE $0xf8 // vmovupd (%rax,%rdi,8), %ymm7
	WORD $0x0148; BYTE $0xf0 // addq %rsi, %rax
	LONG $0x04107dc5; BYTE $0xb8 // vmovupd (%rax,%rdi,4), %ymm8
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0x0c107dc5; BYTE $0xf8 // vmovupd (%rax,%rdi,8), %ymm9
	LONG $0x107d01c4; WORD $0xbc14 // vmovupd (%r12,%r15,4), %ymm10
	LONG $0x1c107dc5; BYTE $0xbe // vmovupd (%rsi,%rdi,4), %ymm11
	LONG $0xbe048d48 // leaq (%rsi,%rdi,4), %rax
	LONG $0x107d41c4; WORD $0x0224 // vmovupd (%r10,%rax), %ymm12
	WORD $0x014c; BYTE $0xd0 // addq %r10, %rax
	LONG $0x107d41c4; WORD $0x022c // vmovupd (%r10,%rax), %ymm13
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	LONG $0xf6142cc5 // vunpcklps %ymm6, %ymm10, %ymm14
	LONG $0xf615acc5 // vunpckhps %ymm6, %ymm10, %ymm6
	LONG $0x144441c4; BYTE $0xd0 // vunpcklps %ymm8, %ymm7, %ymm10
	LONG $0x1544c1c4; BYTE $0xf8 // vunpckhps %ymm8, %ymm7, %ymm7
	LONG $0x143441c4; BYTE $0xc3 // vunpcklps %ymm11, %ymm9, %ymm8
	LONG $0x153441c4; BYTE $0xcb // vunpckhps %ymm11, %ymm9, %ymm9
	LONG $0x141c41c4; BYTE $0xdd // vunpcklps %ymm13, %ymm12, %ymm11
	LONG $0x151c41c4; BYTE $0xe5 // vunpckhps %ymm13, %ymm12, %ymm12
	LONG $0x140d41c4; BYTE $0xea // vunpcklpd %ymm10, %ymm14, %ymm13
	LONG $0x150d41c4; BYTE $0xd2 // vunpckhpd %ymm10, %ymm14, %ymm10
	LONG $0xf7144dc5 // vunpcklpd %ymm7, %ymm6, %ymm14
	LONG $0xf715cdc5 // vunpckhpd %ymm7, %ymm6, %ymm6
	LONG $0x143dc1c4; BYTE $0xfb // vunpcklpd %ymm11, %ymm8, %ymm7
	LONG $0x153d41c4; BYTE $0xc3 // vunpckhpd %ymm11, %ymm8, %ymm8
	LONG $0x143541c4; BYTE $0xdc // vunpcklpd %ymm12, %ymm9, %ymm11
	LONG $0x153541c4; BYTE $0xcc // vunpckhpd %ymm12, %ymm9, %ymm9
	LONG $0x181563c4; WORD $0x01e7 // vinsertf128 $1, %xmm7, %ymm13, %ymm12
	LONG $0x30b58b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rsi
	LONG $0x117d21c4; WORD $0x2e24 // vmovupd %ymm12, (%rsi,%r13)
	LONG $0x0615e3c4; WORD $0x31ff // vperm2f128 $49, %ymm7, %ymm13, %ymm7
	LONG $0x38b58b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rsi
	LONG $0x117da1c4; WORD $0x2e3c // vmovupd %ymm7, (%rsi,%r13)
	LONG $0x182dc3c4; WORD $0x01f8 // vinsertf128 $1, %xmm8, %ymm10, %ymm7
	LONG $0x117d81c4; WORD $0x283c // vmovupd %ymm7, (%r8,%r13)
	LONG $0x062dc3c4; WORD $0x31f8 // vperm2f128 $49, %ymm8, %ymm10, %ymm7
	LONG $0x117da1c4; WORD $0x2a3c // vmovupd %ymm7, (%rdx,%r13)
	LONG $0x180dc3c4; WORD $0x01fb // vinsertf128 $1, %xmm11, %ymm14, %ymm7
	LONG $0x117da1c4; WORD $0x2b3c // vmovupd %ymm7, (%rbx,%r13)
	LONG $0x060dc3c4; WORD $0x31fb // vperm2f128 $49, %ymm11, %ymm14, %ymm7
	LONG $0x117d81c4; WORD $0x2b3c // vmovupd %ymm7, (%r11,%r13)
	LONG $0x184dc3c4; WORD $0x01f9 // vinsertf128 $1, %xmm9, %ymm6, %ymm7
	LONG $0x117da1c4; WORD $0x293c // vmovupd %ymm7, (%rcx,%r13)
	LONG $0x064dc3c4; WORD $0x31f1 // vperm2f128 $49, %ymm9, %ymm6, %ymm6
	LONG $0x117d81c4; WORD $0x2934 // vmovupd %ymm6, (%r9,%r13)
	LONG $0x08778d49 // leaq 8(%r15), %rsi
	LONG $0x10c78349 // addq $16, %r15
	WORD $0x014d; BYTE $0xf5 // addq %r14, %r13
	WORD $0x3949; BYTE $0xff // cmpq %rdi, %r15
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	LONG $0xfee98e0f; WORD $0xffff // jle .LBB46_41
	// .LBB46_42:
	WORD $0x3948; BYTE $0xfe // cmpq %rdi, %rsi
	LONG $0x789d8b4c; WORD $0xfffe; BYTE $0xff // movq -392(%rbp), %r11
	LONG $0x904d8b4c // movq -112(%rbp), %r9
	LONG $0x984d8b48 // movq -104(%rbp), %rcx
	LONG $0xfe518d0f; WORD $0xffff // jge .LBB46_37
	LONG $0xb4048d49 // leaq (%r12,%rsi,4), %rax
	WORD $0x894d; BYTE $0xdd // movq %r11, %r13
	LONG $0xeeaf0f4c // imulq %rsi, %r13
	WORD $0x0149; BYTE $0xcd // addq %rcx, %r13
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_44:
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB46_45:
	LONG $0x107ac1c4; BYTE $0x37 // vmovss (%r15), %xmm6
	LONG $0x117a81c4; WORD $0x8574; BYTE $0x00 // vmovss %xmm6, (%r13,%r8,4)
	WORD $0x014d; BYTE $0xd7 // addq %r10, %r15
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x08f88349 // cmpq $8, %r8
	WORD $0xe875 // jne .LBB46_45
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x04c08348 // addq $4, %rax
	WORD $0x014d; BYTE $0xdd // addq %r11, %r13
	WORD $0x3948; BYTE $0xfe // cmpq %rdi, %rsi
	WORD $0xc975 // jne .LBB46_44
	LONG $0xfffe04e9; BYTE $0xff // jmp .LBB46_37
	// .LBB46_47:
	WORD $0x894c; BYTE $0xf3 // movq %r14, %rbx
	LONG $0x00007ce9; BYTE $0x00 // jmp .LBB46_56
	// .LBB46_48:
	WORD $0x894c; BYTE $0xf3 // movq %r14, %rbx
	WORD $0x77eb // jmp .LBB46_56
	// .LBB46_49:
	WORD $0x8948; BYTE $0xd9 // movq %rbx, %rcx
	LONG $0xf0e18348 // andq $-16, %rcx
	LONG $0xb0048d4b // leaq (%r8,%r14,4), %rax
	LONG $0xc0558b48 // movq -64(%rbp), %rdx
	LONG $0xb2348d4a // leaq (%rdx,%r14,4), %rsi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB46_50:
	LONG $0x48fdb162; WORD $0x3410; BYTE $0x86 // vmovupd (%rsi,%r8,4), %zmm6
	LONG $0x48fdb162; WORD $0x3411; BYTE $0x80 // vmovupd %zmm6, (%rax,%r8,4)
	LONG $0x10c08349 // addq $16, %r8
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	WORD $0xe975 // jne .LBB46_50
	WORD $0x3948; BYTE $0xcb // cmpq %rcx, %rbx
	LONG $0xc8458b4c // movq -56(%rbp), %r8
	WORD $0x6074 // je .LBB46_57
	WORD $0xc3f6; BYTE $0x0c // testb $12, %bl
	LONG $0x0149840f; WORD $0x0000 // je .LBB46_71
	// .LBB46_53:
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0x885d2b48 // subq -120(%rbp), %rbx
	WORD $0x014c; BYTE $0xf3 // addq %r14, %rbx
	WORD $0x014c; BYTE $0xf1 // addq %r14, %rcx
	LONG $0x28958b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rdx
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB46_54:
	LONG $0x3410f9c5; BYTE $0x8e // vmovupd (%rsi,%rcx,4), %xmm6
	LONG $0x1179c1c4; WORD $0x8834 // vmovupd %xmm6, (%r8,%rcx,4)
	LONG $0x04c18348 // addq $4, %rcx
	WORD $0x3948; BYTE $0xca // cmpq %rcx, %rdx
	WORD $0xec75 // jne .LBB46_54
	LONG $0x887d8348; BYTE $0x00 // cmpq $0, -120(%rbp)
	WORD $0x2574 // je .LBB46_57
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_56:
	LONG $0xc04d8b48 // movq -64(%rbp), %rcx
	LONG $0x3410fac5; BYTE $0x99 // vmovss (%rcx,%rbx,4), %xmm6
	LONG $0x117ac1c4; WORD $0x9834 // vmovss %xmm6, (%r8,%rbx,4)
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0x3949; BYTE $0xdf // cmpq %rbx, %r15
	WORD $0xe975 // jne .LBB46_56
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_57:
	LONG $0x00d77d80 // cmpb $0, -41(%rbp)
	LONG $0xd8958b48; WORD $0xfffe; BYTE $0xff // movq -296(%rbp), %rdx
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	LONG $0xe08d8b4c; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %r9
	LONG $0xe8ad8b4c; WORD $0xfffe; BYTE $0xff // movq -280(%rbp), %r13
	LONG $0xf9dd850f; WORD $0xffff // jne .LBB46_2
	LONG $0xc85d8b48 // movq -56(%rbp), %rbx
	LONG $0x60b58b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r14
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	WORD $0x1feb // jmp .LBB46_60
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_59:
	WORD $0xff49; BYTE $0xc4 // incq %r12
	WORD $0x014d; BYTE $0xde // addq %r11, %r14
	WORD $0x014c; BYTE $0xdb // addq %r11, %rbx
	WORD $0x3949; BYTE $0xfc // cmpq %rdi, %r12
	LONG $0xf9ae840f; WORD $0xffff // je .LBB46_2
	// .LBB46_60:
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0xc0af0f49 // imulq %r8, %rax
	LONG $0xc84d8b48 // movq -56(%rbp), %rcx
	LONG $0x81048d48 // leaq (%rcx,%rax,4), %rax
	LONG $0x107aa1c4; WORD $0xb874; BYTE $0xfc // vmovss -4(%rax,%r15,4), %xmm6
	WORD $0x894c; BYTE $0xf9 // movq %r15, %rcx
	LONG $0x04fa8348 // cmpq $4, %rdx
	WORD $0x6f72 // jb .LBB46_70
	LONG $0x10fa8348 // cmpq $16, %rdx
	WORD $0x0973 // jae .LBB46_63
	WORD $0xf631 // xorl %esi, %esi
	WORD $0x39eb // jmp .LBB46_67
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_63:
	LONG $0x487df262; WORD $0xfe18 // vbroadcastss %xmm6, %zmm7
	WORD $0xc031 // xorl %eax, %eax
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB46_64:
	LONG $0x48fdd162; WORD $0x3c11; BYTE $0x86 // vmovupd %zmm7, (%r14,%rax,4)
	LONG $0x10c08348 // addq $16, %rax
	WORD $0x3949; BYTE $0xc1 // cmpq %rax, %r9
	WORD $0xf075 // jne .LBB46_64
	WORD $0x394c; BYTE $0xca // cmpq %r9, %rdx
	WORD $0x9b74 // je .LBB46_59
	WORD $0x894c; BYTE $0xce // movq %r9, %rsi
	LONG $0xc08d8b48; WORD $0xfffe; BYTE $0xff // movq -320(%rbp), %rcx
	WORD $0xc2f6; BYTE $0x0c // testb $12, %dl
	WORD $0x2c74 // je .LBB46_70
	// .LBB46_67:
	LONG $0x1879e2c4; BYTE $0xfe // vbroadcastss %xmm6, %xmm7
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_68:
	LONG $0x1179c1c4; WORD $0xb63c // vmovupd %xmm7, (%r14,%rsi,4)
	LONG $0x04c68348 // addq $4, %rsi
	WORD $0x3949; BYTE $0xf5 // cmpq %rsi, %r13
	WORD $0xf175 // jne .LBB46_68
	LONG $0x888d8b48; WORD $0xfffe; BYTE $0xff // movq -376(%rbp), %rcx
	WORD $0x394c; BYTE $0xea // cmpq %r13, %rdx
	LONG $0xff61840f; WORD $0xffff // je .LBB46_59
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB46_70:
	LONG $0x3411fac5; BYTE $0x8b // vmovss %xmm6, (%rbx,%rcx,4)
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	WORD $0x3949; BYTE $0xc8 // cmpq %rcx, %r8
	WORD $0xf375 // jne .LBB46_70
	LONG $0xffff4ee9; BYTE $0xff // jmp .LBB46_59
	// .LBB46_71:
	WORD $0x0149; BYTE $0xce // addq %rcx, %r14
	WORD $0x894c; BYTE $0xf3 // movq %r14, %rbx
	LONG $0xfffee3e9; BYTE $0xff // jmp .LBB46_56
	// .LBB46_72:
	LONG $0x60c48148; WORD $0x0001; BYTE $0x00 // addq $352, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// store:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0xc8ec8148; WORD $0x0000; BYTE $0x00 // subq $200, %rsp
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x506f8b4c // movq 80(%rdi), %r13
	WORD $0x8949; BYTE $0xc1 // movq %rax, %r9
	LONG $0x04e0c148 // shlq $4, %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0xceaf0f48 // imulq %rsi, %rcx
	WORD $0x894c; BYTE $0xea // movq %r13, %rdx
	WORD $0x2948; BYTE $0xca // subq %rcx, %rdx
	WORD $0x3948; BYTE $0xc2 // cmpq %rax, %rdx
	LONG $0xd04d0f48 // cmovgeq %rax, %rdx
	LONG $0x58478b48 // movq 88(%rdi), %rax
	LONG $0x58858948; WORD $0xffff; BYTE $0xff // movq %rax, -168(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x058e8e0f; WORD $0x0000 // jle .LBB47_32
	WORD $0x8949; BYTE $0xf3 // movq %rsi, %r11
	LONG $0x087f8b4c // movq 8(%rdi), %r15
	LONG $0x10578b4c // movq 16(%rdi), %r10
	LONG $0x28778b4c // movq 40(%rdi), %r14
	WORD $0x894c; BYTE $0xcf // movq %r9, %rdi
	LONG $0x984d894c // movq %r9, -104(%rbp)
	LONG $0xfeaf0f49 // imulq %r14, %rdi
	WORD $0x8948; BYTE $0xfb // movq %rdi, %rbx
	WORD $0x8948; BYTE $0xf0 // movq %rsi, %rax
	LONG $0xdbaf0f49 // imulq %r11, %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	WORD $0x014c; BYTE $0xfb // addq %r15, %rbx
	WORD $0x8948; BYTE $0xd9 // movq %rbx, %rcx
	WORD $0x294c; BYTE $0xd1 // subq %r10, %rcx
	LONG $0x708d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -144(%rbp)
	QUAD $0x00000000ad0c8d4a // leaq (,%r13,4), %rcx
	WORD $0x894d; BYTE $0xcc // movq %r9, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	WORD $0x294c; BYTE $0xe1 // subq %r12, %rcx
	LONG $0xceaf0f49 // imulq %r14, %rcx
	LONG $0x788d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -136(%rbp)
	WORD $0xd189 // movl %edx, %ecx
	WORD $0xe183; BYTE $0x03 // andl $3, %ecx
	LONG $0xa84d8948 // movq %rcx, -88(%rbp)
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x1c488d48 // leaq 28(%rax), %rcx
	LONG $0xceaf0f49 // imulq %r14, %rcx
	WORD $0x014c; BYTE $0xf9 // addq %r15, %rcx
	LONG $0x308d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -208(%rbp)
	LONG $0xeeaf0f4d // imulq %r14, %r13
	LONG $0x02e5c149 // shlq $2, %r13
	WORD $0x894c; BYTE $0xf1 // movq %r14, %rcx
	LONG $0x05e1c148 // shlq $5, %rcx
	LONG $0x108d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -240(%rbp)
	LONG $0x0c588d4c // leaq 12(%rax), %r11
	LONG $0xdeaf0f4d // imulq %r14, %r11
	WORD $0x014d; BYTE $0xfb // addq %r15, %r11
	LONG $0x18488d48 // leaq 24(%rax), %rcx
	LONG $0xceaf0f49 // imulq %r14, %rcx
	WORD $0x014c; BYTE $0xf9 // addq %r15, %rcx
	LONG $0x08488d4c // leaq 8(%rax), %r9
	LONG $0xceaf0f4d // imulq %r14, %r9
	WORD $0x014d; BYTE $0xf9 // addq %r15, %r9
	LONG $0x14708d48 // leaq 20(%rax), %rsi
	LONG $0xf6af0f49 // imulq %r14, %rsi
	WORD $0x014c; BYTE $0xfe // addq %r15, %rsi
	LONG $0x10408d4c // leaq 16(%rax), %r8
	LONG $0xc6af0f4d // imulq %r14, %r8
	WORD $0x014d; BYTE $0xf8 // addq %r15, %r8
	LONG $0x4085894c; WORD $0xffff; BYTE $0xff // movq %r8, -192(%rbp)
	LONG $0x38858948; WORD $0xffff; BYTE $0xff // movq %rax, -200(%rbp)
	LONG $0x04c08348 // addq $4, %rax
	LONG $0xc6af0f49 // imulq %r14, %rax
	WORD $0x014c; BYTE $0xf8 // addq %r15, %rax
	LONG $0x48858948; WORD $0xffff; BYTE $0xff // movq %rax, -184(%rbp)
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x60bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -160(%rbp)
	LONG $0x9865c148; BYTE $0x09 // shlq $9, -104(%rbp)
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0xfce08348 // andq $-4, %rax
	LONG $0x80458948 // movq %rax, -128(%rbp)
	QUAD $0x00000000b5048d4a // leaq (,%r14,4), %rax
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0x289d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -216(%rbp)
	LONG $0xd05d8948 // movq %rbx, -48(%rbp)
	QUAD $0x00000000b045c748 // movq $0, -80(%rbp)
	LONG $0xc075894c // movq %r14, -64(%rbp)
	LONG $0x90458948 // movq %rax, -112(%rbp)
	LONG $0x68ad894c; WORD $0xffff; BYTE $0xff // movq %r13, -152(%rbp)
	LONG $0xa0558948 // movq %rdx, -96(%rbp)
	WORD $0x36eb // jmp .LBB47_2
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB47_31:
	LONG $0xb05d8b48 // movq -80(%rbp), %rbx
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	LONG $0x50858b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r8
	WORD $0x014d; BYTE $0xe8 // addq %r13, %r8
	LONG $0xc8558b4c // movq -56(%rbp), %r10
	LONG $0x6095034c; WORD $0xffff; BYTE $0xff // addq -160(%rbp), %r10
	WORD $0x014d; BYTE $0xef // addq %r13, %r15
	LONG $0xd06d014c // addq %r13, -48(%rbp)
	LONG $0xb05d8948 // movq %rbx, -80(%rbp)
	LONG $0x589d3b48; WORD $0xffff; BYTE $0xff // cmpq -168(%rbp), %rbx
	LONG $0x0425840f; WORD $0x0000 // je .LBB47_32
	// .LBB47_2:
	LONG $0x01fe8349 // cmpq $1, %r14
	LONG $0xc855894c // movq %r10, -56(%rbp)
	LONG $0x5085894c; WORD $0xffff; BYTE $0xff // movq %r8, -176(%rbp)
	WORD $0x1b75 // jne .LBB47_3
	LONG $0x08fa8348 // cmpq $8, %rdx
	LONG $0x00a18d0f; WORD $0x0000 // jge .LBB47_22
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0x0000c6e9; BYTE $0x00 // jmp .LBB47_7
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB47_3:
	LONG $0x08fe8349 // cmpq $8, %r14
	LONG $0xb87d894c // movq %r15, -72(%rbp)
	LONG $0x01028d0f; WORD $0x0000 // jge .LBB47_33
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	// .LBB47_25:
	WORD $0x394d; BYTE $0xf2 // cmpq %r14, %r10
	LONG $0x68ad8b4c; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %r13
	LONG $0xb87d8b4c // movq -72(%rbp), %r15
	LONG $0xff7b8d0f; WORD $0xffff // jge .LBB47_31
	WORD $0x894c; BYTE $0xe7 // movq %r12, %rdi
	LONG $0xfaaf0f49 // imulq %r10, %rdi
	LONG $0xc87d0348 // addq -56(%rbp), %rdi
	LONG $0xd0458b4c // movq -48(%rbp), %r8
	LONG $0x901c8d4b // leaq (%r8,%r10,4), %rbx
	WORD $0x1deb // jmp .LBB47_27
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB47_30:
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0x014c; BYTE $0xe7 // addq %r12, %rdi
	LONG $0x04c38348 // addq $4, %rbx
	LONG $0xc0758b4c // movq -64(%rbp), %r14
	WORD $0x394d; BYTE $0xf2 // cmpq %r14, %r10
	LONG $0xff49840f; WORD $0xffff // je .LBB47_31
	// .LBB47_27:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0xe47e // jle .LBB47_30
	WORD $0x8949; BYTE $0xde // movq %rbx, %r14
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB47_29:
	LONG $0x107aa1c4; WORD $0x8704 // vmovss (%rdi,%r8,4), %xmm0
	LONG $0x117ac1c4; BYTE $0x06 // vmovss %xmm0, (%r14)
	WORD $0xff49; BYTE $0xc0 // incq %r8
	WORD $0x0149; BYTE $0xc6 // addq %rax, %r14
	WORD $0x394c; BYTE $0xc2 // cmpq %r8, %rdx
	WORD $0xea75 // jne .LBB47_29
	WORD $0xb8eb // jmp .LBB47_30
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB47_22:
	WORD $0xff31 // xorl %edi, %edi
	LONG $0xd0458b4c // movq -48(%rbp), %r8
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB47_23:
	LONG $0x107dc1c4; WORD $0xba04 // vmovupd (%r10,%rdi,4), %ymm0
	LONG $0x117dc1c4; WORD $0xb804 // vmovupd %ymm0, (%r8,%rdi,4)
	LONG $0x085f8d48 // leaq 8(%rdi), %rbx
	LONG $0x10c78348 // addq $16, %rdi
	WORD $0x3948; BYTE $0xd7 // cmpq %rdx, %rdi
	WORD $0x8948; BYTE $0xdf // movq %rbx, %rdi
	WORD $0xe47e // jle .LBB47_23
	// .LBB47_7:
	WORD $0x8949; BYTE $0xd2 // movq %rdx, %r10
	WORD $0x2949; BYTE $0xda // subq %rbx, %r10
	LONG $0xfed88e0f; WORD $0xffff // jle .LBB47_31
	LONG $0x04fa8349 // cmpq $4, %r10
	LONG $0x0252820f; WORD $0x0000 // jb .LBB47_9
	LONG $0x78bd8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdi
	LONG $0x7daf0f48; BYTE $0xb0 // imulq -80(%rbp), %rdi
	LONG $0x70bd0348; WORD $0xffff; BYTE $0xff // addq -144(%rbp), %rdi
	LONG $0x00ff8148; WORD $0x0001; BYTE $0x00 // cmpq $256, %rdi
	LONG $0x022a820f; WORD $0x0000 // jb .LBB47_11
	LONG $0x10fa8349 // cmpq $16, %r10
	LONG $0x0230830f; WORD $0x0000 // jae .LBB47_14
	WORD $0xff31 // xorl %edi, %edi
	LONG $0x00027be9; BYTE $0x00 // jmp .LBB47_18
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB47_33:
	LONG $0x000008bf; BYTE $0x00 // movl $8, %edi
	LONG $0x887d894c // movq %r15, -120(%rbp)
	WORD $0x894c; BYTE $0xd3 // movq %r10, %rbx
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	WORD $0x34eb // jmp .LBB47_34
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB47_24:
	LONG $0x087a8d49 // leaq 8(%r10), %rdi
	LONG $0x20ad8b4c; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %r13
	LONG $0x20c58349 // addq $32, %r13
	LONG $0x985d0348 // addq -104(%rbp), %rbx
	LONG $0x88458348; BYTE $0x20 // addq $32, -120(%rbp)
	LONG $0xc0758b4c // movq -64(%rbp), %r14
	WORD $0x394c; BYTE $0xf7 // cmpq %r14, %rdi
	LONG $0xfebc8f0f; WORD $0xffff // jg .LBB47_25
	// .LBB47_34:
	LONG $0x18bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -232(%rbp)
	LONG $0x08fa8348 // cmpq $8, %rdx
	LONG $0x28b58b4c; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %r14
	LONG $0x30958b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r10
	LONG $0x20ad894c; WORD $0xffff; BYTE $0xff // movq %r13, -224(%rbp)
	WORD $0x197d // jge .LBB47_41
	WORD $0xff31 // xorl %edi, %edi
	LONG $0xa0558b48 // movq -96(%rbp), %rdx
	LONG $0x00012fe9; BYTE $0x00 // jmp .LBB47_36
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB47_41:
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	LONG $0x40858b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rax
	LONG $0x48858b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r8
	LONG $0xa0558b48 // movq -96(%rbp), %rdx
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB47_42:
	LONG $0xbb3c8d4a // leaq (%rbx,%r15,4), %rdi
	LONG $0x107da1c4; WORD $0xbb04 // vmovupd (%rbx,%r15,4), %ymm0
	LONG $0x107dc1c4; WORD $0x3c0c // vmovupd (%r12,%rdi), %ymm1
	WORD $0x014c; BYTE $0xe7 // addq %r12, %rdi
	LONG $0x107dc1c4; WORD $0x3c14 // vmovupd (%r12,%rdi), %ymm2
	WORD $0x014c; BYTE $0xe7 // addq %r12, %rdi
	LONG $0x107dc1c4; WORD $0x3c1c // vmovupd (%r12,%rdi), %ymm3
	WORD $0x014c; BYTE $0xe7 // addq %r12, %rdi
	LONG $0x107dc1c4; WORD $0x3c24 // vmovupd (%r12,%rdi), %ymm4
	WORD $0x014c; BYTE $0xe7 // addq %r12, %rdi
	LONG $0x107dc1c4; WORD $0x3c2c // vmovupd (%r12,%rdi), %ymm5
	WORD $0x014c; BYTE $0xe7 // addq %r12, %rdi
	LONG $0x107dc1c4; WORD $0x3c34 // vmovupd (%r12,%rdi), %ymm6
	WORD $0x014c; BYTE $0xe7 // addq %r12, %rdi
	LONG $0x107dc1c4; WORD $0x3c3c // vmovupd (%r12,%rdi), %ymm7
	LONG $0xc1147cc5 // vunpcklps %ymm1, %ymm0, %ymm8
	LONG $0xc115fcc5 // vunpckhps %ymm1, %ymm0, %ymm0
	LONG $0xcb14ecc5 // vunpcklps %ymm3, %ymm2, %ymm1
	LONG $0xd315ecc5 // vunpckhps %ymm3, %ymm2, %ymm2
	LONG $0xdd14dcc5 // vunpcklps %ymm5, %ymm4, %ymm3
	LONG $0xe515dcc5 // vunpckhps %ymm5, %ymm4, %ymm4
	LONG $0xef14ccc5 // vunpcklps %ymm7, %ymm6, %ymm5
	LONG $0xf715ccc5 // vunpckhps %ymm7, %ymm6, %ymm6
	LONG $0xf914bdc5 // vunpcklpd %ymm1, %ymm8, %ymm7
	LONG $0xc915bdc5 // vunpckhpd %ymm1, %ymm8, %ymm1
	LONG $0xc2147dc5 // vunpcklpd %ymm2, %ymm0, %ymm8
	LONG $0xc215fdc5 // vunpckhpd %ymm2, %ymm0, %ymm0
	LONG $0xd514e5c5 // vunpcklpd %ymm5, %ymm3, %ymm2
	LONG $0xdd15e5c5 // vunpckhpd %ymm5, %ymm3, %ymm3
	LONG $0xee14ddc5 // vunpcklpd %ymm6, %ymm4, %ymm5
	LONG $0xe615ddc5 // vunpckhpd %ymm6, %ymm4, %ymm4
	LONG $0x1845e3c4; WORD $0x01f2 // vinsertf128 $1, %xmm2, %ymm7, %ymm6
	LONG $0x117d81c4; WORD $0x2e34 // vmovupd %ymm6, (%r14,%r13)
	LONG $0x0645e3c4; WORD $0x31d2 // vperm2f128 $49, %ymm2, %ymm7, %ymm2
	LONG $0x117da1c4; WORD $0x2814 // vmovupd %ymm2, (%rax,%r13)
	LONG $0x1875e3c4; WORD $0x01d3 // vinsertf128 $1, %xmm3, %ymm1, %ymm2
	LONG $0x117d81c4; WORD $0x2814 // vmovupd %ymm2, (%r8,%r13)
	LONG $0x0675e3c4; WORD $0x31cb // vperm2f128 $49, %ymm3, %ymm1, %ymm1
	LONG $0x117da1c4; WORD $0x2e0c // vmovupd %ymm1, (%rsi,%r13)
	LONG $0x183de3c4; WORD $0x01cd // vinsertf128 $1, %xmm5, %ymm8, %ymm1
	LONG $0x117d81c4; WORD $0x290c // vmovupd %ymm1, (%r9,%r13)
	LONG $0x063de3c4; WORD $0x31cd // vperm2f128 $49, %ymm5, %ymm8, %ymm1
	LONG $0x117da1c4; WORD $0x290c // vmovupd %ymm1, (%rcx,%r13)
	LONG $0x187de3c4; WORD $0x01cc // vinsertf128 $1, %xmm4, %ymm0, %ymm1
	LONG $0x117d81c4; WORD $0x2b0c // vmovupd %ymm1, (%r11,%r13)
	LONG $0x067de3c4; WORD $0x31c4 // vperm2f128 $49, %ymm4, %ymm0, %ymm0
	LONG $0x117d81c4; WORD $0x2a04 // vmovupd %ymm0, (%r10,%r13)
	LONG $0x087f8d49 // leaq 8(%r15), %rdi
	LONG $0x10c78349 // addq $16, %r15
	LONG $0x10ad034c; WORD $0xffff; BYTE $0xff // addq -240(%rbp), %r13
	WORD $0x3949; BYTE $0xd7 // cmpq %rdx, %r15
	WORD $0x8949; BYTE $0xff // movq %rdi, %r15
	LONG $0xfeff8e0f; WORD $0xffff // jle .LBB47_42
	// .LBB47_36:
	WORD $0x3948; BYTE $0xd7 // cmpq %rdx, %rdi
	LONG $0x90458b48 // movq -112(%rbp), %rax
	LONG $0x18958b4c; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %r10
	LONG $0xfe6b8d0f; WORD $0xffff // jge .LBB47_24
	LONG $0xbb048d4c // leaq (%rbx,%rdi,4), %r8
	LONG $0x38b58b4c; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %r14
	LONG $0xbe2c8d4d // leaq (%r14,%rdi,4), %r13
	LONG $0x6daf0f4c; BYTE $0xc0 // imulq -64(%rbp), %r13
	LONG $0x886d034c // addq -120(%rbp), %r13
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB47_38:
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x894d; BYTE $0xc7 // movq %r8, %r15
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB47_39:
	LONG $0x107ac1c4; BYTE $0x07 // vmovss (%r15), %xmm0
	LONG $0x117a81c4; WORD $0xb544; BYTE $0x00 // vmovss %xmm0, (%r13,%r14,4)
	WORD $0x014d; BYTE $0xe7 // addq %r12, %r15
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0x08fe8349 // cmpq $8, %r14
	WORD $0xe875 // jne .LBB47_39
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	LONG $0x04c08349 // addq $4, %r8
	WORD $0x0149; BYTE $0xc5 // addq %rax, %r13
	WORD $0x3948; BYTE $0xd7 // cmpq %rdx, %rdi
	WORD $0xc975 // jne .LBB47_38
	LONG $0xfffe14e9; BYTE $0xff // jmp .LBB47_24
	// .LBB47_11:
	WORD $0x8949; BYTE $0xda // movq %rbx, %r10
	LONG $0x0000ace9; BYTE $0x00 // jmp .LBB47_21
	// .LBB47_9:
	WORD $0x8949; BYTE $0xda // movq %rbx, %r10
	LONG $0x0000a4e9; BYTE $0x00 // jmp .LBB47_21
	// .LBB47_14:
	LONG $0xb87d894c // movq %r15, -72(%rbp)
	WORD $0x894c; BYTE $0xd7 // movq %r10, %rdi
	LONG $0xf0e78348 // andq $-16, %rdi
	LONG $0xd0458b4c // movq -48(%rbp), %r8
	LONG $0x98048d4d // leaq (%r8,%rbx,4), %r8
	LONG $0xc8758b4c // movq -56(%rbp), %r14
	LONG $0x9e348d4d // leaq (%r14,%rbx,4), %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB47_15:
	LONG $0x48fd9162; WORD $0x0410; BYTE $0xbe // vmovupd (%r14,%r15,4), %zmm0
	LONG $0x48fd9162; WORD $0x0411; BYTE $0xb8 // vmovupd %zmm0, (%r8,%r15,4)
	LONG $0x10c78349 // addq $16, %r15
	WORD $0x394c; BYTE $0xff // cmpq %r15, %rdi
	WORD $0xe975 // jne .LBB47_15
	WORD $0x3949; BYTE $0xfa // cmpq %rdi, %r10
	LONG $0xb87d8b4c // movq -72(%rbp), %r15
	LONG $0xc0758b4c // movq -64(%rbp), %r14
	LONG $0xfc28840f; WORD $0xffff // je .LBB47_31
	LONG $0x0cc2f641 // testb $12, %r10b
	WORD $0x7374 // je .LBB47_43
	// .LBB47_18:
	LONG $0xc8458b4c // movq -56(%rbp), %r8
	LONG $0xa8552b4c // subq -88(%rbp), %r10
	WORD $0x0149; BYTE $0xda // addq %rbx, %r10
	WORD $0x0148; BYTE $0xdf // addq %rbx, %rdi
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0xd05d8b48 // movq -48(%rbp), %rbx
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB47_19:
	LONG $0x1079c1c4; WORD $0xb804 // vmovupd (%r8,%rdi,4), %xmm0
	LONG $0x0411f9c5; BYTE $0xbb // vmovupd %xmm0, (%rbx,%rdi,4)
	LONG $0x04c78348 // addq $4, %rdi
	WORD $0x3948; BYTE $0xf8 // cmpq %rdi, %rax
	WORD $0xec75 // jne .LBB47_19
	LONG $0xa87d8348; BYTE $0x00 // cmpq $0, -88(%rbp)
	LONG $0x90458b48 // movq -112(%rbp), %rax
	LONG $0xfbdd840f; WORD $0xffff // je .LBB47_31
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB47_21:
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0x107aa1c4; WORD $0x9704 // vmovss (%rdi,%r10,4), %xmm0
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x117aa1c4; WORD $0x9704 // vmovss %xmm0, (%rdi,%r10,4)
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0x394c; BYTE $0xd2 // cmpq %r10, %rdx
	WORD $0xe475 // jne .LBB47_21
	LONG $0xfffbafe9; BYTE $0xff // jmp .LBB47_31
	// .LBB47_43:
	WORD $0x0148; BYTE $0xfb // addq %rdi, %rbx
	WORD $0x8949; BYTE $0xda // movq %rbx, %r10
	WORD $0xd7eb // jmp .LBB47_21
	// .LBB47_32:
	LONG $0xc8c48148; WORD $0x0000; BYTE $0x00 // addq $200, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x9066 // nothing, up to a multiple of 16

	// spread:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x317e // jle .LBB48_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_2:
	LONG $0x487df262; WORD $0x0418; BYTE $0xb2 // vbroadcastss (%rdx,%rsi,4), %zmm0
	LONG $0x487cf162; WORD $0x0129 // vmovaps %zmm0, (%rcx)
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x40c18348 // addq $64, %rcx
	WORD $0x3948; BYTE $0xf0 // cmpq %rsi, %rax
	WORD $0xe775 // jne .LBB48_2
	BYTE $0x5d // popq %rbp
	// .LBB48_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x9066 // nothing, up to a multiple of 16

	// move:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00898e0f; WORD $0x0000 // jle .LBB49_5
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	BYTE $0x53 // pushq %rbx
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	LONG $0x08478b4c // movq 8(%rdi), %r8
	LONG $0x307f8b48 // movq 48(%rdi), %rdi
	WORD $0x8949; BYTE $0xf9 // movq %rdi, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	WORD $0x12eb // jmp .LBB49_2
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB49_3:
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0x3949; BYTE $0xc2 // cmpq %rax, %r10
	WORD $0x4874 // je .LBB49_4
	// .LBB49_2:
	WORD $0x8949; BYTE $0xcb // movq %rcx, %r11
	WORD $0x8948; BYTE $0xfb // movq %rdi, %rbx
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	WORD $0xed7e // jle .LBB49_3
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_6:
	LONG $0x96348b46 // movl (%rsi,%r10,4), %r14d
	WORD $0x8945; BYTE $0xf7 // movl %r14d, %r15d
	LONG $0xf1af0f4d // imulq %r9, %r14
	WORD $0x014d; BYTE $0xde // addq %r11, %r14
	WORD $0x8545; BYTE $0xff // testl %r15d, %r15d
	LONG $0xf2480f4c // cmovsq %rdx, %r14
	LONG $0x487cd162; WORD $0x0628 // vmovaps (%r14), %zmm0
	LONG $0x487cd162; WORD $0x0029 // vmovaps %zmm0, (%r8)
	LONG $0x40c08349 // addq $64, %r8
	LONG $0x40c38349 // addq $64, %r11
	WORD $0xff48; BYTE $0xcb // decq %rbx
	WORD $0xd275 // jne .LBB49_6
	WORD $0xb0eb // jmp .LBB49_3
	// .LBB49_4:
	BYTE $0x5b // popq %rbx
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB49_5:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16

	// sum:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00ae8e0f; WORD $0x0000 // jle .LBB50_8
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0x4faf0f48; BYTE $0x30 // imulq 48(%rdi), %rcx
	LONG $0x08578b48 // movq 8(%rdi), %rdx
	LONG $0x10778b48 // movq 16(%rdi), %rsi
	LONG $0x507f8b48 // movq 80(%rdi), %rdi
	WORD $0x8949; BYTE $0xf8 // movq %rdi, %r8
	LONG $0xc1af0f4c // imulq %rcx, %r8
	LONG $0xff4f8d4c // leaq -1(%rdi), %r9
	WORD $0x8949; BYTE $0xca // movq %rcx, %r10
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x161c8d4e // leaq (%rsi,%r10), %r11
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x11eb // jmp .LBB50_2
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB50_6:
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	WORD $0x014d; BYTE $0xc3 // addq %r8, %r11
	WORD $0x3948; BYTE $0xc3 // cmpq %rax, %rbx
	WORD $0x5374 // je .LBB50_7
	// .LBB50_2:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xed7e // jle .LBB50_6
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x1beb // jmp .LBB50_4
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB50_5:
	LONG $0x487cf162; WORD $0x0229 // vmovaps %zmm0, (%rdx)
	LONG $0x40c28348 // addq $64, %rdx
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x3949; BYTE $0xcf // cmpq %rcx, %r15
	WORD $0xca74 // je .LBB50_6
	// .LBB50_4:
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x487cb162; WORD $0x0428; BYTE $0x26 // vmovaps (%rsi,%r12), %zmm0
	WORD $0x894d; BYTE $0xf4 // movq %r14, %r12
	WORD $0x894d; BYTE $0xcd // movq %r9, %r13
	LONG $0x02ff8348 // cmpq $2, %rdi
	WORD $0xd07c // jl .LBB50_5
	// .LBB50_9:
	LONG $0x487cd162; WORD $0x0458; BYTE $0x24 // vaddps (%r12), %zmm0, %zmm0
	WORD $0x014d; BYTE $0xd4 // addq %r10, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xf175 // jne .LBB50_9
	WORD $0xbfeb // jmp .LBB50_5
	// .LBB50_7:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB50_8:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	BYTE $0x90 // nothing, up to a multiple of 16

	// multiply:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00ae8e0f; WORD $0x0000 // jle .LBB51_8
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0x4faf0f48; BYTE $0x30 // imulq 48(%rdi), %rcx
	LONG $0x08578b48 // movq 8(%rdi), %rdx
	LONG $0x10778b48 // movq 16(%rdi), %rsi
	LONG $0x507f8b48 // movq 80(%rdi), %rdi
	WORD $0x8949; BYTE $0xf8 // movq %rdi, %r8
	LONG $0xc1af0f4c // imulq %rcx, %r8
	LONG $0xff4f8d4c // leaq -1(%rdi), %r9
	WORD $0x8949; BYTE $0xca // movq %rcx, %r10
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x161c8d4e // leaq (%rsi,%r10), %r11
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x11eb // jmp .LBB51_2
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB51_6:
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	WORD $0x014d; BYTE $0xc3 // addq %r8, %r11
	WORD $0x3948; BYTE $0xc3 // cmpq %rax, %rbx
	WORD $0x5374 // je .LBB51_7
	// .LBB51_2:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xed7e // jle .LBB51_6
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x1beb // jmp .LBB51_4
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB51_5:
	LONG $0x487cf162; WORD $0x0229 // vmovaps %zmm0, (%rdx)
	LONG $0x40c28348 // addq $64, %rdx
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x3949; BYTE $0xcf // cmpq %rcx, %r15
	WORD $0xca74 // je .LBB51_6
	// .LBB51_4:
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x487cb162; WORD $0x0428; BYTE $0x26 // vmovaps (%rsi,%r12), %zmm0
	WORD $0x894d; BYTE $0xf4 // movq %r14, %r12
	WORD $0x894d; BYTE $0xcd // movq %r9, %r13
	LONG $0x02ff8348 // cmpq $2, %rdi
	WORD $0xd07c // jl .LBB51_5
	// .LBB51_9:
	LONG $0x487cd162; WORD $0x0459; BYTE $0x24 // vmulps (%r12), %zmm0, %zmm0
	WORD $0x014d; BYTE $0xd4 // addq %r10, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xf175 // jne .LBB51_9
	WORD $0xbfeb // jmp .LBB51_5
	// .LBB51_7:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB51_8:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	BYTE $0x90 // nothing, up to a multiple of 16

	// most:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00d28e0f; WORD $0x0000 // jle .LBB52_8
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0x4faf0f48; BYTE $0x30 // imulq 48(%rdi), %rcx
	LONG $0x08578b48 // movq 8(%rdi), %rdx
	LONG $0x10778b48 // movq 16(%rdi), %rsi
	LONG $0x507f8b48 // movq 80(%rdi), %rdi
	WORD $0x8949; BYTE $0xf8 // movq %rdi, %r8
	LONG $0xc1af0f4c // imulq %rcx, %r8
	LONG $0xff4f8d4c // leaq -1(%rdi), %r9
	WORD $0x8949; BYTE $0xca // movq %rcx, %r10
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x161c8d4e // leaq (%rsi,%r10), %r11
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x1deb // jmp .LBB52_2
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB52_6:
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	WORD $0x014d; BYTE $0xc3 // addq %r8, %r11
	WORD $0x3948; BYTE $0xc3 // cmpq %rax, %rbx
	WORD $0x6774 // je .LBB52_7
	// .LBB52_2:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xed7e // jle .LBB52_6
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x1beb // jmp .LBB52_4
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB52_5:
	LONG $0x487cf162; WORD $0x0a29 // vmovaps %zmm1, (%rdx)
	LONG $0x40c28348 // addq $64, %rdx
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x3949; BYTE $0xcf // cmpq %rcx, %r15
	WORD $0xca74 // je .LBB52_6
	// .LBB52_4:
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x487cb162; WORD $0x0c28; BYTE $0x26 // vmovaps (%rsi,%r12), %zmm1
	WORD $0x894d; BYTE $0xf4 // movq %r14, %r12
	WORD $0x894d; BYTE $0xcd // movq %r9, %r13
	LONG $0x02ff8348 // cmpq $2, %rdi
	WORD $0xd07c // jl .LBB52_5
	// .LBB52_9:
	LONG $0x487cd162; WORD $0x1428; BYTE $0x24 // vmovaps (%r12), %zmm2
	LONG $0x4874f162; WORD $0xc8c2; BYTE $0x07 // vcmpordps %zmm0, %zmm1, %k1
	LONG $0x496cf162; WORD $0xc9c2; BYTE $0x05 // vcmpnltps %zmm1, %zmm2, %k1 {%k1}
	LONG $0x497cf162; WORD $0xca28 // vmovaps %zmm2, %zmm1 {%k1}
	WORD $0x014d; BYTE $0xd4 // addq %r10, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xdd75 // jne .LBB52_9
	WORD $0xabeb // jmp .LBB52_5
	// .LBB52_7:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB52_8:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16

	// least:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00d28e0f; WORD $0x0000 // jle .LBB53_8
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0x4faf0f48; BYTE $0x30 // imulq 48(%rdi), %rcx
	LONG $0x08578b48 // movq 8(%rdi), %rdx
	LONG $0x10778b48 // movq 16(%rdi), %rsi
	LONG $0x507f8b48 // movq 80(%rdi), %rdi
	WORD $0x8949; BYTE $0xf8 // movq %rdi, %r8
	LONG $0xc1af0f4c // imulq %rcx, %r8
	LONG $0xff4f8d4c // leaq -1(%rdi), %r9
	WORD $0x8949; BYTE $0xca // movq %rcx, %r10
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x161c8d4e // leaq (%rsi,%r10), %r11
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x1deb // jmp .LBB53_2
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB53_6:
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	WORD $0x014d; BYTE $0xc3 // addq %r8, %r11
	WORD $0x3948; BYTE $0xc3 // cmpq %rax, %rbx
	WORD $0x6774 // je .LBB53_7
	// .LBB53_2:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xed7e // jle .LBB53_6
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x1beb // jmp .LBB53_4
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB53_5:
	LONG $0x487cf162; WORD $0x0a29 // vmovaps %zmm1, (%rdx)
	LONG $0x40c28348 // addq $64, %rdx
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x3949; BYTE $0xcf // cmpq %rcx, %r15
	WORD $0xca74 // je .LBB53_6
	// .LBB53_4:
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x487cb162; WORD $0x0c28; BYTE $0x26 // vmovaps (%rsi,%r12), %zmm1
	WORD $0x894d; BYTE $0xf4 // movq %r14, %r12
	WORD $0x894d; BYTE $0xcd // movq %r9, %r13
	LONG $0x02ff8348 // cmpq $2, %rdi
	WORD $0xd07c // jl .LBB53_5
	// .LBB53_9:
	LONG $0x487cd162; WORD $0x1428; BYTE $0x24 // vmovaps (%r12), %zmm2
	LONG $0x4874f162; WORD $0xc8c2; BYTE $0x07 // vcmpordps %zmm0, %zmm1, %k1
	LONG $0x4974f162; WORD $0xcac2; BYTE $0x05 // vcmpnltps %zmm2, %zmm1, %k1 {%k1}
	LONG $0x497cf162; WORD $0xca28 // vmovaps %zmm2, %zmm1 {%k1}
	WORD $0x014d; BYTE $0xd4 // addq %r10, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xdd75 // jne .LBB53_9
	WORD $0xabeb // jmp .LBB53_5
	// .LBB53_7:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB53_8:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16

	// total:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0x50578b4c // movq 80(%rdi), %r10
	LONG $0x304f8b48 // movq 48(%rdi), %rcx
	WORD $0x8948; BYTE $0xf2 // movq %rsi, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x04e2c148 // shlq $4, %rdx
	WORD $0x2949; BYTE $0xd2 // subq %rdx, %r10
	LONG $0x0f4a8d4d // leaq 15(%r10), %r9
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0xca490f4d // cmovnsq %r10, %r9
	LONG $0x04f9c149 // sarq $4, %r9
	WORD $0x3949; BYTE $0xc9 // cmpq %rcx, %r9
	WORD $0x8948; BYTE $0xca // movq %rcx, %rdx
	LONG $0xd14c0f49 // cmovlq %r9, %rdx
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00bd8e0f; WORD $0x0000 // jle .LBB54_9
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	BYTE $0x53 // pushq %rbx
	LONG $0x08478b4c // movq 8(%rdi), %r8
	WORD $0x8949; BYTE $0xd3 // movq %rdx, %r11
	LONG $0x04e3c149 // shlq $4, %r11
	WORD $0x8944; BYTE $0xd3 // movl %r10d, %ebx
	WORD $0x2944; BYTE $0xdb // subl %r11d, %ebx
	LONG $0x487df262; WORD $0xc37c // vpbroadcastd %ebx, %zmm0
	WORD $0x3949; BYTE $0xc9 // cmpq %rcx, %r9
	WORD $0x9c0f; BYTE $0xc3 // setl %bl
	LONG $0x104f8b4c // movq 16(%rdi), %r9
	LONG $0x607f8b48 // movq 96(%rdi), %rdi
	WORD $0x394d; BYTE $0xda // cmpq %r11, %r10
	LONG $0xc29f0f41 // setg %r10b
	WORD $0x2041; BYTE $0xda // andb %bl, %r10b
	LONG $0x06e1c148 // shlq $6, %rcx
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	QUAD $0x451b0d66487df162; WORD $0x0000 // vpcmpgtd .LCPI54_0(%rip), %zmm0, %k1
	WORD $0x8948; BYTE $0xd3 // movq %rdx, %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	WORD $0x1beb // jmp .LBB54_2
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB54_7:
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487c9162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm0, (%r8,%r14)
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x0149; BYTE $0xc9 // addq %rcx, %r9
	WORD $0x3949; BYTE $0xc3 // cmpq %rax, %r11
	WORD $0x4a74 // je .LBB54_8
	// .LBB54_2:
	LONG $0xc0eff9c5 // vpxor %xmm0, %xmm0, %xmm0
	WORD $0x3948; BYTE $0xfe // cmpq %rdi, %rsi
	WORD $0x0e74 // je .LBB54_4
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x48fd9162; WORD $0x046f; BYTE $0x30 // vmovdqa64 (%r8,%r14), %zmm0
	// .LBB54_4:
	WORD $0x894d; BYTE $0xce // movq %r9, %r14
	WORD $0x8949; BYTE $0xd7 // movq %rdx, %r15
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0x147e // jle .LBB54_5
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB54_10:
	LONG $0x487cd162; WORD $0x0658 // vaddps (%r14), %zmm0, %zmm0
	LONG $0x40c68349 // addq $64, %r14
	WORD $0xff49; BYTE $0xcf // decq %r15
	WORD $0xf175 // jne .LBB54_10
	// .LBB54_5:
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	WORD $0xac74 // je .LBB54_7
	LONG $0xc97dd162; WORD $0x0c6f; BYTE $0x19 // vmovdqa32 (%r9,%rbx), %zmm1 {%k1} {z}
	LONG $0x487cf162; WORD $0xc158 // vaddps %zmm1, %zmm0, %zmm0
	WORD $0x9deb // jmp .LBB54_7
	// .LBB54_8:
	BYTE $0x5b // popq %rbx
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB54_9:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// gather:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x03d48e0f; WORD $0x0000 // jle .LBB55_17
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x08f88348 // cmpq $8, %rax
	WORD $0x2172 // jb .LBB55_2
	LONG $0x81348d48 // leaq (%rcx,%rax,4), %rsi
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x0148; BYTE $0xd7 // addq %rdx, %rdi
	WORD $0x3948; BYTE $0xf9 // cmpq %rdi, %rcx
	LONG $0xc7920f40 // setb %dil
	WORD $0x3948; BYTE $0xf2 // cmpq %rsi, %rdx
	LONG $0xc6920f40 // setb %sil
	WORD $0x8440; BYTE $0xf7 // testb %sil, %dil
	WORD $0x0774 // je .LBB55_5
	// .LBB55_2:
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x00033de9; BYTE $0x00 // jmp .LBB55_14
	// .LBB55_5:
	QUAD $0xfffffffffff0b849; WORD $0x7fff // movabsq $9223372036854775792, %r8
	LONG $0x10f88348 // cmpq $16, %rax
	LONG $0x017f830f; WORD $0x0000 // jae .LBB55_9
	WORD $0xf631 // xorl %esi, %esi
	WORD $0x8948; BYTE $0xd7 // movq %rdx, %rdi
	// .LBB55_7:
	WORD $0x8949; BYTE $0xf1 // movq %rsi, %r9
	LONG $0x08c08349 // addq $8, %r8
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	WORD $0x2148; BYTE $0xc6 // andq %rax, %rsi
	WORD $0x8949; BYTE $0xf0 // movq %rsi, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x014c; BYTE $0xc2 // addq %r8, %rdx
	QUAD $0x000044a10528fcc5 // vmovaps .LCPI55_1(%rip), %ymm0
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB55_8:
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0x297df262; WORD $0x0c92; BYTE $0x07 // vgatherdps (%rdi,%ymm0), %ymm1 {%k1}
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	QUAD $0x08075492297df262 // vgatherdps 32(%rdi,%ymm0), %ymm2 {%k1}
	LONG $0xca58f4c5 // vaddps %ymm2, %ymm1, %ymm1
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	QUAD $0x01075492297df262 // vgatherdps 4(%rdi,%ymm0), %ymm2 {%k1}
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	QUAD $0x09075c92297df262 // vgatherdps 36(%rdi,%ymm0), %ymm3 {%k1}
	LONG $0xd358ecc5 // vaddps %ymm3, %ymm2, %ymm2
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	QUAD $0x02075c92297df262 // vgatherdps 8(%rdi,%ymm0), %ymm3 {%k1}
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	QUAD $0x0a076492297df262 // vgatherdps 40(%rdi,%ymm0), %ymm4 {%k1}
	LONG $0xdc58e4c5 // vaddps %ymm4, %ymm3, %ymm3
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	QUAD $0x03076492297df262 // vgatherdps 12(%rdi,%ymm0), %ymm4 {%k1}
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	QUAD $0x0b076c92297df262 // vgatherdps 44(%rdi,%ymm0), %ymm5 {%k1}
	LONG $0xe558dcc5 // vaddps %ymm5, %ymm4, %ymm4
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	QUAD $0x04076c92297df262 // vgatherdps 16(%rdi,%ymm0), %ymm5 {%k1}
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	QUAD $0x0c077492297df262 // vgatherdps 48(%rdi,%ymm0), %ymm6 {%k1}
	LONG $0xee58d4c5 // vaddps %ymm6, %ymm5, %ymm5
	LONG $0xcd58f4c5 // vaddps %ymm5, %ymm1, %ymm1
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	QUAD $0x05076c92297df262 // vgatherdps 20(%rdi,%ymm0), %ymm5 {%k1}
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	QUAD $0x0d077492297df262 // vgatherdps 52(%rdi,%ymm0), %ymm6 {%k1}
	LONG $0xee58d4c5 // vaddps %ymm6, %ymm5, %ymm5
	LONG $0xd558ecc5 // vaddps %ymm5, %ymm2, %ymm2
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	QUAD $0x06076c92297df262 // vgatherdps 24(%rdi,%ymm0), %ymm5 {%k1}
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	QUAD $0x0e077492297df262 // vgatherdps 56(%rdi,%ymm0), %ymm6 {%k1}
	LONG $0xee58d4c5 // vaddps %ymm6, %ymm5, %ymm5
	LONG $0xdd58e4c5 // vaddps %ymm5, %ymm3, %ymm3
	LONG $0xcb58f4c5 // vaddps %ymm3, %ymm1, %ymm1
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	QUAD $0x07075c92297df262 // vgatherdps 28(%rdi,%ymm0), %ymm3 {%k1}
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	QUAD $0x0f076c92297df262 // vgatherdps 60(%rdi,%ymm0), %ymm5 {%k1}
	LONG $0xdd58e4c5 // vaddps %ymm5, %ymm3, %ymm3
	LONG $0xdb58dcc5 // vaddps %ymm3, %ymm4, %ymm3
	LONG $0xd358ecc5 // vaddps %ymm3, %ymm2, %ymm2
	LONG $0xca58f4c5 // vaddps %ymm2, %ymm1, %ymm1
	LONG $0x117ca1c4; WORD $0x890c // vmovups %ymm1, (%rcx,%r9,4)
	LONG $0x08c18349 // addq $8, %r9
	LONG $0x00c78148; WORD $0x0002; BYTE $0x00 // addq $512, %rdi
	WORD $0x394c; BYTE $0xce // cmpq %r9, %rsi
	LONG $0xfeab850f; WORD $0xffff // jne .LBB55_8
	LONG $0x000201e9; BYTE $0x00 // jmp .LBB55_15
	// .LBB55_9:
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	WORD $0x214c; BYTE $0xc6 // andq %r8, %rsi
	WORD $0x8949; BYTE $0xf1 // movq %rsi, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x0a3c8d4a // leaq (%rdx,%r9), %rdi
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	QUAD $0x42e80528487cf162; WORD $0x0000 // vmovaps .LCPI55_0(%rip), %zmm0
	WORD $0x8949; BYTE $0xd3 // movq %rdx, %r11
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB55_10:
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0x497dd262; WORD $0x0c92; BYTE $0x03 // vgatherdps (%r11,%zmm0), %zmm1 {%k1}
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	QUAD $0x08035492497dd262 // vgatherdps 32(%r11,%zmm0), %zmm2 {%k1}
	LONG $0x4874f162; WORD $0xca58 // vaddps %zmm2, %zmm1, %zmm1
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	QUAD $0x01035492497dd262 // vgatherdps 4(%r11,%zmm0), %zmm2 {%k1}
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	QUAD $0x09035c92497dd262 // vgatherdps 36(%r11,%zmm0), %zmm3 {%k1}
	LONG $0x486cf162; WORD $0xd358 // vaddps %zmm3, %zmm2, %zmm2
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	QUAD $0x02035c92497dd262 // vgatherdps 8(%r11,%zmm0), %zmm3 {%k1}
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	QUAD $0x0a036492497dd262 // vgatherdps 40(%r11,%zmm0), %zmm4 {%k1}
	LONG $0x4864f162; WORD $0xdc58 // vaddps %zmm4, %zmm3, %zmm3
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	QUAD $0x03036492497dd262 // vgatherdps 12(%r11,%zmm0), %zmm4 {%k1}
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	QUAD $0x0b036c92497dd262 // vgatherdps 44(%r11,%zmm0), %zmm5 {%k1}
	LONG $0x485cf162; WORD $0xe558 // vaddps %zmm5, %zmm4, %zmm4
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	QUAD $0x04036c92497dd262 // vgatherdps 16(%r11,%zmm0), %zmm5 {%k1}
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	QUAD $0x0c037492497dd262 // vgatherdps 48(%r11,%zmm0), %zmm6 {%k1}
	LONG $0x4854f162; WORD $0xee58 // vaddps %zmm6, %zmm5, %zmm5
	LONG $0x4874f162; WORD $0xcd58 // vaddps %zmm5, %zmm1, %zmm1
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	QUAD $0x05036c92497dd262 // vgatherdps 20(%r11,%zmm0), %zmm5 {%k1}
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	QUAD $0x0d037492497dd262 // vgatherdps 52(%r11,%zmm0), %zmm6 {%k1}
	LONG $0x4854f162; WORD $0xee58 // vaddps %zmm6, %zmm5, %zmm5
	LONG $0x486cf162; WORD $0xd558 // vaddps %zmm5, %zmm2, %zmm2
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	QUAD $0x06036c92497dd262 // vgatherdps 24(%r11,%zmm0), %zmm5 {%k1}
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	QUAD $0x0e037492497dd262 // vgatherdps 56(%r11,%zmm0), %zmm6 {%k1}
	LONG $0x4854f162; WORD $0xee58 // vaddps %zmm6, %zmm5, %zmm5
	LONG $0x4864f162; WORD $0xdd58 // vaddps %zmm5, %zmm3, %zmm3
	LONG $0x4874f162; WORD $0xcb58 // vaddps %zmm3, %zmm1, %zmm1
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	QUAD $0x07035c92497dd262 // vgatherdps 28(%r11,%zmm0), %zmm3 {%k1}
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	QUAD $0x0f036c92497dd262 // vgatherdps 60(%r11,%zmm0), %zmm5 {%k1}
	LONG $0x4864f162; WORD $0xdd58 // vaddps %zmm5, %zmm3, %zmm3
	LONG $0x485cf162; WORD $0xdb58 // vaddps %zmm3, %zmm4, %zmm3
	LONG $0x486cf162; WORD $0xd358 // vaddps %zmm3, %zmm2, %zmm2
	LONG $0x4874f162; WORD $0xca58 // vaddps %zmm2, %zmm1, %zmm1
	LONG $0x487cb162; WORD $0x0c11; BYTE $0x91 // vmovups %zmm1, (%rcx,%r10,4)
	LONG $0x10c28349 // addq $16, %r10
	LONG $0x00c38149; WORD $0x0004; BYTE $0x00 // addq $1024, %r11
	WORD $0x394c; BYTE $0xd6 // cmpq %r10, %rsi
	LONG $0xfe8c850f; WORD $0xffff // jne .LBB55_10
	WORD $0x3948; BYTE $0xf0 // cmpq %rsi, %rax
	WORD $0x6774 // je .LBB55_16
	WORD $0x08a8 // testb $8, %al
	LONG $0xfcdf850f; WORD $0xffff // jne .LBB55_7
	WORD $0x014c; BYTE $0xca // addq %r9, %rdx
	// .LBB55_14:
	LONG $0x4210fbc5; BYTE $0x20 // vmovsd 32(%rdx), %xmm0
	LONG $0x0a10fbc5 // vmovsd (%rdx), %xmm1
	LONG $0xc058f0c5 // vaddps %xmm0, %xmm1, %xmm0
	LONG $0x4a10fbc5; BYTE $0x08 // vmovsd 8(%rdx), %xmm1
	LONG $0x5210fbc5; BYTE $0x10 // vmovsd 16(%rdx), %xmm2
	LONG $0x5a10fbc5; BYTE $0x18 // vmovsd 24(%rdx), %xmm3
	LONG $0x6210fbc5; BYTE $0x28 // vmovsd 40(%rdx), %xmm4
	LONG $0xcc58f0c5 // vaddps %xmm4, %xmm1, %xmm1
	LONG $0x6210fbc5; BYTE $0x30 // vmovsd 48(%rdx), %xmm4
	LONG $0xd458e8c5 // vaddps %xmm4, %xmm2, %xmm2
	LONG $0xc258f8c5 // vaddps %xmm2, %xmm0, %xmm0
	LONG $0x5210fbc5; BYTE $0x38 // vmovsd 56(%rdx), %xmm2
	LONG $0xd258e0c5 // vaddps %xmm2, %xmm3, %xmm2
	LONG $0xca58f0c5 // vaddps %xmm2, %xmm1, %xmm1
	LONG $0xc158f8c5 // vaddps %xmm1, %xmm0, %xmm0
	LONG $0xc816fac5 // vmovshdup %xmm0, %xmm1
	LONG $0xc158fac5 // vaddss %xmm1, %xmm0, %xmm0
	LONG $0x0411fac5; BYTE $0xb1 // vmovss %xmm0, (%rcx,%rsi,4)
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x40c28348 // addq $64, %rdx
	// .LBB55_15:
	WORD $0x3948; BYTE $0xf0 // cmpq %rsi, %rax
	WORD $0xa475 // jne .LBB55_14
	// .LBB55_16:
	BYTE $0x5d // popq %rbp
	// .LBB55_17:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// across:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x88ec8148; WORD $0x0000; BYTE $0x00 // subq $136, %rsp
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x504f8b48 // movq 80(%rdi), %rcx
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	LONG $0x04e2c148 // shlq $4, %rdx
	WORD $0x8949; BYTE $0xd0 // movq %rdx, %r8
	LONG $0x88758948 // movq %rsi, -120(%rbp)
	LONG $0xc6af0f4c // imulq %rsi, %r8
	WORD $0x294c; BYTE $0xc1 // subq %r8, %rcx
	LONG $0xa87d8948 // movq %rdi, -88(%rbp)
	LONG $0x587f8b48 // movq 88(%rdi), %rdi
	WORD $0x3948; BYTE $0xd1 // cmpq %rdx, %rcx
	LONG $0xca4d0f48 // cmovgeq %rdx, %rcx
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	LONG $0x098a8e0f; WORD $0x0000 // jle .LBB56_30
	LONG $0xa8558b48 // movq -88(%rbp), %rdx
	LONG $0x28528b48 // movq 40(%rdx), %rdx
	LONG $0x78958948; WORD $0xffff; BYTE $0xff // movq %rdx, -136(%rbp)
	WORD $0x8949; BYTE $0xf9 // movq %rdi, %r9
	LONG $0x07e1c149 // shlq $7, %r9
	LONG $0xc0d76948; WORD $0x0001; BYTE $0x00 // imulq $448, %rdi, %rdx
	LONG $0x90558948 // movq %rdx, -112(%rbp)
	WORD $0x8948; BYTE $0xfb // movq %rdi, %rbx
	LONG $0x09e3c148 // shlq $9, %rbx
	WORD $0x8949; BYTE $0xfe // movq %rdi, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0xc0ef694c; WORD $0x0002; BYTE $0x00 // imulq $704, %rdi, %r13
	WORD $0x8948; BYTE $0xfa // movq %rdi, %rdx
	LONG $0x08e2c148 // shlq $8, %rdx
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x07e6c148 // shlq $7, %rsi
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	LONG $0x58b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -168(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x000008be; BYTE $0x00 // movl $8, %esi
	LONG $0x00c0b841; WORD $0x0000 // movl $192, %r8d
	LONG $0x8045894c // movq %r8, -128(%rbp)
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0xa07d8948 // movq %rdi, -96(%rbp)
	WORD $0x33eb // jmp .LBB56_3
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB56_2:
	LONG $0x60b58b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rsi
	LONG $0x08c68348 // addq $8, %rsi
	QUAD $0x0000020080458148 // addq $512, -128(%rbp)
	LONG $0xa07d8b48 // movq -96(%rbp), %rdi
	LONG $0x68858b4c; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %r8
	WORD $0x3949; BYTE $0xf8 // cmpq %rdi, %r8
	LONG $0x08ec8d0f; WORD $0x0000 // jge .LBB56_30
	// .LBB56_3:
	WORD $0x3948; BYTE $0xf7 // cmpq %rsi, %rdi
	LONG $0x60b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -160(%rbp)
	LONG $0xf74c0f48 // cmovlq %rdi, %rsi
	LONG $0x50b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -176(%rbp)
	LONG $0x9845894c // movq %r8, -104(%rbp)
	LONG $0x08708d49 // leaq 8(%r8), %rsi
	WORD $0x3948; BYTE $0xfe // cmpq %rdi, %rsi
	LONG $0x68b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -152(%rbp)
	LONG $0xfe4c0f48 // cmovlq %rsi, %rdi
	LONG $0xb07d8948 // movq %rdi, -80(%rbp)
	QUAD $0x00ffffff78bd8348 // cmpq $0, -136(%rbp)
	WORD $0xa07e // jle .LBB56_2
	LONG $0x98758b48 // movq -104(%rbp), %rsi
	LONG $0x04ce8348 // orq $4, %rsi
	LONG $0x70b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -144(%rbp)
	QUAD $0x00000000c845c748 // movq $0, -56(%rbp)
	QUAD $0x00000000d045c748 // movq $0, -48(%rbp)
	WORD $0x37eb // jmp .LBB56_5
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB56_29:
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x06c78348 // addq $6, %rdi
	LONG $0xc8758b48 // movq -56(%rbp), %rsi
	LONG $0x58b50348; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %rsi
	LONG $0xc8758948 // movq %rsi, -56(%rbp)
	LONG $0xd07d8948 // movq %rdi, -48(%rbp)
	LONG $0x78bd3b48; WORD $0xffff; BYTE $0xff // cmpq -136(%rbp), %rdi
	LONG $0xff488d0f; WORD $0xffff // jge .LBB56_2
	// .LBB56_5:
	LONG $0x985d8b4c // movq -104(%rbp), %r11
	LONG $0x70b58b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rsi
	LONG $0xb0753b48 // cmpq -80(%rbp), %rsi
	LONG $0x01938e0f; WORD $0x0000 // jle .LBB56_6
	// .LBB56_13:
	LONG $0x02738d49 // leaq 2(%r11), %rsi
	LONG $0xb0753b48 // cmpq -80(%rbp), %rsi
	LONG $0x05c58e0f; WORD $0x0000 // jle .LBB56_14
	// .LBB56_21:
	LONG $0xb05d3b4c // cmpq -80(%rbp), %r11
	WORD $0xaf7d // jge .LBB56_29
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x7daf0f48; BYTE $0xa0 // imulq -96(%rbp), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0xa8758b48 // movq -88(%rbp), %rsi
	LONG $0x087e0348 // addq 8(%rsi), %rdi
	LONG $0xb87d8948 // movq %rdi, -72(%rbp)
	LONG $0x607e8b48 // movq 96(%rsi), %rdi
	LONG $0xc07d8948 // movq %rdi, -64(%rbp)
	LONG $0x10568b4c // movq 16(%rsi), %r10
	LONG $0xc855034c // addq -56(%rbp), %r10
	WORD $0x894d; BYTE $0xd8 // movq %r11, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x1846034c // addq 24(%rsi), %r8
	WORD $0x4feb // jmp .LBB56_23
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB56_28:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x487cd162; WORD $0x1429; BYTE $0x24 // vmovaps %zmm2, (%r12)
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x34 // vmovaps %zmm3, (%r12,%r14)
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x0c // vmovaps %zmm1, (%r12,%r9)
	LONG $0x76348d4b // leaq (%r14,%r14,2), %rsi
	LONG $0x487cd162; WORD $0x2429; BYTE $0x34 // vmovaps %zmm4, (%r12,%rsi)
	LONG $0x487cd162; WORD $0x0429; BYTE $0x14 // vmovaps %zmm0, (%r12,%rdx)
	LONG $0xb6348d4b // leaq (%r14,%r14,4), %rsi
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x34 // vmovaps %zmm5, (%r12,%rsi)
	LONG $0x40c08349 // addq $64, %r8
	LONG $0x509d3b4c; WORD $0xffff; BYTE $0xff // cmpq -176(%rbp), %r11
	LONG $0xff2a840f; WORD $0xffff // je .LBB56_29
	// .LBB56_23:
	WORD $0x894d; BYTE $0xdc // movq %r11, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0xb865034c // addq -72(%rbp), %r12
	LONG $0x49348d4b // leaq (%r9,%r9,2), %rsi
	LONG $0x0c0d0f42; BYTE $0x26 // prefetchw (%rsi,%r12)
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	LONG $0x0c0d0f42; BYTE $0x26 // prefetchw (%rsi,%r12)
	LONG $0x0c0d0f42; BYTE $0x23 // prefetchw (%rbx,%r12)
	LONG $0xf6348d4b // leaq (%r14,%r14,8), %rsi
	LONG $0x0c0d0f42; BYTE $0x26 // prefetchw (%rsi,%r12)
	LONG $0x89348d4b // leaq (%r9,%r9,4), %rsi
	LONG $0x0c0d0f42; BYTE $0x26 // prefetchw (%rsi,%r12)
	LONG $0x4c0d0f43; WORD $0x0025 // prefetchw (%r13,%r12)
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0x88753948 // cmpq %rsi, -120(%rbp)
	WORD $0x3274 // je .LBB56_25
	LONG $0x487cd162; WORD $0x1428; BYTE $0x24 // vmovaps (%r12), %zmm2
	LONG $0x487c9162; WORD $0x1c28; BYTE $0x34 // vmovaps (%r12,%r14), %zmm3
	LONG $0x487c9162; WORD $0x0c28; BYTE $0x0c // vmovaps (%r12,%r9), %zmm1
	LONG $0x76348d4b // leaq (%r14,%r14,2), %rsi
	LONG $0x487cd162; WORD $0x2428; BYTE $0x34 // vmovaps (%r12,%rsi), %zmm4
	LONG $0x487cd162; WORD $0x0428; BYTE $0x14 // vmovaps (%r12,%rdx), %zmm0
	LONG $0xb6348d4b // leaq (%r14,%r14,4), %rsi
	LONG $0x487cd162; WORD $0x2c28; BYTE $0x34 // vmovaps (%r12,%rsi), %zmm5
	// .LBB56_25:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xff238e0f; WORD $0xffff // jle .LBB56_28
	WORD $0x894d; BYTE $0xc7 // movq %r8, %r15
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB56_27:
	LONG $0xba348d49 // leaq (%r10,%rdi,4), %rsi
	LONG $0x487cd162; WORD $0x3728 // vmovaps (%r15), %zmm6
	LONG $0x584dd262; WORD $0x14b8; BYTE $0xba // vfmadd231ps (%r10,%rdi,4){1to16}, %zmm6, %zmm2
	LONG $0x584df262; WORD $0x1cb8; BYTE $0x30 // vfmadd231ps (%rax,%rsi){1to16}, %zmm6, %zmm3
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0x584df262; WORD $0x0cb8; BYTE $0x30 // vfmadd231ps (%rax,%rsi){1to16}, %zmm6, %zmm1
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0x584df262; WORD $0x24b8; BYTE $0x30 // vfmadd231ps (%rax,%rsi){1to16}, %zmm6, %zmm4
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0x584df262; WORD $0x04b8; BYTE $0x30 // vfmadd231ps (%rax,%rsi){1to16}, %zmm6, %zmm0
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0x584df262; WORD $0x2cb8; BYTE $0x30 // vfmadd231ps (%rax,%rsi){1to16}, %zmm6, %zmm5
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	WORD $0x014d; BYTE $0xf7 // addq %r14, %r15
	WORD $0x3948; BYTE $0xf9 // cmpq %rdi, %rcx
	WORD $0xb575 // jne .LBB56_27
	LONG $0xfffec0e9; BYTE $0xff // jmp .LBB56_28
	// .LBB56_6:
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x75af0f48; BYTE $0xa0 // imulq -96(%rbp), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0xa87d8b48 // movq -88(%rbp), %rdi
	LONG $0x08770348 // addq 8(%rdi), %rsi
	LONG $0xb8758948 // movq %rsi, -72(%rbp)
	LONG $0x60778b48 // movq 96(%rdi), %rsi
	LONG $0xc0758948 // movq %rsi, -64(%rbp)
	LONG $0x10778b48 // movq 16(%rdi), %rsi
	LONG $0xc8750348 // addq -56(%rbp), %rsi
	LONG $0x187f8b4c // movq 24(%rdi), %r15
	LONG $0x807d034c // addq -128(%rbp), %r15
	LONG $0x70858b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r8
	LONG $0x985d8b4c // movq -104(%rbp), %r11
	LONG $0x0000e2e9; BYTE $0x00 // jmp .LBB56_7
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB56_12:
	LONG $0x487c7162; WORD $0x1f29 // vmovaps %zmm11, (%rdi)
	LONG $0x487c7162; WORD $0x6729; BYTE $0x01 // vmovaps %zmm12, 64(%rdi)
	LONG $0x487c7162; WORD $0x5729; BYTE $0x02 // vmovaps %zmm10, 128(%rdi)
	LONG $0x487c7162; WORD $0x6f29; BYTE $0x03 // vmovaps %zmm13, 192(%rdi)
	LONG $0x487c3162; WORD $0x0c29; BYTE $0x37 // vmovaps %zmm9, (%rdi,%r14)
	QUAD $0x01377429487c3162 // vmovaps %zmm14, 64(%rdi,%r14)
	QUAD $0x02374429487c3162 // vmovaps %zmm8, 128(%rdi,%r14)
	QUAD $0x03377c29487c3162 // vmovaps %zmm15, 192(%rdi,%r14)
	LONG $0x487cb162; WORD $0x3c29; BYTE $0x0f // vmovaps %zmm7, (%rdi,%r9)
	QUAD $0x010f4429487ca162 // vmovaps %zmm16, 64(%rdi,%r9)
	QUAD $0x020f7429487cb162 // vmovaps %zmm6, 128(%rdi,%r9)
	QUAD $0x030f4c29487ca162 // vmovaps %zmm17, 192(%rdi,%r9)
	LONG $0x76048d4f // leaq (%r14,%r14,2), %r8
	LONG $0x487cb162; WORD $0x2c29; BYTE $0x07 // vmovaps %zmm5, (%rdi,%r8)
	QUAD $0x01075429487ca162 // vmovaps %zmm18, 64(%rdi,%r8)
	QUAD $0x02076429487cb162 // vmovaps %zmm4, 128(%rdi,%r8)
	QUAD $0x03075c29487ca162 // vmovaps %zmm19, 192(%rdi,%r8)
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x17 // vmovaps %zmm3, (%rdi,%rdx)
	QUAD $0x01176429487ce162 // vmovaps %zmm20, 64(%rdi,%rdx)
	QUAD $0x02175429487cf162 // vmovaps %zmm2, 128(%rdi,%rdx)
	QUAD $0x03176c29487ce162 // vmovaps %zmm21, 192(%rdi,%rdx)
	LONG $0xb6048d4f // leaq (%r14,%r14,4), %r8
	LONG $0x487cb162; WORD $0x0c29; BYTE $0x07 // vmovaps %zmm1, (%rdi,%r8)
	QUAD $0x01077429487ca162 // vmovaps %zmm22, 64(%rdi,%r8)
	QUAD $0x02074429487cb162 // vmovaps %zmm0, 128(%rdi,%r8)
	QUAD $0x03077c29487ca162 // vmovaps %zmm23, 192(%rdi,%r8)
	LONG $0x04438d4d // leaq 4(%r11), %r8
	LONG $0x00c78149; WORD $0x0001; BYTE $0x00 // addq $256, %r15
	LONG $0xb0453b4c // cmpq -80(%rbp), %r8
	LONG $0xfd4a8f0f; WORD $0xffff // jg .LBB56_13
	// .LBB56_7:
	WORD $0x894c; BYTE $0xdf // movq %r11, %rdi
	WORD $0x894d; BYTE $0xc3 // movq %r8, %r11
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0xb87d0348 // addq -72(%rbp), %rdi
	LONG $0x49048d4f // leaq (%r9,%r9,2), %r8
	LONG $0x0c0d0f41; BYTE $0x38 // prefetchw (%r8,%rdi)
	LONG $0x4c0d0f41; WORD $0x4038 // prefetchw 64(%r8,%rdi)
	QUAD $0x000080388c0d0f41; BYTE $0x00 // prefetchw 128(%r8,%rdi)
	QUAD $0x0000c0388c0d0f41; BYTE $0x00 // prefetchw 192(%r8,%rdi)
	LONG $0x90458b4c // movq -112(%rbp), %r8
	LONG $0x0c0d0f41; BYTE $0x38 // prefetchw (%r8,%rdi)
	LONG $0x4c0d0f41; WORD $0x4038 // prefetchw 64(%r8,%rdi)
	QUAD $0x000080388c0d0f41; BYTE $0x00 // prefetchw 128(%r8,%rdi)
	QUAD $0x0000c0388c0d0f41; BYTE $0x00 // prefetchw 192(%r8,%rdi)
	LONG $0x3b0c0d0f // prefetchw (%rbx,%rdi)
	LONG $0x3b4c0d0f; BYTE $0x40 // prefetchw 64(%rbx,%rdi)
	QUAD $0x000000803b8c0d0f // prefetchw 128(%rbx,%rdi)
	QUAD $0x000000c03b8c0d0f // prefetchw 192(%rbx,%rdi)
	LONG $0xf6048d4f // leaq (%r14,%r14,8), %r8
	LONG $0x0c0d0f41; BYTE $0x38 // prefetchw (%r8,%rdi)
	LONG $0x4c0d0f41; WORD $0x4038 // prefetchw 64(%r8,%rdi)
	QUAD $0x000080388c0d0f41; BYTE $0x00 // prefetchw 128(%r8,%rdi)
	QUAD $0x0000c0388c0d0f41; BYTE $0x00 // prefetchw 192(%r8,%rdi)
	LONG $0x89048d4f // leaq (%r9,%r9,4), %r8
	LONG $0x0c0d0f41; BYTE $0x38 // prefetchw (%r8,%rdi)
	LONG $0x4c0d0f41; WORD $0x4038 // prefetchw 64(%r8,%rdi)
	QUAD $0x000080388c0d0f41; BYTE $0x00 // prefetchw 128(%r8,%rdi)
	QUAD $0x0000c0388c0d0f41; BYTE $0x00 // prefetchw 192(%r8,%rdi)
	LONG $0x4c0d0f41; WORD $0x003d // prefetchw (%r13,%rdi)
	LONG $0x4c0d0f41; WORD $0x403d // prefetchw 64(%r13,%rdi)
	QUAD $0x0000803d8c0d0f41; BYTE $0x00 // prefetchw 128(%r13,%rdi)
	QUAD $0x0000c03d8c0d0f41; BYTE $0x00 // prefetchw 192(%r13,%rdi)
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x007ca162; WORD $0xc057 // vxorps %xmm16, %xmm16, %xmm16
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	LONG $0x006ca162; WORD $0xd257 // vxorps %xmm18, %xmm18, %xmm18
	LONG $0x0064a162; WORD $0xdb57 // vxorps %xmm19, %xmm19, %xmm19
	LONG $0x005ca162; WORD $0xe457 // vxorps %xmm20, %xmm20, %xmm20
	LONG $0x0054a162; WORD $0xed57 // vxorps %xmm21, %xmm21, %xmm21
	LONG $0x004ca162; WORD $0xf657 // vxorps %xmm22, %xmm22, %xmm22
	LONG $0x0044a162; WORD $0xff57 // vxorps %xmm23, %xmm23, %xmm23
	LONG $0xc0458b4c // movq -64(%rbp), %r8
	LONG $0x8845394c // cmpq %r8, -120(%rbp)
	LONG $0x00be840f; WORD $0x0000 // je .LBB56_9
	LONG $0x487c7162; WORD $0x1f28 // vmovaps (%rdi), %zmm11
	LONG $0x487c7162; WORD $0x6728; BYTE $0x01 // vmovaps 64(%rdi), %zmm12
	LONG $0x487c7162; WORD $0x5728; BYTE $0x02 // vmovaps 128(%rdi), %zmm10
	LONG $0x487c7162; WORD $0x6f28; BYTE $0x03 // vmovaps 192(%rdi), %zmm13
	LONG $0x487c3162; WORD $0x0c28; BYTE $0x37 // vmovaps (%rdi,%r14), %zmm9
	QUAD $0x01377428487c3162 // vmovaps 64(%rdi,%r14), %zmm14
	QUAD $0x02374428487c3162 // vmovaps 128(%rdi,%r14), %zmm8
	QUAD $0x03377c28487c3162 // vmovaps 192(%rdi,%r14), %zmm15
	LONG $0x487cb162; WORD $0x3c28; BYTE $0x0f // vmovaps (%rdi,%r9), %zmm7
	QUAD $0x010f4428487ca162 // vmovaps 64(%rdi,%r9), %zmm16
	QUAD $0x020f7428487cb162 // vmovaps 128(%rdi,%r9), %zmm6
	QUAD $0x030f4c28487ca162 // vmovaps 192(%rdi,%r9), %zmm17
	LONG $0x76048d4f // leaq (%r14,%r14,2), %r8
	LONG $0x487cb162; WORD $0x2c28; BYTE $0x07 // vmovaps (%rdi,%r8), %zmm5
	QUAD $0x01075428487ca162 // vmovaps 64(%rdi,%r8), %zmm18
	QUAD $0x02076428487cb162 // vmovaps 128(%rdi,%r8), %zmm4
	QUAD $0x03075c28487ca162 // vmovaps 192(%rdi,%r8), %zmm19
	LONG $0x487cf162; WORD $0x1c28; BYTE $0x17 // vmovaps (%rdi,%rdx), %zmm3
	QUAD $0x01176428487ce162 // vmovaps 64(%rdi,%rdx), %zmm20
	QUAD $0x02175428487cf162 // vmovaps 128(%rdi,%rdx), %zmm2
	QUAD $0x03176c28487ce162 // vmovaps 192(%rdi,%rdx), %zmm21
	LONG $0xb6048d4f // leaq (%r14,%r14,4), %r8
	LONG $0x487cb162; WORD $0x0c28; BYTE $0x07 // vmovaps (%rdi,%r8), %zmm1
	QUAD $0x01077428487ca162 // vmovaps 64(%rdi,%r8), %zmm22
	QUAD $0x02074428487cb162 // vmovaps 128(%rdi,%r8), %zmm0
	QUAD $0x03077c28487ca162 // vmovaps 192(%rdi,%r8), %zmm23
	// .LBB56_9:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xfd178e0f; WORD $0xffff // jle .LBB56_12
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB56_11:
	LONG $0x96048d4e // leaq (%rsi,%r10,4), %r8
	LONG $0x487d2262; WORD $0x0418; BYTE $0x96 // vbroadcastss (%rsi,%r10,4), %zmm24
	QUAD $0xfd244c28487c4162 // vmovaps -192(%r12), %zmm25
	QUAD $0xfe245428487c4162 // vmovaps -128(%r12), %zmm26
	QUAD $0xff245c28487c4162 // vmovaps -64(%r12), %zmm27
	LONG $0x487c4162; WORD $0x2428; BYTE $0x24 // vmovaps (%r12), %zmm28
	LONG $0x403d1262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm11
	LONG $0x403d1262; WORD $0xe2b8 // vfmadd231ps %zmm26, %zmm24, %zmm12
	LONG $0x403d1262; WORD $0xd3b8 // vfmadd231ps %zmm27, %zmm24, %zmm10
	LONG $0x487d2262; WORD $0x2c18; BYTE $0x00 // vbroadcastss (%rax,%r8), %zmm29
	LONG $0x401d1262; WORD $0xe8b8 // vfmadd231ps %zmm24, %zmm28, %zmm13
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0x40151262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm29, %zmm9
	LONG $0x40151262; WORD $0xf2b8 // vfmadd231ps %zmm26, %zmm29, %zmm14
	LONG $0x40151262; WORD $0xc3b8 // vfmadd231ps %zmm27, %zmm29, %zmm8
	LONG $0x401d1262; WORD $0xfdb8 // vfmadd231ps %zmm29, %zmm28, %zmm15
	LONG $0x487d2262; WORD $0x0418; BYTE $0x00 // vbroadcastss (%rax,%r8), %zmm24
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0x403d9262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm7
	LONG $0x403d8262; WORD $0xc2b8 // vfmadd231ps %zmm26, %zmm24, %zmm16
	LONG $0x403d9262; WORD $0xf3b8 // vfmadd231ps %zmm27, %zmm24, %zmm6
	LONG $0x401d8262; WORD $0xc8b8 // vfmadd231ps %zmm24, %zmm28, %zmm17
	LONG $0x487d2262; WORD $0x0418; BYTE $0x00 // vbroadcastss (%rax,%r8), %zmm24
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0x403d9262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm24, %zmm5
	LONG $0x403d8262; WORD $0xd2b8 // vfmadd231ps %zmm26, %zmm24, %zmm18
	LONG $0x403d9262; WORD $0xe3b8 // vfmadd231ps %zmm27, %zmm24, %zmm4
	LONG $0x401d8262; WORD $0xd8b8 // vfmadd231ps %zmm24, %zmm28, %zmm19
	LONG $0x487d2262; WORD $0x0418; BYTE $0x00 // vbroadcastss (%rax,%r8), %zmm24
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0x403d9262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm3
	LONG $0x403d8262; WORD $0xe2b8 // vfmadd231ps %zmm26, %zmm24, %zmm20
	LONG $0x403d9262; WORD $0xd3b8 // vfmadd231ps %zmm27, %zmm24, %zmm2
	LONG $0x487d2262; WORD $0x2c18; BYTE $0x00 // vbroadcastss (%rax,%r8), %zmm29
	LONG $0x401d8262; WORD $0xe8b8 // vfmadd231ps %zmm24, %zmm28, %zmm21
	LONG $0x40159262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm29, %zmm1
	LONG $0x40158262; WORD $0xf2b8 // vfmadd231ps %zmm26, %zmm29, %zmm22
	LONG $0x40159262; WORD $0xc3b8 // vfmadd231ps %zmm27, %zmm29, %zmm0
	LONG $0x40158262; WORD $0xfcb8 // vfmadd231ps %zmm28, %zmm29, %zmm23
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x394c; BYTE $0xd1 // cmpq %r10, %rcx
	LONG $0xff08850f; WORD $0xffff // jne .LBB56_11
	LONG $0xfffc13e9; BYTE $0xff // jmp .LBB56_12
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB56_14:
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x7daf0f48; BYTE $0xa0 // imulq -96(%rbp), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0xa8458b4c // movq -88(%rbp), %r8
	LONG $0x08780349 // addq 8(%r8), %rdi
	LONG $0xb87d8948 // movq %rdi, -72(%rbp)
	LONG $0x18788b49 // movq 24(%r8), %rdi
	LONG $0x60508b4d // movq 96(%r8), %r10
	LONG $0xc055894c // movq %r10, -64(%rbp)
	LONG $0x10788b4d // movq 16(%r8), %r15
	LONG $0xc87d034c // addq -56(%rbp), %r15
	WORD $0x894d; BYTE $0xd8 // movq %r11, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x014c; BYTE $0xc7 // addq %r8, %rdi
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0x77eb // jmp .LBB56_15
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB56_20:
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x24 // vmovaps %zmm5, (%r12)
	QUAD $0x01247429487cd162 // vmovaps %zmm6, 64(%r12)
	LONG $0x487c9162; WORD $0x2429; BYTE $0x34 // vmovaps %zmm4, (%r12,%r14)
	QUAD $0x01347c29487c9162 // vmovaps %zmm7, 64(%r12,%r14)
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x0c // vmovaps %zmm3, (%r12,%r9)
	QUAD $0x010c4429487c1162 // vmovaps %zmm8, 64(%r12,%r9)
	LONG $0x76348d4b // leaq (%r14,%r14,2), %rsi
	LONG $0x487cd162; WORD $0x1429; BYTE $0x34 // vmovaps %zmm2, (%r12,%rsi)
	QUAD $0x01344c29487c5162 // vmovaps %zmm9, 64(%r12,%rsi)
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x14 // vmovaps %zmm1, (%r12,%rdx)
	QUAD $0x01145429487c5162 // vmovaps %zmm10, 64(%r12,%rdx)
	LONG $0xb6348d4b // leaq (%r14,%r14,4), %rsi
	LONG $0x487cd162; WORD $0x0429; BYTE $0x34 // vmovaps %zmm0, (%r12,%rsi)
	QUAD $0x01345c29487c5162 // vmovaps %zmm11, 64(%r12,%rsi)
	LONG $0x02738d49 // leaq 2(%r11), %rsi
	LONG $0x80ef8348 // subq $-128, %rdi
	LONG $0xb0753b48 // cmpq -80(%rbp), %rsi
	LONG $0xf9878f0f; WORD $0xffff // jg .LBB56_21
	// .LBB56_15:
	WORD $0x894d; BYTE $0xdc // movq %r11, %r12
	WORD $0x8949; BYTE $0xf3 // movq %rsi, %r11
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0xb865034c // addq -72(%rbp), %r12
	LONG $0x49348d4b // leaq (%r9,%r9,2), %rsi
	LONG $0x0c0d0f42; BYTE $0x26 // prefetchw (%rsi,%r12)
	LONG $0x4c0d0f42; WORD $0x4026 // prefetchw 64(%rsi,%r12)
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	LONG $0x0c0d0f42; BYTE $0x26 // prefetchw (%rsi,%r12)
	LONG $0x4c0d0f42; WORD $0x4026 // prefetchw 64(%rsi,%r12)
	LONG $0x0c0d0f42; BYTE $0x23 // prefetchw (%rbx,%r12)
	LONG $0x4c0d0f42; WORD $0x4023 // prefetchw 64(%rbx,%r12)
	LONG $0xf6348d4b // leaq (%r14,%r14,8), %rsi
	LONG $0x0c0d0f42; BYTE $0x26 // prefetchw (%rsi,%r12)
	LONG $0x4c0d0f42; WORD $0x4026 // prefetchw 64(%rsi,%r12)
	LONG $0x89348d4b // leaq (%r9,%r9,4), %rsi
	LONG $0x0c0d0f42; BYTE $0x26 // prefetchw (%rsi,%r12)
	LONG $0x4c0d0f42; WORD $0x4026 // prefetchw 64(%rsi,%r12)
	LONG $0x4c0d0f43; WORD $0x0025 // prefetchw (%r13,%r12)
	LONG $0x4c0d0f43; WORD $0x4025 // prefetchw 64(%r13,%r12)
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0x88753948 // cmpq %rsi, -120(%rbp)
	WORD $0x6274 // je .LBB56_17
	LONG $0x487cd162; WORD $0x2c28; BYTE $0x24 // vmovaps (%r12), %zmm5
	QUAD $0x01247428487cd162 // vmovaps 64(%r12), %zmm6
	LONG $0x487c9162; WORD $0x2428; BYTE $0x34 // vmovaps (%r12,%r14), %zmm4
	QUAD $0x01347c28487c9162 // vmovaps 64(%r12,%r14), %zmm7
	LONG $0x487c9162; WORD $0x1c28; BYTE $0x0c // vmovaps (%r12,%r9), %zmm3
	QUAD $0x010c4428487c1162 // vmovaps 64(%r12,%r9), %zmm8
	LONG $0x76348d4b // leaq (%r14,%r14,2), %rsi
	LONG $0x487cd162; WORD $0x1428; BYTE $0x34 // vmovaps (%r12,%rsi), %zmm2
	QUAD $0x01344c28487c5162 // vmovaps 64(%r12,%rsi), %zmm9
	LONG $0x487cd162; WORD $0x0c28; BYTE $0x14 // vmovaps (%r12,%rdx), %zmm1
	QUAD $0x01145428487c5162 // vmovaps 64(%r12,%rdx), %zmm10
	LONG $0xb6348d4b // leaq (%r14,%r14,4), %rsi
	LONG $0x487cd162; WORD $0x0428; BYTE $0x34 // vmovaps (%r12,%rsi), %zmm0
	QUAD $0x01345c28487c5162 // vmovaps 64(%r12,%rsi), %zmm11
	// .LBB56_17:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xfe828e0f; WORD $0xffff // jle .LBB56_20
	WORD $0x8949; BYTE $0xfa // movq %rdi, %r10
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB56_19:
	LONG $0x487d5262; WORD $0x2418; BYTE $0xb7 // vbroadcastss (%r15,%rsi,4), %zmm12
	LONG $0xb7048d4d // leaq (%r15,%rsi,4), %r8
	LONG $0x487c5162; WORD $0x6a28; BYTE $0xff // vmovaps -64(%r10), %zmm13
	LONG $0x487c5162; WORD $0x3228 // vmovaps (%r10), %zmm14
	LONG $0x481dd262; WORD $0xedb8 // vfmadd231ps %zmm13, %zmm12, %zmm5
	LONG $0x480dd262; WORD $0xf4b8 // vfmadd231ps %zmm12, %zmm14, %zmm6
	LONG $0x487d3262; WORD $0x2418; BYTE $0x00 // vbroadcastss (%rax,%r8), %zmm12
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0x481dd262; WORD $0xe5b8 // vfmadd231ps %zmm13, %zmm12, %zmm4
	LONG $0x480dd262; WORD $0xfcb8 // vfmadd231ps %zmm12, %zmm14, %zmm7
	LONG $0x487d3262; WORD $0x2418; BYTE $0x00 // vbroadcastss (%rax,%r8), %zmm12
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0x481dd262; WORD $0xddb8 // vfmadd231ps %zmm13, %zmm12, %zmm3
	LONG $0x487d3262; WORD $0x3c18; BYTE $0x00 // vbroadcastss (%rax,%r8), %zmm15
	LONG $0x480d5262; WORD $0xc4b8 // vfmadd231ps %zmm12, %zmm14, %zmm8
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0x4805d262; WORD $0xd5b8 // vfmadd231ps %zmm13, %zmm15, %zmm2
	LONG $0x480d5262; WORD $0xcfb8 // vfmadd231ps %zmm15, %zmm14, %zmm9
	LONG $0x487d3262; WORD $0x2418; BYTE $0x00 // vbroadcastss (%rax,%r8), %zmm12
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0x481dd262; WORD $0xcdb8 // vfmadd231ps %zmm13, %zmm12, %zmm1
	LONG $0x480d5262; WORD $0xd4b8 // vfmadd231ps %zmm12, %zmm14, %zmm10
	LONG $0x487d3262; WORD $0x2418; BYTE $0x00 // vbroadcastss (%rax,%r8), %zmm12
	LONG $0x481dd262; WORD $0xc5b8 // vfmadd231ps %zmm13, %zmm12, %zmm0
	LONG $0x481d5262; WORD $0xdeb8 // vfmadd231ps %zmm14, %zmm12, %zmm11
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	WORD $0x014d; BYTE $0xf2 // addq %r14, %r10
	WORD $0x3948; BYTE $0xf1 // cmpq %rsi, %rcx
	LONG $0xff62850f; WORD $0xffff // jne .LBB56_19
	LONG $0xfffdcde9; BYTE $0xff // jmp .LBB56_20
	// .LBB56_30:
	LONG $0x88c48148; WORD $0x0000; BYTE $0x00 // addq $136, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16

	// pairs:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x10ec8348 // subq $16, %rsp
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00d88e0f; WORD $0x0000 // jle .LBB57_11
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x60578b48 // movq 96(%rdi), %rdx
	QUAD $0x00000000d045c748 // movq $0, -48(%rbp)
	WORD $0x21eb // jmp .LBB57_2
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB57_10:
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0xd0758948 // movq %rsi, -48(%rbp)
	LONG $0xc8753b48 // cmpq -56(%rbp), %rsi
	LONG $0x00a5840f; WORD $0x0000 // je .LBB57_11
	// .LBB57_2:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0xe67e // jle .LBB57_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0x15eb // jmp .LBB57_4
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB57_9:
	WORD $0xff49; BYTE $0xc1 // incq %r9
	WORD $0x3949; BYTE $0xd1 // cmpq %rdx, %r9
	WORD $0xc874 // je .LBB57_10
	// .LBB57_4:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xf37e // jle .LBB57_9
	LONG $0x3857634c // movslq 56(%rdi), %r10
	LONG $0x55af0f4c; BYTE $0xd0 // imulq -48(%rbp), %r10
	LONG $0x1057034c // addq 16(%rdi), %r10
	LONG $0x405f634c // movslq 64(%rdi), %r11
	LONG $0xd9af0f4d // imulq %r9, %r11
	LONG $0x185f034c // addq 24(%rdi), %r11
	LONG $0x50778b48 // movq 80(%rdi), %rsi
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x17eb // jmp .LBB57_6
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB57_7:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	// .LBB57_8:
	LONG $0x487cf162; WORD $0x0129 // vmovaps %zmm0, (%rcx)
	LONG $0x40c18348 // addq $64, %rcx
	WORD $0xff49; BYTE $0xc6 // incq %r14
	WORD $0x394d; BYTE $0xc6 // cmpq %r8, %r14
	WORD $0xba74 // je .LBB57_9
	// .LBB57_6:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0xe57e // jle .LBB57_7
	WORD $0x894d; BYTE $0xf7 // movq %r14, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x3b248d4f // leaq (%r11,%r15), %r12
	WORD $0x014d; BYTE $0xd7 // addq %r10, %r15
	LONG $0x3c6f634c // movslq 60(%rdi), %r13
	LONG $0x44476348 // movslq 68(%rdi), %rax
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x8948; BYTE $0xf3 // movq %rsi, %rbx
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB57_13:
	LONG $0x487cd162; WORD $0x0f28 // vmovaps (%r15), %zmm1
	LONG $0x4875d262; WORD $0x04b8; BYTE $0x24 // vfmadd231ps (%r12), %zmm1, %zmm0
	WORD $0x014d; BYTE $0xef // addq %r13, %r15
	WORD $0x0149; BYTE $0xc4 // addq %rax, %r12
	WORD $0xff48; BYTE $0xcb // decq %rbx
	WORD $0xe875 // jne .LBB57_13
	WORD $0xaaeb // jmp .LBB57_8
	// .LBB57_11:
	LONG $0x10c48348 // addq $16, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00401f0f // nothing, up to a multiple of 16

	// convolve:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x30ec8148; WORD $0x0002; BYTE $0x00 // subq $560, %rsp
	LONG $0x44476348 // movslq 68(%rdi), %rax
	LONG $0xa8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -344(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x13a78e0f; WORD $0x0000 // jle .LBB58_7
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0xf8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -264(%rbp)
	LONG $0x304f8b4c // movq 48(%rdi), %r9
	LONG $0x604f8b48 // movq 96(%rdi), %rcx
	LONG $0xb08d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -336(%rbp)
	LONG $0x4047634c // movslq 64(%rdi), %r8
	LONG $0xa885014c; WORD $0xfffe; BYTE $0xff // addq %r8, -344(%rbp)
	WORD $0x0148; BYTE $0xc0 // addq %rax, %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	WORD $0xf748; BYTE $0xd8 // negq %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x06c08348 // addq $6, %rax
	LONG $0xf0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -272(%rbp)
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x10858948; WORD $0xffff; BYTE $0xff // movq %rax, -240(%rbp)
	WORD $0x894c; BYTE $0xc8 // movq %r9, %rax
	LONG $0x07e0c148 // shlq $7, %rax
	LONG $0x40858948; WORD $0xffff; BYTE $0xff // movq %rax, -192(%rbp)
	LONG $0x09048d48 // leaq (%rcx,%rcx), %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x18858948; WORD $0xffff; BYTE $0xff // movq %rax, -232(%rbp)
	LONG $0x49048d48 // leaq (%rcx,%rcx,2), %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x20858948; WORD $0xffff; BYTE $0xff // movq %rax, -224(%rbp)
	LONG $0x01418d48 // leaq 1(%rcx), %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x28858948; WORD $0xffff; BYTE $0xff // movq %rax, -216(%rbp)
	QUAD $0x000000014d048d48 // leaq 1(,%rcx,2), %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x30858948; WORD $0xffff; BYTE $0xff // movq %rax, -208(%rbp)
	LONG $0x49048d48 // leaq (%rcx,%rcx,2), %rax
	WORD $0xff48; BYTE $0xc0 // incq %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x38858948; WORD $0xffff; BYTE $0xff // movq %rax, -200(%rbp)
	LONG $0x02418d48 // leaq 2(%rcx), %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0xc8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -312(%rbp)
	QUAD $0x000000024d048d48 // leaq 2(,%rcx,2), %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0xd0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -304(%rbp)
	LONG $0x49048d48 // leaq (%rcx,%rcx,2), %rax
	LONG $0x02c08348 // addq $2, %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0xd8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -296(%rbp)
	WORD $0x894c; BYTE $0xca // movq %r9, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x03418d48 // leaq 3(%rcx), %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0xe0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -288(%rbp)
	QUAD $0x000000034d048d48 // leaq 3(,%rcx,2), %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0xe8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -280(%rbp)
	LONG $0x492c8d4c // leaq (%rcx,%rcx,2), %r13
	LONG $0x03c58349 // addq $3, %r13
	LONG $0xe9af0f4d // imulq %r9, %r13
	WORD $0x894c; BYTE $0xcb // movq %r9, %rbx
	LONG $0x08e3c148 // shlq $8, %rbx
	LONG $0x889d8948; WORD $0xfffe; BYTE $0xff // movq %rbx, -376(%rbp)
	LONG $0x04718d4c // leaq 4(%rcx), %r14
	LONG $0xf1af0f4d // imulq %r9, %r14
	QUAD $0x000000044d1c8d48 // leaq 4(,%rcx,2), %rbx
	LONG $0xd9af0f49 // imulq %r9, %rbx
	LONG $0x491c8d4c // leaq (%rcx,%rcx,2), %r11
	LONG $0x04c38349 // addq $4, %r11
	LONG $0xd9af0f4d // imulq %r9, %r11
	LONG $0x05518d4c // leaq 5(%rcx), %r10
	LONG $0xd1af0f4d // imulq %r9, %r10
	QUAD $0x000000054d348d48 // leaq 5(,%rcx,2), %rsi
	LONG $0xf1af0f49 // imulq %r9, %rsi
	LONG $0x49048d48 // leaq (%rcx,%rcx,2), %rax
	LONG $0x05c08348 // addq $5, %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x50678b4c // movq 80(%rdi), %r12
	WORD $0x894c; BYTE $0xe1 // movq %r12, %rcx
	LONG $0xc04d894c // movq %r9, -64(%rbp)
	LONG $0xc9af0f49 // imulq %r9, %rcx
	LONG $0x3c4f634c // movslq 60(%rdi), %r9
	LONG $0xc9af0f49 // imulq %r9, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	WORD $0x894d; BYTE $0xe7 // movq %r12, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x80bd894c; WORD $0xfffe; BYTE $0xff // movq %r15, -384(%rbp)
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0xb8b5894c; WORD $0xfffd; BYTE $0xff // movq %r14, -584(%rbp)
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0xc09d8948; WORD $0xfffd; BYTE $0xff // movq %rbx, -576(%rbp)
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0xc89d894c; WORD $0xfffd; BYTE $0xff // movq %r11, -568(%rbp)
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0xd095894c; WORD $0xfffd; BYTE $0xff // movq %r10, -560(%rbp)
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0xd8b58948; WORD $0xfffd; BYTE $0xff // movq %rsi, -552(%rbp)
	WORD $0x894c; BYTE $0xce // movq %r9, %rsi
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xe0858948; WORD $0xfffd; BYTE $0xff // movq %rax, -544(%rbp)
	QUAD $0x06ffffff18a5c148 // shlq $6, -232(%rbp)
	QUAD $0x06ffffff20a5c148 // shlq $6, -224(%rbp)
	QUAD $0x06ffffff28a5c148 // shlq $6, -216(%rbp)
	QUAD $0x06ffffff30a5c148 // shlq $6, -208(%rbp)
	QUAD $0x06ffffff38a5c148 // shlq $6, -200(%rbp)
	QUAD $0x06fffffec8a5c148 // shlq $6, -312(%rbp)
	QUAD $0x06fffffed0a5c148 // shlq $6, -304(%rbp)
	QUAD $0x06fffffed8a5c148 // shlq $6, -296(%rbp)
	QUAD $0x06fffffee0a5c148 // shlq $6, -288(%rbp)
	QUAD $0x06fffffee8a5c148 // shlq $6, -280(%rbp)
	LONG $0x06e5c149 // shlq $6, %r13
	LONG $0x90ad894c; WORD $0xfffe; BYTE $0xff // movq %r13, -368(%rbp)
	LONG $0xff418d49 // leaq -1(%r9), %rax
	LONG $0x50858948; WORD $0xfffe; BYTE $0xff // movq %rax, -432(%rbp)
	LONG $0x24048d4b // leaq (%r12,%r12), %rax
	LONG $0x58858948; WORD $0xfffe; BYTE $0xff // movq %rax, -424(%rbp)
	LONG $0x98a5894c; WORD $0xfffe; BYTE $0xff // movq %r12, -360(%rbp)
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x98458948 // movq %rax, -104(%rbp)
	LONG $0xf8858b48; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %rax
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xe8858948; WORD $0xfffd; BYTE $0xff // movq %rax, -536(%rbp)
	LONG $0x40858b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0xf0858948; WORD $0xfffd; BYTE $0xff // movq %rax, -528(%rbp)
	LONG $0xff408d49 // leaq -1(%r8), %rax
	LONG $0xa0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -352(%rbp)
	LONG $0x488d894c; WORD $0xfffe; BYTE $0xff // movq %r9, -440(%rbp)
	WORD $0x17eb // jmp .LBB58_2
	// .LBB58_6:
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0xa085ff48; WORD $0xfffe; BYTE $0xff // incq -352(%rbp)
	LONG $0xa8853b4c; WORD $0xfffe; BYTE $0xff // cmpq -344(%rbp), %r8
	LONG $0x11088d0f; WORD $0x0000 // jge .LBB58_7
	// .LBB58_2:
	WORD $0xf685 // testl %esi, %esi
	WORD $0xe57e // jle .LBB58_6
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x60858948; WORD $0xfffe; BYTE $0xff // movq %rax, -416(%rbp)
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0xc6af0f48 // imulq %rsi, %rax
	LONG $0x68858948; WORD $0xfffe; BYTE $0xff // movq %rax, -408(%rbp)
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0xc1940f41 // sete %r9b
	LONG $0xa0858b48; WORD $0xfffe; BYTE $0xff // movq -352(%rbp), %rax
	LONG $0x904d894c // movq %r9, -112(%rbp)
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	LONG $0xc6af0f48 // imulq %rsi, %rax
	LONG $0x70858948; WORD $0xfffe; BYTE $0xff // movq %rax, -400(%rbp)
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0x78858948; WORD $0xfffe; BYTE $0xff // movq %rax, -392(%rbp)
	WORD $0xc031 // xorl %eax, %eax
	WORD $0x22eb // jmp .LBB58_4
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_5:
	LONG $0x48b58b48; WORD $0xfffe; BYTE $0xff // movq -440(%rbp), %rsi
	LONG $0x40858b48; WORD $0xfffe; BYTE $0xff // movq -448(%rbp), %rax
	WORD $0x3948; BYTE $0xf0 // cmpq %rsi, %rax
	LONG $0xff798d0f; WORD $0xffff // jge .LBB58_6
	// .LBB58_4:
	WORD $0x8949; BYTE $0xc2 // movq %rax, %r10
	LONG $0x01488d4c // leaq 1(%rax), %r9
	LONG $0x04c08348 // addq $4, %rax
	WORD $0x3948; BYTE $0xf0 // cmpq %rsi, %rax
	LONG $0xc69d0f40 // setge %sil
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0xc39e0f41 // setle %r11b
	LONG $0x0000bc41; WORD $0x0000 // movl $0, %r12d
	QUAD $0xfffffe98a5440f4c // cmoveq -360(%rbp), %r12
	WORD $0x0841; BYTE $0xf3 // orb %sil, %r11b
	LONG $0xcf5d8844 // movb %r11b, -49(%rbp)
	LONG $0xc8440f4c // cmoveq %rax, %r9
	LONG $0x408d894c; WORD $0xfffe; BYTE $0xff // movq %r9, -448(%rbp)
	LONG $0x50953b4c; WORD $0xfffe; BYTE $0xff // cmpq -432(%rbp), %r10
	LONG $0x985d8b48 // movq -104(%rbp), %rbx
	QUAD $0xfffffe589d440f48 // cmoveq -424(%rbp), %rbx
	QUAD $0x00fffffef8bd8348 // cmpq $0, -264(%rbp)
	WORD $0x937e // jle .LBB58_5
	WORD $0x894c; BYTE $0xd6 // movq %r10, %rsi
	LONG $0x68858b48; WORD $0xfffe; BYTE $0xff // movq -408(%rbp), %rax
	WORD $0x0148; BYTE $0xf0 // addq %rsi, %rax
	QUAD $0xffffff1085af0f48 // imulq -240(%rbp), %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x60850348; WORD $0xfffe; BYTE $0xff // addq -416(%rbp), %rax
	LONG $0xa8458948 // movq %rax, -88(%rbp)
	WORD $0x8948; BYTE $0xd8 // movq %rbx, %rax
	WORD $0x294c; BYTE $0xe0 // subq %r12, %rax
	LONG $0x88458948 // movq %rax, -120(%rbp)
	LONG $0x70858b48; WORD $0xfffe; BYTE $0xff // movq -400(%rbp), %rax
	LONG $0x301c8d4c // leaq (%rax,%rsi), %r11
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x80be8d4d; WORD $0x0000; BYTE $0x00 // leaq 128(%r14), %r15
	LONG $0x988d8b4c; WORD $0xfffe; BYTE $0xff // movq -360(%rbp), %r9
	LONG $0xf9af0f4d // imulq %r9, %r15
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	WORD $0x0149; BYTE $0xc7 // addq %rax, %r15
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0xfeaf0f4c // imulq %rsi, %r15
	LONG $0x08bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -248(%rbp)
	LONG $0x40c68349 // addq $64, %r14
	LONG $0xf1af0f4d // imulq %r9, %r14
	WORD $0x0149; BYTE $0xc6 // addq %rax, %r14
	LONG $0xf6af0f4c // imulq %rsi, %r14
	LONG $0x00b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -256(%rbp)
	LONG $0x7895034c; WORD $0xfffe; BYTE $0xff // addq -392(%rbp), %r10
	LONG $0xd1af0f4d // imulq %r9, %r10
	WORD $0x014d; BYTE $0xe2 // addq %r12, %r10
	WORD $0x8949; BYTE $0xd1 // movq %rdx, %r9
	LONG $0xcaaf0f4d // imulq %r10, %r9
	LONG $0x108d894c; WORD $0xfffe; BYTE $0xff // movq %r9, -496(%rbp)
	QUAD $0xfffffe809daf0f4c // imulq -384(%rbp), %r11
	WORD $0x0149; BYTE $0xc3 // addq %rax, %r11
	WORD $0x8948; BYTE $0xf0 // movq %rsi, %rax
	LONG $0xc3af0f49 // imulq %r11, %rax
	LONG $0x18858948; WORD $0xfffe; BYTE $0xff // movq %rax, -488(%rbp)
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0xc2af0f49 // imulq %r10, %rax
	LONG $0x20858948; WORD $0xfffe; BYTE $0xff // movq %rax, -480(%rbp)
	WORD $0x8948; BYTE $0xf0 // movq %rsi, %rax
	LONG $0xc3af0f49 // imulq %r11, %rax
	LONG $0x28858948; WORD $0xfffe; BYTE $0xff // movq %rax, -472(%rbp)
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0xc2af0f49 // imulq %r10, %rax
	LONG $0x08858948; WORD $0xfffe; BYTE $0xff // movq %rax, -504(%rbp)
	LONG $0xdeaf0f4c // imulq %rsi, %r11
	LONG $0x009d894c; WORD $0xfffe; BYTE $0xff // movq %r11, -512(%rbp)
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0xc2af0f49 // imulq %r10, %rax
	LONG $0x30858948; WORD $0xfffe; BYTE $0xff // movq %rax, -464(%rbp)
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0xc2af0f49 // imulq %r10, %rax
	LONG $0x38858948; WORD $0xfffe; BYTE $0xff // movq %rax, -456(%rbp)
	LONG $0xd2af0f4c // imulq %rdx, %r10
	LONG $0xf895894c; WORD $0xfffd; BYTE $0xff // movq %r10, -520(%rbp)
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0x2feb // jmp .LBB58_9
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB58_75:
	LONG $0xa04d8b4c // movq -96(%rbp), %r9
	WORD $0xff49; BYTE $0xc1 // incq %r9
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0xf0850348; WORD $0xfffd; BYTE $0xff // addq -528(%rbp), %rax
	LONG $0xa8458948 // movq %rax, -88(%rbp)
	LONG $0xf88d3b4c; WORD $0xfffe; BYTE $0xff // cmpq -264(%rbp), %r9
	LONG $0xfe4d840f; WORD $0xffff // je .LBB58_5
	// .LBB58_9:
	LONG $0xa04d894c // movq %r9, -96(%rbp)
	QUAD $0x05fffffef0bd8348 // cmpq $5, -272(%rbp)
	LONG $0xc69d0f40 // setge %sil
	LONG $0xe88d3b4c; WORD $0xfffd; BYTE $0xff // cmpq -536(%rbp), %r9
	WORD $0x9c0f; BYTE $0xc0 // setl %al
	WORD $0x0840; BYTE $0xf0 // orb %sil, %al
	LONG $0x00cf7d80 // cmpb $0, -49(%rbp)
	LONG $0x0176840f; WORD $0x0000 // je .LBB58_39
	WORD $0xc084 // testb %al, %al
	LONG $0x064e840f; WORD $0x0000 // je .LBB58_20
	LONG $0xc07d8348; BYTE $0x00 // cmpq $0, -64(%rbp)
	WORD $0xa77e // jle .LBB58_75
	LONG $0x20478b48 // movq 32(%rdi), %rax
	LONG $0xb8458948 // movq %rax, -72(%rbp)
	LONG $0xa0758b48 // movq -96(%rbp), %rsi
	QUAD $0x00000000f5048d48 // leaq (,%rsi,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0xd0458948 // movq %rax, -48(%rbp)
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x76048d48 // leaq (%rsi,%rsi,2), %rax
	LONG $0xb0458948 // movq %rax, -80(%rbp)
	LONG $0xf89d8b4c; WORD $0xfffd; BYTE $0xff // movq -520(%rbp), %r11
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x63eb // jmp .LBB58_13
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_15:
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa8558b4c // movq -88(%rbp), %r10
	LONG $0x02348d49 // leaq (%r10,%rax), %rsi
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x02 // vmovaps %zmm5, (%r10,%rax)
	LONG $0x487cf162; WORD $0x2429; BYTE $0x32 // vmovaps %zmm4, (%rdx,%rsi)
	LONG $0x40858b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rax
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x30 // vmovaps %zmm3, (%rax,%rsi)
	LONG $0x52048d48 // leaq (%rdx,%rdx,2), %rax
	LONG $0x487cf162; WORD $0x1429; BYTE $0x30 // vmovaps %zmm2, (%rax,%rsi)
	LONG $0x88858b48; WORD $0xfffe; BYTE $0xff // movq -376(%rbp), %rax
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm1, (%rax,%rsi)
	LONG $0x92048d48 // leaq (%rdx,%rdx,4), %rax
	LONG $0x487cf162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm0, (%rax,%rsi)
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0x40c38349 // addq $64, %r11
	LONG $0xc0753b4c // cmpq -64(%rbp), %r14
	LONG $0xff10840f; WORD $0xffff // je .LBB58_75
	// .LBB58_13:
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x487df262; WORD $0x2c18; BYTE $0x30 // vbroadcastss (%rax,%rsi), %zmm5
	QUAD $0x01306418487df262 // vbroadcastss 4(%rax,%rsi), %zmm4
	QUAD $0x02305c18487df262 // vbroadcastss 8(%rax,%rsi), %zmm3
	QUAD $0x03305418487df262 // vbroadcastss 12(%rax,%rsi), %zmm2
	QUAD $0x04304c18487df262 // vbroadcastss 16(%rax,%rsi), %zmm1
	QUAD $0x05304418487df262 // vbroadcastss 20(%rax,%rsi), %zmm0
	WORD $0x894d; BYTE $0xdf // movq %r11, %r15
	LONG $0x906d8b4c // movq -112(%rbp), %r13
	WORD $0x10eb // jmp .LBB58_14
	// .LBB58_19:
	WORD $0xff49; BYTE $0xc5 // incq %r13
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	LONG $0x03fd8349 // cmpq $3, %r13
	LONG $0xff50840f; WORD $0xffff // je .LBB58_15
	// .LBB58_14:
	LONG $0x28048d4b // leaq (%r8,%r13), %rax
	WORD $0x394c; BYTE $0xc8 // cmpq %r9, %rax
	LONG $0xff438f0f; WORD $0xffff // jg .LBB58_15
	WORD $0x394c; BYTE $0xe3 // cmpq %r12, %rbx
	WORD $0xde7e // jle .LBB58_19
	LONG $0xb0458b48 // movq -80(%rbp), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0x45af0f48; BYTE $0x98 // imulq -104(%rbp), %rax
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x40148d4c // leaq (%rax,%rax,2), %r10
	LONG $0x03e2c149 // shlq $3, %r10
	LONG $0x1857034c // addq 24(%rdi), %r10
	LONG $0x10478b48 // movq 16(%rdi), %rax
	WORD $0x014c; BYTE $0xf8 // addq %r15, %rax
	LONG $0x88758b48 // movq -120(%rbp), %rsi
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB58_18:
	LONG $0x487cf162; WORD $0x3028 // vmovaps (%rax), %zmm6
	LONG $0x584dd262; WORD $0x2ab8 // vfmadd231ps (%r10){1to16}, %zmm6, %zmm5
	LONG $0x584dd262; WORD $0x62b8; BYTE $0x01 // vfmadd231ps 4(%r10){1to16}, %zmm6, %zmm4
	LONG $0x584dd262; WORD $0x5ab8; BYTE $0x02 // vfmadd231ps 8(%r10){1to16}, %zmm6, %zmm3
	LONG $0x584dd262; WORD $0x52b8; BYTE $0x03 // vfmadd231ps 12(%r10){1to16}, %zmm6, %zmm2
	LONG $0x584dd262; WORD $0x4ab8; BYTE $0x04 // vfmadd231ps 16(%r10){1to16}, %zmm6, %zmm1
	LONG $0x584dd262; WORD $0x42b8; BYTE $0x05 // vfmadd231ps 20(%r10){1to16}, %zmm6, %zmm0
	LONG $0x18c28349 // addq $24, %r10
	WORD $0x0148; BYTE $0xd0 // addq %rdx, %rax
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xc575 // jne .LBB58_18
	LONG $0xffff70e9; BYTE $0xff // jmp .LBB58_19
	// .LBB58_39:
	WORD $0xc084 // testb %al, %al
	LONG $0x0628840f; WORD $0x0000 // je .LBB58_61
	LONG $0xc07d8348; BYTE $0x00 // cmpq $0, -64(%rbp)
	LONG $0xfe2d8e0f; WORD $0xffff // jle .LBB58_75
	LONG $0x20478b48 // movq 32(%rdi), %rax
	LONG $0x68858948; WORD $0xffff; BYTE $0xff // movq %rax, -152(%rbp)
	LONG $0xa0758b48 // movq -96(%rbp), %rsi
	QUAD $0x00000000f5048d48 // leaq (,%rsi,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	LONG $0x38476348 // movslq 56(%rdi), %rax
	LONG $0xb0458948 // movq %rax, -80(%rbp)
	LONG $0x76048d48 // leaq (%rsi,%rsi,2), %rax
	LONG $0xb8458948 // movq %rax, -72(%rbp)
	LONG $0x36048d48 // leaq (%rsi,%rsi), %rax
	LONG $0x40348d48 // leaq (%rax,%rax,2), %rsi
	LONG $0x78b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -136(%rbp)
	LONG $0x40748d48; BYTE $0x01 // leaq 1(%rax,%rax,2), %rsi
	LONG $0x80758948 // movq %rsi, -128(%rbp)
	LONG $0x40748d48; BYTE $0x02 // leaq 2(%rax,%rax,2), %rsi
	LONG $0xb8b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -328(%rbp)
	LONG $0x40748d48; BYTE $0x03 // leaq 3(%rax,%rax,2), %rsi
	LONG $0xc0b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -320(%rbp)
	LONG $0x40748d48; BYTE $0x04 // leaq 4(%rax,%rax,2), %rsi
	LONG $0xa8b58948; WORD $0xfffd; BYTE $0xff // movq %rsi, -600(%rbp)
	LONG $0x40448d48; BYTE $0x05 // leaq 5(%rax,%rax,2), %rax
	LONG $0xb0858948; WORD $0xfffd; BYTE $0xff // movq %rax, -592(%rbp)
	LONG $0x00958b4c; WORD $0xfffe; BYTE $0xff // movq -512(%rbp), %r10
	LONG $0x088d8b4c; WORD $0xfffe; BYTE $0xff // movq -504(%rbp), %r9
	LONG $0x00bd8b4c; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %r15
	LONG $0x08ad8b4c; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %r13
	QUAD $0x00000000d045c748 // movq $0, -48(%rbp)
	WORD $0x39eb // jmp .LBB58_42
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_56:
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x40c58349 // addq $64, %r13
	LONG $0x40c78349 // addq $64, %r15
	LONG $0x508d8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r9
	LONG $0x40c18349 // addq $64, %r9
	LONG $0x40c28349 // addq $64, %r10
	LONG $0xd0758948 // movq %rsi, -48(%rbp)
	LONG $0xc0753b48 // cmpq -64(%rbp), %rsi
	LONG $0xfd54840f; WORD $0xffff // je .LBB58_75
	// .LBB58_42:
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	LONG $0x70b58b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rsi
	LONG $0x487d7262; WORD $0x3418; BYTE $0x30 // vbroadcastss (%rax,%rsi), %zmm14
	QUAD $0x01305418487d7262 // vbroadcastss 4(%rax,%rsi), %zmm10
	QUAD $0x02304c18487d7262 // vbroadcastss 8(%rax,%rsi), %zmm9
	QUAD $0x03306c18487df262 // vbroadcastss 12(%rax,%rsi), %zmm5
	QUAD $0x04305418487df262 // vbroadcastss 16(%rax,%rsi), %zmm2
	QUAD $0x05304418487df262 // vbroadcastss 20(%rax,%rsi), %zmm0
	LONG $0x4895894c; WORD $0xffff; BYTE $0xff // movq %r10, -184(%rbp)
	LONG $0x508d894c; WORD $0xffff; BYTE $0xff // movq %r9, -176(%rbp)
	WORD $0x894c; BYTE $0xce // movq %r9, %rsi
	LONG $0x58bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -168(%rbp)
	LONG $0x60ad894c; WORD $0xffff; BYTE $0xff // movq %r13, -160(%rbp)
	LONG $0x487cf162; WORD $0xc828 // vmovaps %zmm0, %zmm1
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xf228 // vmovaps %zmm2, %zmm6
	LONG $0x487cf162; WORD $0xfa28 // vmovaps %zmm2, %zmm7
	LONG $0x487c7162; WORD $0xc228 // vmovaps %zmm2, %zmm8
	LONG $0x487c7162; WORD $0xdd28 // vmovaps %zmm5, %zmm11
	LONG $0x487c7162; WORD $0xe528 // vmovaps %zmm5, %zmm12
	LONG $0x487c7162; WORD $0xed28 // vmovaps %zmm5, %zmm13
	LONG $0x487c5162; WORD $0xf928 // vmovaps %zmm9, %zmm15
	LONG $0x487cc162; WORD $0xc128 // vmovaps %zmm9, %zmm16
	LONG $0x487cc162; WORD $0xc928 // vmovaps %zmm9, %zmm17
	LONG $0x487cc162; WORD $0xd228 // vmovaps %zmm10, %zmm18
	LONG $0x487cc162; WORD $0xda28 // vmovaps %zmm10, %zmm19
	LONG $0x487cc162; WORD $0xe228 // vmovaps %zmm10, %zmm20
	LONG $0x487cc162; WORD $0xee28 // vmovaps %zmm14, %zmm21
	LONG $0x487cc162; WORD $0xf628 // vmovaps %zmm14, %zmm22
	LONG $0x487cc162; WORD $0xfe28 // vmovaps %zmm14, %zmm23
	LONG $0x90458b48 // movq -112(%rbp), %rax
	WORD $0x1feb // jmp .LBB58_43
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB58_60:
	WORD $0xff48; BYTE $0xc0 // incq %rax
	WORD $0x0149; BYTE $0xcd // addq %rcx, %r13
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	WORD $0x0149; BYTE $0xca // addq %rcx, %r10
	LONG $0x03f88348 // cmpq $3, %rax
	LONG $0x0127840f; WORD $0x0000 // je .LBB58_44
	// .LBB58_43:
	LONG $0x000c8d4e // leaq (%rax,%r8), %r9
	LONG $0xb04d3b4c // cmpq -80(%rbp), %r9
	LONG $0x01198f0f; WORD $0x0000 // jg .LBB58_44
	WORD $0x394c; BYTE $0xe3 // cmpq %r12, %rbx
	WORD $0xd47e // jle .LBB58_60
	LONG $0x104f8b4c // movq 16(%rdi), %r9
	LONG $0xb85d8b4c // movq -72(%rbp), %r11
	WORD $0x0149; BYTE $0xc3 // addq %rax, %r11
	LONG $0x5daf0f4c; BYTE $0x98 // imulq -104(%rbp), %r11
	WORD $0x014d; BYTE $0xe3 // addq %r12, %r11
	LONG $0x5b348d4f // leaq (%r11,%r11,2), %r14
	LONG $0x03e6c149 // shlq $3, %r14
	LONG $0x1877034c // addq 24(%rdi), %r14
	LONG $0x885d8b4c // movq -120(%rbp), %r11
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB58_59:
	LONG $0x487d4262; WORD $0x0618 // vbroadcastss (%r14), %zmm24
	LONG $0x487c4162; WORD $0x0c28; BYTE $0x31 // vmovaps (%r9,%rsi), %zmm25
	LONG $0x403d8262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm23
	LONG $0x487c0162; WORD $0x1428; BYTE $0x11 // vmovaps (%r9,%r10), %zmm26
	LONG $0x403d8262; WORD $0xf2b8 // vfmadd231ps %zmm26, %zmm24, %zmm22
	LONG $0x487c0162; WORD $0x1c28; BYTE $0x39 // vmovaps (%r9,%r15), %zmm27
	LONG $0x403d8262; WORD $0xebb8 // vfmadd231ps %zmm27, %zmm24, %zmm21
	LONG $0x487c0162; WORD $0x2428; BYTE $0x29 // vmovaps (%r9,%r13), %zmm28
	LONG $0x487d4262; WORD $0x6e18; BYTE $0x01 // vbroadcastss 4(%r14), %zmm29
	LONG $0x401d1262; WORD $0xf0b8 // vfmadd231ps %zmm24, %zmm28, %zmm14
	LONG $0x40158262; WORD $0xe1b8 // vfmadd231ps %zmm25, %zmm29, %zmm20
	LONG $0x40158262; WORD $0xdab8 // vfmadd231ps %zmm26, %zmm29, %zmm19
	LONG $0x40158262; WORD $0xd3b8 // vfmadd231ps %zmm27, %zmm29, %zmm18
	LONG $0x401d1262; WORD $0xd5b8 // vfmadd231ps %zmm29, %zmm28, %zmm10
	LONG $0x487d4262; WORD $0x4618; BYTE $0x02 // vbroadcastss 8(%r14), %zmm24
	LONG $0x403d8262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm24, %zmm17
	LONG $0x403d8262; WORD $0xc2b8 // vfmadd231ps %zmm26, %zmm24, %zmm16
	LONG $0x403d1262; WORD $0xfbb8 // vfmadd231ps %zmm27, %zmm24, %zmm15
	LONG $0x487d4262; WORD $0x6e18; BYTE $0x03 // vbroadcastss 12(%r14), %zmm29
	LONG $0x401d1262; WORD $0xc8b8 // vfmadd231ps %zmm24, %zmm28, %zmm9
	LONG $0x40151262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm29, %zmm13
	LONG $0x40151262; WORD $0xe2b8 // vfmadd231ps %zmm26, %zmm29, %zmm12
	LONG $0x40151262; WORD $0xdbb8 // vfmadd231ps %zmm27, %zmm29, %zmm11
	LONG $0x401d9262; WORD $0xedb8 // vfmadd231ps %zmm29, %zmm28, %zmm5
	LONG $0x487d4262; WORD $0x4618; BYTE $0x04 // vbroadcastss 16(%r14), %zmm24
	LONG $0x403d1262; WORD $0xc1b8 // vfmadd231ps %zmm25, %zmm24, %zmm8
	LONG $0x403d9262; WORD $0xfab8 // vfmadd231ps %zmm26, %zmm24, %zmm7
	LONG $0x403d9262; WORD $0xf3b8 // vfmadd231ps %zmm27, %zmm24, %zmm6
	LONG $0x487d4262; WORD $0x6e18; BYTE $0x05 // vbroadcastss 20(%r14), %zmm29
	LONG $0x401d9262; WORD $0xd0b8 // vfmadd231ps %zmm24, %zmm28, %zmm2
	LONG $0x40159262; WORD $0xe1b8 // vfmadd231ps %zmm25, %zmm29, %zmm4
	LONG $0x40159262; WORD $0xdab8 // vfmadd231ps %zmm26, %zmm29, %zmm3
	LONG $0x40159262; WORD $0xcbb8 // vfmadd231ps %zmm27, %zmm29, %zmm1
	LONG $0x40159262; WORD $0xc4b8 // vfmadd231ps %zmm28, %zmm29, %zmm0
	LONG $0x18c68349 // addq $24, %r14
	WORD $0x0149; BYTE $0xd1 // addq %rdx, %r9
	WORD $0xff49; BYTE $0xcb // decq %r11
	LONG $0xff1b850f; WORD $0xffff // jne .LBB58_59
	LONG $0xfffec6e9; BYTE $0xff // jmp .LBB58_60
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB58_44:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa8450348 // addq -88(%rbp), %rax
	LONG $0xb08d8b4c; WORD $0xfffe; BYTE $0xff // movq -336(%rbp), %r9
	LONG $0x788d394c; WORD $0xffff; BYTE $0xff // cmpq %r9, -136(%rbp)
	WORD $0x347d // jge .LBB58_46
	LONG $0x487ce162; WORD $0x3829 // vmovaps %zmm23, (%rax)
	LONG $0x10b58b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487ce162; WORD $0x3429; BYTE $0x30 // vmovaps %zmm22, (%rax,%rsi)
	LONG $0x18b58b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rsi
	LONG $0x487ce162; WORD $0x2c29; BYTE $0x30 // vmovaps %zmm21, (%rax,%rsi)
	LONG $0x20b58b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rsi
	LONG $0x487c7162; WORD $0x3429; BYTE $0x30 // vmovaps %zmm14, (%rax,%rsi)
	// .LBB58_46:
	LONG $0x804d394c // cmpq %r9, -128(%rbp)
	LONG $0x48958b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r10
	LONG $0x58bd8b4c; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %r15
	LONG $0x60ad8b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r13
	WORD $0x357c // jl .LBB58_47
	LONG $0xb88d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -328(%rbp)
	WORD $0x667c // jl .LBB58_49
	// .LBB58_50:
	LONG $0xc08d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -320(%rbp)
	LONG $0x009e8c0f; WORD $0x0000 // jl .LBB58_51
	// .LBB58_52:
	LONG $0xa88d394c; WORD $0xfffd; BYTE $0xff // cmpq %r9, -600(%rbp)
	LONG $0x00d38c0f; WORD $0x0000 // jl .LBB58_53
	// .LBB58_54:
	LONG $0xb08d394c; WORD $0xfffd; BYTE $0xff // cmpq %r9, -592(%rbp)
	LONG $0xfd258d0f; WORD $0xffff // jge .LBB58_56
	LONG $0x000106e9; BYTE $0x00 // jmp .LBB58_55
	// .LBB58_47:
	LONG $0x487ce162; WORD $0x2429; BYTE $0x10 // vmovaps %zmm20, (%rax,%rdx)
	LONG $0x28b58b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rsi
	LONG $0x487ce162; WORD $0x1c29; BYTE $0x30 // vmovaps %zmm19, (%rax,%rsi)
	LONG $0x30b58b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rsi
	LONG $0x487ce162; WORD $0x1429; BYTE $0x30 // vmovaps %zmm18, (%rax,%rsi)
	LONG $0x38b58b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rsi
	LONG $0x487c7162; WORD $0x1429; BYTE $0x30 // vmovaps %zmm10, (%rax,%rsi)
	LONG $0xb88d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -328(%rbp)
	WORD $0x9a7d // jge .LBB58_50
	// .LBB58_49:
	LONG $0x40b58b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rsi
	LONG $0x487ce162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm17, (%rax,%rsi)
	LONG $0xc8b58b48; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %rsi
	LONG $0x487ce162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm16, (%rax,%rsi)
	LONG $0xd0b58b48; WORD $0xfffe; BYTE $0xff // movq -304(%rbp), %rsi
	LONG $0x487c7162; WORD $0x3c29; BYTE $0x30 // vmovaps %zmm15, (%rax,%rsi)
	LONG $0xd8b58b48; WORD $0xfffe; BYTE $0xff // movq -296(%rbp), %rsi
	LONG $0x487c7162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm9, (%rax,%rsi)
	LONG $0xc08d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -320(%rbp)
	LONG $0xff628d0f; WORD $0xffff // jge .LBB58_52
	// .LBB58_51:
	LONG $0x52348d48 // leaq (%rdx,%rdx,2), %rsi
	LONG $0x487c7162; WORD $0x2c29; BYTE $0x30 // vmovaps %zmm13, (%rax,%rsi)
	LONG $0xe0b58b48; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %rsi
	LONG $0x487c7162; WORD $0x2429; BYTE $0x30 // vmovaps %zmm12, (%rax,%rsi)
	LONG $0xe8b58b48; WORD $0xfffe; BYTE $0xff // movq -280(%rbp), %rsi
	LONG $0x487c7162; WORD $0x1c29; BYTE $0x30 // vmovaps %zmm11, (%rax,%rsi)
	LONG $0x90b58b48; WORD $0xfffe; BYTE $0xff // movq -368(%rbp), %rsi
	LONG $0x487cf162; WORD $0x2c29; BYTE $0x30 // vmovaps %zmm5, (%rax,%rsi)
	LONG $0xa88d394c; WORD $0xfffd; BYTE $0xff // cmpq %r9, -600(%rbp)
	LONG $0xff2d8d0f; WORD $0xffff // jge .LBB58_54
	// .LBB58_53:
	LONG $0x88b58b48; WORD $0xfffe; BYTE $0xff // movq -376(%rbp), %rsi
	LONG $0x487c7162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm8, (%rax,%rsi)
	LONG $0xb8b58b48; WORD $0xfffd; BYTE $0xff // movq -584(%rbp), %rsi
	LONG $0x487cf162; WORD $0x3c29; BYTE $0x30 // vmovaps %zmm7, (%rax,%rsi)
	LONG $0xc0b58b48; WORD $0xfffd; BYTE $0xff // movq -576(%rbp), %rsi
	LONG $0x487cf162; WORD $0x3429; BYTE $0x30 // vmovaps %zmm6, (%rax,%rsi)
	LONG $0xc8b58b48; WORD $0xfffd; BYTE $0xff // movq -568(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1429; BYTE $0x30 // vmovaps %zmm2, (%rax,%rsi)
	LONG $0xb08d394c; WORD $0xfffd; BYTE $0xff // cmpq %r9, -592(%rbp)
	LONG $0xfc1a8d0f; WORD $0xffff // jge .LBB58_56
	// .LBB58_55:
	LONG $0x92348d48 // leaq (%rdx,%rdx,4), %rsi
	LONG $0x487cf162; WORD $0x2429; BYTE $0x30 // vmovaps %zmm4, (%rax,%rsi)
	LONG $0xd0b58b48; WORD $0xfffd; BYTE $0xff // movq -560(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x30 // vmovaps %zmm3, (%rax,%rsi)
	LONG $0xd8b58b48; WORD $0xfffd; BYTE $0xff // movq -552(%rbp), %rsi
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm1, (%rax,%rsi)
	LONG $0xe0b58b48; WORD $0xfffd; BYTE $0xff // movq -544(%rbp), %rsi
	LONG $0x487cf162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm0, (%rax,%rsi)
	LONG $0xfffbe0e9; BYTE $0xff // jmp .LBB58_56
	// .LBB58_20:
	QUAD $0x02fffffef0bd8348 // cmpq $2, -272(%rbp)
	LONG $0x04fb8e0f; WORD $0x0000 // jle .LBB58_21
	LONG $0xc07d8348; BYTE $0x00 // cmpq $0, -64(%rbp)
	LONG $0xf9478e0f; WORD $0xffff // jle .LBB58_75
	LONG $0x20478b48 // movq 32(%rdi), %rax
	LONG $0xb8458948 // movq %rax, -72(%rbp)
	LONG $0xa0758b48 // movq -96(%rbp), %rsi
	QUAD $0x00000000f5048d48 // leaq (,%rsi,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0xd0458948 // movq %rax, -48(%rbp)
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x76048d48 // leaq (%rsi,%rsi,2), %rax
	LONG $0xb0458948 // movq %rax, -80(%rbp)
	LONG $0x389d8b4c; WORD $0xfffe; BYTE $0xff // movq -456(%rbp), %r11
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x4aeb // jmp .LBB58_32
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_34:
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa8558b4c // movq -88(%rbp), %r10
	LONG $0x02348d49 // leaq (%r10,%rax), %rsi
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x02 // vmovaps %zmm3, (%r10,%rax)
	LONG $0x487cf162; WORD $0x1429; BYTE $0x32 // vmovaps %zmm2, (%rdx,%rsi)
	LONG $0x40858b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rax
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm1, (%rax,%rsi)
	LONG $0x52048d48 // leaq (%rdx,%rdx,2), %rax
	LONG $0x487cf162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm0, (%rax,%rsi)
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0x40c38349 // addq $64, %r11
	LONG $0xc0753b4c // cmpq -64(%rbp), %r14
	LONG $0xf8c9840f; WORD $0xffff // je .LBB58_75
	// .LBB58_32:
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x487df262; WORD $0x1c18; BYTE $0x30 // vbroadcastss (%rax,%rsi), %zmm3
	QUAD $0x01305418487df262 // vbroadcastss 4(%rax,%rsi), %zmm2
	QUAD $0x02304c18487df262 // vbroadcastss 8(%rax,%rsi), %zmm1
	QUAD $0x03304418487df262 // vbroadcastss 12(%rax,%rsi), %zmm0
	WORD $0x894d; BYTE $0xdf // movq %r11, %r15
	LONG $0x906d8b4c // movq -112(%rbp), %r13
	WORD $0x19eb // jmp .LBB58_33
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_38:
	WORD $0xff49; BYTE $0xc5 // incq %r13
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	LONG $0x03fd8349 // cmpq $3, %r13
	LONG $0xff70840f; WORD $0xffff // je .LBB58_34
	// .LBB58_33:
	LONG $0x28048d4b // leaq (%r8,%r13), %rax
	WORD $0x394c; BYTE $0xc8 // cmpq %r9, %rax
	LONG $0xff638f0f; WORD $0xffff // jg .LBB58_34
	WORD $0x394c; BYTE $0xe3 // cmpq %r12, %rbx
	WORD $0xde7e // jle .LBB58_38
	LONG $0xb0458b48 // movq -80(%rbp), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0x45af0f48; BYTE $0x98 // imulq -104(%rbp), %rax
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x03e0c148 // shlq $3, %rax
	LONG $0x18470348 // addq 24(%rdi), %rax
	LONG $0x10578b4c // movq 16(%rdi), %r10
	WORD $0x014d; BYTE $0xfa // addq %r15, %r10
	LONG $0x88758b48 // movq -120(%rbp), %rsi
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB58_37:
	LONG $0x487cd162; WORD $0x2228 // vmovaps (%r10), %zmm4
	LONG $0x585df262; WORD $0x18b8 // vfmadd231ps (%rax){1to16}, %zmm4, %zmm3
	LONG $0x585df262; WORD $0x50b8; BYTE $0x01 // vfmadd231ps 4(%rax){1to16}, %zmm4, %zmm2
	LONG $0x585df262; WORD $0x48b8; BYTE $0x02 // vfmadd231ps 8(%rax){1to16}, %zmm4, %zmm1
	LONG $0x585df262; WORD $0x40b8; BYTE $0x03 // vfmadd231ps 12(%rax){1to16}, %zmm4, %zmm0
	LONG $0x18c08348 // addq $24, %rax
	WORD $0x0149; BYTE $0xd2 // addq %rdx, %r10
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xd375 // jne .LBB58_37
	WORD $0x81eb // jmp .LBB58_38
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB58_61:
	QUAD $0x02fffffef0bd8348 // cmpq $2, -272(%rbp)
	LONG $0x04a38e0f; WORD $0x0000 // jle .LBB58_62
	LONG $0xc07d8348; BYTE $0x00 // cmpq $0, -64(%rbp)
	LONG $0xf7f78e0f; WORD $0xffff // jle .LBB58_75
	LONG $0x20478b48 // movq 32(%rdi), %rax
	LONG $0x68858948; WORD $0xffff; BYTE $0xff // movq %rax, -152(%rbp)
	LONG $0xa0758b48 // movq -96(%rbp), %rsi
	QUAD $0x00000000f5048d48 // leaq (,%rsi,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	LONG $0x38476348 // movslq 56(%rdi), %rax
	LONG $0xb0458948 // movq %rax, -80(%rbp)
	LONG $0x76048d48 // leaq (%rsi,%rsi,2), %rax
	LONG $0xb8458948 // movq %rax, -72(%rbp)
	LONG $0x36048d48 // leaq (%rsi,%rsi), %rax
	LONG $0x40348d48 // leaq (%rax,%rax,2), %rsi
	LONG $0x78b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -136(%rbp)
	LONG $0x40748d48; BYTE $0x01 // leaq 1(%rax,%rax,2), %rsi
	LONG $0x80758948 // movq %rsi, -128(%rbp)
	LONG $0x40748d48; BYTE $0x02 // leaq 2(%rax,%rax,2), %rsi
	LONG $0xb8b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -328(%rbp)
	LONG $0x40448d48; BYTE $0x03 // leaq 3(%rax,%rax,2), %rax
	LONG $0xc0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -320(%rbp)
	LONG $0x28bd8b4c; WORD $0xfffe; BYTE $0xff // movq -472(%rbp), %r15
	LONG $0x20ad8b4c; WORD $0xfffe; BYTE $0xff // movq -480(%rbp), %r13
	LONG $0x009d8b4c; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %r11
	LONG $0x08958b4c; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %r10
	QUAD $0x00000000d045c748 // movq $0, -48(%rbp)
	WORD $0x34eb // jmp .LBB58_78
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_88:
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x40c28349 // addq $64, %r10
	LONG $0x40c38349 // addq $64, %r11
	LONG $0x40c58349 // addq $64, %r13
	LONG $0x40c78349 // addq $64, %r15
	LONG $0xd0758948 // movq %rsi, -48(%rbp)
	LONG $0xc0753b48 // cmpq -64(%rbp), %rsi
	LONG $0xf73b840f; WORD $0xffff // je .LBB58_75
	// .LBB58_78:
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	LONG $0x70b58b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rsi
	LONG $0x487d7262; WORD $0x0c18; BYTE $0x30 // vbroadcastss (%rax,%rsi), %zmm9
	QUAD $0x01306c18487df262 // vbroadcastss 4(%rax,%rsi), %zmm5
	QUAD $0x02305418487df262 // vbroadcastss 8(%rax,%rsi), %zmm2
	QUAD $0x03304418487df262 // vbroadcastss 12(%rax,%rsi), %zmm0
	LONG $0x48bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -184(%rbp)
	LONG $0x50ad894c; WORD $0xffff; BYTE $0xff // movq %r13, -176(%rbp)
	LONG $0x589d894c; WORD $0xffff; BYTE $0xff // movq %r11, -168(%rbp)
	LONG $0x6095894c; WORD $0xffff; BYTE $0xff // movq %r10, -160(%rbp)
	LONG $0x487cf162; WORD $0xc828 // vmovaps %zmm0, %zmm1
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xf228 // vmovaps %zmm2, %zmm6
	LONG $0x487cf162; WORD $0xfa28 // vmovaps %zmm2, %zmm7
	LONG $0x487c7162; WORD $0xc228 // vmovaps %zmm2, %zmm8
	LONG $0x487c7162; WORD $0xd528 // vmovaps %zmm5, %zmm10
	LONG $0x487c7162; WORD $0xdd28 // vmovaps %zmm5, %zmm11
	LONG $0x487c7162; WORD $0xe528 // vmovaps %zmm5, %zmm12
	LONG $0x487c5162; WORD $0xe928 // vmovaps %zmm9, %zmm13
	LONG $0x487c5162; WORD $0xf128 // vmovaps %zmm9, %zmm14
	LONG $0x487c5162; WORD $0xf928 // vmovaps %zmm9, %zmm15
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	WORD $0x1deb // jmp .LBB58_79
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB58_92:
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	WORD $0x0149; BYTE $0xca // addq %rcx, %r10
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	WORD $0x0149; BYTE $0xcd // addq %rcx, %r13
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	LONG $0x03fe8348 // cmpq $3, %rsi
	LONG $0x00e7840f; WORD $0x0000 // je .LBB58_80
	// .LBB58_79:
	LONG $0x06048d4a // leaq (%rsi,%r8), %rax
	LONG $0xb0453b48 // cmpq -80(%rbp), %rax
	LONG $0x00d98f0f; WORD $0x0000 // jg .LBB58_80
	WORD $0x394c; BYTE $0xe3 // cmpq %r12, %rbx
	WORD $0xd47e // jle .LBB58_92
	LONG $0x10778b4c // movq 16(%rdi), %r14
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	WORD $0x0148; BYTE $0xf0 // addq %rsi, %rax
	LONG $0x45af0f48; BYTE $0x98 // imulq -104(%rbp), %rax
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x03e0c148 // shlq $3, %rax
	LONG $0x18470348 // addq 24(%rdi), %rax
	LONG $0x884d8b4c // movq -120(%rbp), %r9
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB58_91:
	LONG $0x487de262; WORD $0x0018 // vbroadcastss (%rax), %zmm16
	LONG $0x487c8162; WORD $0x0c28; BYTE $0x2e // vmovaps (%r14,%r13), %zmm17
	LONG $0x407d3262; WORD $0xf9b8 // vfmadd231ps %zmm17, %zmm16, %zmm15
	LONG $0x487c8162; WORD $0x1428; BYTE $0x3e // vmovaps (%r14,%r15), %zmm18
	LONG $0x407d3262; WORD $0xf2b8 // vfmadd231ps %zmm18, %zmm16, %zmm14
	LONG $0x487c8162; WORD $0x1c28; BYTE $0x1e // vmovaps (%r14,%r11), %zmm19
	LONG $0x407d3262; WORD $0xebb8 // vfmadd231ps %zmm19, %zmm16, %zmm13
	LONG $0x487c8162; WORD $0x2428; BYTE $0x16 // vmovaps (%r14,%r10), %zmm20
	LONG $0x487de262; WORD $0x6818; BYTE $0x01 // vbroadcastss 4(%rax), %zmm21
	LONG $0x405d3262; WORD $0xc8b8 // vfmadd231ps %zmm16, %zmm20, %zmm9
	LONG $0x40553262; WORD $0xe1b8 // vfmadd231ps %zmm17, %zmm21, %zmm12
	LONG $0x40553262; WORD $0xdab8 // vfmadd231ps %zmm18, %zmm21, %zmm11
	LONG $0x40553262; WORD $0xd3b8 // vfmadd231ps %zmm19, %zmm21, %zmm10
	LONG $0x405db262; WORD $0xedb8 // vfmadd231ps %zmm21, %zmm20, %zmm5
	LONG $0x487de262; WORD $0x4018; BYTE $0x02 // vbroadcastss 8(%rax), %zmm16
	LONG $0x407d3262; WORD $0xc1b8 // vfmadd231ps %zmm17, %zmm16, %zmm8
	LONG $0x407db262; WORD $0xfab8 // vfmadd231ps %zmm18, %zmm16, %zmm7
	LONG $0x407db262; WORD $0xf3b8 // vfmadd231ps %zmm19, %zmm16, %zmm6
	LONG $0x487de262; WORD $0x6818; BYTE $0x03 // vbroadcastss 12(%rax), %zmm21
	LONG $0x405db262; WORD $0xd0b8 // vfmadd231ps %zmm16, %zmm20, %zmm2
	LONG $0x4055b262; WORD $0xe1b8 // vfmadd231ps %zmm17, %zmm21, %zmm4
	LONG $0x4055b262; WORD $0xdab8 // vfmadd231ps %zmm18, %zmm21, %zmm3
	LONG $0x4055b262; WORD $0xcbb8 // vfmadd231ps %zmm19, %zmm21, %zmm1
	LONG $0x4055b262; WORD $0xc4b8 // vfmadd231ps %zmm20, %zmm21, %zmm0
	LONG $0x18c08348 // addq $24, %rax
	WORD $0x0149; BYTE $0xd6 // addq %rdx, %r14
	WORD $0xff49; BYTE $0xc9 // decq %r9
	LONG $0xff59850f; WORD $0xffff // jne .LBB58_91
	LONG $0xffff04e9; BYTE $0xff // jmp .LBB58_92
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB58_80:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa8450348 // addq -88(%rbp), %rax
	LONG $0xb08d8b4c; WORD $0xfffe; BYTE $0xff // movq -336(%rbp), %r9
	LONG $0x788d394c; WORD $0xffff; BYTE $0xff // cmpq %r9, -136(%rbp)
	WORD $0x347d // jge .LBB58_82
	LONG $0x487c7162; WORD $0x3829 // vmovaps %zmm15, (%rax)
	LONG $0x10b58b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487c7162; WORD $0x3429; BYTE $0x30 // vmovaps %zmm14, (%rax,%rsi)
	LONG $0x18b58b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rsi
	LONG $0x487c7162; WORD $0x2c29; BYTE $0x30 // vmovaps %zmm13, (%rax,%rsi)
	LONG $0x20b58b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rsi
	LONG $0x487c7162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm9, (%rax,%rsi)
	// .LBB58_82:
	LONG $0x804d394c // cmpq %r9, -128(%rbp)
	LONG $0x48bd8b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r15
	LONG $0x50ad8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r13
	LONG $0x589d8b4c; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %r11
	LONG $0x60958b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r10
	WORD $0x1e7c // jl .LBB58_83
	LONG $0xb88d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -328(%rbp)
	WORD $0x4f7c // jl .LBB58_85
	// .LBB58_86:
	LONG $0xc08d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -320(%rbp)
	LONG $0xfdb88d0f; WORD $0xffff // jge .LBB58_88
	LONG $0x000082e9; BYTE $0x00 // jmp .LBB58_87
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_83:
	LONG $0x487c7162; WORD $0x2429; BYTE $0x10 // vmovaps %zmm12, (%rax,%rdx)
	LONG $0x28b58b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rsi
	LONG $0x487c7162; WORD $0x1c29; BYTE $0x30 // vmovaps %zmm11, (%rax,%rsi)
	LONG $0x30b58b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rsi
	LONG $0x487c7162; WORD $0x1429; BYTE $0x30 // vmovaps %zmm10, (%rax,%rsi)
	LONG $0x38b58b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rsi
	LONG $0x487cf162; WORD $0x2c29; BYTE $0x30 // vmovaps %zmm5, (%rax,%rsi)
	LONG $0xb88d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -328(%rbp)
	WORD $0xb17d // jge .LBB58_86
	// .LBB58_85:
	LONG $0x40b58b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rsi
	LONG $0x487c7162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm8, (%rax,%rsi)
	LONG $0xc8b58b48; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %rsi
	LONG $0x487cf162; WORD $0x3c29; BYTE $0x30 // vmovaps %zmm7, (%rax,%rsi)
	LONG $0xd0b58b48; WORD $0xfffe; BYTE $0xff // movq -304(%rbp), %rsi
	LONG $0x487cf162; WORD $0x3429; BYTE $0x30 // vmovaps %zmm6, (%rax,%rsi)
	LONG $0xd8b58b48; WORD $0xfffe; BYTE $0xff // movq -296(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1429; BYTE $0x30 // vmovaps %zmm2, (%rax,%rsi)
	LONG $0xc08d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -320(%rbp)
	LONG $0xfd318d0f; WORD $0xffff // jge .LBB58_88
	// .LBB58_87:
	LONG $0x52348d48 // leaq (%rdx,%rdx,2), %rsi
	LONG $0x487cf162; WORD $0x2429; BYTE $0x30 // vmovaps %zmm4, (%rax,%rsi)
	LONG $0xe0b58b48; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x30 // vmovaps %zmm3, (%rax,%rsi)
	LONG $0xe8b58b48; WORD $0xfffe; BYTE $0xff // movq -280(%rbp), %rsi
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm1, (%rax,%rsi)
	LONG $0x90b58b48; WORD $0xfffe; BYTE $0xff // movq -368(%rbp), %rsi
	LONG $0x487cf162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm0, (%rax,%rsi)
	LONG $0xfffcf7e9; BYTE $0xff // jmp .LBB58_88
	// .LBB58_21:
	LONG $0xc07d8348; BYTE $0x00 // cmpq $0, -64(%rbp)
	LONG $0xf44c8e0f; WORD $0xffff // jle .LBB58_75
	LONG $0x20478b48 // movq 32(%rdi), %rax
	LONG $0xb8458948 // movq %rax, -72(%rbp)
	LONG $0xa0758b48 // movq -96(%rbp), %rsi
	QUAD $0x00000000f5048d48 // leaq (,%rsi,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0xd0458948 // movq %rax, -48(%rbp)
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x76048d48 // leaq (%rsi,%rsi,2), %rax
	LONG $0xb0458948 // movq %rax, -80(%rbp)
	LONG $0x309d8b4c; WORD $0xfffe; BYTE $0xff // movq -464(%rbp), %r11
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x36eb // jmp .LBB58_23
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB58_29:
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa8558b4c // movq -88(%rbp), %r10
	LONG $0x02348d49 // leaq (%r10,%rax), %rsi
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm1, (%r10,%rax)
	LONG $0x487cf162; WORD $0x0429; BYTE $0x32 // vmovaps %zmm0, (%rdx,%rsi)
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0x40c38349 // addq $64, %r11
	LONG $0xc0753b4c // cmpq -64(%rbp), %r14
	LONG $0xf3e2840f; WORD $0xffff // je .LBB58_75
	// .LBB58_23:
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x487df262; WORD $0x0c18; BYTE $0x30 // vbroadcastss (%rax,%rsi), %zmm1
	QUAD $0x01304418487df262 // vbroadcastss 4(%rax,%rsi), %zmm0
	WORD $0x894d; BYTE $0xdf // movq %r11, %r15
	LONG $0x906d8b4c // movq -112(%rbp), %r13
	WORD $0x0eeb // jmp .LBB58_24
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB58_28:
	WORD $0xff49; BYTE $0xc5 // incq %r13
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	LONG $0x03fd8349 // cmpq $3, %r13
	WORD $0xa474 // je .LBB58_29
	// .LBB58_24:
	LONG $0x28048d4b // leaq (%r8,%r13), %rax
	WORD $0x394c; BYTE $0xc8 // cmpq %r9, %rax
	WORD $0x9b7f // jg .LBB58_29
	WORD $0x394c; BYTE $0xe3 // cmpq %r12, %rbx
	WORD $0xe67e // jle .LBB58_28
	LONG $0xb0458b48 // movq -80(%rbp), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0x45af0f48; BYTE $0x98 // imulq -104(%rbp), %rax
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x03e0c148 // shlq $3, %rax
	LONG $0x18470348 // addq 24(%rdi), %rax
	LONG $0x10778b48 // movq 16(%rdi), %rsi
	WORD $0x014c; BYTE $0xfe // addq %r15, %rsi
	LONG $0x88558b4c // movq -120(%rbp), %r10
	// .LBB58_27:
	LONG $0x487cf162; WORD $0x1628 // vmovaps (%rsi), %zmm2
	LONG $0x586df262; WORD $0x08b8 // vfmadd231ps (%rax){1to16}, %zmm2, %zmm1
	LONG $0x586df262; WORD $0x40b8; BYTE $0x01 // vfmadd231ps 4(%rax){1to16}, %zmm2, %zmm0
	LONG $0x18c08348 // addq $24, %rax
	WORD $0x0148; BYTE $0xd6 // addq %rdx, %rsi
	WORD $0xff49; BYTE $0xca // decq %r10
	WORD $0xe175 // jne .LBB58_27
	WORD $0x9feb // jmp .LBB58_28
	// .LBB58_62:
	LONG $0xc07d8348; BYTE $0x00 // cmpq $0, -64(%rbp)
	LONG $0xf3548e0f; WORD $0xffff // jle .LBB58_75
	LONG $0x20478b48 // movq 32(%rdi), %rax
	LONG $0x68858948; WORD $0xffff; BYTE $0xff // movq %rax, -152(%rbp)
	LONG $0xa0758b48 // movq -96(%rbp), %rsi
	QUAD $0x00000000f5048d48 // leaq (,%rsi,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	LONG $0x38476348 // movslq 56(%rdi), %rax
	LONG $0xb0458948 // movq %rax, -80(%rbp)
	LONG $0x76048d48 // leaq (%rsi,%rsi,2), %rax
	LONG $0xb8458948 // movq %rax, -72(%rbp)
	LONG $0x36048d48 // leaq (%rsi,%rsi), %rax
	LONG $0x40348d48 // leaq (%rax,%rax,2), %rsi
	LONG $0x78b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -136(%rbp)
	LONG $0x40448d48; BYTE $0x01 // leaq 1(%rax,%rax,2), %rax
	LONG $0x80458948 // movq %rax, -128(%rbp)
	LONG $0x18b58b4c; WORD $0xfffe; BYTE $0xff // movq -488(%rbp), %r14
	LONG $0x109d8b4c; WORD $0xfffe; BYTE $0xff // movq -496(%rbp), %r11
	LONG $0x00bd8b4c; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %r15
	LONG $0x088d8b4c; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %r9
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	WORD $0x26eb // jmp .LBB58_64
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_74:
	WORD $0xff49; BYTE $0xc2 // incq %r10
	LONG $0x40c18349 // addq $64, %r9
	LONG $0x40c78349 // addq $64, %r15
	LONG $0x40c38349 // addq $64, %r11
	LONG $0x40c68349 // addq $64, %r14
	LONG $0xc0553b4c // cmpq -64(%rbp), %r10
	LONG $0xf2c3840f; WORD $0xffff // je .LBB58_75
	// .LBB58_64:
	LONG $0x6095894c; WORD $0xffff; BYTE $0xff // movq %r10, -160(%rbp)
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	LONG $0x70b58b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rsi
	LONG $0x487df262; WORD $0x1418; BYTE $0x30 // vbroadcastss (%rax,%rsi), %zmm2
	QUAD $0x01304418487df262 // vbroadcastss 4(%rax,%rsi), %zmm0
	LONG $0xd075894c // movq %r14, -48(%rbp)
	LONG $0x489d894c; WORD $0xffff; BYTE $0xff // movq %r11, -184(%rbp)
	LONG $0x50bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -176(%rbp)
	LONG $0x588d894c; WORD $0xffff; BYTE $0xff // movq %r9, -168(%rbp)
	WORD $0x894c; BYTE $0xc8 // movq %r9, %rax
	LONG $0x487cf162; WORD $0xc828 // vmovaps %zmm0, %zmm1
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xea28 // vmovaps %zmm2, %zmm5
	LONG $0x487cf162; WORD $0xf228 // vmovaps %zmm2, %zmm6
	LONG $0x487cf162; WORD $0xfa28 // vmovaps %zmm2, %zmm7
	LONG $0x906d8b4c // movq -112(%rbp), %r13
	WORD $0x22eb // jmp .LBB58_65
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_69:
	WORD $0xff49; BYTE $0xc5 // incq %r13
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	WORD $0x0149; BYTE $0xce // addq %rcx, %r14
	LONG $0x03fd8349 // cmpq $3, %r13
	LONG $0x00a7840f; WORD $0x0000 // je .LBB58_70
	// .LBB58_65:
	LONG $0x28348d4b // leaq (%r8,%r13), %rsi
	LONG $0xb0753b48 // cmpq -80(%rbp), %rsi
	LONG $0x00998f0f; WORD $0x0000 // jg .LBB58_70
	WORD $0x394c; BYTE $0xe3 // cmpq %r12, %rbx
	WORD $0xd47e // jle .LBB58_69
	LONG $0x10578b4c // movq 16(%rdi), %r10
	LONG $0xb8758b48 // movq -72(%rbp), %rsi
	WORD $0x014c; BYTE $0xee // addq %r13, %rsi
	LONG $0x75af0f48; BYTE $0x98 // imulq -104(%rbp), %rsi
	WORD $0x014c; BYTE $0xe6 // addq %r12, %rsi
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	LONG $0x03e6c148 // shlq $3, %rsi
	LONG $0x18770348 // addq 24(%rdi), %rsi
	LONG $0x884d8b4c // movq -120(%rbp), %r9
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB58_68:
	LONG $0x487d7262; WORD $0x0618 // vbroadcastss (%rsi), %zmm8
	LONG $0x487c1162; WORD $0x0c28; BYTE $0x1a // vmovaps (%r10,%r11), %zmm9
	LONG $0x483dd262; WORD $0xf9b8 // vfmadd231ps %zmm9, %zmm8, %zmm7
	LONG $0x487c1162; WORD $0x1428; BYTE $0x32 // vmovaps (%r10,%r14), %zmm10
	LONG $0x483dd262; WORD $0xf2b8 // vfmadd231ps %zmm10, %zmm8, %zmm6
	LONG $0x487c1162; WORD $0x1c28; BYTE $0x3a // vmovaps (%r10,%r15), %zmm11
	LONG $0x483dd262; WORD $0xebb8 // vfmadd231ps %zmm11, %zmm8, %zmm5
	LONG $0x487c5162; WORD $0x2428; BYTE $0x02 // vmovaps (%r10,%rax), %zmm12
	LONG $0x487d7262; WORD $0x6e18; BYTE $0x01 // vbroadcastss 4(%rsi), %zmm13
	LONG $0x481dd262; WORD $0xd0b8 // vfmadd231ps %zmm8, %zmm12, %zmm2
	LONG $0x4815d262; WORD $0xe1b8 // vfmadd231ps %zmm9, %zmm13, %zmm4
	LONG $0x4815d262; WORD $0xdab8 // vfmadd231ps %zmm10, %zmm13, %zmm3
	LONG $0x4815d262; WORD $0xcbb8 // vfmadd231ps %zmm11, %zmm13, %zmm1
	LONG $0x4815d262; WORD $0xc4b8 // vfmadd231ps %zmm12, %zmm13, %zmm0
	LONG $0x18c68348 // addq $24, %rsi
	WORD $0x0149; BYTE $0xd2 // addq %rdx, %r10
	WORD $0xff49; BYTE $0xc9 // decq %r9
	WORD $0x9b75 // jne .LBB58_68
	LONG $0xffff46e9; BYTE $0xff // jmp .LBB58_69
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB58_70:
	LONG $0x60958b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r10
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa8450348 // addq -88(%rbp), %rax
	LONG $0xb08d8b4c; WORD $0xfffe; BYTE $0xff // movq -336(%rbp), %r9
	LONG $0x788d394c; WORD $0xffff; BYTE $0xff // cmpq %r9, -136(%rbp)
	WORD $0x347d // jge .LBB58_72
	LONG $0x487cf162; WORD $0x3829 // vmovaps %zmm7, (%rax)
	LONG $0x10b58b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cf162; WORD $0x3429; BYTE $0x30 // vmovaps %zmm6, (%rax,%rsi)
	LONG $0x18b58b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rsi
	LONG $0x487cf162; WORD $0x2c29; BYTE $0x30 // vmovaps %zmm5, (%rax,%rsi)
	LONG $0x20b58b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1429; BYTE $0x30 // vmovaps %zmm2, (%rax,%rsi)
	// .LBB58_72:
	LONG $0x804d394c // cmpq %r9, -128(%rbp)
	LONG $0xd0758b4c // movq -48(%rbp), %r14
	LONG $0x489d8b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r11
	LONG $0x50bd8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r15
	LONG $0x588d8b4c; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %r9
	LONG $0xfe378d0f; WORD $0xffff // jge .LBB58_74
	LONG $0x487cf162; WORD $0x2429; BYTE $0x10 // vmovaps %zmm4, (%rax,%rdx)
	LONG $0x28b58b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x30 // vmovaps %zmm3, (%rax,%rsi)
	LONG $0x30b58b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rsi
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm1, (%rax,%rsi)
	LONG $0x38b58b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rsi
	LONG $0x487cf162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm0, (%rax,%rsi)
	LONG $0xfffe01e9; BYTE $0xff // jmp .LBB58_74
	// .LBB58_7:
	LONG $0x30c48148; WORD $0x0002; BYTE $0x00 // addq $560, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16

	// convolve_across:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0xd8ec8148; WORD $0x0000; BYTE $0x00 // subq $216, %rsp
	LONG $0x304f8b48 // movq 48(%rdi), %rcx
	WORD $0x8949; BYTE $0xcd // movq %rcx, %r13
	LONG $0x04e1c148 // shlq $4, %rcx
	LONG $0x50578b48 // movq 80(%rdi), %rdx
	LONG $0xf1af0f48 // imulq %rcx, %rsi
	WORD $0x2948; BYTE $0xf2 // subq %rsi, %rdx
	WORD $0x478b; BYTE $0x48 // movl 72(%rdi), %eax
	WORD $0x6348; BYTE $0xf0 // movslq %eax, %rsi
	WORD $0xf883; BYTE $0x08 // cmpl $8, %eax
	WORD $0x1a7f // jg .LBB59_2
	LONG $0x56ce694c; WORD $0x5555; BYTE $0x55 // imulq $1431655766, %rsi, %r9
	WORD $0x894d; BYTE $0xc8 // movq %r9, %r8
	LONG $0x20e8c149 // shrq $32, %r8
	LONG $0x3fe9c149 // shrq $63, %r9
	WORD $0x0145; BYTE $0xc8 // addl %r9d, %r8d
	WORD $0xff41; BYTE $0xc8 // decl %r8d
	WORD $0x04eb // jmp .LBB59_3
	// .LBB59_2:
	LONG $0xf6408d44 // leal -10(%rax), %r8d
	// .LBB59_3:
	WORD $0x3948; BYTE $0xca // cmpq %rcx, %rdx
	LONG $0xca4c0f48 // cmovlq %rdx, %rcx
	WORD $0x634d; BYTE $0xd8 // movslq %r8d, %r11
	LONG $0x4047634c // movslq 64(%rdi), %r8
	WORD $0x894c; BYTE $0xdb // movq %r11, %rbx
	WORD $0xf748; BYTE $0xdb // negq %rbx
	WORD $0x894c; BYTE $0xc2 // movq %r8, %rdx
	WORD $0x014c; BYTE $0xda // addq %r11, %rdx
	LONG $0xd8490f49 // cmovnsq %r8, %rbx
	LONG $0x3c4f634c // movslq 60(%rdi), %r9
	LONG $0x708d894c; WORD $0xffff; BYTE $0xff // movq %r9, -144(%rbp)
	LONG $0x444f634c // movslq 68(%rdi), %r9
	WORD $0x014d; BYTE $0xc1 // addq %r8, %r9
	LONG $0x19048d4f // leaq (%r9,%r11), %r8
	LONG $0x3857634c // movslq 56(%rdi), %r10
	WORD $0x894d; BYTE $0xd6 // movq %r10, %r14
	WORD $0x294d; BYTE $0xde // subq %r11, %r14
	WORD $0x394d; BYTE $0xd0 // cmpq %r10, %r8
	LONG $0xf14e0f4d // cmovleq %r9, %r14
	LONG $0x9875894c // movq %r14, -104(%rbp)
	LONG $0x08778b4c // movq 8(%rdi), %r14
	WORD $0xf883; BYTE $0x09 // cmpl $9, %eax
	LONG $0xa87d8948 // movq %rdi, -88(%rbp)
	LONG $0x00888c0f; WORD $0x0000 // jl .LBB59_8
	LONG $0xffc6c748; WORD $0xffff; BYTE $0xff // movq $-1, %rsi
	LONG $0x587f8348; BYTE $0x01 // cmpq $1, 88(%rdi)
	LONG $0x0095850f; WORD $0x0000 // jne .LBB59_9
	LONG $0xa87d8b48 // movq -88(%rbp), %rdi
	LONG $0x28478b4c // movq 40(%rdi), %r8
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x0f7f8e0f; WORD $0x0000 // jle .LBB59_137
	LONG $0x487cd162; WORD $0x1628 // vmovaps (%r14), %zmm2
	LONG $0x60478b48 // movq 96(%rdi), %rax
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cd162; WORD $0x1c28; BYTE $0x36 // vmovaps (%r14,%rsi), %zmm3
	LONG $0x07e0c148 // shlq $7, %rax
	LONG $0x487cd162; WORD $0x0c28; BYTE $0x06 // vmovaps (%r14,%rax), %zmm1
	LONG $0x01f88349 // cmpq $1, %r8
	LONG $0x14df850f; WORD $0x0000 // jne .LBB59_177
	LONG $0x00b045c7; WORD $0x0000; BYTE $0x00 // movl $0, -80(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x00b845c7; WORD $0x0000; BYTE $0x00 // movl $0, -72(%rbp)
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	LONG $0x000f59e9; BYTE $0x00 // jmp .LBB59_138
	// .LBB59_8:
	LONG $0x56f66948; WORD $0x5555; BYTE $0x55 // imulq $1431655766, %rsi, %rsi
	WORD $0x8949; BYTE $0xf0 // movq %rsi, %r8
	LONG $0x3fe8c149 // shrq $63, %r8
	LONG $0x20eec148 // shrq $32, %rsi
	WORD $0x0144; BYTE $0xc6 // addl %r8d, %esi
	WORD $0x348d; BYTE $0x76 // leal (%rsi,%rsi,2), %esi
	WORD $0xd6f7 // notl %esi
	WORD $0xc601 // addl %eax, %esi
	WORD $0x6348; BYTE $0xf6 // movslq %esi, %rsi
	// .LBB59_9:
	WORD $0xf883; BYTE $0x09 // cmpl $9, %eax
	LONG $0x000001b8; BYTE $0x00 // movl $1, %eax
	LONG $0xc64c0f48 // cmovlq %rsi, %rax
	LONG $0x08858948; WORD $0xffff; BYTE $0xff // movq %rax, -248(%rbp)
	WORD $0x3948; BYTE $0xc6 // cmpq %rax, %rsi
	LONG $0x13e28f0f; WORD $0x0000 // jg .LBB59_172
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0x58408b4c // movq 88(%rax), %r8
	LONG $0x60508b4c // movq 96(%rax), %r10
	LONG $0xd0af0f4d // imulq %r8, %r10
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0x07e0c148 // shlq $7, %rax
	LONG $0x80458948 // movq %rax, -128(%rbp)
	WORD $0x894d; BYTE $0xc4 // movq %r8, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0x08e0c148 // shlq $8, %rax
	LONG $0x88458948 // movq %rax, -120(%rbp)
	WORD $0x894d; BYTE $0xe9 // movq %r13, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0x3ff8c148 // sarq $63, %rax
	LONG $0xf2f8e2c4; BYTE $0xd2 // andnq %rdx, %rax, %rdx
	LONG $0x70858b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rax
	LONG $0xd0af0f48 // imulq %rax, %rdx
	WORD $0x0148; BYTE $0xf2 // addq %rsi, %rdx
	WORD $0x894d; BYTE $0xeb // movq %r13, %r11
	LONG $0xd8af0f4c // imulq %rax, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x409d894c; WORD $0xffff; BYTE $0xff // movq %r11, -192(%rbp)
	LONG $0xa045894c // movq %r8, -96(%rbp)
	LONG $0xe8af0f4d // imulq %r8, %r13
	WORD $0x894c; BYTE $0xef // movq %r13, %rdi
	LONG $0x0ae7c148 // shlq $10, %rdi
	LONG $0x78bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -136(%rbp)
	WORD $0x8949; BYTE $0xd8 // movq %rbx, %r8
	LONG $0xc0af0f4c // imulq %rax, %r8
	LONG $0x1885894c; WORD $0xffff; BYTE $0xff // movq %r8, -232(%rbp)
	LONG $0xe8af0f4c // imulq %rax, %r13
	LONG $0x0ae5c149 // shlq $10, %r13
	LONG $0x38ad894c; WORD $0xffff; BYTE $0xff // movq %r13, -200(%rbp)
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x1095894c; WORD $0xffff; BYTE $0xff // movq %r10, -240(%rbp)
	LONG $0x589d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -168(%rbp)
	WORD $0x2beb // jmp .LBB59_12
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_11:
	LONG $0x10b5034c; WORD $0xffff; BYTE $0xff // addq -240(%rbp), %r14
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0x00858b48; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %rax
	LONG $0x08853b48; WORD $0xffff; BYTE $0xff // cmpq -248(%rbp), %rax
	LONG $0x01708d48 // leaq 1(%rax), %rsi
	LONG $0x1310840f; WORD $0x0000 // je .LBB59_172
	// .LBB59_12:
	WORD $0x8949; BYTE $0xf3 // movq %rsi, %r11
	LONG $0x3febc149 // shrq $63, %r11
	LONG $0x1a048d4e // leaq (%rdx,%r11), %r8
	LONG $0x18858b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rax
	LONG $0x18148d4e // leaq (%rax,%r11), %r10
	QUAD $0xffffff7895af0f4c // imulq -136(%rbp), %r10
	WORD $0xc031 // xorl %eax, %eax
	LONG $0x00b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -256(%rbp)
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0x9f0f; BYTE $0xc0 // setg %al
	LONG $0x70bd8b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rdi
	WORD $0x2948; BYTE $0xc7 // subq %rax, %rdi
	LONG $0xa07d8348; BYTE $0x04 // cmpq $4, -96(%rbp)
	LONG $0x50958948; WORD $0xffff; BYTE $0xff // movq %rdx, -176(%rbp)
	LONG $0x309d894c; WORD $0xffff; BYTE $0xff // movq %r11, -208(%rbp)
	LONG $0x48b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -184(%rbp)
	LONG $0x6885894c; WORD $0xffff; BYTE $0xff // movq %r8, -152(%rbp)
	LONG $0xb055894c // movq %r10, -80(%rbp)
	LONG $0x038c8d0f; WORD $0x0000 // jge .LBB59_55
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	// .LBB59_14:
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0x02c88348 // orq $2, %rax
	LONG $0xa0453b48 // cmpq -96(%rbp), %rax
	LONG $0x09588e0f; WORD $0x0000 // jle .LBB59_96
	// .LBB59_15:
	LONG $0xa0453b4c // cmpq -96(%rbp), %r8
	LONG $0xff5e8d0f; WORD $0xffff // jge .LBB59_11
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x68858948; WORD $0xffff; BYTE $0xff // movq %rax, -152(%rbp)
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0x28708b48 // movq 40(%rax), %rsi
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xb0450148 // addq %rax, -80(%rbp)
	LONG $0x60b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -160(%rbp)
	WORD $0x12eb // jmp .LBB59_18
	// .LBB59_17:
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0xb0458348; BYTE $0x40 // addq $64, -80(%rbp)
	LONG $0xa0453b4c // cmpq -96(%rbp), %r8
	LONG $0xff1e840f; WORD $0xffff // je .LBB59_11
	// .LBB59_18:
	WORD $0x894c; BYTE $0xc2 // movq %r8, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	WORD $0x014c; BYTE $0xf2 // addq %r14, %rdx
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x9045894c // movq %r8, -112(%rbp)
	LONG $0xb8558948 // movq %rdx, -72(%rbp)
	LONG $0x007f8e0f; WORD $0x0000 // jle .LBB59_25
	LONG $0x487cf162; WORD $0x0a28 // vmovaps (%rdx), %zmm1
	LONG $0x02fe8348 // cmpq $2, %rsi
	LONG $0x68ad8b4c; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %r13
	LONG $0xb0758b4c // movq -80(%rbp), %r14
	LONG $0x00b4820f; WORD $0x0000 // jb .LBB59_26
	LONG $0x487cb162; WORD $0x2428; BYTE $0x22 // vmovaps (%rdx,%r12), %zmm4
	LONG $0x00ca860f; WORD $0x0000 // jbe .LBB59_27
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0x487cf162; WORD $0x1428; BYTE $0x02 // vmovaps (%rdx,%rax), %zmm2
	LONG $0x04fe8348 // cmpq $4, %rsi
	LONG $0x026b820f; WORD $0x0000 // jb .LBB59_51
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x487cf162; WORD $0x2c28; BYTE $0x02 // vmovaps (%rdx,%rax), %zmm5
	LONG $0x027b860f; WORD $0x0000 // jbe .LBB59_52
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x487cf162; WORD $0x1c28; BYTE $0x02 // vmovaps (%rdx,%rax), %zmm3
	LONG $0x06fe8348 // cmpq $6, %rsi
	LONG $0x0285820f; WORD $0x0000 // jb .LBB59_53
	LONG $0xa4048d4b // leaq (%r12,%r12,4), %rax
	LONG $0x487cf162; WORD $0x0428; BYTE $0x02 // vmovaps (%rdx,%rax), %zmm0
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0x000277e9; BYTE $0x00 // jmp .LBB59_54
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_25:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0x00d445c7; WORD $0x0000; BYTE $0x00 // movl $0, -44(%rbp)
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x00c845c7; WORD $0x0000; BYTE $0x00 // movl $0, -56(%rbp)
	LONG $0x68ad8b4c; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %r13
	LONG $0xb0758b4c // movq -80(%rbp), %r14
	WORD $0x5ceb // jmp .LBB59_31
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB59_26:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0x00d445c7; WORD $0x0000; BYTE $0x00 // movl $0, -44(%rbp)
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	WORD $0x1beb // jmp .LBB59_28
	// .LBB59_27:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	// .LBB59_28:
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	// .LBB59_29:
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	// .LBB59_30:
	LONG $0x00c845c7; WORD $0x0000; BYTE $0x00 // movl $0, -56(%rbp)
	// .LBB59_31:
	WORD $0x8948; BYTE $0xd8 // movq %rbx, %rax
	LONG $0x985d3b48 // cmpq -104(%rbp), %rbx
	LONG $0xa8558b48 // movq -88(%rbp), %rdx
	LONG $0x00a58c0f; WORD $0x0000 // jl .LBB59_41
	// .LBB59_32:
	LONG $0x60b58b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0xb8558b4c // movq -72(%rbp), %r10
	WORD $0x067e // jle .LBB59_34
	LONG $0x487cd162; WORD $0x0a29 // vmovaps %zmm1, (%r10)
	// .LBB59_34:
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0x48b58b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r14
	LONG $0x589d8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rbx
	LONG $0x50958b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rdx
	WORD $0x0774 // je .LBB59_36
	LONG $0x487c9162; WORD $0x2429; BYTE $0x22 // vmovaps %zmm4, (%r10,%r12)
	// .LBB59_36:
	LONG $0x00c47d80 // cmpb $0, -60(%rbp)
	LONG $0x90458b4c // movq -112(%rbp), %r8
	LONG $0x00f9840f; WORD $0x0000 // je .LBB59_37
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0x487cd162; WORD $0x1429; BYTE $0x02 // vmovaps %zmm2, (%r10,%rax)
	LONG $0x00d07d80 // cmpb $0, -48(%rbp)
	LONG $0x00ee850f; WORD $0x0000 // jne .LBB59_48
	// .LBB59_38:
	LONG $0x00c87d80 // cmpb $0, -56(%rbp)
	LONG $0x00f9840f; WORD $0x0000 // je .LBB59_39
	// .LBB59_49:
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x02 // vmovaps %zmm3, (%r10,%rax)
	LONG $0x00cc7d80 // cmpb $0, -52(%rbp)
	LONG $0xfe25840f; WORD $0xffff // je .LBB59_17
	LONG $0x0000e9e9; BYTE $0x00 // jmp .LBB59_50
	// .LBB59_40:
	WORD $0xff48; BYTE $0xc0 // incq %rax
	LONG $0x40ad034c; WORD $0xffff; BYTE $0xff // addq -192(%rbp), %r13
	LONG $0x38b5034c; WORD $0xffff; BYTE $0xff // addq -200(%rbp), %r14
	LONG $0x98453b48 // cmpq -104(%rbp), %rax
	LONG $0xa8558b48 // movq -88(%rbp), %rdx
	LONG $0x309d8b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r11
	LONG $0xff5b8d0f; WORD $0xffff // jge .LBB59_32
	// .LBB59_41:
	WORD $0x3949; BYTE $0xfb // cmpq %rdi, %r11
	WORD $0xd57d // jge .LBB59_40
	LONG $0x60428b4c // movq 96(%rdx), %r8
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	LONG $0xf5af0f49 // imulq %r13, %rsi
	LONG $0x10720348 // addq 16(%rdx), %rsi
	LONG $0xc1af0f4d // imulq %r9, %r8
	LONG $0x187a8b4c // movq 24(%rdx), %r15
	WORD $0x014d; BYTE $0xf7 // addq %r14, %r15
	WORD $0x894d; BYTE $0xda // movq %r11, %r10
	WORD $0x18eb // jmp .LBB59_44
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB59_43:
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	LONG $0x78bd034c; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %r15
	WORD $0x3949; BYTE $0xfa // cmpq %rdi, %r10
	WORD $0x9e7d // jge .LBB59_40
	// .LBB59_44:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xe97e // jle .LBB59_43
	WORD $0x894c; BYTE $0xfa // movq %r15, %rdx
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB59_46:
	LONG $0x9e1c8d4c // leaq (%rsi,%rbx,4), %r11
	LONG $0x487cf162; WORD $0x3228 // vmovaps (%rdx), %zmm6
	LONG $0x584df262; WORD $0x0cb8; BYTE $0x9e // vfmadd231ps (%rsi,%rbx,4){1to16}, %zmm6, %zmm1
	LONG $0x584d9262; WORD $0x24b8; BYTE $0x19 // vfmadd231ps (%r9,%r11){1to16}, %zmm6, %zmm4
	WORD $0x014d; BYTE $0xcb // addq %r9, %r11
	LONG $0x584d9262; WORD $0x14b8; BYTE $0x19 // vfmadd231ps (%r9,%r11){1to16}, %zmm6, %zmm2
	WORD $0x014d; BYTE $0xcb // addq %r9, %r11
	LONG $0x584d9262; WORD $0x2cb8; BYTE $0x19 // vfmadd231ps (%r9,%r11){1to16}, %zmm6, %zmm5
	WORD $0x014d; BYTE $0xcb // addq %r9, %r11
	LONG $0x584d9262; WORD $0x1cb8; BYTE $0x19 // vfmadd231ps (%r9,%r11){1to16}, %zmm6, %zmm3
	WORD $0x014d; BYTE $0xcb // addq %r9, %r11
	LONG $0x584d9262; WORD $0x04b8; BYTE $0x19 // vfmadd231ps (%r9,%r11){1to16}, %zmm6, %zmm0
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0x014c; BYTE $0xe2 // addq %r12, %rdx
	WORD $0x3948; BYTE $0xd9 // cmpq %rbx, %rcx
	WORD $0xb575 // jne .LBB59_46
	WORD $0x93eb // jmp .LBB59_43
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_37:
	LONG $0x00d07d80 // cmpb $0, -48(%rbp)
	LONG $0xff12840f; WORD $0xffff // je .LBB59_38
	// .LBB59_48:
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x02 // vmovaps %zmm5, (%r10,%rax)
	LONG $0x00c87d80 // cmpb $0, -56(%rbp)
	LONG $0xff07850f; WORD $0xffff // jne .LBB59_49
	// .LBB59_39:
	LONG $0x00cc7d80 // cmpb $0, -52(%rbp)
	LONG $0xfd37840f; WORD $0xffff // je .LBB59_17
	// .LBB59_50:
	LONG $0xa4048d4b // leaq (%r12,%r12,4), %rax
	LONG $0x487cd162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm0, (%r10,%rax)
	LONG $0xfffd27e9; BYTE $0xff // jmp .LBB59_17
	// .LBB59_51:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc4 // movl %eax, -60(%rbp)
	LONG $0xfffe4be9; BYTE $0xff // jmp .LBB59_29
	// .LBB59_52:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc4 // movl %eax, -60(%rbp)
	LONG $0xfffe30e9; BYTE $0xff // jmp .LBB59_30
	// .LBB59_53:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	// .LBB59_54:
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc4 // movl %eax, -60(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc8 // movl %eax, -56(%rbp)
	LONG $0xfffe17e9; BYTE $0xff // jmp .LBB59_31
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_55:
	WORD $0x894c; BYTE $0xc8 // movq %r9, %rax
	LONG $0xc0af0f49 // imulq %r8, %rax
	LONG $0x20858948; WORD $0xffff; BYTE $0xff // movq %rax, -224(%rbp)
	LONG $0xc0b28d49; WORD $0x0000; BYTE $0x00 // leaq 192(%r10), %rsi
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0x28508b4c // movq 40(%rax), %r10
	LONG $0x000004b8; BYTE $0x00 // movl $4, %eax
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0x2895894c; WORD $0xffff; BYTE $0xff // movq %r10, -216(%rbp)
	WORD $0x17eb // jmp .LBB59_57
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB59_56:
	LONG $0x04408d49 // leaq 4(%r8), %rax
	LONG $0x00c68148; WORD $0x0001; BYTE $0x00 // addq $256, %rsi
	LONG $0xa0453b48 // cmpq -96(%rbp), %rax
	LONG $0xfc328f0f; WORD $0xffff // jg .LBB59_14
	// .LBB59_57:
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x014d; BYTE $0xf0 // addq %r14, %r8
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0x90458948 // movq %rax, -112(%rbp)
	LONG $0xb845894c // movq %r8, -72(%rbp)
	LONG $0x010f8e0f; WORD $0x0000 // jle .LBB59_64
	LONG $0x487cd162; WORD $0x1028 // vmovaps (%r8), %zmm2
	LONG $0x487cd162; WORD $0x5828; BYTE $0x01 // vmovaps 64(%r8), %zmm3
	LONG $0x487cd162; WORD $0x4828; BYTE $0x02 // vmovaps 128(%r8), %zmm1
	LONG $0x487cd162; WORD $0x6028; BYTE $0x03 // vmovaps 192(%r8), %zmm4
	LONG $0x02fa8349 // cmpq $2, %r10
	LONG $0x013a820f; WORD $0x0000 // jb .LBB59_65
	LONG $0x487c1162; WORD $0x0428; BYTE $0x20 // vmovaps (%r8,%r12), %zmm8
	QUAD $0x01207428487c1162 // vmovaps 64(%r8,%r12), %zmm14
	QUAD $0x02207428487c9162 // vmovaps 128(%r8,%r12), %zmm6
	QUAD $0x03207c28487c1162 // vmovaps 192(%r8,%r12), %zmm15
	LONG $0x0484860f; WORD $0x0000 // jbe .LBB59_92
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0x487c5162; WORD $0x2428; BYTE $0x00 // vmovaps (%r8,%rax), %zmm12
	QUAD $0x01004428487cc162 // vmovaps 64(%r8,%rax), %zmm16
	QUAD $0x02004c28487c5162 // vmovaps 128(%r8,%rax), %zmm9
	QUAD $0x03004c28487cc162 // vmovaps 192(%r8,%rax), %zmm17
	LONG $0x04fa8349 // cmpq $4, %r10
	LONG $0x0489820f; WORD $0x0000 // jb .LBB59_93
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x487c5162; WORD $0x2c28; BYTE $0x00 // vmovaps (%r8,%rax), %zmm13
	QUAD $0x01005428487cc162 // vmovaps 64(%r8,%rax), %zmm18
	QUAD $0x02005428487c5162 // vmovaps 128(%r8,%rax), %zmm10
	QUAD $0x03005c28487cc162 // vmovaps 192(%r8,%rax), %zmm19
	LONG $0x048d860f; WORD $0x0000 // jbe .LBB59_94
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x487c5162; WORD $0x1c28; BYTE $0x00 // vmovaps (%r8,%rax), %zmm11
	QUAD $0x01006428487cc162 // vmovaps 64(%r8,%rax), %zmm20
	QUAD $0x02007c28487cd162 // vmovaps 128(%r8,%rax), %zmm7
	QUAD $0x03006c28487cc162 // vmovaps 192(%r8,%rax), %zmm21
	LONG $0x06fa8349 // cmpq $6, %r10
	LONG $0x0488820f; WORD $0x0000 // jb .LBB59_95
	LONG $0xa4048d4b // leaq (%r12,%r12,4), %rax
	LONG $0x487cd162; WORD $0x2c28; BYTE $0x00 // vmovaps (%r8,%rax), %zmm5
	QUAD $0x01007428487cc162 // vmovaps 64(%r8,%rax), %zmm22
	QUAD $0x02004428487cd162 // vmovaps 128(%r8,%rax), %zmm0
	QUAD $0x03007c28487cc162 // vmovaps 192(%r8,%rax), %zmm23
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc4 // movl %eax, -60(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc8 // movl %eax, -56(%rbp)
	LONG $0x0000d8e9; BYTE $0x00 // jmp .LBB59_71
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB59_64:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	WORD $0x3eeb // jmp .LBB59_66
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_65:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	// .LBB59_66:
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	// .LBB59_67:
	LONG $0x007ca162; WORD $0xc057 // vxorps %xmm16, %xmm16, %xmm16
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	LONG $0x00d445c7; WORD $0x0000; BYTE $0x00 // movl $0, -44(%rbp)
	// .LBB59_68:
	LONG $0x006ca162; WORD $0xd257 // vxorps %xmm18, %xmm18, %xmm18
	LONG $0x0064a162; WORD $0xdb57 // vxorps %xmm19, %xmm19, %xmm19
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	// .LBB59_69:
	LONG $0x005ca162; WORD $0xe457 // vxorps %xmm20, %xmm20, %xmm20
	LONG $0x0054a162; WORD $0xed57 // vxorps %xmm21, %xmm21, %xmm21
	LONG $0x00c845c7; WORD $0x0000; BYTE $0x00 // movl $0, -56(%rbp)
	// .LBB59_70:
	LONG $0x004ca162; WORD $0xf657 // vxorps %xmm22, %xmm22, %xmm22
	LONG $0x0044a162; WORD $0xff57 // vxorps %xmm23, %xmm23, %xmm23
	// .LBB59_71:
	LONG $0x60b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -160(%rbp)
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	LONG $0x20ad8b4c; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %r13
	WORD $0x8948; BYTE $0xda // movq %rbx, %rdx
	LONG $0x985d3b48 // cmpq -104(%rbp), %rbx
	LONG $0x01138c0f; WORD $0x0000 // jl .LBB59_83
	// .LBB59_72:
	LONG $0x28958b4c; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %r10
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0xb87d8b4c // movq -72(%rbp), %r15
	WORD $0x1b7e // jle .LBB59_74
	LONG $0x487cd162; WORD $0x1729 // vmovaps %zmm2, (%r15)
	LONG $0x487cd162; WORD $0x5f29; BYTE $0x01 // vmovaps %zmm3, 64(%r15)
	LONG $0x487cd162; WORD $0x4f29; BYTE $0x02 // vmovaps %zmm1, 128(%r15)
	LONG $0x487cd162; WORD $0x6729; BYTE $0x03 // vmovaps %zmm4, 192(%r15)
	// .LBB59_74:
	LONG $0x00cc7d80 // cmpb $0, -52(%rbp)
	LONG $0x589d8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rbx
	LONG $0x50958b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rdx
	LONG $0x60b58b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rsi
	WORD $0x1f74 // je .LBB59_76
	LONG $0x487c1162; WORD $0x0429; BYTE $0x27 // vmovaps %zmm8, (%r15,%r12)
	QUAD $0x01277429487c1162 // vmovaps %zmm14, 64(%r15,%r12)
	QUAD $0x02277429487c9162 // vmovaps %zmm6, 128(%r15,%r12)
	QUAD $0x03277c29487c1162 // vmovaps %zmm15, 192(%r15,%r12)
	// .LBB59_76:
	LONG $0x00d07d80 // cmpb $0, -48(%rbp)
	LONG $0x90458b4c // movq -112(%rbp), %r8
	WORD $0x2374 // je .LBB59_78
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0x487c5162; WORD $0x2429; BYTE $0x07 // vmovaps %zmm12, (%r15,%rax)
	QUAD $0x01074429487cc162 // vmovaps %zmm16, 64(%r15,%rax)
	QUAD $0x02074c29487c5162 // vmovaps %zmm9, 128(%r15,%rax)
	QUAD $0x03074c29487cc162 // vmovaps %zmm17, 192(%r15,%rax)
	// .LBB59_78:
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0x48b58b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r14
	LONG $0x01c8840f; WORD $0x0000 // je .LBB59_79
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x487c5162; WORD $0x2c29; BYTE $0x07 // vmovaps %zmm13, (%r15,%rax)
	QUAD $0x01075429487cc162 // vmovaps %zmm18, 64(%r15,%rax)
	QUAD $0x02075429487c5162 // vmovaps %zmm10, 128(%r15,%rax)
	QUAD $0x03075c29487cc162 // vmovaps %zmm19, 192(%r15,%rax)
	LONG $0x00c47d80 // cmpb $0, -60(%rbp)
	LONG $0x01a5850f; WORD $0x0000 // jne .LBB59_90
	// .LBB59_80:
	LONG $0x00c87d80 // cmpb $0, -56(%rbp)
	LONG $0xfcf1840f; WORD $0xffff // je .LBB59_56
	LONG $0x0001c3e9; BYTE $0x00 // jmp .LBB59_91
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB59_81:
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	// .LBB59_82:
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0x40ad034c; WORD $0xffff; BYTE $0xff // addq -192(%rbp), %r13
	WORD $0x894d; BYTE $0xf7 // movq %r14, %r15
	LONG $0x38bd034c; WORD $0xffff; BYTE $0xff // addq -200(%rbp), %r15
	LONG $0x98553b48 // cmpq -104(%rbp), %rdx
	LONG $0x309d8b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r11
	LONG $0xfeed8d0f; WORD $0xffff // jge .LBB59_72
	// .LBB59_83:
	WORD $0x3949; BYTE $0xfb // cmpq %rdi, %r11
	WORD $0xd37d // jge .LBB59_81
	LONG $0xa8758b48 // movq -88(%rbp), %rsi
	LONG $0x60468b48 // movq 96(%rsi), %rax
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	LONG $0xc5af0f4d // imulq %r13, %r8
	LONG $0x1046034c // addq 16(%rsi), %r8
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x18568b4c // movq 24(%rsi), %r10
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	WORD $0x014d; BYTE $0xfa // addq %r15, %r10
	WORD $0x894c; BYTE $0xde // movq %r11, %rsi
	WORD $0x1feb // jmp .LBB59_86
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_85:
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0x7895034c; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %r10
	WORD $0x3948; BYTE $0xfe // cmpq %rdi, %rsi
	WORD $0x917d // jge .LBB59_82
	// .LBB59_86:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xe97e // jle .LBB59_85
	WORD $0x894d; BYTE $0xd3 // movq %r10, %r11
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB59_88:
	LONG $0x983c8d4d // leaq (%r8,%rbx,4), %r15
	LONG $0x487d4262; WORD $0x0418; BYTE $0x98 // vbroadcastss (%r8,%rbx,4), %zmm24
	LONG $0x487c4162; WORD $0x4b28; BYTE $0xfd // vmovaps -192(%r11), %zmm25
	LONG $0x487c4162; WORD $0x5328; BYTE $0xfe // vmovaps -128(%r11), %zmm26
	LONG $0x487c4162; WORD $0x5b28; BYTE $0xff // vmovaps -64(%r11), %zmm27
	LONG $0x487c4162; WORD $0x2328 // vmovaps (%r11), %zmm28
	LONG $0x403d9262; WORD $0xd1b8 // vfmadd231ps %zmm25, %zmm24, %zmm2
	LONG $0x403d9262; WORD $0xdab8 // vfmadd231ps %zmm26, %zmm24, %zmm3
	LONG $0x403d9262; WORD $0xcbb8 // vfmadd231ps %zmm27, %zmm24, %zmm1
	LONG $0x487d0262; WORD $0x2c18; BYTE $0x39 // vbroadcastss (%r9,%r15), %zmm29
	LONG $0x401d9262; WORD $0xe0b8 // vfmadd231ps %zmm24, %zmm28, %zmm4
	WORD $0x014d; BYTE $0xcf // addq %r9, %r15
	LONG $0x40151262; WORD $0xc1b8 // vfmadd231ps %zmm25, %zmm29, %zmm8
	LONG $0x40151262; WORD $0xf2b8 // vfmadd231ps %zmm26, %zmm29, %zmm14
	LONG $0x40159262; WORD $0xf3b8 // vfmadd231ps %zmm27, %zmm29, %zmm6
	LONG $0x401d1262; WORD $0xfdb8 // vfmadd231ps %zmm29, %zmm28, %zmm15
	LONG $0x487d0262; WORD $0x0418; BYTE $0x39 // vbroadcastss (%r9,%r15), %zmm24
	WORD $0x014d; BYTE $0xcf // addq %r9, %r15
	LONG $0x403d1262; WORD $0xe1b8 // vfmadd231ps %zmm25, %zmm24, %zmm12
	LONG $0x403d8262; WORD $0xc2b8 // vfmadd231ps %zmm26, %zmm24, %zmm16
	LONG $0x403d1262; WORD $0xcbb8 // vfmadd231ps %zmm27, %zmm24, %zmm9
	LONG $0x401d8262; WORD $0xc8b8 // vfmadd231ps %zmm24, %zmm28, %zmm17
	LONG $0x487d0262; WORD $0x0418; BYTE $0x39 // vbroadcastss (%r9,%r15), %zmm24
	WORD $0x014d; BYTE $0xcf // addq %r9, %r15
	LONG $0x403d1262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm24, %zmm13
	LONG $0x403d8262; WORD $0xd2b8 // vfmadd231ps %zmm26, %zmm24, %zmm18
	LONG $0x403d1262; WORD $0xd3b8 // vfmadd231ps %zmm27, %zmm24, %zmm10
	LONG $0x401d8262; WORD $0xd8b8 // vfmadd231ps %zmm24, %zmm28, %zmm19
	LONG $0x487d0262; WORD $0x0418; BYTE $0x39 // vbroadcastss (%r9,%r15), %zmm24
	WORD $0x014d; BYTE $0xcf // addq %r9, %r15
	LONG $0x403d1262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm11
	LONG $0x403d8262; WORD $0xe2b8 // vfmadd231ps %zmm26, %zmm24, %zmm20
	LONG $0x403d9262; WORD $0xfbb8 // vfmadd231ps %zmm27, %zmm24, %zmm7
	LONG $0x487d0262; WORD $0x2c18; BYTE $0x39 // vbroadcastss (%r9,%r15), %zmm29
	LONG $0x401d8262; WORD $0xe8b8 // vfmadd231ps %zmm24, %zmm28, %zmm21
	LONG $0x40159262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm29, %zmm5
	LONG $0x40158262; WORD $0xf2b8 // vfmadd231ps %zmm26, %zmm29, %zmm22
	LONG $0x40159262; WORD $0xc3b8 // vfmadd231ps %zmm27, %zmm29, %zmm0
	LONG $0x40158262; WORD $0xfcb8 // vfmadd231ps %zmm28, %zmm29, %zmm23
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0x014d; BYTE $0xe3 // addq %r12, %r11
	WORD $0x3948; BYTE $0xd9 // cmpq %rbx, %rcx
	LONG $0xff0c850f; WORD $0xffff // jne .LBB59_88
	LONG $0xfffee7e9; BYTE $0xff // jmp .LBB59_85
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_79:
	LONG $0x00c47d80 // cmpb $0, -60(%rbp)
	LONG $0xfe5b840f; WORD $0xffff // je .LBB59_80
	// .LBB59_90:
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x07 // vmovaps %zmm11, (%r15,%rax)
	QUAD $0x01076429487cc162 // vmovaps %zmm20, 64(%r15,%rax)
	QUAD $0x02077c29487cd162 // vmovaps %zmm7, 128(%r15,%rax)
	QUAD $0x03076c29487cc162 // vmovaps %zmm21, 192(%r15,%rax)
	LONG $0x00c87d80 // cmpb $0, -56(%rbp)
	LONG $0xfb29840f; WORD $0xffff // je .LBB59_56
	// .LBB59_91:
	LONG $0xa4048d4b // leaq (%r12,%r12,4), %rax
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x07 // vmovaps %zmm5, (%r15,%rax)
	QUAD $0x01077429487cc162 // vmovaps %zmm22, 64(%r15,%rax)
	QUAD $0x02074429487cd162 // vmovaps %zmm0, 128(%r15,%rax)
	QUAD $0x03077c29487cc162 // vmovaps %zmm23, 192(%r15,%rax)
	LONG $0xfffb01e9; BYTE $0xff // jmp .LBB59_56
	// .LBB59_92:
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0xfffca1e9; BYTE $0xff // jmp .LBB59_67
	// .LBB59_93:
	LONG $0x00d445c7; WORD $0x0000; BYTE $0x00 // movl $0, -44(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	LONG $0xfffc87e9; BYTE $0xff // jmp .LBB59_68
	// .LBB59_94:
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	LONG $0xfffc72e9; BYTE $0xff // jmp .LBB59_69
	// .LBB59_95:
	LONG $0x00c845c7; WORD $0x0000; BYTE $0x00 // movl $0, -56(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc4 // movl %eax, -60(%rbp)
	LONG $0xfffc61e9; BYTE $0xff // jmp .LBB59_70
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB59_96:
	WORD $0x894c; BYTE $0xca // movq %r9, %rdx
	QUAD $0xffffff6895af0f48 // imulq -152(%rbp), %rdx
	LONG $0x20958948; WORD $0xffff; BYTE $0xff // movq %rdx, -224(%rbp)
	LONG $0xa8558b48 // movq -88(%rbp), %rdx
	LONG $0x28528b4c // movq 40(%rdx), %r10
	WORD $0x894c; BYTE $0xc2 // movq %r8, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0xb0758b48 // movq -80(%rbp), %rsi
	WORD $0x0148; BYTE $0xd6 // addq %rdx, %rsi
	LONG $0x40c68348 // addq $64, %rsi
	LONG $0x2895894c; WORD $0xffff; BYTE $0xff // movq %r10, -216(%rbp)
	WORD $0x1deb // jmp .LBB59_98
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_97:
	LONG $0x02408d49 // leaq 2(%r8), %rax
	LONG $0x80ee8348 // subq $-128, %rsi
	LONG $0xa0453b48 // cmpq -96(%rbp), %rax
	LONG $0xf6568f0f; WORD $0xffff // jg .LBB59_15
	// .LBB59_98:
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x014d; BYTE $0xf0 // addq %r14, %r8
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0x90458948 // movq %rax, -112(%rbp)
	LONG $0xb845894c // movq %r8, -72(%rbp)
	LONG $0x00b28e0f; WORD $0x0000 // jle .LBB59_105
	LONG $0x487cd162; WORD $0x0828 // vmovaps (%r8), %zmm1
	LONG $0x487cd162; WORD $0x5028; BYTE $0x01 // vmovaps 64(%r8), %zmm2
	LONG $0x02fa8349 // cmpq $2, %r10
	LONG $0x00cb820f; WORD $0x0000 // jb .LBB59_106
	LONG $0x487c9162; WORD $0x1c28; BYTE $0x20 // vmovaps (%r8,%r12), %zmm3
	QUAD $0x01207c28487c9162 // vmovaps 64(%r8,%r12), %zmm7
	LONG $0x032f860f; WORD $0x0000 // jbe .LBB59_133
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0x487cd162; WORD $0x2428; BYTE $0x00 // vmovaps (%r8,%rax), %zmm4
	QUAD $0x01004428487c5162 // vmovaps 64(%r8,%rax), %zmm8
	LONG $0x04fa8349 // cmpq $4, %r10
	LONG $0x032f820f; WORD $0x0000 // jb .LBB59_134
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x487cd162; WORD $0x3428; BYTE $0x00 // vmovaps (%r8,%rax), %zmm6
	QUAD $0x01004c28487c5162 // vmovaps 64(%r8,%rax), %zmm9
	LONG $0x0334860f; WORD $0x0000 // jbe .LBB59_135
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x487cd162; WORD $0x2c28; BYTE $0x00 // vmovaps (%r8,%rax), %zmm5
	QUAD $0x01005428487c5162 // vmovaps 64(%r8,%rax), %zmm10
	LONG $0x06fa8349 // cmpq $6, %r10
	LONG $0x0336820f; WORD $0x0000 // jb .LBB59_136
	LONG $0xa4048d4b // leaq (%r12,%r12,4), %rax
	LONG $0x487cd162; WORD $0x0428; BYTE $0x00 // vmovaps (%r8,%rax), %zmm0
	QUAD $0x01005c28487c5162 // vmovaps 64(%r8,%rax), %zmm11
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc4 // movl %eax, -60(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc8 // movl %eax, -56(%rbp)
	LONG $0x00007de9; BYTE $0x00 // jmp .LBB59_112
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB59_105:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	WORD $0x26eb // jmp .LBB59_107
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_106:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	// .LBB59_107:
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	// .LBB59_108:
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x00d445c7; WORD $0x0000; BYTE $0x00 // movl $0, -44(%rbp)
	// .LBB59_109:
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	// .LBB59_110:
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x00c845c7; WORD $0x0000; BYTE $0x00 // movl $0, -56(%rbp)
	// .LBB59_111:
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	// .LBB59_112:
	LONG $0x60b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -160(%rbp)
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	LONG $0x20b58b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rsi
	WORD $0x8949; BYTE $0xd8 // movq %rbx, %r8
	LONG $0x985d3b48 // cmpq -104(%rbp), %rbx
	LONG $0x00cf8c0f; WORD $0x0000 // jl .LBB59_123
	// .LBB59_113:
	LONG $0x28958b4c; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %r10
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0xb87d8b4c // movq -72(%rbp), %r15
	WORD $0x0d7e // jle .LBB59_115
	LONG $0x487cd162; WORD $0x0f29 // vmovaps %zmm1, (%r15)
	LONG $0x487cd162; WORD $0x5729; BYTE $0x01 // vmovaps %zmm2, 64(%r15)
	// .LBB59_115:
	LONG $0x00cc7d80 // cmpb $0, -52(%rbp)
	LONG $0x589d8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rbx
	LONG $0x50958b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rdx
	LONG $0x90458b4c // movq -112(%rbp), %r8
	LONG $0x60b58b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rsi
	WORD $0x0f74 // je .LBB59_117
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x27 // vmovaps %zmm3, (%r15,%r12)
	QUAD $0x01277c29487c9162 // vmovaps %zmm7, 64(%r15,%r12)
	// .LBB59_117:
	LONG $0x00d07d80 // cmpb $0, -48(%rbp)
	LONG $0x48b58b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r14
	LONG $0x016b840f; WORD $0x0000 // je .LBB59_118
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0x487cd162; WORD $0x2429; BYTE $0x07 // vmovaps %zmm4, (%r15,%rax)
	QUAD $0x01074429487c5162 // vmovaps %zmm8, 64(%r15,%rax)
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0x0158850f; WORD $0x0000 // jne .LBB59_130
	// .LBB59_119:
	LONG $0x00c47d80 // cmpb $0, -60(%rbp)
	LONG $0x016b840f; WORD $0x0000 // je .LBB59_120
	// .LBB59_131:
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x07 // vmovaps %zmm5, (%r15,%rax)
	QUAD $0x01075429487c5162 // vmovaps %zmm10, 64(%r15,%rax)
	LONG $0x00c87d80 // cmpb $0, -56(%rbp)
	LONG $0xfde7840f; WORD $0xffff // je .LBB59_97
	LONG $0x000153e9; BYTE $0x00 // jmp .LBB59_132
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB59_121:
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	// .LBB59_122:
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x40b50348; WORD $0xffff; BYTE $0xff // addq -192(%rbp), %rsi
	WORD $0x894d; BYTE $0xf7 // movq %r14, %r15
	LONG $0x38bd034c; WORD $0xffff; BYTE $0xff // addq -200(%rbp), %r15
	LONG $0x98453b4c // cmpq -104(%rbp), %r8
	LONG $0x309d8b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r11
	LONG $0xff318d0f; WORD $0xffff // jge .LBB59_113
	// .LBB59_123:
	WORD $0x3949; BYTE $0xfb // cmpq %rdi, %r11
	WORD $0xd37d // jge .LBB59_121
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0x60688b4c // movq 96(%rax), %r13
	WORD $0x894d; BYTE $0xea // movq %r13, %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x1050034c // addq 16(%rax), %r10
	LONG $0xe9af0f4d // imulq %r9, %r13
	LONG $0x18508b48 // movq 24(%rax), %rdx
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	WORD $0x014c; BYTE $0xfa // addq %r15, %rdx
	WORD $0x12eb // jmp .LBB59_126
	// .LBB59_125:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014d; BYTE $0xea // addq %r13, %r10
	LONG $0x78950348; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %rdx
	WORD $0x3949; BYTE $0xfb // cmpq %rdi, %r11
	WORD $0xa17d // jge .LBB59_122
	// .LBB59_126:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xe97e // jle .LBB59_125
	WORD $0x8948; BYTE $0xd3 // movq %rdx, %rbx
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_128:
	LONG $0x487d1262; WORD $0x2418; BYTE $0xba // vbroadcastss (%r10,%r15,4), %zmm12
	LONG $0xba048d4b // leaq (%r10,%r15,4), %rax
	LONG $0x487c7162; WORD $0x6b28; BYTE $0xff // vmovaps -64(%rbx), %zmm13
	LONG $0x487c7162; WORD $0x3328 // vmovaps (%rbx), %zmm14
	LONG $0x481dd262; WORD $0xcdb8 // vfmadd231ps %zmm13, %zmm12, %zmm1
	LONG $0x480dd262; WORD $0xd4b8 // vfmadd231ps %zmm12, %zmm14, %zmm2
	LONG $0x487d5262; WORD $0x2418; BYTE $0x01 // vbroadcastss (%r9,%rax), %zmm12
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	LONG $0x481dd262; WORD $0xddb8 // vfmadd231ps %zmm13, %zmm12, %zmm3
	LONG $0x480dd262; WORD $0xfcb8 // vfmadd231ps %zmm12, %zmm14, %zmm7
	LONG $0x487d5262; WORD $0x2418; BYTE $0x01 // vbroadcastss (%r9,%rax), %zmm12
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	LONG $0x481dd262; WORD $0xe5b8 // vfmadd231ps %zmm13, %zmm12, %zmm4
	LONG $0x487d5262; WORD $0x3c18; BYTE $0x01 // vbroadcastss (%r9,%rax), %zmm15
	LONG $0x480d5262; WORD $0xc4b8 // vfmadd231ps %zmm12, %zmm14, %zmm8
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	LONG $0x4805d262; WORD $0xf5b8 // vfmadd231ps %zmm13, %zmm15, %zmm6
	LONG $0x480d5262; WORD $0xcfb8 // vfmadd231ps %zmm15, %zmm14, %zmm9
	LONG $0x487d5262; WORD $0x2418; BYTE $0x01 // vbroadcastss (%r9,%rax), %zmm12
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	LONG $0x481dd262; WORD $0xedb8 // vfmadd231ps %zmm13, %zmm12, %zmm5
	LONG $0x480d5262; WORD $0xd4b8 // vfmadd231ps %zmm12, %zmm14, %zmm10
	LONG $0x487d5262; WORD $0x2418; BYTE $0x01 // vbroadcastss (%r9,%rax), %zmm12
	LONG $0x481dd262; WORD $0xc5b8 // vfmadd231ps %zmm13, %zmm12, %zmm0
	LONG $0x481d5262; WORD $0xdeb8 // vfmadd231ps %zmm14, %zmm12, %zmm11
	WORD $0xff49; BYTE $0xc7 // incq %r15
	WORD $0x014c; BYTE $0xe3 // addq %r12, %rbx
	WORD $0x394c; BYTE $0xf9 // cmpq %r15, %rcx
	LONG $0xff62850f; WORD $0xffff // jne .LBB59_128
	LONG $0xffff3de9; BYTE $0xff // jmp .LBB59_125
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_118:
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0xfea8840f; WORD $0xffff // je .LBB59_119
	// .LBB59_130:
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x487cd162; WORD $0x3429; BYTE $0x07 // vmovaps %zmm6, (%r15,%rax)
	QUAD $0x01074c29487c5162 // vmovaps %zmm9, 64(%r15,%rax)
	LONG $0x00c47d80 // cmpb $0, -60(%rbp)
	LONG $0xfe95850f; WORD $0xffff // jne .LBB59_131
	// .LBB59_120:
	LONG $0x00c87d80 // cmpb $0, -56(%rbp)
	LONG $0xfc8f840f; WORD $0xffff // je .LBB59_97
	// .LBB59_132:
	LONG $0xa4048d4b // leaq (%r12,%r12,4), %rax
	LONG $0x487cd162; WORD $0x0429; BYTE $0x07 // vmovaps %zmm0, (%r15,%rax)
	QUAD $0x01075c29487c5162 // vmovaps %zmm11, 64(%r15,%rax)
	LONG $0xfffc77e9; BYTE $0xff // jmp .LBB59_97
	// .LBB59_133:
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xfffd8ce9; BYTE $0xff // jmp .LBB59_108
	// .LBB59_134:
	LONG $0x00d445c7; WORD $0x0000; BYTE $0x00 // movl $0, -44(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	LONG $0xfffd7ae9; BYTE $0xff // jmp .LBB59_109
	// .LBB59_135:
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	LONG $0xfffd67e9; BYTE $0xff // jmp .LBB59_110
	// .LBB59_136:
	LONG $0x00c845c7; WORD $0x0000; BYTE $0x00 // movl $0, -56(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc4 // movl %eax, -60(%rbp)
	LONG $0xfffd53e9; BYTE $0xff // jmp .LBB59_111
	// .LBB59_137:
	LONG $0x00b045c7; WORD $0x0000; BYTE $0x00 // movl $0, -80(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x00b845c7; WORD $0x0000; BYTE $0x00 // movl $0, -72(%rbp)
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	// .LBB59_138:
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	// .LBB59_139:
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	// .LBB59_140:
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	// .LBB59_141:
	LONG $0x00d445c7; WORD $0x0000; BYTE $0x00 // movl $0, -44(%rbp)
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	// .LBB59_142:
	LONG $0x007ca162; WORD $0xc057 // vxorps %xmm16, %xmm16, %xmm16
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	// .LBB59_143:
	LONG $0x5085894c; WORD $0xffff; BYTE $0xff // movq %r8, -176(%rbp)
	LONG $0x48b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -184(%rbp)
	LONG $0x985d3b48 // cmpq -104(%rbp), %rbx
	LONG $0x03988d0f; WORD $0x0000 // jge .LBB59_164
	LONG $0x70858b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rax
	LONG $0xff488d4c // leaq -1(%rax), %r9
	WORD $0x8949; BYTE $0xde // movq %rbx, %r14
	LONG $0xf0af0f4c // imulq %rax, %r14
	LONG $0x0ae6c149 // shlq $10, %r14
	LONG $0x00be8d4d; WORD $0x0004; BYTE $0x00 // leaq 1024(%r14), %r15
	WORD $0x894c; BYTE $0xee // movq %r13, %rsi
	LONG $0xfdaf0f4d // imulq %r13, %r15
	WORD $0x894d; BYTE $0xec // movq %r13, %r12
	LONG $0xe0af0f4c // imulq %rax, %r12
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0x0ae0c148 // shlq $10, %rax
	LONG $0x90458948 // movq %rax, -112(%rbp)
	WORD $0x894c; BYTE $0xe8 // movq %r13, %rax
	LONG $0x0ae0c148 // shlq $10, %rax
	LONG $0x38858948; WORD $0xffff; BYTE $0xff // movq %rax, -200(%rbp)
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0x3ff8c148 // sarq $63, %rax
	LONG $0xf2f8e2c4; BYTE $0xfa // andnq %rdx, %rax, %rdi
	LONG $0xfcaf0f49 // imulq %r12, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa0458948 // movq %rax, -96(%rbp)
	LONG $0x06e5c149 // shlq $6, %r13
	LONG $0xe3af0f4c // imulq %rbx, %r12
	LONG $0x0ae4c149 // shlq $10, %r12
	LONG $0x00c68149; WORD $0xfffc; BYTE $0xff // addq $-1024, %r14
	LONG $0xf6af0f4c // imulq %rsi, %r14
	LONG $0x308d894c; WORD $0xffff; BYTE $0xff // movq %r9, -208(%rbp)
	WORD $0x3beb // jmp .LBB59_146
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_145:
	LONG $0x589d8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rbx
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	LONG $0x90458b48 // movq -112(%rbp), %rax
	WORD $0x0149; BYTE $0xc7 // addq %rax, %r15
	LONG $0x40bd8b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rdi
	LONG $0xa07d0348 // addq -96(%rbp), %rdi
	WORD $0x0149; BYTE $0xc4 // addq %rax, %r12
	WORD $0x0149; BYTE $0xc6 // addq %rax, %r14
	LONG $0x985d3b48 // cmpq -104(%rbp), %rbx
	LONG $0x02da8d0f; WORD $0x0000 // jge .LBB59_164
	// .LBB59_146:
	LONG $0x589d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -168(%rbp)
	LONG $0xff70bd83; WORD $0xffff; BYTE $0x00 // cmpl $0, -144(%rbp)
	LONG $0x40bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -192(%rbp)
	WORD $0xbd7e // jle .LBB59_145
	LONG $0xa8558b48 // movq -88(%rbp), %rdx
	LONG $0x18428b48 // movq 24(%rdx), %rax
	LONG $0x605a8b48 // movq 96(%rdx), %rbx
	WORD $0x894c; BYTE $0xee // movq %r13, %rsi
	LONG $0xf3af0f48 // imulq %rbx, %rsi
	LONG $0x78b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -136(%rbp)
	LONG $0xdfaf0f48 // imulq %rdi, %rbx
	LONG $0x105a0348 // addq 16(%rdx), %rbx
	LONG $0x38348d4a // leaq (%rax,%r15), %rsi
	LONG $0x20148d4e // leaq (%rax,%r12), %r10
	LONG $0x30148d4a // leaq (%rax,%r14), %rdx
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x3beb // jmp .LBB59_149
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB59_148:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x38bd8b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rdi
	WORD $0x0148; BYTE $0xfe // addq %rdi, %rsi
	LONG $0x789d0348; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %rbx
	WORD $0x0149; BYTE $0xfa // addq %rdi, %r10
	WORD $0x0148; BYTE $0xfa // addq %rdi, %rdx
	WORD $0x0148; BYTE $0xf8 // addq %rdi, %rax
	LONG $0x709d3b4c; WORD $0xffff; BYTE $0xff // cmpq -144(%rbp), %r11
	LONG $0x308d8b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r9
	LONG $0xff4f840f; WORD $0xffff // je .LBB59_145
	// .LBB59_149:
	WORD $0x854d; BYTE $0xdb // testq %r11, %r11
	LONG $0xc7950f40 // setne %dil
	WORD $0x394d; BYTE $0xcb // cmpq %r9, %r11
	LONG $0xc09c0f41 // setl %r8b
	WORD $0x2041; BYTE $0xf8 // andb %dil, %r8b
	LONG $0x01f88041 // cmpb $1, %r8b
	LONG $0x00f4850f; WORD $0x0000 // jne .LBB59_153
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xaf7e // jle .LBB59_148
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_152:
	LONG $0x830c8d4e // leaq (%rbx,%r8,4), %r9
	LONG $0x487da262; WORD $0x1418; BYTE $0x83 // vbroadcastss (%rbx,%r8,4), %zmm18
	LONG $0x487ca162; WORD $0x1c28; BYTE $0x3f // vmovaps (%rdi,%r15), %zmm19
	LONG $0x406db262; WORD $0xd3b8 // vfmadd231ps %zmm19, %zmm18, %zmm2
	LONG $0x487ca162; WORD $0x2428; BYTE $0x27 // vmovaps (%rdi,%r12), %zmm20
	LONG $0x406db262; WORD $0xdcb8 // vfmadd231ps %zmm20, %zmm18, %zmm3
	LONG $0x487ca162; WORD $0x2c28; BYTE $0x37 // vmovaps (%rdi,%r14), %zmm21
	LONG $0x4055b262; WORD $0xcab8 // vfmadd231ps %zmm18, %zmm21, %zmm1
	QUAD $0x000d5418487d8262 // vbroadcastss (%r13,%r9), %zmm18
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	LONG $0x406d3262; WORD $0xd3b8 // vfmadd231ps %zmm19, %zmm18, %zmm10
	LONG $0x406db262; WORD $0xe4b8 // vfmadd231ps %zmm20, %zmm18, %zmm4
	LONG $0x40553262; WORD $0xdab8 // vfmadd231ps %zmm18, %zmm21, %zmm11
	QUAD $0x000d5418487d8262 // vbroadcastss (%r13,%r9), %zmm18
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	LONG $0x406d3262; WORD $0xcbb8 // vfmadd231ps %zmm19, %zmm18, %zmm9
	LONG $0x406d3262; WORD $0xe4b8 // vfmadd231ps %zmm20, %zmm18, %zmm12
	LONG $0x4055b262; WORD $0xf2b8 // vfmadd231ps %zmm18, %zmm21, %zmm6
	QUAD $0x000d5418487d8262 // vbroadcastss (%r13,%r9), %zmm18
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	LONG $0x406d3262; WORD $0xebb8 // vfmadd231ps %zmm19, %zmm18, %zmm13
	LONG $0x406db262; WORD $0xfcb8 // vfmadd231ps %zmm20, %zmm18, %zmm7
	LONG $0x40553262; WORD $0xf2b8 // vfmadd231ps %zmm18, %zmm21, %zmm14
	QUAD $0x000d5418487d8262 // vbroadcastss (%r13,%r9), %zmm18
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	LONG $0x406d3262; WORD $0xc3b8 // vfmadd231ps %zmm19, %zmm18, %zmm8
	LONG $0x406d3262; WORD $0xfcb8 // vfmadd231ps %zmm20, %zmm18, %zmm15
	LONG $0x4055b262; WORD $0xeab8 // vfmadd231ps %zmm18, %zmm21, %zmm5
	QUAD $0x000d5418487d8262 // vbroadcastss (%r13,%r9), %zmm18
	LONG $0x406da262; WORD $0xc3b8 // vfmadd231ps %zmm19, %zmm18, %zmm16
	LONG $0x406db262; WORD $0xc4b8 // vfmadd231ps %zmm20, %zmm18, %zmm0
	LONG $0x406da262; WORD $0xcdb8 // vfmadd231ps %zmm21, %zmm18, %zmm17
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	LONG $0xff30850f; WORD $0xffff // jne .LBB59_152
	LONG $0xfffecbe9; BYTE $0xff // jmp .LBB59_148
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_153:
	WORD $0x394d; BYTE $0xcb // cmpq %r9, %r11
	WORD $0x6b7d // jge .LBB59_157
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0x667e // jle .LBB59_157
	WORD $0x8948; BYTE $0xf7 // movq %rsi, %rdi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	// .LBB59_156:
	LONG $0x830c8d4e // leaq (%rbx,%r8,4), %r9
	LONG $0x487ce162; WORD $0x1728 // vmovaps (%rdi), %zmm18
	LONG $0x506db262; WORD $0x14b8; BYTE $0x83 // vfmadd231ps (%rbx,%r8,4){1to16}, %zmm18, %zmm2
	QUAD $0x000d54b8506d1262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm10
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	QUAD $0x000d4cb8506d1262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm9
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	QUAD $0x000d6cb8506d1262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm13
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	QUAD $0x000d44b8506d1262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm8
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	QUAD $0x000d44b8506d8262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm16
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	WORD $0xaf75 // jne .LBB59_156
	WORD $0x16eb // jmp .LBB59_158
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_157:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xfe478e0f; WORD $0xffff // jle .LBB59_148
	// .LBB59_158:
	WORD $0x894c; BYTE $0xd7 // movq %r10, %rdi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB59_159:
	LONG $0x830c8d4e // leaq (%rbx,%r8,4), %r9
	LONG $0x487ce162; WORD $0x1728 // vmovaps (%rdi), %zmm18
	LONG $0x506db262; WORD $0x1cb8; BYTE $0x83 // vfmadd231ps (%rbx,%r8,4){1to16}, %zmm18, %zmm3
	QUAD $0x000d64b8506d9262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm4
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	QUAD $0x000d64b8506d1262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm12
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	QUAD $0x000d7cb8506d9262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm7
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	QUAD $0x000d7cb8506d1262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm15
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	QUAD $0x000d44b8506d9262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm0
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	WORD $0xaf75 // jne .LBB59_159
	WORD $0x854d; BYTE $0xdb // testq %r11, %r11
	LONG $0xfde6840f; WORD $0xffff // je .LBB59_148
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xfddd8e0f; WORD $0xffff // jle .LBB59_148
	WORD $0x8948; BYTE $0xd7 // movq %rdx, %rdi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_163:
	LONG $0x830c8d4e // leaq (%rbx,%r8,4), %r9
	LONG $0x487ce162; WORD $0x1728 // vmovaps (%rdi), %zmm18
	LONG $0x506db262; WORD $0x0cb8; BYTE $0x83 // vfmadd231ps (%rbx,%r8,4){1to16}, %zmm18, %zmm1
	QUAD $0x000d5cb8506d1262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm11
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	QUAD $0x000d74b8506d9262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm6
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	QUAD $0x000d74b8506d1262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm14
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	QUAD $0x000d6cb8506d9262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm5
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	QUAD $0x000d4cb8506d8262 // vfmadd231ps (%r13,%r9){1to16}, %zmm18, %zmm17
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	WORD $0xaf75 // jne .LBB59_163
	LONG $0xfffd7ae9; BYTE $0xff // jmp .LBB59_148
	// .LBB59_164:
	QUAD $0x00ffffff50bd8348 // cmpq $0, -176(%rbp)
	LONG $0x48958b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rdx
	LONG $0xa8758b48 // movq -88(%rbp), %rsi
	WORD $0x237e // jle .LBB59_166
	LONG $0x487cf162; WORD $0x1229 // vmovaps %zmm2, (%rdx)
	LONG $0x60468b48 // movq 96(%rsi), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x0a // vmovaps %zmm3, (%rdx,%rcx)
	LONG $0x07e0c148 // shlq $7, %rax
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm1, (%rdx,%rax)
	// .LBB59_166:
	LONG $0x00cc7d80 // cmpb $0, -52(%rbp)
	LONG $0x00af840f; WORD $0x0000 // je .LBB59_167
	LONG $0x487c7162; WORD $0x5229; BYTE $0x01 // vmovaps %zmm10, 64(%rdx)
	LONG $0x60468b48 // movq 96(%rsi), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	QUAD $0x010a6429487cf162 // vmovaps %zmm4, 64(%rdx,%rcx)
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x01025c29487c7162 // vmovaps %zmm11, 64(%rdx,%rax)
	LONG $0x00d07d80 // cmpb $0, -48(%rbp)
	LONG $0x0089850f; WORD $0x0000 // jne .LBB59_174
	// .LBB59_168:
	LONG $0x00b87d80 // cmpb $0, -72(%rbp)
	LONG $0x00af840f; WORD $0x0000 // je .LBB59_169
	// .LBB59_175:
	LONG $0x487c7162; WORD $0x6a29; BYTE $0x03 // vmovaps %zmm13, 192(%rdx)
	LONG $0x60468b48 // movq 96(%rsi), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	QUAD $0x030a7c29487cf162 // vmovaps %zmm7, 192(%rdx,%rcx)
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x03027429487c7162 // vmovaps %zmm14, 192(%rdx,%rax)
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0x0089850f; WORD $0x0000 // jne .LBB59_176
	// .LBB59_170:
	LONG $0x00b07d80 // cmpb $0, -80(%rbp)
	WORD $0x2a74 // je .LBB59_172
	// .LBB59_171:
	LONG $0x487ce162; WORD $0x4229; BYTE $0x05 // vmovaps %zmm16, 320(%rdx)
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0x60408b48 // movq 96(%rax), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	QUAD $0x050a4429487cf162 // vmovaps %zmm0, 320(%rdx,%rcx)
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x05024c29487ce162 // vmovaps %zmm17, 320(%rdx,%rax)
	// .LBB59_172:
	LONG $0xd8c48148; WORD $0x0000; BYTE $0x00 // addq $216, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	// .LBB59_167:
	LONG $0x00d07d80 // cmpb $0, -48(%rbp)
	LONG $0xff77840f; WORD $0xffff // je .LBB59_168
	// .LBB59_174:
	LONG $0x487c7162; WORD $0x4a29; BYTE $0x02 // vmovaps %zmm9, 128(%rdx)
	LONG $0x60468b48 // movq 96(%rsi), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	QUAD $0x020a6429487c7162 // vmovaps %zmm12, 128(%rdx,%rcx)
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x02027429487cf162 // vmovaps %zmm6, 128(%rdx,%rax)
	LONG $0x00b87d80 // cmpb $0, -72(%rbp)
	LONG $0xff51850f; WORD $0xffff // jne .LBB59_175
	// .LBB59_169:
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0xff77840f; WORD $0xffff // je .LBB59_170
	// .LBB59_176:
	LONG $0x487c7162; WORD $0x4229; BYTE $0x04 // vmovaps %zmm8, 256(%rdx)
	LONG $0x60468b48 // movq 96(%rsi), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	QUAD $0x040a7c29487c7162 // vmovaps %zmm15, 256(%rdx,%rcx)
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x04026c29487cf162 // vmovaps %zmm5, 256(%rdx,%rax)
	LONG $0x00b07d80 // cmpb $0, -80(%rbp)
	LONG $0xff4d850f; WORD $0xffff // jne .LBB59_171
	LONG $0xffff72e9; BYTE $0xff // jmp .LBB59_172
	// .LBB59_177:
	LONG $0x487c5162; WORD $0x5628; BYTE $0x01 // vmovaps 64(%r14), %zmm10
	LONG $0x60478b48 // movq 96(%rdi), %rax
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	QUAD $0x01366428487cd162 // vmovaps 64(%r14,%rsi), %zmm4
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x01065c28487c5162 // vmovaps 64(%r14,%rax), %zmm11
	LONG $0x03f88349 // cmpq $3, %r8
	WORD $0x5672 // jb .LBB59_180
	LONG $0x487c5162; WORD $0x4e28; BYTE $0x02 // vmovaps 128(%r14), %zmm9
	LONG $0x60478b48 // movq 96(%rdi), %rax
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	QUAD $0x02366428487c5162 // vmovaps 128(%r14,%rsi), %zmm12
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x02067428487cd162 // vmovaps 128(%r14,%rax), %zmm6
	LONG $0x03f88349 // cmpq $3, %r8
	WORD $0x5875 // jne .LBB59_181
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0x00b045c7; WORD $0x0000; BYTE $0x00 // movl $0, -80(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x00b845c7; WORD $0x0000; BYTE $0x00 // movl $0, -72(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	LONG $0xfffa42e9; BYTE $0xff // jmp .LBB59_140
	// .LBB59_180:
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0x00b045c7; WORD $0x0000; BYTE $0x00 // movl $0, -80(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x00b845c7; WORD $0x0000; BYTE $0x00 // movl $0, -72(%rbp)
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0xfffa08e9; BYTE $0xff // jmp .LBB59_139
	// .LBB59_181:
	LONG $0x487c5162; WORD $0x6e28; BYTE $0x03 // vmovaps 192(%r14), %zmm13
	LONG $0x60478b48 // movq 96(%rdi), %rax
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	QUAD $0x03367c28487cd162 // vmovaps 192(%r14,%rsi), %zmm7
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x03067428487c5162 // vmovaps 192(%r14,%rax), %zmm14
	LONG $0x05f88349 // cmpq $5, %r8
	WORD $0x4c72 // jb .LBB59_184
	LONG $0x487c5162; WORD $0x4628; BYTE $0x04 // vmovaps 256(%r14), %zmm8
	LONG $0x60478b48 // movq 96(%rdi), %rax
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	QUAD $0x04367c28487c5162 // vmovaps 256(%r14,%rsi), %zmm15
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x04066c28487cd162 // vmovaps 256(%r14,%rax), %zmm5
	LONG $0x05f88349 // cmpq $5, %r8
	WORD $0x4475 // jne .LBB59_185
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xb8 // movl %eax, -72(%rbp)
	LONG $0x00b045c7; WORD $0x0000; BYTE $0x00 // movl $0, -80(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	LONG $0xfff9b2e9; BYTE $0xff // jmp .LBB59_142
	// .LBB59_184:
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xb8 // movl %eax, -72(%rbp)
	LONG $0x00b045c7; WORD $0x0000; BYTE $0x00 // movl $0, -80(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	LONG $0xfff982e9; BYTE $0xff // jmp .LBB59_141
	// .LBB59_185:
	LONG $0x487cc162; WORD $0x4628; BYTE $0x05 // vmovaps 320(%r14), %zmm16
	LONG $0x60478b48 // movq 96(%rdi), %rax
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	QUAD $0x05364428487cd162 // vmovaps 320(%r14,%rsi), %zmm0
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x05064c28487cc162 // vmovaps 320(%r14,%rax), %zmm17
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xb0 // movl %eax, -80(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xb8 // movl %eax, -72(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	LONG $0xfff956e9; BYTE $0xff // jmp .LBB59_143

	// sweep:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x48ec8348 // subq $72, %rsp
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0x304f8b48 // movq 48(%rdi), %rcx
	LONG $0xd0458948 // movq %rax, -48(%rbp)
	LONG $0xa04d8948 // movq %rcx, -96(%rbp)
	WORD $0x3948; BYTE $0xc8 // cmpq %rcx, %rax
	LONG $0x07b58d0f; WORD $0x0000 // jge .LBB60_23
	LONG $0x08578b48 // movq 8(%rdi), %rdx
	LONG $0x10778b48 // movq 16(%rdi), %rsi
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x50478b48 // movq 80(%rdi), %rax
	LONG $0xa84d8948 // movq %rcx, -88(%rbp)
	LONG $0x817c8d4c; BYTE $0x04 // leaq 4(%rcx,%rax,4), %r15
	LONG $0x20578b4c // movq 32(%rdi), %r10
	LONG $0x8d57b941; WORD $0xcd9e // movl $3449720151, %r9d
	LONG $0x58478b48 // movq 88(%rdi), %rax
	LONG $0x604f8b48 // movq 96(%rdi), %rcx
	LONG $0xc84d8948 // movq %rcx, -56(%rbp)
	LONG $0xc0a28d4d; WORD $0x0000; BYTE $0x00 // leaq 192(%r10), %r12
	QUAD $0x08fe055948fdf262; WORD $0x0000 // vpbroadcastq .LCPI60_0(%rip), %zmm0
	QUAD $0x091c0d5948fdf262; WORD $0x0000 // vpbroadcastq .LCPI60_1(%rip), %zmm1
	LONG $0xfcb18d4d; WORD $0xb291; BYTE $0x04 // leaq 78811644(%r9), %r14
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	QUAD $0x085b1d18487d7262; WORD $0x0000 // vbroadcastss .LCPI60_18(%rip), %zmm11
	QUAD $0x08692d18487d7262; WORD $0x0000 // vbroadcastss .LCPI60_6(%rip), %zmm13
	QUAD $0x07cb0518487d7262; WORD $0x0000 // vbroadcastss .LCPI60_7(%rip), %zmm8
	QUAD $0x085d3518487d7262; WORD $0x0000 // vbroadcastss .LCPI60_8(%rip), %zmm14
	QUAD $0x08973d18487d7262; WORD $0x0000 // vbroadcastss .LCPI60_9(%rip), %zmm15
	QUAD $0x078d0518487de262; WORD $0x0000 // vbroadcastss .LCPI60_10(%rip), %zmm16
	QUAD $0x07ef0d18487de262; WORD $0x0000 // vbroadcastss .LCPI60_12(%rip), %zmm17
	QUAD $0x07f92518487d7262; WORD $0x0000 // vbroadcastss .LCPI60_13(%rip), %zmm12
	QUAD $0x074b1518487de262; WORD $0x0000 // vbroadcastss .LCPI60_17(%rip), %zmm18
	LONG $0x404da362; WORD $0xf625; BYTE $0xff // vpternlogd $255, %zmm22, %zmm22, %zmm22
	LONG $0xd06d8b4c // movq -48(%rbp), %r13
	LONG $0xb07d894c // movq %r15, -80(%rbp)
	LONG $0x0000cfe9; BYTE $0x00 // jmp .LBB60_2
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_12:
	LONG $0xc87d8348; BYTE $0x00 // cmpq $0, -56(%rbp)
	LONG $0x8d57b941; WORD $0xcd9e // movl $3449720151, %r9d
	LONG $0x0557840f; WORD $0x0000 // je .LBB60_14
	// .LBB60_13:
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cf162; WORD $0x1428; BYTE $0x02 // vmovaps (%rdx,%rax), %zmm2
	LONG $0x4854f162; WORD $0xc2c2; BYTE $0x01 // vcmpltps %zmm2, %zmm5, %k0
	QUAD $0x08071554586cf162; WORD $0x0000 // vandps .LCPI60_5(%rip){1to16}, %zmm2, %zmm2
	LONG $0x4814f162; WORD $0xd25d // vminps %zmm2, %zmm13, %zmm2
	LONG $0x487cd162; WORD $0xd828 // vmovaps %zmm8, %zmm3
	LONG $0x486dd262; WORD $0xdeba // vfmsub231ps %zmm14, %zmm2, %zmm3
	LONG $0x4864d162; WORD $0xe058 // vaddps %zmm8, %zmm3, %zmm4
	LONG $0x485dd262; WORD $0xd7b8 // vfmadd231ps %zmm15, %zmm4, %zmm2
	LONG $0x485db262; WORD $0xd0b8 // vfmadd231ps %zmm16, %zmm4, %zmm2
	LONG $0x487cd162; WORD $0xe128 // vmovaps %zmm9, %zmm4
	LONG $0x486db262; WORD $0xe1a8 // vfmadd213ps %zmm17, %zmm2, %zmm4
	LONG $0x486dd262; WORD $0xe4a8 // vfmadd213ps %zmm12, %zmm2, %zmm4
	LONG $0x486dd262; WORD $0xe2a8 // vfmadd213ps %zmm10, %zmm2, %zmm4
	LONG $0x486db262; WORD $0xe3a8 // vfmadd213ps %zmm19, %zmm2, %zmm4
	LONG $0x486db262; WORD $0xe4a8 // vfmadd213ps %zmm20, %zmm2, %zmm4
	LONG $0x486cf162; WORD $0xf259 // vmulps %zmm2, %zmm2, %zmm6
	LONG $0x485df262; WORD $0xf2a8 // vfmadd213ps %zmm2, %zmm4, %zmm6
	LONG $0x484cb162; WORD $0xd258 // vaddps %zmm18, %zmm6, %zmm2
	LONG $0x4865f162; WORD $0xf372; BYTE $0x17 // vpslld $23, %zmm3, %zmm3
	LONG $0x4865f162; WORD $0xd2fe // vpaddd %zmm2, %zmm3, %zmm2
	LONG $0x486cb162; WORD $0xd258 // vaddps %zmm18, %zmm2, %zmm2
	LONG $0x403cf162; WORD $0xd259 // vmulps %zmm2, %zmm24, %zmm2
	LONG $0x486cb162; WORD $0xcac2; BYTE $0x01 // vcmpltps %zmm18, %zmm2, %k1
	LONG $0xc947fcc5 // kxorw %k1, %k0, %k1
	LONG $0xc97cb162; WORD $0xd228 // vmovaps %zmm18, %zmm2 {%k1} {z}
	LONG $0x487cf162; WORD $0x1429; BYTE $0x02 // vmovaps %zmm2, (%rdx,%rax)
	// .LBB60_22:
	WORD $0xff49; BYTE $0xc5 // incq %r13
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	WORD $0xff48; BYTE $0xc0 // incq %rax
	LONG $0xa06d3b4c // cmpq -96(%rbp), %r13
	LONG $0x0623840f; WORD $0x0000 // je .LBB60_23
	// .LBB60_2:
	LONG $0xb86d894c // movq %r13, -72(%rbp)
	LONG $0xc0458948 // movq %rax, -64(%rbp)
	LONG $0x03e08348 // andq $3, %rax
	LONG $0x98458948 // movq %rax, -104(%rbp)
	WORD $0x0e74 // je .LBB60_4
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	LONG $0xd0453b48 // cmpq -48(%rbp), %rax
	LONG $0x02fe850f; WORD $0x0000 // jne .LBB60_6
	// .LBB60_4:
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x02e8c148 // shrq $2, %rax
	WORD $0xc089 // movl %eax, %eax
	LONG $0xc1af0f49 // imulq %r9, %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x20e9c148 // shrq $32, %rcx
	LONG $0x904d8948 // movq %rcx, -112(%rbp)
	WORD $0x01b1 // movb $1, %cl
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB60_5:
	LONG $0xc0ba8b45; WORD $0x0001; BYTE $0x00 // movl 448(%r10), %r15d
	LONG $0xc89a8b41; WORD $0x0001; BYTE $0x00 // movl 456(%r10), %ebx
	LONG $0xcc9a8b45; WORD $0x0001; BYTE $0x00 // movl 460(%r10), %r11d
	LONG $0xfeaf0f4d // imulq %r14, %r15
	WORD $0x894c; BYTE $0xe7 // movq %r12, %rdi
	LONG $0x90658b4c // movq -112(%rbp), %r12
	WORD $0x3141; BYTE $0xdc // xorl %ebx, %r12d
	LONG $0x487d4262; WORD $0xc47c // vpbroadcastd %r12d, %zmm24
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	LONG $0x20ecc149 // shrq $32, %r12
	LONG $0xc4aa8b45; WORD $0x0001; BYTE $0x00 // movl 452(%r10), %r13d
	WORD $0x3145; BYTE $0xdd // xorl %r11d, %r13d
	WORD $0x314d; BYTE $0xe5 // xorq %r12, %r13
	LONG $0xb9a38d44; WORD $0x3779; BYTE $0x9e // leal -1640531527(%rbx), %r12d
	LONG $0xe9af0f4d // imulq %r9, %r13
	WORD $0x894d; BYTE $0xe9 // movq %r13, %r9
	LONG $0x20e9c149 // shrq $32, %r9
	WORD $0x3141; BYTE $0xc4 // xorl %eax, %r12d
	WORD $0x314d; BYTE $0xcc // xorq %r9, %r12
	LONG $0x858b8d45; WORD $0x67ae; BYTE $0xbb // leal -1150833019(%r11), %r9d
	WORD $0x3145; BYTE $0xcf // xorl %r9d, %r15d
	LONG $0x0a8b8d45; WORD $0xcf5d; BYTE $0x76 // leal 1993301258(%r11), %r9d
	LONG $0xe6af0f4d // imulq %r14, %r12
	LONG $0x487d4262; WORD $0xcf7c // vpbroadcastd %r15d, %zmm25
	WORD $0x894d; BYTE $0xe7 // movq %r12, %r15
	LONG $0x20efc149 // shrq $32, %r15
	WORD $0x3145; BYTE $0xcf // xorl %r9d, %r15d
	LONG $0x487d4262; WORD $0xd77c // vpbroadcastd %r15d, %zmm26
	LONG $0x728b8d44; WORD $0x6ef3; BYTE $0x3c // leal 1013904242(%rbx), %r9d
	WORD $0x3145; BYTE $0xcd // xorl %r9d, %r13d
	LONG $0x487d4262; WORD $0xdd7c // vpbroadcastd %r13d, %zmm27
	LONG $0x2b8b8d44; WORD $0xa66d; BYTE $0xda // leal -626627285(%rbx), %r9d
	LONG $0x487d4262; WORD $0xe17c // vpbroadcastd %r9d, %zmm28
	LONG $0x8f8b8d45; WORD $0x370b; BYTE $0x32 // leal 842468239(%r11), %r9d
	WORD $0x3145; BYTE $0xcc // xorl %r9d, %r12d
	LONG $0x487d4262; WORD $0xf47c // vpbroadcastd %r12d, %zmm30
	WORD $0x8949; BYTE $0xfc // movq %rdi, %r12
	LONG $0xe48b8d44; WORD $0xdde6; BYTE $0x78 // leal 2027808484(%rbx), %r9d
	LONG $0x487d4262; WORD $0xe97c // vpbroadcastd %r9d, %zmm29
	LONG $0x148b8d45; WORD $0x9eba; BYTE $0xed // leal -308364780(%r11), %r9d
	LONG $0x487d4262; WORD $0xf97c // vpbroadcastd %r9d, %zmm31
	LONG $0x9d8b8d44; WORD $0x1560; BYTE $0x17 // leal 387276957(%rbx), %r9d
	LONG $0x487dd262; WORD $0xe17c // vpbroadcastd %r9d, %zmm4
	LONG $0x998b8d45; WORD $0x0668; BYTE $0xa9 // leal -1459197799(%r11), %r9d
	LONG $0x487dc262; WORD $0xf97c // vpbroadcastd %r9d, %zmm23
	LONG $0x568b8d44; WORD $0x4cda; BYTE $0xb5 // leal -1253254570(%rbx), %r9d
	LONG $0x487dd262; WORD $0xd17c // vpbroadcastd %r9d, %zmm2
	LONG $0x1e8b8d45; WORD $0x6e17; BYTE $0x64 // leal 1684936478(%r11), %r9d
	LONG $0x487dd262; WORD $0xd97c // vpbroadcastd %r9d, %zmm3
	LONG $0x0f8b8d44; WORD $0x8454; BYTE $0x53 // leal 1401181199(%rbx), %r9d
	LONG $0x487dd262; WORD $0xf17c // vpbroadcastd %r9d, %zmm6
	LONG $0xa38b8d45; WORD $0xd5c5; BYTE $0x1f // leal 534103459(%r11), %r9d
	LONG $0x487dc262; WORD $0xe17c // vpbroadcastd %r9d, %zmm20
	LONG $0xc88b8d44; WORD $0xbbcd; BYTE $0xf1 // leal -239350328(%rbx), %r9d
	LONG $0x487dc262; WORD $0xe97c // vpbroadcastd %r9d, %zmm21
	LONG $0x288b8d45; WORD $0x3d74; BYTE $0xdb // leal -616729560(%r11), %r9d
	LONG $0x487dc262; WORD $0xd97c // vpbroadcastd %r9d, %zmm19
	LONG $0x4781c381; WORD $0x8ff3 // addl $-1879881855, %ebx
	LONG $0x487df262; WORD $0xfb7c // vpbroadcastd %ebx, %zmm7
	LONG $0xadc38141; WORD $0xa522; BYTE $0x96 // addl $-1767562579, %r11d
	LONG $0x487d5262; WORD $0xcb7c // vpbroadcastd %r11d, %zmm9
	LONG $0x05e0c149 // shlq $5, %r8
	QUAD $0x04025435487d1262 // vpmovzxdq 128(%r10,%r8), %zmm10
	LONG $0x40bd5162; WORD $0xd2ef // vpxorq %zmm10, %zmm24, %zmm10
	LONG $0x48ad7162; WORD $0xd0f4 // vpmuludq %zmm0, %zmm10, %zmm10
	LONG $0x40bdd162; WORD $0xd273; BYTE $0x20 // vpsrlq $32, %zmm10, %zmm24
	LONG $0x40b50162; WORD $0xc0ef // vpxorq %zmm24, %zmm25, %zmm24
	LONG $0x40bd6162; WORD $0xc1f4 // vpmuludq %zmm1, %zmm24, %zmm24
	LONG $0x40ad5162; WORD $0xd2ef // vpxorq %zmm10, %zmm26, %zmm10
	LONG $0x48ad7162; WORD $0xd1f4 // vpmuludq %zmm1, %zmm10, %zmm10
	LONG $0x40b5d162; WORD $0xd273; BYTE $0x20 // vpsrlq $32, %zmm10, %zmm25
	LONG $0x40bd0362; WORD $0xe125; BYTE $0x96 // vpternlogq $150, %zmm25, %zmm24, %zmm28
	LONG $0x40bd9162; WORD $0xd073; BYTE $0x20 // vpsrlq $32, %zmm24, %zmm24
	LONG $0x40a50162; WORD $0xc0ef // vpxorq %zmm24, %zmm27, %zmm24
	LONG $0x40bd6162; WORD $0xc0f4 // vpmuludq %zmm0, %zmm24, %zmm24
	LONG $0x40b59162; WORD $0xd073; BYTE $0x20 // vpsrlq $32, %zmm24, %zmm25
	LONG $0x408d0162; WORD $0xc9ef // vpxorq %zmm25, %zmm30, %zmm25
	LONG $0x40b56162; WORD $0xc9f4 // vpmuludq %zmm1, %zmm25, %zmm25
	LONG $0x40ad9162; WORD $0xd173; BYTE $0x20 // vpsrlq $32, %zmm25, %zmm26
	LONG $0x48ad0362; WORD $0xea25; BYTE $0x96 // vpternlogq $150, %zmm26, %zmm10, %zmm29
	LONG $0x409d7162; WORD $0xd0f4 // vpmuludq %zmm0, %zmm28, %zmm10
	LONG $0x40add162; WORD $0xd273; BYTE $0x20 // vpsrlq $32, %zmm10, %zmm26
	LONG $0x40bd0362; WORD $0xfa25; BYTE $0x96 // vpternlogq $150, %zmm26, %zmm24, %zmm31
	LONG $0x40856162; WORD $0xc1f4 // vpmuludq %zmm1, %zmm31, %zmm24
	LONG $0x40ad9162; WORD $0xd073; BYTE $0x20 // vpsrlq $32, %zmm24, %zmm26
	LONG $0x40b59362; WORD $0xe225; BYTE $0x96 // vpternlogq $150, %zmm26, %zmm25, %zmm4
	LONG $0x40956162; WORD $0xc8f4 // vpmuludq %zmm0, %zmm29, %zmm25
	LONG $0x40ad9162; WORD $0xd173; BYTE $0x20 // vpsrlq $32, %zmm25, %zmm26
	LONG $0x48ad8362; WORD $0xfa25; BYTE $0x96 // vpternlogq $150, %zmm26, %zmm10, %zmm23
	LONG $0x40c57162; WORD $0xd1f4 // vpmuludq %zmm1, %zmm23, %zmm10
	LONG $0x40c5d162; WORD $0xd273; BYTE $0x20 // vpsrlq $32, %zmm10, %zmm23
	LONG $0x40bdb362; WORD $0xd725; BYTE $0x96 // vpternlogq $150, %zmm23, %zmm24, %zmm2
	LONG $0x48ddf162; WORD $0xe0f4 // vpmuludq %zmm0, %zmm4, %zmm4
	LONG $0x40c5f162; WORD $0xd473; BYTE $0x20 // vpsrlq $32, %zmm4, %zmm23
	LONG $0x40b5b362; WORD $0xdf25; BYTE $0x96 // vpternlogq $150, %zmm23, %zmm25, %zmm3
	LONG $0x48e5f162; WORD $0xd9f4 // vpmuludq %zmm1, %zmm3, %zmm3
	LONG $0x40c5f162; WORD $0xd373; BYTE $0x20 // vpsrlq $32, %zmm3, %zmm23
	LONG $0x48adb362; WORD $0xf725; BYTE $0x96 // vpternlogq $150, %zmm23, %zmm10, %zmm6
	LONG $0x48edf162; WORD $0xd0f4 // vpmuludq %zmm0, %zmm2, %zmm2
	LONG $0x48adf162; WORD $0xd273; BYTE $0x20 // vpsrlq $32, %zmm2, %zmm10
	LONG $0x48ddc362; WORD $0xe225; BYTE $0x96 // vpternlogq $150, %zmm10, %zmm4, %zmm20
	LONG $0x40ddf162; WORD $0xe1f4 // vpmuludq %zmm1, %zmm20, %zmm4
	LONG $0x48adf162; WORD $0xd473; BYTE $0x20 // vpsrlq $32, %zmm4, %zmm10
	LONG $0x48e5c362; WORD $0xea25; BYTE $0x96 // vpternlogq $150, %zmm10, %zmm3, %zmm21
	LONG $0x48cdf162; WORD $0xd8f4 // vpmuludq %zmm0, %zmm6, %zmm3
	LONG $0x48cdf162; WORD $0xd373; BYTE $0x20 // vpsrlq $32, %zmm3, %zmm6
	LONG $0x40d57162; WORD $0xd0f4 // vpmuludq %zmm0, %zmm21, %zmm10
	LONG $0x48ede362; WORD $0xde25; BYTE $0x96 // vpternlogq $150, %zmm6, %zmm2, %zmm19
	LONG $0x40e5f162; WORD $0xd1f4 // vpmuludq %zmm1, %zmm19, %zmm2
	LONG $0x48cdf162; WORD $0xd273; BYTE $0x20 // vpsrlq $32, %zmm2, %zmm6
	LONG $0x48ddf362; WORD $0xfe25; BYTE $0x96 // vpternlogq $150, %zmm6, %zmm4, %zmm7
	LONG $0x48ddd162; WORD $0xd273; BYTE $0x20 // vpsrlq $32, %zmm10, %zmm4
	LONG $0x48e57362; WORD $0xcc25; BYTE $0x96 // vpternlogq $150, %zmm4, %zmm3, %zmm9
	LONG $0x487eb262; WORD $0x3c35; BYTE $0x07 // vpmovqd %zmm7, (%rdi,%r8)
	QUAD $0x02075435487eb262 // vpmovqd %zmm2, 64(%rdi,%r8)
	QUAD $0x04074c35487e3262 // vpmovqd %zmm9, 128(%rdi,%r8)
	QUAD $0x06075435487e3262 // vpmovqd %zmm10, 192(%rdi,%r8)
	WORD $0x8941; BYTE $0xc9 // movl %ecx, %r9d
	LONG $0x0001b841; WORD $0x0000 // movl $1, %r8d
	WORD $0xc931 // xorl %ecx, %ecx
	LONG $0x01c1f641 // testb $1, %r9b
	LONG $0x8d57b941; WORD $0xcd9e // movl $3449720151, %r9d
	LONG $0xfd26850f; WORD $0xffff // jne .LBB60_5
	// .LBB60_6:
	LONG $0x98458b48 // movq -104(%rbp), %rax
	WORD $0xe0c1; BYTE $0x06 // shll $6, %eax
	QUAD $0x01041472486dd162 // vpsrld $1, (%r12,%rax), %zmm2
	LONG $0x487c6162; WORD $0xc25b // vcvtdq2ps %zmm2, %zmm24
	QUAD $0x03371518487df262; WORD $0x0000 // vbroadcastss .LCPI60_3(%rip), %zmm2
	QUAD $0x03f10598586d6262; WORD $0x0000 // vfmadd132ps .LCPI60_2(%rip){1to16}, %zmm2, %zmm24
	LONG $0xa84d8b48 // movq -88(%rbp), %rcx
	LONG $0xb86d8b4c // movq -72(%rbp), %r13
	LONG $0xa904634a // movslq (%rcx,%r13,4), %rax
	LONG $0xa94c634a; BYTE $0x04 // movslq 4(%rcx,%r13,4), %rcx
	WORD $0xc839 // cmpl %ecx, %eax
	LONG $0x01048d0f; WORD $0x0000 // jge .LBB60_24
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	QUAD $0x03670d18487d6262; WORD $0x0000 // vbroadcastss .LCPI60_4(%rip), %zmm25
	LONG $0xb07d8b4c // movq -80(%rbp), %r15
	QUAD $0x03d90d18487d7262; WORD $0x0000 // vbroadcastss .LCPI60_11(%rip), %zmm9
	QUAD $0x030f1518487d7262; WORD $0x0000 // vbroadcastss .LCPI60_14(%rip), %zmm10
	QUAD $0x03791d18487de262; WORD $0x0000 // vbroadcastss .LCPI60_15(%rip), %zmm19
	QUAD $0x03272518487de262; WORD $0x0000 // vbroadcastss .LCPI60_16(%rip), %zmm20
	QUAD $0x032d2d58487de262; WORD $0x0000 // vpbroadcastd .LCPI60_19(%rip), %zmm21
	WORD $0x53eb // jmp .LBB60_8
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_11:
	QUAD $0x02c65c18487db262 // vbroadcastss 8(%rsi,%r8,8), %zmm3
	LONG $0x4864d162; WORD $0x5a59; BYTE $0x01 // vmulps 64(%r10), %zmm3, %zmm3
	LONG $0x486dd262; WORD $0x1ab8 // vfmadd231ps (%r10), %zmm2, %zmm3
	LONG $0x01478d4c // leaq 1(%rdi), %r8
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x3a // vmovaps %zmm3, (%rdx,%rdi)
	LONG $0x4034f162; WORD $0xcdc2; BYTE $0x07 // vcmpordps %zmm5, %zmm25, %k1
	LONG $0x49649162; WORD $0xc9c2; BYTE $0x05 // vcmpnltps %zmm25, %zmm3, %k1 {%k1}
	LONG $0x497c6162; WORD $0xcb28 // vmovaps %zmm3, %zmm25 {%k1}
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	WORD $0x3949; BYTE $0xc8 // cmpq %rcx, %r8
	LONG $0xfb3c840f; WORD $0xffff // je .LBB60_12
	// .LBB60_8:
	LONG $0xbf04634d // movslq (%r15,%rdi,4), %r8
	LONG $0xbf5c6349; BYTE $0x04 // movslq 4(%r15,%rdi,4), %rbx
	QUAD $0x00000000dd0c8d4c // leaq (,%rbx,8), %r9
	LONG $0x487db262; WORD $0x1418; BYTE $0xc6 // vbroadcastss (%rsi,%r8,8), %zmm2
	QUAD $0x00000010c51c8d4e // leaq 16(,%r8,8), %r11
	WORD $0x394d; BYTE $0xcb // cmpq %r9, %r11
	WORD $0x977d // jge .LBB60_11
	LONG $0xc61c8d4e // leaq (%rsi,%r8,8), %r11
	LONG $0xde1c8d48 // leaq (%rsi,%rbx,8), %rbx
	LONG $0x10c38349 // addq $16, %r11
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_10:
	LONG $0x487dd262; WORD $0x1b18 // vbroadcastss (%r11), %zmm3
	LONG $0x044b634d // movslq 4(%r11), %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x4865b262; WORD $0x14b8; BYTE $0x0a // vfmadd231ps (%rdx,%r9), %zmm3, %zmm2
	LONG $0x08c38349 // addq $8, %r11
	WORD $0x3949; BYTE $0xdb // cmpq %rbx, %r11
	WORD $0xe272 // jb .LBB60_10
	LONG $0xffff5de9; BYTE $0xff // jmp .LBB60_11
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_24:
	LONG $0xc87d8348; BYTE $0x00 // cmpq $0, -56(%rbp)
	QUAD $0x02e10d18487d7262; WORD $0x0000 // vbroadcastss .LCPI60_11(%rip), %zmm9
	QUAD $0x02171518487d7262; WORD $0x0000 // vbroadcastss .LCPI60_14(%rip), %zmm10
	QUAD $0x02811d18487de262; WORD $0x0000 // vbroadcastss .LCPI60_15(%rip), %zmm19
	QUAD $0x022f2518487de262; WORD $0x0000 // vbroadcastss .LCPI60_16(%rip), %zmm20
	LONG $0xfaae850f; WORD $0xffff // jne .LBB60_13
	LONG $0xfffb50e9; BYTE $0xff // jmp .LBB60_22
	// .LBB60_14:
	WORD $0x2948; BYTE $0xc1 // subq %rax, %rcx
	LONG $0x06e0c148 // shlq $6, %rax
	WORD $0x0148; BYTE $0xd0 // addq %rdx, %rax
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB60_15:
	LONG $0x487cd162; WORD $0x1828 // vmovaps (%r8), %zmm3
	LONG $0x48649162; WORD $0xd95c // vsubps %zmm25, %zmm3, %zmm3
	LONG $0x4824f162; WORD $0xdb5f // vmaxps %zmm3, %zmm11, %zmm3
	LONG $0x4814f162; WORD $0xdb5d // vminps %zmm3, %zmm13, %zmm3
	LONG $0x487cd162; WORD $0xe028 // vmovaps %zmm8, %zmm4
	LONG $0x4865d262; WORD $0xe6ba // vfmsub231ps %zmm14, %zmm3, %zmm4
	LONG $0x485cd162; WORD $0xf058 // vaddps %zmm8, %zmm4, %zmm6
	LONG $0x484dd262; WORD $0xdfb8 // vfmadd231ps %zmm15, %zmm6, %zmm3
	LONG $0x484db262; WORD $0xd8b8 // vfmadd231ps %zmm16, %zmm6, %zmm3
	LONG $0x487cd162; WORD $0xf128 // vmovaps %zmm9, %zmm6
	LONG $0x4865b262; WORD $0xf1a8 // vfmadd213ps %zmm17, %zmm3, %zmm6
	LONG $0x4865d262; WORD $0xf4a8 // vfmadd213ps %zmm12, %zmm3, %zmm6
	LONG $0x4865d262; WORD $0xf2a8 // vfmadd213ps %zmm10, %zmm3, %zmm6
	LONG $0x4865b262; WORD $0xf3a8 // vfmadd213ps %zmm19, %zmm3, %zmm6
	LONG $0x4865b262; WORD $0xf4a8 // vfmadd213ps %zmm20, %zmm3, %zmm6
	LONG $0x4864f162; WORD $0xfb59 // vmulps %zmm3, %zmm3, %zmm7
	LONG $0x484df262; WORD $0xfba8 // vfmadd213ps %zmm3, %zmm6, %zmm7
	LONG $0x4844b162; WORD $0xda58 // vaddps %zmm18, %zmm7, %zmm3
	LONG $0x485df162; WORD $0xf472; BYTE $0x17 // vpslld $23, %zmm4, %zmm4
	LONG $0x485df162; WORD $0xdbfe // vpaddd %zmm3, %zmm4, %zmm3
	LONG $0x48fdd162; WORD $0x187f // vmovdqa64 %zmm3, (%r8)
	LONG $0x486cf162; WORD $0xd358 // vaddps %zmm3, %zmm2, %zmm2
	LONG $0x40c08349 // addq $64, %r8
	WORD $0xff48; BYTE $0xcf // decq %rdi
	LONG $0xff6e850f; WORD $0xffff // jne .LBB60_15
	LONG $0x403cf162; WORD $0xda59 // vmulps %zmm2, %zmm24, %zmm3
	LONG $0xe4efd9c5 // vpxor %xmm4, %xmm4, %xmm4
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	QUAD $0x01001518487d7262; WORD $0x0000 // vbroadcastss .LCPI60_17(%rip), %zmm10
	QUAD $0x015e1d58487de262; WORD $0x0000 // vpbroadcastd .LCPI60_19(%rip), %zmm19
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB60_17:
	LONG $0x487cd162; WORD $0x3828 // vmovaps (%r8), %zmm7
	LONG $0x4844b162; WORD $0xcac2; BYTE $0x00 // vcmpeqps %zmm18, %zmm7, %k1
	LONG $0xc96c3162; WORD $0xce57 // vxorps %zmm22, %zmm2, %zmm9 {%k1} {z}
	LONG $0x4834f162; WORD $0xd256 // vorps %zmm2, %zmm9, %zmm2
	LONG $0x4834f162; WORD $0xff55 // vandnps %zmm7, %zmm9, %zmm7
	LONG $0x485cf162; WORD $0xe758 // vaddps %zmm7, %zmm4, %zmm4
	LONG $0x4834f162; WORD $0xfe56 // vorps %zmm6, %zmm9, %zmm7
	LONG $0x4864f162; WORD $0xccc2; BYTE $0x01 // vcmpltps %zmm4, %zmm3, %k1
	LONG $0xc944b162; WORD $0xfe57 // vxorps %zmm22, %zmm7, %zmm7 {%k1} {z}
	LONG $0x4844f162; WORD $0xf656 // vorps %zmm6, %zmm7, %zmm6
	LONG $0x4844d162; WORD $0xfa54 // vandps %zmm10, %zmm7, %zmm7
	LONG $0x4835b362; WORD $0xfb25; BYTE $0xf8 // vpternlogd $248, %zmm19, %zmm9, %zmm7
	LONG $0x48fdd162; WORD $0x387f // vmovdqa64 %zmm7, (%r8)
	LONG $0x40c08349 // addq $64, %r8
	WORD $0xff48; BYTE $0xcf // decq %rdi
	WORD $0xa675 // jne .LBB60_17
	LONG $0x48edf362; WORD $0xd225; BYTE $0x0f // vpternlogq $15, %zmm2, %zmm2, %zmm2
	LONG $0x484cd162; WORD $0xda55 // vandnps %zmm10, %zmm6, %zmm3
	WORD $0x23eb // jmp .LBB60_19
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_21:
	LONG $0x497db162; WORD $0xf66f // vmovdqa32 %zmm22, %zmm6 {%k1}
	LONG $0x4865f362; WORD $0xf425; BYTE $0xca // vpternlogd $202, %zmm4, %zmm3, %zmm6
	LONG $0x48fdf162; WORD $0x307f // vmovdqa64 %zmm6, (%rax)
	WORD $0x8948; BYTE $0xf8 // movq %rdi, %rax
	LONG $0xf9ec840f; WORD $0xffff // je .LBB60_22
	// .LBB60_19:
	LONG $0x487cf162; WORD $0x2028 // vmovaps (%rax), %zmm4
	LONG $0x485cb162; WORD $0xcdc2; BYTE $0x00 // vcmpeqps %zmm21, %zmm4, %k1
	LONG $0x40788d48 // leaq 64(%rax), %rdi
	LONG $0x48fdf162; WORD $0xf26f // vmovdqa64 %zmm2, %zmm6
	LONG $0x01e98348 // subq $1, %rcx
	WORD $0xc774 // je .LBB60_21
	LONG $0xf6efc9c5 // vpxor %xmm6, %xmm6, %xmm6
	WORD $0xc1eb // jmp .LBB60_21
	// .LBB60_23:
	LONG $0x48c48348 // addq $72, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq

	// Constants.
	QUAD $0xcccccccccccccccc
	QUAD $0xcccccccccccccccc
	QUAD $0xcccccccccccccccc
	QUAD $0x0dcccccccccccccc
	QUAD $0xffc1c00000c0cafb
	QUAD $0xa43df326b6007fff
	QUAD $0xf73f80000038e3b9
	QUAD $0x00c0000000be7fff
	QUAD $0x003baaee632f8000
	QUAD $0xa2b94cab58ff8000
	QUAD $0x8e3f3504f3bec093
	QUAD $0x784b800000b5bfbe
	QUAD $0x00c1f000003d2aaa
	QUAD $0x83bdf1724dbf8000
	QUAD $0x00b7f789373e1199
	QUAD $0xb0bdfda1eecb4000
	QUAD $0x00be2aaaa342fa23
	QUAD $0x8e3f000000c22000
	QUAD $0x003de7175035bfbe
	QUAD $0x0040000000b4c000
	QUAD $0x003e4cd2a1ff0000
	QUAD $0xf3ba5ccf5bbf0000
	QUAD $0x133f9075dabcdc10
	QUAD $0x003e095d4e3d3727
	QUAD $0x003ab6a1c6800000
	QUAD $0x007f800000408000
	QUAD $0xee3e2aaaab422000
	QUAD $0x01be2ab1703c0887
	QUAD $0x00b70fea2e000000
	QUAD $0x3b42d0000042b200
	QUAD $0x00c2ae0000bfb8aa
	QUAD $0xcc3f4c422a42ae00
	QUAD $0xd430000000b90b9c
	QUAD $0xbf42b000003e0375
	QUAD $0x003fb8aa3b3c0883
	QUAD $0x7b3dd85b8442a000
	QUAD $0x00bab6061739514e
	QUAD $0x003d8da1d5c2d000
	QUAD $0x007fffffff3f3172
	QUAD $0xa54b400000008000
	QUAD $0x22bcbcf34d3d2aaa
	QUAD $0x67418aac043f22ab
	QUAD $0x003b4f7ed337ccf5
	QUAD $0x003eaaaaa3bf3172
	QUAD $0xfc36747aa37fc000
	QUAD $0x07cccccccc43b46f
	QUAD $0x53bc91a62633145c
	QUAD $0x1800000000d2511f
	QUAD $0x00bff921fb54442d
	QUAD $0x00c0100000000000
	QUAD $0x003fd00000000000
	QUAD $0x57bff00000100000
	QUAD $0x0400000000cd9e8d
	QUAD $0x8300000000000000
	QUAD $0x103fe45f306dc9c8
	QUAD $0xcc00000000000000
	QUAD $0xcccccccccccccccc
	QUAD $0xcccccccccccccccc
	QUAD $0xcccccccccccccccc
	QUAD $0x08cccccccccccccc
	QUAD $0x0900000000000000
	QUAD $0x0a00000000000000
	QUAD $0x0b00000000000000
	QUAD $0x0c00000000000000
	QUAD $0x0d00000000000000
	QUAD $0x0e00000000000000
	QUAD $0x0f00000000000000
	QUAD $0x0000000000000000
	QUAD $0x0100000000000000
	QUAD $0x0200000000000000
	QUAD $0x0300000000000000
	QUAD $0x0400000000000000
	QUAD $0x0500000000000000
	QUAD $0x0600000000000000
	QUAD $0x0700000000000000
	QUAD $0x0000000000000000
	QUAD $0x0200000001000000
	QUAD $0x0400000003000000
	QUAD $0x0600000005000000
	QUAD $0x0800000007000000
	QUAD $0x0a00000009000000
	QUAD $0x0c0000000b000000
	QUAD $0x0e0000000d000000
	QUAD $0x000000000f000000
	QUAD $0x8000000040000000
	QUAD $0x00000000c0000000
	QUAD $0x8000000140000001
	QUAD $0x00000001c0000001
	QUAD $0x8000000240000002
	QUAD $0x00000002c0000002
	QUAD $0x8000000340000003
	QUAD $0x00000003c0000003
	QUAD $0x8000000040000000
	QUAD $0x00000000c0000000
	QUAD $0x8000000140000001
	QUAD $0x00000001c0000001
	QUAD $0x0100000000000000
	QUAD $0x0200000000000000
	QUAD $0x0300000000000000
	LONG $0x00000000; WORD $0x0000; BYTE $0x00
