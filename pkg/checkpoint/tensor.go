package checkpoint

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Tensor is a named array, row-major. Data is a slice of an [Element]; an empty Shape is a scalar, one number.
type Tensor struct {
	Name  string
	Shape []int
	Data  any
}

// Element are the types that a tensor may hold; in the file F64, F32, I64 … I8, U64 … U8 and BOOL.
type Element interface {
	float64 | float32 | int64 | int32 | int16 | int8 | uint64 | uint32 | uint16 | uint8 | bool
}

// kind is what the format knows about an element type.
type kind struct {
	dtype string
	size  int64 // bytes an element
	count func(data any) (n int64, ok bool)
	bytes func(data any) []byte // as in the file; shares the memory of data if it can
	read  func(r io.Reader, n int64) (any, error)
}

var kinds = []kind{
	kindOf[float64]("F64"), kindOf[float32]("F32"),
	kindOf[int64]("I64"), kindOf[int32]("I32"), kindOf[int16]("I16"), kindOf[int8]("I8"),
	kindOf[uint64]("U64"), kindOf[uint32]("U32"), kindOf[uint16]("U16"), kindOf[uint8]("U8"), kindOf[bool]("BOOL"),
}

var littleEndian = binary.NativeEndian.Uint16([]byte{1, 0}) == 1

func kindOf[T Element](dtype string) kind {
	var zero T
	size := binary.Size(zero)
	step := chunkBytes / size
	return kind{
		dtype: dtype,
		size:  int64(size),
		count: func(data any) (int64, bool) {
			values, ok := data.([]T)
			return int64(len(values)), ok
		},
		bytes: func(data any) []byte {
			values := data.([]T)
			if littleEndian {
				return unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(values))), len(values)*size)
			}
			out, _ := binary.Append(nil, binary.LittleEndian, values) // cannot fail for elements
			return out
		},
		read: func(r io.Reader, n int64) (any, error) {
			values := make([]T, n)
			buf := make([]byte, min(len(values)*size, chunkBytes))
			for part := range slices.Chunk(values, step) {
				raw := buf[:len(part)*size]
				if _, err := io.ReadFull(r, raw); err != nil {
					return nil, err
				}
				if dtype == "BOOL" {
					if i := slices.IndexFunc(raw, func(b byte) bool { return b > 1 }); i >= 0 {
						return nil, fmt.Errorf("byte %d as a truth value, want 0 or 1", raw[i])
					}
				}
				if _, err := binary.Decode(raw, binary.LittleEndian, part); err != nil {
					return nil, err
				}
			}
			return values, nil
		},
	}
}

// DType returns the format's name of the element type, or "" if Data cannot be written.
func (t Tensor) DType() string {
	for _, k := range kinds {
		if _, ok := k.count(t.Data); ok {
			return k.dtype
		}
	}
	return ""
}

func (t Tensor) kind() (kind, int64, error) {
	for _, k := range kinds {
		if n, ok := k.count(t.Data); ok {
			return k, n, nil
		}
	}
	return kind{}, 0, fmt.Errorf("tensor %q: data of type %T, want a slice of numbers or bool", t.Name, t.Data)
}

// elements returns the product of a shape.
func elements(shape []int) (int64, error) {
	n := int64(1)
	for _, d := range shape {
		if d < 0 || d > 0 && n > math.MaxInt64/8/int64(d) {
			return 0, fmt.Errorf("shape %v, want sizes of 0 or more that can be addressed", shape)
		}
		n *= int64(d)
	}
	return n, nil
}

// Values returns the data of the tensor with the given name, and checks its type and shape; −1 in shape accepts any size.
func Values[T Element](tensors []Tensor, name string, shape ...int) ([]T, error) {
	i := slices.IndexFunc(tensors, func(t Tensor) bool { return t.Name == name })
	if i < 0 {
		return nil, fmt.Errorf("tensor %q is missing", name)
	}
	t := tensors[i]
	values, ok := t.Data.([]T)
	fits := len(t.Shape) == len(shape)
	for axis := 0; fits && axis < len(shape); axis++ {
		fits = shape[axis] == -1 || shape[axis] == t.Shape[axis]
	}
	if !ok || !fits {
		return nil, fmt.Errorf("tensor %q: %s %v, want %s %v", name, t.DType(), t.Shape, Tensor{Data: []T{}}.DType(), shape)
	}
	return values, nil
}

// ParamTensors splits a flat parameter vector into the network's named parameters. For models that TorchEBM has, the names are those of its
// state dicts.
func ParamTensors[T Element](n models.Network, flat []T) ([]Tensor, error) {
	if want := models.NumParams(n); len(flat) != want {
		return nil, fmt.Errorf("checkpoint: %d parameters, want %d", len(flat), want)
	}
	var out []Tensor
	for _, p := range n.Params() {
		out = append(out, Tensor{Name: p.Name, Shape: slices.Clone(p.Shape), Data: flat[:p.Size():p.Size()]})
		flat = flat[p.Size():]
	}
	return out, nil
}

// FlatParams is the flat parameter vector of a network, from tensors under the names of its parameters in any order. It
// reports every parameter that is missing or has another type or shape, and every tensor that the network does not have.
func FlatParams[T Element](n models.Network, tensors []Tensor) ([]T, error) {
	flat := slices.Grow([]T(nil), models.NumParams(n))
	var errs []error
	known := map[string]bool{}
	for _, p := range n.Params() {
		known[p.Name] = true
		values, err := Values[T](tensors, p.Name, p.Shape...)
		flat, errs = append(flat, values...), append(errs, err)
	}
	for _, t := range tensors {
		if !known[t.Name] {
			errs = append(errs, fmt.Errorf("tensor %q: the network has no such parameter", t.Name))
		}
	}
	if err := errors.Join(errs...); err != nil {
		return nil, fmt.Errorf("checkpoint: %w", err)
	}
	return flat, nil
}

// Blob is one file of a cut in memory. The one called [Manifest] describes the others.
type Blob struct {
	Name   string
	SHA256 [sha256.Size]byte // of Data
	Data   []byte
}

// Manifest is the name of the blob, and of the file in a [Store], that lists the others of a cut.
const Manifest = manifestName

// Blobs returns the files that [Store.Save] would write, sorted by name with the manifest last, and the digest of the cut. It is for stores
// that address files by their content.
func (c Cut) Blobs() (blobs []Blob, digest string, err error) {
	m, err := c.manifest(func(file string, fill func(io.Writer) error) error {
		var b bytes.Buffer
		if err := fill(&b); err != nil {
			return err
		}
		blobs = append(blobs, Blob{file, sha256.Sum256(b.Bytes()), b.Bytes()})
		return nil
	})
	if err != nil {
		return nil, "", fmt.Errorf("checkpoint: step %d: %w", c.Step, err)
	}
	text, err := m.text()
	if err != nil {
		return nil, "", fmt.Errorf("checkpoint: step %d: %w", c.Step, err)
	}
	return append(blobs, Blob{Manifest, sha256.Sum256(text), text}), m.Digest, nil
}

// FromBlobs puts a cut together from its manifest and the files that open returns by the SHA-256 of their contents, and
// verifies all of it.
func FromBlobs(manifest []byte, open func(name string, sha256 [sha256.Size]byte) ([]byte, error)) (*Cut, error) {
	m, err := parseManifest(manifest)
	if err != nil {
		return nil, fmt.Errorf("checkpoint: %s: %w", Manifest, err)
	}
	return m.load(1, func(file manifestFile) ([]Tensor, error) {
		want, err := file.sum()
		var data []byte
		if err == nil {
			data, err = open(file.Name, want)
		}
		if err != nil {
			return nil, fmt.Errorf("checkpoint: step %d: %s: %w", m.Step, file.Name, err)
		}
		if got := sha256.Sum256(data); got != want || int64(len(data)) != file.Bytes {
			return nil, fmt.Errorf("checkpoint: step %d: %s: damaged: %d bytes of SHA-256 %.12x, the manifest says %d of %.12x", m.Step, file.Name, len(data), got, file.Bytes, want)
		}
		tensors, _, err := DecodeSafetensors(bytes.NewReader(data), file.Bytes)
		if err != nil {
			return nil, fmt.Errorf("checkpoint: step %d: %s: %w", m.Step, file.Name, err)
		}
		return tensors, nil
	})
}

// text returns the content of manifest.json.
func (m manifest) text() ([]byte, error) {
	text, err := json.MarshalIndent(m, "", "  ")
	return append(text, '\n'), err
}
