package datasets

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
)

// Config is the `data` section of an experiment. Kinds has the keys of each dataset and their defaults. A key that is left out (nil, or the
// empty text) takes its default; a key of another dataset is an error.
//
// Path, TestPath and the files of labels may name several files that are one data set: a folder, a pattern such as part-*.npy, or a list in
// JSON such as ["a.npy", "b.npy"].
type Config struct {
	Dataset string  `yaml:"dataset"`        // one of the names of Kinds
	Seed    *uint64 `yaml:"seed,omitempty"` // seed of this data alone; the experiment's by default

	Samples      *int     `yaml:"samples,omitempty"`
	TestSamples  *int     `yaml:"test_samples,omitempty"`
	Noise        *float64 `yaml:"noise,omitempty"`
	Components   *int     `yaml:"components,omitempty"`
	Std          *float64 `yaml:"std,omitempty"`
	Radius       *float64 `yaml:"radius,omitempty"`
	Scale        *float64 `yaml:"scale,omitempty"`
	Arclength    *float64 `yaml:"arclength,omitempty"`
	RangeLimit   *float64 `yaml:"range_limit,omitempty"`
	Classes      *int     `yaml:"classes,omitempty"`
	RadialScale  *float64 `yaml:"radial_scale,omitempty"`
	AngularScale *float64 `yaml:"angular_scale,omitempty"`
	SpiralScale  *float64 `yaml:"spiral_scale,omitempty"`
	PerDim       *int     `yaml:"per_dim,omitempty"`

	Means   [][]float64 `yaml:"means,flow,omitempty"`
	Weights []float64   `yaml:"weights,flow,omitempty"`

	Path      string   `yaml:"path,omitempty"`
	Array     string   `yaml:"array,omitempty"`
	Table     *bool    `yaml:"table,omitempty"` // for arrays; see IsTable
	Sheet     string   `yaml:"sheet,omitempty"` // for workbooks
	Separator string   `yaml:"separator,omitempty"`
	Decimal   string   `yaml:"decimal,omitempty"`
	Encoding  string   `yaml:"encoding,omitempty"`
	Skip      *int     `yaml:"skip,omitempty"`
	Header    *bool    `yaml:"header,omitempty"`
	Columns   []string `yaml:"columns,flow,omitempty"`
	LeaveOut  []string `yaml:"leave_out,flow,omitempty"`
	Labels    string   `yaml:"labels,omitempty"`

	// Comments says which lines of a table in text are comments: auto, which "" stands for too, all or none.
	Comments string `yaml:"comments,omitempty" json:",omitempty"` // the hash of the settings of other experiments stays
	// Multiline says whether a cell in quotes may have several lines; nil for those whose lines do not look like rows.
	Multiline *bool `yaml:"multiline,omitempty" json:",omitempty"` // the hash of the settings of other experiments stays
	// EarlierGuesses is no key. It is tried for a trained model whose rows a table no longer gives, since an earlier version guessed which
	// lines are titles, names and rows.
	EarlierGuesses bool `yaml:"-" json:"-"`
	// EarlierText is no key. An experiment sets it for a run that an earlier version has stored, which keeps its rows: without Encoding a
	// text has the one that was guessed, and the first rows of a table are left out if they begin like comments.
	EarlierText bool `yaml:"-" json:"-"`

	Categories []string `yaml:"categories,flow,omitempty"`
	// MinCount is the number of rows that a value of a category needs to be stored and sampled; nil for 1.
	MinCount *int `yaml:"min_count,omitempty" json:",omitempty"` // the hash of the settings of other experiments stays
	// Context names the columns, or the one array, on which a conditional model depends.
	Context []string `yaml:"context,flow,omitempty" json:",omitempty"` // the hash of the settings of other experiments stays

	Missing string `yaml:"missing,omitempty"`

	MissingValues []string `yaml:"missing_values,flow,omitempty"` // words and numbers, both as text

	Dequantise        string   `yaml:"dequantise,omitempty"`
	DequantiseColumns []string `yaml:"dequantise_columns,flow,omitempty"`

	Resize      []int  `yaml:"resize,flow,omitempty"` // [height, width] of images
	RandomFlip  string `yaml:"random_flip,omitempty"`
	RandomShift *int   `yaml:"random_shift,omitempty"` // in pixels

	Divide       *float64 `yaml:"divide,omitempty"`
	Subtract     *float64 `yaml:"subtract,omitempty"`
	Standardise  *bool    `yaml:"standardise,omitempty"`
	Flatten      *bool    `yaml:"flatten,omitempty"`
	TestFraction *float64 `yaml:"test_fraction,omitempty"`

	ValidationFraction *float64 `yaml:"validation_fraction,omitempty"`
	TestPath           string   `yaml:"test_path,omitempty"` // instead of test_fraction
	TestLabels         string   `yaml:"test_labels,omitempty"`
	RowWeights         string   `yaml:"row_weights,omitempty"`
	// NormaliseWeights removes the rows whose weight is 0, divides the other weights by the largest, and lets the scaling follow them.
	NormaliseWeights *bool `yaml:"normalise_weights,omitempty" json:",omitempty"` // the hash of the settings of other experiments stays
	// BlockRows is the number of neighbouring rows that are held out together; nil or 1 for single rows. With -1, the word auto of
	// experiments, it follows from their autocorrelation, see [Dataset.Blocks].
	BlockRows *int `yaml:"block_rows,omitempty" json:",omitempty"` // the hash of the settings of other experiments stays
	// Copies is together if equal rows are copies of one row, which no split may separate, and apart or "" if they are independent draws. With
	// auto it is together unless chance explains them.
	Copies string `yaml:"copies,omitempty" json:",omitempty"` // the hash of the settings of other experiments stays
	// Subject is the column that names the subject of each row, whose rows no split may separate; none or "" for no subjects. With auto it
	// is the column that the rows show to be one, if there is any.
	Subject string `yaml:"subject,omitempty" json:",omitempty"` // the hash of the settings of other experiments stays
	// Repeats names the array that says how often each row occurs among the training rows, after the split.
	Repeats string `yaml:"repeats,omitempty" json:",omitempty"` // the hash of the settings of other experiments stays

	States   string   `yaml:"states,omitempty"`   // real, binary or categorical; see StateKind
	Binarise string   `yaml:"binarise,omitempty"` // threshold or sample
	Level    *float64 `yaml:"level,omitempty"`
	Values   *int     `yaml:"values,omitempty"`

	Alphabet   string   `yaml:"alphabet,omitempty"`                    // for dataset fasta
	Reference  string   `yaml:"reference,omitempty" json:",omitempty"` // the hash of the settings of other experiments stays
	Unknown    string   `yaml:"unknown,omitempty"`
	MaxGaps    *float64 `yaml:"max_gaps,omitempty"`
	Duplicates string   `yaml:"duplicates,omitempty"`
	Reweight   *float64 `yaml:"reweight,omitempty"`
	Split      string   `yaml:"split,omitempty"`
	Channels   string   `yaml:"channels,omitempty"`
	Background string   `yaml:"background,omitempty"`
}

// IsTable reports whether rows are records, with a different quantity in each column, as in a table of text. For arrays, the key table says so.
func (c Config) IsTable() bool { return c.kind().Table || c.Table != nil && *c.Table }

// Discrete reports whether the states are bits or categories, not real numbers.
func (c Config) Discrete() bool { return c.StateKind() != "real" }

// HasContext reports whether the model of the rows is conditional.
func (c Config) HasContext() bool { return len(c.Context) > 0 }

// Takes reports whether the format has a key.
func (c Config) Takes(key string) bool {
	return slices.ContainsFunc(c.kind().Params, func(p Param) bool { return p.Key == key })
}

// keys calls visit for each optional key of the section, with its field.
func (c *Config) keys(visit func(key string, field reflect.Value)) {
	v := reflect.ValueOf(c).Elem()
	for i, key := range keyNames() {
		if i > 0 && key != "-" { // field 0 is Dataset
			visit(key, v.Field(i))
		}
	}
}

// keyNames returns the key of each field of [Config].
var keyNames = sync.OnceValue(func() (keys []string) {
	for field := range reflect.TypeFor[Config]().Fields() {
		key, _, _ := strings.Cut(field.Tag.Get("yaml"), ",")
		keys = append(keys, key)
	}
	return keys
})

// WithDefaults returns the section with the defaults of all keys that were left out.
func (c Config) WithDefaults() Config {
	kind := c.kind()
	c.keys(func(key string, field reflect.Value) {
		for _, p := range kind.Params {
			if p.Key != key || p.Default == nil || !field.IsZero() || key == "test_fraction" && c.TestPath != "" {
				continue
			}
			def := reflect.ValueOf(p.Default)
			if field.Kind() == reflect.Pointer {
				ptr := reflect.New(def.Type())
				ptr.Elem().Set(def)
				def = ptr
			}
			field.Set(def)
		}
	})
	return c
}

// Validate reports all faults of the section with their keys. It does not open files: Load does.
func (c Config) Validate() error {
	kind, err := allKinds().Find(c.Dataset)
	if err != nil {
		return fmt.Errorf("dataset%s", strings.TrimPrefix(err.Error(), "kind"))
	}
	var errs []error
	c.keys(func(key string, field reflect.Value) {
		var param *Param
		for i := range kind.Params {
			if kind.Params[i].Key == key {
				param = &kind.Params[i]
			}
		}
		switch {
		case field.IsZero() && param != nil && param.Required:
			errs = append(errs, fmt.Errorf("%s: missing, want %s", key, param.Want))
		case field.IsZero(), key == "context" && (slices.Equal(c.Context, []string{OwnContext}) || c.HasLabelContext()):
		case param == nil:
			var takes []string
			for _, p := range kind.Params {
				takes = append(takes, p.Key)
			}
			errs = append(errs, fmt.Errorf("%s: not a key of dataset %s, want one of %s", key, kind.Name, strings.Join(takes, ", ")))
		default:
			v := reflect.Indirect(field)
			if param.valid != nil && !param.valid(v) {
				if v.Kind() == reflect.String {
					errs = append(errs, fmt.Errorf("%s: %q, want %s", key, v.Interface(), param.Want))
				} else {
					errs = append(errs, fmt.Errorf("%s: %v, want %s", key, v.Interface(), param.Want))
				}
			}
		}
	})
	if len(c.Weights) > 0 && len(c.Weights) != len(c.Means) {
		errs = append(errs, fmt.Errorf("weights: %d numbers, want %d as there are means", len(c.Weights), len(c.Means)))
	}
	if c.TestPath != "" && c.TestFraction != nil {
		errs = append(errs, fmt.Errorf("test_fraction: %g together with test_path, which has the test rows: set only one of the two", *c.TestFraction))
	}
	if c.TestLabels != "" && (c.TestPath == "" || c.Labels == "") {
		errs = append(errs, fmt.Errorf("test_labels: %q, it needs test_path and labels", c.TestLabels))
	}
	if c.Subtract != nil && *c.Subtract != 0 && (c.StateKind() != "real" || c.Standardise != nil && *c.Standardise) {
		errs = append(errs, fmt.Errorf("subtract: %g has no effect with standardise: true, or on bits and categories: leave it out", *c.Subtract))
	}
	if len(c.Resize) > 0 && (c.StateKind() == "categorical" || len(c.Categories) > 0 || len(c.DequantiseColumns) > 0) {
		errs = append(errs, fmt.Errorf("resize: %v takes means of pixels, which categories and single columns do not have: leave it out", c.Resize))
	}
	if c.Array != "" && c.Array == c.Labels {
		errs = append(errs, fmt.Errorf("labels: %q is the array of the data, use another one", c.Labels))
	}
	if len(c.Categories) > 0 && c.StateKind() != "real" {
		errs = append(errs, fmt.Errorf("categories: with states: %s every column has categories, want one of the two keys", c.StateKind()))
	}
	if c.Labels != "" && slices.Contains(c.Columns, c.Labels) {
		errs = append(errs, fmt.Errorf("labels: %q is one of the columns of the data, use another one", c.Labels))
	}
	if len(c.Columns) > 0 && len(c.LeaveOut) > 0 {
		errs = append(errs, fmt.Errorf("leave_out: %v together with columns, which names all that are used: set only one of the two", c.LeaveOut))
	}
	return errors.Join(append(errs, c.validateContext())...)
}
