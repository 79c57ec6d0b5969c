// Gen generates the kernels of package lanes: it compiles source/kernels.c for each instruction set and writes the machine code as Go
// assembler, each instruction as text next to its bytes. The compiler is pinned, so that the files are always the same, byte for
// byte:
//
//	pip install ziglang==0.17.1
//	go generate ./internal/compute/lanes
//
// PYTHON is the interpreter with this package; python3 by default.
package main

import (
	"bytes"
	"cmp"
	"debug/elf"
	"fmt"
	"go/format"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const version = "0.17.1"

// target is an instruction set.
type target struct {
	name, arch string
	triple     string
	flags      []string // flags for the compiler
	assembler  []string // flags for the assembler, for the same processor
}

var targets = []target{
	{"avx2", "amd64", "x86_64-linux-musl", []string{"-mcpu=haswell", "-mno-red-zone"}, []string{"-target-cpu", "haswell"}},
	{"avx512", "amd64", "x86_64-linux-musl", []string{"-mcpu=skylake_avx512", "-mprefer-vector-width=512", "-mno-red-zone"}, []string{"-target-cpu", "skylake-avx512"}},
	// macOS and Windows reserve x18, and Go keeps its goroutine in x28, where signal handlers look for it. Constants are addressed relative to the instruction, not by
	// pages of memory, which Go's linker does not know.
	{"neon", "arm64", "aarch64-linux-musl", []string{"-mcmodel=tiny", "-mcpu=generic+reserve_x18+reserve_x28"}, nil},
}

// No calls of a library, no jump tables, and no operations that the source does not have.
var common = strings.Fields("-O2 -g0 -ffp-contract=off -ffreestanding -fno-builtin -fno-stack-protector -fno-asynchronous-unwind-tables -fno-unroll-loops -fno-jump-tables -fno-sanitize=all")

func main() {
	log.SetFlags(0)
	out, err := zig("version")
	if err != nil {
		log.Fatal(err)
	}
	if got := strings.TrimSpace(out); got != version {
		log.Fatalf("ziglang %s, want %s", got, version)
	}
	folder, err := os.MkdirTemp("", "lanes")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(folder)
	for _, t := range targets {
		if err := t.write(folder); err != nil {
			log.Fatalf("%s: %v", t.name, err)
		}
	}
}

func zig(args ...string) (string, error) {
	cmd := exec.Command(cmp.Or(os.Getenv("PYTHON"), "python3"), append([]string{"-m", "ziglang"}, args...)...)
	var out, faults bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &faults
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("zig %s: %w: %s", args[0], err, faults.String())
	}
	return out.String(), nil
}

func (t target) write(folder string) error {
	at := func(ending string) string { return filepath.Join(folder, t.name+ending) }
	if _, err := zig(slices.Concat([]string{"cc", "-target", t.triple}, t.flags, common, []string{"-S", "source/kernels.c", "-o", at(".s")})...); err != nil {
		return err
	}
	as := slices.Concat([]string{"clang", "-cc1as", "-triple", t.triple}, t.assembler)
	if _, err := zig(slices.Concat(as, []string{"-filetype", "asm", "-show-encoding", at(".s"), "-o", at(".txt")})...); err != nil {
		return err
	}
	if _, err := zig(slices.Concat(as, []string{"-filetype", "obj", at(".s"), "-o", at(".o")})...); err != nil {
		return err
	}
	// Code and constants in one section, the constants last.
	script := "SECTIONS { .text 0 : { *(.text*) . = ALIGN(64); *(.rodata*) *(.data*) } /DISCARD/ : { *(.comment) *(.note*) *(.eh_frame*) *(.llvm*) } }"
	if err := os.WriteFile(at(".ld"), []byte(script), 0o600); err != nil {
		return err
	}
	if _, err := zig("ld.lld", "-T", at(".ld"), at(".o"), "-o", at("")); err != nil {
		return err
	}
	code, symbols, err := read(at(""))
	if err != nil {
		return err
	}
	listing, err := os.ReadFile(at(".txt"))
	if err != nil {
		return err
	}
	text, err := t.listed(code, string(listing), symbols)
	if err != nil {
		return err
	}
	if err := os.WriteFile(t.name+"_"+t.arch+".s", text, 0o644); err != nil {
		return err
	}
	return t.table(symbols)
}

// read returns the code and where its functions begin.
func read(path string) (code []byte, at map[string]uint64, err error) {
	f, err := elf.Open(path)
	if err != nil {
		return nil, nil, err
	}
	defer f.Close()
	if code, err = f.Section(".text").Data(); err != nil {
		return nil, nil, err
	}
	symbols, err := f.Symbols()
	at = map[string]uint64{}
	for _, s := range symbols {
		if elf.ST_TYPE(s.Info) == elf.STT_FUNC {
			at[s.Name] = s.Value
		}
	}
	return code, at, err
}

// stack is the part of its 4 KiB of stack that a kernel may use in addition to saved registers.
const stack = 2048

// frame finds the instructions that make room on the stack: the size, and on ARM64 its shift. There an aligned frame goes through another
// register.
var frame = regexp.MustCompile(`^(?:subq\s+\$(\w+), %rsp|sub\s+(?:sp|x\d+), sp, #(\w+)(?:, lsl #(\d+))?)`)

// reserved finds the registers that code for ARM64 must not use. The compiler ignores options that it does not know.
var reserved = regexp.MustCompile(`\b[xw](18|28)\b`)

var encoding = regexp.MustCompile(`(?:#|//) encoding: \[([^\]]*)\]`)

// listed writes the code with the compiler's text next to it. The bytes are those of the linked code; the listing says how many belong to
// an instruction, except for jumps, which the linker may have changed to long ones.
func (t target) listed(code []byte, listing string, symbols map[string]uint64) ([]byte, error) {
	var out bytes.Buffer
	fmt.Fprintf(&out, "// Made by gen from source/kernels.c; do not edit.\n\n#include \"textflag.h\"\n\n// Kernels in machine code, in the calling convention of C.\n// func %s()\nTEXT ·%[1]s(SB), NOSPLIT|NOFRAME, $0-0\n\tPCALIGN $64\n", t.name)
	at, inText := 0, true
	emit := func(n int, what string) error {
		if at+n > len(code) {
			return fmt.Errorf("the listing is longer than the code at %q", what)
		}
		t.bytes(&out, code[at:at+n], what)
		at += n
		return nil
	}
	for line := range strings.Lines(listing) {
		line = strings.TrimSpace(line)
		switch {
		case strings.HasPrefix(line, ".section"):
			inText = strings.Contains(line, ".text")
		case line == ".text" || strings.HasPrefix(line, ".text\t"):
			inText = true
		}
		if !inText {
			continue
		}
		if name, _, ok := strings.Cut(line, ":"); ok && !strings.ContainsAny(name, " \t\"#/") {
			if place, known := symbols[name]; known {
				if int(place) != at {
					return nil, fmt.Errorf("%s is at %d, and the listing at %d", name, place, at)
				}
				fmt.Fprintln(&out)
			}
			if !strings.HasPrefix(name, ".Lfunc") {
				fmt.Fprintf(&out, "\t// %s:\n", name)
			}
			continue
		}
		if rest, ok := strings.CutPrefix(line, ".p2align"); ok {
			fields := strings.FieldsFunc(rest, func(r rune) bool { return r == ',' || r == ' ' || r == '\t' })
			power, err := strconv.Atoi(fields[0])
			if err != nil {
				return nil, err
			}
			if n := -at & (1<<power - 1); n > 0 {
				if err := emit(n, "nothing, up to a multiple of "+strconv.Itoa(1<<power)); err != nil {
					return nil, err
				}
			}
			continue
		}
		m := encoding.FindStringSubmatchIndex(line)
		if m == nil {
			continue
		}
		n := strings.Count(line[m[2]:m[3]], ",") + 1
		what, err := t.instruction(line[:m[0]])
		if err != nil {
			return nil, err
		}
		if t.arch == "amd64" && strings.HasPrefix(what, "j") {
			switch first := code[at]; {
			case first == 0xe9:
				n = 5
			case first == 0x0f:
				n = 6
			}
		}
		if err := emit(n, what); err != nil {
			return nil, err
		}
	}
	fmt.Fprint(&out, "\n\t// Constants.\n")
	for len(code) > at {
		if err := emit(min(8, len(code)-at), ""); err != nil {
			return nil, err
		}
	}
	return out.Bytes(), nil
}

// instruction returns a line of the listing without its comment, or an error if a kernel must not have that instruction.
func (t target) instruction(line string) (string, error) {
	comment := "#"
	if t.arch == "arm64" { // where # begins a constant
		comment = "//"
	}
	what, _, _ := strings.Cut(line, comment)
	what = strings.Join(strings.Fields(what), " ")
	if m := frame.FindStringSubmatch(what); m != nil {
		n, err := strconv.ParseUint(cmp.Or(m[1], m[2]), 0, 32)
		shift, _ := strconv.Atoi(m[3]) // 0 without one
		if err != nil || n<<shift > stack {
			return "", fmt.Errorf("%q: more than %d bytes of stack", what, stack)
		}
	}
	if t.arch == "arm64" && reserved.MatchString(what) {
		return "", fmt.Errorf("%q: a register that this code must not use", what)
	}
	if strings.HasPrefix(what, "call") || strings.HasPrefix(what, "bl ") {
		return "", fmt.Errorf("%q: a call to a function that Go does not have", what)
	}
	return what, nil
}

// bytes writes some bytes as one line.
func (t target) bytes(out *bytes.Buffer, b []byte, what string) {
	var parts []string
	for len(b) > 0 {
		n, name := 1, "BYTE"
		switch {
		case t.arch == "arm64":
			n, name = 4, "WORD"
		case len(b) >= 8:
			n, name = 8, "QUAD"
		case len(b) >= 4:
			n, name = 4, "LONG"
		case len(b) >= 2:
			n, name = 2, "WORD"
		}
		var v uint64
		for i := range n {
			v |= uint64(b[i]) << (8 * i)
		}
		parts, b = append(parts, fmt.Sprintf("%s $0x%0*x", name, 2*n, v)), b[n:]
	}
	line := "\t" + strings.Join(parts, "; ")
	if what != "" {
		line += " // " + what
	}
	fmt.Fprintln(out, line)
}

// table writes where each kernel begins.
func (t target) table(symbols map[string]uint64) error {
	var out bytes.Buffer
	fmt.Fprintf(&out, "// Made by gen from source/kernels.c; do not edit.\n\npackage lanes\n\n//lint:ignore U1000 assembler takes its address\nfunc %s()\n\n// %[1]sAt is where each kernel begins in %[1]s.\nvar %[1]sAt = map[string]uintptr{\n", t.name)
	names := make([]string, 0, len(symbols))
	for n := range symbols {
		names = append(names, n)
	}
	slices.Sort(names)
	for _, n := range names {
		fmt.Fprintf(&out, "%q: %d,\n", strings.TrimSuffix(n, "_"), symbols[n])
	}
	fmt.Fprintln(&out, "}")
	text, err := format.Source(out.Bytes())
	if err != nil {
		return err
	}
	return os.WriteFile(t.name+"_"+t.arch+".go", text, 0o644)
}
