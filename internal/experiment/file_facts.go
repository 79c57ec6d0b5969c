package experiment

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/energy/terms"
	"github.com/kelvin-ebm/kelvin/internal/energy/whiten"
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file reads what the defaults take from the data and from the model's file. It ignores their faults, which the training reports.

// fileCache has what was read for an experiment and its copies.
type fileCache struct{ answers sync.Map }

// cached returns the result of read, which runs once for a question. That must have all that the answer depends on.
func cached[T any](c *Config, read func() T, question ...any) T {
	key, _ := json.Marshal(question) // It fails only for numbers that are not finite, with which nothing can be read.
	answer, _ := c.facts.files.answers.LoadOrStore(fmt.Sprintf("%T %s", read, key), sync.OnceValue(read))
	return answer.(func() T)()
}

// readsFiles reports whether the defaults may follow the data and the network.
func (c *Config) readsFiles() bool { return c.facts.files != nil && !c.facts.onlyRate }

// SeeModel allows reading the model's file for a default that depends on it: the learning rate follows the number of its
// parameters. [Load] calls it, [Parse] does not. The file is only read if the default is needed, and its faults are reported when the model is
// built.
func (c *Config) SeeModel() {
	if f := c.facts; c.Model.FromFile() && f.files == nil {
		f.files, f.onlyRate = &fileCache{}, true
		c.update(f)
	}
}

// dataSize is what the defaults take from the data. It is zero if they could not be read.
type dataSize struct {
	contextAxes int // of a context; 0 for none

	values      int // of a site of discrete data
	rows, dim   int
	low, high   float64       // of the numbers; only under loss.kind: short_run
	radius      float64       // of their flat base
	heavyTails  bool          // see [flat.Base.HasHeavyTails]
	image       []int         // channels, height, width; nil if the rows are not images
	photographs *photographs  // nil for other images
	pixels      commonScaling // of images, see [measurePixels]

	subspace         *domain.Domain // of the rows; nil if they have full rank
	hasExactSubspace bool           // the rows leave it only by their rounding
	hasSteadyBonds   bool           // they are the frames of a molecule, whose rotations the network ignores
	probedRows       []float64      // a few rows [n·dim]
	spread           *flat.Spread   // of the rows; nil without probedRows
	offset           whiten.Offset  // of these too
	centredBlockRows int            // the data.block_rows of a potential's centred frames, if the file's own would be held out in blocks; else 0
	effectiveRows    int            // the ESS of weighted or copied rows of real numbers; else 0

	needsMaps         bool         // see [imagefit.FitChannels]
	mappedPhotographs *photographs // replaces photographs under these maps
}

// isOfPotential reports whether the rows were centred for a network that ignores translations.
func (s dataSize) isOfPotential() bool { return s.subspace.Ignored() > 0 }

// countEffectiveRows returns the ESS of weighted or copied rows, and else their number.
func (s dataSize) countEffectiveRows() int { return cmp.Or(s.effectiveRows, s.rows) }

// sizeOf returns the size of the rows of a data section, without the keys that follow from it.
func (c *Config) sizeOf(data datasets.Config) dataSize {
	if !c.readsFiles() {
		return dataSize{}
	}
	data.ValidationFraction = nil
	question, needsRange := data, c.Loss.Kind == shortRun
	question.BlockRows, question.Copies, question.Subject = nil, "", "" // A run replaces auto by its result.
	read := func(probesImages bool) dataSize {
		return cached(c, func() dataSize { return c.readSize(data, needsRange, probesImages, nil) }, question, needsRange, c.Seed, c.hasOwnNetwork(), probesImages)
	}
	size := read(c.hasOwnNetwork())
	if size.image != nil && size.dim <= maxMixturePixels && c.recipe == plainRecipe && !c.transport() {
		size = read(true)
	}
	if ofPotential := c.findIgnored(size); ofPotential != nil {
		size = cached(c, func() dataSize { return c.readSize(data, needsRange, true, ofPotential) }, question, needsRange, c.Seed, ofPotential.Numbers())
	}
	if c.hasBounds() && len(c.Model.Periodic) > 0 { // A lattice of angles is no image.
		size.image, size.photographs = nil, nil
	}
	return size
}

// readSize reads the rows, and centres them if it gets the subspace of a potential.
func (c *Config) readSize(data datasets.Config, needsRange, probesImages bool, ofPotential *domain.Domain) (size dataSize) {
	d := c.facts.ownRows
	if d == nil {
		var err error
		if d, _, err = datasets.Open(data, c.Seed, c.Dir, datasets.View{Image: c.Model.Image, FitNone: !needsRange}); err != nil {
			return size
		}
	}
	centredBlockRows := 0
	if ofPotential != nil {
		if d.Blocks.IsSeries() && c.facts.ownRows == nil {
			centredBlockRows = c.measureCentredBlocks(data, d.Affine, ofPotential)
		}
		d = d.Transformed(ofPotential.Wrap)
	}
	depth, height, width, isImage := d.Picture()
	isImage = isImage && min(height, width) >= SmallestSide
	size = dataSize{rows: d.N(), dim: d.Dim, values: d.Space.Values, centredBlockRows: centredBlockRows}
	if needsRange && !d.Space.Discrete() {
		size.low, size.high = rangeOf(d)
	}
	isProbed := (c.hasOwnNetwork() || (!isImage || probesImages) && d.Gaps == nil && d.Context == nil) && d.N() > 0 && !d.Space.Discrete()
	if isProbed && (!isImage || d.Dim <= maxTailsDim) {
		size.probedRows = readEvenly(d, min(d.N(), probedRows))
		rows := readEvenly(d, flat.CountProbedRows(d.N(), d.Dim))
		size.spread = flat.MeasureSpread(rows, d.Dim)
		size.offset = whiten.FindOffset(rows, d.Dim)
	}
	if isProbed && d.Dim <= maxTailsDim {
		size.radius, size.heavyTails = radiusOf(d)
		found := FindSubspace(d)
		size.subspace = found.Subspace()
		size.hasExactSubspace = found.Exact != nil
	}
	size.subspace = ofPotential.AddConstraints(size.subspace)
	size.hasExactSubspace = size.hasExactSubspace || ofPotential != nil
	size.hasSteadyBonds = hasSteadyBonds(d, ofPotential)
	if !d.Space.Discrete() {
		size.effectiveRows = int(math.Round(rowset.ESS(d.Weights)))
		if d.Blocks.HasCopies() {
			size.effectiveRows = min(size.countEffectiveRows(), d.Blocks.CountDistinct())
		}
	}
	if d.Context != nil {
		size.contextAxes = len(d.Context.Shape)
	}
	if isImage {
		size.image = []int{depth, height, width}
		if d.N() > 0 && !d.Space.Discrete() {
			size.photographs, size.pixels = photographsOf(d, size.image, nil), measurePixels(d)
			if maps := imagefit.FitChannels(d, c.Data.Dequantise == "uniform"); maps != nil {
				size.needsMaps, size.mappedPhotographs = true, photographsOf(d, size.image, maps)
			}
		}
	}
	if d.Rows == nil { // large data must not be in memory twice
		hostmem.Release()
	}
	return size
}

// measureCentredBlocks returns the length of blocks for the centred frames of a file, 1 if they are independent, and 0 if it cannot be read.
// The subspace is that of the rows under a scaling.
func (c *Config) measureCentredBlocks(data datasets.Config, scaling datasets.Affine, ofPotential *domain.Domain) int {
	all, err := datasets.Whole(data, c.Seed, c.Dir)
	if err != nil {
		return 0
	}
	found := dependence.Measure(dependence.Rows{N: all.N(), Dim: all.Dim, Read: func(out []float64, i int) {
		copy(out, scaling.Scaled(all.Row(i)))
		ofPotential.Wrap(out)
	}})
	return max(1, found.Choose(dependence.Auto))
}

// readEvenly returns n evenly spaced rows, by their weights, [n·dim].
func readEvenly(d *datasets.Dataset, n int) (rows []float64) {
	for _, i := range rowset.ChooseEvenly(d.N(), n, d.Weights) {
		rows = append(rows, d.Row(i)...)
	}
	return rows
}

// maxTailsDim is the largest dimension in which the tails of the rows are measured.
const maxTailsDim = 512

// probedRows is the number of rows at which the energies of a user's network are compared with those of other points.
const probedRows = 32

// SmallestSide tells images from other arrays with several axes, such as a few channels of a time series.
const SmallestSide = 8

// size returns the size of the data. Without them it is that of MNIST at 14×14, for which the defaults were measured.
func (c *Config) size() dataSize {
	s := c.sizeOf(c.Data)
	if s.dim > 0 {
		return s
	}
	s = dataSize{rows: 60_000, dim: usualPixels, low: -1, high: 1}
	if dim, _, toy := c.Data.Generated(); toy {
		s.dim = dim
	} else if !c.Data.IsTable() {
		s.image = []int{1, 14, 14}
	}
	return s
}

const usualPixels = 14 * 14

// rangeOf returns the lowest and the highest number of a sample of the rows; low is above high if there are none.
func rangeOf(d *datasets.Dataset) (low, high float64) {
	low, high = math.Inf(1), math.Inf(-1)
	n := min(d.N(), max(minProfiled, profiledNumbers/d.Dim))
	for i := range n {
		for _, v := range d.Row(i * d.N() / n) {
			if !math.IsNaN(v) {
				low, high = min(low, v), max(high, v)
			}
		}
	}
	return low, high
}

// radiusOf returns the radius of the rows' flat base, 0 if they have none, and whether their tails are heavy.
func radiusOf(d *datasets.Dataset) (radius float64, heavyTails bool) {
	rows := rowset.ChooseByWeight(d.N(), d.Dim, false, d.Weights)
	read := func(out []float64, k int) { d.ReadRow(out, rows[k]) }
	q, err := models.FitGaussianTo(len(rows), d.Dim, read, 1)
	if err != nil {
		return 0, false
	}
	base := flat.Fit(q, 0, len(rows), read)
	return base.Radius(), base.HasHeavyTails(len(rows), read)
}

// foundCategories returns the columns of a table that look like categories; nil if there are none.
func (c *Config) foundCategories() []string {
	if !c.readsFiles() {
		return nil
	}
	return slices.Clone(cached(c, func() []string { return datasets.FindCategories(c.Data, c.Dir) }, c.Data))
}

// numWeights returns the number of parameters of the user's network, or of one that plain.go trains on real numbers; 0 for others, and if it is not known.
func (c *Config) numWeights() int {
	if c.transport() || c.followsFieldRecipe() {
		return c.countFieldWeights()
	}
	if !c.hasOwnNetwork() && c.followsPlainRecipe() && !c.discrete() && c.sizeOf(c.Data).dim > 0 {
		return probed(c, c.sizeOf(c.Data), func(e models.Energy) (int, error) { return models.NumParams(e), nil }, "weights")
	}
	if c.facts.ownEnergy.ofStates || c.facts.files == nil || !c.Model.FromFile() {
		return c.facts.ownEnergy.weights
	}
	return c.energyInFile().weights
}

// ownEnergy is what the defaults take from a user's network.
type ownEnergy struct {
	ofStates bool // it takes the states alone
	weights  int  // their number; 0 if it is not known
}

// energy describes the user's network; it is zero for a built-in one, and if files must not be read.
func (c *Config) energy() ownEnergy {
	if c.facts.ownEnergy.ofStates || !c.readsFiles() || !c.Model.FromFile() {
		return c.facts.ownEnergy
	}
	return c.energyInFile()
}

func (c *Config) energyInFile() ownEnergy {
	return cached(c, c.readEnergy, c.path(c.Model.Path), c.Model.Kind, c.Model.Params)
}

func (c *Config) readEnergy() (e ownEnergy) {
	m, err := c.readImported()
	if err != nil {
		return e
	}
	roles, err := m.Roles()
	e.ofStates = err == nil && len(roles) == 1 && !m.Categories()
	for _, p := range m.Params() {
		size := 1
		for _, n := range p.Shape {
			size *= n
		}
		e.weights += size
	}
	return e
}

func (c *Config) readImported() (*imported.Model, error) {
	content, err := c.ReadFile(c.Model.Path)
	if err != nil {
		return nil, err
	}
	if c.Model.Kind == "onnx" {
		return imported.ReadONNX(content)
	}
	weights, err := c.ReadFile(c.Model.Params)
	if err != nil {
		return nil, err
	}
	first, err := imported.ReadWeights(weights)
	if err != nil {
		return nil, err
	}
	return imported.ReadStableHLO(content, first)
}

// probed returns the answer of a probe of the user's energy for rows of a size, which runs once for a question; zero if it fails.
func probed[T any](c *Config, s dataSize, probe func(models.Energy) (T, error), question ...any) T {
	section := c.Model
	section.Kind = cmp.Or(section.Kind, "mlp")
	section.Base = ""
	section.Subspace = nil
	section.Blend = false
	if section.FromFile() {
		section.Energy = "own"
	}
	if section.TakesImages() && section.Image == nil {
		section.Image = s.image
	}
	return cached(c, func() (none T) {
		energy := c.facts.network
		if energy == nil {
			energy = cached(c, func() models.Energy { return c.buildProbed(section, s.dim) }, section, s.dim) // All probes share it.
		}
		if energy == nil {
			return none
		}
		answer, err := probe(energy)
		return pick(err == nil, answer, none)
	}, section, s.dim, fmt.Sprint(s.offset), question) // The offset tells rows in other units apart.
}

// buildProbed returns the energy of a section for states of dim numbers; nil if it has none.
func (c *Config) buildProbed(section models.Config, dim int) models.Energy {
	standard := models.Gaussian{Mean: make([]float64, dim), Std: slices.Repeat([]float64{1}, dim)}
	network, err := section.BuildFitted(c.ReadFile, dim, 0, models.Fit{Gaussian: &standard})
	if energy, isEnergy := network.(models.Energy); isEnergy && err == nil {
		return energy
	}
	return nil
}

// networkKind is what the recipe of plain energies knows about a network.
type networkKind int

const (
	unknownNetwork networkKind = iota // It is outside of that recipe, or cannot be read, or its rows cannot.
	denseNetwork
	structuredNetwork // see [Config.networkIsStructured]
)

// classifyNetwork returns the kind of the network. All energies of discrete states that are the user's count as dense.
func (c *Config) classifyNetwork() networkKind {
	if !c.followsPlainRecipe() || c.conditional() || c.hasOwnNetwork() && !c.hasEnergyOfStates() {
		return unknownNetwork
	}
	s := c.sizeOf(c.Data)
	if s.dim == 0 || c.numWeights() == 0 {
		return unknownNetwork
	}
	return pick(!c.discrete() && c.networkIsStructured(s), structuredNetwork, denseNetwork)
}

// networkConfines reports whether the user's energy is known to hold its chains on the flat base of the rows, see [flat.Confines].
func (c *Config) networkConfines(s dataSize) bool {
	subspace := pick(value(c.Model.Subspace), s.subspace, nil)
	return probed(c, s, func(energy models.Energy) (bool, error) {
		return flat.Confines(energy, s.spread, subspace, pick(s.heavyTails, 0, s.radius))
	}, "confines", s.radius, subspace.Constraints())
}

// findIgnored returns the subspace across the translations that the user's energy is known to ignore; nil for none. No mixture has the
// symmetries of such a potential, whatever its layers are.
func (c *Config) findIgnored(s dataSize) *domain.Domain {
	if !c.hasOwnNetwork() || s.probedRows == nil || s.image != nil || s.contextAxes > 0 || c.hasBounds() || !c.hasEnergyOfStates() {
		return nil
	}
	return probed(c, s, func(energy models.Energy) (*domain.Domain, error) {
		return flat.FindIgnored(energy, rng.Evenly(s.probedRows, s.dim, min(len(s.probedRows)/s.dim, flat.RowsOfIgnored)))
	}, "ignored")
}

// countTermsOfNegatives returns how many of the loss terms are known to take the negatives.
func (c *Config) countTermsOfNegatives() (n int) {
	for _, term := range c.Loss.Terms {
		takesThem := c.readsFiles() && probed(c, c.sizeOf(c.Data), func(energy models.Energy) (bool, error) {
			content, err := c.ReadFile(term.Path)
			if err != nil {
				return false, err
			}
			return terms.TakesNegatives(content, energy)
		}, "negatives", term.Path)
		n += pick(takesThem, 1, 0)
	}
	return n
}

// networkIsStructured reports whether the user's energy is known to be a formula or a potential.
func (c *Config) networkIsStructured(s dataSize) bool {
	if c.readsImages() && c.followsPlainRecipe() {
		return c.isFormulaOfImages(s)
	}
	return c.probeStructure(s)
}

// probeStructure reports whether the user's energy is known to be a formula, or to share its layers, see [flat.IsStructured].
func (c *Config) probeStructure(s dataSize) bool {
	return probed(c, s, func(energy models.Energy) (bool, error) { return flat.IsStructured(energy, s.spread) }, "structured")
}

// networkHasOtherUnits reports whether the first weights are known not to suit the units of the rows, see [whiten.MaxMismatch].
func (c *Config) networkHasOtherUnits(s dataSize) bool {
	return probed(c, s, func(energy models.Energy) (bool, error) {
		layers, err := whiten.FindLayers(energy, s.spread)
		return layers.MeasureMismatch(energy, models.InitParams(energy, 0), s.probedRows) > whiten.MaxMismatch, err
	}, "mismatch")
}

// steepness returns [flat.Steepness] of the user's energy at points like those of the reference: uniform ones within the range of the rows if
// all coordinates have bounds, and else rows whose columns are shuffled.
func (c *Config) steepness(s dataSize) float64 {
	rows, uniform := s.probedRows, c.hasOnlyClosedBounds()
	if len(rows) == 0 || s.dim > maxTailsDim {
		return 0
	}
	return probed(c, s, func(energy models.Energy) (float64, error) {
		points, random := make([]float64, len(rows)), rng.New(0, rng.InitChains, 0, 0)
		low, high := slices.Min(rows), slices.Max(rows)
		for i := range points {
			if points[i] = rows[random.IntN(len(rows)/s.dim)*s.dim+i%s.dim]; uniform {
				points[i] = low + (high-low)*random.Float64()
			}
		}
		return flat.Steepness(energy, rows, points)
	}, "steepness", uniform, rows)
}
