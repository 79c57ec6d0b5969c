package evaluation

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Constants has the numbers of a model that are not parameters of its network f. With z = (x − Data.Shift)·Data.Scale the
// energy of a point x, in the units of the data, is
//
//	E(x) = (f(z) − log q(z)) / Temperature
//
// and exp(−E) its density up to a constant. A field has no energy and only uses Data. For a table with model.transform: auto, z is a
// monotone map of each column instead, and E has the term −log |det ∂z/∂x| too: use [Parts.EnergiesAt].
type Constants struct {
	Base        *models.Gaussian      // q; nil for E = f/Temperature
	Mixture     *models.NormalMixture // q instead of Base, which then has its moments; nil for most models
	Sites       []float64             // for discrete states, where q has independent sites: their Logs, see [models.Sites]; nil for E = f
	Fitted      []float64             // numbers of the network itself, see [models.Fitted]; nil for most models
	Data        datasets.Affine       // with an entry for each number of a state, also if z = x
	Temperature float64               // temperature of the loss, usually 1

	transform  *columns.Transform   // from the units of the data to z; nil for most models
	covariance *spectral.Covariance // of z under tempering.covariance; else nil
}

// Names of the constants in files with weights, in the metadata and as tensors.
const (
	constantsPrefix = "kelvin."
	baseKey         = constantsPrefix + "base"
	baseMean        = constantsPrefix + "base.mean"
	baseStd         = constantsPrefix + "base.std"
	baseLogs        = constantsPrefix + "base.logs"
	baseWeights     = constantsPrefix + "base.weights" // for a mixture, like the following ones: [K]
	baseMeans       = constantsPrefix + "base.means"   // [K, dim]
	baseFactors     = constantsPrefix + "base.factors" // [K, dim, dim], or [K, dim] where covariances are diagonal
	baseShares      = constantsPrefix + "base.shares"  // [J]
	baseWidths      = constantsPrefix + "base.widths"  // [J]
	// These two can be computed from the mixture, and are only stored for other programs.
	whiteningMean   = constantsPrefix + "whitening.mean"
	whiteningMatrix = constantsPrefix + "whitening.matrix" // [dim, dim], or [dim] of a diagonal
	transformKey    = constantsPrefix + "transform"        // JSON; as bytes in a tensor, which earlier versions refuse
	discreteKey     = constantsPrefix + "base.discrete"    // JSON, like the transform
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
func (p *Parts) Constants() Constants {
	dim := p.Data.Dim
	c := Constants{Base: p.Base, Mixture: p.Mixture, transform: p.transform, covariance: p.covariance(), Temperature: 1, Data: datasets.Affine{Shift: make([]float64, dim), Scale: slices.Repeat([]float64{1}, dim)}}
	if q := p.chains.Spec.SiteBase; q != nil {
		c.Sites = q.Logs
	}
	if f, ok := p.Network.(models.Fitted); ok {
		c.Fitted = f.Fitted()
	}
	if p.Config.Data.Path != "" && p.Data.Scale != nil { // the scaling of a toy set is part of its distribution
		c.Data = p.Data.Affine
	}
	if p.data.Temperature > 0 {
		c.Temperature = p.data.Temperature
	}
	return c
}

// tensors returns the constants as float64.
func (c Constants) tensors() []checkpoint.Tensor {
	base := models.Gaussian{}
	if c.Base != nil && c.Mixture == nil { // programs that only know Gaussians must not read a mixture as one
		base = *c.Base
	}
	var out []checkpoint.Tensor
	add := func(name string, values []float64) {
		if values != nil {
			out = append(out, checkpoint.Tensor{Name: name, Shape: []int{len(values)}, Data: values})
		}
	}
	add(dataShift, c.Data.Shift)
	add(dataScale, c.Data.Scale)
	out = append(out, checkpoint.Tensor{Name: temperatureKey, Shape: []int{}, Data: []float64{c.Temperature}})
	add(baseMean, base.Mean)
	add(baseStd, base.Std)
	add(baseLogs, c.Sites)
	add(fittedKey, c.Fitted)
	add(covarianceKey, c.covariance.Numbers())
	if q := c.Mixture; q != nil {
		real := len(q.Means[0])
		shape := []int{len(q.Factors), real}
		if len(q.Factors[0]) > real {
			shape = append(shape, real)
		}
		out = append(out, checkpoint.Tensor{Name: baseMeans, Shape: []int{len(q.Means), real}, Data: slices.Concat(q.Means...)},
			checkpoint.Tensor{Name: baseFactors, Shape: shape, Data: slices.Concat(q.Factors...)})
		mean, w := q.Whitening()
		add(whiteningMean, mean)
		shape = []int{q.Dim(), q.Dim()}[:min(2, len(w)/q.Dim())]
		out = append(out, checkpoint.Tensor{Name: whiteningMatrix, Shape: shape, Data: w})
		add(baseWeights, q.Weights)
		add(baseShares, q.Shares)
		add(baseWidths, q.Widths)
		if q.Discrete != nil {
			text, _ := json.Marshal(q.Discrete) // cannot fail, since all numbers are finite
			out = append(out, checkpoint.Tensor{Name: discreteKey, Shape: []int{len(text)}, Data: text})
		}
	}
	if c.transform != nil {
		text, _ := json.Marshal(c.transform) // cannot fail, since all numbers are finite
		out = append(out, checkpoint.Tensor{Name: transformKey, Shape: []int{len(text)}, Data: text})
	}
	return out
}

// ofMixture has the names of the lists whose length is not the dimension.
var ofMixture = []string{baseWeights, baseShares, baseWidths}

// takeMixture makes a mixture from its lists and the JSON of its discrete columns, which may be empty; nil if there are none.
func takeMixture(found map[string][]float64, discreteText []byte, dim int) (*models.NormalMixture, error) {
	k := len(found[baseWeights])
	if k == 0 || dim == 0 {
		return nil, nil
	}
	var discrete *categorical.Model
	if len(discreteText) > 0 {
		var read categorical.Model
		if err := cmp.Or(json.Unmarshal(discreteText, &read), read.Validate(k, dim)); err != nil {
			return nil, fmt.Errorf("%s: %w", discreteKey, err)
		}
		discrete = read.Prepared()
		dim = max(1, len(discrete.Real()))
	}
	means, factors := found[baseMeans], found[baseFactors]
	if len(means) != k*dim || len(factors) != k*dim && len(factors) != k*dim*dim {
		return nil, fmt.Errorf("%s, %s: %d and %d numbers for %d components of %d coordinates", baseMeans, baseFactors, len(means), len(factors), k, dim)
	}
	q := &models.NormalMixture{Weights: found[baseWeights], Shares: found[baseShares], Widths: found[baseWidths], Discrete: discrete,
		Means: slices.Collect(slices.Chunk(means, dim)), Factors: slices.Collect(slices.Chunk(factors, len(factors)/k))}
	if err := q.Validate(); err != nil {
		return nil, fmt.Errorf("%s: %w", baseKey, err)
	}
	return q, nil
}

// metadata returns the constants as text, with lists as JSON.
func (c Constants) metadata() map[string]string {
	out := map[string]string{baseKey: "none", constantsPrefix + "energy": "E(x) = f(z) / temperature, z = (x - data.shift) * data.scale"}
	if c.Base != nil {
		out[baseKey] = "gaussian"
		out[constantsPrefix+"energy"] = "E(x) = (f(z) - log N(z; base.mean, base.std)) / temperature, z = (x - data.shift) * data.scale"
	}
	if c.Mixture != nil {
		out[baseKey] = "mixture"
		out[constantsPrefix+"energy"] = "E(x) = (f(W (z - m)) - log q(z)) / temperature, z = (x - data.shift) * data.scale, m = whitening.mean, W = whitening.matrix, " +
			"q(z) = sum over k, j of base.weights[k] base.shares[j] N(z; base.means[k], base.widths[j]^2 L L^T), L = base.factors[k]"
	}
	if c.transform != nil {
		out[constantsPrefix+"energy"] = strings.Replace(out[constantsPrefix+"energy"], "/ temperature, z = (x - data.shift) * data.scale", "- log |det dz/dx|, z = transform(x)", 1)
	}
	if c.Mixture != nil && c.Mixture.Discrete != nil {
		out[constantsPrefix+"energy"] += "; N is of the real coordinates, times the density of the others by base.discrete, which f gets rounded"
	}
	if c.Sites != nil {
		out[baseKey] = "sites"
		out[constantsPrefix+"energy"] = "E(x) = f(x) - sum(x * base.logs), up to a constant"
	}
	for _, t := range c.tensors() {
		values, numbers := t.Data.([]float64)
		switch {
		case !numbers:
			out[t.Name] = string(t.Data.([]byte))
		case len(t.Shape) == 0:
			out[t.Name] = strconv.FormatFloat(values[0], 'g', -1, 64)
		case len(values) <= listedNumbers, (t.Name == baseFactors || t.Name == covarianceKey) && len(values) <= listedFactors:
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
	for _, name := range append([]string{baseMean, baseStd, baseLogs, fittedKey, covarianceKey, dataShift, dataScale, temperatureKey, baseMeans, baseFactors}, ofMixture...) {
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
	texts := map[string][]byte{transformKey: []byte(metadata[transformKey]), discreteKey: []byte(metadata[discreteKey])}
	for _, t := range tensors {
		if !strings.HasPrefix(t.Name, constantsPrefix) {
			rest = append(rest, t)
			continue
		}
		if text, is := t.Data.([]byte); is && (t.Name == transformKey || t.Name == discreteKey) {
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
	if metadata[baseWeights] != "" && (found[baseFactors] == nil || found[baseMeans] == nil) {
		return rest, nil, nil // the mixture was too large for the metadata
	}
	c = &Constants{Data: datasets.Affine{Shift: found[dataShift], Scale: found[dataScale]}, Sites: found[baseLogs], Fitted: found[fittedKey], Temperature: 1}
	if found[baseMean] != nil || found[baseStd] != nil {
		c.Base = &models.Gaussian{Mean: found[baseMean], Std: found[baseStd]}
	}
	if c.Mixture, err = takeMixture(found, texts[discreteKey], len(c.Data.Scale)); err != nil {
		return nil, nil, err
	}
	if c.Mixture != nil {
		q := c.Mixture.Moments()
		c.Base = &q
	}
	if transform := texts[transformKey]; len(transform) > 0 {
		if c.transform, err = columns.Parse(transform, len(c.Data.Scale)); err != nil {
			return nil, nil, fmt.Errorf("%s: %w", transformKey, err)
		}
	}
	if numbers := found[covarianceKey]; numbers != nil {
		if c.covariance, err = spectral.Parse(numbers, len(c.Data.Scale)); err != nil {
			return nil, nil, fmt.Errorf("%s: %w", covarianceKey, err)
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
	for _, t := range c.tensors() {
		if len(t.Shape) == 1 && !slices.Contains(ofMixture, t.Name) && t.Name != fittedKey && t.Name != covarianceKey && t.Name != transformKey && t.Name != discreteKey && t.Shape[0] != len(c.Data.Scale) {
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
	} else if !sameMixture(c.Mixture, from.Mixture) || !reflect.DeepEqual(c.transform, from.transform) {
		what = append(what, "the base")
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
	if !same(c.Data.Shift, widths(c.Data.Scale), from.Data.Shift, widths(from.Data.Scale)) {
		what = append(what, "the scaling of the data")
	}
	if math.Abs(c.Temperature-from.Temperature) > rounding*c.Temperature {
		what = append(what, "the temperature")
	}
	return strings.Join(what, " and ")
}

// sameMixture reports whether two mixtures are equal up to rounding; nil means that there is no mixture.
func sameMixture(a, b *models.NormalMixture) bool {
	if a == nil || b == nil {
		return a == b
	}
	near := func(a, b []float64) bool {
		return slices.EqualFunc(a, b, func(x, y float64) bool { return math.Abs(x-y) <= 1e-9*(1+math.Abs(x)) })
	}
	return reflect.DeepEqual(a.Discrete, b.Discrete) && near(a.Weights, b.Weights) && near(a.Shares, b.Shares) && near(a.Widths, b.Widths) &&
		near(slices.Concat(a.Means...), slices.Concat(b.Means...)) && near(slices.Concat(a.Factors...), slices.Concat(b.Factors...))
}
