package losses

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/couplings"
	"github.com/kelvin-ebm/kelvin/pkg/interpolants"
	"github.com/kelvin-ebm/kelvin/pkg/kinds"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// Config is the `loss` section of an experiment. [Kinds] lists the keys that each kind reads; setting any other key is an error. A key that
// is left out has the kind's default.
type Config struct {
	Kind string `yaml:"kind"` // one of KindNames
	// EnergyPenalty is the weight of mean f(x⁺)² + mean f(x⁻)², which keeps energies near zero. The second term is only there if the loss
	// has negatives. For fields see Penalties.
	EnergyPenalty float64 `yaml:"energy_penalty"`
	// GradientPenalty is the weight of mean ‖∇E(x⁺)‖².
	GradientPenalty float64 `yaml:"gradient_penalty,omitempty"`
	// L1 and L2 are the weights of Σ|w| and ½Σw² over the couplings of a model, see [models.Coupling]: J of a pairwise model, W of an RBM.
	L1 float64 `yaml:"l1,omitempty"`
	L2 float64 `yaml:"l2,omitempty"`
	// DataNoise is the standard deviation of Gaussian noise added to the positives. It can be AutoNoise in an experiment, but not in a training.
	DataNoise float64 `yaml:"data_noise"`
	// LabelDropout is the probability that a row's label counts as missing, so that a conditional field also learns the
	// unconditional one.
	LabelDropout float64 `yaml:"label_dropout,omitempty"`
	// Compat is "torchebm" to compute as TorchEBM 0.8.9 does where Kelvin differs on purpose, see the Doc of the kinds, else "none".
	Compat string `yaml:"compat"`
	// Terms are added to the loss of the kind.
	Terms []TermConfig `yaml:"terms,omitempty"`
	// WithChains lets the kind custom keep tempered chains, for terms that take negatives.
	WithChains bool `yaml:"chains,omitempty"`
	// Source is the file of a second set of rows for the terms of the kind custom.
	Source string `yaml:"source,omitempty"`

	HessianMethod   string `yaml:"hessian_method,omitempty"`   // score_matching: exact or hutchinson
	NProbes         *int   `yaml:"n_probes,omitempty"`         // score_matching with hutchinson
	ProbeType       string `yaml:"probe_type,omitempty"`       // score_matching with hutchinson: rademacher or gaussian
	NProjections    *int   `yaml:"n_projections,omitempty"`    // sliced_score_matching
	ProjectionType  string `yaml:"projection_type,omitempty"`  // sliced_score_matching: one of Words("projection_type")
	VarianceReduced *bool  `yaml:"variance_reduced,omitempty"` // sliced_score_matching

	Sigma     schedules.Config `yaml:"sigma,omitempty"`     // denoising_score_matching, energy_matching
	SigmaMin  *float64         `yaml:"sigma_min,omitempty"` // denoising_score_matching at many noise levels
	SigmaMax  *float64         `yaml:"sigma_max,omitempty"`
	Levels    *int             `yaml:"levels,omitempty"`
	Weighting string           `yaml:"weighting,omitempty"` // denoising_score_matching: one of Words("weighting")

	Interpolant interpolants.Config `yaml:"interpolant,omitempty"` // the losses that follow a path from noise to data
	Coupling    couplings.Config    `yaml:"coupling,omitempty"`
	TrainEps    *float64            `yaml:"train_eps,omitempty"`
	TSampler    string              `yaml:"t_sampler,omitempty"` // uniform or lognormal
	TPMean      *float64            `yaml:"t_p_mean,omitempty"`
	TPStd       *float64            `yaml:"t_p_std,omitempty"`

	Prediction       string   `yaml:"prediction,omitempty"` // equilibrium_matching: velocity, score or noise
	EnergyType       string   `yaml:"energy_type,omitempty"`
	LossWeight       string   `yaml:"loss_weight,omitempty"`
	CT               string   `yaml:"ct,omitempty"`
	CTThreshold      *float64 `yaml:"ct_threshold,omitempty"`
	CTMultiplier     *float64 `yaml:"ct_multiplier,omitempty"`
	TimeInvariant    *bool    `yaml:"time_invariant,omitempty"`
	Dispersion       *bool    `yaml:"dispersion,omitempty"`
	DispersionWeight *float64 `yaml:"dispersion_weight,omitempty"`

	NegateVelocity *bool `yaml:"negate_velocity,omitempty"` // flow_matching

	ContrastFrom   *int     `yaml:"contrast_from,omitempty"` // denoising_cd
	ContrastWeight *float64 `yaml:"contrast_weight,omitempty"`
	WorkWeight     *float64 `yaml:"work_weight,omitempty"` // of the loss on the work of swaps; nil for 0
	WorkJitter     *float64 `yaml:"work_jitter,omitempty"` // share of the rows that get contrast jitter for that loss; nil for 0

	FlowWeightCutoff *float64         `yaml:"flow_weight_cutoff,omitempty"` // energy_matching
	LambdaCD         schedules.Config `yaml:"lambda_cd,omitempty"`
	EpsilonMax       *float64         `yaml:"epsilon_max,omitempty"`
	TauStar          *float64         `yaml:"tau_star,omitempty"`
	NLangevinSteps   *int             `yaml:"n_langevin_steps,omitempty"`
	LangevinDT       *float64         `yaml:"langevin_dt,omitempty"`
	NoiseFraction    *float64         `yaml:"noise_fraction,omitempty"`
	CDTrimFraction   *float64         `yaml:"cd_trim_fraction,omitempty"`
	CDClamp          *float64         `yaml:"cd_clamp,omitempty"`
}

// Compats are the names that Config.Compat knows.
var Compats = []string{"none", "torchebm"}

// Over sets the length of schedules without one to a run of n steps.
func (c Config) Over(n int) Config {
	c.Sigma, c.LambdaCD = c.Sigma.Over(n), c.LambdaCD.Over(n)
	c.Terms = slices.Clone(c.Terms)
	for i, t := range c.Terms {
		c.Terms[i].Weight = t.Weight.Over(n)
	}
	return c
}

// WithDefaults fills in the keys that the kind reads and c leaves out. The keys that every kind has, from EnergyPenalty to Compat, do not
// change: their default is zero, and "" means "none".
func (c Config) WithDefaults() Config {
	kind := c.kind().Describe()
	for _, p := range kind.Params {
		if p.Value == nil || kinds.IsSet(&c, p.Key) || !c.reads(p.Key) {
			continue
		}
		value := p.Value
		if follows, ok := value.(func(Config) any); ok {
			value = follows(c)
		}
		kinds.Put(&c, p.Key, value)
	}
	if kind.Has("interpolant") {
		c.Interpolant = c.Interpolant.WithDefaults()
		c.Coupling = c.Coupling.WithDefaults()
	}
	return c
}

// manyLevels reports whether denoising score matching uses a range of noise levels.
func (c Config) manyLevels() bool { return c.SigmaMin != nil || c.SigmaMax != nil || c.Levels != nil }

// reads reports whether a key of the kind has an effect with the other keys.
func (c Config) reads(key string) bool {
	switch key {
	case "n_probes", "probe_type":
		return c.HessianMethod == "hutchinson"
	case "sigma":
		return !c.manyLevels()
	case "levels":
		return c.manyLevels()
	case "t_p_mean", "t_p_std":
		return c.TSampler == "lognormal"
	case "ct_threshold":
		return c.Prediction == "velocity" && c.CT == "truncated"
	case "energy_type", "ct", "ct_multiplier":
		return c.Prediction == "velocity"
	case "loss_weight":
		return c.Prediction != "velocity"
	case "dispersion_weight":
		return c.Dispersion != nil && *c.Dispersion
	}
	return true
}

// idle explains why a key of the kind has no effect, and which setting would change that.
var idle = map[string]string{
	"n_probes":          "hessian_method: hutchinson",
	"probe_type":        "hessian_method: hutchinson",
	"sigma":             "no sigma_min, sigma_max and levels",
	"t_p_mean":          "t_sampler: lognormal",
	"t_p_std":           "t_sampler: lognormal",
	"ct_threshold":      "prediction: velocity and ct: truncated",
	"ct":                "prediction: velocity",
	"ct_multiplier":     "prediction: velocity",
	"energy_type":       "prediction: velocity",
	"loss_weight":       "prediction: score or noise",
	"dispersion_weight": "dispersion: true",
}

// AutoNoise is Config.DataNoise for `data_noise: auto`: the noise is chosen before the training.
const AutoNoise = -1

// Validate reports every fault of the section with its key.
func (c Config) Validate() error {
	f := &faults{}
	row, unknown := allKinds().Find(c.Kind)
	kind := row.Describe()
	f.join(unknown)
	if c.Compat != "" && !slices.Contains(Compats, c.Compat) {
		f.add("compat", "%q, want one of %s", c.Compat, strings.Join(Compats, ", "))
	}
	f.nonNegative("energy_penalty", c.EnergyPenalty)
	f.nonNegative("gradient_penalty", c.GradientPenalty)
	f.nonNegative("l1", c.L1)
	f.nonNegative("l2", c.L2)
	if c.DataNoise != AutoNoise {
		f.nonNegative("data_noise", c.DataNoise)
	}
	f.inside("label_dropout", c.LabelDropout, "a value in [0, 1]", c.LabelDropout >= 0 && c.LabelDropout <= 1)
	if unknown != nil {
		return f.err()
	}
	other := c
	other.Compat, other.Terms = "", nil // also the kinds that programs add take them
	c.checkTerms(f)
	f.join(kinds.Foreign(&other, kind)...)
	full := c.WithDefaults()
	for _, p := range kind.Params {
		if kinds.IsSet(&c, p.Key) && !full.reads(p.Key) {
			f.add(p.Key, "without effect here, want %s", idle[p.Key])
		}
	}
	full.check(f, kind)
	return f.err()
}

// check validates the values of a section that has its defaults filled in.
func (c Config) check(f *faults, kind kinds.Description) {
	for _, w := range words {
		if v := kinds.Field(&c, w.key).String(); kind.Has(w.key) && v != "" {
			f.oneOf(w.key, v, w.of)
		}
	}
	for _, n := range numbers {
		field := kinds.Field(&c, n.key)
		if !kind.Has(n.key) || field.IsNil() {
			continue
		}
		var v float64
		if field.Elem().CanInt() {
			v = float64(field.Elem().Int())
		} else {
			v = field.Elem().Float()
		}
		f.inside(n.key, v, n.want, n.good(v))
	}
	torch := c.LikeTorchEBM()
	switch c.Kind {
	case "denoising_score_matching":
		c.checkSigma(f)
	case "energy_matching":
		f.join(c.Sigma.ValidateNonNegative("sigma"), c.LambdaCD.ValidateNonNegative("lambda_cd"))
	case "equilibrium_matching":
		if c.Prediction != "velocity" && c.TimeInvariant != nil && *c.TimeInvariant && !torch {
			f.add("time_invariant", "true with prediction: %s, whose target depends on a time that the field would not get: want false", c.Prediction)
		}
	}
	if kind.Has("interpolant") {
		f.under("interpolant", c.Interpolant.Validate())
		f.under("coupling", c.Coupling.Validate())
	}
	if torch && !c.differs() {
		f.add("compat", "torchebm without effect here, use kind: persistent_cd, score_matching with hessian_method: hutchinson, or equilibrium_matching with prediction: score or noise and time_invariant: true")
	}
}

// differs reports whether TorchEBM 0.8.9 computes something else for this section, which has its defaults filled in.
func (c Config) differs() bool {
	switch c.Kind {
	case "persistent_cd":
		return true
	case "score_matching":
		return c.HessianMethod == "hutchinson"
	case "equilibrium_matching":
		return c.Prediction != "velocity" && *c.TimeInvariant
	}
	return false
}

func (c Config) checkSigma(f *faults) {
	if !c.manyLevels() {
		f.join(c.Sigma.ValidatePositive("sigma"))
		return
	}
	if c.SigmaMin == nil || c.SigmaMax == nil {
		f.add("sigma_min", "many noise levels need both ends, want sigma_min and sigma_max")
	} else if *c.SigmaMax < *c.SigmaMin {
		f.add("sigma_max", "%g, want at least sigma_min, %g", *c.SigmaMax, *c.SigmaMin)
	}
}

// Build makes the loss of the kind, without Terms. Schedules must have a length, see [Config.Over].
func (c Config) Build() (Loss, error) {
	if err := c.Validate(); err != nil {
		return nil, fmt.Errorf("losses: %w", err)
	}
	loss, err := c.kind().New(c.WithDefaults())
	if err != nil {
		return nil, fmt.Errorf("losses: %s: %w", c.Kind, err)
	}
	return loss, nil
}

// faults collects what is wrong with a section.
type faults struct{ list []error }

func (f *faults) add(key, format string, args ...any) {
	f.list = append(f.list, fmt.Errorf(key+": "+format, args...))
}

func (f *faults) join(errs ...error) {
	for _, err := range errs {
		if err != nil {
			f.list = append(f.list, err)
		}
	}
}

// under reports the faults of a nested section with their keys.
func (f *faults) under(key string, err error) {
	if err == nil {
		return
	}
	for line := range strings.SplitSeq(err.Error(), "\n") {
		f.list = append(f.list, fmt.Errorf("%s.%s", key, line))
	}
}

func (f *faults) inside(key string, v float64, want string, good bool) {
	if !good {
		f.add(key, "%g, want %s", v, want)
	}
}

func (f *faults) nonNegative(key string, v float64) {
	f.inside(key, v, "0 or more", v >= 0 && !math.IsInf(v, 1))
}

func (f *faults) oneOf(key, v string, of []string) {
	if !slices.Contains(of, v) {
		f.add(key, "%q, want one of %s", v, strings.Join(of, ", "))
	}
}

func (f *faults) err() error { return errors.Join(f.list...) }
