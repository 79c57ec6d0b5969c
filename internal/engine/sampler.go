package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// SamplerConfig has everything that a [Sampler] needs except for its backend.
type SamplerConfig struct {
	// Spec has the distribution, the kernel and the shapes. Fields about training and the replay buffer are not used.
	Spec        Spec
	Tempering   tempering.Config // of at least two rungs
	Init        string           // first states: one of buffer.Inits; "" is reference
	Data        []float64        // rows from which chains start with Init data
	Start       Adapted
	StepsBefore int // training step at which schedules of the kernel are read
	// Beside are chains with which the sampler shares programs, usually those that trained the weights, so that common programs are
	// compiled once. They must be closed after the sampler. Nil: none.
	Beside *TemperedChains
	// Programs can be shared with other samplers on the same backend; nil: those of Beside, or new ones.
	Programs *Programs
	// Shards divides the ladders into so many parts with random numbers of their own, for [Sampler.ScanShard]; 0 is 1. It must divide
	// Spec.Chains. Within a round each part adapts its own step sizes, and their geometric means begin the next.
	Shards int
	// Contexts has the context of every ladder of a conditional energy, [Spec.Chains·Spec.Context]. The
	// statistics of a round pool the ladders, so they only describe one distribution if all have the same context.
	Contexts []float32

	layout Layout // for the test of placements; zero for one shard
}

// Sampler explores a fixed distribution along a ladder, in rounds: first rounds that adapt the ladder, then rounds that measure.
//
//	s, err := engine.NewSampler(b, cfg)
//	err = s.Start(theta)
//	for n := 2; n <= 1024; n *= 2 {
//		_, err = s.Round(ctx, engine.RoundOptions{Scans: n, Adapt: true})
//	}
//	round, err := s.Round(ctx, engine.RoundOptions{Scans: 2000})
//	fmt.Println(round.LogZ.Bridge, round.Verdict())
//
// The results of an adapting round only show the progress of the adaptation; only those of measuring rounds may be reported.
type Sampler struct {
	t      *TemperedChains
	start  Adapted    // of the configuration
	number int        // the number of finished rounds
	open   *openRound // of the round that is running, or that Load has restored; else nil

	still  []int    // [rows] for how many scans the walker of a row has stayed there
	age    []uint64 // [B] scans since the column's last restart
	fitted moments  // of the target chains of the round

	spans    *spans          // of the running round; nil unless the shards make their scans by themselves
	scanTime time.Duration   // in the last span; 0 before the first
	borrow   ladder.Borrow   // of a round without an outlook; may be nil
	kept     []*shardLadders // by shard, for [Sampler.ScanShard]
}

// NewSampler creates the shard; programs are compiled at their first call.
func NewSampler(b *backend.Backend, cfg SamplerConfig) (*Sampler, error) {
	sp := cfg.Spec
	if sp.Rungs < 2 {
		return nil, fmt.Errorf("engine: sampler: %d rungs, want at least 2", sp.Rungs)
	}
	if len(cfg.Contexts) != sp.Chains*sp.Context {
		return nil, fmt.Errorf("engine: sampler: contexts: %d numbers, want %d for each of %d ladders", len(cfg.Contexts), sp.Context, sp.Chains)
	}
	sp.Pool, sp.Mix = sp.Chains, false
	sp.Variational = cfg.Tempering.Reference == "variational"
	sp.Exchange = cfg.Tempering.Exchange
	cfg.Tempering.Scans, cfg.Tempering.NoSwaps = 1, false
	if cfg.Shards > 1 {
		cfg.layout = Layout{Placement: "ladder", Split: cfg.Shards, Rungs: sp.Rungs, Chains: sp.Chains, Groups: 1}
	}
	shared := cfg.Programs
	if shared == nil && cfg.Beside != nil {
		shared = cfg.Beside.programs
	}
	t, err := NewTemperedChains(b, ChainsConfig{Spec: sp, Tempering: cfg.Tempering, Start: cfg.Start, StepsBefore: cfg.StepsBefore,
		Buffer: buffer.Config{Size: sp.Chains, Init: cmp.Or(cfg.Init, "reference")}, Data: cfg.Data, Programs: shared, Layout: cfg.layout})
	if err != nil {
		return nil, err
	}
	if sp.Context > 0 {
		t.group.setContexts(slices.Clone(cfg.Contexts))
	}
	return &Sampler{t: t, start: cfg.Start, still: make([]int, sp.rows()), age: make([]uint64, sp.Chains), kept: make([]*shardLadders, len(t.group.shards))}, nil
}

// Start draws the first states and makes the first scan; theta are the weights, in the flat order of the network's parameters. If the
// sampler was started before, its old state is dropped.
func (s *Sampler) Start(theta []float32) error { return s.StartFrom(theta, s.start) }

// StartContext is [Sampler.Start], and returns the error of ctx if that ends during the descent with which chains on noise levels begin.
// The sampler must then be started again.
func (s *Sampler) StartContext(ctx context.Context, theta []float32) error {
	s.forget(s.start)
	s.t.given = true
	return s.t.startAt(ctx, theta)
}

// StartFrom is Start with the ladder, the step sizes and the reference of from instead of the configuration's.
func (s *Sampler) StartFrom(theta []float32, from Adapted) error {
	s.forget(from)
	return s.t.StartAt(theta)
}

// StartAt is StartFrom with given states of every rung, [K·B·dim] rung-major, from which the next scan starts. States with an energy that
// is not finite, which can happen with draws from the reference, are drawn again, unless the energy is conditional. Without rows nothing is
// computed, and the sampler is only ready for [Sampler.ScanShard].
func (s *Sampler) StartAt(theta []float32, from Adapted, rows []float32) error {
	s.forget(from)
	rows = slices.Clone(rows)
	if sp := s.t.cfg.Spec; rows == nil {
		rows = make([]float32, sp.rows()*sp.dim())
	} else if sp.Context == 0 {
		if _, err := s.t.redrawStarts(theta, rows, sp.Chains); err != nil {
			return err
		}
	}
	return s.t.begin(theta, rows, nil)
}

// forget drops the results of earlier rounds; the next start uses the ladder, the step sizes and the reference of from.
func (s *Sampler) forget(from Adapted) {
	s.number, s.t.cfg.Start = from.Rounds, from
	s.open = nil
	clear(s.still)
	clear(s.age)
}

// Resume copies the state of another sampler with the same configuration, which must be between two rounds.
func (s *Sampler) Resume(from *Sampler) error {
	cut, err := from.t.Cut()
	if err != nil {
		return err
	}
	s.forget(from.t.cfg.Start)
	if err := s.t.rewind(); err != nil {
		return err
	}
	if err := s.t.Restore(&cut); err != nil {
		return err
	}
	s.number = from.number
	if scales := from.t.adapting.scales; scales != nil {
		s.t.adapting.scales = new(*scales)
		s.t.setScales()
	}
	copy(s.still, from.still)
	copy(s.age, from.age)
	return nil
}

// AtStep sets the training step for the schedules of the kernel, for the next start.
func (s *Sampler) AtStep(n int) { s.t.cfg.StepsBefore = n }

// Close frees the device memory.
func (s *Sampler) Close() { s.t.Close() }

// Adapted returns the current state of ladder, step sizes and reference.
func (s *Sampler) Adapted() Adapted {
	a := s.t.Adapted()
	a.Rounds = s.number
	return a
}

// Dim is the dimension of a state.
func (s *Sampler) Dim() int { return s.t.Dim() }

// TargetChains copies the chains of the target rung to the host, [B·dim].
func (s *Sampler) TargetChains() ([]float32, error) {
	if s.spans != nil && s.spans.targets != nil {
		return slices.Clone(s.spans.targets), nil
	}
	if err := s.collect(); err != nil {
		return nil, err
	}
	return s.t.TargetChains()
}

// Chains copies the states of every rung to the host, [K·B·dim] rung-major.
func (s *Sampler) Chains() ([]float32, error) {
	if err := s.collect(); err != nil {
		return nil, err
	}
	return s.t.States()
}

// Energies evaluates E at points [n·dim].
func (s *Sampler) Energies(x []float32) ([]float64, error) { return s.t.Energies(x) }

// Digest returns the SHA-256 of everything on which the next scan depends: states, walkers, ladder, step sizes, statistics.
func (s *Sampler) Digest() (string, error) {
	if err := s.collect(); err != nil {
		return "", err
	}
	return digestOf(s.t.Cut())
}

// RoundOptions configures a round.
type RoundOptions struct {
	Scans int  // the largest number of scans
	Adapt bool // step sizes change during the round; the ladder (and a variational reference, after a few rounds) at the end
	// Each is called after every scan; an error ends the round, and is returned unless it is ErrEnough.
	Each func(Standing) error
}

// ErrEnough can be returned by RoundOptions.Each to end a round as if all its scans had been made.
var ErrEnough = errors.New("engine: enough scans")

// Standing is the state of a round after a scan.
type Standing struct {
	Scans    int    // made in the round
	Restarts uint64 // in the round, over all ladders
	Elapsed  time.Duration
	lazy     *lazyFigures // a pointer, so that a Standing can be compared with ==
}

// lazyFigures computes the figures of a round that are too costly for every scan.
type lazyFigures struct {
	trips func() float64
	rhats func() map[string]float64
	below func(limit float64) bool         // nil if only rhats knows
	round func() (*tempering.Round, error) // nil for a ladder of past models
}

// Round returns the round as it would be if it ended now, which takes about as long as ending it. It returns [errors.ErrUnsupported] for a
// ladder of past models.
func (s Standing) Round() (*tempering.Round, error) {
	if s.lazy.round == nil {
		return nil, fmt.Errorf("engine: a round of past models before its end: %w", errors.ErrUnsupported)
	}
	return s.lazy.round()
}

// ExpectedTrips returns the number of round trips that the swap acceptance of the round allows in its scans after the first 2K, over all
// ladders; NaN until every pair was tried.
func (s Standing) ExpectedTrips() float64 { return s.lazy.trips() }

// RHat returns the largest split R̂ of the round so far; NaN if it is too early.
func (s Standing) RHat() float64 { return ladder.MaxRHat(s.lazy.rhats()) }

// RHatBelow reports whether RHat is below a limit. It is faster while that is not so, since one statistic then decides.
func (s Standing) RHatBelow(limit float64) bool {
	if s.lazy.below == nil {
		return s.RHat() < limit
	}
	return s.lazy.below(limit)
}

// variationalRound is the first round after which a variational reference is fitted: before that, chains are far from the target
// distribution.
const variationalRound = 6

// Round makes scans with a fixed ladder and reference, and returns their results. Everything in the result comes from these scans, except
// that walkers keep their earlier direction.
func (s *Sampler) Round(ctx context.Context, o RoundOptions) (*tempering.Round, error) {
	t := s.t
	if t.perm == nil {
		return nil, ErrNotStarted
	}
	if s.open == nil {
		if err := s.beginRound(o); err != nil {
			return nil, err
		}
	}
	defer func() { s.open = nil }()
	outlook := ladder.OutlookOf(ctx)
	if s.inSpans() {
		if err := s.beginSpans(o, outlook); err != nil {
			return nil, err
		}
	}
	err := s.scans(ctx, o)
	if errors.Is(err, ErrEnough) {
		err = nil
	}
	if s.spans != nil {
		err = cmp.Or(err, s.endSpans())
	}
	if err != nil {
		return nil, err
	}
	s.number++
	if outlook != nil && outlook.OnlyRHat && !o.Adapt {
		return &tempering.Round{Number: s.number, Scans: s.open.Scans, RHat: s.open.RHats()}, nil
	}
	round, err := s.summarise(s.open, outlook)
	if err != nil {
		return nil, err
	}
	if o.Adapt {
		t.learnScales()
		if err := s.adapt(round); err != nil {
			return nil, fmt.Errorf("engine: round %d: %w", round.Number, err)
		}
		if err := t.setSteps(0); err != nil {
			return nil, err
		}
		s.forgetValues() // The next scan has the same bits within a round and outside of one.
	}
	return round, nil
}

// beginRound resets the statistics, and opens a round.
func (s *Sampler) beginRound(o RoundOptions) error {
	if o.Scans < 1 {
		return fmt.Errorf("engine: round: %d scans, want at least 1", o.Scans)
	}
	t, open := s.t, s.newRound(o.Adapt)
	defer t.FreeTables()
	if o.Adapt {
		if err := t.useScales(); err != nil {
			return err
		}
		if err := t.setSteps(0); err != nil {
			return err
		}
	}
	t.ensemble.Reset()
	t.moves.reset()
	s.forgetValues() // A round has the same bits after Resume.
	s.open, s.fitted = open, moments{}
	return nil
}

// forgetValues drops the energies and gradients that chains on noise levels keep from scan to scan.
func (s *Sampler) forgetValues() {
	for _, chains := range s.t.group.heldShards() {
		chains.Noise().Forget()
	}
}

// scans makes the remaining scans of the open round.
func (s *Sampler) scans(ctx context.Context, o RoundOptions) error {
	t, open, began := s.t, s.open, runclock.Now()
	lazy := &lazyFigures{
		trips: func() float64 {
			return t.predictedTripRate(t.Stats().Rejections()) * float64(max(open.Scans-2*t.cfg.Spec.Rungs, 0)*open.Ladders())
		},
		rhats: open.RHats,
		below: open.RHatBelow,
		round: func() (*tempering.Round, error) { return s.summarise(open, ladder.OutlookOf(ctx)) },
	}
	var interrupt error // it waits for the end of a span
	for {
		if o.Each != nil && open.Scans > 0 {
			if err := o.Each(Standing{open.Scans, open.TotalRestarts(), runclock.Since(began), lazy}); err != nil {
				return err
			}
		}
		if open.Scans >= o.Scans {
			return interrupt
		}
		if interrupt = ctx.Err(); interrupt != nil && (s.spans == nil || !s.spans.outlook.Ahead) {
			return interrupt
		}
		if err := s.recordScan(o.Scans); err != nil {
			return err
		}
		if !o.Adapt || s.spans != nil {
			continue
		}
		if err := t.observeScales(); err != nil {
			return err
		}
		t.moveSizes()
		if err := t.setSteps(0); err != nil {
			return err
		}
	}
}

// adapt sets the ladder for equal rejection, using the round's rates, and a variational reference to the moments of the round's target chains.
func (s *Sampler) adapt(r *tempering.Round) error {
	t := s.t
	if t.cfg.Tempering.Ladder == "adaptive" && r.Attempts > 0 {
		curve, err := tempering.NewCurve(r.Betas, r.Rejections, float64(r.Attempts))
		if err != nil {
			return err
		}
		next, err := curve.Ladder(len(r.Betas))
		if err != nil {
			return err
		}
		if err := t.setLadder(next); err != nil {
			return err
		}
	}
	if err := t.widen(r.Rejections); err != nil {
		return err
	}
	if t.cfg.Spec.Variational && s.number >= variationalRound {
		t.adapting.fitted = s.fitted
		t.refit()
	}
	return nil
}
