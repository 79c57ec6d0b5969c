package consensus

import (
	"slices"
	"strconv"

	"github.com/hashicorp/raft"
)

// adaptVoteRequest works around two refusals of votes by raft v1.8.0, each of which can leave a cluster without a leader although a majority
// runs:
//
//   - It refuses a candidate that has no vote in the node's own configuration. But a member can be added and promoted while this node is away,
//     and its log may then be the only one that can win. In Raft, servers answer requests without consulting their configuration (Ongaro
//     2014, section 4.1): the comparison of the logs refuses a node that has missed its demotion or removal.
//   - It refuses all candidates while it knows a leader. A heartbeat, which bypasses its main loop, can set that leader just as the node becomes
//     a candidate itself, and pre-votes that fail never clear it.
//
// It changes fields that raft reads only for these two refusals: terms and logs are compared as they are, and a vote is recorded for the true
// address. Other requests stay as they are.
func (n *Node) adaptVoteRequest(request any) {
	switch request := request.(type) {
	case *raft.RequestPreVoteRequest:
		request.ID = n.asVoter(request.ID, request.LastLogTerm, request.LastLogIndex)
		if leader := n.staleLeader(); leader != "" {
			request.Addr = []byte(leader)
		}
	case *raft.RequestVoteRequest:
		request.ID = n.asVoter(request.ID, request.LastLogTerm, request.LastLogIndex)
		request.LeadershipTransfer = request.LeadershipTransfer || n.staleLeader() != ""
	}
}

// asVoter returns the ID under which raft sees a candidate whose log ends at a term and an index: that of a voter, unless the candidate is no
// member and its log is not ahead. Such a log cannot have a newer configuration, so the candidate was removed. Raft then refuses it before it
// adopts its term, which would disturb an election.
func (n *Node) asVoter(id []byte, lastTerm, lastIndex uint64) []byte {
	servers, _ := n.servers() // without them raft decides alone
	voter := slices.IndexFunc(servers, func(s raft.Server) bool { return s.Suffrage == raft.Voter })
	member := slices.ContainsFunc(servers, func(s raft.Server) bool { return string(s.ID) == string(id) })
	if voter < 0 || !member && !n.logEndsBefore(lastTerm, lastIndex) {
		return id
	}
	return []byte(servers[voter].ID)
}

// logEndsBefore reports whether a log that ends at a term and an index is more up to date than this node's (Ongaro 2014, section 3.6.1).
func (n *Node) logEndsBefore(term, index uint64) bool {
	stats := n.raft.Stats() // raft has no other accessor for the last term
	number := func(key string) uint64 {
		v, _ := strconv.ParseUint(stats[key], 10, 64) // raft has formatted it
		return v
	}
	ownTerm, ownIndex := number("last_log_term"), number("last_log_index")
	if number("last_snapshot_index") > ownIndex {
		ownTerm, ownIndex = number("last_snapshot_term"), number("last_snapshot_index")
	}
	return ownTerm < term || ownTerm == term && ownIndex < index
}

// staleLeader returns the address of the leader that raft remembers although this node is a candidate; else "".
func (n *Node) staleLeader() raft.ServerAddress {
	leader, _ := n.raft.LeaderWithID()
	if n.raft.State() != raft.Candidate {
		return ""
	}
	return leader
}
