package samplers

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/pkg/integrators"
	"github.com/kelvin-ebm/kelvin/pkg/interpolants"
	"github.com/kelvin-ebm/kelvin/pkg/kinds"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Config is the `sampler` section of an experiment: the kernel that explores a rung, or the flow that samples a field. [Kinds] says which
// keys a kind reads; any other key that is set is a fault. A key left out has the kind's default.
type Config struct {
	Kind string `yaml:"kind"` // one of KindNames
	// Steps is the number of chain steps in a scan, or in a run; for a flow the number of steps from noise to data.
	Steps int `yaml:"steps"`
	// StepSize is ε of rung N in x ← x − ε∇E + √(2ε)z, or the length of a leapfrog step; a number or a schedule over training
	// steps. A hotter rung takes longer steps, see StepSizes.
	StepSize schedules.Config `yaml:"step_size,omitempty"`
	// NoiseScale is s in x ← x − ε∇E + s√(2ε)z (langevin, annealed_langevin); s² is the temperature.
	NoiseScale schedules.Config `yaml:"noise_scale,omitempty"`
	// NoiseStd is σ in x ← x − ε∇E + sσz, which replaces √(2ε) (langevin): short-run recipes state the noise independently of the step.
	NoiseStd *float64 `yaml:"noise_std,omitempty"`
	// ClipValue limits every element of ∇E to ±ClipValue (langevin; it changes the stationary distribution).
	ClipValue *float64 `yaml:"clip_value,omitempty"`
	// Integrator says how a step follows the drift (langevin, flow): one of integrators.Names. Langevin dynamics and flows
	// with mode sde support only those of integrators.SDENames.
	Integrator string `yaml:"integrator,omitempty"`
	// Clamp keeps every coordinate in [lo, hi] (langevin; it changes the stationary distribution). Empty: no clamp.
	Clamp []float64 `yaml:"clamp,flow,omitempty"`
	// Box restricts the distribution to [lo, hi] in every coordinate (mala, hmc: a proposal outside is rejected; langevin: walls that
	// reflect). Empty: no box. It belongs to the target and not to the kernel, see Confine.
	Box []float64 `yaml:"box,flow,omitempty"`
	// AcceptTarget is the share of accepted proposals to which step sizes adapt, see TargetAccept (kinds with a Metropolis test).
	AcceptTarget *float64 `yaml:"target_accept,omitempty"`

	// Repulsion is the strength s with which the chains of [Run] push each other apart, and SigmaW the width σ, 1 if it is 0; see
	// [models.Interaction] (langevin, annealed_langevin, gradient_descent, nesterov).
	Repulsion float64 `yaml:"repulsion,omitempty"`
	SigmaW    float64 `yaml:"sigma_w,omitempty"`

	LeapfrogSteps  int      `yaml:"leapfrog_steps,omitempty"`  // hmc, rmhmc: steps in a proposal
	Mass           Mass     `yaml:"mass,flow,omitempty"`       // hmc, mala
	Slices         int      `yaml:"slices,omitempty"`          // mala, hmc: sweeps of slice steps in a program
	Independent    int      `yaml:"independent,omitempty"`     // mala, hmc: proposals from the reference in a program
	Metric         string   `yaml:"metric,omitempty"`          // rmhmc: one of Metrics
	MetricStrength *float64 `yaml:"metric_strength,omitempty"` // rmhmc: g in diag(1 + g·x²)
	SolverSteps    int      `yaml:"solver_steps,omitempty"`    // rmhmc: rounds for an implicit equation
	Momentum       *float64 `yaml:"momentum,omitempty"`        // nesterov

	SigmaMax *float64 `yaml:"sigma_max,omitempty"` // annealed_langevin: noise levels, geometric from SigmaMax to SigmaMin
	SigmaMin *float64 `yaml:"sigma_min,omitempty"`
	Levels   int      `yaml:"levels,omitempty"`

	Mode           string              `yaml:"mode,omitempty"`            // flow: ode or sde
	Interpolant    interpolants.Config `yaml:"interpolant,omitempty"`     // flow: the path of the training
	Prediction     string              `yaml:"prediction,omitempty"`      // flow: one of Predictions
	SampleEps      *float64            `yaml:"sample_eps,omitempty"`      // flow: distance from the ends of time
	NegateVelocity *bool               `yaml:"negate_velocity,omitempty"` // flow: v = −f(x, 0)
	TimeInvariant  *bool               `yaml:"time_invariant,omitempty"`  // flow with negate_velocity: the field gets time 0
	Duration       *float64            `yaml:"duration,omitempty"`        // flow, ode with negate_velocity
	Reverse        *bool               `yaml:"reverse,omitempty"`         // flow, ode: from data to noise
	Atol           *float64            `yaml:"atol,omitempty"`            // flow, adaptive integrator
	Rtol           *float64            `yaml:"rtol,omitempty"`            // flow, adaptive integrator
	Norm           string              `yaml:"norm,omitempty"`            // flow, adaptive integrator: see integrators.Controller
	Safety         *float64            `yaml:"safety,omitempty"`          // the same
	MinFactor      *float64            `yaml:"min_factor,omitempty"`      // the same
	MaxFactor      *float64            `yaml:"max_factor,omitempty"`      // the same
	MaxStepSize    *float64            `yaml:"max_step_size,omitempty"`   // the same
	MaxSteps       *int                `yaml:"max_steps,omitempty"`       // the same
	DiffusionForm  string              `yaml:"diffusion_form,omitempty"`  // flow, sde: see interpolants.DiffusionForms
	DiffusionNorm  *float64            `yaml:"diffusion_norm,omitempty"`  // flow, sde
	LastStep       string              `yaml:"last_step,omitempty"`       // flow, sde: one of lastSteps
	LastStepSize   *float64            `yaml:"last_step_size,omitempty"`  // flow, sde with a last step
	Label          *int                `yaml:"label,omitempty"`           // flow: label of every sample; nil: the null label
	GuidanceScale  *float64            `yaml:"guidance_scale,omitempty"`  // flow of samples with labels
	Compat         string              `yaml:"compat,omitempty"`          // flow: torchebm or none

	Test *bool `yaml:"test,omitempty"` // dmala: whether proposals pass a Metropolis test
}

// metrics lists the values of Config.Metric.
func metrics() []string { return []string{"quadratic"} }

// compats lists the values of Config.Compat.
func compats() []string { return []string{"none", "torchebm"} }

// IsFlow reports whether the kind samples a field; the others sample an energy.
func (c Config) IsFlow() bool { return c.traits().Flow }

// Adjusted reports whether steps pass a Metropolis test, so that the exact distribution of the sampler is exp(−E).
func (c Config) Adjusted() bool { return c.traits().Adjusted && (c.Test == nil || *c.Test) }

// Discrete reports whether the kind moves bits and categories, not real numbers.
func (c Config) Discrete() bool { return c.traits().Discrete }

// FollowsDynamics reports whether the kernel follows Langevin or Hamiltonian dynamics in a fixed metric.
func (c Config) FollowsDynamics() bool { return c.traits().Dynamics }

// TakesProposals reports whether the kernel takes a mass, and draws of the reference as independence proposals.
func (c Config) TakesProposals() bool { return c.traits().Proposals }

// MakesShortSteps reports whether each step takes one gradient and has a Metropolis test.
func (c Config) MakesShortSteps() bool { return c.traits().ShortSteps }

// Deterministic reports whether steps use no randomness: descents, and flows along an ordinary differential equation.
func (c Config) Deterministic() bool {
	return c.traits().Descent || c.IsFlow() && c.Mode != "sde"
}

// Conditional reports whether the kind needs the distribution of a site given the others, see [models.Conditional].
func (c Config) Conditional() bool { return c.traits().Conditional }

// Learns reports whether steps are in units that a ladder learns of each rung, see [Scales].
func (c Config) Learns() bool { return c.Mass.Adapts() || c.traits().Widths }

// Carries reports whether a chain keeps more than its state from step to step, such as a velocity: Point.Aux.
func (c Config) Carries() bool { return c.traits().Carries }

// Settles reports whether a chain moves to some place and ends there, in a descent or an annealing. Then every sample needs its own chain, and
// there is no distribution to temper.
func (c Config) Settles() bool {
	return c.traits().Descent || c.traits().Noise != nil
}

// The acceptance rates with which chains in many dimensions move best for their cost: Roberts and Rosenthal 1998 for MALA, Sun, Dai and
// Schuurmans 2022 for the same on discrete states; Beskos et al. 2013 for HMC.
const langevinAccept, hamiltonianAccept = 0.574, 0.65

// TargetAccept is the share of accepted proposals that an engine aims for when it adapts step sizes: target_accept, or the kind's default.
// It is 0 if step sizes are fixed: adaptation is switched off, or steps have no Metropolis test. [Run] adapts only if target_accept is
// set.
func (c Config) TargetAccept() float64 {
	switch {
	case !c.Adjusted():
		return 0
	case c.AcceptTarget != nil:
		return *c.AcceptTarget
	}
	return c.traits().Accept
}

// EffectiveBeta is the β for which steps at β = 1 aim at exp(−βE) in the limit of small steps: 1 for kernels with a Metropolis test, which
// reach it at any size, and 1/s² for Langevin steps of noise scale s, x ← x − ε∇E + s√(2ε)z, or 2ε/(sσ)² with noise_std. It is +Inf without noise, and the result is
// false if steps do not have a single target distribution: a noise scale on a schedule, an annealing, a descent, a flow.
func (c Config) EffectiveBeta() (float64, bool) {
	switch c = c.WithDefaults(); {
	case c.Adjusted():
		return 1, true
	case c.NoiseStd != nil && c.NoiseScale.Kind == "constant" && c.StepSize.Kind == "constant":
		sigma := c.NoiseScale.Start * *c.NoiseStd
		return 2 * c.StepSize.Start / (sigma * sigma), true
	case c.NoiseStd == nil && !c.Settles() && c.NoiseScale.Kind == "constant":
		return 1 / (c.NoiseScale.Start * c.NoiseScale.Start), true
	}
	return 0, false
}

// OtherTarget returns the key because of which chains do not sample exp(−E): box, clamp, noise_std, clip_value, repulsion, noise_scale, or kind for a descent, which has no
// distribution; "" if they sample exp(−E).
func (c Config) OtherTarget() string {
	switch c = c.WithDefaults(); {
	case len(c.Box) == 2:
		return "box"
	case len(c.Clamp) == 2:
		return "clamp"
	case c.NoiseStd != nil:
		return "noise_std"
	case c.ClipValue != nil:
		return "clip_value"
	case c.Repels():
		return "repulsion"
	case c.traits().Descent:
		return "kind"
	case c.NoiseScale.Kind != "" && !c.NoiseScale.IsConstant(1):
		return "noise_scale"
	}
	return ""
}

// Bounds returns the section's box; ok is false if there is none.
func (c Config) Bounds() (box Box, ok bool) {
	if len(c.Box) != 2 {
		return Box{}, false
	}
	return Box{c.Box[0], c.Box[1]}, true
}

// Confine restricts the path to the section's box, if there is one.
func (c Config) Confine(p Path) Path {
	if box, ok := c.Bounds(); ok {
		return p.within(box)
	}
	return p
}

// Options lists the YAML keys of the section, in order.
func Options() []string { return kinds.Keys(Config{}) }

func (c *Config) isSet(key string) bool { return kinds.IsSet(c, key) }

// idle reports whether a key that the kind does not read has a value without an effect: noise at temperature 1, steps of Euler's scheme, no
// walls, fixed step sizes, or the default mass of an experiment whose kind was changed later.
func (c Config) idle(key string) bool {
	return key == "noise_scale" && c.NoiseScale.IsConstant(1) || key == "integrator" && !c.IsFlow() && c.Integrator == "euler_maruyama" ||
		key == "clamp" && len(c.Clamp) == 0 || key == "box" && len(c.Box) == 0 || key == "target_accept" && *c.AcceptTarget == 0 ||
		key == "mass" && c.Mass.FollowsData()
}

// WithDefaults returns c with defaults for the keys that the kind reads and c does not set; the default kind is mala.
func (c Config) WithDefaults() Config {
	c.Kind = cmp.Or(c.Kind, "mala")
	kind, _ := allKinds().Find(c.Kind)
	for _, p := range kind.Params {
		if p.Value == nil || c.isSet(p.Key) {
			continue
		}
		kinds.Put(&c, p.Key, p.Value)
		if p.Key == "levels" {
			c.Levels = max(1, min(c.Levels, c.Steps)) // a level has at least one step
		}
	}
	if c.IsFlow() {
		c.flowDefaults()
	}
	return c
}

// Validate reports every fault of the section with its key.
func (c Config) Validate() error {
	row, err := allKinds().Find(c.Kind)
	if err != nil {
		return err
	}
	kind, told := row.Describe(), c
	for _, key := range Options()[1:] {
		if c.isSet(key) && !kind.Has(key) && c.idle(key) {
			kinds.Field(&told, key).SetZero()
		}
	}
	errs := kinds.Foreign(&told, kind)
	if c.Steps < 1 {
		errs = append(errs, fmt.Errorf("steps: %d, want at least 1", c.Steps))
	}
	if c.IsFlow() {
		return errors.Join(append(errs, c.validateFlow()...)...)
	}
	if kind.Has("step_size") {
		if err := c.StepSize.ValidatePositive("step_size"); err != nil {
			errs = append(errs, err)
		}
	}
	if kind.Has("noise_scale") && c.isSet("noise_scale") {
		if err := c.NoiseScale.ValidateNonNegative("noise_scale"); err != nil {
			errs = append(errs, err)
		}
	}
	if kind.Has("repulsion") {
		errs = append(errs, c.validateRepulsion()...)
	}
	return errors.Join(append(errs, c.validateKernel(kind)...)...)
}

// validateKernel checks the keys that the kind of kernel reads and that are set.
func (c Config) validateKernel(kind kinds.Description) (errs []error) {
	check := func(key string, ok bool, value any, want string) {
		if kind.Has(key) && c.isSet(key) && !ok {
			errs = append(errs, fmt.Errorf("%s: %v, want %s", key, value, want))
		}
	}
	check("integrator", slices.Contains(integrators.SDENames(), c.Integrator), fmt.Sprintf("%q", c.Integrator), "one of "+strings.Join(integrators.SDENames(), ", "))
	check("clamp", len(c.Clamp) == 0 || len(c.Clamp) == 2 && c.Clamp[0] < c.Clamp[1], c.Clamp, "[lo, hi] with lo < hi")
	check("box", len(c.Box) == 0 || len(c.Box) == 2 && c.Box[0] < c.Box[1] && stats.AllFinite(c.Box), c.Box, "[lo, hi] with lo < hi, both finite")
	if kind.Has("clamp") && len(c.Clamp) > 0 && len(c.Box) > 0 {
		errs = append(errs, errors.New("box: set together with clamp, want one of them"))
	}
	check("target_accept", c.TargetAccept() >= 0 && c.TargetAccept() < 1, c.TargetAccept(), "a value in [0, 1)")
	check("leapfrog_steps", c.LeapfrogSteps >= 1, c.LeapfrogSteps, "at least 1")
	check("mass", c.Mass.Adapts() || c.Mass.FollowsData() || !slices.ContainsFunc(c.Mass, func(m float64) bool { return !positive(m) }), c.Mass, "positive numbers")
	check("slices", c.Slices >= 0, c.Slices, "0 or more")
	check("independent", c.Independent >= 0 && c.Independent <= 16, c.Independent, "0 to 16")
	check("metric", slices.Contains(metrics(), c.Metric), fmt.Sprintf("%q", c.Metric), "one of "+strings.Join(metrics(), ", "))
	check("solver_steps", c.SolverSteps >= 1, c.SolverSteps, "at least 1")
	d := c.WithDefaults()
	number := func(v *float64) float64 {
		if v == nil {
			return math.NaN()
		}
		return *v
	}
	check("noise_std", number(d.NoiseStd) == 0 || positive(number(d.NoiseStd)), number(d.NoiseStd), "0 or more")
	check("clip_value", positive(number(d.ClipValue)), number(d.ClipValue), "a positive number")
	check("metric_strength", number(d.MetricStrength) >= 0, number(d.MetricStrength), "0 or more")
	check("momentum", number(d.Momentum) >= 0 && number(d.Momentum) < 1, number(d.Momentum), "a value in [0, 1)")
	if c.Kind == "annealed_langevin" {
		low, high := number(d.SigmaMin), number(d.SigmaMax)
		if !positive(low) {
			errs = append(errs, fmt.Errorf("sigma_min: %g, want a positive number", low))
		}
		if !positive(high) || high < low {
			errs = append(errs, fmt.Errorf("sigma_max: %g, want at least sigma_min, %g", high, low))
		}
		if d.Levels < 1 || d.Levels > max(1, c.Steps) {
			errs = append(errs, fmt.Errorf("levels: %d, want 1 to %d, the steps", d.Levels, c.Steps))
		}
	}
	return errs
}

func positive(v float64) bool { return v > 0 && v <= math.MaxFloat64 }

// NewKernel returns the kernel of one chain step. scale is the noise scale of the step, which only the Langevin kinds use; nil is 1. The
// box belongs to the path, not to the kernel, see Confine. For discrete states see NewSiteKernel. It panics for kind flow, which has no
// kernel, and for a kind that Validate refuses.
func (c Config) NewKernel(scale *Node) Kernel {
	make := c.traits().New
	if make == nil {
		panic(fmt.Errorf("samplers: kind: %q has no kernel", c.Kind))
	}
	if c.Mass.FollowsData() { // there are no data here
		c.Mass = nil
	}
	return make(c.WithDefaults(), scale)
}

// NewSiteKernel is NewKernel for discrete states. Only kind gibbs needs energy and its weights; logs belong to the reference of a linear
// path, and are nil without one. It does not support pairwise models: see [PairwiseSweeps].
func (c Config) NewSiteKernel(space states.Space, energy models.Conditional, reference *models.Sites, weights []*Node) Kernel {
	switch k := c.NewKernel(nil).(type) {
	case discreteMALA:
		k.Space = space
		return k
	case gibbsWithGradients:
		k.Space = space
		return k
	case metropolisKernel:
		k.Space = space
		return k
	case gibbsKernel:
		if energy == nil {
			panic(errors.New("samplers: kind: gibbs needs an energy that knows the distribution of a site given the others"))
		}
		k.Uniforms = energy.Uniforms()
		k.Sweep = func(x, beta, u *Node) (*Node, *Node) {
			var logs *Node
			if reference != nil {
				logs = reference.Row(x)
			}
			return energy.Sweep(x, beta, logs, u, weights)
		}
		return k
	}
	panic(fmt.Errorf("samplers: kind: %q moves real numbers", c.Kind))
}

// NoiseFactors returns the factor of the noise scale for each of the Steps of a scan or a run: σᵢ/σ_min for annealed_langevin,
// nil (all 1) for the others.
func (c Config) NoiseFactors() []float64 {
	if noise := c.traits().Noise; noise != nil {
		return noise(c.WithDefaults())
	}
	return nil
}

// RungStepSizes returns the step size of every rung for this kind, from eps for the target rung, see [StepSizes]. A leapfrog step of length
// ε moves as far as a Langevin step of size ½ε².
func (c Config) RungStepSizes(eps float64, betas, referenceStd []float64) []float64 {
	if c.Discrete() { // the step size controls how many sites change, for every β
		return slices.Repeat([]float64{eps}, len(betas))
	}
	if c.Learns() { // steps are in the units of the rung
		return slices.Repeat([]float64{eps}, len(betas))
	}
	if !c.traits().Leapfrog {
		return StepSizes(eps, betas, referenceStd)
	}
	out := StepSizes(eps*eps/2, betas, referenceStd)
	for k, size := range out {
		if betas[k] == 1 {
			out[k] = eps
			continue
		}
		out[k] = math.Sqrt(2 * size)
	}
	return out
}

// OnNoiseLevels reports whether the sampler can explore rungs that are noise levels: it must evaluate the states that it proposes last, in all
// of space, without scales of its own.
func (c Config) OnNoiseLevels() bool {
	return c.FollowsDynamics() && c.Slices == 0 && c.Independent == 0 && !c.Learns() && len(c.Box) == 0 && len(c.Clamp) == 0
}
