package direct

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"strconv"
	"strings"
	"sync"
	"testing"

	"go.uber.org/goleak"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func listen(t testing.TB) *Sender {
	t.Helper()
	s, err := new(Port).Listen("127.0.0.1:0", "127.0.0.1", []string{"a", "b"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s
}

// receive runs a receiver until the test ends, and returns what it takes and the result of its first attempt.
func receive(t *testing.T, from Address, self string) (*Receiver, <-chan transport.Brought, error) {
	t.Helper()
	got, first := make(chan transport.Brought, 100), make(chan error, 1)
	r := &Receiver{From: from, Self: self, Lanes: 3, Take: func(b transport.Brought) error { got <- b; return nil }}
	ctx, cancel := context.WithCancel(context.Background())
	var wait sync.WaitGroup
	wait.Go(func() { r.Run(ctx, func(err error) { first <- err }) })
	t.Cleanup(func() {
		cancel()
		wait.Wait()
	})
	return r, got, <-first
}

func keyOf(scan int) transport.Key {
	return transport.Key{Kind: transport.KindSum, Generation: 7, Scan: uint64(scan), Shard: 3, Peer: 9}
}

func dataOf(scan int) []byte { return bytes.Repeat([]byte{byte(scan)}, scan*300_000) }

// expect waits for the blobs of some scans, in any order.
func expect(t *testing.T, got <-chan transport.Brought, scans ...int) {
	t.Helper()
	missing := map[transport.Key]bool{}
	for _, scan := range scans {
		missing[keyOf(scan)] = true
	}
	for range scans {
		b := <-got
		if !missing[b.Key] || !bytes.Equal(b.Data, dataOf(int(b.Key.Scan))) {
			t.Fatalf("%v with %d bytes, want one of the scans %v, once", b.Key, len(b.Data), scans)
		}
		delete(missing, b.Key)
	}
}

func TestAReceiverGetsItsBlobsWheneverItConnects(t *testing.T) {
	s := listen(t)
	for scan := range 4 {
		if s.Send("a", keyOf(scan), dataOf(scan)) {
			t.Error("a receiver counts as connected before it is")
		}
	}
	s.Send("b", keyOf(9), dataOf(9))
	s.Release(func(k transport.Key) bool { return k.Scan == 1 })
	r, got, err := receive(t, s.Address(), "a")
	if err != nil || !r.Connected() {
		t.Fatal(err)
	}
	expect(t, got, 0, 2, 3)
	if !s.Send("a", keyOf(4), dataOf(4)) {
		t.Error("the receiver does not count as connected")
	}
	expect(t, got, 4)
}

func TestALostConnectionLosesNoBlob(t *testing.T) {
	s := listen(t)
	relay, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	conns := make(chan net.Conn, 100)
	var wait sync.WaitGroup
	t.Cleanup(func() {
		relay.Close()
		wait.Wait()
	})
	wait.Go(func() {
		for {
			in, err := relay.Accept()
			if err != nil {
				return
			}
			out, err := net.Dial("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(s.Address().Port)))
			if err != nil {
				t.Error(err)
				return
			}
			conns <- in
			wait.Go(func() { _, _ = io.Copy(in, out); in.Close() })
			wait.Go(func() { _, _ = io.Copy(out, in); out.Close() })
		}
	})
	through := s.Address()
	through.Port = relay.Addr().(*net.TCPAddr).Port
	_, got, err := receive(t, through, "a")
	if err != nil {
		t.Fatal(err)
	}
	for range 3 {
		(<-conns).Close()
	}
	s.Send("a", keyOf(2), dataOf(2))
	expect(t, got, 2)
}

func TestOnlyTheReplicasOfAGenerationConnect(t *testing.T) {
	s, other := listen(t), listen(t)
	s.Send("a", keyOf(1), dataOf(1))
	wrongSecret, wrongCertificate := s.Address(), s.Address()
	wrongSecret.Secret, wrongCertificate.Certificate = other.Address().Secret, other.Address().Certificate
	for _, tc := range []struct {
		from       Address
		self, want string
	}{{wrongSecret, "a", "401"}, {wrongCertificate, "a", "another process listens"}, {s.Address(), "c", "404"}} {
		if r, got, err := receive(t, tc.from, tc.self); err == nil || !strings.Contains(err.Error(), tc.want) || r.Connected() || len(got) > 0 {
			t.Errorf("error %v and %d blobs, want %q and none", err, len(got), tc.want)
		}
	}
}

// The cards of a machine may work for two experiments, and have one port.
func TestSendersShareAPort(t *testing.T) {
	var port Port
	var senders []*Sender
	for scan := range 2 {
		s, err := port.Listen("127.0.0.1:0", "127.0.0.1", []string{"a"})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(s.Close)
		s.Send("a", keyOf(scan), dataOf(scan))
		senders = append(senders, s)
	}
	if a, b := senders[0].Address(), senders[1].Address(); a.Port != b.Port || a.Secret == b.Secret {
		t.Fatalf("%+v and %+v, want one port and two secrets", a, b)
	}
	senders[0].Close()
	if _, _, err := receive(t, senders[0].Address(), "a"); err == nil || !strings.Contains(err.Error(), "401") {
		t.Errorf("error %v, want the secret of a closed sender refused", err)
	}
	_, got, err := receive(t, senders[1].Address(), "a")
	if err != nil {
		t.Fatal(err)
	}
	expect(t, got, 1)
	senders[1].Close()
	if len(port.listeners) > 0 {
		t.Error("the port is open after its last sender")
	}
}

func FuzzReadFrame(f *testing.F) {
	var frame bytes.Buffer
	if err := writeFrame(&frame, keyOf(5), []byte("slice")); err != nil {
		f.Fatal(err)
	}
	f.Add(frame.Bytes())
	f.Add(frame.Bytes()[:headerSize+2])
	f.Add(bytes.Repeat([]byte{0xff}, headerSize))
	f.Fuzz(func(t *testing.T, data []byte) {
		b, err := readFrame(bytes.NewReader(data))
		if err != nil {
			if !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) && !errors.Is(err, transport.ErrTooLarge) {
				t.Fatal(err)
			}
			return
		}
		var again bytes.Buffer
		if err := writeFrame(&again, b.Key, b.Data); err != nil || !bytes.HasPrefix(data, again.Bytes()) {
			t.Errorf("%x is written as %x, error %v", data, again.Bytes(), err)
		}
	})
}
