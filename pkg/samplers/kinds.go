package samplers

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/integrators"
	"github.com/kelvin-ebm/kelvin/pkg/interpolants"
	"github.com/kelvin-ebm/kelvin/pkg/kinds"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// Kind describes a kind of sampler: a value of sampler.kind.
type Kind struct {
	Name    string // the value of `kind`
	Doc     string // one sentence
	Formula string // formula of one step
	Source  string // where it comes from
	Params  []KindParam
	Traits
}

// Traits are the properties that the rest of the code uses of a kind of sampler.
type Traits struct {
	// New makes the kernel of a section with its defaults, see [Config.NewKernel]; nil for one that samples a field.
	New         func(c Config, scale *Node) Kernel
	Adjusted    bool // steps have a Metropolis test
	Discrete    bool // it moves bits and categories
	Descent     bool // it uses no randomness, and ends at a minimum
	Conditional bool // it needs the distribution of a site given the others, see [models.Conditional]
	Carries     bool // Point.Aux is kept from step to step
	Widths      bool // the step size is in deviations of the rung, see [Scales]
	Flow        bool // it carries noise to data along a field
	Leapfrog    bool // the step size is the length of a leapfrog step
	Dynamics    bool // it follows Langevin or Hamiltonian dynamics in a fixed metric, whose steps commute with the maps of a domain
	Proposals   bool // it takes a mass, and draws of the reference as independence proposals
	ShortSteps  bool // each step takes one gradient and has a Metropolis test, so that a scan may have any number of them
	// Accept is the acceptance rate with which chains in many dimensions move best for their cost; 0: step sizes do not adapt.
	Accept float64
	// Noise returns the factor of the noise scale for every step of a kind that cools down.
	Noise func(c Config) []float64
}

// KindParam describes an option of a kind.
type KindParam = kinds.Param

// Describe implements [kinds.Kind].
func (k Kind) Describe() kinds.Description {
	return kinds.Description{Name: k.Name, Doc: k.Doc, Formula: k.Formula, Source: k.Source, Params: k.Params}
}

var table kinds.Table[Kind]

func allKinds() *kinds.Table[Kind] { return table.With(builtIn) }

// Kinds describes every kind of sampler, in the order of documentation. The caller owns the result.
func Kinds() []Kind { return allKinds().All() }

// AddKind adds a kind that a program defines, so that experiments can name it.
func AddKind(k Kind) error {
	if k.New == nil {
		return errors.New("kind: no New, want the constructor of a kernel")
	}
	return allKinds().Add(k)
}

// KindNames lists the values of Config.Kind.
func KindNames() []string { return allKinds().Names() }

// KernelNames lists the kinds that sample an energy.
func KernelNames() []string { return allKinds().Names(func(k Kind) bool { return k.New != nil }) }

// RealOptions lists the keys that are only for real numbers: no kind for bits and categories reads them.
func RealOptions() []string {
	discrete := map[string]bool{}
	for _, k := range Kinds() {
		for _, p := range k.Params {
			discrete[p.Key] = discrete[p.Key] || k.Discrete
		}
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(discrete)), func(key string) bool { return discrete[key] })
}

// builtIn are the kinds of this package.
func builtIn() []Kind {
	option, follows := kinds.Option, kinds.Open
	steps := func(n int) KindParam { return option("steps", "chain steps in a scan, or in a run", n) }
	size := func(doc string, eps float64) KindParam {
		return option("step_size", doc+"; a number or a schedule", schedules.Constant(eps))
	}
	langevinSize := size("ε", 0.005)
	box := follows("box", "[lo, hi] of every coordinate: restricts the distribution to it, by rejecting proposals outside", "none")
	accept := func(usual float64) KindParam {
		return follows("target_accept", "share of accepted proposals that step sizes adapt to, in [0, 1); 0: fixed step sizes. Chains without swaps adapt in their burn-in, and only if this is set",
			fmt.Sprint(usual))
	}
	sweeps := follows("slices", "sweeps of slice steps between the others, after about every ten gradients: for distributions whose scales differ from place to place", "0")
	independent := follows("independent", "independence Metropolis steps, whose proposals are draws of the ladder's reference, before about every ten gradients: for a model near its reference. A plain energy with tempering.reference: mixture makes at least 1", "2 for an MLP with base: mixture, else 0")
	repulsion := follows("repulsion", "strength s with which the samples of `sample` push each other apart, by −½ s/σ² Σⱼ ‖xᵢ − xⱼ‖² in the energy of each; below 0 they attract each other. Training and evaluation leave it out", "0")
	width := follows("sigma_w", "σ of the repulsion, positive", "1")
	leapfrogs := []KindParam{steps(5), size("ε, length of a leapfrog step", 0.1), option("leapfrog_steps", "leapfrog steps L a proposal", 10)}
	const torchEBM = "TorchEBM 0.8.9, "
	return []Kind{
		{"mala", "Langevin proposals with a Metropolis test: exact.", "y = x − ε∇E + √(2ε)z, taken with min(1, π(y)q(x|y)/π(x)q(y|x))",
			"Roberts and Tweedie 1996", []KindParam{steps(5), langevinSize, follows("mass", "m: a coordinate steps in units of 1/√m; a positive number, or one for each coordinate; data: from the spread of the training rows, the default for data in files with the default step_size; adapt: a ladder learns the covariance of each rung while it adapts, in whose units the steps are", "1"), sweeps, independent, box, accept(langevinAccept)}, Traits{New: newMALA, Dynamics: true, Proposals: true, ShortSteps: true, Adjusted: true, Accept: langevinAccept}},
		{"langevin", "Unadjusted Langevin dynamics: every step is taken; cheaper, and biased by its step size.", "x ← x − ε∇E + s√(2ε)z",
			torchEBM + "LangevinDynamics", []KindParam{
				steps(5), langevinSize, option("noise_scale", "s, a number or a schedule; s² is the temperature", schedules.Constant(1)),
				follows("noise_std", "σ: the noise is sσz whatever the step size, as short-run recipes state it; the temperature is then (sσ)²/2ε", "√(2ε)"),
				follows("clip_value", "cut every element of ∇E off at ± this, which changes the distribution", "none"),
				option("integrator", "how a step follows the drift: "+strings.Join(integrators.SDENames(), ", "), "euler_maruyama"),
				follows("clamp", "[lo, hi]: cut every coordinate off there after a step, which changes the distribution", "none"),
				follows("box", "[lo, hi] of every coordinate: restricts the distribution to it, by walls that reflect; not with clamp", "none"),
				repulsion, width,
			}, Traits{New: newLangevin, Dynamics: true}},
		{"hmc", "Hamiltonian Monte Carlo: proposals from afar with a Metropolis test.", "(x, p) → L leapfrog steps of H = E + ½Σp²/m, taken with min(1, exp(H − H*))",
			torchEBM + "HamiltonianMonteCarlo; Duane et al. 1987; Neal 2011", append(slices.Clone(leapfrogs),
				option("mass", "m: a positive number, or one for each coordinate; data: as for mala; adapt: a ladder learns a whole matrix of each rung while it adapts", Mass{1}), sweeps, independent, box, accept(hamiltonianAccept)), Traits{New: newHMC, Dynamics: true, Proposals: true, Leapfrog: true, Adjusted: true, Accept: hamiltonianAccept}},
		{"slice", "Draws coordinate after coordinate from a slice of the density, without a gradient: for scales that differ from place to place.", "u ~ U(0, π(x)), xᵢ ~ U{xᵢ : π(x) > u}",
			"Neal 2003", []KindParam{option("steps", "chain steps in a scan, each of up to 8 coordinates", 2),
				size("width of the first bracket in deviations of the rung, which a ladder learns while it adapts; without a ladder in units of x", SliceWidth), box},
			Traits{New: newSlice, Adjusted: true, Widths: true}},
		{"rmhmc", "Hamiltonian Monte Carlo with a mass that depends on the place.", "H = E + ½ pᵀG(x)⁻¹p + ½ log|G(x)|, by the generalised leapfrog",
			torchEBM + "RiemannianManifoldHMC; Girolami and Calderhead 2011", append(slices.Clone(leapfrogs),
				option("metric", "G(x); quadratic: diag(1 + g·x²)", "quadratic"),
				option("metric_strength", "g, 0 or more", 1.0),
				option("solver_steps", "rounds of the fixed-point iteration for an implicit equation", 8), accept(hamiltonianAccept)), Traits{New: newRMHMC, Leapfrog: true, Adjusted: true, Accept: hamiltonianAccept}},
		{"annealed_langevin", "Langevin dynamics that cools from a high temperature, level by level.",
			"x ← x − ε∇E + s√(2ε)z with s = σᵢ/σ_min: the score −∇E/s² with the step εs² ∝ σᵢ²",
			"Song and Ermon 2019", []KindParam{
				steps(100), langevinSize, option("noise_scale", "factor of every level's s, a number or a schedule", schedules.Constant(1)),
				option("sigma_max", "noise level of the first steps", 3.0), option("sigma_min", "noise level of the last steps", 1.0),
				option("levels", "number of levels, in geometric progression, at most steps; each has steps/levels steps", 10),
				repulsion, width,
			}, Traits{New: newAnnealed, Noise: cooling}},
		{"gradient_descent", "Plain descent to a minimum of E: an optimiser, not a sampler of exp(−E).", "x ← x − ε∇E",
			torchEBM + "GradientDescentSampler", []KindParam{steps(100), langevinSize, repulsion, width}, Traits{New: newDescent, Descent: true}},
		{"nesterov", "Accelerated descent to a minimum of E: an optimiser, not a sampler of exp(−E).", "v ← μv − ε∇E(x + μv), x ← x + v",
			torchEBM + "NesterovSampler; Nesterov 1983", []KindParam{steps(100), langevinSize, option("momentum", "μ, in [0, 1)", 0.9), repulsion, width}, Traits{New: newNesterov, Carries: true, Descent: true}},
		{"gibbs", "Draws every site of discrete states given the others: for models that know that distribution, pairwise, rbm, ising_lattice and potts_ring.", "xᵢ ~ π(xᵢ | the others), site after site or group after group",
			"Geman and Geman 1984", []KindParam{option("steps", "sweeps over all sites in a scan, or in a run", 5)}, Traits{New: newGibbs, Conditional: true, Adjusted: true, Discrete: true}},
		{"dmala", "Langevin proposals for discrete states with a Metropolis test: several sites may change in one step, in the direction of the gradient.",
			"site i ~ softmax(½ gᵢ − (1 − xᵢ)/ε), g = −∇E, all sites together, accepted with min(1, π(y)q(x|y)/π(x)q(y|x))",
			"Zhang, Liu and Liu 2022", []KindParam{steps(20), size("ε", 0.2), accept(langevinAccept), option("test", "whether proposals pass the Metropolis test; without it the distribution is biased", true)}, Traits{New: newDMALA, ShortSteps: true, Adjusted: true, Discrete: true, Accept: langevinAccept}},
		{"gwg", "Gibbs with gradients for discrete states: one site changes in each step, picked by the gradient. For comparisons.", "one change of a site ~ softmax(½ the change that the gradient predicts), with a Metropolis test",
			"Grathwohl et al. 2021", []KindParam{steps(20)}, Traits{New: newGWG, Adjusted: true, Discrete: true}},
		{"metropolis", "One site of discrete states changes in each step, picked uniformly: slow, and right for every energy.", "one change of a site, uniformly, accepted with min(1, π(y)/π(x))",
			"Metropolis et al. 1953", []KindParam{steps(100)}, Traits{New: newMetropolis, Adjusted: true, Discrete: true}},
		{"flow", "Carries noise at t = 0 to data at t = 1 along a field: the sampler of velocity, score and noise models.",
			"dx = v dt (ode) or dx = (v + D s) dt + √(2D) dW (sde)", torchEBM + "FlowSampler; Ma et al. 2024", []KindParam{
				follows("steps", "equal steps from noise to data; an adaptive integrator only begins with their size", "50, with mode: sde 250"),
				option("mode", "ode or sde", "ode"),
				follows("interpolant", "the path that the field was trained on: "+strings.Join(interpolants.KindNames(), ", "), "linear"),
				option("prediction", "what the field gives: velocity, score or noise", "velocity"),
				follows("integrator", "any scheme; with mode: sde one of "+strings.Join(integrators.SDENames(), ", "), "dopri5, with mode: sde euler_maruyama"),
				follows("sample_eps", "distance to keep from the ends of [0, 1] if the field's prediction has no limit there", "0.001, for velocities 0"),
				option("negate_velocity", "the velocity is −f: a field trained by equilibrium matching, or f = ∇E of an energy trained by energy matching", false),
				follows("time_invariant", "with negate_velocity: show the field time 0 always", "true"),
				follows("duration", "with negate_velocity, ode: how long to follow the field, which does not know the time; for equilibrium matching the validation rows choose it after the training, and with data.context it is the time that the loss implies, 1/ct_multiplier for its default c(t)", "1"),
				option("reverse", "from data to noise (ode); for a trained run, set it when you sample, with the rows as starts", false),
				follows("atol", "adaptive integrators: absolute error allowed in a step", "1e-6"),
				follows("rtol", "adaptive integrators: error allowed in a step, relative to the state", "1e-3"),
				follows("norm", "adaptive integrators: batch: one step size for all rows; row: one for each row, which then does not depend on the others", "batch"),
				follows("safety", "adaptive integrators: factor on every new step size, in (0, 1)", "0.9"),
				follows("min_factor", "adaptive integrators: smallest factor by which a step size shrinks at a time; in (0, 1)", "0.2"),
				follows("max_factor", "adaptive integrators: and grows by this much; more than 1", "10"),
				follows("max_step_size", "adaptive integrators: largest step size", "none"),
				follows("max_steps", "adaptive integrators: attempts before giving up", "10000"),
				follows("diffusion_form", "D(t) of mode: sde, one of "+strings.Join(interpolants.DiffusionForms(), ", "), "sigma"),
				follows("diffusion_norm", "factor of D(t), positive", "1"),
				follows("last_step", "how mode: sde ends: "+strings.Join(lastSteps(), ", "), "tweedie"),
				follows("last_step_size", "time before t = 1 at which the last step begins, in (0, 1)", "0.04"),
				follows("label", "label of every sample, for a conditional field", "in an experiment drawn by their shares among the training rows; else the null label"),
				follows("guidance_scale", "w of classifier-free guidance f(∅) + w(f(y) − f(∅)), for samples with labels", "1"),
				option("compat", "torchebm: the time intervals, guards and reversal of TorchEBM 0.8.9, for comparison; none: those of this program", "none"),
			}, Traits{Flow: true}},
	}
}

// traits returns the traits of the section's kind; they are empty for an unknown name.
func (c Config) traits() Traits {
	kind, _ := allKinds().Find(c.Kind)
	return kind.Traits
}
