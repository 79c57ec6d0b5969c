package direct

import (
	"encoding/binary"
	"fmt"
	"io"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// headerSize is that of a frame: generation u64, scan u64, shard u32, peer u32, kind u8, bytes of the blob u64, little-endian. The blob
// follows. TLS notices damage, so there is no checksum.
const headerSize = 8 + 8 + 4 + 4 + 1 + 8

// trusted is how many bytes of a blob are allocated before they arrive.
const trusted = 64 << 20

func writeFrame(w io.Writer, key transport.Key, data []byte) error {
	le := binary.LittleEndian
	header := le.AppendUint64(le.AppendUint64(make([]byte, 0, headerSize), key.Generation), key.Scan)
	header = append(le.AppendUint32(le.AppendUint32(header, key.Shard), key.Peer), byte(key.Kind))
	if _, err := w.Write(le.AppendUint64(header, uint64(len(data)))); err != nil {
		return err
	}
	_, err := w.Write(data)
	return err
}

// readFrame reads the next blob. The error is that of r, or transport.ErrTooLarge.
func readFrame(r io.Reader) (transport.Brought, error) {
	var header [headerSize]byte
	if _, err := io.ReadFull(r, header[:]); err != nil {
		return transport.Brought{}, err
	}
	le := binary.LittleEndian
	b := transport.Brought{Bytes: le.Uint64(header[25:]), Key: transport.Key{
		Generation: le.Uint64(header[:]), Scan: le.Uint64(header[8:]), Shard: le.Uint32(header[16:]), Peer: le.Uint32(header[20:]), Kind: transport.Kind(header[24])}}
	if b.Bytes > transport.MaxBlob {
		return transport.Brought{}, fmt.Errorf("%w: %v of %d bytes, want at most %d", transport.ErrTooLarge, b.Key, b.Bytes, int64(transport.MaxBlob))
	}
	for have := uint64(0); have < b.Bytes; have = uint64(len(b.Data)) {
		b.Data = append(b.Data, make([]byte, min(b.Bytes-have, max(trusted, have)))...)
		if _, err := io.ReadFull(r, b.Data[have:]); err != nil {
			return transport.Brought{}, err
		}
	}
	return b, nil
}
