package engine

import (
	"context"
	"encoding/binary"
	"fmt"
	"runtime"
	"sync"
	"unsafe"
)

// Kind is the kind of a blob between shards.
type Kind uint8

// The kinds of blobs. Numbers are little-endian; [rows] and [dim] are those of the sending shard. V is a float32, as the device returned it.
const (
	// EnergiesBlob is float32: V, V0 [rows] each, acceptance and the number of non-finite proposals of the shard's rungs. A uint64 follows,
	// a hash of everything from which they were computed: parameters, β and step sizes, reference, the number of the scan and the previous
	// permutation, which must be the same in all processes of a group.
	EnergiesBlob Kind = 1
	RowsBlob     Kind = 2 // states [n] for another shard, in the order of its rows: float32 [dim] each, or a byte per site for discrete states
	GradientBlob Kind = 3 // a slice of float32 [P + scores]: the sum of the gradients, from the slice's owner to the leads
	ThetaBlob    Kind = 4 // float32 [P + scores]: the parameters after a step, or a slice of them
	StatesBlob   Kind = 5 // all states of a shard, in the format of RowsBlob, followed by those of its replay buffer
	// NegativesBlob has the states of a shard that are negatives of the step, in the format of RowsBlob, for a shard that learns from them.
	NegativesBlob Kind = 6
	// GatheredBlob is float32: V [K·B] of the group, acceptance [K] and the number of non-finite proposals, from the lead, which
	// collects the energies for all.
	// V0 [K·B] follows if the number of scans follows the lag of the chains.
	GatheredBlob Kind = 7
	// PartBlob is a slice of float32 [P + scores]: the sum of the gradients of some shards, and of their scores, for the slice's owner.
	PartBlob Kind = 8
	// AroundBlob has the states of a rung after a scan, in the format of RowsBlob, for a neighbouring rung that has a model of its own.
	// If the rungs are noise levels, it has the rung's offers for its partner in the scan.
	AroundBlob Kind = 9
)

// Key names a blob. Every shard posts at most one blob under each.
type Key struct {
	Shard uint32 // the shard that posts it
	Kind  Kind
	Scan  uint64 // the scan in which it is made
	To    uint32 // the receiving shard for RowsBlob, NegativesBlob and AroundBlob; the number of a slice; else 0
}

func (k Key) String() string {
	// The last name is for the kinds that package replica adds.
	names := [...]string{"nothing", "energies", "rows", "gradient", "parameters", "states", "negatives", "gathered energies", "part of a gradient", "states around", "part of a round"}
	return fmt.Sprintf("%s of shard %d, scan %d", names[min(int(k.Kind), len(names)-1)], k.Shard, k.Scan)
}

// Mesh sends blobs between the shards of an experiment, wherever they are. A shard posts what others will need, and they pull it from the
// process with this shard.
type Mesh interface {
	// Post stores data under a key until Release. The data then belong to the mesh. It does not block.
	Post(key Key, data []byte)
	// Pull waits for the blob with a key. The caller must not change the data.
	Pull(ctx context.Context, key Key) ([]byte, error)
	// Release drops the blobs of a shard from scans before the given one, which no other shard will need.
	Release(shard uint32, scan uint64)
}

// LocalMesh is a mesh within one process. The zero value is ready for use.
type LocalMesh struct {
	mu    sync.Mutex
	blobs map[Key]*posted
}

type posted struct {
	there chan struct{} // closed when data is set
	data  []byte
}

func (m *LocalMesh) slot(key Key) *posted {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.blobs == nil {
		m.blobs = map[Key]*posted{}
	}
	p := m.blobs[key]
	if p == nil {
		p = &posted{there: make(chan struct{})}
		m.blobs[key] = p
	}
	return p
}

// Post implements [Mesh]. It panics if the key already has a blob, since two shards then have the same number by mistake.
func (m *LocalMesh) Post(key Key, data []byte) {
	p := m.slot(key)
	p.data = data
	close(p.there)
}

// Pull implements [Mesh].
func (m *LocalMesh) Pull(ctx context.Context, key Key) ([]byte, error) {
	p := m.slot(key)
	select {
	case <-p.there:
		return p.data, nil
	case <-ctx.Done():
		return nil, fmt.Errorf("engine: waiting for %v: %w", key, ctx.Err())
	}
}

// Release implements [Mesh].
func (m *LocalMesh) Release(shard uint32, scan uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for key := range m.blobs {
		if key.Shard == shard && key.Scan < scan {
			delete(m.blobs, key)
		}
	}
}

// pull waits for a blob of n numbers. The caller must not change them, since others may read the same memory.
func pull[T float32 | float64](mesh Mesh, key Key, n int) ([]T, error) {
	data, err := pullBytes(mesh, key)
	if err != nil {
		return nil, err
	}
	out, err := Numbers[T](data)
	if err == nil && len(out) != n {
		err = fmt.Errorf("%d bytes, want %d", len(data), n*size[T]())
	}
	if err != nil {
		return nil, fmt.Errorf("engine: %v: %w", key, err)
	}
	return out, nil
}

func pullBytes(mesh Mesh, key Key) ([]byte, error) {
	data, err := mesh.Pull(context.Background(), key)
	if err != nil {
		return nil, fmt.Errorf("engine: %w", err)
	}
	return data, nil
}

// littleEndian is true if numbers in memory have the byte order of a mesh, as on all machines that XLA supports.
var littleEndian = binary.NativeEndian.Uint16([]byte{1, 0}) == 1

// anywhere says that the processor can read numbers at any address.
const anywhere = runtime.GOARCH == "amd64" || runtime.GOARCH == "arm64"

func size[T float32 | float64]() int { return int(unsafe.Sizeof(T(0))) }

// Bytes returns numbers as little-endian bytes for a mesh. It avoids copying if possible, since the shards of a step wait for this: v must
// not change afterwards.
func Bytes[T float32 | float64](v []T) []byte {
	if littleEndian {
		return unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(v))), len(v)*size[T]())
	}
	out, _ := binary.Append(nil, binary.LittleEndian, v) // cannot fail for slices of floats
	return out
}

// Numbers is the inverse of Bytes. It avoids copying if possible: neither the result nor data may change afterwards.
func Numbers[T float32 | float64](data []byte) ([]T, error) {
	if len(data)%size[T]() != 0 {
		return nil, fmt.Errorf("%d bytes, want a multiple of %d", len(data), size[T]())
	}
	start := unsafe.Pointer(unsafe.SliceData(data))
	if littleEndian && (anywhere || uintptr(start)%unsafe.Alignof(T(0)) == 0) { // in a message they can start at any address
		return unsafe.Slice((*T)(start), len(data)/size[T]()), nil
	}
	out := make([]T, len(data)/size[T]())
	if littleEndian {
		copy(Bytes(out), data)
		return out, nil
	}
	_, err := binary.Decode(data, binary.LittleEndian, out)
	return out, err
}
