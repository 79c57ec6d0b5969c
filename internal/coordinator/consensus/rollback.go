package consensus

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// The disk of a node can be replaced by an older copy, for example if somebody restores yesterday's image. Such a node has forgotten
// entries that it has confirmed, and with its vote a majority could lose them. The node cannot detect this itself, but the others can: each
// node remembers the last start of every other node, and how far that node had applied its log. After each start a node first asks all others
// what they remember about it, since a single one may know, and the rest would elect a leader without the forgotten entries. Then, before
// two nodes use raft, each asks the other one, which may not have answered earlier.

const (
	lifeFile       = "life.json"       // about this node: since when it has its state, and its starts since then
	peerMemoryFile = "witnessed.json"  // what this node remembers about the other nodes
	wentFile       = "went-back.json"  // written when this disk is found to be an older copy: at the next start, its state is moved away
	asideFolder    = "raft-went-back-" // name of the folder for this state, followed by the time

	maxStarts  = 4096             // of its own starts that a node remembers
	watchPeers = 2 * time.Second  // between two requests to the other nodes
	keepPeers  = 10 * time.Second // between two writes of how far they had applied the log
)

// Parameters of a request for a node's status.
const (
	askedBy   = "from" // name of the node that asks,
	askedAt   = "peer" // its peer port,
	askedBack = "back" // and whether it asks because of such a question, so that this does not repeat forever
)

// life is the history of a node since it had no state.
type life struct {
	Since  int64    `json:"since"`  // when it started without a state, in nanoseconds since 1970 by its own clock
	Starts []string `json:"starts"` // the starts of its process since then, each a random text, the current one last
}

// peerMemory is what one node remembers about another.
type peerMemory struct {
	Since   int64  `json:"since"`
	Start   string `json:"start"`
	Applied uint64 `json:"applied"` // last entry that it had applied
}

// rollbackDetector stores the information with which nodes detect an older copy of a disk.
type rollbackDetector struct {
	dir  string
	self life
	keep time.Duration // time between two writes of how far the other nodes had applied the log

	mu      sync.Mutex
	others  map[string]peerMemory
	news    bool // others has changes that were not written yet
	written time.Time
	met     map[string]bool // peer ports whose nodes remember nothing that this disk has forgotten
	back    error           // why this node has given up its state, such as an [ErrWentBack]; else nil
}

// openRollbackDetector reads both files and adds this start. A node without a state begins a new life.
// That life is later than after, the one that another node remembers, whatever the clock shows.
func openRollbackDetector(dir string, known bool, after int64, keep time.Duration) (*rollbackDetector, error) {
	w := &rollbackDetector{dir: dir, keep: keep, others: map[string]peerMemory{}, met: map[string]bool{}}
	for name, into := range map[string]any{lifeFile: &w.self, peerMemoryFile: &w.others} {
		if err := readJSON(filepath.Join(dir, name), into); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	if !known || w.self.Since == 0 {
		w.self = life{Since: max(time.Now().UnixNano(), w.self.Since+1, after+1)}
	}
	w.self.Starts = append(w.self.Starts, rand.Text())
	w.self.Starts = w.self.Starts[max(0, len(w.self.Starts)-maxStarts):]
	return w, w.write(lifeFile, w.self)
}

func readJSON(path string, into any) error {
	data, err := files.ReadText(path)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(data, into); err != nil {
		return fmt.Errorf("%w: %s: %w", ErrCorrupt, path, err)
	}
	return nil
}

func (w *rollbackDetector) write(name string, v any) error {
	data, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return files.WriteAtomic(filepath.Join(w.dir, name), append(data, '\n'), 0o600)
}

// shown returns what this node sends to the others: its last start is enough.
func (w *rollbackDetector) shown() life {
	return life{w.self.Since, w.self.Starts[len(w.self.Starts)-1:]}
}

// of returns what this node remembers about another one.
func (w *rollbackDetector) of(name string) peerMemory {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.others[name]
}

// see remembers the status of another node, which must have compared its disk with what is remembered here before it answered: otherwise
// this could be forgotten too. A node that has just started has applied less than before, but its log still has it.
func (w *rollbackDetector) see(s *status) {
	if s.Life == nil || len(s.Life.Starts) == 0 || s.Empty { // a node without a state
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	was, now := w.others[s.Name], peerMemory{s.Life.Since, s.Life.Starts[len(s.Life.Starts)-1], s.Applied}
	if now.Since == was.Since {
		now.Applied = max(now.Applied, was.Applied)
	}
	if now == was || now.Since < was.Since {
		return
	}
	w.others[s.Name], w.news = now, true
	if was.Start != now.Start {
		w.written = time.Time{} // so that a new start is written immediately
	}
}

// save writes the changes, but not too often.
func (w *rollbackDetector) save() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.news || time.Since(w.written) < w.keep {
		return nil
	}
	w.news, w.written = false, time.Now()
	return w.write(peerMemoryFile, w.others)
}

// lost describes what another node remembers but this disk has forgotten; "" if there is nothing. last is the end of this node's log.
func (w *rollbackDetector) lost(seen peerMemory, last uint64) string {
	switch {
	case seen.Since == 0 || seen.Since < w.self.Since: // the other node remembers nothing, or only the time before this node lost its state
		return ""
	case seen.Since > w.self.Since || !slices.Contains(w.self.Starts, seen.Start) && len(w.self.Starts) < maxStarts:
		return "a later start of it"
	case seen.Applied > last:
		return fmt.Sprintf("entry %d of its log, which ends at %d", seen.Applied, last)
	}
	return ""
}

// askAll asks all other nodes what they remember about this one, before it uses raft. It waits for those that do not answer, but not longer
// than an election takes: they may be gone, and the cluster must work without them. The addresses of the configuration count too, since an
// old disk may be from a time when the cluster had fewer members.
func (n *Node) askAll() {
	defer close(n.asked)
	servers, err := n.servers()
	if err != nil || len(servers) == 0 || n.peer == nil { // without a state there is nothing to forget
		return
	}
	addresses := map[string]bool{n.cfg.Join: true}
	for _, s := range servers {
		addresses[string(s.Address)] = true
	}
	for _, address := range n.cfg.Peers {
		addresses[address] = true
	}
	delete(addresses, "")
	delete(addresses, n.address)
	ctx, cancel := context.WithTimeout(n.ctx, 2*n.cfg.Election)
	defer cancel()
	var wg sync.WaitGroup
	for address := range addresses {
		wg.Go(func() {
			for {
				_, err := n.compare(ctx, address, true)
				if err == nil || errors.Is(err, ErrWentBack) {
					return
				}
				select {
				case <-time.After(n.cfg.Heartbeat / 10):
				case <-ctx.Done():
					return
				}
			}
		})
	}
	wg.Wait()
}

// checked waits until this node has asked all others, and returns an [ErrWentBack] if its disk is an older copy.
func (n *Node) checked(ctx context.Context) error {
	select {
	case <-n.asked:
	case <-ctx.Done():
		return ctx.Err()
	}
	n.rollback.mu.Lock()
	defer n.rollback.mu.Unlock()
	return n.rollback.back
}

// meet is called before every connection for raft. It lets the node at a peer port check whether its disk went back, and checks that of this
// node: each asks what the other one remembers. It does so for each connection, since the other process can be a new one, on another disk,
// which would otherwise vote with what it has forgotten.
func (n *Node) meet(ctx context.Context, address string) error {
	if err := n.checked(ctx); err != nil || address == n.address {
		return err
	}
	_, err := n.compare(ctx, address, false)
	return err
}

// answer is called when the node at a peer port asks what this node remembers. Before that node may use raft, this one checks its own disk.
// Once in each process is enough: a disk does not go back under a process that runs.
func (n *Node) answer(ctx context.Context, address string) error {
	if err := n.checked(ctx); err != nil {
		return err
	}
	n.rollback.mu.Lock()
	met := n.rollback.met[address]
	n.rollback.mu.Unlock()
	if met || address == n.address {
		return nil
	}
	_, err := n.compare(ctx, address, true)
	return err
}

// compare asks the node at a peer port for its status and for what it remembers about this one. Unless back is set, the other node first does
// the same. If it remembers more than this disk contains, compare fails, and this node takes no more part in raft: its process ends, and
// starts again without a state.
func (n *Node) compare(ctx context.Context, address string, back bool) (other status, err error) {
	query := url.Values{askedBy: {n.cfg.Name}, askedAt: {n.address}}
	if back {
		query.Set(askedBack, "1")
	}
	if err := n.ask(ctx, http.MethodGet, address, statusPath+"?"+query.Encode(), nil, &other); err != nil {
		return other, err
	}
	if other.Remembers != nil {
		if lost := n.rollback.lost(*other.Remembers, n.raft.LastIndex()); lost != "" {
			return other, n.wentBack(other.Name, lost, other.Remembers.Since)
		}
	}
	n.rollback.mu.Lock()
	n.rollback.met[address] = true
	n.rollback.mu.Unlock()
	return other, nil
}

// ErrWentBack is the reason of a [FatalError] if the disk of a node is an older copy. The next [Open] puts the old state aside, and the
// other nodes fill it again.
var ErrWentBack = errors.New("the disk went back")

// putAside is the file that a node writes for its next start if its disk is an older copy.
type putAside struct {
	Peers []string `json:"peers"` // peer ports to which it sends its request to join
	Done  bool     `json:"done"`  // the old state was moved away
	Since int64    `json:"since"` // the life that another node remembers: the next one is later
}

// wentBack ends a node whose disk is an older copy.
func (n *Node) wentBack(who, lost string, since int64) error {
	return n.giveUpState(fmt.Errorf("%w: %s remembers %s. Its state is put aside at the next start, and the others fill it again. "+
		"Where all coordinators were put back to copies, remove %s from every data directory and rename %s* to raft", ErrWentBack, who, lost, peerMemoryFile, asideFolder), since)
}

// giveUpState ends a node whose state is of no use to the cluster, and returns the first reason for this. The node starts again empty, and
// has no vote until it has received the state from the others. since is the life that another node remembers, or 0.
func (n *Node) giveUpState(why error, since int64) error {
	n.rollback.mu.Lock()
	defer n.rollback.mu.Unlock()
	if n.rollback.back != nil { // several nodes remember more
		return n.rollback.back
	}
	servers, err := n.servers()
	if err != nil {
		return err
	}
	n.rollback.back = why
	n.fail(exitTemporary, errors.Join(why, n.notePutAside(servers, since)))
	n.stopRaft() // the process takes a while to end, and must not vote meanwhile
	return why
}

// notePutAside makes the next start move the state away, and ask the servers to let this node join.
func (n *Node) notePutAside(servers []raft.Server, since int64) error {
	note := putAside{Since: since}
	for _, s := range servers {
		if string(s.ID) != n.cfg.Name {
			note.Peers = append(note.Peers, string(s.Address))
		}
	}
	return (&rollbackDetector{dir: n.cfg.DataDir}).write(wentFile, note)
}

// putOldAside moves the state of an older copy away. The note says to which peer ports the node sends its request to join.
func putOldAside(dir string) (putAside, error) {
	var note putAside
	if err := readJSON(filepath.Join(dir, wentFile), &note); errors.Is(err, fs.ErrNotExist) {
		return note, nil
	} else if err != nil || note.Done {
		return note, err
	}
	to := filepath.Join(dir, asideFolder+time.Now().UTC().Format("20060102-150405"))
	if err := os.Rename(filepath.Join(dir, "raft"), to); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return note, err
	}
	note.Done = true
	return note, (&rollbackDetector{dir: dir}).write(wentFile, note)
}

// watch requests the status of the other nodes from time to time, so that each node remembers how much the others had. A node that has
// forgotten something learns it from this at the latest, also if it has no other reason to talk to this one.
func (n *Node) watch() {
	ticker := time.NewTicker(n.pace(watchPeers))
	defer ticker.Stop()
	for {
		select {
		case <-n.ctx.Done():
			return
		case <-ticker.C:
		}
		servers, err := n.servers()
		if err != nil {
			continue
		}
		ctx, cancel := context.WithTimeout(n.ctx, n.cfg.Heartbeat)
		var wg sync.WaitGroup
		for _, s := range servers {
			if string(s.ID) == n.cfg.Name {
				continue
			}
			wg.Go(func() {
				if st, err := n.compare(ctx, string(s.Address), false); err == nil && st.Name == string(s.ID) {
					n.rollback.see(&st)
				}
			})
		}
		wg.Wait()
		cancel()
		if err := n.rollback.save(); err != nil {
			n.log.Warn("what the others had is not kept", "error", err)
		}
	}
}
