package models

import (
	"errors"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/kinds"
)

// Kind describes a kind of energy or field: a value of model.kind.
type Kind struct {
	Name    string // the value of `kind`
	Doc     string // one sentence
	Formula string // E(x), or f(x, t, y)
	Source  string // where it comes from
	Params  []KindParam
	Traits
}

// Traits are the properties that the rest of the code uses of a kind of model.
type Traits struct {
	New func(c Config, in Input) (Network, error) // makes the model from a section that has its defaults filled in
	// Dim returns the number of coordinates that the options imply, for a section with its defaults; 0, or a nil function, if they do not.
	Dim         func(c Config) int
	Field       bool // it is a field, unless the option energy makes an energy of it
	Labels      bool // it knows labels
	Untrained   bool // it has no parameters to train
	Discrete    bool // its states are bits or categories
	Sites       bool // it starts as independent coordinates with the frequencies of the data
	Conditional bool // the distribution of a site given the others is known, see [Conditional]
	File        bool // it comes from a file that was written in Python
	Noise       bool // it is a [Noisy] network
	Context     bool // it takes a context, see [Fit]

	registered bool // by [AddKind]
}

// Input describes the states and labels for which a model is made.
type Input struct {
	Dim     int // numbers of a state
	Classes int // labels that the model must know; 0 for none
	Fit
	read func(path string) ([]byte, error) // reads the files of a section
}

// KindParam describes an option of a kind.
type KindParam = kinds.Param

// Describe implements [kinds.Kind].
func (k Kind) Describe() kinds.Description {
	return kinds.Description{Name: k.Name, Doc: k.Doc, Formula: k.Formula, Source: k.Source, Params: k.Params}
}

var table kinds.Table[Kind]

func allKinds() *kinds.Table[Kind] { return table.With(builtIn) }

// Kinds describes every kind of energy and field, in the order of documentation. The caller owns the result.
func Kinds() []Kind { return allKinds().All() }

// AddKind adds a kind that a program defines, so that experiments can name it.
func AddKind(k Kind) error {
	if k.New == nil {
		return errors.New("kind: no New, want the constructor of a model")
	}
	k.Traits.registered = true
	return allKinds().Add(k)
}

// Keys of the kinds that take a context.
var (
	transformParam = KindParam{Key: "transform", Doc: "with data.context: auto finds the steps, bounds and point masses of each column of y, and the network gets y standardised, with its bounds moved into the tails; none: it gets y as it is", Default: "auto with model.bounds, else none"}
	boundsParam    = KindParam{Key: "bounds", Doc: "bounds of the states, or with data.context of y, in the units of the data, as \"0..1\" for all columns, one such entry for each, or \"rent=0..\" by name; an end may be left out", Default: "none; with data.context those that model.transform finds"}
	normaliseParam = KindParam{Key: "normalise", Doc: "with data.context: the evaluation fits log Z(x), which is then added to the energy, so that E(y | x) is about −log p(y | x)", Default: "true, but false with base: none and for classes"}
)

// Keys of the kinds that are plain energies.
var (
	periodicParam = KindParam{Key: "periodic", Doc: "coordinates whose two bounds are the same point, such as angles: their positions from 0, their names, or \"*\" for all", Default: "none"}
	blendParam    = KindParam{Key: "blend", Doc: "for a dense network on the base flat or student, with the energy E: the trained model is β·E − (1 − β)·log q, for the large mixture q and a β that held-out rows choose; on student_mixture it is β·f − log q for the network f; the training stays the same, so a finished run can change it", Default: "true with base: student or student_mixture, else false"}
	subspaceParam = KindParam{Key: "subspace", Doc: "if the rows lie in a linear subspace, as centred particles do, the model is a density within it", Default: "true for your own network, for mlp on an array and for energies of small images, unless model.base is set and has no wall"}
)

// builtIn are the kinds of this package.
func builtIn() []Kind {
	option := kinds.Option
	required := func(key, doc string) KindParam { return kinds.Open(key, doc, "") }
	// analytic are the traits of an energy without parameters.
	analytic := func(build func(c Config, dim int) (Network, error)) Traits {
		return Traits{Untrained: true, New: func(c Config, in Input) (Network, error) { return build(c, in.Dim) }}
	}
	within := func(t Traits, dim func(Config) int) Traits {
		t.Dim = dim
		return t
	}
	plane := func(Config) int { return 2 }
	ofMeans := func(c Config) int {
		if len(c.Means) == 0 {
			return 0
		}
		return len(c.Means[0])
	}
	dim := KindParam{Key: "dim", Doc: "number of coordinates", Default: "that of the data"}
	base := KindParam{Key: "base", Doc: "flat: E = f where the rows are, with a wall beyond them, and for all discrete states; student: the same, plus the energy of one Student distribution of the rows; student_mixture: or of the large mixture of them, which the network then corrects; gaussian: E = f − log q with q fitted to the data; mixture: the same with several normal distributions, their number, shapes and tails chosen with held-out rows; sites: the same for discrete states, with independent sites; none: E = f. With data.context, mixture is a mixture density network, and with auto, short trainings on both choose between it and gaussian by the validation rows", Default: "with data.context auto, or gaussian for images; on a linear path mixture for mlp on a table, flat, student or student_mixture for your own network and for mlp on an array, gaussian for other real numbers, sites for discrete states; gaussian on the path noise for a file with an energy of x alone, which then corrects that Gaussian at every level; else none; none for pairwise and rbm"}
	image := KindParam{Key: "image", Doc: "channels, height and width of a state, which holds them row by row", Default: "[1, s, s] where dim = s²"}
	activation := "one of " + strings.Join(Activations(), ", ")
	perceptron := func() []KindParam {
		return []KindParam{
			dim, base,
			option("hidden", "widths of the hidden layers", []int{64, 64}),
			option("activation", activation, "silu"),
			option("init", "first weights: torch U(±1/√in), biases too; xavier_uniform U(±√(6/(in + out))); kaiming_uniform U(±√(6/in)); normal N(0, init_std²); biases else 0", "torch"),
			option("init_std", "standard deviation of init: normal; no option of the others", 0.02),
			option("zero_last", "start the last layer at 0, so that f = 0 at first", false),
			option("spectral_norm", "divide every weight matrix by its largest singular value (Miyato et al. 2018), by 1024 steps of power iteration", false),
		}
	}
	const (
		depth   = "blocks or hidden layers"
		ratio   = "width of the hidden layer in a block, in units of the block's width"
		condDim = "width of the vector of time and label"
	)
	timeScale := option("time_scale", "multiplies the time, whose frequencies were made for values up to 1000; 1 is TorchEBM's", 1000.0)
	frequencies := option("time_frequencies", "width of the cosines and sines of the time", 256)
	classes := KindParam{Key: "num_classes", Doc: "labels, without the null label, which means none", Default: "those of the data if the loss is conditional, else 0"}
	energy := option("energy", "none: a field; dot (or mean): the energy x·f(x, 0); l2: the energy −½|f(x, 0)|²", "none")
	const torchEBM = "TorchEBM 0.8.9, "
	correction := KindParam{Key: "correction", Doc: "adds two terms to the energy that score matching does not see: a linear head that only contrastive divergence trains, and a penalty, without a gradient, on states with more extreme contrast than most of the data; it needs tempering.covariance", Default: "true for photographs, unless fewer than 2 or more than 0.55 of their axes are above the noise; else false"}
	labelInput := KindParam{Key: "num_classes", Doc: "labels that the energy takes as an input; it also learns the distribution of all rows", Default: "0"}
	const denoiserFormula = "b(x, σ) + ½ Σᵢ [(xᵢ − μᵢ(x, σ))²/(σ² + vᵢ(x, σ)) + log 2π(σ² + vᵢ(x, σ))], μ within the range of the data; with tempering.covariance a form of it that starts as the Gaussian of the data"
	return slices.Concat([]Kind{
		{"mlp", "A multilayer perceptron with one output.", "Wₙ φ(… φ(W₁x + b₁) …) + bₙ",
			torchEBM + "the MLPEnergy of its introduction", append(perceptron(), KindParam{Key: "waves", Doc: "number of sines of the state, sin(Ωx + φ) with trained Ω and φ, as additional inputs: with them a network learns edges and narrow structure, but too many overfit few rows; auto: 64 for up to three coordinates, else none", Default: "auto with base: mixture, else 0", Value: 0},
				KindParam{Key: "bound", Doc: "f = bound·tanh(output/bound), in nats: the network changes the density of its base by a factor of at most exp(2·bound); 0: no bound", Default: "5 with base: mixture, else 0"},
				KindParam{Key: "squares", Doc: "number of further outputs u of the last hidden layer, for which the energy gets the term ½‖u‖²: with it a network learns narrow, curved valleys much sooner; auto: 8, but 0 on a mixture", Default: "auto with data.context, else 0"},
				boundsParam, periodicParam, subspaceParam, blendParam, normaliseParam,
				KindParam{Key: "components", Doc: "with data.context: the components of a single mixture density network, by default 4 to 16 in each of up to 6 that are averaged; else for base: mixture: the largest number of its components; held-out rows choose among fewer; auto: 128, but fewer for more than 16 coordinates, and for many rows of fewer than 4; 0: at most 32, fitted to 2000 rows", Default: "auto"},
				KindParam{Key: "transform", Doc: "for base: mixture, and for y with data.context: auto finds the steps, bounds and point masses of each column, and chooses its transform (linear, log or normal scores) on held-out rows; none: a density of the numbers as they are", Default: "auto for a table and with a mixture density network, without loss.data_noise"},
				KindParam{Key: "categories", Doc: "for transform: auto: discrete gives each component probabilities for the values of data.categories, along a tree of their relations; continuous gives each value a normal coordinate", Default: "discrete"},
				KindParam{Key: "rules", Doc: "for transform: auto: samples keep the rules that all training rows keep, such as orders and sums of columns; an entry such as \"start <= end\" adds a rule, \"not start <= end\" removes one, and none turns the search off; []: no rules, and a fit that uses neither significant digits nor the validation rows", Default: "[auto]"},
				KindParam{Key: "trees", Doc: "for transform: auto: the largest number of boosted trees that correct the mixture; held-out rows choose among fewer, or none; auto: 200, but 0 for up to three columns", Default: "auto with model.rules, else 0"},
				KindParam{Key: "rake", Doc: "where trees are allowed: a factor for each category and range of a column gives samples the shares and quantiles of the rows", Default: "true"}), Traits{New: Config.makeMLP, Context: true}},
		{"conv", "A residual convolutional network for images, one number an image.", "head · Σ φ(h), h from a stem and residual blocks of 3×3 kernels",
			"Du and Mordatch 2019", []KindParam{
				dim, base,
				image,
				option("channels", "channels of each stage; between two stages the image is halved by 2×2 means, an odd side after padding with zeros", []int{32, 64}),
				option("blocks", "residual blocks a stage", 1),
				option("activation", activation, "silu"),
				option("spectral_norm", "divide every kernel, as a matrix [out, in·3·3], by its largest singular value", false),
				subspaceParam, blendParam,
			}, Traits{New: Config.makeConv}},
		{"experts", "A bounded field of experts that corrects a scale mixture of small images with the noise tempering.sigma_min. It is the default for photographs and fields of up to 256 numbers.",
			"bound·tanh(g/bound), g an MLP of log(1 + u²) for linear responses u of the image and of its 3×3 patches",
			"Roth and Black 2005; Wainwright and Simoncelli 2000", []KindParam{
				dim, {Key: "base", Doc: "mixture: E = f − log q with a scale mixture q, whose Gaussians share some sets of principal axes", Default: "mixture"}, image,
				{Key: "components", Doc: "the largest number of sets of axes, each with up to 8 Gaussians; held-out rows choose among fewer", Default: "16"},
				option("hidden_units", "experts of a patch", 32),
				option("hidden_dim", "experts of the whole image", 96),
				option("bound", "in nats: the network changes the density of the mixture by a factor of at most exp(2·bound); 0: no bound", 2.0),
			}, Traits{New: Config.makeExperts}},
		{"noise_mlp", "A noise-conditional MLP, for tempering.path: noise. The level σ sets a gain and a shift of every unit.", denoiserFormula,
			"Kelvin; FiLM after Perez et al. 2018", []KindParam{
				dim, {Key: "hidden", Doc: "widths of the hidden layers; a layer as wide as the one before is residual", Default: "three of 256; down to 64 for few rows", Value: []int{256, 256, 256}},
				correction, labelInput,
			}, Traits{New: Config.makeNoiseMLP, Labels: true, Noise: true}},
		{"unet", "A noise-conditional U-Net for images, for tempering.path: noise, with an MLP over all pixels of its last stage.", denoiserFormula,
			"Ronneberger et al. 2015; FiLM after Perez et al. 2018", []KindParam{
				dim, image,
				option("patch_size", "side of the square patches whose pixels become channels; the network pads images of other sizes", 2),
				{Key: "channels", Doc: "channels of each stage; between two stages the image is halved by 2×2 means", Default: "16, 32, 64, 64, … until a side is at most 8; twice as many for colour. For photographs 32, 32, 64, … until it is at most 4", Value: []int{16, 32}},
				option("blocks", "residual convolutions of each stage on the way up", 1),
				{Key: "hidden", Doc: "widths of the layers of the MLP", Default: "two of 256; of 128 for photographs of up to 256 numbers", Value: []int{256, 256}},
				{Key: "layer_norm", Doc: "each residual convolution normalises the channels of its input, pixel by pixel", Default: "false"},
				{Key: "num_heads", Doc: "heads of the self-attention in the last stage and in those of at most 256 pixels; 0 for none", Default: "0"},
				{Key: "dropout", Doc: "probability that score matching drops a channel of a residual convolution, in [0, 1); chains use all", Default: "0"},
				correction, labelInput,
			}, Traits{New: Config.makeUNet, Labels: true, Noise: true}},
		{"mixture", "Round Gaussians of a fixed width whose means and masses are trained: two parameters show how a sampler treats separate modes.",
			"−log Σₖ exp(aₖ − ½‖x − mₖ‖²/std²), the last a at 0", "Kelvin", []KindParam{
				dim, required("means", "first values of the centres m, one list of coordinates each"),
				{Key: "logits", Doc: "first values of the logits a, one for each of means but the last", Default: "all 0: equal masses"},
				option("std", "standard deviation of every Gaussian, not trained", 1.0),
			}, within(Traits{New: func(c Config, _ Input) (Network, error) { return networkOr(newMixture(c.Means, c.Logits, *c.Std)) }}, ofMeans)},
		{"transformer", "A transformer for images (DiT): a field of state, time and label.", "head(blocks(patches(x), T(t) + Y(y)))",
			torchEBM + "ConditionalTransformer2D and DiT; Peebles and Xie 2023", []KindParam{
				dim, base, image,
				{Key: "preset", Doc: "sizes of the paper, for the keys that are left out: one of " + strings.Join(Presets(), ", "), Default: "none"},
				option("patch_size", "side of the square patches that become tokens", 2),
				option("embed_dim", "width of a token; with pos_embed: sincos a multiple of 4", 64),
				option("depth", depth, 3),
				option("num_heads", "heads of the attention, a divisor of embed_dim", 4),
				option("mlp_ratio", ratio, 4.0),
				{Key: "cond_dim", Doc: condDim, Default: "embed_dim"},
				{Key: "head_dim", Doc: "width of a token before the head", Default: "embed_dim"},
				option("head_depth", "further blocks of that width", 0),
				{Key: "head_num_heads", Doc: "heads of those blocks", Default: "num_heads"},
				option("pos_embed", "how tokens know their place, one of "+strings.Join(posEmbeds(), ", "), "sincos"),
				timeScale, frequencies, classes, energy, subspaceParam, blendParam,
			}, Traits{New: Config.makeTransformer, Field: true, Labels: true}},
		{"time_mlp", "A perceptron that time and label steer: a field.", "head(blocks(x, T(t) + Y(y))), or a perceptron on [x, T(t) + Y(y)]",
			torchEBM + "TimeConditionedMLP", []KindParam{
				dim, base,
				option("conditioning", "how time and label enter: adaln_zero, by blocks that they modulate and that start as the identity; concat, as further inputs next to the state", "adaln_zero"),
				option("hidden_dim", "width of the hidden layers", 128),
				option("depth", depth, 3),
				option("mlp_ratio", ratio+"; no option of conditioning: concat", 4.0),
				{Key: "activation", Doc: activation, Default: "gelu for adaln_zero, silu for concat"},
				{Key: "cond_dim", Doc: condDim + "; 0 with conditioning: concat ignores the time", Default: "hidden_dim"},
				timeScale, frequencies, classes, energy, transformParam, boundsParam,
			}, Traits{New: Config.makeTimeMLP, Field: true, Labels: true, Context: true}},
		{"field_mlp", "A multilayer perceptron on state and time: a field.", "Wₙ φ(… φ(W₁[x, t] + b₁) …) + bₙ",
			"Kelvin", append(perceptron(), energy, transformParam, boundsParam), Traits{New: Config.makeFieldMLP, Field: true, Context: true}},
		{"onnx", "An energy, or a field, that was written in PyTorch and exported to one file.", "that of the file",
			"kelvin_model.export", fromFile(dim, base, classes), Traits{New: Config.makeFromFile, File: true, Context: true}},
		{"jax", "An energy f(params, x), or a field, that was written in JAX and exported to one file, and its first weights in another.", "that of the file",
			"kelvin_model.export_jax", fromFile(dim, base, classes, required("params", "the first weights, a safetensors file under the names of jax.tree_util.keystr")), Traits{New: Config.makeFromFile, File: true, Context: true}},
		{"gaussian", "A Gaussian with any covariance.", "½ (x − mean)ᵀ cov⁻¹ (x − mean)", torchEBM + "GaussianModel", []KindParam{
			dim, required("mean", "mean, one number a coordinate"), required("cov", "covariance, symmetric and positive definite"),
		}, within(analytic(func(c Config, _ int) (Network, error) { return networkOr(NewGaussianEnergy(c.Mean, c.Cov)) }), func(c Config) int { return len(c.Mean) })},
		{"double_well", "Two equal wells a coordinate, with a barrier h·b⁴.", "h Σ (xᵢ² − b²)²", torchEBM + "DoubleWellModel", []KindParam{
			dim, option("h", "steepness, positive (TorchEBM's barrier_height)", 2.0), option("b", "place of the wells, ±b", 1.0),
		}, analytic(func(c Config, dim int) (Network, error) { return networkOr(NewDoubleWell(dim, *c.H, *c.B)) })},
		{"double_well_tilted", "Two wells of unequal depth a coordinate: a test of tempering.", "Σ a(xᵢ² − 1)² + c·xᵢ", "Kelvin", []KindParam{
			dim, option("a", "height of the barrier, positive", 10.0), option("c", "tilt", 0.5),
		}, analytic(func(c Config, dim int) (Network, error) { return networkOr(NewTiltedDoubleWell(dim, *c.A, *c.C)) })},
		{"harmonic", "A round Gaussian with variance 1/k.", "½ k Σ xᵢ²", torchEBM + "HarmonicModel", []KindParam{
			dim, option("k", "stiffness, positive", 1.0),
		}, analytic(func(c Config, dim int) (Network, error) { return networkOr(NewHarmonic(dim, *c.K)) })},
		{"rosenbrock", "A narrow curved valley, in at least two dimensions.", "Σ b(xᵢ₊₁ − xᵢ²)² + (a − xᵢ)²", torchEBM + "RosenbrockModel", []KindParam{
			dim, option("a", "place of the minimum", 1.0), option("b", "steepness of the valley, positive", 100.0),
		}, analytic(func(c Config, dim int) (Network, error) { return networkOr(NewRosenbrock(dim, *c.A, *c.B)) })},
		{"ackley", "A funnel with ripples; bounded, so it has no normaliser.", "−a exp(−b √mean(xᵢ²)) − exp(mean cos(c·xᵢ)) + a + e",
			torchEBM + "AckleyModel, with gradient 0 at the origin", []KindParam{
				dim, option("a", "depth of the funnel, positive", 20.0), option("b", "its steepness, positive", 0.2),
				{Key: "c", Doc: "frequency of the ripples", Default: "2π", Value: 2 * math.Pi},
			}, analytic(func(c Config, dim int) (Network, error) { return networkOr(NewAckley(dim, *c.A, *c.B, *c.C)) })},
		{"rastrigin", "A bowl with a local minimum near every point of the integer grid.", "a·dim + Σ xᵢ² − a cos(2π xᵢ)", torchEBM + "RastriginModel", []KindParam{
			dim, option("a", "height of the ripples, 0 or more", 10.0),
		}, analytic(func(c Config, dim int) (Network, error) { return networkOr(NewRastrigin(dim, *c.A)) })},
		{"himmelblau", "Four equal minima in the plane.", "(x₁² + x₂ − 11)² + (x₁ + x₂² − 7)²", torchEBM + "HimmelblauModel", []KindParam{dim}, within(analytic(func(_ Config, dim int) (Network, error) { return networkOr(newHimmelblau(dim)) }), plane)},
		{"booth", "A tilted Gaussian in the plane.", "(x₁ + 2x₂ − 7)² + (2x₁ + x₂ − 5)²", torchEBM + "BoothModel", []KindParam{dim}, within(analytic(func(_ Config, dim int) (Network, error) { return networkOr(newBooth(dim)) }), plane)},
		{"styblinski_tang", "Two wells a coordinate, one 28 units deeper.", "½ Σ xᵢ⁴ − 16xᵢ² + 5xᵢ", torchEBM + "StyblinskiTangModel", []KindParam{dim}, analytic(func(_ Config, dim int) (Network, error) { return networkOr(newStyblinskiTang(dim)) })},
		{"gaussian_mixture", "A normalised mixture of round Gaussians: log Z = 0 and every mode's mass is known.", "−log Σₖ wₖ N(x; meansₖ, stdsₖ² I)", "Kelvin", []KindParam{
			dim, required("means", "centres, one list of coordinates each"),
			{Key: "weights", Doc: "masses, positive; need not sum to 1", Default: "all equal"},
			option("stds", "standard deviations, one each or one for all", []float64{1}),
		}, within(analytic(func(c Config, _ int) (Network, error) {
			return networkOr(NewGaussianMixture(c.Weights, c.Means, c.Stds))
		}), ofMeans)},
		{kindInteraction, "An analytic energy whose states push each other apart: no accept/reject, no swaps.", "V(xᵢ) − ½ s/σ² Σⱼ ‖xᵢ − xⱼ‖²",
			torchEBM + "InteractionModel", []KindParam{
				dim, required("of", "V, the name of an analytic energy; its options go into the same section"),
				required("sigma_w", "width σ of the interaction, positive"), option("strength", "strength s; below 0 the states attract each other", 1.0),
			}, within(Traits{Untrained: true, New: Config.makeInteraction}, func(c Config) int { return c.inner().ownDim() })},
	}, discreteKindTable(dim, base))
}

// AnalyticKinds returns the names of the kinds without parameters to train.
func AnalyticKinds() []string { return allKinds().Names(func(k Kind) bool { return k.Untrained }) }

// traits returns the traits of the section's kind; empty for an unknown name.
func (c Config) traits() Traits {
	kind, _ := allKinds().Find(c.Kind)
	return kind.Traits
}

// Untrained returns an error if the kind has no parameters, so that it cannot be trained.
func (c Config) Untrained() error {
	if !c.traits().Untrained {
		return nil
	}
	network := "mlp"
	if c.traits().Discrete {
		network = "pairwise"
	}
	return advice.Keyf("kind", "%s has no parameters to train, want a network such as %s; `coordinator sample --energy %s` draws from it", c.Kind, network, c.Kind)
}
