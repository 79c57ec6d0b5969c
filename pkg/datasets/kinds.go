package datasets

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/pkg/kinds"
)

// Kind describes a value of data.dataset: a toy distribution or a file format.
type Kind struct {
	Name       string
	Definition string // one sentence; U is uniform in (0, 1), z standard normal, all independent
	Params     []Param
	Traits
}

// Traits are the properties of a dataset that the rest of the code uses.
type Traits struct {
	// Holds reports whether a file or a folder has this format. If it is nil, the format is only used when data.dataset names it, since for
	// example any text may be csv.
	Holds func(f File) bool
	// Read reads the rows of a file, unscaled and in their order. It sets Rows and Shape and, if the file has them, Labels, ClassNames,
	// Columns, Weights and Notes. Its errors need not name the file.
	Read func(c Config, path string) (*Dataset, error)
	// States is the type of the numbers if the format decides it, see [Config.StateKind].
	States  string
	Aligned bool // rows are aligned sequences, whose columns are counted from 1
	Table   bool // rows are records, see [Config.IsTable]

	read         func(c Config, path string, view View) (*table, error)                 // like Read, for built-in formats: numbers stay in the type of the file
	join         func(c Config, path string, files []string, view View) (*table, error) // like read, for the shards of path; nil if the format has none
	draw         func(c Config, n int, src draws) (rows []float64, labels []int)        // for distributions: draws n rows and their labels, nil for none
	distribution func(c Config) *Distribution                                           // what is known of it
	scale        func(rows []float64) Affine                                            // scaling that is part of the distribution, computed from the training rows
}

// Param describes one key of a Kind.
type Param struct {
	Key     string
	Default any    // int, float64, bool or string; nil if there is none
	Doc     string // what it sets
	Want    string // the values it takes, in words
	// Required keys have no default and must be set.
	Required bool
	File     bool // the value is the path of a file or a folder

	valid func(v reflect.Value) bool
}

// Describe implements [kinds.Kind].
func (k Kind) Describe() kinds.Description {
	out := kinds.Description{Name: k.Name, Doc: k.Definition}
	for _, p := range k.Params {
		param := kinds.Open(p.Key, p.Doc, "")
		if p.Default != nil {
			param = kinds.Option(p.Key, p.Doc, p.Default)
		}
		out.Params = append(out.Params, param)
	}
	return out
}

var rows kinds.Table[Kind]

func allKinds() *kinds.Table[Kind] { return rows.With(builtIn) }

// Kinds lists every dataset with its keys, in the order of the documentation. The caller owns the result.
func Kinds() []Kind { return allKinds().All() }

// AddKind adds a format that a program reads itself, so that experiments can name it.
func AddKind(k Kind) error {
	if k.Read == nil {
		return errors.New("kind: no Read, want the reader of a format")
	}
	return allKinds().Add(k)
}

// kind is the row of the section's dataset; an empty one for an unknown name.
func (c Config) kind() Kind {
	kind, _ := allKinds().Find(c.Dataset)
	return kind
}

// file reports whether a key of the dataset is the path of a file.
func (k Kind) file(key string) bool {
	return slices.ContainsFunc(k.Params, func(p Param) bool { return p.Key == key && p.File })
}

const maxRows = 100_000_000

// number is a float key whose value must be finite and at least lo; with open, above lo.
func number(key string, def, lo float64, open bool, doc string) Param {
	want := fmt.Sprintf("a finite number of at least %g", lo)
	if open {
		want = fmt.Sprintf("a finite number above %g", lo)
	}
	if math.IsInf(lo, -1) {
		want = "a finite number"
	}
	return Param{Key: key, Default: def, Doc: doc, Want: want, valid: func(v reflect.Value) bool {
		x := v.Float()
		return !math.IsNaN(x) && !math.IsInf(x, 0) && (x > lo || x == lo && !open)
	}}
}

func count(key string, def, lo, hi int, doc string) Param {
	return Param{Key: key, Default: def, Doc: doc, Want: fmt.Sprintf("a whole number from %d to %d", lo, hi), valid: func(v reflect.Value) bool {
		return int64(lo) <= v.Int() && v.Int() <= int64(hi)
	}}
}

// FileParams returns the keys of a format: path, which is described by what, its own keys, and those that all files have.
func FileParams(what string, own ...Param) []Param {
	own = slices.Concat(own, stateParams(), []Param{resizeParam}, augmentParams())
	head := []Param{{Key: "path", Doc: what + "; a relative path starts at the folder of the experiment file, one with ~/ in the home folder", Want: "a file name", Required: true, File: true}}
	return append(append(head, own...),
		Param{Key: "dequantise", Default: "none", Want: "none or uniform", valid: func(v reflect.Value) bool { return v.String() == "none" || v.String() == "uniform" },
			Doc: "uniform: add U to every number of the file, before dividing; the numbers must be whole. Drawn by counter, the same in every epoch"},
		number("divide", 1, 0, true, "every number is divided by it, after dequantising: with 17, whole numbers 0..16 fill [0, 1)"),
		Param{Key: "subtract", Want: "a finite number", valid: func(v reflect.Value) bool { return math.Abs(v.Float()) <= math.MaxFloat64 },
			Doc: "is subtracted from every number, after dividing: with divide: 127.5 and subtract: 1, pixels 0..255 fill [−1, 1]"},
		Param{Key: "standardise", Default: false, Want: "true or false",
			Doc: "subtract each column's training mean and divide by its training standard deviation, last; a constant column is only shifted"},
		Param{Key: "flatten", Default: false, Want: "true or false", Doc: "make each row a vector; otherwise a row keeps its shape, such as [8, 8]"},
		Param{Key: "test_fraction", Default: 0.2, Want: "a share in [0, 1)", valid: isShare,
			Doc: "share of the rows kept for the test set, chosen by counter; 0 keeps none"},
		validationParam, blockRowsParam, copiesParam, testPathParam, seedParam)
}

// builtIn are the datasets of this package.
func builtIn() []Kind {
	toy := func(minSamples int, more ...Param) []Param {
		head := []Param{count("samples", 2000, minSamples, maxRows, "training rows")}
		return append(append(head, more...), count("test_samples", 20000, 0, maxRows, "rows of the test set, a fresh draw"),
			Param{Key: "validation_fraction", Want: validationParam.Want, valid: isShare,
				Doc: "rows for the decisions of train.patience, as a share of the training rows; a fresh draw too. Without any, the test rows decide"}, seedParam)
	}
	noise := func(def float64) Param {
		return number("noise", def, 0, false, "standard deviation σ of the normal noise added to both coordinates")
	}
	// weightsWithin is for formats whose row_weights names an array or a column of the same file.
	weightsWithin := func(params []Param) []Param {
		for i := range params {
			params[i].File = params[i].File && params[i].Key != "row_weights"
		}
		return params
	}
	// word is a key that takes one of two words, without a default.
	word := func(key, a, b, doc string) Param {
		return Param{Key: key, Want: a + " or " + b, Doc: doc, valid: func(v reflect.Value) bool { return v.String() == a || v.String() == b }}
	}
	channels := word("channels", "first", "last", "where the channels of rows with three axes are; left out, the shape decides, as for [28, 28, 3], or the key is required. "+
		"Images with their channels last are turned to [channels, height, width]")
	isTable := Param{Key: "table", Default: false, Want: "true or false",
		Doc: "each row is a record and each column a quantity of its own, as in a table of text: the model then begins as a mixture, see model.base"}
	missing := Param{Key: "missing", Want: "keep or refuse", valid: func(v reflect.Value) bool { return v.String() == "keep" || v.String() == "refuse" },
		Doc: "for rows with NaN. keep: their other numbers are used, which is the default with model.transform: auto and needs it; refuse: they are an error"}
	// archiveParams are the keys of a file with several arrays; what is the word for such an array.
	archiveParams := func(what string) []Param {
		return weightsWithin(FileParams("the file",
			Param{Key: "array", Doc: "name of the " + what + "; may be left out if the file has a single one besides the labels, or one that is called x, data or images", Want: "a name"},
			Param{Key: "labels", Doc: "name of " + article(what) + " of whole numbers or words, one for each row, or with a column for each class; left out, the rows have no labels, unless the file names them", Want: "a name"},
			contextParam("name of the "+what+" with the context x of each row, a vector or an image", "one name", func(v reflect.Value) bool { return v.Len() == 1 && v.Index(0).String() != "" }),
			Param{Key: "repeats", Doc: "name of " + article(what) + " of whole numbers: how often each row occurs in the training. The rows are split first, so no copy is a test row, and a test row counts once", Want: "a name"},
			isTable, subjectParam, missing, channels))
	}
	ring := number("radius", 1, 0, true, "radius R")
	all := []Kind{
		{"two_moons", "half circles (cos θ, sin θ) and (1 − cos θ, ½ − sin θ), θ evenly spaced over [0, π], plus σz", toy(1, noise(0.05)), Traits{distribution: moonsDistribution, draw: func(c Config, n int, src draws) ([]float64, []int) { return twoMoons(n, *c.Noise, src) }}},
		{"gaussian_mixture", "K equal Gaussians c + std·z with centres R(cos 2πk/K, sin 2πk/K)", toy(1,
			count("components", 8, 1, 10_000, "number K of Gaussians"), number("std", 0.05, 0, false, "standard deviation of each Gaussian"), ring), ofCentres(ringCentres)},
		{"eight_gaussians", "8 equal Gaussians c + std·z at distance `scale` from 0, on the axes and the diagonals", toy(1,
			number("std", 0.02, 0, false, "standard deviation of each Gaussian"), number("scale", 2, 0, true, "distance of the centres from 0")), ofCentres(compassCentres)},
		{"swiss_roll", "t(cos t, sin t) + σz with t = aπ(1 + 2U); then the mean is taken off and everything divided by twice the mean of the columns' standard deviations", toy(2,
			noise(0.05), number("arclength", 3, 0, true, "a, sets the number of turns")),
			Traits{scale: rollScaling, draw: func(c Config, n int, src draws) ([]float64, []int) {
				return swissRoll(n, *c.Noise, *c.Arclength, src), nil
			}}},
		{"circle", "R(cos 2πU, sin 2πU) + σz", toy(1, noise(0.05), ring), Traits{distribution: circleDistribution, draw: func(c Config, n int, src draws) ([]float64, []int) { return circle(n, *c.Noise, *c.Radius, src), nil }}},
		{"checkerboard", "uniform on the unit cells of [−L, L]² with ⌊x⌋ + ⌊y⌋ odd, plus σz", toy(1, noise(0),
			number("range_limit", 4, 0, true, "L, half the side of the board")),
			Traits{distribution: boardDistribution, draw: func(c Config, n int, src draws) ([]float64, []int) {
				return checkerboard(n, *c.Noise, *c.RangeLimit, src), nil
			}}},
		{"pinwheel", "K blades: radius ρt, angle 2πk/K + κt + αz with t = √U, plus σz", toy(1, noise(0.05),
			count("classes", 5, 1, 10_000, "number K of blades"), number("radial_scale", 2, 0, true, "length ρ of a blade"),
			number("angular_scale", 0.1, 0, false, "width α of a blade, in radians"), number("spiral_scale", 5, math.Inf(-1), false, "twist κ of a blade, in radians")), Traits{draw: pinwheel}},
		{"grid", "m² points with coordinates evenly spaced over [−L, L], both ends included, plus σz", append([]Param{
			count("per_dim", 10, 1, 1000, "m, points a side; the training set has m² rows"), number("range_limit", 1, 0, true, "L, half the side of the grid"), noise(0.01)},
			toy(1)[1:]...), Traits{distribution: gridDistribution, draw: func(c Config, n int, src draws) ([]float64, []int) {
			return grid(n, *c.PerDim, *c.RangeLimit, *c.Noise, src), nil
		}}},
		{"mixture", "draws from a mixture of Gaussians N(meansₖ, std² I), component k with probability weightsₖ; in any dimension", toy(1,
			Param{Key: "means", Doc: "centres, one list of coordinates each", Want: "points of finite coordinates, as many each, such as [[-6], [6]]", Required: true,
				valid: func(v reflect.Value) bool { return arePoints(v.Interface().([][]float64)) }},
			Param{Key: "weights", Doc: "masses of the components, which need not sum to 1; left out, all are equal", Want: "positive numbers",
				valid: func(v reflect.Value) bool {
					weights := v.Interface().([]float64)
					return len(weights) > 0 && !slices.ContainsFunc(weights, func(w float64) bool { return !(w > 0) || math.IsInf(w, 0) })
				}},
			number("std", 1, 0, true, "standard deviation of each Gaussian")),
			Traits{distribution: func(c Config) *Distribution { return gaussiansDistribution(c.Means, shares(c), *c.Std) }, draw: func(c Config, n int, src draws) ([]float64, []int) {
				return weighted(n, c.Means, shares(c), *c.Std, src)
			}}},
		{"npz", "an array of a NumPy .npz file, or the sparse matrix that SciPy saved, one row an entry of its first axis", archiveParams("array"), Traits{Holds: File.isNPZ, read: readNPZTable, join: joinArrays}},
		{"safetensors", "a tensor of a safetensors file, one row an entry of its first axis", archiveParams("tensor"), Traits{Holds: File.isSafetensors, read: readSafetensorsTable, join: joinArrays}},
		{"pt", "a tensor that torch.save wrote, alone or in a dictionary or a list, one row an entry of its first axis; nothing that the file asks for is run", archiveParams("tensor"), Traits{Holds: File.isTorch, read: readTorchTable, join: joinArrays}},
		{"npy", "the array of a NumPy .npy file, one row an entry of its first axis", FileParams("the file", isTable, subjectParam, missing, channels), Traits{Holds: func(f File) bool { return f.begins("\x93NUMPY") }, read: readNPYTable, join: joinArrays}},
		{"idx", "an array of a file in MNIST's IDX format, plain or packed by gzip, one row for each entry of its first axis: [28, 28] for an image. " +
			"Or a folder with MNIST's four files, of which t10k-images-idx3-ubyte has the test rows", FileParams("the file or the folder",
			Param{Key: "labels", Doc: "IDX file of the labels; a relative path starts at the folder of path; left out, the rows have no labels", Want: "a file name", File: true},
			Param{Key: "test_labels", Doc: "labels for the rows of test_path", Want: "a file name", File: true}, channels), Traits{Holds: func(f File) bool { return f.isIDX() || f.isIDXFolder() }, read: readIDXTable, join: joinArrays}},
		{"images", "the images of a folder, PNG, JPEG, GIF, BMP, WebP or TIFF, all of one size, or of its sub-folders, one a class; grey [height, width], colour [3, height, width]. " +
			"Numbers are those of the file: 0 to 255, or 0 to 65535 where images have 16 bits a channel",
			FileParams("the folder", word("background", "black", "white", "the background of transparent pixels; left out, they are refused")), Traits{Holds: func(f File) bool { return f.Folder && !f.isIDXFolder() }, read: readImages}},
		{"cifar10", "the binary version of CIFAR-10: images [3, 32, 32] of bytes, with their labels. In its folder cifar-10-batches-bin, test_batch.bin has the test rows",
			FileParams("the folder, or one of its files"), Traits{Holds: File.isCIFAR, read: readCIFARTable, join: joinArrays}},
		{"fasta", "aligned sequences of a family in FASTA, Stockholm, Clustal or PHYLIP format or one on each line, plain or packed by gzip: categories, the gap first, or whatever letters the file has", fastaParams(), Traits{Holds: File.isAligned, States: "categorical", Aligned: true, read: readAlignment}},
		{"csv", "the rows of a table in text, plain or packed by gzip: what separates its fields, its decimal mark and its header are found if they are certain",
			weightsWithin(tableParams(FileParams("the file"))), Traits{Table: true, read: readCSV, join: joinCSV}},
		{"xlsx", "the rows of a sheet of an Excel workbook; titles, units and totals are found as in a table in text", weightsWithin(cellParams(sheetParam, "separator", "encoding")), Traits{Table: true, Holds: File.isWorkbook, read: readWorkbook}},
		{"parquet", "the rows of a Parquet file, without the index of pandas; a list is a column for each of its values, a map for each of its keys", weightsWithin(cellParams(nil, "separator", "encoding", "decimal", "header", "skip")),
			Traits{Table: true, Holds: File.isParquet, read: readParquet, join: joinParquet}},
		{"jsonl", "the records of JSON Lines, objects or lists, or of one JSON list of them; nested values are columns such as position.x",
			weightsWithin(cellParams(nil, "separator", "decimal", "skip")), Traits{Table: true, Holds: File.isJSON, read: readJSONLines, join: joinJSONLines}},
	}
	for _, k := range all {
		if k.join != nil { // path is the first key
			k.Params[0].Doc = strings.Replace(k.Params[0].Doc, ";", ", or shards: a folder, a pattern such as part-* or a list;", 1)
		}
	}
	return all
}

func article(what string) string {
	if what[0] == 'a' {
		return "an " + what
	}
	return "a " + what
}

func isShare(v reflect.Value) bool { return v.Float() >= 0 && v.Float() < 1 }

// Keys that all files have. Distributions have the seed too.
var (
	seedParam       = Param{Key: "seed", Doc: "seed of only the data; left out, the experiment's", Want: "a whole number of at least 0"}
	validationParam = Param{Key: "validation_fraction", Want: "a share in [0, 1)", valid: isShare,
		Doc: "share of the rows that neither train nor test, for the decisions of train.patience; without any, the test rows decide, and their final figure is a little too good"}
	testPathParam = Param{Key: "test_path", Want: "a file name",
		Doc: "file with the rows of the test set, instead of test_fraction; a relative path starts at the folder of path", File: true}
)

// arePoints reports whether there are points, all finite and of one dimension.
func arePoints(points [][]float64) bool {
	for _, p := range points {
		if len(p) == 0 || len(p) != len(points[0]) || !stats.AllFinite(p) {
			return false
		}
	}
	return len(points) > 0
}
