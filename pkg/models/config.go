package models

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/kinds"
)

// Config is the `model` section of an experiment: a network or an analytic energy. [Kinds] lists the keys that each kind reads; setting any
// other key is an error. A key that is left out has the kind's default.
type Config struct {
	Kind string `yaml:"kind"`          // mlp, conv, a field, or the name of an analytic energy
	Dim  int    `yaml:"dim,omitempty"` // coordinates of a state; by default as many as the data have
	// Base is gaussian or mixture for E = f − log q with q fitted to the data, or none for E = f; "" uses the experiment's default. Build
	// only makes f; see WithBase.
	Base string `yaml:"base,omitempty"`

	Hidden       []int    `yaml:"hidden,flow,omitempty"`                     // mlp: widths of the hidden layers
	Activation   string   `yaml:"activation,omitempty"`                      // mlp: see Activations
	Init         string   `yaml:"init,omitempty"`                            // mlp: see Inits
	InitStd      *float64 `yaml:"init_std,omitempty"`                        // mlp with init: normal, rbm
	ZeroLast     *bool    `yaml:"zero_last,omitempty"`                       // mlp: the last layer starts at 0
	SpectralNorm *bool    `yaml:"spectral_norm,omitempty"`                   // mlp: weights divided by their largest singular value
	Waves        *int     `yaml:"waves,omitempty"`                           // mlp: sines of the state as additional inputs; -1 for auto
	Bound        *float64 `yaml:"bound,omitempty"`                           // mlp, experts: |f| stays below it; 0 for no bound
	Squares      *int     `yaml:"squares,omitempty"`                         // mlp: further outputs whose squares are added to the energy
	Components   *int     `yaml:"components,omitempty"`                      // mlp with base: mixture, experts: its largest number of components
	Transform    string   `yaml:"transform,omitempty"`                       // mlp with base: mixture, or with a context: auto or none, for the columns
	Bounds       []string `yaml:"bounds,flow,omitempty" json:",omitempty"`   // low..high of the coordinates, or with a context of the columns of y
	Periodic     []string `yaml:"periodic,flow,omitempty" json:",omitempty"` // coordinates whose two bounds are the same point: positions from 0, names, or * for all
	Subspace     *bool    `yaml:"subspace,omitempty" json:",omitempty"`      // rows in a linear subspace are modelled within it
	Blend        bool     `yaml:"blend,omitempty" json:",omitempty"`         // on the flat base: the model is the blend of the network and its mixture
	Normalise    *bool    `yaml:"normalise,omitempty" json:",omitempty"`     // with a context: a fitted log Z(x) is added to the energy
	Categories   string   `yaml:"categories,omitempty"`                      // mlp with transform: auto: discrete or continuous
	Rules        []string `yaml:"rules,flow,omitempty"`                      // mlp with transform: auto: auto or none, rules that rows keep, and "not RULE"
	Trees        *int     `yaml:"trees,omitempty"`                           // mlp with transform: auto: the largest number of boosted trees that correct the mixture; -1 for auto
	Rake         *bool    `yaml:"rake,omitempty" json:",omitempty"`          // with trees: further ones give each column the marginal distribution of the rows

	Image    []int `yaml:"image,flow,omitempty"`    // conv: channels, height and width of a state
	Channels []int `yaml:"channels,flow,omitempty"` // conv: channels of each stage
	Blocks   int   `yaml:"blocks,omitempty"`        // conv: residual blocks a stage

	LayerNorm bool    `yaml:"layer_norm,omitempty"` // unet: its blocks normalise their input
	Dropout   float64 `yaml:"dropout,omitempty"`    // unet: probability that a training step drops a channel of a block

	Correction *bool `yaml:"correction,omitempty"` // noise_mlp, unet: a head for contrastive divergence and a penalty on the tails; nil for false

	Means  [][]float64 `yaml:"means,flow,omitempty"`  // mixture, gaussian_mixture
	Logits []float64   `yaml:"logits,flow,omitempty"` // mixture
	Std    *float64    `yaml:"std,omitempty"`         // mixture

	Preset          string   `yaml:"preset,omitempty"`           // transformer: see Presets
	PatchSize       *int     `yaml:"patch_size,omitempty"`       // transformer: side of a patch
	EmbedDim        *int     `yaml:"embed_dim,omitempty"`        // transformer: width of a token
	HiddenDim       *int     `yaml:"hidden_dim,omitempty"`       // time_mlp, experts: width of the hidden layers
	Depth           *int     `yaml:"depth,omitempty"`            // transformer, time_mlp: blocks
	NumHeads        *int     `yaml:"num_heads,omitempty"`        // transformer: heads of the attention
	MLPRatio        *float64 `yaml:"mlp_ratio,omitempty"`        // transformer, time_mlp: width of a block's hidden layer
	CondDim         *int     `yaml:"cond_dim,omitempty"`         // transformer, time_mlp: width of the vector of time and label
	HeadDim         *int     `yaml:"head_dim,omitempty"`         // transformer: width before the head
	HeadDepth       int      `yaml:"head_depth,omitempty"`       // transformer: blocks before the head
	HeadNumHeads    *int     `yaml:"head_num_heads,omitempty"`   // transformer: their heads
	PosEmbed        string   `yaml:"pos_embed,omitempty"`        // transformer: see posEmbeds
	Conditioning    string   `yaml:"conditioning,omitempty"`     // time_mlp: see Conditionings
	TimeScale       *float64 `yaml:"time_scale,omitempty"`       // transformer, time_mlp: multiplies the time
	TimeFrequencies *int     `yaml:"time_frequencies,omitempty"` // transformer, time_mlp: width of its cosines and sines
	NumClasses      *int     `yaml:"num_classes,omitempty"`      // transformer, time_mlp: labels
	Energy          string   `yaml:"energy,omitempty"`           // fields: none, or one of FieldEnergies

	Path   string   `yaml:"path,omitempty"`        // onnx: the file of the model
	Params string   `yaml:"params,omitempty"`      // jax: the file of the first weights
	Frozen []string `yaml:"frozen,flow,omitempty"` // onnx: parameters that are not trained

	Opaque    bool   `yaml:"opaque,omitempty"`    // onnx, jax: only the weights of the file are used
	Generator string `yaml:"generator,omitempty"` // with Opaque: the file of a function from noise to rows

	Of       string   `yaml:"of,omitempty"`       // interaction: the kind of the energy; its own options are in this section too
	SigmaW   *float64 `yaml:"sigma_w,omitempty"`  // interaction
	Strength *float64 `yaml:"strength,omitempty"` // interaction

	HiddenUnits *int      `yaml:"hidden_units,omitempty"` // rbm, experts
	HiddenKind  string    `yaml:"hidden_kind,omitempty"`  // rbm: binary or gaussian
	Centre      *bool     `yaml:"centre,omitempty"`       // rbm
	Side        *int      `yaml:"side,omitempty"`         // ising_lattice
	Sites       *int      `yaml:"sites,omitempty"`        // potts_ring
	Fields      []float64 `yaml:"fields,flow,omitempty"`  // potts_ring

	H *float64 `yaml:"h,omitempty"` // analytic energies: see their formulas
	K *float64 `yaml:"k,omitempty"`
	A *float64 `yaml:"a,omitempty"`
	B *float64 `yaml:"b,omitempty"`
	C *float64 `yaml:"c,omitempty"`

	Mean    []float64   `yaml:"mean,flow,omitempty"`    // gaussian
	Cov     [][]float64 `yaml:"cov,flow,omitempty"`     // gaussian
	Weights []float64   `yaml:"weights,flow,omitempty"` // gaussian_mixture
	Stds    []float64   `yaml:"stds,flow,omitempty"`    // gaussian_mixture
}

// Bases are the names that Config.Base knows.
func Bases() []string {
	return []string{"none", "gaussian", "mixture", "sites", "auto", "flat", "student", "student_mixture"}
}

// HasWall reports whether one of [Bases] confines real states by a wall around the rows.
func HasWall(base string) bool {
	return base == "flat" || base == "student" || base == "student_mixture"
}

// Takes reports whether the kind reads a key.
func (c Config) Takes(key string) bool {
	kind, _ := c.describe()
	return kind.Has(key)
}

// IsRegistered reports whether a program has added the kind, by [AddKind].
func (c Config) IsRegistered() bool { return c.traits().registered }

// TakesImages reports whether the kind reads a state as an image, whose shape is the key image.
func (c Config) TakesImages() bool { return c.Takes("image") }

// HasClasses reports whether the network gets labels.
func (c Config) HasClasses() bool { return or(c.NumClasses, 0) > 0 }

// HasOnlyClosedBounds reports whether the key bounds gives every coordinate two ends. Entries by name are not counted.
func (c Config) HasOnlyClosedBounds() bool {
	return len(c.Bounds) > 0 && !slices.ContainsFunc(c.Bounds, func(entry string) bool {
		in, err := interval.ParseInterval(entry)
		return err != nil || !in.Closed()
	})
}

// CorrectsScales reports whether the network corrects a scale mixture of images.
func (c Config) CorrectsScales() bool { return c.Kind == "experts" }

// WithDefaults fills in the keys that the kind reads and c leaves out, except Dim and Base.
func (c Config) WithDefaults() Config {
	kind, _ := c.describe()
	for _, p := range kind.Params {
		if p.Value == nil || kinds.IsSet(&c, p.Key) {
			continue
		}
		// These keys depend on another one, which comes before them in the table.
		if p.Key == "init_std" && c.Init != "normal" || p.Key == "mlp_ratio" && c.Conditioning == "concat" {
			continue
		}
		value := p.Value
		if size, ok := preset(c.Preset)[p.Key]; ok {
			value = size
		}
		kinds.Put(&c, p.Key, value)
	}
	return c
}

// Validate reports every fault of the section with its key.
func (c Config) Validate() error {
	kind, err := c.describe()
	if err != nil {
		return err
	}
	options := c
	if c.IsRegistered() { // These keys belong to the training, so a program need not declare them.
		options.Base = ""
		options.Subspace = nil
		options.Blend = false
	}
	errs := kinds.Foreign(&options, kind) // an empty list counts as set, and is an error if the list is required
	if c.Base != "" && (kind.Has("base") || c.IsRegistered()) && !slices.Contains(Bases(), c.Base) {
		errs = append(errs, fmt.Errorf("base: %q, want one of %s", c.Base, strings.Join(Bases(), ", ")))
	} else if (c.Base == "gaussian" || c.Base == "mixture" || c.Base == "auto" || HasWall(c.Base)) && c.IsField() {
		errs = append(errs, fmt.Errorf("base: %s with energy: none, want none: a field has no base", c.Base))
	}
	dim, err := c.pickDim(0, 1)
	if err == nil && c.FromFile() {
		err = c.checkFile()
	} else if err == nil {
		if dim == 0 {
			dim = c.someDim() // the data decide
		}
		_, err = c.WithDefaults().make(Input{Dim: dim})
	}
	return errors.Join(append(errs, err)...)
}

// pickDim returns the dimension according to the data (0: not known), the key dim and the parameters, which must agree; 0 if none of them
// is known. A convolution treats a category, which has width numbers, as one pixel.
func (c Config) pickDim(data, width int) (int, error) {
	type source struct {
		name string
		dim  int
	}
	if c.Dim < 0 {
		return 0, fmt.Errorf("dim: %d, want at least 1", c.Dim)
	}
	own := c.ownDim()
	if c.Kind == "conv" {
		own *= width
	}
	var first source
	for _, s := range []source{{"the data", data}, {"kind " + c.Kind, own}, {"dim", c.Dim}} {
		switch {
		case s.dim == 0:
		case first.dim == 0:
			first = s
		case s.dim != first.dim:
			way := ""
			if data > 0 {
				way = ", or another model.kind, such as mlp"
			}
			return 0, fmt.Errorf("dim: %d by %s, but %d by %s: want the same%s", s.dim, s.name, first.dim, first.name, way)
		}
	}
	return first.dim, nil
}

// ownDim returns the dimension that the options imply; 0 if they do not.
func (c Config) ownDim() int {
	if len(c.Image) == 3 {
		return c.Image[0] * c.Image[1] * c.Image[2]
	}
	if dim := c.traits().Dim; dim != nil {
		return dim(c.WithDefaults())
	}
	return 0
}

// someDim returns a dimension that is valid for the kind.
func (c Config) someDim() int {
	side := 0 // side of an image
	switch c = c.WithDefaults(); {
	case c.Channels != nil: // halved between two stages
		side = max(1, min(or(c.PatchSize, 1), 1<<8)) << min(max(1, len(c.Channels)), 16)
	case c.PatchSize != nil:
		side = max(1, min(*c.PatchSize, 1<<16))
	case c.TakesImages():
		side = kernelSize
	default:
		return 2
	}
	return side * side
}

// Build makes the energy of a state of dim numbers, f without its base. dim 0 means the dimension that the section itself implies. It
// refuses a field; see BuildNetwork.
func (c Config) Build(dim int) (Energy, error) {
	if c.IsField() {
		return nil, fmt.Errorf("models: energy: none makes a field of kind %s, want one of %s for an energy", c.Kind, strings.Join(FieldEnergies(), ", "))
	}
	n, err := c.BuildNetwork(dim, 0)
	if err != nil {
		return nil, err
	}
	return n.(Energy), nil
}

// BuildNetwork makes the energy or the field (see IsField) of a state of dim numbers. dim 0 means the dimension that the section itself
// implies. classes is the number of labels that the network must know, 0 for none; only a field knows labels.
func (c Config) BuildNetwork(dim, classes int) (Network, error) {
	read := func(path string) ([]byte, error) {
		if strings.HasSuffix(path, ".safetensors") {
			return files.ReadSafetensors(path)
		}
		return files.ReadModel(path)
	}
	return c.BuildNetworkFrom(read, dim, classes)
}

// BuildNetworkFrom is [Config.BuildNetwork] with a function that reads the files of a model from Python.
func (c Config) BuildNetworkFrom(read func(path string) ([]byte, error), dim, classes int) (Network, error) {
	return c.BuildFitted(read, dim, classes, Fit{})
}

// BuildFitted is BuildNetworkFrom for given data. Some models start as independent coordinates that are fitted to the data.
func (c Config) BuildFitted(read func(path string) ([]byte, error), dim, classes int, fit Fit) (Network, error) {
	if err := c.Validate(); err != nil {
		return nil, fmt.Errorf("models: %w", err)
	}
	if dim < 0 {
		return nil, fmt.Errorf("models: dim: %d, want at least 1", dim)
	}
	dim, err := c.pickDim(dim, fit.width())
	if err != nil {
		return nil, fmt.Errorf("models: %w", err)
	}
	if dim == 0 {
		return nil, fmt.Errorf("models: dim: missing, want the number of coordinates of kind %s", c.Kind)
	}
	n, err := c.WithDefaults().make(Input{dim, classes, fit, read})
	if err != nil {
		return nil, fmt.Errorf("models: %s: %w", c.Kind, err)
	}
	return n, nil
}

// make builds the network of a section that has its defaults filled in. It never returns a typed nil.
func (c Config) make(in Input) (Network, error) {
	t := c.traits()
	if in.Classes > 0 && in.Context == 0 && !t.Labels && !t.Field && !t.File {
		return nil, c.noLabels()
	}
	if in.Context > 0 {
		if err := c.CheckContext(); err != nil {
			return nil, err
		}
	}
	return t.New(c, in)
}

func (c Config) makeMLP(in Input) (Network, error) {
	config := c.mlpConfig()
	if config.Waves, config.whitenedBy = *c.Waves, in.Mixture; c.Bound != nil {
		config.Bound = *c.Bound
	}
	if config.Waves == -1 { // auto: in more dimensions, waves mostly memorise rows
		config.Waves = map[bool]int{true: 64}[in.Dim <= 3]
	}
	if config.Squares = or(c.Squares, 0); config.Squares == -1 { // auto: a mixture has the narrow valleys already
		config.Squares = map[bool]int{false: 8}[c.Base == "mixture"]
	}
	if in.Context > 0 {
		return newContextMLP(in.Dim, in.Context, config)
	}
	return networkOr(NewMLP(in.Dim, config))
}

func (c Config) makeConv(in Input) (Network, error) {
	image, err := imageOf(c.Image, in.Dim/in.width())
	if err != nil {
		return nil, err
	}
	return networkOr(newConv(convConfig{Image: image, Values: in.width(), Channels: c.Channels, Blocks: c.Blocks, Activation: c.Activation, SpectralNorm: *c.SpectralNorm}))
}

func networkOr[N Network](n N, err error) (Network, error) {
	if err != nil {
		return nil, err
	}
	return n, nil
}

// New builds an energy by name, with parameters by their keys: numbers, lists, or text with one of these ("2", "[0, 1]"). dim 0 means the
// dimension that the parameters imply.
//
//	e, err := models.New("double_well", 2, map[string]any{"h": 3.5, "b": "1.4"})
func New(name string, dim int, params map[string]any) (Energy, error) {
	c := Config{Kind: name}
	c.Of, _ = params["of"].(string) // the kind decides which other options there are
	kind, err := c.describe()
	if err != nil {
		return nil, fmt.Errorf("models: %q, want one of %s", name, strings.Join(allKinds().Names(), ", "))
	}
	var errs []error
	for _, key := range slices.Sorted(maps.Keys(params)) {
		if !kind.Has(key) {
			errs = append(errs, fmt.Errorf("%s: not an option of %s, want one of %s", key, name, strings.Join(kind.Keys(), ", ")))
		} else if err := c.set(key, params[key]); err != nil {
			errs = append(errs, err)
		}
	}
	if len(errs) > 0 {
		return nil, fmt.Errorf("models: %s: %w", name, errors.Join(errs...))
	}
	return c.Build(dim)
}

// set sets a key. It converts values by way of JSON, which has the same form for numbers, flags and lists in text and in Go values.
func (c *Config) set(key string, value any) error {
	field := kinds.Field(c, key)
	text, isText := value.(string)
	if field.Kind() == reflect.String {
		if !isText {
			return fmt.Errorf("%s: %v, want text", key, value)
		}
		field.SetString(text)
		return nil
	}
	raw := []byte(text)
	if !isText {
		var err error
		if raw, err = json.Marshal(value); err != nil {
			return fmt.Errorf("%s: %v, want %s", key, value, wanted(field.Type()))
		}
	}
	target := reflect.New(field.Type())
	if err := json.Unmarshal(raw, target.Interface()); err != nil || target.Elem().IsZero() && field.Kind() != reflect.Int {
		return fmt.Errorf("%s: %s, want %s", key, raw, wanted(field.Type()))
	}
	field.Set(target.Elem())
	return nil
}

// wanted describes a type in messages.
func wanted(t reflect.Type) string {
	switch t.Kind() {
	case reflect.Pointer:
		return wanted(t.Elem())
	case reflect.Slice:
		if t.Elem().Kind() == reflect.Slice {
			return "a list of lists of numbers, [[1, 0], [0, 1]]"
		}
		return "a list of numbers, [1, 2]"
	case reflect.Bool:
		return "true or false"
	case reflect.Int:
		return "a whole number"
	}
	return "a number"
}
