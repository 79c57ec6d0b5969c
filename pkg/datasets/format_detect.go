package datasets

import (
	"archive/zip"
	"bytes"
	"cmp"
	"errors"
	"io"
	"os"
	"slices"
	"strings"
)

// File is what is known about a file or a folder before its format is known.
type File struct {
	Path   string
	Folder bool
	Head   []byte // the first 512 bytes or fewer, decompressed if the file is gzipped

	file io.ReaderAt // nil for a folder
	size int64
}

// begins reports whether the file begins with a text.
func (f File) begins(magic string) bool { return bytes.HasPrefix(f.Head, []byte(magic)) }

// archive lists the files of a zip archive; nil for other files.
func (f File) archive() []string {
	if !f.isZip() {
		return nil
	}
	z, err := zip.NewReader(f.file, f.size)
	if err != nil {
		return nil
	}
	names := make([]string, len(z.File))
	for i, e := range z.File {
		names[i] = e.Name
	}
	return names
}

func (f File) isZip() bool { return f.begins("PK\x03\x04") || f.begins("PK\x05\x06") }

func (f File) isNPZ() bool {
	names := f.archive()
	return f.isZip() && (names == nil || slices.ContainsFunc(names, func(n string) bool { return strings.HasSuffix(n, ".npy") }))
}

func (f File) isTorch() bool { return isTorch(f.archive()) }

// isParquet reports whether the file has the mark of the format at its beginning and at its end. The beginning alone could be the name of a
// table's column.
func (f File) isParquet() bool {
	var end [4]byte
	if !f.begins("PAR1") || f.file == nil {
		return false
	}
	_, err := f.file.ReadAt(end[:], f.size-4)
	return err == nil && string(end[:]) == "PAR1" || f.begins("PAR1\x15")
}

func (f File) isIDX() bool {
	return len(f.Head) >= 4 && f.Head[0] == 0 && f.Head[1] == 0 && idxTypes[f.Head[2]] != ""
}

// kind returns the format that recognises the file. Formats that a program added come before the built-in ones.
func (f File) kind() (string, bool) {
	for _, k := range slices.Backward(Kinds()) {
		if k.Holds != nil && k.Holds(f) {
			return k.Name, true
		}
	}
	return "", false
}

// KindOf returns the kind of dataset that a file or a folder holds, one of the names in Kinds, by looking at the content. For other files,
// the error names the format and how to convert it. Of shards, it looks at the first.
func KindOf(path string) (string, error) {
	first, err := firstShard(path)
	if err != nil {
		return "", err
	}
	path = cmp.Or(first, path)
	info, err := os.Stat(path)
	if err != nil {
		return "", plain(path, err)
	}
	file := File{Path: path, Folder: info.IsDir(), size: info.Size()}
	if file.Folder {
		kind, _ := file.kind()
		if kind == "cifar10" { // both versions may be unpacked into one folder
			return kind, nil
		}
		return kind, foreignFolder(path)
	}
	f, err := os.Open(path)
	if err != nil {
		return "", plain(path, err)
	}
	defer f.Close()
	r, err := unpacked(f)
	if err != nil {
		return "", plain(path, err)
	}
	head := make([]byte, 512)
	n, err := io.ReadFull(r, head)
	if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
		return "", plain(path, err)
	}
	file.Head, file.file = head[:n], f
	if file.isZip() { // the list of a zip archive is at its end
		if file.file, file.size, err = seekable(f, file.size); err != nil {
			return "", plain(path, err)
		}
	}
	if kind, ok := file.kind(); ok {
		return kind, nil
	}
	if err := file.foreignFile(); err != nil {
		return "", err
	}
	return "csv", nil
}
