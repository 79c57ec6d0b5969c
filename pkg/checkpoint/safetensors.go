// Package checkpoint writes arrays and complete training states to disk. After an error or a crash there are no incomplete files, and
// damaged files are detected. Arrays are in the safetensors format, which Python reads too. A cut is a folder of such files with a manifest
// that has their hashes.
//
//	err := checkpoint.WriteSafetensors("params.safetensors", []checkpoint.Tensor{{Name: "theta", Shape: []int{n}, Data: theta}}, nil)
//	tensors, _, err := checkpoint.ReadSafetensors("params.safetensors")
//	theta, err := checkpoint.Values[float32](tensors, "theta", -1)
//
//	store := checkpoint.Store{Dir: "runs/two-moons/cuts", Keep: 3}
//	digest, err := store.Save(checkpoint.Cut{Step: 300, Files: files, Meta: meta})
//	cut, skipped, err := store.LatestGood()
package checkpoint

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

const (
	maxHeader   = 100_000_000 // bytes; the limit of the format's own library
	chunkBytes  = 1 << 16
	metadataKey = "__metadata__"
)

// entry is the entry of a tensor in the header.
type entry struct {
	DType   string  `json:"dtype"`
	Shape   []int   `json:"shape"`
	Offsets []int64 `json:"data_offsets"`
}

// WriteSafetensors writes tensors and metadata to path. After an error there is no new file. Equal content gives equal bytes, for any order
// of the tensors.
func WriteSafetensors(path string, tensors []Tensor, metadata map[string]string) error {
	return files.StreamAtomic(path, 0o666, func(w io.Writer) error { return EncodeSafetensors(w, tensors, metadata) })
}

// EncodeSafetensors writes the file's content to w without copying large arrays.
func EncodeSafetensors(w io.Writer, tensors []Tensor, metadata map[string]string) error {
	header, order, err := layout(tensors, metadata)
	if err != nil {
		return err
	}
	if _, err := w.Write(header); err != nil {
		return err
	}
	for _, t := range order {
		k, _, err := t.kind()
		if err != nil {
			return err
		}
		if _, err := w.Write(k.bytes(t.Data)); err != nil {
			return err
		}
	}
	return nil
}

// layout sorts the tensors so that wide elements come first and every array is aligned, and makes the header.
func layout(tensors []Tensor, metadata map[string]string) (header []byte, order []Tensor, err error) {
	type item struct {
		t     Tensor
		k     kind
		bytes int64
	}
	var items []item
	names := map[string]bool{}
	for _, t := range tensors {
		k, n, err := t.kind()
		if err != nil {
			return nil, nil, err
		}
		want, err := elements(t.Shape)
		switch {
		case err != nil:
			return nil, nil, fmt.Errorf("tensor %q: %w", t.Name, err)
		case n != want:
			return nil, nil, fmt.Errorf("tensor %q: %d values in shape %v, want %d", t.Name, n, t.Shape, want)
		case names[t.Name] || t.Name == metadataKey || !utf8.ValidString(t.Name):
			return nil, nil, fmt.Errorf("tensor %q: want a unique name, valid UTF-8 and not %s", t.Name, metadataKey)
		}
		names[t.Name] = true
		items = append(items, item{t, k, n * k.size})
	}
	slices.SortFunc(items, func(a, b item) int {
		return cmp.Or(cmp.Compare(b.k.size, a.k.size), cmp.Compare(a.t.Name, b.t.Name))
	})
	var text bytes.Buffer
	text.Write(make([]byte, 8))
	sep := byte('{')
	put := func(key string, value any) error {
		text.WriteByte(sep)
		sep = ','
		for i, v := range []any{key, value} {
			raw, err := json.Marshal(v)
			if err != nil {
				return err
			}
			text.Write(raw)
			if i == 0 {
				text.WriteByte(':')
			}
		}
		return nil
	}
	if len(metadata) > 0 {
		for _, key := range slices.Sorted(maps.Keys(metadata)) {
			if !utf8.ValidString(key) || !utf8.ValidString(metadata[key]) {
				return nil, nil, fmt.Errorf("metadata %q: want valid UTF-8", key)
			}
		}
		if err := put(metadataKey, metadata); err != nil {
			return nil, nil, err
		}
	}
	offset := int64(0)
	for _, it := range items {
		if err := put(it.t.Name, entry{it.k.dtype, append([]int{}, it.t.Shape...), []int64{offset, offset + it.bytes}}); err != nil {
			return nil, nil, err
		}
		offset += it.bytes
		order = append(order, it.t)
	}
	if sep == '{' {
		text.WriteByte('{')
	}
	text.WriteByte('}')
	for text.Len()%8 != 0 {
		text.WriteByte(' ')
	}
	header = text.Bytes()
	if len(header)-8 > maxHeader {
		return nil, nil, fmt.Errorf("header of %d bytes, want at most %d: too many tensors or too long names", len(header)-8, maxHeader)
	}
	binary.LittleEndian.PutUint64(header, uint64(len(header)-8))
	return header, order, nil
}

// ReadSafetensors reads the tensors of a file, in the order of their data. It returns an error if the file is truncated or inconsistent, or
// has a type that [Element] lacks. See [ReadWeights] for weights from other programs.
func ReadSafetensors(path string) ([]Tensor, map[string]string, error) {
	f, size, err := openFile(path)
	if err != nil {
		return nil, nil, err
	}
	defer f.Close()
	tensors, metadata, err := DecodeSafetensors(f, size)
	if err != nil {
		return nil, nil, fmt.Errorf("read %s: %w", path, err)
	}
	return tensors, metadata, nil
}

func openFile(path string) (f *os.File, size int64, err error) {
	if f, err = os.Open(path); err != nil {
		return nil, 0, fmt.Errorf("read %w", err)
	}
	info, err := f.Stat()
	if err == nil && !info.Mode().IsRegular() {
		err = fmt.Errorf("%s: not a file", path)
	}
	if err != nil {
		f.Close()
		return nil, 0, fmt.Errorf("read %w", err)
	}
	return f, info.Size(), nil
}

// DecodeSafetensors reads the content of a file of size bytes from r. It allocates little more than size bytes, even if the header claims
// larger sizes.
func DecodeSafetensors(r io.Reader, size int64) ([]Tensor, map[string]string, error) {
	return decodeAs(r, size, kinds, nil)
}

// decodeAs reads a file whose tensors are of the given kinds. It skips the tensors that keep refuses, unless keep is nil.
func decodeAs(r io.Reader, size int64, kinds []kind, keep func(name string) bool) ([]Tensor, map[string]string, error) {
	var prefix [8]byte
	if size < 8 {
		return nil, nil, fmt.Errorf("%d bytes, want at least 8: truncated, or not safetensors", size)
	}
	buffered := bufio.NewReaderSize(r, int(min(size, chunkBytes)))
	if _, err := io.ReadFull(buffered, prefix[:]); err != nil {
		return nil, nil, fmt.Errorf("header: %w", noEOF(err))
	}
	length := binary.LittleEndian.Uint64(prefix[:])
	if length > maxHeader {
		return nil, nil, fmt.Errorf("header of %d bytes, want at most %d: not safetensors, or damaged", length, maxHeader)
	}
	if int64(length) > size-8 {
		return nil, nil, fmt.Errorf("%d bytes, but a header of %d: truncated, or not safetensors", size, length)
	}
	raw := make([]byte, length)
	if _, err := io.ReadFull(buffered, raw); err != nil {
		return nil, nil, fmt.Errorf("header: %w", noEOF(err))
	}
	parts, metadata, err := parseHeader(raw, kinds)
	if err != nil {
		return nil, nil, fmt.Errorf("header: %w", err)
	}
	room := size - 8 - int64(length)
	offset := int64(0)
	for _, p := range parts {
		if p.begin != offset {
			return nil, nil, fmt.Errorf("tensor %q: data from byte %d, want from %d, where the one before it ends", p.name, p.begin, offset)
		}
		offset = p.end
	}
	if offset != room {
		what := "damaged"
		if offset > room {
			what = "truncated"
		}
		return nil, nil, fmt.Errorf("%d bytes of data, want %d: %s", room, offset, what)
	}
	tensors := make([]Tensor, 0, len(parts))
	for _, p := range parts {
		if keep != nil && !keep(p.name) {
			if _, err := io.CopyN(io.Discard, buffered, p.end-p.begin); err != nil {
				return nil, nil, fmt.Errorf("tensor %q: %w", p.name, noEOF(err))
			}
			continue
		}
		data, err := p.kind.read(buffered, p.n)
		if err != nil {
			return nil, nil, fmt.Errorf("tensor %q: %w", p.name, noEOF(err))
		}
		tensors = append(tensors, Tensor{p.name, p.shape, data})
	}
	return tensors, metadata, nil
}

// part is a checked header entry.
type part struct {
	name       string
	shape      []int
	kind       kind
	n          int64
	begin, end int64
}

// parseHeader reads the header token by token, because normal decoding would accept duplicate names.
func parseHeader(raw []byte, kinds []kind) ([]part, map[string]string, error) {
	if !utf8.Valid(raw) {
		return nil, nil, errors.New("not UTF-8")
	}
	dec := json.NewDecoder(bytes.NewReader(raw))
	dec.DisallowUnknownFields()
	if open, err := dec.Token(); err != nil || open != json.Delim('{') {
		return nil, nil, fmt.Errorf("starts with %.20q, want a JSON object", raw)
	}
	var parts []part
	var metadata map[string]string
	names := map[string]bool{}
	for dec.More() {
		key, err := dec.Token()
		if err != nil {
			return nil, nil, noEOF(err)
		}
		name, ok := key.(string)
		if !ok || names[name] {
			return nil, nil, fmt.Errorf("name %q twice", name)
		}
		names[name] = true
		if name == metadataKey {
			if err := dec.Decode(&metadata); err != nil {
				return nil, nil, fmt.Errorf("metadata: %w", noEOF(err))
			}
			continue
		}
		var e entry
		if err := dec.Decode(&e); err != nil {
			return nil, nil, fmt.Errorf("tensor %q: %w", name, noEOF(err))
		}
		p, err := e.check(kinds)
		if err != nil {
			return nil, nil, fmt.Errorf("tensor %q: %w", name, err)
		}
		p.name = name
		parts = append(parts, p)
	}
	if _, err := dec.Token(); err != nil {
		return nil, nil, noEOF(err)
	}
	if rest := strings.TrimSpace(string(raw[dec.InputOffset():])); rest != "" {
		return nil, nil, fmt.Errorf("%.20q after the object", rest)
	}
	slices.SortStableFunc(parts, func(a, b part) int { return cmp.Or(cmp.Compare(a.begin, b.begin), cmp.Compare(a.end, b.end)) })
	return parts, metadata, nil
}

func (e entry) check(kinds []kind) (part, error) {
	i := slices.IndexFunc(kinds, func(k kind) bool { return k.dtype == e.DType })
	if i < 0 {
		var known []string
		for _, k := range kinds {
			known = append(known, k.dtype)
		}
		return part{}, fmt.Errorf("dtype %q, want one of %s", e.DType, strings.Join(known, ", "))
	}
	if e.Shape == nil || len(e.Offsets) != 2 {
		return part{}, errors.New("shape or data_offsets missing")
	}
	n, err := elements(e.Shape)
	if err != nil {
		return part{}, err
	}
	begin, end := e.Offsets[0], e.Offsets[1]
	if begin < 0 || end < begin || end-begin != n*kinds[i].size {
		return part{}, fmt.Errorf("data_offsets %v, want %d bytes for %s %v", e.Offsets, n*kinds[i].size, e.DType, e.Shape)
	}
	return part{shape: e.Shape, kind: kinds[i], n: n, begin: begin, end: end}, nil
}

// noEOF replaces io.EOF by an error about a truncated file, since some callers treat io.EOF as success.
func noEOF(err error) error {
	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return err
}
