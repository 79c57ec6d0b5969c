package kelvin_test

import (
	"errors"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// A sum over a grid checks log Z and the samples of the blend, for each way to ask for it.
func TestTheBlendIsOneKeyAway(t *testing.T) {
	testlength.Slow(t)
	random := rand.New(rand.NewPCG(1, 2))
	rows := make([][]float64, 1500)
	for i := range rows {
		rows[i] = []float64{2*random.Float64() - 1, 2*random.Float64() - 1}
	}
	const cell = 0.04
	var grid [][]float64
	for x := -3.0; x < 3; x += cell {
		for y := -3.0; y < 3; y += cell {
			grid = append(grid, []float64{x, y})
		}
	}
	network, err := models.Config{Kind: "mlp", Hidden: []int{32}}.Build(2)
	if err != nil {
		t.Fatal(err)
	}
	blend := []string{"model.blend=true"}
	o := kelvin.Options{Energy: network, Steps: 600, Dir: t.TempDir(), Set: []string{"train.frames=0"}}
	alone := trained(t, rows, o)
	reported := alone.Evaluation().Blend
	if reported == nil || reported.InUse || reported.Beta == 0 || reported.Beta == 1 {
		t.Fatalf("%+v, want a blend of both that is not in use", reported)
	}
	check := func(m *kelvin.Model) {
		t.Helper()
		logP, err := m.LogProb(t.Context(), grid)
		if err != nil {
			t.Fatal(err)
		}
		var mass, wantSquare, square float64
		for i, point := range grid {
			share := math.Exp(logP[i]) * cell * cell
			mass += share
			wantSquare += share * point[0] * point[0]
		}
		const n = 4000
		s, err := m.Sample(t.Context(), n)
		if err != nil {
			t.Fatal(err)
		}
		for _, row := range s.Rows {
			square += row[0] * row[0] / n
		}
		// Both are four standard errors: of 20,000 draws with an ESS of half, and of x² with a deviation of 0.35.
		if math.Abs(mass-1) > 0.03 || math.Abs(square-wantSquare/mass) > 0.022 {
			t.Errorf("the density has the mass %g and the mean x² %g, and the samples have %g", mass, wantSquare, square)
		}
	}
	energiesOf := func(m *kelvin.Model) []float64 {
		t.Helper()
		energies, err := m.Energy(t.Context(), rows[:8])
		if err != nil {
			t.Fatal(err)
		}
		return energies
	}
	openWith := func(set ...string) *kelvin.Model {
		t.Helper()
		m, err := kelvin.Open(t.Context(), o.Dir, kelvin.Options{Set: set})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { m.Close() })
		return m
	}
	asked := openWith(blend...)
	check(asked)
	if _, err := asked.Evaluate(t.Context(), kelvin.EvaluateOptions{Save: true}); err == nil || !strings.Contains(err.Error(), "resume the run") {
		t.Errorf("%v, want no evaluation of the blend in the network's run", err)
	}

	o.Resume = true
	o.Set = append(o.Set, blend...)
	resumed := trained(t, rows, o)
	check(resumed)
	ev := resumed.Evaluation()
	if !ev.Blend.InUse || ev.Blend.Beta != reported.Beta || math.Abs(*ev.NLL-*reported.NLL) > 0.03 {
		t.Errorf("%+v with the NLL %g, want the blend that was reported, with %g", ev.Blend, *ev.NLL, *reported.NLL)
	}
	if got := energiesOf(resumed); !slices.Equal(got, energiesOf(asked)) || slices.Equal(got, energiesOf(alone)) {
		t.Errorf("energies %v, want %v and not %v", got, energiesOf(asked), energiesOf(alone))
	}
	back := openWith("model.blend=false")
	if _, err := back.LogProb(t.Context(), rows[:1]); !errors.Is(err, kelvin.ErrNoLogZ) || !slices.Equal(energiesOf(back), energiesOf(alone)) {
		t.Errorf("%v, want the energies of the network without the blend's log Z", err)
	}
}
