package consensus

import (
	"sync/atomic"

	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
)

// filteredTransport lets the node see the requests of other nodes before raft does. Heartbeats bypass it. votes.go and replication.go say
// where raft v1.8.0 departs from the algorithm, and how the requests are changed for that.
type filteredTransport struct {
	*raft.NetworkTransport
	requests chan raft.RPC
	mute     *atomic.Bool // see [Node.muteWhileLogHangs]
}

// AppendEntries implements [raft.Transport]. Heartbeats are sent with it too.
func (t filteredTransport) AppendEntries(id raft.ServerID, to raft.ServerAddress, request *raft.AppendEntriesRequest, response *raft.AppendEntriesResponse) error {
	if t.mute.Load() {
		return blobs.ErrHangs
	}
	return t.NetworkTransport.AppendEntries(id, to, request, response)
}

// Consumer implements [raft.Transport].
func (t filteredTransport) Consumer() <-chan raft.RPC { return t.requests }

// passRequests hands the requests of other nodes to raft, one at a time: no request changes the log while the next one is examined.
func (n *Node) passRequests(t filteredTransport) {
	for {
		var rpc raft.RPC
		select {
		case rpc = <-t.NetworkTransport.Consumer():
		case <-n.ctx.Done():
			return
		}
		switch request := rpc.Command.(type) {
		case *raft.AppendEntriesRequest:
			n.appendEntries(t, rpc, request)
		case *raft.InstallSnapshotRequest:
			n.installSnapshot(t, rpc, request)
		default:
			n.adaptVoteRequest(request)
			rpc.RespChan <- n.callRaft(t, rpc)
		}
	}
}

// callRaft hands a request to raft and returns its response. The caller responds to the sender, which never blocks.
func (n *Node) callRaft(t filteredTransport, rpc raft.RPC) raft.RPCResponse {
	response := make(chan raft.RPCResponse, 1)
	rpc.RespChan = response
	select {
	case t.requests <- rpc:
		return <-response // raft responds to every request that it has taken
	case <-n.ctx.Done():
		return raft.RPCResponse{Error: ErrClosed}
	}
}
