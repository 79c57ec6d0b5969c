package consensus

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
)

// This file keeps a node from leading if it cannot store, or if its certificate expires soon. The node still votes.

const (
	// probeEvery is the time between two probes of the disks.
	probeEvery = 2 * time.Second
	// diskPatience is the time after which a call of a disk hangs, unless ten heartbeat timeouts are longer.
	diskPatience = 10 * time.Second
)

// DiskFault returns why this node cannot store, as [blobs.Store.Fault] does; nil if it can. It never waits for a disk.
func (n *Node) DiskFault() error {
	if n.logHangs() {
		return fmt.Errorf("log's %w", blobs.ErrHangs)
	}
	return n.blobs.Fault()
}

func (n *Node) logHangs() bool { return n.journal.writingFor() > n.cfg.hooks.diskPatience }

// probeDisks probes until the node is closed, and ends a node whose data folder was deleted. It is apart from watchFitness, since it waits
// for a disk that hangs.
func (n *Node) probeDisks() {
	ticker := time.NewTicker(probeEvery)
	defer ticker.Stop()
	for {
		select {
		case <-n.ctx.Done():
			return
		case <-ticker.C:
		}
		if lost, err := n.journal.lost(); lost {
			n.endWithoutFolder()
			return
		} else if err != nil && n.ctx.Err() == nil {
			n.log.Warn("data folder", "error", err)
		}
		n.blobs.Probe()
	}
}

// watchFitness hands the leadership over when this node should not have it, until the node is closed.
func (n *Node) watchFitness() {
	var disk, stuck string // the fault, and why the node should transfer its leadership but cannot; each is logged once
	ticker := time.NewTicker(n.pace(tick))
	defer ticker.Stop()
	for {
		select {
		case <-n.ctx.Done():
			return
		case <-n.blobs.Broken():
			n.fail(exitFailed, n.blobs.Err())
			return
		case <-ticker.C:
		}
		n.muteWhileLogHangs()
		why := ""
		if fault := n.DiskFault(); fault != nil {
			if why = "its " + fault.Error(); why != disk {
				n.log.Warn("cannot store", "because", why, "error", errors.Unwrap(fault))
			}
		} else if disk != "" {
			n.log.Info("can store again")
		}
		disk = why
		if expires := n.expires(); ending(expires) {
			why = fmt.Sprintf("the certificate of the leader ends at %s: `coordinator certs renew %s` makes a new one", expires.Format(time.RFC3339), n.cfg.Name)
		}
		if why == "" || !n.Leads() || n.expectsRoom() {
			stuck = ""
			continue
		}
		if err := n.stepDown(); err == nil {
			n.log.Warn("hands over the leadership", "because", why)
		} else if why != stuck {
			n.log.Warn("no other coordinator can lead", "needed", why, "error", err)
			stuck = why
		}
	}
}

// expectsRoom reports whether this node is a new leader that only lacks the room of the blobs that it keeps for the readers of the last
// one. A successor would keep them as long again, and then hand the leadership back.
func (n *Node) expectsRoom() bool {
	n.mu.Lock()
	term := n.term
	n.mu.Unlock()
	if term == nil || !errors.Is(n.DiskFault(), blobs.ErrFull) {
		return false
	}
	if collecting := time.Since(term.collects); collecting > 0 {
		return collecting < 2*collectEvery+probeEvery // Two collections remove a blob, and the next probe finds its room.
	}
	named, _ := n.listNamedBlobs()
	room, wanted := n.blobs.Room()
	room += int64(n.blobs.Stats().Bytes)
	for _, size := range named {
		room -= int64(size)
	}
	return wanted > 0 && room > wanted
}

// muteWhileLogHangs lets the others elect a leader. Raft cannot transfer the leadership while it waits for the log, and its heartbeats would
// go on. A new leadership begins here if raft still leads when the disk answers.
func (n *Node) muteWhileLogHangs() {
	t, networked := n.transport.(filteredTransport)
	if !networked {
		return
	}
	servers, _ := n.servers() // never fails
	mute := n.logHangs() && len(servers) > 1
	if !t.mute.Swap(mute) && mute {
		select {
		case n.renew <- struct{}{}:
		default:
		}
	}
}

// endWithoutFolder stops a node whose data folder was deleted. It stops raft first, which would otherwise panic as soon as it cannot store
// the term of the next leader.
func (n *Node) endWithoutFolder() {
	wayOut := "put it back, or restore a backup"
	if servers, err := n.servers(); err == nil && len(servers) > 1 {
		wayOut = "put it back, or start with an empty one, which the others fill"
	}
	err := fmt.Errorf("the data folder %s was deleted or moved while the coordinator ran, and what it confirms would be lost: %s", n.cfg.DataDir, wayOut)
	n.stop(exitFailed, err)
}

// stepDown transfers the leadership to a voter that answers, has a valid certificate, and can store what this node has refused. If the
// certificate of this node is about to expire, a voter that cannot store is good enough, since other nodes can still reach it.
func (n *Node) stepDown() error {
	ctx, cancel := context.WithTimeout(n.ctx, 3*n.cfg.Election) // raft gives up after one, unless it waits for the log
	defer cancel()
	servers, err := n.servers()
	if err != nil {
		return err
	}
	statuses := n.statuses(ctx, servers)
	_, wanted := n.blobs.Room()
	for _, mustStore := range []bool{true, !ending(n.expires())} {
		for i, st := range statuses {
			s := servers[i]
			if st == nil || ending(st.Expires) || s.Suffrage != raft.Voter || string(s.ID) == n.cfg.Name {
				continue
			}
			if !mustStore || !st.Full && (st.Room == 0 || st.Room > wanted) {
				return n.await(ctx, n.raft.LeadershipTransferToServer(s.ID, s.Address))
			}
		}
	}
	return errors.New("no other voter answers that can store and has a certificate that lasts")
}
