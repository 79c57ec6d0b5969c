//go:build cgo && linux

package backend

// #include <stdlib.h>
// #include "pjrt.h"
import "C"

import (
	"os"
	"strings"
	"sync"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/compiled"
)

// intercepted has the plugins whose function tables have entries replaced, so that their clients can do what go-xla has no functions for:
// keep compiled programs, call functions of this project, state the precision of products, and choose where and when programs run. They are
// the pinned plugin for the CPU and the first plugin for CUDA.
var intercepted struct {
	once         sync.Once // for the CPU
	ok           bool
	convolutions bool   // programs can call the kernels of package lanes
	flags        string // XLA_FLAGS when the plugin was loaded: it reads them once

	mu      sync.Mutex
	making  *client                    // the client that is being created; nil: it is not ours
	clients map[*C.PJRT_Client]*client // ours
}

// callbackCounters has the place of xla::on_send_guard among the variables of a thread, by the hash of a plugin. While that number is positive, XLA runs a
// program on the calling thread, which saves waking two threads (pkg/DESIGN.md). Later plugins have the option "asynchronous" for this.
var callbackCounters = map[string]uint64{"88c3f28c5900f48ad4a82cab9e79bba9537809743395e341485f8794268820dc": 0x70}

// client says how the programs of one of our clients are compiled.
type client struct {
	rewrite  func(program []byte) []byte // nil: they stay as they are
	store    *compiled.Store             // nil: they are not kept
	settings string                      // what compiled programs depend on
}

// keep keeps the programs that are compiled from now on, which must not have begun. A nil client keeps none.
func (c *client) keep(settings ...string) {
	if c != nil && !strings.Contains(os.Getenv("XLA_FLAGS"), "xla_dump") { // a dump needs the compiler to run
		c.settings = strings.Join(settings, "\n")
		c.store, _ = OpenPrograms() // `coordinator doctor` reports the reason; everything works without the folder, but programs are compiled each time
	}
}

// interceptCalls changes how programs are compiled for the client that is created before the call of done. The client is nil if the plugin
// is left as it is. The caller must hold [loading].
func interceptCalls(p Plugin) (c *client, done func()) {
	if p.Kind == CUDA {
		c = cudaClient(p)
	} else {
		c = cpuClient(p)
	}
	setMaking(c)
	return c, func() { setMaking(nil) }
}

// cudaClient uses only the documented interface of plugins, so it accepts every version.
func cudaClient(p Plugin) *client {
	path := C.CString(p.Path)
	defer C.free(unsafe.Pointer(path))
	if C.intercept(C.CUDA_PLUGIN, path) != 0 {
		return nil
	}
	C.execute_without_waiting()
	return &client{rewrite: func(program []byte) []byte { return compiled.DeclareAliases(compiled.DeclarePrecision(program)) }}
}

// cpuClient is nil except for the pinned plugin; others were not tested.
func cpuClient(p Plugin) *client {
	wheel, pinned := p.Pinned()
	if !pinned {
		return nil
	}
	i := &intercepted
	i.once.Do(func() {
		path := C.CString(p.Path)
		defer C.free(unsafe.Pointer(path))
		if i.ok = C.intercept(C.CPU_PLUGIN, path) == 0; i.ok {
			i.convolutions, i.flags = registerConvolutions(), os.Getenv("XLA_FLAGS")
			if offset, known := callbackCounters[wheel.LibrarySHA256]; known {
				C.execute_on_caller(C.size_t(offset))
			}
		}
	})
	if !i.ok {
		return nil
	}
	c := &client{rewrite: compiled.DeclareAliases}
	if i.convolutions {
		c.rewrite = func(program []byte) []byte { return compiled.DeclareAliases(withOwnConvolutions(program)) }
	}
	c.keep(wheel.LibrarySHA256, processor(), os.Getenv("NPROC")+" threads", i.flags)
	return c
}

// convolves reports whether the clients of a plugin call the convolutions of package lanes.
func convolves(p Plugin) bool {
	_, pinned := p.Pinned()
	return pinned && p.Kind == CPU && intercepted.convolutions
}

func setMaking(c *client) {
	intercepted.mu.Lock()
	defer intercepted.mu.Unlock()
	intercepted.making = c
}

//export clientCreated
func clientCreated(created *C.PJRT_Client) {
	intercepted.mu.Lock()
	defer intercepted.mu.Unlock()
	if intercepted.making == nil {
		delete(intercepted.clients, created) // an earlier client may have had the same address
		return
	}
	if intercepted.clients == nil {
		intercepted.clients = map[*C.PJRT_Client]*client{}
	}
	intercepted.clients[created] = intercepted.making
}

//export compileOurs
func compileOurs(kind C.plugin_kind, args *C.PJRT_Client_Compile_Args) *C.PJRT_Error {
	intercepted.mu.Lock()
	c := intercepted.clients[args.client]
	intercepted.mu.Unlock()
	if c == nil {
		return C.compile_program(kind, args)
	}
	if c.rewrite != nil {
		given := args.program
		defer func() { args.program = given }()
		code := c.rewrite(text(given.code, given.code_size))
		program := (*C.PJRT_Program)(C.malloc(C.sizeof_PJRT_Program))
		*program = *given
		program.code, program.code_size = (*C.char)(C.CBytes(code)), C.size_t(len(code))
		defer C.free(unsafe.Pointer(program))
		defer C.free(unsafe.Pointer(program.code))
		args.program = program
	}
	if c.store == nil {
		return C.compile_program(kind, args)
	}
	return compileKept(kind, c.store, c.settings, args)
}
