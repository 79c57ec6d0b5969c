// Package consensus keeps the same [ledger.State] on one or three coordinators, so that no acknowledged change is lost if a minority of
// them fails. It uses hashicorp/raft with a write-ahead log that detects damage. Blobs are stored next to the log: they are durable on a
// quorum before an entry that refers to them is proposed.
//
//	node, err := consensus.Open(ctx, consensus.Config{Name: "c0", DataDir: dir})
//	defer node.Close()
//	leading, err := node.Leadership(ctx)                      // waits until this node leads; the context leading ends when it no longer does
//	digest, err := node.PutBlob(leading, manifest)            // durable on a quorum
//	outcome, err := node.Apply(leading, exp, ledger.CutCommit{Generation: 3, Step: 500, Manifest: digest})
//	if err == nil {
//		err = outcome.Err                               // the ledger's answer, which is the same on every node
//	}
//	_, _, err = node.View(ctx, consensus.Linearizable, func(s *ledger.State) { cuts = s.Experiments()[0].Cuts })
//
// A [Node] reaches the others through one TCP port, see [Peer]. If a disk fails, the process must end: the program must watch [Node.Fatal].
// DESIGN.md describes the guarantees and how damage is detected.
package consensus
