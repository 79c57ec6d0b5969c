//go:build cgo && linux

package backend

// #include <stdlib.h>
// #include "pjrt.h"
import "C"

import (
	"crypto/sha256"
	"fmt"
	"os"
	"runtime"
	"strings"
	"sync"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/compiled"
)

// compileKept compiles a program, or loads it if it was compiled before, on this machine and with the same settings. go-xla has no function
// for this (pkg/DESIGN.md).
func compileKept(kind C.plugin_kind, store *compiled.Store, settings string, args *C.PJRT_Client_Compile_Args) *C.PJRT_Error {
	key := programKey(settings, text(args.program.format, args.program.format_size), text(args.options, args.options_size),
		text(args.program.code, args.program.code_size))
	if code, ok := store.Load(key); ok {
		if C.load_program(kind, args.client, (*C.char)(unsafe.Pointer(&code[0])), C.size_t(len(code)), &args.executable) == 0 {
			return nil
		}
		store.Remove(key)
	}
	if err := C.compile_program(kind, args); err != nil {
		return err
	}
	var out C.serialized_program
	if C.serialize_program(kind, args.executable, &out) == 0 {
		_ = store.Save(key, text(out.bytes, out.size)) // if the disk is full, only the next start takes longer
		C.free_program(&out)
	}
	return nil
}

// text returns the memory at p as a string, without a copy.
func text(p *C.char, size C.size_t) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(p)), int(size))
}

func programKey(settings string, parts ...[]byte) (key compiled.Key) {
	h := sha256.New()
	for _, part := range append([][]byte{[]byte(settings)}, parts...) {
		fmt.Fprintf(h, "%d\n", len(part))
		h.Write(part)
	}
	h.Sum(key[:0])
	return key
}

// processor describes what XLA's compiler selects instructions by. It is a part of the key, since different machines may share a cache folder.
var processor = sync.OnceValue(func() string {
	lines := []string{runtime.GOARCH}
	data, _ := os.ReadFile("/proc/cpuinfo")
	first, _, _ := strings.Cut(string(data), "\n\n")
	for line := range strings.Lines(first) {
		switch name, _, _ := strings.Cut(line, ":"); strings.TrimSpace(name) {
		case "vendor_id", "cpu family", "model", "model name", "stepping", "flags", "CPU implementer", "CPU part", "Features":
			lines = append(lines, strings.TrimSpace(line))
		}
	}
	return strings.Join(lines, "\n")
})
