package explore

import (
	"math"
	"slices"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// The same program computes the energies of chains for any reference of a kind: the fitted numbers are inputs.
func TestEnergiesOfRowsTakeTheReference(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		space := states.Space{Sites: 3, Values: 2}
		network, err := models.NewPairwise(models.UniformSites(space))
		if err != nil {
			t.Fatal(err)
		}
		theta := tensors.FromFlatDataAndDimensions(make([]float32, 3+9), 12)
		shared := &programs.Cache{}
		defer shared.Close()
		values := func(cache *programs.Cache, frequencies ...float64) []float64 {
			q := models.SitesOf(space, frequencies, 100)
			c := New(programs.On(b, cache), Spec{Network: network, Space: space, Reference: &q, Rungs: 2, Chains: 2,
				Sampler: samplers.Config{Kind: "gibbs", Steps: 1}.WithDefaults()}, &theta, 3, 0)
			defer c.Close()
			c.Load([]float32{0, 0, 0, 1, 0, 0, 0, 1, 0, 1, 1, 1}, nil)
			v, err := c.values()
			if err != nil {
				t.Fatal(err)
			}
			return v
		}
		first := values(shared, 50, 50, 80, 20, 10, 90)
		compiled := shared.Compiled()
		second := values(shared, 20, 80, 50, 50, 60, 40)
		own := &programs.Cache{}
		defer own.Close()
		if alone := values(own, 20, 80, 50, 50, 60, 40); !slices.Equal(second, alone) || slices.Equal(first, second) {
			t.Errorf("energies %v under the second reference, want %v, and not those under the first, %v", second, alone, first)
		}
		if n := shared.Compiled(); n != compiled {
			t.Errorf("%d programs for two references, want %d", n, compiled)
		}
	})
}

// Sweeps as a graph preserve the same distribution as those on the host: chains drawn from the exact distribution still have it after a
// sweep. The program for GPUs is tested on XLA's CPU backend.
func TestSweepsOnTheDeviceKeepTheirDistribution(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		if b.Kind() == backend.Go { // which has no slices at indices that are computed
			return
		}
		space := states.Space{Sites: 4, Values: 3, Of: []int{3, 2, 3, 3}}
		const chains = 40_000
		q := models.UniformSites(space)
		network, err := models.NewPairwise(q)
		if err != nil {
			t.Fatal(err)
		}
		dim := space.Dim()
		theta := make([]float32, dim+dim*dim)
		for k := range dim {
			theta[k] = float32(0.5 * math.Sin(2+float64(k)))
			for l := range dim {
				theta[dim+k*dim+l] = float32(0.9 * math.Cos(1+float64(k*l)+2*float64(k)+2*float64(l)))
			}
		}
		cache := &programs.Cache{}
		defer cache.Close()
		d := programs.On(b, cache)
		parameters := tensors.FromFlatDataAndDimensions(theta, len(theta))
		s := New(d, Spec{Network: network, Space: space, Rungs: 1, Chains: chains, Alone: true, Sampler: samplers.Config{Kind: "gibbs", Steps: 2}.WithDefaults()}, &parameters, 3, 0)
		defer s.Close()
		var all []float32
		if err := space.Enumerate(1<<10, func(rows []uint8) error {
			x := make([]float32, len(rows)/space.Sites*dim)
			space.Expand(rows, x)
			all = append(all, x...)
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		energies, _, err := programs.AtPoints[float32](t.Context(), d, d.Of(network), []programs.Input{programs.Kept("theta", &parameters)}, all, len(all)/dim, dim, func(n programs.Nodes, x *Node) []*Node {
			return []*Node{network.Energy(x, models.Unpack(network, n["theta"]))}
		})
		if err != nil {
			t.Fatal(err)
		}
		p, total := make([]float64, len(energies)), 0.0
		for i, e := range energies {
			p[i] = math.Exp(-e)
			total += p[i]
		}
		live, random := make([]float32, 0, chains*dim), rng.New(3, rng.Sample, 0, 0)
		for range chains {
			state, u := 0, random.Float64()*total
			for ; state < len(p)-1 && u >= p[state]; state++ {
				u -= p[state]
			}
			live = append(live, all[state*dim:(state+1)*dim]...)
		}
		s.Load(live, nil)
		one := slices.Repeat([]float32{1}, chains)
		s.SetRows(one, one)
		if err := s.sweepOnDevice(0); err != nil {
			t.Fatal(err)
		}
		after, err := s.Live()
		if err != nil {
			t.Fatal(err)
		}
		seen := map[string]float64{}
		rows, err := space.Compact(after)
		if err != nil {
			t.Fatal(err)
		}
		for i := range chains {
			seen[string(rows[i*4:(i+1)*4])]++
		}
		chi := 0.0
		values, err := space.Compact(all)
		if err != nil {
			t.Fatal(err)
		}
		for i := range p {
			want := p[i] / total * chains
			got := seen[string(values[i*4:(i+1)*4])]
			chi += (got - want) * (got - want) / want
		}
		if limit := float64(len(p)) + 5*math.Sqrt(2*float64(len(p))); !(chi < limit) {
			t.Errorf("χ² %.0f over %d states, want below %.0f", chi, len(p), limit)
		}
		changed := 0
		for i := range live {
			if live[i] != after[i] {
				changed++
			}
		}
		if changed < chains {
			t.Errorf("%d numbers of %d chains changed: they stand still", changed, chains)
		}
	})
}

// A sweep of several calls, the last one shorter, draws every site, with numbers that no other site, call or scan has.
func TestSweepsOfSeveralCallsDrawEverySiteAnew(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		if b.Kind() == backend.Go {
			return
		}
		const chains, sites = 64, maxSitesPerProgram + 1
		space := states.Space{Sites: sites, Values: 2}
		network, err := models.NewPairwise(models.UniformSites(space))
		if err != nil {
			t.Fatal(err)
		}
		cache := &programs.Cache{}
		defer cache.Close()
		parameters := tensors.FromScalarAndDimensions(float32(0), sites+sites*sites) // fair coins
		seen := map[[chains]float32]bool{{}: true}                                   // two sites agree in all chains with a chance of 2⁻⁶⁴
		for _, c := range [][2]int{{0, 1}, {0, 2}, {1, 1}} {
			s := New(programs.On(b, cache), Spec{Network: network, Space: space, Rungs: 1, Chains: chains, Alone: true, Sampler: samplers.Config{Kind: "gibbs", Steps: 1}.WithDefaults()}, &parameters, 3, 0)
			defer s.Close()
			s.spec.Sampler.Steps = c[1]
			s.Load(make([]float32, chains*sites), nil)
			one := slices.Repeat([]float32{1}, chains)
			s.SetRows(one, one)
			if err := s.sweepOnDevice(uint64(c[0])); err != nil {
				t.Fatal(err)
			}
			live, err := s.Live()
			if err != nil {
				t.Fatal(err)
			}
			for site := range sites {
				var column [chains]float32
				for i := range column {
					column[i] = live[i*sites+site]
				}
				if seen[column] {
					t.Fatalf("scan %d, %d sweeps: site %d was not drawn, or with the numbers of another", c[0], c[1], site)
				}
				seen[column] = true
			}
		}
	})
}
