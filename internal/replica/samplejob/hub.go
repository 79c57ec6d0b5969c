package samplejob

import (
	"cmp"
	"context"
	"slices"
	"sync"
)

// hub is the lead's side of the steps: it lends the other replicas of a generation to a pool.
type hub struct {
	*member
	peers []peer // of the current step; helper i of the pool is peer i
	used  bool   // a pool has had the peers of this generation

	released map[uint32]bool // the shards of helpers that are no longer needed

	answers context.Context // ends when no more answers are awaited in this step

	mu     sync.Mutex
	endNow context.CancelFunc // ends the step early
	moved  int                // bytes of messages in this step
	broken error              // of the mesh
}

// peer is a helper, as the lead sees it.
type peer struct {
	shard    uint32
	ready    bool
	messages uint32
	spares   []uint32 // its further shards
}

// meet begins a step. It reads the first message from the shards of the others, which follow those of the lead.
func (h *hub) meet() error {
	h.nextStep()
	before := h.peers
	h.peers = nil
	for shard := uint32(len(h.local)); int(shard) < h.shards; shard++ {
		if h.released[shard] { // it keeps its number
			if i := len(h.peers); i < len(before) && before[i].shard == shard {
				h.peers = append(h.peers, peer{shard: shard})
			}
			continue
		}
		message, err := h.mesh.Pull(h.ctx, h.key(shard, leadShard, 0))
		if err != nil {
			return err
		}
		if message[0] != messageSpare {
			h.peers = append(h.peers, peer{shard: shard, ready: message[0] == messageReady})
		} else if n := len(h.peers); n > 0 {
			h.peers[n-1].spares = append(h.peers[n-1].spares, shard)
		}
	}
	return nil
}

// readiness says of each peer whether it takes tasks in this step.
func (h *hub) readiness() (ready []bool) {
	for _, p := range h.peers {
		ready = append(ready, p.ready)
	}
	return ready
}

// lend lets the peers work for a pool until the step ends, at the latest when done is closed.
func (h *hub) lend(p *pool, done <-chan struct{}) error {
	step, end := context.WithTimeout(h.ctx, stepTime)
	defer end()
	answers, interrupt := context.WithCancel(h.ctx)
	h.answers, h.endNow, h.moved = answers, end, 0
	p.open(h.readiness(), !h.used, h.send)
	h.used = true
	select {
	case <-step.Done():
	case <-done:
	}
	p.suspend(interrupt)
	for i, out := range p.releaseSpare() {
		if i < len(h.peers) && out {
			h.releasePeer(h.peers[i])
		}
	}
	h.dismiss()
	return h.broken
}

// releasePeer ends the last step of a peer, unless that is over already. One that still loads reads no message, and stays for now.
func (h *hub) releasePeer(p peer) {
	if h.released[p.shard] || !p.ready {
		return
	}
	h.mesh.Post(h.key(leadShard, p.shard, p.messages+1), []byte{messageRelease})
	if h.released == nil {
		h.released = map[uint32]bool{}
	}
	for _, shard := range append(p.spares, p.shard) {
		h.released[shard] = true
	}
}

// dismiss ends the step of the peers.
func (h *hub) dismiss() {
	for _, p := range h.peers {
		if !h.released[p.shard] {
			h.mesh.Post(h.key(leadShard, p.shard, p.messages+1), []byte{messageEnd})
		}
	}
}

// send is the pool's sender. After an error of the mesh, the step ends with it, and the coordinator opens another generation.
func (h *hub) send(ctx context.Context, helper int, kind byte, payload []byte) ([]byte, error) {
	p := &h.peers[helper]
	p.messages++
	h.mesh.Post(h.key(leadShard, p.shard, p.messages), append([]byte{kind}, payload...))
	waiting, stop := context.WithCancel(ctx)
	defer stop()
	defer context.AfterFunc(h.answers, stop)()
	answer, err := h.mesh.Pull(waiting, h.key(p.shard, leadShard, p.messages))

	h.mu.Lock()
	defer h.mu.Unlock()
	if waiting.Err() == nil {
		h.broken = cmp.Or(h.broken, err)
	}
	if h.moved += len(payload) + len(answer); h.broken != nil || h.moved > stepBytes {
		h.endNow()
	}
	switch {
	case err != nil && ctx.Err() == nil && waiting.Err() != nil:
		return nil, errPending
	case err != nil:
		return nil, err
	case answer[0] == answerRefused:
		return nil, refusal(answer[1:])
	}
	return slices.Clone(answer[1:]), nil // the sampler changes it
}
