package runs

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

const (
	// coordinatorFolder, in a run's folder, is the data directory of a coordinator that took over the run, see [Adopt]. In earlier
	// versions, every training had one.
	coordinatorFolder = "coordinator"
	// keeperName is the name of that coordinator.
	keeperName = "train"
)

// Adopt prepares the data directory of `coordinator serve` if it is the folder coordinator/ of a run and still empty: the run becomes an
// experiment there, with its last cut. It does not change any other directory.
func Adopt(ctx context.Context, dataDir string) (err error) {
	dataDir, err = filepath.Abs(dataDir)
	if err != nil {
		return err
	}
	f := folder{dir: filepath.Dir(dataDir)}
	if filepath.Base(dataDir) != coordinatorFolder || !f.has(model.ExperimentFile) || consensus.NameIn(dataDir) != "" {
		return nil
	}
	defer func() {
		if err != nil {
			err = fmt.Errorf("coordinator of the run: %w", err)
		}
	}()
	held, err := f.lock(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, held.Unlock()) }()
	cut, _, err := f.cuts().LatestGood()
	if err != nil {
		return err
	}
	cfg, err := LoadExperiment(f.dir)
	if err != nil {
		return err
	}
	steps := cfg.TotalSteps(0)
	if info, err := runlog.ReadRunInfo(f.dir); err == nil { // right after the first cut there is no run.json yet
		steps = info.StepsWanted
	}
	l, err := openLedger(ctx, dataDir)
	if err == nil {
		err = l.begin(ctx, cfg, steps, cut)
	}
	return errors.Join(err, l.close())
}

// discardLedger removes the coordinator's folder, unless a process uses it or trains the run.
func (f folder) discardLedger() error {
	held, err := f.lock(context.Background())
	if err != nil {
		return err
	}
	return errors.Join(f.removeLedger(), held.Unlock())
}

// removeLedger is discardLedger for a caller that holds the run's lock.
func (f folder) removeLedger() error { return consensus.Discard(f.path(coordinatorFolder)) }

// takeBack closes the ledger in a run's folder, if there is one, and returns the cut from which the training continues. This is the last
// cut of the ledger if wanted is set and it is newer than cut. A ledger that is in use or has other experiments is an error and does not
// change.
func (f folder) takeBack(ctx context.Context, cut *checkpoint.Cut, newer bool) (_ *checkpoint.Cut, err error) {
	dir := f.path(coordinatorFolder)
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
		return cut, nil
	}
	defer func() {
		if err != nil {
			err = fmt.Errorf("coordinator of the run, %s: %w", dir, err)
		}
	}()
	l, err := openLedger(ctx, dir)
	if err == nil && newer {
		if last, err := l.link(ctx, f.cuts(), cut.Step); err == nil { // a damaged one is not used
			cut = last
		}
	}
	if err := l.close(); err != nil {
		return nil, err
	}
	if err != nil && !errors.Is(err, consensus.ErrCorrupt) {
		return nil, err
	}
	return cut, consensus.Discard(dir)
}

// runLedger is a single coordinator whose only experiment is a run.
type runLedger struct {
	node *consensus.Node
	exp  ledger.ID
	lead context.Context
	end  context.CancelFunc
}

func openLedger(ctx context.Context, dir string) (*runLedger, error) {
	l := &runLedger{end: func() {}}
	var err error
	// No limits on disk space or write speed: nothing else uses this ledger.
	if l.node, err = consensus.Open(ctx, consensus.Config{Name: keeperName, DataDir: dir, SegmentSize: 1 << 20, FillDisk: true, BlobRate: math.MaxInt64 / 4}); err != nil {
		return l, err
	}
	alone, cancel := context.WithTimeoutCause(ctx, 10*time.Second, errors.New("it does not lead: if it has become one of several, continue there"))
	defer cancel()
	if _, err := l.node.Leadership(alone); err != nil {
		return l, err
	}
	leads, err := l.node.Leadership(ctx)
	if err != nil {
		return l, err
	}
	l.lead, l.end = context.WithCancel(leads)
	several := 0
	if _, _, err := l.node.View(ctx, consensus.Leader, func(s *ledger.State) {
		if all := s.Experiments(); len(all) == 1 {
			l.exp = all[0].ID
		} else {
			several = len(all)
		}
	}); err != nil {
		return l, err
	}
	if several > 0 {
		return l, fmt.Errorf("it has %d experiments, want only the run's own: serve the folder, and continue there", several)
	}
	return l, nil
}

// begin creates the experiment with its first cut.
func (l *runLedger) begin(ctx context.Context, cfg *experiment.Config, steps int, cut *checkpoint.Cut) error {
	yaml, err := experiment.Marshal(cfg)
	if err != nil {
		return err
	}
	dir, err := filepath.Abs(cfg.Dir)
	if err != nil {
		return err
	}
	_, _ = rand.Read(l.exp[:]) // never fails
	name, shards := cfg.Name, model.LayoutOf(cfg).NumShards()
	if !ledger.IsName(name) {
		name = "run"
	}
	for _, cmd := range []ledger.Command{
		ledger.ExpCreate{Name: name, Owner: keeperName, Spec: yaml, Dir: dir, Steps: uint64(steps), Shards: uint32(shards), Min: 1, CutEvery: cfg.Train.CutInterval()},
		ledger.ExpPhase{Phase: ledger.Waiting}, ledger.ExpPhase{Phase: ledger.Running},
	} {
		out, err := l.node.Apply(ctx, l.exp, cmd)
		if err := errors.Join(err, out.Err); err != nil {
			return err
		}
	}
	store, replica := coordinator.NewLedgerStore(l.lead, l.node, l.exp, nil), "0" // a replica that holds all shards until the cut is stored
	token, err := store.Register(transport.Register{Replica: replica, Incarnation: 1})
	if err != nil {
		return err
	}
	generation, err := store.Open(slices.Repeat([]string{replica}, shards), -1)
	if err != nil {
		return err
	}
	return errors.Join(store.Commit(generation, *cut).Wait(), store.End(replica, token, false))
}

// link links the files of the last cut into a store if it is newer than the given step, and reads it there.
func (l *runLedger) link(ctx context.Context, store checkpoint.Store, after int) (*checkpoint.Cut, error) {
	var last ledger.Cut
	if _, _, err := l.node.View(ctx, consensus.Leader, func(s *ledger.State) {
		if exp, ok := s.ByID(l.exp); ok && len(exp.Cuts) > 0 {
			last = exp.Cuts[len(exp.Cuts)-1]
		}
	}); err != nil {
		return nil, err
	}
	if int(last.Step) <= after {
		return nil, checkpoint.ErrNoCut
	}
	manifest, err := l.node.Blob(ctx, last.Manifest)
	if err != nil {
		return nil, err
	}
	if _, err := store.Adopt(manifest, func(_ string, sum [sha256.Size]byte, path string) error {
		return l.node.Blobs().Link(ctx, ledger.Digest(sum), path)
	}); err != nil {
		return nil, err
	}
	return store.Load(int(last.Step))
}

func (l *runLedger) close() error {
	l.end()
	if l.node == nil {
		return nil
	}
	return l.node.Close()
}
