package compiled_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/compute/compiled"
)

func open(t *testing.T, dir string, limit int64) *compiled.Store {
	t.Helper()
	s, err := compiled.OpenStore(dir, limit)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func save(t *testing.T, s *compiled.Store, key byte, code []byte) {
	t.Helper()
	if err := s.Save(compiled.Key{key}, code); err != nil {
		t.Fatal(err)
	}
}

func TestProgramsSurvive(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "new", "folder")
	code := []byte("machine code")
	save(t, open(t, dir, 1<<20), 1, code)
	s := open(t, dir, 1<<20)
	if got, ok := s.Load(compiled.Key{1}); !ok || !bytes.Equal(got, code) {
		t.Errorf("loaded %q, %v", got, ok)
	}
	if _, ok := s.Load(compiled.Key{2}); ok {
		t.Error("a program that nobody saved")
	}
	if n, size, err := s.Usage(); n != 1 || size < int64(len(code)) || err != nil {
		t.Errorf("usage: %d programs, %d bytes, %v", n, size, err)
	}
	if err := s.Clear(); err != nil {
		t.Fatal(err)
	}
	if n, _, _ := s.Usage(); n != 0 {
		t.Errorf("%d programs after Clear", n)
	}
}

func TestDamagedProgramsAreMissing(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir, 1<<20)
	for name, damage := range map[string]func([]byte) []byte{
		"a flipped bit": func(b []byte) []byte { b[len(b)-1] ^= 1; return b },
		"cut short":     func(b []byte) []byte { return b[:len(b)-1] },
		"empty":         func([]byte) []byte { return nil },
	} {
		save(t, s, 1, []byte("machine code"))
		files, _ := filepath.Glob(filepath.Join(dir, "*"))
		if len(files) != 1 {
			t.Fatalf("files: %v", files)
		}
		data, err := os.ReadFile(files[0])
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(files[0], damage(data), 0o600); err != nil {
			t.Fatal(err)
		}
		if code, ok := s.Load(compiled.Key{1}); ok {
			t.Errorf("%s: loaded %q", name, code)
		}
	}
}

// The programs that were not used for longest go first, whichever process wrote them; other files stay.
func TestFolderStaysUnderItsLimit(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "notes.txt"), make([]byte, 5000), 0o600); err != nil {
		t.Fatal(err)
	}
	code := make([]byte, 1000)
	first := open(t, dir, 10_000)
	for i := range 8 {
		save(t, first, byte(i), code)
	}
	files, _ := filepath.Glob(filepath.Join(dir, "*.xla"))
	for _, f := range files {
		old := time.Now().Add(-time.Hour)
		if err := os.Chtimes(f, old, old); err != nil {
			t.Fatal(err)
		}
	}
	if _, ok := first.Load(compiled.Key{3}); !ok {
		t.Fatal("program 3 is missing")
	}
	second := open(t, dir, 10_000)
	for i := range 3 {
		save(t, second, byte(100+i), code)
	}
	n, size, err := second.Usage()
	if err != nil || size > 10_000 || n < 7 {
		t.Errorf("%d programs of %d bytes, %v", n, size, err)
	}
	for _, key := range []byte{3, 100, 101, 102} {
		if _, ok := second.Load(compiled.Key{key}); !ok {
			t.Errorf("program %d was used last and is gone", key)
		}
	}
	if _, err := os.Stat(filepath.Join(dir, "notes.txt")); err != nil {
		t.Error(err)
	}
}

func TestFoldersOfOthersAreRefused(t *testing.T) {
	dir := t.TempDir()
	if err := os.Chmod(dir, 0o777); err != nil {
		t.Fatal(err)
	}
	if _, err := compiled.OpenStore(dir, 1); err == nil {
		t.Error("a folder that all may write to was opened")
	}
}
