package losses

import (
	"fmt"
	"math"

	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/interpolants"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// EquilibriumMatching trains a field that does not depend on time to point from data to noise along the paths between them. Its length c(t)
// is 0 at the data, which makes them equilibria (Wang and Du 2025). The target of a row is −uₜ c(t), and the loss the mean over rows and
// coordinates of the squared error. For a model that is an energy, ∇E is compared.
type EquilibriumMatching struct {
	Path
	// Prediction is what the field predicts: velocity (the target above), noise (x₀) or score (−x₀/σ).
	Prediction string
	// EnergyType says what is compared with the target if Prediction is velocity: none: the field f itself; dot, mean: the gradient of x·f;
	// l2: the gradient of −½‖f‖².
	EnergyType string
	// LossWeight is the weight of the loss if Prediction is score or noise: none; velocity: (w/σ)²; likelihood: w/σ²; with w = (α̇/α)σ² − σσ̇.
	LossWeight string

	CT           string  // shape of c(t): truncated, linear or constant
	CTThreshold  float64 // truncated: the time from which c decreases
	CTMultiplier float64 // c(0)

	// TimeInvariant always gives the field time 0.
	TimeInvariant bool

	// Dispersion is the weight of log mean exp(−‖zᵢ − zⱼ‖²/width) for the field's last hidden layer z (Wang and He 2025); 0 for none. The
	// mean is over all pairs of rows, including each row with itself.
	Dispersion float64
	Penalties
}

// Needs implements [Loss].
func (l EquilibriumMatching) Needs(batch, _ int) Needs {
	plain := l.Prediction == "velocity" && l.EnergyType == "none" && l.TimeInvariant
	return Needs{Field: !plain || l.Dispersion > 0, Hidden: l.Dispersion > 0, Source: true, Draws: []Draw{l.time(batch)}}
}

// Temperature implements [Tempered]: the energy has its minima at the data, but defines no distribution.
func (l EquilibriumMatching) Temperature() (tau float64, normalisable bool) { return 1, false }

// Coupled implements [Coupled].
func (l EquilibriumMatching) Coupled() string {
	if l.Dispersion > 0 {
		return "dispersion: true compares all pairs of rows"
	}
	return ""
}

// Build implements [Loss].
func (l EquilibriumMatching) Build(m Model, in Batch) Result {
	if m.Field != nil {
		m = m.asField()
	}
	rows := l.rows(m, in)
	r := Result{Loss: weightedMean(rows.loss, in.Weights)}
	if l.Dispersion > 0 {
		spread := MulScalar(dispersion(m.Hidden(rows.x, rows.t, in.Labels)), l.Dispersion)
		r.Loss = Add(r.Loss, spread)
		r.Parts = append(r.Parts, Part{"dispersion", spread})
	}
	penalised := rows.state
	if l.TimeInvariant && l.Penalties != (Penalties{}) {
		penalised, _ = l.at(m, in.data(), nil, in.Labels)
	}
	return l.Penalties.addAt(penalised, m, in, r)
}

// equilibriumRows has the parts of the loss that are computed for each row.
type equilibriumRows struct {
	state         // of the model at xₜ
	output  *Node // output of the field, or the gradient of an energy, [batch, dim]
	t, loss *Node // the time that the field gets, nil for 0, and the loss, [batch]
}

func (l EquilibriumMatching) rows(m Model, in Batch) (r equilibriumRows) {
	t := l.times(in.Draws[0])
	xt, ut := interpolants.At(l.Interpolant, in.Source, in.X, t)
	if !l.TimeInvariant {
		r.t = t
	}
	r.state, r.output = l.at(m, xt, r.t, in.Labels)
	if l.Prediction == "velocity" {
		target := Neg(Mul(ut, column(l.speed(t))))
		r.loss = rowMean(Square(Sub(r.slope, StopGradient(target))))
		return r
	}
	residual := Sub(r.output, in.Source)
	if l.Prediction == "score" {
		residual = Add(Mul(r.output, column(l.Interpolant.Sigma(t))), in.Source)
	}
	r.loss = rowMean(Square(residual))
	if weight := l.weight(t); weight != nil {
		r.loss = Mul(r.loss, weight)
	}
	return r
}

// at evaluates the model at states. For a field, it returns the output as well as the slope of its energy.
func (l EquilibriumMatching) at(m Model, x, t, labels *Node) (s state, output *Node) {
	s = m.at(x, t, labels)
	output = s.slope
	if m.Field != nil && l.differentiates() {
		s.energy = models.FieldEnergy(l.EnergyType, s.x, output)
		s.slope = autodiff.Gradient(ReduceAllSum(s.energy), s.x)[0]
	}
	return s, output
}

// differentiates reports whether the gradient of an energy computed from the field, not the field itself, is compared with the target.
func (l EquilibriumMatching) differentiates() bool {
	return l.Prediction == "velocity" && l.EnergyType != "none"
}

// speed is c(t), [batch].
func (l EquilibriumMatching) speed(t *Node) *Node {
	var c *Node
	switch l.CT {
	case "truncated":
		c = MinScalar(DivScalar(OneMinus(t), 1-l.CTThreshold), 1)
	case "linear":
		c = OneMinus(t)
	case "constant":
		c = OnesLike(t)
	default:
		panic(fmt.Errorf("losses: ct %q, want truncated, linear or constant", l.CT))
	}
	return MulScalar(c, l.CTMultiplier)
}

// weight is the factor of a row under LossWeight, [batch]; nil for 1. Times closer to an end than [interpolants.Edge] are moved to this
// distance, since at the end σ is 0 and w is not.
func (l EquilibriumMatching) weight(t *Node) *Node {
	if l.LossWeight == "" || l.LossWeight == "none" {
		return nil
	}
	t = ClipScalar(t, interpolants.Edge, 1-interpolants.Edge)
	switch l.LossWeight {
	case "velocity":
		return Square(Div(l.Interpolant.DriftVariance(t), l.Interpolant.Sigma(t)))
	case "likelihood":
		return Div(l.Interpolant.DriftVariance(t), Square(l.Interpolant.Sigma(t)))
	}
	panic(fmt.Errorf("losses: loss weight %q, want none, velocity or likelihood", l.LossWeight))
}

// dispersion is log mean exp(−‖zᵢ − zⱼ‖²/width) over all pairs of rows of z [batch, ...], a scalar.
func dispersion(z *Node) *Node {
	z = flatRows(z)
	squares, products := ReduceSum(Square(z), -1), DotGeneral(z, []int{1}, nil, z, []int{1}, nil)
	distances := Sub(Add(InsertAxes(squares, 0), InsertAxes(squares, 1)), MulScalar(products, 2))
	return Log(ReduceAllMean(Exp(DivScalar(distances, -float64(z.Shape().Dimensions[1])))))
}

// FlowMatching is the loss of a velocity field, the mean over rows and coordinates of (f(xₜ, t) − uₜ)² (Lipman et al. 2023).
type FlowMatching struct {
	Path
	Negate bool // learn −uₜ, which points from data to noise
	Penalties
}

// Needs implements [Loss].
func (l FlowMatching) Needs(batch, _ int) Needs {
	return Needs{Field: true, Source: true, Draws: []Draw{l.time(batch)}}
}

// Build implements [Loss].
func (l FlowMatching) Build(m Model, in Batch) Result {
	perRow, at := l.rows(m, in)
	return l.Penalties.addAt(at, m.asField(), in, Result{Loss: weightedMean(perRow, in.Weights)})
}

// rows builds the loss of each row, [batch], and the field where it is evaluated.
func (l FlowMatching) rows(m Model, in Batch) (perRow *Node, at state) {
	t := l.times(in.Draws[0])
	xt, target := interpolants.At(l.Interpolant, in.Source, in.X, t)
	if l.Negate {
		target = Neg(target)
	}
	at = m.asField().at(xt, t, in.Labels)
	return rowMean(Square(Sub(at.slope, StopGradient(target)))), at
}

// Path is common to the losses that follow rows from noise to data: the path itself, and the distribution of the times.
type Path struct {
	Interpolant interpolants.Interpolant
	Eps         float64 // times stay at least this far from 0 and 1
	// Lognormal draws t = 1/(1 + exp(PStd·z + PMean)), z normal, at least 1e-4, instead of uniform times (Esser et al. 2024).
	Lognormal   bool
	PMean, PStd float64
}

// time is the draw that the times come from.
func (p Path) time(batch int) Draw {
	return Draw{Name: "time", Uniform: !p.Lognormal, Dims: []int{batch}}
}

// lognormalFloor is the smallest time of the lognormal distribution, whose left tail comes close to 0.
const lognormalFloor = 1e-4

// times turns the draw into times [batch].
func (p Path) times(draw *Node) *Node {
	if p.Lognormal {
		t := Sigmoid(Neg(AddScalar(MulScalar(draw, p.PStd), p.PMean)))
		return ClipScalar(t, math.Max(lognormalFloor, p.Eps), 1-p.Eps)
	}
	return AddScalar(MulScalar(draw, 1-2*p.Eps), p.Eps)
}

// weightedMean is the mean of a loss over the rows [batch], with the weights of the coupling if there are some. Those have
// mean 1 over the whole batch, so that a part of its rows can be computed alone.
func weightedMean(perRow, weights *Node) *Node {
	if weights != nil {
		perRow = Mul(perRow, weights)
	}
	return ReduceAllMean(perRow)
}
