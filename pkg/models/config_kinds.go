package models

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/kinds"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Fit has the distribution of single coordinates in the data. Some models start from it.
type Fit struct {
	Sites    *Sites    // for discrete states, smoothed; nil for real numbers
	Gaussian *Gaussian // for real numbers, with the widths of the data; nil for discrete states
	// Mixture defines the coordinates in which the model receives states, see [Whitened]; nil for the coordinates of the data.
	Mixture *NormalMixture
	// Fixed has the result of [Fitted] for other data, if the model will get parameters that were trained on them; nil to use these data.
	Fixed []float64
	// Noise has the levels of a [Noisy] network; nil unless the rungs are noise levels.
	Noise *NoiseLevels
	// Covariance is that of the data under tempering.covariance; else nil. Package evaluation fits it.
	Covariance *spectral.Covariance
	// Context is the number of values in the context of a row; 0 for none. With a context, the model is a [Contextual] one.
	Context int
}

// width returns the numbers per site: one for each value of a category, otherwise one.
func (f Fit) width() int {
	if f.Sites == nil {
		return 1
	}
	return f.Sites.Space.Width()
}

// Fitted is a model with numbers that depend on its data and are not parameters. With other numbers, the same parameters give another
// distribution.
type Fitted interface {
	// Fitted returns these numbers: μ of a centred [RBM], the deviations of a [gaussianRBM]; nil for none. In a graph they can be inputs
	// after the weights instead of constants.
	Fitted() []float64
}

// DiscreteKinds returns the kinds of energies that only have discrete states. Networks accept discrete states too, as rows of 0 and 1.
func DiscreteKinds() []string { return allKinds().Names(func(k Kind) bool { return k.Discrete }) }

// HasSites reports whether the model starts as independent coordinates, with the frequencies or the widths of the data.
func (c Config) HasSites() bool { return c.traits().Sites }

// Conditional reports whether the model knows the distribution of a site given the others, see the interface of that name.
func (c Config) Conditional() bool { return c.traits().Conditional && c.HiddenKind != "gaussian" }

// criticalCoupling is where an infinite Ising lattice begins to order, ½ log(1 + √2) (Onsager 1944).
var criticalCoupling = math.Log(1+math.Sqrt2) / 2

// discreteKindTable describes the energies of bits and categories.
func discreteKindTable(dim, base KindParam) []Kind {
	option := kinds.Option
	return []Kind{
		{"pairwise", "Fields and couplings of discrete states: an Ising model or Boltzmann machine of bits, a Potts model of categories.",
			"−b·x − Σᵢ<ⱼ xᵢᵀJᵢⱼxⱼ", "Ackley, Hinton and Sejnowski 1985; Weigt et al. 2009", []KindParam{dim, base}, Traits{New: Config.makePairwise, Discrete: true, Sites: true, Conditional: true}},
		{"rbm", "A restricted Boltzmann machine, its hidden units summed out. Its states are discrete, or real numbers with hidden bits.",
			"−b·v − Σⱼ log(1 + exp(cⱼ + v·Wⱼ)); hidden_kind gaussian: −b·v − ½Σⱼ(cⱼ + v·Wⱼ)²; real v: Σ(vᵢ−bᵢ)²/2sᵢ² − Σⱼ log(1 + exp(cⱼ + Σᵢ vᵢWᵢⱼ/sᵢ²))",
			"Smolensky 1986; Hinton 2002", []KindParam{
				dim, base,
				{Key: "hidden_units", Doc: "number of hidden units"},
				{Key: "init_std", Doc: "of discrete states: standard deviation of the first weights, 0.01 if it is left out; 0.1 keeps the hidden units from all learning one dominant direction of the data"},
				option("hidden_kind", "binary or gaussian, of discrete states", "binary"),
				option("centre", "write W into the energy through (v − μ)(h − ½), μ the means of the data: the same machines, learnt faster on large images", true),
			}, Traits{New: Config.makeRBM, Sites: true, Conditional: true}},
		{"ising_lattice", "Spins on a square lattice with joined sides, whose normaliser is known.", "−k Σ sᵢsⱼ over neighbours, s = 2x − 1", "Kaufman 1949", []KindParam{
			dim, option("side", "spins a side, at least 2", 16), option("k", "coupling; the default is where an infinite lattice begins to order", criticalCoupling),
		}, Traits{Untrained: true, Discrete: true, Conditional: true, Dim: func(c Config) int { return *c.Side * *c.Side },
			New: func(c Config, _ Input) (Network, error) { return networkOr(NewIsingLattice(*c.Side, *c.K)) }}},
		{"potts_ring", "A ring of categories that tend to agree with their neighbours, with a known distribution.", "−k Σ [xᵢ = xᵢ₊₁] − Σ fields[xᵢ]", "Potts 1952", []KindParam{
			dim, option("sites", "sites of the ring", 6), option("k", "coupling", 1.0), option("fields", "one for each value, at least 2", []float64{0.3, 0, -0.2}),
		}, Traits{Untrained: true, Discrete: true, Conditional: true, Dim: func(c Config) int { return *c.Sites * len(c.Fields) },
			New: func(c Config, _ Input) (Network, error) { return networkOr(NewPottsRing(*c.Sites, *c.K, c.Fields)) }}},
	}
}

// fitted returns the input with a distribution of single coordinates; without data, uniform bits.
func (in Input) fitted() Input {
	if in.Sites == nil && in.Gaussian == nil {
		q := UniformSites(states.Space{Sites: in.Dim, Values: 2})
		in.Sites = &q
	}
	return in
}

func (c Config) makePairwise(in Input) (Network, error) {
	if in = in.fitted(); in.Sites == nil {
		return nil, fmt.Errorf("kind: pairwise has discrete states, use data.states: binary or categorical")
	}
	return networkOr(NewPairwise(*in.Sites))
}

func (c Config) makeRBM(in Input) (Network, error) {
	fit := in.fitted().Fit
	var f faults
	hidden := 0
	if c.HiddenUnits == nil {
		f.add("hidden_units", "missing, want the number of hidden units")
	} else {
		hidden = *c.HiddenUnits
	}
	if c.HiddenKind != "binary" && c.HiddenKind != "gaussian" {
		f.add("hidden_kind", "%q, want binary or gaussian", c.HiddenKind)
	}
	if c.InitStd != nil {
		f.positive("init_std", *c.InitStd)
		if fit.Sites == nil {
			f.add("init_std", "is for discrete states, leave it out")
		}
	}
	if c.HiddenKind == "gaussian" && fit.Sites == nil {
		f.add("hidden_kind", "gaussian with real states is a Gaussian, want binary")
	}
	if err := f.err(); err != nil {
		return nil, err
	}
	if fit.Sites == nil {
		q := *fit.Gaussian
		if fit.Fixed != nil {
			q.Std = fit.Fixed
		}
		return networkOr(newGaussianRBM(q, hidden))
	}
	bits, err := NewRBM(*fit.Sites, hidden, *c.Centre)
	if err != nil {
		return nil, err
	}
	if c.InitStd != nil {
		bits.spread = *c.InitStd
	}
	if *c.Centre && fit.Fixed != nil {
		if len(fit.Fixed) != bits.Dim() {
			return nil, fmt.Errorf("centre: means of %d numbers, want %d", len(fit.Fixed), bits.Dim())
		}
		bits.centre = fit.Fixed
	}
	if c.HiddenKind == "gaussian" {
		return &Hopfield{bits}, nil
	}
	return bits, nil
}

// IsField reports whether the section names a field or an opaque network, not an energy.
func (c Config) IsField() bool {
	return c.traits().Field && (c.Energy == "" || c.Energy == "none") || c.FromFile() && (c.Energy == "none" || c.Opaque)
}

// makeField checks the options that all fields share and builds the field, or the energy that the option `energy` computes from it.
func (c Config) makeField(in Input, build func(dim, classes int) (Field, error)) (Network, error) {
	classes := in.Classes
	var f faults
	if c.Energy != "none" && !slices.Contains(FieldEnergies(), c.Energy) {
		f.add("energy", "%q, want one of none, %s", c.Energy, strings.Join(FieldEnergies(), ", "))
	}
	if c.Preset != "" && preset(c.Preset) == nil {
		f.add("preset", "%q, want one of %s", c.Preset, strings.Join(Presets(), ", "))
	}
	switch {
	case classes > 0 && !c.IsField():
		f.add("energy", "%s knows no labels, want none for a loss with labels", c.Energy)
	case c.NumClasses != nil && classes > 0 && *c.NumClasses < classes:
		f.add("num_classes", "%d, want at least the %d of the data", *c.NumClasses, classes)
	case c.NumClasses != nil:
		classes = *c.NumClasses
	}
	field, err := build(in.Dim, classes)
	if err != nil {
		f = append(f, err)
	}
	if err := f.err(); err != nil {
		return nil, err
	}
	if c.IsField() {
		return field, nil
	}
	return networkOr(NewEqMEnergy(field, c.Energy))
}

// or returns the value of a key, or a default if it was left out.
func or(v *int, value int) int {
	if v == nil {
		return value
	}
	return *v
}

func (c Config) makeTransformer(in Input) (Network, error) {
	return c.makeField(in, func(dim, classes int) (Field, error) {
		var zeros faults
		for _, key := range []string{"cond_dim", "head_dim", "head_num_heads"} { // 0 would mean the value of another key
			if v := kinds.Field(&c, key); !v.IsNil() && v.Elem().Int() == 0 {
				zeros.add(key, "0, want at least 1")
			}
		}
		image, err := imageOf(c.Image, dim)
		if err != nil {
			return nil, errors.Join(zeros.err(), err)
		}
		field, err := fieldOr(NewDiT(TransformerConfig{
			InChannels: image[0], Size: [2]int{image[1], image[2]}, PatchSize: *c.PatchSize,
			EmbedDim: *c.EmbedDim, Depth: *c.Depth, NumHeads: *c.NumHeads, MLPRatio: *c.MLPRatio, CondDim: or(c.CondDim, *c.EmbedDim),
			HeadDim: or(c.HeadDim, *c.EmbedDim), HeadDepth: c.HeadDepth, HeadNumHeads: or(c.HeadNumHeads, *c.NumHeads), PosEmbed: c.PosEmbed,
			NumClasses: classes, Frequencies: *c.TimeFrequencies, TimeScale: *c.TimeScale,
		}))
		return field, errors.Join(zeros.err(), err)
	})
}

func (c Config) makeTimeMLP(in Input) (Network, error) {
	return c.makeField(in, func(dim, classes int) (Field, error) {
		config := TimeMLPConfig{
			HiddenDim: *c.HiddenDim, Depth: *c.Depth, Conditioning: c.Conditioning, Activation: c.Activation, CondDim: or(c.CondDim, *c.HiddenDim),
			NumClasses: classes, Frequencies: *c.TimeFrequencies, TimeScale: *c.TimeScale,
		}
		if c.MLPRatio != nil {
			config.MLPRatio = *c.MLPRatio
		}
		if in.Context > 0 {
			return newContextTimeMLP(dim, in.Context, config)
		}
		return fieldOr(NewTimeConditionedMLP(dim, config))
	})
}

func (c Config) makeFieldMLP(in Input) (Network, error) {
	return c.makeField(in, func(dim, classes int) (Field, error) {
		if classes > 0 {
			return nil, c.noLabels()
		}
		if in.Context > 0 {
			return newContextFieldMLP(dim, in.Context, c.mlpConfig())
		}
		return fieldOr(NewFieldMLP(dim, c.mlpConfig()))
	})
}

// noLabels returns an error if labels are requested from a kind without them. Kinds for the path noise are no way out for other losses.
func (c Config) noLabels() error {
	return fmt.Errorf("kind: %s knows no labels, want one of %s", c.Kind, strings.Join(allKinds().Names(func(k Kind) bool { return k.Labels && !k.Noise }), ", "))
}

func fieldOr[F Field](f F, err error) (Field, error) {
	if err != nil {
		return nil, err
	}
	return f, nil
}

func (c Config) mlpConfig() MLPConfig {
	config := MLPConfig{Hidden: c.Hidden, Activation: c.Activation, Init: c.Init, ZeroLast: *c.ZeroLast, SpectralNorm: *c.SpectralNorm}
	if c.InitStd != nil {
		config.InitStd = *c.InitStd
	}
	return config
}

// ownEnergy is the value of `energy` for a file that computes the energy itself.
const ownEnergy = "own"

// FromFile reports whether the model is in a file that was written in Python.
func (c Config) FromFile() bool { return c.traits().File }

// fromFile returns the options of these kinds.
func fromFile(dim, base, classes KindParam, more ...KindParam) []KindParam {
	return append([]KindParam{
		dim, base,
		{Key: "path", Doc: "the file, from the folder of the experiment; a run keeps a copy"},
	}, append(more,
		KindParam{Key: "frozen", Doc: "parameters that keep their values from the file, by name; encoder.* means all that begin with encoder. A file from another exporter than Kelvin's needs this key, with [] for none", Default: "none"},
		KindParam{Key: "opaque", Doc: "the network is neither an energy nor a field: only the weights of the file are used, by the terms of loss.kind: custom. kelvin.train finds this out", Default: "false"},
		KindParam{Key: "generator", Doc: "with opaque, the file of the function that draws the samples, or in Python that function. It gets standard normal noise in the shape of the rows, or rows of loss.source", Default: "none"},
		classes, transformParam, boundsParam, periodicParam, subspaceParam, blendParam, normaliseParam,
		KindParam{Key: "energy", Doc: "own: the file gives the energy; none: it gives a field; dot (or mean), l2: a field f, from which the energy x·f(x, 0) or −½|f(x, 0)|² is computed", Default: "none if the loss learns a field, else own"},
	)...)
}

// checkFile reports faults in the section of a model from a file, before the file is read.
func (c Config) checkFile() error {
	var f faults
	if c.Path == "" {
		f.add("path", "missing, use the file of the model")
	}
	if c.Kind == "jax" && c.Params == "" {
		f.add("params", "missing, want the safetensors file of the first weights")
	}
	if known := append([]string{ownEnergy, "none"}, FieldEnergies()...); c.Energy != "" && !slices.Contains(known, c.Energy) {
		f.add("energy", "%q, want one of %s", c.Energy, strings.Join(known, ", "))
	} else if c.Opaque && c.Energy != "" && c.Energy != "none" {
		f.add("energy", "%s, and an opaque network has none: leave out energy, or opaque and generator", c.Energy)
	}
	if c.Generator != "" && !c.Opaque {
		f.add("generator", "needs opaque: true, since energies and fields have their samplers: set that, or leave it out")
	}
	return f.err()
}

// Files returns the files that the section names, by their keys.
func (c *Config) Files() map[string]*string {
	out := map[string]*string{}
	if c.FromFile() && c.Path != "" {
		out["path"] = &c.Path
	}
	if c.FromFile() && c.Params != "" {
		out["params"] = &c.Params
	}
	if c.FromFile() && c.Generator != "" {
		out["generator"] = &c.Generator
	}
	return out
}

// fromPython makes the network of a file that has been read.
func (c Config) fromPython(m *imported.Model, in Input) (Network, error) {
	if in.Context == 0 {
		return FromPython(m, in.Dim, or(c.NumClasses, in.Classes))
	}
	n, err := contextFromPython(m, in.Dim, in.Context, in.Classes)
	return Contextual(n), err
}

func (c Config) makeFromFile(in Input) (Network, error) {
	content, err := in.read(c.Path)
	if err != nil {
		return nil, fmt.Errorf("path: %w", err)
	}
	inFile := func(err error) error { return fmt.Errorf("path: %s: %w", c.Path, err) }
	var m *imported.Model
	if c.Kind == "jax" {
		var first []imported.Array
		weights, err := in.read(c.Params)
		if err == nil {
			first, err = imported.ReadWeights(weights)
		}
		if err != nil {
			return nil, fmt.Errorf("params: %s: %w", c.Params, err)
		}
		if m, err = imported.ReadStableHLO(content, first); err != nil {
			return nil, inFile(err)
		}
	} else {
		m, err = imported.ReadONNX(content)
	}
	if err != nil {
		return nil, inFile(err)
	}
	if err := m.Freeze(c.Frozen); err != nil {
		return nil, fmt.Errorf("frozen: %w", err)
	}
	if c.Opaque {
		return newOpaqueNetwork(m, in.Dim, or(c.NumClasses, in.Classes)), nil
	}
	if m.Categories() && (in.Sites == nil || in.Sites.Space.Binary()) {
		return nil, inFile(errors.New("it takes whole numbers, which are categories here: use data.states: categorical, or a model of floating-point numbers"))
	}
	n, err := c.fromPython(m, in)
	if err != nil {
		return nil, inFile(err)
	}
	field, isField := n.(Field)
	noisy, isNoisy := n.(NoiseConditional)
	energy, isEnergy := n.(Energy)
	switch {
	case isNoisy && in.Noise != nil && c.Base == "gaussian":
		return nil, errors.New("base: gaussian under tempering.path: noise, want none: the file's E(x, sigma) must confine the states itself")
	case isEnergy && in.Noise != nil && c.Base == "gaussian":
		return networkOr(in.AroundGaussian(energy))
	case isEnergy && in.Noise != nil:
		return nil, inFile(errors.New("it is an energy of x alone, which corrects the Gaussian of the data on the path noise: use model.base: gaussian, or export an E(x, sigma)"))
	case isNoisy && in.Noise != nil:
		return in.Noisy(noisy), nil
	case isNoisy:
		return nil, inFile(errors.New("it is an energy of a state and a noise level: use tempering.path: noise, or export a function of x alone"))
	case in.Noise != nil:
		return nil, inFile(advice.Keyf("tempering.path", "noise needs an energy, of x alone or with sigma [batch] as its second input: export one, or use another path"))
	case isField && c.IsField():
		return field, nil
	case c.IsField():
		return nil, inFile(errors.New("it gives one number for each state, an energy, but a field is needed: use model.energy: own with a loss that learns energies, else another model.kind, such as field_mlp"))
	case slices.Contains(FieldEnergies(), c.Energy):
		if !isField {
			return nil, fmt.Errorf("energy: %s, and %s gives an energy already: want own", c.Energy, c.Path)
		}
		return networkOr(NewEqMEnergy(field, c.Energy))
	case isField:
		return nil, inFile(errors.New("it gives as many numbers as a state has, a field, but an energy is needed: use a loss that learns fields, model.energy: none with loss.kind: custom, or model.energy: dot"))
	}
	return n, nil
}
