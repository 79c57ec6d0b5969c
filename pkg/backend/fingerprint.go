package backend

import (
	"cmp"
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"golang.org/x/sys/cpu"
)

// Fingerprint describes what the bits of a result depend on in addition to the experiment. Results are only guaranteed to be equal bit for
// bit if the fingerprints are equal. Fingerprints can be compared with ==.
type Fingerprint struct {
	Kind    string `json:"kind"`    // xla:cuda, xla:cpu or go
	Plugin  string `json:"plugin"`  // name and version of the software that computes
	Device  string `json:"device"`  // architecture and instruction sets of the CPU, or the GPU's model; empty for go, which gives the same bits on every processor
	Threads int    `json:"threads"` // of XLA's CPU thread pool; 0 for go, whose bits do not depend on them
	Flags   string `json:"flags"`   // of XLA and its client, without those that change no program
	// Revision of the project's own programs. It increases when a change to them changes bits. Revision 1 was not recorded.
	Revision int `json:"revision"`
	// Chains is the fingerprint of the backend that runs the Markov chains; "" if it is this one.
	Chains string `json:"chains,omitempty"`
	// Small is the number of threads for small losses, see [Backend.ForLoss]; 0 if it is the same as Threads.
	Small int `json:"small,omitempty"`
	// Arithmetic has, for a GPU, the precision, the kind of convolutions, and NVIDIA's libraries that compute them.
	Arithmetic string `json:"arithmetic,omitempty"`
}

// The revisions of XLA on CUDA, of XLA on the CPU, and of kind go. TestRevisionsFollowDigests of internal/cli fails if the bits of a default
// recipe change without a new one.
const (
	cudaRevision = 10
	cpuRevision  = 10
	goRevision   = 11
)

// cpuDevices is the option of XLA's CPU client that its number of threads depends on, in addition to NPROC.
const cpuDevices = "cpu_device_count"

// String returns the fingerprint as one line.
func (f Fingerprint) String() string {
	s := f.Kind + ", " + f.Plugin
	if f.Kind != Go || f.Device != "" {
		s = fmt.Sprintf("%s, %s, %d threads", s, f.Device, f.Threads)
	}
	if f.Arithmetic != "" {
		s += ", " + f.Arithmetic
	}
	if f.Flags != "" {
		s += ", " + f.Flags
	}
	if s = fmt.Sprintf("%s, revision %d", s, f.Revision); f.Chains != "" {
		s += "; chains on " + f.Chains
	}
	if f.Small > 0 {
		s += fmt.Sprintf("; small losses on %d thread", f.Small)
	}
	return s
}

// OtherBits returns a message for the user: a training continues on another backend, whose numbers may differ in their last bits from the
// previous one's. It is "" if the fingerprints are equal or the earlier one is unknown.
func OtherBits(was, is string) string {
	if was == "" || was == is {
		return ""
	}
	return fmt.Sprintf("the run began on %s, this is %s: it continues, but not bit for bit", was, is)
}

func newFingerprint(b *Backend, p Plugin) Fingerprint {
	if b.kind == Go {
		return Fingerprint{Kind: Go, Plugin: "gomlx " + moduleVersion("github.com/gomlx/gomlx") + " " + runtime.Version(), Revision: goRevision}
	}
	f := Fingerprint{Kind: b.kind, Threads: b.threads, Device: instructionSets(), Revision: cudaRevision}
	f.Plugin = cmp.Or(p.Version(), fmt.Sprintf("%d bytes", p.Size))
	if b.kind == CUDA {
		if f.Device = thisHost().model(); f.Device == "" { // as on WSL
			f.Device = b.DeviceDescription(0)
		}
	}
	var flags []string
	if b.kind == CPU {
		f.Revision = cpuRevision
		devices := 1
		if d := b.Devices(); d != nil {
			devices = d.Count()
		}
		flags = append(flags, fmt.Sprint(cpuDevices, "=", devices))
	}
	for _, flag := range strings.Fields(os.Getenv("XLA_FLAGS")) {
		name := strings.TrimLeft(flag, "-")
		if !strings.HasPrefix(name, "xla_dump") && !strings.HasPrefix(name, cudaFolder) && !strings.HasPrefix(name, compilerThreads) {
			flags = append(flags, flag)
		}
	}
	slices.Sort(flags)
	f.Flags = strings.Join(flags, " ")
	return f
}

// instructionSets returns the architecture and the instruction sets of the processor.
func instructionSets() string {
	return strings.Join(append([]string{runtime.GOARCH}, CPUFeatures()...), " ")
}

func moduleVersion(path string) string {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, m := range info.Deps {
			if m.Path == path {
				return m.Version
			}
		}
	}
	return "unknown"
}

// CPUFeatures returns the instruction sets of the processor that matter to compilers. It is empty on systems that do not report them.
func CPUFeatures() []string {
	var names []string
	add := func(name string, has bool) {
		if has {
			names = append(names, name)
		}
	}
	switch runtime.GOARCH {
	case "amd64":
		add("sse4.2", cpu.X86.HasSSE42)
		add("avx", cpu.X86.HasAVX)
		add("avx2", cpu.X86.HasAVX2)
		add("fma", cpu.X86.HasFMA)
		add("avx512f", cpu.X86.HasAVX512F)
		add("avx512bw", cpu.X86.HasAVX512BW)
		add("avx512cd", cpu.X86.HasAVX512CD)
		add("avx512dq", cpu.X86.HasAVX512DQ)
		add("avx512vl", cpu.X86.HasAVX512VL)
		add("avx512vnni", cpu.X86.HasAVX512VNNI)
		add("avx512bf16", cpu.X86.HasAVX512BF16)
		add("amx", cpu.X86.HasAMXTile)
	case "arm64":
		add("asimd", cpu.ARM64.HasASIMD)
		add("asimdhp", cpu.ARM64.HasASIMDHP)
		add("asimddp", cpu.ARM64.HasASIMDDP)
		add("sve", cpu.ARM64.HasSVE)
		add("sve2", cpu.ARM64.HasSVE2)
	}
	return names
}

func hasAVX512() bool { return runtime.GOARCH == "amd64" && cpu.X86.HasAVX512F }
