package engine

import (
	"fmt"
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/states"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// smallDistributions are models of few states, among them the smallest and the most uneven that there are.
func smallDistributions(t *testing.T) map[string]models.Discrete {
	t.Helper()
	uneven := states.Space{Sites: 4, Values: 4, Of: []int{4, 1, 2, 3}}
	// sites have frequencies of their own, as data give them.
	sites := func(s states.Space) models.Sites {
		frequencies := make([]float64, s.Sites*s.Values)
		for site := range s.Sites {
			sum := 0.0
			for v := range s.ValuesOf(site) {
				frequencies[site*s.Values+v] = 1 + float64((site+2*v)%3)
				sum += frequencies[site*s.Values+v]
			}
			for v := range s.ValuesOf(site) {
				frequencies[site*s.Values+v] /= sum
			}
		}
		return models.SitesOf(s, frequencies, 50)
	}
	out := map[string]models.Discrete{}
	for _, s := range []states.Space{{Sites: 1, Values: 2}, {Sites: 7, Values: 2}, {Sites: 1, Values: 3}, {Sites: 3, Values: 5}, {Sites: 2, Values: 17}, uneven} {
		q := sites(s)
		out[fmt.Sprintf("pairwise, %v", s)] = must[*models.Pairwise](t)(models.NewPairwise(q))
		rbm := must[*models.RBM](t)(models.NewRBM(q, 3, true))
		out[fmt.Sprintf("rbm, %v", s)] = rbm
		out[fmt.Sprintf("both layers, %v", s)] = models.NewLayers(rbm, 0)
		out[fmt.Sprintf("both layers with more sweeps of the cold ones, %v", s)] = models.NewLayers(rbm, 64)
		out[fmt.Sprintf("hopfield, %v", s)] = must[*models.Hopfield](t)(models.NewHopfield(q, 2, true))
		mlp := must[*models.MLP](t)(models.NewMLP(s.Dim(), models.MLPConfig{Hidden: []int{6}, Activation: "silu", Init: "torch"}))
		out[fmt.Sprintf("mlp, %v", s)] = network{mlp, s}
	}
	for side := range 3 {
		out[fmt.Sprintf("lattice of side %d", side+2)] = must[*models.IsingLattice](t)(models.NewIsingLattice(side+2, 0.3))
	}
	for sites := range 4 {
		out[fmt.Sprintf("ring of %d", sites+1)] = must[*models.PottsRing](t)(models.NewPottsRing(sites+1, 0.8, []float64{0.3, 0, -0.2}))
	}
	out["ring of bits"] = must[*models.PottsRing](t)(models.NewPottsRing(5, 0.8, []float64{0.3, -0.2}))
	return out
}

// network is a network on discrete states.
type network struct {
	*models.MLP
	space states.Space
}

func (n network) Space() states.Space { return n.space }

// Every sampler leaves alone the distribution of every kind of model, from independent sites on: frequencies and log Z are those that enumeration
// gives.
func TestSamplersKeepSmallDistributions(t *testing.T) {
	testlength.Heavy(t)
	for name, e := range smallDistributions(t) {
		space := e.Space()
		if space.Of == nil && testutil.Often(0, 1) == 0 { // make test-long has them all
			continue
		}
		var theta []float32
		for _, p := range e.Params() {
			n := 1
			for _, d := range p.Shape {
				n *= d
			}
			for i := range n {
				theta = append(theta, float32(1.2*math.Sin(1+float64(len(theta)+3*i))))
			}
		}
		kinds := []string{"dmala", "gwg", "metropolis"}
		_, conditional := e.(models.Conditional)
		if _, pairwise := e.(*models.Pairwise); pairwise || conditional {
			kinds = append(kinds, "gibbs")
		}
		for _, kind := range kinds {
			t.Run(name+", "+kind, func(t *testing.T) {
				q := models.UniformSites(space)
				keeps(t, Spec{Network: e, Space: space, Reference: &q, Sampler: samplers.Config{Kind: kind, Steps: 4}}, theta)
			})
		}
	}
}

// keeps samples a distribution on three rungs, and compares the means and log Z with those of all states.
func keeps(t *testing.T, spec Spec, theta []float32) {
	t.Helper()
	const ladders = 64
	cfg := tempering.Config{Rungs: 3, Betas: []float64{0, 0.5, 1}, Chains: ladders}.WithDefaults()
	spec.Rungs, spec.Chains, spec.Seed, spec.Sampler = 3, ladders, 5, spec.Sampler.WithDefaults()
	space := spec.Space
	b := testutil.Backend(t, backend.Go)
	s := must[*Sampler](t)(NewSampler(b, SamplerConfig{Tempering: cfg, Spec: spec}))
	t.Cleanup(s.Close)
	if err := s.Start(theta); err != nil {
		t.Fatal(err)
	}
	logZ, mean := enumerated(t, space, s.Energies)
	if got := must[float64](t)(LogZByEnumeration(b, spec, theta)); math.Abs(got-logZ) > 1e-4 {
		t.Errorf("log Z %.6f by enumeration, want %.6f", got, logZ)
	}
	if _, err := LogZByEnumerationContext(&cancelledAfter{Context: t.Context()}, b, spec, theta); err == nil {
		t.Error("the enumeration went on after an interrupt")
	}

	round(t, s, RoundOptions{Scans: 25}, nil)
	scans := testutil.Often(30, 60)
	means := newLadderMeans(ladders, space.Dim())
	r := round(t, s, RoundOptions{Scans: scans}, func(x []float32) {
		if _, err := space.Compact(x); err != nil {
			t.Fatal(err)
		}
		means.add(x)
	})
	means.check(t, mean)
	if r.LogZ == nil || math.Abs(r.LogZ.Bridge-logZ) > 5*r.LogZ.BridgeErr+1e-3 {
		t.Errorf("log Z %v, want %.4f", r.LogZ, logZ)
	}
}

// Independent sites as a base and the fields of a model are the same kind of numbers: a sweep draws from both.
func TestSweepsOnABase(t *testing.T) {
	space := states.Space{Sites: 5, Values: 2}
	q := models.SitesOf(space, []float64{.7, .3, .4, .6, .5, .5, .8, .2, .3, .7}, 50)
	uniform := models.UniformSites(space)
	for name, e := range map[string]models.Discrete{"pairwise": must[*models.Pairwise](t)(models.NewPairwise(uniform)), "rbm": must[*models.RBM](t)(models.NewRBM(uniform, 3, true))} {
		theta := make([]float32, models.NumParams(e))
		for i := range theta {
			theta[i] = float32(math.Sin(float64(1 + i*i)))
		}
		for reference, from := range map[string]*models.Sites{"the base": &q, "uniform": &uniform} {
			t.Run(name+" from "+reference, func(t *testing.T) {
				keeps(t, Spec{Network: e, Space: space, Base: &q, Reference: from, Sampler: samplers.Config{Kind: "gibbs", Steps: 4}}, theta)
			})
		}
	}
}

// enumerated returns log Z and the mean of every number of a state, [dim], from the energies of all states.
func enumerated(t *testing.T, space states.Space, energies func(x []float32) ([]float64, error)) (logZ float64, mean []float64) {
	t.Helper()
	all := testutil.AllStates(t, space)
	v := must[[]float64](t)(energies(backend.To32(all.Data)))
	sum := 0.0
	for _, e := range v {
		sum += math.Exp(-e)
	}
	logZ, mean = math.Log(sum), make([]float64, space.Dim())
	for i, e := range v {
		for k := range mean {
			mean[k] += math.Exp(-e-logZ) * all.Data[i*space.Dim()+k]
		}
	}
	return logZ, mean
}

// ladderMeans are the means of the target chains of each ladder: ladders are independent of each other, so that these give the error.
type ladderMeans struct {
	ladders int
	scans   float64
	sums    []float64 // [ladders·dim]
}

func newLadderMeans(ladders, dim int) *ladderMeans {
	return &ladderMeans{ladders: ladders, sums: make([]float64, ladders*dim)}
}

// add adds the states of a scan, [ladders·dim].
func (m *ladderMeans) add(x []float32) {
	m.scans++
	for i, v := range x {
		m.sums[i] += float64(v)
	}
}

// check compares them with the exact means, to five standard errors.
func (m *ladderMeans) check(t *testing.T, exact []float64) {
	t.Helper()
	n := float64(m.ladders)
	for k, want := range exact {
		mean, squares := 0.0, 0.0
		for b := range m.ladders {
			v := m.sums[b*len(exact)+k] / m.scans
			mean, squares = mean+v/n, squares+v*v/n
		}
		if se := math.Sqrt(max(0, squares-mean*mean) / (n - 1)); math.Abs(mean-want) > 5*se+1e-3 {
			t.Errorf("coordinate %d has mean %.4f ± %.4f, want %.4f", k, mean, se, want)
		}
	}
}
