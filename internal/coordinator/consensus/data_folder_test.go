package consensus

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

// A write that finds no room gets it from the reserve, which is filled again as soon as it may be; without any it fails.
func TestReserveMakesRoom(t *testing.T) {
	r := reserve{path: filepath.Join(t.TempDir(), "reserve")}
	size := func() int64 {
		t.Helper()
		info, err := os.Stat(r.path)
		if err != nil {
			t.Fatal(err)
		}
		return info.Size()
	}
	r.fill()
	if size() != reserveSize {
		t.Fatalf("%d bytes are held, want %d", size(), reserveSize)
	}
	full := func(until int64) func() error {
		return func() error {
			if size() > until {
				return &os.PathError{Op: "write", Path: "x", Err: syscall.ENOSPC}
			}
			return nil
		}
	}
	if err := r.write(full(reserveSize - 2*reserveBlock)); err != nil || size() != reserveSize {
		t.Errorf("%v, %d bytes are held afterwards, want the write done and %d", err, size(), reserveSize)
	}
	again := reserve{path: r.path} // of the next process
	again.fill()
	if err := again.write(full(-1)); !errors.Is(err, syscall.ENOSPC) || size() != 0 {
		t.Errorf("%v, %d bytes are held, want the error of a disk without any room", err, size())
	}
}
