package replica

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// AveragingFile is [cuts.AveragingFile].
const AveragingFile = cuts.AveragingFile

// EncodeCut writes a cut as one sequence of bytes: the step, the number of files, the meta data, and for each file its name and content.
// Each part has its length before it. The ledger stores the cuts of jobs in this form, so it must not change.
func EncodeCut(cut checkpoint.Cut) ([]byte, error) {
	var b bytes.Buffer
	part := func(data []byte) {
		b.Write(binary.LittleEndian.AppendUint64(nil, uint64(len(data))))
		b.Write(data)
	}
	b.Write(binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(nil, uint64(cut.Step)), uint64(len(cut.Files))))
	part(cut.Meta)
	for _, name := range slices.Sorted(maps.Keys(cut.Files)) {
		part([]byte(name))
		data, err := EncodeTensors(cut.Files[name])
		if err != nil {
			return nil, err
		}
		part(data)
	}
	return b.Bytes(), nil
}

// DecodeCut reads what EncodeCut wrote.
func DecodeCut(data []byte) (*checkpoint.Cut, error) {
	var err error
	u64 := func() uint64 {
		if len(data) < 8 {
			err = fmt.Errorf("cut: %w: %d bytes left, want 8", transport.ErrShort, len(data))
			return 0
		}
		v := binary.LittleEndian.Uint64(data)
		data = data[8:]
		return v
	}
	part := func() []byte {
		n := u64()
		if err == nil && n > uint64(len(data)) {
			err = fmt.Errorf("cut: %w: %d bytes left, want %d", transport.ErrShort, len(data), n)
		}
		if err != nil {
			return nil
		}
		out := data[:n:n]
		data = data[n:]
		return out
	}
	cut := &checkpoint.Cut{Step: int(u64()), Files: map[string][]checkpoint.Tensor{}}
	files := u64()
	cut.Meta = part()
	for ; err == nil && files > 0; files-- {
		name := string(part())
		file := part()
		if err == nil {
			cut.Files[name], err = DecodeTensors(file)
		}
	}
	if err == nil && len(data) > 0 {
		err = fmt.Errorf("cut: %w: %d bytes too many", transport.ErrMalformed, len(data))
	}
	if err != nil {
		return nil, err
	}
	return cut, nil
}

// EncodeTensors writes tensors as safetensors.
func EncodeTensors(tensors []checkpoint.Tensor) ([]byte, error) {
	content, err := checkpoint.SafetensorsReader(tensors)
	if err != nil {
		return nil, err
	}
	data := make([]byte, content.Size())
	_, err = io.ReadFull(content, data)
	return data, err
}

// DecodeTensors reads what EncodeTensors wrote.
func DecodeTensors(data []byte) ([]checkpoint.Tensor, error) {
	tensors, _, err := checkpoint.DecodeSafetensors(bytes.NewReader(data), int64(len(data)))
	return tensors, err
}

// Numbers reads what [engine.Bytes] wrote.
func Numbers[T float32 | float64](data []byte) ([]T, error) {
	out, err := engine.Numbers[T](data)
	if err != nil {
		return nil, fmt.Errorf("numbers: %w: %w", transport.ErrMalformed, err)
	}
	return slices.Clone(out), nil
}
