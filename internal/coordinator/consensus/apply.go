package consensus

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// Errors of a node.
var (
	// ErrUncertain means that it is unknown whether a command was or will be committed. It is safe to apply a command of the ledger again.
	ErrUncertain = errors.New("uncertain whether it was committed")
	// ErrLeadershipLost is an ErrUncertain: this node is no longer the leader.
	ErrLeadershipLost = fmt.Errorf("leadership lost: %w", ErrUncertain)
	// ErrNotLeader is what a [NotLeaderError] unwraps to: nothing was changed.
	ErrNotLeader = errors.New("not the leader")
	// ErrTransfer means that the node is transferring its leadership: nothing was changed, and the same node may be asked again.
	ErrTransfer = errors.New("leadership is being handed over")
	// ErrCorrupt means that a file on the disk is damaged. The message names it.
	ErrCorrupt = errors.New("damaged")
)

// NotLeaderError names the leader, as far as the node knows it. It wraps ErrNotLeader.
type NotLeaderError struct {
	Leader string // "" if there is none
	Peer   string // address of its peer port
}

func (e *NotLeaderError) Error() string {
	if e.Leader == "" {
		return ErrNotLeader.Error() + ", and there is none at the moment"
	}
	return fmt.Sprintf("%v: that is %s (%s)", ErrNotLeader, e.Leader, e.Peer)
}

func (e *NotLeaderError) Unwrap() error { return ErrNotLeader }

func (n *Node) notLeader() error {
	name, peer := n.Leader()
	return &NotLeaderError{Leader: name, Peer: peer}
}

// maxPlain is the largest size in bytes of entries whose size users control. Entries with the blobs of a large cut, or with the holders of
// many shards, may be larger.
const maxPlain = 64 << 10

// plain reports whether maxPlain applies to a command.
func plain(command ledger.Command) bool {
	_, holders := command.(ledger.GenerationOpen)
	return !holders && len(ledger.Names(command)) == 0
}

// asker is the context key for the name of the token that requested a command.
type asker struct{}

// By returns a context that adds the name of a token to its commands. Users see this name in the events.
func By(ctx context.Context, token string) context.Context {
	return context.WithValue(ctx, asker{}, token)
}

// Apply commits a command for an experiment, or for the cluster if exp is zero. It returns the outcome when the command is applied on this
// node. Outcome.Err is the ledger's answer; the returned error means that there is no outcome. Nothing was changed after a
// [*NotLeaderError], after [ErrTransfer], and after the ledger's ErrUnsupported, which means that some coordinators do not support the
// command yet. After [ErrUncertain] it is unknown whether something was changed.
func (n *Node) Apply(ctx context.Context, exp ledger.ID, command ledger.Command) (ledger.Outcome, error) {
	fail := func(err error) (ledger.Outcome, error) { return ledger.Outcome{}, err } // without the command's type, since users read it
	entry := ledger.Entry{Exp: exp, At: time.Now(), Command: command}
	var level uint32
	n.fsm.view(func(s *ledger.State) {
		if level = s.Feature(); s.Attributes() {
			entry.By, _ = ctx.Value(asker{}).(string)
		}
	})
	data, err := ledger.Encode(entry)
	if err != nil {
		return fail(err)
	}
	if plain(command) && len(data) > maxPlain {
		return fail(fmt.Errorf("%w: %d bytes, want at most %d", ledger.ErrInvalid, len(data), maxPlain))
	}
	if need := ledger.Level(command); need > level {
		return fail(fmt.Errorf("%w: it needs feature level %d, and not all coordinators have more than %d: upgrade them", ledger.ErrUnsupported, need, level))
	}
	outcome, err := n.propose(ctx, data)
	if err != nil {
		return fail(err)
	}
	return outcome, nil
}

// propose commits an encoded entry, and returns its outcome when it is applied on this node.
func (n *Node) propose(ctx context.Context, data []byte) (ledger.Outcome, error) {
	if err := ctx.Err(); err != nil {
		return ledger.Outcome{}, context.Cause(ctx)
	}
	var wait time.Duration // maximum time until raft accepts the command; 0: no limit
	if deadline, ok := ctx.Deadline(); ok {
		wait = max(time.Until(deadline), time.Nanosecond)
	}
	begin := time.Now()
	future := n.raft.Apply(data, wait)
	if err := n.await(ctx, future); err != nil {
		return ledger.Outcome{}, err
	}
	n.stats.applied(time.Since(begin))
	return future.Response().(ledger.Outcome), nil
}

// await waits for raft's answer to a request.
func (n *Node) await(ctx context.Context, future raft.Future) error {
	n.mu.Lock()
	if n.ctx.Err() != nil {
		n.mu.Unlock()
		return fmt.Errorf("%w: %w", ErrUncertain, ErrClosed)
	}
	n.waiting.Add(1) // raft must answer before it is stopped: after that it may never answer
	n.mu.Unlock()
	done := make(chan error, 1)
	go func() {
		defer n.waiting.Done()
		done <- future.Error()
	}()
	var err error
	select {
	case err = <-done:
	case <-ctx.Done():
		return fmt.Errorf("%w: %w", ErrUncertain, context.Cause(ctx))
	}
	return n.meaning(err)
}

// meaning converts an error of raft to one of this package.
func (n *Node) meaning(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, raft.ErrNotLeader):
		return n.notLeader()
	case errors.Is(err, raft.ErrLeadershipTransferInProgress):
		return ErrTransfer
	case errors.Is(err, raft.ErrEnqueueTimeout): // nothing was changed
		return context.DeadlineExceeded
	case errors.Is(err, raft.ErrLeadershipLost):
		return ErrLeadershipLost
	}
	return fmt.Errorf("%w: %w", ErrUncertain, err)
}

// Consistency is how recent the state for a read must be.
type Consistency int

// The values of Consistency.
const (
	// Stale reads the state of this node, which may be old.
	Stale Consistency = iota
	// Leader reads on the leader without asking the other nodes. If the leader was paused for longer than the difference between heartbeat
	// and lease, the state may miss changes that another leader has accepted in the meantime.
	Leader
	// Linearizable reads on the leader after a quorum has confirmed it: the state contains everything that was acknowledged before.
	Linearizable
)

// View calls read with the state. read must not keep or change it; no entry is applied during the call. View returns the index of the last
// entry in the state, and the minimum time since the last contact with the leader. On a follower only Stale works; the other values return
// a [*NotLeaderError].
func (n *Node) View(ctx context.Context, c Consistency, read func(*ledger.State)) (index uint64, age time.Duration, err error) {
	if n.cfg.hooks.readView != nil {
		c = n.cfg.hooks.readView(c)
	}
	switch c {
	case Stale:
		if n.raft.State() != raft.Leader {
			if heard := n.raft.LastContact(); !heard.IsZero() {
				age = time.Since(heard)
			} else {
				age = time.Since(n.opened)
			}
		}
	case Leader:
		if _, err := n.currentTerm(ctx); err != nil {
			return 0, 0, fmt.Errorf("read: %w", err)
		}
	case Linearizable:
		if err := n.catchUp(ctx); err != nil {
			return 0, 0, fmt.Errorf("read: %w", err)
		}
	default:
		return 0, 0, fmt.Errorf("read: consistency %d, want one of the constants", c)
	}
	return n.fsm.view(read), age, nil
}

// catchUp waits until all entries are applied that were committed at the time of the call.
func (n *Node) catchUp(ctx context.Context) error {
	for {
		r, err := n.currentTerm(ctx)
		if err != nil {
			return err
		}
		// An entry of this term is committed, see leaderTerm, so the commit index includes everything that earlier leaders acknowledged.
		commit := n.raft.CommitIndex()
		if err := n.await(ctx, n.raft.VerifyLeader()); err != nil {
			if errors.Is(err, ErrUncertain) && ctx.Err() == nil {
				err = n.notLeader()
			}
			return err
		}
		if n.raft.CurrentTerm() != r.term {
			continue // the leadership was lost and won again in the meantime
		}
		return n.waitApplied(ctx, commit)
	}
}

// waitApplied waits until the entry is applied on this node.
func (n *Node) waitApplied(ctx context.Context, index uint64) error {
	for {
		applied, changed := n.fsm.applied()
		if applied >= index {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-n.ctx.Done():
			return context.Cause(n.ctx)
		}
	}
}

// Changed returns a channel that is closed when the next entry is applied on this node.
func (n *Node) Changed() <-chan struct{} {
	_, changed := n.fsm.applied()
	return changed
}
