package consensus

import (
	"archive/tar"
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/backups"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
)

// commit stores the blobs of a cut and commits it.
func (c *cluster) commit(exp ledger.ID, step uint64, parts ...[]byte) {
	c.t.Helper()
	cut := ledger.CutCommit{Generation: 1, Step: step}
	manifest := []byte("manifest")
	release, err := c.leader().PutBlobs(within(c.t), append(parts, manifest)...)
	if err != nil {
		c.t.Fatal(err)
	}
	defer release()
	cut.Manifest = digestOf(manifest)
	for i, p := range parts {
		cut.Parts = append(cut.Parts, ledger.Part{Name: string(rune('a'+i)) + ".safetensors", Digest: digestOf(p), Bytes: uint64(len(p))})
	}
	c.must(exp, cut)
}

// begin creates an experiment in its first generation.
func (c *cluster) begin(name string) ledger.ID {
	id := c.experiment(name)
	c.must(id, ledger.Register{Replica: "r", Incarnation: 1})
	c.must(id, ledger.GenerationOpen{Number: 1, Holders: []string{"r", "r"}, From: ledger.Start})
	return id
}

func randomBytes(n int) []byte {
	b := make([]byte, n)
	rand.NewChaCha8([32]byte{byte(n)}).Read(b)
	return b
}

func TestBlobsOfACutSurviveAndFollow(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := three(t)
		exp := c.begin("x")
		late := c.follower().cfg.Name
		c.kill(late)
		part := randomBytes(100_000)
		c.commit(exp, 10, part)
		digest := ledger.Digest(sha256.Sum256(part))
		n := c.leader()
		if got, err := n.Blob(within(t), digest); err != nil || !bytes.Equal(got, part) {
			t.Errorf("blob on the leader: %d bytes, %v", len(got), err)
		}
		c.start(late)
		testwait.Until(t, "the blob on the node that was away, and that it is ready", func() bool {
			return c.nodes[late].blobs.Has(digest) && c.nodes[late].Ready() == nil
		})

		// A copy goes bad: what is read is good all the same.
		path := c.nodes[late].blobs.Path(digest)
		if err := os.Chmod(path, 0o600); err != nil {
			t.Fatal(err)
		}
		bad := bytes.Clone(part)
		bad[5000] ^= 1
		if err := os.WriteFile(path, bad, 0o600); err != nil {
			t.Fatal(err)
		}
		if got, err := c.nodes[late].Blob(within(t), digest); err != nil || !bytes.Equal(got, part) {
			t.Errorf("blob whose copy here is bad: %d bytes, %v", len(got), err)
		}
		if s := c.nodes[late].Stats(); s.Blobs.Corrupt != 1 {
			t.Errorf("%d damaged copies counted, want 1", s.Blobs.Corrupt)
		}
		r, size, err := c.nodes[late].OpenBlob(within(t), digest)
		if err != nil || size != int64(len(part)) {
			t.Fatal(size, err)
		}
		if got, err := io.ReadAll(r); err != nil || !bytes.Equal(got, part) {
			t.Errorf("opened: %d bytes, %v", len(got), err)
		}
		r.Close()
		if _, err := n.Blob(within(t), ledger.Digest{1}); err == nil {
			t.Error("a blob that nobody has")
		}
	})
}

func TestBlobWithoutAQuorumIsNotDurable(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := three(t)
		n := c.leader()
		for name := range c.nodes {
			if name != n.cfg.Name {
				c.net.isolate(name, true)
			}
		}
		ctx, cancel := context.WithTimeout(context.Background(), quick)
		defer cancel()
		if _, err := n.PutBlob(ctx, []byte("x")); err == nil {
			t.Error("a blob counts as durable on one node of three")
		}
	})
}

// identity is the one of the cluster, as a node knows it.
func identity(n *Node) (name string) {
	n.fsm.view(func(s *ledger.State) {
		id, _, _ := s.Cluster()
		name = id.String()
	})
	return name
}

func TestBackupBringsEverythingBack(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := three(t)
		exp := c.begin("x")
		part := randomBytes(10_000)
		c.commit(exp, 10, part)
		var buffer bytes.Buffer
		if err := c.leader().Backup(within(t), &buffer); err != nil {
			t.Fatal(err)
		}
		backup := buffer.Bytes()
		experiment := func(n *Node) (e ledger.Experiment) {
			n.fsm.view(func(s *ledger.State) { e, _ = s.Experiment("x") })
			return e
		}
		was := experiment(c.leader())

		fresh := newCluster(t, "d", "e", "f")
		fresh.startAll()
		restore := func(data []byte, force func(*Node) string) error {
			return fresh.ask(func(n *Node) error { return n.RestoreFrom(within(t), bytes.NewReader(data), force(n)) })
		}
		unforced := func(*Node) string { return "" }
		for _, cut := range []int{1000, len(backup) / 2, len(backup) - 2000} {
			if err := restore(backup[:cut], unforced); !errors.Is(err, ErrCorrupt) {
				t.Errorf("backup cut after %d of %d bytes: %v, want an ErrCorrupt", cut, len(backup), err)
			}
		}
		flipped := bytes.Clone(backup)
		flipped[bytes.Index(flipped, part[:100])+50] ^= 1
		if err := restore(flipped, unforced); !errors.Is(err, ErrCorrupt) {
			t.Errorf("backup with a damaged blob: %v, want an ErrCorrupt", err)
		}
		leading, err := fresh.leader().Leadership(within(t))
		if err != nil {
			t.Fatal(err)
		}
		if err := restore(backup, unforced); err != nil && !errors.Is(err, ledger.ErrConflict) { // it was uncertain the first time
			t.Fatal(err)
		}
		<-leading.Done() // work on the old state has to stop
		is := experiment(fresh.leader())
		if is.ID != was.ID || len(is.Cuts) != 1 || is.Cuts[0].Manifest != was.Cuts[0].Manifest || identity(fresh.leader()) != identity(c.leader()) {
			t.Errorf("restored %+v of cluster %s, want %+v of %s", is, identity(fresh.leader()), was, identity(c.leader()))
		}
		testwait.Until(t, "the new coordinators in the list, and none of the old", func() bool {
			var nodes []ledger.Node
			fresh.leader().fsm.view(func(s *ledger.State) { nodes = s.Nodes() })
			return len(nodes) == 3 && nodes[0].Name == "d"
		})
		fresh.has("x")
		for _, n := range fresh.nodes {
			if got, err := n.Blob(within(t), sha256.Sum256(part)); err != nil || !bytes.Equal(got, part) {
				t.Errorf("blob on %s: %d bytes, %v", n.cfg.Name, len(got), err)
			}
		}
		fresh.experiment("y")
		if err := restore(backup, unforced); !errors.Is(err, ledger.ErrConflict) {
			t.Errorf("restore over experiments: %v, want an ErrConflict", err)
		}
		if err := restore(backup, identity); err != nil {
			t.Errorf("forced: %v", err)
		}
		fresh.experiment("z")
		fresh.has("x", "z")
	})
}

// A blob that is on no node any more, say that of an old cut, does not stop any work: waiting does not bring it back.
func TestNobodyWaitsForABlobThatIsLost(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := newCluster(t, "a")
		c.start("a")
		exp := c.begin("x")
		part := randomBytes(10_000)
		c.commit(exp, 10, part)
		n := c.leader()
		if err := n.blobs.Remove(digestOf(part)); err != nil {
			t.Fatal(err)
		}
		n.blobs.Require(digestOf(part))
		testwait.Until(t, "that the only coordinator is ready", func() bool { return n.Ready() == nil })
		other := randomBytes(20_000)
		c.commit(c.begin("y"), 10, other)
		var backup bytes.Buffer // it has the rest, and says what is missing
		if err := n.Backup(within(t), &backup); err != nil {
			t.Fatal(err)
		}
		moment, _, err := backups.VerifyTar(bytes.NewReader(backup.Bytes()))
		if err != nil {
			t.Fatal(err)
		}
		if m := moment.Manifest; len(m.Missing) != 1 || m.Missing[0].Experiment != "x" || m.Missing[0].Blob != digestOf(part).String() || !strings.Contains(m.Lack(), `1 file of experiment "x"`) {
			t.Errorf("missing: %+v: %s; want the part of x", m.Missing, m.Lack())
		}
		fresh := newCluster(t, "d")
		fresh.start("d")
		if err := fresh.leader().RestoreFrom(within(t), bytes.NewReader(backup.Bytes()), ""); err != nil {
			t.Fatal(err)
		}
		fresh.has("x", "y")
		if got, err := fresh.leader().Blob(within(t), digestOf(other)); err != nil || !bytes.Equal(got, other) {
			t.Errorf("of the other experiment: %d bytes, %v", len(got), err)
		}
		cfg := c.configure("b")
		cfg.Join = c.cfg["a"].Peer.Listen
		c.cfg["b"] = cfg
		c.start("b")
		testwait.Until(t, "a second voter that is ready", func() bool {
			members, err := n.Members(within(t))
			return err == nil && len(members) == 2 && members[1].Voter && c.nodes["b"].Ready() == nil
		})
		if missing := c.nodes["b"].Stats().Blobs.Missing; missing != 1 {
			t.Errorf("%d blobs are missing, want the lost one", missing)
		}
	})
}

// atEnd is a reader that does something before it gives the last thousand bytes.
type atEnd struct {
	*bytes.Reader
	do func()
}

func (r *atEnd) Read(p []byte) (int, error) {
	if r.do != nil && r.Len() <= 1024 {
		r.do()
		r.do = nil
	}
	return r.Reader.Read(p)
}

// While a large backup is read, the other coordinators must not lose what came first, which no entry names yet.
func TestASlowRestoreIsDurableOnAQuorum(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := newCluster(t)
		c.cfg["a"] = c.configure("a")
		c.start("a")
		exp := c.begin("x")
		c.commit(exp, 10, randomBytes(10_000), randomBytes(20_000))
		var backup bytes.Buffer
		if err := c.leader().Backup(within(t), &backup); err != nil {
			t.Fatal(err)
		}
		var refs map[ledger.Digest]uint64
		c.leader().fsm.view(func(s *ledger.State) { refs = s.References() })

		fresh := newCluster(t, "d", "e", "f")
		for name, cfg := range fresh.cfg {
			cfg.hooks.grace = time.Nanosecond
			fresh.cfg[name] = cfg
		}
		fresh.startAll()
		copies := func(d ledger.Digest) (have int) {
			for _, n := range fresh.nodes {
				if n.blobs.Has(d) {
					have++
				}
			}
			return have
		}
		err := fresh.ask(func(leader *Node) error {
			defer leader.blobs.Hold()()
			_, err := leader.readBackup(within(t), tar.NewReader(&atEnd{bytes.NewReader(backup.Bytes()), func() {
				testwait.Until(t, "all blobs everywhere", func() bool {
					for d := range refs {
						if copies(d) < 3 {
							return false
						}
					}
					return true
				})
				for _, n := range fresh.nodes {
					if err := n.Collect(within(t)); err != nil {
						t.Error(err)
					}
				}
			}}))
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		for d := range refs {
			if n := copies(d); n < 2 {
				t.Errorf("%d coordinators have blob %.12s, want a quorum", n, d)
			}
		}
	})
}

func TestForward(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := three(t)
		leader := c.leader()
		for _, n := range c.nodes {
			n.Handle("/v1/", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if n == leader {
					w.Header().Set("ETag", "7")
					w.WriteHeader(http.StatusTeapot)
				} else if err := n.Forward(w, r); err != nil {
					http.Error(w, err.Error(), http.StatusServiceUnavailable)
					return
				}
				body, _ := io.ReadAll(r.Body)
				io.WriteString(w, n.cfg.Name+r.URL.Path+r.Header.Get("Authorization")+r.Header.Get(ForwardedBy)+string(body))
			}))
		}
		follower := c.follower()
		forward := func(header ...string) (*httptest.ResponseRecorder, error) {
			r := httptest.NewRequest("POST", "/v1/x", strings.NewReader("body"))
			r.Header.Set("Authorization", "Bearer 1")
			for _, h := range header {
				r.Header.Set(ForwardedBy, h)
			}
			w := httptest.NewRecorder()
			return w, follower.Forward(w, r)
		}
		testwait.Until(t, "a follower that knows the leader", func() bool { name, _ := follower.Leader(); return name == leader.cfg.Name })
		w, err := forward()
		if want := leader.cfg.Name + "/v1/xBearer 1" + follower.cfg.Name + "body"; err != nil || w.Code != http.StatusTeapot || w.Header().Get("ETag") != "7" || w.Body.String() != want {
			t.Errorf("%d %q, %v, want %q", w.Code, w.Body, err, want)
		}
		var other *NotLeaderError
		if w, err := forward("z"); !errors.As(err, &other) || other.Leader != leader.cfg.Name || w.Body.Len() > 0 {
			t.Errorf("a second time: %v, want a NotLeaderError that names the leader", err)
		}
		if err := leader.Forward(httptest.NewRecorder(), httptest.NewRequest("GET", "/v1/x", nil)); !errors.Is(err, ErrNotLeader) {
			t.Errorf("forward to itself: %v", err)
		}
		c.net.isolate(follower.cfg.Name, true)
		if w, err := forward(); err == nil || w.Body.Len() > 0 {
			t.Errorf("to a leader that cannot be reached: %q, %v", w.Body, err)
		}
	})
}

func TestASlowUploadEndsWithYoungBlobs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const blobs, each = 9, 4 * time.Minute
		began := time.Now()
		last := make([]time.Time, blobs)
		var running, maxRunning atomic.Int32
		u := upload{grace: 10 * time.Minute, put: func(_ context.Context, i int) error {
			maxRunning.Store(max(maxRunning.Load(), running.Add(1)))
			defer running.Add(-1)
			if last[i].IsZero() {
				defer time.Sleep(each)
			}
			last[i] = time.Now()
			return nil
		}}
		if err := u.run(t.Context(), blobs); err != nil {
			t.Fatal(err)
		}
		if took := time.Since(began); took != (blobs+1)/2*each || maxRunning.Load() != 2 {
			t.Errorf("took %v with %d at a time, want %v: two at a time, and what is there costs nothing", took, maxRunning.Load(), (blobs+1)/2*each)
		}
		for i, at := range last {
			if age := time.Since(at); age > u.grace/2 {
				t.Errorf("blob %d is %v old", i, age)
			}
		}
	})
}

func TestAnUploadEndsWithTheFirstError(t *testing.T) {
	wrong := errors.New("wrong")
	puts := 0
	u := upload{grace: time.Hour, put: func(ctx context.Context, i int) error {
		if i == 1 {
			<-ctx.Done() // the other one's doing
			return context.Cause(ctx)
		}
		puts++
		return wrong
	}}
	if err := u.run(t.Context(), 10); !errors.Is(err, wrong) || puts != 1 {
		t.Errorf("%v after %d puts, want the first one's error", err, puts)
	}
}

func TestWhatIsUploadedStaysUntilItIsReleased(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := newCluster(t)
		cfg := c.configure("a")
		cfg.hooks.grace = time.Second
		c.cfg["a"] = cfg
		c.start("a")
		n := c.leader()
		data := [][]byte{[]byte("a"), []byte("b"), []byte("a")}
		release, err := n.PutBlobs(within(t), data...)
		if err != nil {
			t.Fatal(err)
		}
		other, err := n.PutBlob(within(t), []byte("nobody's"))
		if err != nil {
			t.Fatal(err)
		}
		// collected says whether a blob is gone, after another collection.
		collected := func(digest ledger.Digest) func() bool {
			return func() bool {
				if err := n.Collect(within(t)); err != nil {
					t.Fatal(err)
				}
				return !n.blobs.Has(digest)
			}
		}
		testwait.Until(t, "a younger blob that nobody holds is gone", collected(other))
		for _, d := range data {
			if !n.blobs.Has(sha256.Sum256(d)) {
				t.Errorf("%s is gone before it is released", d)
			}
		}
		release()
		release() // is harmless
		for _, d := range data {
			testwait.Until(t, "what is released is gone", collected(sha256.Sum256(d)))
		}

		diskOf(n).used.Store(testDiskRoom)
		if release, err := n.PutBlobs(within(t), []byte("c")); !errors.Is(err, blobs.ErrFull) || release != nil {
			t.Errorf("upload to a full disk: %v, want an ErrFull and nothing to release", err)
		}
	})
}

// Raft loads the snapshot before it returns, and the replicator then already asks for the members.
func TestANodeStartsFromASnapshotWithAMissingBlob(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := three(t)
		part := randomBytes(1000)
		c.commit(c.begin("x"), 10, part)
		c.healthy("x")
		n := c.follower()
		c.snapshot(n)
		c.kill(n.cfg.Name)
		if err := os.Remove(n.blobs.Path(digestOf(part))); err != nil {
			t.Fatal(err)
		}
		c.start(n.cfg.Name)
		testwait.Until(t, "the missing blob", func() bool { return c.nodes[n.cfg.Name].blobs.Has(digestOf(part)) })
	})
}
