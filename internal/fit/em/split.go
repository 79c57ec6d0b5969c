package em

import (
	"cmp"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"

	"gonum.org/v1/gonum/floats"
)

// maxSplitRows limits the rows on which the split of a component is tried.
const maxSplitRows = 400

// Split returns a mixture of up to k components, and at most twice as many as m, for the rows of m. It splits the components whose rows
// gain most from it (greedy EM, Verbeek et al. 2003), which finds better maxima than a new start. No part gets fewer than o.Fewest rows.
// Call [Mixture.Improved] on the result.
func (m *Mixture) Split(rows []float64, k int, o Options, stream *rng.Stream) *Mixture {
	dim, members := m.Dim, make([][]int, len(m.Weights))
	for i, c := range m.findLikeliest() {
		members[c] = append(members[c], i)
	}
	if m.Discrete != nil {
		return m.splitLargest(rows, members, k, o, stream)
	}
	type split struct {
		of   int
		into *Mixture
		gain float64
	}
	var splits []split
	for c, all := range members {
		if float64(len(all)) < max(2*o.Fewest, 4) {
			continue
		}
		n := min(len(all), max(maxSplitRows, 20*dim))
		own := make([]float64, 0, n*dim)
		for i := range n {
			own = append(own, rows[all[i*len(all)/n]*dim:][:dim]...)
		}
		local := Options{Shrink: o.Shrink, KeepSizes: o.KeepSizes, Iterations: 5, Sparse: true, Fewest: o.Fewest * float64(n) / float64(len(all))}
		into, gain := m.halves(own, local, stream)
		// The parameters of a second component gain about half a nat each by chance.
		gain = (gain - 0.5*float64(m.triangle()+dim)/float64(n)) * float64(len(all))
		if withTail, gainOfTail := m.splitTail(rows, all, c, o); withTail != nil {
			into = withTail
			gain = max(gain, gainOfTail)
		}
		if into != nil {
			splits = append(splits, split{c, into, gain})
		}
	}
	slices.SortStableFunc(splits, func(a, b split) int { return cmp.Compare(b.gain, a.gain) })
	out := &Mixture{Dim: dim, Diagonal: m.Diagonal, Device: m.Device, Tails: m.Tails, Weights: slices.Clone(m.Weights), Means: slices.Clone(m.Means), Factors: slices.Clone(m.Factors), inverse: slices.Clone(m.inverse)}
	for _, s := range splits[:max(0, min(len(splits), k-len(m.Weights)))] {
		c, h := s.of, s.into
		out.Weights, out.Means = append(out.Weights, m.Weights[c]*h.Weights[1]), append(out.Means, h.Means[1])
		out.Factors, out.inverse = append(out.Factors, h.Factors[1]), append(out.inverse, h.inverse[1])
		out.Weights[c], out.Means[c], out.Factors[c], out.inverse[c] = m.Weights[c]*h.Weights[0], h.Means[0], h.Factors[0], h.inverse[0]
	}
	out.expectAll(dense.NewRows(rows, dim), nil, o.Sparse)
	return out
}

// splitTail gives the farthest members of component c a component of their own if they lie together, and returns the two with their gain
// in nats; else nil. A heavy tail may have absorbed a rare mode, of which the sample of [Mixture.halves] has too few rows.
func (m *Mixture) splitTail(rows []float64, members []int, c int, o Options) (*Mixture, float64) {
	const (
		deviations = 5   // of χ², beyond which a row is far
		minShared  = 0.5 // of the squared distances of far rows that their mean explains; about 0 in a true tail
	)
	if !o.SplitTails {
		return nil, 0
	}
	dim := m.Dim
	own, distances := rng.Rows(rows, dim, members), m.prepareDistances(m.Means[c:][:1], m.inverse[c:][:1])
	measure := func(rows []float64) (squares []float64) {
		single := make([]float32, len(rows)/dim)
		distances.Squares(single, rows)
		for _, square := range single {
			squares = append(squares, float64(square))
		}
		return squares
	}
	var far []float64
	squares := measure(own)
	usual := stats.Median(squares)
	limit := usual * (1 + float64(deviations*math.Sqrt(2/float64(dim))))
	centre := make([]float64, dim)
	for i, square := range squares {
		if square > limit {
			far = append(far, square-usual)
			floats.Add(centre, own[i*dim:][:dim])
		}
	}
	n := float64(len(far))
	floats.Scale(1/n, centre)
	if n < max(2, o.Fewest) || measure(centre)[0] < minShared*floats.Sum(far)/n {
		return nil, 0
	}
	o.Iterations = 3
	o.FitTails = false
	one := m.assignRows(make([]int, len(members)), 1).Improved(own, o)
	two := m.assignRows(assignSides(squares, limit), 2).Improved(own, o)
	gain := float64((two.Likelihood-one.Likelihood)*float64(len(members))) - float64(m.triangle()+dim)/2
	if len(two.Weights) < 2 || gain <= 0 {
		return nil, 0
	}
	return two, gain
}

// assignSides returns 1 for each value above a threshold, and 0 for the others.
func assignSides(values []float64, threshold float64) []int {
	sides := make([]int, len(values))
	for i, v := range values {
		if v > threshold {
			sides[i] = 1
		}
	}
	return sides
}

// halves fits two components to the rows of one, and returns their gain over one in nats per row; nil if one of them stays too small. It
// starts from three cuts: across the widest direction, across the column that is most clearly bimodal, and across a random column.
func (m *Mixture) halves(rows []float64, o Options, stream *rng.Stream) (best *Mixture, gain float64) {
	dim, n := m.Dim, len(rows)/m.Dim
	single := dense.NewRows(rows, dim)
	one := m.assignRows(make([]int, n), 1).improve(single, Options{Shrink: o.Shrink, Iterations: 3})
	column := func(j int) []float64 {
		out := make([]float64, n)
		for i := range out {
			out[i] = rows[i*dim+j]
		}
		return out
	}
	minRows, bimodal, clearest := max(1, int(math.Ceil(o.Fewest))), 0, -1.0
	for j := range dim {
		if _, explained := bestCut(column(j), minRows); explained > clearest {
			bimodal, clearest = j, explained
		}
	}
	for _, along := range [][]float64{widest(rows, one.Means[0], stream), column(bimodal), column(stream.IntN(dim))} {
		at, _ := bestCut(along, minRows)
		two := m.assignRows(assignSides(along, at), 2).improve(single, o)
		if len(two.Weights) == 2 && (best == nil || two.Likelihood > best.Likelihood) {
			best, gain = two, two.Likelihood-one.Likelihood
		}
	}
	return best, gain
}

// assignRows returns a mixture with the settings of m and k components without parameters, in which row i belongs to component of[i].
func (m *Mixture) assignRows(of []int, k int) *Mixture {
	return assigned(of, m.Dim, k, m.Diagonal, m.Tails)
}

// widest returns the coordinate of each row along their first principal axis, by power iteration.
func widest(rows, mean []float64, stream *rng.Stream) []float64 {
	dim := len(mean)
	axis, along, apart := stream.Normals(dim), make([]float64, len(rows)/dim), make([]float64, dim)
	for range 6 {
		next := make([]float64, dim)
		for i := range along {
			floats.SubTo(apart, rows[i*dim:(i+1)*dim], mean)
			along[i] = floats.Dot(apart, axis)
			floats.AddScaled(next, along[i], apart)
		}
		floats.ScaleTo(axis, 1/(floats.Norm(next, 2)+1e-300), next)
	}
	return along
}

// bestCut returns the threshold between two groups of at least minRows numbers that explains most of their variance, and this share (Otsu
// 1979).
func bestCut(v []float64, minRows int) (at, explained float64) {
	sorted, n := slices.Clone(v), len(v)
	stats.SortFloats(sorted)
	mean, variance, below := floats.Sum(sorted)/float64(n), 1e-300, 0.0
	for _, x := range sorted {
		variance += float64((x - mean) * (x - mean))
	}
	at = sorted[n/2]
	for i, x := range sorted[:n-1] {
		if below += x - mean; i+1 >= minRows && n-i-1 >= minRows && x < sorted[i+1] {
			if e := below * below * float64(n) / float64((i+1)*(n-i-1)) / variance; e > explained {
				at, explained = (x+sorted[i+1])/2, e
			}
		}
	}
	return at, explained
}
