// Package posterior samples a density exp(−E) of real numbers of which little is known, and measures log Z. It runs on the host in
// float64, and asks only for energies and gradients of batches of points, so that nothing is compiled again when the ladder changes.
//
//	result, err := posterior.Sample(ctx, energy, dim, posterior.Options{Samples: 4000})
//	fmt.Println(result.Rounds[len(result.Rounds)-1].Verdict())
//
// The words:
//
//   - A descent minimises the energy from a point, and a probe is a random point at which one may start.
//   - A place is a minimum that a descent has found, with a first approximation of the density around it. An isolated place is a mode;
//     others lie on a ridge or a plateau.
//   - A reference is a mixture that can be drawn exactly. The fitted one follows the target closely, and the wide one covers all places.
//   - A leg is the ladders that lead from one reference to the target, so there are a fitted leg and a wide leg.
//   - Arrivals are states that have reached the target rung where the fitted reference is thin. They may belong to unknown modes.
//
// The phases:
//
//  1. Descents search for modes from probes (search.go, probes.go, places.go) and from scans along coordinates (lines.go)
//     and in groups of them (groups.go), after a look at the edges of the support (support.go).
//  2. Particles are annealed from a wide reference (anneal.go).
//  3. A mixture is fitted to both (reference.go), and refitted to the states of ladders that lead from it to the target.
//  4. These ladders are measured until the effective samples and the error of log Z are as requested.
//
// In 3 and 4 a second leg of ladders leads from the wide reference to the target (Surjanovic, Syed, Bouchard-Côté and Campbell, "Parallel
// tempering with a variational reference", NeurIPS 2022). The legs exchange no states: an arrival starts a descent, and a new
// mode starts phase 3 again.
//
// The probes find modes whose basin fills 0.02 % of the prior or the bounds. Above 128 dimensions only coordinates with two bounds are
// scanned. A mean-field variational fit finds the bulk of a centred hierarchy, given gradients and more than five dimensions, and Laplace
// approximations cover the necks of up to three funnels. Black boxes, and one mode in at most five dimensions, need no trajectories.
//
// The phases advance in steps (driver.go), between which the state can be saved (checkpoint.go). A kernel of the user's choice runs elsewhere,
// and gets its reference and its checks from a [Pilot].
package posterior
