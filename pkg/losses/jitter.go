package losses

import (
	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The logarithms of the gains of [jittered] are uniform in these ranges. Spurious modes are mostly flat images of one strong colour, so coarse
// structure is only amplified, and fine detail is more often damped.
const (
	maxCoarseLogGain = 1.2
	minFineLogGain   = -1.3
	maxFineLogGain   = 0.7
)

// jitterDraws is the number of uniform numbers that [jittered] takes for a row.
const jitterDraws = 3

// jittered applies contrast jitter to a share of the rows of coefficients [batch, dim], and clips the result to the range of the data. Axes
// with more than the mean variance are coarse, the others fine. uniforms is [batch, jitterDraws]; unchanged [batch] is 0 for those rows, else 1.
//
// The work of a consistent model is 0 on every path, whether it starts at data or not. So such rows can teach the energy where the data are
// too rare to do so, without being learnt as data.
func jittered(c *spectral.Covariance, levels models.NoiseLevels, coefficients, uniforms *Node, share float64) (rows, unchanged *Node) {
	uniform := func(i int) *Node { return Slice(uniforms, AxisRange(), AxisElem(i)) }
	chosen := ConvertDType(LessThan(uniform(0), Scalar(uniforms.Graph(), uniforms.DType(), share)), uniforms.DType())
	coarse := MulScalar(uniform(1), maxCoarseLogGain)
	fine := AddScalar(MulScalar(uniform(2), maxFineLogGain-minFineLogGain), minFineLogGain)

	spectrum := c.Spectrum(coefficients)
	coarseness := Div(spectrum, AddScalar(spectrum, stat.Mean(c.Variances, nil)))
	gain := Exp(Add(fine, Mul(coarseness, Sub(coarse, fine))))
	changed := c.Coefficients(ClipScalar(c.States(Mul(coefficients, gain)), levels.Low, levels.High))
	return Add(coefficients, Mul(chosen, Sub(changed, coefficients))), StopGradient(Reshape(OneMinus(chosen), -1))
}
