package sampling

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/ladder/reliability"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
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
	Scan func(made, most int)   // called after every scan with the number made, and the most that will be made; may be nil

	trainedShards int                             // see [Sharded]
	shardRows     int                             // see keepRows; 0 if the shards stay
	network       func(ladders int) models.Energy // see [ByShard]
	looked        bool                            // only the states are needed, not their energies
	flags         bool                            // of an energy, see tempering.Round.Flags
	slices        bool                            // mix in slice steps where they help, see SampleOptions.AddSlices
	besides       *besides                        // other starting points, to check whether the result depends on them; nil: no check

	streamed func(x []float32) error    // see Streamed
	thinned  bool                       // see Thinned
	ends     func(engine.Standing) bool // see EndedBy; may be nil
	maxRungs int                        // that Tune may choose for a ladder that is only pruned, see withPruning; else 0
}

// Until has rules for ending the measured scans. The first rule that is met ends them; zero means no rule.
type Until struct {
	Restarts uint64        // tempered restarts, over all ladders
	Time     time.Duration // time for these scans
	RHat     float64       // largest split R̂ of the target chains, above 1
	LogZ     *ForLogZ
}

// ForLogZ ends the scans as soon as log Z is probably reliable, or certainly cannot become so within the allowed number.
type ForLogZ struct {
	After    int    // smallest number of scans
	Within   int    // largest number of scans
	Restarts uint64 // required number, over all ladders
	Expect   bool   // also end the scans if R̂ is so large that it will not be small enough within them

	precision Precision // see [UntilPrecise]
}

// due reports whether to compute R̂. Scans with Expect are expensive, so it is computed more often.
func (z ForLogZ) due(scans int) bool {
	return scans == z.After || rhatAt(scans) || z.Expect && z.After > 0 && scans%z.After == 0
}

// met is called at the scans at which R̂ is computed.
func (z ForLogZ) met(at engine.Standing) bool {
	switch {
	case at.Scans < z.After:
		return false
	case float64(at.Restarts)*float64(z.Within) < float64(z.Restarts)*float64(at.Scans):
		return true // at this rate, there will not be enough restarts
	}
	const enough = 0.009
	above := at.RHat() - 1
	if z.Expect && above*float64(at.Scans) > 4*enough*float64(z.Within) { // of chains that mix, it falls with the number of scans, but not evenly
		return true
	}
	return at.Restarts >= z.Restarts && above < enough
}

// checkLadders returns an error if there are too few ladders for R̂.
func (u Until) checkLadders(n int) error {
	if u.RHat > 0 && n < tempering.FewestForRHat {
		return fmt.Errorf("rhat: compares ladders, and tempering.chains is %d: want at least %d, better 8", n, tempering.FewestForRHat)
	}
	return nil
}

// met returns the name of the first rule that is met; "" if none is. R̂ only counts after the time for ten round trips according to the
// swap acceptance, because before that the ladders cannot differ.
func (u Until) met(at engine.Standing) string {
	switch {
	case u.Restarts > 0 && at.Restarts >= u.Restarts:
		return "restarts"
	case u.Time > 0 && at.Elapsed >= u.Time:
		return "time"
	case u.RHat > 0 && rhatAt(at.Scans) && at.ExpectedTrips() >= 10 && at.RHat() < u.RHat:
		return "rhat"
	case u.LogZ != nil && (u.LogZ.due(at.Scans) && u.LogZ.met(at) || u.LogZ.futile(at)):
		return "log_z"
	case u.LogZ != nil && u.LogZ.precision.met(at):
		return "precision"
	}
	return ""
}

// rhatAt reports whether to compute R̂ after this number of scans: 64, 96, 144 and so on, so that the total cost stays low.
func rhatAt(scans int) bool {
	look := 64
	for look < scans {
		look += look / 2
	}
	return look == scans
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

	X      []float32 `json:"-"` // [n, dim], states of the target rung
	Energy []float64 `json:"-"` // [n]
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
	if o.CheckSerial > 0 {
		if err := checkSerial(ctx, b, cfg, theta, o); err != nil {
			return nil, err
		}
	}
	o = o.withPruning(cfg)
	if o.Tune { // independent of the current ladder
		cfg.Tempering.Ladder = "adaptive"
	}
	s, err := engine.NewSampler(b, withoutRefit(cfg))
	if err != nil {
		return nil, err
	}
	defer func() { s.Close() }()
	if err := s.StartContext(ctx, theta); err != nil {
		return nil, err
	}
	saver, err := newLadderSaver(ctx, s, cfg, o)
	if err != nil {
		return nil, err
	}
	defer func() {
		if ctx.Err() != nil {
			err = cmp.Or(saver.flush(), err)
		}
	}()
	stored, err := saver.resumeAdapting(ctx, b, &cfg, &s, theta)
	if err != nil {
		return nil, err
	}
	if err := delegate(ctx, s, cfg, theta); err != nil {
		return nil, err
	}
	out := &Tempering{Step: cfg.StepsBefore, Backend: b.Kind(), Ended: "scans"}
	refit := newSiteRefit(cfg)
	made, comparing := 0, 0 // scans: all, and those of compareFirst
	told := func(each func(engine.Standing) error) func(engine.Standing) error {
		if o.Scan == nil {
			return each
		}
		return func(at engine.Standing) error {
			made++
			most := o.AdaptScans + comparing + o.Settle + o.Scans
			if made > most {
				most = o.AdaptScans + comparing + o.Settle + o.Beyond
			}
			o.Scan(made, most)
			if each == nil {
				return nil
			}
			return each(at)
		}
	}
	add := func(r *tempering.Round) {
		r.Number, r.Flags = len(out.Rounds)+1, o.flags
		if refit != nil {
			r.Reference = cfg.Tempering.Reference
		}
		out.Rounds = append(out.Rounds, r)
		if o.Each != nil {
			o.Each(r)
		}
	}
	for scans, left := 2, o.AdaptScans; left > 0; scans *= 2 {
		if scans = min(scans, left); left-scans < scans { // avoid a short last round, which would adapt to noise
			scans = left
		}
		left -= scans
		if len(out.Rounds) < len(stored) {
			made += scans
			add(stored[len(out.Rounds)])
			continue
		}
		if err := saver.adapted(s, cfg, out); err != nil {
			return nil, err
		}
		r, err := s.Round(ctx, engine.RoundOptions{Scans: scans, Adapt: true, Each: told(refit.watch(s))})
		if err != nil {
			return nil, err
		}
		r.Index, r.Histograms = nil, nil // only needed for the final round
		add(r)
		if left > 0 && refit.due(len(out.Rounds)) {
			next, err := refit.apply(ctx, b, &cfg, s, theta)
			if err != nil {
				return nil, err
			}
			s.Close()
			s = next
			if err := delegate(ctx, s, cfg, theta); err != nil {
				return nil, err
			}
		}
		if o.slices && cfg.Spec.Sampler.Slices == 0 && scans >= fewestForSlices {
			next, err := withSlices(ctx, b, &cfg, s, theta)
			if err != nil {
				return nil, err
			}
			s = next
		}
		rungs := o.resized(r, cfg.Tempering.Rungs)
		if !o.Tune || left == 0 || rungs == cfg.Tempering.Rungs {
			continue
		}
		o.keepRows(&cfg, rungs)
		next, err := resize(ctx, b, &cfg, s, theta, r, rungs)
		if err != nil {
			return nil, err
		}
		s.Close()
		s = next
		if err := delegate(ctx, s, cfg, theta); err != nil {
			return nil, err
		}
	}
	if err := cmp.Or(saver.adapted(s, cfg, out), ctx.Err()); err != nil {
		return nil, err
	}
	compared, err := o.besides.compareFirst(ctx, b, s, cfg, theta, o.Scans, told(func(engine.Standing) error {
		comparing++
		return nil
	}))
	if err != nil {
		return nil, err
	}
	if from := saver.stored; from.Measuring {
		out.Ended, out.X = from.Ended, from.X[:min(len(from.X), o.Samples*s.Dim())]
		o.Scans = o.scansAfter(from.Scans, len(out.X)/s.Dim(), cfg.Spec.Chains)
		made += o.Settle + from.Scans - 1
		if err := s.Load(from.Sampler); err != nil {
			return nil, err
		}
	} else if o.Settle > 0 {
		if _, err := s.Round(ctx, engine.RoundOptions{Scans: o.Settle, Each: told(nil)}); err != nil {
			return nil, err
		}
	}
	last := max(o.Scans, o.Beyond)
	each := saver.measuring(ctx, s, cfg, out, last, o.collect(ctx, s, out, cfg.Spec.Chains))
	r, err := s.Round(context.WithoutCancel(ctx), engine.RoundOptions{Scans: last, Each: told(each)})
	if err != nil {
		return nil, err
	}
	if len(out.X) > 0 {
		err := FirstNonFinite(out.X, s.Dim())
		switch {
		case o.looked && err != nil: // the findings describe the problem
			out.X = nil
		case err != nil:
			return nil, err
		case !o.looked:
			if out.Energy, err = s.Energies(out.X); err != nil {
				return nil, err
			}
		}
	}
	if compared != nil {
		extendComparison(compared, r)
		r.Elsewhere = compared
	} else if out.Ended != "interrupted" {
		switch r.Elsewhere, err = saver.compare(r, func() (*tempering.Elsewhere, error) { return o.besides.compare(ctx, b, s, cfg, theta, r) }); {
		case ctx.Err() != nil: // everything else is complete
			out.Ended = "interrupted"
		case err != nil:
			return nil, err
		}
	}
	add(r)
	return out, nil
}

// Streamed returns options that call each with all samples so far, [n·dim], whenever there are new ones. Its error ends the ladder.
func Streamed(o TemperOptions, each func(x []float32) error) TemperOptions {
	o.streamed = each
	return o
}

// EndedBy returns options whose measured scans also end when the caller finds that log Z is decided.
func EndedBy(o TemperOptions, decided func(engine.Standing) bool) TemperOptions {
	o.ends = decided
	return o
}

// collect returns a function that collects samples after each scan, and ends the round when there are enough or ctx is cancelled.
func (o TemperOptions) collect(ctx context.Context, s *engine.Sampler, out *Tempering, ladders int) func(engine.Standing) error {
	want := o.Samples * s.Dim()
	return func(at engine.Standing) error {
		if want > 0 && (o.thinned || len(out.X) < want) && at.Scans%o.gapAt(at.Scans, ladders) == 0 {
			rows, err := s.TargetChains()
			if err != nil {
				return err
			}
			if len(out.X) == want {
				out.X = everySecondDraw(out.X, len(rows))
			}
			out.X = append(out.X, rows...)
			out.X = out.X[:min(want, len(out.X))]
			if o.streamed != nil {
				if err := o.streamed(out.X); err != nil {
					return err
				}
			}
		}
		if o.ends != nil && o.ends(at) {
			out.Ended = "log_z"
			return engine.ErrEnough
		}
		if err := EndByRules(ctx, o.Stop, at, out); err != nil || at.Scans < o.Scans || o.Beyond <= o.Scans {
			return err
		}
		if at.Scans > o.Scans && at.Scans%(max(o.Scans, o.Beyond/Beyond)/4+1) != 0 { // R̂ takes time
			return nil
		}
		needed := o.agreesAfter(at)
		undecided := needed == 0 || needed > float64(at.Scans) || !reliability.LogZ.HasRestarts(at.Restarts, ladders)
		early := at.Scans < o.Beyond/Beyond // too early for a forecast
		if undecided && early || needed > float64(at.Scans) && needed <= float64(o.Beyond) {
			out.Ended = "agreement"
			return nil
		}
		return engine.ErrEnough
	}
}

// agreesAfter estimates the scans after which the R̂ of the ladders will be below 1.01: for chains that mix, R̂² − 1 is inversely proportional
// to the number of scans. It is 0 if the walkers do not travel, since R̂ then says nothing.
func (o TemperOptions) agreesAfter(at engine.Standing) float64 {
	const enough = 1.0095 // is printed as 1.010
	rhat := at.RHat()
	if at.Restarts == 0 || !(at.ExpectedTrips() >= 10) || math.IsNaN(rhat) {
		return 0
	}
	return (rhat*rhat - 1) / (enough*enough - 1) * float64(at.Scans)
}

// EndByRules ends a round if a rule is met or ctx cancelled, and notes which.
func EndByRules(ctx context.Context, u Until, at engine.Standing, out *Tempering) error {
	rule := u.met(at)
	if ctx.Err() != nil {
		rule = "interrupted"
	}
	if rule == "" {
		return nil
	}
	out.Ended = rule
	return engine.ErrEnough
}

// resized returns the number of rungs that a round suggests, if it differs enough from the current one. Small changes are not worth it,
// because the estimate is noisy and new rungs need time to equilibrate.
func (o TemperOptions) resized(r *tempering.Round, rungs int) int {
	const fewest = 30 // attempts of each pair and ladder
	if r.Attempts < fewest*uint64(r.Ladders) || r.SuggestedRungs < 2 {
		return rungs
	}
	want := r.SuggestedRungs
	switch fewerLevels := r.Path == tempering.PathNoise && want < rungs; {
	case o.maxRungs > 0:
		want = min(ampleRungs(r.Barrier), o.maxRungs)
	case fewerLevels && o.endsEarly():
		want = min(ampleRungs(r.Barrier), rungs)
	case fewerLevels: // rare images need closer levels than the mean rejection shows
		return rungs
	}
	if float64(want) > 1.25*float64(rungs) || float64(want) < 0.6*float64(rungs) {
		return min(want, 2*rungs, maxRungs)
	}
	return rungs
}

// maxRungs limits the number of rungs for automatic tuning.
const maxRungs = 128

// resize makes a sampler with another number of rungs, at equal shares of the barrier that the round found, and starts it: each rung starts
// with copies of the states on the nearest hotter rung of was, whose distribution is wider.
func resize(ctx context.Context, b *backend.Backend, cfg *engine.SamplerConfig, was *engine.Sampler, theta []float32, r *tempering.Round, rungs int) (*engine.Sampler, error) {
	curve, err := tempering.NewCurve(r.Betas, r.Rejections, float64(r.Attempts))
	if err != nil {
		return nil, err
	}
	spaced, err := curve.Ladder(rungs)
	if err != nil {
		return nil, err
	}
	rows, err := was.Chains()
	if err != nil {
		return nil, err
	}
	from := was.Adapted()
	cfg.Tempering.Rungs, cfg.Tempering.Betas = rungs, nil
	cfg.Spec.Rungs = rungs
	// Without from.Rounds, the reference stays for a while: new rungs disturb the weights of distant modes, and it would follow them.
	cfg.Start = engine.Adapted{Betas: spaced.Betas(), Reference: from.Reference}
	var states []float32
	size := len(rows) / len(from.Betas) // numbers in the states of a rung
	for _, beta := range cfg.Start.Betas {
		hotter, nearest := 0, 0
		for k, other := range from.Betas {
			if other <= beta {
				hotter = k
			}
			if math.Abs(other-beta) < math.Abs(from.Betas[nearest]-beta) {
				nearest = k
			}
		}
		cfg.Start.Factors = append(cfg.Start.Factors, from.Factors[nearest])
		if from.Scales != nil {
			cfg.Start.Scales = append(cfg.Start.Scales, from.Scales[nearest])
		}
		states = append(states, rows[hotter*size:(hotter+1)*size]...)
	}
	if cfg.Tempering.Path == tempering.PathNoise { // states of another level have the wrong noise, so the chains start from a descent
		states = nil
	}
	return samplerAt(ctx, b, *cfg, theta, cfg.Start, states)
}

// samplerAt returns a sampler that continues from the states of another one; for nil it starts new chains.
func samplerAt(ctx context.Context, b *backend.Backend, cfg engine.SamplerConfig, theta []float32, from engine.Adapted, states []float32) (*engine.Sampler, error) {
	s, err := engine.NewSampler(b, withoutRefit(cfg))
	if err != nil {
		return nil, err
	}
	if states == nil {
		err = s.StartContext(ctx, theta)
	} else {
		err = s.StartAt(theta, from, states)
	}
	if err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

// checkSerial makes the first adapting rounds twice and compares, after each, everything that the next scan depends on: states, walkers,
// ladder, step sizes, reference, statistics. The second time another sampler continues after half of the rounds, with programs compiled
// again, from what the first leaves.
func checkSerial(ctx context.Context, b *backend.Backend, cfg engine.SamplerConfig, theta []float32, o TemperOptions) error {
	cfg = withoutRefit(cfg)
	digests := func(takeOver int) (out []string, err error) {
		s, err := engine.NewSampler(b, cfg)
		if err != nil {
			return nil, err
		}
		defer func() { s.Close() }()
		if err := s.StartContext(ctx, theta); err != nil {
			return nil, err
		}
		for scans := 2; len(out) < o.CheckSerial; scans *= 2 {
			if len(out) == takeOver {
				next, err := engine.NewSampler(b, cfg)
				if err != nil {
					return nil, err
				}
				err = next.Resume(s)
				s.Close()
				if s = next; err != nil {
					return nil, err
				}
			}
			if _, err := s.Round(ctx, engine.RoundOptions{Scans: scans, Adapt: true}); err != nil {
				return nil, err
			}
			digest, err := s.Digest()
			if err != nil {
				return nil, err
			}
			out = append(out, digest)
		}
		return out, nil
	}
	return SameTwice(digests, o.CheckSerial/2, func(i int) string { return fmt.Sprintf("after round %d", i+1) })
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
