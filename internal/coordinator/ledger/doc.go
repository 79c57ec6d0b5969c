// Package ledger holds the state that the coordinators of a cluster agree on: experiments and the requests of users, leases of replicas,
// generations, cuts, tokens and quotas. All nodes apply the same log of entries, and therefore have the same [State].
//
//	data, err := ledger.Encode(ledger.Entry{Exp: id, At: time.Now(), Command: ledger.ExpCreate{Name: "moons", Steps: 900, Shards: 3}})
//	// … the log assigns an index to data, and every node applies it:
//	state := ledger.New()
//	out := state.Apply(index, data)
//	if errors.Is(out.Err, ledger.ErrExists) {
//		return fmt.Errorf("submit: %w", out.Err)
//	}
//	e, ok := state.Experiment("moons")
//	snapshot := state.Snapshot()                   // equal states have equal snapshots
//	same, err := ledger.Restore(snapshot)
//
// The package is deterministic: it has no clock, no I/O and no goroutines, and no result depends on the order of a map. It only stores the
// digests of blobs; other packages store their contents. DESIGN.md in the folder of the package describes the formats and the rules.
package ledger
