package contexts

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// known is a context that has been sampled elsewhere.
type known struct {
	context   []float64
	result    Result
	marginals []marginal
	next      int // the first of its samples that no answer has had yet
}

// Know makes the solver answer a context, [Width], from a result with log Z and samples of the present weights, and without any chains.
// That saves the work for contexts that many rows share. Successive answers take the samples in turn.
func (s *Solver) Know(context []float64, r Result) {
	k := &known{context: context, result: r, marginals: make([]marginal, s.Dim)}
	for j := range k.marginals {
		k.marginals[j] = empirical(rng.Column(r.Samples, s.Dim, j))
	}
	s.known = append(slices.DeleteFunc(s.known, func(old *known) bool { return slices.Equal(old.context, context) }), k)
}

// answerKnown answers those of the open contexts that are known, and returns the others.
func (p *problem) answerKnown(open []int) []int {
	return slices.DeleteFunc(open, func(i int) bool {
		at := slices.IndexFunc(p.known, func(k *known) bool { return slices.Equal(k.context, p.context(i)) })
		if at < 0 || p.Mode {
			return false
		}
		k := p.known[at]
		r := k.result
		r.Samples = nil
		for range p.Samples {
			r.Samples = append(r.Samples, k.result.Samples[k.next:][:p.Dim]...)
			k.next = (k.next + p.Dim) % len(k.result.Samples)
		}
		p.describe(&r, i, k.marginals)
		p.results[i] = r
		p.advance(1)
		return true
	})
}
