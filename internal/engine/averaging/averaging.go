// Package averaging averages the parameters of groups that train in parallel: every H optimizer steps the leader takes the mean of
// what the groups send, makes an outer step with it, and all continue from the parameters that it publishes. The package has no
// clock, no network and no files; [Outer] is the leader's side, [Group] the side of a group.
//
//	outer, err := averaging.NewOuter(cfg, theta)
//	group, err := averaging.NewGroup(cfg, theta) // one for each group
//	for {
//		round := outer.Open(generation)
//		// after H optimizer steps of every group
//		sent := averaging.Contribution{Generation: generation, Round: round.Number(), Group: g, Vector: group.Contribution(theta)}
//		err = round.Add(sent)
//		update, err := outer.Step(round)
//		theta, err = group.Apply(update)
//	}
//
// The result depends on the contributions alone, not on the order in which they come: sums run in a tree over the ids of
// the groups, see [Sum]. A contribution that is not finite, or far too large, is refused with an error that names it; it
// never enters the average.
package averaging
