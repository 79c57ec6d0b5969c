package engine

import (
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/states"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Discrete states take a byte a site in cuts and messages, and come back as they were; real ones stay what they are.
func TestStatesTravelCompact(t *testing.T) {
	potts := states.Space{Sites: 3, Values: 4, Of: []int{4, 2, 3}}
	rows := []uint8{3, 1, 2, 0, 0, 0}
	x := make([]float32, 2*potts.Dim())
	potts.Expand(rows, x)
	for _, tc := range []struct {
		name  string
		space states.Space
		x     []float32
		dim   int
		bytes int
	}{
		{"categories", potts, x, potts.Dim(), 6},
		{"bits", states.Space{Sites: 2, Values: 2}, []float32{0, 1, 1, 1}, 2, 4},
		{"real numbers", states.Space{}, []float32{0.5, -3, 7, 0}, 2, 16},
	} {
		spec := Spec{Space: tc.space, Network: bowl{dim: tc.dim}}
		n := len(tc.x) / tc.dim
		data, err := spec.stateBytes(tc.x)
		if err != nil || len(data) != tc.bytes {
			t.Errorf("%s: %d bytes of %d rows, %v, want %d", tc.name, len(data), n, err, tc.bytes)
			continue
		}
		back, err := spec.statesFrom(Key{}, data, n)
		if err != nil || !slices.Equal(back, tc.x) {
			t.Errorf("%s: %v came back as %v, %v", tc.name, tc.x, back, err)
		}
		tensor, err := cuts.WriteStates("live", tc.space, tc.x, tc.dim)
		if err != nil {
			t.Errorf("%s: %v", tc.name, err)
			continue
		}
		again, err := cuts.ReadStates([]checkpoint.Tensor{tensor}, "live", tc.space, n, tc.dim)
		if err != nil || !slices.Equal(again, tc.x) {
			t.Errorf("%s: a cut gives %v, %v, want %v", tc.name, again, err, tc.x)
		}
	}
	spec := Spec{Space: potts, Network: bowl{dim: potts.Dim()}}
	if _, err := spec.statesFrom(Key{}, []byte{3, 2, 2}, 1); err == nil {
		t.Error("a value that its site does not have came through")
	}
	if _, err := spec.stateBytes(make([]float32, potts.Dim())); err == nil {
		t.Error("a state without values came through")
	}
}

// discreteTraining is a small training of bits or categories whose chains the layout cuts into shards.
func discreteTraining(t *testing.T, layout Layout, exchange, model string) TrainerConfig {
	t.Helper()
	space := states.Space{Sites: 6, Values: 2}
	if model == "pairwise" {
		space = states.Space{Sites: 4, Values: 3}
	}
	q := models.UniformSites(space)
	var network models.Energy
	var err error
	if model == "pairwise" {
		network, err = models.NewPairwise(q)
	} else {
		network, err = models.NewRBM(q, 3, true)
	}
	if err != nil {
		t.Fatal(err)
	}
	return TrainerConfig{
		Spec: Spec{Network: network, Space: space, Reference: &q, Rungs: layout.Rungs, Chains: layout.Chains, Pool: layout.Chains, Batch: 8, WeightedRows: true,
			Exchange: exchange, Seed: 11, Loss: losses.Config{Kind: "parallel_tempering_cd"}, Sampler: samplers.Config{Kind: "gibbs", Steps: 2}.WithDefaults(),
			Optimizer: learn.OptimizerConfig{Kind: "sgd", LR: schedules.Constant(0.1)}},
		Tempering: tempering.Config{Rungs: layout.Rungs, Chains: layout.Chains, Exchange: exchange, AdaptEvery: 3}.WithDefaults(),
		Buffer:    buffer.Config{Size: layout.Chains, Init: "reference"}, Layout: layout,
		PositiveWeights: []float32{0.3, 0.1, 0.1, 0.1, 0.1, 0.1, 0.1, 0.1},
		Positives: func(step int, into []float32) {
			rows := make([]uint8, len(into)/space.Width())
			for i := range rows {
				rows[i] = uint8((i/space.Sites + i*i) % space.Values)
			}
			space.Expand(rows, into)
		},
	}
}

// Trainings of discrete states give the same bits on any number of replicas, cut and put back on the way.
func TestReplicasChangeNoBitOfDiscreteStates(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	for _, tc := range []struct{ model, placement, exchange, gradientOn string }{
		{"rbm", "ladder", "label", "all"},
		{"rbm", "rung", "state", "cold"},
		{"pairwise", "ladder", "state", "all"},
		{"pairwise", "rung", "label", "cold"},
		{"pairwise", "rung", "state", "all"},
	} {
		t.Run(tc.model+" "+tc.placement+" "+tc.exchange, func(t *testing.T) {
			layout := Layout{Placement: tc.placement, Split: 2, Rungs: 3, Chains: 4, Groups: 1}
			if tc.placement == "rung" {
				layout.Split = 1
			}
			cfg := discreteTraining(t, layout, tc.exchange, tc.model)
			cfg.GradientOn = tc.gradientOn
			one, several := []uint32{}, [][]uint32{}
			for _, p := range layout.Shards(0) {
				one, several = append(one, p.ID), append(several, []uint32{p.ID})
			}
			want := trainGroup(t, b, cfg, [][]uint32{one}, false)
			if got := trainGroup(t, b, cfg, several, true); got != want {
				t.Errorf("%d replicas come to %s, one to %s", len(several), got, want)
			}
		})
	}
}

// A cut of an earlier version, which held the rows of a device, opens, and the training continues as it would have.
func TestEarlierCutsOfDiscreteStates(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	cfg := discreteTraining(t, Layout{Placement: "ladder", Split: 1, Rungs: 3, Chains: 4, Groups: 1}, "state", "pairwise")
	tr := startTrainer(t, b, cfg)
	trainSteps(t, tr, 5)
	cut, err := tr.Cut()
	if err != nil {
		t.Fatal(err)
	}
	earlier := checkpoint.Cut{Step: cut.Step, Files: maps.Clone(cut.Files), Meta: regexp.MustCompile(`,"space":\{[^}]*\}`).ReplaceAll(cut.Meta, nil)}
	if len(earlier.Meta) == len(cut.Meta) {
		t.Fatalf("the cut does not name its space: %s", cut.Meta)
	}
	chains := slices.Clone(cut.Files["chains"])
	dim := cfg.Spec.Space.Dim()
	live, err := cuts.ReadStates(chains, "live", cfg.Spec.Space, 12, dim)
	if err != nil {
		t.Fatal(err)
	}
	at := slices.IndexFunc(chains, func(t checkpoint.Tensor) bool { return t.Name == "live" })
	if _, compact := chains[at].Data.([]uint8); !compact {
		t.Errorf("the cut holds its states as %T, want bytes", chains[at].Data)
	}
	chains[at] = checkpoint.Tensor{Name: "live", Shape: []int{12, dim}, Data: live}
	earlier.Files["chains"] = chains
	trainSteps(t, tr, 4)
	again := newTrainer(t, b, cfg)
	if err := again.Restore(&earlier); err != nil {
		t.Fatal(err)
	}
	trainSteps(t, again, 4)
	if got, want := digest(t, again), digest(t, tr); got != want {
		t.Errorf("from the earlier format: %s, want %s", got, want)
	}

	other := cfg
	other.Spec.Space.Of = []int{3, 3, 3, 2}
	if err := newTrainer(t, b, other).Restore(&cut); err == nil || !strings.Contains(err.Error(), "its states are 4 sites of 3 values") {
		t.Errorf("a cut of another space: %v", err)
	}
}

// Earlier versions gave hot rungs at least the step size of the target, however narrow the reference was.
func TestEarlierCutsKeepTheirAdaptedStepSizes(t *testing.T) {
	const eps, width = 0.1, 0.05
	b := testutil.Backend(t, backend.Go)
	cfg, theta := spanModel(t, b, 2, tempering.Config{Chains: 4}, 1)
	cfg.Spec.Reference = &models.Gaussian{Mean: []float64{0, 0}, Std: []float64{width, width}}
	tr := startedSampler(t, b, cfg, theta).t
	today, cut := tr.StepSizes(), must[checkpoint.Cut](t)(tr.Cut())
	if err := tr.Restore(&cut); err != nil || !slices.Equal(tr.StepSizes(), today) || today[1] > width*width {
		t.Fatalf("step sizes %v after %v, want the same short ones: %v", tr.StepSizes(), today, err)
	}
	cut.Meta = bytes.Replace(cut.Meta, []byte(`,"bounded_steps":true`), nil, 1)
	for _, which := range []string{"the earlier cut", "the next cut"} {
		if err := tr.Restore(&cut); err != nil {
			t.Fatal(err)
		}
		if got := tr.StepSizes(); !floats.EqualApprox(got, slices.Repeat([]float64{eps}, len(got)), 1e-12) {
			t.Errorf("step sizes %v from %s, want %g on every rung", got, which, eps)
		}
		cut = must[checkpoint.Cut](t)(tr.Cut())
	}
}
