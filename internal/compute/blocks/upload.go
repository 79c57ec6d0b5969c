package blocks

import (
	"sync"
	"weak"

	"github.com/gomlx/gomlx/backends"
	"github.com/gomlx/gomlx/pkg/core/shapes"
)

// largeUpload is the number of float32 from which a spare copy matters.
const largeUpload = 4 << 20

// lastUpload lets a large upload reuse the buffer of the one before, as the parameters of chains do at every step. GoMLX keeps free
// buffers in a sync.Pool, which ends up with one for each processor.
type lastUpload struct {
	mu    sync.Mutex
	inUse backends.Buffer
	free  weak.Pointer[backends.Buffer] // a garbage collection takes it
}

// BufferFromFlatData implements [backends.Backend].
func (b *Backend) BufferFromFlatData(device backends.DeviceNum, flat any, shape shapes.Shape) (buffer backends.Buffer, err error) {
	numbers, _ := flat.([]float32)
	if len(numbers) < largeUpload {
		return b.Backend.BufferFromFlatData(device, flat, shape)
	}
	last := &b.lastUpload
	last.mu.Lock()
	defer last.mu.Unlock()
	free := last.free.Value()
	last.free = weak.Pointer[backends.Buffer]{}
	if free != nil && b.overwrite(*free, numbers, shape) {
		last.inUse = *free
		return last.inUse, nil
	}
	last.inUse, err = b.Backend.BufferFromFlatData(device, flat, shape)
	return last.inUse, err
}

// overwrite copies numbers into a buffer if that has their shape.
func (b *Backend) overwrite(buffer backends.Buffer, numbers []float32, shape shapes.Shape) bool {
	if own, err := b.BufferShape(buffer); err != nil || !own.Equal(shape) {
		return false
	}
	data, err := b.BufferData(buffer)
	into, _ := data.([]float32)
	return err == nil && copy(into, numbers) == len(numbers)
}

// BufferFinalize implements [backends.Backend].
func (b *Backend) BufferFinalize(buffer backends.Buffer) error {
	last := &b.lastUpload
	last.mu.Lock()
	defer last.mu.Unlock()
	if buffer != last.inUse {
		return b.Backend.BufferFinalize(buffer)
	}
	free := last.inUse
	last.free, last.inUse = weak.Make(&free), nil
	return nil
}
