package transport

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"
)

// codec has a decoder with its encoder.
type codec struct {
	name   string
	decode func(b []byte) error
	again  func(b []byte) ([]byte, error) // the encoding of what b decodes to
	sample []byte
}

func codecOf[T any](name string, sample T, decode func([]byte) (T, error), encode func(T) []byte) codec {
	return codec{name, func(b []byte) error {
		_, err := decode(b)
		return err
	}, func(b []byte) ([]byte, error) {
		v, err := decode(b)
		if err != nil {
			return nil, err
		}
		return encode(v), nil
	}, encode(sample)}
}

func mustAppend(m Message) []byte {
	b, err := m.Append(nil)
	if err != nil {
		panic(err)
	}
	return b
}

var someOffer = Offer{Bytes: 7, Digest: [32]byte{1, 31: 2}}

// messageCodecs returns the codecs of messages and their payloads, each with a sample that sets every field.
func messageCodecs() []codec {
	message := Message{Header{Type: TypeChunk, Experiment: 1, Generation: 2, Scan: 3, Shard: 4, Peer: 5, Theta: 6, Chunk: 7, Chunks: 8}, []byte("payload")}
	return []codec{
		codecOf("message", message, Decode, mustAppend),
		codecOf("heartbeat", Heartbeat{1, 2, 3 * time.Second, Draining}, DecodeHeartbeat, func(v Heartbeat) []byte { return v.Append(nil) }),
		codecOf("heartbeat_ack", HeartbeatAck{"c0", "https://c0:8443", true}, DecodeHeartbeatAck, func(v HeartbeatAck) []byte { return v.Append(nil) }),
		codecOf("register", Register{"r0", 1, 2, "cpu", "xla:cpu avx512 threads 2", ""}, DecodeRegister, func(v Register) []byte { return v.Append(nil) }),
		codecOf("grant", Grant{1, 5 * time.Second, "c0", "https://c0:8443"}, DecodeGrant, func(v Grant) []byte { return v.Append(nil) }),
		codecOf("leave", Leave{1, true}, DecodeLeave, func(v Leave) []byte { return v.Append(nil) }),
		codecOf("err", fmt.Errorf("%w: no such thing", ErrUnhandled), func(b []byte) (error, error) {
			e, err := decodeRemoteError(b)
			return fmt.Errorf("%s%w", e.Text, silent{e.Refusal}), err
		}, func(err error) []byte { return appendRemoteError(nil, err) }),
		codecOf("chunk", []byte("part"), func(b []byte) ([]byte, error) {
			o, part, err := decodeChunk(b)
			return append(o.append(make([]byte, 0, len(b))), part...), err
		}, func(v []byte) []byte {
			if len(v) < offerSize {
				return append(someOffer.append(nil), v...)
			}
			return v
		}),
		codecOf("put", Brought{Key: Key{Kind: KindTheta}, Bytes: 4, Data: []byte("part")}, func(b []byte) (Brought, error) {
			return decodePut(Message{Header{Type: TypePut, Chunks: 1}, b})
		}, func(v Brought) []byte { return append(appendPut(nil, v.Key.Kind, v.Bytes), v.Data...) }),
	}
}

// silent is an error without text.
type silent struct{ error }

func (s silent) Error() string { return "" }
func (s silent) Unwrap() error { return s.error }

// checkDecoder checks that accepted input has only one encoding, refused input gives a known error, and neither needs much memory.
func checkDecoder(t testing.TB, c codec, b []byte) {
	t.Helper()
	again, err := c.again(b)
	if err == nil && !bytes.Equal(again, b) {
		t.Errorf("%s: %x was taken, but is written as %x", c.name, b, again)
	}
	if err != nil && !(errors.Is(err, ErrShort) || errors.Is(err, ErrTooLarge) || errors.Is(err, ErrMalformed) || errors.Is(err, errMagic) || errors.Is(err, ErrVersion) || errors.Is(err, errChecksum)) {
		t.Errorf("%s: %x: error without a name: %v", c.name, b, err)
	}
}

func TestMessageDecoders(t *testing.T) {
	checkRoundTrips(t, messageCodecs())
	checkMemory(t, messageCodecs())
	checkFixed(t, messageCodecs())
}

func checkRoundTrips(t *testing.T, list []codec) {
	t.Helper()
	for _, c := range list {
		again, err := c.again(c.sample)
		if err != nil || !bytes.Equal(again, c.sample) {
			t.Errorf("%s: %x comes back as %x, %v", c.name, c.sample, again, err)
		}
		// Chunks have values of different lengths; all others have a fixed length.
		for n := range c.sample {
			checkDecoder(t, c, c.sample[:n])
		}
		if _, err := c.again(append(bytes.Clone(c.sample), 0)); err == nil && c.name != "chunk" {
			t.Errorf("%s: a byte too many was taken", c.name)
		}
	}
}

// fuzz runs the decoder with a name on the fuzzer's input.
func fuzz(f *testing.F, list []codec, name string) {
	for _, c := range list {
		if c.name != name {
			continue
		}
		f.Add(c.sample)
		f.Add(c.sample[:len(c.sample)/2])
		f.Fuzz(func(t *testing.T, b []byte) {
			checkDecoder(t, c, b)
			if c.name == "message" && len(b) >= HeaderSize { // corrects the checksum, which a fuzzer cannot guess
				b = bytes.Clone(b)
				copy(b, magic)
				b[4] = version
				binary.LittleEndian.PutUint32(b[56:], uint32(len(b)-HeaderSize))
				binary.LittleEndian.PutUint32(b[60:], checksum(b))
				checkDecoder(t, c, b)
			}
		})
		return
	}
	f.Fatalf("no decoder %q", name)
}

func FuzzMessage(f *testing.F)      { fuzz(f, messageCodecs(), "message") }
func FuzzHeartbeat(f *testing.F)    { fuzz(f, messageCodecs(), "heartbeat") }
func FuzzHeartbeatAck(f *testing.F) { fuzz(f, messageCodecs(), "heartbeat_ack") }
func FuzzRegister(f *testing.F)     { fuzz(f, messageCodecs(), "register") }
func FuzzGrant(f *testing.F)        { fuzz(f, messageCodecs(), "grant") }
func FuzzLeave(f *testing.F)        { fuzz(f, messageCodecs(), "leave") }
func FuzzErr(f *testing.F)          { fuzz(f, messageCodecs(), "err") }
func FuzzChunk(f *testing.F)        { fuzz(f, messageCodecs(), "chunk") }
func FuzzPut(f *testing.F)          { fuzz(f, messageCodecs(), "put") }

func TestHeaderLayout(t *testing.T) {
	// The bytes of a message, written by hand from the table in DESIGN.md. The checksum was computed bit by bit in Python, by a
	// function that gives the published check value of the polynomial, e3069283 for "123456789".
	m := Message{Header{TypeChunk, 0x0102030405060708, 0x1112131415161718, 0x2122232425262728, 0x31323334, 0x41424344, 0x5152535455565758, 0x61626364, 0x71727374}, []byte{0xaa, 0xbb}}
	want := strings.ReplaceAll("4b4c564e 03 03 0000 0807060504030201 1817161514131211 2827262524232221 34333231 44434241 5857565554535251 64636261 74737271 02000000 81457c5f aabb", " ", "")
	if got := hex.EncodeToString(mustAppend(m)); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestDecodeNamesWhatIsWrong(t *testing.T) {
	good := mustAppend(Message{Header{Type: TypeGet}, []byte("12345678")})
	edit := func(f func(b []byte)) []byte {
		b := bytes.Clone(good)
		f(b)
		return b
	}
	sealed := func(f func(b []byte)) []byte {
		return edit(func(b []byte) { f(b); binary.LittleEndian.PutUint32(b[60:], checksum(b)) })
	}
	for _, tc := range []struct {
		name string
		b    []byte
		want error
	}{
		{"empty", nil, ErrShort},
		{"header cut", good[:63], ErrShort},
		{"payload cut", good[:len(good)-1], errChecksum},
		{"payload longer than declared", sealed(func(b []byte) { b[56]-- }), ErrMalformed},
		{"payload shorter than declared", sealed(func(b []byte) { b[56]++ }), ErrMalformed},
		{"above 300 KiB, not even looked at", make([]byte, MaxMessage+1), ErrTooLarge},
		{"declares more than 256 KiB", sealed(func(b []byte) { binary.LittleEndian.PutUint32(b[56:], MaxPayload+1) }), ErrTooLarge},
		{"other magic", edit(func(b []byte) { b[0] = 'k' }), errMagic},
		{"version 2", edit(func(b []byte) { b[4] = 2 }), ErrVersion},
		{"a bit of the header", edit(func(b []byte) { b[20] ^= 1 }), errChecksum},
		{"a bit of the payload", edit(func(b []byte) { b[70] ^= 1 }), errChecksum},
		{"type 0", sealed(func(b []byte) { b[5] = 0 }), ErrMalformed},
		{"reserved type", sealed(func(b []byte) { b[5] = 4 }), ErrMalformed},
		{"type after the last", sealed(func(b []byte) { b[5] = byte(TypePut) + 1 }), ErrMalformed},
		{"flags", sealed(func(b []byte) { b[6] = 1 }), ErrMalformed},
		{"chunk of a heartbeat", sealed(func(b []byte) { b[5], b[48] = byte(TypeHeartbeat), 1 }), ErrMalformed},
		{"chunk 1 of 1", sealed(func(b []byte) { b[5], b[48], b[52] = byte(TypeChunk), 1, 1 }), ErrMalformed},
		{"number of chunks in a request", sealed(func(b []byte) { b[5], b[52] = byte(TypeGet), 1 }), ErrMalformed},
	} {
		if _, err := Decode(tc.b); !errors.Is(err, tc.want) {
			t.Errorf("%s: %v, want %v", tc.name, err, tc.want)
		}
	}
	if _, err := (Message{Header{Type: TypeGet}, make([]byte, MaxPayload+1)}).Append(nil); !errors.Is(err, ErrTooLarge) {
		t.Errorf("too large a payload is sent: %v", err)
	}
	if _, err := (Message{Header: Header{Type: TypeGet, Chunks: 1}}).Append(nil); !errors.Is(err, ErrMalformed) {
		t.Errorf("a message that is refused everywhere is sent: %v", err)
	}
}

func TestPayloadsNameWhatIsWrong(t *testing.T) {
	put := func(payload []byte) Message { return Message{Header{Type: TypePut, Chunks: 1}, payload} }
	text := func(s string) []byte { return appendText(nil, s) }
	checkFaults(t, []fault{
		{"heartbeat of state 0", func() error { _, err := DecodeHeartbeat(make([]byte, 25)); return err }, ErrMalformed},
		{"negative duration", func() error { _, err := DecodeGrant(bytes.Repeat([]byte{0xff}, 32)); return err }, ErrMalformed},
		{"truth value 2", func() error { _, err := DecodeLeave([]byte{0, 0, 0, 0, 0, 0, 0, 0, 2}); return err }, ErrMalformed},
		{"text above 1 KiB", func() error { _, err := DecodeHeartbeatAck(text(strings.Repeat("x", maxText+1))); return err }, ErrMalformed},
		{"text that is not UTF-8", func() error { _, err := DecodeHeartbeatAck(append(text("\xff"), text("")...)); return err }, ErrMalformed},
		{"refusal 99", func() error { _, err := decodeRemoteError(append([]byte{99}, text("")...)); return err }, ErrMalformed},
		{"brought blob of kind 5", func() error { _, err := decodePut(put(appendPut(nil, 5, 0))); return err }, ErrMalformed},
		{"brought blob of more than 4 GiB", func() error { _, err := decodePut(put(appendPut(nil, KindRows, MaxBlob+1))); return err }, ErrMalformed},
		{"blob too large to be brought, with data", func() error { _, err := decodePut(put(append(appendPut(nil, KindRows, MaxBrought+1), 0))); return err }, ErrMalformed},
		{"brought blob in too few messages", func() error { _, err := decodePut(put(appendPut(nil, KindRows, putSize+1))); return err }, ErrMalformed},
		{"part of a brought blob that is too short", func() error {
			_, err := decodePut(Message{Header{Type: TypePut, Chunk: 1, Chunks: 2}, appendPut(nil, KindRows, putSize+1)})
			return err
		}, ErrShort},
		{"blob of more than 4 GiB", func() error { _, _, err := decodeChunk(bytes.Repeat([]byte{0xff}, offerSize)); return err }, ErrMalformed},
	})
}

// fault is an input that a decoder refuses with a certain error.
type fault struct {
	name string
	err  func() error
	want error
}

func checkFaults(t *testing.T, list []fault) {
	t.Helper()
	for _, f := range list {
		if err := f.err(); !errors.Is(err, f.want) {
			t.Errorf("%s: %v, want %v", f.name, err, f.want)
		}
	}
}

// checkMemory checks that a receiver never allocates memory only because a sender claims a size. The limit is twice the input plus 64 KiB.
func checkMemory(t *testing.T, list []codec) {
	t.Helper()
	huge := bytes.Repeat([]byte{0xff}, 200)
	manyTensors := append(make([]byte, 17), bytes.Repeat([]byte{5, 8, 0, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0}, 1000)...)
	labels := append(append([]byte{6, 1}, binary.LittleEndian.AppendUint32(nil, math.MaxInt32)...), make([]byte, 1000)...)
	for _, c := range list {
		for _, b := range [][]byte{c.sample, huge, manyTensors, manyTensors[1:], append([]byte{0}, labels...), labels, make([]byte, MaxPayload)} {
			var before, after runtime.MemStats
			const runs = 4
			runtime.ReadMemStats(&before)
			for range runs {
				_ = c.decode(b)
			}
			runtime.ReadMemStats(&after)
			if got, limit := (after.TotalAlloc-before.TotalAlloc)/runs, uint64(2*len(b)+64<<10); got > limit {
				t.Errorf("%s: %d bytes of input cost %d, want at most %d", c.name, len(b), got, limit)
			}
		}
	}
}

func TestMessagesRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := Message{
			Header{
				Type: rapid.SampledFrom([]Type{TypeGet, TypeChunk, TypeHeartbeat, TypeHeartbeatAck, TypeRegister, TypeGrant, TypeLeave, TypeStale, TypeErr, TypeCommand, TypePut}).Draw(t, "type"), Experiment: rapid.Uint64().Draw(t, "experiment"), Generation: rapid.Uint64().Draw(t, "generation"),
				Scan: rapid.Uint64().Draw(t, "scan"), Shard: rapid.Uint32().Draw(t, "shard"), Peer: rapid.Uint32().Draw(t, "peer"), Theta: rapid.Uint64().Draw(t, "theta"),
			}, rapid.SliceOf(rapid.Byte()).Draw(t, "payload"),
		}
		switch m.Type {
		case TypeGet:
			m.Chunk = rapid.Uint32().Draw(t, "chunk")
		case TypeChunk, TypePut:
			m.Chunks = rapid.Uint32Min(1).Draw(t, "chunks")
			m.Chunk = rapid.Uint32Max(m.Chunks-1).Draw(t, "chunk")
		}
		got, err := Decode(mustAppend(m))
		if err != nil {
			t.Fatal(err)
		}
		if got.Header != m.Header || !bytes.Equal(got.Payload, m.Payload) {
			t.Fatalf("%+v comes back as %+v", m, got)
		}
		// A single flipped bit is always detected.
		b := mustAppend(m)
		bit := rapid.IntRange(0, 8*len(b)-1).Draw(t, "bit")
		b[bit/8] ^= 1 << (bit % 8)
		if _, err := Decode(b); err == nil {
			t.Fatalf("bit %d flipped, and taken", bit)
		}
	})
}

func TestPayloadsRoundTrip(t *testing.T) {
	texts := rapid.StringN(-1, -1, maxText)
	durations := rapid.Custom(func(t *rapid.T) time.Duration { return time.Duration(rapid.Int64Min(0).Draw(t, "ns")) })
	rapid.Check(t, func(t *rapid.T) {
		same(t, Heartbeat{rapid.Uint64().Draw(t, "t"), rapid.Uint64().Draw(t, "s"), durations.Draw(t, "d"), rapid.SampledFrom([]MemberState{Standby, Active, Draining}).Draw(t, "m")}, Heartbeat.Append, DecodeHeartbeat)
		same(t, HeartbeatAck{texts.Draw(t, "l"), texts.Draw(t, "u"), rapid.Bool().Draw(t, "d")}, HeartbeatAck.Append, DecodeHeartbeatAck)
		same(t, Register{texts.Draw(t, "r"), rapid.Uint64().Draw(t, "i"), rapid.Uint32().Draw(t, "m"), texts.Draw(t, "d"), texts.Draw(t, "p"), texts.Draw(t, "o")}, Register.Append, DecodeRegister)
		same(t, Grant{rapid.Uint64().Draw(t, "t"), durations.Draw(t, "d"), texts.Draw(t, "l"), texts.Draw(t, "u")}, Grant.Append, DecodeGrant)
	})
}

// same checks that a value does not change when encoded and decoded; empty slices and nil are equal.
func same[T any](t *rapid.T, v T, encode func(T, []byte) []byte, decode func([]byte) (T, error)) {
	t.Helper()
	got, err := decode(encode(v, nil))
	if err != nil {
		t.Fatalf("%+v: %v", v, err)
	}
	empty := cmp.FilterValues(func(a, b any) bool {
		va, vb := reflect.ValueOf(a), reflect.ValueOf(b)
		return va.IsValid() && vb.IsValid() && va.Kind() == reflect.Slice && vb.Kind() == reflect.Slice && va.Len() == 0 && vb.Len() == 0
	}, cmp.Comparer(func(a, b any) bool { return true }))
	if diff := cmp.Diff(v, got, empty); diff != "" {
		t.Fatalf("(-want +got)\n%s", diff)
	}
}

func TestErrorsTravel(t *testing.T) {
	for _, r := range refusals {
		got, err := decodeRemoteError(appendRemoteError(nil, fmt.Errorf("as it happens: %w", r.err)))
		if err != nil || !errors.Is(&got, r.err) || got.Text != "as it happens: "+r.err.Error() {
			t.Errorf("%v comes back as %+v, %v", r.err, got, err)
		}
	}
	got, err := decodeRemoteError(appendRemoteError(nil, errors.New(strings.Repeat("β\xff", maxText))))
	if err != nil || !errors.Is(&got, ErrFailed) || len(got.Text) > maxText || len(got.Text) < maxText/2 {
		t.Errorf("a long text without a name comes back as %d bytes, %v, %v", len(got.Text), got.Refusal, err)
	}
}

func TestTokensAndSubjects(t *testing.T) {
	for _, bad := range []string{"", "a.b", "*", ">", "a b", "ä", strings.Repeat("x", 65)} {
		if _, err := ParseToken(bad); err == nil {
			t.Errorf("%q was taken", bad)
		}
	}
	e, err := ParseToken("two-moons_7")
	if err != nil {
		t.Fatal(err)
	}
	r := Token{"r0"}
	s := Subjects{e}
	got := []string{s.Exchange(r), s.Control(r), s.Registrations(), s.Heartbeats(), s.Contributions(), s.BlobSubject(Token{"c0"}), SubjectsOf(0xfeed).Heartbeats()}
	want := []string{
		"kelvin.two-moons_7.rep.r0.x", "kelvin.two-moons_7.rep.r0.ctl", "kelvin.two-moons_7.co.reg", "kelvin.two-moons_7.co.hb", "kelvin.two-moons_7.co.contrib",
		"kelvin.two-moons_7.co.c0.give", "kelvin.000000000000feed.co.hb",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

// checkFixed: the samples in the folder of the fuzz tests were written by version 2, and must not change.
func checkFixed(t *testing.T, list []codec) {
	t.Helper()
	for _, c := range list {
		name := ""
		for _, word := range strings.Split(c.name, "_") {
			name += strings.ToUpper(word[:1]) + word[1:]
		}
		want, err := os.ReadFile(filepath.Join("testdata", "fuzz", "Fuzz"+name, "sample"))
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprintf("go test fuzz v1\n[]byte(%q)\n", c.sample); got != string(want) {
			t.Errorf("%s is written\n%swant\n%s", c.name, got, want)
		}
	}
}
