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

	"github.com/kelvin-ebm/kelvin/pkg/backend/kept"
)

// intercepted is the pinned plugin for the CPU, once it is loaded. Some entries of its function table are replaced, so that its clients can
// do what go-xla has no functions for: keep compiled programs, call functions of this project, and run programs on the calling thread.
var intercepted struct {
	once         sync.Once
	ok           bool
	convolutions bool   // programs can call the kernels of package lanes
	flags        string // XLA_FLAGS when the plugin was loaded: it reads them once

	mu      sync.Mutex
	making  *client                    // the client that is being created; nil: it is not ours
	clients map[*C.PJRT_Client]*client // ours
}

// callbackCounters has the place of xla::on_send_guard among the variables of a thread, by the hash of a plugin. While that number is positive, XLA runs a
// program on the calling thread, which saves waking two threads (decision 005). Later plugins have the option "asynchronous" for this.
var callbackCounters = map[string]uint64{"88c3f28c5900f48ad4a82cab9e79bba9537809743395e341485f8794268820dc": 0x70}

type client struct {
	store    *kept.Store // nil: its programs are not kept
	settings string      // what compiled programs depend on
}

// interceptCalls changes how programs are compiled for the client that is created before the call of done. It only does so for the pinned plugin for
// the CPU; other plugins were not tested. The caller must hold [loading].
func interceptCalls(p Plugin) (done func()) {
	wheel, pinned := p.Pinned()
	if !pinned || p.Kind != CPU {
		return func() {}
	}
	i := &intercepted
	i.once.Do(func() {
		path := C.CString(p.Path)
		defer C.free(unsafe.Pointer(path))
		if i.ok = C.intercept(path) == 0; i.ok {
			i.convolutions, i.flags, i.clients = registerConvolutions(), os.Getenv("XLA_FLAGS"), map[*C.PJRT_Client]*client{}
			if offset, known := callbackCounters[wheel.LibrarySHA256]; known {
				C.execute_on_caller(C.size_t(offset))
			}
		}
	})
	if !i.ok {
		return func() {}
	}
	c := &client{settings: strings.Join([]string{wheel.LibrarySHA256, processor(), os.Getenv("NPROC") + " threads", i.flags}, "\n")}
	if !strings.Contains(os.Getenv("XLA_FLAGS"), "xla_dump") { // a dump needs the compiler to run
		c.store, _ = OpenPrograms() // `coordinator doctor` reports the reason; everything works without the folder, but programs are compiled each time
	}
	setMaking(c)
	return func() { setMaking(nil) }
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
	intercepted.clients[created] = intercepted.making
}

//export compileOurs
func compileOurs(args *C.PJRT_Client_Compile_Args) *C.PJRT_Error {
	intercepted.mu.Lock()
	c := intercepted.clients[args.client]
	intercepted.mu.Unlock()
	if c == nil {
		return C.compile_program(args)
	}
	if intercepted.convolutions {
		given := args.program
		defer func() { args.program = given }()
		code := withOwnConvolutions(text(given.code, given.code_size))
		program := (*C.PJRT_Program)(C.malloc(C.sizeof_PJRT_Program))
		*program = *given
		program.code, program.code_size = (*C.char)(C.CBytes(code)), C.size_t(len(code))
		defer C.free(unsafe.Pointer(program))
		defer C.free(unsafe.Pointer(program.code))
		args.program = program
	}
	if c.store == nil {
		return C.compile_program(args)
	}
	return compileKept(c.store, c.settings, args)
}
