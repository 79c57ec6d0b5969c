package consensus

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// restoreLevel is the first feature level at which a restore is a sequence of entries in the log. Each has a part of the new state, and the
// last one replaces the state. So a restore is committed or not, like any command, and a node needs nothing but the log to repeat it.
const restoreLevel = 8

// An entry of a restore consists of partMagic, the offset of the part and the size of the whole state as u64, and the bytes of the part.
// No entry of the ledger begins like this.
const (
	partMagic    = "KLVNPART"
	partHeadSize = len(partMagic) + 8 + 8
	partSize     = ledger.MaxEntry - partHeadSize
)

// restoreEntries returns the entries for the snapshot of a state.
func restoreEntries(state []byte) (entries [][]byte) {
	for offset := 0; offset < len(state); offset += partSize {
		entry := binary.LittleEndian.AppendUint64([]byte(partMagic), uint64(offset))
		entry = binary.LittleEndian.AppendUint64(entry, uint64(len(state)))
		entries = append(entries, append(entry, state[offset:min(offset+partSize, len(state))]...))
	}
	return entries
}

// isRestorePart reports whether an entry belongs to a restore.
func isRestorePart(entry []byte) bool {
	return len(entry) >= partHeadSize && bytes.HasPrefix(entry, []byte(partMagic))
}

// applyPart applies an entry of a restore, and reports whether it has replaced the state. The caller must hold f.mu.
func (f *fsm) applyPart(e *raft.Log) (replaced bool, err error) {
	head := e.Data[len(partMagic):]
	offset, size := binary.LittleEndian.Uint64(head), binary.LittleEndian.Uint64(head[8:])
	if offset == 0 {
		f.parts = nil
	}
	if offset != uint64(len(f.parts)) {
		f.parts = nil
		return false, ErrLeadershipLost // another leadership has dropped the earlier parts
	}
	f.parts = append(f.parts, e.Data[partHeadSize:]...)
	if uint64(len(f.parts)) < size {
		return false, nil
	}
	state, err := ledger.Restore(f.parts)
	f.parts = nil
	if err != nil {
		return false, err
	}
	// Versions and leases are indices, so the next ones must be above those of both states.
	if err := applyAt(state, max(f.ledgerIndex(e), state.Index()+1), ledger.Noop{}); err != nil {
		return false, err
	}
	f.state = state
	return true, nil
}

// applyAt applies commands for the cluster, which record no time, to a state that is not in use yet.
func applyAt(state *ledger.State, index uint64, commands ...ledger.Command) error {
	for _, command := range commands {
		data, err := ledger.Encode(ledger.Entry{At: time.UnixMilli(0), Command: command})
		if err != nil {
			return err
		}
		if err := state.Apply(index, data).Err; err != nil {
			return err
		}
	}
	return nil
}

// replaceState makes a state that of the cluster, and begins the leadership again.
func (n *Node) replaceState(ctx context.Context, state *ledger.State) error {
	select {
	case n.restoring <- struct{}{}:
		defer func() { <-n.restoring }()
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	leading, err := n.currentTerm(ctx)
	if err != nil {
		return err
	}
	var level uint32
	var nodes []ledger.Node
	n.fsm.view(func(s *ledger.State) { level, nodes = s.Feature(), s.Nodes() })
	if level < restoreLevel {
		return fmt.Errorf("%w: it needs feature level %d, and the cluster has %d: upgrade and start all coordinators first", ledger.ErrUnsupported, restoreLevel, level)
	}
	if err := adopt(state, nodes, level); err != nil {
		return err
	}
	state.Overtake(n.overtaking())
	// Everything that is committed from here on is lost with the old state, so the work that depends on the leadership must stop first.
	leading.end(errTermOver)
	defer func() {
		select {
		case n.renew <- struct{}{}:
		default:
		}
	}()
	return n.commitState(ctx, state)
}

// adopt gives the state of a backup the coordinators and the feature level of this cluster. With a lower level an older program could
// join, which cannot apply the restore.
func adopt(state *ledger.State, nodes []ledger.Node, level uint32) error {
	var commands []ledger.Command
	for _, node := range state.Nodes() {
		commands = append(commands, ledger.NodeDelete{Name: node.Name})
	}
	for _, node := range nodes {
		commands = append(commands, ledger.NodePut(node))
	}
	return applyAt(state, state.Index()+1, append(commands, ledger.FeatureLevel{Level: level})...)
}

// commitState commits the entries of a restore.
func (n *Node) commitState(ctx context.Context, state *ledger.State) error {
	for _, entry := range restoreEntries(state.Snapshot()) {
		outcome, err := n.propose(ctx, entry)
		if err := errors.Join(err, outcome.Err); err != nil {
			return err
		}
	}
	return nil
}
