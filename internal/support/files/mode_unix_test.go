//go:build unix

package files

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

func TestTheModeFollowsTheUmaskAndIsNeverWidened(t *testing.T) {
	for _, tc := range []struct {
		name            string
		umask           int
		old, perm, want fs.FileMode // old is 0 for a new file
	}{
		{"a private user", 0o077, 0, 0o666, 0o600},
		{"the usual umask", 0o022, 0, 0o666, 0o644},
		{"a shared project", 0o002, 0, 0o666, 0o664},
		{"a secret", 0o002, 0, 0o600, 0o600},
		{"a private file is replaced", 0o022, 0o600, 0o666, 0o600},
		{"a secret replaces an open file", 0o022, 0o644, 0o600, 0o600},
	} {
		t.Run(tc.name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "filled.csv")
			if tc.old != 0 {
				if err := errors.Join(os.WriteFile(path, nil, tc.old), os.Chmod(path, tc.old)); err != nil {
					t.Fatal(err)
				}
			}
			defer syscall.Umask(syscall.Umask(tc.umask))
			if err := WriteAtomic(path, []byte("new"), tc.perm); err != nil {
				t.Fatal(err)
			}
			if info, err := os.Stat(path); err != nil || info.Mode().Perm() != tc.want {
				t.Errorf("%v (%v), want the mode %v", info, err, tc.want)
			}
		})
	}
}

func TestAReplacedFileKeepsItsGroup(t *testing.T) {
	const group = 4711
	path := filepath.Join(t.TempDir(), "filled.csv")
	if err := errors.Join(os.WriteFile(path, nil, 0o640), os.Chown(path, -1, group)); err != nil {
		t.Skip("this user cannot give a file to another group:", err)
	}
	defer syscall.Umask(syscall.Umask(0o022))
	if err := WriteAtomic(path, []byte("new"), 0o666); err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(path); err != nil || info.Sys().(*syscall.Stat_t).Gid != group {
		t.Errorf("%+v (%v), want the group %d", info, err, group)
	}
}

func TestAPipeIsNotReplaced(t *testing.T) {
	path := filepath.Join(t.TempDir(), "pipe")
	if err := syscall.Mkfifo(path, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := WriteAtomic(path, nil, 0o666); err == nil || !strings.Contains(err.Error(), "want a file") {
		t.Errorf("error %v, want a refusal", err)
	}
}
