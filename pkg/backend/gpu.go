package backend

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

const (
	visibleDevices = "CUDA_VISIBLE_DEVICES" // cards that CUDA may use, by number or UUID, separated by commas; an empty value hides all cards
	deviceOrder    = "CUDA_DEVICE_ORDER"    // the order of their numbers; PCI_BUS_ID is the order of nvidia-smi and of the driver's folder
	envGPURoot     = "KELVIN_GPU_ROOT"      // a folder whose dev and proc describe the cards, instead of the machine's; for tests
)

// gpu is the driver's description of a card.
type gpu struct {
	model, uuid string
	minor       int // the number in the name of its device node; -1 if the driver does not report it
}

// gpuHost lists the places where NVIDIA's driver can be. Tests set their own.
type gpuHost struct {
	nodes  string // the device nodes, without their number
	driver string // the folder in which the driver describes itself and its cards
	wsl    string // the driver's library under WSL, which has no device nodes
	visible
	// smi runs nvidia-smi; it fails if there is none.
	smi func(args ...string) (string, error)
	// lazy reports whether nodes are made when a program first asks for a card.
	lazy func() bool
}

// visible is the value of CUDA_VISIBLE_DEVICES, and whether it is set.
type visible struct {
	devices string
	set     bool
}

func thisHost() gpuHost {
	devices, set := os.LookupEnv(visibleDevices)
	root := os.Getenv(envGPURoot)
	return gpuHost{
		nodes: root + "/dev/nvidia", driver: root + "/proc/driver/nvidia", wsl: root + "/usr/lib/wsl/lib/libcuda.so*", visible: visible{devices, set}, smi: nvidiaSMI,
		lazy: func() bool { _, err := exec.LookPath("nvidia-modprobe"); return err == nil },
	}
}

// nvidiaSMI returns the output of the driver's tool. This can take several seconds if nothing keeps the driver loaded.
func nvidiaSMI(args ...string) (string, error) {
	ctx, stop := runclock.WithTimeout(context.Background(), 20*time.Second)
	defer stop()
	out, err := exec.CommandContext(ctx, "nvidia-smi", args...).Output()
	return string(out), err
}

// deviceName matches what CUDA takes for a device: a UUID of a card or a slice, or a number, after which it ignores the rest of the entry.
var deviceName = lazyregexp.New(`^(GPU-|MIG-|\+?\d)`)

// listed returns the devices that the variable names. CUDA stops at the first entry that is none, such as -1, an empty one or Slurm's
// NoDevFiles; _parse_visible_devices of torch.cuda has the same rule.
func (v visible) listed() (names []string) {
	for name := range strings.SplitSeq(v.devices, ",") {
		name = strings.TrimSpace(name)
		if !deviceName.MatchString(name) {
			break
		}
		names = append(names, name)
	}
	return names
}

// none reports whether the variable hides all cards.
func (v visible) none() bool { return v.set && len(v.listed()) == 0 }

// cards returns the cards that programs can open here, in the order of the bus. The driver describes all cards of the machine, also inside
// a container; only the device nodes show which of them a container has. A machine that creates the nodes at the first use has none before
// that.
func (h gpuHost) cards() (here []gpu) {
	nodes := map[int]bool{}
	paths, _ := filepath.Glob(h.nodes + "[0-9]*")
	for _, path := range paths {
		if minor, err := strconv.Atoi(strings.TrimPrefix(path, h.nodes)); err == nil {
			nodes[minor] = true
		}
	}
	all := gpusIn(filepath.Join(h.driver, "gpus"))
	if len(nodes) == 0 {
		if h.lazy() {
			return all
		}
		return nil
	}
	for _, one := range all {
		if one.minor < 0 || nodes[one.minor] {
			here = append(here, one)
		}
	}
	for len(here) < len(nodes) { // for example in a sandbox that hides the driver's folder
		here = append(here, gpu{minor: -1})
	}
	return here
}

// has reports whether CUDA can find a card.
func (h gpuHost) has() bool {
	if h.none() {
		return false
	}
	wsl, _ := filepath.Glob(h.wsl)
	return len(wsl) > 0 || len(h.cards()) > 0
}

// HasGPU reports whether programs can use an NVIDIA card here: there is one, and CUDA_VISIBLE_DEVICES does not hide all cards.
func HasGPU() bool { return thisHost().has() }

// gpusIn reads the driver's folder, which has a folder for each card, named after its address on the bus.
func gpusIn(folder string) (all []gpu) {
	files, _ := filepath.Glob(filepath.Join(folder, "*", "information")) // in the order of the bus
	for _, path := range files {
		f, err := os.Open(path)
		if err != nil {
			continue
		}
		one := gpu{minor: -1}
		for lines := bufio.NewScanner(f); lines.Scan(); {
			key, value, _ := strings.Cut(lines.Text(), ":")
			value = strings.TrimSpace(value)
			switch strings.TrimSpace(key) {
			case "Model":
				one.model = value
			case "GPU UUID":
				one.uuid = value
			case "Device Minor":
				if minor, err := strconv.Atoi(value); err == nil {
					one.minor = minor
				}
			}
		}
		f.Close()
		all = append(all, one)
	}
	return all
}

// model returns the model of the first visible card, such as NVIDIA H200. If it is unknown which card that is, it returns all models; if
// the driver describes no card, "".
func (h gpuHost) model() string {
	first, _, _ := strings.Cut(h.devices, ",")
	first = cmp.Or(strings.TrimSpace(first), "0")
	number, err := strconv.Atoi(first)
	var models []string
	for i, one := range h.cards() {
		if err == nil && i == number || err != nil && one.uuid != "" && strings.HasPrefix(one.uuid, first) {
			return one.model
		}
		models = append(models, one.model)
	}
	slices.Sort(models)
	return strings.Join(slices.Compact(models), " or ")
}

// names returns the names for CUDA_VISIBLE_DEVICES that give a process its own device.
func (h gpuHost) names() (names []string) {
	if h.set {
		return h.listed()
	}
	// If a card is divided into MIG slices, a process that names no slice can only use the first one.
	if slices, _ := filepath.Glob(filepath.Join(h.driver, "capabilities", "gpu*", "mig", "gi*")); len(slices) > 0 {
		if list, err := h.smi("-L"); err == nil {
			return namesIn(list)
		}
	}
	for n := range h.cards() {
		names = append(names, strconv.Itoa(n))
	}
	return names
}

var (
	cardLine  = lazyregexp.New(`^GPU (\d+):`)
	sliceLine = lazyregexp.New(`^\s+MIG .*\(UUID: (MIG-[^)]+)\)`)
)

// namesIn reads the output of nvidia-smi -L: a line for each card, followed by a line for each of its slices. If a card has slices, they
// are returned instead of the card.
func namesIn(list string) (names []string) {
	whole := false // the last name is a card without any slices so far
	for line := range strings.Lines(list) {
		if m := cardLine.FindStringSubmatch(line); m != nil {
			names, whole = append(names, m[1]), true
		} else if m := sliceLine.FindStringSubmatch(line); m != nil {
			if whole {
				names = names[:len(names)-1]
			}
			names, whole = append(names, m[1]), false
		}
	}
	return names
}

// Cards returns the names of the cards and MIG slices that programs can use here, as values for CUDA_VISIBLE_DEVICES. A backend uses the first.
func Cards() []string { return thisHost().names() }

// DeviceFor returns the value of CUDA_VISIBLE_DEVICES for the i-th of several processes. Each process gets its own card or MIG slice as
// long as there are enough. It is "" if there is nothing to choose.
func DeviceFor(i int) string { return thisHost().deviceFor(i) }

func (h gpuHost) deviceFor(i int) string {
	names := h.names()
	if len(names) < 2 {
		return ""
	}
	return names[i%len(names)]
}

// DeviceBeside is like [DeviceFor] if the calling process itself uses the first card. A card in exclusive mode accepts only one process:
// then the i-th process gets the next card, and it is an error if no card is left.
func DeviceBeside(i int) (string, error) { return thisHost().deviceBeside(i) }

func (h gpuHost) deviceBeside(i int) (string, error) {
	if !h.has() {
		return "", nil
	}
	mode, err := h.smi("--query-gpu=compute_mode", "--format=csv,noheader")
	if err != nil || !strings.Contains(mode, "Exclusive_Process") {
		return h.deviceFor(i), nil
	}
	names := h.names()
	if i+1 >= len(names) {
		return "", fmt.Errorf("process %d finds no free GPU: %d visible, each in exclusive mode, and the training itself takes one; "+
			"use fewer processes, or `nvidia-smi -c DEFAULT` where you may", i, len(names))
	}
	return names[i+1], nil
}

// DeviceNamed returns the value of CUDA_VISIBLE_DEVICES for a process that should use card n. If the variable already names cards, for
// example because a scheduler has set it, n is one of these names or an index into them. So a process never uses a card outside its share.
func DeviceNamed(n int) (string, error) { return thisHost().deviceNamed(n) }

func (h gpuHost) deviceNamed(n int) (string, error) {
	name := strconv.Itoa(n)
	if !h.set {
		return name, nil
	}
	switch names := h.names(); {
	case slices.Contains(names, name):
		return name, nil
	case n < len(names):
		return names[n], nil
	}
	return "", fmt.Errorf("device %d: %s=%q has no such card", n, visibleDevices, h.devices)
}

// The minimum versions for CUDA 13 from NVIDIA's release notes: it does not support cards older than Turing.
const (
	cuda13Driver     = 580
	cuda13Capability = 7.5
)

var driverVersion = lazyregexp.New(`\b(\d{3,})\.\d+(\.\d+)?\b`)

// OldGPU returns the reason why the pinned plugin for CUDA 13 cannot run with this machine's driver or card, and what can; "" if there is
// no known reason.
func OldGPU() string { return takeCUDA12(thisHost().old()) }

// version returns the driver's version and its first number; nil if it is unknown.
func (h gpuHost) version() []string {
	text, _ := os.ReadFile(filepath.Join(h.driver, "version"))
	return driverVersion.FindStringSubmatch(string(text))
}

func (h gpuHost) old() string {
	if m := h.version(); m != nil {
		if major, _ := strconv.Atoi(m[1]); major < cuda13Driver {
			return fmt.Sprintf("the NVIDIA driver is %s, and CUDA 13 needs %d or later", m[0], cuda13Driver)
		}
	}
	out, err := h.smi("--query-gpu=compute_cap,name", "--format=csv,noheader")
	if err != nil {
		return ""
	}
	capability, name, _ := strings.Cut(strings.TrimSpace(strings.SplitN(out, "\n", 2)[0]), ",")
	if v, err := strconv.ParseFloat(strings.TrimSpace(capability), 64); err == nil && v < cuda13Capability {
		return fmt.Sprintf("the %s has compute capability %s, and CUDA 13 needs %.1f or later", strings.TrimSpace(name), capability, cuda13Capability)
	}
	return ""
}
