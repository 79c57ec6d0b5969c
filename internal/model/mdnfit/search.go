package mdnfit

import (
	"bytes"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file chooses among the candidates. Each depends only on its setting, so threads and replicas can share them: while one trains the
// candidate that the search needs next, the others train those that it will probably need then. The choice is that of a single thread.

// The weight decay starts at firstDecay, or beyond usualRows rows in inverse proportion to their number. It moves by decayFactor while that
// improves the held-out likelihood: down, or else up.
const (
	firstDecay, usualRows = 0.4, 8000
	decayFactor           = 4
	maxMoves              = 2
	// minGain, in nats for each row, is the gain of a candidate that is worth trying a further one, or leaving the usual variant.
	minGain = 0.02
)

// setting is that in which candidates differ.
type setting struct {
	variant
	decay  float64
	steps  int
	member int // which changes the seed
}

// changes returns the changes of a setting that are tried for a shape, each once.
func changes(shape mdn.Shape) []func(setting) setting {
	// For noisy rows: the noise of a higher rate regularises, and the weights shrink as much as before.
	smoother := func(of setting) setting {
		const faster, stiffer = 2.5, 4
		of.firstBound, of.secondBound = 1, 1
		of.rate, of.decay, of.widthDecay = of.rate*faster, of.decay/faster, of.widthDecay*stiffer
		return of
	}
	// For rows that are overfitted before the weights of the components would be learnt.
	unbalanced := func(of setting) setting {
		of.balanced = 0
		return of
	}
	// For thin sheets whose direction changes with the context.
	turning := func(of setting) setting {
		of.correlationDecay = 1
		return of
	}
	all := []func(setting) setting{smoother}
	if shape.Components > 1 {
		all = append(all, unbalanced)
	}
	if shape.Covariance == mdn.Full {
		all = append(all, turning)
	}
	return all
}

// search is one thread's search.
type search struct {
	trainer
	shape   mdn.Shape
	members int  // of the result
	quick   bool // see [Options.Quick]
	parts   fitonce.Parts
	name    string // of the fit, for parts
	known   map[setting]candidate
}

// choose returns the members of the result among the known candidates. If it needs another, wanted has its setting, and then likely further ones.
func (s *search) choose() (members []candidate, wanted []setting) {
	decayed := func(of setting, factor float64) setting {
		of.decay *= factor
		return of
	}
	lacking := func(likely ...setting) []setting {
		return slices.DeleteFunc(slices.Compact(likely), func(of setting) bool {
			_, has := s.known[of]
			return has
		})
	}
	first := setting{variant: usualVariant, decay: firstDecay * min(1, usualRows/float64(s.fitted.n())), steps: shortSteps}
	switch c, has := s.known[first]; {
	case !has && s.quick:
		return nil, []setting{first}
	case !has:
		return nil, lacking(first, decayed(first, 1.0/decayFactor), decayed(first, decayFactor))
	case c.Theta == nil || s.quick:
		return []candidate{c}, nil
	}
	best := first
	gainOf := func(of setting) float64 { return s.known[best].Loss - s.known[of].Loss }
	for _, factor := range []float64{1.0 / decayFactor, decayFactor} {
		for range maxMoves {
			next := decayed(best, factor)
			if _, has := s.known[next]; !has {
				return nil, lacking(next, decayed(best, 1.0/decayFactor), decayed(best, decayFactor))
			}
			gain := gainOf(next)
			if gain > 0 {
				best = next
			}
			if !(gain > minGain) {
				break
			}
		}
		if best != first {
			break
		}
	}
	for rest := changes(s.shape); len(rest) > 0; rest = rest[1:] {
		next := rest[0](best)
		if _, has := s.known[next]; !has {
			for _, change := range rest {
				wanted = append(wanted, change(best))
			}
			return nil, lacking(wanted...)
		}
		if gainOf(next) > minGain {
			best = next
		}
	}
	// The product of decay and steps says how much the weights shrink.
	best.steps = longSteps(s.fitted.n())
	best.decay /= float64(best.steps / shortSteps)
	for best.member = range s.members {
		wanted, members = append(wanted, best), append(members, s.known[best])
	}
	if wanted = lacking(wanted...); len(wanted) > 0 {
		return nil, wanted
	}
	return members, nil
}

// open gives the trainer a device, which close frees.
func (t *trainer) open() (close func() error, err error) {
	b, err := backend.Open(context.Background(), backend.Config{Kind: backend.Go, Threads: 1}, backend.Options{})
	if err != nil {
		return nil, err
	}
	compiled := &programs.Cache{}
	t.device = programs.On(b, compiled)
	return func() error {
		compiled.Close()
		return b.Close()
	}, nil
}

// run trains candidates, and takes those of the others, until the choice is made.
func (s *search) run() (_ []candidate, err error) {
	closeDevice, err := s.open()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, closeDevice()) }()
	s.known = map[setting]candidate{}
	for {
		c, wanted := s.choose()
		if wanted == nil {
			return c, nil
		}
		if err := s.advance(wanted); err != nil {
			return c, err
		}
	}
}

// advance learns of the first wanted candidate that nobody else is training, or else waits a moment.
func (s *search) advance(wanted []setting) error {
	const again = 20 * time.Millisecond
	for i, of := range wanted {
		result, mine := s.parts.Claim(s.nameOf(of))
		if result != nil {
			return s.learn(of, result)
		}
		if !mine {
			continue
		}
		c, err := s.train(s.shape, of, func() bool { return i > 0 && s.decided() })
		if errors.Is(err, errUnwanted) {
			return nil
		} else if err != nil {
			return err
		}
		var packed bytes.Buffer
		if err := gob.NewEncoder(&packed).Encode(c); err != nil {
			return err
		}
		s.known[of] = c
		s.parts.Put(s.nameOf(of), packed.Bytes())
		return nil
	}
	time.Sleep(again)
	return nil
}

// decided reports whether the others have trained all candidates that the choice needs.
func (s *search) decided() bool {
	for {
		_, wanted := s.choose()
		if wanted == nil {
			return true
		}
		if result := s.parts.Peek(s.nameOf(wanted[0])); result == nil || s.learn(wanted[0], result) != nil {
			return false
		}
	}
}

func (s *search) nameOf(of setting) string { return fmt.Sprint(s.name, of) }

// learn adds a candidate that another thread or replica has trained.
func (s *search) learn(of setting, result []byte) error {
	var c candidate
	if err := gob.NewDecoder(bytes.NewReader(result)).Decode(&c); err != nil {
		return fmt.Errorf("a candidate of another replica: %w", err)
	}
	s.known[of] = c
	return nil
}
