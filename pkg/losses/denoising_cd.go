package losses

import (
	"errors"
	"fmt"
	"math"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// denoisingCD trains a noise-conditional energy E(x, σ). With z standard normal and e = σ∇E(x + σz, σ) − z, the error of the predicted noise,
//
//	L = ‖e‖² + ‖κ − e²‖² + weight·(E(x + σₖz, σₖ) − E(xₖ⁻, σₖ))
//
// The first term is denoising score matching (Vincent 2011). It only sees gradients, and so leaves the weights of separate modes wrong; the
// last one, the gradient of the likelihood on every rung k, corrects them. It is left out of a step without negatives. The second term fits κ
// for the swaps, with e held constant. See [denoisingCD.work] for a fourth term. All are computed along the axes of the network.
// Only the last one sees the correction of a [spectral.corrected] network, whose own loss is added.
type denoisingCD struct {
	weight, workWeight float64
	jitter             float64 // share of the rows that are [jittered] for the fourth term, and left out of the first two
}

// withWeights is [Model.AtNoise] as a [spectral.Energy], which has its weights already.
type withWeights func(x, sigma *Node) (energy, kappa *Node)

func (f withWeights) AtNoise(x, sigma *Node, _ []*Node) (energy, kappa *Node) { return f(x, sigma) }

// Needs implements [Loss].
func (l denoisingCD) Needs(batch, dim int) Needs {
	draws := []Draw{{Name: "level", Uniform: true, Dims: []int{batch}}, {Name: "noise", Dims: []int{batch, dim}}, {Name: "contrast_noise", Dims: []int{batch, dim}}}
	if l.jitter > 0 {
		draws = append(draws, Draw{Name: "jitter", Uniform: true, Dims: []int{batch, jitterDraws}})
	}
	return Needs{Energy: true, Negatives: true, Weighted: true, Draws: draws}
}

// Build implements [Loss].
func (l denoisingCD) Build(m Model, in Batch) Result {
	if m.AtNoise == nil {
		panic(errors.New("losses: denoising_cd: the network takes no noise level, want model.kind: noise_mlp or unet, or a file with E(x, sigma)"))
	}
	network := m.Denoiser
	if network == nil {
		network = &spectral.InStep{Network: spectral.Of(withWeights(m.AtNoise))}
	}
	ofData := func(x, sigma *Node) (energy, kappa *Node) {
		return network.AlongAxes(spectral.Input{Coefficients: x, Sigma: sigma, Labels: in.Labels, Dropout: network.Dropout, Uncorrected: true}, network.Weights)
	}
	in.X = network.Covariance().Coefficients(in.X)
	original, meanOfUnchanged := in, in.MeanOfData
	if l.jitter > 0 {
		if network.Covariance() == nil {
			panic(fmt.Errorf("losses: denoising_cd: work_jitter: %g needs the covariance of the data, want tempering.covariance: full or separable", l.jitter))
		}
		var unchanged *Node
		in.X, unchanged = jittered(network.Covariance(), m.Levels, in.X, in.Draws[3], l.jitter)
		meanOfUnchanged = func(v *Node) *Node { return in.MeanOfData(Mul(v, unchanged)) }
	}
	// log σ is denser at small levels, where most rungs are.
	u, z := in.Draws[0], in.Draws[1]
	sigma := MulScalar(Exp(MulScalar(Mul(u, Sqrt(u)), math.Log(m.Levels.SigmaMax/m.Levels.SigmaMin))), m.Levels.SigmaMin)
	noisy := StopGradient(Add(in.X, Mul(column(sigma), z)))
	var kappa *Node
	energy, slope := models.EnergyAndGrad(func(x *Node) (e *Node) {
		e, kappa = ofData(x, sigma)
		return e
	}, noisy)
	squares := Square(Sub(Mul(column(sigma), slope), z))

	balanced := levelWeights(network.Covariance(), m.Levels, sigma)
	matching := meanOfUnchanged(balanced(rowSum(squares)))
	loss, contrast := matching, ZerosLike(matching)
	switch {
	case kappa == nil:
		kappa = ZerosLike(slope)
	case network.Covariance() == nil:
		loss = Add(loss, in.MeanOfData(rowSum(Square(Sub(kappa, StopGradient(squares))))))
	default: // along these axes κ spans orders of magnitude, so it is fitted by the Gaussian likelihood of e
		floored := AddScalar(kappa, kappaFloor)
		ratio := Div(AddScalar(StopGradient(squares), kappaFloor), floored)
		loss = Add(loss, MulScalar(meanOfUnchanged(rowSum(AddScalar(Sub(ratio, Log(ratio)), -1))), 0.5))
	}
	if _, quantiles := network.Tails(noisy, sigma); quantiles != nil {
		loss = Add(loss, meanOfUnchanged(quantiles))
	}
	if in.Negatives != nil {
		contrast = l.contrast(network, original)
		loss = Add(loss, MulScalar(contrast, l.weight))
	}
	parts := []Part{{"score_matching", matching}, {"contrast", contrast}}
	if l.workWeight > 0 {
		work := in.MeanOfData(balanced(l.work(ofData, in, sigma, energy, slope, StopGradient(kappa))))
		loss = Add(loss, MulScalar(work, l.workWeight))
		parts = append(parts, Part{"work", work})
	}
	return Result{loss, parts}
}

// levelWeights returns a function that weights a loss [batch] by the levels sigma [batch]; without a covariance all have the weight 1. The
// gradient of a row grows like the root of Σκ, the number of axes above its noise. Unweighted, the fine detail of the low levels would drown
// the few axes that decide what an image shows.
func levelWeights(c *spectral.Covariance, levels models.NoiseLevels, sigma *Node) func(loss *Node) *Node {
	if c == nil {
		return func(loss *Node) *Node { return loss }
	}
	maxAxes := 1 + c.AxesAbove(levels.SigmaMin)
	weights := MulScalar(Rsqrt(OnePlus(rowSum(c.Kappa(sigma)))), math.Sqrt(maxAxes))
	return func(loss *Node) *Node { return Mul(loss, weights) }
}

const (
	kappaFloor = 0.01 // is added to κ and to e², so that axes without variance do not dominate the gradient
	// workRatio is b/a, the ratio of the two levels of a swap in the loss. On paths from the data the mean of W is a KL divergence, not 0;
	// the bias that this causes shrinks with the step.
	workRatio = 1.15
	// huberPerDim times the dimension is the W² from which the loss on the work grows linearly. The variance of W grows like the dimension.
	huberPerDim = 1.0 / 3
)

// work builds the pseudo-Huber loss of W(x, y), [batch], the work of the swap in explore.NoiseChains. y is the noisy row of the score matching,
// with its level b [batch], E, ∇E and κ; x is the same row at level a, on the way to y. A swap is always accepted if W is the same on all paths,
// and all levels have the same log Z if that value is 0. Unlike score matching, this compares the energies of states that are far apart.
func (denoisingCD) work(at withWeights, in Batch, b, energy, slope, kappa *Node) *Node {
	kept := 1 / (workRatio * workRatio) // a²/b²
	added := 1 - kept                   // Δ/b²
	z, bridge := in.Draws[1], in.Draws[2]
	noise := Add(MulScalar(z, kept), MulScalar(bridge, math.Sqrt(kept*added))) // of x, in units of b
	lower, _ := at(StopGradient(Add(in.X, Mul(column(b), noise))), MulScalar(b, 1/workRatio))

	forward := Sub(z, noise)
	backward := Sub(MulScalar(Mul(column(b), slope), added), forward)
	ratio := AddScalar(MulScalar(kappa, added), kept)
	squares := MulScalar(Sub(Div(Square(backward), ratio), Square(forward)), 1/added)
	work := Add(Sub(energy, lower), MulScalar(rowSum(Add(squares, Log(ratio))), 0.5))

	work = MulScalar(work, -1/math.Log(kept)) // per unit of log σ²
	bend := huberPerDim * float64(z.Shape().Dimensions[1])
	return MulScalar(AddScalar(Sqrt(OnePlus(MulScalar(Square(work), 1/bend))), -1), 2*bend)
}

// contrast builds the mean of E(x + σz, σ) − E(x⁻, σ). Each negative is paired with a row of the data at its own level, so that the unknown
// log Z of each level cancels. If there are more negatives than rows, rows are used again at other levels. The energy is that of the chains:
// without labels and dropout.
func (denoisingCD) contrast(network *spectral.InStep, in Batch) *Node {
	n, rows := in.Negatives.Shape().Dimensions[0], in.X.Shape().Dimensions[0]
	index := make([][]int32, 2*n)
	for i := range index {
		index[i] = []int32{int32(i % n % rows)}
	}
	// The negatives get a noise of size 0, so that all rows have the same operations, and those can run with the network's.
	of, sigma := Const(in.X.Graph(), index), in.NegativeSigmas
	clean := Concatenate([]*Node{Gather(in.X, Const(in.X.Graph(), index[:n])), network.Covariance().Coefficients(in.Negatives)}, 0)
	noise := Mul(column(Concatenate([]*Node{sigma, ZerosLike(sigma)}, 0)), Gather(in.Draws[2], of))
	states, levels := StopGradient(Add(clean, noise)), Concatenate([]*Node{sigma, sigma}, 0)
	e, _ := network.AlongAxes(spectral.Input{Coefficients: states, Sigma: levels}, network.Weights)
	weights, _ := averageOf(e, n, in.NegativeWeights)
	// The target is the data with the same penalty. Otherwise the rows in the tails would lower the energy there until they cancel it.
	if penalty, _ := network.Tails(states, levels); penalty != nil {
		weights = Mul(weights, Exp(Neg(Slice(penalty, AxisRange(0, n)))))
	}
	return ReduceAllSum(Mul(e, Concatenate([]*Node{weights, Neg(weights)}, 0)))
}
