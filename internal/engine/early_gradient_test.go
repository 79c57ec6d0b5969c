package engine

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// continuingMesh is a mesh whose caller says when another step follows.
type continuingMesh struct {
	Mesh
	continues func(steps int) bool
}

func (m continuingMesh) Continues(steps int) bool { return m.continues(steps) }

// orderedMesh notes what a process sends, and what it needs from others.
type orderedMesh struct {
	Mesh
	self  uint32
	order *[]string
}

func (m orderedMesh) Post(key Key, data []byte) {
	*m.order = append(*m.order, "send "+key.String())
	m.Mesh.Post(key, data)
}

func (m orderedMesh) Pull(ctx context.Context, key Key) ([]byte, error) {
	if key.Shard != m.self {
		*m.order = append(*m.order, "need "+key.String())
	}
	return m.Mesh.Pull(ctx, key)
}

// A replica with whole ladders sends all that it has before it needs anything, so that a step waits once.
func TestAStepWithWholeLaddersWaitsOnce(t *testing.T) {
	const steps = 2
	b, blobs := testutil.Backend(t, backend.Go), &LocalMesh{}
	layout := Layout{Placement: "ladder", Split: 2, Rungs: 3, Chains: 8, Groups: 1}
	cfg := groupTraining(t, layout, "state", func(c *TrainerConfig) { c.GradientOn = "all" })
	var order []string
	var wait sync.WaitGroup
	for shard, mesh := range []Mesh{blobs, orderedMesh{blobs, 1, &order}} {
		wait.Go(func() {
			cfg := cfg
			cfg.Local, cfg.Mesh = []uint32{uint32(shard)}, continuingMesh{mesh, func(made int) bool { return made < steps }}
			tr, err := NewTrainer(b, cfg)
			if err != nil {
				t.Error(err)
				return
			}
			defer tr.Close()
			for err = tr.Start(); err == nil && tr.Step() < steps; {
				_, err = tr.TrainStep()
			}
			if err != nil {
				t.Error(err)
			}
		})
	}
	wait.Wait()
	want := []string{
		"send energies of shard 1, scan 1", "need gathered energies of shard 0, scan 1", // the start
		"send part of a gradient of shard 1, scan 2", "need parameters of shard 0, scan 2",
		"send energies of shard 1, scan 2", "send part of a gradient of shard 1, scan 3",
		"need gathered energies of shard 0, scan 2", "need parameters of shard 0, scan 3",
		"send energies of shard 1, scan 3", "need gathered energies of shard 0, scan 3",
	}
	if !slices.Equal(order, want) {
		t.Errorf("order %q, want %q", order, want)
	}
}

// Swaps that a shard decides alone are those of the sweep of all ladders, under every schedule and kind of ladder.
func TestEarlyGradientsChangeNoBit(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	layout := Layout{Placement: "ladder", Split: 4, Rungs: 3, Chains: 8, Groups: 1}
	plain := func(change func(*TrainerConfig)) TrainerConfig { return groupTraining(t, layout, "state", change) }
	cases := map[string]TrainerConfig{
		"windowed":    plain(func(c *TrainerConfig) { c.Tempering.Schedule = "windowed" }),
		"seo":         plain(func(c *TrainerConfig) { c.Tempering.Schedule = "seo" }),
		"three scans": plain(func(c *TrainerConfig) { c.Tempering.Scans = 3 }),
		"buffer":      plain(func(c *TrainerConfig) { c.Spec.Pool, c.Buffer.Size = 24, 24 }),
		"variational": plain(func(c *TrainerConfig) {
			c.Spec.Variational, c.Tempering.Reference, c.Tempering.AdaptEvery = true, "variational", 2
		}),
		"batch ahead": plain(func(c *TrainerConfig) { c.Ahead, c.Spec.Loss.DataNoise = true, 0.1 }),
	}
	for _, contrastFrom := range []int{0, 3} {
		cases[fmt.Sprint("noise levels from step ", contrastFrom)] = noiseTraining(t, models.Config{Kind: "noise_mlp", Hidden: []int{8}}, 3, 12, contrastFrom, layout)
	}
	for name, cfg := range cases {
		t.Run(name, func(t *testing.T) {
			cfg.GradientOn, cfg.Programs = "all", &Programs{}
			defer cfg.Programs.Close()
			want := trainGroup(t, b, cfg, [][]uint32{{0, 1, 2, 3}}, false)
			if got := trainGroup(t, b, cfg, [][]uint32{{0}, {1}, {2, 3}}, true); got != want {
				t.Errorf("digest %.12s in three processes, want %.12s as in one", got, want)
			}
		})
	}
}
