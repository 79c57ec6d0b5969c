package categorical

import (
	"encoding/json"
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// randomModel has four columns of three values each, the unseen one included, and two components.
func randomModel(z *rng.Stream) *Model {
	positive := func(n int) (out []float64) {
		for range n {
			out = append(out, math.Exp(z.Normal()))
		}
		return out
	}
	m := Model{Dim: 8, Order: z.Perm(4), Columns: make([]Column, 4)}
	for place, i := range m.Order {
		m.Columns[i] = Column{At: 2 * i, Values: 2, Indexed: i == 1, Parent: Root, Fields: positive(6), Couplings: positive(3)}
		if parent := z.IntN(place + 1); parent < place {
			m.Columns[i].Parent, m.Columns[i].Couplings = m.Order[parent], positive(9)
		}
	}
	return m.Prepared()
}

func TestConditionalsAgreeWithEnumeration(t *testing.T) {
	z := rng.New(1, rng.Sample, 0, 0)
	for range 40 {
		m, known := randomModel(z), make([]int, 4)
		for i := range known {
			known[i] = max(Unknown, z.IntN(6)-3)
		}
		var all, mass float64
		want, marginal := map[[4]int]float64{}, make([]float64, 3)
		for n := range 81 {
			values, logs := [4]int{n % 3, n / 3 % 3, n / 9 % 3, n / 27}, make([]float64, 2)
			m.LogProbs(logs, values[:])
			p := math.Exp(logs[1])
			all += p
			marginal[values[2]] += p
			if slices.EqualFunc(known, values[:], func(k, v int) bool { return k == Unknown || k == v }) {
				want[values] = p
				mass += p
			}
		}
		given := m.Given(1, known)
		got := []float64{1, math.Exp(given.LogLikelihood), m.Marginals([]float64{0, 1})[2][0]}
		if !slices.EqualFunc(got, []float64{all, mass, marginal[0]}, func(a, b float64) bool { return math.Abs(a-b) < 1e-12 }) {
			t.Fatalf("given %v: total, likelihood and marginal %v, want %g, %g and %g", known, got, all, mass, marginal[0])
		}
		const draws = 4000
		counts, state := map[[4]int]float64{}, make([]float64, m.Dim)
		for range draws {
			given.Draw(z.Float64, z.Normal, []float64{7}, state)
			var values [4]int
			for i, c := range m.Columns {
				values[i] = c.Value(state)
			}
			counts[values]++
		}
		for values, count := range counts {
			if expected := draws * want[values] / mass; expected == 0 || math.Abs(count-expected) > 5*math.Sqrt(expected)+3 {
				t.Errorf("given %v: %g draws of %v, want %.1f", known, count, values, expected)
			}
		}
	}
}

func TestTheTreeJoinsOnlyRelatedColumns(t *testing.T) {
	z := rng.New(1, rng.Sample, 0, 0)
	var rows []int
	for range 600 {
		town := z.IntN(12)
		rows = append(rows, town, z.IntN(100), town/4)
	}
	m := NewTree(115, []Column{{Values: 12}, {At: 12, Values: 100}, {At: 112, Values: 3}}, rows)
	if m.Columns[1].Parent != Root || m.Columns[2].Parent != 0 {
		t.Errorf("parents %d and %d, want none for the noise, and the town for its region", m.Columns[1].Parent, m.Columns[2].Parent)
	}
	if want := -math.Log(Noise * math.Sqrt(2*math.Pi)); math.Abs(LogNoise(0)-want) > 1e-14 {
		t.Errorf("the noise has the log density %g at 0, want %g", LogNoise(0), want)
	}
}

// A model that is valid can be used.
func FuzzValidate(f *testing.F) {
	text, _ := json.Marshal(randomModel(rng.New(1, rng.Sample, 0, 0)))
	f.Add(text)
	f.Add([]byte(`{"dim":8,"order":[0],"columns":[{"at":7,"values":2,"parent":0}]}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		var m Model
		if json.Unmarshal(text, &m) == nil && m.Validate(2, 8) == nil {
			if got := m.Prepared().LogDensities(make([]float64, 8)); len(got) != 2 {
				t.Errorf("%d densities, want 2", len(got))
			}
		}
	})
}
