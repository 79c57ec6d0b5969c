//go:build linux && cgo

package hugepages_test

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"unsafe"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	_ "github.com/kelvin-ebm/kelvin/internal/cli/hugepages"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

func TestLargeResultsAskForLargePages(t *testing.T) {
	if _, err := os.Stat("/sys/kernel/mm/transparent_hugepage/enabled"); err != nil {
		t.Skip("the system has no large pages to give")
	}
	out := largeResults(t, testutil.Backend(t, backend.CPU), 16<<20)() // 64 MB
	defer backend.Release(out...)
	var middle uintptr
	out[0].MustConstFlatData(func(flat any) { middle = uintptr(unsafe.Pointer(&flat.([]float32)[8<<20])) })
	maps, err := os.ReadFile("/proc/self/smaps")
	if err != nil {
		t.Fatal(err)
	}
	inside := false
	for line := range strings.Lines(string(maps)) {
		var from, to uintptr
		if n, _ := fmt.Sscanf(line, "%x-%x ", &from, &to); n == 2 {
			inside = from <= middle && middle < to
		}
		if flags, ok := strings.CutPrefix(line, "VmFlags:"); ok && inside {
			if !strings.Contains(flags, " hg ") {
				t.Errorf("a result of 64 MB lies in memory with the flags%s, want hg among them", strings.TrimRight(flags, "\n"))
			}
			return
		}
	}
	t.Errorf("a result of 64 MB lies at %x, in no piece of memory", middle)
}

// largeResults returns the call of a program whose results have these numbers of float32, all with the value of its argument.
func largeResults(t *testing.T, b *backend.Backend, sizes ...int) func() []*tensors.Tensor {
	t.Helper()
	in := []backend.Input{{Name: "x", Shape: shapes.Make(dtypes.Float32)}}
	p, err := backend.Compile(b, "large", in, func(in []*graph.Node) (out []*graph.Node) {
		for _, n := range sizes {
			out = append(out, graph.BroadcastToDims(in[0], n))
		}
		return out
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	value := float32(0)
	return func() []*tensors.Tensor {
		t.Helper()
		value++
		out, err := p.Run(tensors.FromScalar(value))
		if err != nil {
			t.Fatal(err)
		}
		for i, r := range out {
			r.MustConstFlatData(func(flat any) {
				x := flat.([]float32)
				if len(x) != sizes[i] || x[0] != value || x[len(x)-1] != value {
					t.Fatalf("result %d has %d numbers from %g to %g, want %d times %g", i, len(x), x[0], x[len(x)-1], sizes[i], value)
				}
			})
		}
		return out
	}
}

// A step takes the memory that the step before has left. Programs of other sizes in between take it too, or return it to the system.
func TestLargeResultsTakeTheSameMemory(t *testing.T) {
	b := testutil.Backend(t, backend.CPU)
	run, other := largeResults(t, b, 10<<20, 9<<20, 10<<20), largeResults(t, b, 9<<20, 20<<20)
	for range 2 {
		held := other()
		backend.Release(run()...)
		backend.Release(held...)
		backend.Release(run()...)
		before := faults(t)
		const runs = 5
		for range runs {
			backend.Release(run()...)
		}
		if taken := faults(t) - before; taken > runs*10 { // 58 for each run, if the system gives pages of 2 MB
			t.Errorf("%d runs took %d pages from the system", runs, taken)
		}
	}
}

// faults returns how many pages the process has taken from the system.
func faults(t *testing.T) int64 {
	t.Helper()
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		t.Fatal(err)
	}
	return usage.Minflt
}

// Many results of 2 MB are more than the C library would keep by itself once they are free.
func TestSmallerResultsKeepTheirMemory(t *testing.T) {
	b := testutil.Backend(t, backend.CPU)
	const results, pages = 24, 2 << 20 / 4096
	in := []backend.Input{{Name: "x", Shape: shapes.Make(dtypes.Float32)}}
	p, err := backend.Compile(b, "results", in, func(in []*graph.Node) []*graph.Node {
		out := make([]*graph.Node, results)
		for i := range out {
			out[i] = graph.BroadcastToDims(graph.AddScalar(in[0], i), 2<<18)
		}
		return out
	})
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	// Each thread has an arena of its own in the library, which takes its memory once.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	const runs = 40
	var taken int64
	for range 2 {
		before := faults(t)
		for range runs {
			out, err := p.Run(tensors.FromScalar(float32(1)))
			if err != nil {
				t.Fatal(err)
			}
			backend.Release(out...)
		}
		taken = faults(t) - before
	}
	if taken > runs*results*pages/10 {
		t.Errorf("%d runs took %d pages from the system after as many before them, want less than a tenth of the %d that their results have", runs, taken, runs*results*pages)
	}
}

// Memory that waits for the next step goes back to the system when a phase ends.
func TestReleaseReturnsFreeLargeResults(t *testing.T) {
	out := largeResults(t, testutil.Backend(t, backend.CPU), 64<<20)()
	var middle uintptr
	out[0].MustConstFlatData(func(flat any) { middle = uintptr(unsafe.Pointer(&flat.([]float32)[32<<20])) })
	backend.Release(out...)
	hostmem.Release()
	var resident byte
	page := uintptr(os.Getpagesize())
	_, _, unmapped := syscall.Syscall(syscall.SYS_MINCORE, middle/page*page, page, uintptr(unsafe.Pointer(&resident)))
	if unmapped == 0 && resident&1 != 0 {
		t.Error("a freed result of 256 MB is still resident")
	}
}
