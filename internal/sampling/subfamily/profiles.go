package subfamily

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/potts"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// This file fits a mixture of profiles to the training rows, by EM with hard assignments. Weights count effective rows.

const (
	weightPerProfile = 50   // for the number of first profiles,
	maxFirstProfiles = 40   // up to this
	seedCandidates   = 16   // for each of them
	refinements      = 2    // each adds half as many
	emIterations     = 5    // after profiles were added
	pseudoRows       = 5    // with the family's frequencies, in each profile
	minWeight        = 3    // of a profile's rows
	seedWeight       = 8    // of the nearest rows with which an added profile begins
	scoreUnit        = 1024 // integer steps of a score in one nat
)

// fitProfiles returns a partition with a cell for each profile. The first profiles cover the rows. Further ones begin at the rows that the
// model finds most likely in comparison with the mixture: small, close groups, which are where a model has hidden modes. Each
// of the known groups of rows begins a profile too.
func fitProfiles(f Family, seed uint64, known [][]int) *potts.Partition {
	first := min(max(int(floats.Sum(f.Weights))/weightPerProfile, 2), maxFirstProfiles)
	labels, energies := seedLabels(f, first, seed), f.model().Energies(f.Rows)
	for k, group := range known {
		for _, i := range group {
			labels[i] = first + k
		}
	}
	p, scores := refit(f, labels)
	for range refinements {
		excess := make([]float64, len(labels))
		for i := range excess {
			excess[i] = -energies[i] - scores[i]
		}
		next := p.Cells()
		for _, i := range rng.Descending(excess) {
			if next < p.Cells()+first/2 && labels[i] < p.Cells() {
				labelNeighbours(f, labels, i, next)
				next++
			}
		}
		p, scores = refit(f, labels)
	}
	return p
}

// identities returns the share of the sites at which each row equals row i.
func identities(f Family, i int) []float64 {
	out, centre := make([]float64, len(f.Weights)), f.row(i)
	for j := range out {
		equal := 0
		for site, value := range f.row(j) {
			if value == centre[site] {
				equal++
			}
		}
		out[j] = float64(equal) / float64(len(centre))
	}
	return out
}

// seedLabels chooses n rows by greedy k-means++ (Arthur and Vassilvitskii 2007, section 6), and returns the nearest of them for each row.
// All sequences are far from each other, so a single draw would hardly prefer a remote subfamily.
func seedLabels(f Family, n int, seed uint64) []int {
	z, labels := stream(seed), make([]int, len(f.Weights))
	costs := slices.Clone(f.Weights) // times the squared distance to the nearest chosen row
	for k := range n {
		var best []float64
		for _, candidate := range systematic(costs, seedCandidates, z.Float64()) {
			with := identities(f, candidate)
			for i, identity := range with {
				with[i] = min(costs[i], f.Weights[i]*(1-identity)*(1-identity))
			}
			if best == nil || floats.Sum(with) < floats.Sum(best) {
				best = with
			}
		}
		for i, cost := range best {
			if cost < costs[i] {
				labels[i] = k
			}
		}
		costs = best
	}
	return labels
}

// labelNeighbours gives row i and its nearest rows a label.
func labelNeighbours(f Family, labels []int, i, label int) {
	weight := 0.0
	for _, j := range rng.Descending(identities(f, i)) {
		if weight >= seedWeight {
			return
		}
		labels[j] = label
		weight += f.Weights[j]
	}
}

// refit runs EM from labels, which it updates. It returns the profiles, and each row's highest score in nats.
func refit(f Family, labels []int) (p *potts.Partition, scores []float64) {
	scores = make([]float64, len(labels))
	for range emIterations {
		p = profilesOf(f, labels)
		for i := range labels {
			cell, score := p.Of(f.row(i))
			labels[i], scores[i] = cell, float64(score)/scoreUnit
		}
	}
	return p, scores
}

// profilesOf returns a profile for each label with enough rows, and at least one.
func profilesOf(f Family, labels []int) *potts.Partition {
	space, n := f.space(), slices.Max(labels)+1
	counts, weights := make([]float64, n*space.Dim()), make([]float64, n)
	for i, k := range labels {
		addCounts(counts[k*space.Dim():], space, f.row(i), f.Weights[i])
		weights[k] += f.Weights[i]
	}
	family, total, largest := f.frequencies(), floats.Sum(weights), floats.Max(weights)
	var kept []int
	for k, weight := range weights {
		if weight >= min(minWeight, largest) {
			kept = append(kept, k)
		}
	}
	p := &potts.Partition{Space: space, Terms: make([]int32, space.Dim()*len(kept)), Starts: []int{0}}
	for j, k := range kept {
		p.Priors = append(p.Priors, int32(scoreUnit*math.Log(weights[k]/total)))
		p.Starts = append(p.Starts, j+1)
		for at, count := range counts[k*space.Dim():][:space.Dim()] {
			p.Terms[at*len(kept)+j] = int32(scoreUnit * math.Log((count+pseudoRows*family[at])/(weights[k]+pseudoRows)))
		}
	}
	return p
}

// addCounts adds a weight to counts [dim] for each value of the rows.
func addCounts(counts []float64, space states.Space, rows []uint8, weight float64) {
	for row := range slices.Chunk(rows, space.Sites) {
		for site, value := range row {
			counts[site*space.Values+int(value)] += weight
		}
	}
}

// frequencies returns those of the values in the training rows with one uniform row, [dim].
func (f Family) frequencies() []float64 {
	space := f.space()
	counts := slices.Repeat([]float64{1 / float64(space.Values)}, space.Dim())
	for i, w := range f.Weights {
		addCounts(counts, space, f.row(i), w)
	}
	floats.Scale(1/(floats.Sum(f.Weights)+1), counts)
	return counts
}
