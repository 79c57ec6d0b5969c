package potts

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Exact draws, by enumeration, are still exact after the move alone.
func TestRedrawnEndsKeepTheTemperedDistribution(t *testing.T) {
	const chains, beta = 60_001, 0.7
	space := states.Space{Sites: 16, Values: 3, Of: []int{3, 3, 3, 2, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2, 2, 3}}
	m, logs := New(space, randomTheta(space, 0.25)), rng.New(2, rng.InitParams, 0, 0).Normals(space.Dim())
	var all []string
	var weights []float64
	_ = space.Enumerate(1, func(row []uint8) error {
		log := -beta * byFormula(m, row)
		for i, v := range row {
			log += (1 - beta) * logs[i*space.Values+int(v)]
		}
		all, weights = append(all, string(row)), append(weights, math.Exp(log))
		return nil
	})
	floats.Scale(1/floats.Sum(weights), weights)
	sums, z := floats.CumSum(make([]float64, len(all)), weights), rng.New(3, rng.Dataset, 0, 0)
	var rows []uint8
	for range chains {
		i, _ := slices.BinarySearch(sums, z.Float64())
		rows = append(rows, all[i]...)
	}
	var s Sweeps
	s.Set(m, logs)
	for scan := range uint64(3) {
		s.RedrawEnds(rows, slices.Repeat([]float32{beta}, chains), 4, scan, 0)
	}
	if err := space.Check(rows); err != nil {
		t.Fatal(err)
	}
	seen := map[string]float64{}
	for row := range slices.Chunk(rows, space.Sites) {
		seen[string(row)]++
	}
	chi, free := 0.0, space.Count()-1
	for i, w := range weights {
		chi += math.Pow(seen[all[i]]-chains*w, 2) / (chains * w)
	}
	if chi > free+5*math.Sqrt(2*free) {
		t.Errorf("χ² %.0f with %.0f degrees of freedom", chi, free)
	}
}

// At each end, six gaps have the same mass as none, and a single change from either costs 20 nats.
func TestRedrawnEndsCrossBetweenFragmentsAndWholeSequences(t *testing.T) {
	const chains, run, coupling = 2000, 6, 8
	space := states.Space{Sites: 32, Values: 3}
	m := New(space, make([]float32, space.Dim()*(1+space.Dim())))
	for i := range space.Sites {
		m.Fields[i*space.Values] = math.Ln2 - coupling*(run-1)/2
	}
	for _, from := range []int{0, space.Sites - run} {
		for j := from; j < from+run; j++ {
			for i := from; i < j; i++ {
				m.Couplings[(i*space.Dim()+j)*space.Values] = coupling
			}
		}
	}
	var s Sweeps
	s.Set(m, nil)
	rows := slices.Repeat([]uint8{1}, chains*space.Sites)
	for scan := range uint64(2) {
		s.RedrawEnds(rows, slices.Repeat([]float32{1}, chains), 1, scan, 0)
		for _, site := range []int{0, space.Sites - 1} {
			share := 0.0
			for row := range slices.Chunk(rows, space.Sites) {
				if row[site] == gap {
					share += 1.0 / chains
				}
			}
			if math.Abs(share-0.5) > 4*0.5/math.Sqrt(chains) {
				t.Errorf("move %d: a share of %.3f has a gap at site %d, want half", scan, share, site)
			}
		}
	}
}
