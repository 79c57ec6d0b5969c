package averaging

import (
	"fmt"
	"math"
	"slices"
)

// minKnownRounds is the number of rounds after which their median limits the norms: in the first rounds of a training, norms may well grow
// tenfold.
const minKnownRounds = 8

// Outer is the leader's side: it opens rounds, turns the contributions of a round into what is published, and keeps the state for that: the
// parameters published last, momentum, residual, norms. It is not safe for concurrent use.
type Outer struct {
	cfg   Config
	n     int
	enc   *Encoder
	open  *Round // the open round; nil between Step and Open
	state State
}

// State is everything that an Outer remembers, for a cut.
type State struct {
	Round    uint64    // the number of finished rounds
	Theta    []float32 // parameters last published; nil under outer: sync
	Momentum []float32 // nesterov only
	Residual []float32 // of what was published; only with format: int8
	Norms    []float64 // for each of the last 32 rounds, the median norm of its contributions, without zeros
}

// NewOuter returns the leader's side of an experiment that starts at theta, which every group has. Under outer: sync
// only the length of theta matters.
func NewOuter(cfg Config, theta []float32) (*Outer, error) {
	if err := cfg.Validate(); err != nil {
		return nil, fmt.Errorf("averaging: %w", err)
	}
	enc, err := NewEncoder(cfg.Format, len(theta))
	if err != nil {
		return nil, err
	}
	o := &Outer{cfg: cfg, n: len(theta), enc: enc}
	if cfg.Outer != synchronous {
		o.state.Theta = slices.Clone(theta)
	}
	if cfg.Outer == nesterov {
		o.state.Momentum = make([]float32, len(theta))
	}
	return o, nil
}

// Open begins the next round; a round that is already open starts again. The limit on norms comes from earlier rounds, so that
// refusals do not depend on the order of arrival: 10 times the median over the last 32 rounds of the median norm of a round,
// from 8 rounds on. The norm is that of a group's change since the last round, in whatever form it is sent, or of its
// gradient.
func (o *Outer) Open(generation uint64) *Round {
	r := &Round{
		generation: generation, number: o.state.Round, format: o.cfg.Format, n: o.n, weighted: o.cfg.Outer == synchronous,
		arrived: make([]*arrival, o.cfg.Groups),
	}
	if o.cfg.whole() {
		r.base = o.state.Theta
	}
	if len(o.state.Norms) >= minKnownRounds {
		r.median = median(o.state.Norms)
	}
	o.open = r
	return r
}

// Step ends the round r, which must have a contribution from every group, and returns what all groups receive, see [Group.Apply].
// Δ is the mean change of the groups, θ_base − θ_group, and θ are the parameters published last:
//
//	mean      θ ← θ − Δ, the mean of the groups' parameters
//	nesterov  b ← μb + Δ,  θ ← θ − lr·(Δ + μb)      (DiLoCo: Douillard et al. 2023; b is 0 at first)
//	sync      the mean of the gradients, weighted
//
// Under bf16 and int8 the difference of the parameters is published, and the leader also continues from what the groups decode, so that all
// have the same bits. The arithmetic is in float64, rounded once to float32.
//
// The error is a *[NoneLeft], or says which groups are missing or which number is not finite. Except for missing groups, it
// ends the experiment, which can only continue from a cut.
func (o *Outer) Step(r *Round) (Vector, error) {
	if r != o.open {
		return Vector{}, fmt.Errorf("averaging: outer step of round %d of generation %d: %w", r.number, r.generation, ErrStale)
	}
	mean, norm, err := r.mean()
	if err != nil {
		return Vector{}, err
	}
	o.open = nil
	update, next, m := o.enc.empty(), make([]float32, o.n), make([]float32, min(tile, o.n))
	for from := 0; from < o.n; from += tile { // do all steps of a tile while it is in the cache
		m, after := m[:min(tile, o.n-from)], next[from:min(from+tile, o.n)]
		copy(m, mean.read(m, from))
		o.move(m, from)
		o.enc.write(update, m, from)
		apply(after, o.cfg, o.state.Theta, update, from)
		if i := slices.IndexFunc(after, notFinite); i >= 0 {
			return Vector{}, fmt.Errorf("averaging: round %d: element %d is %g after the outer step, want finite numbers", r.number, from+i, after[i])
		}
	}
	if o.cfg.Outer != synchronous {
		o.state.Theta = next
	}
	if norm > 0 { // a round in which nothing moved does not count
		o.state.Norms = append(o.state.Norms, norm)
		o.state.Norms = o.state.Norms[max(0, len(o.state.Norms)-remembered):]
	}
	o.state.Round++
	return update, nil
}

// move turns m, the mean of the contributions for the elements that start at index from, into what is published, and updates the momentum.
func (o *Outer) move(m []float32, from int) {
	switch {
	case o.cfg.Outer == nesterov:
		lr, mu := o.cfg.LR, o.cfg.Momentum
		momentum, theta := o.state.Momentum[from:], o.state.Theta[from:]
		for i, delta := range m {
			b := float64(mu*float64(momentum[i])) + float64(delta)
			d := -float64(lr * (float64(delta) + float64(mu*b)))
			momentum[i] = float32(b)
			if o.cfg.differences() {
				m[i] = float32(d)
			} else {
				m[i] = float32(float64(theta[i]) + d)
			}
		}
	case o.cfg.Outer == mean && o.cfg.differences():
		for i, delta := range m {
			m[i] = -delta
		}
	}
}

// apply is how every receiver reads what was published, starting at index from: the parameters, their difference from theta, or a gradient.
func apply(next []float32, cfg Config, theta []float32, update Vector, from int) {
	update.read(next, from)
	if cfg.differences() {
		add(next, theta[from:])
	}
}

// Theta returns the parameters published last; nil with outer: sync. The caller must not change them.
func (o *Outer) Theta() []float32 { return o.state.Theta }

// Snapshot returns a copy of the state.
func (o *Outer) Snapshot() State {
	s := o.state
	s.Residual = o.enc.Residual()
	return s.clone()
}

func (s State) clone() State {
	s.Theta, s.Momentum, s.Residual, s.Norms = slices.Clone(s.Theta), slices.Clone(s.Momentum), slices.Clone(s.Residual), slices.Clone(s.Norms)
	return s
}

// Restore replaces the state by a copy of s, if s fits.
func (o *Outer) Restore(s State) error {
	for _, f := range []struct {
		name      string
		got, want []float32
	}{{"parameters", s.Theta, o.state.Theta}, {"momentum", s.Momentum, o.state.Momentum}} {
		if len(f.got) != len(f.want) {
			return fmt.Errorf("averaging: restore: %s of %d elements, want %d", f.name, len(f.got), len(f.want))
		}
		if i := slices.IndexFunc(f.got, notFinite); i >= 0 {
			return fmt.Errorf("averaging: restore: %s: element %d is %g, want a finite number", f.name, i, f.got[i])
		}
	}
	if len(s.Norms) > remembered {
		return fmt.Errorf("averaging: restore: norms of %d rounds, want at most %d", len(s.Norms), remembered)
	}
	if i := slices.IndexFunc(s.Norms, func(v float64) bool { return !(v > 0) || math.IsInf(v, 1) }); i >= 0 {
		return fmt.Errorf("averaging: restore: norm %d is %g, want a positive number", i, s.Norms[i])
	}
	if err := o.enc.Restore(s.Residual); err != nil {
		return err
	}
	o.state = s.clone()
	o.state.Residual = nil // the encoder keeps it
	o.open = nil
	return nil
}
