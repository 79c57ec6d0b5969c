package model

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/energy/molecule"
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"

	"gonum.org/v1/gonum/floats"
)

// Constants has the numbers of a model that are not parameters of its network f. With z = (x − Data.Shift)·Data.Scale the
// energy of a point x, in the units of the data, is
//
//	E(x) = (f(z) − log q(z)) / Temperature
//
// and exp(−E) its density up to a constant. A field has no energy and only uses Data. For a table with model.transform: auto, z is a
// monotone map of each column instead, and E has the term −log |det ∂z/∂x| too: use [Model.EnergiesAt].
type Constants struct {
	Base        *models.Gaussian      // q; nil for E = f/Temperature
	Mixture     *models.NormalMixture // q instead of Base, which then has its moments; nil for most models
	Sites       []float64             // for discrete states, where q has independent sites: their Logs, see [models.Sites]; nil for E = f
	Fitted      []float64             // numbers of the network itself, see [models.Fitted]; nil for most models
	Data        datasets.Affine       // with an entry for each number of a state, also if z = x
	Temperature float64               // temperature of the loss, usually 1

	flat flat.Base // q under model.base: flat, where Base is nil
	// ellipsoid holds the training rows, and has their covariance; nil for none. It replaces flat, which is only kept for earlier readers.
	// With Mixture, the network gets its states projected onto it, and not whitened.
	ellipsoid flat.Base
	student   *students.Mixture // a factor on that q under model.base: student or student_mixture; else nil
	// refit asks a build to fit flat, ellipsoid and domain to its own rows, see [BuildWarm].
	refit      bool
	domain     *domain.Domain        // of z; nil for all of space. Base ignores its closed intervals
	molecule   *molecule.Molecule    // of z, whose wall is added to f; nil for most models
	transform  *columns.Transform    // from the units of the data to z; nil for most models
	covariance *spectral.Covariance  // of z under tempering.covariance; else nil
	channels   *imagefit.ChannelMaps // from the scaled rows to z under tempering.transform; else nil

	context        datasets.Affine  // of a conditional model's contexts, with an entry for each number; zero for other models
	contextMixture *mdn.Network     // its reference; nil for none
	contextBase    bool             // contextMixture is q too, and Base is nil
	support        *columns.Support // of the training contexts, in the units of the data; nil for runs of earlier versions
}

// Names of the constants in files with weights, in the metadata and as tensors.
const (
	constantsPrefix = "kelvin."
	baseKey         = constantsPrefix + "base"
	baseMean        = constantsPrefix + "base.mean"
	baseStd         = constantsPrefix + "base.std"
	baseFlat        = constantsPrefix + "base.flat"      // see [flat.Base]
	baseEllipsoid   = constantsPrefix + "base.ellipsoid" // likewise
	baseStudent     = constantsPrefix + "base.student"   // see [students.Mixture.Numbers]
	baseLogs        = constantsPrefix + "base.logs"
	baseWeights     = constantsPrefix + "base.weights" // for a mixture, like the following ones: [K]
	baseMeans       = constantsPrefix + "base.means"   // [K, dim]
	baseFactors     = constantsPrefix + "base.factors" // [K, dim, dim], or [K, dim] where covariances are diagonal
	baseShares      = constantsPrefix + "base.shares"  // [J]
	baseWidths      = constantsPrefix + "base.widths"  // [J]
	scalesKey       = constantsPrefix + "base.scales"  // instead of these, see [scales.Mixture.Numbers]
	// These two can be computed from the mixture, and are only stored for other programs.
	whiteningMean   = constantsPrefix + "whitening.mean"
	whiteningMatrix = constantsPrefix + "whitening.matrix" // [dim, dim], or [dim] of a diagonal
	transformKey    = constantsPrefix + "transform"        // JSON; as bytes in a tensor, which earlier versions refuse
	discreteKey     = constantsPrefix + "base.discrete"    // JSON, like the transform
	channelsKey     = constantsPrefix + "channels"         // JSON, like the transform
	domainKey       = constantsPrefix + "domain"           // see [domain.Domain.Numbers]
	symmetriesKey   = constantsPrefix + "symmetries"       // see [domain.Domain.Symmetries]
	moleculeKey     = constantsPrefix + "molecule"         // see [molecule.Molecule.Numbers]
	fittedKey       = constantsPrefix + "fitted"
	covarianceKey   = constantsPrefix + "covariance" // see [spectral.Covariance.Numbers]
	dataShift       = constantsPrefix + "data.shift"
	dataScale       = constantsPrefix + "data.scale"
	temperatureKey  = constantsPrefix + "temperature"
)

// listedNumbers is the largest dimension for which the constants are also written to the metadata, as text.
const listedNumbers = 100_000

// listedFactors is that limit for the covariances of a mixture, which is above what the defaults of a wide table need.
const listedFactors = 1 << 20

// Constants returns the constants of the model.
func (m *Model) Constants() Constants {
	dim := m.Data.Dim
	c := Constants{Base: m.Base, flat: m.wall, ellipsoid: m.ellipsoid, student: m.students.base, domain: m.domain, molecule: m.molecule, Mixture: m.Mixture, transform: m.table.transform, covariance: m.Noise.Covariance(), channels: m.Noise.Channels, Temperature: 1, Data: datasets.Affine{Shift: make([]float64, dim), Scale: slices.Repeat([]float64{1}, dim)}}
	if q, ok := m.chains.Spec.Base.(*models.Sites); ok {
		c.Sites = q.Logs
	}
	if f, ok := m.Network.(models.Fitted); ok {
		c.Fitted = f.Fitted()
	} else if m.Noise.Levels != nil {
		c.Fitted = []float64{m.Noise.Levels.Low, m.Noise.Levels.High}
	}
	if m.Config.Data.Path != "" && m.Data.Scale != nil { // the scaling of a toy set is part of its distribution
		c.Data = m.Data.Affine
	}
	if m.data.Temperature > 0 {
		c.Temperature = m.data.Temperature
	}
	m.Contexts().addConstants(&c)
	return c
}

// tensors returns the constants as float64.
func (c Constants) tensors() []checkpoint.Tensor {
	out := slices.Concat(vector(dataShift, c.Data.Shift), vector(dataScale, c.Data.Scale))
	out = append(out, checkpoint.Tensor{Name: temperatureKey, Shape: []int{}, Data: []float64{c.Temperature}})
	if c.Base != nil && c.Mixture == nil { // programs that only know Gaussians must not read a mixture as one
		out = slices.Concat(out, vector(baseMean, c.Base.Mean), vector(baseStd, c.Base.Std))
	}
	if c.channels != nil {
		out = append(out, asJSON(channelsKey, c.channels))
	}
	out = slices.Concat(out, vector(baseFlat, c.flat), vector(baseEllipsoid, c.ellipsoid), vector(domainKey, c.domain.Numbers()), vector(symmetriesKey, c.domain.Symmetries()), vector(moleculeKey, c.molecule.Numbers()), vector(baseLogs, c.Sites), vector(fittedKey, c.Fitted), vector(covarianceKey, c.covariance.Numbers()))
	if c.student != nil {
		out = append(out, vector(baseStudent, backend.To64(c.student.Numbers()))...)
	}
	if q := scalesOf(&c); q != nil {
		return append(out, vector(scalesKey, q.Numbers())...)
	}
	return slices.Concat(out, c.tableTensors(), c.contextTensors())
}

// asJSON returns a tensor with the bytes of a value's JSON.
func asJSON(name string, v any) checkpoint.Tensor {
	text, _ := json.Marshal(v) // cannot fail, since all numbers are finite
	return checkpoint.Tensor{Name: name, Shape: []int{len(text)}, Data: text}
}

// jsonKeys are the names of the constants that are JSON.
var jsonKeys = []string{transformKey, discreteKey, channelsKey, supportKey}

// vector returns one tensor of rank 1, or none for nil.
func vector(name string, values []float64) []checkpoint.Tensor {
	if values == nil {
		return nil
	}
	return []checkpoint.Tensor{{Name: name, Shape: []int{len(values)}, Data: values}}
}

// formula returns the name of the base, and the energy in terms of the stored constants, for other programs that read the file.
func (c Constants) formula() (base, energy string) {
	switch {
	case c.context.Scale != nil:
		return c.contextFormula()
	case c.Sites != nil:
		return "sites", "E(x) = f(x) - sum(x * base.logs), up to a constant"
	case scalesOf(&c) != nil:
		return scalesBase, c.scalesFormula()
	case c.Mixture != nil:
		return "mixture", c.tableFormula()
	case c.channels != nil && c.Base == nil:
		return "none", "E(x) = f(z) - log |det dz/du|, z = channels(u), u = (x - data.shift) * data.scale"
	case c.channels != nil:
		return "gaussian", "E(x) = f(z) - log N(z; base.mean, base.std) - log |det dz/du|, z = channels(u), u = (x - data.shift) * data.scale"
	case c.student != nil:
		base, c.student = nameStudentBase(c.student), nil
		_, alone := c.formula()
		return base, alone + "; f(z) is the network less log t(z), where t is base.student" + studentsFormula
	case c.ellipsoid != nil:
		return "flat", "E(x) = (f(z) + 2 max(0, r - radius)^2)" + scalingFormula + ellipsoidFormula
	case c.flat != nil:
		return "flat", "E(x) = (f(z) + 2 max(0, |(z - mean) / std| - radius)^2)" + scalingFormula + ", base.flat = [mean, std, radius]"
	case c.Base != nil:
		return "gaussian", "E(x) = (f(z) - log N(z; base.mean, base.std))" + scalingFormula
	}
	return "none", "E(x) = f(z)" + scalingFormula
}

// scalesBase is the name of a scale mixture in the metadata.
const scalesBase = "scale_mixture"

// scalingFormula ends the formula of an energy whose states are scaled rows.
const scalingFormula = " / temperature, z = (x - data.shift) * data.scale"

// studentsFormula defines a Student mixture by its numbers.
const studentsFormula = " = [K, rank, columns, log weights, degrees of freedom, means, the lower triangles or the diagonals of W]: " +
	"the sum over k of weight[k] det W[k] Student(W[k] (z[columns] - mean[k]); degrees[k])"

// moleculeFormula defines the wall of a molecule.
const moleculeFormula = "; f(z) is the network plus 2 max(0, |(d - mean) / std| - radius)^2, molecule = [atoms, parents, partners, cuts, centre, mean, std, radius], " +
	"where d has the distances of atoms[i] from atoms[parents[i]] for i > 0, and then from atoms[parents[parents[i]]] for i > 1"

// ellipsoidFormula defines the radius r of a state.
const ellipsoidFormula = ", r = |A (z - mean)|, base.ellipsoid = [mean, A or the diagonal of its inverse, radius]"

// metadata returns the constants as text, with lists as JSON.
func (c Constants) metadata() map[string]string {
	base, energy := c.formula()
	if c.domain != nil {
		energy += ", with z in the domain = [lower bounds, upper bounds, periodic, origin, normals, tolerance], where the base ignores coordinates with two bounds"
	}
	if c.molecule != nil {
		energy += moleculeFormula
	}
	out := map[string]string{baseKey: base, constantsPrefix + "energy": energy}
	for _, t := range c.tensors() {
		values, numbers := t.Data.([]float64)
		switch {
		case !numbers:
			out[t.Name] = string(t.Data.([]byte))
		case len(t.Shape) == 0:
			out[t.Name] = strconv.FormatFloat(values[0], 'g', -1, 64)
		case len(values) <= listedNumbers, t.Name == baseEllipsoid, t.Name == baseStudent && base == studentBase, (t.Name == baseFactors || t.Name == covarianceKey || slices.Contains(ofContext, t.Name)) && len(values) <= listedFactors:
			text, _ := json.Marshal(values) // cannot fail, since all are finite
			out[t.Name] = string(text)
		}
	}
	return out
}

// TakeConstants separates the tensors of a file into those of the network and the constants, which may also be in its metadata. The
// constants are nil if the file has none, like files of other programs and of the first versions of Kelvin.
func TakeConstants(tensors []checkpoint.Tensor, metadata map[string]string) (rest []checkpoint.Tensor, c *Constants, err error) {
	found := map[string][]float64{}
	for _, name := range slices.Concat([]string{baseMean, baseStd, baseFlat, baseEllipsoid, baseStudent, domainKey, symmetriesKey, moleculeKey, baseLogs, fittedKey, covarianceKey, scalesKey, dataShift, dataScale, temperatureKey, baseMeans, baseFactors}, ofMixture, ofContext) {
		text, ok := metadata[name]
		if !ok {
			continue
		}
		if !strings.HasPrefix(text, "[") {
			text = "[" + text + "]"
		}
		var values []float64
		if err := json.Unmarshal([]byte(text), &values); err != nil {
			return nil, nil, fmt.Errorf("metadata %s: %w", name, err)
		}
		found[name] = values
	}
	texts := map[string][]byte{}
	for _, name := range jsonKeys {
		texts[name] = []byte(metadata[name])
	}
	for _, t := range tensors {
		if !strings.HasPrefix(t.Name, constantsPrefix) {
			rest = append(rest, t)
			continue
		}
		if text, is := t.Data.([]byte); is && slices.Contains(jsonKeys, t.Name) {
			texts[t.Name] = text
			continue
		}
		switch values := t.Data.(type) {
		case []float64:
			found[t.Name] = values
		case []float32:
			found[t.Name] = backend.To64(values)
		default:
			return nil, nil, fmt.Errorf("tensor %q: %s, want floating-point numbers", t.Name, t.DType())
		}
	}
	if found[dataScale] == nil {
		return rest, nil, nil // Kelvin always writes both
	}
	if metadata[baseWeights] != "" && (found[baseFactors] == nil || found[baseMeans] == nil) || metadata[baseKey] == scalesBase && found[scalesKey] == nil ||
		models.HasWall(metadata[baseKey]) && found[baseFlat] == nil || metadata[baseKey] == largeBase && found[baseStudent] == nil {
		return rest, nil, nil // the base was too large for the metadata
	}
	c = &Constants{Data: datasets.Affine{Shift: found[dataShift], Scale: found[dataScale]}, flat: found[baseFlat], ellipsoid: found[baseEllipsoid], Sites: found[baseLogs], Fitted: found[fittedKey], Temperature: 1}
	if found[baseMean] != nil || found[baseStd] != nil {
		c.Base = &models.Gaussian{Mean: found[baseMean], Std: found[baseStd]}
	}
	if err := c.takeTable(found, texts); err != nil {
		return nil, nil, err
	}
	if err := c.takeScales(found[scalesKey]); err != nil {
		return nil, nil, err
	}
	if err := c.takeContext(found, texts[supportKey]); err != nil {
		return nil, nil, err
	}
	if c.student, err = students.Parse(backend.To32(found[baseStudent]), len(c.Data.Scale)); err != nil {
		return nil, nil, fmt.Errorf("%s: %w", baseStudent, err)
	}
	if c.domain, err = domain.Parse(found[domainKey], len(c.Data.Scale)); err != nil {
		return nil, nil, fmt.Errorf("%s: %w", domainKey, err)
	}
	if c.domain, err = c.domain.WithSymmetries(found[symmetriesKey]); err != nil {
		return nil, nil, fmt.Errorf("%s: %w", symmetriesKey, err)
	}
	if c.molecule, err = molecule.Parse(found[moleculeKey], len(c.Data.Scale)); err != nil {
		return nil, nil, fmt.Errorf("%s: %w", moleculeKey, err)
	}
	if numbers := found[covarianceKey]; numbers != nil {
		if c.covariance, err = spectral.Parse(numbers, len(c.Data.Scale)); err != nil {
			return nil, nil, fmt.Errorf("%s: %w", covarianceKey, err)
		}
	}
	if text := texts[channelsKey]; len(text) > 0 {
		if c.channels, err = imagefit.ParseChannels(text, len(c.Data.Scale)); err != nil {
			return nil, nil, fmt.Errorf("%s: %w", channelsKey, err)
		}
	}
	if t := found[temperatureKey]; len(t) == 1 {
		c.Temperature = t[0]
	}
	return rest, c, c.validate()
}

// validate reports every fault with its name in files.
func (c *Constants) validate() error {
	var errs []error
	if c.Base != nil {
		if err := c.Base.Validate(); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", baseKey, err))
		}
	}
	if err := c.flat.Validate(len(c.Data.Scale)); c.flat != nil && err != nil {
		errs = append(errs, fmt.Errorf("%s: %w", baseFlat, err))
	}
	if err := c.ellipsoid.Validate(len(c.Data.Scale)); c.ellipsoid != nil && err != nil {
		errs = append(errs, fmt.Errorf("%s: %w", baseEllipsoid, err))
	}
	for _, t := range c.tensors() {
		if len(t.Shape) == 1 && !slices.Contains(ofMixture, t.Name) && !slices.Contains(ofContext, t.Name) && t.Name != baseFlat && t.Name != baseEllipsoid && t.Name != baseStudent && t.Name != domainKey && t.Name != symmetriesKey && t.Name != moleculeKey && t.Name != fittedKey && t.Name != covarianceKey && t.Name != scalesKey && !slices.Contains(jsonKeys, t.Name) && t.Shape[0] != len(c.Data.Scale) {
			errs = append(errs, fmt.Errorf("%s: %d numbers, want %d as %s has", t.Name, t.Shape[0], len(c.Data.Scale), dataScale))
		}
	}
	finite := func(v float64) bool { return v-v == 0 }
	for i, v := range c.Data.Scale {
		if !finite(v) || v == 0 || i < len(c.Data.Shift) && !finite(c.Data.Shift[i]) {
			errs = append(errs, fmt.Errorf("%s, %s: number %d is not finite, or a scale of 0", dataShift, dataScale, i))
			break
		}
	}
	if !(c.Temperature > 0) || !finite(c.Temperature) {
		errs = append(errs, fmt.Errorf("%s: %g, want a positive number", temperatureKey, c.Temperature))
	}
	return errors.Join(errs...)
}

// Differs describes the differences between the constants of two models that are larger than rounding; "" if there are none.
func (c Constants) Differs(from Constants) string {
	const rounding = 1e-9
	same := func(centre, width, otherCentre, otherWidth []float64) bool {
		if len(centre) != len(otherCentre) {
			return false
		}
		for i := range centre {
			unit := max(math.Abs(centre[i]), math.Abs(width[i]))
			if math.Abs(centre[i]-otherCentre[i]) > rounding*unit || math.Abs(width[i]-otherWidth[i]) > rounding*math.Abs(width[i]) {
				return false
			}
		}
		return true
	}
	widths := func(scale []float64) []float64 {
		out := make([]float64, len(scale))
		for i, v := range scale {
			out[i] = 1 / v
		}
		return out
	}
	var what []string
	if (c.Base == nil) != (from.Base == nil) || c.Base != nil && !same(c.Base.Mean, c.Base.Std, from.Base.Mean, from.Base.Std) {
		what = append(what, "the base")
	} else if !c.sameTable(from) || !floats.EqualApprox(c.flat, from.flat, rounding) || !floats.EqualApprox(c.ellipsoid, from.ellipsoid, rounding) ||
		!slices.Equal(c.student.Numbers(), from.student.Numbers()) {
		what = append(what, "the base")
	}
	if !floats.EqualApprox(c.domain.Numbers(), from.domain.Numbers(), rounding) {
		what = append(what, "the domain")
	}
	ones := func(v []float64) []float64 { return slices.Repeat([]float64{1}, len(v)) }
	if c.Sites != nil && from.Sites != nil && !same(c.Sites, ones(c.Sites), from.Sites, ones(from.Sites)) {
		what = append(what, "the base")
	}
	if c.Fitted != nil && from.Fitted != nil && !same(c.Fitted, ones(c.Fitted), from.Fitted, ones(from.Fitted)) {
		what = append(what, "what the model takes from the data")
	}
	if own, other := c.covariance.Numbers(), from.covariance.Numbers(); own != nil && other != nil && !same(own, ones(own), other, ones(other)) {
		what = append(what, "the covariance")
	}
	if !same(c.Data.Shift, widths(c.Data.Scale), from.Data.Shift, widths(from.Data.Scale)) || !reflect.DeepEqual(c.channels, from.channels) {
		what = append(what, "the scaling of the data")
	}
	if math.Abs(c.Temperature-from.Temperature) > rounding*c.Temperature {
		what = append(what, "the temperature")
	}
	return strings.Join(append(what, c.contextDiffers(from)...), " and ")
}
