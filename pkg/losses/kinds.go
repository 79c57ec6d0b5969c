package losses

import (
	"errors"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/couplings"
	"github.com/kelvin-ebm/kelvin/pkg/interpolants"
	"github.com/kelvin-ebm/kelvin/pkg/kinds"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// Kind describes a kind of loss, a value of loss.kind.
type Kind struct {
	Name    string // the value of `kind`
	Doc     string // one sentence or two
	Formula string // what is minimised; means are over the batch
	Source  string // where it comes from
	Params  []KindParam
	Traits
}

// Traits are the properties of a kind of loss that the rest of the code uses.
type Traits struct {
	New       func(Config) (Loss, error) // makes the loss from a section that has its defaults filled in
	Negatives Negatives                  // for losses whose Needs include negatives
	Teaches   Lesson
	Units     Units
	// DrawsBase says that the loss needs draws of a base which is near the rows, see [Needs.BaseDraws].
	DrawsBase bool
}

// Units are those of the value of a loss. If they are known, a prior can be weighed against the loss, and a dense network gets one.
type Units int

const (
	UnknownUnits Units = iota
	Nats               // the gradient is that of a log-likelihood
	Gradients          // the loss compares gradients of the energy, which have the units of the rows unless these are whitened
)

// Negatives says where the chains of a training start. Their ends are the negatives of the loss.
type Negatives int

const (
	NoNegatives         Negatives = iota // the training keeps no chains
	NegativesFromData                    // at the rows of the batch, at every step
	NegativesPersistent                  // where they ended in the last step, in a replay buffer
	NegativesTempered                    // also in a replay buffer, with a chain on every rung of a ladder
)

// Lesson is what a trained model represents.
type Lesson int

const (
	Density  Lesson = iota // an energy E with the distribution p ∝ exp(−E), unless the loss implements [Tempered]
	Score                  // such an energy, or a field that is the gradient of an energy
	Velocity               // a field that moves noise to data
	Descent                // a field, or the gradient of an energy, that points from data to noise and vanishes at the data
)

// KindParam describes an option of a kind. Its Value may be a func(Config) any that computes the default from the keys before it.
type KindParam = kinds.Param

// Describe implements [kinds.Kind].
func (k Kind) Describe() kinds.Description {
	return kinds.Description{Name: k.Name, Doc: k.Doc, Formula: k.Formula, Source: k.Source, Params: k.Params}
}

var table kinds.Table[Kind]

func allKinds() *kinds.Table[Kind] { return table.With(builtIn) }

// Kinds describes every kind of loss, in the order of documentation. The caller owns the result.
func Kinds() []Kind { return allKinds().All() }

// AddKind adds a kind that a program defines, so that experiments can name it.
func AddKind(k Kind) error {
	if k.New == nil {
		return errors.New("kind: no New, want the constructor of a loss")
	}
	return allKinds().Add(k)
}

// KindNames are the names that Config.Kind knows.
func KindNames() []string { return allKinds().Names() }

// builtIn are the kinds of this package.
func builtIn() []Kind {
	const torchEBM = "TorchEBM 0.8.9, "
	option := kinds.Option
	// The penalties differ between kinds, see Penalties.
	penalties := func(energy, gradient, byDefault string) []KindParam {
		return []KindParam{{Key: "energy_penalty", Doc: "weight of mean " + energy, Default: byDefault},
			{Key: "gradient_penalty", Doc: "weight of mean " + gradient, Default: "0"}}
	}
	ofChains := func(byDefault string) []KindParam {
		return append(penalties("f² over the data plus mean f² over the negatives, with f of E = f − log q", "‖∇E‖² over the data", byDefault),
			KindParam{Key: "l1", Doc: "weight of Σ|w| over the couplings w of a model: J of pairwise, W of rbm", Default: "0"},
			KindParam{Key: "l2", Doc: "weight of ½Σw² over them", Default: "0"})
	}
	ofEither := penalties("f² over the data, with f of E = f − log q; for a field f at time 0, of mean (x·f)²", "‖∇E‖² over the data; for a field f at time 0, of mean ‖f‖²", "0")
	ofVelocity := penalties("(xₜ·f(xₜ, t))² over the xₜ and t of the loss", "‖f(xₜ, t)‖² over the xₜ and t of the loss", "0")
	const where = ", at the data and time 0; with time_invariant: false, at the xₜ and t of the loss"
	ofEquilibria := penalties("E², with E of the energy_type, or x·f with none"+where+"; for an energy, of mean f² over the data, with f of E = f − log q",
		"‖∇E‖², with E of the energy_type, or ‖f‖² with none"+where, "0")
	ofEnergy := penalties("f² over the data, plus mean f² over the negatives at steps that run chains, with f of E = f − log q", "‖∇E‖² over the data", "0")
	labels := KindParam{Key: "label_dropout", Doc: "probability that a row's label counts as missing, in [0, 1]", Default: "0"}
	noise := KindParam{Key: "data_noise", Doc: "standard deviation of Gaussian noise added to the data, or auto: 0 or more, chosen with held-out rows by four trials, each as long as the training", Default: "0"}
	compat := func(doc string) KindParam {
		return KindParam{Key: "compat", Doc: "torchebm: " + doc, Default: "none"}
	}
	sigma := func(doc string) KindParam {
		return KindParam{Key: "sigma", Doc: doc + "; a number or a schedule over training steps", Value: schedules.Constant(0.1),
			Default: "0.1; in the recipe of plain energies, at most 0.1 in whitened coordinates"}
	}
	path := func(coupling string) []KindParam {
		return []KindParam{
			{Key: "interpolant", Doc: "path from noise to data, one of " + strings.Join(interpolants.KindNames(), ", ") + "; a word, or {kind: …} with options", Default: "linear", Value: interpolants.Config{Kind: "linear"}},
			{Key: "coupling", Doc: "which noise is paired with which row of data, one of " + strings.Join(couplings.KindNames(), ", ") + "; a word, or {kind: …} with options", Default: coupling, Value: couplings.Config{Kind: coupling}},
			option("train_eps", "times are drawn from [train_eps, 1 − train_eps], in [0, 0.5)", 0.0),
			option("t_sampler", "distribution of the times: uniform, or lognormal: 1/(1 + exp(t_p_std·z + t_p_mean)), z normal", "uniform"),
			option("t_p_mean", "lognormal: mean of the logarithm of (1 − t)/t", -1.2),
			option("t_p_std", "lognormal: its standard deviation, positive", 1.2),
		}
	}
	return withTerms([]Kind{
		{"parallel_tempering_cd", "Contrastive divergence with negatives from the target rung of tempered chains, which cross barriers.",
			"mean E(x⁺) − mean E(x⁻)", "Desjardins et al. 2010; named in TorchEBM's introduction", append(ofChains("0.0001"), noise), Traits{New: Config.makeContrastive, Negatives: NegativesTempered, Units: Nats}},
		{"persistent_cd", "Contrastive divergence with negatives from chains that continue from step to step.",
			"mean E(x⁺) − mean E(x⁻)", torchEBM + "PersistentContrastiveDivergence; Tieleman 2008", append(ofChains("0.0001; 0.001 with compat: torchebm"), noise,
				compat("a ring buffer whose starts are copies, with jitter instead of fresh starts")), Traits{New: Config.makeContrastive, Negatives: NegativesPersistent, Units: Nats}},
		{"short_run", "The short-run recipe: persistent_cd with the defaults of clipped Langevin steps, a replay buffer and an energy penalty, scaled to the range of the data. Its chains are not in equilibrium, so it has no likelihood.",
			"mean E(x⁺) − mean E(x⁻)", "Du and Mordatch 2019", append(ofChains("0.1"), KindParam{Key: noise.Key, Doc: "standard deviation of Gaussian noise added to the data", Default: "0.0025 of their range"}),
			Traits{New: Config.makeContrastive, Negatives: NegativesPersistent}},
		{"contrastive_divergence", "Contrastive divergence with negatives from short chains that start at the data.",
			"mean E(x⁺) − mean E(x⁻)", torchEBM + "ContrastiveDivergence; Hinton 2002", append(ofChains("0.0001"), noise), Traits{New: Config.makeContrastive, Negatives: NegativesFromData, Units: Nats}},
		{"logistic_cd", "For a dense network f on model.base: student_mixture. The logistic loss tells each row from four draws z of that mixture, and contrastive divergence with one Hamiltonian trajectory from the rows sharpens f.",
			"mean log(1 + 4·exp f(x⁺)) + 4·mean log(1 + exp(−f(z))/4) + contrast_weight·(mean f(x⁺) − mean f(x⁻))", "Gutmann and Hyvärinen 2012; Hinton 2002",
			[]KindParam{option("contrast_weight", "weight of the contrastive part, positive; a larger one distorts the shares of modes", 0.4)}, Traits{New: Config.makeLogisticCD, DrawsBase: true}},
		{"denoising_cd", "For tempering.path: noise. Denoising score matching teaches E(x, σ) the shapes at all noise levels; from a step on, contrastive divergence on all rungs corrects the weights of the modes.",
			"mean ‖σ∇E(x + σz, σ) − z‖² + contrast_weight·(mean E(x + σₖz, σₖ) − mean E(xₖ⁻, σₖ)), σₖ the levels of the rungs", "Vincent 2011; Song and Ermon 2019; Tieleman 2008", []KindParam{
				{Key: "contrast_from", Doc: "number of steps of score matching alone, after which the chains and the contrastive part begin; 0 or more", Default: "7/12 of the steps; 8/9 with tempering.covariance, except for an energy of x alone"},
				option("contrast_weight", "weight of the contrastive part, positive; an energy of x alone gets 2, and photographs else a fourteenth of work_weight, and at least 0.1", 1.0),
				{Key: "work_weight", Doc: "weight of a Huber loss on the work of swaps that start at the data, which lowers the barrier and normalises the levels; 0 or more", Default: "for a built-in network with tempering.covariance 1, and for photographs 0.35 to 3.5, more with less noise; else 0"},
				{Key: "work_jitter", Doc: "share of the rows that get contrast jitter for the loss on the work, and are left out of the score matching; it guards against modes of oversaturated images, and needs tempering.covariance; in [0, 1)", Default: "0.05 for photographs with a work_weight; else 0"},
				{Key: labels.Key, Doc: labels.Doc, Default: "0.5 with model.num_classes"},
			}, Traits{New: Config.makeDenoisingCD, Negatives: NegativesTempered}},
		{"score_matching", "Score matching by the trace of the Hessian: no negatives, no normaliser; costs a pass a coordinate, or a probe.",
			"mean ½‖∇E‖² − tr ∇²E", torchEBM + "ScoreMatching; Hyvärinen 2005; Hutchinson 1989", slices.Concat(ofEither, []KindParam{labels,
				option("hessian_method", "exact: every coordinate; hutchinson: tr ∇²E ≈ vᵀ∇²E v with random probes v", "exact"),
				option("n_probes", "hutchinson: probes for each row, at least 1", 1),
				{Key: "probe_type", Doc: "hutchinson: rademacher (±1, the smaller variance) or gaussian", Default: "rademacher; gaussian with compat: torchebm", Value: func(c Config) any {
					if c.Compat == "torchebm" {
						return "gaussian"
					}
					return "rademacher"
				}},
				compat("hutchinson by a difference quotient with step 1e-5, divided by the dimension: its optimum is wrong by that factor, and float32 loses its digits"),
			}), Traits{New: Config.makeScoreMatching, Teaches: Score, Units: Gradients}},
		{"sliced_score_matching", "Score matching along random directions.",
			"mean ½(v·∇E)² − vᵀ∇²E v; variance_reduced: mean ½‖∇E‖² − vᵀ∇²E v", torchEBM + "SlicedScoreMatching; Song et al. 2019", slices.Concat(ofEither, []KindParam{labels,
				option("n_projections", "directions for each row, at least 1", 5),
				option("projection_type", "distribution of v: rademacher (±1), gaussian, or sphere, of length √dim", "rademacher"),
				option("variance_reduced", "take the first term as its mean over v", false),
			}), Traits{New: Config.makeSliced, Teaches: Score, Units: Gradients}},
		{"denoising_score_matching", "The score of the data with noise, learnt from the noise, with one network pass and its gradient. With sigma_min, sigma_max and levels one energy learns the mixture of all noise levels.",
			"mean ½‖∇E(x + σz) − z/σ‖², times σ² with weighting: sigma2", torchEBM + "DenoisingScoreMatching; Vincent 2011; many levels after Li, Chen and Sommer 2019, sigma2 as in Song and Ermon 2019", slices.Concat(ofEither, []KindParam{labels,
				sigma("standard deviation of the noise, positive"),
				{Key: "sigma_min", Doc: "smallest of many noise levels; replaces sigma", Default: "one level"},
				{Key: "sigma_max", Doc: "largest of many noise levels", Default: "one level"},
				option("levels", "number of noise levels from sigma_max down to sigma_min, in geometric progression; each row draws one", 10),
				option("weighting", "none: with many levels the energy learns the data with noise of all levels, equally weighted; sigma2: the levels have the weights σ², and large ones hide the small ones, since the energy does not get the level", "none"),
			}), Traits{New: Config.makeDenoising, Teaches: Score, Units: Gradients}},
		{"equilibrium_matching", "A field without time, or the gradient of an energy, that points from data to noise and vanishes at the data: its equilibria.",
			"mean over coordinates of (f(xₜ) + uₜ c(t))²; prediction noise: w(f − x₀)²; score: w(σf + x₀)²", torchEBM + "EquilibriumMatchingLoss; Wang and Du 2025", slices.Concat(ofEquilibria, []KindParam{labels}, path("independent"), []KindParam{
				option("prediction", "what the field gives: velocity (the descent direction), score or noise", "velocity"),
				option("energy_type", "velocity: none compares f itself; dot (also called mean) the gradient of x·f, l2 that of −½‖f‖²", "none"),
				option("loss_weight", "score, noise: none, velocity ((w/σ)²) or likelihood (w/σ²), with w = (α̇/α)σ² − σσ̇", "none"),
				option("ct", "c(t)/ct_multiplier: truncated min(1, (1 − t)/(1 − ct_threshold)), linear 1 − t, or constant 1", "truncated"),
				option("ct_threshold", "truncated: time from which c falls, in (0, 1)", 0.8),
				option("ct_multiplier", "factor of c(t), positive", 4.0),
				{Key: "time_invariant", Doc: "show the field time 0 always", Default: "true with prediction: velocity, else false", Value: func(c Config) any {
					return c.Prediction == "velocity" || c.Compat == "torchebm"
				}},
				option("dispersion", "add a term that spreads the field's last hidden layer", false),
				option("dispersion_weight", "its weight", 0.5),
				compat("prediction score or noise with time_invariant: true, which is its default then and is refused otherwise"),
			}), Traits{New: Config.makeEquilibrium, Teaches: Descent}},
		{"flow_matching", "A velocity that carries noise to data.",
			"mean over coordinates of (f(xₜ, t) − uₜ)²", torchEBM + "FlowMatchingLoss; Lipman et al. 2023", slices.Concat(ofVelocity, []KindParam{labels}, path("independent"), []KindParam{
				option("negate_velocity", "learn −uₜ, which points from data to noise as an energy's gradient does", false),
			}), Traits{New: Config.makeFlowMatching, Teaches: Velocity}},
		{"energy_matching", "An energy whose gradient carries noise to data, and whose Boltzmann distribution is that of the data near them. The paper trains with lambda_cd: 0 first.",
			"mean w(t)(∇E(xₜ) + uₜ)² + max(lambda_cd·(mean E(x) − trimmed mean E(x⁻)), −cd_clamp)", torchEBM + "EnergyMatchingLoss; Balcerak et al. 2025", slices.Concat(ofEnergy, path("exact_ot"), []KindParam{
				sigma("standard deviation of noise added to xₜ, 0 or more"),
				option("flow_weight_cutoff", "time from which w falls from 1 to 0 at t = 1; 1 or more keeps it at 1", 0.8),
				option("lambda_cd", "weight of the contrastive part, 0 or more; a number or a schedule over training steps", schedules.Constant(2)),
				option("epsilon_max", "temperature of the Boltzmann distribution, 0 or more", 0.15),
				option("tau_star", "chains from noise: part of their way before the temperature rises from 0, in [0, 1)", 0.8),
				option("n_langevin_steps", "steps of a chain, at least 1", 200),
				option("langevin_dt", "step size of a chain, positive", 0.01),
				option("noise_fraction", "share of the chains that start from noise, the others from data, in [0, 1]", 0.5),
				option("cd_trim_fraction", "share of the negatives with the highest energies that is left out, in [0, 1)", 0.1),
				option("cd_clamp", "the contrastive part is at least −cd_clamp, and has no gradient there; a negative number for no bound", 0.02),
			}), Traits{New: Config.makeEnergyMatching, Units: Gradients}},
		{onlyTerms, "A loss that is wholly written in PyTorch or JAX, such as noise-contrastive estimation: its terms, and nothing else.",
			"Σ weight·term", "the user's own", []KindParam{
				{Key: "chains", Doc: "keep tempered chains, for terms that take negatives; kelvin.train sets it if one does", Default: "false"},
				{Key: "source", Doc: "a second set of rows, in the shape and the units of the data, of which terms get a random batch at every step: a safetensors file with one array, or in Python the array; a run keeps a copy", Default: "none"},
			}, Traits{New: Config.makeZero}},
	})
}

// words lists the keys that take one of a few words.
var words = []struct {
	key string
	of  []string
}{
	{"hessian_method", []string{"exact", "hutchinson"}},
	{"probe_type", []string{"rademacher", "gaussian"}},
	{"projection_type", []string{"rademacher", "gaussian", "sphere"}},
	{"weighting", []string{"none", "sigma2"}},
	{"t_sampler", []string{"uniform", "lognormal"}},
	{"prediction", []string{"velocity", "score", "noise"}},
	{"energy_type", []string{"none", "dot", "mean", "l2"}},
	{"loss_weight", []string{"none", "velocity", "likelihood"}},
	{"ct", []string{"truncated", "linear", "constant"}},
}

// Words returns the words that a key accepts; nil for keys with other values.
func Words(key string) []string {
	for _, w := range words {
		if w.key == key {
			return slices.Clone(w.of)
		}
	}
	return nil
}

// numbers lists the numeric keys with limits.
var numbers = []struct {
	key, want string
	good      func(v float64) bool
}{
	{"n_probes", "at least 1", atLeast1},
	{"n_projections", "at least 1", atLeast1},
	{"levels", "at least 2", func(v float64) bool { return v >= 2 }},
	{"sigma_min", "a positive number", positive},
	{"sigma_max", "a positive number", positive},
	{"train_eps", "a value in [0, 0.5)", func(v float64) bool { return v >= 0 && v < 0.5 }},
	{"t_p_mean", "a finite number", finite},
	{"t_p_std", "a positive number", positive},
	{"ct_threshold", "a value in (0, 1)", func(v float64) bool { return v > 0 && v < 1 }},
	{"ct_multiplier", "a positive number", positive},
	{"dispersion_weight", "0 or more", notNegative},
	{"flow_weight_cutoff", "0 or more", notNegative},
	{"epsilon_max", "0 or more", notNegative},
	{"tau_star", "a value in [0, 1)", properShare},
	{"n_langevin_steps", "at least 1", atLeast1},
	{"langevin_dt", "a positive number", positive},
	{"noise_fraction", "a value in [0, 1]", func(v float64) bool { return v >= 0 && v <= 1 }},
	{"cd_trim_fraction", "a value in [0, 1)", properShare},
	{"cd_clamp", "a finite number", finite},
	{"contrast_from", "0 or more", notNegative},
	{"contrast_weight", "a positive number", positive},
	{"work_weight", "0 or more", notNegative},
	{"work_jitter", "a share in [0, 1)", properShare},
}

func finite(v float64) bool      { return math.Abs(v) <= math.MaxFloat64 }
func atLeast1(v float64) bool    { return v >= 1 }
func positive(v float64) bool    { return v > 0 && v <= math.MaxFloat64 }
func properShare(v float64) bool { return v >= 0 && v < 1 }
func notNegative(v float64) bool { return v >= 0 && v <= math.MaxFloat64 }
