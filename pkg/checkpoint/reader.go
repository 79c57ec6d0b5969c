package checkpoint

import (
	"io"
	"sort"
)

// SafetensorsReader returns the content that [EncodeSafetensors] writes without metadata. It reads the arrays of the tensors in place, so
// they must not change while it is used.
func SafetensorsReader(tensors []Tensor) (*io.SectionReader, error) {
	header, order, err := layout(tensors, nil)
	if err != nil {
		return nil, err
	}
	content := pieces{{0, header}}
	size := int64(len(header))
	for _, t := range order {
		k, _, err := t.kind()
		if err != nil {
			return nil, err
		}
		data := k.bytes(t.Data)
		content = append(content, piece{size, data})
		size += int64(len(data))
	}
	return io.NewSectionReader(content, 0, size), nil
}

// pieces are the consecutive parts of a file.
type pieces []piece

type piece struct {
	at   int64
	data []byte
}

// ReadAt implements [io.ReaderAt] for offsets of 0 or more.
func (s pieces) ReadAt(p []byte, off int64) (n int, err error) {
	first := sort.Search(len(s), func(i int) bool { return s[i].at+int64(len(s[i].data)) > off })
	for _, part := range s[first:] {
		if n += copy(p[n:], part.data[off+int64(n)-part.at:]); n == len(p) {
			return n, nil
		}
	}
	return n, io.EOF
}
