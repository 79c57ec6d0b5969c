package subfamily

import (
	"context"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/potts"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Settings of the chains that show between which profiles the model moves.
const (
	probeChains = 16  // from the rows of each profile, at least
	minProbes   = 512 // in all
	probeScans  = 32
	minStaying  = 0.6 // share of a subfamily's chains that are still in it after these scans
)

// Find returns the subfamilies of a model, the one with most rows first: groups of profiles that most chains from their training rows do not
// leave. It returns nil if there is only one. The error is that of ctx.
func Find(ctx context.Context, f Family, seed uint64) (*Subfamilies, error) {
	fine := byNewProfiles(f, seed, nil, new(potts.Sweeps))
	flows, err := fine.flows(ctx)
	if err != nil {
		return nil, err
	}
	groups := metastable(flows)
	if len(groups) < 2 {
		return nil, nil
	}
	return newSubfamilies(f, seed, joined(fine.partition, groups), fine.table), nil
}

// byNewProfiles fits profiles to the family, see [fitProfiles], and returns it with a cell for each. It writes the model to table.
func byNewProfiles(f Family, seed uint64, known [][]int, table *potts.Sweeps) *Subfamilies {
	table.Set(f.model(), nil)
	return newSubfamilies(f, seed, fitProfiles(f, derive(seed, seedProfiles, 0), known), table)
}

// flows returns the share of the data whose chains start in one cell and end in another, [from][to].
func (s *Subfamilies) flows(ctx context.Context) ([][]float64, error) {
	n, sites := s.partition.Cells(), s.family.space().Sites
	each := max(probeChains, minProbes/n)
	probe := chains{sites: sites, seed: derive(s.seed, seedProbe, n)}
	var from []int
	flows := make([][]float64, n)
	for k := range n {
		flows[k] = make([]float64, n)
		if s.shares[k] > 0 {
			probe.rows = append(probe.rows, s.drawRows(k, each, derive(s.seed, seedProbe, k))...)
			from = append(from, slices.Repeat([]int{k}, each)...)
		}
	}
	if _, err := probe.run(ctx, *s.table, probeScans); err != nil {
		return nil, err
	}
	for c, k := range from {
		to, _ := s.partition.Of(probe.rows[c*sites:][:sites])
		flows[k][to] += s.shares[k] / float64(each)
	}
	return flows, nil
}

// metastable joins cells until each group keeps its chains: the group that keeps the smallest part goes to where most of them end. It
// returns the cells of each group, the heaviest group first, and overwrites flows.
func metastable(flows [][]float64) (sorted [][]int) {
	groups := make([][]int, len(flows))
	for k := range groups {
		groups[k] = []int{k}
	}
	for len(groups) > 1 {
		staying := make([]float64, len(flows))
		for k, flow := range flows {
			if flow[k] > 0 {
				staying[k] = flow[k] / floats.Sum(flow)
			}
		}
		from := floats.MinIdx(staying)
		if staying[from] >= minStaying {
			break
		}
		away := slices.Clone(flows[from])
		away[from] = -1
		to := floats.MaxIdx(away)
		groups[to] = append(groups[to], groups[from]...)
		floats.Add(flows[to], flows[from])
		for k, flow := range flows {
			flow[to] += flow[from]
			flows[k] = slices.Delete(flow, from, from+1)
		}
		groups, flows = slices.Delete(groups, from, from+1), slices.Delete(flows, from, from+1)
	}
	weights := make([]float64, len(flows))
	for k, flow := range flows {
		weights[k] = floats.Sum(flow)
	}
	for _, k := range rng.Descending(weights) {
		sorted = append(sorted, groups[k])
	}
	return sorted
}

// joined returns the partition with a cell for each group of profiles.
func joined(p *potts.Partition, groups [][]int) *potts.Partition {
	out, order := &potts.Partition{Space: p.Space, Starts: []int{0}}, slices.Concat(groups...)
	for k, group := range groups {
		out.Starts = append(out.Starts, out.Starts[k]+len(group))
	}
	for _, k := range order {
		out.Priors = append(out.Priors, p.Priors[k])
	}
	for terms := range slices.Chunk(p.Terms, len(p.Priors)) {
		for _, k := range order {
			out.Terms = append(out.Terms, terms[k])
		}
	}
	return out
}
