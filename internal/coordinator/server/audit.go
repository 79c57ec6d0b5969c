package server

import (
	"encoding/json"
	"net"
	"net/http"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
)

// deed is an audit entry, one line of the audit log: a change, or a request that was refused. The coordinator that handles the request writes the line. That
// is usually the leader, so read the logs of all coordinators together; each line is in one of them.
type deed struct {
	Time        time.Time `json:"time"`
	Action      string    `json:"action"`           // such as experiment.cancel, see routes
	Object      string    `json:"object,omitempty"` // name of the experiment, token, owner or coordinator
	By          string    `json:"by"`               // name of the token; "" for the coordinators themselves, and for the client that exchanges the first token
	From        string    `json:"from,omitempty"`   // address of the client
	Outcome     string    `json:"outcome"`          // done, or the code of the error
	Error       string    `json:"error,omitempty"`
	Details     any       `json:"details,omitempty"` // what the client asked for
	Coordinator string    `json:"coordinator"`
	Subject     string    `json:"sub,omitempty"` // the identity provider's id of the person in By, since two people can have one name
}

// tell writes a line to the audit log.
func (s *Server) tell(d deed) {
	if s.audit == nil || d.Action == "" {
		return
	}
	d.Time, d.Coordinator = s.now().UTC(), s.name
	line, err := json.Marshal(d)
	if err == nil {
		s.telling.Lock()
		_, err = s.audit.Write(append(line, '\n')) // in one call, so that lines of several processes do not mix
		s.telling.Unlock()
	}
	if err != nil {
		s.log.Error("a line of the audit log is lost", "action", d.Action, "object", d.Object, "by", d.By, "error", err)
	}
}

// account writes the result of a request to the audit log. It leaves out clients without a valid token, since they could fill the log.
func (c *call) account(err error) {
	if c.route.audit == "" || c.silent || c.token.Name == "" && c.route.scope != open {
		return
	}
	d := c.deed
	if d.Action == "" {
		d.Action = c.route.audit
	}
	for _, part := range []string{"name", "token", "owner", "member", "person"} {
		if d.Object == "" {
			d.Object = c.r.PathValue(part)
		}
	}
	d.By, d.From, d.Outcome = c.token.Name, clientOf(c.r), "done"
	if err != nil {
		e := fault(err)
		d.Outcome, d.Error = string(e.Code), e.Message
	}
	c.tell(d)
}

// clientOf returns the address of the client, also for a request that another coordinator has forwarded.
func clientOf(r *http.Request) string {
	if r.Header.Get(consensus.ForwardedBy) != "" {
		return r.Header.Get("X-Forwarded-For")
	}
	host, _, err := net.SplitHostPort(r.RemoteAddr)
	if err != nil {
		return r.RemoteAddr
	}
	return host
}
