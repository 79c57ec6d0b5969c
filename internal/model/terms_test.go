package model_test

import (
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// withTerms makes steps of SGD at rate 1 on all rows, so that a step changes the weights by minus the gradient. The model has the energy
// w·x and the logits V x; record.py in the folder of its files defines the terms.
const withTerms = `
name: terms
seed: 3
data: {dataset: two_moons, samples: 12, test_samples: 0}
model: {kind: onnx, path: FILES/model.onnx}
loss: {energy_penalty: 0}
sampler: {kind: mala, steps: 2, step_size: 0.01}
tempering: {rungs: 3}
optimizer: {kind: sgd, lr: 1, clip_norm: 0}
train: {steps: 2, batch: 12}
backend: {kind: KIND}
`

const jaxModel = "model={kind: jax, path: FILES/model.mlir, params: FILES/model.safetensors}"

// The first weights of the recorded model.
var (
	firstW = [2]float64{0.5, -1}
	firstV = [3][2]float64{{1, 0}, {-0.5, 0.25}, {0, 2}}
)

func buildWithTerms(t *testing.T, sets ...string) (*model.Model, error) {
	t.Helper()
	files := strings.NewReplacer("FILES", filepath.ToSlash(filepath.Join(testutil.Root(), "internal", "energy", "terms", "testdata")))
	sets = slices.Clone(sets)
	for i := range sets {
		sets[i] = files.Replace(sets[i])
	}
	return model.Build(modeltest.Parse(t, backend.Go, files.Replace(withTerms), sets...), nil, nil)
}

// termStep is the first step of a training.
type termStep struct {
	*model.Model
	parts     map[string]float64
	negatives []float32
	w, v      []float32 // after the step
}

func stepWithTerms(t *testing.T, b *backend.Backend, sets ...string) termStep {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	m, err := buildWithTerms(t, sets...)
	must(err)
	l, err := m.Learner(b)
	must(err)
	defer l.Close()
	must(l.Start())
	s := termStep{Model: m, parts: map[string]float64{}}
	if chains, ok := l.(engine.Chained); ok {
		s.negatives, err = chains.TargetChains()
		must(err)
	}
	report, err := l.TrainStep()
	must(err)
	for _, p := range report.Parts {
		s.parts[p.Name] = p.Value
	}
	params, err := l.Params()
	must(err)
	for _, p := range params {
		if strings.Contains(p.Name, "w") {
			s.w = p.Data.([]float32)
		} else {
			s.v = p.Data.([]float32)
		}
	}
	return s
}

// crossEntropy returns the mean cross entropy of the logits V x, and its gradient mean (softmax − one-hot) xᵀ.
func crossEntropy(rows []float64, labels []int) (value float64, gradient [3][2]float64) {
	n := float64(len(labels))
	for i, label := range labels {
		x := rows[2*i:]
		var p [3]float64
		for k, v := range firstV {
			p[k] = math.Exp(v[0]*x[0] + v[1]*x[1])
		}
		sum := p[0] + p[1] + p[2]
		value -= math.Log(p[label]/sum) / n
		p[label] -= sum
		for k := range p {
			gradient[k][0] += p[k] / sum * x[0] / n
			gradient[k][1] += p[k] / sum * x[1] / n
		}
	}
	return value, gradient
}

func wantNear(t *testing.T, what string, got, want float64) {
	t.Helper()
	if !(math.Abs(got-want) <= 2e-5*max(1, math.Abs(want))) {
		t.Errorf("%s: %g, want %g", what, got, want)
	}
}

// wantClassifierStep checks that V, which only the term uses, has moved against the gradient of the weighted cross entropy.
func wantClassifierStep(t *testing.T, s termStep, weight float64) (value float64) {
	t.Helper()
	value, gradient := crossEntropy(s.Data.Rows, s.Data.Labels)
	for i, got := range s.v {
		wantNear(t, "V after the step", float64(got), firstV[i/2][i%2]-weight*gradient[i/2][i%2])
	}
	return value
}

// The term is the cross entropy plus mean (w·x⁻)², whose gradient in w is mean 2 (w·x⁻) x⁻. That of contrastive divergence is the mean of
// the rows less that of the negatives.
func TestGradientOfATermIsKnown(t *testing.T) {
	const weight = 0.5
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		for format, sets := range map[string][]string{"onnx": nil, "mlir": {jaxModel}} {
			s := stepWithTerms(t, b, append(sets, "loss.kind=persistent_cd", "tempering.rungs=1", "buffer.reinit=0", "model.base=gaussian",
				"loss.terms=[{name: both, path: FILES/both."+format+", weight: 0.5}]")...)
			value, want, n := wantClassifierStep(t, s, weight), firstW, s.Data.N()
			for i := range n {
				x := backend.To64(s.negatives[2*i : 2*i+2])
				energy := firstW[0]*x[0] + firstW[1]*x[1]
				value += energy * energy / float64(n)
				for j := range want {
					want[j] -= (s.Data.Rows[2*i+j] - x[j] + weight*2*energy*x[j]) / float64(n)
				}
			}
			wantNear(t, format+": term_both", s.parts["term_both"], value)
			for j := range want {
				wantNear(t, format+": w after the step", float64(s.w[j]), want[j])
			}
		}
	})
}

// However a step is divided, and whatever the loss, a term sees every row once, with its label.
func TestATermHasOneGradientInEveryLayout(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	const term = "loss.terms=[{name: classify, path: FILES/classify.onnx, weight: {kind: linear, start: 2, end: 0}}]"
	for name, sets := range map[string][]string{
		"one shard":           nil,
		"a shard for a rung":  {"tempering.placement=rung"},
		"parts of the chains": {"tempering.split=2"},
		"parts of the rows":   {"tempering.split=2", "tempering.gradient_on=all"},
		"weighted negatives":  {"tempering.virtual_swaps=true"},
		"chains from data":    {"loss.kind=contrastive_divergence", "tempering.rungs=1"},
		"no chains":           {"loss.kind=denoising_score_matching", "train.split=3"},
	} {
		t.Run(name, func(t *testing.T) {
			s := stepWithTerms(t, b, append(sets, term)...)
			wantNear(t, "term_classify", s.parts["term_classify"], wantClassifierStep(t, s, 2))
		})
	}
}

func TestFrozenParametersAreConstantsOfATerm(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	for format, sets := range map[string][]string{"onnx": {"model.frozen=[v]"}, "mlir": {jaxModel, `model.frozen=["['v']"]`}} {
		term := "loss.terms=[{name: both, path: FILES/both." + format + "}]"
		frozen, free := stepWithTerms(t, b, append(sets, term)...), stepWithTerms(t, b, append(sets[:len(sets)-1:len(sets)-1], term)...)
		if frozen.v != nil {
			t.Errorf("%s: V is trained: %v", format, frozen.v)
		}
		wantNear(t, format+": term_both", frozen.parts["term_both"], free.parts["term_both"])
	}
}

func TestTermsThatDoNotFitAreRefused(t *testing.T) {
	const classify, both = "loss.terms=[{name: a, path: FILES/classify.onnx}]", "loss.terms=[{name: a, path: FILES/both.onnx}]"
	for want, sets := range map[string][]string{
		"loss.terms[0].path":                             {"loss.terms=[{name: a, path: nowhere.onnx}]"},
		"parameter w is not one of the model":            {"loss.terms=[{name: a, path: FILES/model.onnx}]"},
		"parameter model.v is not one of the model":      {classify, "model={kind: mlp}"},
		"want a function of the same params":             {"loss.terms=[{name: a, path: FILES/both.mlir}]"},
		"it gives [12] numbers, want one":                {jaxModel, "loss.terms=[{name: a, path: FILES/model.mlir}]"},
		"depends on no trained parameter":                {classify, "model.frozen=[v]"},
		"has none: give data.labels":                     {classify, "data={dataset: swiss_roll, samples: 12}"},
		"denoising_score_matching keeps no chains":       {both, "loss.kind=denoising_score_matching"},
		"not with model.base: mixture":                   {classify, "model={kind: mlp, base: mixture}"},
		"cannot weight them":                             {both, "tempering.virtual_swaps=true"},
		"tempering.chains is 4: want train.batch, 12":    {both, "tempering.chains=4"},
		"among 5 shards, and loss.terms need equal part": {classify, "tempering={rungs: 5, placement: rung, gradient_on: all}"},
	} {
		if _, err := buildWithTerms(t, sets...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: %v, want %q", sets, err, want)
		}
	}
}
