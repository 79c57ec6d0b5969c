package transport

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
)

// Limits of a message, in bytes.
const (
	HeaderSize = 64
	MaxPayload = 256 << 10
	// MaxMessage is the size above which a message is refused before anything in it is read.
	MaxMessage = 300 << 10
)

const (
	magic   = "KLVN"
	version = 3
	typeAt  = 5 // offset of the type in the header
)

// Type is the type of a message. Missing numbers are reserved, see DESIGN.md.
type Type uint8

const (
	TypeGet          Type = 2  // asks for one chunk of a blob, payload its [Kind]
	TypeChunk        Type = 3  // answers TypeGet
	TypeHeartbeat    Type = 6  // payload [Heartbeat]
	TypeHeartbeatAck Type = 7  // answers TypeHeartbeat, payload [HeartbeatAck]
	TypeRegister     Type = 8  // payload [Register]
	TypeGrant        Type = 9  // answers TypeRegister, payload [Grant]
	TypeLeave        Type = 10 // payload [Leave]
	TypeStale        Type = 11 // answers a message of another generation; no payload, the header has the receiver's generation
	TypeErr          Type = 12 // answers a request that was refused or that failed
	TypeCommand      Type = 13 // from the coordinator to a replica, and the answer; package replica defines the payload
	TypePut          Type = 14 // sends a chunk of a blob without a request, payload [Brought]; no answer
)

var typeNames = [...]string{
	TypeGet: "GET", TypeChunk: "CHUNK", TypeHeartbeat: "HB", TypeHeartbeatAck: "HB_ACK", TypeRegister: "REGISTER", TypeGrant: "GRANT",
	TypeLeave: "LEAVE", TypeStale: "STALE", TypeErr: "ERR", TypeCommand: "COMMAND", TypePut: "PUT",
}

// String is the name of the type in DESIGN.md.
func (t Type) String() string {
	if t.isKnown() {
		return typeNames[t]
	}
	return fmt.Sprintf("type %d", uint8(t))
}

func (t Type) isKnown() bool { return int(t) < len(typeNames) && typeNames[t] != "" }

// bound reports whether messages of the type belong to one generation and are refused in any other. The other types are
// about generations, or come from members that have none yet.
func (t Type) bound() bool { return t == TypeGet || t == TypeChunk || t == TypePut }

// Header is the header of every message. Fields that a type does not use are zero.
type Header struct {
	Type       Type
	Experiment uint64 // set by the [Conn]
	Generation uint64
	Scan       uint64
	Shard      uint32 // source shard of the data
	Peer       uint32 // target shard
	Theta      uint64 // optimizer steps that made the parameters of the sender
	Chunk      uint32 // index of the chunk, for TypeGet, TypeChunk and TypePut
	Chunks     uint32 // number of chunks of the blob, for TypeChunk and TypePut
}

// Message is a header with its payload, at most MaxPayload bytes.
type Message struct {
	Header
	Payload []byte
}

// Reply returns an answer to m with the same generation, scan, shards and θ version.
func (m Message) Reply(t Type, payload []byte) Message {
	h := m.Header
	h.Type, h.Chunk, h.Chunks = t, 0, 0
	return Message{h, payload}
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// checksum is the CRC-32C of the message b with zeros in the field of the checksum itself, the last of the header.
func checksum(b []byte) uint32 {
	crc := crc32.Update(0, castagnoli, b[:HeaderSize-4])
	crc = crc32.Update(crc, castagnoli, []byte{0, 0, 0, 0})
	return crc32.Update(crc, castagnoli, b[HeaderSize:])
}

// Append appends the encoded message to dst. The error is ErrTooLarge or ErrMalformed for messages that Decode would refuse.
func (m Message) Append(dst []byte) ([]byte, error) { return m.append(dst, m.Payload) }

// append is Append of a message whose payload is in parts.
func (h Header) append(dst []byte, parts ...[]byte) ([]byte, error) {
	size := 0
	for _, part := range parts {
		size += len(part)
	}
	if size > MaxPayload {
		return dst, fmt.Errorf("%w: payload of %d bytes, want at most %d", ErrTooLarge, size, MaxPayload)
	}
	if err := h.check(); err != nil {
		return dst, err
	}
	start := len(dst)
	le := binary.LittleEndian
	dst = append(dst, magic...)
	dst = append(dst, version, byte(h.Type), 0, 0) // no flags
	dst = le.AppendUint64(dst, h.Experiment)
	dst = le.AppendUint64(dst, h.Generation)
	dst = le.AppendUint64(dst, h.Scan)
	dst = le.AppendUint32(dst, h.Shard)
	dst = le.AppendUint32(dst, h.Peer)
	dst = le.AppendUint64(dst, h.Theta)
	dst = le.AppendUint32(dst, h.Chunk)
	dst = le.AppendUint32(dst, h.Chunks)
	dst = le.AppendUint32(dst, uint32(size))
	dst = le.AppendUint32(dst, 0)
	for _, part := range parts {
		dst = append(dst, part...)
	}
	le.PutUint32(dst[start+HeaderSize-4:], checksum(dst[start:]))
	return dst, nil
}

// Decode reads a message; its payload is a part of b. The errors are ErrTooLarge, ErrShort, errMagic, ErrVersion,
// errChecksum and ErrMalformed, in the order of the checks: only the version is read before the checksum has been verified.
// Every message has one encoding: a decoded message encodes to b.
func Decode(b []byte) (Message, error) {
	switch {
	case len(b) > MaxMessage:
		return Message{}, fmt.Errorf("%w: %d bytes, want at most %d", ErrTooLarge, len(b), MaxMessage)
	case len(b) < HeaderSize:
		return Message{}, fmt.Errorf("%w: %d bytes, want at least the %d of the header", ErrShort, len(b), HeaderSize)
	case string(b[:4]) != magic:
		return Message{}, fmt.Errorf("%w: starts with %q, want %q", errMagic, b[:4], magic)
	case b[4] != version:
		return Message{}, fmt.Errorf("%w: %d, want %d", ErrVersion, b[4], version)
	}
	le := binary.LittleEndian
	if got, want := checksum(b), le.Uint32(b[60:]); got != want {
		return Message{}, fmt.Errorf("%w: %08x, want %08x", errChecksum, got, want)
	}
	switch have, size := len(b)-HeaderSize, le.Uint32(b[56:]); {
	case size > MaxPayload:
		return Message{}, fmt.Errorf("%w: payload of %d bytes, want at most %d", ErrTooLarge, size, MaxPayload)
	case have != int(size):
		return Message{}, fmt.Errorf("%w: %d bytes of payload, want %d", ErrMalformed, have, size)
	}
	m := Message{
		Header: Header{
			Type:       Type(b[typeAt]),
			Experiment: le.Uint64(b[8:]),
			Generation: le.Uint64(b[16:]),
			Scan:       le.Uint64(b[24:]),
			Shard:      le.Uint32(b[32:]),
			Peer:       le.Uint32(b[36:]),
			Theta:      le.Uint64(b[40:]),
			Chunk:      le.Uint32(b[48:]),
			Chunks:     le.Uint32(b[52:]),
		},
		Payload: b[HeaderSize:len(b):len(b)],
	}
	if flags := le.Uint16(b[6:]); flags != 0 {
		return Message{}, fmt.Errorf("%w: flags %#x, want none in version %d", ErrMalformed, flags, version)
	}
	return m, m.check()
}

// check verifies what does not depend on the payload.
func (h Header) check() error {
	part := h.Type == TypeChunk || h.Type == TypePut
	switch {
	case !h.Type.isKnown():
		return fmt.Errorf("%w: %s, want a known one", ErrMalformed, h.Type)
	case part && h.Chunk >= h.Chunks:
		return fmt.Errorf("%w: chunk %d of %d", ErrMalformed, h.Chunk, h.Chunks)
	case !part && h.Chunks != 0, !part && h.Type != TypeGet && h.Chunk != 0:
		return fmt.Errorf("%w: %s with chunk %d of %d, want none", ErrMalformed, h.Type, h.Chunk, h.Chunks)
	}
	return nil
}

// Token is a name that can be one part of a subject: 1 to 64 letters, digits, dashes and underscores.
type Token struct{ s string }

// ParseToken checks a name. Dots and wildcards are refused, since they would match other subjects.
func ParseToken(s string) (Token, error) {
	ok := len(s) >= 1 && len(s) <= 64
	for i := 0; ok && i < len(s); i++ {
		c := s[i]
		ok = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-' || c == '_'
	}
	if !ok {
		return Token{}, fmt.Errorf("transport: name %q, want 1 to 64 letters, digits, dashes and underscores", s)
	}
	return Token{s}, nil
}

// String is the name.
func (t Token) String() string { return t.s }

// Subjects are the NATS subjects of one experiment.
type Subjects struct{ Experiment Token }

// SubjectsOf returns the subjects of an experiment, which contain its number in hexadecimal form. A server
// allows its users only these subjects, see [ServerOptions].
func SubjectsOf(experiment uint64) Subjects {
	return Subjects{Token{fmt.Sprintf("%016x", experiment)}}
}

// Exchange is the subject where a replica answers other replicas with chunks of its blobs.
func (s Subjects) Exchange(replica Token) string { return s.at("rep." + replica.s + ".x") }

// Control is the subject where a replica answers the coordinator.
func (s Subjects) Control(replica Token) string { return s.at("rep." + replica.s + ".ctl") }

// Group is the subject for messages to all replicas with shards of a group, in one generation. They are not answered.
func (s Subjects) Group(generation uint64, group int) string {
	return s.at(fmt.Sprintf("gen.%d.%d", generation, group))
}

// Registrations is the subject where the leader answers REGISTER and LEAVE.
func (s Subjects) Registrations() string { return s.at("co.reg") }

// Heartbeats is the subject where the leader answers HB.
func (s Subjects) Heartbeats() string { return s.at("co.hb") }

// Contributions is the subject for blobs that are the same from every leader, such as the experiment.
func (s Subjects) Contributions() string { return s.at("co.contrib") }

// BlobSubject is the subject where one coordinator, by its name, serves the blobs of its commands. So an old leader that has been replaced
// without noticing cannot answer.
func (s Subjects) BlobSubject(leader Token) string { return s.at("co." + leader.s + ".give") }

func (s Subjects) at(rest string) string { return "kelvin." + s.Experiment.s + "." + rest }

// all matches all subjects of the experiment.
func (s Subjects) all() string { return s.at(">") }

// inbox is the prefix of the subjects on which members of the experiment get answers; a member's own name follows after a dot.
func (s Subjects) inbox() string { return "_INBOX_" + s.Experiment.s }
