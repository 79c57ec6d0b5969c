// Package direct carries large blobs from one process to another over HTTP/2 and TLS, past the message server (internal/engine/DESIGN.md).
//
// A [Sender] lives for one generation, and listens at the [Port] of its process. Its [Address] has the hash of the port's certificate, and a
// secret of its own. The address is passed on over NATS, where only the replicas of one experiment can read it, so no authority is needed. Every
// [Receiver] holds requests open whose answers are streams of the blobs for it; internal/replica/transport/DESIGN.md has the format.
//
// A stream begins with all blobs that the sender still keeps for the receiver. So while a receiver is connected, it gets every blob
// without asking, whenever it has connected.
package direct

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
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
	queues  map[string]*queue
	closed  chan struct{}
	leave   func() // its port, once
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

// Close ends all streams, and frees the port unless another sender uses it.
func (s *Sender) Close() {
	if s != nil {
		s.leave()
	}
}

// stream answers with the blobs of one lane of a receiver, until the connection ends.
func (s *Sender) stream(w http.ResponseWriter, r *http.Request) {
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
		case <-s.closed:
			return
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
