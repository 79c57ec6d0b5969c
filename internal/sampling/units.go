package sampling

import "github.com/kelvin-ebm/kelvin/pkg/tempering"

// This file states log Z for the units of the data, although the chains move scaled states. Checkpoints and [Ladders] keep that of the states.

// WithLogZOffset returns options with which a number of nats is added to log Z of every round that [Temper] shows or returns.
func WithLogZOffset(o TemperOptions, offset float64) TemperOptions {
	o.logZOffset = offset
	if each := o.Each; each != nil {
		o.Each = func(r *tempering.Round) { each(ShiftLogZ(r, offset)) }
	}
	return o
}

// ShiftLogZ returns a round whose log Z is higher by a number of nats. It is a copy unless nothing changes.
func ShiftLogZ(r *tempering.Round, by float64) *tempering.Round {
	if by == 0 || r.LogZ == nil {
		return r
	}
	shifted := *r
	shifted.LogZ = new(r.LogZ.From(by))
	return &shifted
}

// finish returns the result of the call, with the offset of its options.
func (t *temperer) finish() *Tempering {
	for i, r := range t.out.Rounds {
		t.out.Rounds[i] = ShiftLogZ(r, t.logZOffset)
	}
	t.out.LogZOffset = t.logZOffset
	return t.out
}
