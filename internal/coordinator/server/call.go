package server

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// call is a request in progress.
type call struct {
	*Server
	route *route
	w     http.ResponseWriter
	r     *http.Request
	token ledger.Token // of the client; zero on open routes
	// process is set if the client showed a replica's credential, nil if it showed a token.
	process *process
	refused error    // why the ID token of a person is refused; nil otherwise
	revoked bool     // the client showed the credential of a token that this coordinator does not have
	valid   validity // of the secret that the client showed

	deed   deed // for the audit log, filled in by the handler
	silent bool // no line in the audit log: another coordinator has answered, or nothing has changed

	index uint64 // log index of the state that was read
	age   time.Duration
}

// do checks the client, and answers the request or forwards it to the coordinator that must answer.
func (c *call) do() (any, error) {
	consistency, err := c.consistency()
	if err != nil {
		return nil, err
	}
	if err := c.checkProof(); err != nil {
		return nil, err
	}
	away := c.route.where == onLeader || c.route.where == byWish && consistency != consensus.Stale
	if leader, _ := c.node.Leader(); leader != "" {
		c.began.Store(true)
	}
	away = away && !c.node.Leads()
	if c.route.scope != open {
		err := c.authenticate(!away)
		if _, stale := errors.AsType[staleError](err); stale && !c.route.local {
			return c.passOn()
		}
		if err == nil {
			err = c.authorize()
		}
		// A follower may not know a new token yet, but the leader does.
		if err != nil && !(away && errors.Is(err, errUnknownToken)) {
			return nil, err
		}
	}
	if away {
		return c.passOn()
	}
	if c.route.scope != open {
		c.guard()
	}
	if c.needsOwner() { // before the body is read; the handler's own look-up checks again, since the name may have passed to another experiment
		if _, err := c.experimentOfPath(); err != nil {
			return nil, err
		}
	}
	c.traded()
	out, err := c.route.do(c)
	if blobs.IsDiskFault(err) && c.r.Method == http.MethodGet && !c.node.Leads() { // it lacks a blob, and cannot store a copy
		return c.passOn()
	}
	return out, err
}

// passOn forwards the request to the leader. A request is forwarded only once.
func (c *call) passOn() (any, error) {
	if !c.route.stream {
		c.r.Body = http.MaxBytesReader(c.w, c.r.Body, maxBody)
	}
	err := c.node.Forward(c.w, c.r)
	var large *http.MaxBytesError
	var dial *net.OpError
	switch {
	case err == nil:
		c.silent = true
		return handled{}, nil
	case errors.Is(err, consensus.ErrNotLeader):
		return nil, err
	case errors.As(err, &large):
		return nil, bodyError(large)
	case c.r.Method == http.MethodGet, errors.As(err, &dial) && dial.Op == "dial":
		return nil, api.Errorf(api.Unavailable, "%v", err)
	}
	return nil, fmt.Errorf("%w: %w", consensus.ErrUncertain, err)
}

func (c *call) consistency() (consensus.Consistency, error) {
	switch word := c.r.URL.Query().Get("consistency"); word {
	case "", api.Leader:
		return consensus.Leader, nil
	case api.Linearizable:
		return consensus.Linearizable, nil
	case api.Stale:
		return consensus.Stale, nil
	default:
		return 0, api.Errorf(api.Invalid, "consistency: %q, want %s, %s or %s", word, api.Stale, api.Leader, api.Linearizable)
	}
}

// view reads the state with the consistency that the client has requested.
func (c *call) view(see func(*ledger.State)) error {
	how := consensus.Stale
	if c.route.where != here {
		var err error
		if how, err = c.consistency(); err != nil {
			return err
		}
		if how == consensus.Stale && c.route.where == onLeader {
			how = consensus.Leader
		}
	}
	var err error
	c.index, c.age, err = c.node.View(c.r.Context(), how, see)
	return err
}

// experimentOfPath returns the experiment that the path names, unless the request would change it and [call.checkOwner] refuses that.
func (c *call) experimentOfPath() (ledger.Experiment, error) {
	name := c.r.PathValue("name")
	var e ledger.Experiment
	var found bool
	if err := c.view(func(st *ledger.State) { e, found = st.Experiment(name) }); err != nil {
		return e, err
	}
	if !found {
		return e, &api.Error{Code: api.NotFound, Message: fmt.Sprintf("no experiment %q", name), Next: "coordinator get experiments lists them"}
	}
	return e, c.checkOwner(e)
}

// list returns items in the form of a list for clients.
func list[T any](c *call, kind string, items []T) api.List[T] {
	if items == nil {
		items = []T{}
	}
	return api.List[T]{Meta: api.Kind(kind + "List"), Index: c.index, AgeSeconds: c.age.Seconds(), Items: items}
}

// number returns a number from the query, or the default if the query has none.
func (c *call) number(name string, otherwise int64) (int64, error) {
	text := c.r.URL.Query().Get(name)
	if text == "" {
		return otherwise, nil
	}
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return 0, api.Errorf(api.Invalid, "%s: %q, want a whole number", name, text)
	}
	return n, nil
}

// bearer returns the secret from the request.
func (c *call) bearer() string {
	if c.r.Header.Get("Authorization") == "" && c.people.Provider != nil {
		return fromPage(c.r)
	}
	scheme, secret, _ := strings.Cut(c.r.Header.Get("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		return ""
	}
	return strings.TrimSpace(secret)
}
