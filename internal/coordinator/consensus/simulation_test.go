package consensus

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/backups"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

const (
	shortSeeds    = 4    // in make test
	longSeeds     = 2000 // in make test-long
	faultsPerSeed = 8
	electionTime  = 4 * quick // after which a majority usually has a leader
)

// TestSimulation draws overlapping faults for three nodes: partitions, broken connections, restarts, snapshots, a deposed leader that gets
// a snapshot, restores and emptied disks. Every acknowledged entry must survive, and after the faults all nodes must be equal and ready.
// A seed fixes the faults and the delays of the network. The order of goroutines and raft's timeouts are random, so a seed that fails
// (KELVIN_SEED) must perhaps be run more than once.
func TestSimulation(t *testing.T) {
	t.Parallel()
	all := seeds(t, shortSeeds)
	if os.Getenv("KELVIN_TEST_LONG") != "" && os.Getenv("KELVIN_SEED") == "" {
		all = nil
		for seed := range uint64(longSeeds) {
			all = append(all, seed)
		}
	}
	for _, seed := range all {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			simulated(t, seed, []string{"a", "b", "c"}, func(t *testing.T, c *cluster) { newSimulation(c, seed).run() })
		})
	}
}

// entrySet has the owners of quotas. Each entry of a simulation writes the quota of a new owner.
type entrySet map[string]bool

// simulation is the only client and the operator of a cluster.
type simulation struct {
	*cluster
	rng  *rand.Rand
	seed uint64

	trace []string

	written      int
	acknowledged entrySet // all, also those that a restore has removed
	// expected has the acknowledged entries that the state must have. After an uncertain restore there is more than one possibility.
	expected []entrySet

	backup   []byte
	inBackup entrySet
}

func newSimulation(c *cluster, seed uint64) *simulation {
	s := &simulation{cluster: c, rng: rand.New(rand.NewPCG(seed, 0)), seed: seed, acknowledged: entrySet{}, expected: []entrySet{{}}}
	c.pipes.stalls = s.oneIn(2)
	trailing := 1 + s.rng.Uint64N(3)
	for name, cfg := range c.cfg {
		cfg.Trailing, cfg.SegmentSize = trailing, 256 // a segment is removed as a whole
		c.cfg[name] = cfg
	}
	return s
}

func (s *simulation) run() {
	defer func() {
		if s.t.Failed() {
			s.t.Logf("KELVIN_SEED=%d: %q", s.seed, s.trace)
			s.describe()
		}
	}()
	s.startAll()
	s.settle()
	s.write(2)
	s.takeBackup()
	faults := []func(){
		s.partition, s.breakConnections, s.killOrStart, s.takeSnapshots, s.takeSnapshots, s.deposeLeader, s.failOver,
		s.takeBackup, s.restoreBackup, s.emptyDisk, s.heal,
	}
	for range faultsPerSeed {
		faults[s.rng.IntN(len(faults))]()
		s.pauseUpTo(2 * quick)
		s.write(s.rng.IntN(4))
	}
	s.settle()
	if s.oneIn(4) {
		s.note("restart all")
		for name := range s.cfg {
			s.restart(name)
		}
		s.settle()
	}
}

func (s *simulation) note(format string, v ...any) {
	s.trace = append(s.trace, fmt.Sprintf(format, v...))
}

func (s *simulation) oneIn(n int) bool { return s.rng.IntN(n) == 0 }

func (s *simulation) anyName() string { return string("abc"[s.rng.IntN(3)]) }

// supervise restarts the nodes that ask for it. No disk goes back here, so a node that says so has lost entries by itself.
func (s *simulation) supervise() {
	for _, name := range slices.Sorted(maps.Keys(s.nodes)) {
		select {
		case err := <-s.nodes[name].Fatal():
			s.note("%s ends: %v", name, err)
			var fatal *FatalError
			if !errors.As(err, &fatal) || fatal.Code != exitTemporary || errors.Is(err, ErrWentBack) || errors.Is(err, errDiverged) {
				s.t.Fatal(err)
			}
			s.restart(name)
		default:
		}
	}
}

// pollEvery is the time between two checks of a condition.
const pollEvery = 10 * time.Millisecond

// until supervises the nodes until a condition holds or the time is over, and reports whether it holds.
func (s *simulation) until(limit time.Duration, cond func() bool) bool {
	for end := time.Now().Add(limit); ; time.Sleep(pollEvery) {
		if s.supervise(); cond() {
			return true
		}
		if !time.Now().Before(end) {
			return false
		}
	}
}

func (s *simulation) pauseUpTo(limit time.Duration) {
	s.until(time.Duration(s.rng.Int64N(int64(limit))), func() bool { return false })
}

// leading returns the node that leads in the latest term, if there is one in time; else nil.
func (s *simulation) leading(limit time.Duration) (leader *Node) {
	s.until(limit, func() bool {
		for _, n := range s.nodes {
			if n.Leads() && (leader == nil || n.raft.CurrentTerm() > leader.raft.CurrentTerm()) {
				leader = n
			}
		}
		return leader != nil
	})
	return leader
}

func (s *simulation) nextEntry() ledger.QuotaPut {
	s.written++
	return ledger.QuotaPut{Quota: ledger.Quota{Owner: fmt.Sprint("entry-", s.written), Replicas: 1}}
}

// write tries to commit entries, and stops at the first failure. Some entries come with a data file.
func (s *simulation) write(count int) {
	for range count {
		entry, withFile := s.nextEntry(), s.oneIn(16)
		leader := s.leading(electionTime)
		if leader == nil {
			return
		}
		ctx, cancel := context.WithTimeout(context.Background(), 2*quick)
		if data := []byte(entry.Quota.Owner); withFile {
			if digest, err := leader.PutBlob(ctx, data); err == nil {
				size := uint64(len(data))
				leader.Apply(ctx, ledger.ID{}, ledger.FilePut{Hash: digest, Bytes: size, PartBytes: size, Parts: []ledger.Digest{digest}})
			}
		}
		outcome, err := leader.Apply(ctx, ledger.ID{}, entry)
		cancel()
		if outcome.Err != nil {
			s.t.Fatal(outcome.Err)
		}
		if err != nil {
			return
		}
		s.note("%s acknowledges %s", leader.cfg.Name, entry.Quota.Owner)
		s.acknowledged[entry.Quota.Owner] = true
		for _, set := range s.expected {
			set[entry.Quota.Owner] = true
		}
	}
}

// entriesOf returns the acknowledged entries in a state.
func (s *simulation) entriesOf(state *ledger.State) entrySet {
	set := entrySet{}
	for _, q := range state.Quotas() {
		if s.acknowledged[q.Owner] {
			set[q.Owner] = true
		}
	}
	return set
}

// verify compares a linearizable read with what was acknowledged. It returns the leader, or nil if there was no answer.
func (s *simulation) verify() *Node {
	leader := s.leading(electionTime)
	if leader == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), electionTime)
	defer cancel()
	var have entrySet
	if _, _, err := leader.View(ctx, Linearizable, func(state *ledger.State) { have = s.entriesOf(state) }); err != nil {
		return nil
	}
	if !slices.ContainsFunc(s.expected, func(want entrySet) bool { return maps.Equal(have, want) }) {
		s.t.Fatalf("of the acknowledged entries %s has %v, want one of %v", leader.cfg.Name, have, s.expected)
	}
	s.expected = []entrySet{have}
	return leader
}

// heal ends all partitions and starts all nodes.
func (s *simulation) heal() {
	s.note("heal")
	for _, name := range slices.Sorted(maps.Keys(s.cfg)) {
		s.net.isolate(name, false)
		if s.nodes[name] == nil {
			s.start(name)
		}
	}
}

// settle ends the faults. All nodes must become ready voters with the leader's log, state and blobs, and nothing may be lost.
func (s *simulation) settle() {
	s.heal()
	var why error
	if !s.until(3*patience, func() bool { why = s.unsettled(); return why == nil }) {
		s.t.Fatalf("after the faults: %v", why)
	}
}

func (s *simulation) unsettled() error {
	digests := map[ledger.Digest]bool{}
	for name, n := range s.nodes {
		if err := n.Ready(); err != nil {
			return fmt.Errorf("%s is not ready: %w", name, err)
		}
		if !allVote(n) || n.raft.AppliedIndex() != n.raft.LastIndex() {
			return fmt.Errorf("%s knows a member without a vote, or has entries that are not applied", name)
		}
	}
	for name, n := range s.nodes {
		var level uint32
		var blobs map[ledger.Digest]uint64
		n.fsm.view(func(state *ledger.State) {
			digests[state.Digest()], level, blobs = true, state.Feature(), state.References()
		})
		if level != newest {
			return fmt.Errorf("%s is at feature level %d", name, level)
		}
		for digest := range blobs {
			if !n.blobs.Has(digest) {
				return fmt.Errorf("%s lacks blob %s", name, digest)
			}
		}
	}
	if len(digests) > 1 {
		return errors.New("the states differ")
	}
	if s.verify() == nil {
		return errors.New("no linearizable read")
	}
	return nil
}

// partition cuts a node off, or only keeps it from connecting to another.
func (s *simulation) partition() {
	name, other := s.anyName(), s.anyName()
	s.note("cut %s from %s", name, other)
	s.net.isolate(name, true)
	if name != other && s.oneIn(2) {
		s.net.isolate(name, false)
		s.net.mute(name, other)
	}
}

// breakConnections resets the connections of a node while entries are on their way, so that requests or their answers are lost.
func (s *simulation) breakConnections() {
	name, after := s.anyName(), time.Duration(s.rng.Int64N(int64(4*usualDelay)))
	s.note("reset %s", name)
	done := make(chan struct{})
	time.AfterFunc(after, func() {
		defer close(done)
		s.net.isolate(name, true)
		s.net.isolate(name, false)
	})
	s.write(2)
	<-done
}

func (s *simulation) killOrStart() {
	name, stays := s.anyName(), s.oneIn(2)
	s.note("kill or start %s", name)
	if s.nodes[name] == nil {
		s.start(name)
	} else if stays {
		s.kill(name)
	} else {
		s.restart(name)
	}
}

func (s *simulation) takeSnapshots() {
	for _, name := range slices.Sorted(maps.Keys(s.cfg)) {
		if n := s.nodes[name]; !s.oneIn(3) && n != nil {
			s.note("snapshot of %s: %v", name, n.Snapshot()) // raft refuses during a change of members
		}
	}
}

// deposeLeader cuts off the leader while it appends entries, and lets it return after the next leader has compacted its log. This begins
// raft's snapshot loop. Sometimes a later snapshot would end that loop, and then the cluster depends on what the deposed node acknowledges.
func (s *simulation) deposeLeader() {
	s.heal()
	deposed := s.leading(patience)
	if deposed == nil {
		return
	}
	name, doomed := deposed.cfg.Name, 4+s.rng.IntN(8)
	s.note("depose %s with %d entries", name, doomed)
	s.net.isolate(name, true)
	for range doomed {
		go deposed.Apply(within(s.t), ledger.ID{}, s.nextEntry())
	}
	s.until(electionTime, func() bool { return !deposed.Leads() })
	for _, entries := range []int{3, doomed} {
		s.write(entries)
		if leader := s.leading(0); leader != nil {
			s.note("snapshot of %s: %v", leader.cfg.Name, leader.Snapshot())
		}
		s.net.isolate(name, false)
		if entries == doomed {
			break
		}
		s.until(2*electionTime, func() bool { return deposed.Stats().Installs > 0 })
		s.pauseUpTo(quick)
		if s.oneIn(3) {
			return
		}
	}
	s.failOverTo(name)
}

func (s *simulation) failOver() { s.failOverTo(s.anyName()) }

// failOverTo lets only the leader and one follower acknowledge entries. Then the leader fails, and that follower restarts.
func (s *simulation) failOverTo(name string) {
	leader, follower := s.leading(electionTime), s.nodes[name]
	if leader == nil || follower == nil || leader == follower {
		return
	}
	third := s.third(leader, follower)
	s.note("fail over from %s to %s", leader.cfg.Name, name)
	s.net.isolate(third, true)
	s.write(2)
	s.pauseUpTo(2 * electionTime)
	s.kill(leader.cfg.Name)
	s.restart(name)
	s.net.isolate(third, false)
	s.write(1)
	s.verify()
}

func (s *simulation) takeBackup() {
	leader := s.leading(electionTime)
	var backup bytes.Buffer
	ctx, cancel := context.WithTimeout(context.Background(), electionTime)
	defer cancel()
	if leader == nil || leader.Backup(ctx, &backup) != nil {
		return
	}
	moment, state, err := backups.ReadMoment(tar.NewReader(bytes.NewReader(backup.Bytes())))
	if err != nil {
		s.t.Fatal(err)
	}
	if len(moment.Manifest.Missing) == 0 { // during a partition a leader may not reach a blob
		s.note("backup of %s", leader.cfg.Name)
		s.backup, s.inBackup = backup.Bytes(), s.entriesOf(state)
	}
}

// restoreBackup restores the last backup, or a large one of another cluster, and mostly cuts off the leader before or during that.
func (s *simulation) restoreBackup() {
	backup, contents := s.backup, s.inBackup
	if s.oneIn(8) || backup == nil {
		backup, contents = backupOf(s.t, largeState(s.t, 1000)), entrySet{}
	}
	interrupted, after := !s.oneIn(3), time.Duration(s.rng.Int64N(int64(2*usualDelay)))
	leader := s.verify() // now, since the restore would hide a loss
	if leader == nil {
		return
	}
	cut := make(chan struct{})
	time.AfterFunc(after, func() {
		defer close(cut)
		if interrupted {
			s.net.isolate(leader.cfg.Name, true)
		}
	})
	ctx, cancel := context.WithTimeout(context.Background(), 2*electionTime)
	defer cancel()
	err := leader.RestoreFrom(ctx, bytes.NewReader(backup), identity(leader))
	<-cut
	s.note("restore on %s, interrupted %v: %v", leader.cfg.Name, interrupted, err)
	if err == nil {
		s.expected = []entrySet{maps.Clone(contents)}
	} else if errors.Is(err, ErrUncertain) {
		s.expected = append(s.expected, maps.Clone(contents))
	}
}

// emptyDisk replaces the disk of a node by an empty one, after the cluster has recovered from earlier losses.
func (s *simulation) emptyDisk() {
	s.settle()
	name := s.anyName()
	if other := s.anyName(); other != name && s.oneIn(2) { // only the leader keeps what the emptied disk had
		s.net.isolate(other, true)
		s.write(2)
	}
	s.note("empty the disk of %s", name)
	s.kill(name)
	if err := os.RemoveAll(s.cfg[name].DataDir); err != nil {
		s.t.Fatal(err)
	}
	s.start(name)
}
