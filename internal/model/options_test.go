package model_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

const optionsDim = 4

// bowl is the formula exp(θ)·‖x‖².
type bowl struct{}

func (bowl) Dim() int { return optionsDim }

func (bowl) Params() []models.Param {
	return []models.Param{{Name: "log_constant", Shape: []int{1}, Init: func([]int, *models.Stream) []float64 { return []float64{0} }}}
}

func (bowl) Energy(x *Node, w []*Node) *Node {
	return Mul(ReduceSum(Square(x), 1), Exp(ReduceAllSum(w[0])))
}

// ofEachNumber is the potential that applies one MLP to each number of a state.
type ofEachNumber struct{ *models.MLP }

func (ofEachNumber) Dim() int { return optionsDim }

func (p ofEachNumber) Energy(x *Node, w []*Node) *Node {
	return ReduceSum(Reshape(p.MLP.Energy(Reshape(x, -1, 1), w), -1, optionsDim), 1)
}

func newMLP(t *testing.T, dim int) *models.MLP {
	t.Helper()
	network, err := models.NewMLP(dim, models.MLPConfig{Hidden: []int{24}, Activation: "silu", Init: models.Config{Kind: "mlp"}.WithDefaults().Init})
	if err != nil {
		t.Fatal(err)
	}
	return network
}

// buildWithOptions builds the default training of a network on n normal rows, which change may edit.
func buildWithOptions(t *testing.T, network models.Energy, n int, change func(row []float64), options string) (*model.Model, error) {
	t.Helper()
	draw := func(index uint64) *datasets.Dataset {
		rows := rng.New(1, rng.Dataset, index, 0).Normals(n * optionsDim)
		for row := range slices.Chunk(rows, optionsDim) {
			if change != nil {
				change(row)
			}
		}
		return &datasets.Dataset{Name: "rows", Dim: optionsDim, Shape: []int{optionsDim}, Rows: rows}
	}
	train := draw(0)
	train.Validation = draw(1)
	cfg := modeltest.Parse(t, backend.Go, "data: {dataset: two_moons}\ntrain: {steps: 5}\nbackend: {kind: KIND}", strings.Fields(options)...)
	return model.BuildWith(cfg, model.Own{Network: network, Data: train, Test: draw(2)}, nil)
}

func TestNoDefaultTurnsAnOptionIntoAnError(t *testing.T) {
	t.Parallel()
	options := strings.Fields(`seed=1 model.base=flat model.base=gaussian model.base=none model.base=student model.subspace=false model.bounds=["-9..9"]
		loss.kind=persistent_cd loss.kind=contrastive_divergence loss.kind=short_run loss.kind=score_matching loss.kind=denoising_score_matching
		loss.data_noise=0.1 loss.energy_penalty=0.1 loss.gradient_penalty=0.1
		sampler.kind=hmc sampler.kind=langevin sampler.steps=9 sampler.box=[-9,9] sampler.mass=data sampler.mass=adapt sampler.step_size=0.1
		tempering.rungs=1 tempering.rungs=2 tempering.chains=16 tempering.split=2 tempering.placement=rung tempering.reference=gaussian
		tempering.reference=variational tempering.path=power tempering.path=trajectory tempering.virtual_swaps=true tempering.betas=[0,0.5,1]
		buffer.size=1024 buffer.init=data optimizer.kind=sgd optimizer.kind=adam optimizer.weight_decay=0.01 optimizer.ema=0
		train.batch=32 train.patience=0 train.whiten=false averaging.groups=2`)
	for _, tc := range []struct {
		name    string
		network models.Energy
		rows    int
	}{
		{"a dense network", newMLP(t, optionsDim), 600}, {"a dense network on few rows", newMLP(t, optionsDim), 60},
		{"a formula", bowl{}, 60}, {"a potential", ofEachNumber{newMLP(t, 1)}, 60},
	} {
		for _, option := range options {
			if _, err := buildWithOptions(t, tc.network, tc.rows, nil, option); err != nil {
				t.Errorf("%s with %s: %v", tc.name, option, err)
			}
		}
	}
}

func TestOnlyKeysTurnOffTheRecipeOfADenseNetwork(t *testing.T) {
	t.Parallel()
	constant, sum := func(x []float64) { x[3] = 5 }, func(x []float64) { x[3] = x[0] + x[1] }
	for _, tc := range []struct {
		change            func(row []float64)
		options, obstacle string
	}{
		{nil, "", ""}, {constant, "", ""}, {sum, "", ""}, {nil, `model.bounds=["-9.."]`, ""}, {nil, "sampler.box=[-9,9]", ""}, {nil, "tempering.rungs=1", ""},
		{nil, "loss.kind=persistent_cd", ""}, {nil, "loss.kind=contrastive_divergence", ""}, {nil, "loss.kind=energy_matching", ""},
		{nil, "loss.kind=score_matching", ""}, {sum, "loss.kind=sliced_score_matching", ""}, {constant, "loss.kind=denoising_score_matching", ""},
		{nil, "loss.kind=score_matching sampler.kind=langevin", ""},
		{nil, "loss.kind=score_matching model.base=none", "model.base: none"},
		{nil, "loss.kind=persistent_cd sampler.kind=langevin", "sampler.kind: langevin"},
		{nil, "tempering.reference=gaussian", "tempering.reference: gaussian"},
		{nil, "model.base=gaussian", "model.base: gaussian"},
		{nil, "optimizer.kind=sgd", "optimizer.kind: sgd"},
	} {
		for rows, base := range map[int]string{600: "flat", 60: "student"} {
			m, err := buildWithOptions(t, newMLP(t, optionsDim), rows, tc.change, tc.options)
			if err != nil {
				t.Fatal(err)
			}
			c, notes := m.Config, fmt.Sprint(m.Config.Notes())
			if status := c.Recipe(); status.Obstacle != tc.obstacle || strings.Contains(notes, tc.obstacle+" turns off") != (tc.obstacle != "") {
				t.Errorf("%d rows, %s: %+v with the notes %s, want the obstacle %q", rows, tc.options, status, notes, tc.obstacle)
			}
			isWhole := c.Recipe().Level == experiment.WholeRecipe && c.Optimizer.Kind == "soap" && c.Train.ScorePrior > 0 && c.Train.SearchPoints > 0
			if tc.obstacle == "" && (!isWhole || c.Model.Base != base || c.Model.Blend != (base == "student")) {
				t.Errorf("%d rows, %s: model %+v, train %+v, want the whole recipe on the base %s", rows, tc.options, c.Model, c.Train, base)
			}
		}
	}
}

// Energy matching fits exp(−E/τ). Under SGD it is not whitened, so the chains and the loss must each divide by τ once.
func TestEnergyMatchingWithSGDFindsTheVarianceOfTheRows(t *testing.T) {
	t.Parallel()
	m, err := buildWithOptions(t, bowl{}, 600, nil, "loss.kind=energy_matching loss.n_langevin_steps=60 loss.langevin_dt=0.1 loss.flow_weight_cutoff=0.01 "+
		"optimizer.kind=sgd optimizer.lr=0.05 train.batch=64 train.steps=150 train.patience=0")
	if err != nil {
		t.Fatal(err)
	}
	b, learner := modeltest.Start(t, m)
	for learner.Step() < m.Steps {
		if _, err := learner.TrainStep(); err != nil {
			t.Fatal(err)
		}
	}
	theta, err := learner.Theta()
	if err != nil {
		t.Fatal(err)
	}
	s, err := m.Sampler().Sample(t.Context(), b, model.Snapshot{Theta: theta}, model.DrawOptions{Samples: 1000})
	if err != nil {
		t.Fatal(err)
	}
	// A second τ of 0.15 would make it 6.7 times as large.
	if variance := stat.Variance(backend.To64(s.X), nil); variance < 0.5 || variance > 2 {
		t.Errorf("the samples have the variance %g, want about that of the rows, 1", variance)
	}
}
