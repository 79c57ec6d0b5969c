package datasets

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

// The safetensors format: the length of a header in 64 bits, the header, which is a JSON object with the type, the shape and the place of each
// tensor, and their numbers, row-major and little-endian.

// maxTensorHeader is the limit of the format's own library, in bytes.
const maxTensorHeader = 100_000_000

// tensorTypes are the types of numbers under NumPy's names.
var tensorTypes = map[string]dtype{
	"BOOL": "|b1", "U8": "|u1", "I8": "|i1", "U16": "<u2", "I16": "<i2", "U32": "<u4", "I32": "<i4", "U64": "<u8", "I64": "<i8",
	"F16": "<f2", "BF16": "<V2", "F32": "<f4", "F64": "<f8",
}

// isSafetensors reports whether the file begins with the length of a header that fits into it, followed by the header.
func (f File) isSafetensors() bool {
	if len(f.Head) < 10 || f.Head[8] != '{' {
		return false
	}
	n := binary.LittleEndian.Uint64(f.Head)
	return n >= 2 && n <= uint64(max(f.size, maxTensorHeader))
}

// openSafetensors reads the header of a file of size bytes.
func openSafetensors(r io.ReaderAt, size int64) (*archive, error) {
	var head [8]byte
	if _, err := r.ReadAt(head[:], 0); err != nil {
		return nil, errors.New("not in safetensors format: no length of a header")
	}
	n := binary.LittleEndian.Uint64(head[:])
	switch {
	case n > maxTensorHeader:
		return nil, fmt.Errorf("a header of %d bytes, want at most %d", n, maxTensorHeader)
	case int64(n) > size-8:
		return nil, fmt.Errorf("truncated: %d of the %d bytes of the header", size-8, n)
	}
	text := make([]byte, n)
	if _, err := r.ReadAt(text, 8); err != nil {
		return nil, fmt.Errorf("header: %w", err)
	}
	var tensors map[string]json.RawMessage
	if err := json.Unmarshal(text, &tensors); err != nil {
		return nil, fmt.Errorf("header: %w", err)
	}
	delete(tensors, "__metadata__")
	f := &archive{entries: map[string]entry{}}
	room := size - 8 - int64(n)
	for name, about := range tensors {
		var t struct {
			DType   string   `json:"dtype"`
			Shape   []int    `json:"shape"`
			Offsets [2]int64 `json:"data_offsets"`
		}
		if err := json.Unmarshal(about, &t); err != nil {
			return nil, fmt.Errorf("header: tensor %.100q: %w", name, err)
		}
		from, to := t.Offsets[0], t.Offsets[1]
		if from < 0 || to < from || len(t.Shape) > 32 {
			return nil, fmt.Errorf("header: tensor %.100q: bytes %d to %d of shape %.100v, want a place in the file", name, from, to, t.Shape)
		}
		if to > room {
			return nil, fmt.Errorf("truncated: tensor %.100q ends at byte %d of %d", name, to, room)
		}
		for _, d := range t.Shape {
			if d < 0 {
				return nil, fmt.Errorf("header: tensor %.100q: shape %v", name, t.Shape)
			}
		}
		f.entries[arrayName(name)] = func() (io.ReadCloser, *npyHeader, int64, error) {
			d, ok := tensorTypes[t.DType]
			if !ok {
				return nil, nil, 0, fmt.Errorf("numbers of type %.20q: use tensor.float()", t.DType)
			}
			return io.NopCloser(io.NewSectionReader(r, 8+int64(n)+from, to-from)), &npyHeader{dtype: d, shape: t.Shape, at: 8 + int64(n) + from}, to - from, nil
		}
	}
	if len(f.entries) == 0 {
		return nil, errors.New("no tensors")
	}
	return f, nil
}

// readSafetensorsTable reads the data, and the labels if there are any, of a safetensors file.
func readSafetensorsTable(cfg Config, path string, view View) (*table, error) {
	return readArchiveTable(cfg, path, view, openSafetensors)
}
