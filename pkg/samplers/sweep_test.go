package samplers_test

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// pairwiseExponent is −E of potts_4 and of models like it.
func pairwiseExponent(space states.Space, state []uint8, fields, couplings []float32) float64 {
	sum, dim := 0.0, space.Dim()
	number := func(site int) (int, bool) {
		if space.Binary() {
			return site, state[site] == 1
		}
		return site*space.Values + int(state[site]), true
	}
	for i := range state {
		k, on := number(i)
		if !on {
			continue
		}
		sum += float64(fields[k])
		for j := i + 1; j < len(state); j++ {
			if l, on := number(j); on {
				sum += float64(couplings[k*dim+l])
			}
		}
	}
	return sum
}

// Chains drawn from the exact distribution at β = 0.6, between a reference and the model, still have it after a sweep.
func TestSweepsOnTheHostKeepTheirDistribution(t *testing.T) {
	for _, space := range []states.Space{{Sites: 4, Values: 3}, {Sites: 7, Values: 2}, {Sites: 3, Values: 4, Of: []int{4, 2, 3}}} {
		const chains, beta = 40_000, 0.6
		dim := space.Dim()
		fields, couplings, logs := make([]float32, dim), make([]float32, dim*dim), make([]float64, dim)
		for k := range dim {
			fields[k], logs[k] = float32(0.5*math.Sin(2+float64(k))), 0.3*math.Cos(float64(k))
			for l := range dim {
				couplings[k*dim+l] = float32(0.9 * math.Cos(1+float64(k*l)+2*float64(k)+2*float64(l)))
			}
		}
		var all [][]uint8
		var p []float64
		total := 0.0
		err := space.Enumerate(1, func(state []uint8) error {
			wide, reference := make([]float32, dim), 0.0
			space.Expand(state, wide)
			for k, v := range wide {
				reference += float64(v) * logs[k]
			}
			all = append(all, append([]uint8(nil), state...))
			p = append(p, math.Exp(beta*pairwiseExponent(space, state, fields, couplings)+(1-beta)*reference))
			total += p[len(p)-1]
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		random, rows, at := rng.New(3, rng.Sample, 0, 0), []uint8(nil), make([]float32, chains)
		for i := range at {
			at[i] = beta
			state, u := 0, random.Float64()*total
			for ; state < len(p)-1 && u >= p[state]; state++ {
				u -= p[state]
			}
			rows = append(rows, all[state]...)
		}
		number := map[string]int{}
		for i, state := range all {
			number[string(state)] = i
		}
		one, err := samplers.NewPairwiseSweeps(space, fields, couplings, logs)
		if err != nil {
			t.Fatal(err)
		}
		many, err := samplers.NewVectorSweeps(space, fields, couplings, logs)
		if err != nil {
			t.Fatal(err)
		}
		for name, sweeps := range map[string]sweeper{"one by one": one, "by vectors": many} {
			rows := slices.Clone(rows)
			if err := sweeps.Run(rows, at, 2, 7, 0, 0); err != nil {
				t.Fatal(err)
			}
			seen, chi := make([]float64, len(p)), 0.0
			for i := range at {
				seen[number[string(rows[i*space.Sites:(i+1)*space.Sites])]]++
			}
			for i := range p {
				want := p[i] / total * chains
				chi += (seen[i] - want) * (seen[i] - want) / want
			}
			if limit := float64(len(p)) + 5*math.Sqrt(2*float64(len(p))); chi > limit {
				t.Errorf("%v, %s: χ² %.0f over %d states, want below %.0f", space, name, chi, len(p), limit)
			}
		}
	}
}

// sweeper is what both kinds of sweeps do.
type sweeper interface {
	Run(rows []uint8, beta []float32, n int, seed, scan uint64, first uint32) error
}

// lattice is a square lattice of n·n sites, each with four neighbours of the same value at weight j.
func lattice(n, values int, j float32) (space states.Space, couplings []float32) {
	space = states.Space{Sites: n * n, Values: values}
	dim, width := space.Dim(), space.Width()
	couplings = make([]float32, dim*dim)
	for i := range n * n {
		for _, k := range []int{i/n*n + (i+1)%n, (i + n) % (n * n)} {
			for a := range width {
				couplings[(min(i, k)*width+a)*dim+max(i, k)*width+a] = j
			}
		}
	}
	return space, couplings
}

// A chain takes the same way whatever its neighbours in the lanes are, and however many.
func TestChainsOfVectorSweepsAreTheirOwn(t *testing.T) {
	space, couplings := lattice(5, 3, 0.7)
	sweeps, err := samplers.NewVectorSweeps(space, make([]float32, space.Dim()), couplings, nil)
	if err != nil {
		t.Fatal(err)
	}
	const chains = 21
	all, beta := make([]uint8, chains*space.Sites), make([]float32, chains)
	for i := range beta {
		beta[i] = float32(i) / chains
	}
	for i := range all {
		all[i] = uint8(i % 3)
	}
	some := slices.Clone(all[4*space.Sites : 20*space.Sites])
	if err := sweeps.Run(all, beta, 30, 7, 1<<40, 100); err != nil {
		t.Fatal(err)
	}
	if err := sweeps.Run(some, beta[4:20], 30, 7, 1<<40, 104); err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(some, all[4*space.Sites:20*space.Sites]) {
		t.Error("other states with other chains next to them")
	}
}

// An energy that names its few pairs has the sweeps of the matrix of all its couplings.
func TestSweepsOfBondsAreThoseOfTheMatrix(t *testing.T) {
	lattice, err := models.NewIsingLattice(5, 0.3)
	if err != nil {
		t.Fatal(err)
	}
	ring, err := models.NewPottsRing(9, 0.8, []float64{0.4, 0, -1})
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range []models.Bonded{lattice, ring} {
		space := e.Space()
		dim := space.Dim()
		fields, bonds := e.Bonds()
		couplings := make([]float32, dim*dim)
		for _, b := range bonds {
			couplings[min(b.A, b.B)*dim+max(b.A, b.B)] += float32(b.Weight)
		}
		logs := make([]float64, dim)
		for i := range logs {
			logs[i] = math.Sin(float64(i))
		}
		few, err := samplers.NewBondSweeps(e, logs)
		if err != nil {
			t.Fatal(err)
		}
		all, err := samplers.NewVectorSweeps(space, backend.To32(fields), couplings, logs)
		if err != nil {
			t.Fatal(err)
		}
		var states [2][]uint8
		beta := []float32{0, 0.3, 1}
		for i, s := range []*samplers.VectorSweeps{few, all} {
			states[i] = make([]uint8, len(beta)*space.Sites)
			if err := s.Run(states[i], beta, 20, 7, 3, 0); err != nil {
				t.Fatal(err)
			}
		}
		if !slices.Equal(states[0], states[1]) {
			t.Errorf("%v: other states by bonds than by the matrix", space)
		}
	}
}

// Updates of a site in a second, on all processors.
func BenchmarkLattices(b *testing.B) {
	for _, values := range []int{2, 10} {
		space, couplings := lattice(16, values, 0.4)
		fields := make([]float32, space.Dim())
		one, err := samplers.NewPairwiseSweeps(space, fields, couplings, nil)
		if err != nil {
			b.Fatal(err)
		}
		many, err := samplers.NewVectorSweeps(space, fields, couplings, nil)
		if err != nil {
			b.Fatal(err)
		}
		for name, sweeps := range map[string]sweeper{"one by one": one, "by vectors": many} {
			b.Run(fmt.Sprintf("%d values, %s", values, name), func(b *testing.B) {
				const chains, n = 128, 100
				rows, beta := make([]uint8, chains*space.Sites), slices.Repeat([]float32{1}, chains)
				for scan := 0; b.Loop(); scan++ {
					if err := sweeps.Run(rows, beta, n, 7, uint64(scan), 0); err != nil {
						b.Fatal(err)
					}
				}
				b.ReportMetric(float64(b.N*chains*n*space.Sites)/b.Elapsed().Seconds()/1e6, "million/s")
			})
		}
	}
}

// A sweep over 1,000 chains of the size of a family of RNA.
func BenchmarkPairwiseSweep(b *testing.B) {
	space := states.Space{Sites: 136, Values: 5}
	dim := space.Dim()
	couplings := make([]float32, dim*dim)
	for i := range couplings {
		couplings[i] = float32(0.05 * math.Cos(float64(i)))
	}
	sweeps, err := samplers.NewPairwiseSweeps(space, make([]float32, dim), couplings, nil)
	if err != nil {
		b.Fatal(err)
	}
	rows, beta := make([]uint8, 1000*space.Sites), make([]float32, 1000)
	for i := range beta {
		beta[i] = 1
	}
	for scan := 0; b.Loop(); scan++ {
		if err := sweeps.Run(rows, beta, 1, 7, uint64(scan), 0); err != nil {
			b.Fatal(err)
		}
	}
}
