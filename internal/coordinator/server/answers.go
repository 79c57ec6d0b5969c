package server

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func (s *Server) write(w http.ResponseWriter, status int, v any) {
	data, err := json.Marshal(v)
	if err != nil { // JSON has no such number
		s.log.Error("answer", "error", err)
		status, data = http.StatusInternalServerError, []byte(`{"error":{"code":"internal","message":"the answer has no JSON form"}}`)
	}
	h := w.Header()
	h.Set("Content-Type", "application/json")
	h.Set("Cache-Control", "no-store")
	h.Set("X-Content-Type-Options", "nosniff")
	w.WriteHeader(status)
	_, _ = w.Write(append(data, '\n')) // fails if the client has disconnected, which does not matter
}

// wantsToken is the value of the header WWW-Authenticate.
const wantsToken = `Bearer realm="kelvin"`

func (s *Server) fail(w http.ResponseWriter, e *api.Error) {
	switch e.Code {
	case api.Internal:
		s.log.Error("request failed", "error", e.Message)
	case api.Unauthorized:
		w.Header().Set("WWW-Authenticate", wantsToken)
	case api.NoLeader, api.Unavailable:
		if w.Header().Get("Retry-After") == "" {
			w.Header().Set("Retry-After", "1")
		}
	}
	s.write(w, e.HTTP(), api.Failure{Error: e})
}

// explained adds to the error for a cluster without a leader which coordinators answer and which do not.
func (s *Server) explained(ctx context.Context, e *api.Error) *api.Error {
	if leader, _ := s.node.Leader(); e.Code != api.NoLeader || leader != "" {
		return e
	}
	members, err := s.node.Members(ctx)
	if err != nil {
		return e
	}
	out := *e
	if why := quorum(members); why != "" {
		out.Message, out.Next = "no coordinator leads: "+why, "start the silent ones, or check the network between them"
	}
	return &out
}

// quorum returns why no leader is possible; "" if enough coordinators answer, so that there will be one soon.
func quorum(members []consensus.Member) string {
	var here, silent []string
	for _, m := range members {
		switch {
		case !m.Voter:
		case m.Reached:
			here = append(here, m.Name)
		default:
			silent = append(silent, fmt.Sprintf("%s (%s)", m.Name, m.Peer))
		}
	}
	want := (len(here)+len(silent))/2 + 1
	if len(here) >= want {
		return ""
	}
	return fmt.Sprintf("%d of %d answer (%s), want %d; silent: %s", len(here), len(here)+len(silent), strings.Join(here, ", "), want, strings.Join(silent, ", "))
}

// fault converts an error of this program to one for clients.
func fault(err error) *api.Error {
	is := func(targets ...error) bool {
		for _, target := range targets {
			if errors.Is(err, target) {
				return true
			}
		}
		return false
	}
	of := func(code api.Code, status int, next string) *api.Error {
		return &api.Error{Code: code, Message: err.Error(), Next: next, Status: status}
	}
	var e *api.Error
	switch {
	case errors.As(err, &e):
		return e
	case is(consensus.ErrNotLeader, consensus.ErrTransfer):
		return of(api.NoLeader, 0, "try again")
	case is(consensus.ErrUncertain):
		return of(api.Timeout, 0, "check whether it was done before you try again")
	case is(blobs.ErrFull):
		return of(api.OverQuota, http.StatusInsufficientStorage, "make room on the coordinators' disks")
	case is(blobs.ErrNotFound):
		return of(api.NotFound, 0, "")
	case is(blobs.ErrMismatch, consensus.ErrCorrupt):
		return of(api.Invalid, 0, "")
	case is(blobs.ErrTooLarge):
		return of(api.Invalid, http.StatusRequestEntityTooLarge, "")
	case is(blobs.ErrUnwritable, blobs.ErrCorrupt, blobs.ErrNoQuorum, blobs.ErrClosed, consensus.ErrClosed):
		return of(api.Unavailable, 0, "try again")
	case is(ledger.ErrInvalid):
		return of(api.Invalid, 0, "")
	case is(ledger.ErrNotFound):
		return of(api.NotFound, 0, "")
	case is(ledger.ErrExists, ledger.ErrConflict, ledger.ErrStale, ledger.ErrInconsistent, ledger.ErrUnsupported):
		return of(api.Conflict, 0, "")
	case is(ledger.ErrQuota):
		return of(api.OverQuota, 0, "`coordinator get quotas` shows what is taken, `coordinator quota set` raises a limit")
	case is(context.DeadlineExceeded, context.Canceled):
		return of(api.Timeout, 0, "")
	}
	return of(api.Internal, 0, "")
}

// apply commits a command and returns the ledger's result.
func (c *call) apply(exp ledger.ID, cmd ledger.Command) (ledger.Outcome, error) {
	ctx := c.r.Context()
	if exp != (ledger.ID{}) && c.token.Name != "" {
		ctx = consensus.By(ctx, nameInEvents(c.token.Name))
	}
	out, err := c.node.Apply(ctx, exp, cmd)
	if err != nil {
		return out, err
	}
	return out, out.Err
}

// etag returns the version of an experiment in the form of HTTP.
func etag(version uint64) string { return strconv.Quote(strconv.FormatUint(version, 10)) }

// ifMatch returns the version that the client has seen; 0 if the request names none.
func (c *call) ifMatch() (uint64, error) {
	text := c.r.Header.Get("If-Match")
	if text == "" || text == "*" {
		return 0, nil
	}
	plain, err := strconv.Unquote(text)
	version, err2 := strconv.ParseUint(plain, 10, 64)
	if err != nil || err2 != nil || version == 0 {
		e := api.Errorf(api.Invalid, "If-Match: %q, want the ETag of an experiment such as \"12\"", text)
		e.Status = http.StatusBadRequest
		return 0, e
	}
	return version, nil
}

// outdated converts a conflict because of an old version to a failed precondition, with the current version.
func (c *call) outdated(err error, id ledger.ID, version uint64) error {
	if !errors.Is(err, ledger.ErrConflict) || version == 0 {
		return err
	}
	var now ledger.Experiment
	if _, _, e := c.node.View(c.r.Context(), consensus.Leader, func(st *ledger.State) { now, _ = st.ByID(id) }); e != nil || now.Version == version {
		return err
	}
	e := fault(err)
	e.Status = http.StatusPreconditionFailed
	e.Next = "read it again, then decide"
	return e
}

// maxCauses limits how many replicas are named that cannot work for an experiment.
const maxCauses = 3

// refusals returns which replicas cannot work for an experiment, and why, for the end of its message; "" if there are none.
func refusals(e *ledger.Experiment, replicas []idleReplica) string {
	uid := e.ID.String()
	var out []string
	more := 0
	for _, h := range replicas {
		why, refuses := h.reasons[uid]
		if kept := cmp.Or(h.badCard, h.avoids[e.ID]); kept != "" {
			why, refuses = kept, h.bound == "" || h.bound == e.Name
		}
		switch {
		case !refuses:
		case len(out) == maxCauses:
			more++
		default:
			out = append(out, fmt.Sprintf("%s cannot: %s", h.id, withRemedy(h.id, why)))
		}
	}
	if more > 0 {
		out = append(out, fmt.Sprintf("and %d more", more))
	}
	if len(out) == 0 {
		return ""
	}
	return "; " + strings.Join(out, "; ")
}

// parseFault matches a line of an [experiment.Error] about the text that a replica was offered, and captures what is wrong.
var parseFault = lazyregexp.New(`experiment\.yaml:\d+:\d+: (.*)`)

// withRemedy returns the reason for which a replica refuses an experiment. The coordinators have parsed the same text, so a replica that
// cannot is too old for it, which it does not know itself.
func withRemedy(id, why string) string {
	fault := parseFault.FindStringSubmatch(why)
	if fault == nil {
		return why
	}
	return fmt.Sprintf("upgrade replica %s to the version of the coordinators, since its own cannot read the experiment: %s", id, fault[1])
}

// withoutRefusals removes the part that refusals has added to a message.
func withoutRefusals(message string) string {
	before, _, refused := strings.Cut(message, " cannot: ")
	if at := strings.LastIndex(before, "; "); refused && at >= 0 {
		return message[:at]
	}
	return message
}

// explain shows which replicas cannot work for an experiment, in its events and in its message.
func (l *leadership) explain(ctx context.Context, e *ledger.Experiment, replicas []idleReplica) error {
	if e.Phase.Final() {
		return nil
	}
	uid := e.ID.String()
	for _, h := range replicas {
		why, refuses := h.reasons[uid]
		if !refuses || h.badCard != "" || l.told[h.id+uid] == why {
			continue
		}
		if _, err := l.note(ctx, e, "unfit", fmt.Sprintf("replica %s cannot work for it: %s", h.id, withRemedy(h.id, why))); err != nil {
			return err
		}
		l.told[h.id+uid] = why
	}
	message := ledger.Clip(withoutRefusals(e.Message) + refusals(e, replicas))
	if e.Phase != ledger.Waiting || len(e.Replicas) >= int(max(1, e.Min)) || e.Message == message {
		return nil
	}
	return l.phase(ctx, e, ledger.Waiting, message)
}
