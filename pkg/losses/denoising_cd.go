package losses

import (
	"errors"
	"math"

	. "github.com/gomlx/gomlx/pkg/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// denoisingCD trains a noise-conditional energy E(x, σ). With z standard normal and e = σ∇E(x + σz, σ) − z, the error of the predicted noise,
//
//	L = ‖e‖² + ‖κ − e²‖² + weight·(E(x + σₖz, σₖ) − E(xₖ⁻, σₖ))
//
// The first term is denoising score matching (Vincent 2011). It only sees gradients, and so leaves the weights of separate modes wrong; the
// last one, the gradient of the likelihood on every rung k, corrects them. It is left out of a step without negatives. The second term fits κ
// for the swaps, with e held constant.
type denoisingCD struct{ weight float64 }

// Needs implements [Loss].
func (denoisingCD) Needs(batch, dim int) Needs {
	return Needs{Energy: true, Negatives: true, Weighted: true, Draws: []Draw{
		{Name: "level", Uniform: true, Dims: []int{batch}}, {Name: "noise", Dims: []int{batch, dim}}, {Name: "contrast_noise", Dims: []int{batch, dim}}}}
}

// Build implements [Loss].
func (l denoisingCD) Build(m Model, in Batch) Result {
	if m.AtNoise == nil {
		panic(errors.New("losses: denoising_cd: the network takes no noise level, want model.kind: noise_mlp or unet, or a file with E(x, sigma)"))
	}
	// log σ is denser at small levels, where most rungs are.
	u, z := in.Draws[0], in.Draws[1]
	sigma := MulScalar(Exp(MulScalar(Mul(u, Sqrt(u)), math.Log(m.Levels.SigmaMax/m.Levels.SigmaMin))), m.Levels.SigmaMin)
	var kappa *Node
	_, slope := models.EnergyAndGrad(func(x *Node) (e *Node) {
		e, kappa = m.AtNoise(x, sigma)
		return e
	}, StopGradient(Add(in.X, Mul(column(sigma), z))))
	squares := Square(Sub(Mul(column(sigma), slope), z))

	matching := in.MeanOfData(rowSum(squares))
	loss, contrast := matching, ZerosLike(matching)
	if kappa != nil {
		loss = Add(loss, in.MeanOfData(rowSum(Square(Sub(kappa, StopGradient(squares))))))
	}
	if in.Negatives != nil {
		contrast = l.contrast(m, in)
		loss = Add(loss, MulScalar(contrast, l.weight))
	}
	return Result{loss, []Part{{"score_matching", matching}, {"contrast", contrast}}}
}

// contrast builds the mean of E(x + σz, σ) − E(x⁻, σ). Each negative is paired with a row of the data at its own level, so that the unknown
// log Z of each level cancels. If there are more negatives than rows, rows are used again at other levels.
func (denoisingCD) contrast(m Model, in Batch) *Node {
	n, rows := in.Negatives.Shape().Dimensions[0], in.X.Shape().Dimensions[0]
	index := make([][]int32, 2*n)
	for i := range index {
		index[i] = []int32{int32(i % n % rows)}
	}
	// The negatives get a noise of size 0, so that all rows have the same operations, and those can run with the network's.
	of, sigma := Const(in.X.Graph(), index), in.NegativeSigmas
	clean := Concatenate([]*Node{Gather(in.X, Const(in.X.Graph(), index[:n])), in.Negatives}, 0)
	noise := Mul(column(Concatenate([]*Node{sigma, ZerosLike(sigma)}, 0)), Gather(in.Draws[2], of))
	e, _ := m.AtNoise(StopGradient(Add(clean, noise)), Concatenate([]*Node{sigma, sigma}, 0))
	weights, _ := averageOf(e, n, in.NegativeWeights)
	return ReduceAllSum(Mul(e, Concatenate([]*Node{weights, Neg(weights)}, 0)))
}
