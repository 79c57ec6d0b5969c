// Package pipe has the frames in which another program and a session exchange requests and arrays. A request is a line. Files may precede
// it, each as a line with its name and its length, and then so many bytes:
//
//	@x.npy 152
//	…152 bytes…{"call": "energy", "points": "x.npy", "out": "-"}
//
// The lengths are outside of the JSON, so that a request which is refused, for whatever reason, leaves both sides in step. An answer is a
// line that describes its arrays, followed by their numbers; see [Describe].
package pipe

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// The limits of one request. Its files must also fit into the memory of the process.
const (
	maxLineBytes = 1 << 20
	maxFiles     = 16
	maxFileBytes = min(16<<30, math.MaxInt) // together
	maxNameBytes = 64
)

// ErrOutOfStep is wrapped by the error of a request after which nothing more can be read, since it is not known where the next one begins.
var ErrOutOfStep = errors.New("the session ends")

// Request is a line with the files that came before it, or the reason why it is refused.
type Request struct {
	Line  []byte
	Files map[string][]byte // by their names; none is nil
	Err   error
}

// Reader divides a stream into requests.
type Reader struct {
	in       *bufio.Reader
	maxBytes int64 // of the files of a request
	hasEnded bool
}

// NewReader returns a reader that may read ahead in the stream.
func NewReader(in io.Reader) *Reader {
	return &Reader{in: bufio.NewReaderSize(in, maxLineBytes), maxBytes: maxFileBytes}
}

// Read returns the next request, and false after the last. Empty lines are skipped. What exceeds a limit is skipped without being kept.
func (r *Reader) Read() (next Request, ok bool) {
	var held int64 // bytes of the files
	for !r.hasEnded {
		line, isCut := r.readLine()
		switch {
		case len(line) > 0 && line[0] == '@':
			name, size, err := parseFileLine(line, isCut)
			if err != nil {
				return r.end(err), true
			}
			if next.Err = cmp.Or(next.Err, r.checkFile(next, name, size, held)); next.Err != nil {
				next.Files = nil
				_, err = io.CopyN(io.Discard, r.in, size)
			} else {
				if held += size; next.Files == nil {
					next.Files = map[string][]byte{}
				}
				next.Files[name] = make([]byte, size)
				_, err = io.ReadFull(r.in, next.Files[name])
			}
			if err != nil {
				return r.end(fmt.Errorf("%s: the input ends within its %d bytes", name, size)), true
			}
		case isCut:
			return Request{Err: fmt.Errorf("a request of more than %d KiB: send arrays as files", maxLineBytes>>10)}, true
		case len(line) > 0:
			next.Line = line
			return next, true
		}
	}
	if next.Files != nil || next.Err != nil {
		return r.end(errors.New("the input ends with a file, want a request after it")), true
	}
	return next, false
}

func (r *Reader) end(why error) Request {
	r.hasEnded = true
	return Request{Err: fmt.Errorf("%w; %w", why, ErrOutOfStep)}
}

// readLine returns a copy of the next line without the white space at its ends. Of a line that is too long it returns the beginning.
func (r *Reader) readLine() (line []byte, isCut bool) {
	line, err := r.in.ReadSlice('\n')
	line = bytes.Clone(bytes.TrimSpace(line))
	for errors.Is(err, bufio.ErrBufferFull) {
		isCut = true
		_, err = r.in.ReadSlice('\n')
	}
	r.hasEnded = err != nil
	return line, isCut
}

// parseFileLine reads the line that precedes the bytes of a file.
func parseFileLine(line []byte, isCut bool) (name string, size int64, err error) {
	name, digits, _ := strings.Cut(string(line[1:]), " ")
	length, err := strconv.ParseUint(digits, 10, 63)
	if err != nil || isCut || name == "" || len(name) > maxNameBytes || strings.ContainsFunc(name, isForeignToNames) {
		return "", 0, fmt.Errorf("%.60q, want the name of a file, of letters, digits and . _ -, and its length, such as @x.npy 152", line)
	}
	return name, int64(length), nil
}

func isForeignToNames(c rune) bool {
	return !('a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || strings.ContainsRune("._-", c))
}

// checkFile returns an error if a request, whose files have held bytes so far, cannot take a further one.
func (r *Reader) checkFile(to Request, name string, size, held int64) error {
	switch {
	case to.Files[name] != nil:
		return fmt.Errorf("%s: is sent twice with one request, want different names", name)
	case len(to.Files) == maxFiles:
		return fmt.Errorf("%s: more than %d files are sent with one request", name, maxFiles)
	}
	if err := files.CheckMemory(held+min(size, math.MaxInt64-held), r.maxBytes); err != nil {
		return fmt.Errorf("%s: %w: ask about fewer rows at a time", name, err)
	}
	return nil
}
