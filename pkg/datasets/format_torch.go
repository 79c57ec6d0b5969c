package datasets

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"math"
	"path"
	"slices"
	"strconv"
	"strings"
)

// torch.save writes a zip archive: NAME/data.pkl describes the tensors, and NAME/data/0 and so on have their numbers.

// isTorch reports whether an archive has a description of tensors.
func isTorch(names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return path.Base(name) == "data.pkl" })
}

// legacyTorch is the beginning of files from PyTorch before 1.6: a pickle of a number.
const legacyTorch = "\x80\x02\x8a\x0al\xfc\x9cF\xf9 j\xa8P\x19"

// readTorchTable reads the data, and the labels if there are any, of a file of tensors.
func readTorchTable(cfg Config, path string, view View) (*table, error) {
	return readArchiveTable(cfg, path, view, openTorch)
}

// openTorch lists the tensors of a file. A single tensor is called x; those of a list are called arr_0, arr_1 and so on, as NumPy does.
func openTorch(r io.ReaderAt, size int64) (*archive, error) {
	z, err := zip.NewReader(r, size)
	if err != nil {
		return nil, fmt.Errorf("not a file of torch.save, or a truncated one: %w", err)
	}
	files := map[string]*zip.File{}
	folder := ""
	for _, e := range z.File {
		files[e.Name] = e
		if path.Base(e.Name) == "data.pkl" {
			folder = strings.TrimSuffix(e.Name, "data.pkl")
		}
	}
	about := files[folder+"data.pkl"]
	if about == nil {
		return nil, errors.New("a zip archive without tensors of PyTorch")
	}
	if files[folder+"constants.pkl"] != nil {
		return nil, errors.New("a TorchScript model, want tensors, as torch.save(x, file)")
	}
	text, err := readEntry(about, maxPickleBytes)
	if err != nil {
		return nil, err
	}
	held, err := unpickle(text)
	if err != nil {
		return nil, err
	}
	f := &archive{entries: map[string]entry{}}
	big := false
	if order := files[folder+"byteorder"]; order != nil {
		word, err := readEntry(order, 16)
		if err != nil {
			return nil, err
		}
		big = string(word) == "big"
	}
	f.addTensors("", held, func(t torchTensor) entry {
		return func() (io.ReadCloser, *npyHeader, int64, error) {
			return t.open(files[folder+"data/"+t.storage.key], big)
		}
	}, 0)
	if len(f.entries) == 0 {
		return nil, errors.New("holds no tensors, use torch.save(x, file)")
	}
	return f, nil
}

// readEntry reads a whole entry, which may have no more than maxBytes bytes.
func readEntry(e *zip.File, maxBytes int64) ([]byte, error) {
	r, err := e.Open()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", e.Name, err)
	}
	defer r.Close()
	out, err := io.ReadAll(io.LimitReader(r, maxBytes+1))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", e.Name, err)
	}
	if int64(len(out)) > maxBytes {
		return nil, fmt.Errorf("%s: more than %d bytes", e.Name, maxBytes)
	}
	return out, nil
}

// Limits of the lists and dictionaries around tensors.
const (
	maxNesting = 16 // levels of nesting
	maxVisited = 1 << 20
)

// addTensors finds the tensors in the value of a file. Their names are the keys of dictionaries and the indices in lists, joined by dots.
func (f *archive) addTensors(name string, v any, open func(torchTensor) entry, depth int) {
	if f.visited++; depth > maxNesting || f.visited > maxVisited { // a list may contain itself
		return
	}
	below := func(key string) string {
		if name == "" {
			return key
		}
		return name + "." + key
	}
	var items []any
	switch v := v.(type) {
	case torchTensor:
		if name == "" {
			name = "x"
		}
		f.entries[name] = open(v)
	case *pickleDict:
		for i, key := range v.keys {
			f.addTensors(below(fmt.Sprint(key)), v.values[i], open, depth+1)
		}
	case *pickleList:
		items = v.items
	case pickleTuple:
		items = v
	}
	for i, item := range items {
		key := strconv.Itoa(i)
		if name == "" {
			key = "arr_" + key
		}
		f.addTensors(below(key), item, open, depth+1)
	}
}

// open returns the numbers of a tensor in row-major order.
func (t torchTensor) open(e *zip.File, big bool) (io.ReadCloser, *npyHeader, int64, error) {
	fail := func(err error) (io.ReadCloser, *npyHeader, int64, error) { return nil, nil, 0, err }
	if e == nil {
		return fail(fmt.Errorf("its numbers, %.40q, are not in the file", t.storage.key))
	}
	h := &npyHeader{dtype: t.storage.dtype, shape: t.shape}
	if big && h.dtype[0] == '<' {
		h.dtype = ">" + h.dtype[1:]
	}
	size, _, err := h.dtype.numbers()
	if err != nil {
		return fail(err)
	}
	n, err := sizeOf(t.shape)
	if err != nil {
		return fail(err)
	}
	last := t.offset // index of the last number, and whether the numbers are contiguous
	inOrder, step := true, 1
	for axis := len(t.shape) - 1; axis >= 0; axis-- {
		if t.shape[axis] > 1 {
			if t.strides[axis] > t.storage.n {
				return fail(fmt.Errorf("strides %v leave its %d numbers", t.strides, t.storage.n))
			}
			last += (t.shape[axis] - 1) * t.strides[axis]
			inOrder = inOrder && t.strides[axis] == step
		}
		step *= t.shape[axis]
	}
	if n > 0 && (last >= t.storage.n || last < 0) {
		return fail(fmt.Errorf("shape %v with strides %v leaves its %d numbers", t.shape, t.strides, t.storage.n))
	}
	if int64(t.storage.n) > (int64(e.CompressedSize64)+1)*deflateRatio {
		return fail(fmt.Errorf("truncated: %d numbers in %d bytes", t.storage.n, e.CompressedSize64))
	}
	r, err := e.Open()
	if err != nil {
		return fail(err)
	}
	if inOrder && !t.negated {
		if (t.offset+n)*size <= int(min(e.UncompressedSize64, math.MaxInt)) {
			h.within(e, int64(t.offset*size))
		}
		if _, err := io.CopyN(io.Discard, r, int64(t.offset*size)); err != nil {
			r.Close()
			return fail(fmt.Errorf("truncated: %w", err))
		}
		return struct {
			io.Reader
			io.Closer
		}{io.LimitReader(r, int64(n*size)), r}, h, int64(n * size), nil
	}
	defer r.Close()
	if err := fits(int64(t.storage.n) * int64(size)); err != nil {
		return fail(err)
	}
	stored := make([]byte, t.storage.n*size)
	if _, err := io.ReadFull(r, stored); err != nil {
		return fail(fmt.Errorf("truncated: %w", err))
	}
	if t.negated {
		sign := size - 1 // the byte of a float that has its sign
		if big {
			sign = 0
		}
		for ; sign < len(stored); sign += size {
			stored[sign] ^= 0x80
		}
	}
	return io.NopCloser(&strided{torchTensor: t, stored: stored, size: size, left: n, index: make([]int, len(t.shape)), at: t.offset}), h, int64(n * size), nil
}

// strided reads the numbers of a view, such as a transposed tensor, in row-major order.
type strided struct {
	torchTensor
	stored []byte
	size   int
	left   int   // how many numbers are not yet read
	index  []int // index of the next number along each axis
	at     int   // its index in the storage
	part   []byte
}

func (s *strided) Read(p []byte) (int, error) {
	n := 0
	for n < len(p) {
		if len(s.part) == 0 {
			if s.left == 0 {
				if n == 0 {
					return 0, io.EOF
				}
				return n, nil
			}
			s.part = s.stored[s.at*s.size : (s.at+1)*s.size]
			s.left--
			s.next()
		}
		copied := copy(p[n:], s.part)
		n, s.part = n+copied, s.part[copied:]
	}
	return n, nil
}

// next moves to the next number, the last axis fastest.
func (s *strided) next() {
	for axis := len(s.shape) - 1; axis >= 0; axis-- {
		s.index[axis]++
		s.at += s.strides[axis]
		if s.index[axis] < s.shape[axis] {
			return
		}
		s.at -= s.index[axis] * s.strides[axis]
		s.index[axis] = 0
	}
}
