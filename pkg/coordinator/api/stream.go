package api

import (
	"bufio"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// maxLine is the largest size of a line in a stream.
const maxLine = 4 << 20 // bytes

// Watch yields the changes after a log index; with 0 it first yields everything that exists. After a lost connection it continues with any
// coordinator, without missing a change. It ends after an error.
func (c *Client) Watch(ctx context.Context, since uint64) iter.Seq2[Change, error] {
	return c.watch(ctx, since, url.Values{})
}

// WatchExperiment is like [Client.Watch], for one experiment.
func (c *Client) WatchExperiment(ctx context.Context, name string, since uint64) iter.Seq2[Change, error] {
	return c.watch(ctx, since, url.Values{"experiment": {name}})
}

func (c *Client) watch(ctx context.Context, since uint64, query url.Values) iter.Seq2[Change, error] {
	return func(yield func(Change, error) bool) {
		c.follow(ctx, func() request {
			query.Set("since", strconv.FormatUint(since, 10))
			return request{method: http.MethodGet, path: path("watch"), query: query, twice: true}
		}, func(line []byte, err error) bool {
			var change Change
			if err == nil {
				if err = json.Unmarshal(line, &change); err != nil {
					err = fmt.Errorf("api: watch: %w", err)
				}
			}
			if err != nil {
				yield(change, err)
				return false
			}
			since = max(since, change.Index)
			return change.Kind == KindTick || yield(change, nil)
		})
	}
}

// Experiment returns the object of a change with the kind Experiment.
func (c Change) Experiment() (Experiment, error) { return object[Experiment](c) }

// Event returns the object of a change with the kind Event.
func (c Change) Event() (Event, error) { return object[Event](c) }

// Member returns the object of a change with the kind Member.
func (c Change) Member() (Member, error) { return object[Member](c) }

// Inventory returns the object of a change with the kind Inventory.
func (c Change) Inventory() (Inventory, error) { return object[Inventory](c) }

func object[T any](c Change) (out T, err error) {
	if err = json.Unmarshal(c.Object, &out); err != nil {
		err = fmt.Errorf("api: object of kind %s: %w", c.Kind, err)
	}
	return out, err
}

// Metrics yields the records of an experiment after a step (−1: all records). With follow it waits for more records until the experiment is
// in a final phase. After a lost connection it continues without repeating a record.
func (c *Client) Metrics(ctx context.Context, name string, from int64, follow bool) iter.Seq2[Metric, error] {
	return c.metrics(ctx, name, from, -1, follow)
}

// LastMetrics returns the last n records of an experiment after a step (−1: any), oldest first.
func (c *Client) LastMetrics(ctx context.Context, name string, from int64, n int) (last []Metric, err error) {
	for m, err := range c.metrics(ctx, name, from, n, false) {
		if err != nil {
			return nil, err
		}
		if last = append(last, m); len(last) > 2*n+64 { // from a coordinator that sends all records
			last = slices.Clone(last[len(last)-n:])
		}
	}
	return last[max(0, len(last)-n):], nil
}

// metrics yields records. If tail is 0 or more, it only yields that many of the existing ones, the last.
func (c *Client) metrics(ctx context.Context, name string, from int64, tail int, follow bool) iter.Seq2[Metric, error] {
	return func(yield func(Metric, error) bool) {
		next := func() request {
			query := url.Values{"from": {strconv.FormatInt(from, 10)}}
			if tail >= 0 {
				query.Set("tail", strconv.Itoa(tail))
			}
			if follow {
				query.Set("follow", "1")
			}
			return request{method: http.MethodGet, path: path("experiments", name, "metrics"), query: query, twice: true}
		}
		c.follow(ctx, next, func(line []byte, err error) bool {
			var at struct{ Step *uint64 }
			if err == nil {
				if err = json.Unmarshal(line, &at); err == nil && at.Step == nil {
					err = errors.New("no step")
				}
				if err != nil {
					err = fmt.Errorf("api: metrics of %s: %w", name, err)
				}
			}
			if err != nil {
				yield(Metric{}, err)
				return false
			}
			if int64(*at.Step) <= from {
				return true
			}
			from = int64(*at.Step)
			return yield(Metric{*at.Step, bytes.Clone(line)}, nil)
		})
	}
}

// follow yields the lines of a stream, using as many connections as necessary. The server marks the end of the stream with the trailer
// Kelvin-End; without it, the connection was lost.
func (c *Client) follow(ctx context.Context, next func() request, each func(line []byte, err error) bool) {
	pause := firstPause
	for {
		res, err := c.send(ctx, next())
		if err != nil {
			each(nil, err)
			return
		}
		lines := bufio.NewScanner(res.Body)
		lines.Buffer(nil, maxLine)
		lines.Split(scanWholeLines)
		for lines.Scan() {
			pause = firstPause
			if len(lines.Bytes()) == 0 { // a sign of life
				continue
			}
			if !each(lines.Bytes(), nil) {
				res.Body.Close()
				return
			}
		}
		res.Body.Close()
		if err := lines.Err(); errors.Is(err, bufio.ErrTooLong) {
			each(nil, fmt.Errorf("api: a line of more than %d bytes", maxLine))
			return
		}
		if res.Trailer.Get(EndTrailer) != "" {
			return
		}
		select {
		case <-ctx.Done():
			each(nil, gaveUp(ctx, next(), nil))
			return
		case <-time.After(pause):
			pause = min(2*pause, longestPause)
		}
	}
}

// scanWholeLines is [bufio.ScanLines] without the beginning of a line in which the connection broke.
func scanWholeLines(data []byte, _ bool) (int, []byte, error) { return bufio.ScanLines(data, false) }

// Headers of this interface.
const (
	EndTrailer       = "Kelvin-End"        // trailer of a complete stream
	CredentialHeader = "Kelvin-Credential" // in the answer to Ask: the credential that replaces a join token
)

// PutBlob uploads a blob unless the coordinators already have it. When it returns nil, a majority of them has it on disk. They keep it for
// ten minutes, and after that as long as a cut refers to it. open is called for every attempt.
func (c *Client) PutBlob(ctx context.Context, digest string, size int64, open func() (io.ReadCloser, error)) error {
	_, err := call[struct{}](ctx, c, request{method: http.MethodPut, path: path("blobs", digest), body: open, size: size, twice: true,
		header: http.Header{"Content-Type": {"application/octet-stream"}, "Expect": {"100-continue"}}}, nil)
	return err
}

// kept is how long coordinators keep a blob that no log entry refers to.
const kept = 10 * time.Minute

// PutBlobs uploads blobs as [Client.PutBlob] does; the keys are their digests. When it returns nil, all blobs are kept for at least five
// more minutes: PutBlobs renews those that were uploaded long before the last one.
func (c *Client) PutBlobs(ctx context.Context, blobs map[string][]byte) error {
	return renewed(slices.Sorted(maps.Keys(blobs)), func(digest string) error {
		data := blobs[digest]
		return c.PutBlob(ctx, digest, int64(len(data)), func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(data)), nil })
	})
}

// renewed uploads all blobs, and repeats this for those that have become old.
func renewed(digests []string, put func(digest string) error) error {
	begun := map[string]time.Time{}
	old := func(digest string) bool {
		at, there := begun[digest]
		return there && time.Since(at) > kept/2
	}
	missing := func(digest string) bool { return begun[digest].IsZero() }
	for {
		i := slices.IndexFunc(digests, old)
		if i < 0 {
			i = slices.IndexFunc(digests, missing)
		}
		if i < 0 {
			return nil
		}
		begun[digests[i]] = time.Now()
		if err := put(digests[i]); err != nil {
			return err
		}
	}
}

// Blob writes a blob to w. After a lost connection it continues at the same position. At the end it checks the digest, so it may return an
// error after it has written all bytes.
func (c *Client) Blob(ctx context.Context, digest string, w io.Writer) (int64, error) {
	h := sha256.New()
	n, err := c.UnverifiedBlob(ctx, digest, io.MultiWriter(w, h))
	if got := h.Sum(nil); err == nil && !strings.EqualFold(hex.EncodeToString(got), digest) {
		err = fmt.Errorf("api: blob %.12s: the %d bytes have the digest %x", digest, n, got)
	}
	return n, err
}

// UnverifiedBlob is Blob without the comparison of the content with its digest, for a caller that verifies a hash over several blobs.
func (c *Client) UnverifiedBlob(ctx context.Context, digest string, w io.Writer) (int64, error) {
	if sum, err := hex.DecodeString(digest); err != nil || len(sum) != sha256.Size {
		return 0, Errorf(Invalid, "blob %q, want a SHA-256 in hex", digest)
	}
	var at int64
	fail := func(format string, args ...any) (int64, error) {
		return at, fmt.Errorf("api: blob %.12s: "+format, append([]any{digest}, args...)...)
	}
	for broken := 0; ; {
		r := request{method: http.MethodGet, path: path("blobs", digest), twice: true}
		if at > 0 {
			r.header = http.Header{"Range": {fmt.Sprintf("bytes=%d-", at)}}
		}
		res, err := c.send(ctx, r)
		if err != nil {
			return at, err
		}
		if at > 0 && res.StatusCode != http.StatusPartialContent {
			res.Body.Close()
			return fail("asked for the rest from byte %d, got %s", at, res.Status)
		}
		sink := &sink{w: w}
		n, err := io.Copy(sink, res.Body)
		res.Body.Close()
		if at += n; n > 0 {
			broken = 0
		}
		switch {
		case err == nil:
			return at, nil
		case sink.err != nil:
			return fail("%w", sink.err)
		case ctx.Err() != nil:
			return at, gaveUp(ctx, r, nil)
		}
		if broken++; broken > 5 {
			return fail("after %d bytes: %w", at, err)
		}
	}
}

// sink stores the writer's error, to distinguish it from the reader's.
type sink struct {
	w   io.Writer
	err error
}

func (s *sink) Write(p []byte) (int, error) {
	n, err := s.w.Write(p)
	s.err = err
	return n, err
}

// slow is how long a backup or a restore may send nothing.
const slow = 30 * time.Minute

// Backup writes a backup of the whole cluster, a tar file, to w. It cannot continue after a lost connection.
func (c *Client) Backup(ctx context.Context, w io.Writer) (int64, error) {
	res, err := c.send(ctx, request{method: http.MethodGet, path: path("backup"), twice: true, silence: slow})
	if err != nil {
		return 0, err
	}
	defer res.Body.Close()
	n, err := io.Copy(w, res.Body)
	if err == nil && res.Trailer.Get(EndTrailer) == "" {
		err = io.ErrUnexpectedEOF
	}
	if err != nil {
		return n, fmt.Errorf("api: backup, after %d bytes: %w", n, err)
	}
	return n, nil
}

// BackupState passes the first part of a backup to read: the manifest and the state, without the blobs. [Client.Blob] can fetch these,
// after [Client.KeepBlobs].
func (c *Client) BackupState(ctx context.Context, read func(io.Reader) error) error {
	res, err := c.send(ctx, request{method: http.MethodGet, path: path("backup"), query: url.Values{"blobs": {"0"}}, twice: true, silence: slow})
	if err != nil {
		return err
	}
	defer res.Body.Close()
	return read(res.Body)
}

// Restore loads a backup into an empty cluster. If the cluster is not empty, force must be its id. open is called for every attempt.
func (c *Client) Restore(ctx context.Context, size int64, open func() (io.ReadCloser, error), force string) (Restored, error) {
	r := request{method: http.MethodPost, path: path("restore"), body: open, size: size, silence: slow, header: http.Header{"Content-Type": {"application/x-tar"}}}
	if force != "" {
		r.query = url.Values{"force": {force}}
	}
	return call[Restored](ctx, c, r, nil)
}

// watchdog cancels an attempt that receives nothing for too long.
type watchdog struct {
	after time.Duration
	timer *runclock.Timer
	end   func()
}

func (d *watchdog) pet() { d.timer.Reset(d.after) }

func (d *watchdog) stop() {
	d.timer.Stop()
	d.end()
}

// watched is a body that reports each read to the watchdog; closing the last body ends the attempt.
type watched struct {
	io.ReadCloser
	dog  *watchdog
	last bool
}

func (w *watched) Read(p []byte) (int, error) {
	n, err := w.ReadCloser.Read(p)
	if n > 0 {
		w.dog.pet()
	}
	return n, err
}

func (w *watched) Close() error {
	err := w.ReadCloser.Close()
	if w.last {
		w.dog.stop()
	}
	return err
}
