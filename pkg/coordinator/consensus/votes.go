package consensus

import (
	"slices"

	"github.com/hashicorp/raft"
)

// votingTransport lets a node vote for a member whose promotion it has missed.
//
// A promotion can be committed by the leader and the new voter alone. If the leader is then lost, only the new voter's log can win an election.
// But raft v1.8.0 refuses every candidate that has no vote in the node's own configuration, so the cluster would stay without a leader. In
// Raft, servers answer requests without consulting their configuration (Ongaro 2014, section 4.1): a node only stands for election if its log
// makes it a voter, and the comparison of the logs refuses one that has missed its demotion.
type votingTransport struct {
	*raft.NetworkTransport
	requests chan raft.RPC
}

// Consumer implements [raft.Transport].
func (t votingTransport) Consumer() <-chan raft.RPC { return t.requests }

// passRequests hands the requests of other nodes to raft. A candidate that is a member without a vote gets the ID of a voter. Raft reads
// that ID only for the check of its configuration: the vote itself is recorded by address.
func (n *Node) passRequests(t votingTransport) {
	for {
		var rpc raft.RPC
		select {
		case rpc = <-t.NetworkTransport.Consumer():
		case <-n.ctx.Done():
			return
		}
		switch request := rpc.Command.(type) {
		case *raft.RequestPreVoteRequest:
			request.ID = n.asVoter(request.ID)
		case *raft.RequestVoteRequest:
			request.ID = n.asVoter(request.ID)
		}
		select {
		case t.requests <- rpc:
		case <-n.ctx.Done():
			return
		}
	}
}

// asVoter returns the ID of a voter for that of a member without a vote, and any other ID as it is.
func (n *Node) asVoter(id []byte) []byte {
	servers, _ := n.servers() // without them raft decides alone
	voter := slices.IndexFunc(servers, func(s raft.Server) bool { return s.Suffrage == raft.Voter })
	if voter < 0 || !slices.ContainsFunc(servers, func(s raft.Server) bool { return string(s.ID) == string(id) && s.Suffrage != raft.Voter }) {
		return id
	}
	return []byte(servers[voter].ID)
}
