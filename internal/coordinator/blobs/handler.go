package blobs

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"
)

// prefix is the URL path under which peers find a store's blobs.
const prefix = "/blobs/"

// pinnedHeader marks a PUT of a blob that the sender has pinned. Any other is an upload.
const pinnedHeader = "Kelvin-Pinned"

// answers maps the errors that peers send each other to HTTP statuses.
var answers = []struct {
	status int
	err    error
}{
	{http.StatusNotFound, ErrNotFound},
	{http.StatusRequestEntityTooLarge, ErrTooLarge},
	{http.StatusUnprocessableEntity, ErrMismatch},
	{http.StatusInsufficientStorage, ErrFull},
	{http.StatusServiceUnavailable, ErrUnwritable},
}

// Handler answers the peers' requests: GET and HEAD of /blobs/<hex>, with ranges, and PUT. PUT answers 204 when the blob is durable on this
// node, and sends 102 from time to time while it verifies an existing copy. The handler trusts every client: the caller must only let peers
// use it.
func (s *Store) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+prefix+"{digest}", s.serveGet) // and HEAD
	mux.HandleFunc("PUT "+prefix+"{digest}", s.servePut)
	return mux
}

func (s *Store) serveGet(w http.ResponseWriter, r *http.Request) {
	digest, err := ParseDigest(r.PathValue("digest"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	content, _, err := s.Open(digest)
	if err != nil {
		answer(w, err)
		return
	}
	defer content.Close()
	w.Header().Set("Content-Type", "application/octet-stream")
	w.Header().Set("ETag", `"`+digest.String()+`"`)
	http.ServeContent(w, r, "", time.Time{}, content) // aborts if the content is damaged
}

func (s *Store) servePut(w http.ResponseWriter, r *http.Request) {
	digest, err := ParseDigest(r.PathValue("digest"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	if r.ContentLength < 0 {
		http.Error(w, "size is not announced, want a Content-Length", http.StatusLengthRequired)
		return
	}
	body := &upload{Reader: r.Body, control: http.NewResponseController(w), stall: s.stall}
	said := time.Now()
	put := s.upload
	if r.Header.Get(pinnedHeader) != "" {
		put = s.put
	}
	err = put(r.Context(), digest, r.ContentLength, body, func(context.Context, int) error {
		if time.Since(said) > s.stall/4 { // verifying a large blob takes a long time: the sender must not give up
			w.WriteHeader(http.StatusProcessing)
			said = time.Now()
		}
		return nil
	})
	if !body.ended {
		w.Header().Set("Connection", "close") // otherwise the server would wait for the rest before it answers
	}
	if err != nil {
		answer(w, err)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

// upload is a request body with a timeout for senders that hang.
type upload struct {
	io.Reader
	control *http.ResponseController
	stall   time.Duration
	ended   bool
}

func (u *upload) Read(p []byte) (int, error) {
	_ = u.control.SetReadDeadline(time.Now().Add(u.stall)) // if the connection has no deadlines, the sender decides
	n, err := u.Reader.Read(p)
	if err == io.EOF {
		u.ended = true
		_ = u.control.SetReadDeadline(time.Time{}) // the disk may take longer
	}
	return n, err
}

// answer sends an error to a peer.
func answer(w http.ResponseWriter, err error) {
	status := http.StatusInternalServerError
	for _, a := range answers {
		if errors.Is(err, a.err) {
			status = a.status
		}
	}
	if errors.Is(err, ErrCorrupt) {
		status = http.StatusNotFound // it was removed in the meantime
	}
	http.Error(w, err.Error(), status)
}

// answerError returns the error in a peer's answer.
func answerError(resp *http.Response) error {
	text, _ := io.ReadAll(io.LimitReader(resp.Body, 1024))
	err := fmt.Errorf("answers %s: %s", resp.Status, strings.TrimSpace(string(text)))
	for _, a := range answers {
		if resp.StatusCode == a.status {
			return fmt.Errorf("%w: %w", a.err, err)
		}
	}
	return err
}
