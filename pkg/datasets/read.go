package datasets

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"reflect"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
)

// ReadNPZ reads all arrays of numbers in a NumPy .npz file, sorted by name, and leaves out arrays of text. All numbers are converted to
// float64; whole numbers beyond 2^53 are rounded. Errors name the file, and a damaged array.
func ReadNPZ(path string) ([]Array, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("read %w", err)
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, fmt.Errorf("read %w", err)
	}
	if !info.Mode().IsRegular() {
		return nil, fmt.Errorf("read %s: not a file, want an npz archive", path)
	}
	arrays, err := DecodeNPZ(f, info.Size())
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", path, err)
	}
	return arrays, nil
}

// DecodeNPZ is [ReadNPZ] for the content of a file, which has size bytes.
func DecodeNPZ(r io.ReaderAt, size int64) ([]Array, error) {
	z, err := openNPZ(r, size)
	if err != nil {
		return nil, err
	}
	var out []Array
	for _, name := range z.names() {
		if z.isText(name) {
			continue
		}
		a, err := z.read(name, turning{View: View{Flat: true}})
		if err != nil {
			return nil, err
		}
		out = append(out, Array{Name: name, Shape: a.shape, Data: a.float64s()})
	}
	return out, nil
}

// isText reports whether an array has text.
func (f *archive) isText(name string) bool {
	r, h, _, err := f.open(name)
	if err != nil {
		return false
	}
	_, _, is := h.dtype.text()
	return errors.Join(r.Close()) == nil && is
}

// ArrayNames are the names of the arrays of a NumPy .npz file, sorted. Only the directory of the archive is read.
func ArrayNames(path string) ([]string, error) {
	f, size, err := openFile("npz", path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	z, err := openNPZ(f, size)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return z.names(), nil
}

// newLines splits a text into lines that end with LF, CRLF or CR.
func newLines(text io.Reader) *bufio.Scanner {
	lines := bufio.NewScanner(text)
	lines.Split(func(data []byte, atEOF bool) (advance int, line []byte, err error) {
		end := bytes.IndexAny(data, "\r\n")
		switch {
		case end < 0:
			return bufio.ScanLines(data, atEOF)
		case data[end] == '\n':
			return end + 1, data[:end], nil
		case end+1 == len(data) && !atEOF: // the LF of a CRLF may follow
			return 0, nil, nil
		case bytes.HasPrefix(data[end+1:], []byte("\n")):
			return end + 2, data[:end], nil
		}
		return end + 1, data[:end], nil
	})
	return lines
}

// FileKey is a key that names a file or a folder.
type FileKey struct {
	Key   string
	Value *string // as written
}

// Files returns the keys of the section that name files or folders, path first. A relative value of path starts at the folder of the
// experiment, test_labels at the folder of test_path, and all others at the folder of path.
func (c *Config) Files() []FileKey {
	var out []FileKey
	kind := c.kind()
	c.keys(func(key string, field reflect.Value) {
		if kind.file(key) && !field.IsZero() {
			out = append(out, FileKey{key, field.Addr().Interface().(*string)})
		}
	})
	return out
}

// Places returns the resolved paths of Files; baseDir is the folder of the experiment.
func (c *Config) Places(baseDir string) []string {
	var out []string
	folder := baseDir
	for _, f := range c.Files() {
		place := Locate(*f.Value, folder)
		if f.Key == "test_labels" {
			place = Locate(*f.Value, rowset.Folder(Locate(c.TestPath, folder)))
		}
		if f.Key == "path" {
			folder = rowset.Folder(place)
		}
		out = append(out, place)
	}
	return out
}

// IsJunk reports whether a file is ignored in folders of images: its name begins with a dot, or operating systems create it.
func IsJunk(name string) bool { return name != "" && name[0] == '.' || isJunk(name) }
