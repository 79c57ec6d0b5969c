package consensus

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/hashicorp/raft"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// recoverPeers reads the members from <data-dir>/raft/peers.json, if it exists. An operator creates this file when a quorum is lost
// permanently: a JSON list of {"id": name, "address": host:port}. All remaining nodes must be stopped and get the same file. Then
// everything in a node's log counts as committed. The file is used once and then renamed.
func (n *Node) recoverPeers(cfg *raft.Config, store raft.LogStore) error {
	path := filepath.Join(n.cfg.DataDir, "raft", "peers.json")
	members, err := raft.ReadConfigJSON(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	n.log.Error("MEMBERS ARE TAKEN FROM peers.json: what only the lost nodes had committed is gone", "file", path, "members", members.Servers)
	err = raft.RecoverCluster(cfg, recoveryFSM{newFSM(func([]ledger.Digest) {})}, store, n.journal, n.snapshots, n.transport, members)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return os.Rename(path, path+".used")
}

// recoveryFSM builds the snapshot that replaces the whole log when the members are taken from peers.json.
type recoveryFSM struct{ *fsm }

// Snapshot implements [raft.FSM]. If the log ends within a restore, that restore does not happen.
func (f recoveryFSM) Snapshot() (raft.FSMSnapshot, error) {
	f.parts = nil
	return f.fsm.Snapshot()
}

// lockDir prevents a second process from using a data directory.
func lockDir(dir string) (*files.HeldLock, error) {
	held, err := files.TryLock(filepath.Join(dir, "lock"), false)
	if errors.Is(err, files.ErrHeld) {
		return nil, fmt.Errorf("%s is in use by another coordinator", dir)
	}
	return held, err
}

// reserve is a file that reserves disk space for small files that must be written even when the disk is full: a node that cannot write its
// vote has to end.
type reserve struct {
	path string
	left int64 // remaining bytes
}

const (
	reserveBlock = 4096 // disk space for a small file
	reserveSize  = 64 * reserveBlock
)

// fill reserves as much space as possible, up to reserveSize.
func (r *reserve) fill() {
	if r.left == reserveSize {
		return
	}
	f, err := os.OpenFile(r.path, os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return // the disk is already full, or has failed: then the next write returns an error
	}
	defer f.Close()
	if info, err := f.Stat(); err == nil {
		r.left = min(info.Size(), reserveSize)
	}
	block := make([]byte, reserveBlock) // must really be written, since a hole in a file takes no space
	for r.left < reserveSize {
		n, err := f.WriteAt(block, r.left)
		r.left += int64(n)
		if err != nil {
			return
		}
	}
}

// write calls a function that writes a small file. If the disk is full, it frees some of the reserved space.
func (r *reserve) write(do func() error) error {
	err := do()
	for errors.Is(err, syscall.ENOSPC) && r.left > 0 {
		r.left = max(0, r.left-reserveBlock)
		if err := os.Truncate(r.path, r.left); err != nil {
			return err
		}
		err = do()
	}
	if err == nil {
		r.fill()
	}
	return err
}

// Discard removes a data directory with all its contents, unless a coordinator is using it.
func Discard(dir string) error {
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	lock, err := lockDir(dir)
	if err != nil {
		return fmt.Errorf("coordinator: discard: %w", err)
	}
	return errors.Join(os.RemoveAll(dir), lock.Unlock())
}
