package main

import (
	"strings"
	"testing"
)

func TestInstructionsAreChecked(t *testing.T) {
	for _, tc := range []struct{ arch, line, want string }{
		{"arm64", "sub\tsp, sp, #2048   // =2048", "// sub sp, sp, #2048\n"},
		{"arm64", "sub\tsp, sp, #2064", "more than 2048 bytes of stack"},
		{"arm64", "sub\tsp, sp, #0x810", "more than 2048 bytes of stack"},
		{"arm64", "sub\tsp, sp, #1, lsl #12   // =4096", "more than 2048 bytes of stack"},
		{"arm64", "sub\tx9, sp, #3000", "more than 2048 bytes of stack"},
		{"arm64", "sub\tx9, x8, #3000", "// sub x9, x8, #3000\n"},
		{"arm64", "ldr\tx28, [sp, #16]", "a register that this code must not use"},
		{"arm64", "bl\tmemcpy", "a call"},
		{"amd64", "subq\t$2048, %rsp   # imm = 0x800", "// subq $2048, %rsp\n"},
		{"amd64", "subq\t$2056, %rsp   # imm = 0x808", "more than 2048 bytes of stack"},
		{"amd64", "callq\tmemcpy", "a call"},
	} {
		comment := map[string]string{"arm64": "//", "amd64": "#"}[tc.arch]
		text, err := target{name: "test", arch: tc.arch}.listed(make([]byte, 4), "\t"+tc.line+" "+comment+" encoding: [0x00,0x00,0x00,0x00]\n", nil)
		got := string(text)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, tc.want) {
			t.Errorf("%s: %q gives %q, want %q", tc.arch, tc.line, got, tc.want)
		}
	}
}
