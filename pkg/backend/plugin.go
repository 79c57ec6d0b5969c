package backend

import (
	"bytes"
	"crypto/sha256"
	"debug/elf"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
)

// Environment variables that this package reads.
const (
	EnvPlugin    = "KELVIN_XLA_PLUGIN"        // path of the XLA plugin to use, instead of the search
	EnvNoInstall = "KELVIN_NO_INSTALL"        // any value except 0 and the empty one: never download a plugin
	EnvAuto      = "KELVIN_BACKEND"           // the only kind that auto may open
	envSearch    = "PJRT_PLUGIN_LIBRARY_PATH" // go-xla's: folders to search for plugins, separated by colons
)

// Plugin is an XLA plugin on this machine.
type Plugin struct {
	Kind string // xla:cuda or xla:cpu
	Path string
	Size int64
}

// installDir returns the folder for plugins. It is that of go-xla, whose plugins for CUDA are found there too.
func installDir() (string, error) {
	home, err := os.UserHomeDir()
	if err != nil {
		return "", fmt.Errorf("no folder to keep plugins in: %w (say one with --dir)", err)
	}
	return filepath.Join(home, ".local", "lib", "go-xla"), nil
}

// searchDirs returns the folders in which go-xla looks for plugins, in the same order, without the system's library folders.
func searchDirs() []string {
	if v, ok := os.LookupEnv(envSearch); ok {
		var dirs []string
		for _, dir := range filepath.SplitList(v) {
			if dir != "" {
				dirs = append(dirs, dir)
			}
		}
		return dirs
	}
	var dirs []string
	if dir, err := installDir(); err == nil {
		dirs = append(dirs, dir, filepath.Join(dir, "nvidia"))
	}
	const system = "/usr/local/lib/go-xla"
	return append(dirs, system, filepath.Join(system, "nvidia"))
}

// FindPlugins returns the plugins on this machine. If explicit is not empty, it is the path of the plugin to use for its kind; it comes
// first, even if it does not exist. The pinned one for the CPU is next, and JAX's plugins for CUDA in Python's environment come last.
func FindPlugins(explicit string) []Plugin {
	return append(findPlugins(explicit, searchDirs()), jaxPlugins(explicit, sitePackages())...)
}

func findPlugins(explicit string, dirs []string) []Plugin {
	var named []Plugin
	if explicit != "" {
		p := Plugin{Kind: pluginKind(explicit), Path: explicit}
		if info, err := os.Stat(explicit); err == nil {
			p.Size = info.Size()
		}
		named = append(named, p)
	}
	var pinned, others []Plugin
	for _, dir := range dirs {
		// As in go-xla, plugins are not found in a folder whose name contains pattern characters.
		for _, pattern := range []string{"pjrt_c_api_*_plugin.*", "pjrt[-_]plugin[-_]*.*"} {
			paths, _ := filepath.Glob(filepath.Join(dir, pattern))
			for _, path := range paths {
				info, err := os.Stat(path)
				if path == explicit {
					continue
				}
				if ext := filepath.Ext(path); err != nil || info.IsDir() || ext != ".so" && ext != ".dylib" {
					continue
				}
				p := Plugin{pluginKind(path), path, info.Size()}
				switch w, isPinned := p.Pinned(); {
				case p.Kind == CUDA:
					others = append(others, p)
				case !strings.Contains(filepath.Base(path), "cpu"), filepath.Base(path) == sharedLibrary && isSameFile(info, filepath.Join(dir, w.Library)):
				case isPinned:
					pinned = append(pinned, p)
				default:
					others = append(others, p)
				}
			}
		}
	}
	return slices.Concat(named, pinned, others)
}

// isSameFile reports whether path is the file that info describes.
func isSameFile(info os.FileInfo, path string) bool {
	other, err := os.Stat(path)
	return err == nil && os.SameFile(info, other)
}

// pluginKind derives the kind from the name of the file, as go-xla does. A plugin that is not for CUDA is assumed to be for the CPU.
func pluginKind(path string) string {
	if base := strings.ToLower(filepath.Base(path)); strings.Contains(base, "cuda") || strings.Contains(base, "nvidia") {
		return CUDA
	}
	return CPU
}

// Check returns an error if the file cannot be a plugin: it must be a complete library for this system. Loading a damaged one can end the
// process.
func (p Plugin) Check() error {
	info, err := os.Stat(p.Path)
	if err != nil {
		return fmt.Errorf("plugin: %w", err)
	}
	if !info.Mode().IsRegular() {
		return fmt.Errorf("plugin %s: not a file", p.Path)
	}
	if strings.Contains(p.Path, ",") {
		return fmt.Errorf("plugin %s: go-xla cannot load from a path with a comma, move it", p.Path)
	}
	if runtime.GOOS != "linux" {
		return nil
	}
	f, err := elf.Open(p.Path)
	if err != nil {
		if format := (*elf.FormatError)(nil); errors.As(err, &format) || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			return fmt.Errorf("plugin %s: not a whole shared library (%w)", p.Path, err)
		}
		return fmt.Errorf("plugin %s: %w", p.Path, err)
	}
	defer f.Close()
	for _, part := range f.Progs {
		if end := part.Off + part.Filesz; part.Type == elf.PT_LOAD && end > uint64(info.Size()) {
			return fmt.Errorf("plugin %s: truncated: %d bytes, want at least %d", p.Path, info.Size(), end)
		}
	}
	machines := map[string]elf.Machine{"amd64": elf.EM_X86_64, "arm64": elf.EM_AARCH64}
	if want, ok := machines[runtime.GOARCH]; f.Type != elf.ET_DYN || ok && f.Machine != want {
		return fmt.Errorf("plugin %s: %s for %s, want a shared library for %s", p.Path, f.Type, f.Machine, runtime.GOARCH)
	}
	return nil
}

// Pinned returns the wheel of the lock file whose library has the same size. This is a quick check; [Plugin.Verify] is exact.
func (p Plugin) Pinned() (Wheel, bool) {
	for _, w := range Wheels() {
		if w.LibrarySize == p.Size && (w.Flavor == "cpu") == (p.Kind == CPU) {
			return w, true
		}
	}
	return Wheel{}, false
}

// Version returns the name and the version of the package that the plugin comes from; "" if they are unknown.
func (p Plugin) Version() string {
	if w, ok := p.Pinned(); ok {
		return w.String()
	}
	// pip puts site-packages/jax_cuda13_pjrt-0.12.1.dist-info next to site-packages/jax_plugins/xla_cuda13.
	dir := filepath.Dir(p.Path)
	flavor, ok := strings.CutPrefix(filepath.Base(dir), "xla_")
	prefix := "jax_" + flavor + "_pjrt-"
	found, _ := filepath.Glob(filepath.Join(dir, "..", "..", prefix+"*.dist-info"))
	if !ok || len(found) != 1 {
		return ""
	}
	return "jax-" + flavor + "-pjrt " + strings.TrimSuffix(strings.TrimPrefix(filepath.Base(found[0]), prefix), ".dist-info")
}

// Verify returns the hash of the library. pinned is true if it is exactly a library of the lock file.
func (p Plugin) Verify() (sum string, pinned bool, err error) {
	f, err := os.Open(p.Path)
	if err != nil {
		return "", false, fmt.Errorf("plugin: %w", err)
	}
	defer f.Close()
	h := sha256.New()
	if _, err := io.Copy(h, f); err != nil {
		return "", false, fmt.Errorf("plugin: %w", err)
	}
	sum = hex.EncodeToString(h.Sum(nil))
	for _, w := range Wheels() {
		pinned = pinned || w.LibrarySHA256 == sum
	}
	return sum, pinned, nil
}

// knowsFlag reports whether a library contains the name of a flag. It may read the whole file.
func knowsFlag(path, name string) bool {
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	const piece = 1 << 20
	window := make([]byte, 0, piece+len(name))
	for {
		n, err := io.ReadFull(f, window[len(window):len(window)+piece])
		window = window[:len(window)+n]
		if bytes.Contains(window, []byte(name)) {
			return true
		}
		if err != nil {
			return false
		}
		// The name may be split between two pieces.
		window = window[:copy(window, window[len(window)-len(name)+1:])]
	}
}

// nvidiaDirs returns the folders, relative to the plugin, in which the CUDA plugin looks for NVIDIA's libraries.
func nvidiaDirs(plugin string) []string {
	dir := filepath.Dir(plugin)
	return []string{filepath.Join(dir, "..", "..", "nvidia"), filepath.Join(dir, "..", "nvidia")}
}

// cudaDataDir returns the folder with ptxas and libdevice for this plugin, or "".
func cudaDataDir(plugin string) string {
	var candidates []string
	for _, dir := range nvidiaDirs(plugin) {
		candidates = append(candidates, filepath.Join(dir, "cu13"), filepath.Join(dir, "cuda_nvcc"))
	}
	candidates = append(candidates, nvidiaDirs(plugin)...)
	for _, dir := range append(candidates, "/usr/local/cuda") {
		if info, err := os.Stat(dir); err == nil && info.IsDir() {
			return dir
		}
	}
	return ""
}

// CUDALibraries returns the folder of NVIDIA's libraries for this plugin, or "" if they are not next to it (they may still be on the
// system's library path).
func CUDALibraries(plugin string) string {
	for _, dir := range nvidiaDirs(plugin) {
		for _, sub := range []string{"cu13", "cublas"} {
			if info, err := os.Stat(filepath.Join(dir, sub, "lib")); err == nil && info.IsDir() {
				return filepath.Join(dir, sub)
			}
		}
	}
	return ""
}

func noInstall() bool {
	v := os.Getenv(EnvNoInstall)
	return v != "" && v != "0"
}

// HasCgo reports whether this program was built with cgo, which XLA needs.
func HasCgo() bool { return cgoEnabled }

// Memory returns the memory of the machine, or the limit of its container, in bytes; 0 if it is unknown.
func Memory() int64 { return hostmem.Total() }
