package coordinator

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/replica/cutfiles"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// LedgerStore is the [Store] of an experiment in the replicated ledger. To commit a cut, it first makes the blobs durable on a quorum, and
// then writes one entry that refers to them.
type LedgerStore struct {
	node *consensus.Node
	exp  ledger.ID
	lead context.Context
	cost func(checkpoint.Cut, time.Duration)

	disks diskWait

	history  *History               // nil: there is none
	attached map[string]*attachment // by name
}

var _ Store = (*LedgerStore)(nil)

// NewLedgerStore returns the store of an experiment. It works until lead ends, a context from [consensus.Node.Leadership]. If cost is not
// nil, it is called for each cut with the time until the cut was durable. Of a cut that a [Fleet] streams from its replicas, cost only gets
// the chains, without their states.
func NewLedgerStore(lead context.Context, node *consensus.Node, exp ledger.ID, cost func(checkpoint.Cut, time.Duration)) *LedgerStore {
	return &LedgerStore{node: node, exp: exp, lead: lead, cost: cost}
}

// apply proposes a command until its outcome is known. A repetition of a command has no effect.
func (j *LedgerStore) apply(cmd ledger.Command) (ledger.Outcome, error) {
	for {
		out, err := j.node.Apply(j.lead, j.exp, cmd)
		switch {
		case j.lead.Err() != nil:
			return out, j.deposed(err)
		case errors.Is(err, consensus.ErrTransfer): // a transfer of the leadership may fail
			select {
			case <-time.After(pause / 10):
			case <-j.lead.Done():
			}
		case !errors.Is(err, consensus.ErrUncertain):
			return out, j.deposed(err)
		}
	}
}

// deposed returns ErrDeposed for an error that the end of the leadership has caused. It returns other errors unchanged.
func (j *LedgerStore) deposed(err error) error {
	if _, other := errors.AsType[*consensus.NotLeaderError](err); err != nil && (other || j.lead.Err() != nil || errors.Is(err, consensus.ErrLeadershipLost)) {
		return fmt.Errorf("%w: %w", ErrDeposed, err)
	}
	return err
}

// experiment returns the experiment from the ledger.
func (j *LedgerStore) experiment() (exp ledger.Experiment, err error) {
	found := false
	_, _, err = j.node.View(j.lead, consensus.Leader, func(s *ledger.State) { exp, found = s.ByID(j.exp) })
	if err == nil && !found {
		err = fmt.Errorf("coordinator: experiment %s: %w", j.exp, ledger.ErrNotFound)
	}
	return exp, j.deposed(err)
}

// Past implements [Store]. If blobs of a cut are damaged or missing on every node, it returns the last undamaged cut; if there is none, the
// error is ErrNoCut of package checkpoint. If a node does not answer but may have a missing blob, Past waits for it.
func (j *LedgerStore) Past() (Past, error) {
	p, index, err := j.pastFiles()
	if index != nil {
		p.Cut, err = index.Load(j.readFile, cutfiles.Parallel, nil)
	}
	return p, err
}

// pastFiles implements [fileStore].
func (j *LedgerStore) pastFiles() (Past, *checkpoint.Index, error) {
	exp, err := j.experiment()
	if err != nil {
		return Past{}, nil, err
	}
	p := Past{Generation: exp.Generation, Holders: exp.Holders}
	var faults []error
	for _, c := range slices.Backward(exp.Cuts) {
		index, err := j.find(c)
		if err == nil {
			p.Damaged = faults
			j.inherit(c.Parts)
			return p, &index, nil
		}
		if _, unknown := errors.AsType[*messages.UnreachableError](err); unknown {
			return p, nil, j.deposed(fmt.Errorf("coordinator: experiment %s: cut of step %d: %w", exp.Name, c.Step, err))
		}
		faults = append(faults, fmt.Errorf("cut of step %d: %w", c.Step, err))
	}
	if len(faults) > 0 {
		return p, nil, errors.Join(append([]error{fmt.Errorf("coordinator: experiment %s: %w", exp.Name, checkpoint.ErrNoCut)}, faults...)...)
	}
	return p, nil, nil
}

// Leases implements [Store].
func (j *LedgerStore) Leases() (out []Lease, err error) {
	exp, err := j.experiment()
	for _, r := range exp.Replicas {
		out = append(out, Lease{transport.Register{Replica: r.Name, Incarnation: r.Incarnation, Device: r.Device, Platform: r.Platform}, r.Token})
	}
	return out, err
}

// orUnreachable returns the error of a blob as [*messages.UnreachableError], unless every node has answered that it has no such blob.
func orUnreachable(err error) error {
	if errors.Is(err, blobs.ErrNotFound) {
		return err
	}
	return &messages.UnreachableError{Err: err}
}

const (
	// tries is the number of attempts for an operation that needs another node. pause is the time between them. Together they are long
	// enough to restart a node.
	tries = 20
	pause = 500 * time.Millisecond
)

// find fetches and verifies the files of a cut. A cut only counts as damaged if no node has an undamaged copy; find asks nodes that do not answer again.
func (j *LedgerStore) find(c ledger.Cut) (index checkpoint.Index, err error) {
	err = j.retryWhile(func() (again bool, err error) {
		index, err = j.check(c)
		_, again = errors.AsType[*messages.UnreachableError](err)
		return again, err
	})
	return index, err
}

// retryWhile repeats try, up to a limit, while it returns that another attempt may help.
func (j *LedgerStore) retryWhile(try func() (again bool, err error)) error {
	for n := 1; ; n++ {
		again, err := try()
		if err == nil || !again || n == tries {
			return err
		}
		select {
		case <-time.After(pause):
		case <-j.lead.Done():
			return err
		}
	}
}

// check is one attempt of find.
func (j *LedgerStore) check(c ledger.Cut) (checkpoint.Index, error) {
	manifest, err := j.node.Blob(j.lead, c.Manifest)
	if err != nil {
		return checkpoint.Index{}, orUnreachable(err)
	}
	index, err := checkpoint.ParseIndex(manifest)
	if err != nil {
		return index, err
	}
	// Decoding without any tensor checks the headers too: the files of an uploaded cut may be anything.
	for {
		_, err = index.Load(func(file checkpoint.File) (io.ReadCloser, error) {
			content, err := j.readFile(file)
			if err != nil {
				return nil, orUnreachable(err)
			}
			return cutfiles.Explained(content, orUnreachable), nil
		}, cutfiles.Parallel, func(string) bool { return false })
		if !errors.Is(err, blobs.ErrCorrupt) { // a damaged copy has been moved away, and is fetched again
			return index, err
		}
	}
}

// Register implements [Store].
func (j *LedgerStore) Register(r transport.Register) (uint64, error) {
	out, err := j.apply(ledger.Register{Replica: r.Replica, Incarnation: r.Incarnation, Device: r.Device, Platform: r.Platform, Takeover: true})
	return out.Value, errors.Join(err, out.Err)
}

// End implements [Store].
func (j *LedgerStore) End(id string, token uint64, lost bool) error {
	out, err := j.apply(ledger.LeaseEnd{Replica: id, Token: token, Lost: lost})
	return errors.Join(err, out.Err)
}

// Open implements [Store].
func (j *LedgerStore) Open(holders []string, from int) (uint64, error) {
	exp, err := j.experiment()
	if err != nil {
		return 0, err
	}
	out, err := j.apply(ledger.GenerationOpen{Number: exp.Generation + 1, Holders: holders, From: int64(from)})
	switch {
	case err != nil:
		return 0, err
	case out.Err == nil:
		_ = j.Flush(exp.Generation + 1) // so that the lost steps are counted; if this fails, the next cut writes them
		return exp.Generation + 1, nil
	case !errors.Is(out.Err, ledger.ErrNotFound):
		return 0, fmt.Errorf("coordinator: generation %d: %w", exp.Generation+1, out.Err)
	}
	if exp, err = j.experiment(); err != nil {
		return 0, err
	}
	lost := slices.DeleteFunc(slices.Clone(holders), func(id string) bool {
		return slices.ContainsFunc(exp.Replicas, func(r ledger.Replica) bool { return r.Name == id })
	})
	if len(lost) == 0 {
		return 0, fmt.Errorf("coordinator: generation %d: %w", exp.Generation+1, out.Err)
	}
	return 0, &goneError{slices.Compact(lost)}
}

// Commit implements [Store].
func (j *LedgerStore) Commit(generation uint64, cut checkpoint.Cut) Commitment {
	return j.begin(generation, func() (cutfiles.Source, error) {
		local, err := cutfiles.Of(cut)
		return local.Source(), err
	}, &cut)
}

// ledgerCommitment is a cut that is being written; err and ended are valid when done is closed.
type ledgerCommitment struct {
	done  chan struct{}
	err   error
	ended time.Time
}

func (c *ledgerCommitment) endedAt() time.Time { return c.ended }

// Wait implements [Commitment].
func (c *ledgerCommitment) Wait() error {
	<-c.done
	return c.err
}

// Done implements [Commitment].
func (c *ledgerCommitment) Done() bool {
	select {
	case <-c.done:
		return true
	default:
		return false
	}
}

// put makes the blobs for a new entry durable. The nodes keep them until release is called.
func (j *LedgerStore) put(data [][]byte) (release func(), err error) {
	if len(data) == 0 { // this needs no disk for blobs
		return func() {}, nil
	}
	return j.durably(func() (func(), error) { return j.node.PutBlobs(j.lead, data...) })
}

// durably repeats put while too few nodes take the blobs.
func (j *LedgerStore) durably(put func() (release func(), err error)) (release func(), err error) {
	err = j.disks.repeat(func() error {
		return j.retryWhile(func() (again bool, err error) { // a node may be restarting
			release, err = put()
			return errors.Is(err, blobs.ErrNoQuorum) && !blobs.IsDiskFault(err), err
		})
	})
	return release, j.deposed(err)
}

// PlatformPart is the part of a cut in the ledger with the platform on which it was made, see replica.Platform. It is not a part of the cut
// itself, whose contents only depend on the experiment.
const PlatformPart = "platform"

// PlatformOf returns the platform of an experiment's replicas, which is that of the latest lease; "" if there is none.
func PlatformOf(replicas []ledger.Replica) string {
	var latest ledger.Replica
	for _, r := range replicas {
		if r.Token >= latest.Token {
			latest = r
		}
	}
	return latest.Platform
}

// Entry returns the ledger's command for a cut, and the blobs that it refers to, with the manifest last. It counts the walkers by their
// labels in the cut.
func Entry(cut checkpoint.Cut) (ledger.CutCommit, []checkpoint.Blob, error) {
	cmd := ledger.CutCommit{Step: uint64(cut.Step)}
	var err error
	if cmd.Conservation, err = CountWalkers(&cut); err != nil {
		return cmd, nil, err
	}
	parts, _, err := cut.Blobs()
	if err != nil {
		return cmd, nil, err
	}
	for _, b := range parts {
		if b.Name == checkpoint.Manifest {
			cmd.Manifest = b.SHA256
			continue
		}
		cmd.Parts = append(cmd.Parts, ledger.Part{Name: b.Name, Digest: b.SHA256, Bytes: uint64(len(b.Data))})
	}
	return cmd, parts, nil
}

// CountWalkers counts the walkers of all groups in a cut, by their labels.
func CountWalkers(cut *checkpoint.Cut) (c ledger.Conservation, err error) {
	for group := range cuts.NumGroups(cut) {
		part, err := cuts.GroupCut(cut, group)
		if err != nil {
			return c, err
		}
		n, err := cuts.CountWalkers(part)
		if err != nil {
			return c, err
		}
		c.Rungs = uint64(n.Rungs) // the same in every group
		c.Ladders, c.Labels = c.Ladders+uint64(n.Ladders), c.Labels+n.Labels
		c.Created, c.Retired, c.Live = c.Created+n.Created, c.Retired+n.Retired, c.Live+n.Live
	}
	return c, nil
}
