package runs_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/kinds"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// The Go of docs/howto/add-a-loss.md, with which own_test.go trains.

// softened is contrastive divergence with log(1 + exp(E⁺ − E⁻)), whose gradient decreases when the data have lower energies than the negatives.
type softened struct{}

func (softened) Needs(int, int) losses.Needs {
	return losses.Needs{Energy: true, Negatives: true, Weighted: true}
}

func (softened) Build(m losses.Model, in losses.Batch) losses.Result {
	difference := Sub(in.MeanOfData(m.Energy(in.X)), in.MeanOfNegatives(m.Energy(in.Negatives)))
	return losses.Result{Loss: Log1P(Exp(difference)), Parts: []losses.Part{{Name: "difference", Value: difference}}}
}

// randomWalk proposes x + √(2ε)z, and needs no gradient for that.
type randomWalk struct{}

func (randomWalk) NeedsUniform() bool { return true }
func (randomWalk) Gradients() int     { return 1 }

func (randomWalk) Step(t samplers.Target, p samplers.Point, eps *Node, n samplers.Noise) (samplers.Point, samplers.Info) {
	q := t.At(Add(p.X, Mul(ExpandAxes(Sqrt(MulScalar(eps, 2)), -1), n.Z)))
	return t.Metropolis(p, q, Sub(q.LogP, p.LogP), n.U)
}

// readPairs reads a format that Kelvin does not know: "x:y;x:y;…".
func readPairs(text string) (*datasets.Dataset, error) {
	d := &datasets.Dataset{Name: "pairs", Dim: 2, Shape: []int{2}}
	for pair := range strings.SplitSeq(text, ";") {
		var x, y float64
		if _, err := fmt.Sscanf(pair, "%g:%g", &x, &y); err != nil {
			return nil, fmt.Errorf("pair %q: %w", pair, err)
		}
		d.Rows = append(d.Rows, x, y)
	}
	return d, nil
}

// hollows is the energy ½‖x‖² − Σₖ exp(−‖x − cₖ‖²): n hollows in the plane with learned positions.
type hollows struct{ n int }

func (e hollows) Dim() int { return 2 }

func (e hollows) Params() []models.Param {
	normal := func(shape []int, s *models.Stream) []float64 { return s.Normals(2 * e.n) }
	return []models.Param{{Name: "centre", Shape: []int{e.n, 2}, Init: normal}}
}

func (e hollows) Energy(x *Node, weights []*Node) *Node {
	squares := ReduceSum(Square(Sub(InsertAxes(x, 1), InsertAxes(weights[0], 0))), -1) // [batch, n]
	return Sub(MulScalar(ReduceSum(Square(x), -1), 0.5), ReduceSum(Exp(Neg(squares)), -1))
}

// addKinds adds a row to each table, before an experiment is read.
func addKinds() error {
	return errors.Join(
		losses.AddKind(losses.Kind{
			Name: "softened_cd", Doc: "Contrastive divergence whose gradient fades as the model gets better than its negatives.",
			Formula: "log(1 + exp(mean E(x⁺) − mean E(x⁻)))",
			Traits: losses.Traits{Negatives: losses.NegativesTempered,
				New: func(losses.Config) (losses.Loss, error) { return softened{}, nil }},
		}),
		samplers.AddKind(samplers.Kind{
			Name: "random_walk", Doc: "Proposals without a gradient, with a Metropolis test.", Formula: "y = x + √(2ε)z",
			Params: []samplers.KindParam{kinds.Option("steps", "chain steps a scan", 5), kinds.Option("step_size", "ε, a number or a schedule", schedules.Constant(0.05))},
			Traits: samplers.Traits{Adjusted: true,
				New: func(samplers.Config, *Node) samplers.Kernel { return randomWalk{} }},
		}),
		models.AddKind(models.Kind{
			Name: "hollows", Doc: "Hollows in the plane, whose places are learned.", Formula: "½‖x‖² − Σₖ exp(−‖x − cₖ‖²)",
			Params: []models.KindParam{kinds.Option("hidden_units", "number of hollows", 8)},
			Traits: models.Traits{
				New: func(c models.Config, _ models.Input) (models.Network, error) { return hollows{*c.HiddenUnits}, nil }},
		}),
		datasets.AddKind(datasets.Kind{
			Name: "pairs", Definition: "rows of two numbers, x:y, with semicolons between them",
			Params: datasets.FileParams("the file"),
			Traits: datasets.Traits{
				Holds: func(f datasets.File) bool { return filepath.Ext(f.Path) == ".pairs" },
				Read: func(_ datasets.Config, path string) (*datasets.Dataset, error) {
					text, err := os.ReadFile(path)
					if err != nil {
						return nil, err
					}
					return readPairs(string(text))
				}},
		}),
	)
}
