package evaluate

import (
	"math"
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// With q = N(0, 1) and f = 2x², the blend is normal with the precision 1 + 3β, and V = 3x²/2 − log √(2π).
func TestBetaGivesTheBlendTheVarianceOfTheRows(t *testing.T) {
	logRoot := math.Log(2*math.Pi) / 2
	s := &blendSample{logBase: make([]float64, 100_000)}
	for _, x := range rng.New(1, rng.Evaluate, 0, 0).Normals(len(s.logBase)) {
		s.v = append(s.v, 1.5*x*x-logRoot)
	}
	for _, tc := range []struct{ precision, beta float64 }{{0.5, 0}, {1.9, 0.3}, {3.4, 0.8}, {9, 1}} {
		beta := float64(s.fitBeta(1.5/tc.precision-logRoot, betaSteps)) / betaSteps
		if math.Abs(beta-tc.beta) > 0.015 { // one step
			t.Errorf("rows of the precision %g: β = %g, want %g", tc.precision, beta, tc.beta)
		}
		weights := s.weigh(tc.beta)
		if want := tc.beta*logRoot - math.Log(1+3*tc.beta)/2; math.Abs(weights.LogZ-want) > 4*weights.LogZError()+1e-9 {
			t.Errorf("β = %g: log Z %g, want %g", tc.beta, weights.LogZ, want)
		}
	}
}

// If V is normal with the variance σ² under q, its mean under the blend is −βσ². No draw comes near that for βσ = 6.
func TestBetaIsFoundBeyondTheDraws(t *testing.T) {
	const sigma, beta = 15, 0.4
	for seed := range uint64(10) {
		s := &blendSample{v: rng.New(seed, rng.Evaluate, 0, 0).Normals(blendDraws), logBase: make([]float64, blendDraws)}
		floats.Scale(sigma, s.v)
		if got := float64(s.fitBeta(-beta*sigma*sigma, betaSteps)) / betaSteps; math.Abs(got-beta) > beta/2 { // That keeps three quarters of the gain.
			t.Errorf("seed %d: β = %g, want %g", seed, got, beta)
		}
	}
}

// waveWidth is the standard deviation of the rows around their curves.
const waveWidth = 0.3

// waves is the normalised energy of pairs a ~ N(0, 1), b ~ N(sin 2a, waveWidth²). A state has all a, and then all b. It may have a narrow well
// of a depth, in nats, where every a is wellAt.
type waves struct {
	pairs int
	depth float64
}

const wellAt = -8

func (w waves) Dim() int { return 2 * w.pairs }

func (waves) Params() []models.Param {
	return []models.Param{{Name: "offset", Shape: []int{1}, Init: func([]int, *models.Stream) []float64 { return []float64{0} }}}
}

func (w waves) Energy(x *Node, weights []*Node) *Node {
	a := Slice(x, AxisRange(), AxisRange(0, w.pairs))
	b := Slice(x, AxisRange(), AxisRange(w.pairs, 2*w.pairs))
	squares := Add(Square(a), Square(DivScalar(Sub(b, Sin(MulScalar(a, 2))), waveWidth)))
	energy := AddScalar(MulScalar(ReduceSum(squares, 1), 0.5), float64(w.pairs)*math.Log(2*math.Pi*waveWidth))
	well := Exp(Neg(ReduceSum(Square(AddScalar(a, -wellAt)), 1)))
	return Add(Sub(energy, MulScalar(well, w.depth)), ReduceAllSum(weights[0]))
}

func (w waves) draw(n int, index uint64) *datasets.Dataset {
	rows := rng.New(1, rng.Dataset, index, 0).Normals(n * w.Dim())
	for row := range slices.Chunk(rows, w.Dim()) {
		for j, a := range row[:w.pairs] {
			row[w.pairs+j] = math.Sin(2*a) + waveWidth*row[w.pairs+j]
		}
	}
	return &datasets.Dataset{Name: "waves", Dim: w.Dim(), Shape: []int{w.Dim()}, Rows: rows}
}

// chooseForWaves returns the blend of an energy for its own rows, which change may edit, and by how many nats it is behind the energy at test rows.
func chooseForWaves(t *testing.T, w waves, change func(train *datasets.Dataset)) (blend *Blend, behind float64, e Evaluator, l engine.Learner) {
	t.Helper()
	const text = `
data: {dataset: two_moons}
model: {base: flat}
tempering: {reference: mixture, rungs: 6, chains: 32}
sampler: {kind: mala, steps: 6}
train: {steps: 1, batch: 32}
backend: {kind: KIND}
`
	train := w.draw(1000, 0)
	train.Validation = w.draw(1000, 1)
	change(train)
	m, err := model.BuildWith(modeltest.Parse(t, backend.Go, text), model.Own{Network: w, Data: train, Test: w.draw(2000, 2)}, nil)
	if err != nil {
		t.Fatal(err)
	}
	b, l := modeltest.Start(t, m)
	e = New(m)
	if blend, err = e.chooseBlend(t.Context(), b, l); err != nil || blend.Doubt != "" {
		t.Fatalf("%+v, %v", blend, err)
	}
	network, _, err := e.readBothEnergies(l, e.Test, e.Test.N())
	if err != nil {
		t.Fatal(err)
	}
	ofNetwork, _ := network.mean()
	ofMixture := -stat.Mean(model.ReweighMixture(m, blend.extractBlending()).LogDensities(e.Test.Rows), nil)
	t.Logf("β %g, log Z %.3f ± %.3f, the mixture is behind by %.3f", blend.Beta, *blend.LogZ, blend.logZError, ofMixture-ofNetwork)
	return blend, (1-blend.Beta)*(ofMixture-ofNetwork) + *blend.LogZ, e, l
}

func TestAnOutlierDoesNotDecideBeta(t *testing.T) {
	clean, behind, _, _ := chooseForWaves(t, waves{pairs: 2}, func(*datasets.Dataset) {})
	if clean.Beta < 0.8 || math.Abs(behind) > 0.01+3*clean.logZError {
		t.Errorf("β = %g is %g nats behind the true energy, want it level", clean.Beta, behind)
	}
	// Under the network this row has an energy of 10⁷.
	spoilt, _, _, _ := chooseForWaves(t, waves{pairs: 2}, func(train *datasets.Dataset) { train.Validation.Rows[2] = 1000 })
	if math.Abs(spoilt.Beta-clean.Beta) > 0.05 {
		t.Errorf("β = %g with an outlier, and %g without", spoilt.Beta, clean.Beta)
	}
}

func TestAnOutlierDoesNotDecideTheGainOfACheck(t *testing.T) {
	measureGain := func(change func(*datasets.Dataset)) float64 {
		_, _, e, l := chooseForWaves(t, waves{pairs: 2}, change)
		values, err := new(Monitor).checkBlend(t.Context(), e.onValidationRows(), nil, l)
		gain, found := runlog.Record{Values: values}.Number(GainKey)
		if err != nil || !found {
			t.Fatalf("%v, %v", values, err)
		}
		return gain
	}
	clean := measureGain(func(*datasets.Dataset) {})
	spoilt := measureGain(func(train *datasets.Dataset) { train.Validation.Rows[2] = 1000 })
	if !(clean > 0) || math.Abs(spoilt-clean) > 0.01 {
		t.Errorf("the true energy gains %g nats with an outlier, and %g without, want the same gain", spoilt, clean)
	}
}

func TestTheBlendHasNoMassInASpuriousMinimum(t *testing.T) {
	w := waves{pairs: 2, depth: 200}
	blend, _, e, _ := chooseForWaves(t, w, func(train *datasets.Dataset) { train.Rows[0] = 20 }) // The outlier moves the wall beyond the well.
	bottom := []float64{wellAt, wellAt, math.Sin(2 * wellAt), math.Sin(2 * wellAt)}
	ofNetwork := wellAt*wellAt + 2*math.Log(2*math.Pi*waveWidth) - w.depth
	logDensity := -blend.Beta*ofNetwork + (1-blend.Beta)*model.ReweighMixture(e.Model, blend.extractBlending()).LogDensities(bottom)[0] - *blend.LogZ
	if blend.Beta == 0 || logDensity > 0 { // The well is narrower than a unit cube.
		t.Errorf("β = %g gives the well a log density of %g, want a blend without mass there", blend.Beta, logDensity)
	}
}

// The samples and the log Z of the network alone measure a blend that draws of the mixture cannot.
func TestSamplesOfTheNetworkMeasureABlendThatIsFarFromTheMixture(t *testing.T) {
	w := waves{pairs: 2}
	blend, _, e, l := chooseForWaves(t, w, func(*datasets.Dataset) {})
	ev := &Evaluation{NLL: new(0.0), LogZ: new(0.0), samples: &model.Samples{X: backend.To32(w.draw(20_000, 3).Rows)}}
	again, err := e.reweighSamples(ev, l, blend.extractBlending())
	if err != nil || again.Doubt != "" {
		t.Fatalf("%+v, %v", again, err)
	}
	if math.Abs(*again.LogZ-*blend.LogZ) > 4*math.Hypot(again.logZError, blend.logZError) {
		t.Errorf("β = %g: log Z %g, and %g by draws of the mixture", blend.Beta, *again.LogZ, *blend.LogZ)
	}
}

func TestOnlyAClearLeadIsRecommended(t *testing.T) {
	const rows = 1000
	farMass := []progress.Trouble{{Key: codeFarMass}}
	for name, tc := range map[string]struct {
		gain, spread, ofOutlier float64
		ev                      Evaluation
		doubt                   string
		want                    bool
	}{
		"a clear lead":                 {gain: 0.1, spread: 0.5, want: true},
		"within three errors":          {gain: 0.04, spread: 0.5},
		"certain and negligible":       {gain: 0.005},
		"beside an outlier":            {gain: 0.1, spread: 0.5, ofOutlier: 1e4, want: true},
		"only by an outlier":           {spread: 0.5, ofOutlier: 1e4},
		"lost by an outlier":           {gain: 0.1, spread: 0.5, ofOutlier: -1e4},
		"the blend is in doubt":        {gain: 1, doubt: "no restarts"},
		"the network is in doubt":      {gain: 1, ev: Evaluation{NLLDoubt: "no restarts"}},
		"the network's mass is astray": {ev: Evaluation{NLLDoubt: "far mass", DataFindings: farMass}, want: true},
	} {
		ev := tc.ev
		ev.NLL = new(0.0)
		ev.LogZ = new(0.0)
		ev.Blend = &Blend{Beta: 0.5, Doubt: tc.doubt}
		energies := slices.Repeat([]float64{tc.gain - tc.spread, tc.gain + tc.spread}, rows/2)
		energies[0] += tc.ofOutlier
		ev.judgeBlend(weighted{values: energies}, make([]float64, rows))
		if got := ev.recommendBlend(); (got != "") != tc.want {
			t.Errorf("%s: %q, want a recommendation: %t", name, got, tc.want)
		}
	}
}
