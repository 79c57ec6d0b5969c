package consensus

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// FatalError is the reason why a node cannot continue. The process should end with the exit status Code.
type FatalError struct {
	Code int // 1, or 75 if a restart will help
	Err  error
}

func (e *FatalError) Error() string { return e.Err.Error() }

func (e *FatalError) Unwrap() error { return e.Err }

const (
	exitFailed    = 1
	exitTemporary = 75
)

// Fatal returns a channel that receives a [*FatalError] when the node cannot continue: because a write has failed, or because it needs a
// restart to catch up with the log. The program must then end the process.
func (n *Node) Fatal() <-chan error { return n.fatal }

func (n *Node) fail(code int, err error) {
	if files.Crowded(err) {
		code, err = exitTemporary, fmt.Errorf("%w: the disk is fine, raise the limit of open files (ulimit -n, or LimitNOFILE= of systemd)", err)
	}
	n.log.Error("cannot continue", "error", err)
	fatal := &FatalError{Code: code, Err: fmt.Errorf("coordinator %s: %w", n.cfg.Name, err)}
	if n.failed.CompareAndSwap(nil, fatal) {
		n.fatal <- fatal
	}
}

// stop ends the node's part in raft, and then reports why. It changes nothing on the disk.
func (n *Node) stop(code int, why error) {
	n.quiet()
	n.fail(code, errors.Join(why, n.stopRaft().Error()))
}

// maxUnapplied is the largest number of committed entries that a ready node may not have applied yet.
const maxUnapplied = 1000

// followWithin is the number of heartbeat timeouts within which a ready follower has accepted a request to append entries. A leader sends
// several in each.
const followWithin = 5

// Ready returns nil if clients can use this node, otherwise the reason why they should not.
func (n *Node) Ready() error {
	if fatal := n.failed.Load(); fatal != nil {
		return fatal
	}
	leader, _ := n.Leader()
	followed, leaderCommit := n.progress.last()
	applied := n.raft.AppliedIndex()
	behind := max(leaderCommit, n.raft.CommitIndex(), applied) - applied
	missing, disk := n.blobs.Awaited(), n.DiskFault()
	switch {
	case disk != nil && !(n.Leads() && errors.Is(disk, blobs.ErrFull)): // if no other has room, users must be able to delete something here
		return fmt.Errorf("its %w", disk)
	case leader == "":
		return errors.New("no leader is known")
	case leader != n.cfg.Name && time.Since(followed) > followWithin*n.cfg.Heartbeat:
		return fmt.Errorf("the log does not follow that of the leader %s", leader)
	case behind > maxUnapplied:
		return fmt.Errorf("%d entries behind", behind)
	case n.fsm.replaying():
		return errors.New("the log is still being replayed")
	case missing > 0 && disk == nil:
		return fmt.Errorf("%d blobs are still missing", missing)
	}
	return nil
}

// counters counts events since the start of this process.
type counters struct {
	applies, applyNanos, reigns atomic.Uint64
}

func (c *counters) applied(d time.Duration) {
	c.applies.Add(1)
	c.applyNanos.Add(uint64(d))
}

// Stats holds numbers for operators and monitoring.
type Stats struct {
	Term, Commit, Applied, Last uint64        // of raft
	Reigns                      uint64        // how often this node has become the leader
	Applies                     uint64        // commands that were committed through it,
	ApplyTime                   time.Duration // and their total time
	Installs                    uint64        // snapshots that were loaded from a leader or the disk
	Leads                       bool
	Disk                        error // see [Node.DiskFault]
	Blobs                       blobs.Stats
}

// Stats returns the current numbers.
func (n *Node) Stats() Stats {
	return Stats{
		Term: n.raft.CurrentTerm(), Commit: n.raft.CommitIndex(), Applied: n.raft.AppliedIndex(), Last: n.raft.LastIndex(),
		Reigns: n.stats.reigns.Load(), Applies: n.stats.applies.Load(), ApplyTime: time.Duration(n.stats.applyNanos.Load()),
		Installs: n.fsm.restored.Load(), Leads: n.Leads(), Disk: n.DiskFault(), Blobs: n.blobs.Stats(),
	}
}

// newest is the newest level of commands that this program supports.
const newest = 13 // see ledger.CutDelete

// status is the information that a node gives about itself on its peer port.
type status struct {
	Name     string `json:"name"`
	Peer     string `json:"peer"`
	API      string `json:"api"`
	NATS     string `json:"nats"`
	Feature  uint32 `json:"feature"`
	Version  string `json:"version,omitempty"` // version of the program; "" from programs that do not send it
	Cluster  string `json:"cluster"`           // "" while it is unknown
	Empty    bool   `json:"empty"`             // it has no state
	Seen     bool   `json:"seen"`              // it is empty, and has seen that all expected nodes are empty too
	Nonvoter bool   `json:"nonvoter"`          // it is a non-voter and wants to remain one
	Applied  uint64 `json:"applied"`
	Missing  int    `json:"missing"`        // number of missing blobs that it may still receive
	Full     bool   `json:"full"`           // it cannot store
	Disk     string `json:"disk,omitempty"` // why not; "" from programs that do not send it
	Room     int64  `json:"room,omitempty"` // see [blobs.Store.Room]; 0 from programs that do not send it
	// Expires is when its certificate expires; zero without one, and from programs that do not send it.
	Expires time.Time `json:"expires,omitzero"`
	Life    *life     `json:"life,omitempty"`
	// Remembers is what it remembers about the node that asks.
	Remembers *peerMemory `json:"remembers,omitempty"`
}

// request is the request of an empty node to become a member.
type request struct {
	Name string `json:"name"`
	Peer string `json:"peer"`
}

const (
	statusPath = "/peer/status"
	joinPath   = "/peer/join"
	maxBody    = 64 << 10
)

func (n *Node) status() status {
	s := status{
		Name: n.cfg.Name, Peer: n.address, API: n.cfg.API, NATS: n.cfg.NATS, Feature: n.cfg.hooks.feature(), Version: n.cfg.Version, Nonvoter: n.cfg.Nonvoter,
		Empty: n.raft.LastIndex() == 0, Seen: n.seen.Load(), Applied: n.raft.AppliedIndex(), Missing: n.blobs.Awaited(),
		Expires: n.expires(),
	}
	s.Room, _ = n.blobs.Room()
	if fault := n.DiskFault(); fault != nil {
		s.Full, s.Disk = true, fault.Error()
	}
	if n.rollback != nil {
		shown := n.rollback.shown()
		s.Life = &shown
	}
	if n.fsm.replaying() { // the number is still unknown
		s.Missing++
	}
	n.fsm.view(func(state *ledger.State) {
		if id, _, ok := state.Cluster(); ok {
			s.Cluster = id.String()
		}
	})
	return s
}

// statusOf requests the status of another node.
func (n *Node) statusOf(ctx context.Context, address string) (s status, err error) {
	if address == n.address {
		return n.status(), nil
	}
	ctx, cancel := context.WithTimeout(ctx, n.cfg.Heartbeat)
	defer cancel()
	err = n.ask(ctx, http.MethodGet, address, statusPath, nil, &s)
	return s, err
}

var errUnknownPath = errors.New("its program does not know the request")

// ask sends one request to a peer port; answer may be nil.
func (n *Node) ask(ctx context.Context, method, address, path string, body, answer any) error {
	if n.peer == nil {
		return errNoPort
	}
	data, err := json.Marshal(body)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, method, "http://"+address+path, bytes.NewReader(data))
	if err != nil {
		return err
	}
	resp, err := n.peer.client.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	data, err = io.ReadAll(io.LimitReader(resp.Body, maxBody))
	if err != nil {
		return err
	}
	if resp.StatusCode == http.StatusNotFound {
		return fmt.Errorf("%s: %s: %w", address, path, errUnknownPath)
	}
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("%s answers: %s", address, bytes.TrimSpace(data))
	}
	if answer == nil {
		return nil
	}
	return json.Unmarshal(data, answer)
}

func (n *Node) serveStatus(w http.ResponseWriter, r *http.Request) {
	s, query := n.status(), r.URL.Query()
	if from := query.Get(askedBy); from != "" {
		// The other node is about to use raft, and first checks whether its disk was replaced by an older copy. This node does the same.
		if at := query.Get(askedAt); at != "" && query.Get(askedBack) == "" {
			if err := n.answer(r.Context(), at); err != nil {
				http.Error(w, err.Error(), http.StatusServiceUnavailable)
				return
			}
		}
		remembers := n.rollback.of(from)
		s.Remembers = &remembers
	}
	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(s)
}

// serveJoin adds a node to the cluster if this node is the leader. Otherwise it asks the leader to do so.
func (n *Node) serveJoin(w http.ResponseWriter, r *http.Request) {
	if !n.Leads() {
		if err := n.Forward(w, r); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
		return
	}
	var who request
	err := json.NewDecoder(io.LimitReader(r.Body, maxBody)).Decode(&who)
	if err != nil || !plainName(who.Name) || who.Peer == "" {
		http.Error(w, "want a name and the address of a peer port", http.StatusBadRequest)
		return
	}
	if err := n.admit(r.Context(), who); err != nil {
		http.Error(w, err.Error(), http.StatusConflict)
	}
}

// admit makes a node a member without a vote. A member that has lost its state also loses its vote, since it no longer knows its
// acknowledgements and votes.
func (n *Node) admit(ctx context.Context, who request) error {
	servers, err := n.servers()
	if err != nil {
		return err
	}
	i := slices.IndexFunc(servers, func(s raft.Server) bool { return string(s.ID) == who.Name })
	if i >= 0 {
		s := servers[i]
		if who.Name == n.cfg.Name {
			return fmt.Errorf("a node called %s leads this cluster, use another name", who.Name)
		}
		if other, err := n.statusOf(ctx, string(s.Address)); err == nil && other.Name == who.Name && other.Peer != who.Peer {
			return fmt.Errorf("a node called %s is already at %s, use another name", who.Name, s.Address)
		}
		if s.Suffrage == raft.Voter {
			n.log.Warn("member has lost its state: it starts again, without a vote", "node", who.Name)
			if err := n.change(ctx, n.raft.DemoteVoter(s.ID, 0, n.enough(ctx))); err != nil {
				return err
			}
		}
	}
	n.log.Info("takes in a node", "node", who.Name, "peer", who.Peer)
	return n.change(ctx, n.raft.AddNonvoter(raft.ServerID(who.Name), raft.ServerAddress(who.Peer), 0, n.enough(ctx)))
}

// enough returns how long raft may take to start a change of members.
func (n *Node) enough(ctx context.Context) time.Duration {
	if deadline, ok := ctx.Deadline(); ok {
		return max(time.Until(deadline), time.Nanosecond)
	}
	return 10 * n.cfg.Election
}

// change waits for a change of members.
func (n *Node) change(ctx context.Context, future raft.IndexFuture) error {
	if err := n.await(ctx, future); err != nil {
		return fmt.Errorf("change of members: %w", err)
	}
	return nil
}

// servers returns the members according to raft.
func (n *Node) servers() ([]raft.Server, error) {
	future := n.raft.GetConfiguration()
	if err := future.Error(); err != nil {
		return nil, err
	}
	return future.Configuration().Servers, nil
}

var errNoPort = errors.New("this node has no peer port: start it with a listen address to grow the cluster")
