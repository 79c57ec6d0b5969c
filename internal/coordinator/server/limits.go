package server

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"math"
	"mime"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Limits of requests.
const (
	maxHeader  = 16 << 10 // bytes
	maxBody    = 1 << 20  // bytes of a JSON body
	maxDepth   = 32       // nesting of a JSON body
	maxUploads = 64       // at the same time
	maxStreams = 1024     // watches and followed metrics at the same time
	ratePerSec = 50       // requests with one token
	rateBurst  = 200
)

// Timeouts of requests. Streams and transfers may take any time as long as data move.
const (
	headerTimeout = 10 * time.Second
	callTimeout   = time.Minute
	stallTimeout  = 30 * time.Second
	signOfLife    = 10 * time.Second // longest silence on a stream, since proxies close connections that are silent for longer
)

// decode reads a JSON body into v. It refuses more than one value, unknown fields, and bodies that are too large or nested too deeply.
func decode(w http.ResponseWriter, r *http.Request, v any) error {
	if kind := r.Header.Get("Content-Type"); kind != "" {
		if media, _, err := mime.ParseMediaType(kind); err != nil || media != "application/json" {
			e := api.Errorf(api.Invalid, "content type %q, want application/json", kind)
			e.Status = http.StatusUnsupportedMediaType
			return e
		}
	}
	data, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBody))
	if err != nil {
		return bodyError(err)
	}
	return unmarshal(data, v)
}

func bodyError(err error) error {
	if refused, is := errors.AsType[*api.Error](err); is { // see guardedBody
		return refused
	}
	var large *http.MaxBytesError
	if errors.As(err, &large) {
		e := api.Errorf(api.Invalid, "body of more than %d bytes", large.Limit)
		e.Status = http.StatusRequestEntityTooLarge
		return e
	}
	e := api.Errorf(api.Invalid, "read the body: %v", err)
	e.Status = http.StatusBadRequest
	return e
}

func unmarshal(data []byte, v any) error {
	malformed := func(format string, args ...any) error {
		e := api.Errorf(api.Invalid, "body: "+format, args...)
		e.Status = http.StatusBadRequest
		return e
	}
	if depth(data) > maxDepth {
		return malformed("nested deeper than %d", maxDepth)
	}
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.DisallowUnknownFields()
	err := dec.Decode(v)
	var syntax *json.SyntaxError
	var kind *json.UnmarshalTypeError
	switch {
	case err == io.EOF:
		return malformed("empty, want a JSON object")
	case errors.As(err, &syntax):
		return malformed("byte %d: %v", syntax.Offset, syntax)
	case errors.As(err, &kind):
		return malformed("%s: %s, want %v", kind.Field, kind.Value, kind.Type)
	case err != nil:
		return malformed("%s", strings.TrimPrefix(err.Error(), "json: "))
	}
	if _, err := dec.Token(); err != io.EOF {
		return malformed("more than one value")
	}
	return nil
}

// depth returns how deeply the brackets of a JSON text are nested. The text may be invalid.
func depth(data []byte) int {
	at, maxNesting := 0, 0
	quoted, escaped := false, false
	for _, b := range data {
		switch {
		case escaped:
			escaped = false
		case quoted && b == '\\':
			escaped = true
		case b == '"':
			quoted = !quoted
		case quoted:
		case b == '{', b == '[':
			at++
			maxNesting = max(maxNesting, at)
		case b == '}', b == ']':
			at--
		}
	}
	return maxNesting
}

// headerFits reports whether a header is within our limit, which is lower than that of net/http.
func headerFits(r *http.Request) bool {
	n := len(r.RequestURI)
	for name, values := range r.Header {
		for _, v := range values {
			n += len(name) + len(v) + len(": \r\n")
		}
	}
	return n <= maxHeader
}

// rates limits the requests of every client. It is safe for concurrent use.
type rates struct {
	now func() time.Time

	mu      sync.Mutex
	buckets map[string]*bucket
}

// bucket gets ratePerSec tokens a second, up to rateBurst; a request takes one.
type bucket struct {
	level float64
	at    time.Time
}

// manyBuckets is the number of buckets above which the full ones are deleted.
const manyBuckets = 4096

func newRates(now func() time.Time) *rates { return &rates{now: now, buckets: map[string]*bucket{}} }

// take takes a token from the bucket of a client. If the bucket is empty, take returns the time until there is one.
func (r *rates) take(who string) (wait time.Duration, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := r.now()
	if len(r.buckets) >= manyBuckets {
		for k, b := range r.buckets {
			if b.filled(now) >= rateBurst {
				delete(r.buckets, k)
			}
		}
	}
	b := r.buckets[who]
	if b == nil {
		b = &bucket{level: rateBurst, at: now}
		r.buckets[who] = b
	}
	b.level, b.at = b.filled(now), now
	if b.level < 1 {
		return time.Duration((1 - b.level) / ratePerSec * float64(time.Second)), false
	}
	b.level--
	return 0, true
}

func (b *bucket) filled(now time.Time) float64 {
	return math.Min(rateBurst, b.level+ratePerSec*now.Sub(b.at).Seconds())
}

// pace sets deadlines for reading and writing from now on; 0 means none. Some connections do not support deadlines.
type pace struct{ deadlines *http.ResponseController }

func until(d time.Duration) time.Time {
	if d == 0 {
		return time.Time{}
	}
	return time.Now().Add(d)
}

func (p pace) read(d time.Duration)  { _ = p.deadlines.SetReadDeadline(until(d)) }
func (p pace) write(d time.Duration) { _ = p.deadlines.SetWriteDeadline(until(d)) }

// moving writes a stream that may take any time as long as the client reads it. The deadline is only set during a write, since a deadline
// ends an HTTP/2 stream even if nothing is written.
type moving struct {
	http.ResponseWriter
	pace pace
}

func (m *moving) Write(p []byte) (int, error) {
	m.pace.write(stallTimeout)
	defer m.pace.write(0)
	return m.ResponseWriter.Write(p)
}

// FlushError implements an interface of http.ResponseController.
func (m *moving) FlushError() error {
	m.pace.write(stallTimeout)
	defer m.pace.write(0)
	return m.pace.deadlines.Flush()
}

// arriving reads an upload that may take any time as long as bytes arrive. After the last byte there is no deadline.
type arriving struct {
	io.ReadCloser
	pace pace
}

func (a *arriving) Read(p []byte) (int, error) {
	a.pace.read(stallTimeout)
	n, err := a.ReadCloser.Read(p)
	if err != nil {
		a.pace.read(0)
	}
	return n, err
}
