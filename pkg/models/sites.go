package models

import (
	"fmt"
	"math"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Sites is a distribution of discrete states with independent sites, as [Gaussian] is for real numbers. It is normalised and can be sampled
// exactly, as the reference of a tempered path.
type Sites struct {
	Space states.Space
	// Logs [Dim] are the log odds of each bit, or the log probabilities of the values of each site. Values that a site does not have are −1e9.
	Logs []float64

	packed *Node // in a graph, the Logs followed by their normaliser; nil if they are constants of the program
}

// Kind, Packed and Unpacked make q an input of a program, see [Packed].
func (q Sites) Kind() Density { return &Sites{Space: q.Space} }

func (q Sites) Packed() []float32 {
	out := make([]float32, len(q.Logs)+1)
	for i, v := range q.Logs {
		out[i] = float32(v)
	}
	out[len(q.Logs)] = float32(q.logNormaliser())
	return out
}

func (q Sites) Unpacked(packed *Node) Density { return &Sites{Space: q.Space, packed: packed} }

// Row returns the Logs in a graph, [1, Dim], with the type of x.
func (q Sites) Row(x *Node) *Node {
	if q.packed != nil {
		return Reshape(Slice(q.packed, AxisRange(0, q.Dim())), 1, q.Dim())
	}
	return constRow(x, q.Logs)
}

// UniformSites gives every state the same probability.
func UniformSites(s states.Space) Sites {
	q, _ := FitSites(s, nil, nil)
	return q
}

// FitSites fits the frequencies of rows [n·Sites]. weights [n] are the weights of the rows, nil: all equal. Frequencies are
// smoothed, f̃ = (1−λ)f + λ/q with λ = 1/(M+1) and M the sum of the weights, so that values that were never seen have a
// finite energy.
func FitSites(s states.Space, rows []uint8, weights []float64) (Sites, error) {
	if err := s.Validate(); err != nil || !s.Discrete() {
		return Sites{}, fmt.Errorf("models: fit sites: %v, want discrete states: %w", s, err)
	}
	if len(rows) > 0 {
		if err := s.Check(rows); err != nil {
			return Sites{}, fmt.Errorf("models: fit sites: %w", err)
		}
	}
	n := len(rows) / s.Sites
	if weights != nil && len(weights) != n {
		return Sites{}, fmt.Errorf("models: fit sites: %d weights for %d rows", len(weights), n)
	}
	counts, total := make([]float64, s.Sites*s.Values), 0.0
	for i := range n {
		w := 1.0
		if weights != nil {
			w = weights[i]
		}
		if !(w >= 0) || math.IsInf(w, 0) {
			return Sites{}, fmt.Errorf("models: fit sites: row %d weighs %g, want 0 or more", i, w)
		}
		total += w
		for site, v := range rows[i*s.Sites : (i+1)*s.Sites] {
			counts[site*s.Values+int(v)] += w
		}
	}
	if total > 0 {
		for i := range counts {
			counts[i] /= total
		}
	}
	return SitesOf(s, counts, total), nil
}

// SitesOf makes a distribution with given frequencies [Sites·Values], smoothed as in [FitSites] for rows with the given total weight.
func SitesOf(s states.Space, frequencies []float64, weight float64) Sites {
	q := Sites{Space: s, Logs: make([]float64, s.Dim())}
	smoothing := 1 / (weight + 1)
	for site := range s.Sites {
		log := func(value int) float64 {
			return math.Log(float64((1-smoothing)*frequencies[site*s.Values+value]) + smoothing/float64(s.ValuesOf(site)))
		}
		if s.Binary() {
			q.Logs[site] = log(1) - log(0)
			continue
		}
		for value := range s.Values {
			if q.Logs[site*s.Values+value] = log(value); value >= s.ValuesOf(site) {
				q.Logs[site*s.Values+value] = absent
			}
		}
	}
	return q
}

// Dim is how many numbers a state has on a device.
func (q Sites) Dim() int { return q.Space.Dim() }

// LogDensity builds the logarithm of the probability of each row: x [batch, dim] → [batch].
func (q Sites) LogDensity(x *Node) *Node {
	analytic{"independent sites", q.Dim()}.check(x)
	sum := ReduceSum(Mul(x, q.Row(x)), -1)
	if q.packed != nil {
		return Sub(sum, Reshape(Slice(q.packed, AxisElem(q.Dim()))))
	}
	return AddScalar(sum, -q.logNormaliser())
}

// logNormaliser is log Σₓ exp(Logs·x): for bits; the probabilities of categories already sum to 1.
func (q Sites) logNormaliser() float64 {
	if !q.Space.Binary() {
		return 0
	}
	sum := 0.0
	for _, v := range q.Logs {
		sum += softplus64(v)
	}
	return sum
}

func softplus64(v float64) float64 { return max(v, 0) + math.Log1p(math.Exp(-math.Abs(v))) }

// Distribution returns q in a graph, for the given number of rows. The numbers have the type of like.
func (q Sites) Distribution(like *Node, rows int) SiteDistribution {
	return SiteDistribution{q.Space, BroadcastToDims(q.Row(like), rows, q.Dim())}
}

// Draw draws a state on the host, [Sites]; uniform gives numbers in [0, 1), one for each site.
func (q Sites) Draw(uniform func() float64) []uint8 {
	out := make([]uint8, q.Space.Sites)
	for site := range out {
		u := uniform()
		if q.Space.Binary() {
			if u < 1/(1+math.Exp(-q.Logs[site])) {
				out[site] = 1
			}
			continue
		}
		last := q.Space.ValuesOf(site) - 1
		for value := 0; value < last; value++ {
			if u -= math.Exp(q.Logs[site*q.Space.Values+value]); u < 0 {
				break
			}
			out[site]++
		}
	}
	return out
}

// Mean returns for each number of a state on a device the probability that it is 1, [Dim].
func (q Sites) Mean() []float64 {
	out := make([]float64, len(q.Logs))
	for i, v := range q.Logs {
		if out[i] = math.Exp(v); q.Space.Binary() {
			out[i] = 1 / (1 + math.Exp(-v))
		}
	}
	return out
}

// LogProb is the logarithm of the probability of a state as a device sees it, [Dim].
func (q Sites) LogProb(x []float32) float64 {
	sum := -q.logNormaliser()
	for i, v := range x {
		sum += float64(float64(v) * q.Logs[i])
	}
	return sum
}
