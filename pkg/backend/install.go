package backend

import (
	"archive/zip"
	"context"
	"crypto/sha256"
	_ "embed"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/gomlx/go-xla/installer"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/notice"
)

// Fetch opens a wheel for download and returns its size in bytes, or −1 if that is unknown. It must stop when ctx ends.
type Fetch func(ctx context.Context, w Wheel) (body io.ReadCloser, size int64, err error)

// InstallOptions tells [Install] what to install, from where and to where.
type InstallOptions struct {
	Flavor   string    // cpu, cuda13 or cuda12
	From     string    // a wheel on disk; empty: download
	Dir      string    // the folder to install to; empty: installDir
	Progress io.Writer // bar or lines; nil: nowhere
	Fetch    Fetch     // nil: the Python package index

	wheel *Wheel // set by tests
}

// Installed is a plugin that [Install] has installed, or that was already installed.
type Installed struct {
	Wheel   Wheel
	Plugin  Plugin
	Already bool // it was already installed, with the correct hash
	Elapsed time.Duration
}

// Install installs a pinned plugin: it downloads it, checks its hash, unpacks it and checks it again. The plugin gets its final name in one
// step. So an error, a full disk or an interruption leaves no incomplete plugin, and two processes may install at the same time.
func Install(ctx context.Context, o InstallOptions) (done Installed, err error) {
	start := time.Now()
	defer func() { done.Elapsed = time.Since(start) }()
	w := o.wheel
	if w == nil {
		found, err := wheelFor(o.Flavor, runtime.GOARCH)
		if err != nil {
			return done, fmt.Errorf("install: %w", err)
		}
		w = &found
	}
	done.Wheel = *w
	if w.OS != runtime.GOOS || w.Arch != runtime.GOARCH {
		return done, fmt.Errorf("install %s: made for %s/%s, this is %s/%s; use --backend go", w, w.OS, w.Arch, runtime.GOOS, runtime.GOARCH)
	}
	dir := o.Dir
	if dir == "" {
		if dir, err = installDir(); err != nil {
			return done, fmt.Errorf("install %s: %w", w, err)
		}
	}
	if dir, err = filepath.Abs(dir); err != nil {
		return done, fmt.Errorf("install %s: %w", w, err)
	}
	target := filepath.Join(dir, filepath.FromSlash(w.Library))
	done.Plugin = Plugin{Kind: pluginKind(target), Path: target, Size: w.LibrarySize}

	if o.From != "" { // checked even if the plugin is already installed, so that a wrong file is reported
		if err := checkWheel(ctx, o.From, *w); err != nil {
			return done, fmt.Errorf("install %s: %w", w, err)
		}
	}
	adopt(dir, *w)
	if info, err := os.Stat(target); err == nil && info.Size() == w.LibrarySize {
		if sum, _, err := done.Plugin.Verify(); err == nil && sum == w.LibrarySHA256 {
			done.Already = true
			return done, nil
		}
	}
	if err := os.MkdirAll(filepath.Dir(target), 0o755); err != nil {
		return done, fmt.Errorf("install %s: %w (another folder: --dir)", w, err)
	}
	removeStale(filepath.Dir(target))
	wheelPath, shown := o.From, o.From
	if wheelPath == "" {
		shown = w.File
		if wheelPath, err = download(ctx, o, *w, filepath.Dir(target)); err != nil {
			return done, fmt.Errorf("install %s: %w", w, err)
		}
		defer func() { err = errors.Join(err, os.Remove(wheelPath)) }()
	}
	if err := unpack(ctx, o.Progress, wheelPath, shown, *w, target); err != nil {
		return done, fmt.Errorf("install %s: %w", w, err)
	}
	return done, nil
}

// sharedLibrary is go-xla's name of the plugin for the CPU. Its installer, which any program with GoMLX runs, replaces that file.
const sharedLibrary = "pjrt_c_api_cpu_plugin.so"

// adopt gives a pinned plugin in dir that has go-xla's name its own name too, so that it needs no download and outlasts that file.
func adopt(dir string, w Wheel) {
	shared, err := filepath.EvalSymlinks(filepath.Join(dir, sharedLibrary))
	if err != nil {
		return
	}
	if info, err := os.Stat(shared); err == nil && info.Size() == w.LibrarySize {
		_ = os.Link(shared, filepath.Join(dir, filepath.FromSlash(w.Library))) // It may exist, and the plugin also works without it.
	}
}

// removeStale removes the files of a process that was killed during an install.
func removeStale(dir string) {
	files, _ := filepath.Glob(filepath.Join(dir, files.TempPrefix+"*"))
	for _, f := range files {
		if info, err := os.Stat(f); err == nil && time.Since(info.ModTime()) > 24*time.Hour {
			os.Remove(f) // a file that cannot be removed does no harm
		}
	}
}

// download fetches the wheel to a temporary file next to the target and checks its hash.
func download(ctx context.Context, o InstallOptions, w Wheel, dir string) (path string, err error) {
	fetch := o.Fetch
	if fetch == nil {
		fetch = fetchWheel
	}
	f, err := os.CreateTemp(dir, files.TempPrefix+"*.whl")
	if err != nil {
		return "", fmt.Errorf("%w (another folder: --dir)", err)
	}
	defer func() {
		err = errors.Join(err, f.Close())
		if err != nil {
			err = errors.Join(err, os.Remove(f.Name()))
		}
	}()
	body, size, err := fetch(ctx, w)
	if err != nil {
		return "", &fetchError{w, err}
	}
	defer body.Close()
	if size < 0 {
		size = w.Size
	}
	bar := notice.NewBar(o.Progress, fmt.Sprintf("%s (sha256 %.12s…)", w, w.SHA256), size)
	h := sha256.New()
	n, err := io.Copy(io.MultiWriter(&diskWriter{w: f}, h), bar.Reader(contextReader{ctx, body}))
	bar.Finish(err)
	if disk := (*diskError)(nil); errors.As(err, &disk) {
		return "", fmt.Errorf("write to %s: %w", dir, disk.error)
	}
	if err != nil {
		if ctx.Err() != nil {
			return "", ctx.Err()
		}
		return "", &fetchError{w, fmt.Errorf("after %d of %d bytes: %w", n, size, err)}
	}
	return f.Name(), compareHash(w.File+" as downloaded", w, n, h.Sum(nil))
}

// fetchError is the error of a failed download. It explains how to get the file with pip on another machine.
type fetchError struct {
	wheel Wheel
	err   error
}

func (e *fetchError) Unwrap() error { return e.err }

func (e *fetchError) Error() string {
	return fmt.Sprintf("download: %v; without a network here, or behind a mirror: `%s`, then `coordinator backend install %s --from %s`",
		e.err, e.wheel.download(), e.wheel.Flavor, e.wheel.File)
}

// checkWheel checks the hash of a wheel on disk.
func checkWheel(ctx context.Context, path string, w Wheel) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	h := sha256.New()
	n, err := io.Copy(h, contextReader{ctx, f})
	if err != nil {
		return fmt.Errorf("read %s: %w", path, err)
	}
	return compareHash(path, w, n, h.Sum(nil))
}

func compareHash(file string, w Wheel, n int64, sum []byte) error {
	got := hex.EncodeToString(sum)
	if got == w.SHA256 {
		return nil
	}
	hint := ""
	if n < w.Size {
		hint = fmt.Sprintf(" (%d of %d bytes: cut off?)", n, w.Size)
	}
	return fmt.Errorf("%s: sha256 %s, want %s%s; get it again: `%s`", file, got, w.SHA256, hint, w.download())
}

// unpack writes the plugin of a wheel to target. Errors call the wheel shown.
func unpack(ctx context.Context, progress io.Writer, wheel, shown string, w Wheel, target string) error {
	z, err := zip.OpenReader(wheel)
	if err != nil {
		return fmt.Errorf("open %s: %w", shown, err)
	}
	defer z.Close()
	member, err := z.Open(w.Member)
	if err != nil {
		return fmt.Errorf("%s: no %s in it: %w", shown, w.Member, err)
	}
	defer member.Close()
	return files.StreamAtomic(target, 0o755, func(out io.Writer) error {
		bar := notice.NewBar(progress, "unpack to "+target, w.LibrarySize)
		h := sha256.New()
		_, err := io.Copy(io.MultiWriter(out, h), bar.Reader(contextReader{ctx, member}))
		bar.Finish(err)
		if err != nil {
			return err
		}
		if got := hex.EncodeToString(h.Sum(nil)); got != w.LibrarySHA256 {
			return fmt.Errorf("%s in %s: sha256 %s, want %s", w.Member, shown, got, w.LibrarySHA256)
		}
		return nil
	})
}

// lookupTimeout is the timeout for the package index. Without it, a network that does not answer would delay a run that does not need the plugin.
const lookupTimeout = 30 * time.Second

// fetchWheel fetches a wheel from the Python package index. go-xla's installer looks the file up; it must be the pinned one.
func fetchWheel(ctx context.Context, w Wheel) (io.ReadCloser, int64, error) {
	type answer struct {
		info *installer.PipPackageInfo
		err  error
	}
	answers := make(chan answer, 1)
	go func() { // the installer has no context parameter
		info, err := installer.GetPipInfo(w.Name)
		answers <- answer{info, err}
	}()
	var a answer
	select {
	case a = <-answers:
	case <-ctx.Done():
		return nil, 0, ctx.Err()
	case <-time.After(lookupTimeout):
		return nil, 0, fmt.Errorf("no answer about %s in %s", w.Name, lookupTimeout)
	}
	if a.err != nil {
		return nil, 0, firstLine(a.err)
	}
	release, err := installer.PipSelectRelease(a.info.Releases[w.Version], regexp.MustCompile("^"+regexp.QuoteMeta(w.File)+"$"), false)
	if err != nil {
		return nil, 0, fmt.Errorf("%s is not offered: %w", w.File, firstLine(err))
	}
	if sum := release.Digests["sha256"]; sum != "" && sum != w.SHA256 {
		return nil, 0, fmt.Errorf("%s is offered as %s (sha256 %s), want %s (sha256 %s)", w, release.Filename, sum, w.File, w.SHA256)
	}
	if address, err := url.Parse(release.URL); err != nil || !address.IsAbs() {
		return nil, 0, fmt.Errorf("the package index gives no full address for %s, as some mirrors do", w.File)
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, release.URL, nil)
	if err != nil {
		return nil, 0, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, 0, err
	}
	if response.StatusCode != http.StatusOK {
		response.Body.Close()
		return nil, 0, fmt.Errorf("%s: %s", release.URL, response.Status)
	}
	return response.Body, response.ContentLength, nil
}

// contextReader stops reading when ctx ends.
type contextReader struct {
	ctx context.Context
	r   io.Reader
}

func (c contextReader) Read(p []byte) (int, error) {
	if err := c.ctx.Err(); err != nil {
		return 0, err
	}
	return c.r.Read(p)
}

// diskWriter marks errors of the disk, so that they can be distinguished from those of the network.
type diskWriter struct{ w io.Writer }

type diskError struct{ error }

func (d *diskWriter) Write(p []byte) (int, error) {
	n, err := d.w.Write(p)
	if err != nil {
		return n, &diskError{err}
	}
	return n, nil
}

// The lock file pins the plugins by version and hash. To update a version, edit the file and run the numerical tests of this package and
// the training tests with the new plugin.
//
//go:embed plugins.lock.json
var lockFile []byte

// Wheel is a pinned Python wheel with an XLA plugin in it.
type Wheel struct {
	Flavor        string `json:"flavor"`         // cpu, cuda13 or cuda12, the argument of `backend install`
	Name          string `json:"name"`           // of the package
	Version       string `json:"version"`        // of the package
	File          string `json:"file"`           // of the wheel
	SHA256        string `json:"sha256"`         // of the wheel
	Size          int64  `json:"size"`           // of the wheel, bytes
	Member        string `json:"member"`         // the plugin in the wheel
	Library       string `json:"library"`        // the plugin's path in the install folder
	LibrarySHA256 string `json:"library_sha256"` // of the plugin
	LibrarySize   int64  `json:"library_size"`   // of the plugin, bytes
	OS            string `json:"os"`
	Arch          string `json:"arch"`
	Untried       bool   `json:"untried"` // it was never run with Kelvin, so only `backend install` installs it
}

// String returns the name and the version.
func (w Wheel) String() string { return w.Name + " " + w.Version }

// download returns a command that downloads the wheel if this program cannot. The file can then be passed to Install as From.
func (w Wheel) download() string {
	return fmt.Sprintf("pip download --no-deps %s==%s", w.Name, w.Version)
}

// Wheels returns the pinned plugins.
func Wheels() []Wheel {
	var wheels []Wheel
	if err := json.Unmarshal(lockFile, &wheels); err != nil {
		panic("backend: plugins.lock.json: " + err.Error()) // the file is a part of the program, and tested
	}
	return wheels
}

// wheelFor returns the wheel of a flavor for an architecture, or else one for another, which [Install] refuses.
func wheelFor(flavor, arch string) (Wheel, error) {
	wheels := Wheels()
	if i := slices.IndexFunc(wheels, func(w Wheel) bool { return w.Flavor == flavor && w.Arch == arch }); i >= 0 {
		return wheels[i], nil
	}
	var flavors []string
	for _, w := range wheels {
		if w.Flavor == flavor {
			return w, nil
		}
		if !slices.Contains(flavors, w.Flavor) {
			flavors = append(flavors, w.Flavor)
		}
	}
	return Wheel{}, fmt.Errorf("plugin %q, want one of %s", flavor, strings.Join(flavors, ", "))
}

// PinnedVersion returns the pinned version of the plugin of a flavor, an argument of `backend install`.
func PinnedVersion(flavor string) string {
	for _, w := range Wheels() {
		if w.Flavor == flavor {
			return w.Version
		}
	}
	panic("no plugin " + flavor + " is pinned") // a part of the program
}
