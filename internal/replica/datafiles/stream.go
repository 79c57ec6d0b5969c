package datafiles

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"hash"
	"io"
	"sync"
	"sync/atomic"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// downloads is the number of parts that are fetched at the same time.
const downloads = 3

// stream reads the parts of a file in order, while the following ones are fetched. It has [downloads] of them and one more in memory. At the
// end it compares the hash of the whole, and fails with errDamaged if that differs. Close it.
type stream struct {
	file api.DataFile
	blob func(ctx context.Context, digest string, w io.Writer) (int64, error)
	old  io.ReaderAt       // an earlier copy, whose undamaged parts are not fetched; may be nil
	told func(done uint64) // called with the bytes that were read

	ctx     context.Context
	cancel  context.CancelFunc
	loading sync.WaitGroup
	coming  []chan part // of the parts after the current one
	begun   int         // number of parts that were requested
	current []byte
	unread  []byte // the rest of current
	done    uint64
	whole   hash.Hash
	fetched atomic.Int64 // bytes
}

// part is the content of a part, or why it is missing.
type part struct {
	data []byte
	err  error
}

// open starts to fetch.
func (s *stream) open(ctx context.Context) {
	s.ctx, s.cancel = context.WithCancel(ctx)
	s.whole = sha256.New()
	for range downloads {
		s.request(nil)
	}
}

// request starts to load the next part, if there is one, into a buffer that is free.
func (s *stream) request(buffer []byte) {
	if s.begun == len(s.file.Parts) {
		return
	}
	i, loaded := s.begun, make(chan part, 1)
	s.begun, s.coming = i+1, append(s.coming, loaded)
	s.loading.Go(func() {
		data, err := s.load(i, buffer)
		loaded <- part{data, err}
	})
}

func (s *stream) load(i int, buffer []byte) ([]byte, error) {
	at := int64(i) * int64(s.file.PartBytes)
	size := max(0, min(int64(s.file.PartBytes), int64(s.file.Bytes)-at))
	if int64(cap(buffer)) < size {
		buffer = make([]byte, size)
	}
	if s.old != nil {
		n, _ := s.old.ReadAt(buffer[:size], at) // what is missing is fetched
		if sum := sha256.Sum256(buffer[:n]); int64(n) == size && hex.EncodeToString(sum[:]) == s.file.Parts[i] {
			return buffer[:n], context.Cause(s.ctx)
		}
	}
	into := bytes.NewBuffer(buffer[:0])
	n, err := s.blob(s.ctx, s.file.Parts[i], into)
	if err == nil && n != size {
		err = fmt.Errorf("part %d has %d bytes, want %d", i, n, size)
	}
	s.fetched.Add(n)
	return into.Bytes(), err
}

// Read implements [io.Reader].
func (s *stream) Read(p []byte) (int, error) {
	data, err := s.next(int64(len(p)))
	return copy(p, data), err
}

// copyN is [io.CopyN] without a copy in between. Its large writes also let the kernel allocate large pages for its page cache.
func (s *stream) copyN(w io.Writer, n int64) error {
	for n > 0 {
		data, err := s.next(n)
		if err == nil {
			_, err = w.Write(data)
		}
		if err != nil {
			return err
		}
		n -= int64(len(data))
	}
	return nil
}

// next returns the next bytes, at most n. They are valid until the next call.
func (s *stream) next(n int64) ([]byte, error) {
	for len(s.unread) == 0 {
		if len(s.coming) == 0 {
			if hex.EncodeToString(s.whole.Sum(nil)) != s.file.Hash {
				return nil, fmt.Errorf("%w: its parts do not make the file %s", errDamaged, s.file.Hash)
			}
			return nil, io.EOF
		}
		s.request(s.current)
		next := <-s.coming[0]
		if s.coming = s.coming[1:]; next.err != nil {
			return nil, next.err
		}
		s.current, s.unread = next.data, next.data
		s.whole.Write(next.data)
		s.done += uint64(len(next.data))
		s.told(s.done)
	}
	data := s.unread[:min(n, int64(len(s.unread)))]
	s.unread = s.unread[len(data):]
	return data, nil
}

// Close ends the downloads and waits for them.
func (s *stream) Close() {
	s.cancel()
	s.loading.Wait()
}
