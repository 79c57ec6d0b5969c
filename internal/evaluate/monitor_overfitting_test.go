package evaluate

import (
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// memorising gives the first rows that it is asked for, which are the held-out ones, 5 nats more energy than later ones.
type memorising struct {
	engine.Learner
	dim   int
	asked bool
}

func (l *memorising) Energies(x []float32) ([]float64, error) {
	energy := 5.0
	if l.asked {
		energy = 0
	}
	l.asked = true
	return slices.Repeat([]float64{energy}, len(x)/l.dim), nil
}

func TestOverfittingWarnsOnlyIfTheWeightsAreKept(t *testing.T) {
	t.Parallel()
	p, err := model.Build(modeltest.Parse(t, "go", modeltest.TwoModesIn3D), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	for patience, warnings := range map[int]int{0: 1, 3: 0} {
		p.Config.Train.Patience = patience
		var out runlog.Judgement
		new(Monitor).generalisation(New(p), p.Data.N(), &memorising{dim: p.Data.Dim}, &out)
		if len(out.Notes) != warnings || len(out.Values) != 1 || math.Abs(out.Values[0].Number-5) > 1e-9 {
			t.Errorf("patience %d: %+v, want the gap of 5 nats and %d warnings", patience, out, warnings)
		}
	}
}
