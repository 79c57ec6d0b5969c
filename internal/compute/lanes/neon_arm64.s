// Made by gen from source/kernels.c; do not edit.

#include "textflag.h"

// Kernels in machine code, in the calling convention of C.
// func neon()
TEXT ·neon(SB), NOSPLIT|NOFRAME, $0-0
	PCALIGN $64

	// copy:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400010b // b.lt .LBB0_3
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB0_2:
	WORD $0xad410520 // ldp q0, q1, [x9, #32]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xacc20923 // ldp q3, q2, [x9], #64
	WORD $0xad010540 // stp q0, q1, [x10, #32]
	WORD $0xac820943 // stp q3, q2, [x10], #64
	WORD $0x54ffff61 // b.ne .LBB0_2
	// .LBB0_3:
	WORD $0xd65f03c0 // ret

	// neg:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400018b // b.lt .LBB1_3
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB1_2:
	WORD $0xad410520 // ldp q0, q1, [x9, #32]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xacc20d22 // ldp q2, q3, [x9], #64
	WORD $0x6ea0f800 // fneg v0.4s, v0.4s
	WORD $0x6ea0f821 // fneg v1.4s, v1.4s
	WORD $0x6ea0f842 // fneg v2.4s, v2.4s
	WORD $0x6ea0f863 // fneg v3.4s, v3.4s
	WORD $0xad010540 // stp q0, q1, [x10, #32]
	WORD $0xac820d42 // stp q2, q3, [x10], #64
	WORD $0x54fffee1 // b.ne .LBB1_2
	// .LBB1_3:
	WORD $0xd65f03c0 // ret

	// abs_:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400018b // b.lt .LBB2_3
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB2_2:
	WORD $0xad410520 // ldp q0, q1, [x9, #32]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xacc20d22 // ldp q2, q3, [x9], #64
	WORD $0x6f047400 // bic v0.4s, #128, lsl #24
	WORD $0x6f047401 // bic v1.4s, #128, lsl #24
	WORD $0x6f047402 // bic v2.4s, #128, lsl #24
	WORD $0x6f047403 // bic v3.4s, #128, lsl #24
	WORD $0xad010540 // stp q0, q1, [x10, #32]
	WORD $0xac820d42 // stp q2, q3, [x10], #64
	WORD $0x54fffee1 // b.ne .LBB2_2
	// .LBB2_3:
	WORD $0xd65f03c0 // ret

	// sqrt_:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x540001ab // b.lt .LBB3_3
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB3_2:
	WORD $0xad400520 // ldp q0, q1, [x9]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xad410923 // ldp q3, q2, [x9, #32]
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x6ea1f800 // fsqrt v0.4s, v0.4s
	WORD $0x6ea1f842 // fsqrt v2.4s, v2.4s
	WORD $0x6ea1f863 // fsqrt v3.4s, v3.4s
	WORD $0x6ea1f821 // fsqrt v1.4s, v1.4s
	WORD $0xad010943 // stp q3, q2, [x10, #32]
	WORD $0xac820540 // stp q0, q1, [x10], #64
	WORD $0x54fffec1 // b.ne .LBB3_2
	// .LBB3_3:
	WORD $0xd65f03c0 // ret

	// rsqrt:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400024b // b.lt .LBB4_3
	WORD $0x4f03f600 // fmov v0.4s, #1.00000000
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB4_2:
	WORD $0xad401121 // ldp q1, q4, [x9]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xad410923 // ldp q3, q2, [x9, #32]
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x6ea1f821 // fsqrt v1.4s, v1.4s
	WORD $0x6ea1f842 // fsqrt v2.4s, v2.4s
	WORD $0x6ea1f863 // fsqrt v3.4s, v3.4s
	WORD $0x6ea1f884 // fsqrt v4.4s, v4.4s
	WORD $0x6e21fc01 // fdiv v1.4s, v0.4s, v1.4s
	WORD $0x6e22fc02 // fdiv v2.4s, v0.4s, v2.4s
	WORD $0x6e23fc03 // fdiv v3.4s, v0.4s, v3.4s
	WORD $0x6e24fc04 // fdiv v4.4s, v0.4s, v4.4s
	WORD $0xad010943 // stp q3, q2, [x10, #32]
	WORD $0xac821141 // stp q1, q4, [x10], #64
	WORD $0x54fffe41 // b.ne .LBB4_2
	// .LBB4_3:
	WORD $0xd65f03c0 // ret

	// exp_:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400174b // b.lt .LBB5_4
	WORD $0xd10183ff // sub sp, sp, #96
	WORD $0x6d023bef // stp d15, d14, [sp, #32]
	WORD $0x6d0333ed // stp d13, d12, [sp, #48]
	WORD $0x6d042beb // stp d11, d10, [sp, #64]
	WORD $0x6d0523e9 // stp d9, d8, [sp, #80]
	WORD $0x52b85a09 // mov w9, #-1026555904
	WORD $0x52a8564a // mov w10, #1118961664
	WORD $0x5295476b // mov w11, #43579
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52a96809 // mov w9, #1262485504
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d23 // dup v3.4s, w9
	WORD $0x52b96809 // mov w9, #-884998144
	WORD $0x5297d1ca // mov w10, #48782
	WORD $0x4e040d22 // dup v2.4s, w9
	WORD $0x528e4009 // mov w9, #29184
	WORD $0x72b6b7ea // movk w10, #46527, lsl #16
	WORD $0x72b7e629 // movk w9, #48945, lsl #16
	WORD $0x4e040d46 // dup v6.4s, w10
	WORD $0x5290fdca // mov w10, #34798
	WORD $0x4e040d25 // dup v5.4s, w9
	WORD $0x5289cf69 // mov w9, #20091
	WORD $0x72a7810a // movk w10, #15368, lsl #16
	WORD $0x72a72a29 // movk w9, #14673, lsl #16
	WORD $0x72a7f70b // movk w11, #16312, lsl #16
	WORD $0x4e040d51 // dup v17.4s, w10
	WORD $0x4e040d27 // dup v7.4s, w9
	WORD $0x529438c9 // mov w9, #41414
	WORD $0x5295556a // mov w10, #43691
	WORD $0x72a756c9 // movk w9, #15030, lsl #16
	WORD $0x4e040d64 // dup v4.4s, w11
	WORD $0x72a7c54a // movk w10, #15914, lsl #16
	WORD $0x4e040d30 // dup v16.4s, w9
	WORD $0x52954f09 // mov w9, #43640
	WORD $0x52b6980b // mov w11, #-1262485504
	WORD $0x72a7a549 // movk w9, #15658, lsl #16
	WORD $0x4f03f612 // fmov v18.4s, #1.00000000
	WORD $0x4e040d54 // dup v20.4s, w10
	WORD $0x4e040d33 // dup v19.4s, w9
	WORD $0x4e040d75 // dup v21.4s, w11
	WORD $0xad0013e2 // stp q2, q4, [sp]
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB5_2:
	WORD $0xad415d36 // ldp q22, q23, [x9, #32]
	WORD $0x4eb11e2a // mov v10.16b, v17.16b
	WORD $0xad406538 // ldp q24, q25, [x9]
	WORD $0x4eb11e2c // mov v12.16b, v17.16b
	WORD $0xad4013e2 // ldp q2, q4, [sp]
	WORD $0x4eb11e2b // mov v11.16b, v17.16b
	WORD $0x6eb6e41a // fcmgt v26.4s, v0.4s, v22.4s
	WORD $0x6eb7e41c // fcmgt v28.4s, v0.4s, v23.4s
	WORD $0x4eb41e8d // mov v13.16b, v20.16b
	WORD $0x6eb8e41b // fcmgt v27.4s, v0.4s, v24.4s
	WORD $0x6eb9e41d // fcmgt v29.4s, v0.4s, v25.4s
	WORD $0x4f0167ee // movi v14.4s, #63, lsl #24
	WORD $0x4f0167ef // movi v15.4s, #63, lsl #24
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x6eba1c16 // bit v22.16b, v0.16b, v26.16b
	WORD $0x6ebc1c17 // bit v23.16b, v0.16b, v28.16b
	WORD $0x4ebb1f7a // mov v26.16b, v27.16b
	WORD $0x4ebd1fbb // mov v27.16b, v29.16b
	WORD $0x6e781c1a // bsl v26.16b, v0.16b, v24.16b
	WORD $0x6ea1e6d8 // fcmgt v24.4s, v22.4s, v1.4s
	WORD $0x6ea1e6fd // fcmgt v29.4s, v23.4s, v1.4s
	WORD $0x6e791c1b // bsl v27.16b, v0.16b, v25.16b
	WORD $0x6ea1e75c // fcmgt v28.4s, v26.4s, v1.4s
	WORD $0x4eb81f19 // mov v25.16b, v24.16b
	WORD $0x4ebd1fb8 // mov v24.16b, v29.16b
	WORD $0x6ea1e77e // fcmgt v30.4s, v27.4s, v1.4s
	WORD $0x4ea31c7d // mov v29.16b, v3.16b
	WORD $0x6e771c38 // bsl v24.16b, v1.16b, v23.16b
	WORD $0x6e761c39 // bsl v25.16b, v1.16b, v22.16b
	WORD $0x4ebc1f97 // mov v23.16b, v28.16b
	WORD $0x4ea31c7c // mov v28.16b, v3.16b
	WORD $0x4ebe1fd6 // mov v22.16b, v30.16b
	WORD $0x6e7a1c37 // bsl v23.16b, v1.16b, v26.16b
	WORD $0x4ea31c7a // mov v26.16b, v3.16b
	WORD $0x4e39cc9d // fmla v29.4s, v4.4s, v25.4s
	WORD $0x6e7b1c36 // bsl v22.16b, v1.16b, v27.16b
	WORD $0x4ea31c7b // mov v27.16b, v3.16b
	WORD $0x4e38cc9c // fmla v28.4s, v4.4s, v24.4s
	WORD $0x4e37cc9a // fmla v26.4s, v4.4s, v23.4s
	WORD $0x4e22d7be // fadd v30.4s, v29.4s, v2.4s
	WORD $0x4e36cc9b // fmla v27.4s, v4.4s, v22.4s
	WORD $0x4e22d79f // fadd v31.4s, v28.4s, v2.4s
	WORD $0x4e22d748 // fadd v8.4s, v26.4s, v2.4s
	WORD $0x4e3eccb9 // fmla v25.4s, v5.4s, v30.4s
	WORD $0x4e22d769 // fadd v9.4s, v27.4s, v2.4s
	WORD $0x4e3fccb8 // fmla v24.4s, v5.4s, v31.4s
	WORD $0x4eb58742 // add v2.4s, v26.4s, v21.4s
	WORD $0x4e28ccb7 // fmla v23.4s, v5.4s, v8.4s
	WORD $0x4e3eccd9 // fmla v25.4s, v6.4s, v30.4s
	WORD $0x4eb01e1e // mov v30.16b, v16.16b
	WORD $0x4e29ccb6 // fmla v22.4s, v5.4s, v9.4s
	WORD $0x4e3fccd8 // fmla v24.4s, v6.4s, v31.4s
	WORD $0x4eb01e1f // mov v31.16b, v16.16b
	WORD $0x4f3f0442 // sshr v2.4s, v2.4s, #1
	WORD $0x4e28ccd7 // fmla v23.4s, v6.4s, v8.4s
	WORD $0x4eb01e08 // mov v8.16b, v16.16b
	WORD $0x4e39ccfe // fmla v30.4s, v7.4s, v25.4s
	WORD $0x4e29ccd6 // fmla v22.4s, v6.4s, v9.4s
	WORD $0x4eb01e09 // mov v9.16b, v16.16b
	WORD $0x6ea2875a // sub v26.4s, v26.4s, v2.4s
	WORD $0x4f375442 // shl v2.4s, v2.4s, #23
	WORD $0x4e38cce8 // fmla v8.4s, v7.4s, v24.4s
	WORD $0x4e37ccff // fmla v31.4s, v7.4s, v23.4s
	WORD $0x4e3ecf2a // fmla v10.4s, v25.4s, v30.4s
	WORD $0x4eb11e3e // mov v30.16b, v17.16b
	WORD $0x4e36cce9 // fmla v9.4s, v7.4s, v22.4s
	WORD $0x6e37dee4 // fmul v4.4s, v23.4s, v23.4s
	WORD $0x4eb28442 // add v2.4s, v2.4s, v18.4s
	WORD $0x4f37575a // shl v26.4s, v26.4s, #23
	WORD $0x4e28cf0b // fmla v11.4s, v24.4s, v8.4s
	WORD $0x4eb31e68 // mov v8.16b, v19.16b
	WORD $0x4e3fceec // fmla v12.4s, v23.4s, v31.4s
	WORD $0x4eb31e7f // mov v31.16b, v19.16b
	WORD $0x4e29cede // fmla v30.4s, v22.4s, v9.4s
	WORD $0x4eb31e69 // mov v9.16b, v19.16b
	WORD $0x4e2acf3f // fmla v31.4s, v25.4s, v10.4s
	WORD $0x4eb31e6a // mov v10.16b, v19.16b
	WORD $0x4e2ccee8 // fmla v8.4s, v23.4s, v12.4s
	WORD $0x4e2bcf09 // fmla v9.4s, v24.4s, v11.4s
	WORD $0x4eb41e8c // mov v12.16b, v20.16b
	WORD $0x4eb41e8b // mov v11.16b, v20.16b
	WORD $0x4e3ececa // fmla v10.4s, v22.4s, v30.4s
	WORD $0x4eb41e9e // mov v30.16b, v20.16b
	WORD $0x4e28ceec // fmla v12.4s, v23.4s, v8.4s
	WORD $0x4e3fcf2b // fmla v11.4s, v25.4s, v31.4s
	WORD $0x4f0167ff // movi v31.4s, #63, lsl #24
	WORD $0x4e29cf1e // fmla v30.4s, v24.4s, v9.4s
	WORD $0x4f0167e8 // movi v8.4s, #63, lsl #24
	WORD $0x4eb587a9 // add v9.4s, v29.4s, v21.4s
	WORD $0x4e2acecd // fmla v13.4s, v22.4s, v10.4s
	WORD $0x4eb5878a // add v10.4s, v28.4s, v21.4s
	WORD $0x4e2cceee // fmla v14.4s, v23.4s, v12.4s
	WORD $0x4e2bcf2f // fmla v15.4s, v25.4s, v11.4s
	WORD $0x6e39df2b // fmul v11.4s, v25.4s, v25.4s
	WORD $0x6e38df0c // fmul v12.4s, v24.4s, v24.4s
	WORD $0x4e3ecf1f // fmla v31.4s, v24.4s, v30.4s
	WORD $0x4eb5877e // add v30.4s, v27.4s, v21.4s
	WORD $0x4e2dcec8 // fmla v8.4s, v22.4s, v13.4s
	WORD $0x6e36decd // fmul v13.4s, v22.4s, v22.4s
	WORD $0x4f3f0529 // sshr v9.4s, v9.4s, #1
	WORD $0x4f3f054a // sshr v10.4s, v10.4s, #1
	WORD $0x4e24cdd7 // fmla v23.4s, v14.4s, v4.4s
	WORD $0x4f3f07c4 // sshr v4.4s, v30.4s, #1
	WORD $0x4e2bcdf9 // fmla v25.4s, v15.4s, v11.4s
	WORD $0x4e2ccff8 // fmla v24.4s, v31.4s, v12.4s
	WORD $0x4f37553e // shl v30.4s, v9.4s, #23
	WORD $0x6ea987bd // sub v29.4s, v29.4s, v9.4s
	WORD $0x4e2dcd16 // fmla v22.4s, v8.4s, v13.4s
	WORD $0x4f37555f // shl v31.4s, v10.4s, #23
	WORD $0x6eaa879c // sub v28.4s, v28.4s, v10.4s
	WORD $0x6ea4877b // sub v27.4s, v27.4s, v4.4s
	WORD $0x4f375484 // shl v4.4s, v4.4s, #23
	WORD $0x4e32d739 // fadd v25.4s, v25.4s, v18.4s
	WORD $0x4e32d6f7 // fadd v23.4s, v23.4s, v18.4s
	WORD $0x4eb287de // add v30.4s, v30.4s, v18.4s
	WORD $0x4e32d718 // fadd v24.4s, v24.4s, v18.4s
	WORD $0x4eb287ff // add v31.4s, v31.4s, v18.4s
	WORD $0x4f3757bd // shl v29.4s, v29.4s, #23
	WORD $0x4e32d6d6 // fadd v22.4s, v22.4s, v18.4s
	WORD $0x4eb28484 // add v4.4s, v4.4s, v18.4s
	WORD $0x4f37579c // shl v28.4s, v28.4s, #23
	WORD $0x4f37577b // shl v27.4s, v27.4s, #23
	WORD $0x6e3edf39 // fmul v25.4s, v25.4s, v30.4s
	WORD $0x6e22dee2 // fmul v2.4s, v23.4s, v2.4s
	WORD $0x4eb287bd // add v29.4s, v29.4s, v18.4s
	WORD $0x6e3fdf18 // fmul v24.4s, v24.4s, v31.4s
	WORD $0x4eb28797 // add v23.4s, v28.4s, v18.4s
	WORD $0x6e24dec4 // fmul v4.4s, v22.4s, v4.4s
	WORD $0x4eb28756 // add v22.4s, v26.4s, v18.4s
	WORD $0x4eb2877a // add v26.4s, v27.4s, v18.4s
	WORD $0x6e3ddf39 // fmul v25.4s, v25.4s, v29.4s
	WORD $0x6e37df17 // fmul v23.4s, v24.4s, v23.4s
	WORD $0x6e36dc42 // fmul v2.4s, v2.4s, v22.4s
	WORD $0x6e3adc84 // fmul v4.4s, v4.4s, v26.4s
	WORD $0xad015d59 // stp q25, q23, [x10, #32]
	WORD $0xac821142 // stp q2, q4, [x10], #64
	WORD $0x54ffeee1 // b.ne .LBB5_2
	WORD $0x6d4523e9 // ldp d9, d8, [sp, #80]
	WORD $0x6d442beb // ldp d11, d10, [sp, #64]
	WORD $0x6d4333ed // ldp d13, d12, [sp, #48]
	WORD $0x6d423bef // ldp d15, d14, [sp, #32]
	WORD $0x910183ff // add sp, sp, #96
	// .LBB5_4:
	WORD $0xd65f03c0 // ret

	// expm1_:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x540029eb // b.lt .LBB6_4
	WORD $0xd10683ff // sub sp, sp, #416
	WORD $0x6d153bef // stp d15, d14, [sp, #336]
	WORD $0x6d1633ed // stp d13, d12, [sp, #352]
	WORD $0x6d172beb // stp d11, d10, [sp, #368]
	WORD $0x6d1823e9 // stp d9, d8, [sp, #384]
	WORD $0xf900cbfd // str x29, [sp, #400]
	WORD $0x5295476a // mov w10, #43579
	WORD $0x52a9680b // mov w11, #1262485504
	WORD $0x52a85409 // mov w9, #1117782016
	WORD $0x72a7f70a // movk w10, #16312, lsl #16
	WORD $0x4e040d60 // dup v0.4s, w11
	WORD $0x4e040d28 // dup v8.4s, w9
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x52b96809 // mov w9, #-884998144
	WORD $0x5289cf6a // mov w10, #20091
	WORD $0x72a72a2a // movk w10, #14673, lsl #16
	WORD $0x52b6980b // mov w11, #-1262485504
	WORD $0xad0587e0 // stp q0, q1, [sp, #176]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x528e4009 // mov w9, #29184
	WORD $0x72b7e629 // movk w9, #48945, lsl #16
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x5297d1c9 // mov w9, #48782
	WORD $0x72b6b7e9 // movk w9, #46527, lsl #16
	WORD $0xad0487e0 // stp q0, q1, [sp, #144]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0x529438c9 // mov w9, #41414
	WORD $0x52954f0a // mov w10, #43640
	WORD $0x3dc027eb // ldr q11, [sp, #144]
	WORD $0x72a756c9 // movk w9, #15030, lsl #16
	WORD $0x72a7a54a // movk w10, #15658, lsl #16
	WORD $0xad0387e0 // stp q0, q1, [sp, #112]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x5290fdc9 // mov w9, #34798
	WORD $0x72a78109 // movk w9, #15368, lsl #16
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52955569 // mov w9, #43691
	WORD $0x72a7c549 // movk w9, #15914, lsl #16
	WORD $0xad0287e0 // stp q0, q1, [sp, #80]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52b85a09 // mov w9, #-1026555904
	WORD $0x52a8564a // mov w10, #1118961664
	WORD $0xad0187e0 // stp q0, q1, [sp, #48]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	WORD $0xad0087e0 // stp q0, q1, [sp, #16]
	WORD $0x4e040d60 // dup v0.4s, w11
	WORD $0x3d8003e0 // str q0, [sp]
	// .LBB6_2:
	WORD $0x4f05f7c2 // fmov v2.4s, #-30.00000000
	WORD $0xad401524 // ldp q4, q5, [x9]
	WORD $0xad411933 // ldp q19, q6, [x9, #32]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x3dc00be1 // ldr q1, [sp, #32]
	WORD $0xad459ff1 // ldp q17, q7, [sp, #176]
	WORD $0x3dc02bf2 // ldr q18, [sp, #160]
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x3d804be4 // str q4, [sp, #288]
	WORD $0x6ea5e440 // fcmgt v0.4s, v2.4s, v5.4s
	WORD $0x6ea6e423 // fcmgt v3.4s, v1.4s, v6.4s
	WORD $0x4ea61cd4 // mov v20.16b, v6.16b
	WORD $0x3d804fe6 // str q6, [sp, #304]
	WORD $0x6eb3e438 // fcmgt v24.4s, v1.4s, v19.4s
	WORD $0x6ea5e439 // fcmgt v25.4s, v1.4s, v5.4s
	WORD $0x6ea4e43c // fcmgt v28.4s, v1.4s, v4.4s
	WORD $0x3d8053e5 // str q5, [sp, #320]
	WORD $0x4eb11e3a // mov v26.16b, v17.16b
	WORD $0x6e651c40 // bsl v0.16b, v2.16b, v5.16b
	WORD $0x6e661c23 // bsl v3.16b, v1.16b, v6.16b
	WORD $0x3dc007e6 // ldr q6, [sp, #16]
	WORD $0x6e731c38 // bsl v24.16b, v1.16b, v19.16b
	WORD $0x4eb91f2e // mov v14.16b, v25.16b
	WORD $0x4eb11e39 // mov v25.16b, v17.16b
	WORD $0x6e641c3c // bsl v28.16b, v1.16b, v4.16b
	WORD $0x6ea8e410 // fcmgt v16.4s, v0.4s, v8.4s
	WORD $0x6ea6e475 // fcmgt v21.4s, v3.4s, v6.4s
	WORD $0x6e651c2e // bsl v14.16b, v1.16b, v5.16b
	WORD $0x6ea6e785 // fcmgt v5.4s, v28.4s, v6.4s
	WORD $0x4eb01e1d // mov v29.16b, v16.16b
	WORD $0x4eb51ea9 // mov v9.16b, v21.16b
	WORD $0x6eb3e450 // fcmgt v16.4s, v2.4s, v19.4s
	WORD $0x4eb11e35 // mov v21.16b, v17.16b
	WORD $0x6e601d1d // bsl v29.16b, v8.16b, v0.16b
	WORD $0x6ea4e440 // fcmgt v0.4s, v2.4s, v4.4s
	WORD $0x6e631cc9 // bsl v9.16b, v6.16b, v3.16b
	WORD $0x4eb11e23 // mov v3.16b, v17.16b
	WORD $0x4eb01e0d // mov v13.16b, v16.16b
	WORD $0x6e641c40 // bsl v0.16b, v2.16b, v4.16b
	WORD $0x4e29cce3 // fmla v3.4s, v7.4s, v9.4s
	WORD $0x4e3dccf5 // fmla v21.4s, v7.4s, v29.4s
	WORD $0x6e731c4d // bsl v13.16b, v2.16b, v19.16b
	WORD $0x6ea6e704 // fcmgt v4.4s, v24.4s, v6.4s
	WORD $0x6ea8e410 // fcmgt v16.4s, v0.4s, v8.4s
	WORD $0x4ea31c76 // mov v22.16b, v3.16b
	WORD $0xad084ff5 // stp q21, q19, [sp, #256]
	WORD $0x3d8037e3 // str q3, [sp, #208]
	WORD $0x6eb4e443 // fcmgt v3.4s, v2.4s, v20.4s
	WORD $0x4e32d6b5 // fadd v21.4s, v21.4s, v18.4s
	WORD $0x6ea8e5af // fcmgt v15.4s, v13.4s, v8.4s
	WORD $0x4e32d6db // fadd v27.4s, v22.4s, v18.4s
	WORD $0xad43dbf7 // ldp q23, q22, [sp, #112]
	WORD $0x4eb01e1f // mov v31.16b, v16.16b
	WORD $0x3dc01bf0 // ldr q16, [sp, #96]
	WORD $0x6e741c43 // bsl v3.16b, v2.16b, v20.16b
	WORD $0x4e35cd7d // fmla v29.4s, v11.4s, v21.4s
	WORD $0x4eb11e34 // mov v20.16b, v17.16b
	WORD $0x4eb01e02 // mov v2.16b, v16.16b
	WORD $0x4eb01e01 // mov v1.16b, v16.16b
	WORD $0x4eb01e0c // mov v12.16b, v16.16b
	WORD $0x6e601d1f // bsl v31.16b, v8.16b, v0.16b
	WORD $0x4e3bcd69 // fmla v9.4s, v11.4s, v27.4s
	WORD $0x6ea6e5c0 // fcmgt v0.4s, v14.4s, v6.4s
	WORD $0x4e35cedd // fmla v29.4s, v22.4s, v21.4s
	WORD $0x4eaf1df5 // mov v21.16b, v15.16b
	WORD $0x4ea41c8f // mov v15.16b, v4.16b
	WORD $0x6ea8e46a // fcmgt v10.4s, v3.4s, v8.4s
	WORD $0x4e3fccf4 // fmla v20.4s, v7.4s, v31.4s
	WORD $0x4e3bcec9 // fmla v9.4s, v22.4s, v27.4s
	WORD $0x4eb01e1b // mov v27.16b, v16.16b
	WORD $0x6e781ccf // bsl v15.16b, v6.16b, v24.16b
	WORD $0x6e6d1d15 // bsl v21.16b, v8.16b, v13.16b
	WORD $0x4ea01c0d // mov v13.16b, v0.16b
	WORD $0x4eb11e20 // mov v0.16b, v17.16b
	WORD $0x4e3dcefb // fmla v27.4s, v23.4s, v29.4s
	WORD $0x6e631d0a // bsl v10.16b, v8.16b, v3.16b
	WORD $0x4eb11e23 // mov v3.16b, v17.16b
	WORD $0x4eb41e98 // mov v24.16b, v20.16b
	WORD $0x3d803ff4 // str q20, [sp, #240]
	WORD $0x4e29cee2 // fmla v2.4s, v23.4s, v9.4s
	WORD $0xad4253f3 // ldp q19, q20, [sp, #64]
	WORD $0x6e6e1ccd // bsl v13.16b, v6.16b, v14.16b
	WORD $0x4ea51cae // mov v14.16b, v5.16b
	WORD $0x4e35ccf9 // fmla v25.4s, v7.4s, v21.4s
	WORD $0x4e2fcce0 // fmla v0.4s, v7.4s, v15.4s
	WORD $0x4e2accfa // fmla v26.4s, v7.4s, v10.4s
	WORD $0x4eb41e84 // mov v4.16b, v20.16b
	WORD $0x4eb41e85 // mov v5.16b, v20.16b
	WORD $0x6e7c1cce // bsl v14.16b, v6.16b, v28.16b
	WORD $0x4e32d706 // fadd v6.4s, v24.4s, v18.4s
	WORD $0x4eb11e38 // mov v24.16b, v17.16b
	WORD $0x4e2dcce3 // fmla v3.4s, v7.4s, v13.4s
	WORD $0x3dc00ffc // ldr q28, [sp, #48]
	WORD $0x4e32d41e // fadd v30.4s, v0.4s, v18.4s
	WORD $0x4e3bcfa4 // fmla v4.4s, v29.4s, v27.4s
	WORD $0x4e22cd25 // fmla v5.4s, v9.4s, v2.4s
	WORD $0x4eb31e62 // mov v2.16b, v19.16b
	WORD $0x3d803bfa // str q26, [sp, #224]
	WORD $0x4eb01e1b // mov v27.16b, v16.16b
	WORD $0x4e2eccf8 // fmla v24.4s, v7.4s, v14.4s
	WORD $0x4e32d747 // fadd v7.4s, v26.4s, v18.4s
	WORD $0x4e32d73a // fadd v26.4s, v25.4s, v18.4s
	WORD $0x4e32d471 // fadd v17.4s, v3.4s, v18.4s
	WORD $0x4e26cd7f // fmla v31.4s, v11.4s, v6.4s
	WORD $0x4e3ecd6f // fmla v15.4s, v11.4s, v30.4s
	WORD $0x4e24cfa2 // fmla v2.4s, v29.4s, v4.4s
	WORD $0x4eb31e64 // mov v4.16b, v19.16b
	WORD $0x4e27cd6a // fmla v10.4s, v11.4s, v7.4s
	WORD $0x4e3acd75 // fmla v21.4s, v11.4s, v26.4s
	WORD $0x4e32d712 // fadd v18.4s, v24.4s, v18.4s
	WORD $0x4e25cd24 // fmla v4.4s, v9.4s, v5.4s
	WORD $0x4ebc1f85 // mov v5.16b, v28.16b
	WORD $0x4e31cd6d // fmla v13.4s, v11.4s, v17.4s
	WORD $0x4e26cedf // fmla v31.4s, v22.4s, v6.4s
	WORD $0x4ebc1f86 // mov v6.16b, v28.16b
	WORD $0x4e3ececf // fmla v15.4s, v22.4s, v30.4s
	WORD $0x4eb41e9e // mov v30.16b, v20.16b
	WORD $0x4e22cfa5 // fmla v5.4s, v29.4s, v2.4s
	WORD $0x4f0167e2 // movi v2.4s, #63, lsl #24
	WORD $0x4e27ceca // fmla v10.4s, v22.4s, v7.4s
	WORD $0x4e3aced5 // fmla v21.4s, v22.4s, v26.4s
	WORD $0x6e3ddfba // fmul v26.4s, v29.4s, v29.4s
	WORD $0x4e32cd6e // fmla v14.4s, v11.4s, v18.4s
	WORD $0x4e24cd26 // fmla v6.4s, v9.4s, v4.4s
	WORD $0x4f0167e4 // movi v4.4s, #63, lsl #24
	WORD $0x4e31cecd // fmla v13.4s, v22.4s, v17.4s
	WORD $0x4e3fceec // fmla v12.4s, v23.4s, v31.4s
	WORD $0x4eb41e87 // mov v7.16b, v20.16b
	WORD $0x6e29dd31 // fmul v17.4s, v9.4s, v9.4s
	WORD $0x4e25cfa2 // fmla v2.4s, v29.4s, v5.4s
	WORD $0x4e2acefb // fmla v27.4s, v23.4s, v10.4s
	WORD $0x4eb41e85 // mov v5.16b, v20.16b
	WORD $0x4e32cece // fmla v14.4s, v22.4s, v18.4s
	WORD $0x4e35cee1 // fmla v1.4s, v23.4s, v21.4s
	WORD $0x4eb01e12 // mov v18.16b, v16.16b
	WORD $0x4e26cd24 // fmla v4.4s, v9.4s, v6.4s
	WORD $0x4eb31e66 // mov v6.16b, v19.16b
	WORD $0x4ebc1f96 // mov v22.16b, v28.16b
	WORD $0x4e2ccfe7 // fmla v7.4s, v31.4s, v12.4s
	WORD $0x4e3acc5d // fmla v29.4s, v2.4s, v26.4s
	WORD $0x4eb01e02 // mov v2.16b, v16.16b
	WORD $0x4eb01e1a // mov v26.16b, v16.16b
	WORD $0x4e3bcd45 // fmla v5.4s, v10.4s, v27.4s
	WORD $0x4eb41e9b // mov v27.16b, v20.16b
	WORD $0x4e2fcef2 // fmla v18.4s, v23.4s, v15.4s
	WORD $0x4e21cebe // fmla v30.4s, v21.4s, v1.4s
	WORD $0x4e31cc89 // fmla v9.4s, v4.4s, v17.4s
	WORD $0x4eb31e71 // mov v17.16b, v19.16b
	WORD $0x4e2dcee2 // fmla v2.4s, v23.4s, v13.4s
	WORD $0x4e2ecefa // fmla v26.4s, v23.4s, v14.4s
	WORD $0x4eb41e90 // mov v16.16b, v20.16b
	WORD $0x4eb31e64 // mov v4.16b, v19.16b
	WORD $0x3dc003f7 // ldr q23, [sp]
	WORD $0x4f03f601 // fmov v1.4s, #1.00000000
	WORD $0x4e27cff1 // fmla v17.4s, v31.4s, v7.4s
	WORD $0x4eb31e67 // mov v7.16b, v19.16b
	WORD $0x4e32cdf0 // fmla v16.4s, v15.4s, v18.4s
	WORD $0x4e3ecea6 // fmla v6.4s, v21.4s, v30.4s
	WORD $0x4ebc1f92 // mov v18.16b, v28.16b
	WORD $0x4e22cdbb // fmla v27.4s, v13.4s, v2.4s
	WORD $0x4eb41e82 // mov v2.16b, v20.16b
	WORD $0x4e25cd44 // fmla v4.4s, v10.4s, v5.4s
	WORD $0x4eb31e74 // mov v20.16b, v19.16b
	WORD $0x4f0167e5 // movi v5.4s, #63, lsl #24
	WORD $0x3dc037fe // ldr q30, [sp, #208]
	WORD $0x4e31cff6 // fmla v22.4s, v31.4s, v17.4s
	WORD $0x4ebc1f91 // mov v17.16b, v28.16b
	WORD $0x4e3acdc2 // fmla v2.4s, v14.4s, v26.4s
	WORD $0x4ebc1f9a // mov v26.16b, v28.16b
	WORD $0x4e30cde7 // fmla v7.4s, v15.4s, v16.4s
	WORD $0x4e3bcdb4 // fmla v20.4s, v13.4s, v27.4s
	WORD $0x4f0167f0 // movi v16.4s, #63, lsl #24
	WORD $0x4e24cd52 // fmla v18.4s, v10.4s, v4.4s
	WORD $0x4ebc1f84 // mov v4.16b, v28.16b
	WORD $0x4f0167fb // movi v27.4s, #63, lsl #24
	WORD $0x4e26ceba // fmla v26.4s, v21.4s, v6.4s
	WORD $0x4ebc1f86 // mov v6.16b, v28.16b
	WORD $0x6e3fdffc // fmul v28.4s, v31.4s, v31.4s
	WORD $0x4e22cdd3 // fmla v19.4s, v14.4s, v2.4s
	WORD $0x4f0167e2 // movi v2.4s, #63, lsl #24
	WORD $0x4e34cdb1 // fmla v17.4s, v13.4s, v20.4s
	WORD $0x4e32cd50 // fmla v16.4s, v10.4s, v18.4s
	WORD $0x6e35deb2 // fmul v18.4s, v21.4s, v21.4s
	WORD $0x4e27cde6 // fmla v6.4s, v15.4s, v7.4s
	WORD $0x4f0167e7 // movi v7.4s, #63, lsl #24
	WORD $0x4f375734 // shl v20.4s, v25.4s, #23
	WORD $0x4e3acea5 // fmla v5.4s, v21.4s, v26.4s
	WORD $0x4f0167fa // movi v26.4s, #63, lsl #24
	WORD $0x4e33cdc4 // fmla v4.4s, v14.4s, v19.4s
	WORD $0x4e36cfe2 // fmla v2.4s, v31.4s, v22.4s
	WORD $0x4eb787d3 // add v19.4s, v30.4s, v23.4s
	WORD $0x4e31cdbb // fmla v27.4s, v13.4s, v17.4s
	WORD $0x6e2add51 // fmul v17.4s, v10.4s, v10.4s
	WORD $0x4f07f616 // fmov v22.4s, #-1.00000000
	WORD $0x4ea18699 // add v25.4s, v20.4s, v1.4s
	WORD $0x6e2dddb4 // fmul v20.4s, v13.4s, v13.4s
	WORD $0x4e26cdfa // fmla v26.4s, v15.4s, v6.4s
	WORD $0x4f3f0673 // sshr v19.4s, v19.4s, #1
	WORD $0x4e32ccb5 // fmla v21.4s, v5.4s, v18.4s
	WORD $0x4e24cdc7 // fmla v7.4s, v14.4s, v4.4s
	WORD $0x4e3ccc5f // fmla v31.4s, v2.4s, v28.4s
	WORD $0x6e2eddc2 // fmul v2.4s, v14.4s, v14.4s
	WORD $0x6e2fdde4 // fmul v4.4s, v15.4s, v15.4s
	WORD $0x4eb78405 // add v5.4s, v0.4s, v23.4s
	WORD $0x4e31ce0a // fmla v10.4s, v16.4s, v17.4s
	WORD $0x4f375666 // shl v6.4s, v19.4s, #23
	WORD $0x4e21d530 // fadd v16.4s, v9.4s, v1.4s
	WORD $0x4e36d73c // fadd v28.4s, v25.4s, v22.4s
	WORD $0x6eb387d2 // sub v18.4s, v30.4s, v19.4s
	WORD $0x4e34cf6d // fmla v13.4s, v27.4s, v20.4s
	WORD $0x4e22ccee // fmla v14.4s, v7.4s, v2.4s
	WORD $0x4eb78702 // add v2.4s, v24.4s, v23.4s
	WORD $0x4f3f04a5 // sshr v5.4s, v5.4s, #1
	WORD $0x4e24cf4f // fmla v15.4s, v26.4s, v4.4s
	WORD $0x4eb78464 // add v4.4s, v3.4s, v23.4s
	WORD $0x4ea184c6 // add v6.4s, v6.4s, v1.4s
	WORD $0xad471ff1 // ldp q17, q7, [sp, #224]
	WORD $0x4e39cebc // fmla v28.4s, v21.4s, v25.4s
	WORD $0x4f3f0442 // sshr v2.4s, v2.4s, #1
	WORD $0x6ea58400 // sub v0.4s, v0.4s, v5.4s
	WORD $0x4f3754a5 // shl v5.4s, v5.4s, #23
	WORD $0x4f3f0484 // sshr v4.4s, v4.4s, #1
	WORD $0x6e26de06 // fmul v6.4s, v16.4s, v6.4s
	WORD $0x3dc043f0 // ldr q16, [sp, #256]
	WORD $0x4f375631 // shl v17.4s, v17.4s, #23
	WORD $0x4e21d5f3 // fadd v19.4s, v15.4s, v1.4s
	WORD $0x4f3754e7 // shl v7.4s, v7.4s, #23
	WORD $0x6ea28714 // sub v20.4s, v24.4s, v2.4s
	WORD $0x4f375442 // shl v2.4s, v2.4s, #23
	WORD $0x4ea184a5 // add v5.4s, v5.4s, v1.4s
	WORD $0x6ea48463 // sub v3.4s, v3.4s, v4.4s
	WORD $0x4f375400 // shl v0.4s, v0.4s, #23
	WORD $0x4f375610 // shl v16.4s, v16.4s, #23
	WORD $0x4ea18631 // add v17.4s, v17.4s, v1.4s
	WORD $0x4f375484 // shl v4.4s, v4.4s, #23
	WORD $0x4e21d5d5 // fadd v21.4s, v14.4s, v1.4s
	WORD $0x4ea184e7 // add v7.4s, v7.4s, v1.4s
	WORD $0x4ea18442 // add v2.4s, v2.4s, v1.4s
	WORD $0x4f375652 // shl v18.4s, v18.4s, #23
	WORD $0x6e25de65 // fmul v5.4s, v19.4s, v5.4s
	WORD $0x4f375693 // shl v19.4s, v20.4s, #23
	WORD $0x4f375463 // shl v3.4s, v3.4s, #23
	WORD $0x4e21d5b8 // fadd v24.4s, v13.4s, v1.4s
	WORD $0x4ea18400 // add v0.4s, v0.4s, v1.4s
	WORD $0x4e36d634 // fadd v20.4s, v17.4s, v22.4s
	WORD $0x4ea18610 // add v16.4s, v16.4s, v1.4s
	WORD $0x4ea18484 // add v4.4s, v4.4s, v1.4s
	WORD $0x6e22dea2 // fmul v2.4s, v21.4s, v2.4s
	WORD $0x4ea18652 // add v18.4s, v18.4s, v1.4s
	WORD $0x4e36d4f5 // fadd v21.4s, v7.4s, v22.4s
	WORD $0x4ea18673 // add v19.4s, v19.4s, v1.4s
	WORD $0x4ea18463 // add v3.4s, v3.4s, v1.4s
	WORD $0x3dc04fe1 // ldr q1, [sp, #304]
	WORD $0x6e20dca0 // fmul v0.4s, v5.4s, v0.4s
	WORD $0x3dc047e5 // ldr q5, [sp, #272]
	WORD $0x6e24df04 // fmul v4.4s, v24.4s, v4.4s
	WORD $0x4e36d618 // fadd v24.4s, v16.4s, v22.4s
	WORD $0x4e31cd54 // fmla v20.4s, v10.4s, v17.4s
	WORD $0x6ea8e431 // fcmgt v17.4s, v1.4s, v8.4s
	WORD $0x3dc04be1 // ldr q1, [sp, #288]
	WORD $0x6ea8e4a5 // fcmgt v5.4s, v5.4s, v8.4s
	WORD $0x4e27cff5 // fmla v21.4s, v31.4s, v7.4s
	WORD $0x6e32dcc6 // fmul v6.4s, v6.4s, v18.4s
	WORD $0x6ea8e427 // fcmgt v7.4s, v1.4s, v8.4s
	WORD $0x3dc053e1 // ldr q1, [sp, #320]
	WORD $0x6e33dc42 // fmul v2.4s, v2.4s, v19.4s
	WORD $0x4e30cfb8 // fmla v24.4s, v29.4s, v16.4s
	WORD $0x6e23dc83 // fmul v3.4s, v4.4s, v3.4s
	WORD $0x6ea8e424 // fcmgt v4.4s, v1.4s, v8.4s
	WORD $0x6ee51f80 // bif v0.16b, v28.16b, v5.16b
	WORD $0x4eb11e25 // mov v5.16b, v17.16b
	WORD $0x6ee71ea2 // bif v2.16b, v21.16b, v7.16b
	WORD $0x6e741cc5 // bsl v5.16b, v6.16b, v20.16b
	WORD $0x6ee41f03 // bif v3.16b, v24.16b, v4.16b
	WORD $0xad011540 // stp q0, q5, [x10, #32]
	WORD $0xac820d42 // stp q2, q3, [x10], #64
	WORD $0x54ffdd81 // b.ne .LBB6_2
	WORD $0x6d5823e9 // ldp d9, d8, [sp, #384]
	WORD $0xf940cbfd // ldr x29, [sp, #400]
	WORD $0x6d572beb // ldp d11, d10, [sp, #368]
	WORD $0x6d5633ed // ldp d13, d12, [sp, #352]
	WORD $0x6d553bef // ldp d15, d14, [sp, #336]
	WORD $0x910683ff // add sp, sp, #416
	// .LBB6_4:
	WORD $0xd65f03c0 // ret

	// log_:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x540032eb // b.lt .LBB7_7
	WORD $0xd104c3ff // sub sp, sp, #304
	WORD $0x6d0e3bef // stp d15, d14, [sp, #224]
	WORD $0x6d0f33ed // stp d13, d12, [sp, #240]
	WORD $0x6d102beb // stp d11, d10, [sp, #256]
	WORD $0x6d1123e9 // stp d9, d8, [sp, #272]
	WORD $0xf90093fd // str x29, [sp, #288]
	WORD $0x52a97009 // mov w9, #1266679808
	WORD $0x529f61aa // mov w10, #64269
	WORD $0x6f044401 // mvni v1.4s, #128, lsl #16
	WORD $0x72b8194a // movk w10, #49354, lsl #16
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52943aa9 // mov w9, #41429
	WORD $0x4e040d4d // dup v13.4s, w10
	WORD $0x528e49aa // mov w10, #29261
	WORD $0x72a7b1a9 // movk w9, #15757, lsl #16
	WORD $0x72b7be2a // movk w10, #48625, lsl #16
	WORD $0x6ea0f82e // fneg v14.4s, v1.4s
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x3d8013e0 // str q0, [sp, #64]
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0x5284d6c9 // mov w9, #9910
	WORD $0x72a7be69 // movk w9, #15859, lsl #16
	WORD $0x5293306a // mov w10, #39299
	WORD $0x52809e6b // mov w11, #1267
	WORD $0x72a7c22a // movk w10, #15889, lsl #16
	WORD $0x72a7e6ab // movk w11, #16181, lsl #16
	WORD $0x6f03d7ec // mvni v12.4s, #127, msl #16
	WORD $0xad0607e0 // stp q0, q1, [sp, #192]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x52943dc9 // mov w9, #41454
	WORD $0x72b7bfa9 // movk w9, #48637, lsl #16
	WORD $0x4e040d42 // dup v2.4s, w10
	WORD $0x4e040d6f // dup v15.4s, w11
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52962e09 // mov w9, #45424
	WORD $0x529a542a // mov w10, #53921
	WORD $0x72b7c549 // movk w9, #48682, lsl #16
	WORD $0x529ffeeb // mov w11, #65527
	WORD $0x72a7c98a // movk w10, #15948, lsl #16
	WORD $0x72b7cfeb // movk w11, #48767, lsl #16
	WORD $0x4f03d7e7 // movi v7.4s, #127, msl #16
	WORD $0x4f07f617 // fmov v23.4s, #-1.00000000
	WORD $0xad0137ee // stp q14, q13, [sp, #32]
	WORD $0xad0507e0 // stp q0, q1, [sp, #160]
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x6f01d7e1 // mvni v1.4s, #63, msl #16
	WORD $0x52955469 // mov w9, #43683
	WORD $0x72a7d549 // movk w9, #16042, lsl #16
	WORD $0xad040be0 // stp q0, q2, [sp, #128]
	WORD $0x4e040d42 // dup v2.4s, w10
	WORD $0x4e040d60 // dup v0.4s, w11
	WORD $0x5297d1ca // mov w10, #48782
	WORD $0x528e400b // mov w11, #29184
	WORD $0x4e040d3c // dup v28.4s, w9
	WORD $0x72a6b7ea // movk w10, #13759, lsl #16
	WORD $0x72a7e62b // movk w11, #16177, lsl #16
	WORD $0xad030be0 // stp q0, q2, [sp, #96]
	WORD $0x6ea0f982 // fneg v2.4s, v12.4s
	WORD $0x6ea0f820 // fneg v0.4s, v1.4s
	WORD $0x4e040d5d // dup v29.4s, w10
	WORD $0x4e040d7e // dup v30.4s, w11
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	WORD $0xad000be0 // stp q0, q2, [sp]
	WORD $0x14000080 // b .LBB7_4
	// .LBB7_2:
	WORD $0x4ead87e4 // add v4.4s, v31.4s, v13.4s
	WORD $0x4ead8541 // add v1.4s, v10.4s, v13.4s
	WORD $0x3dc02ff4 // ldr q20, [sp, #176]
	WORD $0x4ead8522 // add v2.4s, v9.4s, v13.4s
	WORD $0x4ead8503 // add v3.4s, v8.4s, v13.4s
	WORD $0x3dc01bf8 // ldr q24, [sp, #96]
	WORD $0x4eb41e93 // mov v19.16b, v20.16b
	WORD $0x4eb41e92 // mov v18.16b, v20.16b
	WORD $0x4e271c90 // and v16.16b, v4.16b, v7.16b
	WORD $0x4e271c20 // and v0.16b, v1.16b, v7.16b
	WORD $0x4f290484 // sshr v4.4s, v4.4s, #23
	WORD $0x4e271c45 // and v5.16b, v2.16b, v7.16b
	WORD $0x4e271c66 // and v6.16b, v3.16b, v7.16b
	WORD $0x4f290463 // sshr v3.4s, v3.4s, #23
	WORD $0x4f29043b // sshr v27.4s, v1.4s, #23
	WORD $0x4eaf8610 // add v16.4s, v16.4s, v15.4s
	WORD $0x4eaf8400 // add v0.4s, v0.4s, v15.4s
	WORD $0x4e21d881 // scvtf v1.4s, v4.4s
	WORD $0x4eaf84c6 // add v6.4s, v6.4s, v15.4s
	WORD $0x4eaf84a5 // add v5.4s, v5.4s, v15.4s
	WORD $0x4eb81f04 // mov v4.16b, v24.16b
	WORD $0x4e37d60a // fadd v10.4s, v16.4s, v23.4s
	WORD $0xad4647f0 // ldp q16, q17, [sp, #192]
	WORD $0x4e37d41f // fadd v31.4s, v0.4s, v23.4s
	WORD $0x4e37d4a8 // fadd v8.4s, v5.4s, v23.4s
	WORD $0x4e37d4c9 // fadd v9.4s, v6.4s, v23.4s
	WORD $0x4eb01e00 // mov v0.16b, v16.16b
	WORD $0x4eb01e05 // mov v5.16b, v16.16b
	WORD $0x4eb01e06 // mov v6.16b, v16.16b
	WORD $0x4e2ace30 // fmla v16.4s, v17.4s, v10.4s
	WORD $0x4e3fce20 // fmla v0.4s, v17.4s, v31.4s
	WORD $0x4e29ce25 // fmla v5.4s, v17.4s, v9.4s
	WORD $0x4e28ce26 // fmla v6.4s, v17.4s, v8.4s
	WORD $0x4eb41e91 // mov v17.16b, v20.16b
	WORD $0x4e20cff1 // fmla v17.4s, v31.4s, v0.4s
	WORD $0x4eb41e80 // mov v0.16b, v20.16b
	WORD $0x3dc02bf4 // ldr q20, [sp, #160]
	WORD $0x4e25cd33 // fmla v19.4s, v9.4s, v5.4s
	WORD $0x4e26cd12 // fmla v18.4s, v8.4s, v6.4s
	WORD $0x4eb41e85 // mov v5.16b, v20.16b
	WORD $0x4eb41e86 // mov v6.16b, v20.16b
	WORD $0x4e30cd40 // fmla v0.4s, v10.4s, v16.4s
	WORD $0x4eb41e90 // mov v16.16b, v20.16b
	WORD $0x4e31cfe5 // fmla v5.4s, v31.4s, v17.4s
	WORD $0x4eb41e91 // mov v17.16b, v20.16b
	WORD $0x3dc027f4 // ldr q20, [sp, #144]
	WORD $0x4e33cd26 // fmla v6.4s, v9.4s, v19.4s
	WORD $0x4e32cd10 // fmla v16.4s, v8.4s, v18.4s
	WORD $0x4eb41e93 // mov v19.16b, v20.16b
	WORD $0x4eb41e92 // mov v18.16b, v20.16b
	WORD $0x4e20cd51 // fmla v17.4s, v10.4s, v0.4s
	WORD $0x4eb41e80 // mov v0.16b, v20.16b
	WORD $0x4e26cd33 // fmla v19.4s, v9.4s, v6.4s
	WORD $0x4e30cd12 // fmla v18.4s, v8.4s, v16.4s
	WORD $0x4e25cfe0 // fmla v0.4s, v31.4s, v5.4s
	WORD $0x4eb41e85 // mov v5.16b, v20.16b
	WORD $0xad43d3fa // ldp q26, q20, [sp, #112]
	WORD $0x4e31cd45 // fmla v5.4s, v10.4s, v17.4s
	WORD $0x4eb41e90 // mov v16.16b, v20.16b
	WORD $0x4eb41e86 // mov v6.16b, v20.16b
	WORD $0x4eb41e91 // mov v17.16b, v20.16b
	WORD $0x4e20cff4 // fmla v20.4s, v31.4s, v0.4s
	WORD $0x4eba1f55 // mov v21.16b, v26.16b
	WORD $0x4eba1f59 // mov v25.16b, v26.16b
	WORD $0x4eba1f56 // mov v22.16b, v26.16b
	WORD $0x4eba1f40 // mov v0.16b, v26.16b
	WORD $0x4f29045a // sshr v26.4s, v2.4s, #23
	WORD $0x4e33cd30 // fmla v16.4s, v9.4s, v19.4s
	WORD $0x4e32cd11 // fmla v17.4s, v8.4s, v18.4s
	WORD $0x4e21d862 // scvtf v2.4s, v3.4s
	WORD $0x4e25cd46 // fmla v6.4s, v10.4s, v5.4s
	WORD $0x4eb81f05 // mov v5.16b, v24.16b
	WORD $0x4e21db63 // scvtf v3.4s, v27.4s
	WORD $0x4e34cff5 // fmla v21.4s, v31.4s, v20.4s
	WORD $0x4e21db54 // scvtf v20.4s, v26.4s
	WORD $0x4eb81f12 // mov v18.16b, v24.16b
	WORD $0x4eb81f13 // mov v19.16b, v24.16b
	WORD $0x6e2add5a // fmul v26.4s, v10.4s, v10.4s
	WORD $0x6e3fdffb // fmul v27.4s, v31.4s, v31.4s
	WORD $0x4e30cd39 // fmla v25.4s, v9.4s, v16.4s
	WORD $0x4e31cd16 // fmla v22.4s, v8.4s, v17.4s
	WORD $0x4ebc1f91 // mov v17.16b, v28.16b
	WORD $0x4e26cd40 // fmla v0.4s, v10.4s, v6.4s
	WORD $0x4ebc1f86 // mov v6.16b, v28.16b
	WORD $0x4f0567f8 // movi v24.4s, #191, lsl #24
	WORD $0x4e35cfe4 // fmla v4.4s, v31.4s, v21.4s
	WORD $0x6e3ddc35 // fmul v21.4s, v1.4s, v29.4s
	WORD $0x6e3dde8b // fmul v11.4s, v20.4s, v29.4s
	WORD $0x4ebc1f90 // mov v16.16b, v28.16b
	WORD $0x4e39cd25 // fmla v5.4s, v9.4s, v25.4s
	WORD $0x4e36cd13 // fmla v19.4s, v8.4s, v22.4s
	WORD $0x6e3ddc56 // fmul v22.4s, v2.4s, v29.4s
	WORD $0x6e29dd39 // fmul v25.4s, v9.4s, v9.4s
	WORD $0x4e20cd52 // fmla v18.4s, v10.4s, v0.4s
	WORD $0x6e3ddc60 // fmul v0.4s, v3.4s, v29.4s
	WORD $0x4e24cfe6 // fmla v6.4s, v31.4s, v4.4s
	WORD $0x6e28dd04 // fmul v4.4s, v8.4s, v8.4s
	WORD $0x4e3acf15 // fmla v21.4s, v24.4s, v26.4s
	WORD $0x4e25cd31 // fmla v17.4s, v9.4s, v5.4s
	WORD $0x4ebc1f85 // mov v5.16b, v28.16b
	WORD $0x4e33cd10 // fmla v16.4s, v8.4s, v19.4s
	WORD $0x4e39cf16 // fmla v22.4s, v24.4s, v25.4s
	WORD $0x6e3add53 // fmul v19.4s, v10.4s, v26.4s
	WORD $0x4e3bcf00 // fmla v0.4s, v24.4s, v27.4s
	WORD $0x4e24cf0b // fmla v11.4s, v24.4s, v4.4s
	WORD $0x6e24dd04 // fmul v4.4s, v8.4s, v4.4s
	WORD $0x4e32cd45 // fmla v5.4s, v10.4s, v18.4s
	WORD $0x6e39dd32 // fmul v18.4s, v9.4s, v25.4s
	WORD $0x6e3bdff9 // fmul v25.4s, v31.4s, v27.4s
	WORD $0x4e24ce0b // fmla v11.4s, v16.4s, v4.4s
	WORD $0x4e33ccb5 // fmla v21.4s, v5.4s, v19.4s
	WORD $0x4e32ce36 // fmla v22.4s, v17.4s, v18.4s
	WORD $0x4e39ccc0 // fmla v0.4s, v6.4s, v25.4s
	WORD $0x4e2bd519 // fadd v25.4s, v8.4s, v11.4s
	WORD $0x4e36d53b // fadd v27.4s, v9.4s, v22.4s
	WORD $0x4e35d550 // fadd v16.4s, v10.4s, v21.4s
	WORD $0x4e20d7e4 // fadd v4.4s, v31.4s, v0.4s
	WORD $0x4e34cfd9 // fmla v25.4s, v30.4s, v20.4s
	WORD $0x4e21cfd0 // fmla v16.4s, v30.4s, v1.4s
	WORD $0x4e22cfdb // fmla v27.4s, v30.4s, v2.4s
	WORD $0x4e23cfc4 // fmla v4.4s, v30.4s, v3.4s
	// .LBB7_3:
	WORD $0xad00415b // stp q27, q16, [x10]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x91010129 // add x9, x9, #64
	WORD $0xad011159 // stp q25, q4, [x10, #32]
	WORD $0x9101014a // add x10, x10, #64
	WORD $0x54001a40 // b.eq .LBB7_6
	// .LBB7_4:
	WORD $0xad40a53f // ldp q31, q9, [x9, #16]
	WORD $0x3dc00d2a // ldr q10, [x9, #48]
	WORD $0x3dc00128 // ldr q8, [x9]
	WORD $0x4eac8542 // add v2.4s, v10.4s, v12.4s
	WORD $0x6eaa85db // sub v27.4s, v14.4s, v10.4s
	WORD $0x4eac87e1 // add v1.4s, v31.4s, v12.4s
	WORD $0x4eac8503 // add v3.4s, v8.4s, v12.4s
	WORD $0x4eac8524 // add v4.4s, v9.4s, v12.4s
	WORD $0x6ea985d0 // sub v16.4s, v14.4s, v9.4s
	WORD $0x6ebf85d9 // sub v25.4s, v14.4s, v31.4s
	WORD $0x6ea885cb // sub v11.4s, v14.4s, v8.4s
	WORD $0x4ebb1c42 // orr v2.16b, v2.16b, v27.16b
	WORD $0x4eb01c84 // orr v4.16b, v4.16b, v16.16b
	WORD $0x4eab1c63 // orr v3.16b, v3.16b, v11.16b
	WORD $0x4eb91c21 // orr v1.16b, v1.16b, v25.16b
	WORD $0x4ea21c21 // orr v1.16b, v1.16b, v2.16b
	WORD $0x4ea41c62 // orr v2.16b, v3.16b, v4.16b
	WORD $0x4ea11c41 // orr v1.16b, v2.16b, v1.16b
	WORD $0x6e014022 // ext v2.16b, v1.16b, v1.16b, #8
	WORD $0x0ea21c21 // orr v1.8b, v1.8b, v2.8b
	WORD $0x9e66002b // fmov x11, d1
	WORD $0xd360fd6c // lsr x12, x11, #32
	WORD $0x2a0c016b // orr w11, w11, w12
	WORD $0x36ffed4b // tbz w11, #31, .LBB7_2
	WORD $0x4f044400 // movi v0.4s, #128, lsl #16
	WORD $0x3dc013e5 // ldr q5, [sp, #64]
	WORD $0x6e25dfe3 // fmul v3.4s, v31.4s, v5.4s
	WORD $0x6e25dd50 // fmul v16.4s, v10.4s, v5.4s
	WORD $0x6e25dd39 // fmul v25.4s, v9.4s, v5.4s
	WORD $0x6e25dd1b // fmul v27.4s, v8.4s, v5.4s
	WORD $0xad461be5 // ldp q5, q6, [sp, #192]
	WORD $0x6ebfe402 // fcmgt v2.4s, v0.4s, v31.4s
	WORD $0x6eaae404 // fcmgt v4.4s, v0.4s, v10.4s
	WORD $0x6ea9e401 // fcmgt v1.4s, v0.4s, v9.4s
	WORD $0x6ea8e400 // fcmgt v0.4s, v0.4s, v8.4s
	WORD $0x4ea51cb2 // mov v18.16b, v5.16b
	WORD $0x4ea51cba // mov v26.16b, v5.16b
	WORD $0x4ea11c2b // mov v11.16b, v1.16b
	WORD $0x6ee21fe3 // bif v3.16b, v31.16b, v2.16b
	WORD $0x6ee41d50 // bif v16.16b, v10.16b, v4.16b
	WORD $0x4ea01c0c // mov v12.16b, v0.16b
	WORD $0x3d8017e0 // str q0, [sp, #80]
	WORD $0x6e691f2b // bsl v11.16b, v25.16b, v9.16b
	WORD $0x6e681f6c // bsl v12.16b, v27.16b, v8.16b
	WORD $0x4ead8479 // add v25.4s, v3.4s, v13.4s
	WORD $0x4ead8610 // add v16.4s, v16.4s, v13.4s
	WORD $0x4ead857b // add v27.4s, v11.4s, v13.4s
	WORD $0x4e271f2b // and v11.16b, v25.16b, v7.16b
	WORD $0x4f290739 // sshr v25.4s, v25.4s, #23
	WORD $0x4ead8583 // add v3.4s, v12.4s, v13.4s
	WORD $0x4e271e0c // and v12.16b, v16.16b, v7.16b
	WORD $0x4f290614 // sshr v20.4s, v16.4s, #23
	WORD $0x4e271f6d // and v13.16b, v27.16b, v7.16b
	WORD $0x4eaf856b // add v11.4s, v11.4s, v15.4s
	WORD $0x4e21db39 // scvtf v25.4s, v25.4s
	WORD $0x4e271c6e // and v14.16b, v3.16b, v7.16b
	WORD $0x4eaf858c // add v12.4s, v12.4s, v15.4s
	WORD $0x3dc02fe7 // ldr q7, [sp, #176]
	WORD $0x4e21da94 // scvtf v20.4s, v20.4s
	WORD $0x4f290463 // sshr v3.4s, v3.4s, #23
	WORD $0x4eaf85a0 // add v0.4s, v13.4s, v15.4s
	WORD $0x4e37d56b // fadd v11.4s, v11.4s, v23.4s
	WORD $0x4ea71cf3 // mov v19.16b, v7.16b
	WORD $0x4eaf85ce // add v14.4s, v14.4s, v15.4s
	WORD $0x4e37d58d // fadd v13.4s, v12.4s, v23.4s
	WORD $0x4e21d871 // scvtf v17.4s, v3.4s
	WORD $0x4e37d40c // fadd v12.4s, v0.4s, v23.4s
	WORD $0x4ea51ca0 // mov v0.16b, v5.16b
	WORD $0x4e37d5ce // fadd v14.4s, v14.4s, v23.4s
	WORD $0x4eaf1df7 // mov v23.16b, v15.16b
	WORD $0x4e2dccd2 // fmla v18.4s, v6.4s, v13.4s
	WORD $0x4e2bccc0 // fmla v0.4s, v6.4s, v11.4s
	WORD $0x4e2cccda // fmla v26.4s, v6.4s, v12.4s
	WORD $0x4e2eccc5 // fmla v5.4s, v6.4s, v14.4s
	WORD $0x4ea71ce6 // mov v6.16b, v7.16b
	WORD $0x4e20cd73 // fmla v19.4s, v11.4s, v0.4s
	WORD $0x4ea71ce0 // mov v0.16b, v7.16b
	WORD $0x4e32cda6 // fmla v6.4s, v13.4s, v18.4s
	WORD $0x4ea71cf2 // mov v18.16b, v7.16b
	WORD $0xad449ff5 // ldp q21, q7, [sp, #144]
	WORD $0x4e3acd80 // fmla v0.4s, v12.4s, v26.4s
	WORD $0x4e25cdd2 // fmla v18.4s, v14.4s, v5.4s
	WORD $0x4ea71cfa // mov v26.16b, v7.16b
	WORD $0x4ea71ce5 // mov v5.16b, v7.16b
	WORD $0x4e33cd7a // fmla v26.4s, v11.4s, v19.4s
	WORD $0x4ea71cf3 // mov v19.16b, v7.16b
	WORD $0x4e26cda5 // fmla v5.4s, v13.4s, v6.4s
	WORD $0x4ea71ce6 // mov v6.16b, v7.16b
	WORD $0x3dc023e7 // ldr q7, [sp, #128]
	WORD $0x4e20cd93 // fmla v19.4s, v12.4s, v0.4s
	WORD $0x4eb51ea0 // mov v0.16b, v21.16b
	WORD $0x4ea71cf6 // mov v22.16b, v7.16b
	WORD $0x4e32cdc6 // fmla v6.4s, v14.4s, v18.4s
	WORD $0x4eb51eb2 // mov v18.16b, v21.16b
	WORD $0x4ea71cef // mov v15.16b, v7.16b
	WORD $0x4e3acd60 // fmla v0.4s, v11.4s, v26.4s
	WORD $0x4eb51eba // mov v26.16b, v21.16b
	WORD $0x4e25cdb2 // fmla v18.4s, v13.4s, v5.4s
	WORD $0x4e33cd95 // fmla v21.4s, v12.4s, v19.4s
	WORD $0x4ea71ce5 // mov v5.16b, v7.16b
	WORD $0x4ea71cf3 // mov v19.16b, v7.16b
	WORD $0xad431ff8 // ldp q24, q7, [sp, #96]
	WORD $0x4e26cdda // fmla v26.4s, v14.4s, v6.4s
	WORD $0x4e20cd6f // fmla v15.4s, v11.4s, v0.4s
	WORD $0x4ea71ce6 // mov v6.16b, v7.16b
	WORD $0x4ea71ce0 // mov v0.16b, v7.16b
	WORD $0x4e32cda5 // fmla v5.4s, v13.4s, v18.4s
	WORD $0x4ea71cf2 // mov v18.16b, v7.16b
	WORD $0x4e35cd96 // fmla v22.4s, v12.4s, v21.4s
	WORD $0x4ea71cf5 // mov v21.16b, v7.16b
	WORD $0x4f01f707 // fmov v7.4s, #24.00000000
	WORD $0x4e3acdd3 // fmla v19.4s, v14.4s, v26.4s
	WORD $0x4f29077a // sshr v26.4s, v27.4s, #23
	WORD $0x4e2fcd66 // fmla v6.4s, v11.4s, v15.4s
	WORD $0x4eb81f1b // mov v27.16b, v24.16b
	WORD $0x4eb81f10 // mov v16.16b, v24.16b
	WORD $0x4e25cdb5 // fmla v21.4s, v13.4s, v5.4s
	WORD $0x4ebc1f85 // mov v5.16b, v28.16b
	WORD $0x4e21db5a // scvtf v26.4s, v26.4s
	WORD $0x4e36cd92 // fmla v18.4s, v12.4s, v22.4s
	WORD $0x4eb81f16 // mov v22.16b, v24.16b
	WORD $0x4e271c42 // and v2.16b, v2.16b, v7.16b
	WORD $0x4e271c84 // and v4.16b, v4.16b, v7.16b
	WORD $0x4e271c2f // and v15.16b, v1.16b, v7.16b
	WORD $0x4e33cdc0 // fmla v0.4s, v14.4s, v19.4s
	WORD $0x6e2cdd93 // fmul v19.4s, v12.4s, v12.4s
	WORD $0x4e35cdb0 // fmla v16.4s, v13.4s, v21.4s
	WORD $0x6e2eddd5 // fmul v21.4s, v14.4s, v14.4s
	WORD $0x4ea2d721 // fsub v1.4s, v25.4s, v2.4s
	WORD $0x3dc017e2 // ldr q2, [sp, #80]
	WORD $0x4ea4d684 // fsub v4.4s, v20.4s, v4.4s
	WORD $0x4eafd743 // fsub v3.4s, v26.4s, v15.4s
	WORD $0x4eb81f19 // mov v25.16b, v24.16b
	WORD $0x4e32cd9b // fmla v27.4s, v12.4s, v18.4s
	WORD $0x4e271c42 // and v2.16b, v2.16b, v7.16b
	WORD $0x4e20cdd6 // fmla v22.4s, v14.4s, v0.4s
	WORD $0x4f0567f8 // movi v24.4s, #191, lsl #24
	WORD $0x4ebc1f94 // mov v20.16b, v28.16b
	WORD $0x4f03d7e7 // movi v7.4s, #127, msl #16
	WORD $0x4eb71eef // mov v15.16b, v23.16b
	WORD $0x4e26cd79 // fmla v25.4s, v11.4s, v6.4s
	WORD $0x6e2ddda6 // fmul v6.4s, v13.4s, v13.4s
	WORD $0x6e3ddc32 // fmul v18.4s, v1.4s, v29.4s
	WORD $0x4ea2d622 // fsub v2.4s, v17.4s, v2.4s
	WORD $0x6e2bdd71 // fmul v17.4s, v11.4s, v11.4s
	WORD $0x6e3ddc9a // fmul v26.4s, v4.4s, v29.4s
	WORD $0x6e3ddc60 // fmul v0.4s, v3.4s, v29.4s
	WORD $0x4e3bcd85 // fmla v5.4s, v12.4s, v27.4s
	WORD $0x4ebc1f9b // mov v27.16b, v28.16b
	WORD $0x4f07f617 // fmov v23.4s, #-1.00000000
	WORD $0x4e39cd74 // fmla v20.4s, v11.4s, v25.4s
	WORD $0x4e31cf12 // fmla v18.4s, v24.4s, v17.4s
	WORD $0x6e31dd71 // fmul v17.4s, v11.4s, v17.4s
	WORD $0x4e26cf1a // fmla v26.4s, v24.4s, v6.4s
	WORD $0x6e26dda6 // fmul v6.4s, v13.4s, v6.4s
	WORD $0x4e30cdbb // fmla v27.4s, v13.4s, v16.4s
	WORD $0x4e33cf00 // fmla v0.4s, v24.4s, v19.4s
	WORD $0x6e33dd93 // fmul v19.4s, v12.4s, v19.4s
	WORD $0x6e3ddc59 // fmul v25.4s, v2.4s, v29.4s
	WORD $0x4ebc1f90 // mov v16.16b, v28.16b
	WORD $0x4e31ce92 // fmla v18.4s, v20.4s, v17.4s
	WORD $0x3dc007f1 // ldr q17, [sp, #16]
	WORD $0x4e26cf7a // fmla v26.4s, v27.4s, v6.4s
	WORD $0x4e36cdd0 // fmla v16.4s, v14.4s, v22.4s
	WORD $0x4e33cca0 // fmla v0.4s, v5.4s, v19.4s
	WORD $0x4e35cf19 // fmla v25.4s, v24.4s, v21.4s
	WORD $0x6e35ddd5 // fmul v21.4s, v14.4s, v21.4s
	WORD $0x4e32d565 // fadd v5.4s, v11.4s, v18.4s
	WORD $0x3dc003f2 // ldr q18, [sp]
	WORD $0x4e3ad5a6 // fadd v6.4s, v13.4s, v26.4s
	WORD $0x4e20d580 // fadd v0.4s, v12.4s, v0.4s
	WORD $0x4e35ce19 // fmla v25.4s, v16.4s, v21.4s
	WORD $0x6f03d7ec // mvni v12.4s, #127, msl #16
	WORD $0x4e21cfc5 // fmla v5.4s, v30.4s, v1.4s
	WORD $0x4e31e541 // fcmeq v1.4s, v10.4s, v17.4s
	WORD $0x4e24cfc6 // fmla v6.4s, v30.4s, v4.4s
	WORD $0x4e31e7e4 // fcmeq v4.4s, v31.4s, v17.4s
	WORD $0x4e23cfc0 // fmla v0.4s, v30.4s, v3.4s
	WORD $0x4e31e523 // fcmeq v3.4s, v9.4s, v17.4s
	WORD $0x4e39d5d0 // fadd v16.4s, v14.4s, v25.4s
	WORD $0xad4137ee // ldp q14, q13, [sp, #32]
	WORD $0x6e661e21 // bsl v1.16b, v17.16b, v6.16b
	WORD $0x4ea0dbe6 // fcmeq v6.4s, v31.4s, #0.0
	WORD $0x6e651e24 // bsl v4.16b, v17.16b, v5.16b
	WORD $0x6ea31e20 // bit v0.16b, v17.16b, v3.16b
	WORD $0x4ea0d943 // fcmeq v3.4s, v10.4s, #0.0
	WORD $0x4e22cfd0 // fmla v16.4s, v30.4s, v2.4s
	WORD $0x4e31e502 // fcmeq v2.4s, v8.4s, v17.4s
	WORD $0x4ea0d925 // fcmeq v5.4s, v9.4s, #0.0
	WORD $0x6ea31d81 // bit v1.16b, v12.16b, v3.16b
	WORD $0x4ea61cc3 // mov v3.16b, v6.16b
	WORD $0x6ea0c926 // fcmge v6.4s, v9.4s, #0.0
	WORD $0x6e701e22 // bsl v2.16b, v17.16b, v16.16b
	WORD $0x4ea0d910 // fcmeq v16.4s, v8.4s, #0.0
	WORD $0x6ea51d80 // bit v0.16b, v12.16b, v5.16b
	WORD $0x6ea0c945 // fcmge v5.4s, v10.4s, #0.0
	WORD $0x6ea0c911 // fcmge v17.4s, v8.4s, #0.0
	WORD $0x6e641d83 // bsl v3.16b, v12.16b, v4.16b
	WORD $0x6ea0cbe4 // fcmge v4.4s, v31.4s, #0.0
	WORD $0x4ea61cd9 // mov v25.16b, v6.16b
	WORD $0x6eb01d82 // bit v2.16b, v12.16b, v16.16b
	WORD $0x4eb11e3b // mov v27.16b, v17.16b
	WORD $0x4ea41c90 // mov v16.16b, v4.16b
	WORD $0x4ea51ca4 // mov v4.16b, v5.16b
	WORD $0x6e721c19 // bsl v25.16b, v0.16b, v18.16b
	WORD $0x6e721c5b // bsl v27.16b, v2.16b, v18.16b
	WORD $0x6e721c70 // bsl v16.16b, v3.16b, v18.16b
	WORD $0x6e721c24 // bsl v4.16b, v1.16b, v18.16b
	WORD $0x17ffff2a // b .LBB7_3
	// .LBB7_6:
	WORD $0x6d5123e9 // ldp d9, d8, [sp, #272]
	WORD $0xf94093fd // ldr x29, [sp, #288]
	WORD $0x6d502beb // ldp d11, d10, [sp, #256]
	WORD $0x6d4f33ed // ldp d13, d12, [sp, #240]
	WORD $0x6d4e3bef // ldp d15, d14, [sp, #224]
	WORD $0x9104c3ff // add sp, sp, #304
	// .LBB7_7:
	WORD $0xd65f03c0 // ret

	// log1p_:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x540023ab // b.lt .LBB8_4
	WORD $0xd10583ff // sub sp, sp, #352
	WORD $0x6d113bef // stp d15, d14, [sp, #272]
	WORD $0x6d1233ed // stp d13, d12, [sp, #288]
	WORD $0x6d132beb // stp d11, d10, [sp, #304]
	WORD $0x6d1423e9 // stp d9, d8, [sp, #320]
	WORD $0xf900abfd // str x29, [sp, #336]
	WORD $0x529f61aa // mov w10, #64269
	WORD $0x52a97009 // mov w9, #1266679808
	WORD $0x529ffeeb // mov w11, #65527
	WORD $0x72b8194a // movk w10, #49354, lsl #16
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x52809e69 // mov w9, #1267
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0x72a7e6a9 // movk w9, #16181, lsl #16
	WORD $0x52943dca // mov w10, #41454
	WORD $0x72b7bfaa // movk w10, #48637, lsl #16
	WORD $0x72b7cfeb // movk w11, #48767, lsl #16
	WORD $0xad0687e0 // stp q0, q1, [sp, #208]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x52943aa9 // mov w9, #41429
	WORD $0x72a7b1a9 // movk w9, #15757, lsl #16
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x528e49a9 // mov w9, #29261
	WORD $0x72b7be29 // movk w9, #48625, lsl #16
	WORD $0xad0587e0 // stp q0, q1, [sp, #176]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x5284d6c9 // mov w9, #9910
	WORD $0x72a7be69 // movk w9, #15859, lsl #16
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52933069 // mov w9, #39299
	WORD $0x72a7c229 // movk w9, #15889, lsl #16
	WORD $0xad0487e0 // stp q0, q1, [sp, #144]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52962e09 // mov w9, #45424
	WORD $0x529a542a // mov w10, #53921
	WORD $0x72b7c549 // movk w9, #48682, lsl #16
	WORD $0x72a7c98a // movk w10, #15948, lsl #16
	WORD $0xad0387e0 // stp q0, q1, [sp, #112]
	WORD $0x6f01d7e0 // mvni v0.4s, #63, msl #16
	WORD $0x4e040d23 // dup v3.4s, w9
	WORD $0x4e040d42 // dup v2.4s, w10
	WORD $0x6f03d7e1 // mvni v1.4s, #127, msl #16
	WORD $0x52955469 // mov w9, #43683
	WORD $0x5297d1ca // mov w10, #48782
	WORD $0x72a7d549 // movk w9, #16042, lsl #16
	WORD $0x6ea0f800 // fneg v0.4s, v0.4s
	WORD $0x72a6b7ea // movk w10, #13759, lsl #16
	WORD $0xad028fe2 // stp q2, q3, [sp, #80]
	WORD $0x4e040d62 // dup v2.4s, w11
	WORD $0x6ea0f83e // fneg v30.4s, v1.4s
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x528e400b // mov w11, #29184
	WORD $0x72a7e62b // movk w11, #16177, lsl #16
	WORD $0xad018be0 // stp q0, q2, [sp, #48]
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	WORD $0xad0087e0 // stp q0, q1, [sp, #16]
	WORD $0x4e040d60 // dup v0.4s, w11
	WORD $0x3d8003e0 // str q0, [sp]
	// .LBB8_2:
	WORD $0x4f03f600 // fmov v0.4s, #1.00000000
	WORD $0xad411121 // ldp q1, q4, [x9, #32]
	WORD $0xad4697f1 // ldp q17, q5, [sp, #208]
	WORD $0x4f07f613 // fmov v19.4s, #-1.00000000
	WORD $0xad45cbfb // ldp q27, q18, [sp, #176]
	WORD $0x4f07f61a // fmov v26.4s, #-1.00000000
	WORD $0x3d803fe1 // str q1, [sp, #240]
	WORD $0xad44aff8 // ldp q24, q11, [sp, #144]
	WORD $0x4e20d429 // fadd v9.4s, v1.4s, v0.4s
	WORD $0xad400535 // ldp q21, q1, [x9]
	WORD $0x4e20d48a // fadd v10.4s, v4.4s, v0.4s
	WORD $0x3dc023fd // ldr q29, [sp, #128]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x4eab1d74 // mov v20.16b, v11.16b
	WORD $0x4eb81f0c // mov v12.16b, v24.16b
	WORD $0x4eb81f17 // mov v23.16b, v24.16b
	WORD $0x4e20d6a8 // fadd v8.4s, v21.4s, v0.4s
	WORD $0x4e20d43f // fadd v31.4s, v1.4s, v0.4s
	WORD $0x4f044400 // movi v0.4s, #128, lsl #16
	WORD $0x3d8043e1 // str q1, [sp, #256]
	WORD $0x6e25dd21 // fmul v1.4s, v9.4s, v5.4s
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x6e25dd43 // fmul v3.4s, v10.4s, v5.4s
	WORD $0x4e3ad556 // fadd v22.4s, v10.4s, v26.4s
	WORD $0x6eaae406 // fcmgt v6.4s, v0.4s, v10.4s
	WORD $0x6ea9e40f // fcmgt v15.4s, v0.4s, v9.4s
	WORD $0x6ea8e40d // fcmgt v13.4s, v0.4s, v8.4s
	WORD $0x6e25dd02 // fmul v2.4s, v8.4s, v5.4s
	WORD $0x6ebfe400 // fcmgt v0.4s, v0.4s, v31.4s
	WORD $0x6e25dfe5 // fmul v5.4s, v31.4s, v5.4s
	WORD $0x4eb6d496 // fsub v22.4s, v4.4s, v22.4s
	WORD $0x4e3ad504 // fadd v4.4s, v8.4s, v26.4s
	WORD $0x4ea61cd0 // mov v16.16b, v6.16b
	WORD $0x6eef1d21 // bif v1.16b, v9.16b, v15.16b
	WORD $0x6eed1d02 // bif v2.16b, v8.16b, v13.16b
	WORD $0x6ee01fe5 // bif v5.16b, v31.16b, v0.16b
	WORD $0x4ea4d6a4 // fsub v4.4s, v21.4s, v4.4s
	WORD $0x3dc01bf5 // ldr q21, [sp, #96]
	WORD $0x6e6a1c70 // bsl v16.16b, v3.16b, v10.16b
	WORD $0x4eb18427 // add v7.4s, v1.4s, v17.4s
	WORD $0x4eb51ebc // mov v28.16b, v21.16b
	WORD $0x4eb18443 // add v3.4s, v2.4s, v17.4s
	WORD $0x4eb184b9 // add v25.4s, v5.4s, v17.4s
	WORD $0x6e28fc84 // fdiv v4.4s, v4.4s, v8.4s
	WORD $0x4eb18610 // add v16.4s, v16.4s, v17.4s
	WORD $0x4f03d7f1 // movi v17.4s, #127, msl #16
	WORD $0x4e311c61 // and v1.16b, v3.16b, v17.16b
	WORD $0x4e311ce2 // and v2.16b, v7.16b, v17.16b
	WORD $0x4e311e05 // and v5.16b, v16.16b, v17.16b
	WORD $0x4e311f31 // and v17.16b, v25.16b, v17.16b
	WORD $0x4f290610 // sshr v16.4s, v16.4s, #23
	WORD $0x4f2904e7 // sshr v7.4s, v7.4s, #23
	WORD $0x4f290463 // sshr v3.4s, v3.4s, #23
	WORD $0x4f290739 // sshr v25.4s, v25.4s, #23
	WORD $0x4eb28421 // add v1.4s, v1.4s, v18.4s
	WORD $0x4eb28442 // add v2.4s, v2.4s, v18.4s
	WORD $0x4eb284a5 // add v5.4s, v5.4s, v18.4s
	WORD $0x4eb28632 // add v18.4s, v17.4s, v18.4s
	WORD $0x4eab1d71 // mov v17.16b, v11.16b
	WORD $0x4e21da10 // scvtf v16.4s, v16.4s
	WORD $0x4e21d8e7 // scvtf v7.4s, v7.4s
	WORD $0x4e21d863 // scvtf v3.4s, v3.4s
	WORD $0x4e21db39 // scvtf v25.4s, v25.4s
	WORD $0x4e33d42e // fadd v14.4s, v1.4s, v19.4s
	WORD $0x4e33d442 // fadd v2.4s, v2.4s, v19.4s
	WORD $0x4e33d4a1 // fadd v1.4s, v5.4s, v19.4s
	WORD $0x4e33d645 // fadd v5.4s, v18.4s, v19.4s
	WORD $0x4eab1d73 // mov v19.16b, v11.16b
	WORD $0x4eb81f12 // mov v18.16b, v24.16b
	WORD $0x4e2ecf74 // fmla v20.4s, v27.4s, v14.4s
	WORD $0x4e22cf71 // fmla v17.4s, v27.4s, v2.4s
	WORD $0x4e21cf73 // fmla v19.4s, v27.4s, v1.4s
	WORD $0x4e25cf6b // fmla v11.4s, v27.4s, v5.4s
	WORD $0x4ebd1fbb // mov v27.16b, v29.16b
	WORD $0x4e34cdcc // fmla v12.4s, v14.4s, v20.4s
	WORD $0x4e31cc58 // fmla v24.4s, v2.4s, v17.4s
	WORD $0x4ebd1fb4 // mov v20.16b, v29.16b
	WORD $0x4e33cc37 // fmla v23.4s, v1.4s, v19.4s
	WORD $0x4ebd1fb1 // mov v17.16b, v29.16b
	WORD $0x4ebd1fb3 // mov v19.16b, v29.16b
	WORD $0x3dc01ffd // ldr q29, [sp, #112]
	WORD $0x4e2bccb2 // fmla v18.4s, v5.4s, v11.4s
	WORD $0x4e2ccdd4 // fmla v20.4s, v14.4s, v12.4s
	WORD $0x4e38cc5b // fmla v27.4s, v2.4s, v24.4s
	WORD $0x4ebd1fb8 // mov v24.16b, v29.16b
	WORD $0x4ebd1fab // mov v11.16b, v29.16b
	WORD $0x4ebd1fac // mov v12.16b, v29.16b
	WORD $0x4e37cc31 // fmla v17.4s, v1.4s, v23.4s
	WORD $0x4ebd1fb7 // mov v23.16b, v29.16b
	WORD $0x4f01f71d // fmov v29.4s, #24.00000000
	WORD $0x4e32ccb3 // fmla v19.4s, v5.4s, v18.4s
	WORD $0x4eb51eb2 // mov v18.16b, v21.16b
	WORD $0x4e34cdd8 // fmla v24.4s, v14.4s, v20.4s
	WORD $0x4eb51eb4 // mov v20.16b, v21.16b
	WORD $0x4e3bcc57 // fmla v23.4s, v2.4s, v27.4s
	WORD $0x4eb51ebb // mov v27.16b, v21.16b
	WORD $0x3dc017f5 // ldr q21, [sp, #80]
	WORD $0x4e3d1cc6 // and v6.16b, v6.16b, v29.16b
	WORD $0x4e31cc2c // fmla v12.4s, v1.4s, v17.4s
	WORD $0x4e33ccab // fmla v11.4s, v5.4s, v19.4s
	WORD $0x4eb51eb1 // mov v17.16b, v21.16b
	WORD $0x4eb51eb3 // mov v19.16b, v21.16b
	WORD $0x4e3d1def // and v15.16b, v15.16b, v29.16b
	WORD $0x4e38cdd4 // fmla v20.4s, v14.4s, v24.4s
	WORD $0x4e3d1dad // and v13.16b, v13.16b, v29.16b
	WORD $0x4e3d1c1d // and v29.16b, v0.16b, v29.16b
	WORD $0x4ea6d606 // fsub v6.4s, v16.4s, v6.4s
	WORD $0x4eb51eb0 // mov v16.16b, v21.16b
	WORD $0x4e37cc5c // fmla v28.4s, v2.4s, v23.4s
	WORD $0x4eb51eb7 // mov v23.16b, v21.16b
	WORD $0x3dc013f5 // ldr q21, [sp, #64]
	WORD $0x4e2ccc32 // fmla v18.4s, v1.4s, v12.4s
	WORD $0x4e2bccbb // fmla v27.4s, v5.4s, v11.4s
	WORD $0x4eafd4e7 // fsub v7.4s, v7.4s, v15.4s
	WORD $0x6e2afec0 // fdiv v0.4s, v22.4s, v10.4s
	WORD $0x4e34cdd0 // fmla v16.4s, v14.4s, v20.4s
	WORD $0x4eb51eab // mov v11.16b, v21.16b
	WORD $0x4eadd463 // fsub v3.4s, v3.4s, v13.4s
	WORD $0x4e3ccc57 // fmla v23.4s, v2.4s, v28.4s
	WORD $0xad40b3fc // ldp q28, q12, [sp, #16]
	WORD $0x4e32cc33 // fmla v19.4s, v1.4s, v18.4s
	WORD $0x4ebdd736 // fsub v22.4s, v25.4s, v29.4s
	WORD $0x4eb51eb8 // mov v24.16b, v21.16b
	WORD $0x4e3bccb1 // fmla v17.4s, v5.4s, v27.4s
	WORD $0x4eb51eba // mov v26.16b, v21.16b
	WORD $0x4eb51eb4 // mov v20.16b, v21.16b
	WORD $0x4e30cdcb // fmla v11.4s, v14.4s, v16.4s
	WORD $0x4eac1d95 // mov v21.16b, v12.16b
	WORD $0x6e22dc50 // fmul v16.4s, v2.4s, v2.4s
	WORD $0x4e37cc58 // fmla v24.4s, v2.4s, v23.4s
	WORD $0x6e21dc37 // fmul v23.4s, v1.4s, v1.4s
	WORD $0x6e3cdcf9 // fmul v25.4s, v7.4s, v28.4s
	WORD $0x6e3cdcdd // fmul v29.4s, v6.4s, v28.4s
	WORD $0x4e33cc3a // fmla v26.4s, v1.4s, v19.4s
	WORD $0x4eac1d8f // mov v15.16b, v12.16b
	WORD $0x4e31ccb4 // fmla v20.4s, v5.4s, v17.4s
	WORD $0x6e3cdc71 // fmul v17.4s, v3.4s, v28.4s
	WORD $0x4eac1d92 // mov v18.16b, v12.16b
	WORD $0x4e2bcdd5 // fmla v21.4s, v14.4s, v11.4s
	WORD $0x6e3cdecb // fmul v11.4s, v22.4s, v28.4s
	WORD $0x4f0567fc // movi v28.4s, #191, lsl #24
	WORD $0x6e2edddb // fmul v27.4s, v14.4s, v14.4s
	WORD $0x6e25dcb3 // fmul v19.4s, v5.4s, v5.4s
	WORD $0x4f07f60d // fmov v13.4s, #-1.00000000
	WORD $0x4e38cc52 // fmla v18.4s, v2.4s, v24.4s
	WORD $0x4e3acc2f // fmla v15.4s, v1.4s, v26.4s
	WORD $0x4e34ccac // fmla v12.4s, v5.4s, v20.4s
	WORD $0x4e30cf99 // fmla v25.4s, v28.4s, v16.4s
	WORD $0x6e30dc50 // fmul v16.4s, v2.4s, v16.4s
	WORD $0x4e37cf9d // fmla v29.4s, v28.4s, v23.4s
	WORD $0x6e37dc37 // fmul v23.4s, v1.4s, v23.4s
	WORD $0x4e3bcf91 // fmla v17.4s, v28.4s, v27.4s
	WORD $0x6e3bdddb // fmul v27.4s, v14.4s, v27.4s
	WORD $0x4e33cf8b // fmla v11.4s, v28.4s, v19.4s
	WORD $0x6e33dcb3 // fmul v19.4s, v5.4s, v19.4s
	WORD $0x4e2dd538 // fadd v24.4s, v9.4s, v13.4s
	WORD $0x4e30ce59 // fmla v25.4s, v18.4s, v16.4s
	WORD $0xad47d3f0 // ldp q16, q20, [sp, #240]
	WORD $0x4e37cdfd // fmla v29.4s, v15.4s, v23.4s
	WORD $0x4e3bceb1 // fmla v17.4s, v21.4s, v27.4s
	WORD $0x4e2dd7f2 // fadd v18.4s, v31.4s, v13.4s
	WORD $0x4e33cd8b // fmla v11.4s, v12.4s, v19.4s
	WORD $0x3dc003f3 // ldr q19, [sp]
	WORD $0x4eb8d610 // fsub v16.4s, v16.4s, v24.4s
	WORD $0x4e39d442 // fadd v2.4s, v2.4s, v25.4s
	WORD $0x4e3dd421 // fadd v1.4s, v1.4s, v29.4s
	WORD $0x4e31d5d1 // fadd v17.4s, v14.4s, v17.4s
	WORD $0x4eb2d692 // fsub v18.4s, v20.4s, v18.4s
	WORD $0x4e2bd4a5 // fadd v5.4s, v5.4s, v11.4s
	WORD $0x6f03d7f4 // mvni v20.4s, #127, msl #16
	WORD $0x6e29fe10 // fdiv v16.4s, v16.4s, v9.4s
	WORD $0x4e27ce62 // fmla v2.4s, v19.4s, v7.4s
	WORD $0x4e3ee527 // fcmeq v7.4s, v9.4s, v30.4s
	WORD $0x4e26ce61 // fmla v1.4s, v19.4s, v6.4s
	WORD $0x4e3ee546 // fcmeq v6.4s, v10.4s, v30.4s
	WORD $0x4e23ce71 // fmla v17.4s, v19.4s, v3.4s
	WORD $0x4e3ee503 // fcmeq v3.4s, v8.4s, v30.4s
	WORD $0x4e36ce65 // fmla v5.4s, v19.4s, v22.4s
	WORD $0x4e3ee7f3 // fcmeq v19.4s, v31.4s, v30.4s
	WORD $0x6ea71fc2 // bit v2.16b, v30.16b, v7.16b
	WORD $0x4ea0d927 // fcmeq v7.4s, v9.4s, #0.0
	WORD $0x6ea61fc1 // bit v1.16b, v30.16b, v6.16b
	WORD $0x4ea0d946 // fcmeq v6.4s, v10.4s, #0.0
	WORD $0x6e711fc3 // bsl v3.16b, v30.16b, v17.16b
	WORD $0x4ea0d911 // fcmeq v17.4s, v8.4s, #0.0
	WORD $0x6eb31fc5 // bit v5.16b, v30.16b, v19.16b
	WORD $0x4ea0dbf3 // fcmeq v19.4s, v31.4s, #0.0
	WORD $0x6ea71e82 // bit v2.16b, v20.16b, v7.16b
	WORD $0x6ea0c927 // fcmge v7.4s, v9.4s, #0.0
	WORD $0x6e3ffe52 // fdiv v18.4s, v18.4s, v31.4s
	WORD $0x6ea61e81 // bit v1.16b, v20.16b, v6.16b
	WORD $0x6ea0c946 // fcmge v6.4s, v10.4s, #0.0
	WORD $0x6eb11e83 // bit v3.16b, v20.16b, v17.16b
	WORD $0x6ea0c911 // fcmge v17.4s, v8.4s, #0.0
	WORD $0x6eb31e85 // bit v5.16b, v20.16b, v19.16b
	WORD $0x3dc00ff4 // ldr q20, [sp, #48]
	WORD $0x6ea0cbf3 // fcmge v19.4s, v31.4s, #0.0
	WORD $0x6ee71e82 // bif v2.16b, v20.16b, v7.16b
	WORD $0x6ee61e81 // bif v1.16b, v20.16b, v6.16b
	WORD $0x4e30e606 // fcmeq v6.4s, v16.4s, v16.4s
	WORD $0x6ef11e83 // bif v3.16b, v20.16b, v17.16b
	WORD $0x4e24e491 // fcmeq v17.4s, v4.4s, v4.4s
	WORD $0x6ef31e85 // bif v5.16b, v20.16b, v19.16b
	WORD $0x4e22d607 // fadd v7.4s, v16.4s, v2.4s
	WORD $0x4e20e410 // fcmeq v16.4s, v0.4s, v0.4s
	WORD $0x4e21d400 // fadd v0.4s, v0.4s, v1.4s
	WORD $0x4e23d484 // fadd v4.4s, v4.4s, v3.4s
	WORD $0x6ef01c20 // bif v0.16b, v1.16b, v16.16b
	WORD $0x4eb11e21 // mov v1.16b, v17.16b
	WORD $0x6ea61ce2 // bit v2.16b, v7.16b, v6.16b
	WORD $0x4e32e653 // fcmeq v19.4s, v18.4s, v18.4s
	WORD $0x4e25d652 // fadd v18.4s, v18.4s, v5.4s
	WORD $0x6e631c81 // bsl v1.16b, v4.16b, v3.16b
	WORD $0xad010142 // stp q2, q0, [x10, #32]
	WORD $0x4eb31e63 // mov v3.16b, v19.16b
	WORD $0x6e651e43 // bsl v3.16b, v18.16b, v5.16b
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54ffe4e1 // b.ne .LBB8_2
	WORD $0x6d5423e9 // ldp d9, d8, [sp, #320]
	WORD $0xf940abfd // ldr x29, [sp, #336]
	WORD $0x6d532beb // ldp d11, d10, [sp, #304]
	WORD $0x6d5233ed // ldp d13, d12, [sp, #288]
	WORD $0x6d513bef // ldp d15, d14, [sp, #272]
	WORD $0x910583ff // add sp, sp, #352
	// .LBB8_4:
	WORD $0xd65f03c0 // ret

	// sin_:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400238b // b.lt .LBB9_4
	WORD $0xd10443ff // sub sp, sp, #272
	WORD $0x6d0c3bef // stp d15, d14, [sp, #192]
	WORD $0x6d0d33ed // stp d13, d12, [sp, #208]
	WORD $0x6d0e2beb // stp d11, d10, [sp, #224]
	WORD $0x6d0f23e9 // stp d9, d8, [sp, #240]
	WORD $0xf90083fd // str x29, [sp, #256]
	WORD $0xd2991069 // mov x9, #51331
	WORD $0xd285a30a // mov x10, #11544
	WORD $0xd28b80eb // mov x11, #23559
	WORD $0xf2adb929 // movk x9, #28105, lsl #16
	WORD $0xf2aa888a // movk x10, #21572, lsl #16
	WORD $0xf2a6628b // movk x11, #13076, lsl #16
	WORD $0xf2cbe609 // movk x9, #24368, lsl #32
	WORD $0xf2c43f6a // movk x10, #8699, lsl #32
	WORD $0xf2d4c4cb // movk x11, #42534, lsl #32
	WORD $0xf2e7fc89 // movk x9, #16356, lsl #48
	WORD $0xf2f7ff2a // movk x10, #49145, lsl #48
	WORD $0xf2f7922b // movk x11, #48273, lsl #48
	WORD $0x4e080d21 // dup v1.2d, x9
	WORD $0x4e080d40 // dup v0.2d, x10
	WORD $0xd2a20009 // mov x9, #268435456
	WORD $0xf2f7fe09 // movk x9, #49136, lsl #48
	WORD $0x529077ea // mov w10, #33727
	WORD $0x72a7810a // movk w10, #15368, lsl #16
	WORD $0xad0487e0 // stp q0, q1, [sp, #144]
	WORD $0x4e080d61 // dup v1.2d, x11
	WORD $0x4e080d20 // dup v0.2d, x9
	WORD $0x52a96809 // mov w9, #1262485504
	WORD $0x529554ab // mov w11, #43685
	WORD $0x72a7a54b // movk w11, #15658, lsl #16
	WORD $0xad0387e0 // stp q0, q1, [sp, #112]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x52956b09 // mov w9, #43864
	WORD $0x72b72989 // movk w9, #47436, lsl #16
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52955469 // mov w9, #43683
	WORD $0x72b7c549 // movk w9, #48682, lsl #16
	WORD $0xad0287e0 // stp q0, q1, [sp, #80]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x529eace9 // mov w9, #62823
	WORD $0x5280c2ea // mov w10, #1559
	WORD $0x72a6f989 // movk w9, #14284, lsl #16
	WORD $0x72b756ca // movk w10, #47798, lsl #16
	WORD $0xad0187e0 // stp q0, q1, [sp, #48]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	WORD $0xad0087e0 // stp q0, q1, [sp, #16]
	WORD $0x4e040d60 // dup v0.4s, w11
	WORD $0x3d8003e0 // str q0, [sp]
	// .LBB9_2:
	WORD $0xad401132 // ldp q18, q4, [x9]
	WORD $0x6f02f602 // fmov v2.2d, #0.25000000
	WORD $0xad415139 // ldp q25, q20, [x9, #32]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xad4487e0 // ldp q0, q1, [sp, #144]
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x0e61788f // fcvtl v15.2d, v4.2s
	WORD $0x0e617a4e // fcvtl v14.2d, v18.2s
	WORD $0x4e617884 // fcvtl2 v4.2d, v4.4s
	WORD $0x0e617a8c // fcvtl v12.2d, v20.2s
	WORD $0x0e617b2a // fcvtl v10.2d, v25.2s
	WORD $0x4e617a4d // fcvtl2 v13.2d, v18.4s
	WORD $0x4e617a8b // fcvtl2 v11.2d, v20.4s
	WORD $0x4e617b29 // fcvtl2 v9.2d, v25.4s
	WORD $0x3dc013e3 // ldr q3, [sp, #64]
	WORD $0x6e61ddf2 // fmul v18.2d, v15.2d, v1.2d
	WORD $0x6e61ddd4 // fmul v20.2d, v14.2d, v1.2d
	WORD $0x6e61dc9a // fmul v26.2d, v4.2d, v1.2d
	WORD $0x6e61dd9b // fmul v27.2d, v12.2d, v1.2d
	WORD $0x6e61ddbc // fmul v28.2d, v13.2d, v1.2d
	WORD $0x6e61dd5d // fmul v29.2d, v10.2d, v1.2d
	WORD $0x6e61dd65 // fmul v5.2d, v11.2d, v1.2d
	WORD $0x4e618a59 // frintn v25.2d, v18.2d
	WORD $0x6e61dd32 // fmul v18.2d, v9.2d, v1.2d
	WORD $0x4e618a88 // frintn v8.2d, v20.2d
	WORD $0x4e618b7f // frintn v31.2d, v27.2d
	WORD $0x4e618b5b // frintn v27.2d, v26.2d
	WORD $0x4e618bbe // frintn v30.2d, v29.2d
	WORD $0x4e618b9a // frintn v26.2d, v28.2d
	WORD $0x4e6188bc // frintn v28.2d, v5.2d
	WORD $0x3dc023e1 // ldr q1, [sp, #128]
	WORD $0x4ea31c74 // mov v20.16b, v3.16b
	WORD $0x4e79cc0f // fmla v15.2d, v0.2d, v25.2d
	WORD $0x4e618a5d // frintn v29.2d, v18.2d
	WORD $0x4e68cc0e // fmla v14.2d, v0.2d, v8.2d
	WORD $0x4e7bcc04 // fmla v4.2d, v0.2d, v27.2d
	WORD $0x4e7fcc0c // fmla v12.2d, v0.2d, v31.2d
	WORD $0x6e62dd10 // fmul v16.2d, v8.2d, v2.2d
	WORD $0x4e7acc0d // fmla v13.2d, v0.2d, v26.2d
	WORD $0x4e7ecc0a // fmla v10.2d, v0.2d, v30.2d
	WORD $0x6e62dfe6 // fmul v6.2d, v31.2d, v2.2d
	WORD $0x4e7ccc0b // fmla v11.2d, v0.2d, v28.2d
	WORD $0x4ea31c72 // mov v18.16b, v3.16b
	WORD $0x6e62dfc5 // fmul v5.2d, v30.2d, v2.2d
	WORD $0x4e79cc2f // fmla v15.2d, v1.2d, v25.2d
	WORD $0x4e7dcc09 // fmla v9.2d, v0.2d, v29.2d
	WORD $0x3dc01fe0 // ldr q0, [sp, #112]
	WORD $0x4e68cc2e // fmla v14.2d, v1.2d, v8.2d
	WORD $0x4e7fcc2c // fmla v12.2d, v1.2d, v31.2d
	WORD $0x4e619a10 // frintm v16.2d, v16.2d
	WORD $0x4e7bcc24 // fmla v4.2d, v1.2d, v27.2d
	WORD $0x4e7ecc2a // fmla v10.2d, v1.2d, v30.2d
	WORD $0x4e6198c6 // frintm v6.2d, v6.2d
	WORD $0x4e7acc2d // fmla v13.2d, v1.2d, v26.2d
	WORD $0x4e7ccc2b // fmla v11.2d, v1.2d, v28.2d
	WORD $0x4e6198a5 // frintm v5.2d, v5.2d
	WORD $0x0e6169e7 // fcvtn v7.2s, v15.2d
	WORD $0x4e7dcc29 // fmla v9.2d, v1.2d, v29.2d
	WORD $0x6eefe40f // fcmgt v15.2d, v0.2d, v15.2d
	WORD $0x0e6169d1 // fcvtn v17.2s, v14.2d
	WORD $0x0e616995 // fcvtn v21.2s, v12.2d
	WORD $0x6eeee40e // fcmgt v14.2d, v0.2d, v14.2d
	WORD $0x6ee4e413 // fcmgt v19.2d, v0.2d, v4.2d
	WORD $0x0e616956 // fcvtn v22.2s, v10.2d
	WORD $0x6eece40c // fcmgt v12.2d, v0.2d, v12.2d
	WORD $0x6eede417 // fcmgt v23.2d, v0.2d, v13.2d
	WORD $0x4f07f601 // fmov v1.4s, #-1.00000000
	WORD $0x4e616887 // fcvtn2 v7.4s, v4.2d
	WORD $0x6eebe404 // fcmgt v4.2d, v0.2d, v11.2d
	WORD $0x6ee9e418 // fcmgt v24.2d, v0.2d, v9.2d
	WORD $0x6eeae400 // fcmgt v0.2d, v0.2d, v10.2d
	WORD $0x4e616975 // fcvtn2 v21.4s, v11.2d
	WORD $0x4e6169b1 // fcvtn2 v17.4s, v13.2d
	WORD $0x4e9319f3 // uzp1 v19.4s, v15.4s, v19.4s
	WORD $0x4e616936 // fcvtn2 v22.4s, v9.2d
	WORD $0x4ea31c6b // mov v11.16b, v3.16b
	WORD $0x4ea31c6d // mov v13.16b, v3.16b
	WORD $0x4e9719d7 // uzp1 v23.4s, v14.4s, v23.4s
	WORD $0x6f04f603 // fmov v3.2d, #-4.00000000
	WORD $0x4e841984 // uzp1 v4.4s, v12.4s, v4.4s
	WORD $0x6e62df8c // fmul v12.2d, v28.2d, v2.2d
	WORD $0x3dc00fea // ldr q10, [sp, #48]
	WORD $0x4e981800 // uzp1 v0.4s, v0.4s, v24.4s
	WORD $0x6e62df78 // fmul v24.2d, v27.2d, v2.2d
	WORD $0x6eb31c27 // bit v7.16b, v1.16b, v19.16b
	WORD $0x6e62dfb3 // fmul v19.2d, v29.2d, v2.2d
	WORD $0x3d802fea // str q10, [sp, #176]
	WORD $0x6e63de10 // fmul v16.2d, v16.2d, v3.2d
	WORD $0x6eb71c31 // bit v17.16b, v1.16b, v23.16b
	WORD $0x6e63dcc6 // fmul v6.2d, v6.2d, v3.2d
	WORD $0x6ea41c35 // bit v21.16b, v1.16b, v4.16b
	WORD $0x6e62df44 // fmul v4.2d, v26.2d, v2.2d
	WORD $0x6e63dca5 // fmul v5.2d, v5.2d, v3.2d
	WORD $0x6e761c20 // bsl v0.16b, v1.16b, v22.16b
	WORD $0x6e62df36 // fmul v22.2d, v25.2d, v2.2d
	WORD $0x4f03f602 // fmov v2.4s, #1.00000000
	WORD $0x4e619b17 // frintm v23.2d, v24.2d
	WORD $0x4e619a73 // frintm v19.2d, v19.2d
	WORD $0x4e61998e // frintm v14.2d, v12.2d
	WORD $0x4e70d510 // fadd v16.2d, v8.2d, v16.2d
	WORD $0x4e66d7e6 // fadd v6.2d, v31.2d, v6.2d
	WORD $0x4eaa1d4c // mov v12.16b, v10.16b
	WORD $0x4e61988f // frintm v15.2d, v4.2d
	WORD $0x4e65d7c5 // fadd v5.2d, v30.2d, v5.2d
	WORD $0x4eaa1d49 // mov v9.16b, v10.16b
	WORD $0x6ea2e4f8 // fcmgt v24.4s, v7.4s, v2.4s
	WORD $0x6ea2e628 // fcmgt v8.4s, v17.4s, v2.4s
	WORD $0x6ea2e401 // fcmgt v1.4s, v0.4s, v2.4s
	WORD $0x6ea2e6bf // fcmgt v31.4s, v21.4s, v2.4s
	WORD $0x4e619ad6 // frintm v22.2d, v22.2d
	WORD $0x6e63def7 // fmul v23.2d, v23.2d, v3.2d
	WORD $0x0e6168c6 // fcvtn v6.2s, v6.2d
	WORD $0x0e616a10 // fcvtn v16.2s, v16.2d
	WORD $0x0e6168a5 // fcvtn v5.2s, v5.2d
	WORD $0x4eb81f04 // mov v4.16b, v24.16b
	WORD $0x4ea81d1e // mov v30.16b, v8.16b
	WORD $0x3dc007f8 // ldr q24, [sp, #16]
	WORD $0x4ea11c28 // mov v8.16b, v1.16b
	WORD $0x6e751c5f // bsl v31.16b, v2.16b, v21.16b
	WORD $0x6e63ddf5 // fmul v21.2d, v15.2d, v3.2d
	WORD $0x4e77d761 // fadd v1.2d, v27.2d, v23.2d
	WORD $0x4eb81f17 // mov v23.16b, v24.16b
	WORD $0x6e671c44 // bsl v4.16b, v2.16b, v7.16b
	WORD $0x6e63de67 // fmul v7.2d, v19.2d, v3.2d
	WORD $0x6e63ddd3 // fmul v19.2d, v14.2d, v3.2d
	WORD $0x6e711c5e // bsl v30.16b, v2.16b, v17.16b
	WORD $0x6e601c48 // bsl v8.16b, v2.16b, v0.16b
	WORD $0x3dc017e2 // ldr q2, [sp, #80]
	WORD $0x6e63dec0 // fmul v0.2d, v22.2d, v3.2d
	WORD $0x4eb81f11 // mov v17.16b, v24.16b
	WORD $0x4eb81f16 // mov v22.16b, v24.16b
	WORD $0x4eaa1d4e // mov v14.16b, v10.16b
	WORD $0x3dc02fea // ldr q10, [sp, #176]
	WORD $0x4e75d755 // fadd v21.2d, v26.2d, v21.2d
	WORD $0x4e67d7a7 // fadd v7.2d, v29.2d, v7.2d
	WORD $0x6e24dc9b // fmul v27.4s, v4.4s, v4.4s
	WORD $0x4e73d793 // fadd v19.2d, v28.2d, v19.2d
	WORD $0x6e3edfdc // fmul v28.4s, v30.4s, v30.4s
	WORD $0x6e3fdffd // fmul v29.4s, v31.4s, v31.4s
	WORD $0x6e28dd0f // fmul v15.4s, v8.4s, v8.4s
	WORD $0x4e60d720 // fadd v0.2d, v25.2d, v0.2d
	WORD $0x4f0567e3 // movi v3.4s, #191, lsl #24
	WORD $0x4e616ab0 // fcvtn2 v16.4s, v21.2d
	WORD $0x4e3bcc4d // fmla v13.4s, v2.4s, v27.4s
	WORD $0x4e6168e5 // fcvtn2 v5.4s, v7.2d
	WORD $0x4eb81f07 // mov v7.16b, v24.16b
	WORD $0x4e3ccc4b // fmla v11.4s, v2.4s, v28.4s
	WORD $0x4e2fcc52 // fmla v18.4s, v2.4s, v15.4s
	WORD $0x3dc003f8 // ldr q24, [sp]
	WORD $0x4e3dcc54 // fmla v20.4s, v2.4s, v29.4s
	WORD $0x3dc00be2 // ldr q2, [sp, #32]
	WORD $0x0e616800 // fcvtn v0.2s, v0.2d
	WORD $0x4eb81f19 // mov v25.16b, v24.16b
	WORD $0x4e616a66 // fcvtn2 v6.4s, v19.2d
	WORD $0x4eb81f13 // mov v19.16b, v24.16b
	WORD $0x4e2fcc47 // fmla v7.4s, v2.4s, v15.4s
	WORD $0x4e3bcc51 // fmla v17.4s, v2.4s, v27.4s
	WORD $0x4eb81f15 // mov v21.16b, v24.16b
	WORD $0x4e3ccc56 // fmla v22.4s, v2.4s, v28.4s
	WORD $0x4e3dcc57 // fmla v23.4s, v2.4s, v29.4s
	WORD $0x3dc01be2 // ldr q2, [sp, #96]
	WORD $0x4e34cfac // fmla v12.4s, v29.4s, v20.4s
	WORD $0x4f03f614 // fmov v20.4s, #1.00000000
	WORD $0x4e32cdee // fmla v14.4s, v15.4s, v18.4s
	WORD $0x4f03f612 // fmov v18.4s, #1.00000000
	WORD $0x4e616820 // fcvtn2 v0.4s, v1.2d
	WORD $0x4e2dcf6a // fmla v10.4s, v27.4s, v13.4s
	WORD $0x4e27cdf9 // fmla v25.4s, v15.4s, v7.4s
	WORD $0x4f03f607 // fmov v7.4s, #1.00000000
	WORD $0x4e31cf78 // fmla v24.4s, v27.4s, v17.4s
	WORD $0x6e3bdf71 // fmul v17.4s, v27.4s, v27.4s
	WORD $0x4e2bcf89 // fmla v9.4s, v28.4s, v11.4s
	WORD $0x4e37cfb3 // fmla v19.4s, v29.4s, v23.4s
	WORD $0x4e3bcc74 // fmla v20.4s, v3.4s, v27.4s
	WORD $0x4e36cf95 // fmla v21.4s, v28.4s, v22.4s
	WORD $0x4f03f601 // fmov v1.4s, #1.00000000
	WORD $0x6e3cdf96 // fmul v22.4s, v28.4s, v28.4s
	WORD $0x4e3ccc72 // fmla v18.4s, v3.4s, v28.4s
	WORD $0x6e3ddfb7 // fmul v23.4s, v29.4s, v29.4s
	WORD $0x4e3dcc67 // fmla v7.4s, v3.4s, v29.4s
	WORD $0x4e22d610 // fadd v16.4s, v16.4s, v2.4s
	WORD $0x4e22d4a5 // fadd v5.4s, v5.4s, v2.4s
	WORD $0x4e22d4c6 // fadd v6.4s, v6.4s, v2.4s
	WORD $0x4e22d400 // fadd v0.4s, v0.4s, v2.4s
	WORD $0x4f000422 // movi v2.4s, #1
	WORD $0x4e38ce34 // fmla v20.4s, v17.4s, v24.4s
	WORD $0x6e2cdfb1 // fmul v17.4s, v29.4s, v12.4s
	WORD $0x6e2eddfa // fmul v26.4s, v15.4s, v14.4s
	WORD $0x4e2fcc61 // fmla v1.4s, v3.4s, v15.4s
	WORD $0x6e2fddeb // fmul v11.4s, v15.4s, v15.4s
	WORD $0x4e35ced2 // fmla v18.4s, v22.4s, v21.4s
	WORD $0x6e29df95 // fmul v21.4s, v28.4s, v9.4s
	WORD $0x4e33cee7 // fmla v7.4s, v23.4s, v19.4s
	WORD $0x6e2adf73 // fmul v19.4s, v27.4s, v10.4s
	WORD $0x4e221cb6 // and v22.16b, v5.16b, v2.16b
	WORD $0x4e221cd7 // and v23.16b, v6.16b, v2.16b
	WORD $0x4e221e18 // and v24.16b, v16.16b, v2.16b
	WORD $0x4e31cfff // fmla v31.4s, v31.4s, v17.4s
	WORD $0x4e221c11 // and v17.16b, v0.16b, v2.16b
	WORD $0x4e3acd08 // fmla v8.4s, v8.4s, v26.4s
	WORD $0x4e39cd61 // fmla v1.4s, v11.4s, v25.4s
	WORD $0x4f3e54a5 // shl v5.4s, v5.4s, #30
	WORD $0x4f3e54c6 // shl v6.4s, v6.4s, #30
	WORD $0x4e35cfde // fmla v30.4s, v30.4s, v21.4s
	WORD $0x4e33cc84 // fmla v4.4s, v4.4s, v19.4s
	WORD $0x4ea09ad6 // cmeq v22.4s, v22.4s, #0
	WORD $0x4ea09af5 // cmeq v21.4s, v23.4s, #0
	WORD $0x4ea09b13 // cmeq v19.4s, v24.4s, #0
	WORD $0x4ea09a31 // cmeq v17.4s, v17.4s, #0
	WORD $0x4f3e5610 // shl v16.4s, v16.4s, #30
	WORD $0x4f3e5400 // shl v0.4s, v0.4s, #30
	WORD $0x6f027405 // bic v5.4s, #64, lsl #24
	WORD $0x6eb61d01 // bit v1.16b, v8.16b, v22.16b
	WORD $0x6f027406 // bic v6.4s, #64, lsl #24
	WORD $0x6eb51fe7 // bit v7.16b, v31.16b, v21.16b
	WORD $0x6eb31fd2 // bit v18.16b, v30.16b, v19.16b
	WORD $0x6ef11e84 // bif v4.16b, v20.16b, v17.16b
	WORD $0x6f027410 // bic v16.4s, #64, lsl #24
	WORD $0x6f027400 // bic v0.4s, #64, lsl #24
	WORD $0x6e211ca1 // eor v1.16b, v5.16b, v1.16b
	WORD $0x6e271cc5 // eor v5.16b, v6.16b, v7.16b
	WORD $0x6e321e06 // eor v6.16b, v16.16b, v18.16b
	WORD $0x6e241c00 // eor v0.16b, v0.16b, v4.16b
	WORD $0xad011541 // stp q1, q5, [x10, #32]
	WORD $0xac820146 // stp q6, q0, [x10], #64
	WORD $0x54ffe3e1 // b.ne .LBB9_2
	WORD $0x6d4f23e9 // ldp d9, d8, [sp, #240]
	WORD $0xf94083fd // ldr x29, [sp, #256]
	WORD $0x6d4e2beb // ldp d11, d10, [sp, #224]
	WORD $0x6d4d33ed // ldp d13, d12, [sp, #208]
	WORD $0x6d4c3bef // ldp d15, d14, [sp, #192]
	WORD $0x910443ff // add sp, sp, #272
	// .LBB9_4:
	WORD $0xd65f03c0 // ret

	// cos_:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400246b // b.lt .LBB10_4
	WORD $0xd103c3ff // sub sp, sp, #240
	WORD $0x6d0b3bef // stp d15, d14, [sp, #176]
	WORD $0x6d0c33ed // stp d13, d12, [sp, #192]
	WORD $0x6d0d2beb // stp d11, d10, [sp, #208]
	WORD $0x6d0e23e9 // stp d9, d8, [sp, #224]
	WORD $0xd2991069 // mov x9, #51331
	WORD $0xd285a30a // mov x10, #11544
	WORD $0xd28b80eb // mov x11, #23559
	WORD $0xf2adb929 // movk x9, #28105, lsl #16
	WORD $0xf2aa888a // movk x10, #21572, lsl #16
	WORD $0xf2a6628b // movk x11, #13076, lsl #16
	WORD $0xf2cbe609 // movk x9, #24368, lsl #32
	WORD $0xf2c43f6a // movk x10, #8699, lsl #32
	WORD $0xf2d4c4cb // movk x11, #42534, lsl #32
	WORD $0xf2e7fc89 // movk x9, #16356, lsl #48
	WORD $0xf2f7ff2a // movk x10, #49145, lsl #48
	WORD $0xf2f7922b // movk x11, #48273, lsl #48
	WORD $0x4e080d20 // dup v0.2d, x9
	WORD $0xd2a20009 // mov x9, #268435456
	WORD $0x4f0567f7 // movi v23.4s, #191, lsl #24
	WORD $0xf2f7fe09 // movk x9, #49136, lsl #48
	WORD $0x3d801be0 // str q0, [sp, #96]
	WORD $0x4e080d40 // dup v0.2d, x10
	WORD $0x529077ea // mov w10, #33727
	WORD $0x72a7810a // movk w10, #15368, lsl #16
	WORD $0x3d8013e0 // str q0, [sp, #64]
	WORD $0x4e080d60 // dup v0.2d, x11
	WORD $0x5295546b // mov w11, #43683
	WORD $0x72b7c54b // movk w11, #48682, lsl #16
	WORD $0x3d800be0 // str q0, [sp, #32]
	WORD $0x4e080d20 // dup v0.2d, x9
	WORD $0x52a96809 // mov w9, #1262485504
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x52956b09 // mov w9, #43864
	WORD $0x72b72989 // movk w9, #47436, lsl #16
	WORD $0x3d8003e0 // str q0, [sp]
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x529eace9 // mov w9, #62823
	WORD $0x72a6f989 // movk w9, #14284, lsl #16
	WORD $0xad0487e0 // stp q0, q1, [sp, #144]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d60 // dup v0.4s, w11
	WORD $0x5280c2ea // mov w10, #1559
	WORD $0x529554ab // mov w11, #43685
	WORD $0x72b756ca // movk w10, #47798, lsl #16
	WORD $0x72a7a54b // movk w11, #15658, lsl #16
	WORD $0xad0387e0 // stp q0, q1, [sp, #112]
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x3d8017e0 // str q0, [sp, #80]
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	WORD $0x3d800fe0 // str q0, [sp, #48]
	WORD $0x4e040d60 // dup v0.4s, w11
	WORD $0x3d8007e0 // str q0, [sp, #16]
	// .LBB10_2:
	WORD $0xad40113b // ldp q27, q4, [x9]
	WORD $0x4f03f618 // fmov v24.4s, #1.00000000
	WORD $0x3dc01be0 // ldr q0, [sp, #96]
	WORD $0x3dc013e1 // ldr q1, [sp, #64]
	WORD $0x6f02f619 // fmov v25.2d, #0.25000000
	WORD $0x3dc00be2 // ldr q2, [sp, #32]
	WORD $0xad41252a // ldp q10, q9, [x9, #32]
	WORD $0x4e61789f // fcvtl2 v31.2d, v4.4s
	WORD $0x0e617888 // fcvtl v8.2d, v4.2s
	WORD $0x3dc003e3 // ldr q3, [sp]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x0e61792c // fcvtl v12.2d, v9.2s
	WORD $0x0e61794e // fcvtl v14.2d, v10.2s
	WORD $0x4e61792d // fcvtl2 v13.2d, v9.4s
	WORD $0x4e61794b // fcvtl2 v11.2d, v10.4s
	WORD $0x6e60dd04 // fmul v4.2d, v8.2d, v0.2d
	WORD $0x6e60dffa // fmul v26.2d, v31.2d, v0.2d
	WORD $0x6e60dd89 // fmul v9.2d, v12.2d, v0.2d
	WORD $0x6e60dd75 // fmul v21.2d, v11.2d, v0.2d
	WORD $0x4e618b5a // frintn v26.2d, v26.2d
	WORD $0x4e61889c // frintn v28.2d, v4.2d
	WORD $0x4e617b64 // fcvtl2 v4.2d, v27.4s
	WORD $0x0e617b7b // fcvtl v27.2d, v27.2s
	WORD $0x4e618929 // frintn v9.2d, v9.2d
	WORD $0x4e7ccc28 // fmla v8.2d, v1.2d, v28.2d
	WORD $0x4e7acc3f // fmla v31.2d, v1.2d, v26.2d
	WORD $0x6e60dc9d // fmul v29.2d, v4.2d, v0.2d
	WORD $0x6e60df7e // fmul v30.2d, v27.2d, v0.2d
	WORD $0x6e79df91 // fmul v17.2d, v28.2d, v25.2d
	WORD $0x4e69cc2c // fmla v12.2d, v1.2d, v9.2d
	WORD $0x6e79dd27 // fmul v7.2d, v9.2d, v25.2d
	WORD $0x4e7acc5f // fmla v31.2d, v2.2d, v26.2d
	WORD $0x4e7ccc48 // fmla v8.2d, v2.2d, v28.2d
	WORD $0x4e618bbd // frintn v29.2d, v29.2d
	WORD $0x4e618bde // frintn v30.2d, v30.2d
	WORD $0x4e619a31 // frintm v17.2d, v17.2d
	WORD $0x4e69cc4c // fmla v12.2d, v2.2d, v9.2d
	WORD $0x4e6198e7 // frintm v7.2d, v7.2d
	WORD $0x0e61690f // fcvtn v15.2s, v8.2d
	WORD $0x6effe474 // fcmgt v20.2d, v3.2d, v31.2d
	WORD $0x6ee8e468 // fcmgt v8.2d, v3.2d, v8.2d
	WORD $0x4e7ecc3b // fmla v27.2d, v1.2d, v30.2d
	WORD $0x4e7dcc24 // fmla v4.2d, v1.2d, v29.2d
	WORD $0x6e79dfd0 // fmul v16.2d, v30.2d, v25.2d
	WORD $0x6eece466 // fcmgt v6.2d, v3.2d, v12.2d
	WORD $0x4e616bef // fcvtn2 v15.4s, v31.2d
	WORD $0x4e941914 // uzp1 v20.4s, v8.4s, v20.4s
	WORD $0x6e60ddbf // fmul v31.2d, v13.2d, v0.2d
	WORD $0x6e60ddc8 // fmul v8.2d, v14.2d, v0.2d
	WORD $0x4f07f600 // fmov v0.4s, #-1.00000000
	WORD $0x4e7dcc44 // fmla v4.2d, v2.2d, v29.2d
	WORD $0x4e7ecc5b // fmla v27.2d, v2.2d, v30.2d
	WORD $0x4e619a10 // frintm v16.2d, v16.2d
	WORD $0x4e618bff // frintn v31.2d, v31.2d
	WORD $0x6e6f1c14 // bsl v20.16b, v0.16b, v15.16b
	WORD $0x4e61890a // frintn v10.2d, v8.2d
	WORD $0x4e618aa8 // frintn v8.2d, v21.2d
	WORD $0x0e616b75 // fcvtn v21.2s, v27.2d
	WORD $0x6ee4e46f // fcmgt v15.2d, v3.2d, v4.2d
	WORD $0x6efbe47b // fcmgt v27.2d, v3.2d, v27.2d
	WORD $0x4e7fcc2d // fmla v13.2d, v1.2d, v31.2d
	WORD $0x6eb8e696 // fcmgt v22.4s, v20.4s, v24.4s
	WORD $0x4e6acc2e // fmla v14.2d, v1.2d, v10.2d
	WORD $0x4e68cc2b // fmla v11.2d, v1.2d, v8.2d
	WORD $0x4e616895 // fcvtn2 v21.4s, v4.2d
	WORD $0x4e8f1b64 // uzp1 v4.4s, v27.4s, v15.4s
	WORD $0x3dc017e1 // ldr q1, [sp, #80]
	WORD $0x4e7fcc4d // fmla v13.2d, v2.2d, v31.2d
	WORD $0x4eb61edb // mov v27.16b, v22.16b
	WORD $0x4e6acc4e // fmla v14.2d, v2.2d, v10.2d
	WORD $0x4e68cc4b // fmla v11.2d, v2.2d, v8.2d
	WORD $0x6e751c04 // bsl v4.16b, v0.16b, v21.16b
	WORD $0x0e616995 // fcvtn v21.2s, v12.2d
	WORD $0x3dc00fe2 // ldr q2, [sp, #48]
	WORD $0x4f03f60c // fmov v12.4s, #1.00000000
	WORD $0x6f04f600 // fmov v0.2d, #-4.00000000
	WORD $0x6e741f1b // bsl v27.16b, v24.16b, v20.16b
	WORD $0x6eede465 // fcmgt v5.2d, v3.2d, v13.2d
	WORD $0x4ea21c54 // mov v20.16b, v2.16b
	WORD $0x0e6169d6 // fcvtn v22.2s, v14.2d
	WORD $0x6eebe472 // fcmgt v18.2d, v3.2d, v11.2d
	WORD $0x6eeee46e // fcmgt v14.2d, v3.2d, v14.2d
	WORD $0x6eb8e493 // fcmgt v19.4s, v4.4s, v24.4s
	WORD $0x4e6169b5 // fcvtn2 v21.4s, v13.2d
	WORD $0x6e79dd4d // fmul v13.2d, v10.2d, v25.2d
	WORD $0x3dc007e3 // ldr q3, [sp, #16]
	WORD $0x6e60de31 // fmul v17.2d, v17.2d, v0.2d
	WORD $0x6e60de10 // fmul v16.2d, v16.2d, v0.2d
	WORD $0x6e3bdf6f // fmul v15.4s, v27.4s, v27.4s
	WORD $0x4e8518c5 // uzp1 v5.4s, v6.4s, v5.4s
	WORD $0x6e60dce7 // fmul v7.2d, v7.2d, v0.2d
	WORD $0x4e616976 // fcvtn2 v22.4s, v11.2d
	WORD $0x4e9219d2 // uzp1 v18.4s, v14.4s, v18.4s
	WORD $0x4ea31c66 // mov v6.16b, v3.16b
	WORD $0x4eb31e6b // mov v11.16b, v19.16b
	WORD $0x4e6199ae // frintm v14.2d, v13.2d
	WORD $0x4f07f60d // fmov v13.4s, #-1.00000000
	WORD $0x4ea21c53 // mov v19.16b, v2.16b
	WORD $0x4e71d791 // fadd v17.2d, v28.2d, v17.2d
	WORD $0x4e70d7d0 // fadd v16.2d, v30.2d, v16.2d
	WORD $0x4e2fcc34 // fmla v20.4s, v1.4s, v15.4s
	WORD $0x4e2fceec // fmla v12.4s, v23.4s, v15.4s
	WORD $0x4e67d527 // fadd v7.2d, v9.2d, v7.2d
	WORD $0x6e641f0b // bsl v11.16b, v24.16b, v4.16b
	WORD $0x6e2fdde4 // fmul v4.4s, v15.4s, v15.4s
	WORD $0x6e751da5 // bsl v5.16b, v13.16b, v21.16b
	WORD $0x6e79dd15 // fmul v21.2d, v8.2d, v25.2d
	WORD $0x6e761db2 // bsl v18.16b, v13.16b, v22.16b
	WORD $0x6e79dff6 // fmul v22.2d, v31.2d, v25.2d
	WORD $0x6e60ddce // fmul v14.2d, v14.2d, v0.2d
	WORD $0x0e616a10 // fcvtn v16.2s, v16.2d
	WORD $0x4e34cde6 // fmla v6.4s, v15.4s, v20.4s
	WORD $0x6e79dfb4 // fmul v20.2d, v29.2d, v25.2d
	WORD $0x0e6168e7 // fcvtn v7.2s, v7.2d
	WORD $0x6e2bdd6d // fmul v13.4s, v11.4s, v11.4s
	WORD $0x0e616a31 // fcvtn v17.2s, v17.2d
	WORD $0x4e619ab5 // frintm v21.2d, v21.2d
	WORD $0x6eb8e4bc // fcmgt v28.4s, v5.4s, v24.4s
	WORD $0x6eb8e65e // fcmgt v30.4s, v18.4s, v24.4s
	WORD $0x4e619ad6 // frintm v22.2d, v22.2d
	WORD $0x4e6ed549 // fadd v9.2d, v10.2d, v14.2d
	WORD $0x4e26cc8c // fmla v12.4s, v4.4s, v6.4s
	WORD $0x6e79df46 // fmul v6.2d, v26.2d, v25.2d
	WORD $0x4e619a94 // frintm v20.2d, v20.2d
	WORD $0x4f03f604 // fmov v4.4s, #1.00000000
	WORD $0x4e2dcc33 // fmla v19.4s, v1.4s, v13.4s
	WORD $0x3dc023f9 // ldr q25, [sp, #128]
	WORD $0x6e651f1c // bsl v28.16b, v24.16b, v5.16b
	WORD $0x6e60deb5 // fmul v21.2d, v21.2d, v0.2d
	WORD $0x6e721f1e // bsl v30.16b, v24.16b, v18.16b
	WORD $0x4ea31c72 // mov v18.16b, v3.16b
	WORD $0x6e60ded6 // fmul v22.2d, v22.2d, v0.2d
	WORD $0x3dc01ff8 // ldr q24, [sp, #112]
	WORD $0x4e6198c6 // frintm v6.2d, v6.2d
	WORD $0x6e60de94 // fmul v20.2d, v20.2d, v0.2d
	WORD $0x4eb91f25 // mov v5.16b, v25.16b
	WORD $0x4e2dcee4 // fmla v4.4s, v23.4s, v13.4s
	WORD $0x4e33cdb2 // fmla v18.4s, v13.4s, v19.4s
	WORD $0x6e2dddb3 // fmul v19.4s, v13.4s, v13.4s
	WORD $0x4e75d515 // fadd v21.2d, v8.2d, v21.2d
	WORD $0x0e616928 // fcvtn v8.2s, v9.2d
	WORD $0x6e3cdf89 // fmul v9.4s, v28.4s, v28.4s
	WORD $0x4e76d7f6 // fadd v22.2d, v31.2d, v22.2d
	WORD $0x6e60dcc6 // fmul v6.2d, v6.2d, v0.2d
	WORD $0x4e74d7b4 // fadd v20.2d, v29.2d, v20.2d
	WORD $0x4eb91f3d // mov v29.16b, v25.16b
	WORD $0x3dc027e0 // ldr q0, [sp, #144]
	WORD $0x4eb91f3f // mov v31.16b, v25.16b
	WORD $0x4e32ce64 // fmla v4.4s, v19.4s, v18.4s
	WORD $0x6e3edfd2 // fmul v18.4s, v30.4s, v30.4s
	WORD $0x4eb91f33 // mov v19.16b, v25.16b
	WORD $0x4e29cc1d // fmla v29.4s, v0.4s, v9.4s
	WORD $0x4e616ac7 // fcvtn2 v7.4s, v22.2d
	WORD $0x4ea21c56 // mov v22.16b, v2.16b
	WORD $0x4e66d746 // fadd v6.2d, v26.2d, v6.2d
	WORD $0x4e616a90 // fcvtn2 v16.4s, v20.2d
	WORD $0x4eb81f14 // mov v20.16b, v24.16b
	WORD $0x4e2fcc13 // fmla v19.4s, v0.4s, v15.4s
	WORD $0x4eb81f1a // mov v26.16b, v24.16b
	WORD $0x4e616aa8 // fcvtn2 v8.4s, v21.2d
	WORD $0x4e32cc05 // fmla v5.4s, v0.4s, v18.4s
	WORD $0x4e2dcc1f // fmla v31.4s, v0.4s, v13.4s
	WORD $0x3dc02be0 // ldr q0, [sp, #160]
	WORD $0x4e3dcd34 // fmla v20.4s, v9.4s, v29.4s
	WORD $0x4eb81f1d // mov v29.16b, v24.16b
	WORD $0x4e29cc36 // fmla v22.4s, v1.4s, v9.4s
	WORD $0x4e6168d1 // fcvtn2 v17.4s, v6.2d
	WORD $0x4f03f606 // fmov v6.4s, #1.00000000
	WORD $0x4e32cc22 // fmla v2.4s, v1.4s, v18.4s
	WORD $0x4e33cdfa // fmla v26.4s, v15.4s, v19.4s
	WORD $0x4f03f613 // fmov v19.4s, #1.00000000
	WORD $0x4e20d508 // fadd v8.4s, v8.4s, v0.4s
	WORD $0x4e25ce5d // fmla v29.4s, v18.4s, v5.4s
	WORD $0x4ea31c65 // mov v5.16b, v3.16b
	WORD $0x4e20d4e7 // fadd v7.4s, v7.4s, v0.4s
	WORD $0x6e34dd34 // fmul v20.4s, v9.4s, v20.4s
	WORD $0x4e20d610 // fadd v16.4s, v16.4s, v0.4s
	WORD $0x4eb81f15 // mov v21.16b, v24.16b
	WORD $0x4e20d631 // fadd v17.4s, v17.4s, v0.4s
	WORD $0x4f000420 // movi v0.4s, #1
	WORD $0x4e29cee6 // fmla v6.4s, v23.4s, v9.4s
	WORD $0x4e36cd25 // fmla v5.4s, v9.4s, v22.4s
	WORD $0x6e29dd36 // fmul v22.4s, v9.4s, v9.4s
	WORD $0x4e22ce43 // fmla v3.4s, v18.4s, v2.4s
	WORD $0x6e3dde5d // fmul v29.4s, v18.4s, v29.4s
	WORD $0x4e32cef3 // fmla v19.4s, v23.4s, v18.4s
	WORD $0x6e32de52 // fmul v18.4s, v18.4s, v18.4s
	WORD $0x4e3fcdb5 // fmla v21.4s, v13.4s, v31.4s
	WORD $0x4e34cf9c // fmla v28.4s, v28.4s, v20.4s
	WORD $0x4e201d14 // and v20.16b, v8.16b, v0.16b
	WORD $0x4e25cec6 // fmla v6.4s, v22.4s, v5.4s
	WORD $0x6e3adde5 // fmul v5.4s, v15.4s, v26.4s
	WORD $0x4e201e3a // and v26.16b, v17.16b, v0.16b
	WORD $0x4e23ce53 // fmla v19.4s, v18.4s, v3.4s
	WORD $0x4e201e12 // and v18.16b, v16.16b, v0.16b
	WORD $0x4e3dcfde // fmla v30.4s, v30.4s, v29.4s
	WORD $0x4ea09a94 // cmeq v20.4s, v20.4s, #0
	WORD $0x6e35ddb5 // fmul v21.4s, v13.4s, v21.4s
	WORD $0x4f3e5516 // shl v22.4s, v8.4s, #30
	WORD $0x4f3e5610 // shl v16.4s, v16.4s, #30
	WORD $0x4f3e5631 // shl v17.4s, v17.4s, #30
	WORD $0x4e25cf7b // fmla v27.4s, v27.4s, v5.4s
	WORD $0x4ea09a45 // cmeq v5.4s, v18.4s, #0
	WORD $0x4eb41e92 // mov v18.16b, v20.16b
	WORD $0x4e35cd6b // fmla v11.4s, v11.4s, v21.4s
	WORD $0x4e201cf5 // and v21.16b, v7.16b, v0.16b
	WORD $0x4f026400 // movi v0.4s, #64, lsl #24
	WORD $0x4f3e54e7 // shl v7.4s, v7.4s, #30
	WORD $0x6e7e1e72 // bsl v18.16b, v19.16b, v30.16b
	WORD $0x4ea09b53 // cmeq v19.4s, v26.4s, #0
	WORD $0x4ea09ab5 // cmeq v21.4s, v21.4s, #0
	WORD $0x6ee51d64 // bif v4.16b, v11.16b, v5.16b
	WORD $0x4ea086d6 // add v22.4s, v22.4s, v0.4s
	WORD $0x4ea084e7 // add v7.4s, v7.4s, v0.4s
	WORD $0x4eb31e65 // mov v5.16b, v19.16b
	WORD $0x4ea08610 // add v16.4s, v16.4s, v0.4s
	WORD $0x4ea08631 // add v17.4s, v17.4s, v0.4s
	WORD $0x6ef51f86 // bif v6.16b, v28.16b, v21.16b
	WORD $0x6f027416 // bic v22.4s, #64, lsl #24
	WORD $0x6f027407 // bic v7.4s, #64, lsl #24
	WORD $0x6e7b1d85 // bsl v5.16b, v12.16b, v27.16b
	WORD $0x6f027410 // bic v16.4s, #64, lsl #24
	WORD $0x6f027411 // bic v17.4s, #64, lsl #24
	WORD $0x6e321ed2 // eor v18.16b, v22.16b, v18.16b
	WORD $0x6e261ce6 // eor v6.16b, v7.16b, v6.16b
	WORD $0x6e241e04 // eor v4.16b, v16.16b, v4.16b
	WORD $0x6e251e25 // eor v5.16b, v17.16b, v5.16b
	WORD $0xad011952 // stp q18, q6, [x10, #32]
	WORD $0xac821544 // stp q4, q5, [x10], #64
	WORD $0x54ffe341 // b.ne .LBB10_2
	WORD $0x6d4e23e9 // ldp d9, d8, [sp, #224]
	WORD $0x6d4d2beb // ldp d11, d10, [sp, #208]
	WORD $0x6d4c33ed // ldp d13, d12, [sp, #192]
	WORD $0x6d4b3bef // ldp d15, d14, [sp, #176]
	WORD $0x9103c3ff // add sp, sp, #240
	// .LBB10_4:
	WORD $0xd65f03c0 // ret

	// tanh_:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400164b // b.lt .LBB11_4
	WORD $0x6dbc3bef // stp d15, d14, [sp, #-64]!
	WORD $0x6d0133ed // stp d13, d12, [sp, #16]
	WORD $0x6d022beb // stp d11, d10, [sp, #32]
	WORD $0x6d0323e9 // stp d9, d8, [sp, #48]
	WORD $0x52954769 // mov w9, #43579
	WORD $0x52a9680a // mov w10, #1262485504
	WORD $0x5295556b // mov w11, #43691
	WORD $0x72a7f709 // movk w9, #16312, lsl #16
	WORD $0x4e040d43 // dup v3.4s, w10
	WORD $0x528e400a // mov w10, #29184
	WORD $0x4e040d22 // dup v2.4s, w9
	WORD $0x52b96809 // mov w9, #-884998144
	WORD $0x72b7e62a // movk w10, #48945, lsl #16
	WORD $0x4e040d24 // dup v4.4s, w9
	WORD $0x5297d1c9 // mov w9, #48782
	WORD $0x4e040d45 // dup v5.4s, w10
	WORD $0x72b6b7e9 // movk w9, #46527, lsl #16
	WORD $0x529438ca // mov w10, #41414
	WORD $0x4f05f7c1 // fmov v1.4s, #-30.00000000
	WORD $0x4e040d26 // dup v6.4s, w9
	WORD $0x5289cf69 // mov w9, #20091
	WORD $0x72a756ca // movk w10, #15030, lsl #16
	WORD $0x72a72a29 // movk w9, #14673, lsl #16
	WORD $0x4e040d50 // dup v16.4s, w10
	WORD $0x52954f0a // mov w10, #43640
	WORD $0x4e040d27 // dup v7.4s, w9
	WORD $0x5290fdc9 // mov w9, #34798
	WORD $0x72a7a54a // movk w10, #15658, lsl #16
	WORD $0x72a78109 // movk w9, #15368, lsl #16
	WORD $0x72a7c54b // movk w11, #15914, lsl #16
	WORD $0x4f046414 // movi v20.4s, #128, lsl #24
	WORD $0x4f03f612 // fmov v18.4s, #1.00000000
	WORD $0x4f07f613 // fmov v19.4s, #-1.00000000
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x4e040d56 // dup v22.4s, w10
	WORD $0x4e040d77 // dup v23.4s, w11
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB11_2:
	WORD $0x3dc00938 // ldr q24, [x9, #32]
	WORD $0x4f066411 // movi v17.4s, #192, lsl #24
	WORD $0x4ea31c6a // mov v10.16b, v3.16b
	WORD $0x4ea31c69 // mov v9.16b, v3.16b
	WORD $0x4eb01e0c // mov v12.16b, v16.16b
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x4eb81f19 // mov v25.16b, v24.16b
	WORD $0x4ea01c0d // mov v13.16b, v0.16b
	WORD $0x4f0167ef // movi v15.4s, #63, lsl #24
	WORD $0x4ea01c15 // mov v21.16b, v0.16b
	WORD $0x4e341f18 // and v24.16b, v24.16b, v20.16b
	WORD $0x6f047419 // bic v25.4s, #128, lsl #24
	WORD $0x6e31df3a // fmul v26.4s, v25.4s, v17.4s
	WORD $0x3dc00d39 // ldr q25, [x9, #48]
	WORD $0x4eb91f3c // mov v28.16b, v25.16b
	WORD $0x4e341f39 // and v25.16b, v25.16b, v20.16b
	WORD $0x6ebae43b // fcmgt v27.4s, v1.4s, v26.4s
	WORD $0x6f04741c // bic v28.4s, #128, lsl #24
	WORD $0x4ebb1f7e // mov v30.16b, v27.16b
	WORD $0x6e31df9b // fmul v27.4s, v28.4s, v17.4s
	WORD $0x6e7a1c3e // bsl v30.16b, v1.16b, v26.16b
	WORD $0x3dc0013a // ldr q26, [x9]
	WORD $0x6ebbe43c // fcmgt v28.4s, v1.4s, v27.4s
	WORD $0x4eba1f5d // mov v29.16b, v26.16b
	WORD $0x4e341f5a // and v26.16b, v26.16b, v20.16b
	WORD $0x4e3ecc4a // fmla v10.4s, v2.4s, v30.4s
	WORD $0x6e7b1c3c // bsl v28.16b, v1.16b, v27.16b
	WORD $0x6f04741d // bic v29.4s, #128, lsl #24
	WORD $0x3dc0053b // ldr q27, [x9, #16]
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x4e24d55f // fadd v31.4s, v10.4s, v4.4s
	WORD $0x6e31dfbd // fmul v29.4s, v29.4s, v17.4s
	WORD $0x4f37554a // shl v10.4s, v10.4s, #23
	WORD $0x4e3ccc49 // fmla v9.4s, v2.4s, v28.4s
	WORD $0x4eb2854a // add v10.4s, v10.4s, v18.4s
	WORD $0x4e3fccbe // fmla v30.4s, v5.4s, v31.4s
	WORD $0x6ebde428 // fcmgt v8.4s, v1.4s, v29.4s
	WORD $0x4e24d52b // fadd v11.4s, v9.4s, v4.4s
	WORD $0x4e3fccde // fmla v30.4s, v6.4s, v31.4s
	WORD $0x4ebb1f7f // mov v31.16b, v27.16b
	WORD $0x6ea81c3d // bit v29.16b, v1.16b, v8.16b
	WORD $0x4e2bccbc // fmla v28.4s, v5.4s, v11.4s
	WORD $0x4ea31c68 // mov v8.16b, v3.16b
	WORD $0x6f04741f // bic v31.4s, #128, lsl #24
	WORD $0x4e3eccec // fmla v12.4s, v7.4s, v30.4s
	WORD $0x4e3dcc48 // fmla v8.4s, v2.4s, v29.4s
	WORD $0x4e2bccdc // fmla v28.4s, v6.4s, v11.4s
	WORD $0x4eb61ecb // mov v11.16b, v22.16b
	WORD $0x6e31dfff // fmul v31.4s, v31.4s, v17.4s
	WORD $0x4e33d551 // fadd v17.4s, v10.4s, v19.4s
	WORD $0x4e2ccfcd // fmla v13.4s, v30.4s, v12.4s
	WORD $0x4e24d50e // fadd v14.4s, v8.4s, v4.4s
	WORD $0x6ebfe42c // fcmgt v12.4s, v1.4s, v31.4s
	WORD $0x4e2dcfcb // fmla v11.4s, v30.4s, v13.4s
	WORD $0x4eb01e0d // mov v13.16b, v16.16b
	WORD $0x4e2eccbd // fmla v29.4s, v5.4s, v14.4s
	WORD $0x6eac1c3f // bit v31.16b, v1.16b, v12.16b
	WORD $0x4eb71eec // mov v12.16b, v23.16b
	WORD $0x4e3ccced // fmla v13.4s, v7.4s, v28.4s
	WORD $0x4e2eccdd // fmla v29.4s, v6.4s, v14.4s
	WORD $0x4e2bcfcc // fmla v12.4s, v30.4s, v11.4s
	WORD $0x4ea31c6b // mov v11.16b, v3.16b
	WORD $0x4e2dcf95 // fmla v21.4s, v28.4s, v13.4s
	WORD $0x6e3edfcd // fmul v13.4s, v30.4s, v30.4s
	WORD $0x4e3fcc4b // fmla v11.4s, v2.4s, v31.4s
	WORD $0x4e2ccfcf // fmla v15.4s, v30.4s, v12.4s
	WORD $0x4eb61ecc // mov v12.16b, v22.16b
	WORD $0x4e24d56e // fadd v14.4s, v11.4s, v4.4s
	WORD $0x4e35cf8c // fmla v12.4s, v28.4s, v21.4s
	WORD $0x4eb01e15 // mov v21.16b, v16.16b
	WORD $0x4e2dcdfe // fmla v30.4s, v15.4s, v13.4s
	WORD $0x4eb71eed // mov v13.16b, v23.16b
	WORD $0x4f0167ef // movi v15.4s, #63, lsl #24
	WORD $0x4e3dccf5 // fmla v21.4s, v7.4s, v29.4s
	WORD $0x4e2eccbf // fmla v31.4s, v5.4s, v14.4s
	WORD $0x4e2ccf8d // fmla v13.4s, v28.4s, v12.4s
	WORD $0x4ea01c0c // mov v12.16b, v0.16b
	WORD $0x4e2acfd1 // fmla v17.4s, v30.4s, v10.4s
	WORD $0x4f37553e // shl v30.4s, v9.4s, #23
	WORD $0x4eb61ec9 // mov v9.16b, v22.16b
	WORD $0x4e35cfac // fmla v12.4s, v29.4s, v21.4s
	WORD $0x6e3cdf95 // fmul v21.4s, v28.4s, v28.4s
	WORD $0x4e2eccdf // fmla v31.4s, v6.4s, v14.4s
	WORD $0x4f02640e // movi v14.4s, #64, lsl #24
	WORD $0x4e2dcf8f // fmla v15.4s, v28.4s, v13.4s
	WORD $0x4eb287de // add v30.4s, v30.4s, v18.4s
	WORD $0x4ea0fa2a // fabs v10.4s, v17.4s
	WORD $0x4eb71eed // mov v13.16b, v23.16b
	WORD $0x4e2ccfa9 // fmla v9.4s, v29.4s, v12.4s
	WORD $0x4eb01e0c // mov v12.16b, v16.16b
	WORD $0x4e2ed631 // fadd v17.4s, v17.4s, v14.4s
	WORD $0x4e35cdfc // fmla v28.4s, v15.4s, v21.4s
	WORD $0x4e33d7d5 // fadd v21.4s, v30.4s, v19.4s
	WORD $0x4e3fccec // fmla v12.4s, v7.4s, v31.4s
	WORD $0x4e29cfad // fmla v13.4s, v29.4s, v9.4s
	WORD $0x4f0167e9 // movi v9.4s, #63, lsl #24
	WORD $0x6e31fd51 // fdiv v17.4s, v10.4s, v17.4s
	WORD $0x4ea01c0a // mov v10.16b, v0.16b
	WORD $0x4e3ecf95 // fmla v21.4s, v28.4s, v30.4s
	WORD $0x4f37551c // shl v28.4s, v8.4s, #23
	WORD $0x6e3ddfbe // fmul v30.4s, v29.4s, v29.4s
	WORD $0x4eb61ec8 // mov v8.16b, v22.16b
	WORD $0x4e2ccfea // fmla v10.4s, v31.4s, v12.4s
	WORD $0x4e2dcfa9 // fmla v9.4s, v29.4s, v13.4s
	WORD $0x4eb2879c // add v28.4s, v28.4s, v18.4s
	WORD $0x4e2acfe8 // fmla v8.4s, v31.4s, v10.4s
	WORD $0x4e3ecd3d // fmla v29.4s, v9.4s, v30.4s
	WORD $0x4eb71ee9 // mov v9.16b, v23.16b
	WORD $0x4e33d79e // fadd v30.4s, v28.4s, v19.4s
	WORD $0x4ea0faaa // fabs v10.4s, v21.4s
	WORD $0x4e2ed6b5 // fadd v21.4s, v21.4s, v14.4s
	WORD $0x4e28cfe9 // fmla v9.4s, v31.4s, v8.4s
	WORD $0x4f0167e8 // movi v8.4s, #63, lsl #24
	WORD $0x4e3ccfbe // fmla v30.4s, v29.4s, v28.4s
	WORD $0x4f37557c // shl v28.4s, v11.4s, #23
	WORD $0x6e3fdffd // fmul v29.4s, v31.4s, v31.4s
	WORD $0x6e35fd55 // fdiv v21.4s, v10.4s, v21.4s
	WORD $0x4eb11f11 // orr v17.16b, v24.16b, v17.16b
	WORD $0x4e341f78 // and v24.16b, v27.16b, v20.16b
	WORD $0x4e29cfe8 // fmla v8.4s, v31.4s, v9.4s
	WORD $0x4eb2879c // add v28.4s, v28.4s, v18.4s
	WORD $0x4ea0fbc9 // fabs v9.4s, v30.4s
	WORD $0x4e2ed7de // fadd v30.4s, v30.4s, v14.4s
	WORD $0x4e3dcd1f // fmla v31.4s, v8.4s, v29.4s
	WORD $0x4e33d79d // fadd v29.4s, v28.4s, v19.4s
	WORD $0x4e3ccffd // fmla v29.4s, v31.4s, v28.4s
	WORD $0x6e3efd3e // fdiv v30.4s, v9.4s, v30.4s
	WORD $0x4eb51f35 // orr v21.16b, v25.16b, v21.16b
	WORD $0x4ea0fbbc // fabs v28.4s, v29.4s
	WORD $0x4e2ed7bd // fadd v29.4s, v29.4s, v14.4s
	WORD $0xad015551 // stp q17, q21, [x10, #32]
	WORD $0x6e3dff9c // fdiv v28.4s, v28.4s, v29.4s
	WORD $0x4ebe1f59 // orr v25.16b, v26.16b, v30.16b
	WORD $0x4ebc1f18 // orr v24.16b, v24.16b, v28.16b
	WORD $0xac826159 // stp q25, q24, [x10], #64
	WORD $0x54ffef21 // b.ne .LBB11_2
	WORD $0x6d4323e9 // ldp d9, d8, [sp, #48]
	WORD $0x6d422beb // ldp d11, d10, [sp, #32]
	WORD $0x6d4133ed // ldp d13, d12, [sp, #16]
	WORD $0x6cc43bef // ldp d15, d14, [sp], #64
	// .LBB11_4:
	WORD $0xd65f03c0 // ret

	// erf_:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x540032cb // b.lt .LBB12_4
	WORD $0x6dbb3bef // stp d15, d14, [sp, #-80]!
	WORD $0x6d0133ed // stp d13, d12, [sp, #16]
	WORD $0x6d022beb // stp d11, d10, [sp, #32]
	WORD $0x6d0323e9 // stp d9, d8, [sp, #48]
	WORD $0xf90023fd // str x29, [sp, #64]
	WORD $0xd10803ff // sub sp, sp, #512
	WORD $0x529d45c9 // mov w9, #59950
	WORD $0x5297348a // mov w10, #47524
	WORD $0x5299eb6b // mov w11, #53083
	WORD $0x72b6e1e9 // movk w9, #46863, lsl #16
	WORD $0x72a71c6a // movk w10, #14563, lsl #16
	WORD $0x72b74b8b // movk w11, #47708, lsl #16
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0x529dcc69 // mov w9, #61027
	WORD $0x72a77549 // movk w9, #15274, lsl #16
	WORD $0x52821e6a // mov w10, #4339
	WORD $0x72b79b8a // movk w10, #48348, lsl #16
	WORD $0xad0c07e0 // stp q0, q1, [sp, #384]
	WORD $0x4e040d61 // dup v1.4s, w11
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x5282ea09 // mov w9, #5968
	WORD $0x5295556b // mov w11, #43691
	WORD $0x72a7bce9 // movk w9, #15847, lsl #16
	WORD $0x72a7c54b // movk w11, #15914, lsl #16
	WORD $0xad0b07e0 // stp q0, q1, [sp, #352]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52927449 // mov w9, #37794
	WORD $0x528eba8a // mov w10, #30164
	WORD $0x72b7d809 // movk w9, #48832, lsl #16
	WORD $0x72a7c06a // movk w10, #15875, lsl #16
	WORD $0xad0a07e0 // stp q0, q1, [sp, #320]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0x528f5469 // mov w9, #31395
	WORD $0x528fda6a // mov w10, #32467
	WORD $0x72a6ce89 // movk w9, #13940, lsl #16
	WORD $0x72a769ea // movk w10, #15183, lsl #16
	WORD $0xad0907e0 // stp q0, q1, [sp, #288]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x529126e9 // mov w9, #35127
	WORD $0x72b6fee9 // movk w9, #47095, lsl #16
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52939989 // mov w9, #40140
	WORD $0x72b72169 // movk w9, #47371, lsl #16
	WORD $0xad0807e0 // stp q0, q1, [sp, #256]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0x529e69a9 // mov w9, #62285
	WORD $0x5295644a // mov w10, #43810
	WORD $0x72b79789 // movk w9, #48316, lsl #16
	WORD $0x72a7e44a // movk w10, #16162, lsl #16
	WORD $0xad0707e0 // stp q0, q1, [sp, #224]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x528b7089 // mov w9, #23428
	WORD $0x72a7bb09 // movk w9, #15832, lsl #16
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x528ebb49 // mov w9, #30170
	WORD $0x72a7f209 // movk w9, #16272, lsl #16
	WORD $0xad0607e0 // stp q0, q1, [sp, #192]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52b855c9 // mov w9, #-1028784128
	WORD $0x5295476a // mov w10, #43579
	WORD $0x4e040d3a // dup v26.4s, w9
	WORD $0x52a85609 // mov w9, #1118830592
	WORD $0x72a7f70a // movk w10, #16312, lsl #16
	WORD $0x4e040d3b // dup v27.4s, w9
	WORD $0x52a96809 // mov w9, #1262485504
	WORD $0xad0507e0 // stp q0, q1, [sp, #160]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x528e400a // mov w10, #29184
	WORD $0x52b96809 // mov w9, #-884998144
	WORD $0x72b7e62a // movk w10, #48945, lsl #16
	WORD $0xad0407e0 // stp q0, q1, [sp, #128]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0x5297d1c9 // mov w9, #48782
	WORD $0x529438ca // mov w10, #41414
	WORD $0x72b6b7e9 // movk w9, #46527, lsl #16
	WORD $0x72a756ca // movk w10, #15030, lsl #16
	WORD $0xad0307e0 // stp q0, q1, [sp, #96]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x5289cf69 // mov w9, #20091
	WORD $0x72a72a29 // movk w9, #14673, lsl #16
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x5290fdc9 // mov w9, #34798
	WORD $0x72a78109 // movk w9, #15368, lsl #16
	WORD $0xad0207e0 // stp q0, q1, [sp, #64]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52954f0a // mov w10, #43640
	WORD $0x72a7a54a // movk w10, #15658, lsl #16
	WORD $0xad0107e0 // stp q0, q1, [sp, #32]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d60 // dup v0.4s, w11
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	WORD $0xad0007e0 // stp q0, q1, [sp]
	// .LBB12_2:
	WORD $0xad411125 // ldp q5, q4, [x9, #32]
	WORD $0x4f00f600 // fmov v0.4s, #4.00000000
	WORD $0xad406528 // ldp q8, q25, [x9]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x3dc043f5 // ldr q21, [sp, #256]
	WORD $0x3dc05fef // ldr q15, [sp, #368]
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x4ea0f8b0 // fabs v16.4s, v5.4s
	WORD $0x4ea0f883 // fabs v3.4s, v4.4s
	WORD $0x3dc017eb // ldr q11, [sp, #80]
	WORD $0x4ea0f902 // fabs v2.4s, v8.4s
	WORD $0x4ea0fb21 // fabs v1.4s, v25.4s
	WORD $0x4eb51eb3 // mov v19.16b, v21.16b
	WORD $0x4eb51eb4 // mov v20.16b, v21.16b
	WORD $0xad0d67e8 // stp q8, q25, [sp, #416]
	WORD $0x6e39df3c // fmul v28.4s, v25.4s, v25.4s
	WORD $0x4eaf1dec // mov v12.16b, v15.16b
	WORD $0x4eaf1dee // mov v14.16b, v15.16b
	WORD $0x4eaf1df9 // mov v25.16b, v15.16b
	WORD $0x6ea0e606 // fcmgt v6.4s, v16.4s, v0.4s
	WORD $0x6ea0e467 // fcmgt v7.4s, v3.4s, v0.4s
	WORD $0xad0e8ff0 // stp q16, q3, [sp, #464]
	WORD $0x6ea0e451 // fcmgt v17.4s, v2.4s, v0.4s
	WORD $0x6ea0e432 // fcmgt v18.4s, v1.4s, v0.4s
	WORD $0x3d8073e1 // str q1, [sp, #448]
	WORD $0x3d807fe2 // str q2, [sp, #496]
	WORD $0x6ea61c10 // bit v16.16b, v0.16b, v6.16b
	WORD $0x6e631c07 // bsl v7.16b, v0.16b, v3.16b
	WORD $0x4eb11e26 // mov v6.16b, v17.16b
	WORD $0x4eb21e51 // mov v17.16b, v18.16b
	WORD $0x4eb51eb2 // mov v18.16b, v21.16b
	WORD $0x6e621c06 // bsl v6.16b, v0.16b, v2.16b
	WORD $0x6e611c11 // bsl v17.16b, v0.16b, v1.16b
	WORD $0x3dc047e0 // ldr q0, [sp, #272]
	WORD $0x3dc03fe1 // ldr q1, [sp, #240]
	WORD $0x6ea0fa18 // fneg v24.4s, v16.4s
	WORD $0x4e30cc13 // fmla v19.4s, v0.4s, v16.4s
	WORD $0x4e27cc12 // fmla v18.4s, v0.4s, v7.4s
	WORD $0x4ea11c36 // mov v22.16b, v1.16b
	WORD $0x4ea11c37 // mov v23.16b, v1.16b
	WORD $0x4e26cc14 // fmla v20.4s, v0.4s, v6.4s
	WORD $0x4e31cc15 // fmla v21.4s, v0.4s, v17.4s
	WORD $0x3dc03be0 // ldr q0, [sp, #224]
	WORD $0x4e33ce16 // fmla v22.4s, v16.4s, v19.4s
	WORD $0x4ea11c33 // mov v19.16b, v1.16b
	WORD $0x4e32ccf7 // fmla v23.4s, v7.4s, v18.4s
	WORD $0x4ea11c32 // mov v18.16b, v1.16b
	WORD $0xad4c07e9 // ldp q9, q1, [sp, #384]
	WORD $0x4e34ccd3 // fmla v19.4s, v6.4s, v20.4s
	WORD $0x4ea01c14 // mov v20.16b, v0.16b
	WORD $0x4e35ce32 // fmla v18.4s, v17.4s, v21.4s
	WORD $0x4ea01c15 // mov v21.16b, v0.16b
	WORD $0x4ea91d3f // mov v31.16b, v9.16b
	WORD $0x4ea91d3e // mov v30.16b, v9.16b
	WORD $0x4e36ce14 // fmla v20.4s, v16.4s, v22.4s
	WORD $0x4ea01c16 // mov v22.16b, v0.16b
	WORD $0x4e37ccf5 // fmla v21.4s, v7.4s, v23.4s
	WORD $0x4ea01c17 // mov v23.16b, v0.16b
	WORD $0x3dc037e0 // ldr q0, [sp, #208]
	WORD $0x4e33ccd6 // fmla v22.4s, v6.4s, v19.4s
	WORD $0x4ea01c13 // mov v19.16b, v0.16b
	WORD $0x4e32ce37 // fmla v23.4s, v17.4s, v18.4s
	WORD $0x4ea01c12 // mov v18.16b, v0.16b
	WORD $0x4e34ce13 // fmla v19.4s, v16.4s, v20.4s
	WORD $0x4ea01c14 // mov v20.16b, v0.16b
	WORD $0x4e35ccf2 // fmla v18.4s, v7.4s, v21.4s
	WORD $0x4ea01c15 // mov v21.16b, v0.16b
	WORD $0x3dc033e0 // ldr q0, [sp, #192]
	WORD $0x4e36ccd4 // fmla v20.4s, v6.4s, v22.4s
	WORD $0x4ea01c16 // mov v22.16b, v0.16b
	WORD $0x4e37ce35 // fmla v21.4s, v17.4s, v23.4s
	WORD $0x4ea01c17 // mov v23.16b, v0.16b
	WORD $0x4e33ce16 // fmla v22.4s, v16.4s, v19.4s
	WORD $0x4ea01c13 // mov v19.16b, v0.16b
	WORD $0x4e32ccf7 // fmla v23.4s, v7.4s, v18.4s
	WORD $0x4ea01c12 // mov v18.16b, v0.16b
	WORD $0x3dc02fe0 // ldr q0, [sp, #176]
	WORD $0x4e34ccd3 // fmla v19.4s, v6.4s, v20.4s
	WORD $0x4ea01c14 // mov v20.16b, v0.16b
	WORD $0x4e35ce32 // fmla v18.4s, v17.4s, v21.4s
	WORD $0x4ea01c15 // mov v21.16b, v0.16b
	WORD $0x4e36ce14 // fmla v20.4s, v16.4s, v22.4s
	WORD $0x4ea01c16 // mov v22.16b, v0.16b
	WORD $0x4e37ccf5 // fmla v21.4s, v7.4s, v23.4s
	WORD $0x4ea01c17 // mov v23.16b, v0.16b
	WORD $0x3dc02be0 // ldr q0, [sp, #160]
	WORD $0x4e33ccd6 // fmla v22.4s, v6.4s, v19.4s
	WORD $0x4ea01c13 // mov v19.16b, v0.16b
	WORD $0x4e32ce37 // fmla v23.4s, v17.4s, v18.4s
	WORD $0x4ea01c12 // mov v18.16b, v0.16b
	WORD $0x4e34ce13 // fmla v19.4s, v16.4s, v20.4s
	WORD $0x4ea01c10 // mov v16.16b, v0.16b
	WORD $0x6ea0f8f4 // fneg v20.4s, v7.4s
	WORD $0x4e35ccf2 // fmla v18.4s, v7.4s, v21.4s
	WORD $0x4ea01c07 // mov v7.16b, v0.16b
	WORD $0x6ea0f8d5 // fneg v21.4s, v6.4s
	WORD $0xad4403fd // ldp q29, q0, [sp, #128]
	WORD $0x4e36ccd0 // fmla v16.4s, v6.4s, v22.4s
	WORD $0x6ea0fa26 // fneg v6.4s, v17.4s
	WORD $0x6e24dc96 // fmul v22.4s, v4.4s, v4.4s
	WORD $0x4e37ce27 // fmla v7.4s, v17.4s, v23.4s
	WORD $0x6e38de71 // fmul v17.4s, v19.4s, v24.4s
	WORD $0x6e25dcb8 // fmul v24.4s, v5.4s, v5.4s
	WORD $0x6e34de52 // fmul v18.4s, v18.4s, v20.4s
	WORD $0x6e28dd17 // fmul v23.4s, v8.4s, v8.4s
	WORD $0x6e35de10 // fmul v16.4s, v16.4s, v21.4s
	WORD $0x6e26dce6 // fmul v6.4s, v7.4s, v6.4s
	WORD $0x6eb1e747 // fcmgt v7.4s, v26.4s, v17.4s
	WORD $0x4e38cc3f // fmla v31.4s, v1.4s, v24.4s
	WORD $0x6eb2e753 // fcmgt v19.4s, v26.4s, v18.4s
	WORD $0x4e37cc3e // fmla v30.4s, v1.4s, v23.4s
	WORD $0x6eb0e754 // fcmgt v20.4s, v26.4s, v16.4s
	WORD $0x6ea6e755 // fcmgt v21.4s, v26.4s, v6.4s
	WORD $0x6e711f47 // bsl v7.16b, v26.16b, v17.16b
	WORD $0x4e3fcf0c // fmla v12.4s, v24.4s, v31.4s
	WORD $0x4eb31e71 // mov v17.16b, v19.16b
	WORD $0x3dc05bff // ldr q31, [sp, #352]
	WORD $0x4e3ecef9 // fmla v25.4s, v23.4s, v30.4s
	WORD $0x6eb41f50 // bit v16.16b, v26.16b, v20.16b
	WORD $0x6e721f51 // bsl v17.16b, v26.16b, v18.16b
	WORD $0x6eb51f46 // bit v6.16b, v26.16b, v21.16b
	WORD $0x6ebbe4f2 // fcmgt v18.4s, v7.4s, v27.4s
	WORD $0x6ebbe614 // fcmgt v20.4s, v16.4s, v27.4s
	WORD $0x6ebbe633 // fcmgt v19.4s, v17.4s, v27.4s
	WORD $0x6ebbe4d5 // fcmgt v21.4s, v6.4s, v27.4s
	WORD $0x6eb21f67 // bit v7.16b, v27.16b, v18.16b
	WORD $0x4ebd1fb2 // mov v18.16b, v29.16b
	WORD $0x6eb41f70 // bit v16.16b, v27.16b, v20.16b
	WORD $0x4ebd1fb4 // mov v20.16b, v29.16b
	WORD $0x6eb31f71 // bit v17.16b, v27.16b, v19.16b
	WORD $0x6eb51f66 // bit v6.16b, v27.16b, v21.16b
	WORD $0x4ebd1fb3 // mov v19.16b, v29.16b
	WORD $0x4ea91d35 // mov v21.16b, v9.16b
	WORD $0x4e36cc29 // fmla v9.4s, v1.4s, v22.4s
	WORD $0x4e27cc14 // fmla v20.4s, v0.4s, v7.4s
	WORD $0x4e30cc12 // fmla v18.4s, v0.4s, v16.4s
	WORD $0x4e31cc13 // fmla v19.4s, v0.4s, v17.4s
	WORD $0x4e26cc1d // fmla v29.4s, v0.4s, v6.4s
	WORD $0xad4303e2 // ldp q2, q0, [sp, #96]
	WORD $0x4e3ccc35 // fmla v21.4s, v1.4s, v28.4s
	WORD $0x4e29cece // fmla v14.4s, v22.4s, v9.4s
	WORD $0x4ebf1fe1 // mov v1.16b, v31.16b
	WORD $0x4ebf1fe9 // mov v9.16b, v31.16b
	WORD $0x4e20d688 // fadd v8.4s, v20.4s, v0.4s
	WORD $0x4e20d64d // fadd v13.4s, v18.4s, v0.4s
	WORD $0x4e20d66a // fadd v10.4s, v19.4s, v0.4s
	WORD $0x4e20d7a0 // fadd v0.4s, v29.4s, v0.4s
	WORD $0x4e35cf8f // fmla v15.4s, v28.4s, v21.4s
	WORD $0x4e39cee9 // fmla v9.4s, v23.4s, v25.4s
	WORD $0x4f375673 // shl v19.4s, v19.4s, #23
	WORD $0x4e28cc47 // fmla v7.4s, v2.4s, v8.4s
	WORD $0x4e2dcc50 // fmla v16.4s, v2.4s, v13.4s
	WORD $0x4e2acc51 // fmla v17.4s, v2.4s, v10.4s
	WORD $0x4e20cc46 // fmla v6.4s, v2.4s, v0.4s
	WORD $0x4ebf1fe2 // mov v2.16b, v31.16b
	WORD $0x4e2fcf81 // fmla v1.4s, v28.4s, v15.4s
	WORD $0x3dc053ef // ldr q15, [sp, #320]
	WORD $0x4e28cd67 // fmla v7.4s, v11.4s, v8.4s
	WORD $0x4ebf1fe8 // mov v8.16b, v31.16b
	WORD $0x4e2dcd70 // fmla v16.4s, v11.4s, v13.4s
	WORD $0x3dc00fed // ldr q13, [sp, #48]
	WORD $0x3dc057ff // ldr q31, [sp, #336]
	WORD $0x4e2acd71 // fmla v17.4s, v11.4s, v10.4s
	WORD $0x4e20cd66 // fmla v6.4s, v11.4s, v0.4s
	WORD $0x3dc013eb // ldr q11, [sp, #64]
	WORD $0x4e2ecec2 // fmla v2.4s, v22.4s, v14.4s
	WORD $0x4ead1daa // mov v10.16b, v13.16b
	WORD $0x4e2ccf08 // fmla v8.4s, v24.4s, v12.4s
	WORD $0x4ebf1fe3 // mov v3.16b, v31.16b
	WORD $0x3dc00bee // ldr q14, [sp, #32]
	WORD $0x4ead1da0 // mov v0.16b, v13.16b
	WORD $0x4ead1dac // mov v12.16b, v13.16b
	WORD $0x4ebf1ff5 // mov v21.16b, v31.16b
	WORD $0x4ebf1ffe // mov v30.16b, v31.16b
	WORD $0x4e27cd6a // fmla v10.4s, v11.4s, v7.4s
	WORD $0x4eae1dd9 // mov v25.16b, v14.16b
	WORD $0x4e26cd6d // fmla v13.4s, v11.4s, v6.4s
	WORD $0x4e28cf03 // fmla v3.4s, v24.4s, v8.4s
	WORD $0x4ebf1fe8 // mov v8.16b, v31.16b
	WORD $0x4e31cd60 // fmla v0.4s, v11.4s, v17.4s
	WORD $0x3dc007ff // ldr q31, [sp, #16]
	WORD $0x4e30cd6c // fmla v12.4s, v11.4s, v16.4s
	WORD $0x4e22ced5 // fmla v21.4s, v22.4s, v2.4s
	WORD $0x4eae1dc2 // mov v2.16b, v14.16b
	WORD $0x4e29cefe // fmla v30.4s, v23.4s, v9.4s
	WORD $0x4e2accf9 // fmla v25.4s, v7.4s, v10.4s
	WORD $0x4eae1dca // mov v10.16b, v14.16b
	WORD $0x4e21cf88 // fmla v8.4s, v28.4s, v1.4s
	WORD $0x4ebf1fe1 // mov v1.16b, v31.16b
	WORD $0x4ebf1fe9 // mov v9.16b, v31.16b
	WORD $0x4e2cce02 // fmla v2.4s, v16.4s, v12.4s
	WORD $0x4eae1dcc // mov v12.16b, v14.16b
	WORD $0x4f0167ee // movi v14.4s, #63, lsl #24
	WORD $0x4e20ce2a // fmla v10.4s, v17.4s, v0.4s
	WORD $0x4eaf1de0 // mov v0.16b, v15.16b
	WORD $0x4e39cce1 // fmla v1.4s, v7.4s, v25.4s
	WORD $0x4ebf1ff9 // mov v25.16b, v31.16b
	WORD $0x4e2dcccc // fmla v12.4s, v6.4s, v13.4s
	WORD $0x4eaf1ded // mov v13.16b, v15.16b
	WORD $0x4e22ce09 // fmla v9.4s, v16.4s, v2.4s
	WORD $0x4e28cf80 // fmla v0.4s, v28.4s, v8.4s
	WORD $0x4e2ace39 // fmla v25.4s, v17.4s, v10.4s
	WORD $0x4ebf1fea // mov v10.16b, v31.16b
	WORD $0x3dc003ff // ldr q31, [sp]
	WORD $0x4e35cecd // fmla v13.4s, v22.4s, v21.4s
	WORD $0x4f0167f5 // movi v21.4s, #63, lsl #24
	WORD $0x4ebf1fe2 // mov v2.16b, v31.16b
	WORD $0x4ebf1fe8 // mov v8.16b, v31.16b
	WORD $0x4e2cccca // fmla v10.4s, v6.4s, v12.4s
	WORD $0x4ebf1fec // mov v12.16b, v31.16b
	WORD $0x4e21cce2 // fmla v2.4s, v7.4s, v1.4s
	WORD $0x4f0167e1 // movi v1.4s, #63, lsl #24
	WORD $0x4e39ce28 // fmla v8.4s, v17.4s, v25.4s
	WORD $0x4ebf1ff9 // mov v25.16b, v31.16b
	WORD $0x4e29ce0c // fmla v12.4s, v16.4s, v9.4s
	WORD $0x4f0167e9 // movi v9.4s, #63, lsl #24
	WORD $0x4e2accd9 // fmla v25.4s, v6.4s, v10.4s
	WORD $0x4eaf1dea // mov v10.16b, v15.16b
	WORD $0x4e22cce1 // fmla v1.4s, v7.4s, v2.4s
	WORD $0x6e27dce2 // fmul v2.4s, v7.4s, v7.4s
	WORD $0x4e28ce35 // fmla v21.4s, v17.4s, v8.4s
	WORD $0x6e31de28 // fmul v8.4s, v17.4s, v17.4s
	WORD $0x4e2cce09 // fmla v9.4s, v16.4s, v12.4s
	WORD $0x6e26dccc // fmul v12.4s, v6.4s, v6.4s
	WORD $0x4e23cf0a // fmla v10.4s, v24.4s, v3.4s
	WORD $0x3dc04fe3 // ldr q3, [sp, #304]
	WORD $0x4e39ccce // fmla v14.4s, v6.4s, v25.4s
	WORD $0x4e22cc27 // fmla v7.4s, v1.4s, v2.4s
	WORD $0x4eaf1de1 // mov v1.16b, v15.16b
	WORD $0x4ea31c79 // mov v25.16b, v3.16b
	WORD $0x4ea31c7f // mov v31.16b, v3.16b
	WORD $0x4e28ceb1 // fmla v17.4s, v21.4s, v8.4s
	WORD $0x4e3ecee1 // fmla v1.4s, v23.4s, v30.4s
	WORD $0x3dc04bfe // ldr q30, [sp, #288]
	WORD $0x4e2acf19 // fmla v25.4s, v24.4s, v10.4s
	WORD $0x4e20cf9f // fmla v31.4s, v28.4s, v0.4s
	WORD $0x6e30de00 // fmul v0.4s, v16.4s, v16.4s
	WORD $0x4e2ccdc6 // fmla v6.4s, v14.4s, v12.4s
	WORD $0x4ebe1fd5 // mov v21.16b, v30.16b
	WORD $0x4ebe1fc2 // mov v2.16b, v30.16b
	WORD $0x4e39cf15 // fmla v21.4s, v24.4s, v25.4s
	WORD $0x4f03f619 // fmov v25.4s, #1.00000000
	WORD $0x4e20cd30 // fmla v16.4s, v9.4s, v0.4s
	WORD $0x4ea31c60 // mov v0.16b, v3.16b
	WORD $0x4ea31c78 // mov v24.16b, v3.16b
	WORD $0x4e3fcf82 // fmla v2.4s, v28.4s, v31.4s
	WORD $0x4e39d631 // fadd v17.4s, v17.4s, v25.4s
	WORD $0x4e2dcec0 // fmla v0.4s, v22.4s, v13.4s
	WORD $0x4e21cef8 // fmla v24.4s, v23.4s, v1.4s
	WORD $0x4f375681 // shl v1.4s, v20.4s, #23
	WORD $0x4ebe1fd4 // mov v20.16b, v30.16b
	WORD $0x4e39d610 // fadd v16.4s, v16.4s, v25.4s
	WORD $0x4e39d4e7 // fadd v7.4s, v7.4s, v25.4s
	WORD $0x4e39d4c6 // fadd v6.4s, v6.4s, v25.4s
	WORD $0x4eb18671 // add v17.4s, v19.4s, v17.4s
	WORD $0x4ea51cb3 // mov v19.16b, v5.16b
	WORD $0x4e20ced4 // fmla v20.4s, v22.4s, v0.4s
	WORD $0x4f375640 // shl v0.4s, v18.4s, #23
	WORD $0x4f3757b2 // shl v18.4s, v29.4s, #23
	WORD $0x4ea78421 // add v1.4s, v1.4s, v7.4s
	WORD $0x4ebe1fc7 // mov v7.16b, v30.16b
	WORD $0x4e25ceb3 // fmla v19.4s, v21.4s, v5.4s
	WORD $0x4f046415 // movi v21.4s, #128, lsl #24
	WORD $0x4eb1d731 // fsub v17.4s, v25.4s, v17.4s
	WORD $0x4eb08400 // add v0.4s, v0.4s, v16.4s
	WORD $0x4ea41c90 // mov v16.16b, v4.16b
	WORD $0x4ea68646 // add v6.4s, v18.4s, v6.4s
	WORD $0xad4d5be3 // ldp q3, q22, [sp, #416]
	WORD $0x4e38cee7 // fmla v7.4s, v23.4s, v24.4s
	WORD $0x4ea1d721 // fsub v1.4s, v25.4s, v1.4s
	WORD $0x4e24ce90 // fmla v16.4s, v20.4s, v4.4s
	WORD $0x4e351c84 // and v4.16b, v4.16b, v21.16b
	WORD $0x4e351ca5 // and v5.16b, v5.16b, v21.16b
	WORD $0x4ea31c72 // mov v18.16b, v3.16b
	WORD $0x4ea0d720 // fsub v0.4s, v25.4s, v0.4s
	WORD $0x4ea6d726 // fsub v6.4s, v25.4s, v6.4s
	WORD $0x4eb11c84 // orr v4.16b, v4.16b, v17.16b
	WORD $0x4eb61ed1 // mov v17.16b, v22.16b
	WORD $0x4ea11ca1 // orr v1.16b, v5.16b, v1.16b
	WORD $0x4e23ccf2 // fmla v18.4s, v7.4s, v3.4s
	WORD $0xad4ed3e7 // ldp q7, q20, [sp, #464]
	WORD $0x4e351c63 // and v3.16b, v3.16b, v21.16b
	WORD $0x4e351ec5 // and v5.16b, v22.16b, v21.16b
	WORD $0x3dc07ff5 // ldr q21, [sp, #496]
	WORD $0x4e36cc51 // fmla v17.4s, v2.4s, v22.4s
	WORD $0x3dc073e2 // ldr q2, [sp, #448]
	WORD $0x6ea7e727 // fcmgt v7.4s, v25.4s, v7.4s
	WORD $0x6eb4e734 // fcmgt v20.4s, v25.4s, v20.4s
	WORD $0x6eb5e735 // fcmgt v21.4s, v25.4s, v21.4s
	WORD $0x6ea2e722 // fcmgt v2.4s, v25.4s, v2.4s
	WORD $0x4ea01c60 // orr v0.16b, v3.16b, v0.16b
	WORD $0x4ea61ca3 // orr v3.16b, v5.16b, v6.16b
	WORD $0x6ea71e61 // bit v1.16b, v19.16b, v7.16b
	WORD $0x6eb41e04 // bit v4.16b, v16.16b, v20.16b
	WORD $0x6eb51e40 // bit v0.16b, v18.16b, v21.16b
	WORD $0x6e631e22 // bsl v2.16b, v17.16b, v3.16b
	WORD $0xad011141 // stp q1, q4, [x10, #32]
	WORD $0xac820940 // stp q0, q2, [x10], #64
	WORD $0x54ffdac1 // b.ne .LBB12_2
	WORD $0x910803ff // add sp, sp, #512
	WORD $0x6d4323e9 // ldp d9, d8, [sp, #48]
	WORD $0xf94023fd // ldr x29, [sp, #64]
	WORD $0x6d422beb // ldp d11, d10, [sp, #32]
	WORD $0x6d4133ed // ldp d13, d12, [sp, #16]
	WORD $0x6cc53bef // ldp d15, d14, [sp], #80
	// .LBB12_4:
	WORD $0xd65f03c0 // ret

	// logistic:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400180b // b.lt .LBB13_4
	WORD $0x6dbd33ed // stp d13, d12, [sp, #-48]!
	WORD $0x6d012beb // stp d11, d10, [sp, #16]
	WORD $0x6d0223e9 // stp d9, d8, [sp, #32]
	WORD $0x52a85a09 // mov w9, #1120927744
	WORD $0x52b85a0a // mov w10, #-1026555904
	WORD $0x52a8564b // mov w11, #1118961664
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52954769 // mov w9, #43579
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x72a7f709 // movk w9, #16312, lsl #16
	WORD $0x52a9680a // mov w10, #1262485504
	WORD $0x4e040d62 // dup v2.4s, w11
	WORD $0x4e040d23 // dup v3.4s, w9
	WORD $0x52b96809 // mov w9, #-884998144
	WORD $0x4e040d44 // dup v4.4s, w10
	WORD $0x4e040d25 // dup v5.4s, w9
	WORD $0x528e4009 // mov w9, #29184
	WORD $0x5297d1ca // mov w10, #48782
	WORD $0x72b7e629 // movk w9, #48945, lsl #16
	WORD $0x72b6b7ea // movk w10, #46527, lsl #16
	WORD $0x52b6980b // mov w11, #-1262485504
	WORD $0x4e040d26 // dup v6.4s, w9
	WORD $0x5289cf69 // mov w9, #20091
	WORD $0x4e040d47 // dup v7.4s, w10
	WORD $0x72a72a29 // movk w9, #14673, lsl #16
	WORD $0x5290fdca // mov w10, #34798
	WORD $0x4f03f613 // fmov v19.4s, #1.00000000
	WORD $0x4e040d30 // dup v16.4s, w9
	WORD $0x529438c9 // mov w9, #41414
	WORD $0x72a7810a // movk w10, #15368, lsl #16
	WORD $0x72a756c9 // movk w9, #15030, lsl #16
	WORD $0x4e040d52 // dup v18.4s, w10
	WORD $0x5295556a // mov w10, #43691
	WORD $0x4e040d31 // dup v17.4s, w9
	WORD $0x52954f09 // mov w9, #43640
	WORD $0x72a7c54a // movk w10, #15914, lsl #16
	WORD $0x72a7a549 // movk w9, #15658, lsl #16
	WORD $0x4e040d55 // dup v21.4s, w10
	WORD $0x4e040d76 // dup v22.4s, w11
	WORD $0x4e040d34 // dup v20.4s, w9
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB13_2:
	WORD $0xad406137 // ldp q23, q24, [x9]
	WORD $0x4ea41c9d // mov v29.16b, v4.16b
	WORD $0x4eb11e29 // mov v9.16b, v17.16b
	WORD $0x4eb11e2a // mov v10.16b, v17.16b
	WORD $0x4f0167eb // movi v11.4s, #63, lsl #24
	WORD $0x4eb11e2d // mov v13.16b, v17.16b
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x6ea0faf9 // fneg v25.4s, v23.4s
	WORD $0x6ea0e6f7 // fcmgt v23.4s, v23.4s, v0.4s
	WORD $0x6ea0e71f // fcmgt v31.4s, v24.4s, v0.4s
	WORD $0x6e791c37 // bsl v23.16b, v1.16b, v25.16b
	WORD $0x3dc00d39 // ldr q25, [x9, #48]
	WORD $0x6ea0fb3b // fneg v27.4s, v25.4s
	WORD $0x6ea0e739 // fcmgt v25.4s, v25.4s, v0.4s
	WORD $0x6ea2e6fa // fcmgt v26.4s, v23.4s, v2.4s
	WORD $0x6e771c5a // bsl v26.16b, v2.16b, v23.16b
	WORD $0x4eb91f37 // mov v23.16b, v25.16b
	WORD $0x3dc00939 // ldr q25, [x9, #32]
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x6ea0fb3c // fneg v28.4s, v25.4s
	WORD $0x6ea0e739 // fcmgt v25.4s, v25.4s, v0.4s
	WORD $0x6e7b1c37 // bsl v23.16b, v1.16b, v27.16b
	WORD $0x4e3acc7d // fmla v29.4s, v3.4s, v26.4s
	WORD $0x6e7c1c39 // bsl v25.16b, v1.16b, v28.16b
	WORD $0x6ea2e6fb // fcmgt v27.4s, v23.4s, v2.4s
	WORD $0x4e25d7be // fadd v30.4s, v29.4s, v5.4s
	WORD $0x6ea2e73c // fcmgt v28.4s, v25.4s, v2.4s
	WORD $0x6ebb1c57 // bit v23.16b, v2.16b, v27.16b
	WORD $0x4ea41c9b // mov v27.16b, v4.16b
	WORD $0x4e3eccda // fmla v26.4s, v6.4s, v30.4s
	WORD $0x4e37cc7b // fmla v27.4s, v3.4s, v23.4s
	WORD $0x4e3eccfa // fmla v26.4s, v7.4s, v30.4s
	WORD $0x6ea0fb1e // fneg v30.4s, v24.4s
	WORD $0x4ebc1f98 // mov v24.16b, v28.16b
	WORD $0x4ebf1ffc // mov v28.16b, v31.16b
	WORD $0x4e25d768 // fadd v8.4s, v27.4s, v5.4s
	WORD $0x6e791c58 // bsl v24.16b, v2.16b, v25.16b
	WORD $0x4ea41c99 // mov v25.16b, v4.16b
	WORD $0x4e3ace09 // fmla v9.4s, v16.4s, v26.4s
	WORD $0x6e7e1c3c // bsl v28.16b, v1.16b, v30.16b
	WORD $0x4eb21e5e // mov v30.16b, v18.16b
	WORD $0x4e28ccd7 // fmla v23.4s, v6.4s, v8.4s
	WORD $0x4e38cc79 // fmla v25.4s, v3.4s, v24.4s
	WORD $0x4e29cf5e // fmla v30.4s, v26.4s, v9.4s
	WORD $0x6ea2e79f // fcmgt v31.4s, v28.4s, v2.4s
	WORD $0x4e28ccf7 // fmla v23.4s, v7.4s, v8.4s
	WORD $0x4eb41e88 // mov v8.16b, v20.16b
	WORD $0x4e25d729 // fadd v9.4s, v25.4s, v5.4s
	WORD $0x6ebf1c5c // bit v28.16b, v2.16b, v31.16b
	WORD $0x4eb51ebf // mov v31.16b, v21.16b
	WORD $0x4e3ecf48 // fmla v8.4s, v26.4s, v30.4s
	WORD $0x4ea41c9e // mov v30.16b, v4.16b
	WORD $0x4e37ce0a // fmla v10.4s, v16.4s, v23.4s
	WORD $0x4e29ccd8 // fmla v24.4s, v6.4s, v9.4s
	WORD $0x4e3ccc7e // fmla v30.4s, v3.4s, v28.4s
	WORD $0x4e28cf5f // fmla v31.4s, v26.4s, v8.4s
	WORD $0x4eb21e48 // mov v8.16b, v18.16b
	WORD $0x4e29ccf8 // fmla v24.4s, v7.4s, v9.4s
	WORD $0x4eb687a9 // add v9.4s, v29.4s, v22.4s
	WORD $0x4e2acee8 // fmla v8.4s, v23.4s, v10.4s
	WORD $0x6e3adf4a // fmul v10.4s, v26.4s, v26.4s
	WORD $0x4e25d7cc // fadd v12.4s, v30.4s, v5.4s
	WORD $0x4e3fcf4b // fmla v11.4s, v26.4s, v31.4s
	WORD $0x4eb41e9f // mov v31.16b, v20.16b
	WORD $0x4e38ce0d // fmla v13.4s, v16.4s, v24.4s
	WORD $0x4e28ceff // fmla v31.4s, v23.4s, v8.4s
	WORD $0x4f3f0528 // sshr v8.4s, v9.4s, #1
	WORD $0x4eb21e49 // mov v9.16b, v18.16b
	WORD $0x4e2acd7a // fmla v26.4s, v11.4s, v10.4s
	WORD $0x4eb51eaa // mov v10.16b, v21.16b
	WORD $0x4f0167eb // movi v11.4s, #63, lsl #24
	WORD $0x4e2cccdc // fmla v28.4s, v6.4s, v12.4s
	WORD $0x4e2dcf09 // fmla v9.4s, v24.4s, v13.4s
	WORD $0x6ea887bd // sub v29.4s, v29.4s, v8.4s
	WORD $0x4e3fceea // fmla v10.4s, v23.4s, v31.4s
	WORD $0x4f37551f // shl v31.4s, v8.4s, #23
	WORD $0x4eb41e88 // mov v8.16b, v20.16b
	WORD $0x4e33d75a // fadd v26.4s, v26.4s, v19.4s
	WORD $0x4e2cccfc // fmla v28.4s, v7.4s, v12.4s
	WORD $0x4f3757bd // shl v29.4s, v29.4s, #23
	WORD $0x4eb6876c // add v12.4s, v27.4s, v22.4s
	WORD $0x4eb387ff // add v31.4s, v31.4s, v19.4s
	WORD $0x4e29cf08 // fmla v8.4s, v24.4s, v9.4s
	WORD $0x4e2aceeb // fmla v11.4s, v23.4s, v10.4s
	WORD $0x6e37deea // fmul v10.4s, v23.4s, v23.4s
	WORD $0x4eb387bd // add v29.4s, v29.4s, v19.4s
	WORD $0x4f3f0589 // sshr v9.4s, v12.4s, #1
	WORD $0x6e3fdf5a // fmul v26.4s, v26.4s, v31.4s
	WORD $0x4eb11e3f // mov v31.16b, v17.16b
	WORD $0x4e2acd77 // fmla v23.4s, v11.4s, v10.4s
	WORD $0x4eb51eaa // mov v10.16b, v21.16b
	WORD $0x4eb21e4b // mov v11.16b, v18.16b
	WORD $0x4e3cce1f // fmla v31.4s, v16.4s, v28.4s
	WORD $0x6ea9877b // sub v27.4s, v27.4s, v9.4s
	WORD $0x4f375529 // shl v9.4s, v9.4s, #23
	WORD $0x6e3ddf5a // fmul v26.4s, v26.4s, v29.4s
	WORD $0x4eb41e9d // mov v29.16b, v20.16b
	WORD $0x4e28cf0a // fmla v10.4s, v24.4s, v8.4s
	WORD $0x4f0167e8 // movi v8.4s, #63, lsl #24
	WORD $0x4e33d6f7 // fadd v23.4s, v23.4s, v19.4s
	WORD $0x4eb38529 // add v9.4s, v9.4s, v19.4s
	WORD $0x4f37577b // shl v27.4s, v27.4s, #23
	WORD $0x4e3fcf8b // fmla v11.4s, v28.4s, v31.4s
	WORD $0x4eb6873f // add v31.4s, v25.4s, v22.4s
	WORD $0x4e33d75a // fadd v26.4s, v26.4s, v19.4s
	WORD $0x4e2acf08 // fmla v8.4s, v24.4s, v10.4s
	WORD $0x6e38df0a // fmul v10.4s, v24.4s, v24.4s
	WORD $0x4eb3877b // add v27.4s, v27.4s, v19.4s
	WORD $0x4f3f07ff // sshr v31.4s, v31.4s, #1
	WORD $0x6e29def7 // fmul v23.4s, v23.4s, v9.4s
	WORD $0x4e2bcf9d // fmla v29.4s, v28.4s, v11.4s
	WORD $0x6e3afe7a // fdiv v26.4s, v19.4s, v26.4s
	WORD $0x4e2acd18 // fmla v24.4s, v8.4s, v10.4s
	WORD $0x4eb51ea8 // mov v8.16b, v21.16b
	WORD $0x6ebf8739 // sub v25.4s, v25.4s, v31.4s
	WORD $0x4f3757ff // shl v31.4s, v31.4s, #23
	WORD $0x6e3bdef7 // fmul v23.4s, v23.4s, v27.4s
	WORD $0x4eb687db // add v27.4s, v30.4s, v22.4s
	WORD $0x4e3dcf88 // fmla v8.4s, v28.4s, v29.4s
	WORD $0x4f0167fd // movi v29.4s, #63, lsl #24
	WORD $0x4f375739 // shl v25.4s, v25.4s, #23
	WORD $0x4e33d718 // fadd v24.4s, v24.4s, v19.4s
	WORD $0x4eb387ff // add v31.4s, v31.4s, v19.4s
	WORD $0x4f3f077b // sshr v27.4s, v27.4s, #1
	WORD $0x4e33d6f7 // fadd v23.4s, v23.4s, v19.4s
	WORD $0x4eb38739 // add v25.4s, v25.4s, v19.4s
	WORD $0x4e28cf9d // fmla v29.4s, v28.4s, v8.4s
	WORD $0x6e3cdf88 // fmul v8.4s, v28.4s, v28.4s
	WORD $0x6e3fdf18 // fmul v24.4s, v24.4s, v31.4s
	WORD $0x6e37fe77 // fdiv v23.4s, v19.4s, v23.4s
	WORD $0x4e28cfbc // fmla v28.4s, v29.4s, v8.4s
	WORD $0x6e39df18 // fmul v24.4s, v24.4s, v25.4s
	WORD $0x4f375779 // shl v25.4s, v27.4s, #23
	WORD $0x6ebb87db // sub v27.4s, v30.4s, v27.4s
	WORD $0x4e33d79c // fadd v28.4s, v28.4s, v19.4s
	WORD $0x4eb38739 // add v25.4s, v25.4s, v19.4s
	WORD $0x4f37577b // shl v27.4s, v27.4s, #23
	WORD $0x4e33d718 // fadd v24.4s, v24.4s, v19.4s
	WORD $0x4eb3877b // add v27.4s, v27.4s, v19.4s
	WORD $0x6e39df99 // fmul v25.4s, v28.4s, v25.4s
	WORD $0x6e38fe78 // fdiv v24.4s, v19.4s, v24.4s
	WORD $0x6e3bdf39 // fmul v25.4s, v25.4s, v27.4s
	WORD $0x4e33d739 // fadd v25.4s, v25.4s, v19.4s
	WORD $0x6e39fe79 // fdiv v25.4s, v19.4s, v25.4s
	WORD $0xad015d58 // stp q24, q23, [x10, #32]
	WORD $0xac82655a // stp q26, q25, [x10], #64
	WORD $0x54ffedc1 // b.ne .LBB13_2
	WORD $0x6d4223e9 // ldp d9, d8, [sp, #32]
	WORD $0x6d412beb // ldp d11, d10, [sp, #16]
	WORD $0x6cc333ed // ldp d13, d12, [sp], #48
	// .LBB13_4:
	WORD $0xd65f03c0 // ret

	// sign:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400048b // b.lt .LBB14_3
	WORD $0x4f03f600 // fmov v0.4s, #1.00000000
	WORD $0x6f046401 // mvni v1.4s, #128, lsl #24
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB14_2:
	WORD $0xad410d22 // ldp q2, q3, [x9, #32]
	WORD $0x4ea11c36 // mov v22.16b, v1.16b
	WORD $0xacc21d26 // ldp q6, q7, [x9], #64
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x4ea0c844 // fcmgt v4.4s, v2.4s, #0.0
	WORD $0x4ea0e845 // fcmlt v5.4s, v2.4s, #0.0
	WORD $0x4ea0c870 // fcmgt v16.4s, v3.4s, #0.0
	WORD $0x4ea0e871 // fcmlt v17.4s, v3.4s, #0.0
	WORD $0x4ea0c8d2 // fcmgt v18.4s, v6.4s, #0.0
	WORD $0x4ea0e8d3 // fcmlt v19.4s, v6.4s, #0.0
	WORD $0x4ea0c8f4 // fcmgt v20.4s, v7.4s, #0.0
	WORD $0x4ea0e8f5 // fcmlt v21.4s, v7.4s, #0.0
	WORD $0x6e621c16 // bsl v22.16b, v0.16b, v2.16b
	WORD $0x4ea41ca4 // orr v4.16b, v5.16b, v4.16b
	WORD $0x4ea11c25 // mov v5.16b, v1.16b
	WORD $0x4eb01e30 // orr v16.16b, v17.16b, v16.16b
	WORD $0x4ea11c31 // mov v17.16b, v1.16b
	WORD $0x4eb21e72 // orr v18.16b, v19.16b, v18.16b
	WORD $0x4ea11c33 // mov v19.16b, v1.16b
	WORD $0x4eb41eb4 // orr v20.16b, v21.16b, v20.16b
	WORD $0x6e631c05 // bsl v5.16b, v0.16b, v3.16b
	WORD $0x6ea41ec2 // bit v2.16b, v22.16b, v4.16b
	WORD $0x6e661c11 // bsl v17.16b, v0.16b, v6.16b
	WORD $0x4eb21e44 // mov v4.16b, v18.16b
	WORD $0x6e671c13 // bsl v19.16b, v0.16b, v7.16b
	WORD $0x6eb01ca3 // bit v3.16b, v5.16b, v16.16b
	WORD $0x4eb41e85 // mov v5.16b, v20.16b
	WORD $0x6e661e24 // bsl v4.16b, v17.16b, v6.16b
	WORD $0x6e671e65 // bsl v5.16b, v19.16b, v7.16b
	WORD $0xad010d42 // stp q2, q3, [x10, #32]
	WORD $0xac821544 // stp q4, q5, [x10], #64
	WORD $0x54fffc21 // b.ne .LBB14_2
	// .LBB14_3:
	WORD $0xd65f03c0 // ret

	// floor_:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400018b // b.lt .LBB15_3
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB15_2:
	WORD $0xad410520 // ldp q0, q1, [x9, #32]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xacc20d22 // ldp q2, q3, [x9], #64
	WORD $0x4e219800 // frintm v0.4s, v0.4s
	WORD $0x4e219821 // frintm v1.4s, v1.4s
	WORD $0x4e219842 // frintm v2.4s, v2.4s
	WORD $0x4e219863 // frintm v3.4s, v3.4s
	WORD $0xad010540 // stp q0, q1, [x10, #32]
	WORD $0xac820d42 // stp q2, q3, [x10], #64
	WORD $0x54fffee1 // b.ne .LBB15_2
	// .LBB15_3:
	WORD $0xd65f03c0 // ret

	// ceil_:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400018b // b.lt .LBB16_3
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB16_2:
	WORD $0xad410520 // ldp q0, q1, [x9, #32]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xacc20d22 // ldp q2, q3, [x9], #64
	WORD $0x4ea18800 // frintp v0.4s, v0.4s
	WORD $0x4ea18821 // frintp v1.4s, v1.4s
	WORD $0x4ea18842 // frintp v2.4s, v2.4s
	WORD $0x4ea18863 // frintp v3.4s, v3.4s
	WORD $0xad010540 // stp q0, q1, [x10, #32]
	WORD $0xac820d42 // stp q2, q3, [x10], #64
	WORD $0x54fffee1 // b.ne .LBB16_2
	// .LBB16_3:
	WORD $0xd65f03c0 // ret

	// round_:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400018b // b.lt .LBB17_3
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB17_2:
	WORD $0xad410520 // ldp q0, q1, [x9, #32]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xacc20d22 // ldp q2, q3, [x9], #64
	WORD $0x4e218800 // frintn v0.4s, v0.4s
	WORD $0x4e218821 // frintn v1.4s, v1.4s
	WORD $0x4e218842 // frintn v2.4s, v2.4s
	WORD $0x4e218863 // frintn v3.4s, v3.4s
	WORD $0xad010540 // stp q0, q1, [x10, #32]
	WORD $0xac820d42 // stp q2, q3, [x10], #64
	WORD $0x54fffee1 // b.ne .LBB17_2
	// .LBB17_3:
	WORD $0xd65f03c0 // ret

	// finite:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400020b // b.lt .LBB18_3
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB18_2:
	WORD $0xad410520 // ldp q0, q1, [x9, #32]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xacc20d22 // ldp q2, q3, [x9], #64
	WORD $0x4ea0d400 // fsub v0.4s, v0.4s, v0.4s
	WORD $0x4ea1d421 // fsub v1.4s, v1.4s, v1.4s
	WORD $0x4ea2d442 // fsub v2.4s, v2.4s, v2.4s
	WORD $0x4ea3d463 // fsub v3.4s, v3.4s, v3.4s
	WORD $0x4ea0d800 // fcmeq v0.4s, v0.4s, #0.0
	WORD $0x4ea0d821 // fcmeq v1.4s, v1.4s, #0.0
	WORD $0x4ea0d842 // fcmeq v2.4s, v2.4s, #0.0
	WORD $0x4ea0d863 // fcmeq v3.4s, v3.4s, #0.0
	WORD $0xad010540 // stp q0, q1, [x10, #32]
	WORD $0xac820d42 // stp q2, q3, [x10], #64
	WORD $0x54fffe61 // b.ne .LBB18_2
	// .LBB18_3:
	WORD $0xd65f03c0 // ret

	// not_:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400018b // b.lt .LBB19_3
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB19_2:
	WORD $0xad410520 // ldp q0, q1, [x9, #32]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xacc20d22 // ldp q2, q3, [x9], #64
	WORD $0x6e205800 // mvn v0.16b, v0.16b
	WORD $0x6e205821 // mvn v1.16b, v1.16b
	WORD $0x6e205842 // mvn v2.16b, v2.16b
	WORD $0x6e205863 // mvn v3.16b, v3.16b
	WORD $0xad010540 // stp q0, q1, [x10, #32]
	WORD $0xac820d42 // stp q2, q3, [x10], #64
	WORD $0x54fffee1 // b.ne .LBB19_2
	// .LBB19_3:
	WORD $0xd65f03c0 // ret

	// number:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x540001ab // b.lt .LBB20_3
	WORD $0x4f03f600 // fmov v0.4s, #1.00000000
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB20_2:
	WORD $0xad410921 // ldp q1, q2, [x9, #32]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xacc21123 // ldp q3, q4, [x9], #64
	WORD $0x4e201c21 // and v1.16b, v1.16b, v0.16b
	WORD $0x4e201c42 // and v2.16b, v2.16b, v0.16b
	WORD $0x4e201c63 // and v3.16b, v3.16b, v0.16b
	WORD $0x4e201c84 // and v4.16b, v4.16b, v0.16b
	WORD $0xad010941 // stp q1, q2, [x10, #32]
	WORD $0xac821143 // stp q3, q4, [x10], #64
	WORD $0x54fffee1 // b.ne .LBB20_2
	// .LBB20_3:
	WORD $0xd65f03c0 // ret

	// truth:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400020b // b.lt .LBB21_3
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB21_2:
	WORD $0xad410520 // ldp q0, q1, [x9, #32]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xacc20d22 // ldp q2, q3, [x9], #64
	WORD $0x4ea0d800 // fcmeq v0.4s, v0.4s, #0.0
	WORD $0x4ea0d821 // fcmeq v1.4s, v1.4s, #0.0
	WORD $0x4ea0d842 // fcmeq v2.4s, v2.4s, #0.0
	WORD $0x4ea0d863 // fcmeq v3.4s, v3.4s, #0.0
	WORD $0x6e205800 // mvn v0.16b, v0.16b
	WORD $0x6e205821 // mvn v1.16b, v1.16b
	WORD $0x6e205842 // mvn v2.16b, v2.16b
	WORD $0x6e205863 // mvn v3.16b, v3.16b
	WORD $0xad010540 // stp q0, q1, [x10, #32]
	WORD $0xac820d42 // stp q2, q3, [x10], #64
	WORD $0x54fffe61 // b.ne .LBB21_2
	// .LBB21_3:
	WORD $0xd65f03c0 // ret

	// add:
	WORD $0xa9412009 // ldp x9, x8, [x0, #16]
	WORD $0xf940280c // ldr x12, [x0, #80]
	WORD $0xf940040a // ldr x10, [x0, #8]
	WORD $0xf940140b // ldr x11, [x0, #40]
	WORD $0xb400024c // cbz x12, .LBB22_3
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0x9b0b7d8b // mul x11, x12, x11
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400060b // b.lt .LBB22_9
	// .LBB22_2:
	WORD $0xad410d00 // ldp q0, q3, [x8, #32]
	WORD $0xf100056b // subs x11, x11, #1
	WORD $0xad410921 // ldp q1, q2, [x9, #32]
	WORD $0xacc21904 // ldp q4, q6, [x8], #64
	WORD $0x4e20d420 // fadd v0.4s, v1.4s, v0.4s
	WORD $0x4e23d442 // fadd v2.4s, v2.4s, v3.4s
	WORD $0xacc21521 // ldp q1, q5, [x9], #64
	WORD $0x4e24d421 // fadd v1.4s, v1.4s, v4.4s
	WORD $0x4e26d4a3 // fadd v3.4s, v5.4s, v6.4s
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffea1 // b.ne .LBB22_2
	WORD $0x14000023 // b .LBB22_9
	// .LBB22_3:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400042b // b.lt .LBB22_9
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0xb980380d // ldrsw x13, [x0, #56]
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xb980400e // ldrsw x14, [x0, #64]
	WORD $0x14000006 // b .LBB22_6
	// .LBB22_5:
	WORD $0x910005ef // add x15, x15, #1
	WORD $0x8b0d0129 // add x9, x9, x13
	WORD $0x8b0e0108 // add x8, x8, x14
	WORD $0xeb0b01ff // cmp x15, x11
	WORD $0x540002e0 // b.eq .LBB22_9
	// .LBB22_6:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x54ffff4b // b.lt .LBB22_5
	WORD $0xb9803c10 // ldrsw x16, [x0, #60]
	WORD $0xb9804411 // ldrsw x17, [x0, #68]
	WORD $0xaa0903e1 // mov x1, x9
	WORD $0xaa0803e2 // mov x2, x8
	WORD $0xaa0c03e3 // mov x3, x12
	// .LBB22_8:
	WORD $0xad410c40 // ldp q0, q3, [x2, #32]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad410821 // ldp q1, q2, [x1, #32]
	WORD $0xad401844 // ldp q4, q6, [x2]
	WORD $0x8b110042 // add x2, x2, x17
	WORD $0x4e20d420 // fadd v0.4s, v1.4s, v0.4s
	WORD $0xad401421 // ldp q1, q5, [x1]
	WORD $0x4e23d442 // fadd v2.4s, v2.4s, v3.4s
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0x4e24d421 // fadd v1.4s, v1.4s, v4.4s
	WORD $0x4e26d4a3 // fadd v3.4s, v5.4s, v6.4s
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffe61 // b.ne .LBB22_8
	WORD $0x17ffffe6 // b .LBB22_5
	// .LBB22_9:
	WORD $0xd65f03c0 // ret

	// sub:
	WORD $0xa9412009 // ldp x9, x8, [x0, #16]
	WORD $0xf940280c // ldr x12, [x0, #80]
	WORD $0xf940040a // ldr x10, [x0, #8]
	WORD $0xf940140b // ldr x11, [x0, #40]
	WORD $0xb400024c // cbz x12, .LBB23_3
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0x9b0b7d8b // mul x11, x12, x11
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400060b // b.lt .LBB23_9
	// .LBB23_2:
	WORD $0xad410d00 // ldp q0, q3, [x8, #32]
	WORD $0xf100056b // subs x11, x11, #1
	WORD $0xad410921 // ldp q1, q2, [x9, #32]
	WORD $0xacc21904 // ldp q4, q6, [x8], #64
	WORD $0x4ea0d420 // fsub v0.4s, v1.4s, v0.4s
	WORD $0x4ea3d442 // fsub v2.4s, v2.4s, v3.4s
	WORD $0xacc21521 // ldp q1, q5, [x9], #64
	WORD $0x4ea4d421 // fsub v1.4s, v1.4s, v4.4s
	WORD $0x4ea6d4a3 // fsub v3.4s, v5.4s, v6.4s
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffea1 // b.ne .LBB23_2
	WORD $0x14000023 // b .LBB23_9
	// .LBB23_3:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400042b // b.lt .LBB23_9
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0xb980380d // ldrsw x13, [x0, #56]
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xb980400e // ldrsw x14, [x0, #64]
	WORD $0x14000006 // b .LBB23_6
	// .LBB23_5:
	WORD $0x910005ef // add x15, x15, #1
	WORD $0x8b0d0129 // add x9, x9, x13
	WORD $0x8b0e0108 // add x8, x8, x14
	WORD $0xeb0b01ff // cmp x15, x11
	WORD $0x540002e0 // b.eq .LBB23_9
	// .LBB23_6:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x54ffff4b // b.lt .LBB23_5
	WORD $0xb9803c10 // ldrsw x16, [x0, #60]
	WORD $0xb9804411 // ldrsw x17, [x0, #68]
	WORD $0xaa0903e1 // mov x1, x9
	WORD $0xaa0803e2 // mov x2, x8
	WORD $0xaa0c03e3 // mov x3, x12
	// .LBB23_8:
	WORD $0xad410c40 // ldp q0, q3, [x2, #32]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad410821 // ldp q1, q2, [x1, #32]
	WORD $0xad401844 // ldp q4, q6, [x2]
	WORD $0x8b110042 // add x2, x2, x17
	WORD $0x4ea0d420 // fsub v0.4s, v1.4s, v0.4s
	WORD $0xad401421 // ldp q1, q5, [x1]
	WORD $0x4ea3d442 // fsub v2.4s, v2.4s, v3.4s
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0x4ea4d421 // fsub v1.4s, v1.4s, v4.4s
	WORD $0x4ea6d4a3 // fsub v3.4s, v5.4s, v6.4s
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffe61 // b.ne .LBB23_8
	WORD $0x17ffffe6 // b .LBB23_5
	// .LBB23_9:
	WORD $0xd65f03c0 // ret

	// mul:
	WORD $0xa9412009 // ldp x9, x8, [x0, #16]
	WORD $0xf940280c // ldr x12, [x0, #80]
	WORD $0xf940040a // ldr x10, [x0, #8]
	WORD $0xf940140b // ldr x11, [x0, #40]
	WORD $0xb400024c // cbz x12, .LBB24_3
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0x9b0b7d8b // mul x11, x12, x11
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400060b // b.lt .LBB24_9
	// .LBB24_2:
	WORD $0xad410d00 // ldp q0, q3, [x8, #32]
	WORD $0xf100056b // subs x11, x11, #1
	WORD $0xad410921 // ldp q1, q2, [x9, #32]
	WORD $0xacc21904 // ldp q4, q6, [x8], #64
	WORD $0x6e20dc20 // fmul v0.4s, v1.4s, v0.4s
	WORD $0x6e23dc42 // fmul v2.4s, v2.4s, v3.4s
	WORD $0xacc21521 // ldp q1, q5, [x9], #64
	WORD $0x6e24dc21 // fmul v1.4s, v1.4s, v4.4s
	WORD $0x6e26dca3 // fmul v3.4s, v5.4s, v6.4s
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffea1 // b.ne .LBB24_2
	WORD $0x14000023 // b .LBB24_9
	// .LBB24_3:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400042b // b.lt .LBB24_9
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0xb980380d // ldrsw x13, [x0, #56]
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xb980400e // ldrsw x14, [x0, #64]
	WORD $0x14000006 // b .LBB24_6
	// .LBB24_5:
	WORD $0x910005ef // add x15, x15, #1
	WORD $0x8b0d0129 // add x9, x9, x13
	WORD $0x8b0e0108 // add x8, x8, x14
	WORD $0xeb0b01ff // cmp x15, x11
	WORD $0x540002e0 // b.eq .LBB24_9
	// .LBB24_6:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x54ffff4b // b.lt .LBB24_5
	WORD $0xb9803c10 // ldrsw x16, [x0, #60]
	WORD $0xb9804411 // ldrsw x17, [x0, #68]
	WORD $0xaa0903e1 // mov x1, x9
	WORD $0xaa0803e2 // mov x2, x8
	WORD $0xaa0c03e3 // mov x3, x12
	// .LBB24_8:
	WORD $0xad410c40 // ldp q0, q3, [x2, #32]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad410821 // ldp q1, q2, [x1, #32]
	WORD $0xad401844 // ldp q4, q6, [x2]
	WORD $0x8b110042 // add x2, x2, x17
	WORD $0x6e20dc20 // fmul v0.4s, v1.4s, v0.4s
	WORD $0xad401421 // ldp q1, q5, [x1]
	WORD $0x6e23dc42 // fmul v2.4s, v2.4s, v3.4s
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0x6e24dc21 // fmul v1.4s, v1.4s, v4.4s
	WORD $0x6e26dca3 // fmul v3.4s, v5.4s, v6.4s
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffe61 // b.ne .LBB24_8
	WORD $0x17ffffe6 // b .LBB24_5
	// .LBB24_9:
	WORD $0xd65f03c0 // ret

	// div_:
	WORD $0xa9412009 // ldp x9, x8, [x0, #16]
	WORD $0xf940280c // ldr x12, [x0, #80]
	WORD $0xf940040a // ldr x10, [x0, #8]
	WORD $0xf940140b // ldr x11, [x0, #40]
	WORD $0xb40002ac // cbz x12, .LBB25_3
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0x9b0b7d8b // mul x11, x12, x11
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400068b // b.lt .LBB25_9
	// .LBB25_2:
	WORD $0xad400d00 // ldp q0, q3, [x8]
	WORD $0xf100056b // subs x11, x11, #1
	WORD $0xad400921 // ldp q1, q2, [x9]
	WORD $0xad411105 // ldp q5, q4, [x8, #32]
	WORD $0x91010108 // add x8, x8, #64
	WORD $0x6e20fc20 // fdiv v0.4s, v1.4s, v0.4s
	WORD $0x3dc00d21 // ldr q1, [x9, #48]
	WORD $0x6e24fc21 // fdiv v1.4s, v1.4s, v4.4s
	WORD $0x3dc00924 // ldr q4, [x9, #32]
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x6e25fc84 // fdiv v4.4s, v4.4s, v5.4s
	WORD $0x6e23fc42 // fdiv v2.4s, v2.4s, v3.4s
	WORD $0xad010544 // stp q4, q1, [x10, #32]
	WORD $0xac820940 // stp q0, q2, [x10], #64
	WORD $0x54fffe41 // b.ne .LBB25_2
	WORD $0x14000024 // b .LBB25_9
	// .LBB25_3:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400044b // b.lt .LBB25_9
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0xb980380d // ldrsw x13, [x0, #56]
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xb980400e // ldrsw x14, [x0, #64]
	WORD $0x14000006 // b .LBB25_6
	// .LBB25_5:
	WORD $0x910005ef // add x15, x15, #1
	WORD $0x8b0d0129 // add x9, x9, x13
	WORD $0x8b0e0108 // add x8, x8, x14
	WORD $0xeb0b01ff // cmp x15, x11
	WORD $0x54000300 // b.eq .LBB25_9
	// .LBB25_6:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x54ffff4b // b.lt .LBB25_5
	WORD $0xb9803c10 // ldrsw x16, [x0, #60]
	WORD $0xb9804411 // ldrsw x17, [x0, #68]
	WORD $0xaa0903e1 // mov x1, x9
	WORD $0xaa0803e2 // mov x2, x8
	WORD $0xaa0c03e3 // mov x3, x12
	// .LBB25_8:
	WORD $0xad400c40 // ldp q0, q3, [x2]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad400821 // ldp q1, q2, [x1]
	WORD $0xad411045 // ldp q5, q4, [x2, #32]
	WORD $0x8b110042 // add x2, x2, x17
	WORD $0x6e20fc20 // fdiv v0.4s, v1.4s, v0.4s
	WORD $0x3dc00c21 // ldr q1, [x1, #48]
	WORD $0x6e24fc21 // fdiv v1.4s, v1.4s, v4.4s
	WORD $0x3dc00824 // ldr q4, [x1, #32]
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0x6e25fc84 // fdiv v4.4s, v4.4s, v5.4s
	WORD $0x6e23fc42 // fdiv v2.4s, v2.4s, v3.4s
	WORD $0xad010544 // stp q4, q1, [x10, #32]
	WORD $0xac820940 // stp q0, q2, [x10], #64
	WORD $0x54fffe41 // b.ne .LBB25_8
	WORD $0x17ffffe5 // b .LBB25_5
	// .LBB25_9:
	WORD $0xd65f03c0 // ret

	// max_:
	WORD $0xa9412009 // ldp x9, x8, [x0, #16]
	WORD $0xf940280c // ldr x12, [x0, #80]
	WORD $0xf940040a // ldr x10, [x0, #8]
	WORD $0xf940140b // ldr x11, [x0, #40]
	WORD $0xb400040c // cbz x12, .LBB26_3
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0x9b0b7d8b // mul x11, x12, x11
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400098b // b.lt .LBB26_9
	// .LBB26_2:
	WORD $0xad410520 // ldp q0, q1, [x9, #32]
	WORD $0xf100056b // subs x11, x11, #1
	WORD $0xad411502 // ldp q2, q5, [x8, #32]
	WORD $0xacc21123 // ldp q3, q4, [x9], #64
	WORD $0xacc24510 // ldp q16, q17, [x8], #64
	WORD $0x6ea2e406 // fcmgt v6.4s, v0.4s, v2.4s
	WORD $0x4e20e407 // fcmeq v7.4s, v0.4s, v0.4s
	WORD $0x6ea5e432 // fcmgt v18.4s, v1.4s, v5.4s
	WORD $0x4e21e433 // fcmeq v19.4s, v1.4s, v1.4s
	WORD $0x4e23e475 // fcmeq v21.4s, v3.4s, v3.4s
	WORD $0x4e24e497 // fcmeq v23.4s, v4.4s, v4.4s
	WORD $0x6eb0e474 // fcmgt v20.4s, v3.4s, v16.4s
	WORD $0x6eb1e496 // fcmgt v22.4s, v4.4s, v17.4s
	WORD $0x4e661ce6 // bic v6.16b, v7.16b, v6.16b
	WORD $0x4e721e67 // bic v7.16b, v19.16b, v18.16b
	WORD $0x4e741eb2 // bic v18.16b, v21.16b, v20.16b
	WORD $0x4e761ef3 // bic v19.16b, v23.16b, v22.16b
	WORD $0x6ea61c40 // bit v0.16b, v2.16b, v6.16b
	WORD $0x6ea71ca1 // bit v1.16b, v5.16b, v7.16b
	WORD $0x4eb21e42 // mov v2.16b, v18.16b
	WORD $0x6e631e02 // bsl v2.16b, v16.16b, v3.16b
	WORD $0x4eb31e63 // mov v3.16b, v19.16b
	WORD $0xad010540 // stp q0, q1, [x10, #32]
	WORD $0x6e641e23 // bsl v3.16b, v17.16b, v4.16b
	WORD $0xac820d42 // stp q2, q3, [x10], #64
	WORD $0x54fffce1 // b.ne .LBB26_2
	WORD $0x14000031 // b .LBB26_9
	// .LBB26_3:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x540005eb // b.lt .LBB26_9
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0xb980380d // ldrsw x13, [x0, #56]
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xb980400e // ldrsw x14, [x0, #64]
	WORD $0x14000006 // b .LBB26_6
	// .LBB26_5:
	WORD $0x910005ef // add x15, x15, #1
	WORD $0x8b0d0129 // add x9, x9, x13
	WORD $0x8b0e0108 // add x8, x8, x14
	WORD $0xeb0b01ff // cmp x15, x11
	WORD $0x540004a0 // b.eq .LBB26_9
	// .LBB26_6:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x54ffff4b // b.lt .LBB26_5
	WORD $0xb9803c10 // ldrsw x16, [x0, #60]
	WORD $0xb9804411 // ldrsw x17, [x0, #68]
	WORD $0xaa0903e1 // mov x1, x9
	WORD $0xaa0803e2 // mov x2, x8
	WORD $0xaa0c03e3 // mov x3, x12
	// .LBB26_8:
	WORD $0xad410420 // ldp q0, q1, [x1, #32]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad411442 // ldp q2, q5, [x2, #32]
	WORD $0xad401023 // ldp q3, q4, [x1]
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0xad404450 // ldp q16, q17, [x2]
	WORD $0x4e20e407 // fcmeq v7.4s, v0.4s, v0.4s
	WORD $0x6ea2e406 // fcmgt v6.4s, v0.4s, v2.4s
	WORD $0x6ea5e432 // fcmgt v18.4s, v1.4s, v5.4s
	WORD $0x4e21e433 // fcmeq v19.4s, v1.4s, v1.4s
	WORD $0x4e23e475 // fcmeq v21.4s, v3.4s, v3.4s
	WORD $0x4e24e497 // fcmeq v23.4s, v4.4s, v4.4s
	WORD $0x8b110042 // add x2, x2, x17
	WORD $0x6eb0e474 // fcmgt v20.4s, v3.4s, v16.4s
	WORD $0x6eb1e496 // fcmgt v22.4s, v4.4s, v17.4s
	WORD $0x4e661ce6 // bic v6.16b, v7.16b, v6.16b
	WORD $0x4e721e67 // bic v7.16b, v19.16b, v18.16b
	WORD $0x4e741eb2 // bic v18.16b, v21.16b, v20.16b
	WORD $0x4e761ef3 // bic v19.16b, v23.16b, v22.16b
	WORD $0x6ea61c40 // bit v0.16b, v2.16b, v6.16b
	WORD $0x6ea71ca1 // bit v1.16b, v5.16b, v7.16b
	WORD $0x4eb21e42 // mov v2.16b, v18.16b
	WORD $0xad010540 // stp q0, q1, [x10, #32]
	WORD $0x6e631e02 // bsl v2.16b, v16.16b, v3.16b
	WORD $0x4eb31e63 // mov v3.16b, v19.16b
	WORD $0x6e641e23 // bsl v3.16b, v17.16b, v4.16b
	WORD $0xac820d42 // stp q2, q3, [x10], #64
	WORD $0x54fffca1 // b.ne .LBB26_8
	WORD $0x17ffffd8 // b .LBB26_5
	// .LBB26_9:
	WORD $0xd65f03c0 // ret

	// min_:
	WORD $0xa9412009 // ldp x9, x8, [x0, #16]
	WORD $0xf940280c // ldr x12, [x0, #80]
	WORD $0xf940040a // ldr x10, [x0, #8]
	WORD $0xf940140b // ldr x11, [x0, #40]
	WORD $0xb400040c // cbz x12, .LBB27_3
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0x9b0b7d8b // mul x11, x12, x11
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400098b // b.lt .LBB27_9
	// .LBB27_2:
	WORD $0xad410520 // ldp q0, q1, [x9, #32]
	WORD $0xf100056b // subs x11, x11, #1
	WORD $0xad411502 // ldp q2, q5, [x8, #32]
	WORD $0xacc21123 // ldp q3, q4, [x9], #64
	WORD $0xacc24510 // ldp q16, q17, [x8], #64
	WORD $0x6ea0e446 // fcmgt v6.4s, v2.4s, v0.4s
	WORD $0x4e20e407 // fcmeq v7.4s, v0.4s, v0.4s
	WORD $0x6ea1e4b2 // fcmgt v18.4s, v5.4s, v1.4s
	WORD $0x4e21e433 // fcmeq v19.4s, v1.4s, v1.4s
	WORD $0x4e23e475 // fcmeq v21.4s, v3.4s, v3.4s
	WORD $0x4e24e497 // fcmeq v23.4s, v4.4s, v4.4s
	WORD $0x6ea3e614 // fcmgt v20.4s, v16.4s, v3.4s
	WORD $0x6ea4e636 // fcmgt v22.4s, v17.4s, v4.4s
	WORD $0x4e661ce6 // bic v6.16b, v7.16b, v6.16b
	WORD $0x4e721e67 // bic v7.16b, v19.16b, v18.16b
	WORD $0x4e741eb2 // bic v18.16b, v21.16b, v20.16b
	WORD $0x4e761ef3 // bic v19.16b, v23.16b, v22.16b
	WORD $0x6ea61c40 // bit v0.16b, v2.16b, v6.16b
	WORD $0x6ea71ca1 // bit v1.16b, v5.16b, v7.16b
	WORD $0x4eb21e42 // mov v2.16b, v18.16b
	WORD $0x6e631e02 // bsl v2.16b, v16.16b, v3.16b
	WORD $0x4eb31e63 // mov v3.16b, v19.16b
	WORD $0xad010540 // stp q0, q1, [x10, #32]
	WORD $0x6e641e23 // bsl v3.16b, v17.16b, v4.16b
	WORD $0xac820d42 // stp q2, q3, [x10], #64
	WORD $0x54fffce1 // b.ne .LBB27_2
	WORD $0x14000031 // b .LBB27_9
	// .LBB27_3:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x540005eb // b.lt .LBB27_9
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0xb980380d // ldrsw x13, [x0, #56]
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xb980400e // ldrsw x14, [x0, #64]
	WORD $0x14000006 // b .LBB27_6
	// .LBB27_5:
	WORD $0x910005ef // add x15, x15, #1
	WORD $0x8b0d0129 // add x9, x9, x13
	WORD $0x8b0e0108 // add x8, x8, x14
	WORD $0xeb0b01ff // cmp x15, x11
	WORD $0x540004a0 // b.eq .LBB27_9
	// .LBB27_6:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x54ffff4b // b.lt .LBB27_5
	WORD $0xb9803c10 // ldrsw x16, [x0, #60]
	WORD $0xb9804411 // ldrsw x17, [x0, #68]
	WORD $0xaa0903e1 // mov x1, x9
	WORD $0xaa0803e2 // mov x2, x8
	WORD $0xaa0c03e3 // mov x3, x12
	// .LBB27_8:
	WORD $0xad410420 // ldp q0, q1, [x1, #32]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad411442 // ldp q2, q5, [x2, #32]
	WORD $0xad401023 // ldp q3, q4, [x1]
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0xad404450 // ldp q16, q17, [x2]
	WORD $0x4e20e407 // fcmeq v7.4s, v0.4s, v0.4s
	WORD $0x6ea0e446 // fcmgt v6.4s, v2.4s, v0.4s
	WORD $0x6ea1e4b2 // fcmgt v18.4s, v5.4s, v1.4s
	WORD $0x4e21e433 // fcmeq v19.4s, v1.4s, v1.4s
	WORD $0x4e23e475 // fcmeq v21.4s, v3.4s, v3.4s
	WORD $0x4e24e497 // fcmeq v23.4s, v4.4s, v4.4s
	WORD $0x8b110042 // add x2, x2, x17
	WORD $0x6ea3e614 // fcmgt v20.4s, v16.4s, v3.4s
	WORD $0x6ea4e636 // fcmgt v22.4s, v17.4s, v4.4s
	WORD $0x4e661ce6 // bic v6.16b, v7.16b, v6.16b
	WORD $0x4e721e67 // bic v7.16b, v19.16b, v18.16b
	WORD $0x4e741eb2 // bic v18.16b, v21.16b, v20.16b
	WORD $0x4e761ef3 // bic v19.16b, v23.16b, v22.16b
	WORD $0x6ea61c40 // bit v0.16b, v2.16b, v6.16b
	WORD $0x6ea71ca1 // bit v1.16b, v5.16b, v7.16b
	WORD $0x4eb21e42 // mov v2.16b, v18.16b
	WORD $0xad010540 // stp q0, q1, [x10, #32]
	WORD $0x6e631e02 // bsl v2.16b, v16.16b, v3.16b
	WORD $0x4eb31e63 // mov v3.16b, v19.16b
	WORD $0x6e641e23 // bsl v3.16b, v17.16b, v4.16b
	WORD $0xac820d42 // stp q2, q3, [x10], #64
	WORD $0x54fffca1 // b.ne .LBB27_8
	WORD $0x17ffffd8 // b .LBB27_5
	// .LBB27_9:
	WORD $0xd65f03c0 // ret

	// equal:
	WORD $0xa9412009 // ldp x9, x8, [x0, #16]
	WORD $0xf940280c // ldr x12, [x0, #80]
	WORD $0xf940040a // ldr x10, [x0, #8]
	WORD $0xf940140b // ldr x11, [x0, #40]
	WORD $0xb400024c // cbz x12, .LBB28_3
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0x9b0b7d8b // mul x11, x12, x11
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400060b // b.lt .LBB28_9
	// .LBB28_2:
	WORD $0xad410d00 // ldp q0, q3, [x8, #32]
	WORD $0xf100056b // subs x11, x11, #1
	WORD $0xad410921 // ldp q1, q2, [x9, #32]
	WORD $0xacc21904 // ldp q4, q6, [x8], #64
	WORD $0x4e20e420 // fcmeq v0.4s, v1.4s, v0.4s
	WORD $0x4e23e442 // fcmeq v2.4s, v2.4s, v3.4s
	WORD $0xacc21521 // ldp q1, q5, [x9], #64
	WORD $0x4e24e421 // fcmeq v1.4s, v1.4s, v4.4s
	WORD $0x4e26e4a3 // fcmeq v3.4s, v5.4s, v6.4s
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffea1 // b.ne .LBB28_2
	WORD $0x14000023 // b .LBB28_9
	// .LBB28_3:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400042b // b.lt .LBB28_9
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0xb980380d // ldrsw x13, [x0, #56]
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xb980400e // ldrsw x14, [x0, #64]
	WORD $0x14000006 // b .LBB28_6
	// .LBB28_5:
	WORD $0x910005ef // add x15, x15, #1
	WORD $0x8b0d0129 // add x9, x9, x13
	WORD $0x8b0e0108 // add x8, x8, x14
	WORD $0xeb0b01ff // cmp x15, x11
	WORD $0x540002e0 // b.eq .LBB28_9
	// .LBB28_6:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x54ffff4b // b.lt .LBB28_5
	WORD $0xb9803c10 // ldrsw x16, [x0, #60]
	WORD $0xb9804411 // ldrsw x17, [x0, #68]
	WORD $0xaa0903e1 // mov x1, x9
	WORD $0xaa0803e2 // mov x2, x8
	WORD $0xaa0c03e3 // mov x3, x12
	// .LBB28_8:
	WORD $0xad410c40 // ldp q0, q3, [x2, #32]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad410821 // ldp q1, q2, [x1, #32]
	WORD $0xad401844 // ldp q4, q6, [x2]
	WORD $0x8b110042 // add x2, x2, x17
	WORD $0x4e20e420 // fcmeq v0.4s, v1.4s, v0.4s
	WORD $0xad401421 // ldp q1, q5, [x1]
	WORD $0x4e23e442 // fcmeq v2.4s, v2.4s, v3.4s
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0x4e24e421 // fcmeq v1.4s, v1.4s, v4.4s
	WORD $0x4e26e4a3 // fcmeq v3.4s, v5.4s, v6.4s
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffe61 // b.ne .LBB28_8
	WORD $0x17ffffe6 // b .LBB28_5
	// .LBB28_9:
	WORD $0xd65f03c0 // ret

	// unequal:
	WORD $0xa9412009 // ldp x9, x8, [x0, #16]
	WORD $0xf940280c // ldr x12, [x0, #80]
	WORD $0xf940040a // ldr x10, [x0, #8]
	WORD $0xf940140b // ldr x11, [x0, #40]
	WORD $0xb40002cc // cbz x12, .LBB29_3
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0x9b0b7d8b // mul x11, x12, x11
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400070b // b.lt .LBB29_9
	// .LBB29_2:
	WORD $0xad410d00 // ldp q0, q3, [x8, #32]
	WORD $0xf100056b // subs x11, x11, #1
	WORD $0xad410921 // ldp q1, q2, [x9, #32]
	WORD $0xacc21904 // ldp q4, q6, [x8], #64
	WORD $0x4e20e420 // fcmeq v0.4s, v1.4s, v0.4s
	WORD $0x4e23e442 // fcmeq v2.4s, v2.4s, v3.4s
	WORD $0xacc21521 // ldp q1, q5, [x9], #64
	WORD $0x4e24e421 // fcmeq v1.4s, v1.4s, v4.4s
	WORD $0x4e26e4a3 // fcmeq v3.4s, v5.4s, v6.4s
	WORD $0x6e205800 // mvn v0.16b, v0.16b
	WORD $0x6e205842 // mvn v2.16b, v2.16b
	WORD $0x6e205821 // mvn v1.16b, v1.16b
	WORD $0x6e205863 // mvn v3.16b, v3.16b
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffe21 // b.ne .LBB29_2
	WORD $0x14000027 // b .LBB29_9
	// .LBB29_3:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x540004ab // b.lt .LBB29_9
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0xb980380d // ldrsw x13, [x0, #56]
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xb980400e // ldrsw x14, [x0, #64]
	WORD $0x14000006 // b .LBB29_6
	// .LBB29_5:
	WORD $0x910005ef // add x15, x15, #1
	WORD $0x8b0d0129 // add x9, x9, x13
	WORD $0x8b0e0108 // add x8, x8, x14
	WORD $0xeb0b01ff // cmp x15, x11
	WORD $0x54000360 // b.eq .LBB29_9
	// .LBB29_6:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x54ffff4b // b.lt .LBB29_5
	WORD $0xb9803c10 // ldrsw x16, [x0, #60]
	WORD $0xb9804411 // ldrsw x17, [x0, #68]
	WORD $0xaa0903e1 // mov x1, x9
	WORD $0xaa0803e2 // mov x2, x8
	WORD $0xaa0c03e3 // mov x3, x12
	// .LBB29_8:
	WORD $0xad410c40 // ldp q0, q3, [x2, #32]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad410821 // ldp q1, q2, [x1, #32]
	WORD $0xad401844 // ldp q4, q6, [x2]
	WORD $0x8b110042 // add x2, x2, x17
	WORD $0x4e20e420 // fcmeq v0.4s, v1.4s, v0.4s
	WORD $0xad401421 // ldp q1, q5, [x1]
	WORD $0x4e23e442 // fcmeq v2.4s, v2.4s, v3.4s
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0x4e24e421 // fcmeq v1.4s, v1.4s, v4.4s
	WORD $0x4e26e4a3 // fcmeq v3.4s, v5.4s, v6.4s
	WORD $0x6e205800 // mvn v0.16b, v0.16b
	WORD $0x6e205842 // mvn v2.16b, v2.16b
	WORD $0x6e205821 // mvn v1.16b, v1.16b
	WORD $0x6e205863 // mvn v3.16b, v3.16b
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffde1 // b.ne .LBB29_8
	WORD $0x17ffffe2 // b .LBB29_5
	// .LBB29_9:
	WORD $0xd65f03c0 // ret

	// greater:
	WORD $0xa9412009 // ldp x9, x8, [x0, #16]
	WORD $0xf940280c // ldr x12, [x0, #80]
	WORD $0xf940040a // ldr x10, [x0, #8]
	WORD $0xf940140b // ldr x11, [x0, #40]
	WORD $0xb400024c // cbz x12, .LBB30_3
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0x9b0b7d8b // mul x11, x12, x11
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400060b // b.lt .LBB30_9
	// .LBB30_2:
	WORD $0xad410d00 // ldp q0, q3, [x8, #32]
	WORD $0xf100056b // subs x11, x11, #1
	WORD $0xad410921 // ldp q1, q2, [x9, #32]
	WORD $0xacc21904 // ldp q4, q6, [x8], #64
	WORD $0x6ea0e420 // fcmgt v0.4s, v1.4s, v0.4s
	WORD $0x6ea3e442 // fcmgt v2.4s, v2.4s, v3.4s
	WORD $0xacc21521 // ldp q1, q5, [x9], #64
	WORD $0x6ea4e421 // fcmgt v1.4s, v1.4s, v4.4s
	WORD $0x6ea6e4a3 // fcmgt v3.4s, v5.4s, v6.4s
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffea1 // b.ne .LBB30_2
	WORD $0x14000023 // b .LBB30_9
	// .LBB30_3:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400042b // b.lt .LBB30_9
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0xb980380d // ldrsw x13, [x0, #56]
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xb980400e // ldrsw x14, [x0, #64]
	WORD $0x14000006 // b .LBB30_6
	// .LBB30_5:
	WORD $0x910005ef // add x15, x15, #1
	WORD $0x8b0d0129 // add x9, x9, x13
	WORD $0x8b0e0108 // add x8, x8, x14
	WORD $0xeb0b01ff // cmp x15, x11
	WORD $0x540002e0 // b.eq .LBB30_9
	// .LBB30_6:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x54ffff4b // b.lt .LBB30_5
	WORD $0xb9803c10 // ldrsw x16, [x0, #60]
	WORD $0xb9804411 // ldrsw x17, [x0, #68]
	WORD $0xaa0903e1 // mov x1, x9
	WORD $0xaa0803e2 // mov x2, x8
	WORD $0xaa0c03e3 // mov x3, x12
	// .LBB30_8:
	WORD $0xad410c40 // ldp q0, q3, [x2, #32]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad410821 // ldp q1, q2, [x1, #32]
	WORD $0xad401844 // ldp q4, q6, [x2]
	WORD $0x8b110042 // add x2, x2, x17
	WORD $0x6ea0e420 // fcmgt v0.4s, v1.4s, v0.4s
	WORD $0xad401421 // ldp q1, q5, [x1]
	WORD $0x6ea3e442 // fcmgt v2.4s, v2.4s, v3.4s
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0x6ea4e421 // fcmgt v1.4s, v1.4s, v4.4s
	WORD $0x6ea6e4a3 // fcmgt v3.4s, v5.4s, v6.4s
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffe61 // b.ne .LBB30_8
	WORD $0x17ffffe6 // b .LBB30_5
	// .LBB30_9:
	WORD $0xd65f03c0 // ret

	// greater_equal:
	WORD $0xa9412009 // ldp x9, x8, [x0, #16]
	WORD $0xf940280c // ldr x12, [x0, #80]
	WORD $0xf940040a // ldr x10, [x0, #8]
	WORD $0xf940140b // ldr x11, [x0, #40]
	WORD $0xb400024c // cbz x12, .LBB31_3
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0x9b0b7d8b // mul x11, x12, x11
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400060b // b.lt .LBB31_9
	// .LBB31_2:
	WORD $0xad410d00 // ldp q0, q3, [x8, #32]
	WORD $0xf100056b // subs x11, x11, #1
	WORD $0xad410921 // ldp q1, q2, [x9, #32]
	WORD $0xacc21904 // ldp q4, q6, [x8], #64
	WORD $0x6e20e420 // fcmge v0.4s, v1.4s, v0.4s
	WORD $0x6e23e442 // fcmge v2.4s, v2.4s, v3.4s
	WORD $0xacc21521 // ldp q1, q5, [x9], #64
	WORD $0x6e24e421 // fcmge v1.4s, v1.4s, v4.4s
	WORD $0x6e26e4a3 // fcmge v3.4s, v5.4s, v6.4s
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffea1 // b.ne .LBB31_2
	WORD $0x14000023 // b .LBB31_9
	// .LBB31_3:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400042b // b.lt .LBB31_9
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0xb980380d // ldrsw x13, [x0, #56]
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xb980400e // ldrsw x14, [x0, #64]
	WORD $0x14000006 // b .LBB31_6
	// .LBB31_5:
	WORD $0x910005ef // add x15, x15, #1
	WORD $0x8b0d0129 // add x9, x9, x13
	WORD $0x8b0e0108 // add x8, x8, x14
	WORD $0xeb0b01ff // cmp x15, x11
	WORD $0x540002e0 // b.eq .LBB31_9
	// .LBB31_6:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x54ffff4b // b.lt .LBB31_5
	WORD $0xb9803c10 // ldrsw x16, [x0, #60]
	WORD $0xb9804411 // ldrsw x17, [x0, #68]
	WORD $0xaa0903e1 // mov x1, x9
	WORD $0xaa0803e2 // mov x2, x8
	WORD $0xaa0c03e3 // mov x3, x12
	// .LBB31_8:
	WORD $0xad410c40 // ldp q0, q3, [x2, #32]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad410821 // ldp q1, q2, [x1, #32]
	WORD $0xad401844 // ldp q4, q6, [x2]
	WORD $0x8b110042 // add x2, x2, x17
	WORD $0x6e20e420 // fcmge v0.4s, v1.4s, v0.4s
	WORD $0xad401421 // ldp q1, q5, [x1]
	WORD $0x6e23e442 // fcmge v2.4s, v2.4s, v3.4s
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0x6e24e421 // fcmge v1.4s, v1.4s, v4.4s
	WORD $0x6e26e4a3 // fcmge v3.4s, v5.4s, v6.4s
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffe61 // b.ne .LBB31_8
	WORD $0x17ffffe6 // b .LBB31_5
	// .LBB31_9:
	WORD $0xd65f03c0 // ret

	// and_:
	WORD $0xa9412009 // ldp x9, x8, [x0, #16]
	WORD $0xf940280c // ldr x12, [x0, #80]
	WORD $0xf940040a // ldr x10, [x0, #8]
	WORD $0xf940140b // ldr x11, [x0, #40]
	WORD $0xb400024c // cbz x12, .LBB32_3
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0x9b0b7d8b // mul x11, x12, x11
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400060b // b.lt .LBB32_9
	// .LBB32_2:
	WORD $0xad410d00 // ldp q0, q3, [x8, #32]
	WORD $0xf100056b // subs x11, x11, #1
	WORD $0xad410921 // ldp q1, q2, [x9, #32]
	WORD $0xacc21904 // ldp q4, q6, [x8], #64
	WORD $0x4e211c00 // and v0.16b, v0.16b, v1.16b
	WORD $0x4e221c62 // and v2.16b, v3.16b, v2.16b
	WORD $0xacc21521 // ldp q1, q5, [x9], #64
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0x4e211c81 // and v1.16b, v4.16b, v1.16b
	WORD $0x4e251cc3 // and v3.16b, v6.16b, v5.16b
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffea1 // b.ne .LBB32_2
	WORD $0x14000023 // b .LBB32_9
	// .LBB32_3:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400042b // b.lt .LBB32_9
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0xb980380d // ldrsw x13, [x0, #56]
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xb980400e // ldrsw x14, [x0, #64]
	WORD $0x14000006 // b .LBB32_6
	// .LBB32_5:
	WORD $0x910005ef // add x15, x15, #1
	WORD $0x8b0d0129 // add x9, x9, x13
	WORD $0x8b0e0108 // add x8, x8, x14
	WORD $0xeb0b01ff // cmp x15, x11
	WORD $0x540002e0 // b.eq .LBB32_9
	// .LBB32_6:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x54ffff4b // b.lt .LBB32_5
	WORD $0xb9803c10 // ldrsw x16, [x0, #60]
	WORD $0xb9804411 // ldrsw x17, [x0, #68]
	WORD $0xaa0903e1 // mov x1, x9
	WORD $0xaa0803e2 // mov x2, x8
	WORD $0xaa0c03e3 // mov x3, x12
	// .LBB32_8:
	WORD $0xad410c40 // ldp q0, q3, [x2, #32]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad410821 // ldp q1, q2, [x1, #32]
	WORD $0xad401844 // ldp q4, q6, [x2]
	WORD $0x8b110042 // add x2, x2, x17
	WORD $0x4e211c00 // and v0.16b, v0.16b, v1.16b
	WORD $0xad401421 // ldp q1, q5, [x1]
	WORD $0x4e221c62 // and v2.16b, v3.16b, v2.16b
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0x4e211c81 // and v1.16b, v4.16b, v1.16b
	WORD $0x4e251cc3 // and v3.16b, v6.16b, v5.16b
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffe61 // b.ne .LBB32_8
	WORD $0x17ffffe6 // b .LBB32_5
	// .LBB32_9:
	WORD $0xd65f03c0 // ret

	// or_:
	WORD $0xa9412009 // ldp x9, x8, [x0, #16]
	WORD $0xf940280c // ldr x12, [x0, #80]
	WORD $0xf940040a // ldr x10, [x0, #8]
	WORD $0xf940140b // ldr x11, [x0, #40]
	WORD $0xb400024c // cbz x12, .LBB33_3
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0x9b0b7d8b // mul x11, x12, x11
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400060b // b.lt .LBB33_9
	// .LBB33_2:
	WORD $0xad410d00 // ldp q0, q3, [x8, #32]
	WORD $0xf100056b // subs x11, x11, #1
	WORD $0xad410921 // ldp q1, q2, [x9, #32]
	WORD $0xacc21904 // ldp q4, q6, [x8], #64
	WORD $0x4ea11c00 // orr v0.16b, v0.16b, v1.16b
	WORD $0x4ea21c62 // orr v2.16b, v3.16b, v2.16b
	WORD $0xacc21521 // ldp q1, q5, [x9], #64
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0x4ea11c81 // orr v1.16b, v4.16b, v1.16b
	WORD $0x4ea51cc3 // orr v3.16b, v6.16b, v5.16b
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffea1 // b.ne .LBB33_2
	WORD $0x14000023 // b .LBB33_9
	// .LBB33_3:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400042b // b.lt .LBB33_9
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0xb980380d // ldrsw x13, [x0, #56]
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xb980400e // ldrsw x14, [x0, #64]
	WORD $0x14000006 // b .LBB33_6
	// .LBB33_5:
	WORD $0x910005ef // add x15, x15, #1
	WORD $0x8b0d0129 // add x9, x9, x13
	WORD $0x8b0e0108 // add x8, x8, x14
	WORD $0xeb0b01ff // cmp x15, x11
	WORD $0x540002e0 // b.eq .LBB33_9
	// .LBB33_6:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x54ffff4b // b.lt .LBB33_5
	WORD $0xb9803c10 // ldrsw x16, [x0, #60]
	WORD $0xb9804411 // ldrsw x17, [x0, #68]
	WORD $0xaa0903e1 // mov x1, x9
	WORD $0xaa0803e2 // mov x2, x8
	WORD $0xaa0c03e3 // mov x3, x12
	// .LBB33_8:
	WORD $0xad410c40 // ldp q0, q3, [x2, #32]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad410821 // ldp q1, q2, [x1, #32]
	WORD $0xad401844 // ldp q4, q6, [x2]
	WORD $0x8b110042 // add x2, x2, x17
	WORD $0x4ea11c00 // orr v0.16b, v0.16b, v1.16b
	WORD $0xad401421 // ldp q1, q5, [x1]
	WORD $0x4ea21c62 // orr v2.16b, v3.16b, v2.16b
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0x4ea11c81 // orr v1.16b, v4.16b, v1.16b
	WORD $0x4ea51cc3 // orr v3.16b, v6.16b, v5.16b
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffe61 // b.ne .LBB33_8
	WORD $0x17ffffe6 // b .LBB33_5
	// .LBB33_9:
	WORD $0xd65f03c0 // ret

	// xor_:
	WORD $0xa9412009 // ldp x9, x8, [x0, #16]
	WORD $0xf940280c // ldr x12, [x0, #80]
	WORD $0xf940040a // ldr x10, [x0, #8]
	WORD $0xf940140b // ldr x11, [x0, #40]
	WORD $0xb400024c // cbz x12, .LBB34_3
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0x9b0b7d8b // mul x11, x12, x11
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400060b // b.lt .LBB34_9
	// .LBB34_2:
	WORD $0xad410d00 // ldp q0, q3, [x8, #32]
	WORD $0xf100056b // subs x11, x11, #1
	WORD $0xad410921 // ldp q1, q2, [x9, #32]
	WORD $0xacc21904 // ldp q4, q6, [x8], #64
	WORD $0x6e211c00 // eor v0.16b, v0.16b, v1.16b
	WORD $0x6e221c62 // eor v2.16b, v3.16b, v2.16b
	WORD $0xacc21521 // ldp q1, q5, [x9], #64
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0x6e211c81 // eor v1.16b, v4.16b, v1.16b
	WORD $0x6e251cc3 // eor v3.16b, v6.16b, v5.16b
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffea1 // b.ne .LBB34_2
	WORD $0x14000023 // b .LBB34_9
	// .LBB34_3:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400042b // b.lt .LBB34_9
	WORD $0xf940180c // ldr x12, [x0, #48]
	WORD $0xb980380d // ldrsw x13, [x0, #56]
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xb980400e // ldrsw x14, [x0, #64]
	WORD $0x14000006 // b .LBB34_6
	// .LBB34_5:
	WORD $0x910005ef // add x15, x15, #1
	WORD $0x8b0d0129 // add x9, x9, x13
	WORD $0x8b0e0108 // add x8, x8, x14
	WORD $0xeb0b01ff // cmp x15, x11
	WORD $0x540002e0 // b.eq .LBB34_9
	// .LBB34_6:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x54ffff4b // b.lt .LBB34_5
	WORD $0xb9803c10 // ldrsw x16, [x0, #60]
	WORD $0xb9804411 // ldrsw x17, [x0, #68]
	WORD $0xaa0903e1 // mov x1, x9
	WORD $0xaa0803e2 // mov x2, x8
	WORD $0xaa0c03e3 // mov x3, x12
	// .LBB34_8:
	WORD $0xad410c40 // ldp q0, q3, [x2, #32]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad410821 // ldp q1, q2, [x1, #32]
	WORD $0xad401844 // ldp q4, q6, [x2]
	WORD $0x8b110042 // add x2, x2, x17
	WORD $0x6e211c00 // eor v0.16b, v0.16b, v1.16b
	WORD $0xad401421 // ldp q1, q5, [x1]
	WORD $0x6e221c62 // eor v2.16b, v3.16b, v2.16b
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0x6e211c81 // eor v1.16b, v4.16b, v1.16b
	WORD $0x6e251cc3 // eor v3.16b, v6.16b, v5.16b
	WORD $0xad010940 // stp q0, q2, [x10, #32]
	WORD $0xac820d41 // stp q1, q3, [x10], #64
	WORD $0x54fffe61 // b.ne .LBB34_8
	WORD $0x17ffffe6 // b .LBB34_5
	// .LBB34_9:
	WORD $0xd65f03c0 // ret

	// where:
	WORD $0xa941a408 // ldp x8, x9, [x0, #24]
	WORD $0xf940280d // ldr x13, [x0, #80]
	WORD $0xa940a80b // ldp x11, x10, [x0, #8]
	WORD $0xf940140c // ldr x12, [x0, #40]
	WORD $0xb40002ad // cbz x13, .LBB35_3
	WORD $0xf940180d // ldr x13, [x0, #48]
	WORD $0x9b0c7dac // mul x12, x13, x12
	WORD $0xf100059f // cmp x12, #1
	WORD $0x5400076b // b.lt .LBB35_9
	// .LBB35_2:
	WORD $0xad410540 // ldp q0, q1, [x10, #32]
	WORD $0xf100058c // subs x12, x12, #1
	WORD $0xad410d02 // ldp q2, q3, [x8, #32]
	WORD $0xad411524 // ldp q4, q5, [x9, #32]
	WORD $0x6e651c61 // bsl v1.16b, v3.16b, v5.16b
	WORD $0x6e641c40 // bsl v0.16b, v2.16b, v4.16b
	WORD $0xacc21902 // ldp q2, q6, [x8], #64
	WORD $0xacc21d23 // ldp q3, q7, [x9], #64
	WORD $0xacc21544 // ldp q4, q5, [x10], #64
	WORD $0xad010560 // stp q0, q1, [x11, #32]
	WORD $0x6ee41c62 // bif v2.16b, v3.16b, v4.16b
	WORD $0x4ea51ca3 // mov v3.16b, v5.16b
	WORD $0x6e671cc3 // bsl v3.16b, v6.16b, v7.16b
	WORD $0xac820d62 // stp q2, q3, [x11], #64
	WORD $0x54fffe41 // b.ne .LBB35_2
	WORD $0x1400002b // b .LBB35_9
	// .LBB35_3:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x5400052b // b.lt .LBB35_9
	WORD $0xf940180d // ldr x13, [x0, #48]
	WORD $0xb980380e // ldrsw x14, [x0, #56]
	WORD $0xaa1f03f1 // mov x17, xzr
	WORD $0xb980400f // ldrsw x15, [x0, #64]
	WORD $0xb9804810 // ldrsw x16, [x0, #72]
	WORD $0x14000007 // b .LBB35_6
	// .LBB35_5:
	WORD $0x91000631 // add x17, x17, #1
	WORD $0x8b0e014a // add x10, x10, x14
	WORD $0x8b0f0108 // add x8, x8, x15
	WORD $0xeb0c023f // cmp x17, x12
	WORD $0x8b100129 // add x9, x9, x16
	WORD $0x540003a0 // b.eq .LBB35_9
	// .LBB35_6:
	WORD $0xf10005bf // cmp x13, #1
	WORD $0x54ffff2b // b.lt .LBB35_5
	WORD $0xb9803c01 // ldrsw x1, [x0, #60]
	WORD $0xb9804402 // ldrsw x2, [x0, #68]
	WORD $0xaa0a03e3 // mov x3, x10
	WORD $0xb9804c04 // ldrsw x4, [x0, #76]
	WORD $0xaa0803e5 // mov x5, x8
	WORD $0xaa0903e6 // mov x6, x9
	WORD $0xaa0d03e7 // mov x7, x13
	// .LBB35_8:
	WORD $0xad410460 // ldp q0, q1, [x3, #32]
	WORD $0xf10004e7 // subs x7, x7, #1
	WORD $0xad410ca2 // ldp q2, q3, [x5, #32]
	WORD $0xad4114c4 // ldp q4, q5, [x6, #32]
	WORD $0x6e651c61 // bsl v1.16b, v3.16b, v5.16b
	WORD $0x6e641c40 // bsl v0.16b, v2.16b, v4.16b
	WORD $0xad4018a2 // ldp q2, q6, [x5]
	WORD $0x8b0200a5 // add x5, x5, x2
	WORD $0xad401cc3 // ldp q3, q7, [x6]
	WORD $0x8b0400c6 // add x6, x6, x4
	WORD $0xad401464 // ldp q4, q5, [x3]
	WORD $0x8b010063 // add x3, x3, x1
	WORD $0xad010560 // stp q0, q1, [x11, #32]
	WORD $0x6ee41c62 // bif v2.16b, v3.16b, v4.16b
	WORD $0x4ea51ca3 // mov v3.16b, v5.16b
	WORD $0x6e671cc3 // bsl v3.16b, v6.16b, v7.16b
	WORD $0xac820d62 // stp q2, q3, [x11], #64
	WORD $0x54fffde1 // b.ne .LBB35_8
	WORD $0x17ffffdf // b .LBB35_5
	// .LBB35_9:
	WORD $0xd65f03c0 // ret

	// muladd:
	WORD $0xa941a408 // ldp x8, x9, [x0, #24]
	WORD $0xf940280d // ldr x13, [x0, #80]
	WORD $0xa940a80b // ldp x11, x10, [x0, #8]
	WORD $0xf940140c // ldr x12, [x0, #40]
	WORD $0xb400028d // cbz x13, .LBB36_3
	WORD $0xf940180d // ldr x13, [x0, #48]
	WORD $0x9b0c7dac // mul x12, x13, x12
	WORD $0xf100059f // cmp x12, #1
	WORD $0x5400072b // b.lt .LBB36_9
	// .LBB36_2:
	WORD $0xad410540 // ldp q0, q1, [x10, #32]
	WORD $0xf100058c // subs x12, x12, #1
	WORD $0xad410d02 // ldp q2, q3, [x8, #32]
	WORD $0xad411524 // ldp q4, q5, [x9, #32]
	WORD $0x4e21cc65 // fmla v5.4s, v3.4s, v1.4s
	WORD $0x4e20cc44 // fmla v4.4s, v2.4s, v0.4s
	WORD $0xacc21900 // ldp q0, q6, [x8], #64
	WORD $0xacc21d21 // ldp q1, q7, [x9], #64
	WORD $0xacc20d42 // ldp q2, q3, [x10], #64
	WORD $0xad011564 // stp q4, q5, [x11, #32]
	WORD $0x4e22cc01 // fmla v1.4s, v0.4s, v2.4s
	WORD $0x4e23ccc7 // fmla v7.4s, v6.4s, v3.4s
	WORD $0xac821d61 // stp q1, q7, [x11], #64
	WORD $0x54fffe61 // b.ne .LBB36_2
	WORD $0x1400002a // b .LBB36_9
	// .LBB36_3:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x5400050b // b.lt .LBB36_9
	WORD $0xf940180d // ldr x13, [x0, #48]
	WORD $0xb980380e // ldrsw x14, [x0, #56]
	WORD $0xaa1f03f1 // mov x17, xzr
	WORD $0xb980400f // ldrsw x15, [x0, #64]
	WORD $0xb9804810 // ldrsw x16, [x0, #72]
	WORD $0x14000007 // b .LBB36_6
	// .LBB36_5:
	WORD $0x91000631 // add x17, x17, #1
	WORD $0x8b0e014a // add x10, x10, x14
	WORD $0x8b0f0108 // add x8, x8, x15
	WORD $0xeb0c023f // cmp x17, x12
	WORD $0x8b100129 // add x9, x9, x16
	WORD $0x54000380 // b.eq .LBB36_9
	// .LBB36_6:
	WORD $0xf10005bf // cmp x13, #1
	WORD $0x54ffff2b // b.lt .LBB36_5
	WORD $0xb9803c01 // ldrsw x1, [x0, #60]
	WORD $0xb9804402 // ldrsw x2, [x0, #68]
	WORD $0xaa0a03e3 // mov x3, x10
	WORD $0xb9804c04 // ldrsw x4, [x0, #76]
	WORD $0xaa0803e5 // mov x5, x8
	WORD $0xaa0903e6 // mov x6, x9
	WORD $0xaa0d03e7 // mov x7, x13
	// .LBB36_8:
	WORD $0xad410460 // ldp q0, q1, [x3, #32]
	WORD $0xf10004e7 // subs x7, x7, #1
	WORD $0xad410ca2 // ldp q2, q3, [x5, #32]
	WORD $0xad4114c4 // ldp q4, q5, [x6, #32]
	WORD $0x4e21cc65 // fmla v5.4s, v3.4s, v1.4s
	WORD $0x4e20cc44 // fmla v4.4s, v2.4s, v0.4s
	WORD $0xad4018a0 // ldp q0, q6, [x5]
	WORD $0x8b0200a5 // add x5, x5, x2
	WORD $0xad401cc1 // ldp q1, q7, [x6]
	WORD $0x8b0400c6 // add x6, x6, x4
	WORD $0xad400c62 // ldp q2, q3, [x3]
	WORD $0x8b010063 // add x3, x3, x1
	WORD $0xad011564 // stp q4, q5, [x11, #32]
	WORD $0x4e22cc01 // fmla v1.4s, v0.4s, v2.4s
	WORD $0x4e23ccc7 // fmla v7.4s, v6.4s, v3.4s
	WORD $0xac821d61 // stp q1, q7, [x11], #64
	WORD $0x54fffe01 // b.ne .LBB36_8
	WORD $0x17ffffe0 // b .LBB36_5
	// .LBB36_9:
	WORD $0xd65f03c0 // ret

	// mulsub:
	WORD $0xa941a408 // ldp x8, x9, [x0, #24]
	WORD $0xf940280d // ldr x13, [x0, #80]
	WORD $0xa940a80b // ldp x11, x10, [x0, #8]
	WORD $0xf940140c // ldr x12, [x0, #40]
	WORD $0xb400028d // cbz x13, .LBB37_3
	WORD $0xf940180d // ldr x13, [x0, #48]
	WORD $0x9b0c7dac // mul x12, x13, x12
	WORD $0xf100059f // cmp x12, #1
	WORD $0x5400072b // b.lt .LBB37_9
	// .LBB37_2:
	WORD $0xad410540 // ldp q0, q1, [x10, #32]
	WORD $0xf100058c // subs x12, x12, #1
	WORD $0xad410d02 // ldp q2, q3, [x8, #32]
	WORD $0xad411524 // ldp q4, q5, [x9, #32]
	WORD $0x4ea1cc65 // fmls v5.4s, v3.4s, v1.4s
	WORD $0x4ea0cc44 // fmls v4.4s, v2.4s, v0.4s
	WORD $0xacc21900 // ldp q0, q6, [x8], #64
	WORD $0xacc21d21 // ldp q1, q7, [x9], #64
	WORD $0xacc20d42 // ldp q2, q3, [x10], #64
	WORD $0xad011564 // stp q4, q5, [x11, #32]
	WORD $0x4ea2cc01 // fmls v1.4s, v0.4s, v2.4s
	WORD $0x4ea3ccc7 // fmls v7.4s, v6.4s, v3.4s
	WORD $0xac821d61 // stp q1, q7, [x11], #64
	WORD $0x54fffe61 // b.ne .LBB37_2
	WORD $0x1400002a // b .LBB37_9
	// .LBB37_3:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x5400050b // b.lt .LBB37_9
	WORD $0xf940180d // ldr x13, [x0, #48]
	WORD $0xb980380e // ldrsw x14, [x0, #56]
	WORD $0xaa1f03f1 // mov x17, xzr
	WORD $0xb980400f // ldrsw x15, [x0, #64]
	WORD $0xb9804810 // ldrsw x16, [x0, #72]
	WORD $0x14000007 // b .LBB37_6
	// .LBB37_5:
	WORD $0x91000631 // add x17, x17, #1
	WORD $0x8b0e014a // add x10, x10, x14
	WORD $0x8b0f0108 // add x8, x8, x15
	WORD $0xeb0c023f // cmp x17, x12
	WORD $0x8b100129 // add x9, x9, x16
	WORD $0x54000380 // b.eq .LBB37_9
	// .LBB37_6:
	WORD $0xf10005bf // cmp x13, #1
	WORD $0x54ffff2b // b.lt .LBB37_5
	WORD $0xb9803c01 // ldrsw x1, [x0, #60]
	WORD $0xb9804402 // ldrsw x2, [x0, #68]
	WORD $0xaa0a03e3 // mov x3, x10
	WORD $0xb9804c04 // ldrsw x4, [x0, #76]
	WORD $0xaa0803e5 // mov x5, x8
	WORD $0xaa0903e6 // mov x6, x9
	WORD $0xaa0d03e7 // mov x7, x13
	// .LBB37_8:
	WORD $0xad410460 // ldp q0, q1, [x3, #32]
	WORD $0xf10004e7 // subs x7, x7, #1
	WORD $0xad410ca2 // ldp q2, q3, [x5, #32]
	WORD $0xad4114c4 // ldp q4, q5, [x6, #32]
	WORD $0x4ea1cc65 // fmls v5.4s, v3.4s, v1.4s
	WORD $0x4ea0cc44 // fmls v4.4s, v2.4s, v0.4s
	WORD $0xad4018a0 // ldp q0, q6, [x5]
	WORD $0x8b0200a5 // add x5, x5, x2
	WORD $0xad401cc1 // ldp q1, q7, [x6]
	WORD $0x8b0400c6 // add x6, x6, x4
	WORD $0xad400c62 // ldp q2, q3, [x3]
	WORD $0x8b010063 // add x3, x3, x1
	WORD $0xad011564 // stp q4, q5, [x11, #32]
	WORD $0x4ea2cc01 // fmls v1.4s, v0.4s, v2.4s
	WORD $0x4ea3ccc7 // fmls v7.4s, v6.4s, v3.4s
	WORD $0xac821d61 // stp q1, q7, [x11], #64
	WORD $0x54fffe01 // b.ne .LBB37_8
	WORD $0x17ffffe0 // b .LBB37_5
	// .LBB37_9:
	WORD $0xd65f03c0 // ret

	// formula:
	WORD $0xf940140c // ldr x12, [x0, #40]
	WORD $0xf100059f // cmp x12, #1
	WORD $0x5400454b // b.lt .LBB38_43
	WORD $0xfc1d0fec // str d12, [sp, #-48]!
	WORD $0x6d012beb // stp d11, d10, [sp, #16]
	WORD $0x6d0223e9 // stp d9, d8, [sp, #32]
	WORD $0xa9452c08 // ldp x8, x11, [x0, #80]
	WORD $0x52800d0a // mov w10, #104
	WORD $0xf9401009 // ldr x9, [x0, #32]
	WORD $0x6f00e401 // movi v1.2d, #0000000000000000
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0x6f00e410 // movi v16.2d, #0000000000000000
	WORD $0x6f00e404 // movi v4.2d, #0000000000000000
	WORD $0x9b017d6b // mul x11, x11, x1
	WORD $0x6f00e411 // movi v17.2d, #0000000000000000
	WORD $0x6f00e412 // movi v18.2d, #0000000000000000
	WORD $0x6f00e400 // movi v0.2d, #0000000000000000
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x6f00e413 // movi v19.2d, #0000000000000000
	WORD $0x9b0a250a // madd x10, x8, x10, x9
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	WORD $0x6f00e414 // movi v20.2d, #0000000000000000
	WORD $0x6f00e415 // movi v21.2d, #0000000000000000
	WORD $0x6f00e416 // movi v22.2d, #0000000000000000
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0x8b0c016c // add x12, x11, x12
	WORD $0x14000004 // b .LBB38_3
	// .LBB38_2:
	WORD $0x9100056b // add x11, x11, #1
	WORD $0xeb0c017f // cmp x11, x12
	WORD $0x5400414a // b.ge .LBB38_42
	// .LBB38_3:
	WORD $0xf100051f // cmp x8, #1
	WORD $0xaa0903ed // mov x13, x9
	WORD $0x540000aa // b.ge .LBB38_5
	WORD $0x17fffffa // b .LBB38_2
	// .LBB38_4:
	WORD $0x9101a1ad // add x13, x13, #104
	WORD $0xeb0a01bf // cmp x13, x10
	WORD $0x54fffee2 // b.hs .LBB38_2
	// .LBB38_5:
	WORD $0xf94011ae // ldr x14, [x13, #32]
	WORD $0xb40001ee // cbz x14, .LBB38_7
	WORD $0xf94015af // ldr x15, [x13, #40]
	WORD $0x9b0b39ee // madd x14, x15, x11, x14
	WORD $0x694641af // ldpsw x15, x16, [x13, #48]
	WORD $0x8b0f01cf // add x15, x14, x15
	WORD $0xad415dd6 // ldp q22, q23, [x14, #32]
	WORD $0xad4055d4 // ldp q20, q21, [x14]
	WORD $0x8b1001ce // add x14, x14, x16
	WORD $0xad4119e2 // ldp q2, q6, [x15, #32]
	WORD $0xad404de5 // ldp q5, q19, [x15]
	WORD $0x8b1001ef // add x15, x15, x16
	WORD $0xad4101d2 // ldp q18, q0, [x14, #32]
	WORD $0xad4045c4 // ldp q4, q17, [x14]
	WORD $0xad4141e7 // ldp q7, q16, [x15, #32]
	WORD $0xad400de1 // ldp q1, q3, [x15]
	// .LBB38_7:
	WORD $0xf94001ae // ldr x14, [x13]
	WORD $0xb500058e // cbnz x14, .LBB38_11
	WORD $0xa943b9af // ldp x15, x14, [x13, #56]
	WORD $0x9b0b3dce // madd x14, x14, x11, x15
	WORD $0x694941af // ldpsw x15, x16, [x13, #72]
	WORD $0x8b0f01cf // add x15, x14, x15
	WORD $0xad416dda // ldp q26, q27, [x14, #32]
	WORD $0xad4175fc // ldp q28, q29, [x15, #32]
	WORD $0xad4065d8 // ldp q24, q25, [x14]
	WORD $0x8b1001ce // add x14, x14, x16
	WORD $0x6e3bdef7 // fmul v23.4s, v23.4s, v27.4s
	WORD $0x6e3aded6 // fmul v22.4s, v22.4s, v26.4s
	WORD $0xad406dfa // ldp q26, q27, [x15]
	WORD $0x6e3ddcc6 // fmul v6.4s, v6.4s, v29.4s
	WORD $0x6e3cdc42 // fmul v2.4s, v2.4s, v28.4s
	WORD $0xad4175dc // ldp q28, q29, [x14, #32]
	WORD $0x6e39deb5 // fmul v21.4s, v21.4s, v25.4s
	WORD $0x6e38de94 // fmul v20.4s, v20.4s, v24.4s
	WORD $0xad4065d8 // ldp q24, q25, [x14]
	WORD $0x8b1001ee // add x14, x15, x16
	WORD $0x6e3bde73 // fmul v19.4s, v19.4s, v27.4s
	WORD $0x6e3adca5 // fmul v5.4s, v5.4s, v26.4s
	WORD $0x6e3ddc00 // fmul v0.4s, v0.4s, v29.4s
	WORD $0xad416dda // ldp q26, q27, [x14, #32]
	WORD $0x6e3cde52 // fmul v18.4s, v18.4s, v28.4s
	WORD $0xad4075dc // ldp q28, q29, [x14]
	WORD $0x6e39de31 // fmul v17.4s, v17.4s, v25.4s
	WORD $0x6e38dc84 // fmul v4.4s, v4.4s, v24.4s
	WORD $0x6e3bde10 // fmul v16.4s, v16.4s, v27.4s
	WORD $0x6e3adce7 // fmul v7.4s, v7.4s, v26.4s
	WORD $0x6e3ddc63 // fmul v3.4s, v3.4s, v29.4s
	WORD $0x6e3cdc21 // fmul v1.4s, v1.4s, v28.4s
	// .LBB38_9:
	WORD $0xf94005ae // ldr x14, [x13, #8]
	WORD $0xb4fff98e // cbz x14, .LBB38_4
	WORD $0xf94009af // ldr x15, [x13, #16]
	WORD $0x9b0b39ee // madd x14, x15, x11, x14
	WORD $0xad0055d4 // stp q20, q21, [x14]
	WORD $0xad015dd6 // stp q22, q23, [x14, #32]
	WORD $0xad024dc5 // stp q5, q19, [x14, #64]
	WORD $0xad0319c2 // stp q2, q6, [x14, #96]
	WORD $0xad0445c4 // stp q4, q17, [x14, #128]
	WORD $0xad0501d2 // stp q18, q0, [x14, #160]
	WORD $0xad060dc1 // stp q1, q3, [x14, #192]
	WORD $0xad0741c7 // stp q7, q16, [x14, #224]
	WORD $0x17ffffc1 // b .LBB38_4
	// .LBB38_11:
	WORD $0xf10019df // cmp x14, #6
	WORD $0x540006cd // b.le .LBB38_17
	WORD $0xf10025df // cmp x14, #9
	WORD $0x54000d2d // b.le .LBB38_22
	WORD $0xf1002ddf // cmp x14, #11
	WORD $0x5400146c // b.gt .LBB38_30
	WORD $0xf10029df // cmp x14, #10
	WORD $0x540016c0 // b.eq .LBB38_33
	WORD $0xf1002ddf // cmp x14, #11
	WORD $0x54fffd41 // b.ne .LBB38_9
	WORD $0xa943b9af // ldp x15, x14, [x13, #56]
	WORD $0x9b0b3dc0 // madd x0, x14, x11, x15
	WORD $0xa94539af // ldp x15, x14, [x13, #80]
	WORD $0x9b0b3dc1 // madd x1, x14, x11, x15
	WORD $0x694945ae // ldpsw x14, x17, [x13, #72]
	WORD $0x694c41af // ldpsw x15, x16, [x13, #96]
	WORD $0xad41201f // ldp q31, q8, [x0, #32]
	WORD $0x8b0e000e // add x14, x0, x14
	WORD $0xad40781d // ldp q29, q30, [x0]
	WORD $0xad416c3a // ldp q26, q27, [x1, #32]
	WORD $0x8b0f002f // add x15, x1, x15
	WORD $0xad406438 // ldp q24, q25, [x1]
	WORD $0x8b110000 // add x0, x0, x17
	WORD $0xad4029c9 // ldp q9, q10, [x14]
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0x4eb6cffa // fmls v26.4s, v31.4s, v22.4s
	WORD $0xad4071f6 // ldp q22, q28, [x15]
	WORD $0x4eb5cfd9 // fmls v25.4s, v30.4s, v21.4s
	WORD $0x4eb4cfb8 // fmls v24.4s, v29.4s, v20.4s
	WORD $0x8b1101d1 // add x17, x14, x17
	WORD $0xad415035 // ldp q21, q20, [x1, #32]
	WORD $0x8b1001f0 // add x16, x15, x16
	WORD $0x4eb3cd5c // fmls v28.4s, v10.4s, v19.4s
	WORD $0xad414c0b // ldp q11, q19, [x0, #32]
	WORD $0x4eb7cd1b // fmls v27.4s, v8.4s, v23.4s
	WORD $0xad417e3e // ldp q30, q31, [x17, #32]
	WORD $0xad412a08 // ldp q8, q10, [x16, #32]
	WORD $0x4ea5cd36 // fmls v22.4s, v9.4s, v5.4s
	WORD $0x4eb2cd75 // fmls v21.4s, v11.4s, v18.4s
	WORD $0xad405c12 // ldp q18, q23, [x0]
	WORD $0xad40742b // ldp q11, q29, [x1]
	WORD $0x4ea0ce74 // fmls v20.4s, v19.4s, v0.4s
	WORD $0x4eb0cfea // fmls v10.4s, v31.4s, v16.4s
	WORD $0x4ea7cfc8 // fmls v8.4s, v30.4s, v7.4s
	WORD $0xad4131fe // ldp q30, q12, [x15, #32]
	WORD $0x4eb1cefd // fmls v29.4s, v23.4s, v17.4s
	WORD $0xad404231 // ldp q17, q16, [x17]
	WORD $0xad407e17 // ldp q23, q31, [x16]
	WORD $0x4ea4ce4b // fmls v11.4s, v18.4s, v4.4s
	WORD $0x4ea1ce37 // fmls v23.4s, v17.4s, v1.4s
	WORD $0x4ea3ce1f // fmls v31.4s, v16.4s, v3.4s
	WORD $0xad410dc1 // ldp q1, q3, [x14, #32]
	WORD $0x4ea6cc6c // fmls v12.4s, v3.4s, v6.4s
	WORD $0x4ea2cc3e // fmls v30.4s, v1.4s, v2.4s
	WORD $0x1400016d // b .LBB38_40
	// .LBB38_17:
	WORD $0xf1000ddf // cmp x14, #3
	WORD $0x54000b2c // b.gt .LBB38_26
	WORD $0xf10005df // cmp x14, #1
	WORD $0x540021a0 // b.eq .LBB38_37
	WORD $0xf10009df // cmp x14, #2
	WORD $0x54002760 // b.eq .LBB38_39
	WORD $0xf1000ddf // cmp x14, #3
	WORD $0x54fff6a1 // b.ne .LBB38_9
	WORD $0xa943b9af // ldp x15, x14, [x13, #56]
	WORD $0x9b0b3dd0 // madd x16, x14, x11, x15
	WORD $0xa94539af // ldp x15, x14, [x13, #80]
	WORD $0x9b0b3dd1 // madd x17, x14, x11, x15
	WORD $0x69493da0 // ldpsw x0, x15, [x13, #72]
	WORD $0x694c39a1 // ldpsw x1, x14, [x13, #96]
	WORD $0xad406618 // ldp q24, q25, [x16]
	WORD $0xad416e1a // ldp q26, q27, [x16, #32]
	WORD $0x8b000200 // add x0, x16, x0
	WORD $0xad41763c // ldp q28, q29, [x17, #32]
	WORD $0x8b010221 // add x1, x17, x1
	WORD $0xad407e3e // ldp q30, q31, [x17]
	WORD $0x8b0f0210 // add x16, x16, x15
	WORD $0x8b0e0231 // add x17, x17, x14
	WORD $0x8b0f000f // add x15, x0, x15
	WORD $0x8b0e002e // add x14, x1, x14
	WORD $0x4e3bcfb7 // fmla v23.4s, v29.4s, v27.4s
	WORD $0xad41741b // ldp q27, q29, [x0, #32]
	WORD $0x4e3acf96 // fmla v22.4s, v28.4s, v26.4s
	WORD $0xad41703a // ldp q26, q28, [x1, #32]
	WORD $0x4e39cff5 // fmla v21.4s, v31.4s, v25.4s
	WORD $0x4e38cfd4 // fmla v20.4s, v30.4s, v24.4s
	WORD $0xad406418 // ldp q24, q25, [x0]
	WORD $0xad407c3e // ldp q30, q31, [x1]
	WORD $0x4e3dcf86 // fmla v6.4s, v28.4s, v29.4s
	WORD $0x4e3bcf42 // fmla v2.4s, v26.4s, v27.4s
	WORD $0xad416e3a // ldp q26, q27, [x17, #32]
	WORD $0xad40761c // ldp q28, q29, [x16]
	WORD $0x4e39cff3 // fmla v19.4s, v31.4s, v25.4s
	WORD $0x4e38cfc5 // fmla v5.4s, v30.4s, v24.4s
	WORD $0xad416618 // ldp q24, q25, [x16, #32]
	WORD $0xad407e3e // ldp q30, q31, [x17]
	WORD $0x4e39cf60 // fmla v0.4s, v27.4s, v25.4s
	WORD $0x4e38cf52 // fmla v18.4s, v26.4s, v24.4s
	WORD $0x4e3dcff1 // fmla v17.4s, v31.4s, v29.4s
	WORD $0x4e3ccfc4 // fmla v4.4s, v30.4s, v28.4s
	WORD $0xad4165f8 // ldp q24, q25, [x15, #32]
	WORD $0xad416dda // ldp q26, q27, [x14, #32]
	WORD $0xad4075fc // ldp q28, q29, [x15]
	WORD $0xad407dde // ldp q30, q31, [x14]
	WORD $0x4e39cf70 // fmla v16.4s, v27.4s, v25.4s
	WORD $0x4e38cf47 // fmla v7.4s, v26.4s, v24.4s
	WORD $0x4e3dcfe3 // fmla v3.4s, v31.4s, v29.4s
	WORD $0x4e3ccfc1 // fmla v1.4s, v30.4s, v28.4s
	WORD $0x17ffff88 // b .LBB38_9
	// .LBB38_22:
	WORD $0xf1001ddf // cmp x14, #7
	WORD $0x54001380 // b.eq .LBB38_35
	WORD $0xf10021df // cmp x14, #8
	WORD $0x54001720 // b.eq .LBB38_36
	WORD $0xf10025df // cmp x14, #9
	WORD $0x54fff041 // b.ne .LBB38_9
	WORD $0xa943b9af // ldp x15, x14, [x13, #56]
	WORD $0x9b0b3dce // madd x14, x14, x11, x15
	WORD $0x694941af // ldpsw x15, x16, [x13, #72]
	WORD $0xad4165d8 // ldp q24, q25, [x14, #32]
	WORD $0x8b0f01cf // add x15, x14, x15
	WORD $0x6e39fef7 // fdiv v23.4s, v23.4s, v25.4s
	WORD $0x6e38fed6 // fdiv v22.4s, v22.4s, v24.4s
	WORD $0xad4065d8 // ldp q24, q25, [x14]
	WORD $0x8b1001ce // add x14, x14, x16
	WORD $0x6e39feb5 // fdiv v21.4s, v21.4s, v25.4s
	WORD $0x6e38fe94 // fdiv v20.4s, v20.4s, v24.4s
	WORD $0xad4165f8 // ldp q24, q25, [x15, #32]
	WORD $0x6e39fcc6 // fdiv v6.4s, v6.4s, v25.4s
	WORD $0x6e38fc42 // fdiv v2.4s, v2.4s, v24.4s
	WORD $0xad4065f8 // ldp q24, q25, [x15]
	WORD $0x6e39fe73 // fdiv v19.4s, v19.4s, v25.4s
	WORD $0x6e38fca5 // fdiv v5.4s, v5.4s, v24.4s
	WORD $0xad4165d8 // ldp q24, q25, [x14, #32]
	WORD $0x6e39fc00 // fdiv v0.4s, v0.4s, v25.4s
	WORD $0x6e38fe52 // fdiv v18.4s, v18.4s, v24.4s
	WORD $0xad4065d8 // ldp q24, q25, [x14]
	WORD $0x8b1001ee // add x14, x15, x16
	WORD $0x6e39fe31 // fdiv v17.4s, v17.4s, v25.4s
	WORD $0x6e38fc84 // fdiv v4.4s, v4.4s, v24.4s
	WORD $0xad4165d8 // ldp q24, q25, [x14, #32]
	WORD $0x6e39fe10 // fdiv v16.4s, v16.4s, v25.4s
	WORD $0x6e38fce7 // fdiv v7.4s, v7.4s, v24.4s
	WORD $0xad4065d8 // ldp q24, q25, [x14]
	WORD $0x6e39fc63 // fdiv v3.4s, v3.4s, v25.4s
	WORD $0x6e38fc21 // fdiv v1.4s, v1.4s, v24.4s
	WORD $0x17ffff63 // b .LBB38_9
	// .LBB38_26:
	WORD $0xf10011df // cmp x14, #4
	WORD $0x54001a80 // b.eq .LBB38_38
	WORD $0xf10015df // cmp x14, #5
	WORD $0x54002400 // b.eq .LBB38_41
	WORD $0xf10019df // cmp x14, #6
	WORD $0x54ffeba1 // b.ne .LBB38_9
	WORD $0x6e34de94 // fmul v20.4s, v20.4s, v20.4s
	WORD $0x6e35deb5 // fmul v21.4s, v21.4s, v21.4s
	WORD $0x6e36ded6 // fmul v22.4s, v22.4s, v22.4s
	WORD $0x6e37def7 // fmul v23.4s, v23.4s, v23.4s
	WORD $0x6e25dca5 // fmul v5.4s, v5.4s, v5.4s
	WORD $0x6e33de73 // fmul v19.4s, v19.4s, v19.4s
	WORD $0x6e22dc42 // fmul v2.4s, v2.4s, v2.4s
	WORD $0x6e26dcc6 // fmul v6.4s, v6.4s, v6.4s
	WORD $0x6e24dc84 // fmul v4.4s, v4.4s, v4.4s
	WORD $0x6e31de31 // fmul v17.4s, v17.4s, v17.4s
	WORD $0x6e32de52 // fmul v18.4s, v18.4s, v18.4s
	WORD $0x6e20dc00 // fmul v0.4s, v0.4s, v0.4s
	WORD $0x6e21dc21 // fmul v1.4s, v1.4s, v1.4s
	WORD $0x6e23dc63 // fmul v3.4s, v3.4s, v3.4s
	WORD $0x6e27dce7 // fmul v7.4s, v7.4s, v7.4s
	WORD $0x6e30de10 // fmul v16.4s, v16.4s, v16.4s
	WORD $0x17ffff4c // b .LBB38_9
	// .LBB38_30:
	WORD $0xf10031df // cmp x14, #12
	WORD $0x54000660 // b.eq .LBB38_34
	WORD $0xf10035df // cmp x14, #13
	WORD $0x54ffe901 // b.ne .LBB38_9
	WORD $0x6ea1fa94 // fsqrt v20.4s, v20.4s
	WORD $0x6ea1fab5 // fsqrt v21.4s, v21.4s
	WORD $0x6ea1fad6 // fsqrt v22.4s, v22.4s
	WORD $0x6ea1faf7 // fsqrt v23.4s, v23.4s
	WORD $0x6ea1f8a5 // fsqrt v5.4s, v5.4s
	WORD $0x6ea1fa73 // fsqrt v19.4s, v19.4s
	WORD $0x6ea1f842 // fsqrt v2.4s, v2.4s
	WORD $0x6ea1f8c6 // fsqrt v6.4s, v6.4s
	WORD $0x6ea1f884 // fsqrt v4.4s, v4.4s
	WORD $0x6ea1fa31 // fsqrt v17.4s, v17.4s
	WORD $0x6ea1fa52 // fsqrt v18.4s, v18.4s
	WORD $0x6ea1f800 // fsqrt v0.4s, v0.4s
	WORD $0x6ea1f821 // fsqrt v1.4s, v1.4s
	WORD $0x6ea1f863 // fsqrt v3.4s, v3.4s
	WORD $0x6ea1f8e7 // fsqrt v7.4s, v7.4s
	WORD $0x6ea1fa10 // fsqrt v16.4s, v16.4s
	WORD $0x17ffff37 // b .LBB38_9
	// .LBB38_33:
	WORD $0xa943b9af // ldp x15, x14, [x13, #56]
	WORD $0x9b0b3dce // madd x14, x14, x11, x15
	WORD $0x694941af // ldpsw x15, x16, [x13, #72]
	WORD $0xad4165d8 // ldp q24, q25, [x14, #32]
	WORD $0x8b0f01cf // add x15, x14, x15
	WORD $0x6e37ff37 // fdiv v23.4s, v25.4s, v23.4s
	WORD $0x6e36ff16 // fdiv v22.4s, v24.4s, v22.4s
	WORD $0xad4065d8 // ldp q24, q25, [x14]
	WORD $0x8b1001ce // add x14, x14, x16
	WORD $0x6e35ff35 // fdiv v21.4s, v25.4s, v21.4s
	WORD $0x6e34ff14 // fdiv v20.4s, v24.4s, v20.4s
	WORD $0xad4165f8 // ldp q24, q25, [x15, #32]
	WORD $0x6e26ff26 // fdiv v6.4s, v25.4s, v6.4s
	WORD $0x6e22ff02 // fdiv v2.4s, v24.4s, v2.4s
	WORD $0xad4065f8 // ldp q24, q25, [x15]
	WORD $0x6e33ff33 // fdiv v19.4s, v25.4s, v19.4s
	WORD $0x6e25ff05 // fdiv v5.4s, v24.4s, v5.4s
	WORD $0xad4165d8 // ldp q24, q25, [x14, #32]
	WORD $0x6e20ff20 // fdiv v0.4s, v25.4s, v0.4s
	WORD $0x6e32ff12 // fdiv v18.4s, v24.4s, v18.4s
	WORD $0xad4065d8 // ldp q24, q25, [x14]
	WORD $0x8b1001ee // add x14, x15, x16
	WORD $0x6e31ff31 // fdiv v17.4s, v25.4s, v17.4s
	WORD $0x6e24ff04 // fdiv v4.4s, v24.4s, v4.4s
	WORD $0xad4165d8 // ldp q24, q25, [x14, #32]
	WORD $0x6e30ff30 // fdiv v16.4s, v25.4s, v16.4s
	WORD $0x6e27ff07 // fdiv v7.4s, v24.4s, v7.4s
	WORD $0xad4065d8 // ldp q24, q25, [x14]
	WORD $0x6e23ff23 // fdiv v3.4s, v25.4s, v3.4s
	WORD $0x6e21ff01 // fdiv v1.4s, v24.4s, v1.4s
	WORD $0x17ffff18 // b .LBB38_9
	// .LBB38_34:
	WORD $0xa943b9af // ldp x15, x14, [x13, #56]
	WORD $0x9b0b3dd0 // madd x16, x14, x11, x15
	WORD $0xa94539af // ldp x15, x14, [x13, #80]
	WORD $0x9b0b3dd1 // madd x17, x14, x11, x15
	WORD $0x69493da0 // ldpsw x0, x15, [x13, #72]
	WORD $0x694c39a1 // ldpsw x1, x14, [x13, #96]
	WORD $0xad406618 // ldp q24, q25, [x16]
	WORD $0xad416e1a // ldp q26, q27, [x16, #32]
	WORD $0x8b000200 // add x0, x16, x0
	WORD $0xad41763c // ldp q28, q29, [x17, #32]
	WORD $0x8b010221 // add x1, x17, x1
	WORD $0xad407e3e // ldp q30, q31, [x17]
	WORD $0x8b0f0210 // add x16, x16, x15
	WORD $0x8b0e0231 // add x17, x17, x14
	WORD $0x8b0f000f // add x15, x0, x15
	WORD $0x8b0e002e // add x14, x1, x14
	WORD $0x4ebbcfb7 // fmls v23.4s, v29.4s, v27.4s
	WORD $0xad41741b // ldp q27, q29, [x0, #32]
	WORD $0x4ebacf96 // fmls v22.4s, v28.4s, v26.4s
	WORD $0xad41703a // ldp q26, q28, [x1, #32]
	WORD $0x4eb9cff5 // fmls v21.4s, v31.4s, v25.4s
	WORD $0x4eb8cfd4 // fmls v20.4s, v30.4s, v24.4s
	WORD $0xad406418 // ldp q24, q25, [x0]
	WORD $0xad407c3e // ldp q30, q31, [x1]
	WORD $0x4ebdcf86 // fmls v6.4s, v28.4s, v29.4s
	WORD $0x4ebbcf42 // fmls v2.4s, v26.4s, v27.4s
	WORD $0xad416e3a // ldp q26, q27, [x17, #32]
	WORD $0xad40761c // ldp q28, q29, [x16]
	WORD $0x4eb9cff3 // fmls v19.4s, v31.4s, v25.4s
	WORD $0x4eb8cfc5 // fmls v5.4s, v30.4s, v24.4s
	WORD $0xad416618 // ldp q24, q25, [x16, #32]
	WORD $0xad407e3e // ldp q30, q31, [x17]
	WORD $0x4eb9cf60 // fmls v0.4s, v27.4s, v25.4s
	WORD $0x4eb8cf52 // fmls v18.4s, v26.4s, v24.4s
	WORD $0x4ebdcff1 // fmls v17.4s, v31.4s, v29.4s
	WORD $0x4ebccfc4 // fmls v4.4s, v30.4s, v28.4s
	WORD $0xad4165f8 // ldp q24, q25, [x15, #32]
	WORD $0xad416dda // ldp q26, q27, [x14, #32]
	WORD $0xad4075fc // ldp q28, q29, [x15]
	WORD $0xad407dde // ldp q30, q31, [x14]
	WORD $0x4eb9cf70 // fmls v16.4s, v27.4s, v25.4s
	WORD $0x4eb8cf47 // fmls v7.4s, v26.4s, v24.4s
	WORD $0x4ebdcfe3 // fmls v3.4s, v31.4s, v29.4s
	WORD $0x4ebccfc1 // fmls v1.4s, v30.4s, v28.4s
	WORD $0x17fffeeb // b .LBB38_9
	// .LBB38_35:
	WORD $0xa943b9af // ldp x15, x14, [x13, #56]
	WORD $0x9b0b3dce // madd x14, x14, x11, x15
	WORD $0x694941af // ldpsw x15, x16, [x13, #72]
	WORD $0x8b0f01cf // add x15, x14, x15
	WORD $0xad416dda // ldp q26, q27, [x14, #32]
	WORD $0xad4175fc // ldp q28, q29, [x15, #32]
	WORD $0xad4065d8 // ldp q24, q25, [x14]
	WORD $0x8b1001ce // add x14, x14, x16
	WORD $0x4ebbd6f7 // fsub v23.4s, v23.4s, v27.4s
	WORD $0x4ebad6d6 // fsub v22.4s, v22.4s, v26.4s
	WORD $0xad406dfa // ldp q26, q27, [x15]
	WORD $0x4ebdd4c6 // fsub v6.4s, v6.4s, v29.4s
	WORD $0x4ebcd442 // fsub v2.4s, v2.4s, v28.4s
	WORD $0xad4175dc // ldp q28, q29, [x14, #32]
	WORD $0x4eb9d6b5 // fsub v21.4s, v21.4s, v25.4s
	WORD $0x4eb8d694 // fsub v20.4s, v20.4s, v24.4s
	WORD $0xad4065d8 // ldp q24, q25, [x14]
	WORD $0x8b1001ee // add x14, x15, x16
	WORD $0x4ebbd673 // fsub v19.4s, v19.4s, v27.4s
	WORD $0x4ebad4a5 // fsub v5.4s, v5.4s, v26.4s
	WORD $0x4ebdd400 // fsub v0.4s, v0.4s, v29.4s
	WORD $0xad416dda // ldp q26, q27, [x14, #32]
	WORD $0x4ebcd652 // fsub v18.4s, v18.4s, v28.4s
	WORD $0xad4075dc // ldp q28, q29, [x14]
	WORD $0x4eb9d631 // fsub v17.4s, v17.4s, v25.4s
	WORD $0x4eb8d484 // fsub v4.4s, v4.4s, v24.4s
	WORD $0x4ebbd610 // fsub v16.4s, v16.4s, v27.4s
	WORD $0x4ebad4e7 // fsub v7.4s, v7.4s, v26.4s
	WORD $0x4ebdd463 // fsub v3.4s, v3.4s, v29.4s
	WORD $0x4ebcd421 // fsub v1.4s, v1.4s, v28.4s
	WORD $0x17fffecc // b .LBB38_9
	// .LBB38_36:
	WORD $0xa943b9af // ldp x15, x14, [x13, #56]
	WORD $0x9b0b3dce // madd x14, x14, x11, x15
	WORD $0x694941af // ldpsw x15, x16, [x13, #72]
	WORD $0x8b0f01cf // add x15, x14, x15
	WORD $0xad416dda // ldp q26, q27, [x14, #32]
	WORD $0xad4175fc // ldp q28, q29, [x15, #32]
	WORD $0xad4065d8 // ldp q24, q25, [x14]
	WORD $0x8b1001ce // add x14, x14, x16
	WORD $0x4eb7d777 // fsub v23.4s, v27.4s, v23.4s
	WORD $0x4eb6d756 // fsub v22.4s, v26.4s, v22.4s
	WORD $0xad406dfa // ldp q26, q27, [x15]
	WORD $0x4ea6d7a6 // fsub v6.4s, v29.4s, v6.4s
	WORD $0x4ea2d782 // fsub v2.4s, v28.4s, v2.4s
	WORD $0xad4175dc // ldp q28, q29, [x14, #32]
	WORD $0x4eb5d735 // fsub v21.4s, v25.4s, v21.4s
	WORD $0x4eb4d714 // fsub v20.4s, v24.4s, v20.4s
	WORD $0xad4065d8 // ldp q24, q25, [x14]
	WORD $0x8b1001ee // add x14, x15, x16
	WORD $0x4eb3d773 // fsub v19.4s, v27.4s, v19.4s
	WORD $0x4ea5d745 // fsub v5.4s, v26.4s, v5.4s
	WORD $0x4ea0d7a0 // fsub v0.4s, v29.4s, v0.4s
	WORD $0xad416dda // ldp q26, q27, [x14, #32]
	WORD $0x4eb2d792 // fsub v18.4s, v28.4s, v18.4s
	WORD $0xad4075dc // ldp q28, q29, [x14]
	WORD $0x4eb1d731 // fsub v17.4s, v25.4s, v17.4s
	WORD $0x4ea4d704 // fsub v4.4s, v24.4s, v4.4s
	WORD $0x4eb0d770 // fsub v16.4s, v27.4s, v16.4s
	WORD $0x4ea7d747 // fsub v7.4s, v26.4s, v7.4s
	WORD $0x4ea3d7a3 // fsub v3.4s, v29.4s, v3.4s
	WORD $0x4ea1d781 // fsub v1.4s, v28.4s, v1.4s
	WORD $0x17fffead // b .LBB38_9
	// .LBB38_37:
	WORD $0xa943b9af // ldp x15, x14, [x13, #56]
	WORD $0x9b0b3dce // madd x14, x14, x11, x15
	WORD $0x694941af // ldpsw x15, x16, [x13, #72]
	WORD $0x8b0f01cf // add x15, x14, x15
	WORD $0xad416dda // ldp q26, q27, [x14, #32]
	WORD $0xad4175fc // ldp q28, q29, [x15, #32]
	WORD $0xad4065d8 // ldp q24, q25, [x14]
	WORD $0x8b1001ce // add x14, x14, x16
	WORD $0x4e3bd6f7 // fadd v23.4s, v23.4s, v27.4s
	WORD $0x4e3ad6d6 // fadd v22.4s, v22.4s, v26.4s
	WORD $0xad406dfa // ldp q26, q27, [x15]
	WORD $0x4e3dd4c6 // fadd v6.4s, v6.4s, v29.4s
	WORD $0x4e3cd442 // fadd v2.4s, v2.4s, v28.4s
	WORD $0xad4175dc // ldp q28, q29, [x14, #32]
	WORD $0x4e39d6b5 // fadd v21.4s, v21.4s, v25.4s
	WORD $0x4e38d694 // fadd v20.4s, v20.4s, v24.4s
	WORD $0xad4065d8 // ldp q24, q25, [x14]
	WORD $0x8b1001ee // add x14, x15, x16
	WORD $0x4e3bd673 // fadd v19.4s, v19.4s, v27.4s
	WORD $0x4e3ad4a5 // fadd v5.4s, v5.4s, v26.4s
	WORD $0x4e3dd400 // fadd v0.4s, v0.4s, v29.4s
	WORD $0xad416dda // ldp q26, q27, [x14, #32]
	WORD $0x4e3cd652 // fadd v18.4s, v18.4s, v28.4s
	WORD $0xad4075dc // ldp q28, q29, [x14]
	WORD $0x4e39d631 // fadd v17.4s, v17.4s, v25.4s
	WORD $0x4e38d484 // fadd v4.4s, v4.4s, v24.4s
	WORD $0x4e3bd610 // fadd v16.4s, v16.4s, v27.4s
	WORD $0x4e3ad4e7 // fadd v7.4s, v7.4s, v26.4s
	WORD $0x4e3dd463 // fadd v3.4s, v3.4s, v29.4s
	WORD $0x4e3cd421 // fadd v1.4s, v1.4s, v28.4s
	WORD $0x17fffe8e // b .LBB38_9
	// .LBB38_38:
	WORD $0x6ea0fa94 // fneg v20.4s, v20.4s
	WORD $0x6ea0fab5 // fneg v21.4s, v21.4s
	WORD $0x6ea0fad6 // fneg v22.4s, v22.4s
	WORD $0x6ea0faf7 // fneg v23.4s, v23.4s
	WORD $0x6ea0f8a5 // fneg v5.4s, v5.4s
	WORD $0x6ea0fa73 // fneg v19.4s, v19.4s
	WORD $0x6ea0f842 // fneg v2.4s, v2.4s
	WORD $0x6ea0f8c6 // fneg v6.4s, v6.4s
	WORD $0x6ea0f884 // fneg v4.4s, v4.4s
	WORD $0x6ea0fa31 // fneg v17.4s, v17.4s
	WORD $0x6ea0fa52 // fneg v18.4s, v18.4s
	WORD $0x6ea0f800 // fneg v0.4s, v0.4s
	WORD $0x6ea0f821 // fneg v1.4s, v1.4s
	WORD $0x6ea0f863 // fneg v3.4s, v3.4s
	WORD $0x6ea0f8e7 // fneg v7.4s, v7.4s
	WORD $0x6ea0fa10 // fneg v16.4s, v16.4s
	WORD $0x17fffe7d // b .LBB38_9
	// .LBB38_39:
	WORD $0xa943b9af // ldp x15, x14, [x13, #56]
	WORD $0x9b0b3dc0 // madd x0, x14, x11, x15
	WORD $0xa94539af // ldp x15, x14, [x13, #80]
	WORD $0x9b0b3dc1 // madd x1, x14, x11, x15
	WORD $0x694945ae // ldpsw x14, x17, [x13, #72]
	WORD $0x694c41af // ldpsw x15, x16, [x13, #96]
	WORD $0xad41201f // ldp q31, q8, [x0, #32]
	WORD $0x8b0e000e // add x14, x0, x14
	WORD $0xad40781d // ldp q29, q30, [x0]
	WORD $0xad416c3a // ldp q26, q27, [x1, #32]
	WORD $0x8b0f002f // add x15, x1, x15
	WORD $0xad406438 // ldp q24, q25, [x1]
	WORD $0x8b110000 // add x0, x0, x17
	WORD $0xad4029c9 // ldp q9, q10, [x14]
	WORD $0x8b100021 // add x1, x1, x16
	WORD $0x4e36cffa // fmla v26.4s, v31.4s, v22.4s
	WORD $0xad4071f6 // ldp q22, q28, [x15]
	WORD $0x4e35cfd9 // fmla v25.4s, v30.4s, v21.4s
	WORD $0x4e34cfb8 // fmla v24.4s, v29.4s, v20.4s
	WORD $0x8b1101d1 // add x17, x14, x17
	WORD $0xad415035 // ldp q21, q20, [x1, #32]
	WORD $0x8b1001f0 // add x16, x15, x16
	WORD $0x4e33cd5c // fmla v28.4s, v10.4s, v19.4s
	WORD $0xad414c0b // ldp q11, q19, [x0, #32]
	WORD $0x4e37cd1b // fmla v27.4s, v8.4s, v23.4s
	WORD $0xad417e3e // ldp q30, q31, [x17, #32]
	WORD $0xad412a08 // ldp q8, q10, [x16, #32]
	WORD $0x4e25cd36 // fmla v22.4s, v9.4s, v5.4s
	WORD $0x4e32cd75 // fmla v21.4s, v11.4s, v18.4s
	WORD $0xad405c12 // ldp q18, q23, [x0]
	WORD $0xad40742b // ldp q11, q29, [x1]
	WORD $0x4e20ce74 // fmla v20.4s, v19.4s, v0.4s
	WORD $0x4e30cfea // fmla v10.4s, v31.4s, v16.4s
	WORD $0x4e27cfc8 // fmla v8.4s, v30.4s, v7.4s
	WORD $0xad4131fe // ldp q30, q12, [x15, #32]
	WORD $0x4e31cefd // fmla v29.4s, v23.4s, v17.4s
	WORD $0xad404231 // ldp q17, q16, [x17]
	WORD $0xad407e17 // ldp q23, q31, [x16]
	WORD $0x4e24ce4b // fmla v11.4s, v18.4s, v4.4s
	WORD $0x4e21ce37 // fmla v23.4s, v17.4s, v1.4s
	WORD $0x4e23ce1f // fmla v31.4s, v16.4s, v3.4s
	WORD $0xad410dc1 // ldp q1, q3, [x14, #32]
	WORD $0x4e26cc6c // fmla v12.4s, v3.4s, v6.4s
	WORD $0x4e22cc3e // fmla v30.4s, v1.4s, v2.4s
	// .LBB38_40:
	WORD $0x4eb71ee1 // mov v1.16b, v23.16b
	WORD $0x4ebf1fe3 // mov v3.16b, v31.16b
	WORD $0x4ea81d07 // mov v7.16b, v8.16b
	WORD $0x4eaa1d50 // mov v16.16b, v10.16b
	WORD $0x4eab1d64 // mov v4.16b, v11.16b
	WORD $0x4ebd1fb1 // mov v17.16b, v29.16b
	WORD $0x4eb51eb2 // mov v18.16b, v21.16b
	WORD $0x4eb41e80 // mov v0.16b, v20.16b
	WORD $0x4eb61ec5 // mov v5.16b, v22.16b
	WORD $0x4ebc1f93 // mov v19.16b, v28.16b
	WORD $0x4ebe1fc2 // mov v2.16b, v30.16b
	WORD $0x4eac1d86 // mov v6.16b, v12.16b
	WORD $0x4eb81f14 // mov v20.16b, v24.16b
	WORD $0x4eb91f35 // mov v21.16b, v25.16b
	WORD $0x4eba1f56 // mov v22.16b, v26.16b
	WORD $0x4ebb1f77 // mov v23.16b, v27.16b
	WORD $0x17fffe40 // b .LBB38_9
	// .LBB38_41:
	WORD $0x4e34d694 // fadd v20.4s, v20.4s, v20.4s
	WORD $0x4e35d6b5 // fadd v21.4s, v21.4s, v21.4s
	WORD $0x4e36d6d6 // fadd v22.4s, v22.4s, v22.4s
	WORD $0x4e37d6f7 // fadd v23.4s, v23.4s, v23.4s
	WORD $0x4e25d4a5 // fadd v5.4s, v5.4s, v5.4s
	WORD $0x4e33d673 // fadd v19.4s, v19.4s, v19.4s
	WORD $0x4e22d442 // fadd v2.4s, v2.4s, v2.4s
	WORD $0x4e26d4c6 // fadd v6.4s, v6.4s, v6.4s
	WORD $0x4e24d484 // fadd v4.4s, v4.4s, v4.4s
	WORD $0x4e31d631 // fadd v17.4s, v17.4s, v17.4s
	WORD $0x4e32d652 // fadd v18.4s, v18.4s, v18.4s
	WORD $0x4e20d400 // fadd v0.4s, v0.4s, v0.4s
	WORD $0x4e21d421 // fadd v1.4s, v1.4s, v1.4s
	WORD $0x4e23d463 // fadd v3.4s, v3.4s, v3.4s
	WORD $0x4e27d4e7 // fadd v7.4s, v7.4s, v7.4s
	WORD $0x4e30d610 // fadd v16.4s, v16.4s, v16.4s
	WORD $0x17fffe2f // b .LBB38_9
	// .LBB38_42:
	WORD $0x6d4223e9 // ldp d9, d8, [sp, #32]
	WORD $0x6d412beb // ldp d11, d10, [sp, #16]
	WORD $0xfc4307ec // ldr d12, [sp], #48
	// .LBB38_43:
	WORD $0xd65f03c0 // ret

	// silu:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b097d08 // mul x8, x8, x9
	WORD $0xd37ff908 // lsl x8, x8, #1
	WORD $0xf1000509 // subs x9, x8, #1
	WORD $0x5400184b // b.lt .LBB39_4
	WORD $0x6dbe2beb // stp d11, d10, [sp, #-32]!
	WORD $0x6d0123e9 // stp d9, d8, [sp, #16]
	WORD $0x52a8440b // mov w11, #1109393408
	WORD $0x52b8440c // mov w12, #-1038090240
	WORD $0x5295476d // mov w13, #43579
	WORD $0x4e040d60 // dup v0.4s, w11
	WORD $0xa940a80b // ldp x11, x10, [x0, #8]
	WORD $0x72b7f70d // movk w13, #49080, lsl #16
	WORD $0xf100093f // cmp x9, #2
	WORD $0xad400545 // ldp q5, q1, [x10]
	WORD $0xad414951 // ldp q17, q18, [x10, #32]
	WORD $0x6ea0e422 // fcmgt v2.4s, v1.4s, v0.4s
	WORD $0x6ea0e4a6 // fcmgt v6.4s, v5.4s, v0.4s
	WORD $0x6ea0e633 // fcmgt v19.4s, v17.4s, v0.4s
	WORD $0x4ea21c43 // mov v3.16b, v2.16b
	WORD $0x6ea61c05 // bit v5.16b, v0.16b, v6.16b
	WORD $0x6eb31c11 // bit v17.16b, v0.16b, v19.16b
	WORD $0x6e611c03 // bsl v3.16b, v0.16b, v1.16b
	WORD $0x4e040d81 // dup v1.4s, w12
	WORD $0x52a9680c // mov w12, #1262485504
	WORD $0x4e040d82 // dup v2.4s, w12
	WORD $0x5284760c // mov w12, #9136
	WORD $0x72a85f4c // movk w12, #17146, lsl #16
	WORD $0x6ea5e426 // fcmgt v6.4s, v1.4s, v5.4s
	WORD $0x6eb1e436 // fcmgt v22.4s, v1.4s, v17.4s
	WORD $0x6ea3e424 // fcmgt v4.4s, v1.4s, v3.4s
	WORD $0x4ea21c50 // mov v16.16b, v2.16b
	WORD $0x4ea21c55 // mov v21.16b, v2.16b
	WORD $0x4ea61cd4 // mov v20.16b, v6.16b
	WORD $0x6eb61c31 // bit v17.16b, v1.16b, v22.16b
	WORD $0x4ea21c56 // mov v22.16b, v2.16b
	WORD $0x6e631c24 // bsl v4.16b, v1.16b, v3.16b
	WORD $0x4e040da3 // dup v3.4s, w13
	WORD $0x528dff8d // mov w13, #28668
	WORD $0x72a8768d // movk w13, #17332, lsl #16
	WORD $0x6e651c34 // bsl v20.16b, v1.16b, v5.16b
	WORD $0x6ea0e645 // fcmgt v5.4s, v18.4s, v0.4s
	WORD $0x4e24cc70 // fmla v16.4s, v3.4s, v4.4s
	WORD $0x4e34cc75 // fmla v21.4s, v3.4s, v20.4s
	WORD $0x6ea51c12 // bit v18.16b, v0.16b, v5.16b
	WORD $0x4e040d85 // dup v5.4s, w12
	WORD $0x5280004c // mov w12, #2
	WORD $0x4eb0d447 // fsub v7.4s, v2.4s, v16.4s
	WORD $0x9a8c312c // csel x12, x9, x12, lo
	WORD $0x4f375610 // shl v16.4s, v16.4s, #23
	WORD $0x8b0c154c // add x12, x10, x12, lsl #5
	WORD $0x4eb5d457 // fsub v23.4s, v2.4s, v21.4s
	WORD $0x6eb2e439 // fcmgt v25.4s, v1.4s, v18.4s
	WORD $0x4f3756b5 // shl v21.4s, v21.4s, #23
	WORD $0xad40719b // ldp q27, q28, [x12]
	WORD $0xf940100c // ldr x12, [x0, #32]
	WORD $0x4e24cc67 // fmla v7.4s, v3.4s, v4.4s
	WORD $0x4e040da4 // dup v4.4s, w13
	WORD $0x5295808d // mov w13, #44036
	WORD $0x72a8314d // movk w13, #16778, lsl #16
	WORD $0x4e040da6 // dup v6.4s, w13
	WORD $0x4e34cc77 // fmla v23.4s, v3.4s, v20.4s
	WORD $0x6eb91c32 // bit v18.16b, v1.16b, v25.16b
	WORD $0x4ea41c98 // mov v24.16b, v4.16b
	WORD $0x4ea21c59 // mov v25.16b, v2.16b
	WORD $0xaa1f03ed // mov x13, xzr
	WORD $0x6e27dcf3 // fmul v19.4s, v7.4s, v7.4s
	WORD $0x6e37def4 // fmul v20.4s, v23.4s, v23.4s
	WORD $0x4e31cc79 // fmla v25.4s, v3.4s, v17.4s
	WORD $0x4e32cc76 // fmla v22.4s, v3.4s, v18.4s
	WORD $0x4e25d67a // fadd v26.4s, v19.4s, v5.4s
	WORD $0x4e33ccd8 // fmla v24.4s, v6.4s, v19.4s
	WORD $0x4e25d69e // fadd v30.4s, v20.4s, v5.4s
	WORD $0x4eb9d45d // fsub v29.4s, v2.4s, v25.4s
	WORD $0x4eb6d45f // fsub v31.4s, v2.4s, v22.4s
	WORD $0x4f375739 // shl v25.4s, v25.4s, #23
	WORD $0x4eb81f13 // mov v19.16b, v24.16b
	WORD $0x4e27cf58 // fmla v24.4s, v26.4s, v7.4s
	WORD $0x4e31cc7d // fmla v29.4s, v3.4s, v17.4s
	WORD $0x4e32cc7f // fmla v31.4s, v3.4s, v18.4s
	WORD $0x4ea7cf53 // fmls v19.4s, v26.4s, v7.4s
	WORD $0x6ea0e77a // fcmgt v26.4s, v27.4s, v0.4s
	WORD $0x4eb88607 // add v7.4s, v16.4s, v24.4s
	WORD $0x4ea41c90 // mov v16.16b, v4.16b
	WORD $0x6ea0e798 // fcmgt v24.4s, v28.4s, v0.4s
	WORD $0x4e34ccd0 // fmla v16.4s, v6.4s, v20.4s
	WORD $0x4eba1f54 // mov v20.16b, v26.16b
	WORD $0x4e27d667 // fadd v7.4s, v19.4s, v7.4s
	WORD $0x6e7c1c18 // bsl v24.16b, v0.16b, v28.16b
	WORD $0x4ea41c9a // mov v26.16b, v4.16b
	WORD $0x4ea41c9c // mov v28.16b, v4.16b
	WORD $0x6e7b1c14 // bsl v20.16b, v0.16b, v27.16b
	WORD $0x4eb01e11 // mov v17.16b, v16.16b
	WORD $0x4e37cfd0 // fmla v16.4s, v30.4s, v23.4s
	WORD $0x6e27fe67 // fdiv v7.4s, v19.4s, v7.4s
	WORD $0x6eb8e432 // fcmgt v18.4s, v1.4s, v24.4s
	WORD $0x6eb4e433 // fcmgt v19.4s, v1.4s, v20.4s
	WORD $0x4eb7cfd1 // fmls v17.4s, v30.4s, v23.4s
	WORD $0x6e3ddfb7 // fmul v23.4s, v29.4s, v29.4s
	WORD $0x4eb086b0 // add v16.4s, v21.4s, v16.4s
	WORD $0x6e3fdff5 // fmul v21.4s, v31.4s, v31.4s
	WORD $0x6eb21c38 // bit v24.16b, v1.16b, v18.16b
	WORD $0x4ea21c52 // mov v18.16b, v2.16b
	WORD $0x4eb31e7b // mov v27.16b, v19.16b
	WORD $0x4e30d633 // fadd v19.4s, v17.4s, v16.4s
	WORD $0x4e37ccda // fmla v26.4s, v6.4s, v23.4s
	WORD $0x4e25d6be // fadd v30.4s, v21.4s, v5.4s
	WORD $0x4e25d6e8 // fadd v8.4s, v23.4s, v5.4s
	WORD $0x4e35ccdc // fmla v28.4s, v6.4s, v21.4s
	WORD $0x4ea21c50 // mov v16.16b, v2.16b
	WORD $0x4f3756d5 // shl v21.4s, v22.4s, #23
	WORD $0x6e741c3b // bsl v27.16b, v1.16b, v20.16b
	WORD $0x6e33fe31 // fdiv v17.4s, v17.4s, v19.4s
	WORD $0x4eba1f54 // mov v20.16b, v26.16b
	WORD $0x4e38cc70 // fmla v16.4s, v3.4s, v24.4s
	WORD $0x4ebc1f93 // mov v19.16b, v28.16b
	WORD $0x4e3fcfdc // fmla v28.4s, v30.4s, v31.4s
	WORD $0x4e3dcd1a // fmla v26.4s, v8.4s, v29.4s
	WORD $0x4e3bcc72 // fmla v18.4s, v3.4s, v27.4s
	WORD $0x4ebdcd14 // fmls v20.4s, v8.4s, v29.4s
	WORD $0x4ebfcfd3 // fmls v19.4s, v30.4s, v31.4s
	WORD $0x4eb0d457 // fsub v23.4s, v2.4s, v16.4s
	WORD $0x4ebc86b5 // add v21.4s, v21.4s, v28.4s
	WORD $0x4eba8739 // add v25.4s, v25.4s, v26.4s
	WORD $0x4eb2d456 // fsub v22.4s, v2.4s, v18.4s
	WORD $0x4e38cc77 // fmla v23.4s, v3.4s, v24.4s
	WORD $0x4e35d678 // fadd v24.4s, v19.4s, v21.4s
	WORD $0x4e39d699 // fadd v25.4s, v20.4s, v25.4s
	WORD $0x4f03f615 // fmov v21.4s, #1.00000000
	WORD $0x4e3bcc76 // fmla v22.4s, v3.4s, v27.4s
	// .LBB39_2:
	WORD $0x91000daf // add x15, x13, #3
	WORD $0xd37be9ae // lsl x14, x13, #5
	WORD $0x4ea41c88 // mov v8.16b, v4.16b
	WORD $0xeb0901ff // cmp x15, x9
	WORD $0x4ea41c89 // mov v9.16b, v4.16b
	WORD $0x910005ad // add x13, x13, #1
	WORD $0x9a89b1ef // csel x15, x15, x9, lt
	WORD $0x8b0e0150 // add x16, x10, x14
	WORD $0xeb0d011f // cmp x8, x13
	WORD $0x8b0f154f // add x15, x10, x15, lsl #5
	WORD $0x3dc0021a // ldr q26, [x16]
	WORD $0xad4075fc // ldp q28, q29, [x15]
	WORD $0x6ebae43b // fcmgt v27.4s, v1.4s, v26.4s
	WORD $0x8b0e016f // add x15, x11, x14
	WORD $0x8b0e018e // add x14, x12, x14
	WORD $0x6ea0e7be // fcmgt v30.4s, v29.4s, v0.4s
	WORD $0x6ea0e79f // fcmgt v31.4s, v28.4s, v0.4s
	WORD $0x4e7b1e3b // bic v27.16b, v17.16b, v27.16b
	WORD $0x6e39fe91 // fdiv v17.4s, v20.4s, v25.4s
	WORD $0x4ebf1ff4 // mov v20.16b, v31.16b
	WORD $0x4ebe1fd9 // mov v25.16b, v30.16b
	WORD $0x6e36dede // fmul v30.4s, v22.4s, v22.4s
	WORD $0x6e3bdf5a // fmul v26.4s, v26.4s, v27.4s
	WORD $0x6e7c1c14 // bsl v20.16b, v0.16b, v28.16b
	WORD $0x6e7d1c19 // bsl v25.16b, v0.16b, v29.16b
	WORD $0x3dc0061c // ldr q28, [x16, #16]
	WORD $0x6e37defd // fmul v29.4s, v23.4s, v23.4s
	WORD $0x4e3eccc8 // fmla v8.4s, v6.4s, v30.4s
	WORD $0x4e25d7de // fadd v30.4s, v30.4s, v5.4s
	WORD $0x6ebce43f // fcmgt v31.4s, v1.4s, v28.4s
	WORD $0x6eb9e42a // fcmgt v10.4s, v1.4s, v25.4s
	WORD $0x6eb4e42b // fcmgt v11.4s, v1.4s, v20.4s
	WORD $0x4e3dccc9 // fmla v9.4s, v6.4s, v29.4s
	WORD $0x4e25d7bd // fadd v29.4s, v29.4s, v5.4s
	WORD $0x4e7f1cff // bic v31.16b, v7.16b, v31.16b
	WORD $0x6e38fe67 // fdiv v7.4s, v19.4s, v24.4s
	WORD $0x4f375658 // shl v24.4s, v18.4s, #23
	WORD $0x4ea21c52 // mov v18.16b, v2.16b
	WORD $0x6e741c2b // bsl v11.16b, v1.16b, v20.16b
	WORD $0x6e791c2a // bsl v10.16b, v1.16b, v25.16b
	WORD $0x4f375619 // shl v25.4s, v16.4s, #23
	WORD $0x4ea21c50 // mov v16.16b, v2.16b
	WORD $0x4ea91d33 // mov v19.16b, v9.16b
	WORD $0x4ea81d14 // mov v20.16b, v8.16b
	WORD $0x4e36cfc8 // fmla v8.4s, v30.4s, v22.4s
	WORD $0x4e37cfa9 // fmla v9.4s, v29.4s, v23.4s
	WORD $0x6e3fdf9c // fmul v28.4s, v28.4s, v31.4s
	WORD $0x4e2acc70 // fmla v16.4s, v3.4s, v10.4s
	WORD $0x4e2bcc72 // fmla v18.4s, v3.4s, v11.4s
	WORD $0x4eb7cfb3 // fmls v19.4s, v29.4s, v23.4s
	WORD $0x4eb6cfd4 // fmls v20.4s, v30.4s, v22.4s
	WORD $0x4ebfd6bd // fsub v29.4s, v21.4s, v31.4s
	WORD $0x4ebbd6be // fsub v30.4s, v21.4s, v27.4s
	WORD $0x4ea88718 // add v24.4s, v24.4s, v8.4s
	WORD $0x4ea98728 // add v8.4s, v25.4s, v9.4s
	WORD $0xad0071fa // stp q26, q28, [x15]
	WORD $0x4eb2d456 // fsub v22.4s, v2.4s, v18.4s
	WORD $0x4eb0d457 // fsub v23.4s, v2.4s, v16.4s
	WORD $0x4e38d699 // fadd v25.4s, v20.4s, v24.4s
	WORD $0x4e3ccfbf // fmla v31.4s, v29.4s, v28.4s
	WORD $0x4e28d678 // fadd v24.4s, v19.4s, v8.4s
	WORD $0x4e3acfdb // fmla v27.4s, v30.4s, v26.4s
	WORD $0x4e2acc77 // fmla v23.4s, v3.4s, v10.4s
	WORD $0x4e2bcc76 // fmla v22.4s, v3.4s, v11.4s
	WORD $0xad007ddb // stp q27, q31, [x14]
	WORD $0x54fff7e1 // b.ne .LBB39_2
	WORD $0x6d4123e9 // ldp d9, d8, [sp, #16]
	WORD $0x6cc22beb // ldp d11, d10, [sp], #32
	// .LBB39_4:
	WORD $0xd65f03c0 // ret

	// silu_tail:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b097d08 // mul x8, x8, x9
	WORD $0xd37ff908 // lsl x8, x8, #1
	WORD $0xf1000509 // subs x9, x8, #1
	WORD $0x5400184b // b.lt .LBB40_4
	WORD $0x6dbe2beb // stp d11, d10, [sp, #-32]!
	WORD $0x6d0123e9 // stp d9, d8, [sp, #16]
	WORD $0x52a8540b // mov w11, #1117782016
	WORD $0x52b8540c // mov w12, #-1029701632
	WORD $0x5295476d // mov w13, #43579
	WORD $0x4e040d60 // dup v0.4s, w11
	WORD $0xa940a80b // ldp x11, x10, [x0, #8]
	WORD $0x72b7f70d // movk w13, #49080, lsl #16
	WORD $0xf100093f // cmp x9, #2
	WORD $0xad400545 // ldp q5, q1, [x10]
	WORD $0xad414951 // ldp q17, q18, [x10, #32]
	WORD $0x6ea0e422 // fcmgt v2.4s, v1.4s, v0.4s
	WORD $0x6ea0e4a6 // fcmgt v6.4s, v5.4s, v0.4s
	WORD $0x6ea0e633 // fcmgt v19.4s, v17.4s, v0.4s
	WORD $0x4ea21c43 // mov v3.16b, v2.16b
	WORD $0x6ea61c05 // bit v5.16b, v0.16b, v6.16b
	WORD $0x6eb31c11 // bit v17.16b, v0.16b, v19.16b
	WORD $0x6e611c03 // bsl v3.16b, v0.16b, v1.16b
	WORD $0x4e040d81 // dup v1.4s, w12
	WORD $0x52a9680c // mov w12, #1262485504
	WORD $0x4e040d82 // dup v2.4s, w12
	WORD $0x5284760c // mov w12, #9136
	WORD $0x72a85f4c // movk w12, #17146, lsl #16
	WORD $0x6ea5e426 // fcmgt v6.4s, v1.4s, v5.4s
	WORD $0x6eb1e436 // fcmgt v22.4s, v1.4s, v17.4s
	WORD $0x6ea3e424 // fcmgt v4.4s, v1.4s, v3.4s
	WORD $0x4ea21c50 // mov v16.16b, v2.16b
	WORD $0x4ea21c55 // mov v21.16b, v2.16b
	WORD $0x4ea61cd4 // mov v20.16b, v6.16b
	WORD $0x6eb61c31 // bit v17.16b, v1.16b, v22.16b
	WORD $0x4ea21c56 // mov v22.16b, v2.16b
	WORD $0x6e631c24 // bsl v4.16b, v1.16b, v3.16b
	WORD $0x4e040da3 // dup v3.4s, w13
	WORD $0x528dff8d // mov w13, #28668
	WORD $0x72a8768d // movk w13, #17332, lsl #16
	WORD $0x6e651c34 // bsl v20.16b, v1.16b, v5.16b
	WORD $0x6ea0e645 // fcmgt v5.4s, v18.4s, v0.4s
	WORD $0x4e24cc70 // fmla v16.4s, v3.4s, v4.4s
	WORD $0x4e34cc75 // fmla v21.4s, v3.4s, v20.4s
	WORD $0x6ea51c12 // bit v18.16b, v0.16b, v5.16b
	WORD $0x4e040d85 // dup v5.4s, w12
	WORD $0x5280004c // mov w12, #2
	WORD $0x4eb0d447 // fsub v7.4s, v2.4s, v16.4s
	WORD $0x9a8c312c // csel x12, x9, x12, lo
	WORD $0x4f375610 // shl v16.4s, v16.4s, #23
	WORD $0x8b0c154c // add x12, x10, x12, lsl #5
	WORD $0x4eb5d457 // fsub v23.4s, v2.4s, v21.4s
	WORD $0x6eb2e439 // fcmgt v25.4s, v1.4s, v18.4s
	WORD $0x4f3756b5 // shl v21.4s, v21.4s, #23
	WORD $0xad40719b // ldp q27, q28, [x12]
	WORD $0xf940100c // ldr x12, [x0, #32]
	WORD $0x4e24cc67 // fmla v7.4s, v3.4s, v4.4s
	WORD $0x4e040da4 // dup v4.4s, w13
	WORD $0x5295808d // mov w13, #44036
	WORD $0x72a8314d // movk w13, #16778, lsl #16
	WORD $0x4e040da6 // dup v6.4s, w13
	WORD $0x4e34cc77 // fmla v23.4s, v3.4s, v20.4s
	WORD $0x6eb91c32 // bit v18.16b, v1.16b, v25.16b
	WORD $0x4ea41c98 // mov v24.16b, v4.16b
	WORD $0x4ea21c59 // mov v25.16b, v2.16b
	WORD $0xaa1f03ed // mov x13, xzr
	WORD $0x6e27dcf3 // fmul v19.4s, v7.4s, v7.4s
	WORD $0x6e37def4 // fmul v20.4s, v23.4s, v23.4s
	WORD $0x4e31cc79 // fmla v25.4s, v3.4s, v17.4s
	WORD $0x4e32cc76 // fmla v22.4s, v3.4s, v18.4s
	WORD $0x4e25d67a // fadd v26.4s, v19.4s, v5.4s
	WORD $0x4e33ccd8 // fmla v24.4s, v6.4s, v19.4s
	WORD $0x4e25d69e // fadd v30.4s, v20.4s, v5.4s
	WORD $0x4eb9d45d // fsub v29.4s, v2.4s, v25.4s
	WORD $0x4eb6d45f // fsub v31.4s, v2.4s, v22.4s
	WORD $0x4f375739 // shl v25.4s, v25.4s, #23
	WORD $0x4eb81f13 // mov v19.16b, v24.16b
	WORD $0x4e27cf58 // fmla v24.4s, v26.4s, v7.4s
	WORD $0x4e31cc7d // fmla v29.4s, v3.4s, v17.4s
	WORD $0x4e32cc7f // fmla v31.4s, v3.4s, v18.4s
	WORD $0x4ea7cf53 // fmls v19.4s, v26.4s, v7.4s
	WORD $0x6ea0e77a // fcmgt v26.4s, v27.4s, v0.4s
	WORD $0x4eb88607 // add v7.4s, v16.4s, v24.4s
	WORD $0x4ea41c90 // mov v16.16b, v4.16b
	WORD $0x6ea0e798 // fcmgt v24.4s, v28.4s, v0.4s
	WORD $0x4e34ccd0 // fmla v16.4s, v6.4s, v20.4s
	WORD $0x4eba1f54 // mov v20.16b, v26.16b
	WORD $0x4e27d667 // fadd v7.4s, v19.4s, v7.4s
	WORD $0x6e7c1c18 // bsl v24.16b, v0.16b, v28.16b
	WORD $0x4ea41c9a // mov v26.16b, v4.16b
	WORD $0x4ea41c9c // mov v28.16b, v4.16b
	WORD $0x6e7b1c14 // bsl v20.16b, v0.16b, v27.16b
	WORD $0x4eb01e11 // mov v17.16b, v16.16b
	WORD $0x4e37cfd0 // fmla v16.4s, v30.4s, v23.4s
	WORD $0x6e27fe67 // fdiv v7.4s, v19.4s, v7.4s
	WORD $0x6eb8e432 // fcmgt v18.4s, v1.4s, v24.4s
	WORD $0x6eb4e433 // fcmgt v19.4s, v1.4s, v20.4s
	WORD $0x4eb7cfd1 // fmls v17.4s, v30.4s, v23.4s
	WORD $0x6e3ddfb7 // fmul v23.4s, v29.4s, v29.4s
	WORD $0x4eb086b0 // add v16.4s, v21.4s, v16.4s
	WORD $0x6e3fdff5 // fmul v21.4s, v31.4s, v31.4s
	WORD $0x6eb21c38 // bit v24.16b, v1.16b, v18.16b
	WORD $0x4ea21c52 // mov v18.16b, v2.16b
	WORD $0x4eb31e7b // mov v27.16b, v19.16b
	WORD $0x4e30d633 // fadd v19.4s, v17.4s, v16.4s
	WORD $0x4e37ccda // fmla v26.4s, v6.4s, v23.4s
	WORD $0x4e25d6be // fadd v30.4s, v21.4s, v5.4s
	WORD $0x4e25d6e8 // fadd v8.4s, v23.4s, v5.4s
	WORD $0x4e35ccdc // fmla v28.4s, v6.4s, v21.4s
	WORD $0x4ea21c50 // mov v16.16b, v2.16b
	WORD $0x4f3756d5 // shl v21.4s, v22.4s, #23
	WORD $0x6e741c3b // bsl v27.16b, v1.16b, v20.16b
	WORD $0x6e33fe31 // fdiv v17.4s, v17.4s, v19.4s
	WORD $0x4eba1f54 // mov v20.16b, v26.16b
	WORD $0x4e38cc70 // fmla v16.4s, v3.4s, v24.4s
	WORD $0x4ebc1f93 // mov v19.16b, v28.16b
	WORD $0x4e3fcfdc // fmla v28.4s, v30.4s, v31.4s
	WORD $0x4e3dcd1a // fmla v26.4s, v8.4s, v29.4s
	WORD $0x4e3bcc72 // fmla v18.4s, v3.4s, v27.4s
	WORD $0x4ebdcd14 // fmls v20.4s, v8.4s, v29.4s
	WORD $0x4ebfcfd3 // fmls v19.4s, v30.4s, v31.4s
	WORD $0x4eb0d457 // fsub v23.4s, v2.4s, v16.4s
	WORD $0x4ebc86b5 // add v21.4s, v21.4s, v28.4s
	WORD $0x4eba8739 // add v25.4s, v25.4s, v26.4s
	WORD $0x4eb2d456 // fsub v22.4s, v2.4s, v18.4s
	WORD $0x4e38cc77 // fmla v23.4s, v3.4s, v24.4s
	WORD $0x4e35d678 // fadd v24.4s, v19.4s, v21.4s
	WORD $0x4e39d699 // fadd v25.4s, v20.4s, v25.4s
	WORD $0x4f03f615 // fmov v21.4s, #1.00000000
	WORD $0x4e3bcc76 // fmla v22.4s, v3.4s, v27.4s
	// .LBB40_2:
	WORD $0x91000daf // add x15, x13, #3
	WORD $0xd37be9ae // lsl x14, x13, #5
	WORD $0x4ea41c88 // mov v8.16b, v4.16b
	WORD $0xeb0901ff // cmp x15, x9
	WORD $0x4ea41c89 // mov v9.16b, v4.16b
	WORD $0x910005ad // add x13, x13, #1
	WORD $0x9a89b1ef // csel x15, x15, x9, lt
	WORD $0x8b0e0150 // add x16, x10, x14
	WORD $0xeb0d011f // cmp x8, x13
	WORD $0x8b0f154f // add x15, x10, x15, lsl #5
	WORD $0x3dc0021a // ldr q26, [x16]
	WORD $0xad4075fc // ldp q28, q29, [x15]
	WORD $0x6ebae43b // fcmgt v27.4s, v1.4s, v26.4s
	WORD $0x8b0e016f // add x15, x11, x14
	WORD $0x8b0e018e // add x14, x12, x14
	WORD $0x6ea0e7be // fcmgt v30.4s, v29.4s, v0.4s
	WORD $0x6ea0e79f // fcmgt v31.4s, v28.4s, v0.4s
	WORD $0x4e7b1e3b // bic v27.16b, v17.16b, v27.16b
	WORD $0x6e39fe91 // fdiv v17.4s, v20.4s, v25.4s
	WORD $0x4ebf1ff4 // mov v20.16b, v31.16b
	WORD $0x4ebe1fd9 // mov v25.16b, v30.16b
	WORD $0x6e36dede // fmul v30.4s, v22.4s, v22.4s
	WORD $0x6e3bdf5a // fmul v26.4s, v26.4s, v27.4s
	WORD $0x6e7c1c14 // bsl v20.16b, v0.16b, v28.16b
	WORD $0x6e7d1c19 // bsl v25.16b, v0.16b, v29.16b
	WORD $0x3dc0061c // ldr q28, [x16, #16]
	WORD $0x6e37defd // fmul v29.4s, v23.4s, v23.4s
	WORD $0x4e3eccc8 // fmla v8.4s, v6.4s, v30.4s
	WORD $0x4e25d7de // fadd v30.4s, v30.4s, v5.4s
	WORD $0x6ebce43f // fcmgt v31.4s, v1.4s, v28.4s
	WORD $0x6eb9e42a // fcmgt v10.4s, v1.4s, v25.4s
	WORD $0x6eb4e42b // fcmgt v11.4s, v1.4s, v20.4s
	WORD $0x4e3dccc9 // fmla v9.4s, v6.4s, v29.4s
	WORD $0x4e25d7bd // fadd v29.4s, v29.4s, v5.4s
	WORD $0x4e7f1cff // bic v31.16b, v7.16b, v31.16b
	WORD $0x6e38fe67 // fdiv v7.4s, v19.4s, v24.4s
	WORD $0x4f375658 // shl v24.4s, v18.4s, #23
	WORD $0x4ea21c52 // mov v18.16b, v2.16b
	WORD $0x6e741c2b // bsl v11.16b, v1.16b, v20.16b
	WORD $0x6e791c2a // bsl v10.16b, v1.16b, v25.16b
	WORD $0x4f375619 // shl v25.4s, v16.4s, #23
	WORD $0x4ea21c50 // mov v16.16b, v2.16b
	WORD $0x4ea91d33 // mov v19.16b, v9.16b
	WORD $0x4ea81d14 // mov v20.16b, v8.16b
	WORD $0x4e36cfc8 // fmla v8.4s, v30.4s, v22.4s
	WORD $0x4e37cfa9 // fmla v9.4s, v29.4s, v23.4s
	WORD $0x6e3fdf9c // fmul v28.4s, v28.4s, v31.4s
	WORD $0x4e2acc70 // fmla v16.4s, v3.4s, v10.4s
	WORD $0x4e2bcc72 // fmla v18.4s, v3.4s, v11.4s
	WORD $0x4eb7cfb3 // fmls v19.4s, v29.4s, v23.4s
	WORD $0x4eb6cfd4 // fmls v20.4s, v30.4s, v22.4s
	WORD $0x4ebfd6bd // fsub v29.4s, v21.4s, v31.4s
	WORD $0x4ebbd6be // fsub v30.4s, v21.4s, v27.4s
	WORD $0x4ea88718 // add v24.4s, v24.4s, v8.4s
	WORD $0x4ea98728 // add v8.4s, v25.4s, v9.4s
	WORD $0xad0071fa // stp q26, q28, [x15]
	WORD $0x4eb2d456 // fsub v22.4s, v2.4s, v18.4s
	WORD $0x4eb0d457 // fsub v23.4s, v2.4s, v16.4s
	WORD $0x4e38d699 // fadd v25.4s, v20.4s, v24.4s
	WORD $0x4e3ccfbf // fmla v31.4s, v29.4s, v28.4s
	WORD $0x4e28d678 // fadd v24.4s, v19.4s, v8.4s
	WORD $0x4e3acfdb // fmla v27.4s, v30.4s, v26.4s
	WORD $0x4e2acc77 // fmla v23.4s, v3.4s, v10.4s
	WORD $0x4e2bcc76 // fmla v22.4s, v3.4s, v11.4s
	WORD $0xad007ddb // stp q27, q31, [x14]
	WORD $0x54fff7e1 // b.ne .LBB40_2
	WORD $0x6d4123e9 // ldp d9, d8, [sp, #16]
	WORD $0x6cc22beb // ldp d11, d10, [sp], #32
	// .LBB40_4:
	WORD $0xd65f03c0 // ret

	// tanh_slope:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400178b // b.lt .LBB41_4
	WORD $0x6dbc3bef // stp d15, d14, [sp, #-64]!
	WORD $0x6d0133ed // stp d13, d12, [sp, #16]
	WORD $0x6d022beb // stp d11, d10, [sp, #32]
	WORD $0x6d0323e9 // stp d9, d8, [sp, #48]
	WORD $0x52954769 // mov w9, #43579
	WORD $0x52a9680a // mov w10, #1262485504
	WORD $0x5295556b // mov w11, #43691
	WORD $0x72a7f709 // movk w9, #16312, lsl #16
	WORD $0x4e040d43 // dup v3.4s, w10
	WORD $0x528e400a // mov w10, #29184
	WORD $0x4e040d22 // dup v2.4s, w9
	WORD $0x52b96809 // mov w9, #-884998144
	WORD $0x72b7e62a // movk w10, #48945, lsl #16
	WORD $0x4e040d24 // dup v4.4s, w9
	WORD $0x5297d1c9 // mov w9, #48782
	WORD $0x4e040d45 // dup v5.4s, w10
	WORD $0x72b6b7e9 // movk w9, #46527, lsl #16
	WORD $0x529438ca // mov w10, #41414
	WORD $0x4f05f7c1 // fmov v1.4s, #-30.00000000
	WORD $0x4e040d26 // dup v6.4s, w9
	WORD $0x5289cf69 // mov w9, #20091
	WORD $0x72a756ca // movk w10, #15030, lsl #16
	WORD $0x72a72a29 // movk w9, #14673, lsl #16
	WORD $0x4e040d50 // dup v16.4s, w10
	WORD $0x52954f0a // mov w10, #43640
	WORD $0x4e040d27 // dup v7.4s, w9
	WORD $0x5290fdc9 // mov w9, #34798
	WORD $0x72a7a54a // movk w10, #15658, lsl #16
	WORD $0x72a78109 // movk w9, #15368, lsl #16
	WORD $0x72a7c54b // movk w11, #15914, lsl #16
	WORD $0x4f046414 // movi v20.4s, #128, lsl #24
	WORD $0x4f03f612 // fmov v18.4s, #1.00000000
	WORD $0x4f07f613 // fmov v19.4s, #-1.00000000
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x4e040d56 // dup v22.4s, w10
	WORD $0x4e040d77 // dup v23.4s, w11
	WORD $0xf940100b // ldr x11, [x0, #32]
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB41_2:
	WORD $0xad406538 // ldp q24, q25, [x9]
	WORD $0x4f066411 // movi v17.4s, #192, lsl #24
	WORD $0x4ea31c6a // mov v10.16b, v3.16b
	WORD $0x4ea31c69 // mov v9.16b, v3.16b
	WORD $0x4eb01e0c // mov v12.16b, v16.16b
	WORD $0x4ea01c0d // mov v13.16b, v0.16b
	WORD $0x4f0167ef // movi v15.4s, #63, lsl #24
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x4eb81f1a // mov v26.16b, v24.16b
	WORD $0x4ea01c15 // mov v21.16b, v0.16b
	WORD $0x4e341f18 // and v24.16b, v24.16b, v20.16b
	WORD $0x6f04741a // bic v26.4s, #128, lsl #24
	WORD $0x6e31df5b // fmul v27.4s, v26.4s, v17.4s
	WORD $0x3dc00d3a // ldr q26, [x9, #48]
	WORD $0x4eba1f5d // mov v29.16b, v26.16b
	WORD $0x4e341f5a // and v26.16b, v26.16b, v20.16b
	WORD $0x6ebbe43c // fcmgt v28.4s, v1.4s, v27.4s
	WORD $0x6f04741d // bic v29.4s, #128, lsl #24
	WORD $0x4ebc1f9e // mov v30.16b, v28.16b
	WORD $0x6e31dfbc // fmul v28.4s, v29.4s, v17.4s
	WORD $0x6e7b1c3e // bsl v30.16b, v1.16b, v27.16b
	WORD $0x3dc0093b // ldr q27, [x9, #32]
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x6ebce43d // fcmgt v29.4s, v1.4s, v28.4s
	WORD $0x4ebb1f7f // mov v31.16b, v27.16b
	WORD $0x4e341f7b // and v27.16b, v27.16b, v20.16b
	WORD $0x4e3ecc4a // fmla v10.4s, v2.4s, v30.4s
	WORD $0x6ebd1c3c // bit v28.16b, v1.16b, v29.16b
	WORD $0x6f04741f // bic v31.4s, #128, lsl #24
	WORD $0x4e24d548 // fadd v8.4s, v10.4s, v4.4s
	WORD $0x6e31dffd // fmul v29.4s, v31.4s, v17.4s
	WORD $0x4f37554a // shl v10.4s, v10.4s, #23
	WORD $0x4e3ccc49 // fmla v9.4s, v2.4s, v28.4s
	WORD $0x4eb2854a // add v10.4s, v10.4s, v18.4s
	WORD $0x4e28ccbe // fmla v30.4s, v5.4s, v8.4s
	WORD $0x6ebde43f // fcmgt v31.4s, v1.4s, v29.4s
	WORD $0x4e24d52b // fadd v11.4s, v9.4s, v4.4s
	WORD $0x4e28ccde // fmla v30.4s, v6.4s, v8.4s
	WORD $0x4eb91f28 // mov v8.16b, v25.16b
	WORD $0x6ebf1c3d // bit v29.16b, v1.16b, v31.16b
	WORD $0x4e2bccbc // fmla v28.4s, v5.4s, v11.4s
	WORD $0x4e341f39 // and v25.16b, v25.16b, v20.16b
	WORD $0x6f047408 // bic v8.4s, #128, lsl #24
	WORD $0x4e3eccec // fmla v12.4s, v7.4s, v30.4s
	WORD $0x4e2bccdc // fmla v28.4s, v6.4s, v11.4s
	WORD $0x4eb61ecb // mov v11.16b, v22.16b
	WORD $0x6e31dd1f // fmul v31.4s, v8.4s, v17.4s
	WORD $0x4ea31c68 // mov v8.16b, v3.16b
	WORD $0x4e33d551 // fadd v17.4s, v10.4s, v19.4s
	WORD $0x4e2ccfcd // fmla v13.4s, v30.4s, v12.4s
	WORD $0x4e3dcc48 // fmla v8.4s, v2.4s, v29.4s
	WORD $0x6ebfe42c // fcmgt v12.4s, v1.4s, v31.4s
	WORD $0x4e2dcfcb // fmla v11.4s, v30.4s, v13.4s
	WORD $0x4eb01e0d // mov v13.16b, v16.16b
	WORD $0x4e24d50e // fadd v14.4s, v8.4s, v4.4s
	WORD $0x6eac1c3f // bit v31.16b, v1.16b, v12.16b
	WORD $0x4eb71eec // mov v12.16b, v23.16b
	WORD $0x4e3ccced // fmla v13.4s, v7.4s, v28.4s
	WORD $0x4e2bcfcc // fmla v12.4s, v30.4s, v11.4s
	WORD $0x4ea31c6b // mov v11.16b, v3.16b
	WORD $0x4e2eccbd // fmla v29.4s, v5.4s, v14.4s
	WORD $0x4e2dcf95 // fmla v21.4s, v28.4s, v13.4s
	WORD $0x6e3edfcd // fmul v13.4s, v30.4s, v30.4s
	WORD $0x4e3fcc4b // fmla v11.4s, v2.4s, v31.4s
	WORD $0x4e2ccfcf // fmla v15.4s, v30.4s, v12.4s
	WORD $0x4eb61ecc // mov v12.16b, v22.16b
	WORD $0x4e2eccdd // fmla v29.4s, v6.4s, v14.4s
	WORD $0x4e24d56e // fadd v14.4s, v11.4s, v4.4s
	WORD $0x4e35cf8c // fmla v12.4s, v28.4s, v21.4s
	WORD $0x4eb01e15 // mov v21.16b, v16.16b
	WORD $0x4e2dcdfe // fmla v30.4s, v15.4s, v13.4s
	WORD $0x4eb71eed // mov v13.16b, v23.16b
	WORD $0x4f0167ef // movi v15.4s, #63, lsl #24
	WORD $0x4e3dccf5 // fmla v21.4s, v7.4s, v29.4s
	WORD $0x4e2eccbf // fmla v31.4s, v5.4s, v14.4s
	WORD $0x4e2ccf8d // fmla v13.4s, v28.4s, v12.4s
	WORD $0x4ea01c0c // mov v12.16b, v0.16b
	WORD $0x4e2acfd1 // fmla v17.4s, v30.4s, v10.4s
	WORD $0x4f37553e // shl v30.4s, v9.4s, #23
	WORD $0x4eb61ec9 // mov v9.16b, v22.16b
	WORD $0x4e35cfac // fmla v12.4s, v29.4s, v21.4s
	WORD $0x6e3cdf95 // fmul v21.4s, v28.4s, v28.4s
	WORD $0x4e2eccdf // fmla v31.4s, v6.4s, v14.4s
	WORD $0x4f02640e // movi v14.4s, #64, lsl #24
	WORD $0x4e2dcf8f // fmla v15.4s, v28.4s, v13.4s
	WORD $0x4eb287de // add v30.4s, v30.4s, v18.4s
	WORD $0x4ea0fa2a // fabs v10.4s, v17.4s
	WORD $0x4eb71eed // mov v13.16b, v23.16b
	WORD $0x4e2ccfa9 // fmla v9.4s, v29.4s, v12.4s
	WORD $0x4eb01e0c // mov v12.16b, v16.16b
	WORD $0x4e2ed631 // fadd v17.4s, v17.4s, v14.4s
	WORD $0x4e35cdfc // fmla v28.4s, v15.4s, v21.4s
	WORD $0x4e33d7d5 // fadd v21.4s, v30.4s, v19.4s
	WORD $0x4e3fccec // fmla v12.4s, v7.4s, v31.4s
	WORD $0x4e29cfad // fmla v13.4s, v29.4s, v9.4s
	WORD $0x4f0167e9 // movi v9.4s, #63, lsl #24
	WORD $0x6e31fd51 // fdiv v17.4s, v10.4s, v17.4s
	WORD $0x4ea01c0a // mov v10.16b, v0.16b
	WORD $0x4e3ecf95 // fmla v21.4s, v28.4s, v30.4s
	WORD $0x4f37551c // shl v28.4s, v8.4s, #23
	WORD $0x6e3ddfbe // fmul v30.4s, v29.4s, v29.4s
	WORD $0x4eb61ec8 // mov v8.16b, v22.16b
	WORD $0x4e2ccfea // fmla v10.4s, v31.4s, v12.4s
	WORD $0x4e2dcfa9 // fmla v9.4s, v29.4s, v13.4s
	WORD $0x4eb2879c // add v28.4s, v28.4s, v18.4s
	WORD $0x4e2acfe8 // fmla v8.4s, v31.4s, v10.4s
	WORD $0x4e3ecd3d // fmla v29.4s, v9.4s, v30.4s
	WORD $0x4eb71ee9 // mov v9.16b, v23.16b
	WORD $0x4e33d79e // fadd v30.4s, v28.4s, v19.4s
	WORD $0x4ea0faaa // fabs v10.4s, v21.4s
	WORD $0x4e2ed6b5 // fadd v21.4s, v21.4s, v14.4s
	WORD $0x4e28cfe9 // fmla v9.4s, v31.4s, v8.4s
	WORD $0x4f0167e8 // movi v8.4s, #63, lsl #24
	WORD $0x4e3ccfbe // fmla v30.4s, v29.4s, v28.4s
	WORD $0x4f37557c // shl v28.4s, v11.4s, #23
	WORD $0x6e3fdffd // fmul v29.4s, v31.4s, v31.4s
	WORD $0x6e35fd55 // fdiv v21.4s, v10.4s, v21.4s
	WORD $0x4eb11f11 // orr v17.16b, v24.16b, v17.16b
	WORD $0x4f03f618 // fmov v24.4s, #1.00000000
	WORD $0x4e29cfe8 // fmla v8.4s, v31.4s, v9.4s
	WORD $0x4eb2879c // add v28.4s, v28.4s, v18.4s
	WORD $0x4ea0fbc9 // fabs v9.4s, v30.4s
	WORD $0x4e2ed7de // fadd v30.4s, v30.4s, v14.4s
	WORD $0x4eb1ce38 // fmls v24.4s, v17.4s, v17.4s
	WORD $0x4e3dcd1f // fmla v31.4s, v8.4s, v29.4s
	WORD $0x4e33d79d // fadd v29.4s, v28.4s, v19.4s
	WORD $0x4e3ccffd // fmla v29.4s, v31.4s, v28.4s
	WORD $0x6e3efd3e // fdiv v30.4s, v9.4s, v30.4s
	WORD $0x4eb51f55 // orr v21.16b, v26.16b, v21.16b
	WORD $0x4f03f61a // fmov v26.4s, #1.00000000
	WORD $0x4ea0fbbc // fabs v28.4s, v29.4s
	WORD $0x4e2ed7bd // fadd v29.4s, v29.4s, v14.4s
	WORD $0x4eb5ceba // fmls v26.4s, v21.4s, v21.4s
	WORD $0x6e3dff9c // fdiv v28.4s, v28.4s, v29.4s
	WORD $0x4f03f61d // fmov v29.4s, #1.00000000
	WORD $0x4ebe1f7b // orr v27.16b, v27.16b, v30.16b
	WORD $0x4ebbcf7d // fmls v29.4s, v27.4s, v27.4s
	WORD $0xad01555b // stp q27, q21, [x10, #32]
	WORD $0x4ebc1f39 // orr v25.16b, v25.16b, v28.16b
	WORD $0x4f03f61c // fmov v28.4s, #1.00000000
	WORD $0xac826551 // stp q17, q25, [x10], #64
	WORD $0x4eb9cf3c // fmls v28.4s, v25.4s, v25.4s
	WORD $0xad01697d // stp q29, q26, [x11, #32]
	WORD $0xac827178 // stp q24, q28, [x11], #64
	WORD $0x54ffee01 // b.ne .LBB41_2
	WORD $0x6d4323e9 // ldp d9, d8, [sp, #48]
	WORD $0x6d422beb // ldp d11, d10, [sp, #32]
	WORD $0x6d4133ed // ldp d13, d12, [sp, #16]
	WORD $0x6cc43bef // ldp d15, d14, [sp], #64
	// .LBB41_4:
	WORD $0xd65f03c0 // ret

	// sin_cos:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x540026cb // b.lt .LBB42_4
	WORD $0xd10343ff // sub sp, sp, #208
	WORD $0x6d093bef // stp d15, d14, [sp, #144]
	WORD $0x6d0a33ed // stp d13, d12, [sp, #160]
	WORD $0x6d0b2beb // stp d11, d10, [sp, #176]
	WORD $0x6d0c23e9 // stp d9, d8, [sp, #192]
	WORD $0xd2991069 // mov x9, #51331
	WORD $0xd285a30a // mov x10, #11544
	WORD $0xd28b80eb // mov x11, #23559
	WORD $0xf2adb929 // movk x9, #28105, lsl #16
	WORD $0xf2aa888a // movk x10, #21572, lsl #16
	WORD $0xf2a6628b // movk x11, #13076, lsl #16
	WORD $0xf2cbe609 // movk x9, #24368, lsl #32
	WORD $0xf2c43f6a // movk x10, #8699, lsl #32
	WORD $0xf2d4c4cb // movk x11, #42534, lsl #32
	WORD $0xf2e7fc89 // movk x9, #16356, lsl #48
	WORD $0xf2f7ff2a // movk x10, #49145, lsl #48
	WORD $0xf2f7922b // movk x11, #48273, lsl #48
	WORD $0x4e080d21 // dup v1.2d, x9
	WORD $0xd2a20009 // mov x9, #268435456
	WORD $0x4e080d44 // dup v4.2d, x10
	WORD $0xf2f7fe09 // movk x9, #49136, lsl #48
	WORD $0x529077ea // mov w10, #33727
	WORD $0x4e080d62 // dup v2.2d, x11
	WORD $0x4e080d23 // dup v3.2d, x9
	WORD $0x52a96809 // mov w9, #1262485504
	WORD $0x72a7810a // movk w10, #15368, lsl #16
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52956b09 // mov w9, #43864
	WORD $0x5295546b // mov w11, #43683
	WORD $0x72b72989 // movk w9, #47436, lsl #16
	WORD $0x72b7c54b // movk w11, #48682, lsl #16
	WORD $0xad0387e0 // stp q0, q1, [sp, #112]
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x529eace9 // mov w9, #62823
	WORD $0x72a6f989 // movk w9, #14284, lsl #16
	WORD $0x4e040d61 // dup v1.4s, w11
	WORD $0x529554ab // mov w11, #43685
	WORD $0x72a7a54b // movk w11, #15658, lsl #16
	WORD $0x3d801be0 // str q0, [sp, #96]
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0x5280c2ea // mov w10, #1559
	WORD $0x72b756ca // movk w10, #47798, lsl #16
	WORD $0xad0203e4 // stp q4, q0, [sp, #64]
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0xad0107e0 // stp q0, q1, [sp, #32]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d60 // dup v0.4s, w11
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	WORD $0xf940100b // ldr x11, [x0, #32]
	WORD $0xad0007e0 // stp q0, q1, [sp]
	// .LBB42_2:
	WORD $0xad409924 // ldp q4, q6, [x9, #16]
	WORD $0x6f02f618 // fmov v24.2d, #0.25000000
	WORD $0x3dc00127 // ldr q7, [x9]
	WORD $0x3dc023e0 // ldr q0, [sp, #128]
	WORD $0x4f07f617 // fmov v23.4s, #-1.00000000
	WORD $0x4f03f619 // fmov v25.4s, #1.00000000
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x0e617894 // fcvtl v20.2d, v4.2s
	WORD $0x4e61788d // fcvtl2 v13.2d, v4.4s
	WORD $0x4e6178cc // fcvtl2 v12.2d, v6.4s
	WORD $0x0e6178d5 // fcvtl v21.2d, v6.2s
	WORD $0x3dc00d24 // ldr q4, [x9, #48]
	WORD $0x4e6178ea // fcvtl2 v10.2d, v7.4s
	WORD $0x0e6178ee // fcvtl v14.2d, v7.2s
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x0e61788f // fcvtl v15.2d, v4.2s
	WORD $0x4e61788b // fcvtl2 v11.2d, v4.4s
	WORD $0x6e60de86 // fmul v6.2d, v20.2d, v0.2d
	WORD $0x6e60dda4 // fmul v4.2d, v13.2d, v0.2d
	WORD $0x6e60dd93 // fmul v19.2d, v12.2d, v0.2d
	WORD $0x6e60dea7 // fmul v7.2d, v21.2d, v0.2d
	WORD $0x6e60dd5c // fmul v28.2d, v10.2d, v0.2d
	WORD $0x6e60ddd6 // fmul v22.2d, v14.2d, v0.2d
	WORD $0x6e60ddfe // fmul v30.2d, v15.2d, v0.2d
	WORD $0x4e6188c9 // frintn v9.2d, v6.2d
	WORD $0x4e61889b // frintn v27.2d, v4.2d
	WORD $0x4e618a7a // frintn v26.2d, v19.2d
	WORD $0x4e6188fd // frintn v29.2d, v7.2d
	WORD $0x6e60dd66 // fmul v6.2d, v11.2d, v0.2d
	WORD $0x3dc013e0 // ldr q0, [sp, #64]
	WORD $0x4e618b9c // frintn v28.2d, v28.2d
	WORD $0x4e618ac8 // frintn v8.2d, v22.2d
	WORD $0x4e618bdf // frintn v31.2d, v30.2d
	WORD $0x4e69cc14 // fmla v20.2d, v0.2d, v9.2d
	WORD $0x4e7bcc0d // fmla v13.2d, v0.2d, v27.2d
	WORD $0x6e78dd32 // fmul v18.2d, v9.2d, v24.2d
	WORD $0x4e7dcc15 // fmla v21.2d, v0.2d, v29.2d
	WORD $0x4e7acc0c // fmla v12.2d, v0.2d, v26.2d
	WORD $0x4e6188de // frintn v30.2d, v6.2d
	WORD $0x4e68cc0e // fmla v14.2d, v0.2d, v8.2d
	WORD $0x4e7ccc0a // fmla v10.2d, v0.2d, v28.2d
	WORD $0x4e7fcc0f // fmla v15.2d, v0.2d, v31.2d
	WORD $0x4e69cc54 // fmla v20.2d, v2.2d, v9.2d
	WORD $0x4e7bcc4d // fmla v13.2d, v2.2d, v27.2d
	WORD $0x4e619a52 // frintm v18.2d, v18.2d
	WORD $0x4e7acc4c // fmla v12.2d, v2.2d, v26.2d
	WORD $0x4e7dcc55 // fmla v21.2d, v2.2d, v29.2d
	WORD $0x4e7ecc0b // fmla v11.2d, v0.2d, v30.2d
	WORD $0x4e68cc4e // fmla v14.2d, v2.2d, v8.2d
	WORD $0x6f04f600 // fmov v0.2d, #-4.00000000
	WORD $0x4e7fcc4f // fmla v15.2d, v2.2d, v31.2d
	WORD $0x4e7ccc4a // fmla v10.2d, v2.2d, v28.2d
	WORD $0x0e616a84 // fcvtn v4.2s, v20.2d
	WORD $0x6eede467 // fcmgt v7.2d, v3.2d, v13.2d
	WORD $0x6ef4e473 // fcmgt v19.2d, v3.2d, v20.2d
	WORD $0x6eece470 // fcmgt v16.2d, v3.2d, v12.2d
	WORD $0x6ef5e471 // fcmgt v17.2d, v3.2d, v21.2d
	WORD $0x0e616ab4 // fcvtn v20.2s, v21.2d
	WORD $0x4e7ecc4b // fmla v11.2d, v2.2d, v30.2d
	WORD $0x0e6169d5 // fcvtn v21.2s, v14.2d
	WORD $0x6e60de52 // fmul v18.2d, v18.2d, v0.2d
	WORD $0x0e6169f6 // fcvtn v22.2s, v15.2d
	WORD $0x6eefe46f // fcmgt v15.2d, v3.2d, v15.2d
	WORD $0x6eeae466 // fcmgt v6.2d, v3.2d, v10.2d
	WORD $0x4e6169a4 // fcvtn2 v4.4s, v13.2d
	WORD $0x4e871a67 // uzp1 v7.4s, v19.4s, v7.4s
	WORD $0x6eeee473 // fcmgt v19.2d, v3.2d, v14.2d
	WORD $0x4e901a30 // uzp1 v16.4s, v17.4s, v16.4s
	WORD $0x4e616994 // fcvtn2 v20.4s, v12.2d
	WORD $0x6e78dd11 // fmul v17.2d, v8.2d, v24.2d
	WORD $0x6eebe465 // fcmgt v5.2d, v3.2d, v11.2d
	WORD $0x4e616955 // fcvtn2 v21.4s, v10.2d
	WORD $0x6e78df8a // fmul v10.2d, v28.2d, v24.2d
	WORD $0x4e616976 // fcvtn2 v22.4s, v11.2d
	WORD $0x6e78dfeb // fmul v11.2d, v31.2d, v24.2d
	WORD $0x4e72d532 // fadd v18.2d, v9.2d, v18.2d
	WORD $0x6ea71ee4 // bit v4.16b, v23.16b, v7.16b
	WORD $0x4e861a66 // uzp1 v6.4s, v19.4s, v6.4s
	WORD $0x6e78df4e // fmul v14.2d, v26.2d, v24.2d
	WORD $0x4eb01e07 // mov v7.16b, v16.16b
	WORD $0x4e619a31 // frintm v17.2d, v17.2d
	WORD $0x6e78dfd0 // fmul v16.2d, v30.2d, v24.2d
	WORD $0x4e8519e5 // uzp1 v5.4s, v15.4s, v5.4s
	WORD $0x6e78df73 // fmul v19.2d, v27.2d, v24.2d
	WORD $0x3dc017ec // ldr q12, [sp, #80]
	WORD $0x4e61996b // frintm v11.2d, v11.2d
	WORD $0x6e741ee7 // bsl v7.16b, v23.16b, v20.16b
	WORD $0x6e78dfb4 // fmul v20.2d, v29.2d, v24.2d
	WORD $0x6e751ee6 // bsl v6.16b, v23.16b, v21.16b
	WORD $0x6e60de31 // fmul v17.2d, v17.2d, v0.2d
	WORD $0x4e619a10 // frintm v16.2d, v16.2d
	WORD $0x4eac1d98 // mov v24.16b, v12.16b
	WORD $0x6e761ee5 // bsl v5.16b, v23.16b, v22.16b
	WORD $0x6eb9e496 // fcmgt v22.4s, v4.4s, v25.4s
	WORD $0x4e619957 // frintm v23.2d, v10.2d
	WORD $0x6e60dd6b // fmul v11.2d, v11.2d, v0.2d
	WORD $0x4e619a73 // frintm v19.2d, v19.2d
	WORD $0x4eac1d8d // mov v13.16b, v12.16b
	WORD $0x6eb9e4ef // fcmgt v15.4s, v7.4s, v25.4s
	WORD $0x4e619a94 // frintm v20.2d, v20.2d
	WORD $0x4eac1d81 // mov v1.16b, v12.16b
	WORD $0x4e71d511 // fadd v17.2d, v8.2d, v17.2d
	WORD $0x6e60de10 // fmul v16.2d, v16.2d, v0.2d
	WORD $0x4eac1d95 // mov v21.16b, v12.16b
	WORD $0x4eb61ec9 // mov v9.16b, v22.16b
	WORD $0x4e6199d6 // frintm v22.2d, v14.2d
	WORD $0x6e60def7 // fmul v23.2d, v23.2d, v0.2d
	WORD $0x4e6bd7eb // fadd v11.2d, v31.2d, v11.2d
	WORD $0x6e60de6e // fmul v14.2d, v19.2d, v0.2d
	WORD $0x3dc00fec // ldr q12, [sp, #48]
	WORD $0x4eaf1dea // mov v10.16b, v15.16b
	WORD $0x6e60de94 // fmul v20.2d, v20.2d, v0.2d
	WORD $0x0e616a4f // fcvtn v15.2s, v18.2d
	WORD $0x6e641f29 // bsl v9.16b, v25.16b, v4.16b
	WORD $0x6eb9e4c4 // fcmgt v4.4s, v6.4s, v25.4s
	WORD $0x4e70d7d0 // fadd v16.2d, v30.2d, v16.2d
	WORD $0x4e77d797 // fadd v23.2d, v28.2d, v23.2d
	WORD $0x4eac1d93 // mov v19.16b, v12.16b
	WORD $0x4eac1d9e // mov v30.16b, v12.16b
	WORD $0x6e671f2a // bsl v10.16b, v25.16b, v7.16b
	WORD $0x6eb9e4a7 // fcmgt v7.4s, v5.4s, v25.4s
	WORD $0x4f03f61c // fmov v28.4s, #1.00000000
	WORD $0x4ea41c9f // mov v31.16b, v4.16b
	WORD $0x6e29dd24 // fmul v4.4s, v9.4s, v9.4s
	WORD $0x4ea71ce8 // mov v8.16b, v7.16b
	WORD $0x0e616967 // fcvtn v7.2s, v11.2d
	WORD $0x4eac1d8b // mov v11.16b, v12.16b
	WORD $0x6e661f3f // bsl v31.16b, v25.16b, v6.16b
	WORD $0x4e74d7a6 // fadd v6.2d, v29.2d, v20.2d
	WORD $0x6e2add5d // fmul v29.4s, v10.4s, v10.4s
	WORD $0x6e651f28 // bsl v8.16b, v25.16b, v5.16b
	WORD $0x6e60dec5 // fmul v5.2d, v22.2d, v0.2d
	WORD $0x4e6ed779 // fadd v25.2d, v27.2d, v14.2d
	WORD $0x3dc01be0 // ldr q0, [sp, #96]
	WORD $0x0e616a2e // fcvtn v14.2s, v17.2d
	WORD $0x4e616a07 // fcvtn2 v7.4s, v16.2d
	WORD $0x6e3fdff4 // fmul v20.4s, v31.4s, v31.4s
	WORD $0x0e6168c6 // fcvtn v6.2s, v6.2d
	WORD $0x4eac1d96 // mov v22.16b, v12.16b
	WORD $0x4e3dcc18 // fmla v24.4s, v0.4s, v29.4s
	WORD $0x4e24cc15 // fmla v21.4s, v0.4s, v4.4s
	WORD $0x4f03f60c // fmov v12.4s, #1.00000000
	WORD $0x4e65d745 // fadd v5.2d, v26.2d, v5.2d
	WORD $0x6e28dd1b // fmul v27.4s, v8.4s, v8.4s
	WORD $0x3dc007fa // ldr q26, [sp, #16]
	WORD $0x4e616aee // fcvtn2 v14.4s, v23.2d
	WORD $0x4e616b2f // fcvtn2 v15.4s, v25.2d
	WORD $0x4eba1f50 // mov v16.16b, v26.16b
	WORD $0x4e34cc0d // fmla v13.4s, v0.4s, v20.4s
	WORD $0x4eba1f52 // mov v18.16b, v26.16b
	WORD $0x4eba1f51 // mov v17.16b, v26.16b
	WORD $0x4e38cfb3 // fmla v19.4s, v29.4s, v24.4s
	WORD $0x4e35cc8b // fmla v11.4s, v4.4s, v21.4s
	WORD $0x4e6168a6 // fcvtn2 v6.4s, v5.2d
	WORD $0x4eba1f45 // mov v5.16b, v26.16b
	WORD $0x4e3bcc01 // fmla v1.4s, v0.4s, v27.4s
	WORD $0x3dc00be0 // ldr q0, [sp, #32]
	WORD $0x3dc003fa // ldr q26, [sp]
	WORD $0x4f03f615 // fmov v21.4s, #1.00000000
	WORD $0x4e2dce9e // fmla v30.4s, v20.4s, v13.4s
	WORD $0x4e3bcc12 // fmla v18.4s, v0.4s, v27.4s
	WORD $0x4e34cc05 // fmla v5.4s, v0.4s, v20.4s
	WORD $0x4eba1f57 // mov v23.16b, v26.16b
	WORD $0x4e3dcc10 // fmla v16.4s, v0.4s, v29.4s
	WORD $0x4eba1f58 // mov v24.16b, v26.16b
	WORD $0x4eba1f4d // mov v13.16b, v26.16b
	WORD $0x4e24cc11 // fmla v17.4s, v0.4s, v4.4s
	WORD $0x3dc01fe0 // ldr q0, [sp, #112]
	WORD $0x4e21cf76 // fmla v22.4s, v27.4s, v1.4s
	WORD $0x4eba1f59 // mov v25.16b, v26.16b
	WORD $0x4f000421 // movi v1.4s, #1
	WORD $0x4f03f61a // fmov v26.4s, #1.00000000
	WORD $0x4e32cf77 // fmla v23.4s, v27.4s, v18.4s
	WORD $0x6e33dfb2 // fmul v18.4s, v29.4s, v19.4s
	WORD $0x4e20d4e7 // fadd v7.4s, v7.4s, v0.4s
	WORD $0x4e25ce98 // fmla v24.4s, v20.4s, v5.4s
	WORD $0x4e30cfad // fmla v13.4s, v29.4s, v16.4s
	WORD $0x4e20d4c5 // fadd v5.4s, v6.4s, v0.4s
	WORD $0x4e20d5e6 // fadd v6.4s, v15.4s, v0.4s
	WORD $0x4e20d5d0 // fadd v16.4s, v14.4s, v0.4s
	WORD $0x4f0567e0 // movi v0.4s, #191, lsl #24
	WORD $0x6e2bdc93 // fmul v19.4s, v4.4s, v11.4s
	WORD $0x4e31cc99 // fmla v25.4s, v4.4s, v17.4s
	WORD $0x4e32cd4a // fmla v10.4s, v10.4s, v18.4s
	WORD $0x6e36df72 // fmul v18.4s, v27.4s, v22.4s
	WORD $0x6e3bdf76 // fmul v22.4s, v27.4s, v27.4s
	WORD $0x4e211cf1 // and v17.16b, v7.16b, v1.16b
	WORD $0x4f3e54e7 // shl v7.4s, v7.4s, #30
	WORD $0x4e3bcc1c // fmla v28.4s, v0.4s, v27.4s
	WORD $0x4e24cc15 // fmla v21.4s, v0.4s, v4.4s
	WORD $0x6e24dc84 // fmul v4.4s, v4.4s, v4.4s
	WORD $0x4e33cd29 // fmla v9.4s, v9.4s, v19.4s
	WORD $0x4e211cd3 // and v19.16b, v6.16b, v1.16b
	WORD $0x4e34cc1a // fmla v26.4s, v0.4s, v20.4s
	WORD $0x4e32cd08 // fmla v8.4s, v8.4s, v18.4s
	WORD $0x4e211e12 // and v18.16b, v16.16b, v1.16b
	WORD $0x6e3ede9b // fmul v27.4s, v20.4s, v30.4s
	WORD $0x6e34de94 // fmul v20.4s, v20.4s, v20.4s
	WORD $0x4e3dcc0c // fmla v12.4s, v0.4s, v29.4s
	WORD $0x6e3ddfbd // fmul v29.4s, v29.4s, v29.4s
	WORD $0x4e37cedc // fmla v28.4s, v22.4s, v23.4s
	WORD $0x4e211cb6 // and v22.16b, v5.16b, v1.16b
	WORD $0x6ea0ba31 // neg v17.4s, v17.4s
	WORD $0x4e39cc95 // fmla v21.4s, v4.4s, v25.4s
	WORD $0x6ea0ba44 // neg v4.4s, v18.4s
	WORD $0x6ea0ba73 // neg v19.4s, v19.4s
	WORD $0x4f3e5610 // shl v16.4s, v16.4s, #30
	WORD $0x4e3bcfff // fmla v31.4s, v31.4s, v27.4s
	WORD $0x4f026400 // movi v0.4s, #64, lsl #24
	WORD $0x6ea0bad2 // neg v18.4s, v22.4s
	WORD $0x4e38ce9a // fmla v26.4s, v20.4s, v24.4s
	WORD $0x4e2dcfac // fmla v12.4s, v29.4s, v13.4s
	WORD $0x4eb11e34 // mov v20.16b, v17.16b
	WORD $0x4ea41c96 // mov v22.16b, v4.16b
	WORD $0x4eb31e78 // mov v24.16b, v19.16b
	WORD $0x4f3e54a5 // shl v5.4s, v5.4s, #30
	WORD $0x4f3e54c6 // shl v6.4s, v6.4s, #30
	WORD $0x4eb01e17 // mov v23.16b, v16.16b
	WORD $0x4eb21e59 // mov v25.16b, v18.16b
	WORD $0x4ea71cfb // mov v27.16b, v7.16b
	WORD $0x4ea084e7 // add v7.4s, v7.4s, v0.4s
	WORD $0x6e681f94 // bsl v20.16b, v28.16b, v8.16b
	WORD $0x6e7f1f56 // bsl v22.16b, v26.16b, v31.16b
	WORD $0x6e691eb8 // bsl v24.16b, v21.16b, v9.16b
	WORD $0x6f027417 // bic v23.4s, #64, lsl #24
	WORD $0x4ea084dd // add v29.4s, v6.4s, v0.4s
	WORD $0x6f027406 // bic v6.4s, #64, lsl #24
	WORD $0x6e6a1d99 // bsl v25.16b, v12.16b, v10.16b
	WORD $0x4ea084be // add v30.4s, v5.4s, v0.4s
	WORD $0x6f02741b // bic v27.4s, #64, lsl #24
	WORD $0x4ea08610 // add v16.4s, v16.4s, v0.4s
	WORD $0x6f027405 // bic v5.4s, #64, lsl #24
	WORD $0x6e6c1d52 // bsl v18.16b, v10.16b, v12.16b
	WORD $0x6e7c1d11 // bsl v17.16b, v8.16b, v28.16b
	WORD $0x6e7a1fe4 // bsl v4.16b, v31.16b, v26.16b
	WORD $0x6e751d33 // bsl v19.16b, v9.16b, v21.16b
	WORD $0x6e371ed6 // eor v22.16b, v22.16b, v23.16b
	WORD $0x6e261f06 // eor v6.16b, v24.16b, v6.16b
	WORD $0x6f02741e // bic v30.4s, #64, lsl #24
	WORD $0x6e3b1e94 // eor v20.16b, v20.16b, v27.16b
	WORD $0x6f027407 // bic v7.4s, #64, lsl #24
	WORD $0x6e251f25 // eor v5.16b, v25.16b, v5.16b
	WORD $0x6f027410 // bic v16.4s, #64, lsl #24
	WORD $0x6f02741d // bic v29.4s, #64, lsl #24
	WORD $0xad001956 // stp q22, q6, [x10]
	WORD $0x6e3e1e46 // eor v6.16b, v18.16b, v30.16b
	WORD $0x6e271e27 // eor v7.16b, v17.16b, v7.16b
	WORD $0xad015145 // stp q5, q20, [x10, #32]
	WORD $0x9101014a // add x10, x10, #64
	WORD $0x6e301c84 // eor v4.16b, v4.16b, v16.16b
	WORD $0x6e3d1e65 // eor v5.16b, v19.16b, v29.16b
	WORD $0xad011d66 // stp q6, q7, [x11, #32]
	WORD $0xac821564 // stp q4, q5, [x11], #64
	WORD $0x54ffe061 // b.ne .LBB42_2
	WORD $0x6d4c23e9 // ldp d9, d8, [sp, #192]
	WORD $0x6d4b2beb // ldp d11, d10, [sp, #176]
	WORD $0x6d4a33ed // ldp d13, d12, [sp, #160]
	WORD $0x6d493bef // ldp d15, d14, [sp, #144]
	WORD $0x910343ff // add sp, sp, #208
	// .LBB42_4:
	WORD $0xd65f03c0 // ret

	// softplus:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x54003ecb // b.lt .LBB43_4
	WORD $0x6dbb3bef // stp d15, d14, [sp, #-80]!
	WORD $0x6d0133ed // stp d13, d12, [sp, #16]
	WORD $0x6d022beb // stp d11, d10, [sp, #32]
	WORD $0x6d0323e9 // stp d9, d8, [sp, #48]
	WORD $0xf90023fd // str x29, [sp, #64]
	WORD $0xd10903ff // sub sp, sp, #576
	WORD $0x52a855c9 // mov w9, #1118699520
	WORD $0x52b855ca // mov w10, #-1028784128
	WORD $0x5295476c // mov w12, #43579
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0x52a8560b // mov w11, #1118830592
	WORD $0x72a7f70c // movk w12, #16312, lsl #16
	WORD $0x52a96809 // mov w9, #1262485504
	WORD $0x52b9680a // mov w10, #-884998144
	WORD $0x4f03f60c // fmov v12.4s, #1.00000000
	WORD $0x5297d1cd // mov w13, #48782
	WORD $0x528e400e // mov w14, #29184
	WORD $0xad0c07e0 // stp q0, q1, [sp, #384]
	WORD $0x4e040d61 // dup v1.4s, w11
	WORD $0x4e040d80 // dup v0.4s, w12
	WORD $0x528e400b // mov w11, #29184
	WORD $0x5295546c // mov w12, #43683
	WORD $0x72a6b7ed // movk w13, #13759, lsl #16
	WORD $0x72b7e62b // movk w11, #48945, lsl #16
	WORD $0x72a7d54c // movk w12, #16042, lsl #16
	WORD $0x72a7e62e // movk w14, #16177, lsl #16
	WORD $0xad0b07e0 // stp q0, q1, [sp, #352]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0x5297d1c9 // mov w9, #48782
	WORD $0x5289cf6a // mov w10, #20091
	WORD $0x72b6b7e9 // movk w9, #46527, lsl #16
	WORD $0x72a72a2a // movk w10, #14673, lsl #16
	WORD $0xad0a07e0 // stp q0, q1, [sp, #320]
	WORD $0x4e040d61 // dup v1.4s, w11
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x529438cb // mov w11, #41414
	WORD $0x5290fdc9 // mov w9, #34798
	WORD $0x72a756cb // movk w11, #15030, lsl #16
	WORD $0x72a78109 // movk w9, #15368, lsl #16
	WORD $0xad0907e0 // stp q0, q1, [sp, #288]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d60 // dup v0.4s, w11
	WORD $0x52954f0a // mov w10, #43640
	WORD $0x5295556b // mov w11, #43691
	WORD $0x72a7a54a // movk w10, #15658, lsl #16
	WORD $0x72a7c54b // movk w11, #15914, lsl #16
	WORD $0xad0807e0 // stp q0, q1, [sp, #256]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0x52a84409 // mov w9, #1109393408
	WORD $0x52a9700a // mov w10, #1266679808
	WORD $0xad0707e0 // stp q0, q1, [sp, #224]
	WORD $0x4e040d61 // dup v1.4s, w11
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x529f61a9 // mov w9, #64269
	WORD $0xf940100b // ldr x11, [x0, #32]
	WORD $0x72b81949 // movk w9, #49354, lsl #16
	WORD $0xad0607e0 // stp q0, q1, [sp, #192]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52809e6a // mov w10, #1267
	WORD $0x52943aa9 // mov w9, #41429
	WORD $0x72a7e6aa // movk w10, #16181, lsl #16
	WORD $0x72a7b1a9 // movk w9, #15757, lsl #16
	WORD $0xad0507e0 // stp q0, q1, [sp, #160]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x528e49aa // mov w10, #29261
	WORD $0x5284d6c9 // mov w9, #9910
	WORD $0x72b7be2a // movk w10, #48625, lsl #16
	WORD $0x72a7be69 // movk w9, #15859, lsl #16
	WORD $0xad0407e0 // stp q0, q1, [sp, #128]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52943dc9 // mov w9, #41454
	WORD $0x52962e0a // mov w10, #45424
	WORD $0x72b7bfa9 // movk w9, #48637, lsl #16
	WORD $0x72b7c54a // movk w10, #48682, lsl #16
	WORD $0x4e040d22 // dup v2.4s, w9
	WORD $0x52933069 // mov w9, #39299
	WORD $0xad0307e0 // stp q0, q1, [sp, #96]
	WORD $0x6f01d7e0 // mvni v0.4s, #63, msl #16
	WORD $0x72a7c229 // movk w9, #15889, lsl #16
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x529a5429 // mov w9, #53921
	WORD $0x72a7c989 // movk w9, #15948, lsl #16
	WORD $0x6ea0f800 // fneg v0.4s, v0.4s
	WORD $0xad020be1 // stp q1, q2, [sp, #64]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x529ffeea // mov w10, #65527
	WORD $0x72b7cfea // movk w10, #48767, lsl #16
	WORD $0xad0107e0 // stp q0, q1, [sp, #32]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	WORD $0xad0007e0 // stp q0, q1, [sp]
	// .LBB43_2:
	WORD $0xad41213f // ldp q31, q8, [x9, #32]
	WORD $0x4f0167fd // movi v29.4s, #63, lsl #24
	WORD $0xad40653b // ldp q27, q25, [x9]
	WORD $0x4f0167fe // movi v30.4s, #63, lsl #24
	WORD $0xad4c0be1 // ldp q1, q2, [sp, #384]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x4ea0f900 // fabs v0.4s, v8.4s
	WORD $0x4ea0fbe5 // fabs v5.4s, v31.4s
	WORD $0x3dc057f3 // ldr q19, [sp, #336]
	WORD $0x4ea0fb23 // fabs v3.4s, v25.4s
	WORD $0x4ea0fb64 // fabs v4.4s, v27.4s
	WORD $0xad1023fb // stp q27, q8, [sp, #512]
	WORD $0xad47dbf7 // ldp q23, q22, [sp, #240]
	WORD $0xad1167ff // stp q31, q25, [sp, #544]
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x6ea0f806 // fneg v6.4s, v0.4s
	WORD $0x6ea2e400 // fcmgt v0.4s, v0.4s, v2.4s
	WORD $0x6ea0f8b1 // fneg v17.4s, v5.4s
	WORD $0x6ea0f867 // fneg v7.4s, v3.4s
	WORD $0x6ea2e463 // fcmgt v3.4s, v3.4s, v2.4s
	WORD $0x6ea2e4a5 // fcmgt v5.4s, v5.4s, v2.4s
	WORD $0x6ea0f890 // fneg v16.4s, v4.4s
	WORD $0x6ea2e484 // fcmgt v4.4s, v4.4s, v2.4s
	WORD $0x3dc05fe2 // ldr q2, [sp, #368]
	WORD $0x4eb71ef8 // mov v24.16b, v23.16b
	WORD $0x6e661c20 // bsl v0.16b, v1.16b, v6.16b
	WORD $0x6e671c23 // bsl v3.16b, v1.16b, v7.16b
	WORD $0x6e711c25 // bsl v5.16b, v1.16b, v17.16b
	WORD $0x4eb31e71 // mov v17.16b, v19.16b
	WORD $0x6e701c24 // bsl v4.16b, v1.16b, v16.16b
	WORD $0x6ea2e406 // fcmgt v6.4s, v0.4s, v2.4s
	WORD $0x6ea2e467 // fcmgt v7.4s, v3.4s, v2.4s
	WORD $0x6ea2e4b2 // fcmgt v18.4s, v5.4s, v2.4s
	WORD $0x6ea2e490 // fcmgt v16.4s, v4.4s, v2.4s
	WORD $0x6e601c46 // bsl v6.16b, v2.16b, v0.16b
	WORD $0x4ea71ce0 // mov v0.16b, v7.16b
	WORD $0x4eb31e67 // mov v7.16b, v19.16b
	WORD $0x6eb01c44 // bit v4.16b, v2.16b, v16.16b
	WORD $0x4eb31e70 // mov v16.16b, v19.16b
	WORD $0x6e631c40 // bsl v0.16b, v2.16b, v3.16b
	WORD $0x4eb21e43 // mov v3.16b, v18.16b
	WORD $0x6e651c43 // bsl v3.16b, v2.16b, v5.16b
	WORD $0x3dc05be2 // ldr q2, [sp, #352]
	WORD $0x4eb31e65 // mov v5.16b, v19.16b
	WORD $0x4e26cc51 // fmla v17.4s, v2.4s, v6.4s
	WORD $0x4e20cc50 // fmla v16.4s, v2.4s, v0.4s
	WORD $0x4e24cc47 // fmla v7.4s, v2.4s, v4.4s
	WORD $0x4e23cc45 // fmla v5.4s, v2.4s, v3.4s
	WORD $0x3dc053e2 // ldr q2, [sp, #320]
	WORD $0x4e22d632 // fadd v18.4s, v17.4s, v2.4s
	WORD $0x4e22d613 // fadd v19.4s, v16.4s, v2.4s
	WORD $0x4f375631 // shl v17.4s, v17.4s, #23
	WORD $0x4e22d4f4 // fadd v20.4s, v7.4s, v2.4s
	WORD $0x4f375610 // shl v16.4s, v16.4s, #23
	WORD $0x4f3754e7 // shl v7.4s, v7.4s, #23
	WORD $0x4e22d4b5 // fadd v21.4s, v5.4s, v2.4s
	WORD $0x3dc04fe2 // ldr q2, [sp, #304]
	WORD $0x4f3754a5 // shl v5.4s, v5.4s, #23
	WORD $0x4e32cc46 // fmla v6.4s, v2.4s, v18.4s
	WORD $0x4e33cc40 // fmla v0.4s, v2.4s, v19.4s
	WORD $0x4e34cc44 // fmla v4.4s, v2.4s, v20.4s
	WORD $0x4e35cc43 // fmla v3.4s, v2.4s, v21.4s
	WORD $0x3dc04be2 // ldr q2, [sp, #288]
	WORD $0x4e32cc46 // fmla v6.4s, v2.4s, v18.4s
	WORD $0x4eb61ed2 // mov v18.16b, v22.16b
	WORD $0x4e33cc40 // fmla v0.4s, v2.4s, v19.4s
	WORD $0x4e34cc44 // fmla v4.4s, v2.4s, v20.4s
	WORD $0x4eb61ed3 // mov v19.16b, v22.16b
	WORD $0x4eb61ed4 // mov v20.16b, v22.16b
	WORD $0x4e35cc43 // fmla v3.4s, v2.4s, v21.4s
	WORD $0x3dc047e2 // ldr q2, [sp, #272]
	WORD $0x4eb61ed5 // mov v21.16b, v22.16b
	WORD $0x4eb71ef6 // mov v22.16b, v23.16b
	WORD $0x4e26cc52 // fmla v18.4s, v2.4s, v6.4s
	WORD $0x4e20cc53 // fmla v19.4s, v2.4s, v0.4s
	WORD $0x4e24cc54 // fmla v20.4s, v2.4s, v4.4s
	WORD $0x4e23cc55 // fmla v21.4s, v2.4s, v3.4s
	WORD $0xad468bfc // ldp q28, q2, [sp, #208]
	WORD $0x4e32ccd6 // fmla v22.4s, v6.4s, v18.4s
	WORD $0x4eb71ef2 // mov v18.16b, v23.16b
	WORD $0x4ea21c5a // mov v26.16b, v2.16b
	WORD $0x4e34cc98 // fmla v24.4s, v4.4s, v20.4s
	WORD $0x4ea21c54 // mov v20.16b, v2.16b
	WORD $0x4e33cc12 // fmla v18.4s, v0.4s, v19.4s
	WORD $0x4eb71ef3 // mov v19.16b, v23.16b
	WORD $0x4e36ccda // fmla v26.4s, v6.4s, v22.4s
	WORD $0x4ebc1f96 // mov v22.16b, v28.16b
	WORD $0x4e35cc73 // fmla v19.4s, v3.4s, v21.4s
	WORD $0x4ea21c55 // mov v21.16b, v2.16b
	WORD $0x4e32cc14 // fmla v20.4s, v0.4s, v18.4s
	WORD $0x4ea21c52 // mov v18.16b, v2.16b
	WORD $0x3dc033e2 // ldr q2, [sp, #192]
	WORD $0x4e3accd6 // fmla v22.4s, v6.4s, v26.4s
	WORD $0x4ebc1f9a // mov v26.16b, v28.16b
	WORD $0x4e38cc95 // fmla v21.4s, v4.4s, v24.4s
	WORD $0x4f0167f8 // movi v24.4s, #63, lsl #24
	WORD $0x4e33cc72 // fmla v18.4s, v3.4s, v19.4s
	WORD $0x4ebc1f93 // mov v19.16b, v28.16b
	WORD $0x4e34cc1a // fmla v26.4s, v0.4s, v20.4s
	WORD $0x4f0167f4 // movi v20.4s, #63, lsl #24
	WORD $0x4e35cc9c // fmla v28.4s, v4.4s, v21.4s
	WORD $0x6e26dcd5 // fmul v21.4s, v6.4s, v6.4s
	WORD $0x4e36ccd8 // fmla v24.4s, v6.4s, v22.4s
	WORD $0x4e32cc73 // fmla v19.4s, v3.4s, v18.4s
	WORD $0x6e20dc12 // fmul v18.4s, v0.4s, v0.4s
	WORD $0x6ea2e516 // fcmgt v22.4s, v8.4s, v2.4s
	WORD $0x4e3acc1d // fmla v29.4s, v0.4s, v26.4s
	WORD $0x6e24dc9a // fmul v26.4s, v4.4s, v4.4s
	WORD $0x4e3ccc94 // fmla v20.4s, v4.4s, v28.4s
	WORD $0x6e23dc7c // fmul v28.4s, v3.4s, v3.4s
	WORD $0x4e35cf06 // fmla v6.4s, v24.4s, v21.4s
	WORD $0x4e33cc7e // fmla v30.4s, v3.4s, v19.4s
	WORD $0x6ea2e775 // fcmgt v21.4s, v27.4s, v2.4s
	WORD $0x6ea2e733 // fcmgt v19.4s, v25.4s, v2.4s
	WORD $0x4e32cfa0 // fmla v0.4s, v29.4s, v18.4s
	WORD $0x6ea2e7f8 // fcmgt v24.4s, v31.4s, v2.4s
	WORD $0x6ea8e43d // fcmgt v29.4s, v1.4s, v8.4s
	WORD $0x6eb9e432 // fcmgt v18.4s, v1.4s, v25.4s
	WORD $0x3dc02fe2 // ldr q2, [sp, #176]
	WORD $0x4e3ace84 // fmla v4.4s, v20.4s, v26.4s
	WORD $0x6e205ad4 // mvn v20.16b, v22.16b
	WORD $0x4e2cd4c6 // fadd v6.4s, v6.4s, v12.4s
	WORD $0x4e3ccfc3 // fmla v3.4s, v30.4s, v28.4s
	WORD $0x6ebbe436 // fcmgt v22.4s, v1.4s, v27.4s
	WORD $0x6e205ab5 // mvn v21.16b, v21.16b
	WORD $0x4e2cd400 // fadd v0.4s, v0.4s, v12.4s
	WORD $0x6ebfe43a // fcmgt v26.4s, v1.4s, v31.4s
	WORD $0x6e205a73 // mvn v19.16b, v19.16b
	WORD $0x4e7d1e94 // bic v20.16b, v20.16b, v29.16b
	WORD $0x4f07f61b // fmov v27.4s, #-1.00000000
	WORD $0x4e2cd484 // fadd v4.4s, v4.4s, v12.4s
	WORD $0x4e2cd47c // fadd v28.4s, v3.4s, v12.4s
	WORD $0x4ea68623 // add v3.4s, v17.4s, v6.4s
	WORD $0x6e205b06 // mvn v6.16b, v24.16b
	WORD $0x4ea08600 // add v0.4s, v16.4s, v0.4s
	WORD $0x4e761eb0 // bic v16.16b, v21.16b, v22.16b
	WORD $0x4e721e71 // bic v17.16b, v19.16b, v18.16b
	WORD $0x4ea484e4 // add v4.4s, v7.4s, v4.4s
	WORD $0x4e231e81 // and v1.16b, v20.16b, v3.16b
	WORD $0x4e7a1cc6 // bic v6.16b, v6.16b, v26.16b
	WORD $0x4ebc84a7 // add v7.4s, v5.4s, v28.4s
	WORD $0x4e201e20 // and v0.16b, v17.16b, v0.16b
	WORD $0x4e241e05 // and v5.16b, v16.16b, v4.16b
	WORD $0x4e2cd437 // fadd v23.4s, v1.4s, v12.4s
	WORD $0x4ea11c24 // mov v4.16b, v1.16b
	WORD $0x4e2cd419 // fadd v25.4s, v0.4s, v12.4s
	WORD $0xad0d07e5 // stp q5, q1, [sp, #416]
	WORD $0x4e271cc1 // and v1.16b, v6.16b, v7.16b
	WORD $0x4e2cd4b1 // fadd v17.4s, v5.4s, v12.4s
	WORD $0x6e22df33 // fmul v19.4s, v25.4s, v2.4s
	WORD $0x4e3bd730 // fadd v16.4s, v25.4s, v27.4s
	WORD $0xad0e87e0 // stp q0, q1, [sp, #464]
	WORD $0x4e2cd432 // fadd v18.4s, v1.4s, v12.4s
	WORD $0x4f044401 // movi v1.4s, #128, lsl #16
	WORD $0x6e22dee0 // fmul v0.4s, v23.4s, v2.4s
	WORD $0x6e22de34 // fmul v20.4s, v17.4s, v2.4s
	WORD $0x6eb7e43f // fcmgt v31.4s, v1.4s, v23.4s
	WORD $0x6eb9e436 // fcmgt v22.4s, v1.4s, v25.4s
	WORD $0x6eb1e43d // fcmgt v29.4s, v1.4s, v17.4s
	WORD $0x6eb2e43a // fcmgt v26.4s, v1.4s, v18.4s
	WORD $0x6e22de55 // fmul v21.4s, v18.4s, v2.4s
	WORD $0x3dc02be1 // ldr q1, [sp, #160]
	WORD $0x4f03d7e2 // movi v2.4s, #127, msl #16
	WORD $0x6eff1ee0 // bif v0.16b, v23.16b, v31.16b
	WORD $0x6ef61f33 // bif v19.16b, v25.16b, v22.16b
	WORD $0x6efd1e34 // bif v20.16b, v17.16b, v29.16b
	WORD $0x6efa1e55 // bif v21.16b, v18.16b, v26.16b
	WORD $0x4ea1840a // add v10.4s, v0.4s, v1.4s
	WORD $0x4ea18668 // add v8.4s, v19.4s, v1.4s
	WORD $0x4ea18689 // add v9.4s, v20.4s, v1.4s
	WORD $0x4ea186ad // add v13.4s, v21.4s, v1.4s
	WORD $0x6e31fd81 // fdiv v1.4s, v12.4s, v17.4s
	WORD $0x4e221d40 // and v0.16b, v10.16b, v2.16b
	WORD $0x4e221d13 // and v19.16b, v8.16b, v2.16b
	WORD $0x4e221d34 // and v20.16b, v9.16b, v2.16b
	WORD $0x4e221db5 // and v21.16b, v13.16b, v2.16b
	WORD $0x3dc01fe2 // ldr q2, [sp, #112]
	WORD $0x4f290529 // sshr v9.4s, v9.4s, #23
	WORD $0x4f290508 // sshr v8.4s, v8.4s, #23
	WORD $0x4ea21c4e // mov v14.16b, v2.16b
	WORD $0x4ea21c4b // mov v11.16b, v2.16b
	WORD $0x4e21d929 // scvtf v9.4s, v9.4s
	WORD $0x4e21d908 // scvtf v8.4s, v8.4s
	WORD $0x3d807fe1 // str q1, [sp, #496]
	WORD $0xad440fe1 // ldp q1, q3, [sp, #128]
	WORD $0x4ea38400 // add v0.4s, v0.4s, v3.4s
	WORD $0x4ea38673 // add v19.4s, v19.4s, v3.4s
	WORD $0x4ea3869c // add v28.4s, v20.4s, v3.4s
	WORD $0x4e3bd418 // fadd v24.4s, v0.4s, v27.4s
	WORD $0x4ea386a0 // add v0.4s, v21.4s, v3.4s
	WORD $0x6e37fd83 // fdiv v3.4s, v12.4s, v23.4s
	WORD $0x4e3bd674 // fadd v20.4s, v19.4s, v27.4s
	WORD $0x4ea21c55 // mov v21.16b, v2.16b
	WORD $0x4e3bd79c // fadd v28.4s, v28.4s, v27.4s
	WORD $0x4e3bd41e // fadd v30.4s, v0.4s, v27.4s
	WORD $0x4ea21c40 // mov v0.16b, v2.16b
	WORD $0x3dc01be2 // ldr q2, [sp, #96]
	WORD $0x4e38cc2e // fmla v14.4s, v1.4s, v24.4s
	WORD $0x6e38df07 // fmul v7.4s, v24.4s, v24.4s
	WORD $0x4ea21c4f // mov v15.16b, v2.16b
	WORD $0x4e34cc35 // fmla v21.4s, v1.4s, v20.4s
	WORD $0x4e3ccc20 // fmla v0.4s, v1.4s, v28.4s
	WORD $0x4e3ecc2b // fmla v11.4s, v1.4s, v30.4s
	WORD $0x4e3bd6e1 // fadd v1.4s, v23.4s, v27.4s
	WORD $0x4e2ecf0f // fmla v15.4s, v24.4s, v14.4s
	WORD $0x4ea21c4e // mov v14.16b, v2.16b
	WORD $0x4e35ce8e // fmla v14.4s, v20.4s, v21.4s
	WORD $0x4ea21c55 // mov v21.16b, v2.16b
	WORD $0x4ea1d481 // fsub v1.4s, v4.4s, v1.4s
	WORD $0x3dc007e4 // ldr q4, [sp, #16]
	WORD $0x3d8073e3 // str q3, [sp, #448]
	WORD $0x3dc017e3 // ldr q3, [sp, #80]
	WORD $0x4e20cf95 // fmla v21.4s, v28.4s, v0.4s
	WORD $0x4ea21c40 // mov v0.16b, v2.16b
	WORD $0x4ea31c62 // mov v2.16b, v3.16b
	WORD $0x6e37fc33 // fdiv v19.4s, v1.4s, v23.4s
	WORD $0x4f290541 // sshr v1.4s, v10.4s, #23
	WORD $0x4e2bcfc0 // fmla v0.4s, v30.4s, v11.4s
	WORD $0x4ea31c6b // mov v11.16b, v3.16b
	WORD $0x4e2fcf02 // fmla v2.4s, v24.4s, v15.4s
	WORD $0x4e21d821 // scvtf v1.4s, v1.4s
	WORD $0x4e2ece8b // fmla v11.4s, v20.4s, v14.4s
	WORD $0x4ea31c6e // mov v14.16b, v3.16b
	WORD $0x4e35cf8e // fmla v14.4s, v28.4s, v21.4s
	WORD $0x4ea31c75 // mov v21.16b, v3.16b
	WORD $0x3dc013e3 // ldr q3, [sp, #64]
	WORD $0x4ea31c6f // mov v15.16b, v3.16b
	WORD $0x4ea31c6a // mov v10.16b, v3.16b
	WORD $0x4e20cfd5 // fmla v21.4s, v30.4s, v0.4s
	WORD $0x3dc00fe0 // ldr q0, [sp, #48]
	WORD $0x4e22cf0f // fmla v15.4s, v24.4s, v2.4s
	WORD $0x4ea31c62 // mov v2.16b, v3.16b
	WORD $0x4e2ecf8a // fmla v10.4s, v28.4s, v14.4s
	WORD $0x4e3bd62e // fadd v14.4s, v17.4s, v27.4s
	WORD $0x4e2bce82 // fmla v2.4s, v20.4s, v11.4s
	WORD $0x4ea31c6b // mov v11.16b, v3.16b
	WORD $0x4f01f703 // fmov v3.4s, #24.00000000
	WORD $0x4eaed4ae // fsub v14.4s, v5.4s, v14.4s
	WORD $0x6e34de85 // fmul v5.4s, v20.4s, v20.4s
	WORD $0x4e35cfcb // fmla v11.4s, v30.4s, v21.4s
	WORD $0x4ea01c15 // mov v21.16b, v0.16b
	WORD $0x4e231fff // and v31.16b, v31.16b, v3.16b
	WORD $0x4e231f5a // and v26.16b, v26.16b, v3.16b
	WORD $0x4e231fbd // and v29.16b, v29.16b, v3.16b
	WORD $0x4e231ed6 // and v22.16b, v22.16b, v3.16b
	WORD $0x4e2fcf15 // fmla v21.4s, v24.4s, v15.4s
	WORD $0x4ea01c0f // mov v15.16b, v0.16b
	WORD $0x4ebdd53d // fsub v29.4s, v9.4s, v29.4s
	WORD $0x4eb6d516 // fsub v22.4s, v8.4s, v22.4s
	WORD $0x4e040da8 // dup v8.4s, w13
	WORD $0x4e22ce8f // fmla v15.4s, v20.4s, v2.4s
	WORD $0x4ea01c02 // mov v2.16b, v0.16b
	WORD $0x4e2bcfc0 // fmla v0.4s, v30.4s, v11.4s
	WORD $0x4f2905ab // sshr v11.4s, v13.4s, #23
	WORD $0x4ea41c8d // mov v13.16b, v4.16b
	WORD $0x4e2acf82 // fmla v2.4s, v28.4s, v10.4s
	WORD $0x4ebfd42a // fsub v10.4s, v1.4s, v31.4s
	WORD $0x4ea41c81 // mov v1.16b, v4.16b
	WORD $0x4e21d96b // scvtf v11.4s, v11.4s
	WORD $0x4e2fce8d // fmla v13.4s, v20.4s, v15.4s
	WORD $0x6e31fddf // fdiv v31.4s, v14.4s, v17.4s
	WORD $0x4e040d8e // dup v14.4s, w12
	WORD $0x6e3cdf8f // fmul v15.4s, v28.4s, v28.4s
	WORD $0x4e35cf01 // fmla v1.4s, v24.4s, v21.4s
	WORD $0x4ea41c95 // mov v21.16b, v4.16b
	WORD $0x4ebad57a // fsub v26.4s, v11.4s, v26.4s
	WORD $0x4eae1dc3 // mov v3.16b, v14.16b
	WORD $0x4eae1dc6 // mov v6.16b, v14.16b
	WORD $0x4e22cf95 // fmla v21.4s, v28.4s, v2.4s
	WORD $0x4ea41c82 // mov v2.16b, v4.16b
	WORD $0x3dc003e4 // ldr q4, [sp]
	WORD $0x4ea41c8b // mov v11.16b, v4.16b
	WORD $0x4ea41c89 // mov v9.16b, v4.16b
	WORD $0x4e20cfc2 // fmla v2.4s, v30.4s, v0.4s
	WORD $0x4ea41c80 // mov v0.16b, v4.16b
	WORD $0x4e2dce8b // fmla v11.4s, v20.4s, v13.4s
	WORD $0x4eae1dcd // mov v13.16b, v14.16b
	WORD $0x4e21cf00 // fmla v0.4s, v24.4s, v1.4s
	WORD $0x4ea41c81 // mov v1.16b, v4.16b
	WORD $0x6e3edfc4 // fmul v4.4s, v30.4s, v30.4s
	WORD $0x4e22cfc9 // fmla v9.4s, v30.4s, v2.4s
	WORD $0x6e28df42 // fmul v2.4s, v26.4s, v8.4s
	WORD $0x4e35cf81 // fmla v1.4s, v28.4s, v21.4s
	WORD $0x4e2bce83 // fmla v3.4s, v20.4s, v11.4s
	WORD $0x4f0567eb // movi v11.4s, #191, lsl #24
	WORD $0x4e20cf06 // fmla v6.4s, v24.4s, v0.4s
	WORD $0x6e28dfa0 // fmul v0.4s, v29.4s, v8.4s
	WORD $0x6e32fd95 // fdiv v21.4s, v12.4s, v18.4s
	WORD $0x4e29cfce // fmla v14.4s, v30.4s, v9.4s
	WORD $0x6e2fdf89 // fmul v9.4s, v28.4s, v15.4s
	WORD $0x4e21cf8d // fmla v13.4s, v28.4s, v1.4s
	WORD $0x6e28dd41 // fmul v1.4s, v10.4s, v8.4s
	WORD $0x6e28dec8 // fmul v8.4s, v22.4s, v8.4s
	WORD $0x4e2fcd60 // fmla v0.4s, v11.4s, v15.4s
	WORD $0x4e24cd62 // fmla v2.4s, v11.4s, v4.4s
	WORD $0x6e24dfc4 // fmul v4.4s, v30.4s, v4.4s
	WORD $0x3dc077ef // ldr q15, [sp, #464]
	WORD $0x4e27cd61 // fmla v1.4s, v11.4s, v7.4s
	WORD $0x6e27df07 // fmul v7.4s, v24.4s, v7.4s
	WORD $0x4e25cd68 // fmla v8.4s, v11.4s, v5.4s
	WORD $0x6e25de85 // fmul v5.4s, v20.4s, v5.4s
	WORD $0x4e29cda0 // fmla v0.4s, v13.4s, v9.4s
	WORD $0x6f03d7e9 // mvni v9.4s, #127, msl #16
	WORD $0x4e24cdc2 // fmla v2.4s, v14.4s, v4.4s
	WORD $0x4eb0d5f0 // fsub v16.4s, v15.4s, v16.4s
	WORD $0x4e27ccc1 // fmla v1.4s, v6.4s, v7.4s
	WORD $0x4e3bd646 // fadd v6.4s, v18.4s, v27.4s
	WORD $0x4e25cc68 // fmla v8.4s, v3.4s, v5.4s
	WORD $0x6ea0f923 // fneg v3.4s, v9.4s
	WORD $0x4e040dc5 // dup v5.4s, w14
	WORD $0x4e20d780 // fadd v0.4s, v28.4s, v0.4s
	WORD $0x4e22d7c2 // fadd v2.4s, v30.4s, v2.4s
	WORD $0x6e39fe04 // fdiv v4.4s, v16.4s, v25.4s
	WORD $0x3dc07bfc // ldr q28, [sp, #480]
	WORD $0x4e21d701 // fadd v1.4s, v24.4s, v1.4s
	WORD $0xad5063fb // ldp q27, q24, [sp, #512]
	WORD $0x4e28d687 // fadd v7.4s, v20.4s, v8.4s
	WORD $0x4e23e6f0 // fcmeq v16.4s, v23.4s, v3.4s
	WORD $0x4e23e634 // fcmeq v20.4s, v17.4s, v3.4s
	WORD $0x4e3acca2 // fmla v2.4s, v5.4s, v26.4s
	WORD $0x4e3dcca0 // fmla v0.4s, v5.4s, v29.4s
	WORD $0x4ea6d786 // fsub v6.4s, v28.4s, v6.4s
	WORD $0x4e2acca1 // fmla v1.4s, v5.4s, v10.4s
	WORD $0x4e36cca7 // fmla v7.4s, v5.4s, v22.4s
	WORD $0x4e23e645 // fcmeq v5.4s, v18.4s, v3.4s
	WORD $0x4e23e736 // fcmeq v22.4s, v25.4s, v3.4s
	WORD $0x6eb41c60 // bit v0.16b, v3.16b, v20.16b
	WORD $0x4ea0da34 // fcmeq v20.4s, v17.4s, #0.0
	WORD $0x6ea0ca31 // fcmge v17.4s, v17.4s, #0.0
	WORD $0x6eb01c61 // bit v1.16b, v3.16b, v16.16b
	WORD $0x4ea0daf0 // fcmeq v16.4s, v23.4s, #0.0
	WORD $0x6e32fcc6 // fdiv v6.4s, v6.4s, v18.4s
	WORD $0x6eb61c67 // bit v7.16b, v3.16b, v22.16b
	WORD $0x6ea51c62 // bit v2.16b, v3.16b, v5.16b
	WORD $0x4ea0db23 // fcmeq v3.4s, v25.4s, #0.0
	WORD $0x4ea0da45 // fcmeq v5.4s, v18.4s, #0.0
	WORD $0x6eb41d20 // bit v0.16b, v9.16b, v20.16b
	WORD $0x6ea0cb34 // fcmge v20.4s, v25.4s, #0.0
	WORD $0x6eb01d21 // bit v1.16b, v9.16b, v16.16b
	WORD $0x6ea0caf0 // fcmge v16.4s, v23.4s, #0.0
	WORD $0x4e24e497 // fcmeq v23.4s, v4.4s, v4.4s
	WORD $0x6e671d23 // bsl v3.16b, v9.16b, v7.16b
	WORD $0x6ea0ca47 // fcmge v7.4s, v18.4s, #0.0
	WORD $0x3dc00bf2 // ldr q18, [sp, #32]
	WORD $0x6ea51d22 // bit v2.16b, v9.16b, v5.16b
	WORD $0x6ef11e40 // bif v0.16b, v18.16b, v17.16b
	WORD $0x6ea0db11 // fcmle v17.4s, v24.4s, #0.0
	WORD $0x6ef01e41 // bif v1.16b, v18.16b, v16.16b
	WORD $0x4e33e670 // fcmeq v16.4s, v19.4s, v19.4s
	WORD $0x6ef41e43 // bif v3.16b, v18.16b, v20.16b
	WORD $0x6ee71e42 // bif v2.16b, v18.16b, v7.16b
	WORD $0x6e39fd85 // fdiv v5.4s, v12.4s, v25.4s
	WORD $0x6ea0db72 // fcmle v18.4s, v27.4s, #0.0
	WORD $0xad516bf9 // ldp q25, q26, [sp, #544]
	WORD $0x4e20d7f4 // fadd v20.4s, v31.4s, v0.4s
	WORD $0x4e21d667 // fadd v7.4s, v19.4s, v1.4s
	WORD $0x4e3fe7f3 // fcmeq v19.4s, v31.4s, v31.4s
	WORD $0x4e711f11 // bic v17.16b, v24.16b, v17.16b
	WORD $0x4e23d484 // fadd v4.4s, v4.4s, v3.4s
	WORD $0x6ea0db56 // fcmle v22.4s, v26.4s, #0.0
	WORD $0x6eb01ce1 // bit v1.16b, v7.16b, v16.16b
	WORD $0x4e26e4c7 // fcmeq v7.4s, v6.4s, v6.4s
	WORD $0x4e22d4c6 // fadd v6.4s, v6.4s, v2.4s
	WORD $0x6ea0db30 // fcmle v16.4s, v25.4s, #0.0
	WORD $0x6eb31e80 // bit v0.16b, v20.16b, v19.16b
	WORD $0x6eb71c83 // bit v3.16b, v4.16b, v23.16b
	WORD $0x4e721f64 // bic v4.16b, v27.16b, v18.16b
	WORD $0xad4ddff2 // ldp q18, q23, [sp, #432]
	WORD $0x3dc06bf3 // ldr q19, [sp, #416]
	WORD $0x6ea71cc2 // bit v2.16b, v6.16b, v7.16b
	WORD $0x4e761f46 // bic v6.16b, v26.16b, v22.16b
	WORD $0x4e21d621 // fadd v1.4s, v17.4s, v1.4s
	WORD $0x4e701f27 // bic v7.16b, v25.16b, v16.16b
	WORD $0x4e20d480 // fadd v0.4s, v4.4s, v0.4s
	WORD $0x4ea0cb04 // fcmgt v4.4s, v24.4s, #0.0
	WORD $0x3dc07ff6 // ldr q22, [sp, #496]
	WORD $0x4ea0cb30 // fcmgt v16.4s, v25.4s, #0.0
	WORD $0x6e35df91 // fmul v17.4s, v28.4s, v21.4s
	WORD $0x4e23d4c3 // fadd v3.4s, v6.4s, v3.4s
	WORD $0x4ea0cb66 // fcmgt v6.4s, v27.4s, #0.0
	WORD $0x6e37de52 // fmul v18.4s, v18.4s, v23.4s
	WORD $0x4e22d4e2 // fadd v2.4s, v7.4s, v2.4s
	WORD $0x4ea0cb47 // fcmgt v7.4s, v26.4s, #0.0
	WORD $0x6e36de73 // fmul v19.4s, v19.4s, v22.4s
	WORD $0x6e25ddf4 // fmul v20.4s, v15.4s, v5.4s
	WORD $0x6e711eb0 // bsl v16.16b, v21.16b, v17.16b
	WORD $0xad010542 // stp q2, q1, [x10, #32]
	WORD $0x4ea41c81 // mov v1.16b, v4.16b
	WORD $0xac820d40 // stp q0, q3, [x10], #64
	WORD $0x4ea61cc0 // mov v0.16b, v6.16b
	WORD $0x4ea71ce3 // mov v3.16b, v7.16b
	WORD $0x6e721ee1 // bsl v1.16b, v23.16b, v18.16b
	WORD $0x6e731ec0 // bsl v0.16b, v22.16b, v19.16b
	WORD $0x6e741ca3 // bsl v3.16b, v5.16b, v20.16b
	WORD $0xad010570 // stp q16, q1, [x11, #32]
	WORD $0xac820d60 // stp q0, q3, [x11], #64
	WORD $0x54ffce81 // b.ne .LBB43_2
	WORD $0x910903ff // add sp, sp, #576
	WORD $0x6d4323e9 // ldp d9, d8, [sp, #48]
	WORD $0xf94023fd // ldr x29, [sp, #64]
	WORD $0x6d422beb // ldp d11, d10, [sp, #32]
	WORD $0x6d4133ed // ldp d13, d12, [sp, #16]
	WORD $0x6cc53bef // ldp d15, d14, [sp], #80
	// .LBB43_4:
	WORD $0xd65f03c0 // ret

	// gelu:
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400220b // b.lt .LBB44_4
	WORD $0xd10583ff // sub sp, sp, #352
	WORD $0x6d113bef // stp d15, d14, [sp, #272]
	WORD $0x6d1233ed // stp d13, d12, [sp, #288]
	WORD $0x6d132beb // stp d11, d10, [sp, #304]
	WORD $0x6d1423e9 // stp d9, d8, [sp, #320]
	WORD $0xf900abfd // str x29, [sp, #336]
	WORD $0x52884549 // mov w9, #16938
	WORD $0x5284e26a // mov w10, #10003
	WORD $0x528ba9cb // mov w11, #23886
	WORD $0x72a7e989 // movk w9, #16204, lsl #16
	WORD $0x72a7a6ea // movk w10, #15671, lsl #16
	WORD $0x72a7c12b // movk w11, #15881, lsl #16
	WORD $0x4e040d2d // dup v13.4s, w9
	WORD $0x52954769 // mov w9, #43579
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x72a7f709 // movk w9, #16312, lsl #16
	WORD $0x52a9680a // mov w10, #1262485504
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52b96809 // mov w9, #-884998144
	WORD $0xad0507e0 // stp q0, q1, [sp, #160]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x528e4009 // mov w9, #29184
	WORD $0x5297d1ca // mov w10, #48782
	WORD $0x72b7e629 // movk w9, #48945, lsl #16
	WORD $0x72b6b7ea // movk w10, #46527, lsl #16
	WORD $0xad0407e0 // stp q0, q1, [sp, #128]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x4e040d40 // dup v0.4s, w10
	WORD $0x5289cf69 // mov w9, #20091
	WORD $0x5290fdca // mov w10, #34798
	WORD $0x72a72a29 // movk w9, #14673, lsl #16
	WORD $0x72a7810a // movk w10, #15368, lsl #16
	WORD $0xad0307e0 // stp q0, q1, [sp, #96]
	WORD $0x4e040d21 // dup v1.4s, w9
	WORD $0x529438c9 // mov w9, #41414
	WORD $0x72a756c9 // movk w9, #15030, lsl #16
	WORD $0x3dc01ffb // ldr q27, [sp, #112]
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x52954f09 // mov w9, #43640
	WORD $0x72a7a549 // movk w9, #15658, lsl #16
	WORD $0xad0207e0 // stp q0, q1, [sp, #64]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d20 // dup v0.4s, w9
	WORD $0x5295556a // mov w10, #43691
	WORD $0x3dc017fa // ldr q26, [sp, #80]
	WORD $0x72a7c54a // movk w10, #15914, lsl #16
	WORD $0xad0107e0 // stp q0, q1, [sp, #32]
	WORD $0x4e040d41 // dup v1.4s, w10
	WORD $0x4e040d60 // dup v0.4s, w11
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	WORD $0xf940100b // ldr x11, [x0, #32]
	WORD $0xad0007e0 // stp q0, q1, [sp]
	// .LBB44_2:
	WORD $0xad417d3e // ldp q30, q31, [x9, #32]
	WORD $0x4f03f600 // fmov v0.4s, #1.00000000
	WORD $0x3dc02fe7 // ldr q7, [sp, #176]
	WORD $0xad407129 // ldp q9, q28, [x9]
	WORD $0x4f066405 // movi v5.4s, #192, lsl #24
	WORD $0x4f05f7d1 // fmov v17.4s, #-30.00000000
	WORD $0x3dc023f4 // ldr q20, [sp, #128]
	WORD $0x6e3fdfe2 // fmul v2.4s, v31.4s, v31.4s
	WORD $0x6e2ddfe1 // fmul v1.4s, v31.4s, v13.4s
	WORD $0x6e3edfd0 // fmul v16.4s, v30.4s, v30.4s
	WORD $0x6e2ddd23 // fmul v3.4s, v9.4s, v13.4s
	WORD $0x6e2ddfc6 // fmul v6.4s, v30.4s, v13.4s
	WORD $0x6e3cdf8b // fmul v11.4s, v28.4s, v28.4s
	WORD $0x6e2ddf98 // fmul v24.4s, v28.4s, v13.4s
	WORD $0x3dc01bf9 // ldr q25, [sp, #96]
	WORD $0x4f0167f2 // movi v18.4s, #63, lsl #24
	WORD $0xad40bbef // ldp q15, q14, [sp, #16]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x4e22cce0 // fmla v0.4s, v7.4s, v2.4s
	WORD $0x3d8043e2 // str q2, [sp, #256]
	WORD $0x6e29dd22 // fmul v2.4s, v9.4s, v9.4s
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x6e20dc21 // fmul v1.4s, v1.4s, v0.4s
	WORD $0x4f03f600 // fmov v0.4s, #1.00000000
	WORD $0xad070be1 // stp q1, q2, [sp, #224]
	WORD $0x4ea0f821 // fabs v1.4s, v1.4s
	WORD $0x4e22cce0 // fmla v0.4s, v7.4s, v2.4s
	WORD $0x6e25dc21 // fmul v1.4s, v1.4s, v5.4s
	WORD $0x6e20dc62 // fmul v2.4s, v3.4s, v0.4s
	WORD $0x4f03f600 // fmov v0.4s, #1.00000000
	WORD $0x6ea1e623 // fcmgt v3.4s, v17.4s, v1.4s
	WORD $0x4ea0f844 // fabs v4.4s, v2.4s
	WORD $0x4e30cce0 // fmla v0.4s, v7.4s, v16.4s
	WORD $0xad060bf0 // stp q16, q2, [sp, #192]
	WORD $0xad418bec // ldp q12, q2, [sp, #48]
	WORD $0x4ea31c77 // mov v23.16b, v3.16b
	WORD $0x6e20dcc8 // fmul v8.4s, v6.4s, v0.4s
	WORD $0x4f03f603 // fmov v3.4s, #1.00000000
	WORD $0x4ea21c53 // mov v19.16b, v2.16b
	WORD $0x6e611e37 // bsl v23.16b, v17.16b, v1.16b
	WORD $0x6e25dc81 // fmul v1.4s, v4.4s, v5.4s
	WORD $0xad44f7e4 // ldp q4, q29, [sp, #144]
	WORD $0x4ea0f906 // fabs v6.4s, v8.4s
	WORD $0x4e2bcce3 // fmla v3.4s, v7.4s, v11.4s
	WORD $0x4ea41c95 // mov v21.16b, v4.16b
	WORD $0x6ea1e620 // fcmgt v0.4s, v17.4s, v1.4s
	WORD $0x6e25dcc6 // fmul v6.4s, v6.4s, v5.4s
	WORD $0x6e23df0a // fmul v10.4s, v24.4s, v3.4s
	WORD $0x4e37cfb5 // fmla v21.4s, v29.4s, v23.4s
	WORD $0x6ea01e21 // bit v1.16b, v17.16b, v0.16b
	WORD $0x4ea41c80 // mov v0.16b, v4.16b
	WORD $0x6ea6e623 // fcmgt v3.4s, v17.4s, v6.4s
	WORD $0x4ea0f958 // fabs v24.4s, v10.4s
	WORD $0x4e34d6b6 // fadd v22.4s, v21.4s, v20.4s
	WORD $0x4e21cfa0 // fmla v0.4s, v29.4s, v1.4s
	WORD $0x4e36cf77 // fmla v23.4s, v27.4s, v22.4s
	WORD $0x4e34d407 // fadd v7.4s, v0.4s, v20.4s
	WORD $0x4f375400 // shl v0.4s, v0.4s, #23
	WORD $0x4e36cf37 // fmla v23.4s, v25.4s, v22.4s
	WORD $0x4ea31c76 // mov v22.16b, v3.16b
	WORD $0x6e25df03 // fmul v3.4s, v24.4s, v5.4s
	WORD $0x4e27cf61 // fmla v1.4s, v27.4s, v7.4s
	WORD $0x4eac1d98 // mov v24.16b, v12.16b
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0x6e661e36 // bsl v22.16b, v17.16b, v6.16b
	WORD $0x4ea41c86 // mov v6.16b, v4.16b
	WORD $0x4e37cf53 // fmla v19.4s, v26.4s, v23.4s
	WORD $0x4e27cf21 // fmla v1.4s, v25.4s, v7.4s
	WORD $0x4eae1dc7 // mov v7.16b, v14.16b
	WORD $0x4e36cfa6 // fmla v6.4s, v29.4s, v22.4s
	WORD $0x4e33cef8 // fmla v24.4s, v23.4s, v19.4s
	WORD $0x6ea3e633 // fcmgt v19.4s, v17.4s, v3.4s
	WORD $0x4e21cf45 // fmla v5.4s, v26.4s, v1.4s
	WORD $0x4e34d4d0 // fadd v16.4s, v6.4s, v20.4s
	WORD $0x4e38cee7 // fmla v7.4s, v23.4s, v24.4s
	WORD $0x4eb31e78 // mov v24.16b, v19.16b
	WORD $0x4eaf1df3 // mov v19.16b, v15.16b
	WORD $0x6e631e38 // bsl v24.16b, v17.16b, v3.16b
	WORD $0x4ea41c83 // mov v3.16b, v4.16b
	WORD $0x4e30cf76 // fmla v22.4s, v27.4s, v16.4s
	WORD $0x4e27cef3 // fmla v19.4s, v23.4s, v7.4s
	WORD $0x4eac1d87 // mov v7.16b, v12.16b
	WORD $0x4f3756a4 // shl v4.4s, v21.4s, #23
	WORD $0x4e38cfa3 // fmla v3.4s, v29.4s, v24.4s
	WORD $0x4e25cc27 // fmla v7.4s, v1.4s, v5.4s
	WORD $0x6e37dee5 // fmul v5.4s, v23.4s, v23.4s
	WORD $0x4e30cf36 // fmla v22.4s, v25.4s, v16.4s
	WORD $0x4e33cef2 // fmla v18.4s, v23.4s, v19.4s
	WORD $0x4eae1dd0 // mov v16.16b, v14.16b
	WORD $0x4f03f61d // fmov v29.4s, #1.00000000
	WORD $0x4e34d473 // fadd v19.4s, v3.4s, v20.4s
	WORD $0x4e27cc30 // fmla v16.4s, v1.4s, v7.4s
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0x4f07f614 // fmov v20.4s, #-1.00000000
	WORD $0x4e25ce57 // fmla v23.4s, v18.4s, v5.4s
	WORD $0x4eaf1de5 // mov v5.16b, v15.16b
	WORD $0x4ebd8484 // add v4.4s, v4.4s, v29.4s
	WORD $0x4f0167f2 // movi v18.4s, #63, lsl #24
	WORD $0x4f375463 // shl v3.4s, v3.4s, #23
	WORD $0x4e36cf47 // fmla v7.4s, v26.4s, v22.4s
	WORD $0x4e33cf78 // fmla v24.4s, v27.4s, v19.4s
	WORD $0x4e30cc25 // fmla v5.4s, v1.4s, v16.4s
	WORD $0x4eac1d90 // mov v16.16b, v12.16b
	WORD $0x4e34d491 // fadd v17.4s, v4.4s, v20.4s
	WORD $0x4ebd8463 // add v3.4s, v3.4s, v29.4s
	WORD $0x4e27ced0 // fmla v16.4s, v22.4s, v7.4s
	WORD $0x4ebd8407 // add v7.4s, v0.4s, v29.4s
	WORD $0x4e33cf38 // fmla v24.4s, v25.4s, v19.4s
	WORD $0x4e25cc32 // fmla v18.4s, v1.4s, v5.4s
	WORD $0x4eae1dc5 // mov v5.16b, v14.16b
	WORD $0x4e24cef1 // fmla v17.4s, v23.4s, v4.4s
	WORD $0x6e21dc24 // fmul v4.4s, v1.4s, v1.4s
	WORD $0x4f026413 // movi v19.4s, #64, lsl #24
	WORD $0xad46e7f5 // ldp q21, q25, [sp, #208]
	WORD $0x4e30cec5 // fmla v5.4s, v22.4s, v16.4s
	WORD $0x4e38cf42 // fmla v2.4s, v26.4s, v24.4s
	WORD $0x4e24ce41 // fmla v1.4s, v18.4s, v4.4s
	WORD $0x4eaf1df2 // mov v18.16b, v15.16b
	WORD $0x4e34d4e4 // fadd v4.4s, v7.4s, v20.4s
	WORD $0x4ea0fa20 // fabs v0.4s, v17.4s
	WORD $0x4e33d630 // fadd v16.4s, v17.4s, v19.4s
	WORD $0x4f03f611 // fmov v17.4s, #1.00000000
	WORD $0x4e25ced2 // fmla v18.4s, v22.4s, v5.4s
	WORD $0x4f0167e5 // movi v5.4s, #63, lsl #24
	WORD $0x4e22cf0c // fmla v12.4s, v24.4s, v2.4s
	WORD $0x4e27cc24 // fmla v4.4s, v1.4s, v7.4s
	WORD $0x4f3754c1 // shl v1.4s, v6.4s, #23
	WORD $0x6e36dec6 // fmul v6.4s, v22.4s, v22.4s
	WORD $0x4f0167e7 // movi v7.4s, #63, lsl #24
	WORD $0x6e30fc00 // fdiv v0.4s, v0.4s, v16.4s
	WORD $0x4f0167e2 // movi v2.4s, #63, lsl #24
	WORD $0x4e32cec5 // fmla v5.4s, v22.4s, v18.4s
	WORD $0x4e2ccf0e // fmla v14.4s, v24.4s, v12.4s
	WORD $0x4ebd8421 // add v1.4s, v1.4s, v29.4s
	WORD $0x4ea0f890 // fabs v16.4s, v4.4s
	WORD $0x4e33d484 // fadd v4.4s, v4.4s, v19.4s
	WORD $0x6e22dfd2 // fmul v18.4s, v30.4s, v2.4s
	WORD $0x4e26ccb6 // fmla v22.4s, v5.4s, v6.4s
	WORD $0x4e34d425 // fadd v5.4s, v1.4s, v20.4s
	WORD $0x4e2ecf0f // fmla v15.4s, v24.4s, v14.4s
	WORD $0x4e21cec5 // fmla v5.4s, v22.4s, v1.4s
	WORD $0x6e38df01 // fmul v1.4s, v24.4s, v24.4s
	WORD $0x4e2fcf07 // fmla v7.4s, v24.4s, v15.4s
	WORD $0x6e24fe04 // fdiv v4.4s, v16.4s, v4.4s
	WORD $0x4e34d470 // fadd v16.4s, v3.4s, v20.4s
	WORD $0x4f046414 // movi v20.4s, #128, lsl #24
	WORD $0x4e21ccf8 // fmla v24.4s, v7.4s, v1.4s
	WORD $0x4ea0f8a6 // fabs v6.4s, v5.4s
	WORD $0x4e33d4a5 // fadd v5.4s, v5.4s, v19.4s
	WORD $0x4e341f36 // and v22.16b, v25.16b, v20.16b
	WORD $0x4e341ebe // and v30.16b, v21.16b, v20.16b
	WORD $0x3dc003f5 // ldr q21, [sp]
	WORD $0x3dc033f9 // ldr q25, [sp, #192]
	WORD $0x6e22dd27 // fmul v7.4s, v9.4s, v2.4s
	WORD $0x4e341d17 // and v23.16b, v8.16b, v20.16b
	WORD $0x4e341d49 // and v9.16b, v10.16b, v20.16b
	WORD $0x4f03f60a // fmov v10.4s, #1.00000000
	WORD $0x4e23cf10 // fmla v16.4s, v24.4s, v3.4s
	WORD $0x4f03f618 // fmov v24.4s, #1.00000000
	WORD $0x4ea01ec0 // orr v0.16b, v22.16b, v0.16b
	WORD $0x6e2ddce8 // fmul v8.4s, v7.4s, v13.4s
	WORD $0x6e25fcc5 // fdiv v5.4s, v6.4s, v5.4s
	WORD $0x4f03f606 // fmov v6.4s, #1.00000000
	WORD $0x4ea0cc0a // fmls v10.4s, v0.4s, v0.4s
	WORD $0x4ea0fa01 // fabs v1.4s, v16.4s
	WORD $0x4e33d603 // fadd v3.4s, v16.4s, v19.4s
	WORD $0x4f03f610 // fmov v16.4s, #1.00000000
	WORD $0x6e22dff3 // fmul v19.4s, v31.4s, v2.4s
	WORD $0x4e3dd41f // fadd v31.4s, v0.4s, v29.4s
	WORD $0x4ea41fc4 // orr v4.16b, v30.16b, v4.16b
	WORD $0x4f03f61e // fmov v30.4s, #1.00000000
	WORD $0x4e39cea6 // fmla v6.4s, v21.4s, v25.4s
	WORD $0xad47e7f4 // ldp q20, q25, [sp, #240]
	WORD $0x4e2bceb0 // fmla v16.4s, v21.4s, v11.4s
	WORD $0x4f03f60b // fmov v11.4s, #1.00000000
	WORD $0x6e2dde76 // fmul v22.4s, v19.4s, v13.4s
	WORD $0x4e39ceb1 // fmla v17.4s, v21.4s, v25.4s
	WORD $0x4e34ceb8 // fmla v24.4s, v21.4s, v20.4s
	WORD $0x4ea4cc8b // fmls v11.4s, v4.4s, v4.4s
	WORD $0x6e23fc23 // fdiv v3.4s, v1.4s, v3.4s
	WORD $0x6e22df81 // fmul v1.4s, v28.4s, v2.4s
	WORD $0x6e31ded1 // fmul v17.4s, v22.4s, v17.4s
	WORD $0x6e38dd18 // fmul v24.4s, v8.4s, v24.4s
	WORD $0x4ea51ee5 // orr v5.16b, v23.16b, v5.16b
	WORD $0x6e2dde57 // fmul v23.4s, v18.4s, v13.4s
	WORD $0x6e2ddc3c // fmul v28.4s, v1.4s, v13.4s
	WORD $0x4ea5ccbe // fmls v30.4s, v5.4s, v5.4s
	WORD $0x6e26dee6 // fmul v6.4s, v23.4s, v6.4s
	WORD $0x4e3dd497 // fadd v23.4s, v4.4s, v29.4s
	WORD $0x6e30df90 // fmul v16.4s, v28.4s, v16.4s
	WORD $0x4f03f61c // fmov v28.4s, #1.00000000
	WORD $0x6e37dce0 // fmul v0.4s, v7.4s, v23.4s
	WORD $0x6e22dfe7 // fmul v7.4s, v31.4s, v2.4s
	WORD $0x6e22dee4 // fmul v4.4s, v23.4s, v2.4s
	WORD $0x4ea31d23 // orr v3.16b, v9.16b, v3.16b
	WORD $0x4e3dd4a9 // fadd v9.4s, v5.4s, v29.4s
	WORD $0x6e3fde65 // fmul v5.4s, v19.4s, v31.4s
	WORD $0x4e31cd47 // fmla v7.4s, v10.4s, v17.4s
	WORD $0x4e38cd64 // fmla v4.4s, v11.4s, v24.4s
	WORD $0x4e3dd476 // fadd v22.4s, v3.4s, v29.4s
	WORD $0x4ea3cc7c // fmls v28.4s, v3.4s, v3.4s
	WORD $0x6e22dd33 // fmul v19.4s, v9.4s, v2.4s
	WORD $0x6e29de43 // fmul v3.4s, v18.4s, v9.4s
	WORD $0x6e22ded2 // fmul v18.4s, v22.4s, v2.4s
	WORD $0x6e36dc21 // fmul v1.4s, v1.4s, v22.4s
	WORD $0x4e26cfd3 // fmla v19.4s, v30.4s, v6.4s
	WORD $0xad011543 // stp q3, q5, [x10, #32]
	WORD $0x4e30cf92 // fmla v18.4s, v28.4s, v16.4s
	WORD $0xac820540 // stp q0, q1, [x10], #64
	WORD $0xad011d73 // stp q19, q7, [x11, #32]
	WORD $0xac824964 // stp q4, q18, [x11], #64
	WORD $0x54ffe5a1 // b.ne .LBB44_2
	WORD $0x6d5423e9 // ldp d9, d8, [sp, #320]
	WORD $0xf940abfd // ldr x29, [sp, #336]
	WORD $0x6d532beb // ldp d11, d10, [sp, #304]
	WORD $0x6d5233ed // ldp d13, d12, [sp, #288]
	WORD $0x6d513bef // ldp d15, d14, [sp, #272]
	WORD $0x910583ff // add sp, sp, #352
	// .LBB44_4:
	WORD $0xd65f03c0 // ret

	// product:
	WORD $0xd10703ff // sub sp, sp, #448
	WORD $0x6d123bef // stp d15, d14, [sp, #288]
	WORD $0x6d1333ed // stp d13, d12, [sp, #304]
	WORD $0x6d142beb // stp d11, d10, [sp, #320]
	WORD $0x6d1523e9 // stp d9, d8, [sp, #336]
	WORD $0xf900b3fd // str x29, [sp, #352]
	WORD $0xa9176ffe // stp x30, x27, [sp, #368]
	WORD $0xa91867fa // stp x26, x25, [sp, #384]
	WORD $0xa9195ff8 // stp x24, x23, [sp, #400]
	WORD $0xa91a57f6 // stp x22, x21, [sp, #416]
	WORD $0xa91b4ff4 // stp x20, x19, [sp, #432]
	WORD $0x2947200a // ldp w10, w8, [x0, #56]
	WORD $0x34000148 // cbz w8, .LBB45_4
	WORD $0x7100091f // cmp w8, #2
	WORD $0x540001e1 // b.ne .LBB45_6
	WORD $0x7100015f // cmp w10, #0
	WORD $0x540002ad // b.le .LBB45_8
	WORD $0xf9401809 // ldr x9, [x0, #48]
	WORD $0x9b01a928 // msub x8, x9, x1, x10
	WORD $0xeb09011f // cmp x8, x9
	WORD $0x9a89b108 // csel x8, x8, x9, lt
	WORD $0x14000012 // b .LBB45_9
	// .LBB45_4:
	WORD $0x7100015f // cmp w10, #0
	WORD $0x54004d4d // b.le .LBB45_49
	WORD $0xf9401809 // ldr x9, [x0, #48]
	WORD $0x9b01a928 // msub x8, x9, x1, x10
	WORD $0xeb09011f // cmp x8, x9
	WORD $0x9a89b108 // csel x8, x8, x9, lt
	WORD $0x14000267 // b .LBB45_50
	// .LBB45_6:
	WORD $0x7100015f // cmp w10, #0
	WORD $0x5400bc0d // b.le .LBB45_98
	WORD $0xf9401808 // ldr x8, [x0, #48]
	WORD $0x9b01a909 // msub x9, x8, x1, x10
	WORD $0xeb08013f // cmp x9, x8
	WORD $0x9a88b129 // csel x9, x9, x8, lt
	WORD $0xf900b7e9 // str x9, [sp, #360]
	WORD $0x140005dc // b .LBB45_99
	// .LBB45_8:
	WORD $0xf9401809 // ldr x9, [x0, #48]
	WORD $0xaa0903e8 // mov x8, x9
	// .LBB45_9:
	WORD $0xf940140b // ldr x11, [x0, #40]
	WORD $0x928000aa // mov x10, #-6
	WORD $0xa945b40e // ldp x14, x13, [x0, #88]
	WORD $0xd100056c // sub x12, x11, #1
	WORD $0x9b0a358a // madd x10, x12, x10, x13
	WORD $0xf90083ee // str x14, [sp, #256]
	WORD $0xf100115f // cmp x10, #4
	WORD $0xf9008bea // str x10, [sp, #272]
	WORD $0x9a8cc16b // csel x11, x11, x12, gt
	WORD $0xf10005df // cmp x14, #1
	WORD $0x5401374b // b.lt .LBB45_148
	WORD $0x9b0d7d29 // mul x9, x9, x13
	WORD $0x8b0b0571 // add x17, x11, x11, lsl #1
	WORD $0x5280002a // mov w10, #1
	WORD $0xa941bc0e // ldp x14, x15, [x0, #24]
	WORD $0xaa1f03ec // mov x12, xzr
	WORD $0xb37ffa2a // bfi x10, x17, #1, #63
	WORD $0xd37df230 // lsl x16, x17, #3
	WORD $0xa9408803 // ldp x3, x2, [x0, #8]
	WORD $0xf900b7ea // str x10, [sp, #360]
	WORD $0x8b1001e4 // add x4, x15, x16
	WORD $0xf9007be9 // str x9, [sp, #240]
	WORD $0xd37ffa29 // lsl x9, x17, #1
	WORD $0x9100092a // add x10, x9, #2
	WORD $0xa90da7ea // stp x10, x9, [sp, #216]
	WORD $0x91000d29 // add x9, x9, #3
	WORD $0xf9006be9 // str x9, [sp, #208]
	WORD $0x14000007 // b .LBB45_12
	// .LBB45_11:
	WORD $0xf9407be9 // ldr x9, [sp, #240]
	WORD $0x9100058c // add x12, x12, #1
	WORD $0x8b091863 // add x3, x3, x9, lsl #6
	WORD $0xf94083e9 // ldr x9, [sp, #256]
	WORD $0xeb09019f // cmp x12, x9
	WORD $0x54013460 // b.eq .LBB45_148
	// .LBB45_12:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x5400248b // b.lt .LBB45_25
	WORD $0xaa1f03e7 // mov x7, xzr
	WORD $0x14000004 // b .LBB45_15
	// .LBB45_14:
	WORD $0x910004e7 // add x7, x7, #1
	WORD $0xeb0b00ff // cmp x7, x11
	WORD $0x540023e0 // b.eq .LBB45_25
	// .LBB45_15:
	WORD $0xf100051f // cmp x8, #1
	WORD $0x54ffff8b // b.lt .LBB45_14
	WORD $0x8b0704e9 // add x9, x7, x7, lsl #1
	WORD $0xf9401805 // ldr x5, [x0, #48]
	WORD $0x52800035 // mov w21, #1
	WORD $0xf9402814 // ldr x20, [x0, #80]
	WORD $0xaa1f03f3 // mov x19, xzr
	WORD $0xd37ff926 // lsl x6, x9, #1
	WORD $0xd37df12d // lsl x13, x9, #3
	WORD $0xb37ff935 // bfi x21, x9, #1, #63
	WORD $0x9b0c7e81 // mul x1, x20, x12
	WORD $0x910008c9 // add x9, x6, #2
	WORD $0x8b0d01fe // add x30, x15, x13
	WORD $0x9b097cb8 // mul x24, x5, x9
	WORD $0x91000cc9 // add x9, x6, #3
	WORD $0x9b097cb9 // mul x25, x5, x9
	WORD $0x910010c9 // add x9, x6, #4
	WORD $0x9b097cba // mul x26, x5, x9
	WORD $0x910014c9 // add x9, x6, #5
	WORD $0x9b1439aa // madd x10, x13, x20, x14
	WORD $0x9b067cb6 // mul x22, x5, x6
	WORD $0x9b157cb7 // mul x23, x5, x21
	WORD $0x9b097cbb // mul x27, x5, x9
	WORD $0xf9403409 // ldr x9, [x0, #104]
	WORD $0x8b010926 // add x6, x9, x1, lsl #2
	WORD $0x14000017 // b .LBB45_18
	// .LBB45_17:
	WORD $0x8b131869 // add x9, x3, x19, lsl #6
	WORD $0x91000673 // add x19, x19, #1
	WORD $0xeb08027f // cmp x19, x8
	WORD $0x8b16192d // add x13, x9, x22, lsl #6
	WORD $0x8b171931 // add x17, x9, x23, lsl #6
	WORD $0xad007db0 // stp q16, q31, [x13]
	WORD $0xad0179bd // stp q29, q30, [x13, #32]
	WORD $0x8b18192d // add x13, x9, x24, lsl #6
	WORD $0xad006e25 // stp q5, q27, [x17]
	WORD $0xad01723a // stp q26, q28, [x17, #32]
	WORD $0x8b191931 // add x17, x9, x25, lsl #6
	WORD $0xad0061a2 // stp q2, q24, [x13]
	WORD $0xad0165b7 // stp q23, q25, [x13, #32]
	WORD $0x8b1a192d // add x13, x9, x26, lsl #6
	WORD $0x8b1b1929 // add x9, x9, x27, lsl #6
	WORD $0xad005623 // stp q3, q21, [x17]
	WORD $0xad015a34 // stp q20, q22, [x17, #32]
	WORD $0xad0049a1 // stp q1, q18, [x13]
	WORD $0xad014db1 // stp q17, q19, [x13, #32]
	WORD $0xad001120 // stp q0, q4, [x9]
	WORD $0xad011d26 // stp q6, q7, [x9, #32]
	WORD $0x54fff9c0 // b.eq .LBB45_14
	// .LBB45_18:
	WORD $0xaa1e03e9 // mov x9, x30
	WORD $0x910023cd // add x13, x30, #8
	WORD $0x910053c1 // add x1, x30, #20
	WORD $0x4ddfc930 // ld1r { v16.4s }, [x9], #4
	WORD $0x4d40c925 // ld1r { v5.4s }, [x9]
	WORD $0x4d40c9a2 // ld1r { v2.4s }, [x13]
	WORD $0x910033c9 // add x9, x30, #12
	WORD $0x910043cd // add x13, x30, #16
	WORD $0x4d40c923 // ld1r { v3.4s }, [x9]
	WORD $0x4d40c9a1 // ld1r { v1.4s }, [x13]
	WORD $0x4d40c820 // ld1r { v0.4s }, [x1]
	WORD $0x8b131845 // add x5, x2, x19, lsl #6
	WORD $0xf100129f // cmp x20, #4
	WORD $0x5400032a // b.ge .LBB45_20
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4ea01c06 // mov v6.16b, v0.16b
	WORD $0xaa1f03e9 // mov x9, xzr
	WORD $0x4ea01c07 // mov v7.16b, v0.16b
	WORD $0x4ea11c32 // mov v18.16b, v1.16b
	WORD $0xaa0603fd // mov x29, x6
	WORD $0x4ea11c31 // mov v17.16b, v1.16b
	WORD $0x4ea11c33 // mov v19.16b, v1.16b
	WORD $0xaa0a03f1 // mov x17, x10
	WORD $0x4ea31c75 // mov v21.16b, v3.16b
	WORD $0x4ea31c74 // mov v20.16b, v3.16b
	WORD $0x4ea31c76 // mov v22.16b, v3.16b
	WORD $0x4ea21c58 // mov v24.16b, v2.16b
	WORD $0x4ea21c57 // mov v23.16b, v2.16b
	WORD $0x4ea21c59 // mov v25.16b, v2.16b
	WORD $0x4ea51cbb // mov v27.16b, v5.16b
	WORD $0x4ea51cba // mov v26.16b, v5.16b
	WORD $0x4ea51cbc // mov v28.16b, v5.16b
	WORD $0x4eb01e1f // mov v31.16b, v16.16b
	WORD $0x4eb01e1d // mov v29.16b, v16.16b
	WORD $0x4eb01e1e // mov v30.16b, v16.16b
	WORD $0xeb09028d // subs x13, x20, x9
	WORD $0x54fff8cd // b.le .LBB45_17
	WORD $0x140000a2 // b .LBB45_23
	// .LBB45_20:
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4ea01c06 // mov v6.16b, v0.16b
	WORD $0xf9401801 // ldr x1, [x0, #48]
	WORD $0x4ea01c07 // mov v7.16b, v0.16b
	WORD $0x4ea11c32 // mov v18.16b, v1.16b
	WORD $0x5280008d // mov w13, #4
	WORD $0x4ea11c31 // mov v17.16b, v1.16b
	WORD $0x4ea11c33 // mov v19.16b, v1.16b
	WORD $0xaa0a03f1 // mov x17, x10
	WORD $0x4ea31c75 // mov v21.16b, v3.16b
	WORD $0x4ea31c74 // mov v20.16b, v3.16b
	WORD $0xaa0603fd // mov x29, x6
	WORD $0x4ea31c76 // mov v22.16b, v3.16b
	WORD $0x4ea21c58 // mov v24.16b, v2.16b
	WORD $0x4ea21c57 // mov v23.16b, v2.16b
	WORD $0x4ea21c59 // mov v25.16b, v2.16b
	WORD $0x4ea51cbb // mov v27.16b, v5.16b
	WORD $0x4ea51cba // mov v26.16b, v5.16b
	WORD $0x4ea51cbc // mov v28.16b, v5.16b
	WORD $0x4eb01e1f // mov v31.16b, v16.16b
	WORD $0x4eb01e1d // mov v29.16b, v16.16b
	WORD $0x4eb01e1e // mov v30.16b, v16.16b
	// .LBB45_21:
	WORD $0xf9840220 // prfm pldl1keep, [x17, #2048]
	WORD $0xf9842220 // prfm pldl1keep, [x17, #2112]
	WORD $0xaa1103f5 // mov x21, x17
	WORD $0xb98003a9 // ldrsw x9, [x29]
	WORD $0x910011ad // add x13, x13, #4
	WORD $0xeb1401bf // cmp x13, x20
	WORD $0x9b097c29 // mul x9, x1, x9
	WORD $0x8b0918a9 // add x9, x5, x9, lsl #6
	WORD $0xad412129 // ldp q9, q8, [x9, #32]
	WORD $0xad40292b // ldp q11, q10, [x9]
	WORD $0x4ddfcaac // ld1r { v12.4s }, [x21], #4
	WORD $0xbd4002ad // ldr s13, [x21]
	WORD $0x6940d7a9 // ldpsw x9, x21, [x29, #4]
	WORD $0x4f8d1165 // fmla v5.4s, v11.4s, v13.s[0]
	WORD $0x4f8d115b // fmla v27.4s, v10.4s, v13.s[0]
	WORD $0x4f8d113a // fmla v26.4s, v9.4s, v13.s[0]
	WORD $0x4f8d111c // fmla v28.4s, v8.4s, v13.s[0]
	WORD $0x9b097c29 // mul x9, x1, x9
	WORD $0x2d41362e // ldp s14, s13, [x17, #8]
	WORD $0x4e2ccd3d // fmla v29.4s, v9.4s, v12.4s
	WORD $0x4e2ccd1e // fmla v30.4s, v8.4s, v12.4s
	WORD $0x4e2ccd70 // fmla v16.4s, v11.4s, v12.4s
	WORD $0x4e2ccd5f // fmla v31.4s, v10.4s, v12.4s
	WORD $0x4f8e1162 // fmla v2.4s, v11.4s, v14.s[0]
	WORD $0x4f8e1158 // fmla v24.4s, v10.4s, v14.s[0]
	WORD $0x4f8e1137 // fmla v23.4s, v9.4s, v14.s[0]
	WORD $0x4f8e1119 // fmla v25.4s, v8.4s, v14.s[0]
	WORD $0x4f8d1163 // fmla v3.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1155 // fmla v21.4s, v10.4s, v13.s[0]
	WORD $0x8b0918a9 // add x9, x5, x9, lsl #6
	WORD $0x4f8d1134 // fmla v20.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1116 // fmla v22.4s, v8.4s, v13.s[0]
	WORD $0x2d42362e // ldp s14, s13, [x17, #16]
	WORD $0x4f8e1161 // fmla v1.4s, v11.4s, v14.s[0]
	WORD $0x4f8e1152 // fmla v18.4s, v10.4s, v14.s[0]
	WORD $0x4f8e1131 // fmla v17.4s, v9.4s, v14.s[0]
	WORD $0x4f8e1113 // fmla v19.4s, v8.4s, v14.s[0]
	WORD $0x4f8d1160 // fmla v0.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1144 // fmla v4.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1126 // fmla v6.4s, v9.4s, v13.s[0]
	WORD $0xad412929 // ldp q9, q10, [x9, #32]
	WORD $0xad402d2c // ldp q12, q11, [x9]
	WORD $0x4f8d1107 // fmla v7.4s, v8.4s, v13.s[0]
	WORD $0x2d43222e // ldp s14, s8, [x17, #24]
	WORD $0x9b157c29 // mul x9, x1, x21
	WORD $0x4f8e115e // fmla v30.4s, v10.4s, v14.s[0]
	WORD $0x4f8e113d // fmla v29.4s, v9.4s, v14.s[0]
	WORD $0x4f8e117f // fmla v31.4s, v11.4s, v14.s[0]
	WORD $0x4f8e1190 // fmla v16.4s, v12.4s, v14.s[0]
	WORD $0x2d443a2d // ldp s13, s14, [x17, #32]
	WORD $0x4f88115c // fmla v28.4s, v10.4s, v8.s[0]
	WORD $0x4f88113a // fmla v26.4s, v9.4s, v8.s[0]
	WORD $0x4f88117b // fmla v27.4s, v11.4s, v8.s[0]
	WORD $0x8b0918a9 // add x9, x5, x9, lsl #6
	WORD $0x4f881185 // fmla v5.4s, v12.4s, v8.s[0]
	WORD $0x4f8d1159 // fmla v25.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1137 // fmla v23.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1178 // fmla v24.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1182 // fmla v2.4s, v12.4s, v13.s[0]
	WORD $0x2d453628 // ldp s8, s13, [x17, #40]
	WORD $0x4f8e1156 // fmla v22.4s, v10.4s, v14.s[0]
	WORD $0x4f8e1134 // fmla v20.4s, v9.4s, v14.s[0]
	WORD $0x4f8e1175 // fmla v21.4s, v11.4s, v14.s[0]
	WORD $0x4f8e1183 // fmla v3.4s, v12.4s, v14.s[0]
	WORD $0x4f881153 // fmla v19.4s, v10.4s, v8.s[0]
	WORD $0x4f881131 // fmla v17.4s, v9.4s, v8.s[0]
	WORD $0x4f881172 // fmla v18.4s, v11.4s, v8.s[0]
	WORD $0x4f881181 // fmla v1.4s, v12.4s, v8.s[0]
	WORD $0x4f8d1147 // fmla v7.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1126 // fmla v6.4s, v9.4s, v13.s[0]
	WORD $0xad40252a // ldp q10, q9, [x9]
	WORD $0x4f8d1164 // fmla v4.4s, v11.4s, v13.s[0]
	WORD $0xad41212b // ldp q11, q8, [x9, #32]
	WORD $0x4f8d1180 // fmla v0.4s, v12.4s, v13.s[0]
	WORD $0x2d46322e // ldp s14, s12, [x17, #48]
	WORD $0xb9800fa9 // ldrsw x9, [x29, #12]
	WORD $0x910043bd // add x29, x29, #16
	WORD $0x9b097c29 // mul x9, x1, x9
	WORD $0x4f8c1145 // fmla v5.4s, v10.4s, v12.s[0]
	WORD $0x4f8c113b // fmla v27.4s, v9.4s, v12.s[0]
	WORD $0x4f8c117a // fmla v26.4s, v11.4s, v12.s[0]
	WORD $0x4f8c111c // fmla v28.4s, v8.4s, v12.s[0]
	WORD $0x2d47322d // ldp s13, s12, [x17, #56]
	WORD $0x4f8e1150 // fmla v16.4s, v10.4s, v14.s[0]
	WORD $0x4f8e113f // fmla v31.4s, v9.4s, v14.s[0]
	WORD $0x4f8e117d // fmla v29.4s, v11.4s, v14.s[0]
	WORD $0x8b0918a9 // add x9, x5, x9, lsl #6
	WORD $0x4f8e111e // fmla v30.4s, v8.4s, v14.s[0]
	WORD $0x4f8d1142 // fmla v2.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1138 // fmla v24.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1177 // fmla v23.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1119 // fmla v25.4s, v8.4s, v13.s[0]
	WORD $0x4f8c1143 // fmla v3.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1135 // fmla v21.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1174 // fmla v20.4s, v11.4s, v12.s[0]
	WORD $0x4f8c1116 // fmla v22.4s, v8.4s, v12.s[0]
	WORD $0x2d48322d // ldp s13, s12, [x17, #64]
	WORD $0x4f8d1141 // fmla v1.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1132 // fmla v18.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1171 // fmla v17.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1113 // fmla v19.4s, v8.4s, v13.s[0]
	WORD $0x4f8c1140 // fmla v0.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1124 // fmla v4.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1166 // fmla v6.4s, v11.4s, v12.s[0]
	WORD $0xad412d29 // ldp q9, q11, [x9, #32]
	WORD $0x4f8c1107 // fmla v7.4s, v8.4s, v12.s[0]
	WORD $0xad402928 // ldp q8, q10, [x9]
	WORD $0x2d49322d // ldp s13, s12, [x17, #72]
	WORD $0x4f8d117e // fmla v30.4s, v11.4s, v13.s[0]
	WORD $0x4f8d113d // fmla v29.4s, v9.4s, v13.s[0]
	WORD $0x4f8d115f // fmla v31.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1110 // fmla v16.4s, v8.4s, v13.s[0]
	WORD $0x4f8c117c // fmla v28.4s, v11.4s, v12.s[0]
	WORD $0x4f8c113a // fmla v26.4s, v9.4s, v12.s[0]
	WORD $0x4f8c115b // fmla v27.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1105 // fmla v5.4s, v8.4s, v12.s[0]
	WORD $0x2d4a322d // ldp s13, s12, [x17, #80]
	WORD $0x4f8d1179 // fmla v25.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1137 // fmla v23.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1158 // fmla v24.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1102 // fmla v2.4s, v8.4s, v13.s[0]
	WORD $0x4f8c1176 // fmla v22.4s, v11.4s, v12.s[0]
	WORD $0x4f8c1134 // fmla v20.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1155 // fmla v21.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1103 // fmla v3.4s, v8.4s, v12.s[0]
	WORD $0x2d4b322d // ldp s13, s12, [x17, #88]
	WORD $0x91018231 // add x17, x17, #96
	WORD $0x4f8d1173 // fmla v19.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1131 // fmla v17.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1152 // fmla v18.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1101 // fmla v1.4s, v8.4s, v13.s[0]
	WORD $0x4f8c1167 // fmla v7.4s, v11.4s, v12.s[0]
	WORD $0x4f8c1126 // fmla v6.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1144 // fmla v4.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1100 // fmla v0.4s, v8.4s, v12.s[0]
	WORD $0x54ffef2d // b.le .LBB45_21
	WORD $0x927ef689 // and x9, x20, #0xfffffffffffffffc
	WORD $0xeb09028d // subs x13, x20, x9
	WORD $0x54ffe48d // b.le .LBB45_17
	// .LBB45_23:
	WORD $0xf9401801 // ldr x1, [x0, #48]
	// .LBB45_24:
	WORD $0xb88047a9 // ldrsw x9, [x29], #4
	WORD $0xf10005ad // subs x13, x13, #1
	WORD $0x9b097c29 // mul x9, x1, x9
	WORD $0x8b0918a9 // add x9, x5, x9, lsl #6
	WORD $0xad402528 // ldp q8, q9, [x9]
	WORD $0xad41312a // ldp q10, q12, [x9, #32]
	WORD $0xaa1103e9 // mov x9, x17
	WORD $0x4ddfc92b // ld1r { v11.4s }, [x9], #4
	WORD $0xbd40012d // ldr s13, [x9]
	WORD $0x4f8d119c // fmla v28.4s, v12.4s, v13.s[0]
	WORD $0x4f8d115a // fmla v26.4s, v10.4s, v13.s[0]
	WORD $0x4f8d113b // fmla v27.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1105 // fmla v5.4s, v8.4s, v13.s[0]
	WORD $0x2d41362e // ldp s14, s13, [x17, #8]
	WORD $0x4e2bcd9e // fmla v30.4s, v12.4s, v11.4s
	WORD $0x4e2bcd5d // fmla v29.4s, v10.4s, v11.4s
	WORD $0x4e2bcd3f // fmla v31.4s, v9.4s, v11.4s
	WORD $0x4e2bcd10 // fmla v16.4s, v8.4s, v11.4s
	WORD $0x4f8e1199 // fmla v25.4s, v12.4s, v14.s[0]
	WORD $0x4f8e1157 // fmla v23.4s, v10.4s, v14.s[0]
	WORD $0x4f8e1138 // fmla v24.4s, v9.4s, v14.s[0]
	WORD $0x4f8e1102 // fmla v2.4s, v8.4s, v14.s[0]
	WORD $0x4f8d1196 // fmla v22.4s, v12.4s, v13.s[0]
	WORD $0x4f8d1154 // fmla v20.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1135 // fmla v21.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1103 // fmla v3.4s, v8.4s, v13.s[0]
	WORD $0x2d42362e // ldp s14, s13, [x17, #16]
	WORD $0x91006231 // add x17, x17, #24
	WORD $0x4f8e1193 // fmla v19.4s, v12.4s, v14.s[0]
	WORD $0x4f8e1151 // fmla v17.4s, v10.4s, v14.s[0]
	WORD $0x4f8e1132 // fmla v18.4s, v9.4s, v14.s[0]
	WORD $0x4f8e1101 // fmla v1.4s, v8.4s, v14.s[0]
	WORD $0x4f8d1187 // fmla v7.4s, v12.4s, v13.s[0]
	WORD $0x4f8d1146 // fmla v6.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1124 // fmla v4.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1100 // fmla v0.4s, v8.4s, v13.s[0]
	WORD $0x54fffb81 // b.ne .LBB45_24
	WORD $0x17fffefd // b .LBB45_17
	// .LBB45_25:
	WORD $0xf9408be9 // ldr x9, [sp, #272]
	WORD $0xf100113f // cmp x9, #4
	WORD $0x54ffda6c // b.gt .LBB45_11
	WORD $0xf9408be9 // ldr x9, [sp, #272]
	WORD $0xf100093f // cmp x9, #2
	WORD $0x54000d0d // b.le .LBB45_34
	WORD $0xf100051f // cmp x8, #1
	WORD $0x54ffd9cb // b.lt .LBB45_11
	WORD $0xf9401801 // ldr x1, [x0, #48]
	WORD $0xf94073ea // ldr x10, [sp, #224]
	WORD $0xaa1f03f5 // mov x21, xzr
	WORD $0xf940280d // ldr x13, [x0, #80]
	WORD $0x9b0a7c25 // mul x5, x1, x10
	WORD $0xf940b7ea // ldr x10, [sp, #360]
	WORD $0x9b0a7c26 // mul x6, x1, x10
	WORD $0xf9406fea // ldr x10, [sp, #216]
	WORD $0x9b0c7da9 // mul x9, x13, x12
	WORD $0x9b0a7c27 // mul x7, x1, x10
	WORD $0xf9406bea // ldr x10, [sp, #208]
	WORD $0x9b0d3a11 // madd x17, x16, x13, x14
	WORD $0x9b0a7c33 // mul x19, x1, x10
	WORD $0xf940340a // ldr x10, [x0, #104]
	WORD $0x8b090954 // add x20, x10, x9, lsl #2
	WORD $0x52800029 // mov w9, #1
	WORD $0x1400001e // b .LBB45_31
	// .LBB45_29:
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4ea01c05 // mov v5.16b, v0.16b
	WORD $0x4ea21c50 // mov v16.16b, v2.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0x4ea21c51 // mov v17.16b, v2.16b
	WORD $0x4ea31c73 // mov v19.16b, v3.16b
	WORD $0x4ea31c72 // mov v18.16b, v3.16b
	WORD $0x4ea31c74 // mov v20.16b, v3.16b
	WORD $0x4ea61cd7 // mov v23.16b, v6.16b
	WORD $0x4ea61cd5 // mov v21.16b, v6.16b
	WORD $0x4ea61cd6 // mov v22.16b, v6.16b
	// .LBB45_30:
	WORD $0x8b151869 // add x9, x3, x21, lsl #6
	WORD $0xeb0802df // cmp x22, x8
	WORD $0x8b05192a // add x10, x9, x5, lsl #6
	WORD $0x8b061935 // add x21, x9, x6, lsl #6
	WORD $0x8b131937 // add x23, x9, x19, lsl #6
	WORD $0xad005d46 // stp q6, q23, [x10]
	WORD $0xad015955 // stp q21, q22, [x10, #32]
	WORD $0x8b07192a // add x10, x9, x7, lsl #6
	WORD $0x910006c9 // add x9, x22, #1
	WORD $0xad004ea3 // stp q3, q19, [x21]
	WORD $0xad0152b2 // stp q18, q20, [x21, #32]
	WORD $0xaa1603f5 // mov x21, x22
	WORD $0xad004142 // stp q2, q16, [x10]
	WORD $0xad014547 // stp q7, q17, [x10, #32]
	WORD $0xad0006e0 // stp q0, q1, [x23]
	WORD $0xad0116e4 // stp q4, q5, [x23, #32]
	WORD $0x54ffd400 // b.eq .LBB45_11
	// .LBB45_31:
	WORD $0x8b1001ea // add x10, x15, x16
	WORD $0x91002096 // add x22, x4, #8
	WORD $0x91003097 // add x23, x4, #12
	WORD $0x4ddfc946 // ld1r { v6.4s }, [x10], #4
	WORD $0x4d40c943 // ld1r { v3.4s }, [x10]
	WORD $0x4d40cac2 // ld1r { v2.4s }, [x22]
	WORD $0x4d40cae0 // ld1r { v0.4s }, [x23]
	WORD $0xf10005bf // cmp x13, #1
	WORD $0xaa0903f6 // mov x22, x9
	WORD $0x54fffb4b // b.lt .LBB45_29
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x8b151857 // add x23, x2, x21, lsl #6
	WORD $0x4ea01c05 // mov v5.16b, v0.16b
	WORD $0x4ea21c50 // mov v16.16b, v2.16b
	WORD $0xaa0d03f8 // mov x24, x13
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0x4ea21c51 // mov v17.16b, v2.16b
	WORD $0xaa1403f9 // mov x25, x20
	WORD $0x4ea31c73 // mov v19.16b, v3.16b
	WORD $0x4ea31c72 // mov v18.16b, v3.16b
	WORD $0xaa1103fa // mov x26, x17
	WORD $0x4ea31c74 // mov v20.16b, v3.16b
	WORD $0x4ea61cd7 // mov v23.16b, v6.16b
	WORD $0x4ea61cd5 // mov v21.16b, v6.16b
	WORD $0x4ea61cd6 // mov v22.16b, v6.16b
	// .LBB45_33:
	WORD $0xb8804729 // ldrsw x9, [x25], #4
	WORD $0xf1000718 // subs x24, x24, #1
	WORD $0x9b097c29 // mul x9, x1, x9
	WORD $0x8b091ae9 // add x9, x23, x9, lsl #6
	WORD $0xad406538 // ldp q24, q25, [x9]
	WORD $0xad416d3a // ldp q26, q27, [x9, #32]
	WORD $0xaa1a03e9 // mov x9, x26
	WORD $0x4ddfc93c // ld1r { v28.4s }, [x9], #4
	WORD $0xbd40013d // ldr s29, [x9]
	WORD $0x4f9d1374 // fmla v20.4s, v27.4s, v29.s[0]
	WORD $0x4f9d1352 // fmla v18.4s, v26.4s, v29.s[0]
	WORD $0x4f9d1333 // fmla v19.4s, v25.4s, v29.s[0]
	WORD $0x4f9d1303 // fmla v3.4s, v24.4s, v29.s[0]
	WORD $0x2d41775e // ldp s30, s29, [x26, #8]
	WORD $0x4e3ccf76 // fmla v22.4s, v27.4s, v28.4s
	WORD $0x4e3ccf55 // fmla v21.4s, v26.4s, v28.4s
	WORD $0x4e3ccf37 // fmla v23.4s, v25.4s, v28.4s
	WORD $0x9100635a // add x26, x26, #24
	WORD $0x4e3ccf06 // fmla v6.4s, v24.4s, v28.4s
	WORD $0x4f9e1371 // fmla v17.4s, v27.4s, v30.s[0]
	WORD $0x4f9e1347 // fmla v7.4s, v26.4s, v30.s[0]
	WORD $0x4f9e1330 // fmla v16.4s, v25.4s, v30.s[0]
	WORD $0x4f9e1302 // fmla v2.4s, v24.4s, v30.s[0]
	WORD $0x4f9d1365 // fmla v5.4s, v27.4s, v29.s[0]
	WORD $0x4f9d1344 // fmla v4.4s, v26.4s, v29.s[0]
	WORD $0x4f9d1321 // fmla v1.4s, v25.4s, v29.s[0]
	WORD $0x4f9d1300 // fmla v0.4s, v24.4s, v29.s[0]
	WORD $0x54fffca1 // b.ne .LBB45_33
	WORD $0x17ffffb9 // b .LBB45_30
	// .LBB45_34:
	WORD $0xf100091f // cmp x8, #2
	WORD $0x540008aa // b.ge .LBB45_43
	WORD $0xaa1f03ed // mov x13, xzr
	// .LBB45_36:
	WORD $0xeb0801bf // cmp x13, x8
	WORD $0x54ffcc8a // b.ge .LBB45_11
	WORD $0xf9402811 // ldr x17, [x0, #80]
	WORD $0xf9401805 // ldr x5, [x0, #48]
	WORD $0xf94073ea // ldr x10, [sp, #224]
	WORD $0x9b0c7e29 // mul x9, x17, x12
	WORD $0x9b0a7ca6 // mul x6, x5, x10
	WORD $0xf940b7ea // ldr x10, [sp, #360]
	WORD $0x9b113a01 // madd x1, x16, x17, x14
	WORD $0x9b0a7ca7 // mul x7, x5, x10
	WORD $0xf940340a // ldr x10, [x0, #104]
	WORD $0x8b090953 // add x19, x10, x9, lsl #2
	WORD $0xb24001a9 // orr x9, x13, #0x1
	WORD $0x14000012 // b .LBB45_40
	// .LBB45_38:
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c03 // mov v3.16b, v0.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0x4ea21c46 // mov v6.16b, v2.16b
	// .LBB45_39:
	WORD $0x8b0d1869 // add x9, x3, x13, lsl #6
	WORD $0xeb08029f // cmp x20, x8
	WORD $0xaa1403ed // mov x13, x20
	WORD $0x8b06192a // add x10, x9, x6, lsl #6
	WORD $0x8b071935 // add x21, x9, x7, lsl #6
	WORD $0x91000689 // add x9, x20, #1
	WORD $0xad001d42 // stp q2, q7, [x10]
	WORD $0xad011945 // stp q5, q6, [x10, #32]
	WORD $0xad0006a0 // stp q0, q1, [x21]
	WORD $0xad0112a3 // stp q3, q4, [x21, #32]
	WORD $0x54ffc8e0 // b.eq .LBB45_11
	// .LBB45_40:
	WORD $0x8b1001ea // add x10, x15, x16
	WORD $0xf100063f // cmp x17, #1
	WORD $0xaa0903f4 // mov x20, x9
	WORD $0x4ddfc942 // ld1r { v2.4s }, [x10], #4
	WORD $0x4d40c940 // ld1r { v0.4s }, [x10]
	WORD $0x54fffd4b // b.lt .LBB45_38
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c03 // mov v3.16b, v0.16b
	WORD $0x8b0d1855 // add x21, x2, x13, lsl #6
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0xaa1103f6 // mov x22, x17
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0x4ea21c46 // mov v6.16b, v2.16b
	WORD $0xaa1303f7 // mov x23, x19
	WORD $0xaa0103f8 // mov x24, x1
	// .LBB45_42:
	WORD $0xb88046e9 // ldrsw x9, [x23], #4
	WORD $0xaa1803ea // mov x10, x24
	WORD $0xf10006d6 // subs x22, x22, #1
	WORD $0x91006318 // add x24, x24, #24
	WORD $0x9b097ca9 // mul x9, x5, x9
	WORD $0x8b091aa9 // add x9, x21, x9, lsl #6
	WORD $0xad404530 // ldp q16, q17, [x9]
	WORD $0xad414d32 // ldp q18, q19, [x9, #32]
	WORD $0x4ddfc954 // ld1r { v20.4s }, [x10], #4
	WORD $0xbd400155 // ldr s21, [x10]
	WORD $0x4f951264 // fmla v4.4s, v19.4s, v21.s[0]
	WORD $0x4f951243 // fmla v3.4s, v18.4s, v21.s[0]
	WORD $0x4e34ce66 // fmla v6.4s, v19.4s, v20.4s
	WORD $0x4e34ce45 // fmla v5.4s, v18.4s, v20.4s
	WORD $0x4e34ce27 // fmla v7.4s, v17.4s, v20.4s
	WORD $0x4e34ce02 // fmla v2.4s, v16.4s, v20.4s
	WORD $0x4f951221 // fmla v1.4s, v17.4s, v21.s[0]
	WORD $0x4f951200 // fmla v0.4s, v16.4s, v21.s[0]
	WORD $0x54fffdc1 // b.ne .LBB45_42
	WORD $0x17ffffd2 // b .LBB45_39
	// .LBB45_43:
	WORD $0xf9402811 // ldr x17, [x0, #80]
	WORD $0xf9401805 // ldr x5, [x0, #48]
	WORD $0xaa1f03f4 // mov x20, xzr
	WORD $0xf94073ea // ldr x10, [sp, #224]
	WORD $0x9b0c7e29 // mul x9, x17, x12
	WORD $0x9b0a7ca6 // mul x6, x5, x10
	WORD $0xf940b7ea // ldr x10, [sp, #360]
	WORD $0x9b113a01 // madd x1, x16, x17, x14
	WORD $0x9b0a7ca7 // mul x7, x5, x10
	WORD $0xf940340a // ldr x10, [x0, #104]
	WORD $0x8b090953 // add x19, x10, x9, lsl #2
	WORD $0x52800049 // mov w9, #2
	WORD $0x1400001e // b .LBB45_46
	// .LBB45_44:
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c03 // mov v3.16b, v0.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4ea01c05 // mov v5.16b, v0.16b
	WORD $0x4ea01c06 // mov v6.16b, v0.16b
	WORD $0x4ea01c07 // mov v7.16b, v0.16b
	WORD $0x4ea01c10 // mov v16.16b, v0.16b
	WORD $0x4ea21c53 // mov v19.16b, v2.16b
	WORD $0x4ea21c51 // mov v17.16b, v2.16b
	WORD $0x4ea21c52 // mov v18.16b, v2.16b
	WORD $0x4ea21c54 // mov v20.16b, v2.16b
	WORD $0x4ea21c55 // mov v21.16b, v2.16b
	WORD $0x4ea21c56 // mov v22.16b, v2.16b
	WORD $0x4ea21c57 // mov v23.16b, v2.16b
	// .LBB45_45:
	WORD $0x8b141869 // add x9, x3, x20, lsl #6
	WORD $0x8b06192a // add x10, x9, x6, lsl #6
	WORD $0x8b071934 // add x20, x9, x7, lsl #6
	WORD $0x910009a9 // add x9, x13, #2
	WORD $0xeb08013f // cmp x9, x8
	WORD $0xad005554 // stp q20, q21, [x10]
	WORD $0xad015d56 // stp q22, q23, [x10, #32]
	WORD $0xad024d42 // stp q2, q19, [x10, #64]
	WORD $0xad034951 // stp q17, q18, [x10, #96]
	WORD $0xad001a85 // stp q5, q6, [x20]
	WORD $0xad014287 // stp q7, q16, [x20, #32]
	WORD $0xad020680 // stp q0, q1, [x20, #64]
	WORD $0xad031283 // stp q3, q4, [x20, #96]
	WORD $0xaa0d03f4 // mov x20, x13
	WORD $0x54fff28c // b.gt .LBB45_36
	// .LBB45_46:
	WORD $0x8b1001ea // add x10, x15, x16
	WORD $0xf100063f // cmp x17, #1
	WORD $0xaa0903ed // mov x13, x9
	WORD $0x4ddfc942 // ld1r { v2.4s }, [x10], #4
	WORD $0x4d40c940 // ld1r { v0.4s }, [x10]
	WORD $0x54fffbcb // b.lt .LBB45_44
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c03 // mov v3.16b, v0.16b
	WORD $0x8b141855 // add x21, x2, x20, lsl #6
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4ea01c05 // mov v5.16b, v0.16b
	WORD $0xaa1103f6 // mov x22, x17
	WORD $0x4ea01c06 // mov v6.16b, v0.16b
	WORD $0x4ea01c07 // mov v7.16b, v0.16b
	WORD $0xaa1303f7 // mov x23, x19
	WORD $0x4ea01c10 // mov v16.16b, v0.16b
	WORD $0x4ea21c53 // mov v19.16b, v2.16b
	WORD $0xaa0103f8 // mov x24, x1
	WORD $0x4ea21c51 // mov v17.16b, v2.16b
	WORD $0x4ea21c52 // mov v18.16b, v2.16b
	WORD $0x4ea21c54 // mov v20.16b, v2.16b
	WORD $0x4ea21c55 // mov v21.16b, v2.16b
	WORD $0x4ea21c56 // mov v22.16b, v2.16b
	WORD $0x4ea21c57 // mov v23.16b, v2.16b
	// .LBB45_48:
	WORD $0xb88046e9 // ldrsw x9, [x23], #4
	WORD $0xaa1803ea // mov x10, x24
	WORD $0x4ddfc958 // ld1r { v24.4s }, [x10], #4
	WORD $0xbd400149 // ldr s9, [x10]
	WORD $0x9b097ca9 // mul x9, x5, x9
	WORD $0xf10006d6 // subs x22, x22, #1
	WORD $0x91006318 // add x24, x24, #24
	WORD $0x8b091aa9 // add x9, x21, x9, lsl #6
	WORD $0xad416939 // ldp q25, q26, [x9, #32]
	WORD $0xad40713b // ldp q27, q28, [x9]
	WORD $0xad43793d // ldp q29, q30, [x9, #96]
	WORD $0xad42213f // ldp q31, q8, [x9, #64]
	WORD $0x4e38cf57 // fmla v23.4s, v26.4s, v24.4s
	WORD $0x4e38cf36 // fmla v22.4s, v25.4s, v24.4s
	WORD $0x4e38cf95 // fmla v21.4s, v28.4s, v24.4s
	WORD $0x4e38cf74 // fmla v20.4s, v27.4s, v24.4s
	WORD $0x4e38cfd2 // fmla v18.4s, v30.4s, v24.4s
	WORD $0x4e38cfb1 // fmla v17.4s, v29.4s, v24.4s
	WORD $0x4e38cd13 // fmla v19.4s, v8.4s, v24.4s
	WORD $0x4e38cfe2 // fmla v2.4s, v31.4s, v24.4s
	WORD $0x4f891350 // fmla v16.4s, v26.4s, v9.s[0]
	WORD $0x4f891327 // fmla v7.4s, v25.4s, v9.s[0]
	WORD $0x4f891386 // fmla v6.4s, v28.4s, v9.s[0]
	WORD $0x4f891365 // fmla v5.4s, v27.4s, v9.s[0]
	WORD $0x4f8913c4 // fmla v4.4s, v30.4s, v9.s[0]
	WORD $0x4f8913a3 // fmla v3.4s, v29.4s, v9.s[0]
	WORD $0x4f891101 // fmla v1.4s, v8.4s, v9.s[0]
	WORD $0x4f8913e0 // fmla v0.4s, v31.4s, v9.s[0]
	WORD $0x54fffc81 // b.ne .LBB45_48
	WORD $0x17ffffbc // b .LBB45_45
	// .LBB45_49:
	WORD $0xf9401809 // ldr x9, [x0, #48]
	WORD $0xaa0903e8 // mov x8, x9
	// .LBB45_50:
	WORD $0xf940140a // ldr x10, [x0, #40]
	WORD $0x928000ac // mov x12, #-6
	WORD $0xa945b40e // ldp x14, x13, [x0, #88]
	WORD $0xd100054b // sub x11, x10, #1
	WORD $0x9b0c356c // madd x12, x11, x12, x13
	WORD $0xf90067ee // str x14, [sp, #200]
	WORD $0xf100119f // cmp x12, #4
	WORD $0xa90d33ed // stp x13, x12, [sp, #208]
	WORD $0x9a8bc14c // csel x12, x10, x11, gt
	WORD $0xf10005df // cmp x14, #1
	WORD $0x5400ebcb // b.lt .LBB45_148
	WORD $0xf940280a // ldr x10, [x0, #80]
	WORD $0xf9406bed // ldr x13, [sp, #208]
	WORD $0x8b0c058b // add x11, x12, x12, lsl #1
	WORD $0x5280002e // mov w14, #1
	WORD $0xf90073ff // str xzr, [sp, #224]
	WORD $0x9b0a7d2a // mul x10, x9, x10
	WORD $0xd37df17a // lsl x26, x11, #3
	WORD $0xb37ff96e // bfi x14, x11, #1, #63
	WORD $0x9b0d7d29 // mul x9, x9, x13
	WORD $0xd37ff96d // lsl x13, x11, #1
	WORD $0xd37ae54a // lsl x10, x10, #6
	WORD $0xf90063e9 // str x9, [sp, #192]
	WORD $0xa941c009 // ldp x9, x16, [x0, #24]
	WORD $0xa90a2bed // stp x13, x10, [sp, #160]
	WORD $0x910009aa // add x10, x13, #2
	WORD $0xa9093bea // stp x10, x14, [sp, #144]
	WORD $0x91000daa // add x10, x13, #3
	WORD $0xf9007be9 // str x9, [sp, #240]
	WORD $0xa940a401 // ldp x1, x9, [x0, #8]
	WORD $0x8b1a021b // add x27, x16, x26
	WORD $0xf90047ea // str x10, [sp, #136]
	WORD $0xa90b6bfb // stp x27, x26, [sp, #176]
	WORD $0x9101013d // add x29, x9, #64
	WORD $0x1400000c // b .LBB45_53
	// .LBB45_52:
	WORD $0xf94063ea // ldr x10, [sp, #192]
	WORD $0xf94073eb // ldr x11, [sp, #224]
	WORD $0x8b0a1821 // add x1, x1, x10, lsl #6
	WORD $0xf94067ea // ldr x10, [sp, #200]
	WORD $0x9100056b // add x11, x11, #1
	WORD $0xf90073eb // str x11, [sp, #224]
	WORD $0xeb0a017f // cmp x11, x10
	WORD $0xf94057ea // ldr x10, [sp, #168]
	WORD $0x8b0a0129 // add x9, x9, x10
	WORD $0x8b0a03bd // add x29, x29, x10
	WORD $0x5400e760 // b.eq .LBB45_148
	// .LBB45_53:
	WORD $0xf100059f // cmp x12, #1
	WORD $0xf900b7fd // str x29, [sp, #360]
	WORD $0x5400312b // b.lt .LBB45_68
	WORD $0xf9406bea // ldr x10, [sp, #208]
	WORD $0xf94073eb // ldr x11, [sp, #224]
	WORD $0xaa1f03f6 // mov x22, xzr
	WORD $0x9b0a7d75 // mul x21, x11, x10
	WORD $0x14000004 // b .LBB45_56
	// .LBB45_55:
	WORD $0x910006d6 // add x22, x22, #1
	WORD $0xeb0c02df // cmp x22, x12
	WORD $0x54003020 // b.eq .LBB45_68
	// .LBB45_56:
	WORD $0xf100051f // cmp x8, #1
	WORD $0x54ffff8b // b.lt .LBB45_55
	WORD $0x8b1606ca // add x10, x22, x22, lsl #1
	WORD $0xf940180e // ldr x14, [x0, #48]
	WORD $0x52800022 // mov w2, #1
	WORD $0xf9402818 // ldr x24, [x0, #80]
	WORD $0xf9407beb // ldr x11, [sp, #240]
	WORD $0xf9403404 // ldr x4, [x0, #104]
	WORD $0xd37ff94f // lsl x15, x10, #1
	WORD $0xd37df14d // lsl x13, x10, #3
	WORD $0xb37ff942 // bfi x2, x10, #1, #63
	WORD $0xaa1f03f7 // mov x23, xzr
	WORD $0x910009ea // add x10, x15, #2
	WORD $0x9b182db1 // madd x17, x13, x24, x11
	WORD $0x8b0d0203 // add x3, x16, x13
	WORD $0x9b0a7ddd // mul x29, x14, x10
	WORD $0x91000dea // add x10, x15, #3
	WORD $0x9b0a7dde // mul x30, x14, x10
	WORD $0x910011ea // add x10, x15, #4
	WORD $0x9b0a7dc7 // mul x7, x14, x10
	WORD $0x910015ea // add x10, x15, #5
	WORD $0x9b0f7dda // mul x26, x14, x15
	WORD $0x9b027ddb // mul x27, x14, x2
	WORD $0x9b0a7dd3 // mul x19, x14, x10
	WORD $0x8b1501ee // add x14, x15, x21
	WORD $0xaa0903ea // mov x10, x9
	WORD $0x14000018 // b .LBB45_59
	// .LBB45_58:
	WORD $0x8b17182b // add x11, x1, x23, lsl #6
	WORD $0x910006f7 // add x23, x23, #1
	WORD $0x9101014a // add x10, x10, #64
	WORD $0xeb0802ff // cmp x23, x8
	WORD $0x8b1a196d // add x13, x11, x26, lsl #6
	WORD $0x8b1b196f // add x15, x11, x27, lsl #6
	WORD $0xad0075b6 // stp q22, q29, [x13]
	WORD $0xad017dbe // stp q30, q31, [x13, #32]
	WORD $0x8b1d196d // add x13, x11, x29, lsl #6
	WORD $0xad0069f5 // stp q21, q26, [x15]
	WORD $0xad0171fb // stp q27, q28, [x15, #32]
	WORD $0x8b1e196f // add x15, x11, x30, lsl #6
	WORD $0xad005db3 // stp q19, q23, [x13]
	WORD $0xad0165b8 // stp q24, q25, [x13, #32]
	WORD $0x8b07196d // add x13, x11, x7, lsl #6
	WORD $0x8b13196b // add x11, x11, x19, lsl #6
	WORD $0xad0041e7 // stp q7, q16, [x15]
	WORD $0xad0151f1 // stp q17, q20, [x15, #32]
	WORD $0xad0049a3 // stp q3, q18, [x13]
	WORD $0xad0119a4 // stp q4, q6, [x13, #32]
	WORD $0xad000560 // stp q0, q1, [x11]
	WORD $0xad010965 // stp q5, q2, [x11, #32]
	WORD $0x54fff980 // b.eq .LBB45_55
	// .LBB45_59:
	WORD $0xaa0303ed // mov x13, x3
	WORD $0x9100206f // add x15, x3, #8
	WORD $0x91005062 // add x2, x3, #20
	WORD $0x4ddfc9b6 // ld1r { v22.4s }, [x13], #4
	WORD $0x4d40c9b5 // ld1r { v21.4s }, [x13]
	WORD $0x4d40c9f3 // ld1r { v19.4s }, [x15]
	WORD $0x9100306d // add x13, x3, #12
	WORD $0x9100406f // add x15, x3, #16
	WORD $0x4d40c9a7 // ld1r { v7.4s }, [x13]
	WORD $0x4d40c9e3 // ld1r { v3.4s }, [x15]
	WORD $0x4d40c840 // ld1r { v0.4s }, [x2]
	WORD $0xf100131f // cmp x24, #4
	WORD $0x5400032a // b.ge .LBB45_61
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c05 // mov v5.16b, v0.16b
	WORD $0x8b171922 // add x2, x9, x23, lsl #6
	WORD $0x4ea01c02 // mov v2.16b, v0.16b
	WORD $0x4ea31c72 // mov v18.16b, v3.16b
	WORD $0xaa1f03ed // mov x13, xzr
	WORD $0x4ea31c64 // mov v4.16b, v3.16b
	WORD $0x4ea31c66 // mov v6.16b, v3.16b
	WORD $0xaa1103eb // mov x11, x17
	WORD $0x4ea71cf0 // mov v16.16b, v7.16b
	WORD $0x4ea71cf1 // mov v17.16b, v7.16b
	WORD $0x4ea71cf4 // mov v20.16b, v7.16b
	WORD $0x4eb31e77 // mov v23.16b, v19.16b
	WORD $0x4eb31e78 // mov v24.16b, v19.16b
	WORD $0x4eb31e79 // mov v25.16b, v19.16b
	WORD $0x4eb51eba // mov v26.16b, v21.16b
	WORD $0x4eb51ebb // mov v27.16b, v21.16b
	WORD $0x4eb51ebc // mov v28.16b, v21.16b
	WORD $0x4eb61edd // mov v29.16b, v22.16b
	WORD $0x4eb61ede // mov v30.16b, v22.16b
	WORD $0x4eb61edf // mov v31.16b, v22.16b
	WORD $0xeb0d030d // subs x13, x24, x13
	WORD $0x540013ec // b.gt .LBB45_64
	WORD $0x140000c3 // b .LBB45_66
	// .LBB45_61:
	WORD $0xf9401806 // ldr x6, [x0, #48]
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c05 // mov v5.16b, v0.16b
	WORD $0x4ea01c02 // mov v2.16b, v0.16b
	WORD $0x4ea31c72 // mov v18.16b, v3.16b
	WORD $0xaa0a03e2 // mov x2, x10
	WORD $0x8b0604cd // add x13, x6, x6, lsl #1
	WORD $0x4ea31c64 // mov v4.16b, v3.16b
	WORD $0x4ea31c66 // mov v6.16b, v3.16b
	WORD $0x4ea71cf0 // mov v16.16b, v7.16b
	WORD $0x4ea71cf1 // mov v17.16b, v7.16b
	WORD $0xd378dcc5 // lsl x5, x6, #8
	WORD $0x4ea71cf4 // mov v20.16b, v7.16b
	WORD $0x4eb31e77 // mov v23.16b, v19.16b
	WORD $0xd379e0d4 // lsl x20, x6, #7
	WORD $0x4eb31e78 // mov v24.16b, v19.16b
	WORD $0x4eb31e79 // mov v25.16b, v19.16b
	WORD $0xd37ae5ad // lsl x13, x13, #6
	WORD $0x4eb51eba // mov v26.16b, v21.16b
	WORD $0x4eb51ebb // mov v27.16b, v21.16b
	WORD $0x5280008f // mov w15, #4
	WORD $0x4eb51ebc // mov v28.16b, v21.16b
	WORD $0x4eb61edd // mov v29.16b, v22.16b
	WORD $0xaa1103eb // mov x11, x17
	WORD $0x4eb61ede // mov v30.16b, v22.16b
	WORD $0x4eb61edf // mov v31.16b, v22.16b
	// .LBB45_62:
	WORD $0xaa0b03f9 // mov x25, x11
	WORD $0xf9840160 // prfm pldl1keep, [x11, #2048]
	WORD $0xf9842160 // prfm pldl1keep, [x11, #2112]
	WORD $0x4ddfcb2b // ld1r { v11.4s }, [x25], #4
	WORD $0xbd40032c // ldr s12, [x25]
	WORD $0xad40244d // ldp q13, q9, [x2]
	WORD $0x8b061859 // add x25, x2, x6, lsl #6
	WORD $0xad41204a // ldp q10, q8, [x2, #32]
	WORD $0x910011ef // add x15, x15, #4
	WORD $0xeb1801ff // cmp x15, x24
	WORD $0x4f8c11b5 // fmla v21.4s, v13.4s, v12.s[0]
	WORD $0x4e2bcdb6 // fmla v22.4s, v13.4s, v11.4s
	WORD $0x4e2bcd3d // fmla v29.4s, v9.4s, v11.4s
	WORD $0x4e2bcd5e // fmla v30.4s, v10.4s, v11.4s
	WORD $0x4e2bcd1f // fmla v31.4s, v8.4s, v11.4s
	WORD $0x4f8c113a // fmla v26.4s, v9.4s, v12.s[0]
	WORD $0x4f8c115b // fmla v27.4s, v10.4s, v12.s[0]
	WORD $0x4f8c111c // fmla v28.4s, v8.4s, v12.s[0]
	WORD $0x2d41316b // ldp s11, s12, [x11, #8]
	WORD $0x4f8b11b3 // fmla v19.4s, v13.4s, v11.s[0]
	WORD $0x4f8b1137 // fmla v23.4s, v9.4s, v11.s[0]
	WORD $0x4f8b1158 // fmla v24.4s, v10.4s, v11.s[0]
	WORD $0x4f8b1119 // fmla v25.4s, v8.4s, v11.s[0]
	WORD $0x4f8c11a7 // fmla v7.4s, v13.4s, v12.s[0]
	WORD $0x4f8c1130 // fmla v16.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1151 // fmla v17.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1114 // fmla v20.4s, v8.4s, v12.s[0]
	WORD $0x2d42316b // ldp s11, s12, [x11, #16]
	WORD $0x4f8b11a3 // fmla v3.4s, v13.4s, v11.s[0]
	WORD $0x4f8b1132 // fmla v18.4s, v9.4s, v11.s[0]
	WORD $0x4f8b1144 // fmla v4.4s, v10.4s, v11.s[0]
	WORD $0x4f8b1106 // fmla v6.4s, v8.4s, v11.s[0]
	WORD $0x4f8c11a0 // fmla v0.4s, v13.4s, v12.s[0]
	WORD $0x4f8c1121 // fmla v1.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1145 // fmla v5.4s, v10.4s, v12.s[0]
	WORD $0xad412f2a // ldp q10, q11, [x25, #32]
	WORD $0x4f8c1102 // fmla v2.4s, v8.4s, v12.s[0]
	WORD $0xad402728 // ldp q8, q9, [x25]
	WORD $0x2d43316d // ldp s13, s12, [x11, #24]
	WORD $0x8b140059 // add x25, x2, x20
	WORD $0x4f8d117f // fmla v31.4s, v11.4s, v13.s[0]
	WORD $0x4f8d115e // fmla v30.4s, v10.4s, v13.s[0]
	WORD $0x4f8d113d // fmla v29.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1116 // fmla v22.4s, v8.4s, v13.s[0]
	WORD $0x4f8c117c // fmla v28.4s, v11.4s, v12.s[0]
	WORD $0x4f8c115b // fmla v27.4s, v10.4s, v12.s[0]
	WORD $0x4f8c113a // fmla v26.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1115 // fmla v21.4s, v8.4s, v12.s[0]
	WORD $0x2d44316d // ldp s13, s12, [x11, #32]
	WORD $0x4f8d1179 // fmla v25.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1158 // fmla v24.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1137 // fmla v23.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1113 // fmla v19.4s, v8.4s, v13.s[0]
	WORD $0x2d45396d // ldp s13, s14, [x11, #40]
	WORD $0x4f8c1174 // fmla v20.4s, v11.4s, v12.s[0]
	WORD $0x4f8c1151 // fmla v17.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1130 // fmla v16.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1107 // fmla v7.4s, v8.4s, v12.s[0]
	WORD $0x4f8d1166 // fmla v6.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1144 // fmla v4.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1132 // fmla v18.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1103 // fmla v3.4s, v8.4s, v13.s[0]
	WORD $0x4f8e1162 // fmla v2.4s, v11.4s, v14.s[0]
	WORD $0x4f8e1145 // fmla v5.4s, v10.4s, v14.s[0]
	WORD $0xad402b2c // ldp q12, q10, [x25]
	WORD $0x4f8e1121 // fmla v1.4s, v9.4s, v14.s[0]
	WORD $0xad41272b // ldp q11, q9, [x25, #32]
	WORD $0x4f8e1100 // fmla v0.4s, v8.4s, v14.s[0]
	WORD $0x2d46216d // ldp s13, s8, [x11, #48]
	WORD $0x8b0d0059 // add x25, x2, x13
	WORD $0x8b050042 // add x2, x2, x5
	WORD $0x4f8d1196 // fmla v22.4s, v12.4s, v13.s[0]
	WORD $0x4f8d115d // fmla v29.4s, v10.4s, v13.s[0]
	WORD $0x4f8d117e // fmla v30.4s, v11.4s, v13.s[0]
	WORD $0x4f8d113f // fmla v31.4s, v9.4s, v13.s[0]
	WORD $0x4f881195 // fmla v21.4s, v12.4s, v8.s[0]
	WORD $0x4f88115a // fmla v26.4s, v10.4s, v8.s[0]
	WORD $0x4f88117b // fmla v27.4s, v11.4s, v8.s[0]
	WORD $0x4f88113c // fmla v28.4s, v9.4s, v8.s[0]
	WORD $0x2d47216d // ldp s13, s8, [x11, #56]
	WORD $0x4f8d1193 // fmla v19.4s, v12.4s, v13.s[0]
	WORD $0x4f8d1157 // fmla v23.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1178 // fmla v24.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1139 // fmla v25.4s, v9.4s, v13.s[0]
	WORD $0x4f881187 // fmla v7.4s, v12.4s, v8.s[0]
	WORD $0x4f881150 // fmla v16.4s, v10.4s, v8.s[0]
	WORD $0x4f881171 // fmla v17.4s, v11.4s, v8.s[0]
	WORD $0x4f881134 // fmla v20.4s, v9.4s, v8.s[0]
	WORD $0x2d48216d // ldp s13, s8, [x11, #64]
	WORD $0x4f8d1183 // fmla v3.4s, v12.4s, v13.s[0]
	WORD $0x4f8d1152 // fmla v18.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1164 // fmla v4.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1126 // fmla v6.4s, v9.4s, v13.s[0]
	WORD $0x4f881180 // fmla v0.4s, v12.4s, v8.s[0]
	WORD $0x4f881141 // fmla v1.4s, v10.4s, v8.s[0]
	WORD $0x4f881165 // fmla v5.4s, v11.4s, v8.s[0]
	WORD $0x2d49356c // ldp s12, s13, [x11, #72]
	WORD $0xad412f2a // ldp q10, q11, [x25, #32]
	WORD $0x4f881122 // fmla v2.4s, v9.4s, v8.s[0]
	WORD $0xad402728 // ldp q8, q9, [x25]
	WORD $0x4f8c117f // fmla v31.4s, v11.4s, v12.s[0]
	WORD $0x4f8c115e // fmla v30.4s, v10.4s, v12.s[0]
	WORD $0x4f8c113d // fmla v29.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1116 // fmla v22.4s, v8.4s, v12.s[0]
	WORD $0x4f8d117c // fmla v28.4s, v11.4s, v13.s[0]
	WORD $0x4f8d115b // fmla v27.4s, v10.4s, v13.s[0]
	WORD $0x4f8d113a // fmla v26.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1115 // fmla v21.4s, v8.4s, v13.s[0]
	WORD $0x2d4a356c // ldp s12, s13, [x11, #80]
	WORD $0x4f8c1179 // fmla v25.4s, v11.4s, v12.s[0]
	WORD $0x4f8c1158 // fmla v24.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1137 // fmla v23.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1113 // fmla v19.4s, v8.4s, v12.s[0]
	WORD $0x4f8d1174 // fmla v20.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1151 // fmla v17.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1130 // fmla v16.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1107 // fmla v7.4s, v8.4s, v13.s[0]
	WORD $0x2d4b356c // ldp s12, s13, [x11, #88]
	WORD $0x9101816b // add x11, x11, #96
	WORD $0x4f8c1166 // fmla v6.4s, v11.4s, v12.s[0]
	WORD $0x4f8c1144 // fmla v4.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1132 // fmla v18.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1103 // fmla v3.4s, v8.4s, v12.s[0]
	WORD $0x4f8d1162 // fmla v2.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1145 // fmla v5.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1121 // fmla v1.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1100 // fmla v0.4s, v8.4s, v13.s[0]
	WORD $0x54fff02d // b.le .LBB45_62
	WORD $0x927ef70d // and x13, x24, #0xfffffffffffffffc
	WORD $0xeb0d030d // subs x13, x24, x13
	WORD $0x540004cd // b.le .LBB45_66
	// .LBB45_64:
	WORD $0xf940180f // ldr x15, [x0, #48]
	WORD $0xd37ae5ef // lsl x15, x15, #6
	// .LBB45_65:
	WORD $0xaa0b03e5 // mov x5, x11
	WORD $0xf10005ad // subs x13, x13, #1
	WORD $0x4ddfc8ac // ld1r { v12.4s }, [x5], #4
	WORD $0xbd4000ad // ldr s13, [x5]
	WORD $0xad402849 // ldp q9, q10, [x2]
	WORD $0xad41204b // ldp q11, q8, [x2, #32]
	WORD $0x8b0f0042 // add x2, x2, x15
	WORD $0x4e2ccd5d // fmla v29.4s, v10.4s, v12.4s
	WORD $0x4e2ccd36 // fmla v22.4s, v9.4s, v12.4s
	WORD $0x4e2ccd7e // fmla v30.4s, v11.4s, v12.4s
	WORD $0x4e2ccd1f // fmla v31.4s, v8.4s, v12.4s
	WORD $0x4f8d111c // fmla v28.4s, v8.4s, v13.s[0]
	WORD $0x4f8d117b // fmla v27.4s, v11.4s, v13.s[0]
	WORD $0x4f8d115a // fmla v26.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1135 // fmla v21.4s, v9.4s, v13.s[0]
	WORD $0x2d41356c // ldp s12, s13, [x11, #8]
	WORD $0x4f8c1178 // fmla v24.4s, v11.4s, v12.s[0]
	WORD $0x4f8c1157 // fmla v23.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1133 // fmla v19.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1119 // fmla v25.4s, v8.4s, v12.s[0]
	WORD $0x4f8d1171 // fmla v17.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1150 // fmla v16.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1127 // fmla v7.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1114 // fmla v20.4s, v8.4s, v13.s[0]
	WORD $0x2d42356c // ldp s12, s13, [x11, #16]
	WORD $0x9100616b // add x11, x11, #24
	WORD $0x4f8c1164 // fmla v4.4s, v11.4s, v12.s[0]
	WORD $0x4f8c1152 // fmla v18.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1123 // fmla v3.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1106 // fmla v6.4s, v8.4s, v12.s[0]
	WORD $0x4f8d1165 // fmla v5.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1141 // fmla v1.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1120 // fmla v0.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1102 // fmla v2.4s, v8.4s, v13.s[0]
	WORD $0x54fffbc1 // b.ne .LBB45_65
	// .LBB45_66:
	WORD $0xb4ffe044 // cbz x4, .LBB45_58
	WORD $0x69482c02 // ldpsw x2, x11, [x0, #64]
	WORD $0x6949180f // ldpsw x15, x6, [x0, #72]
	WORD $0xf9403805 // ldr x5, [x0, #112]
	WORD $0x9b0211cd // madd x13, x14, x2, x4
	WORD $0x9b0f15d4 // madd x20, x14, x15, x5
	WORD $0x9b0b36e5 // madd x5, x23, x11, x13
	WORD $0xd37ff84b // lsl x11, x2, #1
	WORD $0x9b0652ed // madd x13, x23, x6, x20
	WORD $0xd37ff9e6 // lsl x6, x15, #1
	WORD $0xad413cae // ldp q14, q15, [x5, #32]
	WORD $0x8b0200b4 // add x20, x5, x2
	WORD $0xad4034ac // ldp q12, q13, [x5]
	WORD $0xad4125a8 // ldp q8, q9, [x13, #32]
	WORD $0x8b0f01b9 // add x25, x13, x15
	WORD $0xad402daa // ldp q10, q11, [x13]
	WORD $0x4e3fcde9 // fmla v9.4s, v15.4s, v31.4s
	WORD $0x4e3ecdc8 // fmla v8.4s, v14.4s, v30.4s
	WORD $0xad407e8f // ldp q15, q31, [x20]
	WORD $0x4e3dcdab // fmla v11.4s, v13.4s, v29.4s
	WORD $0xad417a8e // ldp q14, q30, [x20, #32]
	WORD $0x4e36cd8a // fmla v10.4s, v12.4s, v22.4s
	WORD $0x8b0b00b4 // add x20, x5, x11
	WORD $0x8b02016b // add x11, x11, x2
	WORD $0xad0827e8 // stp q8, q9, [sp, #256]
	WORD $0xad413729 // ldp q9, q13, [x25, #32]
	WORD $0xad403328 // ldp q8, q12, [x25]
	WORD $0x8b0601b9 // add x25, x13, x6
	WORD $0x4e3ccfcd // fmla v13.4s, v30.4s, v28.4s
	WORD $0x4e3bcdc9 // fmla v9.4s, v14.4s, v27.4s
	WORD $0xad41733d // ldp q29, q28, [x25, #32]
	WORD $0x4e3acfec // fmla v12.4s, v31.4s, v26.4s
	WORD $0xad406f3a // ldp q26, q27, [x25]
	WORD $0xd37ef459 // lsl x25, x2, #2
	WORD $0xad415a9e // ldp q30, q22, [x20, #32]
	WORD $0x4e35cde8 // fmla v8.4s, v15.4s, v21.4s
	WORD $0xad407e8e // ldp q14, q31, [x20]
	WORD $0x8b0f00d4 // add x20, x6, x15
	WORD $0x8b0b00a6 // add x6, x5, x11
	WORD $0x8b02032b // add x11, x25, x2
	WORD $0x8b1401b4 // add x20, x13, x20
	WORD $0x8b1900a2 // add x2, x5, x25
	WORD $0x8b0b00ab // add x11, x5, x11
	WORD $0xd37ef5e5 // lsl x5, x15, #2
	WORD $0x4e39cedc // fmla v28.4s, v22.4s, v25.4s
	WORD $0x3dc00cd6 // ldr q22, [x6, #48]
	WORD $0x3dc00e95 // ldr q21, [x20, #48]
	WORD $0x8b0f00af // add x15, x5, x15
	WORD $0x8b0501a5 // add x5, x13, x5
	WORD $0x4e38cfdd // fmla v29.4s, v30.4s, v24.4s
	WORD $0x4e37cffb // fmla v27.4s, v31.4s, v23.4s
	WORD $0x4e33cdda // fmla v26.4s, v14.4s, v19.4s
	WORD $0x8b0f01ad // add x13, x13, x15
	WORD $0xad407cd7 // ldp q23, q31, [x6]
	WORD $0x4e34ced5 // fmla v21.4s, v22.4s, v20.4s
	WORD $0xad403a98 // ldp q24, q14, [x20]
	WORD $0xad405854 // ldp q20, q22, [x2]
	WORD $0xad4078b9 // ldp q25, q30, [x5]
	WORD $0x4e27cef8 // fmla v24.4s, v23.4s, v7.4s
	WORD $0x3dc00db7 // ldr q23, [x13, #48]
	WORD $0x4e30cfee // fmla v14.4s, v31.4s, v16.4s
	WORD $0x4e32cede // fmla v30.4s, v22.4s, v18.4s
	WORD $0x4e23ce99 // fmla v25.4s, v20.4s, v3.4s
	WORD $0x3dc00d74 // ldr q20, [x11, #48]
	WORD $0xad40c967 // ldp q7, q18, [x11, #16]
	WORD $0xad408db6 // ldp q22, q3, [x13, #16]
	WORD $0x4e22ce97 // fmla v23.4s, v20.4s, v2.4s
	WORD $0x3dc00a94 // ldr q20, [x20, #32]
	WORD $0x4eae1dd0 // mov v16.16b, v14.16b
	WORD $0x4e25ce43 // fmla v3.4s, v18.4s, v5.4s
	WORD $0x3dc00165 // ldr q5, [x11]
	WORD $0x3dc001b2 // ldr q18, [x13]
	WORD $0x4e21ccf6 // fmla v22.4s, v7.4s, v1.4s
	WORD $0xad410453 // ldp q19, q1, [x2, #32]
	WORD $0xad411caf // ldp q15, q7, [x5, #32]
	WORD $0x4e20ccb2 // fmla v18.4s, v5.4s, v0.4s
	WORD $0x3dc008c0 // ldr q0, [x6, #32]
	WORD $0x4eb71ee2 // mov v2.16b, v23.16b
	WORD $0x4ebb1f77 // mov v23.16b, v27.16b
	WORD $0x4ea31c65 // mov v5.16b, v3.16b
	WORD $0x4eb91f23 // mov v3.16b, v25.16b
	WORD $0x4ebc1f99 // mov v25.16b, v28.16b
	WORD $0x4e26cc27 // fmla v7.4s, v1.4s, v6.4s
	WORD $0x4e24ce6f // fmla v15.4s, v19.4s, v4.4s
	WORD $0x4eb61ec1 // mov v1.16b, v22.16b
	WORD $0x4e31cc14 // fmla v20.4s, v0.4s, v17.4s
	WORD $0x4eb21e40 // mov v0.16b, v18.16b
	WORD $0x4ebe1fd2 // mov v18.16b, v30.16b
	WORD $0x4eba1f53 // mov v19.16b, v26.16b
	WORD $0x4eac1d9a // mov v26.16b, v12.16b
	WORD $0x4ea91d3b // mov v27.16b, v9.16b
	WORD $0x4ead1dbc // mov v28.16b, v13.16b
	WORD $0x4eaa1d56 // mov v22.16b, v10.16b
	WORD $0x4eaf1de4 // mov v4.16b, v15.16b
	WORD $0x4ea71ce6 // mov v6.16b, v7.16b
	WORD $0x4eb81f07 // mov v7.16b, v24.16b
	WORD $0x4eb41e91 // mov v17.16b, v20.16b
	WORD $0x4eb51eb4 // mov v20.16b, v21.16b
	WORD $0x4ebd1fb8 // mov v24.16b, v29.16b
	WORD $0x4ea81d15 // mov v21.16b, v8.16b
	WORD $0x4eab1d7d // mov v29.16b, v11.16b
	WORD $0xad487ffe // ldp q30, q31, [sp, #256]
	WORD $0x17fffe9c // b .LBB45_58
	// .LBB45_68:
	WORD $0xf9406fea // ldr x10, [sp, #216]
	WORD $0xa94b6bfb // ldp x27, x26, [sp, #176]
	WORD $0xf940b7fd // ldr x29, [sp, #360]
	WORD $0xf100115f // cmp x10, #4
	WORD $0x54ffcccc // b.gt .LBB45_52
	WORD $0xf9406fea // ldr x10, [sp, #216]
	WORD $0xf100095f // cmp x10, #2
	WORD $0x540015ed // b.le .LBB45_79
	WORD $0xf100051f // cmp x8, #1
	WORD $0x54ffcc2b // b.lt .LBB45_52
	WORD $0xf9406bed // ldr x13, [sp, #208]
	WORD $0xf94073ee // ldr x14, [sp, #224]
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xf94053f1 // ldr x17, [sp, #160]
	WORD $0xf940280a // ldr x10, [x0, #80]
	WORD $0x52800034 // mov w20, #1
	WORD $0x9b0d45ce // madd x14, x14, x13, x17
	WORD $0xf940180d // ldr x13, [x0, #48]
	WORD $0xf9407beb // ldr x11, [sp, #240]
	WORD $0xf9403406 // ldr x6, [x0, #104]
	WORD $0x9b117da2 // mul x2, x13, x17
	WORD $0xf9404ff1 // ldr x17, [sp, #152]
	WORD $0xd37ae5a7 // lsl x7, x13, #6
	WORD $0x9b117da3 // mul x3, x13, x17
	WORD $0xf9404bf1 // ldr x17, [sp, #144]
	WORD $0x9b117da4 // mul x4, x13, x17
	WORD $0xf94047f1 // ldr x17, [sp, #136]
	WORD $0x9b0a2f4b // madd x11, x26, x10, x11
	WORD $0x9b117da5 // mul x5, x13, x17
	WORD $0xaa0903ed // mov x13, x9
	WORD $0x14000013 // b .LBB45_73
	// .LBB45_72:
	WORD $0x8b0f182f // add x15, x1, x15, lsl #6
	WORD $0xeb08027f // cmp x19, x8
	WORD $0x910101ad // add x13, x13, #64
	WORD $0x8b0219f1 // add x17, x15, x2, lsl #6
	WORD $0x8b0319f4 // add x20, x15, x3, lsl #6
	WORD $0x8b0519f5 // add x21, x15, x5, lsl #6
	WORD $0xad005633 // stp q19, q21, [x17]
	WORD $0xad015e36 // stp q22, q23, [x17, #32]
	WORD $0x8b0419f1 // add x17, x15, x4, lsl #6
	WORD $0xaa1303ef // mov x15, x19
	WORD $0xad005283 // stp q3, q20, [x20]
	WORD $0xad014687 // stp q7, q17, [x20, #32]
	WORD $0x91000674 // add x20, x19, #1
	WORD $0xad004222 // stp q2, q16, [x17]
	WORD $0xad011632 // stp q18, q5, [x17, #32]
	WORD $0xad0006a0 // stp q0, q1, [x21]
	WORD $0xad011aa4 // stp q4, q6, [x21, #32]
	WORD $0x54ffc740 // b.eq .LBB45_52
	// .LBB45_73:
	WORD $0x8b1a0211 // add x17, x16, x26
	WORD $0x91002373 // add x19, x27, #8
	WORD $0x91003375 // add x21, x27, #12
	WORD $0x4ddfca33 // ld1r { v19.4s }, [x17], #4
	WORD $0x4d40ca23 // ld1r { v3.4s }, [x17]
	WORD $0x4d40ca62 // ld1r { v2.4s }, [x19]
	WORD $0x4d40caa0 // ld1r { v0.4s }, [x21]
	WORD $0xf100055f // cmp x10, #1
	WORD $0xaa1403f3 // mov x19, x20
	WORD $0x5400058b // b.lt .LBB45_77
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0xaa0d03f4 // mov x20, x13
	WORD $0x4ea01c06 // mov v6.16b, v0.16b
	WORD $0x4ea21c50 // mov v16.16b, v2.16b
	WORD $0xaa0a03f5 // mov x21, x10
	WORD $0x4ea21c52 // mov v18.16b, v2.16b
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0xaa0b03f6 // mov x22, x11
	WORD $0x4ea31c74 // mov v20.16b, v3.16b
	WORD $0x4ea31c67 // mov v7.16b, v3.16b
	WORD $0x4ea31c71 // mov v17.16b, v3.16b
	WORD $0x4eb31e75 // mov v21.16b, v19.16b
	WORD $0x4eb31e76 // mov v22.16b, v19.16b
	WORD $0x4eb31e77 // mov v23.16b, v19.16b
	// .LBB45_75:
	WORD $0xaa1603f1 // mov x17, x22
	WORD $0xad416299 // ldp q25, q24, [x20, #32]
	WORD $0xad406e9a // ldp q26, q27, [x20]
	WORD $0xf10006b5 // subs x21, x21, #1
	WORD $0x4ddfca3c // ld1r { v28.4s }, [x17], #4
	WORD $0xbd40023d // ldr s29, [x17]
	WORD $0x8b070294 // add x20, x20, x7
	WORD $0x4f9d1311 // fmla v17.4s, v24.4s, v29.s[0]
	WORD $0x4f9d1327 // fmla v7.4s, v25.4s, v29.s[0]
	WORD $0x4e3ccf75 // fmla v21.4s, v27.4s, v28.4s
	WORD $0x4e3ccf53 // fmla v19.4s, v26.4s, v28.4s
	WORD $0x4e3ccf36 // fmla v22.4s, v25.4s, v28.4s
	WORD $0x4e3ccf17 // fmla v23.4s, v24.4s, v28.4s
	WORD $0x4f9d1374 // fmla v20.4s, v27.4s, v29.s[0]
	WORD $0x4f9d1343 // fmla v3.4s, v26.4s, v29.s[0]
	WORD $0x2d4176dc // ldp s28, s29, [x22, #8]
	WORD $0x910062d6 // add x22, x22, #24
	WORD $0x4f9c1332 // fmla v18.4s, v25.4s, v28.s[0]
	WORD $0x4f9c1370 // fmla v16.4s, v27.4s, v28.s[0]
	WORD $0x4f9c1342 // fmla v2.4s, v26.4s, v28.s[0]
	WORD $0x4f9c1305 // fmla v5.4s, v24.4s, v28.s[0]
	WORD $0x4f9d1324 // fmla v4.4s, v25.4s, v29.s[0]
	WORD $0x4f9d1361 // fmla v1.4s, v27.4s, v29.s[0]
	WORD $0x4f9d1340 // fmla v0.4s, v26.4s, v29.s[0]
	WORD $0x4f9d1306 // fmla v6.4s, v24.4s, v29.s[0]
	WORD $0x54fffce1 // b.ne .LBB45_75
	WORD $0xb50001e6 // cbnz x6, .LBB45_78
	WORD $0x17ffffba // b .LBB45_72
	// .LBB45_77:
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4ea01c06 // mov v6.16b, v0.16b
	WORD $0x4ea21c50 // mov v16.16b, v2.16b
	WORD $0x4ea21c52 // mov v18.16b, v2.16b
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0x4ea31c74 // mov v20.16b, v3.16b
	WORD $0x4ea31c67 // mov v7.16b, v3.16b
	WORD $0x4ea31c71 // mov v17.16b, v3.16b
	WORD $0x4eb31e75 // mov v21.16b, v19.16b
	WORD $0x4eb31e76 // mov v22.16b, v19.16b
	WORD $0x4eb31e77 // mov v23.16b, v19.16b
	WORD $0xb4fff5a6 // cbz x6, .LBB45_72
	// .LBB45_78:
	WORD $0x69484415 // ldpsw x21, x17, [x0, #64]
	WORD $0x69496014 // ldpsw x20, x24, [x0, #72]
	WORD $0xf9403817 // ldr x23, [x0, #112]
	WORD $0x9b1519d6 // madd x22, x14, x21, x6
	WORD $0x9b145dd7 // madd x23, x14, x20, x23
	WORD $0x9b1159f6 // madd x22, x15, x17, x22
	WORD $0xd37ffab1 // lsl x17, x21, #1
	WORD $0x9b185df7 // madd x23, x15, x24, x23
	WORD $0xd37ffa98 // lsl x24, x20, #1
	WORD $0x8b150239 // add x25, x17, x21
	WORD $0xad4076dc // ldp q28, q29, [x22]
	WORD $0x8b1502d5 // add x21, x22, x21
	WORD $0xad417ede // ldp q30, q31, [x22, #32]
	WORD $0x8b1102d1 // add x17, x22, x17
	WORD $0xad4066f8 // ldp q24, q25, [x23]
	WORD $0x8b1902d6 // add x22, x22, x25
	WORD $0xad416efa // ldp q26, q27, [x23, #32]
	WORD $0x8b140319 // add x25, x24, x20
	WORD $0x8b1402f4 // add x20, x23, x20
	WORD $0x8b1802f8 // add x24, x23, x24
	WORD $0xad4026a8 // ldp q8, q9, [x21]
	WORD $0x4e35cfb9 // fmla v25.4s, v29.4s, v21.4s
	WORD $0xad402e8a // ldp q10, q11, [x20]
	WORD $0x4e36cfda // fmla v26.4s, v30.4s, v22.4s
	WORD $0xad417a36 // ldp q22, q30, [x17, #32]
	WORD $0x4e37cffb // fmla v27.4s, v31.4s, v23.4s
	WORD $0xad40f715 // ldp q21, q29, [x24, #16]
	WORD $0x4e33cf98 // fmla v24.4s, v28.4s, v19.4s
	WORD $0xad407e37 // ldp q23, q31, [x17]
	WORD $0x8b1902f1 // add x17, x23, x25
	WORD $0x4e34cd2b // fmla v11.4s, v9.4s, v20.4s
	WORD $0x3dc00f13 // ldr q19, [x24, #48]
	WORD $0x4e23cd0a // fmla v10.4s, v8.4s, v3.4s
	WORD $0x4e32cedd // fmla v29.4s, v22.4s, v18.4s
	WORD $0xad4152d2 // ldp q18, q20, [x22, #32]
	WORD $0xad417236 // ldp q22, q28, [x17, #32]
	WORD $0x4e30cff5 // fmla v21.4s, v31.4s, v16.4s
	WORD $0xad4026df // ldp q31, q9, [x22]
	WORD $0x4e25cfd3 // fmla v19.4s, v30.4s, v5.4s
	WORD $0x4eaa1d43 // mov v3.16b, v10.16b
	WORD $0x4e26ce9c // fmla v28.4s, v20.4s, v6.4s
	WORD $0xad401a30 // ldp q16, q6, [x17]
	WORD $0x3dc00314 // ldr q20, [x24]
	WORD $0x4e24ce56 // fmla v22.4s, v18.4s, v4.4s
	WORD $0x4ebd1fb2 // mov v18.16b, v29.16b
	WORD $0x4eb31e65 // mov v5.16b, v19.16b
	WORD $0x4eb81f13 // mov v19.16b, v24.16b
	WORD $0x4e20cff0 // fmla v16.4s, v31.4s, v0.4s
	WORD $0x4e21cd26 // fmla v6.4s, v9.4s, v1.4s
	WORD $0xad4106a0 // ldp q0, q1, [x21, #32]
	WORD $0x4e22cef4 // fmla v20.4s, v23.4s, v2.4s
	WORD $0xad417e97 // ldp q23, q31, [x20, #32]
	WORD $0x4eb61ec4 // mov v4.16b, v22.16b
	WORD $0x4eba1f56 // mov v22.16b, v26.16b
	WORD $0x4e31cc3f // fmla v31.4s, v1.4s, v17.4s
	WORD $0x4e27cc17 // fmla v23.4s, v0.4s, v7.4s
	WORD $0x4eb01e00 // mov v0.16b, v16.16b
	WORD $0x4ea61cc1 // mov v1.16b, v6.16b
	WORD $0x4ebc1f86 // mov v6.16b, v28.16b
	WORD $0x4eb41e82 // mov v2.16b, v20.16b
	WORD $0x4eb51eb0 // mov v16.16b, v21.16b
	WORD $0x4eab1d74 // mov v20.16b, v11.16b
	WORD $0x4eb91f35 // mov v21.16b, v25.16b
	WORD $0x4eb71ee7 // mov v7.16b, v23.16b
	WORD $0x4ebf1ff1 // mov v17.16b, v31.16b
	WORD $0x4ebb1f77 // mov v23.16b, v27.16b
	WORD $0x17ffff6a // b .LBB45_72
	// .LBB45_79:
	WORD $0xf9406bea // ldr x10, [sp, #208]
	WORD $0xf94073eb // ldr x11, [sp, #224]
	WORD $0xf100091f // cmp x8, #2
	WORD $0xf94053ef // ldr x15, [sp, #160]
	WORD $0x9b0a3d6a // madd x10, x11, x10, x15
	WORD $0x54000d0a // b.ge .LBB45_90
	WORD $0xaa1f03eb // mov x11, xzr
	// .LBB45_81:
	WORD $0xeb08017f // cmp x11, x8
	WORD $0x54ffb58a // b.ge .LBB45_52
	WORD $0xa949bfe2 // ldp x2, x15, [sp, #152]
	WORD $0xd37ae564 // lsl x4, x11, #6
	WORD $0xf940280d // ldr x13, [x0, #80]
	WORD $0xf9401811 // ldr x17, [x0, #48]
	WORD $0xb2400167 // orr x7, x11, #0x1
	WORD $0xf9407bee // ldr x14, [sp, #240]
	WORD $0xf9403403 // ldr x3, [x0, #104]
	WORD $0x9b0d3b4e // madd x14, x26, x13, x14
	WORD $0xd37ae625 // lsl x5, x17, #6
	WORD $0x9b0f7e2f // mul x15, x17, x15
	WORD $0x9b027e22 // mul x2, x17, x2
	WORD $0x1400000d // b .LBB45_84
	// .LBB45_83:
	WORD $0x8b0b182b // add x11, x1, x11, lsl #6
	WORD $0x910004c7 // add x7, x6, #1
	WORD $0xeb0800df // cmp x6, x8
	WORD $0x91010084 // add x4, x4, #64
	WORD $0x8b0f1971 // add x17, x11, x15, lsl #6
	WORD $0x8b021973 // add x19, x11, x2, lsl #6
	WORD $0xaa0603eb // mov x11, x6
	WORD $0xad001622 // stp q2, q5, [x17]
	WORD $0xad011e26 // stp q6, q7, [x17, #32]
	WORD $0xad000261 // stp q1, q0, [x19]
	WORD $0xad011263 // stp q3, q4, [x19, #32]
	WORD $0x54ffb280 // b.eq .LBB45_52
	// .LBB45_84:
	WORD $0x8b1a0211 // add x17, x16, x26
	WORD $0xf10005bf // cmp x13, #1
	WORD $0xaa0703e6 // mov x6, x7
	WORD $0x4ddfca22 // ld1r { v2.4s }, [x17], #4
	WORD $0x4d40ca21 // ld1r { v1.4s }, [x17]
	WORD $0x540003cb // b.lt .LBB45_88
	WORD $0x4ea11c20 // mov v0.16b, v1.16b
	WORD $0x4ea11c23 // mov v3.16b, v1.16b
	WORD $0xaa0403e7 // mov x7, x4
	WORD $0x4ea11c24 // mov v4.16b, v1.16b
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0xaa0d03f3 // mov x19, x13
	WORD $0x4ea21c46 // mov v6.16b, v2.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0xaa0e03f4 // mov x20, x14
	// .LBB45_86:
	WORD $0x8b070131 // add x17, x9, x7
	WORD $0xf1000673 // subs x19, x19, #1
	WORD $0x8b0500e7 // add x7, x7, x5
	WORD $0xad404630 // ldp q16, q17, [x17]
	WORD $0xad414a33 // ldp q19, q18, [x17, #32]
	WORD $0x91006291 // add x17, x20, #24
	WORD $0x4ddfca94 // ld1r { v20.4s }, [x20], #4
	WORD $0xbd400295 // ldr s21, [x20]
	WORD $0xaa1103f4 // mov x20, x17
	WORD $0x4f951263 // fmla v3.4s, v19.4s, v21.s[0]
	WORD $0x4f951244 // fmla v4.4s, v18.4s, v21.s[0]
	WORD $0x4e34ce66 // fmla v6.4s, v19.4s, v20.4s
	WORD $0x4e34ce25 // fmla v5.4s, v17.4s, v20.4s
	WORD $0x4e34ce02 // fmla v2.4s, v16.4s, v20.4s
	WORD $0x4e34ce47 // fmla v7.4s, v18.4s, v20.4s
	WORD $0x4f951220 // fmla v0.4s, v17.4s, v21.s[0]
	WORD $0x4f951201 // fmla v1.4s, v16.4s, v21.s[0]
	WORD $0x54fffde1 // b.ne .LBB45_86
	WORD $0xb5000123 // cbnz x3, .LBB45_89
	WORD $0x17ffffd2 // b .LBB45_83
	// .LBB45_88:
	WORD $0x4ea11c20 // mov v0.16b, v1.16b
	WORD $0x4ea11c23 // mov v3.16b, v1.16b
	WORD $0x4ea11c24 // mov v4.16b, v1.16b
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0x4ea21c46 // mov v6.16b, v2.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0xb4fff963 // cbz x3, .LBB45_83
	// .LBB45_89:
	WORD $0x69481c11 // ldpsw x17, x7, [x0, #64]
	WORD $0x69495813 // ldpsw x19, x22, [x0, #72]
	WORD $0xf9403815 // ldr x21, [x0, #112]
	WORD $0x9b110d54 // madd x20, x10, x17, x3
	WORD $0x9b135555 // madd x21, x10, x19, x21
	WORD $0x9b075167 // madd x7, x11, x7, x20
	WORD $0x9b165574 // madd x20, x11, x22, x21
	WORD $0xad4044f0 // ldp q16, q17, [x7]
	WORD $0x8b1100f1 // add x17, x7, x17
	WORD $0xad414cf2 // ldp q18, q19, [x7, #32]
	WORD $0xad405694 // ldp q20, q21, [x20]
	WORD $0x8b130287 // add x7, x20, x19
	WORD $0xad415a9c // ldp q28, q22, [x20, #32]
	WORD $0xad416237 // ldp q23, q24, [x17, #32]
	WORD $0xad416cfa // ldp q26, q27, [x7, #32]
	WORD $0x4e22ce14 // fmla v20.4s, v16.4s, v2.4s
	WORD $0x4e27ce76 // fmla v22.4s, v19.4s, v7.4s
	WORD $0xad404e27 // ldp q7, q19, [x17]
	WORD $0xad4040f9 // ldp q25, q16, [x7]
	WORD $0x4e26ce5c // fmla v28.4s, v18.4s, v6.4s
	WORD $0x4e24cf1b // fmla v27.4s, v24.4s, v4.4s
	WORD $0x4e23cefa // fmla v26.4s, v23.4s, v3.4s
	WORD $0x4e25ce35 // fmla v21.4s, v17.4s, v5.4s
	WORD $0x4eb41e82 // mov v2.16b, v20.16b
	WORD $0x4e21ccf9 // fmla v25.4s, v7.4s, v1.4s
	WORD $0x4e20ce70 // fmla v16.4s, v19.4s, v0.4s
	WORD $0x4eb61ec7 // mov v7.16b, v22.16b
	WORD $0x4ebc1f86 // mov v6.16b, v28.16b
	WORD $0x4eba1f43 // mov v3.16b, v26.16b
	WORD $0x4ebb1f64 // mov v4.16b, v27.16b
	WORD $0x4eb51ea5 // mov v5.16b, v21.16b
	WORD $0x4eb91f21 // mov v1.16b, v25.16b
	WORD $0x4eb01e00 // mov v0.16b, v16.16b
	WORD $0x17ffffa9 // b .LBB45_83
	// .LBB45_90:
	WORD $0xf940280d // ldr x13, [x0, #80]
	WORD $0xf940180b // ldr x11, [x0, #48]
	WORD $0xaa1f03e6 // mov x6, xzr
	WORD $0xf9404ff1 // ldr x17, [sp, #152]
	WORD $0xf9407bee // ldr x14, [sp, #240]
	WORD $0xaa1d03e5 // mov x5, x29
	WORD $0x9b0d3b4e // madd x14, x26, x13, x14
	WORD $0xf9403403 // ldr x3, [x0, #104]
	WORD $0xd37ae564 // lsl x4, x11, #6
	WORD $0x52800047 // mov w7, #2
	WORD $0x9b0f7d6f // mul x15, x11, x15
	WORD $0x9b117d62 // mul x2, x11, x17
	WORD $0x14000011 // b .LBB45_92
	// .LBB45_91:
	WORD $0x8b061831 // add x17, x1, x6, lsl #6
	WORD $0x91000967 // add x7, x11, #2
	WORD $0x910200a5 // add x5, x5, #128
	WORD $0xeb0800ff // cmp x7, x8
	WORD $0x8b0f1a26 // add x6, x17, x15, lsl #6
	WORD $0x8b021a31 // add x17, x17, x2, lsl #6
	WORD $0xad0054d4 // stp q20, q21, [x6]
	WORD $0xad015cd6 // stp q22, q23, [x6, #32]
	WORD $0xad024cc2 // stp q2, q19, [x6, #64]
	WORD $0xad0344c7 // stp q7, q17, [x6, #96]
	WORD $0xaa0b03e6 // mov x6, x11
	WORD $0xad004224 // stp q4, q16, [x17]
	WORD $0xad011a32 // stp q18, q6, [x17, #32]
	WORD $0xad020620 // stp q0, q1, [x17, #64]
	WORD $0xad031623 // stp q3, q5, [x17, #96]
	WORD $0x54ffefcc // b.gt .LBB45_81
	// .LBB45_92:
	WORD $0x8b1a020b // add x11, x16, x26
	WORD $0xf10005bf // cmp x13, #1
	WORD $0x4ddfc962 // ld1r { v2.4s }, [x11], #4
	WORD $0x4d40c960 // ld1r { v0.4s }, [x11]
	WORD $0xaa0703eb // mov x11, x7
	WORD $0x540005eb // b.lt .LBB45_96
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c03 // mov v3.16b, v0.16b
	WORD $0xaa0503e7 // mov x7, x5
	WORD $0x4ea01c05 // mov v5.16b, v0.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0xaa0d03f3 // mov x19, x13
	WORD $0x4ea01c10 // mov v16.16b, v0.16b
	WORD $0x4ea01c12 // mov v18.16b, v0.16b
	WORD $0xaa0e03f4 // mov x20, x14
	WORD $0x4ea01c06 // mov v6.16b, v0.16b
	WORD $0x4ea21c53 // mov v19.16b, v2.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0x4ea21c51 // mov v17.16b, v2.16b
	WORD $0x4ea21c54 // mov v20.16b, v2.16b
	WORD $0x4ea21c55 // mov v21.16b, v2.16b
	WORD $0x4ea21c56 // mov v22.16b, v2.16b
	WORD $0x4ea21c57 // mov v23.16b, v2.16b
	// .LBB45_94:
	WORD $0xaa1403f1 // mov x17, x20
	WORD $0xf1000673 // subs x19, x19, #1
	WORD $0x91006294 // add x20, x20, #24
	WORD $0x4ddfca38 // ld1r { v24.4s }, [x17], #4
	WORD $0xbd400229 // ldr s9, [x17]
	WORD $0xad7e68f9 // ldp q25, q26, [x7, #-64]
	WORD $0xad7f6cfc // ldp q28, q27, [x7, #-32]
	WORD $0xad4078fd // ldp q29, q30, [x7]
	WORD $0xad417ce8 // ldp q8, q31, [x7, #32]
	WORD $0x4e38cf55 // fmla v21.4s, v26.4s, v24.4s
	WORD $0x4e38cf34 // fmla v20.4s, v25.4s, v24.4s
	WORD $0x4e38cf96 // fmla v22.4s, v28.4s, v24.4s
	WORD $0x8b0400e7 // add x7, x7, x4
	WORD $0x4e38cf77 // fmla v23.4s, v27.4s, v24.4s
	WORD $0x4e38cfd3 // fmla v19.4s, v30.4s, v24.4s
	WORD $0x4e38cfa2 // fmla v2.4s, v29.4s, v24.4s
	WORD $0x4e38cd07 // fmla v7.4s, v8.4s, v24.4s
	WORD $0x4e38cff1 // fmla v17.4s, v31.4s, v24.4s
	WORD $0x4f891366 // fmla v6.4s, v27.4s, v9.s[0]
	WORD $0x4f891392 // fmla v18.4s, v28.4s, v9.s[0]
	WORD $0x4f891350 // fmla v16.4s, v26.4s, v9.s[0]
	WORD $0x4f891324 // fmla v4.4s, v25.4s, v9.s[0]
	WORD $0x4f8913e5 // fmla v5.4s, v31.4s, v9.s[0]
	WORD $0x4f891103 // fmla v3.4s, v8.4s, v9.s[0]
	WORD $0x4f8913c1 // fmla v1.4s, v30.4s, v9.s[0]
	WORD $0x4f8913a0 // fmla v0.4s, v29.4s, v9.s[0]
	WORD $0x54fffcc1 // b.ne .LBB45_94
	WORD $0xb5000223 // cbnz x3, .LBB45_97
	WORD $0x17ffffbd // b .LBB45_91
	// .LBB45_96:
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c03 // mov v3.16b, v0.16b
	WORD $0x4ea01c05 // mov v5.16b, v0.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4ea01c10 // mov v16.16b, v0.16b
	WORD $0x4ea01c12 // mov v18.16b, v0.16b
	WORD $0x4ea01c06 // mov v6.16b, v0.16b
	WORD $0x4ea21c53 // mov v19.16b, v2.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0x4ea21c51 // mov v17.16b, v2.16b
	WORD $0x4ea21c54 // mov v20.16b, v2.16b
	WORD $0x4ea21c55 // mov v21.16b, v2.16b
	WORD $0x4ea21c56 // mov v22.16b, v2.16b
	WORD $0x4ea21c57 // mov v23.16b, v2.16b
	WORD $0xb4fff5c3 // cbz x3, .LBB45_91
	// .LBB45_97:
	WORD $0x69484c11 // ldpsw x17, x19, [x0, #64]
	WORD $0x69495016 // ldpsw x22, x20, [x0, #72]
	WORD $0xf9403815 // ldr x21, [x0, #112]
	WORD $0x9b110d47 // madd x7, x10, x17, x3
	WORD $0x9b165555 // madd x21, x10, x22, x21
	WORD $0x9b131cd7 // madd x23, x6, x19, x7
	WORD $0x9b1454d8 // madd x24, x6, x20, x21
	WORD $0xad407efe // ldp q30, q31, [x23]
	WORD $0x8b1302e7 // add x7, x23, x19
	WORD $0xad4126e8 // ldp q8, q9, [x23, #32]
	WORD $0x8b1102f1 // add x17, x23, x17
	WORD $0xad406718 // ldp q24, q25, [x24]
	WORD $0x8b140315 // add x21, x24, x20
	WORD $0xad416f1a // ldp q26, q27, [x24, #32]
	WORD $0x8b160316 // add x22, x24, x22
	WORD $0xad402cea // ldp q10, q11, [x7]
	WORD $0xad4076bc // ldp q28, q29, [x21]
	WORD $0x4e35cff9 // fmla v25.4s, v31.4s, v21.4s
	WORD $0x4e36cd1a // fmla v26.4s, v8.4s, v22.4s
	WORD $0xad412236 // ldp q22, q8, [x17, #32]
	WORD $0x4e34cfd8 // fmla v24.4s, v30.4s, v20.4s
	WORD $0xad40d2d5 // ldp q21, q20, [x22, #16]
	WORD $0x4e37cd3b // fmla v27.4s, v9.4s, v23.4s
	WORD $0xad402637 // ldp q23, q9, [x17]
	WORD $0x8b130231 // add x17, x17, x19
	WORD $0x8b1402d3 // add x19, x22, x20
	WORD $0x4e33cd7d // fmla v29.4s, v11.4s, v19.4s
	WORD $0xad417e33 // ldp q19, q31, [x17, #32]
	WORD $0x4e32ced4 // fmla v20.4s, v22.4s, v18.4s
	WORD $0xad415a72 // ldp q18, q22, [x19, #32]
	WORD $0x4e30cd35 // fmla v21.4s, v9.4s, v16.4s
	WORD $0xad402e29 // ldp q9, q11, [x17]
	WORD $0x3dc00ede // ldr q30, [x22, #48]
	WORD $0x4e22cd5c // fmla v28.4s, v10.4s, v2.4s
	WORD $0x4e25cff6 // fmla v22.4s, v31.4s, v5.4s
	WORD $0xad401670 // ldp q16, q5, [x19]
	WORD $0x3dc002df // ldr q31, [x22]
	WORD $0x4e23ce72 // fmla v18.4s, v19.4s, v3.4s
	WORD $0x4e26cd1e // fmla v30.4s, v8.4s, v6.4s
	WORD $0x4ebd1fb3 // mov v19.16b, v29.16b
	WORD $0x4e20cd30 // fmla v16.4s, v9.4s, v0.4s
	WORD $0x4e21cd65 // fmla v5.4s, v11.4s, v1.4s
	WORD $0x4ebc1f82 // mov v2.16b, v28.16b
	WORD $0xad4104e0 // ldp q0, q1, [x7, #32]
	WORD $0x4e24ceff // fmla v31.4s, v23.4s, v4.4s
	WORD $0xad4126b7 // ldp q23, q9, [x21, #32]
	WORD $0x4eb21e43 // mov v3.16b, v18.16b
	WORD $0x4eb41e92 // mov v18.16b, v20.16b
	WORD $0x4ebe1fc6 // mov v6.16b, v30.16b
	WORD $0x4eb81f14 // mov v20.16b, v24.16b
	WORD $0x4e31cc29 // fmla v9.4s, v1.4s, v17.4s
	WORD $0x4e27cc17 // fmla v23.4s, v0.4s, v7.4s
	WORD $0x4eb01e00 // mov v0.16b, v16.16b
	WORD $0x4ea51ca1 // mov v1.16b, v5.16b
	WORD $0x4eb61ec5 // mov v5.16b, v22.16b
	WORD $0x4ebf1fe4 // mov v4.16b, v31.16b
	WORD $0x4eb51eb0 // mov v16.16b, v21.16b
	WORD $0x4eb91f35 // mov v21.16b, v25.16b
	WORD $0x4eba1f56 // mov v22.16b, v26.16b
	WORD $0x4eb71ee7 // mov v7.16b, v23.16b
	WORD $0x4ea91d31 // mov v17.16b, v9.16b
	WORD $0x4ebb1f77 // mov v23.16b, v27.16b
	WORD $0x17ffff6f // b .LBB45_91
	// .LBB45_98:
	WORD $0xf9401808 // ldr x8, [x0, #48]
	WORD $0xf900b7e8 // str x8, [sp, #360]
	// .LBB45_99:
	WORD $0xf9401409 // ldr x9, [x0, #40]
	WORD $0x928000ab // mov x11, #-6
	WORD $0xa945b00d // ldp x13, x12, [x0, #88]
	WORD $0xd100052a // sub x10, x9, #1
	WORD $0x9b0b314b // madd x11, x10, x11, x12
	WORD $0xf90037ed // str x13, [sp, #104]
	WORD $0xf100117f // cmp x11, #4
	WORD $0xa9072fec // stp x12, x11, [sp, #112]
	WORD $0x9a8ac129 // csel x9, x9, x10, gt
	WORD $0xf10005bf // cmp x13, #1
	WORD $0xf90057e9 // str x9, [sp, #168]
	WORD $0x54007c0b // b.lt .LBB45_148
	WORD $0xf9402809 // ldr x9, [x0, #80]
	WORD $0xf9403beb // ldr x11, [sp, #112]
	WORD $0xf94057ea // ldr x10, [sp, #168]
	WORD $0xa941b40c // ldp x12, x13, [x0, #24]
	WORD $0xf90047ff // str xzr, [sp, #136]
	WORD $0x9b097d09 // mul x9, x8, x9
	WORD $0x8b0a054a // add x10, x10, x10, lsl #1
	WORD $0x9b0b7d08 // mul x8, x8, x11
	WORD $0xa940e40b // ldp x11, x25, [x0, #8]
	WORD $0xd37ff94e // lsl x14, x10, #1
	WORD $0xd37df158 // lsl x24, x10, #3
	WORD $0xf9005bed // str x13, [sp, #176]
	WORD $0xf9006feb // str x11, [sp, #216]
	WORD $0x910009cb // add x11, x14, #2
	WORD $0xd37ae529 // lsl x9, x9, #6
	WORD $0x8b1801ba // add x26, x13, x24
	WORD $0x9101033b // add x27, x25, #64
	WORD $0xf90033f8 // str x24, [sp, #96]
	WORD $0xf9002fe8 // str x8, [sp, #88]
	WORD $0x52800028 // mov w8, #1
	WORD $0xb37ff948 // bfi x8, x10, #1, #63
	WORD $0xa904ebe9 // stp x9, x26, [sp, #72]
	WORD $0x91010189 // add x9, x12, #64
	WORD $0xa90933e9 // stp x9, x12, [sp, #144]
	WORD $0x91003309 // add x9, x24, #12
	WORD $0xa903bbe8 // stp x8, x14, [sp, #56]
	WORD $0x91000dc8 // add x8, x14, #3
	WORD $0xa9022fe8 // stp x8, x11, [sp, #32]
	WORD $0x52800088 // mov w8, #4
	WORD $0xb37df148 // bfi x8, x10, #3, #61
	WORD $0xf9001be8 // str x8, [sp, #48]
	WORD $0x91002308 // add x8, x24, #8
	WORD $0xa90127e8 // stp x8, x9, [sp, #16]
	WORD $0x1400000e // b .LBB45_102
	// .LBB45_101:
	WORD $0xf9402fe8 // ldr x8, [sp, #88]
	WORD $0xf9406fea // ldr x10, [sp, #216]
	WORD $0xf94047e9 // ldr x9, [sp, #136]
	WORD $0x8b08194a // add x10, x10, x8, lsl #6
	WORD $0xf94037e8 // ldr x8, [sp, #104]
	WORD $0x91000529 // add x9, x9, #1
	WORD $0xf90047e9 // str x9, [sp, #136]
	WORD $0xeb08013f // cmp x9, x8
	WORD $0xf94027e8 // ldr x8, [sp, #72]
	WORD $0xf9006fea // str x10, [sp, #216]
	WORD $0x8b080339 // add x25, x25, x8
	WORD $0x8b08037b // add x27, x27, x8
	WORD $0x54007620 // b.eq .LBB45_148
	// .LBB45_102:
	WORD $0xf94057e8 // ldr x8, [sp, #168]
	WORD $0xf90043fb // str x27, [sp, #128]
	WORD $0xf9006bf9 // str x25, [sp, #208]
	WORD $0xf100051f // cmp x8, #1
	WORD $0x54003a6b // b.lt .LBB45_118
	WORD $0xf9403be8 // ldr x8, [sp, #112]
	WORD $0xf94047e9 // ldr x9, [sp, #136]
	WORD $0x9b087d28 // mul x8, x9, x8
	WORD $0xf90053e8 // str x8, [sp, #160]
	WORD $0x52800308 // mov w8, #24
	WORD $0xa90bffe8 // stp x8, xzr, [sp, #184]
	WORD $0x14000009 // b .LBB45_105
	// .LBB45_104:
	WORD $0xf94063e9 // ldr x9, [sp, #192]
	WORD $0xf94057e8 // ldr x8, [sp, #168]
	WORD $0x91000529 // add x9, x9, #1
	WORD $0xeb08013f // cmp x9, x8
	WORD $0xf9405fe8 // ldr x8, [sp, #184]
	WORD $0x91006108 // add x8, x8, #24
	WORD $0xa90ba7e8 // stp x8, x9, [sp, #184]
	WORD $0x54003880 // b.eq .LBB45_118
	// .LBB45_105:
	WORD $0xf940b7e8 // ldr x8, [sp, #360]
	WORD $0xf100051f // cmp x8, #1
	WORD $0x54fffecb // b.lt .LBB45_104
	WORD $0xf94063e8 // ldr x8, [sp, #192]
	WORD $0xf940281e // ldr x30, [x0, #80]
	WORD $0xaa1f03fd // mov x29, xzr
	WORD $0xf9404fea // ldr x10, [sp, #152]
	WORD $0xf9401809 // ldr x9, [x0, #48]
	WORD $0xf9406be5 // ldr x5, [sp, #208]
	WORD $0x8b080508 // add x8, x8, x8, lsl #1
	WORD $0xd37df10b // lsl x11, x8, #3
	WORD $0xd37ff90c // lsl x12, x8, #1
	WORD $0x9b1e2975 // madd x21, x11, x30, x10
	WORD $0x5280002a // mov w10, #1
	WORD $0xb37ff90a // bfi x10, x8, #1, #63
	WORD $0x91000988 // add x8, x12, #2
	WORD $0x9b087d38 // mul x24, x9, x8
	WORD $0x91000d88 // add x8, x12, #3
	WORD $0x9b087d22 // mul x2, x9, x8
	WORD $0x91001188 // add x8, x12, #4
	WORD $0x9b087d33 // mul x19, x9, x8
	WORD $0x91001588 // add x8, x12, #5
	WORD $0x9b0c7d27 // mul x7, x9, x12
	WORD $0x9b0a7d37 // mul x23, x9, x10
	WORD $0xf940340a // ldr x10, [x0, #104]
	WORD $0x9b087d31 // mul x17, x9, x8
	WORD $0xf9405fe9 // ldr x9, [sp, #184]
	WORD $0xf9404be8 // ldr x8, [sp, #144]
	WORD $0x9b0923c8 // madd x8, x30, x9, x8
	WORD $0xd37ef7c9 // lsl x9, x30, #2
	WORD $0xf90067e8 // str x8, [sp, #200]
	WORD $0xf9405be8 // ldr x8, [sp, #176]
	WORD $0x8b0b010b // add x11, x8, x11
	WORD $0xf94053e8 // ldr x8, [sp, #160]
	WORD $0x8b080194 // add x20, x12, x8
	WORD $0x1400001a // b .LBB45_108
	// .LBB45_107:
	WORD $0xf9406fe8 // ldr x8, [sp, #216]
	WORD $0xf940b7ec // ldr x12, [sp, #360]
	WORD $0x910100a5 // add x5, x5, #64
	WORD $0x8b1d1908 // add x8, x8, x29, lsl #6
	WORD $0x910007bd // add x29, x29, #1
	WORD $0xeb0c03bf // cmp x29, x12
	WORD $0x8b07190c // add x12, x8, x7, lsl #6
	WORD $0x8b17190d // add x13, x8, x23, lsl #6
	WORD $0xad007d97 // stp q23, q31, [x12]
	WORD $0xad01318f // stp q15, q12, [x12, #32]
	WORD $0x8b18190c // add x12, x8, x24, lsl #6
	WORD $0xad0071bb // stp q27, q28, [x13]
	WORD $0xad0139bd // stp q29, q14, [x13, #32]
	WORD $0x8b02190d // add x13, x8, x2, lsl #6
	WORD $0xad006596 // stp q22, q25, [x12]
	WORD $0xad01619a // stp q26, q24, [x12, #32]
	WORD $0x8b13190c // add x12, x8, x19, lsl #6
	WORD $0x8b111908 // add x8, x8, x17, lsl #6
	WORD $0xad0051a3 // stp q3, q20, [x13]
	WORD $0xad014db5 // stp q21, q19, [x13, #32]
	WORD $0xad001187 // stp q7, q4, [x12]
	WORD $0xad014990 // stp q16, q18, [x12, #32]
	WORD $0xad001502 // stp q2, q5, [x8]
	WORD $0xad011911 // stp q17, q6, [x8, #32]
	WORD $0x54fff780 // b.eq .LBB45_104
	// .LBB45_108:
	WORD $0xaa0b03e8 // mov x8, x11
	WORD $0x9100216c // add x12, x11, #8
	WORD $0x9100516d // add x13, x11, #20
	WORD $0x4ddfc917 // ld1r { v23.4s }, [x8], #4
	WORD $0x4d40c91b // ld1r { v27.4s }, [x8]
	WORD $0x4d40c996 // ld1r { v22.4s }, [x12]
	WORD $0x91003168 // add x8, x11, #12
	WORD $0x9100416c // add x12, x11, #16
	WORD $0x4d40c903 // ld1r { v3.4s }, [x8]
	WORD $0x4d40c987 // ld1r { v7.4s }, [x12]
	WORD $0x4d40c9a2 // ld1r { v2.4s }, [x13]
	WORD $0xf10013df // cmp x30, #4
	WORD $0x5400030a // b.ge .LBB45_110
	WORD $0xf9406be8 // ldr x8, [sp, #208]
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0x4ea21c51 // mov v17.16b, v2.16b
	WORD $0x4ea21c46 // mov v6.16b, v2.16b
	WORD $0x4ea71cf2 // mov v18.16b, v7.16b
	WORD $0xaa1f03ed // mov x13, xzr
	WORD $0x4ea71ce4 // mov v4.16b, v7.16b
	WORD $0x4ea71cf0 // mov v16.16b, v7.16b
	WORD $0x8b1d1904 // add x4, x8, x29, lsl #6
	WORD $0x4ea31c73 // mov v19.16b, v3.16b
	WORD $0x4ea31c74 // mov v20.16b, v3.16b
	WORD $0xaa1503e6 // mov x6, x21
	WORD $0x4ea31c75 // mov v21.16b, v3.16b
	WORD $0x4eb61ed9 // mov v25.16b, v22.16b
	WORD $0x4eb61eda // mov v26.16b, v22.16b
	WORD $0x4eb61ed8 // mov v24.16b, v22.16b
	WORD $0x4ebb1f7c // mov v28.16b, v27.16b
	WORD $0x4ebb1f7d // mov v29.16b, v27.16b
	WORD $0x4ebb1f6e // mov v14.16b, v27.16b
	WORD $0x4eb71eff // mov v31.16b, v23.16b
	WORD $0x4eb71eef // mov v15.16b, v23.16b
	WORD $0x4eb71efe // mov v30.16b, v23.16b
	WORD $0x140000c5 // b .LBB45_112
	// .LBB45_110:
	WORD $0xf9401810 // ldr x16, [x0, #48]
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0x4ea21c51 // mov v17.16b, v2.16b
	WORD $0x4ea21c46 // mov v6.16b, v2.16b
	WORD $0x4ea71cf2 // mov v18.16b, v7.16b
	WORD $0xf94067e1 // ldr x1, [sp, #200]
	WORD $0x8b100608 // add x8, x16, x16, lsl #1
	WORD $0x4ea71ce4 // mov v4.16b, v7.16b
	WORD $0x4ea71cf0 // mov v16.16b, v7.16b
	WORD $0x4ea31c73 // mov v19.16b, v3.16b
	WORD $0x4ea31c74 // mov v20.16b, v3.16b
	WORD $0xd378de0c // lsl x12, x16, #8
	WORD $0x4ea31c75 // mov v21.16b, v3.16b
	WORD $0x4eb61ed9 // mov v25.16b, v22.16b
	WORD $0xd379e20f // lsl x15, x16, #7
	WORD $0x4eb61eda // mov v26.16b, v22.16b
	WORD $0x4eb61ed8 // mov v24.16b, v22.16b
	WORD $0xd37ae51a // lsl x26, x8, #6
	WORD $0x4ebb1f7c // mov v28.16b, v27.16b
	WORD $0x4ebb1f7d // mov v29.16b, v27.16b
	WORD $0xaa1f03ed // mov x13, xzr
	WORD $0x4ebb1f6e // mov v14.16b, v27.16b
	WORD $0x4eb71eff // mov v31.16b, v23.16b
	WORD $0xaa0503e4 // mov x4, x5
	WORD $0x4eb71eef // mov v15.16b, v23.16b
	WORD $0x4eb71efe // mov v30.16b, v23.16b
	WORD $0xaa1503e6 // mov x6, x21
	// .LBB45_111:
	WORD $0xaa0603e8 // mov x8, x6
	WORD $0xf89c0020 // prfum pldl1keep, [x1, #-64]
	WORD $0xf9800020 // prfm pldl1keep, [x1]
	WORD $0x4ddfc90c // ld1r { v12.4s }, [x8], #4
	WORD $0xbc7e78cd // ldr s13, [x6, x30, lsl #2]
	WORD $0xad40288b // ldp q11, q10, [x4]
	WORD $0x8b0900db // add x27, x6, x9
	WORD $0xad412089 // ldp q9, q8, [x4, #32]
	WORD $0x8b090379 // add x25, x27, x9
	WORD $0x8b090336 // add x22, x25, x9
	WORD $0x8b10188e // add x14, x4, x16, lsl #6
	WORD $0x91018021 // add x1, x1, #96
	WORD $0x4e2ccd77 // fmla v23.4s, v11.4s, v12.4s
	WORD $0x4e2ccd5f // fmla v31.4s, v10.4s, v12.4s
	WORD $0x8b0902c3 // add x3, x22, x9
	WORD $0x4e2ccd2f // fmla v15.4s, v9.4s, v12.4s
	WORD $0x4e2ccd1e // fmla v30.4s, v8.4s, v12.4s
	WORD $0xbc7e7b6c // ldr s12, [x27, x30, lsl #2]
	WORD $0x4f8d117b // fmla v27.4s, v11.4s, v13.s[0]
	WORD $0x4f8d115c // fmla v28.4s, v10.4s, v13.s[0]
	WORD $0x4f8d113d // fmla v29.4s, v9.4s, v13.s[0]
	WORD $0x4f8d110e // fmla v14.4s, v8.4s, v13.s[0]
	WORD $0xbc7e7b2d // ldr s13, [x25, x30, lsl #2]
	WORD $0x4f8c1176 // fmla v22.4s, v11.4s, v12.s[0]
	WORD $0x4f8c1159 // fmla v25.4s, v10.4s, v12.s[0]
	WORD $0x4f8c113a // fmla v26.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1118 // fmla v24.4s, v8.4s, v12.s[0]
	WORD $0xbc7e7acc // ldr s12, [x22, x30, lsl #2]
	WORD $0x4f8d1163 // fmla v3.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1154 // fmla v20.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1135 // fmla v21.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1113 // fmla v19.4s, v8.4s, v13.s[0]
	WORD $0xbc7e786d // ldr s13, [x3, x30, lsl #2]
	WORD $0x4f8c1144 // fmla v4.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1130 // fmla v16.4s, v9.4s, v12.s[0]
	WORD $0x4f8d1162 // fmla v2.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1145 // fmla v5.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1131 // fmla v17.4s, v9.4s, v13.s[0]
	WORD $0xad4129c9 // ldp q9, q10, [x14, #32]
	WORD $0x4f8d1106 // fmla v6.4s, v8.4s, v13.s[0]
	WORD $0x2d40876d // ldp s13, s1, [x27, #4]
	WORD $0x4f8c1167 // fmla v7.4s, v11.4s, v12.s[0]
	WORD $0x4f8c1112 // fmla v18.4s, v8.4s, v12.s[0]
	WORD $0xbd40010c // ldr s12, [x8]
	WORD $0xad402dc8 // ldp q8, q11, [x14]
	WORD $0x8b090068 // add x8, x3, x9
	WORD $0x4f8d114e // fmla v14.4s, v10.4s, v13.s[0]
	WORD $0x4f8c112f // fmla v15.4s, v9.4s, v12.s[0]
	WORD $0x8b0f008e // add x14, x4, x15
	WORD $0x4f8d113d // fmla v29.4s, v9.4s, v13.s[0]
	WORD $0x4f8c115e // fmla v30.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1117 // fmla v23.4s, v8.4s, v12.s[0]
	WORD $0x4f8d117c // fmla v28.4s, v11.4s, v13.s[0]
	WORD $0x4f8d111b // fmla v27.4s, v8.4s, v13.s[0]
	WORD $0x4f8c117f // fmla v31.4s, v11.4s, v12.s[0]
	WORD $0xad073be1 // stp q1, q14, [sp, #224]
	WORD $0x2d40b72e // ldp s14, s13, [x25, #4]
	WORD $0x4ebd1fac // mov v12.16b, v29.16b
	WORD $0xad085fef // stp q15, q23, [sp, #256]
	WORD $0x4eb31e77 // mov v23.16b, v19.16b
	WORD $0x4ea31c73 // mov v19.16b, v3.16b
	WORD $0x4f8e1158 // fmla v24.4s, v10.4s, v14.s[0]
	WORD $0x4f8e113a // fmla v26.4s, v9.4s, v14.s[0]
	WORD $0x4ebc1f9d // mov v29.16b, v28.16b
	WORD $0x4f8e1179 // fmla v25.4s, v11.4s, v14.s[0]
	WORD $0x4f8e1116 // fmla v22.4s, v8.4s, v14.s[0]
	WORD $0x2d40bacf // ldp s15, s14, [x22, #4]
	WORD $0x2d408d01 // ldp s1, s3, [x8, #4]
	WORD $0x4eb81f1c // mov v28.16b, v24.16b
	WORD $0x4f8f1157 // fmla v23.4s, v10.4s, v15.s[0]
	WORD $0x4f8f1135 // fmla v21.4s, v9.4s, v15.s[0]
	WORD $0x4eb61ed8 // mov v24.16b, v22.16b
	WORD $0x4f8f1174 // fmla v20.4s, v11.4s, v15.s[0]
	WORD $0x4f8f1113 // fmla v19.4s, v8.4s, v15.s[0]
	WORD $0x2d40bc60 // ldp s0, s15, [x3, #4]
	WORD $0x4f811102 // fmla v2.4s, v8.4s, v1.s[0]
	WORD $0x4f811146 // fmla v6.4s, v10.4s, v1.s[0]
	WORD $0x4f811131 // fmla v17.4s, v9.4s, v1.s[0]
	WORD $0x4f811165 // fmla v5.4s, v11.4s, v1.s[0]
	WORD $0x4f801164 // fmla v4.4s, v11.4s, v0.s[0]
	WORD $0x4f801152 // fmla v18.4s, v10.4s, v0.s[0]
	WORD $0x4f801130 // fmla v16.4s, v9.4s, v0.s[0]
	WORD $0xad4029cb // ldp q11, q10, [x14]
	WORD $0x4f801107 // fmla v7.4s, v8.4s, v0.s[0]
	WORD $0x4ebf1fe0 // mov v0.16b, v31.16b
	WORD $0x3dc047ff // ldr q31, [sp, #272]
	WORD $0xad4105c8 // ldp q8, q1, [x14, #32]
	WORD $0x8b1a008e // add x14, x4, x26
	WORD $0x4ea41c96 // mov v22.16b, v4.16b
	WORD $0x4ea21c44 // mov v4.16b, v2.16b
	WORD $0x4f8d1178 // fmla v24.4s, v11.4s, v13.s[0]
	WORD $0x2d4108c9 // ldp s9, s2, [x6, #8]
	WORD $0x4f8d1159 // fmla v25.4s, v10.4s, v13.s[0]
	WORD $0x4f8e1037 // fmla v23.4s, v1.4s, v14.s[0]
	WORD $0x4f8d103c // fmla v28.4s, v1.4s, v13.s[0]
	WORD $0x910040c6 // add x6, x6, #16
	WORD $0x4f8f1156 // fmla v22.4s, v10.4s, v15.s[0]
	WORD $0x4f831164 // fmla v4.4s, v11.4s, v3.s[0]
	WORD $0x8b0c0084 // add x4, x4, x12
	WORD $0x4f89117f // fmla v31.4s, v11.4s, v9.s[0]
	WORD $0x4f89103e // fmla v30.4s, v1.4s, v9.s[0]
	WORD $0x4f8d111a // fmla v26.4s, v8.4s, v13.s[0]
	WORD $0x4f8e1173 // fmla v19.4s, v11.4s, v14.s[0]
	WORD $0x4f8e1154 // fmla v20.4s, v10.4s, v14.s[0]
	WORD $0x4f8e1115 // fmla v21.4s, v8.4s, v14.s[0]
	WORD $0x4eb71eed // mov v13.16b, v23.16b
	WORD $0x4f8f1167 // fmla v7.4s, v11.4s, v15.s[0]
	WORD $0x4f8f1110 // fmla v16.4s, v8.4s, v15.s[0]
	WORD $0x3d8047ff // str q31, [sp, #272]
	WORD $0x4ea01c1f // mov v31.16b, v0.16b
	WORD $0x3dc043e0 // ldr q0, [sp, #256]
	WORD $0x4f8f1032 // fmla v18.4s, v1.4s, v15.s[0]
	WORD $0x4f831145 // fmla v5.4s, v10.4s, v3.s[0]
	WORD $0x4f891100 // fmla v0.4s, v8.4s, v9.s[0]
	WORD $0x4f831111 // fmla v17.4s, v8.4s, v3.s[0]
	WORD $0x4f89115f // fmla v31.4s, v10.4s, v9.s[0]
	WORD $0x4f831026 // fmla v6.4s, v1.4s, v3.s[0]
	WORD $0x4eb31e63 // mov v3.16b, v19.16b
	WORD $0x3d8043e0 // str q0, [sp, #256]
	WORD $0xad4703e9 // ldp q9, q0, [sp, #224]
	WORD $0xad485fef // ldp q15, q23, [sp, #256]
	WORD $0x4f89115d // fmla v29.4s, v10.4s, v9.s[0]
	WORD $0x4f89110c // fmla v12.4s, v8.4s, v9.s[0]
	WORD $0x4f891020 // fmla v0.4s, v1.4s, v9.s[0]
	WORD $0x4f89117b // fmla v27.4s, v11.4s, v9.s[0]
	WORD $0xbd400f21 // ldr s1, [x25, #12]
	WORD $0xad412dc9 // ldp q9, q11, [x14, #32]
	WORD $0xad4029c8 // ldp q8, q10, [x14]
	WORD $0x3d803fe0 // str q0, [sp, #240]
	WORD $0x4f82117e // fmla v30.4s, v11.4s, v2.s[0]
	WORD $0x4f82112f // fmla v15.4s, v9.4s, v2.s[0]
	WORD $0x4f82115f // fmla v31.4s, v10.4s, v2.s[0]
	WORD $0x4f821117 // fmla v23.4s, v8.4s, v2.s[0]
	WORD $0x4ea41c82 // mov v2.16b, v4.16b
	WORD $0x4eb61ec4 // mov v4.16b, v22.16b
	WORD $0x4eb81f16 // mov v22.16b, v24.16b
	WORD $0x4ebc1f98 // mov v24.16b, v28.16b
	WORD $0x4ebd1fbc // mov v28.16b, v29.16b
	WORD $0x4eac1d9d // mov v29.16b, v12.16b
	WORD $0xbd400f60 // ldr s0, [x27, #12]
	WORD $0x3dc03fee // ldr q14, [sp, #240]
	WORD $0x4f81113a // fmla v26.4s, v9.4s, v1.s[0]
	WORD $0x4f811159 // fmla v25.4s, v10.4s, v1.s[0]
	WORD $0x4f80111b // fmla v27.4s, v8.4s, v0.s[0]
	WORD $0x4f811178 // fmla v24.4s, v11.4s, v1.s[0]
	WORD $0x4f80116e // fmla v14.4s, v11.4s, v0.s[0]
	WORD $0x4f80113d // fmla v29.4s, v9.4s, v0.s[0]
	WORD $0x4f80115c // fmla v28.4s, v10.4s, v0.s[0]
	WORD $0xbd400ec0 // ldr s0, [x22, #12]
	WORD $0x4f811116 // fmla v22.4s, v8.4s, v1.s[0]
	WORD $0xbd400c61 // ldr s1, [x3, #12]
	WORD $0x4f80116d // fmla v13.4s, v11.4s, v0.s[0]
	WORD $0x4f801135 // fmla v21.4s, v9.4s, v0.s[0]
	WORD $0x4f801154 // fmla v20.4s, v10.4s, v0.s[0]
	WORD $0x4f801103 // fmla v3.4s, v8.4s, v0.s[0]
	WORD $0xbd400d00 // ldr s0, [x8, #12]
	WORD $0x4f811172 // fmla v18.4s, v11.4s, v1.s[0]
	WORD $0x4f811130 // fmla v16.4s, v9.4s, v1.s[0]
	WORD $0x910021a8 // add x8, x13, #8
	WORD $0x4f811144 // fmla v4.4s, v10.4s, v1.s[0]
	WORD $0x4f811107 // fmla v7.4s, v8.4s, v1.s[0]
	WORD $0xeb1e011f // cmp x8, x30
	WORD $0x4f801166 // fmla v6.4s, v11.4s, v0.s[0]
	WORD $0x4f801131 // fmla v17.4s, v9.4s, v0.s[0]
	WORD $0x4ead1db3 // mov v19.16b, v13.16b
	WORD $0x4f801145 // fmla v5.4s, v10.4s, v0.s[0]
	WORD $0x4f801102 // fmla v2.4s, v8.4s, v0.s[0]
	WORD $0x910011ad // add x13, x13, #4
	WORD $0x54ffeb0d // b.le .LBB45_111
	// .LBB45_112:
	WORD $0xeb0d03cc // subs x12, x30, x13
	WORD $0x5400054d // b.le .LBB45_116
	WORD $0xf9401808 // ldr x8, [x0, #48]
	WORD $0x4ebe1fcc // mov v12.16b, v30.16b
	WORD $0xd37ae50d // lsl x13, x8, #6
	// .LBB45_114:
	WORD $0x8b0900c8 // add x8, x6, x9
	WORD $0x4ddfc8c0 // ld1r { v0.4s }, [x6], #4
	WORD $0xad402488 // ldp q8, q9, [x4]
	WORD $0xf100058c // subs x12, x12, #1
	WORD $0xad412c8a // ldp q10, q11, [x4, #32]
	WORD $0x8b0d0084 // add x4, x4, x13
	WORD $0x4dc9c901 // ld1r { v1.4s }, [x8], x9
	WORD $0x4e20cd3f // fmla v31.4s, v9.4s, v0.4s
	WORD $0x4e20cd17 // fmla v23.4s, v8.4s, v0.4s
	WORD $0x4e20cd4f // fmla v15.4s, v10.4s, v0.4s
	WORD $0x4e20cd6c // fmla v12.4s, v11.4s, v0.4s
	WORD $0x4dc9c900 // ld1r { v0.4s }, [x8], x9
	WORD $0x4e21cd5d // fmla v29.4s, v10.4s, v1.4s
	WORD $0x4e21cd3c // fmla v28.4s, v9.4s, v1.4s
	WORD $0x4e21cd1b // fmla v27.4s, v8.4s, v1.4s
	WORD $0x4e21cd6e // fmla v14.4s, v11.4s, v1.4s
	WORD $0x4dc9c901 // ld1r { v1.4s }, [x8], x9
	WORD $0x4e20cd78 // fmla v24.4s, v11.4s, v0.4s
	WORD $0x4e20cd5a // fmla v26.4s, v10.4s, v0.4s
	WORD $0x4e20cd39 // fmla v25.4s, v9.4s, v0.4s
	WORD $0x4e20cd16 // fmla v22.4s, v8.4s, v0.4s
	WORD $0x4dc9c900 // ld1r { v0.4s }, [x8], x9
	WORD $0x4e21cd73 // fmla v19.4s, v11.4s, v1.4s
	WORD $0x4e21cd55 // fmla v21.4s, v10.4s, v1.4s
	WORD $0x4e21cd34 // fmla v20.4s, v9.4s, v1.4s
	WORD $0x4e21cd03 // fmla v3.4s, v8.4s, v1.4s
	WORD $0xbd400101 // ldr s1, [x8]
	WORD $0x4e20cd72 // fmla v18.4s, v11.4s, v0.4s
	WORD $0x4e20cd50 // fmla v16.4s, v10.4s, v0.4s
	WORD $0x4e20cd24 // fmla v4.4s, v9.4s, v0.4s
	WORD $0x4e20cd07 // fmla v7.4s, v8.4s, v0.4s
	WORD $0x4f811166 // fmla v6.4s, v11.4s, v1.s[0]
	WORD $0x4f811151 // fmla v17.4s, v10.4s, v1.s[0]
	WORD $0x4f811125 // fmla v5.4s, v9.4s, v1.s[0]
	WORD $0x4f811102 // fmla v2.4s, v8.4s, v1.s[0]
	WORD $0x54fffba1 // b.ne .LBB45_114
	WORD $0xb500008a // cbnz x10, .LBB45_117
	WORD $0x17fffed5 // b .LBB45_107
	// .LBB45_116:
	WORD $0x4ebe1fcc // mov v12.16b, v30.16b
	WORD $0xb4ffda6a // cbz x10, .LBB45_107
	// .LBB45_117:
	WORD $0x6948200f // ldpsw x15, x8, [x0, #64]
	WORD $0x6949400d // ldpsw x13, x16, [x0, #72]
	WORD $0xf940380e // ldr x14, [x0, #112]
	WORD $0x4eaf1dfe // mov v30.16b, v15.16b
	WORD $0x4ea21c4f // mov v15.16b, v2.16b
	WORD $0x9b0f2a8c // madd x12, x20, x15, x10
	WORD $0x4eac1d8d // mov v13.16b, v12.16b
	WORD $0x9b0d3a8e // madd x14, x20, x13, x14
	WORD $0x9b0833a8 // madd x8, x29, x8, x12
	WORD $0x9b103bac // madd x12, x29, x16, x14
	WORD $0xd37ff9b0 // lsl x16, x13, #1
	WORD $0xd37ff9ee // lsl x14, x15, #1
	WORD $0xad413102 // ldp q2, q12, [x8, #32]
	WORD $0x8b0f0101 // add x1, x8, x15
	WORD $0xad40050b // ldp q11, q1, [x8]
	WORD $0xad412989 // ldp q9, q10, [x12, #32]
	WORD $0x8b0d0183 // add x3, x12, x13
	WORD $0xad402180 // ldp q0, q8, [x12]
	WORD $0x4e2dcd8a // fmla v10.4s, v12.4s, v13.4s
	WORD $0x4e3ecc49 // fmla v9.4s, v2.4s, v30.4s
	WORD $0x4eb81f1e // mov v30.16b, v24.16b
	WORD $0x4eb71ef8 // mov v24.16b, v23.16b
	WORD $0x4e3fcc28 // fmla v8.4s, v1.4s, v31.4s
	WORD $0x4eb31e77 // mov v23.16b, v19.16b
	WORD $0xad414c22 // ldp q2, q19, [x1, #32]
	WORD $0xad40342c // ldp q12, q13, [x1]
	WORD $0x8b0e0101 // add x1, x8, x14
	WORD $0x4e38cd60 // fmla v0.4s, v11.4s, v24.4s
	WORD $0xad082be9 // stp q9, q10, [sp, #256]
	WORD $0x8b0f01ce // add x14, x14, x15
	WORD $0xad41046a // ldp q10, q1, [x3, #32]
	WORD $0xad0723e0 // stp q0, q8, [sp, #224]
	WORD $0xad402468 // ldp q8, q9, [x3]
	WORD $0x4e2ece61 // fmla v1.4s, v19.4s, v14.4s
	WORD $0x8b100183 // add x3, x12, x16
	WORD $0x4e3dcc4a // fmla v10.4s, v2.4s, v29.4s
	WORD $0xad417c7d // ldp q29, q31, [x3, #32]
	WORD $0x4e3ccda9 // fmla v9.4s, v13.4s, v28.4s
	WORD $0x4e3bcd88 // fmla v8.4s, v12.4s, v27.4s
	WORD $0xad40707b // ldp q27, q28, [x3]
	WORD $0xd37ef5e3 // lsl x3, x15, #2
	WORD $0x4ea11c2b // mov v11.16b, v1.16b
	WORD $0xad410420 // ldp q0, q1, [x1, #32]
	WORD $0xad40082c // ldp q12, q2, [x1]
	WORD $0x8b0d0201 // add x1, x16, x13
	WORD $0x8b0e0110 // add x16, x8, x14
	WORD $0x8b0f006e // add x14, x3, x15
	WORD $0x8b010181 // add x1, x12, x1
	WORD $0x8b03010f // add x15, x8, x3
	WORD $0x8b0e0108 // add x8, x8, x14
	WORD $0xd37ef5ae // lsl x14, x13, #2
	WORD $0x4e3acc1d // fmla v29.4s, v0.4s, v26.4s
	WORD $0x4e36cd9b // fmla v27.4s, v12.4s, v22.4s
	WORD $0x3dc00e00 // ldr q0, [x16, #48]
	WORD $0x3dc00c36 // ldr q22, [x1, #48]
	WORD $0x8b0d01cd // add x13, x14, x13
	WORD $0x8b0e018e // add x14, x12, x14
	WORD $0x4e3ecc3f // fmla v31.4s, v1.4s, v30.4s
	WORD $0x4e39cc5c // fmla v28.4s, v2.4s, v25.4s
	WORD $0x4ea41c82 // mov v2.16b, v4.16b
	WORD $0xad406601 // ldp q1, q25, [x16]
	WORD $0x4e37cc16 // fmla v22.4s, v0.4s, v23.4s
	WORD $0xad403033 // ldp q19, q12, [x1]
	WORD $0x8b0d018c // add x12, x12, x13
	WORD $0xad4011e0 // ldp q0, q4, [x15]
	WORD $0x4ebd1fba // mov v26.16b, v29.16b
	WORD $0xad4061d7 // ldp q23, q24, [x14]
	WORD $0x4eaa1d5d // mov v29.16b, v10.16b
	WORD $0x4e23cc33 // fmla v19.4s, v1.4s, v3.4s
	WORD $0x4e22cc98 // fmla v24.4s, v4.4s, v2.4s
	WORD $0x4e27cc17 // fmla v23.4s, v0.4s, v7.4s
	WORD $0x4eb11e20 // mov v0.16b, v17.16b
	WORD $0xad408d02 // ldp q2, q3, [x8, #16]
	WORD $0x3dc00d07 // ldr q7, [x8, #48]
	WORD $0xad408584 // ldp q4, q1, [x12, #16]
	WORD $0x4eb41e91 // mov v17.16b, v20.16b
	WORD $0x3dc00d94 // ldr q20, [x12, #48]
	WORD $0x4e20cc61 // fmla v1.4s, v3.4s, v0.4s
	WORD $0x3dc00103 // ldr q3, [x8]
	WORD $0x4ea61cc0 // mov v0.16b, v6.16b
	WORD $0x3dc00186 // ldr q6, [x12]
	WORD $0x4e25cc44 // fmla v4.4s, v2.4s, v5.4s
	WORD $0x4e31cf2c // fmla v12.4s, v25.4s, v17.4s
	WORD $0xad4135e2 // ldp q2, q13, [x15, #32]
	WORD $0x4ebc1f99 // mov v25.16b, v28.16b
	WORD $0x4e2fcc66 // fmla v6.4s, v3.4s, v15.4s
	WORD $0xad413dce // ldp q14, q15, [x14, #32]
	WORD $0x4e20ccf4 // fmla v20.4s, v7.4s, v0.4s
	WORD $0x3dc00a03 // ldr q3, [x16, #32]
	WORD $0x3dc00820 // ldr q0, [x1, #32]
	WORD $0x4ea41c85 // mov v5.16b, v4.16b
	WORD $0x4ea11c31 // mov v17.16b, v1.16b
	WORD $0x4eb71ee7 // mov v7.16b, v23.16b
	WORD $0x4e32cdaf // fmla v15.4s, v13.4s, v18.4s
	WORD $0x4e30cc4e // fmla v14.4s, v2.4s, v16.4s
	WORD $0x4eb81f04 // mov v4.16b, v24.16b
	WORD $0x4e35cc60 // fmla v0.4s, v3.4s, v21.4s
	WORD $0x4ea61cc2 // mov v2.16b, v6.16b
	WORD $0x4eb31e63 // mov v3.16b, v19.16b
	WORD $0x4eb41e86 // mov v6.16b, v20.16b
	WORD $0x4eac1d94 // mov v20.16b, v12.16b
	WORD $0x4eb61ed3 // mov v19.16b, v22.16b
	WORD $0x4ebb1f76 // mov v22.16b, v27.16b
	WORD $0x4ebf1ff8 // mov v24.16b, v31.16b
	WORD $0x4ea81d1b // mov v27.16b, v8.16b
	WORD $0x4eae1dd0 // mov v16.16b, v14.16b
	WORD $0x4eaf1df2 // mov v18.16b, v15.16b
	WORD $0x4ea91d3c // mov v28.16b, v9.16b
	WORD $0x4ea01c15 // mov v21.16b, v0.16b
	WORD $0x4eab1d6e // mov v14.16b, v11.16b
	WORD $0xad477ff7 // ldp q23, q31, [sp, #224]
	WORD $0xad4833ef // ldp q15, q12, [sp, #256]
	WORD $0x17fffe62 // b .LBB45_107
	// .LBB45_118:
	WORD $0xa947efe8 // ldp x8, x27, [sp, #120]
	WORD $0xf94033f8 // ldr x24, [sp, #96]
	WORD $0xf9406bf9 // ldr x25, [sp, #208]
	WORD $0xf9402bfa // ldr x26, [sp, #80]
	WORD $0xf100111f // cmp x8, #4
	WORD $0x54ffc2ec // b.gt .LBB45_101
	WORD $0xf9403fe8 // ldr x8, [sp, #120]
	WORD $0xf100091f // cmp x8, #2
	WORD $0x5400170d // b.le .LBB45_129
	WORD $0xf940b7e8 // ldr x8, [sp, #360]
	WORD $0xf100051f // cmp x8, #1
	WORD $0x54ffc22b // b.lt .LBB45_101
	WORD $0xf9403be8 // ldr x8, [sp, #112]
	WORD $0xf94047eb // ldr x11, [sp, #136]
	WORD $0xaa1f03e6 // mov x6, xzr
	WORD $0xa943b3ed // ldp x13, x12, [sp, #56]
	WORD $0xaa1903e5 // mov x5, x25
	WORD $0xa9423bef // ldp x15, x14, [sp, #32]
	WORD $0x9b08316b // madd x11, x11, x8, x12
	WORD $0xa94143f1 // ldp x17, x16, [sp, #16]
	WORD $0xf9402809 // ldr x9, [x0, #80]
	WORD $0xf9401808 // ldr x8, [x0, #48]
	WORD $0xf9401be2 // ldr x2, [sp, #48]
	WORD $0xf9404fe1 // ldr x1, [sp, #152]
	WORD $0x9b09070a // madd x10, x24, x9, x1
	WORD $0xd37ae504 // lsl x4, x8, #6
	WORD $0x9b0c7d0c // mul x12, x8, x12
	WORD $0x9b0d7d0d // mul x13, x8, x13
	WORD $0x9b0e7d0e // mul x14, x8, x14
	WORD $0x9b0f7d0f // mul x15, x8, x15
	WORD $0x52800028 // mov w8, #1
	WORD $0x9b090610 // madd x16, x16, x9, x1
	WORD $0x9b090631 // madd x17, x17, x9, x1
	WORD $0x9b090441 // madd x1, x2, x9, x1
	WORD $0xf9403402 // ldr x2, [x0, #104]
	WORD $0x14000015 // b .LBB45_123
	// .LBB45_122:
	WORD $0xf9406fe8 // ldr x8, [sp, #216]
	WORD $0x910100a5 // add x5, x5, #64
	WORD $0x8b061908 // add x8, x8, x6, lsl #6
	WORD $0x8b0c1903 // add x3, x8, x12, lsl #6
	WORD $0x8b0d1906 // add x6, x8, x13, lsl #6
	WORD $0x8b0f1913 // add x19, x8, x15, lsl #6
	WORD $0xad005472 // stp q18, q21, [x3]
	WORD $0xad015c76 // stp q22, q23, [x3, #32]
	WORD $0x8b0e1903 // add x3, x8, x14, lsl #6
	WORD $0x910004e8 // add x8, x7, #1
	WORD $0xad0050c3 // stp q3, q20, [x6]
	WORD $0xad0144c7 // stp q7, q17, [x6, #32]
	WORD $0xaa0703e6 // mov x6, x7
	WORD $0xad004062 // stp q2, q16, [x3]
	WORD $0xad011473 // stp q19, q5, [x3, #32]
	WORD $0xf940b7e3 // ldr x3, [sp, #360]
	WORD $0xad000660 // stp q0, q1, [x19]
	WORD $0xeb0300ff // cmp x7, x3
	WORD $0xad011a64 // stp q4, q6, [x19, #32]
	WORD $0x54ffbca0 // b.eq .LBB45_101
	// .LBB45_123:
	WORD $0xf9405be3 // ldr x3, [sp, #176]
	WORD $0x91002347 // add x7, x26, #8
	WORD $0x91003353 // add x19, x26, #12
	WORD $0xf100053f // cmp x9, #1
	WORD $0x8b180063 // add x3, x3, x24
	WORD $0x4ddfc872 // ld1r { v18.4s }, [x3], #4
	WORD $0x4d40c863 // ld1r { v3.4s }, [x3]
	WORD $0x4d40c8e2 // ld1r { v2.4s }, [x7]
	WORD $0x4d40ca60 // ld1r { v0.4s }, [x19]
	WORD $0xaa0803e7 // mov x7, x8
	WORD $0x540005cb // b.lt .LBB45_127
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0xaa0103e3 // mov x3, x1
	WORD $0x4ea01c06 // mov v6.16b, v0.16b
	WORD $0x4ea21c50 // mov v16.16b, v2.16b
	WORD $0xaa1103f3 // mov x19, x17
	WORD $0x4ea21c53 // mov v19.16b, v2.16b
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0xaa1003f4 // mov x20, x16
	WORD $0x4ea31c74 // mov v20.16b, v3.16b
	WORD $0x4ea31c67 // mov v7.16b, v3.16b
	WORD $0xaa0503f5 // mov x21, x5
	WORD $0x4ea31c71 // mov v17.16b, v3.16b
	WORD $0x4eb21e55 // mov v21.16b, v18.16b
	WORD $0xaa0903f6 // mov x22, x9
	WORD $0x4eb21e56 // mov v22.16b, v18.16b
	WORD $0x4eb21e57 // mov v23.16b, v18.16b
	WORD $0xaa0a03e8 // mov x8, x10
	// .LBB45_125:
	WORD $0xad4162b9 // ldp q25, q24, [x21, #32]
	WORD $0xf10006d6 // subs x22, x22, #1
	WORD $0xad406eba // ldp q26, q27, [x21]
	WORD $0x8b0402b5 // add x21, x21, x4
	WORD $0x4ddfc91c // ld1r { v28.4s }, [x8], #4
	WORD $0x4ddfc87d // ld1r { v29.4s }, [x3], #4
	WORD $0x4e3ccf75 // fmla v21.4s, v27.4s, v28.4s
	WORD $0x4e3ccf52 // fmla v18.4s, v26.4s, v28.4s
	WORD $0x4e3ccf36 // fmla v22.4s, v25.4s, v28.4s
	WORD $0x4e3ccf17 // fmla v23.4s, v24.4s, v28.4s
	WORD $0x4e3dcf74 // fmla v20.4s, v27.4s, v29.4s
	WORD $0x4ddfca7c // ld1r { v28.4s }, [x19], #4
	WORD $0x4e3dcf43 // fmla v3.4s, v26.4s, v29.4s
	WORD $0x4e3dcf27 // fmla v7.4s, v25.4s, v29.4s
	WORD $0x4e3dcf11 // fmla v17.4s, v24.4s, v29.4s
	WORD $0x4ddfca9d // ld1r { v29.4s }, [x20], #4
	WORD $0x4e3ccf70 // fmla v16.4s, v27.4s, v28.4s
	WORD $0x4e3ccf42 // fmla v2.4s, v26.4s, v28.4s
	WORD $0x4e3ccf33 // fmla v19.4s, v25.4s, v28.4s
	WORD $0x4e3ccf05 // fmla v5.4s, v24.4s, v28.4s
	WORD $0x4e3dcf61 // fmla v1.4s, v27.4s, v29.4s
	WORD $0x4e3dcf40 // fmla v0.4s, v26.4s, v29.4s
	WORD $0x4e3dcf24 // fmla v4.4s, v25.4s, v29.4s
	WORD $0x4e3dcf06 // fmla v6.4s, v24.4s, v29.4s
	WORD $0x54fffd01 // b.ne .LBB45_125
	WORD $0xb50001e2 // cbnz x2, .LBB45_128
	WORD $0x17ffffb5 // b .LBB45_122
	// .LBB45_127:
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4ea01c06 // mov v6.16b, v0.16b
	WORD $0x4ea21c50 // mov v16.16b, v2.16b
	WORD $0x4ea21c53 // mov v19.16b, v2.16b
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0x4ea31c74 // mov v20.16b, v3.16b
	WORD $0x4ea31c67 // mov v7.16b, v3.16b
	WORD $0x4ea31c71 // mov v17.16b, v3.16b
	WORD $0x4eb21e55 // mov v21.16b, v18.16b
	WORD $0x4eb21e56 // mov v22.16b, v18.16b
	WORD $0x4eb21e57 // mov v23.16b, v18.16b
	WORD $0xb4fff502 // cbz x2, .LBB45_122
	// .LBB45_128:
	WORD $0x69484c03 // ldpsw x3, x19, [x0, #64]
	WORD $0x69495808 // ldpsw x8, x22, [x0, #72]
	WORD $0xf9403815 // ldr x21, [x0, #112]
	WORD $0x9b030974 // madd x20, x11, x3, x2
	WORD $0x9b085575 // madd x21, x11, x8, x21
	WORD $0x9b1350d3 // madd x19, x6, x19, x20
	WORD $0xd37ff874 // lsl x20, x3, #1
	WORD $0x9b1654d5 // madd x21, x6, x22, x21
	WORD $0xd37ff916 // lsl x22, x8, #1
	WORD $0x8b030297 // add x23, x20, x3
	WORD $0xad40767c // ldp q28, q29, [x19]
	WORD $0x8b030263 // add x3, x19, x3
	WORD $0xad417e7e // ldp q30, q31, [x19, #32]
	WORD $0x8b140274 // add x20, x19, x20
	WORD $0xad4066b8 // ldp q24, q25, [x21]
	WORD $0x8b170273 // add x19, x19, x23
	WORD $0xad416eba // ldp q26, q27, [x21, #32]
	WORD $0x8b0802d7 // add x23, x22, x8
	WORD $0x8b0802a8 // add x8, x21, x8
	WORD $0x8b1602b6 // add x22, x21, x22
	WORD $0xad402468 // ldp q8, q9, [x3]
	WORD $0x4e35cfb9 // fmla v25.4s, v29.4s, v21.4s
	WORD $0xad402d0a // ldp q10, q11, [x8]
	WORD $0x4e36cfda // fmla v26.4s, v30.4s, v22.4s
	WORD $0xad417a96 // ldp q22, q30, [x20, #32]
	WORD $0x4e37cffb // fmla v27.4s, v31.4s, v23.4s
	WORD $0xad40f6d5 // ldp q21, q29, [x22, #16]
	WORD $0x4e32cf98 // fmla v24.4s, v28.4s, v18.4s
	WORD $0xad407e97 // ldp q23, q31, [x20]
	WORD $0x8b1702b4 // add x20, x21, x23
	WORD $0x4e34cd2b // fmla v11.4s, v9.4s, v20.4s
	WORD $0x3dc00ed2 // ldr q18, [x22, #48]
	WORD $0x4e23cd0a // fmla v10.4s, v8.4s, v3.4s
	WORD $0x4e33cedd // fmla v29.4s, v22.4s, v19.4s
	WORD $0xad415273 // ldp q19, q20, [x19, #32]
	WORD $0xad417296 // ldp q22, q28, [x20, #32]
	WORD $0x4e30cff5 // fmla v21.4s, v31.4s, v16.4s
	WORD $0xad40267f // ldp q31, q9, [x19]
	WORD $0x4e25cfd2 // fmla v18.4s, v30.4s, v5.4s
	WORD $0x4eaa1d43 // mov v3.16b, v10.16b
	WORD $0x4e26ce9c // fmla v28.4s, v20.4s, v6.4s
	WORD $0xad401a90 // ldp q16, q6, [x20]
	WORD $0x3dc002d4 // ldr q20, [x22]
	WORD $0x4e24ce76 // fmla v22.4s, v19.4s, v4.4s
	WORD $0x4ebd1fb3 // mov v19.16b, v29.16b
	WORD $0x4eb21e45 // mov v5.16b, v18.16b
	WORD $0x4eb81f12 // mov v18.16b, v24.16b
	WORD $0x4e20cff0 // fmla v16.4s, v31.4s, v0.4s
	WORD $0x4e21cd26 // fmla v6.4s, v9.4s, v1.4s
	WORD $0xad410460 // ldp q0, q1, [x3, #32]
	WORD $0x4e22cef4 // fmla v20.4s, v23.4s, v2.4s
	WORD $0xad417d17 // ldp q23, q31, [x8, #32]
	WORD $0x4eb61ec4 // mov v4.16b, v22.16b
	WORD $0x4eba1f56 // mov v22.16b, v26.16b
	WORD $0x4e31cc3f // fmla v31.4s, v1.4s, v17.4s
	WORD $0x4e27cc17 // fmla v23.4s, v0.4s, v7.4s
	WORD $0x4eb01e00 // mov v0.16b, v16.16b
	WORD $0x4ea61cc1 // mov v1.16b, v6.16b
	WORD $0x4ebc1f86 // mov v6.16b, v28.16b
	WORD $0x4eb41e82 // mov v2.16b, v20.16b
	WORD $0x4eb51eb0 // mov v16.16b, v21.16b
	WORD $0x4eab1d74 // mov v20.16b, v11.16b
	WORD $0x4eb91f35 // mov v21.16b, v25.16b
	WORD $0x4eb71ee7 // mov v7.16b, v23.16b
	WORD $0x4ebf1ff1 // mov v17.16b, v31.16b
	WORD $0x4ebb1f77 // mov v23.16b, v27.16b
	WORD $0x17ffff65 // b .LBB45_122
	// .LBB45_129:
	WORD $0xf940b7e8 // ldr x8, [sp, #360]
	WORD $0xf100091f // cmp x8, #2
	WORD $0x54000e0a // b.ge .LBB45_140
	WORD $0xaa1f03e9 // mov x9, xzr
	// .LBB45_131:
	WORD $0xf940b7e8 // ldr x8, [sp, #360]
	WORD $0xeb08013f // cmp x9, x8
	WORD $0x54ffaaca // b.ge .LBB45_101
	WORD $0xf9403be8 // ldr x8, [sp, #112]
	WORD $0xf94047ec // ldr x12, [sp, #136]
	WORD $0xd37ae531 // lsl x17, x9, #6
	WORD $0xa943b7ee // ldp x14, x13, [sp, #56]
	WORD $0xf940280a // ldr x10, [x0, #80]
	WORD $0x9b08358c // madd x12, x12, x8, x13
	WORD $0xf9401808 // ldr x8, [x0, #48]
	WORD $0xf9401bf0 // ldr x16, [sp, #48]
	WORD $0xf9404fef // ldr x15, [sp, #152]
	WORD $0x9b0a3f0b // madd x11, x24, x10, x15
	WORD $0xd37ae501 // lsl x1, x8, #6
	WORD $0x9b0d7d0d // mul x13, x8, x13
	WORD $0x9b0e7d0e // mul x14, x8, x14
	WORD $0xb2400128 // orr x8, x9, #0x1
	WORD $0x9b0a3e0f // madd x15, x16, x10, x15
	WORD $0xf9403410 // ldr x16, [x0, #104]
	WORD $0x1400000f // b .LBB45_134
	// .LBB45_133:
	WORD $0xf9406fe8 // ldr x8, [sp, #216]
	WORD $0x91010231 // add x17, x17, #64
	WORD $0x8b091908 // add x8, x8, x9, lsl #6
	WORD $0x8b0d1909 // add x9, x8, x13, lsl #6
	WORD $0x8b0e1903 // add x3, x8, x14, lsl #6
	WORD $0x91000448 // add x8, x2, #1
	WORD $0xad001522 // stp q2, q5, [x9]
	WORD $0xad011d26 // stp q6, q7, [x9, #32]
	WORD $0xf940b7e9 // ldr x9, [sp, #360]
	WORD $0xad000460 // stp q0, q1, [x3]
	WORD $0xeb09005f // cmp x2, x9
	WORD $0xaa0203e9 // mov x9, x2
	WORD $0xad011063 // stp q3, q4, [x3, #32]
	WORD $0x54ffa6e0 // b.eq .LBB45_101
	// .LBB45_134:
	WORD $0xf9405be2 // ldr x2, [sp, #176]
	WORD $0xf100055f // cmp x10, #1
	WORD $0x8b180042 // add x2, x2, x24
	WORD $0x4ddfc842 // ld1r { v2.4s }, [x2], #4
	WORD $0x4d40c840 // ld1r { v0.4s }, [x2]
	WORD $0xaa0803e2 // mov x2, x8
	WORD $0x540003ab // b.lt .LBB45_138
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c03 // mov v3.16b, v0.16b
	WORD $0xaa0f03e8 // mov x8, x15
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0xaa1103e3 // mov x3, x17
	WORD $0x4ea21c46 // mov v6.16b, v2.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0xaa0a03e4 // mov x4, x10
	WORD $0xaa0b03e5 // mov x5, x11
	// .LBB45_136:
	WORD $0x8b030326 // add x6, x25, x3
	WORD $0xf1000484 // subs x4, x4, #1
	WORD $0x8b010063 // add x3, x3, x1
	WORD $0xad4044d0 // ldp q16, q17, [x6]
	WORD $0xad4148d3 // ldp q19, q18, [x6, #32]
	WORD $0x4ddfc8b4 // ld1r { v20.4s }, [x5], #4
	WORD $0x4ddfc915 // ld1r { v21.4s }, [x8], #4
	WORD $0x4e34ce66 // fmla v6.4s, v19.4s, v20.4s
	WORD $0x4e34ce25 // fmla v5.4s, v17.4s, v20.4s
	WORD $0x4e34ce02 // fmla v2.4s, v16.4s, v20.4s
	WORD $0x4e34ce47 // fmla v7.4s, v18.4s, v20.4s
	WORD $0x4e35ce63 // fmla v3.4s, v19.4s, v21.4s
	WORD $0x4e35ce21 // fmla v1.4s, v17.4s, v21.4s
	WORD $0x4e35ce00 // fmla v0.4s, v16.4s, v21.4s
	WORD $0x4e35ce44 // fmla v4.4s, v18.4s, v21.4s
	WORD $0x54fffe21 // b.ne .LBB45_136
	WORD $0xb5000130 // cbnz x16, .LBB45_139
	WORD $0x17ffffd0 // b .LBB45_133
	// .LBB45_138:
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c03 // mov v3.16b, v0.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0x4ea21c46 // mov v6.16b, v2.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0xb4fff930 // cbz x16, .LBB45_133
	// .LBB45_139:
	WORD $0x69480c08 // ldpsw x8, x3, [x0, #64]
	WORD $0x69491c04 // ldpsw x4, x7, [x0, #72]
	WORD $0xf9403806 // ldr x6, [x0, #112]
	WORD $0x9b084185 // madd x5, x12, x8, x16
	WORD $0x9b041986 // madd x6, x12, x4, x6
	WORD $0x9b031523 // madd x3, x9, x3, x5
	WORD $0x9b071925 // madd x5, x9, x7, x6
	WORD $0xad404470 // ldp q16, q17, [x3]
	WORD $0x8b080068 // add x8, x3, x8
	WORD $0xad414c72 // ldp q18, q19, [x3, #32]
	WORD $0xad4054b4 // ldp q20, q21, [x5]
	WORD $0x8b0400a3 // add x3, x5, x4
	WORD $0xad4158bc // ldp q28, q22, [x5, #32]
	WORD $0xad416117 // ldp q23, q24, [x8, #32]
	WORD $0xad416c7a // ldp q26, q27, [x3, #32]
	WORD $0x4e22ce14 // fmla v20.4s, v16.4s, v2.4s
	WORD $0x4e27ce76 // fmla v22.4s, v19.4s, v7.4s
	WORD $0xad404d07 // ldp q7, q19, [x8]
	WORD $0xad404079 // ldp q25, q16, [x3]
	WORD $0x4e26ce5c // fmla v28.4s, v18.4s, v6.4s
	WORD $0x4e24cf1b // fmla v27.4s, v24.4s, v4.4s
	WORD $0x4e23cefa // fmla v26.4s, v23.4s, v3.4s
	WORD $0x4e25ce35 // fmla v21.4s, v17.4s, v5.4s
	WORD $0x4eb41e82 // mov v2.16b, v20.16b
	WORD $0x4e20ccf9 // fmla v25.4s, v7.4s, v0.4s
	WORD $0x4e21ce70 // fmla v16.4s, v19.4s, v1.4s
	WORD $0x4eb61ec7 // mov v7.16b, v22.16b
	WORD $0x4ebc1f86 // mov v6.16b, v28.16b
	WORD $0x4eba1f43 // mov v3.16b, v26.16b
	WORD $0x4ebb1f64 // mov v4.16b, v27.16b
	WORD $0x4eb51ea5 // mov v5.16b, v21.16b
	WORD $0x4eb91f20 // mov v0.16b, v25.16b
	WORD $0x4eb01e01 // mov v1.16b, v16.16b
	WORD $0x17ffffa7 // b .LBB45_133
	// .LBB45_140:
	WORD $0xf9403be8 // ldr x8, [sp, #112]
	WORD $0xf94047e9 // ldr x9, [sp, #136]
	WORD $0xaa1f03e2 // mov x2, xzr
	WORD $0xf94023ed // ldr x13, [sp, #64]
	WORD $0xf940280a // ldr x10, [x0, #80]
	WORD $0xaa1b03e1 // mov x1, x27
	WORD $0x9b08352c // madd x12, x9, x8, x13
	WORD $0xf9401808 // ldr x8, [x0, #48]
	WORD $0xf9401fe9 // ldr x9, [sp, #56]
	WORD $0xf9404fef // ldr x15, [sp, #152]
	WORD $0xf9403410 // ldr x16, [x0, #104]
	WORD $0x9b097d0e // mul x14, x8, x9
	WORD $0xf9401be9 // ldr x9, [sp, #48]
	WORD $0xd37ae511 // lsl x17, x8, #6
	WORD $0x9b0a3f0b // madd x11, x24, x10, x15
	WORD $0x9b0d7d0d // mul x13, x8, x13
	WORD $0x52800048 // mov w8, #2
	WORD $0x9b0a3d2f // madd x15, x9, x10, x15
	WORD $0x14000013 // b .LBB45_142
	// .LBB45_141:
	WORD $0xf9406fe8 // ldr x8, [sp, #216]
	WORD $0x91020021 // add x1, x1, #128
	WORD $0x8b021908 // add x8, x8, x2, lsl #6
	WORD $0x8b0d1902 // add x2, x8, x13, lsl #6
	WORD $0x8b0e1903 // add x3, x8, x14, lsl #6
	WORD $0x91000928 // add x8, x9, #2
	WORD $0xad005454 // stp q20, q21, [x2]
	WORD $0xad015c56 // stp q22, q23, [x2, #32]
	WORD $0xad024c42 // stp q2, q19, [x2, #64]
	WORD $0xad034447 // stp q7, q17, [x2, #96]
	WORD $0xf940b7e2 // ldr x2, [sp, #360]
	WORD $0xad004064 // stp q4, q16, [x3]
	WORD $0xeb02011f // cmp x8, x2
	WORD $0xaa0903e2 // mov x2, x9
	WORD $0xad011872 // stp q18, q6, [x3, #32]
	WORD $0xad020460 // stp q0, q1, [x3, #64]
	WORD $0xad031463 // stp q3, q5, [x3, #96]
	WORD $0x54ffedcc // b.gt .LBB45_131
	// .LBB45_142:
	WORD $0xf9405be9 // ldr x9, [sp, #176]
	WORD $0xf100055f // cmp x10, #1
	WORD $0x8b180129 // add x9, x9, x24
	WORD $0x4ddfc922 // ld1r { v2.4s }, [x9], #4
	WORD $0x4d40c920 // ld1r { v0.4s }, [x9]
	WORD $0xaa0803e9 // mov x9, x8
	WORD $0x540005cb // b.lt .LBB45_146
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c03 // mov v3.16b, v0.16b
	WORD $0xaa0f03e3 // mov x3, x15
	WORD $0x4ea01c05 // mov v5.16b, v0.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0xaa0103e4 // mov x4, x1
	WORD $0x4ea01c10 // mov v16.16b, v0.16b
	WORD $0x4ea01c12 // mov v18.16b, v0.16b
	WORD $0xaa0a03e5 // mov x5, x10
	WORD $0x4ea01c06 // mov v6.16b, v0.16b
	WORD $0x4ea21c53 // mov v19.16b, v2.16b
	WORD $0xaa0b03e8 // mov x8, x11
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0x4ea21c51 // mov v17.16b, v2.16b
	WORD $0x4ea21c54 // mov v20.16b, v2.16b
	WORD $0x4ea21c55 // mov v21.16b, v2.16b
	WORD $0x4ea21c56 // mov v22.16b, v2.16b
	WORD $0x4ea21c57 // mov v23.16b, v2.16b
	// .LBB45_144:
	WORD $0x4ddfc918 // ld1r { v24.4s }, [x8], #4
	WORD $0xf10004a5 // subs x5, x5, #1
	WORD $0xad7e6899 // ldp q25, q26, [x4, #-64]
	WORD $0xad7f6c9c // ldp q28, q27, [x4, #-32]
	WORD $0xad40789d // ldp q29, q30, [x4]
	WORD $0xad417c88 // ldp q8, q31, [x4, #32]
	WORD $0x4e38cf55 // fmla v21.4s, v26.4s, v24.4s
	WORD $0x4ddfc869 // ld1r { v9.4s }, [x3], #4
	WORD $0x4e38cf34 // fmla v20.4s, v25.4s, v24.4s
	WORD $0x4e38cf96 // fmla v22.4s, v28.4s, v24.4s
	WORD $0x4e38cf77 // fmla v23.4s, v27.4s, v24.4s
	WORD $0x8b110084 // add x4, x4, x17
	WORD $0x4e38cfd3 // fmla v19.4s, v30.4s, v24.4s
	WORD $0x4e38cfa2 // fmla v2.4s, v29.4s, v24.4s
	WORD $0x4e38cd07 // fmla v7.4s, v8.4s, v24.4s
	WORD $0x4e38cff1 // fmla v17.4s, v31.4s, v24.4s
	WORD $0x4e29cf50 // fmla v16.4s, v26.4s, v9.4s
	WORD $0x4e29cf24 // fmla v4.4s, v25.4s, v9.4s
	WORD $0x4e29cf92 // fmla v18.4s, v28.4s, v9.4s
	WORD $0x4e29cf66 // fmla v6.4s, v27.4s, v9.4s
	WORD $0x4e29cfc1 // fmla v1.4s, v30.4s, v9.4s
	WORD $0x4e29cfa0 // fmla v0.4s, v29.4s, v9.4s
	WORD $0x4e29cd03 // fmla v3.4s, v8.4s, v9.4s
	WORD $0x4e29cfe5 // fmla v5.4s, v31.4s, v9.4s
	WORD $0x54fffd01 // b.ne .LBB45_144
	WORD $0xb5000230 // cbnz x16, .LBB45_147
	WORD $0x17ffffbb // b .LBB45_141
	// .LBB45_146:
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c03 // mov v3.16b, v0.16b
	WORD $0x4ea01c05 // mov v5.16b, v0.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4ea01c10 // mov v16.16b, v0.16b
	WORD $0x4ea01c12 // mov v18.16b, v0.16b
	WORD $0x4ea01c06 // mov v6.16b, v0.16b
	WORD $0x4ea21c53 // mov v19.16b, v2.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0x4ea21c51 // mov v17.16b, v2.16b
	WORD $0x4ea21c54 // mov v20.16b, v2.16b
	WORD $0x4ea21c55 // mov v21.16b, v2.16b
	WORD $0x4ea21c56 // mov v22.16b, v2.16b
	WORD $0x4ea21c57 // mov v23.16b, v2.16b
	WORD $0xb4fff590 // cbz x16, .LBB45_141
	// .LBB45_147:
	WORD $0x69480c05 // ldpsw x5, x3, [x0, #64]
	WORD $0x69491006 // ldpsw x6, x4, [x0, #72]
	WORD $0xf9403807 // ldr x7, [x0, #112]
	WORD $0x9b054188 // madd x8, x12, x5, x16
	WORD $0x9b061d87 // madd x7, x12, x6, x7
	WORD $0x9b032053 // madd x19, x2, x3, x8
	WORD $0x9b041c47 // madd x7, x2, x4, x7
	WORD $0xad407e7e // ldp q30, q31, [x19]
	WORD $0x8b030268 // add x8, x19, x3
	WORD $0xad412668 // ldp q8, q9, [x19, #32]
	WORD $0x8b050273 // add x19, x19, x5
	WORD $0xad4064f8 // ldp q24, q25, [x7]
	WORD $0x8b0400e5 // add x5, x7, x4
	WORD $0xad416cfa // ldp q26, q27, [x7, #32]
	WORD $0x8b0600e6 // add x6, x7, x6
	WORD $0xad402d0a // ldp q10, q11, [x8]
	WORD $0x8b030263 // add x3, x19, x3
	WORD $0xad4074bc // ldp q28, q29, [x5]
	WORD $0x4e35cff9 // fmla v25.4s, v31.4s, v21.4s
	WORD $0x4e36cd1a // fmla v26.4s, v8.4s, v22.4s
	WORD $0xad412276 // ldp q22, q8, [x19, #32]
	WORD $0x4e34cfd8 // fmla v24.4s, v30.4s, v20.4s
	WORD $0xad40d0d5 // ldp q21, q20, [x6, #16]
	WORD $0x8b0400c4 // add x4, x6, x4
	WORD $0x4e37cd3b // fmla v27.4s, v9.4s, v23.4s
	WORD $0x4e33cd7d // fmla v29.4s, v11.4s, v19.4s
	WORD $0xad402677 // ldp q23, q9, [x19]
	WORD $0x3dc00cde // ldr q30, [x6, #48]
	WORD $0xad417c73 // ldp q19, q31, [x3, #32]
	WORD $0x4e32ced4 // fmla v20.4s, v22.4s, v18.4s
	WORD $0xad415892 // ldp q18, q22, [x4, #32]
	WORD $0x4e22cd5c // fmla v28.4s, v10.4s, v2.4s
	WORD $0x4e30cd35 // fmla v21.4s, v9.4s, v16.4s
	WORD $0xad402c69 // ldp q9, q11, [x3]
	WORD $0x4e26cd1e // fmla v30.4s, v8.4s, v6.4s
	WORD $0x4e25cff6 // fmla v22.4s, v31.4s, v5.4s
	WORD $0xad401490 // ldp q16, q5, [x4]
	WORD $0x3dc000df // ldr q31, [x6]
	WORD $0x4e23ce72 // fmla v18.4s, v19.4s, v3.4s
	WORD $0x4ebc1f82 // mov v2.16b, v28.16b
	WORD $0x4ebd1fb3 // mov v19.16b, v29.16b
	WORD $0x4e20cd30 // fmla v16.4s, v9.4s, v0.4s
	WORD $0x4e21cd65 // fmla v5.4s, v11.4s, v1.4s
	WORD $0x4ebe1fc6 // mov v6.16b, v30.16b
	WORD $0xad410500 // ldp q0, q1, [x8, #32]
	WORD $0x4e24ceff // fmla v31.4s, v23.4s, v4.4s
	WORD $0xad4124b7 // ldp q23, q9, [x5, #32]
	WORD $0x4eb21e43 // mov v3.16b, v18.16b
	WORD $0x4eb41e92 // mov v18.16b, v20.16b
	WORD $0x4eb81f14 // mov v20.16b, v24.16b
	WORD $0x4e31cc29 // fmla v9.4s, v1.4s, v17.4s
	WORD $0x4e27cc17 // fmla v23.4s, v0.4s, v7.4s
	WORD $0x4eb01e00 // mov v0.16b, v16.16b
	WORD $0x4ea51ca1 // mov v1.16b, v5.16b
	WORD $0x4eb61ec5 // mov v5.16b, v22.16b
	WORD $0x4ebf1fe4 // mov v4.16b, v31.16b
	WORD $0x4eb51eb0 // mov v16.16b, v21.16b
	WORD $0x4eb91f35 // mov v21.16b, v25.16b
	WORD $0x4eba1f56 // mov v22.16b, v26.16b
	WORD $0x4eb71ee7 // mov v7.16b, v23.16b
	WORD $0x4ea91d31 // mov v17.16b, v9.16b
	WORD $0x4ebb1f77 // mov v23.16b, v27.16b
	WORD $0x17ffff6d // b .LBB45_141
	// .LBB45_148:
	WORD $0xa95b4ff4 // ldp x20, x19, [sp, #432]
	WORD $0xf940b3fd // ldr x29, [sp, #352]
	WORD $0xa95a57f6 // ldp x22, x21, [sp, #416]
	WORD $0xa9595ff8 // ldp x24, x23, [sp, #400]
	WORD $0xa95867fa // ldp x26, x25, [sp, #384]
	WORD $0xa9576ffe // ldp x30, x27, [sp, #368]
	WORD $0x6d5523e9 // ldp d9, d8, [sp, #336]
	WORD $0x6d542beb // ldp d11, d10, [sp, #320]
	WORD $0x6d5333ed // ldp d13, d12, [sp, #304]
	WORD $0x6d523bef // ldp d15, d14, [sp, #288]
	WORD $0x910703ff // add sp, sp, #448
	WORD $0xd65f03c0 // ret

	// pack:
	WORD $0xd10243ff // sub sp, sp, #144
	WORD $0xa9046ffe // stp x30, x27, [sp, #64]
	WORD $0xa90567fa // stp x26, x25, [sp, #80]
	WORD $0xa9065ff8 // stp x24, x23, [sp, #96]
	WORD $0xa90757f6 // stp x22, x21, [sp, #112]
	WORD $0xa9084ff4 // stp x20, x19, [sp, #128]
	WORD $0xf9403008 // ldr x8, [x0, #96]
	WORD $0xa940a41a // ldp x26, x9, [x0, #8]
	WORD $0xf100051f // cmp x8, #1
	WORD $0xf9000be8 // str x8, [sp, #16]
	WORD $0xa90327fd // stp x29, x9, [sp, #48]
	WORD $0x540000e1 // b.ne .LBB46_3
	WORD $0xf940280c // ldr x12, [x0, #80]
	WORD $0xf100218e // subs x14, x12, #8
	WORD $0x5400008b // b.lt .LBB46_3
	WORD $0xf940140f // ldr x15, [x0, #40]
	WORD $0xf10021ff // cmp x15, #8
	WORD $0x5400176a // b.ge .LBB46_28
	// .LBB46_3:
	WORD $0xaa1f03eb // mov x11, xzr
	WORD $0xaa1a03ed // mov x13, x26
	// .LBB46_4:
	WORD $0xf9402c0f // ldr x15, [x0, #88]
	WORD $0xf940140c // ldr x12, [x0, #40]
	WORD $0xf10005ff // cmp x15, #1
	WORD $0x540010c1 // b.ne .LBB46_17
	WORD $0xb201f3e8 // mov x8, #-6148914691236517206
	WORD $0xf940280d // ldr x13, [x0, #80]
	WORD $0xa90003ef // stp x15, x0, [sp]
	WORD $0xd2410508 // eor x8, x8, #0x8000000000000001
	WORD $0x9b487d88 // smulh x8, x12, x8
	WORD $0xf10005bf // cmp x13, #1
	WORD $0x8b48fd08 // add x8, x8, x8, lsr #63
	WORD $0x8b080508 // add x8, x8, x8, lsl #1
	WORD $0xd37ff90b // lsl x11, x8, #1
	WORD $0x54000f2b // b.lt .LBB46_16
	WORD $0x8b0d05a8 // add x8, x13, x13, lsl #1
	WORD $0xf9400be9 // ldr x9, [sp, #16]
	WORD $0xaa1f03e4 // mov x4, xzr
	WORD $0xd37ef52f // lsl x15, x9, #2
	WORD $0xd37df110 // lsl x16, x8, #3
	WORD $0x52800108 // mov w8, #8
	WORD $0x14000006 // b .LBB46_8
	// .LBB46_7:
	WORD $0xf9400fe8 // ldr x8, [sp, #24]
	WORD $0xeb0d00bf // cmp x5, x13
	WORD $0xaa0503e4 // mov x4, x5
	WORD $0x91002108 // add x8, x8, #8
	WORD $0x54000daa // b.ge .LBB46_16
	// .LBB46_8:
	WORD $0xeb0801bf // cmp x13, x8
	WORD $0xf9000fe8 // str x8, [sp, #24]
	WORD $0x91002085 // add x5, x4, #8
	WORD $0x9a88b1a8 // csel x8, x13, x8, lt
	WORD $0xf100057f // cmp x11, #1
	WORD $0xf90017e8 // str x8, [sp, #40]
	WORD $0x54fffeab // b.lt .LBB46_7
	WORD $0xf9400be2 // ldr x2, [sp, #16]
	WORD $0xf9401fe3 // ldr x3, [sp, #56]
	WORD $0x528000a1 // mov w1, #5
	WORD $0xb27f008a // orr x10, x4, #0x2
	WORD $0xb240048e // orr x14, x4, #0x3
	WORD $0xb27e0091 // orr x17, x4, #0x4
	WORD $0x9b027c89 // mul x9, x4, x2
	WORD $0x8b040480 // add x0, x4, x4, lsl #1
	WORD $0xaa010081 // orr x1, x4, x1
	WORD $0xaa1f03e6 // mov x6, xzr
	WORD $0x9b027ca8 // mul x8, x5, x2
	WORD $0xd37df019 // lsl x25, x0, #3
	WORD $0x8b010420 // add x0, x1, x1, lsl #1
	WORD $0x9b027d54 // mul x20, x10, x2
	WORD $0x8b0a054a // add x10, x10, x10, lsl #1
	WORD $0xf90013e9 // str x9, [sp, #32]
	WORD $0xb2400089 // orr x9, x4, #0x1
	WORD $0x9b027d33 // mul x19, x9, x2
	WORD $0xd37df15d // lsl x29, x10, #3
	WORD $0xaa1a03ea // mov x10, x26
	WORD $0x8b080877 // add x23, x3, x8, lsl #2
	WORD $0x8b090528 // add x8, x9, x9, lsl #1
	WORD $0xb27f0489 // orr x9, x4, #0x6
	WORD $0x9b027dd5 // mul x21, x14, x2
	WORD $0x8b0e05ce // add x14, x14, x14, lsl #1
	WORD $0xd37df11b // lsl x27, x8, #3
	WORD $0x9b027e36 // mul x22, x17, x2
	WORD $0x8b110631 // add x17, x17, x17, lsl #1
	WORD $0xd37df1de // lsl x30, x14, #3
	WORD $0x9b027c38 // mul x24, x1, x2
	WORD $0xd37df22e // lsl x14, x17, #3
	WORD $0x9b027d27 // mul x7, x9, x2
	WORD $0x8b090529 // add x9, x9, x9, lsl #1
	WORD $0xd37df002 // lsl x2, x0, #3
	WORD $0xd37df128 // lsl x8, x9, #3
	WORD $0xaa0303e9 // mov x9, x3
	WORD $0x14000006 // b .LBB46_11
	// .LBB46_10:
	WORD $0x910018c6 // add x6, x6, #6
	WORD $0x91006129 // add x9, x9, #24
	WORD $0x8b10014a // add x10, x10, x16
	WORD $0xeb0b00df // cmp x6, x11
	WORD $0x54fff96a // b.ge .LBB46_7
	// .LBB46_11:
	WORD $0x9b0d7cd1 // mul x17, x6, x13
	WORD $0x8b0616e1 // add x1, x23, x6, lsl #5
	WORD $0xeb0d00bf // cmp x5, x13
	WORD $0xf9800020 // prfm pldl1keep, [x1]
	WORD $0xf9802020 // prfm pldl1keep, [x1, #64]
	WORD $0xf9804020 // prfm pldl1keep, [x1, #128]
	WORD $0x8b110b43 // add x3, x26, x17, lsl #2
	WORD $0xaa0403f1 // mov x17, x4
	WORD $0x8b190060 // add x0, x3, x25
	WORD $0xf9806010 // prfm pstl1keep, [x0, #192]
	WORD $0xf9808010 // prfm pstl1keep, [x0, #256]
	WORD $0xf980a010 // prfm pstl1keep, [x0, #320]
	WORD $0x5400040c // b.gt .LBB46_13
	WORD $0xf9401ff1 // ldr x17, [sp, #56]
	WORD $0xf94013e1 // ldr x1, [sp, #32]
	WORD $0x8b060a31 // add x17, x17, x6, lsl #2
	WORD $0x8b010a21 // add x1, x17, x1, lsl #2
	WORD $0xad400021 // ldp q1, q0, [x1]
	WORD $0x8b130a21 // add x1, x17, x19, lsl #2
	WORD $0xad000001 // stp q1, q0, [x0]
	WORD $0x8b1b0060 // add x0, x3, x27
	WORD $0xad400021 // ldp q1, q0, [x1]
	WORD $0x8b140a21 // add x1, x17, x20, lsl #2
	WORD $0xad000001 // stp q1, q0, [x0]
	WORD $0x8b1d0060 // add x0, x3, x29
	WORD $0xad400021 // ldp q1, q0, [x1]
	WORD $0x8b150a21 // add x1, x17, x21, lsl #2
	WORD $0xad000001 // stp q1, q0, [x0]
	WORD $0x8b1e0060 // add x0, x3, x30
	WORD $0xad400021 // ldp q1, q0, [x1]
	WORD $0x8b160a21 // add x1, x17, x22, lsl #2
	WORD $0xad000001 // stp q1, q0, [x0]
	WORD $0x8b0e0060 // add x0, x3, x14
	WORD $0xad400021 // ldp q1, q0, [x1]
	WORD $0x8b180a21 // add x1, x17, x24, lsl #2
	WORD $0x8b070a31 // add x17, x17, x7, lsl #2
	WORD $0xad000001 // stp q1, q0, [x0]
	WORD $0x8b020060 // add x0, x3, x2
	WORD $0xad400021 // ldp q1, q0, [x1]
	WORD $0xad000001 // stp q1, q0, [x0]
	WORD $0xad400221 // ldp q1, q0, [x17]
	WORD $0x8b080071 // add x17, x3, x8
	WORD $0xad000221 // stp q1, q0, [x17]
	WORD $0xb2400891 // orr x17, x4, #0x7
	// .LBB46_13:
	WORD $0xeb1101bf // cmp x13, x17
	WORD $0x54fff9cd // b.le .LBB46_10
	WORD $0x52800300 // mov w0, #24
	WORD $0x9b1125e3 // madd x3, x15, x17, x9
	WORD $0x9b002a21 // madd x1, x17, x0, x10
	WORD $0xf94017e0 // ldr x0, [sp, #40]
	WORD $0xcb110000 // sub x0, x0, x17
	// .LBB46_15:
	WORD $0xf9400871 // ldr x17, [x3, #16]
	WORD $0x3dc00060 // ldr q0, [x3]
	WORD $0xf1000400 // subs x0, x0, #1
	WORD $0x8b0f0063 // add x3, x3, x15
	WORD $0xf9000831 // str x17, [x1, #16]
	WORD $0x3c818420 // str q0, [x1], #24
	WORD $0x54ffff41 // b.ne .LBB46_15
	WORD $0x17ffffc1 // b .LBB46_10
	// .LBB46_16:
	WORD $0x9b0b7da8 // mul x8, x13, x11
	WORD $0xa94003ef // ldp x15, x0, [sp]
	WORD $0x8b080b4d // add x13, x26, x8, lsl #2
	// .LBB46_17:
	WORD $0xeb0c017f // cmp x11, x12
	WORD $0x540004ca // b.ge .LBB46_27
	WORD $0x9b0f7d69 // mul x9, x11, x15
	WORD $0xf9401fee // ldr x14, [sp, #56]
	WORD $0x8b0f05ea // add x10, x15, x15, lsl #1
	WORD $0xf9402808 // ldr x8, [x0, #80]
	WORD $0xd37ef5ef // lsl x15, x15, #2
	WORD $0xd37df14a // lsl x10, x10, #3
	WORD $0x8b0909c9 // add x9, x14, x9, lsl #2
	WORD $0xf9400bee // ldr x14, [sp, #16]
	WORD $0xd37ef5ce // lsl x14, x14, #2
	WORD $0x14000005 // b .LBB46_20
	// .LBB46_19:
	WORD $0x9100196b // add x11, x11, #6
	WORD $0x8b0a0129 // add x9, x9, x10
	WORD $0xeb0c017f // cmp x11, x12
	WORD $0x5400030a // b.ge .LBB46_27
	// .LBB46_20:
	WORD $0xf100051f // cmp x8, #1
	WORD $0x54ffff6b // b.lt .LBB46_19
	WORD $0xaa1f03f0 // mov x16, xzr
	WORD $0x91001571 // add x17, x11, #5
	WORD $0xaa0903e0 // mov x0, x9
	WORD $0x14000005 // b .LBB46_23
	// .LBB46_22:
	WORD $0x91000610 // add x16, x16, #1
	WORD $0x8b0e0000 // add x0, x0, x14
	WORD $0xeb08021f // cmp x16, x8
	WORD $0x54fffe60 // b.eq .LBB46_19
	// .LBB46_23:
	WORD $0xaa0003e1 // mov x1, x0
	WORD $0xaa0b03e2 // mov x2, x11
	WORD $0x14000006 // b .LBB46_25
	// .LBB46_24:
	WORD $0xeb11005f // cmp x2, x17
	WORD $0x91000442 // add x2, x2, #1
	WORD $0x8b0f0021 // add x1, x1, x15
	WORD $0xbc0045a0 // str s0, [x13], #4
	WORD $0x54fffeaa // b.ge .LBB46_22
	// .LBB46_25:
	WORD $0x2f00e400 // movi d0, #0000000000000000
	WORD $0xeb0c005f // cmp x2, x12
	WORD $0x54ffff2a // b.ge .LBB46_24
	WORD $0xbd400020 // ldr s0, [x1]
	WORD $0x17fffff7 // b .LBB46_24
	// .LBB46_27:
	WORD $0xa9484ff4 // ldp x20, x19, [sp, #128]
	WORD $0xf9401bfd // ldr x29, [sp, #48]
	WORD $0xa94757f6 // ldp x22, x21, [sp, #112]
	WORD $0xa9465ff8 // ldp x24, x23, [sp, #96]
	WORD $0xa94567fa // ldp x26, x25, [sp, #80]
	WORD $0xa9446ffe // ldp x30, x27, [sp, #64]
	WORD $0x910243ff // add sp, sp, #144
	WORD $0xd65f03c0 // ret
	// .LBB46_28:
	WORD $0xf9402c10 // ldr x16, [x0, #88]
	WORD $0x8b0c0588 // add x8, x12, x12, lsl #1
	WORD $0xaa1f03f1 // mov x17, xzr
	WORD $0x52800313 // mov w19, #24
	WORD $0xaa1a03ed // mov x13, x26
	WORD $0xd37ef60a // lsl x10, x16, #2
	WORD $0x8b100609 // add x9, x16, x16, lsl #1
	WORD $0xd37df101 // lsl x1, x8, #3
	WORD $0xd37bea0b // lsl x11, x16, #5
	WORD $0xd37df202 // lsl x2, x16, #3
	WORD $0xd37cee04 // lsl x4, x16, #4
	WORD $0x8b100148 // add x8, x10, x16
	WORD $0xd37ef523 // lsl x3, x9, #2
	WORD $0xd37df126 // lsl x6, x9, #3
	WORD $0xd37ef505 // lsl x5, x8, #2
	WORD $0xcb0a0167 // sub x7, x11, x10
	// .LBB46_29:
	WORD $0x91002228 // add x8, x17, #8
	WORD $0x9b117e09 // mul x9, x16, x17
	WORD $0xf9401fea // ldr x10, [sp, #56]
	WORD $0xaa1f03f5 // mov x21, xzr
	WORD $0x9b087e08 // mul x8, x16, x8
	WORD $0x8b090954 // add x20, x10, x9, lsl #2
	WORD $0x8b08094b // add x11, x10, x8, lsl #2
	// .LBB46_30:
	WORD $0xaa1503e8 // mov x8, x21
	WORD $0x910022b5 // add x21, x21, #8
	WORD $0xeb0c02bf // cmp x21, x12
	WORD $0x9a88c1c8 // csel x8, x14, x8, gt
	WORD $0x8b0c010a // add x10, x8, x12
	WORD $0x8b080509 // add x9, x8, x8, lsl #1
	WORD $0x8b080a99 // add x25, x20, x8, lsl #2
	WORD $0x9b13354a // madd x10, x10, x19, x13
	WORD $0xd37df128 // lsl x8, x9, #3
	WORD $0x8b100b29 // add x9, x25, x16, lsl #2
	WORD $0x8b020336 // add x22, x25, x2
	WORD $0x8b030338 // add x24, x25, x3
	WORD $0x8b080177 // add x23, x11, x8
	WORD $0x8b0801a8 // add x8, x13, x8
	WORD $0xf98002e0 // prfm pldl1keep, [x23]
	WORD $0xf98022e0 // prfm pldl1keep, [x23, #64]
	WORD $0xf98042e0 // prfm pldl1keep, [x23, #128]
	WORD $0x8b040337 // add x23, x25, x4
	WORD $0xf9800150 // prfm pstl1keep, [x10]
	WORD $0xf9802150 // prfm pstl1keep, [x10, #64]
	WORD $0xf9804150 // prfm pstl1keep, [x10, #128]
	WORD $0x8b05032a // add x10, x25, x5
	WORD $0xad4012f3 // ldp q19, q4, [x23]
	WORD $0xad401954 // ldp q20, q6, [x10]
	WORD $0xad400130 // ldp q16, q0, [x9]
	WORD $0x8b060329 // add x9, x25, x6
	WORD $0xad400731 // ldp q17, q1, [x25]
	WORD $0x8b070339 // add x25, x25, x7
	WORD $0xad400f12 // ldp q18, q3, [x24]
	WORD $0x4e943a78 // zip1 v24.4s, v19.4s, v20.4s
	WORD $0xad401535 // ldp q21, q5, [x9]
	WORD $0x4e947a73 // zip2 v19.4s, v19.4s, v20.4s
	WORD $0xad401f36 // ldp q22, q7, [x25]
	WORD $0x4e903a39 // zip1 v25.4s, v17.4s, v16.4s
	WORD $0xad400ad7 // ldp q23, q2, [x22]
	WORD $0x4e907a30 // zip2 v16.4s, v17.4s, v16.4s
	WORD $0x4e963abb // zip1 v27.4s, v21.4s, v22.4s
	WORD $0x4e967ab4 // zip2 v20.4s, v21.4s, v22.4s
	WORD $0x4e923afa // zip1 v26.4s, v23.4s, v18.4s
	WORD $0x4e927af1 // zip2 v17.4s, v23.4s, v18.4s
	WORD $0x4eb81f12 // mov v18.16b, v24.16b
	WORD $0x4e803837 // zip1 v23.4s, v1.4s, v0.4s
	WORD $0x4e807820 // zip2 v0.4s, v1.4s, v0.4s
	WORD $0x4e867881 // zip2 v1.4s, v4.4s, v6.4s
	WORD $0x6e180772 // mov v18.d[1], v27.d[0]
	WORD $0x4edb7b16 // zip2 v22.2d, v24.2d, v27.2d
	WORD $0x4ed47a78 // zip2 v24.2d, v19.2d, v20.2d
	WORD $0x4eda7b35 // zip2 v21.2d, v25.2d, v26.2d
	WORD $0x6e180759 // mov v25.d[1], v26.d[0]
	WORD $0x4e86389a // zip1 v26.4s, v4.4s, v6.4s
	WORD $0x6e180693 // mov v19.d[1], v20.d[0]
	WORD $0x4eb71ee6 // mov v6.16b, v23.16b
	WORD $0x4e8738b4 // zip1 v20.4s, v5.4s, v7.4s
	WORD $0x4e8778a4 // zip2 v4.4s, v5.4s, v7.4s
	WORD $0x3c828116 // stur q22, [x8, #40]
	WORD $0xad004919 // stp q25, q18, [x8]
	WORD $0x4ed17a12 // zip2 v18.2d, v16.2d, v17.2d
	WORD $0x6e180630 // mov v16.d[1], v17.d[0]
	WORD $0x4e833851 // zip1 v17.4s, v2.4s, v3.4s
	WORD $0x4e837842 // zip2 v2.4s, v2.4s, v3.4s
	WORD $0x4eba1f45 // mov v5.16b, v26.16b
	WORD $0x4ed47b43 // zip2 v3.2d, v26.2d, v20.2d
	WORD $0x3c818115 // stur q21, [x8, #24]
	WORD $0x3c858118 // stur q24, [x8, #88]
	WORD $0xad01cd10 // stp q16, q19, [x8, #48]
	WORD $0x4ea11c30 // mov v16.16b, v1.16b
	WORD $0x6e180685 // mov v5.d[1], v20.d[0]
	WORD $0x6e180626 // mov v6.d[1], v17.d[0]
	WORD $0x4ed17ae7 // zip2 v7.2d, v23.2d, v17.2d
	WORD $0x4ea01c11 // mov v17.16b, v0.16b
	WORD $0x4ec47821 // zip2 v1.2d, v1.2d, v4.2d
	WORD $0x4ec27800 // zip2 v0.2d, v0.2d, v2.2d
	WORD $0x3c848112 // stur q18, [x8, #72]
	WORD $0x6e180490 // mov v16.d[1], v4.d[0]
	WORD $0x3c888103 // stur q3, [x8, #136]
	WORD $0x6e180451 // mov v17.d[1], v2.d[0]
	WORD $0xad031506 // stp q6, q5, [x8, #96]
	WORD $0x3c878107 // stur q7, [x8, #120]
	WORD $0x3c8b8101 // stur q1, [x8, #184]
	WORD $0xad04c111 // stp q17, q16, [x8, #144]
	WORD $0x3c8a8100 // stur q0, [x8, #168]
	WORD $0x54fff5eb // b.lt .LBB46_30
	WORD $0x91003a28 // add x8, x17, #14
	WORD $0x91001a2b // add x11, x17, #6
	WORD $0x8b0101ad // add x13, x13, x1
	WORD $0xeb0f011f // cmp x8, x15
	WORD $0xaa0b03f1 // mov x17, x11
	WORD $0x54fff44d // b.le .LBB46_29
	WORD $0x17fffed9 // b .LBB46_4

	// turn:
	WORD $0xf940140c // ldr x12, [x0, #40]
	WORD $0xf100059f // cmp x12, #1
	WORD $0x5400204b // b.lt .LBB47_27
	WORD $0xd10343ff // sub sp, sp, #208
	WORD $0xf9003bfd // str x29, [sp, #112]
	WORD $0xa9086ffe // stp x30, x27, [sp, #128]
	WORD $0xa90967fa // stp x26, x25, [sp, #144]
	WORD $0xa90a5ff8 // stp x24, x23, [sp, #160]
	WORD $0xa90b57f6 // stp x22, x21, [sp, #176]
	WORD $0xa90c4ff4 // stp x20, x19, [sp, #192]
	WORD $0xf9402c04 // ldr x4, [x0, #88]
	WORD $0xf940180d // ldr x13, [x0, #48]
	WORD $0x52800388 // mov w8, #28
	WORD $0xa9409c0e // ldp x14, x7, [x0, #8]
	WORD $0x5280018a // mov w10, #12
	WORD $0x9b083890 // madd x16, x4, x8, x14
	WORD $0xd37cedb1 // lsl x17, x13, #4
	WORD $0x52800289 // mov w9, #20
	WORD $0x5280030b // mov w11, #24
	WORD $0xd377d9a6 // lsl x6, x13, #9
	WORD $0xd37ef496 // lsl x22, x4, #2
	WORD $0x9b047da8 // mul x8, x13, x4
	WORD $0xf100063f // cmp x17, #1
	WORD $0xd37ae5a1 // lsl x1, x13, #6
	WORD $0x9a9fc634 // csinc x20, x17, xzr, gt
	WORD $0xf1001e3f // cmp x17, #7
	WORD $0xd37be897 // lsl x23, x4, #5
	WORD $0x9b0a3880 // madd x0, x4, x10, x14
	WORD $0xd37ef68a // lsl x10, x20, #2
	WORD $0xfa41c880 // ccmp x4, #1, #0, gt
	WORD $0x8b040dd8 // add x24, x14, x4, lsl #3
	WORD $0x8b0411d9 // add x25, x14, x4, lsl #4
	WORD $0xaa1f03e2 // mov x2, xzr
	WORD $0x9b0b3883 // madd x3, x4, x11, x14
	WORD $0xaa1f03e5 // mov x5, xzr
	WORD $0xaa1f03ef // mov x15, xzr
	WORD $0xd37ae508 // lsl x8, x8, #6
	WORD $0x927cea9b // and x27, x20, #0x7ffffffffffffff0
	WORD $0x1a9f17eb // cset w11, eq
	WORD $0x9b093893 // madd x19, x4, x9, x14
	WORD $0x8b0a00e9 // add x9, x7, x10
	WORD $0x8b1601da // add x26, x14, x22
	WORD $0xa901a3e7 // stp x7, x8, [sp, #24]
	WORD $0x8b0a01c8 // add x8, x14, x10
	WORD $0xaa0e03fd // mov x29, x14
	WORD $0xd1001108 // sub x8, x8, #4
	WORD $0xaa0c03ea // mov x10, x12
	WORD $0xb90017eb // str w11, [sp, #20]
	WORD $0xa90027e8 // stp x8, x9, [sp]
	WORD $0x8b0700c8 // add x8, x6, x7
	WORD $0x91020109 // add x9, x8, #128
	WORD $0xa903b3e4 // stp x4, x12, [sp, #56]
	WORD $0xa902d3fb // stp x27, x20, [sp, #40]
	WORD $0x1400000f // b .LBB47_3
	// .LBB47_2:
	WORD $0xa945bfe9 // ldp x9, x15, [sp, #88]
	WORD $0x910004a5 // add x5, x5, #1
	WORD $0xa943b3e4 // ldp x4, x12, [sp, #56]
	WORD $0xf9402bea // ldr x10, [sp, #80]
	WORD $0xf9403fe2 // ldr x2, [sp, #120]
	WORD $0xf94013e8 // ldr x8, [sp, #32]
	WORD $0x8b0f008f // add x15, x4, x15
	WORD $0xcb04014a // sub x10, x10, x4
	WORD $0x8b080042 // add x2, x2, x8
	WORD $0xeb0c01ff // cmp x15, x12
	WORD $0x8b0800e7 // add x7, x7, x8
	WORD $0x8b080129 // add x9, x9, x8
	WORD $0x8b0803bd // add x29, x29, x8
	WORD $0x5400174a // b.ge .LBB47_26
	// .LBB47_3:
	WORD $0xeb0a009f // cmp x4, x10
	WORD $0xcb0f0188 // sub x8, x12, x15
	WORD $0xa90617ef // stp x15, x5, [sp, #96]
	WORD $0x9a8ab08b // csel x11, x4, x10, lt
	WORD $0xeb04011f // cmp x8, x4
	WORD $0xf9003fe2 // str x2, [sp, #120]
	WORD $0x9a84b10f // csel x15, x8, x4, lt
	WORD $0xa904abeb // stp x11, x10, [sp, #72]
	WORD $0xf10021ff // cmp x15, #8
	WORD $0xf9002fe9 // str x9, [sp, #88]
	WORD $0x540007aa // b.ge .LBB47_16
	WORD $0xaa1f03f5 // mov x21, xzr
	// .LBB47_5:
	WORD $0xa942d3fb // ldp x27, x20, [sp, #40]
	WORD $0xeb0f02bf // cmp x21, x15
	WORD $0xf94037e5 // ldr x5, [sp, #104]
	WORD $0xf94027e2 // ldr x2, [sp, #72]
	WORD $0x54fffc4a // b.ge .LBB47_2
	WORD $0x9b057c28 // mul x8, x1, x5
	WORD $0xa9402bef // ldp x15, x10, [sp]
	WORD $0xd37ae449 // lsl x9, x2, #6
	WORD $0xd1010129 // sub x9, x9, #64
	WORD $0x8b08014a // add x10, x10, x8
	WORD $0x8b0801cc // add x12, x14, x8
	WORD $0x9b0929aa // madd x10, x13, x9, x10
	WORD $0xf9400fe9 // ldr x9, [sp, #24]
	WORD $0x8b080129 // add x9, x9, x8
	WORD $0x9b15242b // madd x11, x1, x21, x9
	WORD $0x8b0801e8 // add x8, x15, x8
	WORD $0xd37ef6a9 // lsl x9, x21, #2
	WORD $0x8b020908 // add x8, x8, x2, lsl #2
	WORD $0x8b09018c // add x12, x12, x9
	WORD $0xeb0a019f // cmp x12, x10
	WORD $0x9b157c2a // mul x10, x1, x21
	WORD $0xfa483162 // ccmp x11, x8, #2, lo
	WORD $0xb94017eb // ldr w11, [sp, #20]
	WORD $0xfa402828 // ccmp x1, #0, #8, hs
	WORD $0x1a9f57e8 // cset w8, mi
	WORD $0x2a2b010b // orn w11, w8, w11
	WORD $0x14000006 // b .LBB47_8
	// .LBB47_7:
	WORD $0x910006b5 // add x21, x21, #1
	WORD $0x91001129 // add x9, x9, #4
	WORD $0x8b01014a // add x10, x10, x1
	WORD $0xeb0202bf // cmp x21, x2
	WORD $0x54fff8e0 // b.eq .LBB47_2
	// .LBB47_8:
	WORD $0xf10005bf // cmp x13, #1
	WORD $0x54ffff4b // b.lt .LBB47_7
	WORD $0x3600006b // tbz w11, #0, .LBB47_11
	WORD $0xaa1f03e8 // mov x8, xzr
	WORD $0x1400000d // b .LBB47_14
	// .LBB47_11:
	WORD $0xaa0a03ec // mov x12, x10
	WORD $0xaa0903ef // mov x15, x9
	WORD $0x927cea84 // and x4, x20, #0x7ffffffffffffff0
	// .LBB47_12:
	WORD $0x3cec68e0 // ldr q0, [x7, x12]
	WORD $0xf1001084 // subs x4, x4, #4
	WORD $0x9100418c // add x12, x12, #16
	WORD $0x3caf6ba0 // str q0, [x29, x15]
	WORD $0x910041ef // add x15, x15, #16
	WORD $0x54ffff61 // b.ne .LBB47_12
	WORD $0xeb1b029f // cmp x20, x27
	WORD $0x927cea88 // and x8, x20, #0x7ffffffffffffff0
	WORD $0x54fffd60 // b.eq .LBB47_7
	// .LBB47_14:
	WORD $0x9b0876cc // madd x12, x22, x8, x29
	WORD $0x8b0808ef // add x15, x7, x8, lsl #2
	WORD $0xcb080284 // sub x4, x20, x8
	// .LBB47_15:
	WORD $0xbc6a69e0 // ldr s0, [x15, x10]
	WORD $0xf1000484 // subs x4, x4, #1
	WORD $0x910011ef // add x15, x15, #4
	WORD $0xbc296980 // str s0, [x12, x9]
	WORD $0x8b16018c // add x12, x12, x22
	WORD $0x54ffff61 // b.ne .LBB47_15
	WORD $0x17ffffe1 // b .LBB47_7
	// .LBB47_16:
	WORD $0xaa1d03e5 // mov x5, x29
	WORD $0xaa0903e4 // mov x4, x9
	WORD $0xaa0703fe // mov x30, x7
	WORD $0xaa0203eb // mov x11, x2
	WORD $0x52800109 // mov w9, #8
	WORD $0x14000008 // b .LBB47_18
	// .LBB47_17:
	WORD $0x910022a9 // add x9, x21, #8
	WORD $0x9100816b // add x11, x11, #32
	WORD $0x8b0603de // add x30, x30, x6
	WORD $0xeb0f013f // cmp x9, x15
	WORD $0x8b060084 // add x4, x4, x6
	WORD $0x910080a5 // add x5, x5, #32
	WORD $0x54fff72c // b.gt .LBB47_5
	// .LBB47_18:
	WORD $0xf10005bf // cmp x13, #1
	WORD $0xaa0903f5 // mov x21, x9
	WORD $0xaa1f03ea // mov x10, xzr
	WORD $0x54000a0b // b.lt .LBB47_21
	WORD $0xaa0403fb // mov x27, x4
	WORD $0xaa1e03ec // mov x12, x30
	WORD $0xaa0b03e9 // mov x9, x11
	// .LBB47_20:
	WORD $0x8b010188 // add x8, x12, x1
	WORD $0xf8980360 // prfum pldl1keep, [x27, #-128]
	WORD $0xf89c0360 // prfum pldl1keep, [x27, #-64]
	WORD $0x8b010114 // add x20, x8, x1
	WORD $0xf9800360 // prfm pldl1keep, [x27]
	WORD $0xf9802360 // prfm pldl1keep, [x27, #64]
	WORD $0x8b010282 // add x2, x20, x1
	WORD $0xad401d04 // ldp q4, q7, [x8]
	WORD $0x8b010048 // add x8, x2, x1
	WORD $0xad400295 // ldp q21, q0, [x20]
	WORD $0x8b010114 // add x20, x8, x1
	WORD $0xad400512 // ldp q18, q1, [x8]
	WORD $0x8b010288 // add x8, x20, x1
	WORD $0xad400a93 // ldp q19, q2, [x20]
	WORD $0x8b010114 // add x20, x8, x1
	WORD $0xad405056 // ldp q22, q20, [x2]
	WORD $0xacc15d83 // ldp q3, q23, [x12], #32
	WORD $0xad401510 // ldp q16, q5, [x8]
	WORD $0x4e933a5a // zip1 v26.4s, v18.4s, v19.4s
	WORD $0xad401a91 // ldp q17, q6, [x20]
	WORD $0x4e963ab9 // zip1 v25.4s, v21.4s, v22.4s
	WORD $0x4e843878 // zip1 v24.4s, v3.4s, v4.4s
	WORD $0x4e847864 // zip2 v4.4s, v3.4s, v4.4s
	WORD $0x4e82383c // zip1 v28.4s, v1.4s, v2.4s
	WORD $0x4e873afe // zip1 v30.4s, v23.4s, v7.4s
	WORD $0x4e877ae3 // zip2 v3.4s, v23.4s, v7.4s
	WORD $0x4e943817 // zip1 v23.4s, v0.4s, v20.4s
	WORD $0x4e913a1b // zip1 v27.4s, v16.4s, v17.4s
	WORD $0x4e8638bd // zip1 v29.4s, v5.4s, v6.4s
	WORD $0x4e937a52 // zip2 v18.4s, v18.4s, v19.4s
	WORD $0x4e827821 // zip2 v1.4s, v1.4s, v2.4s
	WORD $0x4e967aa7 // zip2 v7.4s, v21.4s, v22.4s
	WORD $0x4e917a10 // zip2 v16.4s, v16.4s, v17.4s
	WORD $0x4ed97b15 // zip2 v21.2d, v24.2d, v25.2d
	WORD $0x6e180738 // mov v24.d[1], v25.d[0]
	WORD $0x4e947800 // zip2 v0.4s, v0.4s, v20.4s
	WORD $0x4e8678a2 // zip2 v2.4s, v5.4s, v6.4s
	WORD $0x4ea41c85 // mov v5.16b, v4.16b
	WORD $0x4ea31c73 // mov v19.16b, v3.16b
	WORD $0x4edb7b56 // zip2 v22.2d, v26.2d, v27.2d
	WORD $0x6e18077a // mov v26.d[1], v27.d[0]
	WORD $0x4edd7b99 // zip2 v25.2d, v28.2d, v29.2d
	WORD $0x6e1807bc // mov v28.d[1], v29.d[0]
	WORD $0x4ed77bdb // zip2 v27.2d, v30.2d, v23.2d
	WORD $0x6e1806fe // mov v30.d[1], v23.d[0]
	WORD $0x4eb21e46 // mov v6.16b, v18.16b
	WORD $0x4ea11c31 // mov v17.16b, v1.16b
	WORD $0x8b0901c8 // add x8, x14, x9
	WORD $0x6e1804e5 // mov v5.d[1], v7.d[0]
	WORD $0x6e180413 // mov v19.d[1], v0.d[0]
	WORD $0x4ec77884 // zip2 v4.2d, v4.2d, v7.2d
	WORD $0xad006918 // stp q24, q26, [x8]
	WORD $0x8b090328 // add x8, x25, x9
	WORD $0x4ec27821 // zip2 v1.2d, v1.2d, v2.2d
	WORD $0x6e180606 // mov v6.d[1], v16.d[0]
	WORD $0xad00711e // stp q30, q28, [x8]
	WORD $0x8b090348 // add x8, x26, x9
	WORD $0x6e180451 // mov v17.d[1], v2.d[0]
	WORD $0xad005915 // stp q21, q22, [x8]
	WORD $0x8b090268 // add x8, x19, x9
	WORD $0x4ed07a50 // zip2 v16.2d, v18.2d, v16.2d
	WORD $0xad00651b // stp q27, q25, [x8]
	WORD $0x8b090308 // add x8, x24, x9
	WORD $0x4ec07860 // zip2 v0.2d, v3.2d, v0.2d
	WORD $0x9100214a // add x10, x10, #8
	WORD $0x9104037b // add x27, x27, #256
	WORD $0xad001905 // stp q5, q6, [x8]
	WORD $0x8b090068 // add x8, x3, x9
	WORD $0xeb11015f // cmp x10, x17
	WORD $0xad004513 // stp q19, q17, [x8]
	WORD $0x8b090008 // add x8, x0, x9
	WORD $0xad004104 // stp q4, q16, [x8]
	WORD $0x8b090208 // add x8, x16, x9
	WORD $0x8b170129 // add x9, x9, x23
	WORD $0xad000500 // stp q0, q1, [x8]
	WORD $0x54fff6ab // b.lt .LBB47_20
	// .LBB47_21:
	WORD $0xeb11015f // cmp x10, x17
	WORD $0x54fff4aa // b.ge .LBB47_17
	WORD $0x9b0a16c9 // madd x9, x22, x10, x5
	WORD $0xd37ef548 // lsl x8, x10, #2
	// .LBB47_23:
	WORD $0xaa1f03fb // mov x27, xzr
	WORD $0xaa0803ec // mov x12, x8
	// .LBB47_24:
	WORD $0xbc6c6bc0 // ldr s0, [x30, x12]
	WORD $0x8b01018c // add x12, x12, x1
	WORD $0xbc3b6920 // str s0, [x9, x27]
	WORD $0x9100137b // add x27, x27, #4
	WORD $0xf100837f // cmp x27, #32
	WORD $0x54ffff61 // b.ne .LBB47_24
	WORD $0x9100054a // add x10, x10, #1
	WORD $0x91001108 // add x8, x8, #4
	WORD $0x8b160129 // add x9, x9, x22
	WORD $0xeb11015f // cmp x10, x17
	WORD $0x54fffe81 // b.ne .LBB47_23
	WORD $0x17ffff95 // b .LBB47_17
	// .LBB47_26:
	WORD $0xa94c4ff4 // ldp x20, x19, [sp, #192]
	WORD $0xf9403bfd // ldr x29, [sp, #112]
	WORD $0xa94b57f6 // ldp x22, x21, [sp, #176]
	WORD $0xa94a5ff8 // ldp x24, x23, [sp, #160]
	WORD $0xa94967fa // ldp x26, x25, [sp, #144]
	WORD $0xa9486ffe // ldp x30, x27, [sp, #128]
	WORD $0x910343ff // add sp, sp, #208
	// .LBB47_27:
	WORD $0xd65f03c0 // ret

	// load:
	WORD $0xd10303ff // sub sp, sp, #192
	WORD $0xf90033fd // str x29, [sp, #96]
	WORD $0xa9076ffe // stp x30, x27, [sp, #112]
	WORD $0xa90867fa // stp x26, x25, [sp, #128]
	WORD $0xa9095ff8 // stp x24, x23, [sp, #144]
	WORD $0xa90a57f6 // stp x22, x21, [sp, #160]
	WORD $0xa90b4ff4 // stp x20, x19, [sp, #176]
	WORD $0xf9401809 // ldr x9, [x0, #48]
	WORD $0xa945500b // ldp x11, x20, [x0, #80]
	WORD $0xd37ced33 // lsl x19, x9, #4
	WORD $0x9b01ae6c // msub x12, x19, x1, x11
	WORD $0xeb13019f // cmp x12, x19
	WORD $0x9a93b18a // csel x10, x12, x19, lt
	WORD $0xf100069f // cmp x20, #1
	WORD $0x5400242b // b.lt .LBB48_41
	WORD $0xf940140d // ldr x13, [x0, #40]
	WORD $0xd37ae52e // lsl x14, x9, #6
	WORD $0x9b017d24 // mul x4, x9, x1
	WORD $0xa940c406 // ldp x6, x17, [x0, #8]
	WORD $0x52800407 // mov w7, #32
	WORD $0x9b0d7d2f // mul x15, x9, x13
	WORD $0xcb0b09c0 // sub x0, x14, x11, lsl #2
	WORD $0xeb13019f // cmp x12, x19
	WORD $0xfa41b9a8 // ccmp x13, #1, #8, lt
	WORD $0x52803810 // mov w16, #448
	WORD $0x52803002 // mov w2, #384
	WORD $0x9b017da5 // mul x5, x13, x1
	WORD $0xd377d936 // lsl x22, x9, #9
	WORD $0x8b091cd7 // add x23, x6, x9, lsl #7
	WORD $0xaa0418ec // orr x12, x7, x4, lsl #6
	WORD $0x8b0920d8 // add x24, x6, x9, lsl #8
	WORD $0xd37be9ba // lsl x26, x13, #5
	WORD $0x9b007da8 // mul x8, x13, x0
	WORD $0x52801800 // mov w0, #192
	WORD $0xd37ef5bb // lsl x27, x13, #2
	WORD $0xaa1f03fd // mov x29, xzr
	WORD $0xaa1f03f5 // mov x21, xzr
	WORD $0x8b0e00c7 // add x7, x6, x14
	WORD $0x9b017de3 // mul x3, x15, x1
	WORD $0x52802801 // mov w1, #320
	WORD $0xd37ae5ef // lsl x15, x15, #6
	WORD $0xa9014ff4 // stp x20, x19, [sp, #16]
	WORD $0x9b0d7d6b // mul x11, x11, x13
	WORD $0xf90007e8 // str x8, [sp, #8]
	WORD $0x1a9fa7e8 // cset w8, lt
	WORD $0xb90047e8 // str w8, [sp, #68]
	WORD $0x9b0c45ac // madd x12, x13, x12, x17
	WORD $0x8b031a39 // add x25, x17, x3, lsl #6
	WORD $0xd37ae4a3 // lsl x3, x5, #6
	WORD $0xcb0a0265 // sub x5, x19, x10
	WORD $0x9b101930 // madd x16, x9, x16, x6
	WORD $0xcb1900c8 // sub x8, x6, x25
	WORD $0x91010063 // add x3, x3, #64
	WORD $0xd37ef56b // lsl x11, x11, #2
	WORD $0x9b001920 // madd x0, x9, x0, x6
	WORD $0xf90003e8 // str x8, [sp]
	WORD $0xa9033feb // stp x11, x15, [sp, #48]
	WORD $0x8b0a08cb // add x11, x6, x10, lsl #2
	WORD $0x9102018c // add x12, x12, #128
	WORD $0x9b021922 // madd x2, x9, x2, x6
	WORD $0xaa0603ef // mov x15, x6
	WORD $0xf9002feb // str x11, [sp, #88]
	WORD $0x9b011921 // madd x1, x9, x1, x6
	WORD $0x9b034528 // madd x8, x9, x3, x17
	WORD $0xcb0913e9 // neg x9, x9, lsl #4
	WORD $0xf90037e9 // str x9, [sp, #104]
	WORD $0x1400000e // b .LBB48_3
	// .LBB48_2:
	WORD $0xa94327eb // ldp x11, x9, [sp, #48]
	WORD $0x910006b5 // add x21, x21, #1
	WORD $0xa944a3ec // ldp x12, x8, [sp, #72]
	WORD $0xeb1402bf // cmp x21, x20
	WORD $0x8b0b0339 // add x25, x25, x11
	WORD $0x8b0901ef // add x15, x15, x9
	WORD $0x8b0903bd // add x29, x29, x9
	WORD $0x8b0b018c // add x12, x12, x11
	WORD $0x8b0b0108 // add x8, x8, x11
	WORD $0xf9402feb // ldr x11, [sp, #88]
	WORD $0x8b09016b // add x11, x11, x9
	WORD $0xf9002feb // str x11, [sp, #88]
	WORD $0x54001c00 // b.eq .LBB48_41
	// .LBB48_3:
	WORD $0xf10005bf // cmp x13, #1
	WORD $0xa904a3ec // stp x12, x8, [sp, #72]
	WORD $0x540000a1 // b.ne .LBB48_6
	WORD $0xf100415f // cmp x10, #16
	WORD $0x540003ea // b.ge .LBB48_13
	WORD $0xaa1f03e9 // mov x9, xzr
	WORD $0x1400002b // b .LBB48_15
	// .LBB48_6:
	WORD $0xf100215f // cmp x10, #8
	WORD $0xa90277f5 // stp x21, x29, [sp, #32]
	WORD $0x54000c6a // b.ge .LBB48_31
	WORD $0xaa1f03e9 // mov x9, xzr
	// .LBB48_8:
	WORD $0xa9414ff4 // ldp x20, x19, [sp, #16]
	WORD $0xeb0a013f // cmp x9, x10
	WORD $0xa94277f5 // ldp x21, x29, [sp, #32]
	WORD $0x5400076a // b.ge .LBB48_22
	WORD $0x9b097f6b // mul x11, x27, x9
	WORD $0xd37ef52c // lsl x12, x9, #2
	WORD $0x14000006 // b .LBB48_11
	// .LBB48_10:
	WORD $0x91000529 // add x9, x9, #1
	WORD $0x8b1b016b // add x11, x11, x27
	WORD $0x9100118c // add x12, x12, #4
	WORD $0xeb0a013f // cmp x9, x10
	WORD $0x54000660 // b.eq .LBB48_22
	// .LBB48_11:
	WORD $0xf10005bf // cmp x13, #1
	WORD $0xaa0d03f1 // mov x17, x13
	WORD $0xaa0c03e3 // mov x3, x12
	WORD $0xaa0b03e4 // mov x4, x11
	WORD $0x54fffeeb // b.lt .LBB48_10
	// .LBB48_12:
	WORD $0xbc646b20 // ldr s0, [x25, x4]
	WORD $0xf1000631 // subs x17, x17, #1
	WORD $0x91001084 // add x4, x4, #4
	WORD $0xbc2369e0 // str s0, [x15, x3]
	WORD $0x8b0e0063 // add x3, x3, x14
	WORD $0x54ffff61 // b.ne .LBB48_12
	WORD $0x17fffff0 // b .LBB48_10
	// .LBB48_13:
	WORD $0xaa1f03eb // mov x11, xzr
	WORD $0xaa1f03e9 // mov x9, xzr
	// .LBB48_14:
	WORD $0x8b0b032c // add x12, x25, x11
	WORD $0xf8ab6900 // prfm pldl1keep, [x8, x11]
	WORD $0x8b0b01f1 // add x17, x15, x11
	WORD $0xad400181 // ldp q1, q0, [x12]
	WORD $0x9101016b // add x11, x11, #64
	WORD $0xad000221 // stp q1, q0, [x17]
	WORD $0xad410181 // ldp q1, q0, [x12, #32]
	WORD $0x9100812c // add x12, x9, #32
	WORD $0xeb0a019f // cmp x12, x10
	WORD $0x91004129 // add x9, x9, #16
	WORD $0xad010221 // stp q1, q0, [x17, #32]
	WORD $0x54fffead // b.le .LBB48_14
	// .LBB48_15:
	WORD $0xeb09014b // subs x11, x10, x9
	WORD $0x540002ed // b.le .LBB48_22
	WORD $0xf100117f // cmp x11, #4
	WORD $0x54000203 // b.lo .LBB48_21
	WORD $0xa94023ec // ldp x12, x8, [sp]
	WORD $0x9b15310c // madd x12, x8, x21, x12
	WORD $0xf100819f // cmp x12, #32
	WORD $0x54000183 // b.lo .LBB48_21
	WORD $0x92400548 // and x8, x10, #0x3
	WORD $0xd37ef52c // lsl x12, x9, #2
	WORD $0xcb08016b // sub x11, x11, x8
	WORD $0x8b0b0129 // add x9, x9, x11
	// .LBB48_19:
	WORD $0x3cec6b20 // ldr q0, [x25, x12]
	WORD $0xf100116b // subs x11, x11, #4
	WORD $0x3cac69e0 // str q0, [x15, x12]
	WORD $0x9100418c // add x12, x12, #16
	WORD $0x54ffff81 // b.ne .LBB48_19
	WORD $0x92400548 // and x8, x10, #0x3
	WORD $0xb40000c8 // cbz x8, .LBB48_22
	// .LBB48_21:
	WORD $0xbc697b20 // ldr s0, [x25, x9, lsl #2]
	WORD $0xbc2979e0 // str s0, [x15, x9, lsl #2]
	WORD $0x91000529 // add x9, x9, #1
	WORD $0xeb09015f // cmp x10, x9
	WORD $0x54ffff81 // b.ne .LBB48_21
	// .LBB48_22:
	WORD $0xb94047e8 // ldr w8, [sp, #68]
	WORD $0x927ef4a4 // and x4, x5, #0xfffffffffffffffc
	WORD $0x3707f508 // tbnz w8, #0, .LBB48_2
	WORD $0xf9402fec // ldr x12, [sp, #88]
	WORD $0xaa1f03e9 // mov x9, xzr
	WORD $0xaa0f03eb // mov x11, x15
	WORD $0x14000006 // b .LBB48_25
	// .LBB48_24:
	WORD $0x91000529 // add x9, x9, #1
	WORD $0x8b0e018c // add x12, x12, x14
	WORD $0x8b0e016b // add x11, x11, x14
	WORD $0xeb0d013f // cmp x9, x13
	WORD $0x54fff3e0 // b.eq .LBB48_2
	// .LBB48_25:
	WORD $0x9b137d28 // mul x8, x9, x19
	WORD $0xf10010bf // cmp x5, #4
	WORD $0xaa0a03e3 // mov x3, x10
	WORD $0x8b0809e8 // add x8, x15, x8, lsl #2
	WORD $0x8b0a0908 // add x8, x8, x10, lsl #2
	WORD $0xbc5fc100 // ldur s0, [x8, #-4]
	WORD $0x54000143 // b.lo .LBB48_29
	WORD $0x4e040401 // dup v1.4s, v0.s[0]
	WORD $0x927ef4b1 // and x17, x5, #0xfffffffffffffffc
	WORD $0xaa0c03e3 // mov x3, x12
	// .LBB48_27:
	WORD $0xf1001231 // subs x17, x17, #4
	WORD $0x3c810461 // str q1, [x3], #16
	WORD $0x54ffffc1 // b.ne .LBB48_27
	WORD $0xeb0400bf // cmp x5, x4
	WORD $0x8b040143 // add x3, x10, x4
	WORD $0x54fffd80 // b.eq .LBB48_24
	// .LBB48_29:
	WORD $0xf94037e8 // ldr x8, [sp, #104]
	WORD $0x8b030971 // add x17, x11, x3, lsl #2
	WORD $0x8b030103 // add x3, x8, x3
	// .LBB48_30:
	WORD $0xb1000463 // adds x3, x3, #1
	WORD $0xbc004620 // str s0, [x17], #4
	WORD $0x54ffffc3 // b.lo .LBB48_30
	WORD $0x17ffffe5 // b .LBB48_24
	// .LBB48_31:
	WORD $0xaa0f03e4 // mov x4, x15
	WORD $0xaa0c03f5 // mov x21, x12
	WORD $0xaa1903e3 // mov x3, x25
	WORD $0xaa1d03f3 // mov x19, x29
	WORD $0x5280010b // mov w11, #8
	WORD $0x14000008 // b .LBB48_33
	// .LBB48_32:
	WORD $0x9100212b // add x11, x9, #8
	WORD $0x91008273 // add x19, x19, #32
	WORD $0x8b1a0063 // add x3, x3, x26
	WORD $0xeb0a017f // cmp x11, x10
	WORD $0x8b1a02b5 // add x21, x21, x26
	WORD $0x91008084 // add x4, x4, #32
	WORD $0x54fff26c // b.gt .LBB48_8
	// .LBB48_33:
	WORD $0xf10021bf // cmp x13, #8
	WORD $0xaa0b03e9 // mov x9, x11
	WORD $0xaa1f03ec // mov x12, xzr
	WORD $0x54000a2b // b.lt .LBB48_36
	WORD $0xaa1503f1 // mov x17, x21
	WORD $0xaa0303fd // mov x29, x3
	WORD $0xaa1303eb // mov x11, x19
	// .LBB48_35:
	WORD $0x8b1b03be // add x30, x29, x27
	WORD $0xf8980220 // prfum pldl1keep, [x17, #-128]
	WORD $0xf89c0220 // prfum pldl1keep, [x17, #-64]
	WORD $0x8b1b03d4 // add x20, x30, x27
	WORD $0xf9800220 // prfm pldl1keep, [x17]
	WORD $0xf9802220 // prfm pldl1keep, [x17, #64]
	WORD $0x8b1b0288 // add x8, x20, x27
	WORD $0xad401fd5 // ldp q21, q7, [x30]
	WORD $0x8b1b011e // add x30, x8, x27
	WORD $0xad400296 // ldp q22, q0, [x20]
	WORD $0x8b1b03d4 // add x20, x30, x27
	WORD $0xad4007d2 // ldp q18, q1, [x30]
	WORD $0x8b1b029e // add x30, x20, x27
	WORD $0xad400a93 // ldp q19, q2, [x20]
	WORD $0x8b1b03d4 // add x20, x30, x27
	WORD $0xad405117 // ldp q23, q20, [x8]
	WORD $0xacc10fa4 // ldp q4, q3, [x29], #32
	WORD $0xad4017d0 // ldp q16, q5, [x30]
	WORD $0x4e933a5a // zip1 v26.4s, v18.4s, v19.4s
	WORD $0xad401a91 // ldp q17, q6, [x20]
	WORD $0x4e973ad9 // zip1 v25.4s, v22.4s, v23.4s
	WORD $0x4e953898 // zip1 v24.4s, v4.4s, v21.4s
	WORD $0x4e957884 // zip2 v4.4s, v4.4s, v21.4s
	WORD $0x4e823835 // zip1 v21.4s, v1.4s, v2.4s
	WORD $0x4e87387d // zip1 v29.4s, v3.4s, v7.4s
	WORD $0x4e94381e // zip1 v30.4s, v0.4s, v20.4s
	WORD $0x4e937a52 // zip2 v18.4s, v18.4s, v19.4s
	WORD $0x4e913a1b // zip1 v27.4s, v16.4s, v17.4s
	WORD $0x4e8638bc // zip1 v28.4s, v5.4s, v6.4s
	WORD $0x4e877863 // zip2 v3.4s, v3.4s, v7.4s
	WORD $0x4e827821 // zip2 v1.4s, v1.4s, v2.4s
	WORD $0x4e977ac7 // zip2 v7.4s, v22.4s, v23.4s
	WORD $0x4e917a10 // zip2 v16.4s, v16.4s, v17.4s
	WORD $0x4ed97b16 // zip2 v22.2d, v24.2d, v25.2d
	WORD $0x6e180738 // mov v24.d[1], v25.d[0]
	WORD $0x4e947800 // zip2 v0.4s, v0.4s, v20.4s
	WORD $0x4e8678a2 // zip2 v2.4s, v5.4s, v6.4s
	WORD $0x4ea41c85 // mov v5.16b, v4.16b
	WORD $0x4eb21e46 // mov v6.16b, v18.16b
	WORD $0x4edb7b57 // zip2 v23.2d, v26.2d, v27.2d
	WORD $0x6e18077a // mov v26.d[1], v27.d[0]
	WORD $0x4edc7ab9 // zip2 v25.2d, v21.2d, v28.2d
	WORD $0x6e180795 // mov v21.d[1], v28.d[0]
	WORD $0x4ede7bbb // zip2 v27.2d, v29.2d, v30.2d
	WORD $0x6e1807dd // mov v29.d[1], v30.d[0]
	WORD $0x4ea11c31 // mov v17.16b, v1.16b
	WORD $0x4ea31c73 // mov v19.16b, v3.16b
	WORD $0x8b0b00c8 // add x8, x6, x11
	WORD $0x6e1804e5 // mov v5.d[1], v7.d[0]
	WORD $0x6e180606 // mov v6.d[1], v16.d[0]
	WORD $0x4ed07a50 // zip2 v16.2d, v18.2d, v16.2d
	WORD $0xad006918 // stp q24, q26, [x8]
	WORD $0x8b0b0308 // add x8, x24, x11
	WORD $0x4ec77884 // zip2 v4.2d, v4.2d, v7.2d
	WORD $0xad00551d // stp q29, q21, [x8]
	WORD $0x8b0b00e8 // add x8, x7, x11
	WORD $0x6e180451 // mov v17.d[1], v2.d[0]
	WORD $0x6e180413 // mov v19.d[1], v0.d[0]
	WORD $0xad005d16 // stp q22, q23, [x8]
	WORD $0x8b0b0028 // add x8, x1, x11
	WORD $0xad00651b // stp q27, q25, [x8]
	WORD $0x8b0b02e8 // add x8, x23, x11
	WORD $0x4ec27821 // zip2 v1.2d, v1.2d, v2.2d
	WORD $0x4ec07860 // zip2 v0.2d, v3.2d, v0.2d
	WORD $0xad001905 // stp q5, q6, [x8]
	WORD $0x8b0b0048 // add x8, x2, x11
	WORD $0x91004194 // add x20, x12, #16
	WORD $0x9100218c // add x12, x12, #8
	WORD $0x91040231 // add x17, x17, #256
	WORD $0xad004513 // stp q19, q17, [x8]
	WORD $0x8b0b0008 // add x8, x0, x11
	WORD $0xeb0d029f // cmp x20, x13
	WORD $0xad004104 // stp q4, q16, [x8]
	WORD $0x8b0b0208 // add x8, x16, x11
	WORD $0x8b16016b // add x11, x11, x22
	WORD $0xad000500 // stp q0, q1, [x8]
	WORD $0x54fff68d // b.le .LBB48_35
	// .LBB48_36:
	WORD $0xeb0d019f // cmp x12, x13
	WORD $0x54fff48a // b.ge .LBB48_32
	WORD $0x9b0c11cb // madd x11, x14, x12, x4
	WORD $0xd37ef59e // lsl x30, x12, #2
	// .LBB48_38:
	WORD $0xaa1f03fd // mov x29, xzr
	WORD $0xaa1e03f1 // mov x17, x30
	// .LBB48_39:
	WORD $0xbc716860 // ldr s0, [x3, x17]
	WORD $0x8b1b0231 // add x17, x17, x27
	WORD $0xbc3d6960 // str s0, [x11, x29]
	WORD $0x910013bd // add x29, x29, #4
	WORD $0xf10083bf // cmp x29, #32
	WORD $0x54ffff61 // b.ne .LBB48_39
	WORD $0x9100058c // add x12, x12, #1
	WORD $0x910013de // add x30, x30, #4
	WORD $0x8b0e016b // add x11, x11, x14
	WORD $0xeb0d019f // cmp x12, x13
	WORD $0x54fffe81 // b.ne .LBB48_38
	WORD $0x17ffff94 // b .LBB48_32
	// .LBB48_41:
	WORD $0xa94b4ff4 // ldp x20, x19, [sp, #176]
	WORD $0xf94033fd // ldr x29, [sp, #96]
	WORD $0xa94a57f6 // ldp x22, x21, [sp, #160]
	WORD $0xa9495ff8 // ldp x24, x23, [sp, #144]
	WORD $0xa94867fa // ldp x26, x25, [sp, #128]
	WORD $0xa9476ffe // ldp x30, x27, [sp, #112]
	WORD $0x910303ff // add sp, sp, #192
	WORD $0xd65f03c0 // ret

	// store:
	WORD $0xf9401808 // ldr x8, [x0, #48]
	WORD $0xa945100e // ldp x14, x4, [x0, #80]
	WORD $0xd37ced09 // lsl x9, x8, #4
	WORD $0x9b01b92a // msub x10, x9, x1, x14
	WORD $0xeb09015f // cmp x10, x9
	WORD $0x9a89b149 // csel x9, x10, x9, lt
	WORD $0xf100049f // cmp x4, #1
	WORD $0x540022cb // b.lt .LBB49_33
	WORD $0xd10343ff // sub sp, sp, #208
	WORD $0xf9003bfd // str x29, [sp, #112]
	WORD $0xa9086ffe // stp x30, x27, [sp, #128]
	WORD $0xa90967fa // stp x26, x25, [sp, #144]
	WORD $0xa90a5ff8 // stp x24, x23, [sp, #160]
	WORD $0xa90b57f6 // stp x22, x21, [sp, #176]
	WORD $0xa90c4ff4 // stp x20, x19, [sp, #192]
	WORD $0x9b017d10 // mul x16, x8, x1
	WORD $0x52800391 // mov w17, #28
	WORD $0xf940140c // ldr x12, [x0, #40]
	WORD $0x52800183 // mov w3, #12
	WORD $0xd37ef5cf // lsl x15, x14, #2
	WORD $0xd37ae50d // lsl x13, x8, #6
	WORD $0x9b0c7d0a // mul x10, x8, x12
	WORD $0xd37be994 // lsl x20, x12, #5
	WORD $0xd377d916 // lsl x22, x8, #9
	WORD $0xcb0d01ef // sub x15, x15, x13
	WORD $0xd37ef597 // lsl x23, x12, #2
	WORD $0xaa1f03f8 // mov x24, xzr
	WORD $0x9b0f7d8f // mul x15, x12, x15
	WORD $0xaa1f03eb // mov x11, xzr
	WORD $0xaa101a22 // orr x2, x17, x16, lsl #6
	WORD $0xf9400411 // ldr x17, [x0, #8]
	WORD $0xb37ae603 // bfi x3, x16, #6, #58
	WORD $0x9b0c7dce // mul x14, x14, x12
	WORD $0xf9400800 // ldr x0, [x0, #16]
	WORD $0x9b024582 // madd x2, x12, x2, x17
	WORD $0xf9000bef // str x15, [sp, #16]
	WORD $0x9b034585 // madd x5, x12, x3, x17
	WORD $0x52800103 // mov w3, #8
	WORD $0xb37ae603 // bfi x3, x16, #6, #58
	WORD $0x9b017d4f // mul x15, x10, x1
	WORD $0xf9003fe2 // str x2, [sp, #120]
	WORD $0x52800302 // mov w2, #24
	WORD $0xb37ae602 // bfi x2, x16, #6, #58
	WORD $0x9b034583 // madd x3, x12, x3, x17
	WORD $0x9b024582 // madd x2, x12, x2, x17
	WORD $0x8b0f1a3a // add x26, x17, x15, lsl #6
	WORD $0x9b017d81 // mul x1, x12, x1
	WORD $0xcb00034f // sub x15, x26, x0
	WORD $0xf90007ef // str x15, [sp, #8]
	WORD $0xa90617e2 // stp x2, x5, [sp, #96]
	WORD $0x52800282 // mov w2, #20
	WORD $0xb37ae602 // bfi x2, x16, #6, #58
	WORD $0x9b024582 // madd x2, x12, x2, x17
	WORD $0xa9050fe2 // stp x2, x3, [sp, #80]
	WORD $0x52800202 // mov w2, #16
	WORD $0x52800083 // mov w3, #4
	WORD $0xb37ae602 // bfi x2, x16, #6, #58
	WORD $0xb37ae603 // bfi x3, x16, #6, #58
	WORD $0x9b024585 // madd x5, x12, x2, x17
	WORD $0x52800402 // mov w2, #32
	WORD $0xb37ae602 // bfi x2, x16, #6, #58
	WORD $0x9b034590 // madd x16, x12, x3, x17
	WORD $0xa90417f0 // stp x16, x5, [sp, #64]
	WORD $0xd37ae430 // lsl x16, x1, #6
	WORD $0x9b024581 // madd x1, x12, x2, x17
	WORD $0xd37ae542 // lsl x2, x10, #6
	WORD $0x91010210 // add x16, x16, #64
	WORD $0x9b104506 // madd x6, x8, x16, x17
	WORD $0xd37ef5d1 // lsl x17, x14, #2
	WORD $0xf9000fe2 // str x2, [sp, #24]
	WORD $0x91020028 // add x8, x1, #128
	WORD $0xa90213f1 // stp x17, x4, [sp, #32]
	WORD $0xa9036be8 // stp x8, x26, [sp, #48]
	WORD $0x14000008 // b .LBB49_3
	// .LBB49_2:
	WORD $0x9100056b // add x11, x11, #1
	WORD $0x8b110318 // add x24, x24, x17
	WORD $0x8b020000 // add x0, x0, x2
	WORD $0xeb04017f // cmp x11, x4
	WORD $0x8b11035a // add x26, x26, x17
	WORD $0x8b1100c6 // add x6, x6, x17
	WORD $0x540018c0 // b.eq .LBB49_32
	// .LBB49_3:
	WORD $0xf100059f // cmp x12, #1
	WORD $0x540000a1 // b.ne .LBB49_6
	WORD $0xf100413f // cmp x9, #16
	WORD $0x540003ca // b.ge .LBB49_13
	WORD $0xaa1f03e8 // mov x8, xzr
	WORD $0x1400002a // b .LBB49_15
	// .LBB49_6:
	WORD $0xf100213f // cmp x9, #8
	WORD $0x5400082a // b.ge .LBB49_22
	WORD $0xaa1f03fb // mov x27, xzr
	// .LBB49_8:
	WORD $0xa94213f1 // ldp x17, x4, [sp, #32]
	WORD $0xeb09037f // cmp x27, x9
	WORD $0xf9400fe2 // ldr x2, [sp, #24]
	WORD $0x54fffdaa // b.ge .LBB49_2
	WORD $0x9b1b7ee8 // mul x8, x23, x27
	WORD $0xd37ef76a // lsl x10, x27, #2
	WORD $0x14000006 // b .LBB49_11
	// .LBB49_10:
	WORD $0x9100077b // add x27, x27, #1
	WORD $0x9100114a // add x10, x10, #4
	WORD $0x8b170108 // add x8, x8, x23
	WORD $0xeb09037f // cmp x27, x9
	WORD $0x54fffca0 // b.eq .LBB49_2
	// .LBB49_11:
	WORD $0xf100059f // cmp x12, #1
	WORD $0xaa0c03ee // mov x14, x12
	WORD $0xaa0803ef // mov x15, x8
	WORD $0xaa0a03f0 // mov x16, x10
	WORD $0x54fffeeb // b.lt .LBB49_10
	// .LBB49_12:
	WORD $0xbc706800 // ldr s0, [x0, x16]
	WORD $0xf10005ce // subs x14, x14, #1
	WORD $0x8b0d0210 // add x16, x16, x13
	WORD $0xbc2f6b40 // str s0, [x26, x15]
	WORD $0x910011ef // add x15, x15, #4
	WORD $0x54ffff61 // b.ne .LBB49_12
	WORD $0x17fffff0 // b .LBB49_10
	// .LBB49_13:
	WORD $0xaa1f03ea // mov x10, xzr
	WORD $0xaa1f03e8 // mov x8, xzr
	// .LBB49_14:
	WORD $0x8b0a000e // add x14, x0, x10
	WORD $0xf8aa68c0 // prfm pldl1keep, [x6, x10]
	WORD $0x8b0a034f // add x15, x26, x10
	WORD $0xad4001c1 // ldp q1, q0, [x14]
	WORD $0x9101014a // add x10, x10, #64
	WORD $0xad0001e1 // stp q1, q0, [x15]
	WORD $0xad4101c1 // ldp q1, q0, [x14, #32]
	WORD $0x9100810e // add x14, x8, #32
	WORD $0xeb0901df // cmp x14, x9
	WORD $0x91004108 // add x8, x8, #16
	WORD $0xad0101e1 // stp q1, q0, [x15, #32]
	WORD $0x54fffead // b.le .LBB49_14
	// .LBB49_15:
	WORD $0xeb08012a // subs x10, x9, x8
	WORD $0x54fff92d // b.le .LBB49_2
	WORD $0xf100115f // cmp x10, #4
	WORD $0x54000203 // b.lo .LBB49_21
	WORD $0xa940bbef // ldp x15, x14, [sp, #8]
	WORD $0x9b0b3dce // madd x14, x14, x11, x15
	WORD $0xf10081df // cmp x14, #32
	WORD $0x54000183 // b.lo .LBB49_21
	WORD $0x9240052e // and x14, x9, #0x3
	WORD $0xcb0e014a // sub x10, x10, x14
	WORD $0xd37ef50e // lsl x14, x8, #2
	WORD $0x8b0a0108 // add x8, x8, x10
	// .LBB49_19:
	WORD $0x3cee6800 // ldr q0, [x0, x14]
	WORD $0xf100114a // subs x10, x10, #4
	WORD $0x3cae6b40 // str q0, [x26, x14]
	WORD $0x910041ce // add x14, x14, #16
	WORD $0x54ffff81 // b.ne .LBB49_19
	WORD $0x9240052a // and x10, x9, #0x3
	WORD $0xb4fff70a // cbz x10, .LBB49_2
	// .LBB49_21:
	WORD $0xbc687800 // ldr s0, [x0, x8, lsl #2]
	WORD $0xbc287b40 // str s0, [x26, x8, lsl #2]
	WORD $0x91000508 // add x8, x8, #1
	WORD $0xeb08013f // cmp x9, x8
	WORD $0x54ffff81 // b.ne .LBB49_21
	WORD $0x17ffffb2 // b .LBB49_2
	// .LBB49_22:
	WORD $0xaa1a03fd // mov x29, x26
	WORD $0xaa0003e8 // mov x8, x0
	WORD $0xaa1803ea // mov x10, x24
	WORD $0x5280010e // mov w14, #8
	WORD $0x14000007 // b .LBB49_24
	// .LBB49_23:
	WORD $0x9100236e // add x14, x27, #8
	WORD $0x8b14014a // add x10, x10, x20
	WORD $0x91008108 // add x8, x8, #32
	WORD $0xeb0901df // cmp x14, x9
	WORD $0x8b1403bd // add x29, x29, x20
	WORD $0x54fff6ec // b.gt .LBB49_8
	// .LBB49_24:
	WORD $0xf100219f // cmp x12, #8
	WORD $0xaa0e03fb // mov x27, x14
	WORD $0xaa1f03ee // mov x14, xzr
	WORD $0x54000bab // b.lt .LBB49_27
	WORD $0xa94317f9 // ldp x25, x5, [sp, #48]
	WORD $0xaa0803fe // mov x30, x8
	WORD $0xa94407e4 // ldp x4, x1, [sp, #64]
	WORD $0xf9403fef // ldr x15, [sp, #120]
	WORD $0xa9450be3 // ldp x3, x2, [sp, #80]
	WORD $0xa94643f1 // ldp x17, x16, [sp, #96]
	// .LBB49_26:
	WORD $0x8b0a0335 // add x21, x25, x10
	WORD $0x8b0d03d3 // add x19, x30, x13
	WORD $0x91040339 // add x25, x25, #256
	WORD $0xf89802b0 // prfum pstl1keep, [x21, #-128]
	WORD $0xf89c02b0 // prfum pstl1keep, [x21, #-64]
	WORD $0xf98002b0 // prfm pstl1keep, [x21]
	WORD $0xf98022b0 // prfm pstl1keep, [x21, #64]
	WORD $0x8b0d0275 // add x21, x19, x13
	WORD $0xad401e64 // ldp q4, q7, [x19]
	WORD $0x8b0d02b3 // add x19, x21, x13
	WORD $0xad4002b5 // ldp q21, q0, [x21]
	WORD $0x8b0d0275 // add x21, x19, x13
	WORD $0x8b0d02a7 // add x7, x21, x13
	WORD $0xad4006b2 // ldp q18, q1, [x21]
	WORD $0x8b0d00f5 // add x21, x7, x13
	WORD $0xad4008f3 // ldp q19, q2, [x7]
	WORD $0x8b0d02a7 // add x7, x21, x13
	WORD $0xad405fc3 // ldp q3, q23, [x30]
	WORD $0xad405276 // ldp q22, q20, [x19]
	WORD $0x8b1603de // add x30, x30, x22
	WORD $0xad4016b0 // ldp q16, q5, [x21]
	WORD $0x4e933a5a // zip1 v26.4s, v18.4s, v19.4s
	WORD $0xad4018f1 // ldp q17, q6, [x7]
	WORD $0x4e843878 // zip1 v24.4s, v3.4s, v4.4s
	WORD $0x4e963ab9 // zip1 v25.4s, v21.4s, v22.4s
	WORD $0x4e847864 // zip2 v4.4s, v3.4s, v4.4s
	WORD $0x4e82383c // zip1 v28.4s, v1.4s, v2.4s
	WORD $0x4e873afe // zip1 v30.4s, v23.4s, v7.4s
	WORD $0x4e877ae3 // zip2 v3.4s, v23.4s, v7.4s
	WORD $0x4e943817 // zip1 v23.4s, v0.4s, v20.4s
	WORD $0x4e913a1b // zip1 v27.4s, v16.4s, v17.4s
	WORD $0x4e8638bd // zip1 v29.4s, v5.4s, v6.4s
	WORD $0x4e937a52 // zip2 v18.4s, v18.4s, v19.4s
	WORD $0x4e827821 // zip2 v1.4s, v1.4s, v2.4s
	WORD $0x4e967aa7 // zip2 v7.4s, v21.4s, v22.4s
	WORD $0x4e917a10 // zip2 v16.4s, v16.4s, v17.4s
	WORD $0x4ed97b15 // zip2 v21.2d, v24.2d, v25.2d
	WORD $0x6e180738 // mov v24.d[1], v25.d[0]
	WORD $0x4e947800 // zip2 v0.4s, v0.4s, v20.4s
	WORD $0x4e8678a2 // zip2 v2.4s, v5.4s, v6.4s
	WORD $0x4ea41c85 // mov v5.16b, v4.16b
	WORD $0x4ea31c73 // mov v19.16b, v3.16b
	WORD $0x4edb7b56 // zip2 v22.2d, v26.2d, v27.2d
	WORD $0x6e18077a // mov v26.d[1], v27.d[0]
	WORD $0x4edd7b99 // zip2 v25.2d, v28.2d, v29.2d
	WORD $0x6e1807bc // mov v28.d[1], v29.d[0]
	WORD $0x4ed77bdb // zip2 v27.2d, v30.2d, v23.2d
	WORD $0x6e1806fe // mov v30.d[1], v23.d[0]
	WORD $0x4eb21e46 // mov v6.16b, v18.16b
	WORD $0x4ea11c31 // mov v17.16b, v1.16b
	WORD $0x8b0a00a7 // add x7, x5, x10
	WORD $0x6e1804e5 // mov v5.d[1], v7.d[0]
	WORD $0x6e180413 // mov v19.d[1], v0.d[0]
	WORD $0x4ec77884 // zip2 v4.2d, v4.2d, v7.2d
	WORD $0xad0068f8 // stp q24, q26, [x7]
	WORD $0x8b0a0027 // add x7, x1, x10
	WORD $0x4ec27821 // zip2 v1.2d, v1.2d, v2.2d
	WORD $0x6e180606 // mov v6.d[1], v16.d[0]
	WORD $0xad0070fe // stp q30, q28, [x7]
	WORD $0x8b0a0087 // add x7, x4, x10
	WORD $0x6e180451 // mov v17.d[1], v2.d[0]
	WORD $0xad0058f5 // stp q21, q22, [x7]
	WORD $0x8b0a0067 // add x7, x3, x10
	WORD $0x4ed07a50 // zip2 v16.2d, v18.2d, v16.2d
	WORD $0xad0064fb // stp q27, q25, [x7]
	WORD $0x8b0a0047 // add x7, x2, x10
	WORD $0x4ec07860 // zip2 v0.2d, v3.2d, v0.2d
	WORD $0x91008042 // add x2, x2, #32
	WORD $0x91008063 // add x3, x3, #32
	WORD $0xad0018e5 // stp q5, q6, [x7]
	WORD $0x8b0a0227 // add x7, x17, x10
	WORD $0x91008231 // add x17, x17, #32
	WORD $0xad0044f3 // stp q19, q17, [x7]
	WORD $0x8b0a0207 // add x7, x16, x10
	WORD $0x91008210 // add x16, x16, #32
	WORD $0xad0040e4 // stp q4, q16, [x7]
	WORD $0x8b0a01e7 // add x7, x15, x10
	WORD $0x910081ef // add x15, x15, #32
	WORD $0xad0004e0 // stp q0, q1, [x7]
	WORD $0x910041c7 // add x7, x14, #16
	WORD $0x910021ce // add x14, x14, #8
	WORD $0x91008021 // add x1, x1, #32
	WORD $0x910080a5 // add x5, x5, #32
	WORD $0xeb0c00ff // cmp x7, x12
	WORD $0x91008084 // add x4, x4, #32
	WORD $0x54fff56d // b.le .LBB49_26
	// .LBB49_27:
	WORD $0xeb0c01df // cmp x14, x12
	WORD $0x54fff32a // b.ge .LBB49_23
	WORD $0x9b0e21af // madd x15, x13, x14, x8
	WORD $0x8b0e0bb0 // add x16, x29, x14, lsl #2
	// .LBB49_29:
	WORD $0xaa1f03f1 // mov x17, xzr
	WORD $0xaa1003e1 // mov x1, x16
	// .LBB49_30:
	WORD $0xbc7169e0 // ldr s0, [x15, x17]
	WORD $0x91001231 // add x17, x17, #4
	WORD $0xf100823f // cmp x17, #32
	WORD $0xbd000020 // str s0, [x1]
	WORD $0x8b170021 // add x1, x1, x23
	WORD $0x54ffff61 // b.ne .LBB49_30
	WORD $0x910005ce // add x14, x14, #1
	WORD $0x8b0d01ef // add x15, x15, x13
	WORD $0x91001210 // add x16, x16, #4
	WORD $0xeb0c01df // cmp x14, x12
	WORD $0x54fffe81 // b.ne .LBB49_29
	WORD $0x17ffff89 // b .LBB49_23
	// .LBB49_32:
	WORD $0xa94c4ff4 // ldp x20, x19, [sp, #192]
	WORD $0xf9403bfd // ldr x29, [sp, #112]
	WORD $0xa94b57f6 // ldp x22, x21, [sp, #176]
	WORD $0xa94a5ff8 // ldp x24, x23, [sp, #160]
	WORD $0xa94967fa // ldp x26, x25, [sp, #144]
	WORD $0xa9486ffe // ldp x30, x27, [sp, #128]
	WORD $0x910343ff // add sp, sp, #208
	// .LBB49_33:
	WORD $0xd65f03c0 // ret

	// spread:
	WORD $0xf9401408 // ldr x8, [x0, #40]
	WORD $0xf100051f // cmp x8, #1
	WORD $0x540000eb // b.lt .LBB50_3
	WORD $0xa940a40a // ldp x10, x9, [x0, #8]
	// .LBB50_2:
	WORD $0x4ddfc920 // ld1r { v0.4s }, [x9], #4
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xad010140 // stp q0, q0, [x10, #32]
	WORD $0xac820140 // stp q0, q0, [x10], #64
	WORD $0x54ffff81 // b.ne .LBB50_2
	// .LBB50_3:
	WORD $0xd65f03c0 // ret

	// move:
	WORD $0xf9401408 // ldr x8, [x0, #40]
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400034b // b.lt .LBB51_5
	WORD $0xf9401809 // ldr x9, [x0, #48]
	WORD $0xa941ac0a // ldp x10, x11, [x0, #24]
	WORD $0xa940b00f // ldp x15, x12, [x0, #8]
	WORD $0xaa1f03ee // mov x14, xzr
	WORD $0xd37ae52d // lsl x13, x9, #6
	WORD $0x14000004 // b .LBB51_3
	// .LBB51_2:
	WORD $0x910005ce // add x14, x14, #1
	WORD $0xeb0801df // cmp x14, x8
	WORD $0x54000220 // b.eq .LBB51_5
	// .LBB51_3:
	WORD $0xf100053f // cmp x9, #1
	WORD $0xaa0c03f0 // mov x16, x12
	WORD $0xaa0903f1 // mov x17, x9
	WORD $0x54ffff4b // b.lt .LBB51_2
	// .LBB51_4:
	WORD $0xb86e7960 // ldr w0, [x11, x14, lsl #2]
	WORD $0x9b0041a1 // madd x1, x13, x0, x16
	WORD $0x7100001f // cmp w0, #0
	WORD $0x91010210 // add x16, x16, #64
	WORD $0x9a814140 // csel x0, x10, x1, mi
	WORD $0xf1000631 // subs x17, x17, #1
	WORD $0xad410400 // ldp q0, q1, [x0, #32]
	WORD $0xad400803 // ldp q3, q2, [x0]
	WORD $0xad0105e0 // stp q0, q1, [x15, #32]
	WORD $0xac8209e3 // stp q3, q2, [x15], #64
	WORD $0x54fffec1 // b.ne .LBB51_4
	WORD $0x17ffffee // b .LBB51_2
	// .LBB51_5:
	WORD $0xd65f03c0 // ret

	// sum:
	WORD $0xf9401408 // ldr x8, [x0, #40]
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400062b // b.lt .LBB52_9
	WORD $0xa945300a // ldp x10, x12, [x0, #80]
	WORD $0xaa1f03e9 // mov x9, xzr
	WORD $0xf940180b // ldr x11, [x0, #48]
	WORD $0xa940b811 // ldp x17, x14, [x0, #8]
	WORD $0x9b0c7d6b // mul x11, x11, x12
	WORD $0x9b0a7d6f // mul x15, x11, x10
	WORD $0xd37ae56d // lsl x13, x11, #6
	WORD $0x9b0b7d4c // mul x12, x10, x11
	WORD $0x8b0d01d0 // add x16, x14, x13
	WORD $0xd37ae5ef // lsl x15, x15, #6
	WORD $0x14000008 // b .LBB52_4
	// .LBB52_2:
	WORD $0xaa1103e2 // mov x2, x17
	// .LBB52_3:
	WORD $0x91000529 // add x9, x9, #1
	WORD $0x8b0c19ce // add x14, x14, x12, lsl #6
	WORD $0x8b0f0210 // add x16, x16, x15
	WORD $0xeb08013f // cmp x9, x8
	WORD $0xaa0203f1 // mov x17, x2
	WORD $0x540003e0 // b.eq .LBB52_9
	// .LBB52_4:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x54ffff0b // b.lt .LBB52_2
	WORD $0xaa1f03e0 // mov x0, xzr
	WORD $0xaa1003e1 // mov x1, x16
	WORD $0x14000009 // b .LBB52_7
	// .LBB52_6:
	WORD $0x91000400 // add x0, x0, #1
	WORD $0x91010222 // add x2, x17, #64
	WORD $0xad000a23 // stp q3, q2, [x17]
	WORD $0xad010221 // stp q1, q0, [x17, #32]
	WORD $0xeb0b001f // cmp x0, x11
	WORD $0x91010021 // add x1, x1, #64
	WORD $0xaa0203f1 // mov x17, x2
	WORD $0x54fffdc0 // b.eq .LBB52_3
	// .LBB52_7:
	WORD $0x8b0019c2 // add x2, x14, x0, lsl #6
	WORD $0xf100095f // cmp x10, #2
	WORD $0xd1000543 // sub x3, x10, #1
	WORD $0xad410041 // ldp q1, q0, [x2, #32]
	WORD $0xad400843 // ldp q3, q2, [x2]
	WORD $0xaa0103e2 // mov x2, x1
	WORD $0x54fffe4b // b.lt .LBB52_6
	// .LBB52_8:
	WORD $0xad401045 // ldp q5, q4, [x2]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad411847 // ldp q7, q6, [x2, #32]
	WORD $0x8b0d0042 // add x2, x2, x13
	WORD $0x4e24d442 // fadd v2.4s, v2.4s, v4.4s
	WORD $0x4e25d463 // fadd v3.4s, v3.4s, v5.4s
	WORD $0x4e27d421 // fadd v1.4s, v1.4s, v7.4s
	WORD $0x4e26d400 // fadd v0.4s, v0.4s, v6.4s
	WORD $0x54ffff01 // b.ne .LBB52_8
	WORD $0x17ffffe8 // b .LBB52_6
	// .LBB52_9:
	WORD $0xd65f03c0 // ret

	// multiply:
	WORD $0xf9401408 // ldr x8, [x0, #40]
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400062b // b.lt .LBB53_9
	WORD $0xa945300a // ldp x10, x12, [x0, #80]
	WORD $0xaa1f03e9 // mov x9, xzr
	WORD $0xf940180b // ldr x11, [x0, #48]
	WORD $0xa940b811 // ldp x17, x14, [x0, #8]
	WORD $0x9b0c7d6b // mul x11, x11, x12
	WORD $0x9b0a7d6f // mul x15, x11, x10
	WORD $0xd37ae56d // lsl x13, x11, #6
	WORD $0x9b0b7d4c // mul x12, x10, x11
	WORD $0x8b0d01d0 // add x16, x14, x13
	WORD $0xd37ae5ef // lsl x15, x15, #6
	WORD $0x14000008 // b .LBB53_4
	// .LBB53_2:
	WORD $0xaa1103e2 // mov x2, x17
	// .LBB53_3:
	WORD $0x91000529 // add x9, x9, #1
	WORD $0x8b0c19ce // add x14, x14, x12, lsl #6
	WORD $0x8b0f0210 // add x16, x16, x15
	WORD $0xeb08013f // cmp x9, x8
	WORD $0xaa0203f1 // mov x17, x2
	WORD $0x540003e0 // b.eq .LBB53_9
	// .LBB53_4:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x54ffff0b // b.lt .LBB53_2
	WORD $0xaa1f03e0 // mov x0, xzr
	WORD $0xaa1003e1 // mov x1, x16
	WORD $0x14000009 // b .LBB53_7
	// .LBB53_6:
	WORD $0x91000400 // add x0, x0, #1
	WORD $0x91010222 // add x2, x17, #64
	WORD $0xad000a23 // stp q3, q2, [x17]
	WORD $0xad010221 // stp q1, q0, [x17, #32]
	WORD $0xeb0b001f // cmp x0, x11
	WORD $0x91010021 // add x1, x1, #64
	WORD $0xaa0203f1 // mov x17, x2
	WORD $0x54fffdc0 // b.eq .LBB53_3
	// .LBB53_7:
	WORD $0x8b0019c2 // add x2, x14, x0, lsl #6
	WORD $0xf100095f // cmp x10, #2
	WORD $0xd1000543 // sub x3, x10, #1
	WORD $0xad410041 // ldp q1, q0, [x2, #32]
	WORD $0xad400843 // ldp q3, q2, [x2]
	WORD $0xaa0103e2 // mov x2, x1
	WORD $0x54fffe4b // b.lt .LBB53_6
	// .LBB53_8:
	WORD $0xad401045 // ldp q5, q4, [x2]
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0xad411847 // ldp q7, q6, [x2, #32]
	WORD $0x8b0d0042 // add x2, x2, x13
	WORD $0x6e24dc42 // fmul v2.4s, v2.4s, v4.4s
	WORD $0x6e25dc63 // fmul v3.4s, v3.4s, v5.4s
	WORD $0x6e27dc21 // fmul v1.4s, v1.4s, v7.4s
	WORD $0x6e26dc00 // fmul v0.4s, v0.4s, v6.4s
	WORD $0x54ffff01 // b.ne .LBB53_8
	WORD $0x17ffffe8 // b .LBB53_6
	// .LBB53_9:
	WORD $0xd65f03c0 // ret

	// most:
	WORD $0xf9401408 // ldr x8, [x0, #40]
	WORD $0xf100051f // cmp x8, #1
	WORD $0x540007ab // b.lt .LBB54_9
	WORD $0xa945300a // ldp x10, x12, [x0, #80]
	WORD $0xaa1f03e9 // mov x9, xzr
	WORD $0xf940180b // ldr x11, [x0, #48]
	WORD $0xa940b811 // ldp x17, x14, [x0, #8]
	WORD $0x9b0c7d6b // mul x11, x11, x12
	WORD $0x9b0a7d6f // mul x15, x11, x10
	WORD $0xd37ae56d // lsl x13, x11, #6
	WORD $0x9b0b7d4c // mul x12, x10, x11
	WORD $0x8b0d01d0 // add x16, x14, x13
	WORD $0xd37ae5ef // lsl x15, x15, #6
	WORD $0x14000008 // b .LBB54_4
	// .LBB54_2:
	WORD $0xaa1103e2 // mov x2, x17
	// .LBB54_3:
	WORD $0x91000529 // add x9, x9, #1
	WORD $0x8b0c19ce // add x14, x14, x12, lsl #6
	WORD $0x8b0f0210 // add x16, x16, x15
	WORD $0xeb08013f // cmp x9, x8
	WORD $0xaa0203f1 // mov x17, x2
	WORD $0x54000560 // b.eq .LBB54_9
	// .LBB54_4:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x54ffff0b // b.lt .LBB54_2
	WORD $0xaa1f03e0 // mov x0, xzr
	WORD $0xaa1003e1 // mov x1, x16
	WORD $0x14000009 // b .LBB54_7
	// .LBB54_6:
	WORD $0x91000400 // add x0, x0, #1
	WORD $0x91010222 // add x2, x17, #64
	WORD $0xad000a23 // stp q3, q2, [x17]
	WORD $0xad010221 // stp q1, q0, [x17, #32]
	WORD $0xeb0b001f // cmp x0, x11
	WORD $0x91010021 // add x1, x1, #64
	WORD $0xaa0203f1 // mov x17, x2
	WORD $0x54fffdc0 // b.eq .LBB54_3
	// .LBB54_7:
	WORD $0x8b0019c2 // add x2, x14, x0, lsl #6
	WORD $0xf100095f // cmp x10, #2
	WORD $0xd1000543 // sub x3, x10, #1
	WORD $0xad410041 // ldp q1, q0, [x2, #32]
	WORD $0xad400843 // ldp q3, q2, [x2]
	WORD $0xaa0103e2 // mov x2, x1
	WORD $0x54fffe4b // b.lt .LBB54_6
	// .LBB54_8:
	WORD $0xad401444 // ldp q4, q5, [x2]
	WORD $0x4e22e450 // fcmeq v16.4s, v2.4s, v2.4s
	WORD $0xad411847 // ldp q7, q6, [x2, #32]
	WORD $0x4e23e471 // fcmeq v17.4s, v3.4s, v3.4s
	WORD $0x4e21e432 // fcmeq v18.4s, v1.4s, v1.4s
	WORD $0x4e20e413 // fcmeq v19.4s, v0.4s, v0.4s
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0x6ea5e454 // fcmgt v20.4s, v2.4s, v5.4s
	WORD $0x6ea4e475 // fcmgt v21.4s, v3.4s, v4.4s
	WORD $0x8b0d0042 // add x2, x2, x13
	WORD $0x6ea7e436 // fcmgt v22.4s, v1.4s, v7.4s
	WORD $0x6ea6e417 // fcmgt v23.4s, v0.4s, v6.4s
	WORD $0x4e741e10 // bic v16.16b, v16.16b, v20.16b
	WORD $0x4e751e31 // bic v17.16b, v17.16b, v21.16b
	WORD $0x4e771e73 // bic v19.16b, v19.16b, v23.16b
	WORD $0x4e761e52 // bic v18.16b, v18.16b, v22.16b
	WORD $0x6eb01ca2 // bit v2.16b, v5.16b, v16.16b
	WORD $0x6eb11c83 // bit v3.16b, v4.16b, v17.16b
	WORD $0x6eb21ce1 // bit v1.16b, v7.16b, v18.16b
	WORD $0x6eb31cc0 // bit v0.16b, v6.16b, v19.16b
	WORD $0x54fffd81 // b.ne .LBB54_8
	WORD $0x17ffffdc // b .LBB54_6
	// .LBB54_9:
	WORD $0xd65f03c0 // ret

	// least:
	WORD $0xf9401408 // ldr x8, [x0, #40]
	WORD $0xf100051f // cmp x8, #1
	WORD $0x540007ab // b.lt .LBB55_9
	WORD $0xa945300a // ldp x10, x12, [x0, #80]
	WORD $0xaa1f03e9 // mov x9, xzr
	WORD $0xf940180b // ldr x11, [x0, #48]
	WORD $0xa940b811 // ldp x17, x14, [x0, #8]
	WORD $0x9b0c7d6b // mul x11, x11, x12
	WORD $0x9b0a7d6f // mul x15, x11, x10
	WORD $0xd37ae56d // lsl x13, x11, #6
	WORD $0x9b0b7d4c // mul x12, x10, x11
	WORD $0x8b0d01d0 // add x16, x14, x13
	WORD $0xd37ae5ef // lsl x15, x15, #6
	WORD $0x14000008 // b .LBB55_4
	// .LBB55_2:
	WORD $0xaa1103e2 // mov x2, x17
	// .LBB55_3:
	WORD $0x91000529 // add x9, x9, #1
	WORD $0x8b0c19ce // add x14, x14, x12, lsl #6
	WORD $0x8b0f0210 // add x16, x16, x15
	WORD $0xeb08013f // cmp x9, x8
	WORD $0xaa0203f1 // mov x17, x2
	WORD $0x54000560 // b.eq .LBB55_9
	// .LBB55_4:
	WORD $0xf100057f // cmp x11, #1
	WORD $0x54ffff0b // b.lt .LBB55_2
	WORD $0xaa1f03e0 // mov x0, xzr
	WORD $0xaa1003e1 // mov x1, x16
	WORD $0x14000009 // b .LBB55_7
	// .LBB55_6:
	WORD $0x91000400 // add x0, x0, #1
	WORD $0x91010222 // add x2, x17, #64
	WORD $0xad000a23 // stp q3, q2, [x17]
	WORD $0xad010221 // stp q1, q0, [x17, #32]
	WORD $0xeb0b001f // cmp x0, x11
	WORD $0x91010021 // add x1, x1, #64
	WORD $0xaa0203f1 // mov x17, x2
	WORD $0x54fffdc0 // b.eq .LBB55_3
	// .LBB55_7:
	WORD $0x8b0019c2 // add x2, x14, x0, lsl #6
	WORD $0xf100095f // cmp x10, #2
	WORD $0xd1000543 // sub x3, x10, #1
	WORD $0xad410041 // ldp q1, q0, [x2, #32]
	WORD $0xad400843 // ldp q3, q2, [x2]
	WORD $0xaa0103e2 // mov x2, x1
	WORD $0x54fffe4b // b.lt .LBB55_6
	// .LBB55_8:
	WORD $0xad401444 // ldp q4, q5, [x2]
	WORD $0x4e22e450 // fcmeq v16.4s, v2.4s, v2.4s
	WORD $0xad411847 // ldp q7, q6, [x2, #32]
	WORD $0x4e23e471 // fcmeq v17.4s, v3.4s, v3.4s
	WORD $0x4e21e432 // fcmeq v18.4s, v1.4s, v1.4s
	WORD $0x4e20e413 // fcmeq v19.4s, v0.4s, v0.4s
	WORD $0xf1000463 // subs x3, x3, #1
	WORD $0x6ea2e4b4 // fcmgt v20.4s, v5.4s, v2.4s
	WORD $0x6ea3e495 // fcmgt v21.4s, v4.4s, v3.4s
	WORD $0x8b0d0042 // add x2, x2, x13
	WORD $0x6ea1e4f6 // fcmgt v22.4s, v7.4s, v1.4s
	WORD $0x6ea0e4d7 // fcmgt v23.4s, v6.4s, v0.4s
	WORD $0x4e741e10 // bic v16.16b, v16.16b, v20.16b
	WORD $0x4e751e31 // bic v17.16b, v17.16b, v21.16b
	WORD $0x4e771e73 // bic v19.16b, v19.16b, v23.16b
	WORD $0x4e761e52 // bic v18.16b, v18.16b, v22.16b
	WORD $0x6eb01ca2 // bit v2.16b, v5.16b, v16.16b
	WORD $0x6eb11c83 // bit v3.16b, v4.16b, v17.16b
	WORD $0x6eb21ce1 // bit v1.16b, v7.16b, v18.16b
	WORD $0x6eb31cc0 // bit v0.16b, v6.16b, v19.16b
	WORD $0x54fffd81 // b.ne .LBB55_8
	WORD $0x17ffffdc // b .LBB55_6
	// .LBB55_9:
	WORD $0xd65f03c0 // ret

	// total:
	WORD $0xa942b808 // ldp x8, x14, [x0, #40]
	WORD $0xf940280a // ldr x10, [x0, #80]
	WORD $0x9b0e7c29 // mul x9, x1, x14
	WORD $0xcb09114f // sub x15, x10, x9, lsl #4
	WORD $0x91003de9 // add x9, x15, #15
	WORD $0xf10001ff // cmp x15, #0
	WORD $0x9a8f4129 // csel x9, x9, x15, mi
	WORD $0x9344fd2b // asr x11, x9, #4
	WORD $0xeb0e017f // cmp x11, x14
	WORD $0x9a8eb169 // csel x9, x11, x14, lt
	WORD $0xf100051f // cmp x8, #1
	WORD $0x540008ab // b.lt .LBB56_10
	WORD $0xd37ced30 // lsl x16, x9, #4
	WORD $0xeb0e017f // cmp x11, x14
	WORD $0x100274cc // adr x12, .LCPI56_0
	WORD $0x100275ad // adr x13, .LCPI56_1
	WORD $0x3dc00180 // ldr q0, [x12]
	WORD $0x100274ec // adr x12, .LCPI56_3
	WORD $0x4b1001eb // sub w11, w15, w16
	WORD $0x3dc001a1 // ldr q1, [x13]
	WORD $0x3dc00184 // ldr q4, [x12]
	WORD $0x4e040d63 // dup v3.4s, w11
	WORD $0x1002754b // adr x11, .LCPI56_2
	WORD $0xf940300d // ldr x13, [x0, #96]
	WORD $0x3dc00162 // ldr q2, [x11]
	WORD $0xa940b00b // ldp x11, x12, [x0, #8]
	WORD $0xfa50b1e4 // ccmp x15, x16, #4, lt
	WORD $0xd37ae5ce // lsl x14, x14, #6
	WORD $0xaa1f03ea // mov x10, xzr
	WORD $0x4ea03460 // cmgt v0.4s, v3.4s, v0.4s
	WORD $0x4ea13461 // cmgt v1.4s, v3.4s, v1.4s
	WORD $0x4ea23462 // cmgt v2.4s, v3.4s, v2.4s
	WORD $0x4ea43463 // cmgt v3.4s, v3.4s, v4.4s
	WORD $0x1a9fd7ef // cset w15, gt
	WORD $0x14000007 // b .LBB56_3
	// .LBB56_2:
	WORD $0x9100054a // add x10, x10, #1
	WORD $0x8b0e018c // add x12, x12, x14
	WORD $0xad001e06 // stp q6, q7, [x16]
	WORD $0xeb08015f // cmp x10, x8
	WORD $0xad011205 // stp q5, q4, [x16, #32]
	WORD $0x54000500 // b.eq .LBB56_10
	// .LBB56_3:
	WORD $0x8b0a1970 // add x16, x11, x10, lsl #6
	WORD $0xeb0d003f // cmp x1, x13
	WORD $0x54000101 // b.ne .LBB56_5
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x6f00e404 // movi v4.2d, #0000000000000000
	WORD $0xf100053f // cmp x9, #1
	WORD $0x540000ca // b.ge .LBB56_6
	WORD $0x14000010 // b .LBB56_8
	// .LBB56_5:
	WORD $0xad411205 // ldp q5, q4, [x16, #32]
	WORD $0xad401e06 // ldp q6, q7, [x16]
	WORD $0xf100053f // cmp x9, #1
	WORD $0x5400018b // b.lt .LBB56_8
	// .LBB56_6:
	WORD $0xaa1f03f1 // mov x17, xzr
	// .LBB56_7:
	WORD $0x8b111980 // add x0, x12, x17, lsl #6
	WORD $0x91000631 // add x17, x17, #1
	WORD $0xeb11013f // cmp x9, x17
	WORD $0xad414410 // ldp q16, q17, [x0, #32]
	WORD $0xad404c12 // ldp q18, q19, [x0]
	WORD $0x4e30d4a5 // fadd v5.4s, v5.4s, v16.4s
	WORD $0x4e31d484 // fadd v4.4s, v4.4s, v17.4s
	WORD $0x4e33d4e7 // fadd v7.4s, v7.4s, v19.4s
	WORD $0x4e32d4c6 // fadd v6.4s, v6.4s, v18.4s
	WORD $0x54fffee1 // b.ne .LBB56_7
	// .LBB56_8:
	WORD $0x3607fc2f // tbz w15, #0, .LBB56_2
	WORD $0x8b091991 // add x17, x12, x9, lsl #6
	WORD $0xad40c231 // ldp q17, q16, [x17, #16]
	WORD $0x3dc00232 // ldr q18, [x17]
	WORD $0x3dc00e33 // ldr q19, [x17, #48]
	WORD $0x4e321c52 // and v18.16b, v2.16b, v18.16b
	WORD $0x4e301c10 // and v16.16b, v0.16b, v16.16b
	WORD $0x4e331c73 // and v19.16b, v3.16b, v19.16b
	WORD $0x4e311c31 // and v17.16b, v1.16b, v17.16b
	WORD $0x4e32d4c6 // fadd v6.4s, v6.4s, v18.4s
	WORD $0x4e30d4a5 // fadd v5.4s, v5.4s, v16.4s
	WORD $0x4e31d4e7 // fadd v7.4s, v7.4s, v17.4s
	WORD $0x4e33d484 // fadd v4.4s, v4.4s, v19.4s
	WORD $0x17ffffd4 // b .LBB56_2
	// .LBB56_10:
	WORD $0xd65f03c0 // ret

	// gather:
	WORD $0xf9401408 // ldr x8, [x0, #40]
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400024b // b.lt .LBB57_3
	WORD $0xa940a809 // ldp x9, x10, [x0, #8]
	// .LBB57_2:
	WORD $0x6d400540 // ldp d0, d1, [x10]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x6d420d42 // ldp d2, d3, [x10, #32]
	WORD $0x6d411544 // ldp d4, d5, [x10, #16]
	WORD $0x6d431d46 // ldp d6, d7, [x10, #48]
	WORD $0x9101014a // add x10, x10, #64
	WORD $0x0e22d400 // fadd v0.2s, v0.2s, v2.2s
	WORD $0x0e23d421 // fadd v1.2s, v1.2s, v3.2s
	WORD $0x0e26d482 // fadd v2.2s, v4.2s, v6.2s
	WORD $0x0e27d4a3 // fadd v3.2s, v5.2s, v7.2s
	WORD $0x0e22d400 // fadd v0.2s, v0.2s, v2.2s
	WORD $0x0e23d421 // fadd v1.2s, v1.2s, v3.2s
	WORD $0x0e21d400 // fadd v0.2s, v0.2s, v1.2s
	WORD $0x7e30d800 // faddp s0, v0.2s
	WORD $0xbc004520 // str s0, [x9], #4
	WORD $0x54fffe21 // b.ne .LBB57_2
	// .LBB57_3:
	WORD $0xd65f03c0 // ret

	// across:
	WORD $0xd103c3ff // sub sp, sp, #240
	WORD $0xfd0033ee // str d14, [sp, #96]
	WORD $0x6d06b3ed // stp d13, d12, [sp, #104]
	WORD $0x6d07abeb // stp d11, d10, [sp, #120]
	WORD $0x6d08a3e9 // stp d9, d8, [sp, #136]
	WORD $0xf9004ffd // str x29, [sp, #152]
	WORD $0xa90a6ffe // stp x30, x27, [sp, #160]
	WORD $0xa90b67fa // stp x26, x25, [sp, #176]
	WORD $0xa90c5ff8 // stp x24, x23, [sp, #192]
	WORD $0xa90d57f6 // stp x22, x21, [sp, #208]
	WORD $0xa90e4ff4 // stp x20, x19, [sp, #224]
	WORD $0xf940180a // ldr x10, [x0, #48]
	WORD $0xa9452408 // ldp x8, x9, [x0, #80]
	WORD $0xf90007e0 // str x0, [sp, #8]
	WORD $0xd37ced4b // lsl x11, x10, #4
	WORD $0x9b01a168 // msub x8, x11, x1, x8
	WORD $0xf9002feb // str x11, [sp, #88]
	WORD $0xf940340b // ldr x11, [x0, #104]
	WORD $0xf9000feb // str x11, [sp, #24]
	WORD $0xb400008b // cbz x11, .LBB58_2
	WORD $0xb980380b // ldrsw x11, [x0, #56]
	WORD $0xeb0b003f // cmp x1, x11
	WORD $0x1a9f17eb // cset w11, eq
	// .LBB58_2:
	WORD $0xf9402fec // ldr x12, [sp, #88]
	WORD $0xeb0c011f // cmp x8, x12
	WORD $0x9a8cb108 // csel x8, x8, x12, lt
	WORD $0xf100053f // cmp x9, #1
	WORD $0x54001d8b // b.lt .LBB58_19
	WORD $0xf94007ec // ldr x12, [sp, #8]
	WORD $0xd37ff92e // lsl x14, x9, #1
	WORD $0xd37ef530 // lsl x16, x9, #2
	WORD $0x5280580d // mov w13, #704
	WORD $0xd377d92f // lsl x15, x9, #9
	WORD $0xd379e133 // lsl x19, x9, #7
	WORD $0xf940158c // ldr x12, [x12, #40]
	WORD $0x8b0901c2 // add x2, x14, x9
	WORD $0x8b090205 // add x5, x16, x9
	WORD $0x9b0d7d31 // mul x17, x9, x13
	WORD $0xd379e046 // lsl x6, x2, #7
	WORD $0xd379e0a7 // lsl x7, x5, #7
	WORD $0xf9001fec // str x12, [sp, #56]
	WORD $0x8b090d2c // add x12, x9, x9, lsl #3
	WORD $0xd37ae454 // lsl x20, x2, #6
	WORD $0xd378dd35 // lsl x21, x9, #8
	WORD $0xd37ae4b6 // lsl x22, x5, #6
	WORD $0xd37ae557 // lsl x23, x10, #6
	WORD $0xd37ae584 // lsl x4, x12, #6
	WORD $0xaa1f03e0 // mov x0, xzr
	WORD $0x14000004 // b .LBB58_5
	// .LBB58_4:
	WORD $0xf9400be0 // ldr x0, [sp, #16]
	WORD $0xeb09001f // cmp x0, x9
	WORD $0x54001a8a // b.ge .LBB58_19
	// .LBB58_5:
	WORD $0x9100200a // add x10, x0, #8
	WORD $0x9100200c // add x12, x0, #8
	WORD $0xf9000bea // str x10, [sp, #16]
	WORD $0xf9401fea // ldr x10, [sp, #56]
	WORD $0xeb09019f // cmp x12, x9
	WORD $0x9a89b19a // csel x26, x12, x9, lt
	WORD $0xf100055f // cmp x10, #1
	WORD $0x54fffecb // b.lt .LBB58_4
	WORD $0xf94007ea // ldr x10, [sp, #8]
	WORD $0xf9001be0 // str x0, [sp, #48]
	WORD $0xf9400d4c // ldr x12, [x10, #24]
	WORD $0xf9403159 // ldr x25, [x10, #96]
	WORD $0xf90027ec // str x12, [sp, #72]
	WORD $0xa940b14d // ldp x13, x12, [x10, #8]
	WORD $0xa90237ec // stp x12, x13, [sp, #32]
	WORD $0xaa1f03ed // mov x13, xzr
	WORD $0x14000006 // b .LBB58_8
	// .LBB58_7:
	WORD $0xa943b7ea // ldp x10, x13, [sp, #56]
	WORD $0xf9401be0 // ldr x0, [sp, #48]
	WORD $0x910019ad // add x13, x13, #6
	WORD $0xeb0a01bf // cmp x13, x10
	WORD $0x54fffd0a // b.ge .LBB58_4
	// .LBB58_8:
	WORD $0xf9402fec // ldr x12, [sp, #88]
	WORD $0x9b097daa // mul x10, x13, x9
	WORD $0xf90023ed // str x13, [sp, #64]
	WORD $0x9b0c7dac // mul x12, x13, x12
	WORD $0xf94013ed // ldr x13, [sp, #32]
	WORD $0xd37ae54a // lsl x10, x10, #6
	WORD $0x8b0c09ac // add x12, x13, x12, lsl #2
	WORD $0xf9002bec // str x12, [sp, #80]
	WORD $0xf94017ec // ldr x12, [sp, #40]
	WORD $0x8b0a018d // add x13, x12, x10
	WORD $0xf9400fec // ldr x12, [sp, #24]
	WORD $0x8b0a019d // add x29, x12, x10
	WORD $0xb240000c // orr x12, x0, #0x1
	WORD $0xaa0003ea // mov x10, x0
	WORD $0x14000016 // b .LBB58_10
	// .LBB58_9:
	WORD $0x8b091b0a // add x10, x24, x9, lsl #6
	WORD $0x8b0e1b0c // add x12, x24, x14, lsl #6
	WORD $0xad007b1f // stp q31, q30, [x24]
	WORD $0xad014f15 // stp q21, q19, [x24, #32]
	WORD $0x8b051b00 // add x0, x24, x5, lsl #6
	WORD $0xeb1a03df // cmp x30, x26
	WORD $0xad005d58 // stp q24, q23, [x10]
	WORD $0xad014951 // stp q17, q18, [x10, #32]
	WORD $0x8b021b0a // add x10, x24, x2, lsl #6
	WORD $0xad001987 // stp q7, q6, [x12]
	WORD $0xad011583 // stp q3, q5, [x12, #32]
	WORD $0x8b101b0c // add x12, x24, x16, lsl #6
	WORD $0xad00655a // stp q26, q25, [x10]
	WORD $0xad015954 // stp q20, q22, [x10, #32]
	WORD $0xaa1e03ea // mov x10, x30
	WORD $0xad001182 // stp q2, q4, [x12]
	WORD $0xad010580 // stp q0, q1, [x12, #32]
	WORD $0x910007cc // add x12, x30, #1
	WORD $0xad00401b // stp q27, q16, [x0]
	WORD $0xad01701d // stp q29, q28, [x0, #32]
	WORD $0x54fffb0a // b.ge .LBB58_7
	// .LBB58_10:
	WORD $0xd37ae540 // lsl x0, x10, #6
	WORD $0xaa0c03fe // mov x30, x12
	WORD $0x7100017f // cmp w11, #0
	WORD $0xcb0919e3 // sub x3, x15, x9, lsl #6
	WORD $0x8b0001ac // add x12, x13, x0
	WORD $0x8b0003a0 // add x0, x29, x0
	WORD $0x9a8c1018 // csel x24, x0, x12, ne
	WORD $0xf8a66990 // prfm pstl1keep, [x12, x6]
	WORD $0xf8a36990 // prfm pstl1keep, [x12, x3]
	WORD $0xf8af6990 // prfm pstl1keep, [x12, x15]
	WORD $0xf8a46990 // prfm pstl1keep, [x12, x4]
	WORD $0xf8a76990 // prfm pstl1keep, [x12, x7]
	WORD $0xf8b16990 // prfm pstl1keep, [x12, x17]
	WORD $0x3400010b // cbz w11, .LBB58_12
	WORD $0xd37ae523 // lsl x3, x9, #6
	WORD $0xf9800010 // prfm pstl1keep, [x0]
	WORD $0xf8a36810 // prfm pstl1keep, [x0, x3]
	WORD $0xf8b36810 // prfm pstl1keep, [x0, x19]
	WORD $0xf8b46810 // prfm pstl1keep, [x0, x20]
	WORD $0xf8b56810 // prfm pstl1keep, [x0, x21]
	WORD $0xf8b66810 // prfm pstl1keep, [x0, x22]
	// .LBB58_12:
	WORD $0xeb19003f // cmp x1, x25
	WORD $0x54000381 // b.ne .LBB58_14
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x6f00e404 // movi v4.2d, #0000000000000000
	WORD $0x6f00e400 // movi v0.2d, #0000000000000000
	WORD $0x6f00e401 // movi v1.2d, #0000000000000000
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x6f00e41f // movi v31.2d, #0000000000000000
	WORD $0x6f00e41e // movi v30.2d, #0000000000000000
	WORD $0x6f00e415 // movi v21.2d, #0000000000000000
	WORD $0x6f00e413 // movi v19.2d, #0000000000000000
	WORD $0x6f00e418 // movi v24.2d, #0000000000000000
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0x6f00e411 // movi v17.2d, #0000000000000000
	WORD $0x6f00e412 // movi v18.2d, #0000000000000000
	WORD $0x6f00e41a // movi v26.2d, #0000000000000000
	WORD $0x6f00e419 // movi v25.2d, #0000000000000000
	WORD $0x6f00e414 // movi v20.2d, #0000000000000000
	WORD $0x6f00e416 // movi v22.2d, #0000000000000000
	WORD $0x6f00e41b // movi v27.2d, #0000000000000000
	WORD $0x6f00e410 // movi v16.2d, #0000000000000000
	WORD $0x6f00e41d // movi v29.2d, #0000000000000000
	WORD $0x6f00e41c // movi v28.2d, #0000000000000000
	WORD $0xf100051f // cmp x8, #1
	WORD $0x540002aa // b.ge .LBB58_15
	WORD $0x1400003d // b .LBB58_17
	// .LBB58_14:
	WORD $0x8b091983 // add x3, x12, x9, lsl #6
	WORD $0xad414d95 // ldp q21, q19, [x12, #32]
	WORD $0xad40799f // ldp q31, q30, [x12]
	WORD $0xad414871 // ldp q17, q18, [x3, #32]
	WORD $0xad405c78 // ldp q24, q23, [x3]
	WORD $0x8b130183 // add x3, x12, x19
	WORD $0xad411463 // ldp q3, q5, [x3, #32]
	WORD $0xad401867 // ldp q7, q6, [x3]
	WORD $0x8b140183 // add x3, x12, x20
	WORD $0xad415874 // ldp q20, q22, [x3, #32]
	WORD $0xad40647a // ldp q26, q25, [x3]
	WORD $0x8b150183 // add x3, x12, x21
	WORD $0x8b16018c // add x12, x12, x22
	WORD $0xad410460 // ldp q0, q1, [x3, #32]
	WORD $0xad401062 // ldp q2, q4, [x3]
	WORD $0xad41719d // ldp q29, q28, [x12, #32]
	WORD $0xad40419b // ldp q27, q16, [x12]
	WORD $0xf100051f // cmp x8, #1
	WORD $0x5400054b // b.lt .LBB58_17
	// .LBB58_15:
	WORD $0xf9402fec // ldr x12, [sp, #88]
	WORD $0x9b0c7d4a // mul x10, x10, x12
	WORD $0xf94027ec // ldr x12, [sp, #72]
	WORD $0x8b0a1983 // add x3, x12, x10, lsl #6
	WORD $0xf9402bea // ldr x10, [sp, #80]
	WORD $0xaa0803ec // mov x12, x8
	// .LBB58_16:
	WORD $0xad412868 // ldp q8, q10, [x3, #32]
	WORD $0x8b17015b // add x27, x10, x23
	WORD $0xacc22c69 // ldp q9, q11, [x3], #64
	WORD $0x4ddfc94c // ld1r { v12.4s }, [x10], #4
	WORD $0xf100058c // subs x12, x12, #1
	WORD $0x4dd7cb6d // ld1r { v13.4s }, [x27], x23
	WORD $0x4e2ccd7e // fmla v30.4s, v11.4s, v12.4s
	WORD $0x4e2ccd3f // fmla v31.4s, v9.4s, v12.4s
	WORD $0x4e2ccd15 // fmla v21.4s, v8.4s, v12.4s
	WORD $0x4e2ccd53 // fmla v19.4s, v10.4s, v12.4s
	WORD $0x4dd7cb6c // ld1r { v12.4s }, [x27], x23
	WORD $0x4e2dcd11 // fmla v17.4s, v8.4s, v13.4s
	WORD $0x4e2dcd77 // fmla v23.4s, v11.4s, v13.4s
	WORD $0x4e2dcd38 // fmla v24.4s, v9.4s, v13.4s
	WORD $0x4e2dcd52 // fmla v18.4s, v10.4s, v13.4s
	WORD $0x4dd7cb6d // ld1r { v13.4s }, [x27], x23
	WORD $0x4e2ccd45 // fmla v5.4s, v10.4s, v12.4s
	WORD $0x4e2ccd03 // fmla v3.4s, v8.4s, v12.4s
	WORD $0x4e2ccd66 // fmla v6.4s, v11.4s, v12.4s
	WORD $0x4e2ccd27 // fmla v7.4s, v9.4s, v12.4s
	WORD $0x4dd7cb6c // ld1r { v12.4s }, [x27], x23
	WORD $0x4e2dcd56 // fmla v22.4s, v10.4s, v13.4s
	WORD $0x4e2dcd14 // fmla v20.4s, v8.4s, v13.4s
	WORD $0x4e2dcd79 // fmla v25.4s, v11.4s, v13.4s
	WORD $0x4e2dcd3a // fmla v26.4s, v9.4s, v13.4s
	WORD $0xbd40036d // ldr s13, [x27]
	WORD $0x4e2ccd41 // fmla v1.4s, v10.4s, v12.4s
	WORD $0x4e2ccd00 // fmla v0.4s, v8.4s, v12.4s
	WORD $0x4e2ccd64 // fmla v4.4s, v11.4s, v12.4s
	WORD $0x4e2ccd22 // fmla v2.4s, v9.4s, v12.4s
	WORD $0x4f8d115c // fmla v28.4s, v10.4s, v13.s[0]
	WORD $0x4f8d111d // fmla v29.4s, v8.4s, v13.s[0]
	WORD $0x4f8d1170 // fmla v16.4s, v11.4s, v13.s[0]
	WORD $0x4f8d113b // fmla v27.4s, v9.4s, v13.s[0]
	WORD $0x54fffbc1 // b.ne .LBB58_16
	// .LBB58_17:
	WORD $0x34ffefab // cbz w11, .LBB58_9
	WORD $0xad402009 // ldp q9, q8, [x0]
	WORD $0x8b09180a // add x10, x0, x9, lsl #6
	WORD $0xad41280b // ldp q11, q10, [x0, #32]
	WORD $0x8b05180c // add x12, x0, x5, lsl #6
	WORD $0xad41354e // ldp q14, q13, [x10, #32]
	WORD $0x4e3ed51e // fadd v30.4s, v8.4s, v30.4s
	WORD $0xad403148 // ldp q8, q12, [x10]
	WORD $0x8b0e180a // add x10, x0, x14, lsl #6
	WORD $0x4e3fd53f // fadd v31.4s, v9.4s, v31.4s
	WORD $0x4e33d553 // fadd v19.4s, v10.4s, v19.4s
	WORD $0x4e35d575 // fadd v21.4s, v11.4s, v21.4s
	WORD $0x4e31d5d1 // fadd v17.4s, v14.4s, v17.4s
	WORD $0x4e32d5b2 // fadd v18.4s, v13.4s, v18.4s
	WORD $0xad402949 // ldp q9, q10, [x10]
	WORD $0x4e38d518 // fadd v24.4s, v8.4s, v24.4s
	WORD $0xad412d4e // ldp q14, q11, [x10, #32]
	WORD $0x8b02180a // add x10, x0, x2, lsl #6
	WORD $0x4e37d597 // fadd v23.4s, v12.4s, v23.4s
	WORD $0x4e26d546 // fadd v6.4s, v10.4s, v6.4s
	WORD $0xad402948 // ldp q8, q10, [x10]
	WORD $0xad41314d // ldp q13, q12, [x10, #32]
	WORD $0x8b10180a // add x10, x0, x16, lsl #6
	WORD $0x4e27d527 // fadd v7.4s, v9.4s, v7.4s
	WORD $0x4e25d565 // fadd v5.4s, v11.4s, v5.4s
	WORD $0x4e23d5c3 // fadd v3.4s, v14.4s, v3.4s
	WORD $0x4e39d559 // fadd v25.4s, v10.4s, v25.4s
	WORD $0x4e3ad51a // fadd v26.4s, v8.4s, v26.4s
	WORD $0xad412149 // ldp q9, q8, [x10, #32]
	WORD $0x4e34d5b4 // fadd v20.4s, v13.4s, v20.4s
	WORD $0xad402d4a // ldp q10, q11, [x10]
	WORD $0x4e36d596 // fadd v22.4s, v12.4s, v22.4s
	WORD $0x4e20d520 // fadd v0.4s, v9.4s, v0.4s
	WORD $0xad41258c // ldp q12, q9, [x12, #32]
	WORD $0x4e24d564 // fadd v4.4s, v11.4s, v4.4s
	WORD $0xad40358b // ldp q11, q13, [x12]
	WORD $0x4e22d542 // fadd v2.4s, v10.4s, v2.4s
	WORD $0x4e21d501 // fadd v1.4s, v8.4s, v1.4s
	WORD $0x4e3dd59d // fadd v29.4s, v12.4s, v29.4s
	WORD $0x4e3cd53c // fadd v28.4s, v9.4s, v28.4s
	WORD $0x4e30d5b0 // fadd v16.4s, v13.4s, v16.4s
	WORD $0x4e3bd57b // fadd v27.4s, v11.4s, v27.4s
	WORD $0x17ffff53 // b .LBB58_9
	// .LBB58_19:
	WORD $0xa94e4ff4 // ldp x20, x19, [sp, #224]
	WORD $0xf9404ffd // ldr x29, [sp, #152]
	WORD $0xa94d57f6 // ldp x22, x21, [sp, #208]
	WORD $0xfd4033ee // ldr d14, [sp, #96]
	WORD $0xa94c5ff8 // ldp x24, x23, [sp, #192]
	WORD $0xa94b67fa // ldp x26, x25, [sp, #176]
	WORD $0xa94a6ffe // ldp x30, x27, [sp, #160]
	WORD $0x6d48a3e9 // ldp d9, d8, [sp, #136]
	WORD $0x6d47abeb // ldp d11, d10, [sp, #120]
	WORD $0x6d46b3ed // ldp d13, d12, [sp, #104]
	WORD $0x9103c3ff // add sp, sp, #240
	WORD $0xd65f03c0 // ret

	// pairs:
	WORD $0xd10243ff // sub sp, sp, #144
	WORD $0xfd000bec // str d12, [sp, #16]
	WORD $0x6d01abeb // stp d11, d10, [sp, #24]
	WORD $0x6d02a3e9 // stp d9, d8, [sp, #40]
	WORD $0xf9001ffd // str x29, [sp, #56]
	WORD $0xa9046ffe // stp x30, x27, [sp, #64]
	WORD $0xa90567fa // stp x26, x25, [sp, #80]
	WORD $0xa9065ff8 // stp x24, x23, [sp, #96]
	WORD $0xa90757f6 // stp x22, x21, [sp, #112]
	WORD $0xa9084ff4 // stp x20, x19, [sp, #128]
	WORD $0xf9401418 // ldr x24, [x0, #40]
	WORD $0xf1000b1f // cmp x24, #2
	WORD $0x540013ca // b.ge .LBB59_24
	WORD $0xaa1f03e9 // mov x9, xzr
	// .LBB59_2:
	WORD $0xeb18013f // cmp x9, x24
	WORD $0x5400120a // b.ge .LBB59_23
	WORD $0xf940300a // ldr x10, [x0, #96]
	WORD $0xb240012c // orr x12, x9, #0x1
	WORD $0x14000004 // b .LBB59_5
	// .LBB59_4:
	WORD $0xeb18013f // cmp x9, x24
	WORD $0x9100052c // add x12, x9, #1
	WORD $0x54001140 // b.eq .LBB59_23
	// .LBB59_5:
	WORD $0xf100095f // cmp x10, #2
	WORD $0xaa0903eb // mov x11, x9
	WORD $0xaa0c03e9 // mov x9, x12
	WORD $0x5400064a // b.ge .LBB59_14
	WORD $0xaa1f03ec // mov x12, xzr
	// .LBB59_7:
	WORD $0xeb0a019f // cmp x12, x10
	WORD $0x54fffeea // b.ge .LBB59_4
	WORD $0xf940180d // ldr x13, [x0, #48]
	WORD $0xf10005bf // cmp x13, #1
	WORD $0x54fffe8b // b.lt .LBB59_4
	WORD $0x9b0b3148 // madd x8, x10, x11, x12
	WORD $0xb980380e // ldrsw x14, [x0, #56]
	WORD $0xa940bc10 // ldp x16, x15, [x0, #8]
	WORD $0x9b0e3d6b // madd x11, x11, x14, x15
	WORD $0xb980400e // ldrsw x14, [x0, #64]
	WORD $0xf9400c0f // ldr x15, [x0, #24]
	WORD $0x9b0e3d8c // madd x12, x12, x14, x15
	WORD $0xf940280e // ldr x14, [x0, #80]
	WORD $0x9b087da8 // mul x8, x13, x8
	WORD $0x8b081a0f // add x15, x16, x8, lsl #6
	WORD $0xaa1f03f0 // mov x16, xzr
	WORD $0x14000007 // b .LBB59_11
	// .LBB59_10:
	WORD $0x8b1019e8 // add x8, x15, x16, lsl #6
	WORD $0x91000610 // add x16, x16, #1
	WORD $0xeb0d021f // cmp x16, x13
	WORD $0xad000500 // stp q0, q1, [x8]
	WORD $0xad010d02 // stp q2, q3, [x8, #32]
	WORD $0x54fffc40 // b.eq .LBB59_4
	// .LBB59_11:
	WORD $0x6f00e400 // movi v0.2d, #0000000000000000
	WORD $0x6f00e401 // movi v1.2d, #0000000000000000
	WORD $0xf10005df // cmp x14, #1
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	WORD $0x54fffeab // b.lt .LBB59_10
	WORD $0xd37ae608 // lsl x8, x16, #6
	WORD $0xb9803c11 // ldrsw x17, [x0, #60]
	WORD $0xb9804401 // ldrsw x1, [x0, #68]
	WORD $0xaa0e03e4 // mov x4, x14
	WORD $0x8b080182 // add x2, x12, x8
	WORD $0x8b080163 // add x3, x11, x8
	// .LBB59_13:
	WORD $0xad401464 // ldp q4, q5, [x3]
	WORD $0xf1000484 // subs x4, x4, #1
	WORD $0xad401c46 // ldp q6, q7, [x2]
	WORD $0xad414071 // ldp q17, q16, [x3, #32]
	WORD $0x8b110063 // add x3, x3, x17
	WORD $0xad414853 // ldp q19, q18, [x2, #32]
	WORD $0x8b010042 // add x2, x2, x1
	WORD $0x4e25cce1 // fmla v1.4s, v7.4s, v5.4s
	WORD $0x4e24ccc0 // fmla v0.4s, v6.4s, v4.4s
	WORD $0x4e31ce62 // fmla v2.4s, v19.4s, v17.4s
	WORD $0x4e30ce43 // fmla v3.4s, v18.4s, v16.4s
	WORD $0x54fffea1 // b.ne .LBB59_13
	WORD $0x17ffffe2 // b .LBB59_10
	// .LBB59_14:
	WORD $0xf940180f // ldr x15, [x0, #48]
	WORD $0xaa1f03ed // mov x13, xzr
	WORD $0x9b0b7d4e // mul x14, x10, x11
	WORD $0x52800030 // mov w16, #1
	WORD $0x52800051 // mov w17, #2
	WORD $0x14000006 // b .LBB59_16
	// .LBB59_15:
	WORD $0x91000991 // add x17, x12, #2
	WORD $0x910009ad // add x13, x13, #2
	WORD $0x91000a10 // add x16, x16, #2
	WORD $0xeb0a023f // cmp x17, x10
	WORD $0x54fff8cc // b.gt .LBB59_7
	// .LBB59_16:
	WORD $0xf10005ff // cmp x15, #1
	WORD $0xaa1103ec // mov x12, x17
	WORD $0x54ffff2b // b.lt .LBB59_15
	WORD $0xb9803808 // ldrsw x8, [x0, #56]
	WORD $0xa9408801 // ldp x1, x2, [x0, #8]
	WORD $0xb9804005 // ldrsw x5, [x0, #64]
	WORD $0xaa1f03f1 // mov x17, xzr
	WORD $0xf9402806 // ldr x6, [x0, #80]
	WORD $0x9b080962 // madd x2, x11, x8, x2
	WORD $0x8b0d01c8 // add x8, x14, x13
	WORD $0x9b0f7d03 // mul x3, x8, x15
	WORD $0xf9400c08 // ldr x8, [x0, #24]
	WORD $0x9b0521a4 // madd x4, x13, x5, x8
	WORD $0x9b052205 // madd x5, x16, x5, x8
	WORD $0x8b0301e7 // add x7, x15, x3
	WORD $0x14000015 // b .LBB59_20
	// .LBB59_18:
	WORD $0x6f00e401 // movi v1.2d, #0000000000000000
	WORD $0x6f00e400 // movi v0.2d, #0000000000000000
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	WORD $0x6f00e404 // movi v4.2d, #0000000000000000
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	// .LBB59_19:
	WORD $0x8b111828 // add x8, x1, x17, lsl #6
	WORD $0x91000631 // add x17, x17, #1
	WORD $0x91010084 // add x4, x4, #64
	WORD $0xeb0f023f // cmp x17, x15
	WORD $0x910100a5 // add x5, x5, #64
	WORD $0x8b031913 // add x19, x8, x3, lsl #6
	WORD $0x8b071908 // add x8, x8, x7, lsl #6
	WORD $0xad001e64 // stp q4, q7, [x19]
	WORD $0xad011a65 // stp q5, q6, [x19, #32]
	WORD $0xad000101 // stp q1, q0, [x8]
	WORD $0xad010d02 // stp q2, q3, [x8, #32]
	WORD $0x54fffb00 // b.eq .LBB59_15
	// .LBB59_20:
	WORD $0xf10004df // cmp x6, #1
	WORD $0x54fffd6b // b.lt .LBB59_18
	WORD $0x6f00e401 // movi v1.2d, #0000000000000000
	WORD $0x6f00e400 // movi v0.2d, #0000000000000000
	WORD $0x8b111854 // add x20, x2, x17, lsl #6
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	WORD $0xb9803c15 // ldrsw x21, [x0, #60]
	WORD $0x6f00e404 // movi v4.2d, #0000000000000000
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0xb9804416 // ldrsw x22, [x0, #68]
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	WORD $0xaa1f03f3 // mov x19, xzr
	WORD $0xaa0603f7 // mov x23, x6
	// .LBB59_22:
	WORD $0x8b130088 // add x8, x4, x19
	WORD $0xad414291 // ldp q17, q16, [x20, #32]
	WORD $0xad40cd12 // ldp q18, q19, [x8, #16]
	WORD $0xf10006f7 // subs x23, x23, #1
	WORD $0xad405295 // ldp q21, q20, [x20]
	WORD $0x8b150294 // add x20, x20, x21
	WORD $0x3dc00d16 // ldr q22, [x8, #48]
	WORD $0x3dc00117 // ldr q23, [x8]
	WORD $0x8b1300a8 // add x8, x5, x19
	WORD $0x4e31ce65 // fmla v5.4s, v19.4s, v17.4s
	WORD $0xad406119 // ldp q25, q24, [x8]
	WORD $0x4e34ce47 // fmla v7.4s, v18.4s, v20.4s
	WORD $0xad414913 // ldp q19, q18, [x8, #32]
	WORD $0x4e35cee4 // fmla v4.4s, v23.4s, v21.4s
	WORD $0x4e30cec6 // fmla v6.4s, v22.4s, v16.4s
	WORD $0x8b160273 // add x19, x19, x22
	WORD $0x4e34cf00 // fmla v0.4s, v24.4s, v20.4s
	WORD $0x4e35cf21 // fmla v1.4s, v25.4s, v21.4s
	WORD $0x4e31ce62 // fmla v2.4s, v19.4s, v17.4s
	WORD $0x4e30ce43 // fmla v3.4s, v18.4s, v16.4s
	WORD $0x54fffd81 // b.ne .LBB59_22
	WORD $0x17ffffd0 // b .LBB59_19
	// .LBB59_23:
	WORD $0xa9484ff4 // ldp x20, x19, [sp, #128]
	WORD $0xf9401ffd // ldr x29, [sp, #56]
	WORD $0xa94757f6 // ldp x22, x21, [sp, #112]
	WORD $0xfd400bec // ldr d12, [sp, #16]
	WORD $0xa9465ff8 // ldp x24, x23, [sp, #96]
	WORD $0xa94567fa // ldp x26, x25, [sp, #80]
	WORD $0xa9446ffe // ldp x30, x27, [sp, #64]
	WORD $0x6d42a3e9 // ldp d9, d8, [sp, #40]
	WORD $0x6d41abeb // ldp d11, d10, [sp, #24]
	WORD $0x910243ff // add sp, sp, #144
	WORD $0xd65f03c0 // ret
	// .LBB59_24:
	WORD $0xf940300b // ldr x11, [x0, #96]
	WORD $0xaa1f03ea // mov x10, xzr
	WORD $0x5280004d // mov w13, #2
	WORD $0x5280002c // mov w12, #1
	WORD $0xf90007f8 // str x24, [sp, #8]
	WORD $0x14000006 // b .LBB59_26
	// .LBB59_25:
	WORD $0x9100092d // add x13, x9, #2
	WORD $0x9100094a // add x10, x10, #2
	WORD $0x9100098c // add x12, x12, #2
	WORD $0xeb1801bf // cmp x13, x24
	WORD $0x54ffeb4c // b.gt .LBB59_2
	// .LBB59_26:
	WORD $0xf100097f // cmp x11, #2
	WORD $0xaa0d03e9 // mov x9, x13
	WORD $0x54000a0a // b.ge .LBB59_36
	WORD $0xaa1f03ed // mov x13, xzr
	// .LBB59_28:
	WORD $0xf94007f8 // ldr x24, [sp, #8]
	WORD $0xeb0b01bf // cmp x13, x11
	WORD $0x54fffeaa // b.ge .LBB59_25
	WORD $0xf940180e // ldr x14, [x0, #48]
	WORD $0xf10005df // cmp x14, #1
	WORD $0x54fffe4b // b.lt .LBB59_25
	WORD $0x9b0b3548 // madd x8, x10, x11, x13
	WORD $0xb240014f // orr x15, x10, #0x1
	WORD $0xb9804010 // ldrsw x16, [x0, #64]
	WORD $0xf9402803 // ldr x3, [x0, #80]
	WORD $0xaa1f03e4 // mov x4, xzr
	WORD $0x9b0b35f1 // madd x17, x15, x11, x13
	WORD $0xa9413c02 // ldp x2, x15, [x0, #16]
	WORD $0x9b103dad // madd x13, x13, x16, x15
	WORD $0x9b0e7d0f // mul x15, x8, x14
	WORD $0xb9803808 // ldrsw x8, [x0, #56]
	WORD $0x9b0e7e30 // mul x16, x17, x14
	WORD $0xf9400411 // ldr x17, [x0, #8]
	WORD $0x9b080941 // madd x1, x10, x8, x2
	WORD $0x9b080982 // madd x2, x12, x8, x2
	WORD $0x14000015 // b .LBB59_33
	// .LBB59_31:
	WORD $0x6f00e401 // movi v1.2d, #0000000000000000
	WORD $0x6f00e400 // movi v0.2d, #0000000000000000
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	WORD $0x6f00e404 // movi v4.2d, #0000000000000000
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	// .LBB59_32:
	WORD $0x8b041a28 // add x8, x17, x4, lsl #6
	WORD $0x91000484 // add x4, x4, #1
	WORD $0x91010021 // add x1, x1, #64
	WORD $0xeb0e009f // cmp x4, x14
	WORD $0x91010042 // add x2, x2, #64
	WORD $0x8b0f1905 // add x5, x8, x15, lsl #6
	WORD $0x8b101908 // add x8, x8, x16, lsl #6
	WORD $0xad001ca4 // stp q4, q7, [x5]
	WORD $0xad0118a5 // stp q5, q6, [x5, #32]
	WORD $0xad000101 // stp q1, q0, [x8]
	WORD $0xad010d02 // stp q2, q3, [x8, #32]
	WORD $0x54fff9e0 // b.eq .LBB59_25
	// .LBB59_33:
	WORD $0xf100047f // cmp x3, #1
	WORD $0x54fffd6b // b.lt .LBB59_31
	WORD $0x6f00e401 // movi v1.2d, #0000000000000000
	WORD $0x6f00e400 // movi v0.2d, #0000000000000000
	WORD $0x8b0419a6 // add x6, x13, x4, lsl #6
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	WORD $0xb9803c07 // ldrsw x7, [x0, #60]
	WORD $0x6f00e404 // movi v4.2d, #0000000000000000
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0xb9804413 // ldrsw x19, [x0, #68]
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	WORD $0xaa1f03e5 // mov x5, xzr
	WORD $0xaa0303f4 // mov x20, x3
	// .LBB59_35:
	WORD $0x8b050028 // add x8, x1, x5
	WORD $0xad4140d1 // ldp q17, q16, [x6, #32]
	WORD $0xad40cd12 // ldp q18, q19, [x8, #16]
	WORD $0xf1000694 // subs x20, x20, #1
	WORD $0xad4050d5 // ldp q21, q20, [x6]
	WORD $0x8b1300c6 // add x6, x6, x19
	WORD $0x3dc00d16 // ldr q22, [x8, #48]
	WORD $0x3dc00117 // ldr q23, [x8]
	WORD $0x8b050048 // add x8, x2, x5
	WORD $0x4e33ce25 // fmla v5.4s, v17.4s, v19.4s
	WORD $0xad406119 // ldp q25, q24, [x8]
	WORD $0x4e32ce87 // fmla v7.4s, v20.4s, v18.4s
	WORD $0xad414913 // ldp q19, q18, [x8, #32]
	WORD $0x4e37cea4 // fmla v4.4s, v21.4s, v23.4s
	WORD $0x4e36ce06 // fmla v6.4s, v16.4s, v22.4s
	WORD $0x8b0700a5 // add x5, x5, x7
	WORD $0x4e38ce80 // fmla v0.4s, v20.4s, v24.4s
	WORD $0x4e39cea1 // fmla v1.4s, v21.4s, v25.4s
	WORD $0x4e33ce22 // fmla v2.4s, v17.4s, v19.4s
	WORD $0x4e32ce03 // fmla v3.4s, v16.4s, v18.4s
	WORD $0x54fffd81 // b.ne .LBB59_35
	WORD $0x17ffffd0 // b .LBB59_32
	// .LBB59_36:
	WORD $0xb240014d // orr x13, x10, #0x1
	WORD $0xf9401811 // ldr x17, [x0, #48]
	WORD $0xaa1f03ee // mov x14, xzr
	WORD $0x9b0b7d4f // mul x15, x10, x11
	WORD $0x52800021 // mov w1, #1
	WORD $0x52800042 // mov w2, #2
	WORD $0x9b0b7db0 // mul x16, x13, x11
	WORD $0x14000006 // b .LBB59_38
	// .LBB59_37:
	WORD $0x910009a2 // add x2, x13, #2
	WORD $0x910009ce // add x14, x14, #2
	WORD $0x91000821 // add x1, x1, #2
	WORD $0xeb0b005f // cmp x2, x11
	WORD $0x54fff4cc // b.gt .LBB59_28
	// .LBB59_38:
	WORD $0xf100063f // cmp x17, #1
	WORD $0xaa0203ed // mov x13, x2
	WORD $0x54ffff2b // b.lt .LBB59_37
	WORD $0xb24001c5 // orr x5, x14, #0x1
	WORD $0xb9804007 // ldrsw x7, [x0, #64]
	WORD $0xb9803815 // ldrsw x21, [x0, #56]
	WORD $0x8b0f01c2 // add x2, x14, x15
	WORD $0x8b1001c3 // add x3, x14, x16
	WORD $0x8b0f00a4 // add x4, x5, x15
	WORD $0x8b1000a5 // add x5, x5, x16
	WORD $0xa9414c16 // ldp x22, x19, [x0, #16]
	WORD $0x9b117c42 // mul x2, x2, x17
	WORD $0xaa1f03f7 // mov x23, xzr
	WORD $0x9b117c63 // mul x3, x3, x17
	WORD $0x9b117c84 // mul x4, x4, x17
	WORD $0x9b117ca5 // mul x5, x5, x17
	WORD $0x9b074dc6 // madd x6, x14, x7, x19
	WORD $0x9b074c27 // madd x7, x1, x7, x19
	WORD $0xf9400413 // ldr x19, [x0, #8]
	WORD $0x9b155954 // madd x20, x10, x21, x22
	WORD $0x9b155995 // madd x21, x12, x21, x22
	WORD $0xf9402816 // ldr x22, [x0, #80]
	WORD $0x14000025 // b .LBB59_42
	// .LBB59_40:
	WORD $0x6f00e400 // movi v0.2d, #0000000000000000
	WORD $0x6f00e401 // movi v1.2d, #0000000000000000
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	WORD $0x6f00e404 // movi v4.2d, #0000000000000000
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0x6f00e411 // movi v17.2d, #0000000000000000
	WORD $0x6f00e412 // movi v18.2d, #0000000000000000
	WORD $0x6f00e410 // movi v16.2d, #0000000000000000
	WORD $0x6f00e413 // movi v19.2d, #0000000000000000
	WORD $0x6f00e414 // movi v20.2d, #0000000000000000
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0x6f00e415 // movi v21.2d, #0000000000000000
	WORD $0x6f00e416 // movi v22.2d, #0000000000000000
	// .LBB59_41:
	WORD $0x8b171a78 // add x24, x19, x23, lsl #6
	WORD $0x910006f7 // add x23, x23, #1
	WORD $0x910100c6 // add x6, x6, #64
	WORD $0x910100e7 // add x7, x7, #64
	WORD $0xeb1102ff // cmp x23, x17
	WORD $0x91010294 // add x20, x20, #64
	WORD $0x8b021b19 // add x25, x24, x2, lsl #6
	WORD $0x8b031b1a // add x26, x24, x3, lsl #6
	WORD $0x910102b5 // add x21, x21, #64
	WORD $0xad005f34 // stp q20, q23, [x25]
	WORD $0xad015b35 // stp q21, q22, [x25, #32]
	WORD $0x8b041b19 // add x25, x24, x4, lsl #6
	WORD $0x8b051b18 // add x24, x24, x5, lsl #6
	WORD $0xad004b51 // stp q17, q18, [x26]
	WORD $0xad014f50 // stp q16, q19, [x26, #32]
	WORD $0xad001b25 // stp q5, q6, [x25]
	WORD $0xad011f24 // stp q4, q7, [x25, #32]
	WORD $0xad000700 // stp q0, q1, [x24]
	WORD $0xad010f02 // stp q2, q3, [x24, #32]
	WORD $0x54fff820 // b.eq .LBB59_37
	// .LBB59_42:
	WORD $0xf10006df // cmp x22, #1
	WORD $0x54fffb6b // b.lt .LBB59_40
	WORD $0x6f00e400 // movi v0.2d, #0000000000000000
	WORD $0x6f00e401 // movi v1.2d, #0000000000000000
	WORD $0xb9803c1a // ldrsw x26, [x0, #60]
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	WORD $0xb980441b // ldrsw x27, [x0, #68]
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	WORD $0xaa1f03f8 // mov x24, xzr
	WORD $0x6f00e404 // movi v4.2d, #0000000000000000
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0xaa1f03f9 // mov x25, xzr
	WORD $0x6f00e411 // movi v17.2d, #0000000000000000
	WORD $0x6f00e412 // movi v18.2d, #0000000000000000
	WORD $0xaa1603fd // mov x29, x22
	WORD $0x6f00e410 // movi v16.2d, #0000000000000000
	WORD $0x6f00e413 // movi v19.2d, #0000000000000000
	WORD $0x6f00e414 // movi v20.2d, #0000000000000000
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0x6f00e415 // movi v21.2d, #0000000000000000
	WORD $0x6f00e416 // movi v22.2d, #0000000000000000
	// .LBB59_44:
	WORD $0x8b18029e // add x30, x20, x24
	WORD $0x8b1900c8 // add x8, x6, x25
	WORD $0xf10007bd // subs x29, x29, #1
	WORD $0xad4163d9 // ldp q25, q24, [x30, #32]
	WORD $0xad4077dc // ldp q28, q29, [x30]
	WORD $0x8b1802be // add x30, x21, x24
	WORD $0xad41691b // ldp q27, q26, [x8, #32]
	WORD $0x3dc003c9 // ldr q9, [x30]
	WORD $0xad40791f // ldp q31, q30, [x8]
	WORD $0x8b1900e8 // add x8, x7, x25
	WORD $0xad40a3ca // ldp q10, q8, [x30, #16]
	WORD $0x3dc00fcb // ldr q11, [x30, #48]
	WORD $0x4e39cf75 // fmla v21.4s, v27.4s, v25.4s
	WORD $0x4e38cf56 // fmla v22.4s, v26.4s, v24.4s
	WORD $0x8b1b0339 // add x25, x25, x27
	WORD $0x4e3dcfd7 // fmla v23.4s, v30.4s, v29.4s
	WORD $0x4e3ccff4 // fmla v20.4s, v31.4s, v28.4s
	WORD $0x8b1a0318 // add x24, x24, x26
	WORD $0x4e28cf70 // fmla v16.4s, v27.4s, v8.4s
	WORD $0x4e2acfd2 // fmla v18.4s, v30.4s, v10.4s
	WORD $0x4e29cff1 // fmla v17.4s, v31.4s, v9.4s
	WORD $0xad416d1e // ldp q30, q27, [x8, #32]
	WORD $0xad407d0c // ldp q12, q31, [x8]
	WORD $0x4e2bcf53 // fmla v19.4s, v26.4s, v11.4s
	WORD $0x4e39cfc4 // fmla v4.4s, v30.4s, v25.4s
	WORD $0x4e38cf67 // fmla v7.4s, v27.4s, v24.4s
	WORD $0x4e3dcfe6 // fmla v6.4s, v31.4s, v29.4s
	WORD $0x4e3ccd85 // fmla v5.4s, v12.4s, v28.4s
	WORD $0x4e28cfc2 // fmla v2.4s, v30.4s, v8.4s
	WORD $0x4e2acfe1 // fmla v1.4s, v31.4s, v10.4s
	WORD $0x4e29cd80 // fmla v0.4s, v12.4s, v9.4s
	WORD $0x4e2bcf63 // fmla v3.4s, v27.4s, v11.4s
	WORD $0x54fffc01 // b.ne .LBB59_44
	WORD $0x17ffffb4 // b .LBB59_41

	// convolve:
	WORD $0xb9804408 // ldrsw x8, [x0, #68]
	WORD $0x7100051f // cmp w8, #1
	WORD $0x5400302b // b.lt .LBB60_40
	WORD $0xd103c3ff // sub sp, sp, #240
	WORD $0x6d0633ed // stp d13, d12, [sp, #96]
	WORD $0x6d072beb // stp d11, d10, [sp, #112]
	WORD $0x6d0823e9 // stp d9, d8, [sp, #128]
	WORD $0xf9004bfd // str x29, [sp, #144]
	WORD $0xa90a6ffe // stp x30, x27, [sp, #160]
	WORD $0xa90b67fa // stp x26, x25, [sp, #176]
	WORD $0xa90c5ff8 // stp x24, x23, [sp, #192]
	WORD $0xa90d57f6 // stp x22, x21, [sp, #208]
	WORD $0xa90e4ff4 // stp x20, x19, [sp, #224]
	WORD $0xa942a40a // ldp x10, x9, [x0, #40]
	WORD $0x928000ac // mov x12, #-6
	WORD $0xf9402810 // ldr x16, [x0, #80]
	WORD $0xf940300d // ldr x13, [x0, #96]
	WORD $0x52800317 // mov w23, #24
	WORD $0x9b097e0b // mul x11, x16, x9
	WORD $0xd37ffa01 // lsl x1, x16, #1
	WORD $0xd379e124 // lsl x4, x9, #7
	WORD $0xd378dd26 // lsl x6, x9, #8
	WORD $0xd37ae533 // lsl x19, x9, #6
	WORD $0x9b0c354e // madd x14, x10, x12, x13
	WORD $0x6947b011 // ldpsw x17, x12, [x0, #60]
	WORD $0x8b0c0108 // add x8, x8, x12
	WORD $0x9b117d6b // mul x11, x11, x17
	WORD $0xa903c7f0 // stp x16, x17, [sp, #56]
	WORD $0xf90003e8 // str x8, [sp]
	WORD $0x8b090528 // add x8, x9, x9, lsl #1
	WORD $0x910019cf // add x15, x14, #6
	WORD $0xd100062e // sub x14, x17, #1
	WORD $0x8b100031 // add x17, x1, x16
	WORD $0xa90287ee // stp x14, x1, [sp, #40]
	WORD $0x9b097dae // mul x14, x13, x9
	WORD $0xd379e10d // lsl x13, x8, #7
	WORD $0xd37ae505 // lsl x5, x8, #6
	WORD $0xd1000588 // sub x8, x12, #1
	WORD $0xf9004fed // str x13, [sp, #152]
	WORD $0x8b09092d // add x13, x9, x9, lsl #2
	WORD $0xd37ae574 // lsl x20, x11, #6
	WORD $0xd37ae5a7 // lsl x7, x13, #6
	WORD $0xa900bbe8 // stp x8, x14, [sp, #8]
	WORD $0x14000007 // b .LBB60_3
	// .LBB60_2:
	WORD $0xa94023eb // ldp x11, x8, [sp]
	WORD $0x9100058c // add x12, x12, #1
	WORD $0xeb0b019f // cmp x12, x11
	WORD $0x91000508 // add x8, x8, #1
	WORD $0xf90007e8 // str x8, [sp, #8]
	WORD $0x5400290a // b.ge .LBB60_39
	// .LBB60_3:
	WORD $0xf94023e8 // ldr x8, [sp, #64]
	WORD $0x7100051f // cmp w8, #1
	WORD $0x54ffff0b // b.lt .LBB60_2
	WORD $0xf94007e8 // ldr x8, [sp, #8]
	WORD $0xf100019f // cmp x12, #0
	WORD $0xf94023eb // ldr x11, [sp, #64]
	WORD $0x9280000d // mov x13, #-1
	WORD $0xaa1f03ee // mov x14, xzr
	WORD $0x1a9f17fa // cset w26, eq
	WORD $0x9a881508 // cinc x8, x8, eq
	WORD $0x9b083568 // madd x8, x11, x8, x13
	WORD $0x9b0b7d8b // mul x11, x12, x11
	WORD $0x9b087e08 // mul x8, x16, x8
	WORD $0xf9002be8 // str x8, [sp, #80]
	WORD $0xf9400408 // ldr x8, [x0, #8]
	WORD $0xa901afe8 // stp x8, x11, [sp, #24]
	WORD $0x14000009 // b .LBB60_6
	// .LBB60_5:
	WORD $0xa9443be8 // ldp x8, x14, [sp, #64]
	WORD $0xf9401ff0 // ldr x16, [sp, #56]
	WORD $0x910005ce // add x14, x14, #1
	WORD $0xeb0801df // cmp x14, x8
	WORD $0xf9402be8 // ldr x8, [sp, #80]
	WORD $0x8b100108 // add x8, x8, x16
	WORD $0xf9002be8 // str x8, [sp, #80]
	WORD $0x54fffc40 // b.eq .LBB60_2
	// .LBB60_6:
	WORD $0xa942a3eb // ldp x11, x8, [sp, #40]
	WORD $0xf10001df // cmp x14, #0
	WORD $0x9a9f021e // csel x30, x16, xzr, eq
	WORD $0xf90027ee // str x14, [sp, #72]
	WORD $0xeb0b01df // cmp x14, x11
	WORD $0x9a910116 // csel x22, x8, x17, eq
	WORD $0xf100055f // cmp x10, #1
	WORD $0x54fffe2b // b.lt .LBB60_5
	WORD $0xf94027e8 // ldr x8, [sp, #72]
	WORD $0xf94013eb // ldr x11, [sp, #32]
	WORD $0xaa1f03f0 // mov x16, xzr
	WORD $0x8b0b0108 // add x8, x8, x11
	WORD $0xf9400beb // ldr x11, [sp, #16]
	WORD $0x9b087d68 // mul x8, x11, x8
	WORD $0xf9402beb // ldr x11, [sp, #80]
	WORD $0x8b0b03cb // add x11, x30, x11
	WORD $0x9b0b7e6b // mul x11, x19, x11
	WORD $0xf9002feb // str x11, [sp, #88]
	WORD $0xf9400feb // ldr x11, [sp, #24]
	WORD $0x8b081975 // add x21, x11, x8, lsl #6
	WORD $0x14000006 // b .LBB60_9
	// .LBB60_8:
	WORD $0xf9404fe8 // ldr x8, [sp, #152]
	WORD $0x91000610 // add x16, x16, #1
	WORD $0xeb0a021f // cmp x16, x10
	WORD $0x8b0802b5 // add x21, x21, x8
	WORD $0x54fffbe0 // b.eq .LBB60_5
	// .LBB60_9:
	WORD $0xd1000548 // sub x8, x10, #1
	WORD $0xeb08021f // cmp x16, x8
	WORD $0x54000bcb // b.lt .LBB60_21
	WORD $0xf10015ff // cmp x15, #5
	WORD $0x54000b8a // b.ge .LBB60_21
	WORD $0xf10009ff // cmp x15, #2
	WORD $0x540019ad // b.le .LBB60_30
	WORD $0xf100053f // cmp x9, #1
	WORD $0x54fffe6b // b.lt .LBB60_8
	WORD $0xf9401008 // ldr x8, [x0, #32]
	WORD $0x9b17220d // madd x13, x16, x23, x8
	WORD $0xb980380e // ldrsw x14, [x0, #56]
	WORD $0x8b100601 // add x1, x16, x16, lsl #1
	WORD $0xf9402ff9 // ldr x25, [sp, #88]
	WORD $0xaa1f03eb // mov x11, xzr
	WORD $0x14000011 // b .LBB60_15
	// .LBB60_14:
	WORD $0x8b0b1aa8 // add x8, x21, x11, lsl #6
	WORD $0x9100056b // add x11, x11, #1
	WORD $0x91010339 // add x25, x25, #64
	WORD $0xeb09017f // cmp x11, x9
	WORD $0x8b091902 // add x2, x8, x9, lsl #6
	WORD $0xad005d11 // stp q17, q23, [x8]
	WORD $0xad015915 // stp q21, q22, [x8, #32]
	WORD $0xad004c46 // stp q6, q19, [x2]
	WORD $0xad015052 // stp q18, q20, [x2, #32]
	WORD $0x8b040102 // add x2, x8, x4
	WORD $0x8b050108 // add x8, x8, x5
	WORD $0xad001c42 // stp q2, q7, [x2]
	WORD $0xad014045 // stp q5, q16, [x2, #32]
	WORD $0xad000101 // stp q1, q0, [x8]
	WORD $0xad011103 // stp q3, q4, [x8, #32]
	WORD $0x54fffb80 // b.eq .LBB60_8
	// .LBB60_15:
	WORD $0xaa0d03e8 // mov x8, x13
	WORD $0x910031a2 // add x2, x13, #12
	WORD $0xaa1903fb // mov x27, x25
	WORD $0x4ddfc911 // ld1r { v17.4s }, [x8], #4
	WORD $0x4d40c841 // ld1r { v1.4s }, [x2]
	WORD $0x910021a2 // add x2, x13, #8
	WORD $0x4d40c906 // ld1r { v6.4s }, [x8]
	WORD $0xaa1a03fd // mov x29, x26
	WORD $0x4d40c842 // ld1r { v2.4s }, [x2]
	WORD $0x4ea11c20 // mov v0.16b, v1.16b
	WORD $0x4ea11c23 // mov v3.16b, v1.16b
	WORD $0x4ea11c24 // mov v4.16b, v1.16b
	WORD $0x4ea61cd3 // mov v19.16b, v6.16b
	WORD $0x4ea61cd2 // mov v18.16b, v6.16b
	WORD $0x4ea61cd4 // mov v20.16b, v6.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0x4ea21c50 // mov v16.16b, v2.16b
	WORD $0x4eb11e37 // mov v23.16b, v17.16b
	WORD $0x4eb11e35 // mov v21.16b, v17.16b
	WORD $0x4eb11e36 // mov v22.16b, v17.16b
	WORD $0x14000005 // b .LBB60_17
	// .LBB60_16:
	WORD $0x910007bd // add x29, x29, #1
	WORD $0x8b14037b // add x27, x27, x20
	WORD $0xf1000fbf // cmp x29, #3
	WORD $0x54fffae0 // b.eq .LBB60_14
	// .LBB60_17:
	WORD $0x8b0c03a8 // add x8, x29, x12
	WORD $0xeb0e011f // cmp x8, x14
	WORD $0x54fffa8c // b.gt .LBB60_14
	WORD $0xeb1e02df // cmp x22, x30
	WORD $0x54ffff0d // b.le .LBB60_16
	WORD $0x8b0103a8 // add x8, x29, x1
	WORD $0xa9410c02 // ldp x2, x3, [x0, #16]
	WORD $0x9b087a28 // madd x8, x17, x8, x30
	WORD $0xcb1e02d8 // sub x24, x22, x30
	WORD $0x8b1b0042 // add x2, x2, x27
	WORD $0x9b170d08 // madd x8, x8, x23, x3
	// .LBB60_20:
	WORD $0xaa0803e3 // mov x3, x8
	WORD $0xad416059 // ldp q25, q24, [x2, #32]
	WORD $0xad406c5a // ldp q26, q27, [x2]
	WORD $0xf1000718 // subs x24, x24, #1
	WORD $0x4ddfc87c // ld1r { v28.4s }, [x3], #4
	WORD $0xbd40007d // ldr s29, [x3]
	WORD $0x8b130042 // add x2, x2, x19
	WORD $0x4f9d1314 // fmla v20.4s, v24.4s, v29.s[0]
	WORD $0x4f9d1332 // fmla v18.4s, v25.4s, v29.s[0]
	WORD $0x4e3ccf77 // fmla v23.4s, v27.4s, v28.4s
	WORD $0x4e3ccf51 // fmla v17.4s, v26.4s, v28.4s
	WORD $0x4e3ccf35 // fmla v21.4s, v25.4s, v28.4s
	WORD $0x4e3ccf16 // fmla v22.4s, v24.4s, v28.4s
	WORD $0x4f9d1373 // fmla v19.4s, v27.4s, v29.s[0]
	WORD $0x4f9d1346 // fmla v6.4s, v26.4s, v29.s[0]
	WORD $0x2d41751c // ldp s28, s29, [x8, #8]
	WORD $0x91006108 // add x8, x8, #24
	WORD $0x4f9c1325 // fmla v5.4s, v25.4s, v28.s[0]
	WORD $0x4f9c1367 // fmla v7.4s, v27.4s, v28.s[0]
	WORD $0x4f9c1342 // fmla v2.4s, v26.4s, v28.s[0]
	WORD $0x4f9c1310 // fmla v16.4s, v24.4s, v28.s[0]
	WORD $0x4f9d1323 // fmla v3.4s, v25.4s, v29.s[0]
	WORD $0x4f9d1360 // fmla v0.4s, v27.4s, v29.s[0]
	WORD $0x4f9d1341 // fmla v1.4s, v26.4s, v29.s[0]
	WORD $0x4f9d1304 // fmla v4.4s, v24.4s, v29.s[0]
	WORD $0x54fffce1 // b.ne .LBB60_20
	WORD $0x17ffffd7 // b .LBB60_16
	// .LBB60_21:
	WORD $0xf100053f // cmp x9, #1
	WORD $0x54fff34b // b.lt .LBB60_8
	WORD $0xf9401008 // ldr x8, [x0, #32]
	WORD $0x9b172219 // madd x25, x16, x23, x8
	WORD $0xb980381b // ldrsw x27, [x0, #56]
	WORD $0x8b10060d // add x13, x16, x16, lsl #1
	WORD $0xf9402feb // ldr x11, [sp, #88]
	WORD $0xaa1f03e1 // mov x1, xzr
	WORD $0x14000017 // b .LBB60_24
	// .LBB60_23:
	WORD $0x8b011aa8 // add x8, x21, x1, lsl #6
	WORD $0x91000421 // add x1, x1, #1
	WORD $0x9101016b // add x11, x11, #64
	WORD $0xeb09003f // cmp x1, x9
	WORD $0x8b09190e // add x14, x8, x9, lsl #6
	WORD $0xad007d15 // stp q21, q31, [x8]
	WORD $0xad01791d // stp q29, q30, [x8, #32]
	WORD $0xad006dd2 // stp q18, q27, [x14]
	WORD $0xad0171da // stp q26, q28, [x14, #32]
	WORD $0x8b04010e // add x14, x8, x4
	WORD $0xad0061d1 // stp q17, q24, [x14]
	WORD $0xad0165d7 // stp q23, q25, [x14, #32]
	WORD $0x8b05010e // add x14, x8, x5
	WORD $0xad0051c5 // stp q5, q20, [x14]
	WORD $0xad0159d3 // stp q19, q22, [x14, #32]
	WORD $0x8b06010e // add x14, x8, x6
	WORD $0x8b070108 // add x8, x8, x7
	WORD $0xad001dc2 // stp q2, q7, [x14]
	WORD $0xad0141c6 // stp q6, q16, [x14, #32]
	WORD $0xad000500 // stp q0, q1, [x8]
	WORD $0xad011103 // stp q3, q4, [x8, #32]
	WORD $0x54ffefa0 // b.eq .LBB60_8
	// .LBB60_24:
	WORD $0xaa1903e8 // mov x8, x25
	WORD $0x9100532e // add x14, x25, #20
	WORD $0xaa1a03fd // mov x29, x26
	WORD $0x4ddfc915 // ld1r { v21.4s }, [x8], #4
	WORD $0x4d40c9c0 // ld1r { v0.4s }, [x14]
	WORD $0x9100432e // add x14, x25, #16
	WORD $0x4d40c912 // ld1r { v18.4s }, [x8]
	WORD $0x91002328 // add x8, x25, #8
	WORD $0x4d40c9c2 // ld1r { v2.4s }, [x14]
	WORD $0x9100332e // add x14, x25, #12
	WORD $0x4d40c911 // ld1r { v17.4s }, [x8]
	WORD $0x4d40c9c5 // ld1r { v5.4s }, [x14]
	WORD $0x4ea01c01 // mov v1.16b, v0.16b
	WORD $0x4ea01c03 // mov v3.16b, v0.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4eb21e5b // mov v27.16b, v18.16b
	WORD $0x4eb21e5a // mov v26.16b, v18.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0x4ea21c46 // mov v6.16b, v2.16b
	WORD $0x4ea21c50 // mov v16.16b, v2.16b
	WORD $0x4ea51cb4 // mov v20.16b, v5.16b
	WORD $0x4ea51cb3 // mov v19.16b, v5.16b
	WORD $0x4ea51cb6 // mov v22.16b, v5.16b
	WORD $0x4eb11e38 // mov v24.16b, v17.16b
	WORD $0x4eb11e37 // mov v23.16b, v17.16b
	WORD $0x4eb11e39 // mov v25.16b, v17.16b
	WORD $0x4eb21e5c // mov v28.16b, v18.16b
	WORD $0x4eb51ebf // mov v31.16b, v21.16b
	WORD $0x4eb51ebd // mov v29.16b, v21.16b
	WORD $0x4eb51ebe // mov v30.16b, v21.16b
	WORD $0xaa0b03ee // mov x14, x11
	WORD $0x14000005 // b .LBB60_26
	// .LBB60_25:
	WORD $0x910007bd // add x29, x29, #1
	WORD $0x8b1401ce // add x14, x14, x20
	WORD $0xf1000fbf // cmp x29, #3
	WORD $0x54fff8e0 // b.eq .LBB60_23
	// .LBB60_26:
	WORD $0x8b0c03a8 // add x8, x29, x12
	WORD $0xeb1b011f // cmp x8, x27
	WORD $0x54fff88c // b.gt .LBB60_23
	WORD $0xeb1e02df // cmp x22, x30
	WORD $0x54ffff0d // b.le .LBB60_25
	WORD $0x8b0d03a8 // add x8, x29, x13
	WORD $0xf9400c02 // ldr x2, [x0, #24]
	WORD $0x9b087a28 // madd x8, x17, x8, x30
	WORD $0x9b170903 // madd x3, x8, x23, x2
	WORD $0xf9400808 // ldr x8, [x0, #16]
	WORD $0x8b0e0102 // add x2, x8, x14
	WORD $0xcb1e02c8 // sub x8, x22, x30
	// .LBB60_29:
	WORD $0xaa0303f8 // mov x24, x3
	WORD $0xad412049 // ldp q9, q8, [x2, #32]
	WORD $0xad402c4a // ldp q10, q11, [x2]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0x4ddfcb0c // ld1r { v12.4s }, [x24], #4
	WORD $0xbd40030d // ldr s13, [x24]
	WORD $0x8b130042 // add x2, x2, x19
	WORD $0x4f8d111c // fmla v28.4s, v8.4s, v13.s[0]
	WORD $0x4f8d113a // fmla v26.4s, v9.4s, v13.s[0]
	WORD $0x4e2ccd7f // fmla v31.4s, v11.4s, v12.4s
	WORD $0x4e2ccd55 // fmla v21.4s, v10.4s, v12.4s
	WORD $0x4e2ccd3d // fmla v29.4s, v9.4s, v12.4s
	WORD $0x4e2ccd1e // fmla v30.4s, v8.4s, v12.4s
	WORD $0x4f8d117b // fmla v27.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1152 // fmla v18.4s, v10.4s, v13.s[0]
	WORD $0x2d41346c // ldp s12, s13, [x3, #8]
	WORD $0x4f8c1137 // fmla v23.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1178 // fmla v24.4s, v11.4s, v12.s[0]
	WORD $0x4f8c1151 // fmla v17.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1119 // fmla v25.4s, v8.4s, v12.s[0]
	WORD $0x4f8d1133 // fmla v19.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1174 // fmla v20.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1145 // fmla v5.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1116 // fmla v22.4s, v8.4s, v13.s[0]
	WORD $0x2d42346c // ldp s12, s13, [x3, #16]
	WORD $0x91006063 // add x3, x3, #24
	WORD $0x4f8c1126 // fmla v6.4s, v9.4s, v12.s[0]
	WORD $0x4f8c1167 // fmla v7.4s, v11.4s, v12.s[0]
	WORD $0x4f8c1142 // fmla v2.4s, v10.4s, v12.s[0]
	WORD $0x4f8c1110 // fmla v16.4s, v8.4s, v12.s[0]
	WORD $0x4f8d1123 // fmla v3.4s, v9.4s, v13.s[0]
	WORD $0x4f8d1161 // fmla v1.4s, v11.4s, v13.s[0]
	WORD $0x4f8d1140 // fmla v0.4s, v10.4s, v13.s[0]
	WORD $0x4f8d1104 // fmla v4.4s, v8.4s, v13.s[0]
	WORD $0x54fffbc1 // b.ne .LBB60_29
	WORD $0x17ffffcd // b .LBB60_25
	// .LBB60_30:
	WORD $0xf100053f // cmp x9, #1
	WORD $0x54ffe4eb // b.lt .LBB60_8
	WORD $0xf9401008 // ldr x8, [x0, #32]
	WORD $0x9b17220d // madd x13, x16, x23, x8
	WORD $0xb980380e // ldrsw x14, [x0, #56]
	WORD $0x8b100601 // add x1, x16, x16, lsl #1
	WORD $0xf9402ff9 // ldr x25, [sp, #88]
	WORD $0xaa1f03eb // mov x11, xzr
	WORD $0x1400000b // b .LBB60_33
	// .LBB60_32:
	WORD $0x8b0b1aa8 // add x8, x21, x11, lsl #6
	WORD $0x9100056b // add x11, x11, #1
	WORD $0x91010339 // add x25, x25, #64
	WORD $0xeb09017f // cmp x11, x9
	WORD $0x8b091902 // add x2, x8, x9, lsl #6
	WORD $0xad001d02 // stp q2, q7, [x8]
	WORD $0xad011905 // stp q5, q6, [x8, #32]
	WORD $0xad000041 // stp q1, q0, [x2]
	WORD $0xad011043 // stp q3, q4, [x2, #32]
	WORD $0x54ffe2c0 // b.eq .LBB60_8
	// .LBB60_33:
	WORD $0xaa0d03e8 // mov x8, x13
	WORD $0xaa1a03e2 // mov x2, x26
	WORD $0x4ddfc902 // ld1r { v2.4s }, [x8], #4
	WORD $0x4d40c901 // ld1r { v1.4s }, [x8]
	WORD $0xaa1903e8 // mov x8, x25
	WORD $0x4ea11c20 // mov v0.16b, v1.16b
	WORD $0x4ea11c23 // mov v3.16b, v1.16b
	WORD $0x4ea11c24 // mov v4.16b, v1.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0x4ea21c46 // mov v6.16b, v2.16b
	WORD $0x14000005 // b .LBB60_35
	// .LBB60_34:
	WORD $0x91000442 // add x2, x2, #1
	WORD $0x8b140108 // add x8, x8, x20
	WORD $0xf1000c5f // cmp x2, #3
	WORD $0x54fffce0 // b.eq .LBB60_32
	// .LBB60_35:
	WORD $0x8b0c0043 // add x3, x2, x12
	WORD $0xeb0e007f // cmp x3, x14
	WORD $0x54fffc8c // b.gt .LBB60_32
	WORD $0xeb1e02df // cmp x22, x30
	WORD $0x54ffff0d // b.le .LBB60_34
	WORD $0x8b010043 // add x3, x2, x1
	WORD $0xf9400c18 // ldr x24, [x0, #24]
	WORD $0xcb1e02db // sub x27, x22, x30
	WORD $0x9b037a23 // madd x3, x17, x3, x30
	WORD $0x9b17607d // madd x29, x3, x23, x24
	WORD $0xf9400803 // ldr x3, [x0, #16]
	WORD $0x8b080078 // add x24, x3, x8
	// .LBB60_38:
	WORD $0xad414311 // ldp q17, q16, [x24, #32]
	WORD $0x910063a3 // add x3, x29, #24
	WORD $0xad404f12 // ldp q18, q19, [x24]
	WORD $0xf100077b // subs x27, x27, #1
	WORD $0x4ddfcbb4 // ld1r { v20.4s }, [x29], #4
	WORD $0xbd4003b5 // ldr s21, [x29]
	WORD $0x8b130318 // add x24, x24, x19
	WORD $0xaa0303fd // mov x29, x3
	WORD $0x4f951204 // fmla v4.4s, v16.4s, v21.s[0]
	WORD $0x4f951223 // fmla v3.4s, v17.4s, v21.s[0]
	WORD $0x4e34ce67 // fmla v7.4s, v19.4s, v20.4s
	WORD $0x4e34ce42 // fmla v2.4s, v18.4s, v20.4s
	WORD $0x4e34ce25 // fmla v5.4s, v17.4s, v20.4s
	WORD $0x4e34ce06 // fmla v6.4s, v16.4s, v20.4s
	WORD $0x4f951260 // fmla v0.4s, v19.4s, v21.s[0]
	WORD $0x4f951241 // fmla v1.4s, v18.4s, v21.s[0]
	WORD $0x54fffe01 // b.ne .LBB60_38
	WORD $0x17ffffdf // b .LBB60_34
	// .LBB60_39:
	WORD $0xa94e4ff4 // ldp x20, x19, [sp, #224]
	WORD $0xf9404bfd // ldr x29, [sp, #144]
	WORD $0xa94d57f6 // ldp x22, x21, [sp, #208]
	WORD $0xa94c5ff8 // ldp x24, x23, [sp, #192]
	WORD $0xa94b67fa // ldp x26, x25, [sp, #176]
	WORD $0xa94a6ffe // ldp x30, x27, [sp, #160]
	WORD $0x6d4823e9 // ldp d9, d8, [sp, #128]
	WORD $0x6d472beb // ldp d11, d10, [sp, #112]
	WORD $0x6d4633ed // ldp d13, d12, [sp, #96]
	WORD $0x9103c3ff // add sp, sp, #240
	// .LBB60_40:
	WORD $0xd65f03c0 // ret

	// convolve_across:
	WORD $0xd103c3ff // sub sp, sp, #240
	WORD $0x6d0633ed // stp d13, d12, [sp, #96]
	WORD $0x6d072beb // stp d11, d10, [sp, #112]
	WORD $0x6d0823e9 // stp d9, d8, [sp, #128]
	WORD $0xf9004bfd // str x29, [sp, #144]
	WORD $0xa90a6ffe // stp x30, x27, [sp, #160]
	WORD $0xa90b67fa // stp x26, x25, [sp, #176]
	WORD $0xa90c5ff8 // stp x24, x23, [sp, #192]
	WORD $0xa90d57f6 // stp x22, x21, [sp, #208]
	WORD $0xa90e4ff4 // stp x20, x19, [sp, #224]
	WORD $0x2948a802 // ldp w2, w10, [x0, #68]
	WORD $0x528aaac9 // mov w9, #21846
	WORD $0xa945b007 // ldp x7, x12, [x0, #88]
	WORD $0x72aaaaa9 // movk w9, #21845, lsl #16
	WORD $0xf9400405 // ldr x5, [x0, #8]
	WORD $0xf9401808 // ldr x8, [x0, #48]
	WORD $0x9b297d4b // smull x11, w10, w9
	WORD $0xf9402809 // ldr x9, [x0, #80]
	WORD $0x7100215f // cmp w10, #8
	WORD $0xf90027e5 // str x5, [sp, #72]
	WORD $0x9b077d85 // mul x5, x12, x7
	WORD $0xd37ced0e // lsl x14, x8, #4
	WORD $0xb9803804 // ldrsw x4, [x0, #56]
	WORD $0x92800011 // mov x17, #-1
	WORD $0xf9002be7 // str x7, [sp, #80]
	WORD $0xd360fd6d // lsr x13, x11, #32
	WORD $0x9b01a5d0 // msub x16, x14, x1, x9
	WORD $0x93407c42 // sxtw x2, w2
	WORD $0x69478409 // ldpsw x9, x1, [x0, #60]
	WORD $0x8b4bfda3 // add x3, x13, x11, lsr #63
	WORD $0x8b4bfdab // add x11, x13, x11, lsr #63
	WORD $0x9b077d0f // mul x15, x8, x7
	WORD $0xf9000fe5 // str x5, [sp, #24]
	WORD $0x51002945 // sub w5, w10, #10
	WORD $0xd37ae513 // lsl x19, x8, #6
	WORD $0x51000463 // sub w3, w3, #1
	WORD $0x8b010042 // add x2, x2, x1
	WORD $0x9b0c7dcc // mul x12, x14, x12
	WORD $0x1a83c0ad // csel w13, w5, w3, gt
	WORD $0xeb0e021f // cmp x16, x14
	WORD $0x0b0b056b // add w11, w11, w11, lsl #1
	WORD $0x93407dad // sxtw x13, w13
	WORD $0x9a8eb21e // csel x30, x16, x14, lt
	WORD $0x8b0704e3 // add x3, x7, x7, lsl #1
	WORD $0x9b097de6 // mul x6, x15, x9
	WORD $0x2a2b03eb // mvn w11, w11
	WORD $0xd376d5e5 // lsl x5, x15, #10
	WORD $0xab0d003f // cmn x1, x13
	WORD $0x8b0d004e // add x14, x2, x13
	WORD $0xcb0d0090 // sub x16, x4, x13
	WORD $0xda8d5421 // csneg x1, x1, x13, pl
	WORD $0xeb0401df // cmp x14, x4
	WORD $0x9b097c2e // mul x14, x1, x9
	WORD $0x9a82c210 // csel x16, x16, x2, gt
	WORD $0x7100215f // cmp w10, #8
	WORD $0x0b0a016a // add w10, w11, w10
	WORD $0x8b0708eb // add x11, x7, x7, lsl #2
	WORD $0x93407d4a // sxtw x10, w10
	WORD $0xd376d4c6 // lsl x6, x6, #10
	WORD $0xd37ae56b // lsl x11, x11, #6
	WORD $0x9a8ac235 // csel x21, x17, x10, gt
	WORD $0x9a9fd548 // csinc x8, x10, xzr, le
	WORD $0xf90007ee // str x14, [sp, #8]
	WORD $0xd379e0ee // lsl x14, x7, #7
	WORD $0xf9000be8 // str x8, [sp, #16]
	WORD $0xa90387ee // stp x14, x1, [sp, #56]
	WORD $0xd37ae46e // lsl x14, x3, #6
	WORD $0xf9001bee // str x14, [sp, #48]
	WORD $0xd378dcee // lsl x14, x7, #8
	WORD $0xd37ae4e7 // lsl x7, x7, #6
	WORD $0xa9023beb // stp x11, x14, [sp, #32]
	WORD $0x14000008 // b .LBB61_2
	// .LBB61_1:
	WORD $0xa9412be8 // ldp x8, x10, [sp, #16]
	WORD $0xeb0802bf // cmp x21, x8
	WORD $0xf94027e8 // ldr x8, [sp, #72]
	WORD $0x910006b5 // add x21, x21, #1
	WORD $0x8b0a1908 // add x8, x8, x10, lsl #6
	WORD $0xf90027e8 // str x8, [sp, #72]
	WORD $0x54002000 // b.eq .LBB61_42
	// .LBB61_2:
	WORD $0xf9402be8 // ldr x8, [sp, #80]
	WORD $0xf10002bf // cmp x21, #0
	WORD $0x1a9fd7ea // cset w10, gt
	WORD $0xf100051f // cmp x8, #1
	WORD $0x54fffeab // b.lt .LBB61_1
	WORD $0xd37ffea8 // lsr x8, x21, #63
	WORD $0xf94007eb // ldr x11, [sp, #8]
	WORD $0xf9401419 // ldr x25, [x0, #40]
	WORD $0xaa1f03f8 // mov x24, xzr
	WORD $0xcb0a013a // sub x26, x9, x10
	WORD $0x5280002a // mov w10, #1
	WORD $0x8b08016b // add x11, x11, x8
	WORD $0x9b0b7ca4 // mul x4, x5, x11
	WORD $0x14000006 // b .LBB61_5
	// .LBB61_4:
	WORD $0xf9402bea // ldr x10, [sp, #80]
	WORD $0x91010084 // add x4, x4, #64
	WORD $0xeb0a031f // cmp x24, x10
	WORD $0x9100070a // add x10, x24, #1
	WORD $0x54fffce0 // b.eq .LBB61_1
	// .LBB61_5:
	WORD $0xf94027eb // ldr x11, [sp, #72]
	WORD $0xf100073f // cmp x25, #1
	WORD $0x8b18197b // add x27, x11, x24, lsl #6
	WORD $0xaa0a03f8 // mov x24, x10
	WORD $0x5400048b // b.lt .LBB61_12
	WORD $0xad410361 // ldp q1, q0, [x27, #32]
	WORD $0xf1000b3f // cmp x25, #2
	WORD $0xad400f64 // ldp q4, q3, [x27]
	WORD $0x54000603 // b.lo .LBB61_13
	WORD $0xf9402bea // ldr x10, [sp, #80]
	WORD $0xf1000f3f // cmp x25, #3
	WORD $0x8b0a1b6a // add x10, x27, x10, lsl #6
	WORD $0xad414147 // ldp q7, q16, [x10, #32]
	WORD $0xad404d46 // ldp q6, q19, [x10]
	WORD $0x54001563 // b.lo .LBB61_36
	WORD $0xf9401fea // ldr x10, [sp, #56]
	WORD $0xf100133f // cmp x25, #4
	WORD $0x8b0a036a // add x10, x27, x10
	WORD $0xad415152 // ldp q18, q20, [x10, #32]
	WORD $0xad404545 // ldp q5, q17, [x10]
	WORD $0x54001643 // b.lo .LBB61_37
	WORD $0xf9401bea // ldr x10, [sp, #48]
	WORD $0xf100173f // cmp x25, #5
	WORD $0x8b0a036a // add x10, x27, x10
	WORD $0xad416d5a // ldp q26, q27, [x10, #32]
	WORD $0xad406558 // ldp q24, q25, [x10]
	WORD $0x54001723 // b.lo .LBB61_38
	WORD $0xf94017ea // ldr x10, [sp, #40]
	WORD $0xf1001b3f // cmp x25, #6
	WORD $0x8b0a036a // add x10, x27, x10
	WORD $0xad415d56 // ldp q22, q23, [x10, #32]
	WORD $0xad405542 // ldp q2, q21, [x10]
	WORD $0x54001823 // b.lo .LBB61_40
	WORD $0xf94013ea // ldr x10, [sp, #32]
	WORD $0x8b0a036a // add x10, x27, x10
	WORD $0xad417d5e // ldp q30, q31, [x10, #32]
	WORD $0xad40755c // ldp q28, q29, [x10]
	WORD $0x5280002a // mov w10, #1
	WORD $0xb9009fea // str w10, [sp, #156]
	WORD $0x140000c0 // b .LBB61_41
	// .LBB61_12:
	WORD $0xf9004fff // str xzr, [sp, #152]
	WORD $0x2a1f03f4 // mov w20, wzr
	WORD $0x2a1f03eb // mov w11, wzr
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x6f00e415 // movi v21.2d, #0000000000000000
	WORD $0x6f00e416 // movi v22.2d, #0000000000000000
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x6f00e411 // movi v17.2d, #0000000000000000
	WORD $0x6f00e412 // movi v18.2d, #0000000000000000
	WORD $0x6f00e414 // movi v20.2d, #0000000000000000
	WORD $0x6f00e404 // movi v4.2d, #0000000000000000
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	WORD $0x6f00e401 // movi v1.2d, #0000000000000000
	WORD $0x6f00e400 // movi v0.2d, #0000000000000000
	WORD $0x1400000c // b .LBB61_14
	// .LBB61_13:
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x6f00e415 // movi v21.2d, #0000000000000000
	WORD $0x2a1f03f4 // mov w20, wzr
	WORD $0x6f00e416 // movi v22.2d, #0000000000000000
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0x2a1f03eb // mov w11, wzr
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x6f00e411 // movi v17.2d, #0000000000000000
	WORD $0xf9004fff // str xzr, [sp, #152]
	WORD $0x6f00e412 // movi v18.2d, #0000000000000000
	WORD $0x6f00e414 // movi v20.2d, #0000000000000000
	// .LBB61_14:
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	WORD $0x6f00e413 // movi v19.2d, #0000000000000000
	WORD $0xb9005fff // str wzr, [sp, #92]
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0x6f00e410 // movi v16.2d, #0000000000000000
	// .LBB61_15:
	WORD $0x6f00e418 // movi v24.2d, #0000000000000000
	WORD $0x6f00e419 // movi v25.2d, #0000000000000000
	WORD $0x6f00e41a // movi v26.2d, #0000000000000000
	WORD $0x6f00e41b // movi v27.2d, #0000000000000000
	WORD $0x6f00e41c // movi v28.2d, #0000000000000000
	WORD $0x6f00e41d // movi v29.2d, #0000000000000000
	WORD $0x6f00e41e // movi v30.2d, #0000000000000000
	WORD $0x6f00e41f // movi v31.2d, #0000000000000000
	// .LBB61_16:
	WORD $0xf94023ef // ldr x15, [sp, #64]
	WORD $0xaa0403f7 // mov x23, x4
	WORD $0xeb1001ff // cmp x15, x16
	WORD $0x5400034b // b.lt .LBB61_25
	// .LBB61_17:
	WORD $0xf100033f // cmp x25, #0
	WORD $0x5400006d // b.le .LBB61_19
	WORD $0xad000f64 // stp q4, q3, [x27]
	WORD $0xad010361 // stp q1, q0, [x27, #32]
	// .LBB61_19:
	WORD $0x340009b4 // cbz w20, .LBB61_31
	WORD $0xf9402bea // ldr x10, [sp, #80]
	WORD $0x8b0a1b6a // add x10, x27, x10, lsl #6
	WORD $0xad004d46 // stp q6, q19, [x10]
	WORD $0xad014147 // stp q7, q16, [x10, #32]
	WORD $0x3500092b // cbnz w11, .LBB61_32
	// .LBB61_21:
	WORD $0xb9409bea // ldr w10, [sp, #152]
	WORD $0x340009aa // cbz w10, .LBB61_33
	// .LBB61_22:
	WORD $0xf9401bea // ldr x10, [sp, #48]
	WORD $0x8b0a036a // add x10, x27, x10
	WORD $0xad006558 // stp q24, q25, [x10]
	WORD $0xad016d5a // stp q26, q27, [x10, #32]
	WORD $0xb9405fea // ldr w10, [sp, #92]
	WORD $0x3500092a // cbnz w10, .LBB61_34
	// .LBB61_23:
	WORD $0xb9409fea // ldr w10, [sp, #156]
	WORD $0x34fff28a // cbz w10, .LBB61_4
	WORD $0x1400004c // b .LBB61_35
	// .LBB61_24:
	WORD $0x910005ef // add x15, x15, #1
	WORD $0x8b0602f7 // add x23, x23, x6
	WORD $0xeb1001ff // cmp x15, x16
	WORD $0x54fffd0a // b.ge .LBB61_17
	// .LBB61_25:
	WORD $0xeb1a011f // cmp x8, x26
	WORD $0x54ffff6a // b.ge .LBB61_24
	WORD $0x8b0d01ea // add x10, x15, x13
	WORD $0xaa0803f6 // mov x22, x8
	WORD $0x9b095542 // madd x2, x10, x9, x21
	WORD $0xa9412801 // ldp x1, x10, [x0, #16]
	WORD $0x8b17015d // add x29, x10, x23
	WORD $0x14000005 // b .LBB61_28
	// .LBB61_27:
	WORD $0x910006d6 // add x22, x22, #1
	WORD $0x8b0503bd // add x29, x29, x5
	WORD $0xeb1a02df // cmp x22, x26
	WORD $0x54fffe2a // b.ge .LBB61_24
	// .LBB61_28:
	WORD $0xf10007df // cmp x30, #1
	WORD $0x54ffff6b // b.lt .LBB61_27
	WORD $0x8b16004a // add x10, x2, x22
	WORD $0xaa1e03ee // mov x14, x30
	WORD $0x9b0c7d4a // mul x10, x10, x12
	WORD $0x8b0a0823 // add x3, x1, x10, lsl #2
	WORD $0xaa1d03ea // mov x10, x29
	// .LBB61_30:
	WORD $0xad412948 // ldp q8, q10, [x10, #32]
	WORD $0x8b130071 // add x17, x3, x19
	WORD $0xad402d49 // ldp q9, q11, [x10]
	WORD $0xf10005ce // subs x14, x14, #1
	WORD $0x4ddfc86c // ld1r { v12.4s }, [x3], #4
	WORD $0x8b07014a // add x10, x10, x7
	WORD $0x4dd3ca2d // ld1r { v13.4s }, [x17], x19
	WORD $0x4e2ccd63 // fmla v3.4s, v11.4s, v12.4s
	WORD $0x4e2ccd24 // fmla v4.4s, v9.4s, v12.4s
	WORD $0x4e2ccd01 // fmla v1.4s, v8.4s, v12.4s
	WORD $0x4e2ccd40 // fmla v0.4s, v10.4s, v12.4s
	WORD $0x4dd3ca2c // ld1r { v12.4s }, [x17], x19
	WORD $0x4e2dcd07 // fmla v7.4s, v8.4s, v13.4s
	WORD $0x4e2dcd73 // fmla v19.4s, v11.4s, v13.4s
	WORD $0x4e2dcd26 // fmla v6.4s, v9.4s, v13.4s
	WORD $0x4e2dcd50 // fmla v16.4s, v10.4s, v13.4s
	WORD $0x4dd3ca2d // ld1r { v13.4s }, [x17], x19
	WORD $0x4e2ccd54 // fmla v20.4s, v10.4s, v12.4s
	WORD $0x4e2ccd12 // fmla v18.4s, v8.4s, v12.4s
	WORD $0x4e2ccd71 // fmla v17.4s, v11.4s, v12.4s
	WORD $0x4e2ccd25 // fmla v5.4s, v9.4s, v12.4s
	WORD $0x4dd3ca2c // ld1r { v12.4s }, [x17], x19
	WORD $0x4e2dcd5b // fmla v27.4s, v10.4s, v13.4s
	WORD $0x4e2dcd1a // fmla v26.4s, v8.4s, v13.4s
	WORD $0x4e2dcd79 // fmla v25.4s, v11.4s, v13.4s
	WORD $0x4e2dcd38 // fmla v24.4s, v9.4s, v13.4s
	WORD $0xbd40022d // ldr s13, [x17]
	WORD $0x4e2ccd57 // fmla v23.4s, v10.4s, v12.4s
	WORD $0x4e2ccd16 // fmla v22.4s, v8.4s, v12.4s
	WORD $0x4e2ccd75 // fmla v21.4s, v11.4s, v12.4s
	WORD $0x4e2ccd22 // fmla v2.4s, v9.4s, v12.4s
	WORD $0x4f8d115f // fmla v31.4s, v10.4s, v13.s[0]
	WORD $0x4f8d111e // fmla v30.4s, v8.4s, v13.s[0]
	WORD $0x4f8d117d // fmla v29.4s, v11.4s, v13.s[0]
	WORD $0x4f8d113c // fmla v28.4s, v9.4s, v13.s[0]
	WORD $0x54fffba1 // b.ne .LBB61_30
	WORD $0x17ffffd1 // b .LBB61_27
	// .LBB61_31:
	WORD $0x34fff72b // cbz w11, .LBB61_21
	// .LBB61_32:
	WORD $0xf9401fea // ldr x10, [sp, #56]
	WORD $0x8b0a036a // add x10, x27, x10
	WORD $0xad004545 // stp q5, q17, [x10]
	WORD $0xad015152 // stp q18, q20, [x10, #32]
	WORD $0xb9409bea // ldr w10, [sp, #152]
	WORD $0x35fff6aa // cbnz w10, .LBB61_22
	// .LBB61_33:
	WORD $0xb9405fea // ldr w10, [sp, #92]
	WORD $0x34fff72a // cbz w10, .LBB61_23
	// .LBB61_34:
	WORD $0xf94017ea // ldr x10, [sp, #40]
	WORD $0x8b0a036a // add x10, x27, x10
	WORD $0xad005542 // stp q2, q21, [x10]
	WORD $0xad015d56 // stp q22, q23, [x10, #32]
	WORD $0xb9409fea // ldr w10, [sp, #156]
	WORD $0x34ffe90a // cbz w10, .LBB61_4
	// .LBB61_35:
	WORD $0xf94013ea // ldr x10, [sp, #32]
	WORD $0x8b0a036a // add x10, x27, x10
	WORD $0xad00755c // stp q28, q29, [x10]
	WORD $0xad017d5e // stp q30, q31, [x10, #32]
	WORD $0x17ffff43 // b .LBB61_4
	// .LBB61_36:
	WORD $0xf9004fff // str xzr, [sp, #152]
	WORD $0x2a1f03eb // mov w11, wzr
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0xb9005fff // str wzr, [sp, #92]
	WORD $0x6f00e415 // movi v21.2d, #0000000000000000
	WORD $0x6f00e416 // movi v22.2d, #0000000000000000
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x6f00e411 // movi v17.2d, #0000000000000000
	WORD $0x6f00e412 // movi v18.2d, #0000000000000000
	WORD $0x6f00e414 // movi v20.2d, #0000000000000000
	WORD $0x52800034 // mov w20, #1
	WORD $0x17ffff83 // b .LBB61_15
	// .LBB61_37:
	WORD $0xf9004fff // str xzr, [sp, #152]
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x6f00e415 // movi v21.2d, #0000000000000000
	WORD $0xb9005fff // str wzr, [sp, #92]
	WORD $0x6f00e416 // movi v22.2d, #0000000000000000
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0x6f00e418 // movi v24.2d, #0000000000000000
	WORD $0x6f00e419 // movi v25.2d, #0000000000000000
	WORD $0x6f00e41a // movi v26.2d, #0000000000000000
	WORD $0x6f00e41b // movi v27.2d, #0000000000000000
	WORD $0x6f00e41c // movi v28.2d, #0000000000000000
	WORD $0x6f00e41d // movi v29.2d, #0000000000000000
	WORD $0x1400000a // b .LBB61_39
	// .LBB61_38:
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x6f00e415 // movi v21.2d, #0000000000000000
	WORD $0x5280002a // mov w10, #1
	WORD $0x6f00e416 // movi v22.2d, #0000000000000000
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0xb9005fff // str wzr, [sp, #92]
	WORD $0x6f00e41c // movi v28.2d, #0000000000000000
	WORD $0x6f00e41d // movi v29.2d, #0000000000000000
	WORD $0x29137fea // stp w10, wzr, [sp, #152]
	// .LBB61_39:
	WORD $0x6f00e41e // movi v30.2d, #0000000000000000
	WORD $0x6f00e41f // movi v31.2d, #0000000000000000
	WORD $0x52800034 // mov w20, #1
	WORD $0x5280002b // mov w11, #1
	WORD $0x17ffff70 // b .LBB61_16
	// .LBB61_40:
	WORD $0xb9009fff // str wzr, [sp, #156]
	WORD $0x6f00e41c // movi v28.2d, #0000000000000000
	WORD $0x6f00e41d // movi v29.2d, #0000000000000000
	WORD $0x6f00e41e // movi v30.2d, #0000000000000000
	WORD $0x6f00e41f // movi v31.2d, #0000000000000000
	WORD $0x5280002a // mov w10, #1
	// .LBB61_41:
	WORD $0x52800034 // mov w20, #1
	WORD $0x5280002b // mov w11, #1
	WORD $0xb9009bea // str w10, [sp, #152]
	WORD $0xb9005fea // str w10, [sp, #92]
	WORD $0x17ffff65 // b .LBB61_16
	// .LBB61_42:
	WORD $0xa94e4ff4 // ldp x20, x19, [sp, #224]
	WORD $0xf9404bfd // ldr x29, [sp, #144]
	WORD $0xa94d57f6 // ldp x22, x21, [sp, #208]
	WORD $0xa94c5ff8 // ldp x24, x23, [sp, #192]
	WORD $0xa94b67fa // ldp x26, x25, [sp, #176]
	WORD $0xa94a6ffe // ldp x30, x27, [sp, #160]
	WORD $0x6d4823e9 // ldp d9, d8, [sp, #128]
	WORD $0x6d472beb // ldp d11, d10, [sp, #112]
	WORD $0x6d4633ed // ldp d13, d12, [sp, #96]
	WORD $0x9103c3ff // add sp, sp, #240
	WORD $0xd65f03c0 // ret

	// uniforms:
	WORD $0xa940b009 // ldp x9, x12, [x0, #8]
	WORD $0xf9401408 // ldr x8, [x0, #40]
	WORD $0xf940340a // ldr x10, [x0, #104]
	WORD $0xf100051f // cmp x8, #1
	WORD $0xa940318b // ldp x11, x12, [x12]
	WORD $0x5400064b // b.lt .LBB62_3
	WORD $0xd28fe5af // mov x15, #32557
	WORD $0xd29029f0 // mov x16, #33103
	WORD $0xd28bb491 // mov x17, #23972
	WORD $0xd29ec8a1 // mov x1, #63045
	WORD $0xd28b16a2 // mov x2, #22709
	WORD $0xf2a992af // movk x15, #19605, lsl #16
	WORD $0xf2beecf0 // movk x16, #63335, lsl #16
	WORD $0xf2a3f8d1 // movk x17, #8134, lsl #16
	WORD $0xf2b3f981 // movk x1, #40908, lsl #16
	WORD $0xf2bc9ba2 // movk x2, #58589, lsl #16
	WORD $0xd37df10e // lsl x14, x8, #3
	WORD $0xf2de85af // movk x15, #62509, lsl #32
	WORD $0xf2cf6fd0 // movk x16, #31614, lsl #32
	WORD $0xf2dda0b1 // movk x17, #60677, lsl #32
	WORD $0xf2dbec81 // movk x1, #57188, lsl #32
	WORD $0xf2c40842 // movk x2, #8258, lsl #32
	WORD $0xaa1f03ed // mov x13, xzr
	WORD $0xf2eb0a2f // movk x15, #22609, lsl #48
	WORD $0xf2e280b0 // movk x16, #5125, lsl #48
	WORD $0xf2e46c11 // movk x17, #9056, lsl #48
	WORD $0xf2e870a1 // movk x1, #17285, lsl #48
	WORD $0xf2fb5282 // movk x2, #55956, lsl #48
	// .LBB62_2:
	WORD $0x9b017d83 // mul x3, x12, x1
	WORD $0x9bc17d84 // umulh x4, x12, x1
	WORD $0x9b11118c // madd x12, x12, x17, x4
	WORD $0xab100063 // adds x3, x3, x16
	WORD $0x9bc17c64 // umulh x4, x3, x1
	WORD $0x9b01316b // madd x11, x11, x1, x12
	WORD $0x9b11106c // madd x12, x3, x17, x4
	WORD $0x9b017c64 // mul x4, x3, x1
	WORD $0xb2400063 // orr x3, x3, #0x1
	WORD $0x9a0f016b // adc x11, x11, x15
	WORD $0x9b013165 // madd x5, x11, x1, x12
	WORD $0xca4b8166 // eor x6, x11, x11, lsr #32
	WORD $0xab10008c // adds x12, x4, x16
	WORD $0x9b027cc4 // mul x4, x6, x2
	WORD $0x9a0f00ab // adc x11, x5, x15
	WORD $0xca4b8165 // eor x5, x11, x11, lsr #32
	WORD $0x9b027ca5 // mul x5, x5, x2
	WORD $0xca44c084 // eor x4, x4, x4, lsr #48
	WORD $0x9b037c83 // mul x3, x4, x3
	WORD $0xca45c0a4 // eor x4, x5, x5, lsr #48
	WORD $0xb2400185 // orr x5, x12, #0x1
	WORD $0x9b057c84 // mul x4, x4, x5
	WORD $0x8b0d0d25 // add x5, x9, x13, lsl #3
	WORD $0x910009ad // add x13, x13, #2
	WORD $0xeb0e01bf // cmp x13, x14
	WORD $0xa90010a3 // stp x3, x4, [x5]
	WORD $0x54fffccb // b.lt .LBB62_2
	// .LBB62_3:
	WORD $0xf100051f // cmp x8, #1
	WORD $0xa900314b // stp x11, x12, [x10]
	WORD $0x540003ab // b.lt .LBB62_6
	WORD $0x9101400a // add x10, x0, #80
	WORD $0x9101600b // add x11, x0, #88
	WORD $0x52a5f00c // mov w12, #796917760
	WORD $0x4d40c940 // ld1r { v0.4s }, [x10]
	WORD $0x4d40c961 // ld1r { v1.4s }, [x11]
	WORD $0x4e040d82 // dup v2.4s, w12
	// .LBB62_5:
	WORD $0xad411123 // ldp q3, q4, [x9, #32]
	WORD $0xf1000508 // subs x8, x8, #1
	WORD $0xad401925 // ldp q5, q6, [x9]
	WORD $0x6e21d863 // ucvtf v3.4s, v3.4s
	WORD $0x6e21d884 // ucvtf v4.4s, v4.4s
	WORD $0x6e21d8a5 // ucvtf v5.4s, v5.4s
	WORD $0x6e21d8c6 // ucvtf v6.4s, v6.4s
	WORD $0x6e22dc63 // fmul v3.4s, v3.4s, v2.4s
	WORD $0x6e22dc84 // fmul v4.4s, v4.4s, v2.4s
	WORD $0x6e22dca5 // fmul v5.4s, v5.4s, v2.4s
	WORD $0x6e22dcc6 // fmul v6.4s, v6.4s, v2.4s
	WORD $0x4ea16c63 // smin v3.4s, v3.4s, v1.4s
	WORD $0x4ea16c84 // smin v4.4s, v4.4s, v1.4s
	WORD $0x4ea16ca5 // smin v5.4s, v5.4s, v1.4s
	WORD $0x4ea16cc6 // smin v6.4s, v6.4s, v1.4s
	WORD $0x4ea06463 // smax v3.4s, v3.4s, v0.4s
	WORD $0x4ea06484 // smax v4.4s, v4.4s, v0.4s
	WORD $0x4ea064a5 // smax v5.4s, v5.4s, v0.4s
	WORD $0x4ea064c6 // smax v6.4s, v6.4s, v0.4s
	WORD $0xad011123 // stp q3, q4, [x9, #32]
	WORD $0xac821925 // stp q5, q6, [x9], #64
	WORD $0x54fffd61 // b.ne .LBB62_5
	// .LBB62_6:
	WORD $0xd65f03c0 // ret

	// sweep:
	WORD $0xd105c3ff // sub sp, sp, #368
	WORD $0x6d0d3bef // stp d15, d14, [sp, #208]
	WORD $0x6d0e33ed // stp d13, d12, [sp, #224]
	WORD $0x6d0f2beb // stp d11, d10, [sp, #240]
	WORD $0x6d1023e9 // stp d9, d8, [sp, #256]
	WORD $0xf9008bfd // str x29, [sp, #272]
	WORD $0xa9126ffe // stp x30, x27, [sp, #288]
	WORD $0xa91367fa // stp x26, x25, [sp, #304]
	WORD $0xa9145ff8 // stp x24, x23, [sp, #320]
	WORD $0xa91557f6 // stp x22, x21, [sp, #336]
	WORD $0xa9164ff4 // stp x20, x19, [sp, #352]
	WORD $0xa942a408 // ldp x8, x9, [x0, #40]
	WORD $0xeb09011f // cmp x8, x9
	WORD $0xf90023e8 // str x8, [sp, #64]
	WORD $0xf9002fe9 // str x9, [sp, #88]
	WORD $0x54007cea // b.ge .LBB63_23
	WORD $0xa941240c // ldp x12, x9, [x0, #16]
	WORD $0x5283ea6d // mov w13, #8019
	WORD $0xa9452808 // ldp x8, x10, [x0, #80]
	WORD $0x5291aaef // mov w15, #36183
	WORD $0x72ba4a2d // movk w13, #53841, lsl #16
	WORD $0x72b9b3cf // movk w15, #52638, lsl #16
	WORD $0xf940100e // ldr x14, [x0, #32]
	WORD $0x0e040da0 // dup v0.2s, w13
	WORD $0x0e040de1 // dup v1.2s, w15
	WORD $0xf940040b // ldr x11, [x0, #8]
	WORD $0x8b080928 // add x8, x9, x8, lsl #2
	WORD $0xf9002be9 // str x9, [sp, #80]
	WORD $0xf9403009 // ldr x9, [x0, #96]
	WORD $0x528c13b6 // mov w22, #24733
	WORD $0x528d1337 // mov w23, #26777
	WORD $0x529b4ad8 // mov w24, #55894
	WORD $0x91001104 // add x4, x8, #4
	WORD $0x5282e3d9 // mov w25, #5918
	WORD $0x528a81fa // mov w26, #21519
	WORD $0x5298b47b // mov w27, #50595
	WORD $0x5299b91d // mov w29, #52680
	WORD $0x528e851e // mov w30, #29736
	WORD $0x5288f028 // mov w8, #18305
	WORD $0x528455b1 // mov w17, #8877
	WORD $0xf94023e7 // ldr x7, [sp, #64]
	WORD $0x528f3733 // mov w19, #31161
	WORD $0x529e6e54 // mov w20, #62322
	WORD $0x528ba155 // mov w21, #23818
	WORD $0x910201c6 // add x6, x14, #128
	WORD $0x910301c3 // add x3, x14, #192
	WORD $0x72a2e2b6 // movk w22, #5909, lsl #16
	WORD $0x72b520d7 // movk w23, #43270, lsl #16
	WORD $0x72b6a998 // movk w24, #46412, lsl #16
	WORD $0x72ac8dd9 // movk w25, #25710, lsl #16
	WORD $0x72aa709a // movk w26, #21380, lsl #16
	WORD $0x72a3fabb // movk w27, #8149, lsl #16
	WORD $0x72be377d // movk w29, #61883, lsl #16
	WORD $0x72bb67be // movk w30, #56125, lsl #16
	WORD $0x72b1fe68 // movk w8, #36851, lsl #16
	WORD $0x72b2d4b1 // movk w17, #38565, lsl #16
	WORD $0x72b3c6f3 // movk w19, #40503, lsl #16
	WORD $0x72a78dd4 // movk w20, #15470, lsl #16
	WORD $0x72aed9f5 // movk w21, #30415, lsl #16
	WORD $0xf90027e9 // str x9, [sp, #72]
	WORD $0x1400008a // b .LBB63_5
	// .LBB63_2:
	WORD $0x4eb91f2d // mov v13.16b, v25.16b
	WORD $0xf94027e9 // ldr x9, [sp, #72]
	WORD $0x52800021 // mov w1, #1
	WORD $0x52b855c2 // mov w2, #-1028784128
	WORD $0xb4005629 // cbz x9, .LBB63_17
	// .LBB63_3:
	WORD $0x8b0a1969 // add x9, x11, x10, lsl #6
	WORD $0x4ebb1f6c // mov v12.16b, v27.16b
	WORD $0xad40793f // ldp q31, q30, [x9]
	WORD $0xad41713d // ldp q29, q28, [x9, #32]
	WORD $0x4ea0fbca // fabs v10.4s, v30.4s
	WORD $0x4ea0fbe8 // fabs v8.4s, v31.4s
	WORD $0x4ea0fba2 // fabs v2.4s, v29.4s
	WORD $0x4ea0fb87 // fabs v7.4s, v28.4s
	WORD $0x6eade54b // fcmgt v11.4s, v10.4s, v13.4s
	WORD $0x6eade509 // fcmgt v9.4s, v8.4s, v13.4s
	WORD $0x6eade446 // fcmgt v6.4s, v2.4s, v13.4s
	WORD $0x6eade4f1 // fcmgt v17.4s, v7.4s, v13.4s
	WORD $0x4eab1d7b // mov v27.16b, v11.16b
	WORD $0x6e681da9 // bsl v9.16b, v13.16b, v8.16b
	WORD $0x4eb31e68 // mov v8.16b, v19.16b
	WORD $0x6e621da6 // bsl v6.16b, v13.16b, v2.16b
	WORD $0x4eb31e62 // mov v2.16b, v19.16b
	WORD $0x6e671db1 // bsl v17.16b, v13.16b, v7.16b
	WORD $0x4eb31e67 // mov v7.16b, v19.16b
	WORD $0x6e6a1dbb // bsl v27.16b, v13.16b, v10.16b
	WORD $0x4eb61ecd // mov v13.16b, v22.16b
	WORD $0x4e29cd82 // fmla v2.4s, v12.4s, v9.4s
	WORD $0x4e26cd93 // fmla v19.4s, v12.4s, v6.4s
	WORD $0x4e31cd87 // fmla v7.4s, v12.4s, v17.4s
	WORD $0x4e3bcd88 // fmla v8.4s, v12.4s, v27.4s
	WORD $0x4e2dd44b // fadd v11.4s, v2.4s, v13.4s
	WORD $0x4f375442 // shl v2.4s, v2.4s, #23
	WORD $0x4e36d676 // fadd v22.4s, v19.4s, v22.4s
	WORD $0x4e2dd4ea // fadd v10.4s, v7.4s, v13.4s
	WORD $0x4f3754e7 // shl v7.4s, v7.4s, #23
	WORD $0x4e2dd519 // fadd v25.4s, v8.4s, v13.4s
	WORD $0x4e2bce49 // fmla v9.4s, v18.4s, v11.4s
	WORD $0x4e36ce46 // fmla v6.4s, v18.4s, v22.4s
	WORD $0x4e2ace51 // fmla v17.4s, v18.4s, v10.4s
	WORD $0x4e39ce5b // fmla v27.4s, v18.4s, v25.4s
	WORD $0x4eb81f12 // mov v18.16b, v24.16b
	WORD $0x4eb51eb8 // mov v24.16b, v21.16b
	WORD $0x4e2bcf49 // fmla v9.4s, v26.4s, v11.4s
	WORD $0x4eb51eab // mov v11.16b, v21.16b
	WORD $0x4eb71ef5 // mov v21.16b, v23.16b
	WORD $0x4e36cf46 // fmla v6.4s, v26.4s, v22.4s
	WORD $0x4e2acf51 // fmla v17.4s, v26.4s, v10.4s
	WORD $0x4eb41e96 // mov v22.16b, v20.16b
	WORD $0x4eb31e6a // mov v10.16b, v19.16b
	WORD $0x4ea31c73 // mov v19.16b, v3.16b
	WORD $0x4e39cf5b // fmla v27.4s, v26.4s, v25.4s
	WORD $0x4eab1d77 // mov v23.16b, v11.16b
	WORD $0x4eab1d79 // mov v25.16b, v11.16b
	WORD $0x4eb41e9a // mov v26.16b, v20.16b
	WORD $0x4e26ceab // fmla v11.4s, v21.4s, v6.4s
	WORD $0x4e31ceb9 // fmla v25.4s, v21.4s, v17.4s
	WORD $0x4e29ceb7 // fmla v23.4s, v21.4s, v9.4s
	WORD $0x4e3bceb8 // fmla v24.4s, v21.4s, v27.4s
	WORD $0x4eb41e95 // mov v21.16b, v20.16b
	WORD $0x4e2bccda // fmla v26.4s, v6.4s, v11.4s
	WORD $0x4e39ce36 // fmla v22.4s, v17.4s, v25.4s
	WORD $0x4e37cd35 // fmla v21.4s, v9.4s, v23.4s
	WORD $0x4ea51cb7 // mov v23.16b, v5.16b
	WORD $0x4e38cf74 // fmla v20.4s, v27.4s, v24.4s
	WORD $0x4ea51cb8 // mov v24.16b, v5.16b
	WORD $0x4ea51cb9 // mov v25.16b, v5.16b
	WORD $0x4e3accc5 // fmla v5.4s, v6.4s, v26.4s
	WORD $0x4f0167fa // movi v26.4s, #63, lsl #24
	WORD $0x4e36ce39 // fmla v25.4s, v17.4s, v22.4s
	WORD $0x4e35cd38 // fmla v24.4s, v9.4s, v21.4s
	WORD $0x4ea31c75 // mov v21.16b, v3.16b
	WORD $0x4e34cf77 // fmla v23.4s, v27.4s, v20.4s
	WORD $0x4ea31c74 // mov v20.16b, v3.16b
	WORD $0x4f0167f6 // movi v22.4s, #63, lsl #24
	WORD $0x4e25ccd5 // fmla v21.4s, v6.4s, v5.4s
	WORD $0x3dc01be5 // ldr q5, [sp, #96]
	WORD $0x4e39ce34 // fmla v20.4s, v17.4s, v25.4s
	WORD $0x4f0167f9 // movi v25.4s, #63, lsl #24
	WORD $0x4e38cd33 // fmla v19.4s, v9.4s, v24.4s
	WORD $0x4f0167f8 // movi v24.4s, #63, lsl #24
	WORD $0x4e37cf63 // fmla v3.4s, v27.4s, v23.4s
	WORD $0x6e26dcd7 // fmul v23.4s, v6.4s, v6.4s
	WORD $0x4e35ccd6 // fmla v22.4s, v6.4s, v21.4s
	WORD $0x6e31de35 // fmul v21.4s, v17.4s, v17.4s
	WORD $0x4e34ce3a // fmla v26.4s, v17.4s, v20.4s
	WORD $0x6e29dd34 // fmul v20.4s, v9.4s, v9.4s
	WORD $0x4e33cd39 // fmla v25.4s, v9.4s, v19.4s
	WORD $0x6e3bdf73 // fmul v19.4s, v27.4s, v27.4s
	WORD $0x4e23cf78 // fmla v24.4s, v27.4s, v3.4s
	WORD $0x4f03f603 // fmov v3.4s, #1.00000000
	WORD $0x4e37cec6 // fmla v6.4s, v22.4s, v23.4s
	WORD $0x4eb21e56 // mov v22.16b, v18.16b
	WORD $0x4e35cf51 // fmla v17.4s, v26.4s, v21.4s
	WORD $0x4e34cf29 // fmla v9.4s, v25.4s, v20.4s
	WORD $0x4eb01e15 // mov v21.16b, v16.16b
	WORD $0x4e33cf1b // fmla v27.4s, v24.4s, v19.4s
	WORD $0x4f375550 // shl v16.4s, v10.4s, #23
	WORD $0x4f375514 // shl v20.4s, v8.4s, #23
	WORD $0x4e23d4c6 // fadd v6.4s, v6.4s, v3.4s
	WORD $0x4e23d631 // fadd v17.4s, v17.4s, v3.4s
	WORD $0x4e23d532 // fadd v18.4s, v9.4s, v3.4s
	WORD $0x4e23d773 // fadd v19.4s, v27.4s, v3.4s
	WORD $0x4ea68606 // add v6.4s, v16.4s, v6.4s
	WORD $0x4eb184e7 // add v7.4s, v7.4s, v17.4s
	WORD $0x4eb28442 // add v2.4s, v2.4s, v18.4s
	WORD $0x4ea0cb91 // fcmgt v17.4s, v28.4s, #0.0
	WORD $0x4eb38690 // add v16.4s, v20.4s, v19.4s
	WORD $0x4ea0cbf2 // fcmgt v18.4s, v31.4s, #0.0
	WORD $0x4ea0cbd3 // fcmgt v19.4s, v30.4s, #0.0
	WORD $0x4e23d4c6 // fadd v6.4s, v6.4s, v3.4s
	WORD $0x4e23d4e7 // fadd v7.4s, v7.4s, v3.4s
	WORD $0x4e23d442 // fadd v2.4s, v2.4s, v3.4s
	WORD $0x4e23d610 // fadd v16.4s, v16.4s, v3.4s
	WORD $0x6e26dec6 // fmul v6.4s, v22.4s, v6.4s
	WORD $0x6e27dca7 // fmul v7.4s, v5.4s, v7.4s
	WORD $0x6e22dc82 // fmul v2.4s, v4.4s, v2.4s
	WORD $0x6e30dea5 // fmul v5.4s, v21.4s, v16.4s
	WORD $0x4ea0cbb0 // fcmgt v16.4s, v29.4s, #0.0
	WORD $0x6ea6e466 // fcmgt v6.4s, v3.4s, v6.4s
	WORD $0x6ea7e467 // fcmgt v7.4s, v3.4s, v7.4s
	WORD $0x6ea2e462 // fcmgt v2.4s, v3.4s, v2.4s
	WORD $0x6ea5e465 // fcmgt v5.4s, v3.4s, v5.4s
	WORD $0x6e261e06 // eor v6.16b, v16.16b, v6.16b
	WORD $0x6e271e27 // eor v7.16b, v17.16b, v7.16b
	WORD $0x6e221e42 // eor v2.16b, v18.16b, v2.16b
	WORD $0x6e251e65 // eor v5.16b, v19.16b, v5.16b
	WORD $0x4e231cc6 // and v6.16b, v6.16b, v3.16b
	WORD $0x4e231ce7 // and v7.16b, v7.16b, v3.16b
	WORD $0x4e231c42 // and v2.16b, v2.16b, v3.16b
	WORD $0x4e231ca5 // and v5.16b, v5.16b, v3.16b
	WORD $0xad011d26 // stp q6, q7, [x9, #32]
	WORD $0xad001522 // stp q2, q5, [x9]
	// .LBB63_4:
	WORD $0xf9402fe9 // ldr x9, [sp, #88]
	WORD $0xf9408fea // ldr x10, [sp, #280]
	WORD $0xeb0900ff // cmp x7, x9
	WORD $0x9100054a // add x10, x10, #1
	WORD $0x54006620 // b.eq .LBB63_23
	// .LBB63_5:
	WORD $0xf2400549 // ands x9, x10, #0x3
	WORD $0xf90063e7 // str x7, [sp, #192]
	WORD $0xf9008fea // str x10, [sp, #280]
	WORD $0xf9005be9 // str x9, [sp, #176]
	WORD $0x540000a0 // b.eq .LBB63_7
	WORD $0xf94023e9 // ldr x9, [sp, #64]
	WORD $0xf94063ea // ldr x10, [sp, #192]
	WORD $0xeb09015f // cmp x10, x9
	WORD $0x54003341 // b.ne .LBB63_9
	// .LBB63_7:
	WORD $0xf9408fe9 // ldr x9, [sp, #280]
	WORD $0xaa1f03e0 // mov x0, xzr
	WORD $0x52800030 // mov w16, #1
	WORD $0xd3428529 // ubfx x9, x9, #2, #32
	WORD $0x9baf7d2a // umull x10, w9, w15
	WORD $0xd360fd49 // lsr x9, x10, #32
	// .LBB63_8:
	WORD $0xd37be800 // lsl x0, x0, #5
	WORD $0xb941c9c1 // ldr w1, [x14, #456]
	WORD $0xb941c1c5 // ldr w5, [x14, #448]
	WORD $0x5295d0a7 // mov w7, #44677
	WORD $0x8b0000c2 // add x2, x6, x0
	WORD $0xb941c5c6 // ldr w6, [x14, #452]
	WORD $0x9bad7ca5 // umull x5, w5, w13
	WORD $0xad400845 // ldp q5, q2, [x2]
	WORD $0xca010122 // eor x2, x9, x1
	WORD $0x4e080c46 // dup v6.2d, x2
	WORD $0xb941cdc2 // ldr w2, [x14, #460]
	WORD $0x72b76ce7 // movk w7, #47975, lsl #16
	WORD $0x8b000060 // add x0, x3, x0
	WORD $0x6f20a447 // ushll2 v7.2d, v2.4s, #0
	WORD $0x2f20a442 // ushll v2.2d, v2.2s, #0
	WORD $0x6f20a4b0 // ushll2 v16.2d, v5.4s, #0
	WORD $0x2f20a4a5 // ushll v5.2d, v5.2s, #0
	WORD $0x4a060046 // eor w6, w2, w6
	WORD $0x0b070047 // add w7, w2, w7
	WORD $0xca4580c6 // eor x6, x6, x5, lsr #32
	WORD $0x4a0500e5 // eor w5, w7, w5
	WORD $0x0b150047 // add w7, w2, w21
	WORD $0x6e271cc7 // eor v7.16b, v6.16b, v7.16b
	WORD $0x6e301cd0 // eor v16.16b, v6.16b, v16.16b
	WORD $0x6e221cc2 // eor v2.16b, v6.16b, v2.16b
	WORD $0x6e251cc5 // eor v5.16b, v6.16b, v5.16b
	WORD $0x9baf7cc6 // umull x6, w6, w15
	WORD $0x0ea128e6 // xtn v6.2s, v7.2d
	WORD $0x0ea12a11 // xtn v17.2s, v16.2d
	WORD $0x0ea12842 // xtn v2.2s, v2.2d
	WORD $0x0ea128a5 // xtn v5.2s, v5.2d
	WORD $0x2ea0c0d0 // umull v16.2d, v6.2s, v0.2s
	WORD $0x2ea0c047 // umull v7.2d, v2.2s, v0.2s
	WORD $0x2ea0c226 // umull v6.2d, v17.2s, v0.2s
	WORD $0x2ea0c0a5 // umull v5.2d, v5.2s, v0.2s
	WORD $0x4e080ca2 // dup v2.2d, x5
	WORD $0x0b130025 // add w5, w1, w19
	WORD $0x4a0a00a5 // eor w5, w5, w10
	WORD $0xca4680a5 // eor x5, x5, x6, lsr #32
	WORD $0x6f600611 // ushr v17.2d, v16.2d, #32
	WORD $0x6f6004f2 // ushr v18.2d, v7.2d, #32
	WORD $0x6f6004d3 // ushr v19.2d, v6.2d, #32
	WORD $0x6f6004b4 // ushr v20.2d, v5.2d, #32
	WORD $0x9bad7ca5 // umull x5, w5, w13
	WORD $0x6e311c51 // eor v17.16b, v2.16b, v17.16b
	WORD $0x6e321c52 // eor v18.16b, v2.16b, v18.16b
	WORD $0x6e331c53 // eor v19.16b, v2.16b, v19.16b
	WORD $0x6e341c42 // eor v2.16b, v2.16b, v20.16b
	WORD $0xca4580e7 // eor x7, x7, x5, lsr #32
	WORD $0x0ea12a31 // xtn v17.2s, v17.2d
	WORD $0x0ea12a52 // xtn v18.2s, v18.2d
	WORD $0x0ea12a73 // xtn v19.2s, v19.2d
	WORD $0x0ea12855 // xtn v21.2s, v2.2d
	WORD $0x4e080cf4 // dup v20.2d, x7
	WORD $0x0b140027 // add w7, w1, w20
	WORD $0x4a0600e6 // eor w6, w7, w6
	WORD $0x528da567 // mov w7, #27947
	WORD $0x72bb54c7 // movk w7, #55974, lsl #16
	WORD $0x2ea1c231 // umull v17.2d, v17.2s, v1.2s
	WORD $0x2ea1c242 // umull v2.2d, v18.2s, v1.2s
	WORD $0x2ea1c272 // umull v18.2d, v19.2s, v1.2s
	WORD $0x6e271e87 // eor v7.16b, v20.16b, v7.16b
	WORD $0x2ea1c2b3 // umull v19.2d, v21.2s, v1.2s
	WORD $0x6e301e90 // eor v16.16b, v20.16b, v16.16b
	WORD $0x4e080cd5 // dup v21.2d, x6
	WORD $0x6e261e86 // eor v6.16b, v20.16b, v6.16b
	WORD $0x6e251e85 // eor v5.16b, v20.16b, v5.16b
	WORD $0x0b070026 // add w6, w1, w7
	WORD $0x528171e7 // mov w7, #2959
	WORD $0x6f600636 // ushr v22.2d, v17.2d, #32
	WORD $0x6f600454 // ushr v20.2d, v2.2d, #32
	WORD $0x6f600658 // ushr v24.2d, v18.2d, #32
	WORD $0x0ea128f7 // xtn v23.2s, v7.2d
	WORD $0x0ea12a10 // xtn v16.2s, v16.2d
	WORD $0x0ea128d9 // xtn v25.2s, v6.2d
	WORD $0x6f60067a // ushr v26.2d, v19.2d, #32
	WORD $0x0ea128a5 // xtn v5.2s, v5.2d
	WORD $0x72a646e7 // movk w7, #12855, lsl #16
	WORD $0x6e361eb6 // eor v22.16b, v21.16b, v22.16b
	WORD $0x6e341eb4 // eor v20.16b, v21.16b, v20.16b
	WORD $0x6e381eb8 // eor v24.16b, v21.16b, v24.16b
	WORD $0x2ea1c2e6 // umull v6.2d, v23.2s, v1.2s
	WORD $0x6e3a1eb5 // eor v21.16b, v21.16b, v26.16b
	WORD $0x2ea1c207 // umull v7.2d, v16.2s, v1.2s
	WORD $0x0ea12ad6 // xtn v22.2s, v22.2d
	WORD $0x0ea12a94 // xtn v20.2s, v20.2d
	WORD $0x0ea12b17 // xtn v23.2s, v24.2d
	WORD $0x2ea1c330 // umull v16.2d, v25.2s, v1.2s
	WORD $0x4e080cda // dup v26.2d, x6
	WORD $0x2ea1c0a5 // umull v5.2d, v5.2s, v1.2s
	WORD $0x0ea12abb // xtn v27.2s, v21.2d
	WORD $0x0b070046 // add w6, w2, w7
	WORD $0x529cdc87 // mov w7, #59108
	WORD $0x6f6004f9 // ushr v25.2d, v7.2d, #32
	WORD $0x4a0500c5 // eor w5, w6, w5
	WORD $0x6f6004dc // ushr v28.2d, v6.2d, #32
	WORD $0x2ea0c2d8 // umull v24.2d, v22.2s, v0.2s
	WORD $0x2ea0c295 // umull v21.2d, v20.2s, v0.2s
	WORD $0x2ea0c2f7 // umull v23.2d, v23.2s, v0.2s
	WORD $0x6e311f51 // eor v17.16b, v26.16b, v17.16b
	WORD $0x6f600616 // ushr v22.2d, v16.2d, #32
	WORD $0x6e321f52 // eor v18.16b, v26.16b, v18.16b
	WORD $0x2ea0c374 // umull v20.2d, v27.2s, v0.2s
	WORD $0x6e221f42 // eor v2.16b, v26.16b, v2.16b
	WORD $0x6f6004bd // ushr v29.2d, v5.2d, #32
	WORD $0x6e331f53 // eor v19.16b, v26.16b, v19.16b
	WORD $0x52974286 // mov w6, #47636
	WORD $0x72af1ba7 // movk w7, #30941, lsl #16
	WORD $0x6e391e31 // eor v17.16b, v17.16b, v25.16b
	WORD $0x4e080cb9 // dup v25.2d, x5
	WORD $0x6f60071a // ushr v26.2d, v24.2d, #32
	WORD $0x6e361e52 // eor v18.16b, v18.16b, v22.16b
	WORD $0x6f6006b6 // ushr v22.2d, v21.2d, #32
	WORD $0x6f6006fb // ushr v27.2d, v23.2d, #32
	WORD $0x6e3c1c42 // eor v2.16b, v2.16b, v28.16b
	WORD $0x6e3d1e73 // eor v19.16b, v19.16b, v29.16b
	WORD $0x6f60069c // ushr v28.2d, v20.2d, #32
	WORD $0x0ea12a31 // xtn v17.2s, v17.2d
	WORD $0x6e3a1f3a // eor v26.16b, v25.16b, v26.16b
	WORD $0x72bdb3c6 // movk w6, #60830, lsl #16
	WORD $0x6e361f36 // eor v22.16b, v25.16b, v22.16b
	WORD $0x6e3b1f3b // eor v27.16b, v25.16b, v27.16b
	WORD $0x0ea12a5d // xtn v29.2s, v18.2d
	WORD $0x0ea12842 // xtn v2.2s, v2.2d
	WORD $0x0ea12a73 // xtn v19.2s, v19.2d
	WORD $0x6e3c1f39 // eor v25.16b, v25.16b, v28.16b
	WORD $0x0ea12b5a // xtn v26.2s, v26.2d
	WORD $0x0b060046 // add w6, w2, w6
	WORD $0x0b070025 // add w5, w1, w7
	WORD $0x0ea12ad6 // xtn v22.2s, v22.2d
	WORD $0x0ea12b7b // xtn v27.2s, v27.2d
	WORD $0x2ea0c232 // umull v18.2d, v17.2s, v0.2s
	WORD $0x4e080cdc // dup v28.2d, x6
	WORD $0x2ea0c3b1 // umull v17.2d, v29.2s, v0.2s
	WORD $0x0ea12b3d // xtn v29.2s, v25.2d
	WORD $0x2ea0c042 // umull v2.2d, v2.2s, v0.2s
	WORD $0x2ea0c273 // umull v19.2d, v19.2s, v0.2s
	WORD $0x4e080cbe // dup v30.2d, x5
	WORD $0x2ea1c359 // umull v25.2d, v26.2s, v1.2s
	WORD $0x0b160025 // add w5, w1, w22
	WORD $0x0b170046 // add w6, w2, w23
	WORD $0x2ea1c2d6 // umull v22.2d, v22.2s, v1.2s
	WORD $0x2ea1c37a // umull v26.2d, v27.2s, v1.2s
	WORD $0x6f60065f // ushr v31.2d, v18.2d, #32
	WORD $0x6e381f98 // eor v24.16b, v28.16b, v24.16b
	WORD $0x2ea1c3bb // umull v27.2d, v29.2s, v1.2s
	WORD $0x6e271fc7 // eor v7.16b, v30.16b, v7.16b
	WORD $0x6e261fc6 // eor v6.16b, v30.16b, v6.16b
	WORD $0x6e301fd0 // eor v16.16b, v30.16b, v16.16b
	WORD $0x6f600448 // ushr v8.2d, v2.2d, #32
	WORD $0x6f600629 // ushr v9.2d, v17.2d, #32
	WORD $0x6e351f95 // eor v21.16b, v28.16b, v21.16b
	WORD $0x6e371f97 // eor v23.16b, v28.16b, v23.16b
	WORD $0x6f60067d // ushr v29.2d, v19.2d, #32
	WORD $0x6e341f94 // eor v20.16b, v28.16b, v20.16b
	WORD $0x6f60073c // ushr v28.2d, v25.2d, #32
	WORD $0x6e251fc5 // eor v5.16b, v30.16b, v5.16b
	WORD $0x6e3f1f18 // eor v24.16b, v24.16b, v31.16b
	WORD $0x6f6006de // ushr v30.2d, v22.2d, #32
	WORD $0x6f60075f // ushr v31.2d, v26.2d, #32
	WORD $0x6e281eb5 // eor v21.16b, v21.16b, v8.16b
	WORD $0x6e291ef7 // eor v23.16b, v23.16b, v9.16b
	WORD $0x6e3d1e94 // eor v20.16b, v20.16b, v29.16b
	WORD $0x6f60077d // ushr v29.2d, v27.2d, #32
	WORD $0x6e3c1ce7 // eor v7.16b, v7.16b, v28.16b
	WORD $0x6e3e1cc6 // eor v6.16b, v6.16b, v30.16b
	WORD $0x0ea12b18 // xtn v24.2s, v24.2d
	WORD $0x6e3f1e10 // eor v16.16b, v16.16b, v31.16b
	WORD $0x0ea12ab5 // xtn v21.2s, v21.2d
	WORD $0x0ea12af7 // xtn v23.2s, v23.2d
	WORD $0x0ea12a94 // xtn v20.2s, v20.2d
	WORD $0x6e3d1ca5 // eor v5.16b, v5.16b, v29.16b
	WORD $0x0ea128fc // xtn v28.2s, v7.2d
	WORD $0x0ea128dd // xtn v29.2s, v6.2d
	WORD $0x0ea12a1e // xtn v30.2s, v16.2d
	WORD $0x2ea1c310 // umull v16.2d, v24.2s, v1.2s
	WORD $0x0ea128bf // xtn v31.2s, v5.2d
	WORD $0x2ea1c2a7 // umull v7.2d, v21.2s, v1.2s
	WORD $0x2ea1c2e6 // umull v6.2d, v23.2s, v1.2s
	WORD $0x2ea1c285 // umull v5.2d, v20.2s, v1.2s
	WORD $0x2ea0c395 // umull v21.2d, v28.2s, v0.2s
	WORD $0x4e080cbc // dup v28.2d, x5
	WORD $0x2ea0c3b4 // umull v20.2d, v29.2s, v0.2s
	WORD $0x4e080cdd // dup v29.2d, x6
	WORD $0x0b190045 // add w5, w2, w25
	WORD $0x2ea0c3d8 // umull v24.2d, v30.2s, v0.2s
	WORD $0x6f60061e // ushr v30.2d, v16.2d, #32
	WORD $0x910201c6 // add x6, x14, #128
	WORD $0x2ea0c3f7 // umull v23.2d, v31.2s, v0.2s
	WORD $0x6f6004e8 // ushr v8.2d, v7.2d, #32
	WORD $0x6f6004df // ushr v31.2d, v6.2d, #32
	WORD $0x6f6004a9 // ushr v9.2d, v5.2d, #32
	WORD $0x6f6006aa // ushr v10.2d, v21.2d, #32
	WORD $0x6e321fb2 // eor v18.16b, v29.16b, v18.16b
	WORD $0x6f60068b // ushr v11.2d, v20.2d, #32
	WORD $0x6e221fa2 // eor v2.16b, v29.16b, v2.16b
	WORD $0x6e391f99 // eor v25.16b, v28.16b, v25.16b
	WORD $0x6f60070c // ushr v12.2d, v24.2d, #32
	WORD $0x6e311fb1 // eor v17.16b, v29.16b, v17.16b
	WORD $0x6e361f96 // eor v22.16b, v28.16b, v22.16b
	WORD $0x6e3a1f9a // eor v26.16b, v28.16b, v26.16b
	WORD $0x6e3b1f9b // eor v27.16b, v28.16b, v27.16b
	WORD $0x6f6006ed // ushr v13.2d, v23.2d, #32
	WORD $0x6e2a1e52 // eor v18.16b, v18.16b, v10.16b
	WORD $0x6e2b1c42 // eor v2.16b, v2.16b, v11.16b
	WORD $0x6e3e1f39 // eor v25.16b, v25.16b, v30.16b
	WORD $0x6e2c1e31 // eor v17.16b, v17.16b, v12.16b
	WORD $0x6e331fb3 // eor v19.16b, v29.16b, v19.16b
	WORD $0x6e281ed6 // eor v22.16b, v22.16b, v8.16b
	WORD $0x6e3f1f5a // eor v26.16b, v26.16b, v31.16b
	WORD $0x6e291f7b // eor v27.16b, v27.16b, v9.16b
	WORD $0x4e080cbf // dup v31.2d, x5
	WORD $0x0b180025 // add w5, w1, w24
	WORD $0x0ea12a52 // xtn v18.2s, v18.2d
	WORD $0x0ea12842 // xtn v2.2s, v2.2d
	WORD $0x0ea12b39 // xtn v25.2s, v25.2d
	WORD $0x0ea12a31 // xtn v17.2s, v17.2d
	WORD $0x6e2d1e73 // eor v19.16b, v19.16b, v13.16b
	WORD $0x0ea12ad6 // xtn v22.2s, v22.2d
	WORD $0x0ea12b5c // xtn v28.2s, v26.2d
	WORD $0x0ea12b7d // xtn v29.2s, v27.2d
	WORD $0x4e080ca8 // dup v8.2d, x5
	WORD $0x0b1a0025 // add w5, w1, w26
	WORD $0x6e351ff5 // eor v21.16b, v31.16b, v21.16b
	WORD $0x0ea12a7e // xtn v30.2s, v19.2d
	WORD $0x2ea1c05a // umull v26.2d, v2.2s, v1.2s
	WORD $0x2ea1c25b // umull v27.2d, v18.2s, v1.2s
	WORD $0x2ea0c322 // umull v2.2d, v25.2s, v0.2s
	WORD $0x2ea1c232 // umull v18.2d, v17.2s, v1.2s
	WORD $0x6e341ff4 // eor v20.16b, v31.16b, v20.16b
	WORD $0x2ea0c2d1 // umull v17.2d, v22.2s, v0.2s
	WORD $0x2ea0c3b3 // umull v19.2d, v29.2s, v0.2s
	WORD $0x2ea0c396 // umull v22.2d, v28.2s, v0.2s
	WORD $0x6e381ff8 // eor v24.16b, v31.16b, v24.16b
	WORD $0x6e301d10 // eor v16.16b, v8.16b, v16.16b
	WORD $0x6e371ff7 // eor v23.16b, v31.16b, v23.16b
	WORD $0x2ea1c3d9 // umull v25.2d, v30.2s, v1.2s
	WORD $0x6f60077c // ushr v28.2d, v27.2d, #32
	WORD $0x6f60075d // ushr v29.2d, v26.2d, #32
	WORD $0x6f600449 // ushr v9.2d, v2.2d, #32
	WORD $0x6f60065e // ushr v30.2d, v18.2d, #32
	WORD $0x6e271d07 // eor v7.16b, v8.16b, v7.16b
	WORD $0x6f60062a // ushr v10.2d, v17.2d, #32
	WORD $0x6f6006cb // ushr v11.2d, v22.2d, #32
	WORD $0x6f60066c // ushr v12.2d, v19.2d, #32
	WORD $0x6e261d06 // eor v6.16b, v8.16b, v6.16b
	WORD $0x6e251d05 // eor v5.16b, v8.16b, v5.16b
	WORD $0x6e3c1e10 // eor v16.16b, v16.16b, v28.16b
	WORD $0x6e291eb5 // eor v21.16b, v21.16b, v9.16b
	WORD $0x6f60073f // ushr v31.2d, v25.2d, #32
	WORD $0x6e3d1ce7 // eor v7.16b, v7.16b, v29.16b
	WORD $0x6e2a1e94 // eor v20.16b, v20.16b, v10.16b
	WORD $0x6e2b1f18 // eor v24.16b, v24.16b, v11.16b
	WORD $0x6e2c1ef7 // eor v23.16b, v23.16b, v12.16b
	WORD $0x6e3e1cc6 // eor v6.16b, v6.16b, v30.16b
	WORD $0x0ea12a1c // xtn v28.2s, v16.2d
	WORD $0x4e080ca8 // dup v8.2d, x5
	WORD $0x0b1b0045 // add w5, w2, w27
	WORD $0x0ea12ab5 // xtn v21.2s, v21.2d
	WORD $0x6e3f1ca5 // eor v5.16b, v5.16b, v31.16b
	WORD $0x0ea12a94 // xtn v20.2s, v20.2d
	WORD $0x0ea12b18 // xtn v24.2s, v24.2d
	WORD $0x0ea12af7 // xtn v23.2s, v23.2d
	WORD $0x0ea128fd // xtn v29.2s, v7.2d
	WORD $0x0ea128de // xtn v30.2s, v6.2d
	WORD $0x6e3b1d1b // eor v27.16b, v8.16b, v27.16b
	WORD $0x0ea128bf // xtn v31.2s, v5.2d
	WORD $0x6e3a1d1a // eor v26.16b, v8.16b, v26.16b
	WORD $0x6e321d12 // eor v18.16b, v8.16b, v18.16b
	WORD $0x2ea1c2b0 // umull v16.2d, v21.2s, v1.2s
	WORD $0x6e391d19 // eor v25.16b, v8.16b, v25.16b
	WORD $0x2ea1c287 // umull v7.2d, v20.2s, v1.2s
	WORD $0x2ea1c305 // umull v5.2d, v24.2s, v1.2s
	WORD $0x2ea0c398 // umull v24.2d, v28.2s, v0.2s
	WORD $0x2ea1c2e6 // umull v6.2d, v23.2s, v1.2s
	WORD $0x4e080cbc // dup v28.2d, x5
	WORD $0x0b1d0025 // add w5, w1, w29
	WORD $0x0b080021 // add w1, w1, w8
	WORD $0x2ea0c3d5 // umull v21.2d, v30.2s, v0.2s
	WORD $0x2ea0c3b7 // umull v23.2d, v29.2s, v0.2s
	WORD $0x2ea0c3f4 // umull v20.2d, v31.2s, v0.2s
	WORD $0x6f60061d // ushr v29.2d, v16.2d, #32
	WORD $0x6f6004fe // ushr v30.2d, v7.2d, #32
	WORD $0x6f6004bf // ushr v31.2d, v5.2d, #32
	WORD $0x6f60070a // ushr v10.2d, v24.2d, #32
	WORD $0x6f6004c9 // ushr v9.2d, v6.2d, #32
	WORD $0x6e221f82 // eor v2.16b, v28.16b, v2.16b
	WORD $0x6e311f91 // eor v17.16b, v28.16b, v17.16b
	WORD $0x6f6006eb // ushr v11.2d, v23.2d, #32
	WORD $0x6f6006ac // ushr v12.2d, v21.2d, #32
	WORD $0x6e3d1f7b // eor v27.16b, v27.16b, v29.16b
	WORD $0x6f60068d // ushr v13.2d, v20.2d, #32
	WORD $0x6e3e1f5a // eor v26.16b, v26.16b, v30.16b
	WORD $0x6e3f1e52 // eor v18.16b, v18.16b, v31.16b
	WORD $0x6e2a1c42 // eor v2.16b, v2.16b, v10.16b
	WORD $0x6e361f96 // eor v22.16b, v28.16b, v22.16b
	WORD $0x6e331f93 // eor v19.16b, v28.16b, v19.16b
	WORD $0x6e291f39 // eor v25.16b, v25.16b, v9.16b
	WORD $0x0ea12b7b // xtn v27.2s, v27.2d
	WORD $0x6e2b1e31 // eor v17.16b, v17.16b, v11.16b
	WORD $0x0ea12b5a // xtn v26.2s, v26.2d
	WORD $0x0ea12a52 // xtn v18.2s, v18.2d
	WORD $0x4e080cbf // dup v31.2d, x5
	WORD $0x0b1e0045 // add w5, w2, w30
	WORD $0x0ea12842 // xtn v2.2s, v2.2d
	WORD $0x6e2c1ed6 // eor v22.16b, v22.16b, v12.16b
	WORD $0x6e2d1e73 // eor v19.16b, v19.16b, v13.16b
	WORD $0x0ea12b39 // xtn v25.2s, v25.2d
	WORD $0x0ea12a3c // xtn v28.2s, v17.2d
	WORD $0x4e080ca8 // dup v8.2d, x5
	WORD $0x6e301ff0 // eor v16.16b, v31.16b, v16.16b
	WORD $0x6e271fe7 // eor v7.16b, v31.16b, v7.16b
	WORD $0x0ea12add // xtn v29.2s, v22.2d
	WORD $0x2ea0c351 // umull v17.2d, v26.2s, v0.2s
	WORD $0x6e251fe5 // eor v5.16b, v31.16b, v5.16b
	WORD $0x0ea12a7e // xtn v30.2s, v19.2d
	WORD $0x2ea1c056 // umull v22.2d, v2.2s, v1.2s
	WORD $0x2ea0c242 // umull v2.2d, v18.2s, v0.2s
	WORD $0x2ea0c372 // umull v18.2d, v27.2s, v0.2s
	WORD $0x2ea0c333 // umull v19.2d, v25.2s, v0.2s
	WORD $0x2ea1c39b // umull v27.2d, v28.2s, v1.2s
	WORD $0x6e381d18 // eor v24.16b, v8.16b, v24.16b
	WORD $0x6e371d17 // eor v23.16b, v8.16b, v23.16b
	WORD $0x6e351d15 // eor v21.16b, v8.16b, v21.16b
	WORD $0x2ea1c3ba // umull v26.2d, v29.2s, v1.2s
	WORD $0x6e341d14 // eor v20.16b, v8.16b, v20.16b
	WORD $0x6e261fe6 // eor v6.16b, v31.16b, v6.16b
	WORD $0x2ea1c3d9 // umull v25.2d, v30.2s, v1.2s
	WORD $0x6f60063e // ushr v30.2d, v17.2d, #32
	WORD $0x6f600449 // ushr v9.2d, v2.2d, #32
	WORD $0x6f60065d // ushr v29.2d, v18.2d, #32
	WORD $0x6f60066c // ushr v12.2d, v19.2d, #32
	WORD $0x6f6006dc // ushr v28.2d, v22.2d, #32
	WORD $0x6f60076a // ushr v10.2d, v27.2d, #32
	WORD $0x6f60074b // ushr v11.2d, v26.2d, #32
	WORD $0x6e3e1ef7 // eor v23.16b, v23.16b, v30.16b
	WORD $0x6e291eb5 // eor v21.16b, v21.16b, v9.16b
	WORD $0x6e3d1f18 // eor v24.16b, v24.16b, v29.16b
	WORD $0x6f60073d // ushr v29.2d, v25.2d, #32
	WORD $0x6e2c1e94 // eor v20.16b, v20.16b, v12.16b
	WORD $0x6e3c1e10 // eor v16.16b, v16.16b, v28.16b
	WORD $0x6e2a1ce7 // eor v7.16b, v7.16b, v10.16b
	WORD $0x4e040c3c // dup v28.4s, w1
	WORD $0x0b110041 // add w1, w2, w17
	WORD $0x0ea12af7 // xtn v23.2s, v23.2d
	WORD $0x0ea12ab5 // xtn v21.2s, v21.2d
	WORD $0x0ea12b18 // xtn v24.2s, v24.2d
	WORD $0x0ea12a94 // xtn v20.2s, v20.2d
	WORD $0x6e2b1ca5 // eor v5.16b, v5.16b, v11.16b
	WORD $0x6e3d1cc6 // eor v6.16b, v6.16b, v29.16b
	WORD $0x0ea12a10 // xtn v16.2s, v16.2d
	WORD $0x0ea128e7 // xtn v7.2s, v7.2d
	WORD $0x6e361f96 // eor v22.16b, v28.16b, v22.16b
	WORD $0x6e3b1f9b // eor v27.16b, v28.16b, v27.16b
	WORD $0x6e3a1f9a // eor v26.16b, v28.16b, v26.16b
	WORD $0x0ea128a5 // xtn v5.2s, v5.2d
	WORD $0x2ea1c2b5 // umull v21.2d, v21.2s, v1.2s
	WORD $0x2ea1c2f7 // umull v23.2d, v23.2s, v1.2s
	WORD $0x0ea128c6 // xtn v6.2s, v6.2d
	WORD $0x2ea1c318 // umull v24.2d, v24.2s, v1.2s
	WORD $0x2ea1c294 // umull v20.2d, v20.2s, v1.2s
	WORD $0x2ea0c0e7 // umull v7.2d, v7.2s, v0.2s
	WORD $0x2ea0c210 // umull v16.2d, v16.2s, v0.2s
	WORD $0x6e391f99 // eor v25.16b, v28.16b, v25.16b
	WORD $0x4e040c3c // dup v28.4s, w1
	WORD $0x2a1003e1 // mov w1, w16
	WORD $0x2a1f03f0 // mov w16, wzr
	WORD $0x2ea0c0a5 // umull v5.2d, v5.2s, v0.2s
	WORD $0x6f6006fe // ushr v30.2d, v23.2d, #32
	WORD $0x6f6006bf // ushr v31.2d, v21.2d, #32
	WORD $0x2ea0c0c6 // umull v6.2d, v6.2s, v0.2s
	WORD $0x6f60071d // ushr v29.2d, v24.2d, #32
	WORD $0x6f600688 // ushr v8.2d, v20.2d, #32
	WORD $0x6e321f92 // eor v18.16b, v28.16b, v18.16b
	WORD $0x6e311f91 // eor v17.16b, v28.16b, v17.16b
	WORD $0x6e221f82 // eor v2.16b, v28.16b, v2.16b
	WORD $0x6e3e1f7b // eor v27.16b, v27.16b, v30.16b
	WORD $0x6e3f1f5a // eor v26.16b, v26.16b, v31.16b
	WORD $0x6f6004fe // ushr v30.2d, v7.2d, #32
	WORD $0x6e3d1ed6 // eor v22.16b, v22.16b, v29.16b
	WORD $0x6e281f39 // eor v25.16b, v25.16b, v8.16b
	WORD $0x6f60061d // ushr v29.2d, v16.2d, #32
	WORD $0x6f6004bf // ushr v31.2d, v5.2d, #32
	WORD $0x6f6004c8 // ushr v8.2d, v6.2d, #32
	WORD $0x6e331f93 // eor v19.16b, v28.16b, v19.16b
	WORD $0x6e3e1e31 // eor v17.16b, v17.16b, v30.16b
	WORD $0x4e981af7 // uzp1 v23.4s, v23.4s, v24.4s
	WORD $0x4e951a94 // uzp1 v20.4s, v20.4s, v21.4s
	WORD $0x6e3d1e52 // eor v18.16b, v18.16b, v29.16b
	WORD $0x4e961b76 // uzp1 v22.4s, v27.4s, v22.4s
	WORD $0x4e9a1b39 // uzp1 v25.4s, v25.4s, v26.4s
	WORD $0x6e3f1c42 // eor v2.16b, v2.16b, v31.16b
	WORD $0x6e281e73 // eor v19.16b, v19.16b, v8.16b
	WORD $0x4e9018e7 // uzp1 v7.4s, v7.4s, v16.4s
	WORD $0x4e8518c5 // uzp1 v5.4s, v6.4s, v5.4s
	WORD $0xad025c14 // stp q20, q23, [x0, #64]
	WORD $0x4e921a31 // uzp1 v17.4s, v17.4s, v18.4s
	WORD $0xad005819 // stp q25, q22, [x0]
	WORD $0x4e821a62 // uzp1 v2.4s, v19.4s, v2.4s
	WORD $0xad061c05 // stp q5, q7, [x0, #192]
	WORD $0xad044402 // stp q2, q17, [x0, #128]
	WORD $0x52800020 // mov w0, #1
	WORD $0x3707cdc1 // tbnz w1, #0, .LBB63_8
	// .LBB63_9:
	WORD $0xf9405be9 // ldr x9, [sp, #176]
	WORD $0x52a85610 // mov w16, #1118830592
	WORD $0xf94063e7 // ldr x7, [sp, #192]
	WORD $0x4e040e0d // dup v13.4s, w16
	WORD $0x52954770 // mov w16, #43579
	WORD $0x4f016603 // movi v3.4s, #48, lsl #24
	WORD $0x8b091869 // add x9, x3, x9, lsl #6
	WORD $0x72a7f710 // movk w16, #16312, lsl #16
	WORD $0x4e040e1b // dup v27.4s, w16
	WORD $0x52a96810 // mov w16, #1262485504
	WORD $0xad411522 // ldp q2, q5, [x9, #32]
	WORD $0x4e040e13 // dup v19.4s, w16
	WORD $0xad401d26 // ldp q6, q7, [x9]
	WORD $0x52a5f009 // mov w9, #796917760
	WORD $0x4e040d24 // dup v4.4s, w9
	WORD $0xf9402be9 // ldr x9, [sp, #80]
	WORD $0x52b96810 // mov w16, #-884998144
	WORD $0x6f3f04b0 // ushr v16.4s, v5.4s, #1
	WORD $0x4e040e16 // dup v22.4s, w16
	WORD $0x528e4010 // mov w16, #29184
	WORD $0xb8a7792a // ldrsw x10, [x9, x7, lsl #2]
	WORD $0x910004e7 // add x7, x7, #1
	WORD $0x72b7e630 // movk w16, #48945, lsl #16
	WORD $0x4e040e12 // dup v18.4s, w16
	WORD $0xb8a77930 // ldrsw x16, [x9, x7, lsl #2]
	WORD $0x5297d1c9 // mov w9, #48782
	WORD $0x6e21da11 // ucvtf v17.4s, v16.4s
	WORD $0x4ea41c94 // mov v20.16b, v4.16b
	WORD $0x72b6b7e9 // movk w9, #46527, lsl #16
	WORD $0x4e040d3a // dup v26.4s, w9
	WORD $0x5289cf69 // mov w9, #20091
	WORD $0x6f3f0442 // ushr v2.4s, v2.4s, #1
	WORD $0x72a72a29 // movk w9, #14673, lsl #16
	WORD $0x6f3f04e7 // ushr v7.4s, v7.4s, #1
	WORD $0x6f3f04c6 // ushr v6.4s, v6.4s, #1
	WORD $0x4e040d37 // dup v23.4s, w9
	WORD $0x529438c9 // mov w9, #41414
	WORD $0x4ea41c98 // mov v24.16b, v4.16b
	WORD $0x4e31cc74 // fmla v20.4s, v3.4s, v17.4s
	WORD $0x72a756c9 // movk w9, #15030, lsl #16
	WORD $0x6e21d842 // ucvtf v2.4s, v2.4s
	WORD $0x4e040d35 // dup v21.4s, w9
	WORD $0x5290fdc9 // mov w9, #34798
	WORD $0x6e21d8c6 // ucvtf v6.4s, v6.4s
	WORD $0x6e21d8e7 // ucvtf v7.4s, v7.4s
	WORD $0x72a78109 // movk w9, #15368, lsl #16
	WORD $0x4ea41c90 // mov v16.16b, v4.16b
	WORD $0x6b10015f // cmp w10, w16
	WORD $0x3d801bf4 // str q20, [sp, #96]
	WORD $0x4e040d34 // dup v20.4s, w9
	WORD $0x52954f09 // mov w9, #43640
	WORD $0x72a7a549 // movk w9, #15658, lsl #16
	WORD $0x4e22cc78 // fmla v24.4s, v3.4s, v2.4s
	WORD $0x4e26cc64 // fmla v4.4s, v3.4s, v6.4s
	WORD $0x4e040d25 // dup v5.4s, w9
	WORD $0x52955569 // mov w9, #43691
	WORD $0x4e27cc70 // fmla v16.4s, v3.4s, v7.4s
	WORD $0x72a7c549 // movk w9, #15914, lsl #16
	WORD $0x4e040d23 // dup v3.4s, w9
	WORD $0x5400098a // b.ge .LBB63_16
	WORD $0x6f04e51c // movi v28.2d, #0xff000000ff000000
	WORD $0x6f04e51d // movi v29.2d, #0xff000000ff000000
	WORD $0xaa0a03e9 // mov x9, x10
	WORD $0x6f04e51e // movi v30.2d, #0xff000000ff000000
	WORD $0x6f04e51f // movi v31.2d, #0xff000000ff000000
	WORD $0x4ead1db9 // mov v25.16b, v13.16b
	WORD $0x14000027 // b .LBB63_13
	// .LBB63_11:
	WORD $0x4ea21c48 // mov v8.16b, v2.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0x4ea21c51 // mov v17.16b, v2.16b
	// .LBB63_12:
	WORD $0xad42a9c9 // ldp q9, q10, [x14, #80]
	WORD $0x8b091969 // add x9, x11, x9, lsl #6
	WORD $0xad41b1cf // ldp q15, q12, [x14, #48]
	WORD $0xeb10001f // cmp x0, x16
	WORD $0x3dc01dcb // ldr q11, [x14, #112]
	WORD $0x3dc001ce // ldr q14, [x14]
	WORD $0x4f86914a // fmul v10.4s, v10.4s, v6.s[0]
	WORD $0x4f869129 // fmul v9.4s, v9.4s, v6.s[0]
	WORD $0x4f86918c // fmul v12.4s, v12.4s, v6.s[0]
	WORD $0x4f869166 // fmul v6.4s, v11.4s, v6.s[0]
	WORD $0xad40adcd // ldp q13, q11, [x14, #16]
	WORD $0x4e2dcd09 // fmla v9.4s, v8.4s, v13.4s
	WORD $0x4e2bccea // fmla v10.4s, v7.4s, v11.4s
	WORD $0x4e3ce787 // fcmeq v7.4s, v28.4s, v28.4s
	WORD $0x4e2fce26 // fmla v6.4s, v17.4s, v15.4s
	WORD $0x4e2ecc4c // fmla v12.4s, v2.4s, v14.4s
	WORD $0x4e3ee7c2 // fcmeq v2.4s, v30.4s, v30.4s
	WORD $0x4e3de7b1 // fcmeq v17.4s, v29.4s, v29.4s
	WORD $0x4e3fe7ed // fcmeq v13.4s, v31.4s, v31.4s
	WORD $0x6eaae7c8 // fcmgt v8.4s, v30.4s, v10.4s
	WORD $0x6ea9e78b // fcmgt v11.4s, v28.4s, v9.4s
	WORD $0x6eace7ae // fcmgt v14.4s, v29.4s, v12.4s
	WORD $0x6ea6e7ef // fcmgt v15.4s, v31.4s, v6.4s
	WORD $0xad00252c // stp q12, q9, [x9]
	WORD $0xad01192a // stp q10, q6, [x9, #32]
	WORD $0xaa0003e9 // mov x9, x0
	WORD $0x4e6b1ce7 // bic v7.16b, v7.16b, v11.16b
	WORD $0x4e681c42 // bic v2.16b, v2.16b, v8.16b
	WORD $0x4e6f1da8 // bic v8.16b, v13.16b, v15.16b
	WORD $0x4e6e1e31 // bic v17.16b, v17.16b, v14.16b
	WORD $0x6ea21d5e // bit v30.16b, v10.16b, v2.16b
	WORD $0x6ea71d3c // bit v28.16b, v9.16b, v7.16b
	WORD $0x6eb11d9d // bit v29.16b, v12.16b, v17.16b
	WORD $0x6ea81cdf // bit v31.16b, v6.16b, v8.16b
	WORD $0x54ffada0 // b.eq .LBB63_2
	// .LBB63_13:
	WORD $0xb8a97881 // ldrsw x1, [x4, x9, lsl #2]
	WORD $0x91000520 // add x0, x9, #1
	WORD $0xd37df025 // lsl x5, x1, #3
	WORD $0xb8a07881 // ldrsw x1, [x4, x0, lsl #2]
	WORD $0x8b050182 // add x2, x12, x5
	WORD $0xd37df021 // lsl x1, x1, #3
	WORD $0x910040a5 // add x5, x5, #16
	WORD $0x4d40c842 // ld1r { v2.4s }, [x2]
	WORD $0xbd400846 // ldr s6, [x2, #8]
	WORD $0xeb0100bf // cmp x5, x1
	WORD $0x54fffa0a // b.ge .LBB63_11
	WORD $0x4ea21c48 // mov v8.16b, v2.16b
	WORD $0x4ea21c47 // mov v7.16b, v2.16b
	WORD $0x8b010181 // add x1, x12, x1
	WORD $0x4ea21c51 // mov v17.16b, v2.16b
	WORD $0x91004042 // add x2, x2, #16
	// .LBB63_15:
	WORD $0x91002045 // add x5, x2, #8
	WORD $0x4ddfc849 // ld1r { v9.4s }, [x2], #4
	WORD $0xb9800042 // ldrsw x2, [x2]
	WORD $0xeb0100bf // cmp x5, x1
	WORD $0x8b021962 // add x2, x11, x2, lsl #6
	WORD $0xad412c4a // ldp q10, q11, [x2, #32]
	WORD $0xad40344c // ldp q12, q13, [x2]
	WORD $0xaa0503e2 // mov x2, x5
	WORD $0x4e29cd71 // fmla v17.4s, v11.4s, v9.4s
	WORD $0x4e29cd47 // fmla v7.4s, v10.4s, v9.4s
	WORD $0x4e29cda8 // fmla v8.4s, v13.4s, v9.4s
	WORD $0x4e29cd82 // fmla v2.4s, v12.4s, v9.4s
	WORD $0x54fffe83 // b.lo .LBB63_15
	WORD $0x17ffffc0 // b .LBB63_12
	// .LBB63_16:
	WORD $0xf94027e9 // ldr x9, [sp, #72]
	WORD $0xb5ffaa49 // cbnz x9, .LBB63_3
	WORD $0x17fffdd0 // b .LBB63_4
	// .LBB63_17:
	WORD $0xad00c3f8 // stp q24, q16, [sp, #16]
	WORD $0x6f00e418 // movi v24.2d, #0000000000000000
	WORD $0x6f00e409 // movi v9.2d, #0000000000000000
	WORD $0x6f00e40a // movi v10.2d, #0000000000000000
	WORD $0x6f00e40b // movi v11.2d, #0000000000000000
	WORD $0x8b0a1969 // add x9, x11, x10, lsl #6
	WORD $0x4ead1db9 // mov v25.16b, v13.16b
	WORD $0xcb0a020a // sub x10, x16, x10
	WORD $0x3d800fe4 // str q4, [sp, #48]
	WORD $0xaa0a03f0 // mov x16, x10
	WORD $0xaa0903e0 // mov x0, x9
	WORD $0xad03d7e5 // stp q5, q21, [sp, #112]
	WORD $0xad04efe3 // stp q3, q27, [sp, #144]
	WORD $0xad05cbfa // stp q26, q18, [sp, #176]
	// .LBB63_18:
	WORD $0xad401c06 // ldp q6, q7, [x0]
	WORD $0x4e040c4c // dup v12.4s, w2
	WORD $0xad410811 // ldp q17, q2, [x0, #32]
	WORD $0x4eb61ec8 // mov v8.16b, v22.16b
	WORD $0x3dc02be3 // ldr q3, [sp, #160]
	WORD $0x3dc01ffb // ldr q27, [sp, #112]
	WORD $0xf1000610 // subs x16, x16, #1
	WORD $0x4ebdd4c6 // fsub v6.4s, v6.4s, v29.4s
	WORD $0x4ebcd4e7 // fsub v7.4s, v7.4s, v28.4s
	WORD $0x4ebed631 // fsub v17.4s, v17.4s, v30.4s
	WORD $0x4ebfd442 // fsub v2.4s, v2.4s, v31.4s
	WORD $0x6ea6e58d // fcmgt v13.4s, v12.4s, v6.4s
	WORD $0x6ea7e58f // fcmgt v15.4s, v12.4s, v7.4s
	WORD $0x6eb1e585 // fcmgt v5.4s, v12.4s, v17.4s
	WORD $0x6ea2e58e // fcmgt v14.4s, v12.4s, v2.4s
	WORD $0x6ead1d86 // bit v6.16b, v12.16b, v13.16b
	WORD $0x6eaf1d87 // bit v7.16b, v12.16b, v15.16b
	WORD $0x6e711d85 // bsl v5.16b, v12.16b, v17.16b
	WORD $0x6eae1d82 // bit v2.16b, v12.16b, v14.16b
	WORD $0x6eb9e4d1 // fcmgt v17.4s, v6.4s, v25.4s
	WORD $0x6eb9e4ed // fcmgt v13.4s, v7.4s, v25.4s
	WORD $0x6eb9e4a4 // fcmgt v4.4s, v5.4s, v25.4s
	WORD $0x6eb9e44c // fcmgt v12.4s, v2.4s, v25.4s
	WORD $0x4eb11e2f // mov v15.16b, v17.16b
	WORD $0x4ead1dae // mov v14.16b, v13.16b
	WORD $0x4eb31e71 // mov v17.16b, v19.16b
	WORD $0x4ea41c8d // mov v13.16b, v4.16b
	WORD $0x6e621f2c // bsl v12.16b, v25.16b, v2.16b
	WORD $0x4eb31e62 // mov v2.16b, v19.16b
	WORD $0x6e661f2f // bsl v15.16b, v25.16b, v6.16b
	WORD $0x6e671f2e // bsl v14.16b, v25.16b, v7.16b
	WORD $0x4eb31e66 // mov v6.16b, v19.16b
	WORD $0x6e651f2d // bsl v13.16b, v25.16b, v5.16b
	WORD $0x4eb31e67 // mov v7.16b, v19.16b
	WORD $0x4e2ccc71 // fmla v17.4s, v3.4s, v12.4s
	WORD $0x4e2fcc62 // fmla v2.4s, v3.4s, v15.4s
	WORD $0x4e2ecc66 // fmla v6.4s, v3.4s, v14.4s
	WORD $0x4e2dcc67 // fmla v7.4s, v3.4s, v13.4s
	WORD $0x4e36d624 // fadd v4.4s, v17.4s, v22.4s
	WORD $0x4f375631 // shl v17.4s, v17.4s, #23
	WORD $0x4e36d445 // fadd v5.4s, v2.4s, v22.4s
	WORD $0x4e36d4c3 // fadd v3.4s, v6.4s, v22.4s
	WORD $0x4f375442 // shl v2.4s, v2.4s, #23
	WORD $0x4e36d4f0 // fadd v16.4s, v7.4s, v22.4s
	WORD $0x4f3754c6 // shl v6.4s, v6.4s, #23
	WORD $0x4f3754e7 // shl v7.4s, v7.4s, #23
	WORD $0x4e24ce4c // fmla v12.4s, v18.4s, v4.4s
	WORD $0x4e25ce4f // fmla v15.4s, v18.4s, v5.4s
	WORD $0x4e23ce4e // fmla v14.4s, v18.4s, v3.4s
	WORD $0x4e30ce4d // fmla v13.4s, v18.4s, v16.4s
	WORD $0x4eb41e92 // mov v18.16b, v20.16b
	WORD $0x4e24cf4c // fmla v12.4s, v26.4s, v4.4s
	WORD $0x4eb51ea4 // mov v4.16b, v21.16b
	WORD $0x4e25cf4f // fmla v15.4s, v26.4s, v5.4s
	WORD $0x4e23cf4e // fmla v14.4s, v26.4s, v3.4s
	WORD $0x4eb51ea3 // mov v3.16b, v21.16b
	WORD $0x4e30cf4d // fmla v13.4s, v26.4s, v16.4s
	WORD $0x4eb51ea5 // mov v5.16b, v21.16b
	WORD $0x4eb51eb0 // mov v16.16b, v21.16b
	WORD $0x4e2ccee4 // fmla v4.4s, v23.4s, v12.4s
	WORD $0x4eb41e9a // mov v26.16b, v20.16b
	WORD $0x4eb71ef5 // mov v21.16b, v23.16b
	WORD $0x4e2fcee3 // fmla v3.4s, v23.4s, v15.4s
	WORD $0x4e2ecee5 // fmla v5.4s, v23.4s, v14.4s
	WORD $0x6e2fddf6 // fmul v22.4s, v15.4s, v15.4s
	WORD $0x4e2dcef0 // fmla v16.4s, v23.4s, v13.4s
	WORD $0x4eb31e77 // mov v23.16b, v19.16b
	WORD $0x4eb41e93 // mov v19.16b, v20.16b
	WORD $0x4e24cd94 // fmla v20.4s, v12.4s, v4.4s
	WORD $0x4ebb1f64 // mov v4.16b, v27.16b
	WORD $0x4e23cdf2 // fmla v18.4s, v15.4s, v3.4s
	WORD $0x4eba1f43 // mov v3.16b, v26.16b
	WORD $0x4e25cdd3 // fmla v19.4s, v14.4s, v5.4s
	WORD $0x4ebb1f65 // mov v5.16b, v27.16b
	WORD $0x4e30cda3 // fmla v3.4s, v13.4s, v16.4s
	WORD $0x4ebb1f70 // mov v16.16b, v27.16b
	WORD $0x4e32cde4 // fmla v4.4s, v15.4s, v18.4s
	WORD $0x4ebb1f72 // mov v18.16b, v27.16b
	WORD $0x4e34cd85 // fmla v5.4s, v12.4s, v20.4s
	WORD $0x4e33cdd0 // fmla v16.4s, v14.4s, v19.4s
	WORD $0x3dc027f3 // ldr q19, [sp, #144]
	WORD $0x4e23cdb2 // fmla v18.4s, v13.4s, v3.4s
	WORD $0x4eb31e7b // mov v27.16b, v19.16b
	WORD $0x4eb31e63 // mov v3.16b, v19.16b
	WORD $0x4eb31e74 // mov v20.16b, v19.16b
	WORD $0x4e24cdf3 // fmla v19.4s, v15.4s, v4.4s
	WORD $0x4f0167e4 // movi v4.4s, #63, lsl #24
	WORD $0x4e25cd9b // fmla v27.4s, v12.4s, v5.4s
	WORD $0x4f0167e5 // movi v5.4s, #63, lsl #24
	WORD $0x4e32cda3 // fmla v3.4s, v13.4s, v18.4s
	WORD $0x4f0167f2 // movi v18.4s, #63, lsl #24
	WORD $0x4e30cdd4 // fmla v20.4s, v14.4s, v16.4s
	WORD $0x4f0167f0 // movi v16.4s, #63, lsl #24
	WORD $0x4e33cde5 // fmla v5.4s, v15.4s, v19.4s
	WORD $0x6e2eddd3 // fmul v19.4s, v14.4s, v14.4s
	WORD $0x4e23cdb2 // fmla v18.4s, v13.4s, v3.4s
	WORD $0x6e2ddda3 // fmul v3.4s, v13.4s, v13.4s
	WORD $0x4e34cdc4 // fmla v4.4s, v14.4s, v20.4s
	WORD $0x6e2cdd94 // fmul v20.4s, v12.4s, v12.4s
	WORD $0x4e3bcd90 // fmla v16.4s, v12.4s, v27.4s
	WORD $0x4e36ccaf // fmla v15.4s, v5.4s, v22.4s
	WORD $0x4ea81d16 // mov v22.16b, v8.16b
	WORD $0x4e23ce4d // fmla v13.4s, v18.4s, v3.4s
	WORD $0x4f03f603 // fmov v3.4s, #1.00000000
	WORD $0x4e33cc8e // fmla v14.4s, v4.4s, v19.4s
	WORD $0x4e34ce0c // fmla v12.4s, v16.4s, v20.4s
	WORD $0x4eba1f54 // mov v20.16b, v26.16b
	WORD $0x4eb71ef3 // mov v19.16b, v23.16b
	WORD $0x4eb51eb7 // mov v23.16b, v21.16b
	WORD $0xad45cbfa // ldp q26, q18, [sp, #176]
	WORD $0x3dc023f5 // ldr q21, [sp, #128]
	WORD $0x4e23d5e3 // fadd v3.4s, v15.4s, v3.4s
	WORD $0x4f03f60f // fmov v15.4s, #1.00000000
	WORD $0x4e2fd5c4 // fadd v4.4s, v14.4s, v15.4s
	WORD $0x4e2fd5a5 // fadd v5.4s, v13.4s, v15.4s
	WORD $0x4e2fd590 // fadd v16.4s, v12.4s, v15.4s
	WORD $0x4ea38442 // add v2.4s, v2.4s, v3.4s
	WORD $0x4eb08623 // add v3.4s, v17.4s, v16.4s
	WORD $0x4ea584e5 // add v5.4s, v7.4s, v5.4s
	WORD $0x4ea484c4 // add v4.4s, v6.4s, v4.4s
	WORD $0x4e22d529 // fadd v9.4s, v9.4s, v2.4s
	WORD $0x4e24d718 // fadd v24.4s, v24.4s, v4.4s
	WORD $0x4e25d54a // fadd v10.4s, v10.4s, v5.4s
	WORD $0x4e23d56b // fadd v11.4s, v11.4s, v3.4s
	WORD $0xad001002 // stp q2, q4, [x0]
	WORD $0xad010c05 // stp q5, q3, [x0, #32]
	WORD $0x91010000 // add x0, x0, #64
	WORD $0x54fff021 // b.ne .LBB63_18
	WORD $0x3dc00fe2 // ldr q2, [sp, #48]
	WORD $0x6f00e415 // movi v21.2d, #0000000000000000
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	WORD $0x6f00e411 // movi v17.2d, #0000000000000000
	WORD $0x6f00e412 // movi v18.2d, #0000000000000000
	WORD $0xaa0a03f0 // mov x16, x10
	WORD $0x6e29dc43 // fmul v3.4s, v2.4s, v9.4s
	WORD $0x3dc00be2 // ldr q2, [sp, #32]
	WORD $0x6f00e413 // movi v19.2d, #0000000000000000
	WORD $0x6f00e416 // movi v22.2d, #0000000000000000
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0xaa0903e0 // mov x0, x9
	WORD $0x6e38dc42 // fmul v2.4s, v2.4s, v24.4s
	WORD $0x6f00e418 // movi v24.2d, #0000000000000000
	WORD $0x6f00e419 // movi v25.2d, #0000000000000000
	WORD $0x6f00e41a // movi v26.2d, #0000000000000000
	WORD $0x6f00e41b // movi v27.2d, #0000000000000000
	WORD $0x6f00e41c // movi v28.2d, #0000000000000000
	WORD $0x4f026407 // movi v7.4s, #64, lsl #24
	WORD $0xad058fe2 // stp q2, q3, [sp, #176]
	WORD $0x3dc007e2 // ldr q2, [sp, #16]
	WORD $0x6e2adc50 // fmul v16.4s, v2.4s, v10.4s
	WORD $0x3dc01be2 // ldr q2, [sp, #96]
	WORD $0x6e2bdc54 // fmul v20.4s, v2.4s, v11.4s
	// .LBB63_20:
	WORD $0xad411003 // ldp q3, q4, [x0, #32]
	WORD $0xf1000610 // subs x16, x16, #1
	WORD $0xad40201f // ldp q31, q8, [x0]
	WORD $0x3dc033e5 // ldr q5, [sp, #192]
	WORD $0x4e2fe489 // fcmeq v9.4s, v4.4s, v15.4s
	WORD $0x4e2fe462 // fcmeq v2.4s, v3.4s, v15.4s
	WORD $0x4e2fe7fd // fcmeq v29.4s, v31.4s, v15.4s
	WORD $0x4e2fe51e // fcmeq v30.4s, v8.4s, v15.4s
	WORD $0x4e791d2b // bic v11.16b, v9.16b, v25.16b
	WORD $0x4e781c4a // bic v10.16b, v2.16b, v24.16b
	WORD $0x4eb91d39 // orr v25.16b, v9.16b, v25.16b
	WORD $0x4e761fac // bic v12.16b, v29.16b, v22.16b
	WORD $0x4e771fcd // bic v13.16b, v30.16b, v23.16b
	WORD $0x4eb81c58 // orr v24.16b, v2.16b, v24.16b
	WORD $0x4eb71fd7 // orr v23.16b, v30.16b, v23.16b
	WORD $0x4eb61fb6 // orr v22.16b, v29.16b, v22.16b
	WORD $0x4e6b1c84 // bic v4.16b, v4.16b, v11.16b
	WORD $0x4e6a1c63 // bic v3.16b, v3.16b, v10.16b
	WORD $0x4e6c1fff // bic v31.16b, v31.16b, v12.16b
	WORD $0x4e6d1d08 // bic v8.16b, v8.16b, v13.16b
	WORD $0x4ea61d8f // orr v15.16b, v12.16b, v6.16b
	WORD $0x4e271d89 // and v9.16b, v12.16b, v7.16b
	WORD $0x4e24d79c // fadd v28.4s, v28.4s, v4.4s
	WORD $0x4e23d77b // fadd v27.4s, v27.4s, v3.4s
	WORD $0x4eb21d44 // orr v4.16b, v10.16b, v18.16b
	WORD $0x4e3fd75a // fadd v26.4s, v26.4s, v31.4s
	WORD $0x4e28d6b5 // fadd v21.4s, v21.4s, v8.4s
	WORD $0x4eb31d68 // orr v8.16b, v11.16b, v19.16b
	WORD $0x4e271d4a // and v10.16b, v10.16b, v7.16b
	WORD $0x4e271d6b // and v11.16b, v11.16b, v7.16b
	WORD $0x6eb4e79f // fcmgt v31.4s, v28.4s, v20.4s
	WORD $0x6eb0e763 // fcmgt v3.4s, v27.4s, v16.4s
	WORD $0x6ea5e74e // fcmgt v14.4s, v26.4s, v5.4s
	WORD $0x3dc02fe5 // ldr q5, [sp, #176]
	WORD $0x6ea5e6a5 // fcmgt v5.4s, v21.4s, v5.4s
	WORD $0x4e681fff // bic v31.16b, v31.16b, v8.16b
	WORD $0x4e641c63 // bic v3.16b, v3.16b, v4.16b
	WORD $0x4eb11da4 // orr v4.16b, v13.16b, v17.16b
	WORD $0x4e6f1dc8 // bic v8.16b, v14.16b, v15.16b
	WORD $0x4f03f60f // fmov v15.4s, #1.00000000
	WORD $0x4e271dad // and v13.16b, v13.16b, v7.16b
	WORD $0x4e641ca4 // bic v4.16b, v5.16b, v4.16b
	WORD $0x4eb31ff3 // orr v19.16b, v31.16b, v19.16b
	WORD $0x4eb21c72 // orr v18.16b, v3.16b, v18.16b
	WORD $0x4ea61d06 // orr v6.16b, v8.16b, v6.16b
	WORD $0x4e2f1c65 // and v5.16b, v3.16b, v15.16b
	WORD $0x4e2f1fee // and v14.16b, v31.16b, v15.16b
	WORD $0x4e2f1d0c // and v12.16b, v8.16b, v15.16b
	WORD $0x4eb11c91 // orr v17.16b, v4.16b, v17.16b
	WORD $0x4eaa1ca5 // orr v5.16b, v5.16b, v10.16b
	WORD $0x4e2f1c8a // and v10.16b, v4.16b, v15.16b
	WORD $0x4eab1dc2 // orr v2.16b, v14.16b, v11.16b
	WORD $0x4ea91d9d // orr v29.16b, v12.16b, v9.16b
	WORD $0x4ead1d43 // orr v3.16b, v10.16b, v13.16b
	WORD $0xad010805 // stp q5, q2, [x0, #32]
	WORD $0xac820c1d // stp q29, q3, [x0], #64
	WORD $0x54fff901 // b.ne .LBB63_20
	WORD $0x4f02641e // movi v30.4s, #64, lsl #24
	WORD $0x6e205ac2 // mvn v2.16b, v22.16b
	WORD $0x6e205ae5 // mvn v5.16b, v23.16b
	WORD $0x6e205b07 // mvn v7.16b, v24.16b
	WORD $0x6e205b30 // mvn v16.16b, v25.16b
	WORD $0x4e661de6 // bic v6.16b, v15.16b, v6.16b
	WORD $0x4e711df1 // bic v17.16b, v15.16b, v17.16b
	WORD $0x4e721df2 // bic v18.16b, v15.16b, v18.16b
	WORD $0x4e731df3 // bic v19.16b, v15.16b, v19.16b
	// .LBB63_22:
	WORD $0x9e670143 // fmov d3, x10
	WORD $0x9e670024 // fmov d4, x1
	WORD $0xf100054a // subs x10, x10, #1
	WORD $0xad405d36 // ldp q22, q23, [x9]
	WORD $0x6ee48c63 // cmeq v3.2d, v3.2d, v4.2d
	WORD $0xad415124 // ldp q4, q20, [x9, #32]
	WORD $0x4e3ee6da // fcmeq v26.4s, v22.4s, v30.4s
	WORD $0x4e3ee6fc // fcmeq v28.4s, v23.4s, v30.4s
	WORD $0x4e080463 // dup v3.2d, v3.d[0]
	WORD $0x4e3ee495 // fcmeq v21.4s, v4.4s, v30.4s
	WORD $0x4e3ee698 // fcmeq v24.4s, v20.4s, v30.4s
	WORD $0x4e271c79 // and v25.16b, v3.16b, v7.16b
	WORD $0x4e221c7d // and v29.16b, v3.16b, v2.16b
	WORD $0x4e301c7b // and v27.16b, v3.16b, v16.16b
	WORD $0x4e251c63 // and v3.16b, v3.16b, v5.16b
	WORD $0x4eb91eb5 // orr v21.16b, v21.16b, v25.16b
	WORD $0x4ebd1f59 // orr v25.16b, v26.16b, v29.16b
	WORD $0x4ebb1f18 // orr v24.16b, v24.16b, v27.16b
	WORD $0x4ea31f83 // orr v3.16b, v28.16b, v3.16b
	WORD $0x6eb51e44 // bit v4.16b, v18.16b, v21.16b
	WORD $0x4eb91f35 // mov v21.16b, v25.16b
	WORD $0x6eb81e74 // bit v20.16b, v19.16b, v24.16b
	WORD $0x6e771e23 // bsl v3.16b, v17.16b, v23.16b
	WORD $0x6e761cd5 // bsl v21.16b, v6.16b, v22.16b
	WORD $0xad015124 // stp q4, q20, [x9, #32]
	WORD $0xac820d35 // stp q21, q3, [x9], #64
	WORD $0x54fffcc1 // b.ne .LBB63_22
	WORD $0x17fffccc // b .LBB63_4
	// .LBB63_23:
	WORD $0xa9564ff4 // ldp x20, x19, [sp, #352]
	WORD $0xf9408bfd // ldr x29, [sp, #272]
	WORD $0xa95557f6 // ldp x22, x21, [sp, #336]
	WORD $0xa9545ff8 // ldp x24, x23, [sp, #320]
	WORD $0xa95367fa // ldp x26, x25, [sp, #304]
	WORD $0xa9526ffe // ldp x30, x27, [sp, #288]
	WORD $0x6d5023e9 // ldp d9, d8, [sp, #256]
	WORD $0x6d4f2beb // ldp d11, d10, [sp, #240]
	WORD $0x6d4e33ed // ldp d13, d12, [sp, #224]
	WORD $0x6d4d3bef // ldp d15, d14, [sp, #208]
	WORD $0x9105c3ff // add sp, sp, #368
	WORD $0xd65f03c0 // ret

	// tabulate:
	WORD $0xd10243ff // sub sp, sp, #144
	WORD $0xfd001be8 // str d8, [sp, #48]
	WORD $0xf9001ffd // str x29, [sp, #56]
	WORD $0xa9046ffe // stp x30, x27, [sp, #64]
	WORD $0xa90567fa // stp x26, x25, [sp, #80]
	WORD $0xa9065ff8 // stp x24, x23, [sp, #96]
	WORD $0xa90757f6 // stp x22, x21, [sp, #112]
	WORD $0xa9084ff4 // stp x20, x19, [sp, #128]
	WORD $0xa9453008 // ldp x8, x12, [x0, #80]
	WORD $0xf9401409 // ldr x9, [x0, #40]
	WORD $0xa940a810 // ldp x16, x10, [x0, #8]
	WORD $0xa9462c0d // ldp x13, x11, [x0, #96]
	WORD $0xf1002111 // subs x17, x8, #8
	WORD $0x5400050a // b.ge .LBB64_9
	WORD $0xf100053f // cmp x9, #1
	WORD $0x540019cb // b.lt .LBB64_22
	WORD $0x9b0c7d0f // mul x15, x8, x12
	WORD $0xd37ef58c // lsl x12, x12, #2
	WORD $0xd37ef511 // lsl x17, x8, #2
	WORD $0xd37ef5ad // lsl x13, x13, #2
	WORD $0xaa1f03ee // mov x14, xzr
	WORD $0xaa1f03e1 // mov x1, xzr
	WORD $0xd37ef5ef // lsl x15, x15, #2
	WORD $0x14000007 // b .LBB64_4
	// .LBB64_3:
	WORD $0x91000421 // add x1, x1, #1
	WORD $0x8b0f0210 // add x16, x16, x15
	WORD $0x8b11014a // add x10, x10, x17
	WORD $0xeb09003f // cmp x1, x9
	WORD $0x910011ce // add x14, x14, #4
	WORD $0x54001800 // b.eq .LBB64_22
	// .LBB64_4:
	WORD $0xf100051f // cmp x8, #1
	WORD $0x54ffff2b // b.lt .LBB64_3
	WORD $0xf9401803 // ldr x3, [x0, #48]
	WORD $0xaa1f03e2 // mov x2, xzr
	WORD $0xaa0a03e4 // mov x4, x10
	WORD $0xaa1003e5 // mov x5, x16
	WORD $0x9b0e2c63 // madd x3, x3, x14, x11
	// .LBB64_6:
	WORD $0xaa1f03e6 // mov x6, xzr
	WORD $0xaa0503e7 // mov x7, x5
	// .LBB64_7:
	WORD $0xbc667880 // ldr s0, [x4, x6, lsl #2]
	WORD $0xbc267860 // str s0, [x3, x6, lsl #2]
	WORD $0x910004c6 // add x6, x6, #1
	WORD $0xeb06011f // cmp x8, x6
	WORD $0xbd0000e0 // str s0, [x7]
	WORD $0x8b0c00e7 // add x7, x7, x12
	WORD $0x54ffff41 // b.ne .LBB64_7
	WORD $0x91000442 // add x2, x2, #1
	WORD $0x910010a5 // add x5, x5, #4
	WORD $0x8b0d0084 // add x4, x4, x13
	WORD $0xeb08005f // cmp x2, x8
	WORD $0x8b0c0063 // add x3, x3, x12
	WORD $0x54fffe41 // b.ne .LBB64_6
	WORD $0x17ffffe4 // b .LBB64_3
	// .LBB64_9:
	WORD $0xf9000fe9 // str x9, [sp, #24]
	WORD $0x9b087d29 // mul x9, x9, x8
	WORD $0xd37ef5ae // lsl x14, x13, #2
	WORD $0xd37ef58f // lsl x15, x12, #2
	WORD $0xa900afe0 // stp x0, x11, [sp, #8]
	WORD $0xf100053f // cmp x9, #1
	WORD $0x54000dab // b.lt .LBB64_14
	WORD $0x8b0d05a7 // add x7, x13, x13, lsl #1
	WORD $0x8b0c0597 // add x23, x12, x12, lsl #1
	WORD $0x8b0d01c5 // add x5, x14, x13
	WORD $0xd37be9b8 // lsl x24, x13, #5
	WORD $0x8b0c01f4 // add x20, x15, x12
	WORD $0xd37be99a // lsl x26, x12, #5
	WORD $0xd37df1a3 // lsl x3, x13, #3
	WORD $0xd37ceda4 // lsl x4, x13, #4
	WORD $0xd37ef4a5 // lsl x5, x5, #2
	WORD $0xd37ef4e6 // lsl x6, x7, #2
	WORD $0xd37df0e7 // lsl x7, x7, #3
	WORD $0xd37ced93 // lsl x19, x12, #4
	WORD $0xd37ef694 // lsl x20, x20, #2
	WORD $0xd37df195 // lsl x21, x12, #3
	WORD $0xd37df2f6 // lsl x22, x23, #3
	WORD $0xd37ef6f7 // lsl x23, x23, #2
	WORD $0xaa1f03e2 // mov x2, xzr
	WORD $0xd100212b // sub x11, x9, #8
	WORD $0xcb0e0319 // sub x25, x24, x14
	WORD $0xcb0f035a // sub x26, x26, x15
	WORD $0xa90227eb // stp x11, x9, [sp, #32]
	// .LBB64_11:
	WORD $0xaa0203f8 // mov x24, x2
	WORD $0x91002042 // add x2, x2, #8
	WORD $0xaa1f03fe // mov x30, xzr
	WORD $0xeb09005f // cmp x2, x9
	WORD $0xf94013e9 // ldr x9, [sp, #32]
	WORD $0x9a98c138 // csel x24, x9, x24, gt
	WORD $0x9b0c7f1b // mul x27, x24, x12
	WORD $0x8b18095d // add x29, x10, x24, lsl #2
	WORD $0x8b1b0a1b // add x27, x16, x27, lsl #2
	// .LBB64_12:
	WORD $0xaa1e03f8 // mov x24, x30
	WORD $0x910023de // add x30, x30, #8
	WORD $0xeb0803df // cmp x30, x8
	WORD $0x9a98c238 // csel x24, x17, x24, gt
	WORD $0x9b0d7f0b // mul x11, x24, x13
	WORD $0x8b0b0bab // add x11, x29, x11, lsl #2
	WORD $0x8b040160 // add x0, x11, x4
	WORD $0x8b0d0969 // add x9, x11, x13, lsl #2
	WORD $0x8b030161 // add x1, x11, x3
	WORD $0xad400806 // ldp q6, q2, [x0]
	WORD $0x8b050160 // add x0, x11, x5
	WORD $0xad400c07 // ldp q7, q3, [x0]
	WORD $0x8b070160 // add x0, x11, x7
	WORD $0xad400161 // ldp q1, q0, [x11]
	WORD $0xad401411 // ldp q17, q5, [x0]
	WORD $0x8b190160 // add x0, x11, x25
	WORD $0x8b06016b // add x11, x11, x6
	WORD $0xad404012 // ldp q18, q16, [x0]
	WORD $0xad401034 // ldp q20, q4, [x1]
	WORD $0x4e8738d8 // zip1 v24.4s, v6.4s, v7.4s
	WORD $0xad405576 // ldp q22, q21, [x11]
	WORD $0x4e83385c // zip1 v28.4s, v2.4s, v3.4s
	WORD $0xad405d33 // ldp q19, q23, [x9]
	WORD $0x4e923a39 // zip1 v25.4s, v17.4s, v18.4s
	WORD $0x4e9038bd // zip1 v29.4s, v5.4s, v16.4s
	WORD $0x4e8778c6 // zip2 v6.4s, v6.4s, v7.4s
	WORD $0x4e837842 // zip2 v2.4s, v2.4s, v3.4s
	WORD $0x4e963a9a // zip1 v26.4s, v20.4s, v22.4s
	WORD $0x4e95389f // zip1 v31.4s, v4.4s, v21.4s
	WORD $0x4e967a94 // zip2 v20.4s, v20.4s, v22.4s
	WORD $0x4e93383b // zip1 v27.4s, v1.4s, v19.4s
	WORD $0x4e97381e // zip1 v30.4s, v0.4s, v23.4s
	WORD $0x4e937821 // zip2 v1.4s, v1.4s, v19.4s
	WORD $0x4e977800 // zip2 v0.4s, v0.4s, v23.4s
	WORD $0x4ed97b08 // zip2 v8.2d, v24.2d, v25.2d
	WORD $0x6e180738 // mov v24.d[1], v25.d[0]
	WORD $0x4e927a27 // zip2 v7.4s, v17.4s, v18.4s
	WORD $0x4e9078a3 // zip2 v3.4s, v5.4s, v16.4s
	WORD $0x4e957884 // zip2 v4.4s, v4.4s, v21.4s
	WORD $0x4ea61cc5 // mov v5.16b, v6.16b
	WORD $0x4ea21c51 // mov v17.16b, v2.16b
	WORD $0x8b180b69 // add x9, x27, x24, lsl #2
	WORD $0x4eda7b79 // zip2 v25.2d, v27.2d, v26.2d
	WORD $0x6e18075b // mov v27.d[1], v26.d[0]
	WORD $0x4edd7b9a // zip2 v26.2d, v28.2d, v29.2d
	WORD $0x6e1807bc // mov v28.d[1], v29.d[0]
	WORD $0x4ebe1fdd // mov v29.16b, v30.16b
	WORD $0x4ea11c30 // mov v16.16b, v1.16b
	WORD $0x4ea01c12 // mov v18.16b, v0.16b
	WORD $0x4edf7bde // zip2 v30.2d, v30.2d, v31.2d
	WORD $0x6e1804e5 // mov v5.d[1], v7.d[0]
	WORD $0x8b13012b // add x11, x9, x19
	WORD $0x8b0c0920 // add x0, x9, x12, lsl #2
	WORD $0x6e180471 // mov v17.d[1], v3.d[0]
	WORD $0x6e1807fd // mov v29.d[1], v31.d[0]
	WORD $0x6e180690 // mov v16.d[1], v20.d[0]
	WORD $0xad00613b // stp q27, q24, [x9]
	WORD $0x6e180492 // mov v18.d[1], v4.d[0]
	WORD $0x4ec778c6 // zip2 v6.2d, v6.2d, v7.2d
	WORD $0x4ed47821 // zip2 v1.2d, v1.2d, v20.2d
	WORD $0x4ec37842 // zip2 v2.2d, v2.2d, v3.2d
	WORD $0x4ec47800 // zip2 v0.2d, v0.2d, v4.2d
	WORD $0xad00717d // stp q29, q28, [x11]
	WORD $0x8b14012b // add x11, x9, x20
	WORD $0xad002019 // stp q25, q8, [x0]
	WORD $0xad00697e // stp q30, q26, [x11]
	WORD $0x8b15012b // add x11, x9, x21
	WORD $0xad001570 // stp q16, q5, [x11]
	WORD $0x8b16012b // add x11, x9, x22
	WORD $0xad004572 // stp q18, q17, [x11]
	WORD $0x8b17012b // add x11, x9, x23
	WORD $0x8b1a0129 // add x9, x9, x26
	WORD $0xad001961 // stp q1, q6, [x11]
	WORD $0xad000920 // stp q0, q2, [x9]
	WORD $0x54fff6cb // b.lt .LBB64_12
	WORD $0xf94017e9 // ldr x9, [sp, #40]
	WORD $0xeb09005f // cmp x2, x9
	WORD $0x54fff54b // b.lt .LBB64_11
	// .LBB64_14:
	WORD $0xa94167fa // ldp x26, x25, [sp, #16]
	WORD $0xf94007e9 // ldr x9, [sp, #8]
	WORD $0xf100073f // cmp x25, #1
	WORD $0x5400064b // b.lt .LBB64_22
	WORD $0xf9401931 // ldr x17, [x9, #48]
	WORD $0xf100051f // cmp x8, #1
	WORD $0xd37ef500 // lsl x0, x8, #2
	WORD $0xaa1f03f0 // mov x16, xzr
	WORD $0x9a9fc502 // csinc x2, x8, xzr, gt
	WORD $0xaa1a03e3 // mov x3, x26
	WORD $0xd37ef621 // lsl x1, x17, #2
	WORD $0xaa0a03e4 // mov x4, x10
	WORD $0x14000006 // b .LBB64_17
	// .LBB64_16:
	WORD $0x91000610 // add x16, x16, #1
	WORD $0x8b000084 // add x4, x4, x0
	WORD $0x8b010063 // add x3, x3, x1
	WORD $0xeb19021f // cmp x16, x25
	WORD $0x54000480 // b.eq .LBB64_22
	// .LBB64_17:
	WORD $0x9b107e29 // mul x9, x17, x16
	WORD $0xaa1f03e5 // mov x5, xzr
	WORD $0xaa0303f3 // mov x19, x3
	WORD $0xaa0403f4 // mov x20, x4
	WORD $0x9b087e0b // mul x11, x16, x8
	WORD $0x8b090b46 // add x6, x26, x9, lsl #2
	WORD $0x8b0b0947 // add x7, x10, x11, lsl #2
	WORD $0x1400000c // b .LBB64_19
	// .LBB64_18:
	WORD $0x9b0d7ca9 // mul x9, x5, x13
	WORD $0x910004a5 // add x5, x5, #1
	WORD $0x8b0e0294 // add x20, x20, x14
	WORD $0xeb0200bf // cmp x5, x2
	WORD $0x8b0f0273 // add x19, x19, x15
	WORD $0x8b0908e9 // add x9, x7, x9, lsl #2
	WORD $0x8b000129 // add x9, x9, x0
	WORD $0xad7f0121 // ldp q1, q0, [x9, #-32]
	WORD $0x8b0002a9 // add x9, x21, x0
	WORD $0xad3f0121 // stp q1, q0, [x9, #-32]
	WORD $0x54fffd20 // b.eq .LBB64_16
	// .LBB64_19:
	WORD $0x9b0c7ca9 // mul x9, x5, x12
	WORD $0xf100211f // cmp x8, #8
	WORD $0x8b0908d5 // add x21, x6, x9, lsl #2
	WORD $0x8b110aa9 // add x9, x21, x17, lsl #2
	WORD $0xf9800130 // prfm pstl1keep, [x9]
	WORD $0xf9802130 // prfm pstl1keep, [x9, #64]
	WORD $0x54fffde0 // b.eq .LBB64_18
	WORD $0xaa1303f6 // mov x22, x19
	WORD $0xaa1403f7 // mov x23, x20
	WORD $0x52800118 // mov w24, #8
	// .LBB64_21:
	WORD $0xacc102e1 // ldp q1, q0, [x23], #32
	WORD $0x91002318 // add x24, x24, #8
	WORD $0xeb08031f // cmp x24, x8
	WORD $0xac8102c1 // stp q1, q0, [x22], #32
	WORD $0x54ffff8b // b.lt .LBB64_21
	WORD $0x17ffffe6 // b .LBB64_18
	// .LBB64_22:
	WORD $0xa9484ff4 // ldp x20, x19, [sp, #128]
	WORD $0xf9401ffd // ldr x29, [sp, #56]
	WORD $0xa94757f6 // ldp x22, x21, [sp, #112]
	WORD $0xfd401be8 // ldr d8, [sp, #48]
	WORD $0xa9465ff8 // ldp x24, x23, [sp, #96]
	WORD $0xa94567fa // ldp x26, x25, [sp, #80]
	WORD $0xa9446ffe // ldp x30, x27, [sp, #64]
	WORD $0x910243ff // add sp, sp, #144
	WORD $0xd65f03c0 // ret

	// look_up:
	WORD $0xd10383ff // sub sp, sp, #224
	WORD $0x6d0533ed // stp d13, d12, [sp, #80]
	WORD $0x6d062beb // stp d11, d10, [sp, #96]
	WORD $0x6d0723e9 // stp d9, d8, [sp, #112]
	WORD $0xa90803fd // stp x29, x0, [sp, #128]
	WORD $0xa9096ffe // stp x30, x27, [sp, #144]
	WORD $0xa90a67fa // stp x26, x25, [sp, #160]
	WORD $0xa90b5ff8 // stp x24, x23, [sp, #176]
	WORD $0xa90c57f6 // stp x22, x21, [sp, #192]
	WORD $0xa90d4ff4 // stp x20, x19, [sp, #208]
	WORD $0xa9458009 // ldp x9, x0, [x0, #88]
	WORD $0x91001d28 // add x8, x9, #7
	WORD $0xf100013f // cmp x9, #0
	WORD $0xf9000be9 // str x9, [sp, #16]
	WORD $0x9a894108 // csel x8, x8, x9, mi
	WORD $0xf100041f // cmp x0, #1
	WORD $0x540028eb // b.lt .LBB65_25
	WORD $0xf94047e9 // ldr x9, [sp, #136]
	WORD $0xf9400beb // ldr x11, [sp, #16]
	WORD $0x9343fd0f // asr x15, x8, #3
	WORD $0xaa1f03f3 // mov x19, xzr
	WORD $0xaa1f03f0 // mov x16, xzr
	WORD $0xf940292a // ldr x10, [x9, #80]
	WORD $0xd378ddf1 // lsl x17, x15, #8
	WORD $0xd37ae5e2 // lsl x2, x15, #6
	WORD $0xd379e1e4 // lsl x4, x15, #7
	WORD $0x9b0a7d6a // mul x10, x11, x10
	WORD $0xa942d12b // ldp x11, x20, [x9, #40]
	WORD $0xf9400929 // ldr x9, [x9, #16]
	WORD $0xcb0f1627 // sub x7, x17, x15, lsl #5
	WORD $0xd37ff96d // lsl x13, x11, #1
	WORD $0xf90027eb // str x11, [sp, #72]
	WORD $0xd37df161 // lsl x1, x11, #3
	WORD $0xf9000fe9 // str x9, [sp, #24]
	WORD $0x9100812b // add x11, x9, #32
	WORD $0x9b147d48 // mul x8, x10, x20
	WORD $0xd37ef54c // lsl x12, x10, #2
	WORD $0x8b0f05ea // add x10, x15, x15, lsl #1
	WORD $0x9acd0d8e // sdiv x14, x12, x13
	WORD $0x8b0f09ed // add x13, x15, x15, lsl #2
	WORD $0xd37be943 // lsl x3, x10, #5
	WORD $0xd37ae546 // lsl x6, x10, #6
	WORD $0xd37be9a5 // lsl x5, x13, #5
	WORD $0xaa1403ed // mov x13, x20
	WORD $0xd37ef508 // lsl x8, x8, #2
	WORD $0xa90053e8 // stp x8, x20, [sp]
	WORD $0x14000009 // b .LBB65_3
	// .LBB65_2:
	WORD $0xa94053e8 // ldp x8, x20, [sp]
	WORD $0xa94237f0 // ldp x16, x13, [sp, #32]
	WORD $0xa9434feb // ldp x11, x19, [sp, #48]
	WORD $0x8b1401ad // add x13, x13, x20
	WORD $0xeb00021f // cmp x16, x0
	WORD $0xcb140273 // sub x19, x19, x20
	WORD $0x8b08016b // add x11, x11, x8
	WORD $0x5400242a // b.ge .LBB65_25
	// .LBB65_3:
	WORD $0xeb0d001f // cmp x0, x13
	WORD $0x8b100291 // add x17, x20, x16
	WORD $0xaa1f03fa // mov x26, xzr
	WORD $0x9a8db008 // csel x8, x0, x13, lt
	WORD $0xeb00023f // cmp x17, x0
	WORD $0xa9034feb // stp x11, x19, [sp, #48]
	WORD $0x9a80b237 // csel x23, x17, x0, lt
	WORD $0xa9412be9 // ldp x9, x10, [sp, #16]
	WORD $0x9b0c2af8 // madd x24, x23, x12, x10
	WORD $0x8b13010a // add x10, x8, x19
	WORD $0xa90237f1 // stp x17, x13, [sp, #32]
	WORD $0xf100613f // cmp x9, #24
	WORD $0x540010ea // b.ge .LBB65_15
	// .LBB65_4:
	WORD $0xeb0f035f // cmp x26, x15
	WORD $0x54fffd4a // b.ge .LBB65_2
	WORD $0xf9400fe8 // ldr x8, [sp, #24]
	WORD $0x9b0c2208 // madd x8, x16, x12, x8
	WORD $0xf90023e8 // str x8, [sp, #64]
	WORD $0x14000004 // b .LBB65_7
	// .LBB65_6:
	WORD $0x9100075a // add x26, x26, #1
	WORD $0xeb0f035f // cmp x26, x15
	WORD $0x54fffc60 // b.eq .LBB65_2
	// .LBB65_7:
	WORD $0xf94027e8 // ldr x8, [sp, #72]
	WORD $0xf100051f // cmp x8, #1
	WORD $0x54ffff6b // b.lt .LBB65_6
	WORD $0xf94047e8 // ldr x8, [sp, #136]
	WORD $0xd37beb54 // lsl x20, x26, #5
	WORD $0xaa1f03ed // mov x13, xzr
	WORD $0xf940050b // ldr x11, [x8, #8]
	WORD $0xf9400d11 // ldr x17, [x8, #24]
	WORD $0xf94023e8 // ldr x8, [sp, #64]
	WORD $0x8b140173 // add x19, x11, x20
	WORD $0x8b14011b // add x27, x8, x20
	WORD $0x14000012 // b .LBB65_10
	// .LBB65_9:
	WORD $0x8b0203ab // add x11, x29, x2
	WORD $0xad0053b6 // stp q22, q20, [x29]
	WORD $0x910021ad // add x13, x13, #8
	WORD $0xad005fd5 // stp q21, q23, [x30]
	WORD $0xeb0101bf // cmp x13, x1
	WORD $0xad004d72 // stp q18, q19, [x11]
	WORD $0x8b0303ab // add x11, x29, x3
	WORD $0xad004570 // stp q16, q17, [x11]
	WORD $0x8b0403ab // add x11, x29, x4
	WORD $0xad001d66 // stp q6, q7, [x11]
	WORD $0x8b0503ab // add x11, x29, x5
	WORD $0xad001563 // stp q3, q5, [x11]
	WORD $0x8b0603ab // add x11, x29, x6
	WORD $0xad001162 // stp q2, q4, [x11]
	WORD $0x8b0703ab // add x11, x29, x7
	WORD $0xad000161 // stp q1, q0, [x11]
	WORD $0x54fffc2a // b.ge .LBB65_6
	// .LBB65_10:
	WORD $0x9b0f7dab // mul x11, x13, x15
	WORD $0x8b0b167d // add x29, x19, x11, lsl #5
	WORD $0x8b0f17be // add x30, x29, x15, lsl #5
	WORD $0xb4000250 // cbz x16, .LBB65_12
	WORD $0x8b0203ab // add x11, x29, x2
	WORD $0xad4053b6 // ldp q22, q20, [x29]
	WORD $0xad404d72 // ldp q18, q19, [x11]
	WORD $0x8b0303ab // add x11, x29, x3
	WORD $0xad404570 // ldp q16, q17, [x11]
	WORD $0x8b0403ab // add x11, x29, x4
	WORD $0xad401d66 // ldp q6, q7, [x11]
	WORD $0x8b0503ab // add x11, x29, x5
	WORD $0xad401563 // ldp q3, q5, [x11]
	WORD $0x8b0603ab // add x11, x29, x6
	WORD $0xad401162 // ldp q2, q4, [x11]
	WORD $0x8b0703ab // add x11, x29, x7
	WORD $0xad405fd5 // ldp q21, q23, [x30]
	WORD $0xad400161 // ldp q1, q0, [x11]
	WORD $0xeb17021f // cmp x16, x23
	WORD $0x54fffb8a // b.ge .LBB65_9
	WORD $0x14000015 // b .LBB65_13
	// .LBB65_12:
	WORD $0xf94047e8 // ldr x8, [sp, #136]
	WORD $0xf940110b // ldr x11, [x8, #32]
	WORD $0x8b1a156b // add x11, x11, x26, lsl #5
	WORD $0xad400161 // ldp q1, q0, [x11]
	WORD $0x4ea11c22 // mov v2.16b, v1.16b
	WORD $0x4ea01c04 // mov v4.16b, v0.16b
	WORD $0x4ea11c23 // mov v3.16b, v1.16b
	WORD $0x4ea01c05 // mov v5.16b, v0.16b
	WORD $0x4ea11c26 // mov v6.16b, v1.16b
	WORD $0x4ea01c07 // mov v7.16b, v0.16b
	WORD $0x4ea11c30 // mov v16.16b, v1.16b
	WORD $0x4ea01c11 // mov v17.16b, v0.16b
	WORD $0x4ea11c32 // mov v18.16b, v1.16b
	WORD $0x4ea01c13 // mov v19.16b, v0.16b
	WORD $0x4ea11c35 // mov v21.16b, v1.16b
	WORD $0x4ea01c17 // mov v23.16b, v0.16b
	WORD $0x4ea11c36 // mov v22.16b, v1.16b
	WORD $0x4ea01c14 // mov v20.16b, v0.16b
	WORD $0xeb17021f // cmp x16, x23
	WORD $0x54fff8ea // b.ge .LBB65_9
	// .LBB65_13:
	WORD $0xd344fdab // lsr x11, x13, #4
	WORD $0x927d01b4 // and x20, x13, #0x8
	WORD $0xaa0a03f6 // mov x22, x10
	WORD $0xaa1b03f9 // mov x25, x27
	WORD $0x9b00416b // madd x11, x11, x0, x16
	WORD $0x8b0b162b // add x11, x17, x11, lsl #5
	WORD $0x8b140574 // add x20, x11, x20, lsl #1
	// .LBB65_14:
	WORD $0xf9800300 // prfm pldl1keep, [x24]
	WORD $0xf9802300 // prfm pldl1keep, [x24, #64]
	WORD $0xf10006d6 // subs x22, x22, #1
	WORD $0x79400a88 // ldrh w8, [x20, #4]
	WORD $0x7940028b // ldrh w11, [x20]
	WORD $0x8b0e0318 // add x24, x24, x14
	WORD $0x79400695 // ldrh w21, [x20, #2]
	WORD $0x79400e89 // ldrh w9, [x20, #6]
	WORD $0x8b080f28 // add x8, x25, x8, lsl #3
	WORD $0x8b0b0f2b // add x11, x25, x11, lsl #3
	WORD $0x8b150f35 // add x21, x25, x21, lsl #3
	WORD $0x8b090f29 // add x9, x25, x9, lsl #3
	WORD $0xad40751c // ldp q28, q29, [x8]
	WORD $0x79401288 // ldrh w8, [x20, #8]
	WORD $0xad406578 // ldp q24, q25, [x11]
	WORD $0x7940168b // ldrh w11, [x20, #10]
	WORD $0xad406eba // ldp q26, q27, [x21]
	WORD $0x8b080f28 // add x8, x25, x8, lsl #3
	WORD $0x4e33d7b3 // fadd v19.4s, v29.4s, v19.4s
	WORD $0x4e32d792 // fadd v18.4s, v28.4s, v18.4s
	WORD $0x4e34d734 // fadd v20.4s, v25.4s, v20.4s
	WORD $0x4e36d716 // fadd v22.4s, v24.4s, v22.4s
	WORD $0x4e37d777 // fadd v23.4s, v27.4s, v23.4s
	WORD $0x4e35d755 // fadd v21.4s, v26.4s, v21.4s
	WORD $0xad406538 // ldp q24, q25, [x9]
	WORD $0x8b0b0f29 // add x9, x25, x11, lsl #3
	WORD $0x79401a8b // ldrh w11, [x20, #12]
	WORD $0xad406d1a // ldp q26, q27, [x8]
	WORD $0x79401e88 // ldrh w8, [x20, #14]
	WORD $0xad40753c // ldp q28, q29, [x9]
	WORD $0x8b0b0f29 // add x9, x25, x11, lsl #3
	WORD $0x4e31d731 // fadd v17.4s, v25.4s, v17.4s
	WORD $0x4e30d710 // fadd v16.4s, v24.4s, v16.4s
	WORD $0x8b080f28 // add x8, x25, x8, lsl #3
	WORD $0x4e27d767 // fadd v7.4s, v27.4s, v7.4s
	WORD $0x4e26d746 // fadd v6.4s, v26.4s, v6.4s
	WORD $0xad406538 // ldp q24, q25, [x9]
	WORD $0x4e25d7a5 // fadd v5.4s, v29.4s, v5.4s
	WORD $0xad406d1a // ldp q26, q27, [x8]
	WORD $0x4e23d783 // fadd v3.4s, v28.4s, v3.4s
	WORD $0x91008294 // add x20, x20, #32
	WORD $0x8b0c0339 // add x25, x25, x12
	WORD $0x4e24d724 // fadd v4.4s, v25.4s, v4.4s
	WORD $0x4e22d702 // fadd v2.4s, v24.4s, v2.4s
	WORD $0x4e20d760 // fadd v0.4s, v27.4s, v0.4s
	WORD $0x4e21d741 // fadd v1.4s, v26.4s, v1.4s
	WORD $0x54fffa41 // b.ne .LBB65_14
	WORD $0x17ffff90 // b .LBB65_9
	// .LBB65_15:
	WORD $0xaa0b03f4 // mov x20, x11
	WORD $0x52800068 // mov w8, #3
	WORD $0x14000005 // b .LBB65_17
	// .LBB65_16:
	WORD $0x91000f48 // add x8, x26, #3
	WORD $0x91018294 // add x20, x20, #96
	WORD $0xeb0f011f // cmp x8, x15
	WORD $0x54ffee8c // b.gt .LBB65_4
	// .LBB65_17:
	WORD $0xf94027e9 // ldr x9, [sp, #72]
	WORD $0xaa1a03fd // mov x29, x26
	WORD $0xaa0803fa // mov x26, x8
	WORD $0xf100053f // cmp x9, #1
	WORD $0x54ffff0b // b.lt .LBB65_16
	WORD $0xf94047e9 // ldr x9, [sp, #136]
	WORD $0xf9400528 // ldr x8, [x9, #8]
	WORD $0xf9400d33 // ldr x19, [x9, #24]
	WORD $0x8b1d151e // add x30, x8, x29, lsl #5
	WORD $0xaa1f03e8 // mov x8, xzr
	WORD $0x14000012 // b .LBB65_20
	// .LBB65_19:
	WORD $0xad007a3f // stp q31, q30, [x17]
	WORD $0x91001108 // add x8, x8, #4
	WORD $0xad01723d // stp q29, q28, [x17, #32]
	WORD $0xeb01011f // cmp x8, x1
	WORD $0xad026a3b // stp q27, q26, [x17, #64]
	WORD $0xad0065b8 // stp q24, q25, [x13]
	WORD $0xad0159b4 // stp q20, q22, [x13, #32]
	WORD $0xad025db5 // stp q21, q23, [x13, #64]
	WORD $0x8b02022d // add x13, x17, x2
	WORD $0xad004db2 // stp q18, q19, [x13]
	WORD $0xad0145b0 // stp q16, q17, [x13, #32]
	WORD $0xad021da6 // stp q6, q7, [x13, #64]
	WORD $0x8b03022d // add x13, x17, x3
	WORD $0xad0011a5 // stp q5, q4, [x13]
	WORD $0xad0109a3 // stp q3, q2, [x13, #32]
	WORD $0xad0201a1 // stp q1, q0, [x13, #64]
	WORD $0x54fffc2a // b.ge .LBB65_16
	// .LBB65_20:
	WORD $0x9b0f7d0d // mul x13, x8, x15
	WORD $0x8b0d17d1 // add x17, x30, x13, lsl #5
	WORD $0x8b0f162d // add x13, x17, x15, lsl #5
	WORD $0xb4000250 // cbz x16, .LBB65_22
	WORD $0x8b020236 // add x22, x17, x2
	WORD $0xad407a3f // ldp q31, q30, [x17]
	WORD $0xad404ed2 // ldp q18, q19, [x22]
	WORD $0xad4146d0 // ldp q16, q17, [x22, #32]
	WORD $0xad421ec6 // ldp q6, q7, [x22, #64]
	WORD $0x8b030236 // add x22, x17, x3
	WORD $0xad41723d // ldp q29, q28, [x17, #32]
	WORD $0xad426a3b // ldp q27, q26, [x17, #64]
	WORD $0xad4065b8 // ldp q24, q25, [x13]
	WORD $0xad4159b4 // ldp q20, q22, [x13, #32]
	WORD $0xad425db5 // ldp q21, q23, [x13, #64]
	WORD $0xad4012c5 // ldp q5, q4, [x22]
	WORD $0xad410ac3 // ldp q3, q2, [x22, #32]
	WORD $0xad4202c1 // ldp q1, q0, [x22, #64]
	WORD $0xeb17021f // cmp x16, x23
	WORD $0x54fffb8a // b.ge .LBB65_19
	WORD $0x1400001b // b .LBB65_23
	// .LBB65_22:
	WORD $0xf94047e9 // ldr x9, [sp, #136]
	WORD $0xf9401136 // ldr x22, [x9, #32]
	WORD $0x8b1d16d6 // add x22, x22, x29, lsl #5
	WORD $0xad4202c1 // ldp q1, q0, [x22, #64]
	WORD $0xad410ac3 // ldp q3, q2, [x22, #32]
	WORD $0xad4012c5 // ldp q5, q4, [x22]
	WORD $0x4ea11c26 // mov v6.16b, v1.16b
	WORD $0x4ea01c07 // mov v7.16b, v0.16b
	WORD $0x4ea11c35 // mov v21.16b, v1.16b
	WORD $0x4ea31c70 // mov v16.16b, v3.16b
	WORD $0x4ea21c51 // mov v17.16b, v2.16b
	WORD $0x4ea01c17 // mov v23.16b, v0.16b
	WORD $0x4ea51cb2 // mov v18.16b, v5.16b
	WORD $0x4ea41c93 // mov v19.16b, v4.16b
	WORD $0x4ea31c74 // mov v20.16b, v3.16b
	WORD $0x4ea21c56 // mov v22.16b, v2.16b
	WORD $0x4ea51cb8 // mov v24.16b, v5.16b
	WORD $0x4ea41c99 // mov v25.16b, v4.16b
	WORD $0x4ea11c3b // mov v27.16b, v1.16b
	WORD $0x4ea01c1a // mov v26.16b, v0.16b
	WORD $0x4ea31c7d // mov v29.16b, v3.16b
	WORD $0x4ea21c5c // mov v28.16b, v2.16b
	WORD $0x4ea51cbf // mov v31.16b, v5.16b
	WORD $0x4ea41c9e // mov v30.16b, v4.16b
	WORD $0xeb17021f // cmp x16, x23
	WORD $0x54fff82a // b.ge .LBB65_19
	// .LBB65_23:
	WORD $0xd344fd16 // lsr x22, x8, #4
	WORD $0x927e0519 // and x25, x8, #0xc
	WORD $0xaa1403fb // mov x27, x20
	WORD $0x9b0042d6 // madd x22, x22, x0, x16
	WORD $0x8b161676 // add x22, x19, x22, lsl #5
	WORD $0x8b1906d6 // add x22, x22, x25, lsl #1
	WORD $0xaa0a03f9 // mov x25, x10
	// .LBB65_24:
	WORD $0xf9800300 // prfm pldl1keep, [x24]
	WORD $0xf9802300 // prfm pldl1keep, [x24, #64]
	WORD $0xf1000739 // subs x25, x25, #1
	WORD $0x794002d5 // ldrh w21, [x22]
	WORD $0x794006cb // ldrh w11, [x22, #2]
	WORD $0x8b0e0318 // add x24, x24, x14
	WORD $0x8b150f75 // add x21, x27, x21, lsl #3
	WORD $0x8b0b0f6b // add x11, x27, x11, lsl #3
	WORD $0xad7f26a8 // ldp q8, q9, [x21, #-32]
	WORD $0xad402eaa // ldp q10, q11, [x21]
	WORD $0xad4136ac // ldp q12, q13, [x21, #32]
	WORD $0x79400ad5 // ldrh w21, [x22, #4]
	WORD $0x4e3ed53e // fadd v30.4s, v9.4s, v30.4s
	WORD $0x4e3fd51f // fadd v31.4s, v8.4s, v31.4s
	WORD $0xad7f2568 // ldp q8, q9, [x11, #-32]
	WORD $0x4e3cd57c // fadd v28.4s, v11.4s, v28.4s
	WORD $0x4e3dd55d // fadd v29.4s, v10.4s, v29.4s
	WORD $0x4e3ad5ba // fadd v26.4s, v13.4s, v26.4s
	WORD $0x4e3bd59b // fadd v27.4s, v12.4s, v27.4s
	WORD $0xad402d6a // ldp q10, q11, [x11]
	WORD $0xad41356c // ldp q12, q13, [x11, #32]
	WORD $0x8b150f6b // add x11, x27, x21, lsl #3
	WORD $0x79400ed5 // ldrh w21, [x22, #6]
	WORD $0x4e39d539 // fadd v25.4s, v9.4s, v25.4s
	WORD $0x4e38d518 // fadd v24.4s, v8.4s, v24.4s
	WORD $0x4e36d576 // fadd v22.4s, v11.4s, v22.4s
	WORD $0x4e34d554 // fadd v20.4s, v10.4s, v20.4s
	WORD $0x910082d6 // add x22, x22, #32
	WORD $0x4e37d5b7 // fadd v23.4s, v13.4s, v23.4s
	WORD $0x4e35d595 // fadd v21.4s, v12.4s, v21.4s
	WORD $0xad7f2568 // ldp q8, q9, [x11, #-32]
	WORD $0xad402d6a // ldp q10, q11, [x11]
	WORD $0xad41356c // ldp q12, q13, [x11, #32]
	WORD $0x8b150f6b // add x11, x27, x21, lsl #3
	WORD $0x4e33d533 // fadd v19.4s, v9.4s, v19.4s
	WORD $0x4e32d512 // fadd v18.4s, v8.4s, v18.4s
	WORD $0x8b0c037b // add x27, x27, x12
	WORD $0x4e31d571 // fadd v17.4s, v11.4s, v17.4s
	WORD $0x4e30d550 // fadd v16.4s, v10.4s, v16.4s
	WORD $0x4e27d5a7 // fadd v7.4s, v13.4s, v7.4s
	WORD $0xad7f2568 // ldp q8, q9, [x11, #-32]
	WORD $0xad402d6a // ldp q10, q11, [x11]
	WORD $0x4e26d586 // fadd v6.4s, v12.4s, v6.4s
	WORD $0xad41356c // ldp q12, q13, [x11, #32]
	WORD $0x4e24d524 // fadd v4.4s, v9.4s, v4.4s
	WORD $0x4e25d505 // fadd v5.4s, v8.4s, v5.4s
	WORD $0x4e22d562 // fadd v2.4s, v11.4s, v2.4s
	WORD $0x4e23d543 // fadd v3.4s, v10.4s, v3.4s
	WORD $0x4e20d5a0 // fadd v0.4s, v13.4s, v0.4s
	WORD $0x4e21d581 // fadd v1.4s, v12.4s, v1.4s
	WORD $0x54fff9c1 // b.ne .LBB65_24
	WORD $0x17ffff86 // b .LBB65_19
	// .LBB65_25:
	WORD $0xa94d4ff4 // ldp x20, x19, [sp, #208]
	WORD $0xf94043fd // ldr x29, [sp, #128]
	WORD $0xa94c57f6 // ldp x22, x21, [sp, #192]
	WORD $0xa94b5ff8 // ldp x24, x23, [sp, #176]
	WORD $0xa94a67fa // ldp x26, x25, [sp, #160]
	WORD $0xa9496ffe // ldp x30, x27, [sp, #144]
	WORD $0x6d4723e9 // ldp d9, d8, [sp, #112]
	WORD $0x6d462beb // ldp d11, d10, [sp, #96]
	WORD $0x6d4533ed // ldp d13, d12, [sp, #80]
	WORD $0x910383ff // add sp, sp, #224
	WORD $0xd65f03c0 // ret

	// categorical:
	WORD $0xd10343ff // sub sp, sp, #208
	WORD $0xfd0023ee // str d14, [sp, #64]
	WORD $0x6d04b3ed // stp d13, d12, [sp, #72]
	WORD $0x6d05abeb // stp d11, d10, [sp, #88]
	WORD $0x6d06a3e9 // stp d9, d8, [sp, #104]
	WORD $0xf9003ffd // str x29, [sp, #120]
	WORD $0xa9086ffe // stp x30, x27, [sp, #128]
	WORD $0xa90967fa // stp x26, x25, [sp, #144]
	WORD $0xa90a5ff8 // stp x24, x23, [sp, #160]
	WORD $0xa90b57f6 // stp x22, x21, [sp, #176]
	WORD $0xa90c4ff4 // stp x20, x19, [sp, #192]
	WORD $0xf9401408 // ldr x8, [x0, #40]
	WORD $0xf100051f // cmp x8, #1
	WORD $0xf90017e8 // str x8, [sp, #40]
	WORD $0x540065ab // b.lt .LBB66_21
	WORD $0xf940080e // ldr x14, [x0, #16]
	WORD $0xa941a00d // ldp x13, x8, [x0, #24]
	WORD $0xa9452c0f // ldp x15, x11, [x0, #80]
	WORD $0x5291aaec // mov w12, #36183
	WORD $0xf90007ee // str x14, [sp, #8]
	WORD $0x72b9b3cc // movk w12, #52638, lsl #16
	WORD $0x4f016601 // movi v1.4s, #48, lsl #24
	WORD $0xf940040e // ldr x14, [x0, #8]
	WORD $0xf90013e8 // str x8, [sp, #32]
	WORD $0x4f03f602 // fmov v2.4s, #1.00000000
	WORD $0xf9401808 // ldr x8, [x0, #48]
	WORD $0x8b4bfd69 // add x9, x11, x11, lsr #63
	WORD $0x8b0b0570 // add x16, x11, x11, lsl #1
	WORD $0xf9000fee // str x14, [sp, #24]
	WORD $0xa946040e // ldp x14, x1, [x0, #96]
	WORD $0xd341fd29 // lsr x9, x9, #1
	WORD $0x5283ea6a // mov w10, #8019
	WORD $0xd37ced62 // lsl x2, x11, #4
	WORD $0xd37df165 // lsl x5, x11, #3
	WORD $0xd37ef606 // lsl x6, x16, #2
	WORD $0xd37df213 // lsl x19, x16, #3
	WORD $0xf9000bee // str x14, [sp, #16]
	WORD $0xd342850e // ubfx x14, x8, #2, #32
	WORD $0x92400508 // and x8, x8, #0x3
	WORD $0xf9001be8 // str x8, [sp, #48]
	WORD $0xd37ef568 // lsl x8, x11, #2
	WORD $0x1e270120 // fmov s0, w9
	WORD $0x9bac7dd5 // umull x21, w14, w12
	WORD $0xd37be96e // lsl x14, x11, #5
	WORD $0xaa1f03fe // mov x30, xzr
	WORD $0x8b0b0109 // add x9, x8, x11
	WORD $0x72ba4a2a // movk w10, #53841, lsl #16
	WORD $0xd37ef527 // lsl x7, x9, #2
	WORD $0xcb0801d4 // sub x20, x14, x8
	WORD $0xd360febb // lsr x27, x21, #32
	WORD $0x1400000e // b .LBB66_4
	// .LBB66_2:
	WORD $0xf9401ffe // ldr x30, [sp, #56]
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0x6f00e410 // movi v16.2d, #0000000000000000
	WORD $0xaa0803fb // mov x27, x8
	// .LBB66_3:
	WORD $0xf9400be9 // ldr x9, [sp, #16]
	WORD $0xf94017ee // ldr x14, [sp, #40]
	WORD $0x9b1e7d29 // mul x9, x9, x30
	WORD $0x910007de // add x30, x30, #1
	WORD $0xeb0e03df // cmp x30, x14
	WORD $0xf9400fee // ldr x14, [sp, #24]
	WORD $0x8b0915c9 // add x9, x14, x9, lsl #5
	WORD $0xad004127 // stp q7, q16, [x9]
	WORD $0x54005f80 // b.eq .LBB66_21
	// .LBB66_4:
	WORD $0xaa1b03f7 // mov x23, x27
	WORD $0xf100057f // cmp x11, #1
	WORD $0x540009cb // b.lt .LBB66_9
	WORD $0x9b027fc9 // mul x9, x30, x2
	WORD $0xf94007ee // ldr x14, [sp, #8]
	WORD $0xaa1f03f6 // mov x22, xzr
	WORD $0x8b0909c9 // add x9, x14, x9, lsl #2
	// .LBB66_6:
	WORD $0x8b161839 // add x25, x1, x22, lsl #6
	WORD $0x8b16093a // add x26, x9, x22, lsl #2
	WORD $0xaa1f03fd // mov x29, xzr
	WORD $0x5280003b // mov w27, #1
	// .LBB66_7:
	WORD $0x9b1d7d6e // mul x14, x11, x29
	WORD $0x8b0e0b4e // add x14, x26, x14, lsl #2
	WORD $0x8b0501d0 // add x16, x14, x5
	WORD $0x8b0601d1 // add x17, x14, x6
	WORD $0xad400e15 // ldp q21, q3, [x16]
	WORD $0x8b0201d0 // add x16, x14, x2
	WORD $0xad401238 // ldp q24, q4, [x17]
	WORD $0x8b0b09d1 // add x17, x14, x11, lsl #2
	WORD $0xad401611 // ldp q17, q5, [x16]
	WORD $0x8b0701d0 // add x16, x14, x7
	WORD $0xad401dd9 // ldp q25, q7, [x14]
	WORD $0xad401a12 // ldp q18, q6, [x16]
	WORD $0x8b1301d0 // add x16, x14, x19
	WORD $0xad40523a // ldp q26, q20, [x17]
	WORD $0x8b1401ce // add x14, x14, x20
	WORD $0xad404213 // ldp q19, q16, [x16]
	WORD $0x4e983abb // zip1 v27.4s, v21.4s, v24.4s
	WORD $0xad405dd6 // ldp q22, q23, [x14]
	WORD $0x4e923a3d // zip1 v29.4s, v17.4s, v18.4s
	WORD $0x4e9a3b3c // zip1 v28.4s, v25.4s, v26.4s
	WORD $0x4e9a7b39 // zip2 v25.4s, v25.4s, v26.4s
	WORD $0x4e927a31 // zip2 v17.4s, v17.4s, v18.4s
	WORD $0x4e987ab5 // zip2 v21.4s, v21.4s, v24.4s
	WORD $0x4e84387f // zip1 v31.4s, v3.4s, v4.4s
	WORD $0x4e9438e8 // zip1 v8.4s, v7.4s, v20.4s
	WORD $0x4e967a72 // zip2 v18.4s, v19.4s, v22.4s
	WORD $0x4e8638b8 // zip1 v24.4s, v5.4s, v6.4s
	WORD $0x4e973a09 // zip1 v9.4s, v16.4s, v23.4s
	WORD $0x4e9478e7 // zip2 v7.4s, v7.4s, v20.4s
	WORD $0x4e847863 // zip2 v3.4s, v3.4s, v4.4s
	WORD $0x4e8678a4 // zip2 v4.4s, v5.4s, v6.4s
	WORD $0x4e977a05 // zip2 v5.4s, v16.4s, v23.4s
	WORD $0x4eb91f26 // mov v6.16b, v25.16b
	WORD $0x4eb11e30 // mov v16.16b, v17.16b
	WORD $0x4e963a7e // zip1 v30.4s, v19.4s, v22.4s
	WORD $0x8b1d0b2e // add x14, x25, x29, lsl #2
	WORD $0x4edb7b9a // zip2 v26.2d, v28.2d, v27.2d
	WORD $0x6e18077c // mov v28.d[1], v27.d[0]
	WORD $0x2a1b03f0 // mov w16, w27
	WORD $0x5280011d // mov w29, #8
	WORD $0x6e1806a6 // mov v6.d[1], v21.d[0]
	WORD $0x6e180650 // mov v16.d[1], v18.d[0]
	WORD $0x4ea71cf3 // mov v19.16b, v7.16b
	WORD $0x4ea41c94 // mov v20.16b, v4.16b
	WORD $0x4ed57b35 // zip2 v21.2d, v25.2d, v21.2d
	WORD $0x4ec57884 // zip2 v4.2d, v4.2d, v5.2d
	WORD $0x4ede7bbb // zip2 v27.2d, v29.2d, v30.2d
	WORD $0x6e1807dd // mov v29.d[1], v30.d[0]
	WORD $0x4edf791e // zip2 v30.2d, v8.2d, v31.2d
	WORD $0x6e1807e8 // mov v8.d[1], v31.d[0]
	WORD $0x4ec97b1f // zip2 v31.2d, v24.2d, v9.2d
	WORD $0x6e180538 // mov v24.d[1], v9.d[0]
	WORD $0x6e180473 // mov v19.d[1], v3.d[0]
	WORD $0x6e1804b4 // mov v20.d[1], v5.d[0]
	WORD $0xad0441c6 // stp q6, q16, [x14, #128]
	WORD $0x4ed27a26 // zip2 v6.2d, v17.2d, v18.2d
	WORD $0x4ec378e3 // zip2 v3.2d, v7.2d, v3.2d
	WORD $0x2a1f03fb // mov w27, wzr
	WORD $0xad0075dc // stp q28, q29, [x14]
	WORD $0xad026dda // stp q26, q27, [x14, #64]
	WORD $0xad0861c8 // stp q8, q24, [x14, #256]
	WORD $0xad0619d5 // stp q21, q6, [x14, #192]
	WORD $0xad0a7dde // stp q30, q31, [x14, #320]
	WORD $0xad0c51d3 // stp q19, q20, [x14, #384]
	WORD $0xad0e11c3 // stp q3, q4, [x14, #448]
	WORD $0x3707f7f0 // tbnz w16, #0, .LBB66_7
	WORD $0x910022d6 // add x22, x22, #8
	WORD $0xeb0b02df // cmp x22, x11
	WORD $0x54fff70b // b.lt .LBB66_6
	// .LBB66_9:
	WORD $0x52803a0e // mov w14, #464
	WORD $0xf94013e9 // ldr x9, [sp, #32]
	WORD $0x528ba148 // mov w8, #23818
	WORD $0x9b0e27d9 // madd x25, x30, x14, x9
	WORD $0xf9401be9 // ldr x9, [sp, #48]
	WORD $0x528da560 // mov w0, #27947
	WORD $0x5291aae4 // mov w4, #36183
	WORD $0x529cdc83 // mov w3, #59108
	WORD $0x5297428c // mov w12, #47636
	WORD $0x528171f8 // mov w24, #2959
	WORD $0x72aed9e8 // movk w8, #30415, lsl #16
	WORD $0x72bb54c0 // movk w0, #55974, lsl #16
	WORD $0x72b9b3c4 // movk w4, #52638, lsl #16
	WORD $0x72af1ba3 // movk w3, #30941, lsl #16
	WORD $0x72bdb3cc // movk w12, #60830, lsl #16
	WORD $0x72a646f8 // movk w24, #12855, lsl #16
	WORD $0xf9001ffe // str x30, [sp, #56]
	WORD $0xb5003529 // cbnz x9, .LBB66_12
	WORD $0xaa1f03ee // mov x14, xzr
	WORD $0x91030329 // add x9, x25, #192
	WORD $0x5280003b // mov w27, #1
	// .LBB66_11:
	WORD $0xd37be9dd // lsl x29, x14, #5
	WORD $0x9102032e // add x14, x25, #128
	WORD $0xb941cb3e // ldr w30, [x25, #456]
	WORD $0xb941c730 // ldr w16, [x25, #452]
	WORD $0xb941cf36 // ldr w22, [x25, #460]
	WORD $0x5295d0b1 // mov w17, #44677
	WORD $0x8b1d01ce // add x14, x14, x29
	WORD $0x72b76cf1 // movk w17, #47975, lsl #16
	WORD $0xad400dc4 // ldp q4, q3, [x14]
	WORD $0xca1e02ee // eor x14, x23, x30
	WORD $0x4e080dc5 // dup v5.2d, x14
	WORD $0xb941c32e // ldr w14, [x25, #448]
	WORD $0x4a1002d0 // eor w16, w22, w16
	WORD $0x0b1102d1 // add w17, w22, w17
	WORD $0x6f20a466 // ushll2 v6.2d, v3.4s, #0
	WORD $0x2f20a463 // ushll v3.2d, v3.2s, #0
	WORD $0x6f20a487 // ushll2 v7.2d, v4.4s, #0
	WORD $0x2f20a484 // ushll v4.2d, v4.2s, #0
	WORD $0x9baa7dce // umull x14, w14, w10
	WORD $0x6e261ca6 // eor v6.16b, v5.16b, v6.16b
	WORD $0x6e271ca7 // eor v7.16b, v5.16b, v7.16b
	WORD $0x6e231cb0 // eor v16.16b, v5.16b, v3.16b
	WORD $0x0e040d43 // dup v3.2s, w10
	WORD $0x6e241ca4 // eor v4.16b, v5.16b, v4.16b
	WORD $0xca4e8210 // eor x16, x16, x14, lsr #32
	WORD $0x4a0e0231 // eor w17, w17, w14
	WORD $0x0ea128c5 // xtn v5.2s, v6.2d
	WORD $0x0ea128e6 // xtn v6.2s, v7.2d
	WORD $0x0ea12a07 // xtn v7.2s, v16.2d
	WORD $0x0ea12884 // xtn v4.2s, v4.2d
	WORD $0x9ba47e0e // umull x14, w16, w4
	WORD $0x528f3730 // mov w16, #31161
	WORD $0x4e080e31 // dup v17.2d, x17
	WORD $0x72b3c6f0 // movk w16, #40503, lsl #16
	WORD $0x0b0802d1 // add w17, w22, w8
	WORD $0x0b1003d0 // add w16, w30, w16
	WORD $0x2ea3c0b0 // umull v16.2d, v5.2s, v3.2s
	WORD $0x2ea3c0e7 // umull v7.2d, v7.2s, v3.2s
	WORD $0x2ea3c0c6 // umull v6.2d, v6.2s, v3.2s
	WORD $0x2ea3c085 // umull v5.2d, v4.2s, v3.2s
	WORD $0x4a150210 // eor w16, w16, w21
	WORD $0xca4e8210 // eor x16, x16, x14, lsr #32
	WORD $0x6f600604 // ushr v4.2d, v16.2d, #32
	WORD $0x6f6004f2 // ushr v18.2d, v7.2d, #32
	WORD $0x6f6004d3 // ushr v19.2d, v6.2d, #32
	WORD $0x6f6004b4 // ushr v20.2d, v5.2d, #32
	WORD $0x9baa7e10 // umull x16, w16, w10
	WORD $0x6e241e35 // eor v21.16b, v17.16b, v4.16b
	WORD $0x6e321e32 // eor v18.16b, v17.16b, v18.16b
	WORD $0x0e040c84 // dup v4.2s, w4
	WORD $0x6e331e33 // eor v19.16b, v17.16b, v19.16b
	WORD $0x6e341e31 // eor v17.16b, v17.16b, v20.16b
	WORD $0xca508231 // eor x17, x17, x16, lsr #32
	WORD $0x0ea12ab4 // xtn v20.2s, v21.2d
	WORD $0x0ea12a55 // xtn v21.2s, v18.2d
	WORD $0x4e080e36 // dup v22.2d, x17
	WORD $0x0ea12a73 // xtn v19.2s, v19.2d
	WORD $0x0ea12a37 // xtn v23.2s, v17.2d
	WORD $0x529e6e51 // mov w17, #62322
	WORD $0x72a78dd1 // movk w17, #15470, lsl #16
	WORD $0x0b1103d1 // add w17, w30, w17
	WORD $0x6e301ed0 // eor v16.16b, v22.16b, v16.16b
	WORD $0x6e271ec7 // eor v7.16b, v22.16b, v7.16b
	WORD $0x2ea4c2b1 // umull v17.2d, v21.2s, v4.2s
	WORD $0x2ea4c292 // umull v18.2d, v20.2s, v4.2s
	WORD $0x4a0e022e // eor w14, w17, w14
	WORD $0x2ea4c273 // umull v19.2d, v19.2s, v4.2s
	WORD $0x2ea4c2f4 // umull v20.2d, v23.2s, v4.2s
	WORD $0x4e080dd5 // dup v21.2d, x14
	WORD $0x6e261ec6 // eor v6.16b, v22.16b, v6.16b
	WORD $0x6e251ec5 // eor v5.16b, v22.16b, v5.16b
	WORD $0x0ea12a10 // xtn v16.2s, v16.2d
	WORD $0x0ea128f8 // xtn v24.2s, v7.2d
	WORD $0x0b0003ce // add w14, w30, w0
	WORD $0x528c13b1 // mov w17, #24733
	WORD $0x6f600636 // ushr v22.2d, v17.2d, #32
	WORD $0x6f600657 // ushr v23.2d, v18.2d, #32
	WORD $0x72a2e2b1 // movk w17, #5909, lsl #16
	WORD $0x6f600679 // ushr v25.2d, v19.2d, #32
	WORD $0x0ea128da // xtn v26.2s, v6.2d
	WORD $0x6f60069b // ushr v27.2d, v20.2d, #32
	WORD $0x0ea128a5 // xtn v5.2s, v5.2d
	WORD $0x2ea4c207 // umull v7.2d, v16.2s, v4.2s
	WORD $0x6e361eb6 // eor v22.16b, v21.16b, v22.16b
	WORD $0x6e371eb7 // eor v23.16b, v21.16b, v23.16b
	WORD $0x2ea4c306 // umull v6.2d, v24.2s, v4.2s
	WORD $0x6e391eb9 // eor v25.16b, v21.16b, v25.16b
	WORD $0x6e3b1eb5 // eor v21.16b, v21.16b, v27.16b
	WORD $0x4e080ddb // dup v27.2d, x14
	WORD $0x2ea4c350 // umull v16.2d, v26.2s, v4.2s
	WORD $0x0b1802ce // add w14, w22, w24
	WORD $0x0ea12ad6 // xtn v22.2s, v22.2d
	WORD $0x0ea12af7 // xtn v23.2s, v23.2d
	WORD $0x2ea4c0a5 // umull v5.2d, v5.2s, v4.2s
	WORD $0x0ea12b38 // xtn v24.2s, v25.2d
	WORD $0x0ea12ab5 // xtn v21.2s, v21.2d
	WORD $0x6f6004fa // ushr v26.2d, v7.2d, #32
	WORD $0x6e321f72 // eor v18.16b, v27.16b, v18.16b
	WORD $0x6e331f73 // eor v19.16b, v27.16b, v19.16b
	WORD $0x4a1001ce // eor w14, w14, w16
	WORD $0x6f6004dc // ushr v28.2d, v6.2d, #32
	WORD $0x6e311f71 // eor v17.16b, v27.16b, v17.16b
	WORD $0x6e341f74 // eor v20.16b, v27.16b, v20.16b
	WORD $0x2ea3c2d6 // umull v22.2d, v22.2s, v3.2s
	WORD $0x2ea3c2f9 // umull v25.2d, v23.2s, v3.2s
	WORD $0x6f600617 // ushr v23.2d, v16.2d, #32
	WORD $0x2ea3c318 // umull v24.2d, v24.2s, v3.2s
	WORD $0x2ea3c2b5 // umull v21.2d, v21.2s, v3.2s
	WORD $0x6f6004bd // ushr v29.2d, v5.2d, #32
	WORD $0x6e3a1e52 // eor v18.16b, v18.16b, v26.16b
	WORD $0x4e080dda // dup v26.2d, x14
	WORD $0x6e3c1e31 // eor v17.16b, v17.16b, v28.16b
	WORD $0x6e371e73 // eor v19.16b, v19.16b, v23.16b
	WORD $0x0b0303ce // add w14, w30, w3
	WORD $0x0b0c02d0 // add w16, w22, w12
	WORD $0x6f6006d7 // ushr v23.2d, v22.2d, #32
	WORD $0x6f60073b // ushr v27.2d, v25.2d, #32
	WORD $0x6e3d1e94 // eor v20.16b, v20.16b, v29.16b
	WORD $0x6f60071c // ushr v28.2d, v24.2d, #32
	WORD $0x6f6006bd // ushr v29.2d, v21.2d, #32
	WORD $0x0ea12a52 // xtn v18.2s, v18.2d
	WORD $0x0ea12a7e // xtn v30.2s, v19.2d
	WORD $0x0ea12a31 // xtn v17.2s, v17.2d
	WORD $0x4e080ddf // dup v31.2d, x14
	WORD $0x6e371f57 // eor v23.16b, v26.16b, v23.16b
	WORD $0x6e3b1f5b // eor v27.16b, v26.16b, v27.16b
	WORD $0x0ea12a94 // xtn v20.2s, v20.2d
	WORD $0x6e3c1f5c // eor v28.16b, v26.16b, v28.16b
	WORD $0x6e3d1f5a // eor v26.16b, v26.16b, v29.16b
	WORD $0x4e080e1d // dup v29.2d, x16
	WORD $0x2ea3c253 // umull v19.2d, v18.2s, v3.2s
	WORD $0x6e271fe7 // eor v7.16b, v31.16b, v7.16b
	WORD $0x6e261fe6 // eor v6.16b, v31.16b, v6.16b
	WORD $0x0ea12af7 // xtn v23.2s, v23.2d
	WORD $0x0ea12b7b // xtn v27.2s, v27.2d
	WORD $0x2ea3c3d2 // umull v18.2d, v30.2s, v3.2s
	WORD $0x0ea12b9c // xtn v28.2s, v28.2d
	WORD $0x0ea12b5e // xtn v30.2s, v26.2d
	WORD $0x2ea3c231 // umull v17.2d, v17.2s, v3.2s
	WORD $0x2ea3c294 // umull v20.2d, v20.2s, v3.2s
	WORD $0x6e301ff0 // eor v16.16b, v31.16b, v16.16b
	WORD $0x6e391fb9 // eor v25.16b, v29.16b, v25.16b
	WORD $0x6f600668 // ushr v8.2d, v19.2d, #32
	WORD $0x6e361fb6 // eor v22.16b, v29.16b, v22.16b
	WORD $0x6e381fb8 // eor v24.16b, v29.16b, v24.16b
	WORD $0x2ea4c2f7 // umull v23.2d, v23.2s, v4.2s
	WORD $0x2ea4c37a // umull v26.2d, v27.2s, v4.2s
	WORD $0x6f60064a // ushr v10.2d, v18.2d, #32
	WORD $0x2ea4c39b // umull v27.2d, v28.2s, v4.2s
	WORD $0x2ea4c3dc // umull v28.2d, v30.2s, v4.2s
	WORD $0x6f600629 // ushr v9.2d, v17.2d, #32
	WORD $0x6f60069e // ushr v30.2d, v20.2d, #32
	WORD $0x6e351fb5 // eor v21.16b, v29.16b, v21.16b
	WORD $0x6e251fe5 // eor v5.16b, v31.16b, v5.16b
	WORD $0x6e281f39 // eor v25.16b, v25.16b, v8.16b
	WORD $0x6e2a1f18 // eor v24.16b, v24.16b, v10.16b
	WORD $0x528d1330 // mov w16, #26777
	WORD $0x6f6006ff // ushr v31.2d, v23.2d, #32
	WORD $0x6f60075d // ushr v29.2d, v26.2d, #32
	WORD $0x6e291ed6 // eor v22.16b, v22.16b, v9.16b
	WORD $0x6f600768 // ushr v8.2d, v27.2d, #32
	WORD $0x6e3e1eb5 // eor v21.16b, v21.16b, v30.16b
	WORD $0x6f60079e // ushr v30.2d, v28.2d, #32
	WORD $0x0ea12b39 // xtn v25.2s, v25.2d
	WORD $0x0ea12b18 // xtn v24.2s, v24.2d
	WORD $0x72b520d0 // movk w16, #43270, lsl #16
	WORD $0x6e3f1cc6 // eor v6.16b, v6.16b, v31.16b
	WORD $0x6e3d1ce7 // eor v7.16b, v7.16b, v29.16b
	WORD $0x0ea12ad6 // xtn v22.2s, v22.2d
	WORD $0x6e281e10 // eor v16.16b, v16.16b, v8.16b
	WORD $0x0ea12ab5 // xtn v21.2s, v21.2d
	WORD $0x6e3e1ca5 // eor v5.16b, v5.16b, v30.16b
	WORD $0x0b1103ce // add w14, w30, w17
	WORD $0x0b1002d0 // add w16, w22, w16
	WORD $0x529b4ad1 // mov w17, #55894
	WORD $0x0ea128de // xtn v30.2s, v6.2d
	WORD $0x0ea128fd // xtn v29.2s, v7.2d
	WORD $0x2ea4c306 // umull v6.2d, v24.2s, v4.2s
	WORD $0x0ea12a1f // xtn v31.2s, v16.2d
	WORD $0x0ea128a8 // xtn v8.2s, v5.2d
	WORD $0x2ea4c2c7 // umull v7.2d, v22.2s, v4.2s
	WORD $0x2ea4c330 // umull v16.2d, v25.2s, v4.2s
	WORD $0x2ea4c2a5 // umull v5.2d, v21.2s, v4.2s
	WORD $0x72b6a991 // movk w17, #46412, lsl #16
	WORD $0x2ea3c3d5 // umull v21.2d, v30.2s, v3.2s
	WORD $0x2ea3c3b6 // umull v22.2d, v29.2s, v3.2s
	WORD $0x4e080ddd // dup v29.2d, x14
	WORD $0x4e080e1e // dup v30.2d, x16
	WORD $0x2ea3c3f9 // umull v25.2d, v31.2s, v3.2s
	WORD $0x2ea3c118 // umull v24.2d, v8.2s, v3.2s
	WORD $0x6f60061f // ushr v31.2d, v16.2d, #32
	WORD $0x6f6004e9 // ushr v9.2d, v7.2d, #32
	WORD $0x5282e3ce // mov w14, #5918
	WORD $0x6f6004c8 // ushr v8.2d, v6.2d, #32
	WORD $0x6e3a1fba // eor v26.16b, v29.16b, v26.16b
	WORD $0x72ac8dce // movk w14, #25710, lsl #16
	WORD $0x6f6006ac // ushr v12.2d, v21.2d, #32
	WORD $0x6e311fd1 // eor v17.16b, v30.16b, v17.16b
	WORD $0x0b0e02ce // add w14, w22, w14
	WORD $0x6e371fb7 // eor v23.16b, v29.16b, v23.16b
	WORD $0x6e3b1fbb // eor v27.16b, v29.16b, v27.16b
	WORD $0x528a81f0 // mov w16, #21519
	WORD $0x6f6004aa // ushr v10.2d, v5.2d, #32
	WORD $0x6f6006cb // ushr v11.2d, v22.2d, #32
	WORD $0x72aa7090 // movk w16, #21380, lsl #16
	WORD $0x6e331fd3 // eor v19.16b, v30.16b, v19.16b
	WORD $0x6f60072d // ushr v13.2d, v25.2d, #32
	WORD $0x6e321fd2 // eor v18.16b, v30.16b, v18.16b
	WORD $0x6f60070e // ushr v14.2d, v24.2d, #32
	WORD $0x6e3c1fbc // eor v28.16b, v29.16b, v28.16b
	WORD $0x6e2c1e31 // eor v17.16b, v17.16b, v12.16b
	WORD $0x6e3f1f5a // eor v26.16b, v26.16b, v31.16b
	WORD $0x6e341fd4 // eor v20.16b, v30.16b, v20.16b
	WORD $0x6e291ef7 // eor v23.16b, v23.16b, v9.16b
	WORD $0x6e281f7b // eor v27.16b, v27.16b, v8.16b
	WORD $0x6e2b1e73 // eor v19.16b, v19.16b, v11.16b
	WORD $0x6e2d1e52 // eor v18.16b, v18.16b, v13.16b
	WORD $0x6e2a1f9c // eor v28.16b, v28.16b, v10.16b
	WORD $0x0ea12a31 // xtn v17.2s, v17.2d
	WORD $0x4e080dc8 // dup v8.2d, x14
	WORD $0x0b1103ce // add w14, w30, w17
	WORD $0x5298b471 // mov w17, #50595
	WORD $0x0ea12b5a // xtn v26.2s, v26.2d
	WORD $0x72a3fab1 // movk w17, #8149, lsl #16
	WORD $0x6e2e1e94 // eor v20.16b, v20.16b, v14.16b
	WORD $0x0ea12af7 // xtn v23.2s, v23.2d
	WORD $0x0ea12b7d // xtn v29.2s, v27.2d
	WORD $0x0ea12a73 // xtn v19.2s, v19.2d
	WORD $0x0ea12a52 // xtn v18.2s, v18.2d
	WORD $0x0ea12b9e // xtn v30.2s, v28.2d
	WORD $0x2ea4c23b // umull v27.2d, v17.2s, v4.2s
	WORD $0x4e080dc9 // dup v9.2d, x14
	WORD $0x0b1003ce // add w14, w30, w16
	WORD $0x5299b910 // mov w16, #52680
	WORD $0x0ea12a9f // xtn v31.2s, v20.2d
	WORD $0x72be3770 // movk w16, #61883, lsl #16
	WORD $0x2ea3c354 // umull v20.2d, v26.2s, v3.2s
	WORD $0x2ea3c2f1 // umull v17.2d, v23.2s, v3.2s
	WORD $0x2ea3c3b7 // umull v23.2d, v29.2s, v3.2s
	WORD $0x2ea4c27c // umull v28.2d, v19.2s, v4.2s
	WORD $0x2ea4c252 // umull v18.2d, v18.2s, v4.2s
	WORD $0x2ea3c3d3 // umull v19.2d, v30.2s, v3.2s
	WORD $0x6e361d16 // eor v22.16b, v8.16b, v22.16b
	WORD $0x6e351d15 // eor v21.16b, v8.16b, v21.16b
	WORD $0x2ea4c3fa // umull v26.2d, v31.2s, v4.2s
	WORD $0x6e391d19 // eor v25.16b, v8.16b, v25.16b
	WORD $0x6f60077e // ushr v30.2d, v27.2d, #32
	WORD $0x6f60068a // ushr v10.2d, v20.2d, #32
	WORD $0x6f60062b // ushr v11.2d, v17.2d, #32
	WORD $0x6e301d30 // eor v16.16b, v9.16b, v16.16b
	WORD $0x6f6006ec // ushr v12.2d, v23.2d, #32
	WORD $0x6f60079d // ushr v29.2d, v28.2d, #32
	WORD $0x6f60065f // ushr v31.2d, v18.2d, #32
	WORD $0x6f60066d // ushr v13.2d, v19.2d, #32
	WORD $0x6e271d27 // eor v7.16b, v9.16b, v7.16b
	WORD $0x6e381d18 // eor v24.16b, v8.16b, v24.16b
	WORD $0x6e261d26 // eor v6.16b, v9.16b, v6.16b
	WORD $0x6e2a1ed6 // eor v22.16b, v22.16b, v10.16b
	WORD $0x6e2b1eb5 // eor v21.16b, v21.16b, v11.16b
	WORD $0x6f600748 // ushr v8.2d, v26.2d, #32
	WORD $0x6e251d25 // eor v5.16b, v9.16b, v5.16b
	WORD $0x6e2c1f39 // eor v25.16b, v25.16b, v12.16b
	WORD $0x6e3d1e10 // eor v16.16b, v16.16b, v29.16b
	WORD $0x6e3e1ce7 // eor v7.16b, v7.16b, v30.16b
	WORD $0x6e2d1f18 // eor v24.16b, v24.16b, v13.16b
	WORD $0x6e3f1cc6 // eor v6.16b, v6.16b, v31.16b
	WORD $0x0ea12ad6 // xtn v22.2s, v22.2d
	WORD $0x0ea12ab5 // xtn v21.2s, v21.2d
	WORD $0x6e281ca5 // eor v5.16b, v5.16b, v8.16b
	WORD $0x0ea12b39 // xtn v25.2s, v25.2d
	WORD $0x4e080dc9 // dup v9.2d, x14
	WORD $0x0b1102ce // add w14, w22, w17
	WORD $0x528e8511 // mov w17, #29736
	WORD $0x0ea12a1d // xtn v29.2s, v16.2d
	WORD $0x72bb67b1 // movk w17, #56125, lsl #16
	WORD $0x0ea12b18 // xtn v24.2s, v24.2d
	WORD $0x0ea128fe // xtn v30.2s, v7.2d
	WORD $0x0ea128df // xtn v31.2s, v6.2d
	WORD $0x0ea128a8 // xtn v8.2s, v5.2d
	WORD $0x2ea4c2a7 // umull v7.2d, v21.2s, v4.2s
	WORD $0x2ea4c2d0 // umull v16.2d, v22.2s, v4.2s
	WORD $0x2ea4c325 // umull v5.2d, v25.2s, v4.2s
	WORD $0x6e3c1d3c // eor v28.16b, v9.16b, v28.16b
	WORD $0x2ea3c3b9 // umull v25.2d, v29.2s, v3.2s
	WORD $0x4e080ddd // dup v29.2d, x14
	WORD $0x0b1003ce // add w14, w30, w16
	WORD $0x5288f030 // mov w16, #18305
	WORD $0x2ea4c306 // umull v6.2d, v24.2s, v4.2s
	WORD $0x2ea3c3d8 // umull v24.2d, v30.2s, v3.2s
	WORD $0x72b1fe70 // movk w16, #36851, lsl #16
	WORD $0x2ea3c3f6 // umull v22.2d, v31.2s, v3.2s
	WORD $0x2ea3c115 // umull v21.2d, v8.2s, v3.2s
	WORD $0x6f60061e // ushr v30.2d, v16.2d, #32
	WORD $0x6f6004ff // ushr v31.2d, v7.2d, #32
	WORD $0x6f6004a8 // ushr v8.2d, v5.2d, #32
	WORD $0x6e3b1d3b // eor v27.16b, v9.16b, v27.16b
	WORD $0x6e321d32 // eor v18.16b, v9.16b, v18.16b
	WORD $0x6f60072b // ushr v11.2d, v25.2d, #32
	WORD $0x6f6004ca // ushr v10.2d, v6.2d, #32
	WORD $0x6e341fb4 // eor v20.16b, v29.16b, v20.16b
	WORD $0x6f60070c // ushr v12.2d, v24.2d, #32
	WORD $0x6f6006cd // ushr v13.2d, v22.2d, #32
	WORD $0x6f6006ae // ushr v14.2d, v21.2d, #32
	WORD $0x6e3e1f9c // eor v28.16b, v28.16b, v30.16b
	WORD $0x6e3f1f7b // eor v27.16b, v27.16b, v31.16b
	WORD $0x6e3a1d3a // eor v26.16b, v9.16b, v26.16b
	WORD $0x6e311fb1 // eor v17.16b, v29.16b, v17.16b
	WORD $0x6e281e52 // eor v18.16b, v18.16b, v8.16b
	WORD $0x6e371fb7 // eor v23.16b, v29.16b, v23.16b
	WORD $0x6e331fb3 // eor v19.16b, v29.16b, v19.16b
	WORD $0x6e2b1e94 // eor v20.16b, v20.16b, v11.16b
	WORD $0x0ea12b9c // xtn v28.2s, v28.2d
	WORD $0x4e080dc8 // dup v8.2d, x14
	WORD $0x0b1102ce // add w14, w22, w17
	WORD $0x528455b1 // mov w17, #8877
	WORD $0x0ea12b7b // xtn v27.2s, v27.2d
	WORD $0x72b2d4b1 // movk w17, #38565, lsl #16
	WORD $0x6e2a1f5a // eor v26.16b, v26.16b, v10.16b
	WORD $0x6e2c1e31 // eor v17.16b, v17.16b, v12.16b
	WORD $0x0ea12a52 // xtn v18.2s, v18.2d
	WORD $0x6e2d1ef7 // eor v23.16b, v23.16b, v13.16b
	WORD $0x6e2e1e73 // eor v19.16b, v19.16b, v14.16b
	WORD $0x0ea12a94 // xtn v20.2s, v20.2d
	WORD $0x4e080dc9 // dup v9.2d, x14
	WORD $0x0b1003ce // add w14, w30, w16
	WORD $0x2a1b03f0 // mov w16, w27
	WORD $0x2a1f03fb // mov w27, wzr
	WORD $0x0ea12b5a // xtn v26.2s, v26.2d
	WORD $0x0ea12a3d // xtn v29.2s, v17.2d
	WORD $0x0ea12afe // xtn v30.2s, v23.2d
	WORD $0x0ea12a7f // xtn v31.2s, v19.2d
	WORD $0x2ea3c251 // umull v17.2d, v18.2s, v3.2s
	WORD $0x2ea3c372 // umull v18.2d, v27.2s, v3.2s
	WORD $0x2ea3c393 // umull v19.2d, v28.2s, v3.2s
	WORD $0x2ea4c297 // umull v23.2d, v20.2s, v4.2s
	WORD $0x6e391d39 // eor v25.16b, v9.16b, v25.16b
	WORD $0x6e381d38 // eor v24.16b, v9.16b, v24.16b
	WORD $0x2ea3c354 // umull v20.2d, v26.2s, v3.2s
	WORD $0x6e361d36 // eor v22.16b, v9.16b, v22.16b
	WORD $0x6e301d10 // eor v16.16b, v8.16b, v16.16b
	WORD $0x2ea4c3bc // umull v28.2d, v29.2s, v4.2s
	WORD $0x2ea4c3fa // umull v26.2d, v31.2s, v4.2s
	WORD $0x2ea4c3db // umull v27.2d, v30.2s, v4.2s
	WORD $0x6f60067e // ushr v30.2d, v19.2d, #32
	WORD $0x6f60065f // ushr v31.2d, v18.2d, #32
	WORD $0x6f60062a // ushr v10.2d, v17.2d, #32
	WORD $0x6f6006fd // ushr v29.2d, v23.2d, #32
	WORD $0x6e271d07 // eor v7.16b, v8.16b, v7.16b
	WORD $0x6e351d35 // eor v21.16b, v9.16b, v21.16b
	WORD $0x6f60068d // ushr v13.2d, v20.2d, #32
	WORD $0x6e251d05 // eor v5.16b, v8.16b, v5.16b
	WORD $0x6e261d06 // eor v6.16b, v8.16b, v6.16b
	WORD $0x6f60078b // ushr v11.2d, v28.2d, #32
	WORD $0x6f60076c // ushr v12.2d, v27.2d, #32
	WORD $0x6e3e1f39 // eor v25.16b, v25.16b, v30.16b
	WORD $0x6e3f1f18 // eor v24.16b, v24.16b, v31.16b
	WORD $0x6e2a1ed6 // eor v22.16b, v22.16b, v10.16b
	WORD $0x6f60075e // ushr v30.2d, v26.2d, #32
	WORD $0x6e3d1e10 // eor v16.16b, v16.16b, v29.16b
	WORD $0x6e2d1eb5 // eor v21.16b, v21.16b, v13.16b
	WORD $0x4e040ddd // dup v29.4s, w14
	WORD $0x0b1102ce // add w14, w22, w17
	WORD $0x6e2b1ce7 // eor v7.16b, v7.16b, v11.16b
	WORD $0x0ea12b39 // xtn v25.2s, v25.2d
	WORD $0x0ea12b18 // xtn v24.2s, v24.2d
	WORD $0x0ea12ad6 // xtn v22.2s, v22.2d
	WORD $0x6e2c1ca5 // eor v5.16b, v5.16b, v12.16b
	WORD $0x6e3e1cc6 // eor v6.16b, v6.16b, v30.16b
	WORD $0x0ea12a10 // xtn v16.2s, v16.2d
	WORD $0x0ea12ab5 // xtn v21.2s, v21.2d
	WORD $0x0ea128e7 // xtn v7.2s, v7.2d
	WORD $0x6e371fb7 // eor v23.16b, v29.16b, v23.16b
	WORD $0x6e3c1fbc // eor v28.16b, v29.16b, v28.16b
	WORD $0x0ea128a5 // xtn v5.2s, v5.2d
	WORD $0x2ea4c339 // umull v25.2d, v25.2s, v4.2s
	WORD $0x6e3b1fbb // eor v27.16b, v29.16b, v27.16b
	WORD $0x0ea128c6 // xtn v6.2s, v6.2d
	WORD $0x2ea4c2d6 // umull v22.2d, v22.2s, v4.2s
	WORD $0x2ea4c318 // umull v24.2d, v24.2s, v4.2s
	WORD $0x2ea4c2a4 // umull v4.2d, v21.2s, v4.2s
	WORD $0x2ea3c210 // umull v16.2d, v16.2s, v3.2s
	WORD $0x6e3a1fba // eor v26.16b, v29.16b, v26.16b
	WORD $0x2ea3c0e7 // umull v7.2d, v7.2s, v3.2s
	WORD $0x2ea3c0a5 // umull v5.2d, v5.2s, v3.2s
	WORD $0x6f600735 // ushr v21.2d, v25.2d, #32
	WORD $0x2ea3c0c3 // umull v3.2d, v6.2s, v3.2s
	WORD $0x6f60071e // ushr v30.2d, v24.2d, #32
	WORD $0x6f6006df // ushr v31.2d, v22.2d, #32
	WORD $0x4e040dc6 // dup v6.4s, w14
	WORD $0x8b1d012e // add x14, x9, x29
	WORD $0x6f600488 // ushr v8.2d, v4.2d, #32
	WORD $0x6e351ef5 // eor v21.16b, v23.16b, v21.16b
	WORD $0x6f6004fd // ushr v29.2d, v7.2d, #32
	WORD $0x4e961884 // uzp1 v4.4s, v4.4s, v22.4s
	WORD $0x6e3e1f97 // eor v23.16b, v28.16b, v30.16b
	WORD $0x6e3f1f7b // eor v27.16b, v27.16b, v31.16b
	WORD $0x6f60061c // ushr v28.2d, v16.2d, #32
	WORD $0x6f6004be // ushr v30.2d, v5.2d, #32
	WORD $0x6e331cd3 // eor v19.16b, v6.16b, v19.16b
	WORD $0x6e321cd2 // eor v18.16b, v6.16b, v18.16b
	WORD $0x6f60047f // ushr v31.2d, v3.2d, #32
	WORD $0x6e311cd1 // eor v17.16b, v6.16b, v17.16b
	WORD $0x6e341cc6 // eor v6.16b, v6.16b, v20.16b
	WORD $0x6e281f5a // eor v26.16b, v26.16b, v8.16b
	WORD $0x4e951af4 // uzp1 v20.4s, v23.4s, v21.4s
	WORD $0x4e991b17 // uzp1 v23.4s, v24.4s, v25.4s
	WORD $0x6e3c1e73 // eor v19.16b, v19.16b, v28.16b
	WORD $0x6e3d1e52 // eor v18.16b, v18.16b, v29.16b
	WORD $0x4e9018e7 // uzp1 v7.4s, v7.4s, v16.4s
	WORD $0x6e3e1e31 // eor v17.16b, v17.16b, v30.16b
	WORD $0x6e3f1cc6 // eor v6.16b, v6.16b, v31.16b
	WORD $0x4e851863 // uzp1 v3.4s, v3.4s, v5.4s
	WORD $0x4e9b1b55 // uzp1 v21.4s, v26.4s, v27.4s
	WORD $0xad025dc4 // stp q4, q23, [x14, #64]
	WORD $0x4e931a52 // uzp1 v18.4s, v18.4s, v19.4s
	WORD $0x4e9118c6 // uzp1 v6.4s, v6.4s, v17.4s
	WORD $0xad061dc3 // stp q3, q7, [x14, #192]
	WORD $0xad0051d5 // stp q21, q20, [x14]
	WORD $0xad0449c6 // stp q6, q18, [x14, #128]
	WORD $0x5280002e // mov w14, #1
	WORD $0x3707cb90 // tbnz w16, #0, .LBB66_11
	// .LBB66_12:
	WORD $0xaa1703e8 // mov x8, x23
	WORD $0xf10005ff // cmp x15, #1
	WORD $0x54ffbceb // b.lt .LBB66_2
	WORD $0xf9401be9 // ldr x9, [sp, #48]
	WORD $0xad414f34 // ldp q20, q19, [x25, #32]
	WORD $0xad405736 // ldp q22, q21, [x25]
	WORD $0x528e4000 // mov w0, #29184
	WORD $0x8b091b29 // add x9, x25, x9, lsl #6
	WORD $0xad435f38 // ldp q24, q23, [x25, #96]
	WORD $0xad42673a // ldp q26, q25, [x25, #64]
	WORD $0x5297d1c3 // mov w3, #48782
	WORD $0xad471123 // ldp q3, q4, [x9, #224]
	WORD $0x5289cf64 // mov w4, #20091
	WORD $0xad461925 // ldp q5, q6, [x9, #192]
	WORD $0x52a5f009 // mov w9, #796917760
	WORD $0x529438d7 // mov w23, #41414
	WORD $0x5290fdd8 // mov w24, #34798
	WORD $0x5295557a // mov w26, #43691
	WORD $0x6f3f0484 // ushr v4.4s, v4.4s, #1
	WORD $0x6f3f0467 // ushr v7.4s, v3.4s, #1
	WORD $0x4e040d23 // dup v3.4s, w9
	WORD $0x6f3f04c6 // ushr v6.4s, v6.4s, #1
	WORD $0x6f3f04a5 // ushr v5.4s, v5.4s, #1
	WORD $0xaa1f03e9 // mov x9, xzr
	WORD $0x52a96810 // mov w16, #1262485504
	WORD $0x52b96811 // mov w17, #-884998144
	WORD $0x72b7e620 // movk w0, #48945, lsl #16
	WORD $0x6e21d8e7 // ucvtf v7.4s, v7.4s
	WORD $0x6e21d890 // ucvtf v16.4s, v4.4s
	WORD $0x4ea31c64 // mov v4.16b, v3.16b
	WORD $0x6e21d8b1 // ucvtf v17.4s, v5.4s
	WORD $0x6e21d8d2 // ucvtf v18.4s, v6.4s
	WORD $0x4ea31c65 // mov v5.16b, v3.16b
	WORD $0x4ea31c66 // mov v6.16b, v3.16b
	WORD $0x72b6b7e3 // movk w3, #46527, lsl #16
	WORD $0x72a72a24 // movk w4, #14673, lsl #16
	WORD $0x72a756d7 // movk w23, #15030, lsl #16
	WORD $0x72a78118 // movk w24, #15368, lsl #16
	WORD $0x72a7c55a // movk w26, #15914, lsl #16
	WORD $0x4e30cc24 // fmla v4.4s, v1.4s, v16.4s
	WORD $0x4e27cc25 // fmla v5.4s, v1.4s, v7.4s
	WORD $0x6f04e507 // movi v7.2d, #0xff000000ff000000
	WORD $0x4e32cc26 // fmla v6.4s, v1.4s, v18.4s
	WORD $0x4e31cc23 // fmla v3.4s, v1.4s, v17.4s
	WORD $0x6f04e510 // movi v16.2d, #0xff000000ff000000
	WORD $0x6f04e511 // movi v17.2d, #0xff000000ff000000
	WORD $0x6f04e512 // movi v18.2d, #0xff000000ff000000
	// .LBB66_14:
	WORD $0xbc6979bb // ldr s27, [x13, x9, lsl #2]
	WORD $0x8b09182e // add x14, x1, x9, lsl #6
	WORD $0x91000529 // add x9, x9, #1
	WORD $0xeb0901ff // cmp x15, x9
	WORD $0x4f9b931c // fmul v28.4s, v24.4s, v27.s[0]
	WORD $0x4f9b933d // fmul v29.4s, v25.4s, v27.s[0]
	WORD $0x4f9b935e // fmul v30.4s, v26.4s, v27.s[0]
	WORD $0x4f9b92fb // fmul v27.4s, v23.4s, v27.s[0]
	WORD $0xad40fdc8 // ldp q8, q31, [x14, #16]
	WORD $0x3dc001c9 // ldr q9, [x14]
	WORD $0x3dc00dca // ldr q10, [x14, #48]
	WORD $0x4e35cd1d // fmla v29.4s, v8.4s, v21.4s
	WORD $0x4e34cffc // fmla v28.4s, v31.4s, v20.4s
	WORD $0x4e33cd5b // fmla v27.4s, v10.4s, v19.4s
	WORD $0x4e36cd3e // fmla v30.4s, v9.4s, v22.4s
	WORD $0x6ea7e7bf // fcmgt v31.4s, v29.4s, v7.4s
	WORD $0x6eb1e788 // fcmgt v8.4s, v28.4s, v17.4s
	WORD $0x6eb2e769 // fcmgt v9.4s, v27.4s, v18.4s
	WORD $0x6eb0e7ca // fcmgt v10.4s, v30.4s, v16.4s
	WORD $0xad0075de // stp q30, q29, [x14]
	WORD $0xad016ddc // stp q28, q27, [x14, #32]
	WORD $0x6ea81f91 // bit v17.16b, v28.16b, v8.16b
	WORD $0x6ebf1fa7 // bit v7.16b, v29.16b, v31.16b
	WORD $0x6eaa1fd0 // bit v16.16b, v30.16b, v10.16b
	WORD $0x6ea91f72 // bit v18.16b, v27.16b, v9.16b
	WORD $0x54fffce1 // b.ne .LBB66_14
	WORD $0x6f00e413 // movi v19.2d, #0000000000000000
	WORD $0x6f00e414 // movi v20.2d, #0000000000000000
	WORD $0xf9401ffe // ldr x30, [sp, #56]
	WORD $0x6f00e415 // movi v21.2d, #0000000000000000
	WORD $0x6f00e416 // movi v22.2d, #0000000000000000
	WORD $0x5295476e // mov w14, #43579
	WORD $0x52954f19 // mov w25, #43640
	WORD $0xaa0103e9 // mov x9, x1
	WORD $0xaa0f03f6 // mov x22, x15
	WORD $0xaa0803fb // mov x27, x8
	WORD $0x52b855c8 // mov w8, #-1028784128
	WORD $0x52a8560c // mov w12, #1118830592
	WORD $0x72a7f70e // movk w14, #16312, lsl #16
	WORD $0x72a7a559 // movk w25, #15658, lsl #16
	// .LBB66_16:
	WORD $0xad406137 // ldp q23, q24, [x9]
	WORD $0x4e040d1b // dup v27.4s, w8
	WORD $0xad416939 // ldp q25, q26, [x9, #32]
	WORD $0x4e040dca // dup v10.4s, w14
	WORD $0x4e040c6c // dup v12.4s, w3
	WORD $0xf10006d6 // subs x22, x22, #1
	WORD $0x4ea7d718 // fsub v24.4s, v24.4s, v7.4s
	WORD $0x4eb0d6f7 // fsub v23.4s, v23.4s, v16.4s
	WORD $0x4eb1d739 // fsub v25.4s, v25.4s, v17.4s
	WORD $0x4eb2d75a // fsub v26.4s, v26.4s, v18.4s
	WORD $0x6eb8e77d // fcmgt v29.4s, v27.4s, v24.4s
	WORD $0x6eb7e77c // fcmgt v28.4s, v27.4s, v23.4s
	WORD $0x6eb9e77e // fcmgt v30.4s, v27.4s, v25.4s
	WORD $0x6ebae77f // fcmgt v31.4s, v27.4s, v26.4s
	WORD $0x4ebd1fa8 // mov v8.16b, v29.16b
	WORD $0x6ebc1f77 // bit v23.16b, v27.16b, v28.16b
	WORD $0x4e040d9c // dup v28.4s, w12
	WORD $0x6ebe1f79 // bit v25.16b, v27.16b, v30.16b
	WORD $0x6ebf1f7a // bit v26.16b, v27.16b, v31.16b
	WORD $0x6e781f68 // bsl v8.16b, v27.16b, v24.16b
	WORD $0x4e040e18 // dup v24.4s, w16
	WORD $0x6ebce6fb // fcmgt v27.4s, v23.4s, v28.4s
	WORD $0x6ebce73f // fcmgt v31.4s, v25.4s, v28.4s
	WORD $0x6ebce749 // fcmgt v9.4s, v26.4s, v28.4s
	WORD $0x6ebce51e // fcmgt v30.4s, v8.4s, v28.4s
	WORD $0x4ebb1f7d // mov v29.16b, v27.16b
	WORD $0x6ebf1f99 // bit v25.16b, v28.16b, v31.16b
	WORD $0x6ea91f9a // bit v26.16b, v28.16b, v9.16b
	WORD $0x4e040e3f // dup v31.4s, w17
	WORD $0x4e040c09 // dup v9.4s, w0
	WORD $0x4ebe1fdb // mov v27.16b, v30.16b
	WORD $0x6e771f9d // bsl v29.16b, v28.16b, v23.16b
	WORD $0x4eb81f1e // mov v30.16b, v24.16b
	WORD $0x4eb81f17 // mov v23.16b, v24.16b
	WORD $0x6e681f9b // bsl v27.16b, v28.16b, v8.16b
	WORD $0x4eb81f1c // mov v28.16b, v24.16b
	WORD $0x4e3dcd58 // fmla v24.4s, v10.4s, v29.4s
	WORD $0x4e3acd57 // fmla v23.4s, v10.4s, v26.4s
	WORD $0x4e39cd5c // fmla v28.4s, v10.4s, v25.4s
	WORD $0x4e3bcd5e // fmla v30.4s, v10.4s, v27.4s
	WORD $0x4e3fd708 // fadd v8.4s, v24.4s, v31.4s
	WORD $0x4f375718 // shl v24.4s, v24.4s, #23
	WORD $0x4e3fd78b // fadd v11.4s, v28.4s, v31.4s
	WORD $0x4f37579c // shl v28.4s, v28.4s, #23
	WORD $0x4e3fd7ca // fadd v10.4s, v30.4s, v31.4s
	WORD $0x4e3fd6ff // fadd v31.4s, v23.4s, v31.4s
	WORD $0x4f3757de // shl v30.4s, v30.4s, #23
	WORD $0x4e28cd3d // fmla v29.4s, v9.4s, v8.4s
	WORD $0x4f3756f7 // shl v23.4s, v23.4s, #23
	WORD $0x4e2bcd39 // fmla v25.4s, v9.4s, v11.4s
	WORD $0x4e2acd3b // fmla v27.4s, v9.4s, v10.4s
	WORD $0x4e3fcd3a // fmla v26.4s, v9.4s, v31.4s
	WORD $0x4e040ee9 // dup v9.4s, w23
	WORD $0x4e28cd9d // fmla v29.4s, v12.4s, v8.4s
	WORD $0x4e040c88 // dup v8.4s, w4
	WORD $0x4e2bcd99 // fmla v25.4s, v12.4s, v11.4s
	WORD $0x4ea91d2b // mov v11.16b, v9.16b
	WORD $0x4e2acd9b // fmla v27.4s, v12.4s, v10.4s
	WORD $0x4e040f0a // dup v10.4s, w24
	WORD $0x4e3fcd9a // fmla v26.4s, v12.4s, v31.4s
	WORD $0x4ea91d2c // mov v12.16b, v9.16b
	WORD $0x4ea91d3f // mov v31.16b, v9.16b
	WORD $0x4e3dcd09 // fmla v9.4s, v8.4s, v29.4s
	WORD $0x4eaa1d4d // mov v13.16b, v10.16b
	WORD $0x4eaa1d4e // mov v14.16b, v10.16b
	WORD $0x4e3bcd0c // fmla v12.4s, v8.4s, v27.4s
	WORD $0x4e3acd0b // fmla v11.4s, v8.4s, v26.4s
	WORD $0x4e39cd1f // fmla v31.4s, v8.4s, v25.4s
	WORD $0x4e040f28 // dup v8.4s, w25
	WORD $0x4e29cfad // fmla v13.4s, v29.4s, v9.4s
	WORD $0x4eaa1d49 // mov v9.16b, v10.16b
	WORD $0x4e2ccf6e // fmla v14.4s, v27.4s, v12.4s
	WORD $0x4e2bcf4a // fmla v10.4s, v26.4s, v11.4s
	WORD $0x4ea81d0b // mov v11.16b, v8.16b
	WORD $0x4e3fcf29 // fmla v9.4s, v25.4s, v31.4s
	WORD $0x4ea81d1f // mov v31.16b, v8.16b
	WORD $0x4ea81d0c // mov v12.16b, v8.16b
	WORD $0x4e2dcfa8 // fmla v8.4s, v29.4s, v13.4s
	WORD $0x4e040f4d // dup v13.4s, w26
	WORD $0x4e2ecf6b // fmla v11.4s, v27.4s, v14.4s
	WORD $0x4e2acf5f // fmla v31.4s, v26.4s, v10.4s
	WORD $0x4f0167ea // movi v10.4s, #63, lsl #24
	WORD $0x4ead1dae // mov v14.16b, v13.16b
	WORD $0x4e29cf2c // fmla v12.4s, v25.4s, v9.4s
	WORD $0x4ead1da9 // mov v9.16b, v13.16b
	WORD $0x4e2bcf6e // fmla v14.4s, v27.4s, v11.4s
	WORD $0x4ead1dab // mov v11.16b, v13.16b
	WORD $0x4e28cfa9 // fmla v9.4s, v29.4s, v8.4s
	WORD $0x4f0167e8 // movi v8.4s, #63, lsl #24
	WORD $0x4e3fcf4d // fmla v13.4s, v26.4s, v31.4s
	WORD $0x4f0167ff // movi v31.4s, #63, lsl #24
	WORD $0x4e2ccf2b // fmla v11.4s, v25.4s, v12.4s
	WORD $0x4f0167ec // movi v12.4s, #63, lsl #24
	WORD $0x4e29cfaa // fmla v10.4s, v29.4s, v9.4s
	WORD $0x6e3ddfa9 // fmul v9.4s, v29.4s, v29.4s
	WORD $0x4e2ecf68 // fmla v8.4s, v27.4s, v14.4s
	WORD $0x6e3bdf6e // fmul v14.4s, v27.4s, v27.4s
	WORD $0x4e2dcf5f // fmla v31.4s, v26.4s, v13.4s
	WORD $0x6e3adf4d // fmul v13.4s, v26.4s, v26.4s
	WORD $0x4e2bcf2c // fmla v12.4s, v25.4s, v11.4s
	WORD $0x6e39df2b // fmul v11.4s, v25.4s, v25.4s
	WORD $0x4e29cd5d // fmla v29.4s, v10.4s, v9.4s
	WORD $0x4e2ecd1b // fmla v27.4s, v8.4s, v14.4s
	WORD $0x4e2dcffa // fmla v26.4s, v31.4s, v13.4s
	WORD $0x4e2bcd99 // fmla v25.4s, v12.4s, v11.4s
	WORD $0x4e22d7bd // fadd v29.4s, v29.4s, v2.4s
	WORD $0x4e22d77b // fadd v27.4s, v27.4s, v2.4s
	WORD $0x4e22d75a // fadd v26.4s, v26.4s, v2.4s
	WORD $0x4e22d739 // fadd v25.4s, v25.4s, v2.4s
	WORD $0x4ebd8718 // add v24.4s, v24.4s, v29.4s
	WORD $0x4ebb87db // add v27.4s, v30.4s, v27.4s
	WORD $0x4eba86f7 // add v23.4s, v23.4s, v26.4s
	WORD $0x4eb98799 // add v25.4s, v28.4s, v25.4s
	WORD $0x4e38d694 // fadd v20.4s, v20.4s, v24.4s
	WORD $0x4e3bd673 // fadd v19.4s, v19.4s, v27.4s
	WORD $0x4e37d6d6 // fadd v22.4s, v22.4s, v23.4s
	WORD $0x4e39d6b5 // fadd v21.4s, v21.4s, v25.4s
	WORD $0xad004d34 // stp q20, q19, [x9]
	WORD $0xad015935 // stp q21, q22, [x9, #32]
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x54fff101 // b.ne .LBB66_16
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0x6f00e410 // movi v16.2d, #0000000000000000
	WORD $0xf10009ff // cmp x15, #2
	WORD $0x54ffa34b // b.lt .LBB66_3
	WORD $0x6e34dc67 // fmul v7.4s, v3.4s, v20.4s
	WORD $0x6e33dcc6 // fmul v6.4s, v6.4s, v19.4s
	WORD $0xaa0103e9 // mov x9, x1
	WORD $0x6e35dca5 // fmul v5.4s, v5.4s, v21.4s
	WORD $0x6e36dc84 // fmul v4.4s, v4.4s, v22.4s
	WORD $0xd10005ee // sub x14, x15, #1
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	WORD $0x6f00e411 // movi v17.2d, #0000000000000000
	WORD $0x6f00e412 // movi v18.2d, #0000000000000000
	// .LBB66_19:
	WORD $0xad404d34 // ldp q20, q19, [x9]
	WORD $0xf10005ce // subs x14, x14, #1
	WORD $0xad415935 // ldp q21, q22, [x9, #32]
	WORD $0x91010129 // add x9, x9, #64
	WORD $0x6eb3e4d3 // fcmgt v19.4s, v6.4s, v19.4s
	WORD $0x6eb4e4f4 // fcmgt v20.4s, v7.4s, v20.4s
	WORD $0x6eb6e496 // fcmgt v22.4s, v4.4s, v22.4s
	WORD $0x6eb5e4b5 // fcmgt v21.4s, v5.4s, v21.4s
	WORD $0x6eb38463 // sub v3.4s, v3.4s, v19.4s
	WORD $0x6eb48610 // sub v16.4s, v16.4s, v20.4s
	WORD $0x6eb58631 // sub v17.4s, v17.4s, v21.4s
	WORD $0x6eb68652 // sub v18.4s, v18.4s, v22.4s
	WORD $0x54fffe81 // b.ne .LBB66_19
	WORD $0x4f808224 // mul v4.4s, v17.4s, v0.s[0]
	WORD $0x4f808245 // mul v5.4s, v18.4s, v0.s[0]
	WORD $0x4f808206 // mul v6.4s, v16.4s, v0.s[0]
	WORD $0x4f808063 // mul v3.4s, v3.4s, v0.s[0]
	WORD $0x4e451890 // uzp1 v16.8h, v4.8h, v5.8h
	WORD $0x4e4318c7 // uzp1 v7.8h, v6.8h, v3.8h
	WORD $0x17fffcfd // b .LBB66_3
	// .LBB66_21:
	WORD $0xa94c4ff4 // ldp x20, x19, [sp, #192]
	WORD $0xf9403ffd // ldr x29, [sp, #120]
	WORD $0xa94b57f6 // ldp x22, x21, [sp, #176]
	WORD $0xfd4023ee // ldr d14, [sp, #64]
	WORD $0xa94a5ff8 // ldp x24, x23, [sp, #160]
	WORD $0xa94967fa // ldp x26, x25, [sp, #144]
	WORD $0xa9486ffe // ldp x30, x27, [sp, #128]
	WORD $0x6d46a3e9 // ldp d9, d8, [sp, #104]
	WORD $0x6d45abeb // ldp d11, d10, [sp, #88]
	WORD $0x6d44b3ed // ldp d13, d12, [sp, #72]
	WORD $0x910343ff // add sp, sp, #208
	WORD $0xd65f03c0 // ret

	// pair_gradient:
	WORD $0xd10143ff // sub sp, sp, #80
	WORD $0x6d013bef // stp d15, d14, [sp, #16]
	WORD $0x6d0233ed // stp d13, d12, [sp, #32]
	WORD $0x6d032beb // stp d11, d10, [sp, #48]
	WORD $0x6d0423e9 // stp d9, d8, [sp, #64]
	WORD $0xa9422408 // ldp x8, x9, [x0, #32]
	WORD $0xa94a290d // ldp x13, x10, [x8, #160]
	WORD $0xbd40c101 // ldr s1, [x8, #192]
	WORD $0x2d565113 // ldp s19, s20, [x8, #176]
	WORD $0xf100213f // cmp x9, #8
	WORD $0x2d576119 // ldp s25, s24, [x8, #184]
	WORD $0xbd000fe1 // str s1, [sp, #12]
	WORD $0x5400046a // b.ge .LBB67_6
	WORD $0x6f00e401 // movi v1.2d, #0000000000000000
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	WORD $0xaa1f03ee // mov x14, xzr
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	WORD $0x6f00e404 // movi v4.2d, #0000000000000000
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0x6f00e410 // movi v16.2d, #0000000000000000
	WORD $0x6f00e400 // movi v0.2d, #0000000000000000
	WORD $0x6f00e411 // movi v17.2d, #0000000000000000
	// .LBB67_2:
	WORD $0xeb0901df // cmp x14, x9
	WORD $0x540025ea // b.ge .LBB67_62
	WORD $0xf940040c // ldr x12, [x0, #8]
	WORD $0x6f00e41d // movi v29.2d, #0000000000000000
	WORD $0xf240092b // ands x11, x9, #0x7
	WORD $0x8b0e0989 // add x9, x12, x14, lsl #2
	WORD $0x54000f00 // b.eq .LBB67_10
	WORD $0x6f00e416 // movi v22.2d, #0000000000000000
	WORD $0xbd400135 // ldr s21, [x9]
	WORD $0xf100057f // cmp x11, #1
	WORD $0x54001021 // b.ne .LBB67_11
	WORD $0xa9410c01 // ldp x1, x3, [x0, #16]
	WORD $0x2a1f03ef // mov w15, wzr
	WORD $0x2a1f03ec // mov w12, wzr
	WORD $0x2a1f03f1 // mov w17, wzr
	WORD $0x2a1f03e2 // mov w2, wzr
	WORD $0x2a1f03f0 // mov w16, wzr
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0x6f00e41c // movi v28.2d, #0000000000000000
	WORD $0xbc6e783a // ldr s26, [x1, x14, lsl #2]
	WORD $0xbc6e787b // ldr s27, [x3, x14, lsl #2]
	WORD $0x2a1f03e1 // mov w1, wzr
	WORD $0x1400009a // b .LBB67_15
	// .LBB67_6:
	WORD $0x2f00e400 // movi d0, #0000000000000000
	WORD $0x4e040723 // dup v3.4s, v25.s[0]
	WORD $0xf940340c // ldr x12, [x0, #104]
	WORD $0x6f00e411 // movi v17.2d, #0000000000000000
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0xf9400c11 // ldr x17, [x0, #24]
	WORD $0x6f00e410 // movi v16.2d, #0000000000000000
	WORD $0x6f00e404 // movi v4.2d, #0000000000000000
	WORD $0xaa1f03eb // mov x11, xzr
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0xaa0c03e1 // mov x1, x12
	WORD $0x1e202821 // fadd s1, s1, s0
	WORD $0x6f00e400 // movi v0.2d, #0000000000000000
	WORD $0xaa0a03e2 // mov x2, x10
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	WORD $0xa940c00f // ldp x15, x16, [x0, #8]
	WORD $0xaa0d03e3 // mov x3, x13
	WORD $0x4e040435 // dup v21.4s, v1.s[0]
	WORD $0x4e20d476 // fadd v22.4s, v3.4s, v0.4s
	WORD $0x4ea3d417 // fsub v23.4s, v0.4s, v3.4s
	WORD $0x6f00e401 // movi v1.2d, #0000000000000000
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	WORD $0x6ea0faba // fneg v26.4s, v21.4s
	WORD $0x14000024 // b .LBB67_8
	// .LBB67_7:
	WORD $0x6eb5e7f2 // fcmgt v18.4s, v31.4s, v21.4s
	WORD $0x6eb5e7ab // fcmgt v11.4s, v29.4s, v21.4s
	WORD $0x9100216e // add x14, x11, #8
	WORD $0x6e3cdd4a // fmul v10.4s, v10.4s, v28.4s
	WORD $0x6e3bdd08 // fmul v8.4s, v8.4s, v27.4s
	WORD $0x9100416b // add x11, x11, #16
	WORD $0x6e3bdfdb // fmul v27.4s, v30.4s, v27.4s
	WORD $0x6e3cdd3c // fmul v28.4s, v9.4s, v28.4s
	WORD $0x91008210 // add x16, x16, #32
	WORD $0x6e3ddfbe // fmul v30.4s, v29.4s, v29.4s
	WORD $0x6e3fdfe9 // fmul v9.4s, v31.4s, v31.4s
	WORD $0x91008231 // add x17, x17, #32
	WORD $0x6e7f1eb2 // bsl v18.16b, v21.16b, v31.16b
	WORD $0x6e7d1eab // bsl v11.16b, v21.16b, v29.16b
	WORD $0x91008063 // add x3, x3, #32
	WORD $0x4e2ad631 // fadd v17.4s, v17.4s, v10.4s
	WORD $0x4e28d400 // fadd v0.4s, v0.4s, v8.4s
	WORD $0xeb09017f // cmp x11, x9
	WORD $0x4e3cd610 // fadd v16.4s, v16.4s, v28.4s
	WORD $0x4e3bd4e7 // fadd v7.4s, v7.4s, v27.4s
	WORD $0x91008042 // add x2, x2, #32
	WORD $0x4e29d484 // fadd v4.4s, v4.4s, v9.4s
	WORD $0x4e3ed4a5 // fadd v5.4s, v5.4s, v30.4s
	WORD $0x91008021 // add x1, x1, #32
	WORD $0x6eb2e74c // fcmgt v12.4s, v26.4s, v18.4s
	WORD $0x6eabe74d // fcmgt v13.4s, v26.4s, v11.4s
	WORD $0xaa0e03eb // mov x11, x14
	WORD $0xac8175ff // stp q31, q29, [x15], #32
	WORD $0x6eac1f52 // bit v18.16b, v26.16b, v12.16b
	WORD $0x6ead1f4b // bit v11.16b, v26.16b, v13.16b
	WORD $0x6e32de52 // fmul v18.4s, v18.4s, v18.4s
	WORD $0x6e2bdd6b // fmul v11.4s, v11.4s, v11.4s
	WORD $0x4e32d442 // fadd v2.4s, v2.4s, v18.4s
	WORD $0x4e2bd4c6 // fadd v6.4s, v6.4s, v11.4s
	WORD $0x54fff5cc // b.gt .LBB67_2
	// .LBB67_8:
	WORD $0xad40723b // ldp q27, q28, [x17]
	WORD $0x4ea0eb7d // fcmlt v29.4s, v27.4s, #0.0
	WORD $0x4ea0cb9e // fcmgt v30.4s, v28.4s, #0.0
	WORD $0x4ea0cb7f // fcmgt v31.4s, v27.4s, #0.0
	WORD $0x4ea0eb88 // fcmlt v8.4s, v28.4s, #0.0
	WORD $0x4f98938b // fmul v11.4s, v28.4s, v24.s[0]
	WORD $0x4f98936c // fmul v12.4s, v27.4s, v24.s[0]
	WORD $0x4e371fbd // and v29.16b, v29.16b, v23.16b
	WORD $0x4e361fff // and v31.16b, v31.16b, v22.16b
	WORD $0x4e361fc9 // and v9.16b, v30.16b, v22.16b
	WORD $0x4e371d08 // and v8.16b, v8.16b, v23.16b
	WORD $0x4ebd1ffd // orr v29.16b, v31.16b, v29.16b
	WORD $0x4ea81d2d // orr v13.16b, v9.16b, v8.16b
	WORD $0xad4029e8 // ldp q8, q10, [x15]
	WORD $0xad40261e // ldp q30, q9, [x16]
	WORD $0x4e3dd58c // fadd v12.4s, v12.4s, v29.4s
	WORD $0x4e2dd57d // fadd v29.4s, v11.4s, v13.4s
	WORD $0x4ebed51f // fsub v31.4s, v8.4s, v30.4s
	WORD $0x4ea9d54e // fsub v14.4s, v10.4s, v9.4s
	WORD $0x4e3dd5dd // fadd v29.4s, v14.4s, v29.4s
	WORD $0x4e2cd7ff // fadd v31.4s, v31.4s, v12.4s
	WORD $0xb4fff90c // cbz x12, .LBB67_7
	WORD $0xad40384b // ldp q11, q14, [x2]
	WORD $0xad40346c // ldp q12, q13, [x3]
	WORD $0x4f93916b // fmul v11.4s, v11.4s, v19.s[0]
	WORD $0x4f9391ce // fmul v14.4s, v14.4s, v19.s[0]
	WORD $0x4f94918f // fmul v15.4s, v12.4s, v20.s[0]
	WORD $0x4f9491b2 // fmul v18.4s, v13.4s, v20.s[0]
	WORD $0x4e2bd5eb // fadd v11.4s, v15.4s, v11.4s
	WORD $0x4e2ed652 // fadd v18.4s, v18.4s, v14.4s
	WORD $0xad403c2e // ldp q14, q15, [x1]
	WORD $0x4eabd7ff // fsub v31.4s, v31.4s, v11.4s
	WORD $0x4eb2d7bd // fsub v29.4s, v29.4s, v18.4s
	WORD $0x4f9393f2 // fmul v18.4s, v31.4s, v19.s[0]
	WORD $0x4f9393ab // fmul v11.4s, v29.4s, v19.s[0]
	WORD $0x6e3fdd8c // fmul v12.4s, v12.4s, v31.4s
	WORD $0x6e3dddad // fmul v13.4s, v13.4s, v29.4s
	WORD $0x4e32d5d2 // fadd v18.4s, v14.4s, v18.4s
	WORD $0x4e2bd5eb // fadd v11.4s, v15.4s, v11.4s
	WORD $0x4e2cd421 // fadd v1.4s, v1.4s, v12.4s
	WORD $0x4e2dd463 // fadd v3.4s, v3.4s, v13.4s
	WORD $0xad002c32 // stp q18, q11, [x1]
	WORD $0x17ffffb3 // b .LBB67_7
	// .LBB67_10:
	WORD $0x2a1f03ef // mov w15, wzr
	WORD $0x2a1f03ec // mov w12, wzr
	WORD $0x2a1f03f1 // mov w17, wzr
	WORD $0x2a1f03e2 // mov w2, wzr
	WORD $0x2a1f03f0 // mov w16, wzr
	WORD $0x6f00e41a // movi v26.2d, #0000000000000000
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0x6f00e415 // movi v21.2d, #0000000000000000
	WORD $0x6f00e416 // movi v22.2d, #0000000000000000
	WORD $0x6f00e41b // movi v27.2d, #0000000000000000
	WORD $0x6f00e41c // movi v28.2d, #0000000000000000
	WORD $0x2a1f03e1 // mov w1, wzr
	WORD $0x14000026 // b .LBB67_15
	// .LBB67_11:
	WORD $0x9100112c // add x12, x9, #4
	WORD $0xf1000d7f // cmp x11, #3
	WORD $0x0d409195 // ld1 { v21.s }[1], [x12]
	WORD $0x540002c3 // b.lo .LBB67_14
	WORD $0x9100212c // add x12, x9, #8
	WORD $0xf1000d7f // cmp x11, #3
	WORD $0x4d408195 // ld1 { v21.s }[2], [x12]
	WORD $0x54002001 // b.ne .LBB67_89
	WORD $0xa9410c02 // ldp x2, x3, [x0, #16]
	WORD $0xd37ef5d1 // lsl x17, x14, #2
	WORD $0x2a1f03ef // mov w15, wzr
	WORD $0x2a1f03ec // mov w12, wzr
	WORD $0x2a1f03f0 // mov w16, wzr
	WORD $0x2a1f03e1 // mov w1, wzr
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0x6f00e41c // movi v28.2d, #0000000000000000
	WORD $0x8b110042 // add x2, x2, x17
	WORD $0x8b110071 // add x17, x3, x17
	WORD $0xfc40845a // ldr d26, [x2], #8
	WORD $0xfc40863b // ldr d27, [x17], #8
	WORD $0x4d40805a // ld1 { v26.s }[2], [x2]
	WORD $0x52800022 // mov w2, #1
	WORD $0x4d40823b // ld1 { v27.s }[2], [x17]
	WORD $0x52800031 // mov w17, #1
	WORD $0x1400000d // b .LBB67_15
	// .LBB67_14:
	WORD $0xa9411003 // ldp x3, x4, [x0, #16]
	WORD $0xd37ef5c2 // lsl x2, x14, #2
	WORD $0x2a1f03ef // mov w15, wzr
	WORD $0x2a1f03ec // mov w12, wzr
	WORD $0x2a1f03f1 // mov w17, wzr
	WORD $0x2a1f03f0 // mov w16, wzr
	WORD $0x2a1f03e1 // mov w1, wzr
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0xfc62687a // ldr d26, [x3, x2]
	WORD $0xfc62689b // ldr d27, [x4, x2]
	WORD $0x6f00e41c // movi v28.2d, #0000000000000000
	WORD $0x52800022 // mov w2, #1
	// .LBB67_15:
	WORD $0x4e040732 // dup v18.4s, v25.s[0]
	WORD $0x4ea0cb99 // fcmgt v25.4s, v28.4s, #0.0
	WORD $0xf9403400 // ldr x0, [x0, #104]
	WORD $0x4ea0eb7e // fcmlt v30.4s, v27.4s, #0.0
	WORD $0x4ea0cb68 // fcmgt v8.4s, v27.4s, #0.0
	WORD $0x4ea0eb89 // fcmlt v9.4s, v28.4s, #0.0
	WORD $0x4eb2d7bf // fsub v31.4s, v29.4s, v18.4s
	WORD $0x4e3dd652 // fadd v18.4s, v18.4s, v29.4s
	WORD $0x4e3f1fdd // and v29.16b, v30.16b, v31.16b
	WORD $0x4e3f1d3e // and v30.16b, v9.16b, v31.16b
	WORD $0x4e321d1f // and v31.16b, v8.16b, v18.16b
	WORD $0x4e321f32 // and v18.16b, v25.16b, v18.16b
	WORD $0x4f989399 // fmul v25.4s, v28.4s, v24.s[0]
	WORD $0x4f989378 // fmul v24.4s, v27.4s, v24.s[0]
	WORD $0x4ebd1ffd // orr v29.16b, v31.16b, v29.16b
	WORD $0x4eb7d6df // fsub v31.4s, v22.4s, v23.4s
	WORD $0x4ebe1e52 // orr v18.16b, v18.16b, v30.16b
	WORD $0x4ebad6be // fsub v30.4s, v21.4s, v26.4s
	WORD $0x4e3dd71d // fadd v29.4s, v24.4s, v29.4s
	WORD $0x4e32d732 // fadd v18.4s, v25.4s, v18.4s
	WORD $0x4e3dd7d9 // fadd v25.4s, v30.4s, v29.4s
	WORD $0x4e32d7f8 // fadd v24.4s, v31.4s, v18.4s
	WORD $0xb4000820 // cbz x0, .LBB67_51
	WORD $0x8b0e09ad // add x13, x13, x14, lsl #2
	WORD $0xb40018cb // cbz x11, .LBB67_88
	WORD $0x6f00e41e // movi v30.2d, #0000000000000000
	WORD $0xbd4001bd // ldr s29, [x13]
	WORD $0x34000062 // cbz w2, .LBB67_19
	// .LBB67_18:
	WORD $0x910011a3 // add x3, x13, #4
	WORD $0x0d40907d // ld1 { v29.s }[1], [x3]
	// .LBB67_19:
	WORD $0x35000f31 // cbnz w17, .LBB67_67
	WORD $0x35000f70 // cbnz w16, .LBB67_68
	// .LBB67_21:
	WORD $0x35000fac // cbnz w12, .LBB67_69
	// .LBB67_22:
	WORD $0x35000fe1 // cbnz w1, .LBB67_70
	// .LBB67_23:
	WORD $0x3500102f // cbnz w15, .LBB67_71
	// .LBB67_24:
	WORD $0x8b0e094a // add x10, x10, x14, lsl #2
	WORD $0xb400106b // cbz x11, .LBB67_72
	// .LBB67_25:
	WORD $0x6f00e41f // movi v31.2d, #0000000000000000
	WORD $0xbd400148 // ldr s8, [x10]
	WORD $0x34000062 // cbz w2, .LBB67_27
	// .LBB67_26:
	WORD $0x9100114d // add x13, x10, #4
	WORD $0x0d4091a8 // ld1 { v8.s }[1], [x13]
	// .LBB67_27:
	WORD $0x35001031 // cbnz w17, .LBB67_73
	WORD $0x35001070 // cbnz w16, .LBB67_74
	// .LBB67_29:
	WORD $0x350010ac // cbnz w12, .LBB67_75
	// .LBB67_30:
	WORD $0x350010e1 // cbnz w1, .LBB67_76
	// .LBB67_31:
	WORD $0x3500112f // cbnz w15, .LBB67_77
	// .LBB67_32:
	WORD $0x8b0e080a // add x10, x0, x14, lsl #2
	WORD $0xb400116b // cbz x11, .LBB67_78
	// .LBB67_33:
	WORD $0x6f00e409 // movi v9.2d, #0000000000000000
	WORD $0xbd40014a // ldr s10, [x10]
	WORD $0x34000062 // cbz w2, .LBB67_35
	// .LBB67_34:
	WORD $0x9100114d // add x13, x10, #4
	WORD $0x0d4091aa // ld1 { v10.s }[1], [x13]
	// .LBB67_35:
	WORD $0x35001131 // cbnz w17, .LBB67_79
	WORD $0x35001170 // cbnz w16, .LBB67_80
	// .LBB67_37:
	WORD $0x350011ac // cbnz w12, .LBB67_81
	// .LBB67_38:
	WORD $0x350011e1 // cbnz w1, .LBB67_82
	// .LBB67_39:
	WORD $0x3400006f // cbz w15, .LBB67_41
	// .LBB67_40:
	WORD $0x9100614d // add x13, x10, #24
	WORD $0x4d4081a9 // ld1 { v9.s }[2], [x13]
	// .LBB67_41:
	WORD $0x4f939112 // fmul v18.4s, v8.4s, v19.s[0]
	WORD $0x4f9493a8 // fmul v8.4s, v29.4s, v20.s[0]
	WORD $0x4f9393ff // fmul v31.4s, v31.4s, v19.s[0]
	WORD $0x4e32d512 // fadd v18.4s, v8.4s, v18.4s
	WORD $0x4f9493c8 // fmul v8.4s, v30.4s, v20.s[0]
	WORD $0x4eb2d739 // fsub v25.4s, v25.4s, v18.4s
	WORD $0x4f939332 // fmul v18.4s, v25.4s, v19.s[0]
	WORD $0x4e2ad654 // fadd v20.4s, v18.4s, v10.4s
	WORD $0xb400004b // cbz x11, .LBB67_43
	WORD $0xbd000154 // str s20, [x10]
	// .LBB67_43:
	WORD $0x4e3fd51f // fadd v31.4s, v8.4s, v31.4s
	WORD $0x35001082 // cbnz w2, .LBB67_83
	WORD $0x4ebfd718 // fsub v24.4s, v24.4s, v31.4s
	WORD $0x350010d1 // cbnz w17, .LBB67_84
	// .LBB67_45:
	WORD $0x4f939313 // fmul v19.4s, v24.4s, v19.s[0]
	WORD $0x35001110 // cbnz w16, .LBB67_85
	// .LBB67_46:
	WORD $0x4e29d673 // fadd v19.4s, v19.4s, v9.4s
	WORD $0x3500114c // cbnz w12, .LBB67_86
	// .LBB67_47:
	WORD $0x35001161 // cbnz w1, .LBB67_87
	// .LBB67_48:
	WORD $0x3400006f // cbz w15, .LBB67_50
	// .LBB67_49:
	WORD $0x9100614a // add x10, x10, #24
	WORD $0x4d008153 // st1 { v19.s }[2], [x10]
	// .LBB67_50:
	WORD $0x6e38dfd2 // fmul v18.4s, v30.4s, v24.4s
	WORD $0x6e39dfb3 // fmul v19.4s, v29.4s, v25.4s
	WORD $0x4e33d421 // fadd v1.4s, v1.4s, v19.4s
	WORD $0x4e32d463 // fadd v3.4s, v3.4s, v18.4s
	// .LBB67_51:
	WORD $0xb400004b // cbz x11, .LBB67_53
	WORD $0xbd000139 // str s25, [x9]
	// .LBB67_53:
	WORD $0x35000642 // cbnz w2, .LBB67_63
	WORD $0x35000691 // cbnz w17, .LBB67_64
	// .LBB67_55:
	WORD $0x350006d0 // cbnz w16, .LBB67_65
	// .LBB67_56:
	WORD $0x3500070c // cbnz w12, .LBB67_66
	// .LBB67_57:
	WORD $0x34000061 // cbz w1, .LBB67_59
	// .LBB67_58:
	WORD $0x9100512a // add x10, x9, #20
	WORD $0x0d009158 // st1 { v24.s }[1], [x10]
	// .LBB67_59:
	WORD $0x6e3cded3 // fmul v19.4s, v22.4s, v28.4s
	WORD $0x6e3bdeb5 // fmul v21.4s, v21.4s, v27.4s
	WORD $0x6e3cdef4 // fmul v20.4s, v23.4s, v28.4s
	WORD $0x6e3bdf56 // fmul v22.4s, v26.4s, v27.4s
	WORD $0x3400006f // cbz w15, .LBB67_61
	WORD $0x91006129 // add x9, x9, #24
	WORD $0x4d008138 // st1 { v24.s }[2], [x9]
	// .LBB67_61:
	WORD $0x2f00e412 // movi d18, #0000000000000000
	WORD $0xbd400ff7 // ldr s23, [sp, #12]
	WORD $0x4e35d400 // fadd v0.4s, v0.4s, v21.4s
	WORD $0x4e33d631 // fadd v17.4s, v17.4s, v19.4s
	WORD $0x4e36d4e7 // fadd v7.4s, v7.4s, v22.4s
	WORD $0x4e34d610 // fadd v16.4s, v16.4s, v20.4s
	WORD $0x1e322af2 // fadd s18, s23, s18
	WORD $0x4e040652 // dup v18.4s, v18.s[0]
	WORD $0x6eb2e737 // fcmgt v23.4s, v25.4s, v18.4s
	WORD $0x6eb2e71a // fcmgt v26.4s, v24.4s, v18.4s
	WORD $0x6e781e5a // bsl v26.16b, v18.16b, v24.16b
	WORD $0x6e791e57 // bsl v23.16b, v18.16b, v25.16b
	WORD $0x6ea0fa52 // fneg v18.4s, v18.4s
	WORD $0x6e38df18 // fmul v24.4s, v24.4s, v24.4s
	WORD $0x6eb7e65b // fcmgt v27.4s, v18.4s, v23.4s
	WORD $0x6ebae65c // fcmgt v28.4s, v18.4s, v26.4s
	WORD $0x4e38d4a5 // fadd v5.4s, v5.4s, v24.4s
	WORD $0x6ebc1e5a // bit v26.16b, v18.16b, v28.16b
	WORD $0x6efb1ef2 // bif v18.16b, v23.16b, v27.16b
	WORD $0x6e39df37 // fmul v23.4s, v25.4s, v25.4s
	WORD $0x6e32de52 // fmul v18.4s, v18.4s, v18.4s
	WORD $0x6e3adf59 // fmul v25.4s, v26.4s, v26.4s
	WORD $0x4e37d484 // fadd v4.4s, v4.4s, v23.4s
	WORD $0x4e39d4c6 // fadd v6.4s, v6.4s, v25.4s
	WORD $0x4e32d442 // fadd v2.4s, v2.4s, v18.4s
	// .LBB67_62:
	WORD $0x6d4423e9 // ldp d9, d8, [sp, #64]
	WORD $0xad004500 // stp q0, q17, [x8]
	WORD $0x6d432beb // ldp d11, d10, [sp, #48]
	WORD $0xad014107 // stp q7, q16, [x8, #32]
	WORD $0xad021504 // stp q4, q5, [x8, #64]
	WORD $0x6d4233ed // ldp d13, d12, [sp, #32]
	WORD $0xad031902 // stp q2, q6, [x8, #96]
	WORD $0x6d413bef // ldp d15, d14, [sp, #16]
	WORD $0xad040d01 // stp q1, q3, [x8, #128]
	WORD $0x910143ff // add sp, sp, #80
	WORD $0xd65f03c0 // ret
	// .LBB67_63:
	WORD $0x9100112a // add x10, x9, #4
	WORD $0x0d009159 // st1 { v25.s }[1], [x10]
	WORD $0x34fff9d1 // cbz w17, .LBB67_55
	// .LBB67_64:
	WORD $0x9100212a // add x10, x9, #8
	WORD $0x4d008159 // st1 { v25.s }[2], [x10]
	WORD $0x34fff990 // cbz w16, .LBB67_56
	// .LBB67_65:
	WORD $0x9100312a // add x10, x9, #12
	WORD $0x4d009159 // st1 { v25.s }[3], [x10]
	WORD $0x34fff94c // cbz w12, .LBB67_57
	// .LBB67_66:
	WORD $0xbd001138 // str s24, [x9, #16]
	WORD $0x35fff921 // cbnz w1, .LBB67_58
	WORD $0x17ffffca // b .LBB67_59
	// .LBB67_67:
	WORD $0x910021a3 // add x3, x13, #8
	WORD $0x4d40807d // ld1 { v29.s }[2], [x3]
	WORD $0x34fff0f0 // cbz w16, .LBB67_21
	// .LBB67_68:
	WORD $0x910031a3 // add x3, x13, #12
	WORD $0x4d40907d // ld1 { v29.s }[3], [x3]
	WORD $0x34fff0ac // cbz w12, .LBB67_22
	// .LBB67_69:
	WORD $0x910041a3 // add x3, x13, #16
	WORD $0x0d40807e // ld1 { v30.s }[0], [x3]
	WORD $0x34fff061 // cbz w1, .LBB67_23
	// .LBB67_70:
	WORD $0x910051a3 // add x3, x13, #20
	WORD $0x0d40907e // ld1 { v30.s }[1], [x3]
	WORD $0x34fff02f // cbz w15, .LBB67_24
	// .LBB67_71:
	WORD $0x910061ad // add x13, x13, #24
	WORD $0x4d4081be // ld1 { v30.s }[2], [x13]
	WORD $0x8b0e094a // add x10, x10, x14, lsl #2
	WORD $0xb5ffefeb // cbnz x11, .LBB67_25
	// .LBB67_72:
	WORD $0x6f00e408 // movi v8.2d, #0000000000000000
	WORD $0x6f00e41f // movi v31.2d, #0000000000000000
	WORD $0x35ffefe2 // cbnz w2, .LBB67_26
	WORD $0x17ffff80 // b .LBB67_27
	// .LBB67_73:
	WORD $0x9100214d // add x13, x10, #8
	WORD $0x4d4081a8 // ld1 { v8.s }[2], [x13]
	WORD $0x34ffeff0 // cbz w16, .LBB67_29
	// .LBB67_74:
	WORD $0x9100314d // add x13, x10, #12
	WORD $0x4d4091a8 // ld1 { v8.s }[3], [x13]
	WORD $0x34ffefac // cbz w12, .LBB67_30
	// .LBB67_75:
	WORD $0x9100414d // add x13, x10, #16
	WORD $0x0d4081bf // ld1 { v31.s }[0], [x13]
	WORD $0x34ffef61 // cbz w1, .LBB67_31
	// .LBB67_76:
	WORD $0x9100514d // add x13, x10, #20
	WORD $0x0d4091bf // ld1 { v31.s }[1], [x13]
	WORD $0x34ffef2f // cbz w15, .LBB67_32
	// .LBB67_77:
	WORD $0x9100614a // add x10, x10, #24
	WORD $0x4d40815f // ld1 { v31.s }[2], [x10]
	WORD $0x8b0e080a // add x10, x0, x14, lsl #2
	WORD $0xb5ffeeeb // cbnz x11, .LBB67_33
	// .LBB67_78:
	WORD $0x6f00e40a // movi v10.2d, #0000000000000000
	WORD $0x6f00e409 // movi v9.2d, #0000000000000000
	WORD $0x35ffeee2 // cbnz w2, .LBB67_34
	WORD $0x17ffff78 // b .LBB67_35
	// .LBB67_79:
	WORD $0x9100214d // add x13, x10, #8
	WORD $0x4d4081aa // ld1 { v10.s }[2], [x13]
	WORD $0x34ffeef0 // cbz w16, .LBB67_37
	// .LBB67_80:
	WORD $0x9100314d // add x13, x10, #12
	WORD $0x4d4091aa // ld1 { v10.s }[3], [x13]
	WORD $0x34ffeeac // cbz w12, .LBB67_38
	// .LBB67_81:
	WORD $0x9100414d // add x13, x10, #16
	WORD $0x0d4081a9 // ld1 { v9.s }[0], [x13]
	WORD $0x34ffee61 // cbz w1, .LBB67_39
	// .LBB67_82:
	WORD $0x9100514d // add x13, x10, #20
	WORD $0x0d4091a9 // ld1 { v9.s }[1], [x13]
	WORD $0x35ffee2f // cbnz w15, .LBB67_40
	WORD $0x17ffff72 // b .LBB67_41
	// .LBB67_83:
	WORD $0x9100114d // add x13, x10, #4
	WORD $0x0d0091b4 // st1 { v20.s }[1], [x13]
	WORD $0x4ebfd718 // fsub v24.4s, v24.4s, v31.4s
	WORD $0x34ffef91 // cbz w17, .LBB67_45
	// .LBB67_84:
	WORD $0x9100214d // add x13, x10, #8
	WORD $0x4d0081b4 // st1 { v20.s }[2], [x13]
	WORD $0x4f939313 // fmul v19.4s, v24.4s, v19.s[0]
	WORD $0x34ffef50 // cbz w16, .LBB67_46
	// .LBB67_85:
	WORD $0x9100314d // add x13, x10, #12
	WORD $0x4d0091b4 // st1 { v20.s }[3], [x13]
	WORD $0x4e29d673 // fadd v19.4s, v19.4s, v9.4s
	WORD $0x34ffef0c // cbz w12, .LBB67_47
	// .LBB67_86:
	WORD $0xbd001153 // str s19, [x10, #16]
	WORD $0x34ffeee1 // cbz w1, .LBB67_48
	// .LBB67_87:
	WORD $0x9100514d // add x13, x10, #20
	WORD $0x0d0091b3 // st1 { v19.s }[1], [x13]
	WORD $0x35ffeeaf // cbnz w15, .LBB67_49
	WORD $0x17ffff76 // b .LBB67_50
	// .LBB67_88:
	WORD $0x6f00e41d // movi v29.2d, #0000000000000000
	WORD $0x6f00e41e // movi v30.2d, #0000000000000000
	WORD $0x35ffe782 // cbnz w2, .LBB67_18
	WORD $0x17ffff3d // b .LBB67_19
	// .LBB67_89:
	WORD $0x9100312c // add x12, x9, #12
	WORD $0xf100117f // cmp x11, #4
	WORD $0x4d409195 // ld1 { v21.s }[3], [x12]
	WORD $0x1a9f97ec // cset w12, hi
	WORD $0xf100157f // cmp x11, #5
	WORD $0x540000a3 // b.lo .LBB67_91
	WORD $0x9100412f // add x15, x9, #16
	WORD $0xf100157f // cmp x11, #5
	WORD $0x0d4081f6 // ld1 { v22.s }[0], [x15]
	WORD $0x54000301 // b.ne .LBB67_98
	// .LBB67_91:
	WORD $0x2a1f03f1 // mov w17, wzr
	WORD $0x2a1f03f0 // mov w16, wzr
	// .LBB67_92:
	WORD $0xf940080f // ldr x15, [x0, #16]
	WORD $0x6f00e417 // movi v23.2d, #0000000000000000
	WORD $0xf100117f // cmp x11, #4
	WORD $0x8b0e09ef // add x15, x15, x14, lsl #2
	WORD $0x54000109 // b.ls .LBB67_95
	WORD $0x910041e1 // add x1, x15, #16
	WORD $0x0d408037 // ld1 { v23.s }[0], [x1]
	WORD $0x370000d1 // tbnz w17, #0, .LBB67_96
	// .LBB67_94:
	WORD $0x2a1f03f1 // mov w17, wzr
	WORD $0x2a1f03e1 // mov w1, wzr
	WORD $0x350000f0 // cbnz w16, .LBB67_97
	WORD $0x14000014 // b .LBB67_101
	// .LBB67_95:
	WORD $0x34ffff91 // cbz w17, .LBB67_94
	// .LBB67_96:
	WORD $0x910051f1 // add x17, x15, #20
	WORD $0x0d409237 // ld1 { v23.s }[1], [x17]
	WORD $0x52800031 // mov w17, #1
	WORD $0x360001d0 // tbz w16, #0, .LBB67_100
	// .LBB67_97:
	WORD $0x910061f0 // add x16, x15, #24
	WORD $0x52800021 // mov w1, #1
	WORD $0x4d408217 // ld1 { v23.s }[2], [x16]
	WORD $0x1400000b // b .LBB67_101
	// .LBB67_98:
	WORD $0x9100512f // add x15, x9, #20
	WORD $0xf1001d7f // cmp x11, #7
	WORD $0x0d4091f6 // ld1 { v22.s }[1], [x15]
	WORD $0x54000561 // b.ne .LBB67_110
	WORD $0x9100612f // add x15, x9, #24
	WORD $0x52800031 // mov w17, #1
	WORD $0x52800030 // mov w16, #1
	WORD $0x4d4081f6 // ld1 { v22.s }[2], [x15]
	WORD $0x17ffffe3 // b .LBB67_92
	// .LBB67_100:
	WORD $0x2a1f03e1 // mov w1, wzr
	// .LBB67_101:
	WORD $0xf9400c10 // ldr x16, [x0, #24]
	WORD $0x6f00e41c // movi v28.2d, #0000000000000000
	WORD $0x3dc001fa // ldr q26, [x15]
	WORD $0xf100157f // cmp x11, #5
	WORD $0x8b0e0a10 // add x16, x16, x14, lsl #2
	WORD $0x3dc0021b // ldr q27, [x16]
	WORD $0x54000163 // b.lo .LBB67_105
	WORD $0x9100420f // add x15, x16, #16
	WORD $0x0d4081fc // ld1 { v28.s }[0], [x15]
	WORD $0x37000131 // tbnz w17, #0, .LBB67_106
	// .LBB67_103:
	WORD $0x2a1f03ef // mov w15, wzr
	WORD $0x35000181 // cbnz w1, .LBB67_108
	WORD $0x52800031 // mov w17, #1
	WORD $0x52800022 // mov w2, #1
	WORD $0x52800030 // mov w16, #1
	WORD $0x2a0f03e1 // mov w1, w15
	WORD $0x17fffee3 // b .LBB67_15
	// .LBB67_105:
	WORD $0x34ffff31 // cbz w17, .LBB67_103
	// .LBB67_106:
	WORD $0x9100520f // add x15, x16, #20
	WORD $0x52800031 // mov w17, #1
	WORD $0x0d4091fc // ld1 { v28.s }[1], [x15]
	WORD $0x36000141 // tbz w1, #0, .LBB67_109
	WORD $0x5280002f // mov w15, #1
	// .LBB67_108:
	WORD $0x91006210 // add x16, x16, #24
	WORD $0x2a0f03e1 // mov w1, w15
	WORD $0x5280002f // mov w15, #1
	WORD $0x4d40821c // ld1 { v28.s }[2], [x16]
	WORD $0x52800031 // mov w17, #1
	WORD $0x52800022 // mov w2, #1
	WORD $0x52800030 // mov w16, #1
	WORD $0x17fffed5 // b .LBB67_15
	// .LBB67_109:
	WORD $0x2a1f03ef // mov w15, wzr
	WORD $0x52800022 // mov w2, #1
	WORD $0x52800030 // mov w16, #1
	WORD $0x52800021 // mov w1, #1
	WORD $0x17fffed0 // b .LBB67_15
	// .LBB67_110:
	WORD $0x2a1f03f0 // mov w16, wzr
	WORD $0x52800031 // mov w17, #1
	WORD $0x17ffffbb // b .LBB67_92

	// descend:
	WORD $0xf9401408 // ldr x8, [x0, #40]
	WORD $0xf100211f // cmp x8, #8
	WORD $0x540002aa // b.ge .LBB68_6
	WORD $0xaa1f03eb // mov x11, xzr
	// .LBB68_2:
	WORD $0xeb08017f // cmp x11, x8
	WORD $0x54002e8a // b.ge .LBB68_107
	WORD $0xf940040a // ldr x10, [x0, #8]
	WORD $0xf9401009 // ldr x9, [x0, #32]
	WORD $0xf2400908 // ands x8, x8, #0x7
	WORD $0x8b0b094d // add x13, x10, x11, lsl #2
	WORD $0x54000e00 // b.eq .LBB68_14
	WORD $0x6f00e400 // movi v0.2d, #0000000000000000
	WORD $0xbd4001a1 // ldr s1, [x13]
	WORD $0xf100051f // cmp x8, #1
	WORD $0x54002fc1 // b.ne .LBB68_116
	WORD $0xf940080f // ldr x15, [x0, #16]
	WORD $0x2a1f03ec // mov w12, wzr
	WORD $0x2a1f03ee // mov w14, wzr
	WORD $0x2a1f03f1 // mov w17, wzr
	WORD $0x2a1f03f0 // mov w16, wzr
	WORD $0x2a1f03ea // mov w10, wzr
	WORD $0xbc6b79e3 // ldr s3, [x15, x11, lsl #2]
	WORD $0x1400006c // b .LBB68_15
	// .LBB68_6:
	WORD $0xa941a40c // ldp x12, x9, [x0, #24]
	WORD $0x2f00e401 // movi d1, #0000000000000000
	WORD $0xa946c00f // ldp x15, x16, [x0, #104]
	WORD $0xaa1f03ea // mov x10, xzr
	WORD $0xa940b80d // ldp x13, x14, [x0, #8]
	WORD $0x2d400122 // ldp s2, s0, [x9]
	WORD $0xaa0c03f1 // mov x17, x12
	WORD $0x2d418d25 // ldp s5, s3, [x9, #12]
	WORD $0xaa1003e1 // mov x1, x16
	WORD $0xbd400924 // ldr s4, [x9, #8]
	WORD $0xaa0f03e2 // mov x2, x15
	WORD $0x1e212841 // fadd s1, s2, s1
	WORD $0x4e040421 // dup v1.4s, v1.s[0]
	WORD $0x6ea0f822 // fneg v2.4s, v1.4s
	WORD $0x1400000b // b .LBB68_8
	// .LBB68_7:
	WORD $0x9100214b // add x11, x10, #8
	WORD $0x9100414a // add x10, x10, #16
	WORD $0x910081ad // add x13, x13, #32
	WORD $0x910081ce // add x14, x14, #32
	WORD $0x91008042 // add x2, x2, #32
	WORD $0xeb08015f // cmp x10, x8
	WORD $0x91008021 // add x1, x1, #32
	WORD $0x91008231 // add x17, x17, #32
	WORD $0xaa0b03ea // mov x10, x11
	WORD $0x54fffaac // b.gt .LBB68_2
	// .LBB68_8:
	WORD $0xad401dc6 // ldp q6, q7, [x14]
	WORD $0x6ea1e4d0 // fcmgt v16.4s, v6.4s, v1.4s
	WORD $0x6ea1e4f1 // fcmgt v17.4s, v7.4s, v1.4s
	WORD $0x6eb01c26 // bit v6.16b, v1.16b, v16.16b
	WORD $0x6eb11c27 // bit v7.16b, v1.16b, v17.16b
	WORD $0x6ea6e450 // fcmgt v16.4s, v2.4s, v6.4s
	WORD $0x6ea7e451 // fcmgt v17.4s, v2.4s, v7.4s
	WORD $0x6e661c50 // bsl v16.16b, v2.16b, v6.16b
	WORD $0x6e671c51 // bsl v17.16b, v2.16b, v7.16b
	WORD $0xad4019a7 // ldp q7, q6, [x13]
	WORD $0x4f809210 // fmul v16.4s, v16.4s, v0.s[0]
	WORD $0x4f809231 // fmul v17.4s, v17.4s, v0.s[0]
	WORD $0x4f8490f2 // fmul v18.4s, v7.4s, v4.s[0]
	WORD $0x4f8490d3 // fmul v19.4s, v6.4s, v4.s[0]
	WORD $0x4e30d652 // fadd v18.4s, v18.4s, v16.4s
	WORD $0x4e31d673 // fadd v19.4s, v19.4s, v17.4s
	WORD $0x4eb21e50 // mov v16.16b, v18.16b
	WORD $0x4eb31e71 // mov v17.16b, v19.16b
	WORD $0xb400014f // cbz x15, .LBB68_10
	WORD $0x2d42c530 // ldp s16, s17, [x9, #20]
	WORD $0xad405454 // ldp q20, q21, [x2]
	WORD $0x4f919256 // fmul v22.4s, v18.4s, v17.s[0]
	WORD $0x4f919271 // fmul v17.4s, v19.4s, v17.s[0]
	WORD $0x4f909294 // fmul v20.4s, v20.4s, v16.s[0]
	WORD $0x4f9092b5 // fmul v21.4s, v21.4s, v16.s[0]
	WORD $0x4e36d690 // fadd v16.4s, v20.4s, v22.4s
	WORD $0x4e31d6b1 // fadd v17.4s, v21.4s, v17.4s
	WORD $0xad004450 // stp q16, q17, [x2]
	// .LBB68_10:
	WORD $0xb4000350 // cbz x16, .LBB68_12
	WORD $0x6e33de73 // fmul v19.4s, v19.4s, v19.4s
	WORD $0x6e32de52 // fmul v18.4s, v18.4s, v18.4s
	WORD $0x9100b12b // add x11, x9, #44
	WORD $0x2d43d534 // ldp s20, s21, [x9, #28]
	WORD $0xad405837 // ldp q23, q22, [x1]
	WORD $0x4f959273 // fmul v19.4s, v19.4s, v21.s[0]
	WORD $0x4f959252 // fmul v18.4s, v18.4s, v21.s[0]
	WORD $0x4f9492d6 // fmul v22.4s, v22.4s, v20.s[0]
	WORD $0x4f9492f4 // fmul v20.4s, v23.4s, v20.s[0]
	WORD $0xbd402537 // ldr s23, [x9, #36]
	WORD $0x4f979231 // fmul v17.4s, v17.4s, v23.s[0]
	WORD $0x4f979210 // fmul v16.4s, v16.4s, v23.s[0]
	WORD $0x4e33d6d3 // fadd v19.4s, v22.4s, v19.4s
	WORD $0x4e32d692 // fadd v18.4s, v20.4s, v18.4s
	WORD $0xbd402936 // ldr s22, [x9, #40]
	WORD $0x4f969278 // fmul v24.4s, v19.4s, v22.s[0]
	WORD $0x4f969254 // fmul v20.4s, v18.4s, v22.s[0]
	WORD $0x4d40c976 // ld1r { v22.4s }, [x11]
	WORD $0xad004c32 // stp q18, q19, [x1]
	WORD $0x6ea1fb15 // fsqrt v21.4s, v24.4s
	WORD $0x6ea1fa94 // fsqrt v20.4s, v20.4s
	WORD $0x4e35d6d5 // fadd v21.4s, v22.4s, v21.4s
	WORD $0x6e35fe31 // fdiv v17.4s, v17.4s, v21.4s
	WORD $0x4e34d6d4 // fadd v20.4s, v22.4s, v20.4s
	WORD $0x6e34fe10 // fdiv v16.4s, v16.4s, v20.4s
	// .LBB68_12:
	WORD $0x4f8590f2 // fmul v18.4s, v7.4s, v5.s[0]
	WORD $0x4f8590d3 // fmul v19.4s, v6.4s, v5.s[0]
	WORD $0x4e32d610 // fadd v16.4s, v16.4s, v18.4s
	WORD $0x4e33d631 // fadd v17.4s, v17.4s, v19.4s
	WORD $0x4f839210 // fmul v16.4s, v16.4s, v3.s[0]
	WORD $0x4f839231 // fmul v17.4s, v17.4s, v3.s[0]
	WORD $0x4eb0d4e7 // fsub v7.4s, v7.4s, v16.4s
	WORD $0x4eb1d4c6 // fsub v6.4s, v6.4s, v17.4s
	WORD $0xad0019a7 // stp q7, q6, [x13]
	WORD $0xb4fff6ec // cbz x12, .LBB68_7
	WORD $0x2d464530 // ldp s16, s17, [x9, #48]
	WORD $0xad404e32 // ldp q18, q19, [x17]
	WORD $0x4f9190e7 // fmul v7.4s, v7.4s, v17.s[0]
	WORD $0x4f9190c6 // fmul v6.4s, v6.4s, v17.s[0]
	WORD $0x4f909252 // fmul v18.4s, v18.4s, v16.s[0]
	WORD $0x4f909270 // fmul v16.4s, v19.4s, v16.s[0]
	WORD $0x4e27d647 // fadd v7.4s, v18.4s, v7.4s
	WORD $0x4e26d606 // fadd v6.4s, v16.4s, v6.4s
	WORD $0xad001a27 // stp q7, q6, [x17]
	WORD $0x17ffffad // b .LBB68_7
	// .LBB68_14:
	WORD $0x2a1f03ec // mov w12, wzr
	WORD $0x2a1f03ee // mov w14, wzr
	WORD $0x2a1f03f1 // mov w17, wzr
	WORD $0x2a1f03f0 // mov w16, wzr
	WORD $0x2a1f03ea // mov w10, wzr
	WORD $0x6f00e401 // movi v1.2d, #0000000000000000
	WORD $0x6f00e400 // movi v0.2d, #0000000000000000
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	// .LBB68_15:
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x2a1f03ef // mov w15, wzr
	// .LBB68_16:
	WORD $0x2f00e404 // movi d4, #0000000000000000
	WORD $0x2d401925 // ldp s5, s6, [x9]
	WORD $0xf9403401 // ldr x1, [x0, #104]
	WORD $0x1e2428a4 // fadd s4, s5, s4
	WORD $0x4e040484 // dup v4.4s, v4.s[0]
	WORD $0x6ea4e465 // fcmgt v5.4s, v3.4s, v4.4s
	WORD $0x6ea4e447 // fcmgt v7.4s, v2.4s, v4.4s
	WORD $0x6ea51c83 // bit v3.16b, v4.16b, v5.16b
	WORD $0x6ea0f885 // fneg v5.4s, v4.4s
	WORD $0x6ea71c82 // bit v2.16b, v4.16b, v7.16b
	WORD $0x6ea3e4a4 // fcmgt v4.4s, v5.4s, v3.4s
	WORD $0x6ea2e4a7 // fcmgt v7.4s, v5.4s, v2.4s
	WORD $0x6ea41ca3 // bit v3.16b, v5.16b, v4.16b
	WORD $0x6ea71ca2 // bit v2.16b, v5.16b, v7.16b
	WORD $0xbd400924 // ldr s4, [x9, #8]
	WORD $0x4f849025 // fmul v5.4s, v1.4s, v4.s[0]
	WORD $0x4f849004 // fmul v4.4s, v0.4s, v4.s[0]
	WORD $0x4f869063 // fmul v3.4s, v3.4s, v6.s[0]
	WORD $0x4f869042 // fmul v2.4s, v2.4s, v6.s[0]
	WORD $0x4e22d482 // fadd v2.4s, v4.4s, v2.4s
	WORD $0x4e23d4a3 // fadd v3.4s, v5.4s, v3.4s
	WORD $0x4ea31c64 // mov v4.16b, v3.16b
	WORD $0x4ea21c45 // mov v5.16b, v2.16b
	WORD $0xb40007a1 // cbz x1, .LBB68_44
	WORD $0x8b0b0821 // add x1, x1, x11, lsl #2
	WORD $0xb4002068 // cbz x8, .LBB68_120
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0xbd400024 // ldr s4, [x1]
	WORD $0x34000071 // cbz w17, .LBB68_20
	// .LBB68_19:
	WORD $0x91001022 // add x2, x1, #4
	WORD $0x0d409044 // ld1 { v4.s }[1], [x2]
	// .LBB68_20:
	WORD $0x34000490 // cbz w16, .LBB68_36
	WORD $0x91002022 // add x2, x1, #8
	WORD $0x4d408044 // ld1 { v4.s }[2], [x2]
	WORD $0x3500044e // cbnz w14, .LBB68_37
	// .LBB68_22:
	WORD $0x3400048a // cbz w10, .LBB68_38
	// .LBB68_23:
	WORD $0x91004022 // add x2, x1, #16
	WORD $0x0d408045 // ld1 { v5.s }[0], [x2]
	WORD $0x3500044c // cbnz w12, .LBB68_39
	// .LBB68_24:
	WORD $0xbd401526 // ldr s6, [x9, #20]
	WORD $0x3400006f // cbz w15, .LBB68_26
	// .LBB68_25:
	WORD $0x91006022 // add x2, x1, #24
	WORD $0x4d408045 // ld1 { v5.s }[2], [x2]
	// .LBB68_26:
	WORD $0xbd401927 // ldr s7, [x9, #24]
	WORD $0x4f869084 // fmul v4.4s, v4.4s, v6.s[0]
	WORD $0x4f879070 // fmul v16.4s, v3.4s, v7.s[0]
	WORD $0x4e30d484 // fadd v4.4s, v4.4s, v16.4s
	WORD $0xb4000048 // cbz x8, .LBB68_28
	WORD $0xbd000024 // str s4, [x1]
	// .LBB68_28:
	WORD $0x34000071 // cbz w17, .LBB68_30
	WORD $0x91001022 // add x2, x1, #4
	WORD $0x0d009044 // st1 { v4.s }[1], [x2]
	// .LBB68_30:
	WORD $0x34000070 // cbz w16, .LBB68_32
	WORD $0x91002022 // add x2, x1, #8
	WORD $0x4d008044 // st1 { v4.s }[2], [x2]
	// .LBB68_32:
	WORD $0x4f8690a5 // fmul v5.4s, v5.4s, v6.s[0]
	WORD $0x4f879046 // fmul v6.4s, v2.4s, v7.s[0]
	WORD $0x3400028e // cbz w14, .LBB68_40
	WORD $0x91003022 // add x2, x1, #12
	WORD $0x4d009044 // st1 { v4.s }[3], [x2]
	WORD $0x4e26d4a5 // fadd v5.4s, v5.4s, v6.4s
	WORD $0x3500024a // cbnz w10, .LBB68_41
	// .LBB68_34:
	WORD $0x3400026c // cbz w12, .LBB68_42
	// .LBB68_35:
	WORD $0x91005022 // add x2, x1, #20
	WORD $0x0d009045 // st1 { v5.s }[1], [x2]
	WORD $0x3500022f // cbnz w15, .LBB68_43
	WORD $0x14000012 // b .LBB68_44
	// .LBB68_36:
	WORD $0x34fffc0e // cbz w14, .LBB68_22
	// .LBB68_37:
	WORD $0x91003022 // add x2, x1, #12
	WORD $0x4d409044 // ld1 { v4.s }[3], [x2]
	WORD $0x35fffbca // cbnz w10, .LBB68_23
	// .LBB68_38:
	WORD $0x34fffc0c // cbz w12, .LBB68_24
	// .LBB68_39:
	WORD $0x91005022 // add x2, x1, #20
	WORD $0x0d409045 // ld1 { v5.s }[1], [x2]
	WORD $0xbd401526 // ldr s6, [x9, #20]
	WORD $0x35fffbcf // cbnz w15, .LBB68_25
	WORD $0x17ffffdf // b .LBB68_26
	// .LBB68_40:
	WORD $0x4e26d4a5 // fadd v5.4s, v5.4s, v6.4s
	WORD $0x34fffe0a // cbz w10, .LBB68_34
	// .LBB68_41:
	WORD $0xbd001025 // str s5, [x1, #16]
	WORD $0x35fffdec // cbnz w12, .LBB68_35
	// .LBB68_42:
	WORD $0x3400006f // cbz w15, .LBB68_44
	// .LBB68_43:
	WORD $0x91006021 // add x1, x1, #24
	WORD $0x4d008025 // st1 { v5.s }[2], [x1]
	// .LBB68_44:
	WORD $0xf9403801 // ldr x1, [x0, #112]
	WORD $0xb4000981 // cbz x1, .LBB68_73
	WORD $0x8b0b0821 // add x1, x1, x11, lsl #2
	WORD $0xb4001928 // cbz x8, .LBB68_121
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	WORD $0xbd400027 // ldr s7, [x1]
	WORD $0x34000071 // cbz w17, .LBB68_48
	// .LBB68_47:
	WORD $0x91001022 // add x2, x1, #4
	WORD $0x0d409047 // ld1 { v7.s }[1], [x2]
	// .LBB68_48:
	WORD $0x340004d0 // cbz w16, .LBB68_64
	WORD $0x91002022 // add x2, x1, #8
	WORD $0x4d408047 // ld1 { v7.s }[2], [x2]
	WORD $0x3500048e // cbnz w14, .LBB68_65
	// .LBB68_50:
	WORD $0x340004ca // cbz w10, .LBB68_66
	// .LBB68_51:
	WORD $0x91004022 // add x2, x1, #16
	WORD $0x0d408046 // ld1 { v6.s }[0], [x2]
	WORD $0x3500048c // cbnz w12, .LBB68_67
	// .LBB68_52:
	WORD $0xbd401d30 // ldr s16, [x9, #28]
	WORD $0x3400006f // cbz w15, .LBB68_54
	// .LBB68_53:
	WORD $0x91006022 // add x2, x1, #24
	WORD $0x4d408046 // ld1 { v6.s }[2], [x2]
	// .LBB68_54:
	WORD $0x6e23dc63 // fmul v3.4s, v3.4s, v3.4s
	WORD $0xbd402131 // ldr s17, [x9, #32]
	WORD $0x4f9090e7 // fmul v7.4s, v7.4s, v16.s[0]
	WORD $0x4f919063 // fmul v3.4s, v3.4s, v17.s[0]
	WORD $0x4e23d4e3 // fadd v3.4s, v7.4s, v3.4s
	WORD $0xb4000048 // cbz x8, .LBB68_56
	WORD $0xbd000023 // str s3, [x1]
	// .LBB68_56:
	WORD $0x34000071 // cbz w17, .LBB68_58
	WORD $0x91001022 // add x2, x1, #4
	WORD $0x0d009043 // st1 { v3.s }[1], [x2]
	// .LBB68_58:
	WORD $0x6e22dc47 // fmul v7.4s, v2.4s, v2.4s
	WORD $0x34000070 // cbz w16, .LBB68_60
	WORD $0x91002022 // add x2, x1, #8
	WORD $0x4d008043 // st1 { v3.s }[2], [x2]
	// .LBB68_60:
	WORD $0x4f9090c2 // fmul v2.4s, v6.4s, v16.s[0]
	WORD $0x4f9190e6 // fmul v6.4s, v7.4s, v17.s[0]
	WORD $0x3400028e // cbz w14, .LBB68_68
	WORD $0x91003022 // add x2, x1, #12
	WORD $0x4d009043 // st1 { v3.s }[3], [x2]
	WORD $0x4e26d442 // fadd v2.4s, v2.4s, v6.4s
	WORD $0x3500024a // cbnz w10, .LBB68_69
	// .LBB68_62:
	WORD $0x3400026c // cbz w12, .LBB68_70
	// .LBB68_63:
	WORD $0x91005022 // add x2, x1, #20
	WORD $0x0d009042 // st1 { v2.s }[1], [x2]
	WORD $0x3500022f // cbnz w15, .LBB68_71
	WORD $0x14000012 // b .LBB68_72
	// .LBB68_64:
	WORD $0x34fffbce // cbz w14, .LBB68_50
	// .LBB68_65:
	WORD $0x91003022 // add x2, x1, #12
	WORD $0x4d409047 // ld1 { v7.s }[3], [x2]
	WORD $0x35fffb8a // cbnz w10, .LBB68_51
	// .LBB68_66:
	WORD $0x34fffbcc // cbz w12, .LBB68_52
	// .LBB68_67:
	WORD $0x91005022 // add x2, x1, #20
	WORD $0x0d409046 // ld1 { v6.s }[1], [x2]
	WORD $0xbd401d30 // ldr s16, [x9, #28]
	WORD $0x35fffb8f // cbnz w15, .LBB68_53
	WORD $0x17ffffdd // b .LBB68_54
	// .LBB68_68:
	WORD $0x4e26d442 // fadd v2.4s, v2.4s, v6.4s
	WORD $0x34fffe0a // cbz w10, .LBB68_62
	// .LBB68_69:
	WORD $0xbd001022 // str s2, [x1, #16]
	WORD $0x35fffdec // cbnz w12, .LBB68_63
	// .LBB68_70:
	WORD $0x3400006f // cbz w15, .LBB68_72
	// .LBB68_71:
	WORD $0x91006021 // add x1, x1, #24
	WORD $0x4d008022 // st1 { v2.s }[2], [x1]
	// .LBB68_72:
	WORD $0x2d449927 // ldp s7, s6, [x9, #36]
	WORD $0x9100b121 // add x1, x9, #44
	WORD $0x4f869042 // fmul v2.4s, v2.4s, v6.s[0]
	WORD $0x4f869063 // fmul v3.4s, v3.4s, v6.s[0]
	WORD $0x4d40c826 // ld1r { v6.4s }, [x1]
	WORD $0x4f8790a5 // fmul v5.4s, v5.4s, v7.s[0]
	WORD $0x6ea1f842 // fsqrt v2.4s, v2.4s
	WORD $0x6ea1f863 // fsqrt v3.4s, v3.4s
	WORD $0x4e22d4c2 // fadd v2.4s, v6.4s, v2.4s
	WORD $0x6e22fca5 // fdiv v5.4s, v5.4s, v2.4s
	WORD $0x4f879082 // fmul v2.4s, v4.4s, v7.s[0]
	WORD $0x4e23d4c3 // fadd v3.4s, v6.4s, v3.4s
	WORD $0x6e23fc44 // fdiv v4.4s, v2.4s, v3.4s
	// .LBB68_73:
	WORD $0xbd400d23 // ldr s3, [x9, #12]
	WORD $0x4f839022 // fmul v2.4s, v1.4s, v3.s[0]
	WORD $0x4e22d484 // fadd v4.4s, v4.4s, v2.4s
	WORD $0xbd401122 // ldr s2, [x9, #16]
	WORD $0x4f829084 // fmul v4.4s, v4.4s, v2.s[0]
	WORD $0x4ea4d421 // fsub v1.4s, v1.4s, v4.4s
	WORD $0xb4000048 // cbz x8, .LBB68_75
	WORD $0xbd0001a1 // str s1, [x13]
	// .LBB68_75:
	WORD $0x4f839003 // fmul v3.4s, v0.4s, v3.s[0]
	WORD $0x34000251 // cbz w17, .LBB68_82
	WORD $0x910011a1 // add x1, x13, #4
	WORD $0x0d009021 // st1 { v1.s }[1], [x1]
	WORD $0x4e23d4a3 // fadd v3.4s, v5.4s, v3.4s
	WORD $0x35000210 // cbnz w16, .LBB68_83
	// .LBB68_77:
	WORD $0x4f829062 // fmul v2.4s, v3.4s, v2.s[0]
	WORD $0x3400024e // cbz w14, .LBB68_84
	// .LBB68_78:
	WORD $0x910031a1 // add x1, x13, #12
	WORD $0x4d009021 // st1 { v1.s }[3], [x1]
	WORD $0x4ea2d400 // fsub v0.4s, v0.4s, v2.4s
	WORD $0x3500020a // cbnz w10, .LBB68_85
	// .LBB68_79:
	WORD $0x3400022c // cbz w12, .LBB68_86
	// .LBB68_80:
	WORD $0x910051a1 // add x1, x13, #20
	WORD $0x0d009020 // st1 { v0.s }[1], [x1]
	WORD $0x350001ef // cbnz w15, .LBB68_87
	// .LBB68_81:
	WORD $0xf9400c0d // ldr x13, [x0, #24]
	WORD $0xb500022d // cbnz x13, .LBB68_88
	WORD $0x1400003a // b .LBB68_107
	// .LBB68_82:
	WORD $0x4e23d4a3 // fadd v3.4s, v5.4s, v3.4s
	WORD $0x34fffe50 // cbz w16, .LBB68_77
	// .LBB68_83:
	WORD $0x910021a1 // add x1, x13, #8
	WORD $0x4d008021 // st1 { v1.s }[2], [x1]
	WORD $0x4f829062 // fmul v2.4s, v3.4s, v2.s[0]
	WORD $0x35fffe0e // cbnz w14, .LBB68_78
	// .LBB68_84:
	WORD $0x4ea2d400 // fsub v0.4s, v0.4s, v2.4s
	WORD $0x34fffe4a // cbz w10, .LBB68_79
	// .LBB68_85:
	WORD $0xbd0011a0 // str s0, [x13, #16]
	WORD $0x35fffe2c // cbnz w12, .LBB68_80
	// .LBB68_86:
	WORD $0x34fffe6f // cbz w15, .LBB68_81
	// .LBB68_87:
	WORD $0x910061ad // add x13, x13, #24
	WORD $0x4d0081a0 // st1 { v0.s }[2], [x13]
	WORD $0xf9400c0d // ldr x13, [x0, #24]
	WORD $0xb400056d // cbz x13, .LBB68_107
	// .LBB68_88:
	WORD $0x8b0b09ab // add x11, x13, x11, lsl #2
	WORD $0xb4000b08 // cbz x8, .LBB68_122
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0xbd400163 // ldr s3, [x11]
	WORD $0x34000071 // cbz w17, .LBB68_91
	// .LBB68_90:
	WORD $0x9100116d // add x13, x11, #4
	WORD $0x0d4091a3 // ld1 { v3.s }[1], [x13]
	// .LBB68_91:
	WORD $0x34000490 // cbz w16, .LBB68_108
	WORD $0x9100216d // add x13, x11, #8
	WORD $0x4d4081a3 // ld1 { v3.s }[2], [x13]
	WORD $0x3500044e // cbnz w14, .LBB68_109
	// .LBB68_93:
	WORD $0x3400048a // cbz w10, .LBB68_110
	// .LBB68_94:
	WORD $0x9100416d // add x13, x11, #16
	WORD $0x0d4081a2 // ld1 { v2.s }[0], [x13]
	WORD $0x3500044c // cbnz w12, .LBB68_111
	// .LBB68_95:
	WORD $0xbd403124 // ldr s4, [x9, #48]
	WORD $0x3400006f // cbz w15, .LBB68_97
	// .LBB68_96:
	WORD $0x9100616d // add x13, x11, #24
	WORD $0x4d4081a2 // ld1 { v2.s }[2], [x13]
	// .LBB68_97:
	WORD $0xbd403525 // ldr s5, [x9, #52]
	WORD $0x4f849063 // fmul v3.4s, v3.4s, v4.s[0]
	WORD $0x4f859021 // fmul v1.4s, v1.4s, v5.s[0]
	WORD $0x4e21d461 // fadd v1.4s, v3.4s, v1.4s
	WORD $0xb4000048 // cbz x8, .LBB68_99
	WORD $0xbd000161 // str s1, [x11]
	// .LBB68_99:
	WORD $0x34000071 // cbz w17, .LBB68_101
	WORD $0x91001168 // add x8, x11, #4
	WORD $0x0d009101 // st1 { v1.s }[1], [x8]
	// .LBB68_101:
	WORD $0x34000070 // cbz w16, .LBB68_103
	WORD $0x91002168 // add x8, x11, #8
	WORD $0x4d008101 // st1 { v1.s }[2], [x8]
	// .LBB68_103:
	WORD $0x4f849042 // fmul v2.4s, v2.4s, v4.s[0]
	WORD $0x4f859000 // fmul v0.4s, v0.4s, v5.s[0]
	WORD $0x3400028e // cbz w14, .LBB68_112
	WORD $0x91003168 // add x8, x11, #12
	WORD $0x4d009101 // st1 { v1.s }[3], [x8]
	WORD $0x4e20d440 // fadd v0.4s, v2.4s, v0.4s
	WORD $0x3500024a // cbnz w10, .LBB68_113
	// .LBB68_105:
	WORD $0x3400026c // cbz w12, .LBB68_114
	// .LBB68_106:
	WORD $0x91005168 // add x8, x11, #20
	WORD $0x0d009100 // st1 { v0.s }[1], [x8]
	WORD $0x3500022f // cbnz w15, .LBB68_115
	// .LBB68_107:
	WORD $0xd65f03c0 // ret
	// .LBB68_108:
	WORD $0x34fffc0e // cbz w14, .LBB68_93
	// .LBB68_109:
	WORD $0x9100316d // add x13, x11, #12
	WORD $0x4d4091a3 // ld1 { v3.s }[3], [x13]
	WORD $0x35fffbca // cbnz w10, .LBB68_94
	// .LBB68_110:
	WORD $0x34fffc0c // cbz w12, .LBB68_95
	// .LBB68_111:
	WORD $0x9100516d // add x13, x11, #20
	WORD $0x0d4091a2 // ld1 { v2.s }[1], [x13]
	WORD $0xbd403124 // ldr s4, [x9, #48]
	WORD $0x35fffbcf // cbnz w15, .LBB68_96
	WORD $0x17ffffdf // b .LBB68_97
	// .LBB68_112:
	WORD $0x4e20d440 // fadd v0.4s, v2.4s, v0.4s
	WORD $0x34fffe0a // cbz w10, .LBB68_105
	// .LBB68_113:
	WORD $0xbd001160 // str s0, [x11, #16]
	WORD $0x35fffdec // cbnz w12, .LBB68_106
	// .LBB68_114:
	WORD $0x34fffe2f // cbz w15, .LBB68_107
	// .LBB68_115:
	WORD $0x91006168 // add x8, x11, #24
	WORD $0x4d008100 // st1 { v0.s }[2], [x8]
	WORD $0xd65f03c0 // ret
	// .LBB68_116:
	WORD $0x910011aa // add x10, x13, #4
	WORD $0xf1000d1f // cmp x8, #3
	WORD $0x0d409141 // ld1 { v1.s }[1], [x10]
	WORD $0x540003a3 // b.lo .LBB68_123
	WORD $0x910021aa // add x10, x13, #8
	WORD $0xf1000d1f // cmp x8, #3
	WORD $0x4d408141 // ld1 { v1.s }[2], [x10]
	WORD $0x54000481 // b.ne .LBB68_124
	WORD $0xf9400810 // ldr x16, [x0, #16]
	WORD $0x2a1f03ec // mov w12, wzr
	WORD $0x2a1f03ee // mov w14, wzr
	WORD $0x2a1f03ea // mov w10, wzr
	WORD $0x2a1f03ef // mov w15, wzr
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x8b0b0a10 // add x16, x16, x11, lsl #2
	WORD $0xfc408603 // ldr d3, [x16], #8
	WORD $0x4d408203 // ld1 { v3.s }[2], [x16]
	// .LBB68_119:
	WORD $0x52800031 // mov w17, #1
	WORD $0x52800030 // mov w16, #1
	WORD $0x17fffee5 // b .LBB68_16
	// .LBB68_120:
	WORD $0x6f00e404 // movi v4.2d, #0000000000000000
	WORD $0x6f00e405 // movi v5.2d, #0000000000000000
	WORD $0x35ffdff1 // cbnz w17, .LBB68_19
	WORD $0x17ffff00 // b .LBB68_20
	// .LBB68_121:
	WORD $0x6f00e407 // movi v7.2d, #0000000000000000
	WORD $0x6f00e406 // movi v6.2d, #0000000000000000
	WORD $0x35ffe731 // cbnz w17, .LBB68_47
	WORD $0x17ffff3a // b .LBB68_48
	// .LBB68_122:
	WORD $0x6f00e403 // movi v3.2d, #0000000000000000
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x35fff551 // cbnz w17, .LBB68_90
	WORD $0x17ffffab // b .LBB68_91
	// .LBB68_123:
	WORD $0xf9400811 // ldr x17, [x0, #16]
	WORD $0xd37ef561 // lsl x1, x11, #2
	WORD $0x2a1f03ec // mov w12, wzr
	WORD $0x2a1f03ee // mov w14, wzr
	WORD $0x2a1f03f0 // mov w16, wzr
	WORD $0x2a1f03ea // mov w10, wzr
	WORD $0xfc616a23 // ldr d3, [x17, x1]
	WORD $0x2a1f03ef // mov w15, wzr
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0x52800031 // mov w17, #1
	WORD $0x17fffece // b .LBB68_16
	// .LBB68_124:
	WORD $0x910031aa // add x10, x13, #12
	WORD $0xf100111f // cmp x8, #4
	WORD $0x4d409141 // ld1 { v1.s }[3], [x10]
	WORD $0x1a9f97ea // cset w10, hi
	WORD $0xf100151f // cmp x8, #5
	WORD $0x540000a3 // b.lo .LBB68_126
	WORD $0x910041ac // add x12, x13, #16
	WORD $0xf100151f // cmp x8, #5
	WORD $0x0d408180 // ld1 { v0.s }[0], [x12]
	WORD $0x540003e1 // b.ne .LBB68_134
	// .LBB68_126:
	WORD $0x2a1f03ec // mov w12, wzr
	WORD $0x2a1f03ee // mov w14, wzr
	// .LBB68_127:
	WORD $0xf940080f // ldr x15, [x0, #16]
	WORD $0x6f00e402 // movi v2.2d, #0000000000000000
	WORD $0xf100151f // cmp x8, #5
	WORD $0x8b0b09ef // add x15, x15, x11, lsl #2
	WORD $0x3dc001e3 // ldr q3, [x15]
	WORD $0x54000163 // b.lo .LBB68_131
	WORD $0x910041f0 // add x16, x15, #16
	WORD $0x0d408202 // ld1 { v2.s }[0], [x16]
	WORD $0x3700012c // tbnz w12, #0, .LBB68_132
	// .LBB68_129:
	WORD $0x2a1f03ec // mov w12, wzr
	WORD $0x3500016e // cbnz w14, .LBB68_133
	WORD $0x5280002e // mov w14, #1
	WORD $0x52800031 // mov w17, #1
	WORD $0x52800030 // mov w16, #1
	WORD $0x2a0c03ef // mov w15, w12
	WORD $0x17fffeb2 // b .LBB68_16
	// .LBB68_131:
	WORD $0x34ffff2c // cbz w12, .LBB68_129
	// .LBB68_132:
	WORD $0x910051ec // add x12, x15, #20
	WORD $0x0d409182 // ld1 { v2.s }[1], [x12]
	WORD $0x5280002c // mov w12, #1
	WORD $0x3600022e // tbz w14, #0, .LBB68_136
	// .LBB68_133:
	WORD $0x910061ee // add x14, x15, #24
	WORD $0x52800031 // mov w17, #1
	WORD $0x52800030 // mov w16, #1
	WORD $0x4d4081c2 // ld1 { v2.s }[2], [x14]
	WORD $0x5280002e // mov w14, #1
	WORD $0x5280002f // mov w15, #1
	WORD $0x17fffea6 // b .LBB68_16
	// .LBB68_134:
	WORD $0x910051ac // add x12, x13, #20
	WORD $0xf1001d1f // cmp x8, #7
	WORD $0x0d409180 // ld1 { v0.s }[1], [x12]
	WORD $0x54000121 // b.ne .LBB68_137
	WORD $0x910061ac // add x12, x13, #24
	WORD $0x5280002e // mov w14, #1
	WORD $0x4d408180 // ld1 { v0.s }[2], [x12]
	WORD $0x5280002c // mov w12, #1
	WORD $0x17ffffdc // b .LBB68_127
	// .LBB68_136:
	WORD $0x2a1f03ef // mov w15, wzr
	WORD $0x5280002e // mov w14, #1
	WORD $0x17ffffb3 // b .LBB68_119
	// .LBB68_137:
	WORD $0x2a1f03ee // mov w14, wzr
	WORD $0x5280002c // mov w12, #1
	WORD $0x17ffffd6 // b .LBB68_127

	// Constants.
	WORD $0x00000000; WORD $0x00000000
	WORD $0x00000000; WORD $0x00000000
	WORD $0x00000008; WORD $0x00000009
	WORD $0x0000000a; WORD $0x0000000b
	WORD $0x0000000c; WORD $0x0000000d
	WORD $0x0000000e; WORD $0x0000000f
	WORD $0x00000004; WORD $0x00000005
	WORD $0x00000006; WORD $0x00000007
	WORD $0x00000000; WORD $0x00000001
	WORD $0x00000002; WORD $0x00000003
