//go:build linux

package chaos

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// size is the length of the test: short by default, long with KELVIN_CHAOS=long.
type size struct {
	coordinators, replicas int
	deck                   Deck
	faults                 int
	longest                time.Duration // of a fault
	experiments            []string
	steps                  int  // of each
	clocks                 bool // that can jump: all packages are compiled for them, which takes minutes the first time
}

var (
	short = size{3, 4, Commonest, 10, 7 * time.Second, []string{ladder, groups}, 500, false}
	long  = size{3, 8, Everything, 63, 30 * time.Second, []string{ladder, groups, wide, columns}, 6000, true}
)

// The experiments: chains whose states move between replicas; groups whose parameters are averaged with momentum and sent with errors that
// later rounds correct; columns that wait in a buffer, with fewer shards than replicas. Together they have every kind of state that a cut
// can contain.
const ladder = `
name: ladder
seed: 11
data: {dataset: two_moons, samples: 300, noise: 0.1, test_samples: 0}
model: {kind: mlp, hidden: [8]}
loss: {kind: parallel_tempering_cd}
sampler: {kind: mala, steps: 2, step_size: 0.01}
tempering: {rungs: 4, chains: 8, split: 2, placement: rung}
optimizer: {kind: adam, lr: 0.01}
train: {steps: STEPS, batch: 16, cut_every: 1, log_every: 100}
evaluate: {samples: 64, scans: 4, measure: 0, projections: 8, figures: false}
backend: {kind: go, threads: 1}
`

const groups = `
name: groups
seed: 12
data: {dataset: two_moons, samples: 300, noise: 0.1, test_samples: 0}
model: {kind: mlp, hidden: [8]}
loss: {kind: parallel_tempering_cd}
sampler: {kind: mala, steps: 2, step_size: 0.01}
tempering: {rungs: 3, chains: 4, placement: rung}
optimizer: {kind: adam, lr: 0.01}
averaging: {groups: 2, every: 10, outer: nesterov, format: int8}
train: {steps: STEPS, batch: 16, cut_every: 1, log_every: 100}
evaluate: {samples: 64, scans: 4, measure: 0, projections: 8, figures: false}
backend: {kind: go, threads: 1}
`

const columns = `
name: columns
seed: 13
data: {dataset: two_moons, samples: 300, noise: 0.1, test_samples: 0}
model: {kind: mlp, hidden: [8]}
loss: {kind: parallel_tempering_cd}
sampler: {kind: mala, steps: 2, step_size: 0.01}
tempering: {rungs: 3, chains: 4, placement: ladder}
buffer: {size: 12, reinit: 0.1}
optimizer: {kind: adam, lr: 0.01, ema: 0.9}
averaging: {groups: 3, every: 10}
train: {steps: STEPS, batch: 16, cut_every: 1, log_every: 100}
evaluate: {samples: 64, scans: 4, measure: 0, projections: 8, figures: false}
backend: {kind: go, threads: 1}
`

// wide has enough parameters for slices and direct connections, and so few rows that most of a step is their reduction and broadcast. It has
// its own number of steps, since they are slow.
const wide = `
name: wide
seed: 14
data: {dataset: two_moons, samples: 300, noise: 0.1, test_samples: 0}
model: {kind: mlp, hidden: [256, 256]}
loss: {kind: parallel_tempering_cd}
sampler: {kind: mala, steps: 1, step_size: 0.01}
tempering: {rungs: 2, chains: 64, split: 4}
optimizer: {kind: adam, lr: 0.001}
averaging: {groups: 2, every: 5}
train: {steps: 1200, batch: 64, cut_every: 1, log_every: 100}
evaluate: {samples: 64, scans: 4, measure: 0, projections: 8, figures: false}
backend: {kind: go, threads: 1}
`

// A training whose processes are repeatedly killed, frozen and cut off gives the same numbers as an undisturbed one, and everything that
// was acknowledged stays. KELVIN_CHAOS_SEED repeats a sequence of faults; KELVIN_CHAOS_DIR is an empty folder in which data and logs are
// kept. KELVIN_CHAOS_PUNCTUAL=1 also checks the lost work by the clock, which needs an idle machine.
func TestNoRunDiffersForItsFaults(t *testing.T) {
	testlength.Heavy(t)
	if testing.Short() {
		t.Skip("starts seven processes and kills them for a minute")
	}
	size := short
	if os.Getenv("KELVIN_CHAOS") == "long" {
		size = long
	}
	seed := uint64(time.Now().UnixNano() % 1_000_000)
	if text := os.Getenv("KELVIN_CHAOS_SEED"); text != "" {
		var err error
		if seed, err = strconv.ParseUint(text, 10, 64); err != nil {
			t.Fatalf("KELVIN_CHAOS_SEED: %v", err)
		}
	}
	punctual := os.Getenv("KELVIN_CHAOS_PUNCTUAL") != ""
	if !punctual {
		t.Parallel() // it mostly waits
	}
	t.Logf("KELVIN_CHAOS_SEED=%d", seed)
	dir := ""
	if size.clocks {
		dir = t.TempDir()
		testinputs.Programs(t)
		if err := BuildWithClocks(t.Context(), dir); err != nil {
			t.Fatal(err)
		}
	} else {
		dir = programs(t)
	}
	var experiments []Experiment
	for _, text := range size.experiments {
		experiments = append(experiments, undisturbed(t, dir, strings.Replace(text, "STEPS", strconv.Itoa(size.steps), 1)))
	}
	data := t.TempDir()
	if d := os.Getenv("KELVIN_CHAOS_DIR"); d != "" {
		data = d
		if err := os.MkdirAll(data, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	cluster, err := Start(t.Context(), ClusterConfig{Dir: data, Programs: dir, Coordinators: size.coordinators, Replicas: size.replicas, Punctual: punctual, Certificates: true, Clocks: size.clocks})
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()
	faults := Plan(seed, size.deck, size.faults, size.longest)
	if err := CanSpoilDisks(); err != nil {
		t.Logf("without faults of disks: %v", err)
		faults = slices.DeleteFunc(faults, func(f Fault) bool { return slices.Contains(diskKinds, f.Kind) })
	}
	report, err := cluster.Run(t.Context(), experiments, faults, t.Logf)
	t.Logf("\n%s", report)
	if err != nil {
		t.Errorf("KELVIN_CHAOS_SEED=%d: %v\n%s", seed, err, cluster.Logs(30))
	}
}

// A coordinator whose disk is put back to an earlier copy has forgotten what it acknowledged together with the leader. If it then meets the
// third one, which was away at that time, these two are a majority: they must not lead until the old leader is back.
func TestAcknowledgedCommandsOutliveAnOlderDisk(t *testing.T) {
	testlength.Heavy(t)
	struck(t, Fault{Kind: RestoreAlone, Gap: 20, Hold: 2 * time.Second})
}

// The certificate of the leader ends: another coordinator leads, and commands work, also while the certificate is not renewed.
func TestAnotherLeadsWhenTheLeadersCertificateEnds(t *testing.T) {
	testlength.Heavy(t)
	struck(t, Fault{Kind: ExpireLeader, Gap: 20, Hold: 5 * time.Second})
}

// The leader's disk has no room, no inodes, or is read-only: another coordinator leads, the training goes on, and the first one recovers.
func TestAnotherLeadsWhenTheLeaderCannotStore(t *testing.T) {
	testlength.Heavy(t)
	if err := CanSpoilDisks(); err != nil {
		t.Skip(err)
	}
	var faults []Fault
	for _, kind := range diskKinds {
		faults = append(faults, Fault{Kind: kind, Gap: 20, Hold: 2 * time.Second})
	}
	struck(t, faults...)
}

// Clocks jump by days and years: beyond the end of certificates and credentials, and before their beginning.
func TestClocksJump(t *testing.T) {
	if os.Getenv("KELVIN_TEST_LONG") != "1" {
		t.Skip("compiles all packages with another clock, want KELVIN_TEST_LONG=1")
	}
	const day = 24 * time.Hour
	var faults []Fault
	for _, kind := range []Kind{JumpLeader, JumpFollower, JumpReplica} {
		for _, by := range []time.Duration{2 * day, -2 * day, 900 * day, -900 * day} {
			faults = append(faults, Fault{Kind: kind, Gap: 20, Hold: 4 * time.Second, Jump: by})
		}
	}
	struck(t, faults...)
}

// Replicas are killed, frozen and lost while the others wait for their slices.
func TestFaultsInTheMiddleOfReductions(t *testing.T) {
	if os.Getenv("KELVIN_TEST_LONG") != "1" && os.Getenv("KELVIN_CHAOS") != "long" {
		t.Skip("trains a larger model for two minutes, want KELVIN_TEST_LONG=1")
	}
	var faults []Fault
	for _, kind := range []Kind{KillReplica, KillReplicas, FreezeReplica, LoseReplica, KillLeaderReplica, KillReplica} {
		faults = append(faults, Fault{Kind: kind, Gap: 20, Hold: 7 * time.Second})
	}
	struckIn(t, wide, 4, faults)
}

// Each kind of link breaks in both directions and in each alone, and then several at once. The training must go on before they are repaired.
func TestTrainingGoesOnOverBrokenLinks(t *testing.T) {
	if os.Getenv("KELVIN_TEST_LONG") != "1" && os.Getenv("KELVIN_CHAOS") != "long" {
		t.Skip("breaks links for three minutes, want KELVIN_TEST_LONG=1")
	}
	const hold = 7 * time.Second // Leases, routes and connections time out within it.
	faults := []Fault{{Kind: SplitReplicas, Gap: 20, Hold: hold}, {Kind: BreakReplicasLeader, Gap: 20, Hold: hold}}
	for _, way := range []Way{BothWays, Forward, Backward} {
		for _, kind := range singleLinks {
			faults = append(faults, Fault{Kind: kind, Gap: 20, Hold: hold, Way: way})
		}
	}
	struckIn(t, strings.Replace(ladder, "STEPS", "6000", 1), 4, faults)
}

// A replica and the leader are killed while the replicas evaluate. The evaluation continues from its checkpoints, and ends with the
// metrics and the samples of one process.
func TestFaultsDuringAnEvaluation(t *testing.T) {
	testlength.Heavy(t)
	kinds := []Kind{KillReplica, KillLeader}
	if os.Getenv("KELVIN_CHAOS") == "long" {
		kinds = append(kinds, FreezeReplica, CutLeader, KillCoordinators, EndReplica)
	}
	var faults []Fault
	for _, kind := range kinds {
		faults = append(faults, Fault{Kind: kind, Hold: time.Second / 2, InEvaluation: true})
	}
	lengths := fmt.Sprintf("scans: 14, measure: %d, budget: 0,", scansForAFault*len(kinds)) // without a budget it does not end early
	text := strings.NewReplacer("STEPS", "10", "cut_every: 1,", "cut_every: 0.2,", "scans: 4, measure: 0,", lengths).Replace(ladder)
	struckIn(t, text, 3, faults) // after a loss, two still share the scans
}

// scansForAFault take six seconds at least, see evaluationDelay.
const scansForAFault = 150

// struck trains a small model while faults happen, one after another.
func struck(t *testing.T, faults ...Fault) {
	t.Helper()
	struckIn(t, strings.Replace(ladder, "STEPS", "300", 1), 2, faults)
}

// struckIn is struck for an experiment on some replicas.
func struckIn(t *testing.T, text string, replicas int, faults []Fault) {
	t.Helper()
	if testing.Short() {
		t.Skip("starts five processes or more and trains for a few seconds")
	}
	t.Parallel() // they mostly wait
	clocks := slices.ContainsFunc(faults, func(f Fault) bool { return f.Jump != 0 })
	dir := programs(t)
	if clocks {
		dir = t.TempDir()
		testinputs.Programs(t)
		if err := BuildWithClocks(t.Context(), dir); err != nil {
			t.Fatal(err)
		}
	}
	experiment := undisturbed(t, dir, text)
	cluster, err := Start(t.Context(), ClusterConfig{Dir: t.TempDir(), Programs: dir, Coordinators: 3, Replicas: replicas, Certificates: true, Clocks: clocks})
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()
	if report, err := cluster.Run(t.Context(), []Experiment{experiment}, faults, t.Logf); err != nil {
		t.Errorf("%v\n%s\n%s", err, report, cluster.Logs(30))
	}
}

// A replica that is cut off when its experiment ends does not learn about the end, but still asks for new work.
func TestAReplicaThatMissedTheEndAsksForOtherWork(t *testing.T) {
	testlength.Heavy(t)
	if testing.Short() {
		t.Skip("starts three processes and trains for a few seconds")
	}
	t.Parallel() // they mostly wait
	dir := programs(t)
	experiment := undisturbed(t, dir, strings.Replace(ladder, "STEPS", "400", 1))
	cluster, err := Start(t.Context(), ClusterConfig{Dir: t.TempDir(), Programs: dir, Coordinators: 1, Replicas: 2})
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()
	r := cluster.newRun([]Experiment{experiment}, t.Logf)
	defer r.leave()
	if err := r.begin(t.Context()); err != nil {
		t.Fatal(err)
	}
	cluster.Network.Isolate(cluster.Replicas[1].Name)
	if _, err := r.watch.until(t.Context(), patience, func(e api.Experiment) bool { return e.Phase == api.Completed }); err != nil {
		t.Fatal(err)
	}
	cluster.Network.Heal()
	if err := r.finish(t.Context()); err != nil {
		t.Errorf("%v\n%s", err, cluster.Logs(10))
	}
}

// bin is the folder for the programs, which are built once.
var (
	bin   string
	build = sync.OnceValue(func() error { return Build(context.Background(), bin) })
)

func TestMain(m *testing.M) {
	var err error
	if bin, err = os.MkdirTemp("", "kelvin-chaos"); err != nil {
		panic(err)
	}
	code := m.Run()
	os.RemoveAll(bin)
	os.Exit(code)
}

func programs(t *testing.T) string {
	t.Helper()
	testinputs.Programs(t)
	if err := build(); err != nil {
		t.Fatal(err)
	}
	return bin
}

// undisturbed trains an experiment in one process, with further environment variables.
func undisturbed(t *testing.T, programs, text string, env ...string) Experiment {
	t.Helper()
	dir := t.TempDir()
	file, out := filepath.Join(dir, "x.yaml"), filepath.Join(dir, "run")
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), filepath.Join(programs, "coordinator"), "train", file, "--out", out, "--set", "train.cut_every=0")
	cmd.Env = append(os.Environ(), env...)
	start := time.Now()
	if said, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, said)
	}
	raw, err := os.ReadFile(filepath.Join(out, "run.json"))
	if err != nil {
		t.Fatal(err)
	}
	var info struct {
		Name, Digest string
		Steps        int
	}
	if err := json.Unmarshal(raw, &info); err != nil {
		t.Fatal(err)
	}
	t.Logf("%s: %d steps in one process in %v, digest %.12s", info.Name, info.Steps, time.Since(start).Round(time.Millisecond), info.Digest)
	return Experiment{Name: info.Name, YAML: []byte(text), Digest: info.Digest, Dir: out}
}
