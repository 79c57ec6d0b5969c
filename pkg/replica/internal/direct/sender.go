// Package direct carries large blobs from one replica to another over HTTP/2 and TLS, past the message server (decision 017).
//
// A [Sender] lives for one generation. It makes a key and a secret for that time, and its [Address] has the hash of the certificate and the
// secret. The address is passed on over NATS, where only the replicas of one experiment can read it, so no authority is needed. Every
// [Receiver] holds requests open whose answers are streams of the blobs for it; pkg/transport/DESIGN.md has the format.
//
// A stream begins with all blobs that the sender still keeps for the receiver. So while a receiver is connected, it gets every blob
// without asking, whenever it has connected.
package direct

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"log"
	"math/big"
	"net"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/transport"
)

// Address says how to reach a sender. It is a secret of the experiment. The zero Address is that of a replica without a sender.
type Address struct {
	Host        string // "": the host of the message server, which is in the sender's process
	Port        int
	Certificate [sha256.Size]byte // SHA-256 of its DER form
	Secret      string
}

const (
	// silence is how long a connection may be quiet before a ping, and how long the answer may take.
	silence = 5 * time.Second
	// maxLanes is the largest number of connections from one receiver.
	maxLanes = 8
)

// http2 configures both ends. A stream's window is so large that TCP alone limits what is in flight.
var http2 = http.HTTP2Config{SendPingTimeout: silence, PingTimeout: silence, MaxReadFrameSize: 1 << 20, MaxReceiveBufferPerStream: 1 << 30, MaxReceiveBufferPerConnection: 1 << 30}

func onlyHTTP2() *http.Protocols {
	p := new(http.Protocols)
	p.SetHTTP2(true)
	return p
}

// Sender keeps blobs for some receivers, and streams them to those that are connected. It is safe for concurrent use. Close it.
type Sender struct {
	address Address
	server  *http.Server
	served  chan struct{} // closed when the server has stopped
	queues  map[string]*queue
}

// queue has the blobs for one receiver that have not been released.
type queue struct {
	mu      sync.Mutex
	blobs   []blob
	posted  uint64        // number of the latest blob, from 1
	news    chan struct{} // closed at the next blob
	streams int
}

type blob struct {
	number uint64
	key    transport.Key
	data   []byte
}

// Listen starts a sender for the named receivers at host:port; port 0 is a free one. Its address has the host advertised.
func Listen(listen, advertised string, receivers []string) (*Sender, error) {
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		return nil, err
	}
	// Receivers compare the hash and nothing else, so the certificate needs no names, and clocks need not agree.
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		return nil, err
	}
	listener, err := net.Listen("tcp", listen)
	if err != nil {
		return nil, err
	}
	s := &Sender{address: Address{advertised, listener.Addr().(*net.TCPAddr).Port, sha256.Sum256(certificate), rand.Text()},
		served: make(chan struct{}), queues: map[string]*queue{}}
	for _, name := range receivers {
		s.queues[name] = &queue{news: make(chan struct{})}
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /blobs/{receiver}/{lane}/{lanes}", s.stream)
	s.server = &http.Server{Handler: mux, Protocols: onlyHTTP2(), HTTP2: &http2, ReadHeaderTimeout: 2 * silence, IdleTimeout: 2 * silence, MaxHeaderBytes: 4 << 10,
		ErrorLog:  log.New(io.Discard, "", 0), // failed handshakes are reported by the receiver, which can do something about them
		TLSConfig: &tls.Config{MinVersion: tls.VersionTLS13, Certificates: []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: private}}}}
	go func() {
		defer close(s.served)
		_ = s.server.ServeTLS(listener, "", "") // without a server, receivers ask the message server
	}()
	return s, nil
}

// Address returns what receivers need to connect.
func (s *Sender) Address() Address { return s.address }

// Send keeps a blob for a receiver until it is released, and reports whether the receiver is connected, so that it will get it. The data
// must not change afterwards. A nil Sender has no receivers.
func (s *Sender) Send(receiver string, key transport.Key, data []byte) bool {
	if s == nil || s.queues[receiver] == nil {
		return false
	}
	q := s.queues[receiver]
	q.mu.Lock()
	defer q.mu.Unlock()
	q.posted++
	q.blobs = append(q.blobs, blob{q.posted, key, data})
	close(q.news)
	q.news = make(chan struct{})
	return q.streams > 0
}

// Release drops the blobs for which drop returns true.
func (s *Sender) Release(drop func(transport.Key) bool) {
	if s == nil {
		return
	}
	for _, q := range s.queues {
		q.mu.Lock()
		q.blobs = slices.DeleteFunc(q.blobs, func(b blob) bool { return drop(b.key) })
		q.mu.Unlock()
	}
}

// Close ends all streams and frees the port.
func (s *Sender) Close() {
	if s != nil {
		_ = s.server.Close() // only the listener's error, and it is closed anyway
		<-s.served
	}
}

// stream answers with the blobs of one lane of a receiver, until the connection ends.
func (s *Sender) stream(w http.ResponseWriter, r *http.Request) {
	if subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), []byte(bearer(s.address))) != 1 {
		http.Error(w, "want the secret of this generation", http.StatusUnauthorized)
		return
	}
	q := s.queues[r.PathValue("receiver")]
	lane, err := strconv.ParseUint(r.PathValue("lane"), 10, 8)
	lanes, _ := strconv.ParseUint(r.PathValue("lanes"), 10, 8)
	if q == nil || err != nil || lane >= lanes || lanes > maxLanes {
		http.Error(w, fmt.Sprintf("want a replica of this generation and one of at most %d lanes", maxLanes), http.StatusNotFound)
		return
	}
	q.count(1)
	defer q.count(-1)
	out := http.NewResponseController(w)
	for seen := uint64(0); ; {
		blobs, news := q.after(&seen, lane, lanes)
		for _, b := range blobs {
			if writeFrame(w, b.key, b.data) != nil {
				return
			}
		}
		if out.Flush() != nil {
			return
		}
		select {
		case <-news:
		case <-r.Context().Done():
			return
		}
	}
}

func bearer(a Address) string { return "Bearer " + a.Secret }

func (q *queue) count(streams int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.streams += streams
}

// after returns the blobs of a lane that were posted after number seen, which it advances, and a channel that is closed at the next one.
func (q *queue) after(seen *uint64, lane, lanes uint64) (blobs []blob, news <-chan struct{}) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, b := range q.blobs {
		if b.number > *seen && b.number%lanes == lane {
			blobs = append(blobs, b)
		}
	}
	*seen = q.posted
	return blobs, q.news
}
