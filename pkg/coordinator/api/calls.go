package api

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
)

// path escapes the segments and joins them to a path below /v1.
func path(segments ...string) string {
	p := "/v1"
	for _, s := range segments {
		p += "/" + url.PathEscape(s)
	}
	return p
}

// Submit creates an experiment. It retries until ctx ends, but never creates more than one.
func (c *Client) Submit(ctx context.Context, s Submit) (Experiment, error) {
	if s.UID == "" {
		var id [16]byte
		rand.Read(id[:])
		s.UID = hex.EncodeToString(id[:])
	}
	return call[Experiment](ctx, c, request{method: http.MethodPost, path: path("experiments"), twice: true}, s)
}

// Experiments returns all experiments that the token may see, oldest first.
func (c *Client) Experiments(ctx context.Context) (List[Experiment], error) {
	return read[List[Experiment]](ctx, c, path("experiments"))
}

// Experiment returns one experiment, with its YAML.
func (c *Client) Experiment(ctx context.Context, name string) (Experiment, error) {
	return read[Experiment](ctx, c, path("experiments", name))
}

// Patch changes the settings of an experiment that users can change. If the experiment has another version than the given one (0: any), the
// error is a Conflict.
func (c *Client) Patch(ctx context.Context, name string, p Patch, version uint64) (Experiment, error) {
	return call[Experiment](ctx, c, versioned(http.MethodPatch, name, version), p)
}

// Delete deletes an experiment in a final phase, with its cuts.
func (c *Client) Delete(ctx context.Context, name string, version uint64) error {
	_, err := call[struct{}](ctx, c, versioned(http.MethodDelete, name, version), nil)
	return err
}

func versioned(method, name string, version uint64) request {
	r := request{method: method, path: path("experiments", name), twice: version == 0 && method == http.MethodPatch}
	if version != 0 {
		r.header = http.Header{"If-Match": {strconv.Quote(strconv.FormatUint(version, 10))}}
	}
	return r
}

// Replicas returns the replicas that have a lease, sorted by name.
func (c *Client) Replicas(ctx context.Context, name string) (List[Replica], error) {
	return read[List[Replica]](ctx, c, path("experiments", name, "replicas"))
}

// Shards returns all shards of an experiment, with the replicas that hold them.
func (c *Client) Shards(ctx context.Context, name string) (List[Shard], error) {
	return read[List[Shard]](ctx, c, path("experiments", name, "shards"))
}

// Ladder returns the ladder in the state that the leader last received.
func (c *Client) Ladder(ctx context.Context, name string) (Ladder, error) {
	return read[Ladder](ctx, c, path("experiments", name, "ladder"))
}

// Buffer returns the replay buffer of the last cut.
func (c *Client) Buffer(ctx context.Context, name string) (Buffer, error) {
	return read[Buffer](ctx, c, path("experiments", name, "buffer"))
}

// Events returns the last events of an experiment, oldest first.
func (c *Client) Events(ctx context.Context, name string) (List[Event], error) {
	return read[List[Event]](ctx, c, path("experiments", name, "events"))
}

// Drain asks a replica to leave when its shards have moved to others.
func (c *Client) Drain(ctx context.Context, name, replica string) error {
	return c.replica(ctx, name, replica, "drain")
}

// Takeover ends the lease of a replica, so that another process with the same id can replace it immediately.
func (c *Client) Takeover(ctx context.Context, name, replica string) error {
	return c.replica(ctx, name, replica, "takeover")
}

func (c *Client) replica(ctx context.Context, name, replica, what string) error {
	_, err := call[struct{}](ctx, c, request{method: http.MethodPost, path: path("experiments", name, "replicas", replica, what)}, nil)
	return err
}

// Cuts returns the kept cuts, oldest first, and then a refused one, if there is one.
func (c *Client) Cuts(ctx context.Context, name string) (List[Cut], error) {
	return read[List[Cut]](ctx, c, path("experiments", name, "cuts"))
}

// Cut returns the cut of a step, with the contents of its manifest.
func (c *Client) Cut(ctx context.Context, name string, step uint64) (Cut, error) {
	return read[Cut](ctx, c, path("experiments", name, "cuts", strconv.FormatUint(step, 10)))
}

// LastCut returns the newest cut, with the contents of its manifest.
func (c *Client) LastCut(ctx context.Context, name string) (Cut, error) {
	return read[Cut](ctx, c, path("experiments", name, "cuts", "last"))
}

// ReplaceCut makes a cut the last one, see [ReplaceCut]. The experiment must be paused. If it has another version than the given one (0:
// any), the error is a Conflict. It retries until ctx ends, but never replaces the cut twice.
func (c *Client) ReplaceCut(ctx context.Context, name string, step uint64, r ReplaceCut, version uint64) (Cut, error) {
	to := versioned(http.MethodPost, name, version)
	to.path, to.twice = path("experiments", name, "cuts", strconv.FormatUint(step, 10)), true
	return call[Cut](ctx, c, to, r)
}

// DeleteCut deletes the cut of a step that is [Cut.Kept]. If the experiment has another version than the given one (0: any), the error is a
// Conflict.
func (c *Client) DeleteCut(ctx context.Context, name string, step, version uint64) error {
	to := versioned(http.MethodDelete, name, version)
	to.path = path("experiments", name, "cuts", strconv.FormatUint(step, 10))
	_, err := call[struct{}](ctx, c, to, nil)
	return err
}

// PutLadder gives a paused experiment another ladder, see [PutLadder]. If the experiment has another version than the given one (0: any),
// the error is a Conflict. It retries until ctx ends, but never replaces the ladder twice.
func (c *Client) PutLadder(ctx context.Context, name string, l PutLadder, version uint64) (Experiment, error) {
	r := versioned(http.MethodPut, name, version)
	r.path, r.twice = path("experiments", name, "ladder"), true
	return call[Experiment](ctx, c, r, l)
}

// Members returns the coordinators, sorted by name.
func (c *Client) Members(ctx context.Context) (List[Member], error) {
	return read[List[Member]](ctx, c, path("members"))
}

// RemoveMember removes a coordinator from the quorum.
func (c *Client) RemoveMember(ctx context.Context, name string) error {
	_, err := call[struct{}](ctx, c, request{method: http.MethodDelete, path: path("members", name)}, nil)
	return err
}

// Promote makes a non-voter a voter, even if it has not received the whole log.
func (c *Client) Promote(ctx context.Context, name string) error {
	return c.member(ctx, name, "promote")
}

// Lead hands the leadership to a member.
func (c *Client) Lead(ctx context.Context, name string) error { return c.member(ctx, name, "lead") }

func (c *Client) member(ctx context.Context, name, what string) error {
	_, err := call[struct{}](ctx, c, request{method: http.MethodPost, path: path("members", name, what), twice: true}, nil)
	return err
}

// Tokens returns all tokens without their secrets, sorted by name.
func (c *Client) Tokens(ctx context.Context) (List[Token], error) {
	return read[List[Token]](ctx, c, path("tokens"))
}

// CreateToken creates a token. Only this answer contains its secret.
func (c *Client) CreateToken(ctx context.Context, t CreateToken) (NewToken, error) {
	return call[NewToken](ctx, c, request{method: http.MethodPost, path: path("tokens")}, t)
}

// RevokeToken deletes a token.
func (c *Client) RevokeToken(ctx context.Context, name string) error {
	_, err := call[struct{}](ctx, c, request{method: http.MethodDelete, path: path("tokens", name)}, nil)
	return err
}

// SignOut ends all sessions of a person. It succeeds even if there are none.
func (c *Client) SignOut(ctx context.Context, person string) error {
	_, err := call[struct{}](ctx, c, request{method: http.MethodDelete, path: path("people", person, "sessions")}, nil)
	return err
}

// Bootstrap returns the first token with the scope admin. The client must have the token that the first leader wrote to its data directory,
// or be the user who started the coordinator, on its machine, or have the coordinators' authority with its key as the first certificate of
// Config.TLS. It works until the new token is used; each call returns a new secret, and the earlier ones stop working.
func (c *Client) Bootstrap(ctx context.Context) (NewToken, error) {
	return call[NewToken](ctx, c, request{method: http.MethodPost, path: path("tokens", "bootstrap"), twice: true, proves: true}, nil)
}

// Session returns who the client is for the coordinators.
func (c *Client) Session(ctx context.Context) (Session, error) {
	return read[Session](ctx, c, path("session"))
}

// BeginSession exchanges the code of a person who has signed in for a session.
func (c *Client) BeginSession(ctx context.Context, code SessionCode) (NewSession, error) {
	return call[NewSession](ctx, c, request{method: http.MethodPost, path: path("session"), twice: true}, code)
}

// Quotas returns all quotas, sorted by owner.
func (c *Client) Quotas(ctx context.Context) (List[Quota], error) {
	return read[List[Quota]](ctx, c, path("quotas"))
}

// Quota returns the quota of an owner and what the owner uses now. Without a quota, the answer has no limits.
func (c *Client) Quota(ctx context.Context, owner string) (Quota, error) {
	return read[Quota](ctx, c, path("quotas", owner))
}

// PutQuota sets the quota of an owner.
func (c *Client) PutQuota(ctx context.Context, owner string, q PutQuota) (Quota, error) {
	return call[Quota](ctx, c, request{method: http.MethodPut, path: path("quotas", owner), twice: true}, q)
}

// Ask waits up to 20 seconds for work; false means that there is no work yet. The coordinators return a credential in exchange for the
// token. From then on the client uses the credential, so that each process counts as one use of the token.
func (c *Client) Ask(ctx context.Context, a Ask) (Assignment, bool, error) {
	r := request{method: http.MethodPost, path: path("pool", "ask"), twice: true}
	before := c.credential.Load()
	out, err := call[Assignment](ctx, c.AsReplica(), r, a)
	var e *Error
	if errors.As(err, &e) && e.Code == Unauthorized && before != nil { // the credential is too old
		fresh := *c
		fresh.exchanged = false
		out, err = call[Assignment](ctx, &fresh, r, a)
	}
	return out, out.Kind != "", err
}

// Renew renews the credential that Ask received, while a replica works.
func (c *Client) Renew(ctx context.Context, id string, incarnation uint64) error {
	return c.AsReplica().Prepare(ctx, Preparing{ID: id, Incarnation: incarnation})
}

// Prepare reports what a replica is doing before it can start its work.
func (c *Client) Prepare(ctx context.Context, p Preparing) error {
	_, err := call[struct{}](ctx, c, request{method: http.MethodPost, path: path("pool", "preparing"), twice: true}, p)
	return err
}

// Pool returns the replicas that the scheduler knows, sorted by id.
func (c *Client) Pool(ctx context.Context) (List[PoolReplica], error) {
	return read[List[PoolReplica]](ctx, c, path("pool"))
}

// Build returns the version of the coordinator that answers.
func (c *Client) Build(ctx context.Context) (Build, error) {
	return call[Build](ctx, c, request{method: http.MethodGet, path: "/version", twice: true}, nil)
}

// Wait watches an experiment until done returns true, and returns its state at that time. After a deletion the error is NotFound.
func (c *Client) Wait(ctx context.Context, name string, wanted func(Experiment) bool) (Experiment, error) {
	exp, err := c.Experiment(ctx, name)
	if err != nil || wanted(exp) {
		return exp, err
	}
	for change, err := range c.WatchExperiment(ctx, name, exp.Version) {
		switch {
		case err != nil:
			return exp, err
		case change.Kind == KindInventory:
			inv, err := change.Inventory()
			if err != nil {
				return exp, err
			}
			if len(inv.Experiments) == 0 || inv.Experiments[0].UID != exp.UID {
				return exp, Errorf(NotFound, "experiment %s: it was deleted", name)
			}
		case change.Kind == KindExperiment && change.Deleted:
			return exp, Errorf(NotFound, "experiment %s: it was deleted", name)
		case change.Kind == KindExperiment:
			if exp, err = change.Experiment(); err != nil || wanted(exp) {
				return exp, err
			}
		}
	}
	if err := context.Cause(ctx); err != nil {
		return exp, fmt.Errorf("api: wait for %s: %w", name, err)
	}
	return exp, Errorf(NotFound, "experiment %s: nothing more will be told of it", name) // the stream has ended
}
