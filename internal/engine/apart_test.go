package engine

import (
	"context"
	"math"
	"strings"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/ml/layers"
	ml "github.com/gomlx/gomlx/ml/model"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

func openApart(t *testing.T, cfg backend.Config) *backend.Backend {
	t.Helper()
	testutil.Backend(t, backend.CPU) // or the test is skipped, or says how to get the plugin
	b, err := backend.Open(context.Background(), cfg, backend.Options{NoInstall: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := b.Close(); err != nil {
			t.Error(err)
		}
	})
	return b
}

// Chains on kind go with a loss on XLA: the same training as on one backend but for rounding, and the same bits however its shards are held and
// after a cut.
func TestChainsApartFromTheLoss(t *testing.T) {
	b := openApart(t, backend.Config{Kind: backend.CPU, Threads: 2, Chains: backend.Go})
	if f := b.Fingerprint(); !strings.Contains(f.String(), "chains on go") || f == testutil.Backend(t, backend.CPU).Fingerprint() {
		t.Errorf("fingerprint %s, want one that names the chains' backend", f)
	}
	cfg := groupTraining(t, Layout{Placement: "ladder", Split: 1, Rungs: 3, Chains: 8, Groups: 1}, "state", nil)
	if on := cfg.Spec.ChainsOn(b); on != backend.Go {
		t.Fatalf("chains on %s, want go", on)
	}
	weights := func(b *backend.Backend) []float32 {
		tr, err := NewTrainer(b, cfg)
		if err != nil {
			t.Fatal(err)
		}
		defer tr.Close()
		if err := tr.Start(); err != nil {
			t.Fatal(err)
		}
		for range 3 {
			if _, err := tr.TrainStep(); err != nil {
				t.Fatal(err)
			}
		}
		theta, err := tr.Weights()
		if err != nil {
			t.Fatal(err)
		}
		return theta
	}
	got, want := weights(b), weights(testutil.Backend(t, backend.Go))
	for i := range want {
		if math.Abs(float64(got[i]-want[i])) > 1e-3 {
			t.Fatalf("weight %d is %g after three steps, want %g as on one backend", i, got[i], want[i])
		}
	}

	layout := Layout{Placement: "ladder", Split: 2, Rungs: 3, Chains: 8, Groups: 1}
	cfg = groupTraining(t, layout, "state", nil)
	var all []uint32
	for _, p := range layout.Shards(0) {
		all = append(all, p.ID)
	}
	one := trainGroup(t, b, cfg, [][]uint32{all}, false)
	if two := trainGroup(t, b, cfg, [][]uint32{all[1:], all[:1]}, true); one != two {
		t.Errorf("digest %.12s in two processes, want %.12s as in one", two, one)
	}
}

// What is left to auto goes where it is fastest, and a backend that is named has all.
func TestWhereChainsCompute(t *testing.T) {
	auto := openApart(t, backend.Config{Kind: backend.Auto, Threads: 2, Chains: backend.Auto})
	if auto.Kind() != backend.CPU {
		t.Skipf("auto is %s here", auto.Kind())
	}
	spec := groupTraining(t, Layout{Placement: "ladder", Split: 1, Rungs: 3, Chains: 8, Groups: 1}, "state", nil).Spec
	build := func(network models.Energy, err error) models.Energy {
		if err != nil {
			t.Fatal(err)
		}
		return network
	}
	inFloat64 := build(models.FromGoMLX(64, func(c *ml.Scope, x *graph.Node) *graph.Node { // for which the Go backend has no kernels
		x = graph.ConvertDType(layers.NewDense(c, x, 256).WithBias(true).Done(), dtypes.Float64)
		return graph.ConvertDType(graph.ReduceSum(graph.Sin(x), 1), dtypes.Float32)
	}))
	for _, tc := range []struct {
		name    string
		network models.Energy
		chains  int
		want    string
	}{
		{"an MLP", build(models.Config{Kind: "mlp", Hidden: []int{16, 16}}.WithDefaults().Build(2)), 8, backend.Go},
		{"a CNN", build(models.Config{Kind: "conv", Channels: []int{4, 8}}.WithDefaults().Build(64)), 8, backend.Go},
		{"a transformer", build(models.Config{Kind: "transformer", Energy: "mean"}.WithDefaults().Build(64)), 256, backend.Go},
		{"float64", inFloat64, 256, backend.CPU},
	} {
		spec := spec
		spec.Network, spec.Base, spec.Reference, spec.Rungs = tc.network, nil, nil, 1
		spec.Chains = tc.chains
		if got := spec.ChainsOn(auto); got != tc.want {
			t.Errorf("%s: chains on %s, want %s", tc.name, got, tc.want)
		}
		if got := spec.ChainsOn(testutil.Backend(t, backend.CPU)); got != backend.CPU {
			t.Errorf("%s on xla:cpu as asked for: chains on %s", tc.name, got)
		}
	}
}

// Threads of XLA cost small losses more than they save. An experiment that names a backend has what it asks for.
func TestThreadsOfALoss(t *testing.T) {
	auto, named := openApart(t, backend.Config{Kind: backend.Auto, Threads: 2, Chains: backend.Auto}), testutil.Backend(t, backend.CPU)
	if auto.Kind() != backend.CPU {
		t.Skipf("auto is %s here", auto.Kind())
	}
	spec := groupTraining(t, Layout{Placement: "ladder", Split: 1, Rungs: 3, Chains: 8, Groups: 1}, "state", nil).Spec
	for _, tc := range []struct {
		on     *backend.Backend
		hidden int
		want   int
	}{{auto, 16, 1}, {auto, 1024, 2}, {named, 16, named.Threads()}} {
		network, err := models.Config{Kind: "mlp", Hidden: []int{tc.hidden, tc.hidden}}.WithDefaults().Build(2)
		if err != nil {
			t.Fatal(err)
		}
		spec := spec
		spec.Network, spec.Base, spec.Reference, spec.Rungs = network, nil, nil, 1
		b, err := spec.learnsOn(tc.on)
		if err != nil {
			t.Fatal(err)
		}
		if b.Threads() != tc.want || b.Kind() != backend.CPU {
			t.Errorf("width %d on %s: the loss on %s with %d threads, want %d", tc.hidden, tc.on.Fingerprint(), b.Kind(), b.Threads(), tc.want)
		}
	}
}
