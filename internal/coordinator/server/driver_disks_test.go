package server

import (
	"crypto/sha256"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
)

// spoilDisk takes the folder of the blobs away, until heal is called.
func (s *drivenSite) spoilDisk(t *testing.T) (heal func()) {
	dir := filepath.Dir(filepath.Dir(s.node.Blobs().Path(ledger.Digest{})))
	if err := os.Rename(dir, dir+"-away"); err != nil {
		t.Fatal(err)
	}
	return func() {
		if err := os.Rename(dir+"-away", dir); err != nil {
			t.Fatal(err)
		}
	}
}

func waitsForADisk(e ledger.Experiment) bool {
	return e.Phase == ledger.Waiting && strings.HasPrefix(e.Message, noDisk+"coordinator a's disk fails")
}

func TestAnExperimentWaitsForADiskWithoutRepeatingSteps(t *testing.T) {
	t.Parallel()
	s := newDriven(t, strings.Replace(driven, "steps: 4000", "steps: 4000000", 1))
	one := s.start(s.lead, s.exp()).(*driver)
	s.replica(t.Context(), "0")
	before := s.until(t, "a cut", func(e ledger.Experiment) bool { return e.Phase == ledger.Running && len(e.Cuts) > 1 })
	heal := s.spoilDisk(t)
	stopped := s.until(t, "the wait", waitsForADisk)
	one.say(s.lead, ledger.Running, "step 5: the loss grows")
	if exp := s.exp(); !waitsForADisk(exp) || one.activeSince() <= exp.Version {
		t.Errorf("%v (%s), losses count from %d on; want it waiting, and none counted", exp.Phase, exp.Message, one.activeSince())
	}
	heal()
	after := s.until(t, "another cut", func(e ledger.Experiment) bool {
		return e.Phase == ledger.Running && e.Message == "" && findProgress(&e) > stopped.Version
	})
	if redone := one.Facts().Redone; after.Generation != before.Generation || redone != 0 {
		t.Errorf("generation %d after %d, %d steps are repeated; want the same, and none", after.Generation, before.Generation, redone)
	}

	defer s.spoilDisk(t)()
	s.until(t, "the second wait", waitsForADisk)
	s.apply(t, ledger.ExpSet{Desired: ledger.Cancel})
	<-one.Done()
	if exp := s.exp(); exp.Phase != ledger.Cancelled {
		t.Errorf("%v (%s), want cancelled", exp.Phase, exp.Message)
	}
}

func TestAnExperimentThatDoesNotFitGivesItsReplicasToOthers(t *testing.T) {
	t.Parallel()
	s := newDriven(t, strings.Replace(driven, "steps: 4000", "steps: 4000000", 1))
	one := s.start(s.lead, s.exp()).(*driver)
	s.replica(t.Context(), "0")
	s.until(t, "a cut", func(e ledger.Experiment) bool { return e.Phase == ledger.Running && len(e.Cuts) > 1 })
	tooLarge := s.node.Blobs().Refuse(1 << 60)
	consider := func() {
		one.saying.Lock()
		defer one.saying.Unlock()
		one.othersWait = time.Now().Add(-asideAfter)
		one.considerStandingAside(s.lead, tooLarge)
	}
	defer s.spoilDisk(t)()
	s.until(t, "the wait", waitsForADisk)
	if consider(); one.storing.Err() != nil {
		t.Error("it gives up its replicas, though nobody needs them")
	}
	for _, cmd := range []ledger.Command{
		ledger.ExpCreate{Name: "small", Owner: "me", Spec: []byte("name: small"), Steps: 1, Shards: 1, Min: 1},
		ledger.ExpPhase{Phase: ledger.Queued, Message: "for replicas, 1 are needed to begin"},
	} {
		if out, err := s.node.Apply(s.lead, ledger.ID{10}, cmd); err != nil || out.Err != nil {
			t.Fatal(err, out.Err)
		}
	}
	consider()
	exp := s.until(t, "no replicas", func(e ledger.Experiment) bool { return len(e.Replicas)+len(e.Holders) == 0 })
	free := []idleReplica{{id: "0"}}
	(&leadership{drivers: map[ledger.ID]Driver{s.id: one}}).avoidAside(free)
	if given := newPlan([]ledger.Experiment{exp}, free, false).give; len(given) > 0 || exp.Phase != ledger.Waiting || one.ended() {
		t.Errorf("%v (%s) gets %v, want it to wait without replicas", exp.Phase, exp.Message, given)
	}
	s.apply(t, ledger.ExpSet{Desired: ledger.Cancel})
	<-one.Done()
}

func TestLossesDuringAPauseOfTheLeaderDoNotCount(t *testing.T) {
	t.Parallel()
	s := newDriven(t, driven)
	s.apply(t, ledger.ExpPhase{Phase: ledger.Waiting})
	one := drive(s.lead, s.site, s.exp(), failures{all: 1})
	counted := func(d Driver) int {
		exp := s.exp()
		losses, _ := recentLosses(&exp, (&leadership{drivers: map[ledger.ID]Driver{s.id: d}}).blamesSince(&exp))
		return len(losses)
	}
	lose := func(name string) {
		s.apply(t, ledger.Register{Replica: name, Incarnation: 1})
		s.apply(t, ledger.LeaseEnd{Replica: name, Token: s.exp().Replicas[0].Token, Lost: true})
	}
	lose("during")
	if during, between := counted(one), counted(nil); during != 0 || between != 0 {
		t.Errorf("%d losses count during the pause, and %d between two drivers; want none", during, between)
	}
	testwait.Within(t, time.Minute, "the end of the pause", func() bool { return one.activeSince() <= s.exp().Version })
	lose("after")
	if n := counted(one); n != 1 {
		t.Errorf("%d losses count after the pause, want the later one", n)
	}
	s.apply(t, ledger.ExpSet{Desired: ledger.Cancel})
	<-one.Done()
}

func TestAReaderKeepsItsCheckpointAndDeleteFreesTheRest(t *testing.T) {
	t.Parallel()
	c := start(t, nil)
	admin := c.admin(t)
	_, id := submit(t, admin, "moons")
	c.atWork(t, id)
	manifest, part := []byte("manifest"), []byte("part")
	unpin, err := c.node.PutBlobs(t.Context(), manifest, part)
	if err != nil {
		t.Fatal(err)
	}
	cut := ledger.CutCommit{Generation: 1, Step: 1, Manifest: sha256.Sum256(manifest), Parts: []ledger.Part{{Name: "params", Digest: sha256.Sum256(part), Bytes: 4}}}
	c.apply(t, id, cut)
	unpin()
	c.apply(t, id, ledger.ExpPhase{Phase: ledger.Failed})
	release := admin.KeepBlobs(t.Context(), []string{cut.Manifest.String()})
	if err := admin.Delete(t.Context(), "moons", 0); err != nil {
		t.Fatal(err)
	}
	store := c.node.Blobs()
	if read, other := store.Has(cut.Manifest), store.Has(cut.Parts[0].Digest); !read || other {
		t.Errorf("after the deletion the blob of the reader is there: %t, the other: %t", read, other)
	}
	release()
	testwait.Within(t, readerLasts/2, "the removal of what was read", func() bool { return !store.Has(cut.Manifest) })
}
