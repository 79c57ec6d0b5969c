//go:build linux

package chaos

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// Go reads the clock without the C library, so that faketime and the like do not reach it. BuildWithClocks therefore builds the programs with
// another version of package time, in which [time.Now] adds the seconds that the file named by clockVariable contains. Times that are measured,
// such as timeouts, do not change, as after a jump of a real clock.

// clockVariable is the environment variable with the name of a file: a signed number of seconds, 8 bytes in the machine's order.
const clockVariable = "KELVIN_TEST_CLOCK"

// jumped is added to package time.
const jumped = `package time

import (
	"syscall"
	"unsafe"
)

var jump = func() *int64 {
	path, ok := syscall.Getenv("` + clockVariable + `")
	if !ok {
		return new(int64)
	}
	fd, err := syscall.Open(path, syscall.O_RDONLY, 0)
	if err != nil {
		panic(path + ": " + err.Error())
	}
	page, err := syscall.Mmap(fd, 0, 8, syscall.PROT_READ, syscall.MAP_SHARED)
	if err != nil {
		panic(path + ": " + err.Error())
	}
	return (*int64)(unsafe.Pointer(&page[0]))
}()
`

// BuildWithClocks builds the programs into a folder, with clocks that can jump.
func BuildWithClocks(ctx context.Context, dir string) error {
	root, err := exec.CommandContext(ctx, "go", "env", "GOROOT").Output()
	if err != nil {
		return fmt.Errorf("chaos: go env: %w", err)
	}
	temp, err := os.MkdirTemp(dir, "clock")
	if err != nil {
		return fmt.Errorf("chaos: %w", err)
	}
	defer os.RemoveAll(temp)
	link := filepath.Join(temp, "goroot") // An overlay may replace nothing in the cache of modules, where a downloaded toolchain lies.
	if err := os.Symlink(strings.TrimSpace(string(root)), link); err != nil {
		return fmt.Errorf("chaos: %w", err)
	}
	source := filepath.Join(link, "src", "time")
	now, err := os.ReadFile(filepath.Join(source, "time.go"))
	if err != nil {
		return fmt.Errorf("chaos: %w", err)
	}
	const reads = "sec, nsec, mono := runtimeNow()\n"
	if !bytes.Contains(now, []byte(reads)) {
		return errors.New("chaos: time.Now of this version of Go reads the clock in another way, adapt BuildWithClocks")
	}
	now = bytes.ReplaceAll(now, []byte(reads), []byte(reads+"\tsec += *jump\n"))
	replace := map[string]string{}
	for name, text := range map[string][]byte{"time.go": now, "jumped.go": []byte(jumped)} {
		replace[filepath.Join(source, name)] = filepath.Join(temp, name)
		if err := os.WriteFile(filepath.Join(temp, name), text, 0o644); err != nil {
			return fmt.Errorf("chaos: %w", err)
		}
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return err
	}
	file := filepath.Join(temp, "overlay.json")
	if err := os.WriteFile(file, overlay, 0o644); err != nil {
		return fmt.Errorf("chaos: %w", err)
	}
	return buildFrom(ctx, "", dir, []string{"GOROOT=" + link, "GOTOOLCHAIN=local"}, "-overlay", file)
}

// setClock lets the clock of a process differ from this machine's.
func (p *Place) setClock(by time.Duration) error {
	if p.clock == "" {
		return fmt.Errorf("chaos: the clock of %s cannot jump, want ClusterConfig.Clocks", p.Name)
	}
	// One write of 8 bytes: a rename would leave the process with the old file.
	file, err := os.OpenFile(p.clock, os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return fmt.Errorf("chaos: clock of %s: %w", p.Name, err)
	}
	_, err = file.WriteAt(binary.NativeEndian.AppendUint64(nil, uint64(int64(by/time.Second))), 0)
	if err = errors.Join(err, file.Close()); err != nil {
		return fmt.Errorf("chaos: clock of %s: %w", p.Name, err)
	}
	return nil
}

// shift lets the clock of a process jump; heal sets it right.
func shift(p *Place, by time.Duration) (whom string, heal func() error, err error) {
	return fmt.Sprintf("%s by %v", p.Name, by), func() error { return p.setClock(0) }, p.setClock(by)
}
