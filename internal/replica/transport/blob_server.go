package transport

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"io"
	"maps"
	"sync"
	"time"
)

const (
	// ChunkSize is the number of bytes of a blob that one message carries; the last chunk may be shorter.
	ChunkSize = MaxPayload - offerSize
	// MaxBrought is the largest blob, in bytes, that is sent without a request, in sixteen messages.
	MaxBrought = 16 * putSize
	// MaxBlob is the largest blob, in bytes.
	MaxBlob = 4 << 30

	offerSize   = 8 + sha256.Size
	broughtSize = 1 + 8
	putSize     = MaxPayload - broughtSize // bytes of a blob in a message of [Conn.Bring]
	// hold is how long a request waits for a blob that does not exist yet, before the answer asks to try again.
	hold = time.Second
)

// Kind is the kind of data in a blob. DESIGN.md has the encoding of each kind.
type Kind uint8

const (
	KindRows      Kind = 1 // states that accepted swaps move from one shard to another
	KindNegatives Kind = 2 // states of a shard for the lead, which uses them as negatives
	KindTheta     Kind = 3 // parameters after a step
	KindGradient  Kind = 4 // one shard's part of a gradient that several make together
	KindEnergies  Kind = 6 // of all chains of a shard; 5 is reserved
	KindStates    Kind = 7 // all states of a shard
	KindBulk      Kind = 8 // data that a command sends or requests
	KindGathered  Kind = 9 // energies of all chains of a group

	// The following kinds are slices of vectors, which only replicas exchange.
	KindSum          Kind = 10 // the sum of the gradients, for the leads
	KindContribution Kind = 11 // a group's contribution to an averaging round
	KindUpdate       Kind = 12 // the result of an averaging round
)

var kindNames = [...]string{
	KindRows: "rows", KindNegatives: "negatives", KindTheta: "parameters", KindGradient: "gradient", KindEnergies: "energies",
	KindStates: "states", KindBulk: "bulk", KindGathered: "gathered energies", KindSum: "sum of gradients", KindContribution: "contribution", KindUpdate: "update",
}

// String is the name of the kind in DESIGN.md.
func (k Kind) String() string {
	if k.isKnown() {
		return kindNames[k]
	}
	return fmt.Sprintf("kind %d", uint8(k))
}

func (k Kind) isKnown() bool { return int(k) < len(kindNames) && kindNames[k] != "" }

// Key names a blob.
type Key struct {
	Kind        Kind
	Generation  uint64
	Scan        uint64 // for parameters: the step that computed them
	Shard, Peer uint32 // source and target shard; the target is 0 if the blob is for all, and the number of a slice
}

// String returns the key in words.
func (k Key) String() string {
	return fmt.Sprintf("%s of shard %d for shard %d, scan %d of generation %d", k.Kind, k.Shard, k.Peer, k.Scan, k.Generation)
}

func (k Key) message(t Type, payload []byte) Message {
	return Message{Header{Type: t, Generation: k.Generation, Scan: k.Scan, Shard: k.Shard, Peer: k.Peer}, payload}
}

// BlobServer stores blobs until they are released, and sends them in chunks to every request. A request for a blob that does not exist yet
// waits. It is safe for concurrent use.
type BlobServer struct {
	mu    sync.Mutex
	blobs map[Key]blob
	news  chan struct{} // closed at the next Put
}

type blob struct {
	data []byte                 // nil for a blob of PutSource
	open func() (Source, error) // does its work once, at the first request
}

// Source is a blob that is read when its chunks are requested, such as a file.
type Source struct {
	Offer
	Content io.ReaderAt // several goroutines read it at the same time
}

// NewBlobServer returns a server without blobs.
func NewBlobServer() *BlobServer {
	return &BlobServer{blobs: map[Key]blob{}, news: make(chan struct{})}
}

// Put keeps data under a key. The caller must not change data afterwards. Putting the same data again is allowed; other data under the same
// key are an error.
func (g *BlobServer) Put(key Key, data []byte) error {
	if !key.Kind.isKnown() || int64(len(data)) > MaxBlob {
		return fmt.Errorf("transport: put: %s with %d bytes, want a known kind and at most %d", key.Kind, len(data), int64(MaxBlob))
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if old, taken := g.blobs[key]; taken {
		if !bytes.Equal(old.data, data) {
			return fmt.Errorf("transport: put: %v already has other data, of %d bytes, than the new %d", key, len(old.data), len(data))
		}
		return nil
	}
	g.add(key, data, func() (Source, error) {
		return Source{Offer{uint64(len(data)), sha256.Sum256(data)}, bytes.NewReader(data)}, nil
	})
	return nil
}

// PutSource keeps a blob that need not be in memory, under a key that is not taken. open is called once, at the first request, or never;
// its error, and errors of reading, are the answer to requests. The content must not change until the blob is released.
func (g *BlobServer) PutSource(key Key, open func() (Source, error)) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	if _, taken := g.blobs[key]; taken || !key.Kind.isKnown() {
		return fmt.Errorf("transport: put: %v, want a key of a known kind that has no blob yet", key)
	}
	g.add(key, nil, open)
	return nil
}

// add keeps a blob and wakes the requests that wait; g.mu is held.
func (g *BlobServer) add(key Key, data []byte, open func() (Source, error)) {
	g.blobs[key] = blob{data, sync.OnceValues(open)}
	close(g.news)
	g.news = make(chan struct{})
}

// Release drops the blobs for which drop returns true.
func (g *BlobServer) Release(drop func(Key) bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	maps.DeleteFunc(g.blobs, func(k Key, _ blob) bool { return drop(k) })
}

// Bytes is the size of the blobs that are kept, without those of PutSource.
func (g *BlobServer) Bytes() (n int64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, b := range g.blobs {
		n += int64(len(b.data))
	}
	return n
}

// Handle is the Handler for TypeGet. If the blob does not exist within a second, the answer is ErrNotReady.
func (g *BlobServer) Handle(ctx context.Context, m Message) (Message, error) {
	if m.Type != TypeGet {
		return Message{}, fmt.Errorf("%w: %s", ErrUnhandled, m.Type)
	}
	r := reader{b: m.Payload}
	kind, err := decoded(Kind(r.u8()), &r, "GET")
	if err == nil && !kind.isKnown() {
		err = fmt.Errorf("GET: %w: %s, want a known one", ErrMalformed, kind)
	}
	if err != nil {
		return Message{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, hold)
	defer cancel()
	key := Key{Kind: kind, Generation: m.Generation, Scan: m.Scan, Shard: m.Shard, Peer: m.Peer}
	b, err := g.wait(ctx, key)
	if err != nil {
		return Message{}, err
	}
	source, err := b.open()
	if err == nil && source.Bytes > MaxBlob {
		err = fmt.Errorf("%w: blob of %d bytes, want at most %d", ErrTooLarge, source.Bytes, int64(MaxBlob))
	}
	if err != nil {
		return Message{}, err
	}
	chunks := chunksOf(source.Bytes)
	if m.Chunk >= chunks {
		return Message{}, fmt.Errorf("GET: %w: chunk %d of %d", ErrMalformed, m.Chunk, chunks)
	}
	at := uint64(m.Chunk) * ChunkSize
	payload := make([]byte, offerSize+min(source.Bytes-at, ChunkSize))
	part := payload[len(source.append(payload[:0])):]
	if n, err := source.Content.ReadAt(part, int64(at)); n < len(part) {
		return Message{}, fmt.Errorf("GET: chunk %d of %v: %w", m.Chunk, key, err)
	}
	answer := m.Reply(TypeChunk, payload)
	answer.Chunk, answer.Chunks = m.Chunk, chunks
	return answer, nil
}

func (g *BlobServer) wait(ctx context.Context, key Key) (blob, error) {
	for {
		g.mu.Lock()
		b, ok := g.blobs[key]
		news := g.news
		g.mu.Unlock()
		if ok {
			return b, nil
		}
		select {
		case <-news:
		case <-ctx.Done():
			return blob{}, fmt.Errorf("%w: %v", ErrNotReady, key)
		}
	}
}

// chunksOf is the number of chunks of a blob; an empty one has one.
func chunksOf(bytes uint64) uint32 {
	return uint32(max(1, (bytes+ChunkSize-1)/ChunkSize))
}

// appendGet is the payload of TypeGet.
func appendGet(dst []byte, kind Kind) []byte { return append(dst, byte(kind)) }

// decodeChunk reads the payload of TypeChunk: the offer of the whole blob, then the chunk's bytes.
func decodeChunk(b []byte) (Offer, []byte, error) {
	r := reader{b: b}
	o := r.offer()
	if r.err == nil && o.Bytes > MaxBlob {
		r.err = fmt.Errorf("%w: blob of %d bytes, want at most %d", ErrMalformed, o.Bytes, int64(MaxBlob))
	}
	part := r.take(len(r.b))
	o, err := decoded(o, &r, "CHUNK")
	return o, part, err
}

// Brought is a blob, or a part of one, that was sent without a request.
type Brought struct {
	Key   Key
	Bytes uint64 // size of the whole blob
	At    uint64 // offset of Data in it
	Data  []byte // nil for a blob larger than MaxBrought, which must be requested
}

// Bring sends a blob without a request to the given subjects. Blobs of up to MaxBrought bytes are sent in parts; for larger ones, only
// their existence is announced. Bring does not wait and does not report whether the blob arrived, so put it into a BlobServer too, from
// which receivers can request it. Connections within this process get the blob without a copy, whatever its size; the data must not change
// afterwards.
func (c *Conn) Bring(key Key, data []byte, subjects ...string) {
	h := key.message(TypePut, nil).Header
	h.Experiment = c.experiment
	b := Brought{Key: key, Bytes: uint64(len(data)), Data: data}
	var elsewhere []string
	for _, subject := range subjects {
		within := c.server.within(subject)
		for _, s := range within {
			s.hand(h, b)
		}
		if within == nil {
			elsewhere = append(elsewhere, subject)
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(elsewhere) == 0 || c.services == nil {
		return
	}
	c.sending.Go(func() {
		h.Chunks = putsOf(b.Bytes)
		for h.Chunk = range h.Chunks {
			message := b.message(h)
			for _, subject := range elsewhere {
				_ = c.nats.Publish(subject, *message) // an error is like a lost message
			}
			buffers.Put(message)
		}
	})
}

// putsOf returns the number of messages for a blob; the announcement of a large one is one message.
func putsOf(bytes uint64) uint32 {
	if bytes > MaxBrought {
		return 1
	}
	return uint32(max(1, (bytes+putSize-1)/putSize))
}

// partOf returns the range of a blob that one of these messages contains.
func partOf(bytes uint64, chunk uint32) (from, to uint64) {
	if bytes > MaxBrought {
		return 0, 0
	}
	from = uint64(chunk) * putSize
	return from, min(bytes, from+putSize)
}

// message encodes a part of a blob into a buffer of the pool.
func (b Brought) message(h Header) *[]byte {
	head := appendPut(make([]byte, 0, broughtSize), b.Key.Kind, b.Bytes)
	from, to := partOf(b.Bytes, h.Chunk)
	message, err := encode(h, head, b.Data[from:to])
	if err != nil {
		panic(err) // cannot happen: the type is known and the size limited
	}
	return message
}

// appendPut is the payload of TypePut without the part of the blob.
func appendPut(dst []byte, kind Kind, size uint64) []byte {
	return binary.LittleEndian.AppendUint64(append(dst, byte(kind)), size)
}

// decodePut reads what Bring sent.
func decodePut(m Message) (Brought, error) {
	r := reader{b: m.Payload}
	b := Brought{Key: Key{Kind: Kind(r.u8()), Generation: m.Generation, Scan: m.Scan, Shard: m.Shard, Peer: m.Peer}, Bytes: r.u64()}
	switch {
	case r.err != nil:
	case !b.Key.Kind.isKnown() || b.Bytes > MaxBlob:
		r.err = fmt.Errorf("%w: %s of %d bytes, want a known kind and at most %d", ErrMalformed, b.Key.Kind, b.Bytes, int64(MaxBlob))
	case m.Chunks != putsOf(b.Bytes):
		r.err = fmt.Errorf("%w: %d bytes in %d messages, want %d", ErrMalformed, b.Bytes, m.Chunks, putsOf(b.Bytes))
	case b.Bytes <= MaxBrought:
		var to uint64
		b.At, to = partOf(b.Bytes, m.Chunk)
		b.Data = r.take(int(to - b.At))
	}
	return decoded(b, &r, "PUT")
}
