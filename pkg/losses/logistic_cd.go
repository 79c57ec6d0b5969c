package losses

import (
	"math"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
)

// logisticCD trains the correction f in E = f − log q. Neither of its parts needs the density of q, and both have no gradient at the true f.
//
// The logistic loss tells rows from draws of q (noise-contrastive estimation, Gutmann and Hyvärinen 2012). It sees all of q, but it saturates
// once few draws come near the rows. Contrastive divergence with chains that start at the rows goes on from there, and sees only their
// surroundings.
type logisticCD struct {
	contrastWeight float64
}

// With fewer draws, the rare ones near the rows decide the gradient; more cost more than further steps.
const drawsPerRow = 4

// Needs implements [Loss]. A chain costs about as much as a row with its draws, so half of the rows get one.
func (l logisticCD) Needs(batch, _ int) Needs {
	return Needs{Energy: true, BaseDraws: drawsPerRow * batch, BaseChains: (batch + 1) / 2}
}

// Build implements [Loss].
func (l logisticCD) Build(m Model, in Batch) Result {
	rows, draws, chains := in.X.Shape().Dim(0), in.BaseDraws.Shape().Dim(0), in.Negatives.Shape().Dim(0)
	f := m.Correction(Concatenate([]*Node{in.X, in.BaseDraws, StopGradient(in.Negatives)}, 0))
	atRows, atDraws, atEnds := Slice(f, AxisRange(0, rows)), Slice(f, AxisRange(rows, rows+draws)), Slice(f, AxisRange(rows+draws))
	ofRows := ReduceAllMean(derivatives.Log1pExp(AddScalar(atRows, math.Log(drawsPerRow))))
	ofDraws := ReduceAllMean(derivatives.Log1pExp(Neg(AddScalar(atDraws, math.Log(drawsPerRow)))))
	logistic := Add(ofRows, MulScalar(ofDraws, drawsPerRow))
	contrast := ReduceAllMean(Sub(Slice(atRows, AxisRange(0, chains)), atEnds))
	return Result{Add(logistic, MulScalar(contrast, l.contrastWeight)), []Part{{"logistic", logistic}, {"contrast", contrast}}}
}

func (c Config) makeLogisticCD() (Loss, error) { return logisticCD{*c.ContrastWeight}, nil }
