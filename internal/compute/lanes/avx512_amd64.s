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
	QUAD $0x363a0518487df262; WORD $0x0001 // vbroadcastss .LCPI1_0(%rip), %zmm0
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
	QUAD $0x36660518487df262; WORD $0x0001 // vbroadcastss .LCPI2_0(%rip), %zmm0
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
	QUAD $0x34ce0518487df262; WORD $0x0001 // vbroadcastss .LCPI4_0(%rip), %zmm0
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
	QUAD $0x35660518487df262; WORD $0x0001 // vbroadcastss .LCPI5_0(%rip), %zmm0
	QUAD $0x351c0d18487df262; WORD $0x0001 // vbroadcastss .LCPI5_1(%rip), %zmm1
	QUAD $0x349a1518487df262; WORD $0x0001 // vbroadcastss .LCPI5_2(%rip), %zmm2
	QUAD $0x35341d18487df262; WORD $0x0001 // vbroadcastss .LCPI5_3(%rip), %zmm3
	QUAD $0x356e2518487df262; WORD $0x0001 // vbroadcastss .LCPI5_4(%rip), %zmm4
	QUAD $0x345c2d18487df262; WORD $0x0001 // vbroadcastss .LCPI5_5(%rip), %zmm5
	QUAD $0x35223518487df262; WORD $0x0001 // vbroadcastss .LCPI5_6(%rip), %zmm6
	QUAD $0x34b43d18487df262; WORD $0x0001 // vbroadcastss .LCPI5_7(%rip), %zmm7
	QUAD $0x34c60518487d7262; WORD $0x0001 // vbroadcastss .LCPI5_8(%rip), %zmm8
	QUAD $0x343c0d18487d7262; WORD $0x0001 // vbroadcastss .LCPI5_9(%rip), %zmm9
	QUAD $0x34ae1518487d7262; WORD $0x0001 // vbroadcastss .LCPI5_10(%rip), %zmm10
	QUAD $0x34541d18487d7262; WORD $0x0001 // vbroadcastss .LCPI5_11(%rip), %zmm11
	QUAD $0x34562558487d7262; WORD $0x0001 // vpbroadcastd .LCPI5_12(%rip), %zmm12
	QUAD $0x33e82d18487d7262; WORD $0x0001 // vbroadcastss .LCPI5_13(%rip), %zmm13
	QUAD $0x33de3558487d7262; WORD $0x0001 // vpbroadcastd .LCPI5_13(%rip), %zmm14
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
	QUAD $0x331a0518487df262; WORD $0x0001 // vbroadcastss .LCPI6_0(%rip), %zmm0
	QUAD $0x33cc0d18487df262; WORD $0x0001 // vbroadcastss .LCPI6_1(%rip), %zmm1
	QUAD $0x33be1518487df262; WORD $0x0001 // vbroadcastss .LCPI6_2(%rip), %zmm2
	QUAD $0x33101d18487df262; WORD $0x0001 // vbroadcastss .LCPI6_3(%rip), %zmm3
	QUAD $0x33ee2518487df262; WORD $0x0001 // vbroadcastss .LCPI6_4(%rip), %zmm4
	QUAD $0x32dc2d18487df262; WORD $0x0001 // vbroadcastss .LCPI6_5(%rip), %zmm5
	QUAD $0x333e3518487df262; WORD $0x0001 // vbroadcastss .LCPI6_6(%rip), %zmm6
	QUAD $0x33983d18487df262; WORD $0x0001 // vbroadcastss .LCPI6_7(%rip), %zmm7
	QUAD $0x33460518487d7262; WORD $0x0001 // vbroadcastss .LCPI6_8(%rip), %zmm8
	QUAD $0x32bc0d18487d7262; WORD $0x0001 // vbroadcastss .LCPI6_9(%rip), %zmm9
	QUAD $0x332e1518487d7262; WORD $0x0001 // vbroadcastss .LCPI6_10(%rip), %zmm10
	QUAD $0x32d41d18487d7262; WORD $0x0001 // vbroadcastss .LCPI6_11(%rip), %zmm11
	QUAD $0x32722558487d7262; WORD $0x0001 // vpbroadcastd .LCPI6_12(%rip), %zmm12
	QUAD $0x33642d18487d7262; WORD $0x0001 // vbroadcastss .LCPI6_13(%rip), %zmm13
	QUAD $0x331a3518487d7262; WORD $0x0001 // vbroadcastss .LCPI6_14(%rip), %zmm14
	QUAD $0x32b83d58487d7262; WORD $0x0001 // vpbroadcastd .LCPI6_15(%rip), %zmm15
	QUAD $0x324a0518487de262; WORD $0x0001 // vbroadcastss .LCPI6_12(%rip), %zmm16
	QUAD $0x32740d18487de262; WORD $0x0001 // vbroadcastss .LCPI6_16(%rip), %zmm17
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
	LONG $0x029f8e0f; WORD $0x0000 // jle .LBB7_7
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	QUAD $0x30e00558487df262; WORD $0x0001 // vpbroadcastd .LCPI7_0(%rip), %zmm0
	QUAD $0x315a0d58487df262; WORD $0x0001 // vpbroadcastd .LCPI7_1(%rip), %zmm1
	QUAD $0x31441558487df262; WORD $0x0001 // vpbroadcastd .LCPI7_2(%rip), %zmm2
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x30d42518487df262; WORD $0x0001 // vbroadcastss .LCPI7_20(%rip), %zmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	QUAD $0x308a3558487df262; WORD $0x0001 // vpbroadcastd .LCPI7_3(%rip), %zmm6
	QUAD $0x308c3d18487df262; WORD $0x0001 // vbroadcastss .LCPI7_21(%rip), %zmm7
	QUAD $0x307a0558487d7262; WORD $0x0001 // vpbroadcastd .LCPI7_4(%rip), %zmm8
	QUAD $0x30a00d58487d7262; WORD $0x0001 // vpbroadcastd .LCPI7_5(%rip), %zmm9
	QUAD $0x30aa1518487d7262; WORD $0x0001 // vbroadcastss .LCPI7_6(%rip), %zmm10
	QUAD $0x316c1d18487d7262; WORD $0x0001 // vbroadcastss .LCPI7_7(%rip), %zmm11
	QUAD $0x309a2518487d7262; WORD $0x0001 // vbroadcastss .LCPI7_8(%rip), %zmm12
	QUAD $0x304c2d18487d7262; WORD $0x0001 // vbroadcastss .LCPI7_9(%rip), %zmm13
	QUAD $0x30963518487d7262; WORD $0x0001 // vbroadcastss .LCPI7_10(%rip), %zmm14
	QUAD $0x30803d18487d7262; WORD $0x0001 // vbroadcastss .LCPI7_11(%rip), %zmm15
	QUAD $0x30ea0518487de262; WORD $0x0001 // vbroadcastss .LCPI7_12(%rip), %zmm16
	QUAD $0x30a00d18487de262; WORD $0x0001 // vbroadcastss .LCPI7_13(%rip), %zmm17
	QUAD $0x302a1518487de262; WORD $0x0001 // vbroadcastss .LCPI7_14(%rip), %zmm18
	QUAD $0x314c1d18487de262; WORD $0x0001 // vbroadcastss .LCPI7_15(%rip), %zmm19
	QUAD $0x306e2518487de262; WORD $0x0001 // vbroadcastss .LCPI7_16(%rip), %zmm20
	QUAD $0x307c2d18487de262; WORD $0x0001 // vbroadcastss .LCPI7_17(%rip), %zmm21
	QUAD $0x31023518487de262; WORD $0x0001 // vbroadcastss .LCPI7_18(%rip), %zmm22
	QUAD $0x30943d18487de262; WORD $0x0001 // vbroadcastss .LCPI7_22(%rip), %zmm23
	QUAD $0x2ffe0518487d6262; WORD $0x0001 // vbroadcastss .LCPI7_0(%rip), %zmm24
	QUAD $0x31140d18487d6262; WORD $0x0001 // vbroadcastss .LCPI7_23(%rip), %zmm25
	LONG $0x0000a0e9; BYTE $0x00 // jmp .LBB7_2
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB7_4:
	LONG $0x402df162; WORD $0xdefe // vpaddd %zmm6, %zmm26, %zmm3
	LONG $0x402df162; WORD $0xe372; BYTE $0x17 // vpsrad $23, %zmm3, %zmm26
	LONG $0x487c0162; WORD $0xda5b // vcvtdq2ps %zmm26, %zmm27
	LONG $0x4865d162; WORD $0xd8db // vpandd %zmm8, %zmm3, %zmm3
	LONG $0x4865d162; WORD $0xd9fe // vpaddd %zmm9, %zmm3, %zmm3
	LONG $0x4864d162; WORD $0xda58 // vaddps %zmm10, %zmm3, %zmm3
	LONG $0x487c4162; WORD $0xd328 // vmovaps %zmm11, %zmm26
	LONG $0x48654262; WORD $0xd4a8 // vfmadd213ps %zmm12, %zmm3, %zmm26
	LONG $0x48654262; WORD $0xd5a8 // vfmadd213ps %zmm13, %zmm3, %zmm26
	LONG $0x48654262; WORD $0xd6a8 // vfmadd213ps %zmm14, %zmm3, %zmm26
	LONG $0x48654262; WORD $0xd7a8 // vfmadd213ps %zmm15, %zmm3, %zmm26
	LONG $0x48652262; WORD $0xd0a8 // vfmadd213ps %zmm16, %zmm3, %zmm26
	LONG $0x48652262; WORD $0xd1a8 // vfmadd213ps %zmm17, %zmm3, %zmm26
	LONG $0x48652262; WORD $0xd2a8 // vfmadd213ps %zmm18, %zmm3, %zmm26
	LONG $0x48652262; WORD $0xd3a8 // vfmadd213ps %zmm19, %zmm3, %zmm26
	LONG $0x48646162; WORD $0xe359 // vmulps %zmm3, %zmm3, %zmm28
	LONG $0x48640162; WORD $0xec59 // vmulps %zmm28, %zmm3, %zmm29
	LONG $0x40242162; WORD $0xf459 // vmulps %zmm20, %zmm27, %zmm30
	LONG $0x401d2262; WORD $0xf5b8 // vfmadd231ps %zmm21, %zmm28, %zmm30
	LONG $0x402d0262; WORD $0xf5b8 // vfmadd231ps %zmm29, %zmm26, %zmm30
	LONG $0x48640162; WORD $0xd658 // vaddps %zmm30, %zmm3, %zmm26
	LONG $0x40252262; WORD $0xd6b8 // vfmadd231ps %zmm22, %zmm27, %zmm26
	// .LBB7_5:
	LONG $0x487c6162; WORD $0x1429; BYTE $0x31 // vmovaps %zmm26, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0x00f7840f; WORD $0x0000 // je .LBB7_6
	// .LBB7_2:
	LONG $0x48fd6162; WORD $0x146f; BYTE $0x32 // vmovdqa64 (%rdx,%rsi), %zmm26
	LONG $0x402d6162; WORD $0xd8fe // vpaddd %zmm0, %zmm26, %zmm27
	LONG $0x48750162; WORD $0xe2fa // vpsubd %zmm26, %zmm1, %zmm28
	LONG $0x40250162; WORD $0xdceb // vpord %zmm28, %zmm27, %zmm27
	LONG $0x4025f262; WORD $0xc227 // vptestmd %zmm2, %zmm27, %k0
	LONG $0xc098f8c5 // kortestw %k0, %k0
	LONG $0xff3e840f; WORD $0xffff // je .LBB7_4
	QUAD $0x30130dc2502cf162; WORD $0x0001; BYTE $0x01 // vcmpltps .LCPI7_19(%rip){1to16}, %zmm26, %k1
	LONG $0x487c0162; WORD $0xda28 // vmovaps %zmm26, %zmm27
	LONG $0x412c6162; WORD $0xdc59 // vmulps %zmm4, %zmm26, %zmm27 {%k1}
	LONG $0x40256162; WORD $0xdefe // vpaddd %zmm6, %zmm27, %zmm27
	LONG $0x401d9162; WORD $0xe372; BYTE $0x17 // vpsrad $23, %zmm27, %zmm28
	LONG $0x487c0162; WORD $0xe45b // vcvtdq2ps %zmm28, %zmm28
	LONG $0x411c6162; WORD $0xe758 // vaddps %zmm7, %zmm28, %zmm28 {%k1}
	LONG $0x40254162; WORD $0xd8db // vpandd %zmm8, %zmm27, %zmm27
	LONG $0x40254162; WORD $0xd9fe // vpaddd %zmm9, %zmm27, %zmm27
	LONG $0x40244162; WORD $0xda58 // vaddps %zmm10, %zmm27, %zmm27
	LONG $0x487c4162; WORD $0xeb28 // vmovaps %zmm11, %zmm29
	LONG $0x40254262; WORD $0xeca8 // vfmadd213ps %zmm12, %zmm27, %zmm29
	LONG $0x40254262; WORD $0xeda8 // vfmadd213ps %zmm13, %zmm27, %zmm29
	LONG $0x40254262; WORD $0xeea8 // vfmadd213ps %zmm14, %zmm27, %zmm29
	LONG $0x40254262; WORD $0xefa8 // vfmadd213ps %zmm15, %zmm27, %zmm29
	LONG $0x40252262; WORD $0xe8a8 // vfmadd213ps %zmm16, %zmm27, %zmm29
	LONG $0x40252262; WORD $0xe9a8 // vfmadd213ps %zmm17, %zmm27, %zmm29
	LONG $0x40252262; WORD $0xeaa8 // vfmadd213ps %zmm18, %zmm27, %zmm29
	LONG $0x40252262; WORD $0xeba8 // vfmadd213ps %zmm19, %zmm27, %zmm29
	LONG $0x40240162; WORD $0xf359 // vmulps %zmm27, %zmm27, %zmm30
	LONG $0x40240162; WORD $0xfe59 // vmulps %zmm30, %zmm27, %zmm31
	LONG $0x401cb162; WORD $0xdc59 // vmulps %zmm20, %zmm28, %zmm3
	LONG $0x400db262; WORD $0xddb8 // vfmadd231ps %zmm21, %zmm30, %zmm3
	LONG $0x40159262; WORD $0xdfb8 // vfmadd231ps %zmm31, %zmm29, %zmm3
	LONG $0x4024f162; WORD $0xdb58 // vaddps %zmm3, %zmm27, %zmm3
	LONG $0x401db262; WORD $0xdeb8 // vfmadd231ps %zmm22, %zmm28, %zmm3
	LONG $0x402cb162; WORD $0xcfc2; BYTE $0x04 // vcmpneqps %zmm23, %zmm26, %k1
	LONG $0x4145f262; WORD $0xdb65 // vblendmps %zmm3, %zmm23, %zmm3 {%k1}
	LONG $0x402cf162; WORD $0xcdc2; BYTE $0x04 // vcmpneqps %zmm5, %zmm26, %k1
	LONG $0x48549162; WORD $0xd2c2; BYTE $0x02 // vcmpleps %zmm26, %zmm5, %k2
	LONG $0x413df262; WORD $0xdb65 // vblendmps %zmm3, %zmm24, %zmm3 {%k1}
	LONG $0x42356262; WORD $0xd365 // vblendmps %zmm3, %zmm25, %zmm26 {%k2}
	LONG $0xfffef5e9; BYTE $0xff // jmp .LBB7_5
	// .LBB7_6:
	BYTE $0x5d // popq %rbp
	// .LBB7_7:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// log1p_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x02048e0f; WORD $0x0000 // jle .LBB8_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	QUAD $0x2e0c0518487df262; WORD $0x0001 // vbroadcastss .LCPI8_0(%rip), %zmm0
	QUAD $0x2f0e0d18487df262; WORD $0x0001 // vbroadcastss .LCPI8_1(%rip), %zmm1
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x2e1e1518487df262; WORD $0x0001 // vbroadcastss .LCPI8_2(%rip), %zmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	QUAD $0x2dd42558487df262; WORD $0x0001 // vpbroadcastd .LCPI8_3(%rip), %zmm4
	QUAD $0x2dd62d18487df262; WORD $0x0001 // vbroadcastss .LCPI8_4(%rip), %zmm5
	QUAD $0x2dc43558487df262; WORD $0x0001 // vpbroadcastd .LCPI8_5(%rip), %zmm6
	QUAD $0x2dea3d58487df262; WORD $0x0001 // vpbroadcastd .LCPI8_6(%rip), %zmm7
	QUAD $0x2df40518487d7262; WORD $0x0001 // vbroadcastss .LCPI8_7(%rip), %zmm8
	QUAD $0x2eb60d18487d7262; WORD $0x0001 // vbroadcastss .LCPI8_8(%rip), %zmm9
	QUAD $0x2de41518487d7262; WORD $0x0001 // vbroadcastss .LCPI8_9(%rip), %zmm10
	QUAD $0x2d961d18487d7262; WORD $0x0001 // vbroadcastss .LCPI8_10(%rip), %zmm11
	QUAD $0x2de02518487d7262; WORD $0x0001 // vbroadcastss .LCPI8_11(%rip), %zmm12
	QUAD $0x2dca2d18487d7262; WORD $0x0001 // vbroadcastss .LCPI8_12(%rip), %zmm13
	QUAD $0x2e343518487d7262; WORD $0x0001 // vbroadcastss .LCPI8_13(%rip), %zmm14
	QUAD $0x2dea3d18487d7262; WORD $0x0001 // vbroadcastss .LCPI8_14(%rip), %zmm15
	QUAD $0x2d740518487de262; WORD $0x0001 // vbroadcastss .LCPI8_15(%rip), %zmm16
	QUAD $0x2e960d18487de262; WORD $0x0001 // vbroadcastss .LCPI8_16(%rip), %zmm17
	QUAD $0x2db81518487de262; WORD $0x0001 // vbroadcastss .LCPI8_17(%rip), %zmm18
	QUAD $0x2dc61d18487de262; WORD $0x0001 // vbroadcastss .LCPI8_18(%rip), %zmm19
	QUAD $0x2e4c2518487de262; WORD $0x0001 // vbroadcastss .LCPI8_19(%rip), %zmm20
	QUAD $0x2dde2d18487de262; WORD $0x0001 // vbroadcastss .LCPI8_20(%rip), %zmm21
	QUAD $0x2d483518487de262; WORD $0x0001 // vbroadcastss .LCPI8_21(%rip), %zmm22
	QUAD $0x2e5e3d18487de262; WORD $0x0001 // vbroadcastss .LCPI8_22(%rip), %zmm23
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB8_2:
	LONG $0x487c6162; WORD $0x0428; BYTE $0x32 // vmovaps (%rdx,%rsi), %zmm24
	LONG $0x403c6162; WORD $0xc858 // vaddps %zmm0, %zmm24, %zmm25
	LONG $0x4034f162; WORD $0xc9c2; BYTE $0x01 // vcmpltps %zmm1, %zmm25, %k1
	LONG $0x4034b162; WORD $0xd5c2; BYTE $0x04 // vcmpneqps %zmm21, %zmm25, %k2
	LONG $0x4034f162; WORD $0xdbc2; BYTE $0x04 // vcmpneqps %zmm3, %zmm25, %k3
	LONG $0x48649162; WORD $0xe1c2; BYTE $0x02 // vcmpleps %zmm25, %zmm3, %k4
	LONG $0x40344162; WORD $0xd058 // vaddps %zmm8, %zmm25, %zmm26
	LONG $0x403c0162; WORD $0xc25c // vsubps %zmm26, %zmm24, %zmm24
	LONG $0x403c0162; WORD $0xc15e // vdivps %zmm25, %zmm24, %zmm24
	LONG $0x41346162; WORD $0xca59 // vmulps %zmm2, %zmm25, %zmm25 {%k1}
	LONG $0x40356162; WORD $0xccfe // vpaddd %zmm4, %zmm25, %zmm25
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
	LONG $0x403cf162; WORD $0xcbc2; BYTE $0x03 // vcmpunordps %zmm3, %zmm24, %k1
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
	QUAD $0x2d7e051948fdf262; WORD $0x0001 // vbroadcastsd .LCPI9_0(%rip), %zmm0
	QUAD $0x2d340d1948fdf262; WORD $0x0001 // vbroadcastsd .LCPI9_1(%rip), %zmm1
	QUAD $0x2d1a151948fdf262; WORD $0x0001 // vbroadcastsd .LCPI9_2(%rip), %zmm2
	QUAD $0x2d481d1948fdf262; WORD $0x0001 // vbroadcastsd .LCPI9_3(%rip), %zmm3
	QUAD $0x2bf62518487df262; WORD $0x0001 // vbroadcastss .LCPI9_4(%rip), %zmm4
	QUAD $0x2bb82d18487df262; WORD $0x0001 // vbroadcastss .LCPI9_5(%rip), %zmm5
	QUAD $0x2d22351948fdf262; WORD $0x0001 // vbroadcastsd .LCPI9_6(%rip), %zmm6
	QUAD $0x2d003d1948fdf262; WORD $0x0001 // vbroadcastsd .LCPI9_7(%rip), %zmm7
	QUAD $0x2caa0518487d7262; WORD $0x0001 // vbroadcastss .LCPI9_8(%rip), %zmm8
	QUAD $0x2ba80d18487d7262; WORD $0x0001 // vbroadcastss .LCPI9_9(%rip), %zmm9
	QUAD $0x2c6a1518487d7262; WORD $0x0001 // vbroadcastss .LCPI9_10(%rip), %zmm10
	QUAD $0x2bcc1d18487d7262; WORD $0x0001 // vbroadcastss .LCPI9_11(%rip), %zmm11
	QUAD $0x2c962518487d7262; WORD $0x0001 // vbroadcastss .LCPI9_12(%rip), %zmm12
	QUAD $0x2c602d18487d7262; WORD $0x0001 // vbroadcastss .LCPI9_13(%rip), %zmm13
	QUAD $0x2c723518487d7262; WORD $0x0001 // vbroadcastss .LCPI9_14(%rip), %zmm14
	QUAD $0x2bc83d18487d7262; WORD $0x0001 // vbroadcastss .LCPI9_15(%rip), %zmm15
	QUAD $0x2bfe0558487de262; WORD $0x0001 // vpbroadcastd .LCPI9_16(%rip), %zmm16
	QUAD $0x2bcc0d58487de262; WORD $0x0001 // vpbroadcastd .LCPI9_17(%rip), %zmm17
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
	QUAD $0x2b5e051948fdf262; WORD $0x0001 // vbroadcastsd .LCPI10_0(%rip), %zmm0
	QUAD $0x2b140d1948fdf262; WORD $0x0001 // vbroadcastsd .LCPI10_1(%rip), %zmm1
	QUAD $0x2afa151948fdf262; WORD $0x0001 // vbroadcastsd .LCPI10_2(%rip), %zmm2
	QUAD $0x2b281d1948fdf262; WORD $0x0001 // vbroadcastsd .LCPI10_3(%rip), %zmm3
	QUAD $0x29d62518487df262; WORD $0x0001 // vbroadcastss .LCPI10_4(%rip), %zmm4
	QUAD $0x29982d18487df262; WORD $0x0001 // vbroadcastss .LCPI10_5(%rip), %zmm5
	QUAD $0x2b02351948fdf262; WORD $0x0001 // vbroadcastsd .LCPI10_6(%rip), %zmm6
	QUAD $0x2ae03d1948fdf262; WORD $0x0001 // vbroadcastsd .LCPI10_7(%rip), %zmm7
	QUAD $0x2a8a0518487d7262; WORD $0x0001 // vbroadcastss .LCPI10_8(%rip), %zmm8
	QUAD $0x29880d18487d7262; WORD $0x0001 // vbroadcastss .LCPI10_9(%rip), %zmm9
	QUAD $0x2a4a1518487d7262; WORD $0x0001 // vbroadcastss .LCPI10_10(%rip), %zmm10
	QUAD $0x29ac1d18487d7262; WORD $0x0001 // vbroadcastss .LCPI10_11(%rip), %zmm11
	QUAD $0x2a762518487d7262; WORD $0x0001 // vbroadcastss .LCPI10_12(%rip), %zmm12
	QUAD $0x2a402d18487d7262; WORD $0x0001 // vbroadcastss .LCPI10_13(%rip), %zmm13
	QUAD $0x2a523518487d7262; WORD $0x0001 // vbroadcastss .LCPI10_14(%rip), %zmm14
	QUAD $0x29a83d18487d7262; WORD $0x0001 // vbroadcastss .LCPI10_15(%rip), %zmm15
	QUAD $0x29de0558487de262; WORD $0x0001 // vpbroadcastd .LCPI10_16(%rip), %zmm16
	QUAD $0x29880d58487de262; WORD $0x0001 // vpbroadcastd .LCPI10_17(%rip), %zmm17
	QUAD $0x29a21558487de262; WORD $0x0001 // vpbroadcastd .LCPI10_18(%rip), %zmm18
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
	QUAD $0x28b20518487df262; WORD $0x0001 // vbroadcastss .LCPI11_0(%rip), %zmm0
	QUAD $0x27a80d18487df262; WORD $0x0001 // vbroadcastss .LCPI11_1(%rip), %zmm1
	QUAD $0x27c61518487df262; WORD $0x0001 // vbroadcastss .LCPI11_2(%rip), %zmm2
	QUAD $0x27d01d18487df262; WORD $0x0001 // vbroadcastss .LCPI11_3(%rip), %zmm3
	QUAD $0x286a2518487df262; WORD $0x0001 // vbroadcastss .LCPI11_4(%rip), %zmm4
	QUAD $0x28a42d18487df262; WORD $0x0001 // vbroadcastss .LCPI11_5(%rip), %zmm5
	QUAD $0x27923518487df262; WORD $0x0001 // vbroadcastss .LCPI11_6(%rip), %zmm6
	QUAD $0x28583d18487df262; WORD $0x0001 // vbroadcastss .LCPI11_7(%rip), %zmm7
	QUAD $0x27ea0518487d7262; WORD $0x0001 // vbroadcastss .LCPI11_8(%rip), %zmm8
	QUAD $0x27fc0d18487d7262; WORD $0x0001 // vbroadcastss .LCPI11_9(%rip), %zmm9
	QUAD $0x27721518487d7262; WORD $0x0001 // vbroadcastss .LCPI11_10(%rip), %zmm10
	QUAD $0x27e41d18487d7262; WORD $0x0001 // vbroadcastss .LCPI11_11(%rip), %zmm11
	QUAD $0x278a2518487d7262; WORD $0x0001 // vbroadcastss .LCPI11_12(%rip), %zmm12
	QUAD $0x27282d58487d7262; WORD $0x0001 // vpbroadcastd .LCPI11_13(%rip), %zmm13
	QUAD $0x27523518487d7262; WORD $0x0001 // vbroadcastss .LCPI11_14(%rip), %zmm14
	QUAD $0x277c3d18487d7262; WORD $0x0001 // vbroadcastss .LCPI11_15(%rip), %zmm15
	QUAD $0x27960558487de262; WORD $0x0001 // vpbroadcastd .LCPI11_16(%rip), %zmm16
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
	QUAD $0x267a3518487df262; WORD $0x0001 // vbroadcastss .LCPI12_6(%rip), %zmm6
	QUAD $0x262c3d18487df262; WORD $0x0001 // vbroadcastss .LCPI12_7(%rip), %zmm7
	QUAD $0x26e20518487d7262; WORD $0x0001 // vbroadcastss .LCPI12_8(%rip), %zmm8
	QUAD $0x26980d18487d7262; WORD $0x0001 // vbroadcastss .LCPI12_9(%rip), %zmm9
	QUAD $0x272a1d18487df262; WORD $0x0001 // vbroadcastss .LCPI12_10(%rip), %zmm3
	QUAD $0x26281d18487d7262; WORD $0x0001 // vbroadcastss .LCPI12_11(%rip), %zmm11
	QUAD $0x26b22518487d7262; WORD $0x0001 // vbroadcastss .LCPI12_12(%rip), %zmm12
	QUAD $0x26fc2d18487d7262; WORD $0x0001 // vbroadcastss .LCPI12_13(%rip), %zmm13
	QUAD $0x26e23518487d7262; WORD $0x0001 // vbroadcastss .LCPI12_14(%rip), %zmm14
	QUAD $0x26b03d18487d7262; WORD $0x0001 // vbroadcastss .LCPI12_15(%rip), %zmm15
	QUAD $0x26d20518487de262; WORD $0x0001 // vbroadcastss .LCPI12_16(%rip), %zmm16
	QUAD $0x262c0d18487de262; WORD $0x0001 // vbroadcastss .LCPI12_17(%rip), %zmm17
	QUAD $0x25a21518487de262; WORD $0x0001 // vbroadcastss .LCPI12_18(%rip), %zmm18
	QUAD $0x26241d18487de262; WORD $0x0001 // vbroadcastss .LCPI12_19(%rip), %zmm19
	QUAD $0x26562518487de262; WORD $0x0001 // vbroadcastss .LCPI12_20(%rip), %zmm20
	QUAD $0x26642d18487de262; WORD $0x0001 // vbroadcastss .LCPI12_21(%rip), %zmm21
	QUAD $0x25be3518487de262; WORD $0x0001 // vbroadcastss .LCPI12_22(%rip), %zmm22
	QUAD $0x26583d18487de262; WORD $0x0001 // vbroadcastss .LCPI12_23(%rip), %zmm23
	QUAD $0x26920518487d6262; WORD $0x0001 // vbroadcastss .LCPI12_24(%rip), %zmm24
	QUAD $0x25800d18487d6262; WORD $0x0001 // vbroadcastss .LCPI12_25(%rip), %zmm25
	QUAD $0x26461518487d6262; WORD $0x0001 // vbroadcastss .LCPI12_26(%rip), %zmm26
	QUAD $0x25d81d18487d6262; WORD $0x0001 // vbroadcastss .LCPI12_27(%rip), %zmm27
	QUAD $0x25ea2518487d6262; WORD $0x0001 // vbroadcastss .LCPI12_28(%rip), %zmm28
	QUAD $0x25602d18487d6262; WORD $0x0001 // vbroadcastss .LCPI12_29(%rip), %zmm29
	QUAD $0x25d23518487d6262; WORD $0x0001 // vbroadcastss .LCPI12_30(%rip), %zmm30
	QUAD $0x25783d18487d6262; WORD $0x0001 // vbroadcastss .LCPI12_31(%rip), %zmm31
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB12_2:
	LONG $0x487cf162; WORD $0x0428; BYTE $0x32 // vmovaps (%rdx,%rsi), %zmm0
	QUAD $0x260b1554587cf162; WORD $0x0001 // vandps .LCPI12_0(%rip){1to16}, %zmm0, %zmm2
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
	QUAD $0x250f2518487df262; WORD $0x0001 // vbroadcastss .LCPI12_1(%rip), %zmm4
	QUAD $0x244925a85875f262; WORD $0x0001 // vfmadd213ps .LCPI12_2(%rip){1to16}, %zmm1, %zmm4
	QUAD $0x24bb25a85875f262; WORD $0x0001 // vfmadd213ps .LCPI12_3(%rip){1to16}, %zmm1, %zmm4
	QUAD $0x244925a85875f262; WORD $0x0001 // vfmadd213ps .LCPI12_4(%rip){1to16}, %zmm1, %zmm4
	QUAD $0x24ab25a85875f262; WORD $0x0001 // vfmadd213ps .LCPI12_5(%rip){1to16}, %zmm1, %zmm4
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
	QUAD $0x245a0518487df262; WORD $0x0001 // vbroadcastss .LCPI13_0(%rip), %zmm0
	QUAD $0x248c0d18487df262; WORD $0x0001 // vbroadcastss .LCPI13_1(%rip), %zmm1
	QUAD $0x24121518487df262; WORD $0x0001 // vbroadcastss .LCPI13_2(%rip), %zmm2
	QUAD $0x24381d18487df262; WORD $0x0001 // vbroadcastss .LCPI13_3(%rip), %zmm3
	QUAD $0x23b62518487df262; WORD $0x0001 // vbroadcastss .LCPI13_4(%rip), %zmm4
	QUAD $0x24502d18487df262; WORD $0x0001 // vbroadcastss .LCPI13_5(%rip), %zmm5
	QUAD $0x248a3518487df262; WORD $0x0001 // vbroadcastss .LCPI13_6(%rip), %zmm6
	QUAD $0x23783d18487df262; WORD $0x0001 // vbroadcastss .LCPI13_7(%rip), %zmm7
	QUAD $0x243e0518487d7262; WORD $0x0001 // vbroadcastss .LCPI13_8(%rip), %zmm8
	QUAD $0x23d00d18487d7262; WORD $0x0001 // vbroadcastss .LCPI13_9(%rip), %zmm9
	QUAD $0x23e21518487d7262; WORD $0x0001 // vbroadcastss .LCPI13_10(%rip), %zmm10
	QUAD $0x23581d18487d7262; WORD $0x0001 // vbroadcastss .LCPI13_11(%rip), %zmm11
	QUAD $0x23ca2518487d7262; WORD $0x0001 // vbroadcastss .LCPI13_12(%rip), %zmm12
	QUAD $0x23702d18487d7262; WORD $0x0001 // vbroadcastss .LCPI13_13(%rip), %zmm13
	QUAD $0x23723558487d7262; WORD $0x0001 // vpbroadcastd .LCPI13_14(%rip), %zmm14
	QUAD $0x23043d18487d7262; WORD $0x0001 // vbroadcastss .LCPI13_15(%rip), %zmm15
	QUAD $0x22fa0558487de262; WORD $0x0001 // vpbroadcastd .LCPI13_15(%rip), %zmm16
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
	QUAD $0x22760d18487df262; WORD $0x0001 // vbroadcastss .LCPI14_0(%rip), %zmm1
	QUAD $0x21e01518487df262; WORD $0x0001 // vbroadcastss .LCPI14_1(%rip), %zmm2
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
	QUAD $0x201e0518487df262; WORD $0x0001 // vbroadcastss .LCPI20_0(%rip), %zmm0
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

	// formula:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x059a8e0f; WORD $0x0000 // jle .LBB38_5
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	BYTE $0x50 // pushq %rax
	LONG $0x204f8b48 // movq 32(%rdi), %rcx
	LONG $0x50578b48 // movq 80(%rdi), %rdx
	LONG $0x68c26b4c // imulq $104, %rdx, %r8
	LONG $0x77af0f48; BYTE $0x58 // imulq 88(%rdi), %rsi
	WORD $0x0149; BYTE $0xc8 // addq %rcx, %r8
	WORD $0x0148; BYTE $0xf0 // addq %rsi, %rax
	QUAD $0x10040518487df262; WORD $0x0001 // vbroadcastss .LCPI38_0(%rip), %zmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	WORD $0x0eeb // jmp .LBB38_2
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB38_3:
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	WORD $0x3948; BYTE $0xc6 // cmpq %rax, %rsi
	LONG $0x053d8d0f; WORD $0x0000 // jge .LBB38_4
	// .LBB38_2:
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0x157f // jg .LBB38_6
	WORD $0xeaeb // jmp .LBB38_3
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB38_42:
	LONG $0x68c78348 // addq $104, %rdi
	WORD $0x394c; BYTE $0xc7 // cmpq %r8, %rdi
	WORD $0xd773 // jae .LBB38_3
	// .LBB38_6:
	LONG $0x204f8b4c // movq 32(%rdi), %r9
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x3474 // je .LBB38_8
	LONG $0x28578b4c // movq 40(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x111c8d4f // leaq (%r9,%r10), %r11
	LONG $0x305f6348 // movslq 48(%rdi), %rbx
	LONG $0x3477634c // movslq 52(%rdi), %r14
	LONG $0x487c9162; WORD $0x1410; BYTE $0x11 // vmovups (%r9,%r10), %zmm2
	LONG $0x1b0c8d4d // leaq (%r11,%rbx), %r9
	LONG $0x487cb162; WORD $0x2410; BYTE $0x1b // vmovups (%rbx,%r11), %zmm4
	LONG $0x487c9162; WORD $0x1c10; BYTE $0x1e // vmovups (%r14,%r11), %zmm3
	LONG $0x487c9162; WORD $0x0c10; BYTE $0x0e // vmovups (%r14,%r9), %zmm1
	// .LBB38_8:
	WORD $0x8b4c; BYTE $0x0f // movq (%rdi), %r9
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x7175 // jne .LBB38_9
	LONG $0x384f8b4c // movq 56(%rdi), %r9
	LONG $0x40578b4c // movq 64(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x111c8d4f // leaq (%r9,%r10), %r11
	LONG $0x485f6348 // movslq 72(%rdi), %rbx
	LONG $0x486c9162; WORD $0x1459; BYTE $0x11 // vmulps (%r9,%r10), %zmm2, %zmm2
	LONG $0x4c4f634c // movslq 76(%rdi), %r9
	LONG $0x1b148d4d // leaq (%r11,%rbx), %r10
	LONG $0x485cb162; WORD $0x2459; BYTE $0x1b // vmulps (%rbx,%r11), %zmm4, %zmm4
	LONG $0x48649162; WORD $0x1c59; BYTE $0x19 // vmulps (%r9,%r11), %zmm3, %zmm3
	LONG $0x48749162; WORD $0x0c59; BYTE $0x11 // vmulps (%r9,%r10), %zmm1, %zmm1
	// .LBB38_40:
	LONG $0x084f8b4c // movq 8(%rdi), %r9
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xff6d840f; WORD $0xffff // je .LBB38_42
	LONG $0x10578b4c // movq 16(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x487c9162; WORD $0x1411; BYTE $0x11 // vmovups %zmm2, (%r9,%r10)
	QUAD $0x01116411487c9162 // vmovups %zmm4, 64(%r9,%r10)
	QUAD $0x02115c11487c9162 // vmovups %zmm3, 128(%r9,%r10)
	QUAD $0x03114c11487c9162 // vmovups %zmm1, 192(%r9,%r10)
	LONG $0xffff41e9; BYTE $0xff // jmp .LBB38_42
	// .LBB38_9:
	LONG $0x06f98349 // cmpq $6, %r9
	LONG $0x00a18e0f; WORD $0x0000 // jle .LBB38_10
	LONG $0x09f98349 // cmpq $9, %r9
	LONG $0x013c8e0f; WORD $0x0000 // jle .LBB38_20
	LONG $0x0bf98349 // cmpq $11, %r9
	LONG $0x01c78f0f; WORD $0x0000 // jg .LBB38_28
	LONG $0x0af98349 // cmpq $10, %r9
	LONG $0x01ea840f; WORD $0x0000 // je .LBB38_34
	LONG $0x0bf98349 // cmpq $11, %r9
	WORD $0x9975 // jne .LBB38_40
	LONG $0x404f8b4c // movq 64(%rdi), %r9
	LONG $0xceaf0f4c // imulq %rsi, %r9
	LONG $0x38578b4c // movq 56(%rdi), %r10
	LONG $0x505f8b4c // movq 80(%rdi), %r11
	LONG $0x0a1c8d4b // leaq (%r10,%r9), %rbx
	LONG $0x487f634c // movslq 72(%rdi), %r15
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0xd075894c // movq %r14, -48(%rbp)
	LONG $0x58678b4c // movq 88(%rdi), %r12
	LONG $0xe6af0f4c // imulq %rsi, %r12
	LONG $0x232c8d4f // leaq (%r11,%r12), %r13
	LONG $0x6077634c // movslq 96(%rdi), %r14
	LONG $0x487c9162; WORD $0x2c10; BYTE $0x0a // vmovups (%r10,%r9), %zmm5
	LONG $0x48559262; WORD $0x14ac; BYTE $0x23 // vfnmadd213ps (%r11,%r12), %zmm5, %zmm2
	LONG $0x644f634c // movslq 100(%rdi), %r9
	LONG $0x487cd162; WORD $0x2c10; BYTE $0x1f // vmovups (%r15,%rbx), %zmm5
	LONG $0x48559262; WORD $0x24ac; BYTE $0x2e // vfnmadd213ps (%r14,%r13), %zmm5, %zmm4
	LONG $0x3b148d4e // leaq (%rbx,%r15), %r10
	LONG $0xd07d8b4c // movq -48(%rbp), %r15
	LONG $0x487cd162; WORD $0x2c10; BYTE $0x1f // vmovups (%r15,%rbx), %zmm5
	LONG $0x48559262; WORD $0x1cac; BYTE $0x29 // vfnmadd213ps (%r9,%r13), %zmm5, %zmm3
	LONG $0x2e1c8d4f // leaq (%r14,%r13), %r11
	LONG $0x487c9162; WORD $0x2c10; BYTE $0x17 // vmovups (%r15,%r10), %zmm5
	LONG $0x48559262; WORD $0x0cac; BYTE $0x19 // vfnmadd213ps (%r9,%r11), %zmm5, %zmm1
	LONG $0xffff1ce9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_10:
	LONG $0x03f98349 // cmpq $3, %r9
	LONG $0x00f58f0f; WORD $0x0000 // jg .LBB38_15
	LONG $0x01f98349 // cmpq $1, %r9
	LONG $0x02b7840f; WORD $0x0000 // je .LBB38_38
	LONG $0x02f98349 // cmpq $2, %r9
	LONG $0x0307840f; WORD $0x0000 // je .LBB38_37
	LONG $0x03f98349 // cmpq $3, %r9
	LONG $0xfef4850f; WORD $0xffff // jne .LBB38_40
	LONG $0x404f8b4c // movq 64(%rdi), %r9
	LONG $0xceaf0f4c // imulq %rsi, %r9
	LONG $0x38578b4c // movq 56(%rdi), %r10
	LONG $0x505f8b4c // movq 80(%rdi), %r11
	LONG $0x0a1c8d4b // leaq (%r10,%r9), %rbx
	LONG $0x487f634c // movslq 72(%rdi), %r15
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0xd075894c // movq %r14, -48(%rbp)
	LONG $0x58678b4c // movq 88(%rdi), %r12
	LONG $0xe6af0f4c // imulq %rsi, %r12
	LONG $0x232c8d4f // leaq (%r11,%r12), %r13
	LONG $0x6077634c // movslq 96(%rdi), %r14
	LONG $0x487c9162; WORD $0x2c10; BYTE $0x0a // vmovups (%r10,%r9), %zmm5
	LONG $0x48559262; WORD $0x14b8; BYTE $0x23 // vfmadd231ps (%r11,%r12), %zmm5, %zmm2
	LONG $0x644f634c // movslq 100(%rdi), %r9
	LONG $0x487cd162; WORD $0x2c10; BYTE $0x1f // vmovups (%r15,%rbx), %zmm5
	LONG $0x48559262; WORD $0x24b8; BYTE $0x2e // vfmadd231ps (%r14,%r13), %zmm5, %zmm4
	LONG $0x3b148d4e // leaq (%rbx,%r15), %r10
	LONG $0xd07d8b4c // movq -48(%rbp), %r15
	LONG $0x487cd162; WORD $0x2c10; BYTE $0x1f // vmovups (%r15,%rbx), %zmm5
	LONG $0x48559262; WORD $0x1cb8; BYTE $0x29 // vfmadd231ps (%r9,%r13), %zmm5, %zmm3
	LONG $0x2e1c8d4f // leaq (%r14,%r13), %r11
	LONG $0x487c9162; WORD $0x2c10; BYTE $0x17 // vmovups (%r15,%r10), %zmm5
	LONG $0x48559262; WORD $0x0cb8; BYTE $0x19 // vfmadd231ps (%r9,%r11), %zmm5, %zmm1
	LONG $0xfffe77e9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_20:
	LONG $0x07f98349 // cmpq $7, %r9
	LONG $0x018a840f; WORD $0x0000 // je .LBB38_36
	LONG $0x08f98349 // cmpq $8, %r9
	LONG $0x01bd840f; WORD $0x0000 // je .LBB38_35
	LONG $0x09f98349 // cmpq $9, %r9
	LONG $0xfe59850f; WORD $0xffff // jne .LBB38_40
	LONG $0x384f8b4c // movq 56(%rdi), %r9
	LONG $0x40578b4c // movq 64(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x486c9162; WORD $0x145e; BYTE $0x11 // vdivps (%r9,%r10), %zmm2, %zmm2
	WORD $0x014d; BYTE $0xd1 // addq %r10, %r9
	LONG $0x4857634c // movslq 72(%rdi), %r10
	LONG $0x4c5f634c // movslq 76(%rdi), %r11
	LONG $0x111c8d4b // leaq (%r9,%r10), %rbx
	LONG $0x485c9162; WORD $0x245e; BYTE $0x0a // vdivps (%r10,%r9), %zmm4, %zmm4
	LONG $0x48649162; WORD $0x1c5e; BYTE $0x0b // vdivps (%r11,%r9), %zmm3, %zmm3
	LONG $0x4874d162; WORD $0x0c5e; BYTE $0x1b // vdivps (%r11,%rbx), %zmm1, %zmm1
	LONG $0xfffe1de9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_15:
	LONG $0x04f98349 // cmpq $4, %r9
	LONG $0x01ff840f; WORD $0x0000 // je .LBB38_32
	LONG $0x05f98349 // cmpq $5, %r9
	LONG $0x028f840f; WORD $0x0000 // je .LBB38_31
	LONG $0x06f98349 // cmpq $6, %r9
	LONG $0xfdff850f; WORD $0xffff // jne .LBB38_40
	LONG $0x486cf162; WORD $0xd259 // vmulps %zmm2, %zmm2, %zmm2
	LONG $0x485cf162; WORD $0xe459 // vmulps %zmm4, %zmm4, %zmm4
	LONG $0x4864f162; WORD $0xdb59 // vmulps %zmm3, %zmm3, %zmm3
	LONG $0x4874f162; WORD $0xc959 // vmulps %zmm1, %zmm1, %zmm1
	LONG $0xfffde2e9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_28:
	LONG $0x0cf98349 // cmpq $12, %r9
	WORD $0x7c74 // je .LBB38_33
	LONG $0x0df98349 // cmpq $13, %r9
	LONG $0xfdd2850f; WORD $0xffff // jne .LBB38_40
	LONG $0x487cf162; WORD $0xd251 // vsqrtps %zmm2, %zmm2
	LONG $0x487cf162; WORD $0xe451 // vsqrtps %zmm4, %zmm4
	LONG $0x487cf162; WORD $0xdb51 // vsqrtps %zmm3, %zmm3
	LONG $0x487cf162; WORD $0xc951 // vsqrtps %zmm1, %zmm1
	LONG $0xfffdb5e9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_34:
	LONG $0x384f8b4c // movq 56(%rdi), %r9
	LONG $0x40578b4c // movq 64(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x111c8d4f // leaq (%r9,%r10), %r11
	LONG $0x485f6348 // movslq 72(%rdi), %rbx
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0x487c9162; WORD $0x2c10; BYTE $0x11 // vmovups (%r9,%r10), %zmm5
	LONG $0x4854f162; WORD $0xd25e // vdivps %zmm2, %zmm5, %zmm2
	LONG $0x1b0c8d4d // leaq (%r11,%rbx), %r9
	LONG $0x487cb162; WORD $0x2c10; BYTE $0x1b // vmovups (%rbx,%r11), %zmm5
	LONG $0x4854f162; WORD $0xe45e // vdivps %zmm4, %zmm5, %zmm4
	LONG $0x487c9162; WORD $0x2c10; BYTE $0x1e // vmovups (%r14,%r11), %zmm5
	LONG $0x4854f162; WORD $0xdb5e // vdivps %zmm3, %zmm5, %zmm3
	LONG $0x487c9162; WORD $0x2c10; BYTE $0x0e // vmovups (%r14,%r9), %zmm5
	LONG $0x4854f162; WORD $0xc95e // vdivps %zmm1, %zmm5, %zmm1
	LONG $0xfffd60e9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_33:
	LONG $0x404f8b4c // movq 64(%rdi), %r9
	LONG $0xceaf0f4c // imulq %rsi, %r9
	LONG $0x38578b4c // movq 56(%rdi), %r10
	LONG $0x505f8b4c // movq 80(%rdi), %r11
	LONG $0x0a1c8d4b // leaq (%r10,%r9), %rbx
	LONG $0x487f634c // movslq 72(%rdi), %r15
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0xd075894c // movq %r14, -48(%rbp)
	LONG $0x58678b4c // movq 88(%rdi), %r12
	LONG $0xe6af0f4c // imulq %rsi, %r12
	LONG $0x232c8d4f // leaq (%r11,%r12), %r13
	LONG $0x6077634c // movslq 96(%rdi), %r14
	LONG $0x487c9162; WORD $0x2c10; BYTE $0x0a // vmovups (%r10,%r9), %zmm5
	LONG $0x48559262; WORD $0x14bc; BYTE $0x23 // vfnmadd231ps (%r11,%r12), %zmm5, %zmm2
	LONG $0x644f634c // movslq 100(%rdi), %r9
	LONG $0x487cd162; WORD $0x2c10; BYTE $0x1f // vmovups (%r15,%rbx), %zmm5
	LONG $0x48559262; WORD $0x24bc; BYTE $0x2e // vfnmadd231ps (%r14,%r13), %zmm5, %zmm4
	LONG $0x3b148d4e // leaq (%rbx,%r15), %r10
	LONG $0xd07d8b4c // movq -48(%rbp), %r15
	LONG $0x487cd162; WORD $0x2c10; BYTE $0x1f // vmovups (%r15,%rbx), %zmm5
	LONG $0x48559262; WORD $0x1cbc; BYTE $0x29 // vfnmadd231ps (%r9,%r13), %zmm5, %zmm3
	LONG $0x2e1c8d4f // leaq (%r14,%r13), %r11
	LONG $0x487c9162; WORD $0x2c10; BYTE $0x17 // vmovups (%r15,%r10), %zmm5
	LONG $0x48559262; WORD $0x0cbc; BYTE $0x19 // vfnmadd231ps (%r9,%r11), %zmm5, %zmm1
	LONG $0xfffce3e9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_36:
	LONG $0x384f8b4c // movq 56(%rdi), %r9
	LONG $0x40578b4c // movq 64(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x111c8d4f // leaq (%r9,%r10), %r11
	LONG $0x485f6348 // movslq 72(%rdi), %rbx
	LONG $0x486c9162; WORD $0x145c; BYTE $0x11 // vsubps (%r9,%r10), %zmm2, %zmm2
	LONG $0x4c4f634c // movslq 76(%rdi), %r9
	LONG $0x1b148d4d // leaq (%r11,%rbx), %r10
	LONG $0x485cb162; WORD $0x245c; BYTE $0x1b // vsubps (%rbx,%r11), %zmm4, %zmm4
	LONG $0x48649162; WORD $0x1c5c; BYTE $0x19 // vsubps (%r9,%r11), %zmm3, %zmm3
	LONG $0x48749162; WORD $0x0c5c; BYTE $0x11 // vsubps (%r9,%r10), %zmm1, %zmm1
	LONG $0xfffca6e9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_35:
	LONG $0x384f8b4c // movq 56(%rdi), %r9
	LONG $0x40578b4c // movq 64(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x111c8d4f // leaq (%r9,%r10), %r11
	LONG $0x485f6348 // movslq 72(%rdi), %rbx
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0x487c9162; WORD $0x2c10; BYTE $0x11 // vmovups (%r9,%r10), %zmm5
	LONG $0x4854f162; WORD $0xd25c // vsubps %zmm2, %zmm5, %zmm2
	LONG $0x1b0c8d4d // leaq (%r11,%rbx), %r9
	LONG $0x487cb162; WORD $0x2c10; BYTE $0x1b // vmovups (%rbx,%r11), %zmm5
	LONG $0x4854f162; WORD $0xe45c // vsubps %zmm4, %zmm5, %zmm4
	LONG $0x487c9162; WORD $0x2c10; BYTE $0x1e // vmovups (%r14,%r11), %zmm5
	LONG $0x4854f162; WORD $0xdb5c // vsubps %zmm3, %zmm5, %zmm3
	LONG $0x487c9162; WORD $0x2c10; BYTE $0x0e // vmovups (%r14,%r9), %zmm5
	LONG $0x4854f162; WORD $0xc95c // vsubps %zmm1, %zmm5, %zmm1
	LONG $0xfffc51e9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_38:
	LONG $0x384f8b4c // movq 56(%rdi), %r9
	LONG $0x40578b4c // movq 64(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x111c8d4f // leaq (%r9,%r10), %r11
	LONG $0x485f6348 // movslq 72(%rdi), %rbx
	LONG $0x486c9162; WORD $0x1458; BYTE $0x11 // vaddps (%r9,%r10), %zmm2, %zmm2
	LONG $0x4c4f634c // movslq 76(%rdi), %r9
	LONG $0x1b148d4d // leaq (%r11,%rbx), %r10
	LONG $0x485cb162; WORD $0x2458; BYTE $0x1b // vaddps (%rbx,%r11), %zmm4, %zmm4
	LONG $0x48649162; WORD $0x1c58; BYTE $0x19 // vaddps (%r9,%r11), %zmm3, %zmm3
	LONG $0x48749162; WORD $0x0c58; BYTE $0x11 // vaddps (%r9,%r10), %zmm1, %zmm1
	LONG $0xfffc14e9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_32:
	LONG $0x486cf162; WORD $0xd057 // vxorps %zmm0, %zmm2, %zmm2
	LONG $0x485cf162; WORD $0xe057 // vxorps %zmm0, %zmm4, %zmm4
	LONG $0x4864f162; WORD $0xd857 // vxorps %zmm0, %zmm3, %zmm3
	LONG $0x4874f162; WORD $0xc857 // vxorps %zmm0, %zmm1, %zmm1
	LONG $0xfffbf7e9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_37:
	LONG $0x404f8b4c // movq 64(%rdi), %r9
	LONG $0xceaf0f4c // imulq %rsi, %r9
	LONG $0x38578b4c // movq 56(%rdi), %r10
	LONG $0x505f8b4c // movq 80(%rdi), %r11
	LONG $0x0a1c8d4b // leaq (%r10,%r9), %rbx
	LONG $0x487f634c // movslq 72(%rdi), %r15
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0xd075894c // movq %r14, -48(%rbp)
	LONG $0x58678b4c // movq 88(%rdi), %r12
	LONG $0xe6af0f4c // imulq %rsi, %r12
	LONG $0x232c8d4f // leaq (%r11,%r12), %r13
	LONG $0x6077634c // movslq 96(%rdi), %r14
	LONG $0x487c9162; WORD $0x2c10; BYTE $0x0a // vmovups (%r10,%r9), %zmm5
	LONG $0x48559262; WORD $0x14a8; BYTE $0x23 // vfmadd213ps (%r11,%r12), %zmm5, %zmm2
	LONG $0x644f634c // movslq 100(%rdi), %r9
	LONG $0x487cd162; WORD $0x2c10; BYTE $0x1f // vmovups (%r15,%rbx), %zmm5
	LONG $0x48559262; WORD $0x24a8; BYTE $0x2e // vfmadd213ps (%r14,%r13), %zmm5, %zmm4
	LONG $0x3b148d4e // leaq (%rbx,%r15), %r10
	LONG $0xd07d8b4c // movq -48(%rbp), %r15
	LONG $0x487cd162; WORD $0x2c10; BYTE $0x1f // vmovups (%r15,%rbx), %zmm5
	LONG $0x48559262; WORD $0x1ca8; BYTE $0x29 // vfmadd213ps (%r9,%r13), %zmm5, %zmm3
	LONG $0x2e1c8d4f // leaq (%r14,%r13), %r11
	LONG $0x487c9162; WORD $0x2c10; BYTE $0x17 // vmovups (%r15,%r10), %zmm5
	LONG $0x48559262; WORD $0x0ca8; BYTE $0x19 // vfmadd213ps (%r9,%r11), %zmm5, %zmm1
	LONG $0xfffb7ae9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_31:
	LONG $0x486cf162; WORD $0xd258 // vaddps %zmm2, %zmm2, %zmm2
	LONG $0x485cf162; WORD $0xe458 // vaddps %zmm4, %zmm4, %zmm4
	LONG $0x4864f162; WORD $0xdb58 // vaddps %zmm3, %zmm3, %zmm3
	LONG $0x4874f162; WORD $0xc958 // vaddps %zmm1, %zmm1, %zmm1
	LONG $0xfffb5de9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_4:
	LONG $0x08c48348 // addq $8, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB38_5:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// silu:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x30 // imulq 48(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x02478e0f; WORD $0x0000 // jle .LBB39_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	LONG $0xff788d48 // leaq -1(%rax), %rdi
	QUAD $0x0a780518487df262; WORD $0x0001 // vbroadcastss .LCPI39_0(%rip), %zmm0
	LONG $0x487cf162; WORD $0x225d // vminps (%rdx), %zmm0, %zmm4
	QUAD $0x0a180d18487df262; WORD $0x0001 // vbroadcastss .LCPI39_1(%rip), %zmm1
	QUAD $0x0aca1518487df262; WORD $0x0001 // vbroadcastss .LCPI39_2(%rip), %zmm2
	QUAD $0x0a741d18487df262; WORD $0x0001 // vbroadcastss .LCPI39_3(%rip), %zmm3
	LONG $0x4874f162; WORD $0xe45f // vmaxps %zmm4, %zmm1, %zmm4
	LONG $0x487cf162; WORD $0xfb28 // vmovaps %zmm3, %zmm7
	LONG $0x485df262; WORD $0xfaa8 // vfmadd213ps %zmm2, %zmm4, %zmm7
	LONG $0x486c7162; WORD $0xc75c // vsubps %zmm7, %zmm2, %zmm8
	LONG $0x48657262; WORD $0xc4b8 // vfmadd231ps %zmm4, %zmm3, %zmm8
	LONG $0x483c5162; WORD $0xc859 // vmulps %zmm8, %zmm8, %zmm9
	QUAD $0x09ce2518487df262; WORD $0x0001 // vbroadcastss .LCPI39_4(%rip), %zmm4
	QUAD $0x0ab42d18487df262; WORD $0x0001 // vbroadcastss .LCPI39_5(%rip), %zmm5
	QUAD $0x0a8e3518487df262; WORD $0x0001 // vbroadcastss .LCPI39_6(%rip), %zmm6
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
	QUAD $0x08801518487d7262; WORD $0x0001 // vbroadcastss .LCPI39_7(%rip), %zmm10
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB39_2:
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
	LONG $0x40c18349 // addq $64, %r9
	LONG $0x00148d4e // leaq (%rax,%r8), %r10
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x487c5162; WORD $0xce28 // vmovaps %zmm14, %zmm9
	LONG $0x03fa8349 // cmpq $3, %r10
	LONG $0xff38850f; WORD $0xffff // jne .LBB39_2
	BYTE $0x5d // popq %rbp
	// .LBB39_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// silu_tail:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x30 // imulq 48(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x02478e0f; WORD $0x0000 // jle .LBB40_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	LONG $0xff788d48 // leaq -1(%rax), %rdi
	QUAD $0x08600518487df262; WORD $0x0001 // vbroadcastss .LCPI40_0(%rip), %zmm0
	LONG $0x487cf162; WORD $0x225d // vminps (%rdx), %zmm0, %zmm4
	QUAD $0x07f80d18487df262; WORD $0x0001 // vbroadcastss .LCPI40_1(%rip), %zmm1
	QUAD $0x086a1518487df262; WORD $0x0001 // vbroadcastss .LCPI40_2(%rip), %zmm2
	QUAD $0x08141d18487df262; WORD $0x0001 // vbroadcastss .LCPI40_3(%rip), %zmm3
	LONG $0x4874f162; WORD $0xe45f // vmaxps %zmm4, %zmm1, %zmm4
	LONG $0x487cf162; WORD $0xfb28 // vmovaps %zmm3, %zmm7
	LONG $0x485df262; WORD $0xfaa8 // vfmadd213ps %zmm2, %zmm4, %zmm7
	LONG $0x486c7162; WORD $0xc75c // vsubps %zmm7, %zmm2, %zmm8
	LONG $0x48657262; WORD $0xc4b8 // vfmadd231ps %zmm4, %zmm3, %zmm8
	LONG $0x483c5162; WORD $0xc859 // vmulps %zmm8, %zmm8, %zmm9
	QUAD $0x076e2518487df262; WORD $0x0001 // vbroadcastss .LCPI40_4(%rip), %zmm4
	QUAD $0x08542d18487df262; WORD $0x0001 // vbroadcastss .LCPI40_5(%rip), %zmm5
	QUAD $0x082e3518487df262; WORD $0x0001 // vbroadcastss .LCPI40_6(%rip), %zmm6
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
	QUAD $0x06201518487d7262; WORD $0x0001 // vbroadcastss .LCPI40_7(%rip), %zmm10
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB40_2:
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
	LONG $0x40c18349 // addq $64, %r9
	LONG $0x00148d4e // leaq (%rax,%r8), %r10
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x487c5162; WORD $0xce28 // vmovaps %zmm14, %zmm9
	LONG $0x03fa8349 // cmpq $3, %r10
	LONG $0xff38850f; WORD $0xffff // jne .LBB40_2
	BYTE $0x5d // popq %rbp
	// .LBB40_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// tanh_slope:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x01798e0f; WORD $0x0000 // jle .LBB41_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x061e0518487df262; WORD $0x0001 // vbroadcastss .LCPI41_0(%rip), %zmm0
	QUAD $0x05140d18487df262; WORD $0x0001 // vbroadcastss .LCPI41_1(%rip), %zmm1
	QUAD $0x05321518487df262; WORD $0x0001 // vbroadcastss .LCPI41_2(%rip), %zmm2
	QUAD $0x053c1d18487df262; WORD $0x0001 // vbroadcastss .LCPI41_3(%rip), %zmm3
	QUAD $0x05d62518487df262; WORD $0x0001 // vbroadcastss .LCPI41_4(%rip), %zmm4
	QUAD $0x06102d18487df262; WORD $0x0001 // vbroadcastss .LCPI41_5(%rip), %zmm5
	QUAD $0x04fe3518487df262; WORD $0x0001 // vbroadcastss .LCPI41_6(%rip), %zmm6
	QUAD $0x05c43d18487df262; WORD $0x0001 // vbroadcastss .LCPI41_7(%rip), %zmm7
	QUAD $0x05560518487d7262; WORD $0x0001 // vbroadcastss .LCPI41_8(%rip), %zmm8
	QUAD $0x05680d18487d7262; WORD $0x0001 // vbroadcastss .LCPI41_9(%rip), %zmm9
	QUAD $0x04de1518487d7262; WORD $0x0001 // vbroadcastss .LCPI41_10(%rip), %zmm10
	QUAD $0x05501d18487d7262; WORD $0x0001 // vbroadcastss .LCPI41_11(%rip), %zmm11
	QUAD $0x04f62518487d7262; WORD $0x0001 // vbroadcastss .LCPI41_12(%rip), %zmm12
	QUAD $0x04942d58487d7262; WORD $0x0001 // vpbroadcastd .LCPI41_13(%rip), %zmm13
	QUAD $0x04be3518487d7262; WORD $0x0001 // vbroadcastss .LCPI41_14(%rip), %zmm14
	QUAD $0x04e83d18487d7262; WORD $0x0001 // vbroadcastss .LCPI41_15(%rip), %zmm15
	QUAD $0x05020558487de262; WORD $0x0001 // vpbroadcastd .LCPI41_16(%rip), %zmm16
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB41_2:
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
	LONG $0xff46850f; WORD $0xffff // jne .LBB41_2
	BYTE $0x5d // popq %rbp
	// .LBB41_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	BYTE $0x90 // nothing, up to a multiple of 16

	// sin_cos:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x02468e0f; WORD $0x0000 // jle .LBB42_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x051a051948fdf262; WORD $0x0001 // vbroadcastsd .LCPI42_0(%rip), %zmm0
	QUAD $0x04d00d1948fdf262; WORD $0x0001 // vbroadcastsd .LCPI42_1(%rip), %zmm1
	QUAD $0x04b6151948fdf262; WORD $0x0001 // vbroadcastsd .LCPI42_2(%rip), %zmm2
	QUAD $0x04e41d1948fdf262; WORD $0x0001 // vbroadcastsd .LCPI42_3(%rip), %zmm3
	QUAD $0x03922518487df262; WORD $0x0001 // vbroadcastss .LCPI42_4(%rip), %zmm4
	QUAD $0x03542d18487df262; WORD $0x0001 // vbroadcastss .LCPI42_5(%rip), %zmm5
	QUAD $0x04be351948fdf262; WORD $0x0001 // vbroadcastsd .LCPI42_6(%rip), %zmm6
	QUAD $0x049c3d1948fdf262; WORD $0x0001 // vbroadcastsd .LCPI42_7(%rip), %zmm7
	QUAD $0x04460518487d7262; WORD $0x0001 // vbroadcastss .LCPI42_8(%rip), %zmm8
	QUAD $0x03440d18487d7262; WORD $0x0001 // vbroadcastss .LCPI42_9(%rip), %zmm9
	QUAD $0x04061518487d7262; WORD $0x0001 // vbroadcastss .LCPI42_10(%rip), %zmm10
	QUAD $0x03681d18487d7262; WORD $0x0001 // vbroadcastss .LCPI42_11(%rip), %zmm11
	QUAD $0x04322518487d7262; WORD $0x0001 // vbroadcastss .LCPI42_12(%rip), %zmm12
	QUAD $0x03fc2d18487d7262; WORD $0x0001 // vbroadcastss .LCPI42_13(%rip), %zmm13
	QUAD $0x040e3518487d7262; WORD $0x0001 // vbroadcastss .LCPI42_14(%rip), %zmm14
	QUAD $0x03643d18487d7262; WORD $0x0001 // vbroadcastss .LCPI42_15(%rip), %zmm15
	QUAD $0x039a0518487de262; WORD $0x0001 // vbroadcastss .LCPI42_16(%rip), %zmm16
	LONG $0x0075a162; WORD $0xc9ef // vpxord %xmm17, %xmm17, %xmm17
	LONG $0x406da362; WORD $0xd225; BYTE $0xff // vpternlogd $255, %zmm18, %zmm18, %zmm18
	QUAD $0x035b1d58487de262; WORD $0x0001 // vpbroadcastd .LCPI42_17(%rip), %zmm19
	QUAD $0x032d2558487de262; WORD $0x0001 // vpbroadcastd .LCPI42_18(%rip), %zmm20
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB42_2:
	QUAD $0x013a6c5a487ce162 // vcvtps2pd 32(%rdx,%rdi), %zmm21
	LONG $0x487ce162; WORD $0x345a; BYTE $0x3a // vcvtps2pd (%rdx,%rdi), %zmm22
	LONG $0x40cde162; WORD $0xf859 // vmulpd %zmm0, %zmm22, %zmm23
	LONG $0x40d56162; WORD $0xc059 // vmulpd %zmm0, %zmm21, %zmm24
	LONG $0x48fd0362; WORD $0xc009; BYTE $0x08 // vrndscalepd $8, %zmm24, %zmm24
	LONG $0x48fda362; WORD $0xff09; BYTE $0x08 // vrndscalepd $8, %zmm23, %zmm23
	LONG $0x40c5e262; WORD $0xf1b8 // vfmadd231pd %zmm1, %zmm23, %zmm22
	LONG $0x40bde262; WORD $0xe9b8 // vfmadd231pd %zmm1, %zmm24, %zmm21
	LONG $0x40bde262; WORD $0xeab8 // vfmadd231pd %zmm2, %zmm24, %zmm21
	LONG $0x40c5e262; WORD $0xf2b8 // vfmadd231pd %zmm2, %zmm23, %zmm22
	LONG $0x48fd2162; WORD $0xce5a // vcvtpd2ps %zmm22, %ymm25
	LONG $0x48fd2162; WORD $0xd55a // vcvtpd2ps %zmm21, %ymm26
	LONG $0x40cdf162; WORD $0xc3c2; BYTE $0x05 // vcmpnltpd %zmm3, %zmm22, %k0
	LONG $0x40d5f162; WORD $0xcbc2; BYTE $0x05 // vcmpnltpd %zmm3, %zmm21, %k1
	LONG $0xc84bf5c5 // kunpckbw %k0, %k1, %k1
	LONG $0x487ce162; WORD $0xec28 // vmovaps %zmm4, %zmm21
	LONG $0x41358362; WORD $0xea1a; BYTE $0x01 // vinsertf32x8 $1, %ymm26, %zmm25, %zmm21 {%k1}
	LONG $0x4854a162; WORD $0xed5d // vminps %zmm21, %zmm5, %zmm21
	LONG $0x4054a162; WORD $0xf559 // vmulps %zmm21, %zmm21, %zmm22
	LONG $0x40c56162; WORD $0xce59 // vmulpd %zmm6, %zmm23, %zmm25
	LONG $0x40bd6162; WORD $0xd659 // vmulpd %zmm6, %zmm24, %zmm26
	LONG $0x48fd0362; WORD $0xd209; BYTE $0x09 // vrndscalepd $9, %zmm26, %zmm26
	LONG $0x48fd0362; WORD $0xc909; BYTE $0x09 // vrndscalepd $9, %zmm25, %zmm25
	LONG $0x40b56162; WORD $0xcf59 // vmulpd %zmm7, %zmm25, %zmm25
	LONG $0x40ad6162; WORD $0xd759 // vmulpd %zmm7, %zmm26, %zmm26
	LONG $0x40bd0162; WORD $0xc258 // vaddpd %zmm26, %zmm24, %zmm24
	LONG $0x40c58162; WORD $0xf958 // vaddpd %zmm25, %zmm23, %zmm23
	LONG $0x48fda162; WORD $0xff5a // vcvtpd2ps %zmm23, %ymm23
	LONG $0x48fd0162; WORD $0xc05a // vcvtpd2ps %zmm24, %ymm24
	LONG $0x40c58362; WORD $0xf81a; BYTE $0x01 // vinsertf64x4 $1, %ymm24, %zmm23, %zmm23
	LONG $0x4044c162; WORD $0xf858 // vaddps %zmm8, %zmm23, %zmm23
	LONG $0x487c4162; WORD $0xc128 // vmovaps %zmm9, %zmm24
	LONG $0x404d4262; WORD $0xc2a8 // vfmadd213ps %zmm10, %zmm22, %zmm24
	LONG $0x404d4262; WORD $0xc3a8 // vfmadd213ps %zmm11, %zmm22, %zmm24
	LONG $0x404c0162; WORD $0xc059 // vmulps %zmm24, %zmm22, %zmm24
	LONG $0x40552262; WORD $0xc5a8 // vfmadd213ps %zmm21, %zmm21, %zmm24
	LONG $0x487cc162; WORD $0xec28 // vmovaps %zmm12, %zmm21
	LONG $0x404dc262; WORD $0xeda8 // vfmadd213ps %zmm13, %zmm22, %zmm21
	LONG $0x404dc262; WORD $0xeea8 // vfmadd213ps %zmm14, %zmm22, %zmm21
	LONG $0x404c2162; WORD $0xce59 // vmulps %zmm22, %zmm22, %zmm25
	LONG $0x4855c262; WORD $0xf798 // vfmadd132ps %zmm15, %zmm5, %zmm22
	LONG $0x40558262; WORD $0xf1b8 // vfmadd231ps %zmm25, %zmm21, %zmm22
	LONG $0x4044a162; WORD $0xe854 // vandps %zmm16, %zmm23, %zmm21
	LONG $0x40752162; WORD $0xcdfa // vpsubd %zmm21, %zmm17, %zmm25
	LONG $0x4055a162; WORD $0xeafe // vpaddd %zmm18, %zmm21, %zmm21
	LONG $0x40550162; WORD $0xd0db // vpandd %zmm24, %zmm21, %zmm26
	LONG $0x404d0362; WORD $0xd125; BYTE $0xf8 // vpternlogd $248, %zmm25, %zmm22, %zmm26
	LONG $0x4045b162; WORD $0xf772; BYTE $0x1e // vpslld $30, %zmm23, %zmm23
	LONG $0x40452362; WORD $0xd325; BYTE $0x78 // vpternlogd $120, %zmm19, %zmm23, %zmm26
	LONG $0x403d0162; WORD $0xc1db // vpandd %zmm25, %zmm24, %zmm24
	LONG $0x40552362; WORD $0xc625; BYTE $0xf8 // vpternlogd $248, %zmm22, %zmm21, %zmm24
	LONG $0x4045a162; WORD $0xecfe // vpaddd %zmm20, %zmm23, %zmm21
	LONG $0x403da362; WORD $0xeb25; BYTE $0x6c // vpternlogd $108, %zmm19, %zmm24, %zmm21
	LONG $0x48fd6162; WORD $0x147f; BYTE $0x39 // vmovdqa64 %zmm26, (%rcx,%rdi)
	LONG $0x48fde162; WORD $0x2c7f; BYTE $0x3e // vmovdqa64 %zmm21, (%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfe99850f; WORD $0xffff // jne .LBB42_2
	BYTE $0x5d // popq %rbp
	// .LBB42_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00401f0f // nothing, up to a multiple of 16

	// softplus:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x03058e0f; WORD $0x0000 // jle .LBB43_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	QUAD $0x01f01518487df262; WORD $0x0001 // vbroadcastss .LCPI43_2(%rip), %zmm2
	QUAD $0x01622d18487df262; WORD $0x0001 // vbroadcastss .LCPI43_5(%rip), %zmm5
	QUAD $0x02403d18487df262; WORD $0x0001 // vbroadcastss .LCPI43_7(%rip), %zmm7
	QUAD $0x01660518487d7262; WORD $0x0001 // vbroadcastss .LCPI43_8(%rip), %zmm8
	QUAD $0x01743518487d7262; WORD $0x0001 // vbroadcastss .LCPI43_14(%rip), %zmm14
	QUAD $0x00f63d18487d7262; WORD $0x0001 // vbroadcastss .LCPI43_15(%rip), %zmm15
	WORD $0xff31 // xorl %edi, %edi
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	QUAD $0x00d02558487de262; WORD $0x0001 // vpbroadcastd .LCPI43_19(%rip), %zmm20
	QUAD $0x00d22d18487de262; WORD $0x0001 // vbroadcastss .LCPI43_20(%rip), %zmm21
	QUAD $0x00c03558487de262; WORD $0x0001 // vpbroadcastd .LCPI43_21(%rip), %zmm22
	QUAD $0x00e63d58487de262; WORD $0x0001 // vpbroadcastd .LCPI43_22(%rip), %zmm23
	QUAD $0x00f00518487d6262; WORD $0x0001 // vbroadcastss .LCPI43_23(%rip), %zmm24
	QUAD $0x01b20518487de262; WORD $0x0001 // vbroadcastss .LCPI43_24(%rip), %zmm16
	QUAD $0x00e01518487d6262; WORD $0x0001 // vbroadcastss .LCPI43_25(%rip), %zmm26
	QUAD $0x00921d18487d6262; WORD $0x0001 // vbroadcastss .LCPI43_26(%rip), %zmm27
	QUAD $0x00dc2518487d6262; WORD $0x0001 // vbroadcastss .LCPI43_27(%rip), %zmm28
	QUAD $0x00c62d18487d6262; WORD $0x0001 // vbroadcastss .LCPI43_28(%rip), %zmm29
	QUAD $0x01303518487d6262; WORD $0x0001 // vbroadcastss .LCPI43_29(%rip), %zmm30
	QUAD $0x00e63d18487d6262; WORD $0x0001 // vbroadcastss .LCPI43_30(%rip), %zmm31
	QUAD $0x00700518487df262; WORD $0x0001 // vbroadcastss .LCPI43_31(%rip), %zmm0
	QUAD $0x01920d18487df262; WORD $0x0001 // vbroadcastss .LCPI43_32(%rip), %zmm1
	QUAD $0x00f81d18487df262; WORD $0x0001 // vbroadcastss .LCPI43_33(%rip), %zmm3
	QUAD $0x00622518487df262; WORD $0x0001 // vbroadcastss .LCPI43_34(%rip), %zmm4
	QUAD $0x01783518487df262; WORD $0x0001 // vbroadcastss .LCPI43_35(%rip), %zmm6
	// .LBB43_2:
	LONG $0x487c7162; WORD $0x1428; BYTE $0x3a // vmovaps (%rdx,%rdi), %zmm10
	QUAD $0x013b0d54582c7162; WORD $0x0001 // vandps .LCPI43_0(%rip){1to16}, %zmm10, %zmm9
	QUAD $0x00f40dc25834f162; WORD $0x0001; BYTE $0x0a // vcmpngtps .LCPI43_1(%rip){1to16}, %zmm9, %k1
	LONG $0x487c7162; WORD $0xca28 // vmovaps %zmm2, %zmm9
	QUAD $0x00a40d56592c7162; WORD $0x0001 // vorps .LCPI43_3(%rip){1to16}, %zmm10, %zmm9 {%k1}
	QUAD $0x00ee1d18487d7262; WORD $0x0001 // vbroadcastss .LCPI43_4(%rip), %zmm11
	LONG $0x48245162; WORD $0xc95d // vminps %zmm9, %zmm11, %zmm9
	LONG $0x487c7162; WORD $0xdd28 // vmovaps %zmm5, %zmm11
	QUAD $0x00e01dba58357262; WORD $0x0001 // vfmsub231ps .LCPI43_6(%rip){1to16}, %zmm9, %zmm11
	LONG $0x48247162; WORD $0xe558 // vaddps %zmm5, %zmm11, %zmm12
	LONG $0x481d7262; WORD $0xcfb8 // vfmadd231ps %zmm7, %zmm12, %zmm9
	LONG $0x483d5262; WORD $0xccbc // vfnmadd231ps %zmm12, %zmm8, %zmm9
	QUAD $0x00d02518487d7262; WORD $0x0001 // vbroadcastss .LCPI43_9(%rip), %zmm12
	QUAD $0x006225a858357262; WORD $0x0001 // vfmadd213ps .LCPI43_10(%rip){1to16}, %zmm9, %zmm12
	QUAD $0x007425a858357262; WORD $0x0001 // vfmadd213ps .LCPI43_11(%rip){1to16}, %zmm9, %zmm12
	QUAD $0xffea25a858357262; WORD $0x0000 // vfmadd213ps .LCPI43_12(%rip){1to16}, %zmm9, %zmm12
	QUAD $0x005c25a858357262; WORD $0x0001 // vfmadd213ps .LCPI43_13(%rip){1to16}, %zmm9, %zmm12
	LONG $0x48355262; WORD $0xe6aa // vfmsub213ps %zmm14, %zmm9, %zmm12
	LONG $0x48345162; WORD $0xe959 // vmulps %zmm9, %zmm9, %zmm13
	LONG $0x481d5262; WORD $0xe9a8 // vfmadd213ps %zmm9, %zmm12, %zmm13
	LONG $0x48145162; WORD $0xcf58 // vaddps %zmm15, %zmm13, %zmm9
	LONG $0x4825d162; WORD $0xf372; BYTE $0x17 // vpslld $23, %zmm11, %zmm11
	LONG $0x48255162; WORD $0xc9fe // vpaddd %zmm9, %zmm11, %zmm9
	LONG $0x482cf162; WORD $0xcac2; BYTE $0x05 // vcmpnltps %zmm2, %zmm10, %k1
	QUAD $0x00210dc2592cf162; WORD $0x0001; BYTE $0x0a // vcmpngtps .LCPI43_16(%rip){1to16}, %zmm10, %k1 {%k1}
	LONG $0xc97c5162; WORD $0xc928 // vmovaps %zmm9, %zmm9 {%k1} {z}
	LONG $0x48345162; WORD $0xdf58 // vaddps %zmm15, %zmm9, %zmm11
	QUAD $0x00720dc25824f162; WORD $0x0001; BYTE $0x01 // vcmpltps .LCPI43_17(%rip){1to16}, %zmm11, %k1
	LONG $0x487c5162; WORD $0xe328 // vmovaps %zmm11, %zmm12
	QUAD $0xff7e255959247162; WORD $0x0000 // vmulps .LCPI43_18(%rip){1to16}, %zmm11, %zmm12 {%k1}
	LONG $0x481d3162; WORD $0xe4fe // vpaddd %zmm20, %zmm12, %zmm12
	LONG $0x4815d162; WORD $0xe472; BYTE $0x17 // vpsrad $23, %zmm12, %zmm13
	LONG $0x487c5162; WORD $0xed5b // vcvtdq2ps %zmm13, %zmm13
	LONG $0x49143162; WORD $0xed58 // vaddps %zmm21, %zmm13, %zmm13 {%k1}
	LONG $0x481d3162; WORD $0xe6db // vpandd %zmm22, %zmm12, %zmm12
	LONG $0x481d3162; WORD $0xe7fe // vpaddd %zmm23, %zmm12, %zmm12
	LONG $0x481c1162; WORD $0xe058 // vaddps %zmm24, %zmm12, %zmm12
	LONG $0x487c2162; WORD $0xc828 // vmovaps %zmm16, %zmm25
	LONG $0x481d0262; WORD $0xcaa8 // vfmadd213ps %zmm26, %zmm12, %zmm25
	LONG $0x481d0262; WORD $0xcba8 // vfmadd213ps %zmm27, %zmm12, %zmm25
	LONG $0x481d0262; WORD $0xcca8 // vfmadd213ps %zmm28, %zmm12, %zmm25
	LONG $0x481d0262; WORD $0xcda8 // vfmadd213ps %zmm29, %zmm12, %zmm25
	LONG $0x481d0262; WORD $0xcea8 // vfmadd213ps %zmm30, %zmm12, %zmm25
	LONG $0x481d0262; WORD $0xcfa8 // vfmadd213ps %zmm31, %zmm12, %zmm25
	LONG $0x481d6262; WORD $0xc8a8 // vfmadd213ps %zmm0, %zmm12, %zmm25
	LONG $0x481d6262; WORD $0xc9a8 // vfmadd213ps %zmm1, %zmm12, %zmm25
	LONG $0x481cc162; WORD $0xd459 // vmulps %zmm12, %zmm12, %zmm18
	LONG $0x4814c162; WORD $0xd859 // vmulps %zmm8, %zmm13, %zmm19
	LONG $0x480da262; WORD $0xdab8 // vfmadd231ps %zmm18, %zmm14, %zmm19
	LONG $0x481ca162; WORD $0xd259 // vmulps %zmm18, %zmm12, %zmm18
	LONG $0x4035a262; WORD $0xdab8 // vfmadd231ps %zmm18, %zmm25, %zmm19
	LONG $0x481c3162; WORD $0xe358 // vaddps %zmm19, %zmm12, %zmm12
	LONG $0x4824f162; WORD $0xcbc2; BYTE $0x04 // vcmpneqps %zmm3, %zmm11, %k1
	LONG $0x48455262; WORD $0xe5bc // vfnmadd231ps %zmm13, %zmm7, %zmm12
	LONG $0x48241162; WORD $0xe858 // vaddps %zmm24, %zmm11, %zmm13
	LONG $0x48345162; WORD $0xed5c // vsubps %zmm13, %zmm9, %zmm13
	LONG $0x48145162; WORD $0xeb5e // vdivps %zmm11, %zmm13, %zmm13
	LONG $0x4824b162; WORD $0xd1c2; BYTE $0x04 // vcmpneqps %zmm17, %zmm11, %k2
	LONG $0x4074d162; WORD $0xdbc2; BYTE $0x02 // vcmpleps %zmm11, %zmm17, %k3
	LONG $0x49655262; WORD $0xe465 // vblendmps %zmm12, %zmm3, %zmm12 {%k1}
	LONG $0x4a5d5262; WORD $0xe465 // vblendmps %zmm12, %zmm4, %zmm12 {%k2}
	LONG $0x4b4d5262; WORD $0xe465 // vblendmps %zmm12, %zmm6, %zmm12 {%k3}
	LONG $0x4814b162; WORD $0xc9c2; BYTE $0x03 // vcmpunordps %zmm17, %zmm13, %k1
	LONG $0x48145162; WORD $0xec58 // vaddps %zmm12, %zmm13, %zmm13
	LONG $0x497c5162; WORD $0xec28 // vmovaps %zmm12, %zmm13 {%k1}
	LONG $0x4074d162; WORD $0xcac2; BYTE $0x05 // vcmpnltps %zmm10, %zmm17, %k1
	LONG $0x482cb162; WORD $0xd1c2; BYTE $0x06 // vcmpnleps %zmm17, %zmm10, %k2
	LONG $0xca7c5162; WORD $0xd228 // vmovaps %zmm10, %zmm10 {%k2} {z}
	LONG $0x482c5162; WORD $0xd558 // vaddps %zmm13, %zmm10, %zmm10
	LONG $0x48045162; WORD $0xdb5e // vdivps %zmm11, %zmm15, %zmm11
	LONG $0x49345162; WORD $0xdb59 // vmulps %zmm11, %zmm9, %zmm11 {%k1}
	LONG $0x487c7162; WORD $0x1429; BYTE $0x39 // vmovaps %zmm10, (%rcx,%rdi)
	LONG $0x487c7162; WORD $0x1c29; BYTE $0x3e // vmovaps %zmm11, (%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfdfa850f; WORD $0xffff // jne .LBB43_2
	BYTE $0x5d // popq %rbp
	// .LBB43_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// gelu:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x01f78e0f; WORD $0x0000 // jle .LBB44_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0xfed60518487df262; WORD $0x0000 // vbroadcastss .LCPI44_0(%rip), %zmm0
	QUAD $0xfdfc0d18487df262; WORD $0x0000 // vbroadcastss .LCPI44_1(%rip), %zmm1
	QUAD $0xfe761518487df262; WORD $0x0000 // vbroadcastss .LCPI44_2(%rip), %zmm2
	QUAD $0xfef01d18487df262; WORD $0x0000 // vbroadcastss .LCPI44_3(%rip), %zmm3
	QUAD $0xfde62518487df262; WORD $0x0000 // vbroadcastss .LCPI44_4(%rip), %zmm4
	QUAD $0xfe042d18487df262; WORD $0x0000 // vbroadcastss .LCPI44_5(%rip), %zmm5
	QUAD $0xfe0e3518487df262; WORD $0x0000 // vbroadcastss .LCPI44_6(%rip), %zmm6
	QUAD $0xfea83d18487df262; WORD $0x0000 // vbroadcastss .LCPI44_7(%rip), %zmm7
	QUAD $0xfee20518487d7262; WORD $0x0000 // vbroadcastss .LCPI44_8(%rip), %zmm8
	QUAD $0xfdd00d18487d7262; WORD $0x0000 // vbroadcastss .LCPI44_9(%rip), %zmm9
	QUAD $0xfe961518487d7262; WORD $0x0000 // vbroadcastss .LCPI44_10(%rip), %zmm10
	QUAD $0xfe281d18487d7262; WORD $0x0000 // vbroadcastss .LCPI44_11(%rip), %zmm11
	QUAD $0xfe3a2518487d7262; WORD $0x0000 // vbroadcastss .LCPI44_12(%rip), %zmm12
	QUAD $0xfdb02d18487d7262; WORD $0x0000 // vbroadcastss .LCPI44_13(%rip), %zmm13
	QUAD $0xfe223518487d7262; WORD $0x0000 // vbroadcastss .LCPI44_14(%rip), %zmm14
	QUAD $0xfdc83d18487d7262; WORD $0x0000 // vbroadcastss .LCPI44_15(%rip), %zmm15
	QUAD $0xfd660558487de262; WORD $0x0000 // vpbroadcastd .LCPI44_1(%rip), %zmm16
	QUAD $0xfd900d18487de262; WORD $0x0000 // vbroadcastss .LCPI44_16(%rip), %zmm17
	QUAD $0xfdba1518487de262; WORD $0x0000 // vbroadcastss .LCPI44_17(%rip), %zmm18
	QUAD $0xfdd41d58487de262; WORD $0x0000 // vpbroadcastd .LCPI44_18(%rip), %zmm19
	QUAD $0xfdc62518487de262; WORD $0x0000 // vbroadcastss .LCPI44_19(%rip), %zmm20
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB44_2:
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
	LONG $0xfef8850f; WORD $0xffff // jne .LBB44_2
	BYTE $0x5d // popq %rbp
	// .LBB44_4:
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
	LONG $0x38ec8148; WORD $0x0001; BYTE $0x00 // subq $312, %rsp
	LONG $0x38478b44 // movl 56(%rdi), %r8d
	WORD $0x478b; BYTE $0x3c // movl 60(%rdi), %eax
	WORD $0xc085 // testl %eax, %eax
	LONG $0xd07d8948 // movq %rdi, -48(%rbp)
	WORD $0x2174 // je .LBB45_174
	WORD $0xf883; BYTE $0x02 // cmpl $2, %eax
	WORD $0x3f75 // jne .LBB45_123
	WORD $0x8545; BYTE $0xc0 // testl %r8d, %r8d
	WORD $0x5d7e // jle .LBB45_3
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0xf0af0f48 // imulq %rax, %rsi
	WORD $0x2949; BYTE $0xf0 // subq %rsi, %r8
	WORD $0x3949; BYTE $0xc0 // cmpq %rax, %r8
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0xc04d0f4c // cmovgeq %rax, %r8
	WORD $0x4deb // jmp .LBB45_5
	// .LBB45_174:
	WORD $0x8545; BYTE $0xc0 // testl %r8d, %r8d
	LONG $0x23a48e0f; WORD $0x0000 // jle .LBB45_175
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0xf0af0f48 // imulq %rax, %rsi
	WORD $0x2949; BYTE $0xf0 // subq %rsi, %r8
	WORD $0x3949; BYTE $0xc0 // cmpq %rax, %r8
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	LONG $0xc04d0f4c // cmovgeq %rax, %r8
	LONG $0x002391e9; BYTE $0x00 // jmp .LBB45_177
	// .LBB45_123:
	WORD $0x8545; BYTE $0xc0 // testl %r8d, %r8d
	LONG $0x57e88e0f; WORD $0x0000 // jle .LBB45_124
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0xf0af0f48 // imulq %rax, %rsi
	WORD $0x2949; BYTE $0xf0 // subq %rsi, %r8
	WORD $0x3949; BYTE $0xc0 // cmpq %rax, %r8
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0xc04d0f4c // cmovgeq %rax, %r8
	LONG $0x0057d5e9; BYTE $0x00 // jmp .LBB45_126
	// .LBB45_3:
	LONG $0x30478b4c // movq 48(%rdi), %r8
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	// .LBB45_5:
	LONG $0x60478b48 // movq 96(%rdi), %rax
	LONG $0x284f8b48 // movq 40(%rdi), %rcx
	LONG $0xff498d4c // leaq -1(%rcx), %r9
	QUAD $0xfffffffe4d148d48 // leaq -2(,%rcx,2), %rdx
	LONG $0x52148d48 // leaq (%rdx,%rdx,2), %rdx
	WORD $0x8949; BYTE $0xc2 // movq %rax, %r10
	WORD $0x2949; BYTE $0xd2 // subq %rdx, %r10
	LONG $0x0095894c; WORD $0xffff; BYTE $0xff // movq %r10, -256(%rbp)
	LONG $0x05fa8349 // cmpq $5, %r10
	LONG $0xc94d0f4c // cmovgeq %rcx, %r9
	LONG $0xb84d894c // movq %r9, -72(%rbp)
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0xe88d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -280(%rbp)
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x63f28e0f; WORD $0x0000 // jle .LBB45_247
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x10518b48 // movq 16(%rcx), %rdx
	LONG $0xc8558948 // movq %rdx, -56(%rbp)
	LONG $0x18798b48 // movq 24(%rcx), %rdi
	LONG $0x20598b4c // movq 32(%rcx), %r11
	LONG $0x08498b48 // movq 8(%rcx), %rcx
	LONG $0xc04d8948 // movq %rcx, -64(%rbp)
	LONG $0xb8558b48 // movq -72(%rbp), %rdx
	QUAD $0x00000000d50c8d48 // leaq (,%rdx,8), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0x608d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -160(%rbp)
	LONG $0x120c8d48 // leaq (%rdx,%rdx), %rcx
	LONG $0x49148d48 // leaq (%rcx,%rcx,2), %rdx
	LONG $0x68958948; WORD $0xffff; BYTE $0xff // movq %rdx, -152(%rbp)
	LONG $0xf0af0f48 // imulq %rax, %rsi
	LONG $0x49048d48 // leaq (%rcx,%rcx,2), %rax
	WORD $0xff48; BYTE $0xc0 // incq %rax
	LONG $0x80458948 // movq %rax, -128(%rbp)
	LONG $0x49448d48; BYTE $0x02 // leaq 2(%rcx,%rcx,2), %rax
	LONG $0x20858948; WORD $0xffff; BYTE $0xff // movq %rax, -224(%rbp)
	LONG $0x49448d48; BYTE $0x03 // leaq 3(%rcx,%rcx,2), %rax
	LONG $0x38858948; WORD $0xffff; BYTE $0xff // movq %rax, -200(%rbp)
	LONG $0xa07d8948 // movq %rdi, -96(%rbp)
	LONG $0x14478d48 // leaq 20(%rdi), %rax
	LONG $0x50858948; WORD $0xffff; BYTE $0xff // movq %rax, -176(%rbp)
	QUAD $0x000000008845c748 // movq $0, -120(%rbp)
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x30b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -208(%rbp)
	QUAD $0x00ffffff2885c748; WORD $0x0000; BYTE $0x00 // movq $0, -216(%rbp)
	LONG $0xb045894c // movq %r8, -80(%rbp)
	WORD $0x44eb // jmp .LBB45_7
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_119:
	LONG $0x288d8b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x30850348; WORD $0xffff; BYTE $0xff // addq -208(%rbp), %rax
	LONG $0xc0458948 // movq %rax, -64(%rbp)
	LONG $0x88458348; BYTE $0x04 // addq $4, -120(%rbp)
	LONG $0x288d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -216(%rbp)
	LONG $0xe88d3b48; WORD $0xfffe; BYTE $0xff // cmpq -280(%rbp), %rcx
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	LONG $0x6312840f; WORD $0x0000 // je .LBB45_247
	// .LBB45_7:
	LONG $0x04f88349 // cmpq $4, %r8
	LONG $0x11708d0f; WORD $0x0000 // jge .LBB45_11
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	// .LBB45_10:
	WORD $0x894c; BYTE $0xe8 // movq %r13, %rax
	LONG $0x02c88348 // orq $2, %rax
	WORD $0x13eb // jmp .LBB45_20
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB45_19:
	LONG $0x48ad8b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r13
	LONG $0x02458d49 // leaq 2(%r13), %rax
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	// .LBB45_20:
	WORD $0x394c; BYTE $0xc0 // cmpq %r8, %rax
	LONG $0x06988f0f; WORD $0x0000 // jg .LBB45_21
	LONG $0xb87d8348; BYTE $0x02 // cmpq $2, -72(%rbp)
	LONG $0x48858948; WORD $0xffff; BYTE $0xff // movq %rax, -184(%rbp)
	LONG $0x02668d0f; WORD $0x0000 // jge .LBB45_61
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	// .LBB45_57:
	LONG $0xb8553b4c // cmpq -72(%rbp), %r10
	WORD $0xcd7d // jge .LBB45_19
	LONG $0xd0458b4c // movq -48(%rbp), %r8
	LONG $0x30408b49 // movq 48(%r8), %rax
	LONG $0x50488b49 // movq 80(%r8), %rcx
	QUAD $0x00000000cd148d48 // leaq (,%rcx,8), %rdx
	LONG $0x52148d48 // leaq (%rdx,%rdx,2), %rdx
	LONG $0x06e5c149 // shlq $6, %r13
	LONG $0xc8758b48 // movq -56(%rbp), %rsi
	WORD $0x014c; BYTE $0xee // addq %r13, %rsi
	LONG $0xc06d034c // addq -64(%rbp), %r13
	LONG $0x887d8b48 // movq -120(%rbp), %rdi
	LONG $0xf9af0f48 // imulq %rcx, %rdi
	LONG $0x68780349 // addq 104(%r8), %rdi
	LONG $0x0000f5e9; BYTE $0x00 // jmp .LBB45_59
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_60:
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xf128 // vmovaps %zmm1, %zmm6
	LONG $0x487c7162; WORD $0xc228 // vmovaps %zmm2, %zmm8
	LONG $0x487c7162; WORD $0xcc28 // vmovaps %zmm4, %zmm9
	LONG $0x487c7162; WORD $0xd528 // vmovaps %zmm5, %zmm10
	LONG $0x487c7162; WORD $0xdf28 // vmovaps %zmm7, %zmm11
	// .LBB45_69:
	LONG $0x12048d4f // leaq (%r10,%r10), %r8
	LONG $0x400c8d4f // leaq (%r8,%r8,2), %r9
	LONG $0xc8af0f4c // imulq %rax, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	QUAD $0x000d5c29487c1162 // vmovaps %zmm11, (%r13,%r9)
	QUAD $0x010d7c29487c9162 // vmovaps %zmm7, 64(%r13,%r9)
	LONG $0x400c8d4f // leaq (%r8,%r8,2), %r9
	WORD $0xff49; BYTE $0xc1 // incq %r9
	LONG $0xc8af0f4c // imulq %rax, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	QUAD $0x000d5429487c1162 // vmovaps %zmm10, (%r13,%r9)
	QUAD $0x010d6c29487c9162 // vmovaps %zmm5, 64(%r13,%r9)
	LONG $0x400c8d4f // leaq (%r8,%r8,2), %r9
	LONG $0x02c18349 // addq $2, %r9
	LONG $0xc8af0f4c // imulq %rax, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	QUAD $0x000d4c29487c1162 // vmovaps %zmm9, (%r13,%r9)
	QUAD $0x010d6429487c9162 // vmovaps %zmm4, 64(%r13,%r9)
	LONG $0x400c8d4f // leaq (%r8,%r8,2), %r9
	LONG $0x03c18349 // addq $3, %r9
	LONG $0xc8af0f4c // imulq %rax, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	QUAD $0x000d4429487c1162 // vmovaps %zmm8, (%r13,%r9)
	QUAD $0x010d5429487c9162 // vmovaps %zmm2, 64(%r13,%r9)
	LONG $0x400c8d4f // leaq (%r8,%r8,2), %r9
	LONG $0x04c18349 // addq $4, %r9
	LONG $0xc8af0f4c // imulq %rax, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	QUAD $0x000d7429487c9162 // vmovaps %zmm6, (%r13,%r9)
	QUAD $0x010d4c29487c9162 // vmovaps %zmm1, 64(%r13,%r9)
	LONG $0x40048d4f // leaq (%r8,%r8,2), %r8
	LONG $0x05c08349 // addq $5, %r8
	LONG $0xc0af0f4c // imulq %rax, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	QUAD $0x00055c29487c9162 // vmovaps %zmm3, (%r13,%r8)
	QUAD $0x01054429487c9162 // vmovaps %zmm0, 64(%r13,%r8)
	WORD $0xff49; BYTE $0xc2 // incq %r10
	LONG $0xb8553b4c // cmpq -72(%rbp), %r10
	LONG $0xfea0840f; WORD $0xffff // je .LBB45_19
	// .LBB45_59:
	LONG $0x52048d4f // leaq (%r10,%r10,2), %r8
	LONG $0x487d9262; WORD $0x3c18; BYTE $0xc3 // vbroadcastss (%r11,%r8,8), %zmm7
	QUAD $0x01c36c18487d9262 // vbroadcastss 4(%r11,%r8,8), %zmm5
	QUAD $0x02c36418487d9262 // vbroadcastss 8(%r11,%r8,8), %zmm4
	QUAD $0x03c35418487d9262 // vbroadcastss 12(%r11,%r8,8), %zmm2
	QUAD $0x04c34c18487d9262 // vbroadcastss 16(%r11,%r8,8), %zmm1
	QUAD $0x05c34418487d9262 // vbroadcastss 20(%r11,%r8,8), %zmm0
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xfed48e0f; WORD $0xffff // jle .LBB45_60
	WORD $0x894d; BYTE $0xd0 // movq %r10, %r8
	LONG $0xc2af0f4c // imulq %rdx, %r8
	LONG $0xa045034c // addq -96(%rbp), %r8
	LONG $0xd04d8b4c // movq -48(%rbp), %r9
	LONG $0x30498b4d // movq 48(%r9), %r9
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xf128 // vmovaps %zmm1, %zmm6
	LONG $0x487c7162; WORD $0xc228 // vmovaps %zmm2, %zmm8
	LONG $0x487c7162; WORD $0xcc28 // vmovaps %zmm4, %zmm9
	LONG $0x487c7162; WORD $0xd528 // vmovaps %zmm5, %zmm10
	LONG $0x487c7162; WORD $0xdf28 // vmovaps %zmm7, %zmm11
	WORD $0xdb31 // xorl %ebx, %ebx
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_68:
	LONG $0x9f34634c // movslq (%rdi,%rbx,4), %r14
	LONG $0xf1af0f4d // imulq %r9, %r14
	LONG $0x487d5262; WORD $0x2018 // vbroadcastss (%r8), %zmm12
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487c3162; WORD $0x2c28; BYTE $0x36 // vmovaps (%rsi,%r14), %zmm13
	QUAD $0x01367428487c3162 // vmovaps 64(%rsi,%r14), %zmm14
	LONG $0x481d5262; WORD $0xddb8 // vfmadd231ps %zmm13, %zmm12, %zmm11
	LONG $0x480dd262; WORD $0xfcb8 // vfmadd231ps %zmm12, %zmm14, %zmm7
	LONG $0x487d5262; WORD $0x6018; BYTE $0x01 // vbroadcastss 4(%r8), %zmm12
	LONG $0x481d5262; WORD $0xd5b8 // vfmadd231ps %zmm13, %zmm12, %zmm10
	LONG $0x480dd262; WORD $0xecb8 // vfmadd231ps %zmm12, %zmm14, %zmm5
	LONG $0x487d5262; WORD $0x6018; BYTE $0x02 // vbroadcastss 8(%r8), %zmm12
	LONG $0x481d5262; WORD $0xcdb8 // vfmadd231ps %zmm13, %zmm12, %zmm9
	LONG $0x480dd262; WORD $0xe4b8 // vfmadd231ps %zmm12, %zmm14, %zmm4
	LONG $0x487d5262; WORD $0x6018; BYTE $0x03 // vbroadcastss 12(%r8), %zmm12
	LONG $0x481d5262; WORD $0xc5b8 // vfmadd231ps %zmm13, %zmm12, %zmm8
	LONG $0x480dd262; WORD $0xd4b8 // vfmadd231ps %zmm12, %zmm14, %zmm2
	LONG $0x487d5262; WORD $0x6018; BYTE $0x04 // vbroadcastss 16(%r8), %zmm12
	LONG $0x481dd262; WORD $0xf5b8 // vfmadd231ps %zmm13, %zmm12, %zmm6
	LONG $0x480dd262; WORD $0xccb8 // vfmadd231ps %zmm12, %zmm14, %zmm1
	LONG $0x487d5262; WORD $0x6018; BYTE $0x05 // vbroadcastss 20(%r8), %zmm12
	LONG $0x481dd262; WORD $0xddb8 // vfmadd231ps %zmm13, %zmm12, %zmm3
	LONG $0x481dd262; WORD $0xc6b8 // vfmadd231ps %zmm14, %zmm12, %zmm0
	LONG $0x18c08349 // addq $24, %r8
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0x3948; BYTE $0xd9 // cmpq %rbx, %rcx
	LONG $0xff64850f; WORD $0xffff // jne .LBB45_68
	LONG $0xfffe13e9; BYTE $0xff // jmp .LBB45_69
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_61:
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x304a8b48 // movq 48(%rdx), %rcx
	LONG $0x50728b48 // movq 80(%rdx), %rsi
	QUAD $0x00000000f5048d48 // leaq (,%rsi,8), %rax
	LONG $0x40048d4c // leaq (%rax,%rax,2), %r8
	WORD $0x894d; BYTE $0xee // movq %r13, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0xc8458b48 // movq -56(%rbp), %rax
	LONG $0x303c8d4e // leaq (%rax,%r14), %r15
	LONG $0xc075034c // addq -64(%rbp), %r14
	WORD $0x8948; BYTE $0xf0 // movq %rsi, %rax
	LONG $0x04e0c148 // shlq $4, %rax
	LONG $0x88658b4c // movq -120(%rbp), %r12
	LONG $0xe6af0f4c // imulq %rsi, %r12
	LONG $0x6862034c // addq 104(%rdx), %r12
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0xa8458948 // movq %rax, -88(%rbp)
	LONG $0x000002ba; BYTE $0x00 // movl $2, %edx
	LONG $0x508d8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r9
	WORD $0xc031 // xorl %eax, %eax
	LONG $0x0001dae9; BYTE $0x00 // jmp .LBB45_62
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_63:
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xe928 // vmovaps %zmm1, %zmm5
	LONG $0x487c7162; WORD $0xc228 // vmovaps %zmm2, %zmm8
	LONG $0x487c7162; WORD $0xdc28 // vmovaps %zmm4, %zmm11
	LONG $0x487c7162; WORD $0xf628 // vmovaps %zmm6, %zmm14
	LONG $0x487ce162; WORD $0xcf28 // vmovaps %zmm7, %zmm17
	LONG $0x487cc162; WORD $0xd128 // vmovaps %zmm9, %zmm18
	LONG $0x487cc162; WORD $0xda28 // vmovaps %zmm10, %zmm19
	LONG $0x487cc162; WORD $0xe428 // vmovaps %zmm12, %zmm20
	LONG $0x487cc162; WORD $0xed28 // vmovaps %zmm13, %zmm21
	LONG $0x487cc162; WORD $0xf728 // vmovaps %zmm15, %zmm22
	LONG $0x487ca162; WORD $0xf828 // vmovaps %zmm16, %zmm23
	// .LBB45_64:
	WORD $0x0148; BYTE $0xc0 // addq %rax, %rax
	LONG $0x40148d48 // leaq (%rax,%rax,2), %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cc162; WORD $0x3c29; BYTE $0x16 // vmovaps %zmm23, (%r14,%rdx)
	QUAD $0x01164429487cc162 // vmovaps %zmm16, 64(%r14,%rdx)
	LONG $0x40148d48 // leaq (%rax,%rax,2), %rdx
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cc162; WORD $0x3429; BYTE $0x16 // vmovaps %zmm22, (%r14,%rdx)
	QUAD $0x01167c29487c5162 // vmovaps %zmm15, 64(%r14,%rdx)
	LONG $0x40148d48 // leaq (%rax,%rax,2), %rdx
	LONG $0x02c28348 // addq $2, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cc162; WORD $0x2c29; BYTE $0x16 // vmovaps %zmm21, (%r14,%rdx)
	QUAD $0x01166c29487c5162 // vmovaps %zmm13, 64(%r14,%rdx)
	LONG $0x40148d48 // leaq (%rax,%rax,2), %rdx
	LONG $0x03c28348 // addq $3, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cc162; WORD $0x2429; BYTE $0x16 // vmovaps %zmm20, (%r14,%rdx)
	QUAD $0x01166429487c5162 // vmovaps %zmm12, 64(%r14,%rdx)
	LONG $0x40148d48 // leaq (%rax,%rax,2), %rdx
	LONG $0x04c28348 // addq $4, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cc162; WORD $0x1c29; BYTE $0x16 // vmovaps %zmm19, (%r14,%rdx)
	QUAD $0x01165429487c5162 // vmovaps %zmm10, 64(%r14,%rdx)
	LONG $0x40148d48 // leaq (%rax,%rax,2), %rdx
	LONG $0x05c28348 // addq $5, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cc162; WORD $0x1429; BYTE $0x16 // vmovaps %zmm18, (%r14,%rdx)
	QUAD $0x01164c29487c5162 // vmovaps %zmm9, 64(%r14,%rdx)
	LONG $0x40148d48 // leaq (%rax,%rax,2), %rdx
	LONG $0x06c28348 // addq $6, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cc162; WORD $0x0c29; BYTE $0x16 // vmovaps %zmm17, (%r14,%rdx)
	QUAD $0x01167c29487cd162 // vmovaps %zmm7, 64(%r14,%rdx)
	LONG $0x40148d48 // leaq (%rax,%rax,2), %rdx
	LONG $0x07c28348 // addq $7, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c5162; WORD $0x3429; BYTE $0x16 // vmovaps %zmm14, (%r14,%rdx)
	QUAD $0x01167429487cd162 // vmovaps %zmm6, 64(%r14,%rdx)
	LONG $0x40148d48 // leaq (%rax,%rax,2), %rdx
	LONG $0x08c28348 // addq $8, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x16 // vmovaps %zmm11, (%r14,%rdx)
	QUAD $0x01166429487cd162 // vmovaps %zmm4, 64(%r14,%rdx)
	LONG $0x40148d48 // leaq (%rax,%rax,2), %rdx
	LONG $0x09c28348 // addq $9, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c5162; WORD $0x0429; BYTE $0x16 // vmovaps %zmm8, (%r14,%rdx)
	QUAD $0x01165429487cd162 // vmovaps %zmm2, 64(%r14,%rdx)
	LONG $0x40148d48 // leaq (%rax,%rax,2), %rdx
	LONG $0x0ac28348 // addq $10, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x16 // vmovaps %zmm5, (%r14,%rdx)
	QUAD $0x01164c29487cd162 // vmovaps %zmm1, 64(%r14,%rdx)
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x0bc08348 // addq $11, %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x06 // vmovaps %zmm3, (%r14,%rax)
	QUAD $0x01064429487cd162 // vmovaps %zmm0, 64(%r14,%rax)
	LONG $0x02528d49 // leaq 2(%r10), %rdx
	LONG $0x904d8b4c // movq -112(%rbp), %r9
	LONG $0xa84d034c // addq -88(%rbp), %r9
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	LONG $0xb8553b48 // cmpq -72(%rbp), %rdx
	LONG $0xfb6a8f0f; WORD $0xffff // jg .LBB45_57
	// .LBB45_62:
	LONG $0x403c8d48 // leaq (%rax,%rax,2), %rdi
	LONG $0x487dc262; WORD $0x0418; BYTE $0xfb // vbroadcastss (%r11,%rdi,8), %zmm16
	QUAD $0x01fb7c18487d5262 // vbroadcastss 4(%r11,%rdi,8), %zmm15
	QUAD $0x02fb6c18487d5262 // vbroadcastss 8(%r11,%rdi,8), %zmm13
	QUAD $0x03fb6418487d5262 // vbroadcastss 12(%r11,%rdi,8), %zmm12
	QUAD $0x04fb5418487d5262 // vbroadcastss 16(%r11,%rdi,8), %zmm10
	QUAD $0x05fb4c18487d5262 // vbroadcastss 20(%r11,%rdi,8), %zmm9
	QUAD $0x06fb7c18487dd262 // vbroadcastss 24(%r11,%rdi,8), %zmm7
	QUAD $0x07fb7418487dd262 // vbroadcastss 28(%r11,%rdi,8), %zmm6
	QUAD $0x08fb6418487dd262 // vbroadcastss 32(%r11,%rdi,8), %zmm4
	QUAD $0x09fb5418487dd262 // vbroadcastss 36(%r11,%rdi,8), %zmm2
	QUAD $0x0afb4c18487dd262 // vbroadcastss 40(%r11,%rdi,8), %zmm1
	WORD $0x8949; BYTE $0xd2 // movq %rdx, %r10
	QUAD $0x0bfb4418487dd262 // vbroadcastss 44(%r11,%rdi,8), %zmm0
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x904d894c // movq %r9, -112(%rbp)
	LONG $0xfdba8e0f; WORD $0xffff // jle .LBB45_63
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x30528b48 // movq 48(%rdx), %rdx
	WORD $0x894c; BYTE $0xcf // movq %r9, %rdi
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xe928 // vmovaps %zmm1, %zmm5
	LONG $0x487c7162; WORD $0xc228 // vmovaps %zmm2, %zmm8
	LONG $0x487c7162; WORD $0xdc28 // vmovaps %zmm4, %zmm11
	LONG $0x487c7162; WORD $0xf628 // vmovaps %zmm6, %zmm14
	LONG $0x487ce162; WORD $0xcf28 // vmovaps %zmm7, %zmm17
	LONG $0x487cc162; WORD $0xd128 // vmovaps %zmm9, %zmm18
	LONG $0x487cc162; WORD $0xda28 // vmovaps %zmm10, %zmm19
	LONG $0x487cc162; WORD $0xe428 // vmovaps %zmm12, %zmm20
	LONG $0x487cc162; WORD $0xed28 // vmovaps %zmm13, %zmm21
	LONG $0x487cc162; WORD $0xf728 // vmovaps %zmm15, %zmm22
	LONG $0x487ca162; WORD $0xf828 // vmovaps %zmm16, %zmm23
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB45_66:
	LONG $0x8c1c634b // movslq (%r12,%r9,4), %rbx
	LONG $0xdaaf0f48 // imulq %rdx, %rbx
	LONG $0x487d6262; WORD $0x4718; BYTE $0xfb // vbroadcastss -20(%rdi), %zmm24
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x487c4162; WORD $0x0c28; BYTE $0x1f // vmovaps (%r15,%rbx), %zmm25
	QUAD $0x011f5428487c4162 // vmovaps 64(%r15,%rbx), %zmm26
	LONG $0x403d8262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm23
	LONG $0x402d8262; WORD $0xc0b8 // vfmadd231ps %zmm24, %zmm26, %zmm16
	LONG $0x487d6262; WORD $0x4718; BYTE $0xfc // vbroadcastss -16(%rdi), %zmm24
	LONG $0x403d8262; WORD $0xf1b8 // vfmadd231ps %zmm25, %zmm24, %zmm22
	LONG $0x402d1262; WORD $0xf8b8 // vfmadd231ps %zmm24, %zmm26, %zmm15
	LONG $0x487d6262; WORD $0x4718; BYTE $0xfd // vbroadcastss -12(%rdi), %zmm24
	LONG $0x403d8262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm24, %zmm21
	LONG $0x402d1262; WORD $0xe8b8 // vfmadd231ps %zmm24, %zmm26, %zmm13
	LONG $0x487d6262; WORD $0x4718; BYTE $0xfe // vbroadcastss -8(%rdi), %zmm24
	LONG $0x403d8262; WORD $0xe1b8 // vfmadd231ps %zmm25, %zmm24, %zmm20
	LONG $0x402d1262; WORD $0xe0b8 // vfmadd231ps %zmm24, %zmm26, %zmm12
	LONG $0x487d6262; WORD $0x4718; BYTE $0xff // vbroadcastss -4(%rdi), %zmm24
	LONG $0x403d8262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm19
	LONG $0x402d1262; WORD $0xd0b8 // vfmadd231ps %zmm24, %zmm26, %zmm10
	LONG $0x487d6262; WORD $0x0718 // vbroadcastss (%rdi), %zmm24
	LONG $0x403d8262; WORD $0xd1b8 // vfmadd231ps %zmm25, %zmm24, %zmm18
	LONG $0x402d1262; WORD $0xc8b8 // vfmadd231ps %zmm24, %zmm26, %zmm9
	QUAD $0xfb074418487d2262 // vbroadcastss -20(%rdi,%r8), %zmm24
	LONG $0x403d8262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm24, %zmm17
	LONG $0x402d9262; WORD $0xf8b8 // vfmadd231ps %zmm24, %zmm26, %zmm7
	QUAD $0xfc074418487d2262 // vbroadcastss -16(%rdi,%r8), %zmm24
	LONG $0x403d1262; WORD $0xf1b8 // vfmadd231ps %zmm25, %zmm24, %zmm14
	LONG $0x402d9262; WORD $0xf0b8 // vfmadd231ps %zmm24, %zmm26, %zmm6
	QUAD $0xfd074418487d2262 // vbroadcastss -12(%rdi,%r8), %zmm24
	LONG $0x403d1262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm11
	LONG $0x402d9262; WORD $0xe0b8 // vfmadd231ps %zmm24, %zmm26, %zmm4
	QUAD $0xfe074418487d2262 // vbroadcastss -8(%rdi,%r8), %zmm24
	LONG $0x403d1262; WORD $0xc1b8 // vfmadd231ps %zmm25, %zmm24, %zmm8
	LONG $0x402d9262; WORD $0xd0b8 // vfmadd231ps %zmm24, %zmm26, %zmm2
	QUAD $0xff074418487d2262 // vbroadcastss -4(%rdi,%r8), %zmm24
	LONG $0x403d9262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm24, %zmm5
	LONG $0x402d9262; WORD $0xc8b8 // vfmadd231ps %zmm24, %zmm26, %zmm1
	LONG $0x487d2262; WORD $0x0418; BYTE $0x07 // vbroadcastss (%rdi,%r8), %zmm24
	LONG $0x403d9262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm3
	LONG $0x403d9262; WORD $0xc2b8 // vfmadd231ps %zmm26, %zmm24, %zmm0
	WORD $0xff49; BYTE $0xc1 // incq %r9
	LONG $0x18c78348 // addq $24, %rdi
	WORD $0x394c; BYTE $0xce // cmpq %r9, %rsi
	LONG $0xfeed850f; WORD $0xffff // jne .LBB45_66
	LONG $0xfffc90e9; BYTE $0xff // jmp .LBB45_64
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB45_21:
	WORD $0x394d; BYTE $0xc5 // cmpq %r8, %r13
	WORD $0x327c // jl .LBB45_22
	LONG $0xb87d8348; BYTE $0x00 // cmpq $0, -72(%rbp)
	LONG $0x0e7e8f0f; WORD $0x0000 // jg .LBB45_37
	LONG $0x0011fbe9; BYTE $0x00 // jmp .LBB45_47
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_34:
	LONG $0x48ad8b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r13
	WORD $0xff49; BYTE $0xc5 // incq %r13
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	WORD $0x394d; BYTE $0xc5 // cmpq %r8, %r13
	LONG $0x0e49840f; WORD $0x0000 // je .LBB45_35
	// .LBB45_22:
	LONG $0xb87d8348; BYTE $0x04 // cmpq $4, -72(%rbp)
	LONG $0x48ad894c; WORD $0xffff; BYTE $0xff // movq %r13, -184(%rbp)
	LONG $0x03078d0f; WORD $0x0000 // jge .LBB45_70
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	// .LBB45_24:
	WORD $0x894d; BYTE $0xe6 // movq %r12, %r14
	LONG $0x02ce8349 // orq $2, %r14
	LONG $0xb8753b4c // cmpq -72(%rbp), %r14
	LONG $0x07b38e0f; WORD $0x0000 // jle .LBB45_75
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	// .LBB45_26:
	LONG $0xb8453b48 // cmpq -72(%rbp), %rax
	WORD $0xba7d // jge .LBB45_34
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x304a8b49 // movq 48(%r10), %rcx
	LONG $0x50728b49 // movq 80(%r10), %rsi
	QUAD $0x00000000f5148d48 // leaq (,%rsi,8), %rdx
	LONG $0x523c8d48 // leaq (%rdx,%rdx,2), %rdi
	LONG $0x48858b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x8949; BYTE $0xf1 // movq %rsi, %r9
	QUAD $0xffffff288daf0f4c // imulq -216(%rbp), %r9
	LONG $0x02e1c149 // shlq $2, %r9
	LONG $0x684a034d // addq 104(%r10), %r9
	LONG $0xc8558b48 // movq -56(%rbp), %rdx
	LONG $0x02148d4e // leaq (%rdx,%r8), %r10
	LONG $0xc045034c // addq -64(%rbp), %r8
	WORD $0x8948; BYTE $0xf2 // movq %rsi, %rdx
	LONG $0xfce28348 // andq $-4, %rdx
	LONG $0x90558948 // movq %rdx, -112(%rbp)
	LONG $0x00009ee9; BYTE $0x00 // jmp .LBB45_28
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB45_33:
	LONG $0x00148d48 // leaq (%rax,%rax), %rdx
	LONG $0x52348d4c // leaq (%rdx,%rdx,2), %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487c9162; WORD $0x2c29; BYTE $0x30 // vmovaps %zmm5, (%r8,%r14)
	LONG $0x52348d4c // leaq (%rdx,%rdx,2), %r14
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487c9162; WORD $0x2429; BYTE $0x30 // vmovaps %zmm4, (%r8,%r14)
	LONG $0x52348d4c // leaq (%rdx,%rdx,2), %r14
	LONG $0x02c68349 // addq $2, %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x30 // vmovaps %zmm3, (%r8,%r14)
	LONG $0x52348d4c // leaq (%rdx,%rdx,2), %r14
	LONG $0x03c68349 // addq $3, %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487c9162; WORD $0x1429; BYTE $0x30 // vmovaps %zmm2, (%r8,%r14)
	LONG $0x52348d4c // leaq (%rdx,%rdx,2), %r14
	LONG $0x04c68349 // addq $4, %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm1, (%r8,%r14)
	LONG $0x52148d48 // leaq (%rdx,%rdx,2), %rdx
	LONG $0x05c28348 // addq $5, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cd162; WORD $0x0429; BYTE $0x10 // vmovaps %zmm0, (%r8,%rdx)
	WORD $0xff48; BYTE $0xc0 // incq %rax
	LONG $0xb8453b48 // cmpq -72(%rbp), %rax
	LONG $0xfeca840f; WORD $0xffff // je .LBB45_34
	// .LBB45_28:
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	LONG $0xd7af0f48 // imulq %rdi, %rdx
	LONG $0x40348d4c // leaq (%rax,%rax,2), %r14
	LONG $0x487d9262; WORD $0x2c18; BYTE $0xf3 // vbroadcastss (%r11,%r14,8), %zmm5
	QUAD $0x01f36418487d9262 // vbroadcastss 4(%r11,%r14,8), %zmm4
	QUAD $0x02f35c18487d9262 // vbroadcastss 8(%r11,%r14,8), %zmm3
	QUAD $0x03f35418487d9262 // vbroadcastss 12(%r11,%r14,8), %zmm2
	QUAD $0x04f34c18487d9262 // vbroadcastss 16(%r11,%r14,8), %zmm1
	LONG $0xa0550348 // addq -96(%rbp), %rdx
	QUAD $0x05f34418487d9262 // vbroadcastss 20(%r11,%r14,8), %zmm0
	LONG $0x04fe8348 // cmpq $4, %rsi
	WORD $0x167d // jge .LBB45_80
	WORD $0x894d; BYTE $0xce // movq %r9, %r14
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	LONG $0x000144e9; BYTE $0x00 // jmp .LBB45_30
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_80:
	LONG $0xd05d8b48 // movq -48(%rbp), %rbx
	LONG $0x307b8b4c // movq 48(%rbx), %r15
	LONG $0x0004bc41; WORD $0x0000 // movl $4, %r12d
	WORD $0x894d; BYTE $0xce // movq %r9, %r14
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_81:
	LONG $0x008a180f; WORD $0x0008; BYTE $0x00 // prefetcht0 2048(%rdx)
	LONG $0x408a180f; WORD $0x0008; BYTE $0x00 // prefetcht0 2112(%rdx)
	WORD $0x634d; BYTE $0x2e // movslq (%r14), %r13
	LONG $0xefaf0f4d // imulq %r15, %r13
	LONG $0x06e5c149 // shlq $6, %r13
	LONG $0x487c9162; WORD $0x3428; BYTE $0x2a // vmovaps (%r10,%r13), %zmm6
	LONG $0x584df262; WORD $0x2ab8 // vfmadd231ps (%rdx){1to16}, %zmm6, %zmm5
	LONG $0x584df262; WORD $0x62b8; BYTE $0x01 // vfmadd231ps 4(%rdx){1to16}, %zmm6, %zmm4
	LONG $0x584df262; WORD $0x5ab8; BYTE $0x02 // vfmadd231ps 8(%rdx){1to16}, %zmm6, %zmm3
	LONG $0x584df262; WORD $0x52b8; BYTE $0x03 // vfmadd231ps 12(%rdx){1to16}, %zmm6, %zmm2
	LONG $0x584df262; WORD $0x4ab8; BYTE $0x04 // vfmadd231ps 16(%rdx){1to16}, %zmm6, %zmm1
	LONG $0x584df262; WORD $0x42b8; BYTE $0x05 // vfmadd231ps 20(%rdx){1to16}, %zmm6, %zmm0
	LONG $0x046e634d // movslq 4(%r14), %r13
	LONG $0xefaf0f4d // imulq %r15, %r13
	LONG $0x06e5c149 // shlq $6, %r13
	LONG $0x487c9162; WORD $0x3428; BYTE $0x2a // vmovaps (%r10,%r13), %zmm6
	LONG $0x584df262; WORD $0x6ab8; BYTE $0x06 // vfmadd231ps 24(%rdx){1to16}, %zmm6, %zmm5
	LONG $0x584df262; WORD $0x62b8; BYTE $0x07 // vfmadd231ps 28(%rdx){1to16}, %zmm6, %zmm4
	LONG $0x584df262; WORD $0x5ab8; BYTE $0x08 // vfmadd231ps 32(%rdx){1to16}, %zmm6, %zmm3
	LONG $0x584df262; WORD $0x52b8; BYTE $0x09 // vfmadd231ps 36(%rdx){1to16}, %zmm6, %zmm2
	LONG $0x584df262; WORD $0x4ab8; BYTE $0x0a // vfmadd231ps 40(%rdx){1to16}, %zmm6, %zmm1
	LONG $0x584df262; WORD $0x42b8; BYTE $0x0b // vfmadd231ps 44(%rdx){1to16}, %zmm6, %zmm0
	LONG $0x086e634d // movslq 8(%r14), %r13
	LONG $0xefaf0f4d // imulq %r15, %r13
	LONG $0x06e5c149 // shlq $6, %r13
	LONG $0x487c9162; WORD $0x3428; BYTE $0x2a // vmovaps (%r10,%r13), %zmm6
	LONG $0x584df262; WORD $0x6ab8; BYTE $0x0c // vfmadd231ps 48(%rdx){1to16}, %zmm6, %zmm5
	LONG $0x584df262; WORD $0x62b8; BYTE $0x0d // vfmadd231ps 52(%rdx){1to16}, %zmm6, %zmm4
	LONG $0x584df262; WORD $0x5ab8; BYTE $0x0e // vfmadd231ps 56(%rdx){1to16}, %zmm6, %zmm3
	LONG $0x584df262; WORD $0x52b8; BYTE $0x0f // vfmadd231ps 60(%rdx){1to16}, %zmm6, %zmm2
	LONG $0x584df262; WORD $0x4ab8; BYTE $0x10 // vfmadd231ps 64(%rdx){1to16}, %zmm6, %zmm1
	LONG $0x584df262; WORD $0x42b8; BYTE $0x11 // vfmadd231ps 68(%rdx){1to16}, %zmm6, %zmm0
	LONG $0x0c6e634d // movslq 12(%r14), %r13
	LONG $0xefaf0f4d // imulq %r15, %r13
	LONG $0x06e5c149 // shlq $6, %r13
	LONG $0x487c9162; WORD $0x3428; BYTE $0x2a // vmovaps (%r10,%r13), %zmm6
	LONG $0x584df262; WORD $0x6ab8; BYTE $0x12 // vfmadd231ps 72(%rdx){1to16}, %zmm6, %zmm5
	LONG $0x584df262; WORD $0x62b8; BYTE $0x13 // vfmadd231ps 76(%rdx){1to16}, %zmm6, %zmm4
	LONG $0x584df262; WORD $0x5ab8; BYTE $0x14 // vfmadd231ps 80(%rdx){1to16}, %zmm6, %zmm3
	LONG $0x584df262; WORD $0x52b8; BYTE $0x15 // vfmadd231ps 84(%rdx){1to16}, %zmm6, %zmm2
	LONG $0x584df262; WORD $0x4ab8; BYTE $0x16 // vfmadd231ps 88(%rdx){1to16}, %zmm6, %zmm1
	LONG $0x584df262; WORD $0x42b8; BYTE $0x17 // vfmadd231ps 92(%rdx){1to16}, %zmm6, %zmm0
	LONG $0x10c68349 // addq $16, %r14
	LONG $0x60c28348 // addq $96, %rdx
	LONG $0x04c48349 // addq $4, %r12
	WORD $0x3949; BYTE $0xf4 // cmpq %rsi, %r12
	LONG $0xfeeb8e0f; WORD $0xffff // jle .LBB45_81
	LONG $0x90658b4c // movq -112(%rbp), %r12
	// .LBB45_30:
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	WORD $0x294d; BYTE $0xe7 // subq %r12, %r15
	LONG $0xfdcb8e0f; WORD $0xffff // jle .LBB45_33
	LONG $0xd05d8b48 // movq -48(%rbp), %rbx
	LONG $0x30638b4c // movq 48(%rbx), %r12
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	// .LBB45_32:
	LONG $0xae1c634b // movslq (%r14,%r13,4), %rbx
	LONG $0xdcaf0f49 // imulq %r12, %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x487cd162; WORD $0x3428; BYTE $0x1a // vmovaps (%r10,%rbx), %zmm6
	LONG $0x584df262; WORD $0x2ab8 // vfmadd231ps (%rdx){1to16}, %zmm6, %zmm5
	LONG $0x584df262; WORD $0x62b8; BYTE $0x01 // vfmadd231ps 4(%rdx){1to16}, %zmm6, %zmm4
	LONG $0x584df262; WORD $0x5ab8; BYTE $0x02 // vfmadd231ps 8(%rdx){1to16}, %zmm6, %zmm3
	LONG $0x584df262; WORD $0x52b8; BYTE $0x03 // vfmadd231ps 12(%rdx){1to16}, %zmm6, %zmm2
	LONG $0x584df262; WORD $0x4ab8; BYTE $0x04 // vfmadd231ps 16(%rdx){1to16}, %zmm6, %zmm1
	LONG $0x584df262; WORD $0x42b8; BYTE $0x05 // vfmadd231ps 20(%rdx){1to16}, %zmm6, %zmm0
	LONG $0x18c28348 // addq $24, %rdx
	WORD $0xff49; BYTE $0xc5 // incq %r13
	WORD $0x394d; BYTE $0xef // cmpq %r13, %r15
	WORD $0xb875 // jne .LBB45_32
	LONG $0xfffd73e9; BYTE $0xff // jmp .LBB45_33
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_70:
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x30428b48 // movq 48(%rdx), %rax
	LONG $0x50728b48 // movq 80(%rdx), %rsi
	QUAD $0x00000000f50c8d48 // leaq (,%rsi,8), %rcx
	LONG $0x49048d4c // leaq (%rcx,%rcx,2), %r8
	WORD $0x894c; BYTE $0xe9 // movq %r13, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0x0f3c8d4c // leaq (%rdi,%rcx), %r15
	LONG $0xc04d0348 // addq -64(%rbp), %rcx
	LONG $0x88758b4c // movq -120(%rbp), %r14
	LONG $0xf6af0f4c // imulq %rsi, %r14
	LONG $0x6872034c // addq 104(%rdx), %r14
	LONG $0x000004ba; BYTE $0x00 // movl $4, %edx
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	LONG $0x000291e9; BYTE $0x00 // jmp .LBB45_71
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB45_74:
	WORD $0x014d; BYTE $0xed // addq %r13, %r13
	QUAD $0x000000006d148d4a // leaq (,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487ce162; WORD $0x3c29; BYTE $0x11 // vmovaps %zmm23, (%rcx,%rdx)
	QUAD $0x000000016d148d4a // leaq 1(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487ce162; WORD $0x3429; BYTE $0x11 // vmovaps %zmm22, (%rcx,%rdx)
	QUAD $0x000000026d148d4a // leaq 2(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487ce162; WORD $0x2c29; BYTE $0x11 // vmovaps %zmm21, (%rcx,%rdx)
	QUAD $0x000000036d148d4a // leaq 3(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487ce162; WORD $0x2429; BYTE $0x11 // vmovaps %zmm20, (%rcx,%rdx)
	QUAD $0x000000046d148d4a // leaq 4(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487ce162; WORD $0x1c29; BYTE $0x11 // vmovaps %zmm19, (%rcx,%rdx)
	QUAD $0x000000056d148d4a // leaq 5(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487ce162; WORD $0x1429; BYTE $0x11 // vmovaps %zmm18, (%rcx,%rdx)
	QUAD $0x000000066d148d4a // leaq 6(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487ce162; WORD $0x0c29; BYTE $0x11 // vmovaps %zmm17, (%rcx,%rdx)
	QUAD $0x000000076d148d4a // leaq 7(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487ce162; WORD $0x0429; BYTE $0x11 // vmovaps %zmm16, (%rcx,%rdx)
	QUAD $0x000000086d148d4a // leaq 8(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c7162; WORD $0x3c29; BYTE $0x11 // vmovaps %zmm15, (%rcx,%rdx)
	QUAD $0x000000096d148d4a // leaq 9(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c7162; WORD $0x3429; BYTE $0x11 // vmovaps %zmm14, (%rcx,%rdx)
	QUAD $0x0000000a6d148d4a // leaq 10(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c7162; WORD $0x2c29; BYTE $0x11 // vmovaps %zmm13, (%rcx,%rdx)
	QUAD $0x0000000b6d148d4a // leaq 11(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c7162; WORD $0x2429; BYTE $0x11 // vmovaps %zmm12, (%rcx,%rdx)
	QUAD $0x0000000c6d148d4a // leaq 12(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c7162; WORD $0x1c29; BYTE $0x11 // vmovaps %zmm11, (%rcx,%rdx)
	QUAD $0x0000000d6d148d4a // leaq 13(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c7162; WORD $0x1429; BYTE $0x11 // vmovaps %zmm10, (%rcx,%rdx)
	QUAD $0x0000000e6d148d4a // leaq 14(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c7162; WORD $0x0c29; BYTE $0x11 // vmovaps %zmm9, (%rcx,%rdx)
	QUAD $0x0000000f6d148d4a // leaq 15(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c7162; WORD $0x0429; BYTE $0x11 // vmovaps %zmm8, (%rcx,%rdx)
	QUAD $0x000000106d148d4a // leaq 16(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cf162; WORD $0x3c29; BYTE $0x11 // vmovaps %zmm7, (%rcx,%rdx)
	QUAD $0x000000116d148d4a // leaq 17(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cf162; WORD $0x3429; BYTE $0x11 // vmovaps %zmm6, (%rcx,%rdx)
	QUAD $0x000000126d148d4a // leaq 18(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cf162; WORD $0x2c29; BYTE $0x11 // vmovaps %zmm5, (%rcx,%rdx)
	QUAD $0x000000136d148d4a // leaq 19(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cf162; WORD $0x2429; BYTE $0x11 // vmovaps %zmm4, (%rcx,%rdx)
	QUAD $0x000000146d148d4a // leaq 20(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x11 // vmovaps %zmm3, (%rcx,%rdx)
	QUAD $0x000000156d148d4a // leaq 21(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cf162; WORD $0x1429; BYTE $0x11 // vmovaps %zmm2, (%rcx,%rdx)
	QUAD $0x000000166d148d4a // leaq 22(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x11 // vmovaps %zmm1, (%rcx,%rdx)
	QUAD $0x000000176d148d4a // leaq 23(,%r13,2), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cf162; WORD $0x0429; BYTE $0x11 // vmovaps %zmm0, (%rcx,%rdx)
	LONG $0x24548d49; BYTE $0x04 // leaq 4(%r12), %rdx
	WORD $0x894d; BYTE $0xe5 // movq %r12, %r13
	LONG $0xb8553b48 // cmpq -72(%rbp), %rdx
	LONG $0xfa278f0f; WORD $0xffff // jg .LBB45_24
	// .LBB45_71:
	QUAD $0x000000006d3c8d4a // leaq (,%r13,2), %rdi
	WORD $0x014c; BYTE $0xef // addq %r13, %rdi
	LONG $0x487dc262; WORD $0x3c18; BYTE $0xfb // vbroadcastss (%r11,%rdi,8), %zmm23
	QUAD $0x01fb7418487dc262 // vbroadcastss 4(%r11,%rdi,8), %zmm22
	QUAD $0x02fb6c18487dc262 // vbroadcastss 8(%r11,%rdi,8), %zmm21
	QUAD $0x03fb6418487dc262 // vbroadcastss 12(%r11,%rdi,8), %zmm20
	QUAD $0x04fb5c18487dc262 // vbroadcastss 16(%r11,%rdi,8), %zmm19
	QUAD $0x05fb5418487dc262 // vbroadcastss 20(%r11,%rdi,8), %zmm18
	QUAD $0x06fb4c18487dc262 // vbroadcastss 24(%r11,%rdi,8), %zmm17
	QUAD $0x07fb4418487dc262 // vbroadcastss 28(%r11,%rdi,8), %zmm16
	QUAD $0x08fb7c18487d5262 // vbroadcastss 32(%r11,%rdi,8), %zmm15
	QUAD $0x09fb7418487d5262 // vbroadcastss 36(%r11,%rdi,8), %zmm14
	QUAD $0x0afb6c18487d5262 // vbroadcastss 40(%r11,%rdi,8), %zmm13
	QUAD $0x0bfb6418487d5262 // vbroadcastss 44(%r11,%rdi,8), %zmm12
	QUAD $0x0cfb5c18487d5262 // vbroadcastss 48(%r11,%rdi,8), %zmm11
	QUAD $0x0dfb5418487d5262 // vbroadcastss 52(%r11,%rdi,8), %zmm10
	QUAD $0x0efb4c18487d5262 // vbroadcastss 56(%r11,%rdi,8), %zmm9
	QUAD $0x0ffb4418487d5262 // vbroadcastss 60(%r11,%rdi,8), %zmm8
	QUAD $0x10fb7c18487dd262 // vbroadcastss 64(%r11,%rdi,8), %zmm7
	QUAD $0x11fb7418487dd262 // vbroadcastss 68(%r11,%rdi,8), %zmm6
	QUAD $0x12fb6c18487dd262 // vbroadcastss 72(%r11,%rdi,8), %zmm5
	QUAD $0x13fb6418487dd262 // vbroadcastss 76(%r11,%rdi,8), %zmm4
	QUAD $0x14fb5c18487dd262 // vbroadcastss 80(%r11,%rdi,8), %zmm3
	QUAD $0x15fb5418487dd262 // vbroadcastss 84(%r11,%rdi,8), %zmm2
	QUAD $0x16fb4c18487dd262 // vbroadcastss 88(%r11,%rdi,8), %zmm1
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	QUAD $0x17fb4418487dd262 // vbroadcastss 92(%r11,%rdi,8), %zmm0
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0xfca58e0f; WORD $0xffff // jle .LBB45_74
	WORD $0x894c; BYTE $0xea // movq %r13, %rdx
	LONG $0xd0af0f49 // imulq %r8, %rdx
	LONG $0xa0550348 // addq -96(%rbp), %rdx
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x307f8b48 // movq 48(%rdi), %rdi
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_73:
	LONG $0x8e14634f // movslq (%r14,%r9,4), %r10
	LONG $0xd7af0f4c // imulq %rdi, %r10
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x487c0162; WORD $0x0428; BYTE $0x17 // vmovaps (%r15,%r10), %zmm24
	LONG $0x503de262; WORD $0x3ab8 // vfmadd231ps (%rdx){1to16}, %zmm24, %zmm23
	LONG $0x503de262; WORD $0x72b8; BYTE $0x01 // vfmadd231ps 4(%rdx){1to16}, %zmm24, %zmm22
	LONG $0x503de262; WORD $0x6ab8; BYTE $0x02 // vfmadd231ps 8(%rdx){1to16}, %zmm24, %zmm21
	LONG $0x503de262; WORD $0x62b8; BYTE $0x03 // vfmadd231ps 12(%rdx){1to16}, %zmm24, %zmm20
	LONG $0x503de262; WORD $0x5ab8; BYTE $0x04 // vfmadd231ps 16(%rdx){1to16}, %zmm24, %zmm19
	LONG $0x503de262; WORD $0x52b8; BYTE $0x05 // vfmadd231ps 20(%rdx){1to16}, %zmm24, %zmm18
	LONG $0x503da262; WORD $0x0cb8; BYTE $0x02 // vfmadd231ps (%rdx,%r8){1to16}, %zmm24, %zmm17
	QUAD $0x010244b8503da262 // vfmadd231ps 4(%rdx,%r8){1to16}, %zmm24, %zmm16
	QUAD $0x02027cb8503d3262 // vfmadd231ps 8(%rdx,%r8){1to16}, %zmm24, %zmm15
	QUAD $0x030274b8503d3262 // vfmadd231ps 12(%rdx,%r8){1to16}, %zmm24, %zmm14
	QUAD $0x04026cb8503d3262 // vfmadd231ps 16(%rdx,%r8){1to16}, %zmm24, %zmm13
	LONG $0x02148d4e // leaq (%rdx,%r8), %r10
	QUAD $0x050264b8503d3262 // vfmadd231ps 20(%rdx,%r8){1to16}, %zmm24, %zmm12
	LONG $0x021c8d4b // leaq (%r10,%r8), %rbx
	LONG $0x503d1262; WORD $0x1cb8; BYTE $0x10 // vfmadd231ps (%r8,%r10){1to16}, %zmm24, %zmm11
	QUAD $0x011054b8503d1262 // vfmadd231ps 4(%r8,%r10){1to16}, %zmm24, %zmm10
	QUAD $0x02104cb8503d1262 // vfmadd231ps 8(%r8,%r10){1to16}, %zmm24, %zmm9
	QUAD $0x031044b8503d1262 // vfmadd231ps 12(%r8,%r10){1to16}, %zmm24, %zmm8
	QUAD $0x04107cb8503d9262 // vfmadd231ps 16(%r8,%r10){1to16}, %zmm24, %zmm7
	QUAD $0x051074b8503d9262 // vfmadd231ps 20(%r8,%r10){1to16}, %zmm24, %zmm6
	LONG $0x503dd262; WORD $0x2cb8; BYTE $0x18 // vfmadd231ps (%r8,%rbx){1to16}, %zmm24, %zmm5
	QUAD $0x011864b8503dd262 // vfmadd231ps 4(%r8,%rbx){1to16}, %zmm24, %zmm4
	QUAD $0x02185cb8503dd262 // vfmadd231ps 8(%r8,%rbx){1to16}, %zmm24, %zmm3
	QUAD $0x031854b8503dd262 // vfmadd231ps 12(%r8,%rbx){1to16}, %zmm24, %zmm2
	QUAD $0x04184cb8503dd262 // vfmadd231ps 16(%r8,%rbx){1to16}, %zmm24, %zmm1
	QUAD $0x051844b8503dd262 // vfmadd231ps 20(%r8,%rbx){1to16}, %zmm24, %zmm0
	LONG $0x18c28348 // addq $24, %rdx
	WORD $0xff49; BYTE $0xc1 // incq %r9
	WORD $0x394c; BYTE $0xce // cmpq %r9, %rsi
	LONG $0xff1f850f; WORD $0xffff // jne .LBB45_73
	LONG $0xfffb9ae9; BYTE $0xff // jmp .LBB45_74
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_75:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x30488b48 // movq 48(%rax), %rcx
	LONG $0x50708b48 // movq 80(%rax), %rsi
	LONG $0x48bd8b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0xc8558b48 // movq -56(%rbp), %rdx
	LONG $0x3a048d4c // leaq (%rdx,%rdi), %r8
	LONG $0xc07d0348 // addq -64(%rbp), %rdi
	LONG $0x884d8b4c // movq -120(%rbp), %r9
	LONG $0xceaf0f4c // imulq %rsi, %r9
	LONG $0x6848034c // addq 104(%rax), %r9
	QUAD $0x00000000e5048d4a // leaq (,%r12,8), %rax
	LONG $0x40148d4c // leaq (%rax,%rax,2), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x50bd8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r15
	WORD $0x014d; BYTE $0xfa // addq %r15, %r10
	WORD $0x8948; BYTE $0xf2 // movq %rsi, %rdx
	LONG $0x04e2c148 // shlq $4, %rdx
	LONG $0x52148d48 // leaq (%rdx,%rdx,2), %rdx
	LONG $0x401c8d48 // leaq (%rax,%rax,2), %rbx
	LONG $0x18c38348 // addq $24, %rbx
	LONG $0xdeaf0f48 // imulq %rsi, %rbx
	WORD $0x014c; BYTE $0xfb // addq %r15, %rbx
	LONG $0x000131e9; BYTE $0x00 // jmp .LBB45_76
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB45_79:
	WORD $0x014d; BYTE $0xe4 // addq %r12, %r12
	LONG $0x64348d4f // leaq (%r12,%r12,2), %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487c3162; WORD $0x1c29; BYTE $0x37 // vmovaps %zmm11, (%rdi,%r14)
	LONG $0x64348d4f // leaq (%r12,%r12,2), %r14
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487c3162; WORD $0x1429; BYTE $0x37 // vmovaps %zmm10, (%rdi,%r14)
	LONG $0x64348d4f // leaq (%r12,%r12,2), %r14
	LONG $0x02c68349 // addq $2, %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487c3162; WORD $0x0c29; BYTE $0x37 // vmovaps %zmm9, (%rdi,%r14)
	LONG $0x64348d4f // leaq (%r12,%r12,2), %r14
	LONG $0x03c68349 // addq $3, %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487c3162; WORD $0x0429; BYTE $0x37 // vmovaps %zmm8, (%rdi,%r14)
	LONG $0x64348d4f // leaq (%r12,%r12,2), %r14
	LONG $0x04c68349 // addq $4, %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487cb162; WORD $0x3c29; BYTE $0x37 // vmovaps %zmm7, (%rdi,%r14)
	LONG $0x64348d4f // leaq (%r12,%r12,2), %r14
	LONG $0x05c68349 // addq $5, %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487cb162; WORD $0x3429; BYTE $0x37 // vmovaps %zmm6, (%rdi,%r14)
	LONG $0x64348d4f // leaq (%r12,%r12,2), %r14
	LONG $0x06c68349 // addq $6, %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487cb162; WORD $0x2c29; BYTE $0x37 // vmovaps %zmm5, (%rdi,%r14)
	LONG $0x64348d4f // leaq (%r12,%r12,2), %r14
	LONG $0x07c68349 // addq $7, %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487cb162; WORD $0x2429; BYTE $0x37 // vmovaps %zmm4, (%rdi,%r14)
	LONG $0x64348d4f // leaq (%r12,%r12,2), %r14
	LONG $0x08c68349 // addq $8, %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487cb162; WORD $0x1c29; BYTE $0x37 // vmovaps %zmm3, (%rdi,%r14)
	LONG $0x64348d4f // leaq (%r12,%r12,2), %r14
	LONG $0x09c68349 // addq $9, %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487cb162; WORD $0x1429; BYTE $0x37 // vmovaps %zmm2, (%rdi,%r14)
	LONG $0x64348d4f // leaq (%r12,%r12,2), %r14
	LONG $0x0ac68349 // addq $10, %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487cb162; WORD $0x0c29; BYTE $0x37 // vmovaps %zmm1, (%rdi,%r14)
	LONG $0x64348d4f // leaq (%r12,%r12,2), %r14
	LONG $0x0bc68349 // addq $11, %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487cb162; WORD $0x0429; BYTE $0x37 // vmovaps %zmm0, (%rdi,%r14)
	LONG $0x02708d4c // leaq 2(%rax), %r14
	WORD $0x0149; BYTE $0xd2 // addq %rdx, %r10
	WORD $0x0148; BYTE $0xd3 // addq %rdx, %rbx
	WORD $0x8949; BYTE $0xc4 // movq %rax, %r12
	LONG $0xb8753b4c // cmpq -72(%rbp), %r14
	LONG $0xf6b78f0f; WORD $0xffff // jg .LBB45_26
	// .LBB45_76:
	LONG $0x643c8d4f // leaq (%r12,%r12,2), %r15
	LONG $0x487d1262; WORD $0x1c18; BYTE $0xfb // vbroadcastss (%r11,%r15,8), %zmm11
	QUAD $0x01fb5418487d1262 // vbroadcastss 4(%r11,%r15,8), %zmm10
	QUAD $0x02fb4c18487d1262 // vbroadcastss 8(%r11,%r15,8), %zmm9
	QUAD $0x03fb4418487d1262 // vbroadcastss 12(%r11,%r15,8), %zmm8
	QUAD $0x04fb7c18487d9262 // vbroadcastss 16(%r11,%r15,8), %zmm7
	QUAD $0x05fb7418487d9262 // vbroadcastss 20(%r11,%r15,8), %zmm6
	QUAD $0x06fb6c18487d9262 // vbroadcastss 24(%r11,%r15,8), %zmm5
	QUAD $0x07fb6418487d9262 // vbroadcastss 28(%r11,%r15,8), %zmm4
	QUAD $0x08fb5c18487d9262 // vbroadcastss 32(%r11,%r15,8), %zmm3
	QUAD $0x09fb5418487d9262 // vbroadcastss 36(%r11,%r15,8), %zmm2
	QUAD $0x0afb4c18487d9262 // vbroadcastss 40(%r11,%r15,8), %zmm1
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	QUAD $0x0bfb4418487d9262 // vbroadcastss 44(%r11,%r15,8), %zmm0
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0xfe688e0f; WORD $0xffff // jle .LBB45_79
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB45_78:
	LONG $0xb92c634f // movslq (%r9,%r15,4), %r13
	LONG $0xe9af0f4c // imulq %rcx, %r13
	LONG $0x06e5c149 // shlq $6, %r13
	LONG $0x487c1162; WORD $0x2428; BYTE $0x28 // vmovaps (%r8,%r13), %zmm12
	QUAD $0xfb325cb8581d1262 // vfmadd231ps -20(%r10,%r14){1to16}, %zmm12, %zmm11
	QUAD $0xfc3254b8581d1262 // vfmadd231ps -16(%r10,%r14){1to16}, %zmm12, %zmm10
	QUAD $0xfd324cb8581d1262 // vfmadd231ps -12(%r10,%r14){1to16}, %zmm12, %zmm9
	QUAD $0xfe3244b8581d1262 // vfmadd231ps -8(%r10,%r14){1to16}, %zmm12, %zmm8
	QUAD $0xff327cb8581d9262 // vfmadd231ps -4(%r10,%r14){1to16}, %zmm12, %zmm7
	LONG $0x581d9262; WORD $0x34b8; BYTE $0x32 // vfmadd231ps (%r10,%r14){1to16}, %zmm12, %zmm6
	QUAD $0xfb336cb8581db262 // vfmadd231ps -20(%rbx,%r14){1to16}, %zmm12, %zmm5
	QUAD $0xfc3364b8581db262 // vfmadd231ps -16(%rbx,%r14){1to16}, %zmm12, %zmm4
	QUAD $0xfd335cb8581db262 // vfmadd231ps -12(%rbx,%r14){1to16}, %zmm12, %zmm3
	QUAD $0xfe3354b8581db262 // vfmadd231ps -8(%rbx,%r14){1to16}, %zmm12, %zmm2
	QUAD $0xff334cb8581db262 // vfmadd231ps -4(%rbx,%r14){1to16}, %zmm12, %zmm1
	LONG $0x581db262; WORD $0x04b8; BYTE $0x33 // vfmadd231ps (%rbx,%r14){1to16}, %zmm12, %zmm0
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x18c68349 // addq $24, %r14
	WORD $0x394c; BYTE $0xfe // cmpq %r15, %rsi
	WORD $0x8375 // jne .LBB45_78
	LONG $0xfffddee9; BYTE $0xff // jmp .LBB45_79
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_11:
	LONG $0x000004b9; BYTE $0x00 // movl $4, %ecx
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	WORD $0x17eb // jmp .LBB45_12
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_9:
	LONG $0x044d8d49 // leaq 4(%r13), %rcx
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	LONG $0xee728f0f; WORD $0xffff // jg .LBB45_10
	// .LBB45_12:
	WORD $0x894c; BYTE $0xe8 // movq %r13, %rax
	WORD $0x8949; BYTE $0xcd // movq %rcx, %r13
	LONG $0xb87d8348; BYTE $0x00 // cmpq $0, -72(%rbp)
	WORD $0xe27e // jle .LBB45_9
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x304a8b49 // movq 48(%r10), %rcx
	LONG $0x50728b49 // movq 80(%r10), %rsi
	QUAD $0x00000000f5148d48 // leaq (,%rsi,8), %rdx
	LONG $0x523c8d48 // leaq (%rdx,%rdx,2), %rdi
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xc8558b48 // movq -56(%rbp), %rdx
	LONG $0x02048d4c // leaq (%rdx,%rax), %r8
	LONG $0xc0450348 // addq -64(%rbp), %rax
	LONG $0x884d8b4c // movq -120(%rbp), %r9
	LONG $0xceaf0f4c // imulq %rsi, %r9
	LONG $0x684a034d // addq 104(%r10), %r9
	LONG $0x000001ba; BYTE $0x00 // movl $1, %edx
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	LONG $0x000196e9; BYTE $0x00 // jmp .LBB45_14
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB45_15:
	LONG $0x487cf162; WORD $0xd028 // vmovaps %zmm0, %zmm2
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe828 // vmovaps %zmm0, %zmm5
	LONG $0x487c7162; WORD $0xc128 // vmovaps %zmm1, %zmm8
	LONG $0x487c7162; WORD $0xc928 // vmovaps %zmm1, %zmm9
	LONG $0x487c7162; WORD $0xd128 // vmovaps %zmm1, %zmm10
	LONG $0x487c7162; WORD $0xe328 // vmovaps %zmm3, %zmm12
	LONG $0x487c7162; WORD $0xeb28 // vmovaps %zmm3, %zmm13
	LONG $0x487c7162; WORD $0xf328 // vmovaps %zmm3, %zmm14
	LONG $0x487c7162; WORD $0xfe28 // vmovaps %zmm6, %zmm15
	LONG $0x487ce162; WORD $0xc628 // vmovaps %zmm6, %zmm16
	LONG $0x487ce162; WORD $0xce28 // vmovaps %zmm6, %zmm17
	LONG $0x487ce162; WORD $0xd728 // vmovaps %zmm7, %zmm18
	LONG $0x487ce162; WORD $0xdf28 // vmovaps %zmm7, %zmm19
	LONG $0x487ce162; WORD $0xe728 // vmovaps %zmm7, %zmm20
	LONG $0x487cc162; WORD $0xeb28 // vmovaps %zmm11, %zmm21
	LONG $0x487cc162; WORD $0xf328 // vmovaps %zmm11, %zmm22
	LONG $0x487cc162; WORD $0xfb28 // vmovaps %zmm11, %zmm23
	// .LBB45_16:
	WORD $0x014d; BYTE $0xd2 // addq %r10, %r10
	LONG $0x52148d4b // leaq (%r10,%r10,2), %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487ce162; WORD $0x3c29; BYTE $0x10 // vmovaps %zmm23, (%rax,%rdx)
	QUAD $0x01107429487ce162 // vmovaps %zmm22, 64(%rax,%rdx)
	QUAD $0x02106c29487ce162 // vmovaps %zmm21, 128(%rax,%rdx)
	QUAD $0x03105c29487c7162 // vmovaps %zmm11, 192(%rax,%rdx)
	LONG $0x52148d4b // leaq (%r10,%r10,2), %rdx
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487ce162; WORD $0x2429; BYTE $0x10 // vmovaps %zmm20, (%rax,%rdx)
	QUAD $0x01105c29487ce162 // vmovaps %zmm19, 64(%rax,%rdx)
	QUAD $0x02105429487ce162 // vmovaps %zmm18, 128(%rax,%rdx)
	QUAD $0x03107c29487cf162 // vmovaps %zmm7, 192(%rax,%rdx)
	LONG $0x52148d4b // leaq (%r10,%r10,2), %rdx
	LONG $0x02c28348 // addq $2, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487ce162; WORD $0x0c29; BYTE $0x10 // vmovaps %zmm17, (%rax,%rdx)
	QUAD $0x01104429487ce162 // vmovaps %zmm16, 64(%rax,%rdx)
	QUAD $0x02107c29487c7162 // vmovaps %zmm15, 128(%rax,%rdx)
	QUAD $0x03107429487cf162 // vmovaps %zmm6, 192(%rax,%rdx)
	LONG $0x52148d4b // leaq (%r10,%r10,2), %rdx
	LONG $0x03c28348 // addq $3, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c7162; WORD $0x3429; BYTE $0x10 // vmovaps %zmm14, (%rax,%rdx)
	QUAD $0x01106c29487c7162 // vmovaps %zmm13, 64(%rax,%rdx)
	QUAD $0x02106429487c7162 // vmovaps %zmm12, 128(%rax,%rdx)
	QUAD $0x03105c29487cf162 // vmovaps %zmm3, 192(%rax,%rdx)
	LONG $0x52148d4b // leaq (%r10,%r10,2), %rdx
	LONG $0x04c28348 // addq $4, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c7162; WORD $0x1429; BYTE $0x10 // vmovaps %zmm10, (%rax,%rdx)
	QUAD $0x01104c29487c7162 // vmovaps %zmm9, 64(%rax,%rdx)
	QUAD $0x02104429487c7162 // vmovaps %zmm8, 128(%rax,%rdx)
	QUAD $0x03104c29487cf162 // vmovaps %zmm1, 192(%rax,%rdx)
	LONG $0x52148d4b // leaq (%r10,%r10,2), %rdx
	LONG $0x05c28348 // addq $5, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cf162; WORD $0x2c29; BYTE $0x10 // vmovaps %zmm5, (%rax,%rdx)
	QUAD $0x01106429487cf162 // vmovaps %zmm4, 64(%rax,%rdx)
	QUAD $0x02105429487cf162 // vmovaps %zmm2, 128(%rax,%rdx)
	QUAD $0x03104429487cf162 // vmovaps %zmm0, 192(%rax,%rdx)
	LONG $0x01538d48 // leaq 1(%rbx), %rdx
	WORD $0x8949; BYTE $0xda // movq %rbx, %r10
	LONG $0xb85d3b48 // cmpq -72(%rbp), %rbx
	LONG $0xfe0b840f; WORD $0xffff // je .LBB45_9
	// .LBB45_14:
	LONG $0x52348d4f // leaq (%r10,%r10,2), %r14
	LONG $0x487d1262; WORD $0x1c18; BYTE $0xf3 // vbroadcastss (%r11,%r14,8), %zmm11
	QUAD $0x01f37c18487d9262 // vbroadcastss 4(%r11,%r14,8), %zmm7
	QUAD $0x02f37418487d9262 // vbroadcastss 8(%r11,%r14,8), %zmm6
	QUAD $0x03f35c18487d9262 // vbroadcastss 12(%r11,%r14,8), %zmm3
	QUAD $0x04f34c18487d9262 // vbroadcastss 16(%r11,%r14,8), %zmm1
	WORD $0x8948; BYTE $0xd3 // movq %rdx, %rbx
	QUAD $0x05f34418487d9262 // vbroadcastss 20(%r11,%r14,8), %zmm0
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0xfe2c8e0f; WORD $0xffff // jle .LBB45_15
	WORD $0x894c; BYTE $0xd2 // movq %r10, %rdx
	LONG $0xd7af0f48 // imulq %rdi, %rdx
	LONG $0xa0550348 // addq -96(%rbp), %rdx
	LONG $0xd0758b4c // movq -48(%rbp), %r14
	LONG $0x30768b4d // movq 48(%r14), %r14
	LONG $0x487cf162; WORD $0xd028 // vmovaps %zmm0, %zmm2
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe828 // vmovaps %zmm0, %zmm5
	LONG $0x487c7162; WORD $0xc128 // vmovaps %zmm1, %zmm8
	LONG $0x487c7162; WORD $0xc928 // vmovaps %zmm1, %zmm9
	LONG $0x487c7162; WORD $0xd128 // vmovaps %zmm1, %zmm10
	LONG $0x487c7162; WORD $0xe328 // vmovaps %zmm3, %zmm12
	LONG $0x487c7162; WORD $0xeb28 // vmovaps %zmm3, %zmm13
	LONG $0x487c7162; WORD $0xf328 // vmovaps %zmm3, %zmm14
	LONG $0x487c7162; WORD $0xfe28 // vmovaps %zmm6, %zmm15
	LONG $0x487ce162; WORD $0xc628 // vmovaps %zmm6, %zmm16
	LONG $0x487ce162; WORD $0xce28 // vmovaps %zmm6, %zmm17
	LONG $0x487ce162; WORD $0xd728 // vmovaps %zmm7, %zmm18
	LONG $0x487ce162; WORD $0xdf28 // vmovaps %zmm7, %zmm19
	LONG $0x487ce162; WORD $0xe728 // vmovaps %zmm7, %zmm20
	LONG $0x487cc162; WORD $0xeb28 // vmovaps %zmm11, %zmm21
	LONG $0x487cc162; WORD $0xf328 // vmovaps %zmm11, %zmm22
	LONG $0x487cc162; WORD $0xfb28 // vmovaps %zmm11, %zmm23
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_18:
	LONG $0xb924634f // movslq (%r9,%r15,4), %r12
	LONG $0xe6af0f4d // imulq %r14, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x487d6262; WORD $0x0218 // vbroadcastss (%rdx), %zmm24
	LONG $0x487c0162; WORD $0x0c28; BYTE $0x20 // vmovaps (%r8,%r12), %zmm25
	QUAD $0x01205428487c0162 // vmovaps 64(%r8,%r12), %zmm26
	QUAD $0x02205c28487c0162 // vmovaps 128(%r8,%r12), %zmm27
	QUAD $0x03206428487c0162 // vmovaps 192(%r8,%r12), %zmm28
	LONG $0x403d8262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm23
	LONG $0x403d8262; WORD $0xf2b8 // vfmadd231ps %zmm26, %zmm24, %zmm22
	LONG $0x403d8262; WORD $0xebb8 // vfmadd231ps %zmm27, %zmm24, %zmm21
	LONG $0x487d6262; WORD $0x6a18; BYTE $0x01 // vbroadcastss 4(%rdx), %zmm29
	LONG $0x401d1262; WORD $0xd8b8 // vfmadd231ps %zmm24, %zmm28, %zmm11
	LONG $0x40158262; WORD $0xe1b8 // vfmadd231ps %zmm25, %zmm29, %zmm20
	LONG $0x40158262; WORD $0xdab8 // vfmadd231ps %zmm26, %zmm29, %zmm19
	LONG $0x40158262; WORD $0xd3b8 // vfmadd231ps %zmm27, %zmm29, %zmm18
	LONG $0x401d9262; WORD $0xfdb8 // vfmadd231ps %zmm29, %zmm28, %zmm7
	LONG $0x487d6262; WORD $0x4218; BYTE $0x02 // vbroadcastss 8(%rdx), %zmm24
	LONG $0x403d8262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm24, %zmm17
	LONG $0x403d8262; WORD $0xc2b8 // vfmadd231ps %zmm26, %zmm24, %zmm16
	LONG $0x403d1262; WORD $0xfbb8 // vfmadd231ps %zmm27, %zmm24, %zmm15
	LONG $0x487d6262; WORD $0x6a18; BYTE $0x03 // vbroadcastss 12(%rdx), %zmm29
	LONG $0x401d9262; WORD $0xf0b8 // vfmadd231ps %zmm24, %zmm28, %zmm6
	LONG $0x40151262; WORD $0xf1b8 // vfmadd231ps %zmm25, %zmm29, %zmm14
	LONG $0x40151262; WORD $0xeab8 // vfmadd231ps %zmm26, %zmm29, %zmm13
	LONG $0x40151262; WORD $0xe3b8 // vfmadd231ps %zmm27, %zmm29, %zmm12
	LONG $0x401d9262; WORD $0xddb8 // vfmadd231ps %zmm29, %zmm28, %zmm3
	LONG $0x487d6262; WORD $0x4218; BYTE $0x04 // vbroadcastss 16(%rdx), %zmm24
	LONG $0x403d1262; WORD $0xd1b8 // vfmadd231ps %zmm25, %zmm24, %zmm10
	LONG $0x403d1262; WORD $0xcab8 // vfmadd231ps %zmm26, %zmm24, %zmm9
	LONG $0x403d1262; WORD $0xc3b8 // vfmadd231ps %zmm27, %zmm24, %zmm8
	LONG $0x487d6262; WORD $0x6a18; BYTE $0x05 // vbroadcastss 20(%rdx), %zmm29
	LONG $0x401d9262; WORD $0xc8b8 // vfmadd231ps %zmm24, %zmm28, %zmm1
	LONG $0x40159262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm29, %zmm5
	LONG $0x40159262; WORD $0xe2b8 // vfmadd231ps %zmm26, %zmm29, %zmm4
	LONG $0x40159262; WORD $0xd3b8 // vfmadd231ps %zmm27, %zmm29, %zmm2
	LONG $0x40159262; WORD $0xc4b8 // vfmadd231ps %zmm28, %zmm29, %zmm0
	LONG $0x18c28348 // addq $24, %rdx
	WORD $0xff49; BYTE $0xc7 // incq %r15
	WORD $0x394c; BYTE $0xfe // cmpq %r15, %rsi
	LONG $0xff0c850f; WORD $0xffff // jne .LBB45_18
	LONG $0xfffd13e9; BYTE $0xff // jmp .LBB45_16
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_35:
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	LONG $0xb87d8348; BYTE $0x00 // cmpq $0, -72(%rbp)
	LONG $0x03828e0f; WORD $0x0000 // jle .LBB45_47
	// .LBB45_37:
	QUAD $0x00ffffff1885c748; WORD $0x0000; BYTE $0x00 // movq $0, -232(%rbp)
	LONG $0x48ad894c; WORD $0xffff; BYTE $0xff // movq %r13, -184(%rbp)
	WORD $0x30eb // jmp .LBB45_38
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_46:
	LONG $0x188d8b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x188d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -232(%rbp)
	LONG $0xb84d3b48 // cmpq -72(%rbp), %rcx
	LONG $0x48ad8b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r13
	LONG $0x033e840f; WORD $0x0000 // je .LBB45_47
	// .LBB45_38:
	WORD $0x394d; BYTE $0xc5 // cmpq %r8, %r13
	WORD $0xd97d // jge .LBB45_46
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x504f8b48 // movq 80(%rdi), %rcx
	LONG $0x18858b4c; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %r8
	QUAD $0x00000000c5148d4a // leaq (,%r8,8), %rdx
	LONG $0x52348d48 // leaq (%rdx,%rdx,2), %rsi
	WORD $0x8948; BYTE $0xf2 // movq %rsi, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0xa0550348 // addq -96(%rbp), %rdx
	LONG $0x90558948 // movq %rdx, -112(%rbp)
	WORD $0x8948; BYTE $0xca // movq %rcx, %rdx
	QUAD $0xffffff2895af0f48 // imulq -216(%rbp), %rdx
	LONG $0x02e2c148 // shlq $2, %rdx
	LONG $0x68570348 // addq 104(%rdi), %rdx
	LONG $0xa8558948 // movq %rdx, -88(%rbp)
	LONG $0x00148d4b // leaq (%r8,%r8), %rdx
	LONG $0x523c8d48 // leaq (%rdx,%rdx,2), %rdi
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0xfce08349 // andq $-4, %r8
	LONG $0x4085894c; WORD $0xffff; BYTE $0xff // movq %r8, -192(%rbp)
	LONG $0xf8af0f48 // imulq %rax, %rdi
	LONG $0x52048d4c // leaq (%rdx,%rdx,2), %r8
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0xc0af0f4c // imulq %rax, %r8
	LONG $0x520c8d4c // leaq (%rdx,%rdx,2), %r9
	LONG $0x02c18349 // addq $2, %r9
	LONG $0xc8af0f4c // imulq %rax, %r9
	LONG $0x52148d4c // leaq (%rdx,%rdx,2), %r10
	LONG $0x03c28349 // addq $3, %r10
	LONG $0xd0af0f4c // imulq %rax, %r10
	LONG $0x52248d4c // leaq (%rdx,%rdx,2), %r12
	LONG $0x04c48349 // addq $4, %r12
	LONG $0xe0af0f4c // imulq %rax, %r12
	LONG $0x522c8d4c // leaq (%rdx,%rdx,2), %r13
	LONG $0x05c58349 // addq $5, %r13
	LONG $0xe8af0f4c // imulq %rax, %r13
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x987d8948 // movq %rdi, -104(%rbp)
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x5885894c; WORD $0xffff; BYTE $0xff // movq %r8, -168(%rbp)
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x708d894c; WORD $0xffff; BYTE $0xff // movq %r9, -144(%rbp)
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x7895894c; WORD $0xffff; BYTE $0xff // movq %r10, -136(%rbp)
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x06e5c149 // shlq $6, %r13
	LONG $0x48958b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rdx
	WORD $0x5deb // jmp .LBB45_40
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_45:
	LONG $0xc0450348 // addq -64(%rbp), %rax
	LONG $0x987d8b48 // movq -104(%rbp), %rdi
	LONG $0x487cf162; WORD $0x2429; BYTE $0x07 // vmovaps %zmm4, (%rdi,%rax)
	LONG $0x58bd8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rdi
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x07 // vmovaps %zmm3, (%rdi,%rax)
	LONG $0x70bd8b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rdi
	LONG $0x487cf162; WORD $0x1429; BYTE $0x07 // vmovaps %zmm2, (%rdi,%rax)
	LONG $0x78bd8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdi
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x07 // vmovaps %zmm1, (%rdi,%rax)
	LONG $0x487cd162; WORD $0x0429; BYTE $0x04 // vmovaps %zmm0, (%r12,%rax)
	QUAD $0x00056c29487cd162 // vmovaps %zmm5, (%r13,%rax)
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	WORD $0x394c; BYTE $0xc2 // cmpq %r8, %rdx
	LONG $0xfea8840f; WORD $0xffff // je .LBB45_46
	// .LBB45_40:
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487dd262; WORD $0x2418; BYTE $0x33 // vbroadcastss (%r11,%rsi), %zmm4
	QUAD $0x01335c18487dd262 // vbroadcastss 4(%r11,%rsi), %zmm3
	QUAD $0x02335418487dd262 // vbroadcastss 8(%r11,%rsi), %zmm2
	QUAD $0x03334c18487dd262 // vbroadcastss 12(%r11,%rsi), %zmm1
	QUAD $0x04334418487dd262 // vbroadcastss 16(%r11,%rsi), %zmm0
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0x07148d4c // leaq (%rdi,%rax), %r10
	QUAD $0x05336c18487dd262 // vbroadcastss 20(%r11,%rsi), %zmm5
	LONG $0x04f98348 // cmpq $4, %rcx
	WORD $0x147d // jge .LBB45_83
	LONG $0x904d8b4c // movq -112(%rbp), %r9
	LONG $0xa8458b4c // movq -88(%rbp), %r8
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0x000142e9; BYTE $0x00 // jmp .LBB45_42
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB45_83:
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x305f8b48 // movq 48(%rdi), %rbx
	LONG $0x0004be41; WORD $0x0000 // movl $4, %r14d
	LONG $0xa8458b4c // movq -88(%rbp), %r8
	LONG $0x904d8b4c // movq -112(%rbp), %r9
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_84:
	QUAD $0x0000080089180f41 // prefetcht0 2048(%r9)
	QUAD $0x0000084089180f41 // prefetcht0 2112(%r9)
	WORD $0x634d; BYTE $0x38 // movslq (%r8), %r15
	LONG $0xfbaf0f4c // imulq %rbx, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x487c9162; WORD $0x3428; BYTE $0x3a // vmovaps (%r10,%r15), %zmm6
	LONG $0x584dd262; WORD $0x21b8 // vfmadd231ps (%r9){1to16}, %zmm6, %zmm4
	LONG $0x584dd262; WORD $0x59b8; BYTE $0x01 // vfmadd231ps 4(%r9){1to16}, %zmm6, %zmm3
	LONG $0x584dd262; WORD $0x51b8; BYTE $0x02 // vfmadd231ps 8(%r9){1to16}, %zmm6, %zmm2
	LONG $0x584dd262; WORD $0x49b8; BYTE $0x03 // vfmadd231ps 12(%r9){1to16}, %zmm6, %zmm1
	LONG $0x584dd262; WORD $0x41b8; BYTE $0x04 // vfmadd231ps 16(%r9){1to16}, %zmm6, %zmm0
	LONG $0x584dd262; WORD $0x69b8; BYTE $0x05 // vfmadd231ps 20(%r9){1to16}, %zmm6, %zmm5
	LONG $0x0478634d // movslq 4(%r8), %r15
	LONG $0xfbaf0f4c // imulq %rbx, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x487c9162; WORD $0x3428; BYTE $0x3a // vmovaps (%r10,%r15), %zmm6
	LONG $0x584dd262; WORD $0x61b8; BYTE $0x06 // vfmadd231ps 24(%r9){1to16}, %zmm6, %zmm4
	LONG $0x584dd262; WORD $0x59b8; BYTE $0x07 // vfmadd231ps 28(%r9){1to16}, %zmm6, %zmm3
	LONG $0x584dd262; WORD $0x51b8; BYTE $0x08 // vfmadd231ps 32(%r9){1to16}, %zmm6, %zmm2
	LONG $0x584dd262; WORD $0x49b8; BYTE $0x09 // vfmadd231ps 36(%r9){1to16}, %zmm6, %zmm1
	LONG $0x584dd262; WORD $0x41b8; BYTE $0x0a // vfmadd231ps 40(%r9){1to16}, %zmm6, %zmm0
	LONG $0x584dd262; WORD $0x69b8; BYTE $0x0b // vfmadd231ps 44(%r9){1to16}, %zmm6, %zmm5
	LONG $0x0878634d // movslq 8(%r8), %r15
	LONG $0xfbaf0f4c // imulq %rbx, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x487c9162; WORD $0x3428; BYTE $0x3a // vmovaps (%r10,%r15), %zmm6
	LONG $0x584dd262; WORD $0x61b8; BYTE $0x0c // vfmadd231ps 48(%r9){1to16}, %zmm6, %zmm4
	LONG $0x584dd262; WORD $0x59b8; BYTE $0x0d // vfmadd231ps 52(%r9){1to16}, %zmm6, %zmm3
	LONG $0x584dd262; WORD $0x51b8; BYTE $0x0e // vfmadd231ps 56(%r9){1to16}, %zmm6, %zmm2
	LONG $0x584dd262; WORD $0x49b8; BYTE $0x0f // vfmadd231ps 60(%r9){1to16}, %zmm6, %zmm1
	LONG $0x584dd262; WORD $0x41b8; BYTE $0x10 // vfmadd231ps 64(%r9){1to16}, %zmm6, %zmm0
	LONG $0x584dd262; WORD $0x69b8; BYTE $0x11 // vfmadd231ps 68(%r9){1to16}, %zmm6, %zmm5
	LONG $0x0c78634d // movslq 12(%r8), %r15
	LONG $0xfbaf0f4c // imulq %rbx, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x487c9162; WORD $0x3428; BYTE $0x3a // vmovaps (%r10,%r15), %zmm6
	LONG $0x584dd262; WORD $0x61b8; BYTE $0x12 // vfmadd231ps 72(%r9){1to16}, %zmm6, %zmm4
	LONG $0x584dd262; WORD $0x59b8; BYTE $0x13 // vfmadd231ps 76(%r9){1to16}, %zmm6, %zmm3
	LONG $0x584dd262; WORD $0x51b8; BYTE $0x14 // vfmadd231ps 80(%r9){1to16}, %zmm6, %zmm2
	LONG $0x584dd262; WORD $0x49b8; BYTE $0x15 // vfmadd231ps 84(%r9){1to16}, %zmm6, %zmm1
	LONG $0x584dd262; WORD $0x41b8; BYTE $0x16 // vfmadd231ps 88(%r9){1to16}, %zmm6, %zmm0
	LONG $0x584dd262; WORD $0x69b8; BYTE $0x17 // vfmadd231ps 92(%r9){1to16}, %zmm6, %zmm5
	LONG $0x10c08349 // addq $16, %r8
	LONG $0x60c18349 // addq $96, %r9
	LONG $0x04c68349 // addq $4, %r14
	WORD $0x3949; BYTE $0xce // cmpq %rcx, %r14
	LONG $0xfee98e0f; WORD $0xffff // jle .LBB45_84
	LONG $0x40b58b4c; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %r14
	// .LBB45_42:
	WORD $0x8948; BYTE $0xcb // movq %rcx, %rbx
	WORD $0x294c; BYTE $0xf3 // subq %r14, %rbx
	LONG $0xfe068e0f; WORD $0xffff // jle .LBB45_45
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x30778b4c // movq 48(%rdi), %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_44:
	LONG $0xb83c634b // movslq (%r8,%r15,4), %rdi
	LONG $0xfeaf0f49 // imulq %r14, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x487cd162; WORD $0x3428; BYTE $0x3a // vmovaps (%r10,%rdi), %zmm6
	LONG $0x584dd262; WORD $0x21b8 // vfmadd231ps (%r9){1to16}, %zmm6, %zmm4
	LONG $0x584dd262; WORD $0x59b8; BYTE $0x01 // vfmadd231ps 4(%r9){1to16}, %zmm6, %zmm3
	LONG $0x584dd262; WORD $0x51b8; BYTE $0x02 // vfmadd231ps 8(%r9){1to16}, %zmm6, %zmm2
	LONG $0x584dd262; WORD $0x49b8; BYTE $0x03 // vfmadd231ps 12(%r9){1to16}, %zmm6, %zmm1
	LONG $0x584dd262; WORD $0x41b8; BYTE $0x04 // vfmadd231ps 16(%r9){1to16}, %zmm6, %zmm0
	LONG $0x584dd262; WORD $0x69b8; BYTE $0x05 // vfmadd231ps 20(%r9){1to16}, %zmm6, %zmm5
	LONG $0x18c18349 // addq $24, %r9
	WORD $0xff49; BYTE $0xc7 // incq %r15
	WORD $0x394c; BYTE $0xfb // cmpq %r15, %rbx
	WORD $0xb875 // jne .LBB45_44
	LONG $0xfffda3e9; BYTE $0xff // jmp .LBB45_45
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_47:
	QUAD $0x04ffffff00bd8348 // cmpq $4, -256(%rbp)
	LONG $0xe6e28f0f; WORD $0xffff // jg .LBB45_119
	QUAD $0x02ffffff00bd8348 // cmpq $2, -256(%rbp)
	LONG $0x01448e0f; WORD $0x0000 // jle .LBB45_49
	LONG $0xb07d8348; BYTE $0x04 // cmpq $4, -80(%rbp)
	LONG $0x02278d0f; WORD $0x0000 // jge .LBB45_92
	WORD $0xc031 // xorl %eax, %eax
	// .LBB45_88:
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	LONG $0x02cf8349 // orq $2, %r15
	LONG $0xb07d3b4c // cmpq -80(%rbp), %r15
	LONG $0x04b28e0f; WORD $0x0000 // jle .LBB45_89
	// .LBB45_98:
	LONG $0xb0453b48 // cmpq -80(%rbp), %rax
	LONG $0xe6ac8d0f; WORD $0xffff // jge .LBB45_119
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x304e8b48 // movq 48(%rsi), %rcx
	LONG $0x50568b48 // movq 80(%rsi), %rdx
	LONG $0x60bd8b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rdi
	LONG $0xfaaf0f48 // imulq %rdx, %rdi
	LONG $0xa07d0348 // addq -96(%rbp), %rdi
	LONG $0x907d8948 // movq %rdi, -112(%rbp)
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	QUAD $0xffffff68bdaf0f48 // imulq -152(%rbp), %rdi
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0x45af0f4c; BYTE $0x80 // imulq -128(%rbp), %r8
	WORD $0x8949; BYTE $0xc9 // movq %rcx, %r9
	QUAD $0xffffff208daf0f4c // imulq -224(%rbp), %r9
	WORD $0x8949; BYTE $0xca // movq %rcx, %r10
	QUAD $0xffffff3895af0f4c // imulq -200(%rbp), %r10
	WORD $0x8948; BYTE $0xd3 // movq %rdx, %rbx
	LONG $0x5daf0f48; BYTE $0x88 // imulq -120(%rbp), %rbx
	LONG $0x685e0348 // addq 104(%rsi), %rbx
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x06e2c149 // shlq $6, %r10
	WORD $0x33eb // jmp .LBB45_100
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_103:
	WORD $0xff48; BYTE $0xc0 // incq %rax
	LONG $0xc075034c // addq -64(%rbp), %r14
	LONG $0x487cb162; WORD $0x1429; BYTE $0x37 // vmovaps %zmm2, (%rdi,%r14)
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm1, (%r8,%r14)
	LONG $0x487c9162; WORD $0x0429; BYTE $0x31 // vmovaps %zmm0, (%r9,%r14)
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x32 // vmovaps %zmm3, (%r10,%r14)
	LONG $0xb0453b48 // cmpq -80(%rbp), %rax
	LONG $0xe613840f; WORD $0xffff // je .LBB45_119
	// .LBB45_100:
	WORD $0x8949; BYTE $0xc6 // movq %rax, %r14
	LONG $0x60b58b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rsi
	LONG $0x487dd262; WORD $0x1418; BYTE $0x33 // vbroadcastss (%r11,%rsi), %zmm2
	QUAD $0x01334c18487dd262 // vbroadcastss 4(%r11,%rsi), %zmm1
	QUAD $0x02334418487dd262 // vbroadcastss 8(%r11,%rsi), %zmm0
	LONG $0x06e6c149 // shlq $6, %r14
	QUAD $0x03335c18487dd262 // vbroadcastss 12(%r11,%rsi), %zmm3
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0xa17e // jle .LBB45_103
	LONG $0xc8758b48 // movq -56(%rbp), %rsi
	LONG $0x363c8d4e // leaq (%rsi,%r14), %r15
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	LONG $0x906d8b4c // movq -112(%rbp), %r13
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB45_102:
	LONG $0xa334634a // movslq (%rbx,%r12,4), %rsi
	LONG $0xf1af0f48 // imulq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cd162; WORD $0x2428; BYTE $0x37 // vmovaps (%r15,%rsi), %zmm4
	LONG $0x585dd262; WORD $0x55b8; BYTE $0x00 // vfmadd231ps (%r13){1to16}, %zmm4, %zmm2
	LONG $0x585dd262; WORD $0x4db8; BYTE $0x01 // vfmadd231ps 4(%r13){1to16}, %zmm4, %zmm1
	LONG $0x585dd262; WORD $0x45b8; BYTE $0x02 // vfmadd231ps 8(%r13){1to16}, %zmm4, %zmm0
	LONG $0x585dd262; WORD $0x5db8; BYTE $0x03 // vfmadd231ps 12(%r13){1to16}, %zmm4, %zmm3
	LONG $0x18c58349 // addq $24, %r13
	WORD $0xff49; BYTE $0xc4 // incq %r12
	WORD $0x394c; BYTE $0xe2 // cmpq %r12, %rdx
	WORD $0xc575 // jne .LBB45_102
	LONG $0xffff50e9; BYTE $0xff // jmp .LBB45_103
	// .LBB45_49:
	LONG $0xb07d8348; BYTE $0x04 // cmpq $4, -80(%rbp)
	LONG $0x053d8d0f; WORD $0x0000 // jge .LBB45_107
	WORD $0xc031 // xorl %eax, %eax
	// .LBB45_51:
	WORD $0x8948; BYTE $0xc3 // movq %rax, %rbx
	LONG $0x02cb8348 // orq $2, %rbx
	LONG $0xb05d3b48 // cmpq -80(%rbp), %rbx
	LONG $0x06cb8e0f; WORD $0x0000 // jle .LBB45_52
	// .LBB45_113:
	LONG $0xb0453b48 // cmpq -80(%rbp), %rax
	LONG $0xe5688d0f; WORD $0xffff // jge .LBB45_119
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x304a8b49 // movq 48(%r10), %rcx
	LONG $0x50528b49 // movq 80(%r10), %rdx
	LONG $0x60b58b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0xa0750348 // addq -96(%rbp), %rsi
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	QUAD $0xffffff68bdaf0f48 // imulq -152(%rbp), %rdi
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0x45af0f4c; BYTE $0x80 // imulq -128(%rbp), %r8
	WORD $0x8949; BYTE $0xd1 // movq %rdx, %r9
	LONG $0x4daf0f4c; BYTE $0x88 // imulq -120(%rbp), %r9
	LONG $0x684a034d // addq 104(%r10), %r9
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x23eb // jmp .LBB45_115
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB45_118:
	WORD $0xff48; BYTE $0xc0 // incq %rax
	LONG $0xc055034c // addq -64(%rbp), %r10
	LONG $0x487cb162; WORD $0x0429; BYTE $0x17 // vmovaps %zmm0, (%rdi,%r10)
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x10 // vmovaps %zmm1, (%r8,%r10)
	LONG $0xb0453b48 // cmpq -80(%rbp), %rax
	LONG $0xe501840f; WORD $0xffff // je .LBB45_119
	// .LBB45_115:
	WORD $0x8949; BYTE $0xc2 // movq %rax, %r10
	LONG $0x609d8b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rbx
	LONG $0x487dd262; WORD $0x0418; BYTE $0x1b // vbroadcastss (%r11,%rbx), %zmm0
	LONG $0x06e2c149 // shlq $6, %r10
	QUAD $0x011b4c18487dd262 // vbroadcastss 4(%r11,%rbx), %zmm1
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0xbf7e // jle .LBB45_118
	LONG $0xc85d8b48 // movq -56(%rbp), %rbx
	WORD $0x014c; BYTE $0xd3 // addq %r10, %rbx
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB45_117:
	LONG $0xb124634f // movslq (%r9,%r14,4), %r12
	LONG $0xe1af0f4c // imulq %rcx, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x487cb162; WORD $0x1428; BYTE $0x23 // vmovaps (%rbx,%r12), %zmm2
	LONG $0x586dd262; WORD $0x07b8 // vfmadd231ps (%r15){1to16}, %zmm2, %zmm0
	LONG $0x586dd262; WORD $0x4fb8; BYTE $0x01 // vfmadd231ps 4(%r15){1to16}, %zmm2, %zmm1
	LONG $0x18c78349 // addq $24, %r15
	WORD $0xff49; BYTE $0xc6 // incq %r14
	WORD $0x394c; BYTE $0xf2 // cmpq %r14, %rdx
	WORD $0xd475 // jne .LBB45_117
	WORD $0x82eb // jmp .LBB45_118
	// .LBB45_92:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x30488b48 // movq 48(%rax), %rcx
	LONG $0x50508b48 // movq 80(%rax), %rdx
	LONG $0x60b58b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0xa0750348 // addq -96(%rbp), %rsi
	LONG $0x90758948 // movq %rsi, -112(%rbp)
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	QUAD $0xffffff68bdaf0f48 // imulq -152(%rbp), %rdi
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0x45af0f4c; BYTE $0x80 // imulq -128(%rbp), %r8
	WORD $0x8949; BYTE $0xc9 // movq %rcx, %r9
	QUAD $0xffffff208daf0f4c // imulq -224(%rbp), %r9
	QUAD $0xffffff388daf0f48 // imulq -200(%rbp), %rcx
	WORD $0x8949; BYTE $0xd2 // movq %rdx, %r10
	LONG $0x55af0f4c; BYTE $0x88 // imulq -120(%rbp), %r10
	LONG $0x6850034c // addq 104(%rax), %r10
	LONG $0x0004be41; WORD $0x0000 // movl $4, %r14d
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x06e1c148 // shlq $6, %rcx
	WORD $0xc031 // xorl %eax, %eax
	LONG $0x0000dae9; BYTE $0x00 // jmp .LBB45_93
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB45_94:
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe828 // vmovaps %zmm0, %zmm5
	LONG $0x487cf162; WORD $0xf028 // vmovaps %zmm0, %zmm6
	LONG $0x487cf162; WORD $0xf928 // vmovaps %zmm1, %zmm7
	LONG $0x487c7162; WORD $0xc128 // vmovaps %zmm1, %zmm8
	LONG $0x487c7162; WORD $0xc928 // vmovaps %zmm1, %zmm9
	LONG $0x487c7162; WORD $0xd228 // vmovaps %zmm2, %zmm10
	LONG $0x487c7162; WORD $0xda28 // vmovaps %zmm2, %zmm11
	LONG $0x487c7162; WORD $0xe228 // vmovaps %zmm2, %zmm12
	LONG $0x487c7162; WORD $0xeb28 // vmovaps %zmm3, %zmm13
	LONG $0x487c7162; WORD $0xf328 // vmovaps %zmm3, %zmm14
	LONG $0x487c7162; WORD $0xfb28 // vmovaps %zmm3, %zmm15
	// .LBB45_95:
	LONG $0xc05d0348 // addq -64(%rbp), %rbx
	LONG $0x487c7162; WORD $0x3c29; BYTE $0x1f // vmovaps %zmm15, (%rdi,%rbx)
	QUAD $0x011f7429487c7162 // vmovaps %zmm14, 64(%rdi,%rbx)
	QUAD $0x021f6c29487c7162 // vmovaps %zmm13, 128(%rdi,%rbx)
	QUAD $0x031f5c29487cf162 // vmovaps %zmm3, 192(%rdi,%rbx)
	LONG $0x487c5162; WORD $0x2429; BYTE $0x18 // vmovaps %zmm12, (%r8,%rbx)
	QUAD $0x01185c29487c5162 // vmovaps %zmm11, 64(%r8,%rbx)
	QUAD $0x02185429487c5162 // vmovaps %zmm10, 128(%r8,%rbx)
	QUAD $0x03185429487cd162 // vmovaps %zmm2, 192(%r8,%rbx)
	LONG $0x487c5162; WORD $0x0c29; BYTE $0x19 // vmovaps %zmm9, (%r9,%rbx)
	QUAD $0x01194429487c5162 // vmovaps %zmm8, 64(%r9,%rbx)
	QUAD $0x02197c29487cd162 // vmovaps %zmm7, 128(%r9,%rbx)
	QUAD $0x03194c29487cd162 // vmovaps %zmm1, 192(%r9,%rbx)
	LONG $0x487cf162; WORD $0x3429; BYTE $0x19 // vmovaps %zmm6, (%rcx,%rbx)
	QUAD $0x01196c29487cf162 // vmovaps %zmm5, 64(%rcx,%rbx)
	QUAD $0x02196429487cf162 // vmovaps %zmm4, 128(%rcx,%rbx)
	QUAD $0x03194429487cf162 // vmovaps %zmm0, 192(%rcx,%rbx)
	LONG $0x04708d4c // leaq 4(%rax), %r14
	LONG $0xb0753b4c // cmpq -80(%rbp), %r14
	LONG $0xfc938f0f; WORD $0xffff // jg .LBB45_88
	// .LBB45_93:
	WORD $0x8948; BYTE $0xc3 // movq %rax, %rbx
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	LONG $0x60b58b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rsi
	LONG $0x487dd262; WORD $0x1c18; BYTE $0x33 // vbroadcastss (%r11,%rsi), %zmm3
	QUAD $0x01335418487dd262 // vbroadcastss 4(%r11,%rsi), %zmm2
	QUAD $0x02334c18487dd262 // vbroadcastss 8(%r11,%rsi), %zmm1
	LONG $0x06e3c148 // shlq $6, %rbx
	QUAD $0x03334418487dd262 // vbroadcastss 12(%r11,%rsi), %zmm0
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0xfef18e0f; WORD $0xffff // jle .LBB45_94
	LONG $0xc8758b48 // movq -56(%rbp), %rsi
	LONG $0x1e348d4c // leaq (%rsi,%rbx), %r14
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x307e8b4c // movq 48(%rsi), %r15
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe828 // vmovaps %zmm0, %zmm5
	LONG $0x487cf162; WORD $0xf028 // vmovaps %zmm0, %zmm6
	LONG $0x487cf162; WORD $0xf928 // vmovaps %zmm1, %zmm7
	LONG $0x487c7162; WORD $0xc128 // vmovaps %zmm1, %zmm8
	LONG $0x487c7162; WORD $0xc928 // vmovaps %zmm1, %zmm9
	LONG $0x487c7162; WORD $0xd228 // vmovaps %zmm2, %zmm10
	LONG $0x487c7162; WORD $0xda28 // vmovaps %zmm2, %zmm11
	LONG $0x487c7162; WORD $0xe228 // vmovaps %zmm2, %zmm12
	LONG $0x487c7162; WORD $0xeb28 // vmovaps %zmm3, %zmm13
	LONG $0x487c7162; WORD $0xf328 // vmovaps %zmm3, %zmm14
	LONG $0x487c7162; WORD $0xfb28 // vmovaps %zmm3, %zmm15
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	LONG $0x906d8b4c // movq -112(%rbp), %r13
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB45_97:
	LONG $0xa234634b // movslq (%r10,%r12,4), %rsi
	LONG $0xf7af0f49 // imulq %r15, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487dc262; WORD $0x4518; BYTE $0x00 // vbroadcastss (%r13), %zmm16
	LONG $0x487cc162; WORD $0x0c28; BYTE $0x36 // vmovaps (%r14,%rsi), %zmm17
	QUAD $0x01365428487cc162 // vmovaps 64(%r14,%rsi), %zmm18
	QUAD $0x02365c28487cc162 // vmovaps 128(%r14,%rsi), %zmm19
	QUAD $0x03366428487cc162 // vmovaps 192(%r14,%rsi), %zmm20
	LONG $0x407d3262; WORD $0xf9b8 // vfmadd231ps %zmm17, %zmm16, %zmm15
	LONG $0x407d3262; WORD $0xf2b8 // vfmadd231ps %zmm18, %zmm16, %zmm14
	LONG $0x407d3262; WORD $0xebb8 // vfmadd231ps %zmm19, %zmm16, %zmm13
	LONG $0x487dc262; WORD $0x6d18; BYTE $0x01 // vbroadcastss 4(%r13), %zmm21
	LONG $0x405db262; WORD $0xd8b8 // vfmadd231ps %zmm16, %zmm20, %zmm3
	LONG $0x40553262; WORD $0xe1b8 // vfmadd231ps %zmm17, %zmm21, %zmm12
	LONG $0x40553262; WORD $0xdab8 // vfmadd231ps %zmm18, %zmm21, %zmm11
	LONG $0x40553262; WORD $0xd3b8 // vfmadd231ps %zmm19, %zmm21, %zmm10
	LONG $0x405db262; WORD $0xd5b8 // vfmadd231ps %zmm21, %zmm20, %zmm2
	LONG $0x487dc262; WORD $0x4518; BYTE $0x02 // vbroadcastss 8(%r13), %zmm16
	LONG $0x407d3262; WORD $0xc9b8 // vfmadd231ps %zmm17, %zmm16, %zmm9
	LONG $0x407d3262; WORD $0xc2b8 // vfmadd231ps %zmm18, %zmm16, %zmm8
	LONG $0x407db262; WORD $0xfbb8 // vfmadd231ps %zmm19, %zmm16, %zmm7
	LONG $0x487dc262; WORD $0x6d18; BYTE $0x03 // vbroadcastss 12(%r13), %zmm21
	LONG $0x405db262; WORD $0xc8b8 // vfmadd231ps %zmm16, %zmm20, %zmm1
	LONG $0x4055b262; WORD $0xf1b8 // vfmadd231ps %zmm17, %zmm21, %zmm6
	LONG $0x4055b262; WORD $0xeab8 // vfmadd231ps %zmm18, %zmm21, %zmm5
	LONG $0x4055b262; WORD $0xe3b8 // vfmadd231ps %zmm19, %zmm21, %zmm4
	LONG $0x4055b262; WORD $0xc4b8 // vfmadd231ps %zmm20, %zmm21, %zmm0
	LONG $0x18c58349 // addq $24, %r13
	WORD $0xff49; BYTE $0xc4 // incq %r12
	WORD $0x394c; BYTE $0xe2 // cmpq %r12, %rdx
	LONG $0xff49850f; WORD $0xffff // jne .LBB45_97
	LONG $0xfffe1ce9; BYTE $0xff // jmp .LBB45_95
	// .LBB45_89:
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x304e8b48 // movq 48(%rsi), %rcx
	LONG $0x50568b48 // movq 80(%rsi), %rdx
	LONG $0x60bd8b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rdi
	LONG $0xfaaf0f48 // imulq %rdx, %rdi
	LONG $0xa07d0348 // addq -96(%rbp), %rdi
	LONG $0x907d8948 // movq %rdi, -112(%rbp)
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	QUAD $0xffffff68bdaf0f48 // imulq -152(%rbp), %rdi
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0x45af0f4c; BYTE $0x80 // imulq -128(%rbp), %r8
	WORD $0x8949; BYTE $0xc9 // movq %rcx, %r9
	QUAD $0xffffff208daf0f4c // imulq -224(%rbp), %r9
	WORD $0x8949; BYTE $0xca // movq %rcx, %r10
	QUAD $0xffffff3895af0f4c // imulq -200(%rbp), %r10
	WORD $0x8948; BYTE $0xd3 // movq %rdx, %rbx
	LONG $0x5daf0f48; BYTE $0x88 // imulq -120(%rbp), %rbx
	LONG $0x685e0348 // addq 104(%rsi), %rbx
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x06e2c149 // shlq $6, %r10
	WORD $0x74eb // jmp .LBB45_90
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_91:
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe928 // vmovaps %zmm1, %zmm5
	LONG $0x487cf162; WORD $0xf228 // vmovaps %zmm2, %zmm6
	LONG $0x487cf162; WORD $0xfb28 // vmovaps %zmm3, %zmm7
	// .LBB45_106:
	LONG $0xc075034c // addq -64(%rbp), %r14
	LONG $0x487cb162; WORD $0x3c29; BYTE $0x37 // vmovaps %zmm7, (%rdi,%r14)
	QUAD $0x01375c29487cb162 // vmovaps %zmm3, 64(%rdi,%r14)
	LONG $0x487c9162; WORD $0x3429; BYTE $0x30 // vmovaps %zmm6, (%r8,%r14)
	QUAD $0x01305429487c9162 // vmovaps %zmm2, 64(%r8,%r14)
	LONG $0x487c9162; WORD $0x2c29; BYTE $0x31 // vmovaps %zmm5, (%r9,%r14)
	QUAD $0x01314c29487c9162 // vmovaps %zmm1, 64(%r9,%r14)
	LONG $0x487c9162; WORD $0x2429; BYTE $0x32 // vmovaps %zmm4, (%r10,%r14)
	QUAD $0x01324429487c9162 // vmovaps %zmm0, 64(%r10,%r14)
	LONG $0x02788d4c // leaq 2(%rax), %r15
	LONG $0xb07d3b4c // cmpq -80(%rbp), %r15
	LONG $0xfa748f0f; WORD $0xffff // jg .LBB45_98
	// .LBB45_90:
	WORD $0x8949; BYTE $0xc6 // movq %rax, %r14
	WORD $0x894c; BYTE $0xf8 // movq %r15, %rax
	LONG $0x60b58b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rsi
	LONG $0x487dd262; WORD $0x1c18; BYTE $0x33 // vbroadcastss (%r11,%rsi), %zmm3
	QUAD $0x01335418487dd262 // vbroadcastss 4(%r11,%rsi), %zmm2
	QUAD $0x02334c18487dd262 // vbroadcastss 8(%r11,%rsi), %zmm1
	LONG $0x06e6c149 // shlq $6, %r14
	QUAD $0x03334418487dd262 // vbroadcastss 12(%r11,%rsi), %zmm0
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0xff618e0f; WORD $0xffff // jle .LBB45_91
	LONG $0xc8758b48 // movq -56(%rbp), %rsi
	LONG $0x363c8d4e // leaq (%rsi,%r14), %r15
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe928 // vmovaps %zmm1, %zmm5
	LONG $0x487cf162; WORD $0xf228 // vmovaps %zmm2, %zmm6
	LONG $0x487cf162; WORD $0xfb28 // vmovaps %zmm3, %zmm7
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	LONG $0x906d8b4c // movq -112(%rbp), %r13
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_105:
	LONG $0xa334634a // movslq (%rbx,%r12,4), %rsi
	LONG $0xf1af0f48 // imulq %rcx, %rsi
	LONG $0x487d5262; WORD $0x4518; BYTE $0x00 // vbroadcastss (%r13), %zmm8
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487c5162; WORD $0x0c28; BYTE $0x37 // vmovaps (%r15,%rsi), %zmm9
	QUAD $0x01375428487c5162 // vmovaps 64(%r15,%rsi), %zmm10
	LONG $0x483dd262; WORD $0xf9b8 // vfmadd231ps %zmm9, %zmm8, %zmm7
	LONG $0x482dd262; WORD $0xd8b8 // vfmadd231ps %zmm8, %zmm10, %zmm3
	LONG $0x487d5262; WORD $0x4518; BYTE $0x01 // vbroadcastss 4(%r13), %zmm8
	LONG $0x483dd262; WORD $0xf1b8 // vfmadd231ps %zmm9, %zmm8, %zmm6
	LONG $0x482dd262; WORD $0xd0b8 // vfmadd231ps %zmm8, %zmm10, %zmm2
	LONG $0x487d5262; WORD $0x4518; BYTE $0x02 // vbroadcastss 8(%r13), %zmm8
	LONG $0x483dd262; WORD $0xe9b8 // vfmadd231ps %zmm9, %zmm8, %zmm5
	LONG $0x482dd262; WORD $0xc8b8 // vfmadd231ps %zmm8, %zmm10, %zmm1
	LONG $0x487d5262; WORD $0x4518; BYTE $0x03 // vbroadcastss 12(%r13), %zmm8
	LONG $0x483dd262; WORD $0xe1b8 // vfmadd231ps %zmm9, %zmm8, %zmm4
	LONG $0x483dd262; WORD $0xc2b8 // vfmadd231ps %zmm10, %zmm8, %zmm0
	LONG $0x18c58349 // addq $24, %r13
	WORD $0xff49; BYTE $0xc4 // incq %r12
	WORD $0x394c; BYTE $0xe2 // cmpq %r12, %rdx
	WORD $0x8d75 // jne .LBB45_105
	LONG $0xfffed0e9; BYTE $0xff // jmp .LBB45_106
	// .LBB45_107:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x30488b48 // movq 48(%rax), %rcx
	LONG $0x50508b48 // movq 80(%rax), %rdx
	LONG $0x60b58b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0xa0750348 // addq -96(%rbp), %rsi
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	QUAD $0xffffff68bdaf0f48 // imulq -152(%rbp), %rdi
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0x45af0f4c; BYTE $0x80 // imulq -128(%rbp), %r8
	WORD $0x8949; BYTE $0xd1 // movq %rdx, %r9
	LONG $0x4daf0f4c; BYTE $0x88 // imulq -120(%rbp), %r9
	LONG $0x6848034c // addq 104(%rax), %r9
	LONG $0x000004bb; BYTE $0x00 // movl $4, %ebx
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0xc031 // xorl %eax, %eax
	LONG $0x00007ee9; BYTE $0x00 // jmp .LBB45_108
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_109:
	LONG $0x487cf162; WORD $0xd028 // vmovaps %zmm0, %zmm2
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe928 // vmovaps %zmm1, %zmm5
	LONG $0x487cf162; WORD $0xf128 // vmovaps %zmm1, %zmm6
	LONG $0x487cf162; WORD $0xf928 // vmovaps %zmm1, %zmm7
	// .LBB45_110:
	LONG $0xc055034c // addq -64(%rbp), %r10
	LONG $0x487cb162; WORD $0x3c29; BYTE $0x17 // vmovaps %zmm7, (%rdi,%r10)
	QUAD $0x01177429487cb162 // vmovaps %zmm6, 64(%rdi,%r10)
	QUAD $0x02176c29487cb162 // vmovaps %zmm5, 128(%rdi,%r10)
	QUAD $0x03174c29487cb162 // vmovaps %zmm1, 192(%rdi,%r10)
	LONG $0x487c9162; WORD $0x2429; BYTE $0x10 // vmovaps %zmm4, (%r8,%r10)
	QUAD $0x01105c29487c9162 // vmovaps %zmm3, 64(%r8,%r10)
	QUAD $0x02105429487c9162 // vmovaps %zmm2, 128(%r8,%r10)
	QUAD $0x03104429487c9162 // vmovaps %zmm0, 192(%r8,%r10)
	LONG $0x04588d48 // leaq 4(%rax), %rbx
	LONG $0xb05d3b48 // cmpq -80(%rbp), %rbx
	LONG $0xf9f98f0f; WORD $0xffff // jg .LBB45_51
	// .LBB45_108:
	WORD $0x8949; BYTE $0xc2 // movq %rax, %r10
	WORD $0x8948; BYTE $0xd8 // movq %rbx, %rax
	LONG $0x609d8b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rbx
	LONG $0x487dd262; WORD $0x0c18; BYTE $0x1b // vbroadcastss (%r11,%rbx), %zmm1
	LONG $0x06e2c149 // shlq $6, %r10
	QUAD $0x011b4418487dd262 // vbroadcastss 4(%r11,%rbx), %zmm0
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0xff638e0f; WORD $0xffff // jle .LBB45_109
	LONG $0xc85d8b48 // movq -56(%rbp), %rbx
	WORD $0x014c; BYTE $0xd3 // addq %r10, %rbx
	LONG $0x487cf162; WORD $0xd028 // vmovaps %zmm0, %zmm2
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe928 // vmovaps %zmm1, %zmm5
	LONG $0x487cf162; WORD $0xf128 // vmovaps %zmm1, %zmm6
	LONG $0x487cf162; WORD $0xf928 // vmovaps %zmm1, %zmm7
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB45_112:
	LONG $0xb124634f // movslq (%r9,%r14,4), %r12
	LONG $0xe1af0f4c // imulq %rcx, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x487d5262; WORD $0x0718 // vbroadcastss (%r15), %zmm8
	LONG $0x487c3162; WORD $0x0c28; BYTE $0x23 // vmovaps (%rbx,%r12), %zmm9
	QUAD $0x01235428487c3162 // vmovaps 64(%rbx,%r12), %zmm10
	QUAD $0x02235c28487c3162 // vmovaps 128(%rbx,%r12), %zmm11
	QUAD $0x03236428487c3162 // vmovaps 192(%rbx,%r12), %zmm12
	LONG $0x483dd262; WORD $0xf9b8 // vfmadd231ps %zmm9, %zmm8, %zmm7
	LONG $0x483dd262; WORD $0xf2b8 // vfmadd231ps %zmm10, %zmm8, %zmm6
	LONG $0x483dd262; WORD $0xebb8 // vfmadd231ps %zmm11, %zmm8, %zmm5
	LONG $0x487d5262; WORD $0x6f18; BYTE $0x01 // vbroadcastss 4(%r15), %zmm13
	LONG $0x481dd262; WORD $0xc8b8 // vfmadd231ps %zmm8, %zmm12, %zmm1
	LONG $0x4815d262; WORD $0xe1b8 // vfmadd231ps %zmm9, %zmm13, %zmm4
	LONG $0x4815d262; WORD $0xdab8 // vfmadd231ps %zmm10, %zmm13, %zmm3
	LONG $0x4815d262; WORD $0xd3b8 // vfmadd231ps %zmm11, %zmm13, %zmm2
	LONG $0x4815d262; WORD $0xc4b8 // vfmadd231ps %zmm12, %zmm13, %zmm0
	LONG $0x18c78349 // addq $24, %r15
	WORD $0xff49; BYTE $0xc6 // incq %r14
	WORD $0x394c; BYTE $0xf2 // cmpq %r14, %rdx
	WORD $0x8c75 // jne .LBB45_112
	LONG $0xfffedbe9; BYTE $0xff // jmp .LBB45_110
	// .LBB45_52:
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x304a8b49 // movq 48(%r10), %rcx
	LONG $0x50528b49 // movq 80(%r10), %rdx
	LONG $0x60b58b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0xa0750348 // addq -96(%rbp), %rsi
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	QUAD $0xffffff68bdaf0f48 // imulq -152(%rbp), %rdi
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0x45af0f4c; BYTE $0x80 // imulq -128(%rbp), %r8
	WORD $0x8949; BYTE $0xd1 // movq %rdx, %r9
	LONG $0x4daf0f4c; BYTE $0x88 // imulq -120(%rbp), %r9
	LONG $0x684a034d // addq 104(%r10), %r9
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x3feb // jmp .LBB45_53
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_54:
	LONG $0x487cf162; WORD $0xd028 // vmovaps %zmm0, %zmm2
	LONG $0x487cf162; WORD $0xd928 // vmovaps %zmm1, %zmm3
	// .LBB45_122:
	LONG $0xc055034c // addq -64(%rbp), %r10
	LONG $0x487cb162; WORD $0x1c29; BYTE $0x17 // vmovaps %zmm3, (%rdi,%r10)
	QUAD $0x01174c29487cb162 // vmovaps %zmm1, 64(%rdi,%r10)
	LONG $0x487c9162; WORD $0x1429; BYTE $0x10 // vmovaps %zmm2, (%r8,%r10)
	QUAD $0x01104429487c9162 // vmovaps %zmm0, 64(%r8,%r10)
	LONG $0x02588d48 // leaq 2(%rax), %rbx
	LONG $0xb05d3b48 // cmpq -80(%rbp), %rbx
	LONG $0xf8b28f0f; WORD $0xffff // jg .LBB45_113
	// .LBB45_53:
	WORD $0x8949; BYTE $0xc2 // movq %rax, %r10
	WORD $0x8948; BYTE $0xd8 // movq %rbx, %rax
	LONG $0x609d8b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rbx
	LONG $0x487dd262; WORD $0x0c18; BYTE $0x1b // vbroadcastss (%r11,%rbx), %zmm1
	LONG $0x06e2c149 // shlq $6, %r10
	QUAD $0x011b4418487dd262 // vbroadcastss 4(%r11,%rbx), %zmm0
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0x9f7e // jle .LBB45_54
	LONG $0xc85d8b48 // movq -56(%rbp), %rbx
	WORD $0x014c; BYTE $0xd3 // addq %r10, %rbx
	LONG $0x487cf162; WORD $0xd028 // vmovaps %zmm0, %zmm2
	LONG $0x487cf162; WORD $0xd928 // vmovaps %zmm1, %zmm3
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_121:
	LONG $0xb124634f // movslq (%r9,%r14,4), %r12
	LONG $0xe1af0f4c // imulq %rcx, %r12
	LONG $0x487dd262; WORD $0x2718 // vbroadcastss (%r15), %zmm4
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x487cb162; WORD $0x2c28; BYTE $0x23 // vmovaps (%rbx,%r12), %zmm5
	QUAD $0x01237428487cb162 // vmovaps 64(%rbx,%r12), %zmm6
	LONG $0x485df262; WORD $0xddb8 // vfmadd231ps %zmm5, %zmm4, %zmm3
	LONG $0x484df262; WORD $0xccb8 // vfmadd231ps %zmm4, %zmm6, %zmm1
	LONG $0x487dd262; WORD $0x6718; BYTE $0x01 // vbroadcastss 4(%r15), %zmm4
	LONG $0x485df262; WORD $0xd5b8 // vfmadd231ps %zmm5, %zmm4, %zmm2
	LONG $0x485df262; WORD $0xc6b8 // vfmadd231ps %zmm6, %zmm4, %zmm0
	LONG $0x18c78349 // addq $24, %r15
	WORD $0xff49; BYTE $0xc6 // incq %r14
	WORD $0x394c; BYTE $0xf2 // cmpq %r14, %rdx
	WORD $0xb475 // jne .LBB45_121
	LONG $0xffff3be9; BYTE $0xff // jmp .LBB45_122
	// .LBB45_175:
	LONG $0x30478b4c // movq 48(%rdi), %r8
	WORD $0x894c; BYTE $0xc2 // movq %r8, %rdx
	// .LBB45_177:
	LONG $0x60778b48 // movq 96(%rdi), %rsi
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0xff488d4c // leaq -1(%rax), %r9
	QUAD $0xfffffffe450c8d48 // leaq -2(,%rax,2), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0x80758948 // movq %rsi, -128(%rbp)
	WORD $0x2948; BYTE $0xce // subq %rcx, %rsi
	LONG $0x38b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -200(%rbp)
	LONG $0x05fe8348 // cmpq $5, %rsi
	LONG $0xc84d0f4c // cmovgeq %rax, %r9
	LONG $0xa04d894c // movq %r9, -96(%rbp)
	LONG $0x58478b48 // movq 88(%rdi), %rax
	LONG $0xd0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -304(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x408a8e0f; WORD $0x0000 // jle .LBB45_247
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x18798b48 // movq 24(%rcx), %rdi
	LONG $0x20418b48 // movq 32(%rcx), %rax
	LONG $0xb8458948 // movq %rax, -72(%rbp)
	LONG $0x08418b48 // movq 8(%rcx), %rax
	LONG $0x58858948; WORD $0xffff; BYTE $0xff // movq %rax, -168(%rbp)
	LONG $0x10498b4c // movq 16(%rcx), %r9
	LONG $0xa0758b48 // movq -96(%rbp), %rsi
	QUAD $0x00000000f5048d48 // leaq (,%rsi,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x50858948; WORD $0xffff; BYTE $0xff // movq %rax, -176(%rbp)
	LONG $0x36048d48 // leaq (%rsi,%rsi), %rax
	LONG $0x40348d48 // leaq (%rax,%rax,2), %rsi
	LONG $0x08b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -248(%rbp)
	WORD $0x8948; BYTE $0xd6 // movq %rdx, %rsi
	LONG $0x75af0f48; BYTE $0x80 // imulq -128(%rbp), %rsi
	LONG $0x40148d4c // leaq (%rax,%rax,2), %r10
	WORD $0xff49; BYTE $0xc2 // incq %r10
	LONG $0x1095894c; WORD $0xffff; BYTE $0xff // movq %r10, -240(%rbp)
	LONG $0x40548d4c; BYTE $0x02 // leaq 2(%rax,%rax,2), %r10
	LONG $0xe095894c; WORD $0xfffe; BYTE $0xff // movq %r10, -288(%rbp)
	LONG $0x40448d48; BYTE $0x03 // leaq 3(%rax,%rax,2), %rax
	LONG $0xf8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -264(%rbp)
	LONG $0x884d894c // movq %r9, -120(%rbp)
	LONG $0xc0c18149; WORD $0x0000; BYTE $0x00 // addq $192, %r9
	LONG $0x51af0f48; BYTE $0x50 // imulq 80(%rcx), %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0xd8958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -296(%rbp)
	LONG $0x907d8948 // movq %rdi, -112(%rbp)
	LONG $0x14478d48 // leaq 20(%rdi), %rax
	LONG $0x00858948; WORD $0xffff; BYTE $0xff // movq %rax, -256(%rbp)
	QUAD $0x00ffffff6885c748; WORD $0x0000; BYTE $0x00 // movq $0, -152(%rbp)
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0xf0b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -272(%rbp)
	LONG $0xb045894c // movq %r8, -80(%rbp)
	WORD $0x4aeb // jmp .LBB45_179
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_246:
	LONG $0x68958b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rdx
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0xd8858b48; WORD $0xfffe; BYTE $0xff // movq -296(%rbp), %rax
	LONG $0x88450148 // addq %rax, -120(%rbp)
	LONG $0xf08d8b48; WORD $0xfffe; BYTE $0xff // movq -272(%rbp), %rcx
	LONG $0x588d0148; WORD $0xffff; BYTE $0xff // addq %rcx, -168(%rbp)
	LONG $0x208d8b4c; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %r9
	WORD $0x0149; BYTE $0xc1 // addq %rax, %r9
	LONG $0x68958948; WORD $0xffff; BYTE $0xff // movq %rdx, -152(%rbp)
	LONG $0xd0953b48; WORD $0xfffe; BYTE $0xff // cmpq -304(%rbp), %rdx
	LONG $0x3f87840f; WORD $0x0000 // je .LBB45_247
	// .LBB45_179:
	LONG $0x04f88349 // cmpq $4, %r8
	LONG $0x208d894c; WORD $0xffff; BYTE $0xff // movq %r9, -224(%rbp)
	LONG $0x0e6e8d0f; WORD $0x0000 // jge .LBB45_190
	WORD $0xc931 // xorl %ecx, %ecx
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	// .LBB45_182:
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0x02c88348 // orq $2, %rax
	WORD $0x394c; BYTE $0xc0 // cmpq %r8, %rax
	LONG $0x14688e0f; WORD $0x0000 // jle .LBB45_183
	// .LBB45_201:
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	LONG $0x1ee28d0f; WORD $0x0000 // jge .LBB45_219
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	LONG $0x45af0f48; BYTE $0x80 // imulq -128(%rbp), %rax
	LONG $0xa8458948 // movq %rax, -88(%rbp)
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x88450348 // addq -120(%rbp), %rax
	LONG $0x98458948 // movq %rax, -104(%rbp)
	WORD $0x27eb // jmp .LBB45_203
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_217:
	LONG $0xc04d8b48 // movq -64(%rbp), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x98458348; BYTE $0x40 // addq $64, -104(%rbp)
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	LONG $0x1e97840f; WORD $0x0000 // je .LBB45_218
	// .LBB45_203:
	LONG $0xa07d8348; BYTE $0x04 // cmpq $4, -96(%rbp)
	LONG $0xc04d8948 // movq %rcx, -64(%rbp)
	LONG $0x03988d0f; WORD $0x0000 // jge .LBB45_261
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	// .LBB45_205:
	WORD $0x894c; BYTE $0xc8 // movq %r9, %rax
	LONG $0x02c88348 // orq $2, %rax
	LONG $0xa0453b48 // cmpq -96(%rbp), %rax
	LONG $0x0a148e0f; WORD $0x0000 // jle .LBB45_268
	WORD $0x894d; BYTE $0xcc // movq %r9, %r12
	// .LBB45_207:
	LONG $0xa0653b4c // cmpq -96(%rbp), %r12
	WORD $0xbb7d // jge .LBB45_217
	LONG $0x304b8b49 // movq 48(%r11), %rcx
	LONG $0x50438b4d // movq 80(%r11), %r8
	QUAD $0x00000000c5048d4a // leaq (,%r8,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	LONG $0xc04d8b4c // movq -64(%rbp), %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x88458b48 // movq -120(%rbp), %rax
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	LONG $0x685b8b49 // movq 104(%r11), %rbx
	LONG $0x588d034c; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %r9
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0xfce08348 // andq $-4, %rax
	LONG $0x78858948; WORD $0xffff; BYTE $0xff // movq %rax, -136(%rbp)
	LONG $0x000090e9; BYTE $0x00 // jmp .LBB45_209
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_216:
	WORD $0x8948; BYTE $0xca // movq %rcx, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x11 // vmovaps %zmm5, (%r9,%rdx)
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	LONG $0x01ca8348 // orq $1, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cd162; WORD $0x2429; BYTE $0x11 // vmovaps %zmm4, (%r9,%rdx)
	LONG $0x02508d48 // leaq 2(%rax), %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x11 // vmovaps %zmm3, (%r9,%rdx)
	LONG $0x03508d48 // leaq 3(%rax), %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cd162; WORD $0x1429; BYTE $0x11 // vmovaps %zmm2, (%r9,%rdx)
	LONG $0x04508d48 // leaq 4(%rax), %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x11 // vmovaps %zmm1, (%r9,%rdx)
	LONG $0x05c08348 // addq $5, %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x0429; BYTE $0x01 // vmovaps %zmm0, (%r9,%rax)
	WORD $0xff49; BYTE $0xc4 // incq %r12
	LONG $0xa0653b4c // cmpq -96(%rbp), %r12
	LONG $0xfedf840f; WORD $0xffff // je .LBB45_217
	// .LBB45_209:
	WORD $0x894c; BYTE $0xe7 // movq %r12, %rdi
	LONG $0x7daf0f48; BYTE $0xc8 // imulq -56(%rbp), %rdi
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0xb8558b48 // movq -72(%rbp), %rdx
	LONG $0x487df262; WORD $0x2c18; BYTE $0xc2 // vbroadcastss (%rdx,%rax,8), %zmm5
	QUAD $0x01c26418487df262 // vbroadcastss 4(%rdx,%rax,8), %zmm4
	QUAD $0x02c25c18487df262 // vbroadcastss 8(%rdx,%rax,8), %zmm3
	QUAD $0x03c25418487df262 // vbroadcastss 12(%rdx,%rax,8), %zmm2
	QUAD $0x04c24c18487df262 // vbroadcastss 16(%rdx,%rax,8), %zmm1
	LONG $0x907d0348 // addq -112(%rbp), %rdi
	QUAD $0x05c24418487df262 // vbroadcastss 20(%rdx,%rax,8), %zmm0
	LONG $0x04f88349 // cmpq $4, %r8
	WORD $0x167d // jge .LBB45_275
	LONG $0x70b58b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r14
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	LONG $0x000125e9; BYTE $0x00 // jmp .LBB45_211
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_275:
	WORD $0x894c; BYTE $0xe2 // movq %r12, %rdx
	LONG $0x30438b49 // movq 48(%r11), %rax
	WORD $0x8949; BYTE $0xc4 // movq %rax, %r12
	LONG $0x08e4c149 // shlq $8, %r12
	WORD $0x8949; BYTE $0xc5 // movq %rax, %r13
	LONG $0x06e5c149 // shlq $6, %r13
	QUAD $0x000000006d148d4e // leaq (,%r13,2), %r10
	WORD $0x014d; BYTE $0xea // addq %r13, %r10
	LONG $0x07e0c148 // shlq $7, %rax
	LONG $0x0004bf41; WORD $0x0000 // movl $4, %r15d
	LONG $0x98758b4c // movq -104(%rbp), %r14
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB45_276:
	LONG $0x487cd162; WORD $0x3628 // vmovaps (%r14), %zmm6
	LONG $0x584df262; WORD $0x2fb8 // vfmadd231ps (%rdi){1to16}, %zmm6, %zmm5
	LONG $0x584df262; WORD $0x67b8; BYTE $0x01 // vfmadd231ps 4(%rdi){1to16}, %zmm6, %zmm4
	LONG $0x584df262; WORD $0x5fb8; BYTE $0x02 // vfmadd231ps 8(%rdi){1to16}, %zmm6, %zmm3
	LONG $0x584df262; WORD $0x57b8; BYTE $0x03 // vfmadd231ps 12(%rdi){1to16}, %zmm6, %zmm2
	LONG $0x584df262; WORD $0x4fb8; BYTE $0x04 // vfmadd231ps 16(%rdi){1to16}, %zmm6, %zmm1
	LONG $0x584df262; WORD $0x47b8; BYTE $0x05 // vfmadd231ps 20(%rdi){1to16}, %zmm6, %zmm0
	LONG $0x487c9162; WORD $0x3428; BYTE $0x2e // vmovaps (%r14,%r13), %zmm6
	LONG $0x584df262; WORD $0x6fb8; BYTE $0x06 // vfmadd231ps 24(%rdi){1to16}, %zmm6, %zmm5
	LONG $0x584df262; WORD $0x67b8; BYTE $0x07 // vfmadd231ps 28(%rdi){1to16}, %zmm6, %zmm4
	LONG $0x584df262; WORD $0x5fb8; BYTE $0x08 // vfmadd231ps 32(%rdi){1to16}, %zmm6, %zmm3
	LONG $0x584df262; WORD $0x57b8; BYTE $0x09 // vfmadd231ps 36(%rdi){1to16}, %zmm6, %zmm2
	LONG $0x584df262; WORD $0x4fb8; BYTE $0x0a // vfmadd231ps 40(%rdi){1to16}, %zmm6, %zmm1
	LONG $0x584df262; WORD $0x47b8; BYTE $0x0b // vfmadd231ps 44(%rdi){1to16}, %zmm6, %zmm0
	LONG $0x008f180f; WORD $0x0008; BYTE $0x00 // prefetcht0 2048(%rdi)
	LONG $0x487cd162; WORD $0x3428; BYTE $0x06 // vmovaps (%r14,%rax), %zmm6
	LONG $0x584df262; WORD $0x6fb8; BYTE $0x0c // vfmadd231ps 48(%rdi){1to16}, %zmm6, %zmm5
	LONG $0x584df262; WORD $0x67b8; BYTE $0x0d // vfmadd231ps 52(%rdi){1to16}, %zmm6, %zmm4
	LONG $0x584df262; WORD $0x5fb8; BYTE $0x0e // vfmadd231ps 56(%rdi){1to16}, %zmm6, %zmm3
	LONG $0x584df262; WORD $0x57b8; BYTE $0x0f // vfmadd231ps 60(%rdi){1to16}, %zmm6, %zmm2
	LONG $0x584df262; WORD $0x4fb8; BYTE $0x10 // vfmadd231ps 64(%rdi){1to16}, %zmm6, %zmm1
	LONG $0x408f180f; WORD $0x0008; BYTE $0x00 // prefetcht0 2112(%rdi)
	LONG $0x584df262; WORD $0x47b8; BYTE $0x11 // vfmadd231ps 68(%rdi){1to16}, %zmm6, %zmm0
	LONG $0x487c9162; WORD $0x3428; BYTE $0x16 // vmovaps (%r14,%r10), %zmm6
	LONG $0x584df262; WORD $0x6fb8; BYTE $0x12 // vfmadd231ps 72(%rdi){1to16}, %zmm6, %zmm5
	LONG $0x584df262; WORD $0x67b8; BYTE $0x13 // vfmadd231ps 76(%rdi){1to16}, %zmm6, %zmm4
	LONG $0x584df262; WORD $0x5fb8; BYTE $0x14 // vfmadd231ps 80(%rdi){1to16}, %zmm6, %zmm3
	LONG $0x584df262; WORD $0x57b8; BYTE $0x15 // vfmadd231ps 84(%rdi){1to16}, %zmm6, %zmm2
	LONG $0x584df262; WORD $0x4fb8; BYTE $0x16 // vfmadd231ps 88(%rdi){1to16}, %zmm6, %zmm1
	LONG $0x584df262; WORD $0x47b8; BYTE $0x17 // vfmadd231ps 92(%rdi){1to16}, %zmm6, %zmm0
	LONG $0x60c78348 // addq $96, %rdi
	LONG $0x04c78349 // addq $4, %r15
	WORD $0x014d; BYTE $0xe6 // addq %r12, %r14
	WORD $0x394d; BYTE $0xc7 // cmpq %r8, %r15
	LONG $0xff1c8e0f; WORD $0xffff // jle .LBB45_276
	LONG $0x78958b4c; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %r10
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	// .LBB45_211:
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	WORD $0x294c; BYTE $0xd0 // subq %r10, %rax
	WORD $0x457e // jle .LBB45_214
	LONG $0x30538b4d // movq 48(%r11), %r10
	LONG $0x06e2c149 // shlq $6, %r10
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB45_213:
	LONG $0x487cd162; WORD $0x3628 // vmovaps (%r14), %zmm6
	LONG $0x584df262; WORD $0x2fb8 // vfmadd231ps (%rdi){1to16}, %zmm6, %zmm5
	LONG $0x584df262; WORD $0x67b8; BYTE $0x01 // vfmadd231ps 4(%rdi){1to16}, %zmm6, %zmm4
	LONG $0x584df262; WORD $0x5fb8; BYTE $0x02 // vfmadd231ps 8(%rdi){1to16}, %zmm6, %zmm3
	LONG $0x584df262; WORD $0x57b8; BYTE $0x03 // vfmadd231ps 12(%rdi){1to16}, %zmm6, %zmm2
	LONG $0x584df262; WORD $0x4fb8; BYTE $0x04 // vfmadd231ps 16(%rdi){1to16}, %zmm6, %zmm1
	LONG $0x584df262; WORD $0x47b8; BYTE $0x05 // vfmadd231ps 20(%rdi){1to16}, %zmm6, %zmm0
	LONG $0x18c78348 // addq $24, %rdi
	WORD $0x014d; BYTE $0xd6 // addq %r10, %r14
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xc575 // jne .LBB45_213
	// .LBB45_214:
	LONG $0x24048d4b // leaq (%r12,%r12), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0xfda4840f; WORD $0xffff // je .LBB45_216
	LONG $0xa8558b48 // movq -88(%rbp), %rdx
	WORD $0x0148; BYTE $0xc2 // addq %rax, %rdx
	LONG $0x407b6349 // movslq 64(%r11), %rdi
	WORD $0x8949; BYTE $0xd6 // movq %rdx, %r14
	LONG $0xf7af0f4c // imulq %rdi, %r14
	WORD $0x0149; BYTE $0xde // addq %rbx, %r14
	LONG $0x447b634d // movslq 68(%r11), %r15
	LONG $0xc06d8b4c // movq -64(%rbp), %r13
	LONG $0xfdaf0f4d // imulq %r13, %r15
	LONG $0x3e148d4f // leaq (%r14,%r15), %r10
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x485b634d // movslq 72(%r11), %r11
	LONG $0xd3af0f49 // imulq %r11, %rdx
	WORD $0x894c; BYTE $0xe6 // movq %r12, %rsi
	LONG $0xd0658b4c // movq -48(%rbp), %r12
	LONG $0x24540349; BYTE $0x70 // addq 112(%r12), %rdx
	LONG $0xd0658b4c // movq -48(%rbp), %r12
	LONG $0x2464634d; BYTE $0x4c // movslq 76(%r12), %r12
	LONG $0xe5af0f4d // imulq %r13, %r12
	LONG $0x487c9162; WORD $0x3428; BYTE $0x37 // vmovaps (%r15,%r14), %zmm6
	LONG $0x484dd262; WORD $0x2ca8; BYTE $0x14 // vfmadd213ps (%r12,%rdx), %zmm6, %zmm5
	WORD $0x014c; BYTE $0xe2 // addq %r12, %rdx
	WORD $0x8949; BYTE $0xf4 // movq %rsi, %r12
	LONG $0x487cb162; WORD $0x3428; BYTE $0x17 // vmovaps (%rdi,%r10), %zmm6
	LONG $0x484dd262; WORD $0x24a8; BYTE $0x13 // vfmadd213ps (%r11,%rdx), %zmm6, %zmm4
	LONG $0x487cd162; WORD $0x3428; BYTE $0x7a // vmovaps (%r10,%rdi,2), %zmm6
	LONG $0x484db262; WORD $0x1ca8; BYTE $0x5a // vfmadd213ps (%rdx,%r11,2), %zmm6, %zmm3
	LONG $0x7f348d4c // leaq (%rdi,%rdi,2), %r14
	LONG $0x487c9162; WORD $0x3428; BYTE $0x32 // vmovaps (%r10,%r14), %zmm6
	LONG $0x5b348d4f // leaq (%r11,%r11,2), %r14
	LONG $0x484db262; WORD $0x14a8; BYTE $0x32 // vfmadd213ps (%rdx,%r14), %zmm6, %zmm2
	LONG $0x487cd162; WORD $0x3428; BYTE $0xba // vmovaps (%r10,%rdi,4), %zmm6
	LONG $0x484db262; WORD $0x0ca8; BYTE $0x9a // vfmadd213ps (%rdx,%r11,4), %zmm6, %zmm1
	LONG $0xbf3c8d48 // leaq (%rdi,%rdi,4), %rdi
	LONG $0x487cd162; WORD $0x3428; BYTE $0x3a // vmovaps (%r10,%rdi), %zmm6
	LONG $0x9b3c8d4b // leaq (%r11,%r11,4), %rdi
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x484df262; WORD $0x04a8; BYTE $0x3a // vfmadd213ps (%rdx,%rdi), %zmm6, %zmm0
	LONG $0xfffce7e9; BYTE $0xff // jmp .LBB45_216
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_261:
	LONG $0x30438b49 // movq 48(%r11), %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	LONG $0x50538b49 // movq 80(%r11), %rdx
	QUAD $0x00000000d5048d48 // leaq (,%rdx,8), %rax
	LONG $0x403c8d4c // leaq (%rax,%rax,2), %r15
	LONG $0x685b8b49 // movq 104(%r11), %rbx
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x5885034c; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %r8
	LONG $0x000004b8; BYTE $0x00 // movl $4, %eax
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x78958948; WORD $0xffff; BYTE $0xff // movq %rdx, -136(%rbp)
	LONG $0x409d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -192(%rbp)
	LONG $0x000201e9; BYTE $0x00 // jmp .LBB45_262
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_267:
	LONG $0x708d8b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rcx
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0xc2af0f49 // imulq %r10, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cc162; WORD $0x3c29; BYTE $0x00 // vmovaps %zmm23, (%r8,%rax)
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	LONG $0x01c88348 // orq $1, %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cc162; WORD $0x3429; BYTE $0x00 // vmovaps %zmm22, (%r8,%rax)
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	LONG $0x02c88348 // orq $2, %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cc162; WORD $0x2c29; BYTE $0x00 // vmovaps %zmm21, (%r8,%rax)
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	LONG $0x03c88348 // orq $3, %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cc162; WORD $0x2429; BYTE $0x00 // vmovaps %zmm20, (%r8,%rax)
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	LONG $0x04c88348 // orq $4, %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cc162; WORD $0x1c29; BYTE $0x00 // vmovaps %zmm19, (%r8,%rax)
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	LONG $0x05c88348 // orq $5, %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cc162; WORD $0x1429; BYTE $0x00 // vmovaps %zmm18, (%r8,%rax)
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	LONG $0x06c88348 // orq $6, %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cc162; WORD $0x0c29; BYTE $0x00 // vmovaps %zmm17, (%r8,%rax)
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	LONG $0x07c88348 // orq $7, %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cc162; WORD $0x0429; BYTE $0x00 // vmovaps %zmm16, (%r8,%rax)
	LONG $0x08428d49 // leaq 8(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c5162; WORD $0x3c29; BYTE $0x00 // vmovaps %zmm15, (%r8,%rax)
	LONG $0x09428d49 // leaq 9(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c5162; WORD $0x3429; BYTE $0x00 // vmovaps %zmm14, (%r8,%rax)
	LONG $0x0a428d49 // leaq 10(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c5162; WORD $0x2c29; BYTE $0x00 // vmovaps %zmm13, (%r8,%rax)
	LONG $0x0b428d49 // leaq 11(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c5162; WORD $0x2429; BYTE $0x00 // vmovaps %zmm12, (%r8,%rax)
	LONG $0x0c428d49 // leaq 12(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x00 // vmovaps %zmm11, (%r8,%rax)
	LONG $0x0d428d49 // leaq 13(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c5162; WORD $0x1429; BYTE $0x00 // vmovaps %zmm10, (%r8,%rax)
	LONG $0x0e428d49 // leaq 14(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c5162; WORD $0x0c29; BYTE $0x00 // vmovaps %zmm9, (%r8,%rax)
	LONG $0x0f428d49 // leaq 15(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c5162; WORD $0x0429; BYTE $0x00 // vmovaps %zmm8, (%r8,%rax)
	LONG $0x10428d49 // leaq 16(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x3c29; BYTE $0x00 // vmovaps %zmm7, (%r8,%rax)
	LONG $0x11428d49 // leaq 17(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x3429; BYTE $0x00 // vmovaps %zmm6, (%r8,%rax)
	LONG $0x12428d49 // leaq 18(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x00 // vmovaps %zmm5, (%r8,%rax)
	LONG $0x13428d49 // leaq 19(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x2429; BYTE $0x00 // vmovaps %zmm4, (%r8,%rax)
	LONG $0x14428d49 // leaq 20(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x00 // vmovaps %zmm3, (%r8,%rax)
	LONG $0x15428d49 // leaq 21(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x1429; BYTE $0x00 // vmovaps %zmm2, (%r8,%rax)
	LONG $0x16428d49 // leaq 22(%r10), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x00 // vmovaps %zmm1, (%r8,%rax)
	LONG $0x17c28349 // addq $23, %r10
	LONG $0xd1af0f4c // imulq %rcx, %r10
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x487c9162; WORD $0x0429; BYTE $0x10 // vmovaps %zmm0, (%r8,%r10)
	LONG $0xc84d8b4c // movq -56(%rbp), %r9
	LONG $0x04418d49 // leaq 4(%r9), %rax
	WORD $0x894c; BYTE $0xce // movq %r9, %rsi
	LONG $0xa0453b48 // cmpq -96(%rbp), %rax
	LONG $0xfa238f0f; WORD $0xffff // jg .LBB45_205
	// .LBB45_262:
	LONG $0x763c8d48 // leaq (%rsi,%rsi,2), %rdi
	LONG $0xb84d8b48 // movq -72(%rbp), %rcx
	LONG $0x487de262; WORD $0x3c18; BYTE $0xf9 // vbroadcastss (%rcx,%rdi,8), %zmm23
	QUAD $0x01f97418487de262 // vbroadcastss 4(%rcx,%rdi,8), %zmm22
	QUAD $0x02f96c18487de262 // vbroadcastss 8(%rcx,%rdi,8), %zmm21
	QUAD $0x03f96418487de262 // vbroadcastss 12(%rcx,%rdi,8), %zmm20
	QUAD $0x04f95c18487de262 // vbroadcastss 16(%rcx,%rdi,8), %zmm19
	QUAD $0x05f95418487de262 // vbroadcastss 20(%rcx,%rdi,8), %zmm18
	QUAD $0x06f94c18487de262 // vbroadcastss 24(%rcx,%rdi,8), %zmm17
	QUAD $0x07f94418487de262 // vbroadcastss 28(%rcx,%rdi,8), %zmm16
	QUAD $0x08f97c18487d7262 // vbroadcastss 32(%rcx,%rdi,8), %zmm15
	QUAD $0x09f97418487d7262 // vbroadcastss 36(%rcx,%rdi,8), %zmm14
	QUAD $0x0af96c18487d7262 // vbroadcastss 40(%rcx,%rdi,8), %zmm13
	QUAD $0x0bf96418487d7262 // vbroadcastss 44(%rcx,%rdi,8), %zmm12
	QUAD $0x0cf95c18487d7262 // vbroadcastss 48(%rcx,%rdi,8), %zmm11
	QUAD $0x0df95418487d7262 // vbroadcastss 52(%rcx,%rdi,8), %zmm10
	QUAD $0x0ef94c18487d7262 // vbroadcastss 56(%rcx,%rdi,8), %zmm9
	QUAD $0x0ff94418487d7262 // vbroadcastss 60(%rcx,%rdi,8), %zmm8
	QUAD $0x10f97c18487df262 // vbroadcastss 64(%rcx,%rdi,8), %zmm7
	QUAD $0x11f97418487df262 // vbroadcastss 68(%rcx,%rdi,8), %zmm6
	QUAD $0x12f96c18487df262 // vbroadcastss 72(%rcx,%rdi,8), %zmm5
	QUAD $0x13f96418487df262 // vbroadcastss 76(%rcx,%rdi,8), %zmm4
	QUAD $0x14f95c18487df262 // vbroadcastss 80(%rcx,%rdi,8), %zmm3
	QUAD $0x15f95418487df262 // vbroadcastss 84(%rcx,%rdi,8), %zmm2
	QUAD $0x16f94c18487df262 // vbroadcastss 88(%rcx,%rdi,8), %zmm1
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	QUAD $0x17f94418487df262 // vbroadcastss 92(%rcx,%rdi,8), %zmm0
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00f88e0f; WORD $0x0000 // jle .LBB45_265
	WORD $0x8948; BYTE $0xf7 // movq %rsi, %rdi
	LONG $0xffaf0f49 // imulq %r15, %rdi
	LONG $0x907d0348 // addq -112(%rbp), %rdi
	LONG $0x30538b4d // movq 48(%r11), %r10
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x98758b4c // movq -104(%rbp), %r14
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_264:
	LONG $0x487c4162; WORD $0x0628 // vmovaps (%r14), %zmm24
	LONG $0x503de262; WORD $0x3fb8 // vfmadd231ps (%rdi){1to16}, %zmm24, %zmm23
	LONG $0x503de262; WORD $0x77b8; BYTE $0x01 // vfmadd231ps 4(%rdi){1to16}, %zmm24, %zmm22
	LONG $0x503de262; WORD $0x6fb8; BYTE $0x02 // vfmadd231ps 8(%rdi){1to16}, %zmm24, %zmm21
	LONG $0x503de262; WORD $0x67b8; BYTE $0x03 // vfmadd231ps 12(%rdi){1to16}, %zmm24, %zmm20
	LONG $0x503de262; WORD $0x5fb8; BYTE $0x04 // vfmadd231ps 16(%rdi){1to16}, %zmm24, %zmm19
	LONG $0x503de262; WORD $0x57b8; BYTE $0x05 // vfmadd231ps 20(%rdi){1to16}, %zmm24, %zmm18
	LONG $0x503da262; WORD $0x0cb8; BYTE $0x3f // vfmadd231ps (%rdi,%r15){1to16}, %zmm24, %zmm17
	QUAD $0x013f44b8503da262 // vfmadd231ps 4(%rdi,%r15){1to16}, %zmm24, %zmm16
	QUAD $0x023f7cb8503d3262 // vfmadd231ps 8(%rdi,%r15){1to16}, %zmm24, %zmm15
	QUAD $0x033f74b8503d3262 // vfmadd231ps 12(%rdi,%r15){1to16}, %zmm24, %zmm14
	QUAD $0x043f6cb8503d3262 // vfmadd231ps 16(%rdi,%r15){1to16}, %zmm24, %zmm13
	LONG $0x3f048d4a // leaq (%rdi,%r15), %rax
	QUAD $0x053f64b8503d3262 // vfmadd231ps 20(%rdi,%r15){1to16}, %zmm24, %zmm12
	LONG $0x380c8d4e // leaq (%rax,%r15), %r9
	LONG $0x503d5262; WORD $0x1cb8; BYTE $0x07 // vfmadd231ps (%r15,%rax){1to16}, %zmm24, %zmm11
	QUAD $0x010754b8503d5262 // vfmadd231ps 4(%r15,%rax){1to16}, %zmm24, %zmm10
	QUAD $0x02074cb8503d5262 // vfmadd231ps 8(%r15,%rax){1to16}, %zmm24, %zmm9
	QUAD $0x030744b8503d5262 // vfmadd231ps 12(%r15,%rax){1to16}, %zmm24, %zmm8
	QUAD $0x04077cb8503dd262 // vfmadd231ps 16(%r15,%rax){1to16}, %zmm24, %zmm7
	QUAD $0x050774b8503dd262 // vfmadd231ps 20(%r15,%rax){1to16}, %zmm24, %zmm6
	LONG $0x503d9262; WORD $0x2cb8; BYTE $0x0f // vfmadd231ps (%r15,%r9){1to16}, %zmm24, %zmm5
	QUAD $0x010f64b8503d9262 // vfmadd231ps 4(%r15,%r9){1to16}, %zmm24, %zmm4
	QUAD $0x020f5cb8503d9262 // vfmadd231ps 8(%r15,%r9){1to16}, %zmm24, %zmm3
	QUAD $0x030f54b8503d9262 // vfmadd231ps 12(%r15,%r9){1to16}, %zmm24, %zmm2
	QUAD $0x040f4cb8503d9262 // vfmadd231ps 16(%r15,%r9){1to16}, %zmm24, %zmm1
	QUAD $0x050f44b8503d9262 // vfmadd231ps 20(%r15,%r9){1to16}, %zmm24, %zmm0
	LONG $0x18c78348 // addq $24, %rdi
	WORD $0x014d; BYTE $0xd6 // addq %r10, %r14
	WORD $0xff49; BYTE $0xcc // decq %r12
	LONG $0xff2c850f; WORD $0xffff // jne .LBB45_264
	// .LBB45_265:
	WORD $0x0148; BYTE $0xf6 // addq %rsi, %rsi
	LONG $0x76148d4c // leaq (%rsi,%rsi,2), %r10
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0xfc2c840f; WORD $0xffff // je .LBB45_267
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	WORD $0x014c; BYTE $0xd0 // addq %r10, %rax
	LONG $0x40536349 // movslq 64(%r11), %rdx
	WORD $0x8949; BYTE $0xc1 // movq %rax, %r9
	LONG $0xcaaf0f4c // imulq %rdx, %r9
	WORD $0x0149; BYTE $0xd9 // addq %rbx, %r9
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x4459634c // movslq 68(%rcx), %r11
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0xdeaf0f4c // imulq %rsi, %r11
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x4869634c // movslq 72(%rcx), %r13
	LONG $0xc5af0f49 // imulq %r13, %rax
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x70410348 // addq 112(%rcx), %rax
	LONG $0x19248d4f // leaq (%r9,%r11), %r12
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x4c596348 // movslq 76(%rcx), %rbx
	LONG $0xdeaf0f48 // imulq %rsi, %rbx
	LONG $0x18348d4c // leaq (%rax,%rbx), %r14
	LONG $0x487c0162; WORD $0x0428; BYTE $0x0b // vmovaps (%r11,%r9), %zmm24
	LONG $0x403de262; WORD $0x3ca8; BYTE $0x03 // vfmadd213ps (%rbx,%rax), %zmm24, %zmm23
	LONG $0x52048d48 // leaq (%rdx,%rdx,2), %rax
	LONG $0x6d4c8d4b; BYTE $0x00 // leaq (%r13,%r13,2), %rcx
	LONG $0x921c8d48 // leaq (%rdx,%rdx,4), %rbx
	QUAD $0x00000000ad0c8d4e // leaq (,%r13,4), %r9
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	LONG $0xd41c8d4d // leaq (%r12,%rdx,8), %r11
	WORD $0x2949; BYTE $0xd3 // subq %rdx, %r11
	LONG $0x487c4162; WORD $0x0328 // vmovaps (%r11), %zmm24
	LONG $0xee1c8d4f // leaq (%r14,%r13,8), %r11
	WORD $0x294d; BYTE $0xeb // subq %r13, %r11
	LONG $0x403dc262; WORD $0x03a8 // vfmadd213ps (%r11), %zmm24, %zmm16
	LONG $0x5a1c8d4c // leaq (%rdx,%rbx,2), %r11
	LONG $0x487c0162; WORD $0x0428; BYTE $0x1c // vmovaps (%r12,%r11), %zmm24
	QUAD $0x000000004d1c8d4e // leaq (,%r9,2), %r11
	WORD $0x014d; BYTE $0xeb // addq %r13, %r11
	LONG $0x403d1262; WORD $0x24a8; BYTE $0x1e // vfmadd213ps (%r14,%r11), %zmm24, %zmm12
	LONG $0x821c8d4c // leaq (%rdx,%rax,4), %r11
	LONG $0x487c0162; WORD $0x0428; BYTE $0x1c // vmovaps (%r12,%r11), %zmm24
	LONG $0x8d5c8d4d; BYTE $0x00 // leaq (%r13,%rcx,4), %r11
	LONG $0x403d1262; WORD $0x14a8; BYTE $0x1e // vfmadd213ps (%r14,%r11), %zmm24, %zmm10
	WORD $0x8948; BYTE $0xd1 // movq %rdx, %rcx
	LONG $0x04e1c148 // shlq $4, %rcx
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	WORD $0x2948; BYTE $0xd7 // subq %rdx, %rdi
	WORD $0x2948; BYTE $0xd7 // subq %rdx, %rdi
	LONG $0x487c4162; WORD $0x0428; BYTE $0x3c // vmovaps (%r12,%rdi), %zmm24
	WORD $0x894c; BYTE $0xee // movq %r13, %rsi
	LONG $0x04e6c148 // shlq $4, %rsi
	WORD $0x8949; BYTE $0xf3 // movq %rsi, %r11
	WORD $0x294d; BYTE $0xeb // subq %r13, %r11
	WORD $0x294d; BYTE $0xeb // subq %r13, %r11
	LONG $0x403d1262; WORD $0x0ca8; BYTE $0x1e // vfmadd213ps (%r14,%r11), %zmm24, %zmm9
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x5b3c8d48 // leaq (%rbx,%rbx,2), %rdi
	LONG $0x487c4162; WORD $0x0428; BYTE $0x3c // vmovaps (%r12,%rdi), %zmm24
	LONG $0x493c8d4b // leaq (%r9,%r9,2), %rdi
	LONG $0x403d5262; WORD $0x04a8; BYTE $0x3e // vfmadd213ps (%r14,%rdi), %zmm24, %zmm8
	LONG $0x487c2162; WORD $0x0428; BYTE $0x21 // vmovaps (%rcx,%r12), %zmm24
	LONG $0x403db262; WORD $0x3ca8; BYTE $0x36 // vfmadd213ps (%rsi,%r14), %zmm24, %zmm7
	WORD $0x0148; BYTE $0xd1 // addq %rdx, %rcx
	LONG $0x487c4162; WORD $0x0428; BYTE $0x0c // vmovaps (%r12,%rcx), %zmm24
	LONG $0xd20c8d48 // leaq (%rdx,%rdx,8), %rcx
	WORD $0x014c; BYTE $0xee // addq %r13, %rsi
	LONG $0x403dd262; WORD $0x34a8; BYTE $0x36 // vfmadd213ps (%r14,%rsi), %zmm24, %zmm6
	LONG $0x487c4162; WORD $0x0428; BYTE $0x0c // vmovaps (%r12,%rcx), %zmm24
	QUAD $0x00000000ed348d4a // leaq (,%r13,8), %rsi
	WORD $0x014c; BYTE $0xee // addq %r13, %rsi
	LONG $0x403d5262; WORD $0x34a8; BYTE $0x36 // vfmadd213ps (%r14,%rsi), %zmm24, %zmm14
	LONG $0x487c4162; WORD $0x0428; BYTE $0x4c // vmovaps (%r12,%rcx,2), %zmm24
	LONG $0x403dd262; WORD $0x2ca8; BYTE $0x76 // vfmadd213ps (%r14,%rsi,2), %zmm24, %zmm5
	LONG $0x4a0c8d48 // leaq (%rdx,%rcx,2), %rcx
	LONG $0x487c4162; WORD $0x0428; BYTE $0x0c // vmovaps (%r12,%rcx), %zmm24
	LONG $0x754c8d49; BYTE $0x00 // leaq (%r13,%rsi,2), %rcx
	LONG $0x403dd262; WORD $0x24a8; BYTE $0x0e // vfmadd213ps (%r14,%rcx), %zmm24, %zmm4
	LONG $0x487c4162; WORD $0x0428; BYTE $0x1c // vmovaps (%r12,%rbx), %zmm24
	LONG $0x403d8262; WORD $0x14a8; BYTE $0x0e // vfmadd213ps (%r14,%r9), %zmm24, %zmm18
	LONG $0x487c4162; WORD $0x0428; BYTE $0x5c // vmovaps (%r12,%rbx,2), %zmm24
	LONG $0x403d1262; WORD $0x2ca8; BYTE $0x4e // vfmadd213ps (%r14,%r9,2), %zmm24, %zmm13
	LONG $0x487c4162; WORD $0x0428; BYTE $0x9c // vmovaps (%r12,%rbx,4), %zmm24
	LONG $0x403d9262; WORD $0x1ca8; BYTE $0x8e // vfmadd213ps (%r14,%r9,4), %zmm24, %zmm3
	LONG $0x9a0c8d48 // leaq (%rdx,%rbx,4), %rcx
	LONG $0x409d8b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rbx
	LONG $0x487c4162; WORD $0x0428; BYTE $0x0c // vmovaps (%r12,%rcx), %zmm24
	QUAD $0x000000008d348d4a // leaq (,%r9,4), %rsi
	WORD $0x014c; BYTE $0xee // addq %r13, %rsi
	LONG $0x403dd262; WORD $0x14a8; BYTE $0x36 // vfmadd213ps (%r14,%rsi), %zmm24, %zmm2
	WORD $0x0148; BYTE $0xd1 // addq %rdx, %rcx
	LONG $0x487c4162; WORD $0x0428; BYTE $0x0c // vmovaps (%r12,%rcx), %zmm24
	WORD $0x014c; BYTE $0xee // addq %r13, %rsi
	LONG $0x403dd262; WORD $0x0ca8; BYTE $0x36 // vfmadd213ps (%r14,%rsi), %zmm24, %zmm1
	LONG $0x487c2162; WORD $0x0428; BYTE $0x22 // vmovaps (%rdx,%r12), %zmm24
	LONG $0x487c4162; WORD $0x0c28; BYTE $0x54 // vmovaps (%r12,%rdx,2), %zmm25
	LONG $0x487c4162; WORD $0x1428; BYTE $0x04 // vmovaps (%r12,%rax), %zmm26
	LONG $0x487c4162; WORD $0x1c28; BYTE $0x94 // vmovaps (%r12,%rdx,4), %zmm27
	LONG $0x487c4162; WORD $0x2428; BYTE $0x44 // vmovaps (%r12,%rax,2), %zmm28
	LONG $0x487c4162; WORD $0x2c28; BYTE $0xd4 // vmovaps (%r12,%rdx,8), %zmm29
	LONG $0x487c4162; WORD $0x3428; BYTE $0x84 // vmovaps (%r12,%rax,4), %zmm30
	LONG $0xc4048d49 // leaq (%r12,%rax,8), %rax
	WORD $0x2948; BYTE $0xd0 // subq %rdx, %rax
	LONG $0x78958b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdx
	LONG $0x487c6162; WORD $0x3828 // vmovaps (%rax), %zmm31
	QUAD $0x003574a8403d8262 // vfmadd213ps (%r13,%r14), %zmm24, %zmm22
	LONG $0x40358262; WORD $0x2ca8; BYTE $0x6e // vfmadd213ps (%r14,%r13,2), %zmm25, %zmm21
	LONG $0x6d448d4b; BYTE $0x00 // leaq (%r13,%r13,2), %rax
	LONG $0x402dc262; WORD $0x24a8; BYTE $0x06 // vfmadd213ps (%r14,%rax), %zmm26, %zmm20
	LONG $0x40258262; WORD $0x1ca8; BYTE $0xae // vfmadd213ps (%r14,%r13,4), %zmm27, %zmm19
	LONG $0x401dc262; WORD $0x0ca8; BYTE $0x46 // vfmadd213ps (%r14,%rax,2), %zmm28, %zmm17
	LONG $0x40151262; WORD $0x3ca8; BYTE $0xee // vfmadd213ps (%r14,%r13,8), %zmm29, %zmm15
	LONG $0x400d5262; WORD $0x1ca8; BYTE $0x86 // vfmadd213ps (%r14,%rax,4), %zmm30, %zmm11
	LONG $0xc6048d49 // leaq (%r14,%rax,8), %rax
	WORD $0x294c; BYTE $0xe8 // subq %r13, %rax
	LONG $0x4005f262; WORD $0x00a8 // vfmadd213ps (%rax), %zmm31, %zmm0
	LONG $0xfff9cfe9; BYTE $0xff // jmp .LBB45_267
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_268:
	LONG $0x307b8b4d // movq 48(%r11), %r15
	LONG $0x50438b4d // movq 80(%r11), %r8
	LONG $0x685b8b49 // movq 104(%r11), %rbx
	LONG $0xc04d8b48 // movq -64(%rbp), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x588d0348; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %rcx
	LONG $0x788d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -136(%rbp)
	LONG $0x70bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -144(%rbp)
	LONG $0x06e7c149 // shlq $6, %r15
	QUAD $0x00000000cd148d4a // leaq (,%r9,8), %rdx
	LONG $0x522c8d4c // leaq (%rdx,%rdx,2), %r13
	LONG $0xe8af0f4d // imulq %r8, %r13
	LONG $0x008d8b48; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %rcx
	WORD $0x0149; BYTE $0xcd // addq %rcx, %r13
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	LONG $0x04e6c148 // shlq $4, %rsi
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	LONG $0x40b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -192(%rbp)
	LONG $0x52348d48 // leaq (%rdx,%rdx,2), %rsi
	LONG $0x18c68348 // addq $24, %rsi
	LONG $0xf0af0f49 // imulq %r8, %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x489d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -184(%rbp)
	LONG $0x00011fe9; BYTE $0x00 // jmp .LBB45_269
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB45_274:
	LONG $0x70958b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rdx
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x78bd8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdi
	LONG $0x487c7162; WORD $0x1c29; BYTE $0x07 // vmovaps %zmm11, (%rdi,%rax)
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0x01c88348 // orq $1, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c7162; WORD $0x1429; BYTE $0x07 // vmovaps %zmm10, (%rdi,%rax)
	LONG $0x02418d48 // leaq 2(%rcx), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c7162; WORD $0x0c29; BYTE $0x07 // vmovaps %zmm9, (%rdi,%rax)
	LONG $0x03418d48 // leaq 3(%rcx), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c7162; WORD $0x0429; BYTE $0x07 // vmovaps %zmm8, (%rdi,%rax)
	LONG $0x04418d48 // leaq 4(%rcx), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cf162; WORD $0x3c29; BYTE $0x07 // vmovaps %zmm7, (%rdi,%rax)
	LONG $0x05418d48 // leaq 5(%rcx), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cf162; WORD $0x3429; BYTE $0x07 // vmovaps %zmm6, (%rdi,%rax)
	LONG $0x06418d48 // leaq 6(%rcx), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cf162; WORD $0x2c29; BYTE $0x07 // vmovaps %zmm5, (%rdi,%rax)
	LONG $0x07418d48 // leaq 7(%rcx), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cf162; WORD $0x2429; BYTE $0x07 // vmovaps %zmm4, (%rdi,%rax)
	LONG $0x08418d48 // leaq 8(%rcx), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x07 // vmovaps %zmm3, (%rdi,%rax)
	LONG $0x09418d48 // leaq 9(%rcx), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cf162; WORD $0x1429; BYTE $0x07 // vmovaps %zmm2, (%rdi,%rax)
	LONG $0x0a418d48 // leaq 10(%rcx), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x07 // vmovaps %zmm1, (%rdi,%rax)
	LONG $0x0bc18348 // addq $11, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x0429; BYTE $0x0f // vmovaps %zmm0, (%rdi,%rcx)
	LONG $0x24448d49; BYTE $0x02 // leaq 2(%r12), %rax
	LONG $0x408d8b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rcx
	WORD $0x0149; BYTE $0xcd // addq %rcx, %r13
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	WORD $0x894d; BYTE $0xe1 // movq %r12, %r9
	LONG $0xa0453b48 // cmpq -96(%rbp), %rax
	LONG $0xf45c8f0f; WORD $0xffff // jg .LBB45_207
	// .LBB45_269:
	LONG $0x490c8d4b // leaq (%r9,%r9,2), %rcx
	LONG $0xb8558b48 // movq -72(%rbp), %rdx
	LONG $0x487d7262; WORD $0x1c18; BYTE $0xca // vbroadcastss (%rdx,%rcx,8), %zmm11
	QUAD $0x01ca5418487d7262 // vbroadcastss 4(%rdx,%rcx,8), %zmm10
	QUAD $0x02ca4c18487d7262 // vbroadcastss 8(%rdx,%rcx,8), %zmm9
	QUAD $0x03ca4418487d7262 // vbroadcastss 12(%rdx,%rcx,8), %zmm8
	QUAD $0x04ca7c18487df262 // vbroadcastss 16(%rdx,%rcx,8), %zmm7
	QUAD $0x05ca7418487df262 // vbroadcastss 20(%rdx,%rcx,8), %zmm6
	QUAD $0x06ca6c18487df262 // vbroadcastss 24(%rdx,%rcx,8), %zmm5
	QUAD $0x07ca6418487df262 // vbroadcastss 28(%rdx,%rcx,8), %zmm4
	QUAD $0x08ca5c18487df262 // vbroadcastss 32(%rdx,%rcx,8), %zmm3
	QUAD $0x09ca5418487df262 // vbroadcastss 36(%rdx,%rcx,8), %zmm2
	QUAD $0x0aca4c18487df262 // vbroadcastss 40(%rdx,%rcx,8), %zmm1
	WORD $0x8949; BYTE $0xc4 // movq %rax, %r12
	QUAD $0x0bca4418487df262 // vbroadcastss 44(%rdx,%rcx,8), %zmm0
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x007b8e0f; WORD $0x0000 // jle .LBB45_272
	WORD $0xc031 // xorl %eax, %eax
	LONG $0x987d8b48 // movq -104(%rbp), %rdi
	WORD $0x894d; BYTE $0xc6 // movq %r8, %r14
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB45_271:
	LONG $0x487c7162; WORD $0x2728 // vmovaps (%rdi), %zmm12
	QUAD $0xfb055cb8581d5262 // vfmadd231ps -20(%r13,%rax){1to16}, %zmm12, %zmm11
	QUAD $0xfc0554b8581d5262 // vfmadd231ps -16(%r13,%rax){1to16}, %zmm12, %zmm10
	QUAD $0xfd054cb8581d5262 // vfmadd231ps -12(%r13,%rax){1to16}, %zmm12, %zmm9
	QUAD $0xfe0544b8581d5262 // vfmadd231ps -8(%r13,%rax){1to16}, %zmm12, %zmm8
	QUAD $0xff057cb8581dd262 // vfmadd231ps -4(%r13,%rax){1to16}, %zmm12, %zmm7
	QUAD $0x000574b8581dd262 // vfmadd231ps (%r13,%rax){1to16}, %zmm12, %zmm6
	QUAD $0xfb066cb8581df262 // vfmadd231ps -20(%rsi,%rax){1to16}, %zmm12, %zmm5
	QUAD $0xfc0664b8581df262 // vfmadd231ps -16(%rsi,%rax){1to16}, %zmm12, %zmm4
	QUAD $0xfd065cb8581df262 // vfmadd231ps -12(%rsi,%rax){1to16}, %zmm12, %zmm3
	QUAD $0xfe0654b8581df262 // vfmadd231ps -8(%rsi,%rax){1to16}, %zmm12, %zmm2
	QUAD $0xff064cb8581df262 // vfmadd231ps -4(%rsi,%rax){1to16}, %zmm12, %zmm1
	LONG $0x581df262; WORD $0x04b8; BYTE $0x06 // vfmadd231ps (%rsi,%rax){1to16}, %zmm12, %zmm0
	WORD $0x014c; BYTE $0xff // addq %r15, %rdi
	LONG $0x18c08348 // addq $24, %rax
	WORD $0xff49; BYTE $0xce // decq %r14
	WORD $0x8f75 // jne .LBB45_271
	// .LBB45_272:
	WORD $0x014d; BYTE $0xc9 // addq %r9, %r9
	LONG $0x490c8d4b // leaq (%r9,%r9,2), %rcx
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0xfdef840f; WORD $0xffff // je .LBB45_274
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0x01148d4c // leaq (%rcx,%rax), %r10
	LONG $0x40436349 // movslq 64(%r11), %rax
	WORD $0x894d; BYTE $0xd3 // movq %r10, %r11
	LONG $0xd8af0f4c // imulq %rax, %r11
	WORD $0x0149; BYTE $0xdb // addq %rbx, %r11
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x444a634c // movslq 68(%rdx), %r9
	WORD $0x894c; BYTE $0xc3 // movq %r8, %rbx
	LONG $0xc0458b4c // movq -64(%rbp), %r8
	LONG $0xc8af0f4d // imulq %r8, %r9
	LONG $0x0b3c8d4b // leaq (%r11,%r9), %rdi
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x4872634c // movslq 72(%rdx), %r14
	LONG $0xd6af0f4d // imulq %r14, %r10
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x7052034c // addq 112(%rdx), %r10
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0xc865894c // movq %r12, -56(%rbp)
	LONG $0x4c62634c // movslq 76(%rdx), %r12
	LONG $0xe0af0f4d // imulq %r8, %r12
	WORD $0x8949; BYTE $0xd8 // movq %rbx, %r8
	LONG $0x489d8b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rbx
	LONG $0x487c1162; WORD $0x2428; BYTE $0x19 // vmovaps (%r9,%r11), %zmm12
	LONG $0x481d1262; WORD $0x1ca8; BYTE $0x14 // vfmadd213ps (%r12,%r10), %zmm12, %zmm11
	WORD $0x014d; BYTE $0xe2 // addq %r12, %r10
	LONG $0x487c7162; WORD $0x2428; BYTE $0x38 // vmovaps (%rax,%rdi), %zmm12
	LONG $0x481d1262; WORD $0x14a8; BYTE $0x16 // vfmadd213ps (%r14,%r10), %zmm12, %zmm10
	LONG $0x487c7162; WORD $0x2428; BYTE $0x47 // vmovaps (%rdi,%rax,2), %zmm12
	LONG $0x481d1262; WORD $0x0ca8; BYTE $0x72 // vfmadd213ps (%r10,%r14,2), %zmm12, %zmm9
	LONG $0x400c8d4c // leaq (%rax,%rax,2), %r9
	LONG $0x487c3162; WORD $0x2428; BYTE $0x0f // vmovaps (%rdi,%r9), %zmm12
	LONG $0x761c8d4f // leaq (%r14,%r14,2), %r11
	LONG $0x481d1262; WORD $0x04a8; BYTE $0x1a // vfmadd213ps (%r10,%r11), %zmm12, %zmm8
	LONG $0x487c7162; WORD $0x2428; BYTE $0x87 // vmovaps (%rdi,%rax,4), %zmm12
	LONG $0x481d9262; WORD $0x3ca8; BYTE $0xb2 // vfmadd213ps (%r10,%r14,4), %zmm12, %zmm7
	LONG $0x80248d4c // leaq (%rax,%rax,4), %r12
	LONG $0x487c3162; WORD $0x2428; BYTE $0x27 // vmovaps (%rdi,%r12), %zmm12
	LONG $0xb6148d4b // leaq (%r14,%r14,4), %rdx
	LONG $0x481dd262; WORD $0x34a8; BYTE $0x12 // vfmadd213ps (%r10,%rdx), %zmm12, %zmm6
	LONG $0x487c3162; WORD $0x2428; BYTE $0x4f // vmovaps (%rdi,%r9,2), %zmm12
	LONG $0x481d9262; WORD $0x2ca8; BYTE $0x5a // vfmadd213ps (%r10,%r11,2), %zmm12, %zmm5
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0xc70c8d4c // leaq (%rdi,%rax,8), %r9
	WORD $0x2949; BYTE $0xc1 // subq %rax, %r9
	LONG $0x487c5162; WORD $0x2128 // vmovaps (%r9), %zmm12
	LONG $0xf20c8d4f // leaq (%r10,%r14,8), %r9
	WORD $0x294d; BYTE $0xf1 // subq %r14, %r9
	LONG $0x481dd262; WORD $0x21a8 // vfmadd213ps (%r9), %zmm12, %zmm4
	LONG $0x487c7162; WORD $0x2428; BYTE $0xc7 // vmovaps (%rdi,%rax,8), %zmm12
	LONG $0x481d9262; WORD $0x1ca8; BYTE $0xf2 // vfmadd213ps (%r10,%r14,8), %zmm12, %zmm3
	LONG $0xc00c8d4c // leaq (%rax,%rax,8), %r9
	LONG $0x487c3162; WORD $0x2428; BYTE $0x0f // vmovaps (%rdi,%r9), %zmm12
	LONG $0xf60c8d4f // leaq (%r14,%r14,8), %r9
	LONG $0x481d9262; WORD $0x14a8; BYTE $0x0a // vfmadd213ps (%r10,%r9), %zmm12, %zmm2
	LONG $0x487c3162; WORD $0x2428; BYTE $0x67 // vmovaps (%rdi,%r12,2), %zmm12
	LONG $0x481dd262; WORD $0x0ca8; BYTE $0x52 // vfmadd213ps (%r10,%rdx,2), %zmm12, %zmm1
	LONG $0x60048d4a // leaq (%rax,%r12,2), %rax
	LONG $0xc8658b4c // movq -56(%rbp), %r12
	LONG $0x487c7162; WORD $0x2428; BYTE $0x07 // vmovaps (%rdi,%rax), %zmm12
	LONG $0x56048d49 // leaq (%r14,%rdx,2), %rax
	LONG $0x481dd262; WORD $0x04a8; BYTE $0x02 // vfmadd213ps (%r10,%rax), %zmm12, %zmm0
	LONG $0xfffcb0e9; BYTE $0xff // jmp .LBB45_274
	// .LBB45_190:
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	LONG $0x45af0f48; BYTE $0x80 // imulq -128(%rbp), %rax
	LONG $0x40858948; WORD $0xffff; BYTE $0xff // movq %rax, -192(%rbp)
	LONG $0x000004b8; BYTE $0x00 // movl $4, %eax
	LONG $0x984d894c // movq %r9, -104(%rbp)
	WORD $0xc931 // xorl %ecx, %ecx
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	WORD $0x29eb // jmp .LBB45_191
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB45_181:
	LONG $0xc04d8b48 // movq -64(%rbp), %rcx
	LONG $0x04418d48 // leaq 4(%rcx), %rax
	QUAD $0x0000010098458148 // addq $256, -104(%rbp)
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	WORD $0x394c; BYTE $0xc0 // cmpq %r8, %rax
	LONG $0xf14b8f0f; WORD $0xffff // jg .LBB45_182
	// .LBB45_191:
	LONG $0xa84d8948 // movq %rcx, -88(%rbp)
	LONG $0xc0458948 // movq %rax, -64(%rbp)
	LONG $0xa07d8348; BYTE $0x00 // cmpq $0, -96(%rbp)
	WORD $0xd47e // jle .LBB45_181
	LONG $0x30438b4d // movq 48(%r11), %r8
	LONG $0x50638b4d // movq 80(%r11), %r12
	QUAD $0x00000000e5048d4a // leaq (,%r12,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	LONG $0x685b8b49 // movq 104(%r11), %rbx
	LONG $0xa87d8b4c // movq -88(%rbp), %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x58bd034c; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %r15
	LONG $0x000001b8; BYTE $0x00 // movl $1, %eax
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x789d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -136(%rbp)
	LONG $0x000118e9; BYTE $0x00 // jmp .LBB45_193
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_199:
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0xc6af0f48 // imulq %rsi, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cc162; WORD $0x3c29; BYTE $0x07 // vmovaps %zmm23, (%r15,%rax)
	QUAD $0x01077429487cc162 // vmovaps %zmm22, 64(%r15,%rax)
	QUAD $0x02076c29487cc162 // vmovaps %zmm21, 128(%r15,%rax)
	QUAD $0x03075429487c5162 // vmovaps %zmm10, 192(%r15,%rax)
	WORD $0x8948; BYTE $0xf0 // movq %rsi, %rax
	LONG $0x01c88348 // orq $1, %rax
	LONG $0xc0af0f49 // imulq %r8, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cc162; WORD $0x2429; BYTE $0x07 // vmovaps %zmm20, (%r15,%rax)
	QUAD $0x01075c29487cc162 // vmovaps %zmm19, 64(%r15,%rax)
	QUAD $0x02075429487cc162 // vmovaps %zmm18, 128(%r15,%rax)
	QUAD $0x03077c29487cd162 // vmovaps %zmm7, 192(%r15,%rax)
	LONG $0x02468d48 // leaq 2(%rsi), %rax
	LONG $0xc0af0f49 // imulq %r8, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cc162; WORD $0x0c29; BYTE $0x07 // vmovaps %zmm17, (%r15,%rax)
	QUAD $0x01074429487cc162 // vmovaps %zmm16, 64(%r15,%rax)
	QUAD $0x02077c29487c5162 // vmovaps %zmm15, 128(%r15,%rax)
	QUAD $0x03077429487cd162 // vmovaps %zmm6, 192(%r15,%rax)
	LONG $0x03468d48 // leaq 3(%rsi), %rax
	LONG $0xc0af0f49 // imulq %r8, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c5162; WORD $0x3429; BYTE $0x07 // vmovaps %zmm14, (%r15,%rax)
	QUAD $0x01076c29487c5162 // vmovaps %zmm13, 64(%r15,%rax)
	QUAD $0x02076429487c5162 // vmovaps %zmm12, 128(%r15,%rax)
	QUAD $0x03075429487cd162 // vmovaps %zmm2, 192(%r15,%rax)
	LONG $0x04468d48 // leaq 4(%rsi), %rax
	LONG $0xc0af0f49 // imulq %r8, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x07 // vmovaps %zmm11, (%r15,%rax)
	QUAD $0x01074c29487c5162 // vmovaps %zmm9, 64(%r15,%rax)
	QUAD $0x02074429487c5162 // vmovaps %zmm8, 128(%r15,%rax)
	QUAD $0x03074c29487cd162 // vmovaps %zmm1, 192(%r15,%rax)
	LONG $0x05c68348 // addq $5, %rsi
	LONG $0xf0af0f49 // imulq %r8, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x37 // vmovaps %zmm5, (%r15,%rsi)
	QUAD $0x01376429487cd162 // vmovaps %zmm4, 64(%r15,%rsi)
	QUAD $0x02375c29487cd162 // vmovaps %zmm3, 128(%r15,%rsi)
	QUAD $0x03374429487cd162 // vmovaps %zmm0, 192(%r15,%rsi)
	LONG $0x01428d49 // leaq 1(%r10), %rax
	WORD $0x894c; BYTE $0xd6 // movq %r10, %rsi
	LONG $0xa0553b4c // cmpq -96(%rbp), %r10
	LONG $0xfe7b840f; WORD $0xffff // je .LBB45_181
	// .LBB45_193:
	LONG $0x760c8d48 // leaq (%rsi,%rsi,2), %rcx
	LONG $0xb8558b48 // movq -72(%rbp), %rdx
	LONG $0x487d7262; WORD $0x1418; BYTE $0xca // vbroadcastss (%rdx,%rcx,8), %zmm10
	QUAD $0x01ca7c18487df262 // vbroadcastss 4(%rdx,%rcx,8), %zmm7
	QUAD $0x02ca7418487df262 // vbroadcastss 8(%rdx,%rcx,8), %zmm6
	QUAD $0x03ca5418487df262 // vbroadcastss 12(%rdx,%rcx,8), %zmm2
	QUAD $0x04ca4c18487df262 // vbroadcastss 16(%rdx,%rcx,8), %zmm1
	WORD $0x8949; BYTE $0xc2 // movq %rax, %r10
	QUAD $0x05ca4418487df262 // vbroadcastss 20(%rdx,%rcx,8), %zmm0
	WORD $0x854d; BYTE $0xe4 // testq %r12, %r12
	LONG $0x01888e0f; WORD $0x0000 // jle .LBB45_194
	WORD $0x8948; BYTE $0xf7 // movq %rsi, %rdi
	QUAD $0xffffff70bdaf0f48 // imulq -144(%rbp), %rdi
	LONG $0x907d0348 // addq -112(%rbp), %rdi
	LONG $0x30738b4d // movq 48(%r11), %r14
	LONG $0x06e6c149 // shlq $6, %r14
	WORD $0x894d; BYTE $0xe5 // movq %r12, %r13
	LONG $0x984d8b48 // movq -104(%rbp), %rcx
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe828 // vmovaps %zmm0, %zmm5
	LONG $0x487c7162; WORD $0xc128 // vmovaps %zmm1, %zmm8
	LONG $0x487c7162; WORD $0xc928 // vmovaps %zmm1, %zmm9
	LONG $0x487c7162; WORD $0xd928 // vmovaps %zmm1, %zmm11
	LONG $0x487c7162; WORD $0xe228 // vmovaps %zmm2, %zmm12
	LONG $0x487c7162; WORD $0xea28 // vmovaps %zmm2, %zmm13
	LONG $0x487c7162; WORD $0xf228 // vmovaps %zmm2, %zmm14
	LONG $0x487c7162; WORD $0xfe28 // vmovaps %zmm6, %zmm15
	LONG $0x487ce162; WORD $0xc628 // vmovaps %zmm6, %zmm16
	LONG $0x487ce162; WORD $0xce28 // vmovaps %zmm6, %zmm17
	LONG $0x487ce162; WORD $0xd728 // vmovaps %zmm7, %zmm18
	LONG $0x487ce162; WORD $0xdf28 // vmovaps %zmm7, %zmm19
	LONG $0x487ce162; WORD $0xe728 // vmovaps %zmm7, %zmm20
	LONG $0x487cc162; WORD $0xea28 // vmovaps %zmm10, %zmm21
	LONG $0x487cc162; WORD $0xf228 // vmovaps %zmm10, %zmm22
	LONG $0x487cc162; WORD $0xfa28 // vmovaps %zmm10, %zmm23
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_196:
	LONG $0x487d6262; WORD $0x0718 // vbroadcastss (%rdi), %zmm24
	LONG $0x487c6162; WORD $0x4928; BYTE $0xfd // vmovaps -192(%rcx), %zmm25
	LONG $0x487c6162; WORD $0x5128; BYTE $0xfe // vmovaps -128(%rcx), %zmm26
	LONG $0x487c6162; WORD $0x5928; BYTE $0xff // vmovaps -64(%rcx), %zmm27
	LONG $0x487c6162; WORD $0x2128 // vmovaps (%rcx), %zmm28
	LONG $0x403d8262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm23
	LONG $0x403d8262; WORD $0xf2b8 // vfmadd231ps %zmm26, %zmm24, %zmm22
	LONG $0x403d8262; WORD $0xebb8 // vfmadd231ps %zmm27, %zmm24, %zmm21
	LONG $0x487d6262; WORD $0x6f18; BYTE $0x01 // vbroadcastss 4(%rdi), %zmm29
	LONG $0x401d1262; WORD $0xd0b8 // vfmadd231ps %zmm24, %zmm28, %zmm10
	LONG $0x40158262; WORD $0xe1b8 // vfmadd231ps %zmm25, %zmm29, %zmm20
	LONG $0x40158262; WORD $0xdab8 // vfmadd231ps %zmm26, %zmm29, %zmm19
	LONG $0x40158262; WORD $0xd3b8 // vfmadd231ps %zmm27, %zmm29, %zmm18
	LONG $0x401d9262; WORD $0xfdb8 // vfmadd231ps %zmm29, %zmm28, %zmm7
	LONG $0x487d6262; WORD $0x4718; BYTE $0x02 // vbroadcastss 8(%rdi), %zmm24
	LONG $0x403d8262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm24, %zmm17
	LONG $0x403d8262; WORD $0xc2b8 // vfmadd231ps %zmm26, %zmm24, %zmm16
	LONG $0x403d1262; WORD $0xfbb8 // vfmadd231ps %zmm27, %zmm24, %zmm15
	LONG $0x487d6262; WORD $0x6f18; BYTE $0x03 // vbroadcastss 12(%rdi), %zmm29
	LONG $0x401d9262; WORD $0xf0b8 // vfmadd231ps %zmm24, %zmm28, %zmm6
	LONG $0x40151262; WORD $0xf1b8 // vfmadd231ps %zmm25, %zmm29, %zmm14
	LONG $0x40151262; WORD $0xeab8 // vfmadd231ps %zmm26, %zmm29, %zmm13
	LONG $0x40151262; WORD $0xe3b8 // vfmadd231ps %zmm27, %zmm29, %zmm12
	LONG $0x401d9262; WORD $0xd5b8 // vfmadd231ps %zmm29, %zmm28, %zmm2
	LONG $0x487d6262; WORD $0x4718; BYTE $0x04 // vbroadcastss 16(%rdi), %zmm24
	LONG $0x403d1262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm11
	LONG $0x403d1262; WORD $0xcab8 // vfmadd231ps %zmm26, %zmm24, %zmm9
	LONG $0x403d1262; WORD $0xc3b8 // vfmadd231ps %zmm27, %zmm24, %zmm8
	LONG $0x487d6262; WORD $0x6f18; BYTE $0x05 // vbroadcastss 20(%rdi), %zmm29
	LONG $0x401d9262; WORD $0xc8b8 // vfmadd231ps %zmm24, %zmm28, %zmm1
	LONG $0x40159262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm29, %zmm5
	LONG $0x40159262; WORD $0xe2b8 // vfmadd231ps %zmm26, %zmm29, %zmm4
	LONG $0x40159262; WORD $0xdbb8 // vfmadd231ps %zmm27, %zmm29, %zmm3
	LONG $0x40159262; WORD $0xc4b8 // vfmadd231ps %zmm28, %zmm29, %zmm0
	LONG $0x18c78348 // addq $24, %rdi
	WORD $0x014c; BYTE $0xf1 // addq %r14, %rcx
	WORD $0xff49; BYTE $0xcd // decq %r13
	LONG $0xff1c850f; WORD $0xffff // jne .LBB45_196
	WORD $0x76eb // jmp .LBB45_197
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_194:
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe828 // vmovaps %zmm0, %zmm5
	LONG $0x487c7162; WORD $0xc128 // vmovaps %zmm1, %zmm8
	LONG $0x487c7162; WORD $0xc928 // vmovaps %zmm1, %zmm9
	LONG $0x487c7162; WORD $0xd928 // vmovaps %zmm1, %zmm11
	LONG $0x487c7162; WORD $0xe228 // vmovaps %zmm2, %zmm12
	LONG $0x487c7162; WORD $0xea28 // vmovaps %zmm2, %zmm13
	LONG $0x487c7162; WORD $0xf228 // vmovaps %zmm2, %zmm14
	LONG $0x487c7162; WORD $0xfe28 // vmovaps %zmm6, %zmm15
	LONG $0x487ce162; WORD $0xc628 // vmovaps %zmm6, %zmm16
	LONG $0x487ce162; WORD $0xce28 // vmovaps %zmm6, %zmm17
	LONG $0x487ce162; WORD $0xd728 // vmovaps %zmm7, %zmm18
	LONG $0x487ce162; WORD $0xdf28 // vmovaps %zmm7, %zmm19
	LONG $0x487ce162; WORD $0xe728 // vmovaps %zmm7, %zmm20
	LONG $0x487cc162; WORD $0xea28 // vmovaps %zmm10, %zmm21
	LONG $0x487cc162; WORD $0xf228 // vmovaps %zmm10, %zmm22
	LONG $0x487cc162; WORD $0xfa28 // vmovaps %zmm10, %zmm23
	// .LBB45_197:
	WORD $0x0148; BYTE $0xf6 // addq %rsi, %rsi
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0xfca4840f; WORD $0xffff // je .LBB45_199
	LONG $0x40858b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rax
	LONG $0x06148d48 // leaq (%rsi,%rax), %rdx
	LONG $0xc855894c // movq %r10, -56(%rbp)
	LONG $0x4053634d // movslq 64(%r11), %r10
	WORD $0x8949; BYTE $0xd3 // movq %rdx, %r11
	LONG $0xdaaf0f4d // imulq %r10, %r11
	WORD $0x0149; BYTE $0xdb // addq %rbx, %r11
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x44486348 // movslq 68(%rax), %rcx
	LONG $0xa84d8b4c // movq -88(%rbp), %r9
	WORD $0x894c; BYTE $0xcb // movq %r9, %rbx
	LONG $0xd9af0f48 // imulq %rcx, %rbx
	LONG $0x1b048d49 // leaq (%r11,%rbx), %rax
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x4877634c // movslq 72(%rdi), %r14
	LONG $0xd6af0f49 // imulq %r14, %rdx
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x70570348 // addq 112(%rdi), %rdx
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x4c7f6348 // movslq 76(%rdi), %rdi
	LONG $0xcfaf0f4c // imulq %rdi, %r9
	LONG $0x0a2c8d4e // leaq (%rdx,%r9), %r13
	LONG $0x487c2162; WORD $0x0428; BYTE $0x1b // vmovaps (%rbx,%r11), %zmm24
	LONG $0x403dc262; WORD $0x3ca8; BYTE $0x11 // vfmadd213ps (%r9,%rdx), %zmm24, %zmm23
	LONG $0x49148d48 // leaq (%rcx,%rcx,2), %rdx
	LONG $0x100c8d4e // leaq (%rax,%r10), %r9
	LONG $0x355c8d4f; BYTE $0x00 // leaq (%r13,%r14), %r11
	LONG $0x487c2162; WORD $0x0428; BYTE $0x09 // vmovaps (%rcx,%r9), %zmm24
	LONG $0x403da262; WORD $0x1ca8; BYTE $0x1f // vfmadd213ps (%rdi,%r11), %zmm24, %zmm19
	LONG $0x7f1c8d48 // leaq (%rdi,%rdi,2), %rbx
	LONG $0x487c4162; WORD $0x0428; BYTE $0x49 // vmovaps (%r9,%rcx,2), %zmm24
	LONG $0x403dc262; WORD $0x14a8; BYTE $0x7b // vfmadd213ps (%r11,%rdi,2), %zmm24, %zmm18
	LONG $0x487c4162; WORD $0x0428; BYTE $0x11 // vmovaps (%r9,%rdx), %zmm24
	LONG $0x403dd262; WORD $0x3ca8; BYTE $0x1b // vfmadd213ps (%r11,%rbx), %zmm24, %zmm7
	LONG $0x500c8d4e // leaq (%rax,%r10,2), %r9
	LONG $0x755c8d4f; BYTE $0x00 // leaq (%r13,%r14,2), %r11
	LONG $0x487c2162; WORD $0x0428; BYTE $0x09 // vmovaps (%rcx,%r9), %zmm24
	LONG $0x403da262; WORD $0x04a8; BYTE $0x1f // vfmadd213ps (%rdi,%r11), %zmm24, %zmm16
	LONG $0x487c4162; WORD $0x0428; BYTE $0x49 // vmovaps (%r9,%rcx,2), %zmm24
	LONG $0x403d5262; WORD $0x3ca8; BYTE $0x7b // vfmadd213ps (%r11,%rdi,2), %zmm24, %zmm15
	LONG $0x487c4162; WORD $0x0428; BYTE $0x11 // vmovaps (%r9,%rdx), %zmm24
	LONG $0x403dd262; WORD $0x34a8; BYTE $0x1b // vfmadd213ps (%r11,%rbx), %zmm24, %zmm6
	LONG $0x520c8d4f // leaq (%r10,%r10,2), %r9
	LONG $0x081c8d4e // leaq (%rax,%r9), %r11
	LONG $0x487c2162; WORD $0x0428; BYTE $0x08 // vmovaps (%rax,%r9), %zmm24
	LONG $0x760c8d4f // leaq (%r14,%r14,2), %r9
	QUAD $0x000d74a8403d1262 // vfmadd213ps (%r13,%r9), %zmm24, %zmm14
	LONG $0x487c2162; WORD $0x0428; BYTE $0x19 // vmovaps (%rcx,%r11), %zmm24
	LONG $0x487c4162; WORD $0x0c28; BYTE $0x4b // vmovaps (%r11,%rcx,2), %zmm25
	LONG $0x487c4162; WORD $0x1428; BYTE $0x13 // vmovaps (%r11,%rdx), %zmm26
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x0d4c8d4f; BYTE $0x00 // leaq (%r13,%r9), %r9
	LONG $0x403d3262; WORD $0x2ca8; BYTE $0x0f // vfmadd213ps (%rdi,%r9), %zmm24, %zmm13
	LONG $0x40355262; WORD $0x24a8; BYTE $0x79 // vfmadd213ps (%r9,%rdi,2), %zmm25, %zmm12
	LONG $0x402dd262; WORD $0x14a8; BYTE $0x19 // vfmadd213ps (%r9,%rbx), %zmm26, %zmm2
	LONG $0x900c8d4e // leaq (%rax,%r10,4), %r9
	LONG $0x487c2162; WORD $0x0428; BYTE $0x09 // vmovaps (%rcx,%r9), %zmm24
	LONG $0x487c4162; WORD $0x0c28; BYTE $0x49 // vmovaps (%r9,%rcx,2), %zmm25
	LONG $0x487c4162; WORD $0x1428; BYTE $0x11 // vmovaps (%r9,%rdx), %zmm26
	LONG $0xb54c8d4f; BYTE $0x00 // leaq (%r13,%r14,4), %r9
	LONG $0x403d3262; WORD $0x0ca8; BYTE $0x0f // vfmadd213ps (%rdi,%r9), %zmm24, %zmm9
	LONG $0x40355262; WORD $0x04a8; BYTE $0x79 // vfmadd213ps (%r9,%rdi,2), %zmm25, %zmm8
	LONG $0x402dd262; WORD $0x0ca8; BYTE $0x19 // vfmadd213ps (%r9,%rbx), %zmm26, %zmm1
	LONG $0x487c6162; WORD $0x0428; BYTE $0x01 // vmovaps (%rcx,%rax), %zmm24
	LONG $0x403da262; WORD $0x34a8; BYTE $0x2f // vfmadd213ps (%rdi,%r13), %zmm24, %zmm22
	LONG $0x487c6162; WORD $0x0428; BYTE $0x48 // vmovaps (%rax,%rcx,2), %zmm24
	QUAD $0x007d6ca8403dc262 // vfmadd213ps (%r13,%rdi,2), %zmm24, %zmm21
	LONG $0x487c6162; WORD $0x0428; BYTE $0x10 // vmovaps (%rax,%rdx), %zmm24
	QUAD $0x001d54a8403d5262 // vfmadd213ps (%r13,%rbx), %zmm24, %zmm10
	LONG $0x487c4162; WORD $0x0428; BYTE $0x02 // vmovaps (%r10,%rax), %zmm24
	LONG $0x403d8262; WORD $0x24a8; BYTE $0x2e // vfmadd213ps (%r14,%r13), %zmm24, %zmm20
	LONG $0x487c2162; WORD $0x0428; BYTE $0x50 // vmovaps (%rax,%r10,2), %zmm24
	QUAD $0x00754ca8403d8262 // vfmadd213ps (%r13,%r14,2), %zmm24, %zmm17
	LONG $0x487c2162; WORD $0x0428; BYTE $0x90 // vmovaps (%rax,%r10,4), %zmm24
	LONG $0x920c8d4f // leaq (%r10,%r10,4), %r9
	LONG $0xc8558b4c // movq -56(%rbp), %r10
	LONG $0x487c2162; WORD $0x0c28; BYTE $0x08 // vmovaps (%rax,%r9), %zmm25
	LONG $0x08048d4a // leaq (%rax,%r9), %rax
	QUAD $0x00b55ca8403d1262 // vfmadd213ps (%r13,%r14,4), %zmm24, %zmm11
	LONG $0x487c6162; WORD $0x0428; BYTE $0x01 // vmovaps (%rcx,%rax), %zmm24
	LONG $0x487c6162; WORD $0x1428; BYTE $0x48 // vmovaps (%rax,%rcx,2), %zmm26
	LONG $0xb60c8d4b // leaq (%r14,%r14,4), %rcx
	QUAD $0x000d6ca84035d262 // vfmadd213ps (%r13,%rcx), %zmm25, %zmm5
	LONG $0x487c6162; WORD $0x0c28; BYTE $0x10 // vmovaps (%rax,%rdx), %zmm25
	LONG $0x0d448d49; BYTE $0x00 // leaq (%r13,%rcx), %rax
	LONG $0x403df262; WORD $0x24a8; BYTE $0x07 // vfmadd213ps (%rdi,%rax), %zmm24, %zmm4
	LONG $0x402df262; WORD $0x1ca8; BYTE $0x78 // vfmadd213ps (%rax,%rdi,2), %zmm26, %zmm3
	LONG $0x4035f262; WORD $0x04a8; BYTE $0x18 // vfmadd213ps (%rax,%rbx), %zmm25, %zmm0
	LONG $0x789d8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rbx
	LONG $0xfffa9de9; BYTE $0xff // jmp .LBB45_199
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_183:
	LONG $0x68958b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rdx
	LONG $0x55af0f48; BYTE $0x80 // imulq -128(%rbp), %rdx
	LONG $0x98558948 // movq %rdx, -104(%rbp)
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x8865034c // addq -120(%rbp), %r12
	WORD $0x1ceb // jmp .LBB45_184
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_200:
	LONG $0xc04d8b48 // movq -64(%rbp), %rcx
	LONG $0x02418d48 // leaq 2(%rcx), %rax
	LONG $0x80ec8349 // subq $-128, %r12
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	WORD $0x394c; BYTE $0xc0 // cmpq %r8, %rax
	LONG $0xeb5f8f0f; WORD $0xffff // jg .LBB45_201
	// .LBB45_184:
	LONG $0xc0458948 // movq %rax, -64(%rbp)
	LONG $0xa07d8348; BYTE $0x02 // cmpq $2, -96(%rbp)
	LONG $0xa84d8948 // movq %rcx, -88(%rbp)
	LONG $0x03c48d0f; WORD $0x0000 // jge .LBB45_248
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	// .LBB45_186:
	LONG $0xa0453b4c // cmpq -96(%rbp), %r8
	WORD $0xcb7d // jge .LBB45_200
	LONG $0x30438b49 // movq 48(%r11), %rax
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	LONG $0x504b8b49 // movq 80(%r11), %rcx
	QUAD $0x00000000cd148d48 // leaq (,%rcx,8), %rdx
	LONG $0x52048d48 // leaq (%rdx,%rdx,2), %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	LONG $0x687b8b4d // movq 104(%r11), %r15
	LONG $0xa84d8b4c // movq -88(%rbp), %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x588d034c; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %r9
	LONG $0x78bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -136(%rbp)
	LONG $0x0000c2e9; BYTE $0x00 // jmp .LBB45_188
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_260:
	LONG $0xc8458b48 // movq -56(%rbp), %rax
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	LONG $0xd7af0f48 // imulq %rdi, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x11 // vmovaps %zmm11, (%r9,%rdx)
	QUAD $0x01117c29487cd162 // vmovaps %zmm7, 64(%r9,%rdx)
	WORD $0x8948; BYTE $0xfa // movq %rdi, %rdx
	LONG $0x01ca8348 // orq $1, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c5162; WORD $0x1429; BYTE $0x11 // vmovaps %zmm10, (%r9,%rdx)
	QUAD $0x01116c29487cd162 // vmovaps %zmm5, 64(%r9,%rdx)
	LONG $0x02578d48 // leaq 2(%rdi), %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c5162; WORD $0x0c29; BYTE $0x11 // vmovaps %zmm9, (%r9,%rdx)
	QUAD $0x01116429487cd162 // vmovaps %zmm4, 64(%r9,%rdx)
	LONG $0x03578d48 // leaq 3(%rdi), %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487c5162; WORD $0x0429; BYTE $0x11 // vmovaps %zmm8, (%r9,%rdx)
	QUAD $0x01115429487cd162 // vmovaps %zmm2, 64(%r9,%rdx)
	LONG $0x04578d48 // leaq 4(%rdi), %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x487cd162; WORD $0x3429; BYTE $0x11 // vmovaps %zmm6, (%r9,%rdx)
	QUAD $0x01114c29487cd162 // vmovaps %zmm1, 64(%r9,%rdx)
	LONG $0x05c78348 // addq $5, %rdi
	LONG $0xf8af0f48 // imulq %rax, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x39 // vmovaps %zmm3, (%r9,%rdi)
	QUAD $0x01394429487cd162 // vmovaps %zmm0, 64(%r9,%rdi)
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0xa0453b4c // cmpq -96(%rbp), %r8
	LONG $0xfecb840f; WORD $0xffff // je .LBB45_200
	// .LBB45_188:
	LONG $0x40148d4b // leaq (%r8,%r8,2), %rdx
	LONG $0xb8758b48 // movq -72(%rbp), %rsi
	LONG $0x487df262; WORD $0x3c18; BYTE $0xd6 // vbroadcastss (%rsi,%rdx,8), %zmm7
	QUAD $0x01d66c18487df262 // vbroadcastss 4(%rsi,%rdx,8), %zmm5
	QUAD $0x02d66418487df262 // vbroadcastss 8(%rsi,%rdx,8), %zmm4
	QUAD $0x03d65418487df262 // vbroadcastss 12(%rsi,%rdx,8), %zmm2
	QUAD $0x04d64c18487df262 // vbroadcastss 16(%rsi,%rdx,8), %zmm1
	QUAD $0x05d64418487df262 // vbroadcastss 20(%rsi,%rdx,8), %zmm0
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x00eb8e0f; WORD $0x0000 // jle .LBB45_189
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	QUAD $0xffffff70bdaf0f48 // imulq -144(%rbp), %rdi
	LONG $0x907d0348 // addq -112(%rbp), %rdi
	LONG $0x30538b4d // movq 48(%r11), %r10
	LONG $0x06e2c149 // shlq $6, %r10
	WORD $0x8948; BYTE $0xcb // movq %rcx, %rbx
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xf128 // vmovaps %zmm1, %zmm6
	LONG $0x487c7162; WORD $0xc228 // vmovaps %zmm2, %zmm8
	LONG $0x487c7162; WORD $0xcc28 // vmovaps %zmm4, %zmm9
	LONG $0x487c7162; WORD $0xd528 // vmovaps %zmm5, %zmm10
	LONG $0x487c7162; WORD $0xdf28 // vmovaps %zmm7, %zmm11
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_257:
	LONG $0x487d7262; WORD $0x2718 // vbroadcastss (%rdi), %zmm12
	LONG $0x487c1162; WORD $0x2c28; BYTE $0x34 // vmovaps (%r12,%r14), %zmm13
	QUAD $0x01347428487c1162 // vmovaps 64(%r12,%r14), %zmm14
	LONG $0x481d5262; WORD $0xddb8 // vfmadd231ps %zmm13, %zmm12, %zmm11
	LONG $0x480dd262; WORD $0xfcb8 // vfmadd231ps %zmm12, %zmm14, %zmm7
	LONG $0x487d7262; WORD $0x6718; BYTE $0x01 // vbroadcastss 4(%rdi), %zmm12
	LONG $0x481d5262; WORD $0xd5b8 // vfmadd231ps %zmm13, %zmm12, %zmm10
	LONG $0x480dd262; WORD $0xecb8 // vfmadd231ps %zmm12, %zmm14, %zmm5
	LONG $0x487d7262; WORD $0x6718; BYTE $0x02 // vbroadcastss 8(%rdi), %zmm12
	LONG $0x481d5262; WORD $0xcdb8 // vfmadd231ps %zmm13, %zmm12, %zmm9
	LONG $0x480dd262; WORD $0xe4b8 // vfmadd231ps %zmm12, %zmm14, %zmm4
	LONG $0x487d7262; WORD $0x6718; BYTE $0x03 // vbroadcastss 12(%rdi), %zmm12
	LONG $0x481d5262; WORD $0xc5b8 // vfmadd231ps %zmm13, %zmm12, %zmm8
	LONG $0x480dd262; WORD $0xd4b8 // vfmadd231ps %zmm12, %zmm14, %zmm2
	LONG $0x487d7262; WORD $0x6718; BYTE $0x04 // vbroadcastss 16(%rdi), %zmm12
	LONG $0x481dd262; WORD $0xf5b8 // vfmadd231ps %zmm13, %zmm12, %zmm6
	LONG $0x480dd262; WORD $0xccb8 // vfmadd231ps %zmm12, %zmm14, %zmm1
	LONG $0x487d7262; WORD $0x6718; BYTE $0x05 // vbroadcastss 20(%rdi), %zmm12
	LONG $0x481dd262; WORD $0xddb8 // vfmadd231ps %zmm13, %zmm12, %zmm3
	LONG $0x481dd262; WORD $0xc6b8 // vfmadd231ps %zmm14, %zmm12, %zmm0
	LONG $0x18c78348 // addq $24, %rdi
	WORD $0x014d; BYTE $0xd6 // addq %r10, %r14
	WORD $0xff48; BYTE $0xcb // decq %rbx
	LONG $0xff70850f; WORD $0xffff // jne .LBB45_257
	WORD $0x32eb // jmp .LBB45_258
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_189:
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xf128 // vmovaps %zmm1, %zmm6
	LONG $0x487c7162; WORD $0xc228 // vmovaps %zmm2, %zmm8
	LONG $0x487c7162; WORD $0xcc28 // vmovaps %zmm4, %zmm9
	LONG $0x487c7162; WORD $0xd528 // vmovaps %zmm5, %zmm10
	LONG $0x487c7162; WORD $0xdf28 // vmovaps %zmm7, %zmm11
	// .LBB45_258:
	LONG $0x00148d4b // leaq (%r8,%r8), %rdx
	LONG $0x523c8d48 // leaq (%rdx,%rdx,2), %rdi
	WORD $0x854d; BYTE $0xff // testq %r15, %r15
	LONG $0xfdeb840f; WORD $0xffff // je .LBB45_260
	LONG $0x98558b48 // movq -104(%rbp), %rdx
	WORD $0x0148; BYTE $0xfa // addq %rdi, %rdx
	LONG $0x405b6349 // movslq 64(%r11), %rbx
	WORD $0x8949; BYTE $0xd3 // movq %rdx, %r11
	LONG $0xdbaf0f4c // imulq %rbx, %r11
	WORD $0x014d; BYTE $0xfb // addq %r15, %r11
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x4456634c // movslq 68(%rsi), %r10
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	LONG $0xa8458b4c // movq -88(%rbp), %r8
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	LONG $0xeaaf0f4d // imulq %r10, %r13
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x487e634c // movslq 72(%rsi), %r15
	LONG $0xd7af0f49 // imulq %r15, %rdx
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x70560348 // addq 112(%rsi), %rdx
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x4c76634c // movslq 76(%rsi), %r14
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0xf6af0f49 // imulq %r14, %rsi
	QUAD $0x001d6428487c1162 // vmovaps (%r13,%r11), %zmm12
	LONG $0x481d7262; WORD $0x1ca8; BYTE $0x16 // vfmadd213ps (%rsi,%rdx), %zmm12, %zmm11
	WORD $0x014d; BYTE $0xdd // addq %r11, %r13
	LONG $0x32148d48 // leaq (%rdx,%rsi), %rdx
	LONG $0x1d748d49; BYTE $0x00 // leaq (%r13,%rbx), %rsi
	LONG $0x487c5162; WORD $0x2428; BYTE $0x32 // vmovaps (%r10,%rsi), %zmm12
	LONG $0x3a348d4a // leaq (%rdx,%r15), %rsi
	LONG $0x481dd262; WORD $0x2ca8; BYTE $0x36 // vfmadd213ps (%r14,%rsi), %zmm12, %zmm5
	LONG $0x5d748d49; BYTE $0x00 // leaq (%r13,%rbx,2), %rsi
	LONG $0x487c5162; WORD $0x2428; BYTE $0x32 // vmovaps (%r10,%rsi), %zmm12
	LONG $0x7a348d4a // leaq (%rdx,%r15,2), %rsi
	LONG $0x481dd262; WORD $0x24a8; BYTE $0x36 // vfmadd213ps (%r14,%rsi), %zmm12, %zmm4
	LONG $0x5b348d48 // leaq (%rbx,%rbx,2), %rsi
	QUAD $0x00356428487c5162 // vmovaps (%r13,%rsi), %zmm12
	LONG $0x35748d49; BYTE $0x00 // leaq (%r13,%rsi), %rsi
	LONG $0x487c5162; WORD $0x2c28; BYTE $0x32 // vmovaps (%r10,%rsi), %zmm13
	LONG $0x7f348d4b // leaq (%r15,%r15,2), %rsi
	LONG $0x481d7262; WORD $0x04a8; BYTE $0x32 // vfmadd213ps (%rdx,%rsi), %zmm12, %zmm8
	LONG $0x32348d48 // leaq (%rdx,%rsi), %rsi
	LONG $0x4815d262; WORD $0x14a8; BYTE $0x36 // vfmadd213ps (%r14,%rsi), %zmm13, %zmm2
	LONG $0x9d748d49; BYTE $0x00 // leaq (%r13,%rbx,4), %rsi
	LONG $0x487c5162; WORD $0x2428; BYTE $0x32 // vmovaps (%r10,%rsi), %zmm12
	LONG $0xba348d4a // leaq (%rdx,%r15,4), %rsi
	LONG $0x481dd262; WORD $0x0ca8; BYTE $0x36 // vfmadd213ps (%r14,%rsi), %zmm12, %zmm1
	LONG $0x487c1162; WORD $0x2428; BYTE $0x2a // vmovaps (%r10,%r13), %zmm12
	LONG $0x481dd262; WORD $0x3ca8; BYTE $0x16 // vfmadd213ps (%r14,%rdx), %zmm12, %zmm7
	LONG $0x487c3162; WORD $0x2428; BYTE $0x2b // vmovaps (%rbx,%r13), %zmm12
	LONG $0x481d5262; WORD $0x14a8; BYTE $0x17 // vfmadd213ps (%r15,%rdx), %zmm12, %zmm10
	QUAD $0x005d6428487c5162 // vmovaps (%r13,%rbx,2), %zmm12
	LONG $0x481d3262; WORD $0x0ca8; BYTE $0x7a // vfmadd213ps (%rdx,%r15,2), %zmm12, %zmm9
	QUAD $0x009d6428487c5162 // vmovaps (%r13,%rbx,4), %zmm12
	LONG $0x481db262; WORD $0x34a8; BYTE $0xba // vfmadd213ps (%rdx,%r15,4), %zmm12, %zmm6
	LONG $0x9b348d48 // leaq (%rbx,%rbx,4), %rsi
	QUAD $0x00356428487c5162 // vmovaps (%r13,%rsi), %zmm12
	WORD $0x014c; BYTE $0xee // addq %r13, %rsi
	LONG $0xbf1c8d4f // leaq (%r15,%r15,4), %r11
	LONG $0x78bd8b4c; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %r15
	LONG $0x481db262; WORD $0x1ca8; BYTE $0x1a // vfmadd213ps (%rdx,%r11), %zmm12, %zmm3
	LONG $0x487c5162; WORD $0x2428; BYTE $0x32 // vmovaps (%r10,%rsi), %zmm12
	WORD $0x014c; BYTE $0xda // addq %r11, %rdx
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x481dd262; WORD $0x04a8; BYTE $0x16 // vfmadd213ps (%r14,%rdx), %zmm12, %zmm0
	LONG $0xfffc96e9; BYTE $0xff // jmp .LBB45_260
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_248:
	LONG $0x30438b49 // movq 48(%r11), %rax
	LONG $0x40858948; WORD $0xffff; BYTE $0xff // movq %rax, -192(%rbp)
	LONG $0x50538b4d // movq 80(%r11), %r10
	QUAD $0x00000000d5048d4a // leaq (,%r10,8), %rax
	LONG $0x401c8d48 // leaq (%rax,%rax,2), %rbx
	LONG $0x68438b49 // movq 104(%r11), %rax
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x588d0348; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %rcx
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	LONG $0x04e0c148 // shlq $4, %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x48858948; WORD $0xffff; BYTE $0xff // movq %rax, -184(%rbp)
	LONG $0x000002b8; BYTE $0x00 // movl $2, %eax
	LONG $0x00ad8b4c; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %r13
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x1895894c; WORD $0xffff; BYTE $0xff // movq %r10, -232(%rbp)
	LONG $0x000171e9; BYTE $0x00 // jmp .LBB45_249
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_255:
	LONG $0x40958b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rdx
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0xc6af0f48 // imulq %rsi, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487ce162; WORD $0x3c29; BYTE $0x01 // vmovaps %zmm23, (%rcx,%rax)
	QUAD $0x01014429487ce162 // vmovaps %zmm16, 64(%rcx,%rax)
	WORD $0x8948; BYTE $0xf0 // movq %rsi, %rax
	LONG $0x01c88348 // orq $1, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487ce162; WORD $0x3429; BYTE $0x01 // vmovaps %zmm22, (%rcx,%rax)
	QUAD $0x01017c29487c7162 // vmovaps %zmm15, 64(%rcx,%rax)
	WORD $0x8948; BYTE $0xf0 // movq %rsi, %rax
	LONG $0x02c88348 // orq $2, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487ce162; WORD $0x2c29; BYTE $0x01 // vmovaps %zmm21, (%rcx,%rax)
	QUAD $0x01016c29487c7162 // vmovaps %zmm13, 64(%rcx,%rax)
	WORD $0x8948; BYTE $0xf0 // movq %rsi, %rax
	LONG $0x03c88348 // orq $3, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487ce162; WORD $0x2429; BYTE $0x01 // vmovaps %zmm20, (%rcx,%rax)
	QUAD $0x01015c29487c7162 // vmovaps %zmm11, 64(%rcx,%rax)
	LONG $0x04468d48 // leaq 4(%rsi), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487ce162; WORD $0x1c29; BYTE $0x01 // vmovaps %zmm19, (%rcx,%rax)
	QUAD $0x01015429487c7162 // vmovaps %zmm10, 64(%rcx,%rax)
	LONG $0x05468d48 // leaq 5(%rsi), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487ce162; WORD $0x1429; BYTE $0x01 // vmovaps %zmm18, (%rcx,%rax)
	QUAD $0x01014429487c7162 // vmovaps %zmm8, 64(%rcx,%rax)
	LONG $0x06468d48 // leaq 6(%rsi), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487ce162; WORD $0x0c29; BYTE $0x01 // vmovaps %zmm17, (%rcx,%rax)
	QUAD $0x01017c29487cf162 // vmovaps %zmm7, 64(%rcx,%rax)
	LONG $0x07468d48 // leaq 7(%rsi), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c7162; WORD $0x3429; BYTE $0x01 // vmovaps %zmm14, (%rcx,%rax)
	QUAD $0x01016c29487cf162 // vmovaps %zmm5, 64(%rcx,%rax)
	LONG $0x08468d48 // leaq 8(%rsi), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c7162; WORD $0x2429; BYTE $0x01 // vmovaps %zmm12, (%rcx,%rax)
	QUAD $0x01016429487cf162 // vmovaps %zmm4, 64(%rcx,%rax)
	LONG $0x09468d48 // leaq 9(%rsi), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487c7162; WORD $0x0c29; BYTE $0x01 // vmovaps %zmm9, (%rcx,%rax)
	QUAD $0x01015429487cf162 // vmovaps %zmm2, 64(%rcx,%rax)
	LONG $0x0a468d48 // leaq 10(%rsi), %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cf162; WORD $0x3429; BYTE $0x01 // vmovaps %zmm6, (%rcx,%rax)
	QUAD $0x01014c29487cf162 // vmovaps %zmm1, 64(%rcx,%rax)
	LONG $0x0bc68348 // addq $11, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x31 // vmovaps %zmm3, (%rcx,%rsi)
	QUAD $0x01314429487cf162 // vmovaps %zmm0, 64(%rcx,%rsi)
	LONG $0x02408d49 // leaq 2(%r8), %rax
	LONG $0x48ad034c; WORD $0xffff; BYTE $0xff // addq -184(%rbp), %r13
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	LONG $0xa0453b48 // cmpq -96(%rbp), %rax
	LONG $0xfa748f0f; WORD $0xffff // jg .LBB45_186
	// .LBB45_249:
	LONG $0x76148d48 // leaq (%rsi,%rsi,2), %rdx
	LONG $0xb87d8b48 // movq -72(%rbp), %rdi
	LONG $0x487de262; WORD $0x0418; BYTE $0xd7 // vbroadcastss (%rdi,%rdx,8), %zmm16
	QUAD $0x01d77c18487d7262 // vbroadcastss 4(%rdi,%rdx,8), %zmm15
	QUAD $0x02d76c18487d7262 // vbroadcastss 8(%rdi,%rdx,8), %zmm13
	QUAD $0x03d75c18487d7262 // vbroadcastss 12(%rdi,%rdx,8), %zmm11
	QUAD $0x04d75418487d7262 // vbroadcastss 16(%rdi,%rdx,8), %zmm10
	QUAD $0x05d74418487d7262 // vbroadcastss 20(%rdi,%rdx,8), %zmm8
	QUAD $0x06d77c18487df262 // vbroadcastss 24(%rdi,%rdx,8), %zmm7
	QUAD $0x07d76c18487df262 // vbroadcastss 28(%rdi,%rdx,8), %zmm5
	QUAD $0x08d76418487df262 // vbroadcastss 32(%rdi,%rdx,8), %zmm4
	QUAD $0x09d75418487df262 // vbroadcastss 36(%rdi,%rdx,8), %zmm2
	QUAD $0x0ad74c18487df262 // vbroadcastss 40(%rdi,%rdx,8), %zmm1
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	QUAD $0x0bd74418487df262 // vbroadcastss 44(%rdi,%rdx,8), %zmm0
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0x01728e0f; WORD $0x0000 // jle .LBB45_250
	LONG $0x307b8b49 // movq 48(%r11), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x894d; BYTE $0xe6 // movq %r12, %r14
	WORD $0x894d; BYTE $0xd1 // movq %r10, %r9
	WORD $0x894c; BYTE $0xe8 // movq %r13, %rax
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xf128 // vmovaps %zmm1, %zmm6
	LONG $0x487c7162; WORD $0xca28 // vmovaps %zmm2, %zmm9
	LONG $0x487c7162; WORD $0xe428 // vmovaps %zmm4, %zmm12
	LONG $0x487c7162; WORD $0xf528 // vmovaps %zmm5, %zmm14
	LONG $0x487ce162; WORD $0xcf28 // vmovaps %zmm7, %zmm17
	LONG $0x487cc162; WORD $0xd028 // vmovaps %zmm8, %zmm18
	LONG $0x487cc162; WORD $0xda28 // vmovaps %zmm10, %zmm19
	LONG $0x487cc162; WORD $0xe328 // vmovaps %zmm11, %zmm20
	LONG $0x487cc162; WORD $0xed28 // vmovaps %zmm13, %zmm21
	LONG $0x487cc162; WORD $0xf728 // vmovaps %zmm15, %zmm22
	LONG $0x487ca162; WORD $0xf828 // vmovaps %zmm16, %zmm23
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_252:
	LONG $0x487d6262; WORD $0x4018; BYTE $0xfb // vbroadcastss -20(%rax), %zmm24
	LONG $0x487c4162; WORD $0x0e28 // vmovaps (%r14), %zmm25
	LONG $0x487c4162; WORD $0x5628; BYTE $0x01 // vmovaps 64(%r14), %zmm26
	LONG $0x403d8262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm23
	LONG $0x402d8262; WORD $0xc0b8 // vfmadd231ps %zmm24, %zmm26, %zmm16
	LONG $0x487d6262; WORD $0x4018; BYTE $0xfc // vbroadcastss -16(%rax), %zmm24
	LONG $0x403d8262; WORD $0xf1b8 // vfmadd231ps %zmm25, %zmm24, %zmm22
	LONG $0x402d1262; WORD $0xf8b8 // vfmadd231ps %zmm24, %zmm26, %zmm15
	LONG $0x487d6262; WORD $0x4018; BYTE $0xfd // vbroadcastss -12(%rax), %zmm24
	LONG $0x403d8262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm24, %zmm21
	LONG $0x402d1262; WORD $0xe8b8 // vfmadd231ps %zmm24, %zmm26, %zmm13
	LONG $0x487d6262; WORD $0x4018; BYTE $0xfe // vbroadcastss -8(%rax), %zmm24
	LONG $0x403d8262; WORD $0xe1b8 // vfmadd231ps %zmm25, %zmm24, %zmm20
	LONG $0x402d1262; WORD $0xd8b8 // vfmadd231ps %zmm24, %zmm26, %zmm11
	LONG $0x487d6262; WORD $0x4018; BYTE $0xff // vbroadcastss -4(%rax), %zmm24
	LONG $0x403d8262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm19
	LONG $0x402d1262; WORD $0xd0b8 // vfmadd231ps %zmm24, %zmm26, %zmm10
	LONG $0x487d6262; WORD $0x0018 // vbroadcastss (%rax), %zmm24
	LONG $0x403d8262; WORD $0xd1b8 // vfmadd231ps %zmm25, %zmm24, %zmm18
	LONG $0x402d1262; WORD $0xc0b8 // vfmadd231ps %zmm24, %zmm26, %zmm8
	QUAD $0xfb184418487d6262 // vbroadcastss -20(%rax,%rbx), %zmm24
	LONG $0x403d8262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm24, %zmm17
	LONG $0x402d9262; WORD $0xf8b8 // vfmadd231ps %zmm24, %zmm26, %zmm7
	QUAD $0xfc184418487d6262 // vbroadcastss -16(%rax,%rbx), %zmm24
	LONG $0x403d1262; WORD $0xf1b8 // vfmadd231ps %zmm25, %zmm24, %zmm14
	LONG $0x402d9262; WORD $0xe8b8 // vfmadd231ps %zmm24, %zmm26, %zmm5
	QUAD $0xfd184418487d6262 // vbroadcastss -12(%rax,%rbx), %zmm24
	LONG $0x403d1262; WORD $0xe1b8 // vfmadd231ps %zmm25, %zmm24, %zmm12
	LONG $0x402d9262; WORD $0xe0b8 // vfmadd231ps %zmm24, %zmm26, %zmm4
	QUAD $0xfe184418487d6262 // vbroadcastss -8(%rax,%rbx), %zmm24
	LONG $0x403d1262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm24, %zmm9
	LONG $0x402d9262; WORD $0xd0b8 // vfmadd231ps %zmm24, %zmm26, %zmm2
	QUAD $0xff184418487d6262 // vbroadcastss -4(%rax,%rbx), %zmm24
	LONG $0x403d9262; WORD $0xf1b8 // vfmadd231ps %zmm25, %zmm24, %zmm6
	LONG $0x402d9262; WORD $0xc8b8 // vfmadd231ps %zmm24, %zmm26, %zmm1
	LONG $0x487d6262; WORD $0x0418; BYTE $0x18 // vbroadcastss (%rax,%rbx), %zmm24
	LONG $0x403d9262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm3
	LONG $0x403d9262; WORD $0xc2b8 // vfmadd231ps %zmm26, %zmm24, %zmm0
	LONG $0x18c08348 // addq $24, %rax
	WORD $0x0149; BYTE $0xfe // addq %rdi, %r14
	WORD $0xff49; BYTE $0xc9 // decq %r9
	LONG $0xfefb850f; WORD $0xffff // jne .LBB45_252
	WORD $0x51eb // jmp .LBB45_253
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_250:
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xf128 // vmovaps %zmm1, %zmm6
	LONG $0x487c7162; WORD $0xca28 // vmovaps %zmm2, %zmm9
	LONG $0x487c7162; WORD $0xe428 // vmovaps %zmm4, %zmm12
	LONG $0x487c7162; WORD $0xf528 // vmovaps %zmm5, %zmm14
	LONG $0x487ce162; WORD $0xcf28 // vmovaps %zmm7, %zmm17
	LONG $0x487cc162; WORD $0xd028 // vmovaps %zmm8, %zmm18
	LONG $0x487cc162; WORD $0xda28 // vmovaps %zmm10, %zmm19
	LONG $0x487cc162; WORD $0xe328 // vmovaps %zmm11, %zmm20
	LONG $0x487cc162; WORD $0xed28 // vmovaps %zmm13, %zmm21
	LONG $0x487cc162; WORD $0xf728 // vmovaps %zmm15, %zmm22
	LONG $0x487ca162; WORD $0xf828 // vmovaps %zmm16, %zmm23
	// .LBB45_253:
	WORD $0x0148; BYTE $0xf6 // addq %rsi, %rsi
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	LONG $0xc87d8348; BYTE $0x00 // cmpq $0, -56(%rbp)
	LONG $0xfc56840f; WORD $0xffff // je .LBB45_255
	LONG $0x98458b48 // movq -104(%rbp), %rax
	LONG $0x06148d48 // leaq (%rsi,%rax), %rdx
	LONG $0x407b6349 // movslq 64(%r11), %rdi
	LONG $0x7085894c; WORD $0xffff; BYTE $0xff // movq %r8, -144(%rbp)
	WORD $0x8949; BYTE $0xd0 // movq %rdx, %r8
	LONG $0xc7af0f4c // imulq %rdi, %r8
	LONG $0xc845034c // addq -56(%rbp), %r8
	LONG $0x44436349 // movslq 68(%r11), %rax
	LONG $0xa87d8b4c // movq -88(%rbp), %r15
	WORD $0x894d; BYTE $0xfb // movq %r15, %r11
	LONG $0xd8af0f4c // imulq %rax, %r11
	LONG $0x78ad894c; WORD $0xffff; BYTE $0xff // movq %r13, -136(%rbp)
	LONG $0x182c8d4f // leaq (%r8,%r11), %r13
	LONG $0xd04d8b4c // movq -48(%rbp), %r9
	LONG $0x4849634d // movslq 72(%r9), %r9
	LONG $0xd1af0f49 // imulq %r9, %rdx
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x70520349 // addq 112(%r10), %rdx
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x4c72634d // movslq 76(%r10), %r14
	LONG $0xfeaf0f4d // imulq %r14, %r15
	LONG $0x3a148d4e // leaq (%rdx,%r15), %r10
	LONG $0x487c0162; WORD $0x0428; BYTE $0x03 // vmovaps (%r11,%r8), %zmm24
	LONG $0x403dc262; WORD $0x3ca8; BYTE $0x17 // vfmadd213ps (%r15,%rdx), %zmm24, %zmm23
	LONG $0x2f148d4a // leaq (%rdi,%r13), %rdx
	LONG $0x0a048d4f // leaq (%r10,%r9), %r8
	LONG $0x487c6162; WORD $0x0428; BYTE $0x10 // vmovaps (%rax,%rdx), %zmm24
	LONG $0x403d1262; WORD $0x3ca8; BYTE $0x06 // vfmadd213ps (%r14,%r8), %zmm24, %zmm15
	LONG $0x7d548d49; BYTE $0x00 // leaq (%r13,%rdi,2), %rdx
	LONG $0x4a048d4f // leaq (%r10,%r9,2), %r8
	LONG $0x487c6162; WORD $0x0428; BYTE $0x10 // vmovaps (%rax,%rdx), %zmm24
	LONG $0x403d1262; WORD $0x2ca8; BYTE $0x06 // vfmadd213ps (%r14,%r8), %zmm24, %zmm13
	LONG $0x7f048d4c // leaq (%rdi,%rdi,2), %r8
	LONG $0x05548d4b; BYTE $0x00 // leaq (%r13,%r8), %rdx
	LONG $0x491c8d4f // leaq (%r9,%r9,2), %r11
	LONG $0x1a3c8d4f // leaq (%r10,%r11), %r15
	LONG $0x487c6162; WORD $0x0428; BYTE $0x10 // vmovaps (%rax,%rdx), %zmm24
	LONG $0x403d1262; WORD $0x1ca8; BYTE $0x3e // vfmadd213ps (%r14,%r15), %zmm24, %zmm11
	LONG $0xbd548d49; BYTE $0x00 // leaq (%r13,%rdi,4), %rdx
	LONG $0x8a3c8d4f // leaq (%r10,%r9,4), %r15
	LONG $0x487c6162; WORD $0x0428; BYTE $0x10 // vmovaps (%rax,%rdx), %zmm24
	LONG $0x403d1262; WORD $0x14a8; BYTE $0x3e // vfmadd213ps (%r14,%r15), %zmm24, %zmm10
	LONG $0xbf148d48 // leaq (%rdi,%rdi,4), %rdx
	LONG $0x157c8d4d; BYTE $0x00 // leaq (%r13,%rdx), %r15
	LONG $0x89148d4b // leaq (%r9,%r9,4), %rdx
	LONG $0x487c2162; WORD $0x0428; BYTE $0x38 // vmovaps (%rax,%r15), %zmm24
	LONG $0x123c8d4d // leaq (%r10,%rdx), %r15
	LONG $0x403d1262; WORD $0x04a8; BYTE $0x3e // vfmadd213ps (%r14,%r15), %zmm24, %zmm8
	QUAD $0x00054428487c0162 // vmovaps (%r13,%r8), %zmm24
	LONG $0x403d8262; WORD $0x24a8; BYTE $0x1a // vfmadd213ps (%r10,%r11), %zmm24, %zmm20
	QUAD $0x00454428487c0162 // vmovaps (%r13,%r8,2), %zmm24
	LONG $0x45448d4f; BYTE $0x00 // leaq (%r13,%r8,2), %r8
	LONG $0x403d8262; WORD $0x0ca8; BYTE $0x5a // vfmadd213ps (%r10,%r11,2), %zmm24, %zmm17
	LONG $0x487c2162; WORD $0x0428; BYTE $0x00 // vmovaps (%rax,%r8), %zmm24
	LONG $0x5a048d4f // leaq (%r10,%r11,2), %r8
	LONG $0xd07d8b4c // movq -48(%rbp), %r15
	LONG $0x403d9262; WORD $0x3ca8; BYTE $0x06 // vfmadd213ps (%r14,%r8), %zmm24, %zmm7
	LONG $0xff048d4c // leaq (%rdi,%rdi,8), %r8
	QUAD $0x00054428487c0162 // vmovaps (%r13,%r8), %zmm24
	LONG $0x05448d4f; BYTE $0x00 // leaq (%r13,%r8), %r8
	LONG $0x487c2162; WORD $0x0c28; BYTE $0x00 // vmovaps (%rax,%r8), %zmm25
	LONG $0xc9048d4f // leaq (%r9,%r9,8), %r8
	LONG $0x403d1262; WORD $0x0ca8; BYTE $0x02 // vfmadd213ps (%r10,%r8), %zmm24, %zmm9
	LONG $0x02048d4f // leaq (%r10,%r8), %r8
	LONG $0x40359262; WORD $0x14a8; BYTE $0x06 // vfmadd213ps (%r14,%r8), %zmm25, %zmm2
	LONG $0xbf148d48 // leaq (%rdi,%rdi,4), %rdx
	LONG $0x55448d4d; BYTE $0x00 // leaq (%r13,%rdx,2), %r8
	LONG $0x487c2162; WORD $0x0428; BYTE $0x00 // vmovaps (%rax,%r8), %zmm24
	LONG $0x891c8d4f // leaq (%r9,%r9,4), %r11
	LONG $0x5a048d4f // leaq (%r10,%r11,2), %r8
	LONG $0x403d9262; WORD $0x0ca8; BYTE $0x06 // vfmadd213ps (%r14,%r8), %zmm24, %zmm1
	QUAD $0x00154428487c4162 // vmovaps (%r13,%rdx), %zmm24
	LONG $0x403d8262; WORD $0x14a8; BYTE $0x1a // vfmadd213ps (%r10,%r11), %zmm24, %zmm18
	QUAD $0x00554428487c4162 // vmovaps (%r13,%rdx,2), %zmm24
	LONG $0x403d9262; WORD $0x34a8; BYTE $0x5a // vfmadd213ps (%r10,%r11,2), %zmm24, %zmm6
	LONG $0x57148d48 // leaq (%rdi,%rdx,2), %rdx
	QUAD $0x00154428487c4162 // vmovaps (%r13,%rdx), %zmm24
	LONG $0x15548d49; BYTE $0x00 // leaq (%r13,%rdx), %rdx
	LONG $0x59048d4f // leaq (%r9,%r11,2), %r8
	WORD $0x894d; BYTE $0xfb // movq %r15, %r11
	LONG $0x403d9262; WORD $0x1ca8; BYTE $0x02 // vfmadd213ps (%r10,%r8), %zmm24, %zmm3
	LONG $0x487c6162; WORD $0x0428; BYTE $0x10 // vmovaps (%rax,%rdx), %zmm24
	LONG $0x02148d4b // leaq (%r10,%r8), %rdx
	LONG $0x70858b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r8
	LONG $0x403dd262; WORD $0x04a8; BYTE $0x16 // vfmadd213ps (%r14,%rdx), %zmm24, %zmm0
	LONG $0x487c2162; WORD $0x0428; BYTE $0x28 // vmovaps (%rax,%r13), %zmm24
	LONG $0x487c2162; WORD $0x0c28; BYTE $0x2f // vmovaps (%rdi,%r13), %zmm25
	QUAD $0x007d5428487c4162 // vmovaps (%r13,%rdi,2), %zmm26
	QUAD $0x00bd5c28487c4162 // vmovaps (%r13,%rdi,4), %zmm27
	QUAD $0x00fd6428487c4162 // vmovaps (%r13,%rdi,8), %zmm28
	QUAD $0x00000000fd148d48 // leaq (,%rdi,8), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0x78ad8b4c; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %r13
	LONG $0x487c6162; WORD $0x2c28; BYTE $0x10 // vmovaps (%rax,%rdx), %zmm29
	WORD $0x2948; BYTE $0xfa // subq %rdi, %rdx
	LONG $0x403d8262; WORD $0x04a8; BYTE $0x16 // vfmadd213ps (%r14,%r10), %zmm24, %zmm16
	LONG $0x40358262; WORD $0x34a8; BYTE $0x11 // vfmadd213ps (%r9,%r10), %zmm25, %zmm22
	LONG $0x402d8262; WORD $0x2ca8; BYTE $0x4a // vfmadd213ps (%r10,%r9,2), %zmm26, %zmm21
	LONG $0x40258262; WORD $0x1ca8; BYTE $0x8a // vfmadd213ps (%r10,%r9,4), %zmm27, %zmm19
	LONG $0x401d1262; WORD $0x24a8; BYTE $0xca // vfmadd213ps (%r10,%r9,8), %zmm28, %zmm12
	LONG $0xca3c8d4b // leaq (%r10,%r9,8), %rdi
	LONG $0x18958b4c; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %r10
	LONG $0x4015d262; WORD $0x24a8; BYTE $0x3e // vfmadd213ps (%r14,%rdi), %zmm29, %zmm4
	WORD $0x294c; BYTE $0xcf // subq %r9, %rdi
	LONG $0x487c6162; WORD $0x0428; BYTE $0x02 // vmovaps (%rdx,%rax), %zmm24
	LONG $0x403db262; WORD $0x2ca8; BYTE $0x37 // vfmadd213ps (%rdi,%r14), %zmm24, %zmm5
	LONG $0x487c6162; WORD $0x0228 // vmovaps (%rdx), %zmm24
	LONG $0x403d7262; WORD $0x37a8 // vfmadd213ps (%rdi), %zmm24, %zmm14
	LONG $0xfff9f5e9; BYTE $0xff // jmp .LBB45_255
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_218:
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	// .LBB45_219:
	LONG $0xa07d8348; BYTE $0x00 // cmpq $0, -96(%rbp)
	LONG $0x04428e0f; WORD $0x0000 // jle .LBB45_232
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	LONG $0x45af0f48; BYTE $0x80 // imulq -128(%rbp), %rax
	LONG $0xe8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -280(%rbp)
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x88450348 // addq -120(%rbp), %rax
	LONG $0x30858948; WORD $0xffff; BYTE $0xff // movq %rax, -208(%rbp)
	QUAD $0x00ffffff2885c748; WORD $0x0000; BYTE $0x00 // movq $0, -216(%rbp)
	LONG $0xc04d8948 // movq %rcx, -64(%rbp)
	WORD $0x2feb // jmp .LBB45_221
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB45_231:
	LONG $0x288d8b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x288d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -216(%rbp)
	LONG $0xa04d3b48 // cmpq -96(%rbp), %rcx
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	LONG $0xc04d8b48 // movq -64(%rbp), %rcx
	LONG $0x03dd840f; WORD $0x0000 // je .LBB45_232
	// .LBB45_221:
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	WORD $0xd87d // jge .LBB45_231
	LONG $0x30438b49 // movq 48(%r11), %rax
	LONG $0x50438b4d // movq 80(%r11), %r8
	LONG $0x28958b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rdx
	QUAD $0x00000000d50c8d48 // leaq (,%rdx,8), %rcx
	LONG $0x490c8d4c // leaq (%rcx,%rcx,2), %r9
	WORD $0x894c; BYTE $0xc9 // movq %r9, %rcx
	LONG $0xc8af0f49 // imulq %r8, %rcx
	LONG $0x904d0348 // addq -112(%rbp), %rcx
	LONG $0xc84d8948 // movq %rcx, -56(%rbp)
	LONG $0x68738b49 // movq 104(%r11), %rsi
	LONG $0x120c8d48 // leaq (%rdx,%rdx), %rcx
	LONG $0x49148d48 // leaq (%rcx,%rcx,2), %rdx
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	LONG $0xfce78348 // andq $-4, %rdi
	LONG $0x60bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -160(%rbp)
	LONG $0x493c8d48 // leaq (%rcx,%rcx,2), %rdi
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	LONG $0xf8af0f48 // imulq %rax, %rdi
	LONG $0x49148d4c // leaq (%rcx,%rcx,2), %r10
	LONG $0x02c28349 // addq $2, %r10
	LONG $0xd0af0f4c // imulq %rax, %r10
	LONG $0x491c8d48 // leaq (%rcx,%rcx,2), %rbx
	LONG $0x03c38348 // addq $3, %rbx
	LONG $0xd8af0f48 // imulq %rax, %rbx
	LONG $0x49348d4c // leaq (%rcx,%rcx,2), %r14
	LONG $0x04c68349 // addq $4, %r14
	LONG $0xf0af0f4c // imulq %rax, %r14
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0x05c18348 // addq $5, %rcx
	LONG $0xc8af0f48 // imulq %rax, %rcx
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0xe8950348; WORD $0xfffe; BYTE $0xff // addq -280(%rbp), %rdx
	LONG $0x18958948; WORD $0xffff; BYTE $0xff // movq %rdx, -232(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x48858948; WORD $0xffff; BYTE $0xff // movq %rax, -184(%rbp)
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0xa87d8948 // movq %rdi, -88(%rbp)
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x9855894c // movq %r10, -104(%rbp)
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x709d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -144(%rbp)
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x78b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -136(%rbp)
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x408d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -192(%rbp)
	LONG $0x30a58b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r12
	LONG $0xc0558b4c // movq -64(%rbp), %r10
	WORD $0x74eb // jmp .LBB45_223
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_230:
	LONG $0x58bd034c; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %r15
	LONG $0x48858b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rax
	LONG $0x487cb162; WORD $0x2429; BYTE $0x38 // vmovaps %zmm4, (%rax,%r15)
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0x487cb162; WORD $0x1c29; BYTE $0x38 // vmovaps %zmm3, (%rax,%r15)
	LONG $0x98458b48 // movq -104(%rbp), %rax
	LONG $0x487cb162; WORD $0x1429; BYTE $0x38 // vmovaps %zmm2, (%rax,%r15)
	LONG $0x70858b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rax
	LONG $0x487cb162; WORD $0x0c29; BYTE $0x38 // vmovaps %zmm1, (%rax,%r15)
	LONG $0x78858b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rax
	LONG $0x487cb162; WORD $0x0429; BYTE $0x38 // vmovaps %zmm0, (%rax,%r15)
	LONG $0x40858b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rax
	LONG $0x487cb162; WORD $0x2c29; BYTE $0x38 // vmovaps %zmm5, (%rax,%r15)
	WORD $0xff49; BYTE $0xc2 // incq %r10
	LONG $0x40c48349 // addq $64, %r12
	LONG $0xb0553b4c // cmpq -80(%rbp), %r10
	LONG $0xfe8a840f; WORD $0xffff // je .LBB45_231
	// .LBB45_223:
	WORD $0x894d; BYTE $0xd7 // movq %r10, %r15
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	LONG $0x487db262; WORD $0x2418; BYTE $0x08 // vbroadcastss (%rax,%r9), %zmm4
	QUAD $0x01085c18487db262 // vbroadcastss 4(%rax,%r9), %zmm3
	QUAD $0x02085418487db262 // vbroadcastss 8(%rax,%r9), %zmm2
	QUAD $0x03084c18487db262 // vbroadcastss 12(%rax,%r9), %zmm1
	QUAD $0x04084418487db262 // vbroadcastss 16(%rax,%r9), %zmm0
	LONG $0x06e7c149 // shlq $6, %r15
	QUAD $0x05086c18487db262 // vbroadcastss 20(%rax,%r9), %zmm5
	LONG $0x04f88349 // cmpq $4, %r8
	WORD $0x1a7d // jge .LBB45_278
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x38148d4a // leaq (%rax,%r15), %rdx
	LONG $0xc86d8b4c // movq -56(%rbp), %r13
	WORD $0xc931 // xorl %ecx, %ecx
	LONG $0x000125e9; BYTE $0x00 // jmp .LBB45_225
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_278:
	LONG $0x30438b49 // movq 48(%r11), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x08e1c148 // shlq $8, %rcx
	WORD $0x8949; BYTE $0xc6 // movq %rax, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x763c8d4b // leaq (%r14,%r14,2), %rdi
	LONG $0x07e0c148 // shlq $7, %rax
	LONG $0x000004bb; BYTE $0x00 // movl $4, %ebx
	WORD $0x894c; BYTE $0xe2 // movq %r12, %rdx
	LONG $0xc86d8b4c // movq -56(%rbp), %r13
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_279:
	LONG $0x487cf162; WORD $0x3228 // vmovaps (%rdx), %zmm6
	LONG $0x584dd262; WORD $0x65b8; BYTE $0x00 // vfmadd231ps (%r13){1to16}, %zmm6, %zmm4
	LONG $0x584dd262; WORD $0x5db8; BYTE $0x01 // vfmadd231ps 4(%r13){1to16}, %zmm6, %zmm3
	LONG $0x584dd262; WORD $0x55b8; BYTE $0x02 // vfmadd231ps 8(%r13){1to16}, %zmm6, %zmm2
	LONG $0x584dd262; WORD $0x4db8; BYTE $0x03 // vfmadd231ps 12(%r13){1to16}, %zmm6, %zmm1
	LONG $0x584dd262; WORD $0x45b8; BYTE $0x04 // vfmadd231ps 16(%r13){1to16}, %zmm6, %zmm0
	LONG $0x584dd262; WORD $0x6db8; BYTE $0x05 // vfmadd231ps 20(%r13){1to16}, %zmm6, %zmm5
	LONG $0x487cb162; WORD $0x3428; BYTE $0x32 // vmovaps (%rdx,%r14), %zmm6
	LONG $0x584dd262; WORD $0x65b8; BYTE $0x06 // vfmadd231ps 24(%r13){1to16}, %zmm6, %zmm4
	LONG $0x584dd262; WORD $0x5db8; BYTE $0x07 // vfmadd231ps 28(%r13){1to16}, %zmm6, %zmm3
	LONG $0x584dd262; WORD $0x55b8; BYTE $0x08 // vfmadd231ps 32(%r13){1to16}, %zmm6, %zmm2
	LONG $0x584dd262; WORD $0x4db8; BYTE $0x09 // vfmadd231ps 36(%r13){1to16}, %zmm6, %zmm1
	LONG $0x584dd262; WORD $0x45b8; BYTE $0x0a // vfmadd231ps 40(%r13){1to16}, %zmm6, %zmm0
	LONG $0x584dd262; WORD $0x6db8; BYTE $0x0b // vfmadd231ps 44(%r13){1to16}, %zmm6, %zmm5
	QUAD $0x000008008d180f41 // prefetcht0 2048(%r13)
	LONG $0x487cf162; WORD $0x3428; BYTE $0x02 // vmovaps (%rdx,%rax), %zmm6
	LONG $0x584dd262; WORD $0x65b8; BYTE $0x0c // vfmadd231ps 48(%r13){1to16}, %zmm6, %zmm4
	LONG $0x584dd262; WORD $0x5db8; BYTE $0x0d // vfmadd231ps 52(%r13){1to16}, %zmm6, %zmm3
	LONG $0x584dd262; WORD $0x55b8; BYTE $0x0e // vfmadd231ps 56(%r13){1to16}, %zmm6, %zmm2
	LONG $0x584dd262; WORD $0x4db8; BYTE $0x0f // vfmadd231ps 60(%r13){1to16}, %zmm6, %zmm1
	LONG $0x584dd262; WORD $0x45b8; BYTE $0x10 // vfmadd231ps 64(%r13){1to16}, %zmm6, %zmm0
	QUAD $0x000008408d180f41 // prefetcht0 2112(%r13)
	LONG $0x584dd262; WORD $0x6db8; BYTE $0x11 // vfmadd231ps 68(%r13){1to16}, %zmm6, %zmm5
	LONG $0x487cf162; WORD $0x3428; BYTE $0x3a // vmovaps (%rdx,%rdi), %zmm6
	LONG $0x584dd262; WORD $0x65b8; BYTE $0x12 // vfmadd231ps 72(%r13){1to16}, %zmm6, %zmm4
	LONG $0x584dd262; WORD $0x5db8; BYTE $0x13 // vfmadd231ps 76(%r13){1to16}, %zmm6, %zmm3
	LONG $0x584dd262; WORD $0x55b8; BYTE $0x14 // vfmadd231ps 80(%r13){1to16}, %zmm6, %zmm2
	LONG $0x584dd262; WORD $0x4db8; BYTE $0x15 // vfmadd231ps 84(%r13){1to16}, %zmm6, %zmm1
	LONG $0x584dd262; WORD $0x45b8; BYTE $0x16 // vfmadd231ps 88(%r13){1to16}, %zmm6, %zmm0
	LONG $0x584dd262; WORD $0x6db8; BYTE $0x17 // vfmadd231ps 92(%r13){1to16}, %zmm6, %zmm5
	LONG $0x60c58349 // addq $96, %r13
	LONG $0x04c38348 // addq $4, %rbx
	WORD $0x0148; BYTE $0xca // addq %rcx, %rdx
	WORD $0x394c; BYTE $0xc3 // cmpq %r8, %rbx
	LONG $0xff198e0f; WORD $0xffff // jle .LBB45_279
	LONG $0x608d8b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rcx
	// .LBB45_225:
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	WORD $0x2948; BYTE $0xc8 // subq %rcx, %rax
	WORD $0x467e // jle .LBB45_228
	LONG $0x304b8b49 // movq 48(%r11), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB45_227:
	LONG $0x487cf162; WORD $0x3228 // vmovaps (%rdx), %zmm6
	LONG $0x584dd262; WORD $0x65b8; BYTE $0x00 // vfmadd231ps (%r13){1to16}, %zmm6, %zmm4
	LONG $0x584dd262; WORD $0x5db8; BYTE $0x01 // vfmadd231ps 4(%r13){1to16}, %zmm6, %zmm3
	LONG $0x584dd262; WORD $0x55b8; BYTE $0x02 // vfmadd231ps 8(%r13){1to16}, %zmm6, %zmm2
	LONG $0x584dd262; WORD $0x4db8; BYTE $0x03 // vfmadd231ps 12(%r13){1to16}, %zmm6, %zmm1
	LONG $0x584dd262; WORD $0x45b8; BYTE $0x04 // vfmadd231ps 16(%r13){1to16}, %zmm6, %zmm0
	LONG $0x584dd262; WORD $0x6db8; BYTE $0x05 // vfmadd231ps 20(%r13){1to16}, %zmm6, %zmm5
	LONG $0x18c58349 // addq $24, %r13
	WORD $0x0148; BYTE $0xca // addq %rcx, %rdx
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xc475 // jne .LBB45_227
	// .LBB45_228:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0xfdcb840f; WORD $0xffff // je .LBB45_230
	LONG $0x40436349 // movslq 64(%r11), %rax
	LONG $0x189d8b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rbx
	WORD $0x8948; BYTE $0xdf // movq %rbx, %rdi
	LONG $0xf8af0f48 // imulq %rax, %rdi
	WORD $0x0148; BYTE $0xf7 // addq %rsi, %rdi
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x4459634c // movslq 68(%rcx), %r11
	LONG $0xdaaf0f4d // imulq %r10, %r11
	LONG $0x1f0c8d4a // leaq (%rdi,%r11), %rcx
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x48526348 // movslq 72(%rdx), %rdx
	LONG $0xdaaf0f48 // imulq %rdx, %rbx
	LONG $0xd0758b4c // movq -48(%rbp), %r14
	LONG $0x705e0349 // addq 112(%r14), %rbx
	LONG $0xd0758b4c // movq -48(%rbp), %r14
	LONG $0x4c76634d // movslq 76(%r14), %r14
	LONG $0xf2af0f4d // imulq %r10, %r14
	LONG $0x487cd162; WORD $0x3428; BYTE $0x3b // vmovaps (%r11,%rdi), %zmm6
	LONG $0x484dd262; WORD $0x24a8; BYTE $0x1e // vfmadd213ps (%r14,%rbx), %zmm6, %zmm4
	LONG $0x333c8d4a // leaq (%rbx,%r14), %rdi
	LONG $0x487cf162; WORD $0x3428; BYTE $0x08 // vmovaps (%rax,%rcx), %zmm6
	LONG $0x484df262; WORD $0x1ca8; BYTE $0x3a // vfmadd213ps (%rdx,%rdi), %zmm6, %zmm3
	LONG $0x487cf162; WORD $0x3428; BYTE $0x41 // vmovaps (%rcx,%rax,2), %zmm6
	LONG $0x484df262; WORD $0x14a8; BYTE $0x57 // vfmadd213ps (%rdi,%rdx,2), %zmm6, %zmm2
	LONG $0x401c8d4c // leaq (%rax,%rax,2), %r11
	LONG $0x487cb162; WORD $0x3428; BYTE $0x19 // vmovaps (%rcx,%r11), %zmm6
	LONG $0x521c8d4c // leaq (%rdx,%rdx,2), %r11
	LONG $0x484db262; WORD $0x0ca8; BYTE $0x1f // vfmadd213ps (%rdi,%r11), %zmm6, %zmm1
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x487cf162; WORD $0x3428; BYTE $0x81 // vmovaps (%rcx,%rax,4), %zmm6
	LONG $0x484df262; WORD $0x04a8; BYTE $0x97 // vfmadd213ps (%rdi,%rdx,4), %zmm6, %zmm0
	LONG $0x80048d48 // leaq (%rax,%rax,4), %rax
	LONG $0x487cf162; WORD $0x3428; BYTE $0x01 // vmovaps (%rcx,%rax), %zmm6
	LONG $0x92048d48 // leaq (%rdx,%rdx,4), %rax
	LONG $0x484df262; WORD $0x2ca8; BYTE $0x07 // vfmadd213ps (%rdi,%rax), %zmm6, %zmm5
	LONG $0xfffd15e9; BYTE $0xff // jmp .LBB45_230
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_232:
	QUAD $0x04ffffff38bd8348 // cmpq $4, -200(%rbp)
	LONG $0xdc528f0f; WORD $0xffff // jg .LBB45_246
	QUAD $0x02ffffff38bd8348 // cmpq $2, -200(%rbp)
	LONG $0x02048e0f; WORD $0x0000 // jle .LBB45_234
	LONG $0x04f88349 // cmpq $4, %r8
	LONG $0x037c8d0f; WORD $0x0000 // jge .LBB45_293
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	// .LBB45_283:
	WORD $0x894c; BYTE $0xe6 // movq %r12, %rsi
	LONG $0x02ce8348 // orq $2, %rsi
	WORD $0x394c; BYTE $0xc6 // cmpq %r8, %rsi
	LONG $0x07c88e0f; WORD $0x0000 // jle .LBB45_301
	WORD $0x894c; BYTE $0xe1 // movq %r12, %rcx
	// .LBB45_285:
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	LONG $0xdc1b8d0f; WORD $0xffff // jge .LBB45_246
	LONG $0x30438b49 // movq 48(%r11), %rax
	LONG $0x50538b49 // movq 80(%r11), %rdx
	LONG $0x50b58b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x90750348 // addq -112(%rbp), %rsi
	LONG $0x98758948 // movq %rsi, -104(%rbp)
	LONG $0x687b8b49 // movq 104(%r11), %rdi
	LONG $0x68958b4c; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %r10
	LONG $0x55af0f4c; BYTE $0x80 // imulq -128(%rbp), %r10
	LONG $0x08b58b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rsi
	WORD $0x0149; BYTE $0xf2 // addq %rsi, %r10
	WORD $0x8949; BYTE $0xc1 // movq %rax, %r9
	LONG $0xceaf0f4c // imulq %rsi, %r9
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	QUAD $0xffffff10b5af0f48 // imulq -240(%rbp), %rsi
	WORD $0x8948; BYTE $0xc3 // movq %rax, %rbx
	QUAD $0xfffffee09daf0f48 // imulq -288(%rbp), %rbx
	WORD $0x8949; BYTE $0xc6 // movq %rax, %r14
	QUAD $0xfffffef8b5af0f4c // imulq -264(%rbp), %r14
	WORD $0x8949; BYTE $0xcf // movq %rcx, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x887d034c // addq -120(%rbp), %r15
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0xc04d894c // movq %r9, -64(%rbp)
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0xc8758948 // movq %rsi, -56(%rbp)
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0xa85d8948 // movq %rbx, -88(%rbp)
	LONG $0x06e6c149 // shlq $6, %r14
	WORD $0x48eb // jmp .LBB45_287
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB45_292:
	LONG $0x01718d48 // leaq 1(%rcx), %rsi
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x588d0348; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %rcx
	LONG $0xc04d8b4c // movq -64(%rbp), %r9
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x09 // vmovaps %zmm3, (%r9,%rcx)
	LONG $0xc84d8b4c // movq -56(%rbp), %r9
	LONG $0x487cd162; WORD $0x1429; BYTE $0x09 // vmovaps %zmm2, (%r9,%rcx)
	LONG $0xa84d8b4c // movq -88(%rbp), %r9
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x09 // vmovaps %zmm1, (%r9,%rcx)
	LONG $0x487cd162; WORD $0x0429; BYTE $0x0e // vmovaps %zmm0, (%r14,%rcx)
	LONG $0x40c78349 // addq $64, %r15
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	WORD $0x394c; BYTE $0xc6 // cmpq %r8, %rsi
	LONG $0xdb49840f; WORD $0xffff // je .LBB45_246
	// .LBB45_287:
	LONG $0xb8758b48 // movq -72(%rbp), %rsi
	LONG $0x508d8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r9
	LONG $0x487db262; WORD $0x1c18; BYTE $0x0e // vbroadcastss (%rsi,%r9), %zmm3
	QUAD $0x010e5418487db262 // vbroadcastss 4(%rsi,%r9), %zmm2
	QUAD $0x020e4c18487db262 // vbroadcastss 8(%rsi,%r9), %zmm1
	QUAD $0x030e4418487db262 // vbroadcastss 12(%rsi,%r9), %zmm0
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0x387e // jle .LBB45_290
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	WORD $0x8949; BYTE $0xd5 // movq %rdx, %r13
	LONG $0x98758b48 // movq -104(%rbp), %rsi
	// .LBB45_289:
	LONG $0x487cd162; WORD $0x2428; BYTE $0x24 // vmovaps (%r12), %zmm4
	LONG $0x585df262; WORD $0x1eb8 // vfmadd231ps (%rsi){1to16}, %zmm4, %zmm3
	LONG $0x585df262; WORD $0x56b8; BYTE $0x01 // vfmadd231ps 4(%rsi){1to16}, %zmm4, %zmm2
	LONG $0x585df262; WORD $0x4eb8; BYTE $0x02 // vfmadd231ps 8(%rsi){1to16}, %zmm4, %zmm1
	LONG $0x585df262; WORD $0x46b8; BYTE $0x03 // vfmadd231ps 12(%rsi){1to16}, %zmm4, %zmm0
	LONG $0x18c68348 // addq $24, %rsi
	WORD $0x0149; BYTE $0xc4 // addq %rax, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xd275 // jne .LBB45_289
	// .LBB45_290:
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	LONG $0xff49840f; WORD $0xffff // je .LBB45_292
	LONG $0x40736349 // movslq 64(%r11), %rsi
	WORD $0x894d; BYTE $0xd3 // movq %r10, %r11
	LONG $0xdeaf0f4c // imulq %rsi, %r11
	WORD $0x0149; BYTE $0xfb // addq %rdi, %r11
	LONG $0xd0458b4c // movq -48(%rbp), %r8
	LONG $0x4460634d // movslq 68(%r8), %r12
	LONG $0xe1af0f4c // imulq %rcx, %r12
	LONG $0x232c8d4f // leaq (%r11,%r12), %r13
	LONG $0xd0458b4c // movq -48(%rbp), %r8
	LONG $0x4848634d // movslq 72(%r8), %r9
	WORD $0x894d; BYTE $0xd0 // movq %r10, %r8
	LONG $0xc1af0f4d // imulq %r9, %r8
	LONG $0xd05d8b48 // movq -48(%rbp), %rbx
	LONG $0x7043034c // addq 112(%rbx), %r8
	LONG $0xd05d8b48 // movq -48(%rbp), %rbx
	LONG $0x4c5b6348 // movslq 76(%rbx), %rbx
	LONG $0xd9af0f48 // imulq %rcx, %rbx
	LONG $0x487c9162; WORD $0x2428; BYTE $0x1c // vmovaps (%r12,%r11), %zmm4
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x485db262; WORD $0x1ca8; BYTE $0x03 // vfmadd213ps (%rbx,%r8), %zmm4, %zmm3
	WORD $0x0149; BYTE $0xd8 // addq %rbx, %r8
	LONG $0x487cb162; WORD $0x2428; BYTE $0x2e // vmovaps (%rsi,%r13), %zmm4
	LONG $0x485d9262; WORD $0x14a8; BYTE $0x01 // vfmadd213ps (%r9,%r8), %zmm4, %zmm2
	QUAD $0x00756428487cd162 // vmovaps (%r13,%rsi,2), %zmm4
	LONG $0x485d9262; WORD $0x0ca8; BYTE $0x48 // vfmadd213ps (%r8,%r9,2), %zmm4, %zmm1
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	QUAD $0x00356428487cd162 // vmovaps (%r13,%rsi), %zmm4
	LONG $0x49348d4b // leaq (%r9,%r9,2), %rsi
	LONG $0x485dd262; WORD $0x04a8; BYTE $0x30 // vfmadd213ps (%r8,%rsi), %zmm4, %zmm0
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	LONG $0xfffeb6e9; BYTE $0xff // jmp .LBB45_292
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_234:
	LONG $0x04f88349 // cmpq $4, %r8
	LONG $0x08ca8d0f; WORD $0x0000 // jge .LBB45_309
	WORD $0xc031 // xorl %eax, %eax
	// .LBB45_236:
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	LONG $0x02cf8349 // orq $2, %r15
	WORD $0x394d; BYTE $0xc7 // cmpq %r8, %r15
	LONG $0x0b6e8e0f; WORD $0x0000 // jle .LBB45_317
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	// .LBB45_238:
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	LONG $0xda188d0f; WORD $0xffff // jge .LBB45_246
	LONG $0x30438b49 // movq 48(%r11), %rax
	LONG $0x50538b49 // movq 80(%r11), %rdx
	LONG $0x50b58b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x90750348 // addq -112(%rbp), %rsi
	LONG $0xc8758948 // movq %rsi, -56(%rbp)
	LONG $0x687b8b49 // movq 104(%r11), %rdi
	LONG $0x68b58b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rsi
	LONG $0x75af0f48; BYTE $0x80 // imulq -128(%rbp), %rsi
	LONG $0x08858b4c; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %r8
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	WORD $0x8949; BYTE $0xc1 // movq %rax, %r9
	LONG $0xc8af0f4d // imulq %r8, %r9
	WORD $0x8949; BYTE $0xc2 // movq %rax, %r10
	QUAD $0xffffff1095af0f4c // imulq -240(%rbp), %r10
	WORD $0x8948; BYTE $0xcb // movq %rcx, %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x885d0348 // addq -120(%rbp), %rbx
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0xc04d894c // movq %r9, -64(%rbp)
	LONG $0x06e2c149 // shlq $6, %r10
	WORD $0x3ceb // jmp .LBB45_240
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB45_245:
	LONG $0x01418d4c // leaq 1(%rcx), %r8
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x588d0348; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %rcx
	LONG $0xc04d8b4c // movq -64(%rbp), %r9
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x09 // vmovaps %zmm1, (%r9,%rcx)
	LONG $0x487cd162; WORD $0x0429; BYTE $0x0a // vmovaps %zmm0, (%r10,%rcx)
	LONG $0x40c38348 // addq $64, %rbx
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	LONG $0xb04d8b4c // movq -80(%rbp), %r9
	WORD $0x394d; BYTE $0xc8 // cmpq %r9, %r8
	WORD $0x894d; BYTE $0xc8 // movq %r9, %r8
	LONG $0xd978840f; WORD $0xffff // je .LBB45_246
	// .LBB45_240:
	LONG $0xb8458b4c // movq -72(%rbp), %r8
	LONG $0x508d8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r9
	LONG $0x487d9262; WORD $0x0c18; BYTE $0x08 // vbroadcastss (%r8,%r9), %zmm1
	QUAD $0x01084418487d9262 // vbroadcastss 4(%r8,%r9), %zmm0
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0x387e // jle .LBB45_243
	WORD $0x8949; BYTE $0xdb // movq %rbx, %r11
	WORD $0x8949; BYTE $0xd6 // movq %rdx, %r14
	LONG $0xc87d8b4c // movq -56(%rbp), %r15
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_242:
	LONG $0x487cd162; WORD $0x1328 // vmovaps (%r11), %zmm2
	LONG $0x586dd262; WORD $0x0fb8 // vfmadd231ps (%r15){1to16}, %zmm2, %zmm1
	LONG $0x586dd262; WORD $0x47b8; BYTE $0x01 // vfmadd231ps 4(%r15){1to16}, %zmm2, %zmm0
	LONG $0x18c78349 // addq $24, %r15
	WORD $0x0149; BYTE $0xc3 // addq %rax, %r11
	WORD $0xff49; BYTE $0xce // decq %r14
	WORD $0xe175 // jne .LBB45_242
	// .LBB45_243:
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	LONG $0xff68840f; WORD $0xffff // je .LBB45_245
	LONG $0xd04d8b4c // movq -48(%rbp), %r9
	LONG $0x4059634d // movslq 64(%r9), %r11
	WORD $0x8949; BYTE $0xf6 // movq %rsi, %r14
	LONG $0xf3af0f4d // imulq %r11, %r14
	WORD $0x0149; BYTE $0xfe // addq %rdi, %r14
	LONG $0x4479634d // movslq 68(%r9), %r15
	LONG $0xf9af0f4c // imulq %rcx, %r15
	LONG $0x3e248d4f // leaq (%r14,%r15), %r12
	LONG $0x4869634d // movslq 72(%r9), %r13
	WORD $0x8949; BYTE $0xf0 // movq %rsi, %r8
	LONG $0xc5af0f4d // imulq %r13, %r8
	LONG $0x7041034d // addq 112(%r9), %r8
	LONG $0x4c49634d // movslq 76(%r9), %r9
	LONG $0xc9af0f4c // imulq %rcx, %r9
	LONG $0x487c9162; WORD $0x1428; BYTE $0x37 // vmovaps (%r15,%r14), %zmm2
	LONG $0x486d9262; WORD $0x0ca8; BYTE $0x01 // vfmadd213ps (%r9,%r8), %zmm2, %zmm1
	WORD $0x014d; BYTE $0xc8 // addq %r9, %r8
	LONG $0x487c9162; WORD $0x1428; BYTE $0x23 // vmovaps (%r11,%r12), %zmm2
	QUAD $0x000544a8486d9262 // vfmadd213ps (%r13,%r8), %zmm2, %zmm0
	LONG $0xffff0ee9; BYTE $0xff // jmp .LBB45_245
	// .LBB45_293:
	LONG $0x30538b49 // movq 48(%r11), %rdx
	LONG $0x50738b4d // movq 80(%r11), %r14
	LONG $0x50858b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rax
	LONG $0xc6af0f49 // imulq %r14, %rax
	LONG $0x90450348 // addq -112(%rbp), %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	LONG $0x687b8b4d // movq 104(%r11), %r15
	LONG $0x688d8b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rcx
	LONG $0x4daf0f48; BYTE $0x80 // imulq -128(%rbp), %rcx
	LONG $0x08858b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rax
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0x788d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -136(%rbp)
	WORD $0x8948; BYTE $0xd6 // movq %rdx, %rsi
	LONG $0xf0af0f48 // imulq %rax, %rsi
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	QUAD $0xffffff1085af0f48 // imulq -240(%rbp), %rax
	WORD $0x8948; BYTE $0xd7 // movq %rdx, %rdi
	QUAD $0xfffffee0bdaf0f48 // imulq -288(%rbp), %rdi
	QUAD $0xfffffef895af0f48 // imulq -264(%rbp), %rdx
	LONG $0x000004b9; BYTE $0x00 // movl $4, %ecx
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0xc8758948 // movq %rsi, -56(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa8458948 // movq %rax, -88(%rbp)
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x987d8948 // movq %rdi, -104(%rbp)
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0xc0558948 // movq %rdx, -64(%rbp)
	LONG $0x20858b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rax
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x0000b5e9; BYTE $0x00 // jmp .LBB45_294
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_300:
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x58b50348; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %rsi
	LONG $0xc84d8b48 // movq -56(%rbp), %rcx
	LONG $0x487c7162; WORD $0x3c29; BYTE $0x31 // vmovaps %zmm15, (%rcx,%rsi)
	QUAD $0x01317429487c7162 // vmovaps %zmm14, 64(%rcx,%rsi)
	QUAD $0x02316c29487c7162 // vmovaps %zmm13, 128(%rcx,%rsi)
	QUAD $0x03315c29487cf162 // vmovaps %zmm3, 192(%rcx,%rsi)
	LONG $0xa84d8b48 // movq -88(%rbp), %rcx
	LONG $0x487c7162; WORD $0x2429; BYTE $0x31 // vmovaps %zmm12, (%rcx,%rsi)
	QUAD $0x01315c29487c7162 // vmovaps %zmm11, 64(%rcx,%rsi)
	QUAD $0x02315429487c7162 // vmovaps %zmm10, 128(%rcx,%rsi)
	QUAD $0x03315429487cf162 // vmovaps %zmm2, 192(%rcx,%rsi)
	LONG $0x984d8b48 // movq -104(%rbp), %rcx
	LONG $0x487c7162; WORD $0x0c29; BYTE $0x31 // vmovaps %zmm9, (%rcx,%rsi)
	QUAD $0x01314429487c7162 // vmovaps %zmm8, 64(%rcx,%rsi)
	QUAD $0x02317c29487cf162 // vmovaps %zmm7, 128(%rcx,%rsi)
	QUAD $0x03314c29487cf162 // vmovaps %zmm1, 192(%rcx,%rsi)
	LONG $0xc04d8b48 // movq -64(%rbp), %rcx
	LONG $0x487cf162; WORD $0x3429; BYTE $0x31 // vmovaps %zmm6, (%rcx,%rsi)
	QUAD $0x01316c29487cf162 // vmovaps %zmm5, 64(%rcx,%rsi)
	QUAD $0x02316429487cf162 // vmovaps %zmm4, 128(%rcx,%rsi)
	QUAD $0x03314429487cf162 // vmovaps %zmm0, 192(%rcx,%rsi)
	LONG $0x244c8d49; BYTE $0x04 // leaq 4(%r12), %rcx
	LONG $0x01000548; WORD $0x0000 // addq $256, %rax
	WORD $0x894c; BYTE $0xe6 // movq %r12, %rsi
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	LONG $0xfb3b8f0f; WORD $0xffff // jg .LBB45_283
	// .LBB45_294:
	LONG $0xb8558b48 // movq -72(%rbp), %rdx
	LONG $0x50bd8b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rdi
	LONG $0x487df262; WORD $0x1c18; BYTE $0x3a // vbroadcastss (%rdx,%rdi), %zmm3
	QUAD $0x013a5418487df262 // vbroadcastss 4(%rdx,%rdi), %zmm2
	QUAD $0x023a4c18487df262 // vbroadcastss 8(%rdx,%rdi), %zmm1
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	QUAD $0x033a4418487df262 // vbroadcastss 12(%rdx,%rdi), %zmm0
	WORD $0x854d; BYTE $0xf6 // testq %r14, %r14
	LONG $0x012c8e0f; WORD $0x0000 // jle .LBB45_295
	LONG $0x307b8b49 // movq 48(%r11), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x8949; BYTE $0xc5 // movq %rax, %r13
	WORD $0x894c; BYTE $0xf2 // movq %r14, %rdx
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe828 // vmovaps %zmm0, %zmm5
	LONG $0x487cf162; WORD $0xf028 // vmovaps %zmm0, %zmm6
	LONG $0x487cf162; WORD $0xf928 // vmovaps %zmm1, %zmm7
	LONG $0x487c7162; WORD $0xc128 // vmovaps %zmm1, %zmm8
	LONG $0x487c7162; WORD $0xc928 // vmovaps %zmm1, %zmm9
	LONG $0x487c7162; WORD $0xd228 // vmovaps %zmm2, %zmm10
	LONG $0x487c7162; WORD $0xda28 // vmovaps %zmm2, %zmm11
	LONG $0x487c7162; WORD $0xe228 // vmovaps %zmm2, %zmm12
	LONG $0x487c7162; WORD $0xeb28 // vmovaps %zmm3, %zmm13
	LONG $0x487c7162; WORD $0xf328 // vmovaps %zmm3, %zmm14
	LONG $0x487c7162; WORD $0xfb28 // vmovaps %zmm3, %zmm15
	LONG $0x70958b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r10
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_297:
	LONG $0x487dc262; WORD $0x0218 // vbroadcastss (%r10), %zmm16
	LONG $0x487cc162; WORD $0x4d28; BYTE $0xfd // vmovaps -192(%r13), %zmm17
	LONG $0x487cc162; WORD $0x5528; BYTE $0xfe // vmovaps -128(%r13), %zmm18
	LONG $0x487cc162; WORD $0x5d28; BYTE $0xff // vmovaps -64(%r13), %zmm19
	LONG $0x487cc162; WORD $0x6528; BYTE $0x00 // vmovaps (%r13), %zmm20
	LONG $0x407d3262; WORD $0xf9b8 // vfmadd231ps %zmm17, %zmm16, %zmm15
	LONG $0x407d3262; WORD $0xf2b8 // vfmadd231ps %zmm18, %zmm16, %zmm14
	LONG $0x407d3262; WORD $0xebb8 // vfmadd231ps %zmm19, %zmm16, %zmm13
	LONG $0x487dc262; WORD $0x6a18; BYTE $0x01 // vbroadcastss 4(%r10), %zmm21
	LONG $0x405db262; WORD $0xd8b8 // vfmadd231ps %zmm16, %zmm20, %zmm3
	LONG $0x40553262; WORD $0xe1b8 // vfmadd231ps %zmm17, %zmm21, %zmm12
	LONG $0x40553262; WORD $0xdab8 // vfmadd231ps %zmm18, %zmm21, %zmm11
	LONG $0x40553262; WORD $0xd3b8 // vfmadd231ps %zmm19, %zmm21, %zmm10
	LONG $0x405db262; WORD $0xd5b8 // vfmadd231ps %zmm21, %zmm20, %zmm2
	LONG $0x487dc262; WORD $0x4218; BYTE $0x02 // vbroadcastss 8(%r10), %zmm16
	LONG $0x407d3262; WORD $0xc9b8 // vfmadd231ps %zmm17, %zmm16, %zmm9
	LONG $0x407d3262; WORD $0xc2b8 // vfmadd231ps %zmm18, %zmm16, %zmm8
	LONG $0x407db262; WORD $0xfbb8 // vfmadd231ps %zmm19, %zmm16, %zmm7
	LONG $0x487dc262; WORD $0x6a18; BYTE $0x03 // vbroadcastss 12(%r10), %zmm21
	LONG $0x405db262; WORD $0xc8b8 // vfmadd231ps %zmm16, %zmm20, %zmm1
	LONG $0x4055b262; WORD $0xf1b8 // vfmadd231ps %zmm17, %zmm21, %zmm6
	LONG $0x4055b262; WORD $0xeab8 // vfmadd231ps %zmm18, %zmm21, %zmm5
	LONG $0x4055b262; WORD $0xe3b8 // vfmadd231ps %zmm19, %zmm21, %zmm4
	LONG $0x4055b262; WORD $0xc4b8 // vfmadd231ps %zmm20, %zmm21, %zmm0
	LONG $0x18c28349 // addq $24, %r10
	WORD $0x0149; BYTE $0xfd // addq %rdi, %r13
	WORD $0xff48; BYTE $0xca // decq %rdx
	LONG $0xff59850f; WORD $0xffff // jne .LBB45_297
	WORD $0x854d; BYTE $0xff // testq %r15, %r15
	WORD $0x6575 // jne .LBB45_299
	LONG $0xfffdffe9; BYTE $0xff // jmp .LBB45_300
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_295:
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe828 // vmovaps %zmm0, %zmm5
	LONG $0x487cf162; WORD $0xf028 // vmovaps %zmm0, %zmm6
	LONG $0x487cf162; WORD $0xf928 // vmovaps %zmm1, %zmm7
	LONG $0x487c7162; WORD $0xc128 // vmovaps %zmm1, %zmm8
	LONG $0x487c7162; WORD $0xc928 // vmovaps %zmm1, %zmm9
	LONG $0x487c7162; WORD $0xd228 // vmovaps %zmm2, %zmm10
	LONG $0x487c7162; WORD $0xda28 // vmovaps %zmm2, %zmm11
	LONG $0x487c7162; WORD $0xe228 // vmovaps %zmm2, %zmm12
	LONG $0x487c7162; WORD $0xeb28 // vmovaps %zmm3, %zmm13
	LONG $0x487c7162; WORD $0xf328 // vmovaps %zmm3, %zmm14
	LONG $0x487c7162; WORD $0xfb28 // vmovaps %zmm3, %zmm15
	WORD $0x854d; BYTE $0xff // testq %r15, %r15
	LONG $0xfd9f840f; WORD $0xffff // je .LBB45_300
	// .LBB45_299:
	LONG $0x406b634d // movslq 64(%r11), %r13
	LONG $0x78bd8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdi
	WORD $0x8948; BYTE $0xf9 // movq %rdi, %rcx
	LONG $0xcdaf0f49 // imulq %r13, %rcx
	WORD $0x014c; BYTE $0xf9 // addq %r15, %rcx
	LONG $0x44536349 // movslq 68(%r11), %rdx
	WORD $0x8949; BYTE $0xf1 // movq %rsi, %r9
	LONG $0xcaaf0f4c // imulq %rdx, %r9
	LONG $0x09048d4e // leaq (%rcx,%r9), %r8
	LONG $0x4853634d // movslq 72(%r11), %r10
	WORD $0x8949; BYTE $0xfb // movq %rdi, %r11
	LONG $0xdaaf0f4d // imulq %r10, %r11
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x705f034c // addq 112(%rdi), %r11
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x4c7f6348 // movslq 76(%rdi), %rdi
	WORD $0x8948; BYTE $0xf3 // movq %rsi, %rbx
	LONG $0xdfaf0f48 // imulq %rdi, %rbx
	LONG $0x487cc162; WORD $0x0428; BYTE $0x09 // vmovaps (%r9,%rcx), %zmm16
	LONG $0x1b0c8d4d // leaq (%r11,%rbx), %r9
	LONG $0x407d3262; WORD $0x3ca8; BYTE $0x1b // vfmadd213ps (%rbx,%r11), %zmm16, %zmm15
	LONG $0x521c8d48 // leaq (%rdx,%rdx,2), %rbx
	LONG $0x7f0c8d48 // leaq (%rdi,%rdi,2), %rcx
	LONG $0x281c8d4f // leaq (%r8,%r13), %r11
	LONG $0x487ca162; WORD $0x0428; BYTE $0x1a // vmovaps (%rdx,%r11), %zmm16
	LONG $0x487cc162; WORD $0x0c28; BYTE $0x53 // vmovaps (%r11,%rdx,2), %zmm17
	LONG $0x487cc162; WORD $0x1428; BYTE $0x1b // vmovaps (%r11,%rbx), %zmm18
	LONG $0x111c8d4f // leaq (%r9,%r10), %r11
	LONG $0x407d3262; WORD $0x1ca8; BYTE $0x1f // vfmadd213ps (%rdi,%r11), %zmm16, %zmm11
	LONG $0x40755262; WORD $0x14a8; BYTE $0x7b // vfmadd213ps (%r11,%rdi,2), %zmm17, %zmm10
	LONG $0x406dd262; WORD $0x14a8; BYTE $0x0b // vfmadd213ps (%r11,%rcx), %zmm18, %zmm2
	LONG $0x681c8d4f // leaq (%r8,%r13,2), %r11
	LONG $0x487ca162; WORD $0x0428; BYTE $0x1a // vmovaps (%rdx,%r11), %zmm16
	LONG $0x487cc162; WORD $0x0c28; BYTE $0x53 // vmovaps (%r11,%rdx,2), %zmm17
	LONG $0x487cc162; WORD $0x1428; BYTE $0x1b // vmovaps (%r11,%rbx), %zmm18
	LONG $0x511c8d4f // leaq (%r9,%r10,2), %r11
	LONG $0x407d3262; WORD $0x04a8; BYTE $0x1f // vfmadd213ps (%rdi,%r11), %zmm16, %zmm8
	LONG $0x4075d262; WORD $0x3ca8; BYTE $0x7b // vfmadd213ps (%r11,%rdi,2), %zmm17, %zmm7
	LONG $0x406dd262; WORD $0x0ca8; BYTE $0x0b // vfmadd213ps (%r11,%rcx), %zmm18, %zmm1
	LONG $0x487ca162; WORD $0x0428; BYTE $0x02 // vmovaps (%rdx,%r8), %zmm16
	LONG $0x407d3262; WORD $0x34a8; BYTE $0x0f // vfmadd213ps (%rdi,%r9), %zmm16, %zmm14
	LONG $0x487cc162; WORD $0x0428; BYTE $0x50 // vmovaps (%r8,%rdx,2), %zmm16
	LONG $0x407d5262; WORD $0x2ca8; BYTE $0x79 // vfmadd213ps (%r9,%rdi,2), %zmm16, %zmm13
	LONG $0x487cc162; WORD $0x0428; BYTE $0x18 // vmovaps (%r8,%rbx), %zmm16
	LONG $0x407dd262; WORD $0x1ca8; BYTE $0x09 // vfmadd213ps (%r9,%rcx), %zmm16, %zmm3
	QUAD $0x00054428487c8162 // vmovaps (%r13,%r8), %zmm16
	LONG $0x407d1262; WORD $0x24a8; BYTE $0x0a // vfmadd213ps (%r10,%r9), %zmm16, %zmm12
	LONG $0x487c8162; WORD $0x0428; BYTE $0x68 // vmovaps (%r8,%r13,2), %zmm16
	LONG $0x6d5c8d4f; BYTE $0x00 // leaq (%r13,%r13,2), %r11
	LONG $0x487c8162; WORD $0x0c28; BYTE $0x18 // vmovaps (%r8,%r11), %zmm17
	LONG $0x18048d4f // leaq (%r8,%r11), %r8
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x407d1262; WORD $0x0ca8; BYTE $0x51 // vfmadd213ps (%r9,%r10,2), %zmm16, %zmm9
	LONG $0x487ca162; WORD $0x0428; BYTE $0x02 // vmovaps (%rdx,%r8), %zmm16
	LONG $0x487cc162; WORD $0x1428; BYTE $0x50 // vmovaps (%r8,%rdx,2), %zmm18
	LONG $0x52148d4b // leaq (%r10,%r10,2), %rdx
	LONG $0x4075d262; WORD $0x34a8; BYTE $0x11 // vfmadd213ps (%r9,%rdx), %zmm17, %zmm6
	LONG $0x487cc162; WORD $0x0c28; BYTE $0x18 // vmovaps (%r8,%rbx), %zmm17
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	WORD $0x014c; BYTE $0xca // addq %r9, %rdx
	LONG $0x407df262; WORD $0x2ca8; BYTE $0x17 // vfmadd213ps (%rdi,%rdx), %zmm16, %zmm5
	LONG $0x406df262; WORD $0x24a8; BYTE $0x7a // vfmadd213ps (%rdx,%rdi,2), %zmm18, %zmm4
	LONG $0x4075f262; WORD $0x04a8; BYTE $0x0a // vfmadd213ps (%rdx,%rcx), %zmm17, %zmm0
	LONG $0xfffc3fe9; BYTE $0xff // jmp .LBB45_300
	// .LBB45_301:
	LONG $0x30538b49 // movq 48(%r11), %rdx
	LONG $0x50538b4d // movq 80(%r11), %r10
	LONG $0x50858b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rax
	LONG $0xc2af0f49 // imulq %r10, %rax
	LONG $0x90450348 // addq -112(%rbp), %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	LONG $0x687b8b4d // movq 104(%r11), %r15
	LONG $0x688d8b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rcx
	LONG $0x4daf0f48; BYTE $0x80 // imulq -128(%rbp), %rcx
	LONG $0x08858b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rax
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0x788d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -136(%rbp)
	WORD $0x8948; BYTE $0xd1 // movq %rdx, %rcx
	LONG $0xc8af0f48 // imulq %rax, %rcx
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	QUAD $0xffffff1085af0f48 // imulq -240(%rbp), %rax
	WORD $0x8948; BYTE $0xd7 // movq %rdx, %rdi
	QUAD $0xfffffee0bdaf0f48 // imulq -288(%rbp), %rdi
	WORD $0x8949; BYTE $0xd1 // movq %rdx, %r9
	QUAD $0xfffffef88daf0f4c // imulq -264(%rbp), %r9
	WORD $0x894c; BYTE $0xe3 // movq %r12, %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0xc04d8948 // movq %rcx, -64(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0xa87d8948 // movq %rdi, -88(%rbp)
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x984d894c // movq %r9, -104(%rbp)
	WORD $0x76eb // jmp .LBB45_302
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_308:
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x58a5034c; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %r12
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x487cb162; WORD $0x3c29; BYTE $0x20 // vmovaps %zmm7, (%rax,%r12)
	QUAD $0x01205c29487cb162 // vmovaps %zmm3, 64(%rax,%r12)
	LONG $0xc8458b48 // movq -56(%rbp), %rax
	LONG $0x487cb162; WORD $0x3429; BYTE $0x20 // vmovaps %zmm6, (%rax,%r12)
	QUAD $0x01205429487cb162 // vmovaps %zmm2, 64(%rax,%r12)
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0x487cb162; WORD $0x2c29; BYTE $0x20 // vmovaps %zmm5, (%rax,%r12)
	QUAD $0x01204c29487cb162 // vmovaps %zmm1, 64(%rax,%r12)
	LONG $0x98458b48 // movq -104(%rbp), %rax
	LONG $0x487cb162; WORD $0x2429; BYTE $0x20 // vmovaps %zmm4, (%rax,%r12)
	QUAD $0x01204429487cb162 // vmovaps %zmm0, 64(%rax,%r12)
	LONG $0x02718d48 // leaq 2(%rcx), %rsi
	LONG $0x80eb8348 // subq $-128, %rbx
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x394c; BYTE $0xc6 // cmpq %r8, %rsi
	LONG $0xf7318f0f; WORD $0xffff // jg .LBB45_285
	// .LBB45_302:
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	LONG $0x50bd8b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rdi
	LONG $0x487df262; WORD $0x1c18; BYTE $0x38 // vbroadcastss (%rax,%rdi), %zmm3
	QUAD $0x01385418487df262 // vbroadcastss 4(%rax,%rdi), %zmm2
	QUAD $0x02384c18487df262 // vbroadcastss 8(%rax,%rdi), %zmm1
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	QUAD $0x03384418487df262 // vbroadcastss 12(%rax,%rdi), %zmm0
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0x009f8e0f; WORD $0x0000 // jle .LBB45_303
	WORD $0x8949; BYTE $0xdd // movq %rbx, %r13
	WORD $0x894c; BYTE $0xd6 // movq %r10, %rsi
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe928 // vmovaps %zmm1, %zmm5
	LONG $0x487cf162; WORD $0xf228 // vmovaps %zmm2, %zmm6
	LONG $0x487cf162; WORD $0xfb28 // vmovaps %zmm3, %zmm7
	LONG $0x708d8b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r9
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_305:
	LONG $0x487d5262; WORD $0x0118 // vbroadcastss (%r9), %zmm8
	LONG $0x487c3162; WORD $0x0c28; BYTE $0x28 // vmovaps (%rax,%r13), %zmm9
	QUAD $0x01285428487c3162 // vmovaps 64(%rax,%r13), %zmm10
	LONG $0x483dd262; WORD $0xf9b8 // vfmadd231ps %zmm9, %zmm8, %zmm7
	LONG $0x482dd262; WORD $0xd8b8 // vfmadd231ps %zmm8, %zmm10, %zmm3
	LONG $0x487d5262; WORD $0x4118; BYTE $0x01 // vbroadcastss 4(%r9), %zmm8
	LONG $0x483dd262; WORD $0xf1b8 // vfmadd231ps %zmm9, %zmm8, %zmm6
	LONG $0x482dd262; WORD $0xd0b8 // vfmadd231ps %zmm8, %zmm10, %zmm2
	LONG $0x487d5262; WORD $0x4118; BYTE $0x02 // vbroadcastss 8(%r9), %zmm8
	LONG $0x483dd262; WORD $0xe9b8 // vfmadd231ps %zmm9, %zmm8, %zmm5
	LONG $0x482dd262; WORD $0xc8b8 // vfmadd231ps %zmm8, %zmm10, %zmm1
	LONG $0x487d5262; WORD $0x4118; BYTE $0x03 // vbroadcastss 12(%r9), %zmm8
	LONG $0x483dd262; WORD $0xe1b8 // vfmadd231ps %zmm9, %zmm8, %zmm4
	LONG $0x483dd262; WORD $0xc2b8 // vfmadd231ps %zmm10, %zmm8, %zmm0
	LONG $0x18c18349 // addq $24, %r9
	WORD $0x0149; BYTE $0xd5 // addq %rdx, %r13
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0x9a75 // jne .LBB45_305
	WORD $0x854d; BYTE $0xff // testq %r15, %r15
	WORD $0x2675 // jne .LBB45_307
	LONG $0xfffec0e9; BYTE $0xff // jmp .LBB45_308
	// .LBB45_303:
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe928 // vmovaps %zmm1, %zmm5
	LONG $0x487cf162; WORD $0xf228 // vmovaps %zmm2, %zmm6
	LONG $0x487cf162; WORD $0xfb28 // vmovaps %zmm3, %zmm7
	WORD $0x854d; BYTE $0xff // testq %r15, %r15
	LONG $0xfe9f840f; WORD $0xffff // je .LBB45_308
	// .LBB45_307:
	LONG $0x404b634d // movslq 64(%r11), %r9
	LONG $0x78ad8b4c; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %r13
	WORD $0x894c; BYTE $0xef // movq %r13, %rdi
	LONG $0xf9af0f49 // imulq %r9, %rdi
	WORD $0x014c; BYTE $0xff // addq %r15, %rdi
	LONG $0x44736349 // movslq 68(%r11), %rsi
	WORD $0x894d; BYTE $0xe3 // movq %r12, %r11
	LONG $0xdeaf0f4c // imulq %rsi, %r11
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x4840634c // movslq 72(%rax), %r8
	WORD $0x894d; BYTE $0xd6 // movq %r10, %r14
	WORD $0x894d; BYTE $0xea // movq %r13, %r10
	LONG $0xd0af0f4d // imulq %r8, %r10
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x7050034c // addq 112(%rax), %r10
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x4c68634c // movslq 76(%rax), %r13
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0xc5af0f49 // imulq %r13, %rax
	LONG $0x487c5162; WORD $0x0428; BYTE $0x3b // vmovaps (%r11,%rdi), %zmm8
	LONG $0x483db262; WORD $0x3ca8; BYTE $0x10 // vfmadd213ps (%rax,%r10), %zmm8, %zmm7
	WORD $0x0149; BYTE $0xfb // addq %rdi, %r11
	LONG $0x023c8d49 // leaq (%r10,%rax), %rdi
	WORD $0x894d; BYTE $0xf2 // movq %r14, %r10
	LONG $0x0b048d4b // leaq (%r11,%r9), %rax
	LONG $0x487c7162; WORD $0x0428; BYTE $0x06 // vmovaps (%rsi,%rax), %zmm8
	LONG $0x07048d4a // leaq (%rdi,%r8), %rax
	QUAD $0x000554a8483dd262 // vfmadd213ps (%r13,%rax), %zmm8, %zmm2
	LONG $0x4b048d4b // leaq (%r11,%r9,2), %rax
	LONG $0x487c7162; WORD $0x0428; BYTE $0x06 // vmovaps (%rsi,%rax), %zmm8
	LONG $0x47048d4a // leaq (%rdi,%r8,2), %rax
	QUAD $0x00054ca8483dd262 // vfmadd213ps (%r13,%rax), %zmm8, %zmm1
	LONG $0x487c3162; WORD $0x0428; BYTE $0x1e // vmovaps (%rsi,%r11), %zmm8
	QUAD $0x003d5ca8483dd262 // vfmadd213ps (%r13,%rdi), %zmm8, %zmm3
	LONG $0x487c1162; WORD $0x0428; BYTE $0x19 // vmovaps (%r9,%r11), %zmm8
	LONG $0x483dd262; WORD $0x34a8; BYTE $0x38 // vfmadd213ps (%r8,%rdi), %zmm8, %zmm6
	LONG $0x487c1162; WORD $0x0428; BYTE $0x4b // vmovaps (%r11,%r9,2), %zmm8
	LONG $0x483db262; WORD $0x2ca8; BYTE $0x47 // vfmadd213ps (%rdi,%r8,2), %zmm8, %zmm5
	LONG $0x49048d4b // leaq (%r9,%r9,2), %rax
	LONG $0x487c5162; WORD $0x0428; BYTE $0x03 // vmovaps (%r11,%rax), %zmm8
	WORD $0x014c; BYTE $0xd8 // addq %r11, %rax
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x40048d4f // leaq (%r8,%r8,2), %r8
	LONG $0x483db262; WORD $0x24a8; BYTE $0x07 // vfmadd213ps (%rdi,%r8), %zmm8, %zmm4
	LONG $0x487c7162; WORD $0x0428; BYTE $0x06 // vmovaps (%rsi,%rax), %zmm8
	LONG $0x07048d4a // leaq (%rdi,%r8), %rax
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	QUAD $0x000544a8483dd262 // vfmadd213ps (%r13,%rax), %zmm8, %zmm0
	LONG $0xfffdace9; BYTE $0xff // jmp .LBB45_308
	// .LBB45_309:
	LONG $0x304b8b49 // movq 48(%r11), %rcx
	LONG $0x50638b4d // movq 80(%r11), %r12
	LONG $0x50858b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rax
	LONG $0xc4af0f49 // imulq %r12, %rax
	LONG $0x90450348 // addq -112(%rbp), %rax
	LONG $0xa8458948 // movq %rax, -88(%rbp)
	LONG $0x68438b49 // movq 104(%r11), %rax
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	LONG $0x68958b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rdx
	LONG $0x55af0f48; BYTE $0x80 // imulq -128(%rbp), %rdx
	LONG $0x08858b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rax
	WORD $0x0148; BYTE $0xc2 // addq %rax, %rdx
	LONG $0x98558948 // movq %rdx, -104(%rbp)
	WORD $0x8949; BYTE $0xc9 // movq %rcx, %r9
	LONG $0xc8af0f4c // imulq %rax, %r9
	WORD $0x8949; BYTE $0xca // movq %rcx, %r10
	QUAD $0xffffff1095af0f4c // imulq -240(%rbp), %r10
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x000004be; BYTE $0x00 // movl $4, %esi
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x209d8b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rbx
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0xc065894c // movq %r12, -64(%rbp)
	WORD $0x70eb // jmp .LBB45_310
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB45_316:
	LONG $0xc0658b4c // movq -64(%rbp), %r12
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x58b5034c; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %r14
	LONG $0x487c9162; WORD $0x3c29; BYTE $0x31 // vmovaps %zmm7, (%r9,%r14)
	QUAD $0x01317429487c9162 // vmovaps %zmm6, 64(%r9,%r14)
	QUAD $0x02316c29487c9162 // vmovaps %zmm5, 128(%r9,%r14)
	QUAD $0x03314c29487c9162 // vmovaps %zmm1, 192(%r9,%r14)
	LONG $0x487c9162; WORD $0x2429; BYTE $0x32 // vmovaps %zmm4, (%r10,%r14)
	QUAD $0x01325c29487c9162 // vmovaps %zmm3, 64(%r10,%r14)
	QUAD $0x02325429487c9162 // vmovaps %zmm2, 128(%r10,%r14)
	QUAD $0x03324429487c9162 // vmovaps %zmm0, 192(%r10,%r14)
	LONG $0x04708d48 // leaq 4(%rax), %rsi
	LONG $0x00c38148; WORD $0x0001; BYTE $0x00 // addq $256, %rbx
	WORD $0x8949; BYTE $0xc6 // movq %rax, %r14
	WORD $0x394c; BYTE $0xc6 // cmpq %r8, %rsi
	LONG $0xf6588f0f; WORD $0xffff // jg .LBB45_236
	// .LBB45_310:
	LONG $0xb8558b48 // movq -72(%rbp), %rdx
	LONG $0x50bd8b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rdi
	LONG $0x487df262; WORD $0x0c18; BYTE $0x3a // vbroadcastss (%rdx,%rdi), %zmm1
	WORD $0x8948; BYTE $0xf0 // movq %rsi, %rax
	QUAD $0x013a4418487df262 // vbroadcastss 4(%rdx,%rdi), %zmm0
	WORD $0x854d; BYTE $0xe4 // testq %r12, %r12
	LONG $0x00a68e0f; WORD $0x0000 // jle .LBB45_311
	WORD $0x8949; BYTE $0xdf // movq %rbx, %r15
	LONG $0x487cf162; WORD $0xd028 // vmovaps %zmm0, %zmm2
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe928 // vmovaps %zmm1, %zmm5
	LONG $0x487cf162; WORD $0xf128 // vmovaps %zmm1, %zmm6
	LONG $0x487cf162; WORD $0xf928 // vmovaps %zmm1, %zmm7
	LONG $0xa86d8b4c // movq -88(%rbp), %r13
	LONG $0xc8558b48 // movq -56(%rbp), %rdx
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_313:
	LONG $0x487d5262; WORD $0x4518; BYTE $0x00 // vbroadcastss (%r13), %zmm8
	LONG $0x487c5162; WORD $0x4f28; BYTE $0xfd // vmovaps -192(%r15), %zmm9
	LONG $0x487c5162; WORD $0x5728; BYTE $0xfe // vmovaps -128(%r15), %zmm10
	LONG $0x487c5162; WORD $0x5f28; BYTE $0xff // vmovaps -64(%r15), %zmm11
	LONG $0x487c5162; WORD $0x2728 // vmovaps (%r15), %zmm12
	LONG $0x483dd262; WORD $0xf9b8 // vfmadd231ps %zmm9, %zmm8, %zmm7
	LONG $0x483dd262; WORD $0xf2b8 // vfmadd231ps %zmm10, %zmm8, %zmm6
	LONG $0x483dd262; WORD $0xebb8 // vfmadd231ps %zmm11, %zmm8, %zmm5
	LONG $0x487d5262; WORD $0x6d18; BYTE $0x01 // vbroadcastss 4(%r13), %zmm13
	LONG $0x481dd262; WORD $0xc8b8 // vfmadd231ps %zmm8, %zmm12, %zmm1
	LONG $0x4815d262; WORD $0xe1b8 // vfmadd231ps %zmm9, %zmm13, %zmm4
	LONG $0x4815d262; WORD $0xdab8 // vfmadd231ps %zmm10, %zmm13, %zmm3
	LONG $0x4815d262; WORD $0xd3b8 // vfmadd231ps %zmm11, %zmm13, %zmm2
	LONG $0x4815d262; WORD $0xc4b8 // vfmadd231ps %zmm12, %zmm13, %zmm0
	LONG $0x18c58349 // addq $24, %r13
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	WORD $0xff49; BYTE $0xcc // decq %r12
	WORD $0x9b75 // jne .LBB45_313
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0x3775 // jne .LBB45_315
	LONG $0xfffed1e9; BYTE $0xff // jmp .LBB45_316
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB45_311:
	LONG $0x487cf162; WORD $0xd028 // vmovaps %zmm0, %zmm2
	LONG $0x487cf162; WORD $0xd828 // vmovaps %zmm0, %zmm3
	LONG $0x487cf162; WORD $0xe028 // vmovaps %zmm0, %zmm4
	LONG $0x487cf162; WORD $0xe928 // vmovaps %zmm1, %zmm5
	LONG $0x487cf162; WORD $0xf128 // vmovaps %zmm1, %zmm6
	LONG $0x487cf162; WORD $0xf928 // vmovaps %zmm1, %zmm7
	LONG $0xc8558b48 // movq -56(%rbp), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0xfe9f840f; WORD $0xffff // je .LBB45_316
	// .LBB45_315:
	LONG $0x406b634d // movslq 64(%r11), %r13
	LONG $0x987d8b48 // movq -104(%rbp), %rdi
	WORD $0x8949; BYTE $0xfb // movq %rdi, %r11
	LONG $0xddaf0f4d // imulq %r13, %r11
	WORD $0x0149; BYTE $0xd3 // addq %rdx, %r11
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x4462634c // movslq 68(%rdx), %r12
	WORD $0x894d; BYTE $0xf0 // movq %r14, %r8
	LONG $0xc4af0f4d // imulq %r12, %r8
	LONG $0x03348d4b // leaq (%r11,%r8), %rsi
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x487a634c // movslq 72(%rdx), %r15
	LONG $0xffaf0f49 // imulq %r15, %rdi
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x707a0348 // addq 112(%rdx), %rdi
	LONG $0x487c1162; WORD $0x0428; BYTE $0x18 // vmovaps (%r8,%r11), %zmm8
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x4c5a634c // movslq 76(%rdx), %r11
	WORD $0x894d; BYTE $0xf0 // movq %r14, %r8
	LONG $0xc3af0f4d // imulq %r11, %r8
	LONG $0x483dd262; WORD $0x3ca8; BYTE $0x38 // vfmadd213ps (%r8,%rdi), %zmm8, %zmm7
	WORD $0x014c; BYTE $0xc7 // addq %r8, %rdi
	LONG $0x487c5162; WORD $0x0428; BYTE $0x34 // vmovaps (%r12,%rsi), %zmm8
	LONG $0x483dd262; WORD $0x34a8; BYTE $0x3b // vfmadd213ps (%r11,%rdi), %zmm8, %zmm6
	LONG $0x487c3162; WORD $0x0428; BYTE $0x66 // vmovaps (%rsi,%r12,2), %zmm8
	LONG $0x483db262; WORD $0x2ca8; BYTE $0x5f // vfmadd213ps (%rdi,%r11,2), %zmm8, %zmm5
	LONG $0x64048d4f // leaq (%r12,%r12,2), %r8
	LONG $0x487c3162; WORD $0x0428; BYTE $0x06 // vmovaps (%rsi,%r8), %zmm8
	QUAD $0x00354c28487c5162 // vmovaps (%r13,%rsi), %zmm9
	LONG $0x2e348d4a // leaq (%rsi,%r13), %rsi
	LONG $0x487c5162; WORD $0x1428; BYTE $0x34 // vmovaps (%r12,%rsi), %zmm10
	LONG $0x487c3162; WORD $0x1c28; BYTE $0x66 // vmovaps (%rsi,%r12,2), %zmm11
	LONG $0x5b248d4f // leaq (%r11,%r11,2), %r12
	LONG $0x483db262; WORD $0x0ca8; BYTE $0x27 // vfmadd213ps (%rdi,%r12), %zmm8, %zmm1
	LONG $0x4835d262; WORD $0x24a8; BYTE $0x3f // vfmadd213ps (%r15,%rdi), %zmm9, %zmm4
	LONG $0x487c3162; WORD $0x0428; BYTE $0x06 // vmovaps (%rsi,%r8), %zmm8
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	LONG $0x3f348d4a // leaq (%rdi,%r15), %rsi
	LONG $0x482dd262; WORD $0x1ca8; BYTE $0x33 // vfmadd213ps (%r11,%rsi), %zmm10, %zmm3
	LONG $0x4825b262; WORD $0x14a8; BYTE $0x5e // vfmadd213ps (%rsi,%r11,2), %zmm11, %zmm2
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x483db262; WORD $0x04a8; BYTE $0x26 // vfmadd213ps (%rsi,%r12), %zmm8, %zmm0
	LONG $0xfffdc6e9; BYTE $0xff // jmp .LBB45_316
	// .LBB45_317:
	LONG $0x30538b49 // movq 48(%r11), %rdx
	LONG $0x504b8b4d // movq 80(%r11), %r9
	LONG $0x508d8b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rcx
	LONG $0xc9af0f49 // imulq %r9, %rcx
	LONG $0x904d0348 // addq -112(%rbp), %rcx
	LONG $0xa84d8948 // movq %rcx, -88(%rbp)
	LONG $0x685b8b49 // movq 104(%r11), %rbx
	LONG $0x68b58b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rsi
	LONG $0x75af0f48; BYTE $0x80 // imulq -128(%rbp), %rsi
	LONG $0x088d8b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rcx
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x98758948 // movq %rsi, -104(%rbp)
	WORD $0x8948; BYTE $0xd6 // movq %rdx, %rsi
	LONG $0xf1af0f48 // imulq %rcx, %rsi
	WORD $0x8948; BYTE $0xd1 // movq %rdx, %rcx
	QUAD $0xffffff108daf0f48 // imulq -240(%rbp), %rcx
	WORD $0x8949; BYTE $0xc6 // movq %rax, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0xc0758948 // movq %rsi, -64(%rbp)
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0xc84d8948 // movq %rcx, -56(%rbp)
	WORD $0x53eb // jmp .LBB45_318
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_324:
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x58850348; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %rax
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x06 // vmovaps %zmm3, (%rsi,%rax)
	QUAD $0x01064c29487cf162 // vmovaps %zmm1, 64(%rsi,%rax)
	LONG $0xc8758b48 // movq -56(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1429; BYTE $0x06 // vmovaps %zmm2, (%rsi,%rax)
	QUAD $0x01064429487cf162 // vmovaps %zmm0, 64(%rsi,%rax)
	LONG $0x02798d4c // leaq 2(%rcx), %r15
	LONG $0x80ee8349 // subq $-128, %r14
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x394d; BYTE $0xc7 // cmpq %r8, %r15
	LONG $0xf3da8f0f; WORD $0xffff // jg .LBB45_238
	// .LBB45_318:
	LONG $0xb8758b48 // movq -72(%rbp), %rsi
	LONG $0x50bd8b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rdi
	LONG $0x487df262; WORD $0x0c18; BYTE $0x3e // vbroadcastss (%rsi,%rdi), %zmm1
	WORD $0x894c; BYTE $0xf9 // movq %r15, %rcx
	QUAD $0x013e4418487df262 // vbroadcastss 4(%rsi,%rdi), %zmm0
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x797e // jle .LBB45_319
	WORD $0x894d; BYTE $0xf7 // movq %r14, %r15
	WORD $0x894d; BYTE $0xcc // movq %r9, %r12
	LONG $0x487cf162; WORD $0xd028 // vmovaps %zmm0, %zmm2
	LONG $0x487cf162; WORD $0xd928 // vmovaps %zmm1, %zmm3
	LONG $0xa86d8b4c // movq -88(%rbp), %r13
	LONG $0x88758b48 // movq -120(%rbp), %rsi
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_321:
	LONG $0x487dd262; WORD $0x6518; BYTE $0x00 // vbroadcastss (%r13), %zmm4
	LONG $0x487cb162; WORD $0x2c28; BYTE $0x3e // vmovaps (%rsi,%r15), %zmm5
	QUAD $0x013e7428487cb162 // vmovaps 64(%rsi,%r15), %zmm6
	LONG $0x485df262; WORD $0xddb8 // vfmadd231ps %zmm5, %zmm4, %zmm3
	LONG $0x484df262; WORD $0xccb8 // vfmadd231ps %zmm4, %zmm6, %zmm1
	LONG $0x487dd262; WORD $0x6518; BYTE $0x01 // vbroadcastss 4(%r13), %zmm4
	LONG $0x485df262; WORD $0xd5b8 // vfmadd231ps %zmm5, %zmm4, %zmm2
	LONG $0x485df262; WORD $0xc6b8 // vfmadd231ps %zmm6, %zmm4, %zmm0
	LONG $0x18c58349 // addq $24, %r13
	WORD $0x0149; BYTE $0xd7 // addq %rdx, %r15
	WORD $0xff49; BYTE $0xcc // decq %r12
	WORD $0xbf75 // jne .LBB45_321
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	WORD $0x1f75 // jne .LBB45_323
	LONG $0xffff25e9; BYTE $0xff // jmp .LBB45_324
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_319:
	LONG $0x487cf162; WORD $0xd028 // vmovaps %zmm0, %zmm2
	LONG $0x487cf162; WORD $0xd928 // vmovaps %zmm1, %zmm3
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0xff0b840f; WORD $0xffff // je .LBB45_324
	// .LBB45_323:
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x405e634c // movslq 64(%rsi), %r11
	LONG $0x98458b4c // movq -104(%rbp), %r8
	WORD $0x894d; BYTE $0xc4 // movq %r8, %r12
	LONG $0xe3af0f4d // imulq %r11, %r12
	WORD $0x0149; BYTE $0xdc // addq %rbx, %r12
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x447e634c // movslq 68(%rsi), %r15
	WORD $0x8949; BYTE $0xc5 // movq %rax, %r13
	LONG $0xefaf0f4d // imulq %r15, %r13
	LONG $0x2c3c8d4b // leaq (%r12,%r13), %rdi
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	WORD $0x894d; BYTE $0xca // movq %r9, %r10
	LONG $0x484e634c // movslq 72(%rsi), %r9
	LONG $0xc1af0f4d // imulq %r9, %r8
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x7046034c // addq 112(%rsi), %r8
	QUAD $0x00256428487c9162 // vmovaps (%r13,%r12), %zmm4
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x4c66634c // movslq 76(%rsi), %r12
	WORD $0x8949; BYTE $0xc5 // movq %rax, %r13
	LONG $0xecaf0f4d // imulq %r12, %r13
	QUAD $0x00055ca8485d9262 // vfmadd213ps (%r13,%r8), %zmm4, %zmm3
	WORD $0x014d; BYTE $0xe8 // addq %r13, %r8
	LONG $0x487cd162; WORD $0x2428; BYTE $0x3f // vmovaps (%r15,%rdi), %zmm4
	LONG $0x487cd162; WORD $0x2c28; BYTE $0x3b // vmovaps (%r11,%rdi), %zmm5
	WORD $0x014c; BYTE $0xdf // addq %r11, %rdi
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x485d9262; WORD $0x0ca8; BYTE $0x04 // vfmadd213ps (%r12,%r8), %zmm4, %zmm1
	LONG $0x48559262; WORD $0x14a8; BYTE $0x01 // vfmadd213ps (%r9,%r8), %zmm5, %zmm2
	LONG $0x487cd162; WORD $0x2428; BYTE $0x3f // vmovaps (%r15,%rdi), %zmm4
	LONG $0x083c8d4b // leaq (%r8,%r9), %rdi
	WORD $0x894d; BYTE $0xd1 // movq %r10, %r9
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	LONG $0x485dd262; WORD $0x04a8; BYTE $0x3c // vfmadd213ps (%r12,%rdi), %zmm4, %zmm0
	LONG $0xfffe68e9; BYTE $0xff // jmp .LBB45_324
	// .LBB45_124:
	LONG $0x30478b4c // movq 48(%rdi), %r8
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	// .LBB45_126:
	LONG $0x60578b48 // movq 96(%rdi), %rdx
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0xff488d4c // leaq -1(%rax), %r9
	QUAD $0xfffffffe450c8d48 // leaq -2(,%rax,2), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0xf0958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -272(%rbp)
	WORD $0x2948; BYTE $0xca // subq %rcx, %rdx
	LONG $0xd0958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -304(%rbp)
	LONG $0x05fa8348 // cmpq $5, %rdx
	LONG $0xc84d0f4c // cmovgeq %rax, %r9
	LONG $0xe88d894c; WORD $0xfffe; BYTE $0xff // movq %r9, -280(%rbp)
	LONG $0x58478b48 // movq 88(%rdi), %rax
	LONG $0x08858948; WORD $0xffff; BYTE $0xff // movq %rax, -248(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x0c1d8e0f; WORD $0x0000 // jle .LBB45_247
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x187a8b48 // movq 24(%rdx), %rdi
	LONG $0x20428b48 // movq 32(%rdx), %rax
	LONG $0xc0458948 // movq %rax, -64(%rbp)
	LONG $0x08428b48 // movq 8(%rdx), %rax
	LONG $0x90458948 // movq %rax, -112(%rbp)
	LONG $0x104a8b4c // movq 16(%rdx), %r9
	LONG $0xe88d8b48; WORD $0xfffe; BYTE $0xff // movq -280(%rbp), %rcx
	QUAD $0x00000000cd048d48 // leaq (,%rcx,8), %rax
	LONG $0x40148d4c // leaq (%rax,%rax,2), %r10
	LONG $0x3095894c; WORD $0xffff; BYTE $0xff // movq %r10, -208(%rbp)
	WORD $0x0148; BYTE $0xc9 // addq %rcx, %rcx
	LONG $0x49148d4c // leaq (%rcx,%rcx,2), %r10
	LONG $0xf895894c; WORD $0xfffe; BYTE $0xff // movq %r10, -264(%rbp)
	WORD $0x8949; BYTE $0xf2 // movq %rsi, %r10
	QUAD $0xfffffef095af0f4c // imulq -272(%rbp), %r10
	LONG $0x491c8d4c // leaq (%rcx,%rcx,2), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0xc09d894c; WORD $0xfffe; BYTE $0xff // movq %r11, -320(%rbp)
	LONG $0x495c8d4c; BYTE $0x02 // leaq 2(%rcx,%rcx,2), %r11
	LONG $0xa09d894c; WORD $0xfffe; BYTE $0xff // movq %r11, -352(%rbp)
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0x03c18348 // addq $3, %rcx
	LONG $0xa88d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -344(%rbp)
	LONG $0x72af0f48; BYTE $0x50 // imulq 80(%rdx), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x10b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -240(%rbp)
	LONG $0x400c8d48 // leaq (%rax,%rax,2), %rcx
	LONG $0x04c18348 // addq $4, %rcx
	LONG $0xc88d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -312(%rbp)
	LONG $0x404c8d48; BYTE $0x0c // leaq 12(%rax,%rax,2), %rcx
	LONG $0xb08d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -336(%rbp)
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x08c08348 // addq $8, %rax
	LONG $0xb8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -328(%rbp)
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0xe095894c; WORD $0xfffe; BYTE $0xff // movq %r10, -288(%rbp)
	LONG $0x807d8948 // movq %rdi, -128(%rbp)
	LONG $0x40478d48 // leaq 64(%rdi), %rax
	LONG $0x20858948; WORD $0xffff; BYTE $0xff // movq %rax, -224(%rbp)
	LONG $0x608d894c; WORD $0xffff; BYTE $0xff // movq %r9, -160(%rbp)
	LONG $0x40418d49 // leaq 64(%r9), %rax
	LONG $0xd8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -296(%rbp)
	QUAD $0x00ffffff3885c748; WORD $0x0000; BYTE $0x00 // movq $0, -200(%rbp)
	LONG $0xb045894c // movq %r8, -80(%rbp)
	WORD $0x48eb // jmp .LBB45_128
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_149:
	LONG $0x38958b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rdx
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0x10858b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rax
	LONG $0x60850148; WORD $0xffff; BYTE $0xff // addq %rax, -160(%rbp)
	LONG $0xe08d8b48; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %rcx
	LONG $0x904d0148 // addq %rcx, -112(%rbp)
	LONG $0xd8850148; WORD $0xfffe; BYTE $0xff // addq %rax, -296(%rbp)
	LONG $0x38958948; WORD $0xffff; BYTE $0xff // movq %rdx, -200(%rbp)
	LONG $0x08953b48; WORD $0xffff; BYTE $0xff // cmpq -248(%rbp), %rdx
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	LONG $0x0ae6840f; WORD $0x0000 // je .LBB45_247
	// .LBB45_128:
	QUAD $0x00fffffee8bd8348 // cmpq $0, -280(%rbp)
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x04cc8e0f; WORD $0x0000 // jle .LBB45_137
	LONG $0x38858b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rax
	QUAD $0xfffffef085af0f48 // imulq -272(%rbp), %rax
	LONG $0x68858948; WORD $0xffff; BYTE $0xff // movq %rax, -152(%rbp)
	LONG $0x000018b8; BYTE $0x00 // movl $24, %eax
	LONG $0x00858948; WORD $0xffff; BYTE $0xff // movq %rax, -256(%rbp)
	QUAD $0x00ffffff5085c748; WORD $0x0000; BYTE $0x00 // movq $0, -176(%rbp)
	WORD $0x33eb // jmp .LBB45_130
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_136:
	LONG $0x508d8b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	QUAD $0x18ffffff00858348 // addq $24, -256(%rbp)
	LONG $0x508d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -176(%rbp)
	LONG $0xe88d3b48; WORD $0xfffe; BYTE $0xff // cmpq -280(%rbp), %rcx
	LONG $0x046a840f; WORD $0x0000 // je .LBB45_137
	// .LBB45_130:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xd57e // jle .LBB45_136
	LONG $0x304b8b49 // movq 48(%r11), %rcx
	LONG $0x50438b49 // movq 80(%r11), %rax
	LONG $0x50b58b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rsi
	QUAD $0x00000000f5148d48 // leaq (,%rsi,8), %rdx
	LONG $0x52148d48 // leaq (%rdx,%rdx,2), %rdx
	LONG $0xc8558948 // movq %rdx, -56(%rbp)
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x80550348 // addq -128(%rbp), %rdx
	LONG $0xa8558948 // movq %rdx, -88(%rbp)
	LONG $0x685b8b49 // movq 104(%r11), %rbx
	WORD $0x0148; BYTE $0xf6 // addq %rsi, %rsi
	LONG $0x763c8d48 // leaq (%rsi,%rsi,2), %rdi
	QUAD $0x0000000085148d48 // leaq (,%rax,4), %rdx
	LONG $0x76048d4c // leaq (%rsi,%rsi,2), %r8
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0xc1af0f4c // imulq %rcx, %r8
	LONG $0x760c8d4c // leaq (%rsi,%rsi,2), %r9
	LONG $0x02c18349 // addq $2, %r9
	LONG $0xc9af0f4c // imulq %rcx, %r9
	LONG $0x76148d4c // leaq (%rsi,%rsi,2), %r10
	LONG $0x03c28349 // addq $3, %r10
	LONG $0xd1af0f4c // imulq %rcx, %r10
	LONG $0x76348d4c // leaq (%rsi,%rsi,2), %r14
	LONG $0x04c68349 // addq $4, %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	LONG $0x05c68348 // addq $5, %rsi
	LONG $0xf1af0f48 // imulq %rcx, %rsi
	LONG $0xcfaf0f48 // imulq %rdi, %rcx
	LONG $0x68bd0348; WORD $0xffff; BYTE $0xff // addq -152(%rbp), %rdi
	LONG $0x887d8948 // movq %rdi, -120(%rbp)
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	QUAD $0xffffff00bdaf0f48 // imulq -256(%rbp), %rdi
	LONG $0x20bd0348; WORD $0xffff; BYTE $0xff // addq -224(%rbp), %rdi
	LONG $0x28bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -216(%rbp)
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x188d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -232(%rbp)
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x5885894c; WORD $0xffff; BYTE $0xff // movq %r8, -168(%rbp)
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x708d894c; WORD $0xffff; BYTE $0xff // movq %r9, -144(%rbp)
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x7895894c; WORD $0xffff; BYTE $0xff // movq %r10, -136(%rbp)
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x40b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -192(%rbp)
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x48b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -184(%rbp)
	LONG $0x60a58b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r12
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0x985d8948 // movq %rbx, -104(%rbp)
	LONG $0x000125e9; BYTE $0x00 // jmp .LBB45_132
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_156:
	LONG $0x404b6349 // movslq 64(%r11), %rcx
	LONG $0x88558b4c // movq -120(%rbp), %r10
	WORD $0x894c; BYTE $0xd7 // movq %r10, %rdi
	LONG $0xf9af0f48 // imulq %rcx, %rdi
	WORD $0x0148; BYTE $0xdf // addq %rbx, %rdi
	LONG $0x444b634d // movslq 68(%r11), %r9
	LONG $0xa0758b4c // movq -96(%rbp), %r14
	LONG $0xceaf0f4d // imulq %r14, %r9
	LONG $0x0f348d4a // leaq (%rdi,%r9), %rsi
	LONG $0x4843634d // movslq 72(%r11), %r8
	LONG $0xd0af0f4d // imulq %r8, %r10
	LONG $0x7053034d // addq 112(%r11), %r10
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x4c5b634d // movslq 76(%r11), %r11
	LONG $0xdeaf0f4d // imulq %r14, %r11
	LONG $0x487cd162; WORD $0x3428; BYTE $0x39 // vmovaps (%r9,%rdi), %zmm6
	LONG $0x484d9262; WORD $0x24a8; BYTE $0x13 // vfmadd213ps (%r11,%r10), %zmm6, %zmm4
	LONG $0x1a3c8d4b // leaq (%r10,%r11), %rdi
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x487cf162; WORD $0x3428; BYTE $0x31 // vmovaps (%rcx,%rsi), %zmm6
	LONG $0x484dd262; WORD $0x1ca8; BYTE $0x38 // vfmadd213ps (%r8,%rdi), %zmm6, %zmm3
	LONG $0x487cf162; WORD $0x3428; BYTE $0x4e // vmovaps (%rsi,%rcx,2), %zmm6
	LONG $0x484db262; WORD $0x14a8; BYTE $0x47 // vfmadd213ps (%rdi,%r8,2), %zmm6, %zmm2
	LONG $0x490c8d4c // leaq (%rcx,%rcx,2), %r9
	LONG $0x487cb162; WORD $0x3428; BYTE $0x0e // vmovaps (%rsi,%r9), %zmm6
	LONG $0x400c8d4f // leaq (%r8,%r8,2), %r9
	LONG $0x484db262; WORD $0x0ca8; BYTE $0x0f // vfmadd213ps (%rdi,%r9), %zmm6, %zmm1
	LONG $0x487cf162; WORD $0x3428; BYTE $0x8e // vmovaps (%rsi,%rcx,4), %zmm6
	LONG $0x484db262; WORD $0x04a8; BYTE $0x87 // vfmadd213ps (%rdi,%r8,4), %zmm6, %zmm0
	LONG $0x890c8d48 // leaq (%rcx,%rcx,4), %rcx
	LONG $0x487cf162; WORD $0x3428; BYTE $0x0e // vmovaps (%rsi,%rcx), %zmm6
	LONG $0x800c8d4b // leaq (%r8,%r8,4), %rcx
	LONG $0x484df262; WORD $0x2ca8; BYTE $0x0f // vfmadd213ps (%rdi,%rcx), %zmm6, %zmm5
	LONG $0xb8658b4c // movq -72(%rbp), %r12
	// .LBB45_157:
	LONG $0x906d034c // addq -112(%rbp), %r13
	LONG $0x188d8b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rcx
	LONG $0x487cb162; WORD $0x2429; BYTE $0x29 // vmovaps %zmm4, (%rcx,%r13)
	LONG $0x588d8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rcx
	LONG $0x487cb162; WORD $0x1c29; BYTE $0x29 // vmovaps %zmm3, (%rcx,%r13)
	LONG $0x708d8b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rcx
	LONG $0x487cb162; WORD $0x1429; BYTE $0x29 // vmovaps %zmm2, (%rcx,%r13)
	LONG $0x788d8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rcx
	LONG $0x487cb162; WORD $0x0c29; BYTE $0x29 // vmovaps %zmm1, (%rcx,%r13)
	LONG $0x408d8b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rcx
	LONG $0x487cb162; WORD $0x0429; BYTE $0x29 // vmovaps %zmm0, (%rcx,%r13)
	LONG $0x488d8b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rcx
	LONG $0x487cb162; WORD $0x2c29; BYTE $0x29 // vmovaps %zmm5, (%rcx,%r13)
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0x40c48349 // addq $64, %r12
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	WORD $0x394d; BYTE $0xc6 // cmpq %r8, %r14
	LONG $0xfdba840f; WORD $0xffff // je .LBB45_136
	// .LBB45_132:
	LONG $0xa075894c // movq %r14, -96(%rbp)
	WORD $0x894d; BYTE $0xf5 // movq %r14, %r13
	LONG $0xc04d8b48 // movq -64(%rbp), %rcx
	LONG $0xc8758b48 // movq -56(%rbp), %rsi
	LONG $0x487df262; WORD $0x2418; BYTE $0x31 // vbroadcastss (%rcx,%rsi), %zmm4
	QUAD $0x01315c18487df262 // vbroadcastss 4(%rcx,%rsi), %zmm3
	QUAD $0x02315418487df262 // vbroadcastss 8(%rcx,%rsi), %zmm2
	QUAD $0x03314c18487df262 // vbroadcastss 12(%rcx,%rsi), %zmm1
	QUAD $0x04314418487df262 // vbroadcastss 16(%rcx,%rsi), %zmm0
	LONG $0x06e5c149 // shlq $6, %r13
	QUAD $0x05316c18487df262 // vbroadcastss 20(%rcx,%rsi), %zmm5
	LONG $0x04f88348 // cmpq $4, %rax
	LONG $0xb865894c // movq %r12, -72(%rbp)
	WORD $0x1e7d // jge .LBB45_150
	LONG $0x608d8b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rcx
	LONG $0x29248d4e // leaq (%rcx,%r13), %r12
	LONG $0xa8758b4c // movq -88(%rbp), %r14
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	LONG $0x00013ee9; BYTE $0x00 // jmp .LBB45_134
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_150:
	LONG $0x30438b4d // movq 48(%r11), %r8
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	LONG $0x08e6c148 // shlq $8, %rsi
	WORD $0x894c; BYTE $0xc3 // movq %r8, %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x5b148d4c // leaq (%rbx,%rbx,2), %r10
	LONG $0x07e0c149 // shlq $7, %r8
	LONG $0x288d8b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rcx
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0xa8758b4c // movq -88(%rbp), %r14
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB45_151:
	LONG $0x487cd162; WORD $0x3428; BYTE $0x24 // vmovaps (%r12), %zmm6
	LONG $0x584dd262; WORD $0x26b8 // vfmadd231ps (%r14){1to16}, %zmm6, %zmm4
	LONG $0x160c8d4d // leaq (%r14,%rdx), %r9
	LONG $0x584dd262; WORD $0x1cb8; BYTE $0x86 // vfmadd231ps (%r14,%rax,4){1to16}, %zmm6, %zmm3
	WORD $0x0149; BYTE $0xd1 // addq %rdx, %r9
	LONG $0x584dd262; WORD $0x14b8; BYTE $0xc6 // vfmadd231ps (%r14,%rax,8){1to16}, %zmm6, %zmm2
	LONG $0x113c8d4d // leaq (%r9,%rdx), %r15
	LONG $0x584dd262; WORD $0x0cb8; BYTE $0x81 // vfmadd231ps (%r9,%rax,4){1to16}, %zmm6, %zmm1
	LONG $0x584dd262; WORD $0x04b8; BYTE $0xc1 // vfmadd231ps (%r9,%rax,8){1to16}, %zmm6, %zmm0
	LONG $0x173c8d49 // leaq (%r15,%rdx), %rdi
	LONG $0x584df262; WORD $0x2cb8; BYTE $0x87 // vfmadd231ps (%rdi,%rax,4){1to16}, %zmm6, %zmm5
	LONG $0x487cd162; WORD $0x3428; BYTE $0x1c // vmovaps (%r12,%rbx), %zmm6
	LONG $0x584dd262; WORD $0x66b8; BYTE $0x01 // vfmadd231ps 4(%r14){1to16}, %zmm6, %zmm4
	QUAD $0x01865cb8584dd262 // vfmadd231ps 4(%r14,%rax,4){1to16}, %zmm6, %zmm3
	QUAD $0x01c654b8584dd262 // vfmadd231ps 4(%r14,%rax,8){1to16}, %zmm6, %zmm2
	QUAD $0x01814cb8584dd262 // vfmadd231ps 4(%r9,%rax,4){1to16}, %zmm6, %zmm1
	QUAD $0x01c144b8584dd262 // vfmadd231ps 4(%r9,%rax,8){1to16}, %zmm6, %zmm0
	QUAD $0x01c76cb8584dd262 // vfmadd231ps 4(%r15,%rax,8){1to16}, %zmm6, %zmm5
	LONG $0x487c9162; WORD $0x3428; BYTE $0x04 // vmovaps (%r12,%r8), %zmm6
	LONG $0x584dd262; WORD $0x66b8; BYTE $0x02 // vfmadd231ps 8(%r14){1to16}, %zmm6, %zmm4
	QUAD $0x02865cb8584dd262 // vfmadd231ps 8(%r14,%rax,4){1to16}, %zmm6, %zmm3
	QUAD $0x02c654b8584dd262 // vfmadd231ps 8(%r14,%rax,8){1to16}, %zmm6, %zmm2
	QUAD $0x02814cb8584dd262 // vfmadd231ps 8(%r9,%rax,4){1to16}, %zmm6, %zmm1
	QUAD $0x02c144b8584dd262 // vfmadd231ps 8(%r9,%rax,8){1to16}, %zmm6, %zmm0
	LONG $0xc049180f // prefetcht0 -64(%rcx)
	QUAD $0x02c76cb8584dd262 // vfmadd231ps 8(%r15,%rax,8){1to16}, %zmm6, %zmm5
	LONG $0x487c9162; WORD $0x3428; BYTE $0x14 // vmovaps (%r12,%r10), %zmm6
	LONG $0x584dd262; WORD $0x66b8; BYTE $0x03 // vfmadd231ps 12(%r14){1to16}, %zmm6, %zmm4
	QUAD $0x03865cb8584dd262 // vfmadd231ps 12(%r14,%rax,4){1to16}, %zmm6, %zmm3
	QUAD $0x03c654b8584dd262 // vfmadd231ps 12(%r14,%rax,8){1to16}, %zmm6, %zmm2
	QUAD $0x03814cb8584dd262 // vfmadd231ps 12(%r9,%rax,4){1to16}, %zmm6, %zmm1
	QUAD $0x03c144b8584dd262 // vfmadd231ps 12(%r9,%rax,8){1to16}, %zmm6, %zmm0
	QUAD $0x03c76cb8584dd262 // vfmadd231ps 12(%r15,%rax,8){1to16}, %zmm6, %zmm5
	WORD $0x180f; BYTE $0x09 // prefetcht0 (%rcx)
	LONG $0x10c68349 // addq $16, %r14
	LONG $0x044b8d4d // leaq 4(%r11), %r9
	LONG $0x08c38349 // addq $8, %r11
	LONG $0x60c18348 // addq $96, %rcx
	WORD $0x0149; BYTE $0xf4 // addq %rsi, %r12
	WORD $0x3949; BYTE $0xc3 // cmpq %rax, %r11
	WORD $0x894d; BYTE $0xcb // movq %r9, %r11
	LONG $0xfef98e0f; WORD $0xffff // jle .LBB45_151
	// .LBB45_134:
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	WORD $0x294c; BYTE $0xc9 // subq %r9, %rcx
	LONG $0x985d8b48 // movq -104(%rbp), %rbx
	WORD $0x7d7e // jle .LBB45_135
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x30738b49 // movq 48(%r11), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_153:
	LONG $0x863c8d4b // leaq (%r14,%r8,4), %rdi
	LONG $0x487cd162; WORD $0x3428; BYTE $0x24 // vmovaps (%r12), %zmm6
	LONG $0x584d9262; WORD $0x24b8; BYTE $0x86 // vfmadd231ps (%r14,%r8,4){1to16}, %zmm6, %zmm4
	LONG $0x584df262; WORD $0x1cb8; BYTE $0x3a // vfmadd231ps (%rdx,%rdi){1to16}, %zmm6, %zmm3
	WORD $0x0148; BYTE $0xd7 // addq %rdx, %rdi
	LONG $0x584df262; WORD $0x14b8; BYTE $0x3a // vfmadd231ps (%rdx,%rdi){1to16}, %zmm6, %zmm2
	WORD $0x0148; BYTE $0xd7 // addq %rdx, %rdi
	LONG $0x584df262; WORD $0x0cb8; BYTE $0x3a // vfmadd231ps (%rdx,%rdi){1to16}, %zmm6, %zmm1
	WORD $0x0148; BYTE $0xd7 // addq %rdx, %rdi
	LONG $0x584df262; WORD $0x04b8; BYTE $0x3a // vfmadd231ps (%rdx,%rdi){1to16}, %zmm6, %zmm0
	WORD $0x0148; BYTE $0xd7 // addq %rdx, %rdi
	LONG $0x584df262; WORD $0x2cb8; BYTE $0x3a // vfmadd231ps (%rdx,%rdi){1to16}, %zmm6, %zmm5
	WORD $0xff49; BYTE $0xc0 // incq %r8
	WORD $0x0149; BYTE $0xf4 // addq %rsi, %r12
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	WORD $0xb475 // jne .LBB45_153
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0xfccb850f; WORD $0xffff // jne .LBB45_156
	WORD $0x16eb // jmp .LBB45_155
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_135:
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0xfcb3850f; WORD $0xffff // jne .LBB45_156
	// .LBB45_155:
	LONG $0xb8658b4c // movq -72(%rbp), %r12
	LONG $0xa0758b4c // movq -96(%rbp), %r14
	LONG $0xfffd50e9; BYTE $0xff // jmp .LBB45_157
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_137:
	QUAD $0x04fffffed0bd8348 // cmpq $4, -304(%rbp)
	LONG $0xfad28f0f; WORD $0xffff // jg .LBB45_149
	QUAD $0x02fffffed0bd8348 // cmpq $2, -304(%rbp)
	LONG $0x02548e0f; WORD $0x0000 // jle .LBB45_139
	LONG $0xb07d8348; BYTE $0x00 // cmpq $0, -80(%rbp)
	LONG $0xfab98e0f; WORD $0xffff // jle .LBB45_149
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x30468b48 // movq 48(%rsi), %rax
	LONG $0x504e8b48 // movq 80(%rsi), %rcx
	LONG $0x30958b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x807d8b48 // movq -128(%rbp), %rdi
	WORD $0x0148; BYTE $0xfa // addq %rdi, %rdx
	LONG $0x685e8b48 // movq 104(%rsi), %rbx
	LONG $0x38858b4c; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %r8
	QUAD $0xfffffef085af0f4c // imulq -272(%rbp), %r8
	LONG $0xf8b58b48; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %rsi
	WORD $0x0149; BYTE $0xf0 // addq %rsi, %r8
	LONG $0x4085894c; WORD $0xffff; BYTE $0xff // movq %r8, -192(%rbp)
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	LONG $0xc6af0f4c // imulq %rsi, %r8
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	QUAD $0xfffffec0b5af0f48 // imulq -320(%rbp), %rsi
	WORD $0x8949; BYTE $0xc1 // movq %rax, %r9
	QUAD $0xfffffea08daf0f4c // imulq -352(%rbp), %r9
	WORD $0x8949; BYTE $0xc3 // movq %rax, %r11
	QUAD $0xfffffea89daf0f4c // imulq -344(%rbp), %r11
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xb0b58b4c; WORD $0xfffe; BYTE $0xff // movq -336(%rbp), %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	WORD $0x0149; BYTE $0xfe // addq %rdi, %r14
	LONG $0xb8bd8b4c; WORD $0xfffe; BYTE $0xff // movq -328(%rbp), %r15
	LONG $0xf9af0f4c // imulq %rcx, %r15
	WORD $0x0149; BYTE $0xff // addq %rdi, %r15
	LONG $0xc8a58b4c; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %r12
	LONG $0xe1af0f4c // imulq %rcx, %r12
	WORD $0x0149; BYTE $0xfc // addq %rdi, %r12
	LONG $0x0001ba41; WORD $0x0000 // movl $1, %r10d
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0xa845894c // movq %r8, -88(%rbp)
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x98758948 // movq %rsi, -104(%rbp)
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x588d894c; WORD $0xffff; BYTE $0xff // movq %r9, -168(%rbp)
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x709d894c; WORD $0xffff; BYTE $0xff // movq %r11, -144(%rbp)
	LONG $0x608d8b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r9
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0x789d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -136(%rbp)
	WORD $0x51eb // jmp .LBB45_160
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB45_165:
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x9045034c // addq -112(%rbp), %r8
	LONG $0xa8758b48 // movq -88(%rbp), %rsi
	LONG $0x487cb162; WORD $0x1429; BYTE $0x06 // vmovaps %zmm2, (%rsi,%r8)
	LONG $0x98758b48 // movq -104(%rbp), %rsi
	LONG $0x487cb162; WORD $0x0c29; BYTE $0x06 // vmovaps %zmm1, (%rsi,%r8)
	LONG $0x58b58b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rsi
	LONG $0x487cb162; WORD $0x0429; BYTE $0x06 // vmovaps %zmm0, (%rsi,%r8)
	LONG $0x70b58b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rsi
	LONG $0x487cb162; WORD $0x1c29; BYTE $0x06 // vmovaps %zmm3, (%rsi,%r8)
	LONG $0x01558d4d // leaq 1(%r13), %r10
	LONG $0x40c18349 // addq $64, %r9
	WORD $0x894d; BYTE $0xe8 // movq %r13, %r8
	LONG $0xb06d3b4c // cmpq -80(%rbp), %r13
	LONG $0xf991840f; WORD $0xffff // je .LBB45_149
	// .LBB45_160:
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0x30bd8b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rdi
	LONG $0x487df262; WORD $0x1418; BYTE $0x3e // vbroadcastss (%rsi,%rdi), %zmm2
	QUAD $0x013e4c18487df262 // vbroadcastss 4(%rsi,%rdi), %zmm1
	QUAD $0x023e4418487df262 // vbroadcastss 8(%rsi,%rdi), %zmm0
	WORD $0x894d; BYTE $0xd5 // movq %r10, %r13
	QUAD $0x033e5c18487df262 // vbroadcastss 12(%rsi,%rdi), %zmm3
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0x3c7e // jle .LBB45_163
	WORD $0x894d; BYTE $0xcb // movq %r9, %r11
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_162:
	LONG $0x487cd162; WORD $0x2328 // vmovaps (%r11), %zmm4
	LONG $0x585db262; WORD $0x14b8; BYTE $0x92 // vfmadd231ps (%rdx,%r10,4){1to16}, %zmm4, %zmm2
	LONG $0x585d9262; WORD $0x0cb8; BYTE $0x94 // vfmadd231ps (%r12,%r10,4){1to16}, %zmm4, %zmm1
	LONG $0x585d9262; WORD $0x04b8; BYTE $0x97 // vfmadd231ps (%r15,%r10,4){1to16}, %zmm4, %zmm0
	LONG $0x585d9262; WORD $0x1cb8; BYTE $0x96 // vfmadd231ps (%r14,%r10,4){1to16}, %zmm4, %zmm3
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0x0149; BYTE $0xc3 // addq %rax, %r11
	WORD $0x394c; BYTE $0xd1 // cmpq %r10, %rcx
	WORD $0xd375 // jne .LBB45_162
	// .LBB45_163:
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0xff3a840f; WORD $0xffff // je .LBB45_165
	LONG $0xa06d894c // movq %r13, -96(%rbp)
	LONG $0xd06d8b4c // movq -48(%rbp), %r13
	LONG $0x4055634d // movslq 64(%r13), %r10
	LONG $0xb84d894c // movq %r9, -72(%rbp)
	LONG $0x408d8b4c; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %r9
	WORD $0x894d; BYTE $0xcb // movq %r9, %r11
	LONG $0xdaaf0f4d // imulq %r10, %r11
	WORD $0x0149; BYTE $0xdb // addq %rbx, %r11
	LONG $0x445d6349 // movslq 68(%r13), %rbx
	LONG $0xd8af0f49 // imulq %r8, %rbx
	LONG $0x1b348d49 // leaq (%r11,%rbx), %rsi
	LONG $0xc8758948 // movq %rsi, -56(%rbp)
	LONG $0x48756349 // movslq 72(%r13), %rsi
	LONG $0xceaf0f4c // imulq %rsi, %r9
	LONG $0x704d034d // addq 112(%r13), %r9
	LONG $0x4c6d634d // movslq 76(%r13), %r13
	LONG $0xe8af0f4d // imulq %r8, %r13
	LONG $0x487cb162; WORD $0x2428; BYTE $0x1b // vmovaps (%rbx,%r11), %zmm4
	QUAD $0x000d54a8485d9262 // vfmadd213ps (%r13,%r9), %zmm4, %zmm2
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	LONG $0xa06d8b4c // movq -96(%rbp), %r13
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0x487cd162; WORD $0x2428; BYTE $0x3a // vmovaps (%r10,%rdi), %zmm4
	LONG $0x485db262; WORD $0x0ca8; BYTE $0x0e // vfmadd213ps (%rsi,%r9), %zmm4, %zmm1
	LONG $0x487cb162; WORD $0x2428; BYTE $0x57 // vmovaps (%rdi,%r10,2), %zmm4
	LONG $0x485dd262; WORD $0x04a8; BYTE $0x71 // vfmadd213ps (%r9,%rsi,2), %zmm4, %zmm0
	LONG $0x52148d4f // leaq (%r10,%r10,2), %r10
	LONG $0x487cb162; WORD $0x2428; BYTE $0x17 // vmovaps (%rdi,%r10), %zmm4
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	LONG $0x485dd262; WORD $0x1ca8; BYTE $0x31 // vfmadd213ps (%r9,%rsi), %zmm4, %zmm3
	LONG $0xb84d8b4c // movq -72(%rbp), %r9
	LONG $0x789d8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rbx
	LONG $0xfffe99e9; BYTE $0xff // jmp .LBB45_165
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_139:
	LONG $0xb07d8b48 // movq -80(%rbp), %rdi
	LONG $0x02ff8348 // cmpq $2, %rdi
	LONG $0x01898d0f; WORD $0x0000 // jge .LBB45_166
	WORD $0xc031 // xorl %eax, %eax
	// .LBB45_141:
	WORD $0x3948; BYTE $0xf8 // cmpq %rdi, %rax
	LONG $0xf8578d0f; WORD $0xffff // jge .LBB45_149
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	LONG $0x01cf8349 // orq $1, %r15
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x304f8b48 // movq 48(%rdi), %rcx
	LONG $0x50578b48 // movq 80(%rdi), %rdx
	LONG $0x30b58b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x80458b4c // movq -128(%rbp), %r8
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	LONG $0x684f8b4c // movq 104(%rdi), %r9
	LONG $0x38958b4c; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %r10
	QUAD $0xfffffef095af0f4c // imulq -272(%rbp), %r10
	LONG $0xf8bd8b48; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %rdi
	WORD $0x0149; BYTE $0xfa // addq %rdi, %r10
	LONG $0xa855894c // movq %r10, -88(%rbp)
	WORD $0x8949; BYTE $0xca // movq %rcx, %r10
	LONG $0xd7af0f4c // imulq %rdi, %r10
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	QUAD $0xfffffec0bdaf0f48 // imulq -320(%rbp), %rdi
	WORD $0x8948; BYTE $0xc3 // movq %rax, %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x609d0348; WORD $0xffff; BYTE $0xff // addq -160(%rbp), %rbx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0xc8b58b4c; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %r14
	LONG $0xf2af0f4c // imulq %rdx, %r14
	WORD $0x014d; BYTE $0xc6 // addq %r8, %r14
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0xb855894c // movq %r10, -72(%rbp)
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0xa07d8948 // movq %rdi, -96(%rbp)
	LONG $0xc84d894c // movq %r9, -56(%rbp)
	WORD $0x3ceb // jmp .LBB45_143
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_148:
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x90450348 // addq -112(%rbp), %rax
	LONG $0xb87d8b48 // movq -72(%rbp), %rdi
	LONG $0x487cf162; WORD $0x0429; BYTE $0x07 // vmovaps %zmm0, (%rdi,%rax)
	LONG $0xa07d8b48 // movq -96(%rbp), %rdi
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x07 // vmovaps %zmm1, (%rdi,%rax)
	LONG $0x017b8d4d // leaq 1(%r11), %r15
	LONG $0x40c38348 // addq $64, %rbx
	WORD $0x894c; BYTE $0xd8 // movq %r11, %rax
	LONG $0xb05d3b4c // cmpq -80(%rbp), %r11
	LONG $0xf78d840f; WORD $0xffff // je .LBB45_149
	// .LBB45_143:
	LONG $0xc07d8b48 // movq -64(%rbp), %rdi
	LONG $0x30858b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r8
	LONG $0x487db262; WORD $0x0418; BYTE $0x07 // vbroadcastss (%rdi,%r8), %zmm0
	WORD $0x894d; BYTE $0xfb // movq %r15, %r11
	QUAD $0x01074c18487db262 // vbroadcastss 4(%rdi,%r8), %zmm1
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0x2a7e // jle .LBB45_146
	WORD $0x8949; BYTE $0xdf // movq %rbx, %r15
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_145:
	LONG $0x487cd162; WORD $0x1728 // vmovaps (%r15), %zmm2
	LONG $0x586db262; WORD $0x04b8; BYTE $0xa6 // vfmadd231ps (%rsi,%r12,4){1to16}, %zmm2, %zmm0
	LONG $0x586d9262; WORD $0x0cb8; BYTE $0xa6 // vfmadd231ps (%r14,%r12,4){1to16}, %zmm2, %zmm1
	WORD $0xff49; BYTE $0xc4 // incq %r12
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	WORD $0x394c; BYTE $0xe2 // cmpq %r12, %rdx
	WORD $0xe175 // jne .LBB45_145
	// .LBB45_146:
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xff78840f; WORD $0xffff // je .LBB45_148
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x407f634c // movslq 64(%rdi), %r15
	LONG $0xa8458b4c // movq -88(%rbp), %r8
	WORD $0x894d; BYTE $0xc4 // movq %r8, %r12
	LONG $0xe7af0f4d // imulq %r15, %r12
	WORD $0x014d; BYTE $0xcc // addq %r9, %r12
	LONG $0x446f634c // movslq 68(%rdi), %r13
	LONG $0xe8af0f4c // imulq %rax, %r13
	LONG $0x2c0c8d4f // leaq (%r12,%r13), %r9
	LONG $0x4857634c // movslq 72(%rdi), %r10
	LONG $0xc2af0f4d // imulq %r10, %r8
	LONG $0x7047034c // addq 112(%rdi), %r8
	LONG $0x4c7f6348 // movslq 76(%rdi), %rdi
	LONG $0xf8af0f48 // imulq %rax, %rdi
	QUAD $0x00255428487c9162 // vmovaps (%r13,%r12), %zmm2
	LONG $0x486db262; WORD $0x04a8; BYTE $0x07 // vfmadd213ps (%rdi,%r8), %zmm2, %zmm0
	WORD $0x014c; BYTE $0xc7 // addq %r8, %rdi
	LONG $0x487c9162; WORD $0x1428; BYTE $0x0f // vmovaps (%r15,%r9), %zmm2
	LONG $0xc84d8b4c // movq -56(%rbp), %r9
	LONG $0x486dd262; WORD $0x0ca8; BYTE $0x3a // vfmadd213ps (%r10,%rdi), %zmm2, %zmm1
	LONG $0xffff19e9; BYTE $0xff // jmp .LBB45_148
	// .LBB45_166:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x30488b48 // movq 48(%rax), %rcx
	LONG $0x50508b48 // movq 80(%rax), %rdx
	LONG $0x30b58b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x80458b4c // movq -128(%rbp), %r8
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	LONG $0x68408b48 // movq 104(%rax), %rax
	LONG $0xb8458948 // movq %rax, -72(%rbp)
	LONG $0x388d8b4c; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %r9
	QUAD $0xfffffef08daf0f4c // imulq -272(%rbp), %r9
	LONG $0xf8858b48; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %rax
	WORD $0x0149; BYTE $0xc1 // addq %rax, %r9
	LONG $0x984d894c // movq %r9, -104(%rbp)
	WORD $0x8949; BYTE $0xc9 // movq %rcx, %r9
	LONG $0xc8af0f4c // imulq %rax, %r9
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	QUAD $0xfffffec085af0f48 // imulq -320(%rbp), %rax
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0xc89d8b48; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %rbx
	LONG $0xdaaf0f48 // imulq %rdx, %rbx
	WORD $0x014c; BYTE $0xc3 // addq %r8, %rbx
	LONG $0x0002bb41; WORD $0x0000 // movl $2, %r11d
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0xc84d894c // movq %r9, -56(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa8458948 // movq %rax, -88(%rbp)
	LONG $0xd8958b4c; WORD $0xfffe; BYTE $0xff // movq -296(%rbp), %r10
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x42eb // jmp .LBB45_167
	// .LBB45_173:
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x907d034c // addq -112(%rbp), %r15
	LONG $0xc8458b4c // movq -56(%rbp), %r8
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x38 // vmovaps %zmm3, (%r8,%r15)
	QUAD $0x01384c29487c9162 // vmovaps %zmm1, 64(%r8,%r15)
	LONG $0xa8458b4c // movq -88(%rbp), %r8
	LONG $0x487c9162; WORD $0x1429; BYTE $0x38 // vmovaps %zmm2, (%r8,%r15)
	QUAD $0x01384429487c9162 // vmovaps %zmm0, 64(%r8,%r15)
	LONG $0x02588d4c // leaq 2(%rax), %r11
	LONG $0x80ea8349 // subq $-128, %r10
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x3949; BYTE $0xfb // cmpq %rdi, %r11
	LONG $0xfdae8f0f; WORD $0xffff // jg .LBB45_141
	// .LBB45_167:
	LONG $0xc0458b4c // movq -64(%rbp), %r8
	LONG $0x308d8b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r9
	LONG $0x487d9262; WORD $0x0c18; BYTE $0x08 // vbroadcastss (%r8,%r9), %zmm1
	WORD $0x894c; BYTE $0xd8 // movq %r11, %rax
	QUAD $0x01084418487d9262 // vbroadcastss 4(%r8,%r9), %zmm0
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0x6c7e // jle .LBB45_168
	WORD $0x894d; BYTE $0xd3 // movq %r10, %r11
	LONG $0x487cf162; WORD $0xd028 // vmovaps %zmm0, %zmm2
	LONG $0x487cf162; WORD $0xd928 // vmovaps %zmm1, %zmm3
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_170:
	LONG $0x487db262; WORD $0x2418; BYTE $0xa6 // vbroadcastss (%rsi,%r12,4), %zmm4
	LONG $0x487cd162; WORD $0x6b28; BYTE $0xff // vmovaps -64(%r11), %zmm5
	LONG $0x487cd162; WORD $0x3328 // vmovaps (%r11), %zmm6
	LONG $0x485df262; WORD $0xddb8 // vfmadd231ps %zmm5, %zmm4, %zmm3
	LONG $0x484df262; WORD $0xccb8 // vfmadd231ps %zmm4, %zmm6, %zmm1
	LONG $0x487db262; WORD $0x2418; BYTE $0xa3 // vbroadcastss (%rbx,%r12,4), %zmm4
	LONG $0x485df262; WORD $0xd5b8 // vfmadd231ps %zmm5, %zmm4, %zmm2
	LONG $0x485df262; WORD $0xc6b8 // vfmadd231ps %zmm6, %zmm4, %zmm0
	WORD $0xff49; BYTE $0xc4 // incq %r12
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	WORD $0x394c; BYTE $0xe2 // cmpq %r12, %rdx
	WORD $0xc275 // jne .LBB45_170
	LONG $0xb87d8348; BYTE $0x00 // cmpq $0, -72(%rbp)
	WORD $0x2275 // jne .LBB45_172
	LONG $0xffff36e9; BYTE $0xff // jmp .LBB45_173
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_168:
	LONG $0x487cf162; WORD $0xd028 // vmovaps %zmm0, %zmm2
	LONG $0x487cf162; WORD $0xd928 // vmovaps %zmm1, %zmm3
	LONG $0xb87d8348; BYTE $0x00 // cmpq $0, -72(%rbp)
	LONG $0xff19840f; WORD $0xffff // je .LBB45_173
	// .LBB45_172:
	LONG $0xd0758b4c // movq -48(%rbp), %r14
	LONG $0x405e634d // movslq 64(%r14), %r11
	LONG $0xa055894c // movq %r10, -96(%rbp)
	LONG $0x98558b4c // movq -104(%rbp), %r10
	WORD $0x894d; BYTE $0xd5 // movq %r10, %r13
	LONG $0xebaf0f4d // imulq %r11, %r13
	LONG $0xb86d034c // addq -72(%rbp), %r13
	LONG $0x4466634d // movslq 68(%r14), %r12
	WORD $0x894d; BYTE $0xf8 // movq %r15, %r8
	LONG $0xc4af0f4d // imulq %r12, %r8
	LONG $0x283c8d4b // leaq (%r8,%r13), %rdi
	LONG $0x484e634d // movslq 72(%r14), %r9
	LONG $0xd1af0f4d // imulq %r9, %r10
	LONG $0x7056034d // addq 112(%r14), %r10
	LONG $0x487c9162; WORD $0x2428; BYTE $0x28 // vmovaps (%r8,%r13), %zmm4
	LONG $0x4c46634d // movslq 76(%r14), %r8
	WORD $0x894d; BYTE $0xfd // movq %r15, %r13
	LONG $0xe8af0f4d // imulq %r8, %r13
	QUAD $0x00155ca8485d9262 // vfmadd213ps (%r13,%r10), %zmm4, %zmm3
	WORD $0x014d; BYTE $0xea // addq %r13, %r10
	LONG $0x487cd162; WORD $0x2428; BYTE $0x3c // vmovaps (%r12,%rdi), %zmm4
	LONG $0x487cd162; WORD $0x2c28; BYTE $0x3b // vmovaps (%r11,%rdi), %zmm5
	WORD $0x014c; BYTE $0xdf // addq %r11, %rdi
	LONG $0x485d9262; WORD $0x0ca8; BYTE $0x10 // vfmadd213ps (%r8,%r10), %zmm4, %zmm1
	LONG $0x48559262; WORD $0x14a8; BYTE $0x11 // vfmadd213ps (%r9,%r10), %zmm5, %zmm2
	LONG $0x487cd162; WORD $0x2428; BYTE $0x3c // vmovaps (%r12,%rdi), %zmm4
	LONG $0x0a3c8d4b // leaq (%r10,%r9), %rdi
	LONG $0xa0558b4c // movq -96(%rbp), %r10
	LONG $0x485dd262; WORD $0x04a8; BYTE $0x38 // vfmadd213ps (%r8,%rdi), %zmm4, %zmm0
	LONG $0xb07d8b48 // movq -80(%rbp), %rdi
	LONG $0xfffe88e9; BYTE $0xff // jmp .LBB45_173
	// .LBB45_247:
	LONG $0x38c48148; WORD $0x0001; BYTE $0x00 // addq $312, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// pack:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0xb8ec8148; WORD $0x0000; BYTE $0x00 // subq $184, %rsp
	LONG $0x08578b48 // movq 8(%rdi), %rdx
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0xd0458948 // movq %rax, -48(%rbp)
	LONG $0x60478b48 // movq 96(%rdi), %rax
	LONG $0x01f88348 // cmpq $1, %rax
	LONG $0xa07d8948 // movq %rdi, -96(%rbp)
	LONG $0x98558948 // movq %rdx, -104(%rbp)
	LONG $0xb8458948 // movq %rax, -72(%rbp)
	WORD $0x1c75 // jne .LBB46_4
	LONG $0x504f8b48 // movq 80(%rdi), %rcx
	LONG $0x08f98348 // cmpq $8, %rcx
	WORD $0x127c // jl .LBB46_4
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0xa8458948 // movq %rax, -88(%rbp)
	LONG $0x08f88348 // cmpq $8, %rax
	LONG $0x04178d0f; WORD $0x0000 // jge .LBB46_6
	// .LBB46_4:
	WORD $0xc031 // xorl %eax, %eax
	// .LBB46_10:
	LONG $0xa0758b48 // movq -96(%rbp), %rsi
	LONG $0x284e8b48 // movq 40(%rsi), %rcx
	LONG $0x58568b4c // movq 88(%rsi), %r10
	LONG $0x01fa8349 // cmpq $1, %r10
	LONG $0x0347850f; WORD $0x0000 // jne .LBB46_23
	QUAD $0xaaaaaaaaaaabba48; WORD $0x2aaa // movabsq $3074457345618258603, %rdx
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0xf748; BYTE $0xea // imulq %rdx
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0x3fe8c148 // shrq $63, %rax
	WORD $0x0148; BYTE $0xd0 // addq %rdx, %rax
	WORD $0x0148; BYTE $0xc0 // addq %rax, %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x50568b48 // movq 80(%rsi), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x987d8b4c // movq -104(%rbp), %r15
	LONG $0x03098e0f; WORD $0x0000 // jle .LBB46_22
	LONG $0xb8758b48 // movq -72(%rbp), %rsi
	QUAD $0x00000000b51c8d48 // leaq (,%rsi,4), %rbx
	QUAD $0x00000000d5348d48 // leaq (,%rdx,8), %rsi
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	LONG $0xa8758948 // movq %rsi, -88(%rbp)
	LONG $0x000008be; BYTE $0x00 // movl $8, %esi
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	WORD $0x26eb // jmp .LBB46_14
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB46_13:
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	LONG $0x08c68348 // addq $8, %rsi
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	WORD $0x8949; BYTE $0xc4 // movq %rax, %r12
	WORD $0x3948; BYTE $0xd0 // cmpq %rdx, %rax
	LONG $0xc8458b48 // movq -56(%rbp), %rax
	LONG $0x02b98d0f; WORD $0x0000 // jge .LBB46_22
	// .LBB46_14:
	WORD $0x3948; BYTE $0xf2 // cmpq %rsi, %rdx
	LONG $0x90758948 // movq %rsi, -112(%rbp)
	LONG $0xf24c0f48 // cmovlq %rdx, %rsi
	LONG $0xb0758948 // movq %rsi, -80(%rbp)
	LONG $0x24748d49; BYTE $0x08 // leaq 8(%r12), %rsi
	LONG $0xc0758948 // movq %rsi, -64(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0xc77e // jle .LBB46_13
	LONG $0x24748d49; BYTE $0x08 // leaq 8(%r12), %rsi
	LONG $0xb84d8b4c // movq -72(%rbp), %r9
	LONG $0xf1af0f49 // imulq %r9, %rsi
	LONG $0xd06d8b4c // movq -48(%rbp), %r13
	QUAD $0x00000000b5048d4c // leaq (,%rsi,4), %r8
	WORD $0x014d; BYTE $0xe8 // addq %r13, %r8
	QUAD $0x00000000e5348d4a // leaq (,%r12,8), %rsi
	LONG $0x763c8d48 // leaq (%rsi,%rsi,2), %rdi
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x20858948; WORD $0xffff; BYTE $0xff // movq %rax, -224(%rbp)
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0x01c88348 // orq $1, %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x28858948; WORD $0xffff; BYTE $0xff // movq %rax, -216(%rbp)
	QUAD $0x00000008e5348d4a // leaq 8(,%r12,8), %rsi
	LONG $0x76048d48 // leaq (%rsi,%rsi,2), %rax
	LONG $0x30858948; WORD $0xffff; BYTE $0xff // movq %rax, -208(%rbp)
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0x02c88348 // orq $2, %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x38858948; WORD $0xffff; BYTE $0xff // movq %rax, -200(%rbp)
	QUAD $0x00000010e5348d4a // leaq 16(,%r12,8), %rsi
	LONG $0x76048d48 // leaq (%rsi,%rsi,2), %rax
	LONG $0x40858948; WORD $0xffff; BYTE $0xff // movq %rax, -192(%rbp)
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0x03c88348 // orq $3, %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x48858948; WORD $0xffff; BYTE $0xff // movq %rax, -184(%rbp)
	QUAD $0x00000018e5348d4a // leaq 24(,%r12,8), %rsi
	LONG $0x76048d48 // leaq (%rsi,%rsi,2), %rax
	LONG $0x50858948; WORD $0xffff; BYTE $0xff // movq %rax, -176(%rbp)
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0x04c88348 // orq $4, %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x58858948; WORD $0xffff; BYTE $0xff // movq %rax, -168(%rbp)
	QUAD $0x00000020e5348d4a // leaq 32(,%r12,8), %rsi
	LONG $0x76048d48 // leaq (%rsi,%rsi,2), %rax
	LONG $0x60858948; WORD $0xffff; BYTE $0xff // movq %rax, -160(%rbp)
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0x05c88348 // orq $5, %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x68858948; WORD $0xffff; BYTE $0xff // movq %rax, -152(%rbp)
	QUAD $0x00000028e5348d4a // leaq 40(,%r12,8), %rsi
	LONG $0x76048d48 // leaq (%rsi,%rsi,2), %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0x06c88348 // orq $6, %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x78858948; WORD $0xffff; BYTE $0xff // movq %rax, -136(%rbp)
	QUAD $0x00000030e5348d4a // leaq 48(,%r12,8), %rsi
	LONG $0x76048d48 // leaq (%rsi,%rsi,2), %rax
	LONG $0x80458948 // movq %rax, -128(%rbp)
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0x07c88348 // orq $7, %rax
	LONG $0x88458948 // movq %rax, -120(%rbp)
	WORD $0x894c; BYTE $0xfe // movq %r15, %rsi
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0x20eb // jmp .LBB46_17
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_16:
	LONG $0x06c18349 // addq $6, %r9
	LONG $0x18c58349 // addq $24, %r13
	LONG $0xa8750348 // addq -88(%rbp), %rsi
	LONG $0xc84d3b4c // cmpq -56(%rbp), %r9
	LONG $0x987d8b4c // movq -104(%rbp), %r15
	WORD $0x8949; BYTE $0xc4 // movq %rax, %r12
	LONG $0xfe838d0f; WORD $0xffff // jge .LBB46_13
	// .LBB46_17:
	WORD $0x894d; BYTE $0xcb // movq %r9, %r11
	LONG $0x05e3c149 // shlq $5, %r11
	WORD $0x894d; BYTE $0xce // movq %r9, %r14
	LONG $0xf2af0f4c // imulq %rdx, %r14
	LONG $0xb7348d4f // leaq (%r15,%r14,4), %r14
	LONG $0x0c180f43; BYTE $0x18 // prefetcht0 (%r8,%r11)
	LONG $0x4c180f43; WORD $0x4018 // prefetcht0 64(%r8,%r11)
	QUAD $0x000080188c180f43; BYTE $0x00 // prefetcht0 128(%r8,%r11)
	QUAD $0x0000c0378c0d0f42; BYTE $0x00 // prefetchw 192(%rdi,%r14)
	QUAD $0x000100378c0d0f42; BYTE $0x00 // prefetchw 256(%rdi,%r14)
	QUAD $0x000140378c0d0f42; BYTE $0x00 // prefetchw 320(%rdi,%r14)
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0xc0553948 // cmpq %rdx, -64(%rbp)
	LONG $0x00bb8f0f; WORD $0x0000 // jg .LBB46_19
	LONG $0x3e1c8d4d // leaq (%r14,%rdi), %r11
	LONG $0xd07d8b4c // movq -48(%rbp), %r15
	LONG $0x8f248d4f // leaq (%r15,%r9,4), %r12
	LONG $0x20bd8b4c; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %r15
	LONG $0x107c81c4; WORD $0xbc04 // vmovups (%r12,%r15,4), %ymm0
	LONG $0x117cc1c4; BYTE $0x03 // vmovups %ymm0, (%r11)
	LONG $0x289d8b4c; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %r11
	LONG $0x107c81c4; WORD $0x9c04 // vmovups (%r12,%r11,4), %ymm0
	LONG $0x309d8b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r11
	LONG $0x117c81c4; WORD $0x1e04 // vmovups %ymm0, (%r14,%r11)
	LONG $0x389d8b4c; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %r11
	LONG $0x107c81c4; WORD $0x9c04 // vmovups (%r12,%r11,4), %ymm0
	LONG $0x409d8b4c; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %r11
	LONG $0x117c81c4; WORD $0x1e04 // vmovups %ymm0, (%r14,%r11)
	LONG $0x489d8b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r11
	LONG $0x107c81c4; WORD $0x9c04 // vmovups (%r12,%r11,4), %ymm0
	LONG $0x509d8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r11
	LONG $0x117c81c4; WORD $0x1e04 // vmovups %ymm0, (%r14,%r11)
	LONG $0x589d8b4c; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %r11
	LONG $0x107c81c4; WORD $0x9c04 // vmovups (%r12,%r11,4), %ymm0
	LONG $0x609d8b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r11
	LONG $0x117c81c4; WORD $0x1e04 // vmovups %ymm0, (%r14,%r11)
	LONG $0x689d8b4c; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %r11
	LONG $0x107c81c4; WORD $0x9c04 // vmovups (%r12,%r11,4), %ymm0
	LONG $0x709d8b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r11
	LONG $0x117c81c4; WORD $0x1e04 // vmovups %ymm0, (%r14,%r11)
	LONG $0x789d8b4c; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %r11
	LONG $0x107d81c4; WORD $0x9c04 // vmovupd (%r12,%r11,4), %ymm0
	LONG $0x805d8b4c // movq -128(%rbp), %r11
	LONG $0x117d81c4; WORD $0x1e04 // vmovupd %ymm0, (%r14,%r11)
	LONG $0x88658b4c // movq -120(%rbp), %r12
	// .LBB46_19:
	WORD $0x394c; BYTE $0xe2 // cmpq %r12, %rdx
	LONG $0xfed18e0f; WORD $0xffff // jle .LBB46_16
	LONG $0xb0758b4c // movq -80(%rbp), %r14
	WORD $0x294d; BYTE $0xe6 // subq %r12, %r14
	WORD $0x8949; BYTE $0xdb // movq %rbx, %r11
	LONG $0xdcaf0f4d // imulq %r12, %r11
	WORD $0x014d; BYTE $0xeb // addq %r13, %r11
	LONG $0x64248d4f // leaq (%r12,%r12,2), %r12
	LONG $0xe6248d4e // leaq (%rsi,%r12,8), %r12
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB46_21:
	LONG $0x107b8b4d // movq 16(%r11), %r15
	LONG $0x247c894d; BYTE $0x10 // movq %r15, 16(%r12)
	LONG $0x1079c1c4; BYTE $0x03 // vmovupd (%r11), %xmm0
	LONG $0x1179c1c4; WORD $0x2404 // vmovupd %xmm0, (%r12)
	WORD $0x0149; BYTE $0xdb // addq %rbx, %r11
	LONG $0x18c48349 // addq $24, %r12
	WORD $0xff49; BYTE $0xce // decq %r14
	WORD $0xe075 // jne .LBB46_21
	LONG $0xfffe8be9; BYTE $0xff // jmp .LBB46_16
	// .LBB46_22:
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x97148d49 // leaq (%r15,%rdx,4), %rdx
	LONG $0xa0758b48 // movq -96(%rbp), %rsi
	// .LBB46_23:
	WORD $0x3948; BYTE $0xc8 // cmpq %rcx, %rax
	LONG $0xb8658b4c // movq -72(%rbp), %r12
	LONG $0x00968d0f; WORD $0x0000 // jge .LBB46_33
	LONG $0x50768b48 // movq 80(%rsi), %rsi
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	LONG $0xfaaf0f49 // imulq %r10, %rdi
	LONG $0xd0458b4c // movq -48(%rbp), %r8
	LONG $0xb83c8d49 // leaq (%r8,%rdi,4), %rdi
	QUAD $0x00000000d5048d4e // leaq (,%r10,8), %r8
	LONG $0x40048d4f // leaq (%r8,%r8,2), %r8
	LONG $0x02e4c149 // shlq $2, %r12
	LONG $0x02e2c149 // shlq $2, %r10
	WORD $0x15eb // jmp .LBB46_26
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_25:
	LONG $0x06c08348 // addq $6, %rax
	WORD $0x014c; BYTE $0xc7 // addq %r8, %rdi
	WORD $0x3948; BYTE $0xc8 // cmpq %rcx, %rax
	WORD $0x587d // jge .LBB46_33
	// .LBB46_26:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0xef7e // jle .LBB46_25
	LONG $0x05488d4c // leaq 5(%rax), %r9
	WORD $0x8949; BYTE $0xfb // movq %rdi, %r11
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x0feb // jmp .LBB46_29
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB46_28:
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0x014d; BYTE $0xe3 // addq %r12, %r11
	WORD $0x3948; BYTE $0xf3 // cmpq %rsi, %rbx
	WORD $0xd574 // je .LBB46_25
	// .LBB46_29:
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x21eb // jmp .LBB46_31
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB46_30:
	LONG $0x0211fac5 // vmovss %xmm0, (%rdx)
	LONG $0x04c28348 // addq $4, %rdx
	WORD $0x014d; BYTE $0xd6 // addq %r10, %r14
	WORD $0x394d; BYTE $0xcf // cmpq %r9, %r15
	LONG $0x017f8d4d // leaq 1(%r15), %r15
	WORD $0xcc7d // jge .LBB46_28
	// .LBB46_31:
	LONG $0xc057f9c5 // vxorpd %xmm0, %xmm0, %xmm0
	WORD $0x3949; BYTE $0xcf // cmpq %rcx, %r15
	WORD $0xe37d // jge .LBB46_30
	LONG $0x107ac1c4; BYTE $0x06 // vmovss (%r14), %xmm0
	WORD $0xdceb // jmp .LBB46_30
	// .LBB46_33:
	LONG $0xb8c48148; WORD $0x0000; BYTE $0x00 // addq $184, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	// .LBB46_6:
	LONG $0xf8418d4c // leaq -8(%rcx), %r8
	QUAD $0x00000000cd048d48 // leaq (,%rcx,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0xb0458948 // movq %rax, -80(%rbp)
	LONG $0x584f8b4c // movq 88(%rdi), %r9
	QUAD $0x000000008d048d4a // leaq (,%r9,4), %rax
	LONG $0x40148d4c // leaq (%rax,%rax,2), %r10
	WORD $0x894d; BYTE $0xcb // movq %r9, %r11
	LONG $0x04e3c149 // shlq $4, %r11
	LONG $0x801c8d48 // leaq (%rax,%rax,4), %rbx
	QUAD $0x00000000cd048d4a // leaq (,%r9,8), %rax
	LONG $0x40348d4c // leaq (%rax,%rax,2), %r14
	LONG $0xc9048d4b // leaq (%r9,%r9,8), %rax
	LONG $0x403c8d4c // leaq (%rax,%rax,2), %r15
	WORD $0x014d; BYTE $0xcf // addq %r9, %r15
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB46_7:
	LONG $0x24448d49; BYTE $0x08 // leaq 8(%r12), %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x87048d48 // leaq (%rdi,%rax,4), %rax
	WORD $0x894c; BYTE $0xce // movq %r9, %rsi
	LONG $0xc865894c // movq %r12, -56(%rbp)
	LONG $0xf4af0f49 // imulq %r12, %rsi
	LONG $0xb7348d48 // leaq (%rdi,%rsi,4), %rsi
	LONG $0xc0758948 // movq %rsi, -64(%rbp)
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB46_8:
	LONG $0x08668d4c // leaq 8(%rsi), %r12
	WORD $0x3949; BYTE $0xcc // cmpq %rcx, %r12
	LONG $0xf04f0f49 // cmovgq %r8, %rsi
	QUAD $0x00000000f53c8d48 // leaq (,%rsi,8), %rdi
	WORD $0x894d; BYTE $0xcd // movq %r9, %r13
	WORD $0x894d; BYTE $0xf9 // movq %r15, %r9
	WORD $0x894d; BYTE $0xf7 // movq %r14, %r15
	WORD $0x8949; BYTE $0xde // movq %rbx, %r14
	WORD $0x894c; BYTE $0xdb // movq %r11, %rbx
	WORD $0x894d; BYTE $0xd3 // movq %r10, %r11
	WORD $0x894d; BYTE $0xc2 // movq %r8, %r10
	LONG $0x0e048d4c // leaq (%rsi,%rcx), %r8
	LONG $0x7f3c8d48 // leaq (%rdi,%rdi,2), %rdi
	LONG $0x380c180f // prefetcht0 (%rax,%rdi)
	LONG $0x384c180f; BYTE $0x40 // prefetcht0 64(%rax,%rdi)
	QUAD $0x00000080388c180f // prefetcht0 128(%rax,%rdi)
	LONG $0x40048d4f // leaq (%r8,%r8,2), %r8
	LONG $0x0c0d0f42; BYTE $0xc2 // prefetchw (%rdx,%r8,8)
	LONG $0x4c0d0f42; WORD $0x40c2 // prefetchw 64(%rdx,%r8,8)
	QUAD $0x000080c28c0d0f42; BYTE $0x00 // prefetchw 128(%rdx,%r8,8)
	WORD $0x894d; BYTE $0xd0 // movq %r10, %r8
	WORD $0x894d; BYTE $0xda // movq %r11, %r10
	WORD $0x8949; BYTE $0xdb // movq %rbx, %r11
	WORD $0x894c; BYTE $0xf3 // movq %r14, %rbx
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	WORD $0x894d; BYTE $0xcf // movq %r9, %r15
	WORD $0x894d; BYTE $0xe9 // movq %r13, %r9
	LONG $0xc06d8b4c // movq -64(%rbp), %r13
	LONG $0x107dc1c4; WORD $0xb544; BYTE $0x00 // vmovupd (%r13,%rsi,4), %ymm0
	LONG $0xb5748d49; BYTE $0x00 // leaq (%r13,%rsi,4), %rsi
	LONG $0x107da1c4; WORD $0x8e0c // vmovupd (%rsi,%r9,4), %ymm1
	LONG $0x107da1c4; WORD $0xce14 // vmovupd (%rsi,%r9,8), %ymm2
	LONG $0x107dc1c4; WORD $0x321c // vmovupd (%r10,%rsi), %ymm3
	LONG $0x107dc1c4; WORD $0x3324 // vmovupd (%r11,%rsi), %ymm4
	LONG $0x2c10fdc5; BYTE $0x33 // vmovupd (%rbx,%rsi), %ymm5
	LONG $0x107dc1c4; WORD $0x3634 // vmovupd (%r14,%rsi), %ymm6
	LONG $0x107dc1c4; WORD $0x373c // vmovupd (%r15,%rsi), %ymm7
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
	LONG $0x3411fdc5; BYTE $0x3a // vmovupd %ymm6, (%rdx,%rdi)
	LONG $0x7c11fdc5; WORD $0x183a // vmovupd %ymm7, 24(%rdx,%rdi)
	LONG $0x5c11fdc5; WORD $0x303a // vmovupd %ymm3, 48(%rdx,%rdi)
	LONG $0x44117dc5; WORD $0x483a // vmovupd %ymm8, 72(%rdx,%rdi)
	LONG $0x5411fdc5; WORD $0x603a // vmovupd %ymm2, 96(%rdx,%rdi)
	LONG $0x4c11fdc5; WORD $0x783a // vmovupd %ymm1, 120(%rdx,%rdi)
	QUAD $0x0000903aac11fdc5; BYTE $0x00 // vmovupd %ymm5, 144(%rdx,%rdi)
	QUAD $0x0000a83a8411fdc5; BYTE $0x00 // vmovupd %ymm0, 168(%rdx,%rdi)
	WORD $0x894c; BYTE $0xe6 // movq %r12, %rsi
	WORD $0x3949; BYTE $0xcc // cmpq %rcx, %r12
	LONG $0xfea88c0f; WORD $0xffff // jl .LBB46_8
	LONG $0xc8758b48 // movq -56(%rbp), %rsi
	LONG $0x06468d48 // leaq 6(%rsi), %rax
	LONG $0xb0550348 // addq -80(%rbp), %rdx
	LONG $0x0ec68348 // addq $14, %rsi
	LONG $0xa8753b48 // cmpq -88(%rbp), %rsi
	WORD $0x8949; BYTE $0xc4 // movq %rax, %r12
	LONG $0xfe5b8e0f; WORD $0xffff // jle .LBB46_7
	LONG $0xfff9eae9; BYTE $0xff // jmp .LBB46_10
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16

	// turn:
	LONG $0x285f8b4c // movq 40(%rdi), %r11
	WORD $0x854d; BYTE $0xdb // testq %r11, %r11
	LONG $0x05508e0f; WORD $0x0000 // jle .LBB47_31
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0xe0ec8148; WORD $0x0000; BYTE $0x00 // subq $224, %rsp
	LONG $0x307f8b4c // movq 48(%rdi), %r15
	WORD $0x894c; BYTE $0xfa // movq %r15, %rdx
	LONG $0x04e2c148 // shlq $4, %rdx
	LONG $0x084f8b4c // movq 8(%rdi), %r9
	LONG $0x904d894c // movq %r9, -112(%rbp)
	LONG $0x10578b4c // movq 16(%rdi), %r10
	LONG $0x587f8b48 // movq 88(%rdi), %rdi
	LONG $0x02fa8348 // cmpq $2, %rdx
	LONG $0x0001bc41; WORD $0x0000 // movl $1, %r12d
	LONG $0xe24d0f4c // cmovgeq %rdx, %r12
	WORD $0x8948; BYTE $0xf9 // movq %rdi, %rcx
	LONG $0x04e1c148 // shlq $4, %rcx
	LONG $0xff048d48 // leaq (%rdi,%rdi,8), %rax
	LONG $0x40048d4c // leaq (%rax,%rax,2), %r8
	WORD $0x894c; BYTE $0xfb // movq %r15, %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x04fa8348 // cmpq $4, %rdx
	WORD $0x9d0f; BYTE $0xc0 // setge %al
	LONG $0x01ff8348 // cmpq $1, %rdi
	LONG $0xc6940f40 // sete %sil
	WORD $0x2040; BYTE $0xc6 // andb %al, %sil
	QUAD $0xfffffffffff0b848; WORD $0x7fff // movabsq $9223372036854775792, %rax
	WORD $0x214c; BYTE $0xe0 // andq %r12, %rax
	LONG $0x98458948 // movq %rax, -104(%rbp)
	WORD $0x014d; BYTE $0xc8 // addq %r9, %r8
	WORD $0x0149; BYTE $0xf8 // addq %rdi, %r8
	LONG $0x2085894c; WORD $0xffff; BYTE $0xff // movq %r8, -224(%rbp)
	WORD $0x894c; BYTE $0xf8 // movq %r15, %rax
	LONG $0xc7af0f48 // imulq %rdi, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x50858948; WORD $0xffff; BYTE $0xff // movq %rax, -176(%rbp)
	WORD $0x8949; BYTE $0xfd // movq %rdi, %r13
	LONG $0x05e5c149 // shlq $5, %r13
	LONG $0x7f048d48 // leaq (%rdi,%rdi,2), %rax
	LONG $0x81048d4d // leaq (%r9,%rax,4), %r8
	LONG $0xc1348d4d // leaq (%r9,%rax,8), %r14
	LONG $0xbf048d48 // leaq (%rdi,%rdi,4), %rax
	LONG $0x81048d49 // leaq (%r9,%rax,4), %rax
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	LONG $0x708d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -144(%rbp)
	LONG $0xb87d894c // movq %r15, -72(%rbp)
	LONG $0xc065894c // movq %r12, -64(%rbp)
	LONG $0x09e7c149 // shlq $9, %r15
	LONG $0x18bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -232(%rbp)
	WORD $0xf640; BYTE $0xd6 // notb %sil
	LONG $0xd7758840 // movb %sil, -41(%rbp)
	LONG $0xa1348d4b // leaq (%r9,%r12,4), %rsi
	LONG $0xfcc68348 // addq $-4, %rsi
	LONG $0x60b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -160(%rbp)
	LONG $0xa2348d4b // leaq (%r10,%r12,4), %rsi
	LONG $0x68b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -152(%rbp)
	LONG $0xf9348d49 // leaq (%r9,%rdi,8), %rsi
	LONG $0xf8b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -264(%rbp)
	QUAD $0x00000000bd348d48 // leaq (,%rdi,4), %rsi
	LONG $0xc8758948 // movq %rsi, -56(%rbp)
	LONG $0xb9348d49 // leaq (%r9,%rdi,4), %rsi
	LONG $0x00b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -256(%rbp)
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x5895894c; WORD $0xffff; BYTE $0xff // movq %r10, -168(%rbp)
	QUAD $0x00000000b045c748 // movq $0, -80(%rbp)
	WORD $0x894d; BYTE $0xdf // movq %r11, %r15
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	LONG $0x409d894c; WORD $0xffff; BYTE $0xff // movq %r11, -192(%rbp)
	LONG $0x48bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -184(%rbp)
	WORD $0x5aeb // jmp .LBB47_2
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB47_29:
	LONG $0x48bd8b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rdi
	LONG $0x38a58b4c; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %r12
	WORD $0x0149; BYTE $0xfc // addq %rdi, %r12
	LONG $0x30bd8b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r15
	WORD $0x2949; BYTE $0xff // subq %rdi, %r15
	LONG $0xb045ff48 // incq -80(%rbp)
	LONG $0x508d8b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rcx
	LONG $0x28b58b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0xa8558b4c // movq -88(%rbp), %r10
	WORD $0x0149; BYTE $0xca // addq %rcx, %r10
	LONG $0xa04d8b4c // movq -96(%rbp), %r9
	WORD $0x0149; BYTE $0xc9 // addq %rcx, %r9
	LONG $0x409d8b4c; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %r11
	WORD $0x394d; BYTE $0xdc // cmpq %r11, %r12
	LONG $0x03ae8d0f; WORD $0x0000 // jge .LBB47_30
	// .LBB47_2:
	WORD $0x394c; BYTE $0xff // cmpq %r15, %rdi
	WORD $0x894c; BYTE $0xf9 // movq %r15, %rcx
	LONG $0xcf4c0f48 // cmovlq %rdi, %rcx
	LONG $0x884d8948 // movq %rcx, -120(%rbp)
	WORD $0x894c; BYTE $0xd9 // movq %r11, %rcx
	WORD $0x294c; BYTE $0xe1 // subq %r12, %rcx
	WORD $0x3948; BYTE $0xf9 // cmpq %rdi, %rcx
	LONG $0xcf4d0f48 // cmovgeq %rdi, %rcx
	LONG $0x804d8948 // movq %rcx, -128(%rbp)
	LONG $0x08f98348 // cmpq $8, %rcx
	LONG $0x28b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -216(%rbp)
	LONG $0xa04d894c // movq %r9, -96(%rbp)
	LONG $0xa855894c // movq %r10, -88(%rbp)
	LONG $0x30bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -208(%rbp)
	LONG $0x38a5894c; WORD $0xffff; BYTE $0xff // movq %r12, -200(%rbp)
	LONG $0x015c8d0f; WORD $0x0000 // jge .LBB47_10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	// .LBB47_5:
	LONG $0x805d3b4c // cmpq -128(%rbp), %r11
	LONG $0xff5f8d0f; WORD $0xffff // jge .LBB47_29
	WORD $0x8948; BYTE $0xd9 // movq %rbx, %rcx
	LONG $0x4daf0f48; BYTE $0xb0 // imulq -80(%rbp), %rcx
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x60bd8b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rdi
	WORD $0x0148; BYTE $0xcf // addq %rcx, %rdi
	LONG $0x588d8b4c; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %r9
	WORD $0x0149; BYTE $0xc9 // addq %rcx, %r9
	LONG $0x688d0348; WORD $0xffff; BYTE $0xff // addq -152(%rbp), %rcx
	LONG $0x88558b4c // movq -120(%rbp), %r10
	WORD $0x894d; BYTE $0xd7 // movq %r10, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0xc0c78349 // addq $-64, %r15
	LONG $0x7daf0f4c; BYTE $0xb8 // imulq -72(%rbp), %r15
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0xc4980f41 // sets %r12b
	LONG $0x9e348d4a // leaq (%rsi,%r11,4), %rsi
	WORD $0x8948; BYTE $0xd9 // movq %rbx, %rcx
	LONG $0xcbaf0f49 // imulq %r11, %rcx
	WORD $0x0149; BYTE $0xc9 // addq %rcx, %r9
	WORD $0x394c; BYTE $0xfe // cmpq %r15, %rsi
	LONG $0x97348d4a // leaq (%rdi,%r10,4), %rsi
	LONG $0xc7920f41 // setb %r15b
	WORD $0x3949; BYTE $0xf1 // cmpq %rsi, %r9
	WORD $0x894d; BYTE $0xda // movq %r11, %r10
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0xc3920f41 // setb %r11b
	WORD $0x2045; BYTE $0xfb // andb %r15b, %r11b
	WORD $0x0845; BYTE $0xe3 // orb %r12b, %r11b
	LONG $0xd75d0a44 // orb -41(%rbp), %r11b
	LONG $0xa07d8b48 // movq -96(%rbp), %rdi
	LONG $0x973c8d4e // leaq (%rdi,%r10,4), %r15
	LONG $0xa84d0348 // addq -88(%rbp), %rcx
	WORD $0x1ceb // jmp .LBB47_7
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB47_28:
	WORD $0xff49; BYTE $0xc2 // incq %r10
	LONG $0x04c78349 // addq $4, %r15
	WORD $0x0148; BYTE $0xd9 // addq %rbx, %rcx
	LONG $0x88553b4c // cmpq -120(%rbp), %r10
	LONG $0xfebc840f; WORD $0xffff // je .LBB47_29
	// .LBB47_7:
	LONG $0xb87d8348; BYTE $0x00 // cmpq $0, -72(%rbp)
	WORD $0xe57e // jle .LBB47_28
	LONG $0x01c3f641 // testb $1, %r11b
	WORD $0x0f74 // je .LBB47_20
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	WORD $0x61eb // jmp .LBB47_26
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB47_20:
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x10fa8348 // cmpq $16, %rdx
	WORD $0x1e7d // jge .LBB47_21
	LONG $0x98658b4c // movq -104(%rbp), %r12
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB47_24:
	LONG $0x0410f9c5; BYTE $0xb1 // vmovupd (%rcx,%rsi,4), %xmm0
	LONG $0x1179c1c4; WORD $0xb704 // vmovupd %xmm0, (%r15,%rsi,4)
	LONG $0x04c68348 // addq $4, %rsi
	WORD $0x3949; BYTE $0xf4 // cmpq %rsi, %r12
	WORD $0xec75 // jne .LBB47_24
	WORD $0x21eb // jmp .LBB47_25
	// .LBB47_21:
	LONG $0x98658b4c // movq -104(%rbp), %r12
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB47_22:
	LONG $0x48fdf162; WORD $0x0410; BYTE $0xb1 // vmovupd (%rcx,%rsi,4), %zmm0
	LONG $0x48fdd162; WORD $0x0411; BYTE $0xb7 // vmovupd %zmm0, (%r15,%rsi,4)
	LONG $0x10c68348 // addq $16, %rsi
	WORD $0x3949; BYTE $0xf4 // cmpq %rsi, %r12
	WORD $0xe975 // jne .LBB47_22
	// .LBB47_25:
	WORD $0x894d; BYTE $0xe1 // movq %r12, %r9
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	WORD $0x394c; BYTE $0xe6 // cmpq %r12, %rsi
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0xff75840f; WORD $0xffff // je .LBB47_28
	// .LBB47_26:
	WORD $0x8949; BYTE $0xfc // movq %rdi, %r12
	LONG $0xe1af0f4d // imulq %r9, %r12
	WORD $0x014d; BYTE $0xfc // addq %r15, %r12
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB47_27:
	LONG $0x107aa1c4; WORD $0x8904 // vmovss (%rcx,%r9,4), %xmm0
	LONG $0x117ac1c4; WORD $0x2404 // vmovss %xmm0, (%r12)
	WORD $0xff49; BYTE $0xc1 // incq %r9
	WORD $0x0149; BYTE $0xfc // addq %rdi, %r12
	WORD $0x394c; BYTE $0xce // cmpq %r9, %rsi
	WORD $0xe975 // jne .LBB47_27
	LONG $0xffff44e9; BYTE $0xff // jmp .LBB47_28
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB47_10:
	LONG $0x000008bf; BYTE $0x00 // movl $8, %edi
	LONG $0x788d894c; WORD $0xffff; BYTE $0xff // movq %r9, -136(%rbp)
	WORD $0x894c; BYTE $0xd1 // movq %r10, %rcx
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	LONG $0x70958b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r10
	WORD $0x34eb // jmp .LBB47_11
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB47_4:
	LONG $0x089d8b4c; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %r11
	LONG $0x087b8d49 // leaq 8(%r11), %rdi
	LONG $0x10bd8b4c; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %r15
	LONG $0x20c78349 // addq $32, %r15
	LONG $0x188d0348; WORD $0xffff; BYTE $0xff // addq -232(%rbp), %rcx
	QUAD $0x20ffffff78858348 // addq $32, -136(%rbp)
	LONG $0x807d3b48 // cmpq -128(%rbp), %rdi
	LONG $0xfe588f0f; WORD $0xffff // jg .LBB47_5
	// .LBB47_11:
	LONG $0x209d8b4c; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %r11
	LONG $0x08bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -248(%rbp)
	LONG $0xb87d8348; BYTE $0x00 // cmpq $0, -72(%rbp)
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	LONG $0x10bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -240(%rbp)
	LONG $0x013d8e0f; WORD $0x0000 // jle .LBB47_12
	LONG $0x184b8d4c // leaq 24(%rbx), %r9
	WORD $0xff31 // xorl %edi, %edi
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB47_19:
	WORD $0x8949; BYTE $0xf4 // movq %rsi, %r12
	LONG $0xb9348d48 // leaq (%rcx,%rdi,4), %rsi
	LONG $0x0410fdc5; BYTE $0x33 // vmovupd (%rbx,%rsi), %ymm0
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0x0c10fdc5; BYTE $0x33 // vmovupd (%rbx,%rsi), %ymm1
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0x1410fdc5; BYTE $0x33 // vmovupd (%rbx,%rsi), %ymm2
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0x1c10fdc5; BYTE $0x33 // vmovupd (%rbx,%rsi), %ymm3
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0x2410fdc5; BYTE $0x33 // vmovupd (%rbx,%rsi), %ymm4
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0x2c10fdc5; BYTE $0x33 // vmovupd (%rbx,%rsi), %ymm5
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0x3410fdc5; BYTE $0x33 // vmovupd (%rbx,%rsi), %ymm6
	WORD $0x894c; BYTE $0xe6 // movq %r12, %rsi
	QUAD $0xffff40c98c180f42; BYTE $0xff // prefetcht0 -192(%rcx,%r9,8)
	LONG $0x4c180f42; WORD $0x80c9 // prefetcht0 -128(%rcx,%r9,8)
	LONG $0x4c180f42; WORD $0xc0c9 // prefetcht0 -64(%rcx,%r9,8)
	LONG $0x0c180f42; BYTE $0xc9 // prefetcht0 (%rcx,%r9,8)
	LONG $0x3c10fdc5; BYTE $0xb9 // vmovupd (%rcx,%rdi,4), %ymm7
	LONG $0xc01444c5 // vunpcklps %ymm0, %ymm7, %ymm8
	LONG $0xc015c4c5 // vunpckhps %ymm0, %ymm7, %ymm0
	LONG $0xfa14f4c5 // vunpcklps %ymm2, %ymm1, %ymm7
	LONG $0xca15f4c5 // vunpckhps %ymm2, %ymm1, %ymm1
	LONG $0xd414e4c5 // vunpcklps %ymm4, %ymm3, %ymm2
	LONG $0xdc15e4c5 // vunpckhps %ymm4, %ymm3, %ymm3
	LONG $0xe614d4c5 // vunpcklps %ymm6, %ymm5, %ymm4
	LONG $0xee15d4c5 // vunpckhps %ymm6, %ymm5, %ymm5
	LONG $0xf714bdc5 // vunpcklpd %ymm7, %ymm8, %ymm6
	LONG $0xff15bdc5 // vunpckhpd %ymm7, %ymm8, %ymm7
	LONG $0xc1147dc5 // vunpcklpd %ymm1, %ymm0, %ymm8
	LONG $0xc115fdc5 // vunpckhpd %ymm1, %ymm0, %ymm0
	LONG $0xcc14edc5 // vunpcklpd %ymm4, %ymm2, %ymm1
	LONG $0xd415edc5 // vunpckhpd %ymm4, %ymm2, %ymm2
	LONG $0xe514e5c5 // vunpcklpd %ymm5, %ymm3, %ymm4
	LONG $0xdd15e5c5 // vunpckhpd %ymm5, %ymm3, %ymm3
	LONG $0x184de3c4; WORD $0x01e9 // vinsertf128 $1, %xmm1, %ymm6, %ymm5
	LONG $0x117d81c4; WORD $0x3c2c // vmovupd %ymm5, (%r12,%r15)
	LONG $0x064de3c4; WORD $0x31c9 // vperm2f128 $49, %ymm1, %ymm6, %ymm1
	LONG $0x117d81c4; WORD $0x3a0c // vmovupd %ymm1, (%r10,%r15)
	LONG $0x1845e3c4; WORD $0x01ca // vinsertf128 $1, %xmm2, %ymm7, %ymm1
	LONG $0x00a58b4c; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %r12
	LONG $0x117d81c4; WORD $0x3c0c // vmovupd %ymm1, (%r12,%r15)
	LONG $0x0645e3c4; WORD $0x31ca // vperm2f128 $49, %ymm2, %ymm7, %ymm1
	LONG $0x117da1c4; WORD $0x380c // vmovupd %ymm1, (%rax,%r15)
	LONG $0x183de3c4; WORD $0x01cc // vinsertf128 $1, %xmm4, %ymm8, %ymm1
	LONG $0xf8a58b4c; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %r12
	LONG $0x117d81c4; WORD $0x3c0c // vmovupd %ymm1, (%r12,%r15)
	LONG $0x063de3c4; WORD $0x31cc // vperm2f128 $49, %ymm4, %ymm8, %ymm1
	LONG $0x117d81c4; WORD $0x3e0c // vmovupd %ymm1, (%r14,%r15)
	LONG $0x187de3c4; WORD $0x01cb // vinsertf128 $1, %xmm3, %ymm0, %ymm1
	LONG $0x117d81c4; WORD $0x380c // vmovupd %ymm1, (%r8,%r15)
	LONG $0x067de3c4; WORD $0x31c3 // vperm2f128 $49, %ymm3, %ymm0, %ymm0
	LONG $0x117d81c4; WORD $0x3b04 // vmovupd %ymm0, (%r11,%r15)
	LONG $0x08c78348 // addq $8, %rdi
	WORD $0x014d; BYTE $0xef // addq %r13, %r15
	LONG $0x20c18349 // addq $32, %r9
	WORD $0x3948; BYTE $0xd7 // cmpq %rdx, %rdi
	LONG $0xfee08c0f; WORD $0xffff // jl .LBB47_19
	WORD $0x3948; BYTE $0xd7 // cmpq %rdx, %rdi
	LONG $0xfe778d0f; WORD $0xffff // jge .LBB47_4
	WORD $0x10eb // jmp .LBB47_14
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB47_12:
	WORD $0xff31 // xorl %edi, %edi
	WORD $0x3948; BYTE $0xd7 // cmpq %rdx, %rdi
	LONG $0xfe658d0f; WORD $0xffff // jge .LBB47_4
	// .LBB47_14:
	LONG $0xb9348d48 // leaq (%rcx,%rdi,4), %rsi
	LONG $0xc87d8b4c // movq -56(%rbp), %r15
	LONG $0xffaf0f4c // imulq %rdi, %r15
	LONG $0x78bd034c; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %r15
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB47_15:
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	WORD $0x8949; BYTE $0xf1 // movq %rsi, %r9
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB47_16:
	LONG $0x107ac1c4; BYTE $0x01 // vmovss (%r9), %xmm0
	LONG $0x117a81c4; WORD $0xa704 // vmovss %xmm0, (%r15,%r12,4)
	WORD $0x0149; BYTE $0xd9 // addq %rbx, %r9
	WORD $0xff49; BYTE $0xc4 // incq %r12
	LONG $0x08fc8349 // cmpq $8, %r12
	WORD $0xe975 // jne .LBB47_16
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	LONG $0x04c68348 // addq $4, %rsi
	LONG $0xc87d034c // addq -56(%rbp), %r15
	WORD $0x3948; BYTE $0xd7 // cmpq %rdx, %rdi
	WORD $0xc975 // jne .LBB47_15
	LONG $0xfffe14e9; BYTE $0xff // jmp .LBB47_4
	// .LBB47_30:
	LONG $0xe0c48148; WORD $0x0000; BYTE $0x00 // addq $224, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB47_31:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// load:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x80ec8148; WORD $0x0001; BYTE $0x00 // subq $384, %rsp
	LONG $0x304f8b4c // movq 48(%rdi), %r9
	LONG $0x50478b48 // movq 80(%rdi), %rax
	WORD $0x894d; BYTE $0xc8 // movq %r9, %r8
	LONG $0x04e0c149 // shlq $4, %r8
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	LONG $0xceaf0f48 // imulq %rsi, %rcx
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	WORD $0x2948; BYTE $0xc8 // subq %rcx, %rax
	WORD $0x394c; BYTE $0xc0 // cmpq %r8, %rax
	WORD $0x894d; BYTE $0xc4 // movq %r8, %r12
	LONG $0xe04c0f4c // cmovlq %rax, %r12
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0xb08d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -336(%rbp)
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x0a408e0f; WORD $0x0000 // jle .LBB48_71
	WORD $0x394c; BYTE $0xc0 // cmpq %r8, %rax
	WORD $0x9d0f; BYTE $0xc0 // setge %al
	LONG $0x08578b4c // movq 8(%rdi), %r10
	LONG $0x1895894c; WORD $0xffff; BYTE $0xff // movq %r10, -232(%rbp)
	LONG $0x10778b4c // movq 16(%rdi), %r14
	LONG $0x287f8b48 // movq 40(%rdi), %rdi
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	WORD $0x9e0f; BYTE $0xc1 // setle %cl
	LONG $0x9845894c // movq %r8, -104(%rbp)
	WORD $0x894d; BYTE $0xc8 // movq %r9, %r8
	LONG $0x08e0c149 // shlq $8, %r8
	LONG $0x2085894c; WORD $0xffff; BYTE $0xff // movq %r8, -224(%rbp)
	LONG $0x89048d4f // leaq (%r9,%r9,4), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x3085894c; WORD $0xffff; BYTE $0xff // movq %r8, -208(%rbp)
	WORD $0x894d; BYTE $0xc8 // movq %r9, %r8
	LONG $0x07e0c149 // shlq $7, %r8
	LONG $0x3885894c; WORD $0xffff; BYTE $0xff // movq %r8, -200(%rbp)
	LONG $0x491c8d4f // leaq (%r9,%r9,2), %r11
	WORD $0x894d; BYTE $0xd8 // movq %r11, %r8
	LONG $0x07e0c149 // shlq $7, %r8
	LONG $0x4885894c; WORD $0xffff; BYTE $0xff // movq %r8, -184(%rbp)
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x409d894c; WORD $0xffff; BYTE $0xff // movq %r11, -192(%rbp)
	WORD $0xc108 // orb %al, %cl
	WORD $0x4d88; BYTE $0xd7 // movb %cl, -41(%rbp)
	WORD $0x894c; BYTE $0xc9 // movq %r9, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	QUAD $0x0000000095048d48 // leaq (,%rdx,4), %rax
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	WORD $0x2949; BYTE $0xc0 // subq %rax, %r8
	LONG $0x985d8b48 // movq -104(%rbp), %rbx
	WORD $0x294c; BYTE $0xe3 // subq %r12, %rbx
	LONG $0xb89d8948; WORD $0xfffe; BYTE $0xff // movq %rbx, -328(%rbp)
	WORD $0x894c; BYTE $0xc8 // movq %r9, %rax
	LONG $0xc7af0f48 // imulq %rdi, %rax
	WORD $0x8949; BYTE $0xc3 // movq %rax, %r11
	LONG $0xdeaf0f4c // imulq %rsi, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	WORD $0x014d; BYTE $0xf3 // addq %r14, %r11
	WORD $0x894d; BYTE $0xd7 // movq %r10, %r15
	WORD $0x294d; BYTE $0xdf // subq %r11, %r15
	LONG $0x00bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -256(%rbp)
	LONG $0xc7af0f4c // imulq %rdi, %r8
	LONG $0xf885894c; WORD $0xfffe; BYTE $0xff // movq %r8, -264(%rbp)
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	WORD $0xf749; BYTE $0xd8 // negq %r8
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x68858948; WORD $0xffff; BYTE $0xff // movq %rax, -152(%rbp)
	LONG $0xd7af0f48 // imulq %rdi, %rdx
	LONG $0x02e2c148 // shlq $2, %rdx
	LONG $0x58958948; WORD $0xffff; BYTE $0xff // movq %rdx, -168(%rbp)
	WORD $0x894d; BYTE $0xcf // movq %r9, %r15
	LONG $0xfeaf0f4c // imulq %rsi, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0xa7148d4b // leaq (%r15,%r12,4), %rdx
	LONG $0xd7af0f48 // imulq %rdi, %rdx
	LONG $0xff6f8d4c // leaq -1(%rdi), %r13
	WORD $0x894c; BYTE $0xc8 // movq %r9, %rax
	LONG $0xc5af0f49 // imulq %r13, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	WORD $0x014c; BYTE $0xf2 // addq %r14, %rdx
	LONG $0xe8958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -280(%rbp)
	WORD $0x014c; BYTE $0xd0 // addq %r10, %rax
	LONG $0xf0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -272(%rbp)
	LONG $0xc0c16949; WORD $0x0001; BYTE $0x00 // imulq $448, %r9, %rax
	LONG $0x28858948; WORD $0xffff; BYTE $0xff // movq %rax, -216(%rbp)
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xc1490f4c // cmovnsq %rcx, %r8
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	WORD $0xf749; BYTE $0xe5 // mulq %r13
	LONG $0xd645900f // seto -42(%rbp)
	LONG $0x80858948; WORD $0xfffe; BYTE $0xff // movq %rax, -384(%rbp)
	WORD $0xf748; BYTE $0xd8 // negq %rax
	LONG $0x88858948; WORD $0xfffe; BYTE $0xff // movq %rax, -376(%rbp)
	QUAD $0xfffffffffff0ba48; WORD $0x7fff // movabsq $9223372036854775792, %rdx
	WORD $0x8948; BYTE $0xf8 // movq %rdi, %rax
	WORD $0x2148; BYTE $0xd0 // andq %rdx, %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	LONG $0x98458b48 // movq -104(%rbp), %rax
	LONG $0x48fdf262; WORD $0xc07c // vpbroadcastq %rax, %zmm0
	LONG $0x0cca8348 // orq $12, %rdx
	WORD $0x2148; BYTE $0xfa // andq %rdi, %rdx
	LONG $0xd0958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -304(%rbp)
	WORD $0x8944; BYTE $0xe0 // movl %r12d, %eax
	WORD $0xe083; BYTE $0x0f // andl $15, %eax
	LONG $0xa0458948 // movq %rax, -96(%rbp)
	WORD $0x8944; BYTE $0xe0 // movl %r12d, %eax
	WORD $0xe083; BYTE $0x03 // andl $3, %eax
	LONG $0x78858948; WORD $0xffff; BYTE $0xff // movq %rax, -136(%rbp)
	WORD $0x8948; BYTE $0xd8 // movq %rbx, %rax
	LONG $0xf0e08348 // andq $-16, %rax
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	LONG $0xc0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -320(%rbp)
	LONG $0xfce38348 // andq $-4, %rbx
	LONG $0x2895014c; WORD $0xffff; BYTE $0xff // addq %r10, -216(%rbp)
	LONG $0xf7af0f48 // imulq %rdi, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x40c68348 // addq $64, %rsi
	LONG $0xf1af0f49 // imulq %r9, %rsi
	LONG $0x09e1c149 // shlq $9, %r9
	LONG $0x708d894c; WORD $0xfffe; BYTE $0xff // movq %r9, -400(%rbp)
	LONG $0x4095014c; WORD $0xffff; BYTE $0xff // addq %r10, -192(%rbp)
	LONG $0xc89d8948; WORD $0xfffe; BYTE $0xff // movq %rbx, -312(%rbp)
	LONG $0x4895014c; WORD $0xffff; BYTE $0xff // addq %r10, -184(%rbp)
	LONG $0x3895014c; WORD $0xffff; BYTE $0xff // addq %r10, -200(%rbp)
	LONG $0x3095014c; WORD $0xffff; BYTE $0xff // addq %r10, -208(%rbp)
	LONG $0x2095014c; WORD $0xffff; BYTE $0xff // addq %r10, -224(%rbp)
	WORD $0x8948; BYTE $0xf8 // movq %rdi, %rax
	LONG $0x05e0c148 // shlq $5, %rax
	LONG $0x60858948; WORD $0xfffe; BYTE $0xff // movq %rax, -416(%rbp)
	LONG $0xe0bd894c; WORD $0xfffe; BYTE $0xff // movq %r15, -288(%rbp)
	LONG $0x20578d49 // leaq 32(%r15), %rdx
	LONG $0xd7af0f48 // imulq %rdi, %rdx
	LONG $0x323c8d4e // leaq (%rdx,%r14), %r15
	LONG $0xc0c78149; WORD $0x0000; BYTE $0x00 // addq $192, %r15
	LONG $0x60b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -160(%rbp)
	WORD $0x014c; BYTE $0xf6 // addq %r14, %rsi
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0xf0e08348 // andq $-16, %rax
	LONG $0x10858948; WORD $0xffff; BYTE $0xff // movq %rax, -240(%rbp)
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0xfce08348 // andq $-4, %rax
	LONG $0x08858948; WORD $0xffff; BYTE $0xff // movq %rax, -248(%rbp)
	QUAD $0x00008c3f0d6ffdc5 // vmovdqa .LCPI48_3(%rip), %ymm1
	QUAD $0x008a5615597de2c4; BYTE $0x00 // vpbroadcastq .LCPI48_4(%rip), %ymm2
	QUAD $0x8a6c1d6f48fdf162; WORD $0x0000 // vmovdqa64 .LCPI48_0(%rip), %zmm3
	QUAD $0x8aa2256f48fdf162; WORD $0x0000 // vmovdqa64 .LCPI48_1(%rip), %zmm4
	QUAD $0x8a482d5948fdf262; WORD $0x0000 // vpbroadcastq .LCPI48_2(%rip), %zmm5
	QUAD $0x00000000bd0c8d4c // leaq (,%rdi,4), %r9
	LONG $0x04048d4b // leaq (%r12,%r8), %rax
	LONG $0x90858948; WORD $0xfffe; BYTE $0xff // movq %rax, -368(%rbp)
	LONG $0x1c048d49 // leaq (%r12,%rbx), %rax
	LONG $0x68858948; WORD $0xfffe; BYTE $0xff // movq %rax, -408(%rbp)
	LONG $0x0a048d49 // leaq (%r10,%rcx), %rax
	LONG $0x78858948; WORD $0xfffe; BYTE $0xff // movq %rax, -392(%rbp)
	LONG $0xa2048d4b // leaq (%r10,%r12,4), %rax
	LONG $0x50858948; WORD $0xffff; BYTE $0xff // movq %rax, -176(%rbp)
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0xc855894c // movq %r10, -56(%rbp)
	LONG $0xd89d894c; WORD $0xfffe; BYTE $0xff // movq %r11, -296(%rbp)
	LONG $0xb85d894c // movq %r11, -72(%rbp)
	QUAD $0x00000000b045c748 // movq $0, -80(%rbp)
	LONG $0x9065894c // movq %r12, -112(%rbp)
	LONG $0x588d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -424(%rbp)
	WORD $0x60eb // jmp .LBB48_2
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_70:
	LONG $0xb0558b4c // movq -80(%rbp), %r10
	WORD $0xff49; BYTE $0xc2 // incq %r10
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	LONG $0xc8450148 // addq %rax, -56(%rbp)
	LONG $0xa8b58b4c; WORD $0xfffe; BYTE $0xff // movq -344(%rbp), %r14
	WORD $0x0149; BYTE $0xc6 // addq %rax, %r14
	LONG $0x58958b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rdx
	LONG $0xb8550148 // addq %rdx, -72(%rbp)
	LONG $0xa0bd8b4c; WORD $0xfffe; BYTE $0xff // movq -352(%rbp), %r15
	WORD $0x0149; BYTE $0xd7 // addq %rdx, %r15
	LONG $0x60950148; WORD $0xffff; BYTE $0xff // addq %rdx, -160(%rbp)
	WORD $0x0148; BYTE $0xd6 // addq %rdx, %rsi
	LONG $0x50850148; WORD $0xffff; BYTE $0xff // addq %rax, -176(%rbp)
	LONG $0xb055894c // movq %r10, -80(%rbp)
	LONG $0xb0953b4c; WORD $0xfffe; BYTE $0xff // cmpq -336(%rbp), %r10
	LONG $0x071b840f; WORD $0x0000 // je .LBB48_71
	// .LBB48_2:
	LONG $0x01ff8348 // cmpq $1, %rdi
	LONG $0x98b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -360(%rbp)
	LONG $0xa0bd894c; WORD $0xfffe; BYTE $0xff // movq %r15, -352(%rbp)
	LONG $0xa8b5894c; WORD $0xfffe; BYTE $0xff // movq %r14, -344(%rbp)
	WORD $0x2275 // jne .LBB48_3
	LONG $0x10fc8349 // cmpq $16, %r12
	LONG $0x02888d0f; WORD $0x0000 // jge .LBB48_23
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0xc8458b4c // movq -56(%rbp), %r8
	LONG $0xb8758b4c // movq -72(%rbp), %r14
	LONG $0x0002b7e9; BYTE $0x00 // jmp .LBB48_7
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_3:
	LONG $0x08fc8349 // cmpq $8, %r12
	LONG $0x02f68d0f; WORD $0x0000 // jge .LBB48_31
	WORD $0xdb31 // xorl %ebx, %ebx
	// .LBB48_26:
	WORD $0x394c; BYTE $0xe3 // cmpq %r12, %rbx
	LONG $0xc8458b4c // movq -56(%rbp), %r8
	LONG $0x05c78d0f; WORD $0x0000 // jge .LBB48_57
	LONG $0x58b58b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rsi
	LONG $0xb0558b4c // movq -80(%rbp), %r10
	LONG $0xf2af0f49 // imulq %r10, %rsi
	LONG $0xd8858b48; WORD $0xfffe; BYTE $0xff // movq -296(%rbp), %rax
	LONG $0x30148d48 // leaq (%rax,%rsi), %rdx
	LONG $0xe8b50348; WORD $0xfffe; BYTE $0xff // addq -280(%rbp), %rsi
	LONG $0x80758948 // movq %rsi, -128(%rbp)
	LONG $0x68b58b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rsi
	LONG $0xf2af0f49 // imulq %r10, %rsi
	WORD $0x894c; BYTE $0xc8 // movq %r9, %rax
	LONG $0xc3af0f48 // imulq %rbx, %rax
	WORD $0x0148; BYTE $0xd0 // addq %rdx, %rax
	LONG $0x88458948 // movq %rax, -120(%rbp)
	LONG $0x18858b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rax
	LONG $0x30148d48 // leaq (%rax,%rsi), %rdx
	LONG $0x9a348d4c // leaq (%rdx,%rbx,4), %r14
	LONG $0xf0b50348; WORD $0xfffe; BYTE $0xff // addq -272(%rbp), %rsi
	LONG $0x9e148d48 // leaq (%rsi,%rbx,4), %rdx
	LONG $0xe0858b48; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %rax
	LONG $0x981c8d4c // leaq (%rax,%rbx,4), %r11
	LONG $0xdfaf0f4c // imulq %rdi, %r11
	LONG $0x609d034c; WORD $0xffff; BYTE $0xff // addq -160(%rbp), %r11
	LONG $0x983c8d4d // leaq (%r8,%rbx,4), %r15
	WORD $0x8949; BYTE $0xd0 // movq %rdx, %r8
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	LONG $0xa875894c // movq %r14, -88(%rbp)
	LONG $0xc0558948 // movq %rdx, -64(%rbp)
	WORD $0x1beb // jmp .LBB48_28
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_56:
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0xff49; BYTE $0xc5 // incq %r13
	WORD $0x014d; BYTE $0xcb // addq %r9, %r11
	LONG $0x04c78349 // addq $4, %r15
	WORD $0x394c; BYTE $0xe3 // cmpq %r12, %rbx
	LONG $0x052a840f; WORD $0x0000 // je .LBB48_57
	// .LBB48_28:
	LONG $0xae148d4f // leaq (%r14,%r13,4), %r10
	LONG $0xa8348d4b // leaq (%r8,%r13,4), %rsi
	WORD $0x3949; BYTE $0xf2 // cmpq %rsi, %r10
	WORD $0x8948; BYTE $0xf2 // movq %rsi, %rdx
	LONG $0xd2420f49 // cmovbq %r10, %rdx
	LONG $0xf2470f49 // cmovaq %r10, %rsi
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	WORD $0xcf7e // jle .LBB48_56
	LONG $0x04ff8348 // cmpq $4, %rdi
	WORD $0x0973 // jae .LBB48_41
	WORD $0xd231 // xorl %edx, %edx
	LONG $0x000162e9; BYTE $0x00 // jmp .LBB48_54
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB48_41:
	WORD $0x8949; BYTE $0xd8 // movq %rbx, %r8
	LONG $0x80858b48; WORD $0xfffe; BYTE $0xff // movq -384(%rbp), %rax
	LONG $0x021c8d49 // leaq (%r10,%rax), %rbx
	LONG $0x88858b48; WORD $0xfffe; BYTE $0xff // movq -376(%rbp), %rax
	LONG $0x02348d4d // leaq (%r10,%rax), %r14
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	WORD $0x394c; BYTE $0xd3 // cmpq %r10, %rbx
	LONG $0xc4920f41 // setb %r12b
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x394d; BYTE $0xd6 // cmpq %r10, %r14
	WORD $0x970f; BYTE $0xc3 // seta %bl
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xe3480f44 // cmovsl %ebx, %r12d
	LONG $0xd6650a44 // orb -42(%rbp), %r12b
	WORD $0x1674 // je .LBB48_43
	WORD $0xd231 // xorl %edx, %edx
	LONG $0x90658b4c // movq -112(%rbp), %r12
	WORD $0x894c; BYTE $0xc3 // movq %r8, %rbx
	LONG $0xa8758b4c // movq -88(%rbp), %r14
	LONG $0xc0458b4c // movq -64(%rbp), %r8
	LONG $0x000112e9; BYTE $0x00 // jmp .LBB48_54
	// .LBB48_43:
	LONG $0x04c68348 // addq $4, %rsi
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xc2980f41 // sets %r10b
	LONG $0x88753948 // cmpq %rsi, -120(%rbp)
	LONG $0xc6920f40 // setb %sil
	LONG $0x80553b48 // cmpq -128(%rbp), %rdx
	WORD $0x920f; BYTE $0xc2 // setb %dl
	WORD $0x2040; BYTE $0xf2 // andb %sil, %dl
	WORD $0x0844; BYTE $0xd2 // orb %r10b, %dl
	LONG $0x90658b4c // movq -112(%rbp), %r12
	LONG $0xc8458b48 // movq -56(%rbp), %rax
	WORD $0x894c; BYTE $0xc3 // movq %r8, %rbx
	LONG $0xa8758b4c // movq -88(%rbp), %r14
	WORD $0x0b74 // je .LBB48_45
	WORD $0xd231 // xorl %edx, %edx
	LONG $0xc0458b4c // movq -64(%rbp), %r8
	LONG $0x0000d6e9; BYTE $0x00 // jmp .LBB48_54
	// .LBB48_45:
	LONG $0x98348d48 // leaq (%rax,%rbx,4), %rsi
	LONG $0x10ff8348 // cmpq $16, %rdi
	LONG $0xc0458b4c // movq -64(%rbp), %r8
	WORD $0x0873 // jae .LBB48_47
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	LONG $0x00007de9; BYTE $0x00 // jmp .LBB48_51
	// .LBB48_47:
	WORD $0xd231 // xorl %edx, %edx
	LONG $0x48fdf162; WORD $0xf46f // vmovdqa64 %zmm4, %zmm6
	LONG $0x48fdf162; WORD $0xfb6f // vmovdqa64 %zmm3, %zmm7
	LONG $0x70858b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rax
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_48:
	LONG $0x48c57262; WORD $0xc040 // vpmullq %zmm0, %zmm7, %zmm8
	LONG $0x48cd7262; WORD $0xc840 // vpmullq %zmm0, %zmm6, %zmm9
	LONG $0x107c41c4; WORD $0x9314 // vmovups (%r11,%rdx,4), %ymm10
	LONG $0x107c41c4; WORD $0x935c; BYTE $0x20 // vmovups 32(%r11,%rdx,4), %ymm11
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0x497d3262; WORD $0x14a3; BYTE $0x8e // vscatterqps %ymm10, (%rsi,%zmm9,4) {%k1}
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0x497d3262; WORD $0x1ca3; BYTE $0x86 // vscatterqps %ymm11, (%rsi,%zmm8,4) {%k1}
	LONG $0x10c28348 // addq $16, %rdx
	LONG $0x48cdf162; WORD $0xf5d4 // vpaddq %zmm5, %zmm6, %zmm6
	LONG $0x48c5f162; WORD $0xfdd4 // vpaddq %zmm5, %zmm7, %zmm7
	WORD $0x3948; BYTE $0xd0 // cmpq %rdx, %rax
	WORD $0xbc75 // jne .LBB48_48
	WORD $0x3948; BYTE $0xc7 // cmpq %rax, %rdi
	LONG $0xfeb3840f; WORD $0xffff // je .LBB48_56
	LONG $0x70958b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rdx
	WORD $0x8949; BYTE $0xd2 // movq %rdx, %r10
	LONG $0x0cc7f640 // testb $12, %dil
	WORD $0x4374 // je .LBB48_54
	// .LBB48_51:
	LONG $0x28fdd262; WORD $0xf27c // vpbroadcastq %r10, %ymm6
	LONG $0xf1ebcdc5 // vpor %ymm1, %ymm6, %ymm6
	LONG $0xd0858b48; WORD $0xfffe; BYTE $0xff // movq -304(%rbp), %rax
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB48_52:
	LONG $0x107881c4; WORD $0x933c // vmovups (%r11,%r10,4), %xmm7
	LONG $0x28cd7262; WORD $0xc040 // vpmullq %ymm0, %ymm6, %ymm8
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0x297db262; WORD $0x3ca3; BYTE $0x86 // vscatterqps %xmm7, (%rsi,%ymm8,4) {%k1}
	LONG $0x04c28349 // addq $4, %r10
	LONG $0xf2d4cdc5 // vpaddq %ymm2, %ymm6, %ymm6
	WORD $0x394c; BYTE $0xd0 // cmpq %r10, %rax
	WORD $0xdc75 // jne .LBB48_52
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	WORD $0x3948; BYTE $0xc7 // cmpq %rax, %rdi
	LONG $0xfe60840f; WORD $0xffff // je .LBB48_56
	// .LBB48_54:
	WORD $0x8948; BYTE $0xce // movq %rcx, %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	WORD $0x014c; BYTE $0xfe // addq %r15, %rsi
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB48_55:
	LONG $0x107ac1c4; WORD $0x9334 // vmovss (%r11,%rdx,4), %xmm6
	LONG $0x3611fac5 // vmovss %xmm6, (%rsi)
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	WORD $0x3948; BYTE $0xd7 // cmpq %rdx, %rdi
	WORD $0xeb75 // jne .LBB48_55
	LONG $0xfffe36e9; BYTE $0xff // jmp .LBB48_56
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB48_23:
	WORD $0xd231 // xorl %edx, %edx
	LONG $0xc8458b4c // movq -56(%rbp), %r8
	LONG $0xb8758b4c // movq -72(%rbp), %r14
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB48_24:
	LONG $0x960c180f // prefetcht0 (%rsi,%rdx,4)
	LONG $0x107cc1c4; WORD $0x9634 // vmovups (%r14,%rdx,4), %ymm6
	LONG $0x117cc1c4; WORD $0x9034 // vmovups %ymm6, (%r8,%rdx,4)
	LONG $0x107dc1c4; WORD $0x9674; BYTE $0x20 // vmovupd 32(%r14,%rdx,4), %ymm6
	LONG $0x117dc1c4; WORD $0x9074; BYTE $0x20 // vmovupd %ymm6, 32(%r8,%rdx,4)
	LONG $0x105a8d48 // leaq 16(%rdx), %rbx
	LONG $0x20c28348 // addq $32, %rdx
	WORD $0x394c; BYTE $0xe2 // cmpq %r12, %rdx
	WORD $0x8948; BYTE $0xda // movq %rbx, %rdx
	WORD $0xd27e // jle .LBB48_24
	// .LBB48_7:
	WORD $0x894d; BYTE $0xe3 // movq %r12, %r11
	WORD $0x2949; BYTE $0xdb // subq %rbx, %r11
	LONG $0x03268e0f; WORD $0x0000 // jle .LBB48_57
	LONG $0x04fb8349 // cmpq $4, %r11
	LONG $0x027e820f; WORD $0x0000 // jb .LBB48_9
	LONG $0xf8958b48; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %rdx
	LONG $0x55af0f48; BYTE $0xb0 // imulq -80(%rbp), %rdx
	LONG $0x00950348; WORD $0xffff; BYTE $0xff // addq -256(%rbp), %rdx
	LONG $0x00fa8148; WORD $0x0001; BYTE $0x00 // cmpq $256, %rdx
	LONG $0x0256820f; WORD $0x0000 // jb .LBB48_11
	LONG $0x10fb8349 // cmpq $16, %r11
	LONG $0x0259830f; WORD $0x0000 // jae .LBB48_18
	WORD $0xd231 // xorl %edx, %edx
	LONG $0x000293e9; BYTE $0x00 // jmp .LBB48_14
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_31:
	LONG $0x000008ba; BYTE $0x00 // movl $8, %edx
	LONG $0xc8558b4c // movq -56(%rbp), %r10
	LONG $0xb86d8b4c // movq -72(%rbp), %r13
	WORD $0x2feb // jmp .LBB48_32
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB48_25:
	LONG $0x08538d48 // leaq 8(%rbx), %rdx
	LONG $0x88758b4c // movq -120(%rbp), %r14
	LONG $0x20c68349 // addq $32, %r14
	LONG $0x60858b48; WORD $0xfffe; BYTE $0xff // movq -416(%rbp), %rax
	WORD $0x0149; BYTE $0xc5 // addq %rax, %r13
	LONG $0x807d8b4c // movq -128(%rbp), %r15
	WORD $0x0149; BYTE $0xc7 // addq %rax, %r15
	LONG $0x20c28349 // addq $32, %r10
	LONG $0x90658b4c // movq -112(%rbp), %r12
	WORD $0x394c; BYTE $0xe2 // cmpq %r12, %rdx
	LONG $0xfcce8f0f; WORD $0xffff // jg .LBB48_26
	// .LBB48_32:
	LONG $0xc055894c // movq %r10, -64(%rbp)
	LONG $0xa8558948 // movq %rdx, -88(%rbp)
	LONG $0x08ff8348 // cmpq $8, %rdi
	LONG $0x807d894c // movq %r15, -128(%rbp)
	LONG $0x8875894c // movq %r14, -120(%rbp)
	WORD $0x0c7d // jge .LBB48_39
	WORD $0xd231 // xorl %edx, %edx
	LONG $0x000173e9; BYTE $0x00 // jmp .LBB48_34
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_39:
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x30958b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r10
	LONG $0x389d8b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rbx
	LONG $0x408d8b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rcx
	LONG $0x48858b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r8
	LONG $0x709d8b4c; WORD $0xfffe; BYTE $0xff // movq -400(%rbp), %r11
	LONG $0x78858b48; WORD $0xfffe; BYTE $0xff // movq -392(%rbp), %rax
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB48_40:
	QUAD $0x00000000b5148d48 // leaq (,%rsi,4), %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0x3410fdc5; BYTE $0xba // vmovupd (%rdx,%rdi,4), %ymm6
	LONG $0x09248d4f // leaq (%r9,%r9), %r12
	LONG $0x3c10fdc5; BYTE $0xfa // vmovupd (%rdx,%rdi,8), %ymm7
	WORD $0x014c; BYTE $0xe2 // addq %r12, %rdx
	LONG $0x04107dc5; BYTE $0xba // vmovupd (%rdx,%rdi,4), %ymm8
	WORD $0x0149; BYTE $0xd4 // addq %rdx, %r12
	LONG $0x0c107dc5; BYTE $0xfa // vmovupd (%rdx,%rdi,8), %ymm9
	QUAD $0xffffff408f180f41 // prefetcht0 -192(%r15)
	LONG $0x4f180f41; BYTE $0x80 // prefetcht0 -128(%r15)
	LONG $0x4f180f41; BYTE $0xc0 // prefetcht0 -64(%r15)
	LONG $0x0f180f41 // prefetcht0 (%r15)
	LONG $0x107d41c4; WORD $0xb554; BYTE $0x00 // vmovupd (%r13,%rsi,4), %ymm10
	LONG $0x107d41c4; WORD $0xbc1c // vmovupd (%r12,%rdi,4), %ymm11
	LONG $0xbc148d49 // leaq (%r12,%rdi,4), %rdx
	LONG $0x107d41c4; WORD $0x1124 // vmovupd (%r9,%rdx), %ymm12
	WORD $0x014c; BYTE $0xca // addq %r9, %rdx
	LONG $0x107d41c4; WORD $0x112c // vmovupd (%r9,%rdx), %ymm13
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
	LONG $0x18958b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rdx
	LONG $0x117d21c4; WORD $0x3224 // vmovupd %ymm12, (%rdx,%r14)
	LONG $0x0615e3c4; WORD $0x31ff // vperm2f128 $49, %ymm7, %ymm13, %ymm7
	LONG $0x20958b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rdx
	LONG $0x117da1c4; WORD $0x323c // vmovupd %ymm7, (%rdx,%r14)
	LONG $0x182dc3c4; WORD $0x01f8 // vinsertf128 $1, %xmm8, %ymm10, %ymm7
	LONG $0x117da1c4; WORD $0x303c // vmovupd %ymm7, (%rax,%r14)
	LONG $0x062dc3c4; WORD $0x31f8 // vperm2f128 $49, %ymm8, %ymm10, %ymm7
	LONG $0x117d81c4; WORD $0x323c // vmovupd %ymm7, (%r10,%r14)
	LONG $0x180dc3c4; WORD $0x01fb // vinsertf128 $1, %xmm11, %ymm14, %ymm7
	LONG $0x117da1c4; WORD $0x333c // vmovupd %ymm7, (%rbx,%r14)
	LONG $0x060dc3c4; WORD $0x31fb // vperm2f128 $49, %ymm11, %ymm14, %ymm7
	LONG $0x117d81c4; WORD $0x303c // vmovupd %ymm7, (%r8,%r14)
	LONG $0x184dc3c4; WORD $0x01f9 // vinsertf128 $1, %xmm9, %ymm6, %ymm7
	LONG $0x117da1c4; WORD $0x313c // vmovupd %ymm7, (%rcx,%r14)
	LONG $0x064dc3c4; WORD $0x31f1 // vperm2f128 $49, %ymm9, %ymm6, %ymm6
	LONG $0x28958b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rdx
	LONG $0x117da1c4; WORD $0x3234 // vmovupd %ymm6, (%rdx,%r14)
	LONG $0x08568d48 // leaq 8(%rsi), %rdx
	LONG $0x10c68348 // addq $16, %rsi
	WORD $0x014d; BYTE $0xde // addq %r11, %r14
	LONG $0x00c78149; WORD $0x0001; BYTE $0x00 // addq $256, %r15
	WORD $0x3948; BYTE $0xfe // cmpq %rdi, %rsi
	WORD $0x8948; BYTE $0xd6 // movq %rdx, %rsi
	LONG $0xfec28e0f; WORD $0xffff // jle .LBB48_40
	// .LBB48_34:
	WORD $0x3948; BYTE $0xfa // cmpq %rdi, %rdx
	LONG $0x588d8b48; WORD $0xfffe; BYTE $0xff // movq -424(%rbp), %rcx
	LONG $0xa85d8b48 // movq -88(%rbp), %rbx
	LONG $0xc0558b4c // movq -64(%rbp), %r10
	LONG $0xfe2a8d0f; WORD $0xffff // jge .LBB48_25
	QUAD $0x0000000095248d4c // leaq (,%rdx,4), %r12
	WORD $0x014d; BYTE $0xec // addq %r13, %r12
	WORD $0x8949; BYTE $0xce // movq %rcx, %r14
	LONG $0xf2af0f4c // imulq %rdx, %r14
	WORD $0x014d; BYTE $0xd6 // addq %r10, %r14
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_36:
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x894c; BYTE $0xe6 // movq %r12, %rsi
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB48_37:
	LONG $0x3610fac5 // vmovss (%rsi), %xmm6
	LONG $0x117a81c4; WORD $0xbe34 // vmovss %xmm6, (%r14,%r15,4)
	WORD $0x014c; BYTE $0xce // addq %r9, %rsi
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x08ff8349 // cmpq $8, %r15
	WORD $0xea75 // jne .LBB48_37
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0x04c48349 // addq $4, %r12
	WORD $0x0149; BYTE $0xce // addq %rcx, %r14
	WORD $0x3948; BYTE $0xfa // cmpq %rdi, %rdx
	WORD $0xcb75 // jne .LBB48_36
	LONG $0xfffdd6e9; BYTE $0xff // jmp .LBB48_25
	// .LBB48_11:
	WORD $0x8949; BYTE $0xdb // movq %rbx, %r11
	LONG $0x00007ee9; BYTE $0x00 // jmp .LBB48_17
	// .LBB48_9:
	WORD $0x8949; BYTE $0xdb // movq %rbx, %r11
	WORD $0x79eb // jmp .LBB48_17
	// .LBB48_18:
	WORD $0x894c; BYTE $0xda // movq %r11, %rdx
	LONG $0xa0552b48 // subq -96(%rbp), %rdx
	WORD $0x8949; BYTE $0xda // movq %rbx, %r10
	LONG $0x10858b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rax
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB48_19:
	LONG $0x48fd9162; WORD $0x3410; BYTE $0x96 // vmovupd (%r14,%r10,4), %zmm6
	LONG $0x48fd9162; WORD $0x3411; BYTE $0x90 // vmovupd %zmm6, (%r8,%r10,4)
	LONG $0x10c28349 // addq $16, %r10
	WORD $0x394c; BYTE $0xd0 // cmpq %r10, %rax
	WORD $0xe975 // jne .LBB48_19
	LONG $0xa07d8348; BYTE $0x00 // cmpq $0, -96(%rbp)
	WORD $0x6274 // je .LBB48_57
	LONG $0x04a07d83 // cmpl $4, -96(%rbp)
	LONG $0x014b820f; WORD $0x0000 // jb .LBB48_22
	// .LBB48_14:
	LONG $0x789d2b4c; WORD $0xffff; BYTE $0xff // subq -136(%rbp), %r11
	WORD $0x0149; BYTE $0xdb // addq %rbx, %r11
	WORD $0x0148; BYTE $0xda // addq %rbx, %rdx
	LONG $0x08858b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rax
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB48_15:
	LONG $0x1079c1c4; WORD $0x9634 // vmovupd (%r14,%rdx,4), %xmm6
	LONG $0x1179c1c4; WORD $0x9034 // vmovupd %xmm6, (%r8,%rdx,4)
	LONG $0x04c28348 // addq $4, %rdx
	WORD $0x3948; BYTE $0xd0 // cmpq %rdx, %rax
	WORD $0xeb75 // jne .LBB48_15
	QUAD $0x00ffffff78bd8348 // cmpq $0, -136(%rbp)
	WORD $0x2174 // je .LBB48_57
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB48_17:
	LONG $0x107a81c4; WORD $0x9e34 // vmovss (%r14,%r11,4), %xmm6
	LONG $0x117a81c4; WORD $0x9834 // vmovss %xmm6, (%r8,%r11,4)
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x394d; BYTE $0xdc // cmpq %r11, %r12
	WORD $0xec75 // jne .LBB48_17
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB48_57:
	LONG $0x00d77d80 // cmpb $0, -41(%rbp)
	LONG $0x98b58b48; WORD $0xfffe; BYTE $0xff // movq -360(%rbp), %rsi
	LONG $0x98458b48 // movq -104(%rbp), %rax
	LONG $0xb8858b4c; WORD $0xfffe; BYTE $0xff // movq -328(%rbp), %r8
	LONG $0xc09d8b48; WORD $0xfffe; BYTE $0xff // movq -320(%rbp), %rbx
	LONG $0xc8ad8b4c; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %r13
	LONG $0xf966850f; WORD $0xffff // jne .LBB48_70
	LONG $0xc85d8b4c // movq -56(%rbp), %r11
	LONG $0x50b58b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x18eb // jmp .LBB48_59
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB48_69:
	WORD $0xff49; BYTE $0xc7 // incq %r15
	WORD $0x0149; BYTE $0xce // addq %rcx, %r14
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	WORD $0x3949; BYTE $0xff // cmpq %rdi, %r15
	LONG $0xf93e840f; WORD $0xffff // je .LBB48_70
	// .LBB48_59:
	WORD $0x894c; BYTE $0xfa // movq %r15, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0xc8558b4c // movq -56(%rbp), %r10
	LONG $0x92148d49 // leaq (%r10,%rdx,4), %rdx
	LONG $0x107aa1c4; WORD $0xa274; BYTE $0xfc // vmovss -4(%rdx,%r12,4), %xmm6
	WORD $0x894c; BYTE $0xe2 // movq %r12, %rdx
	LONG $0x04f88349 // cmpq $4, %r8
	WORD $0x6f72 // jb .LBB48_72
	LONG $0x10f88349 // cmpq $16, %r8
	WORD $0x0973 // jae .LBB48_62
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	WORD $0x39eb // jmp .LBB48_66
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB48_62:
	LONG $0x487df262; WORD $0xfe18 // vbroadcastss %xmm6, %zmm7
	WORD $0xd231 // xorl %edx, %edx
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB48_63:
	LONG $0x48fdd162; WORD $0x3c11; BYTE $0x96 // vmovupd %zmm7, (%r14,%rdx,4)
	LONG $0x10c28348 // addq $16, %rdx
	WORD $0x3948; BYTE $0xd3 // cmpq %rdx, %rbx
	WORD $0xf075 // jne .LBB48_63
	WORD $0x3949; BYTE $0xd8 // cmpq %rbx, %r8
	WORD $0x9b74 // je .LBB48_69
	WORD $0x8949; BYTE $0xda // movq %rbx, %r10
	LONG $0x90958b48; WORD $0xfffe; BYTE $0xff // movq -368(%rbp), %rdx
	LONG $0x0cc0f641 // testb $12, %r8b
	WORD $0x2b74 // je .LBB48_72
	// .LBB48_66:
	LONG $0x1879e2c4; BYTE $0xfe // vbroadcastss %xmm6, %xmm7
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB48_67:
	LONG $0x117981c4; WORD $0x963c // vmovupd %xmm7, (%r14,%r10,4)
	LONG $0x04c28349 // addq $4, %r10
	WORD $0x394d; BYTE $0xd5 // cmpq %r10, %r13
	WORD $0xf175 // jne .LBB48_67
	LONG $0x68958b48; WORD $0xfffe; BYTE $0xff // movq -408(%rbp), %rdx
	WORD $0x394d; BYTE $0xe8 // cmpq %r13, %r8
	LONG $0xff61840f; WORD $0xffff // je .LBB48_69
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB48_72:
	LONG $0x117ac1c4; WORD $0x9334 // vmovss %xmm6, (%r11,%rdx,4)
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	WORD $0x3948; BYTE $0xd0 // cmpq %rdx, %rax
	WORD $0xf275 // jne .LBB48_72
	LONG $0xffff4de9; BYTE $0xff // jmp .LBB48_69
	// .LBB48_22:
	WORD $0x0148; BYTE $0xd3 // addq %rdx, %rbx
	WORD $0x8949; BYTE $0xdb // movq %rbx, %r11
	LONG $0xfffee2e9; BYTE $0xff // jmp .LBB48_17
	// .LBB48_71:
	LONG $0x80c48148; WORD $0x0001; BYTE $0x00 // addq $384, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16

	// store:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x48ec8148; WORD $0x0001; BYTE $0x00 // subq $328, %rsp
	LONG $0x30578b4c // movq 48(%rdi), %r10
	LONG $0x50478b4c // movq 80(%rdi), %r8
	WORD $0x894c; BYTE $0xd1 // movq %r10, %rcx
	LONG $0x04e1c148 // shlq $4, %rcx
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0xc6af0f48 // imulq %rsi, %rax
	WORD $0x894d; BYTE $0xc6 // movq %r8, %r14
	WORD $0x2949; BYTE $0xc6 // subq %rax, %r14
	WORD $0x3949; BYTE $0xce // cmpq %rcx, %r14
	LONG $0xf14d0f4c // cmovgeq %rcx, %r14
	LONG $0x58478b48 // movq 88(%rdi), %rax
	LONG $0x00858948; WORD $0xffff; BYTE $0xff // movq %rax, -256(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x09658e0f; WORD $0x0000 // jle .LBB49_58
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	WORD $0x894c; BYTE $0xc2 // movq %r8, %rdx
	LONG $0x084f8b4c // movq 8(%rdi), %r9
	LONG $0x10778b48 // movq 16(%rdi), %rsi
	LONG $0x285f8b48 // movq 40(%rdi), %rbx
	WORD $0x894d; BYTE $0xd3 // movq %r10, %r11
	LONG $0xdbaf0f4c // imulq %rbx, %r11
	WORD $0x894c; BYTE $0xd8 // movq %r11, %rax
	LONG $0xc7af0f49 // imulq %r15, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	LONG $0x78858948; WORD $0xffff; BYTE $0xff // movq %rax, -136(%rbp)
	WORD $0x2948; BYTE $0xf0 // subq %rsi, %rax
	LONG $0x70b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -144(%rbp)
	LONG $0x28858948; WORD $0xffff; BYTE $0xff // movq %rax, -216(%rbp)
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	QUAD $0x0000000095048d48 // leaq (,%rdx,4), %rax
	WORD $0x894d; BYTE $0xd5 // movq %r10, %r13
	LONG $0x06e5c149 // shlq $6, %r13
	WORD $0x294c; BYTE $0xe8 // subq %r13, %rax
	LONG $0xc3af0f48 // imulq %rbx, %rax
	LONG $0x30858948; WORD $0xffff; BYTE $0xff // movq %rax, -208(%rbp)
	LONG $0xff538d48 // leaq -1(%rbx), %rdx
	WORD $0x894c; BYTE $0xe8 // movq %r13, %rax
	WORD $0xf748; BYTE $0xd8 // negq %rax
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x609d894c; WORD $0xffff; BYTE $0xff // movq %r11, -160(%rbp)
	LONG $0xfbaf0f48 // imulq %rbx, %rdi
	LONG $0x02e7c148 // shlq $2, %rdi
	LONG $0x50bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -176(%rbp)
	WORD $0x894c; BYTE $0xd7 // movq %r10, %rdi
	WORD $0x894d; BYTE $0xd3 // movq %r10, %r11
	LONG $0xb855894c // movq %r10, -72(%rbp)
	LONG $0xffaf0f49 // imulq %r15, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x48fdf262; WORD $0xc17c // vpbroadcastq %rcx, %zmm0
	LONG $0xb70c8d4a // leaq (%rdi,%r14,4), %rcx
	LONG $0xcbaf0f48 // imulq %rbx, %rcx
	LONG $0xdaaf0f4c // imulq %rdx, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	LONG $0x188d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -232(%rbp)
	WORD $0x0149; BYTE $0xf3 // addq %rsi, %r11
	LONG $0x209d894c; WORD $0xffff; BYTE $0xff // movq %r11, -224(%rbp)
	WORD $0x854d; BYTE $0xed // testq %r13, %r13
	LONG $0xc5490f49 // cmovnsq %r13, %rax
	WORD $0xf748; BYTE $0xe2 // mulq %rdx
	LONG $0xd745900f // seto -41(%rbp)
	LONG $0xb0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -336(%rbp)
	WORD $0xf748; BYTE $0xd8 // negq %rax
	LONG $0xb8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -328(%rbp)
	QUAD $0xfffffffffff0b848; WORD $0x7fff // movabsq $9223372036854775792, %rax
	WORD $0x8948; BYTE $0xd9 // movq %rbx, %rcx
	WORD $0x2148; BYTE $0xc1 // andq %rax, %rcx
	LONG $0x688d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -152(%rbp)
	LONG $0x0cc88348 // orq $12, %rax
	WORD $0x2148; BYTE $0xd8 // andq %rbx, %rax
	LONG $0x08858948; WORD $0xffff; BYTE $0xff // movq %rax, -248(%rbp)
	WORD $0x8944; BYTE $0xf0 // movl %r14d, %eax
	WORD $0xe083; BYTE $0x0f // andl $15, %eax
	LONG $0x90458948 // movq %rax, -112(%rbp)
	WORD $0x8944; BYTE $0xf0 // movl %r14d, %eax
	WORD $0xe083; BYTE $0x03 // andl $3, %eax
	LONG $0x80458948 // movq %rax, -128(%rbp)
	LONG $0x1c778d48 // leaq 28(%rdi), %rsi
	LONG $0xf3af0f48 // imulq %rbx, %rsi
	WORD $0x014c; BYTE $0xce // addq %r9, %rsi
	WORD $0x8948; BYTE $0xd8 // movq %rbx, %rax
	LONG $0x05e0c148 // shlq $5, %rax
	LONG $0xa8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -344(%rbp)
	LONG $0x0c578d48 // leaq 12(%rdi), %rdx
	LONG $0xd3af0f48 // imulq %rbx, %rdx
	WORD $0x014c; BYTE $0xca // addq %r9, %rdx
	LONG $0x184f8d48 // leaq 24(%rdi), %rcx
	LONG $0xcbaf0f48 // imulq %rbx, %rcx
	WORD $0x014c; BYTE $0xc9 // addq %r9, %rcx
	LONG $0x08678d4c // leaq 8(%rdi), %r12
	LONG $0xe3af0f4c // imulq %rbx, %r12
	WORD $0x014d; BYTE $0xcc // addq %r9, %r12
	LONG $0x14478d4c // leaq 20(%rdi), %r8
	LONG $0xc3af0f4c // imulq %rbx, %r8
	WORD $0x014d; BYTE $0xc8 // addq %r9, %r8
	LONG $0x10578d4c // leaq 16(%rdi), %r10
	LONG $0xd3af0f4c // imulq %rbx, %r10
	WORD $0x014d; BYTE $0xca // addq %r9, %r10
	LONG $0x045f8d4c // leaq 4(%rdi), %r11
	LONG $0xdbaf0f4c // imulq %rbx, %r11
	WORD $0x014d; BYTE $0xcb // addq %r9, %r11
	LONG $0xfbaf0f4c // imulq %rbx, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x40c78349 // addq $64, %r15
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	LONG $0xf8af0f4c // imulq %rax, %r15
	LONG $0x09e0c148 // shlq $9, %rax
	LONG $0x90858948; WORD $0xfffe; BYTE $0xff // movq %rax, -368(%rbp)
	LONG $0x10bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -240(%rbp)
	LONG $0x20478d48 // leaq 32(%rdi), %rax
	WORD $0x894c; BYTE $0xe7 // movq %r12, %rdi
	LONG $0xc3af0f48 // imulq %rbx, %rax
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	LONG $0x00c00548; WORD $0x0000 // addq $192, %rax
	LONG $0x588d894c; WORD $0xffff; BYTE $0xff // movq %r9, -168(%rbp)
	WORD $0x014d; BYTE $0xcf // addq %r9, %r15
	LONG $0x48bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -184(%rbp)
	WORD $0x894d; BYTE $0xf1 // movq %r14, %r9
	LONG $0xf0e18349 // andq $-16, %r9
	LONG $0x408d894c; WORD $0xffff; BYTE $0xff // movq %r9, -192(%rbp)
	WORD $0x894d; BYTE $0xf1 // movq %r14, %r9
	LONG $0xfce18349 // andq $-4, %r9
	LONG $0x388d894c; WORD $0xffff; BYTE $0xff // movq %r9, -200(%rbp)
	QUAD $0x000081f40d6ffdc5 // vmovdqa .LCPI49_3(%rip), %ymm1
	QUAD $0x00800b15597de2c4; BYTE $0x00 // vpbroadcastq .LCPI49_4(%rip), %ymm2
	QUAD $0x80a11d6f48fdf162; WORD $0x0000 // vmovdqa64 .LCPI49_0(%rip), %zmm3
	QUAD $0x80d7256f48fdf162; WORD $0x0000 // vmovdqa64 .LCPI49_1(%rip), %zmm4
	QUAD $0x7ffd2d5948fdf262; WORD $0x0000 // vpbroadcastq .LCPI49_2(%rip), %zmm5
	QUAD $0x000000009d248d4c // leaq (,%rbx,4), %r12
	QUAD $0x00000000a045c748 // movq $0, -96(%rbp)
	LONG $0x708d8b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r9
	LONG $0xc04d894c // movq %r9, -64(%rbp)
	WORD $0x8949; BYTE $0xd1 // movq %rdx, %r9
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	LONG $0x78858b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rax
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	LONG $0x8875894c // movq %r14, -120(%rbp)
	LONG $0xb85d8948 // movq %rbx, -72(%rbp)
	LONG $0x000093e9; BYTE $0x00 // jmp .LBB49_3
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB49_2:
	LONG $0xa0558b48 // movq -96(%rbp), %rdx
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0x60b50348; WORD $0xffff; BYTE $0xff // addq -160(%rbp), %rsi
	LONG $0xc0758948 // movq %rsi, -64(%rbp)
	LONG $0x50858b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rax
	LONG $0xc0b58b48; WORD $0xfffe; BYTE $0xff // movq -320(%rbp), %rsi
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0xc88d8b4c; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %r9
	WORD $0x0149; BYTE $0xc1 // addq %rax, %r9
	LONG $0xd08d8b48; WORD $0xfffe; BYTE $0xff // movq -304(%rbp), %rcx
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0xd8bd8b48; WORD $0xfffe; BYTE $0xff // movq -296(%rbp), %rdi
	WORD $0x0148; BYTE $0xc7 // addq %rax, %rdi
	LONG $0xe0858b4c; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %r8
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0xe8958b4c; WORD $0xfffe; BYTE $0xff // movq -280(%rbp), %r10
	WORD $0x0149; BYTE $0xc2 // addq %rax, %r10
	WORD $0x0149; BYTE $0xc3 // addq %rax, %r11
	LONG $0xc85d894c // movq %r11, -56(%rbp)
	LONG $0xf09d8b4c; WORD $0xfffe; BYTE $0xff // movq -272(%rbp), %r11
	WORD $0x0149; BYTE $0xc3 // addq %rax, %r11
	LONG $0xf8bd8b4c; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %r15
	WORD $0x0149; BYTE $0xc7 // addq %rax, %r15
	LONG $0x58850148; WORD $0xffff; BYTE $0xff // addq %rax, -168(%rbp)
	LONG $0x48850148; WORD $0xffff; BYTE $0xff // addq %rax, -184(%rbp)
	LONG $0xa0558948 // movq %rdx, -96(%rbp)
	LONG $0x00953b48; WORD $0xffff; BYTE $0xff // cmpq -256(%rbp), %rdx
	LONG $0x0691840f; WORD $0x0000 // je .LBB49_58
	// .LBB49_3:
	LONG $0x01fb8348 // cmpq $1, %rbx
	LONG $0xc0b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -320(%rbp)
	LONG $0xc88d894c; WORD $0xfffe; BYTE $0xff // movq %r9, -312(%rbp)
	LONG $0xd08d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -304(%rbp)
	LONG $0xd8bd8948; WORD $0xfffe; BYTE $0xff // movq %rdi, -296(%rbp)
	LONG $0xe085894c; WORD $0xfffe; BYTE $0xff // movq %r8, -288(%rbp)
	LONG $0xe895894c; WORD $0xfffe; BYTE $0xff // movq %r10, -280(%rbp)
	LONG $0xf09d894c; WORD $0xfffe; BYTE $0xff // movq %r11, -272(%rbp)
	LONG $0xf8bd894c; WORD $0xfffe; BYTE $0xff // movq %r15, -264(%rbp)
	WORD $0x2375 // jne .LBB49_6
	LONG $0x10fe8349 // cmpq $16, %r14
	LONG $0x02a98d0f; WORD $0x0000 // jge .LBB49_29
	WORD $0xc931 // xorl %ecx, %ecx
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0xc85d8b4c // movq -56(%rbp), %r11
	LONG $0x0002e6e9; BYTE $0x00 // jmp .LBB49_31
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB49_6:
	LONG $0x08fe8349 // cmpq $8, %r14
	LONG $0x03268d0f; WORD $0x0000 // jge .LBB49_36
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	WORD $0x894c; BYTE $0xf2 // movq %r14, %rdx
	// .LBB49_8:
	WORD $0x3949; BYTE $0xd2 // cmpq %rdx, %r10
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0xc85d8b4c // movq -56(%rbp), %r11
	WORD $0x8949; BYTE $0xd6 // movq %rdx, %r14
	LONG $0xfeec8d0f; WORD $0xffff // jge .LBB49_2
	LONG $0x508d8b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rcx
	LONG $0xa0558b48 // movq -96(%rbp), %rdx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x78858b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x188d0348; WORD $0xffff; BYTE $0xff // addq -232(%rbp), %rcx
	LONG $0xa84d8948 // movq %rcx, -88(%rbp)
	LONG $0x608d8b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	WORD $0x894c; BYTE $0xe2 // movq %r12, %rdx
	LONG $0xd2af0f49 // imulq %r10, %rdx
	WORD $0x0148; BYTE $0xc2 // addq %rax, %rdx
	LONG $0xb0558948 // movq %rdx, -80(%rbp)
	LONG $0x70858b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x90048d4a // leaq (%rax,%r10,4), %rax
	LONG $0x98458948 // movq %rax, -104(%rbp)
	LONG $0x208d0348; WORD $0xffff; BYTE $0xff // addq -224(%rbp), %rcx
	LONG $0x913c8d4e // leaq (%rcx,%r10,4), %r15
	LONG $0x108d8b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rcx
	LONG $0x910c8d4a // leaq (%rcx,%r10,4), %rcx
	LONG $0xcbaf0f48 // imulq %rbx, %rcx
	LONG $0x588d0348; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %rcx
	LONG $0x96148d4a // leaq (%rsi,%r10,4), %rdx
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x1ceb // jmp .LBB49_11
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_10:
	WORD $0x8949; BYTE $0xc2 // movq %rax, %r10
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0xff49; BYTE $0xc0 // incq %r8
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	LONG $0x04c28348 // addq $4, %rdx
	WORD $0x394d; BYTE $0xf2 // cmpq %r14, %r10
	LONG $0xfe57840f; WORD $0xffff // je .LBB49_2
	// .LBB49_11:
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	LONG $0x987d8b48 // movq -104(%rbp), %rdi
	LONG $0x87148d4e // leaq (%rdi,%r8,4), %r10
	LONG $0x870c8d4f // leaq (%r15,%r8,4), %r9
	WORD $0x394d; BYTE $0xca // cmpq %r9, %r10
	WORD $0x894c; BYTE $0xcf // movq %r9, %rdi
	LONG $0xfa420f49 // cmovbq %r10, %rdi
	LONG $0xca470f4d // cmovaq %r10, %r9
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	WORD $0xc57e // jle .LBB49_10
	LONG $0x04fb8348 // cmpq $4, %rbx
	WORD $0x0f73 // jae .LBB49_14
	// .LBB49_13:
	WORD $0xff31 // xorl %edi, %edi
	WORD $0x52eb // jmp .LBB49_27
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_14:
	LONG $0xb09d8b4c; WORD $0xfffe; BYTE $0xff // movq -336(%rbp), %r11
	WORD $0x014d; BYTE $0xd3 // addq %r10, %r11
	LONG $0xb89d8b48; WORD $0xfffe; BYTE $0xff // movq -328(%rbp), %rbx
	WORD $0x014c; BYTE $0xd3 // addq %r10, %rbx
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x394d; BYTE $0xd3 // cmpq %r10, %r11
	LONG $0xc6920f41 // setb %r14b
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x394c; BYTE $0xd3 // cmpq %r10, %rbx
	LONG $0xc3970f41 // seta %r11b
	WORD $0x854d; BYTE $0xed // testq %r13, %r13
	LONG $0xf3480f45 // cmovsl %r11d, %r14d
	LONG $0xd7750a44 // orb -41(%rbp), %r14b
	WORD $0x4574 // je .LBB49_16
	WORD $0xff31 // xorl %edi, %edi
	LONG $0x88758b4c // movq -120(%rbp), %r14
	LONG $0xb85d8b48 // movq -72(%rbp), %rbx
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0xc85d8b4c // movq -56(%rbp), %r11
	// .LBB49_27:
	WORD $0x894d; BYTE $0xe9 // movq %r13, %r9
	LONG $0xcfaf0f4c // imulq %rdi, %r9
	WORD $0x0149; BYTE $0xd1 // addq %rdx, %r9
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_28:
	LONG $0x107ac1c4; BYTE $0x31 // vmovss (%r9), %xmm6
	LONG $0x3411fac5; BYTE $0xb9 // vmovss %xmm6, (%rcx,%rdi,4)
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	WORD $0x3948; BYTE $0xfb // cmpq %rdi, %rbx
	WORD $0xeb75 // jne .LBB49_28
	LONG $0xffff36e9; BYTE $0xff // jmp .LBB49_10
	// .LBB49_16:
	LONG $0x04c18349 // addq $4, %r9
	WORD $0x854d; BYTE $0xe4 // testq %r12, %r12
	LONG $0xc2980f41 // sets %r10b
	LONG $0xb04d394c // cmpq %r9, -80(%rbp)
	LONG $0xc1920f41 // setb %r9b
	LONG $0xa87d3b48 // cmpq -88(%rbp), %rdi
	LONG $0xc7920f40 // setb %dil
	WORD $0x2044; BYTE $0xcf // andb %r9b, %dil
	WORD $0x0844; BYTE $0xd7 // orb %r10b, %dil
	LONG $0x88758b4c // movq -120(%rbp), %r14
	LONG $0xb85d8b48 // movq -72(%rbp), %rbx
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0xc85d8b4c // movq -56(%rbp), %r11
	LONG $0xff40850f; WORD $0xffff // jne .LBB49_13
	LONG $0x860c8d4c // leaq (%rsi,%rax,4), %r9
	LONG $0x10fb8348 // cmpq $16, %rbx
	WORD $0x0873 // jae .LBB49_20
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	LONG $0x000088e9; BYTE $0x00 // jmp .LBB49_24
	// .LBB49_20:
	WORD $0xff31 // xorl %edi, %edi
	LONG $0x48fdf162; WORD $0xf46f // vmovdqa64 %zmm4, %zmm6
	LONG $0x48fdf162; WORD $0xfb6f // vmovdqa64 %zmm3, %zmm7
	LONG $0x68958b4c; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %r10
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB49_21:
	LONG $0x48cd7262; WORD $0xc040 // vpmullq %zmm0, %zmm6, %zmm8
	LONG $0x48c57262; WORD $0xc840 // vpmullq %zmm0, %zmm7, %zmm9
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0x572941c4; BYTE $0xd2 // vxorpd %xmm10, %xmm10, %xmm10
	LONG $0x497d1262; WORD $0x1493; BYTE $0x89 // vgatherqps (%r9,%zmm9,4), %ymm10 {%k1}
	LONG $0xc846fdc5 // kxnorb %k0, %k0, %k1
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x497d1262; WORD $0x0c93; BYTE $0x81 // vgatherqps (%r9,%zmm8,4), %ymm9 {%k1}
	LONG $0x48b55362; WORD $0xc21a; BYTE $0x01 // vinsertf64x4 $1, %ymm10, %zmm9, %zmm8
	LONG $0x487c7162; WORD $0x0411; BYTE $0xb9 // vmovups %zmm8, (%rcx,%rdi,4)
	LONG $0x10c78348 // addq $16, %rdi
	LONG $0x48cdf162; WORD $0xf5d4 // vpaddq %zmm5, %zmm6, %zmm6
	LONG $0x48c5f162; WORD $0xfdd4 // vpaddq %zmm5, %zmm7, %zmm7
	WORD $0x3949; BYTE $0xfa // cmpq %rdi, %r10
	WORD $0xb175 // jne .LBB49_21
	WORD $0x394c; BYTE $0xd3 // cmpq %r10, %rbx
	LONG $0xfe78840f; WORD $0xffff // je .LBB49_10
	LONG $0x68bd8b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rdi
	WORD $0x8949; BYTE $0xfa // movq %rdi, %r10
	WORD $0xc3f6; BYTE $0x0c // testb $12, %bl
	LONG $0xfefc840f; WORD $0xffff // je .LBB49_27
	// .LBB49_24:
	LONG $0x28fdd262; WORD $0xf27c // vpbroadcastq %r10, %ymm6
	LONG $0xf1ebcdc5 // vpor %ymm1, %ymm6, %ymm6
	LONG $0x08bd8b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rdi
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB49_25:
	LONG $0x28cdf262; WORD $0xf840 // vpmullq %ymm0, %ymm6, %ymm7
	LONG $0xc846fcc5 // kxnorw %k0, %k0, %k1
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x297d5262; WORD $0x0493; BYTE $0xb9 // vgatherqps (%r9,%ymm7,4), %xmm8 {%k1}
	LONG $0x117821c4; WORD $0x9104 // vmovups %xmm8, (%rcx,%r10,4)
	LONG $0x04c28349 // addq $4, %r10
	LONG $0xf2d4cdc5 // vpaddq %ymm2, %ymm6, %ymm6
	WORD $0x394c; BYTE $0xd7 // cmpq %r10, %rdi
	WORD $0xd775 // jne .LBB49_25
	WORD $0x3948; BYTE $0xfb // cmpq %rdi, %rbx
	LONG $0xfe1e840f; WORD $0xffff // je .LBB49_10
	LONG $0xfffeb0e9; BYTE $0xff // jmp .LBB49_27
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_29:
	WORD $0xc031 // xorl %eax, %eax
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0xc85d8b4c // movq -56(%rbp), %r11
	LONG $0x48958b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rdx
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_30:
	LONG $0x820c180f // prefetcht0 (%rdx,%rax,4)
	LONG $0x3410fcc5; BYTE $0x86 // vmovups (%rsi,%rax,4), %ymm6
	LONG $0x117cc1c4; WORD $0x8334 // vmovups %ymm6, (%r11,%rax,4)
	LONG $0x7410fdc5; WORD $0x2086 // vmovupd 32(%rsi,%rax,4), %ymm6
	LONG $0x117dc1c4; WORD $0x8374; BYTE $0x20 // vmovupd %ymm6, 32(%r11,%rax,4)
	LONG $0x10488d48 // leaq 16(%rax), %rcx
	LONG $0x20c08348 // addq $32, %rax
	WORD $0x394c; BYTE $0xf0 // cmpq %r14, %rax
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0xd47e // jle .LBB49_30
	// .LBB49_31:
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	WORD $0x2948; BYTE $0xc8 // subq %rcx, %rax
	LONG $0xfc288e0f; WORD $0xffff // jle .LBB49_2
	LONG $0x04f88348 // cmpq $4, %rax
	LONG $0x02a4820f; WORD $0x0000 // jb .LBB49_48
	LONG $0x30958b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rdx
	LONG $0x55af0f48; BYTE $0xa0 // imulq -96(%rbp), %rdx
	LONG $0x28950348; WORD $0xffff; BYTE $0xff // addq -216(%rbp), %rdx
	LONG $0x00fa8148; WORD $0x0001; BYTE $0x00 // cmpq $256, %rdx
	LONG $0x027c820f; WORD $0x0000 // jb .LBB49_47
	LONG $0x10f88348 // cmpq $16, %rax
	LONG $0x027f830f; WORD $0x0000 // jae .LBB49_49
	WORD $0xd231 // xorl %edx, %edx
	LONG $0x0002b5e9; BYTE $0x00 // jmp .LBB49_53
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_36:
	LONG $0x000008b8; BYTE $0x00 // movl $8, %eax
	LONG $0xa87d894c // movq %r15, -88(%rbp)
	LONG $0xc0558b48 // movq -64(%rbp), %rdx
	LONG $0xb0558948 // movq %rdx, -80(%rbp)
	LONG $0x985d894c // movq %r11, -104(%rbp)
	LONG $0xc87d8b4c // movq -56(%rbp), %r15
	WORD $0x894d; BYTE $0xc6 // movq %r8, %r14
	WORD $0x894d; BYTE $0xd0 // movq %r10, %r8
	WORD $0x8949; BYTE $0xcb // movq %rcx, %r11
	WORD $0x8948; BYTE $0xf9 // movq %rdi, %rcx
	WORD $0x8948; BYTE $0xf7 // movq %rsi, %rdi
	WORD $0x894c; BYTE $0xce // movq %r9, %rsi
	WORD $0x8949; BYTE $0xf9 // movq %rdi, %r9
	LONG $0xa87d8b48 // movq -88(%rbp), %rdi
	WORD $0x5deb // jmp .LBB49_38
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB49_37:
	LONG $0x98958b4c; WORD $0xfffe; BYTE $0xff // movq -360(%rbp), %r10
	LONG $0x08428d49 // leaq 8(%r10), %rax
	LONG $0xa8bd8b48; WORD $0xfffe; BYTE $0xff // movq -344(%rbp), %rdi
	WORD $0x0149; BYTE $0xf9 // addq %rdi, %r9
	WORD $0x0148; BYTE $0xfe // addq %rdi, %rsi
	WORD $0x0149; BYTE $0xfb // addq %rdi, %r11
	WORD $0x0148; BYTE $0xf9 // addq %rdi, %rcx
	WORD $0x0149; BYTE $0xf8 // addq %rdi, %r8
	WORD $0x894d; BYTE $0xc6 // movq %r8, %r14
	LONG $0xa0858b4c; WORD $0xfffe; BYTE $0xff // movq -352(%rbp), %r8
	WORD $0x0149; BYTE $0xf8 // addq %rdi, %r8
	WORD $0x0149; BYTE $0xff // addq %rdi, %r15
	LONG $0x987d0148 // addq %rdi, -104(%rbp)
	LONG $0xb0458348; BYTE $0x20 // addq $32, -80(%rbp)
	LONG $0xa8558b48 // movq -88(%rbp), %rdx
	WORD $0x0148; BYTE $0xfa // addq %rdi, %rdx
	WORD $0x8948; BYTE $0xd7 // movq %rdx, %rdi
	LONG $0x88558b48 // movq -120(%rbp), %rdx
	WORD $0x3948; BYTE $0xd0 // cmpq %rdx, %rax
	LONG $0xfc4f8f0f; WORD $0xffff // jg .LBB49_8
	// .LBB49_38:
	WORD $0x894c; BYTE $0xda // movq %r11, %rdx
	WORD $0x894d; BYTE $0xf3 // movq %r14, %r11
	LONG $0x98858948; WORD $0xfffe; BYTE $0xff // movq %rax, -360(%rbp)
	LONG $0x08fb8348 // cmpq $8, %rbx
	LONG $0xa87d8948 // movq %rdi, -88(%rbp)
	WORD $0x187d // jge .LBB49_40
	WORD $0xff31 // xorl %edi, %edi
	LONG $0xb8758b4c // movq -72(%rbp), %r14
	LONG $0x000144e9; BYTE $0x00 // jmp .LBB49_42
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_40:
	WORD $0x8948; BYTE $0xf8 // movq %rdi, %rax
	LONG $0xb0558b4c // movq -80(%rbp), %r10
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0xb8758b4c // movq -72(%rbp), %r14
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_41:
	LONG $0x40880d0f; WORD $0xffff; BYTE $0xff // prefetchw -192(%rax)
	LONG $0x80480d0f // prefetchw -128(%rax)
	LONG $0xc0480d0f // prefetchw -64(%rax)
	WORD $0x0d0f; BYTE $0x08 // prefetchw (%rax)
	LONG $0x107dc1c4; BYTE $0x32 // vmovupd (%r10), %ymm6
	LONG $0x2a3c8d4b // leaq (%r10,%r13), %rdi
	LONG $0x107d81c4; WORD $0x2a3c // vmovupd (%r10,%r13), %ymm7
	LONG $0x107d41c4; WORD $0x3d44; BYTE $0x00 // vmovupd (%r13,%rdi), %ymm8
	WORD $0x014c; BYTE $0xef // addq %r13, %rdi
	LONG $0x107d41c4; WORD $0x3d4c; BYTE $0x00 // vmovupd (%r13,%rdi), %ymm9
	WORD $0x014c; BYTE $0xef // addq %r13, %rdi
	LONG $0x107d41c4; WORD $0x3d54; BYTE $0x00 // vmovupd (%r13,%rdi), %ymm10
	WORD $0x014c; BYTE $0xef // addq %r13, %rdi
	LONG $0x107d41c4; WORD $0x3d5c; BYTE $0x00 // vmovupd (%r13,%rdi), %ymm11
	WORD $0x014c; BYTE $0xef // addq %r13, %rdi
	LONG $0x107d41c4; WORD $0x3d64; BYTE $0x00 // vmovupd (%r13,%rdi), %ymm12
	WORD $0x014c; BYTE $0xef // addq %r13, %rdi
	LONG $0x107d41c4; WORD $0x3d6c; BYTE $0x00 // vmovupd (%r13,%rdi), %ymm13
	LONG $0xf7144cc5 // vunpcklps %ymm7, %ymm6, %ymm14
	LONG $0xf715ccc5 // vunpckhps %ymm7, %ymm6, %ymm6
	LONG $0x143cc1c4; BYTE $0xf9 // vunpcklps %ymm9, %ymm8, %ymm7
	LONG $0x153c41c4; BYTE $0xc1 // vunpckhps %ymm9, %ymm8, %ymm8
	LONG $0x142c41c4; BYTE $0xcb // vunpcklps %ymm11, %ymm10, %ymm9
	LONG $0x152c41c4; BYTE $0xd3 // vunpckhps %ymm11, %ymm10, %ymm10
	LONG $0x141c41c4; BYTE $0xdd // vunpcklps %ymm13, %ymm12, %ymm11
	LONG $0x151c41c4; BYTE $0xe5 // vunpckhps %ymm13, %ymm12, %ymm12
	LONG $0xef140dc5 // vunpcklpd %ymm7, %ymm14, %ymm13
	LONG $0xff158dc5 // vunpckhpd %ymm7, %ymm14, %ymm7
	LONG $0x144d41c4; BYTE $0xf0 // vunpcklpd %ymm8, %ymm6, %ymm14
	LONG $0x154dc1c4; BYTE $0xf0 // vunpckhpd %ymm8, %ymm6, %ymm6
	LONG $0x143541c4; BYTE $0xc3 // vunpcklpd %ymm11, %ymm9, %ymm8
	LONG $0x153541c4; BYTE $0xcb // vunpckhpd %ymm11, %ymm9, %ymm9
	LONG $0x142d41c4; BYTE $0xdc // vunpcklpd %ymm12, %ymm10, %ymm11
	LONG $0x152d41c4; BYTE $0xd4 // vunpckhpd %ymm12, %ymm10, %ymm10
	LONG $0x181543c4; WORD $0x01e0 // vinsertf128 $1, %xmm8, %ymm13, %ymm12
	LONG $0x117d41c4; WORD $0x9f24 // vmovupd %ymm12, (%r15,%rbx,4)
	LONG $0x061543c4; WORD $0x31c0 // vperm2f128 $49, %ymm8, %ymm13, %ymm8
	LONG $0x117d41c4; WORD $0x9804 // vmovupd %ymm8, (%r8,%rbx,4)
	LONG $0x184543c4; WORD $0x01c1 // vinsertf128 $1, %xmm9, %ymm7, %ymm8
	LONG $0x987d8b48 // movq -104(%rbp), %rdi
	LONG $0x04117dc5; BYTE $0x9f // vmovupd %ymm8, (%rdi,%rbx,4)
	LONG $0x0645c3c4; WORD $0x31f9 // vperm2f128 $49, %ymm9, %ymm7, %ymm7
	LONG $0x117dc1c4; WORD $0x9b3c // vmovupd %ymm7, (%r11,%rbx,4)
	LONG $0x180dc3c4; WORD $0x01fb // vinsertf128 $1, %xmm11, %ymm14, %ymm7
	LONG $0x3c11fdc5; BYTE $0x99 // vmovupd %ymm7, (%rcx,%rbx,4)
	LONG $0x060dc3c4; WORD $0x31fb // vperm2f128 $49, %ymm11, %ymm14, %ymm7
	LONG $0x3c11fdc5; BYTE $0x9a // vmovupd %ymm7, (%rdx,%rbx,4)
	LONG $0x184dc3c4; WORD $0x01fa // vinsertf128 $1, %xmm10, %ymm6, %ymm7
	LONG $0x3c11fdc5; BYTE $0x9e // vmovupd %ymm7, (%rsi,%rbx,4)
	LONG $0x064dc3c4; WORD $0x31f2 // vperm2f128 $49, %ymm10, %ymm6, %ymm6
	LONG $0x117dc1c4; WORD $0x9934 // vmovupd %ymm6, (%r9,%rbx,4)
	LONG $0x087b8d48 // leaq 8(%rbx), %rdi
	LONG $0x10c38348 // addq $16, %rbx
	LONG $0x9095034c; WORD $0xfffe; BYTE $0xff // addq -368(%rbp), %r10
	LONG $0x01000548; WORD $0x0000 // addq $256, %rax
	WORD $0x394c; BYTE $0xf3 // cmpq %r14, %rbx
	WORD $0x8948; BYTE $0xfb // movq %rdi, %rbx
	LONG $0xfed98e0f; WORD $0xffff // jle .LBB49_41
	// .LBB49_42:
	LONG $0xa085894c; WORD $0xfffe; BYTE $0xff // movq %r8, -352(%rbp)
	WORD $0x394c; BYTE $0xf7 // cmpq %r14, %rdi
	WORD $0x894c; BYTE $0xf3 // movq %r14, %rbx
	WORD $0x894d; BYTE $0xd8 // movq %r11, %r8
	WORD $0x8949; BYTE $0xd3 // movq %rdx, %r11
	LONG $0xfe308d0f; WORD $0xffff // jge .LBB49_37
	WORD $0x894c; BYTE $0xe8 // movq %r13, %rax
	LONG $0xc7af0f48 // imulq %rdi, %rax
	LONG $0xb0450348 // addq -80(%rbp), %rax
	LONG $0xbf148d4d // leaq (%r15,%rdi,4), %r10
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB49_44:
	WORD $0x894c; BYTE $0xd3 // movq %r10, %rbx
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB49_45:
	LONG $0x107aa1c4; WORD $0xb034 // vmovss (%rax,%r14,4), %xmm6
	LONG $0x3311fac5 // vmovss %xmm6, (%rbx)
	WORD $0xff49; BYTE $0xc6 // incq %r14
	WORD $0x014c; BYTE $0xe3 // addq %r12, %rbx
	LONG $0x08fe8349 // cmpq $8, %r14
	WORD $0xea75 // jne .LBB49_45
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0x04c28349 // addq $4, %r10
	LONG $0xb85d8b48 // movq -72(%rbp), %rbx
	WORD $0x3948; BYTE $0xdf // cmpq %rbx, %rdi
	WORD $0xc775 // jne .LBB49_44
	LONG $0xfffde2e9; BYTE $0xff // jmp .LBB49_37
	// .LBB49_47:
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0x00007ae9; BYTE $0x00 // jmp .LBB49_56
	// .LBB49_48:
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x75eb // jmp .LBB49_56
	// .LBB49_49:
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	LONG $0x90552b48 // subq -112(%rbp), %rdx
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	LONG $0x40858b4c; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %r8
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB49_50:
	LONG $0x48fdf162; WORD $0x3410; BYTE $0xbe // vmovupd (%rsi,%rdi,4), %zmm6
	LONG $0x48fdd162; WORD $0x3411; BYTE $0xbb // vmovupd %zmm6, (%r11,%rdi,4)
	LONG $0x10c78348 // addq $16, %rdi
	WORD $0x3949; BYTE $0xf8 // cmpq %rdi, %r8
	WORD $0xe975 // jne .LBB49_50
	LONG $0x907d8348; BYTE $0x00 // cmpq $0, -112(%rbp)
	LONG $0xf93e840f; WORD $0xffff // je .LBB49_2
	LONG $0x04907d83 // cmpl $4, -112(%rbp)
	WORD $0x5072 // jb .LBB49_57
	// .LBB49_53:
	LONG $0x80452b48 // subq -128(%rbp), %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	WORD $0x0148; BYTE $0xca // addq %rcx, %rdx
	LONG $0x388d8b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rcx
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_54:
	LONG $0x3410f9c5; BYTE $0x96 // vmovupd (%rsi,%rdx,4), %xmm6
	LONG $0x1179c1c4; WORD $0x9334 // vmovupd %xmm6, (%r11,%rdx,4)
	LONG $0x04c28348 // addq $4, %rdx
	WORD $0x3948; BYTE $0xd1 // cmpq %rdx, %rcx
	WORD $0xec75 // jne .LBB49_54
	LONG $0x807d8348; BYTE $0x00 // cmpq $0, -128(%rbp)
	LONG $0xf901840f; WORD $0xffff // je .LBB49_2
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB49_56:
	LONG $0x3410fac5; BYTE $0x86 // vmovss (%rsi,%rax,4), %xmm6
	LONG $0x117ac1c4; WORD $0x8334 // vmovss %xmm6, (%r11,%rax,4)
	WORD $0xff48; BYTE $0xc0 // incq %rax
	WORD $0x3949; BYTE $0xc6 // cmpq %rax, %r14
	WORD $0xed75 // jne .LBB49_56
	LONG $0xfff8e8e9; BYTE $0xff // jmp .LBB49_2
	// .LBB49_57:
	WORD $0x0148; BYTE $0xd1 // addq %rdx, %rcx
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0xe0eb // jmp .LBB49_56
	// .LBB49_58:
	LONG $0x48c48148; WORD $0x0001; BYTE $0x00 // addq $328, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// spread:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x317e // jle .LBB50_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB50_2:
	LONG $0x487df262; WORD $0x0418; BYTE $0xb2 // vbroadcastss (%rdx,%rsi,4), %zmm0
	LONG $0x487cf162; WORD $0x0129 // vmovaps %zmm0, (%rcx)
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x40c18348 // addq $64, %rcx
	WORD $0x3948; BYTE $0xf0 // cmpq %rsi, %rax
	WORD $0xe775 // jne .LBB50_2
	BYTE $0x5d // popq %rbp
	// .LBB50_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x9066 // nothing, up to a multiple of 16

	// move:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00898e0f; WORD $0x0000 // jle .LBB51_5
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
	WORD $0x12eb // jmp .LBB51_2
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB51_3:
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0x3949; BYTE $0xc2 // cmpq %rax, %r10
	WORD $0x4874 // je .LBB51_4
	// .LBB51_2:
	WORD $0x8949; BYTE $0xcb // movq %rcx, %r11
	WORD $0x8948; BYTE $0xfb // movq %rdi, %rbx
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	WORD $0xed7e // jle .LBB51_3
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB51_6:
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
	WORD $0xd275 // jne .LBB51_6
	WORD $0xb0eb // jmp .LBB51_3
	// .LBB51_4:
	BYTE $0x5b // popq %rbx
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB51_5:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16

	// sum:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00ae8e0f; WORD $0x0000 // jle .LBB52_8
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
	WORD $0x11eb // jmp .LBB52_2
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB52_6:
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	WORD $0x014d; BYTE $0xc3 // addq %r8, %r11
	WORD $0x3948; BYTE $0xc3 // cmpq %rax, %rbx
	WORD $0x5374 // je .LBB52_7
	// .LBB52_2:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xed7e // jle .LBB52_6
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x1beb // jmp .LBB52_4
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB52_5:
	LONG $0x487cf162; WORD $0x0229 // vmovaps %zmm0, (%rdx)
	LONG $0x40c28348 // addq $64, %rdx
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x3949; BYTE $0xcf // cmpq %rcx, %r15
	WORD $0xca74 // je .LBB52_6
	// .LBB52_4:
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x487cb162; WORD $0x0428; BYTE $0x26 // vmovaps (%rsi,%r12), %zmm0
	WORD $0x894d; BYTE $0xf4 // movq %r14, %r12
	WORD $0x894d; BYTE $0xcd // movq %r9, %r13
	LONG $0x02ff8348 // cmpq $2, %rdi
	WORD $0xd07c // jl .LBB52_5
	// .LBB52_9:
	LONG $0x487cd162; WORD $0x0458; BYTE $0x24 // vaddps (%r12), %zmm0, %zmm0
	WORD $0x014d; BYTE $0xd4 // addq %r10, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xf175 // jne .LBB52_9
	WORD $0xbfeb // jmp .LBB52_5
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
	BYTE $0x90 // nothing, up to a multiple of 16

	// multiply:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00ae8e0f; WORD $0x0000 // jle .LBB53_8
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
	WORD $0x11eb // jmp .LBB53_2
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB53_6:
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	WORD $0x014d; BYTE $0xc3 // addq %r8, %r11
	WORD $0x3948; BYTE $0xc3 // cmpq %rax, %rbx
	WORD $0x5374 // je .LBB53_7
	// .LBB53_2:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xed7e // jle .LBB53_6
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x1beb // jmp .LBB53_4
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB53_5:
	LONG $0x487cf162; WORD $0x0229 // vmovaps %zmm0, (%rdx)
	LONG $0x40c28348 // addq $64, %rdx
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x3949; BYTE $0xcf // cmpq %rcx, %r15
	WORD $0xca74 // je .LBB53_6
	// .LBB53_4:
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x487cb162; WORD $0x0428; BYTE $0x26 // vmovaps (%rsi,%r12), %zmm0
	WORD $0x894d; BYTE $0xf4 // movq %r14, %r12
	WORD $0x894d; BYTE $0xcd // movq %r9, %r13
	LONG $0x02ff8348 // cmpq $2, %rdi
	WORD $0xd07c // jl .LBB53_5
	// .LBB53_9:
	LONG $0x487cd162; WORD $0x0459; BYTE $0x24 // vmulps (%r12), %zmm0, %zmm0
	WORD $0x014d; BYTE $0xd4 // addq %r10, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xf175 // jne .LBB53_9
	WORD $0xbfeb // jmp .LBB53_5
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
	BYTE $0x90 // nothing, up to a multiple of 16

	// most:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00d28e0f; WORD $0x0000 // jle .LBB54_8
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
	WORD $0x1deb // jmp .LBB54_2
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB54_6:
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	WORD $0x014d; BYTE $0xc3 // addq %r8, %r11
	WORD $0x3948; BYTE $0xc3 // cmpq %rax, %rbx
	WORD $0x6774 // je .LBB54_7
	// .LBB54_2:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xed7e // jle .LBB54_6
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x1beb // jmp .LBB54_4
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB54_5:
	LONG $0x487cf162; WORD $0x0a29 // vmovaps %zmm1, (%rdx)
	LONG $0x40c28348 // addq $64, %rdx
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x3949; BYTE $0xcf // cmpq %rcx, %r15
	WORD $0xca74 // je .LBB54_6
	// .LBB54_4:
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x487cb162; WORD $0x0c28; BYTE $0x26 // vmovaps (%rsi,%r12), %zmm1
	WORD $0x894d; BYTE $0xf4 // movq %r14, %r12
	WORD $0x894d; BYTE $0xcd // movq %r9, %r13
	LONG $0x02ff8348 // cmpq $2, %rdi
	WORD $0xd07c // jl .LBB54_5
	// .LBB54_9:
	LONG $0x487cd162; WORD $0x1428; BYTE $0x24 // vmovaps (%r12), %zmm2
	LONG $0x4874f162; WORD $0xc8c2; BYTE $0x07 // vcmpordps %zmm0, %zmm1, %k1
	LONG $0x496cf162; WORD $0xc9c2; BYTE $0x05 // vcmpnltps %zmm1, %zmm2, %k1 {%k1}
	LONG $0x497cf162; WORD $0xca28 // vmovaps %zmm2, %zmm1 {%k1}
	WORD $0x014d; BYTE $0xd4 // addq %r10, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xdd75 // jne .LBB54_9
	WORD $0xabeb // jmp .LBB54_5
	// .LBB54_7:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB54_8:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16

	// least:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00d28e0f; WORD $0x0000 // jle .LBB55_8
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
	WORD $0x1deb // jmp .LBB55_2
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB55_6:
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	WORD $0x014d; BYTE $0xc3 // addq %r8, %r11
	WORD $0x3948; BYTE $0xc3 // cmpq %rax, %rbx
	WORD $0x6774 // je .LBB55_7
	// .LBB55_2:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xed7e // jle .LBB55_6
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x1beb // jmp .LBB55_4
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB55_5:
	LONG $0x487cf162; WORD $0x0a29 // vmovaps %zmm1, (%rdx)
	LONG $0x40c28348 // addq $64, %rdx
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x3949; BYTE $0xcf // cmpq %rcx, %r15
	WORD $0xca74 // je .LBB55_6
	// .LBB55_4:
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x487cb162; WORD $0x0c28; BYTE $0x26 // vmovaps (%rsi,%r12), %zmm1
	WORD $0x894d; BYTE $0xf4 // movq %r14, %r12
	WORD $0x894d; BYTE $0xcd // movq %r9, %r13
	LONG $0x02ff8348 // cmpq $2, %rdi
	WORD $0xd07c // jl .LBB55_5
	// .LBB55_9:
	LONG $0x487cd162; WORD $0x1428; BYTE $0x24 // vmovaps (%r12), %zmm2
	LONG $0x4874f162; WORD $0xc8c2; BYTE $0x07 // vcmpordps %zmm0, %zmm1, %k1
	LONG $0x4974f162; WORD $0xcac2; BYTE $0x05 // vcmpnltps %zmm2, %zmm1, %k1 {%k1}
	LONG $0x497cf162; WORD $0xca28 // vmovaps %zmm2, %zmm1 {%k1}
	WORD $0x014d; BYTE $0xd4 // addq %r10, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xdd75 // jne .LBB55_9
	WORD $0xabeb // jmp .LBB55_5
	// .LBB55_7:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB55_8:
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
	LONG $0x00bd8e0f; WORD $0x0000 // jle .LBB56_9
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
	QUAD $0x74cb0d66487df162; WORD $0x0000 // vpcmpgtd .LCPI56_0(%rip), %zmm0, %k1
	WORD $0x8948; BYTE $0xd3 // movq %rdx, %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	WORD $0x1beb // jmp .LBB56_2
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB56_7:
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x487c9162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm0, (%r8,%r14)
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x0149; BYTE $0xc9 // addq %rcx, %r9
	WORD $0x3949; BYTE $0xc3 // cmpq %rax, %r11
	WORD $0x4a74 // je .LBB56_8
	// .LBB56_2:
	LONG $0xc0eff9c5 // vpxor %xmm0, %xmm0, %xmm0
	WORD $0x3948; BYTE $0xfe // cmpq %rdi, %rsi
	WORD $0x0e74 // je .LBB56_4
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x48fd9162; WORD $0x046f; BYTE $0x30 // vmovdqa64 (%r8,%r14), %zmm0
	// .LBB56_4:
	WORD $0x894d; BYTE $0xce // movq %r9, %r14
	WORD $0x8949; BYTE $0xd7 // movq %rdx, %r15
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0x147e // jle .LBB56_5
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB56_10:
	LONG $0x487cd162; WORD $0x0658 // vaddps (%r14), %zmm0, %zmm0
	LONG $0x40c68349 // addq $64, %r14
	WORD $0xff49; BYTE $0xcf // decq %r15
	WORD $0xf175 // jne .LBB56_10
	// .LBB56_5:
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	WORD $0xac74 // je .LBB56_7
	LONG $0xc97dd162; WORD $0x0c6f; BYTE $0x19 // vmovdqa32 (%r9,%rbx), %zmm1 {%k1} {z}
	LONG $0x487cf162; WORD $0xc158 // vaddps %zmm1, %zmm0, %zmm0
	WORD $0x9deb // jmp .LBB56_7
	// .LBB56_8:
	BYTE $0x5b // popq %rbx
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB56_9:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// gather:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x03d48e0f; WORD $0x0000 // jle .LBB57_17
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x08f88348 // cmpq $8, %rax
	WORD $0x2172 // jb .LBB57_2
	LONG $0x81348d48 // leaq (%rcx,%rax,4), %rsi
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x0148; BYTE $0xd7 // addq %rdx, %rdi
	WORD $0x3948; BYTE $0xf9 // cmpq %rdi, %rcx
	LONG $0xc7920f40 // setb %dil
	WORD $0x3948; BYTE $0xf2 // cmpq %rsi, %rdx
	LONG $0xc6920f40 // setb %sil
	WORD $0x8440; BYTE $0xf7 // testb %sil, %dil
	WORD $0x0774 // je .LBB57_5
	// .LBB57_2:
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x00033de9; BYTE $0x00 // jmp .LBB57_14
	// .LBB57_5:
	QUAD $0xfffffffffff0b849; WORD $0x7fff // movabsq $9223372036854775792, %r8
	LONG $0x10f88348 // cmpq $16, %rax
	LONG $0x017f830f; WORD $0x0000 // jae .LBB57_9
	WORD $0xf631 // xorl %esi, %esi
	WORD $0x8948; BYTE $0xd7 // movq %rdx, %rdi
	// .LBB57_7:
	WORD $0x8949; BYTE $0xf1 // movq %rsi, %r9
	LONG $0x08c08349 // addq $8, %r8
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	WORD $0x2148; BYTE $0xc6 // andq %rax, %rsi
	WORD $0x8949; BYTE $0xf0 // movq %rsi, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x014c; BYTE $0xc2 // addq %r8, %rdx
	QUAD $0x000074710528fcc5 // vmovaps .LCPI57_1(%rip), %ymm0
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB57_8:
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
	LONG $0xfeab850f; WORD $0xffff // jne .LBB57_8
	LONG $0x000201e9; BYTE $0x00 // jmp .LBB57_15
	// .LBB57_9:
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	WORD $0x214c; BYTE $0xc6 // andq %r8, %rsi
	WORD $0x8949; BYTE $0xf1 // movq %rsi, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x0a3c8d4a // leaq (%rdx,%r9), %rdi
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	QUAD $0x72980528487cf162; WORD $0x0000 // vmovaps .LCPI57_0(%rip), %zmm0
	WORD $0x8949; BYTE $0xd3 // movq %rdx, %r11
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB57_10:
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
	LONG $0xfe8c850f; WORD $0xffff // jne .LBB57_10
	WORD $0x3948; BYTE $0xf0 // cmpq %rsi, %rax
	WORD $0x6774 // je .LBB57_16
	WORD $0x08a8 // testb $8, %al
	LONG $0xfcdf850f; WORD $0xffff // jne .LBB57_7
	WORD $0x014c; BYTE $0xca // addq %r9, %rdx
	// .LBB57_14:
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
	// .LBB57_15:
	WORD $0x3948; BYTE $0xf0 // cmpq %rsi, %rax
	WORD $0xa475 // jne .LBB57_14
	// .LBB57_16:
	BYTE $0x5d // popq %rbp
	// .LBB57_17:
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
	LONG $0x50ec8148; WORD $0x0001; BYTE $0x00 // subq $336, %rsp
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x504f8b48 // movq 80(%rdi), %rcx
	LONG $0xf0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -272(%rbp)
	LONG $0x04e0c148 // shlq $4, %rax
	LONG $0xd8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -296(%rbp)
	LONG $0xc6af0f48 // imulq %rsi, %rax
	WORD $0x2948; BYTE $0xc1 // subq %rax, %rcx
	LONG $0x58478b4c // movq 88(%rdi), %r8
	LONG $0x68478b48 // movq 104(%rdi), %rax
	LONG $0x40858948; WORD $0xffff; BYTE $0xff // movq %rax, -192(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x58bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -168(%rbp)
	LONG $0xf8b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -264(%rbp)
	WORD $0x0f74 // je .LBB58_1
	LONG $0x38476348 // movslq 56(%rdi), %rax
	WORD $0x3948; BYTE $0xc6 // cmpq %rax, %rsi
	WORD $0x940f; BYTE $0xc0 // sete %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	WORD $0x07eb // jmp .LBB58_3
	// .LBB58_1:
	LONG $0x00d445c7; WORD $0x0000; BYTE $0x00 // movl $0, -44(%rbp)
	// .LBB58_3:
	LONG $0xd8858b48; WORD $0xfffe; BYTE $0xff // movq -296(%rbp), %rax
	WORD $0x3948; BYTE $0xc1 // cmpq %rax, %rcx
	LONG $0xc84d0f48 // cmovgeq %rax, %rcx
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x0f238e0f; WORD $0x0000 // jle .LBB58_48
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	LONG $0x07e7c148 // shlq $7, %rdi
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0x09e0c148 // shlq $9, %rax
	LONG $0x00858948; WORD $0xffff; BYTE $0xff // movq %rax, -256(%rbp)
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	LONG $0x06e5c149 // shlq $6, %r13
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0x08e0c148 // shlq $8, %rax
	LONG $0xa0458948 // movq %rax, -96(%rbp)
	LONG $0x000c8d4f // leaq (%r8,%r8), %r9
	LONG $0x40148d4f // leaq (%r8,%r8,2), %r10
	LONG $0x80348d4f // leaq (%r8,%r8,4), %r14
	LONG $0xf0958b48; WORD $0xfffe; BYTE $0xff // movq -272(%rbp), %rdx
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0x07e0c148 // shlq $7, %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0xa0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -352(%rbp)
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0x0de0c148 // shlq $13, %rax
	LONG $0xc0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -320(%rbp)
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0x0ce0c148 // shlq $12, %rax
	LONG $0x90858948; WORD $0xfffe; BYTE $0xff // movq %rax, -368(%rbp)
	WORD $0x8948; BYTE $0xd6 // movq %rdx, %rsi
	LONG $0x0ae6c148 // shlq $10, %rsi
	WORD $0x8949; BYTE $0xd3 // movq %rdx, %r11
	LONG $0x0be3c149 // shlq $11, %r11
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0xb055894c // movq %r10, -80(%rbp)
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0xa84d894c // movq %r9, -88(%rbp)
	QUAD $0x00000000850c8d4e // leaq (,%r8,4), %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x58858b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rax
	LONG $0x28408b48 // movq 40(%rax), %rax
	LONG $0xe8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -280(%rbp)
	LONG $0x7f048d48 // leaq (%rdi,%rdi,2), %rax
	LONG $0x08858948; WORD $0xffff; BYTE $0xff // movq %rax, -248(%rbp)
	LONG $0xc0c06949; WORD $0x0001; BYTE $0x00 // imulq $448, %r8, %rax
	LONG $0x10858948; WORD $0xffff; BYTE $0xff // movq %rax, -240(%rbp)
	QUAD $0x00000000ed048d4a // leaq (,%r13,8), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0x18858948; WORD $0xffff; BYTE $0xff // movq %rax, -232(%rbp)
	LONG $0x987d8948 // movq %rdi, -104(%rbp)
	LONG $0xbf048d48 // leaq (%rdi,%rdi,4), %rax
	LONG $0x20858948; WORD $0xffff; BYTE $0xff // movq %rax, -224(%rbp)
	LONG $0xc0c06949; WORD $0x0002; BYTE $0x00 // imulq $704, %r8, %rax
	LONG $0x28858948; WORD $0xffff; BYTE $0xff // movq %rax, -216(%rbp)
	QUAD $0x000000006d048d4a // leaq (,%r13,2), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0xb8458948 // movq %rax, -72(%rbp)
	LONG $0xad448d4b; BYTE $0x00 // leaq (%r13,%r13,4), %rax
	LONG $0xc0458948 // movq %rax, -64(%rbp)
	LONG $0x761c8d48 // leaq (%rsi,%rsi,2), %rbx
	LONG $0x000008bf; BYTE $0x00 // movl $8, %edi
	WORD $0xc031 // xorl %eax, %eax
	LONG $0xa8b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -344(%rbp)
	WORD $0x8949; BYTE $0xf2 // movq %rsi, %r10
	LONG $0x989d894c; WORD $0xfffe; BYTE $0xff // movq %r11, -360(%rbp)
	WORD $0xf631 // xorl %esi, %esi
	LONG $0xc86d894c // movq %r13, -56(%rbp)
	LONG $0x48b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -184(%rbp)
	WORD $0x894d; BYTE $0xcf // movq %r9, %r15
	LONG $0x904d894c // movq %r9, -112(%rbp)
	LONG $0x5085894c; WORD $0xffff; BYTE $0xff // movq %r8, -176(%rbp)
	WORD $0x46eb // jmp .LBB58_6
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_5:
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	LONG $0xb0bd8b48; WORD $0xfffe; BYTE $0xff // movq -336(%rbp), %rdi
	LONG $0x08c78348 // addq $8, %rdi
	LONG $0xc0858b48; WORD $0xfffe; BYTE $0xff // movq -320(%rbp), %rax
	LONG $0xd0b58b48; WORD $0xfffe; BYTE $0xff // movq -304(%rbp), %rsi
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	WORD $0x0148; BYTE $0xc3 // addq %rax, %rbx
	WORD $0x0149; BYTE $0xc3 // addq %rax, %r11
	WORD $0x0149; BYTE $0xc2 // addq %rax, %r10
	LONG $0x50858b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r8
	LONG $0xb8858b48; WORD $0xfffe; BYTE $0xff // movq -328(%rbp), %rax
	WORD $0x394c; BYTE $0xc0 // cmpq %r8, %rax
	LONG $0x0d988d0f; WORD $0x0000 // jge .LBB58_48
	// .LBB58_6:
	LONG $0xd0b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -304(%rbp)
	WORD $0x3949; BYTE $0xf8 // cmpq %rdi, %r8
	LONG $0xb0bd8948; WORD $0xfffe; BYTE $0xff // movq %rdi, -336(%rbp)
	LONG $0xf84c0f49 // cmovlq %r8, %rdi
	LONG $0x88bd8948; WORD $0xfffe; BYTE $0xff // movq %rdi, -376(%rbp)
	LONG $0x38858948; WORD $0xffff; BYTE $0xff // movq %rax, -200(%rbp)
	LONG $0x08c08348 // addq $8, %rax
	WORD $0x394c; BYTE $0xc0 // cmpq %r8, %rax
	LONG $0xb8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -328(%rbp)
	LONG $0xc04c0f4c // cmovlq %rax, %r8
	LONG $0x6885894c; WORD $0xffff; BYTE $0xff // movq %r8, -152(%rbp)
	QUAD $0x00fffffee8bd8348 // cmpq $0, -280(%rbp)
	WORD $0x894c; BYTE $0xfe // movq %r15, %rsi
	LONG $0xff748e0f; WORD $0xffff // jle .LBB58_5
	LONG $0x38858b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rax
	LONG $0x04c88348 // orq $4, %rax
	LONG $0xe0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -288(%rbp)
	QUAD $0x000000008045c748 // movq $0, -128(%rbp)
	QUAD $0x000000008845c748 // movq $0, -120(%rbp)
	LONG $0xc89d8948; WORD $0xfffe; BYTE $0xff // movq %rbx, -312(%rbp)
	WORD $0x39eb // jmp .LBB58_8
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_47:
	LONG $0x88758b48 // movq -120(%rbp), %rsi
	LONG $0x06c68348 // addq $6, %rsi
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0xa0850348; WORD $0xfffe; BYTE $0xff // addq -352(%rbp), %rax
	LONG $0x80458948 // movq %rax, -128(%rbp)
	LONG $0x88758948 // movq %rsi, -120(%rbp)
	LONG $0xe8b53b48; WORD $0xfffe; BYTE $0xff // cmpq -280(%rbp), %rsi
	LONG $0xc86d8b4c // movq -56(%rbp), %r13
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	LONG $0xff108d0f; WORD $0xffff // jge .LBB58_5
	// .LBB58_8:
	LONG $0x38858b4c; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %r8
	LONG $0xe0858b48; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %rax
	LONG $0x68853b48; WORD $0xffff; BYTE $0xff // cmpq -152(%rbp), %rax
	LONG $0x02a58e0f; WORD $0x0000 // jle .LBB58_9
	// .LBB58_19:
	LONG $0x02788d49 // leaq 2(%r8), %rdi
	LONG $0x68bd3b48; WORD $0xffff; BYTE $0xff // cmpq -152(%rbp), %rdi
	LONG $0x08e48e0f; WORD $0x0000 // jle .LBB58_20
	// .LBB58_32:
	LONG $0x68853b4c; WORD $0xffff; BYTE $0xff // cmpq -152(%rbp), %r8
	WORD $0x9b7d // jge .LBB58_47
	LONG $0x88458b48 // movq -120(%rbp), %rax
	QUAD $0xffffff5085af0f48 // imulq -176(%rbp), %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x40bd8b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rdi
	LONG $0x07348d48 // leaq (%rdi,%rax), %rsi
	LONG $0x60b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -160(%rbp)
	LONG $0x58bd8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rdi
	LONG $0x08470348 // addq 8(%rdi), %rax
	LONG $0x18778b48 // movq 24(%rdi), %rsi
	LONG $0x78b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -136(%rbp)
	LONG $0x60778b48 // movq 96(%rdi), %rsi
	LONG $0x70b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -144(%rbp)
	LONG $0x10678b4c // movq 16(%rdi), %r12
	LONG $0x8065034c // addq -128(%rbp), %r12
	LONG $0x000096e9; BYTE $0x00 // jmp .LBB58_34
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_45:
	LONG $0x486cf162; WORD $0x1758 // vaddps (%rdi), %zmm2, %zmm2
	LONG $0xc8458b4c // movq -56(%rbp), %r8
	LONG $0x4864b162; WORD $0x1c58; BYTE $0x07 // vaddps (%rdi,%r8), %zmm3, %zmm3
	LONG $0xa84d8b4c // movq -88(%rbp), %r9
	LONG $0x4874b162; WORD $0x0c58; BYTE $0x0f // vaddps (%rdi,%r9), %zmm1, %zmm1
	LONG $0xb0758b4c // movq -80(%rbp), %r14
	LONG $0x485cb162; WORD $0x2458; BYTE $0x37 // vaddps (%rdi,%r14), %zmm4, %zmm4
	LONG $0x487cf162; WORD $0x0458; BYTE $0x37 // vaddps (%rdi,%rsi), %zmm0, %zmm0
	WORD $0x8948; BYTE $0xf3 // movq %rsi, %rbx
	LONG $0x48b58b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rsi
	LONG $0x4854f162; WORD $0x2c58; BYTE $0x37 // vaddps (%rdi,%rsi), %zmm5, %zmm5
	// .LBB58_46:
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x487cd162; WORD $0x5529; BYTE $0x00 // vmovaps %zmm2, (%r13)
	QUAD $0x00055c29487c9162 // vmovaps %zmm3, (%r13,%r8)
	WORD $0x894d; BYTE $0xf8 // movq %r15, %r8
	QUAD $0x000d4c29487c9162 // vmovaps %zmm1, (%r13,%r9)
	QUAD $0x00356429487c9162 // vmovaps %zmm4, (%r13,%r14)
	QUAD $0x001d4429487cd162 // vmovaps %zmm0, (%r13,%rbx)
	QUAD $0x00356c29487cd162 // vmovaps %zmm5, (%r13,%rsi)
	LONG $0x88bd3b4c; WORD $0xfffe; BYTE $0xff // cmpq -376(%rbp), %r15
	WORD $0x8949; BYTE $0xf6 // movq %rsi, %r14
	LONG $0xc89d8b48; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %rbx
	LONG $0xfeb5840f; WORD $0xffff // je .LBB58_47
	// .LBB58_34:
	WORD $0x894d; BYTE $0xc7 // movq %r8, %r15
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x38048d4c // leaq (%rax,%rdi), %r8
	LONG $0x08b58b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rsi
	LONG $0x0c0d0f42; BYTE $0x06 // prefetchw (%rsi,%r8)
	LONG $0x10b58b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rsi
	LONG $0x0c0d0f42; BYTE $0x06 // prefetchw (%rsi,%r8)
	LONG $0x008d8b4c; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %r9
	LONG $0x0c0d0f43; BYTE $0x01 // prefetchw (%r9,%r8)
	LONG $0x18b58b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rsi
	LONG $0x0c0d0f42; BYTE $0x06 // prefetchw (%rsi,%r8)
	LONG $0x20b58b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rsi
	LONG $0x0c0d0f42; BYTE $0x06 // prefetchw (%rsi,%r8)
	LONG $0x28b58b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rsi
	LONG $0x0c0d0f42; BYTE $0x06 // prefetchw (%rsi,%r8)
	LONG $0x60bd0348; WORD $0xffff; BYTE $0xff // addq -160(%rbp), %rdi
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	LONG $0xef450f4c // cmovneq %rdi, %r13
	WORD $0x2e74 // je .LBB58_36
	WORD $0x0d0f; BYTE $0x0f // prefetchw (%rdi)
	LONG $0xc84d8b4c // movq -56(%rbp), %r9
	LONG $0x0c0d0f42; BYTE $0x0f // prefetchw (%rdi,%r9)
	LONG $0x984d8b4c // movq -104(%rbp), %r9
	LONG $0x0c0d0f42; BYTE $0x0f // prefetchw (%rdi,%r9)
	LONG $0xb8758b48 // movq -72(%rbp), %rsi
	LONG $0x370c0d0f // prefetchw (%rdi,%rsi)
	LONG $0xa04d8b4c // movq -96(%rbp), %r9
	LONG $0x0c0d0f42; BYTE $0x0f // prefetchw (%rdi,%r9)
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0x370c0d0f // prefetchw (%rdi,%rsi)
	// .LBB58_36:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x70b58b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rsi
	LONG $0xf8b53948; WORD $0xfffe; BYTE $0xff // cmpq %rsi, -264(%rbp)
	WORD $0x3d74 // je .LBB58_38
	LONG $0x487cd162; WORD $0x1028 // vmovaps (%r8), %zmm2
	LONG $0xc8758b48 // movq -56(%rbp), %rsi
	LONG $0x487cd162; WORD $0x1c28; BYTE $0x30 // vmovaps (%r8,%rsi), %zmm3
	LONG $0x98758b48 // movq -104(%rbp), %rsi
	LONG $0x487cd162; WORD $0x0c28; BYTE $0x30 // vmovaps (%r8,%rsi), %zmm1
	LONG $0xb8758b48 // movq -72(%rbp), %rsi
	LONG $0x487cd162; WORD $0x2428; BYTE $0x30 // vmovaps (%r8,%rsi), %zmm4
	LONG $0xa0758b48 // movq -96(%rbp), %rsi
	LONG $0x487cd162; WORD $0x0428; BYTE $0x30 // vmovaps (%r8,%rsi), %zmm0
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0x487cd162; WORD $0x2c28; BYTE $0x30 // vmovaps (%r8,%rsi), %zmm5
	// .LBB58_38:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	WORD $0x6b7e // jle .LBB58_41
	WORD $0x894d; BYTE $0xf8 // movq %r15, %r8
	QUAD $0xfffffed885af0f4c // imulq -296(%rbp), %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x7885034c; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %r8
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB58_40:
	LONG $0x8c348d4f // leaq (%r12,%r9,4), %r14
	LONG $0x487cd162; WORD $0x3028 // vmovaps (%r8), %zmm6
	LONG $0x584d9262; WORD $0x14b8; BYTE $0x8c // vfmadd231ps (%r12,%r9,4){1to16}, %zmm6, %zmm2
	LONG $0x584db262; WORD $0x1cb8; BYTE $0x32 // vfmadd231ps (%rdx,%r14){1to16}, %zmm6, %zmm3
	WORD $0x0149; BYTE $0xd6 // addq %rdx, %r14
	LONG $0x584db262; WORD $0x0cb8; BYTE $0x32 // vfmadd231ps (%rdx,%r14){1to16}, %zmm6, %zmm1
	WORD $0x0149; BYTE $0xd6 // addq %rdx, %r14
	LONG $0x584db262; WORD $0x24b8; BYTE $0x32 // vfmadd231ps (%rdx,%r14){1to16}, %zmm6, %zmm4
	WORD $0x0149; BYTE $0xd6 // addq %rdx, %r14
	LONG $0x584db262; WORD $0x04b8; BYTE $0x32 // vfmadd231ps (%rdx,%r14){1to16}, %zmm6, %zmm0
	WORD $0x0149; BYTE $0xd6 // addq %rdx, %r14
	LONG $0x584db262; WORD $0x2cb8; BYTE $0x32 // vfmadd231ps (%rdx,%r14){1to16}, %zmm6, %zmm5
	WORD $0xff49; BYTE $0xc1 // incq %r9
	LONG $0x40c08349 // addq $64, %r8
	WORD $0x394c; BYTE $0xc9 // cmpq %r9, %rcx
	WORD $0xb475 // jne .LBB58_40
	// .LBB58_41:
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0xfdfa850f; WORD $0xffff // jne .LBB58_45
	LONG $0xc8458b4c // movq -56(%rbp), %r8
	LONG $0xa84d8b4c // movq -88(%rbp), %r9
	LONG $0xb0758b4c // movq -80(%rbp), %r14
	WORD $0x8948; BYTE $0xf3 // movq %rsi, %rbx
	LONG $0x48b58b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rsi
	LONG $0xfffe1ee9; BYTE $0xff // jmp .LBB58_46
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_9:
	LONG $0x887d8b48 // movq -120(%rbp), %rdi
	QUAD $0xffffff50bdaf0f48 // imulq -176(%rbp), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x40858b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rax
	WORD $0x0148; BYTE $0xf8 // addq %rdi, %rax
	LONG $0x78858948; WORD $0xffff; BYTE $0xff // movq %rax, -136(%rbp)
	LONG $0x58858b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rax
	LONG $0x08780348 // addq 8(%rax), %rdi
	LONG $0x70bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -144(%rbp)
	LONG $0x18788b48 // movq 24(%rax), %rdi
	LONG $0x60408b4c // movq 96(%rax), %r8
	LONG $0x3085894c; WORD $0xffff; BYTE $0xff // movq %r8, -208(%rbp)
	LONG $0x10488b4c // movq 16(%rax), %r9
	LONG $0x804d034c // addq -128(%rbp), %r9
	LONG $0xe0858b48; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %rax
	LONG $0x38858b4c; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %r8
	LONG $0x0001a2e9; BYTE $0x00 // jmp .LBB58_10
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_30:
	LONG $0x48245162; WORD $0x1f58 // vaddps (%r15), %zmm11, %zmm11
	LONG $0x481c5162; WORD $0x6758; BYTE $0x01 // vaddps 64(%r15), %zmm12, %zmm12
	LONG $0x482c5162; WORD $0x5758; BYTE $0x02 // vaddps 128(%r15), %zmm10, %zmm10
	LONG $0x48145162; WORD $0x6f58; BYTE $0x03 // vaddps 192(%r15), %zmm13, %zmm13
	LONG $0xc86d8b4c // movq -56(%rbp), %r13
	LONG $0x48341162; WORD $0x0c58; BYTE $0x2f // vaddps (%r15,%r13), %zmm9, %zmm9
	QUAD $0x012f7458480c1162 // vaddps 64(%r15,%r13), %zmm14, %zmm14
	QUAD $0x022f4458483c1162 // vaddps 128(%r15,%r13), %zmm8, %zmm8
	QUAD $0x032f7c5848041162 // vaddps 192(%r15,%r13), %zmm15, %zmm15
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0x4844d162; WORD $0x3c58; BYTE $0x07 // vaddps (%r15,%rax), %zmm7, %zmm7
	QUAD $0x01074458407cc162 // vaddps 64(%r15,%rax), %zmm16, %zmm16
	QUAD $0x02077458484cd162 // vaddps 128(%r15,%rax), %zmm6, %zmm6
	QUAD $0x03074c584074c162 // vaddps 192(%r15,%rax), %zmm17, %zmm17
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	LONG $0x48549162; WORD $0x2c58; BYTE $0x07 // vaddps (%r15,%r8), %zmm5, %zmm5
	QUAD $0x01075458406c8162 // vaddps 64(%r15,%r8), %zmm18, %zmm18
	QUAD $0x02076458485c9162 // vaddps 128(%r15,%r8), %zmm4, %zmm4
	QUAD $0x03075c5840648162 // vaddps 192(%r15,%r8), %zmm19, %zmm19
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	LONG $0x4864d162; WORD $0x1c58; BYTE $0x37 // vaddps (%r15,%rsi), %zmm3, %zmm3
	QUAD $0x01376458405cc162 // vaddps 64(%r15,%rsi), %zmm20, %zmm20
	QUAD $0x02375458486cd162 // vaddps 128(%r15,%rsi), %zmm2, %zmm2
	QUAD $0x03376c584054c162 // vaddps 192(%r15,%rsi), %zmm21, %zmm21
	LONG $0x48749162; WORD $0x0c58; BYTE $0x37 // vaddps (%r15,%r14), %zmm1, %zmm1
	QUAD $0x01377458404c8162 // vaddps 64(%r15,%r14), %zmm22, %zmm22
	QUAD $0x02374458487c9162 // vaddps 128(%r15,%r14), %zmm0, %zmm0
	QUAD $0x03377c5840448162 // vaddps 192(%r15,%r14), %zmm23, %zmm23
	// .LBB58_31:
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x24 // vmovaps %zmm11, (%r12)
	QUAD $0x01246429487c5162 // vmovaps %zmm12, 64(%r12)
	QUAD $0x02245429487c5162 // vmovaps %zmm10, 128(%r12)
	QUAD $0x03246c29487c5162 // vmovaps %zmm13, 192(%r12)
	LONG $0x487c1162; WORD $0x0c29; BYTE $0x2c // vmovaps %zmm9, (%r12,%r13)
	QUAD $0x012c7429487c1162 // vmovaps %zmm14, 64(%r12,%r13)
	QUAD $0x022c4429487c1162 // vmovaps %zmm8, 128(%r12,%r13)
	QUAD $0x032c7c29487c1162 // vmovaps %zmm15, 192(%r12,%r13)
	LONG $0x487cd162; WORD $0x3c29; BYTE $0x04 // vmovaps %zmm7, (%r12,%rax)
	QUAD $0x01044429487cc162 // vmovaps %zmm16, 64(%r12,%rax)
	QUAD $0x02047429487cd162 // vmovaps %zmm6, 128(%r12,%rax)
	QUAD $0x03044c29487cc162 // vmovaps %zmm17, 192(%r12,%rax)
	LONG $0x487c9162; WORD $0x2c29; BYTE $0x04 // vmovaps %zmm5, (%r12,%r8)
	QUAD $0x01045429487c8162 // vmovaps %zmm18, 64(%r12,%r8)
	QUAD $0x02046429487c9162 // vmovaps %zmm4, 128(%r12,%r8)
	QUAD $0x03045c29487c8162 // vmovaps %zmm19, 192(%r12,%r8)
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x34 // vmovaps %zmm3, (%r12,%rsi)
	QUAD $0x01346429487cc162 // vmovaps %zmm20, 64(%r12,%rsi)
	QUAD $0x02345429487cd162 // vmovaps %zmm2, 128(%r12,%rsi)
	QUAD $0x03346c29487cc162 // vmovaps %zmm21, 192(%r12,%rsi)
	LONG $0x487c9162; WORD $0x0c29; BYTE $0x34 // vmovaps %zmm1, (%r12,%r14)
	QUAD $0x01347429487c8162 // vmovaps %zmm22, 64(%r12,%r14)
	QUAD $0x02344429487c9162 // vmovaps %zmm0, 128(%r12,%r14)
	QUAD $0x03347c29487c8162 // vmovaps %zmm23, 192(%r12,%r14)
	LONG $0x60858b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r8
	LONG $0x04408d49 // leaq 4(%r8), %rax
	LONG $0x90bd0348; WORD $0xfffe; BYTE $0xff // addq -368(%rbp), %rdi
	LONG $0x68853b48; WORD $0xffff; BYTE $0xff // cmpq -152(%rbp), %rax
	LONG $0xfb5c8f0f; WORD $0xffff // jg .LBB58_19
	// .LBB58_10:
	WORD $0x894d; BYTE $0xc7 // movq %r8, %r15
	LONG $0x60858948; WORD $0xffff; BYTE $0xff // movq %rax, -160(%rbp)
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x70858b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rax
	WORD $0x014c; BYTE $0xf8 // addq %r15, %rax
	LONG $0x08858b4c; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %r8
	LONG $0x0c0d0f41; BYTE $0x00 // prefetchw (%r8,%rax)
	LONG $0x4c0d0f41; WORD $0x4000 // prefetchw 64(%r8,%rax)
	QUAD $0x000080008c0d0f41; BYTE $0x00 // prefetchw 128(%r8,%rax)
	QUAD $0x0000c0008c0d0f41; BYTE $0x00 // prefetchw 192(%r8,%rax)
	LONG $0x10858b4c; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %r8
	LONG $0x0c0d0f41; BYTE $0x00 // prefetchw (%r8,%rax)
	LONG $0x4c0d0f41; WORD $0x4000 // prefetchw 64(%r8,%rax)
	QUAD $0x000080008c0d0f41; BYTE $0x00 // prefetchw 128(%r8,%rax)
	QUAD $0x0000c0008c0d0f41; BYTE $0x00 // prefetchw 192(%r8,%rax)
	LONG $0x00858b4c; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %r8
	LONG $0x0c0d0f41; BYTE $0x00 // prefetchw (%r8,%rax)
	LONG $0x4c0d0f41; WORD $0x4000 // prefetchw 64(%r8,%rax)
	QUAD $0x000080008c0d0f41; BYTE $0x00 // prefetchw 128(%r8,%rax)
	QUAD $0x0000c0008c0d0f41; BYTE $0x00 // prefetchw 192(%r8,%rax)
	LONG $0x18858b4c; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %r8
	LONG $0x0c0d0f41; BYTE $0x00 // prefetchw (%r8,%rax)
	LONG $0x4c0d0f41; WORD $0x4000 // prefetchw 64(%r8,%rax)
	QUAD $0x000080008c0d0f41; BYTE $0x00 // prefetchw 128(%r8,%rax)
	QUAD $0x0000c0008c0d0f41; BYTE $0x00 // prefetchw 192(%r8,%rax)
	LONG $0x20858b4c; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %r8
	LONG $0x0c0d0f41; BYTE $0x00 // prefetchw (%r8,%rax)
	LONG $0x4c0d0f41; WORD $0x4000 // prefetchw 64(%r8,%rax)
	QUAD $0x000080008c0d0f41; BYTE $0x00 // prefetchw 128(%r8,%rax)
	QUAD $0x0000c0008c0d0f41; BYTE $0x00 // prefetchw 192(%r8,%rax)
	LONG $0x28858b4c; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %r8
	LONG $0x0c0d0f41; BYTE $0x00 // prefetchw (%r8,%rax)
	LONG $0x4c0d0f41; WORD $0x4000 // prefetchw 64(%r8,%rax)
	QUAD $0x000080008c0d0f41; BYTE $0x00 // prefetchw 128(%r8,%rax)
	QUAD $0x0000c0008c0d0f41; BYTE $0x00 // prefetchw 192(%r8,%rax)
	LONG $0x78bd034c; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %r15
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	WORD $0x8949; BYTE $0xc4 // movq %rax, %r12
	LONG $0xe7450f4d // cmovneq %r15, %r12
	LONG $0x00ba840f; WORD $0x0000 // je .LBB58_12
	LONG $0x0f0d0f41 // prefetchw (%r15)
	LONG $0x4f0d0f41; BYTE $0x40 // prefetchw 64(%r15)
	QUAD $0x000000808f0d0f41 // prefetchw 128(%r15)
	QUAD $0x000000c08f0d0f41 // prefetchw 192(%r15)
	LONG $0x0c0d0f43; BYTE $0x2f // prefetchw (%r15,%r13)
	LONG $0x4c0d0f43; WORD $0x402f // prefetchw 64(%r15,%r13)
	QUAD $0x0000802f8c0d0f43; BYTE $0x00 // prefetchw 128(%r15,%r13)
	QUAD $0x0000c02f8c0d0f43; BYTE $0x00 // prefetchw 192(%r15,%r13)
	LONG $0x98458b4c // movq -104(%rbp), %r8
	LONG $0x0c0d0f43; BYTE $0x07 // prefetchw (%r15,%r8)
	LONG $0x4c0d0f43; WORD $0x4007 // prefetchw 64(%r15,%r8)
	QUAD $0x000080078c0d0f43; BYTE $0x00 // prefetchw 128(%r15,%r8)
	QUAD $0x0000c0078c0d0f43; BYTE $0x00 // prefetchw 192(%r15,%r8)
	LONG $0xb8458b4c // movq -72(%rbp), %r8
	LONG $0x0c0d0f43; BYTE $0x07 // prefetchw (%r15,%r8)
	LONG $0x4c0d0f43; WORD $0x4007 // prefetchw 64(%r15,%r8)
	QUAD $0x000080078c0d0f43; BYTE $0x00 // prefetchw 128(%r15,%r8)
	QUAD $0x0000c0078c0d0f43; BYTE $0x00 // prefetchw 192(%r15,%r8)
	LONG $0xa0458b4c // movq -96(%rbp), %r8
	LONG $0x0c0d0f43; BYTE $0x07 // prefetchw (%r15,%r8)
	LONG $0x4c0d0f43; WORD $0x4007 // prefetchw 64(%r15,%r8)
	QUAD $0x000080078c0d0f43; BYTE $0x00 // prefetchw 128(%r15,%r8)
	QUAD $0x0000c0078c0d0f43; BYTE $0x00 // prefetchw 192(%r15,%r8)
	LONG $0xc0458b4c // movq -64(%rbp), %r8
	LONG $0x0c0d0f43; BYTE $0x07 // prefetchw (%r15,%r8)
	LONG $0x4c0d0f43; WORD $0x4007 // prefetchw 64(%r15,%r8)
	QUAD $0x000080078c0d0f43; BYTE $0x00 // prefetchw 128(%r15,%r8)
	QUAD $0x0000c0078c0d0f43; BYTE $0x00 // prefetchw 192(%r15,%r8)
	// .LBB58_12:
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
	LONG $0x30858b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r8
	LONG $0xf885394c; WORD $0xfffe; BYTE $0xff // cmpq %r8, -264(%rbp)
	LONG $0x00c6840f; WORD $0x0000 // je .LBB58_14
	LONG $0x487c7162; WORD $0x1828 // vmovaps (%rax), %zmm11
	LONG $0x487c7162; WORD $0x6028; BYTE $0x01 // vmovaps 64(%rax), %zmm12
	LONG $0x487c7162; WORD $0x5028; BYTE $0x02 // vmovaps 128(%rax), %zmm10
	LONG $0x487c7162; WORD $0x6828; BYTE $0x03 // vmovaps 192(%rax), %zmm13
	LONG $0x487c3162; WORD $0x0c28; BYTE $0x28 // vmovaps (%rax,%r13), %zmm9
	QUAD $0x01287428487c3162 // vmovaps 64(%rax,%r13), %zmm14
	QUAD $0x02284428487c3162 // vmovaps 128(%rax,%r13), %zmm8
	QUAD $0x03287c28487c3162 // vmovaps 192(%rax,%r13), %zmm15
	LONG $0x98458b4c // movq -104(%rbp), %r8
	LONG $0x487cb162; WORD $0x3c28; BYTE $0x00 // vmovaps (%rax,%r8), %zmm7
	QUAD $0x01004428487ca162 // vmovaps 64(%rax,%r8), %zmm16
	QUAD $0x02007428487cb162 // vmovaps 128(%rax,%r8), %zmm6
	QUAD $0x03004c28487ca162 // vmovaps 192(%rax,%r8), %zmm17
	LONG $0xb8458b4c // movq -72(%rbp), %r8
	LONG $0x487cb162; WORD $0x2c28; BYTE $0x00 // vmovaps (%rax,%r8), %zmm5
	QUAD $0x01005428487ca162 // vmovaps 64(%rax,%r8), %zmm18
	QUAD $0x02006428487cb162 // vmovaps 128(%rax,%r8), %zmm4
	QUAD $0x03005c28487ca162 // vmovaps 192(%rax,%r8), %zmm19
	LONG $0xa0458b4c // movq -96(%rbp), %r8
	LONG $0x487cb162; WORD $0x1c28; BYTE $0x00 // vmovaps (%rax,%r8), %zmm3
	QUAD $0x01006428487ca162 // vmovaps 64(%rax,%r8), %zmm20
	QUAD $0x02005428487cb162 // vmovaps 128(%rax,%r8), %zmm2
	QUAD $0x03006c28487ca162 // vmovaps 192(%rax,%r8), %zmm21
	LONG $0xc0458b4c // movq -64(%rbp), %r8
	LONG $0x487cb162; WORD $0x0c28; BYTE $0x00 // vmovaps (%rax,%r8), %zmm1
	QUAD $0x01007428487ca162 // vmovaps 64(%rax,%r8), %zmm22
	QUAD $0x02004428487cb162 // vmovaps 128(%rax,%r8), %zmm0
	QUAD $0x03007c28487ca162 // vmovaps 192(%rax,%r8), %zmm23
	// .LBB58_14:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x010a8e0f; WORD $0x0000 // jle .LBB58_17
	WORD $0x8948; BYTE $0xf8 // movq %rdi, %rax
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	LONG $0xd0b58b48; WORD $0xfffe; BYTE $0xff // movq -304(%rbp), %rsi
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_16:
	LONG $0xa9048d4f // leaq (%r9,%r13,4), %r8
	LONG $0x487d0262; WORD $0x0418; BYTE $0xa9 // vbroadcastss (%r9,%r13,4), %zmm24
	LONG $0x487c6162; WORD $0x0c28; BYTE $0x30 // vmovaps (%rax,%rsi), %zmm25
	LONG $0x403d1262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm11
	LONG $0x487c2162; WORD $0x1428; BYTE $0x10 // vmovaps (%rax,%r10), %zmm26
	LONG $0x403d1262; WORD $0xe2b8 // vfmadd231ps %zmm26, %zmm24, %zmm12
	LONG $0x487c2162; WORD $0x1c28; BYTE $0x18 // vmovaps (%rax,%r11), %zmm27
	LONG $0x403d1262; WORD $0xd3b8 // vfmadd231ps %zmm27, %zmm24, %zmm10
	LONG $0x487c6162; WORD $0x2428; BYTE $0x18 // vmovaps (%rax,%rbx), %zmm28
	LONG $0x487d2262; WORD $0x2c18; BYTE $0x02 // vbroadcastss (%rdx,%r8), %zmm29
	LONG $0x401d1262; WORD $0xe8b8 // vfmadd231ps %zmm24, %zmm28, %zmm13
	WORD $0x0149; BYTE $0xd0 // addq %rdx, %r8
	LONG $0x40151262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm29, %zmm9
	LONG $0x40151262; WORD $0xf2b8 // vfmadd231ps %zmm26, %zmm29, %zmm14
	LONG $0x40151262; WORD $0xc3b8 // vfmadd231ps %zmm27, %zmm29, %zmm8
	LONG $0x401d1262; WORD $0xfdb8 // vfmadd231ps %zmm29, %zmm28, %zmm15
	LONG $0x487d2262; WORD $0x0418; BYTE $0x02 // vbroadcastss (%rdx,%r8), %zmm24
	WORD $0x0149; BYTE $0xd0 // addq %rdx, %r8
	LONG $0x403d9262; WORD $0xf9b8 // vfmadd231ps %zmm25, %zmm24, %zmm7
	LONG $0x403d8262; WORD $0xc2b8 // vfmadd231ps %zmm26, %zmm24, %zmm16
	LONG $0x403d9262; WORD $0xf3b8 // vfmadd231ps %zmm27, %zmm24, %zmm6
	LONG $0x401d8262; WORD $0xc8b8 // vfmadd231ps %zmm24, %zmm28, %zmm17
	LONG $0x487d2262; WORD $0x0418; BYTE $0x02 // vbroadcastss (%rdx,%r8), %zmm24
	WORD $0x0149; BYTE $0xd0 // addq %rdx, %r8
	LONG $0x403d9262; WORD $0xe9b8 // vfmadd231ps %zmm25, %zmm24, %zmm5
	LONG $0x403d8262; WORD $0xd2b8 // vfmadd231ps %zmm26, %zmm24, %zmm18
	LONG $0x403d9262; WORD $0xe3b8 // vfmadd231ps %zmm27, %zmm24, %zmm4
	LONG $0x401d8262; WORD $0xd8b8 // vfmadd231ps %zmm24, %zmm28, %zmm19
	LONG $0x487d2262; WORD $0x0418; BYTE $0x02 // vbroadcastss (%rdx,%r8), %zmm24
	WORD $0x0149; BYTE $0xd0 // addq %rdx, %r8
	LONG $0x403d9262; WORD $0xd9b8 // vfmadd231ps %zmm25, %zmm24, %zmm3
	LONG $0x403d8262; WORD $0xe2b8 // vfmadd231ps %zmm26, %zmm24, %zmm20
	LONG $0x403d9262; WORD $0xd3b8 // vfmadd231ps %zmm27, %zmm24, %zmm2
	LONG $0x487d2262; WORD $0x2c18; BYTE $0x02 // vbroadcastss (%rdx,%r8), %zmm29
	LONG $0x401d8262; WORD $0xe8b8 // vfmadd231ps %zmm24, %zmm28, %zmm21
	LONG $0x40159262; WORD $0xc9b8 // vfmadd231ps %zmm25, %zmm29, %zmm1
	LONG $0x40158262; WORD $0xf2b8 // vfmadd231ps %zmm26, %zmm29, %zmm22
	LONG $0x40159262; WORD $0xc3b8 // vfmadd231ps %zmm27, %zmm29, %zmm0
	LONG $0x40158262; WORD $0xfcb8 // vfmadd231ps %zmm28, %zmm29, %zmm23
	WORD $0xff49; BYTE $0xc5 // incq %r13
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x394c; BYTE $0xe9 // cmpq %r13, %rcx
	LONG $0xff0a850f; WORD $0xffff // jne .LBB58_16
	// .LBB58_17:
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0xfa30850f; WORD $0xffff // jne .LBB58_30
	LONG $0xc86d8b4c // movq -56(%rbp), %r13
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0xb0458b4c // movq -80(%rbp), %r8
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	LONG $0xfffae1e9; BYTE $0xff // jmp .LBB58_31
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_20:
	LONG $0x884d8b4c // movq -120(%rbp), %r9
	QUAD $0xffffff508daf0f4c // imulq -176(%rbp), %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x40858b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rax
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	LONG $0x78858948; WORD $0xffff; BYTE $0xff // movq %rax, -136(%rbp)
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	LONG $0x58858b4c; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %r8
	LONG $0x0848034d // addq 8(%r8), %r9
	LONG $0x708d894c; WORD $0xffff; BYTE $0xff // movq %r9, -144(%rbp)
	LONG $0x18408b49 // movq 24(%r8), %rax
	LONG $0x60488b4d // movq 96(%r8), %r9
	LONG $0x308d894c; WORD $0xffff; BYTE $0xff // movq %r9, -208(%rbp)
	LONG $0xa8a58b4c; WORD $0xfffe; BYTE $0xff // movq -344(%rbp), %r12
	LONG $0xe6af0f4c // imulq %rsi, %r12
	WORD $0x0149; BYTE $0xc4 // addq %rax, %r12
	WORD $0x8949; BYTE $0xf5 // movq %rsi, %r13
	LONG $0x0ae5c149 // shlq $10, %r13
	LONG $0x00c58149; WORD $0x0004; BYTE $0x00 // addq $1024, %r13
	QUAD $0xfffffef0adaf0f4c // imulq -272(%rbp), %r13
	WORD $0x0149; BYTE $0xc5 // addq %rax, %r13
	LONG $0x10488b4d // movq 16(%r8), %r9
	WORD $0x8949; BYTE $0xf0 // movq %rsi, %r8
	LONG $0x804d034c // addq -128(%rbp), %r9
	LONG $0x0000f7e9; BYTE $0x00 // jmp .LBB58_21
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB58_43:
	LONG $0x4854f162; WORD $0x2858 // vaddps (%rax), %zmm5, %zmm5
	LONG $0x484cf162; WORD $0x7058; BYTE $0x01 // vaddps 64(%rax), %zmm6, %zmm6
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0x485cf162; WORD $0x2458; BYTE $0x38 // vaddps (%rax,%rdi), %zmm4, %zmm4
	QUAD $0x01387c584844f162 // vaddps 64(%rax,%rdi), %zmm7, %zmm7
	LONG $0xa8458b4c // movq -88(%rbp), %r8
	LONG $0x4864b162; WORD $0x1c58; BYTE $0x00 // vaddps (%rax,%r8), %zmm3, %zmm3
	QUAD $0x01004458483c3162 // vaddps 64(%rax,%r8), %zmm8, %zmm8
	LONG $0xb0758b48 // movq -80(%rbp), %rsi
	LONG $0x486cf162; WORD $0x1458; BYTE $0x30 // vaddps (%rax,%rsi), %zmm2, %zmm2
	QUAD $0x01304c5848347162 // vaddps 64(%rax,%rsi), %zmm9, %zmm9
	LONG $0x905d8b48 // movq -112(%rbp), %rbx
	LONG $0x4874f162; WORD $0x0c58; BYTE $0x18 // vaddps (%rax,%rbx), %zmm1, %zmm1
	QUAD $0x01185458482c7162 // vaddps 64(%rax,%rbx), %zmm10, %zmm10
	LONG $0x48b58b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r14
	LONG $0x487cb162; WORD $0x0458; BYTE $0x30 // vaddps (%rax,%r14), %zmm0, %zmm0
	QUAD $0x01305c5848243162 // vaddps 64(%rax,%r14), %zmm11, %zmm11
	// .LBB58_44:
	LONG $0x487cd162; WORD $0x2f29 // vmovaps %zmm5, (%r15)
	LONG $0x487cd162; WORD $0x7729; BYTE $0x01 // vmovaps %zmm6, 64(%r15)
	LONG $0x487cd162; WORD $0x2429; BYTE $0x3f // vmovaps %zmm4, (%r15,%rdi)
	QUAD $0x013f7c29487cd162 // vmovaps %zmm7, 64(%r15,%rdi)
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x07 // vmovaps %zmm3, (%r15,%r8)
	QUAD $0x01074429487c1162 // vmovaps %zmm8, 64(%r15,%r8)
	LONG $0x487cd162; WORD $0x1429; BYTE $0x37 // vmovaps %zmm2, (%r15,%rsi)
	QUAD $0x01374c29487c5162 // vmovaps %zmm9, 64(%r15,%rsi)
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x1f // vmovaps %zmm1, (%r15,%rbx)
	QUAD $0x011f5429487c5162 // vmovaps %zmm10, 64(%r15,%rbx)
	LONG $0x487c9162; WORD $0x0429; BYTE $0x37 // vmovaps %zmm0, (%r15,%r14)
	QUAD $0x01375c29487c1162 // vmovaps %zmm11, 64(%r15,%r14)
	LONG $0x60858b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r8
	LONG $0x02788d49 // leaq 2(%r8), %rdi
	LONG $0x98858b48; WORD $0xfffe; BYTE $0xff // movq -360(%rbp), %rax
	WORD $0x0149; BYTE $0xc4 // addq %rax, %r12
	WORD $0x0149; BYTE $0xc5 // addq %rax, %r13
	LONG $0x68bd3b48; WORD $0xffff; BYTE $0xff // cmpq -152(%rbp), %rdi
	LONG $0xc89d8b48; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %rbx
	LONG $0xf5a98f0f; WORD $0xffff // jg .LBB58_32
	// .LBB58_21:
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0x60bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -160(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x70b58b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rsi
	LONG $0x063c8d48 // leaq (%rsi,%rax), %rdi
	LONG $0x08b58b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rsi
	LONG $0x3e0c0d0f // prefetchw (%rsi,%rdi)
	LONG $0x3e4c0d0f; BYTE $0x40 // prefetchw 64(%rsi,%rdi)
	LONG $0x10b58b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rsi
	LONG $0x3e0c0d0f // prefetchw (%rsi,%rdi)
	LONG $0x3e4c0d0f; BYTE $0x40 // prefetchw 64(%rsi,%rdi)
	LONG $0x00858b4c; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %r8
	LONG $0x0c0d0f41; BYTE $0x38 // prefetchw (%r8,%rdi)
	LONG $0x4c0d0f41; WORD $0x4038 // prefetchw 64(%r8,%rdi)
	LONG $0x18b58b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rsi
	LONG $0x3e0c0d0f // prefetchw (%rsi,%rdi)
	LONG $0x3e4c0d0f; BYTE $0x40 // prefetchw 64(%rsi,%rdi)
	LONG $0x20b58b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rsi
	LONG $0x3e0c0d0f // prefetchw (%rsi,%rdi)
	LONG $0x3e4c0d0f; BYTE $0x40 // prefetchw 64(%rsi,%rdi)
	LONG $0x28b58b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rsi
	LONG $0x3e0c0d0f // prefetchw (%rsi,%rdi)
	LONG $0x3e4c0d0f; BYTE $0x40 // prefetchw 64(%rsi,%rdi)
	LONG $0x78850348; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %rax
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	WORD $0x8949; BYTE $0xff // movq %rdi, %r15
	LONG $0xf8450f4c // cmovneq %rax, %r15
	WORD $0x4e74 // je .LBB58_23
	WORD $0x0d0f; BYTE $0x08 // prefetchw (%rax)
	LONG $0x40480d0f // prefetchw 64(%rax)
	LONG $0xc8458b4c // movq -56(%rbp), %r8
	LONG $0x0c0d0f42; BYTE $0x00 // prefetchw (%rax,%r8)
	LONG $0x4c0d0f42; WORD $0x4000 // prefetchw 64(%rax,%r8)
	LONG $0x98458b4c // movq -104(%rbp), %r8
	LONG $0x0c0d0f42; BYTE $0x00 // prefetchw (%rax,%r8)
	LONG $0x4c0d0f42; WORD $0x4000 // prefetchw 64(%rax,%r8)
	LONG $0xb8758b48 // movq -72(%rbp), %rsi
	LONG $0x300c0d0f // prefetchw (%rax,%rsi)
	LONG $0x304c0d0f; BYTE $0x40 // prefetchw 64(%rax,%rsi)
	LONG $0xa0458b4c // movq -96(%rbp), %r8
	LONG $0x0c0d0f42; BYTE $0x00 // prefetchw (%rax,%r8)
	LONG $0x4c0d0f42; WORD $0x4000 // prefetchw 64(%rax,%r8)
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0x300c0d0f // prefetchw (%rax,%rsi)
	LONG $0x304c0d0f; BYTE $0x40 // prefetchw 64(%rax,%rsi)
	// .LBB58_23:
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
	LONG $0x30b58b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rsi
	LONG $0xf8b53948; WORD $0xfffe; BYTE $0xff // cmpq %rsi, -264(%rbp)
	WORD $0x6c74 // je .LBB58_25
	LONG $0x487cf162; WORD $0x2f28 // vmovaps (%rdi), %zmm5
	LONG $0x487cf162; WORD $0x7728; BYTE $0x01 // vmovaps 64(%rdi), %zmm6
	LONG $0xc8758b48 // movq -56(%rbp), %rsi
	LONG $0x487cf162; WORD $0x2428; BYTE $0x37 // vmovaps (%rdi,%rsi), %zmm4
	QUAD $0x01377c28487cf162 // vmovaps 64(%rdi,%rsi), %zmm7
	LONG $0x98758b48 // movq -104(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1c28; BYTE $0x37 // vmovaps (%rdi,%rsi), %zmm3
	QUAD $0x01374428487c7162 // vmovaps 64(%rdi,%rsi), %zmm8
	LONG $0xb8758b48 // movq -72(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1428; BYTE $0x37 // vmovaps (%rdi,%rsi), %zmm2
	QUAD $0x01374c28487c7162 // vmovaps 64(%rdi,%rsi), %zmm9
	LONG $0xa0758b48 // movq -96(%rbp), %rsi
	LONG $0x487cf162; WORD $0x0c28; BYTE $0x37 // vmovaps (%rdi,%rsi), %zmm1
	QUAD $0x01375428487c7162 // vmovaps 64(%rdi,%rsi), %zmm10
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0x487cf162; WORD $0x0428; BYTE $0x37 // vmovaps (%rdi,%rsi), %zmm0
	QUAD $0x01375c28487c7162 // vmovaps 64(%rdi,%rsi), %zmm11
	// .LBB58_25:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x00a88e0f; WORD $0x0000 // jle .LBB58_28
	WORD $0xff31 // xorl %edi, %edi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB58_27:
	LONG $0x487d1262; WORD $0x2418; BYTE $0x81 // vbroadcastss (%r9,%r8,4), %zmm12
	LONG $0x81348d4f // leaq (%r9,%r8,4), %r14
	LONG $0x487c5162; WORD $0x2c28; BYTE $0x3c // vmovaps (%r12,%rdi), %zmm13
	LONG $0x481dd262; WORD $0xedb8 // vfmadd231ps %zmm13, %zmm12, %zmm5
	QUAD $0x003d7428487c5162 // vmovaps (%r13,%rdi), %zmm14
	LONG $0x480dd262; WORD $0xf4b8 // vfmadd231ps %zmm12, %zmm14, %zmm6
	LONG $0x487d3262; WORD $0x2418; BYTE $0x32 // vbroadcastss (%rdx,%r14), %zmm12
	WORD $0x0149; BYTE $0xd6 // addq %rdx, %r14
	LONG $0x481dd262; WORD $0xe5b8 // vfmadd231ps %zmm13, %zmm12, %zmm4
	LONG $0x480dd262; WORD $0xfcb8 // vfmadd231ps %zmm12, %zmm14, %zmm7
	LONG $0x487d3262; WORD $0x2418; BYTE $0x32 // vbroadcastss (%rdx,%r14), %zmm12
	WORD $0x0149; BYTE $0xd6 // addq %rdx, %r14
	LONG $0x481dd262; WORD $0xddb8 // vfmadd231ps %zmm13, %zmm12, %zmm3
	LONG $0x487d3262; WORD $0x3c18; BYTE $0x32 // vbroadcastss (%rdx,%r14), %zmm15
	LONG $0x480d5262; WORD $0xc4b8 // vfmadd231ps %zmm12, %zmm14, %zmm8
	WORD $0x0149; BYTE $0xd6 // addq %rdx, %r14
	LONG $0x4805d262; WORD $0xd5b8 // vfmadd231ps %zmm13, %zmm15, %zmm2
	LONG $0x480d5262; WORD $0xcfb8 // vfmadd231ps %zmm15, %zmm14, %zmm9
	LONG $0x487d3262; WORD $0x2418; BYTE $0x32 // vbroadcastss (%rdx,%r14), %zmm12
	WORD $0x0149; BYTE $0xd6 // addq %rdx, %r14
	LONG $0x481dd262; WORD $0xcdb8 // vfmadd231ps %zmm13, %zmm12, %zmm1
	LONG $0x480d5262; WORD $0xd4b8 // vfmadd231ps %zmm12, %zmm14, %zmm10
	LONG $0x487d3262; WORD $0x2418; BYTE $0x32 // vbroadcastss (%rdx,%r14), %zmm12
	LONG $0x481dd262; WORD $0xc5b8 // vfmadd231ps %zmm13, %zmm12, %zmm0
	LONG $0x481d5262; WORD $0xdeb8 // vfmadd231ps %zmm14, %zmm12, %zmm11
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	LONG $0xff5f850f; WORD $0xffff // jne .LBB58_27
	// .LBB58_28:
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0xfcc5850f; WORD $0xffff // jne .LBB58_43
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0xa8458b4c // movq -88(%rbp), %r8
	LONG $0xb0758b48 // movq -80(%rbp), %rsi
	LONG $0x48b58b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r14
	LONG $0x905d8b48 // movq -112(%rbp), %rbx
	LONG $0xfffd18e9; BYTE $0xff // jmp .LBB58_44
	// .LBB58_48:
	LONG $0x50c48148; WORD $0x0001; BYTE $0x00 // addq $336, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00401f0f // nothing, up to a multiple of 16

	// pairs:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x70ec8348 // subq $112, %rsp
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0x98458948 // movq %rax, -104(%rbp)
	LONG $0x02f88348 // cmpq $2, %rax
	LONG $0xd07d8948 // movq %rdi, -48(%rbp)
	LONG $0x026c8d0f; WORD $0x0000 // jge .LBB59_11
	WORD $0xc931 // xorl %ecx, %ecx
	// .LBB59_2:
	LONG $0x984d3b48 // cmpq -104(%rbp), %rcx
	LONG $0x024e8d0f; WORD $0x0000 // jge .LBB59_45
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0x01c88348 // orq $1, %rax
	LONG $0x60778b4c // movq 96(%rdi), %r14
	LONG $0x78b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -136(%rbp)
	WORD $0x1feb // jmp .LBB59_4
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_44:
	LONG $0x904d8b48 // movq -112(%rbp), %rcx
	LONG $0x01418d48 // leaq 1(%rcx), %rax
	LONG $0x984d3b48 // cmpq -104(%rbp), %rcx
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x021b840f; WORD $0x0000 // je .LBB59_45
	// .LBB59_4:
	LONG $0x90458948 // movq %rax, -112(%rbp)
	LONG $0x02fe8349 // cmpq $2, %r14
	LONG $0xc84d8948 // movq %rcx, -56(%rbp)
	LONG $0x00c88d0f; WORD $0x0000 // jge .LBB59_32
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	// .LBB59_6:
	WORD $0x394d; BYTE $0xf0 // cmpq %r14, %r8
	LONG $0xc87d8b4c // movq -56(%rbp), %r15
	WORD $0xcc7d // jge .LBB59_44
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x30408b48 // movq 48(%rax), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0xbf7e // jle .LBB59_44
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x384f6348 // movslq 56(%rdi), %rcx
	LONG $0xcfaf0f49 // imulq %r15, %rcx
	LONG $0x104f0348 // addq 16(%rdi), %rcx
	LONG $0x40576348 // movslq 64(%rdi), %rdx
	LONG $0xd0af0f49 // imulq %r8, %rdx
	LONG $0x18570348 // addq 24(%rdi), %rdx
	LONG $0x50778b48 // movq 80(%rdi), %rsi
	LONG $0xfeaf0f4d // imulq %r14, %r15
	WORD $0x014d; BYTE $0xc7 // addq %r8, %r15
	LONG $0xf8af0f4c // imulq %rax, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x087f034c // addq 8(%rdi), %r15
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x25eb // jmp .LBB59_9
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_10:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	// .LBB59_43:
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x487cd162; WORD $0x0429; BYTE $0x3f // vmovaps %zmm0, (%r15,%rdi)
	WORD $0xff49; BYTE $0xc0 // incq %r8
	WORD $0x3949; BYTE $0xc0 // cmpq %rax, %r8
	LONG $0xff62840f; WORD $0xffff // je .LBB59_44
	// .LBB59_9:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0xdd7e // jle .LBB59_10
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x3a0c8d4c // leaq (%rdx,%rdi), %r9
	WORD $0x0148; BYTE $0xcf // addq %rcx, %rdi
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x3c53634d // movslq 60(%r11), %r10
	LONG $0x445b634d // movslq 68(%r11), %r11
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x8948; BYTE $0xf3 // movq %rsi, %rbx
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB59_42:
	LONG $0x487cf162; WORD $0x0f28 // vmovaps (%rdi), %zmm1
	LONG $0x4875d262; WORD $0x01b8 // vfmadd231ps (%r9), %zmm1, %zmm0
	WORD $0x014c; BYTE $0xd7 // addq %r10, %rdi
	WORD $0x014d; BYTE $0xd9 // addq %r11, %r9
	WORD $0xff48; BYTE $0xcb // decq %rbx
	WORD $0xe975 // jne .LBB59_42
	WORD $0x9beb // jmp .LBB59_43
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_32:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	WORD $0x894c; BYTE $0xf2 // movq %r14, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0xb0558948 // movq %rdx, -80(%rbp)
	LONG $0x000002b9; BYTE $0x00 // movl $2, %ecx
	LONG $0x000001ba; BYTE $0x00 // movl $1, %edx
	LONG $0xa0558948 // movq %rdx, -96(%rbp)
	QUAD $0x00000000a845c748 // movq $0, -88(%rbp)
	WORD $0x2beb // jmp .LBB59_34
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_33:
	LONG $0xc0458b4c // movq -64(%rbp), %r8
	LONG $0x02488d49 // leaq 2(%r8), %rcx
	LONG $0xa8458348; BYTE $0x02 // addq $2, -88(%rbp)
	LONG $0xa0458348; BYTE $0x02 // addq $2, -96(%rbp)
	LONG $0x78b58b4c; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %r14
	WORD $0x394c; BYTE $0xf1 // cmpq %r14, %rcx
	LONG $0xfee98f0f; WORD $0xffff // jg .LBB59_6
	// .LBB59_34:
	LONG $0xc04d8948 // movq %rcx, -64(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0xd57e // jle .LBB59_33
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x385a634c // movslq 56(%rdx), %r11
	LONG $0x5daf0f4c; BYTE $0xc8 // imulq -56(%rbp), %r11
	LONG $0x105a034c // addq 16(%rdx), %r11
	LONG $0x085a8b48 // movq 8(%rdx), %rbx
	LONG $0x184a8b48 // movq 24(%rdx), %rcx
	LONG $0x4072634c // movslq 64(%rdx), %r14
	LONG $0x50528b48 // movq 80(%rdx), %rdx
	LONG $0xb0758b48 // movq -80(%rbp), %rsi
	LONG $0xa8558b4c // movq -88(%rbp), %r10
	LONG $0x16248d4e // leaq (%rsi,%r10), %r12
	LONG $0xe0af0f4c // imulq %rax, %r12
	LONG $0x162c8d4e // leaq (%rsi,%r10), %r13
	WORD $0xff49; BYTE $0xc5 // incq %r13
	LONG $0xe8af0f4c // imulq %rax, %r13
	LONG $0xd6af0f4d // imulq %r14, %r10
	WORD $0x0149; BYTE $0xca // addq %rcx, %r10
	LONG $0x75af0f4c; BYTE $0xa0 // imulq -96(%rbp), %r14
	WORD $0x0149; BYTE $0xce // addq %rcx, %r14
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x06e5c149 // shlq $6, %r13
	WORD $0xf631 // xorl %esi, %esi
	WORD $0x43eb // jmp .LBB59_36
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB59_37:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	// .LBB59_38:
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	WORD $0x0148; BYTE $0xd9 // addq %rbx, %rcx
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x0c // vmovaps %zmm1, (%r12,%rcx)
	QUAD $0x000d4429487cd162 // vmovaps %zmm0, (%r13,%rcx)
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x40c28349 // addq $64, %r10
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x3948; BYTE $0xc6 // cmpq %rax, %rsi
	LONG $0xff3b840f; WORD $0xffff // je .LBB59_33
	// .LBB59_36:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0xc67e // jle .LBB59_37
	WORD $0x8948; BYTE $0xf7 // movq %rsi, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x014c; BYTE $0xdf // addq %r11, %rdi
	LONG $0xd0458b4c // movq -48(%rbp), %r8
	LONG $0x3c486349 // movslq 60(%r8), %rcx
	LONG $0x4440634d // movslq 68(%r8), %r8
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0x8949; BYTE $0xd7 // movq %rdx, %r15
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB59_40:
	LONG $0x487cf162; WORD $0x1728 // vmovaps (%rdi), %zmm2
	LONG $0x486d9262; WORD $0x0cb8; BYTE $0x0a // vfmadd231ps (%r10,%r9), %zmm2, %zmm1
	LONG $0x486d9262; WORD $0x04b8; BYTE $0x0e // vfmadd231ps (%r14,%r9), %zmm2, %zmm0
	WORD $0x0148; BYTE $0xcf // addq %rcx, %rdi
	WORD $0x014d; BYTE $0xc1 // addq %r8, %r9
	WORD $0xff49; BYTE $0xcf // decq %r15
	WORD $0xe175 // jne .LBB59_40
	WORD $0x87eb // jmp .LBB59_38
	// .LBB59_45:
	LONG $0x70c48348 // addq $112, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	// .LBB59_11:
	LONG $0x60578b48 // movq 96(%rdi), %rdx
	LONG $0x000002b8; BYTE $0x00 // movl $2, %eax
	LONG $0x000001b9; BYTE $0x00 // movl $1, %ecx
	LONG $0x884d8948 // movq %rcx, -120(%rbp)
	QUAD $0x00000000b845c748 // movq $0, -72(%rbp)
	LONG $0x80558948 // movq %rdx, -128(%rbp)
	WORD $0x31eb // jmp .LBB59_12
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_31:
	LONG $0x904d8b48 // movq -112(%rbp), %rcx
	LONG $0x02418d48 // leaq 2(%rcx), %rax
	LONG $0xb8458348; BYTE $0x02 // addq $2, -72(%rbp)
	LONG $0x88458348; BYTE $0x02 // addq $2, -120(%rbp)
	LONG $0x98453b48 // cmpq -104(%rbp), %rax
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x80558b48 // movq -128(%rbp), %rdx
	LONG $0xfd458f0f; WORD $0xffff // jg .LBB59_2
	// .LBB59_12:
	LONG $0x02fa8348 // cmpq $2, %rdx
	LONG $0x90458948 // movq %rax, -112(%rbp)
	LONG $0x010e8d0f; WORD $0x0000 // jge .LBB59_19
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	// .LBB59_14:
	WORD $0x3949; BYTE $0xd6 // cmpq %rdx, %r14
	WORD $0xc67d // jge .LBB59_31
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x30408b48 // movq 48(%rax), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0xb97e // jle .LBB59_31
	LONG $0xd0458b4c // movq -48(%rbp), %r8
	LONG $0x08488b49 // movq 8(%r8), %rcx
	LONG $0x10788b49 // movq 16(%r8), %rdi
	LONG $0x38506349 // movslq 56(%r8), %rdx
	LONG $0x40706349 // movslq 64(%r8), %rsi
	LONG $0xf6af0f49 // imulq %r14, %rsi
	LONG $0x18700349 // addq 24(%r8), %rsi
	LONG $0x50408b4d // movq 80(%r8), %r8
	LONG $0xb85d8b48 // movq -72(%rbp), %rbx
	WORD $0x8949; BYTE $0xd9 // movq %rbx, %r9
	LONG $0x805d8b4c // movq -128(%rbp), %r11
	LONG $0xcbaf0f4d // imulq %r11, %r9
	WORD $0x014d; BYTE $0xf1 // addq %r14, %r9
	LONG $0xc8af0f4c // imulq %rax, %r9
	WORD $0x8949; BYTE $0xda // movq %rbx, %r10
	LONG $0x01ca8349 // orq $1, %r10
	LONG $0xd3af0f4d // imulq %r11, %r10
	WORD $0x014d; BYTE $0xf2 // addq %r14, %r10
	LONG $0xd0af0f4c // imulq %rax, %r10
	WORD $0x8949; BYTE $0xdb // movq %rbx, %r11
	LONG $0xdaaf0f4c // imulq %rdx, %r11
	WORD $0x0149; BYTE $0xfb // addq %rdi, %r11
	LONG $0x55af0f48; BYTE $0x88 // imulq -120(%rbp), %rdx
	WORD $0x0148; BYTE $0xfa // addq %rdi, %rdx
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x06e2c149 // shlq $6, %r10
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x37eb // jmp .LBB59_17
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_18:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	// .LBB59_30:
	WORD $0x8948; BYTE $0xdf // movq %rbx, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x0148; BYTE $0xcf // addq %rcx, %rdi
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x39 // vmovaps %zmm1, (%r9,%rdi)
	LONG $0x487cd162; WORD $0x0429; BYTE $0x3a // vmovaps %zmm0, (%r10,%rdi)
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	LONG $0x40c38349 // addq $64, %r11
	LONG $0x40c28348 // addq $64, %rdx
	WORD $0x3948; BYTE $0xc3 // cmpq %rax, %rbx
	LONG $0xff1c840f; WORD $0xffff // je .LBB59_31
	// .LBB59_17:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xc77e // jle .LBB59_18
	WORD $0x8948; BYTE $0xdf // movq %rbx, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x0148; BYTE $0xf7 // addq %rsi, %rdi
	LONG $0xd07d8b4c // movq -48(%rbp), %r15
	LONG $0x3c77634d // movslq 60(%r15), %r14
	LONG $0x447f634d // movslq 68(%r15), %r15
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_29:
	LONG $0x487cf162; WORD $0x1728 // vmovaps (%rdi), %zmm2
	LONG $0x486d9262; WORD $0x0cb8; BYTE $0x23 // vfmadd231ps (%r11,%r12), %zmm2, %zmm1
	LONG $0x486db262; WORD $0x04b8; BYTE $0x22 // vfmadd231ps (%rdx,%r12), %zmm2, %zmm0
	WORD $0x014c; BYTE $0xff // addq %r15, %rdi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xe175 // jne .LBB59_29
	WORD $0x87eb // jmp .LBB59_30
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_19:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0xc0458948 // movq %rax, -64(%rbp)
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x688d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -152(%rbp)
	LONG $0x01c88348 // orq $1, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	LONG $0x000002b8; BYTE $0x00 // movl $2, %eax
	LONG $0x000001b9; BYTE $0x00 // movl $1, %ecx
	LONG $0xc84d8948 // movq %rcx, -56(%rbp)
	QUAD $0x00000000b045c748 // movq $0, -80(%rbp)
	WORD $0x31eb // jmp .LBB59_21
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_20:
	LONG $0x78b58b4c; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %r14
	LONG $0x02468d49 // leaq 2(%r14), %rax
	LONG $0xb0458348; BYTE $0x02 // addq $2, -80(%rbp)
	LONG $0xc8458348; BYTE $0x02 // addq $2, -56(%rbp)
	LONG $0x80558b48 // movq -128(%rbp), %rdx
	WORD $0x3948; BYTE $0xd0 // cmpq %rdx, %rax
	LONG $0xfe838f0f; WORD $0xffff // jg .LBB59_14
	// .LBB59_21:
	LONG $0x78858948; WORD $0xffff; BYTE $0xff // movq %rax, -136(%rbp)
	LONG $0xc07d8348; BYTE $0x00 // cmpq $0, -64(%rbp)
	WORD $0xd07e // jle .LBB59_20
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x08428b48 // movq 8(%rdx), %rax
	LONG $0xa0458948 // movq %rax, -96(%rbp)
	LONG $0x104a8b48 // movq 16(%rdx), %rcx
	LONG $0x386a634c // movslq 56(%rdx), %r13
	LONG $0x187a8b48 // movq 24(%rdx), %rdi
	LONG $0x40426348 // movslq 64(%rdx), %rax
	LONG $0x50728b48 // movq 80(%rdx), %rsi
	LONG $0x68958b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rdx
	LONG $0xb07d8b4c // movq -80(%rbp), %r15
	LONG $0x17048d4d // leaq (%r15,%rdx), %r8
	LONG $0xc04d8b4c // movq -64(%rbp), %r9
	LONG $0xc1af0f4d // imulq %r9, %r8
	LONG $0x70958b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r10
	LONG $0x171c8d4b // leaq (%r15,%r10), %rbx
	LONG $0xd9af0f49 // imulq %r9, %rbx
	LONG $0x171c8d4d // leaq (%r15,%rdx), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0xd9af0f4d // imulq %r9, %r11
	LONG $0x17148d4b // leaq (%r15,%r10), %rdx
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0xd1af0f49 // imulq %r9, %rdx
	LONG $0xf8af0f4c // imulq %rax, %r15
	WORD $0x0149; BYTE $0xff // addq %rdi, %r15
	LONG $0x45af0f48; BYTE $0xc8 // imulq -56(%rbp), %rax
	WORD $0x0148; BYTE $0xf8 // addq %rdi, %rax
	LONG $0xb84d8b4c // movq -72(%rbp), %r9
	LONG $0xcdaf0f4d // imulq %r13, %r9
	WORD $0x0149; BYTE $0xc9 // addq %rcx, %r9
	LONG $0x6daf0f4c; BYTE $0x88 // imulq -120(%rbp), %r13
	WORD $0x0149; BYTE $0xcd // addq %rcx, %r13
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0xa845894c // movq %r8, -88(%rbp)
	LONG $0x06e3c148 // shlq $6, %rbx
	WORD $0x8949; BYTE $0xd8 // movq %rbx, %r8
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x06e2c148 // shlq $6, %rdx
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x5eeb // jmp .LBB59_23
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB59_24:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	// .LBB59_25:
	WORD $0x894c; BYTE $0xf1 // movq %r14, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0xa04d0348 // addq -96(%rbp), %rcx
	LONG $0xa87d8b48 // movq -88(%rbp), %rdi
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x0f // vmovaps %zmm3, (%rdi,%rcx)
	LONG $0x487cd162; WORD $0x1429; BYTE $0x08 // vmovaps %zmm2, (%r8,%rcx)
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x0b // vmovaps %zmm1, (%r11,%rcx)
	LONG $0x487cf162; WORD $0x0429; BYTE $0x0a // vmovaps %zmm0, (%rdx,%rcx)
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0x40c78349 // addq $64, %r15
	LONG $0x40c08348 // addq $64, %rax
	LONG $0x40c18349 // addq $64, %r9
	LONG $0x40c58349 // addq $64, %r13
	LONG $0xc0753b4c // cmpq -64(%rbp), %r14
	LONG $0xfed8840f; WORD $0xffff // je .LBB59_20
	// .LBB59_23:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0xa37e // jle .LBB59_24
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x3c596348 // movslq 60(%rcx), %rbx
	LONG $0x4451634c // movslq 68(%rcx), %r10
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0xff31 // xorl %edi, %edi
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	WORD $0x8948; BYTE $0xf1 // movq %rsi, %rcx
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_27:
	LONG $0x487cd162; WORD $0x2428; BYTE $0x39 // vmovaps (%r9,%rdi), %zmm4
	LONG $0x487c9162; WORD $0x2c28; BYTE $0x27 // vmovaps (%r15,%r12), %zmm5
	LONG $0x485df262; WORD $0xddb8 // vfmadd231ps %zmm5, %zmm4, %zmm3
	QUAD $0x003d7428487cd162 // vmovaps (%r13,%rdi), %zmm6
	LONG $0x484df262; WORD $0xd5b8 // vfmadd231ps %zmm5, %zmm6, %zmm2
	LONG $0x487cb162; WORD $0x2c28; BYTE $0x20 // vmovaps (%rax,%r12), %zmm5
	LONG $0x4855f262; WORD $0xccb8 // vfmadd231ps %zmm4, %zmm5, %zmm1
	LONG $0x484df262; WORD $0xc5b8 // vfmadd231ps %zmm5, %zmm6, %zmm0
	WORD $0x014d; BYTE $0xd4 // addq %r10, %r12
	WORD $0x0148; BYTE $0xdf // addq %rbx, %rdi
	WORD $0xff48; BYTE $0xc9 // decq %rcx
	WORD $0xc075 // jne .LBB59_27
	LONG $0xffff3be9; BYTE $0xff // jmp .LBB59_25
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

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
	LONG $0x13a78e0f; WORD $0x0000 // jle .LBB60_7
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
	WORD $0x17eb // jmp .LBB60_2
	// .LBB60_6:
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0xa085ff48; WORD $0xfffe; BYTE $0xff // incq -352(%rbp)
	LONG $0xa8853b4c; WORD $0xfffe; BYTE $0xff // cmpq -344(%rbp), %r8
	LONG $0x11088d0f; WORD $0x0000 // jge .LBB60_7
	// .LBB60_2:
	WORD $0xf685 // testl %esi, %esi
	WORD $0xe57e // jle .LBB60_6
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
	WORD $0x22eb // jmp .LBB60_4
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_5:
	LONG $0x48b58b48; WORD $0xfffe; BYTE $0xff // movq -440(%rbp), %rsi
	LONG $0x40858b48; WORD $0xfffe; BYTE $0xff // movq -448(%rbp), %rax
	WORD $0x3948; BYTE $0xf0 // cmpq %rsi, %rax
	LONG $0xff798d0f; WORD $0xffff // jge .LBB60_6
	// .LBB60_4:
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
	WORD $0x937e // jle .LBB60_5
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
	WORD $0x2feb // jmp .LBB60_9
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB60_75:
	LONG $0xa04d8b4c // movq -96(%rbp), %r9
	WORD $0xff49; BYTE $0xc1 // incq %r9
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0xf0850348; WORD $0xfffd; BYTE $0xff // addq -528(%rbp), %rax
	LONG $0xa8458948 // movq %rax, -88(%rbp)
	LONG $0xf88d3b4c; WORD $0xfffe; BYTE $0xff // cmpq -264(%rbp), %r9
	LONG $0xfe4d840f; WORD $0xffff // je .LBB60_5
	// .LBB60_9:
	LONG $0xa04d894c // movq %r9, -96(%rbp)
	QUAD $0x05fffffef0bd8348 // cmpq $5, -272(%rbp)
	LONG $0xc69d0f40 // setge %sil
	LONG $0xe88d3b4c; WORD $0xfffd; BYTE $0xff // cmpq -536(%rbp), %r9
	WORD $0x9c0f; BYTE $0xc0 // setl %al
	WORD $0x0840; BYTE $0xf0 // orb %sil, %al
	LONG $0x00cf7d80 // cmpb $0, -49(%rbp)
	LONG $0x0176840f; WORD $0x0000 // je .LBB60_39
	WORD $0xc084 // testb %al, %al
	LONG $0x064e840f; WORD $0x0000 // je .LBB60_20
	LONG $0xc07d8348; BYTE $0x00 // cmpq $0, -64(%rbp)
	WORD $0xa77e // jle .LBB60_75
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
	WORD $0x63eb // jmp .LBB60_13
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_15:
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
	LONG $0xff10840f; WORD $0xffff // je .LBB60_75
	// .LBB60_13:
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
	WORD $0x10eb // jmp .LBB60_14
	// .LBB60_19:
	WORD $0xff49; BYTE $0xc5 // incq %r13
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	LONG $0x03fd8349 // cmpq $3, %r13
	LONG $0xff50840f; WORD $0xffff // je .LBB60_15
	// .LBB60_14:
	LONG $0x28048d4b // leaq (%r8,%r13), %rax
	WORD $0x394c; BYTE $0xc8 // cmpq %r9, %rax
	LONG $0xff438f0f; WORD $0xffff // jg .LBB60_15
	WORD $0x394c; BYTE $0xe3 // cmpq %r12, %rbx
	WORD $0xde7e // jle .LBB60_19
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
	// .LBB60_18:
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
	WORD $0xc575 // jne .LBB60_18
	LONG $0xffff70e9; BYTE $0xff // jmp .LBB60_19
	// .LBB60_39:
	WORD $0xc084 // testb %al, %al
	LONG $0x0628840f; WORD $0x0000 // je .LBB60_61
	LONG $0xc07d8348; BYTE $0x00 // cmpq $0, -64(%rbp)
	LONG $0xfe2d8e0f; WORD $0xffff // jle .LBB60_75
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
	WORD $0x39eb // jmp .LBB60_42
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_56:
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x40c58349 // addq $64, %r13
	LONG $0x40c78349 // addq $64, %r15
	LONG $0x508d8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r9
	LONG $0x40c18349 // addq $64, %r9
	LONG $0x40c28349 // addq $64, %r10
	LONG $0xd0758948 // movq %rsi, -48(%rbp)
	LONG $0xc0753b48 // cmpq -64(%rbp), %rsi
	LONG $0xfd54840f; WORD $0xffff // je .LBB60_75
	// .LBB60_42:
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
	WORD $0x1feb // jmp .LBB60_43
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB60_60:
	WORD $0xff48; BYTE $0xc0 // incq %rax
	WORD $0x0149; BYTE $0xcd // addq %rcx, %r13
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	WORD $0x0149; BYTE $0xca // addq %rcx, %r10
	LONG $0x03f88348 // cmpq $3, %rax
	LONG $0x0127840f; WORD $0x0000 // je .LBB60_44
	// .LBB60_43:
	LONG $0x000c8d4e // leaq (%rax,%r8), %r9
	LONG $0xb04d3b4c // cmpq -80(%rbp), %r9
	LONG $0x01198f0f; WORD $0x0000 // jg .LBB60_44
	WORD $0x394c; BYTE $0xe3 // cmpq %r12, %rbx
	WORD $0xd47e // jle .LBB60_60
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
	// .LBB60_59:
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
	LONG $0xff1b850f; WORD $0xffff // jne .LBB60_59
	LONG $0xfffec6e9; BYTE $0xff // jmp .LBB60_60
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB60_44:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa8450348 // addq -88(%rbp), %rax
	LONG $0xb08d8b4c; WORD $0xfffe; BYTE $0xff // movq -336(%rbp), %r9
	LONG $0x788d394c; WORD $0xffff; BYTE $0xff // cmpq %r9, -136(%rbp)
	WORD $0x347d // jge .LBB60_46
	LONG $0x487ce162; WORD $0x3829 // vmovaps %zmm23, (%rax)
	LONG $0x10b58b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487ce162; WORD $0x3429; BYTE $0x30 // vmovaps %zmm22, (%rax,%rsi)
	LONG $0x18b58b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rsi
	LONG $0x487ce162; WORD $0x2c29; BYTE $0x30 // vmovaps %zmm21, (%rax,%rsi)
	LONG $0x20b58b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rsi
	LONG $0x487c7162; WORD $0x3429; BYTE $0x30 // vmovaps %zmm14, (%rax,%rsi)
	// .LBB60_46:
	LONG $0x804d394c // cmpq %r9, -128(%rbp)
	LONG $0x48958b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r10
	LONG $0x58bd8b4c; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %r15
	LONG $0x60ad8b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r13
	WORD $0x357c // jl .LBB60_47
	LONG $0xb88d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -328(%rbp)
	WORD $0x667c // jl .LBB60_49
	// .LBB60_50:
	LONG $0xc08d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -320(%rbp)
	LONG $0x009e8c0f; WORD $0x0000 // jl .LBB60_51
	// .LBB60_52:
	LONG $0xa88d394c; WORD $0xfffd; BYTE $0xff // cmpq %r9, -600(%rbp)
	LONG $0x00d38c0f; WORD $0x0000 // jl .LBB60_53
	// .LBB60_54:
	LONG $0xb08d394c; WORD $0xfffd; BYTE $0xff // cmpq %r9, -592(%rbp)
	LONG $0xfd258d0f; WORD $0xffff // jge .LBB60_56
	LONG $0x000106e9; BYTE $0x00 // jmp .LBB60_55
	// .LBB60_47:
	LONG $0x487ce162; WORD $0x2429; BYTE $0x10 // vmovaps %zmm20, (%rax,%rdx)
	LONG $0x28b58b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rsi
	LONG $0x487ce162; WORD $0x1c29; BYTE $0x30 // vmovaps %zmm19, (%rax,%rsi)
	LONG $0x30b58b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rsi
	LONG $0x487ce162; WORD $0x1429; BYTE $0x30 // vmovaps %zmm18, (%rax,%rsi)
	LONG $0x38b58b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rsi
	LONG $0x487c7162; WORD $0x1429; BYTE $0x30 // vmovaps %zmm10, (%rax,%rsi)
	LONG $0xb88d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -328(%rbp)
	WORD $0x9a7d // jge .LBB60_50
	// .LBB60_49:
	LONG $0x40b58b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rsi
	LONG $0x487ce162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm17, (%rax,%rsi)
	LONG $0xc8b58b48; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %rsi
	LONG $0x487ce162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm16, (%rax,%rsi)
	LONG $0xd0b58b48; WORD $0xfffe; BYTE $0xff // movq -304(%rbp), %rsi
	LONG $0x487c7162; WORD $0x3c29; BYTE $0x30 // vmovaps %zmm15, (%rax,%rsi)
	LONG $0xd8b58b48; WORD $0xfffe; BYTE $0xff // movq -296(%rbp), %rsi
	LONG $0x487c7162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm9, (%rax,%rsi)
	LONG $0xc08d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -320(%rbp)
	LONG $0xff628d0f; WORD $0xffff // jge .LBB60_52
	// .LBB60_51:
	LONG $0x52348d48 // leaq (%rdx,%rdx,2), %rsi
	LONG $0x487c7162; WORD $0x2c29; BYTE $0x30 // vmovaps %zmm13, (%rax,%rsi)
	LONG $0xe0b58b48; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %rsi
	LONG $0x487c7162; WORD $0x2429; BYTE $0x30 // vmovaps %zmm12, (%rax,%rsi)
	LONG $0xe8b58b48; WORD $0xfffe; BYTE $0xff // movq -280(%rbp), %rsi
	LONG $0x487c7162; WORD $0x1c29; BYTE $0x30 // vmovaps %zmm11, (%rax,%rsi)
	LONG $0x90b58b48; WORD $0xfffe; BYTE $0xff // movq -368(%rbp), %rsi
	LONG $0x487cf162; WORD $0x2c29; BYTE $0x30 // vmovaps %zmm5, (%rax,%rsi)
	LONG $0xa88d394c; WORD $0xfffd; BYTE $0xff // cmpq %r9, -600(%rbp)
	LONG $0xff2d8d0f; WORD $0xffff // jge .LBB60_54
	// .LBB60_53:
	LONG $0x88b58b48; WORD $0xfffe; BYTE $0xff // movq -376(%rbp), %rsi
	LONG $0x487c7162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm8, (%rax,%rsi)
	LONG $0xb8b58b48; WORD $0xfffd; BYTE $0xff // movq -584(%rbp), %rsi
	LONG $0x487cf162; WORD $0x3c29; BYTE $0x30 // vmovaps %zmm7, (%rax,%rsi)
	LONG $0xc0b58b48; WORD $0xfffd; BYTE $0xff // movq -576(%rbp), %rsi
	LONG $0x487cf162; WORD $0x3429; BYTE $0x30 // vmovaps %zmm6, (%rax,%rsi)
	LONG $0xc8b58b48; WORD $0xfffd; BYTE $0xff // movq -568(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1429; BYTE $0x30 // vmovaps %zmm2, (%rax,%rsi)
	LONG $0xb08d394c; WORD $0xfffd; BYTE $0xff // cmpq %r9, -592(%rbp)
	LONG $0xfc1a8d0f; WORD $0xffff // jge .LBB60_56
	// .LBB60_55:
	LONG $0x92348d48 // leaq (%rdx,%rdx,4), %rsi
	LONG $0x487cf162; WORD $0x2429; BYTE $0x30 // vmovaps %zmm4, (%rax,%rsi)
	LONG $0xd0b58b48; WORD $0xfffd; BYTE $0xff // movq -560(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x30 // vmovaps %zmm3, (%rax,%rsi)
	LONG $0xd8b58b48; WORD $0xfffd; BYTE $0xff // movq -552(%rbp), %rsi
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm1, (%rax,%rsi)
	LONG $0xe0b58b48; WORD $0xfffd; BYTE $0xff // movq -544(%rbp), %rsi
	LONG $0x487cf162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm0, (%rax,%rsi)
	LONG $0xfffbe0e9; BYTE $0xff // jmp .LBB60_56
	// .LBB60_20:
	QUAD $0x02fffffef0bd8348 // cmpq $2, -272(%rbp)
	LONG $0x04fb8e0f; WORD $0x0000 // jle .LBB60_21
	LONG $0xc07d8348; BYTE $0x00 // cmpq $0, -64(%rbp)
	LONG $0xf9478e0f; WORD $0xffff // jle .LBB60_75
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
	WORD $0x4aeb // jmp .LBB60_32
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_34:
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
	LONG $0xf8c9840f; WORD $0xffff // je .LBB60_75
	// .LBB60_32:
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x487df262; WORD $0x1c18; BYTE $0x30 // vbroadcastss (%rax,%rsi), %zmm3
	QUAD $0x01305418487df262 // vbroadcastss 4(%rax,%rsi), %zmm2
	QUAD $0x02304c18487df262 // vbroadcastss 8(%rax,%rsi), %zmm1
	QUAD $0x03304418487df262 // vbroadcastss 12(%rax,%rsi), %zmm0
	WORD $0x894d; BYTE $0xdf // movq %r11, %r15
	LONG $0x906d8b4c // movq -112(%rbp), %r13
	WORD $0x19eb // jmp .LBB60_33
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_38:
	WORD $0xff49; BYTE $0xc5 // incq %r13
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	LONG $0x03fd8349 // cmpq $3, %r13
	LONG $0xff70840f; WORD $0xffff // je .LBB60_34
	// .LBB60_33:
	LONG $0x28048d4b // leaq (%r8,%r13), %rax
	WORD $0x394c; BYTE $0xc8 // cmpq %r9, %rax
	LONG $0xff638f0f; WORD $0xffff // jg .LBB60_34
	WORD $0x394c; BYTE $0xe3 // cmpq %r12, %rbx
	WORD $0xde7e // jle .LBB60_38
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
	// .LBB60_37:
	LONG $0x487cd162; WORD $0x2228 // vmovaps (%r10), %zmm4
	LONG $0x585df262; WORD $0x18b8 // vfmadd231ps (%rax){1to16}, %zmm4, %zmm3
	LONG $0x585df262; WORD $0x50b8; BYTE $0x01 // vfmadd231ps 4(%rax){1to16}, %zmm4, %zmm2
	LONG $0x585df262; WORD $0x48b8; BYTE $0x02 // vfmadd231ps 8(%rax){1to16}, %zmm4, %zmm1
	LONG $0x585df262; WORD $0x40b8; BYTE $0x03 // vfmadd231ps 12(%rax){1to16}, %zmm4, %zmm0
	LONG $0x18c08348 // addq $24, %rax
	WORD $0x0149; BYTE $0xd2 // addq %rdx, %r10
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xd375 // jne .LBB60_37
	WORD $0x81eb // jmp .LBB60_38
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB60_61:
	QUAD $0x02fffffef0bd8348 // cmpq $2, -272(%rbp)
	LONG $0x04a38e0f; WORD $0x0000 // jle .LBB60_62
	LONG $0xc07d8348; BYTE $0x00 // cmpq $0, -64(%rbp)
	LONG $0xf7f78e0f; WORD $0xffff // jle .LBB60_75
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
	WORD $0x34eb // jmp .LBB60_78
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_88:
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x40c28349 // addq $64, %r10
	LONG $0x40c38349 // addq $64, %r11
	LONG $0x40c58349 // addq $64, %r13
	LONG $0x40c78349 // addq $64, %r15
	LONG $0xd0758948 // movq %rsi, -48(%rbp)
	LONG $0xc0753b48 // cmpq -64(%rbp), %rsi
	LONG $0xf73b840f; WORD $0xffff // je .LBB60_75
	// .LBB60_78:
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
	WORD $0x1deb // jmp .LBB60_79
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB60_92:
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	WORD $0x0149; BYTE $0xca // addq %rcx, %r10
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	WORD $0x0149; BYTE $0xcd // addq %rcx, %r13
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	LONG $0x03fe8348 // cmpq $3, %rsi
	LONG $0x00e7840f; WORD $0x0000 // je .LBB60_80
	// .LBB60_79:
	LONG $0x06048d4a // leaq (%rsi,%r8), %rax
	LONG $0xb0453b48 // cmpq -80(%rbp), %rax
	LONG $0x00d98f0f; WORD $0x0000 // jg .LBB60_80
	WORD $0x394c; BYTE $0xe3 // cmpq %r12, %rbx
	WORD $0xd47e // jle .LBB60_92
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
	// .LBB60_91:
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
	LONG $0xff59850f; WORD $0xffff // jne .LBB60_91
	LONG $0xffff04e9; BYTE $0xff // jmp .LBB60_92
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB60_80:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa8450348 // addq -88(%rbp), %rax
	LONG $0xb08d8b4c; WORD $0xfffe; BYTE $0xff // movq -336(%rbp), %r9
	LONG $0x788d394c; WORD $0xffff; BYTE $0xff // cmpq %r9, -136(%rbp)
	WORD $0x347d // jge .LBB60_82
	LONG $0x487c7162; WORD $0x3829 // vmovaps %zmm15, (%rax)
	LONG $0x10b58b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487c7162; WORD $0x3429; BYTE $0x30 // vmovaps %zmm14, (%rax,%rsi)
	LONG $0x18b58b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rsi
	LONG $0x487c7162; WORD $0x2c29; BYTE $0x30 // vmovaps %zmm13, (%rax,%rsi)
	LONG $0x20b58b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rsi
	LONG $0x487c7162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm9, (%rax,%rsi)
	// .LBB60_82:
	LONG $0x804d394c // cmpq %r9, -128(%rbp)
	LONG $0x48bd8b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r15
	LONG $0x50ad8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r13
	LONG $0x589d8b4c; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %r11
	LONG $0x60958b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r10
	WORD $0x1e7c // jl .LBB60_83
	LONG $0xb88d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -328(%rbp)
	WORD $0x4f7c // jl .LBB60_85
	// .LBB60_86:
	LONG $0xc08d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -320(%rbp)
	LONG $0xfdb88d0f; WORD $0xffff // jge .LBB60_88
	LONG $0x000082e9; BYTE $0x00 // jmp .LBB60_87
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_83:
	LONG $0x487c7162; WORD $0x2429; BYTE $0x10 // vmovaps %zmm12, (%rax,%rdx)
	LONG $0x28b58b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rsi
	LONG $0x487c7162; WORD $0x1c29; BYTE $0x30 // vmovaps %zmm11, (%rax,%rsi)
	LONG $0x30b58b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rsi
	LONG $0x487c7162; WORD $0x1429; BYTE $0x30 // vmovaps %zmm10, (%rax,%rsi)
	LONG $0x38b58b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rsi
	LONG $0x487cf162; WORD $0x2c29; BYTE $0x30 // vmovaps %zmm5, (%rax,%rsi)
	LONG $0xb88d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -328(%rbp)
	WORD $0xb17d // jge .LBB60_86
	// .LBB60_85:
	LONG $0x40b58b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rsi
	LONG $0x487c7162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm8, (%rax,%rsi)
	LONG $0xc8b58b48; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %rsi
	LONG $0x487cf162; WORD $0x3c29; BYTE $0x30 // vmovaps %zmm7, (%rax,%rsi)
	LONG $0xd0b58b48; WORD $0xfffe; BYTE $0xff // movq -304(%rbp), %rsi
	LONG $0x487cf162; WORD $0x3429; BYTE $0x30 // vmovaps %zmm6, (%rax,%rsi)
	LONG $0xd8b58b48; WORD $0xfffe; BYTE $0xff // movq -296(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1429; BYTE $0x30 // vmovaps %zmm2, (%rax,%rsi)
	LONG $0xc08d394c; WORD $0xfffe; BYTE $0xff // cmpq %r9, -320(%rbp)
	LONG $0xfd318d0f; WORD $0xffff // jge .LBB60_88
	// .LBB60_87:
	LONG $0x52348d48 // leaq (%rdx,%rdx,2), %rsi
	LONG $0x487cf162; WORD $0x2429; BYTE $0x30 // vmovaps %zmm4, (%rax,%rsi)
	LONG $0xe0b58b48; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x30 // vmovaps %zmm3, (%rax,%rsi)
	LONG $0xe8b58b48; WORD $0xfffe; BYTE $0xff // movq -280(%rbp), %rsi
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm1, (%rax,%rsi)
	LONG $0x90b58b48; WORD $0xfffe; BYTE $0xff // movq -368(%rbp), %rsi
	LONG $0x487cf162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm0, (%rax,%rsi)
	LONG $0xfffcf7e9; BYTE $0xff // jmp .LBB60_88
	// .LBB60_21:
	LONG $0xc07d8348; BYTE $0x00 // cmpq $0, -64(%rbp)
	LONG $0xf44c8e0f; WORD $0xffff // jle .LBB60_75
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
	WORD $0x36eb // jmp .LBB60_23
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB60_29:
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa8558b4c // movq -88(%rbp), %r10
	LONG $0x02348d49 // leaq (%r10,%rax), %rsi
	LONG $0x487cd162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm1, (%r10,%rax)
	LONG $0x487cf162; WORD $0x0429; BYTE $0x32 // vmovaps %zmm0, (%rdx,%rsi)
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0x40c38349 // addq $64, %r11
	LONG $0xc0753b4c // cmpq -64(%rbp), %r14
	LONG $0xf3e2840f; WORD $0xffff // je .LBB60_75
	// .LBB60_23:
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x487df262; WORD $0x0c18; BYTE $0x30 // vbroadcastss (%rax,%rsi), %zmm1
	QUAD $0x01304418487df262 // vbroadcastss 4(%rax,%rsi), %zmm0
	WORD $0x894d; BYTE $0xdf // movq %r11, %r15
	LONG $0x906d8b4c // movq -112(%rbp), %r13
	WORD $0x0eeb // jmp .LBB60_24
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB60_28:
	WORD $0xff49; BYTE $0xc5 // incq %r13
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	LONG $0x03fd8349 // cmpq $3, %r13
	WORD $0xa474 // je .LBB60_29
	// .LBB60_24:
	LONG $0x28048d4b // leaq (%r8,%r13), %rax
	WORD $0x394c; BYTE $0xc8 // cmpq %r9, %rax
	WORD $0x9b7f // jg .LBB60_29
	WORD $0x394c; BYTE $0xe3 // cmpq %r12, %rbx
	WORD $0xe67e // jle .LBB60_28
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
	// .LBB60_27:
	LONG $0x487cf162; WORD $0x1628 // vmovaps (%rsi), %zmm2
	LONG $0x586df262; WORD $0x08b8 // vfmadd231ps (%rax){1to16}, %zmm2, %zmm1
	LONG $0x586df262; WORD $0x40b8; BYTE $0x01 // vfmadd231ps 4(%rax){1to16}, %zmm2, %zmm0
	LONG $0x18c08348 // addq $24, %rax
	WORD $0x0148; BYTE $0xd6 // addq %rdx, %rsi
	WORD $0xff49; BYTE $0xca // decq %r10
	WORD $0xe175 // jne .LBB60_27
	WORD $0x9feb // jmp .LBB60_28
	// .LBB60_62:
	LONG $0xc07d8348; BYTE $0x00 // cmpq $0, -64(%rbp)
	LONG $0xf3548e0f; WORD $0xffff // jle .LBB60_75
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
	WORD $0x26eb // jmp .LBB60_64
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_74:
	WORD $0xff49; BYTE $0xc2 // incq %r10
	LONG $0x40c18349 // addq $64, %r9
	LONG $0x40c78349 // addq $64, %r15
	LONG $0x40c38349 // addq $64, %r11
	LONG $0x40c68349 // addq $64, %r14
	LONG $0xc0553b4c // cmpq -64(%rbp), %r10
	LONG $0xf2c3840f; WORD $0xffff // je .LBB60_75
	// .LBB60_64:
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
	WORD $0x22eb // jmp .LBB60_65
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_69:
	WORD $0xff49; BYTE $0xc5 // incq %r13
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	WORD $0x0149; BYTE $0xce // addq %rcx, %r14
	LONG $0x03fd8349 // cmpq $3, %r13
	LONG $0x00a7840f; WORD $0x0000 // je .LBB60_70
	// .LBB60_65:
	LONG $0x28348d4b // leaq (%r8,%r13), %rsi
	LONG $0xb0753b48 // cmpq -80(%rbp), %rsi
	LONG $0x00998f0f; WORD $0x0000 // jg .LBB60_70
	WORD $0x394c; BYTE $0xe3 // cmpq %r12, %rbx
	WORD $0xd47e // jle .LBB60_69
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
	// .LBB60_68:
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
	WORD $0x9b75 // jne .LBB60_68
	LONG $0xffff46e9; BYTE $0xff // jmp .LBB60_69
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB60_70:
	LONG $0x60958b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r10
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa8450348 // addq -88(%rbp), %rax
	LONG $0xb08d8b4c; WORD $0xfffe; BYTE $0xff // movq -336(%rbp), %r9
	LONG $0x788d394c; WORD $0xffff; BYTE $0xff // cmpq %r9, -136(%rbp)
	WORD $0x347d // jge .LBB60_72
	LONG $0x487cf162; WORD $0x3829 // vmovaps %zmm7, (%rax)
	LONG $0x10b58b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cf162; WORD $0x3429; BYTE $0x30 // vmovaps %zmm6, (%rax,%rsi)
	LONG $0x18b58b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rsi
	LONG $0x487cf162; WORD $0x2c29; BYTE $0x30 // vmovaps %zmm5, (%rax,%rsi)
	LONG $0x20b58b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1429; BYTE $0x30 // vmovaps %zmm2, (%rax,%rsi)
	// .LBB60_72:
	LONG $0x804d394c // cmpq %r9, -128(%rbp)
	LONG $0xd0758b4c // movq -48(%rbp), %r14
	LONG $0x489d8b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r11
	LONG $0x50bd8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r15
	LONG $0x588d8b4c; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %r9
	LONG $0xfe378d0f; WORD $0xffff // jge .LBB60_74
	LONG $0x487cf162; WORD $0x2429; BYTE $0x10 // vmovaps %zmm4, (%rax,%rdx)
	LONG $0x28b58b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rsi
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x30 // vmovaps %zmm3, (%rax,%rsi)
	LONG $0x30b58b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rsi
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x30 // vmovaps %zmm1, (%rax,%rsi)
	LONG $0x38b58b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rsi
	LONG $0x487cf162; WORD $0x0429; BYTE $0x30 // vmovaps %zmm0, (%rax,%rsi)
	LONG $0xfffe01e9; BYTE $0xff // jmp .LBB60_74
	// .LBB60_7:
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
	WORD $0x1a7f // jg .LBB61_2
	LONG $0x56ce694c; WORD $0x5555; BYTE $0x55 // imulq $1431655766, %rsi, %r9
	WORD $0x894d; BYTE $0xc8 // movq %r9, %r8
	LONG $0x20e8c149 // shrq $32, %r8
	LONG $0x3fe9c149 // shrq $63, %r9
	WORD $0x0145; BYTE $0xc8 // addl %r9d, %r8d
	WORD $0xff41; BYTE $0xc8 // decl %r8d
	WORD $0x04eb // jmp .LBB61_3
	// .LBB61_2:
	LONG $0xf6408d44 // leal -10(%rax), %r8d
	// .LBB61_3:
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
	LONG $0x00888c0f; WORD $0x0000 // jl .LBB61_8
	LONG $0xffc6c748; WORD $0xffff; BYTE $0xff // movq $-1, %rsi
	LONG $0x587f8348; BYTE $0x01 // cmpq $1, 88(%rdi)
	LONG $0x0095850f; WORD $0x0000 // jne .LBB61_9
	LONG $0xa87d8b48 // movq -88(%rbp), %rdi
	LONG $0x28478b4c // movq 40(%rdi), %r8
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x0f7f8e0f; WORD $0x0000 // jle .LBB61_137
	LONG $0x487cd162; WORD $0x1628 // vmovaps (%r14), %zmm2
	LONG $0x60478b48 // movq 96(%rdi), %rax
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x487cd162; WORD $0x1c28; BYTE $0x36 // vmovaps (%r14,%rsi), %zmm3
	LONG $0x07e0c148 // shlq $7, %rax
	LONG $0x487cd162; WORD $0x0c28; BYTE $0x06 // vmovaps (%r14,%rax), %zmm1
	LONG $0x01f88349 // cmpq $1, %r8
	LONG $0x14df850f; WORD $0x0000 // jne .LBB61_177
	LONG $0x00b045c7; WORD $0x0000; BYTE $0x00 // movl $0, -80(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x00b845c7; WORD $0x0000; BYTE $0x00 // movl $0, -72(%rbp)
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	LONG $0x000f59e9; BYTE $0x00 // jmp .LBB61_138
	// .LBB61_8:
	LONG $0x56f66948; WORD $0x5555; BYTE $0x55 // imulq $1431655766, %rsi, %rsi
	WORD $0x8949; BYTE $0xf0 // movq %rsi, %r8
	LONG $0x3fe8c149 // shrq $63, %r8
	LONG $0x20eec148 // shrq $32, %rsi
	WORD $0x0144; BYTE $0xc6 // addl %r8d, %esi
	WORD $0x348d; BYTE $0x76 // leal (%rsi,%rsi,2), %esi
	WORD $0xd6f7 // notl %esi
	WORD $0xc601 // addl %eax, %esi
	WORD $0x6348; BYTE $0xf6 // movslq %esi, %rsi
	// .LBB61_9:
	WORD $0xf883; BYTE $0x09 // cmpl $9, %eax
	LONG $0x000001b8; BYTE $0x00 // movl $1, %eax
	LONG $0xc64c0f48 // cmovlq %rsi, %rax
	LONG $0x08858948; WORD $0xffff; BYTE $0xff // movq %rax, -248(%rbp)
	WORD $0x3948; BYTE $0xc6 // cmpq %rax, %rsi
	LONG $0x13e28f0f; WORD $0x0000 // jg .LBB61_172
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
	WORD $0x2beb // jmp .LBB61_12
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_11:
	LONG $0x10b5034c; WORD $0xffff; BYTE $0xff // addq -240(%rbp), %r14
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0x00858b48; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %rax
	LONG $0x08853b48; WORD $0xffff; BYTE $0xff // cmpq -248(%rbp), %rax
	LONG $0x01708d48 // leaq 1(%rax), %rsi
	LONG $0x1310840f; WORD $0x0000 // je .LBB61_172
	// .LBB61_12:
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
	LONG $0x038c8d0f; WORD $0x0000 // jge .LBB61_55
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	// .LBB61_14:
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0x02c88348 // orq $2, %rax
	LONG $0xa0453b48 // cmpq -96(%rbp), %rax
	LONG $0x09588e0f; WORD $0x0000 // jle .LBB61_96
	// .LBB61_15:
	LONG $0xa0453b4c // cmpq -96(%rbp), %r8
	LONG $0xff5e8d0f; WORD $0xffff // jge .LBB61_11
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	LONG $0xc1af0f49 // imulq %r9, %rax
	LONG $0x68858948; WORD $0xffff; BYTE $0xff // movq %rax, -152(%rbp)
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0x28708b48 // movq 40(%rax), %rsi
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xb0450148 // addq %rax, -80(%rbp)
	LONG $0x60b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -160(%rbp)
	WORD $0x12eb // jmp .LBB61_18
	// .LBB61_17:
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0xb0458348; BYTE $0x40 // addq $64, -80(%rbp)
	LONG $0xa0453b4c // cmpq -96(%rbp), %r8
	LONG $0xff1e840f; WORD $0xffff // je .LBB61_11
	// .LBB61_18:
	WORD $0x894c; BYTE $0xc2 // movq %r8, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	WORD $0x014c; BYTE $0xf2 // addq %r14, %rdx
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x9045894c // movq %r8, -112(%rbp)
	LONG $0xb8558948 // movq %rdx, -72(%rbp)
	LONG $0x007f8e0f; WORD $0x0000 // jle .LBB61_25
	LONG $0x487cf162; WORD $0x0a28 // vmovaps (%rdx), %zmm1
	LONG $0x02fe8348 // cmpq $2, %rsi
	LONG $0x68ad8b4c; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %r13
	LONG $0xb0758b4c // movq -80(%rbp), %r14
	LONG $0x00b4820f; WORD $0x0000 // jb .LBB61_26
	LONG $0x487cb162; WORD $0x2428; BYTE $0x22 // vmovaps (%rdx,%r12), %zmm4
	LONG $0x00ca860f; WORD $0x0000 // jbe .LBB61_27
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0x487cf162; WORD $0x1428; BYTE $0x02 // vmovaps (%rdx,%rax), %zmm2
	LONG $0x04fe8348 // cmpq $4, %rsi
	LONG $0x026b820f; WORD $0x0000 // jb .LBB61_51
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x487cf162; WORD $0x2c28; BYTE $0x02 // vmovaps (%rdx,%rax), %zmm5
	LONG $0x027b860f; WORD $0x0000 // jbe .LBB61_52
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x487cf162; WORD $0x1c28; BYTE $0x02 // vmovaps (%rdx,%rax), %zmm3
	LONG $0x06fe8348 // cmpq $6, %rsi
	LONG $0x0285820f; WORD $0x0000 // jb .LBB61_53
	LONG $0xa4048d4b // leaq (%r12,%r12,4), %rax
	LONG $0x487cf162; WORD $0x0428; BYTE $0x02 // vmovaps (%rdx,%rax), %zmm0
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0x000277e9; BYTE $0x00 // jmp .LBB61_54
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_25:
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
	WORD $0x5ceb // jmp .LBB61_31
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB61_26:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0x00d445c7; WORD $0x0000; BYTE $0x00 // movl $0, -44(%rbp)
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	WORD $0x1beb // jmp .LBB61_28
	// .LBB61_27:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	// .LBB61_28:
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	// .LBB61_29:
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	// .LBB61_30:
	LONG $0x00c845c7; WORD $0x0000; BYTE $0x00 // movl $0, -56(%rbp)
	// .LBB61_31:
	WORD $0x8948; BYTE $0xd8 // movq %rbx, %rax
	LONG $0x985d3b48 // cmpq -104(%rbp), %rbx
	LONG $0xa8558b48 // movq -88(%rbp), %rdx
	LONG $0x00a58c0f; WORD $0x0000 // jl .LBB61_41
	// .LBB61_32:
	LONG $0x60b58b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0xb8558b4c // movq -72(%rbp), %r10
	WORD $0x067e // jle .LBB61_34
	LONG $0x487cd162; WORD $0x0a29 // vmovaps %zmm1, (%r10)
	// .LBB61_34:
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0x48b58b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r14
	LONG $0x589d8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rbx
	LONG $0x50958b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rdx
	WORD $0x0774 // je .LBB61_36
	LONG $0x487c9162; WORD $0x2429; BYTE $0x22 // vmovaps %zmm4, (%r10,%r12)
	// .LBB61_36:
	LONG $0x00c47d80 // cmpb $0, -60(%rbp)
	LONG $0x90458b4c // movq -112(%rbp), %r8
	LONG $0x00f9840f; WORD $0x0000 // je .LBB61_37
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0x487cd162; WORD $0x1429; BYTE $0x02 // vmovaps %zmm2, (%r10,%rax)
	LONG $0x00d07d80 // cmpb $0, -48(%rbp)
	LONG $0x00ee850f; WORD $0x0000 // jne .LBB61_48
	// .LBB61_38:
	LONG $0x00c87d80 // cmpb $0, -56(%rbp)
	LONG $0x00f9840f; WORD $0x0000 // je .LBB61_39
	// .LBB61_49:
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x487cd162; WORD $0x1c29; BYTE $0x02 // vmovaps %zmm3, (%r10,%rax)
	LONG $0x00cc7d80 // cmpb $0, -52(%rbp)
	LONG $0xfe25840f; WORD $0xffff // je .LBB61_17
	LONG $0x0000e9e9; BYTE $0x00 // jmp .LBB61_50
	// .LBB61_40:
	WORD $0xff48; BYTE $0xc0 // incq %rax
	LONG $0x40ad034c; WORD $0xffff; BYTE $0xff // addq -192(%rbp), %r13
	LONG $0x38b5034c; WORD $0xffff; BYTE $0xff // addq -200(%rbp), %r14
	LONG $0x98453b48 // cmpq -104(%rbp), %rax
	LONG $0xa8558b48 // movq -88(%rbp), %rdx
	LONG $0x309d8b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r11
	LONG $0xff5b8d0f; WORD $0xffff // jge .LBB61_32
	// .LBB61_41:
	WORD $0x3949; BYTE $0xfb // cmpq %rdi, %r11
	WORD $0xd57d // jge .LBB61_40
	LONG $0x60428b4c // movq 96(%rdx), %r8
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	LONG $0xf5af0f49 // imulq %r13, %rsi
	LONG $0x10720348 // addq 16(%rdx), %rsi
	LONG $0xc1af0f4d // imulq %r9, %r8
	LONG $0x187a8b4c // movq 24(%rdx), %r15
	WORD $0x014d; BYTE $0xf7 // addq %r14, %r15
	WORD $0x894d; BYTE $0xda // movq %r11, %r10
	WORD $0x18eb // jmp .LBB61_44
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB61_43:
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	LONG $0x78bd034c; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %r15
	WORD $0x3949; BYTE $0xfa // cmpq %rdi, %r10
	WORD $0x9e7d // jge .LBB61_40
	// .LBB61_44:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xe97e // jle .LBB61_43
	WORD $0x894c; BYTE $0xfa // movq %r15, %rdx
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB61_46:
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
	WORD $0xb575 // jne .LBB61_46
	WORD $0x93eb // jmp .LBB61_43
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_37:
	LONG $0x00d07d80 // cmpb $0, -48(%rbp)
	LONG $0xff12840f; WORD $0xffff // je .LBB61_38
	// .LBB61_48:
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x02 // vmovaps %zmm5, (%r10,%rax)
	LONG $0x00c87d80 // cmpb $0, -56(%rbp)
	LONG $0xff07850f; WORD $0xffff // jne .LBB61_49
	// .LBB61_39:
	LONG $0x00cc7d80 // cmpb $0, -52(%rbp)
	LONG $0xfd37840f; WORD $0xffff // je .LBB61_17
	// .LBB61_50:
	LONG $0xa4048d4b // leaq (%r12,%r12,4), %rax
	LONG $0x487cd162; WORD $0x0429; BYTE $0x02 // vmovaps %zmm0, (%r10,%rax)
	LONG $0xfffd27e9; BYTE $0xff // jmp .LBB61_17
	// .LBB61_51:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc4 // movl %eax, -60(%rbp)
	LONG $0xfffe4be9; BYTE $0xff // jmp .LBB61_29
	// .LBB61_52:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc4 // movl %eax, -60(%rbp)
	LONG $0xfffe30e9; BYTE $0xff // jmp .LBB61_30
	// .LBB61_53:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	// .LBB61_54:
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc4 // movl %eax, -60(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc8 // movl %eax, -56(%rbp)
	LONG $0xfffe17e9; BYTE $0xff // jmp .LBB61_31
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_55:
	WORD $0x894c; BYTE $0xc8 // movq %r9, %rax
	LONG $0xc0af0f49 // imulq %r8, %rax
	LONG $0x20858948; WORD $0xffff; BYTE $0xff // movq %rax, -224(%rbp)
	LONG $0xc0b28d49; WORD $0x0000; BYTE $0x00 // leaq 192(%r10), %rsi
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0x28508b4c // movq 40(%rax), %r10
	LONG $0x000004b8; BYTE $0x00 // movl $4, %eax
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0x2895894c; WORD $0xffff; BYTE $0xff // movq %r10, -216(%rbp)
	WORD $0x17eb // jmp .LBB61_57
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB61_56:
	LONG $0x04408d49 // leaq 4(%r8), %rax
	LONG $0x00c68148; WORD $0x0001; BYTE $0x00 // addq $256, %rsi
	LONG $0xa0453b48 // cmpq -96(%rbp), %rax
	LONG $0xfc328f0f; WORD $0xffff // jg .LBB61_14
	// .LBB61_57:
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x014d; BYTE $0xf0 // addq %r14, %r8
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0x90458948 // movq %rax, -112(%rbp)
	LONG $0xb845894c // movq %r8, -72(%rbp)
	LONG $0x010f8e0f; WORD $0x0000 // jle .LBB61_64
	LONG $0x487cd162; WORD $0x1028 // vmovaps (%r8), %zmm2
	LONG $0x487cd162; WORD $0x5828; BYTE $0x01 // vmovaps 64(%r8), %zmm3
	LONG $0x487cd162; WORD $0x4828; BYTE $0x02 // vmovaps 128(%r8), %zmm1
	LONG $0x487cd162; WORD $0x6028; BYTE $0x03 // vmovaps 192(%r8), %zmm4
	LONG $0x02fa8349 // cmpq $2, %r10
	LONG $0x013a820f; WORD $0x0000 // jb .LBB61_65
	LONG $0x487c1162; WORD $0x0428; BYTE $0x20 // vmovaps (%r8,%r12), %zmm8
	QUAD $0x01207428487c1162 // vmovaps 64(%r8,%r12), %zmm14
	QUAD $0x02207428487c9162 // vmovaps 128(%r8,%r12), %zmm6
	QUAD $0x03207c28487c1162 // vmovaps 192(%r8,%r12), %zmm15
	LONG $0x0484860f; WORD $0x0000 // jbe .LBB61_92
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0x487c5162; WORD $0x2428; BYTE $0x00 // vmovaps (%r8,%rax), %zmm12
	QUAD $0x01004428487cc162 // vmovaps 64(%r8,%rax), %zmm16
	QUAD $0x02004c28487c5162 // vmovaps 128(%r8,%rax), %zmm9
	QUAD $0x03004c28487cc162 // vmovaps 192(%r8,%rax), %zmm17
	LONG $0x04fa8349 // cmpq $4, %r10
	LONG $0x0489820f; WORD $0x0000 // jb .LBB61_93
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x487c5162; WORD $0x2c28; BYTE $0x00 // vmovaps (%r8,%rax), %zmm13
	QUAD $0x01005428487cc162 // vmovaps 64(%r8,%rax), %zmm18
	QUAD $0x02005428487c5162 // vmovaps 128(%r8,%rax), %zmm10
	QUAD $0x03005c28487cc162 // vmovaps 192(%r8,%rax), %zmm19
	LONG $0x048d860f; WORD $0x0000 // jbe .LBB61_94
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x487c5162; WORD $0x1c28; BYTE $0x00 // vmovaps (%r8,%rax), %zmm11
	QUAD $0x01006428487cc162 // vmovaps 64(%r8,%rax), %zmm20
	QUAD $0x02007c28487cd162 // vmovaps 128(%r8,%rax), %zmm7
	QUAD $0x03006c28487cc162 // vmovaps 192(%r8,%rax), %zmm21
	LONG $0x06fa8349 // cmpq $6, %r10
	LONG $0x0488820f; WORD $0x0000 // jb .LBB61_95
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
	LONG $0x0000d8e9; BYTE $0x00 // jmp .LBB61_71
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB61_64:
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
	WORD $0x3eeb // jmp .LBB61_66
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_65:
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
	// .LBB61_66:
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	// .LBB61_67:
	LONG $0x007ca162; WORD $0xc057 // vxorps %xmm16, %xmm16, %xmm16
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	LONG $0x00d445c7; WORD $0x0000; BYTE $0x00 // movl $0, -44(%rbp)
	// .LBB61_68:
	LONG $0x006ca162; WORD $0xd257 // vxorps %xmm18, %xmm18, %xmm18
	LONG $0x0064a162; WORD $0xdb57 // vxorps %xmm19, %xmm19, %xmm19
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	// .LBB61_69:
	LONG $0x005ca162; WORD $0xe457 // vxorps %xmm20, %xmm20, %xmm20
	LONG $0x0054a162; WORD $0xed57 // vxorps %xmm21, %xmm21, %xmm21
	LONG $0x00c845c7; WORD $0x0000; BYTE $0x00 // movl $0, -56(%rbp)
	// .LBB61_70:
	LONG $0x004ca162; WORD $0xf657 // vxorps %xmm22, %xmm22, %xmm22
	LONG $0x0044a162; WORD $0xff57 // vxorps %xmm23, %xmm23, %xmm23
	// .LBB61_71:
	LONG $0x60b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -160(%rbp)
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	LONG $0x20ad8b4c; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %r13
	WORD $0x8948; BYTE $0xda // movq %rbx, %rdx
	LONG $0x985d3b48 // cmpq -104(%rbp), %rbx
	LONG $0x01138c0f; WORD $0x0000 // jl .LBB61_83
	// .LBB61_72:
	LONG $0x28958b4c; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %r10
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0xb87d8b4c // movq -72(%rbp), %r15
	WORD $0x1b7e // jle .LBB61_74
	LONG $0x487cd162; WORD $0x1729 // vmovaps %zmm2, (%r15)
	LONG $0x487cd162; WORD $0x5f29; BYTE $0x01 // vmovaps %zmm3, 64(%r15)
	LONG $0x487cd162; WORD $0x4f29; BYTE $0x02 // vmovaps %zmm1, 128(%r15)
	LONG $0x487cd162; WORD $0x6729; BYTE $0x03 // vmovaps %zmm4, 192(%r15)
	// .LBB61_74:
	LONG $0x00cc7d80 // cmpb $0, -52(%rbp)
	LONG $0x589d8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rbx
	LONG $0x50958b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rdx
	LONG $0x60b58b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rsi
	WORD $0x1f74 // je .LBB61_76
	LONG $0x487c1162; WORD $0x0429; BYTE $0x27 // vmovaps %zmm8, (%r15,%r12)
	QUAD $0x01277429487c1162 // vmovaps %zmm14, 64(%r15,%r12)
	QUAD $0x02277429487c9162 // vmovaps %zmm6, 128(%r15,%r12)
	QUAD $0x03277c29487c1162 // vmovaps %zmm15, 192(%r15,%r12)
	// .LBB61_76:
	LONG $0x00d07d80 // cmpb $0, -48(%rbp)
	LONG $0x90458b4c // movq -112(%rbp), %r8
	WORD $0x2374 // je .LBB61_78
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0x487c5162; WORD $0x2429; BYTE $0x07 // vmovaps %zmm12, (%r15,%rax)
	QUAD $0x01074429487cc162 // vmovaps %zmm16, 64(%r15,%rax)
	QUAD $0x02074c29487c5162 // vmovaps %zmm9, 128(%r15,%rax)
	QUAD $0x03074c29487cc162 // vmovaps %zmm17, 192(%r15,%rax)
	// .LBB61_78:
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0x48b58b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r14
	LONG $0x01c8840f; WORD $0x0000 // je .LBB61_79
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x487c5162; WORD $0x2c29; BYTE $0x07 // vmovaps %zmm13, (%r15,%rax)
	QUAD $0x01075429487cc162 // vmovaps %zmm18, 64(%r15,%rax)
	QUAD $0x02075429487c5162 // vmovaps %zmm10, 128(%r15,%rax)
	QUAD $0x03075c29487cc162 // vmovaps %zmm19, 192(%r15,%rax)
	LONG $0x00c47d80 // cmpb $0, -60(%rbp)
	LONG $0x01a5850f; WORD $0x0000 // jne .LBB61_90
	// .LBB61_80:
	LONG $0x00c87d80 // cmpb $0, -56(%rbp)
	LONG $0xfcf1840f; WORD $0xffff // je .LBB61_56
	LONG $0x0001c3e9; BYTE $0x00 // jmp .LBB61_91
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB61_81:
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	// .LBB61_82:
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0x40ad034c; WORD $0xffff; BYTE $0xff // addq -192(%rbp), %r13
	WORD $0x894d; BYTE $0xf7 // movq %r14, %r15
	LONG $0x38bd034c; WORD $0xffff; BYTE $0xff // addq -200(%rbp), %r15
	LONG $0x98553b48 // cmpq -104(%rbp), %rdx
	LONG $0x309d8b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r11
	LONG $0xfeed8d0f; WORD $0xffff // jge .LBB61_72
	// .LBB61_83:
	WORD $0x3949; BYTE $0xfb // cmpq %rdi, %r11
	WORD $0xd37d // jge .LBB61_81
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
	WORD $0x1feb // jmp .LBB61_86
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_85:
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0x7895034c; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %r10
	WORD $0x3948; BYTE $0xfe // cmpq %rdi, %rsi
	WORD $0x917d // jge .LBB61_82
	// .LBB61_86:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xe97e // jle .LBB61_85
	WORD $0x894d; BYTE $0xd3 // movq %r10, %r11
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB61_88:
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
	LONG $0xff0c850f; WORD $0xffff // jne .LBB61_88
	LONG $0xfffee7e9; BYTE $0xff // jmp .LBB61_85
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_79:
	LONG $0x00c47d80 // cmpb $0, -60(%rbp)
	LONG $0xfe5b840f; WORD $0xffff // je .LBB61_80
	// .LBB61_90:
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x487c5162; WORD $0x1c29; BYTE $0x07 // vmovaps %zmm11, (%r15,%rax)
	QUAD $0x01076429487cc162 // vmovaps %zmm20, 64(%r15,%rax)
	QUAD $0x02077c29487cd162 // vmovaps %zmm7, 128(%r15,%rax)
	QUAD $0x03076c29487cc162 // vmovaps %zmm21, 192(%r15,%rax)
	LONG $0x00c87d80 // cmpb $0, -56(%rbp)
	LONG $0xfb29840f; WORD $0xffff // je .LBB61_56
	// .LBB61_91:
	LONG $0xa4048d4b // leaq (%r12,%r12,4), %rax
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x07 // vmovaps %zmm5, (%r15,%rax)
	QUAD $0x01077429487cc162 // vmovaps %zmm22, 64(%r15,%rax)
	QUAD $0x02074429487cd162 // vmovaps %zmm0, 128(%r15,%rax)
	QUAD $0x03077c29487cc162 // vmovaps %zmm23, 192(%r15,%rax)
	LONG $0xfffb01e9; BYTE $0xff // jmp .LBB61_56
	// .LBB61_92:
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
	LONG $0xfffca1e9; BYTE $0xff // jmp .LBB61_67
	// .LBB61_93:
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
	LONG $0xfffc87e9; BYTE $0xff // jmp .LBB61_68
	// .LBB61_94:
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
	LONG $0xfffc72e9; BYTE $0xff // jmp .LBB61_69
	// .LBB61_95:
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
	LONG $0xfffc61e9; BYTE $0xff // jmp .LBB61_70
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB61_96:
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
	WORD $0x1deb // jmp .LBB61_98
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_97:
	LONG $0x02408d49 // leaq 2(%r8), %rax
	LONG $0x80ee8348 // subq $-128, %rsi
	LONG $0xa0453b48 // cmpq -96(%rbp), %rax
	LONG $0xf6568f0f; WORD $0xffff // jg .LBB61_15
	// .LBB61_98:
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x014d; BYTE $0xf0 // addq %r14, %r8
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0x90458948 // movq %rax, -112(%rbp)
	LONG $0xb845894c // movq %r8, -72(%rbp)
	LONG $0x00b28e0f; WORD $0x0000 // jle .LBB61_105
	LONG $0x487cd162; WORD $0x0828 // vmovaps (%r8), %zmm1
	LONG $0x487cd162; WORD $0x5028; BYTE $0x01 // vmovaps 64(%r8), %zmm2
	LONG $0x02fa8349 // cmpq $2, %r10
	LONG $0x00cb820f; WORD $0x0000 // jb .LBB61_106
	LONG $0x487c9162; WORD $0x1c28; BYTE $0x20 // vmovaps (%r8,%r12), %zmm3
	QUAD $0x01207c28487c9162 // vmovaps 64(%r8,%r12), %zmm7
	LONG $0x032f860f; WORD $0x0000 // jbe .LBB61_133
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0x487cd162; WORD $0x2428; BYTE $0x00 // vmovaps (%r8,%rax), %zmm4
	QUAD $0x01004428487c5162 // vmovaps 64(%r8,%rax), %zmm8
	LONG $0x04fa8349 // cmpq $4, %r10
	LONG $0x032f820f; WORD $0x0000 // jb .LBB61_134
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x487cd162; WORD $0x3428; BYTE $0x00 // vmovaps (%r8,%rax), %zmm6
	QUAD $0x01004c28487c5162 // vmovaps 64(%r8,%rax), %zmm9
	LONG $0x0334860f; WORD $0x0000 // jbe .LBB61_135
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x487cd162; WORD $0x2c28; BYTE $0x00 // vmovaps (%r8,%rax), %zmm5
	QUAD $0x01005428487c5162 // vmovaps 64(%r8,%rax), %zmm10
	LONG $0x06fa8349 // cmpq $6, %r10
	LONG $0x0336820f; WORD $0x0000 // jb .LBB61_136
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
	LONG $0x00007de9; BYTE $0x00 // jmp .LBB61_112
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB61_105:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	WORD $0x26eb // jmp .LBB61_107
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_106:
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	// .LBB61_107:
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	// .LBB61_108:
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x00d445c7; WORD $0x0000; BYTE $0x00 // movl $0, -44(%rbp)
	// .LBB61_109:
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	// .LBB61_110:
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x00c845c7; WORD $0x0000; BYTE $0x00 // movl $0, -56(%rbp)
	// .LBB61_111:
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	// .LBB61_112:
	LONG $0x60b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -160(%rbp)
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	LONG $0x20b58b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rsi
	WORD $0x8949; BYTE $0xd8 // movq %rbx, %r8
	LONG $0x985d3b48 // cmpq -104(%rbp), %rbx
	LONG $0x00cf8c0f; WORD $0x0000 // jl .LBB61_123
	// .LBB61_113:
	LONG $0x28958b4c; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %r10
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0xb87d8b4c // movq -72(%rbp), %r15
	WORD $0x0d7e // jle .LBB61_115
	LONG $0x487cd162; WORD $0x0f29 // vmovaps %zmm1, (%r15)
	LONG $0x487cd162; WORD $0x5729; BYTE $0x01 // vmovaps %zmm2, 64(%r15)
	// .LBB61_115:
	LONG $0x00cc7d80 // cmpb $0, -52(%rbp)
	LONG $0x589d8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rbx
	LONG $0x50958b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rdx
	LONG $0x90458b4c // movq -112(%rbp), %r8
	LONG $0x60b58b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rsi
	WORD $0x0f74 // je .LBB61_117
	LONG $0x487c9162; WORD $0x1c29; BYTE $0x27 // vmovaps %zmm3, (%r15,%r12)
	QUAD $0x01277c29487c9162 // vmovaps %zmm7, 64(%r15,%r12)
	// .LBB61_117:
	LONG $0x00d07d80 // cmpb $0, -48(%rbp)
	LONG $0x48b58b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r14
	LONG $0x016b840f; WORD $0x0000 // je .LBB61_118
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0x487cd162; WORD $0x2429; BYTE $0x07 // vmovaps %zmm4, (%r15,%rax)
	QUAD $0x01074429487c5162 // vmovaps %zmm8, 64(%r15,%rax)
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0x0158850f; WORD $0x0000 // jne .LBB61_130
	// .LBB61_119:
	LONG $0x00c47d80 // cmpb $0, -60(%rbp)
	LONG $0x016b840f; WORD $0x0000 // je .LBB61_120
	// .LBB61_131:
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x487cd162; WORD $0x2c29; BYTE $0x07 // vmovaps %zmm5, (%r15,%rax)
	QUAD $0x01075429487c5162 // vmovaps %zmm10, 64(%r15,%rax)
	LONG $0x00c87d80 // cmpb $0, -56(%rbp)
	LONG $0xfde7840f; WORD $0xffff // je .LBB61_97
	LONG $0x000153e9; BYTE $0x00 // jmp .LBB61_132
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB61_121:
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	// .LBB61_122:
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x40b50348; WORD $0xffff; BYTE $0xff // addq -192(%rbp), %rsi
	WORD $0x894d; BYTE $0xf7 // movq %r14, %r15
	LONG $0x38bd034c; WORD $0xffff; BYTE $0xff // addq -200(%rbp), %r15
	LONG $0x98453b4c // cmpq -104(%rbp), %r8
	LONG $0x309d8b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r11
	LONG $0xff318d0f; WORD $0xffff // jge .LBB61_113
	// .LBB61_123:
	WORD $0x3949; BYTE $0xfb // cmpq %rdi, %r11
	WORD $0xd37d // jge .LBB61_121
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0x60688b4c // movq 96(%rax), %r13
	WORD $0x894d; BYTE $0xea // movq %r13, %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x1050034c // addq 16(%rax), %r10
	LONG $0xe9af0f4d // imulq %r9, %r13
	LONG $0x18508b48 // movq 24(%rax), %rdx
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	WORD $0x014c; BYTE $0xfa // addq %r15, %rdx
	WORD $0x12eb // jmp .LBB61_126
	// .LBB61_125:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014d; BYTE $0xea // addq %r13, %r10
	LONG $0x78950348; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %rdx
	WORD $0x3949; BYTE $0xfb // cmpq %rdi, %r11
	WORD $0xa17d // jge .LBB61_122
	// .LBB61_126:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xe97e // jle .LBB61_125
	WORD $0x8948; BYTE $0xd3 // movq %rdx, %rbx
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_128:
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
	LONG $0xff62850f; WORD $0xffff // jne .LBB61_128
	LONG $0xffff3de9; BYTE $0xff // jmp .LBB61_125
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_118:
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0xfea8840f; WORD $0xffff // je .LBB61_119
	// .LBB61_130:
	LONG $0x64048d4b // leaq (%r12,%r12,2), %rax
	LONG $0x487cd162; WORD $0x3429; BYTE $0x07 // vmovaps %zmm6, (%r15,%rax)
	QUAD $0x01074c29487c5162 // vmovaps %zmm9, 64(%r15,%rax)
	LONG $0x00c47d80 // cmpb $0, -60(%rbp)
	LONG $0xfe95850f; WORD $0xffff // jne .LBB61_131
	// .LBB61_120:
	LONG $0x00c87d80 // cmpb $0, -56(%rbp)
	LONG $0xfc8f840f; WORD $0xffff // je .LBB61_97
	// .LBB61_132:
	LONG $0xa4048d4b // leaq (%r12,%r12,4), %rax
	LONG $0x487cd162; WORD $0x0429; BYTE $0x07 // vmovaps %zmm0, (%r15,%rax)
	QUAD $0x01075c29487c5162 // vmovaps %zmm11, 64(%r15,%rax)
	LONG $0xfffc77e9; BYTE $0xff // jmp .LBB61_97
	// .LBB61_133:
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xfffd8ce9; BYTE $0xff // jmp .LBB61_108
	// .LBB61_134:
	LONG $0x00d445c7; WORD $0x0000; BYTE $0x00 // movl $0, -44(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	LONG $0xfffd7ae9; BYTE $0xff // jmp .LBB61_109
	// .LBB61_135:
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	LONG $0xfffd67e9; BYTE $0xff // jmp .LBB61_110
	// .LBB61_136:
	LONG $0x00c845c7; WORD $0x0000; BYTE $0x00 // movl $0, -56(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xc4 // movl %eax, -60(%rbp)
	LONG $0xfffd53e9; BYTE $0xff // jmp .LBB61_111
	// .LBB61_137:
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
	// .LBB61_138:
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	// .LBB61_139:
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	// .LBB61_140:
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	// .LBB61_141:
	LONG $0x00d445c7; WORD $0x0000; BYTE $0x00 // movl $0, -44(%rbp)
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	// .LBB61_142:
	LONG $0x007ca162; WORD $0xc057 // vxorps %xmm16, %xmm16, %xmm16
	LONG $0x0074a162; WORD $0xc957 // vxorps %xmm17, %xmm17, %xmm17
	// .LBB61_143:
	LONG $0x5085894c; WORD $0xffff; BYTE $0xff // movq %r8, -176(%rbp)
	LONG $0x48b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -184(%rbp)
	LONG $0x985d3b48 // cmpq -104(%rbp), %rbx
	LONG $0x03988d0f; WORD $0x0000 // jge .LBB61_164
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
	WORD $0x3beb // jmp .LBB61_146
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_145:
	LONG $0x589d8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rbx
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	LONG $0x90458b48 // movq -112(%rbp), %rax
	WORD $0x0149; BYTE $0xc7 // addq %rax, %r15
	LONG $0x40bd8b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rdi
	LONG $0xa07d0348 // addq -96(%rbp), %rdi
	WORD $0x0149; BYTE $0xc4 // addq %rax, %r12
	WORD $0x0149; BYTE $0xc6 // addq %rax, %r14
	LONG $0x985d3b48 // cmpq -104(%rbp), %rbx
	LONG $0x02da8d0f; WORD $0x0000 // jge .LBB61_164
	// .LBB61_146:
	LONG $0x589d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -168(%rbp)
	LONG $0xff70bd83; WORD $0xffff; BYTE $0x00 // cmpl $0, -144(%rbp)
	LONG $0x40bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -192(%rbp)
	WORD $0xbd7e // jle .LBB61_145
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
	WORD $0x3beb // jmp .LBB61_149
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB61_148:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x38bd8b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rdi
	WORD $0x0148; BYTE $0xfe // addq %rdi, %rsi
	LONG $0x789d0348; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %rbx
	WORD $0x0149; BYTE $0xfa // addq %rdi, %r10
	WORD $0x0148; BYTE $0xfa // addq %rdi, %rdx
	WORD $0x0148; BYTE $0xf8 // addq %rdi, %rax
	LONG $0x709d3b4c; WORD $0xffff; BYTE $0xff // cmpq -144(%rbp), %r11
	LONG $0x308d8b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r9
	LONG $0xff4f840f; WORD $0xffff // je .LBB61_145
	// .LBB61_149:
	WORD $0x854d; BYTE $0xdb // testq %r11, %r11
	LONG $0xc7950f40 // setne %dil
	WORD $0x394d; BYTE $0xcb // cmpq %r9, %r11
	LONG $0xc09c0f41 // setl %r8b
	WORD $0x2041; BYTE $0xf8 // andb %dil, %r8b
	LONG $0x01f88041 // cmpb $1, %r8b
	LONG $0x00f4850f; WORD $0x0000 // jne .LBB61_153
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xaf7e // jle .LBB61_148
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_152:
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
	LONG $0xff30850f; WORD $0xffff // jne .LBB61_152
	LONG $0xfffecbe9; BYTE $0xff // jmp .LBB61_148
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_153:
	WORD $0x394d; BYTE $0xcb // cmpq %r9, %r11
	WORD $0x6b7d // jge .LBB61_157
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0x667e // jle .LBB61_157
	WORD $0x8948; BYTE $0xf7 // movq %rsi, %rdi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	// .LBB61_156:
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
	WORD $0xaf75 // jne .LBB61_156
	WORD $0x16eb // jmp .LBB61_158
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_157:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xfe478e0f; WORD $0xffff // jle .LBB61_148
	// .LBB61_158:
	WORD $0x894c; BYTE $0xd7 // movq %r10, %rdi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB61_159:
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
	WORD $0xaf75 // jne .LBB61_159
	WORD $0x854d; BYTE $0xdb // testq %r11, %r11
	LONG $0xfde6840f; WORD $0xffff // je .LBB61_148
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xfddd8e0f; WORD $0xffff // jle .LBB61_148
	WORD $0x8948; BYTE $0xd7 // movq %rdx, %rdi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_163:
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
	WORD $0xaf75 // jne .LBB61_163
	LONG $0xfffd7ae9; BYTE $0xff // jmp .LBB61_148
	// .LBB61_164:
	QUAD $0x00ffffff50bd8348 // cmpq $0, -176(%rbp)
	LONG $0x48958b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rdx
	LONG $0xa8758b48 // movq -88(%rbp), %rsi
	WORD $0x237e // jle .LBB61_166
	LONG $0x487cf162; WORD $0x1229 // vmovaps %zmm2, (%rdx)
	LONG $0x60468b48 // movq 96(%rsi), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x487cf162; WORD $0x1c29; BYTE $0x0a // vmovaps %zmm3, (%rdx,%rcx)
	LONG $0x07e0c148 // shlq $7, %rax
	LONG $0x487cf162; WORD $0x0c29; BYTE $0x02 // vmovaps %zmm1, (%rdx,%rax)
	// .LBB61_166:
	LONG $0x00cc7d80 // cmpb $0, -52(%rbp)
	LONG $0x00af840f; WORD $0x0000 // je .LBB61_167
	LONG $0x487c7162; WORD $0x5229; BYTE $0x01 // vmovaps %zmm10, 64(%rdx)
	LONG $0x60468b48 // movq 96(%rsi), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	QUAD $0x010a6429487cf162 // vmovaps %zmm4, 64(%rdx,%rcx)
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x01025c29487c7162 // vmovaps %zmm11, 64(%rdx,%rax)
	LONG $0x00d07d80 // cmpb $0, -48(%rbp)
	LONG $0x0089850f; WORD $0x0000 // jne .LBB61_174
	// .LBB61_168:
	LONG $0x00b87d80 // cmpb $0, -72(%rbp)
	LONG $0x00af840f; WORD $0x0000 // je .LBB61_169
	// .LBB61_175:
	LONG $0x487c7162; WORD $0x6a29; BYTE $0x03 // vmovaps %zmm13, 192(%rdx)
	LONG $0x60468b48 // movq 96(%rsi), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	QUAD $0x030a7c29487cf162 // vmovaps %zmm7, 192(%rdx,%rcx)
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x03027429487c7162 // vmovaps %zmm14, 192(%rdx,%rax)
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0x0089850f; WORD $0x0000 // jne .LBB61_176
	// .LBB61_170:
	LONG $0x00b07d80 // cmpb $0, -80(%rbp)
	WORD $0x2a74 // je .LBB61_172
	// .LBB61_171:
	LONG $0x487ce162; WORD $0x4229; BYTE $0x05 // vmovaps %zmm16, 320(%rdx)
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0x60408b48 // movq 96(%rax), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	QUAD $0x050a4429487cf162 // vmovaps %zmm0, 320(%rdx,%rcx)
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x05024c29487ce162 // vmovaps %zmm17, 320(%rdx,%rax)
	// .LBB61_172:
	LONG $0xd8c48148; WORD $0x0000; BYTE $0x00 // addq $216, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	// .LBB61_167:
	LONG $0x00d07d80 // cmpb $0, -48(%rbp)
	LONG $0xff77840f; WORD $0xffff // je .LBB61_168
	// .LBB61_174:
	LONG $0x487c7162; WORD $0x4a29; BYTE $0x02 // vmovaps %zmm9, 128(%rdx)
	LONG $0x60468b48 // movq 96(%rsi), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	QUAD $0x020a6429487c7162 // vmovaps %zmm12, 128(%rdx,%rcx)
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x02027429487cf162 // vmovaps %zmm6, 128(%rdx,%rax)
	LONG $0x00b87d80 // cmpb $0, -72(%rbp)
	LONG $0xff51850f; WORD $0xffff // jne .LBB61_175
	// .LBB61_169:
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0xff77840f; WORD $0xffff // je .LBB61_170
	// .LBB61_176:
	LONG $0x487c7162; WORD $0x4229; BYTE $0x04 // vmovaps %zmm8, 256(%rdx)
	LONG $0x60468b48 // movq 96(%rsi), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	QUAD $0x040a7c29487c7162 // vmovaps %zmm15, 256(%rdx,%rcx)
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x04026c29487cf162 // vmovaps %zmm5, 256(%rdx,%rax)
	LONG $0x00b07d80 // cmpb $0, -80(%rbp)
	LONG $0xff4d850f; WORD $0xffff // jne .LBB61_171
	LONG $0xffff72e9; BYTE $0xff // jmp .LBB61_172
	// .LBB61_177:
	LONG $0x487c5162; WORD $0x5628; BYTE $0x01 // vmovaps 64(%r14), %zmm10
	LONG $0x60478b48 // movq 96(%rdi), %rax
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	QUAD $0x01366428487cd162 // vmovaps 64(%r14,%rsi), %zmm4
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x01065c28487c5162 // vmovaps 64(%r14,%rax), %zmm11
	LONG $0x03f88349 // cmpq $3, %r8
	WORD $0x5672 // jb .LBB61_180
	LONG $0x487c5162; WORD $0x4e28; BYTE $0x02 // vmovaps 128(%r14), %zmm9
	LONG $0x60478b48 // movq 96(%rdi), %rax
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	QUAD $0x02366428487c5162 // vmovaps 128(%r14,%rsi), %zmm12
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x02067428487cd162 // vmovaps 128(%r14,%rax), %zmm6
	LONG $0x03f88349 // cmpq $3, %r8
	WORD $0x5875 // jne .LBB61_181
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0x00b045c7; WORD $0x0000; BYTE $0x00 // movl $0, -80(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x00b845c7; WORD $0x0000; BYTE $0x00 // movl $0, -72(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	LONG $0xfffa42e9; BYTE $0xff // jmp .LBB61_140
	// .LBB61_180:
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	LONG $0x00b045c7; WORD $0x0000; BYTE $0x00 // movl $0, -80(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x00b845c7; WORD $0x0000; BYTE $0x00 // movl $0, -72(%rbp)
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0xfffa08e9; BYTE $0xff // jmp .LBB61_139
	// .LBB61_181:
	LONG $0x487c5162; WORD $0x6e28; BYTE $0x03 // vmovaps 192(%r14), %zmm13
	LONG $0x60478b48 // movq 96(%rdi), %rax
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	QUAD $0x03367c28487cd162 // vmovaps 192(%r14,%rsi), %zmm7
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x03067428487c5162 // vmovaps 192(%r14,%rax), %zmm14
	LONG $0x05f88349 // cmpq $5, %r8
	WORD $0x4c72 // jb .LBB61_184
	LONG $0x487c5162; WORD $0x4628; BYTE $0x04 // vmovaps 256(%r14), %zmm8
	LONG $0x60478b48 // movq 96(%rdi), %rax
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	QUAD $0x04367c28487c5162 // vmovaps 256(%r14,%rsi), %zmm15
	LONG $0x07e0c148 // shlq $7, %rax
	QUAD $0x04066c28487cd162 // vmovaps 256(%r14,%rax), %zmm5
	LONG $0x05f88349 // cmpq $5, %r8
	WORD $0x4475 // jne .LBB61_185
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xb8 // movl %eax, -72(%rbp)
	LONG $0x00b045c7; WORD $0x0000; BYTE $0x00 // movl $0, -80(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd4 // movl %eax, -44(%rbp)
	LONG $0xfff9b2e9; BYTE $0xff // jmp .LBB61_142
	// .LBB61_184:
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xb8 // movl %eax, -72(%rbp)
	LONG $0x00b045c7; WORD $0x0000; BYTE $0x00 // movl $0, -80(%rbp)
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xcc // movl %eax, -52(%rbp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x4589; BYTE $0xd0 // movl %eax, -48(%rbp)
	LONG $0xfff982e9; BYTE $0xff // jmp .LBB61_141
	// .LBB61_185:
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
	LONG $0xfff956e9; BYTE $0xff // jmp .LBB61_143

	// uniforms:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x68478b4c // movq 104(%rdi), %r8
	WORD $0x8b4c; BYTE $0x08 // movq (%rax), %r9
	LONG $0x08508b48 // movq 8(%rax), %rdx
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00e28e0f; WORD $0x0000 // jle .LBB62_4
	QUAD $0x00000000f5148d4c // leaq (,%rsi,8), %r10
	QUAD $0xf42d4c957f2dbb49; WORD $0x5851 // movabsq $6364136223846793005, %r11
	QUAD $0x7b7ef767814fbb48; WORD $0x1405 // movabsq $1442695040888963407, %rbx
	QUAD $0xed051fc65da4be49; WORD $0x2360 // movabsq $2549297995355413924, %r14
	QUAD $0xdf649fccf645bf49; WORD $0x4385 // movabsq $4865540595714422341, %r15
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	QUAD $0x002d8f055979e2c4; BYTE $0x00 // vpbroadcastq .LCPI62_0(%rip), %xmm0
	QUAD $0x002d8e0d5979e2c4; BYTE $0x00 // vpbroadcastq .LCPI62_1(%rip), %xmm1
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB62_2:
	LONG $0xf6fb42c4; BYTE $0xef // mulxq %r15, %rax, %r13
	LONG $0xd6af0f49 // imulq %r14, %rdx
	LONG $0xcfaf0f4d // imulq %r15, %r9
	WORD $0x0149; BYTE $0xd1 // addq %rdx, %r9
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	WORD $0x0148; BYTE $0xd8 // addq %rbx, %rax
	WORD $0x114d; BYTE $0xd9 // adcq %r11, %r9
	LONG $0x6ef9e1c4; BYTE $0xd8 // vmovq %rax, %xmm3
	WORD $0x8949; BYTE $0xc5 // movq %rax, %r13
	LONG $0xeeaf0f4d // imulq %r14, %r13
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	LONG $0xf6ebc2c4; BYTE $0xc7 // mulxq %r15, %rdx, %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0x6ef9c1c4; BYTE $0xd1 // vmovq %r9, %xmm2
	LONG $0xcfaf0f4d // imulq %r15, %r9
	WORD $0x0149; BYTE $0xc1 // addq %rax, %r9
	WORD $0x0148; BYTE $0xda // addq %rbx, %rdx
	WORD $0x114d; BYTE $0xd9 // adcq %r11, %r9
	LONG $0x6ef9c1c4; BYTE $0xe1 // vmovq %r9, %xmm4
	LONG $0xd46ce9c5 // vpunpcklqdq %xmm4, %xmm2, %xmm2
	LONG $0xd273d9c5; BYTE $0x20 // vpsrlq $32, %xmm2, %xmm4
	LONG $0xe2efd9c5 // vpxor %xmm2, %xmm4, %xmm4
	LONG $0x08ddf262; WORD $0xe040 // vpmullq %xmm0, %xmm4, %xmm4
	LONG $0xd473d1c5; BYTE $0x30 // vpsrlq $48, %xmm4, %xmm5
	LONG $0xe4efd1c5 // vpxor %xmm4, %xmm5, %xmm4
	LONG $0x6ef9e1c4; BYTE $0xea // vmovq %rdx, %xmm5
	LONG $0xdd6ce1c5 // vpunpcklqdq %xmm5, %xmm3, %xmm3
	LONG $0xd9ebe1c5 // vpor %xmm1, %xmm3, %xmm3
	LONG $0x08ddf262; WORD $0xdb40 // vpmullq %xmm3, %xmm4, %xmm3
	LONG $0x7f7aa1c4; WORD $0xe11c // vmovdqu %xmm3, (%rcx,%r12,8)
	LONG $0x02c48349 // addq $2, %r12
	WORD $0x394d; BYTE $0xd4 // cmpq %r10, %r12
	LONG $0xff778c0f; WORD $0xffff // jl .LBB62_2
	LONG $0x16f9c3c4; WORD $0x01d1 // vpextrq $1, %xmm2, %r9
	// .LBB62_4:
	WORD $0x894d; BYTE $0x08 // movq %r9, (%r8)
	LONG $0x08508949 // movq %rdx, 8(%r8)
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0x4c7e // jle .LBB62_7
	LONG $0x487df262; WORD $0x4758; BYTE $0x14 // vpbroadcastd 80(%rdi), %zmm0
	LONG $0x487df262; WORD $0x4f58; BYTE $0x16 // vpbroadcastd 88(%rdi), %zmm1
	QUAD $0x2b6d1518487df262; WORD $0x0000 // vbroadcastss .LCPI62_2(%rip), %zmm2
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB62_6:
	LONG $0x487ff162; WORD $0x197a // vcvtudq2ps (%rcx), %zmm3
	LONG $0x4864f162; WORD $0xda59 // vmulps %zmm2, %zmm3, %zmm3
	LONG $0x4865f262; WORD $0xd939 // vpminsd %zmm1, %zmm3, %zmm3
	LONG $0x4865f262; WORD $0xd83d // vpmaxsd %zmm0, %zmm3, %zmm3
	LONG $0x48fdf162; WORD $0x197f // vmovdqa64 %zmm3, (%rcx)
	LONG $0x40c18348 // addq $64, %rcx
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xd975 // jne .LBB62_6
	// .LBB62_7:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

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
	LONG $0x07b58d0f; WORD $0x0000 // jge .LBB63_23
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
	QUAD $0x2bf6055948fdf262; WORD $0x0000 // vpbroadcastq .LCPI63_0(%rip), %zmm0
	QUAD $0x2c240d5948fdf262; WORD $0x0000 // vpbroadcastq .LCPI63_1(%rip), %zmm1
	LONG $0xfcb18d4d; WORD $0xb291; BYTE $0x04 // leaq 78811644(%r9), %r14
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	QUAD $0x2b531d18487d7262; WORD $0x0000 // vbroadcastss .LCPI63_18(%rip), %zmm11
	QUAD $0x2b612d18487d7262; WORD $0x0000 // vbroadcastss .LCPI63_6(%rip), %zmm13
	QUAD $0x2abb0518487d7262; WORD $0x0000 // vbroadcastss .LCPI63_7(%rip), %zmm8
	QUAD $0x2b553518487d7262; WORD $0x0000 // vbroadcastss .LCPI63_8(%rip), %zmm14
	QUAD $0x2b8f3d18487d7262; WORD $0x0000 // vbroadcastss .LCPI63_9(%rip), %zmm15
	QUAD $0x2a7d0518487de262; WORD $0x0000 // vbroadcastss .LCPI63_10(%rip), %zmm16
	QUAD $0x2adf0d18487de262; WORD $0x0000 // vbroadcastss .LCPI63_12(%rip), %zmm17
	QUAD $0x2af12518487d7262; WORD $0x0000 // vbroadcastss .LCPI63_13(%rip), %zmm12
	QUAD $0x2a3b1518487de262; WORD $0x0000 // vbroadcastss .LCPI63_17(%rip), %zmm18
	LONG $0x404da362; WORD $0xf625; BYTE $0xff // vpternlogd $255, %zmm22, %zmm22, %zmm22
	LONG $0xd06d8b4c // movq -48(%rbp), %r13
	LONG $0xb07d894c // movq %r15, -80(%rbp)
	LONG $0x0000cfe9; BYTE $0x00 // jmp .LBB63_2
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB63_12:
	LONG $0xc87d8348; BYTE $0x00 // cmpq $0, -56(%rbp)
	LONG $0x8d57b941; WORD $0xcd9e // movl $3449720151, %r9d
	LONG $0x0557840f; WORD $0x0000 // je .LBB63_14
	// .LBB63_13:
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x487cf162; WORD $0x1428; BYTE $0x02 // vmovaps (%rdx,%rax), %zmm2
	LONG $0x4854f162; WORD $0xc2c2; BYTE $0x01 // vcmpltps %zmm2, %zmm5, %k0
	QUAD $0x2aff1554586cf162; WORD $0x0000 // vandps .LCPI63_5(%rip){1to16}, %zmm2, %zmm2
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
	// .LBB63_22:
	WORD $0xff49; BYTE $0xc5 // incq %r13
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	WORD $0xff48; BYTE $0xc0 // incq %rax
	LONG $0xa06d3b4c // cmpq -96(%rbp), %r13
	LONG $0x0623840f; WORD $0x0000 // je .LBB63_23
	// .LBB63_2:
	LONG $0xb86d894c // movq %r13, -72(%rbp)
	LONG $0xc0458948 // movq %rax, -64(%rbp)
	LONG $0x03e08348 // andq $3, %rax
	LONG $0x98458948 // movq %rax, -104(%rbp)
	WORD $0x0e74 // je .LBB63_4
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	LONG $0xd0453b48 // cmpq -48(%rbp), %rax
	LONG $0x02fe850f; WORD $0x0000 // jne .LBB63_6
	// .LBB63_4:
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
	// .LBB63_5:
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
	LONG $0xfd26850f; WORD $0xffff // jne .LBB63_5
	// .LBB63_6:
	LONG $0x98458b48 // movq -104(%rbp), %rax
	WORD $0xe0c1; BYTE $0x06 // shll $6, %eax
	QUAD $0x01041472486dd162 // vpsrld $1, (%r12,%rax), %zmm2
	LONG $0x487c6162; WORD $0xc25b // vcvtdq2ps %zmm2, %zmm24
	QUAD $0x26271518487df262; WORD $0x0000 // vbroadcastss .LCPI63_3(%rip), %zmm2
	QUAD $0x26e90598586d6262; WORD $0x0000 // vfmadd132ps .LCPI63_2(%rip){1to16}, %zmm2, %zmm24
	LONG $0xa84d8b48 // movq -88(%rbp), %rcx
	LONG $0xb86d8b4c // movq -72(%rbp), %r13
	LONG $0xa904634a // movslq (%rcx,%r13,4), %rax
	LONG $0xa94c634a; BYTE $0x04 // movslq 4(%rcx,%r13,4), %rcx
	WORD $0xc839 // cmpl %ecx, %eax
	LONG $0x01048d0f; WORD $0x0000 // jge .LBB63_24
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	QUAD $0x26570d18487d6262; WORD $0x0000 // vbroadcastss .LCPI63_4(%rip), %zmm25
	LONG $0xb07d8b4c // movq -80(%rbp), %r15
	QUAD $0x26d10d18487d7262; WORD $0x0000 // vbroadcastss .LCPI63_11(%rip), %zmm9
	QUAD $0x25ff1518487d7262; WORD $0x0000 // vbroadcastss .LCPI63_14(%rip), %zmm10
	QUAD $0x26711d18487de262; WORD $0x0000 // vbroadcastss .LCPI63_15(%rip), %zmm19
	QUAD $0x26172518487de262; WORD $0x0000 // vbroadcastss .LCPI63_16(%rip), %zmm20
	QUAD $0x261d2d58487de262; WORD $0x0000 // vpbroadcastd .LCPI63_19(%rip), %zmm21
	WORD $0x53eb // jmp .LBB63_8
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB63_11:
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
	LONG $0xfb3c840f; WORD $0xffff // je .LBB63_12
	// .LBB63_8:
	LONG $0xbf04634d // movslq (%r15,%rdi,4), %r8
	LONG $0xbf5c6349; BYTE $0x04 // movslq 4(%r15,%rdi,4), %rbx
	QUAD $0x00000000dd0c8d4c // leaq (,%rbx,8), %r9
	LONG $0x487db262; WORD $0x1418; BYTE $0xc6 // vbroadcastss (%rsi,%r8,8), %zmm2
	QUAD $0x00000010c51c8d4e // leaq 16(,%r8,8), %r11
	WORD $0x394d; BYTE $0xcb // cmpq %r9, %r11
	WORD $0x977d // jge .LBB63_11
	LONG $0xc61c8d4e // leaq (%rsi,%r8,8), %r11
	LONG $0xde1c8d48 // leaq (%rsi,%rbx,8), %rbx
	LONG $0x10c38349 // addq $16, %r11
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB63_10:
	LONG $0x487dd262; WORD $0x1b18 // vbroadcastss (%r11), %zmm3
	LONG $0x044b634d // movslq 4(%r11), %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x4865b262; WORD $0x14b8; BYTE $0x0a // vfmadd231ps (%rdx,%r9), %zmm3, %zmm2
	LONG $0x08c38349 // addq $8, %r11
	WORD $0x3949; BYTE $0xdb // cmpq %rbx, %r11
	WORD $0xe272 // jb .LBB63_10
	LONG $0xffff5de9; BYTE $0xff // jmp .LBB63_11
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB63_24:
	LONG $0xc87d8348; BYTE $0x00 // cmpq $0, -56(%rbp)
	QUAD $0x25d90d18487d7262; WORD $0x0000 // vbroadcastss .LCPI63_11(%rip), %zmm9
	QUAD $0x25071518487d7262; WORD $0x0000 // vbroadcastss .LCPI63_14(%rip), %zmm10
	QUAD $0x25791d18487de262; WORD $0x0000 // vbroadcastss .LCPI63_15(%rip), %zmm19
	QUAD $0x251f2518487de262; WORD $0x0000 // vbroadcastss .LCPI63_16(%rip), %zmm20
	LONG $0xfaae850f; WORD $0xffff // jne .LBB63_13
	LONG $0xfffb50e9; BYTE $0xff // jmp .LBB63_22
	// .LBB63_14:
	WORD $0x2948; BYTE $0xc1 // subq %rax, %rcx
	LONG $0x06e0c148 // shlq $6, %rax
	WORD $0x0148; BYTE $0xd0 // addq %rdx, %rax
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB63_15:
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
	LONG $0xff6e850f; WORD $0xffff // jne .LBB63_15
	LONG $0x403cf162; WORD $0xda59 // vmulps %zmm2, %zmm24, %zmm3
	LONG $0xe4efd9c5 // vpxor %xmm4, %xmm4, %xmm4
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	QUAD $0x23f01518487d7262; WORD $0x0000 // vbroadcastss .LCPI63_17(%rip), %zmm10
	QUAD $0x244e1d58487de262; WORD $0x0000 // vpbroadcastd .LCPI63_19(%rip), %zmm19
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB63_17:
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
	WORD $0xa675 // jne .LBB63_17
	LONG $0x48edf362; WORD $0xd225; BYTE $0x0f // vpternlogq $15, %zmm2, %zmm2, %zmm2
	LONG $0x484cd162; WORD $0xda55 // vandnps %zmm10, %zmm6, %zmm3
	WORD $0x23eb // jmp .LBB63_19
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB63_21:
	LONG $0x497db162; WORD $0xf66f // vmovdqa32 %zmm22, %zmm6 {%k1}
	LONG $0x4865f362; WORD $0xf425; BYTE $0xca // vpternlogd $202, %zmm4, %zmm3, %zmm6
	LONG $0x48fdf162; WORD $0x307f // vmovdqa64 %zmm6, (%rax)
	WORD $0x8948; BYTE $0xf8 // movq %rdi, %rax
	LONG $0xf9ec840f; WORD $0xffff // je .LBB63_22
	// .LBB63_19:
	LONG $0x487cf162; WORD $0x2028 // vmovaps (%rax), %zmm4
	LONG $0x485cb162; WORD $0xcdc2; BYTE $0x00 // vcmpeqps %zmm21, %zmm4, %k1
	LONG $0x40788d48 // leaq 64(%rax), %rdi
	LONG $0x48fdf162; WORD $0xf26f // vmovdqa64 %zmm2, %zmm6
	LONG $0x01e98348 // subq $1, %rcx
	WORD $0xc774 // je .LBB63_21
	LONG $0xf6efc9c5 // vpxor %xmm6, %xmm6, %xmm6
	WORD $0xc1eb // jmp .LBB63_21
	// .LBB63_23:
	LONG $0x48c48348 // addq $72, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// tabulate:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x98ec8148; WORD $0x0000; BYTE $0x00 // subq $152, %rsp
	LONG $0x50478b48 // movq 80(%rdi), %rax
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0x60578b48 // movq 96(%rdi), %rdx
	LONG $0x286f8b4c // movq 40(%rdi), %r13
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0xc0758948 // movq %rsi, -64(%rbp)
	LONG $0x10778b48 // movq 16(%rdi), %rsi
	LONG $0xd0758948 // movq %rsi, -48(%rbp)
	LONG $0xa07d8948 // movq %rdi, -96(%rbp)
	LONG $0x68778b48 // movq 104(%rdi), %rsi
	LONG $0xc8758948 // movq %rsi, -56(%rbp)
	LONG $0x08f88348 // cmpq $8, %rax
	LONG $0x00b68d0f; WORD $0x0000 // jge .LBB64_1
	WORD $0x854d; BYTE $0xed // testq %r13, %r13
	LONG $0x04068e0f; WORD $0x0000 // jle .LBB64_22
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0xf1af0f48 // imulq %rcx, %rsi
	LONG $0x02e6c148 // shlq $2, %rsi
	LONG $0x02e1c148 // shlq $2, %rcx
	QUAD $0x00000000853c8d48 // leaq (,%rax,4), %rdi
	LONG $0x02e2c148 // shlq $2, %rdx
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0x22eb // jmp .LBB64_16
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB64_21:
	WORD $0xff49; BYTE $0xc1 // incq %r9
	LONG $0xc0750148 // addq %rsi, -64(%rbp)
	LONG $0xd07d0148 // addq %rdi, -48(%rbp)
	LONG $0x04c08349 // addq $4, %r8
	WORD $0x394d; BYTE $0xe9 // cmpq %r13, %r9
	LONG $0x03c1840f; WORD $0x0000 // je .LBB64_22
	// .LBB64_16:
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0xe37e // jle .LBB64_21
	LONG $0xa0558b4c // movq -96(%rbp), %r10
	LONG $0x30528b4d // movq 48(%r10), %r10
	LONG $0xd0af0f4d // imulq %r8, %r10
	LONG $0xc855034c // addq -56(%rbp), %r10
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0xc05d8b48 // movq -64(%rbp), %rbx
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB64_18:
	WORD $0x8949; BYTE $0xdf // movq %rbx, %r15
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB64_19:
	LONG $0x107a81c4; WORD $0xa304 // vmovss (%r11,%r12,4), %xmm0
	LONG $0x117a81c4; WORD $0xa204 // vmovss %xmm0, (%r10,%r12,4)
	LONG $0x117ac1c4; BYTE $0x07 // vmovss %xmm0, (%r15)
	WORD $0xff49; BYTE $0xc4 // incq %r12
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	WORD $0x394c; BYTE $0xe0 // cmpq %r12, %rax
	WORD $0xe475 // jne .LBB64_19
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0x04c38348 // addq $4, %rbx
	WORD $0x0149; BYTE $0xd3 // addq %rdx, %r11
	WORD $0x0149; BYTE $0xca // addq %rcx, %r10
	WORD $0x3949; BYTE $0xc6 // cmpq %rax, %r14
	WORD $0xc275 // jne .LBB64_18
	WORD $0x80eb // jmp .LBB64_21
	// .LBB64_1:
	LONG $0x986d894c // movq %r13, -104(%rbp)
	LONG $0xe8af0f4c // imulq %rax, %r13
	WORD $0x854d; BYTE $0xed // testq %r13, %r13
	LONG $0x02258e0f; WORD $0x0000 // jle .LBB64_6
	LONG $0xf8758d49 // leaq -8(%r13), %rsi
	LONG $0x68b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -152(%rbp)
	QUAD $0x0000000095348d48 // leaq (,%rdx,4), %rsi
	LONG $0x763c8d48 // leaq (%rsi,%rsi,2), %rdi
	LONG $0xb07d8948 // movq %rdi, -80(%rbp)
	WORD $0x8948; BYTE $0xd7 // movq %rdx, %rdi
	LONG $0x04e7c148 // shlq $4, %rdi
	LONG $0xb87d8948 // movq %rdi, -72(%rbp)
	LONG $0xb6348d48 // leaq (%rsi,%rsi,4), %rsi
	LONG $0x40b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -192(%rbp)
	QUAD $0x00000000d5348d48 // leaq (,%rdx,8), %rsi
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	LONG $0x48b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -184(%rbp)
	LONG $0xd2348d48 // leaq (%rdx,%rdx,8), %rsi
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	WORD $0x0148; BYTE $0xd6 // addq %rdx, %rsi
	LONG $0x70b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -144(%rbp)
	WORD $0x8948; BYTE $0xce // movq %rcx, %rsi
	LONG $0x04e6c148 // shlq $4, %rsi
	LONG $0x50b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -176(%rbp)
	QUAD $0x000000008d048d4c // leaq (,%rcx,4), %r8
	LONG $0x80348d4b // leaq (%r8,%r8,4), %rsi
	LONG $0x78b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -136(%rbp)
	QUAD $0x00000000cd148d4c // leaq (,%rcx,8), %r10
	LONG $0x52348d4b // leaq (%r10,%r10,2), %rsi
	LONG $0x80758948 // movq %rsi, -128(%rbp)
	LONG $0x40348d4b // leaq (%r8,%r8,2), %rsi
	LONG $0x88758948 // movq %rsi, -120(%rbp)
	LONG $0xc9148d4c // leaq (%rcx,%rcx,8), %r10
	LONG $0x52348d4b // leaq (%r10,%r10,2), %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x90758948 // movq %rsi, -112(%rbp)
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	LONG $0x60ad894c; WORD $0xffff; BYTE $0xff // movq %r13, -160(%rbp)
	LONG $0x70858b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r8
	LONG $0x788d8b4c; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %r9
	LONG $0x805d8b4c // movq -128(%rbp), %r11
	LONG $0x907d8b48 // movq -112(%rbp), %rdi
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB64_3:
	LONG $0x08778d49 // leaq 8(%r15), %rsi
	LONG $0x58b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -168(%rbp)
	WORD $0x394c; BYTE $0xee // cmpq %r13, %rsi
	QUAD $0xffffff68bd4f0f4c // cmovgq -152(%rbp), %r15
	LONG $0xd05d8b48 // movq -48(%rbp), %rbx
	LONG $0xbb348d4e // leaq (%rbx,%r15,4), %r14
	LONG $0xf9af0f4c // imulq %rcx, %r15
	LONG $0xc05d8b48 // movq -64(%rbp), %rbx
	LONG $0xbb3c8d4e // leaq (%rbx,%r15,4), %r15
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	LONG $0xf8708d48 // leaq -8(%rax), %rsi
	LONG $0xa8758948 // movq %rsi, -88(%rbp)
	LONG $0x88758b48 // movq -120(%rbp), %rsi
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB64_4:
	LONG $0x246c8d4d; BYTE $0x08 // leaq 8(%r12), %r13
	WORD $0x3949; BYTE $0xc5 // cmpq %rax, %r13
	LONG $0x654f0f4c; BYTE $0xa8 // cmovgq -88(%rbp), %r12
	WORD $0x894c; BYTE $0xe3 // movq %r12, %rbx
	LONG $0xdaaf0f48 // imulq %rdx, %rbx
	LONG $0x107dc1c4; WORD $0x9e04 // vmovupd (%r14,%rbx,4), %ymm0
	LONG $0x9e1c8d49 // leaq (%r14,%rbx,4), %rbx
	LONG $0x0c10fdc5; BYTE $0x93 // vmovupd (%rbx,%rdx,4), %ymm1
	LONG $0x1410fdc5; BYTE $0xd3 // vmovupd (%rbx,%rdx,8), %ymm2
	LONG $0xb0558b4c // movq -80(%rbp), %r10
	LONG $0x107dc1c4; WORD $0x1a1c // vmovupd (%r10,%rbx), %ymm3
	LONG $0xb8558b4c // movq -72(%rbp), %r10
	LONG $0x107dc1c4; WORD $0x1a24 // vmovupd (%r10,%rbx), %ymm4
	LONG $0x40958b4c; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %r10
	LONG $0x107dc1c4; WORD $0x1a2c // vmovupd (%r10,%rbx), %ymm5
	LONG $0x48958b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r10
	LONG $0x107dc1c4; WORD $0x1a34 // vmovupd (%r10,%rbx), %ymm6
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
	LONG $0x117d81c4; WORD $0xa734 // vmovupd %ymm6, (%r15,%r12,4)
	LONG $0xa71c8d4b // leaq (%r15,%r12,4), %rbx
	LONG $0x0645e3c4; WORD $0x31d2 // vperm2f128 $49, %ymm2, %ymm7, %ymm2
	LONG $0x50958b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r10
	LONG $0x117dc1c4; WORD $0x1a14 // vmovupd %ymm2, (%r10,%rbx)
	LONG $0x1875e3c4; WORD $0x01d3 // vinsertf128 $1, %xmm3, %ymm1, %ymm2
	LONG $0x1411fdc5; BYTE $0x8b // vmovupd %ymm2, (%rbx,%rcx,4)
	LONG $0x0675e3c4; WORD $0x31cb // vperm2f128 $49, %ymm3, %ymm1, %ymm1
	LONG $0x117dc1c4; WORD $0x190c // vmovupd %ymm1, (%r9,%rbx)
	LONG $0x183de3c4; WORD $0x01cd // vinsertf128 $1, %xmm5, %ymm8, %ymm1
	LONG $0x0c11fdc5; BYTE $0xcb // vmovupd %ymm1, (%rbx,%rcx,8)
	LONG $0x063de3c4; WORD $0x31cd // vperm2f128 $49, %ymm5, %ymm8, %ymm1
	LONG $0x117dc1c4; WORD $0x1b0c // vmovupd %ymm1, (%r11,%rbx)
	LONG $0x187de3c4; WORD $0x01cc // vinsertf128 $1, %xmm4, %ymm0, %ymm1
	LONG $0x0c11fdc5; BYTE $0x1e // vmovupd %ymm1, (%rsi,%rbx)
	LONG $0x067de3c4; WORD $0x31c4 // vperm2f128 $49, %ymm4, %ymm0, %ymm0
	LONG $0x0411fdc5; BYTE $0x1f // vmovupd %ymm0, (%rdi,%rbx)
	WORD $0x894d; BYTE $0xec // movq %r13, %r12
	WORD $0x3949; BYTE $0xc5 // cmpq %rax, %r13
	LONG $0xfef18c0f; WORD $0xffff // jl .LBB64_4
	LONG $0x60ad8b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r13
	LONG $0x58bd8b4c; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %r15
	WORD $0x394d; BYTE $0xef // cmpq %r13, %r15
	LONG $0xfe9a8c0f; WORD $0xffff // jl .LBB64_3
	// .LBB64_6:
	LONG $0x987d8348; BYTE $0x00 // cmpq $0, -104(%rbp)
	LONG $0x01188e0f; WORD $0x0000 // jle .LBB64_22
	LONG $0x02f88348 // cmpq $2, %rax
	LONG $0x000001be; BYTE $0x00 // movl $1, %esi
	LONG $0xf04d0f48 // cmovgeq %rax, %rsi
	LONG $0xa07d8b48 // movq -96(%rbp), %rdi
	LONG $0x307f8b48 // movq 48(%rdi), %rdi
	QUAD $0x00000000950c8d4c // leaq (,%rdx,4), %r9
	QUAD $0x000000008d1c8d4c // leaq (,%rcx,4), %r11
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0xc8758b4c // movq -56(%rbp), %r14
	LONG $0xd07d8b4c // movq -48(%rbp), %r15
	WORD $0x3deb // jmp .LBB64_8
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB64_13:
	LONG $0xa85d8b48 // movq -88(%rbp), %rbx
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	QUAD $0x0000000085048d4c // leaq (,%rax,4), %r8
	LONG $0xb87d8b4c // movq -72(%rbp), %r15
	WORD $0x014d; BYTE $0xc7 // addq %r8, %r15
	QUAD $0x00000000bd048d4c // leaq (,%rdi,4), %r8
	LONG $0xb0758b4c // movq -80(%rbp), %r14
	WORD $0x014d; BYTE $0xc6 // addq %r8, %r14
	LONG $0x985d3b48 // cmpq -104(%rbp), %rbx
	LONG $0x00aa840f; WORD $0x0000 // je .LBB64_22
	// .LBB64_8:
	WORD $0x8949; BYTE $0xf8 // movq %rdi, %r8
	LONG $0xc3af0f4c // imulq %rbx, %r8
	LONG $0xc8558b4c // movq -56(%rbp), %r10
	LONG $0x82248d4f // leaq (%r10,%r8,4), %r12
	LONG $0xa85d8948 // movq %rbx, -88(%rbp)
	WORD $0x8949; BYTE $0xd8 // movq %rbx, %r8
	LONG $0xc0af0f4c // imulq %rax, %r8
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x822c8d4f // leaq (%r10,%r8,4), %r13
	LONG $0xb075894c // movq %r14, -80(%rbp)
	LONG $0xb87d894c // movq %r15, -72(%rbp)
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x33eb // jmp .LBB64_9
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB64_12:
	WORD $0x894c; BYTE $0xc3 // movq %r8, %rbx
	LONG $0xdaaf0f48 // imulq %rdx, %rbx
	QUAD $0x000000009d1c8d48 // leaq (,%rbx,4), %rbx
	WORD $0x014c; BYTE $0xeb // addq %r13, %rbx
	LONG $0x4410fdc5; WORD $0xe083 // vmovupd -32(%rbx,%rax,4), %ymm0
	LONG $0x117dc1c4; WORD $0x8244; BYTE $0xe0 // vmovupd %ymm0, -32(%r10,%rax,4)
	WORD $0xff49; BYTE $0xc0 // incq %r8
	WORD $0x014d; BYTE $0xcf // addq %r9, %r15
	WORD $0x014d; BYTE $0xde // addq %r11, %r14
	WORD $0x3949; BYTE $0xf0 // cmpq %rsi, %r8
	LONG $0xff6f840f; WORD $0xffff // je .LBB64_13
	// .LBB64_9:
	WORD $0x894d; BYTE $0xc2 // movq %r8, %r10
	LONG $0xd1af0f4c // imulq %rcx, %r10
	LONG $0x94148d4f // leaq (%r12,%r10,4), %r10
	LONG $0x0c0d0f41; BYTE $0xba // prefetchw (%r10,%rdi,4)
	LONG $0x4c0d0f41; WORD $0x40ba // prefetchw 64(%r10,%rdi,4)
	LONG $0x08f88348 // cmpq $8, %rax
	WORD $0xb374 // je .LBB64_12
	LONG $0x000008bb; BYTE $0x00 // movl $8, %ebx
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB64_11:
	LONG $0x107dc1c4; WORD $0x9f44; BYTE $0xe0 // vmovupd -32(%r15,%rbx,4), %ymm0
	LONG $0x117dc1c4; WORD $0x9e44; BYTE $0xe0 // vmovupd %ymm0, -32(%r14,%rbx,4)
	LONG $0x08c38348 // addq $8, %rbx
	WORD $0x3948; BYTE $0xc3 // cmpq %rax, %rbx
	WORD $0xe97c // jl .LBB64_11
	WORD $0x87eb // jmp .LBB64_12
	// .LBB64_22:
	LONG $0x98c48148; WORD $0x0000; BYTE $0x00 // addq $152, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x9066 // nothing, up to a multiple of 16

	// look_up:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0xa8ec8148; WORD $0x0000; BYTE $0x00 // subq $168, %rsp
	LONG $0x60478b4c // movq 96(%rdi), %r8
	LONG $0x58478b48 // movq 88(%rdi), %rax
	LONG $0x07488d4c // leaq 7(%rax), %r9
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0xc8490f4c // cmovnsq %rax, %r9
	LONG $0x28578b48 // movq 40(%rdi), %rdx
	LONG $0xd07d8948 // movq %rdi, -48(%rbp)
	LONG $0x504f8b48 // movq 80(%rdi), %rcx
	LONG $0x50858948; WORD $0xffff; BYTE $0xff // movq %rax, -176(%rbp)
	LONG $0xc8af0f48 // imulq %rax, %rcx
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	QUAD $0x000000008d0c8d48 // leaq (,%rcx,4), %rcx
	LONG $0xb8558948 // movq %rdx, -72(%rbp)
	LONG $0x12348d48 // leaq (%rdx,%rdx), %rsi
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x0948; BYTE $0xf0 // orq %rsi, %rax
	LONG $0x20e8c148 // shrq $32, %rax
	WORD $0x1274 // je .LBB65_1
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x9948 // cqto
	WORD $0xf748; BYTE $0xfe // idivq %rsi
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0x147f // jg .LBB65_4
	LONG $0x000595e9; BYTE $0x00 // jmp .LBB65_31
	// .LBB65_1:
	WORD $0xc889 // movl %ecx, %eax
	WORD $0xd231 // xorl %edx, %edx
	WORD $0xf6f7 // divl %esi
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x05868e0f; WORD $0x0000 // jle .LBB65_31
	// .LBB65_4:
	WORD $0x894c; BYTE $0xce // movq %r9, %rsi
	LONG $0x03fec148 // sarq $3, %rsi
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x104a8b4c // movq 16(%rdx), %r9
	LONG $0x305a8b4c // movq 48(%rdx), %r11
	LONG $0xb8558b48 // movq -72(%rbp), %rdx
	QUAD $0x00000000d5148d48 // leaq (,%rdx,8), %rdx
	LONG $0x70958948; WORD $0xffff; BYTE $0xff // movq %rdx, -144(%rbp)
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	WORD $0x8949; BYTE $0xf4 // movq %rsi, %r12
	LONG $0x05e4c149 // shlq $5, %r12
	LONG $0x642c8d4f // leaq (%r12,%r12,2), %r13
	WORD $0x8948; BYTE $0xf2 // movq %rsi, %rdx
	LONG $0x07e2c148 // shlq $7, %rdx
	LONG $0x78958948; WORD $0xffff; BYTE $0xff // movq %rdx, -136(%rbp)
	LONG $0xc8758948 // movq %rsi, -56(%rbp)
	LONG $0xe0d66948; WORD $0x0000; BYTE $0x00 // imulq $224, %rsi, %rdx
	LONG $0x80558948 // movq %rdx, -128(%rbp)
	LONG $0x904d894c // movq %r9, -112(%rbp)
	LONG $0x20c18349 // addq $32, %r9
	LONG $0xfbaf0f49 // imulq %r11, %rdi
	LONG $0x02e7c148 // shlq $2, %rdi
	LONG $0x58bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -168(%rbp)
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	WORD $0x894c; BYTE $0xda // movq %r11, %rdx
	LONG $0xa045894c // movq %r8, -96(%rbp)
	LONG $0x609d894c; WORD $0xffff; BYTE $0xff // movq %r11, -160(%rbp)
	WORD $0x36eb // jmp .LBB65_6
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB65_5:
	LONG $0x609d8b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r11
	LONG $0x40958b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rdx
	WORD $0x014c; BYTE $0xda // addq %r11, %rdx
	LONG $0x388d8b4c; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %r9
	LONG $0x588d034c; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %r9
	LONG $0xa0458b4c // movq -96(%rbp), %r8
	LONG $0x48958b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r10
	WORD $0x394d; BYTE $0xc2 // cmpq %r8, %r10
	LONG $0x04d18d0f; WORD $0x0000 // jge .LBB65_31
	// .LBB65_6:
	WORD $0x3949; BYTE $0xd0 // cmpq %rdx, %r8
	WORD $0x8948; BYTE $0xd6 // movq %rdx, %rsi
	LONG $0xf04c0f49 // cmovlq %r8, %rsi
	LONG $0x88758948 // movq %rsi, -120(%rbp)
	LONG $0x1a3c8d4b // leaq (%r10,%r11), %rdi
	WORD $0x394c; BYTE $0xc7 // cmpq %r8, %rdi
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	LONG $0xf74c0f48 // cmovlq %rdi, %rsi
	LONG $0x68b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -152(%rbp)
	LONG $0xf1af0f48 // imulq %rcx, %rsi
	LONG $0x90750348 // addq -112(%rbp), %rsi
	QUAD $0x18ffffff50bd8348 // cmpq $24, -176(%rbp)
	LONG $0x388d894c; WORD $0xffff; BYTE $0xff // movq %r9, -200(%rbp)
	LONG $0x40958948; WORD $0xffff; BYTE $0xff // movq %rdx, -192(%rbp)
	LONG $0x48bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -184(%rbp)
	LONG $0x023f8d0f; WORD $0x0000 // jge .LBB65_11
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	// .LBB65_9:
	LONG $0xc8753b4c // cmpq -56(%rbp), %r14
	LONG $0xff728d0f; WORD $0xffff // jge .LBB65_5
	WORD $0x894c; BYTE $0xd2 // movq %r10, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x90550348 // addq -112(%rbp), %rdx
	LONG $0x30958948; WORD $0xffff; BYTE $0xff // movq %rdx, -208(%rbp)
	WORD $0x1feb // jmp .LBB65_22
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB65_21:
	LONG $0xb0758b4c // movq -80(%rbp), %r14
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0xc8753b4c // cmpq -56(%rbp), %r14
	LONG $0xff3f840f; WORD $0xffff // je .LBB65_5
	// .LBB65_22:
	LONG $0xb87d8348; BYTE $0x00 // cmpq $0, -72(%rbp)
	LONG $0xb075894c // movq %r14, -80(%rbp)
	WORD $0xe47e // jle .LBB65_21
	LONG $0x05e6c149 // shlq $5, %r14
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x085a8b48 // movq 8(%rdx), %rbx
	WORD $0x014c; BYTE $0xf3 // addq %r14, %rbx
	LONG $0x18528b48 // movq 24(%rdx), %rdx
	LONG $0x98558948 // movq %rdx, -104(%rbp)
	LONG $0x30958b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rdx
	LONG $0xa875894c // movq %r14, -88(%rbp)
	WORD $0x014c; BYTE $0xf2 // addq %r14, %rdx
	LONG $0xc0558948 // movq %rdx, -64(%rbp)
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x54eb // jmp .LBB65_24
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB65_30:
	LONG $0x3a11fcc5 // vmovups %ymm7, (%rdx)
	LONG $0x117ca1c4; WORD $0x2234 // vmovups %ymm6, (%rdx,%r12)
	LONG $0x117ca1c4; WORD $0x3a2c // vmovups %ymm5, (%rdx,%r15)
	LONG $0x117ca1c4; WORD $0x2a24 // vmovups %ymm4, (%rdx,%r13)
	LONG $0x78bd8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdi
	LONG $0x1c11fcc5; BYTE $0x3a // vmovups %ymm3, (%rdx,%rdi)
	LONG $0xa43c8d4b // leaq (%r12,%r12,4), %rdi
	LONG $0x1411fcc5; BYTE $0x3a // vmovups %ymm2, (%rdx,%rdi)
	LONG $0x7f3c8d4b // leaq (%r15,%r15,2), %rdi
	LONG $0x0c11fcc5; BYTE $0x3a // vmovups %ymm1, (%rdx,%rdi)
	LONG $0x807d8b48 // movq -128(%rbp), %rdi
	LONG $0x0411fcc5; BYTE $0x3a // vmovups %ymm0, (%rdx,%rdi)
	LONG $0x08c38349 // addq $8, %r11
	LONG $0x709d3b4c; WORD $0xffff; BYTE $0xff // cmpq -144(%rbp), %r11
	LONG $0xff628d0f; WORD $0xffff // jge .LBB65_21
	// .LBB65_24:
	WORD $0x894c; BYTE $0xda // movq %r11, %rdx
	LONG $0x55af0f48; BYTE $0xc8 // imulq -56(%rbp), %rdx
	LONG $0x05e2c148 // shlq $5, %rdx
	WORD $0x0148; BYTE $0xda // addq %rbx, %rdx
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	WORD $0x4e74 // je .LBB65_26
	LONG $0x3a10fcc5 // vmovups (%rdx), %ymm7
	LONG $0x107ca1c4; WORD $0x2234 // vmovups (%rdx,%r12), %ymm6
	LONG $0x107ca1c4; WORD $0x3a2c // vmovups (%rdx,%r15), %ymm5
	LONG $0x107ca1c4; WORD $0x2a24 // vmovups (%rdx,%r13), %ymm4
	LONG $0x78bd8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdi
	LONG $0x1c10fcc5; BYTE $0x3a // vmovups (%rdx,%rdi), %ymm3
	LONG $0xa43c8d4b // leaq (%r12,%r12,4), %rdi
	LONG $0x1410fcc5; BYTE $0x3a // vmovups (%rdx,%rdi), %ymm2
	LONG $0x7f3c8d4b // leaq (%r15,%r15,2), %rdi
	LONG $0x0c10fcc5; BYTE $0x3a // vmovups (%rdx,%rdi), %ymm1
	LONG $0x807d8b48 // movq -128(%rbp), %rdi
	LONG $0x0410fcc5; BYTE $0x3a // vmovups (%rdx,%rdi), %ymm0
	LONG $0x68953b4c; WORD $0xffff; BYTE $0xff // cmpq -152(%rbp), %r10
	LONG $0xff548d0f; WORD $0xffff // jge .LBB65_30
	WORD $0x3deb // jmp .LBB65_28
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB65_26:
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x207f8b48 // movq 32(%rdi), %rdi
	LONG $0xa8458b4c // movq -88(%rbp), %r8
	LONG $0x107ca1c4; WORD $0x0704 // vmovups (%rdi,%r8), %ymm0
	LONG $0xc828fcc5 // vmovaps %ymm0, %ymm1
	LONG $0xd028fcc5 // vmovaps %ymm0, %ymm2
	LONG $0xd828fcc5 // vmovaps %ymm0, %ymm3
	LONG $0xe028fcc5 // vmovaps %ymm0, %ymm4
	LONG $0xe828fcc5 // vmovaps %ymm0, %ymm5
	LONG $0xf028fcc5 // vmovaps %ymm0, %ymm6
	LONG $0xf828fcc5 // vmovaps %ymm0, %ymm7
	LONG $0x68953b4c; WORD $0xffff; BYTE $0xff // cmpq -152(%rbp), %r10
	LONG $0xff158d0f; WORD $0xffff // jge .LBB65_30
	// .LBB65_28:
	WORD $0x894c; BYTE $0xdf // movq %r11, %rdi
	LONG $0x04efc148 // shrq $4, %rdi
	LONG $0x7daf0f48; BYTE $0xa0 // imulq -96(%rbp), %rdi
	WORD $0x014c; BYTE $0xd7 // addq %r10, %rdi
	LONG $0x05e7c148 // shlq $5, %rdi
	LONG $0x987d0348 // addq -104(%rbp), %rdi
	WORD $0x8945; BYTE $0xd8 // movl %r11d, %r8d
	LONG $0x08e08341 // andl $8, %r8d
	LONG $0x473c8d4a // leaq (%rdi,%r8,2), %rdi
	LONG $0x88458b4c // movq -120(%rbp), %r8
	LONG $0xc04d8b4c // movq -64(%rbp), %r9
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB65_29:
	WORD $0x180f; BYTE $0x0e // prefetcht0 (%rsi)
	LONG $0x337d62c4; BYTE $0x07 // vpmovzxwd (%rdi), %ymm8
	LONG $0x723dc1c4; WORD $0x03f0 // vpslld $3, %ymm8, %ymm8
	LONG $0x7e7941c4; BYTE $0xc6 // vmovd %xmm8, %r14d
	LONG $0x584481c4; WORD $0x313c // vaddps (%r9,%r14), %ymm7, %ymm7
	LONG $0x167943c4; WORD $0x01c6 // vpextrd $1, %xmm8, %r14d
	LONG $0x584c81c4; WORD $0x3134 // vaddps (%r9,%r14), %ymm6, %ymm6
	LONG $0x167943c4; WORD $0x02c6 // vpextrd $2, %xmm8, %r14d
	LONG $0x585481c4; WORD $0x312c // vaddps (%r9,%r14), %ymm5, %ymm5
	LONG $0x167943c4; WORD $0x03c6 // vpextrd $3, %xmm8, %r14d
	LONG $0x585c81c4; WORD $0x3124 // vaddps (%r9,%r14), %ymm4, %ymm4
	LONG $0x397d43c4; WORD $0x01c0 // vextracti128 $1, %ymm8, %xmm8
	LONG $0x7e7941c4; BYTE $0xc6 // vmovd %xmm8, %r14d
	LONG $0x586481c4; WORD $0x311c // vaddps (%r9,%r14), %ymm3, %ymm3
	LONG $0x167943c4; WORD $0x01c6 // vpextrd $1, %xmm8, %r14d
	LONG $0x586c81c4; WORD $0x3114 // vaddps (%r9,%r14), %ymm2, %ymm2
	LONG $0x167943c4; WORD $0x02c6 // vpextrd $2, %xmm8, %r14d
	LONG $0x587481c4; WORD $0x310c // vaddps (%r9,%r14), %ymm1, %ymm1
	LONG $0x167943c4; WORD $0x03c6 // vpextrd $3, %xmm8, %r14d
	LONG $0x404e180f // prefetcht0 64(%rsi)
	LONG $0x587c81c4; WORD $0x3104 // vaddps (%r9,%r14), %ymm0, %ymm0
	LONG $0x20c78348 // addq $32, %rdi
	WORD $0x0149; BYTE $0xc9 // addq %rcx, %r9
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	WORD $0xff49; BYTE $0xc8 // decq %r8
	WORD $0x394d; BYTE $0xc2 // cmpq %r8, %r10
	LONG $0xff74850f; WORD $0xffff // jne .LBB65_29
	LONG $0xfffe4fe9; BYTE $0xff // jmp .LBB65_30
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB65_11:
	LONG $0x000003ba; BYTE $0x00 // movl $3, %edx
	LONG $0xc04d894c // movq %r9, -64(%rbp)
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x19eb // jmp .LBB65_12
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB65_8:
	LONG $0xb0758b4c // movq -80(%rbp), %r14
	LONG $0x03568d49 // leaq 3(%r14), %rdx
	LONG $0xc0458348; BYTE $0x60 // addq $96, -64(%rbp)
	LONG $0xc8553b48 // cmpq -56(%rbp), %rdx
	LONG $0xfd9d8f0f; WORD $0xffff // jg .LBB65_9
	// .LBB65_12:
	LONG $0xb0558948 // movq %rdx, -80(%rbp)
	LONG $0xb87d8348; BYTE $0x00 // cmpq $0, -72(%rbp)
	WORD $0xde7e // jle .LBB65_8
	LONG $0x05e6c149 // shlq $5, %r14
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x087a8b48 // movq 8(%rdx), %rdi
	WORD $0x014c; BYTE $0xf7 // addq %r14, %rdi
	LONG $0x987d8948 // movq %rdi, -104(%rbp)
	LONG $0x18528b48 // movq 24(%rdx), %rdx
	LONG $0xa8558948 // movq %rdx, -88(%rbp)
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x6aeb // jmp .LBB65_14
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB65_20:
	LONG $0x1a117cc5 // vmovups %ymm11, (%rdx)
	LONG $0x52117cc5; BYTE $0x20 // vmovups %ymm10, 32(%rdx)
	LONG $0x4a117cc5; BYTE $0x40 // vmovups %ymm9, 64(%rdx)
	LONG $0x117c21c4; WORD $0x2204 // vmovups %ymm8, (%rdx,%r12)
	LONG $0x117ca1c4; WORD $0x227c; BYTE $0x20 // vmovups %ymm7, 32(%rdx,%r12)
	LONG $0x117ca1c4; WORD $0x2274; BYTE $0x40 // vmovups %ymm6, 64(%rdx,%r12)
	LONG $0x117ca1c4; WORD $0x3a2c // vmovups %ymm5, (%rdx,%r15)
	LONG $0x117ca1c4; WORD $0x3a64; BYTE $0x20 // vmovups %ymm4, 32(%rdx,%r15)
	LONG $0x117ca1c4; WORD $0x3a5c; BYTE $0x40 // vmovups %ymm3, 64(%rdx,%r15)
	LONG $0x117ca1c4; WORD $0x2a04 // vmovups %ymm0, (%rdx,%r13)
	LONG $0x117ca1c4; WORD $0x2a4c; BYTE $0x20 // vmovups %ymm1, 32(%rdx,%r13)
	LONG $0x117ca1c4; WORD $0x2a54; BYTE $0x40 // vmovups %ymm2, 64(%rdx,%r13)
	LONG $0x04c38348 // addq $4, %rbx
	LONG $0x709d3b48; WORD $0xffff; BYTE $0xff // cmpq -144(%rbp), %rbx
	LONG $0xff558d0f; WORD $0xffff // jge .LBB65_8
	// .LBB65_14:
	WORD $0x8948; BYTE $0xda // movq %rbx, %rdx
	LONG $0x55af0f48; BYTE $0xc8 // imulq -56(%rbp), %rdx
	LONG $0x05e2c148 // shlq $5, %rdx
	LONG $0x98550348 // addq -104(%rbp), %rdx
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	WORD $0x6074 // je .LBB65_16
	LONG $0x1a107cc5 // vmovups (%rdx), %ymm11
	LONG $0x52107cc5; BYTE $0x20 // vmovups 32(%rdx), %ymm10
	LONG $0x4a107cc5; BYTE $0x40 // vmovups 64(%rdx), %ymm9
	LONG $0x107c21c4; WORD $0x2204 // vmovups (%rdx,%r12), %ymm8
	LONG $0x107ca1c4; WORD $0x227c; BYTE $0x20 // vmovups 32(%rdx,%r12), %ymm7
	LONG $0x107ca1c4; WORD $0x2274; BYTE $0x40 // vmovups 64(%rdx,%r12), %ymm6
	LONG $0x107ca1c4; WORD $0x3a2c // vmovups (%rdx,%r15), %ymm5
	LONG $0x107ca1c4; WORD $0x3a64; BYTE $0x20 // vmovups 32(%rdx,%r15), %ymm4
	LONG $0x107ca1c4; WORD $0x3a5c; BYTE $0x40 // vmovups 64(%rdx,%r15), %ymm3
	LONG $0x107ca1c4; WORD $0x2a04 // vmovups (%rdx,%r13), %ymm0
	LONG $0x107ca1c4; WORD $0x2a4c; BYTE $0x20 // vmovups 32(%rdx,%r13), %ymm1
	LONG $0x107ca1c4; WORD $0x2a54; BYTE $0x40 // vmovups 64(%rdx,%r13), %ymm2
	LONG $0x68953b4c; WORD $0xffff; BYTE $0xff // cmpq -152(%rbp), %r10
	LONG $0xff398d0f; WORD $0xffff // jge .LBB65_20
	WORD $0x54eb // jmp .LBB65_18
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB65_16:
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x207f8b48 // movq 32(%rdi), %rdi
	LONG $0x107ca1c4; WORD $0x3704 // vmovups (%rdi,%r14), %ymm0
	LONG $0x107ca1c4; WORD $0x374c; BYTE $0x20 // vmovups 32(%rdi,%r14), %ymm1
	LONG $0x107ca1c4; WORD $0x3754; BYTE $0x40 // vmovups 64(%rdi,%r14), %ymm2
	LONG $0xda28fcc5 // vmovaps %ymm2, %ymm3
	LONG $0xe128fcc5 // vmovaps %ymm1, %ymm4
	LONG $0xe828fcc5 // vmovaps %ymm0, %ymm5
	LONG $0xf228fcc5 // vmovaps %ymm2, %ymm6
	LONG $0xf928fcc5 // vmovaps %ymm1, %ymm7
	LONG $0xc0287cc5 // vmovaps %ymm0, %ymm8
	LONG $0xca287cc5 // vmovaps %ymm2, %ymm9
	LONG $0xd1287cc5 // vmovaps %ymm1, %ymm10
	LONG $0xd8287cc5 // vmovaps %ymm0, %ymm11
	LONG $0x68953b4c; WORD $0xffff; BYTE $0xff // cmpq -152(%rbp), %r10
	LONG $0xfee38d0f; WORD $0xffff // jge .LBB65_20
	// .LBB65_18:
	WORD $0x8948; BYTE $0xdf // movq %rbx, %rdi
	LONG $0x04efc148 // shrq $4, %rdi
	LONG $0x7daf0f48; BYTE $0xa0 // imulq -96(%rbp), %rdi
	WORD $0x014c; BYTE $0xd7 // addq %r10, %rdi
	LONG $0x05e7c148 // shlq $5, %rdi
	LONG $0xa87d0348 // addq -88(%rbp), %rdi
	WORD $0x8941; BYTE $0xd8 // movl %ebx, %r8d
	LONG $0x0ce08341 // andl $12, %r8d
	LONG $0x47048d4e // leaq (%rdi,%r8,2), %r8
	LONG $0xc04d8b4c // movq -64(%rbp), %r9
	LONG $0x887d8b48 // movq -120(%rbp), %rdi
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB65_19:
	WORD $0x180f; BYTE $0x0e // prefetcht0 (%rsi)
	LONG $0x337942c4; BYTE $0x20 // vpmovzxwd (%r8), %xmm12
	LONG $0x7219c1c4; WORD $0x03f4 // vpslld $3, %xmm12, %xmm12
	LONG $0x7e7941c4; BYTE $0xe3 // vmovd %xmm12, %r11d
	LONG $0x582401c4; WORD $0x195c; BYTE $0xe0 // vaddps -32(%r9,%r11), %ymm11, %ymm11
	LONG $0x582c01c4; WORD $0x1914 // vaddps (%r9,%r11), %ymm10, %ymm10
	LONG $0x583401c4; WORD $0x194c; BYTE $0x20 // vaddps 32(%r9,%r11), %ymm9, %ymm9
	LONG $0x167943c4; WORD $0x01e3 // vpextrd $1, %xmm12, %r11d
	LONG $0x583c01c4; WORD $0x1944; BYTE $0xe0 // vaddps -32(%r9,%r11), %ymm8, %ymm8
	LONG $0x584481c4; WORD $0x193c // vaddps (%r9,%r11), %ymm7, %ymm7
	LONG $0x584c81c4; WORD $0x1974; BYTE $0x20 // vaddps 32(%r9,%r11), %ymm6, %ymm6
	LONG $0x167943c4; WORD $0x02e3 // vpextrd $2, %xmm12, %r11d
	LONG $0x585481c4; WORD $0x196c; BYTE $0xe0 // vaddps -32(%r9,%r11), %ymm5, %ymm5
	LONG $0x585c81c4; WORD $0x1924 // vaddps (%r9,%r11), %ymm4, %ymm4
	LONG $0x586481c4; WORD $0x195c; BYTE $0x20 // vaddps 32(%r9,%r11), %ymm3, %ymm3
	LONG $0x167943c4; WORD $0x03e3 // vpextrd $3, %xmm12, %r11d
	LONG $0x587c81c4; WORD $0x1944; BYTE $0xe0 // vaddps -32(%r9,%r11), %ymm0, %ymm0
	LONG $0x587481c4; WORD $0x190c // vaddps (%r9,%r11), %ymm1, %ymm1
	LONG $0x404e180f // prefetcht0 64(%rsi)
	LONG $0x586c81c4; WORD $0x1954; BYTE $0x20 // vaddps 32(%r9,%r11), %ymm2, %ymm2
	LONG $0x20c08349 // addq $32, %r8
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	WORD $0xff48; BYTE $0xcf // decq %rdi
	WORD $0x0149; BYTE $0xc9 // addq %rcx, %r9
	WORD $0x3949; BYTE $0xfa // cmpq %rdi, %r10
	LONG $0xff71850f; WORD $0xffff // jne .LBB65_19
	LONG $0xfffe1ce9; BYTE $0xff // jmp .LBB65_20
	// .LBB65_31:
	LONG $0xa8c48148; WORD $0x0000; BYTE $0x00 // addq $168, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// categorical:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0xc0e48348 // andq $-64, %rsp
	LONG $0x40ec8148; WORD $0x0001; BYTE $0x00 // subq $320, %rsp
	LONG $0x28478b48 // movq 40(%rdi), %rax
	QUAD $0x0000009824848948 // movq %rax, 152(%rsp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x07f28e0f; WORD $0x0000 // jle .LBB66_20
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x68478b48 // movq 104(%rdi), %rax
	LONG $0x24448948; BYTE $0x40 // movq %rax, 64(%rsp)
	LONG $0x20478b48 // movq 32(%rdi), %rax
	QUAD $0x0000008824848948 // movq %rax, 136(%rsp)
	LONG $0x08478b48 // movq 8(%rdi), %rax
	QUAD $0x0000008024848948 // movq %rax, 128(%rsp)
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x24448948; BYTE $0x58 // movq %rax, 88(%rsp)
	LONG $0x58578b4c // movq 88(%rdi), %r10
	WORD $0x894d; BYTE $0xd3 // movq %r10, %r11
	LONG $0x04e3c149 // shlq $4, %r11
	LONG $0x30478b48 // movq 48(%rdi), %rax
	WORD $0xc689 // movl %eax, %esi
	WORD $0xe683; BYTE $0x03 // andl $3, %esi
	LONG $0x02e8c148 // shrq $2, %rax
	LONG $0x50478b4c // movq 80(%rdi), %r8
	WORD $0x894c; BYTE $0xd1 // movq %r10, %rcx
	LONG $0x3fe9c148 // shrq $63, %rcx
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0xd148; BYTE $0xe9 // shrq %rcx
	LONG $0x487df262; WORD $0xc17c // vpbroadcastd %ecx, %zmm0
	QUAD $0x0324447f48fdf162 // vmovdqa64 %zmm0, 192(%rsp)
	LONG $0x604f8b48 // movq 96(%rdi), %rcx
	LONG $0x244c8948; BYTE $0x68 // movq %rcx, 104(%rsp)
	QUAD $0x00000000950c8d4a // leaq (,%r10,4), %rcx
	LONG $0x493c8d4c // leaq (%rcx,%rcx,2), %r15
	LONG $0x89248d4c // leaq (%rcx,%rcx,4), %r12
	QUAD $0x00000000d50c8d4a // leaq (,%r10,8), %rcx
	LONG $0x492c8d4c // leaq (%rcx,%rcx,2), %r13
	LONG $0xd20c8d4b // leaq (%r10,%r10,8), %rcx
	LONG $0x490c8d4c // leaq (%rcx,%rcx,2), %r9
	WORD $0x014d; BYTE $0xd1 // addq %r10, %r9
	WORD $0xc789 // movl %eax, %edi
	LONG $0x9e8d57b8; BYTE $0xcd // movl $3449720151, %eax
	LONG $0xf8af0f48 // imulq %rax, %rdi
	WORD $0x8948; BYTE $0xfb // movq %rdi, %rbx
	LONG $0x20ebc148 // shrq $32, %rbx
	QUAD $0x18f20d5948fdf262; WORD $0x0000 // vpbroadcastq .LCPI66_0(%rip), %zmm1
	QUAD $0x1920155948fdf262; WORD $0x0000 // vpbroadcastq .LCPI66_1(%rip), %zmm2
	LONG $0x24748948; BYTE $0x78 // movq %rsi, 120(%rsp)
	WORD $0xe6c1; BYTE $0x06 // shll $6, %esi
	LONG $0x24748948; BYTE $0x60 // movq %rsi, 96(%rsp)
	QUAD $0x17c90518487d7262; WORD $0x0000 // vbroadcastss .LCPI66_7(%rip), %zmm8
	QUAD $0x18630d18487d7262; WORD $0x0000 // vbroadcastss .LCPI66_8(%rip), %zmm9
	QUAD $0x189d1518487d7262; WORD $0x0000 // vbroadcastss .LCPI66_9(%rip), %zmm10
	QUAD $0x178b1d18487d7262; WORD $0x0000 // vbroadcastss .LCPI66_10(%rip), %zmm11
	QUAD $0x18512518487d7262; WORD $0x0000 // vbroadcastss .LCPI66_11(%rip), %zmm12
	QUAD $0x17e32d18487d7262; WORD $0x0000 // vbroadcastss .LCPI66_12(%rip), %zmm13
	QUAD $0x17f53518487d7262; WORD $0x0000 // vbroadcastss .LCPI66_13(%rip), %zmm14
	QUAD $0x176b3d18487d7262; WORD $0x0000 // vbroadcastss .LCPI66_14(%rip), %zmm15
	QUAD $0x17dd0518487de262; WORD $0x0000 // vbroadcastss .LCPI66_15(%rip), %zmm16
	QUAD $0x17830d18487de262; WORD $0x0000 // vbroadcastss .LCPI66_16(%rip), %zmm17
	QUAD $0x17211518487de262; WORD $0x0000 // vbroadcastss .LCPI66_17(%rip), %zmm18
	LONG $0xff408d49 // leaq -1(%r8), %rax
	LONG $0x24448948; BYTE $0x50 // movq %rax, 80(%rsp)
	QUAD $0x000000302444c748; BYTE $0x00 // movq $0, 48(%rsp)
	QUAD $0x0000009024948948 // movq %rdx, 144(%rsp)
	LONG $0x2444894c; BYTE $0x70 // movq %r8, 112(%rsp)
	QUAD $0x000000a824bc8948 // movq %rdi, 168(%rsp)
	QUAD $0x000000a0249c8948 // movq %rbx, 160(%rsp)
	WORD $0x43eb // jmp .LBB66_2
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB66_19:
	LONG $0x24448b48; BYTE $0x68 // movq 104(%rsp), %rax
	LONG $0x24748b48; BYTE $0x30 // movq 48(%rsp), %rsi
	LONG $0xc6af0f48 // imulq %rsi, %rax
	LONG $0x05e0c148 // shlq $5, %rax
	QUAD $0x00000080248c8b48 // movq 128(%rsp), %rcx
	LONG $0x28fde162; WORD $0x1c11; BYTE $0x01 // vmovupd %ymm19, (%rcx,%rax)
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x24748948; BYTE $0x30 // movq %rsi, 48(%rsp)
	QUAD $0x0000009824b43b48 // cmpq 152(%rsp), %rsi
	LONG $0x0648840f; WORD $0x0000 // je .LBB66_20
	// .LBB66_2:
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0x01658e0f; WORD $0x0000 // jle .LBB66_7
	LONG $0x24448b48; BYTE $0x30 // movq 48(%rsp), %rax
	LONG $0xc3af0f49 // imulq %r11, %rax
	LONG $0x244c8b48; BYTE $0x58 // movq 88(%rsp), %rcx
	LONG $0x81048d48 // leaq (%rcx,%rax,4), %rax
	WORD $0xc931 // xorl %ecx, %ecx
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB66_4:
	WORD $0x8948; BYTE $0xce // movq %rcx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x24740348; BYTE $0x40 // addq 64(%rsp), %rsi
	LONG $0x883c8d48 // leaq (%rax,%rcx,4), %rdi
	WORD $0x01b3 // movb $1, %bl
	WORD $0xd231 // xorl %edx, %edx
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB66_5:
	WORD $0x8941; BYTE $0xd8 // movl %ebx, %r8d
	WORD $0x894c; BYTE $0xd3 // movq %r10, %rbx
	LONG $0xdaaf0f48 // imulq %rdx, %rbx
	LONG $0x9f348d4c // leaq (%rdi,%rbx,4), %r14
	LONG $0x0410fdc5; BYTE $0x9f // vmovupd (%rdi,%rbx,4), %ymm0
	LONG $0x107d81c4; WORD $0x961c // vmovupd (%r14,%r10,4), %ymm3
	LONG $0x107d81c4; WORD $0xd624 // vmovupd (%r14,%r10,8), %ymm4
	LONG $0x107d81c4; WORD $0x372c // vmovupd (%r15,%r14), %ymm5
	LONG $0x107d81c4; WORD $0x3334 // vmovupd (%r11,%r14), %ymm6
	LONG $0x107d81c4; WORD $0x343c // vmovupd (%r12,%r14), %ymm7
	QUAD $0x00355c1028fd8162 // vmovupd (%r13,%r14), %ymm19
	LONG $0x28fd8162; WORD $0x2410; BYTE $0x31 // vmovupd (%r9,%r14), %ymm20
	LONG $0x287ce162; WORD $0xeb14 // vunpcklps %ymm3, %ymm0, %ymm21
	LONG $0xc315fcc5 // vunpckhps %ymm3, %ymm0, %ymm0
	LONG $0xdd14dcc5 // vunpcklps %ymm5, %ymm4, %ymm3
	LONG $0xe515dcc5 // vunpckhps %ymm5, %ymm4, %ymm4
	LONG $0xef14ccc5 // vunpcklps %ymm7, %ymm6, %ymm5
	LONG $0xf715ccc5 // vunpckhps %ymm7, %ymm6, %ymm6
	LONG $0x2064b162; WORD $0xfc14 // vunpcklps %ymm20, %ymm19, %ymm7
	LONG $0x2064a162; WORD $0xdc15 // vunpckhps %ymm20, %ymm19, %ymm19
	LONG $0x20d5e162; WORD $0xe314 // vunpcklpd %ymm3, %ymm21, %ymm20
	LONG $0x20d5f162; WORD $0xdb15 // vunpckhpd %ymm3, %ymm21, %ymm3
	LONG $0x28fde162; WORD $0xec14 // vunpcklpd %ymm4, %ymm0, %ymm21
	LONG $0xc415fdc5 // vunpckhpd %ymm4, %ymm0, %ymm0
	LONG $0xe714d5c5 // vunpcklpd %ymm7, %ymm5, %ymm4
	LONG $0xef15d5c5 // vunpckhpd %ymm7, %ymm5, %ymm5
	LONG $0x28cdb162; WORD $0xfb14 // vunpcklpd %ymm19, %ymm6, %ymm7
	LONG $0x28cdb162; WORD $0xf315 // vunpckhpd %ymm19, %ymm6, %ymm6
	LONG $0x205de362; WORD $0xdc18; BYTE $0x01 // vinsertf32x4 $1, %xmm4, %ymm20, %ymm19
	LONG $0x28fde162; WORD $0x1c11; BYTE $0x96 // vmovupd %ymm19, (%rsi,%rdx,4)
	LONG $0x20ddf362; WORD $0xe423; BYTE $0x03 // vshuff64x2 $3, %ymm4, %ymm20, %ymm4
	QUAD $0x00010096a411fdc5; BYTE $0x00 // vmovupd %ymm4, 256(%rsi,%rdx,4)
	LONG $0x1865e3c4; WORD $0x01e5 // vinsertf128 $1, %xmm5, %ymm3, %ymm4
	LONG $0x6411fdc5; WORD $0x4096 // vmovupd %ymm4, 64(%rsi,%rdx,4)
	LONG $0x0665e3c4; WORD $0x31dd // vperm2f128 $49, %ymm5, %ymm3, %ymm3
	QUAD $0x000140969c11fdc5; BYTE $0x00 // vmovupd %ymm3, 320(%rsi,%rdx,4)
	LONG $0x2055f362; WORD $0xdf18; BYTE $0x01 // vinsertf32x4 $1, %xmm7, %ymm21, %ymm3
	QUAD $0x000080969c11fdc5; BYTE $0x00 // vmovupd %ymm3, 128(%rsi,%rdx,4)
	LONG $0x20d5f362; WORD $0xdf23; BYTE $0x03 // vshuff64x2 $3, %ymm7, %ymm21, %ymm3
	QUAD $0x000180969c11fdc5; BYTE $0x00 // vmovupd %ymm3, 384(%rsi,%rdx,4)
	LONG $0x187de3c4; WORD $0x01de // vinsertf128 $1, %xmm6, %ymm0, %ymm3
	QUAD $0x0000c0969c11fdc5; BYTE $0x00 // vmovupd %ymm3, 192(%rsi,%rdx,4)
	LONG $0x067de3c4; WORD $0x31c6 // vperm2f128 $49, %ymm6, %ymm0, %ymm0
	QUAD $0x0001c0968411fdc5; BYTE $0x00 // vmovupd %ymm0, 448(%rsi,%rdx,4)
	LONG $0x000008ba; BYTE $0x00 // movl $8, %edx
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0x01c0f641 // testb $1, %r8b
	LONG $0xfee8850f; WORD $0xffff // jne .LBB66_5
	LONG $0x08c18348 // addq $8, %rcx
	WORD $0x394c; BYTE $0xd1 // cmpq %r10, %rcx
	LONG $0xfebb8c0f; WORD $0xffff // jl .LBB66_4
	// .LBB66_7:
	LONG $0x24448b48; BYTE $0x30 // movq 48(%rsp), %rax
	LONG $0x09e0c148 // shlq $9, %rax
	QUAD $0x0000008824840348 // addq 136(%rsp), %rax
	LONG $0x24448948; BYTE $0x38 // movq %rax, 56(%rsp)
	LONG $0x247c8348; WORD $0x0078 // cmpq $0, 120(%rsp)
	LONG $0x0313850f; WORD $0x0000 // jne .LBB66_10
	LONG $0x24448b48; BYTE $0x38 // movq 56(%rsp), %rax
	LONG $0x00c00548; WORD $0x0000 // addq $192, %rax
	QUAD $0x000000b024848948 // movq %rax, 176(%rsp)
	LONG $0x9e8d57b8; BYTE $0xcd // movl $3449720151, %eax
	WORD $0x01b1 // movb $1, %cl
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB66_9:
	QUAD $0x000000b824b48948 // movq %rsi, 184(%rsp)
	LONG $0x4c244c89 // movl %ecx, 76(%rsp)
	LONG $0x247c8b48; BYTE $0x38 // movq 56(%rsp), %rdi
	LONG $0x01c09f8b; WORD $0x0000 // movl 448(%rdi), %ebx
	LONG $0x01c8b78b; WORD $0x0000 // movl 456(%rdi), %esi
	LONG $0x01cc8f8b; WORD $0x0000 // movl 460(%rdi), %ecx
	LONG $0xfc808d4c; WORD $0xb291; BYTE $0x04 // leaq 78811644(%rax), %r8
	LONG $0xd8af0f49 // imulq %r8, %rbx
	QUAD $0x000000a024948b48 // movq 160(%rsp), %rdx
	WORD $0xf231 // xorl %esi, %edx
	LONG $0x487de262; WORD $0xda7c // vpbroadcastd %edx, %zmm19
	WORD $0x8948; BYTE $0xda // movq %rbx, %rdx
	LONG $0x20eac148 // shrq $32, %rdx
	LONG $0xc4b78b44; WORD $0x0001; BYTE $0x00 // movl 452(%rdi), %r14d
	WORD $0x3141; BYTE $0xce // xorl %ecx, %r14d
	WORD $0x3149; BYTE $0xd6 // xorq %rdx, %r14
	LONG $0x79b9968d; WORD $0x9e37 // leal -1640531527(%rsi), %edx
	LONG $0xf0af0f4c // imulq %rax, %r14
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	LONG $0x20e8c148 // shrq $32, %rax
	LONG $0xa8249433; WORD $0x0000; BYTE $0x00 // xorl 168(%rsp), %edx
	WORD $0x3148; BYTE $0xc2 // xorq %rax, %rdx
	LONG $0xd0af0f49 // imulq %r8, %rdx
	LONG $0xae85818d; WORD $0xbb67 // leal -1150833019(%rcx), %eax
	WORD $0xc331 // xorl %eax, %ebx
	LONG $0x5d0a818d; WORD $0x76cf // leal 1993301258(%rcx), %eax
	LONG $0x487de262; WORD $0xe37c // vpbroadcastd %ebx, %zmm20
	WORD $0x8949; BYTE $0xd0 // movq %rdx, %r8
	LONG $0x20e8c149 // shrq $32, %r8
	WORD $0x3141; BYTE $0xc0 // xorl %eax, %r8d
	LONG $0x487dc262; WORD $0xe87c // vpbroadcastd %r8d, %zmm21
	LONG $0xf372868d; WORD $0x3c6e // leal 1013904242(%rsi), %eax
	WORD $0x3141; BYTE $0xc6 // xorl %eax, %r14d
	LONG $0x487dc262; WORD $0xf67c // vpbroadcastd %r14d, %zmm22
	LONG $0x6d2b868d; WORD $0xdaa6 // leal -626627285(%rsi), %eax
	LONG $0x487de262; WORD $0xf87c // vpbroadcastd %eax, %zmm23
	LONG $0x0b8f818d; WORD $0x3237 // leal 842468239(%rcx), %eax
	WORD $0xc231 // xorl %eax, %edx
	LONG $0x487d6262; WORD $0xca7c // vpbroadcastd %edx, %zmm25
	LONG $0xe6e4868d; WORD $0x78dd // leal 2027808484(%rsi), %eax
	LONG $0x487d6262; WORD $0xc07c // vpbroadcastd %eax, %zmm24
	LONG $0xba14818d; WORD $0xed9e // leal -308364780(%rcx), %eax
	LONG $0x487d6262; WORD $0xd07c // vpbroadcastd %eax, %zmm26
	LONG $0x609d868d; WORD $0x1715 // leal 387276957(%rsi), %eax
	LONG $0x487d6262; WORD $0xd87c // vpbroadcastd %eax, %zmm27
	LONG $0x6899818d; WORD $0xa906 // leal -1459197799(%rcx), %eax
	LONG $0x487d6262; WORD $0xe07c // vpbroadcastd %eax, %zmm28
	LONG $0xda56868d; WORD $0xb54c // leal -1253254570(%rsi), %eax
	LONG $0x487d6262; WORD $0xe87c // vpbroadcastd %eax, %zmm29
	LONG $0x171e818d; WORD $0x646e // leal 1684936478(%rcx), %eax
	LONG $0x487d6262; WORD $0xf07c // vpbroadcastd %eax, %zmm30
	LONG $0x540f868d; WORD $0x5384 // leal 1401181199(%rsi), %eax
	LONG $0x487d6262; WORD $0xf87c // vpbroadcastd %eax, %zmm31
	LONG $0xc5a3818d; WORD $0x1fd5 // leal 534103459(%rcx), %eax
	LONG $0x487df262; WORD $0xc07c // vpbroadcastd %eax, %zmm0
	LONG $0xcdc8868d; WORD $0xf1bb // leal -239350328(%rsi), %eax
	LONG $0x487df262; WORD $0xe87c // vpbroadcastd %eax, %zmm5
	LONG $0x7428818d; WORD $0xdb3d // leal -616729560(%rcx), %eax
	LONG $0x487df262; WORD $0xd87c // vpbroadcastd %eax, %zmm3
	LONG $0x4781c681; WORD $0x8ff3 // addl $-1879881855, %esi
	LONG $0x487df262; WORD $0xe67c // vpbroadcastd %esi, %zmm4
	LONG $0x22adc181; WORD $0x96a5 // addl $-1767562579, %ecx
	LONG $0x487df262; WORD $0xf17c // vpbroadcastd %ecx, %zmm6
	QUAD $0x000000b8248c8b48 // movq 184(%rsp), %rcx
	LONG $0x05e1c148 // shlq $5, %rcx
	QUAD $0x040f7c35487df262 // vpmovzxdq 128(%rdi,%rcx), %zmm7
	LONG $0x40e5f162; WORD $0xffef // vpxorq %zmm7, %zmm19, %zmm7
	LONG $0x48c5f162; WORD $0xf9f4 // vpmuludq %zmm1, %zmm7, %zmm7
	LONG $0x40e5f162; WORD $0xd773; BYTE $0x20 // vpsrlq $32, %zmm7, %zmm19
	LONG $0x40dda162; WORD $0xdbef // vpxorq %zmm19, %zmm20, %zmm19
	LONG $0x40e5e162; WORD $0xdaf4 // vpmuludq %zmm2, %zmm19, %zmm19
	LONG $0x40d5f162; WORD $0xffef // vpxorq %zmm7, %zmm21, %zmm7
	LONG $0x48c5f162; WORD $0xfaf4 // vpmuludq %zmm2, %zmm7, %zmm7
	LONG $0x40ddf162; WORD $0xd773; BYTE $0x20 // vpsrlq $32, %zmm7, %zmm20
	LONG $0x40e5a362; WORD $0xfc25; BYTE $0x96 // vpternlogq $150, %zmm20, %zmm19, %zmm23
	LONG $0x40e5b162; WORD $0xd373; BYTE $0x20 // vpsrlq $32, %zmm19, %zmm19
	LONG $0x40cda162; WORD $0xdbef // vpxorq %zmm19, %zmm22, %zmm19
	LONG $0x40e5e162; WORD $0xd9f4 // vpmuludq %zmm1, %zmm19, %zmm19
	LONG $0x40ddb162; WORD $0xd373; BYTE $0x20 // vpsrlq $32, %zmm19, %zmm20
	LONG $0x40b5a162; WORD $0xe4ef // vpxorq %zmm20, %zmm25, %zmm20
	LONG $0x40dde162; WORD $0xe2f4 // vpmuludq %zmm2, %zmm20, %zmm20
	LONG $0x40d5b162; WORD $0xd473; BYTE $0x20 // vpsrlq $32, %zmm20, %zmm21
	LONG $0x48c52362; WORD $0xc525; BYTE $0x96 // vpternlogq $150, %zmm21, %zmm7, %zmm24
	LONG $0x40c5f162; WORD $0xf9f4 // vpmuludq %zmm1, %zmm23, %zmm7
	LONG $0x40d5f162; WORD $0xd773; BYTE $0x20 // vpsrlq $32, %zmm7, %zmm21
	LONG $0x40e52362; WORD $0xd525; BYTE $0x96 // vpternlogq $150, %zmm21, %zmm19, %zmm26
	LONG $0x40ade162; WORD $0xdaf4 // vpmuludq %zmm2, %zmm26, %zmm19
	LONG $0x40d5b162; WORD $0xd373; BYTE $0x20 // vpsrlq $32, %zmm19, %zmm21
	LONG $0x40dd2362; WORD $0xdd25; BYTE $0x96 // vpternlogq $150, %zmm21, %zmm20, %zmm27
	LONG $0x40bde162; WORD $0xe1f4 // vpmuludq %zmm1, %zmm24, %zmm20
	LONG $0x40d5b162; WORD $0xd473; BYTE $0x20 // vpsrlq $32, %zmm20, %zmm21
	LONG $0x48c52362; WORD $0xe525; BYTE $0x96 // vpternlogq $150, %zmm21, %zmm7, %zmm28
	LONG $0x409df162; WORD $0xfaf4 // vpmuludq %zmm2, %zmm28, %zmm7
	LONG $0x40d5f162; WORD $0xd773; BYTE $0x20 // vpsrlq $32, %zmm7, %zmm21
	LONG $0x40e52362; WORD $0xed25; BYTE $0x96 // vpternlogq $150, %zmm21, %zmm19, %zmm29
	LONG $0x40a5e162; WORD $0xd9f4 // vpmuludq %zmm1, %zmm27, %zmm19
	LONG $0x40d5b162; WORD $0xd373; BYTE $0x20 // vpsrlq $32, %zmm19, %zmm21
	LONG $0x40dd2362; WORD $0xf525; BYTE $0x96 // vpternlogq $150, %zmm21, %zmm20, %zmm30
	LONG $0x408de162; WORD $0xe2f4 // vpmuludq %zmm2, %zmm30, %zmm20
	LONG $0x40d5b162; WORD $0xd473; BYTE $0x20 // vpsrlq $32, %zmm20, %zmm21
	LONG $0x48c52362; WORD $0xfd25; BYTE $0x96 // vpternlogq $150, %zmm21, %zmm7, %zmm31
	LONG $0x4095f162; WORD $0xf9f4 // vpmuludq %zmm1, %zmm29, %zmm7
	LONG $0x40d5f162; WORD $0xd773; BYTE $0x20 // vpsrlq $32, %zmm7, %zmm21
	LONG $0x40e5b362; WORD $0xc525; BYTE $0x96 // vpternlogq $150, %zmm21, %zmm19, %zmm0
	LONG $0x48fdf162; WORD $0xc2f4 // vpmuludq %zmm2, %zmm0, %zmm0
	LONG $0x40e5f162; WORD $0xd073; BYTE $0x20 // vpsrlq $32, %zmm0, %zmm19
	LONG $0x40ddb362; WORD $0xeb25; BYTE $0x96 // vpternlogq $150, %zmm19, %zmm20, %zmm5
	LONG $0x4085e162; WORD $0xd9f4 // vpmuludq %zmm1, %zmm31, %zmm19
	LONG $0x40ddb162; WORD $0xd373; BYTE $0x20 // vpsrlq $32, %zmm19, %zmm20
	LONG $0x48d5f162; WORD $0xe9f4 // vpmuludq %zmm1, %zmm5, %zmm5
	LONG $0x48c5b362; WORD $0xdc25; BYTE $0x96 // vpternlogq $150, %zmm20, %zmm7, %zmm3
	LONG $0x48e5f162; WORD $0xdaf4 // vpmuludq %zmm2, %zmm3, %zmm3
	LONG $0x48c5f162; WORD $0xd373; BYTE $0x20 // vpsrlq $32, %zmm3, %zmm7
	LONG $0x48fdf362; WORD $0xe725; BYTE $0x96 // vpternlogq $150, %zmm7, %zmm0, %zmm4
	LONG $0x48fdf162; WORD $0xd573; BYTE $0x20 // vpsrlq $32, %zmm5, %zmm0
	LONG $0x40e5f362; WORD $0xf025; BYTE $0x96 // vpternlogq $150, %zmm0, %zmm19, %zmm6
	QUAD $0x000000b024848b48 // movq 176(%rsp), %rax
	LONG $0x487ef262; WORD $0x2435; BYTE $0x08 // vpmovqd %zmm4, (%rax,%rcx)
	QUAD $0x02085c35487ef262 // vpmovqd %zmm3, 64(%rax,%rcx)
	QUAD $0x04087435487ef262 // vpmovqd %zmm6, 128(%rax,%rcx)
	QUAD $0x06086c35487ef262 // vpmovqd %zmm5, 192(%rax,%rcx)
	LONG $0x4c24448b // movl 76(%rsp), %eax
	LONG $0x000001be; BYTE $0x00 // movl $1, %esi
	WORD $0xc931 // xorl %ecx, %ecx
	WORD $0x01a8 // testb $1, %al
	LONG $0x9e8d57b8; BYTE $0xcd // movl $3449720151, %eax
	LONG $0xfd16850f; WORD $0xffff // jne .LBB66_9
	// .LBB66_10:
	LONG $0x24448b48; BYTE $0x60 // movq 96(%rsp), %rax
	LONG $0x244c8b48; BYTE $0x38 // movq 56(%rsp), %rcx
	QUAD $0x03015472487df162; BYTE $0x01 // vpsrld $1, 192(%rcx,%rax), %zmm0
	LONG $0x487ce162; WORD $0xe05b // vcvtdq2ps %zmm0, %zmm20
	QUAD $0x11f30518487df262; WORD $0x0000 // vbroadcastss .LCPI66_3(%rip), %zmm0
	QUAD $0x12b52598587de262; WORD $0x0000 // vfmadd132ps .LCPI66_2(%rip){1to16}, %zmm0, %zmm20
	LONG $0x00e5a162; WORD $0xdb57 // vxorpd %xmm19, %xmm19, %xmm19
	LONG $0x24448b4c; BYTE $0x70 // movq 112(%rsp), %r8
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	QUAD $0x0000009024948b48 // movq 144(%rsp), %rdx
	LONG $0xfadd8e0f; WORD $0xffff // jle .LBB66_19
	LONG $0x24448b48; BYTE $0x38 // movq 56(%rsp), %rax
	LONG $0x487cf162; WORD $0x1828 // vmovaps (%rax), %zmm3
	LONG $0x487cf162; WORD $0x6828; BYTE $0x01 // vmovaps 64(%rax), %zmm5
	LONG $0x24448b48; BYTE $0x40 // movq 64(%rsp), %rax
	WORD $0xc931 // xorl %ecx, %ecx
	QUAD $0x120a0518487df262; WORD $0x0000 // vbroadcastss .LCPI66_4(%rip), %zmm0
	QUAD $0x125c2d18487de262; WORD $0x0000 // vbroadcastss .LCPI66_5(%rip), %zmm21
	QUAD $0x126a3518487de262; WORD $0x0000 // vbroadcastss .LCPI66_6(%rip), %zmm22
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB66_12:
	LONG $0x5854f162; WORD $0x2459; BYTE $0x8a // vmulps (%rdx,%rcx,4){1to16}, %zmm5, %zmm4
	LONG $0x4865f262; WORD $0x20b8 // vfmadd231ps (%rax), %zmm3, %zmm4
	LONG $0x487cf162; WORD $0x2029 // vmovaps %zmm4, (%rax)
	LONG $0x485cf162; WORD $0xc05f // vmaxps %zmm0, %zmm4, %zmm0
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x3949; BYTE $0xc8 // cmpq %rcx, %r8
	WORD $0xdb75 // jne .LBB66_12
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0x24448b48; BYTE $0x40 // movq 64(%rsp), %rax
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB66_14:
	LONG $0x487cf162; WORD $0x2028 // vmovaps (%rax), %zmm4
	LONG $0x485cf162; WORD $0xe05c // vsubps %zmm0, %zmm4, %zmm4
	LONG $0x4054f162; WORD $0xe45f // vmaxps %zmm4, %zmm21, %zmm4
	LONG $0x404cf162; WORD $0xe45d // vminps %zmm4, %zmm22, %zmm4
	LONG $0x487cd162; WORD $0xe828 // vmovaps %zmm8, %zmm5
	LONG $0x485dd262; WORD $0xe9ba // vfmsub231ps %zmm9, %zmm4, %zmm5
	LONG $0x4854d162; WORD $0xf058 // vaddps %zmm8, %zmm5, %zmm6
	LONG $0x484dd262; WORD $0xe2b8 // vfmadd231ps %zmm10, %zmm6, %zmm4
	LONG $0x484dd262; WORD $0xe3b8 // vfmadd231ps %zmm11, %zmm6, %zmm4
	LONG $0x487cd162; WORD $0xf428 // vmovaps %zmm12, %zmm6
	LONG $0x485dd262; WORD $0xf5a8 // vfmadd213ps %zmm13, %zmm4, %zmm6
	LONG $0x485dd262; WORD $0xf6a8 // vfmadd213ps %zmm14, %zmm4, %zmm6
	LONG $0x485dd262; WORD $0xf7a8 // vfmadd213ps %zmm15, %zmm4, %zmm6
	LONG $0x485db262; WORD $0xf0a8 // vfmadd213ps %zmm16, %zmm4, %zmm6
	LONG $0x485db262; WORD $0xf1a8 // vfmadd213ps %zmm17, %zmm4, %zmm6
	LONG $0x485cf162; WORD $0xfc59 // vmulps %zmm4, %zmm4, %zmm7
	LONG $0x484df262; WORD $0xfca8 // vfmadd213ps %zmm4, %zmm6, %zmm7
	LONG $0x4844b162; WORD $0xe258 // vaddps %zmm18, %zmm7, %zmm4
	LONG $0x4855f162; WORD $0xf572; BYTE $0x17 // vpslld $23, %zmm5, %zmm5
	LONG $0x4855f162; WORD $0xe4fe // vpaddd %zmm4, %zmm5, %zmm4
	LONG $0x4864f162; WORD $0xdc58 // vaddps %zmm4, %zmm3, %zmm3
	LONG $0x487cf162; WORD $0x1829 // vmovaps %zmm3, (%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0xff48; BYTE $0xc9 // decq %rcx
	LONG $0xff6e850f; WORD $0xffff // jne .LBB66_14
	LONG $0x02f88349 // cmpq $2, %r8
	LONG $0xf9c48c0f; WORD $0xffff // jl .LBB66_19
	LONG $0x405cf162; WORD $0xdb59 // vmulps %zmm3, %zmm20, %zmm3
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0x24448b48; BYTE $0x40 // movq 64(%rsp), %rax
	LONG $0x244c8b48; BYTE $0x50 // movq 80(%rsp), %rcx
	// .LBB66_17:
	LONG $0x4864f162; WORD $0x00c2; BYTE $0x0e // vcmpgtps (%rax), %zmm3, %k0
	LONG $0x487ef262; WORD $0xe038 // vpmovm2d %k0, %zmm4
	LONG $0x487df162; WORD $0xc4fa // vpsubd %zmm4, %zmm0, %zmm0
	LONG $0x40c08348 // addq $64, %rax
	WORD $0xff48; BYTE $0xc9 // decq %rcx
	WORD $0xe475 // jne .LBB66_17
	QUAD $0x03244440487df262 // vpmulld 192(%rsp), %zmm0, %zmm0
	LONG $0x487eb262; WORD $0xc333 // vpmovdw %zmm0, %ymm19
	LONG $0xfff981e9; BYTE $0xff // jmp .LBB66_19
	// .LBB66_20:
	LONG $0xd8658d48 // leaq -40(%rbp), %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// pair_gradient:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x20478b48 // movq 32(%rdi), %rax
	LONG $0x284f8b48 // movq 40(%rdi), %rcx
	LONG $0xa0908b4c; WORD $0x0000; BYTE $0x00 // movq 160(%rax), %r10
	LONG $0xa8808b4c; WORD $0x0000; BYTE $0x00 // movq 168(%rax), %r8
	QUAD $0x000000b0b810fac5 // vmovss 176(%rax), %xmm7
	QUAD $0x000000b4b010fac5 // vmovss 180(%rax), %xmm6
	QUAD $0x000000b898107ac5 // vmovss 184(%rax), %xmm11
	QUAD $0x000000bca0107ac5 // vmovss 188(%rax), %xmm12
	QUAD $0x000000c08810fac5 // vmovss 192(%rax), %xmm1
	LONG $0x08f98348 // cmpq $8, %rcx
	WORD $0x647d // jge .LBB67_6
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0xd231 // xorl %edx, %edx
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	// .LBB67_2:
	WORD $0x3948; BYTE $0xca // cmpq %rcx, %rdx
	LONG $0x058b8d0f; WORD $0x0000 // jge .LBB67_67
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x07e18348 // andq $7, %rcx
	LONG $0x018b840f; WORD $0x0000 // je .LBB67_10
	LONG $0x04107ac5; BYTE $0x96 // vmovss (%rsi,%rdx,4), %xmm8
	WORD $0xf983; BYTE $0x01 // cmpl $1, %ecx
	LONG $0x01a2850f; WORD $0x0000 // jne .LBB67_11
	LONG $0x104f8b4c // movq 16(%rdi), %r9
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	LONG $0x107a41c4; WORD $0x910c // vmovss (%r9,%rdx,4), %xmm9
	LONG $0x107a41c4; WORD $0x9314 // vmovss (%r11,%rdx,4), %xmm10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	LONG $0x000214e9; BYTE $0x00 // jmp .LBB67_15
	// .LBB67_6:
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x104f8b4c // movq 16(%rdi), %r9
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	LONG $0x187d42c4; BYTE $0xc4 // vbroadcastss %xmm12, %ymm8
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xd058a2c5 // vaddss %xmm0, %xmm11, %xmm2
	LONG $0x187d62c4; BYTE $0xca // vbroadcastss %xmm2, %ymm9
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x5c7ac1c4; BYTE $0xd3 // vsubss %xmm11, %xmm0, %xmm2
	LONG $0x187d62c4; BYTE $0xea // vbroadcastss %xmm2, %ymm13
	LONG $0x685f8b48 // movq 104(%rdi), %rbx
	LONG $0x187d62c4; BYTE $0xf7 // vbroadcastss %xmm7, %ymm14
	LONG $0x187d62c4; BYTE $0xfe // vbroadcastss %xmm6, %ymm15
	LONG $0xc058f2c5 // vaddss %xmm0, %xmm1, %xmm0
	LONG $0x287de262; WORD $0xc018 // vbroadcastss %xmm0, %ymm16
	QUAD $0x0fce0d57307ce162; WORD $0x0000 // vxorps .LCPI67_0(%rip){1to8}, %ymm16, %ymm17
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x5ceb // jmp .LBB67_8
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB67_7:
	LONG $0x2064a162; WORD $0xdc59 // vmulps %ymm20, %ymm19, %ymm19
	LONG $0x2854b162; WORD $0xeb58 // vaddps %ymm19, %ymm5, %ymm5
	LONG $0x206ca162; WORD $0xd459 // vmulps %ymm20, %ymm18, %ymm18
	LONG $0x285cb162; WORD $0xe258 // vaddps %ymm18, %ymm4, %ymm4
	LONG $0x207ca162; WORD $0xd55d // vminps %ymm21, %ymm16, %ymm18
	LONG $0x2074a162; WORD $0xd25f // vmaxps %ymm18, %ymm17, %ymm18
	LONG $0x2054a162; WORD $0xdd59 // vmulps %ymm21, %ymm21, %ymm19
	LONG $0x2864b162; WORD $0xdb58 // vaddps %ymm19, %ymm3, %ymm3
	LONG $0x206ca162; WORD $0xd259 // vmulps %ymm18, %ymm18, %ymm18
	LONG $0x286cb162; WORD $0xd258 // vaddps %ymm18, %ymm2, %ymm2
	LONG $0x287ca162; WORD $0x2c11; BYTE $0xb6 // vmovups %ymm21, (%rsi,%r14,4)
	LONG $0x08568d49 // leaq 8(%r14), %rdx
	LONG $0x10c68349 // addq $16, %r14
	WORD $0x3949; BYTE $0xce // cmpq %rcx, %r14
	WORD $0x8949; BYTE $0xd6 // movq %rdx, %r14
	LONG $0xfeee8f0f; WORD $0xffff // jg .LBB67_2
	// .LBB67_8:
	LONG $0x287ca162; WORD $0x1c10; BYTE $0xb6 // vmovups (%rsi,%r14,4), %ymm19
	LONG $0x287c8162; WORD $0x1410; BYTE $0xb1 // vmovups (%r9,%r14,4), %ymm18
	LONG $0x287c8162; WORD $0x2410; BYTE $0xb3 // vmovups (%r11,%r14,4), %ymm20
	LONG $0x2064a162; WORD $0xea5c // vsubps %ymm18, %ymm19, %ymm21
	LONG $0x283ca162; WORD $0xf459 // vmulps %ymm20, %ymm8, %ymm22
	LONG $0x282cb162; WORD $0xccc2; BYTE $0x01 // vcmpltps %ymm20, %ymm10, %k1
	LONG $0x205cd162; WORD $0xd2c2; BYTE $0x01 // vcmpltps %ymm10, %ymm20, %k2
	LONG $0xa97dc162; WORD $0xf96f // vmovdqa32 %ymm9, %ymm23 {%k1} {z}
	LONG $0x2245c162; WORD $0xfdeb // vpord %ymm13, %ymm23, %ymm23 {%k2}
	LONG $0x204ca162; WORD $0xf758 // vaddps %ymm23, %ymm22, %ymm22
	LONG $0x2054a162; WORD $0xee58 // vaddps %ymm22, %ymm21, %ymm21
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0xff59840f; WORD $0xffff // je .LBB67_7
	LONG $0x287c8162; WORD $0x3410; BYTE $0xb2 // vmovups (%r10,%r14,4), %ymm22
	LONG $0x280c8162; WORD $0x3c59; BYTE $0xb0 // vmulps (%r8,%r14,4), %ymm14, %ymm23
	LONG $0x28042162; WORD $0xc659 // vmulps %ymm22, %ymm15, %ymm24
	LONG $0x203ca162; WORD $0xff58 // vaddps %ymm23, %ymm24, %ymm23
	LONG $0x2054a162; WORD $0xef5c // vsubps %ymm23, %ymm21, %ymm21
	LONG $0x204ca162; WORD $0xf559 // vmulps %ymm21, %ymm22, %ymm22
	LONG $0x287cb162; WORD $0xc658 // vaddps %ymm22, %ymm0, %ymm0
	LONG $0x280ca162; WORD $0xf559 // vmulps %ymm21, %ymm14, %ymm22
	LONG $0x204ca162; WORD $0x3458; BYTE $0xb3 // vaddps (%rbx,%r14,4), %ymm22, %ymm22
	LONG $0x287ca162; WORD $0x3411; BYTE $0xb3 // vmovups %ymm22, (%rbx,%r14,4)
	LONG $0xffff14e9; BYTE $0xff // jmp .LBB67_7
	// .LBB67_10:
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x00009ce9; BYTE $0x00 // jmp .LBB67_17
	// .LBB67_11:
	QUAD $0x1004964c213963c4 // vinsertps $16, 4(%rsi,%rdx,4), %xmm8, %xmm9
	LONG $0x0c3d43c4; WORD $0x0fc1 // vblendps $15, %ymm9, %ymm8, %ymm8
	WORD $0xf983; BYTE $0x03 // cmpl $3, %ecx
	WORD $0x6472 // jb .LBB67_14
	QUAD $0x2008964c213963c4 // vinsertps $32, 8(%rsi,%rdx,4), %xmm8, %xmm9
	LONG $0x0c3d43c4; WORD $0x0fc1 // vblendps $15, %ymm9, %ymm8, %ymm8
	WORD $0xf983; BYTE $0x03 // cmpl $3, %ecx
	LONG $0x0477850f; WORD $0x0000 // jne .LBB67_91
	LONG $0x104f8b4c // movq 16(%rdi), %r9
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	LONG $0x6e7941c4; WORD $0x910c // vmovd (%r9,%rdx,4), %xmm9
	LONG $0x7e7a41c4; BYTE $0xc9 // vmovq %xmm9, %xmm9
	LONG $0x107b41c4; WORD $0x9154; BYTE $0x04 // vmovsd 4(%r9,%rdx,4), %xmm10
	QUAD $0x000010f335287cc5 // vmovaps .LCPI67_1(%rip), %ymm14
	LONG $0x280d5262; WORD $0xca7f // vpermt2ps %ymm10, %ymm14, %ymm9
	LONG $0x6e7941c4; WORD $0x9314 // vmovd (%r11,%rdx,4), %xmm10
	LONG $0x7e7a41c4; BYTE $0xd2 // vmovq %xmm10, %xmm10
	LONG $0x107b41c4; WORD $0x937c; BYTE $0x04 // vmovsd 4(%r11,%rdx,4), %xmm15
	LONG $0x280d5262; WORD $0xd77f // vpermt2ps %ymm15, %ymm14, %ymm10
	WORD $0x01b3 // movb $1, %bl
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0xb741; BYTE $0x01 // movb $1, %r15b
	WORD $0x1feb // jmp .LBB67_15
	// .LBB67_14:
	LONG $0x104f8b4c // movq 16(%rdi), %r9
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	LONG $0x107b41c4; WORD $0x910c // vmovsd (%r9,%rdx,4), %xmm9
	LONG $0x107b41c4; WORD $0x9314 // vmovsd (%r11,%rdx,4), %xmm10
	WORD $0xb741; BYTE $0x01 // movb $1, %r15b
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0xdb31 // xorl %ebx, %ebx
	// .LBB67_15:
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	// .LBB67_16:
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	// .LBB67_17:
	LONG $0x5c3c41c4; BYTE $0xf1 // vsubps %ymm9, %ymm8, %ymm14
	LONG $0x187d42c4; BYTE $0xe4 // vbroadcastss %xmm12, %ymm12
	LONG $0x591c41c4; BYTE $0xe2 // vmulps %ymm10, %ymm12, %ymm12
	LONG $0x2814d162; WORD $0xcac2; BYTE $0x01 // vcmpltps %ymm10, %ymm13, %k1
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x0826c162; WORD $0xc758 // vaddss %xmm15, %xmm11, %xmm16
	LONG $0x287da262; WORD $0xc018 // vbroadcastss %xmm16, %ymm16
	LONG $0x282cd162; WORD $0xd5c2; BYTE $0x01 // vcmpltps %ymm13, %ymm10, %k2
	LONG $0x5c0241c4; BYTE $0xdb // vsubss %xmm11, %xmm15, %xmm11
	LONG $0x187d42c4; BYTE $0xdb // vbroadcastss %xmm11, %ymm11
	LONG $0xa97d3162; WORD $0xe86f // vmovdqa32 %ymm16, %ymm13 {%k1} {z}
	LONG $0x2a155162; WORD $0xebeb // vpord %ymm11, %ymm13, %ymm13 {%k2}
	LONG $0x581c41c4; BYTE $0xdd // vaddps %ymm13, %ymm12, %ymm11
	LONG $0x580c41c4; BYTE $0xdb // vaddps %ymm11, %ymm14, %ymm11
	LONG $0x687f8b48 // movq 104(%rdi), %rdi
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	LONG $0x0233840f; WORD $0x0000 // je .LBB67_54
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x038e840f; WORD $0x0000 // je .LBB67_90
	LONG $0x107a41c4; WORD $0x9224 // vmovss (%r10,%rdx,4), %xmm12
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	WORD $0x0e74 // je .LBB67_21
	// .LBB67_20:
	QUAD $0x1004926c211943c4 // vinsertps $16, 4(%r10,%rdx,4), %xmm12, %xmm13
	LONG $0x0c1d43c4; WORD $0x0fe5 // vblendps $15, %ymm13, %ymm12, %ymm12
	// .LBB67_21:
	WORD $0xdb84 // testb %bl, %bl
	WORD $0x4d74 // je .LBB67_22
	QUAD $0x2008926c211943c4 // vinsertps $32, 8(%r10,%rdx,4), %xmm12, %xmm13
	LONG $0x0c1d43c4; WORD $0x0fe5 // vblendps $15, %ymm13, %ymm12, %ymm12
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	WORD $0x3f75 // jne .LBB67_71
	// .LBB67_23:
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	WORD $0x4d74 // je .LBB67_24
	// .LBB67_72:
	LONG $0x187d42c4; WORD $0x926c; BYTE $0x10 // vbroadcastss 16(%r10,%rdx,4), %ymm13
	LONG $0x0c1d43c4; WORD $0x10e5 // vblendps $16, %ymm13, %ymm12, %ymm12
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0x4075 // jne .LBB67_73
	// .LBB67_25:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x4d74 // je .LBB67_26
	// .LBB67_74:
	LONG $0x187d42c4; WORD $0x926c; BYTE $0x18 // vbroadcastss 24(%r10,%rdx,4), %ymm13
	LONG $0x0c1d43c4; WORD $0x40e5 // vblendps $64, %ymm13, %ymm12, %ymm12
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0x4075 // jne .LBB67_27
	// .LBB67_75:
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	WORD $0x4175 // jne .LBB67_28
	WORD $0x4deb // jmp .LBB67_29
	// .LBB67_22:
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	WORD $0xc174 // je .LBB67_23
	// .LBB67_71:
	QUAD $0x300c926c211943c4 // vinsertps $48, 12(%r10,%rdx,4), %xmm12, %xmm13
	LONG $0x0c1d43c4; WORD $0x0fe5 // vblendps $15, %ymm13, %ymm12, %ymm12
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	WORD $0xb375 // jne .LBB67_72
	// .LBB67_24:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0xc074 // je .LBB67_25
	// .LBB67_73:
	LONG $0x187d42c4; WORD $0x926c; BYTE $0x14 // vbroadcastss 20(%r10,%rdx,4), %ymm13
	LONG $0x0c1d43c4; WORD $0x20e5 // vblendps $32, %ymm13, %ymm12, %ymm12
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0xb375 // jne .LBB67_74
	// .LBB67_26:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xc074 // je .LBB67_75
	// .LBB67_27:
	LONG $0x107a41c4; WORD $0x902c // vmovss (%r8,%rdx,4), %xmm13
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	WORD $0x0e74 // je .LBB67_29
	// .LBB67_28:
	QUAD $0x10049074211143c4 // vinsertps $16, 4(%r8,%rdx,4), %xmm13, %xmm14
	LONG $0x0c1543c4; WORD $0x0fee // vblendps $15, %ymm14, %ymm13, %ymm13
	// .LBB67_29:
	WORD $0xdb84 // testb %bl, %bl
	WORD $0x4d74 // je .LBB67_30
	QUAD $0x20089074211143c4 // vinsertps $32, 8(%r8,%rdx,4), %xmm13, %xmm14
	LONG $0x0c1543c4; WORD $0x0fee // vblendps $15, %ymm14, %ymm13, %ymm13
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	WORD $0x3f75 // jne .LBB67_77
	// .LBB67_31:
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	WORD $0x4d74 // je .LBB67_32
	// .LBB67_78:
	LONG $0x187d42c4; WORD $0x9074; BYTE $0x10 // vbroadcastss 16(%r8,%rdx,4), %ymm14
	LONG $0x0c1543c4; WORD $0x10ee // vblendps $16, %ymm14, %ymm13, %ymm13
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0x4075 // jne .LBB67_79
	// .LBB67_33:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x4d74 // je .LBB67_34
	// .LBB67_80:
	LONG $0x187d42c4; WORD $0x9074; BYTE $0x18 // vbroadcastss 24(%r8,%rdx,4), %ymm14
	LONG $0x0c1543c4; WORD $0x40ee // vblendps $64, %ymm14, %ymm13, %ymm13
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0x4075 // jne .LBB67_35
	// .LBB67_81:
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	WORD $0x4075 // jne .LBB67_36
	WORD $0x4ceb // jmp .LBB67_37
	// .LBB67_30:
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	WORD $0xc174 // je .LBB67_31
	// .LBB67_77:
	QUAD $0x300c9074211143c4 // vinsertps $48, 12(%r8,%rdx,4), %xmm13, %xmm14
	LONG $0x0c1543c4; WORD $0x0fee // vblendps $15, %ymm14, %ymm13, %ymm13
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	WORD $0xb375 // jne .LBB67_78
	// .LBB67_32:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0xc074 // je .LBB67_33
	// .LBB67_79:
	LONG $0x187d42c4; WORD $0x9074; BYTE $0x14 // vbroadcastss 20(%r8,%rdx,4), %ymm14
	LONG $0x0c1543c4; WORD $0x20ee // vblendps $32, %ymm14, %ymm13, %ymm13
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0xb375 // jne .LBB67_80
	// .LBB67_34:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xc074 // je .LBB67_81
	// .LBB67_35:
	LONG $0x34107ac5; BYTE $0x97 // vmovss (%rdi,%rdx,4), %xmm14
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	WORD $0x0e74 // je .LBB67_37
	// .LBB67_36:
	QUAD $0x1004977c210963c4 // vinsertps $16, 4(%rdi,%rdx,4), %xmm14, %xmm15
	LONG $0x0c0d43c4; WORD $0x0ff7 // vblendps $15, %ymm15, %ymm14, %ymm14
	// .LBB67_37:
	WORD $0xdb84 // testb %bl, %bl
	LONG $0x01b1840f; WORD $0x0000 // je .LBB67_38
	QUAD $0x2008977c210963c4 // vinsertps $32, 8(%rdi,%rdx,4), %xmm14, %xmm15
	LONG $0x0c0d43c4; WORD $0x0ff7 // vblendps $15, %ymm15, %ymm14, %ymm14
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	LONG $0x01a3850f; WORD $0x0000 // jne .LBB67_83
	// .LBB67_39:
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	LONG $0x01b1840f; WORD $0x0000 // je .LBB67_40
	// .LBB67_84:
	LONG $0x187d62c4; WORD $0x977c; BYTE $0x10 // vbroadcastss 16(%rdi,%rdx,4), %ymm15
	LONG $0x0c0d43c4; WORD $0x10f7 // vblendps $16, %ymm15, %ymm14, %ymm14
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0x01a4850f; WORD $0x0000 // jne .LBB67_85
	// .LBB67_41:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x0d74 // je .LBB67_43
	// .LBB67_42:
	LONG $0x187d62c4; WORD $0x977c; BYTE $0x18 // vbroadcastss 24(%rdi,%rdx,4), %ymm15
	LONG $0x0c0d43c4; WORD $0x40f7 // vblendps $64, %ymm15, %ymm14, %ymm14
	// .LBB67_43:
	LONG $0x187de2c4; BYTE $0xff // vbroadcastss %xmm7, %ymm7
	LONG $0xef5914c5 // vmulps %ymm7, %ymm13, %ymm13
	LONG $0x187de2c4; BYTE $0xf6 // vbroadcastss %xmm6, %ymm6
	LONG $0xf6599cc5 // vmulps %ymm6, %ymm12, %ymm6
	LONG $0xf65894c5 // vaddps %ymm6, %ymm13, %ymm6
	LONG $0xde5c24c5 // vsubps %ymm6, %ymm11, %ymm11
	LONG $0xf759a4c5 // vmulps %ymm7, %ymm11, %ymm6
	LONG $0xf6588cc5 // vaddps %ymm6, %ymm14, %ymm6
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0x0574 // je .LBB67_45
	LONG $0x3411fac5; BYTE $0x97 // vmovss %xmm6, (%rdi,%rdx,4)
	// .LBB67_45:
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	LONG $0x0178840f; WORD $0x0000 // je .LBB67_46
	QUAD $0x010497741779e3c4 // vextractps $1, %xmm6, 4(%rdi,%rdx,4)
	WORD $0xdb84 // testb %bl, %bl
	LONG $0x0170850f; WORD $0x0000 // jne .LBB67_87
	// .LBB67_47:
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	WORD $0x0874 // je .LBB67_49
	// .LBB67_48:
	QUAD $0x030c97741779e3c4 // vextractps $3, %xmm6, 12(%rdi,%rdx,4)
	// .LBB67_49:
	LONG $0x397de3c4; WORD $0x01f6 // vextracti128 $1, %ymm6, %xmm6
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	LONG $0x016a840f; WORD $0x0000 // je .LBB67_50
	LONG $0x747ef9c5; WORD $0x1097 // vmovd %xmm6, 16(%rdi,%rdx,4)
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0x0164850f; WORD $0x0000 // jne .LBB67_89
	// .LBB67_51:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x0874 // je .LBB67_53
	// .LBB67_52:
	QUAD $0x021897741779e3c4 // vextractps $2, %xmm6, 24(%rdi,%rdx,4)
	// .LBB67_53:
	LONG $0x591cc1c4; BYTE $0xf3 // vmulps %ymm11, %ymm12, %ymm6
	LONG $0xc658fcc5 // vaddps %ymm6, %ymm0, %ymm0
	// .LBB67_54:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0x0574 // je .LBB67_56
	LONG $0x1c117ac5; BYTE $0x96 // vmovss %xmm11, (%rsi,%rdx,4)
	// .LBB67_56:
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	LONG $0x00b2840f; WORD $0x0000 // je .LBB67_57
	QUAD $0x0104965c177963c4 // vextractps $1, %xmm11, 4(%rsi,%rdx,4)
	WORD $0xdb84 // testb %bl, %bl
	LONG $0x00aa850f; WORD $0x0000 // jne .LBB67_69
	// .LBB67_58:
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	WORD $0x0874 // je .LBB67_60
	// .LBB67_59:
	QUAD $0x030c965c177963c4 // vextractps $3, %xmm11, 12(%rsi,%rdx,4)
	// .LBB67_60:
	LONG $0x397d63c4; WORD $0x01de // vextracti128 $1, %ymm11, %xmm6
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	WORD $0x0674 // je .LBB67_62
	LONG $0x747ef9c5; WORD $0x1096 // vmovd %xmm6, 16(%rsi,%rdx,4)
	// .LBB67_62:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0x0874 // je .LBB67_64
	QUAD $0x011496741779e3c4 // vextractps $1, %xmm6, 20(%rsi,%rdx,4)
	// .LBB67_64:
	LONG $0x593cc1c4; BYTE $0xfa // vmulps %ymm10, %ymm8, %ymm7
	LONG $0x593441c4; BYTE $0xc2 // vmulps %ymm10, %ymm9, %ymm8
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x0874 // je .LBB67_66
	QUAD $0x021896741779e3c4 // vextractps $2, %xmm6, 24(%rsi,%rdx,4)
	// .LBB67_66:
	LONG $0xef58d4c5 // vaddps %ymm7, %ymm5, %ymm5
	LONG $0xe458bcc5 // vaddps %ymm4, %ymm8, %ymm4
	LONG $0xf6efc9c5 // vpxor %xmm6, %xmm6, %xmm6
	LONG $0xce58f2c5 // vaddss %xmm6, %xmm1, %xmm1
	LONG $0x187de2c4; BYTE $0xc9 // vbroadcastss %xmm1, %ymm1
	LONG $0x5d74c1c4; BYTE $0xf3 // vminps %ymm11, %ymm1, %ymm6
	QUAD $0x0aec0d573874f162; WORD $0x0000 // vxorps .LCPI67_0(%rip){1to8}, %ymm1, %ymm1
	LONG $0xce5ff4c5 // vmaxps %ymm6, %ymm1, %ymm1
	LONG $0x5924c1c4; BYTE $0xf3 // vmulps %ymm11, %ymm11, %ymm6
	LONG $0xde58e4c5 // vaddps %ymm6, %ymm3, %ymm3
	LONG $0xc959f4c5 // vmulps %ymm1, %ymm1, %ymm1
	LONG $0xd158ecc5 // vaddps %ymm1, %ymm2, %ymm2
	// .LBB67_67:
	LONG $0x2811fcc5 // vmovups %ymm5, (%rax)
	LONG $0x6011fcc5; BYTE $0x20 // vmovups %ymm4, 32(%rax)
	LONG $0x5811fcc5; BYTE $0x40 // vmovups %ymm3, 64(%rax)
	LONG $0x5011fcc5; BYTE $0x60 // vmovups %ymm2, 96(%rax)
	QUAD $0x000000808011fcc5 // vmovups %ymm0, 128(%rax)
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	// .LBB67_57:
	WORD $0xdb84 // testb %bl, %bl
	LONG $0xff56840f; WORD $0xffff // je .LBB67_58
	// .LBB67_69:
	QUAD $0x0208965c177963c4 // vextractps $2, %xmm11, 8(%rsi,%rdx,4)
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	LONG $0xff4a850f; WORD $0xffff // jne .LBB67_59
	LONG $0xffff4de9; BYTE $0xff // jmp .LBB67_60
	// .LBB67_38:
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	LONG $0xfe5d840f; WORD $0xffff // je .LBB67_39
	// .LBB67_83:
	QUAD $0x300c977c210963c4 // vinsertps $48, 12(%rdi,%rdx,4), %xmm14, %xmm15
	LONG $0x0c0d43c4; WORD $0x0ff7 // vblendps $15, %ymm15, %ymm14, %ymm14
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	LONG $0xfe4f850f; WORD $0xffff // jne .LBB67_84
	// .LBB67_40:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0xfe5c840f; WORD $0xffff // je .LBB67_41
	// .LBB67_85:
	LONG $0x187d62c4; WORD $0x977c; BYTE $0x14 // vbroadcastss 20(%rdi,%rdx,4), %ymm15
	LONG $0x0c0d43c4; WORD $0x20f7 // vblendps $32, %ymm15, %ymm14, %ymm14
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	LONG $0xfe4b850f; WORD $0xffff // jne .LBB67_42
	LONG $0xfffe53e9; BYTE $0xff // jmp .LBB67_43
	// .LBB67_46:
	WORD $0xdb84 // testb %bl, %bl
	LONG $0xfe90840f; WORD $0xffff // je .LBB67_47
	// .LBB67_87:
	QUAD $0x020897741779e3c4 // vextractps $2, %xmm6, 8(%rdi,%rdx,4)
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	LONG $0xfe84850f; WORD $0xffff // jne .LBB67_48
	LONG $0xfffe87e9; BYTE $0xff // jmp .LBB67_49
	// .LBB67_50:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0xfe9c840f; WORD $0xffff // je .LBB67_51
	// .LBB67_89:
	QUAD $0x011497741779e3c4 // vextractps $1, %xmm6, 20(%rdi,%rdx,4)
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	LONG $0xfe90850f; WORD $0xffff // jne .LBB67_52
	LONG $0xfffe93e9; BYTE $0xff // jmp .LBB67_53
	// .LBB67_90:
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	LONG $0xfc6f850f; WORD $0xffff // jne .LBB67_20
	LONG $0xfffc78e9; BYTE $0xff // jmp .LBB67_21
	// .LBB67_91:
	QUAD $0x300c964c213963c4 // vinsertps $48, 12(%rsi,%rdx,4), %xmm8, %xmm9
	LONG $0x0c3d43c4; WORD $0x0fc1 // vblendps $15, %ymm9, %ymm8, %ymm8
	LONG $0x05f98348 // cmpq $5, %rcx
	LONG $0xc1930f41 // setae %r9b
	WORD $0x1672 // jb .LBB67_93
	LONG $0x187d62c4; WORD $0x964c; BYTE $0x10 // vbroadcastss 16(%rsi,%rdx,4), %ymm9
	LONG $0x0c3d43c4; WORD $0x10c1 // vblendps $16, %ymm9, %ymm8, %ymm8
	WORD $0xf983; BYTE $0x05 // cmpl $5, %ecx
	LONG $0x00c0850f; WORD $0x0000 // jne .LBB67_109
	// .LBB67_93:
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	// .LBB67_94:
	WORD $0xdb31 // xorl %ebx, %ebx
	// .LBB67_95:
	LONG $0x107f8b4c // movq 16(%rdi), %r15
	LONG $0x107841c4; WORD $0x970c // vmovups (%r15,%rdx,4), %xmm9
	WORD $0xf983; BYTE $0x04 // cmpl $4, %ecx
	WORD $0x0d76 // jbe .LBB67_97
	LONG $0x187d42c4; WORD $0x9754; BYTE $0x10 // vbroadcastss 16(%r15,%rdx,4), %ymm10
	LONG $0x0c3543c4; WORD $0x10ca // vblendps $16, %ymm10, %ymm9, %ymm9
	// .LBB67_97:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x1974 // je .LBB67_100
	LONG $0x187d42c4; WORD $0x9754; BYTE $0x14 // vbroadcastss 20(%r15,%rdx,4), %ymm10
	LONG $0x0c3543c4; WORD $0x20ca // vblendps $32, %ymm10, %ymm9, %ymm9
	WORD $0xb341; BYTE $0x01 // movb $1, %r11b
	WORD $0xdb84 // testb %bl, %bl
	WORD $0x1275 // jne .LBB67_101
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x1deb // jmp .LBB67_102
	// .LBB67_100:
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0x0000be41; WORD $0x0000 // movl $0, %r14d
	WORD $0xdb84 // testb %bl, %bl
	WORD $0x1074 // je .LBB67_102
	// .LBB67_101:
	LONG $0x187d42c4; WORD $0x9754; BYTE $0x18 // vbroadcastss 24(%r15,%rdx,4), %ymm10
	LONG $0x0c3543c4; WORD $0x40ca // vblendps $64, %ymm10, %ymm9, %ymm9
	WORD $0xb641; BYTE $0x01 // movb $1, %r14b
	// .LBB67_102:
	LONG $0x187f8b4c // movq 24(%rdi), %r15
	LONG $0x107841c4; WORD $0x9714 // vmovups (%r15,%rdx,4), %xmm10
	WORD $0xf983; BYTE $0x05 // cmpl $5, %ecx
	WORD $0x0d72 // jb .LBB67_104
	LONG $0x187d42c4; WORD $0x9774; BYTE $0x10 // vbroadcastss 16(%r15,%rdx,4), %ymm14
	LONG $0x0c2d43c4; WORD $0x10d6 // vblendps $16, %ymm14, %ymm10, %ymm10
	// .LBB67_104:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x1974 // je .LBB67_107
	LONG $0x187d42c4; WORD $0x9774; BYTE $0x14 // vbroadcastss 20(%r15,%rdx,4), %ymm14
	LONG $0x0c2d43c4; WORD $0x20d6 // vblendps $32, %ymm14, %ymm10, %ymm10
	WORD $0x01b3 // movb $1, %bl
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0x5874 // je .LBB67_111
	WORD $0xb341; BYTE $0x01 // movb $1, %r11b
	WORD $0x0aeb // jmp .LBB67_108
	// .LBB67_107:
	WORD $0x01b3 // movb $1, %bl
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0x5a74 // je .LBB67_112
	// .LBB67_108:
	WORD $0x8945; BYTE $0xde // movl %r11d, %r14d
	LONG $0x187d42c4; WORD $0x9774; BYTE $0x18 // vbroadcastss 24(%r15,%rdx,4), %ymm14
	LONG $0x0c2d43c4; WORD $0x40d6 // vblendps $64, %ymm14, %ymm10, %ymm10
	WORD $0xb341; BYTE $0x01 // movb $1, %r11b
	WORD $0x01b3 // movb $1, %bl
	WORD $0xb741; BYTE $0x01 // movb $1, %r15b
	WORD $0xb441; BYTE $0x01 // movb $1, %r12b
	LONG $0xfffb0de9; BYTE $0xff // jmp .LBB67_17
	// .LBB67_109:
	LONG $0x187d62c4; WORD $0x964c; BYTE $0x14 // vbroadcastss 20(%rsi,%rdx,4), %ymm9
	LONG $0x0c3d43c4; WORD $0x20c1 // vblendps $32, %ymm9, %ymm8, %ymm8
	WORD $0xf983; BYTE $0x07 // cmpl $7, %ecx
	WORD $0x3375 // jne .LBB67_113
	LONG $0x187d62c4; WORD $0x964c; BYTE $0x18 // vbroadcastss 24(%rsi,%rdx,4), %ymm9
	LONG $0x0c3d43c4; WORD $0x40c1 // vblendps $64, %ymm9, %ymm8, %ymm8
	WORD $0xb341; BYTE $0x01 // movb $1, %r11b
	WORD $0x01b3 // movb $1, %bl
	LONG $0xffff1ce9; BYTE $0xff // jmp .LBB67_95
	// .LBB67_111:
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0xb741; BYTE $0x01 // movb $1, %r15b
	WORD $0xb441; BYTE $0x01 // movb $1, %r12b
	WORD $0xb641; BYTE $0x01 // movb $1, %r14b
	LONG $0xfffad3e9; BYTE $0xff // jmp .LBB67_17
	// .LBB67_112:
	WORD $0xb741; BYTE $0x01 // movb $1, %r15b
	WORD $0xb441; BYTE $0x01 // movb $1, %r12b
	LONG $0xfffac5e9; BYTE $0xff // jmp .LBB67_16
	// .LBB67_113:
	WORD $0xb341; BYTE $0x01 // movb $1, %r11b
	LONG $0xfffef6e9; BYTE $0xff // jmp .LBB67_94
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// descend:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	BYTE $0x53 // pushq %rbx
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0x08f88348 // cmpq $8, %rax
	WORD $0x427d // jge .LBB68_6
	WORD $0xc931 // xorl %ecx, %ecx
	// .LBB68_2:
	WORD $0x3948; BYTE $0xc1 // cmpq %rax, %rcx
	LONG $0x06a68d0f; WORD $0x0000 // jge .LBB68_96
	LONG $0x084f8b4c // movq 8(%rdi), %r9
	LONG $0x20578b48 // movq 32(%rdi), %rdx
	LONG $0x07e08348 // andq $7, %rax
	LONG $0x014f840f; WORD $0x0000 // je .LBB68_14
	LONG $0x107ac1c4; WORD $0x8904 // vmovss (%r9,%rcx,4), %xmm0
	WORD $0xf883; BYTE $0x01 // cmpl $1, %eax
	LONG $0x015a850f; WORD $0x0000 // jne .LBB68_15
	LONG $0x10778b48 // movq 16(%rdi), %rsi
	LONG $0x0c10fac5; BYTE $0x8e // vmovss (%rsi,%rcx,4), %xmm1
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0x0001a9e9; BYTE $0x00 // jmp .LBB68_19
	// .LBB68_6:
	LONG $0x20578b48 // movq 32(%rdi), %rdx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0x0258fac5 // vaddss (%rdx), %xmm0, %xmm0
	LONG $0x10478b4c // movq 16(%rdi), %r8
	LONG $0x187de2c4; BYTE $0xc0 // vbroadcastss %xmm0, %ymm0
	QUAD $0x08480d57387cf162; WORD $0x0000 // vxorps .LCPI68_0(%rip){1to8}, %ymm0, %ymm1
	LONG $0x187de2c4; WORD $0x0452 // vbroadcastss 4(%rdx), %ymm2
	LONG $0x187de2c4; WORD $0x085a // vbroadcastss 8(%rdx), %ymm3
	LONG $0x684f8b4c // movq 104(%rdi), %r9
	LONG $0x70578b4c // movq 112(%rdi), %r10
	LONG $0x187de2c4; WORD $0x1062 // vbroadcastss 16(%rdx), %ymm4
	LONG $0x187de2c4; WORD $0x0c6a // vbroadcastss 12(%rdx), %ymm5
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x14eb // jmp .LBB68_8
	// .LBB68_7:
	LONG $0x084b8d48 // leaq 8(%rbx), %rcx
	LONG $0x10c38348 // addq $16, %rbx
	WORD $0x3948; BYTE $0xc3 // cmpq %rax, %rbx
	WORD $0x8948; BYTE $0xcb // movq %rcx, %rbx
	LONG $0xff618f0f; WORD $0xffff // jg .LBB68_2
	// .LBB68_8:
	LONG $0x3410fcc5; BYTE $0x9e // vmovups (%rsi,%rbx,4), %ymm6
	LONG $0x5d7cc1c4; WORD $0x983c // vminps (%r8,%rbx,4), %ymm0, %ymm7
	LONG $0xff5ff4c5 // vmaxps %ymm7, %ymm1, %ymm7
	LONG $0xff59ecc5 // vmulps %ymm7, %ymm2, %ymm7
	LONG $0xc3594cc5 // vmulps %ymm3, %ymm6, %ymm8
	LONG $0xc7583cc5 // vaddps %ymm7, %ymm8, %ymm8
	LONG $0xc7297cc5 // vmovaps %ymm8, %ymm7
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x1e74 // je .LBB68_10
	LONG $0x107cc1c4; WORD $0x993c // vmovups (%r9,%rbx,4), %ymm7
	LONG $0x3844f162; WORD $0x7a59; BYTE $0x05 // vmulps 20(%rdx){1to8}, %ymm7, %ymm7
	LONG $0x383c7162; WORD $0x4a59; BYTE $0x06 // vmulps 24(%rdx){1to8}, %ymm8, %ymm9
	LONG $0xff58b4c5 // vaddps %ymm7, %ymm9, %ymm7
	LONG $0x117cc1c4; WORD $0x993c // vmovups %ymm7, (%r9,%rbx,4)
	// .LBB68_10:
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	WORD $0x4374 // je .LBB68_12
	LONG $0x107c41c4; WORD $0x9a0c // vmovups (%r10,%rbx,4), %ymm9
	LONG $0x38347162; WORD $0x4a59; BYTE $0x07 // vmulps 28(%rdx){1to8}, %ymm9, %ymm9
	LONG $0x593c41c4; BYTE $0xc0 // vmulps %ymm8, %ymm8, %ymm8
	LONG $0x383c7162; WORD $0x4259; BYTE $0x08 // vmulps 32(%rdx){1to8}, %ymm8, %ymm8
	LONG $0x583441c4; BYTE $0xc0 // vaddps %ymm8, %ymm9, %ymm8
	LONG $0x117c41c4; WORD $0x9a04 // vmovups %ymm8, (%r10,%rbx,4)
	LONG $0x383c7162; WORD $0x4259; BYTE $0x0a // vmulps 40(%rdx){1to8}, %ymm8, %ymm8
	LONG $0x517c41c4; BYTE $0xc0 // vsqrtps %ymm8, %ymm8
	LONG $0x3844f162; WORD $0x7a59; BYTE $0x09 // vmulps 36(%rdx){1to8}, %ymm7, %ymm7
	LONG $0x383c7162; WORD $0x4258; BYTE $0x0b // vaddps 44(%rdx){1to8}, %ymm8, %ymm8
	LONG $0x5e44c1c4; BYTE $0xf8 // vdivps %ymm8, %ymm7, %ymm7
	// .LBB68_12:
	LONG $0xc5594cc5 // vmulps %ymm5, %ymm6, %ymm8
	LONG $0xff58bcc5 // vaddps %ymm7, %ymm8, %ymm7
	LONG $0xff59dcc5 // vmulps %ymm7, %ymm4, %ymm7
	LONG $0xf75cccc5 // vsubps %ymm7, %ymm6, %ymm6
	LONG $0x3411fcc5; BYTE $0x9e // vmovups %ymm6, (%rsi,%rbx,4)
	WORD $0x854d; BYTE $0xdb // testq %r11, %r11
	LONG $0xff44840f; WORD $0xffff // je .LBB68_7
	LONG $0x107cc1c4; WORD $0x9b3c // vmovups (%r11,%rbx,4), %ymm7
	LONG $0x3844f162; WORD $0x7a59; BYTE $0x0c // vmulps 48(%rdx){1to8}, %ymm7, %ymm7
	LONG $0x384cf162; WORD $0x7259; BYTE $0x0d // vmulps 52(%rdx){1to8}, %ymm6, %ymm6
	LONG $0xf658c4c5 // vaddps %ymm6, %ymm7, %ymm6
	LONG $0x117cc1c4; WORD $0x9b34 // vmovups %ymm6, (%r11,%rbx,4)
	LONG $0xffff21e9; BYTE $0xff // jmp .LBB68_7
	// .LBB68_14:
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0xf631 // xorl %esi, %esi
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	WORD $0x6deb // jmp .LBB68_22
	// .LBB68_15:
	QUAD $0x1004894c2179c3c4 // vinsertps $16, 4(%r9,%rcx,4), %xmm0, %xmm1
	LONG $0x0c7de3c4; WORD $0x0fc1 // vblendps $15, %ymm1, %ymm0, %ymm0
	WORD $0xf883; BYTE $0x03 // cmpl $3, %eax
	WORD $0x4172 // jb .LBB68_18
	QUAD $0x2008894c2179c3c4 // vinsertps $32, 8(%r9,%rcx,4), %xmm0, %xmm1
	LONG $0x0c7de3c4; WORD $0x0fc1 // vblendps $15, %ymm1, %ymm0, %ymm0
	WORD $0xf883; BYTE $0x03 // cmpl $3, %eax
	LONG $0x0566850f; WORD $0x0000 // jne .LBB68_125
	LONG $0x10778b48 // movq 16(%rdi), %rsi
	LONG $0x1410fac5; BYTE $0x8e // vmovss (%rsi,%rcx,4), %xmm2
	LONG $0x5c10fbc5; WORD $0x048e // vmovsd 4(%rsi,%rcx,4), %xmm3
	QUAD $0x000009860d28fcc5 // vmovaps .LCPI68_1(%rip), %ymm1
	LONG $0x286df262; WORD $0xcb77 // vpermi2ps %ymm3, %ymm2, %ymm1
	WORD $0x01b3 // movb $1, %bl
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	WORD $0xb641; BYTE $0x01 // movb $1, %r14b
	WORD $0x14eb // jmp .LBB68_20
	// .LBB68_18:
	LONG $0x10778b48 // movq 16(%rdi), %rsi
	LONG $0x0c10fbc5; BYTE $0x8e // vmovsd (%rsi,%rcx,4), %xmm1
	WORD $0x01b3 // movb $1, %bl
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	// .LBB68_19:
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	// .LBB68_20:
	WORD $0xf631 // xorl %esi, %esi
	// .LBB68_21:
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	// .LBB68_22:
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0x1258eac5 // vaddss (%rdx), %xmm2, %xmm2
	LONG $0x187de2c4; BYTE $0xd2 // vbroadcastss %xmm2, %ymm2
	LONG $0xc95decc5 // vminps %ymm1, %ymm2, %ymm1
	QUAD $0x069f1557386cf162; WORD $0x0000 // vxorps .LCPI68_0(%rip){1to8}, %ymm2, %ymm2
	LONG $0xc95fecc5 // vmaxps %ymm1, %ymm2, %ymm1
	LONG $0x3874f162; WORD $0x4a59; BYTE $0x01 // vmulps 4(%rdx){1to8}, %ymm1, %ymm1
	LONG $0x387cf162; WORD $0x5259; BYTE $0x02 // vmulps 8(%rdx){1to8}, %ymm0, %ymm2
	LONG $0xc958ecc5 // vaddps %ymm1, %ymm2, %ymm1
	LONG $0x687f8b4c // movq 104(%rdi), %r15
	LONG $0xd128fcc5 // vmovaps %ymm1, %ymm2
	WORD $0x854d; BYTE $0xff // testq %r15, %r15
	LONG $0x0104840f; WORD $0x0000 // je .LBB68_43
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x04a5840f; WORD $0x0000 // je .LBB68_122
	LONG $0x107ac1c4; WORD $0x8f14 // vmovss (%r15,%rcx,4), %xmm2
	WORD $0xdb84 // testb %bl, %bl
	WORD $0x0e74 // je .LBB68_26
	// .LBB68_25:
	QUAD $0x10048f5c2169c3c4 // vinsertps $16, 4(%r15,%rcx,4), %xmm2, %xmm3
	LONG $0x0c6de3c4; WORD $0x0fd3 // vblendps $15, %ymm3, %ymm2, %ymm2
	// .LBB68_26:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0x2c74 // je .LBB68_27
	QUAD $0x20088f5c2169c3c4 // vinsertps $32, 8(%r15,%rcx,4), %xmm2, %xmm3
	LONG $0x0c6de3c4; WORD $0x0fd3 // vblendps $15, %ymm3, %ymm2, %ymm2
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	WORD $0x1e75 // jne .LBB68_102
	// .LBB68_28:
	WORD $0x8440; BYTE $0xf6 // testb %sil, %sil
	WORD $0x2c74 // je .LBB68_29
	// .LBB68_103:
	LONG $0x187dc2c4; WORD $0x8f5c; BYTE $0x10 // vbroadcastss 16(%r15,%rcx,4), %ymm3
	LONG $0x0c6de3c4; WORD $0x10d3 // vblendps $16, %ymm3, %ymm2, %ymm2
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	WORD $0x1f75 // jne .LBB68_30
	WORD $0x2aeb // jmp .LBB68_31
	// .LBB68_27:
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	WORD $0xe274 // je .LBB68_28
	// .LBB68_102:
	QUAD $0x300c8f5c2169c3c4 // vinsertps $48, 12(%r15,%rcx,4), %xmm2, %xmm3
	LONG $0x0c6de3c4; WORD $0x0fd3 // vblendps $15, %ymm3, %ymm2, %ymm2
	WORD $0x8440; BYTE $0xf6 // testb %sil, %sil
	WORD $0xd475 // jne .LBB68_103
	// .LBB68_29:
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	WORD $0x0d74 // je .LBB68_31
	// .LBB68_30:
	LONG $0x187dc2c4; WORD $0x8f5c; BYTE $0x14 // vbroadcastss 20(%r15,%rcx,4), %ymm3
	LONG $0x0c6de3c4; WORD $0x20d3 // vblendps $32, %ymm3, %ymm2, %ymm2
	// .LBB68_31:
	LONG $0x5a10fac5; BYTE $0x14 // vmovss 20(%rdx), %xmm3
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x0d74 // je .LBB68_33
	LONG $0x187dc2c4; WORD $0x8f64; BYTE $0x18 // vbroadcastss 24(%r15,%rcx,4), %ymm4
	LONG $0x0c6de3c4; WORD $0x40d4 // vblendps $64, %ymm4, %ymm2, %ymm2
	// .LBB68_33:
	LONG $0x187de2c4; BYTE $0xdb // vbroadcastss %xmm3, %ymm3
	LONG $0xd259e4c5 // vmulps %ymm2, %ymm3, %ymm2
	LONG $0x3874f162; WORD $0x5a59; BYTE $0x06 // vmulps 24(%rdx){1to8}, %ymm1, %ymm3
	LONG $0xd358ecc5 // vaddps %ymm3, %ymm2, %ymm2
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x0674 // je .LBB68_35
	LONG $0x117ac1c4; WORD $0x8f14 // vmovss %xmm2, (%r15,%rcx,4)
	// .LBB68_35:
	WORD $0xdb84 // testb %bl, %bl
	LONG $0x00a9840f; WORD $0x0000 // je .LBB68_36
	QUAD $0x01048f541779c3c4 // vextractps $1, %xmm2, 4(%r15,%rcx,4)
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0x00a1850f; WORD $0x0000 // jne .LBB68_105
	// .LBB68_37:
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	WORD $0x0874 // je .LBB68_39
	// .LBB68_38:
	QUAD $0x030c8f541779c3c4 // vextractps $3, %xmm2, 12(%r15,%rcx,4)
	// .LBB68_39:
	LONG $0x397de3c4; WORD $0x01d3 // vextracti128 $1, %ymm2, %xmm3
	WORD $0x8440; BYTE $0xf6 // testb %sil, %sil
	LONG $0x009b840f; WORD $0x0000 // je .LBB68_40
	LONG $0x7e79c1c4; WORD $0x8f5c; BYTE $0x10 // vmovd %xmm3, 16(%r15,%rcx,4)
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	LONG $0x0094850f; WORD $0x0000 // jne .LBB68_107
	// .LBB68_41:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x0874 // je .LBB68_43
	// .LBB68_42:
	QUAD $0x02188f5c1779c3c4 // vextractps $2, %xmm3, 24(%r15,%rcx,4)
	// .LBB68_43:
	LONG $0x707f8b4c // movq 112(%rdi), %r15
	WORD $0x854d; BYTE $0xff // testq %r15, %r15
	LONG $0x0163840f; WORD $0x0000 // je .LBB68_65
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x03a5840f; WORD $0x0000 // je .LBB68_123
	LONG $0x107ac1c4; WORD $0x8f1c // vmovss (%r15,%rcx,4), %xmm3
	WORD $0xdb84 // testb %bl, %bl
	WORD $0x0e74 // je .LBB68_47
	// .LBB68_46:
	QUAD $0x10048f642161c3c4 // vinsertps $16, 4(%r15,%rcx,4), %xmm3, %xmm4
	LONG $0x0c65e3c4; WORD $0x0fdc // vblendps $15, %ymm4, %ymm3, %ymm3
	// .LBB68_47:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0x6a74 // je .LBB68_48
	QUAD $0x20088f642161c3c4 // vinsertps $32, 8(%r15,%rcx,4), %xmm3, %xmm4
	LONG $0x0c65e3c4; WORD $0x0fdc // vblendps $15, %ymm4, %ymm3, %ymm3
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	WORD $0x5c75 // jne .LBB68_109
	// .LBB68_49:
	WORD $0x8440; BYTE $0xf6 // testb %sil, %sil
	WORD $0x6a74 // je .LBB68_50
	// .LBB68_110:
	LONG $0x187dc2c4; WORD $0x8f64; BYTE $0x10 // vbroadcastss 16(%r15,%rcx,4), %ymm4
	LONG $0x0c65e3c4; WORD $0x10dc // vblendps $16, %ymm4, %ymm3, %ymm3
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	WORD $0x5d75 // jne .LBB68_51
	WORD $0x68eb // jmp .LBB68_52
	// .LBB68_36:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0xff5f840f; WORD $0xffff // je .LBB68_37
	// .LBB68_105:
	QUAD $0x02088f541779c3c4 // vextractps $2, %xmm2, 8(%r15,%rcx,4)
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	LONG $0xff53850f; WORD $0xffff // jne .LBB68_38
	LONG $0xffff56e9; BYTE $0xff // jmp .LBB68_39
	// .LBB68_40:
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	LONG $0xff6c840f; WORD $0xffff // je .LBB68_41
	// .LBB68_107:
	QUAD $0x01148f5c1779c3c4 // vextractps $1, %xmm3, 20(%r15,%rcx,4)
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	LONG $0xff60850f; WORD $0xffff // jne .LBB68_42
	LONG $0xffff63e9; BYTE $0xff // jmp .LBB68_43
	// .LBB68_48:
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	WORD $0xa474 // je .LBB68_49
	// .LBB68_109:
	QUAD $0x300c8f642161c3c4 // vinsertps $48, 12(%r15,%rcx,4), %xmm3, %xmm4
	LONG $0x0c65e3c4; WORD $0x0fdc // vblendps $15, %ymm4, %ymm3, %ymm3
	WORD $0x8440; BYTE $0xf6 // testb %sil, %sil
	WORD $0x9675 // jne .LBB68_110
	// .LBB68_50:
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	WORD $0x0d74 // je .LBB68_52
	// .LBB68_51:
	LONG $0x187dc2c4; WORD $0x8f64; BYTE $0x14 // vbroadcastss 20(%r15,%rcx,4), %ymm4
	LONG $0x0c65e3c4; WORD $0x20dc // vblendps $32, %ymm4, %ymm3, %ymm3
	// .LBB68_52:
	LONG $0x6210fac5; BYTE $0x1c // vmovss 28(%rdx), %xmm4
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x0d74 // je .LBB68_54
	LONG $0x187dc2c4; WORD $0x8f6c; BYTE $0x18 // vbroadcastss 24(%r15,%rcx,4), %ymm5
	LONG $0x0c65e3c4; WORD $0x40dd // vblendps $64, %ymm5, %ymm3, %ymm3
	// .LBB68_54:
	LONG $0x187de2c4; BYTE $0xe4 // vbroadcastss %xmm4, %ymm4
	LONG $0xdb59dcc5 // vmulps %ymm3, %ymm4, %ymm3
	LONG $0xc959f4c5 // vmulps %ymm1, %ymm1, %ymm1
	LONG $0x3874f162; WORD $0x4a59; BYTE $0x08 // vmulps 32(%rdx){1to8}, %ymm1, %ymm1
	LONG $0xc958e4c5 // vaddps %ymm1, %ymm3, %ymm1
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x0674 // je .LBB68_56
	LONG $0x117ac1c4; WORD $0x8f0c // vmovss %xmm1, (%r15,%rcx,4)
	// .LBB68_56:
	WORD $0xdb84 // testb %bl, %bl
	LONG $0x0189840f; WORD $0x0000 // je .LBB68_57
	QUAD $0x01048f4c1779c3c4 // vextractps $1, %xmm1, 4(%r15,%rcx,4)
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0x0181850f; WORD $0x0000 // jne .LBB68_112
	// .LBB68_58:
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	WORD $0x0874 // je .LBB68_60
	// .LBB68_59:
	QUAD $0x030c8f4c1779c3c4 // vextractps $3, %xmm1, 12(%r15,%rcx,4)
	// .LBB68_60:
	LONG $0x397de3c4; WORD $0x01cb // vextracti128 $1, %ymm1, %xmm3
	WORD $0x8440; BYTE $0xf6 // testb %sil, %sil
	LONG $0x017b840f; WORD $0x0000 // je .LBB68_61
	LONG $0x7e79c1c4; WORD $0x8f5c; BYTE $0x10 // vmovd %xmm3, 16(%r15,%rcx,4)
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	LONG $0x0174850f; WORD $0x0000 // jne .LBB68_114
	// .LBB68_62:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x0874 // je .LBB68_64
	// .LBB68_63:
	QUAD $0x02188f5c1779c3c4 // vextractps $2, %xmm3, 24(%r15,%rcx,4)
	// .LBB68_64:
	LONG $0x3874f162; WORD $0x4a59; BYTE $0x0a // vmulps 40(%rdx){1to8}, %ymm1, %ymm1
	LONG $0xc951fcc5 // vsqrtps %ymm1, %ymm1
	LONG $0x386cf162; WORD $0x5259; BYTE $0x09 // vmulps 36(%rdx){1to8}, %ymm2, %ymm2
	LONG $0x3874f162; WORD $0x4a58; BYTE $0x0b // vaddps 44(%rdx){1to8}, %ymm1, %ymm1
	LONG $0xd15eecc5 // vdivps %ymm1, %ymm2, %ymm2
	// .LBB68_65:
	LONG $0x387cf162; WORD $0x4a59; BYTE $0x03 // vmulps 12(%rdx){1to8}, %ymm0, %ymm1
	LONG $0xc958ecc5 // vaddps %ymm1, %ymm2, %ymm1
	LONG $0x3874f162; WORD $0x4a59; BYTE $0x04 // vmulps 16(%rdx){1to8}, %ymm1, %ymm1
	LONG $0xc15cfcc5 // vsubps %ymm1, %ymm0, %ymm0
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x0674 // je .LBB68_67
	LONG $0x117ac1c4; WORD $0x8904 // vmovss %xmm0, (%r9,%rcx,4)
	// .LBB68_67:
	WORD $0xdb84 // testb %bl, %bl
	LONG $0x00bb840f; WORD $0x0000 // je .LBB68_68
	QUAD $0x010489441779c3c4 // vextractps $1, %xmm0, 4(%r9,%rcx,4)
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0x00b3850f; WORD $0x0000 // jne .LBB68_98
	// .LBB68_69:
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	WORD $0x0874 // je .LBB68_71
	// .LBB68_70:
	QUAD $0x030c89441779c3c4 // vextractps $3, %xmm0, 12(%r9,%rcx,4)
	// .LBB68_71:
	LONG $0x397de3c4; WORD $0x01c1 // vextracti128 $1, %ymm0, %xmm1
	WORD $0x8440; BYTE $0xf6 // testb %sil, %sil
	LONG $0x00ad840f; WORD $0x0000 // je .LBB68_72
	LONG $0x7e79c1c4; WORD $0x894c; BYTE $0x10 // vmovd %xmm1, 16(%r9,%rcx,4)
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	LONG $0x00a6850f; WORD $0x0000 // jne .LBB68_100
	// .LBB68_73:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x0874 // je .LBB68_75
	// .LBB68_74:
	QUAD $0x0218894c1779c3c4 // vextractps $2, %xmm1, 24(%r9,%rcx,4)
	// .LBB68_75:
	LONG $0x187f8b48 // movq 24(%rdi), %rdi
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	LONG $0x0188840f; WORD $0x0000 // je .LBB68_96
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x01d3840f; WORD $0x0000 // je .LBB68_124
	LONG $0x0c6ef9c5; BYTE $0x8f // vmovd (%rdi,%rcx,4), %xmm1
	WORD $0xdb84 // testb %bl, %bl
	WORD $0x0e74 // je .LBB68_79
	// .LBB68_78:
	QUAD $0x10048f542171e3c4 // vinsertps $16, 4(%rdi,%rcx,4), %xmm1, %xmm2
	LONG $0x0c75e3c4; WORD $0x0fca // vblendps $15, %ymm2, %ymm1, %ymm1
	// .LBB68_79:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0x00b7840f; WORD $0x0000 // je .LBB68_80
	QUAD $0x20088f542171e3c4 // vinsertps $32, 8(%rdi,%rcx,4), %xmm1, %xmm2
	LONG $0x0c75e3c4; WORD $0x0fca // vblendps $15, %ymm2, %ymm1, %ymm1
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	LONG $0x00a9850f; WORD $0x0000 // jne .LBB68_116
	// .LBB68_81:
	WORD $0x8440; BYTE $0xf6 // testb %sil, %sil
	LONG $0x00b7840f; WORD $0x0000 // je .LBB68_82
	// .LBB68_117:
	LONG $0x187de2c4; WORD $0x8f54; BYTE $0x10 // vbroadcastss 16(%rdi,%rcx,4), %ymm2
	LONG $0x0c75e3c4; WORD $0x10ca // vblendps $16, %ymm2, %ymm1, %ymm1
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	LONG $0x00a6850f; WORD $0x0000 // jne .LBB68_83
	LONG $0x0000aee9; BYTE $0x00 // jmp .LBB68_84
	// .LBB68_68:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0xff4d840f; WORD $0xffff // je .LBB68_69
	// .LBB68_98:
	QUAD $0x020889441779c3c4 // vextractps $2, %xmm0, 8(%r9,%rcx,4)
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	LONG $0xff41850f; WORD $0xffff // jne .LBB68_70
	LONG $0xffff44e9; BYTE $0xff // jmp .LBB68_71
	// .LBB68_72:
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	LONG $0xff5a840f; WORD $0xffff // je .LBB68_73
	// .LBB68_100:
	QUAD $0x0114894c1779c3c4 // vextractps $1, %xmm1, 20(%r9,%rcx,4)
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	LONG $0xff4e850f; WORD $0xffff // jne .LBB68_74
	LONG $0xffff51e9; BYTE $0xff // jmp .LBB68_75
	// .LBB68_57:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0xfe7f840f; WORD $0xffff // je .LBB68_58
	// .LBB68_112:
	QUAD $0x02088f4c1779c3c4 // vextractps $2, %xmm1, 8(%r15,%rcx,4)
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	LONG $0xfe73850f; WORD $0xffff // jne .LBB68_59
	LONG $0xfffe76e9; BYTE $0xff // jmp .LBB68_60
	// .LBB68_61:
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	LONG $0xfe8c840f; WORD $0xffff // je .LBB68_62
	// .LBB68_114:
	QUAD $0x01148f5c1779c3c4 // vextractps $1, %xmm3, 20(%r15,%rcx,4)
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	LONG $0xfe80850f; WORD $0xffff // jne .LBB68_63
	LONG $0xfffe83e9; BYTE $0xff // jmp .LBB68_64
	// .LBB68_80:
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	LONG $0xff57840f; WORD $0xffff // je .LBB68_81
	// .LBB68_116:
	QUAD $0x300c8f542171e3c4 // vinsertps $48, 12(%rdi,%rcx,4), %xmm1, %xmm2
	LONG $0x0c75e3c4; WORD $0x0fca // vblendps $15, %ymm2, %ymm1, %ymm1
	WORD $0x8440; BYTE $0xf6 // testb %sil, %sil
	LONG $0xff49850f; WORD $0xffff // jne .LBB68_117
	// .LBB68_82:
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	WORD $0x0d74 // je .LBB68_84
	// .LBB68_83:
	LONG $0x187de2c4; WORD $0x8f54; BYTE $0x14 // vbroadcastss 20(%rdi,%rcx,4), %ymm2
	LONG $0x0c75e3c4; WORD $0x20ca // vblendps $32, %ymm2, %ymm1, %ymm1
	// .LBB68_84:
	LONG $0x5210fac5; BYTE $0x30 // vmovss 48(%rdx), %xmm2
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x0d74 // je .LBB68_86
	LONG $0x187de2c4; WORD $0x8f5c; BYTE $0x18 // vbroadcastss 24(%rdi,%rcx,4), %ymm3
	LONG $0x0c75e3c4; WORD $0x40cb // vblendps $64, %ymm3, %ymm1, %ymm1
	// .LBB68_86:
	LONG $0x187de2c4; BYTE $0xd2 // vbroadcastss %xmm2, %ymm2
	LONG $0xc959ecc5 // vmulps %ymm1, %ymm2, %ymm1
	LONG $0x387cf162; WORD $0x4259; BYTE $0x0d // vmulps 52(%rdx){1to8}, %ymm0, %ymm0
	LONG $0xc058f4c5 // vaddps %ymm0, %ymm1, %ymm0
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x0574 // je .LBB68_88
	LONG $0x0411fac5; BYTE $0x8f // vmovss %xmm0, (%rdi,%rcx,4)
	// .LBB68_88:
	WORD $0xdb84 // testb %bl, %bl
	WORD $0x4774 // je .LBB68_89
	QUAD $0x01048f441779e3c4 // vextractps $1, %xmm0, 4(%rdi,%rcx,4)
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0x3f75 // jne .LBB68_119
	// .LBB68_90:
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	WORD $0x0874 // je .LBB68_92
	// .LBB68_91:
	QUAD $0x030c8f441779e3c4 // vextractps $3, %xmm0, 12(%rdi,%rcx,4)
	// .LBB68_92:
	LONG $0x397de3c4; WORD $0x01c0 // vextracti128 $1, %ymm0, %xmm0
	WORD $0x8440; BYTE $0xf6 // testb %sil, %sil
	WORD $0x3674 // je .LBB68_93
	LONG $0x447ef9c5; WORD $0x108f // vmovd %xmm0, 16(%rdi,%rcx,4)
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	WORD $0x3075 // jne .LBB68_121
	// .LBB68_94:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x0874 // je .LBB68_96
	// .LBB68_95:
	QUAD $0x02188f441779e3c4 // vextractps $2, %xmm0, 24(%rdi,%rcx,4)
	// .LBB68_96:
	BYTE $0x5b // popq %rbx
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	// .LBB68_89:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0xc174 // je .LBB68_90
	// .LBB68_119:
	QUAD $0x02088f441779e3c4 // vextractps $2, %xmm0, 8(%rdi,%rcx,4)
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	WORD $0xb975 // jne .LBB68_91
	WORD $0xbfeb // jmp .LBB68_92
	// .LBB68_93:
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	WORD $0xd074 // je .LBB68_94
	// .LBB68_121:
	QUAD $0x01148f441779e3c4 // vextractps $1, %xmm0, 20(%rdi,%rcx,4)
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0xc875 // jne .LBB68_95
	WORD $0xceeb // jmp .LBB68_96
	// .LBB68_122:
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	WORD $0xdb84 // testb %bl, %bl
	LONG $0xfb59850f; WORD $0xffff // jne .LBB68_25
	LONG $0xfffb62e9; BYTE $0xff // jmp .LBB68_26
	// .LBB68_123:
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	WORD $0xdb84 // testb %bl, %bl
	LONG $0xfc59850f; WORD $0xffff // jne .LBB68_46
	LONG $0xfffc62e9; BYTE $0xff // jmp .LBB68_47
	// .LBB68_124:
	LONG $0xc9eff1c5 // vpxor %xmm1, %xmm1, %xmm1
	WORD $0xdb84 // testb %bl, %bl
	LONG $0xfe2a850f; WORD $0xffff // jne .LBB68_78
	LONG $0xfffe33e9; BYTE $0xff // jmp .LBB68_79
	// .LBB68_125:
	QUAD $0x300c894c2179c3c4 // vinsertps $48, 12(%r9,%rcx,4), %xmm0, %xmm1
	LONG $0x0c7de3c4; WORD $0x0fc1 // vblendps $15, %ymm1, %ymm0, %ymm0
	LONG $0x05f88348 // cmpq $5, %rax
	LONG $0xc6930f40 // setae %sil
	WORD $0x1272 // jb .LBB68_127
	LONG $0x187dc2c4; WORD $0x894c; BYTE $0x10 // vbroadcastss 16(%r9,%rcx,4), %ymm1
	LONG $0x0c7de3c4; WORD $0x10c1 // vblendps $16, %ymm1, %ymm0, %ymm0
	WORD $0xf883; BYTE $0x05 // cmpl $5, %eax
	WORD $0x7375 // jne .LBB68_136
	// .LBB68_127:
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	// .LBB68_128:
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	// .LBB68_129:
	LONG $0x105f8b48 // movq 16(%rdi), %rbx
	LONG $0x0c10f8c5; BYTE $0x8b // vmovups (%rbx,%rcx,4), %xmm1
	WORD $0xf883; BYTE $0x05 // cmpl $5, %eax
	WORD $0x0d72 // jb .LBB68_131
	LONG $0x187de2c4; WORD $0x8b54; BYTE $0x10 // vbroadcastss 16(%rbx,%rcx,4), %ymm2
	LONG $0x0c75e3c4; WORD $0x10ca // vblendps $16, %ymm2, %ymm1, %ymm1
	// .LBB68_131:
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	WORD $0x2574 // je .LBB68_134
	LONG $0x187de2c4; WORD $0x8b54; BYTE $0x14 // vbroadcastss 20(%rbx,%rcx,4), %ymm2
	LONG $0x0c75e3c4; WORD $0x20ca // vblendps $32, %ymm2, %ymm1, %ymm1
	WORD $0xb041; BYTE $0x01 // movb $1, %r8b
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x1b75 // jne .LBB68_135
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0xb241; BYTE $0x01 // movb $1, %r10b
	WORD $0x01b3 // movb $1, %bl
	WORD $0xb641; BYTE $0x01 // movb $1, %r14b
	LONG $0xfffa68e9; BYTE $0xff // jmp .LBB68_22
	// .LBB68_134:
	WORD $0xb241; BYTE $0x01 // movb $1, %r10b
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x4774 // je .LBB68_138
	// .LBB68_135:
	LONG $0x187de2c4; WORD $0x8b54; BYTE $0x18 // vbroadcastss 24(%rbx,%rcx,4), %ymm2
	LONG $0x0c75e3c4; WORD $0x40ca // vblendps $64, %ymm2, %ymm1, %ymm1
	WORD $0xb241; BYTE $0x01 // movb $1, %r10b
	WORD $0x01b3 // movb $1, %bl
	WORD $0xb641; BYTE $0x01 // movb $1, %r14b
	WORD $0xb341; BYTE $0x01 // movb $1, %r11b
	LONG $0xfffa40e9; BYTE $0xff // jmp .LBB68_22
	// .LBB68_136:
	LONG $0x187dc2c4; WORD $0x894c; BYTE $0x14 // vbroadcastss 20(%r9,%rcx,4), %ymm1
	LONG $0x0c7de3c4; WORD $0x20c1 // vblendps $32, %ymm1, %ymm0, %ymm0
	WORD $0xf883; BYTE $0x07 // cmpl $7, %eax
	WORD $0x2275 // jne .LBB68_139
	LONG $0x187dc2c4; WORD $0x894c; BYTE $0x18 // vbroadcastss 24(%r9,%rcx,4), %ymm1
	LONG $0x0c7de3c4; WORD $0x40c1 // vblendps $64, %ymm1, %ymm0, %ymm0
	WORD $0xb041; BYTE $0x01 // movb $1, %r8b
	WORD $0xb341; BYTE $0x01 // movb $1, %r11b
	LONG $0xffff69e9; BYTE $0xff // jmp .LBB68_129
	// .LBB68_138:
	WORD $0x01b3 // movb $1, %bl
	WORD $0xb641; BYTE $0x01 // movb $1, %r14b
	LONG $0xfffa09e9; BYTE $0xff // jmp .LBB68_21
	// .LBB68_139:
	WORD $0xb041; BYTE $0x01 // movb $1, %r8b
	LONG $0xffff54e9; BYTE $0xff // jmp .LBB68_128

	// Constants.
	QUAD $0xcccccccccccccccc
	QUAD $0xcccccccccccccccc
	QUAD $0xcccccccccccccccc
	QUAD $0xfb0dcccccccccccc
	QUAD $0x26b6007fffffc0ca
	QUAD $0xb9a4c1c000003df3
	QUAD $0xfff73f80000038e3
	QUAD $0x0000c0000000be7f
	QUAD $0x00003baaee632f80
	QUAD $0x93a2b94cab58ff80
	QUAD $0xbe8e3f3504f3bec0
	QUAD $0xaa784b800000b5bf
	QUAD $0x0000c1f000003d2a
	QUAD $0x9983bdf1724dbf80
	QUAD $0x0000b7f789373e11
	QUAD $0x23b0bdfda1eecb40
	QUAD $0x0000be2aaaa342fa
	QUAD $0xbe8e3f000000c220
	QUAD $0x00003de7175035bf
	QUAD $0x000040000000b4c0
	QUAD $0x00003e4cd2a1ff00
	QUAD $0x10f3ba5ccf5bbf00
	QUAD $0x27133f9075dabcdc
	QUAD $0x00003e095d4e3d37
	QUAD $0x00003ab6a1c68000
	QUAD $0x00007f7fffffc2a0
	QUAD $0x00007f8000004080
	QUAD $0x87ee3e2aaaab4220
	QUAD $0x0001be2ab1703c08
	QUAD $0x0000b70fea2e0000
	QUAD $0xaa3b42d0000042b2
	QUAD $0x0000c2ae0000bfb8
	QUAD $0x9ccc3f4c422a42ae
	QUAD $0x75d430000000b90b
	QUAD $0x83bf42b000003e03
	QUAD $0x00003fb8aa3b3c08
	QUAD $0x4e7b3dd85b8442a0
	QUAD $0x0000bab606173951
	QUAD $0x72003d8da1d5c2d0
	QUAD $0x00007fffffff3f31
	QUAD $0xaaa54b4000000080
	QUAD $0xab22bcbcf34d3d2a
	QUAD $0xf567418aac043f22
	QUAD $0x72003b4f7ed337cc
	QUAD $0x00003eaaaaa3bf31
	QUAD $0x6ffc36747aa37fc0
	QUAD $0x5c07cccccccc43b4
	QUAD $0x1f53bc91a6263314
	QUAD $0x2d1800000000d251
	QUAD $0x0000bff921fb5444
	QUAD $0x58b5c01000000000
	QUAD $0x0001da942042e4dd
	QUAD $0x0000000000000000
	QUAD $0x00003fd000000000
	QUAD $0x8d57bff000001000
	QUAD $0x000400000000cd9e
	QUAD $0xc883000000000000
	QUAD $0x00103fe45f306dc9
	QUAD $0xcccc000000000000
	QUAD $0x0008cccccccccccc
	QUAD $0x0009000000000000
	QUAD $0x000a000000000000
	QUAD $0x000b000000000000
	QUAD $0x000c000000000000
	QUAD $0x000d000000000000
	QUAD $0x000e000000000000
	QUAD $0x000f000000000000
	QUAD $0x0000000000000000
	QUAD $0x0001000000000000
	QUAD $0x0002000000000000
	QUAD $0x0003000000000000
	QUAD $0x0004000000000000
	QUAD $0x0005000000000000
	QUAD $0x0006000000000000
	QUAD $0x0007000000000000
	QUAD $0x0008000000000000
	QUAD $0x0009000000000000
	QUAD $0x000a000000000000
	QUAD $0x000b000000000000
	QUAD $0x000c000000000000
	QUAD $0x000d000000000000
	QUAD $0x000e000000000000
	QUAD $0x000f000000000000
	QUAD $0x0000000000000000
	QUAD $0x0001000000000000
	QUAD $0x0002000000000000
	QUAD $0x0003000000000000
	QUAD $0x0004000000000000
	QUAD $0x0005000000000000
	QUAD $0x0006000000000000
	QUAD $0x0007000000000000
	QUAD $0x0000000000000000
	QUAD $0x0002000000010000
	QUAD $0x0004000000030000
	QUAD $0x0006000000050000
	QUAD $0x0008000000070000
	QUAD $0x000a000000090000
	QUAD $0x000c0000000b0000
	QUAD $0x000e0000000d0000
	QUAD $0x00000000000f0000
	QUAD $0x0080000000400000
	QUAD $0x0100000000c00000
	QUAD $0x0180000001400000
	QUAD $0x0200000001c00000
	QUAD $0x0280000002400000
	QUAD $0x0300000002c00000
	QUAD $0x0380000003400000
	QUAD $0x0000000003c00000
	QUAD $0x0009000000080000
	QUAD $0x0004000000030000
	QUAD $0x0006000000050000
	QUAD $0x0000000000070000
	QUAD $0x0080000000400000
	QUAD $0x0100000000c00000
	QUAD $0x0180000001400000
	QUAD $0x0000000001c00000
	QUAD $0x0001000000000000
	QUAD $0x0002000000000000
	QUAD $0x0003000000000000
	LONG $0x00000000; WORD $0x0000
