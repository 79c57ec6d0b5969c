// Made by gen from source/kernels.c; do not edit.

#include "textflag.h"

// Kernels in machine code, in the calling convention of C.
// func avx2()
TEXT ·avx2(SB), NOSPLIT|NOFRAME, $0-0
	PCALIGN $64

	// copy:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x327e // jle .LBB0_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB0_2:
	LONG $0x0428fcc5; BYTE $0x32 // vmovaps (%rdx,%rsi), %ymm0
	LONG $0x4c28fcc5; WORD $0x2032 // vmovaps 32(%rdx,%rsi), %ymm1
	LONG $0x0429fcc5; BYTE $0x31 // vmovaps %ymm0, (%rcx,%rsi)
	LONG $0x4c29fcc5; WORD $0x2031 // vmovaps %ymm1, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe175 // jne .LBB0_2
	BYTE $0x5d // popq %rbp
	// .LBB0_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16

	// neg:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x427e // jle .LBB1_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00f8ef05187de2c4; BYTE $0x00 // vbroadcastss .LCPI1_0(%rip), %ymm0
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB1_2:
	LONG $0x4c57fcc5; WORD $0x2032 // vxorps 32(%rdx,%rsi), %ymm0, %ymm1
	LONG $0x1457fcc5; BYTE $0x32 // vxorps (%rdx,%rsi), %ymm0, %ymm2
	LONG $0x1429fcc5; BYTE $0x31 // vmovaps %ymm2, (%rcx,%rsi)
	LONG $0x4c29fcc5; WORD $0x2031 // vmovaps %ymm1, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe175 // jne .LBB1_2
	BYTE $0x5d // popq %rbp
	// .LBB1_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16

	// abs_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x427e // jle .LBB2_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00f90f05187de2c4; BYTE $0x00 // vbroadcastss .LCPI2_0(%rip), %ymm0
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB2_2:
	LONG $0x4c54fcc5; WORD $0x2032 // vandps 32(%rdx,%rsi), %ymm0, %ymm1
	LONG $0x1454fcc5; BYTE $0x32 // vandps (%rdx,%rsi), %ymm0, %ymm2
	LONG $0x1429fcc5; BYTE $0x31 // vmovaps %ymm2, (%rcx,%rsi)
	LONG $0x4c29fcc5; WORD $0x2031 // vmovaps %ymm1, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe175 // jne .LBB2_2
	BYTE $0x5d // popq %rbp
	// .LBB2_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16

	// sqrt_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x327e // jle .LBB3_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB3_2:
	LONG $0x4451fcc5; WORD $0x2032 // vsqrtps 32(%rdx,%rsi), %ymm0
	LONG $0x0c51fcc5; BYTE $0x32 // vsqrtps (%rdx,%rsi), %ymm1
	LONG $0x0c29fcc5; BYTE $0x31 // vmovaps %ymm1, (%rcx,%rsi)
	LONG $0x4429fcc5; WORD $0x2031 // vmovaps %ymm0, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe175 // jne .LBB3_2
	BYTE $0x5d // popq %rbp
	// .LBB3_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16

	// rsqrt:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x4a7e // jle .LBB4_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00f74b05187de2c4; BYTE $0x00 // vbroadcastss .LCPI4_0(%rip), %ymm0
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB4_2:
	LONG $0x0c51fcc5; BYTE $0x32 // vsqrtps (%rdx,%rsi), %ymm1
	LONG $0x5451fcc5; WORD $0x2032 // vsqrtps 32(%rdx,%rsi), %ymm2
	LONG $0xd25efcc5 // vdivps %ymm2, %ymm0, %ymm2
	LONG $0xc95efcc5 // vdivps %ymm1, %ymm0, %ymm1
	LONG $0x0c29fcc5; BYTE $0x31 // vmovaps %ymm1, (%rcx,%rsi)
	LONG $0x5429fcc5; WORD $0x2031 // vmovaps %ymm2, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xd975 // jne .LBB4_2
	BYTE $0x5d // popq %rbp
	// .LBB4_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00401f0f // nothing, up to a multiple of 16

	// exp_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x019d8e0f; WORD $0x0000 // jle .LBB5_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00f72f1d187de2c4; BYTE $0x00 // vbroadcastss .LCPI5_3(%rip), %ymm3
	QUAD $0x00f7da3d187de2c4; BYTE $0x00 // vbroadcastss .LCPI5_7(%rip), %ymm7
	QUAD $0x00f78905187d62c4; BYTE $0x00 // vbroadcastss .LCPI5_8(%rip), %ymm8
	QUAD $0x00f6f80d187d62c4; BYTE $0x00 // vbroadcastss .LCPI5_9(%rip), %ymm9
	QUAD $0x00f77315187d62c4; BYTE $0x00 // vbroadcastss .LCPI5_10(%rip), %ymm10
	QUAD $0x00f71a1d187d62c4; BYTE $0x00 // vbroadcastss .LCPI5_11(%rip), %ymm11
	QUAD $0x00f71d25587d62c4; BYTE $0x00 // vpbroadcastd .LCPI5_12(%rip), %ymm12
	QUAD $0x00f6a82d187d62c4; BYTE $0x00 // vbroadcastss .LCPI5_13(%rip), %ymm13
	QUAD $0x00f69f35587d62c4; BYTE $0x00 // vpbroadcastd .LCPI5_13(%rip), %ymm14
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB5_2:
	QUAD $0x00f78f05187de2c4; BYTE $0x00 // vbroadcastss .LCPI5_0(%rip), %ymm0
	LONG $0x4c5ffcc5; WORD $0x2032 // vmaxps 32(%rdx,%rsi), %ymm0, %ymm1
	LONG $0x045ffcc5; BYTE $0x32 // vmaxps (%rdx,%rsi), %ymm0, %ymm0
	QUAD $0x00f73715187de2c4; BYTE $0x00 // vbroadcastss .LCPI5_1(%rip), %ymm2
	LONG $0xc05decc5 // vminps %ymm0, %ymm2, %ymm0
	LONG $0xc95decc5 // vminps %ymm1, %ymm2, %ymm1
	QUAD $0x00f75215187de2c4; BYTE $0x00 // vbroadcastss .LCPI5_2(%rip), %ymm2
	LONG $0xfa287cc5 // vmovaps %ymm2, %ymm15
	LONG $0xaa7562c4; BYTE $0xfb // vfmsub213ps %ymm3, %ymm1, %ymm15
	LONG $0xaa7de2c4; BYTE $0xd3 // vfmsub213ps %ymm3, %ymm0, %ymm2
	LONG $0xe358ecc5 // vaddps %ymm3, %ymm2, %ymm4
	LONG $0xeb5884c5 // vaddps %ymm3, %ymm15, %ymm5
	QUAD $0x00f77b35187de2c4; BYTE $0x00 // vbroadcastss .LCPI5_4(%rip), %ymm6
	LONG $0xb855e2c4; BYTE $0xce // vfmadd231ps %ymm6, %ymm5, %ymm1
	LONG $0xb85de2c4; BYTE $0xc6 // vfmadd231ps %ymm6, %ymm4, %ymm0
	QUAD $0x00f65435187de2c4; BYTE $0x00 // vbroadcastss .LCPI5_5(%rip), %ymm6
	LONG $0xb84de2c4; BYTE $0xc4 // vfmadd231ps %ymm4, %ymm6, %ymm0
	LONG $0xb84de2c4; BYTE $0xcd // vfmadd231ps %ymm5, %ymm6, %ymm1
	LONG $0xe728fcc5 // vmovaps %ymm7, %ymm4
	QUAD $0x00f6b135187de2c4; BYTE $0x00 // vbroadcastss .LCPI5_6(%rip), %ymm6
	LONG $0xa875e2c4; BYTE $0xe6 // vfmadd213ps %ymm6, %ymm1, %ymm4
	LONG $0xef28fcc5 // vmovaps %ymm7, %ymm5
	LONG $0xa87de2c4; BYTE $0xee // vfmadd213ps %ymm6, %ymm0, %ymm5
	LONG $0xa87dc2c4; BYTE $0xe8 // vfmadd213ps %ymm8, %ymm0, %ymm5
	LONG $0xa875c2c4; BYTE $0xe0 // vfmadd213ps %ymm8, %ymm1, %ymm4
	LONG $0xa875c2c4; BYTE $0xe1 // vfmadd213ps %ymm9, %ymm1, %ymm4
	LONG $0xa87dc2c4; BYTE $0xe9 // vfmadd213ps %ymm9, %ymm0, %ymm5
	LONG $0xa87dc2c4; BYTE $0xea // vfmadd213ps %ymm10, %ymm0, %ymm5
	LONG $0xa875c2c4; BYTE $0xe2 // vfmadd213ps %ymm10, %ymm1, %ymm4
	LONG $0xa875c2c4; BYTE $0xe3 // vfmadd213ps %ymm11, %ymm1, %ymm4
	LONG $0xa87dc2c4; BYTE $0xeb // vfmadd213ps %ymm11, %ymm0, %ymm5
	LONG $0xf059fcc5 // vmulps %ymm0, %ymm0, %ymm6
	LONG $0xa855e2c4; BYTE $0xf0 // vfmadd213ps %ymm0, %ymm5, %ymm6
	LONG $0xc2fe9dc5 // vpaddd %ymm2, %ymm12, %ymm0
	LONG $0xe959f4c5 // vmulps %ymm1, %ymm1, %ymm5
	LONG $0xa85de2c4; BYTE $0xe9 // vfmadd213ps %ymm1, %ymm4, %ymm5
	LONG $0xfe05c1c4; BYTE $0xcc // vpaddd %ymm12, %ymm15, %ymm1
	LONG $0xe172f5c5; BYTE $0x01 // vpsrad $1, %ymm1, %ymm1
	LONG $0xe072fdc5; BYTE $0x01 // vpsrad $1, %ymm0, %ymm0
	LONG $0xe55894c5 // vaddps %ymm5, %ymm13, %ymm4
	LONG $0xee5894c5 // vaddps %ymm6, %ymm13, %ymm5
	LONG $0xf172cdc5; BYTE $0x17 // vpslld $23, %ymm1, %ymm6
	LONG $0xf6fe8dc5 // vpaddd %ymm6, %ymm14, %ymm6
	LONG $0xe659dcc5 // vmulps %ymm6, %ymm4, %ymm4
	LONG $0xf072cdc5; BYTE $0x17 // vpslld $23, %ymm0, %ymm6
	LONG $0xf6fe8dc5 // vpaddd %ymm6, %ymm14, %ymm6
	LONG $0xee59d4c5 // vmulps %ymm6, %ymm5, %ymm5
	LONG $0xc0faedc5 // vpsubd %ymm0, %ymm2, %ymm0
	LONG $0xc9fa85c5 // vpsubd %ymm1, %ymm15, %ymm1
	LONG $0xf072fdc5; BYTE $0x17 // vpslld $23, %ymm0, %ymm0
	LONG $0xc0fe8dc5 // vpaddd %ymm0, %ymm14, %ymm0
	LONG $0xc059d4c5 // vmulps %ymm0, %ymm5, %ymm0
	LONG $0xf172f5c5; BYTE $0x17 // vpslld $23, %ymm1, %ymm1
	LONG $0xc9fe8dc5 // vpaddd %ymm1, %ymm14, %ymm1
	LONG $0xc959dcc5 // vmulps %ymm1, %ymm4, %ymm1
	LONG $0x0429fcc5; BYTE $0x31 // vmovaps %ymm0, (%rcx,%rsi)
	LONG $0x4c29fcc5; WORD $0x2031 // vmovaps %ymm1, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfed2850f; WORD $0xffff // jne .LBB5_2
	BYTE $0x5d // popq %rbp
	// .LBB5_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16

	// expm1_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x02f18e0f; WORD $0x0000 // jle .LBB6_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0xe0e48348 // andq $-32, %rsp
	LONG $0xa0ec8148; WORD $0x0000; BYTE $0x00 // subq $160, %rsp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00f51c05187de2c4; BYTE $0x00 // vbroadcastss .LCPI6_12(%rip), %ymm0
	LONG $0x0429fcc5; BYTE $0x24 // vmovaps %ymm0, (%rsp)
	QUAD $0x00f57a05187de2c4; BYTE $0x00 // vbroadcastss .LCPI6_15(%rip), %ymm0
	LONG $0x4429fcc5; WORD $0x2024 // vmovaps %ymm0, 32(%rsp)
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB6_2:
	LONG $0x24287cc5; BYTE $0x32 // vmovaps (%rdx,%rsi), %ymm12
	LONG $0x4c287cc5; WORD $0x2032 // vmovaps 32(%rdx,%rsi), %ymm9
	QUAD $0x00f51c15187de2c4; BYTE $0x00 // vbroadcastss .LCPI6_0(%rip), %ymm2
	LONG $0x5f6cc1c4; BYTE $0xcc // vmaxps %ymm12, %ymm2, %ymm1
	LONG $0x5f6cc1c4; BYTE $0xd1 // vmaxps %ymm9, %ymm2, %ymm2
	LONG $0x4c297cc5; WORD $0x6024 // vmovaps %ymm9, 96(%rsp)
	QUAD $0x00f5c71d187d62c4; BYTE $0x00 // vbroadcastss .LCPI6_1(%rip), %ymm11
	LONG $0xf25da4c5 // vminps %ymm2, %ymm11, %ymm6
	LONG $0xe15da4c5 // vminps %ymm1, %ymm11, %ymm4
	QUAD $0x00f5b215187d62c4; BYTE $0x00 // vbroadcastss .LCPI6_2(%rip), %ymm10
	LONG $0x287c41c4; BYTE $0xea // vmovaps %ymm10, %ymm13
	QUAD $0x00f4fc05187de2c4; BYTE $0x00 // vbroadcastss .LCPI6_3(%rip), %ymm0
	LONG $0xaa5d62c4; BYTE $0xe8 // vfmsub213ps %ymm0, %ymm4, %ymm13
	LONG $0xd2297cc5 // vmovaps %ymm10, %ymm2
	LONG $0xaa4de2c4; BYTE $0xd0 // vfmsub213ps %ymm0, %ymm6, %ymm2
	LONG $0xc858ecc5 // vaddps %ymm0, %ymm2, %ymm1
	LONG $0xe85894c5 // vaddps %ymm0, %ymm13, %ymm5
	QUAD $0x00f5cd3d187d62c4; BYTE $0x00 // vbroadcastss .LCPI6_4(%rip), %ymm15
	LONG $0xb855c2c4; BYTE $0xe7 // vfmadd231ps %ymm15, %ymm5, %ymm4
	LONG $0xb875c2c4; BYTE $0xf7 // vfmadd231ps %ymm15, %ymm1, %ymm6
	QUAD $0x00f4a61d187de2c4; BYTE $0x00 // vbroadcastss .LCPI6_5(%rip), %ymm3
	LONG $0xb865e2c4; BYTE $0xf1 // vfmadd231ps %ymm1, %ymm3, %ymm6
	LONG $0xb865e2c4; BYTE $0xe5 // vfmadd231ps %ymm5, %ymm3, %ymm4
	QUAD $0x00f56b05187d62c4; BYTE $0x00 // vbroadcastss .LCPI6_7(%rip), %ymm8
	LONG $0xc7297cc5 // vmovaps %ymm8, %ymm7
	QUAD $0x00f4fa1d187d62c4; BYTE $0x00 // vbroadcastss .LCPI6_6(%rip), %ymm11
	LONG $0xa85dc2c4; BYTE $0xfb // vfmadd213ps %ymm11, %ymm4, %ymm7
	LONG $0xa84d42c4; BYTE $0xc3 // vfmadd213ps %ymm11, %ymm6, %ymm8
	QUAD $0x00f5031d187d62c4; BYTE $0x00 // vbroadcastss .LCPI6_8(%rip), %ymm11
	LONG $0xa84d42c4; BYTE $0xc3 // vfmadd213ps %ymm11, %ymm6, %ymm8
	LONG $0xa85dc2c4; BYTE $0xfb // vfmadd213ps %ymm11, %ymm4, %ymm7
	QUAD $0x00f4681d187d62c4; BYTE $0x00 // vbroadcastss .LCPI6_9(%rip), %ymm11
	LONG $0xa85dc2c4; BYTE $0xfb // vfmadd213ps %ymm11, %ymm4, %ymm7
	LONG $0xa84d42c4; BYTE $0xc3 // vfmadd213ps %ymm11, %ymm6, %ymm8
	QUAD $0x00f4d91d187d62c4; BYTE $0x00 // vbroadcastss .LCPI6_10(%rip), %ymm11
	LONG $0xa84d42c4; BYTE $0xc3 // vfmadd213ps %ymm11, %ymm6, %ymm8
	LONG $0xa85dc2c4; BYTE $0xfb // vfmadd213ps %ymm11, %ymm4, %ymm7
	QUAD $0x00f47635187d62c4; BYTE $0x00 // vbroadcastss .LCPI6_11(%rip), %ymm14
	LONG $0xa85dc2c4; BYTE $0xfe // vfmadd213ps %ymm14, %ymm4, %ymm7
	LONG $0xa84d42c4; BYTE $0xc6 // vfmadd213ps %ymm14, %ymm6, %ymm8
	LONG $0xec59dcc5 // vmulps %ymm4, %ymm4, %ymm5
	LONG $0xce59ccc5 // vmulps %ymm6, %ymm6, %ymm1
	LONG $0xa83de2c4; BYTE $0xce // vfmadd213ps %ymm6, %ymm8, %ymm1
	LONG $0x4c29fcc5; WORD $0x4024 // vmovaps %ymm1, 64(%rsp)
	LONG $0xa845e2c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm7, %ymm5
	QUAD $0x00f4f335187de2c4; BYTE $0x00 // vbroadcastss .LCPI6_13(%rip), %ymm6
	LONG $0x5f4cc1c4; BYTE $0xe4 // vmaxps %ymm12, %ymm6, %ymm4
	LONG $0x5f4cc1c4; BYTE $0xf1 // vmaxps %ymm9, %ymm6, %ymm6
	QUAD $0x00f49c05187d62c4; BYTE $0x00 // vbroadcastss .LCPI6_14(%rip), %ymm8
	LONG $0xfe5dbcc5 // vminps %ymm6, %ymm8, %ymm7
	LONG $0xcc5d3cc5 // vminps %ymm4, %ymm8, %ymm9
	LONG $0xd6297cc5 // vmovaps %ymm10, %ymm6
	LONG $0xaa35e2c4; BYTE $0xf0 // vfmsub213ps %ymm0, %ymm9, %ymm6
	LONG $0xd4297cc5 // vmovaps %ymm10, %ymm4
	LONG $0xaa45e2c4; BYTE $0xe0 // vfmsub213ps %ymm0, %ymm7, %ymm4
	LONG $0xc0585cc5 // vaddps %ymm0, %ymm4, %ymm8
	LONG $0xd0584cc5 // vaddps %ymm0, %ymm6, %ymm10
	LONG $0xb82d42c4; BYTE $0xcf // vfmadd231ps %ymm15, %ymm10, %ymm9
	LONG $0xb83dc2c4; BYTE $0xff // vfmadd231ps %ymm15, %ymm8, %ymm7
	LONG $0xb865c2c4; BYTE $0xf8 // vfmadd231ps %ymm8, %ymm3, %ymm7
	LONG $0xb86542c4; BYTE $0xca // vfmadd231ps %ymm10, %ymm3, %ymm9
	QUAD $0x00f4951d187de2c4; BYTE $0x00 // vbroadcastss .LCPI6_7(%rip), %ymm3
	LONG $0xd3287cc5 // vmovaps %ymm3, %ymm10
	QUAD $0x00f4241d187d62c4; BYTE $0x00 // vbroadcastss .LCPI6_6(%rip), %ymm11
	LONG $0xa84542c4; BYTE $0xd3 // vfmadd213ps %ymm11, %ymm7, %ymm10
	QUAD $0x00f4323d187d62c4; BYTE $0x00 // vbroadcastss .LCPI6_8(%rip), %ymm15
	LONG $0xa84542c4; BYTE $0xd7 // vfmadd213ps %ymm15, %ymm7, %ymm10
	QUAD $0x00f39c0d187de2c4; BYTE $0x00 // vbroadcastss .LCPI6_9(%rip), %ymm1
	LONG $0xa84562c4; BYTE $0xd1 // vfmadd213ps %ymm1, %ymm7, %ymm10
	QUAD $0x00f41205187de2c4; BYTE $0x00 // vbroadcastss .LCPI6_10(%rip), %ymm0
	LONG $0xa84562c4; BYTE $0xd0 // vfmadd213ps %ymm0, %ymm7, %ymm10
	LONG $0xa84542c4; BYTE $0xd6 // vfmadd213ps %ymm14, %ymm7, %ymm10
	LONG $0xc75944c5 // vmulps %ymm7, %ymm7, %ymm8
	LONG $0xa82d62c4; BYTE $0xc7 // vfmadd213ps %ymm7, %ymm10, %ymm8
	LONG $0xfb28fcc5 // vmovaps %ymm3, %ymm7
	LONG $0xa835c2c4; BYTE $0xfb // vfmadd213ps %ymm11, %ymm9, %ymm7
	LONG $0xa835c2c4; BYTE $0xff // vfmadd213ps %ymm15, %ymm9, %ymm7
	LONG $0xa835e2c4; BYTE $0xf9 // vfmadd213ps %ymm1, %ymm9, %ymm7
	LONG $0xa835e2c4; BYTE $0xf8 // vfmadd213ps %ymm0, %ymm9, %ymm7
	LONG $0xa835c2c4; BYTE $0xfe // vfmadd213ps %ymm14, %ymm9, %ymm7
	LONG $0x593441c4; BYTE $0xd1 // vmulps %ymm9, %ymm9, %ymm10
	LONG $0xa84542c4; BYTE $0xd1 // vfmadd213ps %ymm9, %ymm7, %ymm10
	LONG $0x7245c1c4; WORD $0x17f5 // vpslld $23, %ymm13, %ymm7
	LONG $0x346f7dc5; BYTE $0x24 // vmovdqa (%rsp), %ymm14
	LONG $0xfffe8dc5 // vpaddd %ymm7, %ymm14, %ymm7
	QUAD $0x00f3442d187d62c4; BYTE $0x00 // vbroadcastss .LCPI6_16(%rip), %ymm13
	LONG $0xcf5814c5 // vaddps %ymm7, %ymm13, %ymm9
	LONG $0xb84562c4; BYTE $0xcd // vfmadd231ps %ymm5, %ymm7, %ymm9
	LONG $0x5c6ffdc5; WORD $0x2024 // vmovdqa 32(%rsp), %ymm3
	LONG $0xebfecdc5 // vpaddd %ymm3, %ymm6, %ymm5
	LONG $0xe572d5c5; BYTE $0x01 // vpsrad $1, %ymm5, %ymm5
	QUAD $0x00f2ef1d187d62c4; BYTE $0x00 // vbroadcastss .LCPI6_12(%rip), %ymm11
	LONG $0x582cc1c4; BYTE $0xfb // vaddps %ymm11, %ymm10, %ymm7
	LONG $0xf572adc5; BYTE $0x17 // vpslld $23, %ymm5, %ymm10
	LONG $0xfe2d41c4; BYTE $0xd6 // vpaddd %ymm14, %ymm10, %ymm10
	LONG $0xff59acc5 // vmulps %ymm7, %ymm10, %ymm7
	LONG $0xedfacdc5 // vpsubd %ymm5, %ymm6, %ymm5
	LONG $0xf572d5c5; BYTE $0x17 // vpslld $23, %ymm5, %ymm5
	LONG $0xedfe8dc5 // vpaddd %ymm5, %ymm14, %ymm5
	LONG $0xed59c4c5 // vmulps %ymm5, %ymm7, %ymm5
	QUAD $0x00f3b63d187de2c4; BYTE $0x00 // vbroadcastss .LCPI6_1(%rip), %ymm7
	LONG $0xc244c1c4; WORD $0x05c4 // vcmpnltps %ymm12, %ymm7, %ymm0
	LONG $0x4a55c3c4; WORD $0x00c1 // vblendvps %ymm0, %ymm9, %ymm5, %ymm0
	LONG $0xf272edc5; BYTE $0x17 // vpslld $23, %ymm2, %ymm2
	LONG $0xd2fe8dc5 // vpaddd %ymm2, %ymm14, %ymm2
	LONG $0xea5894c5 // vaddps %ymm2, %ymm13, %ymm5
	LONG $0xb86de2c4; WORD $0x246c; BYTE $0x40 // vfmadd231ps 64(%rsp), %ymm2, %ymm5
	LONG $0xcbfeddc5 // vpaddd %ymm3, %ymm4, %ymm1
	LONG $0xe172f5c5; BYTE $0x01 // vpsrad $1, %ymm1, %ymm1
	LONG $0x583cc1c4; BYTE $0xd3 // vaddps %ymm11, %ymm8, %ymm2
	LONG $0xf172cdc5; BYTE $0x17 // vpslld $23, %ymm1, %ymm6
	LONG $0xf6fe8dc5 // vpaddd %ymm6, %ymm14, %ymm6
	LONG $0xd659ecc5 // vmulps %ymm6, %ymm2, %ymm2
	LONG $0xc9faddc5 // vpsubd %ymm1, %ymm4, %ymm1
	LONG $0xf172f5c5; BYTE $0x17 // vpslld $23, %ymm1, %ymm1
	LONG $0xc9fe8dc5 // vpaddd %ymm1, %ymm14, %ymm1
	LONG $0xc959ecc5 // vmulps %ymm1, %ymm2, %ymm1
	LONG $0x54c2c4c5; WORD $0x6024; BYTE $0x05 // vcmpnltps 96(%rsp), %ymm7, %ymm2
	LONG $0x4a75e3c4; WORD $0x20cd // vblendvps %ymm2, %ymm5, %ymm1, %ymm1
	LONG $0x0429fcc5; BYTE $0x31 // vmovaps %ymm0, (%rcx,%rsi)
	LONG $0x4c29fcc5; WORD $0x2031 // vmovaps %ymm1, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfd51850f; WORD $0xffff // jne .LBB6_2
	WORD $0x8948; BYTE $0xec // movq %rbp, %rsp
	BYTE $0x5d // popq %rbp
	// .LBB6_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16

	// log_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x042e8e0f; WORD $0x0000 // jle .LBB7_7
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0xe0e48348 // andq $-32, %rsp
	LONG $0xc0ec8148; WORD $0x0000; BYTE $0x00 // subq $192, %rsp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	QUAD $0x00f22205187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_0(%rip), %ymm0
	QUAD $0x000080248429fcc5; BYTE $0x00 // vmovaps %ymm0, 128(%rsp)
	QUAD $0x00f29c05187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_1(%rip), %ymm0
	LONG $0x4429fcc5; WORD $0x6024 // vmovaps %ymm0, 96(%rsp)
	QUAD $0x00f23d15187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_20(%rip), %ymm2
	LONG $0x5429fcc5; WORD $0x2024 // vmovaps %ymm2, 32(%rsp)
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00f1cc05187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_2(%rip), %ymm0
	LONG $0x0429fcc5; BYTE $0x24 // vmovaps %ymm0, (%rsp)
	QUAD $0x00f1c235587de2c4; BYTE $0x00 // vpbroadcastd .LCPI7_3(%rip), %ymm6
	QUAD $0x00f1e505587d62c4; BYTE $0x00 // vpbroadcastd .LCPI7_4(%rip), %ymm8
	QUAD $0x00f1f00d187d62c4; BYTE $0x00 // vbroadcastss .LCPI7_5(%rip), %ymm9
	QUAD $0x00f1eb15187d62c4; BYTE $0x00 // vbroadcastss .LCPI7_6(%rip), %ymm10
	LONG $0x000156e9; BYTE $0x00 // jmp .LBB7_2
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB7_4:
	LONG $0x046ffdc5; BYTE $0x24 // vmovdqa (%rsp), %ymm0
	LONG $0xd0fe95c5 // vpaddd %ymm0, %ymm13, %ymm2
	LONG $0xd8fe9dc5 // vpaddd %ymm0, %ymm12, %ymm3
	LONG $0xe372ddc5; BYTE $0x17 // vpsrad $23, %ymm3, %ymm4
	LONG $0xe272d5c5; BYTE $0x17 // vpsrad $23, %ymm2, %ymm5
	LONG $0xdd5b7cc5 // vcvtdq2ps %ymm5, %ymm11
	LONG $0xe45b7cc5 // vcvtdq2ps %ymm4, %ymm12
	LONG $0xd6dbedc5 // vpand %ymm6, %ymm2, %ymm2
	LONG $0xdedbe5c5 // vpand %ymm6, %ymm3, %ymm3
	LONG $0xdbfebdc5 // vpaddd %ymm3, %ymm8, %ymm3
	LONG $0xd2febdc5 // vpaddd %ymm2, %ymm8, %ymm2
	LONG $0xea5834c5 // vaddps %ymm2, %ymm9, %ymm13
	LONG $0xf35834c5 // vaddps %ymm3, %ymm9, %ymm14
	QUAD $0x00f26c1d187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_7(%rip), %ymm3
	LONG $0xd328fcc5 // vmovaps %ymm3, %ymm2
	LONG $0xa80dc2c4; BYTE $0xd2 // vfmadd213ps %ymm10, %ymm14, %ymm2
	LONG $0xa815c2c4; BYTE $0xda // vfmadd213ps %ymm10, %ymm13, %ymm3
	QUAD $0x00f14125187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_8(%rip), %ymm4
	LONG $0xa815e2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm13, %ymm3
	LONG $0xa80de2c4; BYTE $0xd4 // vfmadd213ps %ymm4, %ymm14, %ymm2
	QUAD $0x00f18225187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_9(%rip), %ymm4
	LONG $0xa80de2c4; BYTE $0xd4 // vfmadd213ps %ymm4, %ymm14, %ymm2
	LONG $0xa815e2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm13, %ymm3
	QUAD $0x00f15f25187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_10(%rip), %ymm4
	LONG $0xa815e2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm13, %ymm3
	LONG $0xa80de2c4; BYTE $0xd4 // vfmadd213ps %ymm4, %ymm14, %ymm2
	QUAD $0x00f1c825187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_11(%rip), %ymm4
	LONG $0xa80de2c4; BYTE $0xd4 // vfmadd213ps %ymm4, %ymm14, %ymm2
	LONG $0xa815e2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm13, %ymm3
	QUAD $0x00f17525187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_12(%rip), %ymm4
	LONG $0xa815e2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm13, %ymm3
	LONG $0xa80de2c4; BYTE $0xd4 // vfmadd213ps %ymm4, %ymm14, %ymm2
	QUAD $0x00f0ee25187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_13(%rip), %ymm4
	LONG $0xa80de2c4; BYTE $0xd4 // vfmadd213ps %ymm4, %ymm14, %ymm2
	LONG $0xa815e2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm13, %ymm3
	QUAD $0x00f21325187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_14(%rip), %ymm4
	LONG $0xa815e2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm13, %ymm3
	LONG $0xa80de2c4; BYTE $0xd4 // vfmadd213ps %ymm4, %ymm14, %ymm2
	LONG $0x5914c1c4; BYTE $0xe5 // vmulps %ymm13, %ymm13, %ymm4
	QUAD $0x00f1233d187d62c4; BYTE $0x00 // vbroadcastss .LCPI7_15(%rip), %ymm15
	LONG $0x5924c1c4; BYTE $0xef // vmulps %ymm15, %ymm11, %ymm5
	QUAD $0x00f12d05187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_16(%rip), %ymm0
	LONG $0xb87de2c4; BYTE $0xec // vfmadd231ps %ymm4, %ymm0, %ymm5
	LONG $0xe45994c5 // vmulps %ymm4, %ymm13, %ymm4
	LONG $0xb865e2c4; BYTE $0xec // vfmadd231ps %ymm4, %ymm3, %ymm5
	LONG $0x590cc1c4; BYTE $0xde // vmulps %ymm14, %ymm14, %ymm3
	LONG $0x591cc1c4; BYTE $0xe7 // vmulps %ymm15, %ymm12, %ymm4
	LONG $0xb87de2c4; BYTE $0xe3 // vfmadd231ps %ymm3, %ymm0, %ymm4
	LONG $0xdb598cc5 // vmulps %ymm3, %ymm14, %ymm3
	LONG $0xb86de2c4; BYTE $0xe3 // vfmadd231ps %ymm3, %ymm2, %ymm4
	LONG $0xdd5894c5 // vaddps %ymm5, %ymm13, %ymm3
	LONG $0xd4588cc5 // vaddps %ymm4, %ymm14, %ymm2
	QUAD $0x00f18a05187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_17(%rip), %ymm0
	LONG $0xb87dc2c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm0, %ymm2
	LONG $0xb87dc2c4; BYTE $0xdb // vfmadd231ps %ymm11, %ymm0, %ymm3
	// .LBB7_5:
	LONG $0x1429fcc5; BYTE $0x31 // vmovaps %ymm2, (%rcx,%rsi)
	LONG $0x5c29fcc5; WORD $0x2031 // vmovaps %ymm3, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0x0254840f; WORD $0x0000 // je .LBB7_6
	// .LBB7_2:
	LONG $0x246f7dc5; BYTE $0x32 // vmovdqa (%rdx,%rsi), %ymm12
	LONG $0x6c6f7dc5; WORD $0x2032 // vmovdqa 32(%rdx,%rsi), %ymm13
	QUAD $0x00008024846ffdc5; BYTE $0x00 // vmovdqa 128(%rsp), %ymm0
	LONG $0xd0fe9dc5 // vpaddd %ymm0, %ymm12, %ymm2
	LONG $0xd8fe95c5 // vpaddd %ymm0, %ymm13, %ymm3
	LONG $0x446ffdc5; WORD $0x6024 // vmovdqa 96(%rsp), %ymm0
	LONG $0xfa7dc1c4; BYTE $0xec // vpsubd %ymm12, %ymm0, %ymm5
	LONG $0xd5ebedc5 // vpor %ymm5, %ymm2, %ymm2
	LONG $0xfa7dc1c4; BYTE $0xed // vpsubd %ymm13, %ymm0, %ymm5
	LONG $0xddebe5c5 // vpor %ymm5, %ymm3, %ymm3
	LONG $0xd3ebedc5 // vpor %ymm3, %ymm2, %ymm2
	LONG $0x0e7de2c4; BYTE $0xd2 // vtestps %ymm2, %ymm2
	LONG $0xfe75840f; WORD $0xffff // je .LBB7_4
	QUAD $0x00f1241d187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_18(%rip), %ymm3
	LONG $0xd3c294c5; BYTE $0x01 // vcmpltps %ymm3, %ymm13, %ymm2
	LONG $0xdbc29cc5; BYTE $0x01 // vcmpltps %ymm3, %ymm12, %ymm3
	QUAD $0x00f02125187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_19(%rip), %ymm4
	LONG $0xec5994c5 // vmulps %ymm4, %ymm13, %ymm5
	LONG $0xdc591cc5 // vmulps %ymm4, %ymm12, %ymm11
	LONG $0x4a1d43c4; WORD $0x30db // vblendvps %ymm3, %ymm11, %ymm12, %ymm11
	LONG $0x4a15e3c4; WORD $0x20ed // vblendvps %ymm2, %ymm5, %ymm13, %ymm5
	LONG $0x6428fcc5; WORD $0x2024 // vmovaps 32(%rsp), %ymm4
	LONG $0xd454ecc5 // vandps %ymm4, %ymm2, %ymm2
	LONG $0xdc54e4c5 // vandps %ymm4, %ymm3, %ymm3
	LONG $0x046ffdc5; BYTE $0x24 // vmovdqa (%rsp), %ymm0
	LONG $0xe8fed5c5 // vpaddd %ymm0, %ymm5, %ymm5
	LONG $0xf8fe25c5 // vpaddd %ymm0, %ymm11, %ymm15
	LONG $0x720dc1c4; WORD $0x17e7 // vpsrad $23, %ymm15, %ymm14
	LONG $0xe572a5c5; BYTE $0x17 // vpsrad $23, %ymm5, %ymm11
	LONG $0x5b7c41c4; BYTE $0xdb // vcvtdq2ps %ymm11, %ymm11
	LONG $0xc25ca4c5 // vsubps %ymm2, %ymm11, %ymm0
	LONG $0x4429fcc5; WORD $0x4024 // vmovaps %ymm0, 64(%rsp)
	LONG $0x5b7cc1c4; BYTE $0xd6 // vcvtdq2ps %ymm14, %ymm2
	LONG $0xfb5cecc5 // vsubps %ymm3, %ymm2, %ymm7
	LONG $0xd6db85c5 // vpand %ymm6, %ymm15, %ymm2
	LONG $0xdedbd5c5 // vpand %ymm6, %ymm5, %ymm3
	LONG $0xdbfebdc5 // vpaddd %ymm3, %ymm8, %ymm3
	LONG $0xd2febdc5 // vpaddd %ymm2, %ymm8, %ymm2
	LONG $0xfa5834c5 // vaddps %ymm2, %ymm9, %ymm15
	LONG $0xd358b4c5 // vaddps %ymm3, %ymm9, %ymm2
	QUAD $0x00f0922d187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_7(%rip), %ymm5
	LONG $0xdd28fcc5 // vmovaps %ymm5, %ymm3
	LONG $0xa86dc2c4; BYTE $0xda // vfmadd213ps %ymm10, %ymm2, %ymm3
	LONG $0xa805c2c4; BYTE $0xea // vfmadd213ps %ymm10, %ymm15, %ymm5
	QUAD $0x00ef6725187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_8(%rip), %ymm4
	LONG $0xa805e2c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm15, %ymm5
	LONG $0xa86de2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm2, %ymm3
	QUAD $0x00efa825187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_9(%rip), %ymm4
	LONG $0xa86de2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm2, %ymm3
	LONG $0xa805e2c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm15, %ymm5
	QUAD $0x00ef8525187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_10(%rip), %ymm4
	LONG $0xa805e2c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm15, %ymm5
	LONG $0xa86de2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm2, %ymm3
	QUAD $0x00efee25187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_11(%rip), %ymm4
	LONG $0xa86de2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm2, %ymm3
	LONG $0xa805e2c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm15, %ymm5
	QUAD $0x00ef9b25187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_12(%rip), %ymm4
	LONG $0xa805e2c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm15, %ymm5
	LONG $0xa86de2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm2, %ymm3
	QUAD $0x00ef1425187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_13(%rip), %ymm4
	LONG $0xa86de2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm2, %ymm3
	LONG $0xa805e2c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm15, %ymm5
	QUAD $0x00f03925187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_14(%rip), %ymm4
	LONG $0xa805e2c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm15, %ymm5
	LONG $0xa86de2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm2, %ymm3
	LONG $0x5904c1c4; BYTE $0xe7 // vmulps %ymm15, %ymm15, %ymm4
	LONG $0x6f7d41c4; BYTE $0xf0 // vmovdqa %ymm8, %ymm14
	LONG $0xde6f7dc5 // vmovdqa %ymm6, %ymm11
	LONG $0x287c41c4; BYTE $0xc2 // vmovaps %ymm10, %ymm8
	LONG $0x287c41c4; BYTE $0xd1 // vmovaps %ymm9, %ymm10
	QUAD $0x00ef3605187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_15(%rip), %ymm0
	LONG $0xc85944c5 // vmulps %ymm0, %ymm7, %ymm9
	QUAD $0x00ef4135187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_16(%rip), %ymm6
	LONG $0xb84d62c4; BYTE $0xcc // vfmadd231ps %ymm4, %ymm6, %ymm9
	LONG $0xe45984c5 // vmulps %ymm4, %ymm15, %ymm4
	LONG $0xb85562c4; BYTE $0xcc // vfmadd231ps %ymm4, %ymm5, %ymm9
	LONG $0xe259ecc5 // vmulps %ymm2, %ymm2, %ymm4
	LONG $0x4c28fcc5; WORD $0x4024 // vmovaps 64(%rsp), %ymm1
	LONG $0xe859f4c5 // vmulps %ymm0, %ymm1, %ymm5
	LONG $0xb84de2c4; BYTE $0xec // vfmadd231ps %ymm4, %ymm6, %ymm5
	LONG $0xe459ecc5 // vmulps %ymm4, %ymm2, %ymm4
	LONG $0xb865e2c4; BYTE $0xec // vfmadd231ps %ymm4, %ymm3, %ymm5
	LONG $0x5804c1c4; BYTE $0xd9 // vaddps %ymm9, %ymm15, %ymm3
	LONG $0x287c41c4; BYTE $0xca // vmovaps %ymm10, %ymm9
	LONG $0x287c41c4; BYTE $0xd0 // vmovaps %ymm8, %ymm10
	LONG $0xde7f7dc5 // vmovdqa %ymm11, %ymm6
	LONG $0x6f7d41c4; BYTE $0xc6 // vmovdqa %ymm14, %ymm8
	LONG $0xd558ecc5 // vaddps %ymm5, %ymm2, %ymm2
	QUAD $0x00ef8605187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_17(%rip), %ymm0
	LONG $0xb87de2c4; BYTE $0xdf // vfmadd231ps %ymm7, %ymm0, %ymm3
	QUAD $0x00ef102d187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_21(%rip), %ymm5
	LONG $0xe5c29cc5; BYTE $0x04 // vcmpneqps %ymm5, %ymm12, %ymm4
	LONG $0x4a55e3c4; WORD $0x40db // vblendvps %ymm4, %ymm3, %ymm5, %ymm3
	LONG $0xb87de2c4; BYTE $0xd1 // vfmadd231ps %ymm1, %ymm0, %ymm2
	LONG $0xe5c294c5; BYTE $0x04 // vcmpneqps %ymm5, %ymm13, %ymm4
	LONG $0x4a55e3c4; WORD $0x40d2 // vblendvps %ymm4, %ymm2, %ymm5, %ymm2
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xe5c294c5; BYTE $0x04 // vcmpneqps %ymm5, %ymm13, %ymm4
	QUAD $0x00ee4f05187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_0(%rip), %ymm0
	LONG $0x4a7de3c4; WORD $0x40e2 // vblendvps %ymm4, %ymm2, %ymm0, %ymm4
	LONG $0xd5c29cc5; BYTE $0x04 // vcmpneqps %ymm5, %ymm12, %ymm2
	LONG $0x4a7de3c4; WORD $0x20d3 // vblendvps %ymm2, %ymm3, %ymm0, %ymm2
	LONG $0xc254c1c4; WORD $0x02dc // vcmpleps %ymm12, %ymm5, %ymm3
	QUAD $0x00ef5b05187de2c4; BYTE $0x00 // vbroadcastss .LCPI7_22(%rip), %ymm0
	LONG $0x4a7de3c4; WORD $0x30d2 // vblendvps %ymm3, %ymm2, %ymm0, %ymm2
	LONG $0xc254c1c4; WORD $0x02dd // vcmpleps %ymm13, %ymm5, %ymm3
	LONG $0x4a7de3c4; WORD $0x30dc // vblendvps %ymm3, %ymm4, %ymm0, %ymm3
	LONG $0xfffd94e9; BYTE $0xff // jmp .LBB7_5
	// .LBB7_6:
	WORD $0x8948; BYTE $0xec // movq %rbp, %rsp
	BYTE $0x5d // popq %rbp
	// .LBB7_7:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16

	// log1p_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x02ce8e0f; WORD $0x0000 // jle .LBB8_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0xe0e48348 // andq $-32, %rsp
	LONG $0xa0ec8148; WORD $0x0000; BYTE $0x00 // subq $160, %rsp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	QUAD $0x00ee0e05187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_3(%rip), %ymm0
	LONG $0x4429fcc5; WORD $0x6024 // vmovaps %ymm0, 96(%rsp)
	WORD $0xf631 // xorl %esi, %esi
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	QUAD $0x00ed9905187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_4(%rip), %ymm0
	LONG $0x4429fcc5; WORD $0x4024 // vmovaps %ymm0, 64(%rsp)
	QUAD $0x00ed8e05187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_5(%rip), %ymm0
	LONG $0x4429fcc5; WORD $0x2024 // vmovaps %ymm0, 32(%rsp)
	QUAD $0x00edab05187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_6(%rip), %ymm0
	LONG $0x0429fcc5; BYTE $0x24 // vmovaps %ymm0, (%rsp)
	QUAD $0x00edb13d187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_7(%rip), %ymm7
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB8_2:
	LONG $0x34287cc5; BYTE $0x32 // vmovaps (%rdx,%rsi), %ymm14
	LONG $0x4428fcc5; WORD $0x2032 // vmovaps 32(%rdx,%rsi), %ymm0
	QUAD $0x00ed5c15187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_0(%rip), %ymm2
	LONG $0xca58fcc5 // vaddps %ymm2, %ymm0, %ymm1
	LONG $0xfa580cc5 // vaddps %ymm2, %ymm14, %ymm15
	QUAD $0x00ee631d187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_1(%rip), %ymm3
	LONG $0xd3c284c5; BYTE $0x01 // vcmpltps %ymm3, %ymm15, %ymm2
	LONG $0xdbc2f4c5; BYTE $0x01 // vcmpltps %ymm3, %ymm1, %ymm3
	QUAD $0x00ed602d187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_2(%rip), %ymm5
	LONG $0xcd5974c5 // vmulps %ymm5, %ymm1, %ymm9
	LONG $0x4a7543c4; WORD $0x30c9 // vblendvps %ymm3, %ymm9, %ymm1, %ymm9
	LONG $0xdd5904c5 // vmulps %ymm5, %ymm15, %ymm11
	LONG $0x4a0543c4; WORD $0x20db // vblendvps %ymm2, %ymm11, %ymm15, %ymm11
	LONG $0x6c28fcc5; WORD $0x6024 // vmovaps 96(%rsp), %ymm5
	LONG $0xd554ecc5 // vandps %ymm5, %ymm2, %ymm2
	LONG $0xdd54e4c5 // vandps %ymm5, %ymm3, %ymm3
	LONG $0x6c6ffdc5; WORD $0x4024 // vmovdqa 64(%rsp), %ymm5
	LONG $0xe5fe25c5 // vpaddd %ymm5, %ymm11, %ymm12
	LONG $0xcdfe35c5 // vpaddd %ymm5, %ymm9, %ymm9
	LONG $0x7225c1c4; WORD $0x17e1 // vpsrad $23, %ymm9, %ymm11
	LONG $0x7215c1c4; WORD $0x17e4 // vpsrad $23, %ymm12, %ymm13
	LONG $0x5b7c41c4; BYTE $0xed // vcvtdq2ps %ymm13, %ymm13
	LONG $0xd25c94c5 // vsubps %ymm2, %ymm13, %ymm2
	LONG $0x5b7c41c4; BYTE $0xdb // vcvtdq2ps %ymm11, %ymm11
	LONG $0xdb5c24c5 // vsubps %ymm3, %ymm11, %ymm11
	LONG $0x6c6ffdc5; WORD $0x2024 // vmovdqa 32(%rsp), %ymm5
	LONG $0xdddbb5c5 // vpand %ymm5, %ymm9, %ymm3
	LONG $0xcddb1dc5 // vpand %ymm5, %ymm12, %ymm9
	LONG $0x2c6ffdc5; BYTE $0x24 // vmovdqa (%rsp), %ymm5
	LONG $0xcdfe35c5 // vpaddd %ymm5, %ymm9, %ymm9
	LONG $0xddfee5c5 // vpaddd %ymm5, %ymm3, %ymm3
	LONG $0xe75864c5 // vaddps %ymm7, %ymm3, %ymm12
	LONG $0xcf5834c5 // vaddps %ymm7, %ymm9, %ymm9
	QUAD $0x00edca35187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_9(%rip), %ymm6
	LONG $0xee287cc5 // vmovaps %ymm6, %ymm13
	QUAD $0x00ece92d187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_8(%rip), %ymm5
	LONG $0xa83562c4; BYTE $0xed // vfmadd213ps %ymm5, %ymm9, %ymm13
	LONG $0xde28fcc5 // vmovaps %ymm6, %ymm3
	LONG $0xa81de2c4; BYTE $0xdd // vfmadd213ps %ymm5, %ymm12, %ymm3
	QUAD $0x00ec922d187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_10(%rip), %ymm5
	LONG $0xa81de2c4; BYTE $0xdd // vfmadd213ps %ymm5, %ymm12, %ymm3
	LONG $0xa83562c4; BYTE $0xed // vfmadd213ps %ymm5, %ymm9, %ymm13
	QUAD $0x00ecd32d187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_11(%rip), %ymm5
	LONG $0xa83562c4; BYTE $0xed // vfmadd213ps %ymm5, %ymm9, %ymm13
	LONG $0xa81de2c4; BYTE $0xdd // vfmadd213ps %ymm5, %ymm12, %ymm3
	QUAD $0x00ecb02d187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_12(%rip), %ymm5
	LONG $0xa81de2c4; BYTE $0xdd // vfmadd213ps %ymm5, %ymm12, %ymm3
	LONG $0xa83562c4; BYTE $0xed // vfmadd213ps %ymm5, %ymm9, %ymm13
	QUAD $0x00ed192d187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_13(%rip), %ymm5
	LONG $0xa83562c4; BYTE $0xed // vfmadd213ps %ymm5, %ymm9, %ymm13
	LONG $0xa81de2c4; BYTE $0xdd // vfmadd213ps %ymm5, %ymm12, %ymm3
	QUAD $0x00ecc62d187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_14(%rip), %ymm5
	LONG $0xa81de2c4; BYTE $0xdd // vfmadd213ps %ymm5, %ymm12, %ymm3
	LONG $0xa83562c4; BYTE $0xed // vfmadd213ps %ymm5, %ymm9, %ymm13
	QUAD $0x00ec3f2d187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_15(%rip), %ymm5
	LONG $0xa83562c4; BYTE $0xed // vfmadd213ps %ymm5, %ymm9, %ymm13
	LONG $0xa81de2c4; BYTE $0xdd // vfmadd213ps %ymm5, %ymm12, %ymm3
	QUAD $0x00ed642d187de2c4; BYTE $0x00 // vbroadcastss .LCPI8_16(%rip), %ymm5
	LONG $0xa81de2c4; BYTE $0xdd // vfmadd213ps %ymm5, %ymm12, %ymm3
	LONG $0xa83562c4; BYTE $0xed // vfmadd213ps %ymm5, %ymm9, %ymm13
	LONG $0x591cc1c4; BYTE $0xec // vmulps %ymm12, %ymm12, %ymm5
	QUAD $0x00ec7405187d62c4; BYTE $0x00 // vbroadcastss .LCPI8_17(%rip), %ymm8
	LONG $0x5924c1c4; BYTE $0xf0 // vmulps %ymm8, %ymm11, %ymm6
	QUAD $0x00ec7e15187d62c4; BYTE $0x00 // vbroadcastss .LCPI8_18(%rip), %ymm10
	LONG $0xb82de2c4; BYTE $0xf5 // vfmadd231ps %ymm5, %ymm10, %ymm6
	LONG $0xed599cc5 // vmulps %ymm5, %ymm12, %ymm5
	LONG $0xb865e2c4; BYTE $0xf5 // vfmadd231ps %ymm5, %ymm3, %ymm6
	LONG $0x5934c1c4; BYTE $0xe9 // vmulps %ymm9, %ymm9, %ymm5
	LONG $0xda59bcc5 // vmulps %ymm2, %ymm8, %ymm3
	LONG $0xb82de2c4; BYTE $0xdd // vfmadd231ps %ymm5, %ymm10, %ymm3
	LONG $0xed59b4c5 // vmulps %ymm5, %ymm9, %ymm5
	LONG $0xb815e2c4; BYTE $0xdd // vfmadd231ps %ymm5, %ymm13, %ymm3
	LONG $0xee589cc5 // vaddps %ymm6, %ymm12, %ymm5
	QUAD $0x00ece005187d62c4; BYTE $0x00 // vbroadcastss .LCPI8_19(%rip), %ymm8
	LONG $0xb83dc2c4; BYTE $0xeb // vfmadd231ps %ymm11, %ymm8, %ymm5
	QUAD $0x00ec6a15187d62c4; BYTE $0x00 // vbroadcastss .LCPI8_20(%rip), %ymm10
	LONG $0xf1c2acc5; BYTE $0x04 // vcmpneqps %ymm1, %ymm10, %ymm6
	LONG $0x4a2de3c4; WORD $0x60ed // vblendvps %ymm6, %ymm5, %ymm10, %ymm5
	LONG $0xf4c2f4c5; BYTE $0x04 // vcmpneqps %ymm4, %ymm1, %ymm6
	QUAD $0x00ebbd1d187d62c4; BYTE $0x00 // vbroadcastss .LCPI8_21(%rip), %ymm11
	LONG $0x4a25e3c4; WORD $0x60ed // vblendvps %ymm6, %ymm5, %ymm11, %ymm5
	LONG $0xf1c2dcc5; BYTE $0x02 // vcmpleps %ymm1, %ymm4, %ymm6
	QUAD $0x00ecd525187d62c4; BYTE $0x00 // vbroadcastss .LCPI8_22(%rip), %ymm12
	LONG $0x4a1de3c4; WORD $0x60ed // vblendvps %ymm6, %ymm5, %ymm12, %ymm5
	LONG $0xf758f4c5 // vaddps %ymm7, %ymm1, %ymm6
	LONG $0xc65cfcc5 // vsubps %ymm6, %ymm0, %ymm0
	LONG $0xc15efcc5 // vdivps %ymm1, %ymm0, %ymm0
	LONG $0xccc2fcc5; BYTE $0x03 // vcmpunordps %ymm4, %ymm0, %ymm1
	LONG $0xc558fcc5 // vaddps %ymm5, %ymm0, %ymm0
	LONG $0x4a7de3c4; WORD $0x10c5 // vblendvps %ymm1, %ymm5, %ymm0, %ymm0
	LONG $0xcb58b4c5 // vaddps %ymm3, %ymm9, %ymm1
	LONG $0xb83de2c4; BYTE $0xca // vfmadd231ps %ymm2, %ymm8, %ymm1
	LONG $0xc204c1c4; WORD $0x04d2 // vcmpneqps %ymm10, %ymm15, %ymm2
	LONG $0x4a2de3c4; WORD $0x20c9 // vblendvps %ymm2, %ymm1, %ymm10, %ymm1
	LONG $0xd4c284c5; BYTE $0x04 // vcmpneqps %ymm4, %ymm15, %ymm2
	LONG $0x4a25e3c4; WORD $0x20c9 // vblendvps %ymm2, %ymm1, %ymm11, %ymm1
	LONG $0xc25cc1c4; WORD $0x02d7 // vcmpleps %ymm15, %ymm4, %ymm2
	LONG $0x4a1de3c4; WORD $0x20c9 // vblendvps %ymm2, %ymm1, %ymm12, %ymm1
	LONG $0xd75884c5 // vaddps %ymm7, %ymm15, %ymm2
	LONG $0xd25c8cc5 // vsubps %ymm2, %ymm14, %ymm2
	LONG $0x5e6cc1c4; BYTE $0xd7 // vdivps %ymm15, %ymm2, %ymm2
	LONG $0xdcc2ecc5; BYTE $0x03 // vcmpunordps %ymm4, %ymm2, %ymm3
	LONG $0xd158ecc5 // vaddps %ymm1, %ymm2, %ymm2
	LONG $0x4a6de3c4; WORD $0x30c9 // vblendvps %ymm3, %ymm1, %ymm2, %ymm1
	LONG $0x0c29fcc5; BYTE $0x31 // vmovaps %ymm1, (%rcx,%rsi)
	LONG $0x4429fcc5; WORD $0x2031 // vmovaps %ymm0, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfda4850f; WORD $0xffff // jne .LBB8_2
	WORD $0x8948; BYTE $0xec // movq %rbp, %rsp
	BYTE $0x5d // popq %rbp
	// .LBB8_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16

	// sin_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x02cb8e0f; WORD $0x0000 // jle .LBB9_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0xe0e48348 // andq $-32, %rsp
	LONG $0x80ec8148; WORD $0x0000; BYTE $0x00 // subq $128, %rsp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00eb8805187de2c4; BYTE $0x00 // vbroadcastss .LCPI9_16(%rip), %ymm0
	LONG $0x4429fcc5; WORD $0x2024 // vmovaps %ymm0, 32(%rsp)
	QUAD $0x00eb5105587de2c4; BYTE $0x00 // vpbroadcastd .LCPI9_17(%rip), %ymm0
	LONG $0x047ffdc5; BYTE $0x24 // vmovdqa %ymm0, (%rsp)
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB9_2:
	LONG $0x445afcc5; WORD $0x1032 // vcvtps2pd 16(%rdx,%rsi), %ymm0
	LONG $0x0c5afcc5; BYTE $0x32 // vcvtps2pd (%rdx,%rsi), %ymm1
	LONG $0x545afcc5; WORD $0x3032 // vcvtps2pd 48(%rdx,%rsi), %ymm2
	LONG $0x6c5a7cc5; WORD $0x2032 // vcvtps2pd 32(%rdx,%rsi), %ymm13
	QUAD $0x00ec181d197de2c4; BYTE $0x00 // vbroadcastsd .LCPI9_0(%rip), %ymm3
	LONG $0xd35915c5 // vmulpd %ymm3, %ymm13, %ymm10
	LONG $0xe3596dc5 // vmulpd %ymm3, %ymm2, %ymm12
	LONG $0xdb5975c5 // vmulpd %ymm3, %ymm1, %ymm11
	LONG $0xcb597dc5 // vmulpd %ymm3, %ymm0, %ymm9
	LONG $0x097d43c4; WORD $0x08c9 // vroundpd $8, %ymm9, %ymm9
	LONG $0x097d43c4; WORD $0x08db // vroundpd $8, %ymm11, %ymm11
	LONG $0x097d43c4; WORD $0x08e4 // vroundpd $8, %ymm12, %ymm12
	LONG $0x097d43c4; WORD $0x08d2 // vroundpd $8, %ymm10, %ymm10
	QUAD $0x00ebbf1d197de2c4; BYTE $0x00 // vbroadcastsd .LCPI9_1(%rip), %ymm3
	LONG $0xb8ad62c4; BYTE $0xeb // vfmadd231pd %ymm3, %ymm10, %ymm13
	LONG $0xb89de2c4; BYTE $0xd3 // vfmadd231pd %ymm3, %ymm12, %ymm2
	LONG $0xb8a5e2c4; BYTE $0xcb // vfmadd231pd %ymm3, %ymm11, %ymm1
	LONG $0xb8b5e2c4; BYTE $0xc3 // vfmadd231pd %ymm3, %ymm9, %ymm0
	QUAD $0x00eb921d197de2c4; BYTE $0x00 // vbroadcastsd .LCPI9_2(%rip), %ymm3
	LONG $0xb8b5e2c4; BYTE $0xc3 // vfmadd231pd %ymm3, %ymm9, %ymm0
	LONG $0xb8a5e2c4; BYTE $0xcb // vfmadd231pd %ymm3, %ymm11, %ymm1
	LONG $0xb89de2c4; BYTE $0xd3 // vfmadd231pd %ymm3, %ymm12, %ymm2
	LONG $0xb8ad62c4; BYTE $0xeb // vfmadd231pd %ymm3, %ymm10, %ymm13
	LONG $0x5a7d41c4; BYTE $0xf5 // vcvtpd2ps %ymm13, %xmm14
	LONG $0xfa5a7dc5 // vcvtpd2ps %ymm2, %xmm15
	LONG $0xd95afdc5 // vcvtpd2ps %ymm1, %xmm3
	LONG $0x180d43c4; WORD $0x01f7 // vinsertf128 $1, %xmm15, %ymm14, %ymm14
	LONG $0xf85a7dc5 // vcvtpd2ps %ymm0, %xmm15
	LONG $0x1865c3c4; WORD $0x01df // vinsertf128 $1, %xmm15, %ymm3, %ymm3
	QUAD $0x00eb802d197de2c4; BYTE $0x00 // vbroadcastsd .LCPI9_3(%rip), %ymm5
	LONG $0xd5c2edc5; BYTE $0x05 // vcmpnltpd %ymm5, %ymm2, %ymm2
	LONG $0xedc215c5; BYTE $0x05 // vcmpnltpd %ymm5, %ymm13, %ymm13
	LONG $0xd26b95c5 // vpackssdw %ymm2, %ymm13, %ymm2
	LONG $0x00fde3c4; WORD $0xd8d2 // vpermq $216, %ymm2, %ymm2
	LONG $0xc5c2fdc5; BYTE $0x05 // vcmpnltpd %ymm5, %ymm0, %ymm0
	LONG $0xcdc2f5c5; BYTE $0x05 // vcmpnltpd %ymm5, %ymm1, %ymm1
	LONG $0xc06bf5c5 // vpackssdw %ymm0, %ymm1, %ymm0
	LONG $0x00fde3c4; WORD $0xd8c0 // vpermq $216, %ymm0, %ymm0
	QUAD $0x00ea0b2d187de2c4; BYTE $0x00 // vbroadcastss .LCPI9_4(%rip), %ymm5
	LONG $0x4a55e3c4; WORD $0x00cb // vblendvps %ymm0, %ymm3, %ymm5, %ymm1
	LONG $0x4a55c3c4; WORD $0x20c6 // vblendvps %ymm2, %ymm14, %ymm5, %ymm0
	QUAD $0x00e9c235187de2c4; BYTE $0x00 // vbroadcastss .LCPI9_5(%rip), %ymm6
	LONG $0xc05dccc5 // vminps %ymm0, %ymm6, %ymm0
	LONG $0xc95dccc5 // vminps %ymm1, %ymm6, %ymm1
	LONG $0x4c29fcc5; WORD $0x4024 // vmovaps %ymm1, 64(%rsp)
	LONG $0xf15974c5 // vmulps %ymm1, %ymm1, %ymm14
	LONG $0xf8597cc5 // vmulps %ymm0, %ymm0, %ymm15
	QUAD $0x00e9bb1d187de2c4; BYTE $0x00 // vbroadcastss .LCPI9_10(%rip), %ymm3
	LONG $0xcb28fcc5 // vmovaps %ymm3, %ymm1
	QUAD $0x00ea8215187de2c4; BYTE $0x00 // vbroadcastss .LCPI9_9(%rip), %ymm2
	LONG $0xa805e2c4; BYTE $0xca // vfmadd213ps %ymm2, %ymm15, %ymm1
	LONG $0xa80de2c4; BYTE $0xda // vfmadd213ps %ymm2, %ymm14, %ymm3
	QUAD $0x00e9db15187de2c4; BYTE $0x00 // vbroadcastss .LCPI9_11(%rip), %ymm2
	LONG $0xa80de2c4; BYTE $0xda // vfmadd213ps %ymm2, %ymm14, %ymm3
	LONG $0xa805e2c4; BYTE $0xca // vfmadd213ps %ymm2, %ymm15, %ymm1
	LONG $0xd15984c5 // vmulps %ymm1, %ymm15, %ymm2
	LONG $0xcb598cc5 // vmulps %ymm3, %ymm14, %ymm1
	QUAD $0x00ea9805187d62c4; BYTE $0x00 // vbroadcastss .LCPI9_13(%rip), %ymm8
	LONG $0xc3297cc5 // vmovaps %ymm8, %ymm3
	QUAD $0x00ea5b3d187de2c4; BYTE $0x00 // vbroadcastss .LCPI9_12(%rip), %ymm7
	LONG $0xa805e2c4; BYTE $0xdf // vfmadd213ps %ymm7, %ymm15, %ymm3
	QUAD $0x00ea6d25187de2c4; BYTE $0x00 // vbroadcastss .LCPI9_14(%rip), %ymm4
	LONG $0xa805e2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm15, %ymm3
	LONG $0x5904c1c4; BYTE $0xef // vmulps %ymm15, %ymm15, %ymm5
	QUAD $0x00e9b62d187d62c4; BYTE $0x00 // vbroadcastss .LCPI9_15(%rip), %ymm13
	LONG $0xa81562c4; BYTE $0xfe // vfmadd213ps %ymm6, %ymm13, %ymm15
	LONG $0xb86562c4; BYTE $0xfd // vfmadd231ps %ymm5, %ymm3, %ymm15
	LONG $0xa80d62c4; BYTE $0xc7 // vfmadd213ps %ymm7, %ymm14, %ymm8
	LONG $0xa80d62c4; BYTE $0xc4 // vfmadd213ps %ymm4, %ymm14, %ymm8
	LONG $0x590cc1c4; BYTE $0xee // vmulps %ymm14, %ymm14, %ymm5
	LONG $0xa81562c4; BYTE $0xf6 // vfmadd213ps %ymm6, %ymm13, %ymm14
	LONG $0xb83d62c4; BYTE $0xf5 // vfmadd231ps %ymm5, %ymm8, %ymm14
	QUAD $0x00ea7e35197de2c4; BYTE $0x00 // vbroadcastsd .LCPI9_6(%rip), %ymm6
	LONG $0xde599dc5 // vmulpd %ymm6, %ymm12, %ymm3
	LONG $0x097de3c4; WORD $0x09db // vroundpd $9, %ymm3, %ymm3
	QUAD $0x00ea633d197de2c4; BYTE $0x00 // vbroadcastsd .LCPI9_7(%rip), %ymm7
	LONG $0xdf59e5c5 // vmulpd %ymm7, %ymm3, %ymm3
	LONG $0xdb589dc5 // vaddpd %ymm3, %ymm12, %ymm3
	LONG $0xee59adc5 // vmulpd %ymm6, %ymm10, %ymm5
	LONG $0x097de3c4; WORD $0x09ed // vroundpd $9, %ymm5, %ymm5
	LONG $0xef59d5c5 // vmulpd %ymm7, %ymm5, %ymm5
	LONG $0xed58adc5 // vaddpd %ymm5, %ymm10, %ymm5
	LONG $0xed5afdc5 // vcvtpd2ps %ymm5, %xmm5
	LONG $0xdb5afdc5 // vcvtpd2ps %ymm3, %xmm3
	LONG $0x1855e3c4; WORD $0x01db // vinsertf128 $1, %xmm3, %ymm5, %ymm3
	QUAD $0x00e9e615187d62c4; BYTE $0x00 // vbroadcastss .LCPI9_8(%rip), %ymm10
	LONG $0xdb58acc5 // vaddps %ymm3, %ymm10, %ymm3
	LONG $0xa87de2c4; BYTE $0xd0 // vfmadd213ps %ymm0, %ymm0, %ymm2
	LONG $0x6428fcc5; WORD $0x2024 // vmovaps 32(%rsp), %ymm4
	LONG $0xc454e4c5 // vandps %ymm4, %ymm3, %ymm0
	LONG $0xc476fdc5 // vpcmpeqd %ymm4, %ymm0, %ymm0
	LONG $0x4a6dc3c4; WORD $0x00c7 // vblendvps %ymm0, %ymm15, %ymm2, %ymm0
	LONG $0xd659a5c5 // vmulpd %ymm6, %ymm11, %ymm2
	LONG $0x097de3c4; WORD $0x09d2 // vroundpd $9, %ymm2, %ymm2
	LONG $0xd759edc5 // vmulpd %ymm7, %ymm2, %ymm2
	LONG $0xd258a5c5 // vaddpd %ymm2, %ymm11, %ymm2
	LONG $0xee59b5c5 // vmulpd %ymm6, %ymm9, %ymm5
	LONG $0x097de3c4; WORD $0x09ed // vroundpd $9, %ymm5, %ymm5
	LONG $0xef59d5c5 // vmulpd %ymm7, %ymm5, %ymm5
	LONG $0xd25afdc5 // vcvtpd2ps %ymm2, %xmm2
	LONG $0xed58b5c5 // vaddpd %ymm5, %ymm9, %ymm5
	LONG $0xed5afdc5 // vcvtpd2ps %ymm5, %xmm5
	LONG $0x186de3c4; WORD $0x01d5 // vinsertf128 $1, %xmm5, %ymm2, %ymm2
	LONG $0xd258acc5 // vaddps %ymm2, %ymm10, %ymm2
	LONG $0x6c28fcc5; WORD $0x4024 // vmovaps 64(%rsp), %ymm5
	LONG $0xa855e2c4; BYTE $0xcd // vfmadd213ps %ymm5, %ymm5, %ymm1
	LONG $0xec54ecc5 // vandps %ymm4, %ymm2, %ymm5
	LONG $0xec76d5c5 // vpcmpeqd %ymm4, %ymm5, %ymm5
	LONG $0x4a75c3c4; WORD $0x50ce // vblendvps %ymm5, %ymm14, %ymm1, %ymm1
	LONG $0xf372e5c5; BYTE $0x1e // vpslld $30, %ymm3, %ymm3
	LONG $0x246ffdc5; BYTE $0x24 // vmovdqa (%rsp), %ymm4
	LONG $0xdcdbe5c5 // vpand %ymm4, %ymm3, %ymm3
	LONG $0xc0efe5c5 // vpxor %ymm0, %ymm3, %ymm0
	LONG $0xf272edc5; BYTE $0x1e // vpslld $30, %ymm2, %ymm2
	LONG $0xd4dbedc5 // vpand %ymm4, %ymm2, %ymm2
	LONG $0xc9efedc5 // vpxor %ymm1, %ymm2, %ymm1
	LONG $0x447ffdc5; WORD $0x2031 // vmovdqa %ymm0, 32(%rcx,%rsi)
	LONG $0x0c7ffdc5; BYTE $0x31 // vmovdqa %ymm1, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfd77850f; WORD $0xffff // jne .LBB9_2
	WORD $0x8948; BYTE $0xec // movq %rbp, %rsp
	BYTE $0x5d // popq %rbp
	// .LBB9_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// cos_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x03078e0f; WORD $0x0000 // jle .LBB10_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0xe0e48348 // andq $-32, %rsp
	LONG $0x80ec8148; WORD $0x0000; BYTE $0x00 // subq $128, %rsp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00e89805187de2c4; BYTE $0x00 // vbroadcastss .LCPI10_16(%rip), %ymm0
	LONG $0x4429fcc5; WORD $0x4024 // vmovaps %ymm0, 64(%rsp)
	QUAD $0x00e83d05187de2c4; BYTE $0x00 // vbroadcastss .LCPI10_17(%rip), %ymm0
	LONG $0x4429fcc5; WORD $0x2024 // vmovaps %ymm0, 32(%rsp)
	QUAD $0x00e85205587de2c4; BYTE $0x00 // vpbroadcastd .LCPI10_18(%rip), %ymm0
	LONG $0x047ffdc5; BYTE $0x24 // vmovdqa %ymm0, (%rsp)
	QUAD $0x00e7b00d187d62c4; BYTE $0x00 // vbroadcastss .LCPI10_5(%rip), %ymm9
	// .LBB10_2:
	LONG $0x745a7cc5; WORD $0x1032 // vcvtps2pd 16(%rdx,%rsi), %ymm14
	LONG $0x3c5a7cc5; BYTE $0x32 // vcvtps2pd (%rdx,%rsi), %ymm15
	LONG $0x445afcc5; WORD $0x3032 // vcvtps2pd 48(%rdx,%rsi), %ymm0
	LONG $0x4c5afcc5; WORD $0x2032 // vcvtps2pd 32(%rdx,%rsi), %ymm1
	QUAD $0x00e9181d197de2c4; BYTE $0x00 // vbroadcastsd .LCPI10_0(%rip), %ymm3
	LONG $0xd359f5c5 // vmulpd %ymm3, %ymm1, %ymm2
	LONG $0xd3597dc5 // vmulpd %ymm3, %ymm0, %ymm10
	LONG $0xdb5905c5 // vmulpd %ymm3, %ymm15, %ymm11
	LONG $0xe3590dc5 // vmulpd %ymm3, %ymm14, %ymm12
	LONG $0x097d43c4; WORD $0x08e4 // vroundpd $8, %ymm12, %ymm12
	LONG $0x097d43c4; WORD $0x08db // vroundpd $8, %ymm11, %ymm11
	LONG $0x097d43c4; WORD $0x08ea // vroundpd $8, %ymm10, %ymm13
	LONG $0x097d63c4; WORD $0x08d2 // vroundpd $8, %ymm2, %ymm10
	QUAD $0x00e8bf15197de2c4; BYTE $0x00 // vbroadcastsd .LCPI10_1(%rip), %ymm2
	LONG $0xb8ade2c4; BYTE $0xca // vfmadd231pd %ymm2, %ymm10, %ymm1
	LONG $0xb895e2c4; BYTE $0xc2 // vfmadd231pd %ymm2, %ymm13, %ymm0
	LONG $0xb8a562c4; BYTE $0xfa // vfmadd231pd %ymm2, %ymm11, %ymm15
	LONG $0xb89d62c4; BYTE $0xf2 // vfmadd231pd %ymm2, %ymm12, %ymm14
	QUAD $0x00e89235197de2c4; BYTE $0x00 // vbroadcastsd .LCPI10_2(%rip), %ymm6
	LONG $0xb8a562c4; BYTE $0xfe // vfmadd231pd %ymm6, %ymm11, %ymm15
	LONG $0xb8ade2c4; BYTE $0xce // vfmadd231pd %ymm6, %ymm10, %ymm1
	LONG $0xd15afdc5 // vcvtpd2ps %ymm1, %xmm2
	LONG $0xb895e2c4; BYTE $0xc6 // vfmadd231pd %ymm6, %ymm13, %ymm0
	LONG $0xd85afdc5 // vcvtpd2ps %ymm0, %xmm3
	LONG $0x186de3c4; WORD $0x01d3 // vinsertf128 $1, %xmm3, %ymm2, %ymm2
	QUAD $0x00e8943d197de2c4; BYTE $0x00 // vbroadcastsd .LCPI10_3(%rip), %ymm7
	LONG $0xc7c2fdc5; BYTE $0x05 // vcmpnltpd %ymm7, %ymm0, %ymm0
	LONG $0xcfc2f5c5; BYTE $0x05 // vcmpnltpd %ymm7, %ymm1, %ymm1
	LONG $0xc06bf5c5 // vpackssdw %ymm0, %ymm1, %ymm0
	LONG $0x00fde3c4; WORD $0xd8c0 // vpermq $216, %ymm0, %ymm0
	QUAD $0x00e73305187d62c4; BYTE $0x00 // vbroadcastss .LCPI10_4(%rip), %ymm8
	LONG $0x4a3de3c4; WORD $0x00c2 // vblendvps %ymm0, %ymm2, %ymm8, %ymm0
	LONG $0xc85db4c5 // vminps %ymm0, %ymm9, %ymm1
	LONG $0xc159f4c5 // vmulps %ymm1, %ymm1, %ymm0
	QUAD $0x00e70015187de2c4; BYTE $0x00 // vbroadcastss .LCPI10_10(%rip), %ymm2
	QUAD $0x00e7cb05187d62c4; BYTE $0x00 // vbroadcastss .LCPI10_9(%rip), %ymm8
	LONG $0xa87dc2c4; BYTE $0xd0 // vfmadd213ps %ymm8, %ymm0, %ymm2
	QUAD $0x00e72925187de2c4; BYTE $0x00 // vbroadcastss .LCPI10_11(%rip), %ymm4
	LONG $0xa87de2c4; BYTE $0xd4 // vfmadd213ps %ymm4, %ymm0, %ymm2
	LONG $0xd259fcc5 // vmulps %ymm2, %ymm0, %ymm2
	QUAD $0x00e7ef1d187de2c4; BYTE $0x00 // vbroadcastss .LCPI10_13(%rip), %ymm3
	QUAD $0x00e7b605187d62c4; BYTE $0x00 // vbroadcastss .LCPI10_12(%rip), %ymm8
	LONG $0xa87dc2c4; BYTE $0xd8 // vfmadd213ps %ymm8, %ymm0, %ymm3
	QUAD $0x00e7c805187d62c4; BYTE $0x00 // vbroadcastss .LCPI10_14(%rip), %ymm8
	LONG $0xa87dc2c4; BYTE $0xd8 // vfmadd213ps %ymm8, %ymm0, %ymm3
	LONG $0xe859fcc5 // vmulps %ymm0, %ymm0, %ymm5
	QUAD $0x00e71225187de2c4; BYTE $0x00 // vbroadcastss .LCPI10_15(%rip), %ymm4
	LONG $0xa85dc2c4; BYTE $0xc1 // vfmadd213ps %ymm9, %ymm4, %ymm0
	LONG $0xb865e2c4; BYTE $0xc5 // vfmadd231ps %ymm5, %ymm3, %ymm0
	LONG $0x5a7dc1c4; BYTE $0xdf // vcvtpd2ps %ymm15, %xmm3
	LONG $0xb89d62c4; BYTE $0xf6 // vfmadd231pd %ymm6, %ymm12, %ymm14
	LONG $0x5a7dc1c4; BYTE $0xee // vcvtpd2ps %ymm14, %xmm5
	LONG $0x1865e3c4; WORD $0x01dd // vinsertf128 $1, %xmm5, %ymm3, %ymm3
	LONG $0xefc28dc5; BYTE $0x05 // vcmpnltpd %ymm7, %ymm14, %ymm5
	LONG $0xf7c205c5; BYTE $0x05 // vcmpnltpd %ymm7, %ymm15, %ymm14
	LONG $0xed6b8dc5 // vpackssdw %ymm5, %ymm14, %ymm5
	LONG $0x00fde3c4; WORD $0xd8ed // vpermq $216, %ymm5, %ymm5
	QUAD $0x00e68e35187de2c4; BYTE $0x00 // vbroadcastss .LCPI10_4(%rip), %ymm6
	LONG $0x4a4de3c4; WORD $0x50db // vblendvps %ymm5, %ymm3, %ymm6, %ymm3
	LONG $0xf35d34c5 // vminps %ymm3, %ymm9, %ymm14
	QUAD $0x00e7b735197de2c4; BYTE $0x00 // vbroadcastsd .LCPI10_6(%rip), %ymm6
	LONG $0xde5995c5 // vmulpd %ymm6, %ymm13, %ymm3
	LONG $0x097de3c4; WORD $0x09db // vroundpd $9, %ymm3, %ymm3
	QUAD $0x00e79c3d197de2c4; BYTE $0x00 // vbroadcastsd .LCPI10_7(%rip), %ymm7
	LONG $0xdf59e5c5 // vmulpd %ymm7, %ymm3, %ymm3
	LONG $0xdb5895c5 // vaddpd %ymm3, %ymm13, %ymm3
	LONG $0xee59adc5 // vmulpd %ymm6, %ymm10, %ymm5
	LONG $0x097de3c4; WORD $0x09ed // vroundpd $9, %ymm5, %ymm5
	LONG $0xef59d5c5 // vmulpd %ymm7, %ymm5, %ymm5
	LONG $0xed58adc5 // vaddpd %ymm5, %ymm10, %ymm5
	LONG $0xd6591dc5 // vmulpd %ymm6, %ymm12, %ymm10
	LONG $0x097d43c4; WORD $0x09d2 // vroundpd $9, %ymm10, %ymm10
	LONG $0xd7592dc5 // vmulpd %ymm7, %ymm10, %ymm10
	LONG $0x581d41c4; BYTE $0xe2 // vaddpd %ymm10, %ymm12, %ymm12
	LONG $0xd65925c5 // vmulpd %ymm6, %ymm11, %ymm10
	LONG $0x097d43c4; WORD $0x09d2 // vroundpd $9, %ymm10, %ymm10
	LONG $0xd7592dc5 // vmulpd %ymm7, %ymm10, %ymm10
	LONG $0x582541c4; BYTE $0xda // vaddpd %ymm10, %ymm11, %ymm11
	LONG $0x590c41c4; BYTE $0xd6 // vmulps %ymm14, %ymm14, %ymm10
	LONG $0x5a7d41c4; BYTE $0xdb // vcvtpd2ps %ymm11, %xmm11
	LONG $0x5a7d41c4; BYTE $0xe4 // vcvtpd2ps %ymm12, %xmm12
	LONG $0xed5afdc5 // vcvtpd2ps %ymm5, %xmm5
	LONG $0xdb5afdc5 // vcvtpd2ps %ymm3, %xmm3
	LONG $0x1855e3c4; WORD $0x01db // vinsertf128 $1, %xmm3, %ymm5, %ymm3
	QUAD $0x00e6ea35187de2c4; BYTE $0x00 // vbroadcastss .LCPI10_8(%rip), %ymm6
	LONG $0xde58e4c5 // vaddps %ymm6, %ymm3, %ymm3
	QUAD $0x00e5d92d187de2c4; BYTE $0x00 // vbroadcastss .LCPI10_10(%rip), %ymm5
	QUAD $0x00e6a43d187de2c4; BYTE $0x00 // vbroadcastss .LCPI10_9(%rip), %ymm7
	LONG $0xa82de2c4; BYTE $0xef // vfmadd213ps %ymm7, %ymm10, %ymm5
	QUAD $0x00e6023d187de2c4; BYTE $0x00 // vbroadcastss .LCPI10_11(%rip), %ymm7
	LONG $0xa82de2c4; BYTE $0xef // vfmadd213ps %ymm7, %ymm10, %ymm5
	LONG $0xed59acc5 // vmulps %ymm5, %ymm10, %ymm5
	LONG $0xa875e2c4; BYTE $0xd1 // vfmadd213ps %ymm1, %ymm1, %ymm2
	LONG $0x7c28fcc5; WORD $0x4024 // vmovaps 64(%rsp), %ymm7
	LONG $0xcf54e4c5 // vandps %ymm7, %ymm3, %ymm1
	LONG $0xcf76f5c5 // vpcmpeqd %ymm7, %ymm1, %ymm1
	LONG $0x4a7de3c4; WORD $0x10c2 // vblendvps %ymm1, %ymm2, %ymm0, %ymm0
	QUAD $0x00e6af0d187de2c4; BYTE $0x00 // vbroadcastss .LCPI10_13(%rip), %ymm1
	QUAD $0x00e67615187de2c4; BYTE $0x00 // vbroadcastss .LCPI10_12(%rip), %ymm2
	LONG $0xa82de2c4; BYTE $0xca // vfmadd213ps %ymm2, %ymm10, %ymm1
	LONG $0xa82dc2c4; BYTE $0xc8 // vfmadd213ps %ymm8, %ymm10, %ymm1
	LONG $0x592cc1c4; BYTE $0xd2 // vmulps %ymm10, %ymm10, %ymm2
	LONG $0xa85d42c4; BYTE $0xd1 // vfmadd213ps %ymm9, %ymm4, %ymm10
	LONG $0xb87562c4; BYTE $0xd2 // vfmadd231ps %ymm2, %ymm1, %ymm10
	LONG $0x1825c3c4; WORD $0x01cc // vinsertf128 $1, %xmm12, %ymm11, %ymm1
	LONG $0xce58f4c5 // vaddps %ymm6, %ymm1, %ymm1
	LONG $0xa80dc2c4; BYTE $0xee // vfmadd213ps %ymm14, %ymm14, %ymm5
	LONG $0xd754f4c5 // vandps %ymm7, %ymm1, %ymm2
	LONG $0xd776edc5 // vpcmpeqd %ymm7, %ymm2, %ymm2
	LONG $0x4a2de3c4; WORD $0x20d5 // vblendvps %ymm2, %ymm5, %ymm10, %ymm2
	LONG $0xf372e5c5; BYTE $0x1e // vpslld $30, %ymm3, %ymm3
	LONG $0x646ffdc5; WORD $0x2024 // vmovdqa 32(%rsp), %ymm4
	LONG $0xdcfee5c5 // vpaddd %ymm4, %ymm3, %ymm3
	LONG $0x2c6ffdc5; BYTE $0x24 // vmovdqa (%rsp), %ymm5
	LONG $0xdddbe5c5 // vpand %ymm5, %ymm3, %ymm3
	LONG $0xc0efe5c5 // vpxor %ymm0, %ymm3, %ymm0
	LONG $0xf172f5c5; BYTE $0x1e // vpslld $30, %ymm1, %ymm1
	LONG $0xccfef5c5 // vpaddd %ymm4, %ymm1, %ymm1
	LONG $0xcddbf5c5 // vpand %ymm5, %ymm1, %ymm1
	LONG $0xcaeff5c5 // vpxor %ymm2, %ymm1, %ymm1
	LONG $0x447ffdc5; WORD $0x2031 // vmovdqa %ymm0, 32(%rcx,%rsi)
	LONG $0x0c7ffdc5; BYTE $0x31 // vmovdqa %ymm1, (%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfd4b850f; WORD $0xffff // jne .LBB10_2
	WORD $0x8948; BYTE $0xec // movq %rbp, %rsp
	BYTE $0x5d // popq %rbp
	// .LBB10_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// tanh_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x01c58e0f; WORD $0x0000 // jle .LBB11_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0xe0e48348 // andq $-32, %rsp
	LONG $0x40ec8348 // subq $64, %rsp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00e5d305187de2c4; BYTE $0x00 // vbroadcastss .LCPI11_0(%rip), %ymm0
	QUAD $0x00e4b60d187de2c4; BYTE $0x00 // vbroadcastss .LCPI11_13(%rip), %ymm1
	LONG $0x0c29fcc5; BYTE $0x24 // vmovaps %ymm1, (%rsp)
	QUAD $0x00e53c0d187de2c4; BYTE $0x00 // vbroadcastss .LCPI11_16(%rip), %ymm1
	QUAD $0x00e55335187d62c4; BYTE $0x00 // vbroadcastss .LCPI11_9(%rip), %ymm14
	QUAD $0x00e4c23d187d62c4; BYTE $0x00 // vbroadcastss .LCPI11_10(%rip), %ymm15
	QUAD $0x00e4ed2d187d62c4; BYTE $0x00 // vbroadcastss .LCPI11_12(%rip), %ymm13
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB11_2:
	LONG $0x1c28fcc5; BYTE $0x32 // vmovaps (%rdx,%rsi), %ymm3
	LONG $0x5428fcc5; WORD $0x2032 // vmovaps 32(%rdx,%rsi), %ymm2
	LONG $0xe854ecc5 // vandps %ymm0, %ymm2, %ymm5
	LONG $0xf054e4c5 // vandps %ymm0, %ymm3, %ymm6
	QUAD $0x00e46c3d187de2c4; BYTE $0x00 // vbroadcastss .LCPI11_1(%rip), %ymm7
	LONG $0xf759ccc5 // vmulps %ymm7, %ymm6, %ymm6
	LONG $0xef59d4c5 // vmulps %ymm7, %ymm5, %ymm5
	QUAD $0x00e4833d187de2c4; BYTE $0x00 // vbroadcastss .LCPI11_2(%rip), %ymm7
	LONG $0xcd5f44c5 // vmaxps %ymm5, %ymm7, %ymm9
	LONG $0xfe5fc4c5 // vmaxps %ymm6, %ymm7, %ymm7
	QUAD $0x00e5322d187de2c4; BYTE $0x00 // vbroadcastss .LCPI11_3(%rip), %ymm5
	LONG $0xf528fcc5 // vmovaps %ymm5, %ymm6
	QUAD $0x00e47d25187de2c4; BYTE $0x00 // vbroadcastss .LCPI11_4(%rip), %ymm4
	LONG $0xaa45e2c4; BYTE $0xf4 // vfmsub213ps %ymm4, %ymm7, %ymm6
	LONG $0xaa35e2c4; BYTE $0xec // vfmsub213ps %ymm4, %ymm9, %ymm5
	LONG $0xc45854c5 // vaddps %ymm4, %ymm5, %ymm8
	LONG $0xd4584cc5 // vaddps %ymm4, %ymm6, %ymm10
	QUAD $0x00e5521d187d62c4; BYTE $0x00 // vbroadcastss .LCPI11_5(%rip), %ymm11
	LONG $0xb82dc2c4; BYTE $0xfb // vfmadd231ps %ymm11, %ymm10, %ymm7
	LONG $0xb83d42c4; BYTE $0xcb // vfmadd231ps %ymm11, %ymm8, %ymm9
	QUAD $0x00e42b1d187d62c4; BYTE $0x00 // vbroadcastss .LCPI11_6(%rip), %ymm11
	LONG $0xb82542c4; BYTE $0xc8 // vfmadd231ps %ymm8, %ymm11, %ymm9
	LONG $0xb825c2c4; BYTE $0xfa // vfmadd231ps %ymm10, %ymm11, %ymm7
	QUAD $0x00e4f025187d62c4; BYTE $0x00 // vbroadcastss .LCPI11_8(%rip), %ymm12
	LONG $0x287c41c4; BYTE $0xc4 // vmovaps %ymm12, %ymm8
	QUAD $0x00e47e1d187d62c4; BYTE $0x00 // vbroadcastss .LCPI11_7(%rip), %ymm11
	LONG $0xa83542c4; BYTE $0xc3 // vfmadd213ps %ymm11, %ymm9, %ymm8
	LONG $0xa83542c4; BYTE $0xc6 // vfmadd213ps %ymm14, %ymm9, %ymm8
	LONG $0xa83542c4; BYTE $0xc7 // vfmadd213ps %ymm15, %ymm9, %ymm8
	QUAD $0x00e47e25187de2c4; BYTE $0x00 // vbroadcastss .LCPI11_11(%rip), %ymm4
	LONG $0xa83562c4; BYTE $0xc4 // vfmadd213ps %ymm4, %ymm9, %ymm8
	LONG $0xa83542c4; BYTE $0xc5 // vfmadd213ps %ymm13, %ymm9, %ymm8
	LONG $0x593441c4; BYTE $0xd1 // vmulps %ymm9, %ymm9, %ymm10
	LONG $0xa83d42c4; BYTE $0xd1 // vfmadd213ps %ymm9, %ymm8, %ymm10
	LONG $0xa84542c4; BYTE $0xe3 // vfmadd213ps %ymm11, %ymm7, %ymm12
	LONG $0xa84542c4; BYTE $0xe6 // vfmadd213ps %ymm14, %ymm7, %ymm12
	LONG $0xa84542c4; BYTE $0xe7 // vfmadd213ps %ymm15, %ymm7, %ymm12
	LONG $0xa84562c4; BYTE $0xe4 // vfmadd213ps %ymm4, %ymm7, %ymm12
	LONG $0xa84542c4; BYTE $0xe5 // vfmadd213ps %ymm13, %ymm7, %ymm12
	LONG $0xcf5944c5 // vmulps %ymm7, %ymm7, %ymm9
	LONG $0xa81d62c4; BYTE $0xcf // vfmadd213ps %ymm7, %ymm12, %ymm9
	LONG $0xf672cdc5; BYTE $0x17 // vpslld $23, %ymm6, %ymm6
	LONG $0x246ffdc5; BYTE $0x24 // vmovdqa (%rsp), %ymm4
	LONG $0xf4fecdc5 // vpaddd %ymm4, %ymm6, %ymm6
	QUAD $0x00e3b505187d62c4; BYTE $0x00 // vbroadcastss .LCPI11_14(%rip), %ymm8
	LONG $0xfe58bcc5 // vaddps %ymm6, %ymm8, %ymm7
	LONG $0xb84dc2c4; BYTE $0xf9 // vfmadd231ps %ymm9, %ymm6, %ymm7
	LONG $0xf572d5c5; BYTE $0x17 // vpslld $23, %ymm5, %ymm5
	LONG $0xecfed5c5 // vpaddd %ymm4, %ymm5, %ymm5
	LONG $0xf558bcc5 // vaddps %ymm5, %ymm8, %ymm6
	LONG $0xb855c2c4; BYTE $0xf2 // vfmadd231ps %ymm10, %ymm5, %ymm6
	LONG $0xe854ccc5 // vandps %ymm0, %ymm6, %ymm5
	QUAD $0x00e3c925187de2c4; BYTE $0x00 // vbroadcastss .LCPI11_15(%rip), %ymm4
	LONG $0xf458ccc5 // vaddps %ymm4, %ymm6, %ymm6
	LONG $0xee5ed4c5 // vdivps %ymm6, %ymm5, %ymm5
	LONG $0xf054c4c5 // vandps %ymm0, %ymm7, %ymm6
	LONG $0xfc58c4c5 // vaddps %ymm4, %ymm7, %ymm7
	LONG $0xf75eccc5 // vdivps %ymm7, %ymm6, %ymm6
	LONG $0xd954e4c5 // vandps %ymm1, %ymm3, %ymm3
	LONG $0xde56e4c5 // vorps %ymm6, %ymm3, %ymm3
	LONG $0xd154ecc5 // vandps %ymm1, %ymm2, %ymm2
	LONG $0xd556ecc5 // vorps %ymm5, %ymm2, %ymm2
	LONG $0x1c29fcc5; BYTE $0x31 // vmovaps %ymm3, (%rcx,%rsi)
	LONG $0x5429fcc5; WORD $0x2031 // vmovaps %ymm2, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfe9d850f; WORD $0xffff // jne .LBB11_2
	WORD $0x8948; BYTE $0xec // movq %rbp, %rsp
	BYTE $0x5d // popq %rbp
	// .LBB11_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// erf_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x03f58e0f; WORD $0x0000 // jle .LBB12_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0xe0e48348 // andq $-32, %rsp
	LONG $0x80ec8148; WORD $0x0000; BYTE $0x00 // subq $128, %rsp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00e3f005187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_0(%rip), %ymm0
	LONG $0x4429fcc5; WORD $0x2024 // vmovaps %ymm0, 32(%rsp)
	QUAD $0x00e36105187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_19(%rip), %ymm0
	LONG $0x0429fcc5; BYTE $0x24 // vmovaps %ymm0, (%rsp)
	QUAD $0x00e3733d187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_28(%rip), %ymm15
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB12_2:
	LONG $0x2c28fcc5; BYTE $0x32 // vmovaps (%rdx,%rsi), %ymm5
	LONG $0x7428fcc5; WORD $0x2032 // vmovaps 32(%rdx,%rsi), %ymm6
	LONG $0x4428fcc5; WORD $0x2024 // vmovaps 32(%rsp), %ymm0
	LONG $0xf854ccc5 // vandps %ymm0, %ymm6, %ymm7
	LONG $0xc054d4c5 // vandps %ymm0, %ymm5, %ymm0
	LONG $0x4429fcc5; WORD $0x4024 // vmovaps %ymm0, 64(%rsp)
	LONG $0xd6594cc5 // vmulps %ymm6, %ymm6, %ymm10
	QUAD $0x00e3440d187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_2(%rip), %ymm9
	QUAD $0x00e2772d187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_1(%rip), %ymm13
	LONG $0xa82d42c4; BYTE $0xcd // vfmadd213ps %ymm13, %ymm10, %ymm9
	QUAD $0x00e2ed0d187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_3(%rip), %ymm1
	LONG $0xa82d62c4; BYTE $0xc9 // vfmadd213ps %ymm1, %ymm10, %ymm9
	QUAD $0x00e26f05187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_4(%rip), %ymm0
	LONG $0xa82d62c4; BYTE $0xc8 // vfmadd213ps %ymm0, %ymm10, %ymm9
	QUAD $0x00e2d505187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_5(%rip), %ymm0
	LONG $0xa82d62c4; BYTE $0xc8 // vfmadd213ps %ymm0, %ymm10, %ymm9
	QUAD $0x00e2ab05187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_6(%rip), %ymm8
	LONG $0xa82d42c4; BYTE $0xc8 // vfmadd213ps %ymm8, %ymm10, %ymm9
	QUAD $0x00e25105187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_7(%rip), %ymm0
	LONG $0xa82d62c4; BYTE $0xc8 // vfmadd213ps %ymm0, %ymm10, %ymm9
	QUAD $0x00e30b05187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_8(%rip), %ymm0
	LONG $0xa82d62c4; BYTE $0xc8 // vfmadd213ps %ymm0, %ymm10, %ymm9
	QUAD $0x00e2bd05187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_9(%rip), %ymm0
	LONG $0xd75d7cc5 // vminps %ymm7, %ymm0, %ymm10
	QUAD $0x00e35025187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_11(%rip), %ymm12
	QUAD $0x00e2430d187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_10(%rip), %ymm1
	LONG $0xa82d62c4; BYTE $0xe1 // vfmadd213ps %ymm1, %ymm10, %ymm12
	QUAD $0x00e2d105187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_12(%rip), %ymm0
	LONG $0xa82d62c4; BYTE $0xe0 // vfmadd213ps %ymm0, %ymm10, %ymm12
	QUAD $0x00e31b05187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_13(%rip), %ymm0
	LONG $0xa82d62c4; BYTE $0xe0 // vfmadd213ps %ymm0, %ymm10, %ymm12
	QUAD $0x00e2fd05187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_14(%rip), %ymm0
	LONG $0xa82d62c4; BYTE $0xe0 // vfmadd213ps %ymm0, %ymm10, %ymm12
	QUAD $0x00e2c305187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_15(%rip), %ymm0
	LONG $0xa82d62c4; BYTE $0xe0 // vfmadd213ps %ymm0, %ymm10, %ymm12
	QUAD $0x00e2e505187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_16(%rip), %ymm0
	LONG $0xa82d62c4; BYTE $0xe0 // vfmadd213ps %ymm0, %ymm10, %ymm12
	QUAD $0x00e23705187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_17(%rip), %ymm0
	LONG $0xa82d62c4; BYTE $0xe0 // vfmadd213ps %ymm0, %ymm10, %ymm12
	LONG $0x1c28fcc5; BYTE $0x24 // vmovaps (%rsp), %ymm3
	LONG $0xd3572cc5 // vxorps %ymm3, %ymm10, %ymm10
	LONG $0x591c41c4; BYTE $0xd2 // vmulps %ymm10, %ymm12, %ymm10
	QUAD $0x00e2630d187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_20(%rip), %ymm1
	LONG $0x5f7441c4; BYTE $0xd2 // vmaxps %ymm10, %ymm1, %ymm10
	QUAD $0x00e26d0d187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_21(%rip), %ymm1
	LONG $0x5d7441c4; BYTE $0xe2 // vminps %ymm10, %ymm1, %ymm12
	QUAD $0x00e26715187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_22(%rip), %ymm10
	QUAD $0x00e1b615187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_23(%rip), %ymm2
	LONG $0xaa1d62c4; BYTE $0xd2 // vfmsub213ps %ymm2, %ymm12, %ymm10
	LONG $0xda582cc5 // vaddps %ymm2, %ymm10, %ymm11
	QUAD $0x00e29405187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_24(%rip), %ymm8
	LONG $0xb82542c4; BYTE $0xe0 // vfmadd231ps %ymm8, %ymm11, %ymm12
	QUAD $0x00e1720d187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_25(%rip), %ymm1
	LONG $0xb87542c4; BYTE $0xe3 // vfmadd231ps %ymm11, %ymm1, %ymm12
	QUAD $0x00e23c1d187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_27(%rip), %ymm11
	QUAD $0x00e1cf25187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_26(%rip), %ymm4
	LONG $0xa81d62c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm12, %ymm11
	LONG $0xa81d42c4; BYTE $0xdf // vfmadd213ps %ymm15, %ymm12, %ymm11
	QUAD $0x00e1502d187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_29(%rip), %ymm13
	LONG $0xa81d42c4; BYTE $0xdd // vfmadd213ps %ymm13, %ymm12, %ymm11
	QUAD $0x00e1c605187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_30(%rip), %ymm8
	LONG $0xa81d42c4; BYTE $0xd8 // vfmadd213ps %ymm8, %ymm12, %ymm11
	QUAD $0x00e16825187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_31(%rip), %ymm4
	LONG $0xa81d62c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm12, %ymm11
	LONG $0x591c41c4; BYTE $0xf4 // vmulps %ymm12, %ymm12, %ymm14
	LONG $0xa82542c4; BYTE $0xf4 // vfmadd213ps %ymm12, %ymm11, %ymm14
	LONG $0x4c28fcc5; WORD $0x4024 // vmovaps 64(%rsp), %ymm1
	QUAD $0x00e18e1d187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_9(%rip), %ymm11
	LONG $0xd95d24c5 // vminps %ymm1, %ymm11, %ymm11
	QUAD $0x00e22125187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_11(%rip), %ymm12
	QUAD $0x00e11405187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_10(%rip), %ymm0
	LONG $0xa82562c4; BYTE $0xe0 // vfmadd213ps %ymm0, %ymm11, %ymm12
	QUAD $0x00e1a205187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_12(%rip), %ymm0
	LONG $0xa82562c4; BYTE $0xe0 // vfmadd213ps %ymm0, %ymm11, %ymm12
	QUAD $0x00e1ec05187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_13(%rip), %ymm0
	LONG $0xa82562c4; BYTE $0xe0 // vfmadd213ps %ymm0, %ymm11, %ymm12
	QUAD $0x00e1ce05187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_14(%rip), %ymm0
	LONG $0xa82562c4; BYTE $0xe0 // vfmadd213ps %ymm0, %ymm11, %ymm12
	QUAD $0x00e19405187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_15(%rip), %ymm0
	LONG $0xa82562c4; BYTE $0xe0 // vfmadd213ps %ymm0, %ymm11, %ymm12
	QUAD $0x00e1b605187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_16(%rip), %ymm0
	LONG $0xa82562c4; BYTE $0xe0 // vfmadd213ps %ymm0, %ymm11, %ymm12
	QUAD $0x00e10805187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_17(%rip), %ymm0
	LONG $0xa82562c4; BYTE $0xe0 // vfmadd213ps %ymm0, %ymm11, %ymm12
	LONG $0xdb5724c5 // vxorps %ymm3, %ymm11, %ymm11
	LONG $0x591c41c4; BYTE $0xdb // vmulps %ymm11, %ymm12, %ymm11
	QUAD $0x00e06905187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_18(%rip), %ymm0
	LONG $0xe0580cc5 // vaddps %ymm0, %ymm14, %ymm12
	LONG $0x722dc1c4; WORD $0x17f2 // vpslld $23, %ymm10, %ymm10
	LONG $0xfe2d41c4; BYTE $0xd4 // vpaddd %ymm12, %ymm10, %ymm10
	LONG $0x984d62c4; BYTE $0xce // vfmadd132ps %ymm6, %ymm6, %ymm9
	LONG $0xf8c2c4c5; BYTE $0x05 // vcmpnltps %ymm0, %ymm7, %ymm7
	QUAD $0x00e11725187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_20(%rip), %ymm12
	LONG $0x5f1c41c4; BYTE $0xdb // vmaxps %ymm11, %ymm12, %ymm11
	QUAD $0x00e12125187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_21(%rip), %ymm12
	LONG $0x5d1c41c4; BYTE $0xdb // vminps %ymm11, %ymm12, %ymm11
	LONG $0x5c7c41c4; BYTE $0xd2 // vsubps %ymm10, %ymm0, %ymm10
	LONG $0xf354ccc5 // vandps %ymm3, %ymm6, %ymm6
	LONG $0xf656acc5 // vorps %ymm6, %ymm10, %ymm6
	QUAD $0x00e10e15187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_22(%rip), %ymm10
	LONG $0xaa2562c4; BYTE $0xd2 // vfmsub213ps %ymm2, %ymm11, %ymm10
	LONG $0x4a35e3c4; WORD $0x70f6 // vblendvps %ymm7, %ymm6, %ymm9, %ymm6
	LONG $0xfa58acc5 // vaddps %ymm2, %ymm10, %ymm7
	QUAD $0x00e13e15187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_24(%rip), %ymm2
	LONG $0xb84562c4; BYTE $0xda // vfmadd231ps %ymm2, %ymm7, %ymm11
	QUAD $0x00e01c15187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_25(%rip), %ymm2
	LONG $0xb86d62c4; BYTE $0xdf // vfmadd231ps %ymm7, %ymm2, %ymm11
	QUAD $0x00e0e63d187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_27(%rip), %ymm7
	QUAD $0x00e07915187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_26(%rip), %ymm2
	LONG $0xa825e2c4; BYTE $0xfa // vfmadd213ps %ymm2, %ymm11, %ymm7
	LONG $0xa825c2c4; BYTE $0xff // vfmadd213ps %ymm15, %ymm11, %ymm7
	LONG $0xa825c2c4; BYTE $0xfd // vfmadd213ps %ymm13, %ymm11, %ymm7
	LONG $0xa825c2c4; BYTE $0xf8 // vfmadd213ps %ymm8, %ymm11, %ymm7
	LONG $0xa825e2c4; BYTE $0xfc // vfmadd213ps %ymm4, %ymm11, %ymm7
	LONG $0x592441c4; BYTE $0xcb // vmulps %ymm11, %ymm11, %ymm9
	LONG $0xa84542c4; BYTE $0xcb // vfmadd213ps %ymm11, %ymm7, %ymm9
	LONG $0xfd59d4c5 // vmulps %ymm5, %ymm5, %ymm7
	QUAD $0x00e0711d187d62c4; BYTE $0x00 // vbroadcastss .LCPI12_2(%rip), %ymm11
	QUAD $0x00dfa415187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_1(%rip), %ymm2
	LONG $0xa84562c4; BYTE $0xda // vfmadd213ps %ymm2, %ymm7, %ymm11
	QUAD $0x00e01a15187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_3(%rip), %ymm2
	LONG $0xa84562c4; BYTE $0xda // vfmadd213ps %ymm2, %ymm7, %ymm11
	QUAD $0x00df9c15187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_4(%rip), %ymm2
	LONG $0xa84562c4; BYTE $0xda // vfmadd213ps %ymm2, %ymm7, %ymm11
	QUAD $0x00e00215187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_5(%rip), %ymm2
	LONG $0xa84562c4; BYTE $0xda // vfmadd213ps %ymm2, %ymm7, %ymm11
	QUAD $0x00dfd815187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_6(%rip), %ymm2
	LONG $0xa84562c4; BYTE $0xda // vfmadd213ps %ymm2, %ymm7, %ymm11
	QUAD $0x00df7e15187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_7(%rip), %ymm2
	LONG $0xa84562c4; BYTE $0xda // vfmadd213ps %ymm2, %ymm7, %ymm11
	QUAD $0x00e03815187de2c4; BYTE $0x00 // vbroadcastss .LCPI12_8(%rip), %ymm2
	LONG $0xa84562c4; BYTE $0xda // vfmadd213ps %ymm2, %ymm7, %ymm11
	LONG $0xf858b4c5 // vaddps %ymm0, %ymm9, %ymm7
	LONG $0x7235c1c4; WORD $0x17f2 // vpslld $23, %ymm10, %ymm9
	LONG $0xfffeb5c5 // vpaddd %ymm7, %ymm9, %ymm7
	LONG $0x985562c4; BYTE $0xdd // vfmadd132ps %ymm5, %ymm5, %ymm11
	LONG $0xff5cfcc5 // vsubps %ymm7, %ymm0, %ymm7
	LONG $0xdb54d4c5 // vandps %ymm3, %ymm5, %ymm3
	LONG $0xdf56e4c5 // vorps %ymm7, %ymm3, %ymm3
	LONG $0xe8c2f4c5; BYTE $0x05 // vcmpnltps %ymm0, %ymm1, %ymm5
	LONG $0x4a25e3c4; WORD $0x50db // vblendvps %ymm5, %ymm3, %ymm11, %ymm3
	LONG $0x1c29fcc5; BYTE $0x31 // vmovaps %ymm3, (%rcx,%rsi)
	LONG $0x7429fcc5; WORD $0x2031 // vmovaps %ymm6, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfc5d850f; WORD $0xffff // jne .LBB12_2
	WORD $0x8948; BYTE $0xec // movq %rbp, %rsp
	BYTE $0x5d // popq %rbp
	// .LBB12_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// logistic:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x01e08e0f; WORD $0x0000 // jle .LBB13_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00df6b05187de2c4; BYTE $0x00 // vbroadcastss .LCPI13_0(%rip), %ymm0
	QUAD $0x00df162d187de2c4; BYTE $0x00 // vbroadcastss .LCPI13_5(%rip), %ymm5
	QUAD $0x00dfc10d187d62c4; BYTE $0x00 // vbroadcastss .LCPI13_9(%rip), %ymm9
	QUAD $0x00dee81d187d62c4; BYTE $0x00 // vbroadcastss .LCPI13_11(%rip), %ymm11
	QUAD $0x00df6325187d62c4; BYTE $0x00 // vbroadcastss .LCPI13_12(%rip), %ymm12
	QUAD $0x00df0a2d187d62c4; BYTE $0x00 // vbroadcastss .LCPI13_13(%rip), %ymm13
	QUAD $0x00df0d35587d62c4; BYTE $0x00 // vpbroadcastd .LCPI13_14(%rip), %ymm14
	QUAD $0x00de983d187d62c4; BYTE $0x00 // vbroadcastss .LCPI13_15(%rip), %ymm15
	QUAD $0x00de8f0d587de2c4; BYTE $0x00 // vpbroadcastd .LCPI13_15(%rip), %ymm1
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB13_2:
	LONG $0x1428fcc5; BYTE $0x32 // vmovaps (%rdx,%rsi), %ymm2
	LONG $0x5c28fcc5; WORD $0x2032 // vmovaps 32(%rdx,%rsi), %ymm3
	LONG $0xe057ecc5 // vxorps %ymm0, %ymm2, %ymm4
	LONG $0xf057e4c5 // vxorps %ymm0, %ymm3, %ymm6
	QUAD $0x00df2c3d187de2c4; BYTE $0x00 // vbroadcastss .LCPI13_1(%rip), %ymm7
	LONG $0xd2c2c4c5; BYTE $0x05 // vcmpnltps %ymm2, %ymm7, %ymm2
	LONG $0xdbc2c4c5; BYTE $0x05 // vcmpnltps %ymm3, %ymm7, %ymm3
	QUAD $0x00df593d187de2c4; BYTE $0x00 // vbroadcastss .LCPI13_2(%rip), %ymm7
	LONG $0x4a45e3c4; WORD $0x30de // vblendvps %ymm3, %ymm6, %ymm7, %ymm3
	LONG $0x4a45e3c4; WORD $0x20d4 // vblendvps %ymm2, %ymm4, %ymm7, %ymm2
	QUAD $0x00df0025187de2c4; BYTE $0x00 // vbroadcastss .LCPI13_3(%rip), %ymm4
	LONG $0xf25ddcc5 // vminps %ymm2, %ymm4, %ymm6
	LONG $0xdb5ddcc5 // vminps %ymm3, %ymm4, %ymm3
	QUAD $0x00df1b15187de2c4; BYTE $0x00 // vbroadcastss .LCPI13_4(%rip), %ymm2
	LONG $0xe228fcc5 // vmovaps %ymm2, %ymm4
	LONG $0xaa65e2c4; BYTE $0xe5 // vfmsub213ps %ymm5, %ymm3, %ymm4
	LONG $0xaa4de2c4; BYTE $0xd5 // vfmsub213ps %ymm5, %ymm6, %ymm2
	LONG $0xfd58ecc5 // vaddps %ymm5, %ymm2, %ymm7
	LONG $0xc5585cc5 // vaddps %ymm5, %ymm4, %ymm8
	QUAD $0x00df4415187d62c4; BYTE $0x00 // vbroadcastss .LCPI13_6(%rip), %ymm10
	LONG $0xb83dc2c4; BYTE $0xda // vfmadd231ps %ymm10, %ymm8, %ymm3
	LONG $0xb845c2c4; BYTE $0xf2 // vfmadd231ps %ymm10, %ymm7, %ymm6
	QUAD $0x00de1d15187d62c4; BYTE $0x00 // vbroadcastss .LCPI13_7(%rip), %ymm10
	LONG $0xb82de2c4; BYTE $0xf7 // vfmadd231ps %ymm7, %ymm10, %ymm6
	LONG $0xb82dc2c4; BYTE $0xd8 // vfmadd231ps %ymm8, %ymm10, %ymm3
	LONG $0xcf297cc5 // vmovaps %ymm9, %ymm7
	QUAD $0x00de7a15187d62c4; BYTE $0x00 // vbroadcastss .LCPI13_8(%rip), %ymm10
	LONG $0xa865c2c4; BYTE $0xfa // vfmadd213ps %ymm10, %ymm3, %ymm7
	LONG $0x287c41c4; BYTE $0xc1 // vmovaps %ymm9, %ymm8
	LONG $0xa84d42c4; BYTE $0xc2 // vfmadd213ps %ymm10, %ymm6, %ymm8
	QUAD $0x00de7e15187d62c4; BYTE $0x00 // vbroadcastss .LCPI13_10(%rip), %ymm10
	LONG $0xa84d42c4; BYTE $0xc2 // vfmadd213ps %ymm10, %ymm6, %ymm8
	LONG $0xa865c2c4; BYTE $0xfa // vfmadd213ps %ymm10, %ymm3, %ymm7
	LONG $0xa865c2c4; BYTE $0xfb // vfmadd213ps %ymm11, %ymm3, %ymm7
	LONG $0xa84d42c4; BYTE $0xc3 // vfmadd213ps %ymm11, %ymm6, %ymm8
	LONG $0xa84d42c4; BYTE $0xc4 // vfmadd213ps %ymm12, %ymm6, %ymm8
	LONG $0xa865c2c4; BYTE $0xfc // vfmadd213ps %ymm12, %ymm3, %ymm7
	LONG $0xa865c2c4; BYTE $0xfd // vfmadd213ps %ymm13, %ymm3, %ymm7
	LONG $0xa84d42c4; BYTE $0xc5 // vfmadd213ps %ymm13, %ymm6, %ymm8
	LONG $0xd6594cc5 // vmulps %ymm6, %ymm6, %ymm10
	LONG $0xa83d62c4; BYTE $0xd6 // vfmadd213ps %ymm6, %ymm8, %ymm10
	LONG $0xf2fe8dc5 // vpaddd %ymm2, %ymm14, %ymm6
	LONG $0xc35964c5 // vmulps %ymm3, %ymm3, %ymm8
	LONG $0xa84562c4; BYTE $0xc3 // vfmadd213ps %ymm3, %ymm7, %ymm8
	LONG $0xdcfe8dc5 // vpaddd %ymm4, %ymm14, %ymm3
	LONG $0xe372e5c5; BYTE $0x01 // vpsrad $1, %ymm3, %ymm3
	LONG $0xe672cdc5; BYTE $0x01 // vpsrad $1, %ymm6, %ymm6
	LONG $0x583cc1c4; BYTE $0xff // vaddps %ymm15, %ymm8, %ymm7
	LONG $0x582c41c4; BYTE $0xc7 // vaddps %ymm15, %ymm10, %ymm8
	LONG $0xf372adc5; BYTE $0x17 // vpslld $23, %ymm3, %ymm10
	LONG $0xd1fe2dc5 // vpaddd %ymm1, %ymm10, %ymm10
	LONG $0xff59acc5 // vmulps %ymm7, %ymm10, %ymm7
	LONG $0xf672adc5; BYTE $0x17 // vpslld $23, %ymm6, %ymm10
	LONG $0xd1fe2dc5 // vpaddd %ymm1, %ymm10, %ymm10
	LONG $0x593c41c4; BYTE $0xc2 // vmulps %ymm10, %ymm8, %ymm8
	LONG $0xd6faedc5 // vpsubd %ymm6, %ymm2, %ymm2
	LONG $0xdbfaddc5 // vpsubd %ymm3, %ymm4, %ymm3
	LONG $0xf272edc5; BYTE $0x17 // vpslld $23, %ymm2, %ymm2
	LONG $0xd1feedc5 // vpaddd %ymm1, %ymm2, %ymm2
	LONG $0xd259bcc5 // vmulps %ymm2, %ymm8, %ymm2
	LONG $0xf372e5c5; BYTE $0x17 // vpslld $23, %ymm3, %ymm3
	LONG $0xd9fee5c5 // vpaddd %ymm1, %ymm3, %ymm3
	LONG $0xdb59c4c5 // vmulps %ymm3, %ymm7, %ymm3
	LONG $0xdb5884c5 // vaddps %ymm3, %ymm15, %ymm3
	LONG $0xdb5e84c5 // vdivps %ymm3, %ymm15, %ymm3
	LONG $0xd25884c5 // vaddps %ymm2, %ymm15, %ymm2
	LONG $0xd25e84c5 // vdivps %ymm2, %ymm15, %ymm2
	LONG $0x1429fcc5; BYTE $0x31 // vmovaps %ymm2, (%rcx,%rsi)
	LONG $0x5c29fcc5; WORD $0x2031 // vmovaps %ymm3, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfe8f850f; WORD $0xffff // jne .LBB13_2
	BYTE $0x5d // popq %rbp
	// .LBB13_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16

	// sign:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x787e // jle .LBB14_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	QUAD $0x00dd6b0d187de2c4; BYTE $0x00 // vbroadcastss .LCPI14_0(%rip), %ymm1
	QUAD $0x00dcce15187de2c4; BYTE $0x00 // vbroadcastss .LCPI14_1(%rip), %ymm2
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB14_2:
	LONG $0x1c28fcc5; BYTE $0x32 // vmovaps (%rdx,%rsi), %ymm3
	LONG $0x6428fcc5; WORD $0x2032 // vmovaps 32(%rdx,%rsi), %ymm4
	LONG $0xe8c2e4c5; BYTE $0x0c // vcmpneq_oqps %ymm0, %ymm3, %ymm5
	LONG $0xf0c2dcc5; BYTE $0x0c // vcmpneq_oqps %ymm0, %ymm4, %ymm6
	LONG $0xf954e4c5 // vandps %ymm1, %ymm3, %ymm7
	LONG $0xfa56c4c5 // vorps %ymm2, %ymm7, %ymm7
	LONG $0xc1545cc5 // vandps %ymm1, %ymm4, %ymm8
	LONG $0xc2563cc5 // vorps %ymm2, %ymm8, %ymm8
	LONG $0x4a5dc3c4; WORD $0x60e0 // vblendvps %ymm6, %ymm8, %ymm4, %ymm4
	LONG $0x4a65e3c4; WORD $0x50df // vblendvps %ymm5, %ymm7, %ymm3, %ymm3
	LONG $0x1c29fcc5; BYTE $0x31 // vmovaps %ymm3, (%rcx,%rsi)
	LONG $0x6429fcc5; WORD $0x2031 // vmovaps %ymm4, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xbb75 // jne .LBB14_2
	BYTE $0x5d // popq %rbp
	// .LBB14_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16

	// floor_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x367e // jle .LBB15_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB15_2:
	QUAD $0x09203244087de3c4 // vroundps $9, 32(%rdx,%rsi), %ymm0
	LONG $0x087de3c4; WORD $0x320c; BYTE $0x09 // vroundps $9, (%rdx,%rsi), %ymm1
	LONG $0x0c29fcc5; BYTE $0x31 // vmovaps %ymm1, (%rcx,%rsi)
	LONG $0x4429fcc5; WORD $0x2031 // vmovaps %ymm0, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xdd75 // jne .LBB15_2
	BYTE $0x5d // popq %rbp
	// .LBB15_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16

	// ceil_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x367e // jle .LBB16_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB16_2:
	QUAD $0x0a203244087de3c4 // vroundps $10, 32(%rdx,%rsi), %ymm0
	LONG $0x087de3c4; WORD $0x320c; BYTE $0x0a // vroundps $10, (%rdx,%rsi), %ymm1
	LONG $0x0c29fcc5; BYTE $0x31 // vmovaps %ymm1, (%rcx,%rsi)
	LONG $0x4429fcc5; WORD $0x2031 // vmovaps %ymm0, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xdd75 // jne .LBB16_2
	BYTE $0x5d // popq %rbp
	// .LBB16_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16

	// round_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x367e // jle .LBB17_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB17_2:
	QUAD $0x08203244087de3c4 // vroundps $8, 32(%rdx,%rsi), %ymm0
	LONG $0x087de3c4; WORD $0x320c; BYTE $0x08 // vroundps $8, (%rdx,%rsi), %ymm1
	LONG $0x0c29fcc5; BYTE $0x31 // vmovaps %ymm1, (%rcx,%rsi)
	LONG $0x4429fcc5; WORD $0x2031 // vmovaps %ymm0, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xdd75 // jne .LBB17_2
	BYTE $0x5d // popq %rbp
	// .LBB17_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16

	// finite:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x447e // jle .LBB18_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	// .LBB18_2:
	LONG $0x0c28fcc5; BYTE $0x32 // vmovaps (%rdx,%rsi), %ymm1
	LONG $0x5428fcc5; WORD $0x2032 // vmovaps 32(%rdx,%rsi), %ymm2
	LONG $0xc95cf4c5 // vsubps %ymm1, %ymm1, %ymm1
	LONG $0xd25cecc5 // vsubps %ymm2, %ymm2, %ymm2
	LONG $0xd0c2ecc5; BYTE $0x00 // vcmpeqps %ymm0, %ymm2, %ymm2
	LONG $0xc8c2f4c5; BYTE $0x00 // vcmpeqps %ymm0, %ymm1, %ymm1
	LONG $0x0c29fcc5; BYTE $0x31 // vmovaps %ymm1, (%rcx,%rsi)
	LONG $0x5429fcc5; WORD $0x2031 // vmovaps %ymm2, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xcf75 // jne .LBB18_2
	BYTE $0x5d // popq %rbp
	// .LBB18_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16

	// not_:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x327e // jle .LBB19_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0xc076fdc5 // vpcmpeqd %ymm0, %ymm0, %ymm0
	// .LBB19_2:
	LONG $0x4ceffdc5; WORD $0x2032 // vpxor 32(%rdx,%rsi), %ymm0, %ymm1
	LONG $0x14effdc5; BYTE $0x32 // vpxor (%rdx,%rsi), %ymm0, %ymm2
	LONG $0x147ffdc5; BYTE $0x31 // vmovdqa %ymm2, (%rcx,%rsi)
	LONG $0x4c7ffdc5; WORD $0x2031 // vmovdqa %ymm1, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe175 // jne .LBB19_2
	BYTE $0x5d // popq %rbp
	// .LBB19_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16

	// number:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x427e // jle .LBB20_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00daab05187de2c4; BYTE $0x00 // vbroadcastss .LCPI20_0(%rip), %ymm0
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB20_2:
	LONG $0x4c54fcc5; WORD $0x2032 // vandps 32(%rdx,%rsi), %ymm0, %ymm1
	LONG $0x1454fcc5; BYTE $0x32 // vandps (%rdx,%rsi), %ymm0, %ymm2
	LONG $0x1429fcc5; BYTE $0x31 // vmovaps %ymm2, (%rcx,%rsi)
	LONG $0x4c29fcc5; WORD $0x2031 // vmovaps %ymm1, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xe175 // jne .LBB20_2
	BYTE $0x5d // popq %rbp
	// .LBB20_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16

	// truth:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x347e // jle .LBB21_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	// .LBB21_2:
	LONG $0x4cc2fcc5; WORD $0x2032; BYTE $0x04 // vcmpneqps 32(%rdx,%rsi), %ymm0, %ymm1
	LONG $0x14c2fcc5; WORD $0x0432 // vcmpneqps (%rdx,%rsi), %ymm0, %ymm2
	LONG $0x1429fcc5; BYTE $0x31 // vmovaps %ymm2, (%rcx,%rsi)
	LONG $0x4c29fcc5; WORD $0x2031 // vmovaps %ymm1, 32(%rcx,%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	WORD $0xdf75 // jne .LBB21_2
	BYTE $0x5d // popq %rbp
	// .LBB21_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16

	// add:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28578b48 // movq 40(%rdi), %rdx
	WORD $0x4b74 // je .LBB22_4
	LONG $0x57af0f48; BYTE $0x30 // imulq 48(%rdi), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00c08e0f; WORD $0x0000 // jle .LBB22_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB22_3:
	LONG $0x0428fcc5; BYTE $0x38 // vmovaps (%rax,%rdi), %ymm0
	LONG $0x4c28fcc5; WORD $0x2038 // vmovaps 32(%rax,%rdi), %ymm1
	LONG $0x4c58f4c5; WORD $0x2039 // vaddps 32(%rcx,%rdi), %ymm1, %ymm1
	LONG $0x0458fcc5; BYTE $0x39 // vaddps (%rcx,%rdi), %ymm0, %ymm0
	LONG $0x0429fcc5; BYTE $0x3e // vmovaps %ymm0, (%rsi,%rdi)
	LONG $0x4c29fcc5; WORD $0x203e // vmovaps %ymm1, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xca // decq %rdx
	WORD $0xd675 // jne .LBB22_3
	LONG $0x000083e9; BYTE $0x00 // jmp .LBB22_10
	// .LBB22_4:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x007a8e0f; WORD $0x0000 // jle .LBB22_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x15eb // jmp .LBB22_6
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB22_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	WORD $0x5474 // je .LBB22_10
	// .LBB22_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB22_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB22_8:
	LONG $0x287cc1c4; BYTE $0x07 // vmovaps (%r15), %ymm0
	LONG $0x287cc1c4; WORD $0x204f // vmovaps 32(%r15), %ymm1
	LONG $0x5874c1c4; WORD $0x244c; BYTE $0x20 // vaddps 32(%r12), %ymm1, %ymm1
	LONG $0x587cc1c4; WORD $0x2404 // vaddps (%r12), %ymm0, %ymm0
	LONG $0x0629fcc5 // vmovaps %ymm0, (%rsi)
	LONG $0x4e29fcc5; BYTE $0x20 // vmovaps %ymm1, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xd075 // jne .LBB22_8
	WORD $0x9eeb // jmp .LBB22_9
	// .LBB22_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq

	// sub:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28578b48 // movq 40(%rdi), %rdx
	WORD $0x4b74 // je .LBB23_4
	LONG $0x57af0f48; BYTE $0x30 // imulq 48(%rdi), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00c08e0f; WORD $0x0000 // jle .LBB23_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB23_3:
	LONG $0x0428fcc5; BYTE $0x38 // vmovaps (%rax,%rdi), %ymm0
	LONG $0x4c28fcc5; WORD $0x2038 // vmovaps 32(%rax,%rdi), %ymm1
	LONG $0x4c5cf4c5; WORD $0x2039 // vsubps 32(%rcx,%rdi), %ymm1, %ymm1
	LONG $0x045cfcc5; BYTE $0x39 // vsubps (%rcx,%rdi), %ymm0, %ymm0
	LONG $0x0429fcc5; BYTE $0x3e // vmovaps %ymm0, (%rsi,%rdi)
	LONG $0x4c29fcc5; WORD $0x203e // vmovaps %ymm1, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xca // decq %rdx
	WORD $0xd675 // jne .LBB23_3
	LONG $0x000083e9; BYTE $0x00 // jmp .LBB23_10
	// .LBB23_4:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x007a8e0f; WORD $0x0000 // jle .LBB23_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x15eb // jmp .LBB23_6
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB23_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	WORD $0x5474 // je .LBB23_10
	// .LBB23_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB23_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB23_8:
	LONG $0x287cc1c4; BYTE $0x07 // vmovaps (%r15), %ymm0
	LONG $0x287cc1c4; WORD $0x204f // vmovaps 32(%r15), %ymm1
	LONG $0x5c74c1c4; WORD $0x244c; BYTE $0x20 // vsubps 32(%r12), %ymm1, %ymm1
	LONG $0x5c7cc1c4; WORD $0x2404 // vsubps (%r12), %ymm0, %ymm0
	LONG $0x0629fcc5 // vmovaps %ymm0, (%rsi)
	LONG $0x4e29fcc5; BYTE $0x20 // vmovaps %ymm1, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xd075 // jne .LBB23_8
	WORD $0x9eeb // jmp .LBB23_9
	// .LBB23_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq

	// mul:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28578b48 // movq 40(%rdi), %rdx
	WORD $0x4b74 // je .LBB24_4
	LONG $0x57af0f48; BYTE $0x30 // imulq 48(%rdi), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00c08e0f; WORD $0x0000 // jle .LBB24_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB24_3:
	LONG $0x0428fcc5; BYTE $0x38 // vmovaps (%rax,%rdi), %ymm0
	LONG $0x4c28fcc5; WORD $0x2038 // vmovaps 32(%rax,%rdi), %ymm1
	LONG $0x4c59f4c5; WORD $0x2039 // vmulps 32(%rcx,%rdi), %ymm1, %ymm1
	LONG $0x0459fcc5; BYTE $0x39 // vmulps (%rcx,%rdi), %ymm0, %ymm0
	LONG $0x0429fcc5; BYTE $0x3e // vmovaps %ymm0, (%rsi,%rdi)
	LONG $0x4c29fcc5; WORD $0x203e // vmovaps %ymm1, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xca // decq %rdx
	WORD $0xd675 // jne .LBB24_3
	LONG $0x000083e9; BYTE $0x00 // jmp .LBB24_10
	// .LBB24_4:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x007a8e0f; WORD $0x0000 // jle .LBB24_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x15eb // jmp .LBB24_6
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB24_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	WORD $0x5474 // je .LBB24_10
	// .LBB24_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB24_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB24_8:
	LONG $0x287cc1c4; BYTE $0x07 // vmovaps (%r15), %ymm0
	LONG $0x287cc1c4; WORD $0x204f // vmovaps 32(%r15), %ymm1
	LONG $0x5974c1c4; WORD $0x244c; BYTE $0x20 // vmulps 32(%r12), %ymm1, %ymm1
	LONG $0x597cc1c4; WORD $0x2404 // vmulps (%r12), %ymm0, %ymm0
	LONG $0x0629fcc5 // vmovaps %ymm0, (%rsi)
	LONG $0x4e29fcc5; BYTE $0x20 // vmovaps %ymm1, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xd075 // jne .LBB24_8
	WORD $0x9eeb // jmp .LBB24_9
	// .LBB24_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq

	// div_:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28578b48 // movq 40(%rdi), %rdx
	WORD $0x4b74 // je .LBB25_4
	LONG $0x57af0f48; BYTE $0x30 // imulq 48(%rdi), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00c08e0f; WORD $0x0000 // jle .LBB25_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB25_3:
	LONG $0x0428fcc5; BYTE $0x38 // vmovaps (%rax,%rdi), %ymm0
	LONG $0x4c28fcc5; WORD $0x2038 // vmovaps 32(%rax,%rdi), %ymm1
	LONG $0x4c5ef4c5; WORD $0x2039 // vdivps 32(%rcx,%rdi), %ymm1, %ymm1
	LONG $0x045efcc5; BYTE $0x39 // vdivps (%rcx,%rdi), %ymm0, %ymm0
	LONG $0x0429fcc5; BYTE $0x3e // vmovaps %ymm0, (%rsi,%rdi)
	LONG $0x4c29fcc5; WORD $0x203e // vmovaps %ymm1, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xca // decq %rdx
	WORD $0xd675 // jne .LBB25_3
	LONG $0x000083e9; BYTE $0x00 // jmp .LBB25_10
	// .LBB25_4:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x007a8e0f; WORD $0x0000 // jle .LBB25_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x15eb // jmp .LBB25_6
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB25_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	WORD $0x5474 // je .LBB25_10
	// .LBB25_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB25_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB25_8:
	LONG $0x287cc1c4; BYTE $0x07 // vmovaps (%r15), %ymm0
	LONG $0x287cc1c4; WORD $0x204f // vmovaps 32(%r15), %ymm1
	LONG $0x5e74c1c4; WORD $0x244c; BYTE $0x20 // vdivps 32(%r12), %ymm1, %ymm1
	LONG $0x5e7cc1c4; WORD $0x2404 // vdivps (%r12), %ymm0, %ymm0
	LONG $0x0629fcc5 // vmovaps %ymm0, (%rsi)
	LONG $0x4e29fcc5; BYTE $0x20 // vmovaps %ymm1, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xd075 // jne .LBB25_8
	WORD $0x9eeb // jmp .LBB25_9
	// .LBB25_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq

	// max_:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28578b48 // movq 40(%rdi), %rdx
	WORD $0x7374 // je .LBB26_4
	LONG $0x57af0f48; BYTE $0x30 // imulq 48(%rdi), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x011b8e0f; WORD $0x0000 // jle .LBB26_10
	WORD $0xff31 // xorl %edi, %edi
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB26_3:
	LONG $0x0c28fcc5; BYTE $0x38 // vmovaps (%rax,%rdi), %ymm1
	LONG $0x5428fcc5; WORD $0x2038 // vmovaps 32(%rax,%rdi), %ymm2
	LONG $0x1c28fcc5; BYTE $0x39 // vmovaps (%rcx,%rdi), %ymm3
	LONG $0x6428fcc5; WORD $0x2039 // vmovaps 32(%rcx,%rdi), %ymm4
	LONG $0xeac2dcc5; BYTE $0x05 // vcmpnltps %ymm2, %ymm4, %ymm5
	LONG $0xf1c2e4c5; BYTE $0x05 // vcmpnltps %ymm1, %ymm3, %ymm6
	LONG $0xf8c2ecc5; BYTE $0x07 // vcmpordps %ymm0, %ymm2, %ymm7
	LONG $0xed54c4c5 // vandps %ymm5, %ymm7, %ymm5
	LONG $0xf8c2f4c5; BYTE $0x07 // vcmpordps %ymm0, %ymm1, %ymm7
	LONG $0xf654c4c5 // vandps %ymm6, %ymm7, %ymm6
	LONG $0x4a6de3c4; WORD $0x50d4 // vblendvps %ymm5, %ymm4, %ymm2, %ymm2
	LONG $0x4a75e3c4; WORD $0x60cb // vblendvps %ymm6, %ymm3, %ymm1, %ymm1
	LONG $0x0c29fcc5; BYTE $0x3e // vmovaps %ymm1, (%rsi,%rdi)
	LONG $0x5429fcc5; WORD $0x203e // vmovaps %ymm2, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xca // decq %rdx
	WORD $0xae75 // jne .LBB26_3
	LONG $0x0000b6e9; BYTE $0x00 // jmp .LBB26_10
	// .LBB26_4:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00ad8e0f; WORD $0x0000 // jle .LBB26_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x19eb // jmp .LBB26_6
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB26_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	WORD $0x7f74 // je .LBB26_10
	// .LBB26_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB26_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB26_8:
	LONG $0x287cc1c4; BYTE $0x0f // vmovaps (%r15), %ymm1
	LONG $0x287cc1c4; WORD $0x2057 // vmovaps 32(%r15), %ymm2
	LONG $0x287cc1c4; WORD $0x241c // vmovaps (%r12), %ymm3
	LONG $0x287cc1c4; WORD $0x2464; BYTE $0x20 // vmovaps 32(%r12), %ymm4
	LONG $0xeac2dcc5; BYTE $0x05 // vcmpnltps %ymm2, %ymm4, %ymm5
	LONG $0xf1c2e4c5; BYTE $0x05 // vcmpnltps %ymm1, %ymm3, %ymm6
	LONG $0xf8c2ecc5; BYTE $0x07 // vcmpordps %ymm0, %ymm2, %ymm7
	LONG $0xed54c4c5 // vandps %ymm5, %ymm7, %ymm5
	LONG $0xf8c2f4c5; BYTE $0x07 // vcmpordps %ymm0, %ymm1, %ymm7
	LONG $0xf654c4c5 // vandps %ymm6, %ymm7, %ymm6
	LONG $0x4a6de3c4; WORD $0x50d4 // vblendvps %ymm5, %ymm4, %ymm2, %ymm2
	LONG $0x4a75e3c4; WORD $0x60cb // vblendvps %ymm6, %ymm3, %ymm1, %ymm1
	LONG $0x0e29fcc5 // vmovaps %ymm1, (%rsi)
	LONG $0x5629fcc5; BYTE $0x20 // vmovaps %ymm2, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xa875 // jne .LBB26_8
	LONG $0xffff73e9; BYTE $0xff // jmp .LBB26_9
	// .LBB26_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// min_:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28578b48 // movq 40(%rdi), %rdx
	WORD $0x7374 // je .LBB27_4
	LONG $0x57af0f48; BYTE $0x30 // imulq 48(%rdi), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x011b8e0f; WORD $0x0000 // jle .LBB27_10
	WORD $0xff31 // xorl %edi, %edi
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB27_3:
	LONG $0x0c28fcc5; BYTE $0x38 // vmovaps (%rax,%rdi), %ymm1
	LONG $0x5428fcc5; WORD $0x2038 // vmovaps 32(%rax,%rdi), %ymm2
	LONG $0x1c28fcc5; BYTE $0x39 // vmovaps (%rcx,%rdi), %ymm3
	LONG $0x6428fcc5; WORD $0x2039 // vmovaps 32(%rcx,%rdi), %ymm4
	LONG $0xecc2ecc5; BYTE $0x05 // vcmpnltps %ymm4, %ymm2, %ymm5
	LONG $0xf3c2f4c5; BYTE $0x05 // vcmpnltps %ymm3, %ymm1, %ymm6
	LONG $0xf8c2ecc5; BYTE $0x07 // vcmpordps %ymm0, %ymm2, %ymm7
	LONG $0xed54c4c5 // vandps %ymm5, %ymm7, %ymm5
	LONG $0xf8c2f4c5; BYTE $0x07 // vcmpordps %ymm0, %ymm1, %ymm7
	LONG $0xf654c4c5 // vandps %ymm6, %ymm7, %ymm6
	LONG $0x4a6de3c4; WORD $0x50d4 // vblendvps %ymm5, %ymm4, %ymm2, %ymm2
	LONG $0x4a75e3c4; WORD $0x60cb // vblendvps %ymm6, %ymm3, %ymm1, %ymm1
	LONG $0x0c29fcc5; BYTE $0x3e // vmovaps %ymm1, (%rsi,%rdi)
	LONG $0x5429fcc5; WORD $0x203e // vmovaps %ymm2, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xca // decq %rdx
	WORD $0xae75 // jne .LBB27_3
	LONG $0x0000b6e9; BYTE $0x00 // jmp .LBB27_10
	// .LBB27_4:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00ad8e0f; WORD $0x0000 // jle .LBB27_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x19eb // jmp .LBB27_6
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB27_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	WORD $0x7f74 // je .LBB27_10
	// .LBB27_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB27_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB27_8:
	LONG $0x287cc1c4; BYTE $0x0f // vmovaps (%r15), %ymm1
	LONG $0x287cc1c4; WORD $0x2057 // vmovaps 32(%r15), %ymm2
	LONG $0x287cc1c4; WORD $0x241c // vmovaps (%r12), %ymm3
	LONG $0x287cc1c4; WORD $0x2464; BYTE $0x20 // vmovaps 32(%r12), %ymm4
	LONG $0xecc2ecc5; BYTE $0x05 // vcmpnltps %ymm4, %ymm2, %ymm5
	LONG $0xf3c2f4c5; BYTE $0x05 // vcmpnltps %ymm3, %ymm1, %ymm6
	LONG $0xf8c2ecc5; BYTE $0x07 // vcmpordps %ymm0, %ymm2, %ymm7
	LONG $0xed54c4c5 // vandps %ymm5, %ymm7, %ymm5
	LONG $0xf8c2f4c5; BYTE $0x07 // vcmpordps %ymm0, %ymm1, %ymm7
	LONG $0xf654c4c5 // vandps %ymm6, %ymm7, %ymm6
	LONG $0x4a6de3c4; WORD $0x50d4 // vblendvps %ymm5, %ymm4, %ymm2, %ymm2
	LONG $0x4a75e3c4; WORD $0x60cb // vblendvps %ymm6, %ymm3, %ymm1, %ymm1
	LONG $0x0e29fcc5 // vmovaps %ymm1, (%rsi)
	LONG $0x5629fcc5; BYTE $0x20 // vmovaps %ymm2, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xa875 // jne .LBB27_8
	LONG $0xffff73e9; BYTE $0xff // jmp .LBB27_9
	// .LBB27_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// equal:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28578b48 // movq 40(%rdi), %rdx
	WORD $0x4d74 // je .LBB28_4
	LONG $0x57af0f48; BYTE $0x30 // imulq 48(%rdi), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00c28e0f; WORD $0x0000 // jle .LBB28_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB28_3:
	LONG $0x0428fcc5; BYTE $0x39 // vmovaps (%rcx,%rdi), %ymm0
	LONG $0x4c28fcc5; WORD $0x2039 // vmovaps 32(%rcx,%rdi), %ymm1
	LONG $0x4cc2f4c5; WORD $0x2038; BYTE $0x00 // vcmpeqps 32(%rax,%rdi), %ymm1, %ymm1
	LONG $0x04c2fcc5; WORD $0x0038 // vcmpeqps (%rax,%rdi), %ymm0, %ymm0
	LONG $0x0429fcc5; BYTE $0x3e // vmovaps %ymm0, (%rsi,%rdi)
	LONG $0x4c29fcc5; WORD $0x203e // vmovaps %ymm1, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xca // decq %rdx
	WORD $0xd475 // jne .LBB28_3
	LONG $0x000083e9; BYTE $0x00 // jmp .LBB28_10
	// .LBB28_4:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x007a8e0f; WORD $0x0000 // jle .LBB28_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x13eb // jmp .LBB28_6
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB28_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	WORD $0x5674 // je .LBB28_10
	// .LBB28_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB28_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB28_8:
	LONG $0x287cc1c4; WORD $0x2404 // vmovaps (%r12), %ymm0
	LONG $0x287cc1c4; WORD $0x244c; BYTE $0x20 // vmovaps 32(%r12), %ymm1
	LONG $0xc274c1c4; WORD $0x204f; BYTE $0x00 // vcmpeqps 32(%r15), %ymm1, %ymm1
	LONG $0xc27cc1c4; WORD $0x0007 // vcmpeqps (%r15), %ymm0, %ymm0
	LONG $0x0629fcc5 // vmovaps %ymm0, (%rsi)
	LONG $0x4e29fcc5; BYTE $0x20 // vmovaps %ymm1, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xce75 // jne .LBB28_8
	WORD $0x9ceb // jmp .LBB28_9
	// .LBB28_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// unequal:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28578b48 // movq 40(%rdi), %rdx
	WORD $0x4d74 // je .LBB29_4
	LONG $0x57af0f48; BYTE $0x30 // imulq 48(%rdi), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00c28e0f; WORD $0x0000 // jle .LBB29_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB29_3:
	LONG $0x0428fcc5; BYTE $0x39 // vmovaps (%rcx,%rdi), %ymm0
	LONG $0x4c28fcc5; WORD $0x2039 // vmovaps 32(%rcx,%rdi), %ymm1
	LONG $0x4cc2f4c5; WORD $0x2038; BYTE $0x04 // vcmpneqps 32(%rax,%rdi), %ymm1, %ymm1
	LONG $0x04c2fcc5; WORD $0x0438 // vcmpneqps (%rax,%rdi), %ymm0, %ymm0
	LONG $0x0429fcc5; BYTE $0x3e // vmovaps %ymm0, (%rsi,%rdi)
	LONG $0x4c29fcc5; WORD $0x203e // vmovaps %ymm1, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xca // decq %rdx
	WORD $0xd475 // jne .LBB29_3
	LONG $0x000083e9; BYTE $0x00 // jmp .LBB29_10
	// .LBB29_4:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x007a8e0f; WORD $0x0000 // jle .LBB29_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x13eb // jmp .LBB29_6
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB29_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	WORD $0x5674 // je .LBB29_10
	// .LBB29_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB29_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB29_8:
	LONG $0x287cc1c4; WORD $0x2404 // vmovaps (%r12), %ymm0
	LONG $0x287cc1c4; WORD $0x244c; BYTE $0x20 // vmovaps 32(%r12), %ymm1
	LONG $0xc274c1c4; WORD $0x204f; BYTE $0x04 // vcmpneqps 32(%r15), %ymm1, %ymm1
	LONG $0xc27cc1c4; WORD $0x0407 // vcmpneqps (%r15), %ymm0, %ymm0
	LONG $0x0629fcc5 // vmovaps %ymm0, (%rsi)
	LONG $0x4e29fcc5; BYTE $0x20 // vmovaps %ymm1, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xce75 // jne .LBB29_8
	WORD $0x9ceb // jmp .LBB29_9
	// .LBB29_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// greater:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28578b48 // movq 40(%rdi), %rdx
	WORD $0x4d74 // je .LBB30_4
	LONG $0x57af0f48; BYTE $0x30 // imulq 48(%rdi), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00c28e0f; WORD $0x0000 // jle .LBB30_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB30_3:
	LONG $0x0428fcc5; BYTE $0x39 // vmovaps (%rcx,%rdi), %ymm0
	LONG $0x4c28fcc5; WORD $0x2039 // vmovaps 32(%rcx,%rdi), %ymm1
	LONG $0x4cc2f4c5; WORD $0x2038; BYTE $0x01 // vcmpltps 32(%rax,%rdi), %ymm1, %ymm1
	LONG $0x04c2fcc5; WORD $0x0138 // vcmpltps (%rax,%rdi), %ymm0, %ymm0
	LONG $0x0429fcc5; BYTE $0x3e // vmovaps %ymm0, (%rsi,%rdi)
	LONG $0x4c29fcc5; WORD $0x203e // vmovaps %ymm1, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xca // decq %rdx
	WORD $0xd475 // jne .LBB30_3
	LONG $0x000083e9; BYTE $0x00 // jmp .LBB30_10
	// .LBB30_4:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x007a8e0f; WORD $0x0000 // jle .LBB30_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x13eb // jmp .LBB30_6
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB30_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	WORD $0x5674 // je .LBB30_10
	// .LBB30_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB30_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB30_8:
	LONG $0x287cc1c4; WORD $0x2404 // vmovaps (%r12), %ymm0
	LONG $0x287cc1c4; WORD $0x244c; BYTE $0x20 // vmovaps 32(%r12), %ymm1
	LONG $0xc274c1c4; WORD $0x204f; BYTE $0x01 // vcmpltps 32(%r15), %ymm1, %ymm1
	LONG $0xc27cc1c4; WORD $0x0107 // vcmpltps (%r15), %ymm0, %ymm0
	LONG $0x0629fcc5 // vmovaps %ymm0, (%rsi)
	LONG $0x4e29fcc5; BYTE $0x20 // vmovaps %ymm1, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xce75 // jne .LBB30_8
	WORD $0x9ceb // jmp .LBB30_9
	// .LBB30_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// greater_equal:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28578b48 // movq 40(%rdi), %rdx
	WORD $0x4d74 // je .LBB31_4
	LONG $0x57af0f48; BYTE $0x30 // imulq 48(%rdi), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00c28e0f; WORD $0x0000 // jle .LBB31_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB31_3:
	LONG $0x0428fcc5; BYTE $0x39 // vmovaps (%rcx,%rdi), %ymm0
	LONG $0x4c28fcc5; WORD $0x2039 // vmovaps 32(%rcx,%rdi), %ymm1
	LONG $0x4cc2f4c5; WORD $0x2038; BYTE $0x02 // vcmpleps 32(%rax,%rdi), %ymm1, %ymm1
	LONG $0x04c2fcc5; WORD $0x0238 // vcmpleps (%rax,%rdi), %ymm0, %ymm0
	LONG $0x0429fcc5; BYTE $0x3e // vmovaps %ymm0, (%rsi,%rdi)
	LONG $0x4c29fcc5; WORD $0x203e // vmovaps %ymm1, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xca // decq %rdx
	WORD $0xd475 // jne .LBB31_3
	LONG $0x000083e9; BYTE $0x00 // jmp .LBB31_10
	// .LBB31_4:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x007a8e0f; WORD $0x0000 // jle .LBB31_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x13eb // jmp .LBB31_6
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB31_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	WORD $0x5674 // je .LBB31_10
	// .LBB31_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB31_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB31_8:
	LONG $0x287cc1c4; WORD $0x2404 // vmovaps (%r12), %ymm0
	LONG $0x287cc1c4; WORD $0x244c; BYTE $0x20 // vmovaps 32(%r12), %ymm1
	LONG $0xc274c1c4; WORD $0x204f; BYTE $0x02 // vcmpleps 32(%r15), %ymm1, %ymm1
	LONG $0xc27cc1c4; WORD $0x0207 // vcmpleps (%r15), %ymm0, %ymm0
	LONG $0x0629fcc5 // vmovaps %ymm0, (%rsi)
	LONG $0x4e29fcc5; BYTE $0x20 // vmovaps %ymm1, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xce75 // jne .LBB31_8
	WORD $0x9ceb // jmp .LBB31_9
	// .LBB31_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16

	// and_:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28578b48 // movq 40(%rdi), %rdx
	WORD $0x4b74 // je .LBB32_4
	LONG $0x57af0f48; BYTE $0x30 // imulq 48(%rdi), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00c08e0f; WORD $0x0000 // jle .LBB32_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB32_3:
	LONG $0x0428fcc5; BYTE $0x39 // vmovaps (%rcx,%rdi), %ymm0
	LONG $0x4c28fcc5; WORD $0x2039 // vmovaps 32(%rcx,%rdi), %ymm1
	LONG $0x4c54f4c5; WORD $0x2038 // vandps 32(%rax,%rdi), %ymm1, %ymm1
	LONG $0x0454fcc5; BYTE $0x38 // vandps (%rax,%rdi), %ymm0, %ymm0
	LONG $0x0429fcc5; BYTE $0x3e // vmovaps %ymm0, (%rsi,%rdi)
	LONG $0x4c29fcc5; WORD $0x203e // vmovaps %ymm1, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xca // decq %rdx
	WORD $0xd675 // jne .LBB32_3
	LONG $0x000083e9; BYTE $0x00 // jmp .LBB32_10
	// .LBB32_4:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x007a8e0f; WORD $0x0000 // jle .LBB32_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x15eb // jmp .LBB32_6
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB32_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	WORD $0x5474 // je .LBB32_10
	// .LBB32_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB32_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB32_8:
	LONG $0x287cc1c4; WORD $0x2404 // vmovaps (%r12), %ymm0
	LONG $0x287cc1c4; WORD $0x244c; BYTE $0x20 // vmovaps 32(%r12), %ymm1
	LONG $0x5474c1c4; WORD $0x204f // vandps 32(%r15), %ymm1, %ymm1
	LONG $0x547cc1c4; BYTE $0x07 // vandps (%r15), %ymm0, %ymm0
	LONG $0x0629fcc5 // vmovaps %ymm0, (%rsi)
	LONG $0x4e29fcc5; BYTE $0x20 // vmovaps %ymm1, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xd075 // jne .LBB32_8
	WORD $0x9eeb // jmp .LBB32_9
	// .LBB32_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq

	// or_:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28578b48 // movq 40(%rdi), %rdx
	WORD $0x4b74 // je .LBB33_4
	LONG $0x57af0f48; BYTE $0x30 // imulq 48(%rdi), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00c08e0f; WORD $0x0000 // jle .LBB33_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB33_3:
	LONG $0x0428fcc5; BYTE $0x39 // vmovaps (%rcx,%rdi), %ymm0
	LONG $0x4c28fcc5; WORD $0x2039 // vmovaps 32(%rcx,%rdi), %ymm1
	LONG $0x4c56f4c5; WORD $0x2038 // vorps 32(%rax,%rdi), %ymm1, %ymm1
	LONG $0x0456fcc5; BYTE $0x38 // vorps (%rax,%rdi), %ymm0, %ymm0
	LONG $0x0429fcc5; BYTE $0x3e // vmovaps %ymm0, (%rsi,%rdi)
	LONG $0x4c29fcc5; WORD $0x203e // vmovaps %ymm1, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xca // decq %rdx
	WORD $0xd675 // jne .LBB33_3
	LONG $0x000083e9; BYTE $0x00 // jmp .LBB33_10
	// .LBB33_4:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x007a8e0f; WORD $0x0000 // jle .LBB33_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x15eb // jmp .LBB33_6
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB33_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	WORD $0x5474 // je .LBB33_10
	// .LBB33_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB33_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB33_8:
	LONG $0x287cc1c4; WORD $0x2404 // vmovaps (%r12), %ymm0
	LONG $0x287cc1c4; WORD $0x244c; BYTE $0x20 // vmovaps 32(%r12), %ymm1
	LONG $0x5674c1c4; WORD $0x204f // vorps 32(%r15), %ymm1, %ymm1
	LONG $0x567cc1c4; BYTE $0x07 // vorps (%r15), %ymm0, %ymm0
	LONG $0x0629fcc5 // vmovaps %ymm0, (%rsi)
	LONG $0x4e29fcc5; BYTE $0x20 // vmovaps %ymm1, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xd075 // jne .LBB33_8
	WORD $0x9eeb // jmp .LBB33_9
	// .LBB33_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq

	// xor_:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28578b48 // movq 40(%rdi), %rdx
	WORD $0x4b74 // je .LBB34_4
	LONG $0x57af0f48; BYTE $0x30 // imulq 48(%rdi), %rdx
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00c08e0f; WORD $0x0000 // jle .LBB34_10
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB34_3:
	LONG $0x0428fcc5; BYTE $0x39 // vmovaps (%rcx,%rdi), %ymm0
	LONG $0x4c28fcc5; WORD $0x2039 // vmovaps 32(%rcx,%rdi), %ymm1
	LONG $0x4c57f4c5; WORD $0x2038 // vxorps 32(%rax,%rdi), %ymm1, %ymm1
	LONG $0x0457fcc5; BYTE $0x38 // vxorps (%rax,%rdi), %ymm0, %ymm0
	LONG $0x0429fcc5; BYTE $0x3e // vmovaps %ymm0, (%rsi,%rdi)
	LONG $0x4c29fcc5; WORD $0x203e // vmovaps %ymm1, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xca // decq %rdx
	WORD $0xd675 // jne .LBB34_3
	LONG $0x000083e9; BYTE $0x00 // jmp .LBB34_10
	// .LBB34_4:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x007a8e0f; WORD $0x0000 // jle .LBB34_10
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x384f634c // movslq 56(%rdi), %r9
	LONG $0x4057634c // movslq 64(%rdi), %r10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x15eb // jmp .LBB34_6
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB34_9:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x014c; BYTE $0xc8 // addq %r9, %rax
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x3949; BYTE $0xd3 // cmpq %rdx, %r11
	WORD $0x5474 // je .LBB34_10
	// .LBB34_6:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xed7e // jle .LBB34_9
	LONG $0x3c5f6348 // movslq 60(%rdi), %rbx
	LONG $0x4477634c // movslq 68(%rdi), %r14
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB34_8:
	LONG $0x287cc1c4; WORD $0x2404 // vmovaps (%r12), %ymm0
	LONG $0x287cc1c4; WORD $0x244c; BYTE $0x20 // vmovaps 32(%r12), %ymm1
	LONG $0x5774c1c4; WORD $0x204f // vxorps 32(%r15), %ymm1, %ymm1
	LONG $0x577cc1c4; BYTE $0x07 // vxorps (%r15), %ymm0, %ymm0
	LONG $0x0629fcc5 // vmovaps %ymm0, (%rsi)
	LONG $0x4e29fcc5; BYTE $0x20 // vmovaps %ymm1, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x0149; BYTE $0xdf // addq %rbx, %r15
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xd075 // jne .LBB34_8
	WORD $0x9eeb // jmp .LBB34_9
	// .LBB34_10:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq

	// where:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x20ec8348 // subq $32, %rsp
	LONG $0x08478b4c // movq 8(%rdi), %r8
	LONG $0x10578b4c // movq 16(%rdi), %r10
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	LONG $0x205f8b48 // movq 32(%rdi), %rbx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x5c74 // je .LBB35_4
	LONG $0x77af0f48; BYTE $0x30 // imulq 48(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x010b8e0f; WORD $0x0000 // jle .LBB35_10
	WORD $0xc031 // xorl %eax, %eax
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB35_3:
	LONG $0x287cc1c4; WORD $0x0204 // vmovaps (%r10,%rax), %ymm0
	LONG $0x287cc1c4; WORD $0x024c; BYTE $0x20 // vmovaps 32(%r10,%rax), %ymm1
	LONG $0x547cc1c4; WORD $0x0314 // vandps (%r11,%rax), %ymm0, %ymm2
	LONG $0x5474c1c4; WORD $0x035c; BYTE $0x20 // vandps 32(%r11,%rax), %ymm1, %ymm3
	LONG $0x0455fcc5; BYTE $0x03 // vandnps (%rbx,%rax), %ymm0, %ymm0
	LONG $0xc256fcc5 // vorps %ymm2, %ymm0, %ymm0
	LONG $0x4c55f4c5; WORD $0x2003 // vandnps 32(%rbx,%rax), %ymm1, %ymm1
	LONG $0xcb56f4c5 // vorps %ymm3, %ymm1, %ymm1
	LONG $0x297cc1c4; WORD $0x0004 // vmovaps %ymm0, (%r8,%rax)
	LONG $0x297cc1c4; WORD $0x004c; BYTE $0x20 // vmovaps %ymm1, 32(%r8,%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0xbd75 // jne .LBB35_3
	LONG $0x0000bde9; BYTE $0x00 // jmp .LBB35_10
	// .LBB35_4:
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00b48e0f; WORD $0x0000 // jle .LBB35_10
	LONG $0x304f8b4c // movq 48(%rdi), %r9
	LONG $0x38476348 // movslq 56(%rdi), %rax
	LONG $0xc0458948 // movq %rax, -64(%rbp)
	LONG $0x40476348 // movslq 64(%rdi), %rax
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	LONG $0x48476348 // movslq 72(%rdi), %rax
	LONG $0xd0458948 // movq %rax, -48(%rbp)
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0xb84d894c // movq %r9, -72(%rbp)
	WORD $0x22eb // jmp .LBB35_6
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB35_9:
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0xc055034c // addq -64(%rbp), %r10
	LONG $0xc85d034c // addq -56(%rbp), %r11
	LONG $0xd05d0348 // addq -48(%rbp), %rbx
	WORD $0x3949; BYTE $0xf6 // cmpq %rsi, %r14
	LONG $0xb84d8b4c // movq -72(%rbp), %r9
	WORD $0x6d74 // je .LBB35_10
	// .LBB35_6:
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0xe37e // jle .LBB35_9
	LONG $0x3c7f634c // movslq 60(%rdi), %r15
	LONG $0x4467634c // movslq 68(%rdi), %r12
	LONG $0x4c6f634c // movslq 76(%rdi), %r13
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	WORD $0x894c; BYTE $0xd9 // movq %r11, %rcx
	WORD $0x8948; BYTE $0xda // movq %rbx, %rdx
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB35_8:
	LONG $0x0028fcc5 // vmovaps (%rax), %ymm0
	LONG $0x4828fcc5; BYTE $0x20 // vmovaps 32(%rax), %ymm1
	LONG $0x1154fcc5 // vandps (%rcx), %ymm0, %ymm2
	LONG $0x5954f4c5; BYTE $0x20 // vandps 32(%rcx), %ymm1, %ymm3
	LONG $0x0255fcc5 // vandnps (%rdx), %ymm0, %ymm0
	LONG $0xc256fcc5 // vorps %ymm2, %ymm0, %ymm0
	LONG $0x4a55f4c5; BYTE $0x20 // vandnps 32(%rdx), %ymm1, %ymm1
	LONG $0xcb56f4c5 // vorps %ymm3, %ymm1, %ymm1
	LONG $0x297cc1c4; BYTE $0x00 // vmovaps %ymm0, (%r8)
	LONG $0x297cc1c4; WORD $0x2048 // vmovaps %ymm1, 32(%r8)
	LONG $0x40c08349 // addq $64, %r8
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	WORD $0x014c; BYTE $0xf8 // addq %r15, %rax
	WORD $0xff49; BYTE $0xc9 // decq %r9
	WORD $0xc075 // jne .LBB35_8
	LONG $0xffff7be9; BYTE $0xff // jmp .LBB35_9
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
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16

	// muladd:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x20ec8348 // subq $32, %rsp
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10578b4c // movq 16(%rdi), %r10
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	LONG $0x205f8b48 // movq 32(%rdi), %rbx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28478b4c // movq 40(%rdi), %r8
	WORD $0x5474 // je .LBB36_4
	LONG $0x47af0f4c; BYTE $0x30 // imulq 48(%rdi), %r8
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x00f08e0f; WORD $0x0000 // jle .LBB36_10
	WORD $0xc031 // xorl %eax, %eax
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB36_3:
	LONG $0x287cc1c4; WORD $0x0204 // vmovaps (%r10,%rax), %ymm0
	LONG $0x287cc1c4; WORD $0x024c; BYTE $0x20 // vmovaps 32(%r10,%rax), %ymm1
	LONG $0x287cc1c4; WORD $0x0314 // vmovaps (%r11,%rax), %ymm2
	LONG $0x287cc1c4; WORD $0x035c; BYTE $0x20 // vmovaps 32(%r11,%rax), %ymm3
	LONG $0xa875e2c4; WORD $0x035c; BYTE $0x20 // vfmadd213ps 32(%rbx,%rax), %ymm1, %ymm3
	LONG $0xa87de2c4; WORD $0x0314 // vfmadd213ps (%rbx,%rax), %ymm0, %ymm2
	LONG $0x1429fcc5; BYTE $0x06 // vmovaps %ymm2, (%rsi,%rax)
	LONG $0x5c29fcc5; WORD $0x2006 // vmovaps %ymm3, 32(%rsi,%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0xff49; BYTE $0xc8 // decq %r8
	WORD $0xc575 // jne .LBB36_3
	LONG $0x0000aae9; BYTE $0x00 // jmp .LBB36_10
	// .LBB36_4:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x00a18e0f; WORD $0x0000 // jle .LBB36_10
	LONG $0x304f8b4c // movq 48(%rdi), %r9
	LONG $0x38476348 // movslq 56(%rdi), %rax
	LONG $0xc0458948 // movq %rax, -64(%rbp)
	LONG $0x40476348 // movslq 64(%rdi), %rax
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	LONG $0x48476348 // movslq 72(%rdi), %rax
	LONG $0xd0458948 // movq %rax, -48(%rbp)
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0xb84d894c // movq %r9, -72(%rbp)
	WORD $0x1aeb // jmp .LBB36_6
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB36_9:
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0xc055034c // addq -64(%rbp), %r10
	LONG $0xc85d034c // addq -56(%rbp), %r11
	LONG $0xd05d0348 // addq -48(%rbp), %rbx
	WORD $0x394d; BYTE $0xc6 // cmpq %r8, %r14
	LONG $0xb84d8b4c // movq -72(%rbp), %r9
	WORD $0x6274 // je .LBB36_10
	// .LBB36_6:
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0xe37e // jle .LBB36_9
	LONG $0x3c7f634c // movslq 60(%rdi), %r15
	LONG $0x4467634c // movslq 68(%rdi), %r12
	LONG $0x4c6f634c // movslq 76(%rdi), %r13
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	WORD $0x894c; BYTE $0xd9 // movq %r11, %rcx
	WORD $0x8948; BYTE $0xda // movq %rbx, %rdx
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB36_8:
	LONG $0x0028fcc5 // vmovaps (%rax), %ymm0
	LONG $0x4828fcc5; BYTE $0x20 // vmovaps 32(%rax), %ymm1
	LONG $0x1128fcc5 // vmovaps (%rcx), %ymm2
	LONG $0x5928fcc5; BYTE $0x20 // vmovaps 32(%rcx), %ymm3
	LONG $0xa875e2c4; WORD $0x205a // vfmadd213ps 32(%rdx), %ymm1, %ymm3
	LONG $0xa87de2c4; BYTE $0x12 // vfmadd213ps (%rdx), %ymm0, %ymm2
	LONG $0x1629fcc5 // vmovaps %ymm2, (%rsi)
	LONG $0x5e29fcc5; BYTE $0x20 // vmovaps %ymm3, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	WORD $0x014c; BYTE $0xf8 // addq %r15, %rax
	WORD $0xff49; BYTE $0xc9 // decq %r9
	WORD $0xc875 // jne .LBB36_8
	WORD $0x86eb // jmp .LBB36_9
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
	LONG $0x00401f0f // nothing, up to a multiple of 16

	// mulsub:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x20ec8348 // subq $32, %rsp
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10578b4c // movq 16(%rdi), %r10
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	LONG $0x205f8b48 // movq 32(%rdi), %rbx
	LONG $0x507f8348; BYTE $0x00 // cmpq $0, 80(%rdi)
	LONG $0x28478b4c // movq 40(%rdi), %r8
	WORD $0x5474 // je .LBB37_4
	LONG $0x47af0f4c; BYTE $0x30 // imulq 48(%rdi), %r8
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x00f08e0f; WORD $0x0000 // jle .LBB37_10
	WORD $0xc031 // xorl %eax, %eax
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB37_3:
	LONG $0x287cc1c4; WORD $0x0204 // vmovaps (%r10,%rax), %ymm0
	LONG $0x287cc1c4; WORD $0x024c; BYTE $0x20 // vmovaps 32(%r10,%rax), %ymm1
	LONG $0x287cc1c4; WORD $0x0314 // vmovaps (%r11,%rax), %ymm2
	LONG $0x287cc1c4; WORD $0x035c; BYTE $0x20 // vmovaps 32(%r11,%rax), %ymm3
	LONG $0xac75e2c4; WORD $0x035c; BYTE $0x20 // vfnmadd213ps 32(%rbx,%rax), %ymm1, %ymm3
	LONG $0xac7de2c4; WORD $0x0314 // vfnmadd213ps (%rbx,%rax), %ymm0, %ymm2
	LONG $0x1429fcc5; BYTE $0x06 // vmovaps %ymm2, (%rsi,%rax)
	LONG $0x5c29fcc5; WORD $0x2006 // vmovaps %ymm3, 32(%rsi,%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0xff49; BYTE $0xc8 // decq %r8
	WORD $0xc575 // jne .LBB37_3
	LONG $0x0000aae9; BYTE $0x00 // jmp .LBB37_10
	// .LBB37_4:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x00a18e0f; WORD $0x0000 // jle .LBB37_10
	LONG $0x304f8b4c // movq 48(%rdi), %r9
	LONG $0x38476348 // movslq 56(%rdi), %rax
	LONG $0xc0458948 // movq %rax, -64(%rbp)
	LONG $0x40476348 // movslq 64(%rdi), %rax
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	LONG $0x48476348 // movslq 72(%rdi), %rax
	LONG $0xd0458948 // movq %rax, -48(%rbp)
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0xb84d894c // movq %r9, -72(%rbp)
	WORD $0x1aeb // jmp .LBB37_6
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB37_9:
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0xc055034c // addq -64(%rbp), %r10
	LONG $0xc85d034c // addq -56(%rbp), %r11
	LONG $0xd05d0348 // addq -48(%rbp), %rbx
	WORD $0x394d; BYTE $0xc6 // cmpq %r8, %r14
	LONG $0xb84d8b4c // movq -72(%rbp), %r9
	WORD $0x6274 // je .LBB37_10
	// .LBB37_6:
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0xe37e // jle .LBB37_9
	LONG $0x3c7f634c // movslq 60(%rdi), %r15
	LONG $0x4467634c // movslq 68(%rdi), %r12
	LONG $0x4c6f634c // movslq 76(%rdi), %r13
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	WORD $0x894c; BYTE $0xd9 // movq %r11, %rcx
	WORD $0x8948; BYTE $0xda // movq %rbx, %rdx
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB37_8:
	LONG $0x0028fcc5 // vmovaps (%rax), %ymm0
	LONG $0x4828fcc5; BYTE $0x20 // vmovaps 32(%rax), %ymm1
	LONG $0x1128fcc5 // vmovaps (%rcx), %ymm2
	LONG $0x5928fcc5; BYTE $0x20 // vmovaps 32(%rcx), %ymm3
	LONG $0xac75e2c4; WORD $0x205a // vfnmadd213ps 32(%rdx), %ymm1, %ymm3
	LONG $0xac7de2c4; BYTE $0x12 // vfnmadd213ps (%rdx), %ymm0, %ymm2
	LONG $0x1629fcc5 // vmovaps %ymm2, (%rsi)
	LONG $0x5e29fcc5; BYTE $0x20 // vmovaps %ymm3, 32(%rsi)
	LONG $0x40c68348 // addq $64, %rsi
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	WORD $0x014c; BYTE $0xf8 // addq %r15, %rax
	WORD $0xff49; BYTE $0xc9 // decq %r9
	WORD $0xc875 // jne .LBB37_8
	WORD $0x86eb // jmp .LBB37_9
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
	LONG $0x00401f0f // nothing, up to a multiple of 16

	// formula:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x079f8e0f; WORD $0x0000 // jle .LBB38_5
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x10ec8348 // subq $16, %rsp
	LONG $0x204f8b48 // movq 32(%rdi), %rcx
	LONG $0x50578b48 // movq 80(%rdi), %rdx
	LONG $0x68c26b4c // imulq $104, %rdx, %r8
	WORD $0x0149; BYTE $0xc8 // addq %rcx, %r8
	LONG $0x77af0f48; BYTE $0x58 // imulq 88(%rdi), %rsi
	WORD $0x0148; BYTE $0xf0 // addq %rsi, %rax
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	WORD $0x15eb // jmp .LBB38_2
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB38_3:
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	WORD $0x3948; BYTE $0xc6 // cmpq %rax, %rsi
	LONG $0x07328d0f; WORD $0x0000 // jge .LBB38_4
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
	WORD $0x4c74 // je .LBB38_8
	LONG $0x28578b4c // movq 40(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x111c8d4f // leaq (%r9,%r10), %r11
	LONG $0x305f6348 // movslq 48(%rdi), %rbx
	LONG $0x3477634c // movslq 52(%rdi), %r14
	LONG $0x107c81c4; WORD $0x110c // vmovups (%r9,%r10), %ymm1
	LONG $0x107c81c4; WORD $0x1144; BYTE $0x20 // vmovups 32(%r9,%r10), %ymm0
	LONG $0x1b0c8d4d // leaq (%r11,%rbx), %r9
	LONG $0x107ca1c4; WORD $0x1b24 // vmovups (%rbx,%r11), %ymm4
	LONG $0x107ca1c4; WORD $0x1b7c; BYTE $0x20 // vmovups 32(%rbx,%r11), %ymm7
	LONG $0x107c81c4; WORD $0x1e1c // vmovups (%r14,%r11), %ymm3
	LONG $0x107c81c4; WORD $0x1e74; BYTE $0x20 // vmovups 32(%r14,%r11), %ymm6
	LONG $0x107c81c4; WORD $0x0e14 // vmovups (%r14,%r9), %ymm2
	LONG $0x107c81c4; WORD $0x0e6c; BYTE $0x20 // vmovups 32(%r14,%r9), %ymm5
	// .LBB38_8:
	WORD $0x8b4c; BYTE $0x0f // movq (%rdi), %r9
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0x00ad850f; WORD $0x0000 // jne .LBB38_9
	LONG $0x384f8b4c // movq 56(%rdi), %r9
	LONG $0x40578b4c // movq 64(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x111c8d4f // leaq (%r9,%r10), %r11
	LONG $0x485f6348 // movslq 72(%rdi), %rbx
	LONG $0x597c81c4; WORD $0x1144; BYTE $0x20 // vmulps 32(%r9,%r10), %ymm0, %ymm0
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0x597481c4; WORD $0x110c // vmulps (%r9,%r10), %ymm1, %ymm1
	LONG $0x1b0c8d4d // leaq (%r11,%rbx), %r9
	LONG $0x5944a1c4; WORD $0x1b7c; BYTE $0x20 // vmulps 32(%rbx,%r11), %ymm7, %ymm7
	LONG $0x595ca1c4; WORD $0x1b24 // vmulps (%rbx,%r11), %ymm4, %ymm4
	LONG $0x594c81c4; WORD $0x1e74; BYTE $0x20 // vmulps 32(%r14,%r11), %ymm6, %ymm6
	LONG $0x596481c4; WORD $0x1e1c // vmulps (%r14,%r11), %ymm3, %ymm3
	LONG $0x595481c4; WORD $0x0e6c; BYTE $0x20 // vmulps 32(%r14,%r9), %ymm5, %ymm5
	LONG $0x596c81c4; WORD $0x0e14 // vmulps (%r14,%r9), %ymm2, %ymm2
	// .LBB38_40:
	LONG $0x084f8b4c // movq 8(%rdi), %r9
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xff39840f; WORD $0xffff // je .LBB38_42
	LONG $0x10578b4c // movq 16(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x117c81c4; WORD $0x1144; BYTE $0x20 // vmovups %ymm0, 32(%r9,%r10)
	LONG $0x117c81c4; WORD $0x110c // vmovups %ymm1, (%r9,%r10)
	LONG $0x117c81c4; WORD $0x117c; BYTE $0x60 // vmovups %ymm7, 96(%r9,%r10)
	LONG $0x117c81c4; WORD $0x1164; BYTE $0x40 // vmovups %ymm4, 64(%r9,%r10)
	QUAD $0x00a011b4117c81c4; WORD $0x0000 // vmovups %ymm6, 160(%r9,%r10)
	QUAD $0x0080119c117c81c4; WORD $0x0000 // vmovups %ymm3, 128(%r9,%r10)
	QUAD $0x00e011ac117c81c4; WORD $0x0000 // vmovups %ymm5, 224(%r9,%r10)
	QUAD $0x00c01194117c81c4; WORD $0x0000 // vmovups %ymm2, 192(%r9,%r10)
	LONG $0xfffee9e9; BYTE $0xff // jmp .LBB38_42
	// .LBB38_9:
	LONG $0x06f98349 // cmpq $6, %r9
	LONG $0x00de8e0f; WORD $0x0000 // jle .LBB38_10
	LONG $0x09f98349 // cmpq $9, %r9
	LONG $0x01b28e0f; WORD $0x0000 // jle .LBB38_20
	LONG $0x0bf98349 // cmpq $11, %r9
	LONG $0x025d8f0f; WORD $0x0000 // jg .LBB38_28
	LONG $0x0af98349 // cmpq $10, %r9
	LONG $0x028c840f; WORD $0x0000 // je .LBB38_34
	LONG $0x0bf98349 // cmpq $11, %r9
	LONG $0xff71850f; WORD $0xffff // jne .LBB38_40
	LONG $0x404f8b4c // movq 64(%rdi), %r9
	LONG $0xceaf0f4c // imulq %rsi, %r9
	LONG $0x38578b4c // movq 56(%rdi), %r10
	LONG $0x505f8b4c // movq 80(%rdi), %r11
	LONG $0x0a1c8d4b // leaq (%r10,%r9), %rbx
	LONG $0x4877634c // movslq 72(%rdi), %r14
	LONG $0xd075894c // movq %r14, -48(%rbp)
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0xc875894c // movq %r14, -56(%rbp)
	LONG $0x58678b4c // movq 88(%rdi), %r12
	LONG $0xe6af0f4c // imulq %rsi, %r12
	LONG $0x232c8d4f // leaq (%r11,%r12), %r13
	LONG $0x6077634c // movslq 96(%rdi), %r14
	LONG $0x647f634c // movslq 100(%rdi), %r15
	LONG $0x107c01c4; WORD $0x0a04 // vmovups (%r10,%r9), %ymm8
	LONG $0x107c01c4; WORD $0x0a4c; BYTE $0x20 // vmovups 32(%r10,%r9), %ymm9
	LONG $0xac3582c4; WORD $0x2344; BYTE $0x20 // vfnmadd213ps 32(%r11,%r12), %ymm9, %ymm0
	LONG $0xac3d82c4; WORD $0x230c // vfnmadd213ps (%r11,%r12), %ymm8, %ymm1
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x130c8d4e // leaq (%rbx,%r10), %r9
	LONG $0x107c41c4; WORD $0x1a04 // vmovups (%r10,%rbx), %ymm8
	LONG $0x107c41c4; WORD $0x1a4c; BYTE $0x20 // vmovups 32(%r10,%rbx), %ymm9
	LONG $0x35548d4f; BYTE $0x00 // leaq (%r13,%r14), %r10
	LONG $0xac3582c4; WORD $0x2e7c; BYTE $0x20 // vfnmadd213ps 32(%r14,%r13), %ymm9, %ymm7
	LONG $0xac3d82c4; WORD $0x2e24 // vfnmadd213ps (%r14,%r13), %ymm8, %ymm4
	LONG $0xc85d8b4c // movq -56(%rbp), %r11
	LONG $0x107c41c4; WORD $0x1b04 // vmovups (%r11,%rbx), %ymm8
	LONG $0x107c41c4; WORD $0x1b4c; BYTE $0x20 // vmovups 32(%r11,%rbx), %ymm9
	LONG $0xac3582c4; WORD $0x2f74; BYTE $0x20 // vfnmadd213ps 32(%r15,%r13), %ymm9, %ymm6
	LONG $0xac3d82c4; WORD $0x2f1c // vfnmadd213ps (%r15,%r13), %ymm8, %ymm3
	LONG $0x107c01c4; WORD $0x0b04 // vmovups (%r11,%r9), %ymm8
	LONG $0x107c01c4; WORD $0x0b4c; BYTE $0x20 // vmovups 32(%r11,%r9), %ymm9
	LONG $0xac3582c4; WORD $0x176c; BYTE $0x20 // vfnmadd213ps 32(%r15,%r10), %ymm9, %ymm5
	LONG $0xac3d82c4; WORD $0x1714 // vfnmadd213ps (%r15,%r10), %ymm8, %ymm2
	LONG $0xfffebbe9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_10:
	LONG $0x03f98349 // cmpq $3, %r9
	LONG $0x01468f0f; WORD $0x0000 // jg .LBB38_15
	LONG $0x01f98349 // cmpq $1, %r9
	LONG $0x03ad840f; WORD $0x0000 // je .LBB38_38
	LONG $0x02f98349 // cmpq $2, %r9
	LONG $0x0426840f; WORD $0x0000 // je .LBB38_37
	LONG $0x03f98349 // cmpq $3, %r9
	LONG $0xfe93850f; WORD $0xffff // jne .LBB38_40
	LONG $0x404f8b4c // movq 64(%rdi), %r9
	LONG $0xceaf0f4c // imulq %rsi, %r9
	LONG $0x38578b4c // movq 56(%rdi), %r10
	LONG $0x505f8b4c // movq 80(%rdi), %r11
	LONG $0x0a1c8d4b // leaq (%r10,%r9), %rbx
	LONG $0x4877634c // movslq 72(%rdi), %r14
	LONG $0xd075894c // movq %r14, -48(%rbp)
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0xc875894c // movq %r14, -56(%rbp)
	LONG $0x58678b4c // movq 88(%rdi), %r12
	LONG $0xe6af0f4c // imulq %rsi, %r12
	LONG $0x232c8d4f // leaq (%r11,%r12), %r13
	LONG $0x6077634c // movslq 96(%rdi), %r14
	LONG $0x647f634c // movslq 100(%rdi), %r15
	LONG $0x107c01c4; WORD $0x0a04 // vmovups (%r10,%r9), %ymm8
	LONG $0x107c01c4; WORD $0x0a4c; BYTE $0x20 // vmovups 32(%r10,%r9), %ymm9
	LONG $0xb83582c4; WORD $0x2344; BYTE $0x20 // vfmadd231ps 32(%r11,%r12), %ymm9, %ymm0
	LONG $0xb83d82c4; WORD $0x230c // vfmadd231ps (%r11,%r12), %ymm8, %ymm1
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x130c8d4e // leaq (%rbx,%r10), %r9
	LONG $0x107c41c4; WORD $0x1a04 // vmovups (%r10,%rbx), %ymm8
	LONG $0x107c41c4; WORD $0x1a4c; BYTE $0x20 // vmovups 32(%r10,%rbx), %ymm9
	LONG $0x35548d4f; BYTE $0x00 // leaq (%r13,%r14), %r10
	LONG $0xb83582c4; WORD $0x2e7c; BYTE $0x20 // vfmadd231ps 32(%r14,%r13), %ymm9, %ymm7
	LONG $0xb83d82c4; WORD $0x2e24 // vfmadd231ps (%r14,%r13), %ymm8, %ymm4
	LONG $0xc85d8b4c // movq -56(%rbp), %r11
	LONG $0x107c41c4; WORD $0x1b04 // vmovups (%r11,%rbx), %ymm8
	LONG $0x107c41c4; WORD $0x1b4c; BYTE $0x20 // vmovups 32(%r11,%rbx), %ymm9
	LONG $0xb83582c4; WORD $0x2f74; BYTE $0x20 // vfmadd231ps 32(%r15,%r13), %ymm9, %ymm6
	LONG $0xb83d82c4; WORD $0x2f1c // vfmadd231ps (%r15,%r13), %ymm8, %ymm3
	LONG $0x107c01c4; WORD $0x0b04 // vmovups (%r11,%r9), %ymm8
	LONG $0x107c01c4; WORD $0x0b4c; BYTE $0x20 // vmovups 32(%r11,%r9), %ymm9
	LONG $0xb83582c4; WORD $0x176c; BYTE $0x20 // vfmadd231ps 32(%r15,%r10), %ymm9, %ymm5
	LONG $0xb83d82c4; WORD $0x1714 // vfmadd231ps (%r15,%r10), %ymm8, %ymm2
	LONG $0xfffddde9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_20:
	LONG $0x07f98349 // cmpq $7, %r9
	LONG $0x020f840f; WORD $0x0000 // je .LBB38_36
	LONG $0x08f98349 // cmpq $8, %r9
	LONG $0x025a840f; WORD $0x0000 // je .LBB38_35
	LONG $0x09f98349 // cmpq $9, %r9
	LONG $0xfdbf850f; WORD $0xffff // jne .LBB38_40
	LONG $0x384f8b4c // movq 56(%rdi), %r9
	LONG $0x40578b4c // movq 64(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x5e7c81c4; WORD $0x1144; BYTE $0x20 // vdivps 32(%r9,%r10), %ymm0, %ymm0
	LONG $0x5e7481c4; WORD $0x110c // vdivps (%r9,%r10), %ymm1, %ymm1
	WORD $0x014d; BYTE $0xd1 // addq %r10, %r9
	LONG $0x4857634c // movslq 72(%rdi), %r10
	LONG $0x4c5f634c // movslq 76(%rdi), %r11
	LONG $0x111c8d4b // leaq (%r9,%r10), %rbx
	LONG $0x5e4481c4; WORD $0x0a7c; BYTE $0x20 // vdivps 32(%r10,%r9), %ymm7, %ymm7
	LONG $0x5e5c81c4; WORD $0x0a24 // vdivps (%r10,%r9), %ymm4, %ymm4
	LONG $0x5e4c81c4; WORD $0x0b74; BYTE $0x20 // vdivps 32(%r11,%r9), %ymm6, %ymm6
	LONG $0x5e6481c4; WORD $0x0b1c // vdivps (%r11,%r9), %ymm3, %ymm3
	LONG $0x5e54c1c4; WORD $0x1b6c; BYTE $0x20 // vdivps 32(%r11,%rbx), %ymm5, %ymm5
	LONG $0x5e6cc1c4; WORD $0x1b14 // vdivps (%r11,%rbx), %ymm2, %ymm2
	LONG $0xfffd6be9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_15:
	LONG $0x04f98349 // cmpq $4, %r9
	LONG $0x02bc840f; WORD $0x0000 // je .LBB38_32
	LONG $0x05f98349 // cmpq $5, %r9
	LONG $0x0396840f; WORD $0x0000 // je .LBB38_31
	LONG $0x06f98349 // cmpq $6, %r9
	LONG $0xfd4d850f; WORD $0xffff // jne .LBB38_40
	LONG $0xc959f4c5 // vmulps %ymm1, %ymm1, %ymm1
	LONG $0xc059fcc5 // vmulps %ymm0, %ymm0, %ymm0
	LONG $0xe459dcc5 // vmulps %ymm4, %ymm4, %ymm4
	LONG $0xff59c4c5 // vmulps %ymm7, %ymm7, %ymm7
	LONG $0xdb59e4c5 // vmulps %ymm3, %ymm3, %ymm3
	LONG $0xf659ccc5 // vmulps %ymm6, %ymm6, %ymm6
	LONG $0xd259ecc5 // vmulps %ymm2, %ymm2, %ymm2
	LONG $0xed59d4c5 // vmulps %ymm5, %ymm5, %ymm5
	LONG $0xfffd28e9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_28:
	LONG $0x0cf98349 // cmpq $12, %r9
	LONG $0x00a4840f; WORD $0x0000 // je .LBB38_33
	LONG $0x0df98349 // cmpq $13, %r9
	LONG $0xfd14850f; WORD $0xffff // jne .LBB38_40
	LONG $0xc951fcc5 // vsqrtps %ymm1, %ymm1
	LONG $0xc051fcc5 // vsqrtps %ymm0, %ymm0
	LONG $0xe451fcc5 // vsqrtps %ymm4, %ymm4
	LONG $0xff51fcc5 // vsqrtps %ymm7, %ymm7
	LONG $0xdb51fcc5 // vsqrtps %ymm3, %ymm3
	LONG $0xf651fcc5 // vsqrtps %ymm6, %ymm6
	LONG $0xd251fcc5 // vsqrtps %ymm2, %ymm2
	LONG $0xed51fcc5 // vsqrtps %ymm5, %ymm5
	LONG $0xfffcefe9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_34:
	LONG $0x384f8b4c // movq 56(%rdi), %r9
	LONG $0x40578b4c // movq 64(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x111c8d4f // leaq (%r9,%r10), %r11
	LONG $0x485f6348 // movslq 72(%rdi), %rbx
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0x107c01c4; WORD $0x1104 // vmovups (%r9,%r10), %ymm8
	LONG $0x107c01c4; WORD $0x114c; BYTE $0x20 // vmovups 32(%r9,%r10), %ymm9
	LONG $0xc05eb4c5 // vdivps %ymm0, %ymm9, %ymm0
	LONG $0xc95ebcc5 // vdivps %ymm1, %ymm8, %ymm1
	LONG $0x1b0c8d4d // leaq (%r11,%rbx), %r9
	LONG $0x107c21c4; WORD $0x1b44; BYTE $0x20 // vmovups 32(%rbx,%r11), %ymm8
	LONG $0xff5ebcc5 // vdivps %ymm7, %ymm8, %ymm7
	LONG $0x107c21c4; WORD $0x1b04 // vmovups (%rbx,%r11), %ymm8
	LONG $0xe45ebcc5 // vdivps %ymm4, %ymm8, %ymm4
	LONG $0x107c01c4; WORD $0x1e44; BYTE $0x20 // vmovups 32(%r14,%r11), %ymm8
	LONG $0xf65ebcc5 // vdivps %ymm6, %ymm8, %ymm6
	LONG $0x107c01c4; WORD $0x1e04 // vmovups (%r14,%r11), %ymm8
	LONG $0xdb5ebcc5 // vdivps %ymm3, %ymm8, %ymm3
	LONG $0x107c01c4; WORD $0x0e44; BYTE $0x20 // vmovups 32(%r14,%r9), %ymm8
	LONG $0xed5ebcc5 // vdivps %ymm5, %ymm8, %ymm5
	LONG $0x107c01c4; WORD $0x0e04 // vmovups (%r14,%r9), %ymm8
	LONG $0xd25ebcc5 // vdivps %ymm2, %ymm8, %ymm2
	LONG $0xfffc7ae9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_33:
	LONG $0x404f8b4c // movq 64(%rdi), %r9
	LONG $0xceaf0f4c // imulq %rsi, %r9
	LONG $0x38578b4c // movq 56(%rdi), %r10
	LONG $0x505f8b4c // movq 80(%rdi), %r11
	LONG $0x0a1c8d4b // leaq (%r10,%r9), %rbx
	LONG $0x4877634c // movslq 72(%rdi), %r14
	LONG $0xd075894c // movq %r14, -48(%rbp)
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0xc875894c // movq %r14, -56(%rbp)
	LONG $0x58678b4c // movq 88(%rdi), %r12
	LONG $0xe6af0f4c // imulq %rsi, %r12
	LONG $0x232c8d4f // leaq (%r11,%r12), %r13
	LONG $0x6077634c // movslq 96(%rdi), %r14
	LONG $0x647f634c // movslq 100(%rdi), %r15
	LONG $0x107c01c4; WORD $0x0a04 // vmovups (%r10,%r9), %ymm8
	LONG $0x107c01c4; WORD $0x0a4c; BYTE $0x20 // vmovups 32(%r10,%r9), %ymm9
	LONG $0xbc3582c4; WORD $0x2344; BYTE $0x20 // vfnmadd231ps 32(%r11,%r12), %ymm9, %ymm0
	LONG $0xbc3d82c4; WORD $0x230c // vfnmadd231ps (%r11,%r12), %ymm8, %ymm1
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x130c8d4e // leaq (%rbx,%r10), %r9
	LONG $0x107c41c4; WORD $0x1a04 // vmovups (%r10,%rbx), %ymm8
	LONG $0x107c41c4; WORD $0x1a4c; BYTE $0x20 // vmovups 32(%r10,%rbx), %ymm9
	LONG $0x35548d4f; BYTE $0x00 // leaq (%r13,%r14), %r10
	LONG $0xbc3582c4; WORD $0x2e7c; BYTE $0x20 // vfnmadd231ps 32(%r14,%r13), %ymm9, %ymm7
	LONG $0xbc3d82c4; WORD $0x2e24 // vfnmadd231ps (%r14,%r13), %ymm8, %ymm4
	LONG $0xc85d8b4c // movq -56(%rbp), %r11
	LONG $0x107c41c4; WORD $0x1b04 // vmovups (%r11,%rbx), %ymm8
	LONG $0x107c41c4; WORD $0x1b4c; BYTE $0x20 // vmovups 32(%r11,%rbx), %ymm9
	LONG $0xbc3582c4; WORD $0x2f74; BYTE $0x20 // vfnmadd231ps 32(%r15,%r13), %ymm9, %ymm6
	LONG $0xbc3d82c4; WORD $0x2f1c // vfnmadd231ps (%r15,%r13), %ymm8, %ymm3
	LONG $0x107c01c4; WORD $0x0b04 // vmovups (%r11,%r9), %ymm8
	LONG $0x107c01c4; WORD $0x0b4c; BYTE $0x20 // vmovups 32(%r11,%r9), %ymm9
	LONG $0xbc3582c4; WORD $0x176c; BYTE $0x20 // vfnmadd231ps 32(%r15,%r10), %ymm9, %ymm5
	LONG $0xbc3d82c4; WORD $0x1714 // vfnmadd231ps (%r15,%r10), %ymm8, %ymm2
	LONG $0xfffbc4e9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_36:
	LONG $0x384f8b4c // movq 56(%rdi), %r9
	LONG $0x40578b4c // movq 64(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x111c8d4f // leaq (%r9,%r10), %r11
	LONG $0x485f6348 // movslq 72(%rdi), %rbx
	LONG $0x5c7c81c4; WORD $0x1144; BYTE $0x20 // vsubps 32(%r9,%r10), %ymm0, %ymm0
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0x5c7481c4; WORD $0x110c // vsubps (%r9,%r10), %ymm1, %ymm1
	LONG $0x1b0c8d4d // leaq (%r11,%rbx), %r9
	LONG $0x5c44a1c4; WORD $0x1b7c; BYTE $0x20 // vsubps 32(%rbx,%r11), %ymm7, %ymm7
	LONG $0x5c5ca1c4; WORD $0x1b24 // vsubps (%rbx,%r11), %ymm4, %ymm4
	LONG $0x5c4c81c4; WORD $0x1e74; BYTE $0x20 // vsubps 32(%r14,%r11), %ymm6, %ymm6
	LONG $0x5c6481c4; WORD $0x1e1c // vsubps (%r14,%r11), %ymm3, %ymm3
	LONG $0x5c5481c4; WORD $0x0e6c; BYTE $0x20 // vsubps 32(%r14,%r9), %ymm5, %ymm5
	LONG $0x5c6c81c4; WORD $0x0e14 // vsubps (%r14,%r9), %ymm2, %ymm2
	LONG $0xfffb6fe9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_35:
	LONG $0x384f8b4c // movq 56(%rdi), %r9
	LONG $0x40578b4c // movq 64(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x111c8d4f // leaq (%r9,%r10), %r11
	LONG $0x485f6348 // movslq 72(%rdi), %rbx
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0x107c01c4; WORD $0x1104 // vmovups (%r9,%r10), %ymm8
	LONG $0x107c01c4; WORD $0x114c; BYTE $0x20 // vmovups 32(%r9,%r10), %ymm9
	LONG $0xc05cb4c5 // vsubps %ymm0, %ymm9, %ymm0
	LONG $0xc95cbcc5 // vsubps %ymm1, %ymm8, %ymm1
	LONG $0x1b0c8d4d // leaq (%r11,%rbx), %r9
	LONG $0x107c21c4; WORD $0x1b04 // vmovups (%rbx,%r11), %ymm8
	LONG $0x107c21c4; WORD $0x1b4c; BYTE $0x20 // vmovups 32(%rbx,%r11), %ymm9
	LONG $0xff5cb4c5 // vsubps %ymm7, %ymm9, %ymm7
	LONG $0xe45cbcc5 // vsubps %ymm4, %ymm8, %ymm4
	LONG $0x107c01c4; WORD $0x1e04 // vmovups (%r14,%r11), %ymm8
	LONG $0x107c01c4; WORD $0x1e4c; BYTE $0x20 // vmovups 32(%r14,%r11), %ymm9
	LONG $0xf65cb4c5 // vsubps %ymm6, %ymm9, %ymm6
	LONG $0xdb5cbcc5 // vsubps %ymm3, %ymm8, %ymm3
	LONG $0x107c01c4; WORD $0x0e04 // vmovups (%r14,%r9), %ymm8
	LONG $0x107c01c4; WORD $0x0e4c; BYTE $0x20 // vmovups 32(%r14,%r9), %ymm9
	LONG $0xed5cb4c5 // vsubps %ymm5, %ymm9, %ymm5
	LONG $0xd25cbcc5 // vsubps %ymm2, %ymm8, %ymm2
	LONG $0xfffafae9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_38:
	LONG $0x384f8b4c // movq 56(%rdi), %r9
	LONG $0x40578b4c // movq 64(%rdi), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x111c8d4f // leaq (%r9,%r10), %r11
	LONG $0x485f6348 // movslq 72(%rdi), %rbx
	LONG $0x587c81c4; WORD $0x1144; BYTE $0x20 // vaddps 32(%r9,%r10), %ymm0, %ymm0
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0x587481c4; WORD $0x110c // vaddps (%r9,%r10), %ymm1, %ymm1
	LONG $0x1b0c8d4d // leaq (%r11,%rbx), %r9
	LONG $0x5844a1c4; WORD $0x1b7c; BYTE $0x20 // vaddps 32(%rbx,%r11), %ymm7, %ymm7
	LONG $0x585ca1c4; WORD $0x1b24 // vaddps (%rbx,%r11), %ymm4, %ymm4
	LONG $0x584c81c4; WORD $0x1e74; BYTE $0x20 // vaddps 32(%r14,%r11), %ymm6, %ymm6
	LONG $0x586481c4; WORD $0x1e1c // vaddps (%r14,%r11), %ymm3, %ymm3
	LONG $0x585481c4; WORD $0x0e6c; BYTE $0x20 // vaddps 32(%r14,%r9), %ymm5, %ymm5
	LONG $0x586c81c4; WORD $0x0e14 // vaddps (%r14,%r9), %ymm2, %ymm2
	LONG $0xfffaa5e9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_32:
	QUAD $0x00c23605187d62c4; BYTE $0x00 // vbroadcastss .LCPI38_0(%rip), %ymm8
	LONG $0xc957bcc5 // vxorps %ymm1, %ymm8, %ymm1
	LONG $0xc057bcc5 // vxorps %ymm0, %ymm8, %ymm0
	LONG $0xe457bcc5 // vxorps %ymm4, %ymm8, %ymm4
	LONG $0xff57bcc5 // vxorps %ymm7, %ymm8, %ymm7
	LONG $0xdb57bcc5 // vxorps %ymm3, %ymm8, %ymm3
	LONG $0xf657bcc5 // vxorps %ymm6, %ymm8, %ymm6
	LONG $0xd257bcc5 // vxorps %ymm2, %ymm8, %ymm2
	LONG $0xed57bcc5 // vxorps %ymm5, %ymm8, %ymm5
	LONG $0xfffa77e9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_37:
	LONG $0x404f8b4c // movq 64(%rdi), %r9
	LONG $0xceaf0f4c // imulq %rsi, %r9
	LONG $0x38578b4c // movq 56(%rdi), %r10
	LONG $0x505f8b4c // movq 80(%rdi), %r11
	LONG $0x0a1c8d4b // leaq (%r10,%r9), %rbx
	LONG $0x4877634c // movslq 72(%rdi), %r14
	LONG $0xd075894c // movq %r14, -48(%rbp)
	LONG $0x4c77634c // movslq 76(%rdi), %r14
	LONG $0xc875894c // movq %r14, -56(%rbp)
	LONG $0x58678b4c // movq 88(%rdi), %r12
	LONG $0xe6af0f4c // imulq %rsi, %r12
	LONG $0x232c8d4f // leaq (%r11,%r12), %r13
	LONG $0x6077634c // movslq 96(%rdi), %r14
	LONG $0x647f634c // movslq 100(%rdi), %r15
	LONG $0x107c01c4; WORD $0x0a04 // vmovups (%r10,%r9), %ymm8
	LONG $0x107c01c4; WORD $0x0a4c; BYTE $0x20 // vmovups 32(%r10,%r9), %ymm9
	LONG $0xa83582c4; WORD $0x2344; BYTE $0x20 // vfmadd213ps 32(%r11,%r12), %ymm9, %ymm0
	LONG $0xa83d82c4; WORD $0x230c // vfmadd213ps (%r11,%r12), %ymm8, %ymm1
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x130c8d4e // leaq (%rbx,%r10), %r9
	LONG $0x107c41c4; WORD $0x1a04 // vmovups (%r10,%rbx), %ymm8
	LONG $0x107c41c4; WORD $0x1a4c; BYTE $0x20 // vmovups 32(%r10,%rbx), %ymm9
	LONG $0x35548d4f; BYTE $0x00 // leaq (%r13,%r14), %r10
	LONG $0xa83582c4; WORD $0x2e7c; BYTE $0x20 // vfmadd213ps 32(%r14,%r13), %ymm9, %ymm7
	LONG $0xa83d82c4; WORD $0x2e24 // vfmadd213ps (%r14,%r13), %ymm8, %ymm4
	LONG $0xc85d8b4c // movq -56(%rbp), %r11
	LONG $0x107c41c4; WORD $0x1b04 // vmovups (%r11,%rbx), %ymm8
	LONG $0x107c41c4; WORD $0x1b4c; BYTE $0x20 // vmovups 32(%r11,%rbx), %ymm9
	LONG $0xa83582c4; WORD $0x2f74; BYTE $0x20 // vfmadd213ps 32(%r15,%r13), %ymm9, %ymm6
	LONG $0xa83d82c4; WORD $0x2f1c // vfmadd213ps (%r15,%r13), %ymm8, %ymm3
	LONG $0x107c01c4; WORD $0x0b04 // vmovups (%r11,%r9), %ymm8
	LONG $0x107c01c4; WORD $0x0b4c; BYTE $0x20 // vmovups 32(%r11,%r9), %ymm9
	LONG $0xa83582c4; WORD $0x176c; BYTE $0x20 // vfmadd213ps 32(%r15,%r10), %ymm9, %ymm5
	LONG $0xa83d82c4; WORD $0x1714 // vfmadd213ps (%r15,%r10), %ymm8, %ymm2
	LONG $0xfff9c1e9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_31:
	LONG $0xc958f4c5 // vaddps %ymm1, %ymm1, %ymm1
	LONG $0xc058fcc5 // vaddps %ymm0, %ymm0, %ymm0
	LONG $0xe458dcc5 // vaddps %ymm4, %ymm4, %ymm4
	LONG $0xff58c4c5 // vaddps %ymm7, %ymm7, %ymm7
	LONG $0xdb58e4c5 // vaddps %ymm3, %ymm3, %ymm3
	LONG $0xf658ccc5 // vaddps %ymm6, %ymm6, %ymm6
	LONG $0xd258ecc5 // vaddps %ymm2, %ymm2, %ymm2
	LONG $0xed58d4c5 // vaddps %ymm5, %ymm5, %ymm5
	LONG $0xfff99ce9; BYTE $0xff // jmp .LBB38_40
	// .LBB38_4:
	LONG $0x10c48348 // addq $16, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB38_5:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq

	// silu:
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x47af0f4c; BYTE $0x28 // imulq 40(%rdi), %r8
	LONG $0x00048d4b // leaq (%r8,%r8), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x01cb8e0f; WORD $0x0000 // jle .LBB39_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	LONG $0x007c8d4b; BYTE $0xff // leaq -1(%r8,%r8), %rdi
	QUAD $0x00c10805187de2c4; BYTE $0x00 // vbroadcastss .LCPI39_0(%rip), %ymm0
	LONG $0x225dfcc5 // vminps (%rdx), %ymm0, %ymm4
	QUAD $0x00c0ab0d187de2c4; BYTE $0x00 // vbroadcastss .LCPI39_1(%rip), %ymm1
	QUAD $0x00c16215187de2c4; BYTE $0x00 // vbroadcastss .LCPI39_2(%rip), %ymm2
	QUAD $0x00c1091d187de2c4; BYTE $0x00 // vbroadcastss .LCPI39_3(%rip), %ymm3
	LONG $0xe45ff4c5 // vmaxps %ymm4, %ymm1, %ymm4
	LONG $0xfb28fcc5 // vmovaps %ymm3, %ymm7
	LONG $0xa85de2c4; BYTE $0xfa // vfmadd213ps %ymm2, %ymm4, %ymm7
	LONG $0xc75c6cc5 // vsubps %ymm7, %ymm2, %ymm8
	LONG $0xb86562c4; BYTE $0xc4 // vfmadd231ps %ymm4, %ymm3, %ymm8
	LONG $0x593c41c4; BYTE $0xc8 // vmulps %ymm8, %ymm8, %ymm9
	QUAD $0x00c06d25187de2c4; BYTE $0x00 // vbroadcastss .LCPI39_4(%rip), %ymm4
	QUAD $0x00c1582d187de2c4; BYTE $0x00 // vbroadcastss .LCPI39_5(%rip), %ymm5
	QUAD $0x00c13335187de2c4; BYTE $0x00 // vbroadcastss .LCPI39_6(%rip), %ymm6
	LONG $0xd45834c5 // vaddps %ymm4, %ymm9, %ymm10
	LONG $0xa84d62c4; BYTE $0xcd // vfmadd213ps %ymm5, %ymm6, %ymm9
	LONG $0x287c41c4; BYTE $0xda // vmovaps %ymm10, %ymm11
	LONG $0xac3d42c4; BYTE $0xd9 // vfnmadd213ps %ymm9, %ymm8, %ymm11
	LONG $0xf772c5c5; BYTE $0x17 // vpslld $23, %ymm7, %ymm7
	LONG $0xb82d42c4; BYTE $0xc8 // vfmadd231ps %ymm8, %ymm10, %ymm9
	LONG $0xfffeb5c5 // vpaddd %ymm7, %ymm9, %ymm7
	LONG $0xff58a4c5 // vaddps %ymm7, %ymm11, %ymm7
	LONG $0xdf5e24c5 // vdivps %ymm7, %ymm11, %ymm11
	LONG $0x02ff8348 // cmpq $2, %rdi
	LONG $0x0002b841; WORD $0x0000 // movl $2, %r8d
	LONG $0xc7420f4c // cmovbq %rdi, %r8
	LONG $0x05e0c141 // shll $5, %r8d
	LONG $0x5d7ca1c4; WORD $0x023c // vminps (%rdx,%r8), %ymm0, %ymm7
	LONG $0xcf5f74c5 // vmaxps %ymm7, %ymm1, %ymm9
	LONG $0xfb28fcc5 // vmovaps %ymm3, %ymm7
	LONG $0xa835e2c4; BYTE $0xfa // vfmadd213ps %ymm2, %ymm9, %ymm7
	LONG $0xc75c6cc5 // vsubps %ymm7, %ymm2, %ymm8
	LONG $0x525d7cc5; BYTE $0x20 // vminps 32(%rdx), %ymm0, %ymm10
	LONG $0xb86542c4; BYTE $0xc1 // vfmadd231ps %ymm9, %ymm3, %ymm8
	LONG $0x5f7441c4; BYTE $0xca // vmaxps %ymm10, %ymm1, %ymm9
	LONG $0xe3287cc5 // vmovaps %ymm3, %ymm12
	LONG $0xa83562c4; BYTE $0xe2 // vfmadd213ps %ymm2, %ymm9, %ymm12
	LONG $0x5c6c41c4; BYTE $0xec // vsubps %ymm12, %ymm2, %ymm13
	LONG $0xb86542c4; BYTE $0xe9 // vfmadd231ps %ymm9, %ymm3, %ymm13
	LONG $0x591441c4; BYTE $0xcd // vmulps %ymm13, %ymm13, %ymm9
	LONG $0xf45834c5 // vaddps %ymm4, %ymm9, %ymm14
	LONG $0xa84d62c4; BYTE $0xcd // vfmadd213ps %ymm5, %ymm6, %ymm9
	LONG $0x287c41c4; BYTE $0xd6 // vmovaps %ymm14, %ymm10
	LONG $0xac1542c4; BYTE $0xd1 // vfnmadd213ps %ymm9, %ymm13, %ymm10
	LONG $0x721dc1c4; WORD $0x17f4 // vpslld $23, %ymm12, %ymm12
	LONG $0xb80d42c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm9
	LONG $0xfe1d41c4; BYTE $0xc9 // vpaddd %ymm9, %ymm12, %ymm9
	LONG $0x582c41c4; BYTE $0xe1 // vaddps %ymm9, %ymm10, %ymm12
	WORD $0xf748; BYTE $0xd8 // negq %rax
	LONG $0x0003b841; WORD $0x0000 // movl $3, %r8d
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	QUAD $0x00bf510d187d62c4; BYTE $0x00 // vbroadcastss .LCPI39_7(%rip), %ymm9
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB39_2:
	LONG $0x287c21c4; WORD $0x0a2c // vmovaps (%rdx,%r9), %ymm13
	LONG $0xf1c214c5; BYTE $0x05 // vcmpnltps %ymm1, %ymm13, %ymm14
	LONG $0x540c41c4; BYTE $0xf3 // vandps %ymm11, %ymm14, %ymm14
	LONG $0x5e2c41c4; BYTE $0xdc // vdivps %ymm12, %ymm10, %ymm11
	WORD $0x3949; BYTE $0xf8 // cmpq %rdi, %r8
	WORD $0x8949; BYTE $0xfa // movq %rdi, %r10
	LONG $0xd04c0f4d // cmovlq %r8, %r10
	LONG $0x591441c4; BYTE $0xee // vmulps %ymm14, %ymm13, %ymm13
	LONG $0x05e2c149 // shlq $5, %r10
	LONG $0x593c41c4; BYTE $0xd0 // vmulps %ymm8, %ymm8, %ymm10
	LONG $0xe6287cc5 // vmovaps %ymm6, %ymm12
	LONG $0xa82d62c4; BYTE $0xe5 // vfmadd213ps %ymm5, %ymm10, %ymm12
	LONG $0xfc582cc5 // vaddps %ymm4, %ymm10, %ymm15
	LONG $0x287c41c4; BYTE $0xd7 // vmovaps %ymm15, %ymm10
	LONG $0xac3d42c4; BYTE $0xd4 // vfnmadd213ps %ymm12, %ymm8, %ymm10
	LONG $0xb83d42c4; BYTE $0xe7 // vfmadd231ps %ymm15, %ymm8, %ymm12
	LONG $0xf772c5c5; BYTE $0x17 // vpslld $23, %ymm7, %ymm7
	LONG $0xfffe9dc5 // vpaddd %ymm7, %ymm12, %ymm7
	LONG $0xe7582cc5 // vaddps %ymm7, %ymm10, %ymm12
	LONG $0x5d7ca1c4; WORD $0x123c // vminps (%rdx,%r10), %ymm0, %ymm7
	LONG $0xff5f74c5 // vmaxps %ymm7, %ymm1, %ymm15
	LONG $0xfb28fcc5 // vmovaps %ymm3, %ymm7
	LONG $0xa805e2c4; BYTE $0xfa // vfmadd213ps %ymm2, %ymm15, %ymm7
	LONG $0xc75c6cc5 // vsubps %ymm7, %ymm2, %ymm8
	LONG $0xb86542c4; BYTE $0xc7 // vfmadd231ps %ymm15, %ymm3, %ymm8
	LONG $0x297c21c4; WORD $0x092c // vmovaps %ymm13, (%rcx,%r9)
	LONG $0x5c3441c4; BYTE $0xfe // vsubps %ymm14, %ymm9, %ymm15
	LONG $0xa81542c4; BYTE $0xfe // vfmadd213ps %ymm14, %ymm13, %ymm15
	LONG $0x297c21c4; WORD $0x0e3c // vmovaps %ymm15, (%rsi,%r9)
	LONG $0x20c18349 // addq $32, %r9
	LONG $0x00148d4e // leaq (%rax,%r8), %r10
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x03fa8349 // cmpq $3, %r10
	LONG $0xff60850f; WORD $0xffff // jne .LBB39_2
	BYTE $0x5d // popq %rbp
	// .LBB39_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// silu_tail:
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x47af0f4c; BYTE $0x28 // imulq 40(%rdi), %r8
	LONG $0x00048d4b // leaq (%r8,%r8), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x01cb8e0f; WORD $0x0000 // jle .LBB40_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	LONG $0x007c8d4b; BYTE $0xff // leaq -1(%r8,%r8), %rdi
	QUAD $0x00bf6005187de2c4; BYTE $0x00 // vbroadcastss .LCPI40_0(%rip), %ymm0
	LONG $0x225dfcc5 // vminps (%rdx), %ymm0, %ymm4
	QUAD $0x00befb0d187de2c4; BYTE $0x00 // vbroadcastss .LCPI40_1(%rip), %ymm1
	QUAD $0x00bf7215187de2c4; BYTE $0x00 // vbroadcastss .LCPI40_2(%rip), %ymm2
	QUAD $0x00bf191d187de2c4; BYTE $0x00 // vbroadcastss .LCPI40_3(%rip), %ymm3
	LONG $0xe45ff4c5 // vmaxps %ymm4, %ymm1, %ymm4
	LONG $0xfb28fcc5 // vmovaps %ymm3, %ymm7
	LONG $0xa85de2c4; BYTE $0xfa // vfmadd213ps %ymm2, %ymm4, %ymm7
	LONG $0xc75c6cc5 // vsubps %ymm7, %ymm2, %ymm8
	LONG $0xb86562c4; BYTE $0xc4 // vfmadd231ps %ymm4, %ymm3, %ymm8
	LONG $0x593c41c4; BYTE $0xc8 // vmulps %ymm8, %ymm8, %ymm9
	QUAD $0x00be7d25187de2c4; BYTE $0x00 // vbroadcastss .LCPI40_4(%rip), %ymm4
	QUAD $0x00bf682d187de2c4; BYTE $0x00 // vbroadcastss .LCPI40_5(%rip), %ymm5
	QUAD $0x00bf4335187de2c4; BYTE $0x00 // vbroadcastss .LCPI40_6(%rip), %ymm6
	LONG $0xd45834c5 // vaddps %ymm4, %ymm9, %ymm10
	LONG $0xa84d62c4; BYTE $0xcd // vfmadd213ps %ymm5, %ymm6, %ymm9
	LONG $0x287c41c4; BYTE $0xda // vmovaps %ymm10, %ymm11
	LONG $0xac3d42c4; BYTE $0xd9 // vfnmadd213ps %ymm9, %ymm8, %ymm11
	LONG $0xf772c5c5; BYTE $0x17 // vpslld $23, %ymm7, %ymm7
	LONG $0xb82d42c4; BYTE $0xc8 // vfmadd231ps %ymm8, %ymm10, %ymm9
	LONG $0xfffeb5c5 // vpaddd %ymm7, %ymm9, %ymm7
	LONG $0xff58a4c5 // vaddps %ymm7, %ymm11, %ymm7
	LONG $0xdf5e24c5 // vdivps %ymm7, %ymm11, %ymm11
	LONG $0x02ff8348 // cmpq $2, %rdi
	LONG $0x0002b841; WORD $0x0000 // movl $2, %r8d
	LONG $0xc7420f4c // cmovbq %rdi, %r8
	LONG $0x05e0c141 // shll $5, %r8d
	LONG $0x5d7ca1c4; WORD $0x023c // vminps (%rdx,%r8), %ymm0, %ymm7
	LONG $0xcf5f74c5 // vmaxps %ymm7, %ymm1, %ymm9
	LONG $0xfb28fcc5 // vmovaps %ymm3, %ymm7
	LONG $0xa835e2c4; BYTE $0xfa // vfmadd213ps %ymm2, %ymm9, %ymm7
	LONG $0xc75c6cc5 // vsubps %ymm7, %ymm2, %ymm8
	LONG $0x525d7cc5; BYTE $0x20 // vminps 32(%rdx), %ymm0, %ymm10
	LONG $0xb86542c4; BYTE $0xc1 // vfmadd231ps %ymm9, %ymm3, %ymm8
	LONG $0x5f7441c4; BYTE $0xca // vmaxps %ymm10, %ymm1, %ymm9
	LONG $0xe3287cc5 // vmovaps %ymm3, %ymm12
	LONG $0xa83562c4; BYTE $0xe2 // vfmadd213ps %ymm2, %ymm9, %ymm12
	LONG $0x5c6c41c4; BYTE $0xec // vsubps %ymm12, %ymm2, %ymm13
	LONG $0xb86542c4; BYTE $0xe9 // vfmadd231ps %ymm9, %ymm3, %ymm13
	LONG $0x591441c4; BYTE $0xcd // vmulps %ymm13, %ymm13, %ymm9
	LONG $0xf45834c5 // vaddps %ymm4, %ymm9, %ymm14
	LONG $0xa84d62c4; BYTE $0xcd // vfmadd213ps %ymm5, %ymm6, %ymm9
	LONG $0x287c41c4; BYTE $0xd6 // vmovaps %ymm14, %ymm10
	LONG $0xac1542c4; BYTE $0xd1 // vfnmadd213ps %ymm9, %ymm13, %ymm10
	LONG $0x721dc1c4; WORD $0x17f4 // vpslld $23, %ymm12, %ymm12
	LONG $0xb80d42c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm9
	LONG $0xfe1d41c4; BYTE $0xc9 // vpaddd %ymm9, %ymm12, %ymm9
	LONG $0x582c41c4; BYTE $0xe1 // vaddps %ymm9, %ymm10, %ymm12
	WORD $0xf748; BYTE $0xd8 // negq %rax
	LONG $0x0003b841; WORD $0x0000 // movl $3, %r8d
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	QUAD $0x00bd610d187d62c4; BYTE $0x00 // vbroadcastss .LCPI40_7(%rip), %ymm9
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB40_2:
	LONG $0x287c21c4; WORD $0x0a2c // vmovaps (%rdx,%r9), %ymm13
	LONG $0xf1c214c5; BYTE $0x05 // vcmpnltps %ymm1, %ymm13, %ymm14
	LONG $0x540c41c4; BYTE $0xf3 // vandps %ymm11, %ymm14, %ymm14
	LONG $0x5e2c41c4; BYTE $0xdc // vdivps %ymm12, %ymm10, %ymm11
	WORD $0x3949; BYTE $0xf8 // cmpq %rdi, %r8
	WORD $0x8949; BYTE $0xfa // movq %rdi, %r10
	LONG $0xd04c0f4d // cmovlq %r8, %r10
	LONG $0x591441c4; BYTE $0xee // vmulps %ymm14, %ymm13, %ymm13
	LONG $0x05e2c149 // shlq $5, %r10
	LONG $0x593c41c4; BYTE $0xd0 // vmulps %ymm8, %ymm8, %ymm10
	LONG $0xe6287cc5 // vmovaps %ymm6, %ymm12
	LONG $0xa82d62c4; BYTE $0xe5 // vfmadd213ps %ymm5, %ymm10, %ymm12
	LONG $0xfc582cc5 // vaddps %ymm4, %ymm10, %ymm15
	LONG $0x287c41c4; BYTE $0xd7 // vmovaps %ymm15, %ymm10
	LONG $0xac3d42c4; BYTE $0xd4 // vfnmadd213ps %ymm12, %ymm8, %ymm10
	LONG $0xb83d42c4; BYTE $0xe7 // vfmadd231ps %ymm15, %ymm8, %ymm12
	LONG $0xf772c5c5; BYTE $0x17 // vpslld $23, %ymm7, %ymm7
	LONG $0xfffe9dc5 // vpaddd %ymm7, %ymm12, %ymm7
	LONG $0xe7582cc5 // vaddps %ymm7, %ymm10, %ymm12
	LONG $0x5d7ca1c4; WORD $0x123c // vminps (%rdx,%r10), %ymm0, %ymm7
	LONG $0xff5f74c5 // vmaxps %ymm7, %ymm1, %ymm15
	LONG $0xfb28fcc5 // vmovaps %ymm3, %ymm7
	LONG $0xa805e2c4; BYTE $0xfa // vfmadd213ps %ymm2, %ymm15, %ymm7
	LONG $0xc75c6cc5 // vsubps %ymm7, %ymm2, %ymm8
	LONG $0xb86542c4; BYTE $0xc7 // vfmadd231ps %ymm15, %ymm3, %ymm8
	LONG $0x297c21c4; WORD $0x092c // vmovaps %ymm13, (%rcx,%r9)
	LONG $0x5c3441c4; BYTE $0xfe // vsubps %ymm14, %ymm9, %ymm15
	LONG $0xa81542c4; BYTE $0xfe // vfmadd213ps %ymm14, %ymm13, %ymm15
	LONG $0x297c21c4; WORD $0x0e3c // vmovaps %ymm15, (%rsi,%r9)
	LONG $0x20c18349 // addq $32, %r9
	LONG $0x00148d4e // leaq (%rax,%r8), %r10
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x03fa8349 // cmpq $3, %r10
	LONG $0xff60850f; WORD $0xffff // jne .LBB40_2
	BYTE $0x5d // popq %rbp
	// .LBB40_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// tanh_slope:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x01da8e0f; WORD $0x0000 // jle .LBB41_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0xe0e48348 // andq $-32, %rsp
	LONG $0x40ec8348 // subq $64, %rsp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00bd8f05187de2c4; BYTE $0x00 // vbroadcastss .LCPI41_0(%rip), %ymm0
	QUAD $0x00bc720d187de2c4; BYTE $0x00 // vbroadcastss .LCPI41_13(%rip), %ymm1
	LONG $0x0c29fcc5; BYTE $0x24 // vmovaps %ymm1, (%rsp)
	QUAD $0x00bcf80d187de2c4; BYTE $0x00 // vbroadcastss .LCPI41_16(%rip), %ymm1
	QUAD $0x00bd0f3d187d62c4; BYTE $0x00 // vbroadcastss .LCPI41_9(%rip), %ymm15
	QUAD $0x00bd0235187d62c4; BYTE $0x00 // vbroadcastss .LCPI41_11(%rip), %ymm14
	QUAD $0x00bca92d187d62c4; BYTE $0x00 // vbroadcastss .LCPI41_12(%rip), %ymm13
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB41_2:
	LONG $0x1428fcc5; BYTE $0x3a // vmovaps (%rdx,%rdi), %ymm2
	LONG $0x5c28fcc5; WORD $0x203a // vmovaps 32(%rdx,%rdi), %ymm3
	LONG $0xe854ecc5 // vandps %ymm0, %ymm2, %ymm5
	LONG $0xf054e4c5 // vandps %ymm0, %ymm3, %ymm6
	QUAD $0x00bc2c3d187de2c4; BYTE $0x00 // vbroadcastss .LCPI41_1(%rip), %ymm7
	LONG $0xf759ccc5 // vmulps %ymm7, %ymm6, %ymm6
	LONG $0xef59d4c5 // vmulps %ymm7, %ymm5, %ymm5
	QUAD $0x00bc433d187de2c4; BYTE $0x00 // vbroadcastss .LCPI41_2(%rip), %ymm7
	LONG $0xcd5f44c5 // vmaxps %ymm5, %ymm7, %ymm9
	LONG $0xfe5fc4c5 // vmaxps %ymm6, %ymm7, %ymm7
	QUAD $0x00bcf22d187de2c4; BYTE $0x00 // vbroadcastss .LCPI41_3(%rip), %ymm5
	LONG $0xf528fcc5 // vmovaps %ymm5, %ymm6
	QUAD $0x00bc3d25187de2c4; BYTE $0x00 // vbroadcastss .LCPI41_4(%rip), %ymm4
	LONG $0xaa45e2c4; BYTE $0xf4 // vfmsub213ps %ymm4, %ymm7, %ymm6
	LONG $0xaa35e2c4; BYTE $0xec // vfmsub213ps %ymm4, %ymm9, %ymm5
	LONG $0xc45854c5 // vaddps %ymm4, %ymm5, %ymm8
	LONG $0xd4584cc5 // vaddps %ymm4, %ymm6, %ymm10
	QUAD $0x00bd121d187d62c4; BYTE $0x00 // vbroadcastss .LCPI41_5(%rip), %ymm11
	LONG $0xb82dc2c4; BYTE $0xfb // vfmadd231ps %ymm11, %ymm10, %ymm7
	LONG $0xb83d42c4; BYTE $0xcb // vfmadd231ps %ymm11, %ymm8, %ymm9
	QUAD $0x00bbeb1d187d62c4; BYTE $0x00 // vbroadcastss .LCPI41_6(%rip), %ymm11
	LONG $0xb82542c4; BYTE $0xc8 // vfmadd231ps %ymm8, %ymm11, %ymm9
	LONG $0xb825c2c4; BYTE $0xfa // vfmadd231ps %ymm10, %ymm11, %ymm7
	QUAD $0x00bcb025187d62c4; BYTE $0x00 // vbroadcastss .LCPI41_8(%rip), %ymm12
	LONG $0x287c41c4; BYTE $0xc4 // vmovaps %ymm12, %ymm8
	QUAD $0x00bc3e1d187d62c4; BYTE $0x00 // vbroadcastss .LCPI41_7(%rip), %ymm11
	LONG $0xa83542c4; BYTE $0xc3 // vfmadd213ps %ymm11, %ymm9, %ymm8
	LONG $0xa83542c4; BYTE $0xc7 // vfmadd213ps %ymm15, %ymm9, %ymm8
	QUAD $0x00bbbf25187de2c4; BYTE $0x00 // vbroadcastss .LCPI41_10(%rip), %ymm4
	LONG $0xa83562c4; BYTE $0xc4 // vfmadd213ps %ymm4, %ymm9, %ymm8
	LONG $0xa83542c4; BYTE $0xc6 // vfmadd213ps %ymm14, %ymm9, %ymm8
	LONG $0xa83542c4; BYTE $0xc5 // vfmadd213ps %ymm13, %ymm9, %ymm8
	LONG $0x593441c4; BYTE $0xd1 // vmulps %ymm9, %ymm9, %ymm10
	LONG $0xa83d42c4; BYTE $0xd1 // vfmadd213ps %ymm9, %ymm8, %ymm10
	LONG $0xa84542c4; BYTE $0xe3 // vfmadd213ps %ymm11, %ymm7, %ymm12
	LONG $0xa84542c4; BYTE $0xe7 // vfmadd213ps %ymm15, %ymm7, %ymm12
	LONG $0xa84562c4; BYTE $0xe4 // vfmadd213ps %ymm4, %ymm7, %ymm12
	LONG $0xa84542c4; BYTE $0xe6 // vfmadd213ps %ymm14, %ymm7, %ymm12
	LONG $0xa84542c4; BYTE $0xe5 // vfmadd213ps %ymm13, %ymm7, %ymm12
	LONG $0xcf5944c5 // vmulps %ymm7, %ymm7, %ymm9
	LONG $0xa81d62c4; BYTE $0xcf // vfmadd213ps %ymm7, %ymm12, %ymm9
	LONG $0xf672cdc5; BYTE $0x17 // vpslld $23, %ymm6, %ymm6
	LONG $0x246ffdc5; BYTE $0x24 // vmovdqa (%rsp), %ymm4
	LONG $0xf4fecdc5 // vpaddd %ymm4, %ymm6, %ymm6
	QUAD $0x00bb7505187d62c4; BYTE $0x00 // vbroadcastss .LCPI41_14(%rip), %ymm8
	LONG $0xfe58bcc5 // vaddps %ymm6, %ymm8, %ymm7
	LONG $0xb84dc2c4; BYTE $0xf9 // vfmadd231ps %ymm9, %ymm6, %ymm7
	LONG $0xf572d5c5; BYTE $0x17 // vpslld $23, %ymm5, %ymm5
	LONG $0xecfed5c5 // vpaddd %ymm4, %ymm5, %ymm5
	LONG $0xf558bcc5 // vaddps %ymm5, %ymm8, %ymm6
	LONG $0xb855c2c4; BYTE $0xf2 // vfmadd231ps %ymm10, %ymm5, %ymm6
	LONG $0xe854ccc5 // vandps %ymm0, %ymm6, %ymm5
	QUAD $0x00bb8925187de2c4; BYTE $0x00 // vbroadcastss .LCPI41_15(%rip), %ymm4
	LONG $0xf458ccc5 // vaddps %ymm4, %ymm6, %ymm6
	LONG $0xee5ed4c5 // vdivps %ymm6, %ymm5, %ymm5
	LONG $0xf054c4c5 // vandps %ymm0, %ymm7, %ymm6
	LONG $0xfc58c4c5 // vaddps %ymm4, %ymm7, %ymm7
	LONG $0xf75eccc5 // vdivps %ymm7, %ymm6, %ymm6
	LONG $0xd954e4c5 // vandps %ymm1, %ymm3, %ymm3
	LONG $0xde56e4c5 // vorps %ymm6, %ymm3, %ymm3
	LONG $0xd154ecc5 // vandps %ymm1, %ymm2, %ymm2
	LONG $0xd556ecc5 // vorps %ymm5, %ymm2, %ymm2
	LONG $0x1429fcc5; BYTE $0x39 // vmovaps %ymm2, (%rcx,%rdi)
	LONG $0xae6dc2c4; BYTE $0xd0 // vfnmsub213ps %ymm8, %ymm2, %ymm2
	LONG $0x5c29fcc5; WORD $0x2039 // vmovaps %ymm3, 32(%rcx,%rdi)
	LONG $0x1429fcc5; BYTE $0x3e // vmovaps %ymm2, (%rsi,%rdi)
	LONG $0xae65c2c4; BYTE $0xd8 // vfnmsub213ps %ymm8, %ymm3, %ymm3
	LONG $0x5c29fcc5; WORD $0x203e // vmovaps %ymm3, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfe88850f; WORD $0xffff // jne .LBB41_2
	WORD $0x8948; BYTE $0xec // movq %rbp, %rsp
	BYTE $0x5d // popq %rbp
	// .LBB41_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq

	// sin_cos:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x031d8e0f; WORD $0x0000 // jle .LBB42_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0xe0e48348 // andq $-32, %rsp
	LONG $0x40ec8348 // subq $64, %rsp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00bb4705587de2c4; BYTE $0x00 // vpbroadcastd .LCPI42_16(%rip), %ymm0
	LONG $0x047ffdc5; BYTE $0x24 // vmovdqa %ymm0, (%rsp)
	QUAD $0x00bb111d587d62c4; BYTE $0x00 // vpbroadcastd .LCPI42_17(%rip), %ymm11
	QUAD $0x00bae415587d62c4; BYTE $0x00 // vpbroadcastd .LCPI42_18(%rip), %ymm10
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB42_2:
	LONG $0x445afcc5; WORD $0x103a // vcvtps2pd 16(%rdx,%rdi), %ymm0
	LONG $0x245a7cc5; BYTE $0x3a // vcvtps2pd (%rdx,%rdi), %ymm12
	LONG $0x4c5afcc5; WORD $0x303a // vcvtps2pd 48(%rdx,%rdi), %ymm1
	LONG $0x745a7cc5; WORD $0x203a // vcvtps2pd 32(%rdx,%rdi), %ymm14
	QUAD $0x00bbd815197de2c4; BYTE $0x00 // vbroadcastsd .LCPI42_0(%rip), %ymm2
	LONG $0xca590dc5 // vmulpd %ymm2, %ymm14, %ymm9
	LONG $0xc25975c5 // vmulpd %ymm2, %ymm1, %ymm8
	LONG $0xfa591dc5 // vmulpd %ymm2, %ymm12, %ymm15
	LONG $0xea597dc5 // vmulpd %ymm2, %ymm0, %ymm13
	LONG $0x097d43c4; WORD $0x08ed // vroundpd $8, %ymm13, %ymm13
	LONG $0x097d43c4; WORD $0x08ff // vroundpd $8, %ymm15, %ymm15
	LONG $0x097d43c4; WORD $0x08c0 // vroundpd $8, %ymm8, %ymm8
	LONG $0x097d43c4; WORD $0x08c9 // vroundpd $8, %ymm9, %ymm9
	QUAD $0x00bb7f15197de2c4; BYTE $0x00 // vbroadcastsd .LCPI42_1(%rip), %ymm2
	LONG $0xb8b562c4; BYTE $0xf2 // vfmadd231pd %ymm2, %ymm9, %ymm14
	LONG $0xb8bde2c4; BYTE $0xca // vfmadd231pd %ymm2, %ymm8, %ymm1
	LONG $0xb88562c4; BYTE $0xe2 // vfmadd231pd %ymm2, %ymm15, %ymm12
	LONG $0xb895e2c4; BYTE $0xc2 // vfmadd231pd %ymm2, %ymm13, %ymm0
	QUAD $0x00bb5215197de2c4; BYTE $0x00 // vbroadcastsd .LCPI42_2(%rip), %ymm2
	LONG $0xb895e2c4; BYTE $0xc2 // vfmadd231pd %ymm2, %ymm13, %ymm0
	LONG $0xb88562c4; BYTE $0xe2 // vfmadd231pd %ymm2, %ymm15, %ymm12
	LONG $0xb8bde2c4; BYTE $0xca // vfmadd231pd %ymm2, %ymm8, %ymm1
	LONG $0xb8b562c4; BYTE $0xf2 // vfmadd231pd %ymm2, %ymm9, %ymm14
	LONG $0x5a7dc1c4; BYTE $0xd6 // vcvtpd2ps %ymm14, %xmm2
	LONG $0xd95afdc5 // vcvtpd2ps %ymm1, %xmm3
	LONG $0x5a7dc1c4; BYTE $0xec // vcvtpd2ps %ymm12, %xmm5
	LONG $0xf05afdc5 // vcvtpd2ps %ymm0, %xmm6
	LONG $0x186de3c4; WORD $0x01d3 // vinsertf128 $1, %xmm3, %ymm2, %ymm2
	LONG $0x1855e3c4; WORD $0x01de // vinsertf128 $1, %xmm6, %ymm5, %ymm3
	QUAD $0x00bb3f35197de2c4; BYTE $0x00 // vbroadcastsd .LCPI42_3(%rip), %ymm6
	LONG $0xcec2f5c5; BYTE $0x05 // vcmpnltpd %ymm6, %ymm1, %ymm1
	LONG $0xeec28dc5; BYTE $0x05 // vcmpnltpd %ymm6, %ymm14, %ymm5
	LONG $0xc96bd5c5 // vpackssdw %ymm1, %ymm5, %ymm1
	LONG $0x00fde3c4; WORD $0xd8c9 // vpermq $216, %ymm1, %ymm1
	LONG $0xc6c2fdc5; BYTE $0x05 // vcmpnltpd %ymm6, %ymm0, %ymm0
	LONG $0xeec29dc5; BYTE $0x05 // vcmpnltpd %ymm6, %ymm12, %ymm5
	LONG $0xc06bd5c5 // vpackssdw %ymm0, %ymm5, %ymm0
	LONG $0x00fde3c4; WORD $0xd8c0 // vpermq $216, %ymm0, %ymm0
	QUAD $0x00b9ca2d187de2c4; BYTE $0x00 // vbroadcastss .LCPI42_4(%rip), %ymm5
	LONG $0x4a55e3c4; WORD $0x00db // vblendvps %ymm0, %ymm3, %ymm5, %ymm3
	LONG $0x4a55e3c4; WORD $0x10c2 // vblendvps %ymm1, %ymm2, %ymm5, %ymm0
	QUAD $0x00b9813d187de2c4; BYTE $0x00 // vbroadcastss .LCPI42_5(%rip), %ymm7
	LONG $0xc05dc4c5 // vminps %ymm0, %ymm7, %ymm0
	LONG $0xcb5dc4c5 // vminps %ymm3, %ymm7, %ymm1
	LONG $0xe15974c5 // vmulps %ymm1, %ymm1, %ymm12
	LONG $0xf0597cc5 // vmulps %ymm0, %ymm0, %ymm14
	QUAD $0x00bad835197de2c4; BYTE $0x00 // vbroadcastsd .LCPI42_6(%rip), %ymm6
	LONG $0xd659b5c5 // vmulpd %ymm6, %ymm9, %ymm2
	LONG $0xde59bdc5 // vmulpd %ymm6, %ymm8, %ymm3
	LONG $0xee5985c5 // vmulpd %ymm6, %ymm15, %ymm5
	LONG $0xf65995c5 // vmulpd %ymm6, %ymm13, %ymm6
	LONG $0x097de3c4; WORD $0x09f6 // vroundpd $9, %ymm6, %ymm6
	LONG $0x097de3c4; WORD $0x09ed // vroundpd $9, %ymm5, %ymm5
	LONG $0x097de3c4; WORD $0x09db // vroundpd $9, %ymm3, %ymm3
	LONG $0x097de3c4; WORD $0x09d2 // vroundpd $9, %ymm2, %ymm2
	QUAD $0x00ba9f25197de2c4; BYTE $0x00 // vbroadcastsd .LCPI42_7(%rip), %ymm4
	LONG $0xd459edc5 // vmulpd %ymm4, %ymm2, %ymm2
	LONG $0xdc59e5c5 // vmulpd %ymm4, %ymm3, %ymm3
	LONG $0xec59d5c5 // vmulpd %ymm4, %ymm5, %ymm5
	LONG $0xf459cdc5 // vmulpd %ymm4, %ymm6, %ymm6
	LONG $0xf65895c5 // vaddpd %ymm6, %ymm13, %ymm6
	LONG $0xed5885c5 // vaddpd %ymm5, %ymm15, %ymm5
	LONG $0xdb58bdc5 // vaddpd %ymm3, %ymm8, %ymm3
	LONG $0xd258b5c5 // vaddpd %ymm2, %ymm9, %ymm2
	LONG $0xd25afdc5 // vcvtpd2ps %ymm2, %xmm2
	LONG $0xdb5afdc5 // vcvtpd2ps %ymm3, %xmm3
	LONG $0xed5afdc5 // vcvtpd2ps %ymm5, %xmm5
	LONG $0x186de3c4; WORD $0x01d3 // vinsertf128 $1, %xmm3, %ymm2, %ymm2
	LONG $0xde5afdc5 // vcvtpd2ps %ymm6, %xmm3
	LONG $0x1855e3c4; WORD $0x01db // vinsertf128 $1, %xmm3, %ymm5, %ymm3
	QUAD $0x00ba0e25187de2c4; BYTE $0x00 // vbroadcastss .LCPI42_8(%rip), %ymm4
	LONG $0xc45864c5 // vaddps %ymm4, %ymm3, %ymm8
	LONG $0xcc586cc5 // vaddps %ymm4, %ymm2, %ymm9
	QUAD $0x00b8f92d187de2c4; BYTE $0x00 // vbroadcastss .LCPI42_10(%rip), %ymm5
	LONG $0xd528fcc5 // vmovaps %ymm5, %ymm2
	QUAD $0x00b9c025187de2c4; BYTE $0x00 // vbroadcastss .LCPI42_9(%rip), %ymm4
	LONG $0xa80de2c4; BYTE $0xd4 // vfmadd213ps %ymm4, %ymm14, %ymm2
	LONG $0xdd28fcc5 // vmovaps %ymm5, %ymm3
	LONG $0xa81de2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm12, %ymm3
	QUAD $0x00b91525187de2c4; BYTE $0x00 // vbroadcastss .LCPI42_11(%rip), %ymm4
	LONG $0xa81de2c4; BYTE $0xdc // vfmadd213ps %ymm4, %ymm12, %ymm3
	LONG $0xa80de2c4; BYTE $0xd4 // vfmadd213ps %ymm4, %ymm14, %ymm2
	LONG $0xfa590cc5 // vmulps %ymm2, %ymm14, %ymm15
	LONG $0xeb591cc5 // vmulps %ymm3, %ymm12, %ymm13
	LONG $0xa87562c4; BYTE $0xe9 // vfmadd213ps %ymm1, %ymm1, %ymm13
	LONG $0xa87d62c4; BYTE $0xf8 // vfmadd213ps %ymm0, %ymm0, %ymm15
	QUAD $0x00b9c81d187de2c4; BYTE $0x00 // vbroadcastss .LCPI42_13(%rip), %ymm3
	LONG $0xc328fcc5 // vmovaps %ymm3, %ymm0
	QUAD $0x00b98b15187de2c4; BYTE $0x00 // vbroadcastss .LCPI42_12(%rip), %ymm2
	LONG $0xa81de2c4; BYTE $0xc2 // vfmadd213ps %ymm2, %ymm12, %ymm0
	LONG $0xcb28fcc5 // vmovaps %ymm3, %ymm1
	LONG $0xa80de2c4; BYTE $0xca // vfmadd213ps %ymm2, %ymm14, %ymm1
	QUAD $0x00b99415187de2c4; BYTE $0x00 // vbroadcastss .LCPI42_14(%rip), %ymm2
	LONG $0xa80de2c4; BYTE $0xca // vfmadd213ps %ymm2, %ymm14, %ymm1
	LONG $0xa81de2c4; BYTE $0xc2 // vfmadd213ps %ymm2, %ymm12, %ymm0
	LONG $0x590cc1c4; BYTE $0xd6 // vmulps %ymm14, %ymm14, %ymm2
	LONG $0x591cc1c4; BYTE $0xdc // vmulps %ymm12, %ymm12, %ymm3
	QUAD $0x00b8d325187de2c4; BYTE $0x00 // vbroadcastss .LCPI42_15(%rip), %ymm4
	LONG $0xa85d62c4; BYTE $0xf7 // vfmadd213ps %ymm7, %ymm4, %ymm14
	LONG $0xb87562c4; BYTE $0xf2 // vfmadd231ps %ymm2, %ymm1, %ymm14
	LONG $0xa85d62c4; BYTE $0xe7 // vfmadd213ps %ymm7, %ymm4, %ymm12
	LONG $0xb87d62c4; BYTE $0xe3 // vfmadd231ps %ymm3, %ymm0, %ymm12
	LONG $0x0c28fcc5; BYTE $0x24 // vmovaps (%rsp), %ymm1
	LONG $0xc154b4c5 // vandps %ymm1, %ymm9, %ymm0
	LONG $0xc954bcc5 // vandps %ymm1, %ymm8, %ymm1
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xd1fae5c5 // vpsubd %ymm1, %ymm3, %ymm2
	LONG $0xd8fae5c5 // vpsubd %ymm0, %ymm3, %ymm3
	LONG $0xeb548cc5 // vandps %ymm3, %ymm14, %ymm5
	LONG $0xf2549cc5 // vandps %ymm2, %ymm12, %ymm6
	LONG $0xe476ddc5 // vpcmpeqd %ymm4, %ymm4, %ymm4
	LONG $0xccfef5c5 // vpaddd %ymm4, %ymm1, %ymm1
	LONG $0xc4fefdc5 // vpaddd %ymm4, %ymm0, %ymm0
	LONG $0xf8db85c5 // vpand %ymm0, %ymm15, %ymm7
	LONG $0xedebc5c5 // vpor %ymm5, %ymm7, %ymm5
	LONG $0xf9db95c5 // vpand %ymm1, %ymm13, %ymm7
	LONG $0xf6ebc5c5 // vpor %ymm6, %ymm7, %ymm6
	LONG $0x7245c1c4; WORD $0x1ef1 // vpslld $30, %ymm9, %ymm7
	LONG $0x723dc1c4; WORD $0x1ef0 // vpslld $30, %ymm8, %ymm8
	LONG $0xdb3d41c4; BYTE $0xcb // vpand %ymm11, %ymm8, %ymm9
	LONG $0xf6efb5c5 // vpxor %ymm6, %ymm9, %ymm6
	LONG $0xcfdb25c5 // vpand %ymm7, %ymm11, %ymm9
	LONG $0xedefb5c5 // vpxor %ymm5, %ymm9, %ymm5
	LONG $0xdbdb85c5 // vpand %ymm3, %ymm15, %ymm3
	LONG $0xd2db95c5 // vpand %ymm2, %ymm13, %ymm2
	LONG $0xc0db8dc5 // vpand %ymm0, %ymm14, %ymm0
	LONG $0xc0ebe5c5 // vpor %ymm0, %ymm3, %ymm0
	LONG $0xc9db9dc5 // vpand %ymm1, %ymm12, %ymm1
	LONG $0xc9ebedc5 // vpor %ymm1, %ymm2, %ymm1
	LONG $0xfe3dc1c4; BYTE $0xd2 // vpaddd %ymm10, %ymm8, %ymm2
	LONG $0xd2dba5c5 // vpand %ymm2, %ymm11, %ymm2
	LONG $0xcaeff5c5 // vpxor %ymm2, %ymm1, %ymm1
	LONG $0xd7feadc5 // vpaddd %ymm7, %ymm10, %ymm2
	LONG $0xd2dba5c5 // vpand %ymm2, %ymm11, %ymm2
	LONG $0xc2effdc5 // vpxor %ymm2, %ymm0, %ymm0
	LONG $0x347ffdc5; BYTE $0x39 // vmovdqa %ymm6, (%rcx,%rdi)
	LONG $0x6c7ffdc5; WORD $0x2039 // vmovdqa %ymm5, 32(%rcx,%rdi)
	LONG $0x0c7ffdc5; BYTE $0x3e // vmovdqa %ymm1, (%rsi,%rdi)
	LONG $0x447ffdc5; WORD $0x203e // vmovdqa %ymm0, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfd25850f; WORD $0xffff // jne .LBB42_2
	WORD $0x8948; BYTE $0xec // movq %rbp, %rsp
	BYTE $0x5d // popq %rbp
	// .LBB42_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16

	// softplus:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x04bb8e0f; WORD $0x0000 // jle .LBB43_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0xe0e48348 // andq $-32, %rsp
	LONG $0xe0ec8148; WORD $0x0000; BYTE $0x00 // subq $224, %rsp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	QUAD $0x00b7de05187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_1(%rip), %ymm0
	QUAD $0x000080248429fcc5; BYTE $0x00 // vmovaps %ymm0, 128(%rsp)
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00b78605187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_19(%rip), %ymm0
	LONG $0x4429fcc5; WORD $0x6024 // vmovaps %ymm0, 96(%rsp)
	QUAD $0x00b71705187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_20(%rip), %ymm0
	LONG $0x4429fcc5; WORD $0x4024 // vmovaps %ymm0, 64(%rsp)
	QUAD $0x00b70c05187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_21(%rip), %ymm0
	LONG $0x4429fcc5; WORD $0x2024 // vmovaps %ymm0, 32(%rsp)
	QUAD $0x00b72905187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_22(%rip), %ymm0
	LONG $0x0429fcc5; BYTE $0x24 // vmovaps %ymm0, (%rsp)
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB43_2:
	LONG $0x2c28fcc5; BYTE $0x3a // vmovaps (%rdx,%rdi), %ymm5
	LONG $0x4428fcc5; WORD $0x203a // vmovaps 32(%rdx,%rdi), %ymm0
	QUAD $0x00b8001d187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_0(%rip), %ymm3
	LONG $0xcb54fcc5 // vandps %ymm3, %ymm0, %ymm1
	LONG $0xdb54d4c5 // vandps %ymm3, %ymm5, %ymm3
	QUAD $0x00008024a428fcc5; BYTE $0x00 // vmovaps 128(%rsp), %ymm4
	LONG $0xf456d4c5 // vorps %ymm4, %ymm5, %ymm6
	LONG $0xfc56fcc5 // vorps %ymm4, %ymm0, %ymm7
	QUAD $0x00b79e25187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_2(%rip), %ymm4
	LONG $0xdbc2dcc5; BYTE $0x05 // vcmpnltps %ymm3, %ymm4, %ymm3
	LONG $0xc9c2dcc5; BYTE $0x05 // vcmpnltps %ymm1, %ymm4, %ymm1
	QUAD $0x00b78725187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_3(%rip), %ymm4
	LONG $0x4a5de3c4; WORD $0x10cf // vblendvps %ymm1, %ymm7, %ymm4, %ymm1
	LONG $0x4a5de3c4; WORD $0x30de // vblendvps %ymm3, %ymm6, %ymm4, %ymm3
	QUAD $0x00b78a35187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_4(%rip), %ymm6
	LONG $0xfb5dccc5 // vminps %ymm3, %ymm6, %ymm7
	LONG $0xf15dccc5 // vminps %ymm1, %ymm6, %ymm6
	QUAD $0x00b7811d187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_5(%rip), %ymm3
	LONG $0xcb28fcc5 // vmovaps %ymm3, %ymm1
	QUAD $0x00b6cc0d187d62c4; BYTE $0x00 // vbroadcastss .LCPI43_6(%rip), %ymm9
	LONG $0xaa4dc2c4; BYTE $0xc9 // vfmsub213ps %ymm9, %ymm6, %ymm1
	LONG $0xaa45c2c4; BYTE $0xd9 // vfmsub213ps %ymm9, %ymm7, %ymm3
	LONG $0xc35834c5 // vaddps %ymm3, %ymm9, %ymm8
	LONG $0xc95834c5 // vaddps %ymm1, %ymm9, %ymm9
	QUAD $0x00b7a13d187d62c4; BYTE $0x00 // vbroadcastss .LCPI43_7(%rip), %ymm15
	LONG $0xb835c2c4; BYTE $0xf7 // vfmadd231ps %ymm15, %ymm9, %ymm6
	LONG $0xb83dc2c4; BYTE $0xff // vfmadd231ps %ymm15, %ymm8, %ymm7
	QUAD $0x00b6ba3d187d62c4; BYTE $0x00 // vbroadcastss .LCPI43_8(%rip), %ymm15
	LONG $0xbc05c2c4; BYTE $0xf8 // vfnmadd231ps %ymm8, %ymm15, %ymm7
	LONG $0xbc05c2c4; BYTE $0xf1 // vfnmadd231ps %ymm9, %ymm15, %ymm6
	QUAD $0x00b73f1d187d62c4; BYTE $0x00 // vbroadcastss .LCPI43_10(%rip), %ymm11
	LONG $0x287c41c4; BYTE $0xc3 // vmovaps %ymm11, %ymm8
	QUAD $0x00b6cd15187d62c4; BYTE $0x00 // vbroadcastss .LCPI43_9(%rip), %ymm10
	LONG $0xa84d42c4; BYTE $0xc2 // vfmadd213ps %ymm10, %ymm6, %ymm8
	LONG $0x287c41c4; BYTE $0xcb // vmovaps %ymm11, %ymm9
	LONG $0xa84542c4; BYTE $0xca // vfmadd213ps %ymm10, %ymm7, %ymm9
	QUAD $0x00b6d115187d62c4; BYTE $0x00 // vbroadcastss .LCPI43_11(%rip), %ymm10
	LONG $0xa84542c4; BYTE $0xca // vfmadd213ps %ymm10, %ymm7, %ymm9
	LONG $0xa84d42c4; BYTE $0xc2 // vfmadd213ps %ymm10, %ymm6, %ymm8
	QUAD $0x00b63615187d62c4; BYTE $0x00 // vbroadcastss .LCPI43_12(%rip), %ymm10
	LONG $0xa84d42c4; BYTE $0xc2 // vfmadd213ps %ymm10, %ymm6, %ymm8
	LONG $0xa84542c4; BYTE $0xca // vfmadd213ps %ymm10, %ymm7, %ymm9
	QUAD $0x00b6a715187d62c4; BYTE $0x00 // vbroadcastss .LCPI43_13(%rip), %ymm10
	LONG $0xa84542c4; BYTE $0xca // vfmadd213ps %ymm10, %ymm7, %ymm9
	LONG $0xa84d42c4; BYTE $0xc2 // vfmadd213ps %ymm10, %ymm6, %ymm8
	QUAD $0x00b66015187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_14(%rip), %ymm2
	LONG $0xaa4d62c4; BYTE $0xc2 // vfmsub213ps %ymm2, %ymm6, %ymm8
	LONG $0xaa4562c4; BYTE $0xca // vfmsub213ps %ymm2, %ymm7, %ymm9
	LONG $0xde594cc5 // vmulps %ymm6, %ymm6, %ymm11
	LONG $0xe75944c5 // vmulps %ymm7, %ymm7, %ymm12
	LONG $0xa83562c4; BYTE $0xe7 // vfmadd213ps %ymm7, %ymm9, %ymm12
	LONG $0xa83d62c4; BYTE $0xde // vfmadd213ps %ymm6, %ymm8, %ymm11
	QUAD $0x00b5bf15187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_15(%rip), %ymm2
	LONG $0xf258a4c5 // vaddps %ymm2, %ymm11, %ymm6
	LONG $0xfa589cc5 // vaddps %ymm2, %ymm12, %ymm7
	LONG $0xf172f5c5; BYTE $0x17 // vpslld $23, %ymm1, %ymm1
	LONG $0xcefef5c5 // vpaddd %ymm6, %ymm1, %ymm1
	LONG $0xf372e5c5; BYTE $0x17 // vpslld $23, %ymm3, %ymm3
	LONG $0xdffee5c5 // vpaddd %ymm7, %ymm3, %ymm3
	QUAD $0x00b6483d187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_16(%rip), %ymm7
	QUAD $0x0000a0248429fcc5; BYTE $0x00 // vmovaps %ymm0, 160(%rsp)
	LONG $0xf0c2c4c5; BYTE $0x05 // vcmpnltps %ymm0, %ymm7, %ymm6
	LONG $0xfdc2c4c5; BYTE $0x05 // vcmpnltps %ymm5, %ymm7, %ymm7
	LONG $0xc4c27cc5; BYTE $0x05 // vcmpnltps %ymm4, %ymm0, %ymm8
	LONG $0xf654bcc5 // vandps %ymm6, %ymm8, %ymm6
	LONG $0xf9544cc5 // vandps %ymm1, %ymm6, %ymm15
	LONG $0xf4c2d4c5; BYTE $0x05 // vcmpnltps %ymm4, %ymm5, %ymm6
	LONG $0xf654c4c5 // vandps %ymm6, %ymm7, %ymm6
	LONG $0xdb54ccc5 // vandps %ymm3, %ymm6, %ymm3
	LONG $0xf258e4c5 // vaddps %ymm2, %ymm3, %ymm6
	LONG $0xfa5884c5 // vaddps %ymm2, %ymm15, %ymm7
	QUAD $0x00b67625187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_17(%rip), %ymm4
	LONG $0xc4c244c5; BYTE $0x01 // vcmpltps %ymm4, %ymm7, %ymm8
	LONG $0xccc24cc5; BYTE $0x01 // vcmpltps %ymm4, %ymm6, %ymm9
	QUAD $0x00b57325187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_18(%rip), %ymm4
	LONG $0xdc5944c5 // vmulps %ymm4, %ymm7, %ymm11
	LONG $0xe4594cc5 // vmulps %ymm4, %ymm6, %ymm12
	LONG $0x4a4d43c4; WORD $0x90e4 // vblendvps %ymm9, %ymm12, %ymm6, %ymm12
	LONG $0x4a4543c4; WORD $0x80db // vblendvps %ymm8, %ymm11, %ymm7, %ymm11
	LONG $0x6428fcc5; WORD $0x6024 // vmovaps 96(%rsp), %ymm4
	LONG $0xc4543cc5 // vandps %ymm4, %ymm8, %ymm8
	LONG $0xcc5434c5 // vandps %ymm4, %ymm9, %ymm9
	LONG $0x646ffdc5; WORD $0x4024 // vmovdqa 64(%rsp), %ymm4
	LONG $0xdcfe25c5 // vpaddd %ymm4, %ymm11, %ymm11
	LONG $0xe4fe1dc5 // vpaddd %ymm4, %ymm12, %ymm12
	LONG $0x7215c1c4; WORD $0x17e4 // vpsrad $23, %ymm12, %ymm13
	LONG $0x720dc1c4; WORD $0x17e3 // vpsrad $23, %ymm11, %ymm14
	LONG $0x5b7c41c4; BYTE $0xf6 // vcvtdq2ps %ymm14, %ymm14
	LONG $0x5c0c41c4; BYTE $0xf0 // vsubps %ymm8, %ymm14, %ymm14
	LONG $0x5b7c41c4; BYTE $0xc5 // vcvtdq2ps %ymm13, %ymm8
	LONG $0x5c3c41c4; BYTE $0xc1 // vsubps %ymm9, %ymm8, %ymm8
	LONG $0x646ffdc5; WORD $0x2024 // vmovdqa 32(%rsp), %ymm4
	LONG $0xccdb1dc5 // vpand %ymm4, %ymm12, %ymm9
	LONG $0xdcdb25c5 // vpand %ymm4, %ymm11, %ymm11
	LONG $0x246ffdc5; BYTE $0x24 // vmovdqa (%rsp), %ymm4
	LONG $0xdcfe25c5 // vpaddd %ymm4, %ymm11, %ymm11
	LONG $0xccfe35c5 // vpaddd %ymm4, %ymm9, %ymm9
	QUAD $0x00b50b15187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_23(%rip), %ymm2
	LONG $0xca5834c5 // vaddps %ymm2, %ymm9, %ymm9
	LONG $0xda5824c5 // vaddps %ymm2, %ymm11, %ymm11
	QUAD $0x00b5d22d187d62c4; BYTE $0x00 // vbroadcastss .LCPI43_25(%rip), %ymm13
	LONG $0x287c41c4; BYTE $0xe5 // vmovaps %ymm13, %ymm12
	QUAD $0x00b4f025187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_24(%rip), %ymm4
	LONG $0xa82562c4; BYTE $0xe4 // vfmadd213ps %ymm4, %ymm11, %ymm12
	LONG $0xa83562c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm9, %ymm13
	QUAD $0x00b49d25187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_26(%rip), %ymm4
	LONG $0xa83562c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm9, %ymm13
	LONG $0xa82562c4; BYTE $0xe4 // vfmadd213ps %ymm4, %ymm11, %ymm12
	QUAD $0x00b4de25187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_27(%rip), %ymm4
	LONG $0xa82562c4; BYTE $0xe4 // vfmadd213ps %ymm4, %ymm11, %ymm12
	LONG $0xa83562c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm9, %ymm13
	QUAD $0x00b4bb25187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_28(%rip), %ymm4
	LONG $0xa83562c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm9, %ymm13
	LONG $0xa82562c4; BYTE $0xe4 // vfmadd213ps %ymm4, %ymm11, %ymm12
	QUAD $0x00b52425187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_29(%rip), %ymm4
	LONG $0xa82562c4; BYTE $0xe4 // vfmadd213ps %ymm4, %ymm11, %ymm12
	LONG $0xa83562c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm9, %ymm13
	QUAD $0x00b4d125187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_30(%rip), %ymm4
	LONG $0xa83562c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm9, %ymm13
	LONG $0xa82562c4; BYTE $0xe4 // vfmadd213ps %ymm4, %ymm11, %ymm12
	QUAD $0x00b44a25187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_31(%rip), %ymm4
	LONG $0xa82562c4; BYTE $0xe4 // vfmadd213ps %ymm4, %ymm11, %ymm12
	LONG $0xa83562c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm9, %ymm13
	QUAD $0x00b56f25187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_32(%rip), %ymm4
	LONG $0xa83562c4; BYTE $0xec // vfmadd213ps %ymm4, %ymm9, %ymm13
	LONG $0xa82562c4; BYTE $0xe4 // vfmadd213ps %ymm4, %ymm11, %ymm12
	LONG $0x593441c4; BYTE $0xd1 // vmulps %ymm9, %ymm9, %ymm10
	QUAD $0x00b47f05187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_8(%rip), %ymm0
	LONG $0xe059bcc5 // vmulps %ymm0, %ymm8, %ymm4
	QUAD $0x00b48a0d187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_14(%rip), %ymm1
	LONG $0xb875c2c4; BYTE $0xe2 // vfmadd231ps %ymm10, %ymm1, %ymm4
	LONG $0x593441c4; BYTE $0xd2 // vmulps %ymm10, %ymm9, %ymm10
	LONG $0xb815c2c4; BYTE $0xe2 // vfmadd231ps %ymm10, %ymm13, %ymm4
	LONG $0x592441c4; BYTE $0xd3 // vmulps %ymm11, %ymm11, %ymm10
	LONG $0xe8590cc5 // vmulps %ymm0, %ymm14, %ymm13
	LONG $0xb87542c4; BYTE $0xea // vfmadd231ps %ymm10, %ymm1, %ymm13
	LONG $0x592441c4; BYTE $0xd2 // vmulps %ymm10, %ymm11, %ymm10
	LONG $0xb81d42c4; BYTE $0xea // vfmadd231ps %ymm10, %ymm12, %ymm13
	LONG $0xe458b4c5 // vaddps %ymm4, %ymm9, %ymm4
	LONG $0x582441c4; BYTE $0xcd // vaddps %ymm13, %ymm11, %ymm9
	QUAD $0x00b50d15187d62c4; BYTE $0x00 // vbroadcastss .LCPI43_7(%rip), %ymm10
	LONG $0xbc2d42c4; BYTE $0xce // vfnmadd231ps %ymm14, %ymm10, %ymm9
	LONG $0xbc2dc2c4; BYTE $0xe0 // vfnmadd231ps %ymm8, %ymm10, %ymm4
	QUAD $0x00b46a1d187d62c4; BYTE $0x00 // vbroadcastss .LCPI43_33(%rip), %ymm11
	LONG $0xc7c224c5; BYTE $0x04 // vcmpneqps %ymm7, %ymm11, %ymm8
	LONG $0xd6c224c5; BYTE $0x04 // vcmpneqps %ymm6, %ymm11, %ymm10
	LONG $0x4a25e3c4; WORD $0xa0e4 // vblendvps %ymm10, %ymm4, %ymm11, %ymm4
	LONG $0x4a2543c4; WORD $0x80c1 // vblendvps %ymm8, %ymm9, %ymm11, %ymm8
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0xcec224c5; BYTE $0x04 // vcmpneqps %ymm6, %ymm11, %ymm9
	LONG $0xd7c224c5; BYTE $0x04 // vcmpneqps %ymm7, %ymm11, %ymm10
	QUAD $0x00b3a825187d62c4; BYTE $0x00 // vbroadcastss .LCPI43_34(%rip), %ymm12
	LONG $0x4a1d43c4; WORD $0xa0c0 // vblendvps %ymm10, %ymm8, %ymm12, %ymm8
	LONG $0x4a1de3c4; WORD $0x90e4 // vblendvps %ymm9, %ymm4, %ymm12, %ymm4
	LONG $0xcfc224c5; BYTE $0x02 // vcmpleps %ymm7, %ymm11, %ymm9
	LONG $0xd6c224c5; BYTE $0x02 // vcmpleps %ymm6, %ymm11, %ymm10
	QUAD $0x00b4b525187d62c4; BYTE $0x00 // vbroadcastss .LCPI43_35(%rip), %ymm12
	LONG $0x4a1de3c4; WORD $0xa0e4 // vblendvps %ymm10, %ymm4, %ymm12, %ymm4
	LONG $0x4a1d43c4; WORD $0x90c0 // vblendvps %ymm9, %ymm8, %ymm12, %ymm8
	LONG $0xca584cc5 // vaddps %ymm2, %ymm6, %ymm9
	LONG $0x5c6441c4; BYTE $0xc9 // vsubps %ymm9, %ymm3, %ymm9
	LONG $0xce5e34c5 // vdivps %ymm6, %ymm9, %ymm9
	LONG $0xc23441c4; WORD $0x03d3 // vcmpunordps %ymm11, %ymm9, %ymm10
	LONG $0xcc5834c5 // vaddps %ymm4, %ymm9, %ymm9
	LONG $0x4a35e3c4; WORD $0xa0e4 // vblendvps %ymm10, %ymm4, %ymm9, %ymm4
	LONG $0xca5844c5 // vaddps %ymm2, %ymm7, %ymm9
	LONG $0x5c0441c4; BYTE $0xc9 // vsubps %ymm9, %ymm15, %ymm9
	LONG $0xcf5e34c5 // vdivps %ymm7, %ymm9, %ymm9
	LONG $0xc23441c4; WORD $0x03d3 // vcmpunordps %ymm11, %ymm9, %ymm10
	LONG $0x583441c4; BYTE $0xc8 // vaddps %ymm8, %ymm9, %ymm9
	LONG $0x4a3543c4; WORD $0xa0c0 // vblendvps %ymm10, %ymm8, %ymm9, %ymm8
	QUAD $0x00b32505187de2c4; BYTE $0x00 // vbroadcastss .LCPI43_15(%rip), %ymm0
	LONG $0xff5efcc5 // vdivps %ymm7, %ymm0, %ymm7
	QUAD $0x0000a0249428fcc5; BYTE $0x00 // vmovaps 160(%rsp), %ymm2
	LONG $0xcac224c5; BYTE $0x05 // vcmpnltps %ymm2, %ymm11, %ymm9
	LONG $0xcf5984c5 // vmulps %ymm7, %ymm15, %ymm1
	LONG $0x4a45e3c4; WORD $0x90c9 // vblendvps %ymm9, %ymm1, %ymm7, %ymm1
	LONG $0xf65efcc5 // vdivps %ymm6, %ymm0, %ymm6
	LONG $0xfdc2a4c5; BYTE $0x05 // vcmpnltps %ymm5, %ymm11, %ymm7
	LONG $0xde59e4c5 // vmulps %ymm6, %ymm3, %ymm3
	LONG $0x4a4de3c4; WORD $0x70db // vblendvps %ymm7, %ymm3, %ymm6, %ymm3
	LONG $0xc254c1c4; WORD $0x06f3 // vcmpnleps %ymm11, %ymm5, %ymm6
	LONG $0xc554ccc5 // vandps %ymm5, %ymm6, %ymm0
	LONG $0xc26cc1c4; WORD $0x06f3 // vcmpnleps %ymm11, %ymm2, %ymm6
	LONG $0xea54ccc5 // vandps %ymm2, %ymm6, %ymm5
	LONG $0xc458fcc5 // vaddps %ymm4, %ymm0, %ymm0
	LONG $0xe558bcc5 // vaddps %ymm5, %ymm8, %ymm4
	LONG $0x0429fcc5; BYTE $0x39 // vmovaps %ymm0, (%rcx,%rdi)
	LONG $0x6429fcc5; WORD $0x2039 // vmovaps %ymm4, 32(%rcx,%rdi)
	LONG $0x1c29fcc5; BYTE $0x3e // vmovaps %ymm3, (%rsi,%rdi)
	LONG $0x4c29fcc5; WORD $0x203e // vmovaps %ymm1, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfbb7850f; WORD $0xffff // jne .LBB43_2
	WORD $0x8948; BYTE $0xec // movq %rbp, %rsp
	BYTE $0x5d // popq %rbp
	// .LBB43_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// gelu:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x47af0f48; BYTE $0x28 // imulq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x02b18e0f; WORD $0x0000 // jle .LBB44_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0xe0e48348 // andq $-32, %rsp
	LONG $0xc0ec8148; WORD $0x0000; BYTE $0x00 // subq $192, %rsp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00b37c05187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_3(%rip), %ymm0
	LONG $0x4429fcc5; WORD $0x4024 // vmovaps %ymm0, 64(%rsp)
	QUAD $0x00b25905187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_1(%rip), %ymm0
	LONG $0x4429fcc5; WORD $0x2024 // vmovaps %ymm0, 32(%rsp)
	QUAD $0x00b2de05187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_18(%rip), %ymm0
	LONG $0x0429fcc5; BYTE $0x24 // vmovaps %ymm0, (%rsp)
	QUAD $0x00b23c35187d62c4; BYTE $0x00 // vbroadcastss .LCPI44_1(%rip), %ymm14
	QUAD $0x00b25f1d187d62c4; BYTE $0x00 // vbroadcastss .LCPI44_13(%rip), %ymm11
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB44_2:
	LONG $0x24287cc5; BYTE $0x3a // vmovaps (%rdx,%rdi), %ymm12
	LONG $0x6c287cc5; WORD $0x203a // vmovaps 32(%rdx,%rdi), %ymm13
	LONG $0x591c41c4; BYTE $0xd4 // vmulps %ymm12, %ymm12, %ymm10
	LONG $0x591441c4; BYTE $0xcd // vmulps %ymm13, %ymm13, %ymm9
	QUAD $0x00b2ea35187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_0(%rip), %ymm6
	LONG $0xc65994c5 // vmulps %ymm6, %ymm13, %ymm0
	LONG $0xe6599cc5 // vmulps %ymm6, %ymm12, %ymm4
	QUAD $0x00b28d15187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_2(%rip), %ymm2
	LONG $0xea28fcc5 // vmovaps %ymm2, %ymm5
	LONG $0xa835c2c4; BYTE $0xee // vfmadd213ps %ymm14, %ymm9, %ymm5
	LONG $0xcd59fcc5 // vmulps %ymm5, %ymm0, %ymm1
	QUAD $0x000080248c29fcc5; BYTE $0x00 // vmovaps %ymm1, 128(%rsp)
	LONG $0xc228fcc5 // vmovaps %ymm2, %ymm0
	LONG $0xa82dc2c4; BYTE $0xc6 // vfmadd213ps %ymm14, %ymm10, %ymm0
	LONG $0xd059dcc5 // vmulps %ymm0, %ymm4, %ymm2
	LONG $0x5429fcc5; WORD $0x6024 // vmovaps %ymm2, 96(%rsp)
	LONG $0x5c28fcc5; WORD $0x4024 // vmovaps 64(%rsp), %ymm3
	LONG $0xc354f4c5 // vandps %ymm3, %ymm1, %ymm0
	LONG $0xe354ecc5 // vandps %ymm3, %ymm2, %ymm4
	QUAD $0x00b1c915187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_4(%rip), %ymm2
	LONG $0xe259dcc5 // vmulps %ymm2, %ymm4, %ymm4
	LONG $0xc259fcc5 // vmulps %ymm2, %ymm0, %ymm0
	QUAD $0x00b1e015187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_5(%rip), %ymm2
	LONG $0xc05fecc5 // vmaxps %ymm0, %ymm2, %ymm0
	LONG $0xc45f6cc5 // vmaxps %ymm4, %ymm2, %ymm8
	QUAD $0x00b28f25187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_6(%rip), %ymm4
	LONG $0xec28fcc5 // vmovaps %ymm4, %ymm5
	QUAD $0x00b1da15187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_7(%rip), %ymm2
	LONG $0xaa3de2c4; BYTE $0xea // vfmsub213ps %ymm2, %ymm8, %ymm5
	LONG $0xaa7de2c4; BYTE $0xe2 // vfmsub213ps %ymm2, %ymm0, %ymm4
	LONG $0xfa58dcc5 // vaddps %ymm2, %ymm4, %ymm7
	LONG $0xd258d4c5 // vaddps %ymm2, %ymm5, %ymm2
	QUAD $0x00b2af3d187d62c4; BYTE $0x00 // vbroadcastss .LCPI44_8(%rip), %ymm15
	LONG $0xb86d42c4; BYTE $0xc7 // vfmadd231ps %ymm15, %ymm2, %ymm8
	LONG $0xb845c2c4; BYTE $0xc7 // vfmadd231ps %ymm15, %ymm7, %ymm0
	QUAD $0x00b1883d187d62c4; BYTE $0x00 // vbroadcastss .LCPI44_9(%rip), %ymm15
	LONG $0xb805e2c4; BYTE $0xc7 // vfmadd231ps %ymm7, %ymm15, %ymm0
	LONG $0xb80562c4; BYTE $0xc2 // vfmadd231ps %ymm2, %ymm15, %ymm8
	QUAD $0x00b24d15187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_11(%rip), %ymm2
	QUAD $0x00b1e03d187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_10(%rip), %ymm7
	LONG $0xa87de2c4; BYTE $0xd7 // vfmadd213ps %ymm7, %ymm0, %ymm2
	QUAD $0x00b1ee3d187d62c4; BYTE $0x00 // vbroadcastss .LCPI44_12(%rip), %ymm15
	LONG $0xa87dc2c4; BYTE $0xd7 // vfmadd213ps %ymm15, %ymm0, %ymm2
	LONG $0xa87dc2c4; BYTE $0xd3 // vfmadd213ps %ymm11, %ymm0, %ymm2
	QUAD $0x00b1d735187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_14(%rip), %ymm6
	LONG $0xa87de2c4; BYTE $0xd6 // vfmadd213ps %ymm6, %ymm0, %ymm2
	QUAD $0x00b1790d187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_15(%rip), %ymm1
	LONG $0xa87de2c4; BYTE $0xd1 // vfmadd213ps %ymm1, %ymm0, %ymm2
	LONG $0xf859fcc5 // vmulps %ymm0, %ymm0, %ymm7
	LONG $0xa86de2c4; BYTE $0xf8 // vfmadd213ps %ymm0, %ymm2, %ymm7
	QUAD $0x00b1fe05187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_11(%rip), %ymm0
	QUAD $0x00b19115187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_10(%rip), %ymm2
	LONG $0xa83de2c4; BYTE $0xc2 // vfmadd213ps %ymm2, %ymm8, %ymm0
	LONG $0xa83dc2c4; BYTE $0xc7 // vfmadd213ps %ymm15, %ymm8, %ymm0
	LONG $0xa83dc2c4; BYTE $0xc3 // vfmadd213ps %ymm11, %ymm8, %ymm0
	LONG $0xa83de2c4; BYTE $0xc6 // vfmadd213ps %ymm6, %ymm8, %ymm0
	LONG $0xa83de2c4; BYTE $0xc1 // vfmadd213ps %ymm1, %ymm8, %ymm0
	LONG $0x593cc1c4; BYTE $0xd0 // vmulps %ymm8, %ymm8, %ymm2
	LONG $0xa87dc2c4; BYTE $0xd0 // vfmadd213ps %ymm8, %ymm0, %ymm2
	LONG $0xf572fdc5; BYTE $0x17 // vpslld $23, %ymm5, %ymm0
	LONG $0x746ffdc5; WORD $0x2024 // vmovdqa 32(%rsp), %ymm6
	LONG $0xc6fefdc5 // vpaddd %ymm6, %ymm0, %ymm0
	QUAD $0x00b0f205187d62c4; BYTE $0x00 // vbroadcastss .LCPI44_16(%rip), %ymm8
	LONG $0xe858bcc5 // vaddps %ymm0, %ymm8, %ymm5
	LONG $0xb87de2c4; BYTE $0xea // vfmadd231ps %ymm2, %ymm0, %ymm5
	LONG $0xf472fdc5; BYTE $0x17 // vpslld $23, %ymm4, %ymm0
	LONG $0xc6fefdc5 // vpaddd %ymm6, %ymm0, %ymm0
	LONG $0xd058bcc5 // vaddps %ymm0, %ymm8, %ymm2
	LONG $0xb87de2c4; BYTE $0xd7 // vfmadd231ps %ymm7, %ymm0, %ymm2
	LONG $0xc354ecc5 // vandps %ymm3, %ymm2, %ymm0
	QUAD $0x00b10625187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_17(%rip), %ymm4
	LONG $0xd458ecc5 // vaddps %ymm4, %ymm2, %ymm2
	LONG $0xc25efcc5 // vdivps %ymm2, %ymm0, %ymm0
	LONG $0xd354d4c5 // vandps %ymm3, %ymm5, %ymm2
	LONG $0xe458d4c5 // vaddps %ymm4, %ymm5, %ymm4
	LONG $0xd45eecc5 // vdivps %ymm4, %ymm2, %ymm2
	LONG $0x1c28fcc5; BYTE $0x24 // vmovaps (%rsp), %ymm3
	LONG $0x6454e4c5; WORD $0x6024 // vandps 96(%rsp), %ymm3, %ymm4
	LONG $0xd256dcc5 // vorps %ymm2, %ymm4, %ymm2
	QUAD $0x00008024a454e4c5; BYTE $0x00 // vandps 128(%rsp), %ymm3, %ymm4
	LONG $0xc056dcc5 // vorps %ymm0, %ymm4, %ymm0
	LONG $0xe1599cc5 // vmulps %ymm1, %ymm12, %ymm4
	LONG $0xe95994c5 // vmulps %ymm1, %ymm13, %ymm5
	LONG $0xfa588cc5 // vaddps %ymm2, %ymm14, %ymm7
	QUAD $0x00b12935187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_0(%rip), %ymm6
	LONG $0xc6595cc5 // vmulps %ymm6, %ymm4, %ymm8
	QUAD $0x00b0d41d187de2c4; BYTE $0x00 // vbroadcastss .LCPI44_19(%rip), %ymm3
	LONG $0xa86542c4; BYTE $0xd6 // vfmadd213ps %ymm14, %ymm3, %ymm10
	LONG $0x593c41c4; BYTE $0xc2 // vmulps %ymm10, %ymm8, %ymm8
	LONG $0xac6dc2c4; BYTE $0xd6 // vfnmadd213ps %ymm14, %ymm2, %ymm2
	LONG $0xd15944c5 // vmulps %ymm1, %ymm7, %ymm10
	LONG $0xb83d62c4; BYTE $0xd2 // vfmadd231ps %ymm2, %ymm8, %ymm10
	LONG $0xd0588cc5 // vaddps %ymm0, %ymm14, %ymm2
	LONG $0xc65954c5 // vmulps %ymm6, %ymm5, %ymm8
	LONG $0xa86542c4; BYTE $0xce // vfmadd213ps %ymm14, %ymm3, %ymm9
	LONG $0x593c41c4; BYTE $0xc1 // vmulps %ymm9, %ymm8, %ymm8
	LONG $0xac7dc2c4; BYTE $0xc6 // vfnmadd213ps %ymm14, %ymm0, %ymm0
	LONG $0xc9596cc5 // vmulps %ymm1, %ymm2, %ymm9
	LONG $0xb83d62c4; BYTE $0xc8 // vfmadd231ps %ymm0, %ymm8, %ymm9
	LONG $0xc259d4c5 // vmulps %ymm2, %ymm5, %ymm0
	LONG $0xd759dcc5 // vmulps %ymm7, %ymm4, %ymm2
	LONG $0x1429fcc5; BYTE $0x39 // vmovaps %ymm2, (%rcx,%rdi)
	LONG $0x4429fcc5; WORD $0x2039 // vmovaps %ymm0, 32(%rcx,%rdi)
	LONG $0x14297cc5; BYTE $0x3e // vmovaps %ymm10, (%rsi,%rdi)
	LONG $0x4c297cc5; WORD $0x203e // vmovaps %ymm9, 32(%rsi,%rdi)
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff48; BYTE $0xc8 // decq %rax
	LONG $0xfdb1850f; WORD $0xffff // jne .LBB44_2
	WORD $0x8948; BYTE $0xec // movq %rbp, %rsp
	BYTE $0x5d // popq %rbp
	// .LBB44_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16

	// product:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x38ec8148; WORD $0x0001; BYTE $0x00 // subq $312, %rsp
	LONG $0x386f8b44 // movl 56(%rdi), %r13d
	WORD $0x478b; BYTE $0x3c // movl 60(%rdi), %eax
	WORD $0xc085 // testl %eax, %eax
	LONG $0xd07d8948 // movq %rdi, -48(%rbp)
	WORD $0x2174 // je .LBB45_98
	WORD $0xf883; BYTE $0x02 // cmpl $2, %eax
	WORD $0x3f75 // jne .LBB45_45
	WORD $0x8545; BYTE $0xed // testl %r13d, %r13d
	WORD $0x5d7e // jle .LBB45_3
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0xf0af0f48 // imulq %rax, %rsi
	WORD $0x2949; BYTE $0xf5 // subq %rsi, %r13
	WORD $0x3949; BYTE $0xc5 // cmpq %rax, %r13
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0xe84d0f4c // cmovgeq %rax, %r13
	WORD $0x4deb // jmp .LBB45_5
	// .LBB45_98:
	WORD $0x8545; BYTE $0xed // testl %r13d, %r13d
	LONG $0x0aae8e0f; WORD $0x0000 // jle .LBB45_99
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0xf0af0f48 // imulq %rax, %rsi
	WORD $0x2949; BYTE $0xf5 // subq %rsi, %r13
	WORD $0x3949; BYTE $0xc5 // cmpq %rax, %r13
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	LONG $0xe84d0f4c // cmovgeq %rax, %r13
	LONG $0x000a9be9; BYTE $0x00 // jmp .LBB45_101
	// .LBB45_45:
	WORD $0x8545; BYTE $0xed // testl %r13d, %r13d
	LONG $0x189f8e0f; WORD $0x0000 // jle .LBB45_46
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0xf0af0f48 // imulq %rax, %rsi
	WORD $0x2949; BYTE $0xf5 // subq %rsi, %r13
	WORD $0x3949; BYTE $0xc5 // cmpq %rax, %r13
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0xe84d0f4c // cmovgeq %rax, %r13
	LONG $0x00188ce9; BYTE $0x00 // jmp .LBB45_48
	// .LBB45_3:
	LONG $0x306f8b4c // movq 48(%rdi), %r13
	WORD $0x894c; BYTE $0xee // movq %r13, %rsi
	// .LBB45_5:
	LONG $0x60478b48 // movq 96(%rdi), %rax
	LONG $0x284f8b48 // movq 40(%rdi), %rcx
	LONG $0xff418d4c // leaq -1(%rcx), %r8
	QUAD $0xfffffffe4d148d48 // leaq -2(,%rcx,2), %rdx
	LONG $0x52148d48 // leaq (%rdx,%rdx,2), %rdx
	WORD $0x8949; BYTE $0xc1 // movq %rax, %r9
	WORD $0x2949; BYTE $0xd1 // subq %rdx, %r9
	LONG $0x588d894c; WORD $0xffff; BYTE $0xff // movq %r9, -168(%rbp)
	LONG $0x05f98349 // cmpq $5, %r9
	LONG $0xc14d0f4c // cmovgeq %rcx, %r8
	LONG $0x3085894c; WORD $0xffff; BYTE $0xff // movq %r8, -208(%rbp)
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0x208d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -224(%rbp)
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x27dd8e0f; WORD $0x0000 // jle .LBB45_149
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x10518b48 // movq 16(%rcx), %rdx
	LONG $0x60958948; WORD $0xffff; BYTE $0xff // movq %rdx, -160(%rbp)
	LONG $0x18518b48 // movq 24(%rcx), %rdx
	LONG $0x40958948; WORD $0xffff; BYTE $0xff // movq %rdx, -192(%rbp)
	LONG $0x20598b4c // movq 32(%rcx), %r11
	LONG $0x08498b48 // movq 8(%rcx), %rcx
	LONG $0xc04d8948 // movq %rcx, -64(%rbp)
	LONG $0x30958b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rdx
	QUAD $0x00000000d50c8d48 // leaq (,%rdx,8), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0x688d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -152(%rbp)
	LONG $0x120c8d48 // leaq (%rdx,%rdx), %rcx
	LONG $0x49148d48 // leaq (%rcx,%rcx,2), %rdx
	LONG $0x38958948; WORD $0xffff; BYTE $0xff // movq %rdx, -200(%rbp)
	LONG $0xf0af0f48 // imulq %rax, %rsi
	LONG $0x49048d48 // leaq (%rcx,%rcx,2), %rax
	WORD $0xff48; BYTE $0xc0 // incq %rax
	LONG $0x48858948; WORD $0xffff; BYTE $0xff // movq %rax, -184(%rbp)
	LONG $0x49448d48; BYTE $0x02 // leaq 2(%rcx,%rcx,2), %rax
	LONG $0xa0458948 // movq %rax, -96(%rbp)
	LONG $0x49048d48 // leaq (%rcx,%rcx,2), %rax
	LONG $0x03c08348 // addq $3, %rax
	LONG $0x00858948; WORD $0xffff; BYTE $0xff // movq %rax, -256(%rbp)
	QUAD $0x00ffffff7085c748; WORD $0x0000; BYTE $0x00 // movq $0, -144(%rbp)
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x78b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -136(%rbp)
	QUAD $0x000000009045c748 // movq $0, -112(%rbp)
	LONG $0x806d894c // movq %r13, -128(%rbp)
	WORD $0x39eb // jmp .LBB45_7
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_44:
	LONG $0x904d8b48 // movq -112(%rbp), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x78850348; WORD $0xffff; BYTE $0xff // addq -136(%rbp), %rax
	LONG $0xc0458948 // movq %rax, -64(%rbp)
	QUAD $0x04ffffff70858348 // addq $4, -144(%rbp)
	LONG $0x904d8948 // movq %rcx, -112(%rbp)
	LONG $0x208d3b48; WORD $0xffff; BYTE $0xff // cmpq -224(%rbp), %rcx
	LONG $0x2707840f; WORD $0x0000 // je .LBB45_149
	// .LBB45_7:
	QUAD $0x00ffffff30bd8348 // cmpq $0, -208(%rbp)
	LONG $0x04c38e0f; WORD $0x0000 // jle .LBB45_18
	QUAD $0x00ffffff2885c748; WORD $0x0000; BYTE $0x00 // movq $0, -216(%rbp)
	WORD $0x24eb // jmp .LBB45_9
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_17:
	LONG $0x288d8b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x288d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -216(%rbp)
	LONG $0x308d3b48; WORD $0xffff; BYTE $0xff // cmpq -208(%rbp), %rcx
	LONG $0x0492840f; WORD $0x0000 // je .LBB45_18
	// .LBB45_9:
	WORD $0x854d; BYTE $0xed // testq %r13, %r13
	WORD $0xdd7e // jle .LBB45_17
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x30428b48 // movq 48(%rdx), %rax
	LONG $0x507a8b48 // movq 80(%rdx), %rdi
	LONG $0x28b58b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rsi
	QUAD $0x00000000f50c8d48 // leaq (,%rsi,8), %rcx
	LONG $0x49248d4c // leaq (%rcx,%rcx,2), %r12
	WORD $0x894c; BYTE $0xe1 // movq %r12, %rcx
	LONG $0xcfaf0f48 // imulq %rdi, %rcx
	LONG $0x408d0348; WORD $0xffff; BYTE $0xff // addq -192(%rbp), %rcx
	LONG $0xc84d8948 // movq %rcx, -56(%rbp)
	WORD $0x8948; BYTE $0xf9 // movq %rdi, %rcx
	LONG $0x4daf0f48; BYTE $0x90 // imulq -112(%rbp), %rcx
	LONG $0x02e1c148 // shlq $2, %rcx
	LONG $0x684a0348 // addq 104(%rdx), %rcx
	LONG $0xa84d8948 // movq %rcx, -88(%rbp)
	LONG $0x360c8d48 // leaq (%rsi,%rsi), %rcx
	LONG $0x49348d48 // leaq (%rcx,%rcx,2), %rsi
	LONG $0xf0af0f48 // imulq %rax, %rsi
	LONG $0x49048d4c // leaq (%rcx,%rcx,2), %r8
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0xc0af0f4c // imulq %rax, %r8
	LONG $0x490c8d4c // leaq (%rcx,%rcx,2), %r9
	LONG $0x02c18349 // addq $2, %r9
	LONG $0xc8af0f4c // imulq %rax, %r9
	LONG $0x49148d4c // leaq (%rcx,%rcx,2), %r10
	LONG $0x03c28349 // addq $3, %r10
	LONG $0xd0af0f4c // imulq %rax, %r10
	LONG $0x49148d48 // leaq (%rcx,%rcx,2), %rdx
	LONG $0x04c28348 // addq $4, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x49348d4c // leaq (%rcx,%rcx,2), %r14
	LONG $0x05c68349 // addq $5, %r14
	LONG $0xf0af0f4c // imulq %rax, %r14
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x98758948 // movq %rsi, -104(%rbp)
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0xb045894c // movq %r8, -80(%rbp)
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0xb84d894c // movq %r9, -72(%rbp)
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x8855894c // movq %r10, -120(%rbp)
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x06e6c149 // shlq $6, %r14
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0x6ceb // jmp .LBB45_11
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB45_16:
	LONG $0xc0450348 // addq -64(%rbp), %rax
	LONG $0x984d8b48 // movq -104(%rbp), %rcx
	LONG $0x2429fcc5; BYTE $0x01 // vmovaps %ymm4, (%rcx,%rax)
	LONG $0x5c297cc5; WORD $0x2001 // vmovaps %ymm11, 32(%rcx,%rax)
	LONG $0xb04d8b48 // movq -80(%rbp), %rcx
	LONG $0x1c29fcc5; BYTE $0x01 // vmovaps %ymm3, (%rcx,%rax)
	LONG $0x54297cc5; WORD $0x2001 // vmovaps %ymm10, 32(%rcx,%rax)
	LONG $0xb84d8b48 // movq -72(%rbp), %rcx
	LONG $0x1429fcc5; BYTE $0x01 // vmovaps %ymm2, (%rcx,%rax)
	LONG $0x4c297cc5; WORD $0x2001 // vmovaps %ymm9, 32(%rcx,%rax)
	LONG $0x884d8b48 // movq -120(%rbp), %rcx
	LONG $0x0c29fcc5; BYTE $0x01 // vmovaps %ymm1, (%rcx,%rax)
	LONG $0x44297cc5; WORD $0x2001 // vmovaps %ymm8, 32(%rcx,%rax)
	LONG $0x0429fcc5; BYTE $0x02 // vmovaps %ymm0, (%rdx,%rax)
	LONG $0x7c29fcc5; WORD $0x2002 // vmovaps %ymm7, 32(%rdx,%rax)
	LONG $0x297cc1c4; WORD $0x062c // vmovaps %ymm5, (%r14,%rax)
	LONG $0x297cc1c4; WORD $0x0674; BYTE $0x20 // vmovaps %ymm6, 32(%r14,%rax)
	WORD $0xff49; BYTE $0xc1 // incq %r9
	LONG $0x806d8b4c // movq -128(%rbp), %r13
	WORD $0x394d; BYTE $0xe9 // cmpq %r13, %r9
	LONG $0xfeb8840f; WORD $0xffff // je .LBB45_17
	// .LBB45_11:
	WORD $0x894c; BYTE $0xc8 // movq %r9, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x187d82c4; WORD $0x2324 // vbroadcastss (%r11,%r12), %ymm4
	LONG $0x187d82c4; WORD $0x235c; BYTE $0x04 // vbroadcastss 4(%r11,%r12), %ymm3
	LONG $0x187d82c4; WORD $0x2354; BYTE $0x08 // vbroadcastss 8(%r11,%r12), %ymm2
	LONG $0x187d82c4; WORD $0x234c; BYTE $0x0c // vbroadcastss 12(%r11,%r12), %ymm1
	LONG $0x187d82c4; WORD $0x2344; BYTE $0x10 // vbroadcastss 16(%r11,%r12), %ymm0
	LONG $0x608d8b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rcx
	LONG $0x011c8d48 // leaq (%rcx,%rax), %rbx
	LONG $0x187d82c4; WORD $0x236c; BYTE $0x14 // vbroadcastss 20(%r11,%r12), %ymm5
	LONG $0x04ff8348 // cmpq $4, %rdi
	WORD $0x377d // jge .LBB45_26
	LONG $0xf528fcc5 // vmovaps %ymm5, %ymm6
	LONG $0xf828fcc5 // vmovaps %ymm0, %ymm7
	LONG $0xc1287cc5 // vmovaps %ymm1, %ymm8
	LONG $0xca287cc5 // vmovaps %ymm2, %ymm9
	LONG $0xd3287cc5 // vmovaps %ymm3, %ymm10
	LONG $0xdc287cc5 // vmovaps %ymm4, %ymm11
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	LONG $0xa84d8b48 // movq -88(%rbp), %rcx
	LONG $0xc8458b4c // movq -56(%rbp), %r8
	LONG $0x00024de9; BYTE $0x00 // jmp .LBB45_13
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_26:
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x30718b48 // movq 48(%rcx), %rsi
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	LONG $0xf528fcc5 // vmovaps %ymm5, %ymm6
	LONG $0xf828fcc5 // vmovaps %ymm0, %ymm7
	LONG $0xc1287cc5 // vmovaps %ymm1, %ymm8
	LONG $0xca287cc5 // vmovaps %ymm2, %ymm9
	LONG $0xd3287cc5 // vmovaps %ymm3, %ymm10
	LONG $0xdc287cc5 // vmovaps %ymm4, %ymm11
	LONG $0xc8458b4c // movq -56(%rbp), %r8
	LONG $0xa84d8b48 // movq -88(%rbp), %rcx
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_27:
	QUAD $0x0000080088180f41 // prefetcht0 2048(%r8)
	WORD $0x634c; BYTE $0x11 // movslq (%rcx), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x287c21c4; WORD $0x1324 // vmovaps (%rbx,%r10), %ymm12
	LONG $0x287c21c4; WORD $0x136c; BYTE $0x20 // vmovaps 32(%rbx,%r10), %ymm13
	LONG $0x187d42c4; BYTE $0x30 // vbroadcastss (%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xe4 // vfmadd231ps %ymm12, %ymm14, %ymm4
	LONG $0xb81542c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm13, %ymm11
	LONG $0x187d42c4; WORD $0x0470 // vbroadcastss 4(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xdc // vfmadd231ps %ymm12, %ymm14, %ymm3
	LONG $0xb81542c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm13, %ymm10
	LONG $0x187d42c4; WORD $0x0870 // vbroadcastss 8(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm14, %ymm2
	LONG $0xb81542c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm13, %ymm9
	LONG $0x187d42c4; WORD $0x0c70 // vbroadcastss 12(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xcc // vfmadd231ps %ymm12, %ymm14, %ymm1
	LONG $0xb81542c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm13, %ymm8
	LONG $0x187d42c4; WORD $0x1070 // vbroadcastss 16(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm14, %ymm0
	LONG $0xb815c2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm13, %ymm7
	LONG $0x187d42c4; WORD $0x1470 // vbroadcastss 20(%r8), %ymm14
	QUAD $0x0000084088180f41 // prefetcht0 2112(%r8)
	LONG $0xb80dc2c4; BYTE $0xec // vfmadd231ps %ymm12, %ymm14, %ymm5
	LONG $0xb80dc2c4; BYTE $0xf5 // vfmadd231ps %ymm13, %ymm14, %ymm6
	LONG $0x0451634c // movslq 4(%rcx), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x287c21c4; WORD $0x1324 // vmovaps (%rbx,%r10), %ymm12
	LONG $0x287c21c4; WORD $0x136c; BYTE $0x20 // vmovaps 32(%rbx,%r10), %ymm13
	LONG $0x187d42c4; WORD $0x1870 // vbroadcastss 24(%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm11
	LONG $0xb81dc2c4; BYTE $0xe6 // vfmadd231ps %ymm14, %ymm12, %ymm4
	LONG $0x187d42c4; WORD $0x1c70 // vbroadcastss 28(%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm14, %ymm10
	LONG $0xb81dc2c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm3
	LONG $0x187d42c4; WORD $0x2070 // vbroadcastss 32(%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm9
	LONG $0xb81dc2c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm2
	LONG $0x187d42c4; WORD $0x2470 // vbroadcastss 36(%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm14, %ymm8
	LONG $0xb81dc2c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm1
	LONG $0x187d42c4; WORD $0x2870 // vbroadcastss 40(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xfd // vfmadd231ps %ymm13, %ymm14, %ymm7
	LONG $0xb81dc2c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm0
	LONG $0x187d42c4; WORD $0x2c70 // vbroadcastss 44(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xf5 // vfmadd231ps %ymm13, %ymm14, %ymm6
	LONG $0xb80dc2c4; BYTE $0xec // vfmadd231ps %ymm12, %ymm14, %ymm5
	LONG $0x0851634c // movslq 8(%rcx), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x287c21c4; WORD $0x1324 // vmovaps (%rbx,%r10), %ymm12
	LONG $0x287c21c4; WORD $0x136c; BYTE $0x20 // vmovaps 32(%rbx,%r10), %ymm13
	LONG $0x187d42c4; WORD $0x3070 // vbroadcastss 48(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xe4 // vfmadd231ps %ymm12, %ymm14, %ymm4
	LONG $0xb81542c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm13, %ymm11
	LONG $0x187d42c4; WORD $0x3470 // vbroadcastss 52(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xdc // vfmadd231ps %ymm12, %ymm14, %ymm3
	LONG $0xb81542c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm13, %ymm10
	LONG $0x187d42c4; WORD $0x3870 // vbroadcastss 56(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm14, %ymm2
	LONG $0xb81542c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm13, %ymm9
	LONG $0x187d42c4; WORD $0x3c70 // vbroadcastss 60(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xcc // vfmadd231ps %ymm12, %ymm14, %ymm1
	LONG $0xb81542c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm13, %ymm8
	LONG $0x187d42c4; WORD $0x4070 // vbroadcastss 64(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm14, %ymm0
	LONG $0xb815c2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm13, %ymm7
	LONG $0x187d42c4; WORD $0x4470 // vbroadcastss 68(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xec // vfmadd231ps %ymm12, %ymm14, %ymm5
	LONG $0xb80dc2c4; BYTE $0xf5 // vfmadd231ps %ymm13, %ymm14, %ymm6
	LONG $0x0c51634c // movslq 12(%rcx), %r10
	LONG $0xd6af0f4c // imulq %rsi, %r10
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x287c21c4; WORD $0x1324 // vmovaps (%rbx,%r10), %ymm12
	LONG $0x287c21c4; WORD $0x136c; BYTE $0x20 // vmovaps 32(%rbx,%r10), %ymm13
	LONG $0x187d42c4; WORD $0x4870 // vbroadcastss 72(%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm11
	LONG $0xb81dc2c4; BYTE $0xe6 // vfmadd231ps %ymm14, %ymm12, %ymm4
	LONG $0x187d42c4; WORD $0x4c70 // vbroadcastss 76(%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm14, %ymm10
	LONG $0xb81dc2c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm3
	LONG $0x187d42c4; WORD $0x5070 // vbroadcastss 80(%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm9
	LONG $0xb81dc2c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm2
	LONG $0x187d42c4; WORD $0x5470 // vbroadcastss 84(%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm14, %ymm8
	LONG $0xb81dc2c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm1
	LONG $0x187d42c4; WORD $0x5870 // vbroadcastss 88(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xfd // vfmadd231ps %ymm13, %ymm14, %ymm7
	LONG $0xb81dc2c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm0
	LONG $0x187d42c4; WORD $0x5c70 // vbroadcastss 92(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xf5 // vfmadd231ps %ymm13, %ymm14, %ymm6
	LONG $0xb80dc2c4; BYTE $0xec // vfmadd231ps %ymm12, %ymm14, %ymm5
	LONG $0x10c18348 // addq $16, %rcx
	LONG $0x60c08349 // addq $96, %r8
	LONG $0x04558d4d // leaq 4(%r13), %r10
	LONG $0x08c58349 // addq $8, %r13
	WORD $0x3949; BYTE $0xfd // cmpq %rdi, %r13
	WORD $0x894d; BYTE $0xd5 // movq %r10, %r13
	LONG $0xfdf28e0f; WORD $0xffff // jle .LBB45_27
	// .LBB45_13:
	WORD $0x8948; BYTE $0xfe // movq %rdi, %rsi
	WORD $0x294c; BYTE $0xd6 // subq %r10, %rsi
	LONG $0xfcd68e0f; WORD $0xffff // jle .LBB45_16
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x306a8b4d // movq 48(%r10), %r13
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_15:
	LONG $0x913c634e // movslq (%rcx,%r10,4), %r15
	LONG $0xfdaf0f4d // imulq %r13, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x287c21c4; WORD $0x3b24 // vmovaps (%rbx,%r15), %ymm12
	LONG $0x287c21c4; WORD $0x3b6c; BYTE $0x20 // vmovaps 32(%rbx,%r15), %ymm13
	LONG $0x187d42c4; BYTE $0x30 // vbroadcastss (%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm11
	LONG $0xb81dc2c4; BYTE $0xe6 // vfmadd231ps %ymm14, %ymm12, %ymm4
	LONG $0x187d42c4; WORD $0x0470 // vbroadcastss 4(%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm14, %ymm10
	LONG $0xb81dc2c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm3
	LONG $0x187d42c4; WORD $0x0870 // vbroadcastss 8(%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm9
	LONG $0xb81dc2c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm2
	LONG $0x187d42c4; WORD $0x0c70 // vbroadcastss 12(%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm14, %ymm8
	LONG $0xb81dc2c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm1
	LONG $0x187d42c4; WORD $0x1070 // vbroadcastss 16(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xfd // vfmadd231ps %ymm13, %ymm14, %ymm7
	LONG $0xb81dc2c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm0
	LONG $0x187d42c4; WORD $0x1470 // vbroadcastss 20(%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xf5 // vfmadd231ps %ymm13, %ymm14, %ymm6
	LONG $0xb80dc2c4; BYTE $0xec // vfmadd231ps %ymm12, %ymm14, %ymm5
	LONG $0x18c08349 // addq $24, %r8
	WORD $0xff49; BYTE $0xc2 // incq %r10
	WORD $0x394c; BYTE $0xd6 // cmpq %r10, %rsi
	LONG $0xff78850f; WORD $0xffff // jne .LBB45_15
	LONG $0xfffc33e9; BYTE $0xff // jmp .LBB45_16
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_18:
	QUAD $0x04ffffff58bd8348 // cmpq $4, -168(%rbp)
	LONG $0xfaf28f0f; WORD $0xffff // jg .LBB45_44
	QUAD $0x02ffffff58bd8348 // cmpq $2, -168(%rbp)
	LONG $0x01b48e0f; WORD $0x0000 // jle .LBB45_20
	WORD $0x854d; BYTE $0xed // testq %r13, %r13
	LONG $0xfadb8e0f; WORD $0xffff // jle .LBB45_44
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x30428b48 // movq 48(%rdx), %rax
	LONG $0x504a8b48 // movq 80(%rdx), %rcx
	LONG $0x68b58b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rsi
	LONG $0xf1af0f48 // imulq %rcx, %rsi
	LONG $0x40b50348; WORD $0xffff; BYTE $0xff // addq -192(%rbp), %rsi
	LONG $0xc8758948 // movq %rsi, -56(%rbp)
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	QUAD $0xffffff38b5af0f48 // imulq -200(%rbp), %rsi
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	QUAD $0xffffff48bdaf0f48 // imulq -184(%rbp), %rdi
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	LONG $0x45af0f4c; BYTE $0xa0 // imulq -96(%rbp), %r8
	WORD $0x8949; BYTE $0xc1 // movq %rax, %r9
	QUAD $0xffffff008daf0f4c // imulq -256(%rbp), %r9
	WORD $0x8949; BYTE $0xca // movq %rcx, %r10
	QUAD $0xffffff7095af0f4c // imulq -144(%rbp), %r10
	LONG $0x6852034c // addq 104(%rdx), %r10
	LONG $0x0001bf41; WORD $0x0000 // movl $1, %r15d
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x06e1c149 // shlq $6, %r9
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x63eb // jmp .LBB45_30
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_31:
	LONG $0xe328fcc5 // vmovaps %ymm3, %ymm4
	LONG $0xe828fcc5 // vmovaps %ymm0, %ymm5
	LONG $0xf128fcc5 // vmovaps %ymm1, %ymm6
	LONG $0xfa28fcc5 // vmovaps %ymm2, %ymm7
	// .LBB45_32:
	LONG $0xc075034c // addq -64(%rbp), %r14
	LONG $0x297ca1c4; WORD $0x3614 // vmovaps %ymm2, (%rsi,%r14)
	LONG $0x297ca1c4; WORD $0x367c; BYTE $0x20 // vmovaps %ymm7, 32(%rsi,%r14)
	LONG $0x297ca1c4; WORD $0x370c // vmovaps %ymm1, (%rdi,%r14)
	LONG $0x297ca1c4; WORD $0x3774; BYTE $0x20 // vmovaps %ymm6, 32(%rdi,%r14)
	LONG $0x297c81c4; WORD $0x3004 // vmovaps %ymm0, (%r8,%r14)
	LONG $0x297c81c4; WORD $0x306c; BYTE $0x20 // vmovaps %ymm5, 32(%r8,%r14)
	LONG $0x297c81c4; WORD $0x311c // vmovaps %ymm3, (%r9,%r14)
	LONG $0x297c81c4; WORD $0x3164; BYTE $0x20 // vmovaps %ymm4, 32(%r9,%r14)
	LONG $0x017b8d4c // leaq 1(%rbx), %r15
	LONG $0x80558b48 // movq -128(%rbp), %rdx
	WORD $0x8949; BYTE $0xd5 // movq %rdx, %r13
	WORD $0x3948; BYTE $0xd3 // cmpq %rdx, %rbx
	LONG $0xfa04840f; WORD $0xffff // je .LBB45_44
	// .LBB45_30:
	WORD $0x8949; BYTE $0xde // movq %rbx, %r14
	WORD $0x894c; BYTE $0xfb // movq %r15, %rbx
	LONG $0x68958b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rdx
	LONG $0x187dc2c4; WORD $0x1314 // vbroadcastss (%r11,%rdx), %ymm2
	LONG $0x187dc2c4; WORD $0x134c; BYTE $0x04 // vbroadcastss 4(%r11,%rdx), %ymm1
	LONG $0x187dc2c4; WORD $0x1344; BYTE $0x08 // vbroadcastss 8(%r11,%rdx), %ymm0
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x187dc2c4; WORD $0x135c; BYTE $0x0c // vbroadcastss 12(%r11,%rdx), %ymm3
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xff6f8e0f; WORD $0xffff // jle .LBB45_31
	LONG $0x60958b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rdx
	LONG $0x323c8d4e // leaq (%rdx,%r14), %r15
	LONG $0xe328fcc5 // vmovaps %ymm3, %ymm4
	LONG $0xe828fcc5 // vmovaps %ymm0, %ymm5
	LONG $0xf128fcc5 // vmovaps %ymm1, %ymm6
	LONG $0xfa28fcc5 // vmovaps %ymm2, %ymm7
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	LONG $0xc86d8b4c // movq -56(%rbp), %r13
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_34:
	LONG $0xa214634b // movslq (%r10,%r12,4), %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x287c41c4; WORD $0x1704 // vmovaps (%r15,%rdx), %ymm8
	LONG $0x287c41c4; WORD $0x174c; BYTE $0x20 // vmovaps 32(%r15,%rdx), %ymm9
	LONG $0x187d42c4; WORD $0x0055 // vbroadcastss (%r13), %ymm10
	LONG $0xb82dc2c4; BYTE $0xf9 // vfmadd231ps %ymm9, %ymm10, %ymm7
	LONG $0xb83dc2c4; BYTE $0xd2 // vfmadd231ps %ymm10, %ymm8, %ymm2
	LONG $0x187d42c4; WORD $0x0455 // vbroadcastss 4(%r13), %ymm10
	LONG $0xb82dc2c4; BYTE $0xf1 // vfmadd231ps %ymm9, %ymm10, %ymm6
	LONG $0xb83dc2c4; BYTE $0xca // vfmadd231ps %ymm10, %ymm8, %ymm1
	LONG $0x187d42c4; WORD $0x0855 // vbroadcastss 8(%r13), %ymm10
	LONG $0xb82dc2c4; BYTE $0xe9 // vfmadd231ps %ymm9, %ymm10, %ymm5
	LONG $0xb83dc2c4; BYTE $0xc2 // vfmadd231ps %ymm10, %ymm8, %ymm0
	LONG $0x187d42c4; WORD $0x0c55 // vbroadcastss 12(%r13), %ymm10
	LONG $0xb82dc2c4; BYTE $0xe1 // vfmadd231ps %ymm9, %ymm10, %ymm4
	LONG $0xb82dc2c4; BYTE $0xd8 // vfmadd231ps %ymm8, %ymm10, %ymm3
	LONG $0x18c58349 // addq $24, %r13
	WORD $0xff49; BYTE $0xc4 // incq %r12
	WORD $0x394c; BYTE $0xe1 // cmpq %r12, %rcx
	WORD $0x9b75 // jne .LBB45_34
	LONG $0xfffee6e9; BYTE $0xff // jmp .LBB45_32
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_20:
	LONG $0x02fd8349 // cmpq $2, %r13
	LONG $0x011f8d0f; WORD $0x0000 // jge .LBB45_35
	WORD $0x894d; BYTE $0xea // movq %r13, %r10
	WORD $0xc031 // xorl %eax, %eax
	// .LBB45_22:
	WORD $0x394c; BYTE $0xd0 // cmpq %r10, %rax
	LONG $0xf9188d0f; WORD $0xffff // jge .LBB45_44
	WORD $0x8948; BYTE $0xc3 // movq %rax, %rbx
	LONG $0x01cb8348 // orq $1, %rbx
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x304a8b49 // movq 48(%r10), %rcx
	LONG $0x50528b49 // movq 80(%r10), %rdx
	LONG $0x68b58b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x40b50348; WORD $0xffff; BYTE $0xff // addq -192(%rbp), %rsi
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	QUAD $0xffffff38bdaf0f48 // imulq -200(%rbp), %rdi
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	QUAD $0xffffff4885af0f4c // imulq -184(%rbp), %r8
	WORD $0x8949; BYTE $0xd1 // movq %rdx, %r9
	QUAD $0xffffff708daf0f4c // imulq -144(%rbp), %r9
	LONG $0x684a034d // addq 104(%r10), %r9
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x37eb // jmp .LBB45_24
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB45_25:
	LONG $0xd128fcc5 // vmovaps %ymm1, %ymm2
	LONG $0xd828fcc5 // vmovaps %ymm0, %ymm3
	// .LBB45_43:
	LONG $0xc055034c // addq -64(%rbp), %r10
	LONG $0x297ca1c4; WORD $0x1704 // vmovaps %ymm0, (%rdi,%r10)
	LONG $0x297ca1c4; WORD $0x175c; BYTE $0x20 // vmovaps %ymm3, 32(%rdi,%r10)
	LONG $0x297c81c4; WORD $0x100c // vmovaps %ymm1, (%r8,%r10)
	LONG $0x297c81c4; WORD $0x1054; BYTE $0x20 // vmovaps %ymm2, 32(%r8,%r10)
	LONG $0x01588d48 // leaq 1(%rax), %rbx
	WORD $0x394c; BYTE $0xe8 // cmpq %r13, %rax
	LONG $0xf88d840f; WORD $0xffff // je .LBB45_44
	// .LBB45_24:
	WORD $0x8949; BYTE $0xc2 // movq %rax, %r10
	WORD $0x8948; BYTE $0xd8 // movq %rbx, %rax
	LONG $0x689d8b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rbx
	LONG $0x187dc2c4; WORD $0x1b04 // vbroadcastss (%r11,%rbx), %ymm0
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x187dc2c4; WORD $0x1b4c; BYTE $0x04 // vbroadcastss 4(%r11,%rbx), %ymm1
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0xaa7e // jle .LBB45_25
	LONG $0x609d8b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rbx
	WORD $0x014c; BYTE $0xd3 // addq %r10, %rbx
	LONG $0xd128fcc5 // vmovaps %ymm1, %ymm2
	LONG $0xd828fcc5 // vmovaps %ymm0, %ymm3
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB45_42:
	LONG $0xb124634f // movslq (%r9,%r14,4), %r12
	LONG $0xe1af0f4c // imulq %rcx, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x287ca1c4; WORD $0x2324 // vmovaps (%rbx,%r12), %ymm4
	LONG $0x287ca1c4; WORD $0x236c; BYTE $0x20 // vmovaps 32(%rbx,%r12), %ymm5
	LONG $0x187dc2c4; BYTE $0x37 // vbroadcastss (%r15), %ymm6
	LONG $0xb84de2c4; BYTE $0xdd // vfmadd231ps %ymm5, %ymm6, %ymm3
	LONG $0xb85de2c4; BYTE $0xc6 // vfmadd231ps %ymm6, %ymm4, %ymm0
	LONG $0x187dc2c4; WORD $0x0477 // vbroadcastss 4(%r15), %ymm6
	LONG $0xb84de2c4; BYTE $0xd5 // vfmadd231ps %ymm5, %ymm6, %ymm2
	LONG $0xb84de2c4; BYTE $0xcc // vfmadd231ps %ymm4, %ymm6, %ymm1
	LONG $0x18c78349 // addq $24, %r15
	WORD $0xff49; BYTE $0xc6 // incq %r14
	WORD $0x394c; BYTE $0xf2 // cmpq %r14, %rdx
	WORD $0xbc75 // jne .LBB45_42
	LONG $0xffff4fe9; BYTE $0xff // jmp .LBB45_43
	// .LBB45_35:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x30488b48 // movq 48(%rax), %rcx
	LONG $0x50508b48 // movq 80(%rax), %rdx
	LONG $0x68b58b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x40b50348; WORD $0xffff; BYTE $0xff // addq -192(%rbp), %rsi
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	QUAD $0xffffff38bdaf0f48 // imulq -200(%rbp), %rdi
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	QUAD $0xffffff4885af0f4c // imulq -184(%rbp), %r8
	WORD $0x8949; BYTE $0xd1 // movq %rdx, %r9
	QUAD $0xffffff708daf0f4c // imulq -144(%rbp), %r9
	LONG $0x6848034c // addq 104(%rax), %r9
	LONG $0x000002bb; BYTE $0x00 // movl $2, %ebx
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0xc031 // xorl %eax, %eax
	WORD $0x65eb // jmp .LBB45_36
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_37:
	LONG $0xd028fcc5 // vmovaps %ymm0, %ymm2
	LONG $0xd828fcc5 // vmovaps %ymm0, %ymm3
	LONG $0xe028fcc5 // vmovaps %ymm0, %ymm4
	LONG $0xe928fcc5 // vmovaps %ymm1, %ymm5
	LONG $0xf128fcc5 // vmovaps %ymm1, %ymm6
	LONG $0xf928fcc5 // vmovaps %ymm1, %ymm7
	// .LBB45_38:
	LONG $0xc055034c // addq -64(%rbp), %r10
	LONG $0x297ca1c4; WORD $0x1734 // vmovaps %ymm6, (%rdi,%r10)
	LONG $0x297ca1c4; WORD $0x177c; BYTE $0x20 // vmovaps %ymm7, 32(%rdi,%r10)
	LONG $0x297ca1c4; WORD $0x174c; BYTE $0x40 // vmovaps %ymm1, 64(%rdi,%r10)
	LONG $0x297ca1c4; WORD $0x176c; BYTE $0x60 // vmovaps %ymm5, 96(%rdi,%r10)
	LONG $0x297c81c4; WORD $0x101c // vmovaps %ymm3, (%r8,%r10)
	LONG $0x297c81c4; WORD $0x1064; BYTE $0x20 // vmovaps %ymm4, 32(%r8,%r10)
	LONG $0x297c81c4; WORD $0x1044; BYTE $0x40 // vmovaps %ymm0, 64(%r8,%r10)
	LONG $0x297c81c4; WORD $0x1054; BYTE $0x60 // vmovaps %ymm2, 96(%r8,%r10)
	LONG $0x02588d48 // leaq 2(%rax), %rbx
	WORD $0x894d; BYTE $0xea // movq %r13, %r10
	WORD $0x394c; BYTE $0xeb // cmpq %r13, %rbx
	LONG $0xfe2d8f0f; WORD $0xffff // jg .LBB45_22
	// .LBB45_36:
	WORD $0x8949; BYTE $0xc2 // movq %rax, %r10
	WORD $0x8948; BYTE $0xd8 // movq %rbx, %rax
	LONG $0x689d8b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rbx
	LONG $0x187dc2c4; WORD $0x1b0c // vbroadcastss (%r11,%rbx), %ymm1
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x187dc2c4; WORD $0x1b44; BYTE $0x04 // vbroadcastss 4(%r11,%rbx), %ymm0
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0xff778e0f; WORD $0xffff // jle .LBB45_37
	LONG $0x609d8b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rbx
	WORD $0x014c; BYTE $0xd3 // addq %r10, %rbx
	LONG $0xd028fcc5 // vmovaps %ymm0, %ymm2
	LONG $0xd828fcc5 // vmovaps %ymm0, %ymm3
	LONG $0xe028fcc5 // vmovaps %ymm0, %ymm4
	LONG $0xe928fcc5 // vmovaps %ymm1, %ymm5
	LONG $0xf128fcc5 // vmovaps %ymm1, %ymm6
	LONG $0xf928fcc5 // vmovaps %ymm1, %ymm7
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x8949; BYTE $0xf7 // movq %rsi, %r15
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_40:
	LONG $0xb124634f // movslq (%r9,%r14,4), %r12
	LONG $0xe1af0f4c // imulq %rcx, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x187d42c4; BYTE $0x07 // vbroadcastss (%r15), %ymm8
	LONG $0x287c21c4; WORD $0x230c // vmovaps (%rbx,%r12), %ymm9
	LONG $0x287c21c4; WORD $0x2354; BYTE $0x20 // vmovaps 32(%rbx,%r12), %ymm10
	LONG $0x287c21c4; WORD $0x235c; BYTE $0x40 // vmovaps 64(%rbx,%r12), %ymm11
	LONG $0x287c21c4; WORD $0x2364; BYTE $0x60 // vmovaps 96(%rbx,%r12), %ymm12
	LONG $0xb83dc2c4; BYTE $0xfa // vfmadd231ps %ymm10, %ymm8, %ymm7
	LONG $0xb83dc2c4; BYTE $0xf1 // vfmadd231ps %ymm9, %ymm8, %ymm6
	LONG $0xb83dc2c4; BYTE $0xec // vfmadd231ps %ymm12, %ymm8, %ymm5
	LONG $0x187d42c4; WORD $0x046f // vbroadcastss 4(%r15), %ymm13
	LONG $0xb825c2c4; BYTE $0xc8 // vfmadd231ps %ymm8, %ymm11, %ymm1
	LONG $0xb815c2c4; BYTE $0xe2 // vfmadd231ps %ymm10, %ymm13, %ymm4
	LONG $0xb815c2c4; BYTE $0xd9 // vfmadd231ps %ymm9, %ymm13, %ymm3
	LONG $0xb815c2c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm13, %ymm2
	LONG $0xb815c2c4; BYTE $0xc3 // vfmadd231ps %ymm11, %ymm13, %ymm0
	LONG $0x18c78349 // addq $24, %r15
	WORD $0xff49; BYTE $0xc6 // incq %r14
	WORD $0x394c; BYTE $0xf2 // cmpq %r14, %rdx
	WORD $0x9a75 // jne .LBB45_40
	LONG $0xfffeede9; BYTE $0xff // jmp .LBB45_38
	// .LBB45_99:
	LONG $0x306f8b4c // movq 48(%rdi), %r13
	WORD $0x894c; BYTE $0xea // movq %r13, %rdx
	// .LBB45_101:
	LONG $0x60778b48 // movq 96(%rdi), %rsi
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0xff408d4c // leaq -1(%rax), %r8
	QUAD $0xfffffffe450c8d48 // leaq -2(,%rax,2), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0xa0758948 // movq %rsi, -96(%rbp)
	WORD $0x2948; BYTE $0xce // subq %rcx, %rsi
	LONG $0x38b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -200(%rbp)
	LONG $0x05fe8348 // cmpq $5, %rsi
	LONG $0xc04d0f4c // cmovgeq %rax, %r8
	LONG $0x4085894c; WORD $0xffff; BYTE $0xff // movq %r8, -192(%rbp)
	LONG $0x58478b48 // movq 88(%rdi), %rax
	LONG $0x00858948; WORD $0xffff; BYTE $0xff // movq %rax, -256(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x1d6b8e0f; WORD $0x0000 // jle .LBB45_149
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x18418b48 // movq 24(%rcx), %rax
	LONG $0x20858948; WORD $0xffff; BYTE $0xff // movq %rax, -224(%rbp)
	LONG $0x20598b4c // movq 32(%rcx), %r11
	LONG $0x08418b48 // movq 8(%rcx), %rax
	LONG $0xc0458948 // movq %rax, -64(%rbp)
	LONG $0x10798b48 // movq 16(%rcx), %rdi
	LONG $0x40b58b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rsi
	QUAD $0x00000000f5048d48 // leaq (,%rsi,8), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x58858948; WORD $0xffff; BYTE $0xff // movq %rax, -168(%rbp)
	LONG $0x36048d48 // leaq (%rsi,%rsi), %rax
	LONG $0x40348d48 // leaq (%rax,%rax,2), %rsi
	LONG $0x50b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -176(%rbp)
	WORD $0x8948; BYTE $0xd6 // movq %rdx, %rsi
	LONG $0x75af0f48; BYTE $0xa0 // imulq -96(%rbp), %rsi
	LONG $0x40048d4c // leaq (%rax,%rax,2), %r8
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x1085894c; WORD $0xffff; BYTE $0xff // movq %r8, -240(%rbp)
	LONG $0x40448d4c; BYTE $0x02 // leaq 2(%rax,%rax,2), %r8
	LONG $0xf885894c; WORD $0xfffe; BYTE $0xff // movq %r8, -264(%rbp)
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x03c08348 // addq $3, %rax
	LONG $0x18858948; WORD $0xffff; BYTE $0xff // movq %rax, -232(%rbp)
	LONG $0x51af0f48; BYTE $0x50 // imulq 80(%rcx), %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x08958948; WORD $0xffff; BYTE $0xff // movq %rdx, -248(%rbp)
	LONG $0x907d8948 // movq %rdi, -112(%rbp)
	LONG $0x40478d48 // leaq 64(%rdi), %rax
	LONG $0x48858948; WORD $0xffff; BYTE $0xff // movq %rax, -184(%rbp)
	QUAD $0x00ffffff7885c748; WORD $0x0000; BYTE $0x00 // movq $0, -136(%rbp)
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0xd8b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -296(%rbp)
	LONG $0x806d894c // movq %r13, -128(%rbp)
	WORD $0x3ceb // jmp .LBB45_103
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB45_148:
	LONG $0x78958b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdx
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0x08858b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rax
	LONG $0x90450148 // addq %rax, -112(%rbp)
	LONG $0xd88d8b48; WORD $0xfffe; BYTE $0xff // movq -296(%rbp), %rcx
	LONG $0xc04d0148 // addq %rcx, -64(%rbp)
	LONG $0x48850148; WORD $0xffff; BYTE $0xff // addq %rax, -184(%rbp)
	LONG $0x78958948; WORD $0xffff; BYTE $0xff // movq %rdx, -136(%rbp)
	LONG $0x00953b48; WORD $0xffff; BYTE $0xff // cmpq -256(%rbp), %rdx
	LONG $0x1c7b840f; WORD $0x0000 // je .LBB45_149
	// .LBB45_103:
	QUAD $0x00ffffff40bd8348 // cmpq $0, -192(%rbp)
	LONG $0x05978e0f; WORD $0x0000 // jle .LBB45_116
	LONG $0x78858b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rax
	LONG $0x45af0f48; BYTE $0xa0 // imulq -96(%rbp), %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	QUAD $0x00ffffff6885c748; WORD $0x0000; BYTE $0x00 // movq $0, -152(%rbp)
	WORD $0x25eb // jmp .LBB45_105
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_115:
	LONG $0x688d8b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x688d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -152(%rbp)
	LONG $0x408d3b48; WORD $0xffff; BYTE $0xff // cmpq -192(%rbp), %rcx
	LONG $0x0552840f; WORD $0x0000 // je .LBB45_116
	// .LBB45_105:
	WORD $0x854d; BYTE $0xed // testq %r13, %r13
	WORD $0xdd7e // jle .LBB45_115
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x30428b48 // movq 48(%rdx), %rax
	LONG $0x50428b4c // movq 80(%rdx), %r8
	LONG $0x68b58b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rsi
	QUAD $0x00000000f50c8d48 // leaq (,%rsi,8), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	LONG $0xf8af0f49 // imulq %r8, %rdi
	LONG $0x20bd0348; WORD $0xffff; BYTE $0xff // addq -224(%rbp), %rdi
	LONG $0xc87d8948 // movq %rdi, -56(%rbp)
	LONG $0x68528b48 // movq 104(%rdx), %rdx
	LONG $0xa8558948 // movq %rdx, -88(%rbp)
	LONG $0x36148d48 // leaq (%rsi,%rsi), %rdx
	LONG $0x52348d48 // leaq (%rdx,%rdx,2), %rsi
	LONG $0x523c8d48 // leaq (%rdx,%rdx,2), %rdi
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	LONG $0xf8af0f48 // imulq %rax, %rdi
	LONG $0x520c8d4c // leaq (%rdx,%rdx,2), %r9
	LONG $0x02c18349 // addq $2, %r9
	LONG $0xc8af0f4c // imulq %rax, %r9
	LONG $0x52148d4c // leaq (%rdx,%rdx,2), %r10
	LONG $0x03c28349 // addq $3, %r10
	LONG $0xd0af0f4c // imulq %rax, %r10
	LONG $0x521c8d48 // leaq (%rdx,%rdx,2), %rbx
	LONG $0x04c38348 // addq $4, %rbx
	LONG $0xd8af0f48 // imulq %rax, %rbx
	LONG $0x52148d48 // leaq (%rdx,%rdx,2), %rdx
	LONG $0x05c28348 // addq $5, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	LONG $0xc6af0f48 // imulq %rsi, %rax
	LONG $0x70b50348; WORD $0xffff; BYTE $0xff // addq -144(%rbp), %rsi
	LONG $0x30b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -208(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x28858948; WORD $0xffff; BYTE $0xff // movq %rax, -216(%rbp)
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x987d8948 // movq %rdi, -104(%rbp)
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0xb04d894c // movq %r9, -80(%rbp)
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0xb855894c // movq %r10, -72(%rbp)
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x885d8948 // movq %rbx, -120(%rbp)
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x60958948; WORD $0xffff; BYTE $0xff // movq %rdx, -160(%rbp)
	LONG $0x90558b48 // movq -112(%rbp), %rdx
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	WORD $0x78eb // jmp .LBB45_107
	// .LBB45_114:
	LONG $0xc05d0348 // addq -64(%rbp), %rbx
	LONG $0x28858b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rax
	LONG $0x2429fcc5; BYTE $0x18 // vmovaps %ymm4, (%rax,%rbx)
	LONG $0x5c297cc5; WORD $0x2018 // vmovaps %ymm11, 32(%rax,%rbx)
	LONG $0x98458b48 // movq -104(%rbp), %rax
	LONG $0x1c29fcc5; BYTE $0x18 // vmovaps %ymm3, (%rax,%rbx)
	LONG $0x54297cc5; WORD $0x2018 // vmovaps %ymm10, 32(%rax,%rbx)
	LONG $0xb0458b48 // movq -80(%rbp), %rax
	LONG $0x1429fcc5; BYTE $0x18 // vmovaps %ymm2, (%rax,%rbx)
	LONG $0x4c297cc5; WORD $0x2018 // vmovaps %ymm9, 32(%rax,%rbx)
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	LONG $0x0c29fcc5; BYTE $0x18 // vmovaps %ymm1, (%rax,%rbx)
	LONG $0x44297cc5; WORD $0x2018 // vmovaps %ymm8, 32(%rax,%rbx)
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x0429fcc5; BYTE $0x18 // vmovaps %ymm0, (%rax,%rbx)
	LONG $0x7c29fcc5; WORD $0x2018 // vmovaps %ymm7, 32(%rax,%rbx)
	LONG $0x60858b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rax
	LONG $0x2c29fcc5; BYTE $0x18 // vmovaps %ymm5, (%rax,%rbx)
	LONG $0x7429fcc5; WORD $0x2018 // vmovaps %ymm6, 32(%rax,%rbx)
	WORD $0xff49; BYTE $0xc4 // incq %r12
	LONG $0x40c28348 // addq $64, %rdx
	LONG $0x806d8b4c // movq -128(%rbp), %r13
	WORD $0x394d; BYTE $0xec // cmpq %r13, %r12
	LONG $0xfe98840f; WORD $0xffff // je .LBB45_115
	// .LBB45_107:
	WORD $0x894c; BYTE $0xe3 // movq %r12, %rbx
	LONG $0x187dc2c4; WORD $0x0b24 // vbroadcastss (%r11,%rcx), %ymm4
	LONG $0x187dc2c4; WORD $0x0b5c; BYTE $0x04 // vbroadcastss 4(%r11,%rcx), %ymm3
	LONG $0x187dc2c4; WORD $0x0b54; BYTE $0x08 // vbroadcastss 8(%r11,%rcx), %ymm2
	LONG $0x187dc2c4; WORD $0x0b4c; BYTE $0x0c // vbroadcastss 12(%r11,%rcx), %ymm1
	LONG $0x187dc2c4; WORD $0x0b44; BYTE $0x10 // vbroadcastss 16(%r11,%rcx), %ymm0
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x187dc2c4; WORD $0x0b6c; BYTE $0x14 // vbroadcastss 20(%r11,%rcx), %ymm5
	LONG $0x04f88349 // cmpq $4, %r8
	WORD $0x327d // jge .LBB45_124
	LONG $0x90458b48 // movq -112(%rbp), %rax
	LONG $0x183c8d48 // leaq (%rax,%rbx), %rdi
	LONG $0xf528fcc5 // vmovaps %ymm5, %ymm6
	LONG $0xf828fcc5 // vmovaps %ymm0, %ymm7
	LONG $0xc1287cc5 // vmovaps %ymm1, %ymm8
	LONG $0xca287cc5 // vmovaps %ymm2, %ymm9
	LONG $0xd3287cc5 // vmovaps %ymm3, %ymm10
	LONG $0xdc287cc5 // vmovaps %ymm4, %ymm11
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	LONG $0xc8458b48 // movq -56(%rbp), %rax
	LONG $0x00021ee9; BYTE $0x00 // jmp .LBB45_109
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_124:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x30508b4c // movq 48(%rax), %r10
	WORD $0x894c; BYTE $0xd6 // movq %r10, %rsi
	LONG $0x08e6c148 // shlq $8, %rsi
	WORD $0x894d; BYTE $0xd1 // movq %r10, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x493c8d4f // leaq (%r9,%r9,2), %r15
	LONG $0x07e2c149 // shlq $7, %r10
	WORD $0x8948; BYTE $0xd7 // movq %rdx, %rdi
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0xf528fcc5 // vmovaps %ymm5, %ymm6
	LONG $0xf828fcc5 // vmovaps %ymm0, %ymm7
	LONG $0xc1287cc5 // vmovaps %ymm1, %ymm8
	LONG $0xca287cc5 // vmovaps %ymm2, %ymm9
	LONG $0xd3287cc5 // vmovaps %ymm3, %ymm10
	LONG $0xdc287cc5 // vmovaps %ymm4, %ymm11
	LONG $0xc8458b48 // movq -56(%rbp), %rax
	// .LBB45_125:
	LONG $0x0088180f; WORD $0x0008; BYTE $0x00 // prefetcht0 2048(%rax)
	LONG $0x4088180f; WORD $0x0008; BYTE $0x00 // prefetcht0 2112(%rax)
	LONG $0x187d62c4; BYTE $0x20 // vbroadcastss (%rax), %ymm12
	LONG $0x2f287cc5 // vmovaps (%rdi), %ymm13
	LONG $0x77287cc5; BYTE $0x20 // vmovaps 32(%rdi), %ymm14
	LONG $0xb81dc2c4; BYTE $0xe5 // vfmadd231ps %ymm13, %ymm12, %ymm4
	LONG $0xb80d42c4; BYTE $0xdc // vfmadd231ps %ymm12, %ymm14, %ymm11
	LONG $0x187d62c4; WORD $0x0460 // vbroadcastss 4(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm12, %ymm3
	LONG $0xb80d42c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm14, %ymm10
	LONG $0x187d62c4; WORD $0x0860 // vbroadcastss 8(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm12, %ymm2
	LONG $0xb80d42c4; BYTE $0xcc // vfmadd231ps %ymm12, %ymm14, %ymm9
	LONG $0x187d62c4; WORD $0x0c60 // vbroadcastss 12(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm12, %ymm1
	LONG $0xb80d42c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm14, %ymm8
	LONG $0x187d62c4; WORD $0x1060 // vbroadcastss 16(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm12, %ymm0
	LONG $0xb80dc2c4; BYTE $0xfc // vfmadd231ps %ymm12, %ymm14, %ymm7
	LONG $0x187d62c4; WORD $0x1460 // vbroadcastss 20(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xed // vfmadd231ps %ymm13, %ymm12, %ymm5
	LONG $0xb81dc2c4; BYTE $0xf6 // vfmadd231ps %ymm14, %ymm12, %ymm6
	LONG $0x187d62c4; WORD $0x1860 // vbroadcastss 24(%rax), %ymm12
	LONG $0x287c21c4; WORD $0x0f2c // vmovaps (%rdi,%r9), %ymm13
	LONG $0x287c21c4; WORD $0x0f74; BYTE $0x20 // vmovaps 32(%rdi,%r9), %ymm14
	LONG $0xb81d42c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm11
	LONG $0xb815c2c4; BYTE $0xe4 // vfmadd231ps %ymm12, %ymm13, %ymm4
	LONG $0x187d62c4; WORD $0x1c60 // vbroadcastss 28(%rax), %ymm12
	LONG $0xb81d42c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm10
	LONG $0xb815c2c4; BYTE $0xdc // vfmadd231ps %ymm12, %ymm13, %ymm3
	LONG $0x187d62c4; WORD $0x2060 // vbroadcastss 32(%rax), %ymm12
	LONG $0xb81d42c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm9
	LONG $0xb815c2c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm13, %ymm2
	LONG $0x187d62c4; WORD $0x2460 // vbroadcastss 36(%rax), %ymm12
	LONG $0xb81d42c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm8
	LONG $0xb815c2c4; BYTE $0xcc // vfmadd231ps %ymm12, %ymm13, %ymm1
	LONG $0x187d62c4; WORD $0x2860 // vbroadcastss 40(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm12, %ymm7
	LONG $0xb815c2c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm13, %ymm0
	LONG $0x187d62c4; WORD $0x2c60 // vbroadcastss 44(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xf6 // vfmadd231ps %ymm14, %ymm12, %ymm6
	LONG $0xb81dc2c4; BYTE $0xed // vfmadd231ps %ymm13, %ymm12, %ymm5
	LONG $0x187d62c4; WORD $0x3060 // vbroadcastss 48(%rax), %ymm12
	LONG $0x287c21c4; WORD $0x172c // vmovaps (%rdi,%r10), %ymm13
	LONG $0x287c21c4; WORD $0x1774; BYTE $0x20 // vmovaps 32(%rdi,%r10), %ymm14
	LONG $0xb81dc2c4; BYTE $0xe5 // vfmadd231ps %ymm13, %ymm12, %ymm4
	LONG $0xb80d42c4; BYTE $0xdc // vfmadd231ps %ymm12, %ymm14, %ymm11
	LONG $0x187d62c4; WORD $0x3460 // vbroadcastss 52(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm12, %ymm3
	LONG $0xb80d42c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm14, %ymm10
	LONG $0x187d62c4; WORD $0x3860 // vbroadcastss 56(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm12, %ymm2
	LONG $0xb80d42c4; BYTE $0xcc // vfmadd231ps %ymm12, %ymm14, %ymm9
	LONG $0x187d62c4; WORD $0x3c60 // vbroadcastss 60(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm12, %ymm1
	LONG $0xb80d42c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm14, %ymm8
	LONG $0x187d62c4; WORD $0x4060 // vbroadcastss 64(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm12, %ymm0
	LONG $0xb80dc2c4; BYTE $0xfc // vfmadd231ps %ymm12, %ymm14, %ymm7
	LONG $0x187d62c4; WORD $0x4460 // vbroadcastss 68(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xed // vfmadd231ps %ymm13, %ymm12, %ymm5
	LONG $0xb81dc2c4; BYTE $0xf6 // vfmadd231ps %ymm14, %ymm12, %ymm6
	LONG $0x187d62c4; WORD $0x4860 // vbroadcastss 72(%rax), %ymm12
	LONG $0x287c21c4; WORD $0x3f2c // vmovaps (%rdi,%r15), %ymm13
	LONG $0x287c21c4; WORD $0x3f74; BYTE $0x20 // vmovaps 32(%rdi,%r15), %ymm14
	LONG $0xb81d42c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm11
	LONG $0xb815c2c4; BYTE $0xe4 // vfmadd231ps %ymm12, %ymm13, %ymm4
	LONG $0x187d62c4; WORD $0x4c60 // vbroadcastss 76(%rax), %ymm12
	LONG $0xb81d42c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm10
	LONG $0xb815c2c4; BYTE $0xdc // vfmadd231ps %ymm12, %ymm13, %ymm3
	LONG $0x187d62c4; WORD $0x5060 // vbroadcastss 80(%rax), %ymm12
	LONG $0xb81d42c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm9
	LONG $0xb815c2c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm13, %ymm2
	LONG $0x187d62c4; WORD $0x5460 // vbroadcastss 84(%rax), %ymm12
	LONG $0xb81d42c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm8
	LONG $0xb815c2c4; BYTE $0xcc // vfmadd231ps %ymm12, %ymm13, %ymm1
	LONG $0x187d62c4; WORD $0x5860 // vbroadcastss 88(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm12, %ymm7
	LONG $0xb815c2c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm13, %ymm0
	LONG $0x187d62c4; WORD $0x5c60 // vbroadcastss 92(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xf6 // vfmadd231ps %ymm14, %ymm12, %ymm6
	LONG $0xb81dc2c4; BYTE $0xed // vfmadd231ps %ymm13, %ymm12, %ymm5
	LONG $0x60c08348 // addq $96, %rax
	LONG $0x046e8d4d // leaq 4(%r14), %r13
	LONG $0x08c68349 // addq $8, %r14
	WORD $0x0148; BYTE $0xf7 // addq %rsi, %rdi
	WORD $0x394d; BYTE $0xc6 // cmpq %r8, %r14
	WORD $0x894d; BYTE $0xee // movq %r13, %r14
	LONG $0xfe288e0f; WORD $0xffff // jle .LBB45_125
	// .LBB45_109:
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	WORD $0x294c; BYTE $0xee // subq %r13, %rsi
	LONG $0x00808e0f; WORD $0x0000 // jle .LBB45_112
	LONG $0xd04d8b4c // movq -48(%rbp), %r9
	LONG $0x30498b4d // movq 48(%r9), %r9
	LONG $0x06e1c149 // shlq $6, %r9
	// .LBB45_111:
	LONG $0x187d62c4; BYTE $0x20 // vbroadcastss (%rax), %ymm12
	LONG $0x2f287cc5 // vmovaps (%rdi), %ymm13
	LONG $0x77287cc5; BYTE $0x20 // vmovaps 32(%rdi), %ymm14
	LONG $0xb81d42c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm11
	LONG $0xb815c2c4; BYTE $0xe4 // vfmadd231ps %ymm12, %ymm13, %ymm4
	LONG $0x187d62c4; WORD $0x0460 // vbroadcastss 4(%rax), %ymm12
	LONG $0xb81d42c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm10
	LONG $0xb815c2c4; BYTE $0xdc // vfmadd231ps %ymm12, %ymm13, %ymm3
	LONG $0x187d62c4; WORD $0x0860 // vbroadcastss 8(%rax), %ymm12
	LONG $0xb81d42c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm9
	LONG $0xb815c2c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm13, %ymm2
	LONG $0x187d62c4; WORD $0x0c60 // vbroadcastss 12(%rax), %ymm12
	LONG $0xb81d42c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm8
	LONG $0xb815c2c4; BYTE $0xcc // vfmadd231ps %ymm12, %ymm13, %ymm1
	LONG $0x187d62c4; WORD $0x1060 // vbroadcastss 16(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm12, %ymm7
	LONG $0xb815c2c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm13, %ymm0
	LONG $0x187d62c4; WORD $0x1460 // vbroadcastss 20(%rax), %ymm12
	LONG $0xb81dc2c4; BYTE $0xf6 // vfmadd231ps %ymm14, %ymm12, %ymm6
	LONG $0xb81dc2c4; BYTE $0xed // vfmadd231ps %ymm13, %ymm12, %ymm5
	LONG $0x18c08348 // addq $24, %rax
	WORD $0x014c; BYTE $0xcf // addq %r9, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0x8c75 // jne .LBB45_111
	// .LBB45_112:
	LONG $0xa8758b48 // movq -88(%rbp), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0xfc6f840f; WORD $0xffff // je .LBB45_114
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x40476348 // movslq 64(%rdi), %rax
	LONG $0x30bd8b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r15
	WORD $0x894d; BYTE $0xfa // movq %r15, %r10
	LONG $0xd0af0f4c // imulq %rax, %r10
	WORD $0x0149; BYTE $0xf2 // addq %rsi, %r10
	LONG $0x4477634c // movslq 68(%rdi), %r14
	LONG $0xf4af0f4d // imulq %r12, %r14
	LONG $0x48776348 // movslq 72(%rdi), %rsi
	LONG $0xfeaf0f4c // imulq %rsi, %r15
	LONG $0x707f034c // addq 112(%rdi), %r15
	LONG $0x320c8d4f // leaq (%r10,%r14), %r9
	LONG $0x4c6f634c // movslq 76(%rdi), %r13
	LONG $0xecaf0f4d // imulq %r12, %r13
	LONG $0x2f3c8d4b // leaq (%r15,%r13), %rdi
	LONG $0x287c01c4; WORD $0x1624 // vmovaps (%r14,%r10), %ymm12
	LONG $0x287c01c4; WORD $0x166c; BYTE $0x20 // vmovaps 32(%r14,%r10), %ymm13
	LONG $0xa81502c4; WORD $0x3d5c; BYTE $0x20 // vfmadd213ps 32(%r13,%r15), %ymm13, %ymm11
	LONG $0xa81d82c4; WORD $0x3d64; BYTE $0x00 // vfmadd213ps (%r13,%r15), %ymm12, %ymm4
	LONG $0x287c21c4; WORD $0x0824 // vmovaps (%rax,%r9), %ymm12
	LONG $0x287c21c4; WORD $0x086c; BYTE $0x20 // vmovaps 32(%rax,%r9), %ymm13
	LONG $0xa81562c4; WORD $0x3e54; BYTE $0x20 // vfmadd213ps 32(%rsi,%rdi), %ymm13, %ymm10
	LONG $0xa81de2c4; WORD $0x3e1c // vfmadd213ps (%rsi,%rdi), %ymm12, %ymm3
	LONG $0x287c41c4; WORD $0x4124 // vmovaps (%r9,%rax,2), %ymm12
	LONG $0x287c41c4; WORD $0x416c; BYTE $0x20 // vmovaps 32(%r9,%rax,2), %ymm13
	LONG $0xa81562c4; WORD $0x774c; BYTE $0x20 // vfmadd213ps 32(%rdi,%rsi,2), %ymm13, %ymm9
	LONG $0xa81de2c4; WORD $0x7714 // vfmadd213ps (%rdi,%rsi,2), %ymm12, %ymm2
	LONG $0x40148d4c // leaq (%rax,%rax,2), %r10
	LONG $0x287c01c4; WORD $0x1124 // vmovaps (%r9,%r10), %ymm12
	LONG $0x287c01c4; WORD $0x116c; BYTE $0x20 // vmovaps 32(%r9,%r10), %ymm13
	LONG $0x76148d4c // leaq (%rsi,%rsi,2), %r10
	LONG $0xa81522c4; WORD $0x1744; BYTE $0x20 // vfmadd213ps 32(%rdi,%r10), %ymm13, %ymm8
	LONG $0xa81da2c4; WORD $0x170c // vfmadd213ps (%rdi,%r10), %ymm12, %ymm1
	LONG $0x287c41c4; WORD $0x8124 // vmovaps (%r9,%rax,4), %ymm12
	LONG $0x287c41c4; WORD $0x816c; BYTE $0x20 // vmovaps 32(%r9,%rax,4), %ymm13
	LONG $0xa815e2c4; WORD $0xb77c; BYTE $0x20 // vfmadd213ps 32(%rdi,%rsi,4), %ymm13, %ymm7
	LONG $0xa81de2c4; WORD $0xb704 // vfmadd213ps (%rdi,%rsi,4), %ymm12, %ymm0
	LONG $0x80048d48 // leaq (%rax,%rax,4), %rax
	LONG $0x287c41c4; WORD $0x0124 // vmovaps (%r9,%rax), %ymm12
	LONG $0x287c41c4; WORD $0x016c; BYTE $0x20 // vmovaps 32(%r9,%rax), %ymm13
	LONG $0xb6048d48 // leaq (%rsi,%rsi,4), %rax
	LONG $0xa815e2c4; WORD $0x0774; BYTE $0x20 // vfmadd213ps 32(%rdi,%rax), %ymm13, %ymm6
	LONG $0xa81de2c4; WORD $0x072c // vfmadd213ps (%rdi,%rax), %ymm12, %ymm5
	LONG $0xfffb80e9; BYTE $0xff // jmp .LBB45_114
	// .LBB45_116:
	QUAD $0x04ffffff38bd8348 // cmpq $4, -200(%rbp)
	LONG $0xfa128f0f; WORD $0xffff // jg .LBB45_148
	QUAD $0x02ffffff38bd8348 // cmpq $2, -200(%rbp)
	LONG $0x02b48e0f; WORD $0x0000 // jle .LBB45_118
	WORD $0x854d; BYTE $0xed // testq %r13, %r13
	LONG $0xf9fb8e0f; WORD $0xffff // jle .LBB45_148
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x30418b48 // movq 48(%rcx), %rax
	LONG $0x50598b48 // movq 80(%rcx), %rbx
	LONG $0x58958b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rdx
	LONG $0xd3af0f48 // imulq %rbx, %rdx
	LONG $0x20950348; WORD $0xffff; BYTE $0xff // addq -224(%rbp), %rdx
	LONG $0x88558948 // movq %rdx, -120(%rbp)
	LONG $0x68618b4c // movq 104(%rcx), %r12
	LONG $0x78958b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdx
	LONG $0x55af0f48; BYTE $0xa0 // imulq -96(%rbp), %rdx
	LONG $0x508d8b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rcx
	WORD $0x0148; BYTE $0xca // addq %rcx, %rdx
	LONG $0x60958948; WORD $0xffff; BYTE $0xff // movq %rdx, -160(%rbp)
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	QUAD $0xffffff10bdaf0f48 // imulq -240(%rbp), %rdi
	WORD $0x8949; BYTE $0xc1 // movq %rax, %r9
	QUAD $0xfffffef88daf0f4c // imulq -264(%rbp), %r9
	WORD $0x8949; BYTE $0xc2 // movq %rax, %r10
	QUAD $0xffffff1895af0f4c // imulq -232(%rbp), %r10
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x000001b9; BYTE $0x00 // movl $1, %ecx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0xa8558948 // movq %rdx, -88(%rbp)
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x987d8948 // movq %rdi, -104(%rbp)
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0xb04d894c // movq %r9, -80(%rbp)
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0xb855894c // movq %r10, -72(%rbp)
	LONG $0x90758b4c // movq -112(%rbp), %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x72eb // jmp .LBB45_128
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_134:
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0xc07d034c // addq -64(%rbp), %r15
	LONG $0xa84d8b48 // movq -88(%rbp), %rcx
	LONG $0x297ca1c4; WORD $0x3914 // vmovaps %ymm2, (%rcx,%r15)
	LONG $0x297ca1c4; WORD $0x397c; BYTE $0x20 // vmovaps %ymm7, 32(%rcx,%r15)
	LONG $0x984d8b48 // movq -104(%rbp), %rcx
	LONG $0x297ca1c4; WORD $0x390c // vmovaps %ymm1, (%rcx,%r15)
	LONG $0x297ca1c4; WORD $0x3974; BYTE $0x20 // vmovaps %ymm6, 32(%rcx,%r15)
	LONG $0xb04d8b48 // movq -80(%rbp), %rcx
	LONG $0x297ca1c4; WORD $0x3904 // vmovaps %ymm0, (%rcx,%r15)
	LONG $0x297ca1c4; WORD $0x396c; BYTE $0x20 // vmovaps %ymm5, 32(%rcx,%r15)
	LONG $0xb84d8b48 // movq -72(%rbp), %rcx
	LONG $0x297ca1c4; WORD $0x391c // vmovaps %ymm3, (%rcx,%r15)
	LONG $0x297ca1c4; WORD $0x3964; BYTE $0x20 // vmovaps %ymm4, 32(%rcx,%r15)
	LONG $0x01498d49 // leaq 1(%r9), %rcx
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x894d; BYTE $0xcf // movq %r9, %r15
	LONG $0x806d8b4c // movq -128(%rbp), %r13
	WORD $0x394d; BYTE $0xe9 // cmpq %r13, %r9
	LONG $0xf8ec840f; WORD $0xffff // je .LBB45_148
	// .LBB45_128:
	LONG $0x58958b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rdx
	LONG $0x187dc2c4; WORD $0x1314 // vbroadcastss (%r11,%rdx), %ymm2
	LONG $0x187dc2c4; WORD $0x134c; BYTE $0x04 // vbroadcastss 4(%r11,%rdx), %ymm1
	LONG $0x187dc2c4; WORD $0x1344; BYTE $0x08 // vbroadcastss 8(%r11,%rdx), %ymm0
	WORD $0x8949; BYTE $0xc9 // movq %rcx, %r9
	LONG $0x187dc2c4; WORD $0x135c; BYTE $0x0c // vbroadcastss 12(%r11,%rdx), %ymm3
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0x008e8e0f; WORD $0x0000 // jle .LBB45_129
	WORD $0x894d; BYTE $0xf5 // movq %r14, %r13
	WORD $0x8948; BYTE $0xd9 // movq %rbx, %rcx
	LONG $0xe328fcc5 // vmovaps %ymm3, %ymm4
	LONG $0xe828fcc5 // vmovaps %ymm0, %ymm5
	LONG $0xf128fcc5 // vmovaps %ymm1, %ymm6
	LONG $0xfa28fcc5 // vmovaps %ymm2, %ymm7
	LONG $0x887d8b48 // movq -120(%rbp), %rdi
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB45_131:
	LONG $0x287c41c4; WORD $0x0045 // vmovaps (%r13), %ymm8
	LONG $0x287c41c4; WORD $0x204d // vmovaps 32(%r13), %ymm9
	LONG $0x187d62c4; BYTE $0x17 // vbroadcastss (%rdi), %ymm10
	LONG $0xb82dc2c4; BYTE $0xf9 // vfmadd231ps %ymm9, %ymm10, %ymm7
	LONG $0xb83dc2c4; BYTE $0xd2 // vfmadd231ps %ymm10, %ymm8, %ymm2
	LONG $0x187d62c4; WORD $0x0457 // vbroadcastss 4(%rdi), %ymm10
	LONG $0xb82dc2c4; BYTE $0xf1 // vfmadd231ps %ymm9, %ymm10, %ymm6
	LONG $0xb83dc2c4; BYTE $0xca // vfmadd231ps %ymm10, %ymm8, %ymm1
	LONG $0x187d62c4; WORD $0x0857 // vbroadcastss 8(%rdi), %ymm10
	LONG $0xb82dc2c4; BYTE $0xe9 // vfmadd231ps %ymm9, %ymm10, %ymm5
	LONG $0xb83dc2c4; BYTE $0xc2 // vfmadd231ps %ymm10, %ymm8, %ymm0
	LONG $0x187d62c4; WORD $0x0c57 // vbroadcastss 12(%rdi), %ymm10
	LONG $0xb82dc2c4; BYTE $0xe1 // vfmadd231ps %ymm9, %ymm10, %ymm4
	LONG $0xb82dc2c4; BYTE $0xd8 // vfmadd231ps %ymm8, %ymm10, %ymm3
	LONG $0x18c78348 // addq $24, %rdi
	WORD $0x0149; BYTE $0xc5 // addq %rax, %r13
	WORD $0xff48; BYTE $0xc9 // decq %rcx
	WORD $0xa975 // jne .LBB45_131
	WORD $0x854d; BYTE $0xe4 // testq %r12, %r12
	WORD $0x2d75 // jne .LBB45_133
	LONG $0xfffeefe9; BYTE $0xff // jmp .LBB45_134
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_129:
	LONG $0xe328fcc5 // vmovaps %ymm3, %ymm4
	LONG $0xe828fcc5 // vmovaps %ymm0, %ymm5
	LONG $0xf128fcc5 // vmovaps %ymm1, %ymm6
	LONG $0xfa28fcc5 // vmovaps %ymm2, %ymm7
	WORD $0x854d; BYTE $0xe4 // testq %r12, %r12
	LONG $0xfec7840f; WORD $0xffff // je .LBB45_134
	// .LBB45_133:
	LONG $0xc84d894c // movq %r9, -56(%rbp)
	LONG $0xd04d8b4c // movq -48(%rbp), %r9
	LONG $0x40496349 // movslq 64(%r9), %rcx
	LONG $0x60958b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r10
	WORD $0x894c; BYTE $0xd6 // movq %r10, %rsi
	LONG $0xf1af0f48 // imulq %rcx, %rsi
	WORD $0x014c; BYTE $0xe6 // addq %r12, %rsi
	LONG $0x44516349 // movslq 68(%r9), %rdx
	LONG $0xd7af0f49 // imulq %r15, %rdx
	LONG $0x163c8d48 // leaq (%rsi,%rdx), %rdi
	LONG $0x4869634d // movslq 72(%r9), %r13
	WORD $0x894d; BYTE $0xd0 // movq %r10, %r8
	LONG $0xc5af0f4d // imulq %r13, %r8
	LONG $0x7041034d // addq 112(%r9), %r8
	LONG $0x4c49634d // movslq 76(%r9), %r9
	LONG $0xcfaf0f4d // imulq %r15, %r9
	LONG $0x08148d4f // leaq (%r8,%r9), %r10
	LONG $0x04287cc5; BYTE $0x32 // vmovaps (%rdx,%rsi), %ymm8
	LONG $0x4c287cc5; WORD $0x2032 // vmovaps 32(%rdx,%rsi), %ymm9
	LONG $0xa83582c4; WORD $0x017c; BYTE $0x20 // vfmadd213ps 32(%r9,%r8), %ymm9, %ymm7
	LONG $0xa83d82c4; WORD $0x0114 // vfmadd213ps (%r9,%r8), %ymm8, %ymm2
	LONG $0xc84d8b4c // movq -56(%rbp), %r9
	LONG $0x04287cc5; BYTE $0x39 // vmovaps (%rcx,%rdi), %ymm8
	LONG $0x4c287cc5; WORD $0x2039 // vmovaps 32(%rcx,%rdi), %ymm9
	LONG $0xa83582c4; WORD $0x1574; BYTE $0x20 // vfmadd213ps 32(%r13,%r10), %ymm9, %ymm6
	LONG $0xa83d82c4; WORD $0x154c; BYTE $0x00 // vfmadd213ps (%r13,%r10), %ymm8, %ymm1
	LONG $0x04287cc5; BYTE $0x4f // vmovaps (%rdi,%rcx,2), %ymm8
	LONG $0x4c287cc5; WORD $0x204f // vmovaps 32(%rdi,%rcx,2), %ymm9
	LONG $0xa83582c4; WORD $0x6a6c; BYTE $0x20 // vfmadd213ps 32(%r10,%r13,2), %ymm9, %ymm5
	LONG $0xa83d82c4; WORD $0x6a04 // vfmadd213ps (%r10,%r13,2), %ymm8, %ymm0
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0x04287cc5; BYTE $0x0f // vmovaps (%rdi,%rcx), %ymm8
	LONG $0x4c287cc5; WORD $0x200f // vmovaps 32(%rdi,%rcx), %ymm9
	QUAD $0x000000006d0c8d4a // leaq (,%r13,2), %rcx
	WORD $0x014c; BYTE $0xe9 // addq %r13, %rcx
	LONG $0xa835c2c4; WORD $0x0a64; BYTE $0x20 // vfmadd213ps 32(%r10,%rcx), %ymm9, %ymm4
	LONG $0xa83dc2c4; WORD $0x0a1c // vfmadd213ps (%r10,%rcx), %ymm8, %ymm3
	LONG $0xfffe0ae9; BYTE $0xff // jmp .LBB45_134
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB45_118:
	LONG $0x02fd8349 // cmpq $2, %r13
	LONG $0x01df8d0f; WORD $0x0000 // jge .LBB45_135
	WORD $0xdb31 // xorl %ebx, %ebx
	// .LBB45_120:
	WORD $0x394c; BYTE $0xeb // cmpq %r13, %rbx
	LONG $0xf73b8d0f; WORD $0xffff // jge .LBB45_148
	WORD $0x8949; BYTE $0xdf // movq %rbx, %r15
	LONG $0x01cf8349 // orq $1, %r15
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x30488b48 // movq 48(%rax), %rcx
	LONG $0x50708b48 // movq 80(%rax), %rsi
	LONG $0x58958b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rdx
	LONG $0xd6af0f48 // imulq %rsi, %rdx
	LONG $0x20950348; WORD $0xffff; BYTE $0xff // addq -224(%rbp), %rdx
	LONG $0x98558948 // movq %rdx, -104(%rbp)
	LONG $0x68508b4c // movq 104(%rax), %r10
	LONG $0x78958b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdx
	LONG $0x55af0f48; BYTE $0xa0 // imulq -96(%rbp), %rdx
	LONG $0x50858b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rax
	WORD $0x0148; BYTE $0xc2 // addq %rax, %rdx
	LONG $0xb8558948 // movq %rdx, -72(%rbp)
	WORD $0x8948; BYTE $0xca // movq %rcx, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	QUAD $0xffffff1085af0f4c // imulq -240(%rbp), %r8
	WORD $0x8948; BYTE $0xd8 // movq %rbx, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x90450348 // addq -112(%rbp), %rax
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0xc8558948 // movq %rdx, -56(%rbp)
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0xa845894c // movq %r8, -88(%rbp)
	LONG $0xb0758948 // movq %rsi, -80(%rbp)
	WORD $0x4beb // jmp .LBB45_122
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_147:
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0xc05d0348 // addq -64(%rbp), %rbx
	LONG $0xc8558b48 // movq -56(%rbp), %rdx
	LONG $0x0429fcc5; BYTE $0x1a // vmovaps %ymm0, (%rdx,%rbx)
	LONG $0x5c29fcc5; WORD $0x201a // vmovaps %ymm3, 32(%rdx,%rbx)
	LONG $0xa8558b48 // movq -88(%rbp), %rdx
	LONG $0x0c29fcc5; BYTE $0x1a // vmovaps %ymm1, (%rdx,%rbx)
	LONG $0x5429fcc5; WORD $0x201a // vmovaps %ymm2, 32(%rdx,%rbx)
	LONG $0x017e8d4d // leaq 1(%r14), %r15
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x894c; BYTE $0xf3 // movq %r14, %rbx
	LONG $0x806d8b4c // movq -128(%rbp), %r13
	WORD $0x394d; BYTE $0xee // cmpq %r13, %r14
	LONG $0xf672840f; WORD $0xffff // je .LBB45_148
	// .LBB45_122:
	LONG $0x58958b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rdx
	LONG $0x187dc2c4; WORD $0x1304 // vbroadcastss (%r11,%rdx), %ymm0
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	LONG $0x187dc2c4; WORD $0x134c; BYTE $0x04 // vbroadcastss 4(%r11,%rdx), %ymm1
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	WORD $0x667e // jle .LBB45_123
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x8949; BYTE $0xf4 // movq %rsi, %r12
	LONG $0xd128fcc5 // vmovaps %ymm1, %ymm2
	LONG $0xd828fcc5 // vmovaps %ymm0, %ymm3
	LONG $0x986d8b4c // movq -104(%rbp), %r13
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB45_144:
	LONG $0x287cc1c4; BYTE $0x27 // vmovaps (%r15), %ymm4
	LONG $0x287cc1c4; WORD $0x206f // vmovaps 32(%r15), %ymm5
	LONG $0x187dc2c4; WORD $0x0075 // vbroadcastss (%r13), %ymm6
	LONG $0xb84de2c4; BYTE $0xdd // vfmadd231ps %ymm5, %ymm6, %ymm3
	LONG $0xb85de2c4; BYTE $0xc6 // vfmadd231ps %ymm6, %ymm4, %ymm0
	LONG $0x187dc2c4; WORD $0x0475 // vbroadcastss 4(%r13), %ymm6
	LONG $0xb84de2c4; BYTE $0xd5 // vfmadd231ps %ymm5, %ymm6, %ymm2
	LONG $0xb84de2c4; BYTE $0xcc // vfmadd231ps %ymm4, %ymm6, %ymm1
	LONG $0x18c58349 // addq $24, %r13
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	WORD $0xff49; BYTE $0xcc // decq %r12
	WORD $0xc975 // jne .LBB45_144
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	WORD $0x2575 // jne .LBB45_146
	LONG $0xffff4fe9; BYTE $0xff // jmp .LBB45_147
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_123:
	LONG $0xd128fcc5 // vmovaps %ymm1, %ymm2
	LONG $0xd828fcc5 // vmovaps %ymm0, %ymm3
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0xff2f840f; WORD $0xffff // je .LBB45_147
	// .LBB45_146:
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x407a634c // movslq 64(%rdx), %r15
	LONG $0xb8458b4c // movq -72(%rbp), %r8
	WORD $0x894d; BYTE $0xc4 // movq %r8, %r12
	LONG $0xe7af0f4d // imulq %r15, %r12
	WORD $0x014d; BYTE $0xd4 // addq %r10, %r12
	LONG $0x446a634c // movslq 68(%rdx), %r13
	LONG $0xebaf0f4c // imulq %rbx, %r13
	LONG $0x48726348 // movslq 72(%rdx), %rsi
	LONG $0xc6af0f4c // imulq %rsi, %r8
	LONG $0x7042034c // addq 112(%rdx), %r8
	LONG $0x2c3c8d4b // leaq (%r12,%r13), %rdi
	LONG $0x4c526348 // movslq 76(%rdx), %rdx
	LONG $0xd3af0f48 // imulq %rbx, %rdx
	LONG $0x100c8d4d // leaq (%r8,%rdx), %r9
	LONG $0x287c81c4; WORD $0x2564; BYTE $0x00 // vmovaps (%r13,%r12), %ymm4
	LONG $0x287c81c4; WORD $0x256c; BYTE $0x20 // vmovaps 32(%r13,%r12), %ymm5
	LONG $0xa855a2c4; WORD $0x025c; BYTE $0x20 // vfmadd213ps 32(%rdx,%r8), %ymm5, %ymm3
	LONG $0xa85da2c4; WORD $0x0204 // vfmadd213ps (%rdx,%r8), %ymm4, %ymm0
	LONG $0x287cc1c4; WORD $0x3f24 // vmovaps (%r15,%rdi), %ymm4
	LONG $0x287cc1c4; WORD $0x3f6c; BYTE $0x20 // vmovaps 32(%r15,%rdi), %ymm5
	LONG $0xa855a2c4; WORD $0x0e54; BYTE $0x20 // vfmadd213ps 32(%rsi,%r9), %ymm5, %ymm2
	LONG $0xa85da2c4; WORD $0x0e0c // vfmadd213ps (%rsi,%r9), %ymm4, %ymm1
	LONG $0xb0758b48 // movq -80(%rbp), %rsi
	LONG $0xfffeb7e9; BYTE $0xff // jmp .LBB45_147
	// .LBB45_135:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x30488b48 // movq 48(%rax), %rcx
	LONG $0x50788b48 // movq 80(%rax), %rdi
	LONG $0x58958b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rdx
	LONG $0xd7af0f48 // imulq %rdi, %rdx
	LONG $0x20950348; WORD $0xffff; BYTE $0xff // addq -224(%rbp), %rdx
	LONG $0x98558948 // movq %rdx, -104(%rbp)
	LONG $0x68508b4c // movq 104(%rax), %r10
	LONG $0x78958b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdx
	LONG $0x55af0f48; BYTE $0xa0 // imulq -96(%rbp), %rdx
	LONG $0x50858b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rax
	WORD $0x0148; BYTE $0xc2 // addq %rax, %rdx
	LONG $0xb8558948 // movq %rdx, -72(%rbp)
	WORD $0x8948; BYTE $0xca // movq %rcx, %rdx
	LONG $0xd0af0f48 // imulq %rax, %rdx
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	QUAD $0xffffff1085af0f48 // imulq -240(%rbp), %rax
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x000002be; BYTE $0x00 // movl $2, %esi
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0xc8558948 // movq %rdx, -56(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa8458948 // movq %rax, -88(%rbp)
	LONG $0x488d8b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r9
	WORD $0xc031 // xorl %eax, %eax
	LONG $0xb055894c // movq %r10, -80(%rbp)
	WORD $0x63eb // jmp .LBB45_136
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_142:
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xc0450348 // addq -64(%rbp), %rax
	LONG $0xc8558b48 // movq -56(%rbp), %rdx
	LONG $0x3429fcc5; BYTE $0x02 // vmovaps %ymm6, (%rdx,%rax)
	LONG $0x7c29fcc5; WORD $0x2002 // vmovaps %ymm7, 32(%rdx,%rax)
	LONG $0x4c29fcc5; WORD $0x4002 // vmovaps %ymm1, 64(%rdx,%rax)
	LONG $0x6c29fcc5; WORD $0x6002 // vmovaps %ymm5, 96(%rdx,%rax)
	LONG $0xa8558b48 // movq -88(%rbp), %rdx
	LONG $0x1c29fcc5; BYTE $0x02 // vmovaps %ymm3, (%rdx,%rax)
	LONG $0x6429fcc5; WORD $0x2002 // vmovaps %ymm4, 32(%rdx,%rax)
	LONG $0x4429fcc5; WORD $0x4002 // vmovaps %ymm0, 64(%rdx,%rax)
	LONG $0x5429fcc5; WORD $0x6002 // vmovaps %ymm2, 96(%rdx,%rax)
	LONG $0x02738d48 // leaq 2(%rbx), %rsi
	LONG $0x80e98349 // subq $-128, %r9
	WORD $0x8948; BYTE $0xd8 // movq %rbx, %rax
	LONG $0x806d8b4c // movq -128(%rbp), %r13
	WORD $0x394c; BYTE $0xee // cmpq %r13, %rsi
	LONG $0xfd468f0f; WORD $0xffff // jg .LBB45_120
	// .LBB45_136:
	LONG $0x58958b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rdx
	LONG $0x187dc2c4; WORD $0x130c // vbroadcastss (%r11,%rdx), %ymm1
	WORD $0x8948; BYTE $0xf3 // movq %rsi, %rbx
	LONG $0x187dc2c4; WORD $0x1344; BYTE $0x04 // vbroadcastss 4(%r11,%rdx), %ymm0
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	LONG $0x009a8e0f; WORD $0x0000 // jle .LBB45_137
	WORD $0x894d; BYTE $0xcf // movq %r9, %r15
	WORD $0x8949; BYTE $0xfc // movq %rdi, %r12
	LONG $0xd028fcc5 // vmovaps %ymm0, %ymm2
	LONG $0xd828fcc5 // vmovaps %ymm0, %ymm3
	LONG $0xe028fcc5 // vmovaps %ymm0, %ymm4
	LONG $0xe928fcc5 // vmovaps %ymm1, %ymm5
	LONG $0xf128fcc5 // vmovaps %ymm1, %ymm6
	LONG $0xf928fcc5 // vmovaps %ymm1, %ymm7
	LONG $0x986d8b4c // movq -104(%rbp), %r13
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB45_139:
	LONG $0x187d42c4; WORD $0x0045 // vbroadcastss (%r13), %ymm8
	LONG $0x287c41c4; WORD $0xc04f // vmovaps -64(%r15), %ymm9
	LONG $0x287c41c4; WORD $0xe057 // vmovaps -32(%r15), %ymm10
	LONG $0x287c41c4; BYTE $0x1f // vmovaps (%r15), %ymm11
	LONG $0x287c41c4; WORD $0x2067 // vmovaps 32(%r15), %ymm12
	LONG $0xb83dc2c4; BYTE $0xfa // vfmadd231ps %ymm10, %ymm8, %ymm7
	LONG $0xb83dc2c4; BYTE $0xf1 // vfmadd231ps %ymm9, %ymm8, %ymm6
	LONG $0xb83dc2c4; BYTE $0xec // vfmadd231ps %ymm12, %ymm8, %ymm5
	LONG $0x187d42c4; WORD $0x046d // vbroadcastss 4(%r13), %ymm13
	LONG $0xb825c2c4; BYTE $0xc8 // vfmadd231ps %ymm8, %ymm11, %ymm1
	LONG $0xb815c2c4; BYTE $0xe2 // vfmadd231ps %ymm10, %ymm13, %ymm4
	LONG $0xb815c2c4; BYTE $0xd9 // vfmadd231ps %ymm9, %ymm13, %ymm3
	LONG $0xb815c2c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm13, %ymm2
	LONG $0xb815c2c4; BYTE $0xc3 // vfmadd231ps %ymm11, %ymm13, %ymm0
	LONG $0x18c58349 // addq $24, %r13
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	WORD $0xff49; BYTE $0xcc // decq %r12
	WORD $0xa975 // jne .LBB45_139
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	WORD $0x3575 // jne .LBB45_141
	LONG $0xfffeffe9; BYTE $0xff // jmp .LBB45_142
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_137:
	LONG $0xd028fcc5 // vmovaps %ymm0, %ymm2
	LONG $0xd828fcc5 // vmovaps %ymm0, %ymm3
	LONG $0xe028fcc5 // vmovaps %ymm0, %ymm4
	LONG $0xe928fcc5 // vmovaps %ymm1, %ymm5
	LONG $0xf128fcc5 // vmovaps %ymm1, %ymm6
	LONG $0xf928fcc5 // vmovaps %ymm1, %ymm7
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0xfecf840f; WORD $0xffff // je .LBB45_142
	// .LBB45_141:
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	LONG $0x4066634c // movslq 64(%rsi), %r12
	LONG $0xb8558b48 // movq -72(%rbp), %rdx
	WORD $0x8949; BYTE $0xd0 // movq %rdx, %r8
	LONG $0xc4af0f4d // imulq %r12, %r8
	WORD $0x014d; BYTE $0xd0 // addq %r10, %r8
	LONG $0x447e634c // movslq 68(%rsi), %r15
	WORD $0x8949; BYTE $0xfa // movq %rdi, %r10
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	LONG $0x486e634c // movslq 72(%rsi), %r13
	LONG $0xd5af0f49 // imulq %r13, %rdx
	LONG $0x70560348 // addq 112(%rsi), %rdx
	LONG $0xffaf0f49 // imulq %r15, %rdi
	LONG $0x4c766348 // movslq 76(%rsi), %rsi
	WORD $0x8949; BYTE $0xc6 // movq %rax, %r14
	LONG $0xf6af0f4c // imulq %rsi, %r14
	LONG $0x287c21c4; WORD $0x0704 // vmovaps (%rdi,%r8), %ymm8
	LONG $0x287c21c4; WORD $0x074c; BYTE $0x20 // vmovaps 32(%rdi,%r8), %ymm9
	LONG $0xa835c2c4; WORD $0x167c; BYTE $0x20 // vfmadd213ps 32(%r14,%rdx), %ymm9, %ymm7
	WORD $0x014c; BYTE $0xc7 // addq %r8, %rdi
	LONG $0xa83dc2c4; WORD $0x1634 // vfmadd213ps (%r14,%rdx), %ymm8, %ymm6
	LONG $0x32148d4a // leaq (%rdx,%r14), %rdx
	LONG $0x287c41c4; WORD $0x3f04 // vmovaps (%r15,%rdi), %ymm8
	LONG $0x287c41c4; WORD $0x3f4c; BYTE $0x20 // vmovaps 32(%r15,%rdi), %ymm9
	LONG $0xa835e2c4; WORD $0x166c; BYTE $0x20 // vfmadd213ps 32(%rsi,%rdx), %ymm9, %ymm5
	LONG $0xa83de2c4; WORD $0x160c // vfmadd213ps (%rsi,%rdx), %ymm8, %ymm1
	LONG $0x287c41c4; WORD $0x3c04 // vmovaps (%r12,%rdi), %ymm8
	LONG $0x287c41c4; WORD $0x3c4c; BYTE $0x20 // vmovaps 32(%r12,%rdi), %ymm9
	LONG $0x273c8d4a // leaq (%rdi,%r12), %rdi
	LONG $0xa835c2c4; WORD $0x1564; BYTE $0x20 // vfmadd213ps 32(%r13,%rdx), %ymm9, %ymm4
	LONG $0x287c41c4; WORD $0x3f0c // vmovaps (%r15,%rdi), %ymm9
	LONG $0x287c41c4; WORD $0x3f54; BYTE $0x20 // vmovaps 32(%r15,%rdi), %ymm10
	WORD $0x894c; BYTE $0xd7 // movq %r10, %rdi
	LONG $0xb0558b4c // movq -80(%rbp), %r10
	LONG $0xa83dc2c4; WORD $0x155c; BYTE $0x00 // vfmadd213ps (%r13,%rdx), %ymm8, %ymm3
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0xa82de2c4; WORD $0x1654; BYTE $0x20 // vfmadd213ps 32(%rsi,%rdx), %ymm10, %ymm2
	LONG $0xa835e2c4; WORD $0x1604 // vfmadd213ps (%rsi,%rdx), %ymm9, %ymm0
	LONG $0xfffe11e9; BYTE $0xff // jmp .LBB45_142
	// .LBB45_46:
	LONG $0x306f8b4c // movq 48(%rdi), %r13
	WORD $0x894c; BYTE $0xee // movq %r13, %rsi
	// .LBB45_48:
	LONG $0x60578b48 // movq 96(%rdi), %rdx
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0xff408d4c // leaq -1(%rax), %r8
	QUAD $0xfffffffe450c8d48 // leaq -2(,%rax,2), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0x18958948; WORD $0xffff; BYTE $0xff // movq %rdx, -232(%rbp)
	WORD $0x2948; BYTE $0xca // subq %rcx, %rdx
	LONG $0x10958948; WORD $0xffff; BYTE $0xff // movq %rdx, -240(%rbp)
	LONG $0x05fa8348 // cmpq $5, %rdx
	LONG $0xc04d0f4c // cmovgeq %rax, %r8
	LONG $0x4885894c; WORD $0xffff; BYTE $0xff // movq %r8, -184(%rbp)
	LONG $0x58478b48 // movq 88(%rdi), %rax
	LONG $0xa0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -352(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x0f548e0f; WORD $0x0000 // jle .LBB45_149
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x187a8b48 // movq 24(%rdx), %rdi
	LONG $0x20428b48 // movq 32(%rdx), %rax
	LONG $0x98458948 // movq %rax, -104(%rbp)
	LONG $0x08428b48 // movq 8(%rdx), %rax
	LONG $0xa8458948 // movq %rax, -88(%rbp)
	LONG $0x10428b4c // movq 16(%rdx), %r8
	LONG $0x488d8b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rcx
	QUAD $0x00000000cd048d48 // leaq (,%rcx,8), %rax
	LONG $0x400c8d4c // leaq (%rax,%rax,2), %r9
	LONG $0xa04d894c // movq %r9, -96(%rbp)
	WORD $0x0148; BYTE $0xc9 // addq %rcx, %rcx
	LONG $0x490c8d4c // leaq (%rcx,%rcx,2), %r9
	LONG $0xe08d894c; WORD $0xfffe; BYTE $0xff // movq %r9, -288(%rbp)
	WORD $0x8949; BYTE $0xf1 // movq %rsi, %r9
	QUAD $0xffffff188daf0f4c // imulq -232(%rbp), %r9
	LONG $0x49148d4c // leaq (%rcx,%rcx,2), %r10
	WORD $0xff49; BYTE $0xc2 // incq %r10
	LONG $0xe895894c; WORD $0xfffe; BYTE $0xff // movq %r10, -280(%rbp)
	LONG $0x49548d4c; BYTE $0x02 // leaq 2(%rcx,%rcx,2), %r10
	LONG $0xb895894c; WORD $0xfffe; BYTE $0xff // movq %r10, -328(%rbp)
	WORD $0x894d; BYTE $0xea // movq %r13, %r10
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0x03c18348 // addq $3, %rcx
	LONG $0xc08d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -320(%rbp)
	LONG $0x72af0f48; BYTE $0x50 // imulq 80(%rdx), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0xa8b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -344(%rbp)
	LONG $0x400c8d48 // leaq (%rax,%rax,2), %rcx
	LONG $0x04c18348 // addq $4, %rcx
	LONG $0xf08d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -272(%rbp)
	LONG $0x404c8d48; BYTE $0x0c // leaq 12(%rax,%rax,2), %rcx
	LONG $0xc88d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -312(%rbp)
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	LONG $0x08c08348 // addq $8, %rax
	LONG $0xd0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -304(%rbp)
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0xb08d894c; WORD $0xfffe; BYTE $0xff // movq %r9, -336(%rbp)
	LONG $0x08bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -248(%rbp)
	LONG $0x40478d48 // leaq 64(%rdi), %rax
	LONG $0xd8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -296(%rbp)
	LONG $0x7085894c; WORD $0xffff; BYTE $0xff // movq %r8, -144(%rbp)
	LONG $0x40408d49 // leaq 64(%r8), %rax
	LONG $0xf8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -264(%rbp)
	QUAD $0x00ffffff5085c748; WORD $0x0000; BYTE $0x00 // movq $0, -176(%rbp)
	LONG $0x806d894c // movq %r13, -128(%rbp)
	WORD $0x4aeb // jmp .LBB45_50
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB45_97:
	LONG $0x50958b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rdx
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0xa8858b48; WORD $0xfffe; BYTE $0xff // movq -344(%rbp), %rax
	LONG $0x70850148; WORD $0xffff; BYTE $0xff // addq %rax, -144(%rbp)
	LONG $0xb08d8b48; WORD $0xfffe; BYTE $0xff // movq -336(%rbp), %rcx
	LONG $0xa84d0148 // addq %rcx, -88(%rbp)
	LONG $0xf8850148; WORD $0xfffe; BYTE $0xff // addq %rax, -264(%rbp)
	LONG $0x50958948; WORD $0xffff; BYTE $0xff // movq %rdx, -176(%rbp)
	LONG $0xa0953b48; WORD $0xfffe; BYTE $0xff // cmpq -352(%rbp), %rdx
	LONG $0x0e18840f; WORD $0x0000 // je .LBB45_149
	// .LBB45_50:
	QUAD $0x00ffffff48bd8348 // cmpq $0, -184(%rbp)
	LONG $0xd0658b4c // movq -48(%rbp), %r12
	LONG $0x06708e0f; WORD $0x0000 // jle .LBB45_59
	LONG $0x50858b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rax
	QUAD $0xffffff1885af0f48 // imulq -232(%rbp), %rax
	LONG $0x00858948; WORD $0xffff; BYTE $0xff // movq %rax, -256(%rbp)
	LONG $0x000018b8; BYTE $0x00 // movl $24, %eax
	LONG $0x38858948; WORD $0xffff; BYTE $0xff // movq %rax, -200(%rbp)
	QUAD $0x00ffffff7885c748; WORD $0x0000; BYTE $0x00 // movq $0, -136(%rbp)
	WORD $0x27eb // jmp .LBB45_52
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB45_58:
	LONG $0x788d8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	QUAD $0x18ffffff38858348 // addq $24, -200(%rbp)
	LONG $0x788d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -136(%rbp)
	LONG $0x488d3b48; WORD $0xffff; BYTE $0xff // cmpq -184(%rbp), %rcx
	LONG $0x061a840f; WORD $0x0000 // je .LBB45_59
	// .LBB45_52:
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	WORD $0xd57e // jle .LBB45_58
	LONG $0x24448b49; BYTE $0x30 // movq 48(%r12), %rax
	LONG $0x244c8b4d; BYTE $0x50 // movq 80(%r12), %r9
	LONG $0x78958b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdx
	QUAD $0x00000000d50c8d48 // leaq (,%rdx,8), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0xb04d8948 // movq %rcx, -80(%rbp)
	LONG $0xc9af0f49 // imulq %r9, %rcx
	LONG $0x088d0348; WORD $0xffff; BYTE $0xff // addq -248(%rbp), %rcx
	LONG $0xb84d8948 // movq %rcx, -72(%rbp)
	LONG $0x247c8b4d; BYTE $0x68 // movq 104(%r12), %r15
	LONG $0x120c8d48 // leaq (%rdx,%rdx), %rcx
	LONG $0x49348d48 // leaq (%rcx,%rcx,2), %rsi
	QUAD $0x000000008d148d4a // leaq (,%r9,4), %rdx
	LONG $0x493c8d48 // leaq (%rcx,%rcx,2), %rdi
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	LONG $0xf8af0f48 // imulq %rax, %rdi
	LONG $0x49048d4c // leaq (%rcx,%rcx,2), %r8
	LONG $0x02c08349 // addq $2, %r8
	LONG $0xc0af0f4c // imulq %rax, %r8
	LONG $0x49148d4c // leaq (%rcx,%rcx,2), %r10
	LONG $0x03c28349 // addq $3, %r10
	LONG $0xd0af0f4c // imulq %rax, %r10
	LONG $0x491c8d4c // leaq (%rcx,%rcx,2), %r11
	LONG $0x04c38349 // addq $4, %r11
	LONG $0xd8af0f4c // imulq %rax, %r11
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0x05c18348 // addq $5, %rcx
	LONG $0xc8af0f48 // imulq %rax, %rcx
	LONG $0xc6af0f48 // imulq %rsi, %rax
	LONG $0x00b50348; WORD $0xffff; BYTE $0xff // addq -256(%rbp), %rsi
	LONG $0x58b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -168(%rbp)
	WORD $0x894c; BYTE $0xce // movq %r9, %rsi
	QUAD $0xffffff38b5af0f48 // imulq -200(%rbp), %rsi
	LONG $0xd8b50348; WORD $0xfffe; BYTE $0xff // addq -296(%rbp), %rsi
	LONG $0x20b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -224(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x40858948; WORD $0xffff; BYTE $0xff // movq %rax, -192(%rbp)
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x60bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -160(%rbp)
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x2885894c; WORD $0xffff; BYTE $0xff // movq %r8, -216(%rbp)
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0x3095894c; WORD $0xffff; BYTE $0xff // movq %r10, -208(%rbp)
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x905d894c // movq %r11, -112(%rbp)
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x688d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -152(%rbp)
	LONG $0x70bd8b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rdi
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	LONG $0x887d894c // movq %r15, -120(%rbp)
	LONG $0x00017be9; BYTE $0x00 // jmp .LBB45_54
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB45_73:
	LONG $0x24446349; BYTE $0x40 // movslq 64(%r12), %rax
	LONG $0x589d8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rbx
	WORD $0x8949; BYTE $0xda // movq %rbx, %r10
	LONG $0xd0af0f4c // imulq %rax, %r10
	WORD $0x014d; BYTE $0xfa // addq %r15, %r10
	LONG $0x245c634d; BYTE $0x44 // movslq 68(%r12), %r11
	LONG $0xc86d8b4c // movq -56(%rbp), %r13
	LONG $0xddaf0f4d // imulq %r13, %r11
	LONG $0x244c6349; BYTE $0x48 // movslq 72(%r12), %rcx
	LONG $0xd9af0f48 // imulq %rcx, %rbx
	LONG $0x245c0349; BYTE $0x70 // addq 112(%r12), %rbx
	LONG $0x1a048d4f // leaq (%r10,%r11), %r8
	LONG $0x2474634d; BYTE $0x4c // movslq 76(%r12), %r14
	LONG $0xf5af0f4d // imulq %r13, %r14
	LONG $0x333c8d4a // leaq (%rbx,%r14), %rdi
	LONG $0x287c01c4; WORD $0x1324 // vmovaps (%r11,%r10), %ymm12
	LONG $0x287c01c4; WORD $0x136c; BYTE $0x20 // vmovaps 32(%r11,%r10), %ymm13
	LONG $0xa81542c4; WORD $0x1e5c; BYTE $0x20 // vfmadd213ps 32(%r14,%rbx), %ymm13, %ymm11
	LONG $0xa81dc2c4; WORD $0x1e24 // vfmadd213ps (%r14,%rbx), %ymm12, %ymm4
	LONG $0x287c21c4; WORD $0x0024 // vmovaps (%rax,%r8), %ymm12
	LONG $0x287c21c4; WORD $0x006c; BYTE $0x20 // vmovaps 32(%rax,%r8), %ymm13
	LONG $0xa81562c4; WORD $0x3954; BYTE $0x20 // vfmadd213ps 32(%rcx,%rdi), %ymm13, %ymm10
	LONG $0xa81de2c4; WORD $0x391c // vfmadd213ps (%rcx,%rdi), %ymm12, %ymm3
	LONG $0x287c41c4; WORD $0x4024 // vmovaps (%r8,%rax,2), %ymm12
	LONG $0x287c41c4; WORD $0x406c; BYTE $0x20 // vmovaps 32(%r8,%rax,2), %ymm13
	LONG $0xa81562c4; WORD $0x4f4c; BYTE $0x20 // vfmadd213ps 32(%rdi,%rcx,2), %ymm13, %ymm9
	LONG $0xa81de2c4; WORD $0x4f14 // vfmadd213ps (%rdi,%rcx,2), %ymm12, %ymm2
	LONG $0x40148d4c // leaq (%rax,%rax,2), %r10
	LONG $0x287c01c4; WORD $0x1024 // vmovaps (%r8,%r10), %ymm12
	LONG $0x287c01c4; WORD $0x106c; BYTE $0x20 // vmovaps 32(%r8,%r10), %ymm13
	LONG $0x49148d4c // leaq (%rcx,%rcx,2), %r10
	LONG $0xa81522c4; WORD $0x1744; BYTE $0x20 // vfmadd213ps 32(%rdi,%r10), %ymm13, %ymm8
	LONG $0xa81da2c4; WORD $0x170c // vfmadd213ps (%rdi,%r10), %ymm12, %ymm1
	LONG $0x287c41c4; WORD $0x8024 // vmovaps (%r8,%rax,4), %ymm12
	LONG $0x287c41c4; WORD $0x806c; BYTE $0x20 // vmovaps 32(%r8,%rax,4), %ymm13
	LONG $0xa815e2c4; WORD $0x8f7c; BYTE $0x20 // vfmadd213ps 32(%rdi,%rcx,4), %ymm13, %ymm7
	LONG $0xa81de2c4; WORD $0x8f04 // vfmadd213ps (%rdi,%rcx,4), %ymm12, %ymm0
	LONG $0x80048d48 // leaq (%rax,%rax,4), %rax
	LONG $0x287c41c4; WORD $0x0024 // vmovaps (%r8,%rax), %ymm12
	LONG $0x287c41c4; WORD $0x006c; BYTE $0x20 // vmovaps 32(%r8,%rax), %ymm13
	LONG $0x89048d48 // leaq (%rcx,%rcx,4), %rax
	LONG $0xa815e2c4; WORD $0x0774; BYTE $0x20 // vfmadd213ps 32(%rdi,%rax), %ymm13, %ymm6
	LONG $0xa81de2c4; WORD $0x072c // vfmadd213ps (%rdi,%rax), %ymm12, %ymm5
	LONG $0x80558b4c // movq -128(%rbp), %r10
	// .LBB45_74:
	LONG $0xa8750348 // addq -88(%rbp), %rsi
	LONG $0x40858b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rax
	LONG $0x2429fcc5; BYTE $0x30 // vmovaps %ymm4, (%rax,%rsi)
	LONG $0x5c297cc5; WORD $0x2030 // vmovaps %ymm11, 32(%rax,%rsi)
	LONG $0x60858b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rax
	LONG $0x1c29fcc5; BYTE $0x30 // vmovaps %ymm3, (%rax,%rsi)
	LONG $0x54297cc5; WORD $0x2030 // vmovaps %ymm10, 32(%rax,%rsi)
	LONG $0x28858b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rax
	LONG $0x1429fcc5; BYTE $0x30 // vmovaps %ymm2, (%rax,%rsi)
	LONG $0x4c297cc5; WORD $0x2030 // vmovaps %ymm9, 32(%rax,%rsi)
	LONG $0x30858b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rax
	LONG $0x0c29fcc5; BYTE $0x30 // vmovaps %ymm1, (%rax,%rsi)
	LONG $0x44297cc5; WORD $0x2030 // vmovaps %ymm8, 32(%rax,%rsi)
	LONG $0x90458b48 // movq -112(%rbp), %rax
	LONG $0x0429fcc5; BYTE $0x30 // vmovaps %ymm0, (%rax,%rsi)
	LONG $0x7c29fcc5; WORD $0x2030 // vmovaps %ymm7, 32(%rax,%rsi)
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	LONG $0x2c29fcc5; BYTE $0x30 // vmovaps %ymm5, (%rax,%rsi)
	LONG $0x7429fcc5; WORD $0x2030 // vmovaps %ymm6, 32(%rax,%rsi)
	WORD $0xff49; BYTE $0xc5 // incq %r13
	LONG $0xc07d8b48 // movq -64(%rbp), %rdi
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0x394d; BYTE $0xd5 // cmpq %r10, %r13
	LONG $0xfd5d840f; WORD $0xffff // je .LBB45_58
	// .LBB45_54:
	LONG $0xc86d894c // movq %r13, -56(%rbp)
	WORD $0x894c; BYTE $0xee // movq %r13, %rsi
	LONG $0x98458b48 // movq -104(%rbp), %rax
	LONG $0xb04d8b48 // movq -80(%rbp), %rcx
	LONG $0x187de2c4; WORD $0x0824 // vbroadcastss (%rax,%rcx), %ymm4
	LONG $0x187de2c4; WORD $0x085c; BYTE $0x04 // vbroadcastss 4(%rax,%rcx), %ymm3
	LONG $0x187de2c4; WORD $0x0854; BYTE $0x08 // vbroadcastss 8(%rax,%rcx), %ymm2
	LONG $0x187de2c4; WORD $0x084c; BYTE $0x0c // vbroadcastss 12(%rax,%rcx), %ymm1
	LONG $0x187de2c4; WORD $0x0844; BYTE $0x10 // vbroadcastss 16(%rax,%rcx), %ymm0
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x187de2c4; WORD $0x086c; BYTE $0x14 // vbroadcastss 20(%rax,%rcx), %ymm5
	LONG $0x04f98349 // cmpq $4, %r9
	LONG $0xc07d8948 // movq %rdi, -64(%rbp)
	WORD $0x377d // jge .LBB45_67
	LONG $0x70858b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rax
	LONG $0x302c8d4c // leaq (%rax,%rsi), %r13
	LONG $0xf528fcc5 // vmovaps %ymm5, %ymm6
	LONG $0xf828fcc5 // vmovaps %ymm0, %ymm7
	LONG $0xc1287cc5 // vmovaps %ymm1, %ymm8
	LONG $0xca287cc5 // vmovaps %ymm2, %ymm9
	LONG $0xd3287cc5 // vmovaps %ymm3, %ymm10
	LONG $0xdc287cc5 // vmovaps %ymm4, %ymm11
	WORD $0xff31 // xorl %edi, %edi
	LONG $0xb87d8b4c // movq -72(%rbp), %r15
	LONG $0x000252e9; BYTE $0x00 // jmp .LBB45_56
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_67:
	LONG $0x24748b4d; BYTE $0x30 // movq 48(%r12), %r14
	WORD $0x894d; BYTE $0xf0 // movq %r14, %r8
	LONG $0x08e0c149 // shlq $8, %r8
	WORD $0x894c; BYTE $0xf1 // movq %r14, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x491c8d48 // leaq (%rcx,%rcx,2), %rbx
	LONG $0x07e6c149 // shlq $7, %r14
	WORD $0x8949; BYTE $0xfd // movq %rdi, %r13
	LONG $0x20858b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rax
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0xf528fcc5 // vmovaps %ymm5, %ymm6
	LONG $0xf828fcc5 // vmovaps %ymm0, %ymm7
	LONG $0xc1287cc5 // vmovaps %ymm1, %ymm8
	LONG $0xca287cc5 // vmovaps %ymm2, %ymm9
	LONG $0xd3287cc5 // vmovaps %ymm3, %ymm10
	LONG $0xdc287cc5 // vmovaps %ymm4, %ymm11
	LONG $0xb87d8b4c // movq -72(%rbp), %r15
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB45_68:
	LONG $0xc048180f // prefetcht0 -64(%rax)
	LONG $0x187d42c4; BYTE $0x37 // vbroadcastss (%r15), %ymm14
	LONG $0x287c41c4; WORD $0x006d // vmovaps (%r13), %ymm13
	LONG $0x287c41c4; WORD $0x2065 // vmovaps 32(%r13), %ymm12
	LONG $0xb80dc2c4; BYTE $0xe5 // vfmadd231ps %ymm13, %ymm14, %ymm4
	LONG $0xb81d42c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm11
	LONG $0x187d02c4; WORD $0x8f34 // vbroadcastss (%r15,%r9,4), %ymm14
	LONG $0x17248d4d // leaq (%r15,%rdx), %r12
	LONG $0xb80dc2c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm3
	LONG $0xb81d42c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm10
	WORD $0x0149; BYTE $0xd4 // addq %rdx, %r12
	LONG $0x187d02c4; WORD $0xcf34 // vbroadcastss (%r15,%r9,8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm14, %ymm2
	LONG $0xb81d42c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm9
	LONG $0x143c8d49 // leaq (%r12,%rdx), %rdi
	LONG $0x187d02c4; WORD $0x8c34 // vbroadcastss (%r12,%r9,4), %ymm14
	LONG $0xb80dc2c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm1
	LONG $0xb81d42c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm8
	LONG $0x17148d4c // leaq (%rdi,%rdx), %r10
	LONG $0x187d02c4; WORD $0xcc34 // vbroadcastss (%r12,%r9,8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm14, %ymm0
	LONG $0xb81dc2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm12, %ymm7
	LONG $0x187d02c4; WORD $0x8a34 // vbroadcastss (%r10,%r9,4), %ymm14
	LONG $0xb80dc2c4; BYTE $0xed // vfmadd231ps %ymm13, %ymm14, %ymm5
	LONG $0xb80dc2c4; BYTE $0xf4 // vfmadd231ps %ymm12, %ymm14, %ymm6
	LONG $0x187d42c4; WORD $0x0467 // vbroadcastss 4(%r15), %ymm12
	LONG $0x287c41c4; WORD $0x0d6c; BYTE $0x00 // vmovaps (%r13,%rcx), %ymm13
	LONG $0x287c41c4; WORD $0x0d74; BYTE $0x20 // vmovaps 32(%r13,%rcx), %ymm14
	LONG $0xb81d42c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm11
	LONG $0xb815c2c4; BYTE $0xe4 // vfmadd231ps %ymm12, %ymm13, %ymm4
	LONG $0x187d02c4; WORD $0x8f64; BYTE $0x04 // vbroadcastss 4(%r15,%r9,4), %ymm12
	LONG $0xb81d42c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm10
	LONG $0xb815c2c4; BYTE $0xdc // vfmadd231ps %ymm12, %ymm13, %ymm3
	LONG $0x187d02c4; WORD $0xcf64; BYTE $0x04 // vbroadcastss 4(%r15,%r9,8), %ymm12
	LONG $0xb81d42c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm9
	LONG $0xb815c2c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm13, %ymm2
	LONG $0x187d02c4; WORD $0x8c64; BYTE $0x04 // vbroadcastss 4(%r12,%r9,4), %ymm12
	LONG $0xb81d42c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm8
	LONG $0xb815c2c4; BYTE $0xcc // vfmadd231ps %ymm12, %ymm13, %ymm1
	LONG $0x187d02c4; WORD $0xcc64; BYTE $0x04 // vbroadcastss 4(%r12,%r9,8), %ymm12
	LONG $0xb81dc2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm12, %ymm7
	LONG $0xb815c2c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm13, %ymm0
	LONG $0x187d22c4; WORD $0xcf64; BYTE $0x04 // vbroadcastss 4(%rdi,%r9,8), %ymm12
	LONG $0xb81dc2c4; BYTE $0xf6 // vfmadd231ps %ymm14, %ymm12, %ymm6
	LONG $0xb81dc2c4; BYTE $0xed // vfmadd231ps %ymm13, %ymm12, %ymm5
	LONG $0x187d42c4; WORD $0x0867 // vbroadcastss 8(%r15), %ymm12
	LONG $0x287c01c4; WORD $0x356c; BYTE $0x00 // vmovaps (%r13,%r14), %ymm13
	LONG $0x287c01c4; WORD $0x3574; BYTE $0x20 // vmovaps 32(%r13,%r14), %ymm14
	LONG $0xb81dc2c4; BYTE $0xe5 // vfmadd231ps %ymm13, %ymm12, %ymm4
	LONG $0xb80d42c4; BYTE $0xdc // vfmadd231ps %ymm12, %ymm14, %ymm11
	LONG $0x187d02c4; WORD $0x8f64; BYTE $0x08 // vbroadcastss 8(%r15,%r9,4), %ymm12
	LONG $0xb81dc2c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm12, %ymm3
	LONG $0xb80d42c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm14, %ymm10
	LONG $0x187d02c4; WORD $0xcf64; BYTE $0x08 // vbroadcastss 8(%r15,%r9,8), %ymm12
	LONG $0xb81dc2c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm12, %ymm2
	LONG $0xb80d42c4; BYTE $0xcc // vfmadd231ps %ymm12, %ymm14, %ymm9
	LONG $0x187d02c4; WORD $0x8c64; BYTE $0x08 // vbroadcastss 8(%r12,%r9,4), %ymm12
	LONG $0xb81dc2c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm12, %ymm1
	LONG $0xb80d42c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm14, %ymm8
	LONG $0x187d02c4; WORD $0xcc64; BYTE $0x08 // vbroadcastss 8(%r12,%r9,8), %ymm12
	LONG $0xb81dc2c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm12, %ymm0
	LONG $0xb80dc2c4; BYTE $0xfc // vfmadd231ps %ymm12, %ymm14, %ymm7
	LONG $0x187d22c4; WORD $0xcf64; BYTE $0x08 // vbroadcastss 8(%rdi,%r9,8), %ymm12
	WORD $0x180f; BYTE $0x08 // prefetcht0 (%rax)
	LONG $0xb81dc2c4; BYTE $0xed // vfmadd231ps %ymm13, %ymm12, %ymm5
	LONG $0x187d42c4; WORD $0x0c6f // vbroadcastss 12(%r15), %ymm13
	LONG $0xb81dc2c4; BYTE $0xf6 // vfmadd231ps %ymm14, %ymm12, %ymm6
	LONG $0x287c41c4; WORD $0x1d64; BYTE $0x00 // vmovaps (%r13,%rbx), %ymm12
	LONG $0x287c41c4; WORD $0x1d74; BYTE $0x20 // vmovaps 32(%r13,%rbx), %ymm14
	LONG $0xb81542c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm13, %ymm11
	LONG $0xb81dc2c4; BYTE $0xe5 // vfmadd231ps %ymm13, %ymm12, %ymm4
	LONG $0x187d02c4; WORD $0x8f6c; BYTE $0x0c // vbroadcastss 12(%r15,%r9,4), %ymm13
	LONG $0xb81542c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm13, %ymm10
	LONG $0xb81dc2c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm12, %ymm3
	LONG $0x187d02c4; WORD $0xcf6c; BYTE $0x0c // vbroadcastss 12(%r15,%r9,8), %ymm13
	LONG $0xb81542c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm13, %ymm9
	LONG $0xb81dc2c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm12, %ymm2
	LONG $0x187d02c4; WORD $0x8c6c; BYTE $0x0c // vbroadcastss 12(%r12,%r9,4), %ymm13
	LONG $0xb81542c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm13, %ymm8
	LONG $0xb81dc2c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm12, %ymm1
	LONG $0x187d02c4; WORD $0xcc6c; BYTE $0x0c // vbroadcastss 12(%r12,%r9,8), %ymm13
	LONG $0xb815c2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm13, %ymm7
	LONG $0xb81dc2c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm12, %ymm0
	LONG $0x187d22c4; WORD $0xcf6c; BYTE $0x0c // vbroadcastss 12(%rdi,%r9,8), %ymm13
	LONG $0xb815c2c4; BYTE $0xf6 // vfmadd231ps %ymm14, %ymm13, %ymm6
	LONG $0xb815c2c4; BYTE $0xec // vfmadd231ps %ymm12, %ymm13, %ymm5
	LONG $0x10c78349 // addq $16, %r15
	LONG $0x047b8d49 // leaq 4(%r11), %rdi
	LONG $0x08c38349 // addq $8, %r11
	LONG $0x60c08348 // addq $96, %rax
	WORD $0x014d; BYTE $0xc5 // addq %r8, %r13
	WORD $0x394d; BYTE $0xcb // cmpq %r9, %r11
	WORD $0x8949; BYTE $0xfb // movq %rdi, %r11
	LONG $0xfe078e0f; WORD $0xffff // jle .LBB45_68
	// .LBB45_56:
	WORD $0x894c; BYTE $0xc8 // movq %r9, %rax
	WORD $0x2948; BYTE $0xf8 // subq %rdi, %rax
	LONG $0x00ab8e0f; WORD $0x0000 // jle .LBB45_57
	LONG $0xd0658b4c // movq -48(%rbp), %r12
	LONG $0x244c8b49; BYTE $0x30 // movq 48(%r12), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB45_70:
	LONG $0x187d42c4; WORD $0xbf34 // vbroadcastss (%r15,%rdi,4), %ymm14
	LONG $0xbf048d4d // leaq (%r15,%rdi,4), %r8
	LONG $0x287c41c4; WORD $0x0065 // vmovaps (%r13), %ymm12
	LONG $0x287c41c4; WORD $0x206d // vmovaps 32(%r13), %ymm13
	LONG $0xb80d42c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm11
	LONG $0xb81dc2c4; BYTE $0xe6 // vfmadd231ps %ymm14, %ymm12, %ymm4
	LONG $0x187d22c4; WORD $0x0234 // vbroadcastss (%rdx,%r8), %ymm14
	WORD $0x0149; BYTE $0xd0 // addq %rdx, %r8
	LONG $0xb80d42c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm14, %ymm10
	LONG $0xb81dc2c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm3
	LONG $0x187d22c4; WORD $0x0234 // vbroadcastss (%rdx,%r8), %ymm14
	WORD $0x0149; BYTE $0xd0 // addq %rdx, %r8
	LONG $0xb80d42c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm9
	LONG $0x187d22c4; WORD $0x023c // vbroadcastss (%rdx,%r8), %ymm15
	LONG $0xb81dc2c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm2
	WORD $0x0149; BYTE $0xd0 // addq %rdx, %r8
	LONG $0xb80542c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm15, %ymm8
	LONG $0xb81dc2c4; BYTE $0xcf // vfmadd231ps %ymm15, %ymm12, %ymm1
	LONG $0x187d22c4; WORD $0x0234 // vbroadcastss (%rdx,%r8), %ymm14
	WORD $0x0149; BYTE $0xd0 // addq %rdx, %r8
	LONG $0xb80dc2c4; BYTE $0xfd // vfmadd231ps %ymm13, %ymm14, %ymm7
	LONG $0xb81dc2c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm0
	LONG $0x187d22c4; WORD $0x0234 // vbroadcastss (%rdx,%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xf5 // vfmadd231ps %ymm13, %ymm14, %ymm6
	LONG $0xb80dc2c4; BYTE $0xec // vfmadd231ps %ymm12, %ymm14, %ymm5
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	WORD $0x0149; BYTE $0xcd // addq %rcx, %r13
	WORD $0x3948; BYTE $0xf8 // cmpq %rdi, %rax
	LONG $0xff75850f; WORD $0xffff // jne .LBB45_70
	WORD $0x07eb // jmp .LBB45_71
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_57:
	LONG $0xd0658b4c // movq -48(%rbp), %r12
	// .LBB45_71:
	LONG $0x887d8b4c // movq -120(%rbp), %r15
	WORD $0x854d; BYTE $0xff // testq %r15, %r15
	LONG $0xfaff850f; WORD $0xffff // jne .LBB45_73
	LONG $0x80558b4c // movq -128(%rbp), %r10
	LONG $0xc86d8b4c // movq -56(%rbp), %r13
	LONG $0xfffbe4e9; BYTE $0xff // jmp .LBB45_74
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB45_59:
	QUAD $0x04ffffff10bd8348 // cmpq $4, -240(%rbp)
	LONG $0xf9328f0f; WORD $0xffff // jg .LBB45_97
	QUAD $0x02ffffff10bd8348 // cmpq $2, -240(%rbp)
	LONG $0x03048e0f; WORD $0x0000 // jle .LBB45_61
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0xf91b8e0f; WORD $0xffff // jle .LBB45_97
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x30788b48 // movq 48(%rax), %rdi
	LONG $0x50488b48 // movq 80(%rax), %rcx
	LONG $0xa0558b48 // movq -96(%rbp), %rdx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x08b58b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rsi
	WORD $0x0148; BYTE $0xf2 // addq %rsi, %rdx
	LONG $0x68488b4c // movq 104(%rax), %r9
	LONG $0x50858b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r8
	QUAD $0xffffff1885af0f4c // imulq -232(%rbp), %r8
	LONG $0xe0858b48; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %rax
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0x9045894c // movq %r8, -112(%rbp)
	WORD $0x8949; BYTE $0xfa // movq %rdi, %r10
	LONG $0xd0af0f4c // imulq %rax, %r10
	WORD $0x8948; BYTE $0xf8 // movq %rdi, %rax
	QUAD $0xfffffee885af0f48 // imulq -280(%rbp), %rax
	WORD $0x8949; BYTE $0xfb // movq %rdi, %r11
	QUAD $0xfffffeb89daf0f4c // imulq -328(%rbp), %r11
	WORD $0x8948; BYTE $0xfb // movq %rdi, %rbx
	QUAD $0xfffffec09daf0f48 // imulq -320(%rbp), %rbx
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0xc8b58b4c; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %r14
	LONG $0xf1af0f4c // imulq %rcx, %r14
	WORD $0x0149; BYTE $0xf6 // addq %rsi, %r14
	LONG $0xd0bd8b4c; WORD $0xfffe; BYTE $0xff // movq -304(%rbp), %r15
	LONG $0xf9af0f4c // imulq %rcx, %r15
	WORD $0x0149; BYTE $0xf7 // addq %rsi, %r15
	LONG $0xf0a58b4c; WORD $0xfffe; BYTE $0xff // movq -272(%rbp), %r12
	LONG $0xe1af0f4c // imulq %rcx, %r12
	WORD $0x0149; BYTE $0xf4 // addq %rsi, %r12
	LONG $0x0001b841; WORD $0x0000 // movl $1, %r8d
	LONG $0x06e2c149 // shlq $6, %r10
	LONG $0xb055894c // movq %r10, -80(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xb8458948 // movq %rax, -72(%rbp)
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x885d894c // movq %r11, -120(%rbp)
	LONG $0x06e3c148 // shlq $6, %rbx
	LONG $0x609d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -160(%rbp)
	LONG $0x709d8b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rbx
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0x28bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -216(%rbp)
	LONG $0x308d894c; WORD $0xffff; BYTE $0xff // movq %r9, -208(%rbp)
	WORD $0x6eeb // jmp .LBB45_77
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_83:
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0xa85d034c // addq -88(%rbp), %r11
	LONG $0xb0458b48 // movq -80(%rbp), %rax
	LONG $0x297ca1c4; WORD $0x1814 // vmovaps %ymm2, (%rax,%r11)
	LONG $0x297ca1c4; WORD $0x187c; BYTE $0x20 // vmovaps %ymm7, 32(%rax,%r11)
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	LONG $0x297ca1c4; WORD $0x180c // vmovaps %ymm1, (%rax,%r11)
	LONG $0x297ca1c4; WORD $0x1874; BYTE $0x20 // vmovaps %ymm6, 32(%rax,%r11)
	LONG $0x88458b48 // movq -120(%rbp), %rax
	LONG $0x297ca1c4; WORD $0x1804 // vmovaps %ymm0, (%rax,%r11)
	LONG $0x297ca1c4; WORD $0x186c; BYTE $0x20 // vmovaps %ymm5, 32(%rax,%r11)
	LONG $0x60858b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rax
	LONG $0x297ca1c4; WORD $0x181c // vmovaps %ymm3, (%rax,%r11)
	LONG $0x297ca1c4; WORD $0x1864; BYTE $0x20 // vmovaps %ymm4, 32(%rax,%r11)
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x01408d4c // leaq 1(%rax), %r8
	LONG $0x40c38348 // addq $64, %rbx
	WORD $0x8949; BYTE $0xc3 // movq %rax, %r11
	LONG $0x80558b4c // movq -128(%rbp), %r10
	WORD $0x394c; BYTE $0xd0 // cmpq %r10, %rax
	LONG $0xf7d5840f; WORD $0xffff // je .LBB45_97
	// .LBB45_77:
	LONG $0x98458b48 // movq -104(%rbp), %rax
	LONG $0xa0758b48 // movq -96(%rbp), %rsi
	LONG $0x187de2c4; WORD $0x3014 // vbroadcastss (%rax,%rsi), %ymm2
	LONG $0x187de2c4; WORD $0x304c; BYTE $0x04 // vbroadcastss 4(%rax,%rsi), %ymm1
	LONG $0x187de2c4; WORD $0x3044; BYTE $0x08 // vbroadcastss 8(%rax,%rsi), %ymm0
	LONG $0xc045894c // movq %r8, -64(%rbp)
	LONG $0x187de2c4; WORD $0x305c; BYTE $0x0c // vbroadcastss 12(%rax,%rsi), %ymm3
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x00958e0f; WORD $0x0000 // jle .LBB45_78
	WORD $0x8949; BYTE $0xdd // movq %rbx, %r13
	LONG $0xe328fcc5 // vmovaps %ymm3, %ymm4
	LONG $0xe828fcc5 // vmovaps %ymm0, %ymm5
	LONG $0xf128fcc5 // vmovaps %ymm1, %ymm6
	LONG $0xfa28fcc5 // vmovaps %ymm2, %ymm7
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_80:
	LONG $0x287c41c4; WORD $0x0045 // vmovaps (%r13), %ymm8
	LONG $0x287c41c4; WORD $0x204d // vmovaps 32(%r13), %ymm9
	LONG $0x187d22c4; WORD $0x8214 // vbroadcastss (%rdx,%r8,4), %ymm10
	LONG $0xb82dc2c4; BYTE $0xf9 // vfmadd231ps %ymm9, %ymm10, %ymm7
	LONG $0xb83dc2c4; BYTE $0xd2 // vfmadd231ps %ymm10, %ymm8, %ymm2
	LONG $0x187d02c4; WORD $0x8414 // vbroadcastss (%r12,%r8,4), %ymm10
	LONG $0xb82dc2c4; BYTE $0xf1 // vfmadd231ps %ymm9, %ymm10, %ymm6
	LONG $0xb83dc2c4; BYTE $0xca // vfmadd231ps %ymm10, %ymm8, %ymm1
	LONG $0x187d02c4; WORD $0x8714 // vbroadcastss (%r15,%r8,4), %ymm10
	LONG $0xb82dc2c4; BYTE $0xe9 // vfmadd231ps %ymm9, %ymm10, %ymm5
	LONG $0xb83dc2c4; BYTE $0xc2 // vfmadd231ps %ymm10, %ymm8, %ymm0
	LONG $0x187d02c4; WORD $0x8614 // vbroadcastss (%r14,%r8,4), %ymm10
	LONG $0xb82dc2c4; BYTE $0xe1 // vfmadd231ps %ymm9, %ymm10, %ymm4
	LONG $0xb82dc2c4; BYTE $0xd8 // vfmadd231ps %ymm8, %ymm10, %ymm3
	WORD $0xff49; BYTE $0xc0 // incq %r8
	WORD $0x0149; BYTE $0xfd // addq %rdi, %r13
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	WORD $0xa975 // jne .LBB45_80
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x2d75 // jne .LBB45_82
	LONG $0xfffedfe9; BYTE $0xff // jmp .LBB45_83
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_78:
	LONG $0xe328fcc5 // vmovaps %ymm3, %ymm4
	LONG $0xe828fcc5 // vmovaps %ymm0, %ymm5
	LONG $0xf128fcc5 // vmovaps %ymm1, %ymm6
	LONG $0xfa28fcc5 // vmovaps %ymm2, %ymm7
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xfeb7840f; WORD $0xffff // je .LBB45_83
	// .LBB45_82:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x4040634c // movslq 64(%rax), %r8
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	WORD $0x8949; BYTE $0xf2 // movq %rsi, %r10
	LONG $0xd0af0f4d // imulq %r8, %r10
	WORD $0x014d; BYTE $0xca // addq %r9, %r10
	LONG $0xc85d8948 // movq %rbx, -56(%rbp)
	LONG $0x44586348 // movslq 68(%rax), %rbx
	LONG $0xdbaf0f49 // imulq %r11, %rbx
	LONG $0x1a2c8d4d // leaq (%r10,%rbx), %r13
	LONG $0x4848634c // movslq 72(%rax), %r9
	WORD $0x8948; BYTE $0xf7 // movq %rsi, %rdi
	LONG $0xf9af0f49 // imulq %r9, %rdi
	LONG $0x70780348 // addq 112(%rax), %rdi
	LONG $0x4c706348 // movslq 76(%rax), %rsi
	LONG $0xf3af0f49 // imulq %r11, %rsi
	LONG $0x37048d48 // leaq (%rdi,%rsi), %rax
	LONG $0x287c21c4; WORD $0x1304 // vmovaps (%rbx,%r10), %ymm8
	LONG $0x287c21c4; WORD $0x134c; BYTE $0x20 // vmovaps 32(%rbx,%r10), %ymm9
	LONG $0xc85d8b48 // movq -56(%rbp), %rbx
	LONG $0xa835e2c4; WORD $0x3e7c; BYTE $0x20 // vfmadd213ps 32(%rsi,%rdi), %ymm9, %ymm7
	LONG $0xa83de2c4; WORD $0x3e14 // vfmadd213ps (%rsi,%rdi), %ymm8, %ymm2
	LONG $0x28bd8b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rdi
	LONG $0x287c01c4; WORD $0x2804 // vmovaps (%r8,%r13), %ymm8
	LONG $0x287c01c4; WORD $0x284c; BYTE $0x20 // vmovaps 32(%r8,%r13), %ymm9
	LONG $0xa835c2c4; WORD $0x0174; BYTE $0x20 // vfmadd213ps 32(%r9,%rax), %ymm9, %ymm6
	LONG $0xa83dc2c4; WORD $0x010c // vfmadd213ps (%r9,%rax), %ymm8, %ymm1
	LONG $0x287c01c4; WORD $0x4544; BYTE $0x00 // vmovaps (%r13,%r8,2), %ymm8
	LONG $0x287c01c4; WORD $0x454c; BYTE $0x20 // vmovaps 32(%r13,%r8,2), %ymm9
	LONG $0xa835a2c4; WORD $0x486c; BYTE $0x20 // vfmadd213ps 32(%rax,%r9,2), %ymm9, %ymm5
	LONG $0xa83da2c4; WORD $0x4804 // vfmadd213ps (%rax,%r9,2), %ymm8, %ymm0
	LONG $0x40348d4b // leaq (%r8,%r8,2), %rsi
	LONG $0x287c41c4; WORD $0x3544; BYTE $0x00 // vmovaps (%r13,%rsi), %ymm8
	LONG $0x287c41c4; WORD $0x354c; BYTE $0x20 // vmovaps 32(%r13,%rsi), %ymm9
	LONG $0x49348d4b // leaq (%r9,%r9,2), %rsi
	LONG $0x308d8b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r9
	LONG $0xa835e2c4; WORD $0x3064; BYTE $0x20 // vfmadd213ps 32(%rax,%rsi), %ymm9, %ymm4
	LONG $0xa83de2c4; WORD $0x301c // vfmadd213ps (%rax,%rsi), %ymm8, %ymm3
	LONG $0xfffdede9; BYTE $0xff // jmp .LBB45_83
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_61:
	LONG $0x02fa8349 // cmpq $2, %r10
	LONG $0x01ee8d0f; WORD $0x0000 // jge .LBB45_84
	WORD $0xc031 // xorl %eax, %eax
	// .LBB45_63:
	WORD $0x394c; BYTE $0xd0 // cmpq %r10, %rax
	LONG $0xf60b8d0f; WORD $0xffff // jge .LBB45_97
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	LONG $0x01cf8349 // orq $1, %r15
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x304f8b48 // movq 48(%rdi), %rcx
	LONG $0x50578b48 // movq 80(%rdi), %rdx
	LONG $0xa0758b48 // movq -96(%rbp), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x08858b4c; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %r8
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	LONG $0x684f8b4c // movq 104(%rdi), %r9
	LONG $0x509d8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r11
	QUAD $0xffffff189daf0f4c // imulq -232(%rbp), %r11
	LONG $0xe0bd8b48; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %rdi
	WORD $0x0149; BYTE $0xfb // addq %rdi, %r11
	LONG $0x885d894c // movq %r11, -120(%rbp)
	WORD $0x8949; BYTE $0xce // movq %rcx, %r14
	LONG $0xf7af0f4c // imulq %rdi, %r14
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	QUAD $0xfffffee8bdaf0f48 // imulq -280(%rbp), %rdi
	WORD $0x8949; BYTE $0xc3 // movq %rax, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x709d034c; WORD $0xffff; BYTE $0xff // addq -144(%rbp), %r11
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0xf09d8b48; WORD $0xfffe; BYTE $0xff // movq -272(%rbp), %rbx
	LONG $0xdaaf0f48 // imulq %rdx, %rbx
	WORD $0x014c; BYTE $0xc3 // addq %r8, %rbx
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0xc875894c // movq %r14, -56(%rbp)
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0xb07d8948 // movq %rdi, -80(%rbp)
	LONG $0xb84d894c // movq %r9, -72(%rbp)
	WORD $0x47eb // jmp .LBB45_65
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_96:
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xa8450348 // addq -88(%rbp), %rax
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0x0429fcc5; BYTE $0x07 // vmovaps %ymm0, (%rdi,%rax)
	LONG $0x5c29fcc5; WORD $0x2007 // vmovaps %ymm3, 32(%rdi,%rax)
	LONG $0xb07d8b48 // movq -80(%rbp), %rdi
	LONG $0x0c29fcc5; BYTE $0x07 // vmovaps %ymm1, (%rdi,%rax)
	LONG $0x5429fcc5; WORD $0x2007 // vmovaps %ymm2, 32(%rdi,%rax)
	LONG $0x017e8d4d // leaq 1(%r14), %r15
	LONG $0x40c38349 // addq $64, %r11
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	WORD $0x394d; BYTE $0xd6 // cmpq %r10, %r14
	LONG $0xf536840f; WORD $0xffff // je .LBB45_97
	// .LBB45_65:
	LONG $0x987d8b48 // movq -104(%rbp), %rdi
	LONG $0xa0458b4c // movq -96(%rbp), %r8
	LONG $0x187da2c4; WORD $0x0704 // vbroadcastss (%rdi,%r8), %ymm0
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	LONG $0x187da2c4; WORD $0x074c; BYTE $0x04 // vbroadcastss 4(%rdi,%r8), %ymm1
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0x597e // jle .LBB45_66
	WORD $0x894d; BYTE $0xdf // movq %r11, %r15
	LONG $0xd128fcc5 // vmovaps %ymm1, %ymm2
	LONG $0xd828fcc5 // vmovaps %ymm0, %ymm3
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_93:
	LONG $0x287cc1c4; BYTE $0x27 // vmovaps (%r15), %ymm4
	LONG $0x287cc1c4; WORD $0x206f // vmovaps 32(%r15), %ymm5
	LONG $0x187da2c4; WORD $0xa634 // vbroadcastss (%rsi,%r12,4), %ymm6
	LONG $0xb84de2c4; BYTE $0xdd // vfmadd231ps %ymm5, %ymm6, %ymm3
	LONG $0xb85de2c4; BYTE $0xc6 // vfmadd231ps %ymm6, %ymm4, %ymm0
	LONG $0x187da2c4; WORD $0xa334 // vbroadcastss (%rbx,%r12,4), %ymm6
	LONG $0xb84de2c4; BYTE $0xd5 // vfmadd231ps %ymm5, %ymm6, %ymm2
	LONG $0xb84de2c4; BYTE $0xcc // vfmadd231ps %ymm4, %ymm6, %ymm1
	WORD $0xff49; BYTE $0xc4 // incq %r12
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	WORD $0x394c; BYTE $0xe2 // cmpq %r12, %rdx
	WORD $0xca75 // jne .LBB45_93
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x1675 // jne .LBB45_95
	LONG $0xffff50e9; BYTE $0xff // jmp .LBB45_96
	// .LBB45_66:
	LONG $0xd128fcc5 // vmovaps %ymm1, %ymm2
	LONG $0xd828fcc5 // vmovaps %ymm0, %ymm3
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xff3f840f; WORD $0xffff // je .LBB45_96
	// .LBB45_95:
	LONG $0xd0558b4c // movq -48(%rbp), %r10
	LONG $0x407a634d // movslq 64(%r10), %r15
	LONG $0x887d8b48 // movq -120(%rbp), %rdi
	WORD $0x8949; BYTE $0xfc // movq %rdi, %r12
	LONG $0xe7af0f4d // imulq %r15, %r12
	WORD $0x014d; BYTE $0xcc // addq %r9, %r12
	LONG $0x446a634d // movslq 68(%r10), %r13
	LONG $0xe8af0f4c // imulq %rax, %r13
	LONG $0x4842634d // movslq 72(%r10), %r8
	LONG $0xf8af0f49 // imulq %r8, %rdi
	LONG $0x707a0349 // addq 112(%r10), %rdi
	LONG $0x2c0c8d4f // leaq (%r12,%r13), %r9
	LONG $0x4c52634d // movslq 76(%r10), %r10
	LONG $0xd0af0f4c // imulq %rax, %r10
	LONG $0xc075894c // movq %r14, -64(%rbp)
	LONG $0x17348d4e // leaq (%rdi,%r10), %r14
	LONG $0x287c81c4; WORD $0x2564; BYTE $0x00 // vmovaps (%r13,%r12), %ymm4
	LONG $0x287c81c4; WORD $0x256c; BYTE $0x20 // vmovaps 32(%r13,%r12), %ymm5
	LONG $0x80658b4c // movq -128(%rbp), %r12
	LONG $0xa855c2c4; WORD $0x3a5c; BYTE $0x20 // vfmadd213ps 32(%r10,%rdi), %ymm5, %ymm3
	LONG $0xa85dc2c4; WORD $0x3a04 // vfmadd213ps (%r10,%rdi), %ymm4, %ymm0
	WORD $0x894d; BYTE $0xe2 // movq %r12, %r10
	LONG $0x287c81c4; WORD $0x0f24 // vmovaps (%r15,%r9), %ymm4
	LONG $0x287c81c4; WORD $0x0f6c; BYTE $0x20 // vmovaps 32(%r15,%r9), %ymm5
	LONG $0xb84d8b4c // movq -72(%rbp), %r9
	LONG $0xa85582c4; WORD $0x3054; BYTE $0x20 // vfmadd213ps 32(%r8,%r14), %ymm5, %ymm2
	LONG $0xa85d82c4; WORD $0x300c // vfmadd213ps (%r8,%r14), %ymm4, %ymm1
	LONG $0xc0758b4c // movq -64(%rbp), %r14
	LONG $0xfffeb8e9; BYTE $0xff // jmp .LBB45_96
	// .LBB45_84:
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x30488b48 // movq 48(%rax), %rcx
	LONG $0x50508b48 // movq 80(%rax), %rdx
	LONG $0xa0758b48 // movq -96(%rbp), %rsi
	LONG $0xf2af0f48 // imulq %rdx, %rsi
	LONG $0x08bd8b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rdi
	WORD $0x0148; BYTE $0xfe // addq %rdi, %rsi
	LONG $0x68708b4c // movq 104(%rax), %r14
	LONG $0x50858b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r8
	QUAD $0xffffff1885af0f4c // imulq -232(%rbp), %r8
	LONG $0xe0858b48; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %rax
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0x8845894c // movq %r8, -120(%rbp)
	WORD $0x8949; BYTE $0xc9 // movq %rcx, %r9
	LONG $0xc8af0f4c // imulq %rax, %r9
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	QUAD $0xfffffee885af0f48 // imulq -280(%rbp), %rax
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0xf09d8b48; WORD $0xfffe; BYTE $0xff // movq -272(%rbp), %rbx
	LONG $0xdaaf0f48 // imulq %rdx, %rbx
	WORD $0x0148; BYTE $0xfb // addq %rdi, %rbx
	LONG $0x0002b841; WORD $0x0000 // movl $2, %r8d
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0xc84d894c // movq %r9, -56(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0xb0458948 // movq %rax, -80(%rbp)
	LONG $0xf8ad8b4c; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %r13
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	LONG $0xb875894c // movq %r14, -72(%rbp)
	WORD $0x69eb // jmp .LBB45_85
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_91:
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0xa87d034c // addq -88(%rbp), %r15
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0x297ca1c4; WORD $0x3f34 // vmovaps %ymm6, (%rdi,%r15)
	LONG $0x297ca1c4; WORD $0x3f7c; BYTE $0x20 // vmovaps %ymm7, 32(%rdi,%r15)
	LONG $0x297ca1c4; WORD $0x3f4c; BYTE $0x40 // vmovaps %ymm1, 64(%rdi,%r15)
	LONG $0x297ca1c4; WORD $0x3f6c; BYTE $0x60 // vmovaps %ymm5, 96(%rdi,%r15)
	LONG $0xb07d8b48 // movq -80(%rbp), %rdi
	LONG $0x297ca1c4; WORD $0x3f1c // vmovaps %ymm3, (%rdi,%r15)
	LONG $0x297ca1c4; WORD $0x3f64; BYTE $0x20 // vmovaps %ymm4, 32(%rdi,%r15)
	LONG $0x297ca1c4; WORD $0x3f44; BYTE $0x40 // vmovaps %ymm0, 64(%rdi,%r15)
	LONG $0x297ca1c4; WORD $0x3f54; BYTE $0x60 // vmovaps %ymm2, 96(%rdi,%r15)
	LONG $0x02408d4c // leaq 2(%rax), %r8
	LONG $0x80ed8349 // subq $-128, %r13
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x394d; BYTE $0xd0 // cmpq %r10, %r8
	LONG $0xfd228f0f; WORD $0xffff // jg .LBB45_63
	// .LBB45_85:
	LONG $0x987d8b48 // movq -104(%rbp), %rdi
	LONG $0xa04d8b4c // movq -96(%rbp), %r9
	LONG $0x187da2c4; WORD $0x0f0c // vbroadcastss (%rdi,%r9), %ymm1
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0x187da2c4; WORD $0x0f44; BYTE $0x04 // vbroadcastss 4(%rdi,%r9), %ymm0
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0x00858e0f; WORD $0x0000 // jle .LBB45_86
	WORD $0x894d; BYTE $0xeb // movq %r13, %r11
	LONG $0xd028fcc5 // vmovaps %ymm0, %ymm2
	LONG $0xd828fcc5 // vmovaps %ymm0, %ymm3
	LONG $0xe028fcc5 // vmovaps %ymm0, %ymm4
	LONG $0xe928fcc5 // vmovaps %ymm1, %ymm5
	LONG $0xf128fcc5 // vmovaps %ymm1, %ymm6
	LONG $0xf928fcc5 // vmovaps %ymm1, %ymm7
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB45_88:
	LONG $0x187d22c4; WORD $0xa604 // vbroadcastss (%rsi,%r12,4), %ymm8
	LONG $0x287c41c4; WORD $0xc04b // vmovaps -64(%r11), %ymm9
	LONG $0x287c41c4; WORD $0xe053 // vmovaps -32(%r11), %ymm10
	LONG $0x287c41c4; BYTE $0x1b // vmovaps (%r11), %ymm11
	LONG $0x287c41c4; WORD $0x2063 // vmovaps 32(%r11), %ymm12
	LONG $0xb83dc2c4; BYTE $0xfa // vfmadd231ps %ymm10, %ymm8, %ymm7
	LONG $0xb83dc2c4; BYTE $0xf1 // vfmadd231ps %ymm9, %ymm8, %ymm6
	LONG $0xb83dc2c4; BYTE $0xec // vfmadd231ps %ymm12, %ymm8, %ymm5
	LONG $0x187d22c4; WORD $0xa32c // vbroadcastss (%rbx,%r12,4), %ymm13
	LONG $0xb825c2c4; BYTE $0xc8 // vfmadd231ps %ymm8, %ymm11, %ymm1
	LONG $0xb815c2c4; BYTE $0xe2 // vfmadd231ps %ymm10, %ymm13, %ymm4
	LONG $0xb815c2c4; BYTE $0xd9 // vfmadd231ps %ymm9, %ymm13, %ymm3
	LONG $0xb815c2c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm13, %ymm2
	LONG $0xb815c2c4; BYTE $0xc3 // vfmadd231ps %ymm11, %ymm13, %ymm0
	WORD $0xff49; BYTE $0xc4 // incq %r12
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	WORD $0x394c; BYTE $0xe2 // cmpq %r12, %rdx
	WORD $0xaa75 // jne .LBB45_88
	WORD $0x854d; BYTE $0xf6 // testq %r14, %r14
	WORD $0x2675 // jne .LBB45_90
	LONG $0xffff00e9; BYTE $0xff // jmp .LBB45_91
	// .LBB45_86:
	LONG $0xd028fcc5 // vmovaps %ymm0, %ymm2
	LONG $0xd828fcc5 // vmovaps %ymm0, %ymm3
	LONG $0xe028fcc5 // vmovaps %ymm0, %ymm4
	LONG $0xe928fcc5 // vmovaps %ymm1, %ymm5
	LONG $0xf128fcc5 // vmovaps %ymm1, %ymm6
	LONG $0xf928fcc5 // vmovaps %ymm1, %ymm7
	WORD $0x854d; BYTE $0xf6 // testq %r14, %r14
	LONG $0xfedf840f; WORD $0xffff // je .LBB45_91
	// .LBB45_90:
	LONG $0xd0458b4c // movq -48(%rbp), %r8
	LONG $0x4060634d // movslq 64(%r8), %r12
	LONG $0x88558b4c // movq -120(%rbp), %r10
	WORD $0x894c; BYTE $0xd7 // movq %r10, %rdi
	LONG $0xfcaf0f49 // imulq %r12, %rdi
	WORD $0x014c; BYTE $0xf7 // addq %r14, %rdi
	LONG $0x4458634d // movslq 68(%r8), %r11
	WORD $0x894d; BYTE $0xf9 // movq %r15, %r9
	LONG $0xc06d894c // movq %r13, -64(%rbp)
	LONG $0x4868634d // movslq 72(%r8), %r13
	LONG $0xd5af0f4d // imulq %r13, %r10
	LONG $0x7050034d // addq 112(%r8), %r10
	LONG $0xcbaf0f4d // imulq %r11, %r9
	LONG $0x4c40634d // movslq 76(%r8), %r8
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	LONG $0xf0af0f4d // imulq %r8, %r14
	LONG $0x287c41c4; WORD $0x3904 // vmovaps (%r9,%rdi), %ymm8
	LONG $0x287c41c4; WORD $0x394c; BYTE $0x20 // vmovaps 32(%r9,%rdi), %ymm9
	LONG $0xa83582c4; WORD $0x167c; BYTE $0x20 // vfmadd213ps 32(%r14,%r10), %ymm9, %ymm7
	WORD $0x014c; BYTE $0xcf // addq %r9, %rdi
	LONG $0xa83d82c4; WORD $0x1634 // vfmadd213ps (%r14,%r10), %ymm8, %ymm6
	LONG $0x320c8d4f // leaq (%r10,%r14), %r9
	LONG $0xb8758b4c // movq -72(%rbp), %r14
	LONG $0x287c41c4; WORD $0x3b04 // vmovaps (%r11,%rdi), %ymm8
	LONG $0x287c41c4; WORD $0x3b4c; BYTE $0x20 // vmovaps 32(%r11,%rdi), %ymm9
	LONG $0xa83582c4; WORD $0x086c; BYTE $0x20 // vfmadd213ps 32(%r8,%r9), %ymm9, %ymm5
	LONG $0xa83d82c4; WORD $0x080c // vfmadd213ps (%r8,%r9), %ymm8, %ymm1
	LONG $0x287c41c4; WORD $0x3c04 // vmovaps (%r12,%rdi), %ymm8
	LONG $0x287c41c4; WORD $0x3c4c; BYTE $0x20 // vmovaps 32(%r12,%rdi), %ymm9
	LONG $0x273c8d4a // leaq (%rdi,%r12), %rdi
	LONG $0xa83582c4; WORD $0x0d64; BYTE $0x20 // vfmadd213ps 32(%r13,%r9), %ymm9, %ymm4
	LONG $0x287c41c4; WORD $0x3b0c // vmovaps (%r11,%rdi), %ymm9
	LONG $0x287c41c4; WORD $0x3b54; BYTE $0x20 // vmovaps 32(%r11,%rdi), %ymm10
	LONG $0xa83d82c4; WORD $0x0d5c; BYTE $0x00 // vfmadd213ps (%r13,%r9), %ymm8, %ymm3
	LONG $0x293c8d4b // leaq (%r9,%r13), %rdi
	LONG $0xc06d8b4c // movq -64(%rbp), %r13
	LONG $0x80558b4c // movq -128(%rbp), %r10
	LONG $0xa82dc2c4; WORD $0x3854; BYTE $0x20 // vfmadd213ps 32(%r8,%rdi), %ymm10, %ymm2
	LONG $0xa835c2c4; WORD $0x3804 // vfmadd213ps (%r8,%rdi), %ymm9, %ymm0
	LONG $0xfffe1ae9; BYTE $0xff // jmp .LBB45_91
	// .LBB45_149:
	LONG $0x38c48148; WORD $0x0001; BYTE $0x00 // addq $312, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16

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
	QUAD $0x0000c0378c180f42; BYTE $0x00 // prefetcht0 192(%rdi,%r14)
	QUAD $0x000100378c180f42; BYTE $0x00 // prefetcht0 256(%rdi,%r14)
	QUAD $0x000140378c180f42; BYTE $0x00 // prefetcht0 320(%rdi,%r14)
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
	LONG $0x107c81c4; WORD $0x9c04 // vmovups (%r12,%r11,4), %ymm0
	LONG $0x805d8b4c // movq -128(%rbp), %r11
	LONG $0x117c81c4; WORD $0x1e04 // vmovups %ymm0, (%r14,%r11)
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
	LONG $0x1078c1c4; BYTE $0x03 // vmovups (%r11), %xmm0
	LONG $0x1178c1c4; WORD $0x2404 // vmovups %xmm0, (%r12)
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
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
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
	LONG $0x0c180f42; BYTE $0xc2 // prefetcht0 (%rdx,%r8,8)
	LONG $0x4c180f42; WORD $0x40c2 // prefetcht0 64(%rdx,%r8,8)
	QUAD $0x000080c28c180f42; BYTE $0x00 // prefetcht0 128(%rdx,%r8,8)
	WORD $0x894d; BYTE $0xd0 // movq %r10, %r8
	WORD $0x894d; BYTE $0xda // movq %r11, %r10
	WORD $0x8949; BYTE $0xdb // movq %rbx, %r11
	WORD $0x894c; BYTE $0xf3 // movq %r14, %rbx
	WORD $0x894d; BYTE $0xfe // movq %r15, %r14
	WORD $0x894d; BYTE $0xcf // movq %r9, %r15
	WORD $0x894d; BYTE $0xe9 // movq %r13, %r9
	LONG $0xc06d8b4c // movq -64(%rbp), %r13
	LONG $0x107cc1c4; WORD $0xb544; BYTE $0x00 // vmovups (%r13,%rsi,4), %ymm0
	LONG $0xb5748d49; BYTE $0x00 // leaq (%r13,%rsi,4), %rsi
	LONG $0x107ca1c4; WORD $0x8e0c // vmovups (%rsi,%r9,4), %ymm1
	LONG $0x107ca1c4; WORD $0xce14 // vmovups (%rsi,%r9,8), %ymm2
	LONG $0x107cc1c4; WORD $0x321c // vmovups (%r10,%rsi), %ymm3
	LONG $0x107cc1c4; WORD $0x3324 // vmovups (%r11,%rsi), %ymm4
	LONG $0x2c10fcc5; BYTE $0x33 // vmovups (%rbx,%rsi), %ymm5
	LONG $0x107cc1c4; WORD $0x3634 // vmovups (%r14,%rsi), %ymm6
	LONG $0x107cc1c4; WORD $0x373c // vmovups (%r15,%rsi), %ymm7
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
	LONG $0x3411fcc5; BYTE $0x3a // vmovups %ymm6, (%rdx,%rdi)
	LONG $0x7c11fcc5; WORD $0x183a // vmovups %ymm7, 24(%rdx,%rdi)
	LONG $0x5c11fcc5; WORD $0x303a // vmovups %ymm3, 48(%rdx,%rdi)
	LONG $0x44117cc5; WORD $0x483a // vmovups %ymm8, 72(%rdx,%rdi)
	LONG $0x5411fcc5; WORD $0x603a // vmovups %ymm2, 96(%rdx,%rdi)
	LONG $0x4c11fcc5; WORD $0x783a // vmovups %ymm1, 120(%rdx,%rdi)
	QUAD $0x0000903aac11fcc5; BYTE $0x00 // vmovups %ymm5, 144(%rdx,%rdi)
	QUAD $0x0000a83a8411fcc5; BYTE $0x00 // vmovups %ymm0, 168(%rdx,%rdi)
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
	LONG $0x05308e0f; WORD $0x0000 // jle .LBB47_28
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
	LONG $0x08fa8348 // cmpq $8, %rdx
	WORD $0x9d0f; BYTE $0xc0 // setge %al
	LONG $0x01ff8348 // cmpq $1, %rdi
	LONG $0xc6940f40 // sete %sil
	WORD $0x2040; BYTE $0xc6 // andb %al, %sil
	QUAD $0xfffffffffff0b848; WORD $0x7fff // movabsq $9223372036854775792, %rax
	WORD $0x214c; BYTE $0xe0 // andq %r12, %rax
	LONG $0x20858948; WORD $0xffff; BYTE $0xff // movq %rax, -224(%rbp)
	WORD $0x014d; BYTE $0xc8 // addq %r9, %r8
	WORD $0x0149; BYTE $0xf8 // addq %rdi, %r8
	LONG $0x1885894c; WORD $0xffff; BYTE $0xff // movq %r8, -232(%rbp)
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
	LONG $0x9865894c // movq %r12, -104(%rbp)
	LONG $0x09e7c149 // shlq $9, %r15
	LONG $0x10bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -240(%rbp)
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
	WORD $0x57eb // jmp .LBB47_2
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB47_26:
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
	LONG $0x038e8d0f; WORD $0x0000 // jge .LBB47_27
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
	LONG $0x013c8d0f; WORD $0x0000 // jge .LBB47_10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	// .LBB47_5:
	LONG $0x805d3b4c // cmpq -128(%rbp), %r11
	LONG $0xff5f8d0f; WORD $0xffff // jge .LBB47_26
	WORD $0x8948; BYTE $0xd9 // movq %rbx, %rcx
	LONG $0x4daf0f48; BYTE $0xb0 // imulq -80(%rbp), %rcx
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x60bd8b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rdi
	WORD $0x0148; BYTE $0xcf // addq %rcx, %rdi
	LONG $0xc07d8948 // movq %rdi, -64(%rbp)
	LONG $0x588d8b4c; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %r9
	WORD $0x0149; BYTE $0xc9 // addq %rcx, %r9
	LONG $0x688d0348; WORD $0xffff; BYTE $0xff // addq -152(%rbp), %rcx
	LONG $0x88558b4c // movq -120(%rbp), %r10
	WORD $0x894c; BYTE $0xdf // movq %r11, %rdi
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
	LONG $0xc0758b48 // movq -64(%rbp), %rsi
	LONG $0x96348d4a // leaq (%rsi,%r10,4), %rsi
	LONG $0xc7920f41 // setb %r15b
	WORD $0x3949; BYTE $0xf1 // cmpq %rsi, %r9
	LONG $0x98758b48 // movq -104(%rbp), %rsi
	LONG $0xc3920f41 // setb %r11b
	WORD $0x2045; BYTE $0xfb // andb %r15b, %r11b
	WORD $0x8949; BYTE $0xfa // movq %rdi, %r10
	WORD $0x0845; BYTE $0xe3 // orb %r12b, %r11b
	LONG $0xd75d0a44 // orb -41(%rbp), %r11b
	LONG $0xa07d8b48 // movq -96(%rbp), %rdi
	LONG $0x970c8d4e // leaq (%rdi,%r10,4), %r9
	LONG $0xa84d0348 // addq -88(%rbp), %rcx
	WORD $0x21eb // jmp .LBB47_7
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB47_25:
	WORD $0xff49; BYTE $0xc2 // incq %r10
	LONG $0x04c18349 // addq $4, %r9
	WORD $0x0148; BYTE $0xd9 // addq %rbx, %rcx
	LONG $0x88553b4c // cmpq -120(%rbp), %r10
	LONG $0xfeac840f; WORD $0xffff // je .LBB47_26
	// .LBB47_7:
	LONG $0xb87d8348; BYTE $0x00 // cmpq $0, -72(%rbp)
	WORD $0xe57e // jle .LBB47_25
	LONG $0x01c3f641 // testb $1, %r11b
	WORD $0x0f74 // je .LBB47_20
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	WORD $0x3aeb // jmp .LBB47_23
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB47_20:
	WORD $0xf631 // xorl %esi, %esi
	LONG $0x20a58b4c; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %r12
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB47_21:
	LONG $0x0410fcc5; BYTE $0xb1 // vmovups (%rcx,%rsi,4), %ymm0
	LONG $0x117cc1c4; WORD $0xb104 // vmovups %ymm0, (%r9,%rsi,4)
	LONG $0x08c68348 // addq $8, %rsi
	WORD $0x3949; BYTE $0xf4 // cmpq %rsi, %r12
	WORD $0xec75 // jne .LBB47_21
	WORD $0x894d; BYTE $0xe7 // movq %r12, %r15
	LONG $0x98758b48 // movq -104(%rbp), %rsi
	WORD $0x394c; BYTE $0xe6 // cmpq %r12, %rsi
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	WORD $0x9c74 // je .LBB47_25
	// .LBB47_23:
	WORD $0x8949; BYTE $0xfc // movq %rdi, %r12
	LONG $0xe7af0f4d // imulq %r15, %r12
	WORD $0x014d; BYTE $0xcc // addq %r9, %r12
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB47_24:
	LONG $0x107aa1c4; WORD $0xb904 // vmovss (%rcx,%r15,4), %xmm0
	LONG $0x117ac1c4; WORD $0x2404 // vmovss %xmm0, (%r12)
	WORD $0xff49; BYTE $0xc7 // incq %r15
	WORD $0x0149; BYTE $0xfc // addq %rdi, %r12
	WORD $0x394c; BYTE $0xfe // cmpq %r15, %rsi
	WORD $0xe975 // jne .LBB47_24
	LONG $0xffff74e9; BYTE $0xff // jmp .LBB47_25
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB47_10:
	LONG $0x000008bf; BYTE $0x00 // movl $8, %edi
	LONG $0x788d894c; WORD $0xffff; BYTE $0xff // movq %r9, -136(%rbp)
	WORD $0x894c; BYTE $0xd1 // movq %r10, %rcx
	WORD $0x8949; BYTE $0xf1 // movq %rsi, %r9
	LONG $0x70958b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r10
	WORD $0x31eb // jmp .LBB47_11
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB47_4:
	LONG $0xc05d8b4c // movq -64(%rbp), %r11
	LONG $0x087b8d49 // leaq 8(%r11), %rdi
	LONG $0x088d8b4c; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %r9
	LONG $0x20c18349 // addq $32, %r9
	LONG $0x108d0348; WORD $0xffff; BYTE $0xff // addq -240(%rbp), %rcx
	QUAD $0x20ffffff78858348 // addq $32, -136(%rbp)
	LONG $0x807d3b48 // cmpq -128(%rbp), %rdi
	LONG $0xfe7b8f0f; WORD $0xffff // jg .LBB47_5
	// .LBB47_11:
	LONG $0x189d8b4c; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %r11
	LONG $0xc07d8948 // movq %rdi, -64(%rbp)
	LONG $0xb87d8348; BYTE $0x00 // cmpq $0, -72(%rbp)
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	LONG $0x088d894c; WORD $0xffff; BYTE $0xff // movq %r9, -248(%rbp)
	LONG $0x01438e0f; WORD $0x0000 // jle .LBB47_12
	LONG $0x187b8d4c // leaq 24(%rbx), %r15
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB47_19:
	WORD $0x8949; BYTE $0xf4 // movq %rsi, %r12
	LONG $0xb9348d48 // leaq (%rcx,%rdi,4), %rsi
	LONG $0x0410fcc5; BYTE $0x33 // vmovups (%rbx,%rsi), %ymm0
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0x0c10fcc5; BYTE $0x33 // vmovups (%rbx,%rsi), %ymm1
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0x1410fcc5; BYTE $0x33 // vmovups (%rbx,%rsi), %ymm2
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0x1c10fcc5; BYTE $0x33 // vmovups (%rbx,%rsi), %ymm3
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0x2410fcc5; BYTE $0x33 // vmovups (%rbx,%rsi), %ymm4
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0x2c10fcc5; BYTE $0x33 // vmovups (%rbx,%rsi), %ymm5
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0x3410fcc5; BYTE $0x33 // vmovups (%rbx,%rsi), %ymm6
	WORD $0x894c; BYTE $0xe6 // movq %r12, %rsi
	QUAD $0xffff40f98c180f42; BYTE $0xff // prefetcht0 -192(%rcx,%r15,8)
	LONG $0x4c180f42; WORD $0x80f9 // prefetcht0 -128(%rcx,%r15,8)
	LONG $0x4c180f42; WORD $0xc0f9 // prefetcht0 -64(%rcx,%r15,8)
	LONG $0x0c180f42; BYTE $0xf9 // prefetcht0 (%rcx,%r15,8)
	LONG $0x3c10fcc5; BYTE $0xb9 // vmovups (%rcx,%rdi,4), %ymm7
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
	LONG $0x117c81c4; WORD $0x0c2c // vmovups %ymm5, (%r12,%r9)
	LONG $0x064de3c4; WORD $0x31c9 // vperm2f128 $49, %ymm1, %ymm6, %ymm1
	LONG $0x117c81c4; WORD $0x0a0c // vmovups %ymm1, (%r10,%r9)
	LONG $0x1845e3c4; WORD $0x01ca // vinsertf128 $1, %xmm2, %ymm7, %ymm1
	LONG $0x00a58b4c; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %r12
	LONG $0x117c81c4; WORD $0x0c0c // vmovups %ymm1, (%r12,%r9)
	LONG $0x0645e3c4; WORD $0x31ca // vperm2f128 $49, %ymm2, %ymm7, %ymm1
	LONG $0x117ca1c4; WORD $0x080c // vmovups %ymm1, (%rax,%r9)
	LONG $0x183de3c4; WORD $0x01cc // vinsertf128 $1, %xmm4, %ymm8, %ymm1
	LONG $0xf8a58b4c; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %r12
	LONG $0x117c81c4; WORD $0x0c0c // vmovups %ymm1, (%r12,%r9)
	LONG $0x063de3c4; WORD $0x31cc // vperm2f128 $49, %ymm4, %ymm8, %ymm1
	LONG $0x117c81c4; WORD $0x0e0c // vmovups %ymm1, (%r14,%r9)
	LONG $0x187de3c4; WORD $0x01cb // vinsertf128 $1, %xmm3, %ymm0, %ymm1
	LONG $0x117c81c4; WORD $0x080c // vmovups %ymm1, (%r8,%r9)
	LONG $0x067de3c4; WORD $0x31c3 // vperm2f128 $49, %ymm3, %ymm0, %ymm0
	LONG $0x117c81c4; WORD $0x0b04 // vmovups %ymm0, (%r11,%r9)
	LONG $0x08c78348 // addq $8, %rdi
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	LONG $0x20c78349 // addq $32, %r15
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
	// .LBB47_27:
	LONG $0xe0c48148; WORD $0x0000; BYTE $0x00 // addq $224, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB47_28:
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
	LONG $0x08ec8148; WORD $0x0002; BYTE $0x00 // subq $520, %rsp
	LONG $0x30478b4c // movq 48(%rdi), %r8
	LONG $0x50478b48 // movq 80(%rdi), %rax
	WORD $0x894d; BYTE $0xc1 // movq %r8, %r9
	LONG $0x04e1c149 // shlq $4, %r9
	WORD $0x894c; BYTE $0xc9 // movq %r9, %rcx
	LONG $0xceaf0f48 // imulq %rsi, %rcx
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	WORD $0x2948; BYTE $0xc8 // subq %rcx, %rax
	WORD $0x394c; BYTE $0xc8 // cmpq %r9, %rax
	WORD $0x894d; BYTE $0xcf // movq %r9, %r15
	LONG $0xf84c0f4c // cmovlq %rax, %r15
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0x488d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -440(%rbp)
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x0b028e0f; WORD $0x0000 // jle .LBB48_53
	WORD $0x394c; BYTE $0xc8 // cmpq %r9, %rax
	WORD $0x9d0f; BYTE $0xc0 // setge %al
	LONG $0x08678b4c // movq 8(%rdi), %r12
	LONG $0x106f8b4c // movq 16(%rdi), %r13
	LONG $0x287f8b48 // movq 40(%rdi), %rdi
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	WORD $0x9e0f; BYTE $0xc1 // setle %cl
	WORD $0x894d; BYTE $0xcb // movq %r9, %r11
	LONG $0x508d894c; WORD $0xfffe; BYTE $0xff // movq %r9, -432(%rbp)
	WORD $0x894d; BYTE $0xc1 // movq %r8, %r9
	LONG $0x08e1c149 // shlq $8, %r9
	LONG $0x984d894c // movq %r9, -104(%rbp)
	LONG $0x800c8d4f // leaq (%r8,%r8,4), %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0xa04d894c // movq %r9, -96(%rbp)
	WORD $0x894d; BYTE $0xc1 // movq %r8, %r9
	LONG $0x07e1c149 // shlq $7, %r9
	LONG $0xa84d894c // movq %r9, -88(%rbp)
	LONG $0x400c8d4f // leaq (%r8,%r8,2), %r9
	WORD $0x894d; BYTE $0xca // movq %r9, %r10
	LONG $0x07e2c149 // shlq $7, %r10
	LONG $0xb855894c // movq %r10, -72(%rbp)
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0xb04d894c // movq %r9, -80(%rbp)
	WORD $0xc108 // orb %al, %cl
	WORD $0x4d88; BYTE $0xd7 // movb %cl, -41(%rbp)
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	QUAD $0x0000000095048d48 // leaq (,%rdx,4), %rax
	WORD $0x8948; BYTE $0xcb // movq %rcx, %rbx
	WORD $0x8949; BYTE $0xce // movq %rcx, %r14
	WORD $0x2948; BYTE $0xc3 // subq %rax, %rbx
	WORD $0x894c; BYTE $0xd9 // movq %r11, %rcx
	WORD $0x294c; BYTE $0xf9 // subq %r15, %rcx
	LONG $0x588d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -424(%rbp)
	WORD $0x894d; BYTE $0xc1 // movq %r8, %r9
	LONG $0xcfaf0f4c // imulq %rdi, %r9
	WORD $0x894c; BYTE $0xc8 // movq %r9, %rax
	LONG $0xc6af0f48 // imulq %rsi, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x58858948; WORD $0xffff; BYTE $0xff // movq %rax, -168(%rbp)
	LONG $0x28148d4e // leaq (%rax,%r13), %r10
	LONG $0x4895894c; WORD $0xffff; BYTE $0xff // movq %r10, -184(%rbp)
	WORD $0x894d; BYTE $0xe3 // movq %r12, %r11
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	WORD $0x294c; BYTE $0xd0 // subq %r10, %rax
	LONG $0x90858948; WORD $0xfffe; BYTE $0xff // movq %rax, -368(%rbp)
	LONG $0xdfaf0f48 // imulq %rdi, %rbx
	LONG $0x889d8948; WORD $0xfffe; BYTE $0xff // movq %rbx, -376(%rbp)
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	WORD $0xf748; BYTE $0xd8 // negq %rax
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x188d894c; WORD $0xffff; BYTE $0xff // movq %r9, -232(%rbp)
	LONG $0xd7af0f48 // imulq %rdi, %rdx
	LONG $0x02e2c148 // shlq $2, %rdx
	LONG $0x10958948; WORD $0xffff; BYTE $0xff // movq %rdx, -240(%rbp)
	WORD $0x894d; BYTE $0xc4 // movq %r8, %r12
	LONG $0xe6af0f4c // imulq %rsi, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0xbc1c8d4b // leaq (%r12,%r15,4), %rbx
	LONG $0xdfaf0f48 // imulq %rdi, %rbx
	LONG $0xff578d48 // leaq -1(%rdi), %rdx
	WORD $0x894d; BYTE $0xc2 // movq %r8, %r10
	LONG $0xd2af0f4c // imulq %rdx, %r10
	LONG $0x06e2c149 // shlq $6, %r10
	WORD $0x014c; BYTE $0xeb // addq %r13, %rbx
	LONG $0x789d8948; WORD $0xfffe; BYTE $0xff // movq %rbx, -392(%rbp)
	WORD $0x014d; BYTE $0xda // addq %r11, %r10
	LONG $0x8095894c; WORD $0xfffe; BYTE $0xff // movq %r10, -384(%rbp)
	LONG $0xc0d0694d; WORD $0x0001; BYTE $0x00 // imulq $448, %r8, %r10
	LONG $0xc875894c // movq %r14, -56(%rbp)
	WORD $0x854d; BYTE $0xf6 // testq %r14, %r14
	LONG $0xc6490f49 // cmovnsq %r14, %rax
	WORD $0xf748; BYTE $0xe2 // mulq %rdx
	LONG $0xd645900f // seto -42(%rbp)
	LONG $0x08858948; WORD $0xfffe; BYTE $0xff // movq %rax, -504(%rbp)
	WORD $0xf748; BYTE $0xd8 // negq %rax
	LONG $0x10858948; WORD $0xfffe; BYTE $0xff // movq %rax, -496(%rbp)
	QUAD $0xfffffffffff8b848; WORD $0x7fff // movabsq $9223372036854775800, %rax
	WORD $0x2148; BYTE $0xf8 // andq %rdi, %rax
	LONG $0x28858948; WORD $0xffff; BYTE $0xff // movq %rax, -216(%rbp)
	WORD $0x8944; BYTE $0xf8 // movl %r15d, %eax
	WORD $0xe083; BYTE $0x07 // andl $7, %eax
	LONG $0x50858948; WORD $0xffff; BYTE $0xff // movq %rax, -176(%rbp)
	LONG $0xf8e18348 // andq $-8, %rcx
	LONG $0x408d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -192(%rbp)
	WORD $0x014d; BYTE $0xda // addq %r11, %r10
	WORD $0x894c; BYTE $0xd9 // movq %r11, %rcx
	LONG $0xf7af0f48 // imulq %rdi, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x40c68348 // addq $64, %rsi
	LONG $0xf0af0f49 // imulq %r8, %rsi
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0x09e0c148 // shlq $9, %rax
	LONG $0xa0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -352(%rbp)
	LONG $0xb0558b48 // movq -80(%rbp), %rdx
	WORD $0x014c; BYTE $0xda // addq %r11, %rdx
	LONG $0xb85d8b4c // movq -72(%rbp), %r11
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	LONG $0xa8758b4c // movq -88(%rbp), %r14
	WORD $0x0149; BYTE $0xce // addq %rcx, %r14
	LONG $0xa04d8b4c // movq -96(%rbp), %r9
	WORD $0x0149; BYTE $0xc9 // addq %rcx, %r9
	LONG $0x98458b4c // movq -104(%rbp), %r8
	WORD $0x0149; BYTE $0xc8 // addq %rcx, %r8
	WORD $0x8948; BYTE $0xf8 // movq %rdi, %rax
	LONG $0x05e0c148 // shlq $5, %rax
	LONG $0xd8858948; WORD $0xfffd; BYTE $0xff // movq %rax, -552(%rbp)
	LONG $0x70a5894c; WORD $0xfffe; BYTE $0xff // movq %r12, -400(%rbp)
	LONG $0x24448d49; BYTE $0x20 // leaq 32(%r12), %rax
	LONG $0xc7af0f48 // imulq %rdi, %rax
	LONG $0x281c8d4a // leaq (%rax,%r13), %rbx
	LONG $0xc0c38148; WORD $0x0000; BYTE $0x00 // addq $192, %rbx
	LONG $0x58858b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rax
	WORD $0x014c; BYTE $0xe8 // addq %r13, %rax
	LONG $0x10c08348 // addq $16, %rax
	LONG $0x30858948; WORD $0xffff; BYTE $0xff // movq %rax, -208(%rbp)
	WORD $0x014c; BYTE $0xee // addq %r13, %rsi
	WORD $0x894c; BYTE $0xf8 // movq %r15, %rax
	LONG $0xf8e08348 // andq $-8, %rax
	LONG $0x98858948; WORD $0xfffe; BYTE $0xff // movq %rax, -360(%rbp)
	QUAD $0x00000000bd248d4c // leaq (,%rdi,4), %r12
	LONG $0x40858b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rax
	WORD $0x014c; BYTE $0xf8 // addq %r15, %rax
	LONG $0x60858948; WORD $0xfffe; BYTE $0xff // movq %rax, -416(%rbp)
	LONG $0x2095894c; WORD $0xffff; BYTE $0xff // movq %r10, -224(%rbp)
	LONG $0x5895894c; WORD $0xffff; BYTE $0xff // movq %r10, -168(%rbp)
	LONG $0xb0558948 // movq %rdx, -80(%rbp)
	LONG $0xe0958948; WORD $0xfffd; BYTE $0xff // movq %rdx, -544(%rbp)
	LONG $0xb85d894c // movq %r11, -72(%rbp)
	LONG $0xe89d894c; WORD $0xfffd; BYTE $0xff // movq %r11, -536(%rbp)
	LONG $0xa875894c // movq %r14, -88(%rbp)
	LONG $0xf0b5894c; WORD $0xfffd; BYTE $0xff // movq %r14, -528(%rbp)
	LONG $0xa04d894c // movq %r9, -96(%rbp)
	LONG $0xf88d894c; WORD $0xfffd; BYTE $0xff // movq %r9, -520(%rbp)
	LONG $0xd085894c; WORD $0xfffd; BYTE $0xff // movq %r8, -560(%rbp)
	WORD $0x894d; BYTE $0xc2 // movq %r8, %r10
	LONG $0xc85d8b4c // movq -56(%rbp), %r11
	LONG $0x19048d4a // leaq (%rcx,%r11), %rax
	LONG $0x38858948; WORD $0xffff; BYTE $0xff // movq %rax, -200(%rbp)
	LONG $0x00858948; WORD $0xfffe; BYTE $0xff // movq %rax, -512(%rbp)
	LONG $0xb9048d4a // leaq (%rcx,%r15,4), %rax
	LONG $0x08858948; WORD $0xffff; BYTE $0xff // movq %rax, -248(%rbp)
	WORD $0xd231 // xorl %edx, %edx
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0x488d8b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r9
	QUAD $0x000000009045c748 // movq $0, -112(%rbp)
	WORD $0x894d; BYTE $0xd6 // movq %r10, %r14
	WORD $0x894d; BYTE $0xda // movq %r11, %r10
	LONG $0xf0bd894c; WORD $0xfffe; BYTE $0xff // movq %r15, -272(%rbp)
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0xa88d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -344(%rbp)
	LONG $0x0000a0e9; BYTE $0x00 // jmp .LBB48_3
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB48_2:
	LONG $0x905d8b4c // movq -112(%rbp), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x188d8b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rcx
	LONG $0x80458b4c // movq -128(%rbp), %r8
	WORD $0x0149; BYTE $0xc8 // addq %rcx, %r8
	LONG $0x20958b48; WORD $0xfffe; BYTE $0xff // movq -480(%rbp), %rdx
	WORD $0x0148; BYTE $0xca // addq %rcx, %rdx
	LONG $0x10858b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rax
	LONG $0x288d8b4c; WORD $0xfffe; BYTE $0xff // movq -472(%rbp), %r9
	WORD $0x0149; BYTE $0xc1 // addq %rax, %r9
	LONG $0x189d8b48; WORD $0xfffe; BYTE $0xff // movq -488(%rbp), %rbx
	WORD $0x0148; BYTE $0xc3 // addq %rax, %rbx
	LONG $0x208d0148; WORD $0xffff; BYTE $0xff // addq %rcx, -224(%rbp)
	LONG $0xb84d0148 // addq %rcx, -72(%rbp)
	LONG $0xa04d0148 // addq %rcx, -96(%rbp)
	LONG $0x98758b4c // movq -104(%rbp), %r14
	WORD $0x0149; BYTE $0xce // addq %rcx, %r14
	LONG $0xb04d0148 // addq %rcx, -80(%rbp)
	LONG $0xa84d0148 // addq %rcx, -88(%rbp)
	LONG $0x388d0148; WORD $0xffff; BYTE $0xff // addq %rcx, -200(%rbp)
	LONG $0x30850148; WORD $0xffff; BYTE $0xff // addq %rax, -208(%rbp)
	LONG $0xf8ad8b4c; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %r13
	WORD $0x0149; BYTE $0xc5 // addq %rax, %r13
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0x088d0148; WORD $0xffff; BYTE $0xff // addq %rcx, -248(%rbp)
	LONG $0x905d894c // movq %r11, -112(%rbp)
	LONG $0x489d3b4c; WORD $0xfffe; BYTE $0xff // cmpq -440(%rbp), %r11
	LONG $0xa8858b48; WORD $0xfffe; BYTE $0xff // movq -344(%rbp), %rax
	LONG $0x07ae840f; WORD $0x0000 // je .LBB48_53
	// .LBB48_3:
	LONG $0x01ff8348 // cmpq $1, %rdi
	LONG $0x8045894c // movq %r8, -128(%rbp)
	LONG $0x288d894c; WORD $0xfffe; BYTE $0xff // movq %r9, -472(%rbp)
	LONG $0xf8ad894c; WORD $0xfffe; BYTE $0xff // movq %r13, -264(%rbp)
	LONG $0x9875894c // movq %r14, -104(%rbp)
	LONG $0x189d8948; WORD $0xfffe; BYTE $0xff // movq %rbx, -488(%rbp)
	LONG $0x20958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -480(%rbp)
	WORD $0x1475 // jne .LBB48_6
	LONG $0x10ff8349 // cmpq $16, %r15
	LONG $0x03aa8d0f; WORD $0x0000 // jge .LBB48_23
	WORD $0xc931 // xorl %ecx, %ecx
	LONG $0x0003e1e9; BYTE $0x00 // jmp .LBB48_25
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_6:
	LONG $0x00b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -256(%rbp)
	LONG $0x08ff8349 // cmpq $8, %r15
	LONG $0x044f8d0f; WORD $0x0000 // jge .LBB48_31
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	// .LBB48_8:
	WORD $0x8948; BYTE $0xd3 // movq %rdx, %rbx
	WORD $0x394d; BYTE $0xfb // cmpq %r15, %r11
	LONG $0xc8558b4c // movq -56(%rbp), %r10
	LONG $0x00b58b48; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %rsi
	LONG $0x80558b48 // movq -128(%rbp), %rdx
	LONG $0x06928d0f; WORD $0x0000 // jge .LBB48_45
	LONG $0x10858b4c; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %r8
	LONG $0x904d8b48 // movq -112(%rbp), %rcx
	LONG $0xc1af0f4c // imulq %rcx, %r8
	LONG $0x48858b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rax
	LONG $0x000c8d4e // leaq (%rax,%r8), %r9
	LONG $0x7885034c; WORD $0xfffe; BYTE $0xff // addq -392(%rbp), %r8
	LONG $0x3085894c; WORD $0xfffe; BYTE $0xff // movq %r8, -464(%rbp)
	LONG $0x18858b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	QUAD $0x000000009d048d4e // leaq (,%r11,4), %r8
	WORD $0x894d; BYTE $0xe6 // movq %r12, %r14
	LONG $0xf3af0f4d // imulq %r11, %r14
	WORD $0x014d; BYTE $0xf1 // addq %r14, %r9
	LONG $0x388d894c; WORD $0xfffe; BYTE $0xff // movq %r9, -456(%rbp)
	LONG $0x030c8d48 // leaq (%rbx,%rax), %rcx
	LONG $0x990c8d4e // leaq (%rcx,%r11,4), %r9
	LONG $0x80850348; WORD $0xfffe; BYTE $0xff // addq -384(%rbp), %rax
	LONG $0x981c8d4a // leaq (%rax,%r11,4), %rbx
	LONG $0x30b5034c; WORD $0xffff; BYTE $0xff // addq -208(%rbp), %r14
	LONG $0x70858b48; WORD $0xfffe; BYTE $0xff // movq -400(%rbp), %rax
	LONG $0x982c8d4e // leaq (%rax,%r11,4), %r13
	LONG $0xefaf0f4c // imulq %rdi, %r13
	LONG $0xf8ad034c; WORD $0xfffe; BYTE $0xff // addq -264(%rbp), %r13
	LONG $0x9a048d4a // leaq (%rdx,%r11,4), %rax
	LONG $0x88458948 // movq %rax, -120(%rbp)
	LONG $0xb0958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -336(%rbp)
	LONG $0x38858b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rax
	LONG $0xb8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -328(%rbp)
	LONG $0xa8458b48 // movq -88(%rbp), %rax
	LONG $0xc0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -320(%rbp)
	LONG $0xb0458b48 // movq -80(%rbp), %rax
	LONG $0xc8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -312(%rbp)
	LONG $0x98458b48 // movq -104(%rbp), %rax
	LONG $0xd0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -304(%rbp)
	LONG $0xa0458b48 // movq -96(%rbp), %rax
	LONG $0xd8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -296(%rbp)
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	LONG $0xe0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -288(%rbp)
	LONG $0x20858b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rax
	LONG $0xe8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -280(%rbp)
	WORD $0xc031 // xorl %eax, %eax
	LONG $0x6885894c; WORD $0xfffe; BYTE $0xff // movq %r8, -408(%rbp)
	LONG $0x708d894c; WORD $0xffff; BYTE $0xff // movq %r9, -144(%rbp)
	LONG $0x789d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -136(%rbp)
	WORD $0x68eb // jmp .LBB48_11
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_10:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	WORD $0xff48; BYTE $0xc0 // incq %rax
	QUAD $0x04fffffee8858348 // addq $4, -280(%rbp)
	QUAD $0x04fffffee0858348 // addq $4, -288(%rbp)
	QUAD $0x04fffffed8858348 // addq $4, -296(%rbp)
	QUAD $0x04fffffed0858348 // addq $4, -304(%rbp)
	QUAD $0x04fffffec8858348 // addq $4, -312(%rbp)
	QUAD $0x04fffffec0858348 // addq $4, -320(%rbp)
	QUAD $0x04fffffeb8858348 // addq $4, -328(%rbp)
	QUAD $0x04fffffeb0858348 // addq $4, -336(%rbp)
	WORD $0x014d; BYTE $0xe6 // addq %r12, %r14
	WORD $0x014d; BYTE $0xe5 // addq %r12, %r13
	LONG $0x88458348; BYTE $0x04 // addq $4, -120(%rbp)
	WORD $0x394d; BYTE $0xfb // cmpq %r15, %r11
	LONG $0x0533840f; WORD $0x0000 // je .LBB48_45
	// .LBB48_11:
	LONG $0x81148d49 // leaq (%r9,%rax,4), %rdx
	LONG $0x68858948; WORD $0xffff; BYTE $0xff // movq %rax, -152(%rbp)
	LONG $0x830c8d48 // leaq (%rbx,%rax,4), %rcx
	WORD $0x3948; BYTE $0xca // cmpq %rcx, %rdx
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0xc2420f48 // cmovbq %rdx, %rax
	LONG $0xca470f48 // cmovaq %rdx, %rcx
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	LONG $0xff798e0f; WORD $0xffff // jle .LBB48_10
	LONG $0xc06d894c // movq %r13, -64(%rbp)
	LONG $0x28ff8348 // cmpq $40, %rdi
	WORD $0x0f73 // jae .LBB48_14
	WORD $0xc031 // xorl %eax, %eax
	LONG $0x000079e9; BYTE $0x00 // jmp .LBB48_17
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB48_14:
	WORD $0x894c; BYTE $0xd3 // movq %r10, %rbx
	LONG $0x08858b4c; WORD $0xfffe; BYTE $0xff // movq -504(%rbp), %r8
	LONG $0x02148d4e // leaq (%rdx,%r8), %r10
	LONG $0x10858b4c; WORD $0xfffe; BYTE $0xff // movq -496(%rbp), %r8
	WORD $0x0149; BYTE $0xd0 // addq %rdx, %r8
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0x3949; BYTE $0xd2 // cmpq %rdx, %r10
	LONG $0xc1920f41 // setb %r9b
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	WORD $0x3949; BYTE $0xd0 // cmpq %rdx, %r8
	LONG $0xc2970f41 // seta %r10b
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0xca480f45 // cmovsl %r10d, %r9d
	LONG $0xd64d0a44 // orb -42(%rbp), %r9b
	WORD $0x2475 // jne .LBB48_16
	LONG $0x04c18348 // addq $4, %rcx
	WORD $0x854d; BYTE $0xe4 // testq %r12, %r12
	WORD $0x980f; BYTE $0xc2 // sets %dl
	LONG $0x388d3948; WORD $0xfffe; BYTE $0xff // cmpq %rcx, -456(%rbp)
	WORD $0x920f; BYTE $0xc1 // setb %cl
	LONG $0x30853b48; WORD $0xfffe; BYTE $0xff // cmpq -464(%rbp), %rax
	WORD $0x920f; BYTE $0xc0 // setb %al
	WORD $0xc820 // andb %cl, %al
	WORD $0xd008 // orb %dl, %al
	WORD $0x3e74 // je .LBB48_20
	// .LBB48_16:
	WORD $0xc031 // xorl %eax, %eax
	LONG $0xc8558b4c // movq -56(%rbp), %r10
	LONG $0x708d8b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r9
	LONG $0x789d8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rbx
	// .LBB48_17:
	LONG $0xc06d8b4c // movq -64(%rbp), %r13
	// .LBB48_18:
	WORD $0x894c; BYTE $0xd1 // movq %r10, %rcx
	LONG $0xc8af0f48 // imulq %rax, %rcx
	LONG $0x884d0348 // addq -120(%rbp), %rcx
	// .LBB48_19:
	LONG $0x107ac1c4; WORD $0x8544; BYTE $0x00 // vmovss (%r13,%rax,4), %xmm0
	LONG $0x0111fac5 // vmovss %xmm0, (%rcx)
	WORD $0xff48; BYTE $0xc0 // incq %rax
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x3948; BYTE $0xc7 // cmpq %rax, %rdi
	WORD $0xea75 // jne .LBB48_19
	LONG $0xfffec5e9; BYTE $0xff // jmp .LBB48_10
	// .LBB48_20:
	LONG $0x609d894c; WORD $0xffff; BYTE $0xff // movq %r11, -160(%rbp)
	LONG $0x40b5894c; WORD $0xfffe; BYTE $0xff // movq %r14, -448(%rbp)
	WORD $0x894d; BYTE $0xf2 // movq %r14, %r10
	LONG $0xb0858b48; WORD $0xfffe; BYTE $0xff // movq -336(%rbp), %rax
	LONG $0x28b58b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rsi
	LONG $0xb8ad8b4c; WORD $0xfffe; BYTE $0xff // movq -328(%rbp), %r13
	LONG $0xc0bd8b4c; WORD $0xfffe; BYTE $0xff // movq -320(%rbp), %r15
	LONG $0xc88d8b4c; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %r9
	LONG $0xd09d8b48; WORD $0xfffe; BYTE $0xff // movq -304(%rbp), %rbx
	LONG $0xd88d8b48; WORD $0xfffe; BYTE $0xff // movq -296(%rbp), %rcx
	LONG $0xe0958b48; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %rdx
	LONG $0xe8b58b4c; WORD $0xfffe; BYTE $0xff // movq -280(%rbp), %r14
	LONG $0xa09d8b4c; WORD $0xfffe; BYTE $0xff // movq -352(%rbp), %r11
	LONG $0x68858b4c; WORD $0xfffe; BYTE $0xff // movq -408(%rbp), %r8
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_21:
	LONG $0x107ac1c4; WORD $0xf042 // vmovss -16(%r10), %xmm0
	LONG $0x107ac1c4; WORD $0xf44a // vmovss -12(%r10), %xmm1
	LONG $0x107ac1c4; WORD $0xf852 // vmovss -8(%r10), %xmm2
	LONG $0x107ac1c4; WORD $0xfc5a // vmovss -4(%r10), %xmm3
	LONG $0x107ac1c4; BYTE $0x22 // vmovss (%r10), %xmm4
	LONG $0x107ac1c4; WORD $0x046a // vmovss 4(%r10), %xmm5
	LONG $0x107ac1c4; WORD $0x0872 // vmovss 8(%r10), %xmm6
	LONG $0x107ac1c4; WORD $0x0c7a // vmovss 12(%r10), %xmm7
	LONG $0x117aa1c4; WORD $0x0004 // vmovss %xmm0, (%rax,%r8)
	LONG $0x117a81c4; WORD $0x054c; BYTE $0x00 // vmovss %xmm1, (%r13,%r8)
	LONG $0x117a81c4; WORD $0x0714 // vmovss %xmm2, (%r15,%r8)
	LONG $0x117a81c4; WORD $0x011c // vmovss %xmm3, (%r9,%r8)
	LONG $0x117aa1c4; WORD $0x0324 // vmovss %xmm4, (%rbx,%r8)
	LONG $0x117aa1c4; WORD $0x012c // vmovss %xmm5, (%rcx,%r8)
	LONG $0x117aa1c4; WORD $0x0234 // vmovss %xmm6, (%rdx,%r8)
	LONG $0x117a81c4; WORD $0x063c // vmovss %xmm7, (%r14,%r8)
	WORD $0x014d; BYTE $0xde // addq %r11, %r14
	WORD $0x014c; BYTE $0xda // addq %r11, %rdx
	WORD $0x014c; BYTE $0xd9 // addq %r11, %rcx
	WORD $0x014c; BYTE $0xdb // addq %r11, %rbx
	WORD $0x014d; BYTE $0xd9 // addq %r11, %r9
	WORD $0x014d; BYTE $0xdf // addq %r11, %r15
	WORD $0x014d; BYTE $0xdd // addq %r11, %r13
	WORD $0x014c; BYTE $0xd8 // addq %r11, %rax
	LONG $0x20c28349 // addq $32, %r10
	LONG $0xf8c68348 // addq $-8, %rsi
	LONG $0xff7a850f; WORD $0xffff // jne .LBB48_21
	LONG $0x288d8b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rcx
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x3948; BYTE $0xcf // cmpq %rcx, %rdi
	LONG $0x00b58b48; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %rsi
	LONG $0xf0bd8b4c; WORD $0xfffe; BYTE $0xff // movq -272(%rbp), %r15
	LONG $0xc8558b4c // movq -56(%rbp), %r10
	LONG $0x609d8b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r11
	LONG $0x40b58b4c; WORD $0xfffe; BYTE $0xff // movq -448(%rbp), %r14
	LONG $0x708d8b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r9
	LONG $0x789d8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rbx
	LONG $0xc06d8b4c // movq -64(%rbp), %r13
	LONG $0xfd95840f; WORD $0xffff // je .LBB48_10
	LONG $0xfffea5e9; BYTE $0xff // jmp .LBB48_18
	// .LBB48_23:
	WORD $0xc031 // xorl %eax, %eax
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB48_24:
	LONG $0x860c180f // prefetcht0 (%rsi,%rax,4)
	LONG $0x107cc1c4; WORD $0x8104 // vmovups (%r9,%rax,4), %ymm0
	LONG $0x117cc1c4; WORD $0x8004 // vmovups %ymm0, (%r8,%rax,4)
	LONG $0x107cc1c4; WORD $0x8144; BYTE $0x20 // vmovups 32(%r9,%rax,4), %ymm0
	LONG $0x117cc1c4; WORD $0x8044; BYTE $0x20 // vmovups %ymm0, 32(%r8,%rax,4)
	LONG $0x10488d48 // leaq 16(%rax), %rcx
	LONG $0x20c08348 // addq $32, %rax
	WORD $0x394c; BYTE $0xf8 // cmpq %r15, %rax
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0xd27e // jle .LBB48_24
	// .LBB48_25:
	WORD $0x894c; BYTE $0xf8 // movq %r15, %rax
	WORD $0x2948; BYTE $0xc8 // subq %rcx, %rax
	LONG $0x02da8e0f; WORD $0x0000 // jle .LBB48_45
	LONG $0x08f88348 // cmpq $8, %rax
	LONG $0x02ad820f; WORD $0x0000 // jb .LBB48_43
	LONG $0x88958b48; WORD $0xfffe; BYTE $0xff // movq -376(%rbp), %rdx
	LONG $0x55af0f48; BYTE $0x90 // imulq -112(%rbp), %rdx
	LONG $0x90950348; WORD $0xfffe; BYTE $0xff // addq -368(%rbp), %rdx
	LONG $0x80fa8148; WORD $0x0000; BYTE $0x00 // cmpq $128, %rdx
	LONG $0x0288820f; WORD $0x0000 // jb .LBB48_42
	LONG $0x50852b48; WORD $0xffff; BYTE $0xff // subq -176(%rbp), %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0x98958b48; WORD $0xfffe; BYTE $0xff // movq -360(%rbp), %rdx
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_29:
	LONG $0x107cc1c4; WORD $0x8904 // vmovups (%r9,%rcx,4), %ymm0
	LONG $0x117cc1c4; WORD $0x8804 // vmovups %ymm0, (%r8,%rcx,4)
	LONG $0x08c18348 // addq $8, %rcx
	WORD $0x3948; BYTE $0xca // cmpq %rcx, %rdx
	WORD $0xeb75 // jne .LBB48_29
	QUAD $0x00ffffff50bd8348 // cmpq $0, -176(%rbp)
	LONG $0x025d850f; WORD $0x0000 // jne .LBB48_44
	LONG $0x00026ce9; BYTE $0x00 // jmp .LBB48_45
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB48_31:
	LONG $0x000008b9; BYTE $0x00 // movl $8, %ecx
	WORD $0x894c; BYTE $0xc6 // movq %r8, %rsi
	WORD $0x8949; BYTE $0xd6 // movq %rdx, %r14
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	WORD $0x34eb // jmp .LBB48_33
	// .LBB48_32:
	LONG $0x609d8b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r11
	LONG $0x084b8d49 // leaq 8(%r11), %rcx
	LONG $0x20c68349 // addq $32, %r14
	LONG $0xd8858b48; WORD $0xfffd; BYTE $0xff // movq -552(%rbp), %rax
	WORD $0x0149; BYTE $0xc1 // addq %rax, %r9
	LONG $0x885d8b48 // movq -120(%rbp), %rbx
	WORD $0x0148; BYTE $0xc3 // addq %rax, %rbx
	LONG $0x20c68348 // addq $32, %rsi
	WORD $0x394c; BYTE $0xf9 // cmpq %r15, %rcx
	LONG $0xa8958b48; WORD $0xfffe; BYTE $0xff // movq -344(%rbp), %rdx
	LONG $0xfb738f0f; WORD $0xffff // jg .LBB48_8
	// .LBB48_33:
	LONG $0x68b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -152(%rbp)
	LONG $0x608d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -160(%rbp)
	LONG $0x08ff8348 // cmpq $8, %rdi
	LONG $0x885d8948 // movq %rbx, -120(%rbp)
	LONG $0xc075894c // movq %r14, -64(%rbp)
	WORD $0x107d // jge .LBB48_35
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	LONG $0x000165e9; BYTE $0x00 // jmp .LBB48_37
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB48_35:
	WORD $0x8949; BYTE $0xdb // movq %rbx, %r11
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	LONG $0xe09d8b48; WORD $0xfffd; BYTE $0xff // movq -544(%rbp), %rbx
	LONG $0xe8958b4c; WORD $0xfffd; BYTE $0xff // movq -536(%rbp), %r10
	LONG $0xf0858b4c; WORD $0xfffd; BYTE $0xff // movq -528(%rbp), %r8
	LONG $0xf8858b48; WORD $0xfffd; BYTE $0xff // movq -520(%rbp), %rax
	LONG $0x00b58b48; WORD $0xfffe; BYTE $0xff // movq -512(%rbp), %rsi
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_36:
	LONG $0xb90c8d4b // leaq (%r9,%r15,4), %rcx
	LONG $0x0410fcc5; BYTE $0xb9 // vmovups (%rcx,%rdi,4), %ymm0
	WORD $0x8949; BYTE $0xd5 // movq %rdx, %r13
	LONG $0x24148d4b // leaq (%r12,%r12), %rdx
	LONG $0x0c10fcc5; BYTE $0xf9 // vmovups (%rcx,%rdi,8), %ymm1
	WORD $0x0148; BYTE $0xd1 // addq %rdx, %rcx
	LONG $0x1410fcc5; BYTE $0xb9 // vmovups (%rcx,%rdi,4), %ymm2
	WORD $0x0148; BYTE $0xca // addq %rcx, %rdx
	LONG $0x1c10fcc5; BYTE $0xf9 // vmovups (%rcx,%rdi,8), %ymm3
	QUAD $0xffffff408b180f41 // prefetcht0 -192(%r11)
	LONG $0x4b180f41; BYTE $0x80 // prefetcht0 -128(%r11)
	LONG $0x4b180f41; BYTE $0xc0 // prefetcht0 -64(%r11)
	LONG $0x0b180f41 // prefetcht0 (%r11)
	LONG $0x107c81c4; WORD $0xb924 // vmovups (%r9,%r15,4), %ymm4
	LONG $0x2c10fcc5; BYTE $0xba // vmovups (%rdx,%rdi,4), %ymm5
	LONG $0xba0c8d48 // leaq (%rdx,%rdi,4), %rcx
	WORD $0x894c; BYTE $0xea // movq %r13, %rdx
	LONG $0x107cc1c4; WORD $0x0c34 // vmovups (%r12,%rcx), %ymm6
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	LONG $0x107cc1c4; WORD $0x0c3c // vmovups (%r12,%rcx), %ymm7
	LONG $0xc0145cc5 // vunpcklps %ymm0, %ymm4, %ymm8
	LONG $0xc015dcc5 // vunpckhps %ymm0, %ymm4, %ymm0
	LONG $0xe214f4c5 // vunpcklps %ymm2, %ymm1, %ymm4
	LONG $0xca15f4c5 // vunpckhps %ymm2, %ymm1, %ymm1
	LONG $0xd514e4c5 // vunpcklps %ymm5, %ymm3, %ymm2
	LONG $0xdd15e4c5 // vunpckhps %ymm5, %ymm3, %ymm3
	LONG $0xef14ccc5 // vunpcklps %ymm7, %ymm6, %ymm5
	LONG $0xf715ccc5 // vunpckhps %ymm7, %ymm6, %ymm6
	LONG $0xfc14bdc5 // vunpcklpd %ymm4, %ymm8, %ymm7
	LONG $0xe415bdc5 // vunpckhpd %ymm4, %ymm8, %ymm4
	LONG $0xc1147dc5 // vunpcklpd %ymm1, %ymm0, %ymm8
	LONG $0xc115fdc5 // vunpckhpd %ymm1, %ymm0, %ymm0
	LONG $0xcd14edc5 // vunpcklpd %ymm5, %ymm2, %ymm1
	LONG $0xd515edc5 // vunpckhpd %ymm5, %ymm2, %ymm2
	LONG $0xee14e5c5 // vunpcklpd %ymm6, %ymm3, %ymm5
	LONG $0xde15e5c5 // vunpckhpd %ymm6, %ymm3, %ymm3
	LONG $0x1845e3c4; WORD $0x01f1 // vinsertf128 $1, %xmm1, %ymm7, %ymm6
	LONG $0x117c81c4; WORD $0x3574; BYTE $0x00 // vmovups %ymm6, (%r13,%r14)
	LONG $0x0645e3c4; WORD $0x31c9 // vperm2f128 $49, %ymm1, %ymm7, %ymm1
	LONG $0xd08d8b48; WORD $0xfffd; BYTE $0xff // movq -560(%rbp), %rcx
	LONG $0x117ca1c4; WORD $0x310c // vmovups %ymm1, (%rcx,%r14)
	LONG $0x185de3c4; WORD $0x01ca // vinsertf128 $1, %xmm2, %ymm4, %ymm1
	LONG $0x117ca1c4; WORD $0x360c // vmovups %ymm1, (%rsi,%r14)
	LONG $0x065de3c4; WORD $0x31ca // vperm2f128 $49, %ymm2, %ymm4, %ymm1
	LONG $0x117ca1c4; WORD $0x300c // vmovups %ymm1, (%rax,%r14)
	LONG $0x183de3c4; WORD $0x01cd // vinsertf128 $1, %xmm5, %ymm8, %ymm1
	LONG $0x117c81c4; WORD $0x300c // vmovups %ymm1, (%r8,%r14)
	LONG $0x063de3c4; WORD $0x31cd // vperm2f128 $49, %ymm5, %ymm8, %ymm1
	LONG $0x117c81c4; WORD $0x320c // vmovups %ymm1, (%r10,%r14)
	LONG $0x187de3c4; WORD $0x01cb // vinsertf128 $1, %xmm3, %ymm0, %ymm1
	LONG $0x117ca1c4; WORD $0x330c // vmovups %ymm1, (%rbx,%r14)
	LONG $0x067de3c4; WORD $0x31c3 // vperm2f128 $49, %ymm3, %ymm0, %ymm0
	LONG $0x588d8b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rcx
	LONG $0x117ca1c4; WORD $0x3104 // vmovups %ymm0, (%rcx,%r14)
	LONG $0x086f8d4d // leaq 8(%r15), %r13
	LONG $0x10c78349 // addq $16, %r15
	LONG $0xa0b5034c; WORD $0xfffe; BYTE $0xff // addq -352(%rbp), %r14
	LONG $0x00c38149; WORD $0x0001; BYTE $0x00 // addq $256, %r11
	WORD $0x3949; BYTE $0xff // cmpq %rdi, %r15
	WORD $0x894d; BYTE $0xef // movq %r13, %r15
	LONG $0xfed38e0f; WORD $0xffff // jle .LBB48_36
	// .LBB48_37:
	WORD $0x3949; BYTE $0xfd // cmpq %rdi, %r13
	LONG $0xf0bd8b4c; WORD $0xfffe; BYTE $0xff // movq -272(%rbp), %r15
	LONG $0x68b58b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rsi
	LONG $0xc0758b4c // movq -64(%rbp), %r14
	LONG $0xfe288d0f; WORD $0xffff // jge .LBB48_32
	LONG $0xa90c8d4b // leaq (%r9,%r13,4), %rcx
	LONG $0xc8558b48 // movq -56(%rbp), %rdx
	LONG $0xd5af0f49 // imulq %r13, %rdx
	WORD $0x0148; BYTE $0xf2 // addq %rsi, %rdx
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_39:
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x8949; BYTE $0xcb // movq %rcx, %r11
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB48_40:
	LONG $0x107ac1c4; BYTE $0x03 // vmovss (%r11), %xmm0
	LONG $0x117aa1c4; WORD $0x8204 // vmovss %xmm0, (%rdx,%r8,4)
	WORD $0x014d; BYTE $0xe3 // addq %r12, %r11
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x08f88349 // cmpq $8, %r8
	WORD $0xe975 // jne .LBB48_40
	WORD $0xff49; BYTE $0xc5 // incq %r13
	LONG $0x04c18348 // addq $4, %rcx
	LONG $0xc8550348 // addq -56(%rbp), %rdx
	WORD $0x3949; BYTE $0xfd // cmpq %rdi, %r13
	WORD $0xc975 // jne .LBB48_39
	LONG $0xfffdd4e9; BYTE $0xff // jmp .LBB48_32
	// .LBB48_42:
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x0feb // jmp .LBB48_44
	// .LBB48_43:
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB48_44:
	LONG $0x107ac1c4; WORD $0x8104 // vmovss (%r9,%rax,4), %xmm0
	LONG $0x117ac1c4; WORD $0x8004 // vmovss %xmm0, (%r8,%rax,4)
	WORD $0xff48; BYTE $0xc0 // incq %rax
	WORD $0x3949; BYTE $0xc7 // cmpq %rax, %r15
	WORD $0xec75 // jne .LBB48_44
	// .LBB48_45:
	LONG $0x00d77d80 // cmpb $0, -41(%rbp)
	LONG $0x508d8b4c; WORD $0xfffe; BYTE $0xff // movq -432(%rbp), %r9
	LONG $0x589d8b4c; WORD $0xfffe; BYTE $0xff // movq -424(%rbp), %r11
	LONG $0x409d8b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rbx
	LONG $0x60b58b4c; WORD $0xfffe; BYTE $0xff // movq -416(%rbp), %r14
	LONG $0xf846850f; WORD $0xffff // jne .LBB48_2
	LONG $0x80458b48 // movq -128(%rbp), %rax
	LONG $0x088d8b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rcx
	WORD $0xd231 // xorl %edx, %edx
	WORD $0x19eb // jmp .LBB48_48
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_47:
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0x014c; BYTE $0xd0 // addq %r10, %rax
	WORD $0x3948; BYTE $0xfa // cmpq %rdi, %rdx
	LONG $0xf81e840f; WORD $0xffff // je .LBB48_2
	// .LBB48_48:
	WORD $0x8949; BYTE $0xd0 // movq %rdx, %r8
	LONG $0xc1af0f4d // imulq %r9, %r8
	LONG $0x806d8b4c // movq -128(%rbp), %r13
	QUAD $0x0000000085048d4e // leaq (,%r8,4), %r8
	WORD $0x014d; BYTE $0xe8 // addq %r13, %r8
	LONG $0x107a81c4; WORD $0xb844; BYTE $0xfc // vmovss -4(%r8,%r15,4), %xmm0
	WORD $0x894d; BYTE $0xf8 // movq %r15, %r8
	LONG $0x08fb8349 // cmpq $8, %r11
	WORD $0x2872 // jb .LBB48_52
	LONG $0x187de2c4; BYTE $0xc8 // vbroadcastss %xmm0, %ymm1
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	// .LBB48_50:
	LONG $0x117ca1c4; WORD $0x810c // vmovups %ymm1, (%rcx,%r8,4)
	LONG $0x08c08349 // addq $8, %r8
	WORD $0x394c; BYTE $0xc3 // cmpq %r8, %rbx
	WORD $0xf175 // jne .LBB48_50
	WORD $0x894d; BYTE $0xf0 // movq %r14, %r8
	WORD $0x3949; BYTE $0xdb // cmpq %rbx, %r11
	WORD $0xa974 // je .LBB48_47
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB48_52:
	LONG $0x117aa1c4; WORD $0x8004 // vmovss %xmm0, (%rax,%r8,4)
	WORD $0xff49; BYTE $0xc0 // incq %r8
	WORD $0x394d; BYTE $0xc1 // cmpq %r8, %r9
	WORD $0xf275 // jne .LBB48_52
	WORD $0x90eb // jmp .LBB48_47
	// .LBB48_53:
	LONG $0x08c48148; WORD $0x0002; BYTE $0x00 // addq $520, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// store:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0xb8ec8148; WORD $0x0001; BYTE $0x00 // subq $440, %rsp
	LONG $0x304f8b48 // movq 48(%rdi), %rcx
	LONG $0x504f8b4c // movq 80(%rdi), %r9
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0x04e0c148 // shlq $4, %rax
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	LONG $0xd6af0f48 // imulq %rsi, %rdx
	WORD $0x894d; BYTE $0xcd // movq %r9, %r13
	WORD $0x2949; BYTE $0xd5 // subq %rdx, %r13
	WORD $0x3949; BYTE $0xc5 // cmpq %rax, %r13
	LONG $0xe84d0f4c // cmovgeq %rax, %r13
	LONG $0x58478b48 // movq 88(%rdi), %rax
	LONG $0x70858948; WORD $0xfffe; BYTE $0xff // movq %rax, -400(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x09dd8e0f; WORD $0x0000 // jle .LBB49_44
	WORD $0x894d; BYTE $0xc8 // movq %r9, %r8
	LONG $0x084f8b4c // movq 8(%rdi), %r9
	LONG $0x10578b4c // movq 16(%rdi), %r10
	LONG $0x285f8b48 // movq 40(%rdi), %rbx
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	LONG $0xfbaf0f48 // imulq %rbx, %rdi
	WORD $0x8949; BYTE $0xfb // movq %rdi, %r11
	LONG $0xdeaf0f4c // imulq %rsi, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	WORD $0x014d; BYTE $0xcb // addq %r9, %r11
	WORD $0x894c; BYTE $0xd8 // movq %r11, %rax
	WORD $0x294c; BYTE $0xd0 // subq %r10, %rax
	LONG $0xa0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -352(%rbp)
	QUAD $0x0000000085048d4a // leaq (,%r8,4), %rax
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	WORD $0x294c; BYTE $0xe0 // subq %r12, %rax
	LONG $0xc3af0f48 // imulq %rbx, %rax
	LONG $0xa8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -344(%rbp)
	LONG $0xff538d48 // leaq -1(%rbx), %rdx
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	WORD $0xf748; BYTE $0xd8 // negq %rax
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0xf8bd8948; WORD $0xfffe; BYTE $0xff // movq %rdi, -264(%rbp)
	LONG $0xc3af0f4c // imulq %rbx, %r8
	LONG $0x02e0c149 // shlq $2, %r8
	LONG $0xf085894c; WORD $0xfffe; BYTE $0xff // movq %r8, -272(%rbp)
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0xc6af0f4c // imulq %rsi, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0xa83c8d4b // leaq (%r8,%r13,4), %rdi
	LONG $0xfbaf0f48 // imulq %rbx, %rdi
	WORD $0x8949; BYTE $0xce // movq %rcx, %r14
	LONG $0xf2af0f4c // imulq %rdx, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	WORD $0x014c; BYTE $0xcf // addq %r9, %rdi
	LONG $0x90bd8948; WORD $0xfffe; BYTE $0xff // movq %rdi, -368(%rbp)
	WORD $0x014d; BYTE $0xd6 // addq %r10, %r14
	LONG $0x98b5894c; WORD $0xfffe; BYTE $0xff // movq %r14, -360(%rbp)
	WORD $0x854d; BYTE $0xe4 // testq %r12, %r12
	LONG $0xc4490f49 // cmovnsq %r12, %rax
	WORD $0xf748; BYTE $0xe2 // mulq %rdx
	WORD $0x8949; BYTE $0xc7 // movq %rax, %r15
	WORD $0x900f; BYTE $0xc0 // seto %al
	LONG $0x1c508d49 // leaq 28(%r8), %rdx
	LONG $0xd3af0f48 // imulq %rbx, %rdx
	WORD $0x014c; BYTE $0xca // addq %r9, %rdx
	LONG $0x0c788d49 // leaq 12(%r8), %rdi
	LONG $0xfbaf0f48 // imulq %rbx, %rdi
	WORD $0x014c; BYTE $0xcf // addq %r9, %rdi
	LONG $0x00bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -256(%rbp)
	LONG $0x18788d49 // leaq 24(%r8), %rdi
	LONG $0xfbaf0f48 // imulq %rbx, %rdi
	WORD $0x014c; BYTE $0xcf // addq %r9, %rdi
	LONG $0x08708d4d // leaq 8(%r8), %r14
	LONG $0xf3af0f4c // imulq %rbx, %r14
	WORD $0x014d; BYTE $0xce // addq %r9, %r14
	LONG $0x08b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -248(%rbp)
	LONG $0x14708d4d // leaq 20(%r8), %r14
	LONG $0xf3af0f4c // imulq %rbx, %r14
	WORD $0x014d; BYTE $0xce // addq %r9, %r14
	LONG $0x10b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -240(%rbp)
	LONG $0x10708d4d // leaq 16(%r8), %r14
	LONG $0xf3af0f4c // imulq %rbx, %r14
	WORD $0x014d; BYTE $0xce // addq %r9, %r14
	LONG $0x18b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -232(%rbp)
	LONG $0x04708d4d // leaq 4(%r8), %r14
	LONG $0xf3af0f4c // imulq %rbx, %r14
	WORD $0x014d; BYTE $0xce // addq %r9, %r14
	LONG $0x20b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -224(%rbp)
	LONG $0x20c88349 // orq $32, %r8
	LONG $0xc3af0f4c // imulq %rbx, %r8
	WORD $0x014d; BYTE $0xc8 // addq %r9, %r8
	LONG $0xc0c08149; WORD $0x0000; BYTE $0x00 // addq $192, %r8
	LONG $0x2885894c; WORD $0xffff; BYTE $0xff // movq %r8, -216(%rbp)
	LONG $0xf3af0f48 // imulq %rbx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x40c68348 // addq $64, %rsi
	LONG $0xf1af0f48 // imulq %rcx, %rsi
	WORD $0x014c; BYTE $0xce // addq %r9, %rsi
	WORD $0x894d; BYTE $0xf8 // movq %r15, %r8
	WORD $0xf749; BYTE $0xd8 // negq %r8
	LONG $0x3885894c; WORD $0xfffe; BYTE $0xff // movq %r8, -456(%rbp)
	QUAD $0xfffffffffff8b849; WORD $0x7fff // movabsq $9223372036854775800, %r8
	WORD $0x2149; BYTE $0xd8 // andq %rbx, %r8
	LONG $0x3085894c; WORD $0xffff; BYTE $0xff // movq %r8, -208(%rbp)
	WORD $0x8945; BYTE $0xe8 // movl %r13d, %r8d
	LONG $0x07e08341 // andl $7, %r8d
	LONG $0x7885894c; WORD $0xffff; BYTE $0xff // movq %r8, -136(%rbp)
	WORD $0x8949; BYTE $0xd8 // movq %rbx, %r8
	LONG $0x05e0c149 // shlq $5, %r8
	LONG $0x3085894c; WORD $0xfffe; BYTE $0xff // movq %r8, -464(%rbp)
	WORD $0x8949; BYTE $0xc8 // movq %rcx, %r8
	LONG $0x09e0c149 // shlq $9, %r8
	LONG $0xc0c9694c; WORD $0x0001; BYTE $0x00 // imulq $448, %rcx, %r9
	WORD $0x014d; BYTE $0xd1 // addq %r10, %r9
	LONG $0x388d894c; WORD $0xffff; BYTE $0xff // movq %r9, -200(%rbp)
	LONG $0x490c8d4c // leaq (%rcx,%rcx,2), %r9
	WORD $0x894d; BYTE $0xce // movq %r9, %r14
	LONG $0x07e6c149 // shlq $7, %r14
	WORD $0x014d; BYTE $0xd6 // addq %r10, %r14
	LONG $0x48b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -184(%rbp)
	LONG $0x89348d4c // leaq (%rcx,%rcx,4), %r14
	LONG $0x06e6c149 // shlq $6, %r14
	WORD $0x014d; BYTE $0xd6 // addq %r10, %r14
	LONG $0x50b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -176(%rbp)
	WORD $0x8949; BYTE $0xce // movq %rcx, %r14
	LONG $0x08e6c149 // shlq $8, %r14
	WORD $0x014d; BYTE $0xd6 // addq %r10, %r14
	LONG $0x58b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -168(%rbp)
	LONG $0x06e1c149 // shlq $6, %r9
	WORD $0x014d; BYTE $0xd1 // addq %r10, %r9
	LONG $0x408d894c; WORD $0xffff; BYTE $0xff // movq %r9, -192(%rbp)
	LONG $0x07e1c148 // shlq $7, %rcx
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	LONG $0x608d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -160(%rbp)
	WORD $0x894c; BYTE $0xe9 // movq %r13, %rcx
	LONG $0xf8e18348 // andq $-8, %rcx
	LONG $0xb08d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -336(%rbp)
	QUAD $0x000000009d348d4c // leaq (,%rbx,4), %r14
	LONG $0x220c8d4b // leaq (%r10,%r12), %rcx
	LONG $0x688d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -152(%rbp)
	QUAD $0x000000009845c748 // movq $0, -104(%rbp)
	LONG $0x8095894c; WORD $0xfffe; BYTE $0xff // movq %r10, -384(%rbp)
	LONG $0xc055894c // movq %r10, -64(%rbp)
	LONG $0x889d894c; WORD $0xfffe; BYTE $0xff // movq %r11, -376(%rbp)
	LONG $0xc85d894c // movq %r11, -56(%rbp)
	WORD $0x8949; BYTE $0xfb // movq %rdi, %r11
	LONG $0xe8ad894c; WORD $0xfffe; BYTE $0xff // movq %r13, -280(%rbp)
	LONG $0xb85d8948 // movq %rbx, -72(%rbp)
	LONG $0x70bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -144(%rbp)
	WORD $0x4588; BYTE $0xd7 // movb %al, -41(%rbp)
	LONG $0xb885894c; WORD $0xfffe; BYTE $0xff // movq %r8, -328(%rbp)
	LONG $0x0000bce9; BYTE $0x00 // jmp .LBB49_2
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_43:
	WORD $0x8948; BYTE $0xf9 // movq %rdi, %rcx
	LONG $0x987d8b48 // movq -104(%rbp), %rdi
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	LONG $0xf0858b48; WORD $0xfffe; BYTE $0xff // movq -272(%rbp), %rax
	LONG $0x48958b48; WORD $0xfffe; BYTE $0xff // movq -440(%rbp), %rdx
	WORD $0x0148; BYTE $0xc2 // addq %rax, %rdx
	LONG $0x00850148; WORD $0xffff; BYTE $0xff // addq %rax, -256(%rbp)
	WORD $0x894c; BYTE $0xde // movq %r11, %rsi
	LONG $0x509d8b4c; WORD $0xfffe; BYTE $0xff // movq -432(%rbp), %r11
	WORD $0x0149; BYTE $0xc3 // addq %rax, %r11
	LONG $0x08850148; WORD $0xffff; BYTE $0xff // addq %rax, -248(%rbp)
	LONG $0x10850148; WORD $0xffff; BYTE $0xff // addq %rax, -240(%rbp)
	LONG $0x18850148; WORD $0xffff; BYTE $0xff // addq %rax, -232(%rbp)
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0xc84d8948 // movq %rcx, -56(%rbp)
	LONG $0x20850148; WORD $0xffff; BYTE $0xff // addq %rax, -224(%rbp)
	LONG $0xf88d8b48; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %rcx
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0xc0758948 // movq %rsi, -64(%rbp)
	LONG $0x28850148; WORD $0xffff; BYTE $0xff // addq %rax, -216(%rbp)
	LONG $0x388d0148; WORD $0xffff; BYTE $0xff // addq %rcx, -200(%rbp)
	LONG $0x488d0148; WORD $0xffff; BYTE $0xff // addq %rcx, -184(%rbp)
	LONG $0x508d0148; WORD $0xffff; BYTE $0xff // addq %rcx, -176(%rbp)
	LONG $0x588d0148; WORD $0xffff; BYTE $0xff // addq %rcx, -168(%rbp)
	LONG $0x408d0148; WORD $0xffff; BYTE $0xff // addq %rcx, -192(%rbp)
	LONG $0x608d0148; WORD $0xffff; BYTE $0xff // addq %rcx, -160(%rbp)
	LONG $0x688d0148; WORD $0xffff; BYTE $0xff // addq %rcx, -152(%rbp)
	LONG $0x40b58b48; WORD $0xfffe; BYTE $0xff // movq -448(%rbp), %rsi
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0x987d8948 // movq %rdi, -104(%rbp)
	LONG $0x70bd3b48; WORD $0xfffe; BYTE $0xff // cmpq -400(%rbp), %rdi
	LONG $0x06c5840f; WORD $0x0000 // je .LBB49_44
	// .LBB49_2:
	LONG $0x01fb8348 // cmpq $1, %rbx
	LONG $0x40b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -448(%rbp)
	LONG $0x48958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -440(%rbp)
	LONG $0x509d894c; WORD $0xfffe; BYTE $0xff // movq %r11, -432(%rbp)
	WORD $0x2275 // jne .LBB49_3
	LONG $0x10fd8349 // cmpq $16, %r13
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0x03548d0f; WORD $0x0000 // jge .LBB49_16
	WORD $0xc931 // xorl %ecx, %ecx
	LONG $0xc05d8b4c // movq -64(%rbp), %r11
	LONG $0x000385e9; BYTE $0x00 // jmp .LBB49_7
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_3:
	LONG $0x08fd8349 // cmpq $8, %r13
	LONG $0x03f68d0f; WORD $0x0000 // jge .LBB49_24
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	// .LBB49_19:
	WORD $0x394d; BYTE $0xe9 // cmpq %r13, %r9
	LONG $0xb85d8b48 // movq -72(%rbp), %rbx
	LONG $0x70bd8b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r15
	LONG $0x55b60f44; BYTE $0xd7 // movzbl -41(%rbp), %r10d
	LONG $0xc05d8b4c // movq -64(%rbp), %r11
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0xfee28d0f; WORD $0xffff // jge .LBB49_43
	LONG $0xf0958b48; WORD $0xfffe; BYTE $0xff // movq -272(%rbp), %rdx
	LONG $0x984d8b48 // movq -104(%rbp), %rcx
	LONG $0xd1af0f48 // imulq %rcx, %rdx
	LONG $0x88858b48; WORD $0xfffe; BYTE $0xff // movq -376(%rbp), %rax
	LONG $0x10348d48 // leaq (%rax,%rdx), %rsi
	LONG $0x90950348; WORD $0xfffe; BYTE $0xff // addq -368(%rbp), %rdx
	LONG $0x58958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -424(%rbp)
	LONG $0xf8858b48; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %rax
	LONG $0xc1af0f48 // imulq %rcx, %rax
	QUAD $0x000000008d0c8d4a // leaq (,%r9,4), %rcx
	LONG $0x788d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -392(%rbp)
	WORD $0x894c; BYTE $0xf2 // movq %r14, %rdx
	LONG $0xd1af0f49 // imulq %r9, %rdx
	WORD $0x0148; BYTE $0xd6 // addq %rdx, %rsi
	LONG $0x60b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -416(%rbp)
	LONG $0x808d8b48; WORD $0xfffe; BYTE $0xff // movq -384(%rbp), %rcx
	WORD $0x0148; BYTE $0xc1 // addq %rax, %rcx
	LONG $0x890c8d4a // leaq (%rcx,%r9,4), %rcx
	LONG $0x208d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -480(%rbp)
	LONG $0x98850348; WORD $0xfffe; BYTE $0xff // addq -360(%rbp), %rax
	LONG $0x88048d4a // leaq (%rax,%r9,4), %rax
	LONG $0x28858948; WORD $0xfffe; BYTE $0xff // movq %rax, -472(%rbp)
	WORD $0x0148; BYTE $0xfa // addq %rdi, %rdx
	LONG $0x8b048d4b // leaq (%r11,%r9,4), %rax
	LONG $0xa0458948 // movq %rax, -96(%rbp)
	LONG $0x885d894c // movq %r11, -120(%rbp)
	LONG $0x68858b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rax
	LONG $0x90458948 // movq %rax, -112(%rbp)
	LONG $0x60858b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rax
	LONG $0xb0458948 // movq %rax, -80(%rbp)
	LONG $0x40858b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rax
	LONG $0xc0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -320(%rbp)
	LONG $0x58858b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rax
	LONG $0xc8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -312(%rbp)
	LONG $0x50858b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rax
	LONG $0xd0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -304(%rbp)
	LONG $0x48858b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rax
	LONG $0xd8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -296(%rbp)
	LONG $0x38858b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rax
	LONG $0xe0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -288(%rbp)
	WORD $0xc931 // xorl %ecx, %ecx
	WORD $0x5beb // jmp .LBB49_21
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_42:
	WORD $0xff49; BYTE $0xc1 // incq %r9
	LONG $0x804d8b48 // movq -128(%rbp), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	QUAD $0x04fffffee0858348 // addq $4, -288(%rbp)
	QUAD $0x04fffffed8858348 // addq $4, -296(%rbp)
	QUAD $0x04fffffed0858348 // addq $4, -304(%rbp)
	QUAD $0x04fffffec8858348 // addq $4, -312(%rbp)
	QUAD $0x04fffffec0858348 // addq $4, -320(%rbp)
	LONG $0xb0458348; BYTE $0x04 // addq $4, -80(%rbp)
	LONG $0x90458348; BYTE $0x04 // addq $4, -112(%rbp)
	LONG $0x88458348; BYTE $0x04 // addq $4, -120(%rbp)
	WORD $0x014c; BYTE $0xf2 // addq %r14, %rdx
	LONG $0xa0458348; BYTE $0x04 // addq $4, -96(%rbp)
	WORD $0x394d; BYTE $0xe9 // cmpq %r13, %r9
	LONG $0xfd9e840f; WORD $0xffff // je .LBB49_43
	// .LBB49_21:
	LONG $0x20858b48; WORD $0xfffe; BYTE $0xff // movq -480(%rbp), %rax
	LONG $0x88348d48 // leaq (%rax,%rcx,4), %rsi
	LONG $0x28858b48; WORD $0xfffe; BYTE $0xff // movq -472(%rbp), %rax
	LONG $0x804d8948 // movq %rcx, -128(%rbp)
	LONG $0x880c8d48 // leaq (%rax,%rcx,4), %rcx
	WORD $0x3948; BYTE $0xce // cmpq %rcx, %rsi
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0xc6420f48 // cmovbq %rsi, %rax
	LONG $0xce470f48 // cmovaq %rsi, %rcx
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	WORD $0x817e // jle .LBB49_42
	LONG $0x20fb8348 // cmpq $32, %rbx
	WORD $0x0b73 // jae .LBB49_34
	WORD $0xc031 // xorl %eax, %eax
	WORD $0x68eb // jmp .LBB49_40
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_34:
	LONG $0xa84d894c // movq %r9, -88(%rbp)
	LONG $0x3e3c8d4a // leaq (%rsi,%r15), %rdi
	LONG $0x38858b4c; WORD $0xfffe; BYTE $0xff // movq -456(%rbp), %r8
	WORD $0x0149; BYTE $0xf0 // addq %rsi, %r8
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0x3948; BYTE $0xf7 // cmpq %rsi, %rdi
	LONG $0xc1920f41 // setb %r9b
	WORD $0xff31 // xorl %edi, %edi
	WORD $0x3949; BYTE $0xf0 // cmpq %rsi, %r8
	LONG $0xc7970f40 // seta %dil
	WORD $0x854d; BYTE $0xe4 // testq %r12, %r12
	LONG $0xcf480f44 // cmovsl %edi, %r9d
	WORD $0x0845; BYTE $0xd1 // orb %r10b, %r9b
	WORD $0x2675 // jne .LBB49_35
	LONG $0x04c18348 // addq $4, %rcx
	WORD $0x854d; BYTE $0xf6 // testq %r14, %r14
	LONG $0xc6980f40 // sets %sil
	LONG $0x608d3948; WORD $0xfffe; BYTE $0xff // cmpq %rcx, -416(%rbp)
	WORD $0x920f; BYTE $0xc1 // setb %cl
	LONG $0x58853b48; WORD $0xfffe; BYTE $0xff // cmpq -424(%rbp), %rax
	WORD $0x920f; BYTE $0xc0 // setb %al
	WORD $0xc820 // andb %cl, %al
	WORD $0x0840; BYTE $0xf0 // orb %sil, %al
	WORD $0x3274 // je .LBB49_37
	// .LBB49_35:
	WORD $0xc031 // xorl %eax, %eax
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0xa84d8b4c // movq -88(%rbp), %r9
	// .LBB49_40:
	WORD $0x894c; BYTE $0xe1 // movq %r12, %rcx
	LONG $0xc8af0f48 // imulq %rax, %rcx
	LONG $0xa04d0348 // addq -96(%rbp), %rcx
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB49_41:
	LONG $0x0110fac5 // vmovss (%rcx), %xmm0
	LONG $0x0411fac5; BYTE $0x82 // vmovss %xmm0, (%rdx,%rax,4)
	WORD $0xff48; BYTE $0xc0 // incq %rax
	WORD $0x014c; BYTE $0xe1 // addq %r12, %rcx
	WORD $0x3948; BYTE $0xc3 // cmpq %rax, %rbx
	WORD $0xec75 // jne .LBB49_41
	LONG $0xfffee7e9; BYTE $0xff // jmp .LBB49_42
	// .LBB49_37:
	LONG $0x30bd8b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rdi
	LONG $0x68958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -408(%rbp)
	WORD $0x8949; BYTE $0xd5 // movq %rdx, %r13
	LONG $0x885d8b4c // movq -120(%rbp), %r11
	LONG $0x90558b4c // movq -112(%rbp), %r10
	LONG $0xb0758b48 // movq -80(%rbp), %rsi
	LONG $0xc0858b48; WORD $0xfffe; BYTE $0xff // movq -320(%rbp), %rax
	LONG $0xc8bd8b4c; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %r15
	LONG $0xd08d8b4c; WORD $0xfffe; BYTE $0xff // movq -304(%rbp), %r9
	LONG $0xd89d8b48; WORD $0xfffe; BYTE $0xff // movq -296(%rbp), %rbx
	LONG $0xe08d8b48; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %rcx
	LONG $0xb8858b4c; WORD $0xfffe; BYTE $0xff // movq -328(%rbp), %r8
	LONG $0x78958b48; WORD $0xfffe; BYTE $0xff // movq -392(%rbp), %rdx
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_38:
	LONG $0x107ac1c4; WORD $0x1304 // vmovss (%r11,%rdx), %xmm0
	LONG $0x2179c3c4; WORD $0x1204; BYTE $0x10 // vinsertps $16, (%r10,%rdx), %xmm0, %xmm0
	LONG $0x2179e3c4; WORD $0x1604; BYTE $0x20 // vinsertps $32, (%rsi,%rdx), %xmm0, %xmm0
	LONG $0x2179e3c4; WORD $0x1004; BYTE $0x30 // vinsertps $48, (%rax,%rdx), %xmm0, %xmm0
	LONG $0x107ac1c4; WORD $0x170c // vmovss (%r15,%rdx), %xmm1
	LONG $0x2171c3c4; WORD $0x110c; BYTE $0x10 // vinsertps $16, (%r9,%rdx), %xmm1, %xmm1
	LONG $0x2171e3c4; WORD $0x130c; BYTE $0x20 // vinsertps $32, (%rbx,%rdx), %xmm1, %xmm1
	LONG $0x2171e3c4; WORD $0x110c; BYTE $0x30 // vinsertps $48, (%rcx,%rdx), %xmm1, %xmm1
	LONG $0x1178c1c4; WORD $0x104d // vmovups %xmm1, 16(%r13)
	LONG $0x1178c1c4; WORD $0x0045 // vmovups %xmm0, (%r13)
	WORD $0x014c; BYTE $0xc1 // addq %r8, %rcx
	WORD $0x014c; BYTE $0xc3 // addq %r8, %rbx
	WORD $0x014d; BYTE $0xc1 // addq %r8, %r9
	WORD $0x014d; BYTE $0xc7 // addq %r8, %r15
	WORD $0x014c; BYTE $0xc0 // addq %r8, %rax
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	WORD $0x014d; BYTE $0xc2 // addq %r8, %r10
	WORD $0x014d; BYTE $0xc3 // addq %r8, %r11
	LONG $0x20c58349 // addq $32, %r13
	LONG $0xf8c78348 // addq $-8, %rdi
	WORD $0x9c75 // jne .LBB49_38
	LONG $0x308d8b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rcx
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	LONG $0xb85d8b48 // movq -72(%rbp), %rbx
	WORD $0x3948; BYTE $0xcb // cmpq %rcx, %rbx
	LONG $0xe8ad8b4c; WORD $0xfffe; BYTE $0xff // movq -280(%rbp), %r13
	LONG $0x70bd8b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r15
	LONG $0x55b60f44; BYTE $0xd7 // movzbl -41(%rbp), %r10d
	LONG $0xc05d8b4c // movq -64(%rbp), %r11
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0xa84d8b4c // movq -88(%rbp), %r9
	LONG $0x68958b48; WORD $0xfffe; BYTE $0xff // movq -408(%rbp), %rdx
	LONG $0xfdef840f; WORD $0xffff // je .LBB49_42
	LONG $0xfffedbe9; BYTE $0xff // jmp .LBB49_40
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB49_16:
	WORD $0xc031 // xorl %eax, %eax
	LONG $0xc05d8b4c // movq -64(%rbp), %r11
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB49_17:
	LONG $0x860c180f // prefetcht0 (%rsi,%rax,4)
	LONG $0x107cc1c4; WORD $0x8304 // vmovups (%r11,%rax,4), %ymm0
	LONG $0x0411fcc5; BYTE $0x87 // vmovups %ymm0, (%rdi,%rax,4)
	LONG $0x107cc1c4; WORD $0x8344; BYTE $0x20 // vmovups 32(%r11,%rax,4), %ymm0
	LONG $0x4411fcc5; WORD $0x2087 // vmovups %ymm0, 32(%rdi,%rax,4)
	LONG $0x10488d48 // leaq 16(%rax), %rcx
	LONG $0x20c08348 // addq $32, %rax
	WORD $0x394c; BYTE $0xe8 // cmpq %r13, %rax
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0xd47e // jle .LBB49_17
	// .LBB49_7:
	WORD $0x894c; BYTE $0xe8 // movq %r13, %rax
	WORD $0x2948; BYTE $0xc8 // subq %rcx, %rax
	LONG $0xfb888e0f; WORD $0xffff // jle .LBB49_43
	LONG $0x08f88348 // cmpq $8, %rax
	LONG $0x02cf820f; WORD $0x0000 // jb .LBB49_9
	LONG $0xa8958b48; WORD $0xfffe; BYTE $0xff // movq -344(%rbp), %rdx
	LONG $0x55af0f48; BYTE $0x98 // imulq -104(%rbp), %rdx
	LONG $0xa0950348; WORD $0xfffe; BYTE $0xff // addq -352(%rbp), %rdx
	LONG $0x80fa8148; WORD $0x0000; BYTE $0x00 // cmpq $128, %rdx
	LONG $0x02aa820f; WORD $0x0000 // jb .LBB49_11
	LONG $0x78852b48; WORD $0xffff; BYTE $0xff // subq -136(%rbp), %rax
	WORD $0x0148; BYTE $0xc8 // addq %rcx, %rax
	LONG $0xb0958b48; WORD $0xfffe; BYTE $0xff // movq -336(%rbp), %rdx
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_13:
	LONG $0x107cc1c4; WORD $0x8b04 // vmovups (%r11,%rcx,4), %ymm0
	LONG $0x0411fcc5; BYTE $0x8f // vmovups %ymm0, (%rdi,%rcx,4)
	LONG $0x08c18348 // addq $8, %rcx
	WORD $0x3948; BYTE $0xca // cmpq %rcx, %rdx
	WORD $0xec75 // jne .LBB49_13
	QUAD $0x00ffffff78bd8348 // cmpq $0, -136(%rbp)
	LONG $0x027e850f; WORD $0x0000 // jne .LBB49_15
	LONG $0xfffb19e9; BYTE $0xff // jmp .LBB49_43
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_24:
	LONG $0x000008b8; BYTE $0x00 // movl $8, %eax
	LONG $0x288d8b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rcx
	LONG $0xc0458b4c // movq -64(%rbp), %r8
	LONG $0x20bd8b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rdi
	LONG $0xc84d8b4c // movq -56(%rbp), %r9
	LONG $0x18958b4c; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %r10
	LONG $0x10b58b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rsi
	LONG $0x089d8b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rbx
	WORD $0x894d; BYTE $0xdf // movq %r11, %r15
	WORD $0x8949; BYTE $0xf3 // movq %rsi, %r11
	WORD $0x894c; BYTE $0xce // movq %r9, %rsi
	LONG $0x008d8b4c; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %r9
	LONG $0xa04d894c // movq %r9, -96(%rbp)
	LONG $0xb0558948 // movq %rdx, -80(%rbp)
	WORD $0x4deb // jmp .LBB49_25
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB49_18:
	LONG $0x08418d49 // leaq 8(%r9), %rax
	LONG $0x308d8b48; WORD $0xfffe; BYTE $0xff // movq -464(%rbp), %rcx
	LONG $0xb04d0148 // addq %rcx, -80(%rbp)
	LONG $0xa04d0148 // addq %rcx, -96(%rbp)
	WORD $0x0149; BYTE $0xcf // addq %rcx, %r15
	WORD $0x0148; BYTE $0xcb // addq %rcx, %rbx
	WORD $0x0149; BYTE $0xcb // addq %rcx, %r11
	WORD $0x0149; BYTE $0xca // addq %rcx, %r10
	WORD $0x0148; BYTE $0xce // addq %rcx, %rsi
	LONG $0x807d8b48 // movq -128(%rbp), %rdi
	WORD $0x0148; BYTE $0xcf // addq %rcx, %rdi
	LONG $0x20c08349 // addq $32, %r8
	LONG $0x88558b48 // movq -120(%rbp), %rdx
	WORD $0x0148; BYTE $0xca // addq %rcx, %rdx
	WORD $0x8948; BYTE $0xd1 // movq %rdx, %rcx
	LONG $0xe8ad8b4c; WORD $0xfffe; BYTE $0xff // movq -280(%rbp), %r13
	WORD $0x394c; BYTE $0xe8 // cmpq %r13, %rax
	LONG $0xfb768f0f; WORD $0xffff // jg .LBB49_19
	// .LBB49_25:
	LONG $0x807d8948 // movq %rdi, -128(%rbp)
	LONG $0xa8458948 // movq %rax, -88(%rbp)
	LONG $0xb87d8348; BYTE $0x08 // cmpq $8, -72(%rbp)
	LONG $0x884d8948 // movq %rcx, -120(%rbp)
	LONG $0x9045894c // movq %r8, -112(%rbp)
	WORD $0x127d // jge .LBB49_32
	WORD $0xff31 // xorl %edi, %edi
	LONG $0xb8458b4c // movq -72(%rbp), %r8
	LONG $0x000143e9; BYTE $0x00 // jmp .LBB49_27
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_32:
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	LONG $0xb8458b4c // movq -72(%rbp), %r8
	LONG $0xb04d8b4c // movq -80(%rbp), %r9
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_33:
	LONG $0x4088180f; WORD $0xffff; BYTE $0xff // prefetcht0 -192(%rax)
	LONG $0x8048180f // prefetcht0 -128(%rax)
	LONG $0xc048180f // prefetcht0 -64(%rax)
	WORD $0x180f; BYTE $0x08 // prefetcht0 (%rax)
	LONG $0x0110fcc5 // vmovups (%rcx), %ymm0
	LONG $0x21148d4a // leaq (%rcx,%r12), %rdx
	LONG $0x107ca1c4; WORD $0x210c // vmovups (%rcx,%r12), %ymm1
	LONG $0x107cc1c4; WORD $0x1414 // vmovups (%r12,%rdx), %ymm2
	WORD $0x014c; BYTE $0xe2 // addq %r12, %rdx
	LONG $0x107cc1c4; WORD $0x141c // vmovups (%r12,%rdx), %ymm3
	WORD $0x014c; BYTE $0xe2 // addq %r12, %rdx
	LONG $0x107cc1c4; WORD $0x1424 // vmovups (%r12,%rdx), %ymm4
	WORD $0x014c; BYTE $0xe2 // addq %r12, %rdx
	LONG $0x107cc1c4; WORD $0x142c // vmovups (%r12,%rdx), %ymm5
	WORD $0x014c; BYTE $0xe2 // addq %r12, %rdx
	LONG $0x107cc1c4; WORD $0x1434 // vmovups (%r12,%rdx), %ymm6
	WORD $0x014c; BYTE $0xe2 // addq %r12, %rdx
	LONG $0x107cc1c4; WORD $0x143c // vmovups (%r12,%rdx), %ymm7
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
	LONG $0x117ca1c4; WORD $0xae34 // vmovups %ymm6, (%rsi,%r13,4)
	LONG $0x0645e3c4; WORD $0x31d2 // vperm2f128 $49, %ymm2, %ymm7, %ymm2
	LONG $0x117c81c4; WORD $0xaa14 // vmovups %ymm2, (%r10,%r13,4)
	LONG $0x1875e3c4; WORD $0x01d3 // vinsertf128 $1, %xmm3, %ymm1, %ymm2
	LONG $0x80558b48 // movq -128(%rbp), %rdx
	LONG $0x117ca1c4; WORD $0xaa14 // vmovups %ymm2, (%rdx,%r13,4)
	LONG $0x0675e3c4; WORD $0x31cb // vperm2f128 $49, %ymm3, %ymm1, %ymm1
	LONG $0x117c81c4; WORD $0xab0c // vmovups %ymm1, (%r11,%r13,4)
	LONG $0x183de3c4; WORD $0x01cd // vinsertf128 $1, %xmm5, %ymm8, %ymm1
	LONG $0x117ca1c4; WORD $0xab0c // vmovups %ymm1, (%rbx,%r13,4)
	LONG $0x063de3c4; WORD $0x31cd // vperm2f128 $49, %ymm5, %ymm8, %ymm1
	LONG $0x117c81c4; WORD $0xaf0c // vmovups %ymm1, (%r15,%r13,4)
	LONG $0x187de3c4; WORD $0x01cc // vinsertf128 $1, %xmm4, %ymm0, %ymm1
	LONG $0xa0558b48 // movq -96(%rbp), %rdx
	LONG $0x117ca1c4; WORD $0xaa0c // vmovups %ymm1, (%rdx,%r13,4)
	LONG $0x067de3c4; WORD $0x31c4 // vperm2f128 $49, %ymm4, %ymm0, %ymm0
	LONG $0x117c81c4; WORD $0xa904 // vmovups %ymm0, (%r9,%r13,4)
	LONG $0x087d8d49 // leaq 8(%r13), %rdi
	LONG $0x10c58349 // addq $16, %r13
	LONG $0xb88d0348; WORD $0xfffe; BYTE $0xff // addq -328(%rbp), %rcx
	LONG $0x01000548; WORD $0x0000 // addq $256, %rax
	WORD $0x394d; BYTE $0xc5 // cmpq %r8, %r13
	WORD $0x8949; BYTE $0xfd // movq %rdi, %r13
	LONG $0xfee48e0f; WORD $0xffff // jle .LBB49_33
	// .LBB49_27:
	WORD $0x394c; BYTE $0xc7 // cmpq %r8, %rdi
	LONG $0xa84d8b4c // movq -88(%rbp), %r9
	LONG $0x90458b4c // movq -112(%rbp), %r8
	LONG $0xfe438d0f; WORD $0xffff // jge .LBB49_18
	WORD $0x894c; BYTE $0xe0 // movq %r12, %rax
	LONG $0xc7af0f48 // imulq %rdi, %rax
	WORD $0x014c; BYTE $0xc0 // addq %r8, %rax
	LONG $0xbe0c8d48 // leaq (%rsi,%rdi,4), %rcx
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_29:
	WORD $0x8949; BYTE $0xcd // movq %rcx, %r13
	WORD $0xd231 // xorl %edx, %edx
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB49_30:
	LONG $0x0410fac5; BYTE $0x90 // vmovss (%rax,%rdx,4), %xmm0
	LONG $0x117ac1c4; WORD $0x0045 // vmovss %xmm0, (%r13)
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	WORD $0x014d; BYTE $0xf5 // addq %r14, %r13
	LONG $0x08fa8348 // cmpq $8, %rdx
	WORD $0xe975 // jne .LBB49_30
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	WORD $0x014c; BYTE $0xe0 // addq %r12, %rax
	LONG $0x04c18348 // addq $4, %rcx
	LONG $0xb87d3b48 // cmpq -72(%rbp), %rdi
	WORD $0xc975 // jne .LBB49_29
	LONG $0xfffdf4e9; BYTE $0xff // jmp .LBB49_18
	// .LBB49_11:
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	WORD $0x0feb // jmp .LBB49_15
	// .LBB49_9:
	WORD $0x8948; BYTE $0xc8 // movq %rcx, %rax
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB49_15:
	LONG $0x107ac1c4; WORD $0x8304 // vmovss (%r11,%rax,4), %xmm0
	LONG $0x0411fac5; BYTE $0x87 // vmovss %xmm0, (%rdi,%rax,4)
	WORD $0xff48; BYTE $0xc0 // incq %rax
	WORD $0x3949; BYTE $0xc5 // cmpq %rax, %r13
	WORD $0xed75 // jne .LBB49_15
	LONG $0xfff888e9; BYTE $0xff // jmp .LBB49_43
	// .LBB49_44:
	LONG $0xb8c48148; WORD $0x0001; BYTE $0x00 // addq $440, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// spread:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x337e // jle .LBB50_4
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB50_2:
	LONG $0x187de2c4; WORD $0xb204 // vbroadcastss (%rdx,%rsi,4), %ymm0
	LONG $0x4129fcc5; BYTE $0x20 // vmovaps %ymm0, 32(%rcx)
	LONG $0x0129fcc5 // vmovaps %ymm0, (%rcx)
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x40c18348 // addq $64, %rcx
	WORD $0x3948; BYTE $0xf0 // cmpq %rsi, %rax
	WORD $0xe575 // jne .LBB50_2
	BYTE $0x5d // popq %rbp
	// .LBB50_4:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq

	// move:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00938e0f; WORD $0x0000 // jle .LBB51_5
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	BYTE $0x53 // pushq %rbx
	LONG $0x104f8b48 // movq 16(%rdi), %rcx
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x20778b48 // movq 32(%rdi), %rsi
	LONG $0x08578b4c // movq 8(%rdi), %r10
	LONG $0x307f8b48 // movq 48(%rdi), %rdi
	WORD $0x8949; BYTE $0xf8 // movq %rdi, %r8
	LONG $0x06e0c149 // shlq $6, %r8
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0x12eb // jmp .LBB51_2
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB51_3:
	WORD $0xff49; BYTE $0xc1 // incq %r9
	WORD $0x3949; BYTE $0xc1 // cmpq %rax, %r9
	WORD $0x5274 // je .LBB51_4
	// .LBB51_2:
	WORD $0x8949; BYTE $0xcb // movq %rcx, %r11
	WORD $0x8948; BYTE $0xfb // movq %rdi, %rbx
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	WORD $0xed7e // jle .LBB51_3
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB51_6:
	LONG $0x8e348b46 // movl (%rsi,%r9,4), %r14d
	WORD $0x8945; BYTE $0xf7 // movl %r14d, %r15d
	LONG $0xf0af0f4d // imulq %r8, %r14
	WORD $0x014d; BYTE $0xde // addq %r11, %r14
	WORD $0x8545; BYTE $0xff // testl %r15d, %r15d
	LONG $0xf2480f4c // cmovsq %rdx, %r14
	LONG $0x287cc1c4; BYTE $0x06 // vmovaps (%r14), %ymm0
	LONG $0x287cc1c4; WORD $0x204e // vmovaps 32(%r14), %ymm1
	LONG $0x297cc1c4; BYTE $0x02 // vmovaps %ymm0, (%r10)
	LONG $0x297cc1c4; WORD $0x204a // vmovaps %ymm1, 32(%r10)
	LONG $0x40c28349 // addq $64, %r10
	LONG $0x40c38349 // addq $64, %r11
	WORD $0xff48; BYTE $0xcb // decq %rbx
	WORD $0xc875 // jne .LBB51_6
	WORD $0xa6eb // jmp .LBB51_3
	// .LBB51_4:
	BYTE $0x5b // popq %rbx
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB51_5:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16

	// sum:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00d48e0f; WORD $0x0000 // jle .LBB52_6
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0x4faf0f48; BYTE $0x30 // imulq 48(%rdi), %rcx
	LONG $0x085f8b48 // movq 8(%rdi), %rbx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x50778b48 // movq 80(%rdi), %rsi
	WORD $0x8948; BYTE $0xf7 // movq %rsi, %rdi
	LONG $0xf9af0f48 // imulq %rcx, %rdi
	LONG $0xff468d4c // leaq -1(%rsi), %r8
	WORD $0x8949; BYTE $0xc9 // movq %rcx, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x0a148d4e // leaq (%rdx,%r9), %r10
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x16eb // jmp .LBB52_2
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB52_3:
	WORD $0x8949; BYTE $0xdc // movq %rbx, %r12
	// .LBB52_4:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x0148; BYTE $0xfa // addq %rdi, %rdx
	WORD $0x0149; BYTE $0xfa // addq %rdi, %r10
	WORD $0x894c; BYTE $0xe3 // movq %r12, %rbx
	WORD $0x3949; BYTE $0xc3 // cmpq %rax, %r11
	WORD $0x7374 // je .LBB52_5
	// .LBB52_2:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xe77e // jle .LBB52_3
	WORD $0x894d; BYTE $0xd6 // movq %r10, %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x2beb // jmp .LBB52_8
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB52_9:
	LONG $0x40638d4c // leaq 64(%rbx), %r12
	LONG $0x0329fcc5 // vmovaps %ymm0, (%rbx)
	LONG $0x4b29fcc5; BYTE $0x20 // vmovaps %ymm1, 32(%rbx)
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x894c; BYTE $0xe3 // movq %r12, %rbx
	WORD $0x3949; BYTE $0xcf // cmpq %rcx, %r15
	WORD $0xb774 // je .LBB52_4
	// .LBB52_8:
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x287ca1c4; WORD $0x2204 // vmovaps (%rdx,%r12), %ymm0
	LONG $0x287ca1c4; WORD $0x224c; BYTE $0x20 // vmovaps 32(%rdx,%r12), %ymm1
	WORD $0x894d; BYTE $0xf4 // movq %r14, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	LONG $0x02fe8348 // cmpq $2, %rsi
	WORD $0xc47c // jl .LBB52_9
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB52_10:
	LONG $0x587cc1c4; WORD $0x2404 // vaddps (%r12), %ymm0, %ymm0
	LONG $0x5874c1c4; WORD $0x244c; BYTE $0x20 // vaddps 32(%r12), %ymm1, %ymm1
	WORD $0x014d; BYTE $0xcc // addq %r9, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xeb75 // jne .LBB52_10
	WORD $0xa9eb // jmp .LBB52_9
	// .LBB52_5:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB52_6:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// multiply:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x00d48e0f; WORD $0x0000 // jle .LBB53_6
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0x4faf0f48; BYTE $0x30 // imulq 48(%rdi), %rcx
	LONG $0x085f8b48 // movq 8(%rdi), %rbx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x50778b48 // movq 80(%rdi), %rsi
	WORD $0x8948; BYTE $0xf7 // movq %rsi, %rdi
	LONG $0xf9af0f48 // imulq %rcx, %rdi
	LONG $0xff468d4c // leaq -1(%rsi), %r8
	WORD $0x8949; BYTE $0xc9 // movq %rcx, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x0a148d4e // leaq (%rdx,%r9), %r10
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x16eb // jmp .LBB53_2
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB53_3:
	WORD $0x8949; BYTE $0xdc // movq %rbx, %r12
	// .LBB53_4:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x0148; BYTE $0xfa // addq %rdi, %rdx
	WORD $0x0149; BYTE $0xfa // addq %rdi, %r10
	WORD $0x894c; BYTE $0xe3 // movq %r12, %rbx
	WORD $0x3949; BYTE $0xc3 // cmpq %rax, %r11
	WORD $0x7374 // je .LBB53_5
	// .LBB53_2:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xe77e // jle .LBB53_3
	WORD $0x894d; BYTE $0xd6 // movq %r10, %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x2beb // jmp .LBB53_8
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB53_9:
	LONG $0x40638d4c // leaq 64(%rbx), %r12
	LONG $0x0329fcc5 // vmovaps %ymm0, (%rbx)
	LONG $0x4b29fcc5; BYTE $0x20 // vmovaps %ymm1, 32(%rbx)
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x894c; BYTE $0xe3 // movq %r12, %rbx
	WORD $0x3949; BYTE $0xcf // cmpq %rcx, %r15
	WORD $0xb774 // je .LBB53_4
	// .LBB53_8:
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x287ca1c4; WORD $0x2204 // vmovaps (%rdx,%r12), %ymm0
	LONG $0x287ca1c4; WORD $0x224c; BYTE $0x20 // vmovaps 32(%rdx,%r12), %ymm1
	WORD $0x894d; BYTE $0xf4 // movq %r14, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	LONG $0x02fe8348 // cmpq $2, %rsi
	WORD $0xc47c // jl .LBB53_9
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB53_10:
	LONG $0x597cc1c4; WORD $0x2404 // vmulps (%r12), %ymm0, %ymm0
	LONG $0x5974c1c4; WORD $0x244c; BYTE $0x20 // vmulps 32(%r12), %ymm1, %ymm1
	WORD $0x014d; BYTE $0xcc // addq %r9, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xeb75 // jne .LBB53_10
	WORD $0xa9eb // jmp .LBB53_9
	// .LBB53_5:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB53_6:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// most:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x010c8e0f; WORD $0x0000 // jle .LBB54_6
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0x4faf0f48; BYTE $0x30 // imulq 48(%rdi), %rcx
	LONG $0x085f8b48 // movq 8(%rdi), %rbx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x50778b48 // movq 80(%rdi), %rsi
	WORD $0x8948; BYTE $0xf7 // movq %rsi, %rdi
	LONG $0xf9af0f48 // imulq %rcx, %rdi
	LONG $0xff468d4c // leaq -1(%rsi), %r8
	WORD $0x8949; BYTE $0xc9 // movq %rcx, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x0a148d4e // leaq (%rdx,%r9), %r10
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x26eb // jmp .LBB54_2
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB54_3:
	WORD $0x8949; BYTE $0xdc // movq %rbx, %r12
	// .LBB54_4:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x0148; BYTE $0xfa // addq %rdi, %rdx
	WORD $0x0149; BYTE $0xfa // addq %rdi, %r10
	WORD $0x894c; BYTE $0xe3 // movq %r12, %rbx
	WORD $0x3949; BYTE $0xc3 // cmpq %rax, %r11
	LONG $0x0097840f; WORD $0x0000 // je .LBB54_5
	// .LBB54_2:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xe37e // jle .LBB54_3
	WORD $0x894d; BYTE $0xd6 // movq %r10, %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x27eb // jmp .LBB54_8
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB54_9:
	LONG $0x40638d4c // leaq 64(%rbx), %r12
	LONG $0x0b29fcc5 // vmovaps %ymm1, (%rbx)
	LONG $0x5329fcc5; BYTE $0x20 // vmovaps %ymm2, 32(%rbx)
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x894c; BYTE $0xe3 // movq %r12, %rbx
	WORD $0x3949; BYTE $0xcf // cmpq %rcx, %r15
	WORD $0xb774 // je .LBB54_4
	// .LBB54_8:
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x287ca1c4; WORD $0x220c // vmovaps (%rdx,%r12), %ymm1
	LONG $0x287ca1c4; WORD $0x2254; BYTE $0x20 // vmovaps 32(%rdx,%r12), %ymm2
	WORD $0x894d; BYTE $0xf4 // movq %r14, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	LONG $0x02fe8348 // cmpq $2, %rsi
	WORD $0xc47c // jl .LBB54_9
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB54_10:
	LONG $0x287cc1c4; WORD $0x241c // vmovaps (%r12), %ymm3
	LONG $0x287cc1c4; WORD $0x2464; BYTE $0x20 // vmovaps 32(%r12), %ymm4
	LONG $0xeac2dcc5; BYTE $0x05 // vcmpnltps %ymm2, %ymm4, %ymm5
	LONG $0xf1c2e4c5; BYTE $0x05 // vcmpnltps %ymm1, %ymm3, %ymm6
	LONG $0xf8c2ecc5; BYTE $0x07 // vcmpordps %ymm0, %ymm2, %ymm7
	LONG $0xed54c4c5 // vandps %ymm5, %ymm7, %ymm5
	LONG $0xf8c2f4c5; BYTE $0x07 // vcmpordps %ymm0, %ymm1, %ymm7
	LONG $0xf654c4c5 // vandps %ymm6, %ymm7, %ymm6
	LONG $0x4a6de3c4; WORD $0x50d4 // vblendvps %ymm5, %ymm4, %ymm2, %ymm2
	LONG $0x4a75e3c4; WORD $0x60cb // vblendvps %ymm6, %ymm3, %ymm1, %ymm1
	WORD $0x014d; BYTE $0xcc // addq %r9, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xc375 // jne .LBB54_10
	WORD $0x81eb // jmp .LBB54_9
	// .LBB54_5:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB54_6:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// least:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x010c8e0f; WORD $0x0000 // jle .LBB55_6
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0x4faf0f48; BYTE $0x30 // imulq 48(%rdi), %rcx
	LONG $0x085f8b48 // movq 8(%rdi), %rbx
	LONG $0x10578b48 // movq 16(%rdi), %rdx
	LONG $0x50778b48 // movq 80(%rdi), %rsi
	WORD $0x8948; BYTE $0xf7 // movq %rsi, %rdi
	LONG $0xf9af0f48 // imulq %rcx, %rdi
	LONG $0xff468d4c // leaq -1(%rsi), %r8
	WORD $0x8949; BYTE $0xc9 // movq %rcx, %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0x0a148d4e // leaq (%rdx,%r9), %r10
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x26eb // jmp .LBB55_2
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB55_3:
	WORD $0x8949; BYTE $0xdc // movq %rbx, %r12
	// .LBB55_4:
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x0148; BYTE $0xfa // addq %rdi, %rdx
	WORD $0x0149; BYTE $0xfa // addq %rdi, %r10
	WORD $0x894c; BYTE $0xe3 // movq %r12, %rbx
	WORD $0x3949; BYTE $0xc3 // cmpq %rax, %r11
	LONG $0x0097840f; WORD $0x0000 // je .LBB55_5
	// .LBB55_2:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xe37e // jle .LBB55_3
	WORD $0x894d; BYTE $0xd6 // movq %r10, %r14
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x27eb // jmp .LBB55_8
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB55_9:
	LONG $0x40638d4c // leaq 64(%rbx), %r12
	LONG $0x0b29fcc5 // vmovaps %ymm1, (%rbx)
	LONG $0x5329fcc5; BYTE $0x20 // vmovaps %ymm2, 32(%rbx)
	WORD $0xff49; BYTE $0xc7 // incq %r15
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x894c; BYTE $0xe3 // movq %r12, %rbx
	WORD $0x3949; BYTE $0xcf // cmpq %rcx, %r15
	WORD $0xb774 // je .LBB55_4
	// .LBB55_8:
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x287ca1c4; WORD $0x220c // vmovaps (%rdx,%r12), %ymm1
	LONG $0x287ca1c4; WORD $0x2254; BYTE $0x20 // vmovaps 32(%rdx,%r12), %ymm2
	WORD $0x894d; BYTE $0xf4 // movq %r14, %r12
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	LONG $0x02fe8348 // cmpq $2, %rsi
	WORD $0xc47c // jl .LBB55_9
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB55_10:
	LONG $0x287cc1c4; WORD $0x241c // vmovaps (%r12), %ymm3
	LONG $0x287cc1c4; WORD $0x2464; BYTE $0x20 // vmovaps 32(%r12), %ymm4
	LONG $0xecc2ecc5; BYTE $0x05 // vcmpnltps %ymm4, %ymm2, %ymm5
	LONG $0xf3c2f4c5; BYTE $0x05 // vcmpnltps %ymm3, %ymm1, %ymm6
	LONG $0xf8c2ecc5; BYTE $0x07 // vcmpordps %ymm0, %ymm2, %ymm7
	LONG $0xed54c4c5 // vandps %ymm5, %ymm7, %ymm5
	LONG $0xf8c2f4c5; BYTE $0x07 // vcmpordps %ymm0, %ymm1, %ymm7
	LONG $0xf654c4c5 // vandps %ymm6, %ymm7, %ymm6
	LONG $0x4a6de3c4; WORD $0x50d4 // vblendvps %ymm5, %ymm4, %ymm2, %ymm2
	LONG $0x4a75e3c4; WORD $0x60cb // vblendvps %ymm6, %ymm3, %ymm1, %ymm1
	WORD $0x014d; BYTE $0xcc // addq %r9, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xc375 // jne .LBB55_10
	WORD $0x81eb // jmp .LBB55_9
	// .LBB55_5:
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB55_6:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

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
	LONG $0x00ea8e0f; WORD $0x0000 // jle .LBB56_9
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
	LONG $0xc36ef9c5 // vmovd %ebx, %xmm0
	LONG $0x587de2c4; BYTE $0xc8 // vpbroadcastd %xmm0, %ymm1
	WORD $0x3949; BYTE $0xc9 // cmpq %rcx, %r9
	WORD $0x9c0f; BYTE $0xc3 // setl %bl
	LONG $0x104f8b4c // movq 16(%rdi), %r9
	LONG $0x607f8b48 // movq 96(%rdi), %rdi
	WORD $0x394d; BYTE $0xda // cmpq %r11, %r10
	LONG $0xc29f0f41 // setg %r10b
	WORD $0x2041; BYTE $0xda // andb %bl, %r10b
	LONG $0x06e1c148 // shlq $6, %rcx
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	QUAD $0x0000618a0566f5c5 // vpcmpgtd .LCPI56_0(%rip), %ymm1, %ymm0
	QUAD $0x000061a20d66f5c5 // vpcmpgtd .LCPI56_1(%rip), %ymm1, %ymm1
	WORD $0x8948; BYTE $0xd3 // movq %rdx, %rbx
	LONG $0x06e3c148 // shlq $6, %rbx
	WORD $0x28eb // jmp .LBB56_2
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB56_7:
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x297c81c4; WORD $0x305c; BYTE $0x20 // vmovaps %ymm3, 32(%r8,%r14)
	LONG $0x297c81c4; WORD $0x3014 // vmovaps %ymm2, (%r8,%r14)
	WORD $0xff49; BYTE $0xc3 // incq %r11
	WORD $0x0149; BYTE $0xc9 // addq %rcx, %r9
	WORD $0x3949; BYTE $0xc3 // cmpq %rax, %r11
	WORD $0x6174 // je .LBB56_8
	// .LBB56_2:
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	WORD $0x3948; BYTE $0xfe // cmpq %rdi, %rsi
	WORD $0x1474 // je .LBB56_4
	WORD $0x894d; BYTE $0xde // movq %r11, %r14
	LONG $0x06e6c149 // shlq $6, %r14
	LONG $0x287c81c4; WORD $0x3014 // vmovaps (%r8,%r14), %ymm2
	LONG $0x287c81c4; WORD $0x305c; BYTE $0x20 // vmovaps 32(%r8,%r14), %ymm3
	// .LBB56_4:
	WORD $0x894d; BYTE $0xce // movq %r9, %r14
	WORD $0x8949; BYTE $0xd7 // movq %rdx, %r15
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0x197e // jle .LBB56_5
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB56_10:
	LONG $0x586cc1c4; BYTE $0x16 // vaddps (%r14), %ymm2, %ymm2
	LONG $0x5864c1c4; WORD $0x205e // vaddps 32(%r14), %ymm3, %ymm3
	LONG $0x40c68349 // addq $64, %r14
	WORD $0xff49; BYTE $0xcf // decq %r15
	WORD $0xec75 // jne .LBB56_10
	// .LBB56_5:
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	WORD $0x9774 // je .LBB56_7
	LONG $0xdb75c1c4; WORD $0x1924 // vpand (%r9,%rbx), %ymm1, %ymm4
	LONG $0xdb7dc1c4; WORD $0x196c; BYTE $0x20 // vpand 32(%r9,%rbx), %ymm0, %ymm5
	LONG $0xdd58e4c5 // vaddps %ymm5, %ymm3, %ymm3
	LONG $0xd458ecc5 // vaddps %ymm4, %ymm2, %ymm2
	WORD $0x80eb // jmp .LBB56_7
	// .LBB56_8:
	BYTE $0x5b // popq %rbx
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	// .LBB56_9:
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16

	// gather:
	LONG $0x28478b48 // movq 40(%rdi), %rax
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x05d48e0f; WORD $0x0000 // jle .LBB57_9
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x107f8b48 // movq 16(%rdi), %rdi
	LONG $0x08f88348 // cmpq $8, %rax
	WORD $0x2072 // jb .LBB57_2
	LONG $0x81148d48 // leaq (%rcx,%rax,4), %rdx
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	WORD $0x0148; BYTE $0xfe // addq %rdi, %rsi
	WORD $0x3948; BYTE $0xf1 // cmpq %rsi, %rcx
	LONG $0xc6920f40 // setb %sil
	WORD $0x3948; BYTE $0xd7 // cmpq %rdx, %rdi
	WORD $0x920f; BYTE $0xc2 // setb %dl
	WORD $0x8440; BYTE $0xd6 // testb %dl, %sil
	WORD $0x0a74 // je .LBB57_5
	// .LBB57_2:
	WORD $0xd231 // xorl %edx, %edx
	WORD $0x8948; BYTE $0xfe // movq %rdi, %rsi
	LONG $0x00053be9; BYTE $0x00 // jmp .LBB57_3
	// .LBB57_5:
	QUAD $0xfffffffffff8ba48; WORD $0x7fff // movabsq $9223372036854775800, %rdx
	WORD $0x2148; BYTE $0xc2 // andq %rax, %rdx
	WORD $0x8948; BYTE $0xd6 // movq %rdx, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	WORD $0x0148; BYTE $0xfe // addq %rdi, %rsi
	LONG $0xfcc78148; WORD $0x0001; BYTE $0x00 // addq $508, %rdi
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB57_6:
	QUAD $0xffffff048710fac5 // vmovss -252(%rdi), %xmm0
	QUAD $0xffff44872179e3c4; WORD $0x10ff // vinsertps $16, -188(%rdi), %xmm0, %xmm0
	LONG $0x2179e3c4; WORD $0x8447; BYTE $0x20 // vinsertps $32, -124(%rdi), %xmm0, %xmm0
	LONG $0x2179e3c4; WORD $0xc457; BYTE $0x30 // vinsertps $48, -60(%rdi), %xmm0, %xmm2
	QUAD $0xfffffe048710fac5 // vmovss -508(%rdi), %xmm0
	QUAD $0xfffffe089f10fac5 // vmovss -504(%rdi), %xmm3
	QUAD $0xfffe44872179e3c4; WORD $0x10ff // vinsertps $16, -444(%rdi), %xmm0, %xmm0
	QUAD $0xfffe84872179e3c4; WORD $0x20ff // vinsertps $32, -380(%rdi), %xmm0, %xmm0
	QUAD $0xfffec4a72179e3c4; WORD $0x30ff // vinsertps $48, -316(%rdi), %xmm0, %xmm4
	QUAD $0xfffffe0c8f10fac5 // vmovss -500(%rdi), %xmm1
	QUAD $0xffffff248710fac5 // vmovss -220(%rdi), %xmm0
	QUAD $0xffff64872179e3c4; WORD $0x10ff // vinsertps $16, -156(%rdi), %xmm0, %xmm0
	LONG $0x2179e3c4; WORD $0xa447; BYTE $0x20 // vinsertps $32, -92(%rdi), %xmm0, %xmm0
	LONG $0x2179e3c4; WORD $0xe46f; BYTE $0x30 // vinsertps $48, -28(%rdi), %xmm0, %xmm5
	QUAD $0xfffffe108710fac5 // vmovss -496(%rdi), %xmm0
	QUAD $0xfffffe24b710fac5 // vmovss -476(%rdi), %xmm6
	QUAD $0xfffe64b72149e3c4; WORD $0x10ff // vinsertps $16, -412(%rdi), %xmm6, %xmm6
	QUAD $0xfffea4b72149e3c4; WORD $0x20ff // vinsertps $32, -348(%rdi), %xmm6, %xmm6
	QUAD $0xfffee4b72149e3c4; WORD $0x30ff // vinsertps $48, -284(%rdi), %xmm6, %xmm6
	LONG $0x185de3c4; WORD $0x01d2 // vinsertf128 $1, %xmm2, %ymm4, %ymm2
	QUAD $0xffffff08a710fac5 // vmovss -248(%rdi), %xmm4
	QUAD $0xffff48a72159e3c4; WORD $0x10ff // vinsertps $16, -184(%rdi), %xmm4, %xmm4
	LONG $0x2159e3c4; WORD $0x8867; BYTE $0x20 // vinsertps $32, -120(%rdi), %xmm4, %xmm4
	LONG $0x2159e3c4; WORD $0xc867; BYTE $0x30 // vinsertps $48, -56(%rdi), %xmm4, %xmm4
	QUAD $0xfffe489f2161e3c4; WORD $0x10ff // vinsertps $16, -440(%rdi), %xmm3, %xmm3
	QUAD $0xfffe889f2161e3c4; WORD $0x20ff // vinsertps $32, -376(%rdi), %xmm3, %xmm3
	LONG $0x184de3c4; WORD $0x01ed // vinsertf128 $1, %xmm5, %ymm6, %ymm5
	QUAD $0xfffec8b72161e3c4; WORD $0x30ff // vinsertps $48, -312(%rdi), %xmm3, %xmm6
	QUAD $0xffffff289f10fac5 // vmovss -216(%rdi), %xmm3
	QUAD $0xffff689f2161e3c4; WORD $0x10ff // vinsertps $16, -152(%rdi), %xmm3, %xmm3
	LONG $0x2161e3c4; WORD $0xa87f; BYTE $0x20 // vinsertps $32, -88(%rdi), %xmm3, %xmm7
	LONG $0xdd58ecc5 // vaddps %ymm5, %ymm2, %ymm3
	LONG $0x2141e3c4; WORD $0xe857; BYTE $0x30 // vinsertps $48, -24(%rdi), %xmm7, %xmm2
	QUAD $0xfffffe28af10fac5 // vmovss -472(%rdi), %xmm5
	QUAD $0xfffe68af2151e3c4; WORD $0x10ff // vinsertps $16, -408(%rdi), %xmm5, %xmm5
	QUAD $0xfffea8af2151e3c4; WORD $0x20ff // vinsertps $32, -344(%rdi), %xmm5, %xmm5
	LONG $0x184de3c4; WORD $0x01e4 // vinsertf128 $1, %xmm4, %ymm6, %ymm4
	QUAD $0xfffee8af2151e3c4; WORD $0x30ff // vinsertps $48, -280(%rdi), %xmm5, %xmm5
	QUAD $0xffffff0cb710fac5 // vmovss -244(%rdi), %xmm6
	QUAD $0xffff4cb72149e3c4; WORD $0x10ff // vinsertps $16, -180(%rdi), %xmm6, %xmm6
	LONG $0x2149e3c4; WORD $0x8c77; BYTE $0x20 // vinsertps $32, -116(%rdi), %xmm6, %xmm6
	LONG $0x2149e3c4; WORD $0xcc77; BYTE $0x30 // vinsertps $48, -52(%rdi), %xmm6, %xmm6
	QUAD $0xfffe4c8f2171e3c4; WORD $0x10ff // vinsertps $16, -436(%rdi), %xmm1, %xmm1
	QUAD $0xfffe8c8f2171e3c4; WORD $0x20ff // vinsertps $32, -372(%rdi), %xmm1, %xmm1
	QUAD $0xfffecc8f2171e3c4; WORD $0x30ff // vinsertps $48, -308(%rdi), %xmm1, %xmm1
	LONG $0x1855e3c4; WORD $0x01d2 // vinsertf128 $1, %xmm2, %ymm5, %ymm2
	QUAD $0xffffff2caf10fac5 // vmovss -212(%rdi), %xmm5
	QUAD $0xffff6caf2151e3c4; WORD $0x10ff // vinsertps $16, -148(%rdi), %xmm5, %xmm5
	LONG $0x2151e3c4; WORD $0xac6f; BYTE $0x20 // vinsertps $32, -84(%rdi), %xmm5, %xmm5
	LONG $0x2151e3c4; WORD $0xec6f; BYTE $0x30 // vinsertps $48, -20(%rdi), %xmm5, %xmm5
	LONG $0xd258dcc5 // vaddps %ymm2, %ymm4, %ymm2
	QUAD $0xfffffe2ca710fac5 // vmovss -468(%rdi), %xmm4
	QUAD $0xfffe6ca72159e3c4; WORD $0x10ff // vinsertps $16, -404(%rdi), %xmm4, %xmm4
	QUAD $0xfffeaca72159e3c4; WORD $0x20ff // vinsertps $32, -340(%rdi), %xmm4, %xmm4
	QUAD $0xfffeeca72159e3c4; WORD $0x30ff // vinsertps $48, -276(%rdi), %xmm4, %xmm4
	LONG $0x1875e3c4; WORD $0x01ce // vinsertf128 $1, %xmm6, %ymm1, %ymm1
	QUAD $0xffffff10b710fac5 // vmovss -240(%rdi), %xmm6
	QUAD $0xffff50b72149e3c4; WORD $0x10ff // vinsertps $16, -176(%rdi), %xmm6, %xmm6
	LONG $0x2149e3c4; WORD $0x9077; BYTE $0x20 // vinsertps $32, -112(%rdi), %xmm6, %xmm6
	LONG $0x2149e3c4; WORD $0xd077; BYTE $0x30 // vinsertps $48, -48(%rdi), %xmm6, %xmm6
	QUAD $0xfffe50872179e3c4; WORD $0x10ff // vinsertps $16, -432(%rdi), %xmm0, %xmm0
	QUAD $0xfffe90872179e3c4; WORD $0x20ff // vinsertps $32, -368(%rdi), %xmm0, %xmm0
	LONG $0x185de3c4; WORD $0x01e5 // vinsertf128 $1, %xmm5, %ymm4, %ymm4
	QUAD $0xfffed0af2179e3c4; WORD $0x30ff // vinsertps $48, -304(%rdi), %xmm0, %xmm5
	QUAD $0xffffff308710fac5 // vmovss -208(%rdi), %xmm0
	QUAD $0xffff70872179e3c4; WORD $0x10ff // vinsertps $16, -144(%rdi), %xmm0, %xmm0
	LONG $0x2179e3c4; WORD $0xb07f; BYTE $0x20 // vinsertps $32, -80(%rdi), %xmm0, %xmm7
	LONG $0xc458f4c5 // vaddps %ymm4, %ymm1, %ymm0
	LONG $0x2141e3c4; WORD $0xf04f; BYTE $0x30 // vinsertps $48, -16(%rdi), %xmm7, %xmm1
	QUAD $0xfffffe30a710fac5 // vmovss -464(%rdi), %xmm4
	QUAD $0xfffe70a72159e3c4; WORD $0x10ff // vinsertps $16, -400(%rdi), %xmm4, %xmm4
	QUAD $0xfffeb0a72159e3c4; WORD $0x20ff // vinsertps $32, -336(%rdi), %xmm4, %xmm4
	LONG $0x1855e3c4; WORD $0x01ee // vinsertf128 $1, %xmm6, %ymm5, %ymm5
	QUAD $0xfffef0a72159e3c4; WORD $0x30ff // vinsertps $48, -272(%rdi), %xmm4, %xmm4
	QUAD $0xffffff14b710fac5 // vmovss -236(%rdi), %xmm6
	QUAD $0xffff54b72149e3c4; WORD $0x10ff // vinsertps $16, -172(%rdi), %xmm6, %xmm6
	LONG $0x2149e3c4; WORD $0x9477; BYTE $0x20 // vinsertps $32, -108(%rdi), %xmm6, %xmm6
	LONG $0x185de3c4; WORD $0x01c9 // vinsertf128 $1, %xmm1, %ymm4, %ymm1
	LONG $0x2149e3c4; WORD $0xd467; BYTE $0x30 // vinsertps $48, -44(%rdi), %xmm6, %xmm4
	QUAD $0xfffffe14b710fac5 // vmovss -492(%rdi), %xmm6
	QUAD $0xfffe54b72149e3c4; WORD $0x10ff // vinsertps $16, -428(%rdi), %xmm6, %xmm6
	QUAD $0xfffe94b72149e3c4; WORD $0x20ff // vinsertps $32, -364(%rdi), %xmm6, %xmm6
	LONG $0xc958d4c5 // vaddps %ymm1, %ymm5, %ymm1
	QUAD $0xfffed4af2149e3c4; WORD $0x30ff // vinsertps $48, -300(%rdi), %xmm6, %xmm5
	QUAD $0xffffff34b710fac5 // vmovss -204(%rdi), %xmm6
	QUAD $0xffff74b72149e3c4; WORD $0x10ff // vinsertps $16, -140(%rdi), %xmm6, %xmm6
	LONG $0x2149e3c4; WORD $0xb477; BYTE $0x20 // vinsertps $32, -76(%rdi), %xmm6, %xmm6
	LONG $0x1855e3c4; WORD $0x01e4 // vinsertf128 $1, %xmm4, %ymm5, %ymm4
	LONG $0x2149e3c4; WORD $0xf46f; BYTE $0x30 // vinsertps $48, -12(%rdi), %xmm6, %xmm5
	QUAD $0xfffffe34b710fac5 // vmovss -460(%rdi), %xmm6
	QUAD $0xfffe74b72149e3c4; WORD $0x10ff // vinsertps $16, -396(%rdi), %xmm6, %xmm6
	QUAD $0xfffeb4b72149e3c4; WORD $0x20ff // vinsertps $32, -332(%rdi), %xmm6, %xmm6
	QUAD $0xfffef4b72149e3c4; WORD $0x30ff // vinsertps $48, -268(%rdi), %xmm6, %xmm6
	LONG $0x184de3c4; WORD $0x01ed // vinsertf128 $1, %xmm5, %ymm6, %ymm5
	QUAD $0xffffff18b710fac5 // vmovss -232(%rdi), %xmm6
	QUAD $0xffff58b72149e3c4; WORD $0x10ff // vinsertps $16, -168(%rdi), %xmm6, %xmm6
	LONG $0x2149e3c4; WORD $0x9877; BYTE $0x20 // vinsertps $32, -104(%rdi), %xmm6, %xmm6
	LONG $0xe558dcc5 // vaddps %ymm5, %ymm4, %ymm4
	LONG $0x2149e3c4; WORD $0xd86f; BYTE $0x30 // vinsertps $48, -40(%rdi), %xmm6, %xmm5
	QUAD $0xfffffe18b710fac5 // vmovss -488(%rdi), %xmm6
	QUAD $0xfffe58b72149e3c4; WORD $0x10ff // vinsertps $16, -424(%rdi), %xmm6, %xmm6
	QUAD $0xfffe98b72149e3c4; WORD $0x20ff // vinsertps $32, -360(%rdi), %xmm6, %xmm6
	LONG $0xdc58e4c5 // vaddps %ymm4, %ymm3, %ymm3
	QUAD $0xfffed8a72149e3c4; WORD $0x30ff // vinsertps $48, -296(%rdi), %xmm6, %xmm4
	QUAD $0xffffff38b710fac5 // vmovss -200(%rdi), %xmm6
	QUAD $0xffff78b72149e3c4; WORD $0x10ff // vinsertps $16, -136(%rdi), %xmm6, %xmm6
	LONG $0x2149e3c4; WORD $0xb877; BYTE $0x20 // vinsertps $32, -72(%rdi), %xmm6, %xmm6
	LONG $0x185de3c4; WORD $0x01e5 // vinsertf128 $1, %xmm5, %ymm4, %ymm4
	LONG $0x2149e3c4; WORD $0xf86f; BYTE $0x30 // vinsertps $48, -8(%rdi), %xmm6, %xmm5
	QUAD $0xfffffe38b710fac5 // vmovss -456(%rdi), %xmm6
	QUAD $0xfffe78b72149e3c4; WORD $0x10ff // vinsertps $16, -392(%rdi), %xmm6, %xmm6
	QUAD $0xfffeb8b72149e3c4; WORD $0x20ff // vinsertps $32, -328(%rdi), %xmm6, %xmm6
	QUAD $0xfffef8b72149e3c4; WORD $0x30ff // vinsertps $48, -264(%rdi), %xmm6, %xmm6
	LONG $0x184de3c4; WORD $0x01ed // vinsertf128 $1, %xmm5, %ymm6, %ymm5
	QUAD $0xffffff1cb710fac5 // vmovss -228(%rdi), %xmm6
	QUAD $0xffff5cb72149e3c4; WORD $0x10ff // vinsertps $16, -164(%rdi), %xmm6, %xmm6
	LONG $0x2149e3c4; WORD $0x9c77; BYTE $0x20 // vinsertps $32, -100(%rdi), %xmm6, %xmm6
	LONG $0xe558dcc5 // vaddps %ymm5, %ymm4, %ymm4
	LONG $0x2149e3c4; WORD $0xdc6f; BYTE $0x30 // vinsertps $48, -36(%rdi), %xmm6, %xmm5
	QUAD $0xfffffe1cb710fac5 // vmovss -484(%rdi), %xmm6
	QUAD $0xfffe5cb72149e3c4; WORD $0x10ff // vinsertps $16, -420(%rdi), %xmm6, %xmm6
	QUAD $0xfffe9cb72149e3c4; WORD $0x20ff // vinsertps $32, -356(%rdi), %xmm6, %xmm6
	LONG $0xd458ecc5 // vaddps %ymm4, %ymm2, %ymm2
	QUAD $0xfffedca72149e3c4; WORD $0x30ff // vinsertps $48, -292(%rdi), %xmm6, %xmm4
	QUAD $0xffffff3cb710fac5 // vmovss -196(%rdi), %xmm6
	QUAD $0xffff7cb72149e3c4; WORD $0x10ff // vinsertps $16, -132(%rdi), %xmm6, %xmm6
	LONG $0x2149e3c4; WORD $0xbc77; BYTE $0x20 // vinsertps $32, -68(%rdi), %xmm6, %xmm6
	LONG $0x185de3c4; WORD $0x01e5 // vinsertf128 $1, %xmm5, %ymm4, %ymm4
	LONG $0x2149e3c4; WORD $0xfc6f; BYTE $0x30 // vinsertps $48, -4(%rdi), %xmm6, %xmm5
	QUAD $0xfffffe3cb710fac5 // vmovss -452(%rdi), %xmm6
	QUAD $0xfffe7cb72149e3c4; WORD $0x10ff // vinsertps $16, -388(%rdi), %xmm6, %xmm6
	QUAD $0xfffebcb72149e3c4; WORD $0x20ff // vinsertps $32, -324(%rdi), %xmm6, %xmm6
	QUAD $0xfffefcb72149e3c4; WORD $0x30ff // vinsertps $48, -260(%rdi), %xmm6, %xmm6
	LONG $0x184de3c4; WORD $0x01ed // vinsertf128 $1, %xmm5, %ymm6, %ymm5
	QUAD $0xffffff20b710fac5 // vmovss -224(%rdi), %xmm6
	QUAD $0xffff60b72149e3c4; WORD $0x10ff // vinsertps $16, -160(%rdi), %xmm6, %xmm6
	LONG $0x2149e3c4; WORD $0xa077; BYTE $0x20 // vinsertps $32, -96(%rdi), %xmm6, %xmm6
	LONG $0xe558dcc5 // vaddps %ymm5, %ymm4, %ymm4
	LONG $0x2149e3c4; WORD $0xe06f; BYTE $0x30 // vinsertps $48, -32(%rdi), %xmm6, %xmm5
	QUAD $0xfffffe20b710fac5 // vmovss -480(%rdi), %xmm6
	QUAD $0xfffe60b72149e3c4; WORD $0x10ff // vinsertps $16, -416(%rdi), %xmm6, %xmm6
	QUAD $0xfffea0b72149e3c4; WORD $0x20ff // vinsertps $32, -352(%rdi), %xmm6, %xmm6
	LONG $0xc458fcc5 // vaddps %ymm4, %ymm0, %ymm0
	QUAD $0xfffee0a72149e3c4; WORD $0x30ff // vinsertps $48, -288(%rdi), %xmm6, %xmm4
	QUAD $0xffffff40b710fac5 // vmovss -192(%rdi), %xmm6
	LONG $0x2149e3c4; WORD $0x8077; BYTE $0x10 // vinsertps $16, -128(%rdi), %xmm6, %xmm6
	LONG $0x2149e3c4; WORD $0xc077; BYTE $0x20 // vinsertps $32, -64(%rdi), %xmm6, %xmm6
	LONG $0xc058e4c5 // vaddps %ymm0, %ymm3, %ymm0
	LONG $0x2149e3c4; WORD $0x301f // vinsertps $48, (%rdi), %xmm6, %xmm3
	QUAD $0xfffffe40b710fac5 // vmovss -448(%rdi), %xmm6
	QUAD $0xfffe80b72149e3c4; WORD $0x10ff // vinsertps $16, -384(%rdi), %xmm6, %xmm6
	QUAD $0xfffec0b72149e3c4; WORD $0x20ff // vinsertps $32, -320(%rdi), %xmm6, %xmm6
	LONG $0x185de3c4; WORD $0x01e5 // vinsertf128 $1, %xmm5, %ymm4, %ymm4
	QUAD $0xffff00af2149e3c4; WORD $0x30ff // vinsertps $48, -256(%rdi), %xmm6, %xmm5
	LONG $0x1855e3c4; WORD $0x01db // vinsertf128 $1, %xmm3, %ymm5, %ymm3
	LONG $0xdb58dcc5 // vaddps %ymm3, %ymm4, %ymm3
	LONG $0xcb58f4c5 // vaddps %ymm3, %ymm1, %ymm1
	LONG $0xc958ecc5 // vaddps %ymm1, %ymm2, %ymm1
	LONG $0xc158fcc5 // vaddps %ymm1, %ymm0, %ymm0
	LONG $0x117ca1c4; WORD $0x8104 // vmovups %ymm0, (%rcx,%r8,4)
	LONG $0x08c08349 // addq $8, %r8
	LONG $0x00c78148; WORD $0x0002; BYTE $0x00 // addq $512, %rdi
	WORD $0x394c; BYTE $0xc2 // cmpq %r8, %rdx
	LONG $0xfaee850f; WORD $0xffff // jne .LBB57_6
	WORD $0x57eb // jmp .LBB57_7
	// .LBB57_3:
	LONG $0x4610fbc5; BYTE $0x20 // vmovsd 32(%rsi), %xmm0
	LONG $0x0e10fbc5 // vmovsd (%rsi), %xmm1
	LONG $0xc058f0c5 // vaddps %xmm0, %xmm1, %xmm0
	LONG $0x4e10fbc5; BYTE $0x08 // vmovsd 8(%rsi), %xmm1
	LONG $0x5610fbc5; BYTE $0x10 // vmovsd 16(%rsi), %xmm2
	LONG $0x5e10fbc5; BYTE $0x18 // vmovsd 24(%rsi), %xmm3
	LONG $0x6610fbc5; BYTE $0x28 // vmovsd 40(%rsi), %xmm4
	LONG $0xcc58f0c5 // vaddps %xmm4, %xmm1, %xmm1
	LONG $0x6610fbc5; BYTE $0x30 // vmovsd 48(%rsi), %xmm4
	LONG $0xd458e8c5 // vaddps %xmm4, %xmm2, %xmm2
	LONG $0xc258f8c5 // vaddps %xmm2, %xmm0, %xmm0
	LONG $0x5610fbc5; BYTE $0x38 // vmovsd 56(%rsi), %xmm2
	LONG $0xd258e0c5 // vaddps %xmm2, %xmm3, %xmm2
	LONG $0xca58f0c5 // vaddps %xmm2, %xmm1, %xmm1
	LONG $0xc158f8c5 // vaddps %xmm1, %xmm0, %xmm0
	LONG $0xc816fac5 // vmovshdup %xmm0, %xmm1
	LONG $0xc158fac5 // vaddss %xmm1, %xmm0, %xmm0
	LONG $0x0411fac5; BYTE $0x91 // vmovss %xmm0, (%rcx,%rdx,4)
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0x40c68348 // addq $64, %rsi
	// .LBB57_7:
	WORD $0x3948; BYTE $0xd0 // cmpq %rdx, %rax
	WORD $0xa475 // jne .LBB57_3
	BYTE $0x5d // popq %rbp
	// .LBB57_9:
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
	LONG $0xf8ec8148; WORD $0x0000; BYTE $0x00 // subq $248, %rsp
	WORD $0x8949; BYTE $0xf3 // movq %rsi, %r11
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0x50578b4c // movq 80(%rdi), %r10
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	LONG $0x04e2c148 // shlq $4, %rdx
	WORD $0x8948; BYTE $0xd1 // movq %rdx, %rcx
	LONG $0xceaf0f48 // imulq %rsi, %rcx
	WORD $0x2949; BYTE $0xca // subq %rcx, %r10
	LONG $0x58478b4c // movq 88(%rdi), %r8
	LONG $0x684f8b48 // movq 104(%rdi), %rcx
	LONG $0x688d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -152(%rbp)
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xc87d8948 // movq %rdi, -56(%rbp)
	WORD $0x0c74 // je .LBB58_1
	LONG $0x384f6348 // movslq 56(%rdi), %rcx
	WORD $0x3949; BYTE $0xcb // cmpq %rcx, %r11
	WORD $0x940f; BYTE $0xc3 // sete %bl
	WORD $0x02eb // jmp .LBB58_3
	// .LBB58_1:
	WORD $0xdb31 // xorl %ebx, %ebx
	// .LBB58_3:
	WORD $0x3949; BYTE $0xd2 // cmpq %rdx, %r10
	LONG $0xa8558948 // movq %rdx, -88(%rbp)
	LONG $0xd24d0f4c // cmovgeq %rdx, %r10
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x06e88e0f; WORD $0x0000 // jle .LBB58_26
	LONG $0xc84d8b48 // movq -56(%rbp), %rcx
	LONG $0x28498b48 // movq 40(%rcx), %rcx
	LONG $0xc04d8948 // movq %rcx, -64(%rbp)
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	LONG $0x07e1c148 // shlq $7, %rcx
	LONG $0x49148d48 // leaq (%rcx,%rcx,2), %rdx
	LONG $0x00958948; WORD $0xffff; BYTE $0xff // movq %rdx, -256(%rbp)
	LONG $0xc0d06949; WORD $0x0001; BYTE $0x00 // imulq $448, %r8, %rdx
	LONG $0x08958948; WORD $0xffff; BYTE $0xff // movq %rdx, -248(%rbp)
	WORD $0x894c; BYTE $0xc2 // movq %r8, %rdx
	LONG $0x09e2c148 // shlq $9, %rdx
	LONG $0x10958948; WORD $0xffff; BYTE $0xff // movq %rdx, -240(%rbp)
	WORD $0x894d; BYTE $0xc5 // movq %r8, %r13
	LONG $0x06e5c149 // shlq $6, %r13
	LONG $0x804d8948 // movq %rcx, -128(%rbp)
	LONG $0x890c8d48 // leaq (%rcx,%rcx,4), %rcx
	LONG $0x188d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -232(%rbp)
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	LONG $0x08e1c148 // shlq $8, %rcx
	LONG $0x884d8948 // movq %rcx, -120(%rbp)
	LONG $0x40348d4b // leaq (%r8,%r8,2), %rsi
	LONG $0x800c8d4f // leaq (%r8,%r8,4), %r9
	WORD $0x8944; BYTE $0xd1 // movl %r10d, %ecx
	WORD $0xe183; BYTE $0x03 // andl $3, %ecx
	QUAD $0xfffffffffffcba48; WORD $0x7fff // movabsq $9223372036854775804, %rdx
	WORD $0x214c; BYTE $0xd2 // andq %r10, %rdx
	LONG $0x40958948; WORD $0xffff; BYTE $0xff // movq %rdx, -192(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0xc0d06949; WORD $0x0002; BYTE $0x00 // imulq $704, %r8, %rdx
	LONG $0x20958948; WORD $0xffff; BYTE $0xff // movq %rdx, -224(%rbp)
	LONG $0x00348d4f // leaq (%r8,%r8), %r14
	QUAD $0x0000000085148d4a // leaq (,%r8,4), %rdx
	LONG $0xa0558948 // movq %rdx, -96(%rbp)
	WORD $0xd231 // xorl %edx, %edx
	LONG $0x3095894c; WORD $0xffff; BYTE $0xff // movq %r10, -208(%rbp)
	LONG $0x7085894c; WORD $0xffff; BYTE $0xff // movq %r8, -144(%rbp)
	WORD $0x5d89; BYTE $0xd4 // movl %ebx, -44(%rbp)
	LONG $0x389d894c; WORD $0xffff; BYTE $0xff // movq %r11, -200(%rbp)
	LONG $0x904d894c // movq %r9, -112(%rbp)
	LONG $0x9875894c // movq %r14, -104(%rbp)
	WORD $0x1beb // jmp .LBB58_6
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_5:
	LONG $0x78958b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdx
	WORD $0x394c; BYTE $0xc2 // cmpq %r8, %rdx
	LONG $0x06028d0f; WORD $0x0000 // jge .LBB58_26
	// .LBB58_6:
	LONG $0xb8558948 // movq %rdx, -72(%rbp)
	LONG $0x08c28348 // addq $8, %rdx
	WORD $0x394c; BYTE $0xc2 // cmpq %r8, %rdx
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	LONG $0x78958948; WORD $0xffff; BYTE $0xff // movq %rdx, -136(%rbp)
	LONG $0xfa4c0f48 // cmovlq %rdx, %rdi
	LONG $0xf0bd8948; WORD $0xfffe; BYTE $0xff // movq %rdi, -272(%rbp)
	LONG $0xc07d8348; BYTE $0x00 // cmpq $0, -64(%rbp)
	WORD $0xc97e // jle .LBB58_5
	LONG $0xb8558b48 // movq -72(%rbp), %rdx
	LONG $0x01ca8348 // orq $1, %rdx
	LONG $0x50958948; WORD $0xffff; BYTE $0xff // movq %rdx, -176(%rbp)
	LONG $0xc8558b48 // movq -56(%rbp), %rdx
	LONG $0x087a8b48 // movq 8(%rdx), %rdi
	LONG $0x58bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -168(%rbp)
	LONG $0x107a8b48 // movq 16(%rdx), %rdi
	LONG $0x60bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -160(%rbp)
	LONG $0x187a8b48 // movq 24(%rdx), %rdi
	LONG $0x28bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -216(%rbp)
	LONG $0x60528b48 // movq 96(%rdx), %rdx
	LONG $0xf8958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -264(%rbp)
	WORD $0xff31 // xorl %edi, %edi
	WORD $0x22eb // jmp .LBB58_8
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB58_25:
	LONG $0x48bd8b48; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %rdi
	LONG $0x06c78348 // addq $6, %rdi
	LONG $0xc07d3b48 // cmpq -64(%rbp), %rdi
	LONG $0x70858b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r8
	LONG $0xff648d0f; WORD $0xffff // jge .LBB58_5
	// .LBB58_8:
	WORD $0x8949; BYTE $0xff // movq %rdi, %r15
	LONG $0xf8af0f4d // imulq %r8, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x58958b48; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %rdx
	WORD $0x014c; BYTE $0xfa // addq %r15, %rdx
	LONG $0xe8958948; WORD $0xfffe; BYTE $0xff // movq %rdx, -280(%rbp)
	LONG $0x68bd034c; WORD $0xffff; BYTE $0xff // addq -152(%rbp), %r15
	LONG $0xe0bd894c; WORD $0xfffe; BYTE $0xff // movq %r15, -288(%rbp)
	LONG $0x48bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -184(%rbp)
	WORD $0x8948; BYTE $0xfa // movq %rdi, %rdx
	LONG $0x55af0f48; BYTE $0xa8 // imulq -88(%rbp), %rdx
	LONG $0x60bd8b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rdi
	LONG $0x97148d48 // leaq (%rdi,%rdx,4), %rdx
	LONG $0xb0558948 // movq %rdx, -80(%rbp)
	LONG $0x50958b48; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %rdx
	LONG $0xb87d8b48 // movq -72(%rbp), %rdi
	LONG $0x0000d9e9; BYTE $0x00 // jmp .LBB58_9
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB58_23:
	LONG $0x585cc1c4; BYTE $0x27 // vaddps (%r15), %ymm4, %ymm4
	LONG $0x5854c1c4; WORD $0x206f // vaddps 32(%r15), %ymm5, %ymm5
	LONG $0x582401c4; WORD $0x2f5c; BYTE $0x20 // vaddps 32(%r15,%r13), %ymm11, %ymm11
	LONG $0x583c01c4; WORD $0x2f04 // vaddps (%r15,%r13), %ymm8, %ymm8
	LONG $0x98758b4c // movq -104(%rbp), %r14
	WORD $0x894c; BYTE $0xf7 // movq %r14, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x5864c1c4; WORD $0x3f5c; BYTE $0x20 // vaddps 32(%r15,%rdi), %ymm3, %ymm3
	LONG $0x586cc1c4; WORD $0x3f14 // vaddps (%r15,%rdi), %ymm2, %ymm2
	LONG $0x582c41c4; WORD $0x3754; BYTE $0x20 // vaddps 32(%r15,%rsi), %ymm10, %ymm10
	LONG $0x5844c1c4; WORD $0x373c // vaddps (%r15,%rsi), %ymm7, %ymm7
	LONG $0xa0458b4c // movq -96(%rbp), %r8
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x5874c1c4; WORD $0x3f4c; BYTE $0x20 // vaddps 32(%r15,%rdi), %ymm1, %ymm1
	LONG $0x587cc1c4; WORD $0x3f04 // vaddps (%r15,%rdi), %ymm0, %ymm0
	LONG $0x904d8b4c // movq -112(%rbp), %r9
	LONG $0x583401c4; WORD $0x0f4c; BYTE $0x20 // vaddps 32(%r15,%r9), %ymm9, %ymm9
	LONG $0x584c81c4; WORD $0x0f34 // vaddps (%r15,%r9), %ymm6, %ymm6
	// .LBB58_24:
	LONG $0x2229fcc5 // vmovaps %ymm4, (%rdx)
	LONG $0x6a29fcc5; BYTE $0x20 // vmovaps %ymm5, 32(%rdx)
	LONG $0x297c21c4; WORD $0x2a04 // vmovaps %ymm8, (%rdx,%r13)
	LONG $0x297c21c4; WORD $0x2a5c; BYTE $0x20 // vmovaps %ymm11, 32(%rdx,%r13)
	WORD $0x894c; BYTE $0xf7 // movq %r14, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x1429fcc5; BYTE $0x3a // vmovaps %ymm2, (%rdx,%rdi)
	LONG $0x5c29fcc5; WORD $0x203a // vmovaps %ymm3, 32(%rdx,%rdi)
	LONG $0x3c29fcc5; BYTE $0x32 // vmovaps %ymm7, (%rdx,%rsi)
	LONG $0x54297cc5; WORD $0x2032 // vmovaps %ymm10, 32(%rdx,%rsi)
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x0429fcc5; BYTE $0x3a // vmovaps %ymm0, (%rdx,%rdi)
	LONG $0x4c29fcc5; WORD $0x203a // vmovaps %ymm1, 32(%rdx,%rdi)
	LONG $0x297ca1c4; WORD $0x0a34 // vmovaps %ymm6, (%rdx,%r9)
	LONG $0x297c21c4; WORD $0x0a4c; BYTE $0x20 // vmovaps %ymm9, 32(%rdx,%r9)
	LONG $0x24548d49; BYTE $0x01 // leaq 1(%r12), %rdx
	WORD $0x894c; BYTE $0xe7 // movq %r12, %rdi
	LONG $0xf0a53b4c; WORD $0xfffe; BYTE $0xff // cmpq -272(%rbp), %r12
	LONG $0xfeb38d0f; WORD $0xffff // jge .LBB58_25
	// .LBB58_9:
	WORD $0x8949; BYTE $0xd4 // movq %rdx, %r12
	WORD $0x8949; BYTE $0xff // movq %rdi, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0xe8958b48; WORD $0xfffe; BYTE $0xff // movq -280(%rbp), %rdx
	LONG $0x3a048d4e // leaq (%rdx,%r15), %r8
	LONG $0x00958b48; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %rdx
	LONG $0x0c180f42; BYTE $0x02 // prefetcht0 (%rdx,%r8)
	LONG $0x08958b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rdx
	LONG $0x0c180f42; BYTE $0x02 // prefetcht0 (%rdx,%r8)
	LONG $0x10958b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rdx
	LONG $0x0c180f42; BYTE $0x02 // prefetcht0 (%rdx,%r8)
	LONG $0xed548d4b; BYTE $0x00 // leaq (%r13,%r13,8), %rdx
	LONG $0x0c180f42; BYTE $0x02 // prefetcht0 (%rdx,%r8)
	LONG $0x18958b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rdx
	LONG $0x0c180f42; BYTE $0x02 // prefetcht0 (%rdx,%r8)
	LONG $0x20958b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rdx
	LONG $0x0c180f42; BYTE $0x02 // prefetcht0 (%rdx,%r8)
	LONG $0xe0bd034c; WORD $0xfffe; BYTE $0xff // addq -288(%rbp), %r15
	WORD $0xdb84 // testb %bl, %bl
	WORD $0x894c; BYTE $0xc2 // movq %r8, %rdx
	LONG $0xd7450f49 // cmovneq %r15, %rdx
	WORD $0x3b74 // je .LBB58_11
	LONG $0x0f180f41 // prefetcht0 (%r15)
	LONG $0x0c180f43; BYTE $0x2f // prefetcht0 (%r15,%r13)
	LONG $0x804d8b4c // movq -128(%rbp), %r9
	LONG $0x0c180f43; BYTE $0x0f // prefetcht0 (%r15,%r9)
	QUAD $0x000000006d0c8d4e // leaq (,%r13,2), %r9
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	LONG $0x0c180f43; BYTE $0x0f // prefetcht0 (%r15,%r9)
	LONG $0x884d8b4c // movq -120(%rbp), %r9
	LONG $0x0c180f43; BYTE $0x0f // prefetcht0 (%r15,%r9)
	QUAD $0x00000000ad0c8d4e // leaq (,%r13,4), %r9
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	LONG $0x0c180f43; BYTE $0x0f // prefetcht0 (%r15,%r9)
	// .LBB58_11:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	LONG $0xf89d3b4c; WORD $0xfffe; BYTE $0xff // cmpq -264(%rbp), %r11
	WORD $0x6474 // je .LBB58_13
	LONG $0x287cc1c4; BYTE $0x20 // vmovaps (%r8), %ymm4
	LONG $0x287cc1c4; WORD $0x2068 // vmovaps 32(%r8), %ymm5
	LONG $0x287c01c4; WORD $0x2804 // vmovaps (%r8,%r13), %ymm8
	LONG $0x287c01c4; WORD $0x285c; BYTE $0x20 // vmovaps 32(%r8,%r13), %ymm11
	LONG $0x804d8b4c // movq -128(%rbp), %r9
	LONG $0x287c81c4; WORD $0x0814 // vmovaps (%r8,%r9), %ymm2
	LONG $0x287c81c4; WORD $0x085c; BYTE $0x20 // vmovaps 32(%r8,%r9), %ymm3
	LONG $0x6d4c8d4f; BYTE $0x00 // leaq (%r13,%r13,2), %r9
	LONG $0x287c81c4; WORD $0x083c // vmovaps (%r8,%r9), %ymm7
	LONG $0x287c01c4; WORD $0x0854; BYTE $0x20 // vmovaps 32(%r8,%r9), %ymm10
	LONG $0x884d8b4c // movq -120(%rbp), %r9
	LONG $0x287c81c4; WORD $0x0804 // vmovaps (%r8,%r9), %ymm0
	LONG $0x287c81c4; WORD $0x084c; BYTE $0x20 // vmovaps 32(%r8,%r9), %ymm1
	QUAD $0x00000000ad0c8d4e // leaq (,%r13,4), %r9
	WORD $0x014d; BYTE $0xe9 // addq %r13, %r9
	LONG $0x287c81c4; WORD $0x0834 // vmovaps (%r8,%r9), %ymm6
	LONG $0x287c01c4; WORD $0x084c; BYTE $0x20 // vmovaps 32(%r8,%r9), %ymm9
	// .LBB58_13:
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0x02da8e0f; WORD $0x0000 // jle .LBB58_21
	LONG $0xa8458b4c // movq -88(%rbp), %r8
	LONG $0xf8af0f49 // imulq %r8, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x28bd0348; WORD $0xffff; BYTE $0xff // addq -216(%rbp), %rdi
	LONG $0x04fa8349 // cmpq $4, %r10
	WORD $0x1873 // jae .LBB58_16
	LONG $0xb0758b4c // movq -80(%rbp), %r14
	LONG $0x00021fe9; BYTE $0x00 // jmp .LBB58_19
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_16:
	LONG $0x409d8b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rbx
	LONG $0xb0758b4c // movq -80(%rbp), %r14
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_17:
	LONG $0x187d42c4; BYTE $0x3e // vbroadcastss (%r14), %ymm15
	LONG $0x37287cc5 // vmovaps (%rdi), %ymm14
	LONG $0x6f287cc5; BYTE $0x20 // vmovaps 32(%rdi), %ymm13
	LONG $0x67287cc5; BYTE $0x40 // vmovaps 64(%rdi), %ymm12
	LONG $0xb805c2c4; BYTE $0xe6 // vfmadd231ps %ymm14, %ymm15, %ymm4
	LONG $0xb815c2c4; BYTE $0xef // vfmadd231ps %ymm15, %ymm13, %ymm5
	LONG $0x06048d4d // leaq (%r14,%rax), %r8
	LONG $0x187d42c4; WORD $0x063c // vbroadcastss (%r14,%rax), %ymm15
	LONG $0xb80542c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm15, %ymm8
	LONG $0xb81542c4; BYTE $0xdf // vfmadd231ps %ymm15, %ymm13, %ymm11
	LONG $0x000c8d4d // leaq (%r8,%rax), %r9
	LONG $0x187d22c4; WORD $0x003c // vbroadcastss (%rax,%r8), %ymm15
	LONG $0xb805c2c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm15, %ymm2
	LONG $0xb815c2c4; BYTE $0xdf // vfmadd231ps %ymm15, %ymm13, %ymm3
	LONG $0x187d22c4; WORD $0x083c // vbroadcastss (%rax,%r9), %ymm15
	LONG $0x01148d4d // leaq (%r9,%rax), %r10
	LONG $0xb805c2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm15, %ymm7
	LONG $0xb81542c4; BYTE $0xd7 // vfmadd231ps %ymm15, %ymm13, %ymm10
	LONG $0x021c8d4d // leaq (%r10,%rax), %r11
	LONG $0x187d22c4; WORD $0x103c // vbroadcastss (%rax,%r10), %ymm15
	LONG $0xb805c2c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm15, %ymm0
	LONG $0xb815c2c4; BYTE $0xcf // vfmadd231ps %ymm15, %ymm13, %ymm1
	LONG $0x187d22c4; WORD $0x183c // vbroadcastss (%rax,%r11), %ymm15
	LONG $0xb805c2c4; BYTE $0xf6 // vfmadd231ps %ymm14, %ymm15, %ymm6
	LONG $0x77287cc5; BYTE $0x60 // vmovaps 96(%rdi), %ymm14
	LONG $0xb80542c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm15, %ymm9
	LONG $0x187d42c4; WORD $0x046e // vbroadcastss 4(%r14), %ymm13
	LONG $0xb815c2c4; BYTE $0xee // vfmadd231ps %ymm14, %ymm13, %ymm5
	LONG $0xb81dc2c4; BYTE $0xe5 // vfmadd231ps %ymm13, %ymm12, %ymm4
	LONG $0x187d42c4; WORD $0x066c; BYTE $0x04 // vbroadcastss 4(%r14,%rax), %ymm13
	LONG $0xb81542c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm13, %ymm11
	LONG $0xb81d42c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm12, %ymm8
	LONG $0x187d22c4; WORD $0x006c; BYTE $0x04 // vbroadcastss 4(%rax,%r8), %ymm13
	LONG $0xb815c2c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm13, %ymm3
	LONG $0xb81dc2c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm12, %ymm2
	LONG $0x187d22c4; WORD $0x086c; BYTE $0x04 // vbroadcastss 4(%rax,%r9), %ymm13
	LONG $0xb81542c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm13, %ymm10
	LONG $0xb81dc2c4; BYTE $0xfd // vfmadd231ps %ymm13, %ymm12, %ymm7
	LONG $0x187d22c4; WORD $0x106c; BYTE $0x04 // vbroadcastss 4(%rax,%r10), %ymm13
	LONG $0xb815c2c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm13, %ymm1
	LONG $0xb81dc2c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm12, %ymm0
	LONG $0x187d22c4; WORD $0x186c; BYTE $0x04 // vbroadcastss 4(%rax,%r11), %ymm13
	LONG $0xb81542c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm13, %ymm9
	LONG $0xb815c2c4; BYTE $0xf4 // vfmadd231ps %ymm12, %ymm13, %ymm6
	QUAD $0x000000a0a7287cc5 // vmovaps 160(%rdi), %ymm12
	LONG $0x187d42c4; WORD $0x086e // vbroadcastss 8(%r14), %ymm13
	QUAD $0x00000080b7287cc5 // vmovaps 128(%rdi), %ymm14
	LONG $0xb815c2c4; BYTE $0xe6 // vfmadd231ps %ymm14, %ymm13, %ymm4
	LONG $0x187d42c4; WORD $0x067c; BYTE $0x08 // vbroadcastss 8(%r14,%rax), %ymm15
	LONG $0xb81dc2c4; BYTE $0xed // vfmadd231ps %ymm13, %ymm12, %ymm5
	LONG $0xb80542c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm15, %ymm8
	LONG $0x187d22c4; WORD $0x006c; BYTE $0x08 // vbroadcastss 8(%rax,%r8), %ymm13
	LONG $0xb81d42c4; BYTE $0xdf // vfmadd231ps %ymm15, %ymm12, %ymm11
	LONG $0xb815c2c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm13, %ymm2
	LONG $0x187d22c4; WORD $0x087c; BYTE $0x08 // vbroadcastss 8(%rax,%r9), %ymm15
	LONG $0xb81dc2c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm12, %ymm3
	LONG $0xb805c2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm15, %ymm7
	LONG $0x187d22c4; WORD $0x106c; BYTE $0x08 // vbroadcastss 8(%rax,%r10), %ymm13
	LONG $0xb81d42c4; BYTE $0xd7 // vfmadd231ps %ymm15, %ymm12, %ymm10
	LONG $0xb815c2c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm13, %ymm0
	LONG $0x187d22c4; WORD $0x187c; BYTE $0x08 // vbroadcastss 8(%rax,%r11), %ymm15
	LONG $0xb81dc2c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm12, %ymm1
	LONG $0xb805c2c4; BYTE $0xf6 // vfmadd231ps %ymm14, %ymm15, %ymm6
	LONG $0xb80542c4; BYTE $0xcc // vfmadd231ps %ymm12, %ymm15, %ymm9
	QUAD $0x000000c0a7287cc5 // vmovaps 192(%rdi), %ymm12
	QUAD $0x000000e0af287cc5 // vmovaps 224(%rdi), %ymm13
	LONG $0x187d42c4; WORD $0x0c76 // vbroadcastss 12(%r14), %ymm14
	LONG $0xb80dc2c4; BYTE $0xed // vfmadd231ps %ymm13, %ymm14, %ymm5
	LONG $0xb81dc2c4; BYTE $0xe6 // vfmadd231ps %ymm14, %ymm12, %ymm4
	LONG $0x187d42c4; WORD $0x0674; BYTE $0x0c // vbroadcastss 12(%r14,%rax), %ymm14
	LONG $0xb80d42c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm11
	LONG $0xb81d42c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm8
	LONG $0x187d22c4; WORD $0x0074; BYTE $0x0c // vbroadcastss 12(%rax,%r8), %ymm14
	LONG $0xb80dc2c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm3
	LONG $0xb81dc2c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm2
	LONG $0x187d22c4; WORD $0x0874; BYTE $0x0c // vbroadcastss 12(%rax,%r9), %ymm14
	LONG $0xb80d42c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm14, %ymm10
	LONG $0xb81dc2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm12, %ymm7
	LONG $0x187d22c4; WORD $0x1074; BYTE $0x0c // vbroadcastss 12(%rax,%r10), %ymm14
	LONG $0xb80dc2c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm1
	LONG $0xb81dc2c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm0
	LONG $0x187d22c4; WORD $0x1874; BYTE $0x0c // vbroadcastss 12(%rax,%r11), %ymm14
	LONG $0xb80d42c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm9
	LONG $0xb80dc2c4; BYTE $0xf4 // vfmadd231ps %ymm12, %ymm14, %ymm6
	LONG $0x00c78148; WORD $0x0001; BYTE $0x00 // addq $256, %rdi
	LONG $0x10c68349 // addq $16, %r14
	LONG $0xfcc38348 // addq $-4, %rbx
	LONG $0xfe1a850f; WORD $0xffff // jne .LBB58_17
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x389d8b4c; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %r11
	LONG $0x30958b4c; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %r10
	WORD $0x5d8b; BYTE $0xd4 // movl -44(%rbp), %ebx
	LONG $0x0099840f; WORD $0x0000 // je .LBB58_21
	// .LBB58_19:
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB58_20:
	LONG $0x860c8d4f // leaq (%r14,%r8,4), %r9
	LONG $0x27287cc5 // vmovaps (%rdi), %ymm12
	LONG $0x6f287cc5; BYTE $0x20 // vmovaps 32(%rdi), %ymm13
	LONG $0x187d02c4; WORD $0x8634 // vbroadcastss (%r14,%r8,4), %ymm14
	LONG $0xb80dc2c4; BYTE $0xed // vfmadd231ps %ymm13, %ymm14, %ymm5
	LONG $0xb81dc2c4; BYTE $0xe6 // vfmadd231ps %ymm14, %ymm12, %ymm4
	LONG $0x187d22c4; WORD $0x0834 // vbroadcastss (%rax,%r9), %ymm14
	WORD $0x0149; BYTE $0xc1 // addq %rax, %r9
	LONG $0xb80d42c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm11
	LONG $0xb81d42c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm8
	LONG $0x187d22c4; WORD $0x0834 // vbroadcastss (%rax,%r9), %ymm14
	WORD $0x0149; BYTE $0xc1 // addq %rax, %r9
	LONG $0xb80dc2c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm3
	LONG $0x187d22c4; WORD $0x083c // vbroadcastss (%rax,%r9), %ymm15
	LONG $0xb81dc2c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm2
	WORD $0x0149; BYTE $0xc1 // addq %rax, %r9
	LONG $0xb80542c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm15, %ymm10
	LONG $0xb81dc2c4; BYTE $0xff // vfmadd231ps %ymm15, %ymm12, %ymm7
	LONG $0x187d22c4; WORD $0x0834 // vbroadcastss (%rax,%r9), %ymm14
	WORD $0x0149; BYTE $0xc1 // addq %rax, %r9
	LONG $0xb80dc2c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm1
	LONG $0xb81dc2c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm0
	LONG $0x187d22c4; WORD $0x0834 // vbroadcastss (%rax,%r9), %ymm14
	LONG $0xb80d42c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm9
	LONG $0xb80dc2c4; BYTE $0xf4 // vfmadd231ps %ymm12, %ymm14, %ymm6
	LONG $0x40c78348 // addq $64, %rdi
	WORD $0xff49; BYTE $0xc0 // incq %r8
	WORD $0x394c; BYTE $0xc1 // cmpq %r8, %rcx
	LONG $0xff77850f; WORD $0xffff // jne .LBB58_20
	// .LBB58_21:
	WORD $0xdb84 // testb %bl, %bl
	LONG $0xfaff850f; WORD $0xffff // jne .LBB58_23
	LONG $0x904d8b4c // movq -112(%rbp), %r9
	LONG $0x98758b4c // movq -104(%rbp), %r14
	LONG $0xa0458b4c // movq -96(%rbp), %r8
	LONG $0xfffb54e9; BYTE $0xff // jmp .LBB58_24
	// .LBB58_26:
	LONG $0xf8c48148; WORD $0x0000; BYTE $0x00 // addq $248, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16

	// pairs:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x78ec8348 // subq $120, %rsp
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0x98458948 // movq %rax, -104(%rbp)
	LONG $0x02f88348 // cmpq $2, %rax
	LONG $0xd07d8948 // movq %rdi, -48(%rbp)
	LONG $0x02be8d0f; WORD $0x0000 // jge .LBB59_11
	WORD $0xc931 // xorl %ecx, %ecx
	// .LBB59_2:
	LONG $0x984d3b48 // cmpq -104(%rbp), %rcx
	LONG $0x02a08d0f; WORD $0x0000 // jge .LBB59_45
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
	LONG $0x026d840f; WORD $0x0000 // je .LBB59_45
	// .LBB59_4:
	LONG $0x90458948 // movq %rax, -112(%rbp)
	LONG $0x02fe8349 // cmpq $2, %r14
	LONG $0xb04d8948 // movq %rcx, -80(%rbp)
	LONG $0x00e88d0f; WORD $0x0000 // jge .LBB59_32
	WORD $0xf631 // xorl %esi, %esi
	// .LBB59_6:
	WORD $0x394c; BYTE $0xf6 // cmpq %r14, %rsi
	LONG $0xb07d8b4c // movq -80(%rbp), %r15
	WORD $0xcd7d // jge .LBB59_44
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x30488b48 // movq 48(%rax), %rcx
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xc07e // jle .LBB59_44
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x38506348 // movslq 56(%rax), %rdx
	LONG $0xd7af0f49 // imulq %r15, %rdx
	LONG $0x10500348 // addq 16(%rax), %rdx
	LONG $0x4040634c // movslq 64(%rax), %r8
	LONG $0xc6af0f4c // imulq %rsi, %r8
	LONG $0x1840034c // addq 24(%rax), %r8
	LONG $0x50788b48 // movq 80(%rax), %rdi
	LONG $0xfeaf0f4d // imulq %r14, %r15
	WORD $0x0149; BYTE $0xf7 // addq %rsi, %r15
	LONG $0xf9af0f4c // imulq %rcx, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	LONG $0x0878034c // addq 8(%rax), %r15
	WORD $0xc031 // xorl %eax, %eax
	WORD $0x31eb // jmp .LBB59_9
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_10:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	// .LBB59_43:
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x297cc1c4; WORD $0x374c; BYTE $0x20 // vmovaps %ymm1, 32(%r15,%rsi)
	LONG $0x297cc1c4; WORD $0x3704 // vmovaps %ymm0, (%r15,%rsi)
	WORD $0xff48; BYTE $0xc0 // incq %rax
	WORD $0x3948; BYTE $0xc8 // cmpq %rcx, %rax
	LONG $0xff58840f; WORD $0xffff // je .LBB59_44
	// .LBB59_9:
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	WORD $0xd37e // jle .LBB59_10
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x300c8d4d // leaq (%r8,%rsi), %r9
	WORD $0x0148; BYTE $0xd6 // addq %rdx, %rsi
	LONG $0xd05d8b4c // movq -48(%rbp), %r11
	LONG $0x3c53634d // movslq 60(%r11), %r10
	LONG $0x445b634d // movslq 68(%r11), %r11
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x8948; BYTE $0xfb // movq %rdi, %rbx
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB59_42:
	LONG $0x1628fcc5 // vmovaps (%rsi), %ymm2
	LONG $0x5e28fcc5; BYTE $0x20 // vmovaps 32(%rsi), %ymm3
	LONG $0xb865c2c4; WORD $0x2049 // vfmadd231ps 32(%r9), %ymm3, %ymm1
	LONG $0xb86dc2c4; BYTE $0x01 // vfmadd231ps (%r9), %ymm2, %ymm0
	WORD $0x014c; BYTE $0xd6 // addq %r10, %rsi
	WORD $0x014d; BYTE $0xd9 // addq %r11, %r9
	WORD $0xff48; BYTE $0xcb // decq %rbx
	WORD $0xe175 // jne .LBB59_42
	WORD $0x87eb // jmp .LBB59_43
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_32:
	WORD $0x8948; BYTE $0xca // movq %rcx, %rdx
	LONG $0x304f8b48 // movq 48(%rdi), %rcx
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0xb8458948 // movq %rax, -72(%rbp)
	LONG $0x000002b8; BYTE $0x00 // movl $2, %eax
	LONG $0x000001ba; BYTE $0x00 // movl $1, %edx
	LONG $0xa0558948 // movq %rdx, -96(%rbp)
	QUAD $0x00000000a845c748 // movq $0, -88(%rbp)
	WORD $0x28eb // jmp .LBB59_34
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB59_33:
	LONG $0xc8758b48 // movq -56(%rbp), %rsi
	LONG $0x02468d48 // leaq 2(%rsi), %rax
	LONG $0xa8458348; BYTE $0x02 // addq $2, -88(%rbp)
	LONG $0xa0458348; BYTE $0x02 // addq $2, -96(%rbp)
	LONG $0x78b58b4c; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %r14
	WORD $0x394c; BYTE $0xf0 // cmpq %r14, %rax
	LONG $0xfec88f0f; WORD $0xffff // jg .LBB59_6
	// .LBB59_34:
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0xd57e // jle .LBB59_33
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x385a634c // movslq 56(%rdx), %r11
	LONG $0x5daf0f4c; BYTE $0xb0 // imulq -80(%rbp), %r11
	LONG $0x105a034c // addq 16(%rdx), %r11
	LONG $0x085a8b48 // movq 8(%rdx), %rbx
	LONG $0x18428b48 // movq 24(%rdx), %rax
	LONG $0x4072634c // movslq 64(%rdx), %r14
	LONG $0x50528b48 // movq 80(%rdx), %rdx
	LONG $0xb8758b48 // movq -72(%rbp), %rsi
	LONG $0xa8558b4c // movq -88(%rbp), %r10
	LONG $0x16248d4e // leaq (%rsi,%r10), %r12
	LONG $0xe1af0f4c // imulq %rcx, %r12
	LONG $0x162c8d4e // leaq (%rsi,%r10), %r13
	WORD $0xff49; BYTE $0xc5 // incq %r13
	LONG $0xe9af0f4c // imulq %rcx, %r13
	LONG $0xd6af0f4d // imulq %r14, %r10
	WORD $0x0149; BYTE $0xc2 // addq %rax, %r10
	LONG $0x75af0f4c; BYTE $0xa0 // imulq -96(%rbp), %r14
	WORD $0x0149; BYTE $0xc6 // addq %rax, %r14
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x06e5c149 // shlq $6, %r13
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x56eb // jmp .LBB59_36
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_37:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	// .LBB59_38:
	WORD $0x894c; BYTE $0xc0 // movq %r8, %rax
	LONG $0x06e0c148 // shlq $6, %rax
	WORD $0x0148; BYTE $0xd8 // addq %rbx, %rax
	LONG $0x297cc1c4; WORD $0x0414 // vmovaps %ymm2, (%r12,%rax)
	LONG $0x297cc1c4; WORD $0x045c; BYTE $0x20 // vmovaps %ymm3, 32(%r12,%rax)
	LONG $0x297cc1c4; WORD $0x0544; BYTE $0x00 // vmovaps %ymm0, (%r13,%rax)
	LONG $0x297cc1c4; WORD $0x054c; BYTE $0x20 // vmovaps %ymm1, 32(%r13,%rax)
	WORD $0xff49; BYTE $0xc0 // incq %r8
	LONG $0x40c28349 // addq $64, %r10
	LONG $0x40c68349 // addq $64, %r14
	WORD $0x3949; BYTE $0xc8 // cmpq %rcx, %r8
	LONG $0xff27840f; WORD $0xffff // je .LBB59_33
	// .LBB59_36:
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	WORD $0xb27e // jle .LBB59_37
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x014c; BYTE $0xdf // addq %r11, %rdi
	LONG $0xd0458b48 // movq -48(%rbp), %rax
	LONG $0x3c706348 // movslq 60(%rax), %rsi
	LONG $0x44406348 // movslq 68(%rax), %rax
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0x8949; BYTE $0xd7 // movq %rdx, %r15
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB59_40:
	LONG $0x2728fcc5 // vmovaps (%rdi), %ymm4
	LONG $0x6f28fcc5; BYTE $0x20 // vmovaps 32(%rdi), %ymm5
	LONG $0xb85582c4; WORD $0x0a5c; BYTE $0x20 // vfmadd231ps 32(%r10,%r9), %ymm5, %ymm3
	LONG $0xb85d82c4; WORD $0x0a14 // vfmadd231ps (%r10,%r9), %ymm4, %ymm2
	LONG $0xb85582c4; WORD $0x0e4c; BYTE $0x20 // vfmadd231ps 32(%r14,%r9), %ymm5, %ymm1
	LONG $0xb85d82c4; WORD $0x0e04 // vfmadd231ps (%r14,%r9), %ymm4, %ymm0
	WORD $0x0148; BYTE $0xf7 // addq %rsi, %rdi
	WORD $0x0149; BYTE $0xc1 // addq %rax, %r9
	WORD $0xff49; BYTE $0xcf // decq %r15
	WORD $0xd275 // jne .LBB59_40
	LONG $0xffff5de9; BYTE $0xff // jmp .LBB59_38
	// .LBB59_45:
	LONG $0x78c48348 // addq $120, %rsp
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
	QUAD $0x00000000c045c748 // movq $0, -64(%rbp)
	LONG $0x80558948 // movq %rdx, -128(%rbp)
	WORD $0x2feb // jmp .LBB59_12
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_31:
	LONG $0x904d8b48 // movq -112(%rbp), %rcx
	LONG $0x02418d48 // leaq 2(%rcx), %rax
	LONG $0xc0458348; BYTE $0x02 // addq $2, -64(%rbp)
	LONG $0x88458348; BYTE $0x02 // addq $2, -120(%rbp)
	LONG $0x98453b48 // cmpq -104(%rbp), %rax
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x80558b48 // movq -128(%rbp), %rdx
	LONG $0xfcf58f0f; WORD $0xffff // jg .LBB59_2
	// .LBB59_12:
	LONG $0x02fa8348 // cmpq $2, %rdx
	LONG $0x90458948 // movq %rax, -112(%rbp)
	LONG $0x013e8d0f; WORD $0x0000 // jge .LBB59_19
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
	LONG $0xc05d8b48 // movq -64(%rbp), %rbx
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
	WORD $0x4beb // jmp .LBB59_17
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_18:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	// .LBB59_30:
	WORD $0x8948; BYTE $0xdf // movq %rbx, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x0148; BYTE $0xcf // addq %rcx, %rdi
	LONG $0x297cc1c4; WORD $0x3914 // vmovaps %ymm2, (%r9,%rdi)
	LONG $0x297cc1c4; WORD $0x395c; BYTE $0x20 // vmovaps %ymm3, 32(%r9,%rdi)
	LONG $0x297cc1c4; WORD $0x3a04 // vmovaps %ymm0, (%r10,%rdi)
	LONG $0x297cc1c4; WORD $0x3a4c; BYTE $0x20 // vmovaps %ymm1, 32(%r10,%rdi)
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	LONG $0x40c38349 // addq $64, %r11
	LONG $0x40c28348 // addq $64, %rdx
	WORD $0x3948; BYTE $0xc3 // cmpq %rax, %rbx
	LONG $0xff08840f; WORD $0xffff // je .LBB59_31
	// .LBB59_17:
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	WORD $0xb37e // jle .LBB59_18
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
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_29:
	LONG $0x2728fcc5 // vmovaps (%rdi), %ymm4
	LONG $0x6f28fcc5; BYTE $0x20 // vmovaps 32(%rdi), %ymm5
	LONG $0xb85582c4; WORD $0x235c; BYTE $0x20 // vfmadd231ps 32(%r11,%r12), %ymm5, %ymm3
	LONG $0xb85d82c4; WORD $0x2314 // vfmadd231ps (%r11,%r12), %ymm4, %ymm2
	LONG $0xb855a2c4; WORD $0x224c; BYTE $0x20 // vfmadd231ps 32(%rdx,%r12), %ymm5, %ymm1
	LONG $0xb85da2c4; WORD $0x2204 // vfmadd231ps (%rdx,%r12), %ymm4, %ymm0
	WORD $0x014c; BYTE $0xff // addq %r15, %rdi
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0xff49; BYTE $0xcd // decq %r13
	WORD $0xd275 // jne .LBB59_29
	LONG $0xffff5de9; BYTE $0xff // jmp .LBB59_30
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB59_19:
	LONG $0x30478b48 // movq 48(%rdi), %rax
	LONG $0xc8458948 // movq %rax, -56(%rbp)
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x608d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -160(%rbp)
	LONG $0x01c88348 // orq $1, %rax
	LONG $0xc2af0f48 // imulq %rdx, %rax
	LONG $0x68858948; WORD $0xffff; BYTE $0xff // movq %rax, -152(%rbp)
	LONG $0x000002b8; BYTE $0x00 // movl $2, %eax
	LONG $0x000001b9; BYTE $0x00 // movl $1, %ecx
	LONG $0xb84d8948 // movq %rcx, -72(%rbp)
	QUAD $0x00ffffff7085c748; WORD $0x0000; BYTE $0x00 // movq $0, -144(%rbp)
	WORD $0x2eeb // jmp .LBB59_21
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB59_20:
	LONG $0xb0758b4c // movq -80(%rbp), %r14
	LONG $0x02468d49 // leaq 2(%r14), %rax
	QUAD $0x02ffffff70858348 // addq $2, -144(%rbp)
	LONG $0xb8458348; BYTE $0x02 // addq $2, -72(%rbp)
	LONG $0x80558b48 // movq -128(%rbp), %rdx
	WORD $0x3948; BYTE $0xd0 // cmpq %rdx, %rax
	LONG $0xfe538f0f; WORD $0xffff // jg .LBB59_14
	// .LBB59_21:
	LONG $0xb0458948 // movq %rax, -80(%rbp)
	LONG $0xc87d8348; BYTE $0x00 // cmpq $0, -56(%rbp)
	WORD $0xd37e // jle .LBB59_20
	LONG $0xd0558b48 // movq -48(%rbp), %rdx
	LONG $0x08428b48 // movq 8(%rdx), %rax
	LONG $0xa0458948 // movq %rax, -96(%rbp)
	LONG $0x104a8b48 // movq 16(%rdx), %rcx
	LONG $0x386a634c // movslq 56(%rdx), %r13
	LONG $0x187a8b48 // movq 24(%rdx), %rdi
	LONG $0x40426348 // movslq 64(%rdx), %rax
	LONG $0x505a8b48 // movq 80(%rdx), %rbx
	LONG $0x60958b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rdx
	LONG $0x70bd8b4c; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %r15
	LONG $0x17348d49 // leaq (%r15,%rdx), %rsi
	LONG $0xc84d8b4c // movq -56(%rbp), %r9
	LONG $0xf1af0f49 // imulq %r9, %rsi
	LONG $0x68958b4c; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %r10
	LONG $0x17048d4f // leaq (%r15,%r10), %r8
	LONG $0xc1af0f4d // imulq %r9, %r8
	WORD $0x014c; BYTE $0xfa // addq %r15, %rdx
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0xd1af0f49 // imulq %r9, %rdx
	LONG $0x171c8d4f // leaq (%r15,%r10), %r11
	WORD $0xff49; BYTE $0xc3 // incq %r11
	LONG $0xd9af0f4d // imulq %r9, %r11
	LONG $0xf8af0f4c // imulq %rax, %r15
	WORD $0x0149; BYTE $0xff // addq %rdi, %r15
	LONG $0x45af0f48; BYTE $0xb8 // imulq -72(%rbp), %rax
	WORD $0x0148; BYTE $0xf8 // addq %rdi, %rax
	LONG $0xc04d8b4c // movq -64(%rbp), %r9
	LONG $0xcdaf0f4d // imulq %r13, %r9
	WORD $0x0149; BYTE $0xc9 // addq %rcx, %r9
	LONG $0x6daf0f4c; BYTE $0x88 // imulq -120(%rbp), %r13
	WORD $0x0149; BYTE $0xcd // addq %rcx, %r13
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0x78b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -136(%rbp)
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x06e3c149 // shlq $6, %r11
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0xa85d8948 // movq %rbx, -88(%rbp)
	LONG $0x000083e9; BYTE $0x00 // jmp .LBB59_23
	// .LBB59_24:
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	// .LBB59_25:
	WORD $0x894c; BYTE $0xf1 // movq %r14, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0xa04d0348 // addq -96(%rbp), %rcx
	LONG $0x78b58b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rsi
	LONG $0x3429fcc5; BYTE $0x0e // vmovaps %ymm6, (%rsi,%rcx)
	LONG $0x7c29fcc5; WORD $0x200e // vmovaps %ymm7, 32(%rsi,%rcx)
	LONG $0x297cc1c4; WORD $0x0824 // vmovaps %ymm4, (%r8,%rcx)
	LONG $0x297cc1c4; WORD $0x086c; BYTE $0x20 // vmovaps %ymm5, 32(%r8,%rcx)
	LONG $0x1429fcc5; BYTE $0x0a // vmovaps %ymm2, (%rdx,%rcx)
	LONG $0x5c29fcc5; WORD $0x200a // vmovaps %ymm3, 32(%rdx,%rcx)
	LONG $0x297cc1c4; WORD $0x0b04 // vmovaps %ymm0, (%r11,%rcx)
	LONG $0x297cc1c4; WORD $0x0b4c; BYTE $0x20 // vmovaps %ymm1, 32(%r11,%rcx)
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0x40c78349 // addq $64, %r15
	LONG $0x40c08348 // addq $64, %rax
	LONG $0x40c18349 // addq $64, %r9
	LONG $0x40c58349 // addq $64, %r13
	LONG $0xc8753b4c // cmpq -56(%rbp), %r14
	LONG $0xa85d8b48 // movq -88(%rbp), %rbx
	LONG $0xfead840f; WORD $0xffff // je .LBB59_20
	// .LBB59_23:
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0xff748e0f; WORD $0xffff // jle .LBB59_24
	WORD $0x8948; BYTE $0xde // movq %rbx, %rsi
	LONG $0xd04d8b48 // movq -48(%rbp), %rcx
	LONG $0x3c596348 // movslq 60(%rcx), %rbx
	LONG $0x4451634c // movslq 68(%rcx), %r10
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0xff31 // xorl %edi, %edi
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	// .LBB59_27:
	LONG $0x287c41c4; WORD $0x3904 // vmovaps (%r9,%rdi), %ymm8
	LONG $0x287c41c4; WORD $0x394c; BYTE $0x20 // vmovaps 32(%r9,%rdi), %ymm9
	LONG $0x287c01c4; WORD $0x2714 // vmovaps (%r15,%r12), %ymm10
	LONG $0x287c01c4; WORD $0x275c; BYTE $0x20 // vmovaps 32(%r15,%r12), %ymm11
	LONG $0xb835c2c4; BYTE $0xfb // vfmadd231ps %ymm11, %ymm9, %ymm7
	LONG $0xb83dc2c4; BYTE $0xf2 // vfmadd231ps %ymm10, %ymm8, %ymm6
	LONG $0x287c41c4; WORD $0x3d64; BYTE $0x00 // vmovaps (%r13,%rdi), %ymm12
	LONG $0x287c41c4; WORD $0x3d6c; BYTE $0x20 // vmovaps 32(%r13,%rdi), %ymm13
	LONG $0xb815c2c4; BYTE $0xeb // vfmadd231ps %ymm11, %ymm13, %ymm5
	LONG $0xb81dc2c4; BYTE $0xe2 // vfmadd231ps %ymm10, %ymm12, %ymm4
	LONG $0x287c21c4; WORD $0x2014 // vmovaps (%rax,%r12), %ymm10
	LONG $0x287c21c4; WORD $0x205c; BYTE $0x20 // vmovaps 32(%rax,%r12), %ymm11
	LONG $0xb825c2c4; BYTE $0xd9 // vfmadd231ps %ymm9, %ymm11, %ymm3
	LONG $0xb82dc2c4; BYTE $0xd0 // vfmadd231ps %ymm8, %ymm10, %ymm2
	LONG $0xb815c2c4; BYTE $0xcb // vfmadd231ps %ymm11, %ymm13, %ymm1
	LONG $0xb81dc2c4; BYTE $0xc2 // vfmadd231ps %ymm10, %ymm12, %ymm0
	WORD $0x014d; BYTE $0xd4 // addq %r10, %r12
	WORD $0x0148; BYTE $0xdf // addq %rbx, %rdi
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0x9875 // jne .LBB59_27
	LONG $0xfffef3e9; BYTE $0xff // jmp .LBB59_25
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// convolve:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x40ec8148; WORD $0x0001; BYTE $0x00 // subq $320, %rsp
	LONG $0xc07d8948 // movq %rdi, -64(%rbp)
	LONG $0x44476348 // movslq 68(%rdi), %rax
	LONG $0x40858948; WORD $0xffff; BYTE $0xff // movq %rax, -192(%rbp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x0db58e0f; WORD $0x0000 // jle .LBB60_7
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x3c486348 // movslq 60(%rax), %rcx
	LONG $0x50508b48 // movq 80(%rax), %rdx
	LONG $0x28708b48 // movq 40(%rax), %rsi
	LONG $0x30788b48 // movq 48(%rax), %rdi
	LONG $0x4048634c // movslq 64(%rax), %r9
	LONG $0x408d014c; WORD $0xffff; BYTE $0xff // addq %r9, -192(%rbp)
	LONG $0x60408b4c // movq 96(%rax), %r8
	LONG $0x36048d48 // leaq (%rsi,%rsi), %rax
	LONG $0x40048d48 // leaq (%rax,%rax,2), %rax
	WORD $0xf748; BYTE $0xd8 // negq %rax
	LONG $0x00148d4d // leaq (%r8,%rax), %r10
	LONG $0x06c28349 // addq $6, %r10
	LONG $0xff418d48 // leaq -1(%rcx), %rax
	LONG $0xe0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -288(%rbp)
	LONG $0xc7af0f4c // imulq %rdi, %r8
	LONG $0x0885894c; WORD $0xffff; BYTE $0xff // movq %r8, -248(%rbp)
	WORD $0x8949; BYTE $0xf8 // movq %rdi, %r8
	LONG $0x07e0c149 // shlq $7, %r8
	WORD $0x8949; BYTE $0xff // movq %rdi, %r15
	LONG $0x06e7c149 // shlq $6, %r15
	WORD $0x8948; BYTE $0xf8 // movq %rdi, %rax
	LONG $0x08e0c148 // shlq $8, %rax
	LONG $0xa0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -352(%rbp)
	WORD $0x8949; BYTE $0xd3 // movq %rdx, %r11
	LONG $0xc87d8948 // movq %rdi, -56(%rbp)
	LONG $0xdfaf0f4c // imulq %rdi, %r11
	LONG $0xb84d8948 // movq %rcx, -72(%rbp)
	LONG $0xd9af0f4c // imulq %rcx, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	LONG $0x489d894c; WORD $0xffff; BYTE $0xff // movq %r11, -184(%rbp)
	QUAD $0x00000000d5048d48 // leaq (,%rdx,8), %rax
	LONG $0xc0048d48 // leaq (%rax,%rax,8), %rax
	LONG $0x70858948; WORD $0xffff; BYTE $0xff // movq %rax, -144(%rbp)
	LONG $0x12048d48 // leaq (%rdx,%rdx), %rax
	LONG $0xe8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -280(%rbp)
	LONG $0x52048d48 // leaq (%rdx,%rdx,2), %rax
	LONG $0x80458948 // movq %rax, -128(%rbp)
	LONG $0x20b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -224(%rbp)
	LONG $0xff468d48 // leaq -1(%rsi), %rax
	LONG $0xb0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -336(%rbp)
	LONG $0x1885894c; WORD $0xffff; BYTE $0xff // movq %r8, -232(%rbp)
	LONG $0x40048d4b // leaq (%r8,%r8,2), %rax
	LONG $0xb8858948; WORD $0xfffe; BYTE $0xff // movq %rax, -328(%rbp)
	LONG $0xff418d49 // leaq -1(%r9), %rax
	LONG $0x38858948; WORD $0xffff; BYTE $0xff // movq %rax, -200(%rbp)
	LONG $0xd8c26948; WORD $0x0000; BYTE $0x00 // imulq $216, %rdx, %rax
	LONG $0xc0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -320(%rbp)
	LONG $0xa895894c; WORD $0xfffe; BYTE $0xff // movq %r10, -344(%rbp)
	LONG $0x78958948; WORD $0xffff; BYTE $0xff // movq %rdx, -136(%rbp)
	WORD $0x22eb // jmp .LBB60_2
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_6:
	WORD $0xff49; BYTE $0xc1 // incq %r9
	LONG $0x3885ff48; WORD $0xffff; BYTE $0xff // incq -200(%rbp)
	LONG $0x408d3b4c; WORD $0xffff; BYTE $0xff // cmpq -192(%rbp), %r9
	LONG $0x0c9a8d0f; WORD $0x0000 // jge .LBB60_7
	// .LBB60_2:
	LONG $0x00b87d83 // cmpl $0, -72(%rbp)
	WORD $0xe37e // jle .LBB60_6
	LONG $0xc0458b48 // movq -64(%rbp), %rax
	LONG $0x08408b48 // movq 8(%rax), %rax
	LONG $0xf0858948; WORD $0xfffe; BYTE $0xff // movq %rax, -272(%rbp)
	WORD $0x894c; BYTE $0xc9 // movq %r9, %rcx
	LONG $0xb8458b48 // movq -72(%rbp), %rax
	LONG $0xc8af0f48 // imulq %rax, %rcx
	LONG $0xf88d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -264(%rbp)
	WORD $0xf631 // xorl %esi, %esi
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	LONG $0xc6940f40 // sete %sil
	LONG $0x388d8b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rcx
	WORD $0x0148; BYTE $0xf1 // addq %rsi, %rcx
	LONG $0xc8af0f48 // imulq %rax, %rcx
	WORD $0xff48; BYTE $0xc9 // decq %rcx
	LONG $0xcaaf0f48 // imulq %rdx, %rcx
	LONG $0x308d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -208(%rbp)
	LONG $0x70858b48; WORD $0xffff; BYTE $0xff // movq -144(%rbp), %rax
	LONG $0x60b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -160(%rbp)
	LONG $0xc6af0f48 // imulq %rsi, %rax
	LONG $0x00858948; WORD $0xffff; BYTE $0xff // movq %rax, -256(%rbp)
	WORD $0xc931 // xorl %ecx, %ecx
	WORD $0x22eb // jmp .LBB60_4
	// .LBB60_5:
	LONG $0x288d8b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x78958b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rdx
	LONG $0x30950148; WORD $0xffff; BYTE $0xff // addq %rdx, -208(%rbp)
	LONG $0xb84d3b48 // cmpq -72(%rbp), %rcx
	LONG $0xff5e840f; WORD $0xffff // je .LBB60_6
	// .LBB60_4:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x000000b8; BYTE $0x00 // movl $0, %eax
	LONG $0xc2440f48 // cmoveq %rdx, %rax
	LONG $0x288d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -216(%rbp)
	LONG $0xe08d3b48; WORD $0xfffe; BYTE $0xff // cmpq -288(%rbp), %rcx
	LONG $0x806d8b4c // movq -128(%rbp), %r13
	QUAD $0xfffffee8ad440f4c // cmoveq -280(%rbp), %r13
	QUAD $0x00ffffff20bd8348 // cmpq $0, -224(%rbp)
	WORD $0xae7e // jle .LBB60_5
	LONG $0xf88d8b48; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %rcx
	LONG $0x28958b48; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %rdx
	WORD $0x0148; BYTE $0xd1 // addq %rdx, %rcx
	QUAD $0xffffff088daf0f48 // imulq -248(%rbp), %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0xf08d0348; WORD $0xfffe; BYTE $0xff // addq -272(%rbp), %rcx
	LONG $0x984d8948 // movq %rcx, -104(%rbp)
	LONG $0xff4a8d48 // leaq -1(%rdx), %rcx
	LONG $0x588d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -168(%rbp)
	WORD $0x894c; BYTE $0xe9 // movq %r13, %rcx
	WORD $0x2948; BYTE $0xc1 // subq %rax, %rcx
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	WORD $0xf748; BYTE $0xd2 // notq %rdx
	WORD $0x014c; BYTE $0xea // addq %r13, %rdx
	LONG $0x50958948; WORD $0xffff; BYTE $0xff // movq %rdx, -176(%rbp)
	LONG $0x108d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -240(%rbp)
	WORD $0xce89 // movl %ecx, %esi
	WORD $0xe683; BYTE $0x03 // andl $3, %esi
	LONG $0x308d8b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rcx
	LONG $0x083c8d48 // leaq (%rax,%rcx), %rdi
	WORD $0x894c; BYTE $0xf9 // movq %r15, %rcx
	LONG $0xcfaf0f48 // imulq %rdi, %rcx
	LONG $0xd08d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -304(%rbp)
	LONG $0x400c8d48 // leaq (%rax,%rax,2), %rcx
	LONG $0x00958b48; WORD $0xffff; BYTE $0xff // movq -256(%rbp), %rdx
	LONG $0xca0c8d48 // leaq (%rdx,%rcx,8), %rcx
	LONG $0xa04d8948 // movq %rcx, -96(%rbp)
	LONG $0x98b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -360(%rbp)
	LONG $0x00f50c8d; WORD $0x0000; BYTE $0x00 // leal (,%rsi,8), %ecx
	LONG $0x491c8d4c // leaq (%rcx,%rcx,2), %r11
	WORD $0x894c; BYTE $0xf9 // movq %r15, %rcx
	LONG $0xcfaf0f48 // imulq %rdi, %rcx
	LONG $0xd88d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -296(%rbp)
	LONG $0xffaf0f49 // imulq %r15, %rdi
	LONG $0xc8bd8948; WORD $0xfffe; BYTE $0xff // movq %rdi, -312(%rbp)
	WORD $0xd231 // xorl %edx, %edx
	WORD $0x47eb // jmp .LBB60_9
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB60_56:
	LONG $0x88558b48 // movq -120(%rbp), %rdx
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0x984d8b48 // movq -104(%rbp), %rcx
	LONG $0xb88d0348; WORD $0xfffe; BYTE $0xff // addq -328(%rbp), %rcx
	LONG $0x984d8948 // movq %rcx, -104(%rbp)
	LONG $0xa04d8b48 // movq -96(%rbp), %rcx
	LONG $0xc08d0348; WORD $0xfffe; BYTE $0xff // addq -320(%rbp), %rcx
	LONG $0xa04d8948 // movq %rcx, -96(%rbp)
	LONG $0x20953b48; WORD $0xffff; BYTE $0xff // cmpq -224(%rbp), %rdx
	LONG $0xa8958b4c; WORD $0xfffe; BYTE $0xff // movq -344(%rbp), %r10
	LONG $0xfeb7840f; WORD $0xffff // je .LBB60_5
	// .LBB60_9:
	LONG $0x88558948 // movq %rdx, -120(%rbp)
	LONG $0x05fa8349 // cmpq $5, %r10
	WORD $0x9d0f; BYTE $0xc1 // setge %cl
	LONG $0xb0953b48; WORD $0xfffe; BYTE $0xff // cmpq -336(%rbp), %rdx
	WORD $0x9c0f; BYTE $0xc2 // setl %dl
	WORD $0xca08 // orb %cl, %dl
	WORD $0xfa80; BYTE $0x01 // cmpb $1, %dl
	LONG $0x0487850f; WORD $0x0000 // jne .LBB60_25
	LONG $0xc87d8348; BYTE $0x00 // cmpq $0, -56(%rbp)
	WORD $0xa07e // jle .LBB60_56
	LONG $0xc0558b48 // movq -64(%rbp), %rdx
	LONG $0x204a8b48 // movq 32(%rdx), %rcx
	LONG $0xb04d8948 // movq %rcx, -80(%rbp)
	LONG $0x88758b48 // movq -120(%rbp), %rsi
	QUAD $0x00000000f50c8d48 // leaq (,%rsi,8), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0x688d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -152(%rbp)
	LONG $0x3862634c // movslq 56(%rdx), %r12
	LONG $0x760c8d48 // leaq (%rsi,%rsi,2), %rcx
	LONG $0x904d8948 // movq %rcx, -112(%rbp)
	LONG $0xc8858b4c; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %r8
	QUAD $0x00000000d045c748 // movq $0, -48(%rbp)
	LONG $0x000093e9; BYTE $0x00 // jmp .LBB60_12
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_14:
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	WORD $0x8948; BYTE $0xf9 // movq %rdi, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x98758b48 // movq -104(%rbp), %rsi
	LONG $0x0e148d48 // leaq (%rsi,%rcx), %rdx
	LONG $0x2c29fcc5; BYTE $0x0e // vmovaps %ymm5, (%rsi,%rcx)
	LONG $0x5c297cc5; WORD $0x200e // vmovaps %ymm11, 32(%rsi,%rcx)
	LONG $0x297cc1c4; WORD $0x1724 // vmovaps %ymm4, (%r15,%rdx)
	LONG $0x297c41c4; WORD $0x1754; BYTE $0x20 // vmovaps %ymm10, 32(%r15,%rdx)
	LONG $0x188d8b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rcx
	LONG $0x1c29fcc5; BYTE $0x11 // vmovaps %ymm3, (%rcx,%rdx)
	LONG $0x4c297cc5; WORD $0x2011 // vmovaps %ymm9, 32(%rcx,%rdx)
	LONG $0x7f0c8d4b // leaq (%r15,%r15,2), %rcx
	LONG $0x1429fcc5; BYTE $0x11 // vmovaps %ymm2, (%rcx,%rdx)
	LONG $0x44297cc5; WORD $0x2011 // vmovaps %ymm8, 32(%rcx,%rdx)
	LONG $0xa08d8b48; WORD $0xfffe; BYTE $0xff // movq -352(%rbp), %rcx
	LONG $0x0c29fcc5; BYTE $0x11 // vmovaps %ymm1, (%rcx,%rdx)
	LONG $0x7c29fcc5; WORD $0x2011 // vmovaps %ymm7, 32(%rcx,%rdx)
	LONG $0xbf0c8d4b // leaq (%r15,%r15,4), %rcx
	LONG $0x0429fcc5; BYTE $0x11 // vmovaps %ymm0, (%rcx,%rdx)
	LONG $0x7429fcc5; WORD $0x2011 // vmovaps %ymm6, 32(%rcx,%rdx)
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	LONG $0xa8458b4c // movq -88(%rbp), %r8
	LONG $0x40c08349 // addq $64, %r8
	LONG $0xd07d8948 // movq %rdi, -48(%rbp)
	LONG $0xc87d3b48 // cmpq -56(%rbp), %rdi
	LONG $0xfeca840f; WORD $0xffff // je .LBB60_56
	// .LBB60_12:
	LONG $0xb04d8b48 // movq -80(%rbp), %rcx
	LONG $0x68958b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rdx
	LONG $0x187de2c4; WORD $0x112c // vbroadcastss (%rcx,%rdx), %ymm5
	LONG $0x187de2c4; WORD $0x1164; BYTE $0x04 // vbroadcastss 4(%rcx,%rdx), %ymm4
	LONG $0x187de2c4; WORD $0x115c; BYTE $0x08 // vbroadcastss 8(%rcx,%rdx), %ymm3
	LONG $0x187de2c4; WORD $0x1154; BYTE $0x0c // vbroadcastss 12(%rcx,%rdx), %ymm2
	LONG $0x187de2c4; WORD $0x114c; BYTE $0x10 // vbroadcastss 16(%rcx,%rdx), %ymm1
	LONG $0x187de2c4; WORD $0x1144; BYTE $0x14 // vbroadcastss 20(%rcx,%rdx), %ymm0
	LONG $0xa04d8b48 // movq -96(%rbp), %rcx
	LONG $0xa845894c // movq %r8, -88(%rbp)
	LONG $0xf028fcc5 // vmovaps %ymm0, %ymm6
	LONG $0xf928fcc5 // vmovaps %ymm1, %ymm7
	LONG $0xc2287cc5 // vmovaps %ymm2, %ymm8
	LONG $0xcb287cc5 // vmovaps %ymm3, %ymm9
	LONG $0xd4287cc5 // vmovaps %ymm4, %ymm10
	LONG $0xdd287cc5 // vmovaps %ymm5, %ymm11
	LONG $0x60b58b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r14
	WORD $0x28eb // jmp .LBB60_13
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_24:
	WORD $0xff49; BYTE $0xc6 // incq %r14
	LONG $0x4885034c; WORD $0xffff; BYTE $0xff // addq -184(%rbp), %r8
	LONG $0x708d0348; WORD $0xffff; BYTE $0xff // addq -144(%rbp), %rcx
	LONG $0x03fe8349 // cmpq $3, %r14
	LONG $0xfef5840f; WORD $0xffff // je .LBB60_14
	// .LBB60_13:
	LONG $0x0e348d4b // leaq (%r14,%r9), %rsi
	WORD $0x394c; BYTE $0xe6 // cmpq %r12, %rsi
	LONG $0xfee88f0f; WORD $0xffff // jg .LBB60_14
	WORD $0x3949; BYTE $0xc5 // cmpq %rax, %r13
	WORD $0xd37e // jle .LBB60_24
	LONG $0xc0558b48 // movq -64(%rbp), %rdx
	LONG $0x10528b4c // movq 16(%rdx), %r10
	LONG $0x18528b48 // movq 24(%rdx), %rdx
	LONG $0xff1085f6; WORD $0xffff; BYTE $0x03 // testb $3, -240(%rbp)
	LONG $0x00ac840f; WORD $0x0000 // je .LBB60_17
	WORD $0x014d; BYTE $0xc2 // addq %r8, %r10
	WORD $0x0148; BYTE $0xca // addq %rcx, %rdx
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_19:
	LONG $0x287c41c4; BYTE $0x22 // vmovaps (%r10), %ymm12
	LONG $0x287c41c4; WORD $0x206a // vmovaps 32(%r10), %ymm13
	LONG $0x187d62c4; WORD $0x1a34 // vbroadcastss (%rdx,%rbx), %ymm14
	LONG $0xb80d42c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm11
	LONG $0xb81dc2c4; BYTE $0xee // vfmadd231ps %ymm14, %ymm12, %ymm5
	LONG $0x187d62c4; WORD $0x1a74; BYTE $0x04 // vbroadcastss 4(%rdx,%rbx), %ymm14
	LONG $0xb80d42c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm14, %ymm10
	LONG $0xb81dc2c4; BYTE $0xe6 // vfmadd231ps %ymm14, %ymm12, %ymm4
	LONG $0x187d62c4; WORD $0x1a74; BYTE $0x08 // vbroadcastss 8(%rdx,%rbx), %ymm14
	LONG $0xb80d42c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm9
	LONG $0xb81dc2c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm3
	LONG $0x187d62c4; WORD $0x1a74; BYTE $0x0c // vbroadcastss 12(%rdx,%rbx), %ymm14
	LONG $0xb80d42c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm14, %ymm8
	LONG $0xb81dc2c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm2
	LONG $0x187d62c4; WORD $0x1a74; BYTE $0x10 // vbroadcastss 16(%rdx,%rbx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xfd // vfmadd231ps %ymm13, %ymm14, %ymm7
	LONG $0xb81dc2c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm1
	LONG $0x187d62c4; WORD $0x1a74; BYTE $0x14 // vbroadcastss 20(%rdx,%rbx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xf5 // vfmadd231ps %ymm13, %ymm14, %ymm6
	LONG $0xb80dc2c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm14, %ymm0
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	WORD $0x014d; BYTE $0xfa // addq %r15, %r10
	LONG $0x18c38348 // addq $24, %rbx
	WORD $0x3949; BYTE $0xdb // cmpq %rbx, %r11
	WORD $0x8175 // jne .LBB60_19
	WORD $0x0148; BYTE $0xda // addq %rbx, %rdx
	QUAD $0x03ffffff50bd8348 // cmpq $3, -176(%rbp)
	LONG $0xff10820f; WORD $0xffff // jb .LBB60_24
	WORD $0x59eb // jmp .LBB60_22
	// .LBB60_17:
	WORD $0xff48; BYTE $0xce // decq %rsi
	LONG $0x75af0f48; BYTE $0xb8 // imulq -72(%rbp), %rsi
	LONG $0x58b50348; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %rsi
	QUAD $0xffffff78b5af0f48 // imulq -136(%rbp), %rsi
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0x75af0f48; BYTE $0xc8 // imulq -56(%rbp), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x0149; BYTE $0xfa // addq %rdi, %r10
	WORD $0x0149; BYTE $0xf2 // addq %rsi, %r10
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	WORD $0x014c; BYTE $0xf6 // addq %r14, %rsi
	LONG $0x75af0f48; BYTE $0x80 // imulq -128(%rbp), %rsi
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	LONG $0xf2148d48 // leaq (%rdx,%rsi,8), %rdx
	WORD $0x8948; BYTE $0xc6 // movq %rax, %rsi
	QUAD $0x03ffffff50bd8348 // cmpq $3, -176(%rbp)
	LONG $0xfeb5820f; WORD $0xffff // jb .LBB60_24
	// .LBB60_22:
	WORD $0x894c; BYTE $0xeb // movq %r13, %rbx
	WORD $0x2948; BYTE $0xf3 // subq %rsi, %rbx
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_23:
	LONG $0x287c41c4; BYTE $0x22 // vmovaps (%r10), %ymm12
	LONG $0x287c41c4; WORD $0x206a // vmovaps 32(%r10), %ymm13
	LONG $0x187d62c4; BYTE $0x32 // vbroadcastss (%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xec // vfmadd231ps %ymm12, %ymm14, %ymm5
	LONG $0xb81542c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm13, %ymm11
	LONG $0x187d62c4; WORD $0x0472 // vbroadcastss 4(%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xe4 // vfmadd231ps %ymm12, %ymm14, %ymm4
	LONG $0xb81542c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm13, %ymm10
	LONG $0x187d62c4; WORD $0x0872 // vbroadcastss 8(%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xdc // vfmadd231ps %ymm12, %ymm14, %ymm3
	LONG $0xb81542c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm13, %ymm9
	LONG $0x187d62c4; WORD $0x0c72 // vbroadcastss 12(%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm14, %ymm2
	LONG $0xb81542c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm13, %ymm8
	LONG $0x187d62c4; WORD $0x1072 // vbroadcastss 16(%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xcc // vfmadd231ps %ymm12, %ymm14, %ymm1
	LONG $0xb815c2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm13, %ymm7
	LONG $0x187d62c4; WORD $0x1472 // vbroadcastss 20(%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm14, %ymm0
	LONG $0xb80dc2c4; BYTE $0xf5 // vfmadd231ps %ymm13, %ymm14, %ymm6
	LONG $0x287c01c4; WORD $0x3a24 // vmovaps (%r10,%r15), %ymm12
	LONG $0x287c01c4; WORD $0x3a6c; BYTE $0x20 // vmovaps 32(%r10,%r15), %ymm13
	LONG $0x187d62c4; WORD $0x1872 // vbroadcastss 24(%rdx), %ymm14
	LONG $0xb80d42c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm11
	LONG $0xb81dc2c4; BYTE $0xee // vfmadd231ps %ymm14, %ymm12, %ymm5
	LONG $0x187d62c4; WORD $0x1c72 // vbroadcastss 28(%rdx), %ymm14
	LONG $0xb80d42c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm14, %ymm10
	LONG $0xb81dc2c4; BYTE $0xe6 // vfmadd231ps %ymm14, %ymm12, %ymm4
	LONG $0x187d62c4; WORD $0x2072 // vbroadcastss 32(%rdx), %ymm14
	LONG $0xb80d42c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm9
	LONG $0xb81dc2c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm3
	LONG $0x187d62c4; WORD $0x2472 // vbroadcastss 36(%rdx), %ymm14
	LONG $0xb80d42c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm14, %ymm8
	LONG $0xb81dc2c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm2
	LONG $0x187d62c4; WORD $0x2872 // vbroadcastss 40(%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xfd // vfmadd231ps %ymm13, %ymm14, %ymm7
	LONG $0xb81dc2c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm1
	LONG $0x187d62c4; WORD $0x2c72 // vbroadcastss 44(%rdx), %ymm14
	LONG $0x3a3c8d4b // leaq (%r10,%r15), %rdi
	LONG $0xb80dc2c4; BYTE $0xf5 // vfmadd231ps %ymm13, %ymm14, %ymm6
	LONG $0xb80dc2c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm14, %ymm0
	LONG $0x3f348d4a // leaq (%rdi,%r15), %rsi
	LONG $0x287c41c4; WORD $0x3f24 // vmovaps (%r15,%rdi), %ymm12
	LONG $0x287c41c4; WORD $0x3f6c; BYTE $0x20 // vmovaps 32(%r15,%rdi), %ymm13
	LONG $0x187d62c4; WORD $0x3072 // vbroadcastss 48(%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xec // vfmadd231ps %ymm12, %ymm14, %ymm5
	LONG $0xb81542c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm13, %ymm11
	LONG $0x187d62c4; WORD $0x3472 // vbroadcastss 52(%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xe4 // vfmadd231ps %ymm12, %ymm14, %ymm4
	LONG $0xb81542c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm13, %ymm10
	LONG $0x187d62c4; WORD $0x3872 // vbroadcastss 56(%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xdc // vfmadd231ps %ymm12, %ymm14, %ymm3
	LONG $0xb81542c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm13, %ymm9
	LONG $0x187d62c4; WORD $0x3c72 // vbroadcastss 60(%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm14, %ymm2
	LONG $0xb81542c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm13, %ymm8
	LONG $0x187d62c4; WORD $0x4072 // vbroadcastss 64(%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xcc // vfmadd231ps %ymm12, %ymm14, %ymm1
	LONG $0xb815c2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm13, %ymm7
	LONG $0x187d62c4; WORD $0x4472 // vbroadcastss 68(%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm14, %ymm0
	LONG $0xb80dc2c4; BYTE $0xf5 // vfmadd231ps %ymm13, %ymm14, %ymm6
	LONG $0x287c41c4; WORD $0x3724 // vmovaps (%r15,%rsi), %ymm12
	LONG $0x287c41c4; WORD $0x376c; BYTE $0x20 // vmovaps 32(%r15,%rsi), %ymm13
	LONG $0x187d62c4; WORD $0x4872 // vbroadcastss 72(%rdx), %ymm14
	LONG $0xb80d42c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm11
	LONG $0xb81dc2c4; BYTE $0xee // vfmadd231ps %ymm14, %ymm12, %ymm5
	LONG $0x187d62c4; WORD $0x4c72 // vbroadcastss 76(%rdx), %ymm14
	LONG $0xb80d42c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm14, %ymm10
	LONG $0xb81dc2c4; BYTE $0xe6 // vfmadd231ps %ymm14, %ymm12, %ymm4
	LONG $0x187d62c4; WORD $0x5072 // vbroadcastss 80(%rdx), %ymm14
	LONG $0xb80d42c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm9
	LONG $0xb81dc2c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm3
	LONG $0x187d62c4; WORD $0x5472 // vbroadcastss 84(%rdx), %ymm14
	LONG $0xb80d42c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm14, %ymm8
	LONG $0xb81dc2c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm2
	LONG $0x187d62c4; WORD $0x5872 // vbroadcastss 88(%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xfd // vfmadd231ps %ymm13, %ymm14, %ymm7
	LONG $0xb81dc2c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm1
	LONG $0x187d62c4; WORD $0x5c72 // vbroadcastss 92(%rdx), %ymm14
	LONG $0xb80dc2c4; BYTE $0xf5 // vfmadd231ps %ymm13, %ymm14, %ymm6
	LONG $0xb80dc2c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm14, %ymm0
	LONG $0x60c28348 // addq $96, %rdx
	LONG $0x3f148d4f // leaq (%r15,%r15), %r10
	WORD $0x0149; BYTE $0xf2 // addq %rsi, %r10
	LONG $0xfcc38348 // addq $-4, %rbx
	LONG $0xfe32850f; WORD $0xffff // jne .LBB60_23
	LONG $0xfffccde9; BYTE $0xff // jmp .LBB60_24
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_25:
	LONG $0x02fa8349 // cmpq $2, %r10
	LONG $0x03a68e0f; WORD $0x0000 // jle .LBB60_26
	LONG $0xc87d8348; BYTE $0x00 // cmpq $0, -56(%rbp)
	LONG $0xfb0b8e0f; WORD $0xffff // jle .LBB60_56
	LONG $0xc0558b48 // movq -64(%rbp), %rdx
	LONG $0x204a8b48 // movq 32(%rdx), %rcx
	LONG $0xb04d8948 // movq %rcx, -80(%rbp)
	LONG $0x88758b48 // movq -120(%rbp), %rsi
	QUAD $0x00000000f50c8d48 // leaq (,%rsi,8), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0x688d8948; WORD $0xffff; BYTE $0xff // movq %rcx, -152(%rbp)
	LONG $0x3842634c // movslq 56(%rdx), %r8
	LONG $0x760c8d48 // leaq (%rsi,%rsi,2), %rcx
	LONG $0x904d8948 // movq %rcx, -112(%rbp)
	LONG $0xd8b58b4c; WORD $0xfffe; BYTE $0xff // movq -296(%rbp), %r14
	QUAD $0x00000000d045c748 // movq $0, -48(%rbp)
	WORD $0x70eb // jmp .LBB60_35
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_37:
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	WORD $0x8948; BYTE $0xf9 // movq %rdi, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x98758b48 // movq -104(%rbp), %rsi
	LONG $0x0e148d48 // leaq (%rsi,%rcx), %rdx
	LONG $0x1c29fcc5; BYTE $0x0e // vmovaps %ymm3, (%rsi,%rcx)
	LONG $0x7c29fcc5; WORD $0x200e // vmovaps %ymm7, 32(%rsi,%rcx)
	LONG $0x297cc1c4; WORD $0x1714 // vmovaps %ymm2, (%r15,%rdx)
	LONG $0x297cc1c4; WORD $0x1774; BYTE $0x20 // vmovaps %ymm6, 32(%r15,%rdx)
	LONG $0x188d8b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rcx
	LONG $0x0c29fcc5; BYTE $0x11 // vmovaps %ymm1, (%rcx,%rdx)
	LONG $0x6c29fcc5; WORD $0x2011 // vmovaps %ymm5, 32(%rcx,%rdx)
	LONG $0x7f0c8d4b // leaq (%r15,%r15,2), %rcx
	LONG $0x0429fcc5; BYTE $0x11 // vmovaps %ymm0, (%rcx,%rdx)
	LONG $0x6429fcc5; WORD $0x2011 // vmovaps %ymm4, 32(%rcx,%rdx)
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	LONG $0xa8758b4c // movq -88(%rbp), %r14
	LONG $0x40c68349 // addq $64, %r14
	LONG $0xd07d8948 // movq %rdi, -48(%rbp)
	LONG $0xc87d3b48 // cmpq -56(%rbp), %rdi
	LONG $0xfa5b840f; WORD $0xffff // je .LBB60_56
	// .LBB60_35:
	LONG $0xb04d8b48 // movq -80(%rbp), %rcx
	LONG $0x68958b48; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %rdx
	LONG $0x187de2c4; WORD $0x111c // vbroadcastss (%rcx,%rdx), %ymm3
	LONG $0x187de2c4; WORD $0x1154; BYTE $0x04 // vbroadcastss 4(%rcx,%rdx), %ymm2
	LONG $0x187de2c4; WORD $0x114c; BYTE $0x08 // vbroadcastss 8(%rcx,%rdx), %ymm1
	LONG $0x187de2c4; WORD $0x1144; BYTE $0x0c // vbroadcastss 12(%rcx,%rdx), %ymm0
	LONG $0xa0558b4c // movq -96(%rbp), %r10
	LONG $0xa875894c // movq %r14, -88(%rbp)
	LONG $0xe028fcc5 // vmovaps %ymm0, %ymm4
	LONG $0xe928fcc5 // vmovaps %ymm1, %ymm5
	LONG $0xf228fcc5 // vmovaps %ymm2, %ymm6
	LONG $0xfb28fcc5 // vmovaps %ymm3, %ymm7
	LONG $0x60958b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rdx
	WORD $0x1feb // jmp .LBB60_36
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB60_47:
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0x48b5034c; WORD $0xffff; BYTE $0xff // addq -184(%rbp), %r14
	LONG $0x7095034c; WORD $0xffff; BYTE $0xff // addq -144(%rbp), %r10
	LONG $0x03fa8348 // cmpq $3, %rdx
	LONG $0xff35840f; WORD $0xffff // je .LBB60_37
	// .LBB60_36:
	LONG $0x0a348d4a // leaq (%rdx,%r9), %rsi
	WORD $0x394c; BYTE $0xc6 // cmpq %r8, %rsi
	LONG $0xff288f0f; WORD $0xffff // jg .LBB60_37
	WORD $0x3949; BYTE $0xc5 // cmpq %rax, %r13
	WORD $0xd37e // jle .LBB60_47
	LONG $0xc04d8b48 // movq -64(%rbp), %rcx
	LONG $0x10618b4c // movq 16(%rcx), %r12
	LONG $0x18498b48 // movq 24(%rcx), %rcx
	LONG $0xff1085f6; WORD $0xffff; BYTE $0x03 // testb $3, -240(%rbp)
	LONG $0x008c840f; WORD $0x0000 // je .LBB60_40
	WORD $0x014d; BYTE $0xf4 // addq %r14, %r12
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0xf631 // xorl %esi, %esi
	WORD $0x8948; BYTE $0xc3 // movq %rax, %rbx
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_42:
	LONG $0x287c41c4; WORD $0x2404 // vmovaps (%r12), %ymm8
	LONG $0x287c41c4; WORD $0x244c; BYTE $0x20 // vmovaps 32(%r12), %ymm9
	LONG $0x187d62c4; WORD $0x3114 // vbroadcastss (%rcx,%rsi), %ymm10
	LONG $0xb82dc2c4; BYTE $0xf9 // vfmadd231ps %ymm9, %ymm10, %ymm7
	LONG $0xb83dc2c4; BYTE $0xda // vfmadd231ps %ymm10, %ymm8, %ymm3
	LONG $0x187d62c4; WORD $0x3154; BYTE $0x04 // vbroadcastss 4(%rcx,%rsi), %ymm10
	LONG $0xb82dc2c4; BYTE $0xf1 // vfmadd231ps %ymm9, %ymm10, %ymm6
	LONG $0xb83dc2c4; BYTE $0xd2 // vfmadd231ps %ymm10, %ymm8, %ymm2
	LONG $0x187d62c4; WORD $0x3154; BYTE $0x08 // vbroadcastss 8(%rcx,%rsi), %ymm10
	LONG $0xb82dc2c4; BYTE $0xe9 // vfmadd231ps %ymm9, %ymm10, %ymm5
	LONG $0xb83dc2c4; BYTE $0xca // vfmadd231ps %ymm10, %ymm8, %ymm1
	LONG $0x187d62c4; WORD $0x3154; BYTE $0x0c // vbroadcastss 12(%rcx,%rsi), %ymm10
	LONG $0xb82dc2c4; BYTE $0xe1 // vfmadd231ps %ymm9, %ymm10, %ymm4
	LONG $0xb82dc2c4; BYTE $0xc0 // vfmadd231ps %ymm8, %ymm10, %ymm0
	WORD $0xff48; BYTE $0xc3 // incq %rbx
	WORD $0x014d; BYTE $0xfc // addq %r15, %r12
	LONG $0x18c68348 // addq $24, %rsi
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0xa175 // jne .LBB60_42
	WORD $0x0148; BYTE $0xf1 // addq %rsi, %rcx
	QUAD $0x03ffffff50bd8348 // cmpq $3, -176(%rbp)
	LONG $0xff30820f; WORD $0xffff // jb .LBB60_47
	WORD $0x59eb // jmp .LBB60_45
	// .LBB60_40:
	WORD $0xff48; BYTE $0xce // decq %rsi
	LONG $0x75af0f48; BYTE $0xb8 // imulq -72(%rbp), %rsi
	LONG $0x58b50348; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %rsi
	QUAD $0xffffff78b5af0f48 // imulq -136(%rbp), %rsi
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0x75af0f48; BYTE $0xc8 // imulq -56(%rbp), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	LONG $0xd07d8b48 // movq -48(%rbp), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x0149; BYTE $0xfc // addq %rdi, %r12
	WORD $0x0149; BYTE $0xf4 // addq %rsi, %r12
	LONG $0x90758b48 // movq -112(%rbp), %rsi
	WORD $0x0148; BYTE $0xd6 // addq %rdx, %rsi
	LONG $0x75af0f48; BYTE $0x80 // imulq -128(%rbp), %rsi
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	LONG $0xf10c8d48 // leaq (%rcx,%rsi,8), %rcx
	WORD $0x8948; BYTE $0xc3 // movq %rax, %rbx
	QUAD $0x03ffffff50bd8348 // cmpq $3, -176(%rbp)
	LONG $0xfed5820f; WORD $0xffff // jb .LBB60_47
	// .LBB60_45:
	WORD $0x894c; BYTE $0xee // movq %r13, %rsi
	WORD $0x2948; BYTE $0xde // subq %rbx, %rsi
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_46:
	LONG $0x287c41c4; WORD $0x2404 // vmovaps (%r12), %ymm8
	LONG $0x287c41c4; WORD $0x244c; BYTE $0x20 // vmovaps 32(%r12), %ymm9
	LONG $0x187d62c4; BYTE $0x11 // vbroadcastss (%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xd8 // vfmadd231ps %ymm8, %ymm10, %ymm3
	LONG $0xb835c2c4; BYTE $0xfa // vfmadd231ps %ymm10, %ymm9, %ymm7
	LONG $0x187d62c4; WORD $0x0451 // vbroadcastss 4(%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xd0 // vfmadd231ps %ymm8, %ymm10, %ymm2
	LONG $0xb835c2c4; BYTE $0xf2 // vfmadd231ps %ymm10, %ymm9, %ymm6
	LONG $0x187d62c4; WORD $0x0851 // vbroadcastss 8(%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xc8 // vfmadd231ps %ymm8, %ymm10, %ymm1
	LONG $0xb835c2c4; BYTE $0xea // vfmadd231ps %ymm10, %ymm9, %ymm5
	LONG $0x187d62c4; WORD $0x0c51 // vbroadcastss 12(%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xc0 // vfmadd231ps %ymm8, %ymm10, %ymm0
	LONG $0xb82dc2c4; BYTE $0xe1 // vfmadd231ps %ymm9, %ymm10, %ymm4
	LONG $0x287c01c4; WORD $0x3c04 // vmovaps (%r12,%r15), %ymm8
	LONG $0x287c01c4; WORD $0x3c4c; BYTE $0x20 // vmovaps 32(%r12,%r15), %ymm9
	LONG $0x187d62c4; WORD $0x1851 // vbroadcastss 24(%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xf9 // vfmadd231ps %ymm9, %ymm10, %ymm7
	LONG $0xb83dc2c4; BYTE $0xda // vfmadd231ps %ymm10, %ymm8, %ymm3
	LONG $0x187d62c4; WORD $0x1c51 // vbroadcastss 28(%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xf1 // vfmadd231ps %ymm9, %ymm10, %ymm6
	LONG $0xb83dc2c4; BYTE $0xd2 // vfmadd231ps %ymm10, %ymm8, %ymm2
	LONG $0x187d62c4; WORD $0x2051 // vbroadcastss 32(%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xe9 // vfmadd231ps %ymm9, %ymm10, %ymm5
	LONG $0xb83dc2c4; BYTE $0xca // vfmadd231ps %ymm10, %ymm8, %ymm1
	LONG $0x187d62c4; WORD $0x2451 // vbroadcastss 36(%rcx), %ymm10
	LONG $0x3c1c8d4b // leaq (%r12,%r15), %rbx
	LONG $0xb82dc2c4; BYTE $0xe1 // vfmadd231ps %ymm9, %ymm10, %ymm4
	LONG $0xb82dc2c4; BYTE $0xc0 // vfmadd231ps %ymm8, %ymm10, %ymm0
	LONG $0x3b3c8d4a // leaq (%rbx,%r15), %rdi
	LONG $0x287c41c4; WORD $0x1f04 // vmovaps (%r15,%rbx), %ymm8
	LONG $0x287c41c4; WORD $0x1f4c; BYTE $0x20 // vmovaps 32(%r15,%rbx), %ymm9
	LONG $0x187d62c4; WORD $0x3051 // vbroadcastss 48(%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xd8 // vfmadd231ps %ymm8, %ymm10, %ymm3
	LONG $0xb835c2c4; BYTE $0xfa // vfmadd231ps %ymm10, %ymm9, %ymm7
	LONG $0x187d62c4; WORD $0x3451 // vbroadcastss 52(%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xd0 // vfmadd231ps %ymm8, %ymm10, %ymm2
	LONG $0xb835c2c4; BYTE $0xf2 // vfmadd231ps %ymm10, %ymm9, %ymm6
	LONG $0x187d62c4; WORD $0x3851 // vbroadcastss 56(%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xc8 // vfmadd231ps %ymm8, %ymm10, %ymm1
	LONG $0xb835c2c4; BYTE $0xea // vfmadd231ps %ymm10, %ymm9, %ymm5
	LONG $0x187d62c4; WORD $0x3c51 // vbroadcastss 60(%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xc0 // vfmadd231ps %ymm8, %ymm10, %ymm0
	LONG $0xb82dc2c4; BYTE $0xe1 // vfmadd231ps %ymm9, %ymm10, %ymm4
	LONG $0x287c41c4; WORD $0x3f04 // vmovaps (%r15,%rdi), %ymm8
	LONG $0x287c41c4; WORD $0x3f4c; BYTE $0x20 // vmovaps 32(%r15,%rdi), %ymm9
	LONG $0x187d62c4; WORD $0x4851 // vbroadcastss 72(%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xf9 // vfmadd231ps %ymm9, %ymm10, %ymm7
	LONG $0xb83dc2c4; BYTE $0xda // vfmadd231ps %ymm10, %ymm8, %ymm3
	LONG $0x187d62c4; WORD $0x4c51 // vbroadcastss 76(%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xf1 // vfmadd231ps %ymm9, %ymm10, %ymm6
	LONG $0xb83dc2c4; BYTE $0xd2 // vfmadd231ps %ymm10, %ymm8, %ymm2
	LONG $0x187d62c4; WORD $0x5051 // vbroadcastss 80(%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xe9 // vfmadd231ps %ymm9, %ymm10, %ymm5
	LONG $0xb83dc2c4; BYTE $0xca // vfmadd231ps %ymm10, %ymm8, %ymm1
	LONG $0x187d62c4; WORD $0x5451 // vbroadcastss 84(%rcx), %ymm10
	LONG $0xb82dc2c4; BYTE $0xe1 // vfmadd231ps %ymm9, %ymm10, %ymm4
	LONG $0xb82dc2c4; BYTE $0xc0 // vfmadd231ps %ymm8, %ymm10, %ymm0
	LONG $0x60c18348 // addq $96, %rcx
	LONG $0x3f248d4f // leaq (%r15,%r15), %r12
	WORD $0x0149; BYTE $0xfc // addq %rdi, %r12
	LONG $0xfcc68348 // addq $-4, %rsi
	LONG $0xfeb0850f; WORD $0xffff // jne .LBB60_46
	LONG $0xfffd6be9; BYTE $0xff // jmp .LBB60_47
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_26:
	LONG $0xc87d8348; BYTE $0x00 // cmpq $0, -56(%rbp)
	LONG $0xf7658e0f; WORD $0xffff // jle .LBB60_56
	LONG $0xc0558b48 // movq -64(%rbp), %rdx
	LONG $0x204a8b48 // movq 32(%rdx), %rcx
	LONG $0xa84d8948 // movq %rcx, -88(%rbp)
	LONG $0x88758b48 // movq -120(%rbp), %rsi
	QUAD $0x00000000f50c8d48 // leaq (,%rsi,8), %rcx
	LONG $0x490c8d48 // leaq (%rcx,%rcx,2), %rcx
	LONG $0xb04d8948 // movq %rcx, -80(%rbp)
	LONG $0x3842634c // movslq 56(%rdx), %r8
	LONG $0x760c8d48 // leaq (%rsi,%rsi,2), %rcx
	LONG $0xd04d8948 // movq %rcx, -48(%rbp)
	LONG $0xd0b58b4c; WORD $0xfffe; BYTE $0xff // movq -304(%rbp), %r14
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	WORD $0x49eb // jmp .LBB60_28
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB60_55:
	WORD $0x894c; BYTE $0xe1 // movq %r12, %rcx
	LONG $0x06e1c148 // shlq $6, %rcx
	LONG $0x98758b48 // movq -104(%rbp), %rsi
	LONG $0x0e148d48 // leaq (%rsi,%rcx), %rdx
	LONG $0x0c29fcc5; BYTE $0x0e // vmovaps %ymm1, (%rsi,%rcx)
	LONG $0x5c29fcc5; WORD $0x200e // vmovaps %ymm3, 32(%rsi,%rcx)
	LONG $0x297cc1c4; WORD $0x1704 // vmovaps %ymm0, (%r15,%rdx)
	LONG $0x297cc1c4; WORD $0x1754; BYTE $0x20 // vmovaps %ymm2, 32(%r15,%rdx)
	WORD $0xff49; BYTE $0xc4 // incq %r12
	LONG $0x90758b4c // movq -112(%rbp), %r14
	LONG $0x40c68349 // addq $64, %r14
	LONG $0xc8653b4c // cmpq -56(%rbp), %r12
	LONG $0xf6e4840f; WORD $0xffff // je .LBB60_56
	// .LBB60_28:
	LONG $0xa84d8b48 // movq -88(%rbp), %rcx
	LONG $0xb0558b48 // movq -80(%rbp), %rdx
	LONG $0x187de2c4; WORD $0x110c // vbroadcastss (%rcx,%rdx), %ymm1
	LONG $0x187de2c4; WORD $0x1144; BYTE $0x04 // vbroadcastss 4(%rcx,%rdx), %ymm0
	LONG $0xa0558b4c // movq -96(%rbp), %r10
	LONG $0x9075894c // movq %r14, -112(%rbp)
	LONG $0xd028fcc5 // vmovaps %ymm0, %ymm2
	LONG $0xd928fcc5 // vmovaps %ymm1, %ymm3
	LONG $0x60958b48; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %rdx
	WORD $0x21eb // jmp .LBB60_29
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB60_54:
	WORD $0xff48; BYTE $0xc2 // incq %rdx
	LONG $0x48b5034c; WORD $0xffff; BYTE $0xff // addq -184(%rbp), %r14
	LONG $0x7095034c; WORD $0xffff; BYTE $0xff // addq -144(%rbp), %r10
	LONG $0x03fa8348 // cmpq $3, %rdx
	LONG $0xff75840f; WORD $0xffff // je .LBB60_55
	// .LBB60_29:
	LONG $0x0a348d4a // leaq (%rdx,%r9), %rsi
	WORD $0x394c; BYTE $0xc6 // cmpq %r8, %rsi
	LONG $0xff688f0f; WORD $0xffff // jg .LBB60_55
	WORD $0x3949; BYTE $0xc5 // cmpq %rax, %r13
	WORD $0xd37e // jle .LBB60_54
	LONG $0xc04d8b48 // movq -64(%rbp), %rcx
	LONG $0x10598b48 // movq 16(%rcx), %rbx
	LONG $0x18498b48 // movq 24(%rcx), %rcx
	QUAD $0x00fffffe98bd8348 // cmpq $0, -360(%rbp)
	WORD $0x5974 // je .LBB60_32
	WORD $0x014c; BYTE $0xf3 // addq %r14, %rbx
	WORD $0x014c; BYTE $0xd1 // addq %r10, %rcx
	WORD $0xf631 // xorl %esi, %esi
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	WORD $0x9066 // nothing, up to a multiple of 16
	// .LBB60_49:
	LONG $0x2328fcc5 // vmovaps (%rbx), %ymm4
	LONG $0x6b28fcc5; BYTE $0x20 // vmovaps 32(%rbx), %ymm5
	LONG $0x187de2c4; WORD $0x3134 // vbroadcastss (%rcx,%rsi), %ymm6
	LONG $0xb84de2c4; BYTE $0xdd // vfmadd231ps %ymm5, %ymm6, %ymm3
	LONG $0xb85de2c4; BYTE $0xce // vfmadd231ps %ymm6, %ymm4, %ymm1
	LONG $0x187de2c4; WORD $0x3174; BYTE $0x04 // vbroadcastss 4(%rcx,%rsi), %ymm6
	LONG $0xb84de2c4; BYTE $0xd5 // vfmadd231ps %ymm5, %ymm6, %ymm2
	LONG $0xb84de2c4; BYTE $0xc4 // vfmadd231ps %ymm4, %ymm6, %ymm0
	WORD $0xff48; BYTE $0xc7 // incq %rdi
	WORD $0x014c; BYTE $0xfb // addq %r15, %rbx
	LONG $0x18c68348 // addq $24, %rsi
	WORD $0x3949; BYTE $0xf3 // cmpq %rsi, %r11
	WORD $0xc775 // jne .LBB60_49
	WORD $0x0148; BYTE $0xf1 // addq %rsi, %rcx
	QUAD $0x03ffffff50bd8348 // cmpq $3, -176(%rbp)
	LONG $0xff66820f; WORD $0xffff // jb .LBB60_54
	WORD $0x58eb // jmp .LBB60_52
	// .LBB60_32:
	WORD $0xff48; BYTE $0xce // decq %rsi
	LONG $0x75af0f48; BYTE $0xb8 // imulq -72(%rbp), %rsi
	LONG $0x58b50348; WORD $0xffff; BYTE $0xff // addq -168(%rbp), %rsi
	QUAD $0xffffff78b5af0f48 // imulq -136(%rbp), %rsi
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0x75af0f48; BYTE $0xc8 // imulq -56(%rbp), %rsi
	LONG $0x06e6c148 // shlq $6, %rsi
	WORD $0x894c; BYTE $0xe7 // movq %r12, %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	WORD $0x0148; BYTE $0xfb // addq %rdi, %rbx
	WORD $0x0148; BYTE $0xf3 // addq %rsi, %rbx
	LONG $0xd0758b48 // movq -48(%rbp), %rsi
	WORD $0x0148; BYTE $0xd6 // addq %rdx, %rsi
	LONG $0x75af0f48; BYTE $0x80 // imulq -128(%rbp), %rsi
	WORD $0x0148; BYTE $0xc6 // addq %rax, %rsi
	LONG $0x76348d48 // leaq (%rsi,%rsi,2), %rsi
	LONG $0xf10c8d48 // leaq (%rcx,%rsi,8), %rcx
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	QUAD $0x03ffffff50bd8348 // cmpq $3, -176(%rbp)
	LONG $0xff0c820f; WORD $0xffff // jb .LBB60_54
	// .LBB60_52:
	WORD $0x894c; BYTE $0xee // movq %r13, %rsi
	WORD $0x2948; BYTE $0xfe // subq %rdi, %rsi
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB60_53:
	LONG $0x2328fcc5 // vmovaps (%rbx), %ymm4
	LONG $0x6b28fcc5; BYTE $0x20 // vmovaps 32(%rbx), %ymm5
	LONG $0x187de2c4; BYTE $0x31 // vbroadcastss (%rcx), %ymm6
	LONG $0xb84de2c4; BYTE $0xcc // vfmadd231ps %ymm4, %ymm6, %ymm1
	LONG $0xb855e2c4; BYTE $0xde // vfmadd231ps %ymm6, %ymm5, %ymm3
	LONG $0x187de2c4; WORD $0x0471 // vbroadcastss 4(%rcx), %ymm6
	LONG $0xb84de2c4; BYTE $0xc4 // vfmadd231ps %ymm4, %ymm6, %ymm0
	LONG $0xb84de2c4; BYTE $0xd5 // vfmadd231ps %ymm5, %ymm6, %ymm2
	LONG $0x287ca1c4; WORD $0x3b24 // vmovaps (%rbx,%r15), %ymm4
	LONG $0x287ca1c4; WORD $0x3b6c; BYTE $0x20 // vmovaps 32(%rbx,%r15), %ymm5
	LONG $0x187de2c4; WORD $0x1871 // vbroadcastss 24(%rcx), %ymm6
	LONG $0xb84de2c4; BYTE $0xdd // vfmadd231ps %ymm5, %ymm6, %ymm3
	LONG $0xb85de2c4; BYTE $0xce // vfmadd231ps %ymm6, %ymm4, %ymm1
	LONG $0x187de2c4; WORD $0x1c71 // vbroadcastss 28(%rcx), %ymm6
	LONG $0x3b1c8d4a // leaq (%rbx,%r15), %rbx
	LONG $0xb84de2c4; BYTE $0xd5 // vfmadd231ps %ymm5, %ymm6, %ymm2
	LONG $0xb84de2c4; BYTE $0xc4 // vfmadd231ps %ymm4, %ymm6, %ymm0
	LONG $0x3b3c8d4a // leaq (%rbx,%r15), %rdi
	LONG $0x287cc1c4; WORD $0x1f24 // vmovaps (%r15,%rbx), %ymm4
	LONG $0x287cc1c4; WORD $0x1f6c; BYTE $0x20 // vmovaps 32(%r15,%rbx), %ymm5
	LONG $0x187de2c4; WORD $0x3071 // vbroadcastss 48(%rcx), %ymm6
	LONG $0xb84de2c4; BYTE $0xcc // vfmadd231ps %ymm4, %ymm6, %ymm1
	LONG $0xb855e2c4; BYTE $0xde // vfmadd231ps %ymm6, %ymm5, %ymm3
	LONG $0x187de2c4; WORD $0x3471 // vbroadcastss 52(%rcx), %ymm6
	LONG $0xb84de2c4; BYTE $0xc4 // vfmadd231ps %ymm4, %ymm6, %ymm0
	LONG $0xb84de2c4; BYTE $0xd5 // vfmadd231ps %ymm5, %ymm6, %ymm2
	LONG $0x287cc1c4; WORD $0x3f24 // vmovaps (%r15,%rdi), %ymm4
	LONG $0x287cc1c4; WORD $0x3f6c; BYTE $0x20 // vmovaps 32(%r15,%rdi), %ymm5
	LONG $0x187de2c4; WORD $0x4871 // vbroadcastss 72(%rcx), %ymm6
	LONG $0xb84de2c4; BYTE $0xdd // vfmadd231ps %ymm5, %ymm6, %ymm3
	LONG $0xb85de2c4; BYTE $0xce // vfmadd231ps %ymm6, %ymm4, %ymm1
	LONG $0x187de2c4; WORD $0x4c71 // vbroadcastss 76(%rcx), %ymm6
	LONG $0xb84de2c4; BYTE $0xd5 // vfmadd231ps %ymm5, %ymm6, %ymm2
	LONG $0xb84de2c4; BYTE $0xc4 // vfmadd231ps %ymm4, %ymm6, %ymm0
	LONG $0x60c18348 // addq $96, %rcx
	LONG $0x3f1c8d4b // leaq (%r15,%r15), %rbx
	WORD $0x0148; BYTE $0xfb // addq %rdi, %rbx
	LONG $0xfcc68348 // addq $-4, %rsi
	LONG $0xff34850f; WORD $0xffff // jne .LBB60_53
	LONG $0xfffe2fe9; BYTE $0xff // jmp .LBB60_54
	// .LBB60_7:
	LONG $0x40c48148; WORD $0x0001; BYTE $0x00 // addq $320, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16

	// convolve_across:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x18ec8148; WORD $0x0001; BYTE $0x00 // subq $280, %rsp
	LONG $0x30478b48 // movq 48(%rdi), %rax
	WORD $0x8949; BYTE $0xc1 // movq %rax, %r9
	LONG $0x04e1c149 // shlq $4, %r9
	LONG $0x50578b4c // movq 80(%rdi), %r10
	LONG $0xf1af0f49 // imulq %r9, %rsi
	WORD $0x2949; BYTE $0xf2 // subq %rsi, %r10
	LONG $0xb87d8948 // movq %rdi, -72(%rbp)
	WORD $0x4f8b; BYTE $0x48 // movl 72(%rdi), %ecx
	WORD $0xf983; BYTE $0x08 // cmpl $8, %ecx
	WORD $0x1b7f // jg .LBB61_2
	WORD $0x6348; BYTE $0xd1 // movslq %ecx, %rdx
	LONG $0x56d26948; WORD $0x5555; BYTE $0x55 // imulq $1431655766, %rdx, %rdx
	WORD $0x8948; BYTE $0xd6 // movq %rdx, %rsi
	LONG $0x20eec148 // shrq $32, %rsi
	LONG $0x3feac148 // shrq $63, %rdx
	WORD $0xf201 // addl %esi, %edx
	WORD $0xcaff // decl %edx
	WORD $0x03eb // jmp .LBB61_3
	// .LBB61_2:
	WORD $0x518d; BYTE $0xf6 // leal -10(%rcx), %edx
	// .LBB61_3:
	LONG $0xb87d8b48 // movq -72(%rbp), %rdi
	LONG $0x3c776348 // movslq 60(%rdi), %rsi
	LONG $0xb0758948 // movq %rsi, -80(%rbp)
	WORD $0x634c; BYTE $0xc2 // movslq %edx, %r8
	WORD $0x394d; BYTE $0xca // cmpq %r9, %r10
	LONG $0xd14d0f4d // cmovgeq %r9, %r10
	LONG $0x40576348 // movslq 64(%rdi), %rdx
	WORD $0x894d; BYTE $0xc3 // movq %r8, %r11
	WORD $0xf749; BYTE $0xdb // negq %r11
	WORD $0x8948; BYTE $0xd6 // movq %rdx, %rsi
	WORD $0x014c; BYTE $0xc6 // addq %r8, %rsi
	LONG $0xda490f4c // cmovnsq %rdx, %r11
	LONG $0x885d894c // movq %r11, -120(%rbp)
	LONG $0x44776348 // movslq 68(%rdi), %rsi
	WORD $0x0148; BYTE $0xd6 // addq %rdx, %rsi
	LONG $0x06148d4a // leaq (%rsi,%r8), %rdx
	LONG $0x387f6348 // movslq 56(%rdi), %rdi
	WORD $0x8949; BYTE $0xfb // movq %rdi, %r11
	LONG $0x1085894c; WORD $0xffff; BYTE $0xff // movq %r8, -240(%rbp)
	WORD $0x294d; BYTE $0xc3 // subq %r8, %r11
	WORD $0x3948; BYTE $0xfa // cmpq %rdi, %rdx
	LONG $0xde4e0f4c // cmovleq %rsi, %r11
	LONG $0x709d894c; WORD $0xffff; BYTE $0xff // movq %r11, -144(%rbp)
	WORD $0xf983; BYTE $0x08 // cmpl $8, %ecx
	WORD $0x277f // jg .LBB61_5
	WORD $0x6348; BYTE $0xd1 // movslq %ecx, %rdx
	LONG $0x56d26948; WORD $0x5555; BYTE $0x55 // imulq $1431655766, %rdx, %rdx
	WORD $0x8948; BYTE $0xd6 // movq %rdx, %rsi
	LONG $0x3feec148 // shrq $63, %rsi
	LONG $0x20eac148 // shrq $32, %rdx
	WORD $0xf201 // addl %esi, %edx
	WORD $0x148d; BYTE $0x52 // leal (%rdx,%rdx,2), %edx
	WORD $0xd2f7 // notl %edx
	WORD $0xca01 // addl %ecx, %edx
	WORD $0x6348; BYTE $0xf2 // movslq %edx, %rsi
	LONG $0x98758948 // movq %rsi, -104(%rbp)
	WORD $0x10eb // jmp .LBB61_6
	// .LBB61_5:
	LONG $0xffc6c748; WORD $0xffff; BYTE $0xff // movq $-1, %rsi
	LONG $0x000001b9; BYTE $0x00 // movl $1, %ecx
	LONG $0x984d8948 // movq %rcx, -104(%rbp)
	// .LBB61_6:
	LONG $0xb84d8b48 // movq -72(%rbp), %rcx
	LONG $0x08518b48 // movq 8(%rcx), %rdx
	LONG $0x78958948; WORD $0xffff; BYTE $0xff // movq %rdx, -136(%rbp)
	LONG $0x58798b48 // movq 88(%rcx), %rdi
	LONG $0x60418b4c // movq 96(%rcx), %r8
	WORD $0x8948; BYTE $0xf9 // movq %rdi, %rcx
	LONG $0xc9af0f49 // imulq %r9, %rcx
	LONG $0xd88d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -296(%rbp)
	WORD $0x8948; BYTE $0xf9 // movq %rdi, %rcx
	LONG $0x07e1c148 // shlq $7, %rcx
	LONG $0x904d8948 // movq %rcx, -112(%rbp)
	WORD $0x8949; BYTE $0xfb // movq %rdi, %r11
	LONG $0x06e3c149 // shlq $6, %r11
	WORD $0x8948; BYTE $0xf9 // movq %rdi, %rcx
	LONG $0x08e1c148 // shlq $8, %rcx
	LONG $0xa04d8948 // movq %rcx, -96(%rbp)
	LONG $0xc8af0f4d // imulq %r8, %r9
	LONG $0xc7af0f4c // imulq %rdi, %r8
	WORD $0x8944; BYTE $0xd2 // movl %r10d, %edx
	WORD $0xe283; BYTE $0x03 // andl $3, %edx
	QUAD $0xfffffffffffcb948; WORD $0x7fff // movabsq $9223372036854775804, %rcx
	WORD $0x214c; BYTE $0xd1 // andq %r10, %rcx
	LONG $0xe08d8948; WORD $0xfffe; BYTE $0xff // movq %rcx, -288(%rbp)
	WORD $0x8948; BYTE $0xc3 // movq %rax, %rbx
	LONG $0x807d8948 // movq %rdi, -128(%rbp)
	LONG $0xdfaf0f48 // imulq %rdi, %rbx
	WORD $0x8949; BYTE $0xde // movq %rbx, %r14
	LONG $0x0ae6c149 // shlq $10, %r14
	LONG $0x887d8b48 // movq -120(%rbp), %rdi
	LONG $0xb04d8b48 // movq -80(%rbp), %rcx
	LONG $0xf9af0f48 // imulq %rcx, %rdi
	LONG $0x40bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -192(%rbp)
	LONG $0xd9af0f48 // imulq %rcx, %rbx
	LONG $0x0ae3c148 // shlq $10, %rbx
	LONG $0x009d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -256(%rbp)
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x06e0c149 // shlq $6, %r8
	LONG $0x3885894c; WORD $0xffff; BYTE $0xff // movq %r8, -200(%rbp)
	LONG $0x588d894c; WORD $0xffff; BYTE $0xff // movq %r9, -168(%rbp)
	LONG $0x6095894c; WORD $0xffff; BYTE $0xff // movq %r10, -160(%rbp)
	LONG $0x68b5894c; WORD $0xffff; BYTE $0xff // movq %r14, -152(%rbp)
	WORD $0x2aeb // jmp .LBB61_8
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB61_7:
	LONG $0x388d8b48; WORD $0xffff; BYTE $0xff // movq -200(%rbp), %rcx
	LONG $0x788d0148; WORD $0xffff; BYTE $0xff // addq %rcx, -136(%rbp)
	LONG $0xa84d8b48 // movq -88(%rbp), %rcx
	LONG $0x984d3b48 // cmpq -104(%rbp), %rcx
	LONG $0x01718d48 // leaq 1(%rcx), %rsi
	LONG $0x07558d0f; WORD $0x0000 // jge .LBB61_56
	// .LBB61_8:
	WORD $0xc931 // xorl %ecx, %ecx
	LONG $0xa8758948 // movq %rsi, -88(%rbp)
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0xc69f0f40 // setg %sil
	LONG $0x807d8348; BYTE $0x00 // cmpq $0, -128(%rbp)
	WORD $0xcc7e // jle .LBB61_7
	LONG $0xa8458b4c // movq -88(%rbp), %r8
	LONG $0x3fe8c149 // shrq $63, %r8
	LONG $0x40bd8b48; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %rdi
	WORD $0x014c; BYTE $0xc7 // addq %r8, %rdi
	LONG $0xfeaf0f49 // imulq %r14, %rdi
	WORD $0x8840; BYTE $0xf1 // movb %sil, %cl
	LONG $0xb07d8b4c // movq -80(%rbp), %r15
	WORD $0x2949; BYTE $0xcf // subq %rcx, %r15
	LONG $0xb84d8b48 // movq -72(%rbp), %rcx
	LONG $0x28718b48 // movq 40(%rcx), %rsi
	LONG $0x000001b9; BYTE $0x00 // movl $1, %ecx
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0xf885894c; WORD $0xfffe; BYTE $0xff // movq %r8, -264(%rbp)
	LONG $0x30b58948; WORD $0xffff; BYTE $0xff // movq %rsi, -208(%rbp)
	LONG $0x50bd894c; WORD $0xffff; BYTE $0xff // movq %r15, -176(%rbp)
	WORD $0x18eb // jmp .LBB61_11
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB61_10:
	LONG $0x014b8d48 // leaq 1(%rbx), %rcx
	LONG $0x40c78348 // addq $64, %rdi
	LONG $0x805d3b48 // cmpq -128(%rbp), %rbx
	LONG $0xff6e840f; WORD $0xffff // je .LBB61_7
	// .LBB61_11:
	WORD $0x8949; BYTE $0xdc // movq %rbx, %r12
	WORD $0x8948; BYTE $0xcb // movq %rcx, %rbx
	LONG $0x06e4c149 // shlq $6, %r12
	LONG $0x788d8b48; WORD $0xffff; BYTE $0xff // movq -136(%rbp), %rcx
	LONG $0x08a5894c; WORD $0xffff; BYTE $0xff // movq %r12, -248(%rbp)
	WORD $0x0149; BYTE $0xcc // addq %rcx, %r12
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x209d8948; WORD $0xffff; BYTE $0xff // movq %rbx, -224(%rbp)
	LONG $0x28a5894c; WORD $0xffff; BYTE $0xff // movq %r12, -216(%rbp)
	LONG $0x00ac8e0f; WORD $0x0000 // jle .LBB61_18
	LONG $0x287cc1c4; WORD $0x240c // vmovaps (%r12), %ymm1
	LONG $0x287cc1c4; WORD $0x2454; BYTE $0x20 // vmovaps 32(%r12), %ymm2
	LONG $0x02fe8348 // cmpq $2, %rsi
	LONG $0x00c5820f; WORD $0x0000 // jb .LBB61_19
	LONG $0x287c81c4; WORD $0x1c24 // vmovaps (%r12,%r11), %ymm4
	LONG $0x287c81c4; WORD $0x1c74; BYTE $0x20 // vmovaps 32(%r12,%r11), %ymm6
	LONG $0x05f2860f; WORD $0x0000 // jbe .LBB61_52
	LONG $0x904d8b48 // movq -112(%rbp), %rcx
	LONG $0x287cc1c4; WORD $0x0c1c // vmovaps (%r12,%rcx), %ymm3
	LONG $0x287cc1c4; WORD $0x0c6c; BYTE $0x20 // vmovaps 32(%r12,%rcx), %ymm5
	LONG $0x04fe8348 // cmpq $4, %rsi
	LONG $0x05ff820f; WORD $0x0000 // jb .LBB61_53
	LONG $0x5b0c8d4b // leaq (%r11,%r11,2), %rcx
	LONG $0x287c41c4; WORD $0x0c04 // vmovaps (%r12,%rcx), %ymm8
	LONG $0x287c41c4; WORD $0x0c4c; BYTE $0x20 // vmovaps 32(%r12,%rcx), %ymm9
	LONG $0x060d860f; WORD $0x0000 // jbe .LBB61_54
	LONG $0xa04d8b48 // movq -96(%rbp), %rcx
	LONG $0x287cc1c4; WORD $0x0c04 // vmovaps (%r12,%rcx), %ymm0
	LONG $0x287cc1c4; WORD $0x0c7c; BYTE $0x20 // vmovaps 32(%r12,%rcx), %ymm7
	LONG $0x06fe8348 // cmpq $6, %rsi
	LONG $0x0615820f; WORD $0x0000 // jb .LBB61_55
	LONG $0x9b0c8d4b // leaq (%r11,%r11,4), %rcx
	LONG $0x287c41c4; WORD $0x0c14 // vmovaps (%r12,%rcx), %ymm10
	LONG $0x287c41c4; WORD $0x0c5c; BYTE $0x20 // vmovaps 32(%r12,%rcx), %ymm11
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xc4 // movl %ecx, -60(%rbp)
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xc8 // movl %ecx, -56(%rbp)
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xcc // movl %ecx, -52(%rbp)
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xd0 // movl %ecx, -48(%rbp)
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xd4 // movl %ecx, -44(%rbp)
	LONG $0x000085e9; BYTE $0x00 // jmp .LBB61_25
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB61_18:
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x00c845c7; WORD $0x0000; BYTE $0x00 // movl $0, -56(%rbp)
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0xd257e8c5 // vxorps %xmm2, %xmm2, %xmm2
	WORD $0x26eb // jmp .LBB61_20
	BYTE $0x90 // nothing, up to a multiple of 16
	// .LBB61_19:
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x00c845c7; WORD $0x0000; BYTE $0x00 // movl $0, -56(%rbp)
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x00cc45c7; WORD $0x0000; BYTE $0x00 // movl $0, -52(%rbp)
	// .LBB61_20:
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	// .LBB61_21:
	LONG $0x00d045c7; WORD $0x0000; BYTE $0x00 // movl $0, -48(%rbp)
	// .LBB61_22:
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	// .LBB61_23:
	LONG $0x00d445c7; WORD $0x0000; BYTE $0x00 // movl $0, -44(%rbp)
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	// .LBB61_24:
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	// .LBB61_25:
	LONG $0x18bd8948; WORD $0xffff; BYTE $0xff // movq %rdi, -232(%rbp)
	LONG $0x884d8b48 // movq -120(%rbp), %rcx
	WORD $0x8949; BYTE $0xcc // movq %rcx, %r12
	LONG $0x708d3b48; WORD $0xffff; BYTE $0xff // cmpq -144(%rbp), %rcx
	LONG $0x00b28c0f; WORD $0x0000 // jl .LBB61_34
	// .LBB61_26:
	LONG $0x30b58b48; WORD $0xffff; BYTE $0xff // movq -208(%rbp), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x28a58b4c; WORD $0xffff; BYTE $0xff // movq -216(%rbp), %r12
	WORD $0x0d7e // jle .LBB61_28
	LONG $0x297cc1c4; WORD $0x240c // vmovaps %ymm1, (%r12)
	LONG $0x297cc1c4; WORD $0x2454; BYTE $0x20 // vmovaps %ymm2, 32(%r12)
	// .LBB61_28:
	LONG $0x00cc7d80 // cmpb $0, -52(%rbp)
	LONG $0x18bd8b48; WORD $0xffff; BYTE $0xff // movq -232(%rbp), %rdi
	LONG $0x209d8b48; WORD $0xffff; BYTE $0xff // movq -224(%rbp), %rbx
	LONG $0x043e840f; WORD $0x0000 // je .LBB61_29
	LONG $0x297c81c4; WORD $0x1c74; BYTE $0x20 // vmovaps %ymm6, 32(%r12,%r11)
	LONG $0x297c81c4; WORD $0x1c24 // vmovaps %ymm4, (%r12,%r11)
	LONG $0x00d07d80 // cmpb $0, -48(%rbp)
	LONG $0x0431850f; WORD $0x0000 // jne .LBB61_48
	// .LBB61_30:
	LONG $0x00c87d80 // cmpb $0, -56(%rbp)
	LONG $0x0442840f; WORD $0x0000 // je .LBB61_31
	// .LBB61_49:
	LONG $0x5b0c8d4b // leaq (%r11,%r11,2), %rcx
	LONG $0x297c41c4; WORD $0x0c04 // vmovaps %ymm8, (%r12,%rcx)
	LONG $0x297c41c4; WORD $0x0c4c; BYTE $0x20 // vmovaps %ymm9, 32(%r12,%rcx)
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0x0431850f; WORD $0x0000 // jne .LBB61_50
	// .LBB61_32:
	LONG $0x00c47d80 // cmpb $0, -60(%rbp)
	LONG $0xfdf8840f; WORD $0xffff // je .LBB61_10
	LONG $0x00043de9; BYTE $0x00 // jmp .LBB61_51
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_33:
	LONG $0xf0a58b4c; WORD $0xfffe; BYTE $0xff // movq -272(%rbp), %r12
	WORD $0xff49; BYTE $0xc4 // incq %r12
	LONG $0xe8bd8b48; WORD $0xfffe; BYTE $0xff // movq -280(%rbp), %rdi
	LONG $0x00bd0348; WORD $0xffff; BYTE $0xff // addq -256(%rbp), %rdi
	LONG $0x70a53b4c; WORD $0xffff; BYTE $0xff // cmpq -144(%rbp), %r12
	LONG $0xf8858b4c; WORD $0xfffe; BYTE $0xff // movq -264(%rbp), %r8
	LONG $0xff4e8d0f; WORD $0xffff // jge .LBB61_26
	// .LBB61_34:
	WORD $0x394d; BYTE $0xf8 // cmpq %r15, %r8
	LONG $0xe8bd8948; WORD $0xfffe; BYTE $0xff // movq %rdi, -280(%rbp)
	LONG $0xf0a5894c; WORD $0xfffe; BYTE $0xff // movq %r12, -272(%rbp)
	WORD $0xc17d // jge .LBB61_33
	LONG $0xb84d8b48 // movq -72(%rbp), %rcx
	LONG $0x10718b48 // movq 16(%rcx), %rsi
	LONG $0xc0b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -320(%rbp)
	LONG $0x18598b48 // movq 24(%rcx), %rbx
	WORD $0x894c; BYTE $0xe6 // movq %r12, %rsi
	LONG $0xb04d8b48 // movq -80(%rbp), %rcx
	LONG $0xf1af0f48 // imulq %rcx, %rsi
	LONG $0xc8b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -312(%rbp)
	LONG $0x08b58b48; WORD $0xffff; BYTE $0xff // movq -248(%rbp), %rsi
	WORD $0x0148; BYTE $0xde // addq %rbx, %rsi
	LONG $0xd0b58948; WORD $0xfffe; BYTE $0xff // movq %rsi, -304(%rbp)
	LONG $0x10b58b48; WORD $0xffff; BYTE $0xff // movq -240(%rbp), %rsi
	WORD $0x0149; BYTE $0xf4 // addq %rsi, %r12
	LONG $0xe1af0f4c // imulq %rcx, %r12
	LONG $0xa865034c // addq -88(%rbp), %r12
	WORD $0x0148; BYTE $0xfb // addq %rdi, %rbx
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	LONG $0x48a5894c; WORD $0xffff; BYTE $0xff // movq %r12, -184(%rbp)
	WORD $0x39eb // jmp .LBB61_38
	// .LBB61_36:
	LONG $0x588d8b4c; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %r9
	LONG $0x60958b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r10
	LONG $0x68b58b4c; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %r14
	LONG $0x50bd8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r15
	LONG $0x48a58b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r12
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_37:
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	WORD $0x014c; BYTE $0xf3 // addq %r14, %rbx
	WORD $0x394c; BYTE $0xf9 // cmpq %r15, %rcx
	LONG $0xff318d0f; WORD $0xffff // jge .LBB61_33
	// .LBB61_38:
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	WORD $0xec7e // jle .LBB61_37
	LONG $0x0c348d49 // leaq (%r12,%rcx), %rsi
	LONG $0xf1af0f49 // imulq %r9, %rsi
	LONG $0xc0bd8b48; WORD $0xfffe; BYTE $0xff // movq -320(%rbp), %rdi
	LONG $0xb72c8d4c // leaq (%rdi,%rsi,4), %r13
	LONG $0x04fa8349 // cmpq $4, %r10
	WORD $0x2373 // jae .LBB61_41
	LONG $0xc8b58b48; WORD $0xfffe; BYTE $0xff // movq -312(%rbp), %rsi
	LONG $0x313c8d48 // leaq (%rcx,%rsi), %rdi
	QUAD $0xfffffed8bdaf0f48 // imulq -296(%rbp), %rdi
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0xd0bd0348; WORD $0xfffe; BYTE $0xff // addq -304(%rbp), %rdi
	LONG $0x000231e9; BYTE $0x00 // jmp .LBB61_45
	// .LBB61_41:
	LONG $0xe0a58b4c; WORD $0xfffe; BYTE $0xff // movq -288(%rbp), %r12
	WORD $0x8948; BYTE $0xde // movq %rbx, %rsi
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB61_42:
	WORD $0x8948; BYTE $0xf7 // movq %rsi, %rdi
	LONG $0x2e287cc5 // vmovaps (%rsi), %ymm13
	LONG $0x66287cc5; BYTE $0x20 // vmovaps 32(%rsi), %ymm12
	LONG $0x187d42c4; WORD $0x0075 // vbroadcastss (%r13), %ymm14
	LONG $0xb80dc2c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm1
	LONG $0xb81dc2c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm12, %ymm2
	LONG $0x05548d4d; BYTE $0x00 // leaq (%r13,%rax), %r10
	LONG $0x187d42c4; WORD $0x0574; BYTE $0x00 // vbroadcastss (%r13,%rax), %ymm14
	LONG $0xb80dc2c4; BYTE $0xe5 // vfmadd231ps %ymm13, %ymm14, %ymm4
	LONG $0xb81dc2c4; BYTE $0xf6 // vfmadd231ps %ymm14, %ymm12, %ymm6
	LONG $0x020c8d4d // leaq (%r10,%rax), %r9
	LONG $0x187d22c4; WORD $0x1034 // vbroadcastss (%rax,%r10), %ymm14
	LONG $0xb80dc2c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm3
	LONG $0xb81dc2c4; BYTE $0xee // vfmadd231ps %ymm14, %ymm12, %ymm5
	LONG $0x187d22c4; WORD $0x0834 // vbroadcastss (%rax,%r9), %ymm14
	LONG $0x01348d49 // leaq (%r9,%rax), %rsi
	LONG $0xb80d42c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm14, %ymm8
	LONG $0xb81d42c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm9
	LONG $0x06048d4c // leaq (%rsi,%rax), %r8
	LONG $0x187d62c4; WORD $0x3034 // vbroadcastss (%rax,%rsi), %ymm14
	LONG $0xb80dc2c4; BYTE $0xc5 // vfmadd231ps %ymm13, %ymm14, %ymm0
	LONG $0xb81dc2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm12, %ymm7
	LONG $0x187d22c4; WORD $0x0034 // vbroadcastss (%rax,%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm14, %ymm10
	LONG $0xb80d42c4; BYTE $0xdc // vfmadd231ps %ymm12, %ymm14, %ymm11
	LONG $0x287c21c4; WORD $0x1f24 // vmovaps (%rdi,%r11), %ymm12
	LONG $0x287c21c4; WORD $0x1f6c; BYTE $0x20 // vmovaps 32(%rdi,%r11), %ymm13
	LONG $0x187d42c4; WORD $0x0475 // vbroadcastss 4(%r13), %ymm14
	LONG $0xb80dc2c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm14, %ymm2
	LONG $0xb81dc2c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm1
	LONG $0x187d42c4; WORD $0x0574; BYTE $0x04 // vbroadcastss 4(%r13,%rax), %ymm14
	LONG $0xb80dc2c4; BYTE $0xf5 // vfmadd231ps %ymm13, %ymm14, %ymm6
	LONG $0xb81dc2c4; BYTE $0xe6 // vfmadd231ps %ymm14, %ymm12, %ymm4
	LONG $0x187d22c4; WORD $0x1074; BYTE $0x04 // vbroadcastss 4(%rax,%r10), %ymm14
	LONG $0xb80dc2c4; BYTE $0xed // vfmadd231ps %ymm13, %ymm14, %ymm5
	LONG $0xb81dc2c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm3
	LONG $0x187d22c4; WORD $0x0874; BYTE $0x04 // vbroadcastss 4(%rax,%r9), %ymm14
	LONG $0xb80d42c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm9
	LONG $0xb81d42c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm8
	LONG $0x187d62c4; WORD $0x3074; BYTE $0x04 // vbroadcastss 4(%rax,%rsi), %ymm14
	LONG $0xb80dc2c4; BYTE $0xfd // vfmadd231ps %ymm13, %ymm14, %ymm7
	LONG $0xb81dc2c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm0
	LONG $0x187d22c4; WORD $0x0074; BYTE $0x04 // vbroadcastss 4(%rax,%r8), %ymm14
	LONG $0x1f348d4e // leaq (%rdi,%r11), %r14
	LONG $0xb80d42c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm11
	LONG $0xb80d42c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm14, %ymm10
	LONG $0x1e3c8d4f // leaq (%r14,%r11), %r15
	LONG $0x287c01c4; WORD $0x3324 // vmovaps (%r11,%r14), %ymm12
	LONG $0x287c01c4; WORD $0x336c; BYTE $0x20 // vmovaps 32(%r11,%r14), %ymm13
	LONG $0x187d42c4; WORD $0x0875 // vbroadcastss 8(%r13), %ymm14
	LONG $0xb80dc2c4; BYTE $0xcc // vfmadd231ps %ymm12, %ymm14, %ymm1
	LONG $0xb815c2c4; BYTE $0xd6 // vfmadd231ps %ymm14, %ymm13, %ymm2
	LONG $0x187d42c4; WORD $0x0574; BYTE $0x08 // vbroadcastss 8(%r13,%rax), %ymm14
	LONG $0xb80dc2c4; BYTE $0xe4 // vfmadd231ps %ymm12, %ymm14, %ymm4
	LONG $0xb815c2c4; BYTE $0xf6 // vfmadd231ps %ymm14, %ymm13, %ymm6
	LONG $0x187d22c4; WORD $0x1074; BYTE $0x08 // vbroadcastss 8(%rax,%r10), %ymm14
	LONG $0xb80dc2c4; BYTE $0xdc // vfmadd231ps %ymm12, %ymm14, %ymm3
	LONG $0xb815c2c4; BYTE $0xee // vfmadd231ps %ymm14, %ymm13, %ymm5
	LONG $0x187d22c4; WORD $0x0874; BYTE $0x08 // vbroadcastss 8(%rax,%r9), %ymm14
	LONG $0xb80d42c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm14, %ymm8
	LONG $0xb81542c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm13, %ymm9
	LONG $0x187d62c4; WORD $0x3074; BYTE $0x08 // vbroadcastss 8(%rax,%rsi), %ymm14
	LONG $0xb80dc2c4; BYTE $0xc4 // vfmadd231ps %ymm12, %ymm14, %ymm0
	LONG $0xb815c2c4; BYTE $0xfe // vfmadd231ps %ymm14, %ymm13, %ymm7
	LONG $0x187d22c4; WORD $0x0074; BYTE $0x08 // vbroadcastss 8(%rax,%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm14, %ymm10
	LONG $0xb80d42c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm11
	LONG $0x287c01c4; WORD $0x3b24 // vmovaps (%r11,%r15), %ymm12
	LONG $0x287c01c4; WORD $0x3b6c; BYTE $0x20 // vmovaps 32(%r11,%r15), %ymm13
	LONG $0x187d42c4; WORD $0x0c75 // vbroadcastss 12(%r13), %ymm14
	LONG $0xb80dc2c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm14, %ymm2
	LONG $0xb81dc2c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm1
	LONG $0x187d42c4; WORD $0x0574; BYTE $0x0c // vbroadcastss 12(%r13,%rax), %ymm14
	LONG $0xb80dc2c4; BYTE $0xf5 // vfmadd231ps %ymm13, %ymm14, %ymm6
	LONG $0xb81dc2c4; BYTE $0xe6 // vfmadd231ps %ymm14, %ymm12, %ymm4
	LONG $0x187d22c4; WORD $0x1074; BYTE $0x0c // vbroadcastss 12(%rax,%r10), %ymm14
	LONG $0xb80dc2c4; BYTE $0xed // vfmadd231ps %ymm13, %ymm14, %ymm5
	LONG $0xb81dc2c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm3
	LONG $0x187d22c4; WORD $0x0874; BYTE $0x0c // vbroadcastss 12(%rax,%r9), %ymm14
	LONG $0xb80d42c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm14, %ymm9
	LONG $0xb81d42c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm8
	LONG $0x187d62c4; WORD $0x3074; BYTE $0x0c // vbroadcastss 12(%rax,%rsi), %ymm14
	LONG $0xb80dc2c4; BYTE $0xfd // vfmadd231ps %ymm13, %ymm14, %ymm7
	LONG $0xb81dc2c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm0
	LONG $0x187d22c4; WORD $0x0074; BYTE $0x0c // vbroadcastss 12(%rax,%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm11
	LONG $0xb80d42c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm14, %ymm10
	LONG $0x10c58349 // addq $16, %r13
	LONG $0x1b348d4b // leaq (%r11,%r11), %rsi
	WORD $0x014c; BYTE $0xfe // addq %r15, %rsi
	LONG $0xfcc48349 // addq $-4, %r12
	LONG $0xfe0f850f; WORD $0xffff // jne .LBB61_42
	WORD $0x8548; BYTE $0xd2 // testq %rdx, %rdx
	LONG $0xfd7c840f; WORD $0xffff // je .LBB61_36
	LONG $0xa07d0348 // addq -96(%rbp), %rdi
	LONG $0x588d8b4c; WORD $0xffff; BYTE $0xff // movq -168(%rbp), %r9
	LONG $0x60958b4c; WORD $0xffff; BYTE $0xff // movq -160(%rbp), %r10
	LONG $0x68b58b4c; WORD $0xffff; BYTE $0xff // movq -152(%rbp), %r14
	LONG $0x50bd8b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r15
	LONG $0x48a58b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r12
	// .LBB61_45:
	WORD $0xf631 // xorl %esi, %esi
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_46:
	QUAD $0x00000000b5048d4c // leaq (,%rsi,4), %r8
	WORD $0x014d; BYTE $0xe8 // addq %r13, %r8
	LONG $0x27287cc5 // vmovaps (%rdi), %ymm12
	LONG $0x6f287cc5; BYTE $0x20 // vmovaps 32(%rdi), %ymm13
	LONG $0x187d42c4; WORD $0xb574; BYTE $0x00 // vbroadcastss (%r13,%rsi,4), %ymm14
	LONG $0xb80dc2c4; BYTE $0xd5 // vfmadd231ps %ymm13, %ymm14, %ymm2
	LONG $0xb81dc2c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm12, %ymm1
	LONG $0x187d22c4; WORD $0x0034 // vbroadcastss (%rax,%r8), %ymm14
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0xb80dc2c4; BYTE $0xf5 // vfmadd231ps %ymm13, %ymm14, %ymm6
	LONG $0xb81dc2c4; BYTE $0xe6 // vfmadd231ps %ymm14, %ymm12, %ymm4
	LONG $0x187d22c4; WORD $0x0034 // vbroadcastss (%rax,%r8), %ymm14
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0xb80dc2c4; BYTE $0xed // vfmadd231ps %ymm13, %ymm14, %ymm5
	LONG $0x187d22c4; WORD $0x003c // vbroadcastss (%rax,%r8), %ymm15
	LONG $0xb81dc2c4; BYTE $0xde // vfmadd231ps %ymm14, %ymm12, %ymm3
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0xb80542c4; BYTE $0xcd // vfmadd231ps %ymm13, %ymm15, %ymm9
	LONG $0xb81d42c4; BYTE $0xc7 // vfmadd231ps %ymm15, %ymm12, %ymm8
	LONG $0x187d22c4; WORD $0x0034 // vbroadcastss (%rax,%r8), %ymm14
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0xb80dc2c4; BYTE $0xfd // vfmadd231ps %ymm13, %ymm14, %ymm7
	LONG $0xb81dc2c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm12, %ymm0
	LONG $0x187d22c4; WORD $0x0034 // vbroadcastss (%rax,%r8), %ymm14
	LONG $0xb80d42c4; BYTE $0xdd // vfmadd231ps %ymm13, %ymm14, %ymm11
	LONG $0xb80d42c4; BYTE $0xd4 // vfmadd231ps %ymm12, %ymm14, %ymm10
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	WORD $0x014c; BYTE $0xdf // addq %r11, %rdi
	WORD $0x3948; BYTE $0xf2 // cmpq %rsi, %rdx
	LONG $0xff70850f; WORD $0xffff // jne .LBB61_46
	LONG $0xfffcdbe9; BYTE $0xff // jmp .LBB61_37
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB61_29:
	LONG $0x00d07d80 // cmpb $0, -48(%rbp)
	LONG $0xfbcf840f; WORD $0xffff // je .LBB61_30
	// .LBB61_48:
	LONG $0x904d8b48 // movq -112(%rbp), %rcx
	LONG $0x297cc1c4; WORD $0x0c1c // vmovaps %ymm3, (%r12,%rcx)
	LONG $0x297cc1c4; WORD $0x0c6c; BYTE $0x20 // vmovaps %ymm5, 32(%r12,%rcx)
	LONG $0x00c87d80 // cmpb $0, -56(%rbp)
	LONG $0xfbbe850f; WORD $0xffff // jne .LBB61_49
	// .LBB61_31:
	LONG $0x00d47d80 // cmpb $0, -44(%rbp)
	LONG $0xfbcf840f; WORD $0xffff // je .LBB61_32
	// .LBB61_50:
	LONG $0xa04d8b48 // movq -96(%rbp), %rcx
	LONG $0x297cc1c4; WORD $0x0c04 // vmovaps %ymm0, (%r12,%rcx)
	LONG $0x297cc1c4; WORD $0x0c7c; BYTE $0x20 // vmovaps %ymm7, 32(%r12,%rcx)
	LONG $0x00c47d80 // cmpb $0, -60(%rbp)
	LONG $0xf9b6840f; WORD $0xffff // je .LBB61_10
	// .LBB61_51:
	LONG $0x9b0c8d4b // leaq (%r11,%r11,4), %rcx
	LONG $0x297c41c4; WORD $0x0c14 // vmovaps %ymm10, (%r12,%rcx)
	LONG $0x297c41c4; WORD $0x0c5c; BYTE $0x20 // vmovaps %ymm11, 32(%r12,%rcx)
	LONG $0xfff9a0e9; BYTE $0xff // jmp .LBB61_10
	// .LBB61_52:
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xcc // movl %ecx, -52(%rbp)
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x00c845c7; WORD $0x0000; BYTE $0x00 // movl $0, -56(%rbp)
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xfffac5e9; BYTE $0xff // jmp .LBB61_21
	// .LBB61_53:
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xcc // movl %ecx, -52(%rbp)
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x00c845c7; WORD $0x0000; BYTE $0x00 // movl $0, -56(%rbp)
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xd0 // movl %ecx, -48(%rbp)
	LONG $0xfffaa7e9; BYTE $0xff // jmp .LBB61_22
	// .LBB61_54:
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xc8 // movl %ecx, -56(%rbp)
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xcc // movl %ecx, -52(%rbp)
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xd0 // movl %ecx, -48(%rbp)
	LONG $0xfffa8ee9; BYTE $0xff // jmp .LBB61_23
	// .LBB61_55:
	LONG $0x00c445c7; WORD $0x0000; BYTE $0x00 // movl $0, -60(%rbp)
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xc8 // movl %ecx, -56(%rbp)
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xcc // movl %ecx, -52(%rbp)
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xd0 // movl %ecx, -48(%rbp)
	WORD $0x01b1 // movb $1, %cl
	WORD $0x4d89; BYTE $0xd4 // movl %ecx, -44(%rbp)
	LONG $0xfffa75e9; BYTE $0xff // jmp .LBB61_24
	// .LBB61_56:
	LONG $0x18c48148; WORD $0x0001; BYTE $0x00 // addq $280, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16

	// uniforms:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0x10ec8348 // subq $16, %rsp
	LONG $0x084f8b48 // movq 8(%rdi), %rcx
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x68478b4c // movq 104(%rdi), %r8
	WORD $0x8b4c; BYTE $0x08 // movq (%rax), %r9
	LONG $0x08508b48 // movq 8(%rax), %rdx
	LONG $0x28778b48 // movq 40(%rdi), %rsi
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x00eb8e0f; WORD $0x0000 // jle .LBB62_4
	LONG $0xd045894c // movq %r8, -48(%rbp)
	LONG $0xc87d8948 // movq %rdi, -56(%rbp)
	QUAD $0x00000000f53c8d48 // leaq (,%rsi,8), %rdi
	QUAD $0xf42d4c957f2dbb49; WORD $0x5851 // movabsq $6364136223846793005, %r11
	QUAD $0x7b7ef767814fbb48; WORD $0x1405 // movabsq $1442695040888963407, %rbx
	QUAD $0xed051fc65da4be49; WORD $0x2360 // movabsq $2549297995355413924, %r14
	QUAD $0xdf649fccf645bf49; WORD $0x4385 // movabsq $4865540595714422341, %r15
	QUAD $0x2042e4dd58b5bc49; WORD $0xda94 // movabsq $-2696494805208442699, %r12
	WORD $0x3145; BYTE $0xed // xorl %r13d, %r13d
	QUAD $0x000000841f0f2e66; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB62_2:
	LONG $0xf6ab42c4; BYTE $0xc7 // mulxq %r15, %r10, %r8
	LONG $0xd6af0f49 // imulq %r14, %rdx
	LONG $0xcfaf0f4d // imulq %r15, %r9
	WORD $0x0149; BYTE $0xd1 // addq %rdx, %r9
	WORD $0x014d; BYTE $0xc1 // addq %r8, %r9
	WORD $0x0149; BYTE $0xda // addq %rbx, %r10
	WORD $0x114d; BYTE $0xd9 // adcq %r11, %r9
	WORD $0x894c; BYTE $0xca // movq %r9, %rdx
	LONG $0x20eac148 // shrq $32, %rdx
	WORD $0x314c; BYTE $0xca // xorq %r9, %rdx
	LONG $0xd4af0f49 // imulq %r12, %rdx
	WORD $0x8949; BYTE $0xd0 // movq %rdx, %r8
	LONG $0x30e8c149 // shrq $48, %r8
	WORD $0x3149; BYTE $0xd0 // xorq %rdx, %r8
	WORD $0x894c; BYTE $0xd0 // movq %r10, %rax
	WORD $0x894c; BYTE $0xd2 // movq %r10, %rdx
	LONG $0x01ca8348 // orq $1, %rdx
	LONG $0xd0af0f49 // imulq %r8, %rdx
	LONG $0xe914894a // movq %rdx, (%rcx,%r13,8)
	WORD $0x894c; BYTE $0xd2 // movq %r10, %rdx
	LONG $0xf6eb42c4; BYTE $0xc7 // mulxq %r15, %rdx, %r8
	LONG $0xc6af0f49 // imulq %r14, %rax
	WORD $0x0149; BYTE $0xc0 // addq %rax, %r8
	LONG $0xcfaf0f4d // imulq %r15, %r9
	WORD $0x014d; BYTE $0xc1 // addq %r8, %r9
	WORD $0x0148; BYTE $0xda // addq %rbx, %rdx
	WORD $0x114d; BYTE $0xd9 // adcq %r11, %r9
	WORD $0x894c; BYTE $0xc8 // movq %r9, %rax
	LONG $0x20e8c148 // shrq $32, %rax
	WORD $0x314c; BYTE $0xc8 // xorq %r9, %rax
	LONG $0xc4af0f49 // imulq %r12, %rax
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	LONG $0x30e8c149 // shrq $48, %r8
	WORD $0x3149; BYTE $0xc0 // xorq %rax, %r8
	WORD $0x8948; BYTE $0xd0 // movq %rdx, %rax
	LONG $0x01c88348 // orq $1, %rax
	LONG $0xc0af0f49 // imulq %r8, %rax
	LONG $0xe944894a; BYTE $0x08 // movq %rax, 8(%rcx,%r13,8)
	LONG $0x02c58349 // addq $2, %r13
	WORD $0x3949; BYTE $0xfd // cmpq %rdi, %r13
	LONG $0xff6c8c0f; WORD $0xffff // jl .LBB62_2
	LONG $0xc87d8b48 // movq -56(%rbp), %rdi
	LONG $0xd0458b4c // movq -48(%rbp), %r8
	// .LBB62_4:
	WORD $0x894d; BYTE $0x08 // movq %r9, (%r8)
	LONG $0x08508949 // movq %rdx, 8(%r8)
	WORD $0x8548; BYTE $0xf6 // testq %rsi, %rsi
	LONG $0x009d8e0f; WORD $0x0000 // jle .LBB62_7
	LONG $0x587de2c4; WORD $0x5047 // vpbroadcastd 80(%rdi), %ymm0
	LONG $0x587de2c4; WORD $0x584f // vpbroadcastd 88(%rdi), %ymm1
	QUAD $0x0033eb15587de2c4; BYTE $0x00 // vpbroadcastd .LCPI62_0(%rip), %ymm2
	QUAD $0x0032da1d587de2c4; BYTE $0x00 // vpbroadcastd .LCPI62_1(%rip), %ymm3
	QUAD $0x00339125187de2c4; BYTE $0x00 // vbroadcastss .LCPI62_2(%rip), %ymm4
	QUAD $0x0032902d187de2c4; BYTE $0x00 // vbroadcastss .LCPI62_3(%rip), %ymm5
	LONG $0x00401f0f // nothing, up to a multiple of 16
	// .LBB62_6:
	LONG $0x316ffdc5 // vmovdqa (%rcx), %ymm6
	LONG $0x796ffdc5; BYTE $0x20 // vmovdqa 32(%rcx), %ymm7
	LONG $0x0e4d63c4; WORD $0xaac2 // vpblendw $170, %ymm2, %ymm6, %ymm8
	LONG $0xd672cdc5; BYTE $0x10 // vpsrld $16, %ymm6, %ymm6
	LONG $0x0e4de3c4; WORD $0xaaf3 // vpblendw $170, %ymm3, %ymm6, %ymm6
	LONG $0xf45cccc5 // vsubps %ymm4, %ymm6, %ymm6
	LONG $0xf658bcc5 // vaddps %ymm6, %ymm8, %ymm6
	LONG $0x0e4563c4; WORD $0xaac2 // vpblendw $170, %ymm2, %ymm7, %ymm8
	LONG $0xd772c5c5; BYTE $0x10 // vpsrld $16, %ymm7, %ymm7
	LONG $0x0e45e3c4; WORD $0xaafb // vpblendw $170, %ymm3, %ymm7, %ymm7
	LONG $0xfc5cc4c5 // vsubps %ymm4, %ymm7, %ymm7
	LONG $0xff58bcc5 // vaddps %ymm7, %ymm8, %ymm7
	LONG $0xfd59c4c5 // vmulps %ymm5, %ymm7, %ymm7
	LONG $0xf559ccc5 // vmulps %ymm5, %ymm6, %ymm6
	LONG $0x394de2c4; BYTE $0xf1 // vpminsd %ymm1, %ymm6, %ymm6
	LONG $0x3945e2c4; BYTE $0xf9 // vpminsd %ymm1, %ymm7, %ymm7
	LONG $0x3d45e2c4; BYTE $0xf8 // vpmaxsd %ymm0, %ymm7, %ymm7
	LONG $0x3d4de2c4; BYTE $0xf0 // vpmaxsd %ymm0, %ymm6, %ymm6
	LONG $0x317ffdc5 // vmovdqa %ymm6, (%rcx)
	LONG $0x797ffdc5; BYTE $0x20 // vmovdqa %ymm7, 32(%rcx)
	LONG $0x40c18348 // addq $64, %rcx
	WORD $0xff48; BYTE $0xce // decq %rsi
	WORD $0x9775 // jne .LBB62_6
	// .LBB62_7:
	LONG $0x10c48348 // addq $16, %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00441f0f; BYTE $0x00 // nothing, up to a multiple of 16

	// sweep:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5541 // pushq %r13
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0xe0e48348 // andq $-32, %rsp
	LONG $0x00ec8148; WORD $0x0001; BYTE $0x00 // subq $256, %rsp
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0x304f8b48 // movq 48(%rdi), %rcx
	LONG $0x24448948; BYTE $0x20 // movq %rax, 32(%rsp)
	LONG $0x244c8948; BYTE $0x68 // movq %rcx, 104(%rsp)
	WORD $0x3948; BYTE $0xc8 // cmpq %rcx, %rax
	LONG $0x0b9b8d0f; WORD $0x0000 // jge .LBB63_25
	LONG $0x08578b48 // movq 8(%rdi), %rdx
	LONG $0x10678b4c // movq 16(%rdi), %r12
	LONG $0x184f8b48 // movq 24(%rdi), %rcx
	LONG $0x50478b48 // movq 80(%rdi), %rax
	LONG $0x244c8948; BYTE $0x60 // movq %rcx, 96(%rsp)
	LONG $0x81748d4c; BYTE $0x04 // leaq 4(%rcx,%rax,4), %r14
	LONG $0x20578b4c // movq 32(%rdi), %r10
	LONG $0x9e8d57b8; BYTE $0xcd // movl $3449720151, %eax
	LONG $0x584f8b48 // movq 88(%rdi), %rcx
	LONG $0x607f8b48 // movq 96(%rdi), %rdi
	LONG $0x247c8948; BYTE $0x28 // movq %rdi, 40(%rsp)
	LONG $0xc0ba8d4d; WORD $0x0000; BYTE $0x00 // leaq 192(%r10), %r15
	QUAD $0x0032e51d597d62c4; BYTE $0x00 // vpbroadcastq .LCPI63_0(%rip), %ymm11
	QUAD $0x00330425597d62c4; BYTE $0x00 // vpbroadcastq .LCPI63_1(%rip), %ymm12
	LONG $0xfcb08d48; WORD $0xb291; BYTE $0x04 // leaq 78811644(%rax), %rsi
	LONG $0x246c8b4c; BYTE $0x20 // movq 32(%rsp), %r13
	LONG $0x2474894c; BYTE $0x58 // movq %r14, 88(%rsp)
	QUAD $0x0000a024a47f7dc5; BYTE $0x00 // vmovdqa %ymm12, 160(%rsp)
	LONG $0x1c7f7dc5; BYTE $0x24 // vmovdqa %ymm11, (%rsp)
	LONG $0x2464894c; BYTE $0x50 // movq %r12, 80(%rsp)
	LONG $0x0001a0e9; BYTE $0x00 // jmp .LBB63_2
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB63_14:
	LONG $0x247c8348; WORD $0x0028 // cmpq $0, 40(%rsp)
	LONG $0x081e840f; WORD $0x0000 // je .LBB63_16
	// .LBB63_15:
	LONG $0x06e0c148 // shlq $6, %rax
	LONG $0x2428fcc5; BYTE $0x02 // vmovaps (%rdx,%rax), %ymm4
	QUAD $0x00008024bc29fcc5; BYTE $0x00 // vmovaps %ymm7, 128(%rsp)
	LONG $0x7c28fcc5; WORD $0x2002 // vmovaps 32(%rdx,%rax), %ymm7
	QUAD $0x0032370d187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_5(%rip), %ymm1
	LONG $0xd154c4c5 // vandps %ymm1, %ymm7, %ymm2
	LONG $0xc954dcc5 // vandps %ymm1, %ymm4, %ymm1
	LONG $0xc95d14c5 // vminps %ymm1, %ymm13, %ymm9
	LONG $0xc25d14c5 // vminps %ymm2, %ymm13, %ymm8
	QUAD $0x0031fa15187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_7(%rip), %ymm2
	LONG $0xda28fcc5 // vmovaps %ymm2, %ymm3
	LONG $0xaa3dc2c4; BYTE $0xdf // vfmsub213ps %ymm15, %ymm8, %ymm3
	LONG $0xaa35c2c4; BYTE $0xd7 // vfmsub213ps %ymm15, %ymm9, %ymm2
	LONG $0xca5884c5 // vaddps %ymm2, %ymm15, %ymm1
	LONG $0xf35884c5 // vaddps %ymm3, %ymm15, %ymm6
	LONG $0xb84d42c4; BYTE $0xc6 // vfmadd231ps %ymm14, %ymm6, %ymm8
	LONG $0xb87542c4; BYTE $0xce // vfmadd231ps %ymm14, %ymm1, %ymm9
	QUAD $0x00310505187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_10(%rip), %ymm0
	LONG $0xb87d62c4; BYTE $0xc9 // vfmadd231ps %ymm1, %ymm0, %ymm9
	LONG $0xb87d62c4; BYTE $0xc6 // vfmadd231ps %ymm6, %ymm0, %ymm8
	LONG $0x6f7d41c4; BYTE $0xe3 // vmovdqa %ymm11, %ymm12
	LONG $0xdd287cc5 // vmovaps %ymm5, %ymm11
	QUAD $0x0031c12d187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_12(%rip), %ymm5
	LONG $0xcd28fcc5 // vmovaps %ymm5, %ymm1
	QUAD $0x00315005187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_11(%rip), %ymm0
	LONG $0xa835e2c4; BYTE $0xc8 // vfmadd213ps %ymm0, %ymm9, %ymm1
	QUAD $0x00315e15187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_13(%rip), %ymm10
	LONG $0xa835c2c4; BYTE $0xca // vfmadd213ps %ymm10, %ymm9, %ymm1
	QUAD $0x0030c82d187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_14(%rip), %ymm13
	LONG $0xa835c2c4; BYTE $0xcd // vfmadd213ps %ymm13, %ymm9, %ymm1
	QUAD $0x00313e35187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_15(%rip), %ymm14
	LONG $0xa835c2c4; BYTE $0xce // vfmadd213ps %ymm14, %ymm9, %ymm1
	QUAD $0x0030e03d187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_16(%rip), %ymm15
	LONG $0xa835c2c4; BYTE $0xcf // vfmadd213ps %ymm15, %ymm9, %ymm1
	LONG $0x5934c1c4; BYTE $0xf1 // vmulps %ymm9, %ymm9, %ymm6
	LONG $0xa875c2c4; BYTE $0xf1 // vfmadd213ps %ymm9, %ymm1, %ymm6
	LONG $0xcd28fcc5 // vmovaps %ymm5, %ymm1
	LONG $0xa83de2c4; BYTE $0xc8 // vfmadd213ps %ymm0, %ymm8, %ymm1
	LONG $0xa83dc2c4; BYTE $0xca // vfmadd213ps %ymm10, %ymm8, %ymm1
	LONG $0xa83dc2c4; BYTE $0xcd // vfmadd213ps %ymm13, %ymm8, %ymm1
	LONG $0xa83dc2c4; BYTE $0xce // vfmadd213ps %ymm14, %ymm8, %ymm1
	LONG $0xa83dc2c4; BYTE $0xcf // vfmadd213ps %ymm15, %ymm8, %ymm1
	LONG $0x593c41c4; BYTE $0xc8 // vmulps %ymm8, %ymm8, %ymm9
	LONG $0xa87542c4; BYTE $0xc8 // vfmadd213ps %ymm8, %ymm1, %ymm9
	QUAD $0x0030412d187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_17(%rip), %ymm5
	LONG $0xcd58b4c5 // vaddps %ymm5, %ymm9, %ymm1
	LONG $0xf372e5c5; BYTE $0x17 // vpslld $23, %ymm3, %ymm3
	LONG $0xc9fee5c5 // vpaddd %ymm1, %ymm3, %ymm1
	LONG $0xdd58ccc5 // vaddps %ymm5, %ymm6, %ymm3
	LONG $0xf272edc5; BYTE $0x17 // vpslld $23, %ymm2, %ymm2
	LONG $0xd3feedc5 // vpaddd %ymm3, %ymm2, %ymm2
	LONG $0xd558ecc5 // vaddps %ymm5, %ymm2, %ymm2
	QUAD $0x000080248459ecc5; BYTE $0x00 // vmulps 128(%rsp), %ymm2, %ymm0
	LONG $0xcd58f4c5 // vaddps %ymm5, %ymm1, %ymm1
	LONG $0xc959a4c5 // vmulps %ymm1, %ymm11, %ymm1
	LONG $0x6f7d41c4; BYTE $0xdc // vmovdqa %ymm12, %ymm11
	QUAD $0x0000a024a46f7dc5; BYTE $0x00 // vmovdqa 160(%rsp), %ymm12
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xd7c2e4c5; BYTE $0x01 // vcmpltps %ymm7, %ymm3, %ymm2
	LONG $0xcdc2f4c5; BYTE $0x01 // vcmpltps %ymm5, %ymm1, %ymm1
	LONG $0xc957ecc5 // vxorps %ymm1, %ymm2, %ymm1
	LONG $0xd4c2e4c5; BYTE $0x01 // vcmpltps %ymm4, %ymm3, %ymm2
	LONG $0xc5c2fcc5; BYTE $0x01 // vcmpltps %ymm5, %ymm0, %ymm0
	LONG $0xc057ecc5 // vxorps %ymm0, %ymm2, %ymm0
	LONG $0xc554fcc5 // vandps %ymm5, %ymm0, %ymm0
	LONG $0x0429fcc5; BYTE $0x02 // vmovaps %ymm0, (%rdx,%rax)
	LONG $0xc554f4c5 // vandps %ymm5, %ymm1, %ymm0
	LONG $0x4429fcc5; WORD $0x2002 // vmovaps %ymm0, 32(%rdx,%rax)
	// .LBB63_24:
	WORD $0xff49; BYTE $0xc5 // incq %r13
	LONG $0x244c8b48; BYTE $0x30 // movq 48(%rsp), %rcx
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x246c3b4c; BYTE $0x68 // cmpq 104(%rsp), %r13
	LONG $0x0989840f; WORD $0x0000 // je .LBB63_25
	// .LBB63_2:
	LONG $0x246c894c; BYTE $0x38 // movq %r13, 56(%rsp)
	LONG $0x244c8948; BYTE $0x30 // movq %rcx, 48(%rsp)
	LONG $0x03e18348 // andq $3, %rcx
	LONG $0x244c8948; BYTE $0x70 // movq %rcx, 112(%rsp)
	LONG $0x8d57be41; WORD $0xcd9e // movl $3449720151, %r14d
	LONG $0xde7f7dc5 // vmovdqa %ymm11, %ymm6
	LONG $0x6f7d41c4; BYTE $0xd4 // vmovdqa %ymm12, %ymm10
	WORD $0x1074 // je .LBB63_4
	LONG $0x24448b48; BYTE $0x38 // movq 56(%rsp), %rax
	LONG $0x24443b48; BYTE $0x20 // cmpq 32(%rsp), %rax
	LONG $0x049d850f; WORD $0x0000 // jne .LBB63_6
	// .LBB63_4:
	LONG $0x24448b48; BYTE $0x30 // movq 48(%rsp), %rax
	LONG $0x02e8c148 // shrq $2, %rax
	WORD $0xc089 // movl %eax, %eax
	LONG $0xc6af0f49 // imulq %r14, %rax
	WORD $0x8948; BYTE $0xc1 // movq %rax, %rcx
	LONG $0x20e9c148 // shrq $32, %rcx
	LONG $0x244c8948; BYTE $0x78 // movq %rcx, 120(%rsp)
	WORD $0x01b3 // movb $1, %bl
	WORD $0xc931 // xorl %ecx, %ecx
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB63_5:
	LONG $0xc08a8b45; WORD $0x0001; BYTE $0x00 // movl 448(%r10), %r9d
	LONG $0xc89a8b45; WORD $0x0001; BYTE $0x00 // movl 456(%r10), %r11d
	LONG $0xcc828b45; WORD $0x0001; BYTE $0x00 // movl 460(%r10), %r8d
	LONG $0xceaf0f4c // imulq %rsi, %r9
	LONG $0xb9ab8d45; WORD $0x3779; BYTE $0x9e // leal -1640531527(%r11), %r13d
	WORD $0x894c; BYTE $0xff // movq %r15, %rdi
	WORD $0x894d; BYTE $0xdf // movq %r11, %r15
	LONG $0x247c334c; BYTE $0x78 // xorq 120(%rsp), %r15
	LONG $0x6ef9c1c4; BYTE $0xef // vmovq %r15, %xmm5
	WORD $0x894d; BYTE $0xcc // movq %r9, %r12
	LONG $0xc4ba8b45; WORD $0x0001; BYTE $0x00 // movl 452(%r10), %r15d
	WORD $0x3145; BYTE $0xc7 // xorl %r8d, %r15d
	LONG $0x20ecc149 // shrq $32, %r12
	WORD $0x314d; BYTE $0xe7 // xorq %r12, %r15
	LONG $0x85a08d45; WORD $0x67ae; BYTE $0xbb // leal -1150833019(%r8), %r12d
	WORD $0x3145; BYTE $0xe1 // xorl %r12d, %r9d
	LONG $0xfeaf0f4d // imulq %r14, %r15
	WORD $0x894d; BYTE $0xfc // movq %r15, %r12
	LONG $0x20ecc149 // shrq $32, %r12
	WORD $0x3141; BYTE $0xc5 // xorl %eax, %r13d
	WORD $0x314d; BYTE $0xe5 // xorq %r12, %r13
	LONG $0x72b38d45; WORD $0x6ef3; BYTE $0x3c // leal 1013904242(%r11), %r14d
	LONG $0x6ef941c4; BYTE $0xd9 // vmovq %r9, %xmm11
	LONG $0x0aa08d45; WORD $0xcf5d; BYTE $0x76 // leal 1993301258(%r8), %r12d
	LONG $0xeeaf0f4c // imulq %rsi, %r13
	WORD $0x3145; BYTE $0xf7 // xorl %r14d, %r15d
	LONG $0x8d57be41; WORD $0xcd9e // movl $3449720151, %r14d
	WORD $0x894d; BYTE $0xe9 // movq %r13, %r9
	LONG $0x20e9c149 // shrq $32, %r9
	WORD $0x314d; BYTE $0xcc // xorq %r9, %r12
	LONG $0x6ef941c4; BYTE $0xf7 // vmovq %r15, %xmm14
	LONG $0x2b8b8d45; WORD $0xa66d; BYTE $0xda // leal -626627285(%r11), %r9d
	LONG $0x6ef9c1c4; BYTE $0xd1 // vmovq %r9, %xmm2
	LONG $0x8f888d45; WORD $0x370b; BYTE $0x32 // leal 842468239(%r8), %r9d
	WORD $0x3145; BYTE $0xcd // xorl %r9d, %r13d
	LONG $0x05e1c148 // shlq $5, %rcx
	LONG $0x6ef941c4; BYTE $0xe5 // vmovq %r13, %xmm12
	LONG $0xe48b8d45; WORD $0xdde6; BYTE $0x78 // leal 2027808484(%r11), %r9d
	LONG $0x6ef9c1c4; BYTE $0xf9 // vmovq %r9, %xmm7
	LONG $0x14888d45; WORD $0x9eba; BYTE $0xed // leal -308364780(%r8), %r9d
	LONG $0x6ef941c4; BYTE $0xe9 // vmovq %r9, %xmm13
	LONG $0x9d8b8d45; WORD $0x1560; BYTE $0x17 // leal 387276957(%r11), %r9d
	LONG $0x6ef941c4; BYTE $0xf9 // vmovq %r9, %xmm15
	LONG $0x99888d45; WORD $0x0668; BYTE $0xa9 // leal -1459197799(%r8), %r9d
	LONG $0x6ef9c1c4; BYTE $0xc1 // vmovq %r9, %xmm0
	LONG $0x447ff9c5; WORD $0x4024 // vmovdqa %xmm0, 64(%rsp)
	LONG $0x568b8d45; WORD $0x4cda; BYTE $0xb5 // leal -1253254570(%r11), %r9d
	QUAD $0x00900a84357dc2c4; WORD $0x0000 // vpmovzxdq 144(%r10,%rcx), %ymm0
	LONG $0x6ef9c1c4; BYTE $0xc9 // vmovq %r9, %xmm1
	QUAD $0x0000c0248c7ff9c5; BYTE $0x00 // vmovdqa %xmm1, 192(%rsp)
	LONG $0x1e888d45; WORD $0x6e17; BYTE $0x64 // leal 1684936478(%r8), %r9d
	LONG $0x6ef9c1c4; BYTE $0xc9 // vmovq %r9, %xmm1
	QUAD $0x000080248c7ff9c5; BYTE $0x00 // vmovdqa %xmm1, 128(%rsp)
	QUAD $0x00800a8c357dc2c4; WORD $0x0000 // vpmovzxdq 128(%r10,%rcx), %ymm1
	LONG $0x6ef9c1c4; BYTE $0xdc // vmovq %r12, %xmm3
	LONG $0x0fbb8d45; WORD $0x8454; BYTE $0x53 // leal 1401181199(%r11), %r15d
	LONG $0x597de2c4; BYTE $0xe5 // vpbroadcastq %xmm5, %ymm4
	LONG $0xc9efddc5 // vpxor %ymm1, %ymm4, %ymm1
	LONG $0xc0efddc5 // vpxor %ymm0, %ymm4, %ymm0
	LONG $0xc6f4fdc5 // vpmuludq %ymm6, %ymm0, %ymm0
	LONG $0xcef4f5c5 // vpmuludq %ymm6, %ymm1, %ymm1
	LONG $0xd173ddc5; BYTE $0x20 // vpsrlq $32, %ymm1, %ymm4
	LONG $0xd073d5c5; BYTE $0x20 // vpsrlq $32, %ymm0, %ymm5
	LONG $0x597dc2c4; BYTE $0xf3 // vpbroadcastq %xmm11, %ymm6
	LONG $0xedefcdc5 // vpxor %ymm5, %ymm6, %ymm5
	LONG $0xe4efcdc5 // vpxor %ymm4, %ymm6, %ymm4
	LONG $0xe4f4adc5 // vpmuludq %ymm4, %ymm10, %ymm4
	LONG $0xedf4adc5 // vpmuludq %ymm5, %ymm10, %ymm5
	LONG $0xd573cdc5; BYTE $0x20 // vpsrlq $32, %ymm5, %ymm6
	LONG $0xd473bdc5; BYTE $0x20 // vpsrlq $32, %ymm4, %ymm8
	LONG $0x597de2c4; BYTE $0xdb // vpbroadcastq %xmm3, %ymm3
	LONG $0x597d42c4; BYTE $0xde // vpbroadcastq %xmm14, %ymm11
	LONG $0xef2541c4; BYTE $0xf0 // vpxor %ymm8, %ymm11, %ymm14
	LONG $0xf6efa5c5 // vpxor %ymm6, %ymm11, %ymm6
	LONG $0x04f44dc5; BYTE $0x24 // vpmuludq (%rsp), %ymm6, %ymm8
	LONG $0x1cf40dc5; BYTE $0x24 // vpmuludq (%rsp), %ymm14, %ymm11
	LONG $0xc0efe5c5 // vpxor %ymm0, %ymm3, %ymm0
	LONG $0xc9efe5c5 // vpxor %ymm1, %ymm3, %ymm1
	LONG $0xf1f42dc5 // vpmuludq %ymm1, %ymm10, %ymm14
	LONG $0xc0f4adc5 // vpmuludq %ymm0, %ymm10, %ymm0
	LONG $0xd073f5c5; BYTE $0x20 // vpsrlq $32, %ymm0, %ymm1
	LONG $0x597de2c4; BYTE $0xd2 // vpbroadcastq %xmm2, %ymm2
	LONG $0x7365c1c4; WORD $0x20d6 // vpsrlq $32, %ymm14, %ymm3
	LONG $0xedefedc5 // vpxor %ymm5, %ymm2, %ymm5
	LONG $0xe4efedc5 // vpxor %ymm4, %ymm2, %ymm4
	LONG $0x734dc1c4; WORD $0x20d3 // vpsrlq $32, %ymm11, %ymm6
	LONG $0xd1efd5c5 // vpxor %ymm1, %ymm5, %ymm2
	LONG $0x7375c1c4; WORD $0x20d0 // vpsrlq $32, %ymm8, %ymm1
	LONG $0x597dc2c4; BYTE $0xec // vpbroadcastq %xmm12, %ymm5
	LONG $0xc9efd5c5 // vpxor %ymm1, %ymm5, %ymm1
	LONG $0xdbefddc5 // vpxor %ymm3, %ymm4, %ymm3
	LONG $0xf6efd5c5 // vpxor %ymm6, %ymm5, %ymm6
	LONG $0xe1f4adc5 // vpmuludq %ymm1, %ymm10, %ymm4
	LONG $0x597de2c4; BYTE $0xcf // vpbroadcastq %xmm7, %ymm1
	LONG $0xd473d5c5; BYTE $0x20 // vpsrlq $32, %ymm4, %ymm5
	LONG $0xc0eff5c5 // vpxor %ymm0, %ymm1, %ymm0
	LONG $0x6ef9c1c4; BYTE $0xff // vmovq %r15, %xmm7
	LONG $0xa3888d45; WORD $0xd5c5; BYTE $0x1f // leal 534103459(%r8), %r9d
	LONG $0xedeffdc5 // vpxor %ymm5, %ymm0, %ymm5
	LONG $0x6ef941c4; BYTE $0xc9 // vmovq %r9, %xmm9
	LONG $0xc8bb8d45; WORD $0xbbcd; BYTE $0xf1 // leal -239350328(%r11), %r15d
	LONG $0x24f465c5; BYTE $0x24 // vpmuludq (%rsp), %ymm3, %ymm12
	LONG $0x1cf4edc5; BYTE $0x24 // vpmuludq (%rsp), %ymm2, %ymm3
	LONG $0xc6f4adc5 // vpmuludq %ymm6, %ymm10, %ymm0
	LONG $0xc9ef8dc5 // vpxor %ymm1, %ymm14, %ymm1
	LONG $0xd073edc5; BYTE $0x20 // vpsrlq $32, %ymm0, %ymm2
	LONG $0xf2ef75c5 // vpxor %ymm2, %ymm1, %ymm14
	LONG $0xd373f5c5; BYTE $0x20 // vpsrlq $32, %ymm3, %ymm1
	LONG $0x597dc2c4; BYTE $0xd5 // vpbroadcastq %xmm13, %ymm2
	LONG $0xf2efbdc5 // vpxor %ymm2, %ymm8, %ymm6
	LONG $0xf1efcdc5 // vpxor %ymm1, %ymm6, %ymm6
	LONG $0x7375c1c4; WORD $0x20d4 // vpsrlq $32, %ymm12, %ymm1
	LONG $0xd2efa5c5 // vpxor %ymm2, %ymm11, %ymm2
	LONG $0xc9efedc5 // vpxor %ymm1, %ymm2, %ymm1
	LONG $0xeef42dc5 // vpmuludq %ymm6, %ymm10, %ymm13
	LONG $0x736dc1c4; WORD $0x20d5 // vpsrlq $32, %ymm13, %ymm2
	LONG $0x597dc2c4; BYTE $0xf7 // vpbroadcastq %xmm15, %ymm6
	LONG $0xe4efcdc5 // vpxor %ymm4, %ymm6, %ymm4
	LONG $0xfaef5dc5 // vpxor %ymm2, %ymm4, %ymm15
	LONG $0x6ef9c1c4; BYTE $0xe7 // vmovq %r15, %xmm4
	WORD $0x8949; BYTE $0xff // movq %rdi, %r15
	LONG $0x28888d45; WORD $0x3d74; BYTE $0xdb // leal -616729560(%r8), %r9d
	LONG $0x6ef941c4; BYTE $0xd9 // vmovq %r9, %xmm11
	LONG $0x818b8d45; WORD $0xf347; BYTE $0x8f // leal -1879881855(%r11), %r9d
	LONG $0x14f4d5c5; BYTE $0x24 // vpmuludq (%rsp), %ymm5, %ymm2
	LONG $0xc1f42dc5 // vpmuludq %ymm1, %ymm10, %ymm8
	LONG $0xc0efcdc5 // vpxor %ymm0, %ymm6, %ymm0
	LONG $0x7375c1c4; WORD $0x20d0 // vpsrlq $32, %ymm8, %ymm1
	LONG $0x597de2c4; WORD $0x246c; BYTE $0x40 // vpbroadcastq 64(%rsp), %ymm5
	LONG $0xc1effdc5 // vpxor %ymm1, %ymm0, %ymm0
	LONG $0xcbefd5c5 // vpxor %ymm3, %ymm5, %ymm1
	LONG $0xd273e5c5; BYTE $0x20 // vpsrlq $32, %ymm2, %ymm3
	LONG $0xcbeff5c5 // vpxor %ymm3, %ymm1, %ymm1
	LONG $0x6e79c1c4; BYTE $0xd9 // vmovd %r9d, %xmm3
	LONG $0x5c7ff9c5; WORD $0x4024 // vmovdqa %xmm3, 64(%rsp)
	WORD $0x8941; BYTE $0xdb // movl %ebx, %r11d
	LONG $0x34f40dc5; BYTE $0x24 // vpmuludq (%rsp), %ymm14, %ymm14
	LONG $0xddef9dc5 // vpxor %ymm5, %ymm12, %ymm3
	LONG $0x7355c1c4; WORD $0x20d6 // vpsrlq $32, %ymm14, %ymm5
	LONG $0x24f47dc5; BYTE $0x24 // vpmuludq (%rsp), %ymm0, %ymm12
	LONG $0x34f485c5; BYTE $0x24 // vpmuludq (%rsp), %ymm15, %ymm6
	LONG $0xc5efe5c5 // vpxor %ymm5, %ymm3, %ymm0
	LONG $0xc0f4adc5 // vpmuludq %ymm0, %ymm10, %ymm0
	LONG $0xe9f4adc5 // vpmuludq %ymm1, %ymm10, %ymm5
	LONG $0xd573f5c5; BYTE $0x20 // vpsrlq $32, %ymm5, %ymm1
	QUAD $0x00c0249c597de2c4; WORD $0x0000 // vpbroadcastq 192(%rsp), %ymm3
	LONG $0xebef15c5 // vpxor %ymm3, %ymm13, %ymm13
	LONG $0xc9ef95c5 // vpxor %ymm1, %ymm13, %ymm1
	LONG $0xd07395c5; BYTE $0x20 // vpsrlq $32, %ymm0, %ymm13
	LONG $0xdbefbdc5 // vpxor %ymm3, %ymm8, %ymm3
	LONG $0xd673bdc5; BYTE $0x20 // vpsrlq $32, %ymm6, %ymm8
	LONG $0xdbef95c5 // vpxor %ymm3, %ymm13, %ymm3
	LONG $0x7315c1c4; WORD $0x20d4 // vpsrlq $32, %ymm12, %ymm13
	QUAD $0x008024bc597d62c4; WORD $0x0000 // vpbroadcastq 128(%rsp), %ymm15
	LONG $0x1cf4e5c5; BYTE $0x24 // vpmuludq (%rsp), %ymm3, %ymm3
	LONG $0xd2ef85c5 // vpxor %ymm2, %ymm15, %ymm2
	LONG $0xd2efbdc5 // vpxor %ymm2, %ymm8, %ymm2
	LONG $0x0cf4f5c5; BYTE $0x24 // vpmuludq (%rsp), %ymm1, %ymm1
	LONG $0xef0541c4; BYTE $0xc6 // vpxor %ymm14, %ymm15, %ymm8
	LONG $0xef3d41c4; BYTE $0xc5 // vpxor %ymm13, %ymm8, %ymm8
	LONG $0xf43d41c4; BYTE $0xc2 // vpmuludq %ymm10, %ymm8, %ymm8
	LONG $0xeaf42dc5 // vpmuludq %ymm2, %ymm10, %ymm13
	LONG $0x736dc1c4; WORD $0x20d5 // vpsrlq $32, %ymm13, %ymm2
	LONG $0x597de2c4; BYTE $0xff // vpbroadcastq %xmm7, %ymm7
	LONG $0x730dc1c4; WORD $0x20d0 // vpsrlq $32, %ymm8, %ymm14
	LONG $0xedefc5c5 // vpxor %ymm5, %ymm7, %ymm5
	LONG $0xc0efc5c5 // vpxor %ymm0, %ymm7, %ymm0
	LONG $0xd173c5c5; BYTE $0x20 // vpsrlq $32, %ymm1, %ymm7
	LONG $0xd2efd5c5 // vpxor %ymm2, %ymm5, %ymm2
	LONG $0xc0ef8dc5 // vpxor %ymm0, %ymm14, %ymm0
	LONG $0xd373d5c5; BYTE $0x20 // vpsrlq $32, %ymm3, %ymm5
	LONG $0x597d42c4; BYTE $0xc9 // vpbroadcastq %xmm9, %ymm9
	LONG $0x04f4fdc5; BYTE $0x24 // vpmuludq (%rsp), %ymm0, %ymm0
	LONG $0xf6efb5c5 // vpxor %ymm6, %ymm9, %ymm6
	LONG $0xf7efcdc5 // vpxor %ymm7, %ymm6, %ymm6
	LONG $0xef35c1c4; BYTE $0xfc // vpxor %ymm12, %ymm9, %ymm7
	LONG $0x14f4edc5; BYTE $0x24 // vpmuludq (%rsp), %ymm2, %ymm2
	LONG $0xedefc5c5 // vpxor %ymm5, %ymm7, %ymm5
	LONG $0xedf4adc5 // vpmuludq %ymm5, %ymm10, %ymm5
	LONG $0xf6f4adc5 // vpmuludq %ymm6, %ymm10, %ymm6
	LONG $0xd673c5c5; BYTE $0x20 // vpsrlq $32, %ymm6, %ymm7
	LONG $0xd573b5c5; BYTE $0x20 // vpsrlq $32, %ymm5, %ymm9
	LONG $0x597de2c4; BYTE $0xe4 // vpbroadcastq %xmm4, %ymm4
	LONG $0x597d42c4; BYTE $0xdb // vpbroadcastq %xmm11, %ymm11
	LONG $0xd2739dc5; BYTE $0x20 // vpsrlq $32, %ymm2, %ymm12
	LONG $0xadc08141; WORD $0xa522; BYTE $0x96 // addl $-1767562579, %r8d
	LONG $0xecef15c5 // vpxor %ymm4, %ymm13, %ymm13
	LONG $0xffef95c5 // vpxor %ymm7, %ymm13, %ymm7
	LONG $0xd07395c5; BYTE $0x20 // vpsrlq $32, %ymm0, %ymm13
	LONG $0xe4efbdc5 // vpxor %ymm4, %ymm8, %ymm4
	LONG $0xe4efb5c5 // vpxor %ymm4, %ymm9, %ymm4
	LONG $0xc9efa5c5 // vpxor %ymm1, %ymm11, %ymm1
	LONG $0x24f4ddc5; BYTE $0x24 // vpmuludq (%rsp), %ymm4, %ymm4
	LONG $0xc9ef9dc5 // vpxor %ymm1, %ymm12, %ymm1
	LONG $0xdbefa5c5 // vpxor %ymm3, %ymm11, %ymm3
	LONG $0xdbef95c5 // vpxor %ymm3, %ymm13, %ymm3
	LONG $0x3cf4c5c5; BYTE $0x24 // vpmuludq (%rsp), %ymm7, %ymm7
	LONG $0xdbf4adc5 // vpmuludq %ymm3, %ymm10, %ymm3
	LONG $0xc9f4adc5 // vpmuludq %ymm1, %ymm10, %ymm1
	LONG $0x587d62c4; WORD $0x2444; BYTE $0x40 // vpbroadcastd 64(%rsp), %ymm8
	LONG $0xd173b5c5; BYTE $0x20 // vpsrlq $32, %ymm1, %ymm9
	LONG $0xf6efbdc5 // vpxor %ymm6, %ymm8, %ymm6
	LONG $0xedefbdc5 // vpxor %ymm5, %ymm8, %ymm5
	LONG $0xd773bdc5; BYTE $0x20 // vpsrlq $32, %ymm7, %ymm8
	LONG $0xd37395c5; BYTE $0x20 // vpsrlq $32, %ymm3, %ymm13
	LONG $0xd473a5c5; BYTE $0x20 // vpsrlq $32, %ymm4, %ymm11
	LONG $0x6e7941c4; BYTE $0xe0 // vmovd %r8d, %xmm12
	LONG $0x587d42c4; BYTE $0xe4 // vpbroadcastd %xmm12, %ymm12
	LONG $0xf6efb5c5 // vpxor %ymm6, %ymm9, %ymm6
	LONG $0xd2ef9dc5 // vpxor %ymm2, %ymm12, %ymm2
	LONG $0xd2efbdc5 // vpxor %ymm2, %ymm8, %ymm2
	LONG $0xc0ef9dc5 // vpxor %ymm0, %ymm12, %ymm0
	LONG $0xedef95c5 // vpxor %ymm5, %ymm13, %ymm5
	LONG $0xc0efa5c5 // vpxor %ymm0, %ymm11, %ymm0
	LONG $0xc2c6fcc5; BYTE $0x88 // vshufps $136, %ymm2, %ymm0, %ymm0
	LONG $0xc9c6e4c5; BYTE $0x88 // vshufps $136, %ymm1, %ymm3, %ymm1
	LONG $0xd6c6d4c5; BYTE $0x88 // vshufps $136, %ymm6, %ymm5, %ymm2
	LONG $0x346ffdc5; BYTE $0x24 // vmovdqa (%rsp), %ymm6
	LONG $0x01fde3c4; WORD $0xd8c9 // vpermpd $216, %ymm1, %ymm1
	LONG $0x01fde3c4; WORD $0xd8c0 // vpermpd $216, %ymm0, %ymm0
	LONG $0xdfc6dcc5; BYTE $0x88 // vshufps $136, %ymm7, %ymm4, %ymm3
	LONG $0x01fde3c4; WORD $0xd8d2 // vpermpd $216, %ymm2, %ymm2
	LONG $0x01fde3c4; WORD $0xd8db // vpermpd $216, %ymm3, %ymm3
	LONG $0x1429fcc5; BYTE $0x0f // vmovaps %ymm2, (%rdi,%rcx)
	LONG $0x4c29fcc5; WORD $0x400f // vmovaps %ymm1, 64(%rdi,%rcx)
	QUAD $0x0000800f8429fcc5; BYTE $0x00 // vmovaps %ymm0, 128(%rdi,%rcx)
	QUAD $0x0000c00f9c29fcc5; BYTE $0x00 // vmovaps %ymm3, 192(%rdi,%rcx)
	LONG $0x000001b9; BYTE $0x00 // movl $1, %ecx
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0x01c3f641 // testb $1, %r11b
	LONG $0xfb8a850f; WORD $0xffff // jne .LBB63_5
	// .LBB63_6:
	LONG $0x24448b48; BYTE $0x70 // movq 112(%rsp), %rax
	WORD $0xe0c1; BYTE $0x06 // shll $6, %eax
	LONG $0x6f7dc1c4; WORD $0x0704 // vmovdqa (%r15,%rax), %ymm0
	LONG $0x6f7dc1c4; WORD $0x074c; BYTE $0x20 // vmovdqa 32(%r15,%rax), %ymm1
	LONG $0xd172f5c5; BYTE $0x01 // vpsrld $1, %ymm1, %ymm1
	LONG $0xd072fdc5; BYTE $0x01 // vpsrld $1, %ymm0, %ymm0
	LONG $0xf85bfcc5 // vcvtdq2ps %ymm0, %ymm7
	LONG $0xe95bfcc5 // vcvtdq2ps %ymm1, %ymm5
	QUAD $0x002ac60d187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_2(%rip), %ymm1
	QUAD $0x002b9115187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_3(%rip), %ymm2
	LONG $0xa86de2c4; BYTE $0xe9 // vfmadd213ps %ymm1, %ymm2, %ymm5
	LONG $0xa86de2c4; BYTE $0xf9 // vfmadd213ps %ymm1, %ymm2, %ymm7
	LONG $0x244c8b48; BYTE $0x60 // movq 96(%rsp), %rcx
	LONG $0x246c8b4c; BYTE $0x38 // movq 56(%rsp), %r13
	LONG $0xa904634a // movslq (%rcx,%r13,4), %rax
	LONG $0xa94c634a; BYTE $0x04 // movslq 4(%rcx,%r13,4), %rcx
	WORD $0xc839 // cmpl %ecx, %eax
	LONG $0x012c8d0f; WORD $0x0000 // jge .LBB63_10
	WORD $0x8948; BYTE $0xc7 // movq %rax, %rdi
	QUAD $0x002af415187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_4(%rip), %ymm10
	LONG $0x287c41c4; BYTE $0xca // vmovaps %ymm10, %ymm9
	LONG $0x24748b4c; BYTE $0x58 // movq 88(%rsp), %r14
	LONG $0x1c6f7dc5; BYTE $0x24 // vmovdqa (%rsp), %ymm11
	QUAD $0x002b502d187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_6(%rip), %ymm13
	QUAD $0x002aa73d187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_8(%rip), %ymm15
	QUAD $0x002b8e35187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_9(%rip), %ymm14
	LONG $0x24648b4c; BYTE $0x50 // movq 80(%rsp), %r12
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x76eb // jmp .LBB63_8
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB63_9:
	LONG $0xda28fcc5 // vmovaps %ymm2, %ymm3
	// .LBB63_13:
	LONG $0x187d82c4; WORD $0xc44c; BYTE $0x08 // vbroadcastss 8(%r12,%r8,8), %ymm1
	LONG $0x5974c1c4; WORD $0x4062 // vmulps 64(%r10), %ymm1, %ymm4
	LONG $0x5974c1c4; WORD $0x604a // vmulps 96(%r10), %ymm1, %ymm1
	LONG $0xb865c2c4; WORD $0x204a // vfmadd231ps 32(%r10), %ymm3, %ymm1
	LONG $0xb86dc2c4; BYTE $0x22 // vfmadd231ps (%r10), %ymm2, %ymm4
	LONG $0x01478d4c // leaq 1(%rdi), %r8
	LONG $0x06e7c148 // shlq $6, %rdi
	LONG $0x2429fcc5; BYTE $0x3a // vmovaps %ymm4, (%rdx,%rdi)
	LONG $0x4c29fcc5; WORD $0x203a // vmovaps %ymm1, 32(%rdx,%rdi)
	LONG $0xc25cc1c4; WORD $0x05d1 // vcmpnltps %ymm9, %ymm4, %ymm2
	LONG $0xc274c1c4; WORD $0x05da // vcmpnltps %ymm10, %ymm1, %ymm3
	LONG $0xf0c2b4c5; BYTE $0x07 // vcmpordps %ymm0, %ymm9, %ymm6
	LONG $0xd254ccc5 // vandps %ymm2, %ymm6, %ymm2
	LONG $0xf0c2acc5; BYTE $0x07 // vcmpordps %ymm0, %ymm10, %ymm6
	LONG $0xdb54ccc5 // vandps %ymm3, %ymm6, %ymm3
	LONG $0x4a3563c4; WORD $0x20cc // vblendvps %ymm2, %ymm4, %ymm9, %ymm9
	LONG $0x4a2d63c4; WORD $0x30d1 // vblendvps %ymm3, %ymm1, %ymm10, %ymm10
	WORD $0x894c; BYTE $0xc7 // movq %r8, %rdi
	WORD $0x3949; BYTE $0xc8 // cmpq %rcx, %r8
	LONG $0xf885840f; WORD $0xffff // je .LBB63_14
	// .LBB63_8:
	LONG $0xbe04634d // movslq (%r14,%rdi,4), %r8
	LONG $0xbe5c6349; BYTE $0x04 // movslq 4(%r14,%rdi,4), %rbx
	QUAD $0x00000000dd0c8d4c // leaq (,%rbx,8), %r9
	LONG $0x187d82c4; WORD $0xc414 // vbroadcastss (%r12,%r8,8), %ymm2
	QUAD $0x00000010c51c8d4e // leaq 16(,%r8,8), %r11
	WORD $0x394d; BYTE $0xcb // cmpq %r9, %r11
	LONG $0xff6d8d0f; WORD $0xffff // jge .LBB63_9
	LONG $0xc41c8d4f // leaq (%r12,%r8,8), %r11
	LONG $0xdc1c8d49 // leaq (%r12,%rbx,8), %rbx
	LONG $0x10c38349 // addq $16, %r11
	LONG $0xda28fcc5 // vmovaps %ymm2, %ymm3
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB63_12:
	LONG $0x187dc2c4; BYTE $0x0b // vbroadcastss (%r11), %ymm1
	LONG $0x044b634d // movslq 4(%r11), %r9
	LONG $0x06e1c149 // shlq $6, %r9
	LONG $0xb875a2c4; WORD $0x0a5c; BYTE $0x20 // vfmadd231ps 32(%rdx,%r9), %ymm1, %ymm3
	LONG $0xb875a2c4; WORD $0x0a14 // vfmadd231ps (%rdx,%r9), %ymm1, %ymm2
	LONG $0x08c38349 // addq $8, %r11
	WORD $0x3949; BYTE $0xdb // cmpq %rbx, %r11
	WORD $0xdd72 // jb .LBB63_12
	LONG $0xffff2ce9; BYTE $0xff // jmp .LBB63_13
	QUAD $0x0000000000841f0f // nothing, up to a multiple of 16
	// .LBB63_10:
	LONG $0x247c8348; WORD $0x0028 // cmpq $0, 40(%rsp)
	LONG $0x1c6f7dc5; BYTE $0x24 // vmovdqa (%rsp), %ymm11
	QUAD $0x0000a024a46f7dc5; BYTE $0x00 // vmovdqa 160(%rsp), %ymm12
	QUAD $0x002a2b2d187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_6(%rip), %ymm13
	QUAD $0x0029823d187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_8(%rip), %ymm15
	QUAD $0x002a6935187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_9(%rip), %ymm14
	LONG $0xf7e7850f; WORD $0xffff // jne .LBB63_15
	LONG $0xfff955e9; BYTE $0xff // jmp .LBB63_24
	// .LBB63_16:
	QUAD $0x00008024bc29fcc5; BYTE $0x00 // vmovaps %ymm7, 128(%rsp)
	QUAD $0x0000c024ac29fcc5; BYTE $0x00 // vmovaps %ymm5, 192(%rsp)
	WORD $0x2948; BYTE $0xc1 // subq %rax, %rcx
	LONG $0x06e0c148 // shlq $6, %rax
	WORD $0x0148; BYTE $0xd0 // addq %rdx, %rax
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x287c41c4; BYTE $0xf7 // vmovaps %ymm15, %ymm14
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB63_17:
	LONG $0x287cc1c4; BYTE $0x08 // vmovaps (%r8), %ymm1
	LONG $0x287cc1c4; WORD $0x2050 // vmovaps 32(%r8), %ymm2
	LONG $0x5c6cc1c4; BYTE $0xd2 // vsubps %ymm10, %ymm2, %ymm2
	LONG $0x5c74c1c4; BYTE $0xc9 // vsubps %ymm9, %ymm1, %ymm1
	QUAD $0x0029a21d187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_18(%rip), %ymm3
	LONG $0xc95fe4c5 // vmaxps %ymm1, %ymm3, %ymm1
	LONG $0xd25fe4c5 // vmaxps %ymm2, %ymm3, %ymm2
	LONG $0xda5d14c5 // vminps %ymm2, %ymm13, %ymm11
	LONG $0xc15d14c5 // vminps %ymm1, %ymm13, %ymm8
	QUAD $0x0029a915187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_7(%rip), %ymm2
	LONG $0xda28fcc5 // vmovaps %ymm2, %ymm3
	LONG $0xaa3dc2c4; BYTE $0xde // vfmsub213ps %ymm14, %ymm8, %ymm3
	LONG $0xaa25c2c4; BYTE $0xd6 // vfmsub213ps %ymm14, %ymm11, %ymm2
	LONG $0xca588cc5 // vaddps %ymm2, %ymm14, %ymm1
	LONG $0xf3588cc5 // vaddps %ymm3, %ymm14, %ymm6
	QUAD $0x0029d205187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_9(%rip), %ymm0
	LONG $0xb84d62c4; BYTE $0xc0 // vfmadd231ps %ymm0, %ymm6, %ymm8
	LONG $0xb87562c4; BYTE $0xd8 // vfmadd231ps %ymm0, %ymm1, %ymm11
	QUAD $0x0028ab05187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_10(%rip), %ymm0
	LONG $0xb87d62c4; BYTE $0xd9 // vfmadd231ps %ymm1, %ymm0, %ymm11
	LONG $0xb87d62c4; BYTE $0xc6 // vfmadd231ps %ymm6, %ymm0, %ymm8
	QUAD $0x0029700d187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_12(%rip), %ymm1
	QUAD $0x00290305187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_11(%rip), %ymm0
	LONG $0xa825e2c4; BYTE $0xc8 // vfmadd213ps %ymm0, %ymm11, %ymm1
	QUAD $0x0029113d187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_13(%rip), %ymm15
	LONG $0xa825c2c4; BYTE $0xcf // vfmadd213ps %ymm15, %ymm11, %ymm1
	QUAD $0x00287b25187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_14(%rip), %ymm12
	LONG $0xa825c2c4; BYTE $0xcc // vfmadd213ps %ymm12, %ymm11, %ymm1
	QUAD $0x0028f12d187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_15(%rip), %ymm5
	LONG $0xa825e2c4; BYTE $0xcd // vfmadd213ps %ymm5, %ymm11, %ymm1
	QUAD $0x00289305187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_16(%rip), %ymm0
	LONG $0xa825e2c4; BYTE $0xc8 // vfmadd213ps %ymm0, %ymm11, %ymm1
	LONG $0x5924c1c4; BYTE $0xf3 // vmulps %ymm11, %ymm11, %ymm6
	LONG $0xa875c2c4; BYTE $0xf3 // vfmadd213ps %ymm11, %ymm1, %ymm6
	QUAD $0x0029170d187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_12(%rip), %ymm1
	QUAD $0x0028aa1d187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_11(%rip), %ymm11
	LONG $0xa83dc2c4; BYTE $0xcb // vfmadd213ps %ymm11, %ymm8, %ymm1
	LONG $0xa83dc2c4; BYTE $0xcf // vfmadd213ps %ymm15, %ymm8, %ymm1
	LONG $0xa83dc2c4; BYTE $0xcc // vfmadd213ps %ymm12, %ymm8, %ymm1
	LONG $0xa83de2c4; BYTE $0xcd // vfmadd213ps %ymm5, %ymm8, %ymm1
	LONG $0xa83de2c4; BYTE $0xc8 // vfmadd213ps %ymm0, %ymm8, %ymm1
	LONG $0x593c41c4; BYTE $0xd8 // vmulps %ymm8, %ymm8, %ymm11
	LONG $0xa87542c4; BYTE $0xd8 // vfmadd213ps %ymm8, %ymm1, %ymm11
	QUAD $0x0027e605187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_17(%rip), %ymm8
	LONG $0x5824c1c4; BYTE $0xc8 // vaddps %ymm8, %ymm11, %ymm1
	LONG $0xf372e5c5; BYTE $0x17 // vpslld $23, %ymm3, %ymm3
	LONG $0xc9fee5c5 // vpaddd %ymm1, %ymm3, %ymm1
	LONG $0xde58bcc5 // vaddps %ymm6, %ymm8, %ymm3
	LONG $0xf272edc5; BYTE $0x17 // vpslld $23, %ymm2, %ymm2
	LONG $0xd3feedc5 // vpaddd %ymm3, %ymm2, %ymm2
	LONG $0x7f7dc1c4; WORD $0x2050 // vmovdqa %ymm2, 32(%r8)
	LONG $0xe258dcc5 // vaddps %ymm2, %ymm4, %ymm4
	LONG $0x7f7dc1c4; BYTE $0x08 // vmovdqa %ymm1, (%r8)
	LONG $0xf958c4c5 // vaddps %ymm1, %ymm7, %ymm7
	LONG $0x40c08349 // addq $64, %r8
	WORD $0xff48; BYTE $0xcf // decq %rdi
	LONG $0xfebb850f; WORD $0xffff // jne .LBB63_17
	QUAD $0x000080248459c4c5; BYTE $0x00 // vmulps 128(%rsp), %ymm7, %ymm0
	QUAD $0x0000c024bc59dcc5; BYTE $0x00 // vmulps 192(%rsp), %ymm4, %ymm7
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	WORD $0x8948; BYTE $0xcf // movq %rcx, %rdi
	WORD $0x8949; BYTE $0xc0 // movq %rax, %r8
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x572041c4; BYTE $0xdb // vxorps %xmm11, %xmm11, %xmm11
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0xe457d8c5 // vxorps %xmm4, %xmm4, %xmm4
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	QUAD $0x00276e35187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_17(%rip), %ymm14
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB63_19:
	LONG $0x287cc1c4; BYTE $0x08 // vmovaps (%r8), %ymm1
	LONG $0x287cc1c4; WORD $0x2050 // vmovaps 32(%r8), %ymm2
	LONG $0xdac28cc5; BYTE $0x00 // vcmpeqps %ymm2, %ymm14, %ymm3
	LONG $0xf1c28cc5; BYTE $0x00 // vcmpeqps %ymm1, %ymm14, %ymm6
	LONG $0xe65554c5 // vandnps %ymm6, %ymm5, %ymm12
	LONG $0xeb555cc5 // vandnps %ymm3, %ymm4, %ymm13
	LONG $0xe456e4c5 // vorps %ymm4, %ymm3, %ymm4
	LONG $0xed56ccc5 // vorps %ymm5, %ymm6, %ymm5
	LONG $0xd25594c5 // vandnps %ymm2, %ymm13, %ymm2
	LONG $0xca5834c5 // vaddps %ymm2, %ymm9, %ymm9
	LONG $0xc9559cc5 // vandnps %ymm1, %ymm12, %ymm1
	LONG $0xc1583cc5 // vaddps %ymm1, %ymm8, %ymm8
	LONG $0x5614c1c4; BYTE $0xcb // vorps %ymm11, %ymm13, %ymm1
	LONG $0x561cc1c4; BYTE $0xd2 // vorps %ymm10, %ymm12, %ymm2
	LONG $0xc244c1c4; WORD $0x01d9 // vcmpltps %ymm9, %ymm7, %ymm3
	LONG $0xdb55f4c5 // vandnps %ymm3, %ymm1, %ymm3
	LONG $0xc27cc1c4; WORD $0x01c8 // vcmpltps %ymm8, %ymm0, %ymm1
	LONG $0xd155ecc5 // vandnps %ymm1, %ymm2, %ymm2
	LONG $0xdb5624c5 // vorps %ymm3, %ymm11, %ymm11
	LONG $0xd2562cc5 // vorps %ymm2, %ymm10, %ymm10
	QUAD $0x00276c0d187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_19(%rip), %ymm1
	LONG $0xf1549cc5 // vandps %ymm1, %ymm12, %ymm6
	LONG $0xe15414c5 // vandps %ymm1, %ymm13, %ymm12
	QUAD $0x0026eb0d187de2c4; BYTE $0x00 // vbroadcastss .LCPI63_17(%rip), %ymm1
	LONG $0xd154ecc5 // vandps %ymm1, %ymm2, %ymm2
	LONG $0xd656ecc5 // vorps %ymm6, %ymm2, %ymm2
	LONG $0xd954e4c5 // vandps %ymm1, %ymm3, %ymm3
	LONG $0xdb569cc5 // vorps %ymm3, %ymm12, %ymm3
	LONG $0x297cc1c4; BYTE $0x10 // vmovaps %ymm2, (%r8)
	LONG $0x297cc1c4; WORD $0x2058 // vmovaps %ymm3, 32(%r8)
	LONG $0x40c08349 // addq $64, %r8
	WORD $0xff48; BYTE $0xcf // decq %rdi
	LONG $0xff63850f; WORD $0xffff // jne .LBB63_19
	LONG $0xd155acc5 // vandnps %ymm1, %ymm10, %ymm2
	LONG $0xc155a4c5 // vandnps %ymm1, %ymm11, %ymm0
	LONG $0x1c6f7dc5; BYTE $0x24 // vmovdqa (%rsp), %ymm11
	QUAD $0x0000a024a46f7dc5; BYTE $0x00 // vmovdqa 160(%rsp), %ymm12
	WORD $0x54eb // jmp .LBB63_21
	QUAD $0x0000841f0f2e6666; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB63_23:
	QUAD $0x0027070d187d62c4; BYTE $0x00 // vbroadcastss .LCPI63_19(%rip), %ymm9
	LONG $0xc3c234c5; BYTE $0x00 // vcmpeqps %ymm3, %ymm9, %ymm8
	LONG $0xf656bcc5 // vorps %ymm6, %ymm8, %ymm6
	LONG $0xc1c234c5; BYTE $0x00 // vcmpeqps %ymm1, %ymm9, %ymm8
	LONG $0xff56bcc5 // vorps %ymm7, %ymm8, %ymm7
	LONG $0xc2544cc5 // vandps %ymm2, %ymm6, %ymm8
	LONG $0xc85444c5 // vandps %ymm0, %ymm7, %ymm9
	LONG $0xdb55ccc5 // vandnps %ymm3, %ymm6, %ymm3
	LONG $0xdb56bcc5 // vorps %ymm3, %ymm8, %ymm3
	LONG $0xc955c4c5 // vandnps %ymm1, %ymm7, %ymm1
	LONG $0xc956b4c5 // vorps %ymm1, %ymm9, %ymm1
	LONG $0x1829fcc5 // vmovaps %ymm3, (%rax)
	LONG $0x4829fcc5; BYTE $0x20 // vmovaps %ymm1, 32(%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0xff48; BYTE $0xc9 // decq %rcx
	LONG $0xf686840f; WORD $0xffff // je .LBB63_24
	// .LBB63_21:
	LONG $0x1828fcc5 // vmovaps (%rax), %ymm3
	LONG $0x4828fcc5; BYTE $0x20 // vmovaps 32(%rax), %ymm1
	LONG $0xf657c8c5 // vxorps %xmm6, %xmm6, %xmm6
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x01f98348 // cmpq $1, %rcx
	WORD $0xa075 // jne .LBB63_23
	LONG $0xff76c5c5 // vpcmpeqd %ymm7, %ymm7, %ymm7
	LONG $0xf757d4c5 // vxorps %ymm7, %ymm5, %ymm6
	LONG $0xff57dcc5 // vxorps %ymm7, %ymm4, %ymm7
	WORD $0x92eb // jmp .LBB63_23
	// .LBB63_25:
	LONG $0xd8658d48 // leaq -40(%rbp), %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq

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
	LONG $0x107cc1c4; WORD $0x9e04 // vmovups (%r14,%rbx,4), %ymm0
	LONG $0x9e1c8d49 // leaq (%r14,%rbx,4), %rbx
	LONG $0x0c10fcc5; BYTE $0x93 // vmovups (%rbx,%rdx,4), %ymm1
	LONG $0x1410fcc5; BYTE $0xd3 // vmovups (%rbx,%rdx,8), %ymm2
	LONG $0xb0558b4c // movq -80(%rbp), %r10
	LONG $0x107cc1c4; WORD $0x1a1c // vmovups (%r10,%rbx), %ymm3
	LONG $0xb8558b4c // movq -72(%rbp), %r10
	LONG $0x107cc1c4; WORD $0x1a24 // vmovups (%r10,%rbx), %ymm4
	LONG $0x40958b4c; WORD $0xffff; BYTE $0xff // movq -192(%rbp), %r10
	LONG $0x107cc1c4; WORD $0x1a2c // vmovups (%r10,%rbx), %ymm5
	LONG $0x48958b4c; WORD $0xffff; BYTE $0xff // movq -184(%rbp), %r10
	LONG $0x107cc1c4; WORD $0x1a34 // vmovups (%r10,%rbx), %ymm6
	LONG $0x107cc1c4; WORD $0x183c // vmovups (%r8,%rbx), %ymm7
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
	LONG $0x117c81c4; WORD $0xa734 // vmovups %ymm6, (%r15,%r12,4)
	LONG $0xa71c8d4b // leaq (%r15,%r12,4), %rbx
	LONG $0x0645e3c4; WORD $0x31d2 // vperm2f128 $49, %ymm2, %ymm7, %ymm2
	LONG $0x50958b4c; WORD $0xffff; BYTE $0xff // movq -176(%rbp), %r10
	LONG $0x117cc1c4; WORD $0x1a14 // vmovups %ymm2, (%r10,%rbx)
	LONG $0x1875e3c4; WORD $0x01d3 // vinsertf128 $1, %xmm3, %ymm1, %ymm2
	LONG $0x1411fcc5; BYTE $0x8b // vmovups %ymm2, (%rbx,%rcx,4)
	LONG $0x0675e3c4; WORD $0x31cb // vperm2f128 $49, %ymm3, %ymm1, %ymm1
	LONG $0x117cc1c4; WORD $0x190c // vmovups %ymm1, (%r9,%rbx)
	LONG $0x183de3c4; WORD $0x01cd // vinsertf128 $1, %xmm5, %ymm8, %ymm1
	LONG $0x0c11fcc5; BYTE $0xcb // vmovups %ymm1, (%rbx,%rcx,8)
	LONG $0x063de3c4; WORD $0x31cd // vperm2f128 $49, %ymm5, %ymm8, %ymm1
	LONG $0x117cc1c4; WORD $0x1b0c // vmovups %ymm1, (%r11,%rbx)
	LONG $0x187de3c4; WORD $0x01cc // vinsertf128 $1, %xmm4, %ymm0, %ymm1
	LONG $0x0c11fcc5; BYTE $0x1e // vmovups %ymm1, (%rsi,%rbx)
	LONG $0x067de3c4; WORD $0x31c4 // vperm2f128 $49, %ymm4, %ymm0, %ymm0
	LONG $0x0411fcc5; BYTE $0x1f // vmovups %ymm0, (%rdi,%rbx)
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
	LONG $0x4410fcc5; WORD $0xe083 // vmovups -32(%rbx,%rax,4), %ymm0
	LONG $0x117cc1c4; WORD $0x8244; BYTE $0xe0 // vmovups %ymm0, -32(%r10,%rax,4)
	WORD $0xff49; BYTE $0xc0 // incq %r8
	WORD $0x014d; BYTE $0xcf // addq %r9, %r15
	WORD $0x014d; BYTE $0xde // addq %r11, %r14
	WORD $0x3949; BYTE $0xf0 // cmpq %rsi, %r8
	LONG $0xff6f840f; WORD $0xffff // je .LBB64_13
	// .LBB64_9:
	WORD $0x894d; BYTE $0xc2 // movq %r8, %r10
	LONG $0xd1af0f4c // imulq %rcx, %r10
	LONG $0x94148d4f // leaq (%r12,%r10,4), %r10
	LONG $0x0c180f41; BYTE $0xba // prefetcht0 (%r10,%rdi,4)
	LONG $0x4c180f41; WORD $0x40ba // prefetcht0 64(%r10,%rdi,4)
	LONG $0x08f88348 // cmpq $8, %rax
	WORD $0xb374 // je .LBB64_12
	LONG $0x000008bb; BYTE $0x00 // movl $8, %ebx
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB64_11:
	LONG $0x107cc1c4; WORD $0x9f44; BYTE $0xe0 // vmovups -32(%r15,%rbx,4), %ymm0
	LONG $0x117cc1c4; WORD $0x9e44; BYTE $0xe0 // vmovups %ymm0, -32(%r14,%rbx,4)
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
	LONG $0x337962c4; BYTE $0x07 // vpmovzxwd (%rdi), %xmm8
	LONG $0x7239c1c4; WORD $0x03f0 // vpslld $3, %xmm8, %xmm8
	LONG $0x7e7941c4; BYTE $0xc6 // vmovd %xmm8, %r14d
	LONG $0x584481c4; WORD $0x313c // vaddps (%r9,%r14), %ymm7, %ymm7
	LONG $0x167943c4; WORD $0x01c6 // vpextrd $1, %xmm8, %r14d
	LONG $0x584c81c4; WORD $0x3134 // vaddps (%r9,%r14), %ymm6, %ymm6
	LONG $0x167943c4; WORD $0x02c6 // vpextrd $2, %xmm8, %r14d
	LONG $0x585481c4; WORD $0x312c // vaddps (%r9,%r14), %ymm5, %ymm5
	LONG $0x167943c4; WORD $0x03c6 // vpextrd $3, %xmm8, %r14d
	LONG $0x585c81c4; WORD $0x3124 // vaddps (%r9,%r14), %ymm4, %ymm4
	LONG $0x337962c4; WORD $0x0847 // vpmovzxwd 8(%rdi), %xmm8
	LONG $0x7239c1c4; WORD $0x03f0 // vpslld $3, %xmm8, %xmm8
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
	LONG $0xff6e850f; WORD $0xffff // jne .LBB65_29
	LONG $0xfffe49e9; BYTE $0xff // jmp .LBB65_30
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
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
	LONG $0xe0e48348 // andq $-32, %rsp
	LONG $0x20ec8148; WORD $0x0001; BYTE $0x00 // subq $288, %rsp
	LONG $0x28478b48 // movq 40(%rdi), %rax
	LONG $0x24448948; BYTE $0x60 // movq %rax, 96(%rsp)
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x0a0d8e0f; WORD $0x0000 // jle .LBB66_21
	LONG $0x18578b48 // movq 24(%rdi), %rdx
	LONG $0x68478b48 // movq 104(%rdi), %rax
	LONG $0x24448948; BYTE $0x08 // movq %rax, 8(%rsp)
	LONG $0x20478b48 // movq 32(%rdi), %rax
	LONG $0x24448948; BYTE $0x50 // movq %rax, 80(%rsp)
	LONG $0x08478b48 // movq 8(%rdi), %rax
	LONG $0x24448948; BYTE $0x48 // movq %rax, 72(%rsp)
	LONG $0x10478b48 // movq 16(%rdi), %rax
	LONG $0x24448948; BYTE $0x28 // movq %rax, 40(%rsp)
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
	LONG $0xc16ef9c5 // vmovd %ecx, %xmm0
	LONG $0x587de2c4; BYTE $0xc0 // vpbroadcastd %xmm0, %ymm0
	QUAD $0x0000e024847ffdc5; BYTE $0x00 // vmovdqa %ymm0, 224(%rsp)
	LONG $0x604f8b48 // movq 96(%rdi), %rcx
	LONG $0x244c8948; BYTE $0x30 // movq %rcx, 48(%rsp)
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
	LONG $0x24748948; BYTE $0x40 // movq %rsi, 64(%rsp)
	WORD $0xe6c1; BYTE $0x06 // shll $6, %esi
	LONG $0x24748948; BYTE $0x20 // movq %rsi, 32(%rsp)
	LONG $0xff408d49 // leaq -1(%r8), %rax
	LONG $0x24448948; BYTE $0x18 // movq %rax, 24(%rsp)
	QUAD $0x000000002404c748 // movq $0, (%rsp)
	LONG $0x24548948; BYTE $0x58 // movq %rdx, 88(%rsp)
	LONG $0x2444894c; BYTE $0x38 // movq %r8, 56(%rsp)
	LONG $0x247c8948; BYTE $0x70 // movq %rdi, 112(%rsp)
	LONG $0x245c8948; BYTE $0x68 // movq %rbx, 104(%rsp)
	WORD $0x3eeb // jmp .LBB66_2
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB66_11:
	LONG $0xc0eff9c5 // vpxor %xmm0, %xmm0, %xmm0
	// .LBB66_20:
	LONG $0x24448b48; BYTE $0x30 // movq 48(%rsp), %rax
	LONG $0x24348b48 // movq (%rsp), %rsi
	LONG $0xc6af0f48 // imulq %rsi, %rax
	LONG $0x05e0c148 // shlq $5, %rax
	LONG $0x244c8b48; BYTE $0x48 // movq 72(%rsp), %rcx
	LONG $0x047ffec5; BYTE $0x01 // vmovdqu %ymm0, (%rcx,%rax)
	WORD $0xff48; BYTE $0xc6 // incq %rsi
	LONG $0x24348948 // movq %rsi, (%rsp)
	LONG $0x24743b48; BYTE $0x60 // cmpq 96(%rsp), %rsi
	LONG $0x08f6840f; WORD $0x0000 // je .LBB66_21
	// .LBB66_2:
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	LONG $0x01438e0f; WORD $0x0000 // jle .LBB66_7
	LONG $0x24048b48 // movq (%rsp), %rax
	LONG $0xc3af0f49 // imulq %r11, %rax
	LONG $0x244c8b48; BYTE $0x28 // movq 40(%rsp), %rcx
	LONG $0x81048d48 // leaq (%rcx,%rax,4), %rax
	WORD $0xc931 // xorl %ecx, %ecx
	WORD $0x1f0f; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB66_4:
	WORD $0x8948; BYTE $0xca // movq %rcx, %rdx
	LONG $0x06e2c148 // shlq $6, %rdx
	LONG $0x24540348; BYTE $0x08 // addq 8(%rsp), %rdx
	LONG $0x88348d48 // leaq (%rax,%rcx,4), %rsi
	WORD $0x01b3 // movb $1, %bl
	WORD $0xff31 // xorl %edi, %edi
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB66_5:
	WORD $0x8941; BYTE $0xd8 // movl %ebx, %r8d
	WORD $0x894c; BYTE $0xd3 // movq %r10, %rbx
	LONG $0xdfaf0f48 // imulq %rdi, %rbx
	LONG $0x9e348d4c // leaq (%rsi,%rbx,4), %r14
	LONG $0x046ffec5; BYTE $0x9e // vmovdqu (%rsi,%rbx,4), %ymm0
	LONG $0x6f7e81c4; WORD $0x960c // vmovdqu (%r14,%r10,4), %ymm1
	LONG $0x6f7e81c4; WORD $0xd614 // vmovdqu (%r14,%r10,8), %ymm2
	LONG $0x6f7e81c4; WORD $0x371c // vmovdqu (%r15,%r14), %ymm3
	LONG $0x6f7e81c4; WORD $0x3324 // vmovdqu (%r11,%r14), %ymm4
	LONG $0x6f7e81c4; WORD $0x342c // vmovdqu (%r12,%r14), %ymm5
	LONG $0x6f7e81c4; WORD $0x3574; BYTE $0x00 // vmovdqu (%r13,%r14), %ymm6
	LONG $0x6f7e81c4; WORD $0x313c // vmovdqu (%r9,%r14), %ymm7
	LONG $0xc1627dc5 // vpunpckldq %ymm1, %ymm0, %ymm8
	LONG $0xc16afdc5 // vpunpckhdq %ymm1, %ymm0, %ymm0
	LONG $0xcb62edc5 // vpunpckldq %ymm3, %ymm2, %ymm1
	LONG $0xd36aedc5 // vpunpckhdq %ymm3, %ymm2, %ymm2
	LONG $0xdd62ddc5 // vpunpckldq %ymm5, %ymm4, %ymm3
	LONG $0xe56addc5 // vpunpckhdq %ymm5, %ymm4, %ymm4
	LONG $0xef62cdc5 // vpunpckldq %ymm7, %ymm6, %ymm5
	LONG $0xf76acdc5 // vpunpckhdq %ymm7, %ymm6, %ymm6
	LONG $0xf96cbdc5 // vpunpcklqdq %ymm1, %ymm8, %ymm7
	LONG $0xc96dbdc5 // vpunpckhqdq %ymm1, %ymm8, %ymm1
	LONG $0xc26c7dc5 // vpunpcklqdq %ymm2, %ymm0, %ymm8
	LONG $0xc26dfdc5 // vpunpckhqdq %ymm2, %ymm0, %ymm0
	LONG $0xd56ce5c5 // vpunpcklqdq %ymm5, %ymm3, %ymm2
	LONG $0xdd6de5c5 // vpunpckhqdq %ymm5, %ymm3, %ymm3
	LONG $0xee6cddc5 // vpunpcklqdq %ymm6, %ymm4, %ymm5
	LONG $0xe66dddc5 // vpunpckhqdq %ymm6, %ymm4, %ymm4
	LONG $0x3845e3c4; WORD $0x01f2 // vinserti128 $1, %xmm2, %ymm7, %ymm6
	LONG $0x347ffec5; BYTE $0xba // vmovdqu %ymm6, (%rdx,%rdi,4)
	LONG $0x4645e3c4; WORD $0x31d2 // vperm2i128 $49, %ymm2, %ymm7, %ymm2
	QUAD $0x000100ba947ffec5; BYTE $0x00 // vmovdqu %ymm2, 256(%rdx,%rdi,4)
	LONG $0x3875e3c4; WORD $0x01d3 // vinserti128 $1, %xmm3, %ymm1, %ymm2
	LONG $0x547ffec5; WORD $0x40ba // vmovdqu %ymm2, 64(%rdx,%rdi,4)
	LONG $0x4675e3c4; WORD $0x31cb // vperm2i128 $49, %ymm3, %ymm1, %ymm1
	QUAD $0x000140ba8c7ffec5; BYTE $0x00 // vmovdqu %ymm1, 320(%rdx,%rdi,4)
	LONG $0x383de3c4; WORD $0x01cd // vinserti128 $1, %xmm5, %ymm8, %ymm1
	QUAD $0x000080ba8c7ffec5; BYTE $0x00 // vmovdqu %ymm1, 128(%rdx,%rdi,4)
	LONG $0x463de3c4; WORD $0x31cd // vperm2i128 $49, %ymm5, %ymm8, %ymm1
	QUAD $0x000180ba8c7ffec5; BYTE $0x00 // vmovdqu %ymm1, 384(%rdx,%rdi,4)
	LONG $0x387de3c4; WORD $0x01cc // vinserti128 $1, %xmm4, %ymm0, %ymm1
	QUAD $0x0000c0ba8c7ffec5; BYTE $0x00 // vmovdqu %ymm1, 192(%rdx,%rdi,4)
	LONG $0x467de3c4; WORD $0x31c4 // vperm2i128 $49, %ymm4, %ymm0, %ymm0
	QUAD $0x0001c0ba847ffec5; BYTE $0x00 // vmovdqu %ymm0, 448(%rdx,%rdi,4)
	LONG $0x000008bf; BYTE $0x00 // movl $8, %edi
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0x01c0f641 // testb $1, %r8b
	LONG $0xff00850f; WORD $0xffff // jne .LBB66_5
	LONG $0x08c18348 // addq $8, %rcx
	WORD $0x394c; BYTE $0xd1 // cmpq %r10, %rcx
	LONG $0xfed38c0f; WORD $0xffff // jl .LBB66_4
	// .LBB66_7:
	LONG $0x24348b48 // movq (%rsp), %rsi
	LONG $0x09e6c148 // shlq $9, %rsi
	LONG $0x24740348; BYTE $0x50 // addq 80(%rsp), %rsi
	LONG $0x247c8348; WORD $0x0040 // cmpq $0, 64(%rsp)
	LONG $0x9e8d57ba; BYTE $0xcd // movl $3449720151, %edx
	LONG $0x04b4850f; WORD $0x0000 // jne .LBB66_10
	LONG $0xc0868d48; WORD $0x0000; BYTE $0x00 // leaq 192(%rsi), %rax
	LONG $0x24448948; BYTE $0x78 // movq %rax, 120(%rsp)
	WORD $0x01b0 // movb $1, %al
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0x24748948; BYTE $0x10 // movq %rsi, 16(%rsp)
	QUAD $0x0f2e666666666666; LONG $0x0000841f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB66_9:
	LONG $0xa0248489; WORD $0x0000; BYTE $0x00 // movl %eax, 160(%rsp)
	LONG $0x01c0868b; WORD $0x0000 // movl 448(%rsi), %eax
	LONG $0x01c88e8b; WORD $0x0000 // movl 456(%rsi), %ecx
	LONG $0x01ccbe8b; WORD $0x0000 // movl 460(%rsi), %edi
	LONG $0xfcb28d48; WORD $0xb291; BYTE $0x04 // leaq 78811644(%rdx), %rsi
	LONG $0xc6af0f48 // imulq %rsi, %rax
	LONG $0xb9b18d44; WORD $0x3779; BYTE $0x9e // leal -1640531527(%rcx), %r14d
	WORD $0x8948; BYTE $0xcb // movq %rcx, %rbx
	LONG $0x245c3348; BYTE $0x68 // xorq 104(%rsp), %rbx
	LONG $0x6ef9e1c4; BYTE $0xcb // vmovq %rbx, %xmm1
	WORD $0x8948; BYTE $0xc2 // movq %rax, %rdx
	LONG $0x245c8b48; BYTE $0x10 // movq 16(%rsp), %rbx
	LONG $0x01c49b8b; WORD $0x0000 // movl 452(%rbx), %ebx
	WORD $0xfb31 // xorl %edi, %ebx
	LONG $0x20eac148 // shrq $32, %rdx
	WORD $0x3148; BYTE $0xd3 // xorq %rdx, %rbx
	LONG $0x9e8d57ba; BYTE $0xcd // movl $3449720151, %edx
	LONG $0xdaaf0f48 // imulq %rdx, %rbx
	WORD $0x8948; BYTE $0xda // movq %rbx, %rdx
	LONG $0x20eac148 // shrq $32, %rdx
	LONG $0x24743344; BYTE $0x70 // xorl 112(%rsp), %r14d
	WORD $0x3149; BYTE $0xd6 // xorq %rdx, %r14
	LONG $0xf6af0f4c // imulq %rsi, %r14
	LONG $0xae85978d; WORD $0xbb67 // leal -1150833019(%rdi), %edx
	WORD $0xd031 // xorl %edx, %eax
	LONG $0xf372b18d; WORD $0x3c6e // leal 1013904242(%rcx), %esi
	LONG $0x6ef9e1c4; BYTE $0xd0 // vmovq %rax, %xmm2
	LONG $0x5d0a978d; WORD $0x76cf // leal 1993301258(%rdi), %edx
	WORD $0xf331 // xorl %esi, %ebx
	LONG $0x24748b48; BYTE $0x10 // movq 16(%rsp), %rsi
	WORD $0x894c; BYTE $0xf0 // movq %r14, %rax
	LONG $0x20e8c148 // shrq $32, %rax
	WORD $0x3148; BYTE $0xc2 // xorq %rax, %rdx
	LONG $0x6ef961c4; BYTE $0xc3 // vmovq %rbx, %xmm8
	LONG $0x6d2b818d; WORD $0xdaa6 // leal -626627285(%rcx), %eax
	LONG $0x6ef961c4; BYTE $0xc8 // vmovq %rax, %xmm9
	LONG $0x0b8f878d; WORD $0x3237 // leal 842468239(%rdi), %eax
	WORD $0x3141; BYTE $0xc6 // xorl %eax, %r14d
	LONG $0x05e0c149 // shlq $5, %r8
	LONG $0x6ef941c4; BYTE $0xd6 // vmovq %r14, %xmm10
	LONG $0xe6e4818d; WORD $0x78dd // leal 2027808484(%rcx), %eax
	LONG $0x6ef961c4; BYTE $0xe0 // vmovq %rax, %xmm12
	LONG $0xba14878d; WORD $0xed9e // leal -308364780(%rdi), %eax
	LONG $0x6ef9e1c4; BYTE $0xe8 // vmovq %rax, %xmm5
	LONG $0x609d818d; WORD $0x1715 // leal 387276957(%rcx), %eax
	QUAD $0x00900684357da2c4; WORD $0x0000 // vpmovzxdq 144(%rsi,%r8), %ymm0
	LONG $0x6ef9e1c4; BYTE $0xd8 // vmovq %rax, %xmm3
	QUAD $0x000080249c7ff9c5; BYTE $0x00 // vmovdqa %xmm3, 128(%rsp)
	LONG $0x6899878d; WORD $0xa906 // leal -1459197799(%rdi), %eax
	LONG $0x6ef9e1c4; BYTE $0xd8 // vmovq %rax, %xmm3
	QUAD $0x0000d0249c7ff9c5; BYTE $0x00 // vmovdqa %xmm3, 208(%rsp)
	QUAD $0x0080069c357da2c4; WORD $0x0000 // vpmovzxdq 128(%rsi,%r8), %ymm3
	LONG $0x6ef9e1c4; BYTE $0xe2 // vmovq %rdx, %xmm4
	LONG $0xda56918d; WORD $0xb54c // leal -1253254570(%rcx), %edx
	LONG $0x597de2c4; BYTE $0xc9 // vpbroadcastq %xmm1, %ymm1
	LONG $0xdbeff5c5 // vpxor %ymm3, %ymm1, %ymm3
	LONG $0xc0eff5c5 // vpxor %ymm0, %ymm1, %ymm0
	QUAD $0x0018ee0d597de2c4; BYTE $0x00 // vpbroadcastq .LCPI66_0(%rip), %ymm1
	LONG $0xc1f4fdc5 // vpmuludq %ymm1, %ymm0, %ymm0
	LONG $0xd9f4e5c5 // vpmuludq %ymm1, %ymm3, %ymm3
	LONG $0xd373cdc5; BYTE $0x20 // vpsrlq $32, %ymm3, %ymm6
	LONG $0xd073c5c5; BYTE $0x20 // vpsrlq $32, %ymm0, %ymm7
	LONG $0x597de2c4; BYTE $0xd2 // vpbroadcastq %xmm2, %ymm2
	LONG $0xffefedc5 // vpxor %ymm7, %ymm2, %ymm7
	LONG $0xf6efedc5 // vpxor %ymm6, %ymm2, %ymm6
	QUAD $0x0018ee15597de2c4; BYTE $0x00 // vpbroadcastq .LCPI66_1(%rip), %ymm2
	LONG $0xf2f4cdc5 // vpmuludq %ymm2, %ymm6, %ymm6
	LONG $0xfaf4c5c5 // vpmuludq %ymm2, %ymm7, %ymm7
	LONG $0xd773a5c5; BYTE $0x20 // vpsrlq $32, %ymm7, %ymm11
	LONG $0xd67395c5; BYTE $0x20 // vpsrlq $32, %ymm6, %ymm13
	LONG $0x597de2c4; BYTE $0xe4 // vpbroadcastq %xmm4, %ymm4
	LONG $0x597d42c4; BYTE $0xc0 // vpbroadcastq %xmm8, %ymm8
	LONG $0xef3d41c4; BYTE $0xed // vpxor %ymm13, %ymm8, %ymm13
	LONG $0xef3d41c4; BYTE $0xc3 // vpxor %ymm11, %ymm8, %ymm8
	LONG $0xd9f43dc5 // vpmuludq %ymm1, %ymm8, %ymm11
	LONG $0xe9f415c5 // vpmuludq %ymm1, %ymm13, %ymm13
	LONG $0xc0efddc5 // vpxor %ymm0, %ymm4, %ymm0
	LONG $0xdbefddc5 // vpxor %ymm3, %ymm4, %ymm3
	LONG $0xdaf4e5c5 // vpmuludq %ymm2, %ymm3, %ymm3
	LONG $0xc2f47dc5 // vpmuludq %ymm2, %ymm0, %ymm8
	LONG $0x737dc1c4; WORD $0x20d0 // vpsrlq $32, %ymm8, %ymm0
	LONG $0x597dc2c4; BYTE $0xe1 // vpbroadcastq %xmm9, %ymm4
	LONG $0xd373b5c5; BYTE $0x20 // vpsrlq $32, %ymm3, %ymm9
	LONG $0xffefddc5 // vpxor %ymm7, %ymm4, %ymm7
	LONG $0xe6efddc5 // vpxor %ymm6, %ymm4, %ymm4
	LONG $0x734dc1c4; WORD $0x20d5 // vpsrlq $32, %ymm13, %ymm6
	LONG $0xc0efc5c5 // vpxor %ymm0, %ymm7, %ymm0
	LONG $0x7345c1c4; WORD $0x20d3 // vpsrlq $32, %ymm11, %ymm7
	LONG $0x597d42c4; BYTE $0xd2 // vpbroadcastq %xmm10, %ymm10
	LONG $0xffefadc5 // vpxor %ymm7, %ymm10, %ymm7
	LONG $0xe4efb5c5 // vpxor %ymm4, %ymm9, %ymm4
	LONG $0xceef2dc5 // vpxor %ymm6, %ymm10, %ymm9
	LONG $0xd2f445c5 // vpmuludq %ymm2, %ymm7, %ymm10
	LONG $0x597d42c4; BYTE $0xe4 // vpbroadcastq %xmm12, %ymm12
	LONG $0x7345c1c4; WORD $0x20d2 // vpsrlq $32, %ymm10, %ymm7
	LONG $0xef1d41c4; BYTE $0xc0 // vpxor %ymm8, %ymm12, %ymm8
	LONG $0x6ef9e1c4; BYTE $0xf2 // vmovq %rdx, %xmm6
	LONG $0x171e878d; WORD $0x646e // leal 1684936478(%rdi), %eax
	LONG $0xffef3dc5 // vpxor %ymm7, %ymm8, %ymm15
	LONG $0x6ef961c4; BYTE $0xc0 // vmovq %rax, %xmm8
	LONG $0x540f918d; WORD $0x5384 // leal 1401181199(%rcx), %edx
	LONG $0xf1f45dc5 // vpmuludq %ymm1, %ymm4, %ymm14
	LONG $0xf9f4fdc5 // vpmuludq %ymm1, %ymm0, %ymm7
	LONG $0xc2f4b5c5 // vpmuludq %ymm2, %ymm9, %ymm0
	LONG $0xdbef9dc5 // vpxor %ymm3, %ymm12, %ymm3
	LONG $0xd073ddc5; BYTE $0x20 // vpsrlq $32, %ymm0, %ymm4
	LONG $0xdcefe5c5 // vpxor %ymm4, %ymm3, %ymm3
	LONG $0xd773ddc5; BYTE $0x20 // vpsrlq $32, %ymm7, %ymm4
	LONG $0x597de2c4; BYTE $0xed // vpbroadcastq %xmm5, %ymm5
	LONG $0xcdef25c5 // vpxor %ymm5, %ymm11, %ymm9
	LONG $0xe4efb5c5 // vpxor %ymm4, %ymm9, %ymm4
	LONG $0x7335c1c4; WORD $0x20d6 // vpsrlq $32, %ymm14, %ymm9
	LONG $0xddef15c5 // vpxor %ymm5, %ymm13, %ymm11
	LONG $0x6ef9e1c4; BYTE $0xea // vmovq %rdx, %xmm5
	LONG $0xef2541c4; BYTE $0xc9 // vpxor %ymm9, %ymm11, %ymm9
	LONG $0xc5a3878d; WORD $0x1fd5 // leal 534103459(%rdi), %eax
	LONG $0x6ef961c4; BYTE $0xd8 // vmovq %rax, %xmm11
	QUAD $0x0000c0249c7f79c5; BYTE $0x00 // vmovdqa %xmm11, 192(%rsp)
	LONG $0xcdc8918d; WORD $0xf1bb // leal -239350328(%rcx), %edx
	LONG $0xe1f465c5 // vpmuludq %ymm1, %ymm3, %ymm12
	LONG $0xd9f405c5 // vpmuludq %ymm1, %ymm15, %ymm11
	LONG $0xeaf435c5 // vpmuludq %ymm2, %ymm9, %ymm13
	QUAD $0x0080249c597de2c4; WORD $0x0000 // vpbroadcastq 128(%rsp), %ymm3
	LONG $0xcaf45dc5 // vpmuludq %ymm2, %ymm4, %ymm9
	QUAD $0x00d024bc597d62c4; WORD $0x0000 // vpbroadcastq 208(%rsp), %ymm15
	LONG $0xe3efadc5 // vpxor %ymm3, %ymm10, %ymm4
	LONG $0xc0efe5c5 // vpxor %ymm0, %ymm3, %ymm0
	LONG $0x7365c1c4; WORD $0x20d3 // vpsrlq $32, %ymm11, %ymm3
	LONG $0xffef85c5 // vpxor %ymm7, %ymm15, %ymm7
	LONG $0xdbefc5c5 // vpxor %ymm3, %ymm7, %ymm3
	LONG $0x7345c1c4; WORD $0x20d1 // vpsrlq $32, %ymm9, %ymm7
	LONG $0xe7efddc5 // vpxor %ymm7, %ymm4, %ymm4
	LONG $0x7345c1c4; WORD $0x20d5 // vpsrlq $32, %ymm13, %ymm7
	LONG $0xef0541c4; BYTE $0xf6 // vpxor %ymm14, %ymm15, %ymm14
	LONG $0x7305c1c4; WORD $0x20d4 // vpsrlq $32, %ymm12, %ymm15
	LONG $0xd7ef7dc5 // vpxor %ymm7, %ymm0, %ymm10
	LONG $0xef0dc1c4; BYTE $0xff // vpxor %ymm15, %ymm14, %ymm7
	LONG $0xdaf4e5c5 // vpmuludq %ymm2, %ymm3, %ymm3
	LONG $0x597de2c4; BYTE $0xc6 // vpbroadcastq %xmm6, %ymm0
	LONG $0xd373cdc5; BYTE $0x20 // vpsrlq $32, %ymm3, %ymm6
	LONG $0xf0ef35c5 // vpxor %ymm0, %ymm9, %ymm14
	LONG $0x6ef961c4; BYTE $0xca // vmovq %rdx, %xmm9
	LONG $0x9e8d57ba; BYTE $0xcd // movl $3449720151, %edx
	LONG $0x7428878d; WORD $0xdb3d // leal -616729560(%rdi), %eax
	LONG $0xfeef0dc5 // vpxor %ymm6, %ymm14, %ymm15
	LONG $0x6ef9e1c4; BYTE $0xf0 // vmovq %rax, %xmm6
	LONG $0x4781818d; WORD $0x8ff3 // leal -1879881855(%rcx), %eax
	LONG $0xf2f445c5 // vpmuludq %ymm2, %ymm7, %ymm14
	LONG $0xf9f4ddc5 // vpmuludq %ymm1, %ymm4, %ymm7
	LONG $0xc0ef95c5 // vpxor %ymm0, %ymm13, %ymm0
	LONG $0x735dc1c4; WORD $0x20d6 // vpsrlq $32, %ymm14, %ymm4
	LONG $0xe4effdc5 // vpxor %ymm4, %ymm0, %ymm4
	LONG $0xd773fdc5; BYTE $0x20 // vpsrlq $32, %ymm7, %ymm0
	LONG $0x597d42c4; BYTE $0xc0 // vpbroadcastq %xmm8, %ymm8
	LONG $0xef3d41c4; BYTE $0xdb // vpxor %ymm11, %ymm8, %ymm11
	LONG $0xd8ef25c5 // vpxor %ymm0, %ymm11, %ymm11
	LONG $0xc06ef9c5 // vmovd %eax, %xmm0
	LONG $0xa024848b; WORD $0x0000; BYTE $0x00 // movl 160(%rsp), %eax
	WORD $0xc189 // movl %eax, %ecx
	LONG $0xd1f42dc5 // vpmuludq %ymm1, %ymm10, %ymm10
	LONG $0xef3d41c4; BYTE $0xe4 // vpxor %ymm12, %ymm8, %ymm12
	LONG $0x7315c1c4; WORD $0x20d2 // vpsrlq $32, %ymm10, %ymm13
	LONG $0xc1f45dc5 // vpmuludq %ymm1, %ymm4, %ymm8
	LONG $0xe1f485c5 // vpmuludq %ymm1, %ymm15, %ymm4
	LONG $0xef1d41c4; BYTE $0xe5 // vpxor %ymm13, %ymm12, %ymm12
	LONG $0xe2f41dc5 // vpmuludq %ymm2, %ymm12, %ymm12
	LONG $0xdaf425c5 // vpmuludq %ymm2, %ymm11, %ymm11
	LONG $0x597de2c4; BYTE $0xed // vpbroadcastq %xmm5, %ymm5
	LONG $0xdbefd5c5 // vpxor %ymm3, %ymm5, %ymm3
	LONG $0x7315c1c4; WORD $0x20d3 // vpsrlq $32, %ymm11, %ymm13
	LONG $0xebef15c5 // vpxor %ymm3, %ymm13, %ymm13
	LONG $0xd47385c5; BYTE $0x20 // vpsrlq $32, %ymm4, %ymm15
	LONG $0xddef8dc5 // vpxor %ymm5, %ymm14, %ymm3
	LONG $0x7355c1c4; WORD $0x20d4 // vpsrlq $32, %ymm12, %ymm5
	LONG $0xddefe5c5 // vpxor %ymm5, %ymm3, %ymm3
	LONG $0x730dc1c4; WORD $0x20d0 // vpsrlq $32, %ymm8, %ymm14
	QUAD $0x00c024ac597de2c4; WORD $0x0000 // vpbroadcastq 192(%rsp), %ymm5
	LONG $0xd9f4e5c5 // vpmuludq %ymm1, %ymm3, %ymm3
	LONG $0xffefd5c5 // vpxor %ymm7, %ymm5, %ymm7
	LONG $0xffef85c5 // vpxor %ymm7, %ymm15, %ymm7
	LONG $0xd5ef2dc5 // vpxor %ymm5, %ymm10, %ymm10
	LONG $0xe9f495c5 // vpmuludq %ymm1, %ymm13, %ymm5
	LONG $0xef2d41c4; BYTE $0xd6 // vpxor %ymm14, %ymm10, %ymm10
	LONG $0xd2f42dc5 // vpmuludq %ymm2, %ymm10, %ymm10
	LONG $0xfaf4c5c5 // vpmuludq %ymm2, %ymm7, %ymm7
	LONG $0xd77395c5; BYTE $0x20 // vpsrlq $32, %ymm7, %ymm13
	LONG $0x730dc1c4; WORD $0x20d2 // vpsrlq $32, %ymm10, %ymm14
	LONG $0x597d42c4; BYTE $0xc9 // vpbroadcastq %xmm9, %ymm9
	LONG $0x597de2c4; BYTE $0xf6 // vpbroadcastq %xmm6, %ymm6
	LONG $0xd57385c5; BYTE $0x20 // vpsrlq $32, %ymm5, %ymm15
	LONG $0x22adc781; WORD $0x96a5 // addl $-1767562579, %edi
	LONG $0xef3541c4; BYTE $0xdb // vpxor %ymm11, %ymm9, %ymm11
	LONG $0xef2541c4; BYTE $0xdd // vpxor %ymm13, %ymm11, %ymm11
	LONG $0xd37395c5; BYTE $0x20 // vpsrlq $32, %ymm3, %ymm13
	LONG $0xef3541c4; BYTE $0xcc // vpxor %ymm12, %ymm9, %ymm9
	LONG $0xef3541c4; BYTE $0xce // vpxor %ymm14, %ymm9, %ymm9
	LONG $0xe4efcdc5 // vpxor %ymm4, %ymm6, %ymm4
	LONG $0xc9f435c5 // vpmuludq %ymm1, %ymm9, %ymm9
	LONG $0xe4ef85c5 // vpxor %ymm4, %ymm15, %ymm4
	LONG $0xf6efbdc5 // vpxor %ymm6, %ymm8, %ymm6
	LONG $0xf6ef95c5 // vpxor %ymm6, %ymm13, %ymm6
	LONG $0xc9f4a5c5 // vpmuludq %ymm1, %ymm11, %ymm1
	LONG $0xf2f4cdc5 // vpmuludq %ymm2, %ymm6, %ymm6
	LONG $0xd2f4ddc5 // vpmuludq %ymm2, %ymm4, %ymm2
	LONG $0x587de2c4; BYTE $0xc0 // vpbroadcastd %xmm0, %ymm0
	LONG $0xd273ddc5; BYTE $0x20 // vpsrlq $32, %ymm2, %ymm4
	LONG $0xffeffdc5 // vpxor %ymm7, %ymm0, %ymm7
	LONG $0xc0efadc5 // vpxor %ymm0, %ymm10, %ymm0
	LONG $0xd173bdc5; BYTE $0x20 // vpsrlq $32, %ymm1, %ymm8
	LONG $0xd673adc5; BYTE $0x20 // vpsrlq $32, %ymm6, %ymm10
	LONG $0x7325c1c4; WORD $0x20d1 // vpsrlq $32, %ymm9, %ymm11
	LONG $0xe76e79c5 // vmovd %edi, %xmm12
	LONG $0x587d42c4; BYTE $0xe4 // vpbroadcastd %xmm12, %ymm12
	LONG $0xe4efc5c5 // vpxor %ymm4, %ymm7, %ymm4
	LONG $0xedef9dc5 // vpxor %ymm5, %ymm12, %ymm5
	LONG $0xedefbdc5 // vpxor %ymm5, %ymm8, %ymm5
	LONG $0xdbef9dc5 // vpxor %ymm3, %ymm12, %ymm3
	LONG $0xc0efadc5 // vpxor %ymm0, %ymm10, %ymm0
	LONG $0xdbefa5c5 // vpxor %ymm3, %ymm11, %ymm3
	LONG $0xddc6e4c5; BYTE $0x88 // vshufps $136, %ymm5, %ymm3, %ymm3
	LONG $0xd2c6ccc5; BYTE $0x88 // vshufps $136, %ymm2, %ymm6, %ymm2
	LONG $0xc4c6fcc5; BYTE $0x88 // vshufps $136, %ymm4, %ymm0, %ymm0
	LONG $0x01fde3c4; WORD $0xd8d2 // vpermpd $216, %ymm2, %ymm2
	LONG $0x01fde3c4; WORD $0xd8db // vpermpd $216, %ymm3, %ymm3
	LONG $0xc9c6b4c5; BYTE $0x88 // vshufps $136, %ymm1, %ymm9, %ymm1
	LONG $0x01fde3c4; WORD $0xd8c0 // vpermpd $216, %ymm0, %ymm0
	LONG $0x01fde3c4; WORD $0xd8c9 // vpermpd $216, %ymm1, %ymm1
	LONG $0x24448b48; BYTE $0x78 // movq 120(%rsp), %rax
	LONG $0x297ca1c4; WORD $0x0004 // vmovaps %ymm0, (%rax,%r8)
	LONG $0x297ca1c4; WORD $0x0054; BYTE $0x40 // vmovaps %ymm2, 64(%rax,%r8)
	QUAD $0x0080009c297ca1c4; WORD $0x0000 // vmovaps %ymm3, 128(%rax,%r8)
	QUAD $0x00c0008c297ca1c4; WORD $0x0000 // vmovaps %ymm1, 192(%rax,%r8)
	LONG $0x0001b841; WORD $0x0000 // movl $1, %r8d
	WORD $0xc031 // xorl %eax, %eax
	WORD $0xc1f6; BYTE $0x01 // testb $1, %cl
	LONG $0xfb71850f; WORD $0xffff // jne .LBB66_9
	// .LBB66_10:
	LONG $0x24448b4c; BYTE $0x38 // movq 56(%rsp), %r8
	WORD $0x854d; BYTE $0xc0 // testq %r8, %r8
	LONG $0x24548b48; BYTE $0x58 // movq 88(%rsp), %rdx
	LONG $0xf99e8e0f; WORD $0xffff // jle .LBB66_11
	LONG $0x24448b48; BYTE $0x20 // movq 32(%rsp), %rax
	QUAD $0x0000c006846ffdc5; BYTE $0x00 // vmovdqa 192(%rsi,%rax), %ymm0
	QUAD $0x0000e0068c6ffdc5; BYTE $0x00 // vmovdqa 224(%rsi,%rax), %ymm1
	LONG $0xd172edc5; BYTE $0x01 // vpsrld $1, %ymm1, %ymm2
	LONG $0xd072fdc5; BYTE $0x01 // vpsrld $1, %ymm0, %ymm0
	LONG $0xe05bfcc5 // vcvtdq2ps %ymm0, %ymm4
	LONG $0xca5bfcc5 // vcvtdq2ps %ymm2, %ymm1
	QUAD $0x0013f805187de2c4; BYTE $0x00 // vbroadcastss .LCPI66_2(%rip), %ymm0
	QUAD $0x0014c31d187de2c4; BYTE $0x00 // vbroadcastss .LCPI66_3(%rip), %ymm3
	LONG $0xa865e2c4; BYTE $0xc8 // vfmadd213ps %ymm0, %ymm3, %ymm1
	QUAD $0x0000a0248c29fcc5; BYTE $0x00 // vmovaps %ymm1, 160(%rsp)
	LONG $0xa865e2c4; BYTE $0xe0 // vfmadd213ps %ymm0, %ymm3, %ymm4
	QUAD $0x00008024a429fcc5; BYTE $0x00 // vmovaps %ymm4, 128(%rsp)
	LONG $0x0628fcc5 // vmovaps (%rsi), %ymm0
	LONG $0x6e28fcc5; BYTE $0x20 // vmovaps 32(%rsi), %ymm5
	LONG $0x7628fcc5; BYTE $0x40 // vmovaps 64(%rsi), %ymm6
	LONG $0x7e28fcc5; BYTE $0x60 // vmovaps 96(%rsi), %ymm7
	LONG $0x24448b48; BYTE $0x08 // movq 8(%rsp), %rax
	WORD $0xc931 // xorl %ecx, %ecx
	QUAD $0x00141825187de2c4; BYTE $0x00 // vbroadcastss .LCPI66_4(%rip), %ymm4
	LONG $0xdc28fcc5 // vmovaps %ymm4, %ymm3
	QUAD $0x00147f15187de2c4; BYTE $0x00 // vbroadcastss .LCPI66_6(%rip), %ymm2
	QUAD $0x0013d625187d62c4; BYTE $0x00 // vbroadcastss .LCPI66_8(%rip), %ymm12
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB66_13:
	LONG $0x187d62c4; WORD $0x8a04 // vbroadcastss (%rdx,%rcx,4), %ymm8
	LONG $0xce593cc5 // vmulps %ymm6, %ymm8, %ymm9
	LONG $0xc7593cc5 // vmulps %ymm7, %ymm8, %ymm8
	LONG $0xb85562c4; WORD $0x2040 // vfmadd231ps 32(%rax), %ymm5, %ymm8
	LONG $0xb87d62c4; BYTE $0x08 // vfmadd231ps (%rax), %ymm0, %ymm9
	LONG $0x08297cc5 // vmovaps %ymm9, (%rax)
	LONG $0x40297cc5; BYTE $0x20 // vmovaps %ymm8, 32(%rax)
	LONG $0xe45fbcc5 // vmaxps %ymm4, %ymm8, %ymm4
	LONG $0xdb5fb4c5 // vmaxps %ymm3, %ymm9, %ymm3
	WORD $0xff48; BYTE $0xc1 // incq %rcx
	LONG $0x40c08348 // addq $64, %rax
	WORD $0x3949; BYTE $0xc8 // cmpq %rcx, %r8
	WORD $0xca75 // jne .LBB66_13
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x24448b48; BYTE $0x08 // movq 8(%rsp), %rax
	WORD $0x894c; BYTE $0xc1 // movq %r8, %rcx
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	QUAD $0x00000000841f0f66; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB66_15:
	LONG $0x0028fcc5 // vmovaps (%rax), %ymm0
	LONG $0x7028fcc5; BYTE $0x20 // vmovaps 32(%rax), %ymm6
	LONG $0xc35cfcc5 // vsubps %ymm3, %ymm0, %ymm0
	LONG $0xf45cccc5 // vsubps %ymm4, %ymm6, %ymm6
	QUAD $0x0013e60d187de2c4; BYTE $0x00 // vbroadcastss .LCPI66_5(%rip), %ymm1
	LONG $0xf65ff4c5 // vmaxps %ymm6, %ymm1, %ymm6
	LONG $0xc05ff4c5 // vmaxps %ymm0, %ymm1, %ymm0
	LONG $0xc85d6cc5 // vminps %ymm0, %ymm2, %ymm9
	LONG $0xfe5decc5 // vminps %ymm6, %ymm2, %ymm7
	QUAD $0x0013ed35187de2c4; BYTE $0x00 // vbroadcastss .LCPI66_7(%rip), %ymm6
	LONG $0xc628fcc5 // vmovaps %ymm6, %ymm0
	LONG $0xaa45c2c4; BYTE $0xc4 // vfmsub213ps %ymm12, %ymm7, %ymm0
	LONG $0xaa35c2c4; BYTE $0xf4 // vfmsub213ps %ymm12, %ymm9, %ymm6
	LONG $0xd6581cc5 // vaddps %ymm6, %ymm12, %ymm10
	LONG $0xd8581cc5 // vaddps %ymm0, %ymm12, %ymm11
	QUAD $0x00141615187de2c4; BYTE $0x00 // vbroadcastss .LCPI66_9(%rip), %ymm2
	LONG $0xb825e2c4; BYTE $0xfa // vfmadd231ps %ymm2, %ymm11, %ymm7
	LONG $0xb82d62c4; BYTE $0xca // vfmadd231ps %ymm2, %ymm10, %ymm9
	QUAD $0x0012ef15187de2c4; BYTE $0x00 // vbroadcastss .LCPI66_10(%rip), %ymm2
	LONG $0xb86d42c4; BYTE $0xca // vfmadd231ps %ymm10, %ymm2, %ymm9
	LONG $0xb86dc2c4; BYTE $0xfb // vfmadd231ps %ymm11, %ymm2, %ymm7
	QUAD $0x0013b43d187d62c4; BYTE $0x00 // vbroadcastss .LCPI66_12(%rip), %ymm15
	LONG $0x287c41c4; BYTE $0xd7 // vmovaps %ymm15, %ymm10
	QUAD $0x00134215187de2c4; BYTE $0x00 // vbroadcastss .LCPI66_11(%rip), %ymm2
	LONG $0xa83562c4; BYTE $0xd2 // vfmadd213ps %ymm2, %ymm9, %ymm10
	QUAD $0x00135015187de2c4; BYTE $0x00 // vbroadcastss .LCPI66_13(%rip), %ymm2
	LONG $0xa83562c4; BYTE $0xd2 // vfmadd213ps %ymm2, %ymm9, %ymm10
	QUAD $0x0012ba35187d62c4; BYTE $0x00 // vbroadcastss .LCPI66_14(%rip), %ymm14
	LONG $0xa83542c4; BYTE $0xd6 // vfmadd213ps %ymm14, %ymm9, %ymm10
	QUAD $0x0013302d187d62c4; BYTE $0x00 // vbroadcastss .LCPI66_15(%rip), %ymm13
	LONG $0xa83542c4; BYTE $0xd5 // vfmadd213ps %ymm13, %ymm9, %ymm10
	QUAD $0x0012d20d187de2c4; BYTE $0x00 // vbroadcastss .LCPI66_16(%rip), %ymm1
	LONG $0xa83562c4; BYTE $0xd1 // vfmadd213ps %ymm1, %ymm9, %ymm10
	LONG $0x593441c4; BYTE $0xd9 // vmulps %ymm9, %ymm9, %ymm11
	LONG $0xa82d42c4; BYTE $0xd9 // vfmadd213ps %ymm9, %ymm10, %ymm11
	QUAD $0x0012f215187d62c4; BYTE $0x00 // vbroadcastss .LCPI66_11(%rip), %ymm10
	LONG $0xa84542c4; BYTE $0xfa // vfmadd213ps %ymm10, %ymm7, %ymm15
	LONG $0xa84562c4; BYTE $0xfa // vfmadd213ps %ymm2, %ymm7, %ymm15
	LONG $0xa84542c4; BYTE $0xfe // vfmadd213ps %ymm14, %ymm7, %ymm15
	LONG $0xa84542c4; BYTE $0xfd // vfmadd213ps %ymm13, %ymm7, %ymm15
	LONG $0xa84562c4; BYTE $0xf9 // vfmadd213ps %ymm1, %ymm7, %ymm15
	LONG $0xd75944c5 // vmulps %ymm7, %ymm7, %ymm10
	LONG $0xa80562c4; BYTE $0xd7 // vfmadd213ps %ymm7, %ymm15, %ymm10
	QUAD $0x00122f0d187de2c4; BYTE $0x00 // vbroadcastss .LCPI66_17(%rip), %ymm1
	LONG $0xf958acc5 // vaddps %ymm1, %ymm10, %ymm7
	QUAD $0x00130a15587de2c4; BYTE $0x00 // vpbroadcastd .LCPI66_6(%rip), %ymm2
	LONG $0xf072fdc5; BYTE $0x17 // vpslld $23, %ymm0, %ymm0
	LONG $0xc7fefdc5 // vpaddd %ymm7, %ymm0, %ymm0
	LONG $0xe858d4c5 // vaddps %ymm0, %ymm5, %ymm5
	LONG $0xc158a4c5 // vaddps %ymm1, %ymm11, %ymm0
	LONG $0xf672cdc5; BYTE $0x17 // vpslld $23, %ymm6, %ymm6
	LONG $0xc0fecdc5 // vpaddd %ymm0, %ymm6, %ymm0
	LONG $0xc0583cc5 // vaddps %ymm0, %ymm8, %ymm8
	LONG $0x00297cc5 // vmovaps %ymm8, (%rax)
	LONG $0x6829fcc5; BYTE $0x20 // vmovaps %ymm5, 32(%rax)
	LONG $0x40c08348 // addq $64, %rax
	WORD $0xff48; BYTE $0xc9 // decq %rcx
	LONG $0xfebe850f; WORD $0xffff // jne .LBB66_15
	LONG $0xc0eff9c5 // vpxor %xmm0, %xmm0, %xmm0
	LONG $0x02f88349 // cmpq $2, %r8
	LONG $0xf7648c0f; WORD $0xffff // jl .LBB66_20
	QUAD $0x000080248459bcc5; BYTE $0x00 // vmulps 128(%rsp), %ymm8, %ymm0
	QUAD $0x0000a0249459d4c5; BYTE $0x00 // vmulps 160(%rsp), %ymm5, %ymm2
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	LONG $0x24448b48; BYTE $0x08 // movq 8(%rsp), %rax
	LONG $0x244c8b48; BYTE $0x18 // movq 24(%rsp), %rcx
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	QUAD $0x00841f0f2e666666; LONG $0x00000000 // nothing, up to a multiple of 16
	// .LBB66_18:
	LONG $0x2028fcc5 // vmovaps (%rax), %ymm4
	LONG $0xe0c2dcc5; BYTE $0x01 // vcmpltps %ymm0, %ymm4, %ymm4
	LONG $0xdcfae5c5 // vpsubd %ymm4, %ymm3, %ymm3
	LONG $0x6028fcc5; BYTE $0x20 // vmovaps 32(%rax), %ymm4
	LONG $0xe2c2dcc5; BYTE $0x01 // vcmpltps %ymm2, %ymm4, %ymm4
	LONG $0xccfaf5c5 // vpsubd %ymm4, %ymm1, %ymm1
	LONG $0x40c08348 // addq $64, %rax
	WORD $0xff48; BYTE $0xc9 // decq %rcx
	WORD $0xdc75 // jne .LBB66_18
	QUAD $0x0000e024946ffdc5; BYTE $0x00 // vmovdqa 224(%rsp), %ymm2
	LONG $0x4075e2c4; BYTE $0xc2 // vpmulld %ymm2, %ymm1, %ymm0
	LONG $0x4065e2c4; BYTE $0xca // vpmulld %ymm2, %ymm3, %ymm1
	LONG $0xd2efe9c5 // vpxor %xmm2, %xmm2, %xmm2
	LONG $0x0e75e3c4; WORD $0xaaca // vpblendw $170, %ymm2, %ymm1, %ymm1
	LONG $0x0e7de3c4; WORD $0xaac2 // vpblendw $170, %ymm2, %ymm0, %ymm0
	LONG $0x2b75e2c4; BYTE $0xc0 // vpackusdw %ymm0, %ymm1, %ymm0
	LONG $0x00fde3c4; WORD $0xd8c0 // vpermq $216, %ymm0, %ymm0
	LONG $0xfff6dde9; BYTE $0xff // jmp .LBB66_20
	// .LBB66_21:
	LONG $0xd8658d48 // leaq -40(%rbp), %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5d41 // popq %r13
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	LONG $0x00801f0f; WORD $0x0000; BYTE $0x00 // nothing, up to a multiple of 16

	// pair_gradient:
	BYTE $0x55 // pushq %rbp
	WORD $0x8948; BYTE $0xe5 // movq %rsp, %rbp
	WORD $0x5741 // pushq %r15
	WORD $0x5641 // pushq %r14
	WORD $0x5441 // pushq %r12
	BYTE $0x53 // pushq %rbx
	LONG $0xe0e48348 // andq $-32, %rsp
	LONG $0xe0ec8148; WORD $0x0000; BYTE $0x00 // subq $224, %rsp
	LONG $0x20478b48 // movq 32(%rdi), %rax
	LONG $0x284f8b48 // movq 40(%rdi), %rcx
	LONG $0xa0908b4c; WORD $0x0000; BYTE $0x00 // movq 160(%rax), %r10
	LONG $0xa8808b4c; WORD $0x0000; BYTE $0x00 // movq 168(%rax), %r8
	QUAD $0x000000b0a010fac5 // vmovss 176(%rax), %xmm4
	QUAD $0x000000b49810fac5 // vmovss 180(%rax), %xmm3
	QUAD $0x000000b8a810fac5 // vmovss 184(%rax), %xmm5
	QUAD $0x000000bc8010fac5 // vmovss 188(%rax), %xmm0
	QUAD $0x000000c09010fac5 // vmovss 192(%rax), %xmm2
	LONG $0x08f98348 // cmpq $8, %rcx
	LONG $0x5411fac5; WORD $0x1824 // vmovss %xmm2, 24(%rsp)
	LONG $0x5c29f8c5; WORD $0x6024 // vmovaps %xmm3, 96(%rsp)
	LONG $0x6429f8c5; WORD $0x5024 // vmovaps %xmm4, 80(%rsp)
	LONG $0x6c11fac5; WORD $0x1c24 // vmovss %xmm5, 28(%rsp)
	LONG $0x4429f8c5; WORD $0x7024 // vmovaps %xmm0, 112(%rsp)
	WORD $0x6c7d // jge .LBB67_6
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0x4429fcc5; WORD $0x2024 // vmovaps %ymm0, 32(%rsp)
	WORD $0xd231 // xorl %edx, %edx
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	// .LBB67_2:
	WORD $0x3948; BYTE $0xca // cmpq %rcx, %rdx
	LONG $0x01b38d0f; WORD $0x0000 // jge .LBB67_10
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x571041c4; BYTE $0xed // vxorps %xmm13, %xmm13, %xmm13
	LONG $0x07e18348 // andq $7, %rcx
	LONG $0x01ab840f; WORD $0x0000 // je .LBB67_11
	LONG $0x04107ac5; BYTE $0x96 // vmovss (%rsi,%rdx,4), %xmm8
	WORD $0xf983; BYTE $0x01 // cmpl $1, %ecx
	LONG $0x01c2850f; WORD $0x0000 // jne .LBB67_12
	LONG $0x104f8b4c // movq 16(%rdi), %r9
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	LONG $0x6e7941c4; WORD $0x910c // vmovd (%r9,%rdx,4), %xmm9
	LONG $0x6e7941c4; WORD $0x9314 // vmovd (%r11,%rdx,4), %xmm10
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	LONG $0x000234e9; BYTE $0x00 // jmp .LBB67_16
	// .LBB67_6:
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x104f8b4c // movq 16(%rdi), %r9
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	LONG $0x187de2c4; BYTE $0xc0 // vbroadcastss %xmm0, %ymm0
	QUAD $0x0000a0248429fcc5; BYTE $0x00 // vmovaps %ymm0, 160(%rsp)
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc858d2c5 // vaddss %xmm0, %xmm5, %xmm1
	LONG $0x187d62c4; BYTE $0xc9 // vbroadcastss %xmm1, %ymm9
	LONG $0xcd5cfac5 // vsubss %xmm5, %xmm0, %xmm1
	LONG $0x187d62c4; BYTE $0xe9 // vbroadcastss %xmm1, %ymm13
	LONG $0x685f8b48 // movq 104(%rdi), %rbx
	LONG $0x187d62c4; BYTE $0xf4 // vbroadcastss %xmm4, %ymm14
	LONG $0x187de2c4; BYTE $0xcb // vbroadcastss %xmm3, %ymm1
	QUAD $0x000080248c29fcc5; BYTE $0x00 // vmovaps %ymm1, 128(%rsp)
	LONG $0xc058eac5 // vaddss %xmm0, %xmm2, %xmm0
	QUAD $0x00109c15187de2c4; BYTE $0x00 // vbroadcastss .LCPI67_0(%rip), %ymm2
	LONG $0x187de2c4; BYTE $0xc8 // vbroadcastss %xmm0, %ymm1
	LONG $0xf257f4c5 // vxorps %ymm2, %ymm1, %ymm6
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0xed57d0c5 // vxorps %xmm5, %xmm5, %xmm5
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	LONG $0x570041c4; BYTE $0xff // vxorps %xmm15, %xmm15, %xmm15
	LONG $0xff57c0c5 // vxorps %xmm7, %xmm7, %xmm7
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0x4429fcc5; WORD $0x2024 // vmovaps %ymm0, 32(%rsp)
	WORD $0x51eb // jmp .LBB67_8
	QUAD $0x1f0f2e6666666666; LONG $0x00000084; WORD $0x0000 // nothing, up to a multiple of 16
	// .LBB67_7:
	LONG $0x591cc1c4; BYTE $0xd3 // vmulps %ymm11, %ymm12, %ymm2
	LONG $0xea58d4c5 // vaddps %ymm2, %ymm5, %ymm5
	LONG $0xd759a4c5 // vmulps %ymm7, %ymm11, %ymm2
	LONG $0xe2583cc5 // vaddps %ymm2, %ymm8, %ymm12
	LONG $0xd05df4c5 // vminps %ymm0, %ymm1, %ymm2
	LONG $0xd25fccc5 // vmaxps %ymm2, %ymm6, %ymm2
	LONG $0xd859fcc5 // vmulps %ymm0, %ymm0, %ymm3
	LONG $0xfb582cc5 // vaddps %ymm3, %ymm10, %ymm15
	LONG $0xd259ecc5 // vmulps %ymm2, %ymm2, %ymm2
	LONG $0xfa58dcc5 // vaddps %ymm2, %ymm4, %ymm7
	LONG $0x117ca1c4; WORD $0xb604 // vmovups %ymm0, (%rsi,%r14,4)
	LONG $0x08568d49 // leaq 8(%r14), %rdx
	LONG $0x10c68349 // addq $16, %r14
	WORD $0x3949; BYTE $0xce // cmpq %rcx, %r14
	WORD $0x8949; BYTE $0xd6 // movq %rdx, %r14
	LONG $0xfee38f0f; WORD $0xffff // jg .LBB67_2
	// .LBB67_8:
	LONG $0x287c41c4; BYTE $0xc4 // vmovaps %ymm12, %ymm8
	LONG $0x287c41c4; BYTE $0xd7 // vmovaps %ymm15, %ymm10
	LONG $0xe728fcc5 // vmovaps %ymm7, %ymm4
	LONG $0x107c21c4; WORD $0xb624 // vmovups (%rsi,%r14,4), %ymm12
	LONG $0x107c81c4; WORD $0xb13c // vmovups (%r9,%r14,4), %ymm7
	LONG $0x107c01c4; WORD $0xb31c // vmovups (%r11,%r14,4), %ymm11
	LONG $0xc75c9cc5 // vsubps %ymm7, %ymm12, %ymm0
	QUAD $0x0000a024bc5924c5; BYTE $0x00 // vmulps 160(%rsp), %ymm11, %ymm15
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0xc264c1c4; WORD $0x01d3 // vcmpltps %ymm11, %ymm3, %ymm2
	LONG $0xd254b4c5 // vandps %ymm2, %ymm9, %ymm2
	LONG $0xdbc2a4c5; BYTE $0x01 // vcmpltps %ymm3, %ymm11, %ymm3
	LONG $0xdb5494c5 // vandps %ymm3, %ymm13, %ymm3
	LONG $0xd356ecc5 // vorps %ymm3, %ymm2, %ymm2
	LONG $0xd25884c5 // vaddps %ymm2, %ymm15, %ymm2
	LONG $0xc258fcc5 // vaddps %ymm2, %ymm0, %ymm0
	WORD $0x8548; BYTE $0xdb // testq %rbx, %rbx
	LONG $0xff64840f; WORD $0xffff // je .LBB67_7
	LONG $0x107c81c4; WORD $0xb214 // vmovups (%r10,%r14,4), %ymm2
	LONG $0x590c81c4; WORD $0xb01c // vmulps (%r8,%r14,4), %ymm14, %ymm3
	QUAD $0x00008024bc596cc5; BYTE $0x00 // vmulps 128(%rsp), %ymm2, %ymm15
	LONG $0xdb5884c5 // vaddps %ymm3, %ymm15, %ymm3
	LONG $0xc35cfcc5 // vsubps %ymm3, %ymm0, %ymm0
	LONG $0xd059ecc5 // vmulps %ymm0, %ymm2, %ymm2
	LONG $0x5c28fcc5; WORD $0x2024 // vmovaps 32(%rsp), %ymm3
	LONG $0xda58e4c5 // vaddps %ymm2, %ymm3, %ymm3
	LONG $0x5c29fcc5; WORD $0x2024 // vmovaps %ymm3, 32(%rsp)
	LONG $0xd0598cc5 // vmulps %ymm0, %ymm14, %ymm2
	LONG $0x586ca1c4; WORD $0xb314 // vaddps (%rbx,%r14,4), %ymm2, %ymm2
	LONG $0x117ca1c4; WORD $0xb314 // vmovups %ymm2, (%rbx,%r14,4)
	LONG $0xffff1ee9; BYTE $0xff // jmp .LBB67_7
	// .LBB67_10:
	LONG $0x5c28fcc5; WORD $0x2024 // vmovaps 32(%rsp), %ymm3
	LONG $0x0003cbe9; BYTE $0x00 // jmp .LBB67_67
	// .LBB67_11:
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0x573041c4; BYTE $0xc9 // vxorps %xmm9, %xmm9, %xmm9
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x3145; BYTE $0xff // xorl %r15d, %r15d
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	LONG $0x573841c4; BYTE $0xc0 // vxorps %xmm8, %xmm8, %xmm8
	LONG $0x572841c4; BYTE $0xd2 // vxorps %xmm10, %xmm10, %xmm10
	LONG $0x00009ce9; BYTE $0x00 // jmp .LBB67_18
	// .LBB67_12:
	QUAD $0x100496442139e3c4 // vinsertps $16, 4(%rsi,%rdx,4), %xmm8, %xmm0
	LONG $0x0c3d63c4; WORD $0x0fc0 // vblendps $15, %ymm0, %ymm8, %ymm8
	WORD $0xf983; BYTE $0x03 // cmpl $3, %ecx
	WORD $0x6472 // jb .LBB67_15
	QUAD $0x200896442139e3c4 // vinsertps $32, 8(%rsi,%rdx,4), %xmm8, %xmm0
	LONG $0x0c3d63c4; WORD $0x0fc0 // vblendps $15, %ymm0, %ymm8, %ymm8
	WORD $0xf983; BYTE $0x03 // cmpl $3, %ecx
	LONG $0x04e3850f; WORD $0x0000 // jne .LBB67_92
	LONG $0x104f8b4c // movq 16(%rdi), %r9
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	LONG $0x6e79c1c4; WORD $0x9104 // vmovd (%r9,%rdx,4), %xmm0
	LONG $0xc07efac5 // vmovq %xmm0, %xmm0
	LONG $0x7e7ac1c4; WORD $0x914c; BYTE $0x04 // vmovq 4(%r9,%rdx,4), %xmm1
	LONG $0xc970f9c5; BYTE $0xd0 // vpshufd $208, %xmm1, %xmm1
	LONG $0x027d63c4; WORD $0x06c9 // vpblendd $6, %ymm1, %ymm0, %ymm9
	LONG $0x6e79c1c4; WORD $0x9304 // vmovd (%r11,%rdx,4), %xmm0
	LONG $0xc07efac5 // vmovq %xmm0, %xmm0
	LONG $0x7e7ac1c4; WORD $0x934c; BYTE $0x04 // vmovq 4(%r11,%rdx,4), %xmm1
	LONG $0xc970f9c5; BYTE $0xd0 // vpshufd $208, %xmm1, %xmm1
	LONG $0x027d63c4; WORD $0x06d1 // vpblendd $6, %ymm1, %ymm0, %ymm10
	WORD $0x01b3 // movb $1, %bl
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0xb741; BYTE $0x01 // movb $1, %r15b
	WORD $0x1feb // jmp .LBB67_16
	// .LBB67_15:
	LONG $0x104f8b4c // movq 16(%rdi), %r9
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	LONG $0x7e7a41c4; WORD $0x910c // vmovq (%r9,%rdx,4), %xmm9
	LONG $0x7e7a41c4; WORD $0x9314 // vmovq (%r11,%rdx,4), %xmm10
	WORD $0xb741; BYTE $0x01 // movb $1, %r15b
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x3145; BYTE $0xc9 // xorl %r9d, %r9d
	WORD $0xdb31 // xorl %ebx, %ebx
	// .LBB67_16:
	WORD $0x3145; BYTE $0xe4 // xorl %r12d, %r12d
	// .LBB67_17:
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	// .LBB67_18:
	LONG $0x5c3cc1c4; BYTE $0xc1 // vsubps %ymm9, %ymm8, %ymm0
	LONG $0x187de2c4; WORD $0x244c; BYTE $0x70 // vbroadcastss 112(%rsp), %ymm1
	LONG $0xc959acc5 // vmulps %ymm1, %ymm10, %ymm1
	LONG $0xc214c1c4; WORD $0x01d2 // vcmpltps %ymm10, %ymm13, %ymm2
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	LONG $0x6410fac5; WORD $0x1c24 // vmovss 28(%rsp), %xmm4
	LONG $0xf358dac5 // vaddss %xmm3, %xmm4, %xmm6
	LONG $0x187de2c4; BYTE $0xf6 // vbroadcastss %xmm6, %ymm6
	LONG $0xd654ecc5 // vandps %ymm6, %ymm2, %ymm2
	LONG $0xc22cc1c4; WORD $0x01f5 // vcmpltps %ymm13, %ymm10, %ymm6
	LONG $0xdc5ce2c5 // vsubss %xmm4, %xmm3, %xmm3
	LONG $0x187de2c4; BYTE $0xdb // vbroadcastss %xmm3, %ymm3
	LONG $0xdb54ccc5 // vandps %ymm3, %ymm6, %ymm3
	LONG $0xd356ecc5 // vorps %ymm3, %ymm2, %ymm2
	LONG $0xca58f4c5 // vaddps %ymm2, %ymm1, %ymm1
	LONG $0xd9587cc5 // vaddps %ymm1, %ymm0, %ymm11
	LONG $0x687f8b48 // movq 104(%rdi), %rdi
	WORD $0x8548; BYTE $0xff // testq %rdi, %rdi
	LONG $0x03eb840f; WORD $0x0000 // je .LBB67_70
	LONG $0xe4297cc5 // vmovaps %ymm12, %ymm4
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x5c28fcc5; WORD $0x2024 // vmovaps 32(%rsp), %ymm3
	LONG $0x03f2840f; WORD $0x0000 // je .LBB67_91
	LONG $0x107a41c4; WORD $0x9224 // vmovss (%r10,%rdx,4), %xmm12
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	WORD $0x0e74 // je .LBB67_22
	// .LBB67_21:
	QUAD $0x100492442119c3c4 // vinsertps $16, 4(%r10,%rdx,4), %xmm12, %xmm0
	LONG $0x0c1d63c4; WORD $0x0fe0 // vblendps $15, %ymm0, %ymm12, %ymm12
	// .LBB67_22:
	WORD $0xdb84 // testb %bl, %bl
	WORD $0x4374 // je .LBB67_23
	QUAD $0x200892442119c3c4 // vinsertps $32, 8(%r10,%rdx,4), %xmm12, %xmm0
	LONG $0x0c1d63c4; WORD $0x0fe0 // vblendps $15, %ymm0, %ymm12, %ymm12
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	WORD $0x3575 // jne .LBB67_72
	// .LBB67_24:
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	WORD $0x4374 // je .LBB67_25
	// .LBB67_73:
	LONG $0x187dc2c4; WORD $0x9244; BYTE $0x10 // vbroadcastss 16(%r10,%rdx,4), %ymm0
	LONG $0x0c1d63c4; WORD $0x10e0 // vblendps $16, %ymm0, %ymm12, %ymm12
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0x3675 // jne .LBB67_74
	// .LBB67_26:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x4374 // je .LBB67_27
	// .LBB67_75:
	LONG $0x187dc2c4; WORD $0x9244; BYTE $0x18 // vbroadcastss 24(%r10,%rdx,4), %ymm0
	LONG $0x0c1d63c4; WORD $0x40e0 // vblendps $64, %ymm0, %ymm12, %ymm12
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0x3675 // jne .LBB67_28
	WORD $0x3aeb // jmp .LBB67_29
	// .LBB67_23:
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	WORD $0xcb74 // je .LBB67_24
	// .LBB67_72:
	QUAD $0x300c92442119c3c4 // vinsertps $48, 12(%r10,%rdx,4), %xmm12, %xmm0
	LONG $0x0c1d63c4; WORD $0x0fe0 // vblendps $15, %ymm0, %ymm12, %ymm12
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	WORD $0xbd75 // jne .LBB67_73
	// .LBB67_25:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0xca74 // je .LBB67_26
	// .LBB67_74:
	LONG $0x187dc2c4; WORD $0x9244; BYTE $0x14 // vbroadcastss 20(%r10,%rdx,4), %ymm0
	LONG $0x0c1d63c4; WORD $0x20e0 // vblendps $32, %ymm0, %ymm12, %ymm12
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0xbd75 // jne .LBB67_75
	// .LBB67_27:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0x0674 // je .LBB67_29
	// .LBB67_28:
	LONG $0x107a41c4; WORD $0x902c // vmovss (%r8,%rdx,4), %xmm13
	// .LBB67_29:
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	LONG $0x0244840f; WORD $0x0000 // je .LBB67_30
	QUAD $0x100490442111c3c4 // vinsertps $16, 4(%r8,%rdx,4), %xmm13, %xmm0
	LONG $0x0c1563c4; WORD $0x0fe8 // vblendps $15, %ymm0, %ymm13, %ymm13
	WORD $0xdb84 // testb %bl, %bl
	LONG $0x0236850f; WORD $0x0000 // jne .LBB67_77
	// .LBB67_31:
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	LONG $0x0244840f; WORD $0x0000 // je .LBB67_32
	// .LBB67_78:
	QUAD $0x300c90442111c3c4 // vinsertps $48, 12(%r8,%rdx,4), %xmm13, %xmm0
	LONG $0x0c1563c4; WORD $0x0fe8 // vblendps $15, %ymm0, %ymm13, %ymm13
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	LONG $0x0236850f; WORD $0x0000 // jne .LBB67_79
	// .LBB67_33:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0x0243840f; WORD $0x0000 // je .LBB67_34
	// .LBB67_80:
	LONG $0x187dc2c4; WORD $0x9044; BYTE $0x14 // vbroadcastss 20(%r8,%rdx,4), %ymm0
	LONG $0x0c1563c4; WORD $0x20e8 // vblendps $32, %ymm0, %ymm13, %ymm13
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	LONG $0x0236850f; WORD $0x0000 // jne .LBB67_81
	// .LBB67_35:
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0x0243840f; WORD $0x0000 // je .LBB67_82
	// .LBB67_36:
	LONG $0x34107ac5; BYTE $0x97 // vmovss (%rdi,%rdx,4), %xmm14
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	WORD $0x0e74 // je .LBB67_38
	// .LBB67_37:
	QUAD $0x100497442109e3c4 // vinsertps $16, 4(%rdi,%rdx,4), %xmm14, %xmm0
	LONG $0x0c0d63c4; WORD $0x0ff0 // vblendps $15, %ymm0, %ymm14, %ymm14
	// .LBB67_38:
	WORD $0xdb84 // testb %bl, %bl
	LONG $0x0236840f; WORD $0x0000 // je .LBB67_39
	QUAD $0x200897442109e3c4 // vinsertps $32, 8(%rdi,%rdx,4), %xmm14, %xmm0
	LONG $0x0c0d63c4; WORD $0x0ff0 // vblendps $15, %ymm0, %ymm14, %ymm14
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	LONG $0x0228850f; WORD $0x0000 // jne .LBB67_84
	// .LBB67_40:
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	LONG $0x0236840f; WORD $0x0000 // je .LBB67_41
	// .LBB67_85:
	LONG $0x187de2c4; WORD $0x9744; BYTE $0x10 // vbroadcastss 16(%rdi,%rdx,4), %ymm0
	LONG $0x0c0d63c4; WORD $0x10f0 // vblendps $16, %ymm0, %ymm14, %ymm14
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0x0229850f; WORD $0x0000 // jne .LBB67_86
	// .LBB67_42:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x0d74 // je .LBB67_44
	// .LBB67_43:
	LONG $0x187de2c4; WORD $0x9744; BYTE $0x18 // vbroadcastss 24(%rdi,%rdx,4), %ymm0
	LONG $0x0c0d63c4; WORD $0x40f0 // vblendps $64, %ymm0, %ymm14, %ymm14
	// .LBB67_44:
	LONG $0x187de2c4; WORD $0x2444; BYTE $0x50 // vbroadcastss 80(%rsp), %ymm0
	LONG $0xc85994c5 // vmulps %ymm0, %ymm13, %ymm1
	LONG $0x187de2c4; WORD $0x2454; BYTE $0x60 // vbroadcastss 96(%rsp), %ymm2
	LONG $0xd2599cc5 // vmulps %ymm2, %ymm12, %ymm2
	LONG $0xc958ecc5 // vaddps %ymm1, %ymm2, %ymm1
	LONG $0xd95c24c5 // vsubps %ymm1, %ymm11, %ymm11
	LONG $0xc059a4c5 // vmulps %ymm0, %ymm11, %ymm0
	LONG $0xc0588cc5 // vaddps %ymm0, %ymm14, %ymm0
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0x0574 // je .LBB67_46
	LONG $0x0411fac5; BYTE $0x97 // vmovss %xmm0, (%rdi,%rdx,4)
	// .LBB67_46:
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	LONG $0x5410fac5; WORD $0x1824 // vmovss 24(%rsp), %xmm2
	LONG $0x01f3840f; WORD $0x0000 // je .LBB67_47
	QUAD $0x010497441779e3c4 // vextractps $1, %xmm0, 4(%rdi,%rdx,4)
	WORD $0xdb84 // testb %bl, %bl
	LONG $0x01eb850f; WORD $0x0000 // jne .LBB67_88
	// .LBB67_48:
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	WORD $0x0874 // je .LBB67_50
	// .LBB67_49:
	QUAD $0x030c97441779e3c4 // vextractps $3, %xmm0, 12(%rdi,%rdx,4)
	// .LBB67_50:
	LONG $0x197de3c4; WORD $0x01c0 // vextractf128 $1, %ymm0, %xmm0
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	LONG $0x01e5840f; WORD $0x0000 // je .LBB67_51
	LONG $0x4411fac5; WORD $0x1097 // vmovss %xmm0, 16(%rdi,%rdx,4)
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0x01df850f; WORD $0x0000 // jne .LBB67_90
	// .LBB67_52:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x0874 // je .LBB67_54
	// .LBB67_53:
	QUAD $0x021897441779e3c4 // vextractps $2, %xmm0, 24(%rdi,%rdx,4)
	// .LBB67_54:
	LONG $0x591cc1c4; BYTE $0xc3 // vmulps %ymm11, %ymm12, %ymm0
	LONG $0xd858e4c5 // vaddps %ymm0, %ymm3, %ymm3
	LONG $0xe4287cc5 // vmovaps %ymm4, %ymm12
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	WORD $0x0574 // je .LBB67_56
	// .LBB67_55:
	LONG $0x1c117ac5; BYTE $0x96 // vmovss %xmm11, (%rsi,%rdx,4)
	// .LBB67_56:
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	LONG $0x00b9840f; WORD $0x0000 // je .LBB67_57
	QUAD $0x0104965c177963c4 // vextractps $1, %xmm11, 4(%rsi,%rdx,4)
	WORD $0xdb84 // testb %bl, %bl
	LONG $0x00b1850f; WORD $0x0000 // jne .LBB67_69
	// .LBB67_58:
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	WORD $0x0874 // je .LBB67_60
	// .LBB67_59:
	QUAD $0x030c965c177963c4 // vextractps $3, %xmm11, 12(%rsi,%rdx,4)
	// .LBB67_60:
	LONG $0x197d63c4; WORD $0x01d8 // vextractf128 $1, %ymm11, %xmm0
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	WORD $0x0674 // je .LBB67_62
	LONG $0x4411fac5; WORD $0x1096 // vmovss %xmm0, 16(%rsi,%rdx,4)
	// .LBB67_62:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0x0874 // je .LBB67_64
	QUAD $0x011496441779e3c4 // vextractps $1, %xmm0, 20(%rsi,%rdx,4)
	// .LBB67_64:
	LONG $0x593cc1c4; BYTE $0xca // vmulps %ymm10, %ymm8, %ymm1
	LONG $0x5934c1c4; BYTE $0xf2 // vmulps %ymm10, %ymm9, %ymm6
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x0874 // je .LBB67_66
	QUAD $0x021896441779e3c4 // vextractps $2, %xmm0, 24(%rsi,%rdx,4)
	// .LBB67_66:
	LONG $0xe958d4c5 // vaddps %ymm1, %ymm5, %ymm5
	LONG $0xe6581cc5 // vaddps %ymm6, %ymm12, %ymm12
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0xc058eac5 // vaddss %xmm0, %xmm2, %xmm0
	LONG $0x187de2c4; BYTE $0xc0 // vbroadcastss %xmm0, %ymm0
	LONG $0x5d7cc1c4; BYTE $0xcb // vminps %ymm11, %ymm0, %ymm1
	QUAD $0x000bc515187de2c4; BYTE $0x00 // vbroadcastss .LCPI67_0(%rip), %ymm2
	LONG $0xc257fcc5 // vxorps %ymm2, %ymm0, %ymm0
	LONG $0xc15ffcc5 // vmaxps %ymm1, %ymm0, %ymm0
	LONG $0x5924c1c4; BYTE $0xcb // vmulps %ymm11, %ymm11, %ymm1
	LONG $0xf95804c5 // vaddps %ymm1, %ymm15, %ymm15
	LONG $0xc059fcc5 // vmulps %ymm0, %ymm0, %ymm0
	LONG $0xf858c4c5 // vaddps %ymm0, %ymm7, %ymm7
	// .LBB67_67:
	LONG $0x2811fcc5 // vmovups %ymm5, (%rax)
	LONG $0x60117cc5; BYTE $0x20 // vmovups %ymm12, 32(%rax)
	LONG $0x78117cc5; BYTE $0x40 // vmovups %ymm15, 64(%rax)
	LONG $0x7811fcc5; BYTE $0x60 // vmovups %ymm7, 96(%rax)
	QUAD $0x000000809811fcc5 // vmovups %ymm3, 128(%rax)
	LONG $0xe0658d48 // leaq -32(%rbp), %rsp
	BYTE $0x5b // popq %rbx
	WORD $0x5c41 // popq %r12
	WORD $0x5e41 // popq %r14
	WORD $0x5f41 // popq %r15
	BYTE $0x5d // popq %rbp
	WORD $0xf8c5; BYTE $0x77 // vzeroupper
	BYTE $0xc3 // retq
	// .LBB67_57:
	WORD $0xdb84 // testb %bl, %bl
	LONG $0xff4f840f; WORD $0xffff // je .LBB67_58
	// .LBB67_69:
	QUAD $0x0208965c177963c4 // vextractps $2, %xmm11, 8(%rsi,%rdx,4)
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	LONG $0xff43850f; WORD $0xffff // jne .LBB67_59
	LONG $0xffff46e9; BYTE $0xff // jmp .LBB67_60
	// .LBB67_30:
	WORD $0xdb84 // testb %bl, %bl
	LONG $0xfdca840f; WORD $0xffff // je .LBB67_31
	// .LBB67_77:
	QUAD $0x200890442111c3c4 // vinsertps $32, 8(%r8,%rdx,4), %xmm13, %xmm0
	LONG $0x0c1563c4; WORD $0x0fe8 // vblendps $15, %ymm0, %ymm13, %ymm13
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	LONG $0xfdbc850f; WORD $0xffff // jne .LBB67_78
	// .LBB67_32:
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	LONG $0xfdca840f; WORD $0xffff // je .LBB67_33
	// .LBB67_79:
	LONG $0x187dc2c4; WORD $0x9044; BYTE $0x10 // vbroadcastss 16(%r8,%rdx,4), %ymm0
	LONG $0x0c1563c4; WORD $0x10e8 // vblendps $16, %ymm0, %ymm13, %ymm13
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0xfdbd850f; WORD $0xffff // jne .LBB67_80
	// .LBB67_34:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	LONG $0xfdca840f; WORD $0xffff // je .LBB67_35
	// .LBB67_81:
	LONG $0x187dc2c4; WORD $0x9044; BYTE $0x18 // vbroadcastss 24(%r8,%rdx,4), %ymm0
	LONG $0x0c1563c4; WORD $0x40e8 // vblendps $64, %ymm0, %ymm13, %ymm13
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xfdbd850f; WORD $0xffff // jne .LBB67_36
	// .LBB67_82:
	LONG $0x570841c4; BYTE $0xf6 // vxorps %xmm14, %xmm14, %xmm14
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	LONG $0xfdb9850f; WORD $0xffff // jne .LBB67_37
	LONG $0xfffdc2e9; BYTE $0xff // jmp .LBB67_38
	// .LBB67_39:
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	LONG $0xfdd8840f; WORD $0xffff // je .LBB67_40
	// .LBB67_84:
	QUAD $0x300c97442109e3c4 // vinsertps $48, 12(%rdi,%rdx,4), %xmm14, %xmm0
	LONG $0x0c0d63c4; WORD $0x0ff0 // vblendps $15, %ymm0, %ymm14, %ymm14
	WORD $0x8445; BYTE $0xc9 // testb %r9b, %r9b
	LONG $0xfdca850f; WORD $0xffff // jne .LBB67_85
	// .LBB67_41:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0xfdd7840f; WORD $0xffff // je .LBB67_42
	// .LBB67_86:
	LONG $0x187de2c4; WORD $0x9744; BYTE $0x14 // vbroadcastss 20(%rdi,%rdx,4), %ymm0
	LONG $0x0c0d63c4; WORD $0x20f0 // vblendps $32, %ymm0, %ymm14, %ymm14
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	LONG $0xfdc6850f; WORD $0xffff // jne .LBB67_43
	LONG $0xfffdcee9; BYTE $0xff // jmp .LBB67_44
	// .LBB67_47:
	WORD $0xdb84 // testb %bl, %bl
	LONG $0xfe15840f; WORD $0xffff // je .LBB67_48
	// .LBB67_88:
	QUAD $0x020897441779e3c4 // vextractps $2, %xmm0, 8(%rdi,%rdx,4)
	WORD $0x8445; BYTE $0xe4 // testb %r12b, %r12b
	LONG $0xfe09850f; WORD $0xffff // jne .LBB67_49
	LONG $0xfffe0ce9; BYTE $0xff // jmp .LBB67_50
	// .LBB67_51:
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0xfe21840f; WORD $0xffff // je .LBB67_52
	// .LBB67_90:
	QUAD $0x011497441779e3c4 // vextractps $1, %xmm0, 20(%rdi,%rdx,4)
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	LONG $0xfe15850f; WORD $0xffff // jne .LBB67_53
	LONG $0xfffe18e9; BYTE $0xff // jmp .LBB67_54
	// .LBB67_70:
	LONG $0x5c28fcc5; WORD $0x2024 // vmovaps 32(%rsp), %ymm3
	LONG $0x5410fac5; WORD $0x1824 // vmovss 24(%rsp), %xmm2
	WORD $0x8548; BYTE $0xc9 // testq %rcx, %rcx
	LONG $0xfe15850f; WORD $0xffff // jne .LBB67_55
	LONG $0xfffe15e9; BYTE $0xff // jmp .LBB67_56
	// .LBB67_91:
	LONG $0x571841c4; BYTE $0xe4 // vxorps %xmm12, %xmm12, %xmm12
	WORD $0x8445; BYTE $0xff // testb %r15b, %r15b
	LONG $0xfc0b850f; WORD $0xffff // jne .LBB67_21
	LONG $0xfffc14e9; BYTE $0xff // jmp .LBB67_22
	// .LBB67_92:
	QUAD $0x300c96442139e3c4 // vinsertps $48, 12(%rsi,%rdx,4), %xmm8, %xmm0
	LONG $0x0c3d63c4; WORD $0x0fc0 // vblendps $15, %ymm0, %ymm8, %ymm8
	LONG $0x05f98348 // cmpq $5, %rcx
	LONG $0xc1930f41 // setae %r9b
	WORD $0x1672 // jb .LBB67_94
	LONG $0x187de2c4; WORD $0x9644; BYTE $0x10 // vbroadcastss 16(%rsi,%rdx,4), %ymm0
	LONG $0x0c3d63c4; WORD $0x10c0 // vblendps $16, %ymm0, %ymm8, %ymm8
	WORD $0xf983; BYTE $0x05 // cmpl $5, %ecx
	LONG $0x00c0850f; WORD $0x0000 // jne .LBB67_110
	// .LBB67_94:
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	// .LBB67_95:
	WORD $0xdb31 // xorl %ebx, %ebx
	// .LBB67_96:
	LONG $0x107f8b4c // movq 16(%rdi), %r15
	LONG $0x107841c4; WORD $0x970c // vmovups (%r15,%rdx,4), %xmm9
	WORD $0xf983; BYTE $0x04 // cmpl $4, %ecx
	WORD $0x0d76 // jbe .LBB67_98
	LONG $0x187dc2c4; WORD $0x9744; BYTE $0x10 // vbroadcastss 16(%r15,%rdx,4), %ymm0
	LONG $0x0c3563c4; WORD $0x10c8 // vblendps $16, %ymm0, %ymm9, %ymm9
	// .LBB67_98:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x1974 // je .LBB67_101
	LONG $0x187dc2c4; WORD $0x9744; BYTE $0x14 // vbroadcastss 20(%r15,%rdx,4), %ymm0
	LONG $0x0c3563c4; WORD $0x20c8 // vblendps $32, %ymm0, %ymm9, %ymm9
	WORD $0xb341; BYTE $0x01 // movb $1, %r11b
	WORD $0xdb84 // testb %bl, %bl
	WORD $0x1275 // jne .LBB67_102
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0x1deb // jmp .LBB67_103
	// .LBB67_101:
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0x0000be41; WORD $0x0000 // movl $0, %r14d
	WORD $0xdb84 // testb %bl, %bl
	WORD $0x1074 // je .LBB67_103
	// .LBB67_102:
	LONG $0x187dc2c4; WORD $0x9744; BYTE $0x18 // vbroadcastss 24(%r15,%rdx,4), %ymm0
	LONG $0x0c3563c4; WORD $0x40c8 // vblendps $64, %ymm0, %ymm9, %ymm9
	WORD $0xb641; BYTE $0x01 // movb $1, %r14b
	// .LBB67_103:
	LONG $0x187f8b4c // movq 24(%rdi), %r15
	LONG $0x107841c4; WORD $0x9714 // vmovups (%r15,%rdx,4), %xmm10
	WORD $0xf983; BYTE $0x05 // cmpl $5, %ecx
	WORD $0x0d72 // jb .LBB67_105
	LONG $0x187dc2c4; WORD $0x9744; BYTE $0x10 // vbroadcastss 16(%r15,%rdx,4), %ymm0
	LONG $0x0c2d63c4; WORD $0x10d0 // vblendps $16, %ymm0, %ymm10, %ymm10
	// .LBB67_105:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x1974 // je .LBB67_108
	LONG $0x187dc2c4; WORD $0x9744; BYTE $0x14 // vbroadcastss 20(%r15,%rdx,4), %ymm0
	LONG $0x0c2d63c4; WORD $0x20d0 // vblendps $32, %ymm0, %ymm10, %ymm10
	WORD $0x01b3 // movb $1, %bl
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0x5874 // je .LBB67_112
	WORD $0xb341; BYTE $0x01 // movb $1, %r11b
	WORD $0x0aeb // jmp .LBB67_109
	// .LBB67_108:
	WORD $0x01b3 // movb $1, %bl
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	WORD $0x5a74 // je .LBB67_113
	// .LBB67_109:
	WORD $0x8945; BYTE $0xde // movl %r11d, %r14d
	LONG $0x187dc2c4; WORD $0x9744; BYTE $0x18 // vbroadcastss 24(%r15,%rdx,4), %ymm0
	LONG $0x0c2d63c4; WORD $0x40d0 // vblendps $64, %ymm0, %ymm10, %ymm10
	WORD $0xb341; BYTE $0x01 // movb $1, %r11b
	WORD $0x01b3 // movb $1, %bl
	WORD $0xb741; BYTE $0x01 // movb $1, %r15b
	WORD $0xb441; BYTE $0x01 // movb $1, %r12b
	LONG $0xfffaa1e9; BYTE $0xff // jmp .LBB67_18
	// .LBB67_110:
	LONG $0x187de2c4; WORD $0x9644; BYTE $0x14 // vbroadcastss 20(%rsi,%rdx,4), %ymm0
	LONG $0x0c3d63c4; WORD $0x20c0 // vblendps $32, %ymm0, %ymm8, %ymm8
	WORD $0xf983; BYTE $0x07 // cmpl $7, %ecx
	WORD $0x3375 // jne .LBB67_114
	LONG $0x187de2c4; WORD $0x9644; BYTE $0x18 // vbroadcastss 24(%rsi,%rdx,4), %ymm0
	LONG $0x0c3d63c4; WORD $0x40c0 // vblendps $64, %ymm0, %ymm8, %ymm8
	WORD $0xb341; BYTE $0x01 // movb $1, %r11b
	WORD $0x01b3 // movb $1, %bl
	LONG $0xffff1ce9; BYTE $0xff // jmp .LBB67_96
	// .LBB67_112:
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	WORD $0xb741; BYTE $0x01 // movb $1, %r15b
	WORD $0xb441; BYTE $0x01 // movb $1, %r12b
	WORD $0xb641; BYTE $0x01 // movb $1, %r14b
	LONG $0xfffa67e9; BYTE $0xff // jmp .LBB67_18
	// .LBB67_113:
	WORD $0xb741; BYTE $0x01 // movb $1, %r15b
	WORD $0xb441; BYTE $0x01 // movb $1, %r12b
	LONG $0xfffa59e9; BYTE $0xff // jmp .LBB67_17
	// .LBB67_114:
	WORD $0xb341; BYTE $0x01 // movb $1, %r11b
	LONG $0xfffef6e9; BYTE $0xff // jmp .LBB67_95
	LONG $0x441f0f66; WORD $0x0000 // nothing, up to a multiple of 16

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
	LONG $0x06e78d0f; WORD $0x0000 // jge .LBB68_96
	LONG $0x084f8b4c // movq 8(%rdi), %r9
	LONG $0x20578b48 // movq 32(%rdi), %rdx
	LONG $0x07e08348 // andq $7, %rax
	LONG $0x0172840f; WORD $0x0000 // je .LBB68_14
	LONG $0x107ac1c4; WORD $0x8904 // vmovss (%r9,%rcx,4), %xmm0
	WORD $0xf883; BYTE $0x01 // cmpl $1, %eax
	LONG $0x017d850f; WORD $0x0000 // jne .LBB68_15
	LONG $0x10778b48 // movq 16(%rdi), %rsi
	LONG $0x0c10fac5; BYTE $0x8e // vmovss (%rsi,%rcx,4), %xmm1
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	WORD $0xdb31 // xorl %ebx, %ebx
	LONG $0x0001c9e9; BYTE $0x00 // jmp .LBB68_19
	// .LBB68_6:
	LONG $0x20578b48 // movq 32(%rdi), %rdx
	LONG $0x08778b48 // movq 8(%rdi), %rsi
	LONG $0x10478b4c // movq 16(%rdi), %r8
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	LONG $0x0258fac5 // vaddss (%rdx), %xmm0, %xmm0
	LONG $0x187de2c4; BYTE $0xc0 // vbroadcastss %xmm0, %ymm0
	QUAD $0x00088d0d187de2c4; BYTE $0x00 // vbroadcastss .LCPI68_0(%rip), %ymm1
	LONG $0xc957fcc5 // vxorps %ymm1, %ymm0, %ymm1
	LONG $0x187de2c4; WORD $0x0452 // vbroadcastss 4(%rdx), %ymm2
	LONG $0x187de2c4; WORD $0x085a // vbroadcastss 8(%rdx), %ymm3
	LONG $0x684f8b4c // movq 104(%rdi), %r9
	LONG $0x70578b4c // movq 112(%rdi), %r10
	LONG $0x187de2c4; WORD $0x1062 // vbroadcastss 16(%rdx), %ymm4
	LONG $0x187de2c4; WORD $0x0c6a // vbroadcastss 12(%rdx), %ymm5
	LONG $0x185f8b4c // movq 24(%rdi), %r11
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x21eb // jmp .LBB68_8
	QUAD $0x841f0f2e66666666; LONG $0x00000000; BYTE $0x00 // nothing, up to a multiple of 16
	// .LBB68_7:
	LONG $0x084b8d48 // leaq 8(%rbx), %rcx
	LONG $0x10c38348 // addq $16, %rbx
	WORD $0x3948; BYTE $0xc3 // cmpq %rax, %rbx
	WORD $0x8948; BYTE $0xcb // movq %rcx, %rbx
	LONG $0xff518f0f; WORD $0xffff // jg .LBB68_2
	// .LBB68_8:
	LONG $0x3410fcc5; BYTE $0x9e // vmovups (%rsi,%rbx,4), %ymm6
	LONG $0x5d7cc1c4; WORD $0x983c // vminps (%r8,%rbx,4), %ymm0, %ymm7
	LONG $0xff5ff4c5 // vmaxps %ymm7, %ymm1, %ymm7
	LONG $0xff59ecc5 // vmulps %ymm7, %ymm2, %ymm7
	LONG $0xc3594cc5 // vmulps %ymm3, %ymm6, %ymm8
	LONG $0xc7583cc5 // vaddps %ymm7, %ymm8, %ymm8
	LONG $0xc7297cc5 // vmovaps %ymm8, %ymm7
	WORD $0x854d; BYTE $0xc9 // testq %r9, %r9
	WORD $0x2174 // je .LBB68_10
	LONG $0x187de2c4; WORD $0x147a // vbroadcastss 20(%rdx), %ymm7
	LONG $0x5944c1c4; WORD $0x993c // vmulps (%r9,%rbx,4), %ymm7, %ymm7
	LONG $0x187d62c4; WORD $0x184a // vbroadcastss 24(%rdx), %ymm9
	LONG $0x593c41c4; BYTE $0xc9 // vmulps %ymm9, %ymm8, %ymm9
	LONG $0xff58b4c5 // vaddps %ymm7, %ymm9, %ymm7
	LONG $0x117cc1c4; WORD $0x993c // vmovups %ymm7, (%r9,%rbx,4)
	// .LBB68_10:
	WORD $0x854d; BYTE $0xd2 // testq %r10, %r10
	WORD $0x5174 // je .LBB68_12
	LONG $0x187d62c4; WORD $0x1c4a // vbroadcastss 28(%rdx), %ymm9
	LONG $0x593441c4; WORD $0x9a0c // vmulps (%r10,%rbx,4), %ymm9, %ymm9
	LONG $0x187d62c4; WORD $0x2052 // vbroadcastss 32(%rdx), %ymm10
	LONG $0x593c41c4; BYTE $0xc0 // vmulps %ymm8, %ymm8, %ymm8
	LONG $0x593c41c4; BYTE $0xc2 // vmulps %ymm10, %ymm8, %ymm8
	LONG $0x583441c4; BYTE $0xc0 // vaddps %ymm8, %ymm9, %ymm8
	LONG $0x117c41c4; WORD $0x9a04 // vmovups %ymm8, (%r10,%rbx,4)
	LONG $0x187d62c4; WORD $0x244a // vbroadcastss 36(%rdx), %ymm9
	LONG $0x187d62c4; WORD $0x2852 // vbroadcastss 40(%rdx), %ymm10
	LONG $0x593c41c4; BYTE $0xc2 // vmulps %ymm10, %ymm8, %ymm8
	LONG $0x517c41c4; BYTE $0xc0 // vsqrtps %ymm8, %ymm8
	LONG $0xff59b4c5 // vmulps %ymm7, %ymm9, %ymm7
	LONG $0x187d62c4; WORD $0x2c4a // vbroadcastss 44(%rdx), %ymm9
	LONG $0x583441c4; BYTE $0xc0 // vaddps %ymm8, %ymm9, %ymm8
	LONG $0x5e44c1c4; BYTE $0xf8 // vdivps %ymm8, %ymm7, %ymm7
	// .LBB68_12:
	LONG $0xc5594cc5 // vmulps %ymm5, %ymm6, %ymm8
	LONG $0xff58bcc5 // vaddps %ymm7, %ymm8, %ymm7
	LONG $0xff59dcc5 // vmulps %ymm7, %ymm4, %ymm7
	LONG $0xf75cccc5 // vsubps %ymm7, %ymm6, %ymm6
	LONG $0x3411fcc5; BYTE $0x9e // vmovups %ymm6, (%rsi,%rbx,4)
	WORD $0x854d; BYTE $0xdb // testq %r11, %r11
	LONG $0xff33840f; WORD $0xffff // je .LBB68_7
	LONG $0x187de2c4; WORD $0x307a // vbroadcastss 48(%rdx), %ymm7
	LONG $0x5944c1c4; WORD $0x9b3c // vmulps (%r11,%rbx,4), %ymm7, %ymm7
	LONG $0x187d62c4; WORD $0x3442 // vbroadcastss 52(%rdx), %ymm8
	LONG $0xf659bcc5 // vmulps %ymm6, %ymm8, %ymm6
	LONG $0xf658c4c5 // vaddps %ymm6, %ymm7, %ymm6
	LONG $0x117cc1c4; WORD $0x9b34 // vmovups %ymm6, (%r11,%rbx,4)
	LONG $0xffff0ee9; BYTE $0xff // jmp .LBB68_7
	// .LBB68_14:
	WORD $0x3145; BYTE $0xc0 // xorl %r8d, %r8d
	LONG $0xc057f8c5 // vxorps %xmm0, %xmm0, %xmm0
	WORD $0x3145; BYTE $0xd2 // xorl %r10d, %r10d
	WORD $0xdb31 // xorl %ebx, %ebx
	WORD $0x3145; BYTE $0xf6 // xorl %r14d, %r14d
	WORD $0xf631 // xorl %esi, %esi
	WORD $0x3145; BYTE $0xdb // xorl %r11d, %r11d
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	WORD $0x6aeb // jmp .LBB68_22
	// .LBB68_15:
	QUAD $0x1004894c2179c3c4 // vinsertps $16, 4(%r9,%rcx,4), %xmm0, %xmm1
	LONG $0x0c7de3c4; WORD $0x0fc1 // vblendps $15, %ymm1, %ymm0, %ymm0
	WORD $0xf883; BYTE $0x03 // cmpl $3, %eax
	WORD $0x3e72 // jb .LBB68_18
	QUAD $0x2008894c2179c3c4 // vinsertps $32, 8(%r9,%rcx,4), %xmm0, %xmm1
	LONG $0x0c7de3c4; WORD $0x0fc1 // vblendps $15, %ymm1, %ymm0, %ymm0
	WORD $0xf883; BYTE $0x03 // cmpl $3, %eax
	LONG $0x0584850f; WORD $0x0000 // jne .LBB68_125
	LONG $0x10778b48 // movq 16(%rdi), %rsi
	LONG $0x0c10fac5; BYTE $0x8e // vmovss (%rsi,%rcx,4), %xmm1
	LONG $0x5410fbc5; WORD $0x048e // vmovsd 4(%rsi,%rcx,4), %xmm2
	LONG $0xd2c6e8c5; BYTE $0xd0 // vshufps $208, %xmm2, %xmm2, %xmm2
	LONG $0x0c75e3c4; WORD $0x06ca // vblendps $6, %ymm2, %ymm1, %ymm1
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
	QUAD $0x0006c41d187de2c4; BYTE $0x00 // vbroadcastss .LCPI68_0(%rip), %ymm3
	LONG $0xd357ecc5 // vxorps %ymm3, %ymm2, %ymm2
	LONG $0xc95fecc5 // vmaxps %ymm1, %ymm2, %ymm1
	LONG $0x187de2c4; WORD $0x0452 // vbroadcastss 4(%rdx), %ymm2
	LONG $0xc959ecc5 // vmulps %ymm1, %ymm2, %ymm1
	LONG $0x187de2c4; WORD $0x0852 // vbroadcastss 8(%rdx), %ymm2
	LONG $0xd259fcc5 // vmulps %ymm2, %ymm0, %ymm2
	LONG $0xc958ecc5 // vaddps %ymm1, %ymm2, %ymm1
	LONG $0x687f8b4c // movq 104(%rdi), %r15
	LONG $0xd128fcc5 // vmovaps %ymm1, %ymm2
	WORD $0x854d; BYTE $0xff // testq %r15, %r15
	LONG $0x0107840f; WORD $0x0000 // je .LBB68_43
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x04bd840f; WORD $0x0000 // je .LBB68_122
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
	LONG $0x187de2c4; WORD $0x1862 // vbroadcastss 24(%rdx), %ymm4
	LONG $0xd259e4c5 // vmulps %ymm2, %ymm3, %ymm2
	LONG $0xdc59f4c5 // vmulps %ymm4, %ymm1, %ymm3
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
	LONG $0x197de3c4; WORD $0x01d3 // vextractf128 $1, %ymm2, %xmm3
	WORD $0x8440; BYTE $0xf6 // testb %sil, %sil
	LONG $0x009b840f; WORD $0x0000 // je .LBB68_40
	LONG $0x117ac1c4; WORD $0x8f5c; BYTE $0x10 // vmovss %xmm3, 16(%r15,%rcx,4)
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
	LONG $0x016f840f; WORD $0x0000 // je .LBB68_65
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x03ba840f; WORD $0x0000 // je .LBB68_123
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
	LONG $0x187de2c4; WORD $0x2062 // vbroadcastss 32(%rdx), %ymm4
	LONG $0xc959f4c5 // vmulps %ymm1, %ymm1, %ymm1
	LONG $0xcc59f4c5 // vmulps %ymm4, %ymm1, %ymm1
	LONG $0xc958e4c5 // vaddps %ymm1, %ymm3, %ymm1
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	WORD $0x0674 // je .LBB68_56
	LONG $0x117ac1c4; WORD $0x8f0c // vmovss %xmm1, (%r15,%rcx,4)
	// .LBB68_56:
	WORD $0xdb84 // testb %bl, %bl
	LONG $0x0198840f; WORD $0x0000 // je .LBB68_57
	QUAD $0x01048f4c1779c3c4 // vextractps $1, %xmm1, 4(%r15,%rcx,4)
	WORD $0x8445; BYTE $0xf6 // testb %r14b, %r14b
	LONG $0x0190850f; WORD $0x0000 // jne .LBB68_112
	// .LBB68_58:
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	WORD $0x0874 // je .LBB68_60
	// .LBB68_59:
	QUAD $0x030c8f4c1779c3c4 // vextractps $3, %xmm1, 12(%r15,%rcx,4)
	// .LBB68_60:
	LONG $0x197de3c4; WORD $0x01cb // vextractf128 $1, %ymm1, %xmm3
	WORD $0x8440; BYTE $0xf6 // testb %sil, %sil
	LONG $0x018a840f; WORD $0x0000 // je .LBB68_61
	LONG $0x117ac1c4; WORD $0x8f5c; BYTE $0x10 // vmovss %xmm3, 16(%r15,%rcx,4)
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	LONG $0x0183850f; WORD $0x0000 // jne .LBB68_114
	// .LBB68_62:
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	WORD $0x0874 // je .LBB68_64
	// .LBB68_63:
	QUAD $0x02188f5c1779c3c4 // vextractps $2, %xmm3, 24(%r15,%rcx,4)
	// .LBB68_64:
	LONG $0x187de2c4; WORD $0x245a // vbroadcastss 36(%rdx), %ymm3
	LONG $0x187de2c4; WORD $0x2862 // vbroadcastss 40(%rdx), %ymm4
	LONG $0xcc59f4c5 // vmulps %ymm4, %ymm1, %ymm1
	LONG $0xc951fcc5 // vsqrtps %ymm1, %ymm1
	LONG $0xd359ecc5 // vmulps %ymm3, %ymm2, %ymm2
	LONG $0x187de2c4; WORD $0x2c5a // vbroadcastss 44(%rdx), %ymm3
	LONG $0xc958e4c5 // vaddps %ymm1, %ymm3, %ymm1
	LONG $0xd15eecc5 // vdivps %ymm1, %ymm2, %ymm2
	// .LBB68_65:
	LONG $0x187de2c4; WORD $0x104a // vbroadcastss 16(%rdx), %ymm1
	LONG $0x187de2c4; WORD $0x0c5a // vbroadcastss 12(%rdx), %ymm3
	LONG $0xdb59fcc5 // vmulps %ymm3, %ymm0, %ymm3
	LONG $0xd358ecc5 // vaddps %ymm3, %ymm2, %ymm2
	LONG $0xca59f4c5 // vmulps %ymm2, %ymm1, %ymm1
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
	LONG $0x197de3c4; WORD $0x01c1 // vextractf128 $1, %ymm0, %xmm1
	WORD $0x8440; BYTE $0xf6 // testb %sil, %sil
	LONG $0x00ad840f; WORD $0x0000 // je .LBB68_72
	LONG $0x117ac1c4; WORD $0x894c; BYTE $0x10 // vmovss %xmm1, 16(%r9,%rcx,4)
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
	LONG $0x018b840f; WORD $0x0000 // je .LBB68_96
	WORD $0x8548; BYTE $0xc0 // testq %rax, %rax
	LONG $0x01d6840f; WORD $0x0000 // je .LBB68_124
	LONG $0x0c10fac5; BYTE $0x8f // vmovss (%rdi,%rcx,4), %xmm1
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
	LONG $0xfe70840f; WORD $0xffff // je .LBB68_58
	// .LBB68_112:
	QUAD $0x02088f4c1779c3c4 // vextractps $2, %xmm1, 8(%r15,%rcx,4)
	WORD $0x8445; BYTE $0xd2 // testb %r10b, %r10b
	LONG $0xfe64850f; WORD $0xffff // jne .LBB68_59
	LONG $0xfffe67e9; BYTE $0xff // jmp .LBB68_60
	// .LBB68_61:
	WORD $0x8445; BYTE $0xc0 // testb %r8b, %r8b
	LONG $0xfe7d840f; WORD $0xffff // je .LBB68_62
	// .LBB68_114:
	QUAD $0x01148f5c1779c3c4 // vextractps $1, %xmm3, 20(%r15,%rcx,4)
	WORD $0x8445; BYTE $0xdb // testb %r11b, %r11b
	LONG $0xfe71850f; WORD $0xffff // jne .LBB68_63
	LONG $0xfffe74e9; BYTE $0xff // jmp .LBB68_64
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
	LONG $0x187de2c4; WORD $0x345a // vbroadcastss 52(%rdx), %ymm3
	LONG $0xc959ecc5 // vmulps %ymm1, %ymm2, %ymm1
	LONG $0xc359fcc5 // vmulps %ymm3, %ymm0, %ymm0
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
	LONG $0x197de3c4; WORD $0x01c0 // vextractf128 $1, %ymm0, %xmm0
	WORD $0x8440; BYTE $0xf6 // testb %sil, %sil
	WORD $0x3674 // je .LBB68_93
	LONG $0x4411fac5; WORD $0x108f // vmovss %xmm0, 16(%rdi,%rcx,4)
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
	LONG $0xfb41850f; WORD $0xffff // jne .LBB68_25
	LONG $0xfffb4ae9; BYTE $0xff // jmp .LBB68_26
	// .LBB68_123:
	LONG $0xdb57e0c5 // vxorps %xmm3, %xmm3, %xmm3
	WORD $0xdb84 // testb %bl, %bl
	LONG $0xfc44850f; WORD $0xffff // jne .LBB68_46
	LONG $0xfffc4de9; BYTE $0xff // jmp .LBB68_47
	// .LBB68_124:
	LONG $0xc957f0c5 // vxorps %xmm1, %xmm1, %xmm1
	WORD $0xdb84 // testb %bl, %bl
	LONG $0xfe27850f; WORD $0xffff // jne .LBB68_78
	LONG $0xfffe30e9; BYTE $0xff // jmp .LBB68_79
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
	LONG $0xfffa47e9; BYTE $0xff // jmp .LBB68_22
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
	LONG $0xfffa1fe9; BYTE $0xff // jmp .LBB68_22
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
	LONG $0xfff9e8e9; BYTE $0xff // jmp .LBB68_21
	// .LBB68_139:
	WORD $0xb041; BYTE $0x01 // movb $1, %r8b
	LONG $0xffff54e9; BYTE $0xff // jmp .LBB68_128

	// Constants.
	QUAD $0xcccccccccccccccc
	QUAD $0xcccccccccccccccc
	QUAD $0xcccccccccccccccc
	QUAD $0xcafb0dcccccccccc
	QUAD $0xf326b6007fffffc0
	QUAD $0x80000038e3b9a43d
	QUAD $0x000000be7ffff73f
	QUAD $0xaaee632f800000c0
	QUAD $0x4cab58ff8000003b
	QUAD $0x3504f3bec093a2b9
	QUAD $0x800000b5bfbe8e3f
	QUAD $0xf000003d2aaa784b
	QUAD $0xf1724dbf800000c1
	QUAD $0xf789373e119983bd
	QUAD $0x40000053000000b7
	QUAD $0xc00000bdfda1eecb
	QUAD $0x2aaaa342fa23b041
	QUAD $0x000000c2200000be
	QUAD $0xe7175035bfbe8e3f
	QUAD $0x000000b4c000003d
	QUAD $0x4cd2a1ff00000040
	QUAD $0x5ccf5bbf0000003e
	QUAD $0x9075dabcdc10f3ba
	QUAD $0x095d4e3d3727133f
	QUAD $0xb6a1c6800000003e
	QUAD $0x7fffffc2a000003a
	QUAD $0x800000408000007f
	QUAD $0x2aaaab422000007f
	QUAD $0x2ab1703c0887ee3e
	QUAD $0x0fea2e00000001be
	QUAD $0xd0000042b20000b7
	QUAD $0xae0000bfb8aa3b42
	QUAD $0x4c422a42ae0000c2
	QUAD $0x000000b90b9ccc3f
	QUAD $0xb000003e0375d430
	QUAD $0xb8aa3b3c0883bf42
	QUAD $0xd85b8442a000003f
	QUAD $0xb6061739514e7b3d
	QUAD $0xd0000053000080ba
	QUAD $0x3172003d8da1d5c2
	QUAD $0x8000007fffffff3f
	QUAD $0x2aaaa54b40000000
	QUAD $0x22ab22bcbcf34d3d
	QUAD $0xccf567418aac043f
	QUAD $0x3172003b4f7ed337
	QUAD $0xc000003eaaaaa3bf
	QUAD $0xb46ffc36747aa37f
	QUAD $0x145c074b00000043
	QUAD $0x511f53bc91a62633
	QUAD $0x442d1800000000d2
	QUAD $0x000000bff921fb54
	QUAD $0x000000c010000000
	QUAD $0x0000003fd0000000
	QUAD $0x9e8d57bff0000010
	QUAD $0xc9c88300000000cd
	QUAD $0x0000083fe45f306d
	QUAD $0x00000a0000000900
	QUAD $0x00000c0000000b00
	QUAD $0x00000e0000000d00
	QUAD $0x0000000000000f00
	QUAD $0x0000020000000100
	QUAD $0x0000040000000300
	QUAD $0x0000060000000500
	LONG $0x00000700; BYTE $0x00
