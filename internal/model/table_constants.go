package model

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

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

// tableTensors returns the mixture and the transform of the columns, as far as the model has them.
func (c Constants) tableTensors() (out []checkpoint.Tensor) {
	if q := c.Mixture; q != nil {
		components, numbers := len(q.Means), len(q.Means[0])
		factorsShape := []int{components, numbers}
		if len(q.Factors[0]) > numbers {
			factorsShape = append(factorsShape, numbers)
		}
		mean := make([]float64, q.Dim())
		whitening := slices.Repeat([]float64{1}, q.Dim())
		if c.ellipsoid == nil {
			mean, whitening = q.Whitening()
		}
		whiteningShape := []int{q.Dim(), q.Dim()}[:min(2, len(whitening)/q.Dim())]
		out = append(out,
			checkpoint.Tensor{Name: baseMeans, Shape: []int{components, numbers}, Data: slices.Concat(q.Means...)},
			checkpoint.Tensor{Name: baseFactors, Shape: factorsShape, Data: slices.Concat(q.Factors...)})
		out = append(out, vector(whiteningMean, mean)...)
		out = append(out, checkpoint.Tensor{Name: whiteningMatrix, Shape: whiteningShape, Data: whitening})
		out = slices.Concat(out, vector(baseWeights, q.Weights), vector(baseShares, q.Shares), vector(baseWidths, q.Widths))
		if q.Discrete != nil {
			out = append(out, asJSON(discreteKey, q.Discrete))
		}
	}
	if c.transform != nil {
		out = append(out, asJSON(transformKey, c.transform))
	}
	return out
}

// tableFormula returns the energy of a model on a mixture in terms of the stored constants.
func (c Constants) tableFormula() string {
	states := scalingFormula
	if c.transform != nil {
		states = " - log |det dz/dx|, z = transform(x)"
	}
	text := "E(x) = (f(W (z - m)) - log q(z))" + states + ", m = whitening.mean, W = whitening.matrix, " +
		"q(z) = sum over k, j of base.weights[k] base.shares[j] N(z; base.means[k], base.widths[j]^2 L L^T), L = base.factors[k]"
	if c.ellipsoid != nil {
		text += "; f gets mean + (z - mean) min(1, radius / r) for z" + ellipsoidFormula
	}
	if c.Mixture.Discrete != nil {
		text += "; N is of the real coordinates, times the density of the others by base.discrete, which f gets rounded"
	}
	if c.transform.Corrected() {
		text += "; less the trees of transform.correction at the recorded row"
	}
	return text
}

// takeTable sets the mixture and the transform of the columns from the lists and the JSON texts of a file, if it has them.
func (c *Constants) takeTable(lists map[string][]float64, texts map[string][]byte) (err error) {
	dim := len(c.Data.Scale)
	if c.Mixture, err = takeMixture(lists, texts[discreteKey], dim); err != nil {
		return err
	}
	if c.Mixture != nil {
		c.Base = new(c.Mixture.Moments())
	}
	if text := texts[transformKey]; len(text) > 0 {
		if c.transform, err = columns.Parse(text, dim); err != nil {
			return fmt.Errorf("%s: %w", transformKey, err)
		}
	}
	return nil
}

// sameTable reports whether two models have the same mixture and transform, or both none.
func (c Constants) sameTable(other Constants) bool {
	return sameMixture(c.Mixture, other.Mixture) && reflect.DeepEqual(c.transform, other.transform)
}

// ScalingLogDet returns log |det ∂z/∂x| of data.standardise and data.divide, which the energies of a model lack: the log density of a point
// in the units of the data is −E(x) − log Z + ScalingLogDet. It is 0 under a transform of the columns, whose energies have their Jacobian.
func ScalingLogDet(c Constants) (sum float64) {
	if c.transform != nil {
		return 0
	}
	for _, scale := range c.Data.Scale {
		sum += math.Log(math.Abs(scale))
	}
	return sum - c.domain.CorrectionIn(c.Data.Scale).LogDet // The scaling along the normals of a subspace does not change its volume.
}
