// Package blobs stores data that is too large for the raft log, as files on every coordinator whose names are the SHA-256 of their content.
// The log may only refer to a blob when a quorum of the coordinators has it.
//
//	store, err := blobs.Open(blobs.Config{Dir: "data/blobs"})
//	replicator := blobs.NewReplicator(blobs.ReplicatorConfig{Store: store, Peers: peers})
//	defer replicator.Close()
//	mux.Handle("/blobs/", store.Handler())                                      // for requests of the peers
//	err = replicator.PutQuorum(ctx, digest, size, open)                         // durable on a quorum: the log may refer to it
//	store.Require(digest)                                                       // the log refers to it: fetched if it is missing here
//	data, err := store.Read(digest)                                             // verified
//	mark, spare := store.Mark(), store.Spare(referenced)                        // neither named, pinned nor just uploaded
//	removed, err := store.Discard(spare, mark)                                  // unless they were used since
//	err = store.Fault()                                                         // why this node cannot store; nil if it can
//
// A [Store] is one node's files; a [Replicator] moves them between nodes and repairs them. A file only gets its name when it is complete,
// verified and durable. The store verifies everything that it reads: it moves a damaged copy away, counts it, and fetches the blob again
// from a peer.
package blobs
