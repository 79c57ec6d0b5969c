package potts

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Exact draws of one cell, by enumeration, stay in it and stay exact. The small scores make ties frequent.
func TestConfinedChainsKeepTheDistributionOfTheirCell(t *testing.T) {
	const chains, beta, profiles, cell = 30_001, 0.7, 4, 1
	space := states.Space{Sites: 8, Values: 3, Of: []int{3, 3, 2, 1, 1, 2, 2, 3}}
	m, z := New(space, randomTheta(space, 0.25)), rng.New(3, rng.Dataset, 0, 0)
	logs := z.Normals(space.Dim())
	p := &Partition{Space: space, Priors: []int32{0, 2, 2, 0}, Starts: []int{0, 1, 3, profiles}}
	for range space.Dim() * profiles {
		p.Terms = append(p.Terms, int32(z.IntN(3)))
	}
	var inside []string
	var weights []float64
	_ = space.Enumerate(1, func(row []uint8) error {
		log := -beta * byFormula(m, row)
		for i, v := range row {
			log += (1 - beta) * logs[i*space.Values+int(v)]
		}
		if of, _ := p.Of(row); of == cell {
			inside, weights = append(inside, string(row)), append(weights, math.Exp(log))
		}
		return nil
	})
	if share := float64(len(inside)) / space.Count(); share < 0.1 || share > 0.9 {
		t.Fatalf("the cell has a share of %.2f of the states, so its walls are not tested", share)
	}
	floats.Scale(1/floats.Sum(weights), weights)
	sums := floats.CumSum(make([]float64, len(inside)), weights)
	var rows []uint8
	for range chains {
		i, _ := slices.BinarySearch(sums, z.Float64())
		rows = append(rows, inside[i]...)
	}
	var table Sweeps
	table.Set(m, nil)
	s, betas, before := table.Confined(p, logs), slices.Repeat([]float32{beta}, chains), slices.Clone(rows)
	for scan := range uint64(3) {
		s.RedrawEnds(rows, betas, 4, scan, 0)
		if err := s.Run(rows, betas, 1, 4, scan, 0); err != nil {
			t.Fatal(err)
		}
	}
	seen, moved := map[string]float64{}, 0
	for r := range chains {
		row := rows[r*space.Sites:][:space.Sites]
		if seen[string(row)]++; !slices.Equal(row, before[r*space.Sites:][:space.Sites]) {
			moved++
		}
	}
	chi, free, stayed := 0.0, float64(len(inside)-1), 0.0
	for i, w := range weights {
		chi += math.Pow(seen[inside[i]]-chains*w, 2) / (chains * w)
		stayed += seen[inside[i]]
	}
	if stayed != chains || moved < chains/2 || chi > free+5*math.Sqrt(2*free) {
		t.Errorf("%.0f of %d chains are in the cell, %d have moved; χ² %.0f with %.0f degrees of freedom", stayed, chains, moved, chi, free)
	}
}
