package server

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/offers"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

const driven = `
name: driven
seed: 5
data: {dataset: two_moons, samples: 200, noise: 0.1, test_samples: 0}
model: {kind: mlp, hidden: [4]}
loss: {kind: parallel_tempering_cd}
sampler: {kind: mala, steps: 1, step_size: 0.01}
tempering: {rungs: 2, chains: 4, placement: rung}
optimizer: {kind: adam, lr: 0.01}
train: {steps: 4000, batch: 8, cut_every: 0.2, log_every: 50}
evaluate: {samples: 16, scans: 2, measure: 0, projections: 2, figures: false}
backend: {kind: go, threads: 1}
`

// drivenSite is a coordinator with one experiment, whose driver the test starts itself.
type drivenSite struct {
	*drivers
	lead context.Context
	id   ledger.ID
	b    *backend.Backend
	wait sync.WaitGroup
}

func newDriven(t *testing.T, yaml string) *drivenSite {
	t.Helper()
	b := testutil.Backend(t, backend.Go)
	node, err := consensus.Open(t.Context(), consensus.Config{Name: "a", DataDir: t.TempDir(), SegmentSize: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	bus, err := transport.StartServer(t.Context(), transport.ServerOptions{})
	if err != nil {
		t.Fatal(err)
	}
	lead, err := node.Leadership(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	s := &drivenSite{lead: lead, id: ledger.ID{9}, b: b, drivers: newDrivers(site{node: node, server: bus, name: "a", metrics: filepath.Join(t.TempDir(), "metrics"), log: slog.New(slog.NewTextHandler(t.Output(), nil))})}
	t.Cleanup(func() {
		s.wait.Wait()
		bus.Close()
		if err := node.Close(); err != nil {
			t.Error(err)
		}
	})
	outline, err := readOutline([]byte(yaml), "")
	if err != nil {
		t.Fatal(err)
	}
	s.apply(t, ledger.ExpCreate{Name: "driven", Owner: "me", Spec: outline.YAML, Steps: uint64(outline.Steps), Shards: uint32(outline.Layout.NumShards()), Min: 1, CutEvery: outline.CutEvery})
	return s
}

func (s *drivenSite) apply(t *testing.T, cmd ledger.Command) {
	t.Helper()
	exp := s.id
	if _, ok := cmd.(ledger.QuotaPut); ok {
		exp = ledger.ID{}
	}
	out, err := s.node.Apply(s.lead, exp, cmd)
	if err := errors.Join(err, out.Err); err != nil {
		t.Fatalf("%T: %v", cmd, err)
	}
}

func (s *drivenSite) exp() (exp ledger.Experiment) {
	_, _, _ = s.node.View(s.lead, consensus.Stale, func(st *ledger.State) { exp, _ = st.ByID(s.id) })
	return exp
}

// until waits for a state of the experiment.
func (s *drivenSite) until(t *testing.T, what string, is func(ledger.Experiment) bool) ledger.Experiment {
	t.Helper()
	late := time.After(time.Minute)
	for {
		changed := s.node.Changed()
		exp := s.exp()
		if is(exp) {
			return exp
		}
		select {
		case <-changed:
		case <-time.After(50 * time.Millisecond): // facts are not in the ledger, so there is no signal
		case <-late:
			t.Fatalf("%s: still %v (%s) after a minute", what, exp.Phase, exp.Message)
		}
	}
}

// replica works until its context ends or the driver ends it.
func (s *drivenSite) replica(ctx context.Context, id string) { s.work(ctx, id, offers.Replicated) }

// work is replica for experiments that are built in another way.
func (s *drivenSite) work(ctx context.Context, id string, build func([]byte, string) (replica.Experiment, error)) {
	o := s.replicaOptions(id)
	o.Build = build
	s.wait.Go(func() { _ = replica.Main(ctx, o) })
}

// replicaOptions returns the options of a replica for the experiment.
func (s *drivenSite) replicaOptions(id string) replica.Options {
	var key [32]byte
	_, _, _ = s.node.View(s.lead, consensus.Stale, func(st *ledger.State) { _, key, _ = st.Cluster() })
	return replica.Options{Server: s.server, Token: ledger.ExperimentSecret(key, s.id), ID: id, Build: offers.Replicated, Opened: s.b, Grace: time.Millisecond}
}

// An experiment can be paused after its last replica was lost, and continues from there.
func TestPauseWithoutReplicas(t *testing.T) {
	t.Parallel()
	s := newDriven(t, strings.Replace(driven, "steps: 4000", "steps: 4000000", 1))
	one := s.start(s.lead, s.exp())
	ctx, kill := context.WithCancel(t.Context())
	s.replica(ctx, "0")
	s.until(t, "a cut", func(e ledger.Experiment) bool { return len(e.Cuts) > 1 })
	kill()
	s.until(t, "no replica", func(e ledger.Experiment) bool { return e.Phase == ledger.Waiting })
	s.apply(t, ledger.ExpSet{Desired: ledger.Pause})
	<-one.Done()
	exp := s.exp()
	if exp.Phase != ledger.Paused || len(exp.Holders) != 0 {
		t.Fatalf("%v (%s) with holders %v, want paused, and nobody at work", exp.Phase, exp.Message, exp.Holders)
	}
	s.apply(t, ledger.ExpSet{Desired: ledger.Run})
	two := s.start(s.lead, s.exp())
	s.replica(t.Context(), "1")
	s.until(t, "a cut after the pause", func(e ledger.Experiment) bool { return e.Cuts[len(e.Cuts)-1].Step > exp.Cuts[len(exp.Cuts)-1].Step })
	s.apply(t, ledger.ExpSet{Desired: ledger.Cancel})
	<-two.Done()
	if exp := s.exp(); exp.Phase != ledger.Cancelled {
		t.Errorf("%v (%s), want cancelled", exp.Phase, exp.Message)
	}
}

// If a training continues on another platform than that of its checkpoint, there is exactly one event.
func TestOtherBitsAreAnEvent(t *testing.T) {
	t.Parallel()
	s := newDriven(t, strings.Replace(driven, "steps: 4000", "steps: 4000000", 1))
	var said []string
	for try := range 3 {
		one := s.start(s.lead, s.exp())
		s.replica(t.Context(), strconv.Itoa(try))
		before := s.exp()
		s.until(t, "a cut", func(e ledger.Experiment) bool {
			return len(e.Cuts) > 0 && e.Generation > before.Generation && e.Cuts[len(e.Cuts)-1].Generation == e.Generation
		})
		s.apply(t, ledger.ExpSet{Desired: ledger.Pause})
		<-one.Done()
		if said = s.eventsOf("platform"); len(said) != try/2 {
			t.Fatalf("training %d: events %q, want one in the last alone", try, said)
		}
		if try == 1 { // like a cut from an earlier version
			cut := s.exp().Cuts[len(s.exp().Cuts)-1]
			text := []byte(replica.Platform("v0", "go, gomlx v0, revision 1"))
			digest, err := s.node.PutBlob(t.Context(), text)
			if err != nil {
				t.Fatal(err)
			}
			parts := slices.Clone(cut.Parts)
			at := slices.IndexFunc(parts, func(p ledger.Part) bool { return p.Name == coordinator.PlatformPart })
			parts[at].Digest, parts[at].Bytes = digest, uint64(len(text))
			s.apply(t, ledger.CutReplace{Step: cut.Step, Manifest: cut.Manifest, Parts: parts, Conservation: cut.Conservation})
		}
		s.apply(t, ledger.ExpSet{Desired: ledger.Run})
	}
	if !strings.Contains(said[0], "began on go, gomlx v0, revision 1, this is ") || !strings.Contains(said[0], "not bit for bit") {
		t.Errorf("%q, want both platforms, and what follows", said[0])
	}
	s.apply(t, ledger.ExpSet{Desired: ledger.Cancel})
	<-s.start(s.lead, s.exp()).Done()
}

// A replica of another version takes over when the last lease has ended, without a pause or a new driver.
func TestAnotherPlatformTakesOver(t *testing.T) {
	t.Parallel()
	s := newDriven(t, strings.Replace(driven, "steps: 4000", "steps: 4000000", 1))
	one := s.start(s.lead, s.exp())
	for _, version := range []string{"v1", "v2"} {
		ctx, kill := context.WithCancel(t.Context())
		o := s.replicaOptions(version)
		o.Version = version
		s.wait.Go(func() { _ = replica.Main(ctx, o) })
		s.until(t, "a cut of "+version, func(e ledger.Experiment) bool {
			return len(e.Cuts) > 0 && slices.Contains(e.Holders, version) && e.Cuts[len(e.Cuts)-1].Generation == e.Generation
		})
		kill()
	}
	if said := s.eventsOf("platform"); len(said) != 1 || !strings.Contains(said[0], "were of version v1, these are of v2") {
		t.Errorf("events %q, want one with both versions", said)
	}
	s.apply(t, ledger.ExpSet{Desired: ledger.Cancel})
	<-one.Done()
}

// eventsOf are the texts of the experiment's events of a kind.
func (s *drivenSite) eventsOf(kind string) (texts []string) {
	for _, e := range s.exp().Events {
		if e.Kind == kind {
			texts = append(texts, e.Text)
		}
	}
	return texts
}

// A temporary problem does not end an experiment: it waits, says why, and is tried again with the same replicas.
func TestWhatMayPassIsTriedAgain(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	s := newDriven(t, driven)
	s.apply(t, ledger.QuotaPut{Quota: ledger.Quota{Owner: "me", Bytes: 1}})
	one := s.start(s.lead, s.exp())
	s.replica(t.Context(), "0")
	<-one.Done()
	if exp := s.exp(); exp.Phase != ledger.Waiting || !strings.Contains(exp.Message, "quota") {
		t.Fatalf("%v (%s), want it to wait, and to say that the quota is too small", exp.Phase, exp.Message)
	}
	s.apply(t, ledger.QuotaPut{Quota: ledger.Quota{Owner: "me"}})
	two := s.start(s.lead, s.exp())
	<-two.Done()
	if exp := s.exp(); exp.Phase != ledger.Completed {
		t.Errorf("%v (%s), want completed", exp.Phase, exp.Message)
	}
}

// If a number in a training is not finite, the experiment fails permanently.
func TestDivergedIsFinal(t *testing.T) {
	s := newDriven(t, strings.Replace(driven, "lr: 0.01", "lr: 1e30", 1))
	one := s.start(s.lead, s.exp())
	s.replica(t.Context(), "0")
	<-one.Done()
	if exp := s.exp(); exp.Phase != ledger.Failed || !strings.Contains(exp.Message, "step") {
		t.Errorf("%v (%s), want failed, with the step", exp.Phase, exp.Message)
	}
}

// If a driver's leadership ends, the next driver takes over the replicas and continues from the last cut, with the same final digest.
func TestDriverHandsOver(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	digests := map[string]bool{}
	for range 2 {
		s := newDriven(t, strings.Replace(driven, "cut_every: 0.2", "cut_every: 0.05", 1)) // the first cut comes long before the end
		lead, depose := context.WithCancel(s.lead)
		if len(digests) == 0 { // without interruptions
			lead, depose = s.lead, func() {}
		}
		one := s.start(lead, s.exp())
		s.replica(t.Context(), "0")
		s.until(t, "a cut", func(e ledger.Experiment) bool { return len(e.Cuts) > 1 })
		depose()
		if lead != s.lead {
			<-one.Done()
			if exp := s.exp(); exp.Phase != ledger.Running || len(exp.Replicas) != 1 {
				t.Fatalf("%v with %d replicas, want it running with its replica", exp.Phase, len(exp.Replicas))
			}
			one = s.start(s.lead, s.exp())
		}
		<-one.Done()
		exp := s.exp()
		digests[fmt.Sprint(exp.Phase, exp.Cuts[len(exp.Cuts)-1].Manifest)] = true
	}
	if len(digests) != 1 {
		t.Errorf("%v, want both the same", digests)
	}
}

// If the gradient is exactly 0, the experiment fails and says what to change.
func TestClusterStopsWithoutGradient(t *testing.T) {
	s := newDriven(t, `
name: nowhere
seed: 5
data: {dataset: pinwheel, samples: 40, test_samples: 10}
model: {kind: time_mlp, hidden_dim: 4, depth: 1, time_frequencies: 4}
loss: {kind: equilibrium_matching, energy_type: l2}
sampler: {kind: flow, integrator: heun, steps: 2}
train: {steps: 200, batch: 8}
backend: {kind: go, threads: 1}
`)
	one := s.start(s.lead, s.exp())
	s.replica(t.Context(), "0")
	<-one.Done()
	if exp := s.exp(); exp.Phase != ledger.Failed || !strings.Contains(exp.Message, "gradient of the loss is exactly 0") {
		t.Errorf("%v (%s), want failed, for want of a gradient", exp.Phase, exp.Message)
	}
}

// Early stopping works in a cluster as in a folder, with the same weights, even if another coordinator continues the training.
func TestClusterStopsEarly(t *testing.T) {
	t.Parallel()
	var rows strings.Builder
	rows.WriteString("a,b,c,d,e,f\n")
	for i, state := 0, uint32(12345); i < 30; i++ { // noise, which is memorised at once
		for j := range 6 {
			state = state*1664525 + 1013904223
			fmt.Fprintf(&rows, "%d%s", state>>31, []string{",", "\n"}[j/5])
		}
	}
	path := filepath.Join(t.TempDir(), "few.csv")
	if err := os.WriteFile(path, []byte(rows.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	yaml := `
name: few
seed: 1
data: {dataset: csv, path: ` + path + `, states: binary, validation_fraction: 0.3}
model: {kind: pairwise}
loss: {kind: persistent_cd}
tempering: {chains: 20}
optimizer: {kind: sgd, lr: 0.3}
train: {steps: 2000, batch: 8, patience: 3, frames: 0, cut_every: 0, log_every: 10}
evaluate: {samples: 10, scans: 2, measure: 0, every: 10, figures: false}
backend: {kind: go, threads: 1}
`
	cfg, err := recipes.Parse(path, []byte(yaml), nil)
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), "run")
	alone, err := runs.Train(t.Context(), cfg, runs.Options{Out: dir})
	if err != nil {
		t.Fatal(err)
	}
	want, _, err := checkpoint.ReadSafetensors(filepath.Join(dir, "params.safetensors"))
	if err != nil {
		t.Fatal(err)
	}
	s := newDriven(t, yaml)
	lead, depose := context.WithCancel(s.lead)
	one := s.start(lead, s.exp())
	s.replica(t.Context(), "0")
	s.until(t, "a record", func(ledger.Experiment) bool { f, _ := s.Facts(s.id); return f.Step >= 15 })
	s.Settle(t.Context())
	depose()
	<-one.Done()
	<-s.start(s.lead, s.exp()).Done()
	exp := s.exp()
	last := exp.Cuts[len(exp.Cuts)-1]
	if exp.Phase != ledger.Completed || !strings.Contains(exp.Message, "stopped: 3 checks") || int(last.Step) != alone.Steps || alone.Steps == 2000 {
		t.Fatalf("%v (%s), last cut at step %d, want it completed at step %d, before step 2000", exp.Phase, exp.Message, last.Step, alone.Steps)
	}
	i := slices.IndexFunc(last.Parts, func(p ledger.Part) bool { return p.Name == coordinator.BestPart })
	if i < 0 {
		t.Fatalf("no %s among the parts of the last cut", coordinator.BestPart)
	}
	data, err := s.node.Blob(t.Context(), last.Parts[i].Digest)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := replica.DecodeTensors(data); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("weights %v (%v), want those of the run in a folder, %v", got, err, want)
	}
}

// Replicas may need minutes before the first step, for example to compile. The message must not say that replicas are missing.
func TestAnExperimentThatBeginsDoesNotAskForReplicas(t *testing.T) {
	s := newDriven(t, driven)
	one := s.start(s.lead, s.exp())
	built, compiled := make(chan struct{}), make(chan struct{})
	s.work(t.Context(), "0", func(yaml []byte, dir string) (replica.Experiment, error) {
		exp, err := offers.Replicated(yaml, dir)
		member := exp.Member
		exp.Member = func(b *backend.Backend, group int, local []uint32, mesh engine.Mesh) (replica.Member, error) {
			close(built)
			<-compiled
			return member(b, group, local, mesh)
		}
		return exp, err
	})
	<-built
	if exp := s.exp(); exp.Phase != ledger.Waiting || exp.Message != "for the first step: the replicas prepare it" {
		t.Errorf("%v (%s), want it to wait for the replicas that are there", exp.Phase, exp.Message)
	}
	close(compiled)
	s.until(t, "that it runs", func(e ledger.Experiment) bool { return e.Phase == ledger.Running && e.Message == "" })
	s.apply(t, ledger.ExpSet{Desired: ledger.Cancel})
	<-one.Done()
}

// Problems of a training are shown next to its phase while they last, under every leader.
func TestATroubleThatIsOverIsNotShown(t *testing.T) {
	s := newDriven(t, driven)
	s.apply(t, ledger.ExpPhase{Phase: ledger.Running})
	trouble := []progress.Trouble{{Key: "dead_swaps", Text: "rungs 0–1 have not swapped"}}
	leads := func() *driver { return &driver{site: s.site, exp: s.exp(), asked: s.lead} }
	shown := func(when, want string) {
		t.Helper()
		if got := s.exp().Message; got != want {
			t.Errorf("%s: %q, want %q", when, got, want)
		}
	}
	one := leads()
	one.warn(300, trouble, trouble)
	one.warn(350, nil, trouble)
	shown("while it lasts", "step 300: rungs 0–1 have not swapped")
	one.warn(400, nil, nil)
	shown("afterwards", "")
	one.warn(700, trouble, trouble)
	leads().warn(750, nil, nil)
	shown("under another leader", "")
}

// When a training reaches its time limit, it ends with a cut. Another leader continues to count the time.
func TestTimeLimit(t *testing.T) {
	s := newDriven(t, strings.Replace(driven, "steps: 4000", "steps: 4000000", 1))
	limit := 300 * time.Millisecond
	lead, depose := context.WithCancel(s.lead)
	one := s.start(lead, s.exp())
	s.replica(t.Context(), "0")
	s.until(t, "some work", func(e ledger.Experiment) bool { f, _ := s.Facts(s.id); return f.Worked > limit/2 })
	s.Settle(t.Context())
	depose()
	<-one.Done()
	s.until(t, "the level of terms", func(ledger.Experiment) (there bool) {
		_, _, _ = s.node.View(s.lead, consensus.Stale, func(st *ledger.State) { there = st.Feature() >= 6 })
		return there
	})
	s.apply(t, ledger.ExpSet{Limit: &limit})
	begun := factsOf(s.exp()).Worked
	<-s.start(s.lead, s.exp()).Done()
	exp := s.exp()
	last := exp.Cuts[len(exp.Cuts)-1].Step
	if want := fmt.Sprintf("its time limit of 300ms is over: at the checkpoint of step %d", last); exp.Phase != ledger.Cancelled || exp.Message != want {
		t.Errorf("%v (%s), want cancelled: %s", exp.Phase, exp.Message, want)
	}
	if worked := factsOf(exp).Worked; begun < limit/2 || worked < limit {
		t.Errorf("%v were counted before, and %v in all, want more than %v and %v", begun, worked, limit/2, limit)
	}
}

// An experiment whose replicas still prepare the first step gives them up at once.
func TestMakingRoomBeforeTheFirstStep(t *testing.T) {
	s := newDriven(t, driven)
	one := s.start(s.lead, s.exp())
	s.until(t, "that it waits", func(e ledger.Experiment) bool { return e.Phase == ledger.Waiting })
	one.(yielder).Yield("urgent", nil)
	<-one.Done()
	if exp := s.exp(); exp.Phase != ledger.Queued || exp.Message != "makes room for urgent: before its first checkpoint" {
		t.Errorf("%v (%s), want it queued", exp.Phase, exp.Message)
	}
}

// An experiment that gives up its replicas is queued at a cut, and continues from there to the same result.
func TestMakingRoomChangesNothing(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	digests := map[string]bool{}
	for _, yields := range []bool{false, true} {
		s := newDriven(t, driven)
		one := s.start(s.lead, s.exp())
		s.replica(t.Context(), "0")
		s.until(t, "a cut", func(e ledger.Experiment) bool { return len(e.Cuts) > 1 })
		if yields {
			one.(yielder).Yield("urgent", nil)
			<-one.Done()
			exp := s.exp()
			if exp.Phase != ledger.Queued || !strings.HasPrefix(exp.Message, "makes room for urgent: at the checkpoint of step ") || len(exp.Holders) > 0 {
				t.Fatalf("%v (%s) with holders %v, want it queued", exp.Phase, exp.Message, exp.Holders)
			}
			s.apply(t, ledger.ExpPhase{Phase: ledger.Waiting})
			one = s.start(s.lead, s.exp())
			s.replica(t.Context(), "1")
		}
		<-one.Done()
		exp := s.exp()
		digests[fmt.Sprint(exp.Phase, exp.Cuts[len(exp.Cuts)-1].Manifest)] = true
	}
	if len(digests) != 1 {
		t.Errorf("%v, want both the same", digests)
	}
}
