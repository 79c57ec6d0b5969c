package potts

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"math"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// randomTheta also fills the couplings that do not count, which nothing may read.
func randomTheta(space states.Space, scale float64) []float32 {
	z, theta := rng.New(1, rng.InitParams, 0, 0), make([]float32, space.Dim()*(1+space.Dim()))
	for i := range theta {
		theta[i] = float32(scale * z.Normal())
	}
	return theta
}

func randomRows(space states.Space, n int, seed uint64) []uint8 {
	z, rows := rng.New(seed, rng.Dataset, 0, 0), make([]uint8, n*space.Sites)
	for i := range rows {
		rows[i] = uint8(z.IntN(space.ValuesOf(i % space.Sites)))
	}
	return rows
}

// byFormula is the energy of a row.
func byFormula(m Model, row []uint8) (e float64) {
	q := m.Space.Values
	for i, a := range row {
		e -= float64(m.Fields[i*q+int(a)])
		for j, b := range row[:i] {
			e -= float64(m.Couplings[(j*q+int(b))*m.Space.Dim()+i*q+int(a)])
		}
	}
	return e
}

func TestEnergiesFollowTheFormula(t *testing.T) {
	space := states.Space{Sites: 7, Values: 5}
	m, rows := New(space, append(randomTheta(space, 1), 3)), randomRows(space, 600, 1)
	for r, got := range m.Energies(rows) {
		if want := 3 + byFormula(m, rows[r*7:][:7]); math.Abs(got-want) > 1e-12 {
			t.Fatalf("row %d: %v, want %v", r, got, want)
		}
	}
}

func TestSweepsReachTheTemperedDistribution(t *testing.T) {
	for _, space := range []states.Space{{Sites: 1, Values: 3}, {Sites: 4, Values: 3}, {Sites: 3, Values: 21, Of: []int{21, 2, 9}}, {Sites: 2, Values: 33}} {
		const chains, beta = 40_001, 0.7
		m, rows := New(space, randomTheta(space, 0.7)), make([]uint8, chains*space.Sites)
		logs := rng.New(2, rng.InitParams, 0, 0).Normals(space.Dim())
		var s Sweeps
		s.Set(m, logs)
		if err := s.Run(rows, slices.Repeat([]float32{beta}, chains), 10, 3, 0, 0); err != nil {
			t.Fatal(err)
		}
		if err := space.Check(rows); err != nil {
			t.Fatal(err)
		}
		seen, weights, z := map[string]float64{}, map[string]float64{}, 0.0
		for row := range slices.Chunk(rows, space.Sites) {
			seen[string(row)]++
		}
		_ = space.Enumerate(1, func(row []uint8) error {
			log := -beta * byFormula(m, row)
			for i, v := range row {
				log += (1 - beta) * logs[i*space.Values+int(v)]
			}
			weights[string(row)] = math.Exp(log)
			z += math.Exp(log)
			return nil
		})
		chi, free := 0.0, space.Count()-1
		for row, w := range weights {
			chi += math.Pow(seen[row]-chains*w/z, 2) / (chains * w / z)
		}
		if chi > free+5*math.Sqrt(2*free) {
			t.Errorf("%v: χ² %.0f with %.0f degrees of freedom", space, chi, free)
		}
	}
}

// Sweeps and steps feed each other, so that a single other bit anywhere shows at the end.
func TestTrainingHasTheSameBitsWithAllKernelsAndThreads(t *testing.T) {
	defer func(threads int) {
		kernels = lanes.Best
		runtime.GOMAXPROCS(threads)
	}(runtime.GOMAXPROCS(0))
	for _, space := range []states.Space{{Sites: 2, Values: 256}, {Sites: 5, Values: 8}, {Sites: 19, Values: 21}, {Sites: 6, Values: 37}, {Sites: 110, Values: 5}} {
		var want string
		for i, set := range append(lanes.All(), lanes.Best()) {
			kernels = func() *lanes.Set { return set }
			runtime.GOMAXPROCS(1 + i)
			const chains = 150
			theta, rows := randomTheta(space, 0.1), randomRows(space, chains, 1)
			all := State{theta, slices.Clone(theta), make([]float32, len(theta)), make([]float32, len(theta))}
			data := Count(space, randomRows(space, 40, 2), nil)
			o := lanes.Optimizer{Limit: 0.05, Decay: 0.01, Decoupled: 0.02, Rate: 0.1, Keep1: 0.9, Take1: 0.1, Keep2: 0.99, Take2: 0.01,
				Bias1: 2, Bias2: 3, Epsilon: 1e-6, Keep: 0.7, Take: 0.3}
			var s Sweeps
			var got strings.Builder
			for step, state := range []State{all, {Theta: theta, First: all.First}, {Theta: theta}} {
				s.Set(New(space, theta), rng.New(2, rng.InitParams, 0, 0).Normals(space.Dim()))
				if err := s.Run(rows, slices.Repeat([]float32{0, 0.3, 1}, chains/3), 1, 5, uint64(step), 7); err != nil {
					t.Fatal(err)
				}
				loss := Contrast{Data: data, Samples: Count(space, rows, nil), L1: 0.001, L2: 0.01}
				if step != 1 {
					loss.Means = data.singles
				}
				fmt.Fprint(&got, loss.Step(state, o, float64(step)), rows)
			}
			_ = binary.Write(&got, binary.LittleEndian, slices.Concat(theta, all.Average, all.First, all.Second))
			if want = cmp.Or(want, got.String()); got.String() != want {
				t.Errorf("%v: the results of %s on %d threads differ", space, set.Name, 1+i)
			}
		}
	}
}

func BenchmarkProtein(b *testing.B) {
	for _, sites := range []int{53, 82, 171, 300} {
		const chains = 1024
		space := states.Space{Sites: sites, Values: 21}
		theta, rows := randomTheta(space, 0.01), randomRows(space, chains, 1)
		var s Sweeps
		s.Set(New(space, theta), nil)
		for _, n := range []int{16, 64, 512} { // the cold rungs of a ladder, all its rungs, and a training
			b.Run(fmt.Sprint("sweep/", sites, "/", n), func(b *testing.B) {
				for b.Loop() {
					if err := s.Run(rows[:n*sites], slices.Repeat([]float32{1}, n), 2, 1, 0, 0); err != nil {
						b.Fatal(err)
					}
				}
				b.ReportMetric(float64(2*n*sites*b.N)/b.Elapsed().Seconds()/1e6, "Mupdates/s")
			})
		}
		b.Run(fmt.Sprint("step/", sites), func(b *testing.B) {
			data, state := Count(space, randomRows(space, chains, 2), nil), State{Theta: theta, Average: slices.Clone(theta)}
			data.Keep()
			for b.Loop() {
				Contrast{Data: data, Samples: Count(space, rows, nil), Means: data.singles}.Step(state, lanes.Optimizer{Limit: 1, Keep: 1}, 0)
				s.Set(New(space, theta), nil)
			}
		})
	}
}
