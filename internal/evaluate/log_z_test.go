package evaluate

import (
	"math"
	"strings"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// normals is −log of a sum of weighted normal distributions, each with the same width in all directions and equal coordinates of its mean:
// log Z is 0.
type normals struct {
	dim                  int
	weights, means, stds []float64
}

func (e normals) Dim() int { return e.dim }

func (e normals) Params() []models.Param { return nil }

func (e normals) Energy(x *Node, _ []*Node) *Node {
	var parts []*Node
	for i, w := range e.weights {
		s, n := e.stds[i], float64(e.dim)
		constant := math.Log(w) - n*math.Log(s) - n/2*math.Log(2*math.Pi)
		parts = append(parts, AddScalar(MulScalar(ReduceSum(Square(AddScalar(x, -e.means[i])), -1), -0.5/s/s), constant))
	}
	all := Stack(parts, -1)
	top := StopGradient(ReduceMax(all, -1))
	return Neg(Add(top, Log(ReduceSum(Exp(Sub(all, InsertAxes(top, -1))), -1))))
}

// taughtNormals is the same energy with an unused weight, like a trained model.
type taughtNormals struct{ normals }

func (taughtNormals) Params() []models.Param {
	return []models.Param{{Name: "nothing", Shape: []int{1}, Init: func([]int, *models.Stream) []float64 { return []float64{0} }}}
}

func (e taughtNormals) Energy(x *Node, weights []*Node) *Node {
	return Add(e.normals.Energy(x, nil), MulScalar(Reshape(weights[0]), 0))
}

// Some rows of the data are in a narrow mode that the ladder of a trained model misses; the path along past models finds it. Samples of
// such a ladder are not compared with the data.
func TestRowsOfTheDataShowAModeThatTheLadderMisses(t *testing.T) {
	testlength.Heavy(t)
	testutil.Chains(t, func(t *testing.T, b *backend.Backend) { rowsShowAMissedMode(t, b.Kind()) })
}

func rowsShowAMissedMode(t *testing.T, kind string) {
	e := taughtNormals{normals{8, []float64{0.8, 0.2}, []float64{0, 1.5}, []float64{0.15, 1}}}
	rows := make([]float64, 2000*e.dim)
	z := rng.New(1, rng.Sample, 0, 0)
	for at := 0; at < len(rows); at += e.dim {
		k := 0
		if z.Float64() > e.weights[0] {
			k = 1
		}
		for j := range e.dim {
			rows[at+j] = e.means[k] + e.stds[k]*z.Normal()
		}
	}
	cfg := modeltest.Parse(t, kind, `
name: two-widths
data: {dataset: npy, path: x.npy, test_fraction: 0}
loss: {kind: parallel_tempering_cd}
model: {kind: mlp, base: none}
sampler: {kind: mala, steps: 5}
tempering: {rungs: 8, chains: 32, reference: gaussian}
train: {steps: 1, batch: 32}
evaluate: {samples: 320, scans: 126, measure: 400}
backend: {kind: KIND}
`)
	all := &datasets.Dataset{Name: "two widths", Dim: e.dim, Rows: rows}
	train, test := *all, *all
	train.Rows, test.Rows = rows[:1600*e.dim], rows[1600*e.dim:]
	p, err := model.BuildWith(cfg, model.Own{Network: e, Data: &train, Test: &test}, nil)
	if err != nil {
		t.Fatal(err)
	}
	b, l := modeltest.Start(t, p)
	ev, err := New(p).Evaluate(t.Context(), b, l)
	if err != nil {
		t.Fatal(err)
	}
	const want = "does not mix: the ladder misses a part of the distribution: chains that begin at rows of the data stay apart"
	shown := Restate(ev, advice.Caller{Language: advice.Command, Task: advice.Evaluate}).SamplesVerdict
	if !strings.HasPrefix(shown, want) || !strings.Contains(shown, "--path trajectory") {
		t.Errorf("verdict %q, want %q and the path along past models", shown, want)
	}
	if ev.MMD2 != nil || ev.SlicedW1 != nil || ev.Outside != nil || ev.SamplesDoubt != "verdict of its ladder: "+ev.SamplesVerdict {
		t.Errorf("figures of samples %+v, doubt %q: want none, and why", ev, ev.SamplesDoubt)
	}
	if said := ev.Sentences()[0]; !strings.HasPrefix(said, "Verdict on the chains, not on the fit: does not mix. Neither the likelihood nor the samples are reliable: verdict of its ladder: does not mix") {
		t.Errorf("the report says %q", said)
	}
}

// sharpening is 0.8·N(0, w² I₈) + 0.2·N(1.5, I₈), normalised; its weight is log(w/0.15), which a training would lower from log(1/0.15) to 0.
type sharpening struct{ normals }

func (sharpening) Params() []models.Param {
	return []models.Param{{Name: "width", Shape: []int{1}, Init: func([]int, *models.Stream) []float64 { return []float64{0} }}}
}

func (sharpening) Energy(x *Node, weights []*Node) *Node {
	width := AddScalar(weights[0], math.Log(0.15))
	constant := 4 * math.Log(2*math.Pi)
	narrow := AddScalar(Sub(MulScalar(Mul(ReduceSum(Square(x), -1), Exp(MulScalar(width, -2))), -0.5), MulScalar(width, 8)), math.Log(0.8)-constant)
	wide := AddScalar(MulScalar(ReduceSum(Square(AddScalar(x, -1.5)), -1), -0.5), math.Log(0.2)-constant)
	top := StopGradient(Max(narrow, wide))
	return Neg(Add(top, Log(Add(Exp(Sub(narrow, top)), Exp(Sub(wide, top))))))
}

// sharpened has made 2400 steps.
type sharpened struct{ *engine.Trainer }

func (sharpened) Step() int { return 2400 }

// A narrow mode has 0.8 of the mass. Temperatures miss it, and log Z is ln 0.2 with them; past models find it, and log Z is 0. The evaluation and
// the samples have both.
func TestEvaluationAlongPastModels(t *testing.T) {
	testlength.Heavy(t)
	e := sharpening{normals{8, []float64{0.8, 0.2}, []float64{0, 1.5}, []float64{0.15, 1}}}
	rows := make([]float64, 2000*e.dim)
	z := rng.New(1, rng.Sample, 0, 0)
	for at := 0; at < len(rows); at += e.dim {
		k := 0
		if z.Float64() > e.weights[0] {
			k = 1
		}
		for j := range e.dim {
			rows[at+j] = e.means[k] + e.stds[k]*z.Normal()
		}
	}
	cfg := modeltest.Parse(t, backend.Go, `
name: sharpening
data: {dataset: npy, path: x.npy, test_fraction: 0}
loss: {kind: parallel_tempering_cd}
model: {kind: mlp, base: none}
sampler: {kind: mala, steps: 5}
tempering: {rungs: 8, chains: 64, reference: gaussian}
train: {steps: 1, batch: 32}
evaluate: {samples: 640, scans: 126, measure: 400}
backend: {kind: KIND}
`)
	all := &datasets.Dataset{Name: "two widths", Dim: e.dim, Rows: rows}
	train, test := *all, *all
	train.Rows, test.Rows = rows[:1600*e.dim], rows[1600*e.dim:]
	p, err := model.BuildWith(cfg, model.Own{Network: e, Data: &train, Test: &test}, nil)
	if err != nil {
		t.Fatal(err)
	}
	b, l := modeltest.Start(t, p)
	var past []model.PastModel
	for i := range 24 {
		past = append(past, model.PastModel{Step: 100 * i, Theta: []float32{float32(-math.Log(0.15) * (1 - float64(i)/24))}})
	}
	ev, err := New(p.WithPastModels(past)).Evaluate(t.Context(), b, sharpened{l.(*engine.Trainer)})
	if err != nil {
		t.Fatal(err)
	}
	if ev.Evidence == nil || math.Abs(ev.Evidence.Bridge) > 0.1 || !strings.HasPrefix(ev.Verdict, "mixes") || ev.SamplesDoubt != "" {
		t.Errorf("log Z %+v, verdict %s, want 0 and a ladder that mixes", ev.Evidence, ev.Verdict)
	}
	if hot := ev.Temperatures; hot == nil || math.Abs(hot.LogZ-math.Log(0.2)) > 0.2 || hot.Mixes {
		t.Errorf("along temperatures %+v, want log Z %.3f and a ladder that does not mix", hot, math.Log(0.2))
	}
	// The entropy of nearly separate modes: Σ w (−log w + 4·log(2πe s²)).
	entropy := 0.8*(-math.Log(0.8)+4*math.Log(2*math.Pi*math.E*0.15*0.15)) + 0.2*(-math.Log(0.2)+4*math.Log(2*math.Pi*math.E))
	if ev.NLL == nil || math.Abs(*ev.NLL-entropy) > 2 {
		t.Errorf("likelihood %v, want about %.2f", ev.NLL, entropy)
	}
	inside := 0.0
	for at := 0; at < len(ev.samples.X); at += e.dim {
		if x := backend.To64(ev.samples.X[at : at+e.dim]); floats.Dot(x, x) < 1 {
			inside += float64(e.dim) / float64(len(ev.samples.X))
		}
	}
	if math.Abs(inside-0.8) > 0.08 {
		t.Errorf("narrow mode %.3f of the samples, want 0.8", inside)
	}
	if said := model.BothPaths(ev.tempering.Final()); !strings.Contains(said, "errors apart") || ev.tempering.Final().Path != tempering.PathTrajectory {
		t.Errorf("both paths: %s", said)
	}
}
