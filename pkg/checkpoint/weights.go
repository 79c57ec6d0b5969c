package checkpoint

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/x448/float16"
)

// weightKinds has the types of weights: those of [Element], and half-precision types, which are converted to float32.
var weightKinds = append(slices.Clone(kinds),
	halfOf("F16", func(bits uint16) float32 { return float16.Frombits(bits).Float32() }),
	halfOf("BF16", func(bits uint16) float32 { return math.Float32frombits(uint32(bits) << 16) }))

// halfOf converts numbers of two bytes to float32, which is exact.
func halfOf(dtype string, widen func(bits uint16) float32) kind {
	return kind{dtype: dtype, size: 2, read: func(r io.Reader, n int64) (any, error) {
		values := make([]float32, n)
		buf := make([]byte, min(2*len(values), chunkBytes))
		for part := range slices.Chunk(values, chunkBytes/2) {
			raw := buf[:2*len(part)]
			if _, err := io.ReadFull(r, raw); err != nil {
				return nil, err
			}
			for i := range part {
				part[i] = widen(binary.LittleEndian.Uint16(raw[2*i:]))
			}
		}
		return values, nil
	}}
}

// ReadWeights is [ReadSafetensors] for weights from any program: float16 and bfloat16 become float32. For a file of
// another common format for weights, the error names the format and has the line of Python that converts it.
func ReadWeights(path string) ([]Tensor, map[string]string, error) {
	f, size, err := openFile(path)
	if err != nil {
		return nil, nil, err
	}
	defer f.Close()
	tensors, metadata, err := decodeAs(f, size, weightKinds, nil)
	if err != nil {
		if other := otherFormat(f, size); other != nil {
			err = other
		}
		return nil, nil, fmt.Errorf("read %s: %w", path, err)
	}
	return tensors, metadata, nil
}

// otherFormat returns an error with the format of a file that is not safetensors, and how to convert it; nil if the format is not known.
func otherFormat(f *os.File, size int64) error {
	var head [8]byte
	if n, err := f.ReadAt(head[:], 0); err != nil && n < 4 {
		return nil
	}
	convert := func(what, module, load string) error {
		out := strings.TrimSuffix(f.Name(), filepath.Ext(f.Name())) + ".safetensors"
		return fmt.Errorf("%s, want safetensors; in Python: import %s, safetensors.%[2]s as s; s.save_file(%s, %q)", what, module, fmt.Sprintf(load, f.Name()), out)
	}
	switch {
	case head[0] == 0x80 && head[1] >= 2 && head[1] <= 5: // a pickle of protocol 2 to 5, as torch.save wrote before 1.6
		return convert("an old PyTorch checkpoint, which may hold programs", "torch", `torch.load(%q, map_location="cpu", weights_only=False)`)
	case string(head[:4]) == "PK\x03\x04":
		z, err := zip.NewReader(f, size)
		if err != nil {
			return fmt.Errorf("a zip archive, as torch.save and numpy.savez write, and truncated: %w", err)
		}
		for _, entry := range z.File {
			switch {
			case strings.HasSuffix(entry.Name, "/data.pkl"):
				return convert("a PyTorch checkpoint", "torch", `torch.load(%q, map_location="cpu")`)
			case strings.HasSuffix(entry.Name, ".npy"):
				return convert("a NumPy archive", "numpy", "dict(numpy.load(%q))")
			}
		}
		return errors.New("a zip archive, want safetensors: unpack it")
	case bytes.Equal(head[:], []byte("\x89HDF\r\n\x1a\n")):
		return errors.New("an HDF5 file, want safetensors")
	case string(head[:4]) == "GGUF":
		return errors.New("a GGUF file, want safetensors")
	}
	return nil
}

// float32s returns the numbers of a tensor as float32. The error for a number that is not finite or too large has its index.
func (t Tensor) float32s() ([]float32, error) {
	var out []float32
	switch data := t.Data.(type) {
	case []float32:
		out = data
	case []float64:
		out = make([]float32, len(data))
		for i, v := range data {
			if out[i] = float32(v); math.IsInf(float64(out[i]), 0) && !math.IsInf(v, 0) {
				return nil, fmt.Errorf("tensor %q: %g at %v is too large for float32", t.Name, v, t.place(i))
			}
		}
	default:
		return nil, fmt.Errorf("tensor %q: whole numbers or truth values, %s, want floating-point weights: convert quantised ones back first", t.Name, t.DType())
	}
	for i, v := range out {
		if math.IsNaN(float64(v)) || math.IsInf(float64(v), 0) {
			return nil, fmt.Errorf("tensor %q: %g at %v, want finite numbers", t.Name, v, t.place(i))
		}
	}
	return out, nil
}

// place is the index of element i along each axis.
func (t Tensor) place(i int) []int {
	index := make([]int, len(t.Shape))
	for axis := len(index) - 1; axis >= 0; axis-- {
		index[axis], i = i%t.Shape[axis], i/t.Shape[axis]
	}
	return index
}
