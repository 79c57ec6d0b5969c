package sampling

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// TemperOptions are the options of Temper: how long the ladder adapts, when the result is good enough, and what is returned.
type TemperOptions struct {
	AdaptScans int   // rounds of 2, 4, 8, … scans adapt the ladder, with this total; 0: none
	Settle     int   // further scans before measuring, since the chains on all rungs start at the reference
	Tune       bool  // also change the number of rungs between rounds
	Scans      int   // largest number of measured scans
	Beyond     int   // largest number if the ladders nearly agree after Scans, and more are likely to make them agree; 0 is Scans
	Stop       Until // rules that end them earlier
	Patience   int   // along past models: up to Patience·Scans scans where log Z needs them; 0 is 1
	Samples    int   // number of states of the target rung to return; 0 for none
	Gap        int   // scans between two states of a chain; 0 is 1

	CheckSerial int // number of rounds to repeat from the start, to compare all states bit by bit; 0 for none

	Each func(*tempering.Round) // called with every round when it ends
	Scan func(made, total int)  // called after every scan with the number made, and the largest total; may be nil

	trainedShards int                             // see [Sharded]
	shardRows     int                             // see keepRows; 0 if the shards stay
	network       func(ladders int) models.Energy // see [ByShard]
	looked        bool                            // only the states are needed, not their energies
	flags         bool                            // of an energy, see tempering.Round.Flags
	slices        bool                            // mix in slice steps where they help, see SampleOptions.AddSlices
	starts        *dispersedStarts                // other starting points, to check whether the result depends on them; nil: no check

	logZOffset float64 // see [WithLogZOffset]

	streamed  func(x []float32) error    // see Streamed
	thinned   bool                       // see Thinned
	ends      func(engine.Standing) bool // see EndedBy; may be nil
	maxRungs  int                        // that Tune may choose under withPruning and [AllowMoreRungs]; else 0
	onlyGrows bool                       // see [AllowMoreRungs]

	keepsLadders bool     // see [KeepingLadders]
	continued    *Ladders // see [Continued], also for inherits; nil for new ladders
	inherits     bool
}

// ErrSerial is returned if a repeated computation gave different bits.
var ErrSerial = errors.New("the computation does not repeat itself")

// Validate reports every fault, each by its key.
func (o TemperOptions) Validate() error {
	var errs []error
	fault := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	if o.Scans < 1 {
		fault("scans: %d, want at least 1", o.Scans)
	}
	if o.AdaptScans < 0 || o.Settle < 0 || o.Samples < 0 || o.Gap < 0 || o.CheckSerial < 0 {
		fault("adapt_scans %d, settle %d, samples %d, gap %d, check_serial %d: want 0 or more", o.AdaptScans, o.Settle, o.Samples, o.Gap, o.CheckSerial)
	}
	if o.Stop.Time < 0 {
		fault("time: %v, want 0 or more", o.Stop.Time)
	}
	if o.Stop.RHat != 0 && !(o.Stop.RHat > 1) {
		fault("rhat: %g, want a number above 1, such as 1.01", o.Stop.RHat)
	}
	return errors.Join(errs...)
}

// Tempering is the result of tempering a fixed distribution. It is the content of a run's tempering.json.
type Tempering struct {
	Name    string             `json:"name"`
	Step    int                `json:"step"` // training steps before the distribution was measured
	Backend string             `json:"backend"`
	Rounds  []*tempering.Round `json:"rounds"` // the adapting rounds, followed by the measured one
	Ended   string             `json:"ended"`  // what ended the last round: scans, restarts, time, rhat, log_z, agreement, precision, effort or interrupted
	// LogZOffset is the part of each round's log Z that converts it from scaled states to the units of the data, in nats.
	LogZOffset float64 `json:"log_z_offset,omitempty"`

	X      []float32 `json:"-"` // [n, dim], states of the target rung
	Energy []float64 `json:"-"` // [n]

	ladders *Ladders // without their round; nil unless they are kept
}

// Final returns the measured round.
func (t *Tempering) Final() *tempering.Round { return t.Rounds[len(t.Rounds)-1] }

// Temper adapts a ladder to a distribution with fixed weights and then measures it. If the context is cancelled while measuring, the round
// ends after the current scan, and Tempering.Ended is interrupted.
func Temper(ctx context.Context, b *backend.Backend, cfg engine.SamplerConfig, theta []float32, o TemperOptions) (_ *Tempering, err error) {
	if err := errors.Join(o.Validate(), o.Stop.checkLadders(cfg.Spec.Chains)); err != nil {
		return nil, err
	}
	if err := o.divide(ctx, &cfg); err != nil {
		return nil, err
	}
	if err := checkSerial(ctx, b, cfg, theta, o.CheckSerial); err != nil {
		return nil, err
	}
	t, err := newTemperer(ctx, b, cfg, theta, o.withPruning(cfg))
	if err != nil {
		return nil, err
	}
	defer func() {
		if ctx.Err() != nil {
			err = cmp.Or(t.saver.flush(), err)
		}
		t.close()
	}()
	if err := t.resume(ctx); err != nil {
		return nil, err
	}
	if _, err := t.adapt(ctx, nil); err != nil {
		return nil, err
	}
	compared, err := t.compareBefore(ctx)
	if err != nil {
		return nil, err
	}
	r, err := t.measure(ctx)
	if err != nil {
		return nil, err
	}
	if t.continued != nil { // their comparison with other starts has been made
		t.concludeContinued(r)
		return t.finish(), nil
	}
	if err := t.keepLadders(cfg); err != nil {
		return nil, err
	}
	if err := t.compareAfter(ctx, r, compared); err != nil {
		return nil, err
	}
	t.noteCarried(r)
	t.addRound(r)
	return t.finish(), nil
}

// temperer is the state of a call of [Temper], or of a [Batch].
type temperer struct {
	TemperOptions
	// backend and theta are the device and the weights of every sampler.
	backend *backend.Backend
	theta   []float32
	// cfg is the configuration of sampler. Adapting may change it, and then replaces the sampler.
	cfg     engine.SamplerConfig
	sampler *engine.Sampler
	// borrow places the spans of the sampler's shards on the replicas of the job. It is nil without replicas.
	borrow ladder.Borrow
	// saver writes and reads the checkpoints.
	saver *ladderSaver
	// refit fits a reference of discrete states. It is nil for other references.
	refit *siteRefit
	// restored has the rounds of a checkpoint, which need not be made again.
	restored []*tempering.Round
	// out has the results so far.
	out *Tempering
	// scans counts all scans for the progress, and comparingScans those of compareBefore.
	scans, comparingScans int
}

// newTemperer starts the chains. The caller closes the result.
func newTemperer(ctx context.Context, b *backend.Backend, cfg engine.SamplerConfig, theta []float32, o TemperOptions) (*temperer, error) {
	if o.Tune { // independent of the current ladder
		cfg.Tempering.Ladder = "adaptive"
	}
	var states []float32
	if o.continued != nil {
		var err error
		if states, err = o.continued.start(&cfg, o); err != nil {
			return nil, err
		}
	}
	t := &temperer{TemperOptions: o, backend: b, theta: theta, cfg: cfg, saver: &ladderSaver{}, refit: newSiteRefit(cfg),
		out: &Tempering{Step: cfg.StepsBefore, Backend: b.Kind(), Ended: "scans"}}
	return t, t.replaceSampler(ctx, cfg.Start, states)
}

// close frees the sampler, if there is one.
func (t *temperer) close() {
	if t.sampler != nil {
		t.sampler.Close()
	}
	t.sampler = nil
}

// replaceSampler continues with a new sampler for t.cfg, from the states of every rung and what was adapted to them. Without states it starts
// new chains.
func (t *temperer) replaceSampler(ctx context.Context, from engine.Adapted, states []float32) error {
	s, err := engine.NewSampler(t.backend, withoutRefit(t.cfg))
	if err != nil {
		return err
	}
	if states == nil {
		err = s.StartContext(ctx, t.theta)
	} else {
		err = s.StartAt(t.theta, from, states)
	}
	if err == nil {
		t.borrow, err = borrower(ctx, t.cfg, t.theta)
	}
	if err != nil {
		s.Close()
		return err
	}
	t.close()
	t.sampler = s
	return nil
}

// outlook returns that of a round whose scans nobody looks at.
func (t *temperer) outlook() *ladder.Outlook {
	const spansInLimit = 8
	o := &ladder.Outlook{Borrow: t.borrow, Compare: comparer(t.borrow), SpanTime: min(ladder.SpanTime, t.saver.checkpoint.interval())}
	if t.Stop.Time > 0 {
		o.SpanTime = max(1, min(o.SpanTime, t.Stop.Time/spansInLimit))
	}
	return o
}

// comparing returns the outlook of a round of which only R̂ counts.
func (t *temperer) comparing() *ladder.Outlook {
	o := t.outlook()
	o.OnlyRHat = true
	return o
}

// round makes a round, and reports the progress after every scan.
func (t *temperer) round(ctx context.Context, outlook *ladder.Outlook, o engine.RoundOptions) (*tempering.Round, error) {
	each := o.Each
	o.Each = func(at engine.Standing) error {
		t.countScan()
		if each == nil {
			return nil
		}
		return each(at)
	}
	return t.sampler.Round(ladder.WithOutlook(ctx, outlook), o)
}

// countScan reports one more scan.
func (t *temperer) countScan() {
	t.scans++
	total := t.AdaptScans + t.comparingScans + t.Settle + t.Scans
	if t.scans > total {
		total += t.Beyond - t.Scans
	}
	if t.Scan != nil {
		t.Scan(t.scans, total)
	}
}

// addRound adds a finished round to the results, and reports it.
func (t *temperer) addRound(r *tempering.Round) {
	r.Number, r.Flags = len(t.out.Rounds)+1, t.flags
	if t.refit != nil {
		r.Reference = t.cfg.Tempering.Reference
	}
	t.out.Rounds = append(t.out.Rounds, r)
	if t.Each != nil {
		t.Each(r)
	}
}

// measure lets the chains settle, or resumes them, and then makes the measured round and keeps its samples.
func (t *temperer) measure(ctx context.Context) (r *tempering.Round, err error) {
	s, out, ladders := t.sampler, t.out, t.cfg.Spec.Chains
	if err := t.carryIfAdaptedOtherwise(); err != nil {
		return nil, err
	}
	t.takeCarried()
	if from := t.saver.stored; from.Measuring {
		out.Ended, out.X = from.Ended, from.X[:min(len(from.X), t.Samples*s.Dim())]
		t.Scans = t.scansAfter(from.Scans, len(out.X)/s.Dim(), ladders)
		t.scans += t.Settle + from.Scans - 1
		err = s.Load(from.Sampler)
	} else if t.Settle > 0 {
		_, err = t.round(ctx, t.comparing(), engine.RoundOptions{Scans: t.Settle})
	}
	if err != nil {
		return nil, err
	}
	last := max(t.Scans, t.Beyond)
	outlook := t.outlook()
	outlook.MayEnd, outlook.Draws = t.mayEnd, t.drawsAt
	settled := t.saver.measuring(ctx, s, t.cfg, out, last, func(at engine.Standing) error {
		if err := t.keepDraw(at.Scans); err != nil {
			return err
		}
		return t.stop(ctx, at)
	})
	each := func(at engine.Standing) error {
		if outlook.Ahead {
			return t.keepDraw(at.Scans)
		}
		return settled(at)
	}
	if r, err = t.round(context.WithoutCancel(ctx), outlook, engine.RoundOptions{Scans: last, Each: each}); err != nil || len(out.X) == 0 {
		return r, err
	}
	switch err = FirstNonFinite(out.X, s.Dim()); {
	case t.looked && err != nil: // The findings describe the problem.
		out.X, err = nil, nil
	case !t.looked && err == nil && t.cfg.Spec.Context == 0: // a sampler has no energies of points without their contexts
		out.Energy, err = s.Energies(out.X)
	}
	return r, err
}

// drawsAt reports whether a draw is due after so many measured scans.
func (t *temperer) drawsAt(scans int) bool {
	want := t.Samples * t.sampler.Dim()
	return want > 0 && (t.thinned || len(t.out.X) < want) && scans%t.gapAt(scans, t.cfg.Spec.Chains) == 0
}

// keepDraw adds the target chains to the samples, if a draw is due after so many measured scans.
func (t *temperer) keepDraw(scans int) error {
	out, want := t.out, t.Samples*t.sampler.Dim()
	if !t.drawsAt(scans) {
		return nil
	}
	rows, err := t.sampler.TargetChains()
	if err != nil {
		return err
	}
	if len(out.X) == want { // The result is a new slice, since a checkpoint may still hold the old one.
		out.X = rng.Thin(out.X, len(rows), want/len(rows)/2)
	}
	out.X = append(out.X, rows...)
	out.X = out.X[:min(want, len(out.X))]
	if t.streamed == nil {
		return nil
	}
	return t.streamed(out.X)
}

// thinnedDraws is the largest number of draws that a thinned ladder holds, as a multiple of those that it returns.
const thinnedDraws = 4

// Thinned returns options with which [DrawLadder] spaces its states evenly over all measured scans, at least Gap apart, instead of taking the
// first ones. Chains that need more scans for their verdict are also correlated for longer. It holds up to four times the states until
// the end, so they cannot be [Streamed].
func Thinned(o TemperOptions) TemperOptions {
	o.thinned = true
	return o
}

// gapAt returns the scans between two draws at a scan of the measured round. A thinned ladder doubles them whenever it holds o.Samples
// states. It depends on the scan alone, so that a resumed round draws the same states.
func (o TemperOptions) gapAt(scan, ladders int) int {
	gap := max(1, o.Gap)
	for o.thinned && scan > gap*(o.Samples/ladders) {
		gap *= 2
	}
	return gap
}

// Streamed returns options that call each with all samples so far, [n·dim], whenever there are new ones. Its error ends the ladder.
func Streamed(o TemperOptions, each func(x []float32) error) TemperOptions {
	o.streamed = each
	return o
}

// checkSerial makes the first adapting rounds twice and compares, after each, everything that the next scan depends on: states, walkers,
// ladder, step sizes, reference, statistics. The second time another sampler continues after half of the rounds, with programs compiled
// again, from what the first leaves.
func checkSerial(ctx context.Context, b *backend.Backend, cfg engine.SamplerConfig, theta []float32, rounds int) error {
	if rounds == 0 {
		return nil
	}
	cfg = withoutRefit(cfg)
	digests := func(takeOver int) (out []string, err error) {
		t, err := newTemperer(WithJob(ctx, Job{}), b, cfg, theta, TemperOptions{})
		if err != nil {
			return nil, err
		}
		defer t.close()
		for i := range rounds {
			if i == takeOver {
				next, err := engine.NewSampler(b, cfg)
				if err != nil {
					return nil, err
				}
				err = next.Resume(t.sampler)
				t.close()
				if t.sampler = next; err != nil {
					return nil, err
				}
			}
			if _, err := t.round(ctx, t.outlook(), engine.RoundOptions{Scans: ladder.FirstRound << i, Adapt: true}); err != nil {
				return nil, err
			}
			digest, err := t.sampler.Digest()
			if err != nil {
				return nil, err
			}
			out = append(out, digest)
		}
		return out, nil
	}
	return SameTwice(digests, rounds/2, func(i int) string { return fmt.Sprintf("after round %d", i+1) })
}

// Warnings returns the findings of the last round in addition to its verdict, which has the most serious one.
func (t *Tempering) Warnings() []string { return t.Final().Warnings() }

// SameTwice compares the digests of two runs of a computation: one without interruption, and one that is continued by a new object in the
// middle. at describes a digest by its index.
func SameTwice(digests func(takeOver int) ([]string, error), middle int, at func(i int) string) error {
	first, err := digests(-1)
	if err != nil {
		return err
	}
	second, err := digests(middle)
	if err != nil {
		return err
	}
	for i := range first {
		if first[i] != second[i] {
			return fmt.Errorf("%w: %s the digests are %.12s and %.12s, want equal ones", ErrSerial, at(i), first[i], second[i])
		}
	}
	return nil
}
