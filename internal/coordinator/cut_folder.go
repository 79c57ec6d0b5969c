package coordinator

import (
	"crypto/sha256"
	"fmt"
	"io"
	"os"

	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// fileEnding follows the name of a file of a cut, in folders and in the ledger.
const fileEnding = ".safetensors"

// cutFolder has the paths of the files of a cut. It implements [fileReader].
type cutFolder map[checkpoint.File]string

func (c cutFolder) readFile(file checkpoint.File) (io.ReadCloser, error) { return os.Open(c[file]) }

func (c cutFolder) openFiles(checkpoint.Index) (map[checkpoint.File]io.ReaderAt, func(), error) {
	contents := map[checkpoint.File]io.ReaderAt{}
	var opened []*os.File
	done := func() {
		for _, f := range opened {
			_ = f.Close() // it was only read
		}
	}
	for file, path := range c {
		content, err := os.Open(path)
		if err == nil {
			opened, contents[file] = append(opened, content), content
			err = verify(content, file)
		}
		if err != nil {
			done()
			return nil, nil, fmt.Errorf("coordinator: the last checkpoint: %w: resume from an earlier one", err)
		}
	}
	return contents, done, nil
}

func verify(content *os.File, want checkpoint.File) error {
	h := sha256.New()
	if _, err := io.Copy(h, content); err != nil {
		return err
	}
	if got := [sha256.Size]byte(h.Sum(nil)); got != want.SHA256 {
		return fmt.Errorf("%s: damaged: SHA-256 %.6x, want %.6x", content.Name(), got, want.SHA256)
	}
	return nil
}
