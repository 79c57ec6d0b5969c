package sampling

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/energy/probes"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// SampleOptions are the options of SampleEnergy.
type SampleOptions struct {
	Samples, Burn, Gap int // number of samples; scans before the first one; scans between two samples of a chain
	Seed               uint64
	Sampler            samplers.Config  // Steps is the number of chain steps in a scan
	Tempering          tempering.Config // WithDefaults is applied; 1 rung is no tempering
	ReferenceStd       float64          // of the linear path's reference N(0, s²), and of the first states
	// Reference replaces N(0, s²).
	Reference *models.Gaussian
	// FindReference takes the reference from a search for modes: a mixture, or for one mode a Gaussian that follows the chains while the ladder
	// adapts. Without it the search only checks the samples.
	FindReference bool

	// AddSlices mixes slice steps into those of mala or hmc if the ladder finds that scales differ from place to place, as in a funnel. It needs
	// sampler.mass: adapt.
	AddSlices bool

	// Weights are the weights of the energy; nil: its initial weights, which for an energy from a file are those in the file.
	Weights []float32
	Beta    float64 // inverse temperature: the distribution is exp(−βE); 0 is 1
	Spins   bool    // the energy uses bits for spins: samples are returned as −1 and 1

	// Programs can be shared by calls with the same energy and backend, for example at several temperatures; nil: each call compiles its own.
	Programs *engine.Programs `cbor:"-"`

	// With several rungs. Burn is then the number of scans that adapt the ladder.
	Scans       int                    // measured scans; 0: as many as the samples need
	Beyond      int                    // see TemperOptions
	Stop        Until                  // rules that end them earlier
	Tune        bool                   // change the number of rungs while the ladder adapts
	CheckSerial int                    // see TemperOptions
	Each        func(*tempering.Round) `cbor:"-"` // called with every round
	Scan        func(made, total int)  `cbor:"-"` // called after every scan, see [TemperOptions]

	Thin        int  // with one rung: chain steps between two states of a chain, instead of Gap; 0: Gap scans
	Trajectory  bool // also return the states ordered by chain, in Trace
	Diagnostics bool // with one rung: keep mean, variance, energy and acceptance of every kept step

	automatic *posterior.Options    // see [AutomaticOf]
	pilot     *posterior.Pilot      // the search before chains on the device; may be nil
	mixture   *models.NormalMixture // from the pilot, which replaces Reference; may be nil
	recorder  *probes.Recorder      // see [Recorded]; may be nil
	names     []string              // of the coordinates; may be nil
	accepted  []string              // see [Accepting]
}

// Validate reports every fault, each by its key.
func (o SampleOptions) Validate() error {
	var errs []error
	if o.Samples < 1 || o.Gap < 1 || o.Burn < 0 || o.Thin < 0 {
		errs = append(errs, fmt.Errorf("samples %d, gap %d, burn %d, thin %d: want samples and gap of at least 1, burn and thin of at least 0", o.Samples, o.Gap, o.Burn, o.Thin))
	}
	if err := advice.CheckAccepted(o.accepted); err != nil {
		errs = append(errs, fmt.Errorf("accept: %w", err))
	}
	if o.Sampler.IsFlow() {
		errs = append(errs, errors.New("kind: flow follows a field from noise to data, and this is an energy: use another kind, or --run of a model that is a field"))
	}
	if o.Tempering.Rungs > 1 {
		if o.Sampler.Settles() {
			errs = append(errs, advice.Fail(fmt.Errorf("kind: %s has no distribution to temper", o.Sampler.Kind), ", use ", oneRung))
		}
		if hot := o.Sampler.NoiseScale; hot.Kind != "" && !hot.IsConstant(1) {
			errs = append(errs, advice.Fail(errors.New("noise_scale: β is the temperature on a ladder, want 1"), ", or ", oneRung))
		}
		if o.Sampler.NoiseStd != nil {
			errs = append(errs, advice.Fail(errors.New("noise_std: β is the temperature on a ladder, leave it out"), ", or use ", oneRung))
		}
		if o.Thin > 0 || o.Diagnostics {
			errs = append(errs, advice.Fail(errors.New("thin and diagnostics are of chains without swaps"), ": use ", oneRung))
		}
	}
	if o.Tempering.Rungs == 1 && (o.Scans != 0 || o.Stop != (Until{}) || o.Tune || o.CheckSerial != 0) {
		errs = append(errs, advice.Fail(errors.New("scans, stop, tune and check_serial need a ladder"), ": give ", severalRungs))
	}
	if err := o.Stop.checkLadders(o.Tempering.Chains); err != nil {
		errs = append(errs, err)
	}
	if o.Tempering.VirtualSwaps {
		errs = append(errs, errors.New("tempering.virtual_swaps: is about training, want false"))
	}
	if !(o.ReferenceStd > 0) || math.IsInf(o.ReferenceStd, 1) {
		errs = append(errs, fmt.Errorf("reference_std: %g, want a positive number", o.ReferenceStd))
	}
	if o.Beta < 0 || math.IsNaN(o.Beta) || math.IsInf(o.Beta, 1) {
		errs = append(errs, fmt.Errorf("beta: %g, want a positive number", o.Beta))
	}
	if o.Reference != nil {
		if err := o.Reference.Validate(); err != nil {
			errs = append(errs, fmt.Errorf("reference: %w", err))
		}
	}
	errs = append(errs, experiment.CheckCounts(map[string]int{"burn": o.Burn, "gap": o.Gap, "thin": o.Thin, "steps": o.Sampler.Steps,
		"rungs": o.Tempering.Rungs, "chains": o.Tempering.Chains}))
	return errors.Join(append(errs, o.Sampler.Validate(), o.Tempering.Validate())...)
}

// EnergySamples are draws from an analytic energy.
type EnergySamples struct {
	X []float32 // [samples, dim]
	// X64 has the same samples in float64 if they were drawn so, of an energy that is written so; otherwise it is nil.
	X64            []float64
	Names          []string  // of the coordinates; nil if they have none
	Energy         []float64 // [samples]
	Mean, Variance []float64 // by coordinate
	StdErr         []float64 // standard error of the mean, from the means of the independent chains; NaN with one chain
	Accept         []float64 // explorer acceptance per rung; nil for a sampler without an accept test
	Explorer       string
	Rejected       int             // for chains without swaps: number of proposals that were rejected because they were not finite
	Trace          *samplers.Trace // for chains without swaps; for a ladder only the trajectory, if requested
	Tempering      *Tempering      // for chains with swaps
	Chains         int             // row i belongs to chain i mod Chains; 0 if each sample is the end of its own chain

	// Round has the statistics of the chains, with R̂ and a verdict: the last round of a ladder, or one with a single rung. It is nil for a
	// descent.
	Round *tempering.Round
	// Improper is why the energy has no distribution; "" if it has one.
	Improper string

	Beta float64 // inverse temperature of the distribution, exp(−βE)
	// Observables has the mean energy, the heat capacity and, if they are defined, entropy and magnetisation; nil for a descent.
	Observables []Observable

	moves []posterior.Move // in the order of the trajectory; may be nil
}

// Verdict returns a line that says whether the samples are reliable, and what to do if not; "" for a descent, which finds minima.
func (s *EnergySamples) Verdict() string {
	if s.Round == nil {
		return ""
	}
	return s.Round.Verdict()
}

// AnalyticEnergy makes an analytic energy by name; dim 0 means 2 if the parameters do not fix it.
func AnalyticEnergy(name string, dim int, params map[string]any) (models.Energy, error) {
	if !slices.Contains(models.AnalyticKinds(), name) {
		return nil, advice.Flagf("--energy", "%q, want one of %s", name, strings.Join(models.AnalyticKinds(), ", "))
	}
	const bytesOfCoordinate = 32 // in one chain, with its name and its moments
	if err := hostmem.Check(float64(dim), bytesOfCoordinate, hostmem.Limit()); err != nil {
		return nil, advice.Flagf("--dim", "%d coordinates %w: want fewer", dim, err)
	}
	e, err := models.New(name, dim, params)
	if err != nil && dim == 0 {
		if with2, again := models.New(name, 2, params); again == nil {
			return with2, nil
		}
	}
	if err != nil {
		return nil, advice.Flagf("--energy "+name, "%w", err)
	}
	return e, nil
}

// complete fills in the defaults of the options for an energy, and checks them.
func (o *SampleOptions) complete(e models.Energy) error {
	if err := o.fitStates(e); err != nil {
		return err
	}
	o.Sampler, o.Tempering = o.Sampler.WithDefaults(), o.Tempering.WithDefaults()
	if n := e.Dim(); o.Reference != nil && len(o.Reference.Mean) != n {
		return fmt.Errorf("reference: of %d coordinates, want %d, those of a state", len(o.Reference.Mean), n)
	}
	t := o.Tempering
	if err := hostmem.Check(float64(t.Chains)*float64(t.Rungs), e.Dim()+hostmem.ChainOverhead, hostmem.Limit()); err != nil {
		return fmt.Errorf("chains: %d on %d rungs, of %d numbers, %w: want fewer", t.Chains, t.Rungs, e.Dim(), err)
	}
	return o.Validate()
}

// distribution prepares chains on the device. It runs the search, sets the reference if one was requested, and returns the energy for the
// requested temperature, whose weights it sets. adapts says that the ladder will adapt.
func (o *SampleOptions) distribution(ctx context.Context, b *backend.Backend, e models.Energy, adapts bool) (_ models.Energy, err error) {
	o.Beta = cmp.Or(o.Beta, 1)
	if o.needsPilot(e) {
		if o.pilot, err = o.runPilot(ctx, b, e); err != nil {
			return nil, err
		}
		if o.FindReference && o.chooseReference(e.Dim(), adapts) {
			if err := jobOf(ctx).Checkpoint.carrySamples(*o, e.Dim()); err != nil {
				return nil, err
			}
		}
	}
	if o.Weights == nil {
		o.Weights = backend.To32(models.InitParams(e, o.Seed))
	}
	if o.Beta != 1 {
		e, o.Weights = models.AtBeta(e, o.Weights, o.Beta)
	}
	return e, nil
}

// reference returns the Gaussian reference of the options, for states of dim numbers.
func (o *SampleOptions) reference(dim int) *models.Gaussian {
	if o.Reference != nil {
		return o.Reference
	}
	return &models.Gaussian{Mean: make([]float64, dim), Std: slices.Repeat([]float64{o.ReferenceStd}, dim)}
}

// SampleEnergy draws from exp(−E), tempered if opts has several rungs. If the sampler is an optimiser, it finds minima instead.
// A finding that means wrong samples is an error, such as a density without an integral.
func SampleEnergy(ctx context.Context, b *backend.Backend, e models.Energy, opts SampleOptions) (*EnergySamples, error) {
	if err := opts.complete(e); err != nil {
		return nil, err
	}
	kept := Length{Samples: opts.Samples, Stop: opts.Stop}
	if opts.Scans > 0 {
		kept.Samples = int(min(float64(kept.Samples), float64(opts.Scans/max(1, opts.Gap))*float64(opts.Tempering.Chains)))
	}
	if err := kept.CheckMemory(e.Dim()); err != nil {
		return nil, fmt.Errorf("samples: %w", err)
	}
	if models.IsCoupled(e) && (opts.Sampler.Adjusted() || opts.Tempering.Rungs > 1) {
		return nil, errCoupled
	}
	b = engine.ForMatrices(b, e)
	if opts.Tempering.Rungs > 1 {
		if err := CheckNormalisable(e, opts.Sampler); err != nil {
			return nil, err
		}
	}
	opts = opts.asStored(ctx, e)
	opts.Beta = cmp.Or(opts.Beta, 1)
	plain, draw, hosted := e, opts.hosted, opts.onHost(e)
	if !hosted {
		var err error
		if e, err = opts.distribution(ctx, b, e, true); err != nil {
			return nil, err
		}
		if err := opts.refuseImproper(plain); err != nil {
			return nil, err
		}
		draw = opts.chains
		if opts.Tempering.Rungs > 1 {
			draw = opts.tempered
		}
	}
	out, err := draw(ctx, b, e)
	if err != nil {
		return nil, err
	}
	out.Beta, out.Names = opts.Beta, opts.names
	if why := improper(plain, opts.Sampler); why != "" {
		out.Improper = why
		if out.Round != nil {
			ladder.AddCheck(out.Round, describeImproper(why))
		}
	} else if opts.pilot != nil && opts.keepsTarget() {
		out.Improper = opts.pilot.Improper()
	}
	if !hosted && out.Round != nil {
		opts.checkChains(out.Round, out.X, out.Energy, e.Dim())
	}
	if i := slices.IndexFunc(out.Energy, stats.IsNotFinite); i >= 0 {
		return nil, fmt.Errorf("sample %d is where the energy is %v, outside of its distribution: no samples; use a sampler with a Metropolis test, such as mala, which stays inside", i, out.Energy[i])
	}
	if err := opts.refuseWrongSamples(out.Round); err != nil {
		return nil, err
	}
	if opts.Beta != 1 { // the energies are those of βE
		out.eachEnergy(func(v float64) float64 { return v / opts.Beta })
	}
	if opts.Spins {
		out.spins()
	}
	if out.Explorer = Explorer(opts.Sampler); !opts.Sampler.Adjusted() {
		out.Accept = nil
	} else if out.Round != nil && out.Tempering != nil {
		out.Explorer = out.Round.Sampler()
	}
	chains := cmp.Or(out.Chains, opts.Tempering.Chains)
	if opts.Sampler.Settles() {
		chains = opts.Samples
	} else {
		out.Chains = chains
	}
	out.moments(e.Dim(), chains)
	if models.IsCoupled(e) { // chains that interact are not independent, so they cannot be compared
		out.Round = nil
	}
	if out.Round != nil && len(out.Energy) > 0 {
		if !hosted || opts.Beta == 1 { // otherwise the facts are those of another temperature
			facts, _ := KnownFacts(e, opts.Sampler)
			compare(out.Round, facts, out.X, e.Dim())
		}
		out.observe(e, opts)
	}
	return out, nil
}

// chains runs chains without swaps.
func (o SampleOptions) chains(ctx context.Context, b *backend.Backend, e models.Energy) (*EnergySamples, error) {
	run := samplers.RunOptions{Sampler: o.Sampler, Network: e, Params: o.Weights, Chains: o.Tempering.Chains, StartStd: o.ReferenceStd, StartFrom: o.Reference, Thin: o.Thin,
		Trajectory: true, Diagnostics: o.Diagnostics, Seed: o.Seed}
	every := 1 // every how many kept states one is a sample; all are used for the verdict
	if o.Sampler.Settles() {
		run.Chains = o.Samples
		if run.Thin == 0 {
			run.Thin = o.Sampler.Steps
		}
	} else {
		run.Burn = o.Burn * o.Sampler.Steps
		rows := (o.Samples + run.Chains - 1) / run.Chains
		if run.Thin == 0 {
			run.Thin = o.Gap * o.Sampler.Steps
			if rows*o.Gap*run.Chains*e.Dim() <= maxCheckedValues {
				run.Thin, every = o.Sampler.Steps, o.Gap
			}
		}
		run.Sampler.Steps = rows * run.Thin * every
	}
	trace, err := samplers.Run(ctx, b, run)
	if err != nil {
		return nil, err
	}
	if trace.Lost > 0 {
		return nil, fmt.Errorf("%d of %d chains diverged (NaN or Inf), chain %d first, at step %d: use a smaller step size", trace.Lost, trace.Chains, trace.FirstChain, trace.FirstStep)
	}
	if steps := run.Burn + run.Sampler.Steps; trace.Frozen > 0 && (steps >= FewestSteps || trace.Frozen == trace.Chains) {
		return nil, advice.Fail(fmt.Errorf("%d of %d chains never moved in %d steps, chain %d first: no samples",
			trace.Frozen, trace.Chains, steps, trace.FirstFrozen), "; use ", advice.Smaller("sampler.step_size", o.Sampler.StepSize.Start/10),
			advice.Set("sampler.target_accept", 0.6).Say("one that adapts"), advice.Set("reference-std", nil).Say("starts nearer to the distribution"))
	}
	out := &EnergySamples{Rejected: trace.NonFinite, Accept: []float64{trace.AcceptRate}}
	if !o.Sampler.Deterministic() {
		out.Round = o.untempered(trace)
	}
	trace = thinned(trace, every)
	out.Trace = trace
	first := 0
	if o.Sampler.Settles() {
		first = trace.Kept - 1 // earlier states belong to the descent
	}
	for k := first; k < trace.Kept; k++ { // row i belongs to chain i mod chains
		for c := range trace.Chains {
			at := c*trace.Kept + k
			out.Energy = append(out.Energy, trace.TrajectoryEnergy[at])
			out.X = append(out.X, backend.To32(trace.Trajectory[at*trace.Dim:(at+1)*trace.Dim])...)
		}
	}
	out.X, out.Energy = out.X[:o.Samples*trace.Dim], out.Energy[:o.Samples]
	if !o.Trajectory {
		trace.Trajectory, trace.TrajectoryEnergy = nil, nil
	}
	return out, nil
}

const (
	maxCheckedValues = 1 << 24 // limit for the values of states that are kept for the verdict, in addition to the samples
	FewestSteps      = 100     // number of steps after which a chain must have moved; in fewer it may stay by chance
)

// untempered makes a round from the kept states of chains without swaps.
func (o SampleOptions) untempered(t *samplers.Trace) *tempering.Round {
	chains := NewChainRecorder(o.Seed, t.Chains, t.Dim, true)
	x, energy := backend.To32(Chainwise(t.Trajectory, t.Kept, t.Dim)), Chainwise(t.TrajectoryEnergy, t.Kept, 1) // now by draw
	for draw := range t.Kept {
		chains.Add(ladder.Scan{States: x[draw*t.Chains*t.Dim:][:t.Chains*t.Dim], Energy: energy[draw*t.Chains:][:t.Chains]})
	}
	r := ChainRound(chains, o.Sampler, []float64{t.AcceptRate})
	r.Flags = true
	r.NonFinite = uint64(t.NonFinite)
	return r
}

// thinned returns a trace with every n-th of its kept steps.
func thinned(t *samplers.Trace, n int) *samplers.Trace {
	if n == 1 {
		return t
	}
	out := *t
	out.Kept = t.Kept / n
	pick := func(v []float64, blocks, width int) []float64 { // from each block of kept·width numbers
		if v == nil {
			return nil
		}
		kept := make([]float64, 0, blocks*out.Kept*width)
		for b := range blocks {
			for k := n - 1; k < t.Kept; k += n {
				at := (b*t.Kept + k) * width
				kept = append(kept, v[at:at+width]...)
			}
		}
		return kept
	}
	out.Trajectory, out.TrajectoryEnergy = pick(t.Trajectory, t.Chains, t.Dim), pick(t.TrajectoryEnergy, t.Chains, 1)
	out.Mean, out.Variance = pick(t.Mean, 1, t.Dim), pick(t.Variance, 1, t.Dim)
	out.Energy, out.Acceptance = pick(t.Energy, 1, 1), pick(t.Acceptance, 1, 1)
	return &out
}

// tempered runs ladders of chains that swap.
func (o SampleOptions) tempered(ctx context.Context, b *backend.Backend, e models.Energy) (*EnergySamples, error) {
	got, draws, err := DrawLadder(ctx, b, o.ladder(e), o.Weights, o.Samples, TemperOptions{AdaptScans: o.Burn, Tune: o.Tune, Scans: o.Scans, Beyond: o.Beyond,
		Stop: o.Stop, Gap: o.Gap, CheckSerial: o.CheckSerial, Each: o.Each, Scan: o.Scan, starts: o.dispersedStarts(), flags: true, slices: o.addsSlices()})
	if err != nil {
		return nil, err
	}
	out := &EnergySamples{X: got.X, Energy: got.Energy, Accept: got.Final().Accept, Tempering: got, Round: got.Final()}
	if chains := o.Tempering.Chains; o.Trajectory {
		out.Trace = &samplers.Trace{Chains: chains, Dim: e.Dim(), Kept: len(draws.Energy) / chains,
			Trajectory: backend.To64(Chainwise(draws.X, chains, e.Dim())), TrajectoryEnergy: Chainwise(draws.Energy, chains, 1)}
	}
	return out, nil
}

// Arrays returns the samples as arrays for an npz file: x, energy, chain and, if it was requested, the trajectory.
func (s *EnergySamples) Arrays(dim int) []datasets.Array {
	out := StateArrays(s.X, len(s.Energy), dim, s.Energy, s.Chains)
	if s.X64 != nil {
		out[0].Data = s.X64
	}
	if s.Names != nil {
		out = append(out, datasets.Array{Name: "columns", Shape: []int{dim}, Data: s.Names})
	}
	if s.Trace != nil {
		for _, a := range s.Trace.Arrays() {
			if a.Name == "trajectory" && s.X64 != nil {
				a.Data = s.Trace.Trajectory
			}
			if strings.HasPrefix(a.Name, "trajectory") {
				out = append(out, a)
			}
		}
	}
	return append(out, s.moveArrays()...)
}

// TemperEnergy adapts a ladder to exp(−E) and measures it. It only uses the sampler, the ladder, the reference and the seed of opts.
func TemperEnergy(ctx context.Context, b *backend.Backend, e models.Energy, opts SampleOptions, o TemperOptions) (*Tempering, error) {
	if err := opts.complete(e); err != nil {
		return nil, err
	}
	if models.IsCoupled(e) {
		return nil, errCoupled
	}
	if err := CheckNormalisable(e, opts.Sampler); err != nil {
		return nil, err
	}
	b = engine.ForMatrices(b, e)
	if opts.asStored(ctx, e).onHost(e) { // the plan has the lengths
		opts.Beta, opts.Each, opts.Scan = cmp.Or(opts.Beta, 1), o.Each, o.Scan
		got, err := opts.hosted(ctx, b, e)
		if err != nil {
			return nil, err
		}
		return got.Tempering, nil
	}
	e, err := opts.distribution(ctx, b, e, o.AdaptScans > 0)
	if err != nil {
		return nil, err
	}
	facts, _ := KnownFacts(e, opts.Sampler)
	if o.Samples == 0 && (facts.Mean != nil || opts.pilot != nil) { // samples for the comparison with known moments, or with other minima
		o.Samples, o.Gap, o.looked = min(o.Scans, maxCheckedValues/e.Dim()/opts.Tempering.Chains)*opts.Tempering.Chains, 1, true
	}
	o.starts, o.flags, o.slices = opts.dispersedStarts(), true, opts.addsSlices()
	got, err := Temper(ctx, b, opts.ladder(e), opts.Weights, o)
	if err != nil {
		return nil, err
	}
	opts.checkChains(got.Final(), got.X, got.Energy, e.Dim())
	compare(got.Final(), facts, got.X, e.Dim())
	if o.looked {
		got.X = nil
	}
	return got, nil
}

// addsSlices reports whether the ladder may mix in slice steps. They are slow, and draws of a mixture reach narrow places too.
func (o SampleOptions) addsSlices() bool { return o.AddSlices && o.mixture == nil }

// errCoupled is returned if states without individual energies would have to be accepted or swapped one by one.
var errCoupled = advice.Fail(errors.New("the energy couples the chains, so that they cannot be accepted or swapped one by one"), ": use ",
	advice.Set("sampler.kind", "langevin").Say("{} or a descent,"), oneRung.After(" and "))

// ladder returns the configuration for tempering the energy.
func (o SampleOptions) ladder(e models.Energy) engine.SamplerConfig {
	if d, ok := e.(models.Discrete); ok {
		q := models.UniformSites(d.Space())
		return engine.SamplerConfig{Tempering: o.Tempering, Init: "reference", Programs: o.Programs,
			Spec: engine.Spec{Network: e, Space: d.Space(), Reference: &q, Rungs: o.Tempering.Rungs, Chains: o.Tempering.Chains, Sampler: o.Sampler, Seed: o.Seed}}
	}
	q := o.reference(e.Dim())
	cfg := engine.SamplerConfig{Tempering: o.Tempering, Init: "reference", Programs: o.Programs,
		Spec: engine.Spec{Network: e, Start: q, Rungs: o.Tempering.Rungs, Chains: o.Tempering.Chains, Sampler: o.Sampler, Seed: o.Seed}}
	if o.Tempering.Path == "linear" {
		cfg.Spec.Reference = q
	}
	if o.mixture != nil {
		cfg.Spec.SetMixture(o.mixture)
	}
	if s := &cfg.Spec.Sampler; o.mixture != nil && (s.Kind == "mala" || s.Kind == "hmc") { // one step size does not suit modes of different widths
		s.Independent = max(1, s.Independent)
	}
	return cfg
}

// moments computes mean, variance and the standard error of the mean. Row i belongs to chain i mod chains.
func (s *EnergySamples) moments(dim, chains int) {
	x, n := Values(s), len(s.X)/dim
	s.Mean, s.Variance, s.StdErr = make([]float64, dim), make([]float64, dim), make([]float64, dim)
	for j := range dim {
		for i := range n {
			s.Mean[j] += x[i*dim+j]
		}
		s.Mean[j] /= float64(n)
		for i := range n {
			s.Variance[j] += math.Pow(x[i*dim+j]-s.Mean[j], 2)
		}
		s.Variance[j] /= float64(n)
		_, s.StdErr[j] = MeanAndError(chainMeans(x, dim, min(chains, n), func(row []float64) float64 { return row[j] }))
	}
}

// fitStates selects a sampler for discrete states if the default was not changed, and returns an error if the options do not fit the states.
func (o *SampleOptions) fitStates(e models.Energy) error {
	d, discrete := e.(models.Discrete)
	switch {
	case !discrete && o.Sampler.Discrete():
		return fmt.Errorf("sampler.kind: %s moves bits and categories, and this energy has real numbers: use mala, or set states to binary, spins or categorical for a function of those", o.Sampler.Kind)
	case !discrete:
		return nil
	case o.Tempering.Rungs == 1 || o.Tempering.Path == "power":
		return advice.Fail(fmt.Errorf("%v are drawn along a ladder from independent sites", d.Space()), ": use ", severalRungs.Explain("such as 6, and the linear path"))
	case o.Tempering.Reference == "sites":
		return errors.New("tempering.reference: sites have the frequencies of data, and an energy has none: want uniform or variational")
	}
	if o.Tempering.Reference != "variational" {
		o.Tempering.Reference = "uniform"
	}
	switch {
	case o.Sampler.Kind == "" || o.Sampler.Kind == "mala":
		o.Sampler = samplers.Config{Kind: "dmala"}
		_, pairwise := e.(*models.Pairwise)
		if _, ok := e.(models.Conditional); ok || pairwise {
			o.Sampler.Kind = "gibbs"
		}
	case !o.Sampler.Discrete():
		return fmt.Errorf("sampler.kind: %s moves real numbers, and this energy has %v: use gibbs, dmala or metropolis", o.Sampler.Kind, d.Space())
	}
	return nil
}
