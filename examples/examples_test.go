package examples

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/recipes"
)

// The program contains every experiment of this folder, byte for byte, with all files that it reads.
func TestEveryExampleIsEmbedded(t *testing.T) {
	var want []string
	err := fs.WalkDir(os.DirFS("."), ".", func(path string, _ fs.DirEntry, err error) error {
		if name, ok := strings.CutSuffix(path, ".yaml"); ok {
			want = append(want, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if got := Names(); len(got) != len(want) {
		t.Errorf("%d examples %v, want %v: the pattern of content leaves some out", len(got), got, want)
	}
	for _, name := range want {
		if About(name) == "" {
			t.Errorf("%s: its file does not begin with a sentence about it", name)
		}
		dir := t.TempDir()
		written, err := Write(name, dir, false)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if _, err := recipes.Load(written[0], nil); err != nil {
			t.Errorf("%s, as it is written: %v", name, err)
		}
		for _, file := range written {
			rel, err := filepath.Rel(dir, file)
			if err != nil {
				t.Fatal(err)
			}
			here, err := os.ReadFile(filepath.FromSlash(rel))
			if err != nil {
				t.Fatal(err)
			}
			there, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if strings.HasSuffix(rel, ".yaml") { // the paths in its commands have changed
				here = bytes.ReplaceAll(here, []byte(" examples/"), []byte(" "))
			}
			if !bytes.Equal(here, there) {
				t.Errorf("%s: %s is not the file of this folder", name, rel)
			}
		}
	}
}

func TestWriteKeepsWhatIsThere(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "data", "digits.npz")
	if err := errors.Join(os.Mkdir(filepath.Dir(file), 0o700), os.WriteFile(file, []byte("mine"), 0o600)); err != nil {
		t.Fatal(err)
	}
	if _, err := Write("digits", dir, false); !errors.Is(err, fs.ErrExist) {
		t.Errorf("%v, want that the data are there", err)
	}
	if _, err := os.Stat(filepath.Join(dir, "digits.yaml")); err == nil {
		t.Error("half of the example was written")
	}
	for range 2 { // the second time all files already exist with the right content
		if _, err := Write("digits", dir, true); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := Write("digits", dir, false); err != nil {
		t.Errorf("%v, want no word about files that are the same", err)
	}
	if _, err := Write("two_moon", dir, false); !errors.Is(err, fs.ErrNotExist) || !strings.Contains(err.Error(), "did you mean two-moons?") {
		t.Errorf("%v, want the name that was meant", err)
	}
}
