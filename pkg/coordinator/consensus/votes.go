package consensus

import (
	"slices"

	"github.com/hashicorp/raft"
)

// votingTransport works around two refusals of votes by raft v1.8.0, each of which can leave a cluster without a leader although a majority
// runs:
//
//   - It refuses a candidate that has no vote in the node's own configuration. But a promotion can be committed by the leader and the new voter
//     alone, whose log is then the only one that can win. In Raft, servers answer requests without consulting their configuration (Ongaro
//     2014, section 4.1): the comparison of the logs refuses a node that has missed its demotion.
//   - It refuses all candidates while it knows a leader. A heartbeat, which bypasses its main loop, can set that leader just as the node becomes
//     a candidate itself, and pre-votes that fail never clear it.
type votingTransport struct {
	*raft.NetworkTransport
	requests chan raft.RPC
}

// Consumer implements [raft.Transport].
func (t votingTransport) Consumer() <-chan raft.RPC { return t.requests }

// passRequests hands the requests of other nodes to raft. In requests for votes it changes fields that raft reads only for these two refusals:
// terms and logs are compared as they are, and a vote is recorded for the true address.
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
			if leader := n.staleLeader(); leader != "" {
				request.Addr = []byte(leader)
			}
		case *raft.RequestVoteRequest:
			request.ID = n.asVoter(request.ID)
			request.LeadershipTransfer = request.LeadershipTransfer || n.staleLeader() != ""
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

// staleLeader returns the address of the leader that raft remembers although this node is a candidate; else "".
func (n *Node) staleLeader() raft.ServerAddress {
	leader, _ := n.raft.LeaderWithID()
	if n.raft.State() != raft.Candidate {
		return ""
	}
	return leader
}
