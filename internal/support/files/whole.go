package files

import (
	"archive/zip"
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
)

// This file reads files into memory. It refuses one that is too large for its kind, or for the memory of the process, before it
// reads it: the runtime cannot recover from a failed allocation.
//
// Errors are those of [os.ReadFile], or a [*fs.PathError] that wraps [ErrTooLarge].

// The limits, in bytes.
const (
	// MaxText limits settings, credentials and results in JSON, and a line of a log. The largest that Kelvin writes have some megabytes.
	MaxText = 256 << 20
	// MaxModel limits an exported model. It is the limit of protobuf, the format of ONNX files.
	MaxModel = 2 << 30
	// AnySize leaves only the memory as a limit.
	AnySize = math.MaxInt64 - 1
)

// ErrTooLarge says that a file exceeds a limit.
var ErrTooLarge = errors.New("too large")

// ReadWhole returns the content of a file of at most limit bytes. It may be a pipe or a device.
func ReadWhole(path string, limit int64) ([]byte, error) { return read(path, limit, nil) }

// ReadText is [ReadWhole] with the limit [MaxText].
func ReadText(path string) ([]byte, error) { return ReadWhole(path, MaxText) }

// ReadModel is [ReadWhole] with the limit [MaxModel].
func ReadModel(path string) ([]byte, error) { return ReadWhole(path, MaxModel) }

// ReadZip reads a zip archive of any size. A large file without the directory of an archive is refused unread.
func ReadZip(path string) ([]byte, error) {
	return read(path, AnySize, func(f io.ReaderAt, size int64) error {
		_, err := zip.NewReader(f, size)
		return err
	})
}

// ReadSafetensors reads weights of any size. A large file that does not begin with a header of that format is refused unread.
func ReadSafetensors(path string) ([]byte, error) {
	return read(path, AnySize, func(f io.ReaderAt, size int64) error {
		const lengthBytes = 8 // before the header, which is an object in JSON
		var head [lengthBytes + 1]byte
		if _, err := f.ReadAt(head[:], 0); err != nil {
			return err
		}
		if binary.LittleEndian.Uint64(head[:]) > uint64(size-lengthBytes) || head[lengthBytes] != '{' {
			return errors.New("no safetensors file, or damaged")
		}
		return nil
	})
}

// read is [ReadWhole] with a check of the format, which may be nil. A small file is left to its parser, whose errors say more.
func read(path string, limit int64, checkFormat func(f io.ReaderAt, size int64) error) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	size := info.Size()
	if checkFormat != nil && size > smallFile {
		if err := checkFormat(f, size); err != nil {
			return nil, &fs.PathError{Op: "read", Path: path, Err: fmt.Errorf("%d bytes: %w", size, err)}
		}
	}
	var content []byte
	if err = CheckMemory(size, limit); err == nil {
		content, err = readAll(f, size, limit)
	}
	if errors.Is(err, ErrTooLarge) {
		err = &fs.PathError{Op: "read", Path: path, Err: err}
	}
	return content, err
}

// ReadAll is [io.ReadAll] for a stream of at most limit bytes.
func ReadAll(r io.Reader, limit int64) ([]byte, error) { return readAll(r, 0, limit) }

// readAll reads a stream that is expected to have size bytes. It asks for the memory before each growth of its buffer.
func readAll(r io.Reader, size, limit int64) ([]byte, error) {
	r = io.LimitReader(r, limit+1)
	content := make([]byte, 0, size+bytes.MinRead)
	for {
		n, err := r.Read(content[len(content):cap(content)])
		content = content[:len(content)+n]
		switch {
		case int64(len(content)) > limit:
			return nil, fmt.Errorf("%w: more than %d bytes", ErrTooLarge, limit)
		case err == io.EOF:
			return content, nil
		case err != nil:
			return nil, err
		case len(content) < cap(content):
			continue
		}
		grown := min(2*int64(len(content)), limit+1)
		if CheckMemory(grown, math.MaxInt64) != nil {
			return nil, fmt.Errorf("%w for the memory of this process: more than %d bytes", ErrTooLarge, len(content))
		}
		content = append(make([]byte, 0, grown), content...)
	}
}

// ReadLine is r.ReadBytes('\n') for a line of at most [MaxText] bytes.
func ReadLine(r *bufio.Reader) ([]byte, error) {
	var parts [][]byte
	for size := 0; size <= MaxText; {
		part, err := r.ReadSlice('\n')
		if err != bufio.ErrBufferFull {
			return bytes.Join(append(parts, part), nil), err
		}
		parts = append(parts, bytes.Clone(part))
		size += len(part)
	}
	return nil, fmt.Errorf("%w: a line of more than %d bytes", ErrTooLarge, MaxText)
}
