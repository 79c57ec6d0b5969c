package datasets

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strconv"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/data/tables"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Description summarises data that were read or drawn. It is the JSON of `coordinator data show`. Lists without entries are empty, not nil.
type Description struct {
	Dataset string   `json:"dataset"` // the kind
	Name    string   `json:"name"`    // the name of the file, or of the kind
	Rows    int      `json:"rows"`    // all rows, including the test set
	Shape   []int    `json:"shape"`   // of a row: [3], or [channels, height, width] of an image
	Columns []string `json:"columns"` // names of the numbers in a row, if they have names

	// Mean, Std (dividing by n − 1; 0 for a single row), Least and Largest have one value for each number in a row, in the units of the file.
	Mean    []float64 `json:"mean"`
	Std     []float64 `json:"std"`
	Least   []float64 `json:"min"`
	Largest []float64 `json:"max"`

	// Recorded says for each number in a row of a table how it was recorded, in a few words or "": its step, bounds and point masses, or
	// that it is a rare category. The default model of tables keeps these.
	Recorded []string `json:"recorded"`
	// Alignment describes each column of aligned sequences; it is left out for other data.
	Alignment []ColumnSummary `json:"alignment,omitempty"`

	Classes []string `json:"classes"` // names of the labels, or their numbers if they have no names
	Counts  []int    `json:"counts"`  // rows of each class
	Notes   []string `json:"notes"`   // what was left out, turned or assumed while reading
	Keys    string   `json:"keys"`    // a suitable data section, on one line of YAML; see [Suggest]
}

// Whole reads, or draws, the data that cfg asks for as one set, unscaled: all rows of a file in its own units and order, or the training
// set of a toy distribution. Its arguments and errors are those of Open.
func Whole(cfg Config, seed uint64, baseDir string) (*Dataset, error) {
	return WholeFor(cfg, seed, baseDir, View{withSubjects: true})
}

// WholeFor is Whole with images in the form that a model reads, and without data.subject.
func WholeFor(cfg Config, seed uint64, baseDir string, view View) (*Dataset, error) {
	if cfg.Path != "" {
		view.plain = true
		cfg.Subject = cfg.subjectKey(view)
		view.largest = cfg.largest()
		cfg.TestFraction, cfg.Standardise, cfg.Dequantise, cfg.DequantiseColumns = new(0.0), nil, "", nil
		cfg.ValidationFraction, cfg.TestPath, cfg.TestLabels = nil, "", ""
		cfg.BlockRows, cfg.Copies = nil, ""
		if cfg.StateKind() == "real" {
			cfg.Divide, cfg.Subtract = nil, nil // but needed for bits, which are made from the divided numbers
		}
	} else {
		cfg.TestSamples = new(0)
	}
	d, _, err := open(cfg, seed, baseDir, view)
	return d, err
}

// ToScore reads every row of a file in its order, unscaled, for a model to score. Keys that select or weight rows for training (max_gaps,
// duplicates, reweight, row_weights, the held-out shares) are ignored: row i of the result is row i of the file. Names has the names of the
// rows, if there are any, and Unfit the rows that could not be read. Its arguments and errors are those of [Open].
func ToScore(cfg Config, seed uint64, baseDir string, view View) (*Dataset, error) {
	view.scored = true
	if cfg.kind().file("row_weights") {
		cfg.RowWeights = ""
	}
	if cfg.kind().file("labels") {
		cfg.Labels = "" // a key for training rows
	}
	return WholeFor(cfg, seed, baseDir, view)
}

// noteSpread adds a note if the spread of unscaled numbers is far from 1, which the defaults of step sizes and layers expect. It reads a
// thousand rows, or fewer if they are long.
func (d *Dataset) noteSpread() {
	if d.Space.Discrete() || d.Scale != nil {
		return
	}
	n := min(d.N(), 1000, max(10, 1<<20/d.Dim))
	some := &Dataset{Dim: d.Dim, Shape: d.Shape, Rows: make([]float64, n*d.Dim)}
	for i, row := range rowset.ChooseEvenly(d.N(), n, d.Weights) {
		d.ReadRow(some.Rows[i*d.Dim:(i+1)*d.Dim], row)
	}
	std := some.Describe().Std
	if !farFromOne(std) {
		return
	}
	widest := floats.MaxIdx(std)
	what := fmt.Sprintf("number %d of the rows", widest+1)
	if d.Columns != nil {
		what = "column " + d.Columns[widest]
	}
	d.scaleNote = fmt.Sprintf(
		"%s has a standard deviation of %.2g, and the defaults of models and samplers are for about 1: data.standardise: true, or data.divide, brings it there", what, std[widest])
	d.Notes = append(slices.Clip(d.Notes), d.scaleNote)
}

// ScaleNote returns the one of Notes that advises scaling the rows, since their spread is far from 1; "" if there is none.
func (d *Dataset) ScaleNote() string {
	if !slices.Contains(d.Notes, d.scaleNote) {
		return ""
	}
	return d.scaleNote
}

// Describe summarises a dataset.
func (d *Dataset) Describe() *Description {
	out := &Description{
		Name: d.Name, Rows: d.N(), Shape: slices.Clone(d.Shape), Columns: append([]string{}, d.numberNames()...), Notes: append([]string{}, d.Notes...),
		Mean: make([]float64, d.Dim), Std: make([]float64, d.Dim), Least: make([]float64, d.Dim), Largest: make([]float64, d.Dim),
		Recorded: d.recorded(), Alignment: d.summariseColumns(), Classes: []string{}, Counts: []int{},
	}
	if channels, height, width, ok := d.Image(); ok {
		out.Shape = []int{channels, height, width}
	}
	// Welford's recurrence: one pass, and no loss of digits for columns far from 0.
	row, known := make([]float64, d.Dim), make([]int, d.Dim)
	for i := range d.N() {
		d.ReadRow(row, i)
		gaps := d.gapsOf(i)
		for j, v := range row {
			if gaps != nil && gaps[j] {
				continue
			}
			if known[j]++; known[j] == 1 {
				out.Least[j], out.Largest[j] = v, v
			}
			off := v - out.Mean[j]
			out.Mean[j] += off / float64(known[j])
			out.Std[j] += float64(off * (v - out.Mean[j]))
			out.Least[j], out.Largest[j] = min(out.Least[j], v), max(out.Largest[j], v)
		}
	}
	for j, squares := range out.Std {
		out.Std[j] = math.Sqrt(squares / float64(max(1, known[j]-1)))
	}
	for _, label := range d.Labels {
		for label >= len(out.Counts) {
			name := strconv.Itoa(len(out.Counts))
			if i := len(out.Counts); i < len(d.ClassNames) {
				name = d.ClassNames[i]
			}
			out.Classes, out.Counts = append(out.Classes, name), append(out.Counts, 0)
		}
		if label >= 0 {
			out.Counts[label]++
		}
	}
	return out
}

// recorded returns [Description.Recorded], from at most 50,000 rows; it is empty unless the rows are those of a table in a file.
func (d *Dataset) recorded() []string {
	if d.Name == "" || d.Law != nil || d.Space.Discrete() || len(d.Shape) != 1 || d.image != nil || d.Columns == nil && d.Dim > maxColumns || d.Scale != nil {
		return []string{}
	}
	n := min(d.N(), 50_000, max(1, held/d.Dim))
	values, row, out := make([][]float64, d.Dim), make([]float64, d.Dim), make([]string, d.Dim)
	for i := range n {
		d.ReadRow(row, i*d.N()/n)
		gaps := d.gapsOf(i * d.N() / n)
		for j, v := range row {
			if gaps == nil || !gaps[j] {
				values[j] = append(values[j], v)
			}
		}
	}
	ranges := columns.CalendarRanges(d.Columns, d.Times)
	for j, column := range values {
		n := len(column)
		if !slices.ContainsFunc(d.Categories, func(c Category) bool { return j >= c.At && j < c.At+len(c.Values) }) {
			form := columns.Detect(column)
			form.Refine(column)
			if ends, ok := ranges[j]; ok && n > 0 {
				form.Limit(ends, column)
			}
			out[j] = form.String()
		} else if rows := floats.Count(func(v float64) bool { return v >= 0.5 }, column); 100*rows < n {
			out[j] = fmt.Sprintf("rare: %.2g %%", 100*float64(rows)/float64(n))
		}
	}
	return out
}

// numberNames returns the names of the numbers in a row, if they have names. A category has a number for each of its values, called column=value.
func (d *Dataset) numberNames() []string {
	if !d.Space.Discrete() || d.Space.Binary() {
		return d.Columns
	}
	out := make([]string, 0, d.Dim)
	for site := range d.Space.Sites {
		column := strconv.Itoa(site + 1)
		if site < len(d.Columns) {
			column = d.Columns[site]
		}
		for v := range d.Space.Values {
			value := strconv.Itoa(v)
			switch {
			case v < len(d.Letters):
				value = d.Letters[v : v+1]
			case site < len(d.ValueNames) && v < len(d.ValueNames[site]):
				value = d.ValueNames[site][v]
			}
			out = append(out, column+"="+value)
		}
	}
	return out
}

// Suggest returns the data section that a training should use for the file of cfg: cfg without keys that change nothing, and with the keys
// that the notes of d recommend. The file is read with these keys, again if that brings further notes, so the result is known to work. d
// and about are what reading with cfg gave.
func Suggest(cfg Config, seed uint64, baseDir string, d *Dataset, about *Description) Config {
	for range 5 {
		next := cfg.with(d.advice)
		if d.advice.None() || reflect.DeepEqual(next, cfg) {
			break
		}
		again, err := Whole(next, seed, baseDir)
		if err != nil {
			break
		}
		cfg, d, about = next, again, again.Describe()
	}
	if cfg.Path != "" {
		if !d.Space.Discrete() && (cfg.Divide == nil || *cfg.Divide == 1) && cfg.Subtract == nil && farFromOne(about.Std) {
			cfg.Standardise = new(true)
		}
		if slices.ContainsFunc(cfg.kind().Params, func(p Param) bool { return p.Key == "table" }) && !d.Space.Discrete() && len(d.Shape) == 1 && d.Shape[0] <= maxColumns {
			cfg.Table = new(true)
		}
		_, sets := findImageSets(Locate(cfg.Path, baseDir)) // folders of images may have their own test rows
		if share := cfg.TestFraction; cfg.TestPath == "" && !(sets && cfg.Dataset == "images") && (share == nil || *share == 0.2) && math.Round(0.2*float64(d.N())) == 0 {
			cfg.TestFraction = new(0.0)
		}
		if share := cfg.ValidationFraction; share != nil && math.Round(*share*float64(d.N())) == 0 { // the default of tables, which is too small for few rows
			cfg.ValidationFraction = new(0.0)
		}
	}
	if cfg.BlockRows != nil && *cfg.BlockRows == dependence.Auto {
		cfg.BlockRows = nil
	}
	if cfg.Copies == dependence.CopiesAuto {
		cfg.Copies = ""
	}
	if cfg.Subject == dependence.SubjectAuto {
		cfg.Subject = ""
	}
	if cfg.normalisesWeights(View{}) { // It is the default.
		cfg.NormaliseWeights = nil
	}
	if cfg.Comments == tables.AutoComments {
		cfg.Comments = ""
	}
	if cfg.Encoding == "utf-8" {
		cfg.Encoding = ""
	}
	if cfg.Missing == "keep" && d.Gaps == nil {
		cfg.Missing = ""
	}
	kind := cfg.kind()
	cfg.keys(func(key string, field reflect.Value) {
		for _, p := range kind.Params {
			if p.Key == key && p.Default != nil && !field.IsZero() && reflect.Indirect(field).Interface() == p.Default {
				field.SetZero()
			}
		}
	})
	return cfg
}

// maxColumns is the largest width at which the rows of an array are taken for records. Longer rows are more likely flattened images or signals.
const maxColumns = 60

// farFromOne reports whether some standard deviation is far from 1, which the defaults of step sizes and layers expect.
func farFromOne(std []float64) bool {
	widest := std[floats.MaxIdx(std)]
	return widest > 20 || widest < 0.05 && widest != 0
}

// with returns the section with the keys that a table needs.
func (c Config) with(k tables.Keys) Config {
	text := func(to *string, from string) {
		if from != "" {
			*to = from
		}
	}
	text(&c.Separator, k.Separator)
	text(&c.Decimal, k.Decimal)
	text(&c.Encoding, k.Encoding)
	text(&c.Labels, k.Labels)
	text(&c.Missing, k.Missing)
	text(&c.States, k.States)
	if k.Header != nil {
		c.Header = k.Header
	}
	if k.Skip > 0 {
		c.Skip = new(k.Skip)
	}
	if k.Standardise {
		c.Standardise = new(true)
	}
	if k.Columns != nil {
		c.Columns = k.Columns
	}
	more := func(to *[]string, from []string) {
		for _, name := range from {
			if !slices.Contains(*to, name) {
				*to = append(slices.Clone(*to), name)
			}
		}
	}
	more(&c.LeaveOut, k.LeaveOut)
	more(&c.MissingValues, k.MissingValues)
	return c
}

// About is what a model remembers about the rows that it was trained on, which may no longer exist.
type About struct {
	Name     string `json:"name"`      // name of the file, or of the dataset's kind
	Rows     int    `json:"rows"`      // training rows
	TestRows int    `json:"test_rows"` // test rows
	Dim      int    `json:"dim"`       // numbers in a row
	Shape    []int  `json:"shape"`     // of a row

	Image        []int           `json:"image,omitempty"`         // [channels, height, width] if a row is an image
	ChannelsLast bool            `json:"channels_last,omitempty"` // the image has its channels last
	Columns      []string        `json:"columns,omitempty"`
	ClassNames   []string        `json:"class_names,omitempty"`
	ValueNames   [][]string      `json:"value_names,omitempty"`
	Categories   []Category      `json:"categories,omitempty"`
	Letters      string          `json:"letters,omitempty"`
	Layout       residues.Layout `json:"layout,omitzero"`
	Space        states.Space    `json:"space,omitzero"`

	Times map[string]cells.TimeFormat `json:"times,omitempty"`

	// Context describes the contexts of the rows; nil if they have none.
	Context *About `json:"context,omitempty"`

	// Checksum identifies the rows, see [Checksum]; "" for a toy distribution, which the experiment already describes.
	Checksum string `json:"checksum,omitempty"`
}

// AboutOf describes training rows and counts the test rows. It leaves the checksum to the caller, because that reads all rows.
func AboutOf(d, test *Dataset) About {
	held := 0
	if test != nil {
		held = test.N()
	}
	var context *About
	if d.Context != nil {
		context = new(AboutOf(d.Context, nil))
	}
	return About{Context: context, Name: d.Name, Rows: d.N(), TestRows: held, Dim: d.Dim, Shape: d.Shape, Image: d.image, ChannelsLast: d.last,
		Columns: d.Columns, ClassNames: d.ClassNames, ValueNames: d.ValueNames, Categories: d.Categories, Times: d.Times, Letters: d.Letters, Layout: d.Layout, Space: d.Space}
}

// Empty returns a dataset like the one described, without rows and with the given scaling. Its contexts are unscaled.
func (a About) Empty(to Affine) *Dataset {
	var context *Dataset
	if a.Context != nil {
		context = a.Context.Empty(Affine{})
	}
	return &Dataset{Context: context, Name: a.Name, Dim: a.Dim, Shape: a.Shape, Affine: to, ClassNames: a.ClassNames, ValueNames: a.ValueNames, Categories: a.Categories, Times: a.Times, Letters: a.Letters, Layout: a.Layout,
		Columns: a.Columns, Space: a.Space, image: a.Image, last: a.ChannelsLast}
}

// Fits returns an error if the rows of d differ in form from those described: in width, states, letters or columns.
func (a About) Fits(d *Dataset) error {
	switch {
	case d.Dim != a.Dim:
		return fmt.Errorf("%s: rows of %d numbers, want %d", d.Name, d.Dim, a.Dim)
	case !d.Space.Equal(a.Space):
		return fmt.Errorf("%s: its states are %v, want %v", d.Name, d.Space, a.Space)
	case d.Letters != a.Letters:
		return fmt.Errorf("%s: letters %q, want %q", d.Name, d.Letters, a.Letters)
	case a.Columns != nil && !slices.EqualFunc(d.Columns, a.Columns, sameColumn):
		return fmt.Errorf("%s: columns %s, want %s", d.Name, listed(d.Columns), listed(a.Columns))
	case a.Context != nil && d.Context != nil:
		if err := a.Context.Fits(d.Context); err != nil {
			return fmt.Errorf("contexts of %w", err)
		}
	}
	return nil
}
