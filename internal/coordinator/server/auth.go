package server

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"math"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// errUnknownToken is the error for a token that this coordinator does not know.
var errUnknownToken = &api.Error{Code: api.Unauthorized, Message: messages.UnknownToken, Next: "name another with --token-file, or ask an admin for a new one (`coordinator token create`)"}

// errRevokedCredential makes a working replica end. It differs from errUnknownToken, which a wrong clock can cause too.
var errRevokedCredential = &api.Error{Code: api.Forbidden, Message: "the token with which this replica joined has been revoked", Next: "start it again with another"}

// authenticate finds the sender of a request, and counts the request against the sender's rate limit. answersHere means that the request
// will not be forwarded to the leader; then the error is a [staleError] if this coordinator may have missed a revocation.
func (c *call) authenticate(answersHere bool) error {
	secret := c.bearer()
	token, known := c.lookUp(secret)
	mayBeStale := answersHere && !c.node.Leads()
	if !known && secret != "" && mayBeStale {
		token, known = c.awaitToken(secret)
	}
	if !known {
		if err := c.take(c.address()); err != nil {
			return err
		}
		if secret == "" {
			return &api.Error{Code: api.Unauthorized, Message: messages.NoToken, Next: messages.SendToken}
		}
		if c.refused != nil {
			return c.refused
		}
		if mayBeStale && !c.leaderRefuses(secret) {
			return staleError{c.name}.Unwrap() // not forwarded, since the leader has been asked
		}
		if c.revoked && answersHere && c.route.path == preparingPath {
			return errRevokedCredential
		}
		return errUnknownToken
	}
	c.token = token
	if who, ok := c.r.Context().Value(whoKey{}).(*string); ok {
		*who = token.Name
	}
	if err := c.take("token " + token.Name); err != nil || !answersHere {
		return err
	}
	return c.recheck()
}

// address returns the name under which requests without a token are counted.
func (c *call) address() string {
	host, _, _ := net.SplitHostPort(c.r.RemoteAddr)
	return "address " + host
}

// newTokenWait is how long a follower waits for a token that it does not know yet, since the token may be new.
const newTokenWait = 300 * time.Millisecond

// awaitToken waits for a token until that time is over.
func (c *call) awaitToken(secret string) (ledger.Token, bool) {
	late := time.After(newTokenWait)
	for {
		changed := c.node.Changed()
		if token, known := c.lookUp(secret); known {
			return token, true
		}
		select {
		case <-changed:
		case <-late:
			return ledger.Token{}, false
		case <-c.r.Context().Done():
			return ledger.Token{}, false
		}
	}
}

// leaderCheckTimeout is how long a follower waits for the leader's answer about a token.
const leaderCheckTimeout = 2 * time.Second

// leaderRefuses reports whether the leader answers that it does not know a token either. Only that makes the token invalid. A follower
// cannot tell whether its state is current: after a restart or a partition, hashicorp/raft sends it heartbeats at once, but entries only
// after a backoff of up to 10 s.
func (c *call) leaderRefuses(secret string) bool {
	ctx, cancel := context.WithTimeout(c.r.Context(), leaderCheckTimeout)
	defer cancel()
	answer, err := c.askLeader(ctx, "/v1/session", http.Header{"Authorization": {"Bearer " + secret}})
	return err == nil && answer.status == http.StatusUnauthorized
}

// take counts one request against the rate limit of a sender. A forwarded request was already counted where it arrived.
func (c *call) take(who string) error {
	if c.r.Header.Get(consensus.ForwardedBy) != "" {
		return nil
	}
	wait, ok := c.rates.take(who)
	if ok {
		return nil
	}
	c.w.Header().Set("Retry-After", strconv.Itoa(int(math.Ceil(wait.Seconds()))))
	return &api.Error{Code: api.Unavailable, Status: http.StatusTooManyRequests,
		Message: fmt.Sprintf("more than %d requests a second from %s", ratePerSec, who), Next: "try again later"}
}

// lookUp finds the token that belongs to a secret, and sets c.valid. It takes equally long for all wrong secrets, so that time reveals nothing.
func (c *call) lookUp(secret string) (found ledger.Token, ok bool) {
	if secret == "" {
		return found, false
	}
	var tokens []ledger.Token
	var cluster [32]byte
	_, _, _ = c.node.View(c.r.Context(), consensus.Stale, func(st *ledger.State) {
		tokens = st.Tokens()
		_, cluster, _ = st.Cluster()
	})
	if p, ok := credential(cluster, secret, c.now()); ok {
		i := slices.IndexFunc(tokens, func(t ledger.Token) bool { return markOf(t) == p.token })
		if c.revoked = i < 0; c.revoked {
			return found, false
		}
		joined := tokens[i] // it may have expired: a replica works for longer than a join token is valid
		c.process = &p
		c.valid = func(st *ledger.State, now time.Time) bool {
			_, current := credential(cluster, secret, now)
			return current && hasToken(st, joined)
		}
		return ledger.Token{Name: p.name(), Scope: ledger.Join, Experiments: p.experiments}, true
	}
	if who, ok, err := c.person(cluster, secret); ok || err != nil {
		c.refused, c.deed.Subject = err, who.Subject
		c.valid = func(st *ledger.State, now time.Time) bool {
			return now.Before(who.Until) && !who.Begun.Before(st.SignedOut(who.Name))
		}
		return c.tokenOfPerson(who, secret), ok
	}
	hash := sha256.Sum256([]byte(secret))
	for _, t := range tokens {
		if subtle.ConstantTimeCompare(t.Hash[:], hash[:]) == 1 && !expired(t, c.now()) {
			found, ok = t, true
		}
	}
	c.valid = func(st *ledger.State, now time.Time) bool { return hasToken(st, found) && !expired(found, now) }
	return found, ok
}

// authorize checks that the token allows this operation.
func (c *call) authorize() error {
	need, has := c.route.scope, c.token.Scope
	allowed := has >= need && has != ledger.Join || has == ledger.Join && c.route.replicas
	if need == ledger.Join {
		allowed = has == ledger.Join || has == ledger.Admin
	}
	if !allowed {
		return &api.Error{Code: api.Forbidden, Message: fmt.Sprintf("token %s has the scope %s, want %s", c.token.Name, has, need)}
	}
	if strings.Contains(c.route.path, "{name}") {
		return c.mayTouch(c.r.PathValue("name"))
	}
	if need == ledger.Admin && c.token.Experiments != "" {
		return &api.Error{Code: api.Forbidden, Message: fmt.Sprintf("token %s is only for the experiments %s", c.token.Name, c.token.Experiments)}
	}
	return nil
}

// may reports whether the token is valid for an experiment of this name.
func (c *call) may(name string) bool {
	prefix, open := strings.CutSuffix(c.token.Experiments, "*")
	return c.token.Experiments == "" || name == prefix || open && strings.HasPrefix(name, prefix)
}

func (c *call) mayTouch(name string) error {
	if c.may(name) {
		return nil
	}
	return &api.Error{Code: api.Forbidden, Message: fmt.Sprintf("token %s is for the experiments %s, not %q", c.token.Name, c.token.Experiments, name)}
}

// needsOwner reports whether only the owner of the experiment in the path may make this request. That is every request that may change it.
func (c *call) needsOwner() bool {
	return c.ownersOnly && c.route.scope == ledger.Operate && c.r.PathValue("name") != "" && c.token.Scope != ledger.Admin
}

// checkOwner refuses a change of another owner's experiment, if [Options.OwnersOnly] is set. The case of an address does not matter.
func (c *call) checkOwner(e ledger.Experiment) error {
	owner := c.owner()
	if !c.needsOwner() || owner == e.Owner || strings.Contains(owner, "@") && strings.EqualFold(owner, e.Owner) {
		return nil
	}
	return &api.Error{Code: api.Forbidden, Message: fmt.Sprintf("experiment %q belongs to %s, not to %s", e.Name, e.Owner, owner), Next: "ask its owner or an admin"}
}

// A replica gets a credential in exchange for a join token, and only the same process can use it. The credential contains the process, the
// token from which it came, and the token's experiments, so that the server need not store it:
//
//	kr.<id>.<incarnation>.<expires, Unix seconds>.<token>.<experiments>.<HMAC-SHA256>
const (
	credentialMark = "kr."
	credentialLife = 24 * time.Hour // renewed with every answer, and by replica.Pool during work; it ends earlier if the token is revoked
)

// process is the process of a replica, from its credential.
type process struct {
	id          string
	incarnation uint64
	token       string // see markOf
	experiments string // as in ledger.Token
}

// maxReplicasOfProcess limits the replicas that one use of a token admits. The largest machines have 16 cards.
const maxReplicasOfProcess = 256

// runs reports whether a replica is the only one of the process, or one of its several.
func (p process) runs(id string, incarnation uint64) bool {
	return p.incarnation == incarnation && (id == p.id || isReplicaOf(id, p.id))
}

// isReplicaOf reports whether an id is that of a process followed by a number, see [api.Ask].
func isReplicaOf(id, process string) bool {
	suffix, found := strings.CutPrefix(id, process+"-")
	number, err := strconv.ParseUint(suffix, 10, 64)
	return found && err == nil && number < maxReplicasOfProcess && suffix == strconv.FormatUint(number, 10)
}

// markOf identifies a token, even among earlier ones of the same name, without revealing its secret.
func markOf(t ledger.Token) string { return hex.EncodeToString(t.Hash[:8]) }

// name returns the name of the process for logs.
func (p process) name() string {
	return fmt.Sprintf("%s%s.%d", credentialMark, hex.EncodeToString([]byte(p.id)), p.incarnation)
}

func newCredential(cluster [32]byte, p process, now time.Time) string {
	text := fmt.Sprintf("%s.%d.%s.%s", p.name(), now.Add(credentialLife).Unix(), p.token, hex.EncodeToString([]byte(p.experiments)))
	return text + "." + sign(cluster, text)
}

func sign(cluster [32]byte, text string) string {
	mac := hmac.New(sha256.New, cluster[:])
	mac.Write([]byte("kelvin replica\x00" + text))
	return hex.EncodeToString(mac.Sum(nil))
}

// credential reads and checks the credential of a process.
func credential(cluster [32]byte, secret string, now time.Time) (p process, ok bool) {
	cut := strings.LastIndexByte(secret, '.')
	if !strings.HasPrefix(secret, credentialMark) || cut < 0 || cluster == [32]byte{} {
		return p, false
	}
	text := secret[:cut]
	fields := strings.Split(text, ".")
	if !hmac.Equal([]byte(sign(cluster, text)), []byte(secret[cut+1:])) || len(fields) != 6 {
		return p, false
	}
	id, err1 := hex.DecodeString(fields[1])
	incarnation, err2 := strconv.ParseUint(fields[2], 10, 64)
	expires, err3 := strconv.ParseInt(fields[3], 10, 64)
	experiments, err4 := hex.DecodeString(fields[5])
	if err := errors.Join(err1, err2, err3, err4); err != nil || now.Unix() >= expires {
		return p, false
	}
	return process{string(id), incarnation, fields[4], string(experiments)}, true
}

// joins counts the uses of join tokens on the leader. It is safe for concurrent use.
type joins struct {
	mu    sync.Mutex
	known map[string]time.Time // when each use by a process was counted
}

// note records a use for as long as the token can be valid.
func (j *joins) note(use string, now time.Time) {
	maps.DeleteFunc(j.known, func(_ string, at time.Time) bool { return now.Sub(at) > joinLife })
	if j.known == nil {
		j.known = map[string]time.Time{}
	}
	j.known[use] = now
}
